//! The cases, the network under the controller, and the search. The page's tests have the solutions in JavaScript, and wrong ones.
use reports::locale::Locale;
use serde_json::{Value, json};

use crate::call::Answer;
use crate::case::{Case, Fault, TimedFault};
use crate::history::{Failure, Violation};
use crate::level::{LEVELS, Level};
use crate::play::{Play, State};
use crate::search::{CASES, Test, Verdict};

/// Starts the replicas under fixed names on fixed nodes, and stops all other containers. That is enough for four levels.
fn fixed_slots(call: &Value) -> Value {
    let listed = call["observed"]["containers"].as_array().expect("it is a list");
    let slots = 0..call["desired"]["replicas"].as_u64().expect("it is a number");
    let wanted: Vec<Value> = slots
        .map(|slot| json!({ "name": format!("web.{slot}"), "node": format!("node-{}", slot % 3 + 1) }))
        .collect();
    let mut orders = Vec::new();
    for (action, these, others) in [("stop", listed, &wanted), ("start", &wanted, listed)] {
        for item in these.iter().filter(|item| others.iter().all(|other| other["name"] != item["name"])) {
            orders.push(json!({ "action": action, "node": item["node"], "name": item["name"] }));
        }
    }
    json!({ "orders": orders })
}

fn verdict(level: &'static Level, mut function: impl FnMut(&Value) -> Value) -> Verdict {
    let mut test = Test::new(level, CASES);
    while test.verdict().is_none() {
        let calls = test.calls().iter().map(|call| serde_json::from_str(call).expect("a call is JSON"));
        let answers = calls.map(|call| Answer::read(&function(&call))).collect();
        test.answer(answers);
    }
    test.verdict().cloned().expect("it has ended")
}

fn failure(level: &'static Level, function: impl FnMut(&Value) -> Value) -> Failure {
    match verdict(level, function) {
        Verdict::Failed(failure) => failure,
        Verdict::Passed { .. } => panic!("it passes {}", level.name),
    }
}

/// The events and orders of a history, with their times.
fn story(failure: &Failure) -> Vec<String> {
    let mut lines = Vec::new();
    for step in &failure.steps {
        let orders = step
            .exchange
            .iter()
            .flat_map(|exchange| &exchange.orders)
            .map(|order| order.in_words(Locale::ENGLISH));
        lines.extend(
            step.events_in_words(Locale::ENGLISH)
                .into_iter()
                .chain(orders)
                .map(|line| format!("{}: {line}", step.now)),
        );
    }
    lines
}

/// The story of fixed slots with one replica, which is killed at 9 s while another fault begins.
fn story_with(fault: Fault) -> Vec<String> {
    let faults = [fault, Fault::Kill { choice: 0 }].map(|fault| TimedFault { at: 9, fault }).to_vec();
    let mut play = Play::new(&LEVELS[6], Case { replicas: 1, faults });
    while let State::Calling(call) = &play.state {
        play.answer(&Answer::read(&fixed_slots(&json!(call))));
    }
    assert!(matches!(play.state, State::Passed));
    story(&play.into_failure(Violation::NotReconciled { seconds: 0 }, &LEVELS[6])).split_off(1)
}

#[test]
fn lost_and_late_messages_are_those_of_the_simulated_network() {
    let crash = "10: web.0 has crashed on node-1.";
    assert_eq!(
        story_with(Fault::LoseOrders { lasts: 2 }),
        [
            crash,
            "10: start web.0 on node-1 (lost)",
            "11: start web.0 on node-1 (lost)",
            "12: start web.0 on node-1"
        ]
    );
    assert_eq!(
        story_with(Fault::DelayOrders { lasts: 2 }),
        [
            crash,
            "10: start web.0 on node-1 (arrives late, at 12 s)",
            "11: start web.0 on node-1 (arrives late, at 12 s)",
            "12: start web.0 on node-1 (no effect: it exists already)"
        ]
    );
    assert_eq!(
        story_with(Fault::LoseReports { node: 0, lasts: 3 })[..3],
        [crash, "10: A report of node-1 was lost.", "13: start web.0 on node-1"]
    );
    assert_eq!(
        story_with(Fault::Cut { node: 0, lasts: Some(4) })[..4],
        [
            "10: node-1 has been cut off from the network.",
            crash,
            "14: node-1 is back.",
            "16: start web.0 on node-1"
        ]
    );
}

#[test]
fn a_pass_is_compared_with_swarm() {
    let Verdict::Passed { comparison: Some(comparison), .. } = verdict(&LEVELS[1], fixed_slots) else {
        panic!("it fails")
    };
    assert_eq!((comparison.cases, comparison.learner.surplus, comparison.swarm.surplus), (10, 0, 0));
    // Both need one order for each change, and Swarm waits for its restart delay.
    assert!((comparison.learner.orders - comparison.swarm.orders).abs() < 1.0, "{comparison:?}");
    assert!(comparison.learner.time_to_heal + 1.0 < comparison.swarm.time_to_heal, "{comparison:?}");
}

#[test]
fn a_failure_is_shrunk_to_the_one_fault_that_it_needs() {
    let failure = failure(&LEVELS[4], fixed_slots);
    let events: Vec<String> =
        failure.steps.iter().flat_map(|step| step.events_in_words(Locale::ENGLISH)).collect();
    assert!(matches!(failure.violation, Violation::NotReconciled { seconds: 8 }), "{:?}", failure.violation);
    assert_eq!((events.len(), failure.is_impure), (1, false), "{events:?}");
}

#[test]
fn a_verdict_names_the_delayed_order_that_it_has_counted() {
    let faults = [Fault::DelayOrders { lasts: 5 }, Fault::Kill { choice: 0 }]
        .map(|fault| TimedFault { at: 9, fault })
        .to_vec();
    let mut play = Play::new(&LEVELS[3], Case { replicas: 1, faults });
    while let State::Calling(call) = &play.state {
        let is_impatient = [3, 10, 13].contains(&call.now);
        let orders = Vec::from_iter(is_impatient.then(|| json!({ "action": "start", "node": "node-1" })));
        play.answer(&Answer::read(&json!({ "orders": orders })));
    }
    let State::Failed(violation) = &play.state else { panic!("it passes") };
    let violation = violation.clone();
    assert_eq!(
        play.into_failure(violation, &LEVELS[3]).summary(Locale::ENGLISH),
        "At 13 s, your function ordered too many containers: that makes 2, and 1 is allowed. That includes earlier orders that are \
         still on their way: web.2."
    );
}

#[test]
fn state_outside_the_memory_is_pointed_out() {
    let mut calls = 0;
    let only_once = |call: &Value| {
        calls += 1;
        if calls == 1 { fixed_slots(call) } else { json!({ "orders": [] }) }
    };
    assert!(failure(&LEVELS[0], only_once).is_impure);
}

#[test]
fn a_result_that_is_no_list_of_orders_is_explained() {
    let order = |name: &str| json!({ "orders": [{ "action": "start", "node": "node-1", "name": name }] });
    for (answer, explanation) in [
        (json!({ "orders": null }), "returned nothing"),
        (json!({ "orders": {} }), "must return a list of orders"),
        (json!({ "orders": [{ "start": "node-1" }] }), "needs an `action`"),
        (
            json!({ "orders": [{ "action": "start", "node": { "name": "node-1" } }] }),
            "must be the name of a node",
        ),
        (json!({ "orders": [{ "action": "stop", "node": "node-1" }] }), "needs the `name`"),
        (order("--privileged"), "up to 60 letters"),
        (order("web nginx"), "up to 60 letters"),
        (json!({ "orders": vec![json!({}); 51] }), "more than 50 orders"),
        (json!({ "orders": [], "memory": { "text": "x".repeat(16_000) } }), "Delete what you no longer need"),
        (json!({ "error": "KeyError: 'name'", "line": 7 }), "Error in line 7: KeyError: 'name'"),
    ] {
        let summary = failure(&LEVELS[0], |_| answer.clone()).summary(Locale::ENGLISH);
        assert!(summary.contains(explanation), "{summary}");
    }
}

#[test]
fn names_that_docker_would_mistake_are_only_names() {
    let orders = |action: &str| {
        ["1", "a", "web", "node-1"].map(|name| json!({ "action": action, "node": "node-1", "name": name }))
    };
    let mut play = Play::new(
        &LEVELS[0],
        Case { replicas: 4, faults: vec![TimedFault { at: 2, fault: Fault::Scale { replicas: 0 } }] },
    );
    while let State::Calling(call) = &play.state {
        let action = if call.desired.replicas > 0 { "start" } else { "stop" };
        play.answer(&Answer::read(&json!({ "orders": orders(action) })));
    }
    assert!(matches!(play.state, State::Passed));
}

#[test]
fn each_level_has_its_texts_and_its_source_in_all_languages() {
    for (level, locale) in LEVELS.iter().flat_map(|level| Locale::all().map(move |locale| (level, locale))) {
        let texts = level.texts(locale);
        assert_eq!(
            (texts.intro.len(), texts.hints.len(), texts.afterwards.len()),
            (2, 3, 2),
            "{}",
            level.name
        );
        let path = format!("{}/../../{}", env!("CARGO_MANIFEST_DIR"), level.source().file);
        let code = std::fs::read_to_string(path).expect("the file exists");
        assert!(code.contains(&format!("fn {}(", level.source().function)), "{}", level.name);
    }
}
