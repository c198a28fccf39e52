//! Parts that the client reads or merges in a way of their own.
use std::collections::BTreeMap;

use super::part::{Part, Reader};
use super::{Build, FileReference, Mount, Port, short};
use crate::printer;
use crate::units;
use crate::value::{Entries, Key, Node, Path, Value};

/// An amount of memory or storage.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(crate) struct Bytes(pub(crate) i64);

impl Part for Bytes {
    fn read(node: &Node, path: &Path<'_>, reader: &mut Reader<'_>) -> Self {
        units::size(&node.value.to_string()).map(Bytes).unwrap_or_else(|error| {
            reader.reject(node, path, &error.to_string());
            Bytes::default()
        })
    }

    fn print(&self) -> Value {
        Value::Text(self.0.to_string())
    }
}

/// A number for which zero is the same as none.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(crate) struct Count(pub(crate) u64);

impl Part for Count {
    fn read(node: &Node, path: &Path<'_>, reader: &mut Reader<'_>) -> Self {
        Count(u64::read(node, path, reader))
    }

    fn print(&self) -> Value {
        self.0.print()
    }
}

/// The address in the short form of a port. The client drops it, so it is neither a key nor printed.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct HostAddress(pub(crate) String);

impl Part for HostAddress {
    fn read(_: &Node, _: &Path<'_>, _: &mut Reader<'_>) -> Self {
        HostAddress::default()
    }

    fn is_empty(&self) -> bool {
        true
    }

    fn print(&self) -> Value {
        Value::Null
    }
}

/// Labels, options and the like: a map, or a list of `NAME=value`.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Pairs(pub(crate) BTreeMap<String, String>);

impl Part for Pairs {
    fn read(node: &Node, path: &Path<'_>, reader: &mut Reader<'_>) -> Self {
        let Environment(pairs) = Environment::read(node, path, reader);
        Pairs(pairs.into_iter().map(|(name, value)| (name, value.unwrap_or_default())).collect())
    }

    fn merge_with(&mut self, later: Self) {
        self.0.extend(later.0);
    }

    fn print(&self) -> Value {
        self.0.print()
    }
}

/// Environment variables: a map, or a list of `NAME=value` and `NAME`.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Environment(pub(crate) BTreeMap<String, Option<String>>);

impl Part for Environment {
    fn read(node: &Node, path: &Path<'_>, reader: &mut Reader<'_>) -> Self {
        let text = |value: &Value| (*value != Value::Null).then(|| value.to_string());
        if let Value::List(_) = &node.value {
            let texts = Vec::<String>::read(node, path, reader);
            let pair = |text: &String| match text.split_once('=') {
                Some((name, value)) => (name.to_owned(), Some(value.to_owned())),
                None => (text.clone(), None),
            };
            return Environment(texts.iter().map(pair).collect());
        }
        let entries = if reader.expects_map(node, path) { node.entries() } else { &[] };
        Environment(entries.iter().map(|(key, node)| (key.text.clone(), text(&node.value))).collect())
    }

    /// A later value replaces an earlier one, unless only the later one is empty.
    fn merge_with(&mut self, later: Self) {
        for (name, later) in later.0 {
            let earlier = self.0.entry(name).or_default();
            let is_set = |value: &Option<String>| value.as_ref().is_some_and(|value| !value.is_empty());
            if !is_set(earlier) || is_set(&later) {
                *earlier = later;
            }
        }
    }

    fn print(&self) -> Value {
        self.0.print()
    }
}

/// Extension keys (`x-`). The client passes them through.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Extensions(pub(crate) Entries);

impl Part for Extensions {
    fn read(node: &Node, _: &Path<'_>, _: &mut Reader<'_>) -> Self {
        let is_extension = |key: &str| key.starts_with("x-") && key != "x-cluster-spec";
        Extensions(node.entries().iter().filter(|(key, _)| is_extension(&key.text)).cloned().collect())
    }

    fn merge_with(&mut self, later: Self) {
        merge_entries(&mut self.0, later.0);
    }

    fn print(&self) -> Value {
        Value::Map(self.0.clone())
    }

    fn read_key(map: &Node, _: &str, path: &Path<'_>, reader: &mut Reader<'_>) -> Self {
        Self::read(map, path, reader)
    }

    fn print_key(&self, _: &str, entries: &mut Entries) {
        entries.extend(printer::sorted(self.0.clone()));
    }
}

/// Maps are merged and lists appended; anything else is replaced.
fn merge_entries(earlier: &mut Entries, later: Entries) {
    for (key, later) in later {
        let Some((_, node)) = earlier.iter_mut().find(|(earlier_key, _)| earlier_key.text == key.text) else {
            earlier.push((key, later));
            continue;
        };
        match (&mut node.value, later.value) {
            (Value::Map(earlier), Value::Map(later)) => merge_entries(earlier, later),
            (Value::List(earlier), Value::List(later)) => earlier.extend(later),
            (earlier, later) => *earlier = later,
        }
    }
}

/// The key `external`: true, false, or a map with its name.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct External {
    pub(crate) is_external: bool,
    /// The deprecated `external.name`.
    pub(crate) name: String,
}

impl Part for External {
    fn read(node: &Node, path: &Path<'_>, reader: &mut Reader<'_>) -> Self {
        match node.is_map() {
            true => External { is_external: true, name: String::read_key(node, "name", path, reader) },
            false => External { is_external: bool::read(node, path, reader), name: String::new() },
        }
    }

    fn print(&self) -> Value {
        Value::Bool(self.is_external)
    }
}

/// The key `build`: its options, or only the build context.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct BuildOrContext(pub(crate) Build);

impl Part for BuildOrContext {
    fn read(node: &Node, path: &Path<'_>, reader: &mut Reader<'_>) -> Self {
        BuildOrContext(match node.text() {
            Some(context) => Build { context: context.to_owned(), ..Build::default() },
            None => Build::read(node, path, reader),
        })
    }

    fn merge_with(&mut self, later: Self) {
        self.0.merge_with(later.0);
    }

    fn print(&self) -> Value {
        self.0.print()
    }
}

/// Lists of strings with a short form of their own. `later` says if a later list is appended or replaces the first.
macro_rules! text_lists {
    ($($(#[$doc:meta])* $name:ident: $read:ident, $merge:ident;)*) => {$(
        $(#[$doc])*
        #[derive(Clone, Debug, Default, PartialEq)]
        pub(crate) struct $name(pub(crate) Vec<String>);

        impl Part for $name {
            fn read(node: &Node, path: &Path<'_>, reader: &mut Reader<'_>) -> Self {
                $name($read(node, path, reader))
            }

            fn merge_with(&mut self, later: Self) {
                $merge(&mut self.0, later.0);
            }

            fn print(&self) -> Value {
                self.0.print()
            }
        }
    )*};
}

text_lists! {
    /// A command line, in one string or in words.
    Command: read_command, replace;
    /// The test of a healthcheck, in one string for a shell or in words.
    Test: read_test, append;
    /// Ports as strings or numbers.
    Exposed: read_exposed, append;
    /// Extra hosts, as `NAME:ADDRESS`.
    Hosts: read_hosts, append;
}

fn append(earlier: &mut Vec<String>, later: Vec<String>) {
    earlier.extend(later);
}

fn replace(earlier: &mut Vec<String>, later: Vec<String>) {
    if !later.is_empty() {
        *earlier = later;
    }
}

fn read_command(node: &Node, path: &Path<'_>, reader: &mut Reader<'_>) -> Vec<String> {
    let Some(text) = node.text() else { return Vec::read(node, path, reader) };
    short::words(text).unwrap_or_else(|problem| {
        reader.reject(node, path, problem);
        Vec::new()
    })
}

fn read_test(node: &Node, path: &Path<'_>, reader: &mut Reader<'_>) -> Vec<String> {
    match node.text() {
        Some(text) => vec!["CMD-SHELL".to_owned(), text.to_owned()],
        None => Vec::read(node, path, reader),
    }
}

fn read_exposed(node: &Node, _: &Path<'_>, _: &mut Reader<'_>) -> Vec<String> {
    node.items().iter().map(|item| item.value.to_string()).collect()
}

fn read_hosts(node: &Node, _: &Path<'_>, _: &mut Reader<'_>) -> Vec<String> {
    // One of the two is empty.
    let entries = node.entries().iter().filter(|(_, node)| node.value != Value::Null);
    let mut hosts: Vec<(String, String)> =
        entries.map(|(key, node)| (key.text.clone(), node.value.to_string())).collect();
    hosts.sort();
    let texts = node.items().iter().map(|item| item.value.to_string());
    hosts.extend(texts.filter_map(|text| text.split_once('=').or(text.split_once(':')).map(owned)));
    let bare = |address: &str| {
        let inner = address.strip_prefix('[').and_then(|rest| rest.strip_suffix(']'));
        inner.filter(|inner| !inner.is_empty()).unwrap_or(address).to_owned()
    };
    hosts.iter().map(|(name, address)| format!("{name}:{}", bare(address))).collect()
}

fn owned((first, second): (&str, &str)) -> (String, String) {
    (first.to_owned(), second.to_owned())
}

/// A ulimit.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(crate) struct Ulimit {
    pub(crate) soft: i64,
    pub(crate) hard: i64,
    is_single: bool,
}

impl Part for Ulimit {
    fn read(node: &Node, path: &Path<'_>, reader: &mut Reader<'_>) -> Self {
        if node.is_map() {
            let mut limit = |key| i64::read_key(node, key, path, reader);
            return Ulimit { soft: limit("soft"), hard: limit("hard"), is_single: false };
        }
        if !matches!(node.value, Value::Int(_)) {
            reader.reject(node, path, &format!("invalid type {} for ulimits", node.value.go_type()));
            return Ulimit::default();
        }
        let limit = i64::read(node, path, reader);
        Ulimit { soft: limit, hard: limit, is_single: limit != 0 }
    }

    fn merge_with(&mut self, later: Self) {
        *self = later;
    }

    fn print(&self) -> Value {
        if self.is_single {
            return self.soft.print();
        }
        let mut entries = Vec::new();
        self.soft.print_key("soft", &mut entries);
        self.hard.print_key("hard", &mut entries);
        Value::Map(entries)
    }
}

/// A discrete generic resource.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct DiscreteResource {
    pub(crate) kind: String,
    pub(crate) value: i64,
}

impl Part for DiscreteResource {
    fn read(node: &Node, path: &Path<'_>, reader: &mut Reader<'_>) -> Self {
        DiscreteResource {
            kind: String::read_key(node, "kind", path, reader),
            value: i64::read_key(node, "value", path, reader),
        }
    }

    fn print(&self) -> Value {
        let entry = |key, value: Value| (Key::from(key), Node::from(value));
        Value::Map(vec![entry("kind", self.kind.print()), entry("value", self.value.print())])
    }
}

/// A list whose items have a key. If a later file has the same service, items with equal keys are merged into the last,
/// and the list is sorted.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Keyed<T>(pub(crate) Vec<T>);

/// An item of a [`Keyed`] list.
pub(crate) trait Item: Part {
    type Key: Ord;

    fn key(&self) -> Self::Key;

    /// Reads the short form.
    fn read_short(node: &Node, path: &Path<'_>, reader: &mut Reader<'_>) -> Vec<Self>;
}

impl<T> Default for Keyed<T> {
    fn default() -> Self {
        Keyed(Vec::new())
    }
}

impl<T: Item> Part for Keyed<T> {
    fn read(node: &Node, path: &Path<'_>, reader: &mut Reader<'_>) -> Self {
        let read = |(index, item): (usize, &Node)| match item.is_map() {
            true => vec![T::read(item, &path.item(index), reader)],
            false => T::read_short(item, &path.item(index), reader),
        };
        Keyed(node.items().iter().enumerate().flat_map(read).collect())
    }

    fn merge_with(&mut self, later: Self) {
        if self.0.is_empty() {
            *self = later;
            return;
        }
        let items = self.0.drain(..).chain(later.0);
        let items: BTreeMap<T::Key, T> = items.map(|item| (item.key(), item)).collect();
        self.0 = items.into_values().collect();
    }

    fn print(&self) -> Value {
        self.0.print()
    }
}

impl Item for FileReference {
    type Key = String;

    fn key(&self) -> String {
        self.source.clone()
    }

    fn read_short(node: &Node, path: &Path<'_>, reader: &mut Reader<'_>) -> Vec<Self> {
        vec![FileReference { source: String::read(node, path, reader), ..FileReference::default() }]
    }
}

impl Item for Mount {
    type Key = String;

    fn key(&self) -> String {
        self.target.clone()
    }

    fn read_short(node: &Node, path: &Path<'_>, reader: &mut Reader<'_>) -> Vec<Self> {
        let text = String::read(node, path, reader);
        let mount = short::mount(&text).unwrap_or_else(|problem| {
            reader.reject(node, path, &problem);
            Mount::default()
        });
        vec![mount]
    }
}

impl Item for Port {
    type Key = u32;

    fn key(&self) -> u32 {
        self.published
    }

    fn read_short(node: &Node, path: &Path<'_>, reader: &mut Reader<'_>) -> Vec<Self> {
        let is_readable = matches!(node.value, Value::Text(_) | Value::Int(_));
        match short::ports(&node.value.to_string(), reader.warnings).filter(|_| is_readable) {
            Some(ports) => ports,
            None => {
                let list = if let Path::Item(list, _) = path { list } else { path };
                reader.reject(node, list, &format!("invalid type {} for port", node.value.go_type()));
                Vec::new()
            }
        }
    }
}
