//! Images whose tag may point to another digest by now. Docker asks the registry, a plan does not.
use reports::counted;
use sim_core::model::command::ResolveImage;

use crate::findings::{Evidence, Kind, Level, ReportedFinding, Topic};
use crate::trial::{Action, ServicePlan};
use crate::words::list;

pub(crate) const KIND: Kind = Kind {
    code: "image-may-have-moved",
    level: Level::Note,
    topic: Topic::Settings,
    meaning: &["a tag such as `latest` may point to another image by now"],
    find: |evidence| floating_tags(evidence).into_iter().collect(),
};

fn floating_tags(&Evidence { runs, services, .. }: &Evidence<'_>) -> Option<ReportedFinding> {
    runs.prepared
        .basis
        .cluster
        .as_ref()
        .filter(|_| runs.prepared.deploy.resolve_image == ResolveImage::Always)?;
    let floats = |image: &str| {
        let name = image.rsplit('/').next().unwrap_or_default();
        !image.contains('@') && name.split_once(':').is_none_or(|(_, tag)| tag == "latest")
    };
    let same = |service: &&ServicePlan| {
        let is_updated = matches!(service.action, Action::None | Action::Update);
        is_updated && service.replaced == 0 && floats(&service.image)
    };
    let moving: Vec<&ServicePlan> = services.iter().filter(same).collect();
    let tasks: u64 = moving.iter().map(|service| service.kept).sum();
    let names: Vec<&str> = moving.iter().map(|service| service.name.as_str()).collect();
    if tasks == 0 {
        return None;
    }
    let was = if names.len() == 1 { "its image has" } else { "their images have" };
    let text = format!(
        "{} of {} would be replaced if {was} been pushed again since (no fixed tag). \
         `--resolve-image changed` prevents it.",
        counted(tasks, "task"),
        list(&names)
    );
    Some(KIND.finding(None, text))
}
