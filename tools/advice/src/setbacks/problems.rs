//! Which setbacks are worth a repair, and under which rows of the table they fall. A plain failover falls under none.
use std::cmp::Reverse;
use std::ops::Range;

use reports::analysis::anomalies::Anomaly;
use reports::analysis::data::fates_of_data;
use reports::analysis::data_notes::{data_notes, is_harm};
use reports::analysis::profile::Role;
use reports::analysis::roles::Roles;
use reports::analysis::setbacks::{Setback, SetbackKind, has_exited_cleanly, lacks_nodes, token_expiry};
use scenarios::profile::keeps_data;
use scenarios::runner::RunOutcome;
use sim_core::invariants::Exception;
use sim_core::kernel::{SimDuration, SortIndirect, SortedMap};
use sim_core::metrics::impact::ServiceImpact;
use sim_core::metrics::obstacles::{
    ObstacleTime, Recovery, Trigger, UpdateOutcome, UpdateReaction, UpdateRecord,
};
use sim_core::model::explanation::PlacementOutcome;
use sim_core::model::fact::NeedReaction;
use sim_core::model::obstacle::{Obstacle, ObstacleKind, PlacementFilter};
use sim_core::model::{Absence, DataEvent, DataState, NodeRole, ObjectId, ServiceMode, Storage, UpdateOrder};
use sim_core::{Recording, View};

use super::{Case, CaseHarm, anomalies};
use crate::repairs::{AnomalyProblem, HostProblem, Problem};

/// The most setbacks of a run that get repairs.
const CASES_MAX: usize = 60;
/// With Swarm's defaults, no election and no detection of a loss takes this long.
const FAILOVER_MAX: SimDuration = SimDuration::from_secs(35);
/// A routine step that takes this long for one replica is worth shortening.
const LONG_STEP: SimDuration = SimDuration::from_secs(20);
/// The default restart delay halves one of this length.
const LONG_RESTART_DELAY: SimDuration = SimDuration::from_secs(10);

/// The setbacks that are incidents or delays, or in which a service was down or lost requests, the longest first.
pub(super) fn of_setbacks(outcome: &RunOutcome, roles: &Roles, anomalies: &[Anomaly]) -> Vec<Case> {
    let (recording, view) = (&outcome.recording, outcome.simulation.view());
    let impact = recording.impact();
    let by_id: SortedMap<_, _> =
        impact.iter().flat_map(|service| service.ids.iter().map(move |id| (*id, service))).collect();
    let mut setbacks = Setback::all(recording, roles);
    setbacks.sort_indirect_by_key(|setback| {
        Reverse((setback.is_incident, setback.period.end.since(setback.period.start)))
    });
    let has_lost_node =
        setbacks.iter().any(|setback| setback.is_lasting && matches!(setback.kind, SetbackKind::Nodes(_)));
    let mut cases = Vec::new();
    for setback in setbacks {
        let impact = setback.service.and_then(|id| by_id.get(&id).copied());
        let service = impact.map_or("", |service| &service.name);
        let reading = Reading { setback: &setback, impact, role: roles.get(service), recording, view };
        if !setback.is_incident
            && !setback.is_delay(recording)
            && !reading.is_down()
            && !reading.loses_requests()
        {
            continue;
        }
        let mut problems = reading.problems();
        // No heartbeat period keeps a replica from running twice, and a longer one only hides a node that never comes back.
        problems.retain(|problem| {
            *problem != Problem::Eviction
                || !has_lost_node && !anomalies::has_run_twice(&setback, service, anomalies)
        });
        cases.push(Case {
            harm: CaseHarm::Setback(Box::new(setback)),
            service: service.to_owned(),
            problems,
        });
        if cases.len() == CASES_MAX {
            break;
        }
    }
    cases
}

/// The kinds of harm to the data of each service.
pub(super) fn of_data(recording: &Recording) -> SortedMap<String, Vec<Problem>> {
    let mut by_service = SortedMap::<_, Vec<Problem>>::new();
    for (service, note) in data_notes(recording.volumes().notes(), &recording.census) {
        let (event, problems) = (&note.fact.event, by_service.entry(service.to_owned()).or_default());
        let problem = if matches!(event, DataEvent::DiskLost | DataEvent::Removed) {
            Problem::DataDestroyed
        } else if let Some(left) = event.left() {
            let is_mounted = !matches!(left.copy.storage, Storage::AnonymousVolume | Storage::Container);
            let (own, old) = (&note.fact.copy, &left.copy);
            let is_beside =
                (own.host, &own.source, own.generation) == (old.host, &old.source, old.generation);
            match (is_mounted, is_beside) {
                (false, _) => Problem::DataNotMounted,
                (true, true) => Problem::DataInOtherFolder,
                (true, false) => Problem::DataLeftBehind,
            }
        } else if let DataEvent::Unreadable { .. } = event {
            Problem::DataOfOtherVersion
        } else if is_harm(note) {
            Problem::Obstacle(Obstacle::UnusableData {
                is_locked: matches!(event, DataEvent::SecondWriter { .. }),
            })
        } else {
            continue;
        };
        // Data that is destroyed is missing on every node.
        let is_implied = problem == Problem::DataLeftBehind && problems.contains(&Problem::DataDestroyed);
        if !is_implied && !problems.contains(&problem) {
            problems.push(problem);
        }
    }
    // Data that was deleted with the last task of its service has no note.
    for (service, fate) in fates_of_data(recording) {
        let problems = by_service.entry(service).or_default();
        if fate == DataState::Destroyed && problems.is_empty() {
            problems.push(Problem::DataDestroyed);
        }
    }
    by_service
}

/// One setback in its run.
struct Reading<'a> {
    setback: &'a Setback,
    impact: Option<&'a ServiceImpact>,
    recording: &'a Recording,
    role: Role,
    view: View<'a>,
}

impl Reading<'_> {
    fn is_down(&self) -> bool {
        let period = &self.setback.period;
        let outages = self.impact.map_or(&[][..], |service| &service.outages);
        let next = outages.get(outages.partition_point(|outage| outage.end <= period.start));
        next.is_some_and(|outage| outage.start < period.end)
    }

    fn loses_requests(&self) -> bool {
        let Range { start, end } = self.setback.period;
        let mut sources = self.impact.iter().flat_map(|service| &service.sources);
        sources.any(|(source, _)| self.recording.tallies[source.index()].between(start, end).failed() > 0)
    }

    /// The problems of the setback, the root cause first.
    fn problems(&self) -> Vec<Problem> {
        let setback = self.setback;
        if let SetbackKind::Nodes(absent) = &setback.kind {
            return Vec::from_iter(HostProblem::of_absence(absent[0].reason).map(Problem::Host));
        }
        if let SetbackKind::Update(update) = &setback.kind
            && self.role != Role::Serves
            && update.failure.is_some_and(|failure| failure.reaction == UpdateReaction::Acted)
            && has_exited_cleanly(update, self.recording)
        {
            return vec![Problem::FinishedInUpdate(self.role)];
        }
        let is_stranded =
            setback.is_lasting && setback.exception(self.recording) == Some(Exception::StrandedTask);
        if is_stranded && self.has_node_now() {
            return vec![Problem::StrandedTask];
        }
        // A health check that waits for its own service has the more exact repair of its obstacle.
        let is_of_check = setback.obstacle.is_some_and(|part| {
            matches!(part.obstacle, Obstacle::NeededService { reaction: NeedReaction::FailsCheck, .. })
        });
        if setback.deadlock(self.recording).len() > usize::from(is_of_check) {
            let is_of_checks = setback.is_deadlock_of_checks(self.recording);
            return vec![if is_of_checks { Problem::DeadlockOfChecks } else { Problem::Deadlock }];
        }
        let mut problems = Vec::new();
        // A clean exit is only a problem if it repeats.
        let failure = setback
            .failure
            .filter(|failure| failure.obstacle != Obstacle::Exits { code: 0 } || failure.count > 1);
        problems.extend(failure.map(|failure| {
            match token_expiry(failure.obstacle, Some(failure.task), self.recording) {
                Some(_) => Problem::ExpiredToken,
                None => {
                    self.of_unusable_data(failure.obstacle).unwrap_or(Problem::Obstacle(failure.obstacle))
                }
            }
        }));
        let is_new = |part: &ObstacleTime| failure.is_none_or(|failure| failure.obstacle.kind() != part.kind);
        let of_failure = problems.len();
        if let Some(main) = setback.obstacle.filter(is_new) {
            problems.extend(self.of_obstacle(main));
            if let (Obstacle::NoSuitableNode(refusal), Some(recovery)) = (main.obstacle, setback.recovery()) {
                problems.extend(self.other_refusals(recovery, refusal.filter));
            }
        }
        if setback.is_failure_secondary() {
            problems.rotate_left(of_failure);
        }
        match &setback.kind {
            SetbackKind::NeedlessRestart(_) => {
                let host = self.fault_problem().map(Problem::Host);
                let is_firewall = host == Some(Problem::Host(HostProblem::ClosedPort));
                let first = (!is_firewall).then_some(Problem::Eviction).into_iter().chain(host);
                problems.retain(|problem| Some(*problem) != host);
                problems.splice(0..0, first);
            }
            SetbackKind::Replicas(recovery) if !setback.is_lasting => {
                let is_main = |kind| setback.obstacle.is_some_and(|main| main.kind == kind);
                for part in recovery.breakdown.parts.iter().filter(|part| is_new(part) && !is_main(part.kind))
                {
                    if part.time.times(5) >= recovery.breakdown.total() {
                        problems.extend(self.of_obstacle(*part));
                    }
                }
                problems.splice(0..0, self.of_trigger(recovery));
            }
            // A rollback would run the old version of a program that runs once again.
            SetbackKind::Update(update) if self.role != Role::RunsOnce => problems.extend(of_update(update)),
            SetbackKind::Replicas(_)
            | SetbackKind::Update(_)
            | SetbackKind::Quorum
            | SetbackKind::Nodes(_) => {}
        }
        problems.extend(is_stranded.then_some(Problem::StrandedTask));
        problems.into_iter().map(|problem| self.without_needless_firewall(problem)).collect()
    }

    /// If no link has had a fault, a service that could not be reached was only starting or stopping.
    fn without_needless_firewall(&self, problem: Problem) -> Problem {
        let Problem::Obstacle(Obstacle::NeededService {
            provider,
            reaction,
            reason: Absence::NotAnnounced | Absence::Unreachable,
        }) = problem
        else {
            return problem;
        };
        let mut faults = self.recording.census.faults().all().iter();
        if faults.any(|fault| !fault.kind.links().is_empty()) {
            return problem;
        }
        Problem::Obstacle(Obstacle::NeededService { provider, reaction, reason: Absence::NotRunning })
    }

    /// Why the program cannot use its data, if the ledger of volumes has noted that.
    fn of_unusable_data(&self, obstacle: Obstacle) -> Option<Problem> {
        let name = &self.impact.filter(|_| obstacle == Obstacle::UnusableData { is_locked: false })?.name;
        let mut problem = None;
        for (service, note) in data_notes(self.recording.volumes().notes(), &self.recording.census) {
            if service != name || note.time > self.setback.period.end {
                continue;
            }
            if let DataEvent::Unreadable { .. } = note.fact.event {
                problem = Some(Problem::DataOfOtherVersion);
            } else if let DataEvent::VariableMissing { .. } = note.fact.event {
                problem = Some(Problem::MissingVariable);
            }
        }
        problem
    }

    /// True if the scheduler would find a node for the waiting task of the setback, if it tried at the end of the run.
    fn has_node_now(&self) -> bool {
        let task = self.setback.obstacle.and_then(|part| part.task);
        let decision = task.and_then(|task| self.view.explain_now(task, self.recording.ended));
        decision.is_some_and(|decision| !matches!(decision.outcome, PlacementOutcome::Refused { .. }))
    }

    /// The problems behind an obstacle. Empty if it has taken no longer than usual.
    fn of_obstacle(&self, part: ObstacleTime) -> Vec<Problem> {
        use ObstacleKind::{NoLeader, NoQuorum, NoSession, RestartDelay, Undetected};
        let problem = Problem::Obstacle(part.obstacle);
        if token_expiry(part.obstacle, part.task, self.recording).is_some() {
            return vec![Problem::ExpiredToken];
        }
        if self.role != Role::Serves
            && (part.kind == RestartDelay || part.obstacle == Obstacle::Exits { code: 0 })
        {
            return Vec::new();
        }
        if let Some(problem) = self.of_unusable_data(part.obstacle) {
            return vec![problem];
        }
        if part.kind == RestartDelay {
            let is_long = self.setback.longest_wait(part, self.recording) >= LONG_RESTART_DELAY;
            return is_long.then_some(problem).into_iter().collect();
        }
        if part.kind.is_routine() {
            let is_long = self.setback.longest_wait(part, self.recording) >= LONG_STEP;
            return is_long.then_some(Problem::LongStep(part.kind)).into_iter().collect();
        }
        if matches!(part.kind, Undetected | NoLeader | NoSession) && part.time < FAILOVER_MAX {
            return Vec::new();
        }
        if self.role == Role::RunsOnce && part.kind == ObstacleKind::RestartsGivenUp {
            // Work that has begun is an anomaly, which has its own repair.
            let has_never_begun = self.setback.failure.is_some_and(|failure| failure.age.is_none());
            return Vec::from_iter(
                has_never_begun.then_some(Problem::Anomaly(AnomalyProblem::UnstartedWork)),
            );
        }
        if self.waits_for_old_task(part) {
            return Vec::new();
        }
        if let Obstacle::NoSuitableNode(refusal) = part.obstacle
            && self.setback.is_lasting
            && refusal.has_unavailable_node
            && refusal.filter.counts_tasks()
        {
            return vec![Problem::MissingNode, problem];
        }
        let host =
            lacks_nodes(part.obstacle).then(|| self.host_problem(part.obstacle)).flatten().map(Problem::Host);
        if let Obstacle::NoQuorum { reachable, members } = part.obstacle
            && self.setback.is_lasting
        {
            let absent = self.setback.absent_hosts(part.obstacle, self.recording).into_iter();
            let gone = absent.filter(|absence| absence.is_for_good(self.recording)).count();
            if gone >= members.max(1) as usize {
                return vec![Problem::SwarmGone];
            }
            if reachable > 0 && gone * 2 >= members as usize {
                return vec![Problem::QuorumGone];
            }
        }
        // No node can join again without a quorum.
        if matches!(part.kind, NoQuorum | NoLeader) && host == Some(Problem::Host(HostProblem::NewAddress)) {
            return vec![Problem::Host(HostProblem::NewAddressesOfManagers)];
        }
        // Once the hosts are repaired, only a quorum that the network has split may need more.
        let is_split = part.kind == NoQuorum && host == Some(Problem::Host(HostProblem::Network));
        if let Some(host) = host.filter(|_| !is_split) {
            return vec![host];
        }
        let is_restored = part.kind == NoQuorum && !self.setback.is_lasting;
        if is_restored && self.setback.is_blackout(self.recording) {
            return Vec::new();
        }
        host.into_iter().chain([if is_restored { Problem::QuorumGap } else { problem }]).collect()
    }

    /// True if a replacement has lacked a node only until its predecessor had stopped and freed its place.
    fn waits_for_old_task(&self, part: ObstacleTime) -> bool {
        let Some(recovery) = self.setback.recovery().filter(|recovery| recovery.is_healed()) else {
            return false;
        };
        let gaps = self.recording.obstacles().gaps_during(recovery.id, &recovery.period);
        let mut waits =
            gaps.flat_map(|gap| &gap.intervals).filter(|interval| interval.obstacle.kind() == part.kind);
        part.kind == ObstacleKind::NoSuitableNode
            && recovery.trigger == Trigger::Replacement
            && waits.all(|interval| interval.old_task_runs || interval.time < LONG_STEP)
    }

    /// The other filters that have refused a task for long. A breakdown only has the longest.
    fn other_refusals(&self, recovery: &Recovery, main: PlacementFilter) -> Vec<Problem> {
        let mut refusals = SortedMap::new();
        let gaps = self.recording.obstacles().gaps_during(recovery.id, &recovery.period);
        for interval in gaps.flat_map(|gap| &gap.intervals).filter(|interval| interval.time >= LONG_STEP) {
            if let Obstacle::NoSuitableNode(refusal) = interval.obstacle
                && refusal.filter != main
            {
                refusals.insert(refusal.filter, Problem::Obstacle(interval.obstacle));
            }
        }
        refusals.into_values().collect()
    }

    /// Why the trigger of a recovery has taken all replicas at once, if that can be helped.
    fn of_trigger(&self, recovery: &Recovery) -> Option<Problem> {
        let spec = self.recording.specs.until(&recovery.service, recovery.period.start).next_back()?;
        if !self.is_down() || recovery.failure.is_some() || self.role != Role::Serves {
            return None;
        }
        let had_all =
            recovery.replicas > 1 && spec.mode == ServiceMode::Replicated { replicas: recovery.replicas };
        let had_room = [ObstacleKind::NoSuitableNode, ObstacleKind::NoQuorum]
            .iter()
            .all(|kind| recovery.breakdown.time_of(*kind).is_zero());
        let can_be_spread = had_all && had_room && !keeps_data(self.view.setup(), spec);
        match recovery.trigger {
            Trigger::Drain(_) if spec.update.unwrap_or_default().order == UpdateOrder::StartFirst => {
                Some(Problem::Drain)
            }
            Trigger::Drain(_) => {
                let mut gaps = self.recording.obstacles().gaps_during(recovery.id, &recovery.period);
                (can_be_spread && gaps.all(|gap| gap.trigger == recovery.trigger))
                    .then_some(Problem::Gathered)
            }
            Trigger::Replacement => Some(Problem::Replacement),
            Trigger::Fault(fault) => {
                let faults = self.recording.census.faults();
                let time = faults.get(fault)?.time;
                let hosts = faults
                    .all()
                    .iter()
                    .filter(|other| other.time == time)
                    .flat_map(|other| other.kind.hosts());
                (can_be_spread && hosts.count() == 1).then_some(Problem::Gathered)
            }
            Trigger::FirstStart | Trigger::NodeLost(_) | Trigger::Failure | Trigger::Stopped => None,
        }
    }

    /// What keeps the hosts that an obstacle lacks out of the swarm.
    fn host_problem(&self, obstacle: Obstacle) -> Option<HostProblem> {
        let absent = self.setback.absent_hosts(obstacle, self.recording);
        let mut problems = absent.iter().filter_map(|absence| HostProblem::of_absence(absence.reason));
        // No node can be removed or join without a quorum.
        let own = problems
            .find(|problem| *problem != HostProblem::LostDisk || obstacle.kind() != ObstacleKind::NoQuorum);
        // While no manager runs, links and addresses do not matter.
        let has_no_manager = matches!(obstacle, Obstacle::NoQuorum { reachable: 0, .. });
        own.or_else(|| {
            self.fault_problem()
                .filter(|problem| !has_no_manager || *problem == HostProblem::FullDisk && absent.is_empty())
        })
    }

    /// What the fault that has triggered the setback leaves behind, or else a fault of a manager that still holds.
    fn fault_problem(&self) -> Option<HostProblem> {
        let (objects, period) = (&self.recording.census, &self.setback.period);
        let faults = objects.faults().all();
        let trigger = self.setback.entry.and_then(|entry| objects.faults().get(entry));
        let is_manager = |host: &_| {
            let node = objects.node_of_host(*host).and_then(|node| objects.node(node));
            node.is_some_and(|node| node.role == NodeRole::Manager)
        };
        let of_manager = faults.iter().enumerate().rev().find_map(|(index, fault)| {
            let problem = HostProblem::of_fault(&fault.kind)?;
            let mut later = faults[index + 1..].iter().take_while(|later| later.time <= period.start);
            let holds = fault.time < period.end
                && problem != HostProblem::SlowDisk
                && fault.kind.hosts().iter().any(is_manager)
                && !later.any(|later| later.kind.undoes(&fault.kind));
            holds.then_some(problem)
        });
        trigger.and_then(|fault| HostProblem::of_fault(&fault.kind)).or(of_manager)
    }
}

/// The failure that an update should have rolled back. After a rollback, another one would return to the broken version.
fn of_update(update: &UpdateRecord) -> Option<Problem> {
    let reaction = update.failure?.reaction;
    let has_rolled_back = update.is_manual_rollback
        || reaction == UpdateReaction::Acted && update.outcome != UpdateOutcome::Paused;
    (!has_rolled_back).then_some(Problem::FailedUpdate(reaction))
}
