//! What happens to a deployment if something else goes wrong at the same time.
use std::sync::Arc;

use scenarios::sites::calls::{self, Directory};
use sim_core::kernel::{SimDuration, SortedMap, SortedSet};
use sim_core::model::setup::by_image::image_key;
use sim_core::model::setup::{Exit, ImageProfile, ImageSetup};
use sim_core::model::{HostId, ServiceSpec, UpdateState};

use crate::specs::{runs_once, time_of_exit};
use crate::trial::{Action, End, Outcome, RequestLoss, Runs, ServicePlan, Trial, full_name};
use crate::words::span;

/// What happens to a service if its release is broken, or a node fails during the deployment.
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
    /// The same in words.
    pub ending: String,
    /// The time until then.
    pub took: SimDuration,
    /// The smallest number of tasks that ran.
    pub fewest: u64,
    /// The number of tasks before.
    pub before: u64,
    /// The requests that failed.
    pub requests: Option<RequestLoss>,
}

pub const IMAGE_MISSING: &str = "image-missing";
pub const ENDS_AT_ONCE: &str = "ends-at-once";
pub(crate) const NODE_FAILS: &str = "node-fails";

/// Tries a missing and a failing version of each new image and, if `with_node_failure` is set, the loss of a node.
/// Returns one case for each affected service and fault. Empty if docker refuses the deployment.
pub fn cases(runs: &Runs<'_>, services: &[ServicePlan], with_node_failure: bool) -> Vec<WhatIf> {
    let is_refused = runs.outcomes.iter().any(|outcome| outcome.refusal.is_some());
    let first_run = &runs.outcomes[0].services;
    // An image that runs already is neither missing nor broken.
    let running_images: SortedSet<&str> =
        first_run.values().filter_map(|run| run.before.as_deref()).map(image).collect();
    let released = |service: &'_ ServicePlan| {
        let spec = first_run.get(&full_name(runs, &service.name))?.after.as_deref()?;
        let is_released = service.action == Action::Update
            && !running_images.contains(image(spec))
            && !runs_once(spec, &runs.prepared.setup);
        is_released.then_some(spec)
    };
    let (updated, specs): (Vec<&ServicePlan>, Vec<&ServiceSpec>) =
        services.iter().filter_map(|service| Some((service, released(service)?))).unzip();
    if updated.is_empty() || is_refused {
        return Vec::new();
    }
    let exit_time = |name: &str| {
        let users = specs.iter().filter(|spec| image(spec) == name);
        users.filter_map(|spec| time_of_exit(&runs.prepared.setup, spec)).max()
    };
    let groups = independent_groups(runs, &specs);
    let group_count = groups.iter().max().map_or(0, |last| last + 1);
    let bad_releases = (0..group_count).flat_map(|group| {
        let members = specs.iter().zip(&groups).filter(|(_, member_group)| **member_group == group);
        let images: Vec<&str> = members.map(|(spec, _)| image(spec)).collect();
        let missing =
            with_broken_images(runs, &images, |_, image| (image.missing, image.cached) = (true, false));
        let failing = with_broken_images(runs, &images, |name, image| {
            image.health.healthy_after = SimDuration::from_secs(1_000_000);
            image.exit = exit_time(name).map(|after| Exit { code: 1, after });
        });
        [missing, failing]
    });
    let node = busiest_node(runs, &updated).filter(|_| with_node_failure);
    let node_failure = node.clone().map(|node| Trial { crash: Some(node), ..runs.trial(1) });
    // The outcomes are two for each group, missing and failing, and then that of the node failure.
    let outcomes = runs.all(bad_releases.chain(node_failure).collect());
    let mut cases = Vec::new();
    for ((service, spec), group) in updated.into_iter().zip(&specs).zip(groups) {
        let name = &service.image;
        let missing = &outcomes[2 * group];
        let failing = &outcomes[2 * group + 1];
        cases.extend(case(IMAGE_MISSING, format!("{name} cannot be pulled"), service, runs, missing));
        let (kind, words) = match exit_time(image(spec)) {
            Some(after) => (ENDS_AT_ONCE, format!("exits with an error after {}", span(after))),
            None => ("never-healthy", "never becomes healthy".to_owned()),
        };
        cases.extend(case(kind, format!("{name} {words}"), service, runs, failing));
        if let (Some(node), Some(outcome)) = (&node, outcomes.get(2 * group_count)) {
            cases.extend(case(NODE_FAILS, format!("{node} fails meanwhile"), service, runs, outcome));
        }
    }
    cases
}

/// Assigns a group number to each of `specs`, by greedy graph colouring. No service calls or needs another one of its
/// group, because the bad release of either would hide that of the other.
fn independent_groups(runs: &Runs<'_>, specs: &[&ServiceSpec]) -> Vec<usize> {
    let links = dependencies(runs);
    let mut neighbours = SortedMap::<&String, Vec<&String>>::new();
    for [caller, callee] in &links {
        neighbours.entry(caller).or_default().push(callee);
        neighbours.entry(callee).or_default().push(caller);
    }
    let mut groups = SortedMap::new();
    let mut assigned = Vec::new();
    for spec in specs {
        let name = &spec.annotations.name;
        let taken: SortedSet<usize> = neighbours
            .get(name)
            .into_iter()
            .flatten()
            .filter_map(|other| groups.get(*other).copied())
            .collect();
        let free = (0..taken.len()).find(|group| !taken.contains(group)).unwrap_or(taken.len());
        groups.insert(name.clone(), free);
        assigned.push(free);
    }
    assigned
}

/// The full names of each pair of services of which the first calls or needs the second.
fn dependencies(runs: &Runs<'_>) -> SortedSet<[String; 2]> {
    let services: Vec<_> = runs.prepared.deploy.services.iter().collect();
    let directory = Directory::of(&services);
    let mut links: SortedSet<_> = calls::of(&services)
        .into_iter()
        .chain(runs.prepared.needed_calls.clone())
        .map(|call| [call.caller, call.service])
        .collect();
    for caller in &services {
        let needs = runs.prepared.setup.needs_of(image(&caller.spec));
        let needs = needs.start.iter().map(|start_need| &start_need.need).chain(&needs.health);
        let needed = needs.filter_map(|need| directory.find(caller, &need.name));
        links.extend(
            needed.map(|(callee, _)| [caller, callee].map(|create| create.spec.annotations.name.clone())),
        );
    }
    links
}

fn image(spec: &ServiceSpec) -> &str {
    &spec.task.container.image
}

/// A trial in which `fault` has changed the profile of each of `images`.
fn with_broken_images<'a>(
    runs: &Runs<'a>,
    images: &[&str],
    fault: impl Fn(&str, &mut ImageProfile),
) -> Trial<'a> {
    let mut trial = Trial { is_bad_release: true, ..runs.trial(1) };
    let setup = Arc::make_mut(&mut trial.setup);
    for &name in images {
        let mut profile = setup.images.profile(name, HostId(0)).clone();
        fault(name, &mut profile);
        setup
            .images
            .listed
            .insert(image_key(name).into_owned(), ImageSetup { profile, ..ImageSetup::default() });
        // A broken program fails whether or not it finds what it needs.
        if !setup.needs_of(name).is_empty() {
            setup.needs.insert(image_key(name).into_owned(), Default::default());
        }
    }
    trial
}

/// The node that runs most of the `updated` services in the first run, among those that the quorum does not need.
fn busiest_node(runs: &Runs<'_>, updated: &[&ServicePlan]) -> Option<String> {
    let setup = &runs.prepared.setup;
    let is_needed_for_quorum = |name: &str| {
        setup.managers().count() < 3
            && setup.managers().any(|host| setup.hosts.get(host).is_some_and(|host| host.name == name))
    };
    let mut service_counts = SortedMap::<&str, usize>::new();
    for service in updated {
        let outcome = runs.outcomes[0].services.get(&full_name(runs, &service.name));
        // A task that is being restarted may have no node yet.
        for node in outcome
            .iter()
            .flat_map(|outcome| &outcome.nodes)
            .filter(|node| !node.is_empty() && !is_needed_for_quorum(node))
        {
            *service_counts.entry(node).or_default() += 1;
        }
    }
    let busiest = service_counts.into_iter().min_by_key(|(_, count)| std::cmp::Reverse(*count));
    busiest.map(|(name, _)| name.to_owned())
}

/// Describes what the trial with `outcome` has done to `service`. `None` if the trial says nothing about it.
fn case(
    case: &'static str,
    text: String,
    service: &ServicePlan,
    runs: &Runs<'_>,
    outcome: &Outcome,
) -> Option<WhatIf> {
    let run = outcome.services.get(&full_name(runs, &service.name))?;
    // A rollback does not help if the old tasks fail too.
    if run.was_failing && run.end == End::RolledBack {
        return None;
    }
    let ending = match (&run.end, run.update) {
        (End::Exits(..), Some(UpdateState::Completed)) => "completes with failing tasks".to_owned(),
        (End::Stuck(_), Some(UpdateState::Completed)) => "completes with missing tasks".to_owned(),
        (End::Exits(..) | End::Stuck(_), _) => "never ends".to_owned(),
        (End::Converged, _) => format!("is done after {}", span(run.took)),
        (End::Paused, _) => "pauses".to_owned(),
        (End::RolledBack, _) => format!("is rolled back after {}", span(run.took)),
    };
    Some(WhatIf {
        ending,
        case,
        text,
        service: service.name.clone(),
        outcome: run.end.name(),
        took: run.took,
        fewest: run.fewest,
        before: service.before(),
        requests: run.requests.clone(),
    })
}

impl WhatIf {
    pub fn is_bad_release(&self) -> bool {
        self.case != NODE_FAILS
    }
}
