//! Tells what a change brings about from what any update of the old files has too.
//!
//! The baseline is the stack as it was, deployed over itself, with a new release of the image for each service whose tasks
//! the change touches. The same kinds of findings judge it. What they find there as well, and no less severe, is standing.
use std::sync::Arc;

use from_stack::fields::{Change, Field};
use from_stack::inputs::{Gaps, Prepared};
use from_stack::trial::{Action, End, Runs, ServiceOutcome, ServicePlan, full_name};
use from_stack::words::{belongs, span};
use scenarios::profile::keeps_data;
use sim_core::kernel::{SimDuration, SortIndirect, SortedSet};
use sim_core::model::command::{ResolveImage, STACK_IMAGE_LABEL, StackDeploy};
use sim_core::model::setup::by_image::image_key;
use sim_core::model::setup::{ImageProfile, ImageSetup};
use sim_core::model::{HostId, ServiceSpec};

use crate::findings::accept::Accepted;
use crate::findings::data::is_overlap_in_update;
use crate::findings::{Evidence, Finding, Level, Proof, Topic, kinds};

/// How many runs of the baseline are made at first. More follow only if a finding still looks new.
const FIRST_RUNS: usize = 2;

/// The settings that decide whether users notice a replacement of tasks.
const ROLLOUT_SETTINGS: [&str; 12] = [
    "deploy.replicas",
    "deploy.mode",
    "deploy.update_config.order",
    "deploy.update_config.parallelism",
    "deploy.update_config.delay",
    "deploy.endpoint_mode",
    "deploy.placement",
    "deploy.labels",
    "healthcheck",
    "stop_",
    "ports",
    "networks",
];

/// Sets `is_new` and `is_transient` of all findings, by running the baseline where needed. Standing findings about
/// unchanged services become notes.
pub(crate) fn judge(findings: &mut [Finding], evidence: &Evidence<'_>) {
    findings.iter_mut().for_each(|finding| finding.is_transient = is_transient(finding, evidence.runs));
    let is_undecided = |finding: &Finding| finding.is_new && may_be_preexisting(finding, evidence);
    if evidence.is_new || !findings.iter().any(is_undecided) {
        return;
    }
    let runs = evidence.runs;
    let touched = evidence.services.iter().filter(|service| is_touched(service));
    let released: SortedSet<String> = touched.map(|service| full_name(runs, &service.name)).collect();
    let prepared = prepare(runs, &released);
    let mut baseline = runs.variant(&prepared, []);
    let run_count = if released.is_empty() { 1 } else { runs.outcomes.len() };
    let mut preexisting = Vec::new();
    for count in [FIRST_RUNS.min(run_count), run_count] {
        baseline.add(baseline.outcomes.len() as u64 + 1..=count as u64);
        // A release undoes nothing.
        let services = baseline.outcomes.iter_mut().flat_map(|outcome| outcome.services.values_mut());
        services.for_each(|service| service.previous = None);
        preexisting = findings_of(&baseline, &released);
        for finding in findings.iter_mut().filter(|finding| is_undecided(finding)) {
            finding.is_new = match finding.is_transient {
                true => is_worsened(finding, evidence, &baseline),
                false => !preexisting.iter().any(|old| covers(old, finding, &baseline)),
            };
        }
        let depends_on_seed = |finding: &Finding| finding.topic() != Some(Topic::Settings);
        if count == run_count
            || !findings.iter().any(|finding| is_undecided(finding) && depends_on_seed(finding))
        {
            break;
        }
    }
    for finding in findings {
        mute_if_untouched(finding, evidence);
        if is_undecided(finding) && finding.is_transient {
            explain_new_downtime(finding, evidence, &baseline, &preexisting);
        }
    }
}

/// Makes a note of a standing finding about what the deployment leaves alone, so that it does not decide the verdict.
fn mute_if_untouched(finding: &mut Finding, evidence: &Evidence<'_>) {
    let is_left_alone =
        !finding.is_transient && service_of(finding, evidence).is_some_and(ServicePlan::stays);
    if !finding.is_new && (is_left_alone || evidence.services.iter().all(ServicePlan::stays)) {
        finding.dormant_level = Some(finding.level).filter(|level| *level != Level::Note);
        finding.level = Level::Note;
    }
}

/// Adds what an update cost before the change to a finding about transient downtime. The finding becomes a note if
/// the downtime ends an overlap of two writers that is among the `preexisting` findings.
fn explain_new_downtime(
    finding: &mut Finding,
    evidence: &Evidence<'_>,
    baseline: &Runs<'_>,
    preexisting: &[Finding],
) {
    // The baseline has no update of a service that suffers from the change of another one.
    let comparison = comparison_with_baseline(finding, baseline)
        .filter(|_| service_of(finding, evidence).is_some_and(is_touched));
    finding.reasons.extend(comparison);
    let is_same_service = |old: &&Finding| old.service == finding.service;
    let had_overlap =
        preexisting.iter().filter(is_same_service).any(|old| is_overlap_in_update(old, baseline));
    if had_overlap && only_stops_first(finding, evidence) {
        downgrade_to_note(finding);
    }
}

/// True if a service with data changes its update order, and neither has fewer tasks nor replaces more at once.
fn only_stops_first(finding: &Finding, evidence: &Evidence<'_>) -> bool {
    let Some(service) = service_of(finding, evidence) else { return false };
    let changes = |path: &str| service.fields.iter().any(|field| field.path == path);
    let specs = outcomes_of(finding, evidence.runs).into_iter().filter_map(|run| run.after.as_ref());
    changes("deploy.update_config.order")
        && service.stopped == 0
        && (service.before() == 1 || !changes("deploy.update_config.parallelism"))
        && specs.take(1).any(|spec| keeps_data(&evidence.runs.prepared.setup, spec))
}

/// Makes a note of the pause that keeps two tasks off the same data.
fn downgrade_to_note(finding: &mut Finding) {
    let until = finding.until.as_ref().map(|until| format!(", {until}")).unwrap_or_default();
    finding.text = format!(
        "With stop-first, the old and the new task no longer write at once. A pause is the price of safe data. {}{until}.",
        finding.text.trim_end_matches('.')
    );
    finding.level = Level::Note;
}

/// True if the baseline could have this finding too. False for findings that only this change can cause, and for a
/// change that harms data or cannot finish, which counts as new whatever the old files did.
fn may_be_preexisting(finding: &Finding, evidence: &Evidence<'_>) -> bool {
    let is_problem = finding.level == Level::Problem;
    let is_always_new = |service: &ServicePlan| {
        let harms_data = is_problem && finding.topic() == Some(Topic::Data);
        let is_of_rollout = matches!(finding.topic(), Some(Topic::Rollout | Topic::Requests));
        let fails = !service.converges
            && (is_problem && is_of_rollout
                || finding.witness.is_some_and(|witness| is_of_rollout || witness.proof == Proof::Ending));
        !matches!(service.action, Action::Update | Action::None)
            || is_touched(service) && (harms_data || fails)
    };
    finding.topic() != Some(Topic::Refusal)
        && finding.code != kinds::image_may_have_moved::KIND.code
        && finding.code != kinds::failed_before::KIND.code
        && finding.code != kinds::stale_address::KIND.code
        && !service_of(finding, evidence).is_some_and(is_always_new)
}

fn service_of<'a>(finding: &Finding, evidence: &Evidence<'a>) -> Option<&'a ServicePlan> {
    evidence.services.iter().find(|service| Some(&service.name) == finding.service.as_ref())
}

/// True if the deployment updates a service in a way that starts, stops or replaces tasks.
fn is_touched(service: &ServicePlan) -> bool {
    let moves = service.replaced + service.new + service.stopped > 0;
    service.action == Action::Update && (moves || service.fields.iter().any(|field| field.replaces_tasks))
}

/// The inputs of the baseline: the old stack, with a new image digest for the services whose full names are in
/// `released`.
fn prepare(runs: &Runs<'_>, released: &SortedSet<String>) -> Prepared {
    let mut prepared = runs.prepared.clone();
    let mut deploy = prepared.was.clone().unwrap_or_else(|| stack_from_dump(runs.prepared));
    // The client keeps the digest of an image whose label is the same, and takes the given one otherwise.
    deploy.resolve_image = ResolveImage::Never;
    deploy.prune = false;
    for spec in deploy.services.iter_mut().map(|create| &mut create.spec) {
        if released.contains(&spec.annotations.name) {
            spec.annotations.labels.entry(STACK_IMAGE_LABEL.to_owned()).or_default().push('+');
            let container = &mut Arc::make_mut(&mut spec.task).container;
            container.digest = Some(container.digest.unwrap_or(0).wrapping_add(1));
            // A reference that has its own digest keeps it, so something else has to differ.
            if container.image.contains('@') {
                container.labels.entry(STACK_IMAGE_LABEL.to_owned()).or_default().push('+');
            }
            assume_same_times(&mut prepared, spec);
        }
    }
    prepared.deploy = deploy;
    if let Some(stack) = &prepared.was_stack {
        prepared.stack = Arc::clone(stack);
    }
    prepared.unknown_files.clear();
    prepared.gaps = Gaps::default();
    prepared
}

/// The stack as the dump has it.
fn stack_from_dump(prepared: &Prepared) -> StackDeploy {
    let existing = &prepared.setup.initial.existing;
    let stack = &prepared.deploy.stack;
    let services = existing.services.iter().map(|service| &service.create);
    let services: Vec<_> =
        services.filter(|create| belongs(&create.spec.annotations.labels, stack)).cloned().collect();
    let used = services.iter().flat_map(|create| &create.networks).map(|network| &network.network);
    let used: SortedSet<&String> = used.collect();
    let (stack_networks, external): (Vec<_>, Vec<_>) = (existing.networks.iter())
        .filter(|network| used.contains(&network.annotations.name))
        .partition(|network| belongs(&network.annotations.labels, stack));
    StackDeploy {
        networks: stack_networks.into_iter().cloned().collect(),
        external_networks: external.iter().map(|network| network.annotations.name.clone()).collect(),
        files: Vec::new(),
        services,
        ..prepared.deploy.clone()
    }
}

/// Gives the old image of a service the times that are assumed for the new one, so that assumptions make no difference.
fn assume_same_times(prepared: &mut Prepared, old: &ServiceSpec) {
    let mut specs = prepared.deploy.services.iter().map(|create| &create.spec);
    let Some(new) = specs.find(|spec| spec.annotations.name == old.annotations.name) else { return };
    let old = &old.task.container.image;
    let new = &new.task.container.image;
    let [mut profile, assumed] =
        [old, new].map(|image| prepared.setup.images.profile(image, HostId(0)).clone());
    if !prepared.described_images.contains(&*image_key(new))
        && startup_times(&profile) != startup_times(&assumed)
    {
        [profile.pull, profile.start, profile.server.listens_after, profile.health.healthy_after] =
            startup_times(&assumed);
        let images = &mut Arc::make_mut(&mut prepared.setup).images;
        images.listed.insert(image_key(old).into_owned(), ImageSetup { profile, ..ImageSetup::default() });
    }
}

fn startup_times(profile: &ImageProfile) -> [SimDuration; 4] {
    [profile.pull, profile.start, profile.server.listens_after, profile.health.healthy_after]
}

/// The findings of the baseline, in which the `released` services count as updated. Empty if docker refuses it.
fn findings_of(baseline: &Runs<'_>, released: &SortedSet<String>) -> Vec<Finding> {
    if baseline.outcomes.iter().any(|outcome| outcome.refusal.is_some()) {
        return Vec::new();
    }
    let mut services = baseline.services();
    for service in
        services.iter_mut().filter(|service| released.contains(&full_name(baseline, &service.name)))
    {
        let path = "digest".to_owned();
        service.fields.push(Field { path, change: Change::Changed, values: None, replaces_tasks: true });
        service.action = Action::Update;
    }
    Evidence { runs: baseline, services: &services, is_new: false, accepted: &Accepted::default() }.findings()
}

/// True if `old`, a finding of the baseline, is about the same thing as `new` and no less severe.
fn covers(old: &Finding, new: &Finding, baseline: &Runs<'_>) -> bool {
    // Without a service or a subject, only its text says what a finding is about.
    let is_identified = new.service.is_some() || !new.subject.is_empty();
    // After an update that has failed, both are changes from the last spec that has worked, and maybe different ones.
    let has_failed = |name: &String| baseline.prepared.last_working(&full_name(baseline, name)).is_some();
    let is_identified = is_identified
        && !(new.topic() == Some(Topic::Settings) && new.service.as_ref().is_some_and(has_failed));
    (old.code, &old.service, &old.subject) == (new.code, &new.service, &new.subject)
        && (is_identified || old.text == new.text)
        && old.level >= new.level
        && !is_transient(old, baseline)
}

/// The outcome of the finding's service in each run. Empty for a finding without a service.
fn outcomes_of<'a>(finding: &Finding, runs: &'a Runs<'_>) -> Vec<&'a ServiceOutcome> {
    let name = finding.service.as_ref().map(|service| full_name(runs, service));
    runs.outcomes.iter().filter_map(|outcome| outcome.services.get(name.as_ref()?)).collect()
}

/// True for requests that fail, or a service that is down, only while tasks are replaced.
fn is_transient(finding: &Finding, runs: &Runs<'_>) -> bool {
    let recovers = |run: &&ServiceOutcome| run.end == End::Converged && !run.stays_down();
    finding.topic() == Some(Topic::Requests)
        && finding.level != Level::Note
        && finding.times.is_some()
        && finding.service.is_some()
        && outcomes_of(finding, runs).iter().all(recovers)
}

/// The harm of a run to the users of a service: the time for which all requests would have to fail to lose as many.
fn equivalent_downtime(run: &ServiceOutcome) -> SimDuration {
    let losses = run.requests.iter().filter(|loss| !loss.is_small());
    let times = losses.map(|loss| SimDuration::from_millis(loss.lost * 1_000 / loss.rate.max(1)));
    times.fold(downtime(run), SimDuration::max)
}

/// How long a service does not answer or has no task. Its callers may be away at the same time, and so notice nothing.
fn downtime(run: &ServiceOutcome) -> SimDuration {
    run.down.map_or(SimDuration::ZERO, |gap| gap.length).max(run.outage())
}

/// True if the settings of the change make a passing harm clearly worse than it is in every run of the baseline.
fn is_worsened(finding: &Finding, evidence: &Evidence<'_>, baseline: &Runs<'_>) -> bool {
    let now = outcomes_of(finding, evidence.runs);
    let before = outcomes_of(finding, baseline);
    let Some(service) = service_of(finding, evidence).filter(|_| !before.is_empty()) else { return true };
    // A service that the change leaves alone, or that waits for others, suffers from the change of another one.
    let waits = !evidence.runs.prepared.setup.needs_of(&service.image).is_empty();
    let causes =
        if is_touched(service) && !waits { std::slice::from_ref(service) } else { evidence.services };
    if !causes.iter().any(|service| changes_rollout(service, evidence.runs)) {
        return false;
    }
    let mut downtimes: Vec<SimDuration> = now.iter().map(|run| equivalent_downtime(run)).collect();
    downtimes.sort_indirect();
    // The worst runs are left out, since another seed may have done the same to the baseline.
    let upper_quartile = downtimes[(downtimes.len() - 1) * 3 / 4];
    let worst_before = before.iter().map(|run| equivalent_downtime(run)).max().unwrap_or_default();
    let loses_last_task = now.iter().all(|run| run.fewest == 0) && before.iter().all(|run| run.fewest > 0);
    worst_before.is_zero()
        || loses_last_task
        || upper_quartile > worst_before.times(2) + SimDuration::from_secs(1)
}

/// True if a service comes or goes, has other settings for its rollout, or an image that is known to behave otherwise.
fn changes_rollout(service: &ServicePlan, runs: &Runs<'_>) -> bool {
    let is_for_rollout = |field: &Field| ROLLOUT_SETTINGS.iter().any(|start| field.path.starts_with(start));
    let name = full_name(runs, &service.name);
    let specs = runs.of(&name).find_map(|run| run.before.as_ref().zip(run.after.as_ref()));
    let Some((before, after)) = specs else { return true };
    let old = &before.task.container.image;
    let new = &after.task.container.image;
    let profile = |image| runs.prepared.setup.images.profile(image, HostId(0));
    let needs = |image| runs.prepared.setup.needs_of(image);
    service.fields.iter().any(is_for_rollout)
        || needs(old) != needs(new)
        || runs.prepared.described_images.contains(new) && profile(old) != profile(new)
}

/// A sentence that compares a transient harm with the baseline.
fn comparison_with_baseline(finding: &Finding, baseline: &Runs<'_>) -> Option<String> {
    if outcomes_of(finding, baseline).iter().any(|run| run.end != End::Converged) {
        return None;
    }
    // The two figures must measure the same. Docker stops listing a task some seconds before its program ends.
    let outage = |run: &ServiceOutcome| match run.outage() {
        _ if finding.counts_start => run.time_without_program,
        SimDuration::ZERO => downtime(run),
        outage => outage,
    };
    let worst = outcomes_of(finding, baseline)
        .into_iter()
        .max_by_key(|run| (outage(run), equivalent_downtime(run)))?;
    let result = match (&worst.requests, outage(worst)) {
        (_, outage) if !outage.is_zero() => format!("takes it down for {}", span(outage)),
        (None, _) => "always leaves a task running".to_owned(),
        (Some(loss), _) if loss.lost == 0 => "loses no request".to_owned(),
        (Some(_), _) => "loses some requests, but others are answered".to_owned(),
    };
    Some(format!("Before this change, an update {result}."))
}
