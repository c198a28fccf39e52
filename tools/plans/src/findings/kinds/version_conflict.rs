//! An image that is known not to work with the engines of the cluster.
use from_stack::words::plain;
use sim_core::model::version::ENGINE_VERSION;

use crate::findings::configured::ConfiguredService;
use crate::findings::versions::printable_image;
use crate::findings::{Finding, Kind, Level, Topic, known_versions, settings};

pub(crate) const KIND: Kind = Kind {
    code: "version-conflict",
    level: Level::Warning,
    topic: Topic::Settings,
    meaning: &[
        "the version of an image is known not to work with the engine of a manager in the dump",
        "A note without a dump, if that holds for current engines",
    ],
    find: |evidence| settings::in_plan(evidence, rule),
};

pub(in crate::findings) fn rule(services: &[ConfiguredService<'_>]) -> Vec<Finding> {
    services.iter().filter_map(conflict).collect()
}

fn conflict(service: &ConfiguredService<'_>) -> Option<Finding> {
    let image = &service.container().image;
    let Some(dump) = service.context.dump else {
        let known = known_versions::of_image(image, ENGINE_VERSION)?;
        let text = format!(
            "{} does not work with current engines, such as {ENGINE_VERSION}.",
            printable_image(image)
        );
        let reason = format!("It {}. {}: see {}", known.effect, known.remedy, known.source);
        return Some(service.finding(&KIND, text, &[&reason]).at_keys(&["image"]).at_level(Level::Note));
    };
    let managers = dump.nodes.iter().filter(|node| node.is_manager());
    let mut engines = managers.map(|node| &node.description.engine.engine_version);
    let (engine, known) =
        engines.find_map(|engine| Some((engine, known_versions::of_image(image, engine)?)))?;
    let text = format!("{} is known not to work with Engine {}.", printable_image(image), plain(engine));
    let reason = format!("It {}. {}: see {}", known.effect, known.remedy, known.source);
    Some(service.finding(&KIND, text, &[&reason]).at_keys(&["image"]))
}
