//! Nodes without an address on an ingress network that was created anew (spec networking 3.6).
//!
//! No fact records the address. A node gets it with its next event, so it certainly has none until then.

use sim_core::Recording;
use sim_core::kernel::{SimTime, SortedMap};
use sim_core::model::{
    Fact, FactId, FactRecord, Failure, HostId, NetworkId, PublishMode, RequestsFailed, Subject,
};
use sim_core::record::Existence;

use crate::analysis::updates::origin_of;

/// An ingress network that has replaced another one.
struct Replacement {
    /// The command that has created it, and when.
    origin: FactId,
    since: SimTime,
    /// When all nodes may have got their address, or the network was removed.
    over: Option<SimTime>,
    /// When each host may have got its address.
    first_events: SortedMap<HostId, SimTime>,
}

/// All replacements of the ingress network in a run.
pub(crate) struct NewIngress<'a> {
    recording: &'a Recording,
    replacements: Vec<Replacement>,
}

impl<'a> NewIngress<'a> {
    pub(crate) fn of(recording: &'a Recording) -> Self {
        let networks = recording.allocated_networks().iter().map(|allocated| &allocated.network);
        let ingress: Vec<NetworkId> =
            networks.filter(|network| network.spec.ingress).map(|network| network.id).collect();
        let mut replacements = Vec::<Replacement>::new();
        let mut was_removed = false;
        for record in
            recording.facts.iter().filter(|record| !record.fact.is_detail()).take_while(|_| ingress.len() > 1)
        {
            // True for the creation of an ingress network, and false for a removal.
            let change = if let Fact::Network { network, created } = record.fact {
                ingress.contains(&network).then_some(created)
            } else {
                None
            };
            was_removed |= change == Some(false);
            if let Some(last) = replacements.last_mut().filter(|last| last.over.is_none()) {
                if change.is_some() || matches!(record.fact, Fact::Leadership { .. }) {
                    last.over = Some(record.time);
                } else if let Some(host) = host_of(record, recording) {
                    let first_event = last.first_events.entry(host).or_insert(record.time);
                    // Before it joins, a host refuses requests for another reason.
                    if matches!(record.fact, Fact::NodeCreated { .. }) {
                        *first_event = last.since;
                    }
                }
            }
            if was_removed
                && change == Some(true)
                && let Some(origin) = origin_of(recording, record.id)
            {
                replacements.push(Replacement {
                    origin,
                    since: record.time,
                    over: None,
                    first_events: SortedMap::new(),
                });
            }
        }
        NewIngress { recording, replacements }
    }

    /// The creation of the ingress network, if these requests were refused by a node that had no address on it.
    pub(crate) fn cause_of(&self, failed: &RequestsFailed) -> Option<FactId> {
        let objects = &self.recording.census;
        let sent = failed.first_sent;
        let last = self.replacements.iter().rfind(|replacement| replacement.since <= sent)?;
        let entry =
            failed.entry.filter(|_| failed.failure == Failure::PortClosed && failed.detail().is_none())?;
        let service = objects.names().traffic_service(failed.via.unwrap_or(failed.traffic));
        let Existence::Present(spec) = self.recording.specs.at(service, sent) else { return None };
        let modes: Vec<PublishMode> =
            spec.endpoint.iter().flat_map(|endpoint| &endpoint.ports).map(|port| port.publish_mode).collect();
        let uses_mesh = !modes.is_empty() && !modes.contains(&PublishMode::Host);
        let is_member = objects.nodes().any(|(_, node)| node.host == entry && !node.removed);
        let lasts = last.over.iter().chain(last.first_events.get(&entry)).all(|end| sent < *end);
        (uses_mesh && is_member && lasts).then_some(last.origin)
    }
}

/// The host whose node, or one of whose tasks, a fact is about.
fn host_of(record: &FactRecord, recording: &Recording) -> Option<HostId> {
    let objects = &recording.census;
    let node = match record.fact.subject() {
        Subject::Host(host) => return Some(host),
        Subject::Node(node) => node,
        Subject::Task(task) => objects.task(task)?.node?,
        Subject::Run
        | Subject::Service(_)
        | Subject::Network(_)
        | Subject::Command(_)
        | Subject::Traffic(_) => return None,
    };
    Some(objects.node(node)?.host)
}
