//! `cluster`: hosts, zones and links.
use std::net::Ipv4Addr;

use sim_core::kernel::{Ppm, SortedMap, SortedSet};
use sim_core::model::setup::{HostSetup, LinkSetup, Settings, Start, SwarmPart};
use sim_core::model::{Availability, GenericResource, HostId, IdMap, Labels, ObjectId, Platform, ZoneId};

use super::names::{self, ALL, PlaceNames};
use super::reader::{HERE, Reader, number, unit, word};
use crate::error::{Location, NameKind, Problem};
use crate::file::{
    ClusterFile, HostFile, LinkFile, NameList, NamedTable, PluginsFile, TextOrList, TextOrTable, YamlText,
};
use crate::yaml::Spanned;
use crate::{limits, units};

const HOSTS_MAX: u64 = limits::HOSTS.max;
/// Hosts without an `ip` get the free addresses from this one on.
pub(crate) const FIRST_ADDRESS: Ipv4Addr = Ipv4Addr::new(172, 31, 0, 1);
/// Zone of hosts without a `zone`.
const ZONE: &str = "default";

/// Hosts, zones and links with their names.
#[derive(Debug, Default)]
pub(crate) struct ResolvedCluster {
    pub(crate) start: Start,
    pub(crate) hosts: IdMap<HostId, HostSetup>,
    pub(crate) zones: IdMap<ZoneId, String>,
    pub(crate) links: Vec<LinkSetup>,
    pub(crate) names: PlaceNames,
    /// How often each name stands in a list of names.
    listed: SortedMap<String, usize>,
    has_too_many_hosts: bool,
}

pub(crate) fn resolve(
    reader: &mut Reader<'_>,
    file: &Spanned<ClusterFile>,
    settings: &Settings,
) -> ResolvedCluster {
    let ClusterFile { start, managers, workers, links, shared_folders, .. } = &file.value;
    reader.setup.shared_folders = super::data::folders(reader, shared_folders.as_ref(), "shared_folders");
    let words = [("settled", Start::Settled), ("empty", Start::Empty), ("off", Start::Off)];
    let start = reader.given(start, "start", word("start state", &words));
    let mut cluster = ResolvedCluster { start: start.unwrap_or_default(), ..ResolvedCluster::default() };
    let errors = reader.errors.len();
    let groups = [(managers, "managers", SwarmPart::Manager), (workers, "workers", SwarmPart::Worker)];
    for (group, key, part) in groups {
        if let Some(group) = group {
            reader.within(key, |reader| cluster.add_group(reader, group, part));
        }
    }
    cluster.give_addresses();
    let at = reader.place(file.at, HERE);
    cluster.check_names(reader, &at);
    if reader.errors.len() == errors {
        cluster.check_managers(reader, at);
    }
    for (index, link) in links.iter().enumerate() {
        let link = reader.within(format!("links/{index}"), |reader| cluster.link(reader, link, settings));
        cluster.links.extend(link);
    }
    cluster
}

impl ResolvedCluster {
    /// Adds the managers or workers, given as a number or as a list.
    fn add_group(
        &mut self,
        reader: &mut Reader<'_>,
        group: &TextOrList<TextOrTable<HostFile>>,
        part: SwarmPart,
    ) {
        match group {
            TextOrList::Text(count) => {
                let at = reader.place(count.at, HERE);
                let count = reader.given(count, HERE, number("number of hosts", HOSTS_MAX));
                let word = if part == SwarmPart::Manager { "manager" } else { "worker" };
                for number in 1..=count.unwrap_or(0) {
                    let host = HostSetup { part, ..self.plain_host(&format!("{word}-{number}"), ZONE) };
                    self.add_host(reader, host, &at);
                }
            }
            TextOrList::List(list) => {
                for (index, host) in list.value.iter().enumerate() {
                    reader.within(index, |reader| match host {
                        TextOrTable::Text(name) => {
                            let at = reader.place(name.at, HERE);
                            if let Some(name) = reader.given(name, HERE, Reader::plain_name) {
                                self.add_listed(reader, &name, part, &at);
                            }
                        }
                        TextOrTable::Table(table) => self.add_table(reader, &table.value, part),
                    });
                }
            }
        }
    }

    /// A host given by its name alone. If the name stands several times, these are machines of one hostname.
    fn add_listed(&mut self, reader: &mut Reader<'_>, name: &str, part: SwarmPart, at: &Location) {
        let mut host = HostSetup { part, ..self.plain_host(name, ZONE) };
        if let Some(count) = self.listed.get_mut(name) {
            *count += 1;
            host.name = format!("{name}-{count}");
            host.hostname = Some(name.to_owned());
        } else if !self.names.hosts.contains_key(name) {
            self.listed.insert(name.to_owned(), 1);
        }
        self.add_host(reader, host, at);
    }

    /// How to correct a name that an earlier host has already.
    fn help_for_duplicate(&self, host: &HostSetup) -> String {
        let earlier = self.hosts.values().find(|earlier| earlier.name == host.name);
        let hostnames =
            [Some(host), earlier].into_iter().flatten().filter_map(|namesake| namesake.hostname.as_deref());
        match hostnames.into_iter().find(|hostname| self.listed.contains_key(*hostname)) {
            Some(same) => format!(
                "several hosts are called `{same}`, and the scenario knows them as `{same}`, `{same}-2` and so on; \
                 rename the other one"
            ),
            None => "every host needs a unique `name`; several may have the same `hostname`".to_owned(),
        }
    }

    /// A host given as a table.
    fn add_table(&mut self, reader: &mut Reader<'_>, file: &HostFile, part: SwarmPart) {
        let at = reader.place(file.name.at, "name");
        let name = reader.given(&file.name, "name", Reader::plain_name);
        let zone = reader.given(&file.zone, "zone", Reader::plain_name);
        let mut host = self.plain_host(name.as_deref().unwrap_or_default(), zone.as_deref().unwrap_or(ZONE));
        host.part = part;
        host.hostname = reader.given(&file.hostname, "hostname", read_hostname);
        host.labels = read_labels(reader, &file.labels, "labels");
        host.engine_labels = read_labels(reader, &file.engine_labels, "engine_labels");
        let read = reader.given(&file.cpus, "cpus", unit(units::cpus));
        host.resources.nano_cpus = read.unwrap_or(host.resources.nano_cpus);
        let read = reader.given(&file.memory, "memory", unit(units::size));
        host.resources.memory_bytes = read.unwrap_or(host.resources.memory_bytes);
        for (kind, amount) in &file.generic.0 {
            let resources = generic_resources(reader, &kind.value, amount);
            host.resources.generic.extend(resources);
        }
        let read = reader.given(&file.availability, "availability", read_availability);
        host.availability = read.unwrap_or_default();
        let read = reader.given(&file.platform, "platform", read_platform);
        host.platform = read.unwrap_or(host.platform);
        reader.declared.hosts.insert(host.name.clone(), at.joined_line());
        if let Some(PluginsFile { volume, log }) = &file.plugins {
            for (kind, key, names) in [("Volume", "volume", volume), ("Log", "log", log)] {
                let texts = names.iter().flat_map(TextOrList::texts);
                let names = reader.each(texts, &format!("plugins/{key}"), Reader::text);
                host.plugins.extend(names.into_iter().map(|name| (kind.to_owned(), name)));
            }
        }
        let folders = file.folders.iter().flat_map(TextOrList::texts);
        host.folders.extend(reader.each(folders, "folders", read_folder));
        let addresses = self.own_addresses(reader, file.ip.as_ref());
        if let Some((first, others)) = addresses.split_first() {
            host.address = *first;
            host.other_addresses = others.to_vec();
        }
        if reader.given(&file.swarm, "swarm", Reader::boolean) == Some(false) {
            host.part = SwarmPart::None;
        }
        if reader.given(&file.down, "down", Reader::boolean) == Some(true) {
            if host.part == SwarmPart::None || self.start == Start::Empty {
                reader.fail(
                    at.clone(),
                    Problem::Contradiction("a host outside a swarm cannot be Down"),
                    "leave out `down`",
                );
            }
            reader.setup.initial_state.down.insert(HostId::from_index(self.hosts.len()));
        }
        if let Some(restore) = &file.live_restore
            && reader.given(restore, "live_restore", Reader::boolean) == Some(true)
        {
            host.live_restore = true;
            if host.part != SwarmPart::None && self.start != Start::Empty {
                let at = reader.place(restore.at, "live_restore");
                let problem = Problem::Contradiction("an engine with `--live-restore` cannot be in a swarm");
                reader.fail(at, problem, "add `swarm: false`, or leave out `live_restore`");
            }
        }
        if name.is_some() {
            self.add_host(reader, host, &at);
        }
    }

    /// The addresses that the file gives to a host, the one that it uses first.
    fn own_addresses(&self, reader: &mut Reader<'_>, file: Option<&NameList>) -> Vec<Ipv4Addr> {
        let mut addresses: Vec<Ipv4Addr> = Vec::new();
        for text in file.into_iter().flat_map(TextOrList::texts) {
            let Some(address) = reader.given(text, "ip", read_address) else { continue };
            if addresses.contains(&address) || self.names.addresses.contains_key(&address.to_string()) {
                let problem = Problem::Contradiction("two hosts have the same address");
                let help = "leave out `ip`, or give every host its own address";
                reader.fail(reader.place(text.at, "ip"), problem, help);
            }
            addresses.push(address);
        }
        addresses
    }

    /// A host with default values; its address is assigned later.
    fn plain_host(&mut self, name: &str, zone: &str) -> HostSetup {
        let zone = match self.names.zones.get(zone) {
            Some(zone) => *zone,
            None => {
                let id = ZoneId::from_index(self.zones.len());
                self.names.zones.insert(zone.to_owned(), id);
                self.zones.insert(id, zone.to_owned());
                id
            }
        };
        HostSetup::new(name, zone, Ipv4Addr::UNSPECIFIED)
    }

    fn add_host(&mut self, reader: &mut Reader<'_>, mut host: HostSetup, at: &Location) {
        if self.start == Start::Empty {
            host.part = SwarmPart::None;
        }
        let id = HostId::from_index(self.hosts.len());
        let name = host.name.clone();
        if self.hosts.len() as u64 >= HOSTS_MAX {
            if !std::mem::replace(&mut self.has_too_many_hosts, true) {
                let (what, text) = ("number of hosts", (HOSTS_MAX + 1).to_string());
                reader.fail(at.clone(), Problem::OutOfRange { what, text, max: HOSTS_MAX }, "");
            }
            return;
        }
        if name == ALL || name == "self" {
            let problem = Problem::Invalid { what: "host name", text: name };
            reader.fail(at.clone(), problem, "`all` and `self` are reserved");
            return;
        }
        if self.names.hosts.insert(name.clone(), id).is_some() {
            let problem = Problem::DuplicateName { kind: NameKind::Host, name };
            reader.fail(at.clone(), problem, self.help_for_duplicate(&host));
            return;
        }
        if host.address != Ipv4Addr::UNSPECIFIED {
            let addresses = std::iter::once(&host.address).chain(&host.other_addresses);
            self.names.addresses.extend(addresses.map(|address| (address.to_string(), id)));
        }
        self.names.zone_of.push(host.zone);
        self.names.part_of.push(host.part);
        self.hosts.insert(id, host);
    }

    /// Assigns the next free addresses to the hosts without one.
    fn give_addresses(&mut self) {
        let taken: SortedSet<Ipv4Addr> = {
            let used = |host: &HostSetup| std::iter::once(host.address).chain(host.other_addresses.clone());
            self.hosts.values().flat_map(used).collect()
        };
        let first = u32::from(FIRST_ADDRESS);
        let mut free = (first..).map(Ipv4Addr::from).filter(|address| !taken.contains(address));
        for (index, host) in self.hosts.values_mut().enumerate() {
            if host.address == Ipv4Addr::UNSPECIFIED {
                host.address = free.next().expect("more addresses than hosts");
                self.names.addresses.insert(host.address.to_string(), HostId::from_index(index));
            }
        }
    }

    /// Reports a host and a zone with the same name, which cannot be told apart.
    fn check_names(&self, reader: &mut Reader<'_>, at: &Location) {
        for name in self.names.zones.keys().filter(|zone| self.names.hosts.contains_key(*zone)) {
            let problem = Problem::DuplicateName { kind: NameKind::Place, name: name.clone() };
            let help = "rename one of them: faults refer to hosts and zones by name";
            reader.fail(at.clone(), problem, help);
        }
    }

    /// Reports a swarm without a manager, or with too many.
    fn check_managers(&self, reader: &mut Reader<'_>, at: Location) {
        let managers = self.hosts.values().filter(|host| host.part == SwarmPart::Manager).count();
        if let Err(exceeded) = limits::MANAGERS.check(managers as u64) {
            reader.exceed(at, exceeded);
        } else if self.start == Start::Empty && self.hosts.is_empty() {
            let help = "add hosts, such as `managers: 3`";
            reader.fail(at, Problem::Contradiction("the cluster has no hosts"), help);
        } else if self.start != Start::Empty && managers == 0 {
            let help = "add one, such as `managers: 1`, or use `start: empty` for hosts without a swarm";
            reader.fail(at, Problem::Contradiction("the cluster has no manager"), help);
        } else if managers > 0
            && self.hosts.iter().all(|(id, host)| {
                host.part != SwarmPart::Manager || reader.setup.initial_state.down.contains(&id)
            })
        {
            reader.fail(
                at,
                Problem::Contradiction("all managers are Down"),
                "leave out `down` for one of them, or use `start: off`",
            );
        }
    }

    fn link(&self, reader: &mut Reader<'_>, file: &LinkFile, settings: &Settings) -> Option<LinkSetup> {
        let LinkFile { between, latency, jitter, loss } = file;
        let help = "for the links within a zone, write it twice";
        let ends = reader.pair(between, "between", "zones", help)?.each_ref();
        let [one, other] = ends.map(|text| reader.given(text, "between", names::zone(&self.names)));
        let usual = if one == other { settings.latency_same_zone } else { settings.latency_between_zones };
        let latency = reader.given(latency, "latency", Reader::duration).unwrap_or(usual);
        let jitter = reader.given(jitter, "jitter", Reader::duration).unwrap_or_default();
        let loss = reader.given(loss, "loss", unit(units::percentage));
        Some(LinkSetup { between: (one?, other?), latency, jitter, loss: loss.unwrap_or(Ppm(0)) })
    }
}

/// Reads a `hostname`, which may be longer than the `name` of a host.
fn read_hostname(reader: &mut Reader<'_>, text: &str, at: &Location) -> Option<String> {
    if sim_core::model::initial_state::is_hostname(text) {
        return Some(text.to_owned());
    }
    reader.invalid(text, at, "hostname", "use up to 253 letters from a to z, digits, `-`, `_` and `.`")
}

pub(super) fn read_availability(reader: &mut Reader<'_>, text: &str, at: &Location) -> Option<Availability> {
    let words =
        [("active", Availability::Active), ("pause", Availability::Pause), ("drain", Availability::Drain)];
    reader.word(text, at, "availability", &words)
}

pub(super) fn read_platform(reader: &mut Reader<'_>, text: &str, at: &Location) -> Option<Platform> {
    match text.split_once('/') {
        Some((os, architecture)) if !os.is_empty() && !architecture.is_empty() => {
            Some(Platform { os: os.to_owned(), architecture: architecture.to_owned() })
        }
        _ => {
            let help = "write the operating system and the architecture, such as `linux/aarch64`";
            reader.invalid(text, at, "platform", help)
        }
    }
}

fn read_labels(reader: &mut Reader<'_>, labels: &NamedTable<YamlText>, key: &str) -> Labels {
    let read = |(name, value): &(YamlText, YamlText)| {
        let value = reader.given(value, key, Reader::text);
        (name.value.clone(), value.unwrap_or_default())
    };
    labels.0.iter().map(read).collect()
}

pub(super) fn read_folder(reader: &mut Reader<'_>, text: &str, at: &Location) -> Option<String> {
    if text.starts_with('/') {
        return Some(text.to_owned());
    }
    reader.invalid(text, at, "folder", "write an absolute path, such as `/data`")
}

pub(super) fn read_address(reader: &mut Reader<'_>, text: &str, at: &Location) -> Option<Ipv4Addr> {
    let address = text.parse().ok().filter(|address: &Ipv4Addr| !address.is_unspecified());
    address.or_else(|| reader.invalid(text, at, "address", "write an IPv4 address, such as `192.168.56.10`"))
}

/// `gpu: 2` is an amount, `gpu: [a, b]` are two named resources.
fn generic_resources(reader: &mut Reader<'_>, kind: &str, amount: &NameList) -> Vec<GenericResource> {
    let kind = kind.to_owned();
    if let TextOrList::Text(text) = amount {
        let read = reader.given(text, "generic", number("amount of a resource", i64::MAX as u64));
        return Vec::from_iter(read.map(|value| GenericResource::Discrete { kind, value: value as i64 }));
    }
    let names = reader.each(amount.texts(), "generic", Reader::text);
    names.into_iter().map(|value| GenericResource::Named { kind: kind.clone(), value }).collect()
}
