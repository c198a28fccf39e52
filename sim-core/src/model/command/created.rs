//! The services that commands create.

use super::{DockerCommand, ServiceCommand, ServiceCreate, StackCommand};

/// The service of `docker service create`, or those of `docker stack deploy`.
#[must_use]
pub fn created_services(command: &DockerCommand) -> &[ServiceCreate] {
    if let DockerCommand::Service(ServiceCommand::Create(create)) = command {
        std::slice::from_ref(create)
    } else if let DockerCommand::Stack(StackCommand::Deploy(deploy)) = command {
        &deploy.services
    } else {
        &[]
    }
}
