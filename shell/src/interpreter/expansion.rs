//! Turns words into text: braces, variables, substitutions and field splitting. Patterns match no file.
use super::arithmetic;
use super::{captured, list};
use crate::host::{Host, Outcome, Problem, Work, abort};
use crate::parser::SyntaxError;
use crate::syntax::{Part, Word};

/// The arguments that words become: what is expanded outside of quotes is split at white space.
pub(super) fn fields<H: Host>(host: &mut H, words: &[Word]) -> Outcome<H, Vec<String>> {
    let mut all = Vec::new();
    for word in words {
        match word.plain() {
            Some(text) if text.contains('{') && host.scope().is_bash => all.extend(alternatives(host, text)?),
            _ => {
                let mut open = None;
                add_fields(host, word, false, &mut all, &mut open)?;
                all.extend(open);
            }
        }
    }
    Ok(all)
}

/// Adds a word to the `open` field, and moves each field that it ends to `all`.
fn add_fields<H: Host>(
    host: &mut H,
    word: &Word,
    is_default: bool,
    all: &mut Vec<String>,
    open: &mut Option<String>,
) -> Outcome<H, ()> {
    for (part, is_quoted) in &word.0 {
        let text = match part {
            Part::Variable(name, Some(default)) if !is_quoted => {
                let value = variable(host, name)?;
                if value.is_empty() {
                    add_fields(host, default, true, all, open)?;
                }
                value
            }
            Part::Variable(name, None) if *is_quoted && name == "@" => {
                let arguments = host.scope().arguments.clone();
                for (number, argument) in arguments.iter().enumerate() {
                    host.spend(Work::Text(argument.len() + 1))?;
                    all.extend(open.take_if(|_| number > 0));
                    open.get_or_insert_default().push_str(argument);
                }
                continue;
            }
            Part::Text(_) | Part::Variable(..) | Part::Output(_) | Part::Arithmetic(_) => {
                expanded(host, part)?
            }
        };
        if *is_quoted || matches!(part, Part::Text(_)) && !is_default {
            open.get_or_insert_default().push_str(&text);
            continue;
        }
        if host.scope().variables.get("IFS").is_some_and(|separators| separators != " \t\n") {
            return abort(host, Problem::Syntax(&SyntaxError::Unsupported("IFS".to_owned())));
        }
        for (number, piece) in text.split([' ', '\t', '\n']).enumerate() {
            all.extend(open.take_if(|_| number > 0));
            if !piece.is_empty() {
                host.spend(Work::Steps(1))?;
                open.get_or_insert_default().push_str(piece);
            }
        }
    }
    Ok(())
}

/// A word as one text.
pub(super) fn text_of<H: Host>(host: &mut H, word: &Word) -> Outcome<H, String> {
    word.0.iter().map(|(part, _)| expanded(host, part)).collect()
}

fn expanded<H: Host>(host: &mut H, part: &Part) -> Outcome<H, String> {
    let text = match part {
        Part::Text(text) => text.clone(),
        Part::Variable(name, default) => {
            let value = variable(host, name)?;
            return default
                .as_ref()
                .filter(|_| value.is_empty())
                .map_or(Ok(value), |word| text_of(host, word));
        }
        Part::Output(commands) => {
            // The input is for the command whose word this is.
            let input = host.execution().input.take();
            let (status, text) = captured(host, |host| {
                let scope = host.scope();
                scope.exits_on_error &= !scope.is_bash;
                list(host, commands)
            })?;
            host.scope().status = status;
            host.execution().input = input;
            text.trim_end_matches('\n').to_owned()
        }
        Part::Arithmetic(expression) => {
            let text = text_of(host, expression)?;
            arithmetic::calculate(host, &text)?.to_string()
        }
    };
    host.spend(Work::Text(text.len())).map(|()| text)
}

/// The value of a variable or a special parameter. The shell is process 1, and has started no job.
pub(super) fn variable<H: Host>(host: &mut H, name: &str) -> Outcome<H, String> {
    let scope = host.scope();
    let value = match (name, name.parse::<usize>()) {
        ("?", _) => scope.status.to_string(),
        ("$", _) => "1".to_owned(),
        ("#", _) => scope.arguments.len().to_string(),
        ("@" | "*", _) => scope.arguments.join(" "),
        (_, Ok(0)) => return abort(host, Problem::Syntax(&SyntaxError::Unsupported("$0".to_owned()))),
        (_, Ok(number)) => scope.arguments.get(number - 1).cloned().unwrap_or_default(),
        (_, Err(_)) => host.variable(name)?,
    };
    host.spend(Work::Text(value.len())).map(|()| value)
}

/// The words that `worker{1..3}`, `node{01..03}` or `{a,b}-{1,2}` stands for. Braces inside braces stay as they are.
fn alternatives<H: Host>(host: &mut H, mut rest: &str) -> Outcome<H, Vec<String>> {
    let mut words = vec![String::new()];
    while let Some((before, after)) = rest.split_once('{')
        && let Some((inside, after)) = after.split_once('}').filter(|(inside, _)| !inside.contains('{'))
    {
        let ends = inside
            .split_once("..")
            .and_then(|(first, last)| Some((first, first.parse().ok()?, last.parse().ok()?)));
        let middles: Vec<String> = match ends {
            Some((written, first, last)) => {
                let width = if written.starts_with('0') { written.len().min(20) } else { 0 };
                let numbers = numbers(host, first, if first <= last { 1 } else { -1 }, last)?;
                numbers.map(|number| format!("{number:0width$}")).collect()
            }
            None if inside.contains(',') => inside.split(',').map(str::to_owned).collect(),
            None => vec![format!("{{{inside}}}")],
        };
        (words, rest) = (product(host, &words, before, &middles)?, after);
    }
    let mut words = product(host, &words, rest, &[String::new()])?;
    words.retain(|word| !word.is_empty());
    Ok(words)
}

/// Each of `firsts` before each of `lasts`, with a text between them.
fn product<H: Host>(
    host: &mut H,
    firsts: &[String],
    between: &str,
    lasts: &[String],
) -> Outcome<H, Vec<String>> {
    let words =
        firsts.iter().flat_map(|first| lasts.iter().map(move |last| format!("{first}{between}{last}")));
    // An empty word takes room too.
    words.map(|word| host.spend(Work::Text(word.len() + size_of::<String>())).map(|()| word)).collect()
}

/// The numbers from one to another in steps, which must not be zero.
pub(super) fn numbers<H: Host>(
    host: &mut H,
    first: i64,
    step: i64,
    last: i64,
) -> Outcome<H, impl Iterator<Item = i64> + use<H>> {
    let (distance, size) =
        ((i128::from(last) - i128::from(first)) * i128::from(step.signum()), i128::from(step).abs());
    let count = usize::try_from((distance.div_euclid(size) + 1).max(0)).unwrap_or(usize::MAX);
    host.spend(Work::Numbers(count))?;
    Ok(std::iter::successors(Some(first), move |number| number.checked_add(step)).take(count))
}
