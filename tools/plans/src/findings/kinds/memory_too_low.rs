//! A memory limit is below what the program takes.
use crate::findings::commands;
use crate::findings::deployed::{self, Deployed};
use crate::findings::versions::shown;
use crate::findings::{Kind, Level, ReportedFinding, Topic};
use crate::words::memory;

pub(crate) const KIND: Kind = Kind {
    code: "memory-too-low",
    level: Level::Warning,
    topic: Topic::Settings,
    meaning: "a memory limit leaves no room beside the Java heap, or is below the assumed need of a known image",
    find: |evidence| deployed::each(evidence, find),
};

fn find(service: &Deployed<'_>) -> Option<ReportedFinding> {
    let container = service.container();
    let limit = service.after.task.resources.as_ref()?.limits.as_ref()?.memory_bytes;
    if limit <= 0 || service.is_unknown_setting("deploy.resources.limits.memory") {
        return None;
    }
    let values = commands::variables(container).map(|(_, value)| value).chain(commands::words(container));
    let heap = values.flat_map(str::split_whitespace).filter_map(heap).max();
    let least = || service.known_image()?.least_memory(&container.image).filter(|least| limit < *least);
    let need = match heap.filter(|heap| *heap >= limit) {
        Some(_) => "its Java heap alone may take that much (-Xmx)".to_owned(),
        None => format!(
            "{} needs {} with its default settings (assumed)",
            shown(&container.image),
            memory(least()?)
        ),
    };
    let text = format!("{} has a memory limit of {}, but {need}.", service.name, memory(limit));
    let keys = ["deploy", "resources", "limits", "memory"];
    Some(service.finding(&KIND, text, &["At its limit, a program is killed."]).at_keys(&keys))
}

/// The bytes of `-Xmx2g`.
fn heap(word: &str) -> Option<i64> {
    let size = word.trim_matches(['"', '\'']).strip_prefix("-Xmx")?.to_ascii_lowercase();
    let (number, shift) = [('k', 10), ('m', 20), ('g', 30)]
        .into_iter()
        .find_map(|(unit, shift)| Some((size.strip_suffix(unit)?, shift)))?;
    number.parse::<i64>().ok()?.checked_mul(1 << shift)
}
