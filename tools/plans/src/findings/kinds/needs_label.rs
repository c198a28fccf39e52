//! A constraint asks for a label, a name or a platform of which the old files do not show that a node has it.
use std::collections::BTreeSet;

use scenarios::suggest::closest;

use crate::findings::deployed::{self, Deployed};
use crate::findings::{Evidence, Kind, Level, ReportedFinding, Topic};
use crate::inputs::assumed::{added, is_assumed, wanted};
use crate::words::list;

pub(crate) const KIND: Kind = Kind {
    code: "needs-label",
    level: Level::Warning,
    topic: Topic::Rollout,
    meaning: &[
        "a new constraint asks for a node label, a host name or a platform, and no dump shows which node has it",
        "A note, unless it looks like a misspelling of one that the old files have",
    ],
    find,
};

fn find(evidence: &Evidence<'_>) -> Vec<ReportedFinding> {
    let prepared = evidence.runs.prepared;
    let Some(was) = prepared.was.as_ref().filter(|_| prepared.basis.cluster.is_none()) else {
        return Vec::new();
    };
    let old = was.services.iter().flat_map(|create| create.spec.task.constraints());
    let known: BTreeSet<String> = old.filter(is_assumed).map(|constraint| wanted(&constraint)).collect();
    let known: Vec<&str> = known.iter().map(String::as_str).collect();
    deployed::each(evidence, |service| new_labels(service, &known))
}

fn new_labels(service: &Deployed<'_>, known: &[&str]) -> Option<ReportedFinding> {
    let (name, after) = (service.name, service.seen[0].after.as_deref()?);
    let added = added(service.before, after);
    let added: Vec<String> = added
        .iter()
        .filter(|one| service.prepared.assumes(one))
        .map(wanted)
        .filter(|label| !service.is_unknown(label))
        .collect();
    let new: Vec<&String> = added.iter().filter(|label| !known.contains(&label.as_str())).collect();
    if new.is_empty() {
        return None;
    }
    let text = format!("{name} needs a node with {}, which the old file did not need.", list(&new));
    let meant = new.iter().find_map(|label| misspelled(label, known));
    let harm = if service.plan.before() > 0 { "its update never ends" } else { "it never starts" };
    let why = format!("The plan assumes that a node has it. If none does, {harm}.");
    let level = if meant.is_none() { Level::Note } else { KIND.level };
    let finding = KIND.finding(Some(name), text).at_keys(&["deploy", "placement", "constraints"]);
    Some(
        finding
            .caused_by(list(&new))
            .at_level(level)
            .because(meant.map(|meant| format!("Did you mean {meant}?")))
            .because([why]),
    )
}

/// The known `key=value` of which another one looks like a misspelling. Names that differ in digits are meant to differ.
fn misspelled<'a>(label: &str, known: &[&'a str]) -> Option<&'a str> {
    let (key, value) = label.split_once('=')?;
    let letters = |text: &str| text.replace(|letter: char| letter.is_ascii_digit(), "");
    let is_typo = |wrong: &str, right: &str| {
        wrong.len() > 2 && letters(wrong) != letters(right) && closest(wrong, &[right]).is_some()
    };
    known.iter().copied().find(|other| {
        other.split_once('=').is_some_and(|(other_key, other_value)| {
            key == other_key && is_typo(value, other_value) || value == other_value && is_typo(key, other_key)
        })
    })
}
