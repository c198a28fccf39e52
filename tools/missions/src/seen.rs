//! Says what a failed expectation saw, in the learner's language.
use reports::locale::Locale;
use reports::say;
use scenarios::runner::RunOutcome;
use scenarios::runner::progress::Unmet;
use scenarios::{
    ClusterCondition, ExpectationSubject, NodeCondition, Replica, RequestCount, Scenario, ServiceCondition,
    TaskCondition, TrafficCondition, When,
};
use sim_core::kernel::{SimDuration, SimTime};
use sim_core::model::HostId;
use sim_core::traffic::Tally;

pub(super) fn host_name(scenario: &Scenario, host: HostId) -> String {
    scenario.setup.hosts.get(host).map(|host| host.name.clone()).unwrap_or_default()
}

/// A time in seconds, with one decimal.
pub(super) fn seconds(time: SimTime) -> String {
    let tenths = time.since(SimTime::ZERO).as_millis() / 100;
    format!("{}.{}", tenths / 10, tenths % 10)
}

/// The moment that shows why the expectation with this index failed, and what was seen.
pub(super) fn of_expectation(
    scenario: &Scenario,
    outcome: &RunOutcome,
    index: usize,
    unmet: Option<&Unmet>,
    locale: Locale,
) -> (SimTime, String) {
    let expectation = &scenario.expectations[index];
    let judgement = &outcome.judgements[index];
    let at = unmet.map_or_else(|| expectation.when.last().unwrap_or(scenario.setup.until), |unmet| unmet.at);
    let as_written =
        || (at, say!(locale, "mission-seen-other", expected = judgement.expected, seen = judgement.seen));
    if expectation.objectives().next().is_some() {
        return as_written();
    }
    let condition = unmet.and_then(|unmet| unmet.condition.as_ref());
    let host = |host| host_name(scenario, host);
    let (subject, name, properties): (_, _, Vec<_>) = match &expectation.subject {
        ExpectationSubject::Service { name, conditions } => {
            ("service", name.clone(), conditions.iter().map(ServiceCondition::key).collect())
        }
        ExpectationSubject::Node { host: id, conditions, .. } => {
            ("node", host(*id), conditions.iter().map(node_key).collect())
        }
        ExpectationSubject::Task { task, conditions } => {
            let replica = match task.replica {
                Replica::Slot(slot) => slot.to_string(),
                Replica::Host(id) => host(id),
            };
            ("task", format!("{}.{replica}", task.service), conditions.iter().map(task_key).collect())
        }
        ExpectationSubject::Cluster { conditions } => {
            ("cluster", String::new(), conditions.iter().map(cluster_key).collect())
        }
        ExpectationSubject::Traffic { traffic, name, over, conditions } => {
            let view = outcome.simulation.view();
            let Some((_, tally)) = view.tallies().find(|(id, _)| id == traffic) else { return as_written() };
            return match condition.map(|(index, value)| (conditions.get(*index), value)) {
                Some((Some(TrafficCondition::Latency { .. }), _)) => as_written(),
                Some((Some(TrafficCondition::Count(RequestCount::Tasks, _)), value)) => {
                    (at, say!(locale, "mission-seen-traffic.tasks", name, value))
                }
                _ => of_requests(name, tally, over.unwrap_or((SimTime::ZERO, at)), locale),
            };
        }
        ExpectationSubject::Command { .. } => return as_written(),
    };
    match (condition, expectation.when) {
        (Some((index, value)), _) => {
            (at, say!(locale, &format!("mission-seen-{subject}.{}", properties[*index]), name, value))
        }
        // These also fail if their conditions hold.
        (None, When::Never(..) | When::Between(..)) => as_written(),
        (None, _) => (at, say!(locale, &format!("mission-seen-{subject}"), name)),
    }
}

/// What became of the requests of a span, and the middle of the first second in which some failed or were late.
fn of_requests(
    name: &str,
    tally: &Tally,
    (from, to): (SimTime, SimTime),
    locale: Locale,
) -> (SimTime, String) {
    let counts = tally.between(from, to);
    let (key, count) = match (counts.failed(), counts.late()) {
        (0, 0) => ("mission-seen-traffic", counts.answered),
        (0, late) => ("mission-seen-traffic.late", late),
        (failed, _) => ("mission-seen-traffic.failed", failed),
    };
    let seconds =
        || tally.seconds().filter(|(second, counts)| (from..to).contains(second) && counts.sent > 0);
    let first = seconds()
        .find(|(_, counts)| counts.failed() > 0)
        .or_else(|| seconds().find(|(_, counts)| counts.late() > 0))
        .or_else(|| seconds().next());
    let at = first.map_or(to, |(second, _)| second + SimDuration::from_millis(500));
    (at, say!(locale, key, name, count, sent = counts.sent))
}

fn node_key(condition: &NodeCondition) -> &'static str {
    match condition {
        NodeCondition::Status(_) => "status",
        NodeCondition::Availability(_) => "availability",
        NodeCondition::Manager(_) => "manager",
        NodeCondition::Running(_) => "running",
        NodeCondition::Alive(_) => "alive",
    }
}

fn task_key(condition: &TaskCondition) -> &'static str {
    match condition {
        TaskCondition::State(_) => "state",
        TaskCondition::Desired(_) => "desired",
        TaskCondition::Node(_) => "node",
        TaskCondition::Error(_) => "error",
    }
}

fn cluster_key(condition: &ClusterCondition) -> &'static str {
    match condition {
        ClusterCondition::Leader(_) => "leader",
        ClusterCondition::Ready(_) => "ready",
        ClusterCondition::Containers(_) => "alive",
    }
}
