//! Reads from the set-up of a trial what it has changed, as the steps of a fix with their edits in the user's files.
//!
//! Rules do not describe their fixes: this module compares the two set-ups, so a step is always what was tried. A rule that
//! changes a new kind of thing needs a comparison here, which the test that pastes the edits of each rule asks for.
mod clients;
mod cluster;
mod commands;
mod definition;
mod programs;
mod services;
mod settings;
mod timeline;

use reports::analysis::fix::{Edit, EditKind, FixAction, FixStep, ServiceFix, Trend};
use reports::analysis::places::Place;
use scenarios::Scenario;
use scenarios::source_file::SourceValue;
use scenarios::source_map::SourceMap;
use sim_core::kernel::SimDuration;
use sim_core::model::Setup;

use crate::draft::Draft;

/// The steps that lead from a scenario to its draft. None if the user's files cannot say that.
pub(crate) fn steps(original: &Scenario, draft: &Draft) -> Option<Vec<FixStep>> {
    let comparison =
        Comparison { old: &original.setup, new: &draft.setup, draft, map: SourceMap::of(original) };
    let mut steps = Steps::default();
    commands::compare(&comparison, &mut steps);
    programs::compare(&comparison, &mut steps);
    clients::compare(&comparison, &mut steps);
    cluster::compare(&comparison, &mut steps);
    timeline::compare(&comparison, &mut steps)?;
    for step in &mut steps.0 {
        step.edits = Edit::joined(&step.edits);
    }
    Some(steps.0)
}

/// A set-up before and after the rules of a trial.
struct Comparison<'a> {
    old: &'a Setup,
    new: &'a Setup,
    draft: &'a Draft,
    /// The files of the old one.
    map: SourceMap<'a>,
}

/// The steps that were found so far, each action once.
#[derive(Default)]
struct Steps(Vec<FixStep>);

impl Steps {
    fn add(&mut self, action: FixAction, edits: impl IntoIterator<Item = Edit>) {
        for step in &mut self.0 {
            if let Some(merged) = merged(&step.action, &action) {
                step.action = merged;
                step.edits.extend(edits);
                return;
            }
        }
        self.0.push(FixStep { action, edits: edits.into_iter().collect() });
    }

    fn add_for(&mut self, service: &str, fix: ServiceFix, edits: impl IntoIterator<Item = Edit>) {
        self.add(FixAction::Service { service: service.to_owned(), fix }, edits);
    }
}

/// One action for two that lead to the same value, perhaps from different ones.
fn merged(first: &FixAction, second: &FixAction) -> Option<FixAction> {
    if first == second {
        return Some(first.clone());
    }
    let without_trend = |action: &FixAction| {
        let mut action = action.clone();
        if let FixAction::Heartbeat(trend, _)
        | FixAction::Service { fix: ServiceFix::Amount(_, trend, _), .. } = &mut action
        {
            *trend = Trend::Set;
        }
        action
    };
    Some(without_trend(first)).filter(|action| *action == without_trend(second))
}

fn flags(text: String, place: Option<Place>) -> Edit {
    Edit { text, place, kind: EditKind::Flags }
}

fn keys(text: String, place: Option<Place>) -> Edit {
    Edit { text, place, kind: EditKind::Keys }
}

fn item(text: String, place: Option<Place>) -> Edit {
    Edit { text, place, kind: EditKind::Item }
}

fn removal(text: String, place: Option<Place>) -> Edit {
    Edit { text, place, kind: EditKind::Removal }
}

/// Sets a value below a table: on the line of its key, or else of the table.
pub(crate) fn key_of(table: SourceValue<'_>, path: &str, value: &str) -> Edit {
    keys(format!("{path}: {value}"), Some(table.place_for(table.get(path))))
}

/// Deletes a scalar below a table. None if it is not written.
fn without_key(table: SourceValue<'_>, path: &str) -> Option<Edit> {
    let written = table.get(path)?;
    Some(removal(format!("{path}: {}", written.text()), Some(table.place_for(Some(written)))))
}

/// A duration as commands and files take it: `30s`, `250ms`.
fn duration(time: SimDuration) -> String {
    let is_milliseconds = (1..1_000).contains(&time.as_millis()) && time.as_nanos().is_multiple_of(1_000_000);
    if is_milliseconds { format!("{}ms", time.as_millis()) } else { time.to_string() }
}
