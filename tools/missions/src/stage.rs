//! Makes a scenario from the parts of a mission. Each part keeps its place in the mission's file, where errors are shown.
use scenarios::parse::shape_errors;
use scenarios::source::SourceText;
use scenarios::yaml::{Spanned, YamlNode, YamlPosition, YamlValue, to_json};
use scenarios::{Problem, Scenario, ScenarioError, ScenarioErrors, ScenarioOptions, edit, units};
use serde_json::Value;
use sim_core::kernel::{SimDuration, SimTime};

use super::{Mission, Opening, Start};

/// The keys of entries and expectations whose values are times.
const TIMES: [&str; 7] = ["at", "by", "between", "always", "never", "sometimes", "over"];
/// The time at which the learner begins.
const START: &str = "start";

/// A scenario in the making.
#[derive(Clone)]
pub(super) struct Stage<'a> {
    mission: &'a Mission,
    start: &'a Start,
    pub(super) seed: u64,
    /// What `${name}` stands for in the entries and expectations that are added.
    pub(super) values: Vec<(String, String)>,
    /// What follows the timeline of the start, in order of time.
    entries: Vec<(SimTime, YamlNode)>,
    expectations: Vec<YamlNode>,
    errors: Vec<ScenarioError>,
}

/// Lines of the shell.
#[derive(Clone, Copy)]
pub(super) struct Lines<'a> {
    pub(super) text: &'a str,
    /// Where the mission has them. None for those of a learner, in which a mistake is only a line that fails.
    pub(super) place: Option<YamlPosition>,
}

impl<'a> Lines<'a> {
    pub(super) fn of_mission(lines: &'a Spanned<String>) -> Self {
        Lines { text: &lines.value, place: Some(lines.at) }
    }

    pub(super) fn of_learner(text: &'a str) -> Self {
        Lines { text, place: None }
    }
}

pub(super) fn node(value: YamlValue, at: YamlPosition) -> YamlNode {
    Spanned { value, at }
}

fn table(entries: Vec<(&str, YamlNode)>, at: YamlPosition) -> YamlNode {
    let entries = entries.into_iter().map(|(key, value)| (Spanned { value: key.to_owned(), at }, value));
    node(YamlValue::Table(entries.collect()), at)
}

fn field<'a>(node: &'a mut YamlNode, name: &str) -> Option<&'a mut YamlNode> {
    let YamlValue::Table(entries) = &mut node.value else { return None };
    entries.iter_mut().find(|(key, _)| key.value == name).map(|(_, value)| value)
}

/// Calls `change` for each text in a value.
fn each_text(node: &mut YamlNode, change: &mut impl FnMut(&mut String, YamlPosition)) {
    match &mut node.value {
        YamlValue::Empty => {}
        YamlValue::Text(text) => change(text, node.at),
        YamlValue::List(items) => items.iter_mut().for_each(|item| each_text(item, change)),
        YamlValue::Table(entries) => entries.iter_mut().for_each(|(_, value)| each_text(value, change)),
    }
}

/// A time as scenarios write it.
fn written(time: SimTime) -> String {
    time.to_string().replace(' ', "")
}

impl<'a> Stage<'a> {
    pub(super) fn new(mission: &'a Mission, start: &'a Start) -> Self {
        Stage {
            mission,
            start,
            seed: start.seed,
            values: Vec::new(),
            entries: Vec::new(),
            expectations: Vec::new(),
            errors: Vec::new(),
        }
    }

    pub(super) fn opening(&self) -> Opening {
        Opening { scenario: self.text(Some(self.start.begins)), begins: self.start.begins }
    }

    /// Adds lines of the shell, on a host or wherever the shell is.
    pub(super) fn script(&mut self, at: SimTime, lines: Lines<'_>, host: Option<YamlNode>) {
        let place = lines.place.unwrap_or_default();
        let text = |text: &str| node(YamlValue::Text(text.to_owned()), place);
        let mut keys = vec![("at", text(&written(at)))];
        keys.extend(host.map(|host| ("on", host)));
        keys.extend(lines.place.is_none().then(|| ("allow_mistakes", text("true"))));
        keys.push(("script", text(lines.text)));
        self.insert(at, table(keys, place));
    }

    /// Adds an entry whose time counts from `origin`. Traffic that begins at the start ends its `for` after `origin`.
    pub(super) fn entry(&mut self, entry: &YamlNode, origin: SimTime) {
        let (mut entry, at) = self.timed(entry, origin);
        let lead = origin.since(at.min(origin));
        if let Some(lasts) = field(&mut entry, "traffic").and_then(|traffic| field(traffic, "for")) {
            each_text(lasts, &mut |text, place| {
                *text = written(SimTime::ZERO + self.duration(text, place) + lead)
            });
        }
        self.insert(at, entry);
    }

    /// Adds an expectation whose times count from `origin`.
    pub(super) fn expect(&mut self, expectation: &YamlNode, origin: SimTime) {
        let (expectation, _) = self.timed(expectation, origin);
        self.expectations.push(expectation);
    }

    /// A text with each `${name}` replaced by its value in this run.
    pub(super) fn filled(&self, text: &str) -> String {
        let fill =
            |text: String, (name, value): &(String, String)| text.replace(&format!("${{{name}}}"), value);
        self.values.iter().fold(text.to_owned(), fill)
    }

    fn insert(&mut self, at: SimTime, entry: YamlNode) {
        self.entries.insert(self.entries.partition_point(|(known, _)| *known <= at), (at, entry));
    }

    /// A copy of an entry with the values of this run, and with its times counted from `origin`. Also returns its last
    /// time.
    fn timed(&mut self, node: &YamlNode, origin: SimTime) -> (YamlNode, SimTime) {
        let mut node = node.clone();
        let mut last = origin;
        each_text(&mut node, &mut |text, _| *text = self.filled(text));
        for key in TIMES {
            let Some(times) = field(&mut node, key) else { continue };
            each_text(times, &mut |text, place| {
                last = if text == START { self.start.begins } else { origin + self.duration(text, place) };
                *text = written(last);
            });
        }
        (node, last)
    }

    fn duration(&mut self, text: &str, place: YamlPosition) -> SimDuration {
        units::duration(text).unwrap_or_else(|error| {
            let error = self.error(place, Problem::Unit(error), "write a time such as `10s`, or `start`");
            self.errors.push(error);
            SimDuration::default()
        })
    }

    fn source(&self) -> SourceText<'a> {
        SourceText::new(&self.mission.file.0, &self.mission.file.1)
    }

    /// An error at a place of the mission.
    pub(super) fn error(&self, place: YamlPosition, problem: Problem, help: &str) -> ScenarioError {
        ScenarioError::new(self.source().location(place, ""), problem, help.to_owned())
    }

    fn timeline(&self) -> impl Iterator<Item = &YamlNode> {
        self.start.timeline.iter().chain(self.entries.iter().map(|(_, entry)| entry))
    }

    /// The scenario as a tree whose places are in the mission.
    fn tree(&self) -> YamlNode {
        let nowhere = YamlPosition::default();
        let mut keys = vec![("name", node(YamlValue::Text(self.mission.name.clone()), nowhere))];
        keys.extend(self.start.keys.iter().cloned());
        keys.push(("timeline", node(YamlValue::List(self.timeline().cloned().collect()), nowhere)));
        keys.push(("expect", node(YamlValue::List(self.expectations.clone()), nowhere)));
        table(keys, nowhere)
    }

    /// The scenario as text.
    pub(super) fn text(&self, until: Option<SimTime>) -> String {
        let mut text = format!("name: {}\nseed: {}\n", edit::yaml::scalar(&self.mission.name), self.seed);
        for (key, value) in &self.start.keys {
            text += &edit::yaml::entry(key, &to_json(value.clone()));
        }
        let list = |key: &str, items: Vec<Value>| -> String {
            let lines: String =
                items.iter().map(|item| format!("  - {}\n", edit::yaml::inline(item))).collect();
            if items.is_empty() { lines } else { format!("{key}:\n{lines}") }
        };
        text += &list("timeline", self.timeline().cloned().map(to_json).collect());
        text.extend(until.map(|until| format!("until: {}\n", written(until))));
        text + &list("expect", self.expectations.iter().cloned().map(to_json).collect())
    }

    /// Reads the scenario, which plays its scripts.
    pub(super) fn parse(&self, until: Option<SimTime>) -> Result<Scenario, ScenarioErrors> {
        if !self.errors.is_empty() {
            return Err(ScenarioErrors::new(self.errors.clone()));
        }
        Scenario::parse(&self.text(until), &self.mission.file.0, &ScenarioOptions::default())
            .map_err(|errors| self.in_mission(&errors))
    }

    /// Moves errors from their places in the generated scenario to their places in the mission's file.
    fn in_mission(&self, errors: &ScenarioErrors) -> ScenarioErrors {
        let source = self.source();
        let tree = self.tree();
        // Errors about keys and shapes have no pointers, but the tree itself knows their places.
        let of_shapes = shape_errors(tree.clone(), &source);
        if !of_shapes.is_empty() {
            return ScenarioErrors::new(of_shapes);
        }
        let moved = |error: &ScenarioError| {
            let mut error = error.clone();
            error.at = source.location(place_of(&tree, &error.at.pointer), "");
            error
        };
        ScenarioErrors::new(errors.iter().map(moved).collect())
    }
}

/// The place of the value that a JSON pointer names, or of the last one on the way to it.
fn place_of(root: &YamlNode, pointer: &str) -> YamlPosition {
    let mut node = root;
    for part in pointer.split('/').skip(1).map(|part| part.replace("~1", "/").replace("~0", "~")) {
        let Some(next) = node.child(&part) else { break };
        node = next;
    }
    node.at
}
