//! Images that a node cannot pull.
use dumps::errors::ErrorClass;
use dumps::history::TaskRecord;
use from_stack::words::{list, quoted};
use sim_core::model::obstacle::Obstacle;

use crate::doctor::case::Case;
use crate::doctor::draft::{Advice, Candidate, Draft, Kind, Support};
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
    advice: Advice::Text("Push the image, or correct its name."),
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
    advice: Advice::Table(Obstacle::PullFails),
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
    advice: Advice::Text("Log in, and update the service with `--with-registry-auth`."),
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
    advice: Advice::Text("Make the registry reachable from all nodes."),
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
    advice: Advice::Text(
        "Give the registry a valid certificate, and put a private CA into /etc/docker/certs.d on all nodes.",
    ),
};

pub(super) const RATE_LIMIT: Kind = Kind {
    code: "registry-rate-limit",
    topic: Topic::FailingTasks,
    errors: &[ErrorClass::RateLimit],
    text: "Tasks of {services} cannot pull {images}: {registry} limits the rate of pulls.",
    causes: &[("This address or account has pulled too often.", "")],
    advice: Advice::Text("Wait, use a mirror, or log in and update the service with `--with-registry-auth`."),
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
    advice: Advice::Text("Push the image for that platform, or keep the service off those nodes."),
};

pub(super) const UNKNOWN: Kind = Kind {
    code: "pull-failed",
    topic: Topic::FailingTasks,
    errors: &[ErrorClass::NoImage],
    text: "Tasks of {services} cannot pull {images} on {nodes}.",
    causes: &[
        (
            "The registry lacks it: the name is wrong, or the image was only built locally or has been deleted.",
            "docker pull {reference}",
        ),
        (
            "It is private, and the service lacks valid credentials (`--with-registry-auth`).",
            "ssh {node} journalctl -u docker --grep pulling -n 5",
        ),
        ("The node cannot reach the registry, or its disk is full.", "ssh {node} docker pull {image}"),
    ],
    advice: Advice::Table(Obstacle::PullFails),
};

/// What the registry has told the manager about the image of a task: nothing if it has the image, or an error. None if it was not asked.
fn answer_of_registry<'a>(case: &Case<'a>, task: &TaskRecord<'_>) -> Option<&'a String> {
    case.engine.registry.get(&task.task.spec.container_spec.image)
}

/// The class of the error of a task. The registry's answer replaces one that only says that the image is missing. It was asked without
/// credentials, so its call for them decides nothing.
pub(super) fn class_of(case: &Case<'_>, task: &TaskRecord<'_>) -> Option<ErrorClass> {
    let decisive = [
        ErrorClass::NotFound,
        ErrorClass::RegistryUnreachable,
        ErrorClass::RegistryTls,
        ErrorClass::RateLimit,
    ];
    let answer = answer_of_registry(case, task).filter(|_| task.class() == Some(ErrorClass::NoImage));
    answer.and_then(|answer| ErrorClass::of(answer)).filter(|class| decisive.contains(class)).or(task.class())
}

/// Adds the repairs that fit the class of a failed pull.
pub(super) fn explain(group: &Group<'_, '_>, class: ErrorClass, draft: &mut Draft) {
    let answer = answer_of_registry(group.case, group.task());
    draft.row.evidence.extend(answer.map(|answer| match answer.as_str() {
        "" => "The registry shows the image to the manager, without a login".to_owned(),
        error => format!(
            "The registry answers the manager, without a login{}",
            quoted(error).replacen(',', ":", 1)
        ),
    }));
    if class == ErrorClass::NoImage {
        let repairs: [fn(&Group<'_, '_>) -> Candidate; 3] = [push, login, repair_node];
        let causes = draft.weigh(supports(group, answer));
        draft.candidates.extend(causes.into_iter().map(|cause| repairs[cause](group)));
        return;
    }
    if matches!(class, ErrorClass::Denied | ErrorClass::Unauthorized | ErrorClass::RateLimit) {
        draft.candidates.push(login(group));
    }
    if matches!(class, ErrorClass::NotFound | ErrorClass::Denied) {
        draft.candidates.push(push(group));
    } else if class == ErrorClass::ImagePlatform {
        draft.candidates.push(group.assumed(
            "Push the image for that platform.",
            "it can be built for that",
            &new_digest(group),
        ));
    }
}

/// What speaks for or against each cause of [`UNKNOWN`].
fn supports(group: &Group<'_, '_>, answer: Option<&String>) -> [Support; 3] {
    if answer.is_some_and(String::is_empty) {
        let fact = || "the registry shows the image without a login".to_owned();
        return [Support::Against(fact()), Support::Against(fact()), Support::Open];
    }
    let working = group.case.working_nodes(group.service());
    let has_digest = group.task().task.spec.container_spec.image.contains('@');
    let wants_login = matches!(
        answer.and_then(|answer| ErrorClass::of(answer)),
        Some(ErrorClass::Unauthorized | ErrorClass::Denied)
    );
    let fits = |holds: bool, fact: String| if holds { Support::For(fact) } else { Support::Open };
    [
        fits(!has_digest && !working.is_empty(), format!("the image runs only on {}", list(&working))),
        fits(wants_login, "the registry wants a login".to_owned()),
        fits(
            has_digest && working.len() >= group.nodes().len(),
            format!("the image runs on {}", list(&working)),
        ),
    ]
}

fn push(group: &Group<'_, '_>) -> Candidate {
    group.assumed("If the registry lacks the image, push it, or correct its name.", "", &new_digest(group))
}

fn login(group: &Group<'_, '_>) -> Candidate {
    let mut login = group.assumed(
        "If the pull needs a login, give the service new credentials.",
        "",
        &["--with-registry-auth"],
    );
    login
        .repair
        .commands
        .push(format!("docker login {}", shell::operand(registry(group.task()), "REGISTRY")));
    login
}

fn repair_node(group: &Group<'_, '_>) -> Candidate {
    group.assumed(
        format!("If the pull fails by hand on {} too, repair what its error names.", list(&group.nodes())),
        "",
        &[],
    )
}

/// The flags that make a service look its tag up again. It keeps the digest that the tag had when it was deployed.
fn new_digest<'a>(group: &Group<'_, 'a>) -> Vec<&'a str> {
    let image = image(group.task());
    if image == group.task().task.spec.container_spec.image { Vec::new() } else { vec!["--image", image] }
}
