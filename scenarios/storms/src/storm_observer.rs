//! Observes what can keep a storm from recovering in time, as in the real system.

use scenarios::runner::RunObserver;
use sim_core::View;
use sim_core::kernel::{SimTime, SortedSet};
use sim_core::metrics::ObjectIndex;
use sim_core::model::{Availability, Fact, FactRecord, HostId, Loss, NodeId, NodeState, SessionEvent};

use super::Excuse;
use super::activity::Activity;

/// Observes a storm.
#[derive(Debug, Default)]
pub(super) struct StormObserver {
    pub(super) activity: Activity,
    /// The hosts whose present session was overtaken.
    overtaken: SortedSet<HostId>,
    /// Nodes whose state the leader has not written, because it dropped the report.
    unwritten: SortedSet<NodeId>,
    has_lost_reports: bool,
    /// True if a member of the Raft cluster has come back without its log.
    pub(super) has_lost_log: bool,
    leader: Option<HostId>,
    /// When `leader` last changed.
    led_since: SimTime,
    /// When a node last gave up, as one does that joins at a manager which does not reach the leader.
    last_node_failure: SimTime,
}

/// How many nodes the swarm shows in a wrong state, as the real one would.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct MisreportedNodes {
    /// Down although they have a session, which was overtaken by the end of their old one.
    pub(super) down: u64,
    /// Down or Unknown because the report of their return was dropped.
    pub(super) old: u64,
    /// Ready although they no longer exist, because the report of their loss was dropped.
    pub(super) ghosts: u64,
}

impl StormObserver {
    pub(super) fn misreported_nodes(&self, view: View<'_>) -> MisreportedNodes {
        let state = |id: &NodeId| Some(view.store()?.node(*id)?.status.state);
        let is_lost = |id: &&NodeId| matches!(state(id), Some(NodeState::Down | NodeState::Unknown));
        let present: SortedSet<NodeId> =
            view.setup().hosts.iter().filter_map(|(host, _)| view.node_of_host(host)).collect();
        let overtaken: SortedSet<NodeId> =
            self.overtaken.iter().filter_map(|host| view.node_of_host(*host)).collect();
        let returned = self.unwritten.intersection(&present);
        let gone = self.unwritten.difference(&present);
        MisreportedNodes {
            down: overtaken.difference(&self.unwritten).filter(is_lost).count() as u64,
            old: returned.filter(is_lost).count() as u64,
            ghosts: gone.filter(|id| state(id) == Some(NodeState::Ready)).count() as u64,
        }
    }

    /// Why the cluster may need more time to recover, if it needed a leader at this time.
    pub(super) fn delay(&self, leader_needed: SimTime) -> Option<Excuse> {
        if self.leader.is_none() || self.led_since.max(self.last_node_failure) > leader_needed {
            return Some(Excuse::LateLeader);
        }
        self.has_lost_reports.then_some(Excuse::LostReports)
    }
}

impl MisreportedNodes {
    /// Why the number of Ready nodes is not the number of hosts.
    pub(super) fn excuses(self) -> impl Iterator<Item = Excuse> {
        let all = [
            (self.down, Excuse::StaysDown),
            (self.old, Excuse::KeepsOldState),
            (self.ghosts, Excuse::StaysReady),
        ];
        all.into_iter().filter(|(nodes, _)| *nodes > 0).map(|(_, excuse)| excuse)
    }
}

/// True if no node accepts tasks.
pub(super) fn no_node_accepts_tasks(view: View<'_>) -> bool {
    let mut nodes = view.store().into_iter().flat_map(|store| store.nodes());
    !nodes.any(|node| node.status.state == NodeState::Ready && node.spec.availability == Availability::Active)
}

impl RunObserver for StormObserver {
    fn fact(&mut self, record: &FactRecord, objects: &ObjectIndex) {
        self.activity.fact(record, objects);
        if let Fact::Session { host, event } = &record.fact {
            match event {
                SessionEvent::Overtaken => {
                    self.overtaken.insert(*host);
                }
                SessionEvent::Failed { .. } => {
                    self.overtaken.remove(host);
                }
                SessionEvent::Registered => {}
            }
        } else if let Fact::Lost { loss: Loss::Reports { nodes, .. }, .. } = &record.fact {
            self.unwritten.extend(nodes.iter().copied());
            self.has_lost_reports = true;
        } else if let Fact::Lost { loss: Loss::Log, .. } = &record.fact {
            self.has_lost_log = true;
        } else if let Fact::NodeFailed { .. } = &record.fact {
            self.last_node_failure = record.time;
        } else if let Fact::NodeStatus { node, to: NodeState::Ready, .. } = &record.fact {
            self.unwritten.remove(node);
        }
    }

    fn instant_over(&mut self, time: SimTime, view: View<'_>) {
        if view.leader() != self.leader {
            self.leader = view.leader();
            self.led_since = time;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use scenarios::runner::RunOptions;
    use scenarios::runner::progress::ScenarioRun;
    use scenarios::{Scenario, ScenarioOptions};

    /// The engine of the only worker is down for this time; the manager accepts no tasks.
    fn storm_of(away: &str) -> (StormObserver, MisreportedNodes, bool) {
        let text = format!(
            "{{ name: away, seed: 1, until: 60s,
                cluster: {{ managers: [{{ name: m1, availability: pause }}], workers: [w1] }},
                timeline: [{{ at: 10s, fault: {{ kill: w1, for: {away} }} }}] }}"
        );
        let scenario =
            Scenario::parse(&text, "away", &ScenarioOptions::default()).expect("a correct scenario");
        let mut observer = StormObserver::default();
        let mut running = ScenarioRun::new(&scenario, RunOptions::default(), &mut observer);
        while running.next_slice() {}
        let outcome = running.finish();
        let view = outcome.simulation.view();
        let misreported = observer.misreported_nodes(view);
        let nowhere_to_run = no_node_accepts_tasks(view);
        (observer, misreported, nowhere_to_run)
    }

    #[test]
    fn a_node_stays_down_if_its_old_session_expires_while_it_registers() {
        let (observer, misreported, nowhere_to_run) = storm_of("10400ms");
        assert_eq!(misreported, MisreportedNodes { down: 1, ..MisreportedNodes::default() });
        assert!(nowhere_to_run, "the only other node is paused");
        assert_eq!(observer.delay(SimTime::from_secs(1)), None);
    }

    #[test]
    fn a_node_that_registers_in_time_is_ready_again() {
        let (_, misreported, nowhere_to_run) = storm_of("9s");
        assert_eq!(misreported, MisreportedNodes::default());
        assert!(!nowhere_to_run, "the node accepts tasks");
    }
}
