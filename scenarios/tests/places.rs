//! The line and the clause of each command, fault and start of traffic, and the line of each service.
use std::fs;
use std::path::Path;

use expect_test::expect_file;
use reports::analysis::places::Place;
use reports::locale::Locale;
use reports::wording::entries::entry_clauses;
use reports::{Run, ScenarioInfo};
use scenarios::reporting::places;
use scenarios::runner::{NoRunObserver, RunOptions, RunOutcome, run};
use scenarios::{Scenario, ScenarioOptions, mark_generated};
use sim_core::record::Keep;
use stacks::{Client, StackFile};
use test_each_file::test_each_path;

test_each_path! { for ["yaml", "txt"] in "scenarios/testdata/places" as files => has_its_places }

fn read(text: &str, label: &str) -> Scenario {
    let client = Client::on_disk(concat!(env!("CARGO_MANIFEST_DIR"), "/testdata/places"));
    Scenario::parse_beside(text, label, &ScenarioOptions::default(), &client)
        .unwrap_or_else(|errors| panic!("{errors}"))
}

fn outcome(scenario: &Scenario) -> RunOutcome {
    run(scenario, RunOptions { keep: Keep::Facts, ..RunOptions::default() }, &mut NoRunObserver)
}

fn shown(place: Option<&Place>) -> String {
    place.map_or("nowhere".to_owned(), |place| place.to_string().replace('\\', "/"))
}

fn has_its_places([file, expected]: [&Path; 2]) {
    let scenario = read(&fs::read_to_string(file).expect("it can be read"), "in/a.yaml");
    let (outcome, info) = (outcome(&scenario), ScenarioInfo::default());
    let (places, run) =
        (places(&scenario, &outcome), Run::new(&info, &outcome.recording, &outcome.simulation));
    let [english, korean] = ["en", "ko"].map(|code| entry_clauses(&run, Locale::named(code).unwrap()));
    let mut transcript = String::new();
    for ((entry, english), (_, korean)) in english.iter().zip(korean) {
        transcript += &format!("{}: after {english} | {korean} 뒤\n", shown(places.of_entry(*entry)));
    }
    for (_, service) in outcome.recording.census.services() {
        transcript += &format!("{}: service {}\n", shown(places.of_service(&service.name)), service.name);
    }
    expect_file![expected].assert_eq(&transcript);
}

#[test]
fn a_generated_scenario_has_only_the_lines_of_its_stack_file() {
    let stack = "# The shop.\nservices:\n  web: { image: nginx }\n";
    let text = format!(
        "name: a\ncluster: {{ managers: 1 }}\ntimeline:\n  - {{ at: 0s, docker: stack deploy -c - shop, input: {stack:?} }}\n  \
         - {{ at: 9s, fault: {{ crash: manager-1 }} }}\n"
    );
    let mut scenario = read(&text, "stack.yml");
    assert_eq!(places(&scenario, &outcome(&scenario)).entries.len(), 2);
    let files = [StackFile { name: "stack.yml".to_owned(), contents: stack.into() }];
    mark_generated(&mut scenario, "<generated>".to_owned(), &files);
    let places = places(&scenario, &outcome(&scenario));
    assert!(places.entries.is_empty());
    assert_eq!(shown(places.of_service("shop_web")), "stack.yml:3");
}
