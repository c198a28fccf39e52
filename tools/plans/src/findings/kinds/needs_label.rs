//! A constraint asks for a label, a name or a platform of which the old files do not show that a node has it.
use from_stack::inputs::assumed::{added, is_assumed, wanted};
use from_stack::words::list;
use scenarios::suggest::closest;
use sim_core::kernel::SortedSet;

use crate::findings::deployed::{self, DeployedService};
use crate::findings::{Evidence, Finding, Kind, Level, Topic};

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

fn find(evidence: &Evidence<'_>) -> Vec<Finding> {
    let prepared = evidence.runs.prepared;
    let Some(was) = prepared.was.as_ref().filter(|_| prepared.basis.cluster.is_none()) else {
        return Vec::new();
    };
    let old = was.services.iter().flat_map(|create| create.spec.task.constraints());
    let known: SortedSet<String> = old.filter(is_assumed).map(|constraint| wanted(&constraint)).collect();
    let known: Vec<&str> = known.iter().map(String::as_str).collect();
    deployed::each(evidence, |service| new_labels(service, &known))
}

/// Reports the assumed node labels that a service newly needs. `known` has the labels that the old files need.
fn new_labels(service: &DeployedService<'_>, known: &[&str]) -> Option<Finding> {
    let name = service.name;
    let after = service.outcomes[0].after.as_deref()?;
    let added = added(service.before, after);
    let added: Vec<String> = added
        .iter()
        .filter(|constraint| service.prepared.assumes(constraint))
        .map(wanted)
        .filter(|label| !service.is_unknown(label))
        .collect();
    let new: Vec<&String> = added.iter().filter(|label| !known.contains(&label.as_str())).collect();
    if new.is_empty() {
        return None;
    }
    let text = format!("{name} needs a node with {}, which the old file did not need.", list(&new));
    let intended = new.iter().find_map(|label| misspelled(label, known));
    let harm = if service.plan.before() > 0 { "its update never ends" } else { "it never starts" };
    let reason = format!("The plan assumes that a node has it. If none does, {harm}.");
    let level = if intended.is_none() { Level::Note } else { KIND.level };
    let finding = KIND.finding(Some(name), text).at_keys(&["deploy", "placement", "constraints"]);
    Some(
        finding
            .caused_by(list(&new))
            .at_level(level)
            .because(intended.map(|intended| format!("Did you mean {intended}?")))
            .because([reason]),
    )
}

/// The `key=value` among `known` of which `label` looks like a misspelling. Names that differ only in digits are
/// meant to differ.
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
