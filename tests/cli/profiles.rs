//! The profile of a service, its corrections, and what commands make of it.
use std::fs;
use std::path::{Path, PathBuf};

use expect_test::{expect, expect_file};
use serde_json::Value;

use crate::common::as_typed::run;
use crate::common::folder;
use crate::transcripts::assert_cases;

fn cases() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/testdata/profiles")
}

fn transcript(folder: &Path, line: &str) -> String {
    let ran = run(folder, &line.split(' ').collect::<Vec<_>>());
    format!("$ swarm-sim {line}\n{}{}exit code {}\n\n", ran.stderr, ran.stdout, ran.code)
}

fn json(folder: &Path, line: &str) -> Value {
    let ran = run(folder, &format!("{line} --format json").split(' ').collect::<Vec<_>>());
    serde_json::from_str(&ran.stdout).unwrap_or_else(|_| panic!("{}", ran.stderr))
}

/// The code and the level of each risk that is not inherent.
fn risks(audit: &Value) -> Vec<String> {
    let open = audit["risks"].as_array().into_iter().flatten().filter(|risk| risk["inherent"] == false);
    open.map(|risk| format!("{} {}", risk["level"], risk["code"]).replace('"', "")).collect()
}

/// A copy of a case in a new folder, with one text replaced.
fn edited(test: &str, file: &str, old: &str, new: &str) -> PathBuf {
    let (folder, text) = (folder(test), fs::read_to_string(cases().join(file)).expect("it can be read"));
    assert!(text.contains(old));
    fs::write(folder.join(file), text.replace(old, new)).expect("it can be written");
    folder
}

/// Each case of the file is a service, followed by the parts of its profile that have evidence.
#[test]
fn each_service_has_its_profile() {
    let (path, folder) = (cases().join("services.txt"), folder("profiles"));
    let all = fs::read_to_string(&path).expect("it can be read");
    assert_cases(expect_file![path], all.split("\n\n"), |case| {
        let service = case.lines().next().expect("a case has a line");
        let stack =
            format!("services:\n  {service}\n  zz: {{ image: shop/idle:1 }}\nvolumes: {{ files: {{}} }}\n");
        fs::write(folder.join("s.yml"), stack).expect("it can be written");
        let mut transcript = format!("\n{service}\n");
        let ran = run(&folder, &["audit", "s.yml", "--managers", "1", "--workers", "0", "--format", "json"]);
        let Ok(audit) = serde_json::from_str::<Value>(&ran.stdout) else {
            transcript.extend(
                ran.stderr
                    .lines()
                    .filter(|line| !line.starts_with(' '))
                    .take(1)
                    .map(|line| format!("> {line}\n")),
            );
            return transcript;
        };
        for (key, part) in audit["profiles"][0].as_object().into_iter().flatten() {
            if let (Some(value), Some(evidence)) = (part["value"].as_str(), part["evidence"].as_str()) {
                transcript += &format!("> {key}: {value}, as {evidence}\n");
            }
        }
        transcript
    });
}

#[test]
fn audits_warn_of_what_no_single_fault_shows() {
    let files = [
        "built-here",
        "moved-in-rollback",
        "hidden-risks",
        "hidden-data",
        "restart-policies",
        "attempts",
        "split-state",
        "cache-first",
        "host-with-port",
        "host-not-ascii",
        "one-attempt",
        "host-ports",
    ];
    let audit = |file| transcript(&cases(), &format!("audit {file}.yml"));
    assert_cases(expect_file![cases().join("audits.txt")], files, audit);
}

#[test]
fn plans_and_years_tell_the_same() {
    let lines = [
        "plan built-here.yml",
        "plan split-state.yml",
        "plan host-with-port.yml",
        "run built-here.yml --mtbf 30d --until 20d --brief",
        "run host-with-port.yml --mtbf 30d --until 1d --brief --no-advice",
        "run host-not-ascii.yml --mtbf 30d --until 1d --brief --no-advice",
    ];
    assert_cases(expect_file![cases().join("plans-and-years.txt")], lines, |line| transcript(&cases(), line));
}

#[test]
fn a_configuration_file_has_the_same_audit_with_and_without_ro() {
    let read_only = edited("profile-ro", "config-is-data.yml", "nginx.conf]", "nginx.conf:ro]");
    let found = risks(&json(&cases(), "audit config-is-data.yml"));
    assert_eq!(found, ["problem no-rollback", "warning single-replica"]);
    assert_eq!(found, risks(&json(&read_only, "audit config-is-data.yml")));
}

#[test]
fn a_local_image_changes_other_verdicts_only_once_it_is_stated() {
    let stated = |value: &str| {
        let new = format!("    x-swarm-sim: {{ image: {value} }}\n    ports:");
        edited(&format!("profile-image-{value}"), "built-here.yml", "    ports:", &new)
    };
    let year = |folder: &Path| {
        json(folder, "run built-here.yml --mtbf 5d --until 20d --no-advice")["sites"][0]["availability"]
            .as_f64()
    };
    assert_eq!(risks(&json(&cases(), "audit built-here.yml")), ["warning image-of-client"]);
    assert_eq!(risks(&json(&stated("registry"), "audit built-here.yml")), [""; 0]);
    let local = stated("local");
    assert_eq!(json(&local, "audit built-here.yml")["verdict"], "problem");
    assert!(year(&cases()) > Some(0.9999) && year(&local) < Some(0.999));
}

#[test]
fn the_outage_of_a_tool_for_administrators_is_a_problem_only_if_it_is_the_product() {
    let problems = |folder: &Path| {
        let audit = json(folder, "audit admin-tools.yml");
        let all = audit["risks"].as_array().into_iter().flatten();
        let rows = all.filter(|risk| risk["level"] == "problem").map(|risk| risk["services"].to_string());
        rows.collect::<String>()
    };
    let beside_app = problems(&cases());
    assert!(beside_app.contains("_app") && !beside_app.contains("_console"), "{beside_app}");
    let alone = edited("profile-admin-alone", "admin-tools.yml", "    ports: [\"80:80\"]\n", "");
    assert!(problems(&alone).contains("_console"));
    for (image, is_tool) in effort::rows([
        ("portainer/portainer-ce", true),
        ("grafana/grafana-oss", true),
        ("shop/flower-shop", false),
    ]) {
        let renamed = edited("profile-admin-image", "admin-tools.yml", "dpage/pgadmin4", image);
        let audit = json(&renamed, "audit admin-tools.yml");
        let is_release = |risk: &&Value| {
            risk["code"] == "no-rollback" && risk["services"].to_string().contains("_console")
        };
        let is_problem = audit["risks"]
            .as_array()
            .into_iter()
            .flatten()
            .filter(is_release)
            .any(|risk| risk["level"] == "problem");
        assert_eq!(is_problem, !is_tool, "{image}");
    }
    let stated = "x-swarm-sim: { sites: [app, console] }\nservices:";
    assert!(
        problems(&edited("profile-admin-stated", "admin-tools.yml", "services:", stated))
            .contains("_console")
    );
}

#[test]
fn a_store_that_writes_nothing_migrates_nothing() {
    let folder = folder("profile-in-memory");
    let may_migrate = |image: &str| {
        let stack = format!("services: {{ store: {{ image: {image}, ports: ['9000:11211'] }} }}");
        fs::write(folder.join("s.yml"), stack).expect("it can be written");
        run(&folder, &["audit", "s.yml", "--details"]).stdout.contains("migrates: unclear")
    };
    assert_eq!([may_migrate("memcached"), may_migrate("shop/mysql")], [false, true]);
}

#[test]
fn a_volume_comes_with_a_hostname_if_the_data_folder_is_named_after_it() {
    let folder = folder("profile-hostname");
    let asks_for_hostname = |image: &str| {
        let stack = format!("services: {{ store: {{ image: '{image}', ports: ['9000:9000'] }} }}");
        fs::write(folder.join("s.yml"), stack).expect("it can be written");
        let audit = json(&folder, "audit s.yml");
        let mut all = audit["risks"].as_array().into_iter().flatten().map(|risk| risk["fix"].to_string());
        let fix = all.find(|fix| fix.contains("mount a named volume")).expect("it gets a volume");
        fix.contains("set a hostname")
    };
    assert_eq!([asks_for_hostname("rabbitmq:3"), asks_for_hostname("mongo:7")], [true, false]);
}

#[test]
fn a_row_names_every_volume_that_is_left_behind() {
    let folder = folder("profile-two-volumes");
    let stack =
        "services: { api: { image: shop/api, ports: ['80:80'], volumes: ['uploads:/up', 'backups:/back'] } }
volumes: { uploads: {}, backups: {} }";
    fs::write(folder.join("s.yml"), stack).expect("it can be written");
    let cause = json(&folder, "audit s.yml")["risks"][0]["cause"].to_string();
    assert!(cause.contains("uploads") && cause.contains("backups"), "{cause}");
}

#[test]
fn a_declared_volume_is_found_behind_an_unknown_prefix() {
    let folder = folder("profile-prefix");
    let found = |source: &str| {
        let db = format!("{{ image: redis:7, volumes: ['{source}:/data'] }}");
        fs::write(folder.join("s.yml"), format!("services:\n  db: {db}\nvolumes: {{ keys: {{}} }}\n"))
            .expect("it can be written");
        risks(&json(&folder, "audit s.yml")).remove(0)
    };
    assert_eq!(found("${PREFIX}keys"), "problem local-volume");
    for path in ["${DATA}", "${ROOT}/keys", "${ROOT}other", "${ROOT}${NAME}"] {
        assert_eq!(found(path), "warning host-path", "{path}");
    }
}

/// The audit's claim about a single node, against an audit of a single node.
#[test]
fn what_a_single_node_does_not_have_is_missing_from_its_audit() {
    for file in effort::rows(["built-here", "attempts", "config-is-data", "split-state", "cache-first"]) {
        let assumed = json(&cases(), &format!("audit {file}.yml"));
        let single = json(&cases(), &format!("audit {file}.yml --managers 1 --workers 0"));
        assert!(single["risks"][0]["on_single_node"].is_null());
        for risk in assumed["risks"].as_array().into_iter().flatten().filter(|risk| risk["inherent"] == false)
        {
            let code = risk["code"].as_str().expect("it has a code");
            let remains = risks(&single).iter().any(|other| other.ends_with(code));
            assert_eq!(risk["on_single_node"], remains, "{file}: {code}");
        }
    }
}

#[test]
fn fix_writes_nothing_where_the_evidence_is_unclear() {
    let folder = folder("profile-fix");
    let stack = |tag: u32, more: &str| {
        format!(
            "services:\n  ids:\n    image: shop/ids:{tag}\n    environment: {{ NODE_ID: '7' }}\n    ports: ['80:80']\n{more}"
        )
    };
    let fix = |more: &str| {
        fs::write(folder.join("old.yml"), stack(1, more)).expect("it can be written");
        fs::write(folder.join("new.yml"), stack(2, more)).expect("it can be written");
        let ran = run(&folder, &["plan", "-c", "new.yml", "--was", "old.yml", "--fix"]);
        (ran.stderr, fs::read_to_string(folder.join("new.yml")).expect("it can be read"))
    };
    let (said, written) = fix("");
    assert_eq!(written, stack(2, ""));
    expect![[r#"
        Not written to new.yml:
          ids: start-first or a second replica (it is unclear whether two tasks may run at once: it has a fixed identity in NODE_ID)
    "#]].assert_eq(&said);
    assert!(fix("    x-swarm-sim: { concurrent: true }\n").1.contains("order: start-first"));
}

#[test]
fn size_leaves_a_periodic_task_out() {
    let size = json(&cases(), "size cron-stack.yml --mtbf 30d");
    assert_eq!(size["workers"], 1);
    assert_eq!(size, json(&cases(), "size cron-stack.yml --days 30"));
}

#[test]
fn words_for_checking_lead_to_audit() {
    let lines = [
        "attempts.yml",
        "check attempts.yml",
        "lint",
        "validate attempts.yml",
        "verify",
        "test attempts.yml",
    ];
    let printed: String = lines.iter().map(|line| transcript(&cases(), line)).collect();
    expect![[r#"
        $ swarm-sim attempts.yml
        error: unknown command `attempts.yml`
        help: to find what can break a stack, write `swarm-sim audit attempts.yml`
        exit code 2

        $ swarm-sim check attempts.yml
        error: unknown command `check`
        help: to find what can break a stack, write `swarm-sim audit attempts.yml`
        exit code 2

        $ swarm-sim lint
        error: unknown command `lint`
        help: to find what can break a stack, write `swarm-sim audit docker-stack.yml`; `swarm-sim test` checks scenarios
        exit code 2

        $ swarm-sim validate attempts.yml
        error: unknown command `validate`
        help: to find what can break a stack, write `swarm-sim audit attempts.yml`
        exit code 2

        $ swarm-sim verify
        error: unknown command `verify`
        help: to find what can break a stack, write `swarm-sim audit docker-stack.yml`; `swarm-sim test` checks scenarios
        exit code 2

        $ swarm-sim test attempts.yml
        PASS profiles (seed 0)
        No fault was tried on a stack file. `swarm-sim audit` finds what can break it.
        1 passed
        exit code 0

    "#]].assert_eq(&printed);
    assert!(transcript(&cases(), "run attempts.yml").contains("\nNo fault was tried. `swarm-sim audit`"));
    assert!(!transcript(&cases(), "run worker-failure --no-advice").contains("No fault was tried"));
}
