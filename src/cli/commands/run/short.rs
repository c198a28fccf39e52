//! The short form of `run`, and the command with which it offers to ask about the same run.
use reports::Text;
use reports::analysis::answer::RunAnswer;
use reports::formats::answer::{ShortForm, short_report};
use reports::wording::text::ReportStyle;
use reports::wording::time::time_as_written;
use scenarios::edit::ties_name;

use crate::arguments::{RunArguments, Selection};
use crate::output;

/// True with `--brief` and on a terminal. A pipe keeps the sections of the long form, because scripts read them.
pub(super) fn is_wanted(arguments: &RunArguments) -> bool {
    arguments.brief
        || output::screen().is_some() && !arguments.also.details && !arguments.also.has_kubernetes()
}

pub(super) fn text(selection: &Selection, answer: &RunAnswer<'_>, caveat: Text, style: ReportStyle) -> Text {
    short_report(answer, &ShortForm { caveat, why_command: why_command(selection) }, style)
}

/// `swarm-sim why` with the arguments that select the same run. None if that was read from standard input.
fn why_command(selection: &Selection) -> Option<String> {
    let mut words = Vec::from_iter(selection.file.iter().map(output::quoted));
    for file in &selection.stacks.compose_file {
        words.extend(["-c".to_owned(), output::quoted(file)]);
    }
    if words.iter().any(|word| word == "-") {
        return None;
    }
    let mut flags = Vec::from_iter(selection.stack.then(|| "--stack".to_owned()));
    flags.extend(selection.stacks.reading_flags());
    for (name, value) in selection.stacks.nodes.values() {
        flags.extend([format!("--{name}"), value.to_string()]);
    }
    flags.extend(selection.failures.flags().ok()?);
    flags.extend(selection.seed.into_iter().flat_map(|seed| ["--seed".to_owned(), seed.to_string()]));
    flags
        .extend(selection.until.into_iter().flat_map(|until| ["--until".to_owned(), time_as_written(until)]));
    flags.extend(
        selection.ties.rule().into_iter().flat_map(|rule| ["--ties".to_owned(), ties_name(rule).to_owned()]),
    );
    for (name, value) in &selection.sets {
        flags.extend(["--set".to_owned(), format!("{name}={value}")]);
    }
    for (name, command) in &selection.controllers.controllers {
        flags.extend(["--controller".to_owned(), format!("{name}={command}")]);
    }
    words.extend(flags.iter().map(|flag| scenarios::shell::quote_for_terminal(flag)));
    Some(format!("swarm-sim why {}", words.join(" ")))
}
