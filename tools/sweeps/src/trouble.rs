//! Tells scenarios that show a problem from those that ask whether all goes well.
use scenarios::{
    ClusterCondition, CommandOutcome, Expectation, ExpectationSubject, Objective, RequestCount,
    TrafficCondition, When,
};

/// True if the expected outcome is a failed command, failed requests or a swarm without a leader.
pub(crate) fn expects_trouble(expectation: &Expectation) -> bool {
    let is_leaderless = |condition: &ClusterCondition| matches!(condition, ClusterCondition::Leader(hosts) if hosts.is_empty());
    let loses_requests = |condition: &TrafficCondition| {
        let TrafficCondition::Count(count, bounds) = condition else { return false };
        matches!(count, RequestCount::Failed | RequestCount::FailedBy(_)) && bounds.min > 0
    };
    let is_trouble = match &expectation.subject {
        ExpectationSubject::Command { outcome, .. } => matches!(outcome, CommandOutcome::Fails(_)),
        ExpectationSubject::Cluster { conditions } => conditions.iter().any(is_leaderless),
        ExpectationSubject::Traffic { conditions, .. } => conditions.iter().any(loses_requests),
        ExpectationSubject::Service { .. }
        | ExpectationSubject::Task { .. }
        | ExpectationSubject::Node { .. } => false,
    };
    let is_trouble = is_trouble || expectation.objectives().any(Objective::requires_harm);
    is_trouble && !matches!(expectation.when, When::Never(..))
}
