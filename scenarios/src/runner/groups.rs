//! The condition that a count of tasks holds in each group of nodes.
use sim_core::kernel::SortIndirect;
use sim_core::model::{Availability, HostId, NodeState, ServiceMode};

use super::condition::{self, ConditionContext};
use super::observation::Check;
use super::text;
use crate::declared::Reason;
use crate::expect::{Bounds, GroupCondition, GroupCount, UnmetGroup};
use crate::placement::{GroupTasks, Grouping, tasks_per};
use crate::words::{Words, words};
use crate::zones;

/// The most groups that a result lists. Of more, those that fail come first.
const GROUPS_MAX: usize = 30;

pub(super) fn check(condition: &GroupCondition, service: &str, context: &ConditionContext<'_>) -> Check {
    let GroupCondition { per, count, bounds } = condition;
    let mut groups = Vec::from_iter(tasks_per(service, per, context.objects, context.view));
    if groups.is_empty() {
        let seen = match per {
            Grouping::Label(label) => words!("seen-no-group.label", service, label = &**label),
            Grouping::Node | Grouping::Zone => words!("seen-no-group", service),
        };
        return Check::missing(seen, words!("untested-fix-group"));
    }

    let holds = |tasks: &GroupTasks| bounds.contain(count.of(tasks));
    if groups.len() > GROUPS_MAX {
        groups.sort_indirect_by_key(|(_, tasks)| holds(tasks));
    }
    let mut listed = Vec::new();
    for (name, tasks) in groups.iter().take(GROUPS_MAX) {
        let is_out = !holds(tasks) && !hosts(tasks, context).any(|host| takes_tasks(host, context));
        let key = if is_out { "seen-in-group.unavailable" } else { "seen-in-group" };
        listed.push(words!(key, count = count.of(tasks), name = &**name));
    }
    if groups.len() > GROUPS_MAX {
        listed.push(words!("seen-more-groups", count = (groups.len() - GROUPS_MAX) as u64));
    }
    let mut counts = Words::Joined(", ", listed);

    // The scheduler is not to blame if no placement could do better.
    let failing = groups.iter().find(|(_, tasks)| !holds(tasks)).map(|(_, tasks)| tasks);
    let unfit = failing.and_then(|_| unfit_replicas(service, *bounds, groups.len() as u64, context));
    if let Some(replicas) = unfit {
        counts = words!("seen-unfit-replicas", counts, replicas);
    }
    let unmet = failing.map(|tasks| UnmetGroup {
        hosts: if unfit.is_some() { Vec::new() } else { hosts(tasks, context).collect() },
        has_too_many: count.of(tasks) > bounds.max,
    });

    let noun = match count {
        GroupCount::Running => "count-running",
        GroupCount::Alive => "count-alive",
    };
    let expected = words!("expect-per", condition = text::amount(*bounds, noun), per = per.to_string());
    let has_one_zone = *per == Grouping::Zone && zones::hosts(context.view.setup()).len() < 2;
    let reason =
        has_one_zone.then(|| Reason::new(words!("untested-one-zone"), words!("untested-one-zone.fix")));
    Check::groups(*bounds, expected, counts, unmet).without_evidence(reason)
}

fn hosts(tasks: &GroupTasks, context: &ConditionContext<'_>) -> impl Iterator<Item = HostId> {
    tasks.hosts.iter().filter_map(|name| context.view.setup().host(name))
}

fn takes_tasks(host: HostId, context: &ConditionContext<'_>) -> bool {
    let node = condition::node(host, None, context.objects);
    node.is_some_and(|(_, node)| node.state == NodeState::Ready && node.availability == Availability::Active)
}

/// The replicas of a service, if they are too few or too many for so many groups.
fn unfit_replicas(service: &str, bounds: Bounds, groups: u64, context: &ConditionContext<'_>) -> Option<u64> {
    let ServiceMode::Replicated { replicas } = condition::service(service, context.objects)?.1.mode else {
        return None;
    };
    let possible = bounds.min.saturating_mul(groups)..=bounds.max.saturating_mul(groups);
    (!possible.contains(&replicas)).then_some(replicas)
}

/// The number of tasks that the managers list in a group although their containers are gone, if the condition holds only with these.
pub(super) fn gone_but_needed(
    condition: &GroupCondition,
    service: &str,
    context: &ConditionContext<'_>,
) -> Option<u64> {
    let groups = tasks_per(service, &condition.per, context.objects, context.view);
    let misleads = |tasks: &&GroupTasks| {
        tasks.alive < tasks.running
            && condition.bounds.contain(tasks.running)
            && !condition.bounds.contain(tasks.alive)
    };
    groups.values().find(misleads).map(|tasks| tasks.running - tasks.alive)
}
