//! Writes through Raft: clients change the swarm one after the other, and each change is one entry.
//!
//! The store has one lock, which is held for a whole round of consensus, so only one entry is in flight at a
//! time. A manager sends one message at a time to each of the others.
use std::net::Ipv4Addr;
use std::sync::Arc;

use sim_core::kernel::{SimDuration, SimTime};
use sim_core::model::command::{ClientWait, DockerCommand, ServiceCommand, ServiceCreate};
use sim_core::model::setup::{ClientCommand, HostSetup, Setup, Stimulus, SwarmPart, TimelineEntry};
use sim_core::model::{CommandId, HostId, ServiceSpec, ZoneId};
use sim_core::{NoObserver, Simulation};

/// Interval at which the benchmark checks whether all entries are committed.
const STEP: SimDuration = SimDuration::from_millis(100);

/// A cluster of managers, and the number of entries that it has to commit.
#[derive(Clone, Copy, Debug)]
pub struct RaftLoad {
    /// Number of managers.
    pub managers: u8,
    /// Number of entries.
    pub entries: u32,
    /// Whether disk writes take time.
    pub disks: bool,
}

/// The result of a load.
#[derive(Clone, Copy, Debug)]
pub struct Committed {
    /// Number of committed entries.
    pub entries: u64,
    /// Virtual time, as a number of round trips between two managers.
    pub round_trips: u64,
}

/// A cluster that is ready for its load.
pub struct RaftWrites {
    simulation: Simulation,
    load: RaftLoad,
    round_trip: SimDuration,
}

impl RaftWrites {
    /// A cluster in its state at start, with all clients queued.
    #[must_use]
    pub fn new(load: RaftLoad) -> Self {
        let mut setup = Setup { until: SimTime::from_secs(3_600), ..Setup::default() };
        setup.settings.bare_swarmkit = true;
        setup.zones.insert(ZoneId(0), "default".to_owned());
        for number in 0..load.managers {
            let address = Ipv4Addr::new(172, 31, 0, number + 1);
            let mut host = HostSetup::new(&format!("m{}", number + 1), ZoneId(0), address);
            host.part = SwarmPart::Manager;
            setup.hosts.insert(HostId(u32::from(number)), host);
        }
        if !load.disks {
            (setup.settings.persist_min, setup.settings.persist_max) = (SimDuration::ZERO, SimDuration::ZERO);
        }
        let commands = (0..load.entries).map(client).collect();
        let stimulus = Stimulus::Commands { host: None, commands };
        setup.timeline.push(TimelineEntry { at: SimTime::ZERO, stimulus });
        let round_trip = setup.settings.latency_same_zone.times(2);
        RaftWrites { simulation: Simulation::new(Arc::new(setup), 1), load, round_trip }
    }

    /// Runs all clients.
    ///
    /// # Panics
    /// If this takes more than a virtual hour.
    pub fn commit(&mut self) -> Committed {
        let before = self.simulation.view().commit_index();
        let services =
            |simulation: &Simulation| simulation.view().store().map_or(0, |store| store.services().count());
        while services(&self.simulation) < self.load.entries as usize {
            let next = self.simulation.now() + STEP;
            assert!(next < SimTime::from_secs(3_600), "{:?} takes more than an hour", self.load);
            self.simulation.run_until(next, &mut NoObserver);
        }
        let entries = self.simulation.view().commit_index() - before;
        let time = self.simulation.now().since(SimTime::ZERO);
        Committed { entries, round_trips: time.as_nanos() / self.round_trip.as_nanos() }
    }
}

/// A client that creates a service without tasks, which is one transaction.
fn client(number: u32) -> ClientCommand {
    let spec = ServiceSpec::replicated(&format!("s{number}"), "app", 0);
    let create = ServiceCreate { spec, networks: Vec::new(), wait: ClientWait::Detach, resolve_image: true };
    let command = DockerCommand::Service(ServiceCommand::Create(Box::new(create)));
    ClientCommand::new(CommandId(number), "service create", command)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn without_disks_an_entry_takes_two_round_trips_and_with_them_their_time_too() {
        for managers in [3, 5] {
            let run = |disks| RaftWrites::new(RaftLoad { managers, entries: 500, disks }).commit();
            let (bare, whole) = (run(false), run(true));
            assert!(bare.entries >= 500 && bare.entries < 520, "{bare:?}");
            // An entry leaves when the peers have acknowledged the previous commit, because a peer gets one
            // message at a time.
            let steps = STEP.as_nanos() / 400_000;
            assert!((bare.entries * 2..=bare.entries * 2 + steps).contains(&bare.round_trips), "{bare:?}");
            assert!(whole.round_trips > bare.round_trips * 2, "{whole:?}");
        }
    }
}
