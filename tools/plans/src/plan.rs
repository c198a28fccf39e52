//! The answer: what changes, what causes harm, and what to do about it.
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use rayon::iter::{IndexedParallelIterator, IntoParallelIterator, ParallelIterator};
use scenarios::known_images::{self, ImagesFile};
use sim_core::kernel::{SimDuration, SimTime};
use sim_core::model::setup::{OnStop, Ties, image_name};
use sim_core::model::{NetworkId, RestartCondition, ServiceMode, ServiceSpec};

use crate::accept::Acceptance;
use crate::advice;
use crate::assumed::NodeSize;
use crate::assumption::Assumption;
use crate::baseline;
use crate::fields::{Field, differences};
use crate::findings::kinds::refused;
use crate::findings::{self, Evidence, Finding, Level};
use crate::hidden::Masks;
use crate::inputs::{self, Inputs};
use crate::question::{Basis, PlanError, Prepared, Question};
use crate::report::PlanReport;
use crate::trial::{End, NodeMemory, Outcome, ServiceOutcome, Trial};
use crate::what_if::{self, WhatIf};
use crate::words::{key, plain};

/// The largest number of runs.
const RUNS_MAX: u64 = 20;
/// The maximum of changed services times runs: each costs time at every node.
const CHANGES_MAX: u64 = 80;
/// Events and requests of all runs together: about half a second on an ordinary machine.
const WORK_MAX: u64 = 250_000;

/// What a deployment will do.
#[derive(Clone, Debug)]
pub struct Plan {
    /// The name of the stack.
    pub stack: String,
    /// True if the cluster does not have it yet.
    pub is_new: bool,
    /// Its services by name, those that the files no longer have included.
    pub services: Vec<ServicePlan>,
    /// The number of networks that are created.
    pub new_networks: u64,
    /// Keys of the files that docker ignores: `services.api.depends_on`.
    pub ignored_keys: Vec<String>,
    /// What the deployment does to the users of the services, the worst first.
    pub findings: Vec<Finding>,
    /// What happens if something else goes wrong.
    pub what_if: Vec<WhatIf>,
    /// What happens second by second in one of the runs.
    pub story: String,
    /// When the deployment begins in this story.
    pub begins: SimTime,
    /// The memory of the nodes in this run.
    pub memory: Vec<NodeMemory>,
    /// Its inputs and assumptions.
    pub basis: Basis,
}

/// What happens to a service.
#[derive(Clone, Debug)]
pub struct ServicePlan {
    /// Its name in the stack file.
    pub name: String,
    /// What docker does with it.
    pub action: Action,
    /// Its image.
    pub image: String,
    /// The settings that differ.
    pub fields: Vec<Field>,
    /// Tasks that keep running.
    pub kept: u64,
    /// Tasks that are replaced.
    pub replaced: u64,
    /// Tasks that are added.
    pub new: u64,
    /// Tasks that are stopped.
    pub stopped: u64,
    /// How many tasks an update replaces at once; zero for all.
    pub parallelism: u64,
    /// The nodes on which its tasks were in any of the runs.
    pub nodes: Vec<String>,
    /// The number of ready nodes that meet its constraints.
    pub eligible: usize,
    /// Its published ports.
    pub ports: Vec<u16>,
    /// True if it got all its tasks in every run.
    pub converges: bool,
    /// The shortest and the longest time until it converged.
    pub took: (SimDuration, SimDuration),
    /// The smallest number of tasks that ran at any time.
    pub fewest: u64,
    /// The maximum number of failed requests in a run.
    pub lost: u64,
}

/// What docker does with a service.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Action {
    /// It is created.
    Create,
    /// It is updated.
    Update,
    /// It stays as it is.
    None,
    /// It is removed.
    Remove,
    /// The files no longer have it, but it keeps running.
    Orphan,
}

/// The plan in one word.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Verdict {
    /// Nothing changes.
    Unchanged,
    /// Something changes, without harm.
    Fine,
    /// Something may cause harm.
    Warning,
    /// Something causes harm.
    Problem,
}

impl Action {
    /// In lower case: `create`.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Action::Create => "create",
            Action::Update => "update",
            Action::None => "none",
            Action::Remove => "remove",
            Action::Orphan => "orphan",
        }
    }
}

impl Verdict {
    /// In lower case: `problem`.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Verdict::Unchanged => "unchanged",
            Verdict::Fine => "fine",
            Verdict::Warning => "warning",
            Verdict::Problem => "problem",
        }
    }
}

impl Plan {
    /// The plan in one word. What the files accept does not count.
    #[must_use]
    pub fn verdict(&self) -> Verdict {
        let levels = self.findings.iter().filter(|finding| !finding.is_accepted).map(|finding| finding.level);
        match levels.max() {
            Some(Level::Problem) => Verdict::Problem,
            Some(Level::Warning) => Verdict::Warning,
            Some(Level::Note) | None if self.changes() => Verdict::Fine,
            Some(Level::Note) | None => Verdict::Unchanged,
        }
    }

    /// True if anything changes.
    #[must_use]
    pub fn changes(&self) -> bool {
        self.new_networks > 0 || !self.services.iter().all(ServicePlan::stays)
    }
}

/// The runs of a deployment.
pub(crate) struct Runs<'a> {
    pub(crate) prepared: &'a Prepared,
    pub(crate) outcomes: Vec<Outcome>,
    /// Called after each run.
    pub(crate) tick: &'a (dyn Fn() + Sync),
}

impl<'a> Runs<'a> {
    /// A run of the deployment as it is.
    pub(crate) fn trial(&self, seed: u64) -> Trial<'a> {
        trial(self.prepared, seed)
    }

    /// Runs several trials at once.
    pub(crate) fn all(&self, trials: Vec<Trial<'_>>) -> Vec<Outcome> {
        run_all(trials, self.tick)
    }

    /// What the runs have shown about a service.
    pub(crate) fn of(&self, service: &str) -> impl Iterator<Item = &ServiceOutcome> {
        self.outcomes.iter().filter_map(move |outcome| outcome.services.get(service))
    }
}

pub(crate) fn trial(prepared: &Prepared, seed: u64) -> Trial<'_> {
    Trial {
        setup: Arc::clone(&prepared.setup),
        was: prepared.was.as_ref(),
        deploy: prepared.deploy.clone(),
        load: &prepared.load,
        uncalled_images: &prepared.uncalled_images,
        starts: &prepared.starts,
        seed,
        crash: None,
        keeps_story: false,
    }
}

fn run_all(trials: Vec<Trial<'_>>, tick: &(dyn Fn() + Sync)) -> Vec<Outcome> {
    let run = |trial: Trial<'_>| {
        let outcome = trial.run();
        tick();
        outcome
    };
    trials.into_par_iter().with_max_len(1).map(run).collect()
}

/// Finds out what a deployment will do, by trying it. `tick` is called after each run.
///
/// # Errors
/// If docker refuses the files, or the cluster cannot be simulated.
pub fn plan(question: &Question<'_>, tick: &(dyn Fn() + Sync)) -> Result<Plan, PlanError> {
    plan_with(question, &PlanOptions::default(), tick)
}

/// What a [`Question`] has no field for.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct PlanOptions {
    /// True to give only advice that can be written, and the files with it.
    pub(crate) is_for_files: bool,
    /// How ties are broken. Default: at random.
    pub ties: Ties,
    /// What programs do after the stop signal, by image. It completes [`Question::images`].
    pub on_stop: BTreeMap<String, OnStop>,
    /// How images behave, with all keys of scenario files. Its entries replace those of [`Question::images`] and the known
    /// images.
    pub images: Option<ImagesFile>,
    /// How the files are read.
    pub inputs: Inputs,
    /// Kinds of findings that are accepted, besides those in the files.
    pub accept: Vec<Acceptance>,
}

impl Default for PlanOptions {
    fn default() -> Self {
        PlanOptions {
            is_for_files: false,
            ties: Ties::Seeded,
            on_stop: BTreeMap::new(),
            images: None,
            inputs: Inputs::default(),
            accept: Vec::new(),
        }
    }
}

/// Like [`plan`], with options.
///
/// # Errors
/// As for [`plan`].
pub fn plan_with(
    question: &Question<'_>,
    options: &PlanOptions,
    tick: &(dyn Fn() + Sync),
) -> Result<Plan, PlanError> {
    Ok(plan_report(question, options, tick)?.plan)
}

/// Like [`plan_with`], and says which known images the plan rests on.
///
/// # Errors
/// As for [`plan`].
pub fn plan_report(
    question: &Question<'_>,
    options: &PlanOptions,
    tick: &(dyn Fn() + Sync),
) -> Result<PlanReport, PlanError> {
    let mut prepared = match question.prepare(options.images.as_ref(), &options.inputs, NodeSize::AsNeeded) {
        Err(PlanError::Stack(error)) if options.inputs.reports_refusals => {
            return Ok(inputs::refusal::report(question, &error));
        }
        prepared => prepared?,
    };
    if let Some(report) = inputs::refusal::unchanged(question, &options.inputs, &prepared) {
        return Ok(report);
    }
    let setup = Arc::make_mut(&mut prepared.setup);
    setup.settings.ties = options.ties;
    setup.extensions_mut().on_stop.extend(options.on_stop.clone());
    prepared.accepted.kinds.extend(options.accept.iter().cloned());
    let masks = Masks::of(&prepared);
    let first = Trial { keeps_story: true, ..trial(&prepared, 1) }.run();
    tick();
    if prepared.was.is_some() && first.services.is_empty() {
        let mut error = first.refusal.map(|refusal| refusal.to_string()).unwrap_or_default();
        masks.apply(&mut error);
        if options.inputs.reports_refusals {
            let inputs =
                Inputs { old_refusal: Some(prepared.unknown.show(&error)), ..options.inputs.clone() };
            return plan_report(question, &PlanOptions { inputs, ..options.clone() }, tick);
        }
        return Err(PlanError::Refused {
            problem: format!("docker refuses the stack as it was: {error}"),
            help: "give --was the files that are deployed now".to_owned(),
        });
    }
    let moves = |service: &&ServiceOutcome| service.replaced + service.new + service.stopped > 0;
    let moving = first.services.values().filter(moves).count().max(1) as u64;
    let count = (WORK_MAX / first.work.max(1)).min(CHANGES_MAX / moving + 1).clamp(1, RUNS_MAX);
    let mut story = first.story.clone();
    masks.apply(&mut story);
    let mut outcomes = vec![first];
    outcomes.extend(run_all((2..=count).map(|seed| trial(&prepared, seed)).collect(), tick));
    prepared.basis.runs = outcomes.len();
    let rates = outcomes[0].services.values().filter_map(|service| Some(service.requests.as_ref()?.rate));
    prepared.basis.load = rates.collect::<BTreeSet<u64>>().into_iter().collect();
    let runs = Runs { prepared: &prepared, outcomes, tick };
    let stack = &prepared.deploy.stack;
    let services = services(&runs);
    let is_new = services.iter().all(|service| service.action == Action::Create);
    let evidence = Evidence { runs: &runs, services: &services, is_new };
    let mut findings = evidence.findings();
    baseline::judge(&mut findings, &evidence);
    let files = advice::Files::new(question, &prepared);
    let fixed = advice::add_to(&mut findings, &evidence, &files, options.is_for_files);
    findings::rank(&mut findings, &runs);
    for finding in &mut findings {
        masks.apply_to_finding(finding);
        finding.locate(&prepared.stack);
    }
    let mut basis = prepared.basis.clone();
    basis.assumes_pull = services.iter().any(|service| has_unknown_pull_time(&prepared, service));
    let what_if = if options.is_for_files { Vec::new() } else { what_if::all(&runs, &services) };
    let against_bad_release = advice::against_bad_release(&what_if, &evidence, &findings, &files);
    let plan = Plan {
        stack: stack.clone(),
        is_new,
        new_networks: runs.outcomes[0].new_networks,
        ignored_keys: prepared
            .stack
            .ignored_keys()
            .iter()
            .map(|(service, key)| format!("services.{service}.{key}"))
            .collect(),
        findings: findings.iter().map(|reported| reported.finding.clone()).collect(),
        what_if,
        story,
        begins: runs.outcomes[0].start,
        services,
        memory: runs.outcomes[0].memory.clone(),
        basis,
    };
    let known_images = prepared.known_images.clone();
    let start = |text| Assumption { code: "start", subjects: known_images.clone(), text };
    let mut assumptions = prepared.assumptions.clone();
    let is_started =
        |image: &&String| plan.services.iter().any(|service| service.image == **image && !service.stays());
    let started = known_images.iter().filter(is_started);
    assumptions.extend(known_images::sentence(&prepared.setup, started, &prepared.specs()).map(start));
    let names = |has: &dyn Fn(&ServicePlan) -> bool| -> BTreeSet<String> {
        plan.services.iter().filter(|service| has(service)).map(|service| service.name.clone()).collect()
    };
    let was_sent = |run: &ServiceOutcome| run.requests.is_some();
    let requested = Some(names(&|service| runs.of(&findings::full_name(&runs, &service.name)).any(was_sent)));
    let assumed_times = names(&|service| {
        has_unknown_pull_time(&prepared, service)
            || service.new + service.replaced > 0 && known_images.contains(&service.image)
    });
    let mut report = PlanReport {
        findings,
        fixed,
        intended: refused::intended(&runs),
        against_bad_release,
        known_images,
        assumptions,
        requested,
        assumed_times,
        ..PlanReport::of(plan)
    };
    inputs::shown::restore(&mut report, &prepared.unknown);
    Ok(report)
}

/// True if new tasks of a service pull an image, and no file says how long that takes.
fn has_unknown_pull_time(prepared: &Prepared, service: &ServicePlan) -> bool {
    let described = &prepared.described_images;
    let is_known = |image: &str| described.contains(image) || described.contains(image_name(image));
    service.new + service.replaced > 0 && !is_known(&service.image)
}

/// Sums up what the runs have shown about each service.
pub(crate) fn services(runs: &Runs<'_>) -> Vec<ServicePlan> {
    let names: BTreeSet<&String> = runs.outcomes.iter().flat_map(|outcome| outcome.services.keys()).collect();
    names.into_iter().map(|name| service(runs, name)).collect()
}

fn service(runs: &Runs<'_>, name: &str) -> ServicePlan {
    let seen: Vec<&ServiceOutcome> = runs.of(name).collect();
    // Where the runs differ, the one that moves most tasks counts.
    let moved = |run: &&&ServiceOutcome| run.replaced + run.new + run.stopped;
    let first = seen.iter().rev().max_by_key(moved).copied().unwrap_or(seen[0]);
    let stack = &runs.prepared.deploy.stack;
    let is_in_files = runs.prepared.deploy.services.iter().any(|create| create.spec.annotations.name == name);
    let fields = match (&first.before, &first.after) {
        (Some(before), Some(after)) => differences(before, after, &|id| network(runs, id)),
        _ => Vec::new(),
    };
    let touched = seen.iter().any(|run| run.replaced + run.new + run.stopped > 0)
        && !crate::dump::leaves_alone(runs.prepared, first);
    let action = match (&first.before, &first.after) {
        (_, None) => Action::Remove,
        (None, _) => Action::Create,
        _ if !is_in_files => Action::Orphan,
        _ if fields.is_empty() && !touched => Action::None,
        _ => Action::Update,
    };
    let spec: &ServiceSpec =
        first.after.as_ref().or(first.before.as_ref()).expect("it exists before or after");
    let ports = spec.endpoint.iter().flat_map(|endpoint| &endpoint.ports);
    let mut ports: Vec<u16> = ports.map(|port| port.published_port).filter(|port| *port > 0).collect();
    ports.sort_unstable();
    let nodes: BTreeSet<&String> = seen.iter().flat_map(|run| &run.nodes).collect();
    let took = || seen.iter().map(|run| run.took);
    let has_converged = |run: &&ServiceOutcome| run.end == End::Converged;
    ServicePlan {
        name: plain(key(stack, name)),
        action,
        image: plain(&spec.task.container.image),
        fields,
        kept: first.kept,
        replaced: first.replaced,
        new: first.new,
        stopped: first.stopped,
        parallelism: spec.update.unwrap_or_default().parallelism,
        eligible: first.eligible,
        nodes: nodes.into_iter().map(|node| plain(node)).collect(),
        ports,
        converges: seen.iter().all(has_converged),
        took: (took().min().unwrap_or_default(), took().max().unwrap_or_default()),
        lost: seen.iter().filter_map(|run| Some(run.requests.as_ref()?.lost)).max().unwrap_or(0),
        fewest: seen.iter().map(|run| run.fewest).min().unwrap_or(0),
    }
}

/// The name of a network as the stack file has it.
fn network(runs: &Runs<'_>, id: NetworkId) -> String {
    let names = &runs.outcomes[0].networks;
    let name = names.get(&id).map_or("?", String::as_str);
    key(&runs.prepared.deploy.stack, name).to_owned()
}

impl ServicePlan {
    /// The number of its tasks before the deployment.
    #[must_use]
    pub fn before(&self) -> u64 {
        self.kept + self.replaced + self.stopped
    }

    pub(crate) fn stays(&self) -> bool {
        matches!(self.action, Action::None | Action::Orphan)
    }
}

/// The number of tasks that a service wants; none if that depends on the nodes.
pub(crate) fn replicas(spec: &ServiceSpec) -> Option<u64> {
    match spec.mode {
        ServiceMode::Replicated { replicas } => Some(replicas),
        ServiceMode::Global | ServiceMode::GlobalJob | ServiceMode::ReplicatedJob { .. } => None,
    }
}

/// True for a job, and for a service without a port whose tasks are never restarted.
pub(crate) fn runs_once(spec: &ServiceSpec) -> bool {
    let is_job = matches!(spec.mode, ServiceMode::GlobalJob | ServiceMode::ReplicatedJob { .. });
    let has_port = spec.endpoint.iter().any(|endpoint| !endpoint.ports.is_empty());
    is_job || !has_port && spec.task.restart.is_some_and(|policy| policy.condition == RestartCondition::None)
}
