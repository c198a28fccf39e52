//! A memory limit is below what the program takes.
use from_stack::specs::memory_limit;
use from_stack::trial::exits::unseen_kill;
use from_stack::words::memory;

use crate::findings::configured::ConfiguredService;
use crate::findings::versions::printable_image;
use crate::findings::{Finding, Kind, Level, Topic, causes, commands, settings};

pub(crate) const KIND: Kind = Kind {
    code: "memory-too-low",
    level: Level::Warning,
    topic: Topic::Settings,
    meaning: &[
        "a memory limit leaves no room beside the Java heap, is below the assumed need of a known image or what `--images` says that the program uses, or is cut to half or less",
    ],
    find: |evidence| settings::in_plan(evidence, rule),
};

const SETTING: &str = "deploy.resources.limits.memory";

pub(in crate::findings) fn rule(services: &[ConfiguredService<'_>]) -> Vec<Finding> {
    services.iter().filter_map(find).collect()
}

fn find(service: &ConfiguredService<'_>) -> Option<Finding> {
    if service.is_unknown_setting(SETTING) {
        return None;
    }
    let finding = match unseen_kill(service.context.setup, service.after) {
        Some(kill) => service.finding(&KIND, causes::of_unseen_kill(service.name, kill), &[]).about("use"),
        None => memory_limit(service.after)
            .and_then(|limit| below_need(service, limit).or_else(|| halved_limit(service, limit)))?,
    };
    Some(finding.at_keys(&["deploy", "resources", "limits", "memory"]))
}

/// Reports a `limit`, in bytes, that is at most half of the old one.
fn halved_limit(service: &ConfiguredService<'_>, limit: i64) -> Option<Finding> {
    let mut unknown = service.context.unknown.old_settings.iter();
    let is_known = !unknown.any(|setting| setting.service == service.name && setting.path == SETTING);
    let old = memory_limit(service.before?).filter(|old| is_known && limit <= old / 2)?;
    let name = service.name;
    let from = memory(old);
    let to = memory(limit);
    let text = match memory_limit(service.current_spec()?) == Some(old) {
        true => format!("The memory limit of {name} falls from {from} to {to}."),
        false => {
            format!("The memory limit of {name} is {to}, and was {from} before the update that has failed.")
        }
    };
    let reason = "At its limit, a program is killed. Check what it takes at its start and under load (`docker stats`).";
    Some(service.finding(&KIND, text, &[reason]).about("cut"))
}

/// Reports a `limit`, in bytes, that the Java heap fills, or that is below the need of a known image.
fn below_need(service: &ConfiguredService<'_>, limit: i64) -> Option<Finding> {
    let container = service.container();
    let values = commands::variables(container).map(|(_, value)| value).chain(commands::words(container));
    let heap = values.flat_map(str::split_whitespace).filter_map(java_heap_bytes).max();
    let least = || service.known_image()?.least_memory(&container.image).filter(|least| limit < *least);
    let need = match heap.filter(|heap| *heap >= limit) {
        Some(_) => "its Java heap alone may take that much (-Xmx)".to_owned(),
        None => format!(
            "{} needs {} with its default settings (assumed)",
            printable_image(&container.image),
            memory(least()?)
        ),
    };
    let text = format!("{} has a memory limit of {}, but {need}.", service.name, memory(limit));
    Some(service.finding(&KIND, text, &["At its limit, a program is killed."]))
}

/// The heap size that a flag such as `-Xmx2g` sets. `None` for other words.
fn java_heap_bytes(word: &str) -> Option<i64> {
    let size = word.trim_matches(['"', '\'']).strip_prefix("-Xmx")?.to_ascii_lowercase();
    let (number, shift) = [('k', 10), ('m', 20), ('g', 30)]
        .into_iter()
        .find_map(|(unit, shift)| Some((size.strip_suffix(unit)?, shift)))?;
    number.parse::<i64>().ok()?.checked_mul(1 << shift)
}
