//! Faults of hosts, links and containers.
use kubernetes::setup::{Action, Place, Victim};
use sim_core::model::{self, ExtendedFault, Fault, HostId};

use super::Translator;
use super::nodes::node_of;

const FIREWALLS: &str = "closed ports, because Kubernetes uses others";

fn place(place: model::Place) -> Place {
    match place {
        model::Place::Host(host) => Place::Node(node_of(host)),
        model::Place::Zone(zone) => Place::Site(zone.0),
    }
}

impl Translator<'_> {
    pub(super) fn fault(&mut self, fault: &Fault) {
        self.reason = self.recording.census.names().fault(fault).into();
        match fault {
            Fault::Crash { hosts } => self.stop(hosts, Action::PowerOff),
            Fault::LoseDisk { hosts } => {
                self.stop(hosts, Action::PowerOff);
                self.left.extend(hosts);
            }
            Fault::Kill { hosts, .. } | Fault::Stop { hosts } => {
                self.stop(hosts, Action::StopKubelet);
                let remark = "an engine that ends is a kubelet that ends, with its member of the control plane, while containers run on";
                self.done.assumed.add(remark, "");
            }
            Fault::Restart { hosts } => {
                for host in hosts {
                    if self.down.remove(host) && !self.left.contains(host) {
                        self.step(Action::Start(node_of(*host)));
                    }
                }
            }
            Fault::Freeze { hosts } => {
                hosts.iter().for_each(|host| self.step(Action::Freeze(node_of(*host))))
            }
            Fault::Thaw { hosts } => hosts.iter().for_each(|host| self.step(Action::Thaw(node_of(*host)))),
            Fault::Cut { from, to, one_way } | Fault::Heal { from, to, one_way } => {
                let action = if fault.is_repair() { Action::Heal } else { Action::Cut };
                self.step(action(place(*from), place(*to)));
                if !one_way {
                    self.step(action(place(*to), place(*from)));
                }
                self.done.assumed.add("in both systems, a container behind a cut counts as serving", "");
            }
            Fault::KillTask { task } => self.kill_container(task),
            Fault::ByHand { task, .. } => {
                self.kill_container(task);
                self.done.assumed.add("a container that is stopped by hand is killed", "");
            }
            Fault::Slow { .. } | Fault::Loss { .. } | Fault::GossipLoss { .. } => {
                self.no_fault("slow and lossy links")
            }
            Fault::Block { .. } => self.no_fault(FIREWALLS),
            Fault::Readdress { .. } => self.no_fault("new addresses of hosts"),
            Fault::Push { .. } => self.no_fault("tags that are pushed again"),
            Fault::Registry { .. } => self.no_fault("faults of registries"),
            Fault::SlowDisk { .. } => self.no_fault("slow disks"),
        }
    }

    pub(super) fn extended_fault(&mut self, fault: &ExtendedFault) {
        self.no_fault(if fault.hosts().is_empty() { FIREWALLS } else { "full disks" });
    }

    fn no_fault(&mut self, what: &str) {
        self.done.left_out.add(what, "");
        self.done.misses_faults = true;
    }

    fn stop(&mut self, hosts: &[HostId], action: fn(kubernetes::NodeId) -> Action) {
        self.down.extend(hosts);
        hosts.iter().for_each(|host| self.step(action(node_of(*host))));
    }

    /// `web.2` is the second active pod of `web`, and `agent.w1` the pod of `agent` on `w1`.
    pub(super) fn kill_container(&mut self, task: &str) {
        let victim = |(dot, _): (usize, &str)| {
            let (service, replica) = (&task[..dot], &task[dot + 1..]);
            let on_host = self.swarm.host(replica).map(|host| Victim::On(node_of(host)));
            let slot = || replica.split('.').next()?.parse::<usize>().ok()?.checked_sub(1).map(Victim::Nth);
            Some((service.to_owned(), on_host.or_else(slot).filter(|_| self.services.contains_key(service))?))
        };
        match task.match_indices('.').find_map(victim) {
            Some((service, victim)) => {
                self.step(Action::KillContainer(service, victim));
                if let Victim::Nth(_) = victim {
                    self.done.assumed.add("the task in slot n is the nth active pod", "");
                }
            }
            None => self.no_fault("the end of a container that is not named like its task"),
        }
    }
}
