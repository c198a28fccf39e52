//! One run of a deployment on a copy of the cluster.
mod deployed;
mod deploying_node;
pub mod exits;
mod forecast;
mod obstacle;
mod outcome;
mod parallel;
mod progress;
pub mod quotations;
mod refusal;
mod requests;
mod runs;
mod services;
mod stacks;
mod start;
mod traffic;
pub mod what_if;

use std::sync::Arc;

use scenarios::Cluster;
use scenarios::cluster::secs;
use sim_core::kernel::{SimDuration, SimTime};
use sim_core::model::command::StackDeploy;
use sim_core::model::setup::by_image::image_key;
use sim_core::model::{Fact, HostId, ServiceId, Setup};
use sim_core::record::Recording;
use trials::{Goal, STABLE_PERIOD, Settled, Unsettled, remaining_obstacles};

use self::deployed::{FinishedRun, Snapshot};
pub use self::deploying_node::DeployingNodeTrial;
use self::forecast::Forecast;
pub use self::obstacle::NodeReason;
pub use self::obstacle::{Blockage, rejected_nodes};
pub use self::outcome::{End, Gap, Outcome, ServiceOutcome, TaskEnd};
pub use self::parallel::in_parallel;
use self::progress::node_memory;
pub use self::progress::{eligible_nodes, free_memory, is_healthy, working};
pub use self::refusal::Refusal;
use self::refusal::deploy_stack;
pub use self::requests::RequestLoss;
pub use self::requests::{Cause, FailureBatch, WayOutcome, causes_by_frequency, failures};
pub use self::runs::{Runs, full_name};
pub use self::services::{Action, ServicePlan};
pub use self::services::{Downtime, Ending};
pub use self::stacks::deploy_all;
use self::start::StartCache;
use self::traffic::Senders;
pub use self::traffic::{DeclaredIn, ENTRY_CHECK};
pub use self::what_if::WhatIf;
use crate::inputs::{Prepared, assumed};
use crate::words::belongs;

/// The longest restart delay that is sat out while requests are sent. The [`Forecast`] looks beyond longer ones at less cost.
const RESTART_DELAY_MAX: SimDuration = secs(60);

/// The inputs of one simulated run of a deployment.
#[derive(Clone)]
pub struct Trial<'a> {
    pub prepared: &'a Prepared,
    /// The cluster and the deployment, which may differ from the prepared ones.
    pub setup: Arc<Setup>,
    pub deploy: StackDeploy,
    pub seed: u64,
    /// A node that loses power soon after the deployment begins.
    pub crash: Option<String>,
    /// True to record the story, the script and the memory of the nodes in the [`Outcome`].
    pub keeps_story: bool,
    /// True if the new images are broken on purpose, for a what-if case.
    pub is_bad_release: bool,
}

/// The memory of a node in bytes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NodeMemory {
    /// The node.
    pub node: String,
    /// Its capacity.
    pub total: i64,
    /// What tasks reserved before the deployment.
    pub before: i64,
    /// What they reserve after it.
    pub after: i64,
}

impl Trial<'_> {
    /// Forks a cluster that runs the old stack, starts the requests, deploys, waits until the cluster has settled,
    /// and measures what has happened.
    fn run(&self, start_cache: &StartCache) -> Outcome {
        let senders = Senders::of(self);
        let mut cluster = match start_cache.fork(self, senders.urls()) {
            Ok(cluster) => cluster,
            Err(refusal) => return Outcome { refusal: Some(refusal), ..Outcome::default() },
        };
        // Proxies find the old tasks. What the deployment costs depends on when it begins between two of their polls.
        let poll = senders.poll();
        cluster.run_for(
            secs(1)
                + self.time_to_listen().max(self.time_to_have_data()).max(poll)
                + poll_offset(poll, self.seed),
        );
        let before = Snapshot::of_stack(&cluster, self);
        let streams = senders.start(&mut cluster, self);
        let start = cluster.now();
        let reserved = if self.keeps_story { node_memory(&cluster) } else { Vec::new() };
        let first_fact = cluster.facts().len();
        let refusal = self.deploy(&mut cluster, &self.deploy).err();
        if self.crash.is_some() {
            cluster.run_for(secs(2));
        }
        let watch = self.time_to_end(&self.deploy).max(self.time_to_hang());
        let (mut cluster, ending) = converge(cluster, &self.deploy, self.crash.as_ref(), watch);
        let Settled { reached: settled, calm } = ending.unwrap_or(Settled { reached: start, calm: start });
        let Forecast { fates, last_change, work } = Forecast::of(self, &cluster, start, settled);
        if let Some(time) = last_change {
            cluster.run_for(time.since(cluster.now()) + self.time_to_listen() + STABLE_PERIOD);
        }
        traffic::finish(&streams, &mut cluster, last_change.unwrap_or(settled.max(calm)), poll);
        let recording = quotations::concealed(cluster.recording(), self);
        let remaining = remaining_obstacles(&recording);
        let mut outcome = FinishedRun {
            trial: self,
            cluster: &cluster,
            recording: &recording,
            start,
            settled,
            fates,
            remaining,
        }
        .outcome(before);
        requests::add_to(&mut outcome.services, &streams, &recording, start);
        outcome
            .services
            .values_mut()
            .for_each(|service| service.is_unreached = refusal.is_some() && service.before == service.after);
        outcome.refusal = refusal;
        outcome.work += work;
        if self.keeps_story {
            outcome.story = story(recording, first_fact, start);
            outcome.script = Some((cluster.simulation().view().setup().clone(), cluster.now()));
            outcome.memory = reserved;
            for (node, after) in outcome.memory.iter_mut().zip(node_memory(&cluster)) {
                node.after = after.after;
            }
        }
        outcome
    }

    fn deploy(&self, cluster: &mut Cluster, deploy: &StackDeploy) -> Result<(), Refusal> {
        deploy_stack(cluster, assumed::as_simulated(&self.setup, deploy))
    }

    /// How long programs that are deployed now may take to listen, and to end by themselves.
    fn time_to_end(&self, deploy: &StackDeploy) -> SimDuration {
        let specs = deploy.services.iter().map(|create| &create.spec);
        let lifetimes = specs.clone().filter_map(|spec| exits::lifetime(&self.setup, spec));
        let lifetimes = lifetimes.chain(exits::time_to_fill_host(&self.setup, specs));
        lifetimes.fold(self.time_to_listen(), Ord::max)
    }

    /// How long it takes until the new programs that hang do so, and clients and health checks have noticed.
    fn time_to_hang(&self) -> SimDuration {
        let times = self.deploy.services.iter().filter_map(|create| {
            let check_time = exits::time_to_fail_check(&self.setup, &create.spec).unwrap_or_default();
            // A check that hangs waits for its timeout as well.
            Some(
                exits::time_to_hang(&self.setup, &create.spec)?
                    + check_time.times(2)
                    + traffic::CLIENT_TIMEOUT,
            )
        });
        times.max().unwrap_or_default()
    }

    /// How long the programs of the old stack need until they have written their data.
    fn time_to_have_data(&self) -> SimDuration {
        let old = self.prepared.was.iter().flat_map(|was| &was.services);
        let images = old.map(|create| &create.spec.task.container.image);
        let with_data = images.filter(|image| self.setup.data_of(image).is_some());
        let times = with_data.map(|image| self.setup.images.profile(image, HostId(0)).server.listens_after);
        times.max().unwrap_or_default()
    }

    /// An upper bound for the time until all programs of the stack listen. The times of programs that wait for a
    /// dependency add up, because they may form a chain.
    pub(crate) fn time_to_listen(&self) -> SimDuration {
        let (mut longest, mut chained) = (self.setup.images.unlisted.server.listens_after, SimDuration::ZERO);
        for (name, image) in &self.setup.images.listed {
            let profiles = image.on.values().chain([&image.profile]);
            let listens_after =
                profiles.map(|profile| profile.server.listens_after).max().unwrap_or_default();
            let needs = &self.setup.needs_of(name).start;
            match needs.iter().filter_map(|need| need.retry_every).max() {
                _ if self.prepared.uncalled_images.iter().any(|image| image_key(image) == *name) => {}
                Some(retry_interval) => chained = chained + retry_interval + listens_after,
                None => longest = longest.max(listens_after),
            }
        }
        longest + chained
    }
}

/// Lets the node `crash` lose power, and waits until all services of a stack have had their tasks for longer than `watch`.
fn converge(
    cluster: Cluster,
    deploy: &StackDeploy,
    crash: Option<&String>,
    watch: SimDuration,
) -> (Cluster, Result<Settled, Unsettled>) {
    let services = cluster.store().into_iter().flat_map(|store| store.services());
    let of_stack = services.filter(|service| belongs(&service.spec.annotations.labels, &deploy.stack));
    let watched: Vec<ServiceId> = of_stack.map(|service| service.id).collect();
    let mut trial = trials::Trial::new(cluster).watching(watched);
    if let Some(node) = crash {
        trial.crash(vec![node.clone()]);
    }
    let ending = trial.wait_for(Goal::CONVERGED.held_for(watch).with_delays_up_to(RESTART_DELAY_MAX));
    (trial.into_cluster(), ending)
}

/// An offset within the poll interval that depends on the seed. Steps of the golden ratio spread the first few seeds
/// evenly over the interval.
fn poll_offset(poll: SimDuration, seed: u64) -> SimDuration {
    const GOLDEN_PERCENT: u64 = 62;
    SimDuration::from_nanos(poll.as_nanos() / 100 * (seed % 100 * GOLDEN_PERCENT % 100))
}

/// The story from the deployment on.
fn story(mut recording: Recording, first_fact: usize, start: SimTime) -> String {
    // Earlier details stay, because remarks depend on what proxies and programs did before.
    let first = recording.facts.get(first_fact).map(|record| record.id);
    recording.facts.retain(|record| record.fact.is_detail() || first.is_some_and(|first| first <= record.id));
    // The plan has its own summary of failed requests.
    recording.facts.retain(|record| !matches!(record.fact, Fact::RequestsFailed(_)));
    // Only a part of a story leaves out the remarks on what proxies did earlier.
    match recording.details().next().is_some_and(|record| record.time < start) {
        true => reports::story_between(&recording, start, SimTime::FAR_FUTURE).to_string(),
        false => reports::story(&recording).to_string(),
    }
}
