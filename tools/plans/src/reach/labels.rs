//! Labels whose keys nearly are those of Traefik.
use scenarios::suggest::closest;
use sim_core::model::Labels;

/// What follows `traefik.` in the labels of Traefik 2 and 3, each with what follows that.
const SECTIONS: [(&str, &[&str]); 7] = [
    ("enable", &[]),
    ("http", &[]),
    ("tcp", &["routers", "services", "middlewares"]),
    ("udp", &["routers", "services"]),
    ("tls", &[]),
    ("docker", &["network", "lbswarm"]),
    ("swarm", &["network", "lbswarm"]),
];

/// The first label whose beginning nearly is one that Traefik reads, and the key that is meant.
pub(crate) fn misspelt(labels: &Labels) -> Option<(&str, String)> {
    labels.keys().find_map(|key| {
        let lower = key.to_ascii_lowercase();
        let mut parts: Vec<&str> = lower.split('.').collect();
        parts[0] = closest(parts[0], &["traefik"])?;
        let section = *parts.get(1)?;
        if ["routers", "services", "middlewares"].contains(&section) && parts.len() > 3 {
            parts.insert(1, "http");
        } else {
            parts[1] = closest(section, &SECTIONS.map(|(name, _)| name))?;
        }
        let (_, fields) = SECTIONS.iter().find(|(name, _)| *name == parts[1])?;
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
