//! What an audit knows about one service of the settled cluster.
use std::sync::Arc;

use advice::DataRisk;
use advice::safety::{Situation, withheld};
use from_stack::specs::{restart_policy, starts_first};
use reports::analysis::profile::Withheld;
use scenarios::profile::{Data, Profile};
use sim_core::kernel::SimDuration;
use sim_core::model::{FailureAction, PublishMode, RestartCondition, ServiceId, ServiceMode, ServiceSpec};

/// Failures that are closer together than this are a crash loop. A longer `window` also adds up separate incidents.
const WINDOW_OF_INCIDENTS: SimDuration = SimDuration::from_secs(86_400);
/// The highest `max_attempts` that an audit uses up.
const ATTEMPTS_MAX: u64 = 20;

pub(super) struct Service {
    pub(super) id: ServiceId,
    pub(super) spec: Arc<ServiceSpec>,
    /// The host of each task, sorted.
    pub(super) hosts: Vec<String>,
    /// The hosts that could take a task, as far as its constraints go.
    pub(super) eligible: Vec<String>,
    /// True if its tasks end by themselves, and none lasts.
    pub(super) is_exiting: bool,
    /// False if it has no task, is not meant to last, or is only assumed.
    pub(super) is_judged: bool,
    pub(super) is_proxy: bool,
    pub(super) profile: Profile,
    /// True if its profile has data or a cache.
    pub(super) has_data: bool,
    /// True if its tasks find the same data on all nodes.
    pub(super) has_shared_data: bool,
    /// True if a new task could start on a different node from its volume or folder.
    pub(super) can_leave_data: bool,
    /// Where it runs and ran, if the dump does not show that its node is the one with its data.
    pub(super) unclear_data: Option<String>,
    /// True if its image is a database or the like, whose data is never meant to be lost.
    pub(super) is_database: bool,
    /// True if requests from outside go to it or through it.
    pub(super) has_users: bool,
    /// True if users reach it by a port in host mode, and do not follow its tasks to other nodes.
    pub(super) has_fixed_users: bool,
    /// True if a site needs its data.
    pub(super) is_data_needed: bool,
    /// True if a site needs it.
    pub(super) is_noticed: bool,
    /// True if sites are only assumed to need it.
    pub(super) is_need_assumed: bool,
    /// True if only tools for administrators need it.
    pub(super) serves_only_admins: bool,
}

impl Service {
    /// Why a change with this risk is not advised for it. An audit pins a single replica itself.
    pub(super) fn withheld(&self, risk: DataRisk) -> Option<Withheld> {
        let situation = Situation {
            may_leave_data: self.may_leave_data(),
            has_users: self.has_users,
            ..Situation::of([&*self.spec])
        };
        withheld(risk, &self.profile, situation)
    }

    /// True if a further task could start without its data, and no pin can prevent that.
    pub(super) fn may_leave_data(&self) -> bool {
        self.can_leave_data && self.hosts.len() > 1
    }

    /// True if the loss of its data is no harm.
    pub(super) fn is_cache(&self) -> bool {
        self.profile.data.value == Data::Cache
    }

    /// Its `max_attempts`, if separate incidents use them up, and a trial can do so.
    pub(super) fn lasting_attempts(&self) -> Option<u64> {
        let policy = restart_policy(&self.spec.task);
        let adds_up = policy.window.is_none_or(|window| window.is_zero() || window >= WINDOW_OF_INCIDENTS);
        (policy.condition != RestartCondition::None
            && adds_up
            && (1..=ATTEMPTS_MAX).contains(&policy.max_attempts))
        .then_some(policy.max_attempts)
    }

    /// True if its only attempt has a short window. That ends when a running task started, so it gives nothing back for a lost node.
    pub(super) fn moves_only_once(&self) -> bool {
        let policy = restart_policy(&self.spec.task);
        policy.condition != RestartCondition::None
            && policy.max_attempts == 1
            && self.lasting_attempts().is_none()
    }

    pub(super) fn starts_first(&self) -> bool {
        starts_first(&self.spec)
    }

    /// True if a constraint names its node.
    pub(super) fn is_pinned(&self) -> bool {
        self.spec.task.constraints().iter().any(from_stack::specs::names_node)
    }

    pub(super) fn has_constraint(&self, key: &str) -> bool {
        self.spec.task.constraints().iter().any(|constraint| constraint.key().eq_ignore_ascii_case(key))
    }

    /// Its constraints as they are written.
    pub(super) fn constraints(&self) -> &[String] {
        self.spec.task.placement.as_ref().map_or(&[], |placement| &placement.constraints)
    }

    pub(super) fn rolls_back(&self) -> bool {
        self.spec.update.unwrap_or_default().failure_action == FailureAction::Rollback
    }

    /// True if an update goes on after a task has failed, because of its `max_failure_ratio`.
    pub(super) fn tolerates_failure(&self) -> bool {
        u64::from(self.spec.update.unwrap_or_default().max_failure_ratio_ppb) * self.hosts.len() as u64
            >= 1_000_000_000
    }

    /// True if the first failed task neither pauses an update nor rolls it back.
    pub(super) fn ignores_failure(&self) -> bool {
        self.tolerates_failure()
            || self.spec.update.unwrap_or_default().failure_action == FailureAction::Continue
    }

    /// True if a new task could start on a node that its users do not know.
    pub(super) fn can_leave_users(&self) -> bool {
        self.has_fixed_users && self.can_move()
    }

    /// True if its constraints allow a node that has none of its tasks.
    pub(super) fn can_move(&self) -> bool {
        self.spec.mode != ServiceMode::Global && self.eligible.iter().any(|host| !self.hosts.contains(host))
    }

    pub(super) fn has_host_port(&self) -> bool {
        let mut ports = self.spec.endpoint.iter().flat_map(|endpoint| &endpoint.ports);
        ports.any(|port| port.publish_mode == PublishMode::Host)
    }

    /// True if a task that fails is replaced, however often that happens.
    pub(super) fn retries_forever(&self) -> bool {
        let policy = restart_policy(&self.spec.task);
        policy.condition != RestartCondition::None && policy.max_attempts == 0
    }
}
