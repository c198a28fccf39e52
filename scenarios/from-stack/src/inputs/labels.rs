//! What Traefik's labels give away: a misspelt key, and the name of their stack.
use scenarios::suggest::closest;
use sim_core::model::Labels;
use sim_core::proxy::traefik::keys::{ROOT, SECOND_PARTS, Section};
use sim_core::proxy::traefik::labels::TraefikLabels;
use stacks::Objects;

use crate::words::key;

/// The name of the stack, if a label or a flag has the full name of one of its networks with another prefix than `guess`.
pub fn stack_in_labels(guess: &str, objects: &Objects) -> Option<String> {
    objects.services.iter().find_map(|service| {
        let in_label = TraefikLabels::of(&service.labels).option("network", None).map(|(_, named)| named);
        let mut flags =
            service.task_template.container_spec.args.iter().filter_map(|flag| flag.split_once('='));
        let is_flag =
            |flag: &str| ["--providers.docker.network", "--providers.swarm.network"].contains(&flag);
        let named = in_label.or_else(|| flags.find(|(flag, _)| is_flag(flag)).map(|(_, named)| named))?;
        let networks = || service.task_template.networks.iter().map(|network| network.target.as_str());
        let prefix = |network: &str| {
            let short = Some(key(guess, network)).filter(|short| *short != network)?;
            Some(named.strip_suffix(short)?.strip_suffix('_')?.to_owned())
        };
        networks().find_map(prefix).filter(|_| networks().all(|network| network != named))
    })
}

/// The first label whose beginning nearly is one that Traefik reads, and the key that is meant.
pub fn misspelt(labels: &Labels) -> Option<(&str, String)> {
    labels.keys().find_map(|key| {
        let lower = key.to_ascii_lowercase();
        let mut parts: Vec<&str> = lower.split('.').collect();
        parts[0] = closest(parts[0], &[ROOT])?;
        let section = *parts.get(1)?;
        if Section::named(section).is_some() && parts.len() > 3 {
            parts.insert(1, "http");
        } else {
            parts[1] = closest(section, &SECOND_PARTS.map(|(name, _)| name))?;
        }
        let (_, fields) = SECOND_PARTS.iter().find(|(name, _)| *name == parts[1])?;
        if let Some(field) = parts.get(2).and_then(|field| closest(field, fields)) {
            parts[2] = field;
        }
        // Traefik 1 has the names of segments in this place: `traefik.https.port`.
        let is_segment =
            matches!(parts.get(2), Some(&("port" | "frontend" | "backend" | "protocol" | "weight")));
        let meant = parts.join(".");
        (meant != lower && !is_segment).then_some((key.as_str(), meant))
    })
}
