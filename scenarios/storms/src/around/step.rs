//! The faults and commands that a search can add, and their entries in a timeline.
use std::ops::Range;

use scenarios_core::shell::quote;
use serde_json::{Value, json};
use sim_core::internal::SortIndirect;
use sim_core::kernel::{SimDuration, SimTime};

use super::kinds::{CommandKind, FaultKind, host_fault};
use super::moments::{Aim, Moment};
use super::observer::SentCommand;

/// The time until a step is repaired, long enough for Swarm to replace tasks.
const LONG_SECONDS: u64 = 60;
/// The time until a brief crash is repaired, too short for Swarm to notice.
pub(super) const SHORT_SECONDS: u64 = 5;
/// After the repair of a manager, commands work again within so many seconds.
const ELECTION_SECONDS: u64 = 30;

/// Which steps a search may add.
#[derive(Clone, Debug)]
pub struct Bounds {
    /// The kinds of faults.
    pub faults: Vec<FaultKind>,
    /// The kinds of commands: any of `Update`, `Scale`, `Drain` and `Pause`.
    pub commands: Vec<CommandKind>,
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
        use FaultKind::{Crash, Freeze, Kill, KillTask, Partition, Stop};
        Bounds {
            faults: vec![Crash, KillTask, Stop, Kill, Freeze, Partition],
            commands: vec![CommandKind::Update, CommandKind::Drain],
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
    /// The name of each task, with the second by which its service has started.
    pub(super) tasks: Vec<(String, u64)>,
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

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Kind {
    Fault(FaultKind),
    Command(CommandKind),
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
    /// The index of its host, service or task.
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

    /// True if two steps differ at most in their time.
    pub(super) fn does_the_same_as(&self, other: &Step) -> bool {
        (self.kind, self.target, self.lasts) == (other.kind, other.target, other.lasts)
    }

    pub(super) fn is_crash(&self) -> bool {
        self.kind == Kind::Fault(FaultKind::Crash)
    }

    /// The index of the host that it hits. None if it hits a service or a task.
    pub(super) fn host(&self) -> Option<usize> {
        let has_other_target = matches!(
            self.kind,
            Kind::Fault(FaultKind::KillTask) | Kind::Command(CommandKind::Update | CommandKind::Scale)
        );
        (!has_other_target).then_some(self.target)
    }

    pub(super) fn is_fault(&self) -> bool {
        matches!(self.kind, Kind::Fault(_))
    }

    /// The second from which it is no longer in force.
    pub(super) fn end(&self) -> u64 {
        self.lasts.map_or(if self.host().is_some() { u64::MAX } else { self.at + SHORT_SECONDS }, |lasts| {
            self.at + lasts
        })
    }
}

impl Targets {
    /// All steps that can follow others at a moment, the most common first.
    pub(super) fn steps(&self, bounds: &Bounds, before: &[Step], (at, aim): Moment) -> Vec<Step> {
        let in_force = || before.iter().filter(|step| step.end() > at);
        if in_force().count() >= bounds.at_once || before.len() >= bounds.steps {
            return Vec::new();
        }
        let faults = bounds.faults.iter().copied().map(Kind::Fault);
        let mut kinds: Vec<_> = faults
            .chain(bounds.commands.iter().copied().map(Kind::Command))
            .map(|kind| (kind, LONG_SECONDS))
            .collect();
        let crash = Kind::Fault(FaultKind::Crash);
        kinds.extend(
            (bounds.are_repaired && kinds.contains(&(crash, LONG_SECONDS))).then_some((crash, SHORT_SECONDS)),
        );
        let mut steps = Vec::new();
        for (kind, lasts) in kinds {
            let (count, lasts) = match kind {
                Kind::Fault(FaultKind::KillTask) => (self.tasks.len(), None),
                Kind::Command(CommandKind::Update) => (self.services.len(), None),
                Kind::Command(CommandKind::Scale) => (self.services.len(), Some(lasts)),
                Kind::Fault(_) | Kind::Command(_) => {
                    (self.hosts.len(), Some(lasts).filter(|_| bounds.are_repaired))
                }
            };
            for target in 0..count {
                let step = Step { at, offset: SimDuration::ZERO, aim, kind, target, lasts };
                let is_host_taken =
                    step.host().is_some() && in_force().any(|other| other.host() == step.host());
                if !is_host_taken && self.is_possible(&step, bounds) {
                    steps.push(step);
                }
            }
        }
        steps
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
                absences.iter().all(|span| span.end <= step.at || step.end() < span.start)
                    && !(host.is_manager && bounds.spares_managers)
                    && (step.is_fault() || host.node.is_some())
                    && (step.kind != Kind::Fault(FaultKind::Partition) || self.hosts.len() > 1)
            }
            None if step.kind == Kind::Fault(FaultKind::KillTask) => self.tasks[step.target].1 <= step.at,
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
            is_command && other.lasts.is_some() && other.is_fault() && self.hosts[other.target].is_manager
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

    /// When the last of some steps begins or is repaired.
    pub(super) fn last_time(&self, steps: &[Step]) -> SimTime {
        let times = steps.iter().map(|step| step.time_in(self.repair_second(step, steps).unwrap_or(step.at)));
        times.max().unwrap_or(SimTime::ZERO)
    }

    fn target_name(&self, step: &Step) -> &str {
        match (step.host(), step.kind) {
            (Some(host), _) => &self.hosts[host].name,
            (None, Kind::Fault(_)) => &self.tasks[step.target].0,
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

    /// The entries of some steps, in order of time.
    pub(super) fn entries(&self, steps: &[Step]) -> Vec<Value> {
        let mut entries = Vec::new();
        for step in steps {
            match step.kind {
                Kind::Fault(kind) => {
                    let (key, names) = host_fault(kind, self.target_name(step));
                    let mut fault =
                        json!({ key: if let [only] = names[..] { json!(only) } else { json!(names) } });
                    step.lasts.into_iter().for_each(|lasts| fault["for"] = format!("{lasts}s").into());
                    entries.push((step.time(), "fault", fault));
                }
                Kind::Command(kind) => {
                    entries.push((step.time(), "docker", self.command(step, kind, false).into()));
                    entries.extend(
                        self.repair_second(step, steps)
                            .map(|at| (step.time_in(at), "docker", self.command(step, kind, true).into())),
                    );
                }
            }
        }
        entries.sort_indirect_by_key(|(at, ..)| *at);
        entries.into_iter().map(|(at, key, value)| json!({ "at": at.to_string(), key: value })).collect()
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
            Kind::Command(CommandKind::Update) => format!("{name} is updated with --force"),
            Kind::Command(CommandKind::Scale) => format!("{name} gets one more replica"),
            Kind::Command(CommandKind::Drain) => format!("{name} is drained"),
            Kind::Command(_) => format!("{name} is paused"),
        };
        let lasts = match self.repair_second(step, all) {
            Some(end) => format!(" for {} s", end - step.at),
            None if step.host().is_some() => " for good".to_owned(),
            None => String::new(),
        };
        let occasion = change.map_or(step.aim.words().to_owned(), |change| format!(", just after {change}"));
        format!("at {}{occasion}: {what}{lasts}", exact_seconds(step.time()))
    }
}
