//! Input above a limit, or saved in the wrong way, is refused with its cause and its place.
use std::fs;
use std::path::Path;

use scenarios::limits::{self, Limit};
use scenarios::{Cluster, Scenario, ScenarioOptions};
use stacks::{Client, Stack, StackFile};

use crate::common::{folder, run};

/// Runs the program, expects exit code 2, and returns the error.
fn refusal(folder: &Path, line: &str) -> String {
    let ran = run(folder, &line.split(' ').collect::<Vec<_>>());
    assert_eq!((ran.code, ran.stdout.as_str()), (2, ""), "{line}: {}", ran.stderr);
    ran.stderr
}

#[track_caller]
fn assert_names(error: &str, limit: &'static Limit) {
    assert!(error.contains(&limit.exceeded().to_string()), "{error:.2000}");
}

/// The errors of a scenario; empty if there are none. It is not run.
fn errors(text: &str) -> String {
    let client = Client { files: &|_| Ok(vec![b'x'; 10 << 20]), ..Client::without_files() };
    let scenario = Scenario::parse_beside(text, "s.yaml", &ScenarioOptions::default(), &client);
    scenario.err().map(|errors| errors.to_string()).unwrap_or_default()
}

/// A scenario with these lines in its timeline, after the service `web` has been created.
fn timeline(entries: &[String]) -> String {
    let entries: String = entries.iter().map(|entry| format!("  - {{{entry}}}\n")).collect();
    format!(
        "name: s\ncluster: {{managers: 1, workers: 9}}\ntimeline:\n  - {{at: 0s, docker: service create --name web app}}\n{entries}"
    )
}

fn commands(lines: &[&str]) -> String {
    errors(&timeline(&lines.iter().map(|line| format!("at: 1s, docker: '{line}'")).collect::<Vec<_>>()))
}

fn stack_error(contents: impl Into<Vec<u8>>) -> String {
    let mut client = Client::without_files();
    client.variables.insert("LONG".to_owned(), "x".repeat(100_000));
    let stack = Stack::read(&[StackFile { name: "s.yml".to_owned(), contents: contents.into() }], &client);
    stack.err().map(|error| error.to_string()).unwrap_or_default()
}

#[cfg(unix)]
#[test]
fn no_file_is_read_without_a_limit() {
    let folder = folder("endless-files");
    for (name, text) in [
        ("ok.yml", "services: {web: {image: nginx}}"),
        ("env.yml", "services: {web: {image: nginx, env_file: /dev/zero}}"),
        ("secret.yml", "{services: {web: {image: nginx}}, secrets: {key: {file: /dev/zero}}}"),
        (
            "s.yaml",
            "{name: s, cluster: {managers: 1}, timeline: [{at: 0s, docker: secret create key /dev/zero}]}",
        ),
    ] {
        fs::write(folder.join(name), text).expect("written");
    }
    for (line, limit) in [
        ("plan -c /dev/zero", &limits::STACK_FILE),
        ("plan -c ok.yml --was /dev/zero", &limits::STACK_FILE),
        ("run --stack /dev/zero", &limits::STACK_FILE),
        ("plan -c env.yml", &limits::STACK_FILE),
        ("run secret.yml", &limits::STACK_FILE),
        ("run s.yaml", &limits::STACK_FILE),
        ("plan -c ok.yml --images /dev/zero", &limits::SCENARIO_FILE),
        ("import /dev/zero", &limits::DUMP_FILES),
    ] {
        assert_names(&refusal(&folder, line), limit);
    }
    assert_eq!(commands(&["config create c file"]), "");
    assert_names(&commands(&["config create c file"; 13]), &limits::REFERENCED_FILES);
}

#[test]
fn replicas_have_one_limit_however_they_are_asked_for() {
    let folder = folder("many-replicas");
    let stack = "services:\n  web:\n    image: nginx\n    deploy: {replicas: 1000001}\n";
    fs::write(folder.join("s.yml"), stack).expect("written");
    for line in ["plan -c s.yml", "run s.yml", "new s.yml"] {
        let error = refusal(&folder, line);
        assert_names(&error, &limits::REPLICAS);
        assert!(error.contains("s.yml:4:24"), "{error}");
    }
    for mode in
        [r#"{"Replicated": {"Replicas": 1000001}}"#, r#"{"ReplicatedJob": {"MaxConcurrent": 1000001}}"#]
    {
        let spec = format!(
            r#"{{"Name": "a", "Mode": {mode}, "TaskTemplate": {{"ContainerSpec": {{"Image": "a"}}}}}}"#
        );
        let existing = format!("{{name: s, cluster: {{managers: 1, services: [{{spec: {spec}}}]}}}}");
        assert_names(&errors(&existing), &limits::REPLICAS);
        let request = Cluster::builder().start().parse_command("api service create a", Some(&spec));
        assert_names(&request.expect_err("too many").to_string(), &limits::REPLICAS);
    }
}

#[test]
fn the_replicas_of_all_services_are_added_up() {
    let (scale, create) = ("service scale web=1000000", "service create --replicas 1000000 --name db app");
    assert_eq!(commands(&[scale, create, scale]), "");
    for more in ["service create app", "service create --mode global --name agent app"] {
        assert_names(&commands(&[scale, create, more]), &limits::TASKS);
        assert_eq!(commands(&[scale, create, "service rm db", more]), "");
        assert_eq!(commands(&[scale, create, "service update --replicas 5 web", more]), "");
    }
    let mut cluster = Cluster::builder().start();
    cluster.docker("service create --name small app").expect("created");
    let scaled = cluster.parse_command("service scale a=1000000 b=1000000", None);
    assert_names(&scaled.expect_err("one too many").to_string(), &limits::TASKS);
}

#[test]
fn expanded_text_is_weighed() {
    let long = "x".repeat(100_000);
    let aliases = |count| format!("x-a: &a {long}\nx-b: [{}]\n", "*a, ".repeat(count));
    let scenario = |keys: &str| errors(&format!("name: s\ncluster: {{managers: 1}}\n{keys}"));
    assert_eq!(scenario(&aliases(100)) + &stack_error(aliases(100)), "");
    let many = "${LONG}".repeat(1000);
    for error in [
        scenario(&aliases(1000)),
        stack_error(aliases(1000)),
        scenario(&format!("x-a: {}{}{}", "&a [".repeat(200), long.repeat(4), "]".repeat(200))),
        scenario(&format!("params: {{LONG: {long}}}\nabout: '{many}'")),
        scenario(&format!(
            "params: {{LONG: {long}}}\ntimeline: [{{at: 0s, docker: secret create a -, input: '{many}'}}]"
        )),
        stack_error(format!("x-a: '{many}'")),
    ] {
        assert_names(&error, &limits::EXPANDED_TEXT);
    }
}

#[test]
fn intervals_users_and_the_length_of_a_run_have_limits() {
    let traffic = |keys: &str| {
        errors(&timeline(&[format!(
            "at: 1s, traffic: {{name: a, to: 'web:80', through: all, for: 5s, {keys}}}"
        )]))
    };
    assert!(traffic("rate: 1/s, check: {every: 999us}").contains("write at least `1ms`"));
    assert_eq!(traffic("rate: 1/s, check: {every: 1ms}"), "");
    assert_names(&traffic("users: 100000, think: 1ns"), &limits::REQUESTS_PER_SECOND);
    assert_eq!(traffic("users: 100000, think: 1s"), "");

    let with = |keys: &str| errors(&format!("name: a\n{keys}\n"));
    for key in ["interval", "start_interval"] {
        let health = |interval| {
            with(&format!("cluster: {{managers: 1}}\nimages: {{app: {{health: {{{key}: {interval}}}}}}}"))
        };
        assert!(health("1ns").contains("write at least `1ms`") && health("0s").is_empty(), "{key}");
    }
    assert_names(&with("cluster: {managers: 1}\nuntil: 3661d"), &limits::EXACT_RUN_DAYS);
    let fast =
        |until| with(&format!("cluster: {{managers: 1, settings: {{fast_forward: true}}}}\nuntil: {until}"));
    assert_eq!(fast("36600d"), "");
    assert_names(&fast("36601d"), &limits::RUN_DAYS);
}

#[test]
fn traffic_is_limited_by_its_sum() {
    let source = |at: u32, name: &str, load: &str| {
        format!("at: {at}s, traffic: {{name: {name}, to: 'web:80', through: all, {load}}}")
    };
    let single = |load| errors(&timeline(&[source(1, "a", load)]));
    assert_names(&single("rate: 1000000000/s, for: 1s"), &limits::REQUESTS_PER_SECOND);
    assert_eq!(single("rate: 1000000000/s, for: 1ms"), "");
    let endless = timeline(&[source(1, "a", "rate: 1000/s, for: 100000h")]);
    assert_names(&errors(&endless), &limits::REQUESTS);
    assert_eq!(errors(&(endless + "until: 1h")), "");
    let heavy = "rate: 3000000/s, for: 5s";
    assert_eq!(errors(&timeline(&[source(1, "a", heavy), source(6, "b", heavy)])), "");
    assert_names(
        &errors(&timeline(&[source(1, "a", heavy), source(5, "b", heavy)])),
        &limits::REQUESTS_PER_SECOND,
    );
    let several = |count: u64, load| {
        errors(&timeline(
            &(0..count).map(|number| source(1, &format!("s{number}"), load)).collect::<Vec<_>>(),
        ))
    };
    assert_names(&several(21, "users: 100000, think: 1s, for: 1s"), &limits::ALL_CLIENTS);
    assert_names(&several(limits::TRAFFIC_SOURCES.max + 2, "rate: 1/s, for: 1s"), &limits::TRAFFIC_SOURCES);
}

#[test]
fn large_numbers_are_refused() {
    let folder = folder("large-numbers");
    for command in ["test worker-failure", "survive worker-failure", "compare worker-failure a=1", "storm"] {
        assert_names(&refusal(&folder, &format!("{command} --seeds 0..10000000000")), &limits::RUNS);
        assert!(refusal(&folder, &format!("{command} --jobs 65535")).contains("from 1 to 1024"));
    }
    assert_names(&refusal(&folder, "run worker-failure --check --until 101d"), &limits::CHECKED_DAYS);
    assert_names(&errors("{name: s, cluster: {managers: 1001}}"), &limits::MANAGERS);
    let side =
        |first: u32| (first..first + 1500).map(|number| format!("worker-{number},")).collect::<String>();
    let cut = format!("[{{at: 0s, fault: {{cut: [[{}], [{}]]}}}}]", side(1), side(1501));
    assert_names(
        &errors(&format!("{{name: s, cluster: {{managers: 1, workers: 3000}}, timeline: {cut}}}")),
        &limits::FAULTS,
    );
    let nested =
        |depth| format!("info --format \"{}{}\"", "{{range .Swarm}}".repeat(depth), "{{end}}".repeat(depth));
    assert_eq!(commands(&[&nested(100)]), "");
    assert!(commands(&[&nested(20_000)]).contains("it is nested too deeply"));
}

#[test]
fn a_refusal_names_what_an_editor_or_a_chat_did_to_the_file() {
    let folder = folder("saved-wrongly");
    let cases: [(&[u8], &str, &str); 4] = [
        (b"services:\n  web:\n    image: nginx # caf\xe9\n", "s.yml:3:23", "0xE9 is from another encoding"),
        (b"```yaml\nservices: {web: {image: nginx}}\n```\n", "s.yml:1:1", "Markdown code fence"),
        (b"services:\n  web:\xc2\xa0\n    image: nginx\n", "s.yml:3:10", "(U+00A0)"),
        (b"services:\n  web:\n    image:\xc2\xa0nginx\n    ports: [80]\n", "s.yml:4:10", "(U+00A0)"),
    ];
    for (contents, place, cause) in cases {
        fs::write(folder.join("s.yml"), contents).expect("written");
        let error = refusal(&folder, "run s.yml");
        assert!(error.contains(place) && error.contains(cause), "{error}");
        let ran = run(&folder, &["plan", "-c", "s.yml", "--format", "markdown"]);
        let (line, _) = place.rsplit_once(':').expect("it has a column");
        assert!(ran.code == 1 && ran.stdout.contains(line) && ran.stdout.contains(cause), "{ran:?}");
    }
    assert_eq!(stack_error("x-a: !!binary |\n  aGVs\n  bG8=\n"), "");
}

#[test]
fn a_new_scenario_finds_its_stack_file_whatever_its_name() {
    let folder = folder("odd-stack-names");
    for name in ["a$b.yml", "a,b.yml", "it's ${new}.yml"] {
        fs::write(folder.join(name), "services: {web: {image: nginx}}").expect("written");
        let scenario = run(&folder, &["new", name, "--managers", "1", "--workers", "0"]).stdout;
        fs::write(folder.join("s.yaml"), scenario).expect("written");
        let ran = run(&folder, &["test", "s.yaml"]);
        assert_eq!(ran.code, 0, "{name}: {ran:?}");
    }
}
