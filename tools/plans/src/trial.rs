//! One run of a deployment on a copy of the cluster.
mod fork;
mod obstacle;
mod outcome;
mod progress;
pub(crate) mod quotations;
mod refusal;
mod requests;
mod runs;
mod services;
mod start;
mod traffic;
pub(crate) mod what_if;

use std::sync::Arc;

use scenarios::Cluster;
use scenarios::cluster::{CommandFailure, secs};
use sim_core::kernel::{SimDuration, SimTime};
use sim_core::model::command::{StackCommand, StackDeploy};
use sim_core::model::{DockerCommand, Fact, HostId, Setup};
use sim_core::record::Recording;

pub(crate) use self::fork::{Base, in_parallel, start_cluster, through_nodes};
pub use self::obstacle::NodeReason;
pub(crate) use self::obstacle::Obstacle;
use self::outcome::{Deployed, Snapshot};
pub(crate) use self::outcome::{End, Outcome, ServiceOutcome, TaskEnd};
pub(crate) use self::progress::eligible_nodes;
use self::progress::{Progress, node_memory};
pub(crate) use self::refusal::Refusal;
pub use self::requests::RequestLoss;
pub(crate) use self::requests::{Cause, WayOutcome};
pub(crate) use self::runs::{Runs, full_name};
pub use self::services::{Action, ServicePlan};
use self::start::Starts;
pub(crate) use self::traffic::Asked;
use self::traffic::Senders;
pub use self::what_if::WhatIf;
use crate::inputs::{Prepared, assumed};
use crate::words::belongs;

/// How long a service must have all its tasks before it counts as converged.
const STABLE_PERIOD: SimDuration = secs(3);
/// How long a deployment may make no progress before it counts as stuck, besides the time that its tasks need.
const STALL_TIMEOUT: SimDuration = secs(60);

/// A run of a deployment.
#[derive(Clone)]
pub(crate) struct Trial<'a> {
    pub(crate) prepared: &'a Prepared,
    /// The cluster and the deployment, which may differ from the prepared ones.
    pub(crate) setup: Arc<Setup>,
    pub(crate) deploy: StackDeploy,
    pub(crate) seed: u64,
    /// A node that loses power soon after the deployment begins.
    pub(crate) crash: Option<String>,
    /// True to keep the story.
    pub(crate) keeps_story: bool,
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
    fn run(&self, starts: &Starts) -> Outcome {
        let senders = Senders::of(self);
        let mut cluster = match starts.fork(self, senders.urls()) {
            Ok(cluster) => cluster,
            Err(refusal) => return Outcome { refusal: Some(refusal), ..Outcome::default() },
        };
        // Proxies find the old tasks. What the deployment costs depends on when it begins between two of their polls.
        let poll = senders.poll();
        cluster.run_for(
            secs(1) + self.time_to_listen().max(self.time_to_have_data()).max(poll) + phase(poll, self.seed),
        );
        let before = Snapshot::of_stack(&cluster, self);
        let streams = senders.start(&mut cluster, self);
        let start = cluster.now();
        let reserved = if self.keeps_story { node_memory(&cluster) } else { Vec::new() };
        let first_fact = cluster.facts().len();
        let refusal = self.deploy(&mut cluster, &self.deploy).err();
        if let Some(node) = &self.crash {
            cluster.run_for(secs(2));
            cluster.crash(node);
        }
        let converged = self.converge(&mut cluster, &self.deploy);
        traffic::finish(&streams, &mut cluster, converged.unwrap_or(start), poll);
        let recording = quotations::concealed(cluster.recording(), self);
        let mut outcome =
            Deployed { trial: self, cluster: &cluster, recording: &recording, start, converged }
                .outcome(before);
        requests::add_to(&mut outcome.services, &streams, &recording, start);
        outcome.refusal = refusal;
        if self.keeps_story {
            outcome.story = story(recording, first_fact, start);
            outcome.memory = reserved;
            for (node, after) in outcome.memory.iter_mut().zip(node_memory(&cluster)) {
                node.after = after.after;
            }
        }
        outcome
    }

    /// Runs `docker stack deploy`.
    fn deploy(&self, cluster: &mut Cluster, deploy: &StackDeploy) -> Result<(), Refusal> {
        let line = format!("stack deploy {}", deploy.stack);
        let command =
            DockerCommand::Stack(StackCommand::Deploy(Box::new(assumed::as_simulated(&self.setup, deploy))));
        match cluster.run_command(None, &line, command) {
            Ok(_) => Ok(()),
            Err(CommandFailure::Failed(_)) => Err(Refusal::of(cluster.last_command_details(), deploy)),
            Err(other) => Err(Refusal::Unanswered(other.to_string())),
        }
    }

    /// Lets time pass until all services of the stack have their tasks, or the deployment stalls. Returns the time
    /// from which they had them.
    fn converge(&self, cluster: &mut Cluster, deploy: &StackDeploy) -> Option<SimTime> {
        let (stack, settle) = (&deploy.stack, self.time_to_settle(deploy));
        let timeout = STALL_TIMEOUT + self.slowest_task_time(deploy);
        let (mut best, mut progress_at, mut stable_since) = (0, cluster.now(), None);
        loop {
            cluster.run_for(secs(1));
            let now = cluster.now();
            let Some(store) = cluster.simulation().view().store() else {
                if now.since(progress_at) > timeout {
                    return None;
                }
                continue;
            };
            let mut has_converged = true;
            let mut up_to_date = 0;
            for service in store.services().filter(|service| belongs(&service.spec.annotations.labels, stack))
            {
                let progress = Progress::of(service, store, cluster);
                has_converged &= progress.has_converged();
                up_to_date += progress.up_to_date;
            }
            if !has_converged {
                stable_since = None;
            } else if now.since(*stable_since.get_or_insert(now)) >= settle {
                return stable_since;
            }
            if up_to_date > best {
                (best, progress_at) = (up_to_date, now);
            } else if !has_converged && now.since(progress_at) > timeout {
                return None;
            }
        }
    }

    /// The time that the slowest task of the stack may need, with the pauses of its update.
    fn slowest_task_time(&self, deploy: &StackDeploy) -> SimDuration {
        let times = deploy.services.iter().map(|create| {
            let container = &create.spec.task.container;
            let profile = self.setup.images.profile(&container.image, HostId(0));
            let health = container.health.as_ref().or(profile.health.check.as_ref());
            let checks = health.map_or(SimDuration::ZERO, |check| {
                let interval = check.interval.unwrap_or(secs(30));
                check.start_period.unwrap_or_default() + interval.times(u64::from(check.retries.max(3)))
            });
            let update = create.spec.update.unwrap_or_default();
            let grace = container.stop_grace_period.unwrap_or(secs(10));
            // Some programs never become healthy.
            let healthy = profile.health.healthy_after.min(secs(600));
            let starts = profile.pull + profile.prepare + profile.start + healthy;
            starts + checks + grace + update.delay + update.monitor.unwrap_or(secs(5))
        });
        times.max().unwrap_or_default()
    }

    /// How long the programs of the stack as it was need until they have written their data.
    fn time_to_have_data(&self) -> SimDuration {
        let images = self
            .prepared
            .was
            .iter()
            .flat_map(|was| &was.services)
            .map(|create| &create.spec.task.container.image);
        let with_data = images.filter(|image| self.setup.extensions().data_of(image).is_some());
        with_data
            .map(|image| self.setup.images.profile(image, HostId(0)).server.listens_after)
            .max()
            .unwrap_or_default()
    }

    /// How long tasks must run before they count as stable.
    fn time_to_settle(&self, deploy: &StackDeploy) -> SimDuration {
        STABLE_PERIOD
            + self.time_to_listen().max(self.time_to_fail(deploy)).max(self.time_to_memory_limit(deploy))
    }

    /// How long growing programs of the stack run until they reach their memory limit, as far as a plan waits for that.
    fn time_to_memory_limit(&self, deploy: &StackDeploy) -> SimDuration {
        let times = deploy.services.iter().filter_map(|create| {
            let task = &create.spec.task;
            let limit = task.resources.as_ref()?.limits.as_ref()?.memory_bytes;
            let limit = u64::try_from(limit).ok().filter(|bytes| *bytes > 0)?;
            self.setup.extensions().memory_of(&task.container.image).time_to_exceed(limit)
        });
        times.filter(|time| *time <= secs(600)).max().unwrap_or_default()
    }

    /// How long programs of the stack need until they listen.
    pub(crate) fn time_to_listen(&self) -> SimDuration {
        let called =
            self.setup.images.listed.iter().filter(|(name, _)| !self.prepared.uncalled_images.contains(name));
        let listed = called.map(|(_, image)| &image.profile);
        let all = listed.chain([&self.setup.images.unlisted]);
        all.map(|profile| profile.server.listens_after).max().unwrap_or_default()
    }

    /// How long programs of the stack may run until they exit by themselves.
    fn time_to_fail(&self, deploy: &StackDeploy) -> SimDuration {
        let images = deploy.services.iter().map(|create| &create.spec.task.container.image);
        let profiles = images.map(|image| self.setup.images.profile(image, HostId(0)));
        let ends = profiles.filter_map(|profile| Some(profile.exit?.after + secs(2)));
        ends.max().unwrap_or_default()
    }
}

/// A part of the time between two polls. The parts for the first few seeds lie far apart.
fn phase(poll: SimDuration, seed: u64) -> SimDuration {
    const GOLDEN_PERCENT: u64 = 62;
    SimDuration::from_nanos(poll.as_nanos() / 100 * (seed % 100 * GOLDEN_PERCENT % 100))
}

/// The story from the deployment on.
fn story(mut recording: Recording, first_fact: usize, start: SimTime) -> String {
    recording.facts.drain(..first_fact.min(recording.facts.len()));
    // The plan has its own summary of failed requests.
    recording.facts.retain(|record| !matches!(record.fact, Fact::RequestsFailed(_)));
    // Only a part of a story leaves out the remarks on what proxies did earlier.
    match recording.extended_facts().first().is_some_and(|record| record.time < start) {
        true => reports::story_between(&recording, start, SimTime::FAR_FUTURE).to_string(),
        false => reports::story(&recording).to_string(),
    }
}
