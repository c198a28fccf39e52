//! Missions accept no solution whose health check only might work.
use scenarios::health_checks::is_unknown;
use scenarios::lab::Lab;

/// The name of a service of the lab whose health check cannot be evaluated, if there is one.
pub(super) fn service_with_unknown_check(lab: &Lab) -> Option<String> {
    let cluster = lab.cluster();
    let setup = cluster.simulation().view().setup();
    let service = cluster.store()?.services().find(|service| is_unknown(&service.spec, setup))?;
    Some(service.spec.annotations.name.clone())
}
