//! Lets a reader that lacks the variables of the real client put other values in their place.
use crate::interpolate::{self, Variables};
use crate::value::{Node, Sources, Value};

/// Chooses values for what is unknown, for [`Stack::read_with`](crate::Stack::read_with).
pub trait Placeholders {
    /// The value of a variable that is unset and has no default. `text` is the value that names it.
    fn variable(&self, name: &str, text: &str) -> String;

    /// A value whose variables are replaced, in a form that is valid in its place. None if it has no placeholders.
    fn fit(&self, place: &Place<'_>, text: &str) -> Option<String>;
}

/// Where a value stands in the files of a stack.
pub struct Place<'a> {
    /// The keys that lead to it, with `[]` for an item of a list.
    pub keys: &'a [String],
    /// The value of `type` beside it, as in the long syntax of mounts.
    pub kind: Option<&'a str>,
    sources: &'a Sources,
}

impl Place<'_> {
    /// The keys of a top-level section such as `networks`, in all files.
    pub fn declared(&self, section: &str) -> impl Iterator<Item = &str> {
        let sections = self.sources.iter().filter_map(move |(_, root)| root.get(section));
        sections.flat_map(Node::entries).map(|(key, _)| key.text.as_str())
    }
}

/// Puts placeholders into a file before it is interpolated.
pub(crate) struct Filler<'a> {
    pub(crate) placeholders: &'a dyn Placeholders,
    pub(crate) variables: Variables<'a>,
    pub(crate) sources: &'a Sources,
}

impl Filler<'_> {
    pub(crate) fn fill(&self, node: &mut Node, keys: &mut Vec<String>, kind: Option<&str>) {
        if node.odd_key().is_some() {
            return;
        }
        let own_kind = node.get("type").and_then(Node::text).map(str::to_owned);
        let mut below = |key: &str, node: &mut Node| {
            keys.push(key.to_owned());
            self.fill(node, keys, own_kind.as_deref());
            keys.pop();
        };
        match &mut node.value {
            Value::List(items) => items.iter_mut().for_each(|item| below("[]", item)),
            Value::Map(entries) => entries.iter_mut().for_each(|(key, node)| below(&key.text, node)),
            Value::Text(text) => {
                if let Some(value) = self.value(text, &Place { keys, kind, sources: self.sources }) {
                    node.value = value;
                }
            }
            Value::Null | Value::Bool(_) | Value::Int(_) | Value::Float(_) | Value::Time(_) => {}
        }
    }

    /// The value of a text, with placeholders for unset variables. None leaves the text to the interpolation, which also
    /// reports its mistakes.
    fn value(&self, text: &str, place: &Place<'_>) -> Option<Value> {
        let unset = |name: &str| Some(self.placeholders.variable(name, text));
        let replaced = interpolate::substitute(text, self.variables, &unset).ok()?;
        let fitted = self.placeholders.fit(place, &replaced)?;
        interpolate::cast(fitted.replace('$', "$$"), &place.keys.join(".")).ok()
    }
}
