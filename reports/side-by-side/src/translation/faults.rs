//! Faults of hosts, links and containers.

use kubernetes::setup::{Action, Command, Place, Victim};
use reports::{Tone, on_one_line};
use sim_core::kernel::{SortedMap, SortedSet};
use sim_core::model::{self, ContainerEvent, Fact, Fault, HostId};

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
    #[allow(
        unreachable_patterns,
        clippy::wildcard_enum_match_arm,
        reason = "a new fault is not compared until it has a translation"
    )]
    pub(super) fn fault(&mut self, fault: &Fault) {
        self.reason = self.recording.census.names().fault(fault).into();
        match fault {
            Fault::Crash { hosts } if self.settings.loses_counterpart => {
                hosts.iter().for_each(|host| self.crash_counterpart(*host));
            }
            Fault::Crash { hosts } => self.stop(hosts, Action::PowerOff),
            Fault::LoseDisk { hosts } => {
                self.stop(hosts, Action::PowerOff);
                self.left.extend(hosts.iter().copied());
            }
            Fault::Kill { hosts, .. } | Fault::Stop { hosts } | Fault::Shutdown { hosts, .. } => {
                self.stop(hosts, Action::StopKubelet);
                for (name, _) in self.services.iter().filter(|(_, service)| service.template.probes.is_some())
                {
                    self.output.left_out.highlight(
                        "that a new kubelet takes probed pods out of their Service for a while",
                        name,
                    );
                }
                self.output
                    .assumed
                    .highlight("the end of an engine is that of a kubelet and its part of the control plane, while pods run on", "");
            }
            Fault::Restart { hosts } => self.restart(hosts),
            Fault::Freeze { hosts } => {
                for host in hosts.iter().copied() {
                    self.note_disruption(host);
                    self.add_step(Action::Freeze(node_of(host)));
                }
            }
            Fault::Thaw { hosts } => {
                hosts.iter().for_each(|host| self.add_step(Action::Thaw(node_of(*host))))
            }
            Fault::Cut { from, to, one_way } | Fault::Heal { from, to, one_way } => {
                let action = if fault.is_repair() { Action::Heal } else { Action::Cut };
                self.add_step(action(place(*from), place(*to)));
                if !one_way {
                    self.add_step(action(place(*to), place(*from)));
                }
                if let (Fault::Cut { .. }, model::Place::Host(host)) = (fault, from) {
                    self.note_disruption(*host);
                }
                self.output
                    .assumed
                    .highlight("in both systems, a container behind a cut counts as serving", "");
            }
            Fault::KillTask { task } => self.kill_container(task, false),
            Fault::ByHand { task, .. } => self.kill_container(task, true),
            Fault::Slow { .. } | Fault::Loss { .. } | Fault::GossipLoss { .. } => {
                self.withhold_all("slow and lossy links")
            }
            Fault::Block { .. } | Fault::BlockPackets(_) | Fault::UnblockPackets(_) => {
                self.withhold_all("closed ports")
            }
            Fault::DiskFull { .. } | Fault::FreeDisk { .. } => self.withhold_all("full disks"),
            Fault::Readdress { .. } => self.withhold_all("new addresses of hosts"),
            Fault::Push { .. } => self.withhold_all("tags that are pushed again"),
            Fault::Registry { .. } => self.withhold_all("faults of registries"),
            Fault::SlowDisk { .. } => self.withhold_all("slow disks"),
            _ => self.withhold_all("this kind of fault"),
        }
    }

    /// Starts the nodes of those `hosts` that are down and still in the cluster.
    fn restart(&mut self, hosts: &[HostId]) {
        let is_member = |host: &HostId| self.nodes[node_of(*host).0].is_control_plane;
        let members = self.nodes.iter().filter(|node| node.is_control_plane && !node.joins_later).count();
        let lacks_quorum = 2 * self.down.iter().filter(|host| is_member(host)).count() >= members;
        if lacks_quorum && hosts.iter().any(is_member) {
            let remark = "the time that the control plane needs to start, which favours Kubernetes";
            self.output.left_out.highlight(remark, "");
        }
        for host in hosts {
            if self.has_autolock && self.nodes[node_of(*host).0].is_control_plane {
                self.withhold_all("managers that are locked after a restart");
            }
            if self.down.remove(host) && !self.left.contains(host) {
                self.add_step(Action::Start(node_of(*host)));
            }
            if self.never_up.remove(host) {
                self.add_step(Action::Kubectl(Command::Uncordon(node_of(*host))));
            }
        }
    }

    /// Translates what is wrong with an imported cluster from the start: nodes that are Down, and tasks that fail
    /// or wait.
    pub(super) fn translate_initial_faults(&mut self) {
        let state = &self.swarm.initial_state;
        self.stop(&Vec::from_iter(state.down.iter().copied()), Action::PowerOff);
        for host in &state.down {
            if !self.nodes[node_of(*host).0].is_cordoned {
                self.never_up.insert(*host);
                self.add_step(Action::Kubectl(Command::Cordon(node_of(*host))));
            }
            self.output
                .assumed
                .add("nodes that are Down from the start lose power at 0 s, and get no pods", "");
        }
        for name in state.failures.keys().chain(state.tasks.keys().map(|(name, _)| name)) {
            self.withhold_service("tasks that fail or wait from the start", name);
        }
    }

    /// Notes that the model lacks a `feature` which can affect any service, and withholds all figures.
    pub(super) fn withhold_all(&mut self, feature: &str) {
        self.output.left_out.add(feature, "");
        self.output.gaps.withhold_all(feature);
    }

    /// Notes that the model lacks a `feature` which decides the figures of `service`, and withholds these.
    pub(super) fn withhold_service(&mut self, feature: &str, service: &str) {
        self.output.left_out.add(feature, service);
        self.output.gaps.withhold(service, &format!("the model of Kubernetes lacks {feature}"));
    }

    /// The names of the services that have a container on `host` under Swarm just before now.
    fn services_on(&self, host: HostId) -> SortedSet<&String> {
        let census = &self.recording.census;
        let mut running = SortedMap::new();
        for record in self.recording.facts.iter().take_while(|record| record.time < self.now) {
            if let Fact::Container { task, host: container_host, event } = record.fact
                && container_host == host
            {
                if event == ContainerEvent::Started {
                    running.insert(task, census.task(task).and_then(|task| census.service(task.service?)));
                } else if matches!(event, ContainerEvent::Exited { .. } | ContainerEvent::Lost) {
                    running.remove(&task);
                }
            }
        }
        running.into_values().flatten().map(|service| &service.name).collect()
    }

    /// The node of Kubernetes whose services are now most like those of `host` under Swarm.
    fn counterpart(&self, host: HostId) -> kubernetes::NodeId {
        let services = self.services_on(host);
        let store =
            crate::run_kubernetes(&self.output.setup, self.recording.census.names().seed(), self.now).store;
        let is_manager = self.nodes[node_of(host).0].is_control_plane;
        let spares_majority = self.nodes.iter().filter(|node| node.is_control_plane).count() > 2;
        let candidates = store.nodes().filter(|(_, node)| spares_majority || !node.spec.is_control_plane);
        let best = candidates.max_by_key(|(id, node)| {
            let workloads: SortedSet<&String> =
                node.pods.iter().map(|pod| &store[store.owner(*pod)].spec.name).collect();
            let shared = workloads
                .intersection(&services)
                .filter(|name| !self.output.bound_to_node.contains(**name))
                .count();
            let others = workloads.difference(&services).count() + services.difference(&workloads).count();
            (
                shared,
                std::cmp::Reverse(others),
                node.spec.is_control_plane == is_manager,
                *id == node_of(host),
            )
        });
        best.map_or(node_of(host), |(id, _)| id)
    }

    /// Powers off the counterpart of `host`. That can be another node, because each system places replicas by its
    /// own rules.
    fn crash_counterpart(&mut self, host: HostId) {
        let node = self.counterpart(host);
        if node != node_of(host) {
            let name = &self.nodes[node.0].name;
            self.reason = format!("crash of {name}").into();
            for line in
                self.output.inputs.iter_mut().filter(|line| line.at == self.now && line.tone == Tone::Fault)
            {
                line.text +=
                    &on_one_line(&format!("; under Kubernetes {name}, whose services are the most alike"));
            }
        }
        self.output.disruptions.push((self.now, [node_of(host).0, node.0]));
        self.add_step(Action::PowerOff(node));
    }

    fn stop(&mut self, hosts: &[HostId], action: fn(kubernetes::NodeId) -> Action) {
        self.down.extend(hosts.iter().copied());
        for host in hosts {
            self.note_disruption(*host);
            self.add_step(action(node_of(*host)));
        }
    }

    /// The service and the pod that the name of a task stands for: `web.2` is the second active pod of `web`, and
    /// `agent.w1` the pod of `agent` on `w1`.
    fn victim(&self, task: &str) -> Option<(String, Victim)> {
        for (dot, _) in task.match_indices('.') {
            let service = &task[..dot];
            let replica = &task[dot + 1..];
            if !self.services.contains_key(service) {
                continue;
            }
            if let Some(host) = self.swarm.host(replica) {
                return Some((service.to_owned(), Victim::On(node_of(host))));
            }
            if let Some(Ok(slot)) = replica.split('.').next().map(str::parse::<usize>) {
                return Some((service.to_owned(), Victim::Nth(slot.saturating_sub(1))));
            }
        }
        None
    }

    /// Kills the container that stands for `task`. The model has no graceful stop from outside, so that is a kill too.
    pub(super) fn kill_container(&mut self, task: &str, is_graceful: bool) {
        let Some((service, victim)) = self.victim(task) else {
            return self.withhold_all("the end of a container that is not named like its task");
        };
        let Service { spec, template, .. } = &self.services[&service];
        if is_graceful && (spec.mode.is_job() || may_give_up(spec) || template.program.stop.is_none()) {
            self.withhold_service("stop signals from outside, and what a program makes of them", &service);
        } else if is_graceful {
            self.output.assumed.highlight("a container that is stopped by hand is killed", "");
        }
        self.add_step(Action::KillContainer(service, victim));
        if let Victim::Nth(_) = victim {
            self.output.assumed.add("the task in slot n is the nth active pod", "");
        }
    }
}
