//! One run of a deployment on a copy of the cluster, and what it shows about each service.
mod obstacle;
mod progress;
mod requests;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use scenarios::Cluster;
use scenarios::cluster::{CommandFailure, secs};
use sim_core::Store;
use sim_core::kernel::{SimDuration, SimTime};
use sim_core::model::command::{StackCommand, StackDeploy};
use sim_core::model::{
    DockerCommand, Fact, Network, NetworkId, Service, ServiceSpec, Setup, TaskId, UpdateState,
};
use sim_core::record::Keep;

pub use self::obstacle::NodeReason;
pub(crate) use self::obstacle::Obstacle;
use self::progress::{Progress, RunningCounts, failure, free_memory, memory, running, suitable, took};
pub use self::requests::RequestLoss;
use self::requests::Users;
use crate::words::belongs;

/// How long a service must have all its tasks before it counts as settled.
const QUIET: SimDuration = secs(3);
/// How long nothing may get better before a deployment counts as stuck, besides the times that the services need.
const PATIENCE: SimDuration = secs(60);
/// Time for a swarm to notice that nodes are down from the start.
const TO_NOTICE: SimDuration = secs(60);

/// A run of a deployment.
#[derive(Clone)]
pub(crate) struct Trial<'a> {
    /// The cluster.
    pub(crate) setup: Arc<Setup>,
    /// What is deployed first, to get the stack as it was.
    pub(crate) was: Option<&'a StackDeploy>,
    pub(crate) deploy: StackDeploy,
    /// Requests per second by service; others get the usual number.
    pub(crate) load: &'a BTreeMap<String, u64>,
    pub(crate) seed: u64,
    /// A node that loses power soon after the deployment begins.
    pub(crate) crash: Option<String>,
    /// True to keep the story.
    pub(crate) tells: bool,
}

/// What a run has shown.
#[derive(Clone, Debug, Default)]
pub(crate) struct Outcome {
    /// Why docker gave up, and what it had done by then.
    pub(crate) refusal: Option<Refusal>,
    /// The services of the stack by name, those that the files no longer have included.
    pub(crate) services: BTreeMap<String, ServiceOutcome>,
    /// The number of networks that did not exist.
    pub(crate) new_networks: u64,
    /// The names of all networks.
    pub(crate) networks: BTreeMap<NetworkId, String>,
    /// Networks that exist, with the options that the files want to change in vain.
    pub(crate) fixed_networks: Vec<(String, Vec<&'static str>)>,
    /// Events and requests.
    pub(crate) work: u64,
    /// What happened, if that was to be kept.
    pub(crate) story: String,
    /// When the deployment began.
    pub(crate) begun: SimTime,
    /// The memory of each node with what is reserved of it before and after, if the story was to be kept.
    pub(crate) memory: Vec<NodeMemory>,
}

/// The memory of a node in bytes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NodeMemory {
    /// The node.
    pub node: String,
    /// All of it.
    pub total: i64,
    /// What tasks reserved before the deployment.
    pub before: i64,
    /// What they reserve after it.
    pub after: i64,
}

/// Why docker gave up.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Refusal {
    pub(crate) error: String,
    /// What it had printed by then.
    pub(crate) steps: Vec<String>,
}

/// What a run has shown about a service.
#[derive(Clone, Debug)]
pub(crate) struct ServiceOutcome {
    /// The service before; none if it is new.
    pub(crate) before: Option<Arc<ServiceSpec>>,
    /// The service before its last change.
    pub(crate) previous: Option<Arc<ServiceSpec>>,
    /// The service after; none if it was removed.
    pub(crate) after: Option<Arc<ServiceSpec>>,
    pub(crate) kept: u64,
    pub(crate) replaced: u64,
    pub(crate) new: u64,
    pub(crate) stopped: u64,
    /// The nodes of its tasks at the end.
    pub(crate) nodes: BTreeSet<String>,
    /// The number of ready nodes that meet its constraints.
    pub(crate) eligible: usize,
    /// The largest memory that a node has free whose other properties suit the service.
    pub(crate) free_memory: Option<i64>,
    /// True if a task that was replaced has left its node.
    pub(crate) has_moved: bool,
    pub(crate) end: End,
    /// The time until its last task was in place.
    pub(crate) took: SimDuration,
    /// The smallest number of its tasks that ran.
    pub(crate) fewest: u64,
    /// When none of its tasks ran, and for how long, counted from the deployment.
    pub(crate) down: Option<(SimDuration, SimDuration)>,
    /// True if none of its tasks ran at the end.
    pub(crate) is_down: bool,
    /// The requests to its published ports.
    pub(crate) requests: Option<RequestLoss>,
}

/// How far a service came.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum End {
    /// It has all its tasks.
    Settled,
    /// Its update stopped and waits for the user.
    Paused,
    /// Its update was undone.
    RolledBack,
    /// It never gets all its tasks.
    Stuck(Obstacle),
    /// Its new tasks end again and again. Docker says this about them.
    Failing(String),
}

/// A service before the deployment.
struct Before {
    spec: Arc<ServiceSpec>,
    previous: Option<Arc<ServiceSpec>>,
    /// Its running tasks with their nodes.
    running: BTreeMap<TaskId, String>,
    is_settled: bool,
}

impl Trial<'_> {
    pub(crate) fn run(&self) -> Outcome {
        let keep = if self.tells { Keep::Facts } else { Keep::Nothing };
        let mut cluster = Cluster::new(Arc::clone(&self.setup), self.seed, keep);
        cluster.omit_learned_backends();
        if !self.setup.timeline.is_empty() {
            cluster.run_for(TO_NOTICE);
        }
        if let Some(was) = self.was {
            if let Err(refusal) = self.deploy(&mut cluster, was) {
                return Outcome { refusal: Some(refusal), ..Outcome::default() };
            }
            self.settle(&mut cluster, &was.stack);
        }
        cluster.run_for(secs(1) + self.time_to_listen());
        let before = self.services(&cluster);
        let users = Users::arrive(&mut cluster, &self.deploy, self.load, self.crash.is_some());
        let begun = cluster.now();
        let reserved = if self.tells { memory(&cluster) } else { Vec::new() };
        let first_fact = cluster.facts().len();
        let refusal = self.deploy(&mut cluster, &self.deploy).err();
        if let Some(node) = &self.crash {
            cluster.run_for(secs(2));
            cluster.crash(node);
        }
        let settled = self.settle(&mut cluster, &self.deploy.stack);
        users.wait(&mut cluster);
        let mut outcome = self.outcome(&cluster, before, &users, begun, settled);
        outcome.refusal = refusal;
        if self.tells {
            outcome.story = story(&cluster, first_fact);
            outcome.memory = reserved;
            for (node, after) in outcome.memory.iter_mut().zip(memory(&cluster)) {
                node.after = after.after;
            }
        }
        outcome
    }

    /// Runs `docker stack deploy`. The client creates services in random order.
    fn deploy(&self, cluster: &mut Cluster, deploy: &StackDeploy) -> Result<(), Refusal> {
        let mut deploy = deploy.clone();
        let seed = self.seed;
        deploy.services.sort_by_cached_key(|create| shuffled(seed, &create.spec.annotations.name));
        let line = format!("stack deploy {}", deploy.stack);
        let command = DockerCommand::Stack(StackCommand::Deploy(Box::new(deploy)));
        match cluster.run_command(None, &line, command) {
            Ok(_) => Ok(()),
            Err(CommandFailure::Failed(output)) => Err(Refusal {
                error: output.stderr.trim().to_owned(),
                steps: output.stdout.lines().map(str::to_owned).collect(),
            }),
            Err(other) => Err(Refusal { error: other.to_string(), steps: Vec::new() }),
        }
    }

    /// Lets time pass until all services of the stack have their tasks, or nothing gets better any more. Returns the time
    /// from which they had them.
    fn settle(&self, cluster: &mut Cluster, stack: &str) -> Option<SimTime> {
        let patience = PATIENCE + self.needed_time();
        let (mut best, mut best_since, mut quiet_since) = (0, cluster.now(), None);
        loop {
            cluster.run_for(secs(1));
            let now = cluster.now();
            let Some(store) = cluster.simulation().view().store() else {
                if now.since(best_since) > patience {
                    return None;
                }
                continue;
            };
            let mut settled = true;
            let mut reached = 0;
            for service in store.services().filter(|it| belongs(&it.spec.annotations.labels, stack)) {
                let progress = Progress::of(service, store, cluster);
                settled &= progress.is_settled();
                reached += progress.up_to_date;
            }
            if !settled {
                quiet_since = None;
            } else if now.since(*quiet_since.get_or_insert(now))
                >= QUIET + self.time_to_listen().max(self.time_to_fail())
            {
                return quiet_since;
            }
            if reached > best {
                (best, best_since) = (reached, now);
            } else if !settled && now.since(best_since) > patience {
                return None;
            }
        }
    }

    /// The time that the slowest task of the stack may need, with the pauses of its update.
    fn needed_time(&self) -> SimDuration {
        let needs = self.deploy.services.iter().map(|create| {
            let container = &create.spec.task.container;
            let profile = self.setup.images.profile(&container.image, sim_core::model::HostId(0));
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
        needs.max().unwrap_or_default()
    }

    /// How long programs of the stack need until they listen.
    fn time_to_listen(&self) -> SimDuration {
        let listed = self.setup.images.listed.values().map(|image| &image.profile);
        let all = listed.chain([&self.setup.images.unlisted]);
        all.map(|profile| profile.server.listens_after).max().unwrap_or_default()
    }

    /// How long programs of the stack may run until they end by themselves.
    fn time_to_fail(&self) -> SimDuration {
        let images = self.deploy.services.iter().map(|create| &create.spec.task.container.image);
        let profiles = images.map(|image| self.setup.images.profile(image, sim_core::model::HostId(0)));
        let ends = profiles.filter_map(|profile| Some(profile.exit?.after + secs(2)));
        ends.max().unwrap_or_default()
    }

    /// The services of the stack.
    fn services(&self, cluster: &Cluster) -> BTreeMap<String, Before> {
        let Some(store) = cluster.simulation().view().store() else { return BTreeMap::new() };
        let own = store.services().filter(|it| belongs(&it.spec.annotations.labels, &self.deploy.stack));
        let before = own.map(|service| {
            let before = Before {
                spec: Arc::clone(&service.spec),
                previous: service.previous_spec.clone(),
                running: running(service.id, store, cluster),
                is_settled: Progress::of(service, store, cluster).is_settled(),
            };
            (service.name().to_owned(), before)
        });
        before.collect()
    }

    fn outcome(
        &self,
        cluster: &Cluster,
        mut before: BTreeMap<String, Before>,
        users: &Users,
        begun: SimTime,
        settled: Option<SimTime>,
    ) -> Outcome {
        let requests = cluster.simulation().view().tallies().map(|(_, tally)| tally.total().sent);
        let work = cluster.simulation().events() + requests.sum::<u64>();
        let mut services = BTreeMap::new();
        let store = cluster.simulation().view().store();
        let counts = RunningCounts::of(cluster);
        for service in store.into_iter().flat_map(Store::services) {
            if !belongs(&service.spec.annotations.labels, &self.deploy.stack) {
                continue;
            }
            let store = store.expect("the service comes from it");
            let before = before.remove(service.name());
            let old = before.as_ref().map(|before| &before.running);
            let now = running(service.id, store, cluster);
            let kept = now.keys().filter(|id| old.is_some_and(|old| old.contains_key(id))).count() as u64;
            let (gone, came) = (old.map_or(0, BTreeMap::len) as u64 - kept, now.len() as u64 - kept);
            let replaced = gone.min(came);
            let is_new_node = |node: &String| old.is_some_and(|old| !old.values().any(|was| was == node));
            let was_settled = before.as_ref().is_none_or(|before| before.is_settled);
            let spec_changed = before.as_ref().is_none_or(|before| before.spec != service.spec);
            let end = match was_settled || spec_changed {
                true => self.end(service, store, cluster, begun, settled),
                false => End::Settled,
            };
            let placement = |spec: &ServiceSpec| spec.task.placement.clone();
            let is_placed =
                before.as_ref().is_none_or(|before| placement(&before.spec) != placement(&service.spec));
            let (fewest, down) = counts.since(service.id, begun, cluster.now());
            let outcome = ServiceOutcome {
                after: Some(Arc::clone(&service.spec)),
                is_down: now.is_empty(),
                kept,
                replaced,
                new: came - replaced,
                stopped: gone - replaced,
                has_moved: replaced > 0 && now.values().any(is_new_node),
                nodes: now.into_values().collect(),
                eligible: if is_placed { suitable(service, store, self.seed).count() } else { 0 },
                free_memory: match end {
                    End::Stuck(_) => {
                        suitable(service, store, self.seed).map(|node| free_memory(node, store)).max()
                    }
                    End::Settled | End::Paused | End::RolledBack | End::Failing(_) => None,
                },
                took: took(service, store, begun),
                end,
                fewest,
                down: down.filter(|_| before.is_some()),
                requests: users.losses(service.name(), cluster, begun),
                previous: before.as_ref().and_then(|before| before.previous.clone()),
                before: before.map(|before| before.spec),
            };
            services.insert(service.name().to_owned(), outcome);
        }
        // What is left was removed.
        for (name, before) in before {
            let outcome = ServiceOutcome {
                before: Some(before.spec),
                previous: before.previous,
                after: None,
                kept: 0,
                replaced: 0,
                new: 0,
                stopped: before.running.len() as u64,
                nodes: BTreeSet::new(),
                eligible: 0,
                free_memory: None,
                has_moved: false,
                end: End::Settled,
                took: SimDuration::ZERO,
                fewest: 0,
                down: None,
                is_down: true,
                requests: None,
            };
            services.insert(name, outcome);
        }
        let networks = || store.into_iter().flat_map(Store::networks);
        let is_new = |network: &&Arc<Network>| network.meta.created_at >= begun;
        Outcome {
            services,
            new_networks: networks().filter(is_new).count() as u64,
            networks: networks().map(|network| (network.id, network.name().to_owned())).collect(),
            fixed_networks: networks().filter(|it| !is_new(it)).filter_map(|it| self.fixed(it)).collect(),
            work,
            begun,
            ..Outcome::default()
        }
    }

    /// The options of an existing network that the files want to change in vain.
    fn fixed(&self, network: &Network) -> Option<(String, Vec<&'static str>)> {
        let wanted = self.deploy.networks.iter().find(|spec| spec.annotations.name == network.name())?;
        let spec = &network.spec;
        let options = [
            ("attachable", wanted.attachable != spec.attachable),
            ("internal", wanted.internal != spec.internal),
            ("driver", wanted.driver() != spec.driver()),
            ("driver_opts", wanted.options != spec.options),
            ("ipam", !wanted.subnets.is_empty() && wanted.subnets != spec.subnets),
        ];
        let options: Vec<&str> =
            options.into_iter().filter(|(_, differs)| *differs).map(|(key, _)| key).collect();
        (!options.is_empty()).then(|| (network.name().to_owned(), options))
    }

    fn end(
        &self,
        service: &Service,
        store: &Store,
        cluster: &Cluster,
        begun: SimTime,
        settled: Option<SimTime>,
    ) -> End {
        let update = service.update_status.as_ref().filter(|status| status.started_at >= Some(begun));
        match update.map(|status| status.state) {
            Some(UpdateState::Paused | UpdateState::RollbackPaused) => return End::Paused,
            Some(UpdateState::RollbackCompleted) => return End::RolledBack,
            Some(UpdateState::Updating | UpdateState::RollbackStarted | UpdateState::Completed) | None => {}
        }
        // A program that ends later than the update looks is only seen afterwards.
        let is_settled = Progress::of(service, store, cluster).is_settled();
        let is_over = update.is_none_or(|status| status.completed_at.is_some());
        if let Some(error) = failure(service, store, settled.unwrap_or(begun)).filter(|_| is_over) {
            return End::Failing(error);
        }
        match is_settled {
            true => End::Settled,
            false => End::Stuck(Obstacle::of(service, store, cluster)),
        }
    }
}

/// A number that orders names differently for each seed, and equally on all machines.
fn shuffled(seed: u64, name: &str) -> u64 {
    let mix = |sum: u64, byte: u8| (sum ^ u64::from(byte)).wrapping_mul(0x0000_0100_0000_01b3);
    let hash = name.bytes().fold(0xcbf2_9ce4_8422_2325 ^ seed.wrapping_mul(0x9e37_79b9_7f4a_7c15), mix);
    hash ^ (hash >> 29)
}

/// What happened since the deployment.
fn story(cluster: &Cluster, first_fact: usize) -> String {
    let mut recording = cluster.recording();
    recording.facts.drain(..first_fact.min(recording.facts.len()));
    // The plan sums up what users lose.
    recording.facts.retain(|record| !matches!(record.fact, Fact::RequestsFailed(_)));
    reports::story(&recording).to_string()
}
