//! Reads YAML as the docker client does: the first document, with its aliases and merge keys resolved.
//!
//! The client accepts more than YAML 1.2 allows, such as quoted scalars that continue in column 0, and refuses some of it.
mod cursor;
pub(crate) mod parser;
mod scalar;
mod scanner;
mod text;
mod wording;

use std::collections::{BTreeMap, BTreeSet};

use self::parser::{Content, Written};
pub(crate) use self::scalar::is_text;
use crate::error::{ErrorKind, Help};
use crate::go;
use crate::limits::{self, Budget, Exceeded};
use crate::source::{Fault, Position};
use crate::value::{Entries, Key, Node, Value};

/// The deepest nesting, with aliases expanded.
const DEPTH_MAX: usize = limits::YAML_DEPTH.max as usize;
/// The number of duplicate keys that an error lists.
const DUPLICATES_SHOWN: usize = 100;

/// The limits of go-yaml against alias bombs ("billion laughs"). They apply above both of these counts.
const ALIASED_VALUES_UNCHECKED: usize = 100;
const VALUES_UNCHECKED: usize = 1000;
/// The fraction of values that may come from aliases falls linearly from the first ratio in a small document to the
/// second in a large one.
const ALIAS_RATIO_SMALL: f64 = 0.99;
const ALIAS_RATIO_LARGE: f64 = 0.10;
const SMALL_DOCUMENT_VALUES: f64 = 400_000.0;
const LARGE_DOCUMENT_VALUES: f64 = 4_000_000.0;

/// Reads the first document of a text. An empty text is null.
pub(crate) fn parse(text: &str) -> Result<Node, Fault> {
    let written = parser::parse(text)?;
    if written.is_empty() {
        return Ok(Node::default());
    }
    let mut resolver = Resolver {
        written: &written,
        depth: 0,
        aliases: BTreeSet::new(),
        values: 0,
        aliased: 0,
        expansion: Budget::new(&limits::EXPANDED_TEXT),
        duplicates: Vec::new(),
    };
    let root = resolver.read(0)?;
    let Some((at, _)) = resolver.duplicates.first() else { return Ok(root) };
    let lines: Vec<&str> = resolver.duplicates.iter().map(|(_, line)| line.as_str()).collect();
    Err(fault(
        *at,
        &format!("unmarshal errors:\n  {}", lines.join("\n  ")),
        Help::new("duplicate", "", "remove one of the two"),
    ))
}

fn fault(at: Position, problem: &str, help: impl Into<Help>) -> Fault {
    Fault::new(ErrorKind::Yaml, format!("yaml: {problem}"), at).with_help(help)
}

fn too_deep(at: Position) -> Fault {
    let message = format!("yaml: exceeded max depth of {DEPTH_MAX}");
    Fault { message, ..too_large(at, limits::YAML_DEPTH.exceeded()) }
}

fn too_large(at: Position, exceeded: Exceeded) -> Fault {
    Fault::of_limit(ErrorKind::Yaml, exceeded, at)
}

/// Resolves the syntax tree into values.
struct Resolver<'a> {
    written: &'a [Written],
    depth: usize,
    /// The aliases that are being expanded.
    aliases: BTreeSet<usize>,
    /// The number of values read so far, and how many of them come from aliases.
    values: usize,
    aliased: usize,
    /// The bytes of the scalars that come from aliases.
    expansion: Budget,
    /// The positions of duplicate keys, and what the client says.
    duplicates: Vec<(Position, String)>,
}

impl<'a> Resolver<'a> {
    fn read(&mut self, index: usize) -> Result<Node, Fault> {
        let Written { at, ref content } = self.written[index];
        self.enter(at)?;
        let value = match content {
            Content::Scalar { text, is_plain, tag } => {
                if let Some(alias) = self.aliases.last() {
                    let at = self.written[*alias].at;
                    self.expansion.spend(text.len()).map_err(|exceeded| too_large(at, exceeded))?;
                }
                scalar::value(text, *is_plain, tag.as_deref()).map_err(|problem| fault(at, &problem, ""))?
            }
            Content::Alias { name, target } => {
                self.begin_alias(index, name)?;
                let node = self.read(*target)?;
                self.aliases.remove(&index);
                self.depth -= 1;
                return Ok(node);
            }
            Content::List(items) => {
                Value::List(items.iter().map(|item| self.read(*item)).collect::<Result<_, _>>()?)
            }
            Content::Map(written) => {
                let mut entries = Entries::new();
                self.add_entries(&mut entries, written, false)?;
                Value::Map(entries)
            }
        };
        self.depth -= 1;
        Ok(Node { value, at })
    }

    fn enter(&mut self, at: Position) -> Result<(), Fault> {
        self.count(at)?;
        self.depth += 1;
        if self.depth > DEPTH_MAX { Err(too_deep(at)) } else { Ok(()) }
    }

    fn begin_alias(&mut self, alias: usize, name: &str) -> Result<(), Fault> {
        if self.aliases.insert(alias) {
            return Ok(());
        }
        let message = format!("anchor '{name}' value contains itself");
        Err(fault(self.written[alias].at, &message, Help::new("alias", "", "remove the alias")))
    }

    /// Counts a value, and rejects excessive alias expansion.
    fn count(&mut self, at: Position) -> Result<(), Fault> {
        self.values += 1;
        self.aliased += usize::from(!self.aliases.is_empty());
        let values = self.values as f64;
        let size = (values - SMALL_DOCUMENT_VALUES) / (LARGE_DOCUMENT_VALUES - SMALL_DOCUMENT_VALUES);
        let ratio = ALIAS_RATIO_SMALL - (ALIAS_RATIO_SMALL - ALIAS_RATIO_LARGE) * size.clamp(0.0, 1.0);
        let is_checked = self.aliased > ALIASED_VALUES_UNCHECKED && self.values > VALUES_UNCHECKED;
        if is_checked && self.aliased as f64 > values * ratio {
            return Err(fault(
                at,
                "document contains excessive aliasing",
                Help::new("alias", "", "use fewer aliases"),
            ));
        }
        limits::YAML_VALUES.check(self.values as u64).map(drop).map_err(|exceeded| too_large(at, exceeded))
    }

    /// Adds the entries of a map, then those that it inherits through `<<`. Inherited ones replace none.
    fn add_entries(
        &mut self,
        entries: &mut Entries,
        written: &'a [(usize, usize)],
        is_inherited: bool,
    ) -> Result<(), Fault> {
        if self.has_duplicates(written) {
            return Ok(());
        }
        let mut merged = None;
        let mut known: BTreeSet<String> = if is_inherited {
            entries.iter().map(|(entry_key, _)| entry_key.text.clone()).collect()
        } else {
            BTreeSet::new()
        };
        for (key, value) in written {
            if self.is_merge_key(*key) {
                merged = Some(*value);
                continue;
            }
            let text = self.key_text(*key);
            let at = self.written[*key].at;
            let node = self.read(*key)?;
            if matches!(node.value, Value::List(_) | Value::Map(_)) {
                let help =
                    Help::new("template", "", "write `{{ ... }}` in quotes, or fill in the template first");
                return Err(fault(at, &format!("invalid map key: {}", go_syntax(&node.value)), help));
            }
            if !is_inherited || known.insert(text.to_owned()) {
                let is_text = is_inherited || node.text().is_some() && !self.has_tag(*key);
                entries.push((Key { text: text.to_owned(), at, is_text }, self.read(*value)?));
            }
        }
        let Some(merged) = merged else { return Ok(()) };
        match &self.written[merged].content {
            Content::List(maps) => maps.iter().try_for_each(|map| self.inherit(entries, *map)),
            Content::Map(_) | Content::Alias { .. } | Content::Scalar { .. } => self.inherit(entries, merged),
        }
    }

    /// Adds the entries of a map, or of one that an alias stands for.
    fn inherit(&mut self, entries: &mut Entries, map: usize) -> Result<(), Fault> {
        let Written { at, ref content } = self.written[map];
        self.enter(at)?;
        match content {
            Content::Map(written) => self.add_entries(entries, written, true)?,
            Content::Alias { name, target } => {
                self.begin_alias(map, name)?;
                self.inherit(entries, *target)?;
                self.aliases.remove(&map);
            }
            Content::List(_) | Content::Scalar { .. } => {
                let message = "map merge requires map or sequence of maps as the value";
                return Err(fault(
                    at,
                    message,
                    Help::new("merge", "", "write an alias of a map after `<<:`"),
                ));
            }
        }
        self.depth -= 1;
        Ok(())
    }

    fn is_merge_key(&self, key: usize) -> bool {
        match &self.written[key].content {
            Content::Scalar { text, is_plain, tag } => *is_plain && text == "<<" && tag.is_none(),
            Content::Alias { .. } | Content::List(_) | Content::Map(_) => false,
        }
    }

    /// A key as it is written.
    fn key_text(&self, key: usize) -> &'a str {
        match &self.written[key].content {
            Content::Scalar { text, .. } => text,
            Content::Alias { target, .. } => self.key_text(*target),
            Content::List(_) | Content::Map(_) => "",
        }
    }

    /// True if a key has a tag other than that of strings.
    fn has_tag(&self, key: usize) -> bool {
        match &self.written[key].content {
            Content::Scalar { tag, .. } => {
                tag.as_ref().is_some_and(|tag| !matches!(tag.as_str(), "!" | "tag:yaml.org,2002:str"))
            }
            Content::Alias { target, .. } => self.has_tag(*target),
            Content::List(_) | Content::Map(_) => false,
        }
    }

    /// Records duplicate keys. The client does not look into such a map any further.
    fn has_duplicates(&mut self, entries: &[(usize, usize)]) -> bool {
        let before = self.duplicates.len();
        if before == DUPLICATES_SHOWN {
            return true;
        }
        let name = |key: usize| match &self.written[key].content {
            Content::Scalar { text, .. } => (0, text.as_str()),
            Content::Alias { name, .. } => (1, name.as_str()),
            Content::List(_) => (2, ""),
            Content::Map(_) => (3, ""),
        };
        let mut occurrences: BTreeMap<_, Vec<usize>> = BTreeMap::new();
        for (key, _) in entries {
            occurrences.entry(name(*key)).or_default().push(*key);
        }
        let pairs = entries.iter().flat_map(|(first, _)| {
            let later = occurrences[&name(*first)].iter().filter(move |second| *second > first);
            later.map(move |second| (*first, *second))
        });
        for (first, second) in pairs.take(DUPLICATES_SHOWN - before) {
            let key = go::quoted(name(first).1);
            let first = self.written[first].at;
            let second = self.written[second].at;
            let message =
                format!("line {}: mapping key {key} already defined at line {}", second.line, first.line);
            self.duplicates.push((second, message));
        }
        self.duplicates.len() > before
    }
}

/// A value in the syntax of Go, which the client shows in one message.
fn go_syntax(value: &Value) -> String {
    match value {
        Value::Null => "interface {}(nil)".to_owned(),
        Value::Text(text) => go::quoted(text),
        Value::List(items) => {
            let items: Vec<String> = items.iter().map(|item| go_syntax(&item.value)).collect();
            format!("[]interface {{}}{{{}}}", items.join(", "))
        }
        Value::Map(entries) => {
            let mut entries: Vec<String> = entries
                .iter()
                .map(|(key, node)| format!("{}:{}", go::quoted(&key.text), go_syntax(&node.value)))
                .collect();
            entries.sort();
            format!("map[string]interface {{}}{{{}}}", entries.join(", "))
        }
        Value::Bool(_) | Value::Int(_) | Value::Float(_) | Value::Time(_) => value.to_string(),
    }
}
