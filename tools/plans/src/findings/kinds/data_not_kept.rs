//! The data of a program ends with each of its tasks.
use from_stack::words::plain;
use sim_core::model::setup::SecondWriter;

use super::starts_without_data;
use crate::findings::deployed::{self, DeployedService};
use crate::findings::{Finding, Kind, Level, Topic, claim};

pub(crate) const KIND: Kind = Kind {
    code: "data-not-kept",
    level: Level::Warning,
    topic: Topic::Data,
    meaning: &[
        "no mount holds the path at which the image keeps its data, so each task starts empty",
        "A problem if the task of a database is replaced",
        "A cache without mounts is left out",
    ],
    find: |evidence| deployed::each(evidence, find),
};

fn find(service: &DeployedService<'_>) -> Option<Finding> {
    let name = service.name;
    let container = service.container();
    let data_behaviour = service.data_behaviour(service.after)?;
    let paths = service.data_paths(service.after);
    let other_mount =
        service.data_mounts(service.after).into_iter().find(|data_mount| !data_mount.is_declared);
    let has_unknown_target = container.mounts.iter().any(|mount| service.is_unknown(&mount.target));
    if service.runs_once() || has_unknown_target || service.is_cache() && other_mount.is_none() {
        return None;
    }
    if starts_without_data::find(service).is_some() {
        return None;
    }
    let first = paths.first().filter(|first| !service.is_unknown(&first.path))?;
    let path = plain(&first.path);
    let has_fixed_name = !container.hostname.is_empty() && !container.hostname.contains(".Task.ID");
    let (reason, remedy) = match (&first.data_mount, other_mount) {
        (Some(_), _) if !data_behaviour.per_hostname || has_fixed_name => return None,
        (Some(_), _) => {
            ("its folder is named after its host name".to_owned(), "Give it a fixed `hostname`.".to_owned())
        }
        (None, Some(data_mount)) => (
            format!(
                "it writes to {path}, but {} is mounted at {}",
                data_mount.place,
                plain(&data_mount.mount.target)
            ),
            format!("Export the data, then mount a volume at {path} itself."),
        ),
        (None, None) => {
            (format!("no volume is mounted at {path}"), "Export the data before you add one.".to_owned())
        }
    };
    let text = claim(format!("{name} loses its data with each task"), &format!(": {reason}."));
    let finding =
        service.finding(&KIND, text, &[]).at_keys(&["volumes"]).because(service.before.map(|_| remedy));
    let is_database =
        matches!(data_behaviour.second_writer, Some(SecondWriter::Fails | SecondWriter::Damages));
    let is_lost = service.plan.replaced > 0 && !service.is_cache();
    Some(finding.problem_if(is_lost && (is_database || service.known_image().is_none())))
}
