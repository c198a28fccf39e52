//! Hosts whose tasks differ only in their names. If the loss or the drain of one does no harm, the others are not tried.
use sim_core::kernel::{SortIndirect, SortedMap};
use sim_core::model::{Availability, Labels};

use super::Trials;
use super::events::{Event, Kind};
use super::harm::Case;
use super::model::Model;

impl Trials<'_> {
    /// Tries events, and returns their cases. Of those that hit equivalent hosts, the first is tried before the others, and
    /// stands for them if it is harmless.
    pub(super) fn add_unless_equivalent(&mut self, events: Vec<Event>) -> Vec<Case> {
        let host_kinds = HostKinds::of(self.model);
        let mut firsts = Vec::new();
        let mut kinds_of_firsts = Vec::new();
        let mut followers = Vec::new();
        for event in events {
            let kind = host_kinds.kind(&event);
            match kinds_of_firsts.iter().position(|known| kind.is_some() && *known == kind) {
                Some(position) => followers.push((self.events.len() + position, event)),
                None => {
                    kinds_of_firsts.push(kind);
                    firsts.push(event);
                }
            }
        }
        let mut cases = self.add(firsts);
        let mut doubtful = Vec::new();
        for (first, event) in followers {
            if self.outcomes[first].is_refused || cases.iter().any(|case| case.event == first) {
                doubtful.push(event);
            } else {
                self.events[first].alike.extend(event.all_hosts().cloned());
            }
        }
        cases.extend(self.add(doubtful));
        cases
    }
}

/// What the effect of losing a host depends on, as far as it is not the name of anything.
#[derive(PartialEq)]
struct HostKind<'a> {
    event: Kind,
    is_leader: bool,
    is_manager: bool,
    availability: Availability,
    labels: &'a Labels,
    /// The kind of each of its tasks, in order, as an index into the kinds of all services.
    tasks: Vec<usize>,
}

/// Tells which events hit equivalent hosts.
struct HostKinds<'a> {
    model: &'a Model,
    tasks: SortedMap<&'a str, Vec<usize>>,
}

impl<'a> HostKinds<'a> {
    fn of(model: &'a Model) -> Self {
        let mut kinds = Vec::new();
        let mut tasks: SortedMap<&str, Vec<usize>> = SortedMap::new();
        for service in model.services.values() {
            let task = &service.spec.task;
            // A service with users, data or reservations is a kind of its own.
            let is_plain = !service.has_users && !service.has_data && !service.reserves();
            let own = (!is_plain).then_some(service.id);
            for on_host in service.hosts.chunk_by(|left, right| left == right) {
                let shape = (service.is_judged, service.spec.mode, service.hosts.len(), on_host.len());
                let kind = (own, shape, &task.placement, task.restart);
                let index = kinds.iter().position(|known| *known == kind).unwrap_or(kinds.len());
                if index == kinds.len() {
                    kinds.push(kind);
                }
                tasks.entry(&on_host[0]).or_default().push(index);
            }
        }
        tasks.values_mut().for_each(|kinds| kinds.sort_indirect());
        HostKinds { model, tasks }
    }

    /// The kind of the host that an event hits. None unless it hits a single one.
    fn kind(&self, event: &Event) -> Option<HostKind<'a>> {
        let host =
            self.model.hosts.iter().find(|host| event.hits_one_host() && event.hosts[0] == host.name)?;
        Some(HostKind {
            event: event.kind,
            is_leader: self.model.leader.as_ref() == Some(&host.name),
            is_manager: host.is_manager,
            availability: host.availability,
            labels: &host.labels,
            tasks: self.tasks.get(host.name.as_str()).cloned().unwrap_or_default(),
        })
    }
}
