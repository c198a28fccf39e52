//! A YAML file that can be changed and written again. Each value remembers its first line.
use scenarios::parse::tree;
use scenarios::source::SourceText;
use scenarios::yaml::{YamlNode, YamlValue};
use serde_json::Value;

#[derive(Clone, Debug, Default)]
pub(super) struct Node {
    /// The line of its key, or its own if it has none. 0 for a new value.
    pub(super) line: usize,
    pub(super) content: Content,
}

#[derive(Clone, Debug, Default)]
pub(super) enum Content {
    #[default]
    Empty,
    /// A number, a boolean or a word without quotes.
    Plain(String),
    Text(String),
    /// The text of a `|` or `>` block, and its first line.
    Block(String, usize),
    List(Vec<Node>),
    Table(Vec<(String, Node)>),
}

impl Node {
    /// Reads a text. `line_of` gives the line in its file for each of its lines.
    pub(super) fn read(text: &str, line_of: &dyn Fn(usize) -> usize) -> Node {
        let root = tree(text, &SourceText::new("", text)).unwrap_or_else(|errors| panic!("{errors}"));
        Node::of(&root, root.at.line, text, line_of)
    }

    fn of(node: &YamlNode, line: usize, text: &str, line_of: &dyn Fn(usize) -> usize) -> Node {
        let is_word = |value: &str| value.chars().all(|c| c.is_ascii_alphanumeric() || c == '.');
        let is_folded = || text.lines().nth(line.wrapping_sub(1)).is_some_and(|key| key.ends_with(": >"));
        let content = match &node.value {
            YamlValue::Empty => Content::Empty,
            YamlValue::Text(value) if node.at.is_block => {
                let value = value.trim_start_matches('\n');
                let first = value.lines().next().unwrap_or_default().trim();
                let row_after =
                    |skipped| Some(skipped + text.lines().skip(skipped).position(|row| row.trim() == first)?);
                // The text of an alias is above its key.
                let row = row_after(line).or_else(|| row_after(0)).unwrap_or(line);
                Content::Block(value.to_owned(), line_of(row + 1))
            }
            YamlValue::Text(value) if is_folded() => Content::Block(value.clone(), line_of(line + 1)),
            YamlValue::Text(value) if is_word(value) && !text[node.at.bytes.0..].starts_with(['"', '\'']) => {
                Content::Plain(value.clone())
            }
            YamlValue::Text(value) => Content::Text(value.clone()),
            YamlValue::List(items) => {
                let line = |item: &YamlNode| item.at.line - usize::from(item.at.is_block);
                Content::List(items.iter().map(|item| Node::of(item, line(item), text, line_of)).collect())
            }
            YamlValue::Table(entries) => {
                let entries =
                    entries.iter().map(|(key, value)| (key, Node::of(value, key.at.line, text, line_of)));
                Content::Table(entries.map(|(key, value)| (key.value.clone(), value)).collect())
            }
        };
        Node { line: line_of(line), content }
    }

    pub(super) fn text(&self) -> &str {
        match &self.content {
            Content::Plain(text) | Content::Text(text) | Content::Block(text, _) => text,
            Content::Empty | Content::List(_) | Content::Table(_) => "",
        }
    }

    /// The keys of a table, or the indices of a list, each with its value.
    pub(super) fn children(&self) -> Vec<(String, &Node)> {
        match &self.content {
            Content::Table(entries) => entries.iter().map(|(key, value)| (key.clone(), value)).collect(),
            Content::List(items) => {
                items.iter().enumerate().map(|(index, item)| (index.to_string(), item)).collect()
            }
            Content::Empty | Content::Plain(_) | Content::Text(_) | Content::Block(..) => Vec::new(),
        }
    }

    pub(super) fn get(&self, path: &[String]) -> Option<&Node> {
        let Some((key, rest)) = path.split_first() else { return Some(self) };
        self.children().into_iter().find(|(name, _)| name == key)?.1.get(rest)
    }

    /// The paths that match a pattern such as `timeline.*.traffic`.
    pub(super) fn find(&self, pattern: &str) -> Vec<Vec<String>> {
        let mut paths = vec![Vec::new()];
        for part in pattern.split_terminator('.') {
            let mut longer = Vec::new();
            for path in &paths {
                let keys = self.get(path).expect("it was found").children().into_iter().map(|(key, _)| key);
                longer.extend(
                    keys.filter(|key| part == "*" || key == part).map(|key| [&path[..], &[key]].concat()),
                );
            }
            paths = longer;
        }
        paths
    }

    /// The value at a path, which is created if it is missing.
    pub(super) fn at(&mut self, path: &[String]) -> &mut Node {
        let Some((key, rest)) = path.split_first() else { return self };
        if matches!(self.content, Content::Empty) {
            self.content = Content::Table(Vec::new());
        }
        match &mut self.content {
            Content::List(items) => items[key.parse::<usize>().expect("it is an index")].at(rest),
            Content::Table(entries) => {
                let index = entries.iter().position(|(name, _)| name == key).unwrap_or_else(|| {
                    entries.push((key.clone(), Node::default()));
                    entries.len() - 1
                });
                entries[index].1.at(rest)
            }
            scalar @ (Content::Empty | Content::Plain(_) | Content::Text(_) | Content::Block(..)) => {
                panic!("{scalar:?} has no key {key}")
            }
        }
    }

    /// As YAML in block style.
    pub(super) fn written(&self, indent: &str) -> String {
        let inner = format!("{indent}  ");
        match &self.content {
            Content::Empty => "\n".to_owned(),
            Content::Plain(text) => format!(" {text}\n"),
            Content::Text(text) => format!(" {}\n", Value::from(text.as_str())),
            Content::Block(text, _) => {
                text.lines().fold(" |\n".to_owned(), |all, row| all + indent + row + "\n")
            }
            Content::List(items) if items.is_empty() => " []\n".to_owned(),
            Content::List(items) => {
                items.iter().fold("\n".to_owned(), |all, item| all + indent + "-" + &item.written(&inner))
            }
            Content::Table(entries) if entries.is_empty() => " {}\n".to_owned(),
            Content::Table(entries) => entries.iter().fold("\n".to_owned(), |all, (key, value)| {
                format!("{all}{indent}{}:{}", Value::from(key.as_str()), value.written(&inner))
            }),
        }
    }
}
