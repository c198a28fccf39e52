//! A service that the files no longer have keeps running.
use from_stack::trial::{Action, ServicePlan};

use crate::findings::{Finding, Kind, Level, Topic, claim};

pub(crate) const KIND: Kind = Kind {
    code: "stays-behind",
    level: Level::Warning,
    topic: Topic::Settings,
    meaning: &["a service was removed from the files but is still running"],
    find: |evidence| evidence.services.iter().filter_map(find).collect(),
};

fn find(service: &ServicePlan) -> Option<Finding> {
    let name = &service.name;
    let text =
        claim(format!("{name} was removed from the files but is still running"), ". `--prune` removes it.");
    (service.action == Action::Orphan).then(|| KIND.finding(Some(name), text))
}
