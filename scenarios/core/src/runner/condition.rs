//! Checks conditions at one instant.
pub(super) mod objectives;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use reports::locale::Locale;
use sim_core::View;
use sim_core::client::pretty;
use sim_core::kernel::SimTime;
use sim_core::metrics::{NodeEntry, ObjectIndex, ServiceEntry};
use sim_core::model::{CommandId, HostId, NodeId, ServiceId, Task, TaskState, TrafficId};
use sim_core::progress::{ClientState, Clients};
use sim_core::record::Recorder;
use sim_core::traffic::{Counts, Tally};

use super::judge::Answered;
use super::text;
use crate::expect::latency_key;
use crate::words::{Words, words};
use crate::{
    Bounds, ClusterCondition, CommandOutcome, Expectation, ExpectationSubject, ExtendedCondition,
    ManagerCondition, NodeCondition, Replica, RequestCount, ServiceCondition, TaskCondition, TaskName,
    TrafficCondition,
};

/// `running` counts what the managers believe, as `docker service ls` does.
const RUNNING_TASKS: &str = "count-running";

const LIVE_TASKS: &str = "count-alive";

/// The state that conditions can refer to.
pub(super) struct ConditionContext<'a> {
    pub(super) objects: &'a ObjectIndex,
    pub(super) view: View<'a>,
    pub(super) answers: &'a BTreeMap<CommandId, Answered>,
    /// The commands that have been run.
    pub(super) begun: &'a BTreeSet<CommandId>,
    /// The waiting clients, if there is an expectation about a command.
    pub(super) clients: Option<&'a Clients>,
    pub(super) now: SimTime,
    pub(super) recorder: &'a Recorder,
    pub(super) impacts: objectives::Impacts,
}

impl ConditionContext<'_> {
    fn tally(&self, source: TrafficId) -> &Tally {
        let (_, tally) =
            self.view.tallies().find(|(id, _)| *id == source).expect("traffic has a tally from the start");
        tally
    }
}

/// The observation at one instant.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Observation {
    pub(super) holds: bool,
    /// The observed values in words: `5 tasks listed as running`.
    pub(super) seen: Words,
    /// The conditions that do not hold, in the same words. Empty if there was nothing to compare them with.
    pub(super) unmet: Vec<Words>,
    /// True if there is no result yet: the command has no answer, or its client is still waiting.
    pub(super) undecided: bool,
    /// The index of the first condition that does not hold, and the value that it saw. Extended conditions come last.
    pub(super) first_unmet: Option<(usize, String)>,
}

impl Observation {
    /// A result that does not come from comparing conditions.
    fn new(holds: bool, seen: Words) -> Self {
        Observation { holds, seen, unmet: Vec::new(), undecided: false, first_unmet: None }
    }

    /// A provisional result, for a command that has not ended.
    fn undecided(holds: bool, seen: Words) -> Self {
        Observation { undecided: true, ..Observation::new(holds, seen) }
    }

    /// `expected no failed request, saw 131`
    pub(super) fn mismatch(&self) -> Words {
        if self.unmet.is_empty() { self.seen.clone() } else { Words::Joined("; ", self.unmet.clone()) }
    }
}

/// The result of one condition.
struct Check {
    seen: Words,
    /// What was expected and what was seen, if the condition does not hold.
    mismatch: Option<Words>,
    /// The value alone, if the condition does not hold.
    value: Option<String>,
}

impl Check {
    /// Compares one property, such as the `status` of a node.
    fn property<E: Into<Words>>(
        holds: bool,
        name: Words,
        expected: impl FnOnce() -> E,
        seen: impl Into<Words>,
    ) -> Self {
        let value: Words = seen.into();
        let mismatch = (!holds).then(|| {
            words!(
                "seen-other-property",
                name = name.clone(),
                expected = expected().into(),
                value = value.clone()
            )
        });
        let unmet_value = (!holds).then(|| value.say(Locale::ENGLISH));
        Check { seen: words!("seen-property", name, value), mismatch, value: unmet_value }
    }

    /// Compares a property that must have one value. `name` is the key of its name, and `say` puts a value into words.
    fn equal<T: PartialEq, W: Into<Words>>(
        name: &'static str,
        wanted: T,
        seen: T,
        say: impl Fn(T) -> W,
    ) -> Self {
        Check::property(wanted == seen, words!(name), || say(wanted), say(seen))
    }

    /// Compares a count of things. `noun` is the key of their name.
    fn count(bounds: Bounds, noun: &'static str, count: u64) -> Self {
        let mismatch = (!bounds.contain(count))
            .then(|| words!("seen-other-count", expected = text::amount(bounds, noun), count));
        let value = mismatch.is_some().then(|| count.to_string());
        Check { seen: text::amount(Bounds::exactly(count), noun), mismatch, value }
    }

    /// The condition does not hold because there is nothing to compare.
    fn missing(seen: Words) -> Self {
        Check { mismatch: Some(seen.clone()), seen, value: None }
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
    let extended = expectation.extended_conditions();
    // A subject has at most one count for its extended conditions.
    let check_extended = |count: u64| {
        extended.iter().map(move |condition| match condition {
            ExtendedCondition::Data(condition) => {
                let ExpectationSubject::Service { name, .. } = &expectation.subject else {
                    return Check::missing(words!("seen-only-services"));
                };
                let (holds, seen) = super::data::check(*condition, name, count > 0, context.view);
                Check::property(holds, words!("property-data"), || condition.word().to_owned(), seen)
            }
            ExtendedCondition::Alive(bounds) => Check::count(*bounds, LIVE_TASKS, count),
            ExtendedCondition::Late(bounds) => Check::count(*bounds, "count-late", count),
            ExtendedCondition::Objective(objective) => objectives::check(objective, expectation, context),
        })
    };
    match &expectation.subject {
        ExpectationSubject::Service { name, conditions } => {
            // Containers outlive their service, and the name may have been given to another one since.
            let namesakes = objects.services().filter(|(_, service)| service.name == *name);
            let alive = check_extended(namesakes.map(|(id, _)| objects.alive_of_service(id)).sum());
            match service(name, objects) {
                None if conditions.is_empty() && !extended.is_empty() => combine(alive),
                None => Observation::new(false, words!("seen-no-service", name = &**name)),
                Some((id, entry)) => {
                    let check = |condition| check_service(condition, id, entry, context);
                    combine(conditions.iter().map(check).chain(alive))
                }
            }
        }
        ExpectationSubject::Node { host, number, conditions } => {
            let node = node(*host, *number, objects);
            let checks = conditions.iter().map(|condition| check_node(condition, node, context));
            combine(checks.chain(check_extended(objects.alive_on_host(*host))))
        }
        ExpectationSubject::Task { task, conditions } => match newest_task(task, context) {
            None => Observation::new(false, words!("seen-no-task")),
            Some(task) => combine(conditions.iter().map(|condition| check_task(condition, &task, context))),
        },
        ExpectationSubject::Cluster { conditions } => {
            combine(conditions.iter().map(|condition| check_cluster(condition, context)))
        }
        ExpectationSubject::Command { commands, outcome, .. } => observe_commands(commands, outcome, context),
        ExpectationSubject::Traffic { traffic, over, conditions, .. } => {
            let tally = context.tally(*traffic);
            let counts = over.map_or(*tally.total(), |(from, to)| tally.between(from, to));
            let checks = conditions.iter().map(|condition| check_traffic(condition, &counts, tally));
            combine(checks.chain(check_extended(counts.late())))
        }
    }
}

/// Combines conditions: all must hold, and the observed value of each is shown.
fn combine(checks: impl Iterator<Item = Check>) -> Observation {
    let mut seen = Vec::new();
    let mut unmet = Vec::new();
    let mut first_unmet = None;
    for (index, check) in checks.enumerate() {
        first_unmet = first_unmet.or(check.value.map(|value| (index, value)));
        seen.push(check.seen);
        unmet.extend(check.mismatch);
    }
    unmet.dedup();
    Observation {
        holds: unmet.is_empty(),
        seen: Words::Joined(", ", seen),
        unmet,
        undecided: false,
        first_unmet,
    }
}

/// The current service with this name.
fn service<'a>(name: &str, objects: &'a ObjectIndex) -> Option<(ServiceId, &'a ServiceEntry)> {
    objects.services().filter(|(_, service)| service.name == name && !service.removed).last()
}

fn check_service(
    condition: &ServiceCondition,
    id: ServiceId,
    entry: &ServiceEntry,
    context: &ConditionContext<'_>,
) -> Check {
    let counts = entry.counts;
    match condition {
        ServiceCondition::Running(bounds) => Check::count(*bounds, RUNNING_TASKS, counts.running),
        ServiceCondition::Completed(bounds) => {
            Check::count(*bounds, "count-completed", context.view.completed_of_job(id).unwrap_or(0))
        }
        ServiceCondition::Pending(bounds) => Check::count(*bounds, "count-pending", counts.pending),
        ServiceCondition::Tasks(bounds) => Check::count(*bounds, "count-tasks", counts.tasks),
        ServiceCondition::Replicas { running, desired } => {
            let say = |(running, desired)| format!("{running}/{desired}");
            match entry.replicas().or_else(|| context.view.service_replicas(id)) {
                Some(replicas) => Check::equal("property-replicas", (*running, *desired), replicas, say),
                None => Check::missing(words!("seen-no-manager")),
            }
        }
        ServiceCondition::Update(state) => {
            Check::equal("property-update-status", *state, entry.update, text::update)
        }
    }
}

/// The node object of a host: the one with this number, or the last one.
fn node(host: HostId, number: Option<u32>, objects: &ObjectIndex) -> Option<(NodeId, &NodeEntry)> {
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
    node: Option<(NodeId, &NodeEntry)>,
    context: &ConditionContext<'_>,
) -> Check {
    match (condition, node) {
        (NodeCondition::Status(wanted), _) => {
            Check::equal("property-status", *wanted, node.map(|(_, entry)| entry.state), text::status)
        }
        (_, None) => Check::missing(words!("seen-no-node")),
        (NodeCondition::Availability(wanted), Some((_, entry))) => {
            Check::equal("property-availability", wanted.name(), entry.availability.name(), pretty)
        }
        (NodeCondition::Running(bounds), Some((_, entry))) => {
            Check::count(*bounds, RUNNING_TASKS, entry.running)
        }
        (NodeCondition::Manager(wanted), Some((id, _))) => {
            let status = context.view.manager_status(id);
            let status = status.map(|status| ManagerCondition::of(status.leader, status.reachable));
            Check::equal("property-manager-status", *wanted, status, text::manager)
        }
    }
}

/// The newest task of a replica. Ids are assigned in order of creation.
fn newest_task(name: &TaskName, context: &ConditionContext<'_>) -> Option<Arc<Task>> {
    let store = context.view.store()?;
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
        TaskCondition::State(wanted) => Check::equal("property-state", *wanted, task.status.state, say),
        TaskCondition::Desired(wanted) => {
            Check::equal("property-desired-state", *wanted, task.desired_state, say)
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

fn check_traffic(condition: &TrafficCondition, counts: &Counts, tally: &Tally) -> Check {
    match condition {
        TrafficCondition::Count(count, bounds) => {
            let (noun, seen) = match count {
                RequestCount::Sent => ("count-sent", counts.sent),
                RequestCount::Answered => ("count-answered", counts.answered),
                RequestCount::Failed => ("count-failed", counts.failed()),
                RequestCount::FailedBy(cause) => (text::failed_requests(*cause), counts.failed_by(*cause)),
                RequestCount::Retries => ("count-retries", tally.retries()),
                RequestCount::Tasks => ("count-answering", tally.answered_by().count() as u64),
            };
            Check::count(*bounds, noun, seen)
        }
        TrafficCondition::Latency { percent, min, max } => {
            let name = words!("seen-latency", key = latency_key(*percent));
            match tally.latency(*percent) {
                Some(latency) => {
                    let expected = || text::duration_range(*min, *max);
                    Check::property((*min..=*max).contains(&latency), name, expected, latency.to_string())
                }
                None => Check::missing(words!("seen-no-latency", latency = name)),
            }
        }
    }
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
    for command in commands.iter().filter(|command| context.begun.contains(command)) {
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
