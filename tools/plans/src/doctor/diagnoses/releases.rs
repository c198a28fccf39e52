//! Versions that are known not to work.
use from_stack::words::{distinct, list};

use crate::doctor::Topic;
use crate::doctor::case::Case;
use crate::doctor::draft::{Advice, Draft, Kind};
use crate::findings::Level;
use crate::findings::known_versions::{self, KnownProblem};
use crate::findings::versions::printable_image;

pub(super) const ENGINE: Kind = Kind {
    code: "engine-version",
    topic: Topic::Nodes,
    errors: &[],
    text: "The version of an engine has a known defect.",
    causes: &[("A regression in that release.", "")],
    advice: Advice::Text("Upgrade the engine, one node after the other."),
};

pub(super) const CLIENT: Kind = Kind {
    code: "version-conflict",
    topic: Topic::Routes,
    errors: &[dumps::errors::ErrorClass::OldClient],
    text: "A client asks for a version of the Engine API that the engine no longer has.",
    causes: &[(
        "Engine 29 has raised the minimum. A client may be old, or have an old version in `DOCKER_API_VERSION`. Traefik before 3.6.1 and 2.11.31 is such a client, and then finds no routes.",
        "docker version",
    )],
    advice: Advice::Text(
        "Upgrade that client, or unset the variable. Until then, `\"min-api-version\": \"1.24\"` in /etc/docker/daemon.json lets it in, after a restart of the engine.",
    ),
};

/// A warning for each bad version of an engine, and for each service whose image does not work with the managers' engines.
pub(super) fn find(case: &Case<'_>) -> Vec<Draft> {
    let nodes = &case.dump.nodes;
    let pasted = case.pasted.iter().flat_map(|pasted| &pasted.engine_versions);
    let mut drafts = Vec::new();
    for version in distinct(nodes.iter().map(|node| &node.description.engine.engine_version).chain(pasted)) {
        let Some(known) = known_versions::of_engine(version) else { continue };
        let with_version = nodes.iter().filter(|node| node.description.engine.engine_version == *version);
        let names: Vec<String> = with_version.map(|node| case.hostname(&node.id)).collect();
        let mut draft = warning(&ENGINE, format!("Engine {version} {}.", known.effect), known);
        draft
            .row
            .evidence
            .extend((!names.is_empty()).then(|| format!("docker node ls: {version} on {}", list(&names))));
        draft.row.nodes = names;
        drafts.push(draft);
    }
    let engines = distinct(
        nodes.iter().filter(|node| node.is_manager()).map(|node| &node.description.engine.engine_version),
    );
    for service in &case.services {
        let image = &service.service.spec.task_template.container_spec.image;
        let Some((engine, known)) =
            engines.iter().find_map(|engine| Some((engine, known_versions::of_image(image, engine)?)))
        else {
            continue;
        };
        let mut draft = warning(&CLIENT, format!("{} {}.", service.name(), known.effect), known);
        draft.row.evidence.push(format!(
            "{}: {}; docker node ls: Engine {engine}",
            service.name(),
            printable_image(image)
        ));
        draft.row.services.push(service.name().to_owned());
        drafts.push(draft);
    }
    drafts
}

fn warning(kind: &Kind, text: String, known: KnownProblem) -> Draft {
    let mut draft = kind.draft(&Vec::new());
    (draft.row.level, draft.row.text, draft.advice) = (Level::Warning, text, format!("{}.", known.remedy));
    draft.set_cause(format!("A known defect: {}", known.source));
    draft
}
