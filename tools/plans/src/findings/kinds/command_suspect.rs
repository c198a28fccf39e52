//! A command is written for a shell that does not read it.
use crate::findings::configured::ConfiguredService;
use crate::findings::{Finding, Kind, Level, Topic, commands, settings};

pub(crate) const KIND: Kind = Kind {
    code: "command-suspect",
    level: Level::Warning,
    topic: Topic::Settings,
    meaning: &[
        "a command has `&&`, a variable or quotes around the value of a flag but no shell, or the script of `sh -c` is not one word",
    ],
    find: |evidence| settings::in_plan(evidence, rule),
};

pub(in crate::findings) fn rule(services: &[ConfiguredService<'_>]) -> Vec<Finding> {
    services.iter().filter_map(find).collect()
}

fn find(service: &ConfiguredService<'_>) -> Option<Finding> {
    let container = service.container();
    let words = commands::words(container);
    if commands::script_at(&words).is_none() && words.iter().any(|word| keeps_quotes(word)) {
        let text = format!("A flag in the command of {} has quotes as a part of its value.", service.name);
        let reason = "No shell removes them from an item of a list.";
        return Some(service.finding(&KIND, text, &[reason]).at_keys(&["command"]).about("quotes"));
    }
    let is_set = |name: &&str| commands::variable(container, name).is_some();
    let (subject, predicate) = if let Some(script) = commands::script_at(&words) {
        let is_split = script + 1 < words.len()
            && !words[script].contains([' ', '$', '\n'])
            && !service.is_unknown(words[script]);
        (
            "script",
            is_split.then(|| "gives `sh -c` several words, of which it runs only the first".to_owned())?,
        )
    } else if let Some(operator) = commands::stray_operator(&words) {
        ("operator", format!("passes `{operator}` to its program, because no shell reads it"))
    } else {
        // A word with spaces may be a script for the shell that is the entry point of the image.
        let single = words.iter().filter(|word| !word.contains(char::is_whitespace));
        let variable = single.flat_map(|word| commands::references(word)).find(is_set)?;
        ("variable", format!("passes ${variable} as text, because no shell replaces it"))
    };
    let text = format!("The command of {} {predicate}.", service.name);
    let key = if container.args.is_empty() { "entrypoint" } else { "command" };
    Some(service.finding(&KIND, text, &["Write it as `[sh, -c, 'SCRIPT']`."]).at_keys(&[key]).about(subject))
}

/// True for `--flag="value"`, and for a flag with a stray quote at its end.
fn keeps_quotes(word: &str) -> bool {
    let Some((flag, value)) = word.strip_prefix("--").and_then(|word| word.split_once('=')) else {
        return false;
    };
    let is_quoted_with = |quote: char| {
        value.ends_with(quote) && value.matches(quote).count() == if value.starts_with(quote) { 2 } else { 1 }
    };
    !flag.contains(' ') && (is_quoted_with('"') || is_quoted_with('\''))
}
