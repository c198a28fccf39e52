//! Interpolates `$NAME` and `${NAME}` in values, with the rules and the quirks of the docker client.
use std::cell::RefCell;

use crate::error::{ErrorDetail, ErrorKind};
use crate::go;
use crate::source::Fault;
use crate::units;
use crate::value::{Node, Path, Value};

/// Looks up a variable of the client's environment.
pub type Variables<'a> = &'a dyn Fn(&str) -> Option<String>;

/// The type that an interpolated text gets.
#[derive(Clone, Copy)]
enum Cast {
    Int,
    Float,
    Bool,
}

/// Values that are not texts. A value without variables keeps its type.
const CASTS: &[(&str, Cast)] = &[
    ("services.*.configs.[].mode", Cast::Int),
    ("services.*.secrets.[].mode", Cast::Int),
    ("services.*.healthcheck.retries", Cast::Int),
    ("services.*.healthcheck.disable", Cast::Bool),
    ("services.*.deploy.replicas", Cast::Int),
    ("services.*.deploy.update_config.parallelism", Cast::Int),
    ("services.*.deploy.update_config.max_failure_ratio", Cast::Float),
    ("services.*.deploy.rollback_config.parallelism", Cast::Int),
    ("services.*.deploy.rollback_config.max_failure_ratio", Cast::Float),
    ("services.*.deploy.restart_policy.max_attempts", Cast::Int),
    ("services.*.deploy.placement.max_replicas_per_node", Cast::Int),
    ("services.*.ports.[].target", Cast::Int),
    ("services.*.ports.[].published", Cast::Int),
    ("services.*.ulimits.*", Cast::Int),
    ("services.*.ulimits.*.hard", Cast::Int),
    ("services.*.ulimits.*.soft", Cast::Int),
    ("services.*.privileged", Cast::Bool),
    ("services.*.oom_score_adj", Cast::Int),
    ("services.*.read_only", Cast::Bool),
    ("services.*.stdin_open", Cast::Bool),
    ("services.*.tty", Cast::Bool),
    ("services.*.volumes.[].read_only", Cast::Bool),
    ("services.*.volumes.[].volume.nocopy", Cast::Bool),
    ("networks.*.external", Cast::Bool),
    ("networks.*.internal", Cast::Bool),
    ("networks.*.attachable", Cast::Bool),
    ("volumes.*.external", Cast::Bool),
    ("secrets.*.external", Cast::Bool),
    ("configs.*.external", Cast::Bool),
];

/// Replaces the variables in all values of a tree. Keys stay as they are.
pub(crate) fn interpolate(node: &mut Node, path: &Path<'_>, variables: Variables<'_>) -> Result<(), Fault> {
    if node.odd_key().is_some() {
        return Ok(());
    }
    match &mut node.value {
        Value::List(items) => items
            .iter_mut()
            .enumerate()
            .try_for_each(|(index, item)| interpolate(item, &path.item(index), variables)),
        Value::Map(entries) => {
            entries.iter_mut().try_for_each(|(key, node)| interpolate(node, &path.key(&key.text), variables))
        }
        Value::Text(text) => {
            let at = node.at;
            let fault = |message, quotation, help: &str| Fault {
                kind: ErrorKind::Interpolation,
                message,
                at,
                help: help.into(),
                detail: Some(ErrorDetail::Quotation(quotation)),
            };
            let place = || path.joined(|_| "[]".to_owned());
            let last_name = RefCell::new(String::new());
            let lookup = |name: &str| {
                name.clone_into(&mut last_name.borrow_mut());
                variables(name)
            };
            let new = substitute(text, &lookup, &|_| None).map_err(|template| {
                let place = place();
                let quoted = go::quoted(&template);
                let message = format!(
                    "invalid interpolation format for {place}: {quoted}; you may need to escape any $ with another $"
                );
                // Without braces, the name may be a part of a password.
                let help = match last_name.take() {
                    _ if template == *text => HELP.to_owned(),
                    name if text.contains(&format!("${{{name}")) => format!("set the environment variable {name}"),
                    _ => "set the environment variable that it requires".to_owned(),
                };
                fault(message, quoted, &help)
            })?;
            if new != *text {
                node.value = cast(new, &place()).map_err(|problem| {
                    let place = place();
                    let message = format!(
                        "error while interpolating {place}: failed to cast to expected type: {problem}"
                    );
                    fault(message, problem, "is the variable set in the environment of the client?")
                })?;
            }
            Ok(())
        }
        Value::Null | Value::Bool(_) | Value::Int(_) | Value::Float(_) | Value::Time(_) => Ok(()),
    }
}

const HELP: &str = "write `$$` for a dollar sign, and `${NAME}` or `${NAME:-default}` for a variable";

pub(crate) fn cast(text: String, place: &str) -> Result<Value, String> {
    let steps: Vec<&str> = place.split('.').collect();
    let fits = |pattern: &str| {
        pattern.split('.').count() == steps.len()
            && pattern.split('.').zip(&steps).all(|(wanted, step)| wanted == "*" || wanted == *step)
    };
    let Some((_, cast)) = CASTS.iter().find(|(pattern, _)| fits(pattern)) else {
        return Ok(Value::Text(text));
    };
    match cast {
        Cast::Int => units::integer(&text).map(|value| Value::Int(value.into())),
        Cast::Float => units::float(&text).map(Value::Float),
        Cast::Bool => match text.to_lowercase().as_str() {
            "y" | "yes" | "true" | "on" => Ok(Value::Bool(true)),
            "n" | "no" | "false" | "off" => Ok(Value::Bool(false)),
            _ => Err(format!("invalid boolean: {text}")),
        },
    }
}

/// The text with its variables replaced. The error is the text that the client complains about. `unset` is asked for
/// variables that have neither a value nor a default.
///
/// # Errors
/// If the text is malformed, or a required variable has no value.
pub fn substitute(text: &str, variables: Variables<'_>, unset: Variables<'_>) -> Result<String, String> {
    let mut replaced = String::with_capacity(text.len());
    let mut rest = text;
    // As in the client, a variable that can be replaced hides the errors before it.
    let mut error = None;
    while let Some((before, behind)) = rest.split_once('$') {
        replaced.push_str(before);
        if let Some(behind) = behind.strip_prefix('$') {
            replaced.push('$');
            rest = behind;
            continue;
        }
        let Some((expression, behind)) = expression(behind) else {
            error = Some(text.to_owned());
            rest = behind;
            continue;
        };
        match evaluate(expression, variables, unset) {
            Ok(value) => {
                replaced.push_str(&value);
                error = None;
            }
            Err(message) => error = Some(message),
        }
        rest = behind;
    }
    replaced.push_str(rest);
    error.map_or(Ok(replaced), Err)
}

/// The expression after a dollar sign, such as `NAME` or `NAME:-default`, and the text behind it.
///
/// Without braces too, a default goes on to the next `}` or to the end: `$TAG-alpine` is the tag, or else `alpine`.
fn expression(text: &str) -> Option<(&str, &str)> {
    let measure = |text: &str| {
        let is_start = |c: char| c == '_' || c.is_ascii_alphabetic();
        let is_part = |c: char| c == '_' || c.is_ascii_alphanumeric();
        let name =
            text.starts_with(is_start).then(|| text.find(|c: char| !is_part(c)).unwrap_or(text.len()))?;
        let operator = text[name..].strip_prefix(':').unwrap_or(&text[name..]);
        let has_default = operator.starts_with(['-', '?']);
        Some(if has_default { text.find('}').unwrap_or(text.len()) } else { name })
    };
    if let Some(inner) = text.strip_prefix('{') {
        let end = measure(inner)?;
        return inner[end..].strip_prefix('}').map(|behind| (&inner[..end], behind));
    }
    measure(text).map(|end| text.split_at(end))
}

/// The value of an expression. The operators are tried in this order wherever they stand, so the `-` in `A?not-set`
/// makes `set` a default.
fn evaluate(expression: &str, variables: Variables<'_>, unset: Variables<'_>) -> Result<String, String> {
    let is_set = |value: &String| !value.is_empty();
    if let Some((name, default)) = expression.split_once(":-") {
        return Ok(variables(name).filter(is_set).unwrap_or_else(|| default.to_owned()));
    }
    if let Some((name, default)) = expression.split_once('-') {
        return Ok(variables(name).unwrap_or_else(|| default.to_owned()));
    }
    let variables = |name: &str| variables(name).or_else(|| unset(name));
    let missing = |name, message| format!("required variable {name} is missing a value: {message}");
    if let Some((name, message)) = expression.split_once(":?") {
        return variables(name).filter(is_set).ok_or_else(|| missing(name, message));
    }
    if let Some((name, message)) = expression.split_once('?') {
        return variables(name).ok_or_else(|| missing(name, message));
    }
    Ok(variables(expression).unwrap_or_default())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn substituted(text: &str) -> Result<String, String> {
        let variables = |name: &str| match name {
            "X" => Some("x".to_owned()),
            "EMPTY" => Some(String::new()),
            _ => None,
        };
        substitute(text, &variables, &|_| None)
    }

    #[test]
    fn variables_are_replaced_once() {
        for (text, expected) in [
            ("$X ${X} $U.", "x x ."),
            ("${EMPTY:-d} ${EMPTY-d} ${U-d}", "d  d"),
            ("$$X a$$", "$X a$"),
            ("${U:-${X}}", "${X}"),
            ("nginx:$X-alpine", "nginx:x"),
            ("${U?not-set}", "set"),
        ] {
            assert_eq!(substituted(text).as_deref(), Ok(expected), "{text}");
        }
    }

    #[test]
    fn a_missing_variable_or_a_lone_dollar_is_an_error() {
        assert_eq!(substituted("a $1"), Err("a $1".to_owned()));
        assert_eq!(substituted("${X:+y}"), Err("${X:+y}".to_owned()));
        let missing = "required variable U is missing a value: tell me";
        assert_eq!(substituted("${U:?tell me}"), Err(missing.to_owned()));
        assert_eq!(substituted("$1 $X"), Ok("1 x".to_owned()));
    }
}
