//! Observes a run: computes metrics, and keeps the facts on request.
//!
//! A run with ten thousand tasks has a million facts, and most tests need none of them. Reports that print
//! facts or follow causes must request them before the run.
pub mod counterfactuals;
mod forgetting;
mod lookups;
pub mod measures;
mod networks;
pub mod quotations;
mod reachability;
mod repetitions;
pub mod restart_loops;
mod sampler;
mod specs;

use std::sync::Arc;

use self::quotations::as_displayed;
use self::reachability::ReachabilityHistory;
use crate::cluster::View;
use crate::kernel::{BitSet, SimTime};
use crate::metrics::{
    Label, Measurement, Metrics, ObjectIndex, Origins, ReachabilityChange, Repetitions, Totals,
};
use crate::model::details::CommandDetails;
use crate::model::{BackendEvent, CommandId, Fact, FactId, FactRecord, ServiceId, Setup};
use crate::progress::{Clients, ServiceProgress};
use crate::run::{Observer, Simulation};
use crate::traffic::Tally;
use crate::volumes::Volumes;
pub use specs::{Existence, SpecHistory};

/// From this length on, the list of facts grows in larger steps, because it is moved each time. Memory that is not yet
/// used costs nothing.
const LONG_LIST: usize = 1 << 16;

/// Whether a recorder keeps the facts of a run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Keep {
    /// Facts are only counted.
    #[default]
    Nothing,
    /// All facts are kept.
    Facts,
}

/// Observes a run from its start.
#[derive(Clone, Debug)]
pub struct Recorder {
    metrics: Metrics,
    keep: Keep,
    facts: Vec<FactRecord>,
    /// The kept facts about backends, if those that follow from them are left out.
    backends: Option<BitSet>,
    repetitions: Repetitions,
    specs: SpecHistory,
    /// Empty unless facts are kept.
    reachability: ReachabilityHistory,
    /// Empty unless facts are kept.
    networks: networks::NetworkHistory,
    /// Waiting clients, if facts are kept or [`Recorder::follow_clients`] was called.
    clients: Option<Clients>,
    /// The time series, if they were asked for.
    sampler: Option<Box<sampler::Sampler>>,
    /// Messages that were delivered before the first fact.
    at_start: Option<u64>,
}

/// The results of a finished run.
#[derive(Clone, Debug)]
pub struct Recording {
    /// The kept facts in order. The lines of commands are masked.
    pub facts: Vec<FactRecord>,
    /// The specs of all services over time, if facts were kept.
    #[doc(hidden)]
    pub specs: SpecHistory,
    /// The progress that waiting clients showed, by command and then in order, if facts were kept.
    #[doc(hidden)]
    pub progress: Vec<ServiceProgress>,
    /// All objects, after the last fact.
    pub census: ObjectIndex,
    /// The fault that each fact leads back to.
    #[doc(hidden)]
    pub origins: Origins,
    /// The values of all metrics.
    pub measurements: Vec<Measurement>,
    /// Outcome of the requests of each source of traffic, in id order.
    pub tallies: Vec<Tally>,
    /// When the run ended.
    pub ended: SimTime,
    /// The set-up of the run, with all that was added to it.
    #[doc(hidden)]
    pub setup: Arc<Setup>,
    /// The numbers of the facts that are details. They are few, and reports look for them often.
    pub details: Vec<FactId>,
}

impl Recorder {
    /// Creates a recorder for a run that has not started.
    #[must_use]
    pub fn new(simulation: &Simulation, keep: Keep) -> Self {
        let view = simulation.view();
        let objects = ObjectIndex::new(view.setup(), view.seed());
        let clients = (keep != Keep::Nothing).then(|| Clients::new(view.setup()));
        Recorder {
            metrics: Metrics::new(objects),
            keep,
            facts: Vec::new(),
            backends: None,
            repetitions: Repetitions::default(),
            specs: SpecHistory::default(),
            reachability: ReachabilityHistory::default(),
            networks: networks::NetworkHistory::default(),
            clients,
            sampler: None,
            at_start: None,
        }
    }

    /// All objects, after the last fact.
    #[must_use]
    pub fn objects(&self) -> &ObjectIndex {
        self.metrics.objects()
    }

    /// Takes over the images of a set-up after [`Simulation::describe_images`].
    #[doc(hidden)]
    pub fn use_images(&mut self, setup: &Setup) {
        self.metrics.use_images(setup);
    }

    /// Follows waiting clients even if no facts are kept. Call this before the run.
    pub fn follow_clients(&mut self, simulation: &Simulation) {
        self.clients.get_or_insert_with(|| Clients::new(simulation.view().setup()));
    }

    /// From now on, does not keep the facts that a node learned of a backend from another one. A large cluster has one
    /// for each node and replica. No other fact follows from them, and the texts of reports do not mention them.
    pub fn omit_learned_backends(&mut self) {
        self.backends.get_or_insert_default();
    }

    /// The waiting clients, if they are followed.
    #[must_use]
    pub fn clients(&self) -> Option<&Clients> {
        self.clients.as_ref()
    }

    /// Runs all client polls up to `now`, whose facts must all have been recorded. True if a client has finished.
    pub fn clients_look(&mut self, now: SimTime, view: View<'_>) -> bool {
        self.clients.as_mut().is_some_and(|clients| clients.instant_over(now, view))
    }

    /// Follows the shown swarm from now on if it has a leader. Managers without a leader may still be reading
    /// their state from disk.
    fn look_for_swarm(&mut self, record: &FactRecord, view: View<'_>) {
        let shown = view.log().zip(view.store()).filter(|_| view.leader().is_some());
        self.metrics.advance(record.time);
        self.metrics.set_leader(shown.and(view.leader()), record);
        let Some((log, store)) = shown else { return };
        let is_another = self.objects().log().is_some_and(|before| before != log);
        self.metrics.show(log, store);
        if is_another {
            self.specs.follow(record.time, store);
            self.metrics.review_obstacles(record.time);
        }
    }

    /// The kept facts so far.
    #[must_use]
    pub fn facts(&self) -> &[FactRecord] {
        &self.facts
    }

    /// Keeps a fact if it is asked for.
    fn keep(&mut self, record: &FactRecord) {
        if let (Some(backends), Fact::Backends { event, .. }) = (&mut self.backends, &record.fact) {
            // What a node learns from another one follows from what that one has recorded about the same backend.
            if *event == BackendEvent::Added && backends.contains(record.cause.0 as usize) {
                return;
            }
            backends.insert(record.id.0 as usize);
        }
        let count = self.facts.len();
        if count == self.facts.capacity() && count >= LONG_LIST {
            // If there is not that much memory, the list grows as usual.
            self.facts.try_reserve(15 * count).unwrap_or_default();
        }
        self.facts.push(as_displayed(record).into_owned());
    }

    /// Ends the recording after the run.
    #[must_use]
    pub fn finish(mut self, simulation: &Simulation) -> Recording {
        self.metrics.set_volumes(simulation.volumes());
        let view = simulation.view();
        if self.keep != Keep::Nothing {
            self.networks.sample(view);
        }
        let tallies: Vec<Tally> = view.tallies().map(|(_, tally)| tally.clone()).collect();
        let gained = Totals {
            entries: simulation.committed_entries(),
            messages: view.messages().saturating_sub(self.at_start.unwrap_or_default()),
            tallies: &tallies,
        };
        let ended = simulation.now();
        let impact_details = self.impact_details(ended, view);
        let seed = view.seed();
        let progress = self.clients.map(|clients| clients.finish(ended, seed)).unwrap_or_default();
        self.metrics.finish(ended, view);
        let measurements = self.metrics.read(ended, gained);
        let (mut objects, origins) = self.metrics.into_parts();
        objects.impact_details = impact_details;
        objects.series =
            self.sampler.map(|sampler| sampler.finish(ended, &objects, &measurements, view).into());
        objects.command_details = view.all_command_details().clone();
        objects.reachability = self.reachability.changes;
        objects.allocated_networks = self.networks.allocated;
        objects.repetitions = self.repetitions;
        objects.request_reasons = view.request_reasons().into();
        let details =
            self.facts.iter().filter(|record| record.fact.is_detail()).map(|record| record.id).collect();
        Recording {
            setup: Arc::clone(view.shared_setup()),
            details,
            facts: self.facts,
            specs: self.specs,
            progress,
            census: objects,
            origins,
            measurements,
            tallies,
            ended,
        }
    }
}

impl Recording {
    /// The fact with this id, if it was kept.
    #[must_use]
    pub fn fact(&self, id: FactId) -> Option<&FactRecord> {
        Some(&self.facts[self.place(id)?])
    }

    /// The networks that have got their subnets, including those that were removed. Empty if no facts were kept.
    #[doc(hidden)]
    #[must_use]
    pub fn allocated_networks(&self) -> &[crate::metrics::AllocatedNetwork] {
        &self.census.allocated_networks
    }

    /// The volumes at the end, and all that has happened to the data in them.
    #[must_use]
    pub fn volumes(&self) -> &Volumes {
        &self.census.volumes
    }

    /// The errors, changes and log lines of a command. Empty if it has not been answered.
    #[must_use]
    pub fn command_details(&self, command: CommandId) -> &CommandDetails {
        self.census.command_details.get(command)
    }

    /// The value of a metric of a service that has no other label. [`keys`](crate::metrics::keys) has the names.
    #[must_use]
    pub fn measurement(&self, metric: &str, service: ServiceId) -> Option<&Measurement> {
        let mut measurements = self.measurements.iter();
        measurements.find(|found| found.labels == [Label::Service(service)] && found.kind().name == metric)
    }

    /// When managers turned `Unreachable` and `Reachable` again, in order. Empty if no facts were kept.
    #[doc(hidden)]
    #[must_use]
    pub fn reachability_changes(&self) -> &[ReachabilityChange] {
        &self.census.reachability
    }

    /// The index of a fact among those that were kept.
    #[must_use]
    pub fn place(&self, id: FactId) -> Option<usize> {
        place(&self.facts, id)
    }

    /// Returns a check for facts that the swarm shown at the end never had, because another swarm recorded
    /// them after the two had split.
    pub fn recorded_after_log_fork(&self) -> impl Fn(&FactRecord) -> bool + use<> {
        let log = self.census.log();
        let mut places = self.facts.iter().filter_map(|record| record.commit);
        let first = places.find(|place| Some(place.log) == log);
        move |record| {
            let places = record.commit.zip(first);
            places.is_some_and(|(place, first)| place.log != first.log && place.index >= first.index)
        }
    }

    /// The causes of a fact, nearest first, without the start of the run.
    pub fn causes(&self, id: FactId) -> impl Iterator<Item = &FactRecord> {
        let cause_of =
            |record: &&FactRecord| (record.cause != record.id).then(|| self.fact(record.cause)).flatten();
        std::iter::successors(self.fact(id), cause_of).skip(1).filter(|record| record.id.0 > 0)
    }
}

impl Observer for Recorder {
    fn fact(&mut self, record: &FactRecord, view: View<'_>) {
        self.at_start.get_or_insert_with(|| view.messages());
        if let Fact::Backends { .. } = record.fact {
            // Neither metrics nor clients are about load balancers, whose changes are by far the most facts in a large
            // cluster.
            self.metrics.trace_back(record);
            if self.keep != Keep::Nothing {
                self.keep(record);
            }
            return;
        }
        self.metrics.read_notices(record.time, view);
        if record.fact.is_detail() {
            // It changes no object, and no client sees it.
            self.metrics.detail(record);
            if self.keep != Keep::Nothing {
                self.keep(record);
            }
            return;
        }

        let fault = record.fact.fault().and_then(|_| view.faults().get(record.id));
        if let Some(fault) = fault {
            self.metrics.add_fault(fault);
        }
        if fault.is_some() || may_change_swarm(&record.fact) {
            self.look_for_swarm(record, view);
        }
        // The set-up lists what was added during the run; names from the start are known.
        if let Fact::Command { command, .. } = record.fact
            && let Some(added) = view.command(command)
        {
            self.metrics.names_mut().add_command(command, added);
        } else if let Fact::Traffic { .. } = record.fact {
            self.metrics.names_mut().add_traffic(&view.setup().traffic);
        }
        let store = || record.commit.map_or_else(|| view.store(), |place| view.store_of(place.log));
        self.metrics.fact(record, store);
        if let Some(sampler) = &mut self.sampler {
            sampler.fact(record, self.metrics.objects(), &store);
        }
        if let Some(fault) = fault {
            for host in fault.kind.hosts() {
                self.metrics.set_frozen(*host, view.is_frozen(*host), fault);
            }
        }
        if let Some(clients) = &mut self.clients {
            clients.fact(record, view);
        }
        if self.keep != Keep::Nothing {
            if !self.objects().is_elsewhere(record) {
                self.specs.learn(record, store);
                self.networks.learn(record);
            }
            self.keep(record);
        }
    }

    fn instant_over(&mut self, time: SimTime, view: View<'_>) {
        if let Some(sampler) = &mut self.sampler {
            sampler.instant_over(self.metrics.objects());
        }
        self.metrics.catch_up(time, view);
        self.metrics.instant_over(time);
        self.clients_look(time, view);
        self.silent_instant_over(time, view);
    }

    fn step_over(&mut self, time: SimTime, view: View<'_>) {
        if let Some(sampler) = &mut self.sampler {
            sampler.sample_until(time, self.metrics.objects(), view);
        }
    }

    fn silent_instant_over(&mut self, time: SimTime, view: View<'_>) {
        if self.keep != Keep::Nothing {
            self.reachability.sample(time, view);
            self.networks.sample(view);
        }
    }
}

/// The index of a fact in a list that may lack some.
fn place(facts: &[FactRecord], id: FactId) -> Option<usize> {
    let usual = usize::try_from(id.0).ok()?;
    match facts.get(usual) {
        Some(record) if record.id == id => Some(usual),
        Some(_) | None => facts.binary_search_by_key(&id, |record| record.id).ok(),
    }
}

/// True if another swarm may be shown after a fact: a manager has gained or lost the leadership, or is gone.
fn may_change_swarm(fact: &Fact) -> bool {
    matches!(fact, Fact::Start | Fact::Leadership { .. } | Fact::Manager { .. })
}
