//! The zones of a cluster. A dump has them only as node labels.
use std::collections::BTreeMap;

use sim_core::kernel::SortedSet;
use sim_core::model::{Setup, constraint};

/// Node labels that name a zone, also after a prefix such as `topology.kubernetes.io/`. The most usual come first.
const ZONE_LABELS: [&str; 8] =
    ["zone", "az", "availability_zone", "availability-zone", "datacenter", "dc", "rack", "region"];

/// The node labels that name zones: those with a usual name, and then those over which an existing service is spread.
#[must_use]
pub fn labels(setup: &Setup) -> Vec<&str> {
    let services = &setup.initial.existing.services;
    let placements = services.iter().flat_map(|service| &service.create.spec.task.placement);
    let preferences = placements.flat_map(|placement| &placement.preferences);
    let spread: SortedSet<&str> =
        preferences.filter_map(|key| constraint::label_name(key, "node.labels.")).collect();
    let rank = |label: &str| {
        let last = label.rsplit(['.', '/']).next().unwrap_or_default().to_lowercase();
        let usual = ZONE_LABELS.iter().position(|usual| *usual == last);
        usual.or(spread.contains(label).then_some(ZONE_LABELS.len()))
    };
    let all = setup.hosts.values().flat_map(|host| host.labels.keys());
    let ranked: SortedSet<(usize, &str)> =
        all.filter_map(|label| Some((rank(label)?, label.as_str()))).collect();
    ranked.into_iter().map(|(_, label)| label).collect()
}

/// The names of the hosts of each zone. If all hosts have the same `zone`, the first of the [`labels`] with several values
/// divides them, as `zone=a` and `zone=b`. Hosts without that label then form a zone of their own.
#[must_use]
pub fn hosts(setup: &Setup) -> BTreeMap<String, Vec<String>> {
    let label = dividing_label(setup);
    let mut zones: BTreeMap<String, Vec<String>> = BTreeMap::new();
    for host in setup.hosts.values() {
        let zone = match label.map(|label| (label, host.labels.get(label))) {
            None => setup.zones.get(host.zone).cloned().unwrap_or_default(),
            Some((label, Some(value))) => format!("{label}={value}"),
            Some((label, None)) => format!("{label} unset"),
        };
        zones.entry(zone).or_default().push(host.name.clone());
    }
    zones
}

/// The first of the [`labels`] with several values, if all hosts have the same `zone`.
pub(crate) fn dividing_label(setup: &Setup) -> Option<&str> {
    let declared: SortedSet<_> = setup.hosts.values().map(|host| host.zone).collect();
    let varies = |label: &&str| {
        setup.hosts.values().filter_map(|host| host.labels.get(*label)).collect::<SortedSet<_>>().len() > 1
    };
    if declared.len() > 1 { None } else { labels(setup).into_iter().find(varies) }
}
