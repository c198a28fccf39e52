//! What the lab shell needs of a cluster: addresses, waiting clients, and traffic and repairs as scenario files have them.
use std::net::{IpAddr, Ipv4Addr};
use std::sync::Arc;

use sim_core::model::setup::{ErrorRate, Stimulus, TimelineEntry, Traffic};
use sim_core::model::{CommandId, Fact, FailureDetail, Fault, HostId, Service, Setup, TrafficId};
use sim_core::progress::ServiceProgress;

use super::{Cluster, SimTime};
use crate::{ScenarioErrors, resolve};

impl Cluster {
    /// The host that has an address now.
    #[doc(hidden)]
    #[must_use]
    pub fn host_at(&self, address: IpAddr) -> Option<HostId> {
        let is_other = |other: &Ipv4Addr| IpAddr::V4(*other) == address;
        let mut hosts = self.simulation.view().setup().hosts.iter();
        let found = hosts.find(|(id, host)| {
            self.simulation.address_of(*id) == address || host.other_addresses.iter().any(is_other)
        });
        found.map(|(id, _)| id)
    }

    /// Lets the host of the next docker command take an address instead of its own. The command must name its host, and
    /// that must be in no swarm.
    #[doc(hidden)]
    pub fn adopt_address(&mut self, address: Ipv4Addr) {
        self.adopted_address = Some(address);
    }

    /// The waits for services of a command's client so far. The last one has no end if the client still waits.
    pub(crate) fn waits_of(&self, command: CommandId) -> Vec<ServiceProgress> {
        let seed = self.simulation.view().seed();
        self.recorder.clients().map(|clients| clients.waits_of(command, self.now(), seed)).unwrap_or_default()
    }

    /// Ends the latest fault like this one, and no other.
    pub(crate) fn end_fault(&mut self, fault: &Fault) {
        let setup = self.simulation.view().setup();
        let is_same = |entry: &TimelineEntry| entry.stimulus.fault() == Some(fault);
        let entry_index = setup.timeline.iter().rposition(is_same).expect("the fault has begun");
        if let Some(end) = Stimulus::end_of(entry_index, fault) {
            self.stimulate(end);
        }
    }

    /// The service that a name stands for: its own, or an alias on a network that it shares with the sender.
    pub(crate) fn service_called(&self, name: &str, sender: Option<&str>) -> Option<String> {
        if self.objects().services().any(|(_, service)| service.name == name) {
            return Some(name.to_owned());
        }
        let store = self.store()?;
        let sender_networks = &store.service_by_name(sender?)?.spec.task.networks;
        let has_alias = |service: &&Arc<Service>| {
            let mut shared =
                service.spec.task.networks.iter().filter(|attachment| {
                    sender_networks.iter().any(|other| other.network == attachment.network)
                });
            shared.any(|attachment| attachment.aliases.iter().any(|alias| alias == name))
        };
        store.services().find(has_alias).map(|service| service.spec.annotations.name.clone())
    }

    /// Reads a traffic source, as a timeline has it between the braces after `traffic:`, and starts nothing.
    pub(crate) fn read_traffic(&self, text: &str) -> Result<(Traffic, Setup), ScenarioErrors> {
        let setup = self.simulation.view().setup();
        resolve::traffic(text, setup, self.objects(), |name, sender| self.service_called(name, sender))
    }

    /// Starts a traffic source that is written as for [`Cluster::read_traffic`].
    pub(crate) fn start_traffic(&mut self, text: &str) -> Result<TrafficId, ScenarioErrors> {
        let (traffic, mut described) = self.read_traffic(text)?;
        let url = described.urls.remove(&traffic.name);
        let network = described.client_networks.remove(&traffic.name);
        self.simulation.describe_traffic(&traffic.name, url, network);
        Ok(self.traffic(traffic))
    }

    /// The HTTP status of the error with which a program or a proxy has answered a request of a source since a time.
    pub(crate) fn error_status(&self, traffic: TrafficId, since: SimTime, is_proxy: bool) -> Option<u16> {
        for record in self.facts_since(since) {
            let Fact::RequestsFailed(failed) = &record.fact else { continue };
            if failed.traffic != traffic {
                continue;
            }
            if failed.detail() == Some(FailureDetail::ErrorResponse) {
                return Some(ErrorRate::STATUS);
            }
            return if is_proxy { self.recording().proxy_failure(record.id)?.status } else { None };
        }
        None
    }
}
