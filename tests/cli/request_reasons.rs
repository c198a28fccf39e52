//! The recorded reasons of failed and late requests: a small scenario for each kind.
use std::collections::BTreeSet;
use std::fmt::Write;
use std::fs;

use expect_test::expect_file;
use serde_json::Value;
use sim_core::model::request_reason::RequestReasonKind;

use crate::common::{folder, run, with_advice};
use crate::transcripts::assert_cases;

/// The scenarios with their names.
fn scenarios() -> Vec<(&'static str, &'static str)> {
    let name = |text: &'static str| {
        text.lines().find_map(|line| line.strip_prefix("name: ")).expect("it has a name")
    };
    include_str!("../testdata/request-reasons-cases.txt")
        .split("---\n")
        .map(|text| (name(text), text))
        .collect()
}

/// The kind that a scenario is about.
fn kind_of(name: &str) -> &str {
    name.split_once('.').map_or(name, |(kind, _)| kind)
}

#[test]
fn each_kind_has_a_scenario_and_is_documented() {
    let tested: BTreeSet<&str> = scenarios().into_iter().map(|(name, _)| kind_of(name)).collect();
    let manual = include_str!("../../docs/reference/request-reasons.md");
    for kind in RequestReasonKind::ALL {
        // Only a program can make a source without nodes.
        assert!(tested.contains(kind.name()) || *kind == RequestReasonKind::NoEntryNode, "{kind:?}");
        assert!(manual.contains(&format!("| `{}` |", kind.name())), "{kind:?}");
    }
}

#[test]
fn requests_have_the_reason_of_the_hop_that_decided_them() {
    let folder = folder("request-reasons");
    assert_cases(expect_file!["../testdata/request-reasons.txt"], scenarios(), |(name, text)| {
        fs::write(folder.join("case.yaml"), text).expect("the file can be written");
        let ran = run(&folder, &["run", "case.yaml", "--ties", "by-id", "--check", "--format", "json"]);
        assert_eq!(ran.code, 0, "{name}: {}", ran.stderr);
        let report: Value = serde_json::from_str(&ran.stdout).expect("it is JSON");
        let sources = report["traffic"].as_array().expect("it has sources");
        let users = sources.iter().find(|source| source["name"] == "users").expect("it has users");
        let reasons = users["reasons"].as_array().expect("it has reasons");
        assert!(reasons.iter().any(|reason| reason["kind"] == kind_of(name)), "{name}: {reasons:#?}");
        for outcome in ["failed", "late"] {
            let own = reasons.iter().filter(|reason| reason["outcome"] == outcome);
            let sum: u64 = own.filter_map(|reason| reason["count"].as_u64()).sum();
            assert_eq!(users["total"][outcome], sum, "{name}");
        }
        let mut transcript = format!("{name}\n");
        for reason in reasons {
            let keys = ["count", "outcome", "kind", "service", "nodes", "peers", "tasks", "details"];
            let line = keys.map(|key| reason[key].to_string().replace('"', "")).join(" ");
            writeln!(transcript, "  {line}").expect("a string takes text");
        }
        transcript
    });
}

#[test]
fn mistakes_in_the_file_have_a_tried_repair() {
    let folder = folder("request-repairs");
    let repairs = [
        ("host-port", "a port in ingress mode"),
        ("wrong-port", "--publish 80:3000"),
        ("wrong-port.proxy", "a route to flask:5555 for front"),
        ("wrong-port.traefik", "loadbalancer.server.port=5555"),
        ("wrong-port.call", "port 5432 in the"),
        ("stale-lookup", "--endpoint-mode vip"),
    ];
    for (name, repair) in repairs {
        let (_, text) =
            scenarios().into_iter().find(|(known, _)| *known == name).expect("the scenario exists");
        fs::write(folder.join("case.yaml"), text).expect("the file can be written");
        let ran = with_advice::run(&folder, &["run", "case.yaml", "--format", "json"]);
        let result: Value = serde_json::from_str(&ran.stdout).expect("it is JSON");
        let advised = result["avoidable_losses"].to_string();
        assert!(advised.contains(repair), "{name}: {advised}");
    }
}
