//! Deploys both files to a served cluster through the API, and holds each claim of the plan against what happens there.
//!
//! The served cluster breaks ties with a seed that no run of the plan has.
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::sync::Mutex;

use scenarios::runner::{NoRunObserver, RunOptions};
use scenarios::{Scenario, ScenarioOptions};
use serde_json::{Value, json};
use sim_core::kernel::SimTime;
use sim_core::metrics::{Label, METRICS, keys};
use sim_core::model::DataEvent;
use sim_core::model::setup::SecondWriter;
use sim_core::record::Recording;

use super::client::{self, STACK, get};
use super::stacks::{self, Dice, Pair};
use super::{check_all, items, plan, seeds};
use crate::common::{folder, run};
use crate::serve::Served;

/// Requests per second, in the plan and in the served cluster.
const RATE: u64 = 10;
/// The seconds at which the new file is deployed, and at which all is over.
const DEPLOYED: u64 = 70;
const END: u64 = 400;

#[test]
fn the_claims_of_plans_come_true() {
    let (seeds, met) = (seeds(40), Mutex::new(BTreeSet::new()));
    check_all(seeds.clone(), |seed| {
        let (wrong, kinds) = check(seed);
        met.lock().expect("no check panics with the lock").extend(kinds);
        wrong
    });
    // Enough pairs meet each of the claims that can be wrong.
    let met = met.into_inner().expect("all checks have ended");
    let all = "refused outage requests-lost paused rolled-back never-converges data-damaged data-unusable starts-without-data";
    for kind in all.split(' ').take(if seeds.count() < 300 { 0 } else { usize::MAX }) {
        assert!(met.contains(kind), "no plan has {kind}");
    }
}

/// The false claims, and the kinds of findings in the plan.
fn check(seed: u64) -> (Vec<String>, Vec<String>) {
    let (pair, name) = (Pair::of(&mut Dice(seed)), format!("pair-{seed}"));
    let folder = folder(&format!("{name}-files"));
    let write = |name: &str, text: &str| fs::write(folder.join(name), text).expect("the folder is there");
    let (old, new) = (pair.file(&pair.old), pair.file(&pair.new));
    write("old.yml", &old);
    write("new.yml", &new);
    write("images.yml", &json!({ "images": stacks::images() }).to_string());
    write("served.yaml", &scenario(&pair, seed).to_string());

    let served = Served::with(&name, &["--speed", "0", &folder.join("served.yaml").to_string_lossy()]);
    assert!(client::deploy(&served, &old, false));
    served.ask("POST /simulator", &format!("run {DEPLOYED}s"));
    write("dump.json", &client::dump(&served));
    let before = get(&served, "/tasks");
    let is_refused = !client::deploy(&served, &new, pair.prunes);
    served.ask("POST /simulator", &format!("run {}s", END - DEPLOYED));
    let (services, after) = (get(&served, "/services"), get(&served, "/tasks"));
    assert_eq!(served.ctl(&format!("save {}", folder.join("session.yaml").display())).code, 0);
    let session = fs::read_to_string(folder.join("session.yaml")).expect("it was saved");
    let session = Scenario::parse(&session, "session", &ScenarioOptions::default()).expect("it is valid");
    let recording = scenarios::runner::run(&session, RunOptions::default(), &mut NoRunObserver).recording;

    let loads: String = users(&pair).keys().map(|name| format!(" --load {name}={RATE}/s")).collect();
    let inputs = if seed.is_multiple_of(2) { "--was old.yml" } else { "--cluster dump.json" };
    let prune = if pair.prunes { "--prune" } else { "" };
    let arguments =
        format!("-c new.yml --stack {STACK} {inputs} {prune}{loads} --fail-on new --scenarios shown");
    let (plan, code) = plan(&folder, &arguments);
    write("plan.txt", &format!("{arguments} --images images.yml"));

    let mut wrong = of_whole(&plan, code, is_refused);
    // Without a dump, a plan says that it assumes a service with data to run where a new constraint wants it.
    let is_assumed = |claims: &&Value| {
        let mut placed =
            items(&plan["based_on"]["assumptions"]).filter(|assumption| assumption["code"] == "placement");
        placed.any(|assumption| items(&assumption["subjects"]).any(|name| *name == claims["name"]))
    };
    for claims in items(&plan["services"]).filter(|claims| !is_refused && !is_assumed(claims)) {
        let name = format!("{STACK}_{}", claims["name"].as_str().unwrap_or_default());
        let service = items(&services).find(|service| service["Spec"]["Name"] == name);
        let id = service.map_or(&Value::Null, |service| &service["ID"]);
        let [before, after] =
            [&before, &after].map(|all| items(all).filter(|task| task["ServiceID"] == *id).collect());
        let is_own = |finding: &&Value| {
            finding["service"] == claims["name"]
                || items(&finding["other_services"]).any(|name| *name == claims["name"])
        };
        let findings = items(&plan["findings"]).filter(is_own).collect();
        let source = session.setup.traffic.iter().position(|traffic| traffic.name == name);
        let seen =
            Seen { name: &name, claims, findings, service, before, after, recording: &recording, source };
        wrong.extend(seen.wrong().into_iter().map(|line| format!("{name}: {line}")));
    }
    if items(&plan["findings"]).any(|finding| finding["scenario"].is_string())
        && run(&folder, &["test", "shown"]).code != 0
    {
        wrong.push("a scenario does not show its finding".to_owned());
    }
    if wrong.is_empty() {
        let _ = [&folder, &served.folder].map(fs::remove_dir_all);
    }
    (
        wrong,
        items(&plan["findings"]).filter_map(|finding| Some(finding["code"].as_str()?.to_owned())).collect(),
    )
}

/// The services that have a port in the routing mesh before and after, with that port.
fn users(pair: &Pair) -> BTreeMap<&String, &str> {
    let has_tasks = |service: &Value| service["deploy"]["replicas"] != 0;
    let stays = |(name, old): &(&String, &Value)| {
        pair.new.get(*name).is_some_and(|new| new["ports"] == old["ports"] && has_tasks(new))
    };
    pair.old
        .iter()
        .filter(stays)
        .filter_map(|(name, old)| Some((name, old["ports"][0].as_str()?.split(':').next()?)))
        .collect()
}

/// The cluster to be served, with the users of the stack.
fn scenario(pair: &Pair, seed: u64) -> Value {
    let (mut cluster, mut images) = (pair.cluster.clone(), stacks::images());
    cluster["settings"]["ties"] = "seeded".into();
    for image in ["app:1", "app:2", "tool:1"] {
        images[image] = json!({ "cached": "none" });
    }
    for image in ["postgres:16.3", "postgres:16.4", "postgres:17.0"] {
        let data = json!({ "after_overlap": { "code": 0, "after": "60s" } });
        images[image] = json!({ "like": "postgres", "cached": "none", "data": data });
    }
    let traffic = |(name, port)| {
        let (to, rate, lasts) =
            (format!("{STACK}_{name}:{port}"), format!("{RATE}/s"), format!("{}s", END - DEPLOYED - 10));
        let source = json!({ "name": format!("{STACK}_{name}"), "to": to, "through": "all", "rate": rate, "for": lasts });
        json!({ "at": format!("{}s", DEPLOYED - 3), "traffic": source })
    };
    // Traffic can only go to a service that the timeline names. These commands come after the end.
    let naming = |name| json!({ "at": format!("{}s", END + 1), "docker": format!("service create -d --name {STACK}_{name} app:1") });
    let timeline: Vec<Value> =
        users(pair).into_iter().map(traffic).chain(users(pair).into_keys().map(naming)).collect();
    json!({ "name": "served", "seed": 1_000 + seed, "cluster": cluster, "images": images, "timeline": timeline })
}

/// What is wrong with the verdict, and with the findings as a whole.
fn of_whole(plan: &Value, code: i32, is_refused: bool) -> Vec<String> {
    let findings = || items(&plan["findings"]);
    let has_new_problem = findings().any(|finding| finding["level"] == "problem" && finding["new"] == true);
    let checks = [
        (findings().any(|finding| finding["code"] == "refused") == is_refused, "the refusal differs"),
        (
            plan["new_problem"] == has_new_problem && code == i32::from(has_new_problem),
            "the exit code differs from the findings",
        ),
        (
            (plan["verdict"] == "problem") == findings().any(|finding| finding["level"] == "problem"),
            "the verdict differs from the findings",
        ),
        (
            findings().all(|finding| finding["seed"].is_null() == finding["scenario"].is_null()),
            "a finding with a seed has no scenario",
        ),
    ];
    checks.into_iter().filter(|(holds, _)| !holds).map(|(_, text)| text.to_owned()).collect()
}

/// What a plan claims about a service, and what has become of it.
struct Seen<'a> {
    name: &'a str,
    claims: &'a Value,
    findings: Vec<&'a Value>,
    /// None if it was removed.
    service: Option<&'a Value>,
    /// Its tasks.
    before: Vec<&'a Value>,
    after: Vec<&'a Value>,
    recording: &'a Recording,
    /// The index of the source of its requests, if it has users.
    source: Option<usize>,
}

impl Seen<'_> {
    fn wrong(&self) -> Vec<String> {
        let Some(service) = self.service else {
            return Vec::from_iter((self.claims["action"] != "remove").then(|| "it was removed".to_owned()));
        };
        let outcome = self.outcome(service);
        let ends = self.claims["runs_by_outcome"].as_object().expect("each service has run");
        let mut wrong = Vec::new();
        if !ends.contains_key(outcome) {
            wrong.push(format!(
                "its outcome is {outcome}, and the plan has {}",
                self.claims["runs_by_outcome"]
            ));
        } else if outcome != "done"
            && !self.findings.iter().any(|finding| finding["level"] == "problem" && finding["new"] == true)
        {
            wrong.push(format!("its outcome is {outcome}, and that is no new problem"));
        } else if outcome == "done" && ends.len() == 1 {
            wrong.extend(self.of_tasks(service));
        }
        wrong.extend(self.of_requests().into_iter().chain(self.of_fewest()).chain(self.of_data()));
        wrong
    }

    fn count(&self, key: &str) -> u64 {
        self.claims[key].as_u64().expect("it is a number")
    }

    fn finding(&self, codes: &[&str]) -> Option<&Value> {
        self.findings.iter().copied().find(|finding| codes.iter().any(|code| finding["code"] == *code))
    }

    fn outcome(&self, service: &Value) -> &'static str {
        let has = |state: &str| self.after.iter().any(|task| task["Status"]["State"] == state);
        let is_waiting =
            self.after.iter().any(|task| task["DesiredState"] != "shutdown" && !is_running(task));
        let wanted = service["Spec"]["Mode"]["Replicated"]["Replicas"].as_u64().unwrap_or(0);
        let history = self.running_tasks();
        let is_restless = history.last().is_some_and(|(time, _)| *time > SimTime::from_secs(END - 40));
        let has_given_up = || {
            let is_last = |task: &&&Value| {
                self.after.iter().all(|later| later["NodeID"] != task["NodeID"] || !is_running(later))
            };
            let mut ended = self.after.iter().filter(|task| {
                ["failed", "complete", "rejected"].iter().any(|state| task["Status"]["State"] == *state)
            });
            service["Spec"]["Mode"]["Global"].is_object() && ended.any(|task| is_last(&task))
        };
        match service["UpdateStatus"]["State"].as_str() {
            Some("paused" | "rollback_paused") => "paused",
            Some("rollback_completed") => "rolled-back",
            Some("updating" | "rollback_started") => "never-ends",
            _ if service["JobStatus"].is_object() && has("failed") => "never-ends",
            _ if service["JobStatus"].is_object() => "done",
            _ if is_waiting
                || is_restless
                || has_given_up()
                || (running(&self.after).len() as u64) < wanted =>
            {
                "never-ends"
            }
            _ => "done",
        }
    }

    /// The row of the table. It is that of the run which moves most tasks.
    fn of_tasks(&self, service: &Value) -> Option<String> {
        if service["JobStatus"].is_object() {
            let runs_again = !self.before.is_empty()
                && self.after.iter().any(|task| self.before.iter().all(|old| old["ID"] != task["ID"]));
            return (runs_again != (self.claims["outcome"] == "runs-again"))
                .then(|| format!("runs again: {runs_again}"));
        }
        let (before, after) = (running(&self.before), running(&self.after));
        let [kept, replaced, new] =
            ["unchanged_tasks", "replaced_tasks", "new_tasks"].map(|key| self.count(key) as usize);
        let really_kept = before.intersection(&after).count();
        // Which tasks fit a new placement, or are stopped, depends on their nodes.
        let depends_on_nodes = self.changes_placement();
        (after.len() != kept + replaced + new
            || really_kept < kept
            || really_kept > kept && !depends_on_nodes)
            .then(|| {
                format!(
                    "{really_kept} of {} tasks are kept, and the plan has {kept} of {}",
                    after.len(),
                    kept + replaced + new
                )
            })
    }

    fn changes_placement(&self) -> bool {
        items(&self.claims["fields"])
            .any(|field| field["path"].as_str().is_some_and(|path| path.starts_with("deploy.placement")))
    }

    fn running_tasks(&self) -> &[(SimTime, u64)] {
        let is_own = |label: &Label| matches!(label, Label::Service(id) if self.recording.census.service_name(*id) == self.name);
        let mut all = self.recording.measurements.iter();
        all.find(|measurement| {
            METRICS[measurement.metric].name == keys::TASKS_LISTED_AS_RUNNING
                && measurement.labels.iter().any(is_own)
        })
        .map_or(&[], |measurement| &measurement.history)
    }

    fn of_fewest(&self) -> Option<String> {
        let history = self.running_tasks();
        let since =
            history.partition_point(|(time, _)| *time < SimTime::from_secs(DEPLOYED)).saturating_sub(1);
        let fewest = history[since..].iter().map(|(_, count)| *count).min()?;
        // While tasks keep failing, a longer watch sees more of them fail at once.
        (self.claims["converges"] == true && fewest < self.count("fewest_running"))
            .then(|| format!("only {fewest} tasks run, and the plan has {}", self.count("fewest_running")))
    }

    fn of_requests(&self) -> Option<String> {
        let source = self.source?;
        let tally = &self.recording.tallies[source];
        let seconds: Vec<_> = tally
            .seconds()
            .filter(|(time, _)| *time >= SimTime::from_secs(DEPLOYED))
            .map(|(_, counts)| counts)
            .collect();
        let failed: u64 = seconds.iter().map(|counts| counts.failed()).sum();
        let silence = seconds.split(|counts| counts.answered > 0).map(<[_]>::len).max().unwrap_or(0) as u64;
        let (finding, claimed) = (self.finding(&["outage", "requests-lost"]), self.count("requests_lost"));
        let length = finding.and_then(|finding| {
            Some((finding["to_ns"].as_u64()? - finding["from_ns"].as_u64()?) / 1_000_000_000)
        });
        let is_outage = finding.is_some_and(|finding| finding["code"] == "outage");
        let is_certain = self.claims["runs_by_outcome"].as_object().is_some_and(|all| all.len() == 1);
        let is_told = finding.is_some_and(|finding| finding["requests"]["lasting"] == true);
        if self.claims["converges"] == false || is_told {
            let lasts = seconds.iter().rev().take(60).any(|counts| counts.failed() > 0);
            // Over minutes, a loop loses a few requests that a plan's shorter watch takes to be negligible.
            return (failed > RATE * (END - DEPLOYED) / 50 && finding.is_none()
                || is_certain && is_told && !lasts)
                .then(|| format!("{failed} requests fail, also at the end: {lasts}"));
        }
        // Counts vary with the moments at which requests are sent, and with the nodes that they meet.
        let is_understated = failed > claimed + claimed / 4 + RATE
            || silence > 1 && (!is_outage || Some(silence) > length.map(|length| length + 1));
        let is_overstated = is_outage && length > Some(2) && failed == 0 && !self.changes_placement();
        (is_understated || is_overstated).then(|| {
            format!("{failed} requests fail, all for {silence} s; the plan has {claimed}, and {length:?} s")
        })
    }

    fn of_data(&self) -> Option<String> {
        let notes = reports::analysis::data_notes::data_notes(
            self.recording.volumes().notes(),
            &self.recording.census,
        );
        let notes =
            notes.filter(|(name, note)| *name == self.name && note.time >= SimTime::from_secs(DEPLOYED));
        let events: Vec<&DataEvent> = notes.map(|(_, note)| &note.fact.event).collect();
        let has = |is_meant: fn(&DataEvent) -> bool| events.iter().any(|event| is_meant(event));
        let is_damaged = has(|event| {
            matches!(event, DataEvent::SecondWriter { outcome: Some(SecondWriter::Damages), .. })
        });
        let is_unreadable = has(|event| matches!(event, DataEvent::Unreadable { .. }));
        let is_lost = has(|event| event.left().is_some());
        let is_problem = |codes: &[&str]| {
            self.findings.iter().any(|finding| {
                codes.iter().any(|code| finding["code"] == *code)
                    && finding["level"] == "problem"
                    && finding["new"] == true
            })
        };
        let losses = ["starts-without-data", "data-not-kept", "volume-left-behind"];
        let is_database = self.claims["name"] == "db";
        let checks = [
            (
                is_damaged && !is_problem(&["data-damaged", "two-on-one-volume"]),
                "its data is damaged, and that is no new problem",
            ),
            (
                is_unreadable && !is_problem(&["data-unusable"]),
                "its data is unreadable, and that is no new problem",
            ),
            (is_lost && is_database && !is_problem(&losses), "its data is lost, and that is no new problem"),
            // The restarts of a crash loop move tasks, too.
            (
                is_lost && self.claims["converges"] == true && self.finding(&losses).is_none(),
                "its files are left behind, and no finding says so",
            ),
            (
                is_problem(&["starts-without-data"]) && self.claims["converges"] == true && !is_lost,
                "its data is not lost",
            ),
            (
                is_problem(&["data-unusable", "data-damaged"])
                    && !(is_unreadable || is_damaged || is_lost)
                    && self.finding(&losses).is_none(),
                "its data is unharmed",
            ),
        ];
        checks.into_iter().find(|(is_wrong, _)| *is_wrong).map(|(_, text)| text.to_owned())
    }
}

fn is_running(task: &Value) -> bool {
    task["Status"]["State"] == "running" && task["DesiredState"] == "running"
}

fn running<'a>(tasks: &[&'a Value]) -> BTreeSet<&'a str> {
    tasks.iter().filter(|task| is_running(task)).filter_map(|task| task["ID"].as_str()).collect()
}
