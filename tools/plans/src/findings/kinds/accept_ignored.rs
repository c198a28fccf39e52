//! A file accepts something that cannot be accepted.
use crate::findings::accept::{AcceptanceError, KEYS};
use crate::findings::{Finding, Kind, Level, Topic};

pub(crate) const KIND: Kind = Kind {
    code: "accept-ignored",
    level: Level::Note,
    topic: Topic::Settings,
    meaning: &["a word under `accept` is not a kind that can be accepted"],
    find: |evidence| evidence.accepted.mistakes.iter().map(finding).collect(),
};

fn finding((service, error): &(Option<String>, AcceptanceError)) -> Finding {
    let owner = service.as_deref().unwrap_or("the stack");
    let error = error.to_string();
    let end = if error.ends_with('?') { "" } else { "." };
    KIND.finding(service.as_deref(), format!("In `accept` of {owner}, {error}{end}")).at_keys(&KEYS)
}
