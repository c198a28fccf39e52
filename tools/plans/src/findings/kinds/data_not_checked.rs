//! Another version gets the data of a service, and no rule says that it can read it.
use sim_core::model::Storage;
use sim_core::model::setup::{Reads, image_name};

use super::{data_unusable, starts_without_data};
use crate::findings::data::notes;
use crate::findings::{Kind, Level, ReportedFinding, Topic};
use crate::plan::{Runs, ServicePlan};
use crate::trial::ServiceOutcome;
use crate::words::plain;

pub(crate) const KIND: Kind = Kind {
    code: "data-not-checked",
    level: Level::Warning,
    topic: Topic::Data,
    meaning: "another image, an unknown version or one for which [`reads`](scenario-format.md#data) has no answer gets the declared data. A note if the image has no rule about versions",
    find: |evidence| evidence.each_service(unchecked_version),
};

fn unchecked_version(
    runs: &Runs<'_>,
    service: &ServicePlan,
    seen: &[&ServiceOutcome],
) -> Option<ReportedFinding> {
    if notes(seen).any(|note| data_unusable::harm(note).or(starts_without_data::harm(note)).is_some()) {
        return None;
    }
    let seen = seen.first()?;
    let is_kept = |storage| !matches!(storage, Storage::Container | Storage::AnonymousVolume);
    if service.before() == 0
        || service.fields.iter().all(|field| field.path != "image")
        || !seen.declared.iter().any(|copy| is_kept(copy.storage))
    {
        return None;
    }
    let (old, new) =
        (&seen.before.as_ref()?.task.container.image, &seen.after.as_ref()?.task.container.image);
    let extensions = runs.prepared.setup.extensions();
    let data = extensions.data_of(new)?;
    let why = match (extensions.data_of(old).map(|data| data.version_of(old)), data.version_of(new)) {
        _ if image_name(old) != image_name(new) => "They are different images.",
        (None, _) => "The data of the old image is not described.",
        (Some(None), _) | (_, None) => "A tag without a number can be any version.",
        (Some(written), own) if written == own || data.reads.is_complete() => return None,
        _ => "No rule for these two versions is known.",
    };
    let [old, new] = [old, new].map(|image| plain(image.split('@').next().unwrap_or_default()));
    let name = &service.name;
    let text =
        format!("It was not checked whether {new} can read the data of {name}, which {old} has written.");
    let mut finding = KIND.finding(Some(name), text);
    finding.reasons.push(why.to_owned());
    finding.reasons.push("Read the upgrade notes of the image, and back up the data first.".to_owned());
    if data.reads == Reads::Any {
        finding.level = Level::Note;
    }
    Some(finding)
}
