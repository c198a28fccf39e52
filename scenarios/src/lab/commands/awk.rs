//! `awk` for fields and patterns: rules with conditions, `print`, and variables that count. It has no loops, arrays or
//! functions.

use regex_lite::Regex;
use sim_core::kernel::SortedMap;

use super::super::job::{Job, Outcome, Stop};
use super::filters::{delimited, regex};
use super::{Arguments, Flags};

const USAGE: &str =
    "awk [-F SEPARATOR] [-v NAME=VALUE] '[BEGIN|END|CONDITION] { print VALUE, ...; NAME += VALUE }' [FILE]";
/// The binary operators, from the lowest precedence to the highest. The empty one is string concatenation.
const PRECEDENCE: [&[&str]; 6] =
    [&["||"], &["&&"], &["==", "!=", "<=", ">=", "<", ">", "!~", "~"], &[""], &["+", "-"], &["*", "/", "%"]];
/// The operators and parentheses that a program may have, which limits its depth.
const OPERATIONS_MAX: usize = 100;
/// Words of the language that are no variables.
const RESERVED: &str = "ARGC BEGIN CONVFMT END FILENAME FNR FS IGNORECASE OFMT ORS RS do else exit for function getline if in length next print printf while";

enum Expression {
    Constant(Value),
    Variable(String),
    Field(Box<Expression>),
    Pattern(Regex),
    Not(Box<Expression>),
    Binary(Box<Expression>, &'static str, Box<Expression>),
}

enum Statement {
    Print(Vec<Expression>),
    Assign(String, Expression),
}

/// A pattern with its action.
struct Rule {
    /// When it applies: `BEGIN`, `END`, or empty for each line.
    phase: &'static str,
    condition: Option<Expression>,
    statements: Vec<Statement>,
}

/// A text, with its number if it counts as one.
#[derive(Clone, Default)]
struct Value {
    text: String,
    numeric: Option<f64>,
}

impl Value {
    fn of_input(text: &str) -> Self {
        let numeric = text.trim().parse().ok().filter(|number: &f64| number.is_finite());
        Value { text: text.to_owned(), numeric }
    }

    fn of(number: f64) -> Self {
        // Six significant digits, as `%.6g` has them.
        let digits = 6_usize.saturating_sub(if number.abs() < 1.0 {
            0
        } else {
            format!("{:.0}", number.abs().trunc()).len()
        });
        let text = format!("{:.digits$}", number + 0.0);
        let trimmed =
            if text.contains('.') { text.trim_end_matches('0').trim_end_matches('.') } else { &text };
        Value { text: trimmed.to_owned(), numeric: Some(number) }
    }

    /// The value as a number: for a text, its longest numeric prefix, or 0.
    fn number(&self) -> f64 {
        let start = self.text.trim_start();
        let digits =
            start.bytes().take_while(|byte| byte.is_ascii_digit() || b"-.".contains(byte)).count().min(40);
        self.numeric
            .or_else(|| (1..=digits).rev().find_map(|end| start[..end].parse().ok()))
            .unwrap_or_default()
    }

    fn is_true(&self) -> bool {
        self.numeric.map_or(!self.text.is_empty(), |number| number != 0.0)
    }
}

/// A recursive descent parser. Its methods return `None` for what is invalid or not supported.
struct Parser<'a> {
    rest: &'a str,
    operations: usize,
}

impl<'a> Parser<'a> {
    /// Skips blanks, and consumes `token` if it comes next. An empty token only skips the blanks, and always matches.
    fn eat(&mut self, token: &str) -> bool {
        self.rest = self.rest.trim_start_matches([' ', '\t']);
        self.rest.strip_prefix(token).map(|rest| self.rest = rest).is_some()
    }

    fn word(&mut self) -> &'a str {
        self.eat("");
        let (word, rest) = self.rest.split_at(
            self.rest
                .find(|c: char| !c.is_ascii_alphanumeric() && !"_.".contains(c))
                .unwrap_or(self.rest.len()),
        );
        self.rest = rest;
        word
    }

    fn program(&mut self) -> Option<Vec<Rule>> {
        let mut rules = Vec::new();
        while self.skip_separators() {
            let phase = ["BEGIN", "END", ""].into_iter().find(|word| self.eat(word))?;
            let condition =
                if self.eat("") && self.rest.starts_with('{') { None } else { Some(self.expression(0)?) };
            let mut statements = Vec::new();
            if self.eat("{") {
                while self.skip_separators() && !self.rest.starts_with('}') {
                    statements.push(self.statement()?);
                }
                self.eat("}").then_some(())?;
            } else {
                statements.push(Statement::Print(Vec::new()));
            }
            rules.push(Rule { phase, condition, statements });
        }
        Some(rules)
    }

    /// Skips blanks, line breaks and semicolons. Returns false at the end of the program.
    fn skip_separators(&mut self) -> bool {
        self.rest = self.rest.trim_start_matches([' ', '\t', '\n', ';']);
        !self.rest.is_empty()
    }

    fn statement(&mut self) -> Option<Statement> {
        let name = self.word();
        if name == "print" {
            let mut values = Vec::new();
            while self.eat("")
                && !self.rest.starts_with([';', '}', '\n'])
                && (values.is_empty() || self.eat(","))
            {
                // A `>` would redirect the output.
                values.push(self.expression(3)?);
            }
            return Some(Statement::Print(values));
        }
        let target = Box::new(variable(name).filter(|_| !["NF", "NR"].contains(&name))?);
        let value = match ["++", "+=", "="].into_iter().find(|token| self.eat(token))? {
            "++" => Expression::Binary(target, "+", Box::new(Expression::Constant(Value::of(1.0)))),
            "+=" => Expression::Binary(target, "+", Box::new(self.expression(0)?)),
            _ => self.expression(0)?,
        };
        Some(Statement::Assign(name.to_owned(), value))
    }

    /// Parses an expression with the operators from this index of [`PRECEDENCE`] on.
    fn expression(&mut self, level: usize) -> Option<Expression> {
        let Some(operators) = PRECEDENCE.get(level) else { return self.operand() };
        let mut left = self.expression(level + 1)?;
        while let Some(token) = operators.iter().find(|token| self.eat(token)) {
            if token.is_empty()
                && !self.rest.starts_with(|c: char| c.is_ascii_alphanumeric() || "$\"(".contains(c))
            {
                break;
            }
            left = Expression::Binary(Box::new(left), token, Box::new(self.expression(level + 1)?));
        }
        Some(left)
    }

    fn operand(&mut self) -> Option<Expression> {
        self.operations += 1;
        (self.operations <= OPERATIONS_MAX).then_some(())?;
        Some(match ["$", "!", "(", "\"", "/", ""].into_iter().find(|token| self.eat(token))? {
            "$" => Expression::Field(Box::new(self.operand()?)),
            "!" => Expression::Not(Box::new(self.operand()?)),
            "(" => self.expression(0).filter(|_| self.eat(")"))?,
            token @ ("\"" | "/") => {
                let text;
                (text, self.rest) = delimited(self.rest, token.chars().next()?)?;
                if token == "/" {
                    Expression::Pattern(regex(&text, false)?)
                } else {
                    Expression::Constant(Value {
                        text: text.replace("\\t", "\t").replace("\\n", "\n"),
                        numeric: None,
                    })
                }
            }
            _ => match self.word() {
                word if word.starts_with(|c: char| c.is_ascii_digit()) => {
                    Expression::Constant(Value::of(word.parse().ok()?))
                }
                word => variable(word).filter(|_| !self.rest.starts_with(['(', '[']))?,
            },
        })
    }
}

fn variable(name: &str) -> Option<Expression> {
    let is_name = name.starts_with(char::is_alphabetic)
        && !name.contains('.')
        && !RESERVED.split(' ').any(|word| word == name);
    is_name.then(|| Expression::Variable(name.to_owned()))
}

#[derive(Default)]
struct State<'a> {
    /// The line, and then its fields.
    fields: Vec<&'a str>,
    variables: SortedMap<String, Value>,
}

impl<'a> State<'a> {
    /// Makes `line`, whose index is `row`, the current record: sets its fields, `NR` and `NF`.
    fn load_line(&mut self, row: usize, line: &'a str, separator: Option<&Regex>) {
        self.fields = vec![line];
        match separator.filter(|_| !line.is_empty()) {
            Some(separator) => self.fields.extend(separator.split(line)),
            None => self.fields.extend(line.split_whitespace()),
        }
        let counts = [("NR", row + 1), ("NF", self.fields.len() - 1)];
        self.variables.extend(counts.map(|(name, count)| (name.to_owned(), Value::of(count as f64))));
    }

    /// Runs the rules of a phase whose conditions hold.
    fn run_rules(&mut self, job: &mut Job<'_>, rules: &[Rule], phase: &str) -> Result<(), Stop> {
        for rule in rules.iter().filter(|rule| rule.phase == phase) {
            if rule.condition.as_ref().is_none_or(|condition| self.value(condition).is_true()) {
                for statement in &rule.statements {
                    self.execute(job, statement);
                    job.check_text()?;
                }
            }
        }
        Ok(())
    }

    fn execute(&mut self, job: &mut Job<'_>, statement: &Statement) {
        match statement {
            Statement::Print(values) if values.is_empty() => {
                job.print(&format!("{}\n", self.fields.first().unwrap_or(&"")))
            }
            Statement::Print(values) => {
                let texts: Vec<String> = values.iter().map(|value| self.value(value).text).collect();
                job.print(&(texts.join(&self.variables["OFS"].text) + "\n"));
            }
            Statement::Assign(name, value) => {
                let value = self.value(value);
                job.has_room_for(value.text.len());
                self.variables.insert(name.clone(), value);
            }
        }
    }

    fn value(&self, expression: &Expression) -> Value {
        let truth = |is_true: bool| Value::of(f64::from(u8::from(is_true)));
        match expression {
            Expression::Constant(value) => value.clone(),
            Expression::Variable(name) => {
                self.variables.get(name).cloned().unwrap_or(Value { text: String::new(), numeric: Some(0.0) })
            }
            Expression::Field(place) => {
                Value::of_input(self.fields.get(self.value(place).number() as usize).unwrap_or(&""))
            }
            Expression::Pattern(pattern) => truth(pattern.is_match(self.fields.first().unwrap_or(&""))),
            Expression::Not(inner) => truth(!self.value(inner).is_true()),
            Expression::Binary(left, token, right) => {
                let (lhs, rhs) = (self.value(left), self.value(right));
                let order = lhs.numeric.zip(rhs.numeric).map_or_else(
                    || lhs.text.cmp(&rhs.text),
                    |(lhs, rhs)| (lhs + 0.0).total_cmp(&(rhs + 0.0)),
                );
                let matches = || {
                    if let Expression::Pattern(pattern) = &**right {
                        pattern.is_match(&lhs.text)
                    } else {
                        regex(&rhs.text, false).is_some_and(|pattern| pattern.is_match(&lhs.text))
                    }
                };
                match *token {
                    "" => Value { text: lhs.text.clone() + &rhs.text, numeric: None },
                    "+" => Value::of(lhs.number() + rhs.number()),
                    "-" => Value::of(lhs.number() - rhs.number()),
                    "*" => Value::of(lhs.number() * rhs.number()),
                    "/" => Value::of(lhs.number() / rhs.number()),
                    "%" => Value::of(lhs.number() % rhs.number()),
                    "||" => truth(lhs.is_true() || rhs.is_true()),
                    "&&" => truth(lhs.is_true() && rhs.is_true()),
                    "~" | "!~" => truth(matches() == (*token == "~")),
                    "!=" => truth(order.is_ne()),
                    _ => truth(token.contains(if order.is_lt() {
                        '<'
                    } else if order.is_gt() {
                        '>'
                    } else {
                        '='
                    })),
                }
            }
        }
    }
}

pub(super) fn awk(job: &mut Job<'_>, name: &str, arguments: &[&str]) -> Outcome {
    let Some(options) = Arguments::read(arguments, "F= v=", Flags::First) else { return job.usage(USAGE) };
    let rules = options.rest.first().and_then(|rest| Parser { rest, operations: 0 }.program());
    let given: Vec<_> = options.values("v").map(|text| text.split_once('=').unwrap_or(("", text))).collect();
    let of_variable = given.iter().rfind(|(name, _)| *name == "FS").map(|(_, value)| *value);
    let rules = rules.filter(|_| given.iter().all(|(name, _)| *name == "FS" || variable(name).is_some()));
    // A separator of several characters is a regular expression. `Some(None)` stands for an invalid one.
    let separator = of_variable.or(options.value("F")).filter(|text| *text != " ").map(|text| {
        regex(&if text.len() == 1 { regex_lite::escape(text) } else { text.to_owned() }, false)
            .filter(|_| !text.is_empty())
    });
    let (Some(rules), false) = (rules, matches!(separator, Some(None))) else { return job.usage(USAGE) };
    let reads = rules.iter().any(|rule| rule.phase != "BEGIN");
    let Some(text) = (if reads { job.read_all(name, &options.rest[1..]) } else { Some(String::new()) })
    else {
        return Ok(2);
    };
    let mut state = State::default();
    let given = given.into_iter().chain([("NR", "0")]);
    state.variables = [("OFS", " ")]
        .into_iter()
        .chain(given)
        .map(|(name, value)| (name.to_owned(), Value::of_input(&value.replace("\\t", "\t"))))
        .collect();
    let separator = separator.flatten();
    state.run_rules(job, &rules, "BEGIN")?;
    for (row, line) in text.lines().enumerate() {
        state.load_line(row, line, separator.as_ref());
        state.run_rules(job, &rules, "")?;
    }
    state.run_rules(job, &rules, "END")?;
    Ok(0)
}
