//! Templates of `--format`: the part of Go's template language that people use with docker.
use std::fmt;

/// A template, such as `{{.Name}}: {{json .Labels}}`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Template {
    /// Its parts, in order.
    pub parts: Vec<TemplatePart>,
}

/// A part of a template.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum TemplatePart {
    /// Text that is printed as it is.
    Text(String),
    /// `{{.Field}}`.
    Value(FieldPath),
    /// `{{println .Field}}`: the value and a line break.
    Line(FieldPath),
    /// `{{json .Field}}`.
    Json(FieldPath),
    /// `{{range .Field}}...{{end}}`.
    Each {
        /// The list.
        list: FieldPath,
        /// What is printed for each item.
        body: Template,
    },
}

/// The names behind the dots of `.Spec.Name`. Without any, it means the whole object.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct FieldPath {
    /// The names.
    pub names: Vec<String>,
    /// Where docker says that an error is, in bytes from the beginning of the template.
    pub at: usize,
}

/// The format of a list.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ListFormat {
    /// `table TEMPLATE`: columns with headers. Tabs separate them.
    Table(Template),
    /// One line for each object.
    Lines(Template),
}

/// Why the simulator cannot use a template.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TemplateError {
    /// The wrong part.
    pub part: String,
    /// What is wrong with it.
    pub reason: &'static str,
    /// The nearest template that works.
    pub instead: String,
}

impl ListFormat {
    /// Parses the value of `--format`. `None` stands for the usual table.
    pub fn parse(text: &str) -> Result<Option<Self>, TemplateError> {
        let (is_table, text) = match text.strip_prefix("table") {
            Some(rest) => (true, rest),
            None => (false, text),
        };
        // Only lists replace these two, after the blanks around the template are gone.
        let text = text.trim_matches(' ').replace(r"\t", "\t").replace(r"\n", "\n");
        match (is_table, text.as_str()) {
            (_, "") => Ok(None),
            (false, "raw") => Err(TemplateError {
                part: text,
                reason: "this format is not simulated",
                instead: "use `json` for all fields".to_owned(),
            }),
            (true, _) => Template::parse(&text).map(|template| Some(ListFormat::Table(template))),
            (false, _) => Template::or_json(&text).map(|template| Some(ListFormat::Lines(template))),
        }
    }

    /// The template.
    #[must_use]
    pub fn template(&self) -> &Template {
        match self {
            ListFormat::Table(template) | ListFormat::Lines(template) => template,
        }
    }
}

impl Template {
    /// The maximum nesting depth of `range`.
    pub const DEPTH_MAX: usize = 100;

    /// Parses a template, or the word `json`, which stands for the whole object.
    pub fn or_json(text: &str) -> Result<Self, TemplateError> {
        Template::parse(if text == "json" { "{{json .}}" } else { text })
    }

    /// Parses a template.
    pub fn parse(text: &str) -> Result<Self, TemplateError> {
        let mut reader = Reader { text, at: 0, depth: 0 };
        let (template, is_ended) = reader.parts()?;
        if is_ended {
            Err(error("{{end}}", "there is no `range` that it could end", ""))
        } else {
            Ok(template)
        }
    }

    /// The fields of the object itself to which the template refers, not those of its lists.
    pub fn fields(&self) -> impl Iterator<Item = &FieldPath> {
        self.parts.iter().filter_map(|part| match part {
            TemplatePart::Text(_) => None,
            TemplatePart::Value(path) | TemplatePart::Line(path) | TemplatePart::Json(path) => Some(path),
            TemplatePart::Each { list, .. } => Some(list),
        })
    }
}

/// Reads a template from left to right.
struct Reader<'a> {
    text: &'a str,
    at: usize,
    /// The number of `range` actions that have not ended.
    depth: usize,
}

impl Reader<'_> {
    /// The parts up to the end of the text or up to `{{end}}`. True if there was one.
    fn parts(&mut self) -> Result<(Template, bool), TemplateError> {
        let mut parts = Vec::new();
        let mut is_trimmed = false;
        loop {
            let rest = &self.text[self.at..];
            let begin = rest.find("{{").unwrap_or(rest.len());
            let mut text = &rest[..begin];
            if is_trimmed {
                text = text.trim_start();
            }
            if rest[begin..].starts_with("{{- ") {
                text = text.trim_end();
            }
            if !text.is_empty() {
                parts.push(TemplatePart::Text(text.to_owned()));
            }
            if begin == rest.len() {
                self.at = self.text.len();
                return Ok((Template { parts }, false));
            }
            let Some(length) = rest[begin..].find("}}") else {
                return Err(error(&rest[begin..], "the closing `}}` is missing", ""));
            };
            let whole = &rest[begin..begin + length + 2];
            let inner = &whole[2..length];
            let behind = inner.strip_prefix("- ").unwrap_or(inner);
            is_trimmed = behind.ends_with(" -");
            let action = behind.strip_suffix(" -").unwrap_or(behind);
            let indent = (inner.len() - behind.len()) + (action.len() - action.trim_start().len());
            let start = self.at + begin + 2 + indent;
            self.at += begin + length + 2;
            match action.trim() {
                "end" => return Ok((Template { parts }, true)),
                action => parts.push(self.action(whole, action, start)?),
            }
        }
    }

    /// What stands between two pairs of braces.
    fn action(&mut self, whole: &str, action: &str, start: usize) -> Result<TemplatePart, TemplateError> {
        if let Some(text) = action.strip_prefix('"').and_then(|rest| rest.strip_suffix('"')) {
            return Ok(TemplatePart::Text(text.replace(r"\n", "\n").replace(r"\t", "\t")));
        }
        let (word, argument) = match action.strip_prefix("range").filter(|rest| rest.starts_with('.')) {
            Some(list) => ("range", list),
            None => action.split_once(' ').unwrap_or((action, "")),
        };
        if let Some(path) = path(action, start) {
            return Ok(TemplatePart::Value(path));
        }
        let argument_at = start + action.len() - argument.trim_start().len();
        match (word, path(argument.trim(), argument_at)) {
            ("json", Some(path)) => Ok(TemplatePart::Json(path)),
            ("println", Some(path)) => Ok(TemplatePart::Line(path)),
            ("range", Some(_)) if self.depth == Template::DEPTH_MAX => {
                let instead = format!("use at most {} levels", Template::DEPTH_MAX);
                Err(error(whole, "`range` is nested too deeply", &instead))
            }
            ("range", Some(list)) => {
                self.depth += 1;
                let (body, true) = self.parts()? else {
                    return Err(error(whole, "its `{{end}}` is missing", ""));
                };
                self.depth -= 1;
                Ok(TemplatePart::Each { list, body })
            }
            _ => Err(unsupported(whole, word, action)),
        }
    }
}

/// The names of `.A.B`.
fn path(text: &str, at: usize) -> Option<FieldPath> {
    let behind = text.strip_prefix('.')?;
    if behind.is_empty() {
        return Some(FieldPath { names: Vec::new(), at });
    }
    let in_name = |character: char| character.is_alphanumeric() || character == '_';
    let names: Vec<&str> = behind.split('.').collect();
    // Docker points at the second name if there is one.
    let second = if names.len() > 1 { names[0].len() + 1 } else { 0 };
    let names_are_good = names.iter().all(|name| !name.is_empty() && name.chars().all(in_name));
    names_are_good
        .then(|| FieldPath { names: names.into_iter().map(str::to_owned).collect(), at: at + second })
}

fn error(part: &str, reason: &'static str, instead: &str) -> TemplateError {
    TemplateError { part: part.to_owned(), reason, instead: instead.to_owned() }
}

/// The error for everything else in Go's language, with a template for the same field that works.
fn unsupported(whole: &str, word: &str, action: &str) -> TemplateError {
    let field = action
        .split([' ', '(', ')', '|'])
        .find(|word| path(word, 0).is_some_and(|path| !path.names.is_empty()));
    let instead = match (word, field) {
        ("join" | "len" | "range", Some(field)) => {
            format!("use `{{{{range {field}}}}}{{{{.}}}} {{{{end}}}}`")
        }
        (_, Some(field))
            if action.split([' ', '(']).any(|word| ["index", "with", "slice"].contains(&word)) =>
        {
            format!("use `{{{{json {field}}}}}`")
        }
        (_, Some(field)) => format!("use `{{{{{field}}}}}` or `{{{{json {field}}}}}`"),
        (_, None)
            if path(&format!(".{word}"), 0).is_some_and(|_| action == word)
                && word.starts_with(char::is_uppercase) =>
        {
            format!("fields begin with a dot: `{{{{.{word}}}}}`")
        }
        (_, None) => "`{{.Field}}`, `{{json .Field}}` and `{{range .Field}}...{{end}}` work".to_owned(),
    };
    TemplateError { part: whole.to_owned(), reason: "this part of Go's templates is not simulated", instead }
}

impl fmt::Display for FieldPath {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, ".{}", self.names.join("."))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parts(text: &str) -> Vec<TemplatePart> {
        Template::parse(text).expect("a good template").parts
    }

    fn field(names: &[&str], at: usize) -> FieldPath {
        FieldPath { names: names.iter().map(|name| (*name).to_owned()).collect(), at }
    }

    #[test]
    fn templates_are_split_into_text_and_fields() {
        assert_eq!(
            parts("a {{.B}}{{ json .C.D }}"),
            [
                TemplatePart::Text("a ".to_owned()),
                TemplatePart::Value(field(&["B"], 4)),
                TemplatePart::Json(field(&["C", "D"], 18)),
            ]
        );
        let body =
            Template { parts: vec![TemplatePart::Value(field(&[], 14)), TemplatePart::Text(" ".to_owned())] };
        assert_eq!(parts("{{range .A}}{{.}} {{end}}"), [TemplatePart::Each { list: field(&["A"], 8), body }]);
        assert_eq!(parts("a {{- .B -}} c").len(), 3);
        assert_eq!(parts("a {{- .B -}} c")[0], TemplatePart::Text("a".to_owned()));
        assert_eq!(parts("a {{- .B -}} c")[2], TemplatePart::Text("c".to_owned()));
    }

    #[test]
    fn what_is_not_simulated_has_a_hint() {
        let instead = |text| Template::parse(text).expect_err("a bad template").instead;
        assert_eq!(instead("{{index .Spec.Labels \"a\"}}"), "use `{{json .Spec.Labels}}`");
        assert_eq!(instead("{{$n := index .Networks \"a\"}}"), "use `{{json .Networks}}`");
        assert_eq!(instead("{{Name}}"), "fields begin with a dot: `{{.Name}}`");
        assert_eq!(instead("{{join .Env \",\"}}"), "use `{{range .Env}}{{.}} {{end}}`");
        assert_eq!(Template::parse("{{.Name").expect_err("bad").reason, "the closing `}}` is missing");
        assert_eq!(Template::parse("{{range .A}}").expect_err("bad").reason, "its `{{end}}` is missing");
    }

    #[test]
    fn a_list_has_a_table_or_lines() {
        assert_eq!(ListFormat::parse("table"), Ok(None));
        assert!(matches!(ListFormat::parse(r"table {{.A}}\t{{.B}}"), Ok(Some(ListFormat::Table(_)))));
        assert!(matches!(ListFormat::parse("json"), Ok(Some(ListFormat::Lines(_)))));
        assert!(ListFormat::parse("raw").is_err());
    }
}
