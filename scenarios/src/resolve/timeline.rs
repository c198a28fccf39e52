//! `timeline`: commands, faults, traffic and notes, in order of time.
mod commands;
mod failures;
mod maintenance;
mod stack_files;

use std::collections::BTreeMap;

use sim_core::kernel::{SimDuration, SimTime, SortIndirect, SortedSet};
use sim_core::model::command::{NetworkReference, ServiceCreate};
use sim_core::model::setup::{ExistingObjects, HostSetup, Images, Origin, Stimulus, TimelineEntry, Traffic};
use sim_core::model::template::{self, TemplateValues};
use sim_core::model::{CommandId, Fault, HostId, IdMap, Labels, ObjectId, Place, TrafficId};
use stacks::Client;

use super::addresses::Addresses;
use super::cluster::ResolvedCluster;
use super::controllers;
use super::faults::{self, FaultFile, ResolvedFaults};
use super::names::{self, PlaceNames};
use super::reader::{HERE, Reader, position};
use super::scripts::ScriptEntry;
use super::server::Calls;
use super::traffic::{self, TrafficTarget};
use crate::controllers::DeclaredController;
use crate::declared::{DeclaredFault, DeclaredTraffic};
use crate::docker::ReplicaCount;
use crate::error::{Location, NameKind, Problem};
use crate::fault_plan::{FaultPlan, Outage, leader};
use crate::file::{EntryFile, ScenarioFile, TrafficFile, YamlText};
use crate::limits::{self, Budget};
use crate::yaml::Spanned;

/// The resolved timeline.
#[derive(Debug, Default)]
pub(crate) struct ResolvedTimeline {
    pub(crate) entries: Vec<TimelineEntry>,
    pub(crate) command_names: BTreeMap<String, Vec<CommandId>>,
    /// Names of the services that commands create.
    pub(crate) services: SortedSet<String>,
    /// All traffic sources: those of the timeline first, then the calls of programs.
    pub(crate) traffic: Vec<Traffic>,
    /// When each traffic source of the timeline starts, and its place.
    pub(super) traffic_starts: Vec<(SimTime, Location)>,
    /// The time and place of each entry.
    pub(crate) times: Vec<(SimTime, Location)>,
    pub(crate) scripts: Vec<ScriptEntry>,
    /// The controllers, with their interrupts.
    pub(crate) controllers: Vec<DeclaredController>,
    /// The end of the last fault and the last traffic.
    pub(crate) last: SimTime,
    /// The faults that are not among the entries yet, because they depend on the seed.
    pub(crate) plan: FaultPlan,
    /// The place of the first entry with `maintain`.
    pub(crate) first_round: Option<Location>,
}

/// The services that no `docker` entry creates.
#[derive(Clone, Copy)]
pub(crate) struct KnownServices<'a> {
    pub(crate) at_start: &'a ExistingObjects,
    pub(crate) of_scripts: &'a [ServiceCreate],
}

/// The run for which a timeline is read.
#[derive(Clone, Copy)]
pub(crate) struct PlannedRun<'a> {
    pub(crate) seed: u64,
    /// The time up to which entries repeat. None if the scenario does not state its end.
    pub(crate) end: Option<SimTime>,
    /// Has the files that entries refer to.
    pub(crate) client: &'a Client<'a>,
}

/// Reads the entries in order.
struct Timeline<'a> {
    names: &'a PlaceNames,
    hosts: &'a IdMap<HostId, HostSetup>,
    addresses: Addresses,
    images: &'a Images,
    /// Has the files that commands refer to.
    client: &'a Client<'a>,
    seed: u64,
    end: Option<SimTime>,
    /// The entries that `every` and failure processes add.
    repeated: Budget,
    /// The number of failure processes so far, by their kind and target.
    process_counts: BTreeMap<String, usize>,
    /// The indices of the entries that end a fault.
    repairs: SortedSet<usize>,
    commands: u32,
    /// The result so far. Its `entries` are sorted at the end.
    resolved: ResolvedTimeline,
    /// The image with which each service is first created.
    first_images: BTreeMap<String, String>,
    /// Aliases on networks, each with the network and the service.
    aliases: BTreeMap<String, SortedSet<(String, String)>>,
    /// The networks of each service.
    networks: BTreeMap<String, SortedSet<String>>,
    /// Host names of tasks, each with its service. A `*` stands for what differs from task to task.
    task_names: Vec<(String, String)>,
    replicas: ReplicaCount,
    faults: Budget,
    /// The targets of requests.
    targets: Vec<TrafficTarget>,
    /// The last time that does not depend on a parameter.
    last_fixed_time: SimTime,
    /// The time of the entry before, from which `+20s` counts, and whether it depends on a parameter.
    previous_time: (SimTime, bool),
    /// References to services, checked when all services are known.
    mentioned: Vec<(String, Location)>,
    /// False while an entry with `allow_no_effect` is read.
    expects_effect: bool,
    /// Where the paths of the entry that is being read begin, as seen from the scenario.
    folder: String,
    stack_files: stack_files::StackFiles,
    /// The first line of each `input` that is written as a block, for its aliases.
    input_lines: BTreeMap<String, usize>,
}

pub(crate) fn resolve(
    reader: &mut Reader<'_>,
    file: &ScenarioFile,
    cluster: &ResolvedCluster,
    images: &Images,
    calls: Calls,
    PlannedRun { seed, end, client }: PlannedRun<'_>,
    existing: KnownServices<'_>,
) -> ResolvedTimeline {
    let mut timeline = Timeline {
        names: &cluster.names,
        hosts: &cluster.hosts,
        addresses: Addresses::of(cluster),
        images,
        client,
        seed,
        end,
        repeated: Budget::new(&limits::REPEATED_ENTRIES),
        process_counts: BTreeMap::new(),
        repairs: SortedSet::new(),
        commands: 0,
        resolved: ResolvedTimeline::default(),
        input_lines: BTreeMap::new(),
        first_images: BTreeMap::new(),
        aliases: BTreeMap::new(),
        networks: BTreeMap::new(),
        task_names: Vec::new(),
        replicas: ReplicaCount::with_services(
            cluster.hosts.len(),
            existing.at_start.services.iter().map(|service| &service.create.spec),
        ),
        faults: Budget::new(&limits::FAULTS),
        targets: calls.targets,
        last_fixed_time: SimTime::ZERO,
        previous_time: (SimTime::ZERO, false),
        mentioned: Vec::new(),
        expects_effect: true,
        folder: String::new(),
        stack_files: stack_files::StackFiles::default(),
    };
    timeline.resolved.controllers = controllers::resolve(reader, &file.controllers, &cluster.names);
    let at_start = existing.at_start.services.iter().map(|service| &service.create);
    at_start.chain(existing.of_scripts).for_each(|create| timeline.add_service(create));
    let mut timed = Vec::new();
    for (index, entry) in file.timeline.iter().enumerate() {
        let times = reader.within(format!("timeline/{index}"), |reader| timeline.times(reader, &entry.value));
        timed.extend(times.into_iter().map(|time| (time, index, entry)));
    }
    timed.sort_indirect_by_key(|(time, ..)| *time);
    // The mistake of an entry that repeats is reported once.
    let mut wrong = SortedSet::new();
    for (time, index, entry) in timed {
        let errors = reader.errors.len();
        if !wrong.contains(&index) {
            reader.within(format!("timeline/{index}"), |reader| timeline.add(reader, time, entry));
        }
        if reader.errors.len() > errors {
            wrong.insert(index);
        }
    }
    for (index, process) in file.failures.iter().enumerate() {
        reader.within(format!("failures/{index}"), |reader| timeline.add_failures(reader, index, process));
    }
    timeline.addresses.check(reader);
    timeline.check_references(reader);
    let traffic = timeline.take_traffic(reader, calls.traffic);
    // At the same time, repairs come before new faults.
    let entries = &timeline.resolved.entries;
    let mut order: Vec<usize> = (0..entries.len()).collect();
    order.sort_indirect_by_key(|index| (entries[*index].at, !timeline.repairs.contains(index)));
    ResolvedTimeline { entries: selected(entries, &order), traffic, ..timeline.resolved }
}

/// Checks that a command creates a service with this name.
pub(super) fn service(reader: &mut Reader<'_>, known: &SortedSet<String>, name: &str, at: &Location) {
    if !known.contains(name) {
        let at = reader.narrowed(at, name);
        reader.unknown::<()>(name, &at, NameKind::Service, known.iter(), "services created in the timeline");
    }
}

/// The entries with these indices, in this order. The end of a fault must come with its beginning.
#[must_use]
pub fn selected(timeline: &[TimelineEntry], order: &[usize]) -> Vec<TimelineEntry> {
    let new_indices: BTreeMap<usize, usize> =
        order.iter().enumerate().map(|(new_index, index)| (*index, new_index)).collect();
    let moved = |index: &usize| {
        let mut entry = timeline[*index].clone();
        if let Stimulus::Healing { of, .. } = &mut entry.stimulus {
            *of = new_indices[&*of];
        }
        entry
    };
    order.iter().map(moved).collect()
}

impl Timeline<'_> {
    /// Reports references to services that nothing creates, and requests with a URL whose target is no proxy.
    fn check_references(&mut self, reader: &mut Reader<'_>) {
        let mut checked = SortedSet::new();
        for (name, at) in std::mem::take(&mut self.mentioned) {
            if !checked.insert((name.clone(), at.pointer.clone())) {
                continue;
            }
            service(reader, &self.resolved.services, &name, &at);
        }
        for TrafficTarget { service: name, at, .. } in &self.targets {
            if !self.aliases.contains_key(name) && self.owner_of_task(name).is_none() {
                service(reader, &self.resolved.services, name, at);
            }
        }
        for target in &self.targets {
            super::proxy::check_target(reader, target, self.first_images.get(&target.service));
        }
    }

    /// The traffic sources of the timeline, followed by `calls`. Targets that are aliases or host names of tasks are replaced
    /// by their services.
    fn take_traffic(&mut self, reader: &mut Reader<'_>, calls: Vec<Traffic>) -> Vec<Traffic> {
        let mut traffic = std::mem::take(&mut self.resolved.traffic);
        traffic.extend(calls);
        if let (Err(exceeded), Some(last)) =
            (limits::TRAFFIC_SOURCES.check(traffic.len() as u64), self.targets.last())
        {
            reader.exceed(last.at.clone(), exceeded);
        }
        for source in traffic.iter_mut().filter(|source| !self.resolved.services.contains(&source.service)) {
            let of_alias = self.owner_of_alias(&source.service, &source.origin);
            if let Some(owner) = of_alias.or_else(|| self.owner_of_task(&source.service)) {
                owner.clone_into(&mut source.service);
            }
        }
        traffic
    }

    /// Adds an entry of the file, which must have exactly one action and only the keys that go with it.
    fn add(&mut self, reader: &mut Reader<'_>, time: SimTime, entry: &Spanned<EntryFile>) {
        let EntryFile {
            at: _,
            every: _,
            id,
            on,
            ip,
            input,
            folder,
            docker,
            placeholders,
            script,
            allow_mistakes,
            allow_no_effect,
            fault,
            maintain,
            interrupt,
            traffic,
            note,
        } = &entry.value;
        let place = reader.place(entry.at, HERE);
        let actions = [
            ("docker", docker.is_some()),
            ("script", script.is_some()),
            ("fault", fault.is_some()),
            ("maintain", maintain.is_some()),
            ("traffic", traffic.is_some()),
            ("note", note.is_some()),
            ("interrupt", interrupt.is_some()),
        ];
        let help = "every entry does exactly one thing: write one entry per action";
        if reader.exactly_one(&actions, &place, help).is_none() {
            let traffic = traffic.as_ref().map(|traffic| &traffic.value.name);
            for name in [id.as_ref(), traffic].into_iter().flatten() {
                reader.leave_undefined(&name.value);
            }
            if docker.is_some() || script.is_some() {
                reader.leave_services_undefined();
            }
            return;
        }
        let dependent = [
            ("id", id, docker.is_some(), "it requires `docker`"),
            ("on", on, docker.is_some() || script.is_some(), "it requires `docker` or `script`"),
            ("ip", ip, docker.is_some() && on.is_some(), "it requires `docker` and `on`"),
            ("input", input, docker.is_some(), "it requires `docker`"),
            (
                "folder",
                folder,
                docker.is_some() || script.is_some() || traffic.is_some(),
                "this entry reads no files",
            ),
            ("placeholders", placeholders, docker.is_some(), "it requires `docker`"),
            ("allow_mistakes", allow_mistakes, script.is_some(), "it requires `script`"),
        ];
        for (key, text, is_allowed, reason) in dependent {
            reader.forbid(key, position(text).filter(|_| !is_allowed), reason, "");
        }
        self.expects_effect = reader.given(allow_no_effect, "allow_no_effect", Reader::boolean) != Some(true);
        self.folder = reader.given(folder, "folder", Reader::text).unwrap_or_default();
        if let Some(lines) = docker {
            self.add_commands(reader, time, lines, &entry.value);
        }
        if let Some(text) = script {
            let host = reader.given(on, "on", names::host(self.names));
            let allows_mistakes =
                reader.given(allow_mistakes, "allow_mistakes", Reader::boolean) == Some(true);
            let script = (time, host, reader.with_known_parameters(text, "script"));
            let at = reader.place(text.at, "script");
            let is_block = text.at.is_block;
            let expects_effect = self.expects_effect && !allows_mistakes;
            let folder = self.folder.clone();
            self.resolved.scripts.push(ScriptEntry {
                script,
                at,
                folder,
                is_block,
                allows_mistakes,
                expects_effect,
            });
        }
        if let Some(fault) = fault {
            reader.within("fault", |reader| self.add_faults(reader, time, fault));
        }
        if let Some(file) = maintain {
            reader.within("maintain", |reader| self.add_round(reader, time, file));
        }
        if let Some(file) = interrupt {
            let (all, when) = (&mut self.resolved.controllers, (time, self.expects_effect));
            reader.within("interrupt", |reader| controllers::add_interrupt(reader, all, when, file));
        }
        if let Some(traffic) = traffic {
            reader.within("traffic", |reader| self.add_traffic(reader, time, traffic));
        }
        if let Some(text) = reader.given(note, "note", Reader::text) {
            self.push(time, Stimulus::Note(text.into()));
        }
    }

    /// All times of an entry.
    fn times(&mut self, reader: &mut Reader<'_>, entry: &EntryFile) -> Vec<SimTime> {
        let mut times = vec![self.time(reader, &entry.at, "at")];
        let Some(every) = &entry.every else { return times };
        let at = reader.place(every.at, "every");
        if entry.id.is_some() || entry.script.is_some() || entry.traffic.is_some() {
            let reason = "an entry with `id`, `script` or `traffic` happens once";
            reader.forbid("every", Some(every.at), reason, "for load that repeats, use `rates` and `repeat`");
            return times;
        }
        if entry.maintain.is_some() {
            reader.forbid(
                "every",
                Some(every.at),
                "a round of maintenance happens once",
                "write an entry for each round",
            );
            return times;
        }
        let interval = reader.given(every, "every", Reader::positive_duration);
        let Some((interval, end)) = interval.zip(self.end_of_repetitions(reader, &at)) else { return times };
        let count = end.since(times[0]).as_nanos().saturating_sub(1) / interval.as_nanos();
        match self.repeated.spend(usize::try_from(count).unwrap_or(usize::MAX)) {
            Ok(()) => {
                let first = times[0];
                times.extend((1..=count).map(|number| first + interval.times(number)));
            }
            Err(exceeded) => reader.exceed(at, exceeded),
        }
        times
    }

    /// The time up to which something at this place repeats. It is an error if the scenario states none.
    fn end_of_repetitions(&self, reader: &mut Reader<'_>, at: &Location) -> Option<SimTime> {
        let help =
            "this repeats until the end of the run: write the end at the top level, such as `until: 365d`";
        self.end.or_else(|| reader.reject(at, Problem::MissingKey("until"), help))
    }

    /// The time of an entry, which must not be earlier than the previous one. A time that depends on a parameter may be
    /// anywhere, so that a fault can come before, during or after an update.
    fn time(&mut self, reader: &mut Reader<'_>, at: &YamlText, key: &str) -> SimTime {
        let before = self.last_fixed_time;
        let read = |reader: &mut Reader<'_>, text: &str, at: &Location| {
            Some((text.starts_with('+'), reader.duration(text, at)?))
        };
        let Some((is_relative, span)) = reader.given(at, key, read) else { return before };
        let (base, base_may_move) = if is_relative { self.previous_time } else { (SimTime::ZERO, false) };
        let (time, may_move) = (base + span, base_may_move || at.value.contains("${"));
        self.previous_time = (time, may_move);

        let place = reader.place(at.at, key);
        if may_move {
            self.resolved.times.push((time, place));
            return time;
        }
        if time < before {
            let problem = Problem::OutOfOrder { after: before.to_string() };
            reader.fail(place, problem, "timeline entries must be in order of time");
            return before;
        }
        self.resolved.times.push((time, place));
        self.last_fixed_time = time;
        time
    }

    fn push(&mut self, at: SimTime, stimulus: Stimulus) {
        self.resolved.last = self.resolved.last.max(at);
        self.resolved.entries.push(TimelineEntry { at, stimulus });
    }

    /// Reads a fault, for all of its targets or `only` one, and records the services that it names.
    fn faults_of(
        &mut self,
        reader: &mut Reader<'_>,
        file: &Spanned<FaultFile>,
        only: Option<Place>,
    ) -> Option<ResolvedFaults> {
        if self.faults.is_exceeded() {
            return None;
        }
        let resolved = faults::resolve(reader, file, self.names, only)?;
        let at = reader.place(file.at, HERE);
        if let Err(exceeded) =
            self.faults.spend(resolved.faults.iter().map(|fault| fault.links().len().max(1)).sum())
        {
            reader.exceed(at, exceeded);
            return None;
        }
        if let Some((task, at)) = &resolved.task {
            let name = super::expectations::task_name(reader, task, at, self.names)?;
            self.mentioned.push((name.service, at.clone()));
        }
        for fault in &resolved.faults {
            if let Fault::KillTask { task } | Fault::ByHand { task, .. } = fault {
                let FaultFile { kill_task, stop_task, restart_task, .. } = &file.value;
                let named = kill_task.as_ref().or(stop_task.as_ref()).or(restart_task.as_ref());
                let at = named.map_or(at.clone(), |text| reader.place(text.at, HERE));
                let name = super::expectations::task_name(reader, task, &at, self.names)?;
                self.mentioned.push((name.service, at));
            }
        }
        Some(resolved)
    }

    /// Adds a fault. It can affect several pairs of places, each with its own repair.
    fn add_faults(&mut self, reader: &mut Reader<'_>, time: SimTime, file: &Spanned<FaultFile>) {
        let Some(resolved) = self.faults_of(reader, file, None) else { return };
        let (faults, expects_effect) = (resolved.faults.clone(), self.expects_effect);
        reader.declared.faults.push(DeclaredFault { position: file.at, time, faults, expects_effect });
        if leader::is_target(&resolved.faults) {
            reader.forbid("ip", position(&file.value.ip), "it requires the name of a host", "");
            let ResolvedFaults { faults, lasts, task } = resolved;
            let task = task.map(|(name, _)| name);
            self.resolved.last = self.resolved.last.max(time + lasts.unwrap_or_default());
            self.resolved.plan.of_leader.push(Outage { at: time, lasts, faults: faults.into(), task });
            return;
        }
        for fault in resolved.faults {
            if let (Fault::Readdress { host, address }, Some(text)) = (&fault, &file.value.ip) {
                self.addresses.change(time, *host, *address, reader.place(text.at, "ip"));
            }
            let end = resolved.lasts.zip(Stimulus::end_of(self.resolved.entries.len(), &fault));
            self.push(time, fault.into());
            if let Some((span, end)) = end {
                self.repairs.insert(self.resolved.entries.len());
                self.push(time + span, end);
            }
        }
    }

    fn add_traffic(&mut self, reader: &mut Reader<'_>, time: SimTime, file: &Spanned<TrafficFile>) {
        let at = reader.place(file.value.name.at, "name");
        // One source above the limit is enough to report it.
        let has_room = self.resolved.traffic.len() as u64 <= limits::TRAFFIC_SOURCES.max;
        let rest_of_run = self.end.map(|end| end.since(time).max(SimDuration::from_nanos(1)));
        let client = self.client.in_folder(&self.folder);
        let source = has_room.then(|| traffic::source(reader, file, self.names, &client, rest_of_run));
        let Some((traffic, target)) = source.flatten() else {
            reader.leave_undefined(&file.value.name.value);
            return;
        };
        if self.resolved.traffic.iter().any(|known| known.name == traffic.name) {
            let problem = Problem::DuplicateName { kind: NameKind::Traffic, name: traffic.name.clone() };
            reader.fail(at.clone(), problem, "every traffic source needs a unique name");
        }
        if let Origin::Tasks { service } = &traffic.origin {
            let from = file.value.from.as_ref().map_or(at, |from| reader.place(from.at, "from"));
            self.mentioned.push((service.clone(), from));
        }
        self.targets.push(target);
        self.resolved.last = self.resolved.last.max(time + traffic.lasts);
        let id = TrafficId::from_index(self.resolved.traffic.len());
        reader.declared.sending.push(time..time + traffic.lasts);
        let (line, table, expects_effect) = (file.at.line, Some(file.at), self.expects_effect);
        reader.declared.traffic.insert(id.index(), DeclaredTraffic { line, table, expects_effect });
        self.resolved.traffic.push(traffic);
        self.resolved.traffic_starts.push((time, reader.place(file.at, HERE)));
        self.push(time, Stimulus::Traffic(id));
    }

    /// Records the names that a command gives to a service.
    fn add_service(&mut self, create: &ServiceCreate) {
        let service = &create.spec.annotations.name;
        self.resolved.services.insert(service.clone());
        self.first_images.entry(service.clone()).or_insert_with(|| create.spec.task.container.image.clone());
        self.add_task_names(service, &create.spec.task.container.hostname);
        for NetworkReference { network, aliases, .. } in &create.networks {
            self.networks.entry(service.clone()).or_default().insert(network.clone());
            for alias in aliases {
                self.aliases.entry(alias.clone()).or_default().insert((network.clone(), service.clone()));
            }
        }
    }

    /// The service that a sender reaches by an alias, such as `db` for `shop_db` in a stack. None if there are several.
    fn owner_of_alias(&self, alias: &str, origin: &Origin) -> Option<&str> {
        let known = match origin {
            Origin::Tasks { service } => self.networks.get(service),
            Origin::Outside { .. } | Origin::Calls { .. } => None,
        };
        let is_near = |network: &String| known.is_none_or(|known| known.contains(network));
        let owners = self.aliases.get(alias)?.iter().filter(|(network, _)| is_near(network));
        let owners: SortedSet<&str> = owners.map(|(_, service)| service.as_str()).collect();
        owners.first().copied().filter(|_| owners.len() == 1)
    }

    /// Records the host names that a service gives to its tasks.
    fn add_task_names(&mut self, service: &str, hostname: &str) {
        let labels = Labels::new();
        let values = TemplateValues { service_name: service, ..TemplateValues::same("*", &labels) };
        if let Ok(pattern) = template::expand(hostname, &values)
            && !pattern.is_empty()
        {
            self.task_names.push((pattern.to_ascii_lowercase(), service.to_owned()));
        }
    }

    /// The service that has a task with this host name.
    fn owner_of_task(&self, name: &str) -> Option<&str> {
        let name = name.to_ascii_lowercase();
        let mut named = self.task_names.iter().filter(|(pattern, _)| matches(pattern, &name));
        named.next().map(|(_, service)| service.as_str())
    }
}

/// True if a text follows a pattern, in which a `*` stands for at least one letter or digit.
fn matches(pattern: &str, text: &str) -> bool {
    let Some((start, pattern)) = pattern.split_once('*') else { return pattern == text };
    let Some(text) = text.strip_prefix(start) else { return false };
    let length = text.find(|c: char| !c.is_ascii_alphanumeric()).unwrap_or(text.len());
    (1..=length).any(|length| matches(pattern, &text[length..]))
}
