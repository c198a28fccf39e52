//! Properties of the commands that try events on a stack.
mod advice;
mod files;
mod obstacles;
mod stack;
mod withheld;

use std::collections::BTreeMap;
use std::fs;
use std::path::PathBuf;

use serde_json::{Value, json};

use self::stack::Stack;
use super::{check_all, items, seeds};
use crate::common::{folder, run};

/// How many stacks `ALL_CASES=1` tries.
const STACKS: u32 = 10;
/// By how many seconds two runs of one event may differ: the time to detect a lost node depends on its last heartbeat.
const JITTER: f64 = 5.0;
/// By how many seconds two runs that lose the leader may differ: an election can take several rounds.
const ELECTION_JITTER: f64 = 25.0;
const SECONDS_IN_30_DAYS: f64 = 30.0 * 86_400.0;

/// A folder `shop` with the stack in `shop.yml`, so that all commands give it the same name.
struct Project {
    root: PathBuf,
    folder: PathBuf,
}

impl Project {
    fn new(test: &str, seed: u64, stack: &Stack) -> Self {
        Project::with_text(test, seed, &stack.text())
    }

    fn with_text(test: &str, seed: u64, text: &str) -> Self {
        let root = folder(&format!("agreement-{test}-{seed}"));
        let project = Project { folder: root.join("shop"), root };
        fs::create_dir_all(&project.folder).expect("the folder is writable");
        fs::write(project.folder.join("shop.yml"), text).expect("the folder is writable");
        project
    }

    fn write(&self, name: &str, stack: &Stack) {
        fs::write(self.folder.join(name), stack.text()).expect("the folder is writable");
    }

    /// What a command prints as JSON, and its exit code.
    fn ask(&self, line: &str) -> (Value, i32) {
        let ran = run(&self.folder, &format!("{line} --format json").split(' ').collect::<Vec<_>>());
        let json = serde_json::from_str(&ran.stdout);
        (json.unwrap_or_else(|_| panic!("{line} in {}: {}", self.folder.display(), ran.stderr)), ran.code)
    }

    fn json(&self, line: &str) -> Value {
        self.ask(line).0
    }

    /// Removes the folder, unless something is `wrong`.
    fn finish(self, wrong: Vec<String>) -> Vec<String> {
        if wrong.is_empty() {
            fs::remove_dir_all(&self.root).expect("it can be removed");
        }
        wrong
    }
}

fn seconds(nanoseconds: &Value) -> Option<f64> {
    Some(nanoseconds.as_f64()? / 1e9)
}

/// All cases of an audit, each with its risk.
fn cases(audit: &Value) -> impl Iterator<Item = (&Value, &Value)> {
    items(&audit["risks"]).flat_map(|risk| items(&risk["cases"]).map(move |case| (risk, case)))
}

/// What the single faults of a storm do to a service, in the first finding that names it.
fn in_storm<'a>(storm: &'a Value, service: &str) -> impl Iterator<Item = &'a Value> {
    let singles = items(&storm["findings"]).filter(|finding| items(&finding["faults"]).count() == 1);
    let failures: Vec<&Value> = singles.flat_map(|finding| items(&finding["services"])).collect();
    let service = service.to_owned();
    failures.into_iter().filter(move |failure| failure["service"] == service)
}

/// What a command says about the loss of the worker that has the only task of a service.
#[derive(Debug)]
struct LossVerdict {
    command: &'static str,
    loses_data: bool,
    /// None if it does not say.
    downtime: Option<f64>,
}

fn loss_verdicts(project: &Project, service: &str) -> Vec<LossVerdict> {
    let audit = project.json("audit shop.yml");
    let is_loss = |(_, case): &(&Value, &Value)| {
        case["service"] == service && case["event"] == "loss" && case["registry_away"] == false
    };
    let losses: Vec<&Value> = cases(&audit).filter(is_loss).map(|(_, case)| case).collect();
    let storm = project.json("storm shop.yml --faults crash --at-once 1 --runs 12");
    let survive = project.json("survive shop.yml --seeds 0..1 --orders 1 --ties by-id");
    let of_survive = items(&survive["services"]).find(|entry| entry["service"] == service).expect("it runs");
    let size = project.json("size shop.yml --workers 2 --ties by-id");
    let weakest = &size["attempts"][0]["weakest"];
    let loses_data_in_size = items(&size["without_data"]).any(|name| name == service);
    vec![
        LossVerdict {
            command: "audit",
            loses_data: losses.iter().any(|case| case["harm"] == "data-lost"),
            downtime: losses.first().and_then(|case| seconds(&case["downtime_ns"])),
        },
        LossVerdict {
            command: "storm",
            loses_data: in_storm(&storm, service).any(|failure| failure["loses_data"] == true),
            downtime: in_storm(&storm, service).find_map(|failure| seconds(&failure["downtime_ns"])),
        },
        LossVerdict {
            command: "survive",
            loses_data: of_survive["without_data"].is_object(),
            downtime: seconds(&survive["back_after_ns"]).filter(|_| survive["weakest"] == service),
        },
        LossVerdict {
            command: "size",
            loses_data: loses_data_in_size,
            downtime: (weakest["availability"].as_f64())
                .filter(|_| weakest["service"] == service && !loses_data_in_size)
                .map(|availability| (1.0 - availability) * SECONDS_IN_30_DAYS),
        },
    ]
}

#[test]
fn commands_that_try_the_same_event_report_the_same_downtime_and_data_loss() {
    check_all(seeds(STACKS), |seed| {
        let stack = Stack::with_one_task_on_workers(seed);
        let project = Project::new("event", seed, &stack);
        let mut wrong = Vec::new();

        let verdicts = loss_verdicts(&project, "shop_main");
        let audit = &verdicts[0];
        let agrees = |other: &LossVerdict| {
            let difference = other.downtime.zip(audit.downtime).map(|(left, right)| (left - right).abs());
            other.loses_data == audit.loses_data && difference.is_none_or(|seconds| seconds <= JITTER)
        };
        if verdicts[..2].iter().any(|verdict| verdict.downtime.is_none()) || !verdicts.iter().all(agrees) {
            let commands: Vec<&str> = verdicts.iter().map(|verdict| verdict.command).collect();
            wrong.push(format!("{commands:?} disagree about a lost worker: {verdicts:?}"));
        }

        project.write("new.yml", &stack.with_changed_variable("main"));
        let plan = project.json("plan -c new.yml --was shop.yml");
        let planned =
            &items(&plan["services"]).find(|entry| entry["name"] == "main").expect("planned")["downtime_ns"];
        let [least, most] = ["min", "max"].map(|key| seconds(&planned[key]).expect("a time"));
        let storm = project.json("storm shop.yml --faults update --at-once 1 --runs 4");
        let stormed =
            in_storm(&storm, "shop_main").find_map(|failure| seconds(&failure["downtime_ns"])).unwrap_or(0.0);
        if !(least - 1.0..=most + 1.0).contains(&stormed) {
            wrong.push(format!(
                "an update costs {least} to {most} s in the plan, and {stormed} s in the storm"
            ));
        }
        project.finish(wrong)
    });
}

/// The downtime of a service in a run of a scenario to its end, and in one that is five times as long. Also the added time.
fn downtimes_in_longer_run(project: &Project, file: &str, service: &Value) -> [f64; 3] {
    let text = fs::read_to_string(project.folder.join(file)).expect("it was written");
    let until =
        text.lines().find_map(|line| line.strip_prefix("until: ")?.strip_suffix('s')?.parse::<f64>().ok());
    let until = until.expect("it has an end");
    let downtime = |until: f64| {
        let report = project.json(&format!("run {file} --until {until}s --no-advice --no-tie-check"));
        let summary = items(&report["summary"]["services"]).find(|entry| entry["name"] == *service);
        summary.and_then(|summary| seconds(&summary["downtime_ns"])).expect("it has the service")
    };
    [downtime(until), downtime(5.0 * until), 4.0 * until]
}

/// What is wrong with a figure, going by its scenario. `is_lasting` says that the service was said never to recover.
fn check_figure(
    project: &Project,
    file: &str,
    service: &Value,
    figure: f64,
    is_lasting: bool,
) -> Option<String> {
    let [as_written, longer, added] = downtimes_in_longer_run(project, file, service);
    let is_confirmed = match is_lasting {
        true => longer - as_written > added / 4.0,
        false => (longer - figure).abs() <= 2.0_f64.max(figure / 10.0),
    };
    let claim = if is_lasting { "for good".to_owned() } else { format!("for {figure} s") };
    (!is_confirmed).then(|| format!("{file}: {service} is said to be down {claim}, but is for {longer} s"))
}

/// The figures of an audit and a storm that longer runs of their scenarios contradict.
fn unconfirmed_figures(project: &Project, audit: &Value, storm: &Value) -> Vec<String> {
    let mut wrong = Vec::new();
    for risk in items(&audit["risks"]) {
        let case = &risk["cases"][0];
        let Some(downtime) =
            seconds(&case["downtime_ns"]).filter(|time| *time > 0.0 && case["harm"] == "down")
        else {
            continue;
        };
        let file = format!("runs/{}", risk["scenario"]["file"].as_str().expect("a name"));
        // After an outage of the registry, the scenario leaves the lost node off.
        let waits_for_node = case["registry_away"] == true && risk["code"] == "no-room";
        let is_lasting = case["until"] == "operator" || waits_for_node;
        if risk["code"] != "host-port-moves" && case["until_assumed"] == false {
            wrong.extend(check_figure(project, &file, &case["service"], downtime, is_lasting));
        }
    }
    for finding in items(&storm["findings"]) {
        let failure = &finding["services"][0];
        let file = finding["scenario"].as_str().expect("a path");
        let downtime = seconds(&failure["downtime_ns"]).expect("a time");
        let is_lasting = failure["unfinished"] == true && failure["lacks_replicas"] == true;
        if failure["unfinished"] == false || is_lasting {
            wrong.extend(check_figure(project, file, &failure["service"], downtime, is_lasting));
        }
    }
    wrong
}

#[test]
fn a_run_that_is_five_times_as_long_confirms_each_figure() {
    check_all(seeds(STACKS), |seed| {
        let project = Project::new("longer", seed, &Stack::generate(seed));
        let audit = project.json("audit shop.yml --scenarios runs");
        let storm = project.json("storm shop.yml --at-once 1 --runs 12");
        let wrong = unconfirmed_figures(&project, &audit, &storm);
        project.finish(wrong)
    });
}

/// What an audit says about the cases of one code and service.
#[derive(Debug)]
struct Bound {
    /// How long the worst case lasts. None if that does not end by itself.
    lasts: Option<f64>,
    /// True if the audit says that each case happens only with some of its seeds, so that another audit may see none.
    is_chance: bool,
}

fn bounds(
    audit: &Value,
    original_name: impl Fn(&str) -> Option<String>,
) -> BTreeMap<(String, String), Bound> {
    let mut bounds = BTreeMap::new();
    for (risk, case) in cases(audit) {
        let name = case["service"].as_str().and_then(|name| name.strip_prefix("shop_"));
        let Some(service) = name.and_then(&original_name) else { continue };
        let code = risk["code"].as_str().expect("a code").to_owned();
        // Whether a few requests meet a task that is gone, and for how long, is chance.
        if case["harm"] == "errors" {
            continue;
        }
        let lasts = seconds(&case["lasts"]);
        let bound = bounds.entry((code, service)).or_insert(Bound { lasts, is_chance: true });
        bound.lasts = bound.lasts.zip(lasts).map(|(known, new)| known.max(new));
        bound.is_chance &= case["harmful_seeds"] != case["seeds"];
    }
    bounds
}

#[test]
fn names_order_and_unrelated_services_change_no_verdict() {
    check_all(seeds(STACKS), |seed| {
        let stack = Stack::generate(seed);
        let project = Project::new("names", seed, &stack);
        let (audit, code) = project.ask("audit shop.yml");
        let expected = bounds(&audit, |name| Some(name.to_owned()));

        let (renamed, originals) = stack.renamed_in_reverse();
        project.write("shop.yml", &renamed.with_unrelated_service());
        let (other, other_code) = project.ask("audit shop.yml");
        let seen = bounds(&other, |name| originals.get(name).cloned());

        let mut wrong = Vec::new();
        if code != other_code {
            wrong.push(format!("the exit code changes from {code} to {other_code}"));
        }
        for key in expected.keys().chain(seen.keys().filter(|key| !expected.contains_key(key))) {
            let is_alike = match (expected.get(key), seen.get(key)) {
                (Some(before), Some(after)) => match (before.lasts, after.lasts) {
                    (Some(before), Some(after)) => (before - after).abs() <= ELECTION_JITTER,
                    (before, after) => before == after,
                },
                (before, after) => before.or(after).is_some_and(|only| only.is_chance),
            };
            if !is_alike {
                wrong.push(format!("{key:?} changes from {:?} to {:?}", expected.get(key), seen.get(key)));
            }
        }
        project.finish(wrong)
    });
}

/// The code of a risk with each of its services. A risk of the whole cluster has none.
fn subjects(risk: &Value) -> Vec<String> {
    let code = &risk["code"];
    let named: Vec<String> = items(&risk["services"]).map(|service| format!("{code} of {service}")).collect();
    if named.is_empty() { vec![code.to_string()] } else { named }
}

#[test]
fn fixes_end_their_problems_and_accepting_the_rest_passes_the_audit() {
    /// A fix can uncover a risk that another one hid.
    const ROUNDS_MAX: usize = 6;
    check_all(seeds(STACKS), |seed| {
        let mut stack = Stack::generate(seed);
        // Whatever was generated, a bad release of this service is a problem that has a fix.
        stack.0["services"]["plain"] = json!({ "image": "shop/plain:1", "ports": ["8009:80"] });
        let project = Project::new("advice", seed, &stack);
        let mut fixed = Vec::new();
        for _ in 0..ROUNDS_MAX {
            let (audit, code) = project.ask("audit shop.yml");
            let problems = items(&audit["risks"]).filter(|risk| risk["level"] == "problem");
            if code == 0 {
                let lasting = problems.flat_map(subjects).filter(|subject| fixed.contains(subject));
                let mut wrong: Vec<String> =
                    lasting.map(|subject| format!("{subject} outlasts its fix")).collect();
                if fixed.is_empty() {
                    wrong.push("no problem had a fix".to_owned());
                }
                return project.finish(wrong);
            }
            for risk in problems.filter(|risk| risk["accepted"] == false) {
                advice::follow(risk, &mut stack);
                if !risk["fix"].is_null() {
                    fixed.extend(subjects(risk));
                }
            }
            project.write("shop.yml", &stack);
        }
        project.finish(vec![format!("the audit still fails after {ROUNDS_MAX} rounds")])
    });
}
