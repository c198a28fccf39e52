//! The times and names of the objects in a dump.
use std::collections::BTreeMap;
use std::time::{Duration, SystemTime};

use docker_api::Node;
use sim_core::kernel::SortedSet;
use sim_core::model::Availability;
use stacks::Timestamp;

/// The option in which a swarm shows the VXLAN IDs that it has given to a network.
pub const VXLAN_OPTION: &str = "com.docker.network.driver.overlay.vxlanid_list";

/// A time in a dump: RFC 3339, in any zone, or with an offset as other tools write it. None before 1970, where Go has the time that stands for "never".
#[must_use]
pub fn time(text: &str) -> Option<SystemTime> {
    let nanos = Timestamp::parse_flag(&with_usual_offset(&text.replacen(' ', "T", 1)))?.unix_nanos();
    SystemTime::UNIX_EPOCH.checked_add(Duration::from_nanos(nanos.try_into().ok()?))
}

/// A time with `+02:00` in place of `+0200`, `+02`, or Go's ` +0200 CEST`.
fn with_usual_offset(text: &str) -> String {
    let of_day = text.find('T').unwrap_or(text.len());
    let Some(sign) = text[of_day..].find(['+', '-']).map(|at| of_day + at) else { return text.to_owned() };
    let local = text[..sign].trim_end();
    let offset = text[sign..].split(' ').next().unwrap_or_default();
    match offset.split_at_checked("+02".len()) {
        Some((hours, "")) => format!("{local}{hours}:00"),
        Some((hours, minutes)) => format!("{local}{hours}:{}", minutes.trim_start_matches(':')),
        None => text.to_owned(),
    }
}

/// The names of nodes in the scenario, by their IDs: their simplified hostnames, with a number if that name is taken.
#[must_use]
pub fn node_names(nodes: &[Node]) -> BTreeMap<&str, String> {
    // Scenarios reserve two names, and have a zone called `default`.
    let mut taken = SortedSet::from(["all", "self", "default"].map(str::to_owned));
    let mut names = BTreeMap::new();
    for node in nodes {
        let is_allowed = |c: &char| c.is_ascii_alphanumeric() || matches!(c, '-' | '_' | '.');
        // A command would take a name that begins with `-` for an option.
        let hostname: String =
            node.description.hostname.chars().filter(is_allowed).skip_while(|c| *c == '-').take(50).collect();
        let name =
            unused_name(if hostname.is_empty() { "node" } else { &hostname }, |name| taken.contains(name));
        taken.insert(name.clone());
        names.insert(node.id.as_str(), name);
    }
    names
}

/// The first of `NAME`, `NAME-2`, `NAME-3` and so on that is not taken.
pub fn unused_name(name: &str, is_taken: impl Fn(&str) -> bool) -> String {
    let mut candidate = name.to_owned();
    let mut number = 1;
    while is_taken(&candidate) {
        number += 1;
        candidate = format!("{name}-{number}");
    }
    candidate
}

/// Whether a node may get tasks. None if the dump does not say it, or uses a word that docker does not know.
#[must_use]
pub fn availability(node: &Node) -> Option<Availability> {
    match node.spec.availability.as_str() {
        "active" => Some(Availability::Active),
        "pause" => Some(Availability::Pause),
        "drain" => Some(Availability::Drain),
        _ => None,
    }
}

/// True if a node is known to be neither paused nor drained.
#[must_use]
pub fn is_active(node: &Node) -> bool {
    availability(node) == Some(Availability::Active)
}
