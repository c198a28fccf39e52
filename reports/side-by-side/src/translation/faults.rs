//! Faults of hosts, links and containers.
use std::collections::{BTreeMap, BTreeSet};

use kubernetes::setup::{Action, Command, Place, Victim};
use reports::{Tone, on_one_line};
use sim_core::internal::{FaultKind, Faults};
use sim_core::model::{self, ContainerEvent, Fact, HostId};

use super::Translator;
use super::nodes::node_of;
use super::workload::{Service, may_give_up};

fn place(place: model::Place) -> Place {
    match place {
        model::Place::Host(host) => Place::Node(node_of(host)),
        model::Place::Zone(zone) => Place::Site(zone.0),
    }
}

impl Translator<'_> {
    pub(super) fn fault(&mut self, fault: &FaultKind) {
        self.reason = self.recording.census.fault_name(fault).into();
        match fault {
            FaultKind::Crash { hosts } if self.settings.loses_counterpart => {
                hosts.iter().for_each(|host| self.crash_counterpart(*host));
            }
            FaultKind::Crash { hosts } => self.stop(hosts, Action::PowerOff),
            FaultKind::LoseDisk { hosts } => {
                self.stop(hosts, Action::PowerOff);
                self.left.extend(hosts);
            }
            FaultKind::Kill { hosts, .. } | FaultKind::Stop { hosts } => {
                self.stop(hosts, Action::StopKubelet);
                for (name, _) in self.services.iter().filter(|(_, own)| own.template.probes.is_some()) {
                    self.done.left_out.stress(
                        "that a new kubelet takes probed pods out of their Service for a while",
                        name,
                    );
                }
                self.done
                    .assumed
                    .stress("the end of an engine is that of a kubelet and its part of the control plane, while pods run on", "");
            }
            FaultKind::Restart { hosts } => {
                let is_member = |host: &HostId| self.nodes[node_of(*host).0].is_control_plane;
                let members =
                    self.nodes.iter().filter(|node| node.is_control_plane && !node.joins_later).count();
                if hosts.iter().any(is_member)
                    && 2 * self.down.iter().filter(|host| is_member(host)).count() >= members
                {
                    self.done.left_out.stress(
                        "the time that the control plane needs to start, which favours Kubernetes",
                        "",
                    );
                }
                for host in hosts {
                    if self.locks && self.nodes[node_of(*host).0].is_control_plane {
                        self.no_fault("managers that are locked after a restart");
                    }
                    if self.down.remove(host) && !self.left.contains(host) {
                        self.step(Action::Start(node_of(*host)));
                    }
                    if self.never_up.remove(host) {
                        self.step(Action::Kubectl(Command::Uncordon(node_of(*host))));
                    }
                }
            }
            FaultKind::Freeze { hosts } => {
                self.done.hits.extend(hosts.iter().map(|host| (self.now, [node_of(*host).0; 2])));
                hosts.iter().for_each(|host| self.step(Action::Freeze(node_of(*host))));
            }
            FaultKind::Thaw { hosts } => {
                hosts.iter().for_each(|host| self.step(Action::Thaw(node_of(*host))))
            }
            FaultKind::Cut { from, to, one_way } | FaultKind::Heal { from, to, one_way } => {
                let action = if fault.is_repair() { Action::Heal } else { Action::Cut };
                self.step(action(place(*from), place(*to)));
                if !one_way {
                    self.step(action(place(*to), place(*from)));
                }
                if let (FaultKind::Cut { .. }, model::Place::Host(host)) = (fault, from) {
                    self.done.hits.push((self.now, [node_of(*host).0; 2]));
                }
                self.done.assumed.stress("in both systems, a container behind a cut counts as serving", "");
            }
            FaultKind::KillTask { task } => self.kill_container(task, false),
            FaultKind::ByHand { task, .. } => self.kill_container(task, true),
            FaultKind::Slow { .. } | FaultKind::Loss { .. } | FaultKind::GossipLoss { .. } => {
                self.no_fault("slow and lossy links")
            }
            FaultKind::Block { .. } | FaultKind::BlockPackets(_) | FaultKind::UnblockPackets(_) => {
                self.no_fault("closed ports")
            }
            FaultKind::DiskFull { .. } | FaultKind::FreeDisk { .. } => self.no_fault("full disks"),
            FaultKind::Readdress { .. } => self.no_fault("new addresses of hosts"),
            FaultKind::Push { .. } => self.no_fault("tags that are pushed again"),
            FaultKind::Registry { .. } => self.no_fault("faults of registries"),
            FaultKind::SlowDisk { .. } => self.no_fault("slow disks"),
        }
    }

    /// What is wrong with an imported cluster.
    pub(super) fn begin_faults(&mut self) {
        let state = &self.swarm.extensions().initial_state;
        self.stop(&Vec::from_iter(state.down.iter().copied()), Action::PowerOff);
        for host in &state.down {
            if !self.nodes[node_of(*host).0].is_cordoned {
                self.never_up.insert(*host);
                self.step(Action::Kubectl(Command::Cordon(node_of(*host))));
            }
            self.done
                .assumed
                .add("nodes that are Down from the start lose power at 0 s, and get no pods", "");
        }
        for name in state.failures.keys().chain(state.tasks.keys().map(|(name, _)| name)) {
            self.lacks("tasks that fail or wait from the start", name);
        }
    }

    /// Leaves out what can affect any service.
    pub(super) fn no_fault(&mut self, what: &str) {
        self.done.left_out.add(what, "");
        self.done.gaps.withhold_all(what);
    }

    /// Leaves out what decides the figures of one service.
    pub(super) fn lacks(&mut self, what: &str, service: &str) {
        self.done.left_out.add(what, service);
        self.done.gaps.withhold(service, &format!("the model of Kubernetes lacks {what}"));
    }

    /// Each system places replicas by its own rules. So Kubernetes loses the node whose services are most like those of a host.
    fn crash_counterpart(&mut self, host: HostId) {
        let (census, mut running) = (&self.recording.census, BTreeMap::new());
        for record in self.recording.facts.iter().take_while(|record| record.time < self.now) {
            if let Fact::Container { task, host: own, event } = record.fact
                && own == host
            {
                if event == ContainerEvent::Started {
                    running.insert(task, census.task(task).and_then(|task| census.service(task.service?)));
                } else if matches!(event, ContainerEvent::Exited { .. } | ContainerEvent::Lost) {
                    running.remove(&task);
                }
            }
        }
        let services: BTreeSet<&String> = running.into_values().flatten().map(|own| &own.name).collect();
        let store = kubernetes::run(&self.done.setup, census.names().seed(), self.now).store;
        let is_manager = self.nodes[node_of(host).0].is_control_plane;
        let spares_majority = self.nodes.iter().filter(|node| node.is_control_plane).count() > 2;
        let candidates = store.nodes().filter(|(_, node)| spares_majority || !node.spec.is_control_plane);
        let best = candidates.max_by_key(|(id, node)| {
            let own: BTreeSet<&String> =
                node.pods.iter().map(|pod| &store[store.owner(*pod)].spec.name).collect();
            let shared = own.intersection(&services).filter(|name| !self.done.bound.contains(**name)).count();
            let others = own.symmetric_difference(&services).count();
            (
                shared,
                std::cmp::Reverse(others),
                node.spec.is_control_plane == is_manager,
                *id == node_of(host),
            )
        });
        let node = best.map_or(node_of(host), |(id, _)| id);
        if node != node_of(host) {
            let name = &self.nodes[node.0].name;
            self.reason = format!("crash of {name}").into();
            for line in
                self.done.inputs.iter_mut().filter(|line| line.at == self.now && line.tone == Tone::Fault)
            {
                line.text +=
                    &on_one_line(&format!("; under Kubernetes {name}, whose services are the most alike"));
            }
        }
        self.done.hits.push((self.now, [node_of(host).0, node.0]));
        self.step(Action::PowerOff(node));
    }

    fn stop(&mut self, hosts: &[HostId], action: fn(kubernetes::NodeId) -> Action) {
        self.down.extend(hosts);
        self.done.hits.extend(hosts.iter().map(|host| (self.now, [node_of(*host).0; 2])));
        hosts.iter().for_each(|host| self.step(action(node_of(*host))));
    }

    /// `web.2` is the second active pod of `web`, and `agent.w1` the pod of `agent` on `w1`. The model can only kill it.
    pub(super) fn kill_container(&mut self, task: &str, is_gentle: bool) {
        let victim = |(dot, _): (usize, &str)| {
            let (service, replica) = (&task[..dot], &task[dot + 1..]);
            let on_host = self.swarm.host(replica).map(|host| Victim::On(node_of(host)));
            let slot = || {
                replica
                    .split('.')
                    .next()?
                    .parse::<usize>()
                    .ok()
                    .map(|slot| Victim::Nth(slot.saturating_sub(1)))
            };
            Some((service.to_owned(), on_host.or_else(slot).filter(|_| self.services.contains_key(service))?))
        };
        match task.match_indices('.').find_map(victim) {
            Some((service, victim)) => {
                let Service { spec, template, .. } = &self.services[&service];
                if is_gentle && (spec.mode.is_job() || may_give_up(spec) || template.program.stop.is_none()) {
                    self.lacks("stop signals from outside, and what a program makes of them", &service);
                } else if is_gentle {
                    self.done.assumed.stress("a container that is stopped by hand is killed", "");
                }
                self.step(Action::KillContainer(service, victim));
                if let Victim::Nth(_) = victim {
                    self.done.assumed.add("the task in slot n is the nth active pod", "");
                }
            }
            None => self.no_fault("the end of a container that is not named like its task"),
        }
    }
}
