//! The scenarios that come with the program.
mod search;
mod topics;

pub use self::search::closest;
use self::topics::LONG_RUNS;
pub use self::topics::{TOPICS, Topic};

/// Name and text of every scenario of the library, in order of names.
const LIBRARY: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/library.rs"));

/// Other names that are accepted, each with the scenario that it stands for.
const ALIASES: [(&str, &str); 2] = [("drain", "drain-for-maintenance"), ("leader-loss", "leader-failover")];

/// The names of all scenarios.
pub fn names() -> impl Iterator<Item = &'static str> {
    LIBRARY.iter().map(|(name, _)| *name)
}

/// The names of the scenarios that last minutes or hours. The others need fast-forward.
pub fn short_runs() -> impl Iterator<Item = &'static str> {
    names().filter(|name| !LONG_RUNS.contains(name))
}

/// The scenario that an alias stands for. Any other name is returned as it is.
#[must_use]
pub fn full_name(name: &str) -> &str {
    ALIASES.iter().find(|(alias, _)| *alias == name).map_or(name, |(_, full)| full)
}

/// The text of a scenario. `drain` and `leader-loss` stand for `drain-for-maintenance` and `leader-failover`.
#[must_use]
pub fn text(name: &str) -> Option<&'static str> {
    LIBRARY.iter().find(|(known, _)| *known == full_name(name)).map(|(_, text)| *text)
}

/// The sentence that describes a scenario: its key `about`.
#[must_use]
pub fn about(name: &str) -> Option<String> {
    crate::edit::value(text(name)?)?["about"].as_str().map(str::to_owned)
}

/// A hint for an unknown scenario name.
#[must_use]
pub fn help(wrong: &str) -> String {
    crate::suggest::help(wrong, names(), "built-in scenarios")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Scenario, ScenarioOptions};

    #[test]
    fn every_scenario_is_called_as_its_file_and_says_what_is_expected() {
        for name in names() {
            let text = text(name).expect("the library has it");
            let scenario = Scenario::parse(text, name, &ScenarioOptions::default());
            let scenario = scenario.unwrap_or_else(|errors| panic!("{errors}"));
            assert_eq!(scenario.name, name);
            assert!(scenario.is_unchanged, "{name}");
            assert!(!scenario.about.is_empty() && !scenario.expectations.is_empty(), "{name}");
            assert_eq!(about(name), Some(scenario.about));
        }
    }

    #[test]
    fn every_scenario_has_exactly_one_topic() {
        let mut listed: Vec<&str> = TOPICS.iter().flat_map(|topic| topic.scenarios).copied().collect();
        let mut all: Vec<&str> = names().collect();
        listed.sort_unstable();
        all.sort_unstable();
        assert_eq!(listed, all, "add a new scenario to `TOPICS` in scenarios/src/library/topics.rs");
    }
}
