//! `swarm-sim list`: the scenarios of the library, by topic.
use reports::wording::text::wrap;
use reports::{Text, Tone};
use scenarios::library::{self, TOPICS, Topic};
use sim_core::kernel::SortIndirect;

use crate::arguments::ListArguments;
use crate::failure::CliError;
use crate::{ExitStatus, output};

/// With fewer columns beside the names, descriptions go below them.
const DESCRIPTION_WIDTH_MIN: usize = 40;
/// The indentation of a description below its name.
const BELOW_NAME: usize = 6;

/// A scenario in the list.
struct Entry {
    name: &'static str,
    about: String,
}

pub(crate) fn run(arguments: &ListArguments) -> Result<ExitStatus, CliError> {
    let words: Vec<String> = arguments.words.iter().map(|word| word.to_lowercase()).collect();
    let mut topics: Vec<_> = TOPICS.iter().map(|topic| (topic.title, matches(topic, &words))).collect();
    topics.retain(|(_, entries)| !entries.is_empty());
    // A topic that has the words in its title comes first.
    topics.sort_indirect_by_key(|(title, _)| !contains_all(title, &words));
    let Some((_, [first, ..])) = topics.first().map(|(title, entries)| (title, entries.as_slice())) else {
        let problem = format!("no built-in scenario mentions `{}`", arguments.words.join(" "));
        return Err(CliError::refused(problem, "try a shorter word, or `swarm-sim list` for all of them"));
    };
    let width = output::width();
    let mut text = Text::new();
    for (title, entries) in &topics {
        text.push(Tone::Heading, title);
        text.end_line();
        push_entries(&mut text, entries, width);
        text.end_line();
    }
    output::print(&text)?;
    output::print_remark(&format!(
        "Run one:  swarm-sim run {0}\nCopy one: swarm-sim new --from {0}",
        first.name
    ));
    Ok(ExitStatus::Passed)
}

/// The scenarios of a topic that have each of these lowercase words in their name, topic or description.
fn matches(topic: &Topic, words: &[String]) -> Vec<Entry> {
    let entry = |name: &&'static str| Entry { name, about: library::about(name).unwrap_or_default() };
    let has_all_words =
        |Entry { name, about }: &Entry| contains_all(&format!("{name} {} {about}", topic.title), words);
    topic.scenarios.iter().map(entry).filter(has_all_words).collect()
}

fn contains_all(text: &str, lowercase_words: &[String]) -> bool {
    let text = text.to_lowercase();
    lowercase_words.iter().all(|word| text.contains(word))
}

/// Adds names and descriptions as two columns that fit into `width`.
fn push_entries(text: &mut Text, entries: &[Entry], width: usize) {
    let name_width = entries.iter().map(|entry| entry.name.len()).max().unwrap_or_default();
    let beside_name = 2 + name_width + 2;
    let is_beside = beside_name + DESCRIPTION_WIDTH_MIN <= width;
    let indent = if is_beside { beside_name } else { BELOW_NAME };
    for Entry { name, about } in entries {
        text.plain("  ");
        text.push(Tone::Command, name);
        let mut column = 2 + name.len();
        if !is_beside {
            text.end_line();
            column = 0;
        }
        for line in wrap(about, width.saturating_sub(indent), 0) {
            text.plain(format!("{}{line}\n", " ".repeat(indent - column)));
            column = 0;
        }
    }
}
