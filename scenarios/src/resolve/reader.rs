//! Reads single values: substitutes parameters, checks words and units, and collects errors.
use std::collections::BTreeMap;
use std::fmt::Display;
use std::sync::Arc;

use reports::analysis::load_files::LoadSummary;
use sim_core::kernel::{SimDuration, SimTime, SortedSet};
use sim_core::model::Setup;

use super::parameters;
use crate::declared::Declared;
use crate::error::{Location, NameKind, Problem, ScenarioError, ScenarioErrors};
use crate::file::YamlText;
use crate::limits::{self, Budget, Exceeded};
use crate::source::SourceText;
use crate::suggest;
use crate::units::{self, UnitError, UnitFault};
use crate::yaml::{Spanned, YamlPosition};

/// Pass this as a key to mean the value that is being read itself, and not one of its entries.
pub(super) const HERE: &str = "";

/// Reads values and collects errors.
#[derive(Debug)]
pub(crate) struct Reader<'a> {
    source: &'a SourceText<'a>,
    /// The path of the value that is being read, such as `/timeline/3`. Keys are relative to it.
    pointer: String,
    pub(crate) parameters: BTreeMap<String, String>,
    /// The bytes that parameters have expanded to.
    pub(super) expansion: Budget,
    /// The parameters that were changed on the command line.
    pub(crate) sets: Vec<(String, String)>,
    pub(crate) errors: Vec<ScenarioError>,
    /// The parts of the set-up to which many sections add, as far as they are read.
    pub(crate) setup: Setup,
    /// How the load files were read.
    pub(crate) load_files: Vec<Arc<LoadSummary>>,
    /// The data path ports that commands have chosen.
    pub(super) data_path_ports: Vec<u16>,
    /// The inputs read so far, with their lines.
    pub(crate) declared: Declared,
    /// The parameters that values read so far refer to.
    pub(super) used_parameters: SortedSet<String>,
    /// The blocked ports that have to be data path ports, each with its place.
    pub(super) blocked_ports: Vec<(u16, Location)>,
    /// Names that a wrong entry would have defined. Whatever refers to them is not reported as well.
    undefined: SortedSet<String>,
    /// True if a wrong entry may have created services of any name.
    hides_services: bool,
    /// True for an image that is a proxy unless the file describes it.
    pub(crate) is_known_proxy: fn(&str) -> bool,
}

impl<'a> Reader<'a> {
    pub(crate) fn new(source: &'a SourceText<'a>) -> Self {
        Reader {
            source,
            pointer: String::new(),
            parameters: BTreeMap::new(),
            expansion: Budget::new(&limits::EXPANDED_TEXT),
            sets: Vec::new(),
            errors: Vec::new(),
            setup: Setup::default(),
            load_files: Vec::new(),
            data_path_ports: Vec::new(),
            declared: Declared { file: source.whole().file, ..Declared::default() },
            used_parameters: SortedSet::new(),
            blocked_ports: Vec::new(),
            undefined: SortedSet::new(),
            hides_services: false,
            is_known_proxy: |_| false,
        }
    }

    /// Adds an error, unless it only follows from an earlier one.
    pub(crate) fn fail(&mut self, at: Location, problem: Problem, help: impl Into<String>) {
        if let Problem::UnknownName { kind, name } = &problem
            && (self.is_undefined(name) || *kind == NameKind::Service && self.hides_services)
        {
            return;
        }
        self.errors.push(ScenarioError::new(at, problem, help.into()));
    }

    /// Adds an error about a value, which is then left out.
    pub(super) fn reject<T>(
        &mut self,
        at: &Location,
        problem: Problem,
        help: impl Into<String>,
    ) -> Option<T> {
        self.fail(at.clone(), problem, help);
        None
    }

    /// Rejects a text that is not what it should be.
    pub(super) fn invalid<T>(
        &mut self,
        text: &str,
        at: &Location,
        what: &'static str,
        help: impl Into<String>,
    ) -> Option<T> {
        self.reject(at, Problem::Invalid { what, text: text.to_owned() }, help)
    }

    /// Reports a key that does not apply here, if the table has it.
    pub(super) fn forbid(
        &mut self,
        key: &str,
        position: Option<YamlPosition>,
        reason: &'static str,
        help: &str,
    ) {
        if let Some(position) = position {
            let at = self.place(position, key);
            self.fail(at, Problem::KeyNotAllowed { key: key.to_owned(), reason }, help);
        }
    }

    /// The result of reading, which only counts if there were no errors.
    pub(super) fn finish<T>(self, result: T) -> Result<T, ScenarioErrors> {
        if self.errors.is_empty() { Ok(result) } else { Err(ScenarioErrors::new(self.errors)) }
    }

    /// Adds the error for input above a limit.
    pub(crate) fn exceed(&mut self, at: Location, exceeded: Exceeded) {
        self.fail(at, Problem::Refused(exceeded.to_string()), exceeded.help());
    }

    /// Remembers a name whose definition is wrong, which has been reported.
    pub(super) fn leave_undefined(&mut self, name: &str) {
        self.undefined.insert(name.to_owned());
    }

    /// Remembers that a wrong entry, which has been reported, may have created any service.
    pub(crate) fn leave_services_undefined(&mut self) {
        self.hides_services = true;
    }

    pub(super) fn is_undefined(&self, name: &str) -> bool {
        self.undefined.contains(name)
    }

    /// Reads what is below a key, an index, or a path such as `links/0`.
    pub(crate) fn within<T>(&mut self, key: impl Display, read: impl FnOnce(&mut Self) -> T) -> T {
        let inner = format!("{}/{key}", self.pointer);
        let outer = std::mem::replace(&mut self.pointer, inner);
        let value = read(self);
        self.pointer = outer;
        value
    }

    /// The place of the value of a key.
    pub(crate) fn place(&self, position: YamlPosition, key: &str) -> Location {
        let separator = if key == HERE { "" } else { "/" };
        self.source.location(position, &[&self.pointer, separator, key].concat())
    }

    /// The part of a place that contains this text, or the whole place if it is not found.
    pub(super) fn narrowed(&self, place: &Location, part: &str) -> Location {
        self.source.narrowed(place, part)
    }

    /// True if a value is written as `*name`.
    pub(super) fn is_alias(&self, position: YamlPosition) -> bool {
        self.source.written(position).starts_with('*')
    }

    /// One line of a `|` block, and all lines after it.
    pub(super) fn row(&self, block: &Location, row: usize) -> Location {
        self.source.row(block, row)
    }

    /// Reads a value, which may be optional. None if it is missing or invalid.
    pub(crate) fn given<'t, T>(
        &mut self,
        text: impl Into<Option<&'t YamlText>>,
        key: &str,
        read: impl FnOnce(&mut Self, &str, &Location) -> Option<T>,
    ) -> Option<T> {
        let text = text.into()?;
        let at = self.place(text.at, key);
        let value = self.filled(&text.value, &at)?;
        let errors = self.errors.len();
        let value = read(self, &value, &at);
        self.mention_set_flags(&text.value, errors);
        value
    }

    /// Reads the values of a list, and leaves out those that are invalid.
    pub(crate) fn each<'t, T>(
        &mut self,
        texts: impl IntoIterator<Item = &'t YamlText>,
        key: &str,
        mut read: impl FnMut(&mut Self, &str, &Location) -> Option<T>,
    ) -> Vec<T> {
        texts.into_iter().filter_map(|text| self.given(text, key, &mut read)).collect()
    }

    /// The items of a list that must have exactly two. `of` names them in the error, such as `zones`.
    pub(super) fn pair<'t, T>(
        &mut self,
        list: &'t Spanned<Vec<T>>,
        key: &str,
        of: &str,
        help: &str,
    ) -> Option<&'t [T; 2]> {
        let problem = || Problem::WrongShape { expected: format!("a list of two {of}") };
        list.value.as_array().or_else(|| self.reject(&self.place(list.at, key), problem(), help))
    }

    /// The shortest and the longest time, written like `example`.
    pub(super) fn durations(
        &mut self,
        list: &Spanned<Vec<YamlText>>,
        key: &str,
        example: &str,
    ) -> Option<(SimDuration, SimDuration)> {
        let help = format!("write the shortest and the longest time, such as `{example}`");
        let texts = self.pair(list, key, "durations", &help)?;
        let [min, max] = texts.each_ref().map(|text| self.given(text, key, Reader::duration));
        if min? > max? {
            return self.reject(
                &self.place(list.at, key),
                Problem::EmptyInterval,
                "write the shorter time first",
            );
        }
        min.zip(max)
    }

    /// Adds the values from the command line to the new errors about a text: the file does not show them.
    pub(super) fn mention_set_flags(&mut self, text: &str, known_errors: usize) {
        for error in &mut self.errors[known_errors..] {
            for (name, value) in self.sets.iter().filter(|(name, _)| text.contains(&format!("${{{name}}}"))) {
                let separator = if error.help.is_empty() { "" } else { "; " };
                error.help.push_str(&format!("{separator}the value comes from `--set {name}={value}`"));
                error.names_values = true;
            }
        }
    }

    /// The text with its parameters substituted.
    pub(super) fn filled(&mut self, text: &str, at: &Location) -> Option<String> {
        // A parameter that is only printed changes nothing in a run.
        let is_printed = ["/name", "/about"].contains(&at.pointer.as_str())
            || at.pointer.starts_with("/timeline/") && at.pointer.ends_with("/note")
            || at.pointer.starts_with("/expect/") && at.pointer.ends_with("/because");
        if !is_printed {
            self.note_parameters(text);
        }
        match parameters::fill(text, &self.parameters, &mut self.expansion) {
            Ok(text) => Some(text),
            Err(error) => self.reject(&self.narrowed(at, &error.part), error.problem, error.help),
        }
    }

    /// Records that the parameters in a text are used.
    pub(super) fn note_parameters(&mut self, text: &str) {
        self.used_parameters.extend(parameters::references(text).into_iter().map(str::to_owned));
    }

    /// The text with the parameters of the scenario substituted. Other variables, such as those of a stack file, stay.
    pub(super) fn with_known_parameters(&mut self, text: &YamlText, key: &str) -> String {
        let filled = self.parameters.iter().try_fold(text.value.clone(), |text, (name, value)| {
            let placeholder = format!("${{{name}}}");
            let count = text.matches(&placeholder).count();
            self.used_parameters.extend((count > 0).then(|| name.clone()));
            self.expansion.spend(count.saturating_mul(value.len()))?;
            Ok(text.replace(&placeholder, value))
        });
        filled.unwrap_or_else(|exceeded| {
            self.exceed(self.place(text.at, key), exceeded);
            text.value.clone()
        })
    }

    /// Any text.
    pub(crate) fn text(&mut self, text: &str, _at: &Location) -> Option<String> {
        Some(text.to_owned())
    }

    /// A name without spaces and special characters. Docker knows the names of hosts, and accepts only Latin letters
    /// there; all other names may have the letters of any language.
    pub(crate) fn plain_name(&mut self, text: &str, at: &Location) -> Option<String> {
        let is_host = at.pointer.starts_with("/cluster/") && !at.pointer.ends_with("/zone");
        let is_letter = |c: char| if is_host { c.is_ascii_alphanumeric() } else { is_letter(c) };
        let is_plain = |c: char| is_letter(c) || matches!(c, '-' | '_' | '.');
        if !text.is_empty() && text.chars().count() <= 63 && text.chars().all(is_plain) {
            return Some(text.to_owned());
        }
        self.leave_undefined(text);
        let letters = if is_host { "letters from a to z" } else { "letters" };
        self.invalid(text, at, "name", format!("use up to 63 {letters}, digits, `-`, `_` and `.`"))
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
            Err(error) => self.reject(at, Problem::Unit(error.clone()), error.quantity.example()),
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

    /// The time between two checks. Docker has the same minimum for health checks.
    pub(super) fn check_interval(&mut self, text: &str, at: &Location) -> Option<SimDuration> {
        const MIN: SimDuration = SimDuration::from_millis(1);
        let interval = self.positive_duration(text, at)?;
        if interval < MIN {
            return self.reject(
                at,
                Problem::Contradiction("the interval is too short"),
                "write at least `1ms`",
            );
        }
        Some(interval)
    }

    /// A time since the start.
    pub(crate) fn time(&mut self, text: &str, at: &Location) -> Option<SimTime> {
        if text.starts_with('+') {
            let help =
                "only an entry of the timeline can count from the one before: write the time since the start";
            return self.invalid(text, at, "time", help);
        }
        Some(SimTime::ZERO + self.duration(text, at)?)
    }

    /// A whole number from zero to `max`; `what` is its meaning.
    pub(crate) fn number(&mut self, text: &str, at: &Location, what: &'static str, max: u64) -> Option<u64> {
        let is_number = !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit());
        if !is_number {
            return self.invalid(
                text,
                at,
                "number",
                format!("write a whole number from 0 to {max}, without a unit"),
            );
        }
        let number = text.parse().ok().filter(|number| *number <= max);
        number.or_else(|| self.reject(at, Problem::OutOfRange { what, text: text.to_owned(), max }, ""))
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
        self.reject(at, Problem::NotExactlyOne { of: of.into(), found: quoted(&given) }, help)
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
        let help = || suggest::help(text, words.iter().map(|(word, _)| *word), "expected one of");
        found.map(|(_, meaning)| *meaning).or_else(|| self.invalid(text, at, what, help()))
    }
}

/// How [`Reader::given`] reads a text, which is at this place.
pub(crate) trait Read<T>: Fn(&mut Reader<'_>, &str, &Location) -> Option<T> {}

impl<T, F: Fn(&mut Reader<'_>, &str, &Location) -> Option<T>> Read<T> for F {}

/// Reads a [`Reader::number`].
pub(crate) fn number(what: &'static str, max: u64) -> impl Read<u64> {
    move |reader, text, at| reader.number(text, at, what, max)
}

/// Reads a whole number that is not zero.
pub(super) fn positive(what: &'static str, max: u64) -> impl Read<u32> {
    move |reader, text, at| match reader.number(text, at, what, max)? {
        0 => reader.invalid(text, at, what, format!("write a number from 1 to {max}")),
        number => u32::try_from(number).ok(),
    }
}

/// Reads a [`Reader::word`].
pub(super) fn word<T: Copy>(what: &'static str, words: &[(&str, T)]) -> impl Read<T> {
    move |reader, text, at| reader.word(text, at, what, words)
}

/// Reads a [`Reader::unit`].
pub(super) fn unit<T>(parse: fn(&str) -> Result<T, UnitError>) -> impl Read<T> {
    move |reader, text, at| reader.unit(text, at, parse)
}

/// The position of a value, if it is given.
pub(super) fn position<T>(value: &Option<Spanned<T>>) -> Option<YamlPosition> {
    value.as_ref().map(|value| value.at)
}

/// A letter or digit of any language, or a sign that belongs to one, as in Hindi and Thai.
fn is_letter(c: char) -> bool {
    c.is_alphanumeric() || matches!(c, '\u{300}'..='\u{36f}' | '\u{900}'..='\u{eff}')
}
