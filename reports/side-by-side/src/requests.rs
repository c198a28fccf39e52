//! Gives both systems the same chance to answer. A scenario sends its requests when and where Swarm has replicas.

use kubernetes::NodeId;
use kubernetes::setup::{Action, Command};
use kubernetes::traffic::{Origin, Traffic};
use sim_core::kernel::{SimDuration, SimTime, SortedSet};

use crate::sides::{ServiceRun, Side};
use crate::translation::Translation;

/// The kubelet needs up to a second to report a pod, and kube-proxy another to apply it.
const ENDPOINT_PROPAGATION: SimDuration = SimDuration::from_secs(2);

impl Translation {
    /// Adapts the sources to the runs of this translation. Requests do not change what a cluster does. True if any has changed.
    pub(crate) fn align_requests(&mut self, sides: [&Side; 2]) -> bool {
        let mut sources = std::mem::take(&mut self.setup.traffic);
        let mut has_changed = false;
        for (traffic, name) in sources.iter_mut().zip(self.sources.clone()) {
            if let [Some(swarm), Some(kubernetes)] = sides.map(|side| side.services.get(&traffic.service)) {
                has_changed |= self.wait_for_both(traffic, &name, [swarm, kubernetes]);
                has_changed |= self.follow_host_port(traffic, &name, [swarm, kubernetes]);
            }
        }
        self.setup.traffic = sources;
        has_changed
    }

    /// Delays `traffic` until its service has first served in full under both systems, but never beyond a fault or
    /// a change. Returns true if it was delayed.
    fn wait_for_both(&mut self, traffic: &mut Traffic, name: &str, runs: [&ServiceRun; 2]) -> bool {
        let [Some(swarm), Some(kubernetes)] = runs.map(ServiceRun::first_fully_serving) else { return false };
        let mut created = SortedSet::new();
        let change = self.setup.steps.iter().find(|(at, action)| {
            let is_creation =
                matches!(action, Action::Kubectl(Command::Apply(workload)) if created.insert(&workload.name));
            *at >= traffic.begins && !is_creation
        });
        let second = (swarm.max(kubernetes) + ENDPOINT_PROPAGATION).as_nanos().div_ceil(1_000_000_000);
        let second = change.map_or(second, |(at, _)| second.min(at.since(SimTime::ZERO).as_secs()));
        let ready = SimTime::from_secs(second);
        let ends = traffic.begins + traffic.lasts;
        if ready <= traffic.begins {
            return false;
        } else if ready >= ends {
            self.gaps.withhold_requests(name, "it ends before both systems are ready");
            return false;
        }
        traffic.begins = ready;
        traffic.lasts = ends.since(ready);
        self.counted_from.insert(name.to_owned(), second);
        self.assumed.highlight(&format!("requests count from {second} s, when both systems are ready"), name);
        true
    }

    /// Redirects `traffic` for a host port to the nodes that have a pod, because only these have the port. Returns
    /// true if it was redirected.
    fn follow_host_port(&mut self, traffic: &mut Traffic, name: &str, runs: [&ServiceRun; 2]) -> bool {
        let has_port = |(_, action): &(SimTime, Action)| {
            matches!(action, Action::Kubectl(Command::Apply(workload))
                if workload.name == traffic.service && workload.template.host_ports.iter().any(|port| port.outside == traffic.port))
        };
        let Origin::Outside(entries, _) = &traffic.origin else { return false };
        if !self.setup.steps.iter().any(has_port) {
            return false;
        }
        let [swarm, kubernetes] = runs.map(|run| run.hosts_at(traffic.begins));
        if !entries.iter().all(|entry| swarm.contains(&entry.0)) {
            self.gaps.withhold_requests(
                name,
                "it goes to hosts without a replica, so placement alone decides what its host port loses",
            );
            return false;
        }
        if kubernetes.is_empty() || entries.iter().all(|entry| kubernetes.contains(&entry.0)) {
            return false;
        }
        let (kept, spare): (Vec<_>, Vec<_>) =
            kubernetes.into_iter().map(NodeId).partition(|node| entries.contains(node));
        let nodes = kept.into_iter().chain(spare).take(entries.len()).collect();
        if let Origin::Outside(entries, _) = &mut traffic.origin {
            *entries = nodes;
        }
        self.assumed.highlight("requests go to the nodes whose pods have the `hostPort`", name);
        true
    }
}
