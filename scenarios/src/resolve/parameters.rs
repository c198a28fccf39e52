//! `params`, `--set`, and the substitution of `${name}`.
use std::collections::BTreeMap;

use reports::analysis::untested::UntestedKind;
use sim_core::kernel::{SortedMap, SortedSet};

use super::reader::Reader;
use super::settings;
use crate::declared::{Gap, Reason};
use crate::error::{Location, NameKind, Problem};
use crate::file::{NamedTable, YamlText};
use crate::limits::{self, Budget, Exceeded};
use crate::suggest;
use crate::words::{Words, words};

/// An error in a substitution.
#[derive(Debug)]
pub(super) struct FillError {
    pub(crate) problem: Problem,
    /// The wrong part of the text.
    pub(super) part: String,
    pub(super) help: String,
}

impl From<Exceeded> for FillError {
    fn from(exceeded: Exceeded) -> Self {
        let problem = Problem::Refused(exceeded.to_string());
        let help = exceeded.help().to_owned();
        FillError { problem, part: String::new(), help }
    }
}

/// The parameters of the file, with the values from `--set`.
pub(crate) fn resolve(
    reader: &mut Reader<'_>,
    params: &NamedTable<YamlText>,
    sets: &[(String, String)],
) -> BTreeMap<String, String> {
    let mut parameters = BTreeMap::new();
    for (name, value) in &params.0 {
        let at = reader.place(name.at, "params");
        if !is_name(&name.value) {
            let problem = Problem::Invalid { what: "parameter name", text: name.value.clone() };
            reader.fail(at, problem, "use only letters, digits and underscores");
            reader.leave_undefined(&name.value);
            continue;
        }
        parameters.insert(name.value.clone(), value.value.clone());
    }
    for (name, value) in sets.iter().filter(|(name, _)| !settings::is_setting(name)) {
        let known = parameters.keys().map(String::as_str).collect::<Vec<_>>();
        if known.contains(&name.as_str()) {
            parameters.insert(name.clone(), value.clone());
            continue;
        }
        let help = match settings::taken_for_parameter(name) {
            Some(setting) => format!("it is a setting of the cluster: write `{setting}={value}`"),
            None if name.contains('.') => {
                "names of settings begin with `settings.` or `kubernetes.`".to_owned()
            }
            None => help(name, known),
        };
        let at = Location { file: format!("--set {name}={value}"), ..Location::default() };
        reader.fail(at, Problem::UnknownName { kind: NameKind::Parameter, name: name.clone() }, help);
    }
    reader.sets = sets.to_vec();
    let mut filled = sets.iter().cloned().collect::<BTreeMap<_, _>>();
    for (name, value) in &params.0 {
        let at = reader.place(value.at, &format!("params/{}", name.value));
        if let Err(error) = fill_parameter(&name.value, &parameters, &mut filled, &mut reader.expansion, 0) {
            reader.fail(reader.narrowed(&at, &error.part), error.problem, error.help);
            // Whatever refers to it is not wrong as well.
            filled.insert(name.value.clone(), value.value.clone());
        }
    }
    filled.retain(|name, _| parameters.contains_key(name));
    filled
}

/// Fills the parameters in the value of a parameter. A dollar sign that begins none is kept, because prices and
/// variables of programs have always been allowed here.
fn fill_parameter(
    name: &str,
    written: &BTreeMap<String, String>,
    filled: &mut BTreeMap<String, String>,
    expansion: &mut Budget,
    depth: usize,
) -> Result<(), FillError> {
    let Some(value) = written.get(name).filter(|_| !filled.contains_key(name)) else { return Ok(()) };
    let too_long = |problem| {
        let help = "write the value out".to_owned();
        FillError { problem: Problem::Contradiction(problem), part: String::new(), help }
    };
    if depth as u64 > limits::PARAMETER_DEPTH.max {
        return Err(too_long("this parameter refers to itself, or to too many others in a row"));
    }
    let mut text = String::new();
    let mut rest = value.as_str();
    while let Some((before, after)) = rest.split_once('$') {
        text.push_str(before);
        if let Some(after) = after.strip_prefix('$') {
            text.push('$');
            rest = after;
        } else if let Some((inner, after)) = after.strip_prefix('{').and_then(|inner| inner.split_once('}')) {
            fill_parameter(inner, written, filled, expansion, depth + 1)?;
            match filled.get(inner).filter(|_| written.contains_key(inner)) {
                Some(value) => {
                    expansion.spend(value.len())?;
                    text.push_str(value);
                }
                // There is no such parameter, which is an error with all names.
                None => text.push_str(&fill(&format!("${{{inner}}}"), written, expansion)?),
            }
            rest = after;
        } else {
            text.push('$');
            rest = after;
        }
        if text.len() as u64 > limits::PARAMETER_LENGTH.max {
            return Err(too_long("the value of this parameter is too long"));
        }
    }
    text.push_str(rest);
    if text.len() as u64 > limits::PARAMETER_LENGTH.max && value.contains("${") {
        return Err(too_long("the value of this parameter is too long"));
    }
    filled.insert(name.to_owned(), text);
    Ok(())
}

/// The names in a text that are written as `${name}`. Two dollar signs begin none.
pub(crate) fn references(text: &str) -> Vec<&str> {
    let mut names = Vec::new();
    for part in text.split("$$") {
        let candidates = part.split("${").skip(1).filter_map(|rest| rest.split_once('}'));
        names.extend(candidates.map(|(name, _)| name).filter(|name| is_name(name)));
    }
    names
}

/// Declares the parameters that no value uses, not even through other parameters. Call it when all values are read.
pub(crate) fn declare_unused(reader: &mut Reader<'_>, params: &NamedTable<YamlText>) {
    let mut unused: SortedMap<&str, &YamlText> =
        params.0.iter().map(|(name, value)| (name.value.as_str(), value)).collect();
    let mut used: Vec<&str> = reader.used_parameters.iter().map(String::as_str).collect();
    while let Some(name) = used.pop() {
        if let Some(value) = unused.remove(name)
            && reader.sets.iter().all(|(changed, _)| changed != name)
        {
            used.extend(references(&value.value));
        }
    }
    // Using the outermost parameter of a chain uses the others too.
    let inner: SortedSet<&str> = unused.values().flat_map(|value| references(&value.value)).collect();
    unused.retain(|name, _| !inner.contains(name));
    for (name, value) in unused {
        let fix = words!("untested-parameter.fix", reference = format!("${{{name}}}"));
        let reason = Reason::new(words!("untested-parameter", name), fix);
        reader.declared.gaps.push(reason.about(UntestedKind::Parameter, name, value.at.line));
    }
}

/// The gap for a `${name}` in a script or a stack file that is neither one of the `parameters` nor a variable.
pub(crate) fn undefined(name: &str, line: usize, parameters: &BTreeMap<String, String>) -> Gap {
    let known: Vec<&str> = parameters.keys().map(String::as_str).collect();
    let fix = match suggest::closest(name, &known) {
        Some(similar) => words!("untested-did-you-mean", similar),
        None => words!("untested-undefined.fix"),
    };
    let problem = words!("untested-undefined", reference = format!("${{{name}}}"));
    Reason::new(problem, fix).about(UntestedKind::Parameter, name, line)
}

fn is_name(text: &str) -> bool {
    !text.is_empty() && text.chars().all(|c| c.is_ascii_alphanumeric() || c == '_')
}

/// Replaces `${name}` with the value of the parameter and `$$` with a dollar sign. Values are inserted unchanged.
pub(super) fn fill(
    text: &str,
    parameters: &BTreeMap<String, String>,
    expansion: &mut Budget,
) -> Result<String, FillError> {
    let mut filled = String::new();
    let mut rest = text;
    while let Some((before, after)) = rest.split_once('$') {
        filled.push_str(before);
        if let Some(after) = after.strip_prefix('$') {
            filled.push('$');
            rest = after;
            continue;
        }
        let (name, after) =
            after.strip_prefix('{').and_then(|inner| inner.split_once('}')).ok_or_else(|| no_name(after))?;
        let Some(value) = parameters.get(name) else {
            let help = help(name, parameters.keys().map(String::as_str).collect());
            let problem = Problem::UnknownName { kind: NameKind::Parameter, name: name.to_owned() };
            return Err(FillError { problem, part: format!("${{{name}}}"), help });
        };
        expansion.spend(value.len())?;
        filled.push_str(value);
        rest = after;
    }
    filled.push_str(rest);
    Ok(filled)
}

/// The error for a dollar sign that begins no parameter. `after` is the text that follows it.
fn no_name(after: &str) -> FillError {
    let help = match after.strip_prefix('(').and_then(|inner| inner.split_once(')')) {
        Some((command, _)) => crate::shell::substitution_hint(&format!("$({command})")),
        None => "write `${name}` for a parameter and `$$` for a dollar sign".to_owned(),
    };
    FillError { problem: Problem::Placeholder, part: "$".to_owned(), help }
}

/// The hint for an unknown parameter.
fn help(wrong: &str, known: Vec<&str>) -> String {
    if known.is_empty() {
        return "this scenario has no parameters".to_owned();
    }
    suggest::help(wrong, known, "parameters")
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn filled(text: &str) -> Result<String, Problem> {
        let parameters =
            BTreeMap::from([("v".to_owned(), "1.${v}$".to_owned()), ("n".to_owned(), "3".to_owned())]);
        fill(text, &parameters, &mut Budget::new(&limits::EXPANDED_TEXT)).map_err(|error| error.problem)
    }

    #[test]
    fn parameters_are_filled_once_and_two_dollars_are_one() {
        assert_eq!(filled("web:${n}-${n}"), Ok("web:3-3".to_owned()));
        assert_eq!(filled("${v}"), Ok("1.${v}$".to_owned()));
        assert_eq!(filled("$$HOME $${n}"), Ok("$HOME ${n}".to_owned()));
    }

    #[test]
    fn a_dollar_without_a_parameter_is_an_error() {
        assert_eq!(filled("$HOME"), Err(Problem::Placeholder));
        assert_eq!(filled("${n"), Err(Problem::Placeholder));
        assert_eq!(filled("5$"), Err(Problem::Placeholder));
        let unknown = Problem::UnknownName { kind: NameKind::Parameter, name: "m".to_owned() };
        assert_eq!(filled("${m}"), Err(unknown));
    }

    proptest! {
        #[test]
        fn no_text_makes_it_panic(text in "[${}nv ]{0,20}") {
            let _ = filled(&text);
        }
    }
}
