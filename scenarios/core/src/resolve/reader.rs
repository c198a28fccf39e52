//! Reads single values: substitutes parameters, checks words and units, and collects errors.
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;

use sim_core::kernel::{SimDuration, SimTime};
use sim_core::model::setup::Extensions;

use super::parameters;
use crate::error::{Location, NameKind, Problem, ScenarioError};
use crate::file::YamlText;
use crate::limits::{self, Budget, Exceeded};
use crate::source::SourceText;
use crate::suggest;
use crate::units::{self, UnitError, UnitFault};
use crate::yaml::YamlPosition;

/// Path to a place in the file: `/timeline/3/docker`.
#[derive(Clone, Debug, Default)]
pub(super) struct Pointer(String);

impl Pointer {
    pub(super) fn key(&self, key: &str) -> Pointer {
        Pointer(format!("{}/{key}", self.0))
    }

    pub(super) fn index(&self, index: usize) -> Pointer {
        let mut path = self.0.clone();
        write!(path, "/{index}").expect("a text takes everything");
        Pointer(path)
    }
}

/// Reads values and collects errors.
#[derive(Debug)]
pub(super) struct Reader<'a> {
    source: &'a SourceText<'a>,
    pub(super) parameters: BTreeMap<String, String>,
    /// The bytes that parameters have expanded to.
    pub(super) expansion: Budget,
    /// The parameters that were changed on the command line.
    pub(super) sets: Vec<(String, String)>,
    pub(super) errors: Vec<ScenarioError>,
    /// The values read so far that have no field in the released types.
    pub(super) extensions: Extensions,
    /// The blocked ports that have to be data path ports, each with its place.
    pub(super) blocked_ports: Vec<(u16, Location)>,
    /// Names that a wrong entry would have defined. Whatever refers to them is not reported as well.
    undefined: BTreeSet<String>,
    /// True if a wrong entry may have created services of any name.
    hides_services: bool,
}

impl<'a> Reader<'a> {
    pub(super) fn new(source: &'a SourceText<'a>) -> Self {
        Reader {
            source,
            parameters: BTreeMap::new(),
            expansion: Budget::new(&limits::EXPANDED_TEXT),
            sets: Vec::new(),
            errors: Vec::new(),
            extensions: Extensions::default(),
            blocked_ports: Vec::new(),
            undefined: BTreeSet::new(),
            hides_services: false,
        }
    }

    /// Adds an error, unless it only follows from an earlier one.
    pub(super) fn fail(&mut self, at: Location, problem: Problem, help: impl Into<String>) {
        if let Problem::UnknownName { kind, name } = &problem
            && (self.is_undefined(name) || *kind == NameKind::Service && self.hides_services)
        {
            return;
        }
        self.errors.push(ScenarioError { at, problem, help: help.into() });
    }

    /// Adds the error for input above a limit.
    pub(super) fn exceed(&mut self, at: Location, exceeded: Exceeded) {
        self.fail(at, Problem::Refused(exceeded.to_string()), exceeded.help());
    }

    /// Remembers a name whose definition is wrong, which has been reported.
    pub(super) fn leave_undefined(&mut self, name: &str) {
        self.undefined.insert(name.to_owned());
    }

    /// Remembers that a wrong entry, which has been reported, may have created any service.
    pub(super) fn leave_services_undefined(&mut self) {
        self.hides_services = true;
    }

    pub(super) fn is_undefined(&self, name: &str) -> bool {
        self.undefined.contains(name)
    }

    /// A place in the file.
    pub(super) fn place(&self, position: YamlPosition, pointer: &Pointer) -> Location {
        self.source.location(position, &pointer.0)
    }

    /// The part of a place that contains this text, or the whole place if it is not found.
    pub(super) fn narrowed(&self, place: &Location, part: &str) -> Location {
        self.source.narrowed(place, part)
    }

    /// One line of a `|` block, and all lines after it.
    pub(super) fn row(&self, block: &Location, row: usize) -> Location {
        self.source.row(block, row)
    }

    /// Reads an optional value. None if it is missing or invalid.
    pub(super) fn given<T>(
        &mut self,
        text: Option<&YamlText>,
        pointer: &Pointer,
        read: impl FnOnce(&mut Self, &str, &Location) -> Option<T>,
    ) -> Option<T> {
        let text = text?;
        let at = self.place(text.at, pointer);
        let value = self.filled(&text.value, &at)?;
        let errors = self.errors.len();
        let value = read(self, &value, &at);
        self.name_sets(&text.value, errors);
        value
    }

    /// Adds the values from the command line to the new errors about a text: the file does not show them.
    pub(super) fn name_sets(&mut self, text: &str, known_errors: usize) {
        for error in &mut self.errors[known_errors..] {
            for (name, value) in self.sets.iter().filter(|(name, _)| text.contains(&format!("${{{name}}}"))) {
                let separator = if error.help.is_empty() { "" } else { "; " };
                error.help.push_str(&format!("{separator}the value comes from `--set {name}={value}`"));
            }
        }
    }

    /// The text with its parameters substituted.
    pub(super) fn filled(&mut self, text: &str, at: &Location) -> Option<String> {
        match parameters::fill(text, &self.parameters, &mut self.expansion) {
            Ok(text) => Some(text),
            Err(error) => {
                let at = self.narrowed(at, &error.part);
                self.fail(at, error.problem, error.help);
                None
            }
        }
    }

    /// The text with the parameters of the scenario substituted. Other variables, such as those of a stack file, stay.
    pub(super) fn with_known_parameters(&mut self, text: &YamlText, pointer: &Pointer) -> String {
        let filled = self.parameters.iter().try_fold(text.value.clone(), |text, (name, value)| {
            let placeholder = format!("${{{name}}}");
            self.expansion.spend(text.matches(&placeholder).count().saturating_mul(value.len()))?;
            Ok(text.replace(&placeholder, value))
        });
        filled.unwrap_or_else(|exceeded| {
            self.exceed(self.place(text.at, pointer), exceeded);
            text.value.clone()
        })
    }

    /// Any text.
    pub(super) fn text(&mut self, text: &str, _at: &Location) -> Option<String> {
        Some(text.to_owned())
    }

    /// A name without spaces and special characters. Docker knows the names of hosts, and accepts only Latin letters
    /// there; all other names may have the letters of any language.
    pub(super) fn plain_name(&mut self, text: &str, at: &Location) -> Option<String> {
        let is_host = at.pointer.starts_with("/cluster/") && !at.pointer.ends_with("/zone");
        let is_letter = |c: char| if is_host { c.is_ascii_alphanumeric() } else { is_letter(c) };
        let is_plain = |c: char| is_letter(c) || matches!(c, '-' | '_' | '.');
        if !text.is_empty() && text.chars().count() <= 63 && text.chars().all(is_plain) {
            return Some(text.to_owned());
        }
        let problem = Problem::Invalid { what: "name", text: text.to_owned() };
        self.leave_undefined(text);
        let letters = if is_host { "letters from a to z" } else { "letters" };
        self.fail(at.clone(), problem, format!("use up to 63 {letters}, digits, `-`, `_` and `.`"));
        None
    }

    /// A quantity with its unit.
    pub(super) fn unit<T>(
        &mut self,
        text: &str,
        at: &Location,
        read: impl FnOnce(&str) -> Result<T, UnitError>,
    ) -> Option<T> {
        match read(text) {
            Ok(value) => Some(value),
            Err(error) => {
                let help = error.quantity.example();
                self.fail(at.clone(), Problem::Unit(error), help);
                None
            }
        }
    }

    pub(super) fn duration(&mut self, text: &str, at: &Location) -> Option<SimDuration> {
        self.unit(text, at, units::duration)
    }

    /// A duration above zero.
    pub(super) fn positive_duration(&mut self, text: &str, at: &Location) -> Option<SimDuration> {
        let zero = |span: SimDuration| {
            let quantity = units::Quantity::Duration;
            if span.is_zero() { Err(UnitError { quantity, fault: UnitFault::Zero }) } else { Ok(span) }
        };
        self.unit(text, at, |text| units::duration(text).and_then(zero))
    }

    /// A time since the start.
    pub(super) fn time(&mut self, text: &str, at: &Location) -> Option<SimTime> {
        Some(SimTime::ZERO + self.duration(text, at)?)
    }

    /// A whole number from zero to `max`; `what` is its meaning.
    pub(super) fn number(&mut self, text: &str, at: &Location, what: &'static str, max: u64) -> Option<u64> {
        let is_number = !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit());
        if !is_number {
            let problem = Problem::Invalid { what: "number", text: text.to_owned() };
            self.fail(at.clone(), problem, format!("write a whole number from 0 to {max}, without a unit"));
            return None;
        }
        let number = text.parse().ok().filter(|number| *number <= max);
        if number.is_none() {
            let problem = Problem::OutOfRange { what, text: text.to_owned(), max };
            self.fail(at.clone(), problem, "");
        }
        number
    }

    /// The only present key of several. None or more than one is an error.
    pub(super) fn exactly_one(
        &mut self,
        keys: &[(&'static str, bool)],
        at: &Location,
        help: &str,
    ) -> Option<&'static str> {
        let given = keys.iter().filter(|(_, is_given)| *is_given).map(|(key, _)| *key);
        let given: Vec<&'static str> = given.collect();
        if let [key] = given[..] {
            return Some(key);
        }
        let quoted = |keys: &[&str]| keys.iter().map(|key| format!("`{key}`")).collect::<Vec<_>>();
        let all: Vec<&str> = keys.iter().map(|(key, _)| *key).collect();
        let of = reports::phrases::joined(&quoted(&all), "or");
        self.fail(at.clone(), Problem::NotExactlyOne { of: of.into(), found: quoted(&given) }, help);
        None
    }

    pub(super) fn boolean(&mut self, text: &str, at: &Location) -> Option<bool> {
        self.word(text, at, "boolean", &[("true", true), ("false", false)])
    }

    /// One of several words. Case is ignored, and spaces, hyphens and underscores are equivalent.
    pub(super) fn word<T: Copy>(
        &mut self,
        text: &str,
        at: &Location,
        what: &'static str,
        words: &[(&str, T)],
    ) -> Option<T> {
        let plain = |text: &str| text.to_lowercase().replace([' ', '-'], "_");
        let found = words.iter().find(|(word, _)| plain(word) == plain(text));
        if found.is_none() {
            let problem = Problem::Invalid { what, text: text.to_owned() };
            let help = suggest::help(text, words.iter().map(|(word, _)| *word), "expected one of");
            self.fail(at.clone(), problem, help);
        }
        found.map(|(_, meaning)| *meaning)
    }
}

/// A letter or digit of any language, or a sign that belongs to one, as in Hindi and Thai.
fn is_letter(c: char) -> bool {
    c.is_alphanumeric() || matches!(c, '\u{300}'..='\u{36f}' | '\u{900}'..='\u{eff}')
}
