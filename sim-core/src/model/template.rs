//! The templates in host names, variables and mounts: `{{.Service.Name}}-{{.Task.Slot}}` (spec networking 9.1).
//!
//! They are those of Go's `text/template`, with the errors that it prints. Only values, `index` and `join` are
//! simulated. Whatever else Go understands is an error of the scenario file, see [`check`].
use std::fmt;

use super::spec::Labels;

/// The functions and keywords that Go knows and the simulator does not.
const NOT_SIMULATED: [&str; 30] = [
    "and", "block", "break", "call", "continue", "define", "else", "end", "eq", "false", "ge", "gt", "html",
    "if", "js", "le", "len", "lt", "ne", "nil", "not", "or", "print", "printf", "println", "range", "slice",
    "template", "true", "with",
];

/// What a template can name.
#[derive(Clone, Copy, Debug)]
pub struct TemplateValues<'a> {
    /// `.Service.ID`
    pub service_id: &'a str,
    /// `.Service.Name`
    pub service_name: &'a str,
    /// `.Service.Labels`
    pub service_labels: &'a Labels,
    /// `.Node.ID`
    pub node_id: &'a str,
    /// `.Node.Hostname`
    pub node_hostname: &'a str,
    /// `.Node.Platform.Architecture`
    pub architecture: &'a str,
    /// `.Node.Platform.OS`
    pub os: &'a str,
    /// `.Task.ID`
    pub task_id: &'a str,
    /// `.Task.Name`
    pub task_name: &'a str,
    /// `.Task.Slot`: the node's id in a global service.
    pub task_slot: &'a str,
}

/// An error in a template.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum TemplateError {
    /// Go refuses it, with this text.
    Refused(String),
    /// Go accepts it, but the simulator does not know this part.
    NotSimulated(String),
}

impl fmt::Display for TemplateError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            TemplateError::Refused(text) => f.write_str(text),
            TemplateError::NotSimulated(part) => {
                write!(f, "only values, `index` and `join` are simulated in a template, not `{part}`")
            }
        }
    }
}

/// A part of an action, with its position in the template.
#[derive(Clone, Copy, Debug)]
enum Word<'a> {
    /// `.Service.Name`
    Path(&'a str, usize),
    /// `"text"`, without escapes.
    Text(&'a str),
    /// `index`
    Name(&'a str),
}

/// What a word stands for.
#[derive(Clone, Copy)]
enum Value<'a> {
    Text(&'a str),
    Labels(&'a Labels),
    Struct(&'static str),
}

/// True if the text contains a template.
#[must_use]
pub fn is_template(text: &str) -> bool {
    text.contains("{{")
}

/// Checks that the simulator knows all parts of a template. Errors that Go reports are left to the managers.
///
/// # Errors
/// If it does not.
pub fn check(text: &str) -> Result<(), TemplateError> {
    let labels = Labels::new();
    match expand(text, &TemplateValues::same("", &labels)) {
        Err(error @ TemplateError::NotSimulated(_)) => Err(error),
        Ok(_) | Err(TemplateError::Refused(_)) => Ok(()),
    }
}

impl<'a> TemplateValues<'a> {
    /// Values that give `text` for every placeholder except the labels.
    #[must_use]
    pub fn same(text: &'a str, service_labels: &'a Labels) -> Self {
        TemplateValues {
            service_id: text,
            service_name: text,
            service_labels,
            node_id: text,
            node_hostname: text,
            architecture: text,
            os: text,
            task_id: text,
            task_name: text,
            task_slot: text,
        }
    }

    /// The value of `.Service.Name` and the like. The error names the first field that does not exist, and the type that
    /// should have it.
    fn value(&self, path: &str) -> Result<Value<'a>, String> {
        const PLATFORM: &str = "template.Platform";
        const SERVICE: &str = "struct { ID string; Name string; Labels map[string]string }";
        const NODE: &str = "struct { ID string; Hostname string; Platform template.Platform }";
        const TASK: &str = "struct { ID string; Name string; Slot string }";
        let mut value = Value::Struct("*template.Context");
        for field in path.split('.').skip(1) {
            value = match (value, field) {
                (Value::Struct("*template.Context"), "Service") => Value::Struct(SERVICE),
                (Value::Struct("*template.Context"), "Node") => Value::Struct(NODE),
                (Value::Struct("*template.Context"), "Task") => Value::Struct(TASK),
                (Value::Struct(SERVICE), "ID") => Value::Text(self.service_id),
                (Value::Struct(SERVICE), "Name") => Value::Text(self.service_name),
                (Value::Struct(SERVICE), "Labels") => Value::Labels(self.service_labels),
                (Value::Struct(NODE), "ID") => Value::Text(self.node_id),
                (Value::Struct(NODE), "Hostname") => Value::Text(self.node_hostname),
                (Value::Struct(NODE), "Platform") => Value::Struct(PLATFORM),
                (Value::Struct(PLATFORM), "Architecture") => Value::Text(self.architecture),
                (Value::Struct(PLATFORM), "OS") => Value::Text(self.os),
                (Value::Struct(TASK), "ID") => Value::Text(self.task_id),
                (Value::Struct(TASK), "Name") => Value::Text(self.task_name),
                (Value::Struct(TASK), "Slot") => Value::Text(self.task_slot),
                (Value::Labels(labels), key) => match labels.get(key) {
                    Some(value) => Value::Text(value),
                    None => return Err(format!("map has no entry for key {key:?}")),
                },
                (Value::Struct(kind), field) => {
                    return Err(format!("can't evaluate field {field} in type {kind}"));
                }
                (Value::Text(_), field) => {
                    return Err(format!("can't evaluate field {field} in type string"));
                }
            };
        }
        Ok(value)
    }

    fn text_of(&self, word: Word<'a>, action: &str) -> Result<&'a str, TemplateError> {
        let unknown = || TemplateError::NotSimulated(action.trim().to_owned());
        match word {
            Word::Text(text) => Ok(text),
            Word::Name(_) => Err(unknown()),
            Word::Path(path, at) => match self.value(path) {
                Ok(Value::Text(text)) => Ok(text),
                Ok(Value::Labels(_) | Value::Struct(_)) => Err(unknown()),
                Err(reason) => Err(TemplateError::Refused(format!(
                    "template: expansion:1:{at}: executing \"expansion\" at <{path}>: {reason}"
                ))),
            },
        }
    }

    /// The text that an action is replaced with.
    fn run(&self, action: &'a str, at: usize) -> Result<String, TemplateError> {
        let unknown = || TemplateError::NotSimulated(action.trim().to_owned());
        let words = words(action, at)?;
        match *words {
            [] => Err(TemplateError::Refused("template: expansion:1: missing value for command".to_owned())),
            [Word::Name("index"), Word::Path(labels, _), Word::Text(key)] => match self.value(labels) {
                Ok(Value::Labels(labels)) => Ok(labels.get(key).cloned().unwrap_or_default()),
                Ok(Value::Text(_) | Value::Struct(_)) | Err(_) => Err(unknown()),
            },
            [Word::Name("join"), separator, ref parts @ ..] => {
                let parts = parts.iter().map(|part| self.text_of(*part, action));
                Ok(parts.collect::<Result<Vec<_>, _>>()?.join(self.text_of(separator, action)?))
            }
            [Word::Name(name), ..] if name != "index" && !NOT_SIMULATED.contains(&name) => {
                Err(TemplateError::Refused(format!("template: expansion:1: function {name:?} not defined")))
            }
            [word] => self.text_of(word, action).map(str::to_owned),
            _ => Err(unknown()),
        }
    }
}

/// The words of an action that begins at a position in its template.
fn words(action: &str, start: usize) -> Result<Vec<Word<'_>>, TemplateError> {
    let unknown = || TemplateError::NotSimulated(action.trim().to_owned());
    let mut found = Vec::new();
    let mut rest = action.trim_start();
    while let Some(first) = rest.chars().next() {
        let at = start + action.len() - rest.len();
        let (word, length) = match first {
            '"' | '`' => {
                let text = rest[1..].split(first).next().expect("a split has a first part");
                if text.contains('\\') || text.len() + 2 > rest.len() {
                    return Err(unknown());
                }
                (Word::Text(text), text.len() + 2)
            }
            _ => {
                let is_part = |c: char| c.is_alphanumeric() || c == '_' || c == '.';
                let length = rest.find(|c| !is_part(c)).unwrap_or(rest.len());
                let text = &rest[..length];
                if let Some(bad) = rest[length..].chars().next().filter(|c| matches!(c, '}' | '{' | '-')) {
                    let text =
                        format!("template: expansion:1: bad character U+{:04X} '{bad}'", u32::from(bad));
                    return Err(TemplateError::Refused(text));
                }
                match text.strip_prefix('.') {
                    Some(path) if !path.is_empty() && !path.ends_with('.') && !path.contains("..") => {
                        // Go reports the position of the second field.
                        (Word::Path(text, at + path.find('.').map_or(0, |dot| dot + 1)), length)
                    }
                    None if text.starts_with(char::is_alphabetic) && !text.contains('.') => {
                        (Word::Name(text), length)
                    }
                    Some(_) | None => return Err(unknown()),
                }
            }
        };
        found.push(word);
        rest = rest[length..].trim_start();
    }
    Ok(found)
}

/// Replaces all actions of a template with their values.
///
/// # Errors
/// If Go refuses the template or the simulator does not know a part of it.
pub fn expand(text: &str, values: &TemplateValues<'_>) -> Result<String, TemplateError> {
    let mut expanded = String::new();
    let (mut rest, mut trims) = (text, false);
    while let Some(start) = rest.find("{{") {
        let before = if trims { rest[..start].trim_start() } else { &rest[..start] };
        let action = &rest[start + 2..];
        let Some(end) = action.find("}}") else {
            return Err(TemplateError::Refused("template: expansion:1: unclosed action".to_owned()));
        };
        let at = text.len() - action.len();
        rest = &action[end + 2..];
        let mut action = &action[..end];
        // `{{- ` and ` -}}` remove the space around an action.
        let trimmed = action.strip_prefix("- ");
        expanded.push_str(if trimmed.is_some() { before.trim_end() } else { before });
        let at = at + if trimmed.is_some() { 2 } else { 0 };
        action = trimmed.unwrap_or(action);
        let trimmed = action.strip_suffix(" -");
        trims = trimmed.is_some();
        expanded.push_str(&values.run(trimmed.unwrap_or(action), at)?);
    }
    expanded.push_str(if trims { rest.trim_start() } else { rest });
    Ok(expanded)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn values_replace_their_actions() {
        let labels = Labels::from([("tier".to_owned(), "back".to_owned())]);
        let values = TemplateValues {
            service_name: "rmq",
            task_slot: "2",
            node_hostname: "w1",
            ..TemplateValues::same("x", &labels)
        };
        for (template, text) in [
            ("plain", "plain"),
            ("{{.Service.Name}}-{{.Task.Slot}}", "rmq-2"),
            ("{{ .Node.Hostname }}.lan", "w1.lan"),
            ("{{.Service.Labels.tier}}", "back"),
            ("{{index .Service.Labels \"tier\"}}{{index .Service.Labels \"none\"}}", "back"),
            ("{{join \"-\" .Service.Name .Task.Slot}}", "rmq-2"),
            ("a {{- .Task.Slot -}} b", "a2b"),
        ] {
            assert_eq!(expand(template, &values).as_deref(), Ok(text), "{template}");
        }
    }

    #[test]
    fn errors_are_those_of_go() {
        let labels = Labels::new();
        let values = TemplateValues::same("x", &labels);
        for (template, text) in [
            (
                "{{.Task.Number}}",
                "template: expansion:1:7: executing \"expansion\" at <.Task.Number>: can't evaluate field Number in \
                 type struct { ID string; Name string; Slot string }",
            ),
            (
                "{{.Service.Labels.tier}}",
                "template: expansion:1:10: executing \"expansion\" at <.Service.Labels.tier>: map has no entry for key \
                 \"tier\"",
            ),
            ("{{.Task.Slot}", "template: expansion:1: unclosed action"),
            ("{{slot}}", "template: expansion:1: function \"slot\" not defined"),
        ] {
            assert_eq!(expand(template, &values), Err(TemplateError::Refused(text.to_owned())));
        }
        assert!(matches!(check("{{if .Task.Slot}}a{{end}}"), Err(TemplateError::NotSimulated(_))));
        assert_eq!(check("{{slot}}"), Ok(()));
    }
}
