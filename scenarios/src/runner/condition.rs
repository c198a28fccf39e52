//! Checks conditions at one instant.
pub(crate) mod objectives;

use std::sync::Arc;

use sim_core::View;
use sim_core::client::pretty;
use sim_core::kernel::{SimTime, SortedMap};
use sim_core::metrics::{NodeEntry, ObjectIndex, ServiceEntry};
use sim_core::model::{CommandId, HostId, NodeId, ServiceId, Task, TaskState, TrafficId, UpdateState};
use sim_core::progress::{ClientState, Clients};
use sim_core::record::Recorder;
use sim_core::traffic::{Counts, Tally};

use super::judge::{Answered, Begun};
use super::observation::{Check, Observation, allows_everything, combine};
use super::text;
use crate::declared::Reason;
use crate::expect::{DataCondition, latency_key};
use crate::words::{Words, words};
use crate::{
    ClusterCondition, CommandOutcome, Expectation, ExpectationSubject, ManagerCondition, NodeCondition,
    Replica, RequestCount, ServiceCondition, TaskCondition, TaskName, TrafficCondition,
};

/// `running` counts what the managers believe, as `docker service ls` does.
const RUNNING_TASKS: &str = "count-running";

const LIVE_TASKS: &str = "count-alive";

/// The state that conditions can refer to.
pub(super) struct ConditionContext<'a> {
    pub(super) objects: &'a ObjectIndex,
    pub(super) view: View<'a>,
    pub(super) answers: &'a SortedMap<CommandId, Answered>,
    pub(super) begun: &'a Begun,
    /// The waiting clients, if there is an expectation about a command.
    pub(super) clients: Option<&'a Clients>,
    pub(super) now: SimTime,
    pub(super) recorder: &'a Recorder,
    pub(super) impacts: objectives::Impacts,
}

impl ConditionContext<'_> {
    pub(super) fn tally(&self, source: TrafficId) -> &Tally {
        let (_, tally) =
            self.view.tallies().find(|(id, _)| *id == source).expect("traffic has a tally from the start");
        tally
    }
}

/// The subjects of the facts at one instant, in addition to those in the index.
#[derive(Clone, Debug, Default)]
pub(super) struct Changes {
    /// A fact about Raft, or about something that can make a leader unreachable.
    pub(super) leaders: bool,
    /// A command was answered, or its client stopped waiting.
    pub(super) answers: bool,
    /// Requests failed.
    pub(super) traffic: bool,
    /// A node was added, changed or removed, which can change the groups of nodes and whether they take tasks.
    pub(super) groups: bool,
}

impl Changes {
    /// True if the answer to a condition on this subject may have changed.
    pub(super) fn concern(&self, subject: &ExpectationSubject, objects: &ObjectIndex) -> bool {
        match subject {
            ExpectationSubject::Service { name, .. } => touched_service(name, objects),
            ExpectationSubject::Task { task, .. } => touched_service(&task.service, objects),
            ExpectationSubject::Node { host, .. } => {
                let touched = |node| objects.node(node).is_some_and(|entry| entry.host == *host);
                changes_silently(subject) || objects.touched_nodes().any(touched)
            }
            ExpectationSubject::Cluster { .. } => self.leaders || objects.touched_nodes().next().is_some(),
            ExpectationSubject::Command { .. } => self.answers,
            ExpectationSubject::Traffic { .. } => self.traffic,
        }
    }
}

/// True if a condition reads the state of a manager or of the traffic, and not only the index, which follows the facts.
/// Requests are answered, connections break and followers catch up without any fact.
pub(super) fn changes_silently(subject: &ExpectationSubject) -> bool {
    match subject {
        ExpectationSubject::Service { conditions, .. } => conditions.iter().any(|condition| {
            matches!(condition, ServiceCondition::Completed(_) | ServiceCondition::Replicas { .. })
        }),
        ExpectationSubject::Node { conditions, .. } => {
            conditions.iter().any(|condition| matches!(condition, NodeCondition::Manager(_)))
        }
        ExpectationSubject::Cluster { conditions } => {
            conditions.iter().any(|condition| matches!(condition, ClusterCondition::Leader(_)))
        }
        ExpectationSubject::Task { .. } | ExpectationSubject::Traffic { .. } => true,
        // A client ends without a fact too, but only once, so the end of the span sees it.
        ExpectationSubject::Command { .. } => false,
    }
}

fn touched_service(name: &str, objects: &ObjectIndex) -> bool {
    objects.touched().any(|id| objects.service(id).is_some_and(|service| service.name == name))
}

/// Checks all conditions of an expectation.
pub(super) fn observe(expectation: &Expectation, context: &ConditionContext<'_>) -> Observation {
    let mut observation = observe_subject(expectation, context);
    // What an objective has seen contains commas.
    if let Words::Joined(separator, _) = &mut observation.seen
        && expectation.objectives().next().is_some()
    {
        *separator = "; ";
    }
    observation
}

fn observe_subject(expectation: &Expectation, context: &ConditionContext<'_>) -> Observation {
    let objects = context.objects;
    match &expectation.subject {
        ExpectationSubject::Service { name, conditions } => {
            observe_service(name, conditions, expectation, context)
        }
        ExpectationSubject::Node { host, number, conditions } => {
            let node = node(*host, *number, objects);
            combine(conditions.iter().map(|condition| check_node(condition, *host, node, context)))
        }
        ExpectationSubject::Task { task, conditions } => match newest_task(task, context) {
            None => Observation::missing(words!("seen-no-task"), words!("untested-fix-task")),
            Some(task) => combine(conditions.iter().map(|condition| check_task(condition, &task, context))),
        },
        ExpectationSubject::Cluster { conditions } => {
            combine(conditions.iter().map(|condition| check_cluster(condition, context)))
        }
        ExpectationSubject::Command { commands, outcome, .. } => {
            let mut observation = observe_commands(commands, outcome, context);
            if !commands.iter().any(|command| context.begun.commands.contains(command)) {
                observation.truth =
                    Observation::missing(words!("seen-not-started"), words!("untested-fix-time")).truth;
            }
            observation
        }
        ExpectationSubject::Traffic { traffic, over, conditions, .. } => {
            let tally = context.tally(*traffic);
            let counts = over.map_or(*tally.total(), |(from, to)| tally.between(from, to));
            combine(
                conditions
                    .iter()
                    .map(|condition| check_traffic(condition, &counts, tally, expectation, context)),
            )
        }
    }
}

/// The current service with this name.
pub(super) fn service<'a>(name: &str, objects: &'a ObjectIndex) -> Option<(ServiceId, &'a ServiceEntry)> {
    objects.services().filter(|(_, service)| service.name == name && !service.removed).last()
}

fn observe_service(
    name: &str,
    conditions: &[ServiceCondition],
    expectation: &Expectation,
    context: &ConditionContext<'_>,
) -> Observation {
    let objects = context.objects;
    let present = service(name, objects);
    let absence = || Reason::new(words!("seen-no-service", name), words!("untested-fix-service"));

    let needs_service = conditions.is_empty() || conditions.iter().any(ServiceCondition::reads_store);
    if present.is_none() && needs_service {
        let Reason { problem, fix } = absence();
        return Observation::missing(problem, fix);
    }

    let has_existed = present.is_some() || objects.services().any(|(_, service)| service.name == name);
    let check = |condition| {
        let check = check_service(condition, name, present, expectation, context);
        if has_existed { check } else { check.without_evidence(Some(absence())) }
    };
    combine(conditions.iter().map(check))
}

/// Checks a condition on the service with a name. That service is `present` if the condition reads the store.
fn check_service(
    condition: &ServiceCondition,
    name: &str,
    present: Option<(ServiceId, &ServiceEntry)>,
    expectation: &Expectation,
    context: &ConditionContext<'_>,
) -> Check {
    let stored = || present.expect("the caller has looked for the service");
    let alive = || -> u64 {
        // Containers outlive their service, and the name may have been given to another one since.
        let namesakes = context.objects.services().filter(|(_, service)| service.name == name);
        namesakes.map(|(id, _)| context.objects.alive_of_service(id)).sum()
    };
    let counts = || stored().1.counts;

    match condition {
        ServiceCondition::Alive(bounds) => Check::count(*bounds, LIVE_TASKS, alive()),
        ServiceCondition::Data(condition) => {
            let (holds, seen) = super::data::check(condition, name, alive() > 0, context.view);
            let is_unknown = context.view.volumes().state_of(name).is_none();
            let reason = is_unknown
                .then(|| Reason::new(words!("untested-no-data", name), words!("untested-fix-data")));
            Check::property(
                holds,
                words!("property-data"),
                || text::any_state(condition, DataCondition::word),
                seen,
            )
            .without_evidence(reason)
        }
        ServiceCondition::Objective(objective) => objectives::check(objective, expectation, context),
        ServiceCondition::PerGroup(condition) => super::groups::check(condition, name, context),
        ServiceCondition::Running(bounds) => Check::count(*bounds, RUNNING_TASKS, counts().running),
        ServiceCondition::Completed(bounds) => {
            let (id, entry) = stored();
            let reason = (!entry.mode.is_job()).then(|| {
                Reason::new(words!("untested-no-job", name = &*entry.name), words!("untested-no-job.fix"))
            });
            Check::count(*bounds, "count-completed", context.view.completed_of_job(id).unwrap_or(0))
                .without_evidence(reason)
        }
        ServiceCondition::Pending(bounds) => Check::count(*bounds, "count-pending", counts().pending),
        ServiceCondition::Tasks(bounds) => Check::count(*bounds, "count-tasks", counts().tasks),
        ServiceCondition::Replicas { running, desired } => {
            let (id, entry) = stored();
            let say = |(running, desired)| format!("{running}/{desired}");
            match entry.replicas().or_else(|| context.view.service_replicas(id)) {
                Some(replicas) => Check::equal("property-replicas", (*running, *desired), replicas, say),
                None => Check::missing(words!("seen-no-manager"), words!("untested-fix-time")),
            }
        }
        ServiceCondition::Update(state) => {
            let (_, entry) = stored();
            // That no update began can be the point of a test. That none went wrong says nothing then.
            let needs_update = !state
                .iter()
                .any(|state| matches!(state, None | Some(UpdateState::Updating | UpdateState::Completed)));
            let reason = (needs_update && entry.update.is_none()).then(|| {
                Reason::new(
                    words!("untested-no-update", name = &*entry.name),
                    words!("untested-no-update.fix"),
                )
            });
            let reason = reason.or_else(|| lists_all(state, UpdateState::ALL.len() + 1));
            Check::one_of("property-update-status", state, entry.update, text::update)
                .without_evidence(reason)
        }
    }
}

/// The node object of a host: the one with this number, or the last one.
pub(super) fn node(host: HostId, number: Option<u32>, objects: &ObjectIndex) -> Option<(NodeId, &NodeEntry)> {
    let id = match number {
        None => objects.node_of_host(host)?,
        Some(number) => {
            let wanted = |(_, node): &(NodeId, &NodeEntry)| node.host == host && node.number == number;
            objects.nodes().find(wanted)?.0
        }
    };
    objects.node(id).filter(|node| !node.removed).map(|node| (id, node))
}

fn check_node(
    condition: &NodeCondition,
    host: HostId,
    node: Option<(NodeId, &NodeEntry)>,
    context: &ConditionContext<'_>,
) -> Check {
    match (condition, node) {
        (NodeCondition::Status(wanted), _) => {
            let reason = (!wanted.contains(&None) && node.is_none())
                .then(|| Reason::new(words!("seen-no-node"), words!("untested-fix-node")));
            let reason = reason.or_else(|| lists_all(wanted, NODE_STATES_AND_NONE));
            Check::one_of("property-status", wanted, node.map(|(_, entry)| entry.state), text::status)
                .without_evidence(reason)
        }
        (NodeCondition::Alive(bounds), _) => {
            Check::count(*bounds, LIVE_TASKS, context.objects.alive_on_host(host))
        }
        (_, None) => Check::missing(words!("seen-no-node"), words!("untested-fix-node")),
        (NodeCondition::Availability(wanted), Some((_, entry))) => {
            Check::one_of("property-availability", wanted, entry.availability, |state| pretty(state.name()))
                .without_evidence(lists_all(wanted, AVAILABILITIES))
        }
        (NodeCondition::Running(bounds), Some((_, entry))) => {
            Check::count(*bounds, RUNNING_TASKS, entry.running)
        }
        (NodeCondition::Manager(wanted), Some((id, _))) => {
            let status = context.view.manager_status(id);
            let status = status.map(|status| ManagerCondition::of(status.leader, status.reachable));
            Check::one_of("property-manager-status", wanted, status, text::manager)
                .without_evidence(lists_all(wanted, MANAGER_STATES_AND_NONE))
        }
    }
}

/// How many values the conditions of a node can have.
const AVAILABILITIES: usize = 3;
const NODE_STATES_AND_NONE: usize = 5;
const MANAGER_STATES_AND_NONE: usize = 4;

/// The reason for a list of states that could not have failed, because it has all `possible` ones.
fn lists_all<T: PartialEq>(wanted: &[T], possible: usize) -> Option<Reason> {
    let distinct = wanted.iter().enumerate().filter(|(index, state)| !wanted[..*index].contains(state));
    (distinct.count() == possible).then(allows_everything)
}

/// The newest task of a replica. Ids are assigned in order of creation.
fn newest_task(name: &TaskName, context: &ConditionContext<'_>) -> Option<Arc<Task>> {
    let store = context.view.committed_store()?;
    let (id, _) = service(&name.service, context.objects)?;
    let task = match name.replica {
        Replica::Slot(slot) => store.tasks_of_slot(id, sim_core::model::Slot(slot)).last(),
        Replica::Host(host) => {
            let node = context.objects.node_of_host(host)?;
            store.tasks_of_node(node).filter(|task| task.service == Some(id)).last()
        }
    };
    task.cloned()
}

fn check_task(condition: &TaskCondition, task: &Task, context: &ConditionContext<'_>) -> Check {
    let say = |state: TaskState| pretty(state.name());
    match condition {
        TaskCondition::State(wanted) => Check::one_of("property-state", wanted, task.status.state, say),
        TaskCondition::Desired(wanted) => {
            Check::one_of("property-desired-state", wanted, task.desired_state, say)
        }
        TaskCondition::Node(hosts) => {
            let node = task.node.and_then(|node| Some((node, context.objects.node(node)?)));
            let name =
                node.map_or_else(|| words!("seen-none"), |(node, _)| context.objects.node_name(node).into());
            let holds = node.is_some_and(|(_, entry)| hosts.contains(&entry.host));
            Check::property(
                holds,
                words!("property-node"),
                || text::any_of(hosts, context.objects.names()),
                name,
            )
        }
        TaskCondition::Error(part) => {
            let seen = format!("{:?}", task.status.err);
            Check::property(
                task.status.err.contains(part),
                words!("property-error"),
                || words!("seen-containing", part = format!("{part:?}")),
                seen,
            )
        }
    }
}

fn check_cluster(condition: &ClusterCondition, context: &ConditionContext<'_>) -> Check {
    match condition {
        ClusterCondition::Containers(count) => super::containers::check(count, context.view),
        ClusterCondition::Leader(hosts) => {
            let leader = context.view.leader();
            let names = context.objects.names();
            let holds = leader.map_or(hosts.is_empty(), |leader| hosts.contains(&leader));
            let expected = || if hosts.is_empty() { words!("seen-none") } else { text::any_of(hosts, names) };
            Check::property(
                holds,
                words!("property-leader"),
                expected,
                leader.map_or_else(|| words!("seen-none"), |host| names.host(host).into()),
            )
        }
        ClusterCondition::Ready(bounds) => Check::count(*bounds, "count-ready", context.objects.ready()),
    }
}

fn check_traffic(
    condition: &TrafficCondition,
    counts: &Counts,
    tally: &Tally,
    expectation: &Expectation,
    context: &ConditionContext<'_>,
) -> Check {
    match condition {
        TrafficCondition::Late(bounds) => {
            Check::count(*bounds, "count-late", counts.late()).without_evidence(no_outcome(counts))
        }
        TrafficCondition::Objective(objective) => {
            objectives::check(objective, expectation, context).without_evidence(no_outcome(counts))
        }
        TrafficCondition::Count(count, bounds) => {
            let (noun, seen) = match count {
                RequestCount::Sent => ("count-sent", counts.sent),
                RequestCount::Answered => ("count-answered", counts.answered),
                RequestCount::Failed => ("count-failed", counts.failed()),
                RequestCount::FailedBy(cause) => (text::failed_requests(*cause), counts.failed_by(*cause)),
                RequestCount::Retries => ("count-retries", tally.retries()),
                RequestCount::Tasks => ("count-answering", tally.answered_by().count() as u64),
            };
            let is_evident = match count {
                RequestCount::Sent => true,
                RequestCount::Answered | RequestCount::Tasks => counts.sent > 0,
                RequestCount::Failed | RequestCount::FailedBy(_) | RequestCount::Retries => seen > 0,
            };
            Check::count(*bounds, noun, seen).without_evidence(no_outcome(counts).filter(|_| !is_evident))
        }
        TrafficCondition::Latency { percent, min, max } => {
            let name = words!("seen-latency", key = latency_key(*percent));
            match tally.latency(*percent) {
                Some(latency) => {
                    let expected = || text::duration_range(*min, *max);
                    Check::property((*min..=*max).contains(&latency), name, expected, latency.to_string())
                }
                None => {
                    Check::missing(words!("seen-no-latency", latency = name), words!("untested-fix-traffic"))
                }
            }
        }
    }
}

/// The reason if none of these requests has been answered or has failed.
fn no_outcome(counts: &Counts) -> Option<Reason> {
    if counts.sent == 0 {
        return Some(Reason::new(words!("seen-no-request"), words!("untested-fix-traffic")));
    }
    (counts.under_way() == counts.sent)
        .then(|| Reason::new(words!("seen-all-in-flight"), words!("untested-fix-in-flight")))
}

/// Every command must end as expected. The first one that does not is shown.
fn observe_commands(
    commands: &[CommandId],
    outcome: &CommandOutcome,
    context: &ConditionContext<'_>,
) -> Observation {
    if *outcome == CommandOutcome::Waits {
        return observe_waiting(commands, context);
    }
    let mut printed = String::new();
    // What the clients displayed while they waited for services.
    let mut shown = String::new();
    for command in commands {
        let Some(Answered { exit, output }) = context.answers.get(command) else {
            return Observation::undecided(false, words!("seen-no-answer-yet"));
        };
        let clients = context.clients.expect("clients are followed if an expectation needs them");
        let (exit, output) = match clients.state(*command) {
            ClientState::Done => (*exit, output.clone()),
            ClientState::Waiting => return Observation::undecided(false, words!("seen-still-waiting")),
            ClientState::Failed(error) => (1, format!("{output}{error}")),
            ClientState::Lost => return Observation::new(false, words!("seen-client-lost")),
        };
        let holds = match outcome {
            CommandOutcome::Succeeds | CommandOutcome::Prints(_) | CommandOutcome::Waits => exit == 0,
            CommandOutcome::Fails(part) => exit != 0 && output.contains(part),
        };
        if !holds {
            let output = format!("{:?}", output.trim_end());
            return Observation::new(false, words!("seen-exit", exit = u64::from(exit), output));
        }
        printed.push_str(&output);
        shown.push_str(&clients.shown(*command));
    }
    if let CommandOutcome::Prints(parts) = outcome
        && !parts.iter().all(|part| printed.contains(part) || shown.contains(part))
    {
        return Observation::new(false, words!("seen-printed", output = format!("{:?}", printed.trim_end())));
    }
    let seen = match outcome {
        CommandOutcome::Succeeds => words!("seen-succeeded"),
        CommandOutcome::Fails(_) => words!("seen-failed"),
        CommandOutcome::Prints(_) | CommandOutcome::Waits => words!("seen-did"),
    };
    Observation::new(true, seen)
}

/// An observation that holds if one of the commands has begun and not ended.
fn observe_waiting(commands: &[CommandId], context: &ConditionContext<'_>) -> Observation {
    let clients = context.clients.expect("clients are followed if an expectation needs them");
    let mut seen = words!("seen-not-started");
    for command in commands.iter().filter(|command| context.begun.commands.contains(command)) {
        let state = context.answers.get(command).map(|answer| (answer.exit, clients.state(*command)));
        seen = match state {
            None => return Observation::undecided(true, words!("seen-no-answer")),
            Some((_, ClientState::Waiting)) => return Observation::undecided(true, words!("seen-waiting")),
            Some((0, ClientState::Done)) => words!("seen-succeeded"),
            Some((_, ClientState::Done | ClientState::Failed(_))) => words!("seen-failed"),
            Some((_, ClientState::Lost)) => words!("seen-client-lost"),
        };
    }
    Observation::new(false, seen)
}
