//! Converts the values of a YAML document into the types of a scenario file, and records every value of the wrong type.
use crate::error::{Problem, ScenarioError, ScenarioErrors};
use crate::source::SourceText;
use crate::suggest;
use crate::yaml::{self, Spanned, YamlEntries, YamlNode, YamlPosition, YamlValue};

/// A scalar as written, with its position.
pub type YamlText = Spanned<String>;

/// A scalar, or a list of `T`.
#[derive(Debug)]
pub enum TextOrList<T> {
    Text(YamlText),
    List(Spanned<Vec<T>>),
}

/// A scalar, or a table that is a `T`.
#[derive(Debug)]
pub enum TextOrTable<T> {
    Text(YamlText),
    Table(Spanned<T>),
}

/// A list of `L`, or a table that is a `T`.
#[derive(Debug)]
pub enum ListOrTable<L, T> {
    List(Vec<L>),
    Table(T),
}

/// A table whose keys are names, in the order of the file.
#[derive(Debug)]
pub struct NamedTable<V>(pub Vec<(YamlText, V)>);

impl<T> TextOrList<T> {
    pub fn at(&self) -> YamlPosition {
        match self {
            TextOrList::Text(text) => text.at,
            TextOrList::List(list) => list.at,
        }
    }
}

impl<T> TextOrTable<T> {
    pub fn at(&self) -> YamlPosition {
        match self {
            TextOrTable::Text(text) => text.at,
            TextOrTable::Table(table) => table.at,
        }
    }
}

impl TextOrList<YamlText> {
    /// The single text, or all texts of the list.
    pub fn texts(&self) -> &[YamlText] {
        match self {
            TextOrList::Text(text) => std::slice::from_ref(text),
            TextOrList::List(list) => &list.value,
        }
    }
}

/// Collects type errors of a file.
#[derive(Debug)]
pub struct Mistakes<'a> {
    source: &'a SourceText<'a>,
    pub errors: Vec<ScenarioError>,
}

impl<'a> Mistakes<'a> {
    pub fn new(source: &'a SourceText<'a>) -> Self {
        Mistakes { source, errors: Vec::new() }
    }

    pub fn add(&mut self, at: YamlPosition, problem: Problem, help: impl Into<String>) {
        self.errors.push(ScenarioError { at: self.source.location(at, ""), problem, help: help.into() });
    }

    /// What was read, which only counts if there were no errors.
    pub fn finish<T>(self, read: Option<T>) -> Result<T, ScenarioErrors> {
        read.filter(|_| self.errors.is_empty()).ok_or_else(|| ScenarioErrors::new(self.errors))
    }

    fn wrong_shape(&mut self, at: YamlPosition, expected: &str) {
        let help = yaml::hints::of_text(self.source.written(at), |_| true);
        self.add(at, Problem::WrongShape { expected: expected.to_owned() }, help);
    }

    /// Records a value that should be a list of such items.
    fn not_a_list(&mut self, at: YamlPosition, value: &YamlValue, item: Shape) {
        let hint = yaml::hints::of_text(self.source.written(at), |_| true);
        let help = match (value, item) {
            _ if !hint.is_empty() => hint.to_owned(),
            // Only the sides of a link are a list of names or lists.
            (YamlValue::Text(text), Shape::Either(Shape::Scalar, Shape::List(_))) if !text.contains(',') => {
                format!("write both sides in brackets, such as `[{text}, all]`")
            }
            (YamlValue::Text(text), Shape::Scalar | Shape::Either(Shape::Scalar, _)) => {
                let items: Vec<&str> = text.split(',').map(str::trim).collect();
                format!("write a list in brackets: `{items:?}`")
            }
            (YamlValue::Table(_), Shape::Either(Shape::Scalar, Shape::Table(_))) => {
                "write a list in brackets: `[{ ... }]`".to_owned()
            }
            _ => String::new(),
        };
        self.add(at, Problem::WrongShape { expected: "a list".to_owned() }, help);
    }

    /// Records a value that should be a table with these keys.
    fn not_a_table(&mut self, at: YamlPosition, value: &YamlValue, known: &[&str], example: &str) {
        let hint = yaml::hints::of_text(self.source.written(at), |key| known.contains(&key));
        let help = if hint.is_empty() { as_table(value, known, example) } else { hint.to_owned() };
        self.add(at, Problem::WrongShape { expected: "a table".to_owned() }, help);
    }
}

/// Defines tables with fixed keys. A key has the name of its field, or the one after `as`. Errors show the example after
/// `like`. Every field needs a doc comment, which becomes its description in the JSON Schema.
#[doc(hidden)]
#[macro_export]
macro_rules! tables {
    ($($(#[doc = $about:literal])+ $(#[derive($derive:ident)])? struct $name:ident $(like $example:literal)? {
        $($(#[doc = $doc:literal])+ $field:ident $(as $key:literal)?: $type:ty,)*
    })*) => {$(
        $(#[doc = $about])+
        #[derive(Debug $(, $derive)?)]
        pub struct $name {
            $($(#[doc = $doc])+ pub $field: $type,)*
        }

        const _: () = {
            use $crate::internal::{Fields, FromNode, KeyShape, Mistakes, Shape, TableShape, key};

            static TABLE: TableShape = TableShape {
                name: stringify!($name),
                description: concat!($($about),+),
                keys: &[$(KeyShape {
                    name: key!($field $($key)?),
                    description: concat!($($doc),+),
                    shape: <$type>::SHAPE,
                    is_required: <$type>::MISSING.is_none(),
                }),*],
            };

            impl FromNode for $name {
                const SHAPE: Shape = Shape::Table(|| &TABLE);

                fn read(node: $crate::internal::YamlNode, mistakes: &mut Mistakes<'_>) -> Option<Self> {
                    let mut fields =
                        Fields::of(node, &[$(key!($field $($key)?)),*], concat!($($example)?), mistakes)?;
                    $(let $field = fields.take(key!($field $($key)?), mistakes);)*
                    Some($name { $($field: $field?,)* })
                }
            }
        };
    )*};
}
pub use tables;

/// The name of a key in the file.
#[doc(hidden)]
#[macro_export]
macro_rules! key {
    ($field:ident) => {
        stringify!($field)
    };
    ($field:ident $key:literal) => {
        $key
    };
}
pub use key;

/// The YAML values that a type accepts.
#[derive(Clone, Copy, Debug)]
pub enum Shape {
    /// Any value.
    Any,
    /// Nothing, `~` or `null`.
    Empty,
    /// A string, number or boolean. All of them are read as text.
    Scalar,
    /// A list of such values.
    List(&'static Shape),
    /// A table of such values, with any keys.
    Map(&'static Shape),
    /// A table with fixed keys. The function lets a table contain itself.
    Table(fn() -> &'static TableShape),
    /// One of two shapes, which accept different kinds of values.
    Either(&'static Shape, &'static Shape),
}

/// A table with fixed keys.
#[derive(Debug)]
pub struct TableShape {
    /// The name of its Rust type.
    pub name: &'static str,
    pub description: &'static str,
    pub keys: &'static [KeyShape],
}

/// A key of a [`TableShape`].
#[derive(Debug)]
pub struct KeyShape {
    pub name: &'static str,
    pub description: &'static str,
    pub shape: Shape,
    pub is_required: bool,
}

/// Keys with this prefix are free for the author, for example for anchors, as in Compose files.
pub const EXTENSION_PREFIX: &str = "x-";

/// A type of the scenario file.
pub trait FromNode: Sized {
    /// What [`read`](Self::read) accepts.
    const SHAPE: Shape;
    /// Makes the value of a missing key. `None` if the key is required.
    const MISSING: Option<fn() -> Self> = None;

    /// Reads a value. `None` if it has the wrong type, which is recorded.
    fn read(node: YamlNode, mistakes: &mut Mistakes<'_>) -> Option<Self>;
}

impl FromNode for YamlNode {
    const SHAPE: Shape = Shape::Any;

    fn read(node: YamlNode, _mistakes: &mut Mistakes<'_>) -> Option<Self> {
        Some(node)
    }
}

impl FromNode for String {
    const SHAPE: Shape = Shape::Scalar;

    fn read(node: YamlNode, mistakes: &mut Mistakes<'_>) -> Option<Self> {
        if let YamlValue::Text(text) = node.value {
            return Some(text);
        }
        mistakes.wrong_shape(node.at, "a string");
        None
    }
}

impl<T: FromNode> FromNode for Spanned<T> {
    const SHAPE: Shape = T::SHAPE;

    fn read(node: YamlNode, mistakes: &mut Mistakes<'_>) -> Option<Self> {
        let at = node.at;
        Some(Spanned { value: T::read(node, mistakes)?, at })
    }
}

impl<T: FromNode> FromNode for Option<T> {
    const SHAPE: Shape = Shape::Either(&T::SHAPE, &Shape::Empty);
    const MISSING: Option<fn() -> Self> = Some(|| None);

    fn read(node: YamlNode, mistakes: &mut Mistakes<'_>) -> Option<Self> {
        if matches!(node.value, YamlValue::Empty) { Some(None) } else { T::read(node, mistakes).map(Some) }
    }
}

impl<T: FromNode> FromNode for Vec<T> {
    const SHAPE: Shape = Shape::Either(&Shape::List(&T::SHAPE), &Shape::Empty);
    const MISSING: Option<fn() -> Self> = Some(Vec::new);

    fn read(node: YamlNode, mistakes: &mut Mistakes<'_>) -> Option<Self> {
        let list = match node.value {
            YamlValue::List(list) => list,
            YamlValue::Empty => Vec::new(),
            YamlValue::Text(_) | YamlValue::Table(_) => {
                mistakes.not_a_list(node.at, &node.value, T::SHAPE);
                return None;
            }
        };
        // All items are read before the first wrong one ends it, so that all mistakes are found.
        let items: Vec<Option<T>> = list.into_iter().map(|item| T::read(item, mistakes)).collect();
        items.into_iter().collect()
    }
}

impl<V: FromNode> FromNode for NamedTable<V> {
    const SHAPE: Shape = Shape::Either(&Shape::Map(&V::SHAPE), &Shape::Empty);
    const MISSING: Option<fn() -> Self> = Some(|| NamedTable(Vec::new()));

    fn read(node: YamlNode, mistakes: &mut Mistakes<'_>) -> Option<Self> {
        let entries =
            if matches!(node.value, YamlValue::Empty) { Vec::new() } else { entries(node, mistakes)? };
        let read = |(key, value)| Some((key, V::read(value, mistakes)?));
        let entries: Vec<Option<_>> = entries.into_iter().map(read).collect();
        entries.into_iter().collect::<Option<_>>().map(NamedTable)
    }
}

impl<T: FromNode> FromNode for TextOrList<T> {
    const SHAPE: Shape = Shape::Either(&Shape::Scalar, &Shape::List(&T::SHAPE));

    fn read(node: YamlNode, mistakes: &mut Mistakes<'_>) -> Option<Self> {
        match node.value {
            YamlValue::Text(value) => Some(TextOrList::Text(Spanned { value, at: node.at })),
            YamlValue::List(_) => Spanned::read(node, mistakes).map(TextOrList::List),
            YamlValue::Empty | YamlValue::Table(_) => {
                mistakes.wrong_shape(node.at, "a string or a list");
                None
            }
        }
    }
}

impl<T: FromNode> FromNode for TextOrTable<T> {
    const SHAPE: Shape = Shape::Either(&Shape::Scalar, &T::SHAPE);

    fn read(node: YamlNode, mistakes: &mut Mistakes<'_>) -> Option<Self> {
        match node.value {
            YamlValue::Text(value) => Some(TextOrTable::Text(Spanned { value, at: node.at })),
            YamlValue::Table(_) => Spanned::read(node, mistakes).map(TextOrTable::Table),
            YamlValue::Empty | YamlValue::List(_) => {
                mistakes.wrong_shape(node.at, "a string or a table");
                None
            }
        }
    }
}

impl<L: FromNode, T: FromNode> FromNode for ListOrTable<L, T> {
    const SHAPE: Shape = Shape::Either(&Shape::List(&L::SHAPE), &T::SHAPE);

    fn read(node: YamlNode, mistakes: &mut Mistakes<'_>) -> Option<Self> {
        match node.value {
            YamlValue::List(_) => Vec::read(node, mistakes).map(ListOrTable::List),
            YamlValue::Table(_) => T::read(node, mistakes).map(ListOrTable::Table),
            YamlValue::Empty | YamlValue::Text(_) => {
                mistakes.wrong_shape(node.at, "a list or a table");
                None
            }
        }
    }
}

fn entries(node: YamlNode, mistakes: &mut Mistakes<'_>) -> Option<YamlEntries> {
    if let YamlValue::Table(entries) = node.value {
        return Some(entries);
    }
    mistakes.wrong_shape(node.at, "a table");
    None
}

/// How to write a value as the table that it should be: the fault `crash worker-1` as `{ crash: worker-1 }`. Otherwise the
/// example, if there is one.
fn as_table(value: &YamlValue, known: &[&str], example: &str) -> String {
    let is_fault = known.contains(&"crash");
    let text = if let YamlValue::Text(text) = value { text.as_str() } else { "" };
    let words: Vec<&str> =
        if is_fault && !text.contains(',') { text.split_whitespace().collect() } else { Vec::new() };
    match words[..] {
        [key, host] if LINK_FAULTS.contains(&key) => format!("write `{{ {key}: [{host}, all] }}`"),
        [key, host] if known.contains(&key) => format!("write `{{ {key}: {host} }}`"),
        _ if example.is_empty() => String::new(),
        _ => format!("for example `{example}`"),
    }
}

/// The entries of a table with fixed keys.
#[derive(Debug)]
pub struct Fields {
    entries: YamlEntries,
    /// The position at which a missing key is reported: the first key, or the table if it is empty. None if there is an
    /// unknown key, because that can be a misspelling of the missing one.
    at: Option<YamlPosition>,
    /// An example of the whole table, until an error has shown it. Empty if there is none.
    example: &'static str,
}

impl Fields {
    /// Records all unknown keys.
    pub fn of(
        node: YamlNode,
        known: &[&'static str],
        example: &'static str,
        mistakes: &mut Mistakes<'_>,
    ) -> Option<Self> {
        let table = node.at;
        let entries = match node.value {
            YamlValue::Table(entries) => entries,
            other @ (YamlValue::Empty | YamlValue::Text(_) | YamlValue::List(_)) => {
                mistakes.not_a_table(table, &other, known, example);
                return None;
            }
        };
        let mistakes_before = mistakes.errors.len();
        for (key, _) in &entries {
            if !known.contains(&key.value.as_str()) && !key.value.starts_with(EXTENSION_PREFIX) {
                let help = help_for_unknown_key(&key.value, known);
                mistakes.add(key.at, Problem::UnknownKey(key.value.clone()), help);
            }
        }
        let at = entries.first().map_or(table, |(key, _)| key.at);
        let is_all_known = mistakes.errors.len() == mistakes_before;
        Some(Fields { entries, at: is_all_known.then_some(at), example })
    }

    /// The value of a key. `None` if it is invalid, or missing although required; both are recorded.
    pub fn take<T: FromNode>(&mut self, key: &'static str, mistakes: &mut Mistakes<'_>) -> Option<T> {
        let found = self.entries.iter().position(|(found, _)| found.value == key);
        let value = match found {
            Some(index) => {
                let before = mistakes.errors.len();
                let value = T::read(self.entries.swap_remove(index).1, mistakes);
                if LINK_FAULTS.contains(&key) {
                    let unexplained =
                        mistakes.errors[before..].iter_mut().filter(|error| error.help.is_empty());
                    unexplained.for_each(|error| {
                        error.help = format!("name two sides, such as `{key}: [w3, all]`");
                    });
                }
                return value;
            }
            None => T::MISSING.map(|default| default()),
        };
        if let (None, Some(at)) = (&value, self.at) {
            let help = example(key, std::mem::take(&mut self.example));
            mistakes.add(at, Problem::MissingKey(key), help);
        }
        value
    }
}

/// The hint for a key that is not among the `known` keys of its table.
fn help_for_unknown_key(key: &str, known: &[&'static str]) -> String {
    if key.starts_with("//") {
        "comments begin with `#`".to_owned()
    } else if key.contains([' ', '=', '/', '"']) {
        "if this belongs to the text before it, put that text in quotes".to_owned()
    } else if known.contains(&"at") && key.starts_with(|c: char| c.is_ascii_digit()) {
        format!("a time needs its own key: `at: {key}`")
    } else if let Some(word) = key_for_synonym(key, known) {
        format!("use `{word}`")
    } else {
        super::unknown_keys::help(key, known)
            .unwrap_or_else(|| suggest::help(key, known.iter().copied(), "valid keys"))
    }
}

/// The key of which a word is a synonym.
fn key_for_synonym(word: &str, known: &[&'static str]) -> Option<&'static str> {
    const WORDS: [(&str, &[&str]); 8] = [
        ("for", &["duration", "lasts", "length"]),
        ("at", &["time", "when", "after"]),
        ("docker", &["command", "cmd", "run", "exec"]),
        ("cut", &["partition", "disconnect", "isolate"]),
        ("crash", &["power_off", "fail"]),
        ("stop", &["shutdown"]),
        ("freeze", &["pause", "suspend"]),
        ("to", &["target", "url", "service"]),
    ];
    let found = WORDS.iter().find(|(key, words)| known.contains(key) && words.contains(&word));
    found.map(|(key, _)| *key)
}

/// The faults of links, which have two sides.
const LINK_FAULTS: [&str; 6] = ["cut", "heal", "slow", "loss", "block", "gossip_loss"];

/// An example for a missing key, or of the whole table.
fn example(key: &str, table: &str) -> String {
    let hint = match key {
        "name" if table.is_empty() => "add a name, such as `name: worker-failure`",
        "cluster" => "add a cluster, such as `cluster: { managers: 3, workers: 3 }`",
        "at" => "add a time, such as `at: 30s`",
        "between" => "add the two zones of the link, such as `between: [az1, az2]`",
        _ if table.is_empty() => "",
        _ => return format!("for example `{table}`"),
    };
    hint.to_owned()
}
