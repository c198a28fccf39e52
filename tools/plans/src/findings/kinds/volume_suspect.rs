//! A named volume has a driver that is not for volumes, or is mounted where a file is expected.
use from_stack::inputs::assumed::has_wrong_driver;
use from_stack::trial::{End, ServiceOutcome};
use from_stack::words::plain;
use sim_core::model::spec::{Mount, MountKind};
use sim_core::model::unix_path;

use crate::findings::configured::ConfiguredService;
use crate::findings::{Finding, Kind, Level, Proof, Topic, claim, settings};

pub(crate) const KIND: Kind = Kind {
    code: "volume-suspect",
    level: Level::Warning,
    topic: Topic::Settings,
    meaning: &[
        "a named volume has a network or storage driver such as `overlay`, or is mounted at the path of a file",
        "A problem if its tasks stay pending for that",
    ],
    find: |evidence| settings::in_plan(evidence, rule),
};

/// Extensions that folders hardly ever have, unlike those of `conf.d`, `graph.db` and `wiki.js`.
const FILE_EXTENSIONS: [&str; 16] = [
    "cfg",
    "cnf",
    "conf",
    "ini",
    "json",
    "pem",
    "php",
    "properties",
    "py",
    "sh",
    "sock",
    "sql",
    "toml",
    "xml",
    "yaml",
    "yml",
];

pub(in crate::findings) fn rule(services: &[ConfiguredService<'_>]) -> Vec<Finding> {
    let findings = services.iter().flat_map(|service| {
        let mounts = service.container().mounts.iter();
        let named = mounts.filter(|mount| mount.kind == MountKind::Volume && !mount.source.is_empty());
        named.filter_map(move |mount| wrong_driver(service, mount).or_else(|| as_file(service, mount)))
    });
    let with_cause = |finding: Finding| {
        let cause = finding.subject.clone();
        finding.caused_by(cause)
    };
    findings.map(with_cause).collect()
}

/// True if the tasks of a run wait for a plugin that cannot exist.
pub(super) fn lacks_driver(run: &ServiceOutcome) -> bool {
    matches!(&run.end, End::Stuck(blockage) if blockage.has_filter( "plugins"))
        && run.after.iter().flat_map(|spec| &spec.task.container.mounts).any(has_wrong_driver)
}

/// Reports a volume whose driver is not a volume driver. It is a problem if tasks have to start with it.
fn wrong_driver(service: &ConfiguredService<'_>, mount: &Mount) -> Option<Finding> {
    has_wrong_driver(mount).then(|| {
        let volume = plain(&mount.source);
        let name = service.name;
        let driver = &mount.driver;
        let text = claim(
            format!("The volume {volume} of {name} has the driver {driver}, which is not a volume driver"),
            ": tasks stay pending.",
        );
        let finding = service.finding(&KIND, text, &["Remove `driver` from the volume."]);
        let finding = finding.at_keys(&["volumes", &mount.target]).about(&volume);
        match service.outcomes.iter().find(|run| lacks_driver(run)) {
            Some(run) => finding.shown_by(run, Proof::Ending).at_level(Level::Problem),
            None => finding.problem_if(service.starts_without_runs()),
        }
    })
}

/// Reports a volume that is mounted at a path with the extension of a file.
fn as_file(service: &ConfiguredService<'_>, mount: &Mount) -> Option<Finding> {
    let extension = unix_path::extension(&mount.target)?;
    (FILE_EXTENSIONS.contains(&extension) && !mount.options.other.contains_key("volume-subpath")).then(|| {
        let volume_at_target = plain(&format!("{} at {}", mount.source, mount.target));
        let text = format!(
            "{} mounts the volume {volume_at_target}, but a volume is a folder and not a file.",
            service.name
        );
        let remedy = "Use a config for the file, or mount the volume at a folder.";
        service.finding(&KIND, text, &[remedy]).at_keys(&["volumes", &mount.target]).about(&volume_at_target)
    })
}
