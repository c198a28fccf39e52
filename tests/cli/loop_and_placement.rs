//! The data of the Loop and Placement views, compared with the facts and explanations of the same run.
use std::collections::{BTreeMap, BTreeSet};

use reports::{PageView, page_json};
use scenarios::runner::{RunObserver, RunOptions, RunOutcome, run};
use scenarios::{Scenario, ScenarioOptions, library, reporting};
use serde_json::{Value, json};
use sim_core::View;
use sim_core::kernel::SimTime;
use sim_core::model::{ExplainRequest, Fact, NodeState, ObjectId, TaskState};
use sim_core::record::Keep;
use stacks::Client;

use crate::network_and_raft::rows;

struct Page(PageView);

impl RunObserver for Page {
    fn instant_over(&mut self, time: SimTime, view: View<'_>) {
        self.0.look(time, view);
    }

    fn needs_capture(&self) -> bool {
        true
    }
}

/// Runs a scenario. The engine also explains the placements of the service `explained` in its own way.
fn play(text: &str, explained: &str) -> (RunOutcome, Value) {
    let scenario =
        Scenario::parse_beside(text, "test", &ScenarioOptions::default(), &Client::without_files());
    let (scenario, mut page) = (scenario.expect("the scenario is valid"), Page(PageView::default()));
    let explain = Some(ExplainRequest { service: explained.to_owned(), slot: None });
    let outcome =
        run(&scenario, RunOptions { keep: Keep::Facts, explain, ..RunOptions::default() }, &mut page);
    let info = reporting::describe(&scenario, "test");
    let page = page_json(&reporting::finished_run(&info, &outcome, &[]), &page.0, &[]);
    (outcome, serde_json::from_str(&page).expect("the page has JSON"))
}

fn known(name: &str) -> &'static str {
    library::text(name).expect("the library has it")
}

/// Three hosts with three replicas, and more entries of the timeline.
fn small(entries: &str, until: &str) -> String {
    format!(
        "name: small\nseed: 4\ncluster: {{ managers: 1, workers: 2 }}\nuntil: {until}\ntimeline:\n  \
         - {{ at: 0s, docker: 'service create --name web --replicas 3 --publish 8080:80 nginx' }}\n{entries}"
    )
}

fn list(value: &Value) -> &[Value] {
    value.as_array().expect("it is a list")
}

fn number(value: &Value) -> u64 {
    value.as_u64().expect("it is a number")
}

/// The timers, one on each line.
fn timers(page: &Value) -> String {
    let line = |[since, subject, ran, set, kind, down]: [i64; 6]| {
        let (kind, subject) =
            (page["loops"]["waitKinds"][kind as usize].as_str().expect("a kind"), subject as usize);
        let name = match kind {
            "heartbeat" | "registration" => &page["hosts"][subject]["name"],
            "restart-delay" | "old-task" => &page["tasks"][subject][0],
            _ => &page["services"][subject]["name"],
        };
        let [since, until, due] = [since, since + ran, since + set].map(|time| time as f64 / 1e6);
        let down = if down > 0 { ", then Down" } else { "" };
        format!("{kind} of {name}: from {since:.1} to {until:.1}, due at {due:.1}{down}\n").replace('"', "")
    };
    rows(&page["loops"]["waits"]).into_iter().map(line).collect()
}

struct Decision {
    time: i64,
    task: i64,
    chosen: i64,
    unlisted: Value,
    /// Host, the filters that reject it, failures, tasks of the service, and all tasks.
    nodes: Vec<[i64; 5]>,
}

/// The decisions, the latest first, each with all its nodes.
fn decisions(page: &Value) -> Vec<Decision> {
    let data = &page["placements"];
    let (mut standings, mut all) = (rows(&data["standings"]).into_iter(), Vec::<Decision>::new());
    for [time, task, chosen, _, base, outcome, changed, _] in rows(&data["decisions"]) {
        let shared = usize::try_from(base).map_or(&[][..], |base| &all[base].nodes);
        let mut nodes: BTreeMap<i64, [i64; 5]> = (0..).zip(shared.iter().copied()).collect();
        for [place, node, of_service, tasks, _, bits, failures, _, _] in
            standings.by_ref().take(changed as usize)
        {
            nodes.insert(
                place,
                [number(&data["nodes"][node as usize][0]) as i64, bits, failures, of_service, tasks],
            );
        }
        let unlisted = data["outcomes"][outcome as usize][2].clone();
        all.push(Decision { time, task, chosen, unlisted, nodes: nodes.into_values().collect() });
    }
    all
}

fn micros(time: SimTime) -> i64 {
    (time.as_nanos() / 1_000) as i64
}

#[test]
fn the_rows_agree_with_the_facts_in_the_whole_library() {
    for name in effort::named(library::short_runs().filter(|name| !name.starts_with("hundred-nodes"))) {
        let (outcome, page) = play(known(name), "");
        let (recording, loops) = (&outcome.recording, &page["loops"]);
        // The log, applied to the tasks of the start, gives the record of the end.
        let tasks: Vec<[i64; 6]> = rows(&loops["tasks"]);
        let mut states: Vec<i64> = tasks.iter().map(|task| task[5].max(0)).collect();
        for [_, _, first, change, count] in rows(&loops["log"]) {
            let change = &loops["changes"][change as usize];
            if change[1] == "task-state" {
                states[first as usize..][..count as usize].fill(number(&change[2]) as i64);
            }
        }
        let containers: BTreeMap<i64, i64> =
            rows(&loops["containers"]).into_iter().map(|[_, task, is]| (task, is)).collect();
        let placed: BTreeSet<(i64, i64)> =
            decisions(&page).iter().map(|decision| (decision.task, decision.chosen)).collect();
        for (place, (id, task)) in (0..).zip(recording.census.tasks()) {
            let ([_, host, .., at_start], task_name) =
                (tasks[place as usize], recording.census.task_name(id));
            let state = TaskState::ALL[states[place as usize] as usize];
            assert!(task.removed || state == task.state, "{name}: {task_name} is not {state}");
            let last = containers.get(&place).and_then(|is| loops["conditions"][*is as usize][0].as_str());
            let is_alive = matches!(last, Some("checking" | "running" | "unhealthy" | "stopping"));
            assert_eq!(is_alive, recording.census.host_of_container(id).is_some(), "{name}: {task_name}");
            let is_explained = placed.contains(&(place, host));
            assert!(is_explained || !task.has_run || at_start >= 0, "{name}: {task_name} has no decision");
        }
        let leader = list(&loops["leader"]).last().and_then(|step| step[1].as_u64());
        assert_eq!(leader, outcome.simulation.view().leader().map(|host| host.index() as u64), "{name}");
        // A countdown to Down ends with that entry of the log.
        let downs = recording.facts.iter().filter_map(|record| {
            let Fact::NodeStatus { node, to: NodeState::Down, .. } = record.fact else { return None };
            Some((micros(record.time), recording.census.node(node)?.host.index() as i64))
        });
        let downs: BTreeSet<(i64, i64)> = downs.collect();
        for [since, host, _, set, _, down] in rows(&loops["waits"]) {
            assert!(down == 0 || downs.contains(&(since + set, host)), "{name}: host {host} after {since}");
        }
    }
}

#[test]
fn a_crash_starts_the_timeout_of_heartbeats_and_then_the_restart_delay() {
    let (outcome, page) = play(known("worker-crash"), "");
    expect_test::expect![[r#"
        heartbeat of worker2: from 60.0 to 73.2, due at 73.2, then Down
        restart-delay of web.2: from 73.2 to 78.2, due at 78.2
        restart-delay of web.5: from 73.2 to 78.2, due at 78.2
    "#]]
    .assert_eq(&timers(&page));
    // Every request is counted once.
    let seconds = list(&page["loops"]["requests"]["services"][0]);
    let (mut answered, mut lost) = (0, 0);
    for pair in seconds.windows(2).filter(|pair| list(&pair[0]).len() > 1) {
        let length = number(&pair[1][0]) - number(&pair[0][0]);
        let unrouted: u64 = list(&pair[0][3]).iter().map(|cause| number(&cause[1])).sum();
        answered += length * number(&pair[0][1]);
        lost += length * (number(&pair[0][2]) + unrouted);
    }
    let totals = outcome.recording.tallies.iter().map(|tally| tally.total());
    assert_eq!(
        (answered, lost),
        totals.fold((0, 0), |sum, counts| (sum.0 + counts.answered, sum.1 + counts.failed()))
    );
}

#[test]
fn a_timer_that_is_cancelled_ends_early_and_promises_nothing() {
    let cut = "  - { at: 60s, fault: { cut: [ worker-2, manager-1 ], for: 8s } }\n";
    let update = "  - { at: 100s, docker: 'service update --detach --update-delay 30s --image nginx:2 web' }\n  \
                  - { at: 115s, docker: 'service update --detach --update-delay 0s --image nginx:3 web' }\n";
    let (_, page) = play(&small(&format!("{cut}{update}"), "150s"), "");
    expect_test::expect![[r#"
        heartbeat of worker-2: from 65.1 to 69.4, due at 73.7
        old-task of web.3: from 100.0 to 103.4, due at 160.0
        update-delay of web: from 103.8 to 115.0, due at 133.8
        old-task of web.3: from 115.0 to 118.4, due at 175.0
        old-task of web.1: from 118.9 to 122.3, due at 178.9
        old-task of web.2: from 122.7 to 126.1, due at 182.7
        update-monitor of web: from 126.6 to 131.6, due at 131.6
    "#]]
    .assert_eq(&timers(&page));
}

#[test]
fn a_timer_still_runs_when_the_run_ends() {
    let (_, page) = play(&small("  - { at: 60s, fault: { crash: worker-2 } }\n", "61s"), "");
    expect_test::expect![[r#"
        heartbeat of worker-2: from 60.0 to 73.7, due at 73.7
    "#]]
    .assert_eq(&timers(&page));
}

#[test]
fn the_nodes_of_each_decision_are_those_of_its_explanation() {
    for (name, service) in [("why-pending", "gold"), ("worker-crash", "web"), ("zones-spread", "web")] {
        let (outcome, page) = play(known(name), service);
        let (decisions, census) = (decisions(&page), &outcome.recording.census);
        assert!(!outcome.simulation.explanations().is_empty(), "{name}");
        for explanation in outcome.simulation.explanations() {
            let task = census.tasks().position(|(id, _)| id == explanation.task).expect("it is known") as i64;
            let shown = decisions
                .iter()
                .find(|decision| decision.time <= micros(explanation.time) && decision.task == task);
            let explained = explanation.nodes.iter().map(|node| {
                let host = census.node(node.node).expect("it is known").host.index() as i64;
                let bits = node
                    .verdicts
                    .iter()
                    .enumerate()
                    .map(|(place, verdict)| i64::from(!verdict.passes) << place);
                let [failures, of_service, tasks] =
                    [node.ranked_failures, node.tasks_of_service, node.tasks].map(i64::from);
                [host, bits.sum::<i64>(), failures, of_service, tasks]
            });
            assert_eq!(
                shown.expect("it is kept").nodes,
                explained.collect::<Vec<_>>(),
                "{name}: task {task}"
            );
        }
    }
}

#[test]
fn a_decision_in_a_large_cluster_lists_few_nodes_and_counts_the_others() {
    let text = "name: large\ncluster: { managers: 1, workers: 199, settings: { ties: by-id } }\nuntil: 5s\ntimeline:\n  \
                - { at: 0s, docker: 'service create --name web --replicas 3 --constraint node.role==worker nginx' }\n";
    let (_, page) = play(text, "");
    let decisions = decisions(&page);
    assert_eq!(decisions.len(), 3);
    for Decision { nodes, unlisted, chosen, .. } in decisions {
        assert_eq!((nodes.len(), unlisted), (13, json!([0, 0, 187])));
        assert!(nodes.iter().any(|node| node[0] == chosen));
    }
}
