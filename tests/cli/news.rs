//! What a change brings about, what any update has too, and how each format tells them apart.
use std::fs;
use std::path::PathBuf;

use serde_json::{Value, json};

use crate::common::{folder, run};

/// Two versions of a stack file.
struct Change(PathBuf);

impl Change {
    fn new(name: &str, old: &str, new: &str) -> Self {
        let change = Change(folder(&format!("news-{name}")));
        change.write("old.yml", old);
        change.write("new.yml", new);
        change
    }

    fn write(&self, file: &str, text: &str) {
        fs::write(self.0.join(file), text).expect("it can be written");
    }

    /// The exit code, and all that is printed with its lines joined.
    fn plan(&self, flags: &str) -> (i32, String) {
        let line = format!("plan -c new.yml --was old.yml --stack shop --managers 1 --workers 2 {flags}");
        let ran = run(&self.0, &line.split_whitespace().collect::<Vec<_>>());
        (ran.code, (ran.stdout + &ran.stderr).split_whitespace().collect::<Vec<_>>().join(" "))
    }

    fn says(&self, flags: &str, code: i32, passage: &str) {
        let (ended, text) = self.plan(flags);
        assert!(ended == code && text.contains(passage), "exit code {ended}: {text}");
    }

    fn json(&self, format: &str) -> Value {
        serde_json::from_str(&self.plan(&format!("--format {format}")).1).expect("it is JSON")
    }

    /// Whether the finding of a kind is new.
    fn is_new(&self, code: &str) -> bool {
        let plan = self.json("json");
        let finding =
            plan["findings"].as_array().into_iter().flatten().find(|finding| finding["code"] == code);
        finding
            .and_then(|finding| finding["new"].as_bool())
            .unwrap_or_else(|| panic!("no `{code}`: {plan:#}"))
    }
}

const WORKER: &str = "services:\n  worker:\n    image: shop/worker:1\n";

fn bumped(text: &str) -> String {
    text.replace(":1\n", ":2\n")
}

#[test]
fn the_restart_of_a_single_replica_is_one_line() {
    let change = Change::new("restart", WORKER, &bumped(WORKER));
    let (code, text) = change.plan("--fail-on new");
    assert!(code == 0 && !text.contains("PROBLEM"), "{text}");
    assert!(
        text.contains("As with any update: worker restarts (one replica; down at least as long as"),
        "{text}"
    );
    assert!(
        text.contains("If the new image is missing or broken: worker is down until an operator intervenes."),
        "{text}"
    );
    change.says("--details", 1, "PROBLEM No task of worker runs for");
    let plan = change.json("json");
    let finding = &plan["findings"][0];
    assert_eq!(
        json!([plan["verdict"], plan["new_problem"], finding["new"], finding["file"], finding["line"]]),
        json!(["problem", false, false, "new.yml", 2])
    );
}

#[test]
fn settings_that_make_an_update_worse_are_new() {
    let with = |deploy: &str| format!("{WORKER}    deploy: {{{deploy}}}\n");
    let cases = [
        ("order", "update_config: {order: start-first}", ""),
        ("parallelism", "replicas: 2", "replicas: 2, update_config: {parallelism: 2}"),
    ];
    for (name, old, new) in effort::rows(cases) {
        let change = Change::new(name, &with(old), &bumped(&with(new)));
        change.says("--fail-on new", 1, "(assumed pull and start times). [new.yml:2]");
        change.says("", 1, "Before this change, an update always leaves a task running.");
    }
}

#[test]
fn assumed_times_and_harmless_settings_make_nothing_new() {
    let old = "services:\n  web:\n    image: shop/web:1\n    ports: ['80:8080']\n";
    let slow = old.replace("shop/web:1", "quay.io/keycloak/keycloak:26.0");
    assert!(!Change::new("slow", old, &slow).is_new("outage"));
    let labelled = format!("{}    deploy: {{labels: {{team: a}}}}\n", bumped(old));
    assert!(!Change::new("label", old, &labelled).is_new("outage"));
}

#[test]
fn a_danger_to_data_is_new_if_the_task_is_replaced() {
    let old = "services:\n  db:\n    image: postgres:16.3\n    environment: {POSTGRES_PASSWORD: x}\n    \
               volumes: ['data:/var/lib/postgresql/data']\nvolumes: {data: {}, other: {}}\n";
    let change = Change::new("unpinned", old, &old.replace("16.3", "16.4"));
    change.says("--fail-on new", 1, "PROBLEM db may start on a different node from its data");
    assert!(Change::new("renamed", old, &old.replace("['data:", "['other:")).is_new("starts-without-data"));
    let unchanged = Change::new("unchanged", old, old);
    unchanged.says("--fail-on change", 0, "nothing changes");
    assert_eq!(unchanged.json("json")["verdict"], "unchanged");
}

#[test]
fn an_update_that_does_not_complete_is_new_although_any_would_fail() {
    let old = format!(
        "{WORKER}    ports: [{{published: 80, target: 80, mode: host}}]\n    \
         deploy: {{mode: global, update_config: {{order: start-first}}}}\n"
    );
    Change::new("stuck", &old, &bumped(&old)).says(
        "--fail-on new",
        1,
        "PROBLEM The update of worker never ends",
    );
}

#[test]
fn jobs_have_no_outage() {
    for (name, deploy) in [("job", "mode: replicated-job"), ("once", "restart_policy: {condition: none}")] {
        let old = format!("{WORKER}    deploy: {{{deploy}}}\n");
        let (code, text) = Change::new(name, &old, &bumped(&old)).plan("");
        assert!(code == 0 && !text.contains("down"), "{text}");
    }
}

#[test]
fn only_requests_that_were_sent_do_not_fail() {
    let safe = "    deploy: {replicas: 2, update_config: {order: start-first}}\n";
    let old = format!("{WORKER}{safe}  web:\n    image: shop/web:1\n    ports: ['80:80']\n{safe}");
    let change = Change::new("sent", &old, &bumped(&old));
    change.says("", 0, "No request to web fails. No requests were sent to worker.");
}

#[test]
fn kinds_are_accepted_for_a_stack_and_on_the_command_line() {
    let change = Change::new("accept", WORKER, &bumped(WORKER));
    change.says("--accept outage", 0, "Accepted: outage (worker).");
    change.says("--accept worker:outage", 0, "Accepted: outage (worker).");
    change.says("--accept worker:paused", 1, "worker restarts");
    change.says("--accept outgae", 2, "did you mean `outage`?");
    change.says("--accept wroker:outage", 2, "did you mean `worker`?");
    change.says("--accept refused", 2, "`refused` cannot be accepted");
    change.write("new.yml", &format!("{}x-swarm-sim: {{accept: [outage, pasued]}}\n", bumped(WORKER)));
    change.says(
        "",
        0,
        "NOTE In `accept` of the stack, `pasued` is not a kind of finding; did you mean `paused`?",
    );
}

#[test]
fn hints_suit_the_version_of_the_file() {
    let old = format!("version: '3.3'\n{WORKER}");
    let change = Change::new("version", &old, &bumped(&old));
    change.says("--details", 1, "pass `--accept worker:outage`");
    change.write("new.yml", &format!("{old}    x-swarm-sim: {{accept: [outage]}}\n"));
    change.says("", 1, "`x-swarm-sim` needs version '3.7' or newer");
}

#[test]
fn lists_show_what_differs_and_json_has_null_for_what_is_absent() {
    let old =
        format!("{WORKER}    networks: [a]\n    volumes: ['/etc/x:/x:ro']\nnetworks: {{a: {{}}, b: {{}}}}\n");
    let change = Change::new("lists", &old, &old.replace("[a]", "[a, b]").replace("'/etc/x:/x:ro'", ""));
    change.says("--fail-on never", 0, "networks added: b volumes./x removed");
    let fields = change.json("json")["services"][0]["fields"].take();
    assert_eq!(json!([fields[0]["after"], fields[0]["added"]]), json!(["a, b", ["b"]]));
    assert_eq!(fields[1].get("after"), Some(&Value::Null));
}

#[test]
fn sarif_has_rules_places_and_what_is_new() {
    let change = Change::new("sarif", WORKER, &format!("{}    privileged: true\n", bumped(WORKER)));
    fs::create_dir_all(change.0.join(".git")).expect("it can be made");
    let log = change.json("sarif --accept outage");
    let (rules, results) = (&log["runs"][0]["tool"]["driver"]["rules"], &log["runs"][0]["results"]);
    let facts = |result: &Value| {
        let (place, index) = (&result["locations"][0]["physicalLocation"], result["ruleIndex"].as_u64());
        let rule = &rules[usize::try_from(index.expect("it has a rule")).expect("it is small")];
        let (file, line) = (&place["artifactLocation"]["uri"], &place["region"]["startLine"]);
        json!([
            rule["id"],
            result["level"],
            result["baselineState"],
            file,
            line,
            result["suppressions"][0]["status"]
        ])
    };
    assert_eq!(facts(&results[0]), json!(["key-ignored", "warning", "new", "new.yml", 4, null]));
    assert_eq!(facts(&results[1]), json!(["outage", "note", "unchanged", "new.yml", 2, "accepted"]));
    assert!(!rules.to_string().contains("]("), "{rules}");
}

#[test]
fn sarif_has_the_advice_of_a_finding() {
    let web = "services:\n  web:\n    image: nginx:1.26\n    ports: [\"80:80\"]\n";
    let log = Change::new("sarif-advice", web, &web.replace("1.26", "1.27")).json("sarif");
    let message = log["runs"][0]["results"][0]["message"]["text"].as_str().expect("there is a result");
    assert!(
        message.contains("(tried: ") && message.contains("deploy.update_config.order: start-first"),
        "{message}"
    );
}

#[test]
fn sarif_has_a_place_in_the_repository_for_a_finding_about_the_whole_stack() {
    let root = folder("news-sarif-root");
    for name in [".git", "stacks"] {
        fs::create_dir_all(root.join(name)).expect("it can be made");
    }
    let refused = format!("{WORKER}    deploy: {{placement: {{constraints: [node.role = manager]}}}}\n");
    fs::write(root.join("stacks/my shop.yml"), refused).expect("it can be written");
    let ran = run(&root.join("stacks"), &["plan", "-c", "my shop.yml", "--format", "sarif"]);
    let log: Value = serde_json::from_str(&ran.stdout).expect("it is JSON");
    let place = &log["runs"][0]["results"][0]["locations"][0]["physicalLocation"];
    assert_eq!(place["artifactLocation"]["uri"], "stacks/my%20shop.yml", "{}", ran.stdout);
}

#[test]
fn sarif_puts_a_finding_without_a_line_into_the_file_of_its_stack() {
    let root = folder("news-sarif-no-line");
    fs::create_dir_all(root.join(".git")).expect("it can be made");
    for (name, text) in [("c.yml", "# services:\n"), ("b.yml", ""), ("a.yml", "\0\0")] {
        fs::write(root.join(name), text).expect("it can be written");
    }
    let ran = run(&root, &["plan", "c.yml", "b.yml", "a.yml", "--format", "sarif"]);
    let log: Value = serde_json::from_str(&ran.stdout).expect("it is JSON");
    let results = log["runs"][0]["results"].as_array().expect("it is a list");
    assert_eq!(results.len(), 3);
    for result in results {
        let stack = result["properties"]["stack"].as_str().expect("it is a name");
        let place = &result["locations"][0]["physicalLocation"];
        assert_eq!(place["artifactLocation"]["uri"], format!("{stack}.yml"));
        assert_eq!(place["region"]["startLine"], 1);
    }
}
