//! The list of what a run has not tested.
mod mutations;

use std::fs;
use std::path::Path;

use expect_test::expect_file;
use reports::locale::Locale;
use scenarios::cluster::Harness;
use scenarios::runner::{NoRunObserver, RunOptions, RunOutcome, run_in};
use scenarios::{Scenario, ScenarioOptions};
use sim_core::kernel::SimTime;
use test_each_file::test_each_path;

test_each_path! { for ["yaml", "txt"] in "scenarios/testdata/untested" as files => has_its_list }

fn read(text: &str) -> Scenario {
    Scenario::parse(text, "test.yaml", &ScenarioOptions::default())
        .unwrap_or_else(|errors| panic!("{errors}"))
}

fn outcome(scenario: &Scenario, locale: Locale) -> RunOutcome {
    run_in(scenario, RunOptions::default(), &mut NoRunObserver, locale)
}

fn has_its_list([file, expected]: [&Path; 2]) {
    let scenario = read(&fs::read_to_string(file).expect("it can be read"));
    let english = outcome(&scenario, Locale::ENGLISH);
    let mut transcript = String::from(if english.passed() { "passed\n" } else { "failed\n" });
    for entry in english.untested() {
        transcript +=
            &format!("line {}, {}: {}\n    {}\n", entry.line, entry.kind.name(), entry.problem, entry.fix);
    }
    expect_file![expected].assert_eq(&transcript);

    let korean = outcome(&scenario, Locale::named("ko").expect("reports have Korean"));
    assert_eq!(korean.untested().len(), english.untested().len());
    assert!(korean.untested().iter().all(|entry| !entry.problem.is_ascii() && !entry.fix.is_ascii()));
    if english.passed() {
        assert_eq!(Harness::new().run(&scenario).expect("it passes").untested(), english.untested());
    }
}

#[test]
fn an_entry_applies_to_every_spelling_of_its_image_and_is_listed_for_any_other() {
    let digest = format!("@sha256:{}", "ab".repeat(32));
    let pinned = format!(":2{digest}");
    let names = ["web", "library/web", "docker.io/web", "index.docker.io/library/web", "quay.io/web"];
    // The version in the key, the one of the service, and whether the entry applies.
    let versions = [
        ("", ":2", true),
        ("", &pinned, true),
        (":latest", "", true),
        (":2", &pinned, true),
        (&digest, &pinned, true),
        (":2", "", false),
        (":latest", &digest, false),
        (&pinned, ":2", false),
    ];
    for (key, image) in names.into_iter().flat_map(|key| names.map(|image| (key, image))) {
        for (key_version, version, fits) in versions {
            let text = format!(
                "name: spelling\ncluster: {{ managers: 1 }}\nimages: {{ '{key}{key_version}': {{ start: 1h }} }}\n\
                 timeline: [{{ at: 0s, docker: 'service create -d --name web {image}{version}' }}]\nuntil: 9s\n\
                 expect: [{{ at: 9s, service: web, running: 0 }}]"
            );
            let applies = fits && key.starts_with("quay") == image.starts_with("quay");
            let ran = outcome(&read(&text), Locale::ENGLISH);
            assert_eq!((ran.passed(), ran.untested().is_empty()), (applies, applies), "{text}");
        }
    }
}

#[test]
fn a_run_that_is_cut_short_lists_its_expectations_and_not_its_later_inputs() {
    let sets = vec![("image".to_owned(), "shop/web:2".to_owned())];
    let options = ScenarioOptions { until: Some(SimTime::from_secs(10)), sets, seed: None };
    let scenario = Scenario::parse(include_str!("../testdata/untested/bad-release.yaml"), "a.yaml", &options)
        .expect("it is valid");
    let lines: Vec<String> =
        outcome(&scenario, Locale::ENGLISH).untested().iter().map(ToString::to_string).collect();
    assert_eq!(lines, ["a.yaml:11: the run ended at 10s, before this expectation. Leave out `--until`."]);
}
