//! The commands that the shell would run for a pasted text, as a list that a user can check and change.
use std::ops::Range;

use reports::locale::Locale;
use sim_core::kernel::{SimTime, SortedMap, SortedSet};
use sim_core::model::HostId;
use sim_core::model::setup::Printed;

use super::job::Job;
use super::page::docker_commands;
use super::statements::{Flaw, Statement, lines_of};
use crate::Cluster;

/// The remarks that say what of a page is not among its commands.
const LEFT_OUT: [&str; 9] = [
    "shell-page-block",
    "shell-page-inline",
    "shell-page-no-file",
    "shell-page-offered",
    "shell-page-outside",
    "shell-page-repeat",
    "shell-page-trouble",
    "shell-page-unused",
    "shell-skipped-placeholder",
];

/// A command of a pasted text, with all that the shell has guessed about it made explicit.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ExtractedCommand {
    /// The name of its host. `None` if it runs wherever the shell is: on the user's own computer, or in a container.
    pub host: Option<String>,
    /// Its lines.
    pub text: String,
    /// True if the shell would not run it: it has a placeholder, or seems to be output or prose.
    pub is_skipped: bool,
    /// What the shell has left out around it, or doubts, in sentences.
    pub remarks: Vec<String>,
}

/// A command that the shell has run for the current text.
#[derive(Clone, Debug)]
pub(super) struct Step {
    pub(super) host: Option<HostId>,
    pub(super) text: String,
    /// Where the text has it. None for a command that the shell adds.
    rows: Option<Range<usize>>,
    is_skipped: bool,
    /// True if it saves a block of its page, for whichever host needs the file next.
    saves_block: bool,
    notes: Vec<Printed>,
}

impl Job<'_> {
    /// Records a command that the shell runs by itself, and returns its index.
    pub(super) fn add_step(&mut self, host: Option<HostId>, text: String) -> usize {
        self.shell.steps.push(Step {
            host,
            text,
            rows: None,
            is_skipped: false,
            saves_block: false,
            notes: Vec::new(),
        });
        self.shell.steps.len() - 1
    }

    /// Records a command for what the shell has done on the user's own computer to prepare the current statement.
    pub(super) fn add_step_before(&mut self, text: String) {
        let added = self.add_step(None, text);
        if let Some(current) = &mut self.step {
            self.shell.steps[*current..=added].rotate_right(1);
            *current += 1;
        }
    }

    /// Records the statement that is about to run.
    pub(super) fn add_statement(&mut self, statement: &Statement) {
        let is_on_own_computer =
            ["docker-machine ", "vagrant "].iter().any(|tool| statement.text.starts_with(tool));
        let host = (self.shell.inside.is_none() && !is_on_own_computer).then_some(self.shell.host);
        let index = self.add_step(host, statement.text.clone());
        let step = &mut self.shell.steps[index];
        step.rows = Some(statement.row..statement.row + statement.height);
        step.is_skipped = matches!(statement.parsed, Err(Flaw::Placeholder(_) | Flaw::NoCommands))
            || self.shell.inside.is_none() && (statement.has_container_prompt || statement.is_for_container);
        step.saves_block =
            statement.saves_block || statement.is_of_page && statement.text.starts_with("cat >");
        self.step = Some(index);
    }

    /// Replaces the text of the statement by the docker command that the shell has made of it, if it is nothing but that.
    pub(super) fn correct_step(&mut self, line: String) {
        if let Some(step) = self.step.and_then(|index| self.shell.steps.get_mut(index))
            && step.text.trim_start_matches("sudo ").starts_with("docker ")
            && !step.text.contains([';', '|', '&', '>'])
        {
            step.text = line;
        }
    }

    /// Records the statement for all other hosts too, since the shell has applied it to them.
    pub(super) fn repeat_step_on_other_hosts(&mut self) {
        let Some(step) = self.step.and_then(|index| self.shell.steps.get(index)).cloned() else { return };
        let is_only_mkdir = step.text.trim_start_matches("sudo ").starts_with("mkdir ")
            && !step.text.contains([';', '&', '|']);
        for host in self.hosts().into_iter().filter(|host| is_only_mkdir && Some(*host) != step.host) {
            self.add_step(Some(host), step.text.clone());
        }
    }

    /// Records the time for which the shell has waited by itself.
    pub(super) fn add_pause(&mut self, since: SimTime) {
        let seconds = self.now().since(since).as_millis().div_ceil(1_000);
        if seconds > 0 {
            self.add_step(None, format!("sleep {seconds}"));
        }
    }

    /// Gives the statement its remarks, when it has ended.
    pub(super) fn finish_step(&mut self) {
        let is_left_out = |piece: &&Printed| matches!(piece, Printed::Note(key, _) if LEFT_OUT.contains(key));
        if let Some(step) = self.step.and_then(|index| self.shell.steps.get_mut(index)) {
            step.notes = self.exchange.output.iter().filter(is_left_out).cloned().collect();
        }
    }
}

/// The steps of a text, and between them, as skipped steps, all its other docker commands.
fn with_other_commands(text: &str, steps: &[Step]) -> Vec<Step> {
    let mut texts_by_row = SortedMap::<usize, Vec<&str>>::new();
    let mut saved_lines = SortedSet::new();
    for step in steps {
        for row in step.rows.clone().into_iter().flatten() {
            texts_by_row.entry(row).or_default().push(&step.text);
        }
        if step.saves_block {
            saved_lines.extend(step.text.lines().map(str::trim));
        }
    }
    let lines = lines_of(text);
    let blank_lines = text.lines().count() - lines.len();
    let is_listed = |row: usize, command: &str| match texts_by_row.get(&row) {
        // A sentence can have several commands, of which only some are steps.
        Some(texts) if lines[row].matches('`').count() > 2 => texts.iter().any(|text| text.contains(command)),
        Some(_) => true,
        None => saved_lines.contains(lines[row].trim()),
    };
    let skipped = |(row, text): (usize, String)| {
        let note = Printed::Note("shell-unlisted", vec![("name", (blank_lines + row + 1).to_string())]);
        Step {
            host: None,
            text,
            rows: Some(row..row + 1),
            is_skipped: true,
            saves_block: false,
            notes: vec![note],
        }
    };
    let mut others =
        docker_commands(&lines).into_iter().filter(|(row, command)| !is_listed(*row, command)).peekable();
    let mut all = Vec::new();
    for step in steps {
        let start = step.rows.as_ref().map_or(0, |rows| rows.start);
        while let Some(other) = others.next_if(|(row, _)| *row < start) {
            all.push(skipped(other));
        }
        all.push(step.clone());
    }
    all.extend(others.map(skipped));
    all
}

/// Removes the remarks about commands in the prose that the list has anyway.
fn drop_repeated_remarks(steps: &mut [Step]) {
    let listed: SortedSet<String> =
        steps.iter().filter(|step| step.is_skipped).map(|step| step.text.clone()).collect();
    let is_repeated = |note: &Printed| matches!(note, Printed::Note("shell-page-inline", values) if values.iter().any(|(_, command)| listed.contains(command)));
    for step in steps {
        step.notes.retain(|note| !is_repeated(note));
    }
}

/// The list for a `text`, for which the shell has run these `steps`.
pub(super) fn commands_of(
    text: &str,
    steps: &[Step],
    cluster: &Cluster,
    locale: Locale,
) -> Vec<ExtractedCommand> {
    let mut steps = with_other_commands(text, steps);
    drop_repeated_remarks(&mut steps);
    let mut commands = Vec::new();
    let mut next_host = None;
    for step in steps.iter().rev() {
        let host = if step.saves_block { step.host.and(next_host.or(step.host)) } else { step.host };
        next_host = host.or(next_host);
        let remark = |piece: &Printed| {
            if let Printed::Note(key, values) = piece {
                Some(reports::shell::note(key, values, locale))
            } else {
                None
            }
        };
        commands.push(ExtractedCommand {
            host: host.map(|host| cluster.objects().names().host(host).to_owned()),
            text: step.text.clone(),
            is_skipped: step.is_skipped,
            remarks: step.notes.iter().filter_map(remark).collect(),
        });
    }
    commands.reverse();
    commands
}

/// The commands as a script for the shell, each behind the prompt of its host. Remarks and skipped commands are comments.
#[must_use]
pub fn script_of(commands: &[ExtractedCommand]) -> String {
    let mut script = String::new();
    for ExtractedCommand { host, text, is_skipped, remarks } in commands {
        let line = host.as_ref().map_or_else(|| format!("$ {text}"), |host| format!("[{host}]$ {text}"));
        let comments = remarks.iter().chain(is_skipped.then_some(&line)).flat_map(|comment| comment.lines());
        script.extend(comments.map(|comment| format!("# {comment}\n")));
        if !is_skipped {
            script += &format!("{line}\n");
        }
    }
    script
}
