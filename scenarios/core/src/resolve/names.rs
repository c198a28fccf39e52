//! Looks up hosts and zones by name.

use sim_core::kernel::SortedMap;
use sim_core::model::setup::SwarmPart;
use sim_core::model::{HostId, Place, Setup, ZoneId};

use super::reader::{Read, Reader};
use crate::error::{Location, NameKind, Problem};
use crate::fault_plan::leader::LEADER;
use crate::file::NameList;
use crate::suggest;

/// The word for all hosts.
pub(super) const ALL: &str = "all";

/// All hosts and zones by name and by address.
#[derive(Debug, Default)]
pub(super) struct PlaceNames {
    pub(super) hosts: SortedMap<String, HostId>,
    pub(super) zones: SortedMap<String, ZoneId>,
    pub(super) addresses: SortedMap<String, HostId>,
    /// The zone of each host, in order.
    pub(super) zone_of: Vec<ZoneId>,
    /// The role of each host at time zero, in order.
    pub(super) part_of: Vec<SwarmPart>,
}

impl PlaceNames {
    /// The hosts and zones of a running cluster.
    pub(super) fn of(setup: &Setup) -> Self {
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
    pub(super) fn name(&self, place: Place) -> String {
        let name = match place {
            Place::Host(LEADER) => return "leader".to_owned(),
            Place::Host(host) => self.hosts.iter().find(|(_, other)| **other == host).map(|(name, _)| name),
            Place::Zone(zone) => self.zones.iter().find(|(_, other)| **other == zone).map(|(name, _)| name),
        };
        name.expect("places come from these names").clone()
    }

    /// All hosts in order.
    pub(super) fn all(&self) -> impl Iterator<Item = HostId> {
        (0..self.zone_of.len()).map(|index| HostId(index as u32))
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
        let zone = || names.zones.get(text).map(|zone| Place::Zone(*zone));
        let place = names.hosts.get(text).map(|host| Place::Host(*host)).or_else(zone);
        let known = names.hosts.keys().chain(names.zones.keys());
        place.or_else(|| reader.unknown(text, at, NameKind::Place, known, "hosts and zones"))
    }
}

/// Reads a target of a fault: a host, a zone, or one of the words for several of them. A name takes precedence over a word.
pub(super) fn fault_target(names: &PlaceNames) -> impl Read<Vec<Place>> {
    move |reader, text, at| {
        let with_part = |part| names.all().filter(move |host| names.part_of[host.0 as usize] == part);
        let places: Vec<Place> = match text {
            _ if names.hosts.contains_key(text) || names.zones.contains_key(text) => {
                vec![place(names)(reader, text, at)?]
            }
            ALL => names.all().map(Place::Host).collect(),
            "managers" => with_part(SwarmPart::Manager).map(Place::Host).collect(),
            "workers" => with_part(SwarmPart::Worker).map(Place::Host).collect(),
            "zones" => names.zones.values().copied().map(Place::Zone).collect(),
            "leader" => vec![Place::Host(LEADER)],
            _ => vec![place(names)(reader, text, at)?],
        };
        if places.is_empty() {
            let problem = Problem::Refused(format!("the cluster has no {text} at the start"));
            return reader.reject(at, problem, "name the hosts, or write `all`");
        }
        Some(places)
    }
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
        let help = suggest::help(name, known.map(String::as_str), what);
        self.reject(at, Problem::UnknownName { kind, name: name.to_owned() }, help)
    }

    /// The hosts that one name or a list of names refers to, without duplicates. Names can be hosts, zones or `all`.
    pub(super) fn hosts(&mut self, names: &PlaceNames, wanted: &NameList, key: &str) -> Vec<HostId> {
        let found = self.each(wanted.texts(), key, |reader, text, at| match text {
            ALL => Some(names.all().collect()),
            _ => Some(names.hosts_of(place(names)(reader, text, at)?)),
        });
        let mut seen = std::collections::BTreeSet::new();
        found.into_iter().flatten().filter(|host| seen.insert(*host)).collect()
    }
}
