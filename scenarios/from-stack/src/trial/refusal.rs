//! Why docker gives up a deployment, and what it has done by then.
use std::fmt;

use scenarios::Cluster;
use scenarios::cluster::CommandFailure;
use sim_core::model::command::{StackCommand, StackDeploy};
use sim_core::model::details::{Action, DockerError, ErrorKind, ErrorReason, ObjectChange, ObjectKind};
use sim_core::model::{ConstraintError, DockerCommand};

use super::quotations;

/// A deployment that docker has given up. Displayed as docker's errors, without the prefixes of the daemon and of gRPC.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Refusal {
    /// It answered with errors, after these changes.
    Errors { errors: Vec<DockerError>, done: Vec<ObjectChange> },
    /// It did not answer, for example because the managers have no quorum.
    Unanswered(String),
}

/// Runs `docker stack deploy`.
pub(crate) fn deploy_stack(cluster: &mut Cluster, deploy: StackDeploy) -> Result<(), Refusal> {
    let command = DockerCommand::Stack(StackCommand::Deploy(Box::new(deploy.clone())));
    match cluster.run_command(None, &format!("stack deploy {}", deploy.stack), command) {
        Ok(_) => Ok(()),
        Err(CommandFailure::Failed(_)) => {
            let details = cluster.last_command_details();
            let errors = details.errors.iter().map(|error| quotations::error(error, &deploy)).collect();
            Err(Refusal::Errors { errors, done: details.changes.clone() })
        }
        Err(other) => Err(Refusal::Unanswered(other.to_string())),
    }
}

impl Refusal {
    /// The update of a config or secret that docker has refused, since only their labels can change.
    pub fn edit(&self) -> Option<&ObjectChange> {
        let Refusal::Errors { errors, .. } = self else { return None };
        let invalid = errors.iter().filter(|error| error.kind == ErrorKind::Invalid);
        let mut attempts = invalid.filter_map(|error| error.attempt.as_ref());
        attempts
            .find(|attempt| attempt.action == Action::Update && matches!(attempt.kind, ObjectKind::File(_)))
    }

    /// How to avoid the refusal, if docker's message does not say.
    pub fn remedy(&self) -> Option<&'static str> {
        let Refusal::Errors { errors, .. } = self else { return None };
        let is_constraint = errors
            .iter()
            .any(|error| matches!(error.reason, Some(ErrorReason::Constraint(ConstraintError::NoOperator))));
        is_constraint.then_some("write constraints such as `node.role == manager`, with two equals signs")
    }
}

impl fmt::Display for Refusal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let text = |error: &DockerError| match &error.attempt {
            Some(attempt) => format!("failed to {attempt}: {}", error.description),
            None => error.description.clone(),
        };
        match self {
            Refusal::Errors { errors, .. } => {
                f.write_str(&errors.iter().map(text).collect::<Vec<_>>().join("; "))
            }
            Refusal::Unanswered(reason) => f.write_str(reason),
        }
    }
}
