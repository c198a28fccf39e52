//! Reading through `docker system dial-stdio`, with a script in place of the engine.
use std::fs;

use serde_json::{Value, json};

use super::{Stub, service, task};

/// Answers each request on standard input from `objects`, after `answer` has had its say. Lists come in chunks.
pub(super) const ENGINE: &str = r#"
[ "$1" = system ] || exit 9
send() { printf 'HTTP/1.1 %s X\r\nApi-Version: 1.52\r\nContent-Length: %s\r\n\r\n%s' "$1" "${#2}" "$2"; }
while read -r method path _; do
    while read -r header && [ ${#header} -gt 1 ]; do :; done
    echo "$method $path" >>requests
    path=${path#/v1.52}
    . ./answer
    case $path in
    /_ping) send 200 OK ;;
    /info) send 200 "$(cat info.json)" ;;
    /services/* | /networks/*) id=${path##*/} kind=${path%s/*}; send 200 "$(grep "^${id%\?*} " "objects$kind" | cut -d' ' -f2-)" ;;
    *)
        kind=${path%%\?*} && list="$(cut -d' ' -f2- "objects${kind%s}" | paste -sd,)]"
        printf 'HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n1\r\n[\r\n%x\r\n%s\r\n0\r\n\r\n' "${#list}" "$list" ;;
    esac
done
exit 0
"#;

pub(super) fn engine(name: &str, objects: &[(&str, Value)]) -> Stub {
    let stub = Stub::new(name, objects);
    stub.write("hook", ENGINE);
    stub.write("answer", "");
    stub
}

/// Lets the engine answer one path with a command of the shell.
pub(super) fn answer(stub: &Stub, path: &str, command: &str) {
    stub.write("answer", &format!("case $path in {path}) {command}; continue ;; esac"));
}

pub(super) fn pending() -> (&'static str, Value) {
    let (kind, mut task) = task(1);
    task["NodeID"] = "".into();
    task["Status"] =
        json!({ "State": "pending", "Err": "no suitable node (insufficient resources on 1 node)" });
    (kind, task)
}

#[test]
fn the_number_of_requests_does_not_depend_on_the_tasks_and_the_docs_list_them() {
    let ingress =
        json!({ "Id": "net", "Name": "ingress", "Scope": "swarm", "Driver": "overlay", "Ingress": true });
    let objects: Vec<_> = (1..=2000).map(task).chain([service("web"), ("network", ingress)]).collect();
    let stub = engine("dial-many", &objects);
    assert_eq!(stub.output("dump -H ssh://m1").matches("DesiredState").count(), 2000);
    assert_eq!(stub.read("calls"), "--host=ssh://m1 system dial-stdio\n");
    let requests =
        stub.read("requests").replace("/v1.52", "").replace("/web", "/ID").replace("/net\n", "/INGRESS\n");
    let requests: Vec<&str> = requests.lines().map(|line| line.split('?').next().unwrap_or(line)).collect();
    assert!(include_str!("../../../docs/reference/dumps.md").contains(&requests.join("\n")), "{requests:#?}");
}

#[test]
fn doctor_diagnoses_what_it_could_read_and_names_the_rest() {
    let stub = engine("dial-refused", &[service("web"), pending()]);
    for (path, named, makes_dump) in effort::rows([
        ("/secrets", "The secrets could not be read: HTTP status 403", true),
        ("/configs", "The configs could not be read", true),
        ("/nodes", "The nodes could not be read", false),
        ("/networks*", "The networks could not be read", false),
        ("/info", "`docker info` could not be read", false),
    ]) {
        answer(&stub, path, "send 403 SECRET");
        let ran = stub.run("doctor");
        assert_eq!(ran.code, 1, "{path}: {}{}", ran.stdout, ran.stderr);
        assert!(
            ran.stdout.contains("insufficient resources")
                && ran.stdout.contains(named)
                && !ran.stdout.contains("SECRET"),
            "{}",
            ran.stdout
        );
        let _ = fs::remove_file(stub.0.join("cluster.json"));
        assert_eq!(stub.run("dump -o cluster.json").code, if makes_dump { 0 } else { 2 }, "{path}");
        assert_eq!(stub.run("doctor cluster.json").stdout.contains(named), makes_dump, "{path}");
    }
}

#[test]
fn a_connection_that_ends_is_made_again() {
    let stub = engine("dial-ends", &[service("web"), pending()]);
    answer(&stub, "/configs", "send 200 []; exit");
    stub.output("dump -o cluster.json");
    assert!(!stub.read("cluster.json").contains("Unread") && stub.read("requests").ends_with("/secrets\n"));
}

/// Takes 30 s, so it is among the long checks.
#[test]
fn a_slow_engine_is_waited_for_and_a_silent_one_is_not() {
    if !effort::runs_all() {
        return;
    }
    let cases = [
        ("slow", "answer", "[ $path != /tasks ] || sleep 21", "insufficient resources"),
        ("hangs", "answer", "[ $path != /configs ] || continue", "configs could not be read: no answer"),
        ("silent", "hook", "exec sleep 100", "The engine has not answered"),
    ];
    std::thread::scope(|scope| {
        for (name, file, script, expected) in cases {
            scope.spawn(move || {
                let stub = engine(&format!("dial-{name}"), &[service("web"), pending()]);
                stub.write(file, script);
                let ran = stub.run("doctor");
                assert!(ran.code == 1 && ran.stdout.contains(expected), "{name}: {ran:?}");
                assert!(!ran.stdout.contains("secrets could not be read"), "{name}: {ran:?}");
            });
        }
    });
}

#[test]
fn the_registry_decides_why_an_image_is_missing() {
    let (kind, mut rejected) = task(1);
    rejected["Status"] = json!({ "State": "rejected", "Err": "No such image: app:1" });
    let stub = engine("dial-registry", &[service("web"), (kind, rejected)]);
    for (status, message, expected) in effort::rows([
        (404, "manifest unknown: SECRET", "The registry does not have it"),
        (500, "Get https://r/v2/: dial tcp: connection refused", "does not answer"),
        (401, "no basic auth credentials", "the registry wants a login"),
        (200, "", "Ruled out, because the registry shows the image"),
    ]) {
        answer(
            &stub,
            "/distribution/app:1/json",
            &format!("send {status} '{}'", json!({ "message": message })),
        );
        stub.output("dump -o cluster.json");
        assert!(!stub.read("cluster.json").contains("SECRET"));
        for line in ["doctor", "doctor cluster.json"] {
            let said = stub.run(line).stdout.split_whitespace().collect::<Vec<_>>().join(" ");
            assert!(said.contains(expected), "{line}: {said}");
        }
    }
}
