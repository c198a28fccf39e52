//! A service that can run on several nodes has an image that was probably built on the machine that deploys, and never pushed.
use dumps::Dump;
use scenarios::profile::{Answer, Clue, local_image};
use sim_core::kernel::SortedSet;
use sim_core::model::HostId;
use sim_core::model::setup::image_name;

use crate::findings::configured::ConfiguredService;
use crate::findings::versions::printable_image;
use crate::findings::{Finding, Kind, Level, Topic, claim, settings};

pub(crate) const KIND: Kind = Kind {
    code: "image-of-client",
    level: Level::Warning,
    topic: Topic::Settings,
    meaning: &[
        "a service that can run on several nodes has `build`, or an image without a registry or an owner that is not an official one, so other nodes probably cannot pull it",
    ],
    find: |evidence| settings::in_plan(evidence, rule),
};

pub(in crate::findings) fn rule(services: &[ConfiguredService<'_>]) -> Vec<Finding> {
    services.iter().filter_map(find).collect()
}

fn find(service: &ConfiguredService<'_>) -> Option<Finding> {
    let (setup, image) = (service.context.setup, &service.container().image);
    let origin = local_image(service.after, setup);
    // The runs show what an image does that `--images` says is missing.
    let is_open = origin.value == Answer::Unclear && !setup.images.profile(image, HostId(0)).missing;
    if !is_open
        || !service.has_choice_of_nodes()
        || service.context.dump.is_some_and(|dump| is_distributed(image, dump))
    {
        return None;
    }
    let why = match origin.clue == Clue::Built {
        true => "a deployment neither builds nor pushes it",
        false => "it has no registry or owner, and is not an official image",
    };
    let printable = printable_image(image);
    let text = claim(
        format!("Only the deploying node is known to have {printable}, the image of {}", service.name),
        &format!(": {why}."),
    );
    let reason = "Push it to a registry. If all nodes can get it, write `x-swarm-sim: {image: registry}` in the service.";
    Some(service.finding(&KIND, text, &[reason]).at_keys(&["image"]).caused_by(printable.to_string()))
}

/// True if the repository of an image has a digest in a dump, or runs on several of its nodes.
fn is_distributed(image: &str, dump: &Dump) -> bool {
    let tasks =
        || dump.tasks.iter().filter(|task| image_name(&task.spec.container_spec.image) == image_name(image));
    let nodes: SortedSet<&String> =
        tasks().filter(|task| task.is_running()).map(|task| &task.node_id).collect();
    nodes.len() > 1 || tasks().any(|task| task.spec.container_spec.image.contains('@'))
}
