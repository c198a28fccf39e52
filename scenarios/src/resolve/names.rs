//! Looks up hosts and zones by name.

use sim_core::kernel::SortedMap;
use sim_core::model::setup::SwarmPart;
use sim_core::model::{HostId, Place, Setup, ZoneId};

use super::reader::{Read, Reader};
use crate::error::{Location, NameKind, Problem};
use crate::fault_plan::leader::LEADER;
use crate::file::{NameList, is_name};
use crate::suggest;

/// The word for all hosts.
pub(super) const ALL: &str = "all";

/// The words that a fault can have as its target, besides names.
pub(super) const GROUPS: [&str; 5] = [ALL, "managers", "workers", "zones", "leader"];

/// All hosts and zones by name and by address.
#[derive(Debug, Default)]
pub(crate) struct PlaceNames {
    pub(crate) hosts: SortedMap<String, HostId>,
    pub(crate) zones: SortedMap<String, ZoneId>,
    pub(super) addresses: SortedMap<String, HostId>,
    /// The zone of each host, in order.
    pub(super) zone_of: Vec<ZoneId>,
    /// The role of each host at time zero, in order.
    pub(super) part_of: Vec<SwarmPart>,
}

impl PlaceNames {
    /// The hosts and zones of a running cluster.
    pub(crate) fn of(setup: &Setup) -> Self {
        let hosts = || setup.hosts.iter();
        PlaceNames {
            hosts: hosts().map(|(id, host)| (host.name.clone(), id)).collect(),
            zones: setup.zones.iter().map(|(id, name)| (name.clone(), id)).collect(),
            addresses: hosts().map(|(id, host)| (host.address.to_string(), id)).collect(),
            zone_of: hosts().map(|(_, host)| host.zone).collect(),
            part_of: hosts().map(|(_, host)| host.part).collect(),
        }
    }

    /// Adds the names that only another cluster has. They stand for no host or zone of this one.
    pub(super) fn accepting(mut self, other: PlaceNames) -> Self {
        for name in other.hosts.into_keys() {
            self.hosts.entry(name).or_insert(HostId(u32::MAX));
        }
        for name in other.zones.into_keys() {
            self.zones.entry(name).or_insert(ZoneId(u32::MAX));
        }
        self
    }

    /// The name of a host or zone.
    pub(crate) fn name(&self, place: Place) -> String {
        let name = match place {
            Place::Host(LEADER) => return "leader".to_owned(),
            Place::Host(host) => self.hosts.iter().find(|(_, other)| **other == host).map(|(name, _)| name),
            Place::Zone(zone) => self.zones.iter().find(|(_, other)| **other == zone).map(|(name, _)| name),
        };
        name.expect("places come from these names").clone()
    }

    /// All hosts in order.
    pub(crate) fn all(&self) -> impl Iterator<Item = HostId> {
        (0..self.zone_of.len()).map(|index| HostId(index as u32))
    }

    /// The places that the target of a fault names: a host, a zone, or one of the [`GROUPS`], in this order of precedence.
    pub(super) fn fault_target(&self, text: &str) -> Option<Vec<Place>> {
        if let Some(place) = self.place(text) {
            return Some(vec![place]);
        }
        let with_part = |part| self.all().filter(move |host| self.part_of[host.0 as usize] == part);
        Some(match text {
            ALL => self.all().map(Place::Host).collect(),
            "managers" => with_part(SwarmPart::Manager).map(Place::Host).collect(),
            "workers" => with_part(SwarmPart::Worker).map(Place::Host).collect(),
            "zones" => self.zones.values().copied().map(Place::Zone).collect(),
            "leader" => vec![Place::Host(LEADER)],
            _ => return None,
        })
    }

    fn place(&self, name: &str) -> Option<Place> {
        let zone = || self.zones.get(name).map(|zone| Place::Zone(*zone));
        self.hosts.get(name).map(|host| Place::Host(*host)).or_else(zone)
    }

    /// The hosts of a place.
    pub(super) fn hosts_of(&self, place: Place) -> Vec<HostId> {
        match place {
            Place::Host(host) => vec![host],
            Place::Zone(zone) => self.all().filter(|host| self.zone_of[host.0 as usize] == zone).collect(),
        }
    }
}

/// Reads the name of a host.
pub(super) fn host(names: &PlaceNames) -> impl Read<HostId> {
    move |reader, text, at| {
        let host = names.hosts.get(text).copied();
        host.or_else(|| reader.unknown(text, at, NameKind::Host, names.hosts.keys(), "hosts"))
    }
}

/// Reads the name of a zone.
pub(super) fn zone(names: &PlaceNames) -> impl Read<ZoneId> {
    move |reader, text, at| {
        let zone = names.zones.get(text).copied();
        zone.or_else(|| reader.unknown(text, at, NameKind::Zone, names.zones.keys(), "zones"))
    }
}

/// Reads the name of a host or zone.
pub(super) fn place(names: &PlaceNames) -> impl Read<Place> {
    move |reader, text, at| {
        let place = names.place(text);
        let known = names.hosts.keys().chain(names.zones.keys());
        place.or_else(|| reader.unknown(text, at, NameKind::Place, known, "hosts and zones"))
    }
}

/// The known name that `wrong` misspells or abbreviates. A name with another number is another host, and not a typo.
pub(super) fn similar_place<'a>(wrong: &str, known: &[&'a str]) -> Option<&'a str> {
    let (stem, number) = stem_and_number(wrong);
    let mut candidates = known.to_vec();
    candidates.retain(|name| stem_and_number(name).1 == number);
    if let Some(name) = suggest::closest(wrong, &candidates) {
        return Some(name);
    }
    // `w1` for `worker-1`, and the reverse.
    candidates.retain(|name| name.starts_with(stem) || stem.starts_with(stem_and_number(name).0));
    let is_clear = candidates.len() == 1 && number.is_some() && !wrong.contains(['.', ' ', ',']);
    is_clear.then(|| candidates[0])
}

/// `worker` and 2 for `worker-2`.
fn stem_and_number(name: &str) -> (&str, Option<u64>) {
    let stem = name.trim_end_matches(|c: char| c.is_ascii_digit());
    (stem.trim_end_matches(['-', '_']), name[stem.len()..].parse().ok())
}

/// The hint for an unknown host or zone. `what` names the kind of the known ones.
fn unknown_place_help(name: &str, at: &Location, known: &[&str], what: &str) -> String {
    let list = format!("{what}: {}", suggest::listed(known));
    if let Some(similar) = similar_place(name, known) {
        return format!("did you mean `{similar}`? {list}");
    }
    let runs_command = at.pointer.starts_with("/timeline/") && at.pointer.ends_with("/on");
    if !runs_command || !is_name(name) || GROUPS.contains(&name) {
        return list;
    }
    format!(
        "{list}; for a host that joins later, make `managers` or `workers` a list of names, and add \
         `{{ name: {name}, swarm: false }}`"
    )
}

impl Reader<'_> {
    /// Rejects a name that is not among the known ones. `what` names their kind in the hint, such as `hosts`.
    pub(super) fn unknown<'n, T>(
        &mut self,
        name: &str,
        at: &Location,
        kind: NameKind,
        known: impl Iterator<Item = &'n String>,
        what: &str,
    ) -> Option<T> {
        let known: Vec<&str> = known.map(String::as_str).collect();
        let is_place = matches!(kind, NameKind::Host | NameKind::Zone | NameKind::Place);
        let help = if is_place && !known.is_empty() {
            unknown_place_help(name, at, &known, what)
        } else {
            suggest::help(name, known, what)
        };
        self.reject(at, Problem::UnknownName { kind, name: name.to_owned() }, help)
    }

    /// The hosts that one name or a list of names refers to, without duplicates. Names are those of the targets of a fault, except
    /// for `leader`, which is another host at another time.
    pub(super) fn hosts(&mut self, names: &PlaceNames, wanted: &NameList, key: &str) -> Vec<HostId> {
        let found = self.each(wanted.texts(), key, |reader, text, at| {
            let places = match names.fault_target(text) {
                Some(places) if places.is_empty() => {
                    let problem = Problem::Refused(format!("the cluster has no {text} at the start"));
                    return reader.reject(at, problem, "name the hosts, or write `all`");
                }
                Some(places) if !places.contains(&Place::Host(LEADER)) => places,
                Some(_) | None => vec![place(names)(reader, text, at)?],
            };
            Some(places.into_iter().flat_map(|place| names.hosts_of(place)).collect::<Vec<_>>())
        });
        let mut seen = std::collections::BTreeSet::new();
        found.into_iter().flatten().filter(|host| seen.insert(*host)).collect()
    }
}
