//! Whether a count of running tasks holds only in the records of the managers, which go on listing the tasks of a dead host.
use super::condition::{ConditionContext, node, service};
use super::groups;
use crate::declared::Reason;
use crate::words::{Words, words};
use crate::{Bounds, Expectation, ExpectationSubject, GroupCount, NodeCondition, ServiceCondition, When};

/// The reason if the real containers would give the other result at this instant. An expectation that counts them too is about
/// that difference.
pub(super) fn doubt(expectation: &Expectation, context: &ConditionContext<'_>) -> Option<Reason> {
    let in_groups: Vec<_> = expectation.group_conditions().collect();
    if let (ExpectationSubject::Service { name, .. }, [condition]) = (&expectation.subject, &in_groups[..])
        && condition.count == GroupCount::Running
    {
        return groups::gone_but_needed(condition, name, context).map(reason);
    }

    let objects = context.objects;
    // The bounds of each count, with the number that the managers list.
    let mut counts: Vec<(Bounds, u64)> = Vec::new();
    let alive = if let ExpectationSubject::Service { name, conditions } = &expectation.subject {
        let (id, entry) = service(name, objects)?;
        for condition in conditions {
            if let ServiceCondition::Running(bounds) = condition {
                counts.push((*bounds, entry.counts.running));
            } else if let ServiceCondition::Replicas { running, desired } = condition
                && running >= desired
            {
                // Fewer than desired would be no claim of health, and more can be what a lost node leaves in that column.
                counts.push((Bounds { min: *desired, max: *running }, entry.counts.observed_running));
            } else if let ServiceCondition::Alive(_) = condition {
                return None;
            }
        }
        objects.alive_of_service(id)
    } else if let ExpectationSubject::Node { host, number, conditions } = &expectation.subject {
        let (_, entry) = node(*host, *number, objects)?;
        for condition in conditions {
            if let NodeCondition::Running(bounds) = condition {
                counts.push((*bounds, entry.running));
            } else if let NodeCondition::Alive(_) = condition {
                return None;
            }
        }
        objects.alive_on_host(*host)
    } else {
        return None;
    };
    let should_hold = !matches!(expectation.when, When::Never(..));
    let (_, listed) = counts.into_iter().find(|(bounds, listed)| {
        alive < *listed && bounds.contain(*listed) == should_hold && bounds.contain(alive) != should_hold
    })?;
    Some(reason(listed - alive))
}

/// So many of the listed tasks have no container.
fn reason(count: u64) -> Reason {
    Reason::new(words!("untested-belief", count), words!("untested-belief.fix"))
}
