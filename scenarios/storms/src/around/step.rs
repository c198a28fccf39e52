//! The faults and commands that a search can add, and their entries in a timeline.
use std::ops::Range;

use reports::phrases::list;
use scenarios::cluster::AddedEntry;
use scenarios::shell::quote;
use serde_json::{Map, Value, json};
use sim_core::kernel::{SimDuration, SimTime, SortIndirect};

use super::exercise::{PlannedStep, Target};
use super::kinds::{CommandKind, FaultKind, Move, StepKind as Kind, host_fault};
use super::moments::{Aim, AimedSecond};
use super::observer::SentCommand;

/// The time until a step is repaired, long enough for Swarm to replace tasks.
pub(super) const LONG_SECONDS: u64 = 60;
/// The time until a brief crash is repaired, too short for Swarm to notice.
pub(super) const SHORT_SECONDS: u64 = 5;
/// After the repair of a manager, commands work again within so many seconds.
const ELECTION_SECONDS: u64 = 30;
/// What a slow link adds in each direction. A round trip then just stays within the 5 s that a heartbeat may take.
const SLOW_LINK_SECONDS: u64 = 2;

/// Which steps a search may add.
#[derive(Clone, Debug)]
pub struct Bounds {
    /// The kinds of faults.
    pub faults: Vec<FaultKind>,
    /// The kinds of commands: any of `Update`, `Scale`, `Drain` and `Pause`.
    pub commands: Vec<CommandKind>,
    /// True if the user has chosen the kinds of faults, so that each has to occur.
    pub names_faults: bool,
    /// Likewise for the kinds of commands.
    pub names_commands: bool,
    /// True if the requests of controllers are interrupted.
    pub interrupts: bool,
    /// The most steps of a case.
    pub steps: usize,
    /// The most steps that are in force at a time.
    pub at_once: usize,
    /// False if faults, drains and pauses last.
    pub are_repaired: bool,
    /// True if only workers fail or are drained.
    pub spares_managers: bool,
}

impl Default for Bounds {
    fn default() -> Self {
        use FaultKind::{Crash, Freeze, Kill, KillTask, Partition, Stop, ZoneOutage};
        Bounds {
            faults: vec![Crash, KillTask, Stop, Kill, Freeze, Partition, ZoneOutage],
            commands: vec![CommandKind::Update, CommandKind::Drain],
            names_faults: false,
            names_commands: false,
            interrupts: true,
            steps: 3,
            at_once: 3,
            are_repaired: true,
            spares_managers: false,
        }
    }
}

/// What steps can be aimed at, as the scenario itself ends.
#[derive(Clone, Debug, Default)]
pub(super) struct Targets {
    pub(super) hosts: Vec<Host>,
    pub(super) services: Vec<Service>,
    pub(super) tasks: Vec<Task>,
    /// Empty unless there are several.
    pub(super) zones: Vec<Zone>,
}

#[derive(Clone, Debug)]
pub(super) struct Task {
    pub(super) name: String,
    pub(super) service: String,
    /// The second by which its service has started.
    pub(super) since: u64,
}

#[derive(Clone, Debug)]
pub(super) struct Zone {
    pub(super) name: String,
    /// False if only a label of its nodes says so. A fault cannot name it then.
    pub(super) is_declared: bool,
    /// The indices of its hosts.
    pub(super) hosts: Vec<usize>,
}

#[derive(Clone, Debug)]
pub(super) struct Service {
    pub(super) name: String,
    /// None if it cannot be scaled.
    pub(super) replicas: Option<u64>,
    /// The second by which it has started.
    pub(super) since: u64,
}

#[derive(Clone, Debug)]
pub(super) struct Host {
    pub(super) name: String,
    /// Its node as commands name it, if it has one.
    pub(super) node: Option<String>,
    pub(super) is_manager: bool,
    /// The seconds in which the scenario itself keeps it down. The repair of a step would cut them short.
    pub(super) down: Vec<Range<u64>>,
    /// The seconds in which the scenario itself keeps its node paused or drained.
    pub(super) inactive: Vec<Range<u64>>,
}

/// A fault or a command, with its repair.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Step {
    /// Its second.
    pub(super) at: u64,
    /// How long after the start of their seconds it and its repair come.
    offset: SimDuration,
    pub(super) aim: Aim,
    kind: Kind,
    /// The index of its host, zone, service or task.
    target: usize,
    /// Seconds until its repair, if it has one.
    pub(super) lasts: Option<u64>,
}

/// A time with as many decimals as it needs: `32.105328 s`.
#[must_use]
pub fn exact_seconds(time: SimTime) -> String {
    let nanos = time.as_nanos();
    let number = format!("{}.{:09}", nanos / 1_000_000_000, nanos % 1_000_000_000);
    format!("{} s", number.trim_end_matches('0').trim_end_matches('.'))
}

impl Step {
    /// When it begins.
    pub(super) fn time(&self) -> SimTime {
        self.time_in(self.at)
    }

    fn time_in(&self, second: u64) -> SimTime {
        SimTime::from_secs(second) + self.offset
    }

    /// A copy of this step that begins at another time, and is not timed to hit any event.
    pub(super) fn moved_to(self, time: SimTime) -> Step {
        let at = time.since(SimTime::ZERO).as_secs();
        Step { at, offset: time.since(SimTime::from_secs(at)), aim: Aim::Calm, ..self }
    }

    pub(super) fn to_move(self) -> Move {
        Move { kind: self.kind, target: self.target }
    }

    /// True if two steps differ at most in their time.
    pub(super) fn does_the_same_as(&self, other: &Step) -> bool {
        (self.kind, self.target, self.lasts) == (other.kind, other.target, other.lasts)
    }

    /// What it does, without its time, as a key.
    pub(super) fn description(&self) -> String {
        format!("{} {} {:?}", self.kind.name(), self.target, self.lasts)
    }

    pub(super) fn is_crash(&self) -> bool {
        self.kind == Kind::Fault(FaultKind::Crash)
    }

    /// The index of the host that it hits. None if it hits a zone, a service or a task.
    pub(super) fn host(&self) -> Option<usize> {
        self.kind.aims_at_host().then_some(self.target)
    }

    fn is_zone_outage(&self) -> bool {
        self.kind == Kind::Fault(FaultKind::ZoneOutage)
    }

    pub(super) fn is_fault(&self) -> bool {
        self.kind.is_fault()
    }

    /// The second from which it is no longer in force.
    pub(super) fn end(&self) -> u64 {
        let unrepaired = if self.kind.aims_at_service() { self.at + SHORT_SECONDS } else { u64::MAX };
        self.lasts.map_or(unrepaired, |lasts| self.at + lasts)
    }

    /// True if it is in force during none of these spans of seconds.
    fn avoids(&self, spans: &[Range<u64>]) -> bool {
        spans.iter().all(|span| span.end <= self.at || self.end() < span.start)
    }
}

impl Targets {
    /// All steps that can follow others at a moment, the most common first.
    pub(super) fn steps(&self, bounds: &Bounds, before: &[Step], (at, aim): AimedSecond) -> Vec<Step> {
        let in_force = || before.iter().filter(|step| step.end() > at);
        if in_force().count() >= bounds.at_once || before.len() >= bounds.steps {
            return Vec::new();
        }
        let kinds = Kind::all(&bounds.faults, &bounds.commands);
        let mut kinds: Vec<_> = kinds.into_iter().map(|kind| (kind, LONG_SECONDS)).collect();
        let taken: Vec<usize> = in_force().flat_map(|step| self.hosts_of(step)).collect();
        let crash = Kind::Fault(FaultKind::Crash);
        kinds.extend(
            (bounds.are_repaired && kinds.contains(&(crash, LONG_SECONDS))).then_some((crash, SHORT_SECONDS)),
        );
        let mut steps = Vec::new();
        for (kind, lasts) in kinds {
            let lasts = match kind {
                Kind::Fault(FaultKind::KillTask) | Kind::Command(CommandKind::Update) => None,
                Kind::Command(CommandKind::Scale) => Some(lasts),
                Kind::Fault(_) | Kind::Command(_) => bounds.are_repaired.then_some(lasts),
            };
            for target in 0..self.count(kind) {
                let step = Step { at, offset: SimDuration::ZERO, aim, kind, target, lasts };
                let is_host_taken = self.hosts_of(&step).iter().any(|host| taken.contains(host));
                if !is_host_taken && self.is_possible(&step, bounds) {
                    steps.push(step);
                }
            }
        }
        steps
    }

    /// The number of targets for a kind of step.
    fn count(&self, kind: Kind) -> usize {
        match kind {
            Kind::Fault(FaultKind::KillTask) => self.tasks.len(),
            Kind::Fault(FaultKind::ZoneOutage) => self.zones.len(),
            Kind::Fault(FaultKind::Partition | FaultKind::SlowLink) if self.hosts.len() == 1 => 0,
            Kind::Command(CommandKind::Update | CommandKind::Scale) => self.services.len(),
            Kind::Fault(_) | Kind::Command(_) => self.hosts.len(),
        }
    }

    /// True if the scenario has anything for a kind of step, whatever the bounds spare.
    pub(super) fn has_target(&self, kind: Kind) -> bool {
        self.count(kind) > 0
    }

    /// The hosts that a step hits. An outage leaves out those that the scenario itself takes down meanwhile.
    fn hosts_of(&self, step: &Step) -> Vec<usize> {
        if !step.is_zone_outage() {
            return Vec::from_iter(step.host());
        }
        let members = self.zones[step.target].hosts.iter().copied();
        members.filter(|host| step.avoids(&self.hosts[*host].down)).collect()
    }

    fn host_names(&self, step: &Step) -> Vec<String> {
        self.hosts_of(step).into_iter().map(|host| self.hosts[host].name.clone()).collect()
    }

    fn hits_manager(&self, step: &Step) -> bool {
        self.hosts_of(step).into_iter().any(|host| self.hosts[host].is_manager)
    }

    /// The crashes that a host can have at a time, the longest first.
    pub(super) fn crashes(&self, bounds: &Bounds, host: usize, time: SimTime) -> Vec<Step> {
        let durations: &[Option<u64>] =
            if bounds.are_repaired { &[Some(LONG_SECONDS), Some(SHORT_SECONDS)] } else { &[None] };
        let kind = Kind::Fault(FaultKind::Crash);
        let crash =
            Step { at: 0, offset: SimDuration::ZERO, aim: Aim::Calm, kind, target: host, lasts: None };
        let crashes = durations.iter().map(|&lasts| Step { lasts, ..crash.moved_to(time) });
        crashes.filter(|step| self.is_possible(step, bounds)).collect()
    }

    /// True if the target of a step is there at its time, can take that kind of step, and is not spared by the bounds.
    pub(super) fn is_possible(&self, step: &Step, bounds: &Bounds) -> bool {
        match step.host().map(|index| &self.hosts[index]) {
            Some(host) => {
                let absences = if step.is_fault() { &host.down } else { &host.inactive };
                step.avoids(absences)
                    && !(host.is_manager && bounds.spares_managers)
                    && (step.is_fault() || host.node.is_some())
            }
            None if step.is_zone_outage() => {
                let is_spared = bounds.spares_managers && self.hits_manager(step);
                !is_spared && !self.hosts_of(step).is_empty()
            }
            None if step.kind == Kind::Fault(FaultKind::KillTask) => self.tasks[step.target].since <= step.at,
            None => {
                let Service { replicas, since, .. } = self.services[step.target];
                since <= step.at && (step.kind != Kind::Command(CommandKind::Scale) || replicas.is_some())
            }
        }
    }

    /// The second at which a step is repaired, if it is. A repair by command waits until the faults of managers among
    /// `all` steps are over, as an operator would.
    fn repair_second(&self, step: &Step, all: &[Step]) -> Option<u64> {
        let is_command = matches!(step.kind, Kind::Command(_));
        let outages = all.iter().filter(|other| {
            is_command && other.lasts.is_some() && other.is_fault() && self.hits_manager(other)
        });
        let later = |end: u64, other: &Step| {
            if other.at <= end + ELECTION_SECONDS { end.max(other.end() + ELECTION_SECONDS) } else { end }
        };
        Some(outages.fold(step.at + step.lasts?, later))
    }

    /// Puts off each repair whose command is among the `failed` ones. False if there is none.
    pub(super) fn put_off_repairs(&self, steps: &mut [Step], failed: &[SentCommand]) -> bool {
        let planned = steps.to_vec();
        let mut has_changed = false;
        for step in steps {
            let (Kind::Command(kind), Some(second)) = (step.kind, self.repair_second(step, &planned)) else {
                continue;
            };
            let line = self.command(step, kind, true);
            if failed.iter().any(|command| command.at == step.time_in(second) && command.line == line) {
                step.lasts = Some(second - step.at + ELECTION_SECONDS);
                has_changed = true;
            }
        }
        has_changed
    }

    /// True if the last of some steps neither puts off the repair of an earlier one, nor has to wait for one.
    pub(super) fn is_last_independent(&self, steps: &[Step]) -> bool {
        let (earlier, last) = steps.split_at(steps.len() - 1);
        [earlier, last].into_iter().all(|part| {
            part.iter().all(|step| self.repair_second(step, part) == self.repair_second(step, steps))
        })
    }

    /// When some steps begin or are repaired.
    pub(super) fn times(&self, steps: &[Step]) -> impl Iterator<Item = SimTime> {
        let repairs = steps.iter().filter_map(|step| Some(step.time_in(self.repair_second(step, steps)?)));
        steps.iter().map(Step::time).chain(repairs)
    }

    /// When the last of some steps begins or is repaired.
    pub(super) fn last_time(&self, steps: &[Step]) -> SimTime {
        self.times(steps).max().unwrap_or(SimTime::ZERO)
    }

    fn target_name(&self, step: &Step) -> &str {
        match (step.host(), step.kind) {
            (Some(host), _) => &self.hosts[host].name,
            (None, Kind::Fault(FaultKind::ZoneOutage)) => &self.zones[step.target].name,
            (None, Kind::Fault(_)) => &self.tasks[step.target].name,
            (None, Kind::Command(_)) => &self.services[step.target].name,
        }
    }

    /// The docker command of a step, or the one that takes it back.
    fn command(&self, step: &Step, kind: CommandKind, is_repair: bool) -> String {
        let name = quote(self.target_name(step));
        if kind == CommandKind::Update {
            format!("service update -d --force {name}")
        } else if kind == CommandKind::Scale {
            format!(
                "service scale -d {name}={}",
                self.services[step.target].replicas.unwrap_or(0) + u64::from(!is_repair)
            )
        } else {
            let availability = if kind == CommandKind::Drain { "drain" } else { "pause" };
            let node = quote(self.hosts[step.target].node.as_deref().unwrap_or_default());
            format!("node update --availability {} {node}", if is_repair { "active" } else { availability })
        }
    }

    /// A step as the facts of its run will show it.
    pub(super) fn planned(&self, step: &Step) -> PlannedStep {
        let name = self.target_name(step).to_owned();
        let hosts = Target::Hosts(self.host_names(step));
        let (target, text) = match step.kind {
            Kind::Fault(FaultKind::KillTask) => {
                (Target::Service(self.tasks[step.target].service.clone()), name)
            }
            Kind::Fault(_) => (hosts, String::new()),
            Kind::Command(kind) => {
                let target = if step.kind.aims_at_service() { Target::Service(name) } else { hosts };
                (target, self.command(step, kind, false))
            }
        };
        PlannedStep { at: step.time(), kind: step.kind, target, text }
    }

    /// The value of the key `fault` for a step.
    fn fault(&self, step: &Step, kind: FaultKind) -> Map<String, Value> {
        let (key, names) = host_fault(kind, self.target_name(step));
        let mut target = if let [only] = names[..] { json!(only) } else { json!(names) };
        if step.is_zone_outage() {
            let (zone, hosts) = (&self.zones[step.target], self.host_names(step));
            if !zone.is_declared || hosts.len() < zone.hosts.len() {
                target = hosts.into();
            }
        }
        let mut fault = Map::from_iter([(key.to_owned(), target)]);
        if kind == FaultKind::SlowLink {
            fault.insert("by".to_owned(), format!("{SLOW_LINK_SECONDS}s").into());
        }
        fault.extend(step.lasts.map(|lasts| ("for".to_owned(), format!("{lasts}s").into())));
        fault
    }

    /// The entries of some steps, in order of time.
    pub(super) fn added_entries(&self, steps: &[Step]) -> Vec<(SimTime, AddedEntry)> {
        let mut entries = Vec::new();
        for step in steps {
            match step.kind {
                Kind::Fault(kind) => entries.push((step.time(), AddedEntry::Fault(self.fault(step, kind)))),
                Kind::Command(kind) => {
                    let command = |is_repair| AddedEntry::Docker(self.command(step, kind, is_repair));
                    entries.push((step.time(), command(false)));
                    entries
                        .extend(self.repair_second(step, steps).map(|at| (step.time_in(at), command(true))));
                }
            }
        }
        entries.sort_indirect_by_key(|(at, _)| *at);
        entries
    }

    /// The same entries for a file.
    pub(super) fn entries(&self, steps: &[Step]) -> Vec<Value> {
        self.added_entries(steps).iter().map(|(at, entry)| entry.at(*at)).collect()
    }

    /// `at 16 s, during an update: worker-1 loses power for 60 s`. At a crash point, `change` says what has just happened.
    pub(super) fn words(&self, step: &Step, all: &[Step], change: Option<&str>) -> String {
        let name = self.target_name(step);
        let what = match step.kind {
            Kind::Fault(FaultKind::Crash) => format!("{name} loses power"),
            Kind::Fault(FaultKind::Stop) => format!("the engine of {name} is stopped"),
            Kind::Fault(FaultKind::Kill) => format!("the engine of {name} is killed, and stays down"),
            Kind::Fault(FaultKind::Freeze) => format!("{name} is frozen"),
            Kind::Fault(FaultKind::Partition) => format!("{name} is cut off from all other hosts"),
            Kind::Fault(FaultKind::KillTask) => format!("the container of {name} is killed"),
            Kind::Fault(FaultKind::ZoneOutage) => {
                let zone = if self.zones[step.target].is_declared { "zone" } else { "the zone with" };
                format!("{zone} {name} ({}) loses power", list(self.host_names(step)))
            }
            Kind::Fault(FaultKind::SlowLink) => {
                format!("the links of {name} are {SLOW_LINK_SECONDS} s slower in each direction")
            }
            Kind::Command(CommandKind::Update) => format!("{name} is updated with --force"),
            Kind::Command(CommandKind::Scale) => format!("{name} gets one more replica"),
            Kind::Command(CommandKind::Drain) => format!("{name} is drained"),
            Kind::Command(_) => format!("{name} is paused"),
        };
        let lasts = match self.repair_second(step, all) {
            Some(end) => format!(" for {} s", end - step.at),
            None if !step.kind.aims_at_service() => " for good".to_owned(),
            None => String::new(),
        };
        let occasion = change.map_or(step.aim.words().to_owned(), |change| format!(", just after {change}"));
        format!("at {}{occasion}: {what}{lasts}", exact_seconds(step.time()))
    }
}
