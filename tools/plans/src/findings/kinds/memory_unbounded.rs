//! Elasticsearch sizes its heap by the memory of its node, because nothing else tells it a size.
use from_stack::specs::memory_limit;
use scenarios::known_images::tag_of;
use scenarios::profile::names::has_word;

use crate::findings::commands::{self, file_name};
use crate::findings::configured::ConfiguredService;
use crate::findings::{Finding, Kind, Level, Topic, claim, settings};

pub(crate) const KIND: Kind = Kind {
    code: "memory-unbounded",
    level: Level::Warning,
    topic: Topic::Settings,
    meaning: &["Elasticsearch 7.11 or later has neither a heap size nor a memory limit or reservation"],
    find: |evidence| settings::in_plan(evidence, rule),
};

/// The first version without a fixed default heap.
const AUTOMATIC_HEAP: (u32, u32) = (7, 11);

pub(in crate::findings) fn rule(services: &[ConfiguredService<'_>]) -> Vec<Finding> {
    services.iter().filter_map(find).collect()
}

fn find(service: &ConfiguredService<'_>) -> Option<Finding> {
    service.known_image().filter(|image| image.name() == "elasticsearch")?;
    let container = service.container();
    let mut numbers = tag_of(&container.image).split(['.', '-']).map_while(|part| part.parse::<u32>().ok());
    let version = (numbers.next()?, numbers.next().unwrap_or(0));
    // With a command of its own, the image mostly runs one of its tools.
    if version < AUTOMATIC_HEAP || may_bound_heap(service) || !commands::words(container).is_empty() {
        return None;
    }
    let text = claim(
        format!("{} has neither a heap size nor a memory limit", service.name),
        ": Elasticsearch then takes about half of the memory of its node, up to 31g.",
    );
    Some(service.finding(
        &KIND,
        text,
        &["Set deploy.resources.limits.memory, or -Xms and -Xmx in ES_JAVA_OPTS."],
    ))
}

/// True if the service has a memory limit or reservation, or a variable or file that may set the size of the heap.
fn may_bound_heap(service: &ConfiguredService<'_>) -> bool {
    let container = service.container();
    let files = container.configs.iter().chain(&container.secrets).flat_map(|file| &file.target);
    let mut targets =
        files.map(|target| &target.name).chain(container.mounts.iter().map(|mount| &mount.target));
    let may_set_heap = |(name, value): (&str, &str)| {
        service.is_unknown(name)
            || has_word(name, &["java"])
                && (value.is_empty()
                    || service.is_unknown(value)
                    || has_word(value, &["Xmx", "Xms", "MaxHeapSize"]))
    };
    let mut reservations = service.after.task.resources.iter().flat_map(|resources| &resources.reservations);
    memory_limit(service.after).is_some()
        || service.is_unknown_setting("deploy.resources.limits.memory")
        || reservations.any(|reserved| reserved.memory_bytes > 0)
        || commands::variables(container).any(may_set_heap)
        || targets
            .any(|path| path.contains("jvm.options") || file_name(path.trim_end_matches('/')) == "config")
}
