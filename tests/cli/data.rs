//! What the commands say about the data of services.
use std::fs;

use crate::common::folder;
use crate::common::with_advice::run;

const POSTGRES: &str = "environment: [POSTGRES_PASSWORD=x], volumes: ['dd:/var/lib/postgresql/data']";
const PINNED: &str = "deploy: { placement: { constraints: [node.labels.db==1] } }";

/// The output of a command in a folder with these files, on one line.
fn output(name: &str, files: &[(&str, &str)], command: &[&str]) -> String {
    let folder = folder(&format!("data-{name}"));
    files.iter().for_each(|(name, text)| fs::write(folder.join(name), text).expect("written"));
    let ran = run(&folder, command);
    format!("{} {}", ran.stdout, ran.stderr).split_whitespace().collect::<Vec<_>>().join(" ")
}

fn stack(image: &str, keys: &str) -> String {
    format!("services: {{ db: {{ image: '{image}', {keys} }} }}\nvolumes: {{ dd: {{}} }}\n")
}

fn plan(name: &str, old: &str, new: &str) -> String {
    let command = ["plan", "-c", "new.yml", "--was", "old.yml", "--stack", "shop", "--details"];
    output(name, &[("old.yml", old), ("new.yml", new)], &command)
}

fn update(name: &str, old: &str, new: &str, keys: &str) -> String {
    plan(name, &stack(old, keys), &stack(new, keys))
}

#[track_caller]
fn assert_says(output: &str, parts: &[&str]) {
    for part in parts {
        assert!(output.contains(part), "no `{part}` in: {output}");
    }
}

#[test]
fn a_folder_of_the_host_is_left_behind_unless_it_is_shared() {
    let keys = "volumes: ['/srv/pg:/var/lib/postgresql/data']";
    let known = update("folder", "postgres:16.1", "postgres:16.2", keys);
    assert_says(&known, &["db may start on a different node from its data in the host path /srv/pg"]);
    assert_eq!(known.matches("Known images").count(), 1, "{known}");
    assert_says(&update("folder", "own:1", "own:2", keys), &["db may start on a different node"]);
    let first = output("folder", &[("new.yml", &stack("postgres:16", keys))], &["plan", "-c", "new.yml"]);
    assert_says(&first, &["db may start on a different node", "If all nodes share the path"]);
}

#[test]
fn the_advice_names_the_node_that_has_the_data() {
    let moved = update("pin", "postgres:16.1", "postgres:16.2", POSTGRES);
    assert_says(&moved, &["from its data in the volume shop_dd", "to the node that has the data now"]);
    let pinned = stack("postgres:16", &format!("{POSTGRES}, {PINNED}"));
    let pinned = plan("pin", &stack("postgres:16", POSTGRES), &pinned);
    assert_says(&pinned, &["The new constraint may move db", "copy the data first"]);
    assert!(!pinned.contains("Pin db"), "{pinned}");
}

#[test]
fn a_new_version_is_checked_or_said_not_to_be() {
    const FAILS: &str = "PROBLEM db cannot read the data";
    const UNKNOWN: &str = "WARNING It was not checked whether";
    let cases = [
        ("mysql:5.7", "mysql:8.4", "/var/lib/mysql", Some(FAILS)),
        ("mysql:8.0", "mysql:8.4", "/var/lib/mysql", None),
        ("mysql:8.0", "mariadb:11.4", "/var/lib/mysql", Some(UNKNOWN)),
        ("mariadb:10.6", "mariadb:11.4", "/var/lib/mysql", Some(UNKNOWN)),
        ("mongo:4.0", "mongo:4.4", "/data/db", Some(FAILS)),
        ("redis:7.4", "redis:6.2", "/data", Some(FAILS)),
        ("redis:6.2", "redis:6.0", "/data", None),
        ("postgres:16", "postgres:latest", "/var/lib/postgresql/data", Some(UNKNOWN)),
        ("postgres:16.1", "postgres:16.2", "/var/lib/postgresql/data", None),
    ];
    for (old, new, path, expected) in effort::rows(cases) {
        let plan = update("versions", old, new, &format!("volumes: ['dd:{path}'], {PINNED}"));
        assert_eq!([FAILS, UNKNOWN].into_iter().find(|part| plan.contains(part)), expected, "{plan}");
    }
}

#[test]
fn findings_about_data_come_first() {
    let plan = update("order", "postgres:16", "postgres:17", &format!("{POSTGRES}, {PINNED}"));
    assert_eq!(plan.find("PROBLEM"), Some(plan.find("PROBLEM db cannot read").expect("found")), "{plan}");
    assert!(!plan.contains("health check"), "{plan}");
}

#[test]
fn a_shell_keeps_the_known_image_if_it_plainly_starts_the_program() {
    let with = |script: &str| {
        let keys = format!("{POSTGRES}, {PINNED}, entrypoint: [sh, -ec, '{script}']");
        update("shell", "postgres:16", "postgres:17", &keys)
    };
    for script in ["exec docker-entrypoint.sh postgres", "setup && TZ=UTC postgres -c fsync=on"] {
        assert_says(&with(script), &["db cannot read the data", "postgres:17 (5 s)"]);
    }
    for script in ["docker-entrypoint.sh pg_dump", "/start.sh postgres"] {
        assert_says(&with(script), &["data not applied to shop_db: another entry point or command"]);
    }
}

#[test]
fn a_socket_is_no_data_but_a_file_may_be() {
    let with = |path: &str| {
        let stack = |tag| {
            format!(
                "services: {{ app: {{ image: 'shop/own:{tag}', ports: ['80:80'], volumes: ['{path}:{path}'] }} }}"
            )
        };
        plan("socket", &stack(1), &stack(2))
    };
    assert_says(&with("/var/run/app.sock"), &["order: start-first"]);
    assert_says(&with("/var/run/docker.sock"), &["mounts the docker socket"]);
    for path in effort::rows(["/srv/app.db", "/etc/pihole", "/var/lib/docker/volumes/dd/_data"]) {
        assert_says(&with(path), &[&format!("can write to the bind mount {path}")]);
    }
}

#[test]
fn a_program_that_never_listens_has_written_nothing() {
    let with = |keys: &str| {
        let scenario = format!(
            "name: loop\ncluster: {{ managers: 1 }}\nuntil: 60s\nimages: {{ mysql: {{ like: mysql, {keys} }} }}\n\
             timeline: [{{ at: 0s, docker: 'service create -d --name db -e MYSQL_ROOT_PASSWORD=x mysql:8.0' }}]\n"
        );
        output("never-ready", &[("loop.yaml", &scenario)], &["run", "loop.yaml"])
    };
    for keys in ["exit: { code: 1, after: 1s }", "needs: [{ to: other, else: wait, for: 20s }]"] {
        let early = with(keys);
        assert!(early.contains("done at 60 s") && !early.contains("earlier data"), "{early}");
    }
    assert_says(&with("exit: { code: 1, after: 20s }"), &["db is without its earlier data"]);
}

#[test]
fn survive_names_the_services_that_run_without_their_data() {
    let command = ["survive", "stack.yml", "--seeds", "0..1", "--orders", "1"];
    let with = |stack: &str| output("survive", &[("stack.yml", stack)], &command);
    assert_says(&with(&stack("postgres:16", POSTGRES)), &["db runs without its data after the loss of"]);
    let stateless = with(&stack("nginx", "hostname: web"));
    assert!(stateless.contains("survives at once") && !stateless.contains("without its data"), "{stateless}");
}

#[test]
fn survive_size_and_compare_count_data_and_proxies() {
    let [database, proxy] = ["database", "proxy"].map(|name| {
        fs::read_to_string(format!(
            "{}/tests/testdata/plans/14-survive/{name}.yml",
            env!("CARGO_MANIFEST_DIR")
        ))
        .expect("it exists")
    });
    let one_web = proxy
        .replace("replicas: 2", "replicas: 1")
        .replace("node.labels.edge == true", "node.role == manager");
    let files = [("db.yml", database.as_str()), ("proxy.yml", &proxy), ("one.yml", &one_web)];
    let output_of = |line: &str| output("fronts", &files, &line.split(' ').collect::<Vec<_>>());
    assert_says(
        &output_of("survive db.yml --seeds 0..1 --managers 3 --workers 1"),
        &[
            "It starts elsewhere without its data.",
            "_db 0 hosts 0 hosts",
            "no data",
            "With 3 managers and 1 worker",
        ],
    );
    assert_says(
        &output_of("survive proxy.yml --seeds 0..1 --orders 2"),
        &[
            "It stays down until a host is back: no suitable node.",
            "_web 0 hosts 0 hosts manager-1 (seed 0) no proxy",
        ],
    );
    assert_says(
        &output_of("size db.yml --workers 2"),
        &["Not even 2 workers can reach", "Data is left behind if a host fails"],
    );
    assert_says(
        &output_of("size proxy.yml --workers 2"),
        &["Unreachable whenever", "have no reservations", "99.86"],
    );
    assert_says(
        &output_of("compare one.yml proxy.yml --seeds 0..6"),
        &["stack_proxy is down for", "stays down stack_web is down for", "keeps a task"],
    );
    assert_says(&output_of("survive worker-failure --workers 2"), &["are for stack files"]);
}

#[test]
fn size_can_count_limits_as_reservations() {
    let stack =
        "services: { web: { image: app, deploy: { replicas: 4, resources: { limits: { memory: 5g } } } } }";
    let output_of = |flags: &[&str]| {
        output(
            "limits",
            &[("s.yml", stack)],
            &[&["size", "s.yml", "--keep", "99.99%", "--most", "3"], flags].concat(),
        )
    };
    assert_says(&output_of(&[]), &["1 worker is enough", "--count-limits reserves their limits"]);
    assert_says(&output_of(&["--count-limits"]), &["2 workers are enough"]);
}

#[test]
fn why_says_where_a_volume_is_and_who_uses_it() {
    let scenario = "name: rm\ncluster: { managers: 1, workers: 1 }\nuntil: 30s\ntimeline:
  - { at: 0s, docker: 'service create -d --name a --constraint node.role==worker --mount src=dd,dst=/d app' }
  - { at: 10s, id: used, on: worker-1, docker: 'volume rm dd' }
  - { at: 20s, id: elsewhere, docker: 'volume rm dd' }\n";
    let why = |id| output("why", &[("rm.yaml", scenario)], &["why", "rm.yaml", id]);
    assert_says(&why("used"), &["the volume dd was still used by a.1"]);
    assert_says(&why("elsewhere"), &["the volume dd existed on worker-1"]);
}

#[test]
fn mistakes_in_data_have_hints() {
    for (keys, hint) in
        [("exit: { code: 1 }", "{ code: 1, after: 5s }"), ("reads: 9..8", "oldest version first")]
    {
        let scenario = format!(
            "name: a\ncluster: {{ managers: 1 }}\nimages: {{ app: {{ data: {{ paths: [/d], {keys} }} }} }}\n"
        );
        assert_says(&output("hints", &[("a.yaml", &scenario)], &["run", "a.yaml"]), &[hint]);
    }
}
