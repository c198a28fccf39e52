//! What will hurt a cluster as it is: found out by trying faults and bad releases on forks of it.
//!
//! The cluster becomes a scenario without secret values (`start`), which is brought up once (`model`). Each of the `events`
//! happens on a fork (`trial`) and is judged (`harm`). The engine's record gives each case its `cause`. Cases with one cause make a
//! row (`rows`), whose `remedy` is tried on further forks, alone (`fix`) and `together` with the others. Events are repeated with
//! other `seeds`. On an assumed cluster, each service is also tried on the `leader`.
mod accepted;
mod broken;
mod cause;
mod data;
mod dead;
mod equivalent;
mod events;
mod fix;
mod harm;
mod leader;
mod model;
mod placement;
mod profiles;
mod promotion;
mod remedy;
mod repair_settings;
mod room;
mod rows;
mod scenario;
mod seeds;
mod service;
mod settings;
mod sharing;
mod single_node;
mod site;
mod stack_files;
mod start;
mod summary;
mod together;
mod trial;
mod warnings;
mod wording;
pub mod year;

use dumps::Dump;
use dumps::engine::LocalEngine;
use from_stack::error::PlanError;
use from_stack::trial::in_parallel;
use scenarios::budget::Meter;
use scenarios::known_images::ImagesFile;
use scenarios::sites::SiteList;
use sim_core::kernel::{SimDuration, SortedSet};
use sim_core::metrics::obstacles::Breakdown;
use sim_core::model::obstacle::ObstacleKind;
use stacks::{Client, Location, StackFile};

use self::events::{Event, Kind};
use self::harm::{Case, Harm, Length};
use self::model::Model;
pub(crate) use self::profiles::ProfileText;
pub(crate) use self::single_node::SingleNode;
use self::trial::Outcome;
use crate::findings::Level;
use crate::findings::accept::Acceptance;

/// The cluster that is audited.
#[derive(Clone, Copy)]
pub enum AuditTarget<'a> {
    /// A real one.
    Dump(&'a Dump),
    /// An assumed one with these stacks. [`AuditOptions`] has its size.
    Stacks(&'a [AuditedStack<'a>]),
}

/// A stack on an assumed cluster.
#[derive(Clone, Copy)]
pub struct AuditedStack<'a> {
    /// Its name.
    pub name: &'a str,
    /// The files that `docker stack deploy -c` gets.
    pub files: &'a [StackFile],
    /// The client that reads them.
    pub client: &'a Client<'a>,
    /// True if the name is a guess, which its labels may correct. Default: false.
    pub is_name_guessed: bool,
}

impl<'a> AuditedStack<'a> {
    /// The stack of these files.
    #[must_use]
    pub fn new(name: &'a str, files: &'a [StackFile], client: &'a Client<'a>) -> Self {
        AuditedStack { name, files, client, is_name_guessed: false }
    }
}

/// The settings of an audit.
#[derive(Clone, Debug)]
pub struct AuditOptions {
    /// The number of managers of an assumed cluster. Default: 3.
    pub managers: u16,
    /// The number of its workers. Default: 5.
    pub workers: u16,
    /// How images behave. Its entries replace the known images.
    pub images: Option<ImagesFile>,
    /// The risks that are accepted, besides those that stack files accept. Default: none.
    pub accept: Vec<Acceptance>,
    /// What the engine that made the dump knows by itself.
    pub engine: LocalEngine,
    /// If set, these flags and the files replace the numbers of nodes.
    pub cluster: Option<from_stack::inputs::stated::ClusterFlags>,
}

impl Default for AuditOptions {
    fn default() -> Self {
        AuditOptions {
            managers: 3,
            workers: 5,
            images: None,
            accept: Vec::new(),
            engine: LocalEngine::default(),
            cluster: None,
        }
    }
}

/// What will hurt a cluster.
#[derive(Clone, Debug)]
pub struct Audit {
    /// True if the cluster is assumed for stack files.
    pub is_assumed: bool,
    /// True if the files or the flags say how many nodes it has.
    pub(crate) has_stated_nodes: bool,
    /// The name of the stack, if one is audited alone. Sentences leave it out of the names of services.
    pub stack: Option<String>,
    /// The number of its managers.
    pub managers: usize,
    /// The number of its workers.
    pub workers: usize,
    /// The names of the services that were judged.
    pub services: Vec<String>,
    /// The judged services that got no requests, and were judged by their tasks.
    pub without_requests: Vec<String>,
    /// The number of forks, those for fixes included.
    pub trials: usize,
    /// What hurts, the worst first.
    pub risks: Vec<Risk>,
    /// What was tried and did no harm, each as a phrase.
    pub fine: Vec<String>,
    /// What the audit has left out or could not know, in sentences.
    pub caveats: Vec<String>,
    /// What it assumes about users, images and hosts, in sentences.
    pub assumptions: Vec<String>,
    /// The sites, and the services that are a part of none.
    pub(crate) sites: SiteList,
    /// The sentence about how users find a node.
    pub(crate) load_balancer: Option<String>,
    /// The caveats about keys and codes in the files that have no effect. No format leaves them out.
    pub(crate) mistakes: Vec<String>,
    /// The profile of each service.
    pub(crate) profiles: Vec<ProfileText>,
    /// What a single node changes. None if the user has named a cluster.
    pub(crate) single_node: Option<SingleNode>,
}

/// What a risk comes with that no setting avoids.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Inherent {
    /// Nothing runs while the only node is down.
    OnlyNode,
    /// A bad release interrupts a service with data.
    ReleaseWithData,
    /// A cache starts empty.
    LostCache,
    /// Some requests go to a lost replica until that is noticed.
    LostReplica,
}

/// Harm with one cause.
#[derive(Clone, Debug)]
pub struct Risk {
    /// Its cause, for programs: `local-volume`.
    pub code: &'static str,
    /// Its severity.
    pub level: Level,
    /// True if data is lost or damaged.
    pub is_of_data: bool,
    /// True if a site needs one of its services.
    pub is_noticed: bool,
    /// True if sites are only assumed to need its services.
    pub is_need_assumed: bool,
    /// True if no setting avoids it: it comes with one node, with data, with a cache, or with the time to notice a lost replica. Such
    /// risks are notes, and come last.
    pub is_inherent: bool,
    pub(crate) inherent: Option<Inherent>,
    /// True for a warning that only gets a row on one screen if there is nothing worse. Such warnings follow the others.
    pub(crate) is_minor: bool,
    /// What it depends on and is only assumed, in a few words: the nodes, or the exit code of a program.
    pub(crate) assumption: Option<&'static str>,
    /// The line of the stack files that it is about, if the settings show it.
    pub at: Option<Location>,
    /// True if the stack files or the options accept it. Such risks come last, and do not count for the level of the audit.
    pub is_accepted: bool,
    /// The services that suffer. Empty if only the swarm does.
    pub services: Vec<String>,
    /// What happens and when, in one sentence.
    pub text: String,
    /// Why, in a sentence or two.
    pub cause: String,
    /// What has helped in a trial.
    pub fix: Option<RiskFix>,
    /// Why it has no fix. Empty if it has one.
    pub why_no_fix: String,
    /// Each event and service that it stands for.
    pub cases: Vec<RiskCase>,
    /// A scenario that shows its first case, and expects the harm. It has no values that may be secret.
    pub scenario: String,
    /// A file name for the scenario, which no other risk of the audit has.
    pub file_name: String,
}

/// A change that was tried against a risk.
#[derive(Clone, Debug)]
pub struct RiskFix {
    /// The change in words.
    pub text: String,
    /// What remained with it.
    pub remains: String,
    /// The docker commands that were tried, without constraints that an earlier risk adds. On an assumed cluster, `NODE`
    /// stands for a node. Empty if they would lose the data that is there now.
    pub commands: Vec<String>,
    /// All its commands as the simulated cluster takes them, without the word `docker`. Empty for a repair by `doctor`.
    tried: Vec<String>,
    /// Its `text` without references to other rows.
    text_outside_audit: String,
}

/// What one event does to one service.
#[derive(Clone, Debug)]
pub struct RiskCase {
    /// The event, for programs: `loss`, `drain`, `cold-start`, `engine-restart`, `task-failures`, `update`, `broken-image`, `missing-image` or `none`.
    pub event: &'static str,
    /// True if the registry is away meanwhile.
    pub lacks_registry: bool,
    /// The hosts that it hits; if it hits one, also those that are alike. Empty on an assumed cluster.
    pub hosts: Vec<String>,
    /// The zone that they form: `zone=a`.
    pub zone: Option<String>,
    /// The service. None for a lost quorum.
    pub service: Option<String>,
    /// The harm, for programs: `data-damaged`, `data-lost`, `two-writers`, `down`, `errors`, `crash-loop`, `no-quorum`,
    /// `separate-data` or `update-hangs`.
    pub harm: &'static str,
    /// The length of an outage that ends by itself: the downtime or, if there is none, the time in which requests fail.
    pub seconds: Option<u64>,
    /// The shortest and the longest such outage with all seeds.
    pub seconds_range: Option<(u64, u64)>,
    /// The number of seeds with which the event was tried for this harm.
    pub seeds: usize,
    /// The number of seeds with which it did this harm, or a worse one.
    pub harmful_seeds: usize,
    /// For how long no replica of the service served in the trial. None if there was no trial, or no service.
    pub downtime: Option<SimDuration>,
    /// What stood in the way in the end or, if the harm ends by itself, for the longest time. None if no replica was missing, and
    /// for harm to data.
    pub obstacle: Option<ObstacleKind>,
    /// Where the downtime went or, if only requests show the harm, the time in which they failed while a replica was missing.
    pub breakdown: Breakdown,
    /// True if the trial ended while the service was still on its way back. Then neither `seconds` nor `until` is known.
    pub is_unfinished: bool,
    /// True if the host that it hits is the leader.
    pub is_on_leader: bool,
    /// What ends any other outage: `repair` of the host or registry, or an `operator`.
    pub until: Option<&'static str>,
    /// True if the trial ended with a crash loop that is assumed to go on, and did not show that the outage lasts.
    pub is_until_assumed: bool,
    /// The host names and ports whose requests have failed.
    pub sites: Vec<String>,
    /// The event and its harm in one sentence.
    pub text: String,
}

impl Audit {
    /// What the scenario of each risk begins with.
    pub const SCENARIO_MARK: &'static str = "# Written by swarm-sim audit.";

    /// The level of the worst risk that is not accepted.
    #[must_use]
    pub fn level(&self) -> Option<Level> {
        self.risks.iter().filter(|risk| !risk.is_accepted).map(|risk| risk.level).max()
    }
}

/// The events that were tried, and the outcome of each at the same index.
struct Trials<'a> {
    model: &'a Model,
    events: Vec<Event>,
    outcomes: Vec<Outcome>,
    repetitions: seeds::Repetitions,
    /// The models with other placements, for the events that name one.
    placements: Vec<Model>,
    /// The services that may have a task on the leader, and were not tried there.
    untried_on_leader: SortedSet<String>,
    meter: Meter<'a>,
}

impl<'a> Trials<'a> {
    fn new(model: &'a Model, meter: Meter<'a>) -> Self {
        Trials {
            model,
            events: Vec::new(),
            outcomes: Vec::new(),
            repetitions: seeds::Repetitions::new(),
            placements: Vec::new(),
            untried_on_leader: SortedSet::new(),
            meter,
        }
    }

    /// The model in which an event was tried.
    fn model_of(&self, event: &Event) -> &Model {
        event.placement.map_or(self.model, |index| &self.placements[index])
    }

    /// Tries further events. Returns their cases.
    fn add(&mut self, events: Vec<Event>) -> Vec<Case> {
        let numbered = (self.events.len()..).zip(&events).collect();
        let results = in_parallel(numbered, self.meter, |(index, event)| {
            let outcome = trial::run(self.model, &self.model.base, event);
            (harm::cases(self.model, index, event, &outcome), outcome)
        });
        let (cases, outcomes): (Vec<_>, Vec<_>) = results.into_iter().unzip();
        self.events.extend(events);
        self.outcomes.extend(outcomes);
        cases.concat()
    }

    /// The losses of single hosts again, while the registry is down. A registry only matters where `cases` show that a
    /// service has come back on another node.
    fn losses_without_registry(&self, cases: &[Case]) -> Vec<Event> {
        let mut losses = Vec::new();
        for (index, event) in self.events.iter().enumerate() {
            let has_recovered =
                |case: &Case| case.event == index && matches!(case.harm, Harm::Down(Length::Seconds(_)));
            if event.kind == Kind::Loss && event.hits_one_host() && cases.iter().any(has_recovered) {
                losses.push(Event { lacks_registry: true, ..event.clone() });
            }
        }
        losses
    }
}

/// Finds out what will hurt a cluster, by trying it. `tick` is called after each trial.
///
/// # Errors
/// If docker refuses all stacks, or the cluster cannot be simulated.
pub fn audit(
    target: AuditTarget<'_>,
    options: &AuditOptions,
    tick: &(dyn Fn() + Sync),
) -> Result<Audit, PlanError> {
    metered_audit(target, options, Meter::of_ticks(tick))
}

/// Like [`audit`], with a total of the trials.
pub fn metered_audit(
    target: AuditTarget<'_>,
    options: &AuditOptions,
    meter: Meter<'_>,
) -> Result<Audit, PlanError> {
    let model = model_of(target, options)?;
    let mut audit = audit_of(&model, options, meter);
    if model.is_assumed && model.input.stated.is_silent() && audit.level() > Some(Level::Note) {
        audit.single_node =
            Some(SingleNode::of(&audit, single_node::model(target, options, &model).as_ref(), meter));
    }
    Ok(audit)
}

/// Reads the cluster, and brings it up.
fn model_of(target: AuditTarget<'_>, options: &AuditOptions) -> Result<Model, PlanError> {
    let mut input = match target {
        AuditTarget::Dump(dump) => start::Input::of_dump(dump, &options.engine)?,
        AuditTarget::Stacks(stacks) => stack_files::deployed(stacks, options)?,
    };
    input.accept(&options.accept)?;
    Model::new(input, options.images.as_ref())
}

fn audit_of(model: &Model, options: &AuditOptions, meter: Meter<'_>) -> Audit {
    let mut trials = Trials::new(model, meter);
    let mut cases = trials.add_unless_equivalent(events::all(model));
    let without_registry = trials.losses_without_registry(&cases);
    cases.extend(trials.add(without_registry));
    let by_chance = trials.add_chance_cases(&cases);
    cases.extend(by_chance);
    let (mut rows, remedy_trials) = rows::with_remedies(&trials, &cases);
    leader::add_to_rows(&mut rows, trials.add_leader_losses(options.images.as_ref()));
    let mut rows = rows::ranked(&trials, rows);
    trials.repeat_rows(&rows);
    let fix_trials = remedy_trials + together::reconcile(&trials, &cases, &mut rows);
    summary::audit(&trials, &cases, &rows, fix_trials)
}
