//! The reference of the file format lists every key, and its examples work.
use std::fs;
use std::path::Path;

use scenarios::{Scenario, ScenarioOptions};

pub(crate) fn page(name: &str) -> String {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("../docs").join(name);
    fs::read_to_string(path).expect("the page exists")
}

/// The pages in `docs/reference` that describe the keys of a scenario.
const PAGES: [&str; 10] = [
    "scenario-format.md",
    "scenario-cluster.md",
    "scenario-images.md",
    "scenario-commands.md",
    "scenario-faults.md",
    "scenario-traffic.md",
    "scenario-expectations.md",
    "generated-scenarios.md",
    "controllers.md",
    "sites.md",
];

/// The text of these pages, one after the other.
fn reference(pages: &[&str]) -> String {
    pages.iter().map(|name| page(&format!("reference/{name}"))).collect::<Vec<String>>().join("\n")
}

#[test]
fn the_examples_of_the_reference_are_good_scenarios() {
    // The pages on controllers and sites are about more than scenario files.
    let pages: Vec<&str> = PAGES.into_iter().filter(|name| name.contains("scenario")).collect();
    let text = reference(&pages);
    let examples: Vec<&str> =
        text.split("```yaml\n").skip(1).filter_map(|rest| rest.split("```").next()).collect();
    let [whole, objectives, entries] = examples[..] else { panic!("{} examples", examples.len()) };
    let parse = |text: &str| Scenario::parse(text, "scenario-format.md", &ScenarioOptions::default());
    let around = "name: a\ncluster: { managers: 1 }\nuntil: 1m\ntimeline:\n";
    parse(&format!("{around}{entries}")).unwrap_or_else(|errors| panic!("{errors}"));
    let subjects = "- { at: 0s, docker: service create --name web -p 80:80 nginx }
- { at: 9s, traffic: { name: users, to: 'web:80', through: all, rate: 1/s, for: 9s } }\n";
    let sites = "sites: [{ name: shop.example, service: web }]\n";
    parse(&format!("{around}{subjects}{sites}{objectives}")).unwrap_or_else(|errors| panic!("{errors}"));
    let scenario = parse(whole);
    let scenario = scenario.unwrap_or_else(|errors| panic!("{errors}"));
    assert_eq!((scenario.expectations.len(), scenario.setup.hosts.len()), (5, 6));
}

#[test]
fn every_key_is_in_the_reference() {
    let reference = reference(&PAGES);
    let schema = scenarios::json_schema();
    let mut missing = Vec::new();
    for table in schema["definitions"].as_object().expect("tables").values().chain([&schema]) {
        for key in table["properties"].as_object().expect("keys").keys() {
            let forms = [format!("`{key}`"), format!("`{key}:"), format!(" {key}:")];
            if !forms.iter().any(|form| reference.contains(form)) {
                missing.push(key);
            }
        }
    }
    assert!(missing.is_empty(), "not in the reference: {missing:?}");
}
