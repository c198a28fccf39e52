//! Converts the values of a YAML document into the types of a scenario file, and records every value of the wrong type.
pub use super::fields::Fields;
use crate::error::{Problem, ScenarioError, ScenarioErrors};
use crate::source::SourceText;
use crate::yaml::{self, Spanned, YamlEntries, YamlNode, YamlPosition, YamlValue};

/// A scalar as written, with its position.
pub type YamlText = Spanned<String>;

/// A scalar, or a list of `T`.
#[derive(Debug)]
pub enum TextOrList<T> {
    /// The scalar.
    Text(YamlText),
    /// The list.
    List(Spanned<Vec<T>>),
}

/// A scalar, or a table that is a `T`.
#[derive(Debug)]
pub enum TextOrTable<T> {
    /// The scalar.
    Text(YamlText),
    /// The table.
    Table(Spanned<T>),
}

/// A list of `L`, or a table that is a `T`.
#[derive(Debug)]
pub enum ListOrTable<L, T> {
    /// The list.
    List(Vec<L>),
    /// The table.
    Table(T),
}

/// A table whose keys are names, in the order of the file.
#[derive(Debug)]
pub struct NamedTable<V>(pub Vec<(YamlText, V)>);

impl<T> TextOrList<T> {
    /// Where the value is in its file.
    pub fn at(&self) -> YamlPosition {
        match self {
            TextOrList::Text(text) => text.at,
            TextOrList::List(list) => list.at,
        }
    }
}

impl<T> TextOrTable<T> {
    /// Where the value is in its file.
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
    pub(super) source: &'a SourceText<'a>,
    /// The errors so far.
    pub errors: Vec<ScenarioError>,
    /// What holds the table that is being read. None for an item of a list, and for an entry with a free name.
    pub(super) outer: Option<Outer>,
}

/// A table, and its key whose value is another table.
#[derive(Clone, Copy, Debug)]
pub(super) struct Outer {
    pub(super) table: &'static TableShape,
    pub(super) key: &'static str,
}

impl<'a> Mistakes<'a> {
    /// No errors yet.
    pub fn new(source: &'a SourceText<'a>) -> Self {
        Mistakes { source, errors: Vec::new(), outer: None }
    }

    /// Notes an error, with the way to fix it.
    pub fn add(&mut self, at: YamlPosition, problem: Problem, help: impl Into<String>) {
        self.errors.push(ScenarioError::new(self.source.location(at, ""), problem, help.into()));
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
            (YamlValue::Text(text), Shape::Scalar | Shape::Either(Shape::Scalar, _)) => {
                let items: Vec<&str> = text.split(',').map(str::trim).collect();
                format!("write a list in brackets: `{items:?}`")
            }
            (YamlValue::Table(_), Shape::Either(Shape::Scalar, Shape::Table(_))) => {
                "write a list in brackets: `[{ ... }]`".to_owned()
            }
            _ => "begin each item with `- ` on a line of its own, or put the items in brackets".to_owned(),
        };
        self.add(at, Problem::WrongShape { expected: "a list".to_owned() }, help);
    }
}

/// Defines tables with fixed keys. A key has the name of its field, or the one after `as`. Errors show the example after
/// `like`. Every field needs a doc comment, which becomes its description in the JSON Schema.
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
            use $crate::file::shapes::{Fields, FromNode, KeyShape, Mistakes, Shape, TableShape, key};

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

                fn read(node: $crate::yaml::YamlNode, mistakes: &mut Mistakes<'_>) -> Option<Self> {
                    let mut fields = Fields::of(node, &TABLE, concat!($($example)?), mistakes)?;
                    $(let $field = fields.take(key!($field $($key)?), mistakes);)*
                    Some($name { $($field: $field?,)* })
                }
            }
        };
    )*};
}
pub use tables;

/// The name of a key in the file.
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

impl Shape {
    /// The table with fixed keys that a value of this shape can be.
    pub(super) fn table(self) -> Option<&'static TableShape> {
        match self {
            Shape::Table(table) => Some(table()),
            Shape::Either(first, second) => first.table().or_else(|| second.table()),
            Shape::Any | Shape::Empty | Shape::Scalar | Shape::List(_) | Shape::Map(_) => None,
        }
    }
}

/// A table with fixed keys.
#[derive(Debug)]
pub struct TableShape {
    /// The name of its Rust type.
    pub name: &'static str,
    /// What it means, as the schema and the reference say it.
    pub description: &'static str,
    /// Its keys, in the order of the reference.
    pub keys: &'static [KeyShape],
}

impl TableShape {
    /// True if this is the table of that shape.
    pub(super) fn is(&self, shape: Shape) -> bool {
        shape.table().is_some_and(|table| std::ptr::eq(table, self))
    }

    pub(super) fn key(&self, name: &str) -> Option<&'static KeyShape> {
        self.keys.iter().find(|key| key.name == name)
    }

    /// The names of all keys.
    pub(super) fn names(&self) -> Vec<&'static str> {
        self.keys.iter().map(|key| key.name).collect()
    }
}

/// A key of a [`TableShape`].
#[derive(Debug)]
pub struct KeyShape {
    /// As a file spells it.
    pub name: &'static str,
    /// What it means, as the schema and the reference say it.
    pub description: &'static str,
    /// What its value may be.
    pub shape: Shape,
    /// True if its table must have it.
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
    let hint = yaml::hints::of_text(mistakes.source.written(node.at), |_| true);
    let help = if hint.is_empty() { "each name is a key with a value: `{ NAME: ... }`" } else { hint };
    mistakes.add(node.at, Problem::WrongShape { expected: "a table".to_owned() }, help);
    None
}
