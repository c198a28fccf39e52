//! The answer: what changes, what causes harm, and what to do about it.
mod advice;
mod fix;
pub(crate) mod further_trials;
mod present;
mod replay;
mod report;
mod restore;
mod without_runs;

use std::collections::BTreeMap;
use std::sync::Arc;

use from_stack::assumption::Assumption;
use from_stack::error::PlanError;
use from_stack::inputs::assumed::NodeSize;
use from_stack::inputs::{Basis, Inputs, Prepared, Question, Target};
use from_stack::trial::exits::fails_unseen;
use from_stack::trial::{Action, Outcome, Runs, ServicePlan, Trial, full_name, what_if};
use from_stack::words::{distinct, key, list, plain, span};
use scenarios::budget::{Meter, Share};
use scenarios::health_checks;
use scenarios::known_images::{self, ImagesFile};
use sim_core::kernel::{SimDuration, SortedSet};
use sim_core::model::HostId;
use sim_core::model::setup::by_image::{has_image_key, image_key};
use sim_core::model::setup::{OnStop, Ties, image_name};

pub use self::fix::{AppliedAdvice, FixedFiles, fix, metered_fix};
pub use self::report::{Plan, PlanSet};
pub(crate) use self::report::{is_calm, merged};
use crate::doctor::Diagnosis;
use crate::findings::accept::{Acceptance, Accepted};
use crate::findings::kinds::refused;
use crate::findings::{self, Evidence, Finding, baseline, reach, unchanged, weight};

/// The largest number of runs.
const RUNS_MAX: u64 = 20;
/// The maximum of changed services times runs: each costs time at every node.
const CHANGES_MAX: u64 = 80;
/// A longer pull weighs on the times of a plan.
const SLOW_PULL: SimDuration = SimDuration::from_secs(20);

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

/// Finds out what a deployment will do, by trying it. `tick` is called after each run.
///
/// # Errors
/// If docker refuses the files, or the cluster cannot be simulated.
pub fn plan(question: &Question<'_>, tick: &(dyn Fn() + Sync)) -> Result<Plan, PlanError> {
    plan_with(question, &PlanOptions::default(), tick)
}

/// The settings of a plan besides those of its [`Question`].
#[derive(Clone, Debug)]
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
    /// True to write a scenario for each finding that a run shows.
    pub writes_scenarios: bool,
    /// True to leave out the runs for what only the details show. Such a report may only be printed as text without details.
    pub omits_details: bool,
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
            writes_scenarios: false,
            omits_details: false,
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
    metered_plan(question, options, Meter::of_ticks(tick))
}

/// Like [`plan_with`], with a total of the runs.
pub fn metered_plan(
    question: &Question<'_>,
    options: &PlanOptions,
    meter: Meter<'_>,
) -> Result<Plan, PlanError> {
    let mut prepared = match question.prepare(options.images.as_ref(), &options.inputs, NodeSize::AsNeeded) {
        Err(PlanError::Stack(error)) if options.inputs.reports_refusals => {
            return Ok(without_runs::of_refusal(question, &options.inputs, &error));
        }
        prepared => prepared?,
    };
    if let Some(report) = without_runs::unchanged(question, &options.inputs, &prepared) {
        return Ok(report);
    }
    let setup = Arc::make_mut(&mut prepared.setup);
    setup.settings.ties = options.ties;
    setup.on_stop.extend(options.on_stop.clone());
    let diagnoses = match question.cluster {
        Target::Dump { dump, .. } => present::diagnoses(dump),
        Target::Nodes { .. } => Vec::new(),
    };
    present::assume_callers_recover(&mut prepared, &diagnoses);
    let mut accepted = Accepted::of(&prepared.stack);
    accepted.kinds.extend(options.accept.iter().cloned());
    let mut runs = Runs::new(&prepared, meter);
    runs.outcomes = runs.all(vec![Trial { keeps_story: true, ..runs.trial(1) }]);
    let first = &runs.outcomes[0];
    if prepared.was.is_some() && first.services.is_empty() {
        let error = first.refusal.as_ref().map(ToString::to_string).unwrap_or_default();
        if options.inputs.reports_refusals {
            let inputs =
                Inputs { old_refusal: Some(prepared.unknown.show(&error)), ..options.inputs.clone() };
            return metered_plan(question, &PlanOptions { inputs, ..options.clone() }, meter);
        }
        let problem = format!("docker refuses the stack as it was: {error}");
        return Err(PlanError::refused(problem, "give --was the files that are deployed now"));
    }
    let run_count = affordable_runs(first);
    runs.add(2..=run_count);
    let mut report = report_of_runs(question, options, &runs, &accepted, diagnoses);
    restore::restore(&mut report, &prepared.unknown);
    Ok(report)
}

/// How many runs a plan makes, going by the cost of the first. The cost is counted in events and not in seconds, so that
/// all machines give the same plan.
fn affordable_runs(first: &Outcome) -> u64 {
    let changed =
        first.services.values().filter(|service| service.replaced + service.new + service.stopped > 0);
    let changed_count = changed.count().max(1) as u64;
    Share::PlanSeeds.runs(first.work).min(CHANGES_MAX / changed_count + 1).clamp(1, RUNS_MAX)
}

/// Judges the runs, and makes further ones for advice, bad releases and the story. `diagnoses` say what is broken before
/// the deployment. The report still has the placeholders for unknown values.
fn report_of_runs(
    question: &Question<'_>,
    options: &PlanOptions,
    runs: &Runs<'_>,
    accepted: &Accepted,
    diagnoses: Vec<Diagnosis>,
) -> Plan {
    let prepared = runs.prepared;
    let services = runs.services();
    let is_new = services.iter().all(|service| service.action == Action::Create);
    let evidence = Evidence { runs, services: &services, is_new, accepted };

    let mut findings = evidence.findings();
    baseline::judge(&mut findings, &evidence);
    weight::mark_inherent(&mut findings, &evidence);
    let files = advice::Files::new(question, prepared);
    let fixed = advice::add_to(&mut findings, &evidence, &files, options.is_for_files);
    // The findings of runs with advice are compared with these, at the levels that their rules give them.
    let unweighted = findings.clone();
    weight::lower_levels(&mut findings);
    unchanged::add_broken(&mut findings, &evidence);
    findings::rank(&mut findings, accepted);
    findings.iter_mut().for_each(|finding| finding.locate(&prepared.stack));
    let mut on_single_node = None;
    if !options.is_for_files {
        further_trials::add_deploying_node(&mut findings, runs);
        on_single_node = further_trials::on_single_node(question, options, &evidence, &findings);
    }
    if options.writes_scenarios && !options.is_for_files {
        replay::add_to(&mut findings, runs, options.images.as_ref());
    }

    let has_details = !options.is_for_files && !options.omits_details;
    let tries_bad_releases = has_details || !options.is_for_files && is_calm(&findings);
    let what_if = if tries_bad_releases { what_if::cases(runs, &services, has_details) } else { Vec::new() };
    let against_bad_release = advice::against_bad_release(&what_if, &evidence, &unweighted, &files);

    // The story is that of the run which shows the worst finding.
    let seed = findings.iter().find_map(Finding::seed).filter(|_| has_details).unwrap_or(1);
    let rerun =
        runs.all((seed > 1).then(|| Trial { keeps_story: true, ..runs.trial(seed) }).into_iter().collect());
    let story_run = rerun.first().unwrap_or(&runs.outcomes[0]);
    let ignored = |(service, key)| format!("services.{service}.{key}");

    let mut assumptions: Vec<Assumption> = prepared.assumptions.iter().cloned().collect();
    assumptions.extend(known_image_behaviour(prepared, &services));
    assumptions.extend(assumed_checks(prepared, &services));
    assumptions.extend(unsimulated_routes(prepared, &services));
    assumptions.extend(late_failures(prepared, &services));
    assumptions.extend(slow_pulls(prepared, &services, question, options));
    assumptions.extend(on_single_node);
    let broken = present::judge(diagnoses, &findings, runs);
    let basis = basis_of(runs, &services);
    Plan {
        findings,
        fixed,
        sites: Some(prepared.sites.list.clone()),
        story_seed: Some(seed),
        knows_nodes: prepared.knows_nodes(),
        refuses_edit: runs.outcomes[0].refusal.as_ref().is_some_and(|refusal| refusal.edit().is_some()),
        endings: services.iter().map(|service| (service.name.clone(), runs.ending(service))).collect(),
        ends: services.iter().map(|service| (service.name.clone(), runs.ends(service))).collect(),
        broken,
        intended: refused::intended(runs),
        downtimes: services.iter().map(|service| (service.name.clone(), runs.downtime(service))).collect(),
        against_bad_release,
        known_images: prepared.known_images.clone(),
        assumptions,
        requested: Some(services_with_requests(runs, &services)),
        assumed_times: services_with_assumed_times(prepared, &services),
        is_new,
        new_networks: runs.outcomes[0].new_networks,
        ignored_keys: prepared.stack.ignored_keys().into_iter().map(ignored).collect(),
        what_if,
        story: story_run.story.clone(),
        begins: story_run.start,
        memory: story_run.memory.clone(),
        services,
        ..Plan::empty(prepared.deploy.stack.clone(), basis)
    }
}

/// The inputs of a plan, with the number of its runs and their rates of requests.
fn basis_of(runs: &Runs<'_>, services: &[ServicePlan]) -> Basis {
    let rates =
        runs.outcomes[0].services.values().filter_map(|service| Some(service.requests.as_ref()?.rate));
    Basis {
        runs: runs.outcomes.len(),
        load: rates.collect::<SortedSet<u64>>().into_iter().collect(),
        assumes_pull: services.iter().any(|service| has_unknown_pull_time(runs.prepared, service)),
        ..runs.prepared.basis.clone()
    }
}

/// The names of the services to which any run has sent requests.
fn services_with_requests(runs: &Runs<'_>, services: &[ServicePlan]) -> SortedSet<String> {
    let names = services.iter().map(|service| &service.name);
    names.filter(|name| runs.of(&full_name(runs, name)).any(|run| run.requests.is_some())).cloned().collect()
}

/// The names of the services whose new tasks take an assumed time to pull their image or to start.
fn services_with_assumed_times(prepared: &Prepared, services: &[ServicePlan]) -> SortedSet<String> {
    let assumed = services.iter().filter(|service| {
        let starts_known_image =
            service.new + service.replaced > 0 && prepared.known_images.contains(&service.image);
        starts_known_image || has_unknown_pull_time(prepared, service)
    });
    assumed.map(|service| service.name.clone()).collect()
}

/// Says how the known images of the services that change are assumed to behave.
fn known_image_behaviour(prepared: &Prepared, services: &[ServicePlan]) -> Option<Assumption> {
    let is_started =
        |image: &&String| services.iter().any(|service| service.image == **image && !service.stays());
    let started = prepared.known_images.iter().filter(is_started);
    let text = known_images::sentence(&prepared.setup, started, &prepared.specs())?;
    Some(Assumption { code: "start", subjects: prepared.known_images.clone(), text })
}

/// Names the services with new tasks whose health checks are only assumed to pass once the program listens.
fn assumed_checks(prepared: &Prepared, services: &[ServicePlan]) -> Option<Assumption> {
    let started = services.iter().filter(|service| service.new + service.replaced > 0);
    let started: SortedSet<&str> = started.map(|service| service.name.as_str()).collect();
    let mut subjects = Vec::new();
    for spec in prepared.deploy.services.iter().map(|create| &create.spec) {
        let name = key(&prepared.deploy.stack, &spec.annotations.name);
        if started.contains(name) && health_checks::is_assumed(spec, &prepared.setup) {
            subjects.push(plain(name));
        }
    }
    let text = health_checks::assumption(&subjects)?;
    Some(Assumption { code: "health-check", subjects, text })
}

/// Names the services that change and get no requests through their proxy, because it reads their container labels.
fn unsimulated_routes(prepared: &Prepared, services: &[ServicePlan]) -> Option<Assumption> {
    let mut subjects = reach::routed_by_container_labels(prepared);
    subjects.retain(|name| services.iter().any(|service| service.name == *name && !service.stays()));
    let text = format!(
        "Not simulated: requests through Traefik to {}. The labels of containers are only checked for mistakes.",
        list(&subjects)
    );
    (!subjects.is_empty()).then_some(Assumption { code: "container-labels", subjects, text })
}

/// Names the images that new tasks are slow to pull only because tasks of the dump were slow to start.
fn slow_pulls(
    prepared: &Prepared,
    services: &[ServicePlan],
    question: &Question<'_>,
    options: &PlanOptions,
) -> Option<Assumption> {
    let written = options.images.as_ref().map(ImagesFile::entries).unwrap_or_default();
    let is_given = |name: &str| {
        written.contains_key(name)
            || question.images.as_ref().is_some_and(|images| images.listed.contains_key(name))
    };
    let slow = |service: &ServicePlan| {
        let name = image_name(&service.image);
        let pull = prepared.setup.images.profile(&service.image, HostId(0)).pull;
        let is_dumped = prepared.described_images.contains(&*image_key(name))
            && !has_image_key(&service.image, &mut |key| is_given(key));
        (is_dumped && pull > SLOW_PULL).then(|| format!("{} for {}", span(pull), plain(name)))
    };
    let started = services.iter().filter(|service| service.new + service.replaced > 0);
    let subjects = distinct(started.filter_map(slow));
    let text = format!(
        "Assumed: a pull takes as long as tasks of the dump took to start, which includes any wait for a node: {}.",
        list(&subjects)
    );
    (!subjects.is_empty()).then_some(Assumption { code: "slow-pulls", subjects, text })
}

/// Names the services whose new tasks fail after the runs have ended.
fn late_failures(prepared: &Prepared, services: &[ServicePlan]) -> Option<Assumption> {
    let late = services.iter().filter(|service| {
        service.new + service.replaced > 0 && fails_unseen(&prepared.setup, &service.image)
    });
    let subjects: Vec<String> = late.map(|service| service.name.clone()).collect();
    let text =
        format!("Not checked: tasks of {} hang or turn unhealthy after more than an hour.", list(&subjects));
    (!subjects.is_empty()).then_some(Assumption { code: "late-failure", subjects, text })
}

/// True if new tasks of a service pull an image, and no file says how long that takes.
fn has_unknown_pull_time(prepared: &Prepared, service: &ServicePlan) -> bool {
    service.new + service.replaced > 0 && !prepared.is_described(&service.image)
}
