//! Compares the services that a solution leaves with those of the mission's own solution.
use reports::locale::Locale;
use reports::say;
use scenarios::lab::Lab;
use sim_core::kernel::{SortedMap, SortedSet};
use sim_core::model::image::ImageReference;
use sim_core::model::spec::ServiceSpec;

/// What is compared, unless a goal lists it under `free`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Aspect {
    /// Which services exist.
    Services,
    Images,
    Ports,
    /// Which hosts run as nodes of the swarm, and their availability.
    Nodes,
    RestartPolicies,
    SwarmSettings,
}

impl Aspect {
    pub(super) const NAMES: [(&str, Aspect); 6] = [
        ("services", Aspect::Services),
        ("images", Aspect::Images),
        ("ports", Aspect::Ports),
        ("nodes", Aspect::Nodes),
        ("restart-policies", Aspect::RestartPolicies),
        ("swarm-settings", Aspect::SwarmSettings),
    ];
}

/// A sentence for each difference between the services of the learner's lab and those of the `reference`. Both have begun as `start`.
pub(super) fn differences(
    start: &Lab,
    learner: &Lab,
    reference: &Lab,
    free: &[Aspect],
    locale: Locale,
) -> Vec<String> {
    let is_compared = |aspect| !free.contains(&aspect);
    let (before, actual, wanted) = (specs(start), specs(learner), specs(reference));
    let mut found = Vec::new();
    for (&service, wanted) in &wanted {
        let Some(actual) = actual.get(&service) else {
            if is_compared(Aspect::Services) {
                found.push(say!(locale, "mission-differs-missing", service));
            }
            continue;
        };
        let is_new_image = before.get(&service).is_none_or(|before| image(before) != image(wanted));
        if is_compared(Aspect::Images) && !is_wanted_image(image(actual), image(wanted), is_new_image) {
            let (actual, wanted) = (without_digest(image(actual)), without_digest(image(wanted)));
            found.push(say!(locale, "mission-differs-image", service, actual, wanted));
        }
        if is_compared(Aspect::Ports) {
            let (actual, wanted) = (ports(actual), ports(wanted));
            for port in wanted.iter().filter(|port| !actual.contains(*port)) {
                found.push(say!(locale, "mission-differs-port-missing", service, port));
            }
            for port in actual.iter().filter(|port| !wanted.contains(*port)) {
                found.push(say!(locale, "mission-differs-port-extra", service, port));
            }
        }
    }
    if is_compared(Aspect::Services) {
        for &service in actual.keys().filter(|service| !wanted.contains_key(*service)) {
            found.push(say!(locale, "mission-differs-extra", service));
        }
    }
    found
}

/// The specs of the services by name. Empty if no manager runs.
pub(super) fn specs(lab: &Lab) -> SortedMap<&str, &ServiceSpec> {
    let mut specs = SortedMap::new();
    for service in lab.cluster().store().into_iter().flat_map(|store| store.services()) {
        let spec: &ServiceSpec = &service.spec;
        specs.insert(spec.annotations.name.as_str(), spec);
    }
    specs
}

fn image(spec: &ServiceSpec) -> &str {
    &spec.task.container.image
}

fn without_digest(image: &str) -> &str {
    image.split_once('@').map_or(image, |(tagged, _)| tagged)
}

/// True if two references name the same image. Any tag will do for a new image whose default tag is wanted.
fn is_wanted_image(actual: &str, wanted: &str, is_new: bool) -> bool {
    let references = [actual, wanted].map(|image| ImageReference::parse(without_digest(image)));
    let [Some(actual), Some(wanted)] = references else { return actual == wanted };
    actual.whole() == wanted.whole() || is_new && actual.name().whole() == wanted.whole()
}

/// The published ports as `--publish` takes them, such as `8080:80/tcp`. Their mode is left to the checks of the goal.
fn ports(spec: &ServiceSpec) -> SortedSet<String> {
    let mut ports = SortedSet::new();
    for port in spec.endpoint.iter().flat_map(|endpoint| &endpoint.ports) {
        let published =
            if port.published_port == 0 { String::new() } else { format!("{}:", port.published_port) };
        ports.insert(format!("{published}{}/{}", port.target_port, port.protocol.name()));
    }
    ports
}
