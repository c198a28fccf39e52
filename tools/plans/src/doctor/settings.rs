//! Repairs that change a setting. The table of [`repairs_for`] chooses the settings and their values, and this file the words.
use std::sync::Arc;

use advice::evidence::Evidence;
use advice::repairs::repairs_for;
use advice::{self, Rule, ServiceOption};
use dumps::history::ServiceHistory;
use from_stack::words::grouped;
use scenarios::cluster::secs;
use sim_core::model::Setup;
use sim_core::model::command::{ClientWait, ResolveImage, StackDeploy};
use sim_core::model::obstacle::{Obstacle, ObstacleKind};
use sim_core::model::setup::by_image::image_key;

use super::case::Case;
use super::draft::Candidate;
use super::group::Group;

/// The least memory that a killed program is assumed to need: few servers need less.
const MEMORY_USE_MIN: i64 = 200 << 20;
/// How much longer than its last task has lived an unhealthy program is assumed to need for its start.
const START_MARGIN_SECONDS: u64 = 30;

/// What to do, and what that takes for granted. Rules with the same words share one command.
#[rustfmt::skip]
const WORDS: [(&[ServiceOption], &str, &str); 7] = { use ServiceOption::*; [
    (&[UpdateOrder], "Stop each old task first, at the price of a short gap.", ""),
    (&[ReserveMemory, ReserveCpu], "Reserve less.", "the program needs no more"),
    (&[MaxReplicasPerNode], "Allow more replicas on a node.", ""),
    (&[RestartCondition, RestartMaxAttempts], "Restart it whenever it ends.", "it does not end again"),
    (&[RestartDelay], "Shorten the delay, unless it is meant to run periodically.", "it does not end again"),
    (&[HealthStartPeriod], "If it only starts slowly, give it more time.", "it then becomes healthy"),
    (&[LimitMemory], "Raise the limit.", "that is enough, and the program has no leak"),
]};

/// The updates that the table has against the obstacle of a group with one service.
pub(super) fn candidates(group: &Group<'_, '_>, obstacle: Obstacle, evidence: &Evidence) -> Vec<Candidate> {
    let Some(copy) = &group.case.copy else { return Vec::new() };
    let service = group.service();
    let mut setup = copy.bare_setup.clone();
    let is_assumed = assume_program(group, obstacle.kind(), &mut setup);
    let mut changes = Vec::new();
    for rule in repairs_for(obstacle).rules {
        let Some(mut flags) = flags_of(rule, group.case, service, &setup, evidence) else { continue };
        if rule.options.contains(&ServiceOption::UpdateOrder) {
            if !service.is_updating() || group.replica().working().is_none() {
                continue;
            }
            // A new order alone does not replace the task that waits.
            flags.push("--force".to_owned());
        }
        let words =
            WORDS.iter().find(|(options, ..)| rule.options.iter().any(|option| options.contains(option)));
        changes.push((
            words.map_or((rule.explanation, ""), |(_, text, assumption)| (*text, *assumption)),
            flags,
        ));
    }
    let mut candidates = Vec::new();
    for ((text, assumption), flags) in grouped(changes.into_iter()) {
        let flags: Vec<&str> = flags.iter().flatten().map(String::as_str).collect();
        candidates.push(match assumption {
            _ if is_assumed => group.assumed(text, assumption, &flags),
            "" => group.updates(text, &flags),
            _ => group.updates(text, &flags).assuming(assumption),
        });
    }
    candidates
}

/// The flags of `service update` for a rule. None if the rule does not apply, can harm data, or is not such an update.
pub(super) fn flags_of(
    rule: &Rule,
    case: &Case<'_>,
    service: &ServiceHistory<'_>,
    setup: &Setup,
    evidence: &Evidence,
) -> Option<Vec<String>> {
    let mut create = case.create(service.name())?.clone();
    // Commands need the real IDs of nodes, which the copy does not have.
    if let Some(placement) = &mut Arc::make_mut(&mut create.spec.task).placement {
        placement.constraints.clone_from(&service.service.spec.task_template.placement.constraints);
    }
    let deploy = StackDeploy {
        stack: String::new(),
        networks: Vec::new(),
        external_networks: Vec::new(),
        files: Vec::new(),
        services: vec![create],
        prune: false,
        resolve_image: ResolveImage::default(),
        wait: ClientWait::Detach,
        warnings: String::new(),
    };
    let draft = advice::Draft::of_plan(setup.clone(), deploy, service.name(), None)
        .with_profile(case.profile(service.name()));
    rule.apply(&mut draft.knowing(evidence.clone()))?.update_flags()
}

/// Describes a program that needs more time or memory than it has got. A dump does not show how much, so no trial can confirm
/// such a repair. False for the obstacles that do not depend on the program.
fn assume_program(group: &Group<'_, '_>, obstacle: ObstacleKind, setup: &mut Setup) -> bool {
    let service = group.service().service;
    if obstacle == ObstacleKind::Unhealthy {
        let lifetime = group.task().lifetime().as_secs().next_multiple_of(START_MARGIN_SECONDS);
        setup.images.listed.clear();
        setup.images.unlisted.health.healthy_after = secs(lifetime + START_MARGIN_SECONDS);
    } else if obstacle == ObstacleKind::OutOfMemory {
        let [limit, earlier] = [Some(&service.spec), service.previous_spec.as_ref()].map(|spec| {
            let limits = spec.and_then(|spec| spec.task_template.resources.limits.as_ref());
            limits.map_or(0, |limits| limits.memory_bytes)
        });
        let initial = limit.saturating_add(limit / 2).max(earlier / 5 * 4).max(MEMORY_USE_MIN).unsigned_abs();
        let Some(spec) = group.case.spec(&service.spec.name) else { return true };
        let image = image_key(&spec.task.container.image).into_owned();
        setup.memory.entry(image).or_default().initial = initial;
    }
    matches!(obstacle, ObstacleKind::Unhealthy | ObstacleKind::OutOfMemory)
}
