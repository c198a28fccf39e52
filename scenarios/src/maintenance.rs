//! The entry `maintain`: an operator who drains and reboots hosts in turn, and looks at the cluster once a second.
//!
//! Its steps depend on the run. So it acts in a first run, and what it has done there becomes ordinary entries of the timeline: see
//! [`generated`](crate::generated).
use sim_core::kernel::{SimDuration, SimTime, SortedMap};
pub use sim_core::model::setup::maintenance::{MaintenanceRound, Pause, PlayedRound};
use sim_core::model::setup::maintenance::{MaintenanceStep, Stall};
use sim_core::model::setup::{ClientCommand, Stimulus, TimelineEntry};
use sim_core::model::{Availability, CommandId, Fault, HostId, Node, NodeRole, NodeState, ServiceId, Setup};
use stacks::Client;

use crate::fault_plan::{FaultPlan, Outage};
use crate::{Cluster, shell};

/// The time between two looks at the cluster.
pub(crate) const POLL: SimDuration = SimDuration::from_secs(1);
/// A command that has had no effect after this time is sent again.
const RETRY_AFTER: SimDuration = SimDuration::from_secs(30);
const ATTEMPTS_MAX: u32 = 3;

/// The rounds of a set-up, each with what it has done with the seed for which the timeline was made.
pub fn rounds(setup: &Setup) -> impl Iterator<Item = (&MaintenanceRound, &PlayedRound)> {
    setup.generated.iter().flat_map(|generated| generated.plan.rounds.iter().zip(&generated.rounds))
}

/// True if a set-up has an entry `maintain`.
#[must_use]
pub fn has_rounds(setup: &Setup) -> bool {
    FaultPlan::of(setup).is_some_and(|plan| !plan.rounds.is_empty())
}

/// What an operator does at one time.
pub(crate) enum Action {
    Entry(TimelineEntry),
    Reboot(Outage),
}

/// A round in progress.
pub(crate) struct Operator<'a> {
    round: &'a MaintenanceRound,
    /// When it looks at the cluster next. None once the round is over.
    pub(crate) due: Option<SimTime>,
    waiting: Vec<HostId>,
    turn: Option<Turn>,
    /// The replicas of each service that were not going to run anyway when the round began, such as one that has run once.
    given_up: Option<SortedMap<ServiceId, u64>>,
    played: PlayedRound,
}

/// The turn of one host.
struct Turn {
    host: HostId,
    step: MaintenanceStep,
    since: SimTime,
    /// What the node had before the round. One that was drained stays so.
    availability: Availability,
    /// The commands that this step has sent.
    attempts: u32,
}

impl<'a> Operator<'a> {
    pub(crate) fn new(round: &'a MaintenanceRound) -> Self {
        let played = PlayedRound::default();
        Operator {
            round,
            due: Some(round.at),
            waiting: round.hosts.clone(),
            turn: None,
            given_up: None,
            played,
        }
    }

    /// Looks at the cluster just before `now`, and goes on as far as it can. A command gets the id `next_command`.
    /// It does not begin with one of the `busy` hosts, which other rounds have drained.
    pub(crate) fn act(
        &mut self,
        cluster: &Cluster,
        now: SimTime,
        next_command: CommandId,
        busy: &[HostId],
    ) -> Option<Action> {
        self.due = Some(now + POLL);
        self.given_up.get_or_insert_with(|| given_up_replicas(cluster));
        loop {
            let Some(mut turn) = self.turn.take().or_else(|| self.next_turn(cluster, now)) else {
                return Some(self.end(now));
            };
            let is_taken = turn.step == MaintenanceStep::Ready && busy.contains(&turn.host);
            if is_taken || !self.is_done(&turn, cluster, now) {
                let command = self.command(&mut turn, cluster, now, next_command);
                self.turn = Some(turn);
                return command;
            }

            let host = turn.host;
            let next = match turn.step {
                MaintenanceStep::Ready => {
                    turn.availability =
                        node_of(host, cluster).map_or(turn.availability, |node| node.spec.availability);
                    MaintenanceStep::Drained
                }
                MaintenanceStep::Drained => MaintenanceStep::Empty,
                MaintenanceStep::Empty => MaintenanceStep::Back,
                MaintenanceStep::Back => MaintenanceStep::Active,
                MaintenanceStep::Active => MaintenanceStep::Paused,
                MaintenanceStep::Paused => continue,
            };
            self.turn = Some(Turn { step: next, since: now, attempts: 0, ..turn });
            if next == MaintenanceStep::Back {
                self.played.reboots.push((now, host));
                let faults = [Fault::Shutdown { hosts: vec![host], reboots: true }].into();
                return Some(Action::Reboot(Outage {
                    at: now,
                    lasts: Some(self.round.down),
                    faults,
                    task: None,
                }));
            }
        }
    }

    /// The host that it has drained, and not yet given back.
    pub(crate) fn busy_host(&self) -> Option<HostId> {
        let turn = self.turn.as_ref()?;
        (!matches!(turn.step, MaintenanceStep::Ready | MaintenanceStep::Paused)).then_some(turn.host)
    }

    /// What it has done, once the run is over.
    pub(crate) fn finish(self, cluster: &Cluster) -> PlayedRound {
        let stall = self.turn.as_ref().map(|Turn { host, step, since, .. }| {
            let waits_for_services =
                (*step, self.round.pause) == (MaintenanceStep::Paused, Pause::UntilHealed);
            let services = if waits_for_services { self.short_services(cluster) } else { Vec::new() };
            Stall { host: *host, step: *step, since: *since, services }
        });
        PlayedRound { stall, ..self.played }
    }

    /// The leader comes last, so that the round causes one election at most.
    fn next_turn(&mut self, cluster: &Cluster, now: SimTime) -> Option<Turn> {
        let leader = cluster.simulation().view().leader();
        let index = self.waiting.iter().position(|host| Some(*host) != leader).unwrap_or(0);
        let host = (index < self.waiting.len()).then(|| self.waiting.remove(index))?;
        Some(Turn {
            host,
            step: MaintenanceStep::Ready,
            since: now,
            availability: Availability::Active,
            attempts: 0,
        })
    }

    fn is_done(&self, turn: &Turn, cluster: &Cluster, now: SimTime) -> bool {
        let availability = node_of(turn.host, cluster).map(|node| node.spec.availability);
        match (turn.step, self.round.pause) {
            (MaintenanceStep::Ready, _) => is_ready(turn.host, cluster),
            (MaintenanceStep::Drained, _) => availability == Some(Availability::Drain),
            (MaintenanceStep::Empty, _) => cluster.objects().alive_on_host(turn.host) == 0,
            (MaintenanceStep::Back, _) => now > turn.since + self.round.down && is_ready(turn.host, cluster),
            (MaintenanceStep::Active, _) => availability == Some(turn.availability),
            (MaintenanceStep::Paused, Pause::Fixed(pause)) => {
                self.waiting.is_empty() || now >= turn.since + pause
            }
            (MaintenanceStep::Paused, Pause::UntilHealed) => self.short_services(cluster).is_empty(),
        }
    }

    /// The command that a step needs now, if any. It goes to the leader.
    fn command(&mut self, turn: &mut Turn, cluster: &Cluster, now: SimTime, id: CommandId) -> Option<Action> {
        let availability = match turn.step {
            MaintenanceStep::Drained => Availability::Drain,
            MaintenanceStep::Active => turn.availability,
            MaintenanceStep::Ready
            | MaintenanceStep::Empty
            | MaintenanceStep::Back
            | MaintenanceStep::Paused => return None,
        };
        let is_due =
            turn.attempts < ATTEMPTS_MAX && now >= turn.since + RETRY_AFTER.times(turn.attempts.into());
        let leader = cluster.simulation().view().leader().filter(|_| is_due)?;
        turn.attempts += 1;

        // A host that has joined again shares its name with its earlier nodes.
        let node = node_of(turn.host, cluster)?;
        let number = cluster.objects().node(node.id).map_or(1, |entry| entry.number);
        let name =
            if number > 1 { format!("{}#{number}", node.hostname()) } else { node.hostname().to_owned() };
        let line = format!(
            "node update --availability {} {}",
            availability.name().to_lowercase(),
            shell::quote(&name)
        );
        let command = cluster.parse_with(&line, None, &Client::without_files()).ok()?;

        self.played.commands.push(id);
        let stimulus =
            Stimulus::Commands { host: Some(leader), commands: vec![ClientCommand::new(id, &line, command)] };
        Some(Action::Entry(TimelineEntry { at: now, stimulus }))
    }

    fn end(&mut self, now: SimTime) -> Action {
        (self.due, self.played.ended) = (None, Some(now));
        let note = format!("the round of maintenance is over after {}", now.since(self.round.at));
        Action::Entry(TimelineEntry { at: now, stimulus: Stimulus::Note(note.into()) })
    }

    /// The services of which fewer replicas really run than should. Jobs have no replicas to get back.
    fn short_services(&self, cluster: &Cluster) -> Vec<String> {
        let statuses = cluster.service_statuses();
        let mut short = Vec::new();
        for (id, service) in
            cluster.objects().services().filter(|(_, service)| !service.removed && !service.mode.is_job())
        {
            let given_up =
                self.given_up.as_ref().and_then(|given_up| given_up.get(&id)).copied().unwrap_or(0);
            if statuses[service.name.as_str()].running() + given_up < service.desired() {
                short.push(service.name.clone());
            }
        }
        short
    }
}

/// For each service, the replicas that have ended and that the managers do not replace.
fn given_up_replicas(cluster: &Cluster) -> SortedMap<ServiceId, u64> {
    let view = cluster.simulation().view();
    let mut given_up = SortedMap::new();
    for (id, service) in cluster.objects().services() {
        // A service that was created a moment ago has no tasks yet.
        let has_tasks =
            view.committed_store().is_some_and(|store| store.tasks_of_service(id).next().is_some());
        given_up
            .insert(id, if has_tasks { service.desired().saturating_sub(service.counts.wanted) } else { 0 });
    }
    given_up
}

fn node_of(host: HostId, cluster: &Cluster) -> Option<&Node> {
    cluster.store()?.node(cluster.objects().node_of_host(host)?).map(|node| &**node)
}

/// True if the engine of a host answers, and a leader lists its node as ready, and as reachable if it is a manager.
fn is_ready(host: HostId, cluster: &Cluster) -> bool {
    let view = cluster.simulation().view();
    let Some((node, leader)) = node_of(host, cluster).zip(view.leader()) else { return false };
    // The leader notices a lost follower late, so the follower itself must know the leader too.
    let follows =
        || view.raft_members().iter().any(|member| member.host == host && member.leader == Some(leader));
    let is_reachable = || view.manager_status(node.id).is_some_and(|status| status.reachable) && follows();
    !view.is_silent(host)
        && node.status.state == NodeState::Ready
        && (node.role == NodeRole::Worker || is_reachable())
}
