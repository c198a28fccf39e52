//! `fault`: the kind of fault, its targets, its duration and its repair.

use sim_core::kernel::{SimDuration, SortedSet};
use sim_core::model::image::ImageReference;
use sim_core::model::{ContainerAction, EndSignal, Fault, Firewall, HostId, Place, RegistryState};

use super::cluster::read_address;
use super::infrastructure::{ClosedPorts, closed_ports, log_on_full_disk};
use super::names::{self, ALL, PlaceNames};
use super::reader::{HERE, Reader, position, unit, word};
use crate::error::{Location, NameKind, Problem};
use crate::fault_plan::leader::LEADER;
pub(super) use crate::file::FaultFile;
use crate::file::{FaultSyntax, FaultTargets, NameList, Targets, TextOrList, YamlText, is_name};
use crate::yaml::Spanned;
use crate::{suggest, units};

/// The time from the shutdown of a `reboot` to the start of the engine, unless the file states it.
pub(super) const REBOOT: SimDuration = SimDuration::from_secs(60);

/// The faults of one entry. A fault of links between groups of hosts is one fault per pair.
#[derive(Debug)]
pub(crate) struct ResolvedFaults {
    pub(crate) faults: Vec<Fault>,
    /// The time until they are repaired.
    pub(crate) lasts: Option<SimDuration>,
    /// The task of `host_of`, with its place. The placeholder of the leader then stands for its host.
    pub(crate) task: Option<(String, Location)>,
}

/// The kind of a fault, with its targets.
#[derive(Clone, Copy, Debug)]
enum Kind<'a> {
    Hosts(HostKind, &'a FaultTargets),
    DiskFull(&'a FaultTargets),
    FreeDisk(&'a FaultTargets),
    Task(TaskKind, &'a YamlText),
    Registry(&'a YamlText),
    Push(&'a YamlText),
    Links(LinkKind, &'a Spanned<Vec<FaultTargets>>),
}

impl<'a> Kind<'a> {
    fn host_lists(self) -> &'a [FaultTargets] {
        match self {
            Kind::Hosts(_, hosts) | Kind::DiskFull(hosts) | Kind::FreeDisk(hosts) => {
                std::slice::from_ref(hosts)
            }
            Kind::Links(_, sides) => &sides.value,
            Kind::Task(..) | Kind::Registry(_) | Kind::Push(_) => &[],
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum HostKind {
    Crash,
    LoseDisk,
    Kill,
    Stop,
    Reboot,
    Shutdown,
    Restart,
    Freeze,
    Thaw,
    SlowDisk,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum TaskKind {
    Kill,
    Stop,
    Restart,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum LinkKind {
    Cut,
    Heal,
    Slow,
    Loss,
    Block,
    GossipLoss,
}

/// One of the targets that a fault names.
pub(super) struct Target {
    /// The key of the kind of fault.
    pub(super) kind: &'static str,
    pub(crate) name: String,
    /// None for a task, a registry or an image.
    pub(crate) place: Option<Place>,
}

/// The targets of a fault, without duplicates. Those of a fault of links are the places of its first side.
pub(super) fn targets(reader: &mut Reader<'_>, file: &Spanned<FaultFile>, names: &PlaceNames) -> Vec<Target> {
    let Some((key, kind)) = kind(reader, &file.value, &reader.place(file.at, HERE)) else {
        return Vec::new();
    };
    let list = match kind {
        Kind::Hosts(_, list) | Kind::DiskFull(list) | Kind::FreeDisk(list) => Some(list),
        Kind::Links(_, sides) => sides.value.first(),
        Kind::Task(_, text) | Kind::Registry(text) | Kind::Push(text) => {
            let name = reader.given(text, key, Reader::text);
            return name.map(|name| Target { kind: key, name, place: None }).into_iter().collect();
        }
    };
    let Some(list) = list.filter(|list| !list.is_empty()) else {
        // Reading the whole fault says what is missing.
        resolve(reader, file, names, None);
        return Vec::new();
    };
    let mut seen = SortedSet::new();
    let places = places(reader, list, names, key).into_iter().filter(|place| seen.insert(*place));
    places.map(|place| Target { kind: key, name: names.name(place), place: Some(place) }).collect()
}

/// Reads a fault. With `only`, it applies to that one of its [`targets`].
pub(crate) fn resolve(
    reader: &mut Reader<'_>,
    file: &Spanned<FaultFile>,
    names: &PlaceNames,
    only: Option<Place>,
) -> Option<ResolvedFaults> {
    let errors = reader.errors.len();
    let at = reader.place(file.at, HERE);
    let file = &file.value;
    let (key, kind) = kind(reader, file, &at)?;
    check_keys(reader, file, syntax(key), &at);
    check_names(reader, file, kind, key);
    let lasts = reader.given(&file.lasts, "for", Reader::positive_duration).or(default_duration(file));
    let hosts_in = |reader: &mut Reader<'_>, list| {
        let places = only.map_or_else(|| places(reader, list, names, key), |place| vec![place]);
        let mut seen = SortedSet::new();
        let hosts = places.into_iter().flat_map(|place| names.hosts_of(place));
        hosts.filter(|host| seen.insert(*host)).collect::<Vec<_>>()
    };
    let faults = match kind {
        Kind::DiskFull(hosts) => {
            let hosts = hosts_in(reader, hosts);
            vec![Fault::DiskFull { hosts, log: log_on_full_disk(reader, file) }]
        }
        Kind::FreeDisk(hosts) => {
            vec![Fault::FreeDisk { hosts: hosts_in(reader, hosts) }]
        }
        Kind::Hosts(kind, hosts) => {
            let hosts = hosts_in(reader, hosts);
            let moves = kind == HostKind::Restart;
            let moved = moves.then(|| new_address(reader, file, &hosts)).flatten();
            moved.into_iter().chain([host_fault(reader, file, kind, hosts)]).collect()
        }
        Kind::Task(kind, task) => {
            let task =
                reader.given(task, key, |reader, text, at| read_task(reader, text, at, names, kind))?;
            vec![task_fault(reader, file, kind, task)]
        }
        Kind::Registry(name) => vec![registry_fault(reader, file, name)?],
        Kind::Push(image) => {
            vec![Fault::Push { image: reader.given(image, key, read_tag)? }]
        }
        Kind::Links(kind, sides) => {
            let one_way = reader.given(&file.one_way, "one_way", Reader::boolean).unwrap_or(false);
            let pairs = pairs(reader, sides, names, key, only, one_way).unwrap_or_default();
            link_faults(reader, file, kind, pairs, one_way)
        }
    };
    let task = aimed_task(reader, kind, key, names);
    (reader.errors.len() == errors).then_some(ResolvedFaults { faults, lasts, task })
}

/// How long a fault lasts if the file does not say. None if it lasts until a repair.
pub(super) fn default_duration(file: &FaultFile) -> Option<SimDuration> {
    file.reboot.is_some().then_some(REBOOT)
}

fn syntax(key: &str) -> &'static FaultSyntax {
    FaultSyntax::named(key).expect("every kind of fault is in the table")
}

/// The key that determines the kind of fault, and the kind.
fn kind<'a>(reader: &mut Reader<'_>, file: &'a FaultFile, at: &Location) -> Option<(&'static str, Kind<'a>)> {
    let host = |kind, hosts: &'a Option<_>| hosts.as_ref().map(|hosts| Kind::Hosts(kind, hosts));
    let link = |kind, sides: &'a Option<_>| sides.as_ref().map(|sides| Kind::Links(kind, sides));
    let task = |kind, task: &'a Option<_>| task.as_ref().map(|task| Kind::Task(kind, task));
    let kinds = [
        ("crash", host(HostKind::Crash, &file.crash)),
        ("lose_disk", host(HostKind::LoseDisk, &file.lose_disk)),
        ("kill", host(HostKind::Kill, &file.kill)),
        ("stop", host(HostKind::Stop, &file.stop)),
        ("reboot", host(HostKind::Reboot, &file.reboot)),
        ("shutdown", host(HostKind::Shutdown, &file.shutdown)),
        ("restart", host(HostKind::Restart, &file.restart)),
        ("freeze", host(HostKind::Freeze, &file.freeze)),
        ("thaw", host(HostKind::Thaw, &file.thaw)),
        ("cut", link(LinkKind::Cut, &file.cut)),
        ("heal", link(LinkKind::Heal, &file.heal)),
        ("slow", link(LinkKind::Slow, &file.slow)),
        ("loss", link(LinkKind::Loss, &file.loss)),
        ("block", link(LinkKind::Block, &file.block)),
        ("gossip_loss", link(LinkKind::GossipLoss, &file.gossip_loss)),
        ("slow_disk", host(HostKind::SlowDisk, &file.slow_disk)),
        ("disk_full", file.disk_full.as_ref().map(Kind::DiskFull)),
        ("free_disk", file.free_disk.as_ref().map(Kind::FreeDisk)),
        ("kill_task", task(TaskKind::Kill, &file.kill_task)),
        ("stop_task", task(TaskKind::Stop, &file.stop_task)),
        ("restart_task", task(TaskKind::Restart, &file.restart_task)),
        ("registry", file.registry.as_ref().map(Kind::Registry)),
        ("push", file.push.as_ref().map(Kind::Push)),
    ];
    let given: Vec<_> = kinds.into_iter().filter_map(|(key, kind)| Some((key, kind?))).collect();
    if given.is_empty() {
        let problem = Problem::NotExactlyOne { of: "the kinds of faults".into(), found: Vec::new() };
        return reader.reject(at, problem, FaultSyntax::overview());
    }
    let keys: Vec<_> = given.iter().map(|(key, _)| (*key, true)).collect();
    reader.exactly_one(&keys, at, "write one entry per fault")?;
    Some(given[0])
}

/// Checks that a fault has the option that its kind needs, and no options of other kinds.
fn check_keys(reader: &mut Reader<'_>, file: &FaultFile, kind: &FaultSyntax, at: &Location) {
    let mut allowed = kind.options();
    let mut required = kind.required.map(|(option, _)| option);
    let mut help = kind.options_help();
    if kind.targets == Targets::Registry {
        let state_is = |word: &str| file.is.as_ref().is_some_and(|is| is.value.eq_ignore_ascii_case(word));
        required = state_is("slow").then_some("by");
        allowed.retain(|option| match *option {
            "by" => state_is("slow"),
            "for" => !state_is("well"),
            _ => true,
        });
        help.push_str("; `by` needs `is: slow`");
    } else if file.restart.is_some() && file.lasts.is_some() {
        help = "`restart` starts a host that is down; for one that shuts down and returns, replace it with `reboot`".to_owned();
    }
    let options = [
        ("by", position(&file.by), "it only applies to `slow`, `slow_disk` and slow registries"),
        ("rate", position(&file.rate), "it only applies to `loss` and `gossip_loss`"),
        ("port", file.port.as_ref().map(NameList::at), "it only applies to `block`"),
        ("one_way", position(&file.one_way), "it only applies to faults between hosts"),
        ("containers", position(&file.containers), "it only applies to `kill`"),
        ("ip", position(&file.ip), "it only applies to `restart`"),
        ("signal", position(&file.signal), "it only applies to `kill_task`"),
        ("log", position(&file.log), "it only applies to `disk_full`"),
        ("is", position(&file.is), "it only applies to `registry`"),
        ("for", position(&file.lasts), "there is nothing to repair afterwards"),
    ];
    for (option, position, reason) in options {
        if !allowed.contains(&option) {
            reader.forbid(option, position, reason, &help);
        } else if position.is_none() && required == Some(option) {
            let help = match option {
                "by" => "write the added delay, such as `by: 50ms`",
                "rate" => "write how much is lost, such as `rate: 5%`",
                _ => {
                    "write the port to block, such as `port: 4789`: 2377 is for managers, 7946 for gossip, and 4789 for \
                      overlay networks"
                }
            };
            reader.fail(at.clone(), Problem::MissingKey(option), help);
        }
    }
}

/// Reports empty lists of targets.
fn check_names(reader: &mut Reader<'_>, file: &FaultFile, kind: Kind<'_>, key: &str) {
    let lists = kind.host_lists().iter().filter(|list| list.is_empty()).map(|list| (key, list.at()));
    let ports = file.port.iter().filter(|ports| ports.texts().is_empty()).map(|ports| ("port", ports.at()));
    for (key, position) in lists.chain(ports) {
        let help = "add an entry to the list, or remove the fault";
        reader.fail(reader.place(position, key), Problem::Contradiction("this list is empty"), help);
    }
}

/// The task whose host a fault aims at, if it has `host_of`.
fn aimed_task(
    reader: &mut Reader<'_>,
    kind: Kind<'_>,
    key: &str,
    names: &PlaceNames,
) -> Option<(String, Location)> {
    let mut tasks = kind.host_lists().iter().flat_map(|list| &list.tasks);
    let first = tasks.next()?;
    let mut named = kind.host_lists().iter().flat_map(|list| list.names.texts());
    let is_leader = |name: &&YamlText| names.fault_target(&name.value) == Some(vec![Place::Host(LEADER)]);
    if let Some(second) = tasks.next().or_else(|| named.find(is_leader)) {
        let problem = Problem::Contradiction("a fault can have only one `host_of` or `leader`");
        return reader.reject(&reader.place(second.at, key), problem, "write one entry for each");
    }
    reader.given(first, key, |reader, text, at| {
        super::expectations::task_name(reader, text, at, names)?;
        Some((text.to_owned(), at.clone()))
    })
}

fn host_fault(reader: &mut Reader<'_>, file: &FaultFile, kind: HostKind, hosts: Vec<HostId>) -> Fault {
    let survive = word("container behaviour", &[("survive", true), ("die", false)]);
    let containers = reader.given(&file.containers, "containers", survive);
    let by = reader.given(&file.by, "by", Reader::duration);
    match kind {
        HostKind::Crash => Fault::Crash { hosts },
        HostKind::LoseDisk => Fault::LoseDisk { hosts },
        HostKind::Kill => Fault::Kill { hosts, containers_survive: containers.unwrap_or(false) },
        HostKind::Stop => Fault::Stop { hosts },
        HostKind::Reboot | HostKind::Shutdown => Fault::Shutdown { hosts, reboots: kind == HostKind::Reboot },
        HostKind::Restart => Fault::Restart { hosts },
        HostKind::Freeze => Fault::Freeze { hosts },
        HostKind::Thaw => Fault::Thaw { hosts },
        HostKind::SlowDisk => Fault::SlowDisk { hosts, by: by.unwrap_or_default() },
    }
}

/// The address that a host has after a restart, if it gets another one.
fn new_address(reader: &mut Reader<'_>, file: &FaultFile, hosts: &[HostId]) -> Option<Fault> {
    let text = file.ip.as_ref()?;
    let address = reader.given(text, "ip", read_address)?;
    let [host] = hosts else {
        let at = reader.place(text.at, "ip");
        let problem = Problem::Contradiction("several hosts cannot have one address");
        return reader.reject(&at, problem, "write one entry per host");
    };
    Some(Fault::Readdress { host: *host, address })
}

fn registry_fault(reader: &mut Reader<'_>, file: &FaultFile, name: &YamlText) -> Option<Fault> {
    let name = reader.given(name, "registry", Reader::text)?;
    let by = reader.given(&file.by, "by", Reader::duration).unwrap_or_default();
    let words = [
        ("away", RegistryState::Away),
        ("closed", RegistryState::Closed),
        ("slow", RegistryState::Slow(by)),
        ("well", RegistryState::Well),
    ];
    let state = reader.given(&file.is, "is", word("state of a registry", &words));
    // Without a state, the most common one is meant.
    let state = if file.is.is_some() { state? } else { RegistryState::Away };
    Some(Fault::Registry { name, state })
}

/// An image whose tag can move.
fn read_tag(reader: &mut Reader<'_>, text: &str, at: &Location) -> Option<String> {
    let image = ImageReference::parse(text).filter(|image| !image.has_digest());
    let help = "write the image as services name it, such as `web:1.2`";
    image.map(|_| text.to_owned()).or_else(|| reader.invalid(text, at, "image with a tag", help))
}

/// The name of a task. That of a host is refused with the fault that does the same to its engine.
fn read_task(
    reader: &mut Reader<'_>,
    text: &str,
    at: &Location,
    names: &PlaceNames,
    kind: TaskKind,
) -> Option<String> {
    if text.contains('.') || !names.hosts.contains_key(text) {
        return Some(text.to_owned());
    }
    let key = match kind {
        TaskKind::Kill => "kill",
        TaskKind::Stop => "stop",
        TaskKind::Restart => "reboot",
    };
    let help =
        format!("a task has a name such as `web.1`; for the engine of this host, write `{key}: {text}`");
    reader.invalid(text, at, "task name", help)
}

fn task_fault(reader: &mut Reader<'_>, file: &FaultFile, kind: TaskKind, task: String) -> Fault {
    let signal = reader
        .given(&file.signal, "signal", |reader, text, at| {
            let signals = [EndSignal::Term, EndSignal::Int, EndSignal::Quit];
            let words = signals.map(|signal| (signal.name(), Some(signal)));
            let words: Vec<_> = words.into_iter().chain([("KILL", None)]).collect();
            let name =
                text.get(..3).filter(|start| start.eq_ignore_ascii_case("sig")).map_or(text, |_| &text[3..]);
            reader.word(name, at, "signal", &words)
        })
        .flatten();
    let action = match (kind, signal) {
        (TaskKind::Kill, None) => return Fault::KillTask { task },
        (TaskKind::Kill, Some(signal)) => ContainerAction::Signal(signal),
        (TaskKind::Stop, _) => ContainerAction::Stop(ContainerAction::KILL_AFTER),
        (TaskKind::Restart, _) => ContainerAction::Restart(ContainerAction::KILL_AFTER),
    };
    Fault::ByHand { task, action }
}

/// The faults of links.
fn link_faults(
    reader: &mut Reader<'_>,
    file: &FaultFile,
    kind: LinkKind,
    pairs: Vec<(Place, Place)>,
    one_way: bool,
) -> Vec<Fault> {
    let by = reader.given(&file.by, "by", Reader::duration).unwrap_or_default();
    let rate = reader.given(&file.rate, "rate", unit(units::percentage));
    let rate = rate.unwrap_or_default();
    let ClosedPorts { ports, packets } = closed_ports(reader, file);
    if let Some(port) = &file.port
        && let Err(exceeded) = crate::limits::FAULTS.check(pairs.len() as u64 * packets.len() as u64)
    {
        reader.exceed(reader.place(port.at(), HERE), exceeded);
        return Vec::new();
    }
    let rules = packets.into_iter().map(|packets| Firewall::new(pairs.clone(), one_way, packets));
    let faults = |(from, to)| match kind {
        LinkKind::Cut => vec![Fault::Cut { from, to, one_way }],
        LinkKind::Heal => vec![Fault::Heal { from, to, one_way }],
        LinkKind::Slow => vec![Fault::Slow { from, to, one_way, by }],
        LinkKind::Loss => vec![Fault::Loss { from, to, one_way, rate }],
        LinkKind::GossipLoss => vec![Fault::GossipLoss { from, to, one_way, rate }],
        LinkKind::Block => ports.iter().map(|port| Fault::Block { from, to, one_way, port: *port }).collect(),
    };
    rules.map(Fault::BlockPackets).chain(pairs.iter().copied().flat_map(faults)).collect()
}

/// All pairs of places of two sides. `all` means every host that is not on the other side. The same hosts on both
/// sides, as in `[all, all]`, mean the links among them.
fn pairs(
    reader: &mut Reader<'_>,
    sides: &Spanned<Vec<FaultTargets>>,
    names: &PlaceNames,
    key: &str,
    only: Option<Place>,
    one_way: bool,
) -> Option<Vec<(Place, Place)>> {
    let at = reader.place(sides.at, key);
    let help =
        format!("a side is a host, a zone, a list of them, or `all`: `{}`", syntax(key).example("", &[]));
    let [left, right] = reader.pair(sides, key, "sides", &help)?;
    let (from, to) = (side(reader, left, names, key), side(reader, right, names, key));
    let (from, to) = match only {
        // One target is cut from the others, even if both sides name it.
        Some(only) => {
            (Some(vec![only]), to.map(|to| to.into_iter().filter(|place| *place != only).collect()))
        }
        None => (from, to),
    };
    let rest = |others: &[Place]| -> Vec<Place> {
        let others: Vec<HostId> = others.iter().flat_map(|place| names.hosts_of(*place)).collect();
        names.all().filter(|host| !others.contains(host)).map(Place::Host).collect()
    };
    let (from, to) = match (from, to) {
        (Some(from), Some(to)) => (from, to),
        (Some(from), None) => (from.clone(), rest(&from)),
        (None, Some(to)) => (rest(&to), to),
        (None, None) => (rest(&[]), rest(&[])),
    };
    if let Err(exceeded) = crate::limits::FAULTS.check(from.len() as u64 * to.len() as u64) {
        reader.exceed(at, exceeded);
        return None;
    }
    let is_one_group =
        from == to && from.len() > 1 && from.iter().all(|place| matches!(place, Place::Host(_)));
    let mut pairs = Vec::new();
    for (left_index, left) in from.iter().enumerate() {
        for (right_index, right) in to.iter().enumerate() {
            let is_new_link = left_index < right_index || (one_way && left_index > right_index);
            if !is_one_group || is_new_link {
                pairs.push((*left, *right));
            }
        }
    }
    if pairs.iter().any(|(left, right)| left == right && matches!(left, Place::Host(_))) {
        let problem = Problem::Contradiction("a host is on both sides");
        let help =
            "a host has no link to itself: name it on one side only, or write `all` for all other hosts";
        return reader.reject(&at, problem, help);
    }
    Some(pairs)
}

/// The places of one side; none for `all`.
fn side(reader: &mut Reader<'_>, list: &FaultTargets, names: &PlaceNames, key: &str) -> Option<Vec<Place>> {
    let is_all = matches!(&list.names, TextOrList::Text(text) if text.value == ALL);
    (!is_all).then(|| places(reader, list, names, key))
}

fn places(reader: &mut Reader<'_>, list: &FaultTargets, names: &PlaceNames, key: &str) -> Vec<Place> {
    let read = |reader: &mut Reader<'_>, text: &str, at: &Location| {
        let Some(places) = names.fault_target(text) else {
            let problem = Problem::UnknownName { kind: NameKind::Place, name: text.to_owned() };
            return reader.reject(at, problem, unknown_target_help(text, names, key));
        };
        if places.is_empty() {
            let problem = Problem::Refused(format!("the cluster has no {text} at the start"));
            return reader.reject(at, problem, "name the hosts, or write `all`");
        }
        Some(places)
    };
    let mut places = reader.each(list.names.texts(), key, read).concat();
    places.extend(list.tasks.first().map(|_| Place::Host(LEADER)));
    places
}

/// The hint for a target that is no host or zone. It may be a typo, several names without brackets, a task or a service.
fn unknown_target_help(text: &str, names: &PlaceNames, key: &str) -> String {
    let mut known: Vec<&str> = names.hosts.keys().chain(names.zones.keys()).map(String::as_str).collect();
    let list = format!("hosts and zones: {}", suggest::listed(&known));
    // Whoever writes `worker` means one of them.
    known.extend(names::GROUPS.into_iter().filter(|group| group.strip_suffix('s') != Some(text)));
    if let Some(name) = names::similar_place(text, &known) {
        return format!("did you mean `{name}`? {list}");
    }
    let words: Vec<&str> = text.split([' ', ',']).filter(|word| !word.is_empty()).collect();
    if words.len() > 1 && words.iter().all(|word| known.contains(word)) {
        return format!("several names are a list: write `[{}]`", words.join(", "));
    }
    let for_task = match key {
        "crash" | "kill" => "kill_task",
        "stop" => "stop_task",
        "restart" | "reboot" => "restart_task",
        _ => return list,
    };
    let may_be_task = match text.split_once('.') {
        Some((_, replica)) => replica.parse::<u64>().is_ok() || names.hosts.contains_key(replica),
        None => {
            !text.ends_with(|c: char| c.is_ascii_digit()) && !known.iter().any(|name| name.starts_with(text))
        }
    };
    if is_name(text) && may_be_task {
        return format!("for a container, write `{}`; {list}", syntax(for_task).example(text, &[]));
    }
    list
}
