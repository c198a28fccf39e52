//! What happens to a deployment if something else goes wrong at the same time.
use std::collections::BTreeMap;
use std::sync::Arc;

use sim_core::kernel::SimDuration;
use sim_core::model::HostId;
use sim_core::model::setup::{Exit, ImageProfile, ImageSetup};

use crate::findings::full_name;
use crate::plan::{Action, Runs, ServicePlan};
use crate::trial::{End, Outcome, RequestLoss, Trial};
use crate::words::span;

/// What happens to a service in such a case.
#[derive(Clone, Debug)]
pub struct WhatIf {
    /// The case, for programs: `image-missing`, `never-healthy`, `ends-at-once` or `node-fails`.
    pub case: &'static str,
    /// The case in words: `shop/web:1.5 cannot be pulled`.
    pub text: String,
    /// The service, as the file names it.
    pub service: String,
    /// What becomes of its update, for programs: `done`, `paused`, `rolled-back` or `never-ends`.
    pub outcome: &'static str,
    /// The time until then.
    pub took: SimDuration,
    /// The smallest number of tasks that ran.
    pub fewest: u64,
    /// The number of tasks before.
    pub before: u64,
    /// The requests that failed.
    pub requests: Option<RequestLoss>,
}

/// A program that is broken in one way.
type Fault = fn(&mut ImageProfile);

/// Each case breaks the new images of all services at once, because they do not depend on each other.
pub(crate) fn all(runs: &Runs<'_>, services: &[ServicePlan]) -> Vec<WhatIf> {
    let is_refused = runs.outcomes.iter().any(|outcome| outcome.refusal.is_some());
    let updated = |service: &&ServicePlan| {
        service.action == Action::Update && service.fields.iter().any(|field| field.path == "image")
    };
    let updated: Vec<&ServicePlan> = services.iter().filter(updated).collect();
    if updated.is_empty() || is_refused {
        return Vec::new();
    }
    let missing = with_broken_images(runs, &updated, |image| (image.missing, image.cached) = (true, false));
    let failing = with_broken_images(runs, &updated, |image| {
        image.health.healthy_after = SimDuration::from_secs(1_000_000);
        if image.health.check.is_none() {
            image.exit = Some(Exit { code: 1, after: SimDuration::from_secs(1) });
        }
    });
    let node = busiest_node(runs, &updated);
    let lost = node.map(|node| Trial { crash: Some(node), ..runs.trial(1) });
    let node = lost.as_ref().and_then(|trial| trial.crash.clone());
    let outcomes = runs.all([missing, failing].into_iter().chain(lost).collect());
    let mut cases = Vec::new();
    for service in updated {
        let image = &service.image;
        cases.extend(case("image-missing", format!("{image} cannot be pulled"), service, runs, &outcomes[0]));
        let spec = runs.of(&full_name(runs, &service.name)).find_map(|run| run.after.as_ref());
        let has_check = spec.is_some_and(|spec| spec.task.container.health.is_some());
        let (kind, words) = match has_check {
            true => ("never-healthy", "never becomes healthy"),
            false => ("ends-at-once", "exits with an error after 1 s"),
        };
        cases.extend(case(kind, format!("{image} {words}"), service, runs, &outcomes[1]));
        if let (Some(node), Some(outcome)) = (&node, outcomes.get(2)) {
            cases.extend(case("node-fails", format!("{node} fails meanwhile"), service, runs, outcome));
        }
    }
    cases
}

fn with_broken_images<'a>(runs: &Runs<'a>, updated: &[&ServicePlan], fault: Fault) -> Trial<'a> {
    let mut trial = runs.trial(1);
    let setup = Arc::make_mut(&mut trial.setup);
    for service in updated {
        let name = full_name(runs, &service.name);
        let create = trial.deploy.services.iter().find(|create| create.spec.annotations.name == name);
        let Some(image) = create.map(|create| &create.spec.task.container.image) else { continue };
        let mut profile = setup.images.profile(image, HostId(0)).clone();
        let has_check = create.is_some_and(|create| create.spec.task.container.health.is_some());
        fault(&mut profile);
        if has_check {
            profile.exit = None;
        }
        setup.images.listed.insert(image.clone(), ImageSetup { profile, ..ImageSetup::default() });
    }
    trial
}

/// The node with the most tasks of these services that is not needed for the quorum.
fn busiest_node(runs: &Runs<'_>, updated: &[&ServicePlan]) -> Option<String> {
    let setup = &runs.prepared.setup;
    let is_single_manager = |name: &str| {
        setup.managers().count() < 3
            && setup.managers().any(|host| setup.hosts.get(host).is_some_and(|host| host.name == name))
    };
    let mut tasks = BTreeMap::<&str, usize>::new();
    for service in updated {
        let seen = runs.outcomes[0].services.get(&full_name(runs, &service.name));
        for node in seen.iter().flat_map(|seen| &seen.nodes).filter(|node| !is_single_manager(node)) {
            *tasks.entry(node).or_default() += 1;
        }
    }
    tasks
        .into_iter()
        .max_by_key(|(name, count)| (*count, std::cmp::Reverse(*name)))
        .map(|(name, _)| name.to_owned())
}

fn case(
    case: &'static str,
    text: String,
    service: &ServicePlan,
    runs: &Runs<'_>,
    outcome: &Outcome,
) -> Option<WhatIf> {
    let seen = outcome.services.get(&full_name(runs, &service.name))?;
    let end = match &seen.end {
        End::Converged => "done",
        End::Paused => "paused",
        End::RolledBack => "rolled-back",
        End::Stuck(_) | End::CrashLoop(_) => "never-ends",
    };
    let (took, fewest, requests) = (seen.took, seen.fewest, seen.requests.clone());
    let (service, before) = (service.name.clone(), service.before());
    Some(WhatIf { case, text, service, outcome: end, took, fewest, before, requests })
}

impl WhatIf {
    /// What becomes of the update, in words.
    #[must_use]
    pub fn ending(&self) -> String {
        match self.outcome {
            "done" => format!("is done after {}", span(self.took)),
            "paused" => "pauses".to_owned(),
            "rolled-back" => format!("is rolled back after {}", span(self.took)),
            _ => "never ends".to_owned(),
        }
    }
}
