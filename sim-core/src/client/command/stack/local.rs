//! The networks of a stack whose drivers are for one host. The engine creates them, and no service can use them.
use std::sync::Arc;

use super::CommandRun;
use crate::client::EngineError;
use crate::client::plan::Ask;
use crate::model::NetworkSpec;
use crate::model::command::{DockerCommand, STACK_LABEL, StackCommand};
use crate::model::details::{Action, DockerError, ErrorKind, ErrorReason, ObjectChange, ObjectKind};
use crate::model::standalone::{Bridge, BridgeSpec, LocalCommand};
use crate::protocol::{ApiWrite, EngineRequest, HostRequest, LocalAnswer};

fn is_local(spec: &NetworkSpec) -> bool {
    ["bridge", "ipvlan", "macvlan"].contains(&spec.driver())
}

/// The names of the bridge networks that a stack has created.
pub(super) fn of_stack<'a>(bridges: &'a [Arc<Bridge>], stack: &'a str) -> impl Iterator<Item = &'a str> {
    let is_own =
        move |bridge: &&Arc<Bridge>| bridge.spec.labels.get(STACK_LABEL).is_some_and(|label| label == stack);
    bridges.iter().filter(is_own).map(|bridge| bridge.spec.name.as_str())
}

/// The request for a network of a stack, to the engine or to the swarm.
pub(super) fn creation(spec: &NetworkSpec) -> Ask {
    if !is_local(spec) {
        return ApiWrite::CreateNetwork(Box::new(spec.clone())).into();
    }
    let NetworkSpec { annotations, driver, options, attachable, internal, subnets, .. } = spec.clone();
    let (name, labels, request) = (annotations.name, annotations.labels, String::new());
    let spec = BridgeSpec { name, driver, subnets, labels, options, internal, attachable, request };
    HostRequest::Local(Box::new(LocalCommand::CreateNetwork(spec.into()))).into()
}

pub(super) fn removal(name: &str) -> Ask {
    HostRequest::Local(Box::new(LocalCommand::RemoveNetwork(name.to_owned()))).into()
}

/// The change that `ask` makes, if it creates or removes a local network.
pub(super) fn change(ask: &Ask) -> Option<ObjectChange> {
    let Ask::Engine(EngineRequest::Host(HostRequest::Local(command))) = ask else { return None };
    let (action, name) = if let LocalCommand::CreateNetwork(spec) = &**command {
        (Action::Create, &spec.name)
    } else if let LocalCommand::RemoveNetwork(name) = &**command {
        (Action::Remove, name)
    } else {
        return None;
    };
    Some(ObjectChange { action, kind: ObjectKind::Network, name: name.clone(), id: None })
}

impl CommandRun {
    /// Handles the engine's answer to one of these requests.
    pub(in crate::client::command) fn local_network_answered(&mut self, ask: &Ask, answer: LocalAnswer) {
        self.changes.extend(change(ask).filter(|_| answer.errors.is_empty()));
        for error in answer.errors {
            self.stack_refused(DockerError { attempt: change(ask), ..error });
        }
    }

    /// What the engine says if the swarm lacks a network of a service, because only the host has it.
    pub(super) fn refusal_of_local_network(&self, error: &DockerError) -> Option<DockerError> {
        let Some(ErrorReason::Missing { kind: ObjectKind::Network, name }) = &error.reason else {
            return None;
        };
        let Some(DockerCommand::Stack(StackCommand::Deploy(deploy))) = self.docker() else { return None };
        let exists = self.bridges.iter().any(|bridge| bridge.spec.name == *name)
            || deploy.networks.iter().any(|spec| spec.annotations.name == *name && is_local(spec));
        let message = format!(
            "The network {name} cannot be used with services. Only networks scoped to the swarm can be used, such as those created with the overlay driver."
        );
        let refusal = EngineError::new(ErrorKind::Forbidden, message).details();
        exists.then(|| DockerError { attempt: error.attempt.clone(), ..refusal })
    }
}
