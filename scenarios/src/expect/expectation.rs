//! An expectation of a scenario, and its result.
use super::{
    ClusterCondition, ContainerCount, ExpectationSubject, GroupCondition, NodeCondition, Objective,
    ServiceCondition, TrafficCondition, UnmetGroup, When,
};
use crate::Periods;
use crate::error::Location;
use sim_core::kernel::SimTime;

/// An expectation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Expectation {
    /// The instants that count.
    pub when: When,
    /// The subject and its conditions.
    pub subject: ExpectationSubject,
    /// The name of the site, if its objectives are those of a site. Its subject is then the service that answers for that site.
    pub site: Option<String>,
    /// The explanation by the author.
    pub because: Option<String>,
    /// Where it is written.
    pub at: Location,
}

impl Expectation {
    /// True if all of its conditions are objectives.
    pub(crate) fn has_only_objectives(&self) -> bool {
        let objectives = self.objectives().count();
        if let ExpectationSubject::Service { conditions, .. } = &self.subject {
            conditions.len() == objectives
        } else if let ExpectationSubject::Traffic { conditions, .. } = &self.subject {
            conditions.len() == objectives
        } else {
            false
        }
    }

    /// The service level objectives among its conditions.
    pub fn objectives(&self) -> impl Iterator<Item = &Objective> {
        let mut objectives = Vec::new();
        if let ExpectationSubject::Service { conditions, .. } = &self.subject {
            for condition in conditions {
                if let ServiceCondition::Objective(objective) = condition {
                    objectives.push(objective);
                }
            }
        } else if let ExpectationSubject::Traffic { conditions, .. } = &self.subject {
            for condition in conditions {
                if let TrafficCondition::Objective(objective) = condition {
                    objectives.push(objective);
                }
            }
        }
        objectives.into_iter()
    }

    /// Its conditions on each group of nodes.
    pub(crate) fn group_conditions(&self) -> impl Iterator<Item = &GroupCondition> {
        let conditions = if let ExpectationSubject::Service { conditions, .. } = &self.subject {
            &conditions[..]
        } else {
            &[]
        };
        conditions.iter().filter_map(|condition| {
            if let ServiceCondition::PerGroup(group) = condition { Some(group) } else { None }
        })
    }

    /// The standalone containers that it counts, if they are its subject.
    pub(crate) fn counted_containers(&self) -> Option<&ContainerCount> {
        let ExpectationSubject::Cluster { conditions } = &self.subject else { return None };
        if let [ClusterCondition::Containers(count)] = &conditions[..] { Some(count) } else { None }
    }

    /// True if it is about containers, data or objectives, which a fault or a command can change without changing a task.
    pub(crate) fn looks_beyond_store(&self) -> bool {
        match &self.subject {
            ExpectationSubject::Service { conditions, .. } => {
                !conditions.iter().all(ServiceCondition::reads_store)
            }
            ExpectationSubject::Node { conditions, .. } => {
                conditions.iter().any(|condition| matches!(condition, NodeCondition::Alive(_)))
            }
            ExpectationSubject::Cluster { .. } => self.counted_containers().is_some(),
            ExpectationSubject::Traffic { conditions, .. } => conditions.iter().any(|condition| {
                matches!(condition, TrafficCondition::Late(_) | TrafficCondition::Objective(_))
            }),
            ExpectationSubject::Task { .. } | ExpectationSubject::Command { .. } => false,
        }
    }
}

/// The result of an expectation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// It held.
    Passed,
    /// It did not hold.
    Failed,
    /// The run ended before it could be decided.
    NotReached,
}

/// An expectation in words, and its result.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Judgement {
    /// Where it is written.
    pub at: Location,
    /// The expectation: `at 29s, service web: running 6`.
    pub expected: String,
    /// The observed state, and since when. For a failure, what was expected instead: `expected no failed request, saw 131`.
    pub seen: String,
    /// The author's explanation.
    pub because: Option<String>,
    /// The result.
    pub verdict: Verdict,
    /// The time of the observation for which it has failed.
    pub failed_at: Option<SimTime>,
    /// For `sometimes`, when its conditions have held.
    #[doc(hidden)]
    pub held: Periods,
    pub(crate) unmet_group: Option<UnmetGroup>,
}
