//! A volume exists, and keeps the driver and the options with which it was created.
use from_stack::inputs::assumed::has_wrong_driver;
use from_stack::words::plain;
use sim_core::model::LOCAL_DRIVER;
use sim_core::model::spec::Mount;

use crate::findings::deployed::{self, DeployedService};
use crate::findings::places::{is_external, is_same_volume};
use crate::findings::{Finding, Kind, Level, Topic};

pub(crate) const KIND: Kind = Kind {
    code: "volume-options-ignored",
    level: Level::Warning,
    topic: Topic::Data,
    meaning: &[
        "`driver` or `driver_opts` have changed, but nodes that have the volume keep the old ones",
        "A problem if declared data is then in two places",
    ],
    find: |evidence| deployed::each(evidence, find),
};

fn find(service: &DeployedService<'_>) -> Vec<Finding> {
    let old_mounts = service.old_container().map_or(&[][..], |container| &container.mounts);
    let changed = |new: &Mount| {
        let old = old_mounts
            .iter()
            .find(|old| is_same_volume(old, new) && !is_external(old) && !is_external(new))?;
        let differs = driver(old) != driver(new) || old.options.driver != new.options.driver;
        // No node has created a volume with a driver that does not exist.
        (differs && !has_wrong_driver(old) && !has_wrong_driver(new)).then(|| finding(service, old, new))
    };
    let mut findings: Vec<Finding> = service.container().mounts.iter().filter_map(changed).collect();
    findings.dedup_by(|left, right| left.subject == right.subject);
    findings
}

fn driver(mount: &Mount) -> &str {
    if mount.driver.is_empty() { LOCAL_DRIVER } else { &mount.driver }
}

/// Reports a volume whose driver or options differ between the mounts `old` and `new`.
fn finding(service: &DeployedService<'_>, old: &Mount, new: &Mount) -> Finding {
    let name = service.name;
    let volume = plain(&new.source);
    let setting = if driver(old) == driver(new) { "options" } else { "driver" };
    let text =
        format!("{name} does not get the new {setting} of {volume} on a node that has this volume already.");
    let finding =
        service.finding(&KIND, text, &[]).at_keys(&["volumes", &new.target]).about(&volume).caused_by(volume);
    let Some((old_place, new_place)) =
        service.place(old).zip(service.place(new)).filter(|(old, new)| old != new)
    else {
        return finding.because(["Docker never changes a volume. Under a new name it is created anew."]);
    };
    let reason = if driver(old) != driver(new) && old_place.source == new_place.source {
        plain(&format!("There it still uses the driver {}, and on other nodes {}.", driver(old), driver(new)))
    } else {
        format!("There it still uses {old_place}, and on other nodes {new_place}.")
    };
    let remedy = "Stop the service, copy the data, and give the volume a new name.";
    let is_declared = service
        .data_mounts(service.after)
        .iter()
        .any(|data_mount| data_mount.is_declared && data_mount.mount == new);
    finding.because([reason.as_str(), remedy]).problem_if(is_declared && !service.is_cache())
}
