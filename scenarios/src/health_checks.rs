//! What remains assumed about a health check when its command is evaluated.

use sim_core::kernel::SortedSet;
use sim_core::model::program::check::CheckVerdict;
use sim_core::model::{HostId, ServiceSpec, Setup};
use sim_core::proxy::traefik::labels::TraefikLabels;

/// The most services that the sentence about their checks names.
const NAMED_MAX: usize = 8;

/// True if the command of the health check of a service cannot be evaluated.
#[must_use]
pub fn is_unknown(spec: &ServiceSpec, setup: &Setup) -> bool {
    CheckVerdict::on_usual_host(&spec.task.container, setup) == Some(CheckVerdict::Unknown)
}

/// True if it is only an assumption that the health check of a service passes once its program listens: the command
/// cannot be evaluated, or asks a port of which nothing else is known.
#[must_use]
pub fn is_assumed(spec: &ServiceSpec, setup: &Setup) -> bool {
    match CheckVerdict::on_usual_host(&spec.task.container, setup) {
        Some(CheckVerdict::Unknown) => true,
        Some(CheckVerdict::AsksProgram { ports }) => !ports.iter().all(|port| is_served(*port, spec, setup)),
        Some(
            CheckVerdict::Described | CheckVerdict::AlwaysPasses { .. } | CheckVerdict::NeverPasses { .. },
        )
        | None => false,
    }
}

/// True if the image lists its ports, or if the service sends requests to `port` by publishing it or with a label.
fn is_served(port: u16, spec: &ServiceSpec, setup: &Setup) -> bool {
    let container = &spec.task.container;
    let mut published = spec.endpoint.iter().flat_map(|endpoint| &endpoint.ports);
    let is_labelled = |labels| TraefikLabels::of(labels).ports().any(|labelled| labelled == port);
    setup.images.profile(&container.image, HostId(0)).server.ports.is_some()
        || published.any(|mapping| mapping.target_port == port)
        || is_labelled(&spec.annotations.labels)
        || is_labelled(&container.labels)
}

/// The port that the health check of a service asks in vain, if it never passes for that reason.
#[must_use]
pub fn closed_port(spec: &ServiceSpec, setup: &Setup) -> Option<u16> {
    let verdict = CheckVerdict::on_usual_host(&spec.task.container, setup)?;
    if let CheckVerdict::NeverPasses { closed_port } = verdict { closed_port } else { None }
}

/// Sentences about the health checks of services, each given with its name: what is assumed, and which ask a closed
/// port. They quote no command, because that may contain a secret.
#[must_use]
pub fn notes<'a>(
    services: impl IntoIterator<Item = (&'a str, &'a ServiceSpec)>,
    setup: &Setup,
) -> Vec<String> {
    let mut assumed = SortedSet::new();
    let mut failing = SortedSet::new();
    for (name, spec) in services {
        let name = reports::on_one_line(name);
        if let Some(port) = closed_port(spec, setup) {
            failing.insert(format!(
                "The health check of {name} never passes: its program does not listen on port {port}."
            ));
        } else if is_assumed(spec, setup) {
            assumed.insert(name);
        }
    }
    assumption(&Vec::from_iter(assumed)).into_iter().chain(failing).collect()
}

/// The sentence that states the assumption about the checks of the services with these names. None if there are none.
#[must_use]
pub fn assumption(names: &[String]) -> Option<String> {
    let mut names = names.to_vec();
    if names.len() > NAMED_MAX {
        let more = names.split_off(NAMED_MAX - 1).len();
        names.push(format!("{more} more"));
    }
    let checks = if names.len() == 1 { "check" } else { "checks" };
    let are = if names.len() == 1 { "is" } else { "are" };
    let listed = reports::phrases::joined(&names, "and");
    (!names.is_empty())
        .then(|| format!("The health {checks} of {listed} {are} assumed to pass once the program listens."))
}
