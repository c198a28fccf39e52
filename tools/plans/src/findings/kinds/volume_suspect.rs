//! A named volume has a driver that is not for volumes, or is mounted where a file is expected.
use std::path::Path;

use sim_core::model::spec::{Mount, MountKind};

use crate::findings::deployed::{self, Deployed};
use crate::findings::{Evidence, Kind, Level, ReportedFinding, Topic, claim};
use crate::words::{grouped, plain};

pub(crate) const KIND: Kind = Kind {
    code: "volume-suspect",
    level: Level::Warning,
    topic: Topic::Settings,
    meaning: &[
        "a named volume has a network or storage driver such as `overlay`, or is mounted at the path of a file",
    ],
    find,
};

const OTHER_DRIVERS: [&str; 6] = ["bridge", "host", "ipvlan", "macvlan", "overlay", "overlay2"];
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

fn find(evidence: &Evidence<'_>) -> Vec<ReportedFinding> {
    let all = deployed::each(evidence, |service| {
        let mounts = service.container().mounts.iter();
        let named = mounts.filter(|mount| mount.kind == MountKind::Volume && !mount.source.is_empty());
        named
            .filter_map(|mount| wrong_driver(service, mount).or_else(|| as_file(service, mount)))
            .collect::<Vec<_>>()
    });
    let by_cause = grouped(all.into_iter().map(|finding| (finding.subject.clone(), finding)));
    by_cause.into_iter().filter_map(|(_, same)| same.into_iter().next()).collect()
}

pub(super) fn has_wrong_driver(mount: &Mount) -> bool {
    OTHER_DRIVERS.contains(&mount.driver.as_str())
}

fn wrong_driver(service: &Deployed<'_>, mount: &Mount) -> Option<ReportedFinding> {
    has_wrong_driver(mount).then(|| {
        let volume = plain(&mount.source);
        let text = claim(
            format!(
                "The volume {volume} of {} has the driver {}, which is not a volume driver",
                service.name, mount.driver
            ),
            ": tasks stay pending unless a plugin has that name.",
        );
        let finding = service.finding(&KIND, text, &["Remove `driver` from the volume."]);
        finding.at_keys(&["volumes", &mount.target]).about(&volume)
    })
}

fn as_file(service: &Deployed<'_>, mount: &Mount) -> Option<ReportedFinding> {
    let extension = Path::new(&mount.target).extension()?.to_str()?;
    (FILE_EXTENSIONS.contains(&extension) && !mount.options.other.contains_key("volume-subpath")).then(|| {
        let what = plain(&format!("{} at {}", mount.source, mount.target));
        let text =
            format!("{} mounts the volume {what}, but a volume is a folder and not a file.", service.name);
        let remedy = "Use a config for the file, or mount the volume at a folder.";
        service.finding(&KIND, text, &[remedy]).at_keys(&["volumes", &mount.target]).about(&what)
    })
}
