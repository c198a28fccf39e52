//! Images that a node cannot pull.
use scenarios::dump::internal::ErrorClass;

use crate::doctor::draft::{Draft, Kind};
use crate::doctor::group::{Group, image, registry};
use crate::doctor::{Topic, shell};

pub(super) const NOT_FOUND: Kind = Kind {
    code: "image-not-found",
    topic: Topic::FailingTasks,
    errors: &[ErrorClass::NotFound],
    text: "Tasks of {services} cannot pull {images}.",
    causes: &[(
        "The registry does not have it: the name or tag is wrong, or it was never pushed or has been deleted.",
        "docker manifest inspect {reference}",
    )],
    advice: "Push the image, or correct its name.",
};

pub(super) const DENIED: Kind = Kind {
    code: "image-denied",
    topic: Topic::FailingTasks,
    errors: &[ErrorClass::Denied],
    text: "Tasks of {services} cannot pull {images}: access is denied.",
    causes: &[
        (
            "The image is private, and the service has no valid credentials. Then this works where you are logged in:",
            "docker manifest inspect {reference}",
        ),
        ("The repository does not exist, which the registry answers alike.", ""),
    ],
    advice: "Log in, and deploy with `--with-registry-auth`; or push the image, or correct its name.",
};

pub(super) const UNAUTHORIZED: Kind = Kind {
    code: "registry-credentials",
    topic: Topic::FailingTasks,
    errors: &[ErrorClass::Unauthorized],
    text: "Tasks of {services} cannot pull {images}: {registry} wants valid credentials.",
    causes: &[(
        "The service was deployed without `--with-registry-auth`, or the token that it has stored has expired or lacks the right.",
        "",
    )],
    advice: "Log in, and update the service with `--with-registry-auth`.",
};

pub(super) const UNREACHABLE: Kind = Kind {
    code: "registry-unreachable",
    topic: Topic::FailingTasks,
    errors: &[ErrorClass::RegistryUnreachable],
    text: "Tasks of {services} cannot pull {images}: {registry} does not answer.",
    causes: &[
        ("The registry is down.", "docker manifest inspect {reference}"),
        ("DNS, a firewall or a proxy keeps the node from it.", "ssh {node} docker pull {image}"),
    ],
    advice: "Make the registry reachable from all nodes.",
};

pub(super) const TLS: Kind = Kind {
    code: "registry-tls",
    topic: Topic::FailingTasks,
    errors: &[ErrorClass::RegistryTls],
    text: "Tasks of {services} cannot pull {images}: TLS to {registry} fails.",
    causes: &[(
        "The node does not accept its certificate, or it speaks plain HTTP.",
        "ssh {node} docker pull {image}",
    )],
    advice: "Give the registry a valid certificate, and put a private CA into /etc/docker/certs.d on all nodes.",
};

pub(super) const RATE_LIMIT: Kind = Kind {
    code: "registry-rate-limit",
    topic: Topic::FailingTasks,
    errors: &[ErrorClass::RateLimit],
    text: "Tasks of {services} cannot pull {images}: {registry} limits the rate of pulls.",
    causes: &[("This address or account has pulled too often.", "")],
    advice: "Wait, use a mirror, or log in and update the service with `--with-registry-auth`.",
};

pub(super) const PLATFORM: Kind = Kind {
    code: "image-platform",
    topic: Topic::FailingTasks,
    errors: &[ErrorClass::ImagePlatform],
    text: "Tasks of {services} cannot run {images} on {nodes}.",
    causes: &[(
        "The image is for another architecture or system.",
        "docker manifest inspect --verbose {image}",
    )],
    advice: "Push the image for that platform, or keep the service off those nodes.",
};

pub(super) const UNKNOWN: Kind = Kind {
    code: "pull-failed",
    topic: Topic::FailingTasks,
    errors: &[ErrorClass::NoImage],
    text: "Tasks of {services} cannot pull {images} on {nodes}.",
    causes: &[
        (
            "The name is wrong, or the image was only built locally. Then this fails on the manager too:",
            "docker manifest inspect {reference}",
        ),
        (
            "It is private, and the service lacks valid credentials (`--with-registry-auth`).",
            "ssh {node} journalctl -u docker --grep pulling -n 5",
        ),
        ("The node cannot reach the registry, or its disk is full.", "ssh {node} docker pull {image}"),
    ],
    advice: "Make the image available in a registry; if it is private, log in and deploy with `--with-registry-auth`.",
};

/// Adds the repairs that fit the class of a failed pull: new credentials, or pushing the image.
pub(super) fn explain(group: &Group<'_, '_>, class: ErrorClass, draft: &mut Draft) {
    if matches!(
        class,
        ErrorClass::Denied | ErrorClass::Unauthorized | ErrorClass::RateLimit | ErrorClass::NoImage
    ) {
        let mut login = group.assumed(
            "Give the service new credentials.",
            "they allow the pull",
            &["--with-registry-auth"],
        );
        login
            .repair
            .commands
            .push(format!("docker login {}", shell::operand(registry(group.task()), "REGISTRY")));
        draft.candidates.push(login);
    }
    // A service keeps the digest that its tag had when it was deployed.
    let image = image(group.task());
    let flags: &[&str] =
        if image == group.task().task.spec.container_spec.image { &[] } else { &["--image", image] };
    if matches!(class, ErrorClass::NotFound | ErrorClass::Denied | ErrorClass::NoImage) {
        draft.candidates.push(group.assumed(
            "Push the image, or else correct its name.",
            "the nodes can then pull it",
            flags,
        ));
    } else if class == ErrorClass::ImagePlatform {
        draft.candidates.push(group.assumed(
            "Push the image for that platform.",
            "it can be built for that",
            flags,
        ));
    }
}
