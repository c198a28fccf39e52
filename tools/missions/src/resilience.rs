//! Compares what decides how a swarm meets a fault with what the mission's own solutions leave: its nodes, the restart
//! policies of its services, and its settings. A learner could otherwise disarm the test instead of reaching the goal.
use reports::locale::Locale;
use reports::say;
use scenarios::lab::Lab;
use sim_core::kernel::SimDuration;
use sim_core::model::{
    Availability, ClusterSpec, HostId, NodeRole, NodeState, RestartCondition, RestartPolicy, ServiceSpec,
};
use sim_core::run::HostState;

use super::services::{Aspect, specs};

/// The time in which a rebooted host returns, and in which the managers notice that one is gone.
const SETTLING: SimDuration = SimDuration::from_secs(60);
const DEFAULT_RESTART_DELAY: SimDuration = SimDuration::from_secs(5);

/// A lab after some lines, and after the time that they need to take effect.
pub(super) struct Settled(Lab);

/// What a host is to the swarm.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Standing {
    Off,
    Outside,
    NotReady,
    Ready(Availability, NodeRole),
}

impl Settled {
    pub(super) fn of(mut lab: Lab) -> Self {
        lab.advance_to(lab.cluster().now() + SETTLING);
        Settled(lab)
    }

    /// A sentence for each difference from the `reference`. Both have begun as `start`.
    pub(super) fn differences(
        &self,
        start: &Lab,
        reference: &Settled,
        free: &[Aspect],
        locale: Locale,
    ) -> Vec<String> {
        let (learner, reference) = (&self.0, &reference.0);
        let mut found = Vec::new();
        if !free.contains(&Aspect::Nodes) {
            let hosts = start.cluster().simulation().view().setup().hosts.ids();
            found.extend(hosts.filter_map(|host| node_difference(host, learner, reference, locale)));
        }
        if !free.contains(&Aspect::RestartPolicies) {
            let actual = specs(learner);
            for (service, wanted) in &specs(reference) {
                let Some(actual) = actual.get(service) else { continue };
                found.extend(restart_difference(service, policy(actual), policy(wanted), locale));
            }
        }
        if !free.contains(&Aspect::SwarmSettings)
            && let (Some(actual), Some(wanted)) = (settings(learner), settings(reference))
        {
            let before = settings(start).cloned().unwrap_or_default();
            found.extend(setting_differences(&before, actual, wanted, locale));
        }
        found
    }
}

fn standing(lab: &Lab, host: HostId) -> Standing {
    let simulation = lab.cluster().simulation();
    if simulation.host_state(host) == HostState::Off {
        return Standing::Off;
    }
    let view = simulation.view();
    match view.node_of_host(host).and_then(|node| view.store()?.node(node)) {
        None => Standing::Outside,
        Some(node) if node.status.state != NodeState::Ready => Standing::NotReady,
        Some(node) => Standing::Ready(node.spec.availability, node.role),
    }
}

/// Roles are not compared, because many choices of managers survive the same faults.
fn node_difference(id: HostId, learner: &Lab, reference: &Lab, locale: Locale) -> Option<String> {
    let host = reference.cluster().simulation().view().host_name(id);
    match (standing(learner, id), standing(reference, id)) {
        (Standing::Ready(actual, _), Standing::Ready(wanted, _)) => (actual != wanted).then(|| {
            let [actual, wanted] = [actual, wanted].map(|availability| availability.name().to_lowercase());
            say!(locale, "mission-differs-availability", host, actual, wanted)
        }),
        (Standing::Ready(..), _) => Some(say!(locale, "mission-differs-node-extra", host)),
        // A drained worker has neither tasks nor a vote, so the swarm does not miss it.
        (_, Standing::Ready(Availability::Drain, NodeRole::Worker)) => None,
        (Standing::Off, Standing::Ready(..)) => Some(say!(locale, "mission-differs-node-off", host)),
        (Standing::Outside, Standing::Ready(..)) => Some(say!(locale, "mission-differs-node-outside", host)),
        (Standing::NotReady, Standing::Ready(..)) => Some(say!(locale, "mission-differs-node-down", host)),
        (_, Standing::Off | Standing::Outside | Standing::NotReady) => None,
    }
}

fn policy(spec: &ServiceSpec) -> RestartPolicy {
    spec.task
        .restart
        .unwrap_or(RestartPolicy { condition: RestartCondition::Any, ..RestartPolicy::default() })
}

/// Two policies are alike if both replace a failed task or neither does, if both give up or neither does, and if the
/// learner's does not wait much longer.
fn restart_difference(
    service: &str,
    actual: RestartPolicy,
    wanted: RestartPolicy,
    locale: Locale,
) -> Option<String> {
    let replaces = |policy: RestartPolicy| policy.condition != RestartCondition::None;
    let gives_up = |policy: RestartPolicy| policy.max_attempts > 0;
    let delay = |policy: RestartPolicy| policy.delay.unwrap_or(DEFAULT_RESTART_DELAY);
    let longest = delay(wanted).max(DEFAULT_RESTART_DELAY).times(2);
    if replaces(actual) != replaces(wanted) {
        Some(say!(locale, "mission-differs-restart-condition", service, replaces = replaces(wanted)))
    } else if !replaces(wanted) {
        None
    } else if gives_up(actual) != gives_up(wanted) {
        Some(say!(locale, "mission-differs-restart-attempts", service, gives_up = gives_up(wanted)))
    } else if delay(actual) > longest {
        let [actual, longest] = [delay(actual), longest].map(seconds);
        Some(say!(locale, "mission-differs-restart-delay", service, actual, longest))
    } else {
        None
    }
}

fn settings(lab: &Lab) -> Option<&ClusterSpec> {
    Some(&lab.cluster().store()?.cluster()?.spec)
}

/// Only the settings that change what happens after a fault are compared. If the reference changes the heartbeat period, any
/// change in the same direction will do.
fn setting_differences(
    before: &ClusterSpec,
    actual: &ClusterSpec,
    wanted: &ClusterSpec,
    locale: Locale,
) -> Vec<String> {
    let mut found = Vec::new();
    let direction = |spec: &ClusterSpec| spec.heartbeat_period.cmp(&before.heartbeat_period);
    if direction(actual) != direction(wanted) {
        let is_kept = direction(wanted).is_eq();
        let [actual, before] = [actual, before].map(|spec| seconds(spec.heartbeat_period));
        found.push(match is_kept {
            true => say!(locale, "mission-differs-heartbeat", actual, before),
            false => say!(locale, "mission-differs-heartbeat-needed", actual),
        });
    }
    if actual.auto_lock != wanted.auto_lock {
        found.push(say!(locale, "mission-differs-autolock", is_locked = wanted.auto_lock));
    }
    found
}

fn seconds(span: SimDuration) -> String {
    (span.as_millis() as f64 / 1e3).to_string()
}
