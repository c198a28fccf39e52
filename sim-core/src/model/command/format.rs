//! The value of `--format`.
use std::fmt;
use std::sync::Arc;

use crate::model::go_template::{
    self, Branch, Dialect, Function, Node, Operand, ParseError, Pipeline, Problem, Program, Term,
};
use crate::model::json::Json;

/// A template, such as `{{.Name}}: {{json .Labels}}`.
#[derive(Clone, Default)]
pub struct Template {
    text: String,
    program: Arc<Program>,
}

/// What a template does with a field of its object.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FieldUse {
    /// `{{.Field}}` or `{{println .Field}}`.
    Printed,
    /// `{{range .Field}}`.
    Iterated,
    /// Anything else. In a template with conditions, pipes or variables, only a run can tell.
    Other,
}

/// The names behind the dots of `.Spec.Name`. Without any, it means the whole object.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct FieldPath {
    /// The names.
    pub names: Vec<String>,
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
    /// The maximum nesting depth of blocks, such as `range`, and of parentheses.
    pub const DEPTH_MAX: usize = go_template::DEPTH_MAX;

    /// Parses a template, or the word `json`, which stands for the whole object.
    pub fn or_json(text: &str) -> Result<Self, TemplateError> {
        Template::parse(if text == "json" { "{{json .}}" } else { text })
    }

    /// Parses a template.
    pub fn parse(text: &str) -> Result<Self, TemplateError> {
        let program = Program::parse(text, Dialect::Client).map_err(explained)?;
        Ok(Template { text: text.to_owned(), program: Arc::new(program) })
    }

    pub(crate) fn program(&self) -> &Program {
        &self.program
    }

    /// The fields of the object itself to which the template refers, not those of its lists.
    #[must_use]
    pub fn fields(&self) -> Vec<(FieldPath, FieldUse)> {
        plain_fields(&self.program.nodes).unwrap_or_else(|| {
            self.program
                .fields_of_object()
                .into_iter()
                .map(|operand| (path_of(operand), FieldUse::Other))
                .collect()
        })
    }
}

impl PartialEq for Template {
    fn eq(&self, other: &Self) -> bool {
        self.text == other.text
    }
}

impl Eq for Template {}

impl fmt::Debug for Template {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("Template").field(&self.text).finish()
    }
}

/// The fields of a template that only prints and iterates. None for any other.
fn plain_fields(nodes: &[Node]) -> Option<Vec<(FieldPath, FieldUse)>> {
    let mut fields = Vec::new();
    for node in nodes {
        let (field, usage) = match node {
            Node::Text(_) => continue,
            Node::Action(pipeline) => match only_command(pipeline)? {
                [Operand { term: Term::Constant(Json::Text(_)), .. }] => continue,
                [field] | [Operand { term: Term::Function(Function::Println), .. }, field] => {
                    (field, FieldUse::Printed)
                }
                [Operand { term: Term::Function(Function::Json), .. }, field] => (field, FieldUse::Other),
                _ => return None,
            },
            Node::Range(Branch { pipeline, body, otherwise }) => match only_command(pipeline)? {
                [list] if otherwise.is_empty() && plain_fields(body).is_some() => (list, FieldUse::Iterated),
                _ => return None,
            },
            Node::If(_) | Node::With(_) | Node::Break | Node::Continue => return None,
        };
        if !matches!(field.term, Term::Dot) {
            return None;
        }
        fields.push((path_of(field), usage));
    }
    Some(fields)
}

/// The command of a pipeline that has no other one, and no variables.
fn only_command(pipeline: &Pipeline) -> Option<&[Operand]> {
    let [command] = &pipeline.commands[..] else { return None };
    pipeline.variables.is_empty().then_some(command)
}

fn path_of(operand: &Operand) -> FieldPath {
    FieldPath { names: operand.fields.clone() }
}

/// The error of the parser, with a hint where there is one.
fn explained(error: ParseError) -> TemplateError {
    let reason = match &error.problem {
        Problem::UnclosedAction | Problem::BadCharacter('}') => "the closing `}}` is missing",
        Problem::UnclosedComment => "the closing `*/` is missing",
        Problem::UnclosedParenthesis => "a closing parenthesis is missing",
        Problem::UnterminatedString(_) => "a closing quote is missing",
        Problem::BadCharacter(_) => "a name can have only letters, digits and `_`",
        Problem::UnrecognizedCharacter(_) | Problem::Unexpected(..) | Problem::TooManyVariables(_) => {
            "this is not the syntax of Go's templates"
        }
        Problem::MissingValue(_) => "a value is missing",
        Problem::MissingEnd => "its `{{end}}` is missing",
        Problem::Unmatched(_) => "there is no `if`, `range` or `with` that it belongs to",
        Problem::OutsideRange(_) => "there is no `range` that it belongs to",
        Problem::UnknownFunction(_) => "there is no such function",
        Problem::UnknownVariable(_) => "this variable is not defined",
        Problem::ConstantInPipeline(_) => "only a function can follow `|`",
        Problem::TooDeep => "it is nested too deeply",
        Problem::NotSimulated => "this part of Go's templates is not simulated",
    };
    TemplateError { instead: hint(&error.problem), part: error.action, reason }
}

#[expect(clippy::wildcard_enum_match_arm, reason = "for other problems, the reason says what to do")]
fn hint(problem: &Problem) -> String {
    match problem {
        Problem::UnknownFunction(name) if name.starts_with(char::is_uppercase) => {
            format!("fields begin with a dot: `{{{{.{name}}}}}`")
        }
        Problem::UnknownFunction(_) | Problem::NotSimulated => {
            "`if`, `range`, `with`, `index`, `len`, `eq`, `json`, `join`, `split` and `printf` work, among others".to_owned()
        }
        Problem::BadCharacter('-' | '/') => "use `index` for such a key: `{{index .Labels \"a-b\"}}`".to_owned(),
        Problem::UnknownVariable(name) => format!("define it first: `{{{{{name} := .Field}}}}`"),
        Problem::TooDeep => format!("use at most {} levels", Template::DEPTH_MAX),
        _ => String::new(),
    }
}

impl fmt::Display for FieldPath {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, ".{}", self.names.join("."))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn fields(text: &str) -> Vec<String> {
        let fields = Template::parse(text).expect("a good template").fields();
        fields.iter().map(|(path, usage)| format!("{path} {usage:?}")).collect()
    }

    #[test]
    fn a_plain_template_knows_what_it_does_with_its_fields() {
        assert_eq!(fields("a {{.B}}{{ json .C.D }}"), [".B Printed", ".C.D Other"]);
        assert_eq!(fields("{{range .A}}{{.}} {{end}}"), [".A Iterated"]);
        assert_eq!(fields("a {{- println . -}} c"), [". Printed"]);
    }

    #[test]
    fn a_mistake_has_a_hint() {
        let instead = |text| Template::parse(text).expect_err("a bad template").instead;
        assert_eq!(instead("{{Name}}"), "fields begin with a dot: `{{.Name}}`");
        assert_eq!(instead("{{.Labels.a-b}}"), "use `index` for such a key: `{{index .Labels \"a-b\"}}`");
        assert_eq!(Template::parse("{{.Name").expect_err("bad").reason, "the closing `}}` is missing");
        assert_eq!(Template::parse("{{range .A}}").expect_err("bad").reason, "its `{{end}}` is missing");
    }

    #[test]
    fn any_template_knows_the_fields_of_its_object() {
        let template = "{{if .A}}{{range $k, $v := .B.C}}{{.D}}{{len $.E}}{{end}}{{end}}";
        assert_eq!(fields(template), [".A Other", ".B.C Other", ".E Other"]);
    }

    #[test]
    fn a_list_has_a_table_or_lines() {
        assert_eq!(ListFormat::parse("table"), Ok(None));
        assert!(matches!(ListFormat::parse(r"table {{.A}}\t{{.B}}"), Ok(Some(ListFormat::Table(_)))));
        assert!(matches!(ListFormat::parse("json"), Ok(Some(ListFormat::Lines(_)))));
        assert!(ListFormat::parse("raw").is_err());
    }
}
