//! All kinds of diagnoses, and their page in the manual.
use dumps::errors::ErrorClass;
use dumps::history::{ServiceHistory, TaskRecord};

use super::{
    certificates, counts, engine, exits, filters, hosts, jobs, leader, leftovers, messages, mounts, nodes,
    peers, ports, programs, pulls, quorum, refusals, releases, restarts, routes, ruled_out, shortfalls,
    stack_files, stalls, starts, stuck, subnets, unread, updates, volumes,
};
use crate::doctor::case::Case;
use crate::doctor::draft::Values;
use crate::doctor::draft::{Draft, Kind};
use crate::doctor::group::{image, registry};
use crate::doctor::{Cause, whole_errors};

const KINDS: &[&Kind] = &[
    &leader::KIND,
    &engine::LOCKED,
    &engine::NO_ANSWER,
    &engine::HANDSHAKE,
    &engine::FAILED,
    &engine::NOT_MANAGER,
    &engine::NO_ENGINE,
    &unread::SILENT,
    &unread::PART,
    &messages::RAFT_LOG,
    &certificates::EXPIRED,
    &certificates::ROOT,
    &quorum::KIND,
    &nodes::KIND,
    &nodes::STALE,
    &stalls::KIND,
    &releases::ENGINE,
    &peers::KIND,
    &messages::BULK_SYNC,
    &filters::UNAVAILABLE,
    &filters::RESOURCES,
    &filters::PLUGIN,
    &filters::CONSTRAINTS,
    &filters::PLATFORM,
    &filters::HOST_PORT,
    &filters::MAX_REPLICAS,
    &filters::VOLUME,
    &filters::UNKNOWN,
    &stuck::NEW,
    &stuck::PENDING,
    &stuck::START,
    &subnets::KIND,
    &pulls::NOT_FOUND,
    &pulls::DENIED,
    &pulls::UNAUTHORIZED,
    &pulls::UNREACHABLE,
    &pulls::TLS,
    &pulls::RATE_LIMIT,
    &pulls::PLATFORM,
    &pulls::UNKNOWN,
    &mounts::BIND,
    &mounts::OTHER,
    &ports::KIND,
    &hosts::DISK,
    &hosts::OVERLAP,
    &hosts::GATEWAY,
    &hosts::KERNEL,
    &hosts::NETWORK,
    &starts::PROGRAM,
    &starts::USER,
    &starts::LIMIT,
    &starts::LOGGING,
    &starts::FILES,
    &starts::OTHER,
    &exits::EXIT,
    &exits::COMPLETE,
    &exits::UNHEALTHY,
    &exits::KILLED,
    &exits::UNKNOWN,
    &restarts::KIND,
    &restarts::DELAYED,
    &jobs::STRANDED,
    &shortfalls::HIDDEN,
    &leftovers::KIND,
    &updates::PAUSED,
    &updates::STUCK,
    &updates::ROLLED_BACK,
    &updates::CONFLICT,
    &volumes::KIND,
    &volumes::OTHER,
    &volumes::WRITERS,
    &routes::KIND,
    &releases::CLIENT,
    &programs::UNKNOWN_NAME,
    &programs::REFUSED,
    &programs::TIMEOUT,
    &programs::DENIED,
    &programs::PROXY_PORT,
    &programs::PROXY_PROVIDER,
    &counts::FEWER,
    &counts::MORE,
    &refusals::JOIN,
    &refusals::JOINER,
    &refusals::MEMBER,
    &refusals::NETWORK,
    &refusals::PORT,
    &refusals::SPEC,
    &refusals::FILE,
    &refusals::FILE_CHANGED,
    &refusals::SOCKET,
    &refusals::NEW_CLIENT,
    &refusals::FLAG,
    &refusals::ADVERTISE,
    &refusals::LIVE_RESTORE,
    &refusals::NODE_REMOVAL,
    &refusals::IN_USE,
    &refusals::NETWORK_SCOPE,
    &refusals::NO_INGRESS,
    &stack_files::KEY,
    &stack_files::VALUE,
    &stack_files::VERSION,
    &stack_files::SYNTAX,
    &stack_files::IMAGE,
    &messages::UNKNOWN_SERVICE,
    &messages::NAME_TAKEN,
    &messages::NO_DIGEST,
    &messages::UNKNOWN_CONTAINER,
];

/// The kind of diagnosis that an error of this class shows.
pub(super) fn of_error(class: ErrorClass) -> &'static Kind {
    KINDS.iter().find(|kind| kind.errors.contains(&class)).unwrap_or(&&starts::OTHER)
}

/// A draft about the error of one task, without the causes that its spec rules out.
pub(super) fn of_task(case: &Case<'_>, service: &ServiceHistory<'_>, task: &TaskRecord<'_>) -> Draft {
    let (name, node) = (service.name().to_owned(), case.hostname(&task.task.node_id));
    let mut draft = task.class().map_or(&starts::OTHER, of_error).draft(&vec![
        ("services", name.clone()),
        ("service", name.clone()),
        ("nodes", node.clone()),
        ("node", node),
        ("images", image(task).to_owned()),
        ("image", image(task).to_owned()),
        ("reference", task.task.spec.container_spec.image.clone()),
        ("registry", registry(task).to_owned()),
    ]);
    draft.row.services.push(name);
    draft.row.evidence.push(case.evidence(service, task));
    draft.row.whole_error = whole_errors::of_task(case, service, task);
    ruled_out::remove(case, service, task, &mut draft);
    draft
}

/// Adds a cause for each further reason in a `no suitable node` error, and one if the error is cut off. The scheduler
/// names the first reason for each node; without the specs, any of them may be the one to act on.
pub(super) fn add_other_reasons(error: &str, values: &Values, draft: &mut Draft) {
    // Constraints and drains exclude nodes on purpose, so the reason that matters often follows them.
    if matches!(ErrorClass::of(error), Some(ErrorClass::Constraints | ErrorClass::Unavailable))
        && error.matches('(').count() > error.matches(')').count()
    {
        draft.row.text += " That may hold for some nodes only: the error is cut off.";
        let mut cause = filters::UNKNOWN.draft(values).row.causes.remove(0);
        "The other nodes lack something else, which the rest of the error names.".clone_into(&mut cause.text);
        draft.row.causes.insert(0, cause);
        draft.advice.insert_str(0, "Read the whole error first. If it has no other reason: ");
    }
    if ErrorClass::all_of(error).skip(1).any(|class| class == ErrorClass::Unavailable) {
        draft
            .advice
            .insert_str(0, "If its node is not available, bring that back and make it active. Otherwise: ");
    }
    let others = ErrorClass::all_of(error)
        .skip(1)
        .filter(|class| (ErrorClass::Resources..ErrorClass::NoNode).contains(class));
    draft
        .row
        .causes
        .extend(others.flat_map(|class| of_error(class).draft(values).row.causes.into_iter().take(1)));
}

/// The sections of `docs/appendix/diagnoses.md`.
#[must_use]
pub fn page() -> String {
    let section = |kind: &&Kind| {
        let Draft { row, advice, .. } = kind.draft(&Vec::new());
        let errors: Vec<_> = kind
            .errors
            .iter()
            .flat_map(|class| class.patterns())
            .map(|text| format!("`{}`", text.replace('#', "N")))
            .collect();
        let errors = if errors.is_empty() {
            String::new()
        } else {
            format!("\nDocker says: {}.\n", errors.join(", "))
        };
        let cause = |cause: &Cause| {
            format!(
                "- {}{}\n",
                cause.text,
                cause.check.as_ref().map(|check| format!(" `{check}`")).unwrap_or_default()
            )
        };
        let text = format!(
            "\n## {}\n\n{}\n{errors}\n{}\n{advice}",
            kind.code,
            row.text,
            row.causes.iter().map(cause).collect::<String>()
        );
        format!("{}\n", text.trim_end())
    };
    KINDS.iter().map(section).collect()
}
