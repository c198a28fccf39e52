//! The main loop, which connects the event queue, the cluster and the observers.
mod hosts;
mod measuring;
pub mod messages;
mod shortcuts;
mod stepping;

use std::sync::Arc;

pub use self::hosts::HostState;
use crate::cluster::engine_api::engine_document;
use crate::cluster::{EngineQuery, EngineRefusal, EngineView, SimulatedCluster, View};
use crate::inject;
use crate::invariants::Checks;
pub use crate::invariants::Violation;
use crate::kernel::{Digest, Shared, SimDuration, SimTime, StateDigest};
use crate::model::details::CommandDetails;
use crate::model::setup::{ClientNetwork, RequestUrl, Setup, Stimulus, TimelineEntry, Traffic};
use crate::model::{CommandId, ExplainRequest, Explanation, FactRecord, HostId, TrafficId};
use crate::policy::{PolicyExplanation, SharedPolicy};
use crate::protocol::{Effects, Event};
use crate::volumes::Volumes;

/// Observes a run between events. A run has the same hash with and without observers.
pub trait Observer {
    /// Called for each fact.
    fn fact(&mut self, record: &FactRecord, view: View<'_>);

    /// Called at the end of each instant in which facts were recorded.
    fn instant_over(&mut self, time: SimTime, view: View<'_>);

    /// Called at the end of an instant without facts in which a manager lost or regained its connection to another one,
    /// and of all other instants without facts if [`Observer::needs_every_instant`] says so.
    fn silent_instant_over(&mut self, _time: SimTime, _view: View<'_>) {}

    /// Called before the clock moves to `time`, if that ends a step of the time series.
    fn step_over(&mut self, _time: SimTime, _view: View<'_>) {}

    /// True if it has to see every instant at which anything happens, even to a single request, which makes the run
    /// slower. Asked once for each call that continues the run.
    fn needs_every_instant(&self) -> bool {
        false
    }
}

/// Ignores everything.
#[derive(Clone, Copy, Debug, Default)]
pub struct NoObserver;

impl Observer for NoObserver {
    fn fact(&mut self, _record: &FactRecord, _view: View<'_>) {}

    fn instant_over(&mut self, _time: SimTime, _view: View<'_>) {}
}

/// A run, which can be continued step by step. A clone continues like the original, and shares its memory.
#[derive(Clone)]
pub struct Simulation {
    pub(crate) cluster: SimulatedCluster,
    effects: Effects,
    facts: Vec<FactRecord>,
    events: u64,
    eventful: bool,
    /// The number of changes without a fact that the observer has seen.
    silent_changes_seen: u64,
    shows_every_instant: bool,
    pub(crate) checks: Option<Checks>,
    next_sweep: SimTime,
    /// The step of the time series, or zero if none are recorded.
    series_step: SimDuration,
    /// When their current step ends.
    step_end: SimTime,
}

impl Simulation {
    /// The cluster at time zero, with the timeline of the set-up in the queue.
    #[doc(hidden)]
    #[must_use]
    pub fn new(setup: Arc<Setup>, seed: u64) -> Self {
        Self::with_policy(setup, seed, None)
    }

    /// The cluster at time zero, with a placement policy that the scheduler of every leader uses instead of the
    /// set-up's strategy.
    #[doc(hidden)]
    #[must_use]
    pub fn with_policy(setup: Arc<Setup>, seed: u64, policy: Option<SharedPolicy>) -> Self {
        let mut effects = Effects::new();
        effects.policy = policy;
        effects.explanations.notices = crate::model::notice::Notices::kept();
        effects.infrastructure = crate::protocol::Infrastructure::of(&setup);
        let mut cluster = SimulatedCluster::new(Arc::clone(&setup), seed, &mut effects);
        for (place, TimelineEntry { at, .. }) in setup.timeline.iter().enumerate() {
            let place = u32::try_from(place).expect("a timeline has fewer than four billion entries");
            cluster.awaited.insert((*at, place));
            effects.queue.push(*at, Event::Stimulus(place));
        }
        Simulation {
            cluster,
            effects,
            facts: Vec::new(),
            events: 0,
            eventful: false,
            silent_changes_seen: 0,
            shows_every_instant: false,
            checks: None,
            next_sweep: SimTime::ZERO,
            series_step: SimDuration::ZERO,
            step_end: SimTime::FAR_FUTURE,
        }
    }

    /// Expects sources of requests that are added during the run. Call this before the run.
    pub fn expect_traffic(&mut self) {
        self.cluster.traffic.open();
    }

    /// Checks all invariants from now on. If the run has begun, those of scheduling start with the next leader.
    pub fn check_invariants(&mut self) {
        let mut checks = Checks::new(&self.cluster, &self.effects);
        if self.events == 0 {
            checks.scheduling.follow_first_leader(&self.cluster);
        }
        self.checks = Some(checks);
        self.effects.loop_log = Some(Vec::new());
    }

    /// How often each invariant of scheduling and each exception has applied. None if the run is not checked.
    #[doc(hidden)]
    #[must_use]
    pub fn invariant_coverage(&self) -> Option<crate::invariants::Coverage> {
        self.checks.as_ref().map(|checks| checks.scheduling.coverage())
    }

    /// The invariants that were broken so far; empty if they are not checked.
    #[must_use]
    pub fn violations(&self) -> &[Violation] {
        self.checks.as_ref().map_or(&[], Checks::violations)
    }

    /// Explains the scheduler's decisions about these tasks from now on. This does not affect any hash.
    pub fn explain(&mut self, request: ExplainRequest) {
        self.effects.explanations.request(request);
    }

    /// Explains all decisions of the scheduler from now on, which takes memory for each pair of task and node.
    pub fn explain_all(&mut self) {
        self.effects.explanations.request_all();
    }

    /// The images that hosts and clients have asked for so far.
    #[doc(hidden)]
    #[must_use]
    pub fn image_usage(&self) -> &crate::protocol::usage::ImageUsage {
        &self.effects.image_usage
    }

    /// All explanations so far, unless a placement policy decides.
    #[must_use]
    pub fn explanations(&self) -> &[Explanation] {
        self.effects.explanations.given()
    }

    /// All explanations so far, if a placement policy decides.
    #[must_use]
    pub fn policy_explanations(&self) -> &[PolicyExplanation] {
        self.effects.explanations.given_of_policy()
    }

    /// The current virtual time.
    #[must_use]
    pub fn now(&self) -> SimTime {
        self.effects.now()
    }

    /// Number of events handled, without traffic and without gossip that changed nothing.
    #[must_use]
    pub fn events(&self) -> u64 {
        self.events
    }

    /// Read access to the cluster.
    #[must_use]
    pub fn view(&self) -> View<'_> {
        View::of_observer(&self.cluster, &self.effects)
    }

    /// The ledger of volumes, which a recording keeps.
    pub(crate) fn volumes(&self) -> Shared<Volumes> {
        self.effects.volumes.clone()
    }

    /// What the engine of a host answers to a client that speaks the Engine API, as JSON. Nothing changes, and no time
    /// passes. All times in the answer are later by `later`, for clients that compare them with their own clock.
    ///
    /// # Errors
    /// What the engine says instead.
    #[doc(hidden)]
    pub fn engine_answer(
        &self,
        host: HostId,
        query: &EngineQuery,
        later: SimDuration,
    ) -> Result<String, EngineRefusal> {
        engine_document(self.engine(host)?, query, later).map(|document| document.compact())
    }

    /// What the engine of a host knows now, as values.
    ///
    /// # Errors
    /// Status 503 if the engine is down or does not respond.
    #[doc(hidden)]
    pub fn engine(&self, host: HostId) -> Result<EngineView<'_>, EngineRefusal> {
        EngineView::new(&self.cluster, host, &self.effects)
    }

    /// From now on, keeps the latest events of the engines for [`EngineView::events`]. The run does not change.
    pub fn keep_engine_events(&mut self) {
        self.effects.history.events.get_or_insert_default();
    }

    /// Captures what the page shows beside the facts: Raft's messages, timers and logs, links, and the ways of requests.
    /// It also keeps a [`View::journal`]. Call this before the run. No hash changes.
    pub fn start_capture(&mut self) {
        self.cluster.start_capture(&mut self.effects);
        self.effects.explanations.journal.get_or_insert_default();
    }

    /// Hash over all facts so far.
    #[must_use]
    pub fn trace_hash(&self) -> u64 {
        self.effects.history.trace().hash()
    }

    /// Number of facts so far.
    #[must_use]
    pub fn fact_count(&self) -> u64 {
        self.effects.history.trace().count()
    }

    /// Number of facts so far, and of changes in the reachability of managers, which no fact records.
    #[must_use]
    pub fn change_count(&self) -> u64 {
        self.fact_count() + self.effects.history.silent_changes
    }

    /// Entries that managers have committed to their Raft logs since the start.
    #[must_use]
    pub fn committed_entries(&self) -> u64 {
        self.effects.history.committed()
    }

    /// Hash over the state of all components.
    #[must_use]
    pub fn state_hash(&self) -> u64 {
        let mut digest = Digest::new();
        digest.time(self.effects.now());
        self.cluster.digest(&mut digest);
        self.effects.volumes.digest(&mut digest);
        digest.finish()
    }

    /// Handles all events up to and including `end`, and advances the clock to it.
    #[doc(hidden)]
    pub fn run_until(&mut self, end: SimTime, observer: &mut impl Observer) {
        self.run_towards(end, end, observer);
    }

    /// Handles all events up to and including `pause`, and advances the clock to it. The caller must not change anything
    /// before `end`. Some heartbeats after the pause may have been handled already, so a state hash taken at the pause
    /// can differ from that of [`Simulation::run_until`].
    #[doc(hidden)]
    pub fn run_towards(&mut self, end: SimTime, pause: SimTime, observer: &mut impl Observer) {
        let after = |time: SimTime| time + SimDuration::from_nanos(1);
        self.cluster.open_from = after(end);
        self.run(after(pause), pause, observer);
    }

    /// Handles all events before `end`, and advances the clock to it. What is added then comes first at that instant, as
    /// the entries of a timeline do.
    #[doc(hidden)]
    pub fn run_before(&mut self, end: SimTime, observer: &mut impl Observer) {
        self.cluster.open_from = end;
        self.run(end, end, observer);
    }

    // The observer is a trait object, so that the loop is compiled and optimized in this crate, not in the caller's.
    fn run(&mut self, before: SimTime, end: SimTime, observer: &mut dyn Observer) {
        self.resume(observer);
        while self.step(before, observer) {}
        self.end_instant(before, observer);
        self.move_clock(end, observer);
        self.cluster.serve_until(before, &self.effects);
    }

    /// Prepares an observer for further events.
    fn resume(&mut self, observer: &mut dyn Observer) {
        self.shows_every_instant = observer.needs_every_instant();
        self.show(observer);
    }

    /// Handles the next instant at which anything happens, and moves the clock just behind it. If nothing happens before
    /// `end`, the clock moves there.
    #[doc(hidden)]
    pub fn next_instant(&mut self, end: SimTime, observer: &mut impl Observer) {
        let after = self.after_next_instant(end);
        self.run_before(after, observer);
    }

    /// Handles the next event before this time. False if there is none.
    fn step(&mut self, before: SimTime, observer: &mut dyn Observer) -> bool {
        let due = self.effects.queue.peek_time().filter(|due| *due < before);
        if let Some(learned) = self.cluster.gossip_until(due.unwrap_or(before)) {
            self.go_to(learned, observer);
            self.cluster.apply_gossip(&mut self.effects);
        } else if let Some(due) = due {
            self.go_to(due, observer);
            self.handle_next();
        } else {
            return false;
        }
        self.show(observer);
        self.check();
        true
    }

    /// Applies a stimulus now. Returns its index in the timeline.
    #[doc(hidden)]
    pub fn stimulate(&mut self, stimulus: Stimulus, observer: &mut impl Observer) -> usize {
        let place = self.cluster.add_entry(TimelineEntry { at: self.now(), stimulus }) as usize;
        self.events += 1;
        inject::stimulate(&mut self.cluster, place, &mut self.effects);
        self.show(observer);
        self.check();
        place
    }

    /// Schedules a stimulus. Returns its index in the timeline.
    ///
    /// # Panics
    /// If its time is in the past.
    #[doc(hidden)]
    pub fn schedule(&mut self, entry: TimelineEntry) -> usize {
        let at = entry.at;
        let place = self.cluster.add_entry(entry);
        self.effects.queue.push(at, Event::Stimulus(place));
        place as usize
    }

    /// The host on which the container of a task runs, such as `web.1`.
    #[must_use]
    pub fn host_of_task(&self, name: &str) -> Option<HostId> {
        inject::find_container(&self.cluster, name).map(|(_, host)| host)
    }

    /// The time of the next entry of the timeline that has not been applied.
    #[must_use]
    pub fn next_stimulus_time(&self) -> Option<SimTime> {
        self.cluster.awaited.first().map(|(at, _)| *at)
    }

    /// Adds a source of requests, which begins with its entry in the timeline.
    #[doc(hidden)]
    pub fn add_traffic(&mut self, traffic: Traffic) -> TrafficId {
        self.cluster.traffic.before_change(self.effects.now());
        self.cluster.add_traffic(traffic)
    }

    /// Says what the requests of a source ask a proxy for, and from which network they come. Call this before the source
    /// with this name is added.
    #[doc(hidden)]
    pub fn describe_traffic(&mut self, name: &str, url: Option<RequestUrl>, network: Option<ClientNetwork>) {
        if url.is_none() && network.is_none() {
            return;
        }

        let setup = Arc::make_mut(&mut self.cluster.setup);
        setup.urls.extend(url.map(|url| (name.to_owned(), url)));
        setup.client_networks.extend(network.map(|network| (name.to_owned(), network)));
        self.cluster.traffic.use_setup(&self.cluster.setup);
    }

    /// Describes further images, before the command that needs them. `describe` must change nothing but the tables about programs.
    #[doc(hidden)]
    pub fn describe_images(&mut self, describe: impl FnOnce(&mut Setup)) {
        describe(Arc::make_mut(&mut self.cluster.setup));
        self.cluster.share_setup();
    }

    /// How a [probe](crate::model::setup::ClientCommand::is_probe) has ended. None until then.
    #[must_use]
    pub fn probe_result(&self, command: CommandId) -> Option<&CommandDetails> {
        self.view().all_command_details().stored(command)
    }

    /// Handles traffic up to `due`, advances the clock to it and counts the event there.
    fn go_to(&mut self, due: SimTime, observer: &mut dyn Observer) {
        if due > self.effects.now() {
            self.end_instant(due, observer);
            self.cluster.serve_until(due, &self.effects);
            self.move_clock(due, observer);
        }
        self.events += 1;
    }

    #[inline(always)]
    fn move_clock(&mut self, time: SimTime, observer: &mut dyn Observer) {
        if time >= self.step_end {
            self.end_steps(time, observer);
        }
        self.effects.advance_to(time);
    }

    /// Handles the next event of the queue.
    fn handle_next(&mut self) {
        if let Some(events) = self.effects.queue.upcoming() {
            self.cluster.prefetch(events);
        }
        match self.effects.pop().expect("an event is due") {
            Event::Stimulus(entry) => {
                inject::stimulate(&mut self.cluster, entry as usize, &mut self.effects);
            }
            event @ (Event::Fire { .. }
            | Event::Deliver(_)
            | Event::Retransmit(..)
            | Event::Program { .. }
            | Event::Poll(_)
            | Event::Traffic
            | Event::FastForward) => {
                self.cluster.handle(event, &mut self.effects);
            }
        }
        self.events += std::mem::take(&mut self.cluster.skipped_events);
    }

    fn show(&mut self, observer: &mut dyn Observer) {
        if !self.effects.history.trace().has_fresh() {
            return;
        }
        self.eventful = true;
        let mut facts = std::mem::take(&mut self.facts);
        self.effects.history.trace_mut().swap_fresh(&mut facts);
        for record in &facts {
            self.show_fact(record, observer);
        }
        self.facts = facts;
    }

    #[inline(always)]
    fn show_fact(&mut self, record: &FactRecord, observer: &mut dyn Observer) {
        if let Some(checks) = &mut self.checks {
            checks.after_fact(record, self.events);
        }
        if let Some(fast_forward) = &mut self.cluster.fast_forward {
            fast_forward.observe(record);
        }
        observer.fact(record, self.view());
    }

    fn check(&mut self) {
        let Some(checks) = &mut self.checks else { return };
        let now = self.effects.now();
        checks.after_event(&self.cluster, self.effects.host(), now, self.events);
        checks.after_loops(&self.cluster, &mut self.effects, self.events);
        if now >= self.next_sweep {
            checks.sweep(&self.cluster, now, self.events);
            self.next_sweep = now + SimDuration::from_secs(1);
        }
    }

    /// Lets the observer look at an instant in which facts were recorded. Traffic before `before` is handled first, up to
    /// the end of the instant.
    fn end_instant(&mut self, before: SimTime, observer: &mut dyn Observer) {
        if std::mem::take(&mut self.eventful) {
            let after = self.effects.now() + SimDuration::from_nanos(1);
            self.cluster.serve_until(after.min(before), &self.effects);
            self.silent_changes_seen = self.effects.history.silent_changes;
            observer.instant_over(self.effects.now(), self.view());
            self.effects.explanations.notices.clear();
        }
        if self.shows_every_instant || self.silent_changes_seen != self.effects.history.silent_changes {
            self.end_silent_instants(before, observer);
        }
    }

    /// Lets the observer look at the current instant and, if it needs every one, at those of traffic before `before`.
    #[cold]
    fn end_silent_instants(&mut self, before: SimTime, observer: &mut dyn Observer) {
        let mut next = Some(self.effects.now());
        while let Some(time) = next.filter(|time| *time < before) {
            self.silent_changes_seen = self.effects.history.silent_changes;
            self.cluster.serve_until(time + SimDuration::from_nanos(1), &self.effects);
            observer.silent_instant_over(time, self.view());
            next = self.cluster.traffic.next_event_time().filter(|_| self.shows_every_instant);
        }
    }
}

#[cfg(test)]
mod tests;
