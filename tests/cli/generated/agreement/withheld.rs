//! No command advises what another one withholds. The generator knows what is unsafe for each of its services.
use std::collections::BTreeSet;
use std::fs;

use serde_json::{Value, json};
use sim_core::kernel::Stream;

use super::super::{check_all, items, seeds};
use super::stack::Dice;
use super::{Project, STACKS};

/// A change that can do harm which no simulation shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Change {
    SecondTask,
    Rollback,
}
use Change::{Rollback, SecondTask};

/// The name and the image of a service, and what is unsafe for such a program.
const PROGRAMS: [(&str, &str, &[Change]); 12] = [
    ("api", "shop/micronaut-api", &[]),
    ("web", "shop/web", &[]),
    ("acronyms", "shop/acronyms", &[]),
    ("drumbeats", "shop/player", &[]),
    ("immigration", "shop/forms", &[]),
    ("mailer", "shop/mailer", &[]),
    ("cron", "shop/app", &[SecondTask]),
    ("jobs", "shop/scheduler", &[SecondTask]),
    ("migrate", "shop/app", &[SecondTask, Rollback]),
    ("queue", "shop/rabbitmq", &[SecondTask]),
    ("orders", "shop/mysql", &[SecondTask]),
    ("shopdb", "shop/store", &[SecondTask]),
];

/// A service, and the changes that it must not get.
struct Generated {
    name: &'static str,
    image: &'static str,
    service: Value,
    unsafe_changes: BTreeSet<Change>,
}

impl Generated {
    fn new(seed: u64) -> Self {
        let dice = &mut Dice(Stream::named(seed, "profile"));
        let (name, image, of_program) = dice.pick(&PROGRAMS);
        let mut unsafe_changes = BTreeSet::from_iter(of_program.iter().copied());
        let mut service = json!({ "ports": ["8080:80"] });
        let variables: [(Value, &[Change]); 6] = [
            (json!({}), &[]),
            (json!({}), &[]),
            (json!({ "GREETING": "hello" }), &[]),
            (json!({ "NODE_ID": "7" }), &[SecondTask]),
            (json!({ "DATABASE_URL": "postgres://elsewhere.example/shop" }), &[Rollback]),
            (json!({ "BACKEND": "${BACKEND}" }), &[Rollback]),
        ];
        let mounts: [(Value, &[Change]); 8] = [
            (json!([]), &[]),
            (json!([]), &[]),
            (json!(["/srv/app.conf:/etc/app.conf"]), &[]),
            (json!(["/srv/pictures:/pictures:ro"]), &[]),
            (json!(["files:/var/log/app"]), &[]),
            (json!(["files:/files"]), &[SecondTask, Rollback]),
            (json!(["/srv/uploads:/uploads"]), &[SecondTask, Rollback]),
            (json!(["/var/run/docker.sock:/var/run/docker.sock"]), &[SecondTask]),
        ];
        for (key, (value, changes)) in
            [("environment", dice.pick(&variables)), ("volumes", dice.pick(&mounts))]
        {
            service[key] = value;
            unsafe_changes.extend(changes);
        }
        if name == "mailer" {
            service["ports"] = json!([]);
            unsafe_changes.insert(SecondTask);
        }
        for (key, change, safe_value) in [("concurrent", SecondTask, true), ("migrates", Rollback, false)] {
            if dice.one_in(6) {
                let is_safe = dice.one_in(2);
                service["x-swarm-sim"][key] = (is_safe == safe_value).into();
                unsafe_changes.remove(&change);
                unsafe_changes.extend((!is_safe).then_some(change));
            }
        }
        Generated { name, image, service, unsafe_changes }
    }

    fn file(&self, tag: u32) -> String {
        let mut stack = json!({ "services": { self.name: self.service }, "volumes": { "files": {} } });
        stack["services"][self.name]["image"] = format!("{}:{tag}", self.image).into();
        format!("{stack:#}\n")
    }

    /// An update under requests to an image with this behaviour.
    fn scenario(&self, behaviour: &Value) -> String {
        let deploy = |at: &str, file: &str| json!({ "at": at, "docker": format!("stack deploy -c {file} shop"), "placeholders": true });
        let traffic = json!({ "name": "users", "to": format!("shop_{}:8080", self.name), "through": ["manager-1"], "rate": "5/s", "for": "50s" });
        let mut timeline = vec![deploy("0s", "shop.yml")];
        timeline.extend(items(&self.service["ports"]).map(|_| json!({ "at": "20s", "traffic": traffic })));
        timeline.push(deploy("30s", "new.yml"));
        let images = json!({ format!("{}:2", self.image): behaviour });
        json!({ "name": "update", "cluster": { "managers": 1, "workers": 2 }, "images": images, "timeline": timeline, "until": "90s" })
            .to_string()
    }
}

/// The changes in lines of stack files or in docker commands.
fn changes<'a>(lines: impl IntoIterator<Item = &'a str>) -> BTreeSet<Change> {
    let signs = [
        ("start-first", SecondTask),
        ("replicas", SecondTask),
        ("action rollback", Rollback),
        ("action: rollback", Rollback),
    ];
    let mut found = BTreeSet::new();
    for line in lines.into_iter().map(|line| line.replace('"', "")) {
        found.extend(signs.iter().filter(|(sign, _)| line.contains(sign)).map(|(_, change)| *change));
    }
    found
}

/// What each command advises or writes, and what the audit's profile allows.
fn advised(
    project: &Project,
    generated: &Generated,
) -> ([(&'static str, BTreeSet<Change>); 3], BTreeSet<Change>) {
    let write = |name: &str, text: String| {
        fs::write(project.folder.join(name), text).expect("the folder is writable")
    };
    write("new.yml", generated.file(2));
    let audit = project.json("audit shop.yml --managers 1 --workers 2");
    let commands = items(&audit["risks"]).flat_map(|risk| items(&risk["fix"]["commands"]));
    let profile = &audit["profiles"][0];
    let allowed = [
        (SecondTask, profile["concurrent"]["value"] == "true"),
        (Rollback, profile["migrates"]["value"] == "false"),
    ];

    let mut of_run = BTreeSet::new();
    for behaviour in [json!({ "pull": "10s" }), json!({ "exit": { "after": "1s", "code": 1 } })] {
        write("update.yaml", generated.scenario(&behaviour));
        let run = crate::common::as_typed::run(
            &project.folder,
            &["run", "update.yaml", "--no-tie-check", "--format", "json"],
        );
        let run: Value = serde_json::from_str(&run.stdout).unwrap_or_else(|_| panic!("{}", run.stderr));
        let fixes = items(&run["answer"]["findings"]).flat_map(|finding| items(&finding["fixes"]));
        of_run.extend(changes(
            fixes.flat_map(|fix| items(&fix["edits"])).filter_map(|edit| edit["text"].as_str()),
        ));
    }
    project.json("plan -c new.yml --was shop.yml --managers 1 --workers 2 --fix");
    let written = fs::read_to_string(project.folder.join("new.yml")).expect("it is still there");
    let by_command = [
        ("audit", changes(commands.filter_map(Value::as_str))),
        ("run", of_run),
        ("plan --fix", changes(written.lines())),
    ];
    (
        by_command,
        allowed.into_iter().filter(|(_, is_allowed)| *is_allowed).map(|(change, _)| change).collect(),
    )
}

#[test]
fn no_command_advises_what_another_withholds() {
    check_all(seeds(STACKS), |seed| {
        let generated = Generated::new(seed);
        let project = Project::with_text("withheld", seed, &generated.file(1));
        let (by_command, allowed) = advised(&project, &generated);
        let mut wrong = Vec::new();
        for (command, advised) in by_command {
            for change in &advised {
                if generated.unsafe_changes.contains(change) || !allowed.contains(change) {
                    wrong.push(format!(
                        "{command} advises {change:?} for {}: {}",
                        generated.name, generated.service
                    ));
                }
            }
            let is_plain = generated.unsafe_changes.is_empty() && generated.service["x-swarm-sim"].is_null();
            if is_plain && !advised.contains(&SecondTask) {
                wrong.push(format!(
                    "{command} withholds a second task from {}: {}",
                    generated.name, generated.service
                ));
            }
        }
        project.finish(wrong)
    });
}
