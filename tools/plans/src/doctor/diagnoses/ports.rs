//! Ports in host mode that something has of which the scheduler knows nothing.
use dumps::errors::ErrorClass;
use dumps::history::ServiceHistory;
use sim_core::model::obstacle::{Obstacle, Rejection};
use sim_core::model::{PortConfig, PublishMode};

use crate::doctor::Topic;
use crate::doctor::draft::{Advice, Candidate, Draft, Kind};
use crate::doctor::group::Group;

pub(super) const KIND: Kind = Kind {
    code: "port-in-use",
    topic: Topic::FailingTasks,
    errors: &[ErrorClass::PortInUse],
    text: "Tasks of {services} cannot bind their port on {nodes}.",
    causes: &[(
        "A program of the host, a container outside the swarm or the routing mesh has it.",
        "ssh {node} sudo ss -ltunp",
    )],
    advice: Advice::Table(Obstacle::Rejected(Rejection::PortTaken)),
};

/// Names the service that has the port in the routing mesh, and offers another port. None if there is no such service.
pub(super) fn explain(group: &Group<'_, '_>, draft: &mut Draft) -> Option<()> {
    let case = group.case;
    let ports = |service: &str, mode| {
        case.spec(service)
            .into_iter()
            .flat_map(|spec| &spec.endpoint)
            .flat_map(|endpoint| &endpoint.ports)
            .filter(move |port| port.publish_mode == mode)
    };
    let (port, other) = ports(group.service().name(), PublishMode::Host)
        .filter(|port| port.published_port > 0)
        .find_map(|port| {
            let publishes_port = |service: &&ServiceHistory<'_>| {
                ports(service.name(), PublishMode::Ingress).any(|in_mesh| {
                    (in_mesh.published_port, in_mesh.protocol) == (port.published_port, port.protocol)
                })
            };
            Some((port, case.services.iter().find(publishes_port)?))
        })?;
    draft.set_cause(format!(
        "{} publishes port {} through the routing mesh, which takes it on every node.",
        other.name(),
        port.published_port
    ));
    draft.candidates.extend(other_port(group, port));
    Some(())
}

/// The next port in place of one in host mode.
pub(super) fn other_port(group: &Group<'_, '_>, port: &PortConfig) -> Option<Candidate> {
    let target = port.target_port;
    let protocol = port.protocol.name();
    let [old, new] = [port.published_port, port.published_port.checked_add(1)?]
        .map(|port| format!("mode=host,published={port},target={target},protocol={protocol}"));
    Some(group.updates(
        "Publish another port, which its clients must then use.",
        &["--publish-rm", &old, "--publish-add", &new],
    ))
}
