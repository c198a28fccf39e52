//! Images whose tag may point to another digest by now. Docker asks the registry, a plan does not.
use from_stack::trial::{Action, ServicePlan};
use from_stack::words::list;
use reports::counted;
use sim_core::model::command::ResolveImage;

use crate::findings::{Evidence, Finding, Kind, Level, Topic};

pub(crate) const KIND: Kind = Kind {
    code: "image-may-have-moved",
    level: Level::Note,
    topic: Topic::Settings,
    meaning: &["a tag such as `latest` may point to another image by now"],
    find: |evidence| floating_tags(evidence).into_iter().collect(),
};

/// Reports the tasks that would be replaced if `latest` has moved in the registry. Only plans against a dump have
/// this finding.
fn floating_tags(&Evidence { runs, services, .. }: &Evidence<'_>) -> Option<Finding> {
    if runs.prepared.basis.cluster.is_none() || runs.prepared.deploy.resolve_image != ResolveImage::Always {
        return None;
    }
    let has_floating_tag = |image: &str| {
        let name = image.rsplit('/').next().unwrap_or_default();
        !image.contains('@') && name.split_once(':').is_none_or(|(_, tag)| tag == "latest")
    };
    let may_be_replaced = |service: &&ServicePlan| {
        let is_redeployed = matches!(service.action, Action::None | Action::Update);
        is_redeployed && service.replaced == 0 && has_floating_tag(&service.image)
    };
    let moving: Vec<&ServicePlan> = services.iter().filter(may_be_replaced).collect();
    let tasks: u64 = moving.iter().map(|service| service.kept).sum();
    let names: Vec<&str> = moving.iter().map(|service| service.name.as_str()).collect();
    if tasks == 0 {
        return None;
    }
    let image_has = if names.len() == 1 { "its image has" } else { "their images have" };
    let text = format!(
        "{} of {} would be replaced if {image_has} been pushed again since (no fixed tag). \
         `--resolve-image changed` prevents it.",
        counted(tasks, "task"),
        list(&names)
    );
    Some(KIND.finding(None, text))
}
