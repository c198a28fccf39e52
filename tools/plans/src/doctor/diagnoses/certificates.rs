//! Certificates that have expired, or will soon. The API shows only the date of the root certificate.
use dumps::errors::ErrorClass;

use crate::doctor::Topic;
use crate::doctor::case::{Case, DAY};
use crate::doctor::draft::{Advice, Draft, Kind};
use crate::findings::Level;

pub(super) const EXPIRED: Kind = Kind {
    code: "certificate-invalid",
    topic: Topic::Swarm,
    errors: &[ErrorClass::SwarmCertificate],
    text: "A certificate is not valid now.",
    causes: &[
        ("The clock of a host is wrong.", "timedatectl"),
        (
            "The node was away for so long that it could not renew its certificate.",
            "sudo openssl x509 -noout -dates -in /var/lib/docker/swarm/certificates/swarm-node.crt",
        ),
    ],
    advice: Advice::Text(
        "Correct the clock. A node whose certificate has expired must leave and join again; never let the last manager leave, which deletes all services and secrets.",
    ),
};

pub(super) const ROOT: Kind = Kind {
    code: "certificate-expires",
    topic: Topic::Swarm,
    errors: &[],
    text: "The root certificate of the swarm expires within 30 days. Nodes cannot connect after that.",
    causes: &[("Docker renews the certificates of nodes, but not this one.", "")],
    advice: Advice::Text(
        "Run `docker swarm ca --rotate` while all nodes are Ready. It changes the join tokens.",
    ),
};

pub(super) fn find(case: &Case<'_>) -> Option<Draft> {
    let expiry = case.engine.root_expiry?;
    let left = expiry.duration_since(case.dump.taken_at?).unwrap_or_default();
    let mut draft = (left < DAY * 30).then(|| ROOT.draft(&Vec::new()))?;
    draft
        .row
        .evidence
        .push(format!("docker swarm ca: not valid after {}", humantime::format_rfc3339_seconds(expiry)));
    match left.is_zero() {
        true => "The root certificate of the swarm has expired.".clone_into(&mut draft.row.text),
        false => draft.row.level = Level::Warning,
    }
    Some(draft)
}
