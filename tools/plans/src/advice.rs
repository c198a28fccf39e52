//! Changes of the stack file that help, each tried in runs of its own. What did not help is never advised.
use std::sync::Arc;

use sim_core::kernel::SimDuration;
use sim_core::model::setup::ImageSetup;
use sim_core::model::spec::{HealthConfig, MountKind};
use sim_core::model::{HostId, PublishMode, ServiceSpec, Setup, UpdateOrder};

use crate::plan::{Runs, replicas};
use crate::trial::{End, Outcome, ServiceOutcome, Trial};
use crate::words::memory;

/// How many runs each change gets.
const RUNS: usize = 3;
/// How many changes are combined at most.
const STEPS_MAX: usize = 3;

/// Settings that help together.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Advice {
    /// The settings below the service, each with its value and perhaps a remark.
    pub settings: Vec<Setting>,
    /// The requests that are still lost, in the worst run.
    pub lost: u64,
    /// How long the service still does not answer, in the worst run.
    pub silence: SimDuration,
    /// How long the deployment of the service takes, in the slowest run.
    pub took: SimDuration,
    /// What remains with each of several changes alone: its name, and how long the service does not answer then.
    pub alone: Vec<(String, SimDuration)>,
}

/// A setting of a stack file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Setting {
    /// Its place below the service: `deploy.update_config.order`.
    pub path: String,
    /// Its value as YAML.
    pub value: String,
    /// What to know about it; may be empty.
    pub remark: String,
}

/// A change that may help.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Step {
    HealthCheck,
    StartFirst,
    StopFirst,
    OneByOne,
    /// Reserve only this many bytes.
    LessMemory(i64),
    SecondReplica,
}

/// How much a deployment hurts a service: if it never ends, how long it does not answer, and how many requests are lost.
type Hurt = (bool, SimDuration, u64);

/// How long a service does not answer.
pub(crate) fn silence(seen: &ServiceOutcome) -> SimDuration {
    match (&seen.requests, seen.down) {
        (Some(requests), _) => requests.silence,
        (None, Some((_, length))) => length,
        (None, None) => SimDuration::ZERO,
    }
}

fn hurt(seen: &ServiceOutcome) -> Hurt {
    (seen.end != End::Settled, silence(seen), seen.requests.as_ref().map_or(0, |requests| requests.lost))
}

/// What remains of the harm in the worst of some runs. None if docker refuses the change.
fn worst(outcomes: &[Outcome], service: &str) -> Option<Hurt> {
    let mut worst = (false, SimDuration::ZERO, 0);
    for outcome in outcomes {
        let (stuck, silence, lost) = hurt(outcome.services.get(service)?);
        worst = (worst.0 || stuck || outcome.refusal.is_some(), worst.1.max(silence), worst.2.max(lost));
    }
    Some(worst)
}

/// What prevents that users lose requests or a service loses its tasks: the best change or combination.
pub(crate) fn against_loss(runs: &Runs<'_>, service: &str, seen: &[&ServiceOutcome]) -> Vec<Advice> {
    let Some(spec) = seen.first().and_then(|one| one.after.as_ref()) else { return Vec::new() };
    let count = RUNS.min(runs.outcomes.len());
    let Some(now) = worst(&runs.outcomes[..count], service) else { return Vec::new() };
    let image = runs.prepared.setup.images.profile(&spec.task.container.image, HostId(0));
    let has_check = spec.task.container.health.is_some() || image.health.check.is_some();
    let update = spec.update.unwrap_or_default();
    let has_host_port =
        spec.endpoint.iter().flat_map(|it| &it.ports).any(|it| it.publish_mode == PublishMode::Host);
    let mut steps = Vec::new();
    if !has_check && !image.server.listens_after.is_zero() {
        steps.push(Step::HealthCheck);
    }
    if update.order == UpdateOrder::StopFirst && !has_host_port && !writes_alone(spec) {
        steps.push(Step::StartFirst);
    }
    if update.parallelism != 1 && replicas(spec) != Some(1) {
        steps.push(Step::OneByOne);
    }
    if replicas(spec) == Some(1) && !writes_alone(spec) {
        steps.push(Step::SecondReplica);
    }
    let alone: Vec<(Vec<Step>, Tried)> =
        try_all(runs, service, steps.iter().map(|step| vec![*step]).collect());
    let mut best: Option<(Vec<Step>, Tried)> = None;
    let mut next = alone.clone();
    loop {
        let better = next.into_iter().filter(|(_, tried)| {
            best.as_ref().map_or(tried.hurt < now, |(_, known)| tried.hurt < known.hurt)
        });
        let Some(found) = better.min_by_key(|(steps, tried)| (tried.hurt, steps.len())) else { break };
        let is_enough = found.1.hurt == (false, SimDuration::ZERO, 0) || found.0.len() >= STEPS_MAX;
        let more = steps.iter().filter(|step| !found.0.contains(step));
        let more: Vec<Vec<Step>> = more.map(|step| [found.0.as_slice(), &[*step]].concat()).collect();
        best = Some(found);
        if is_enough || more.is_empty() {
            break;
        }
        next = try_all(runs, service, more);
    }
    // A change that leaves most of the harm does not help.
    let helps = |tried: &Tried| {
        let (stuck, silence, lost) = tried.hurt;
        !stuck && silence.times(2) <= now.1 && lost * 2 <= now.2.max(lost)
    };
    let Some((mut chosen, tried)) = best.filter(|(_, tried)| helps(tried)) else { return Vec::new() };
    chosen.sort_by_key(|step| steps.iter().position(|known| known == step));
    let remains = |step: &Step| {
        let tried = alone.iter().find(|(steps, _)| steps == &[*step])?;
        Some((step.name().to_owned(), tried.1.hurt.1))
    };
    let parts = if chosen.len() > 1 { chosen.iter().filter_map(remains).collect() } else { Vec::new() };
    vec![advice(&chosen, &tried, parts)]
}

/// What lets a service get all its tasks: every change that does.
pub(crate) fn against_obstacle(runs: &Runs<'_>, service: &str, seen: &ServiceOutcome) -> Vec<Advice> {
    let Some(spec) = &seen.after else { return Vec::new() };
    let mut steps = Vec::new();
    if spec.update.unwrap_or_default().order == UpdateOrder::StartFirst {
        steps.push(Step::StopFirst);
    }
    let reserved = spec.task.resources.as_ref().and_then(|it| it.reservations.as_ref());
    let reserved = reserved.map_or(0, |it| it.memory_bytes);
    if let Some(free) = seen.free_memory.filter(|free| *free < reserved) {
        let step = if free >= 1 << 30 { 1 << 30 } else { 64 << 20 };
        let whole = free / step * step;
        if whole > 0 {
            steps.push(Step::LessMemory(whole));
        }
    }
    let tried = try_all(runs, service, steps.into_iter().map(|step| vec![step]).collect());
    let works = tried.into_iter().filter(|(_, tried)| !tried.hurt.0);
    works.map(|(steps, tried)| advice(&steps, &tried, Vec::new())).collect()
}

/// True if two tasks at a time would write to the same volume.
fn writes_alone(spec: &ServiceSpec) -> bool {
    let mut mounts = spec.task.container.mounts.iter();
    replicas(spec) == Some(1) && mounts.any(|mount| mount.kind == MountKind::Volume && !mount.read_only)
}

/// What a change has shown.
#[derive(Clone, Debug)]
struct Tried {
    hurt: Hurt,
    took: SimDuration,
}

fn advice(steps: &[Step], tried: &Tried, alone: Vec<(String, SimDuration)>) -> Advice {
    Advice {
        settings: steps.iter().flat_map(|step| step.settings()).collect(),
        lost: tried.hurt.2,
        silence: tried.hurt.1,
        took: tried.took,
        alone,
    }
}

/// Tries sets of changes. Those that docker refuses are left out.
fn try_all(runs: &Runs<'_>, service: &str, sets: Vec<Vec<Step>>) -> Vec<(Vec<Step>, Tried)> {
    let count = RUNS.min(runs.outcomes.len());
    let changed = |steps: &Vec<Step>| {
        let mut trial = runs.trial(1);
        steps.iter().for_each(|step| step.apply(&mut trial, service));
        trial
    };
    let changed: Vec<Trial<'_>> = sets.iter().map(changed).collect();
    let seeds = 1..=count as u64;
    let seeded = changed.iter().flat_map(|trial| seeds.clone().map(|seed| Trial { seed, ..trial.clone() }));
    let outcomes = runs.all(seeded.collect());
    let tried = sets.into_iter().zip(outcomes.chunks(count)).filter_map(|(steps, outcomes)| {
        let took = outcomes.iter().filter_map(|outcome| Some(outcome.services.get(service)?.took)).max();
        Some((steps, Tried { hurt: worst(outcomes, service)?, took: took? }))
    });
    tried.collect()
}

impl Step {
    /// What people call it.
    fn name(self) -> &'static str {
        match self {
            Step::HealthCheck => "healthcheck",
            Step::StartFirst | Step::StopFirst => "order",
            Step::OneByOne => "parallelism",
            Step::LessMemory(_) => "memory",
            Step::SecondReplica => "replicas",
        }
    }

    fn settings(self) -> Vec<Setting> {
        let setting = |path: &str, value: &str, remark: &str| Setting {
            path: path.to_owned(),
            value: value.to_owned(),
            remark: remark.to_owned(),
        };
        match self {
            Step::HealthCheck => vec![
                setting("healthcheck.test", "[CMD, your-check]", "succeeds when the service answers"),
                setting("healthcheck.interval", "5s", ""),
            ],
            Step::StartFirst => vec![setting("deploy.update_config.order", "start-first", "")],
            Step::StopFirst => vec![setting("deploy.update_config.order", "stop-first", "")],
            Step::OneByOne => vec![setting("deploy.update_config.parallelism", "1", "")],
            Step::LessMemory(bytes) => {
                vec![setting("deploy.resources.reservations.memory", &memory(bytes), "")]
            }
            Step::SecondReplica => vec![setting("deploy.replicas", "2", "")],
        }
    }

    /// Changes a run as its author would change the file.
    fn apply(self, trial: &mut Trial<'_>, service: &str) {
        let create = trial.deploy.services.iter_mut().find(|it| it.spec.annotations.name == service);
        let Some(spec) = create.map(|create| &mut create.spec) else { return };
        let update = spec.update.get_or_insert_default();
        match self {
            Step::HealthCheck => {
                let task = Arc::make_mut(&mut spec.task);
                let interval = Some(SimDuration::from_secs(5));
                let test = vec!["CMD".to_owned(), "your-check".to_owned()];
                task.container.health = Some(HealthConfig { test, interval, ..HealthConfig::default() });
                check_answers(Arc::make_mut(&mut trial.setup), &task.container.image);
            }
            Step::StartFirst => update.order = UpdateOrder::StartFirst,
            Step::StopFirst => update.order = UpdateOrder::StopFirst,
            Step::OneByOne => update.parallelism = 1,
            Step::LessMemory(bytes) => {
                let resources = Arc::make_mut(&mut spec.task).resources.get_or_insert_default();
                resources.reservations.get_or_insert_default().memory_bytes = bytes;
            }
            Step::SecondReplica => {
                spec.mode = sim_core::model::ServiceMode::Replicated { replicas: 2 };
            }
        }
    }
}

/// Lets the health check of an image succeed only when its program listens.
fn check_answers(setup: &mut Setup, image: &str) {
    let mut profile = setup.images.profile(image, HostId(0)).clone();
    profile.health.healthy_after = profile.health.healthy_after.max(profile.server.listens_after);
    setup.images.listed.insert(image.to_owned(), ImageSetup { profile, ..ImageSetup::default() });
}
