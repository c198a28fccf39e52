//! A run to which scripts are added one by one, without simulating its past again.
//!
//! It keeps two clusters. The cluster of the player answers the lines of scripts. The *follower* replays the player's actions
//! with the expectations and an observer attached, and waits after the last action. A copy of it runs on to the end.
//!
//! The step of the time series grows with the session, as it does in the saved scenario. The follower then starts over, which
//! happens about once each time that the session doubles in length. A session without steady traffic records no series.
use std::sync::Arc;

use reports::analysis::latency_sources::has_latency_history;
use reports::locale::Locale;
use sim_core::kernel::{SimDuration, SimTime};
use sim_core::metrics::time_series::SeriesOptions;
use sim_core::model::setup::{Exchange, ShellSession};
use sim_core::model::{HostId, Setup};
use stacks::Client;

use super::progress::RunState;
use super::{RunObserver, RunOptions, RunOutcome};
use crate::cluster::Cluster;
use crate::embedded_files::EmbeddedFiles;
use crate::fault_plan::{FaultPlan, takes_scripts};
use crate::lab::{AppliedAction, PlayedScript, Player, Wording};
use crate::{Scenario, edit, known_images};

/// A scenario with its clusters. `O` observes its run from the start.
pub struct LiveRun<O> {
    /// The scenario as it was read.
    read: Scenario,
    player: Player,
    /// The observed run that replays the player's actions. `None` before the first run, and after its trace has diverged.
    follower: Option<(RunState<'static>, O)>,
    /// The time series that the follower records.
    series: Option<SeriesOptions>,
    /// The player's cluster at time zero and all its actions since, for a follower that starts over.
    start: Option<Cluster>,
    actions: Vec<AppliedAction>,
    /// If the scenario has known images: the number of service specs to which they were fitted.
    fitted_to: Option<usize>,
    files: EmbeddedFiles,
}

impl<O: RunObserver + Clone + Default> LiveRun<O> {
    /// Plays the scripts of a scenario that was read from `text`. `why` answers in `locale`, or not at all if the past is
    /// hidden.
    #[must_use]
    pub fn new(
        scenario: Scenario,
        text: &str,
        locale: Locale,
        hides_past: bool,
        client: &Client<'_>,
    ) -> Self {
        let wording = Wording::of(&scenario, locale).hiding_past(hides_past);
        let player = Player::repeating(&scenario.setup, scenario.seed, wording.clone())
            .unwrap_or_else(|| Player::new(scenario.setup.clone(), scenario.seed, client, wording));
        let file = edit::value(text).unwrap_or_default();
        let mut images = file["images"].as_object().into_iter().flat_map(|images| images.values());
        let fitted_to = images.any(|image| !image["like"].is_null()).then(|| service_spec_count(&player));
        LiveRun {
            read: scenario,
            player,
            follower: None,
            series: None,
            start: None,
            actions: Vec::new(),
            fitted_to,
            files: EmbeddedFiles::of_text(text),
        }
    }

    /// Plays one more script, and returns its lines. `None` if the scenario has to be read again with it, because it is
    /// not the last one or may change a known image.
    pub fn play(&mut self, at: SimTime, script: &str, client: &Client<'_>) -> Option<Vec<Exchange>> {
        let mut aimed = FaultPlan::of(&self.read.setup).into_iter().flat_map(|plan| &plan.of_leader);
        let may_move_a_target = aimed.any(|outage| outage.at >= at);
        if !takes_scripts(&self.read.setup) || may_move_a_target || at < self.player.last_script() {
            return None;
        }
        let mut script = script.to_owned();
        for (name, value) in &self.read.parameters {
            script = script.replace(&format!("${{{name}}}"), value);
        }
        self.files.before(client, |client| {
            client.with_file_budget(|client| self.player.play((at, None, script), client))
        });
        if self.fitted_to.is_some_and(|count| count != service_spec_count(&self.player)) {
            return None;
        }
        self.script_at(at).map(|script| script.exchanges)
    }

    /// The last of the scripts that have this time.
    #[must_use]
    pub fn script_at(&self, time: SimTime) -> Option<PlayedScript> {
        self.player.script_at(time)
    }

    /// The scenario as it was read, without the scripts that were played since.
    #[must_use]
    pub fn as_read(&self) -> &Scenario {
        &self.read
    }

    /// The name of a host.
    #[must_use]
    pub fn name_of(&self, host: HostId) -> &str {
        self.player.cluster().objects().names().host(host)
    }

    /// All lines so far, and the host of the next one.
    #[must_use]
    pub fn session(&self) -> Arc<ShellSession> {
        let mut session = ShellSession {
            exchanges: self.player.exchanges.clone(),
            host: Some(self.player.shell.host()),
            container: self.player.shell.container(),
            ..ShellSession::default()
        };
        self.player.withhold_hints(&mut session.exchanges);
        Arc::new(session)
    }

    /// The scenario with all its scripts, and this end.
    #[must_use]
    pub fn scenario(&self, until: SimTime) -> Scenario {
        let mut setup = Setup { until, ..self.player.setup() };
        if let Some(settings) = self.player.shell.kubernetes {
            setup.changed_kubernetes = Some(settings);
        }
        Scenario { setup, ..self.read.clone() }
    }

    /// The run of [`LiveRun::scenario`] with its facts, and its observer. `until` lies after all lines and expectations.
    pub fn run(&mut self, until: SimTime, locale: Locale) -> (RunOutcome, O) {
        self.follow(self.series_until(until));
        // Failed requests are recorded each second and at the end, which the follower does not know.
        let is_whole_second = until.as_nanos().is_multiple_of(SimDuration::from_secs(1).as_nanos());
        let Some((mut state, mut observer)) = self.follower.clone().filter(|_| is_whole_second) else {
            let mut observer = O::default();
            let keep = sim_core::Keep::Facts;
            let options = RunOptions { keep, ..RunOptions::default() };
            return (super::run_in(&self.scenario(until), options, &mut observer, locale), observer);
        };
        state.scenario.to_mut().setup.until = until;
        state.stops.retain(|stop| *stop < until);
        state.stops.insert(until);
        state.run_to_end(&mut observer);
        (state.finish(locale), observer)
    }

    /// The time series that a run with this end needs.
    fn series_until(&self, until: SimTime) -> Option<SeriesOptions> {
        let sources = &self.player.cluster().simulation().view().setup().traffic;
        if sources.iter().any(has_latency_history) {
            O::default().series(&self.scenario(until))
        } else {
            None
        }
    }

    /// Replays the actions that the follower lacks. It starts over if the player has, or if it needs other time series.
    fn follow(&mut self, series: Option<SeriesOptions>) {
        let (start, actions) = self.player.take_actions();
        let starts_over = start.is_some() || series != self.series;
        if start.is_some() {
            (self.start, self.actions) = (start, Vec::new());
        }
        let replayed = if starts_over { 0 } else { self.actions.len() };
        self.actions.extend(actions);
        self.series = series;
        if starts_over && let Some(mut cluster) = self.start.clone() {
            let observer = O::default();
            if observer.needs_capture() {
                cluster.start_capture();
            }
            if let Some(options) = series {
                cluster.record_series(options);
            }
            self.follower =
                Some((RunState::on(cluster, &self.read, RunOptions::default()).into_owned(), observer));
        }
        let replay_all = |(state, observer): &mut (RunState<'_>, O)| {
            self.actions[replayed..].iter().all(|done| replay(done, state, observer))
        };
        self.follower.take_if(|follower| !replay_all(follower));
    }
}

/// Applies an action at its time. False if the facts up to it are not those of the player.
fn replay(done: &AppliedAction, state: &mut RunState<'_>, observer: &mut dyn RunObserver) -> bool {
    if done.at > state.cluster.now() {
        state.reach(done.at, observer);
    }
    let RunState { cluster, judge, .. } = state;
    let facts_before = cluster.facts().len();
    done.action.apply(cluster);
    for record in &cluster.facts()[facts_before..] {
        judge.fact(record);
        observer.fact(record, cluster.objects());
    }
    cluster.simulation().trace_hash() == done.trace_hash
}

fn service_spec_count(player: &Player) -> usize {
    known_images::services_of(player.cluster().simulation().view().setup()).len()
}
