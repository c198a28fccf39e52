//! A health check is only as good as its command: in stack files, the lab and missions.
use std::fs;
use std::path::PathBuf;

use expect_test::expect;
use scenarios::lab::{Lab, PLAYGROUND};
use scenarios::{Scenario, ScenarioOptions};
use serde_json::{Value, json};
use sim_core::model::program::check::CheckVerdict;
use sim_core::model::spec::{ContainerSpec, HealthConfig};
use stacks::Client;

use crate::common::{folder, run};

/// The program needs five seconds until it listens, on one port.
const IMAGES: &str = "images: {app: {server: {ports: [80], listens_after: 5s}}}";
const PLAN: &str = "plan -c new.yml --was old.yml --stack s --images images.yml";
const ASSUMED: &str = "is assumed to pass once the program listens";

/// A folder with `old.yml` and `new.yml`, a service that is updated start-first, and with `images.yml`.
struct Release(PathBuf);

impl Release {
    /// Both files have the check `test`.
    fn with_check(name: &str, test: &str) -> Self {
        Release::with_checks(name, test, test)
    }

    fn with_checks(name: &str, old: &str, new: &str) -> Self {
        let release = Release(folder(&format!("health-checks-{name}")));
        for (file, tag, test) in [("old.yml", 1, old), ("new.yml", 2, new)] {
            let web = json!({
                "image": format!("app:{tag}"),
                "ports": ["8080:80"],
                "healthcheck": { "test": test, "interval": "1s", "retries": 8 },
                "deploy": { "update_config": { "order": "start-first" } },
            });
            let stack = json!({ "x-swarm-sim": { "managers": 1, "workers": 1 }, "services": { "web": web } });
            release.write(file, &format!("{stack:#}"));
        }
        release.write("images.yml", IMAGES);
        release
    }

    fn write(&self, name: &str, text: &str) {
        fs::write(self.0.join(name), text).expect("written");
    }

    /// Checks the exit code of a command and parts of its output, which has no secret. Returns it on one line.
    #[track_caller]
    fn says(&self, line: &str, code: i32, parts: &[&str]) -> String {
        let ran = run(&self.0, &line.split(' ').collect::<Vec<_>>());
        let text = [ran.stdout, ran.stderr].join(" ").split_whitespace().collect::<Vec<_>>().join(" ");
        let has_parts = parts.iter().all(|part| text.contains(part));
        assert!(ran.code == code && has_parts && !text.contains("hunter2"), "{line}: {}: {text}", ran.code);
        text
    }

    /// Checks that the folder `found` has scenarios, which show their findings and have no secret.
    #[track_caller]
    fn replays(&self) {
        self.says("test found", 0, &["PASS"]);
        for entry in fs::read_dir(self.0.join("found")).expect("it was written") {
            let text = fs::read_to_string(entry.expect("it is there").path()).expect("it is text");
            assert!(!text.contains("hunter2"), "{text}");
        }
    }
}

/// The verdict on a check in a scenario with these `settings` and keys of the image.
fn verdict(settings: &str, image: &str, test: &[&str]) -> String {
    let text =
        format!("name: s\ncluster: {{managers: 1, settings: {{{settings}}}}}\nimages: {{app: {{{image}}}}}");
    let setup = Scenario::parse(&text, "s.yaml", &ScenarioOptions::default()).expect("it is valid").setup;
    let test = test.iter().map(|word| (*word).to_owned()).collect();
    let container = ContainerSpec {
        image: "app:1".to_owned(),
        env: vec!["PORT=80".to_owned(), "ADMIN=:9000".to_owned()],
        health: Some(HealthConfig { test, ..HealthConfig::default() }),
        ..ContainerSpec::default()
    };
    match CheckVerdict::on_usual_host(&container, &setup).expect("it has a check") {
        CheckVerdict::Described => "as described".to_owned(),
        CheckVerdict::AlwaysPasses { takes } => format!("always, in {takes}"),
        CheckVerdict::AsksProgram { ports } => format!("asks {ports:?}"),
        CheckVerdict::NeverPasses { closed_port: Some(port) } => format!("never: {port}"),
        CheckVerdict::NeverPasses { closed_port: None } => "never".to_owned(),
        CheckVerdict::Unknown => "unknown".to_owned(),
    }
}

#[test]
fn commands_run_in_the_shell_of_their_container() {
    let table = expect![[r#"
        always, in 0s   true
        always, in 0s   echo "hello world"
        always, in 10s  sleep 10
        always, in 0s   curl -f localhost || exit 0
        always, in 0s   curl -f localhost; echo done
        always, in 0s   curl -s localhost | cat
        always, in 0s   pg_isready || true
        asks [80]       curl -f http://localhost/health || exit 1
        asks [80]       curl -fsSo /dev/null -m 2 -H 'Host: a' http://user:key@127.0.0.1:$PORT
        asks [80]       /usr/bin/wget -q -Y off --tries=1 -O - localhost:80/ >/dev/null 2>&1
        asks [80]       bash -ec 'nc -z -w 1 localhost 80'
        asks [80]       curl localhost:9999 || curl localhost
        asks [80]       for i in 1 2; do curl localhost && exit 0; sleep 1; done; exit 1
        never: 9999     curl -f localhost:9999
        never: 443      curl -k https://localhost
        never: 9999     wget -qO- localhost:9999 | grep -q ok
        never: 9999     pg_isready && nc -z 127.0.0.1 9999
        never           pg_isready; false
        never           sleep 40
        unknown         banana
        unknown         curl localhost | grep ok
        unknown         curl localhost:9999 2>&1 | grep refused
        unknown         curl -w '%{http_code}' localhost:9999 | grep 000
        unknown         curl localhost:9999 || pg_isready
        unknown         curl --unix-socket /run/app.sock localhost:9999
        unknown         curl localhost.example:9999
        unknown         curl localhost:9000
        unknown         curl localhost:${OF_THE_IMAGE:-9999}
        unknown         curl localhost:$(cat /port)
        unknown         ! curl localhost
        unknown         set -o pipefail; curl localhost | cat
        unknown         until pg_isready; do sleep 1; done
        unknown         [ -n "$PORT" ] || curl localhost
        unknown         test -f /ready
        unknown         a; b; c; d; e; true
        unknown         echo 'open
    "#]];
    let line = |row: &str| {
        let script = &row.trim_start()["always, in 10s  ".len()..];
        let verdict = verdict("health_checks: by-command", "server: {ports: [80]}", &["CMD-SHELL", script]);
        format!("{verdict:<16}{script}\n")
    };
    table.assert_eq(&table.data().trim().lines().map(line).collect::<String>());
}

#[test]
fn a_stated_setting_and_a_described_health_win() {
    let by_command = "";
    assert_eq!(verdict(by_command, "", &["CMD", "true"]), "always, in 0s");
    assert_eq!(verdict(by_command, "", &["CMD", "curl", "localhost:9999"]), "asks [9999]");
    assert_eq!(verdict("health_checks: by-image", "", &["CMD", "true"]), "as described");
    assert_eq!(
        verdict("health_checks: by-image", "server: {ports: [80]}", &["CMD", "curl", "localhost:9999"]),
        "as described"
    );
    assert_eq!(verdict(by_command, "health: {after: 3s}", &["CMD", "true"]), "as described");
    assert_eq!(verdict("", "health: {after: 3s}", &["CMD", "false"]), "never");
}

#[test]
fn a_check_that_asks_the_program_saves_all_requests() {
    let release = Release::with_check("asks", "curl -f localhost");
    let answer = release.says(PLAN, 0, &["No request fails"]);
    assert!(!answer.contains("health check of"), "{answer}");
}

#[test]
fn a_check_that_always_passes_saves_none() {
    let release = Release::with_check("always", "curl -u a:hunter2 localhost || true");
    let reason = "The health check does not ask the program";
    release.says(
        &format!("{PLAN} --details --scenarios found"),
        1,
        &[reason, "exits with an error after 2 s web: 0 of 1"],
    );
    release.replays();

    release.write("images.yml", &IMAGES.replace("server:", "health: {after: 5s}, server:"));
    release.says(PLAN, 0, &["No request fails"]);
}

#[test]
fn a_check_that_always_passes_does_not_shorten_the_start_of_a_known_image() {
    let release = Release(folder("health-checks-known"));
    // This image also has a check of its own.
    let dns = "image: pihole/pihole, healthcheck: {test: 'true', interval: 1s, retries: 1}";
    release.write("stack.yml", &format!("services: {{dns: {{{dns}}}}}"));
    release.says("new stack.yml", 0, &["pihole/pihole:latest (10 s)", "health: null", "listens_after: 10s"]);
    let answer = release.says("plan -c stack.yml", 0, &[]);
    assert!(!answer.contains("gives up"), "{answer}");
}

#[test]
fn a_check_of_a_closed_port_never_passes() {
    let release = Release::with_checks("closed", "curl localhost", "curl -u a:hunter2 localhost:8080");
    let problem = "asks port 8080, which its program does not open: it listens on 80";
    release.says(&format!("{PLAN} --scenarios found"), 1, &[problem]);
    release.replays();

    let note = "never passes: its program does not listen on port 8080";
    release.says("run new.yml --images images.yml", 1, &[note]);
    fs::remove_dir_all(release.0.join("found")).expect("removed");
    release.says("audit new.yml --images images.yml --details --scenarios found", 1, &[note]);
    release.replays();
}

#[test]
fn every_verdict_names_a_check_that_it_cannot_evaluate() {
    let release = Release::with_check("unknown", "is-ready --key hunter2");
    release.says(PLAN, 0, &["the health check of web passes once the program listens"]);
    let json = run(&release.0, &format!("{PLAN} --format json").split(' ').collect::<Vec<_>>()).stdout;
    let json: Value = serde_json::from_str(&json).expect("it is JSON");
    assert!(json["based_on"]["assumed"].to_string().contains("health-check"), "{json}");
    for command in effort::rows(["run", "audit --details", "survive"]) {
        let words: Vec<&str> = command.split(' ').chain(["new.yml"]).collect();
        let ran = run(&release.0, &words);
        let text = ran.stdout.split_whitespace().collect::<Vec<_>>().join(" ");
        assert!(text.contains(ASSUMED) && !text.contains("hunter2"), "{command}: {text}{}", ran.stderr);
    }
}

#[test]
fn a_check_that_always_passes_does_not_wait_for_what_the_program_needs() {
    let release = Release(folder("health-checks-needs"));
    release.write(
        "s.yaml",
        "name: s
cluster: {managers: 1, settings: {health_checks: by-command}}
images: {app: {needs: [{to: db, else: wait}]}}
timeline: [{at: 0s, docker: service create -d --name web --health-cmd true --health-interval 1s app}]
expect: [{at: 5s, service: web, running: 1}]",
    );
    release.says("run s.yaml --check --fail-on expectations", 0, &[]);
    release.says("run s.yaml --set settings.health_checks=by-image", 1, &[]);
    release.says("run s.yaml --set settings.health_checks=yes", 2, &["by-command"]);
}

#[test]
fn the_lab_says_what_it_assumes() {
    let lines = "docker swarm init\ndocker service create -d --name web -p 80:80 --health-cmd 'curl localhost' nginx\n";
    let remarks = |lines: &str| {
        let client = Client::without_files();
        let lab = Lab::new(PLAYGROUND, "playground", &ScenarioOptions::default(), &client);
        let exchanges = lab.expect("the playground is valid").enter(lines, &client);
        format!("{exchanges:?}").matches("shell-assumed-check").count()
    };
    assert_eq!(remarks(lines), 0);
    assert_eq!(remarks(&format!("{lines}docker service update -d --health-cmd banana web")), 1);
}

#[test]
fn a_mission_accepts_only_a_check_that_works() {
    let release = Release(folder("health-checks-mission"));
    let hand_in = |command: &str| {
        let flags =
            "--update-order start-first --health-interval 1s --health-start-period 10s --health-retries 30";
        release.write(
            "start-first.sh",
            &format!("docker service update -d {flags} --health-cmd '{command}' shop\n"),
        );
    };
    hand_in("banana");
    release.says("learn --check start-first.sh", 1, &["The health check of shop cannot be tested"]);
    hand_in("curl -f localhost:8080");
    release.says("learn --check start-first.sh", 1, &["The update is complete within 50 seconds"]);
}
