//! How long a trial waits for what an idle cluster may still do.
use scenarios::cluster::secs;
use sim_core::Store;
use sim_core::kernel::SimDuration;
use sim_core::manager::scheduler::failures::MAX_FAILURES;
use sim_core::model::{HostId, Service, constraint};

use crate::activity::is_updating;
use crate::goal::{DELAY_MAX, Goal, STABLE_PERIOD};
use crate::progress::is_rolled_back;
use crate::specs::{restart_delay, restart_policy, time_to_fail_hanging_check, time_to_replace_task};
use crate::trial::Trial;

/// How long an outage is watched once the cluster is idle, besides the time that programs and proxies need.
pub const PATIENCE: SimDuration = secs(20);
/// How long an outage is watched if it may still end by itself. Nodes can take minutes to find each other again by
/// gossip, and so can the scheduler to try a node that has the image.
pub const LONG_PATIENCE: SimDuration = secs(240);
/// How long missing tasks are waited for, besides the time to replace one. An update waits a minute for a pending task.
const TASK_PATIENCE: SimDuration = secs(60);
/// The most nodes whose failures are waited for, until a task gets one where it lasts.
pub const BAD_NODES_MAX: usize = 4;
/// How long a cluster may stay busy without progress, besides the time that restart delays and programs need.
pub(crate) const BUSY_MAX: SimDuration = secs(600);

impl Trial {
    /// How long a service that has not reached the goal, or is being updated, may take to get further.
    pub(crate) fn patience_for(&self, service: &Service, store: &Store, goal: &Goal) -> SimDuration {
        let mut patience = PATIENCE;
        if goal.condition.is_some() || is_updating(service) {
            let setup = self.cluster.simulation().view().setup();
            patience =
                TASK_PATIENCE + time_to_replace_task(setup, &service.spec) + inherited_delay(service, store);
        }
        if self.cluster.objects().service(service.id).is_some_and(|entry| entry.counts.wanted > 0) {
            patience = patience.max(self.time_to_return(service, store, goal));
        }
        patience
    }

    /// How long after the loss of a service those whose health checks need another service may still turn unhealthy.
    pub(crate) fn time_to_fail_dependents(&self) -> SimDuration {
        let setup = self.cluster.simulation().view().setup();
        let mut longest = SimDuration::ZERO;
        if !self.has_hit_hosts || setup.needs.is_empty() {
            return longest;
        }
        for (service, _) in self.watched_services() {
            if !setup.needs_of(&service.spec.task.container.image).health.is_empty() {
                longest = longest.max(time_to_fail_hanging_check(setup, &service.spec) + PATIENCE);
            }
        }
        longest.min(DELAY_MAX)
    }

    /// True if a task that has lost its node can only start on one that has its image already.
    fn searches_for_image(&self, service: &Service) -> bool {
        let images = &self.cluster.simulation().view().setup().images;
        self.is_registry_down
            || self.has_hit_hosts && images.profile(&service.spec.task.container.image, HostId(0)).missing
    }

    /// How long it may take until a new task of a service serves.
    fn time_to_return(&self, service: &Service, store: &Store, goal: &Goal) -> SimDuration {
        let mut until_next_task = SimDuration::ZERO;
        if self.expects_leader {
            until_next_task = goal.sat_out(restart_delay(&service.spec));
            if self.searches_for_image(service) {
                until_next_task = until_next_task.max(self.time_to_find_image(service, store));
            }
        }
        until_next_task + self.time_to_listen(service) + STABLE_PERIOD.times(2)
    }

    /// How long the cluster may stay busy without any progress.
    pub(crate) fn busy_time_max(&self, goal: &Goal) -> SimDuration {
        let setup = self.cluster.simulation().view().setup();
        let mut slowest_service = SimDuration::ZERO;
        // Programs may have to wait for each other.
        let mut all_starts = SimDuration::ZERO;
        for (service, store) in self.watched_services() {
            let mut time =
                goal.sat_out(restart_delay(&service.spec)).times(2) + inherited_delay(service, store);
            if self.searches_for_image(service) {
                time = time + self.time_to_find_image(service, store);
            }
            if goal.condition.is_some() {
                time = time + time_to_replace_task(setup, &service.spec);
            }
            slowest_service = slowest_service.max(time);
            all_starts = all_starts + self.time_to_listen(service);
        }
        BUSY_MAX + goal.watch + slowest_service + all_starts.min(DELAY_MAX).times(2)
    }

    /// How long a new program of a service needs until it listens, including one pause between its attempts to reach others.
    fn time_to_listen(&self, service: &Service) -> SimDuration {
        let setup = self.cluster.simulation().view().setup();
        let image = &service.spec.task.container.image;
        let starts = crate::specs::profiles(setup, image).map(|profile| profile.server.listens_after);
        let pauses = setup.needs_of(image).start.iter().filter_map(|need| need.retry_every);
        Goal::SERVING.sat_out(starts.max().unwrap_or_default() + pauses.max().unwrap_or_default())
    }

    /// How long tasks that cannot pull their image may be rejected until one gets a node that has it, or the restart policy gives up.
    fn time_to_find_image(&self, service: &Service, store: &Store) -> SimDuration {
        let time_of = |attempts: u64| {
            let each = restart_delay(&service.spec).min(DELAY_MAX) + STABLE_PERIOD;
            each.times(attempts.min(DELAY_MAX.as_secs()) + 2).min(DELAY_MAX)
        };
        let limit = restart_policy(&service.spec.task).max_attempts;
        let until_given_up = if limit > 0 { time_of(limit) } else { SimDuration::ZERO };

        let view = self.cluster.simulation().view();
        let constraints = service.spec.task.constraints();
        let mut candidates = 0;
        let mut has_image = false;
        for node in store.nodes().filter(|node| constraint::node_matches(&constraints, node, view.seed())) {
            let is_cached = view.setup().images.profile(&service.spec.task.container.image, node.host).cached;
            has_image |= is_cached && !self.down_hosts.contains(view.host_name(node.host));
            candidates += 1;
        }
        if !has_image {
            return until_given_up;
        }
        // The scheduler avoids a node after several failures there.
        let failures = u64::from(MAX_FAILURES) * BAD_NODES_MAX.min(candidates) as u64;
        until_given_up.max(time_of(failures)).max(LONG_PATIENCE)
    }
}

/// The longest restart delay that a task of a rollback may take over from one that has failed.
fn inherited_delay(service: &Service, store: &Store) -> SimDuration {
    let tasks = store.tasks_of_service(service.id).filter(|_| is_rolled_back(service));
    let delays = tasks.filter_map(|task| restart_policy(&task.spec).delay);
    delays.filter(|delay| *delay <= DELAY_MAX).max().unwrap_or_default()
}
