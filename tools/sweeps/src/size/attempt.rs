//! What a number of workers achieves, and the scenarios that show why one fewer is too few.
use rayon::iter::{IntoParallelIterator, ParallelIterator};
use scenarios::budget::{Share, work};
use scenarios::cluster::SimDuration;
use scenarios::shell::quote;
use scenarios::sites::{SiteList, sites_of_cluster};
use scenarios::{Scenario, known_images};
use serde_json::{Value, json};
use sim_core::kernel::{SortIndirect, SortedMap, SortedSet};

use super::causes::{Cause, Causes, Outlook};
use super::updates::{self, UpdateEnd};
use super::{Availability, Cost, DAY, Losses, REPAIR_TIME, Sizing, losses};
use crate::end_state::{run_to_end, with_random_ties};
use crate::shortfall::{Shortfall, shortfalls};
use crate::witness::{Sequel, Witnesses, time};

/// The most first deployments with random ties. A third of them are made even beyond the budget.
const SEEDS: u64 = 30;
/// The most deployments with random ties whose availability is computed. One is made even beyond the budget.
const PLACEMENTS: u64 = 12;
/// How long an update that waits for ever is watched, at least.
const UPDATE_WATCH_MIN: SimDuration = SimDuration::from_secs(600);

/// A stack on a cluster of one size.
pub struct Attempt {
    /// The text of the scenario that deploys it.
    pub text: String,
    /// The parsed scenario, with the seed and ties of the worst deployment that was tried.
    pub scenario: Scenario,
    /// None if not all tasks run.
    pub sizing: Option<Sizing>,
    /// The services that lack tasks before any loss.
    pub shortfalls: Vec<Shortfall>,
    /// If ties decide whether all tasks run: how many deployments with random ties lack tasks, and how many were tried.
    pub race: Option<(u64, u64)>,
    /// The number of deployments of which it has the lowest availability. More than one only if the first reaches the target.
    pub placements: u64,
    /// The deployments with random ties that the budget has left out.
    pub untried_deployments: u64,
    /// The end of an update of each service. Empty unless the availability reaches the target.
    pub updates: Vec<(String, UpdateEnd)>,
    /// Why the target is missed. None if it is reached, or if the obstacle is room.
    pub obstacle: Option<Cause>,
    /// True if that obstacle keeps any number of workers from reaching the target.
    pub is_hopeless: bool,
    /// What the loss of each host costs each service.
    costs: Vec<Cost>,
}

impl Attempt {
    /// Deploys the stack, and measures its availability and its updates.
    ///
    /// Each host fails once in `days` days. `target` is the availability that each service needs, from 0 to 1. With `varies_ties`, all tasks must
    /// also run if the scheduler chooses among equal nodes at random; otherwise the attempt is the first run in which they do not.
    /// A large stack that fails anyway is tried in that way only with `is_last`, when no larger cluster follows.
    #[must_use]
    pub fn new(
        text: String,
        scenario: Scenario,
        days: f64,
        target: f64,
        varies_ties: bool,
        is_last: bool,
    ) -> Self {
        let services = known_images::services_of(&scenario.setup).len() as u64;
        // The tasks of a single service fit in any order or in none.
        let (mut scenario, race, mut untried_deployments) =
            if varies_ties && services > 1 { find_race(scenario, is_last) } else { (scenario, None, 0) };

        let mut judged = losses(&scenario, days);
        let reaches = |judged: &Option<Losses>| {
            judged.as_ref().is_some_and(|losses| losses.sizing.availability.weakest_part >= target)
        };

        // One placement can be lucky. Others are only worth their cost if this size can be the answer.
        let may_be_answer = reaches(&judged) || is_last;
        let mut placements = 1;
        if varies_ties
            && may_be_answer
            && let Some(worst) = &mut judged
        {
            let others = Share::SizePlacements.runs(worst.work).clamp(1, PLACEMENTS);
            placements += others;
            untried_deployments += PLACEMENTS - others;
            scenario = worst_placement(worst, scenario, others, days);
        }

        let is_enough = reaches(&judged);
        let (sizing, costs) = judged.map(|losses| (losses.sizing, losses.costs)).unzip();
        let mut attempt = Attempt {
            shortfalls: Vec::new(),
            obstacle: None,
            is_hopeless: false,
            updates: if is_enough { updates::updates(&scenario) } else { Vec::new() },
            costs: costs.unwrap_or_default(),
            text,
            scenario,
            sizing,
            race,
            placements,
            untried_deployments,
        };

        if attempt.sizing.is_none() {
            attempt.explain_deployment();
        } else {
            attempt.explain_losses(days, target);
        }
        attempt
    }

    /// Finds out which tasks do not run, and why.
    fn explain_deployment(&mut self) {
        let cluster = run_to_end(&self.scenario, self.scenario.seed);
        self.shortfalls = Shortfall::all(&cluster).collect();
        self.obstacle = Causes::new(&cluster, &cluster).of_shortfalls(&self.shortfalls, self.race.is_some());
        self.is_hopeless = self.obstacle.is_some();
    }

    /// Finds the obstacle of the services below the target, unless one of them still lacks room.
    fn explain_losses(&mut self, days: f64, target: f64) {
        let below: SortedSet<&str> = self.below(target).into_iter().flatten().collect();
        let mut costs: Vec<&Cost> =
            self.costs.iter().filter(|cost| below.contains(cost.service.as_str())).collect();
        let mut unavoidable: SortedMap<&String, f64> = SortedMap::new();
        for cost in &costs {
            let needs_more_workers =
                cost.lacks_room || cost.cause.as_ref().is_some_and(|cause| cause.outlook == Outlook::Room);
            if needs_more_workers {
                return;
            }
            *unavoidable.entry(&cost.service).or_default() += cost.unavoidable_seconds();
        }

        let allowed_seconds = (1.0 - target) * days * DAY;
        self.is_hopeless = unavoidable.values().any(|seconds| *seconds > allowed_seconds);

        // The obstacle is that of the loss which costs the weakest service most.
        let weakest = self.sizing.as_ref().map(|sizing| &sizing.availability.weakest);
        costs.retain(|cost| Some(&cost.service) == weakest);
        let greatest =
            costs.into_iter().max_by(|cost, other| cost.replica_seconds.total_cmp(&other.replica_seconds));
        self.obstacle = greatest.and_then(Cost::explained);
    }

    /// The sites whose needs were counted.
    #[must_use]
    pub fn sites(&self) -> SiteList {
        sites_of_cluster(run_to_end(&self.scenario, self.scenario.seed).simulation().view())
    }

    /// The number of workers in the cluster.
    #[must_use]
    pub fn workers(&self) -> u64 {
        (self.scenario.setup.hosts.values().count() - self.scenario.setup.managers().count()) as u64
    }

    /// The availability of all tasks together, from 0 to 1. None if not all tasks run.
    #[must_use]
    pub fn availability(&self) -> Option<f64> {
        self.sizing.as_ref().map(|sizing| sizing.availability.part)
    }

    /// The availability of the weakest service, which decides whether the attempt is enough. None if not all tasks run.
    #[must_use]
    pub fn weakest_availability(&self) -> Option<f64> {
        self.sizing.as_ref().map(|sizing| sizing.availability.weakest_part)
    }

    /// The services whose availability is below a target. None if not all tasks run.
    #[must_use]
    pub fn below(&self, target: f64) -> Option<Vec<&str>> {
        let below = self.sizing.as_ref()?.by_service.iter().filter(|(_, part)| *part < target);
        Some(below.map(|(name, _)| name.as_str()).collect())
    }

    /// True if the losses of managers cost the weakest service more than those of all workers together.
    #[must_use]
    pub fn suffers_most_from_manager(&self) -> bool {
        let Some(sizing) = &self.sizing else { return false };
        let setup = &self.scenario.setup;
        let (mut of_managers, mut of_workers) = (0.0, 0.0);
        let costs = self.costs.iter().filter(|cost| cost.service == sizing.availability.weakest);
        for cost in costs {
            let is_manager = setup.managers().any(|manager| setup.hosts[manager].name == cost.host);
            *(if is_manager { &mut of_managers } else { &mut of_workers }) += cost.replica_seconds;
        }
        of_managers > of_workers
    }

    /// The services whose update waits for ever, each with the error of the scheduler.
    pub fn waiting(&self) -> impl Iterator<Item = (&String, &String)> {
        self.updates.iter().filter_map(|(name, end)| match end {
            UpdateEnd::Waits(error) => Some((name, error)),
            UpdateEnd::Finishes(_) | UpdateEnd::Fails => None,
        })
    }

    /// The scenarios for this attempt as the answer. `fewer` has one worker fewer.
    #[must_use]
    pub fn witnesses(&self, fewer: Option<&Attempt>) -> Witnesses {
        let check = fewer.and_then(|fewer| self.difference(fewer));
        let write =
            |attempt: &Attempt, name| attempt.witness(check.as_ref().unwrap_or(&self.all_run()), name);
        Witnesses {
            holds: write(self, "holds"),
            fails: fewer.filter(|_| check.is_some()).and_then(|fewer| write(fewer, "fails")),
        }
    }

    fn all_run(&self) -> Check {
        let cluster = run_to_end(&self.scenario, self.scenario.seed);
        let statuses = cluster.service_statuses().into_iter();
        Check::AllRun(statuses.map(|(name, status)| (name.to_owned(), status.running())).collect())
    }

    /// What holds here, and not with a worker fewer.
    fn difference(&self, fewer: &Attempt) -> Option<Check> {
        if fewer.sizing.is_none() {
            // A global service has a task fewer in any case.
            let lacks = |shortfall: &Shortfall| (shortfall.service.clone(), shortfall.desired);
            return Some(Check::AllRun(fewer.shortfalls.iter().map(lacks).collect()));
        }
        let update = fewer.waiting().find_map(|(service, _)| {
            self.updates.iter().find_map(|(name, end)| match end {
                UpdateEnd::Finishes(time) if name == service => Some(Check::Update(name.clone(), *time)),
                UpdateEnd::Finishes(_) | UpdateEnd::Waits(_) | UpdateEnd::Fails => None,
            })
        });
        update.or_else(|| self.costliest_loss(fewer, true)).or_else(|| self.costliest_loss(fewer, false))
    }

    /// Of the losses of a host that leave a service more tasks here than in `fewer`, the one that costs most there. With
    /// `is_lasting`, tasks are counted at the end of the outage, and otherwise at its worst moment.
    fn costliest_loss(&self, fewer: &Attempt, is_lasting: bool) -> Option<Check> {
        let gains = self.costs.iter().filter(|cost| !cost.is_global).filter_map(|cost| {
            let other = fewer
                .costs
                .iter()
                .find(|other| (&other.host, &other.service) == (&cost.host, &cost.service))?;
            (other.running(is_lasting) < cost.running(is_lasting)).then_some((cost, other.replica_seconds))
        });
        let (cost, _) = gains.min_by(|(_, seconds), (_, other)| other.total_cmp(seconds))?;
        let service = cost.service.clone();
        let host = cost.host.clone();
        Some(Check::Loss { service, host, least: cost.running(is_lasting), is_lasting })
    }

    fn witness(&self, check: &Check, name: &str) -> Option<String> {
        let start = self.scenario.setup.until;
        let alive = |service: &str, least: u64| json!({ "service": service, "alive": { "min": least } });
        let (question, events, end, conditions) = match check {
            Check::AllRun(services) => {
                let conditions = services.iter().map(|(service, least)| alive(service, *least)).collect();
                ("Do all tasks run".to_owned(), Vec::new(), start, conditions)
            }
            Check::Update(service, took) => (
                format!("Does an update of {service} finish"),
                vec![json!({ "docker": format!("service update --detach --force {}", quote(service)) })],
                start + UPDATE_WATCH_MIN.max(took.times(2)),
                vec![json!({ "service": service, "update": "completed", "pending": 0 })],
            ),
            Check::Loss { service, host, least, .. } => (
                format!("Does {service} keep {least} of its tasks without {host},"),
                vec![json!({ "fault": { "crash": host } })],
                start + REPAIR_TIME,
                vec![alive(service, *least)],
            ),
        };
        let when = match check {
            Check::Loss { is_lasting: false, .. } => ("always", json!([time(start), time(end)])),
            Check::AllRun(_) | Check::Update(..) | Check::Loss { .. } => ("at", time(end).into()),
        };
        let timed = |mut condition: Value| {
            condition[when.0] = when.1.clone();
            condition
        };
        let text = &*self.text;
        let scenario = &self.scenario;
        let expect = conditions.into_iter().map(timed).collect();
        let about = format!("{question} with {}?", reports::counted(self.workers(), "worker"));
        Sequel { text, scenario, seed: scenario.seed, events, end, expect }.write(name, &about)
    }
}

/// Deploys a stack with random ties, to see whether they decide that all tasks run. Returns a scenario in which some do
/// not, or else the given one, the value of [`Attempt::race`], and the number of deployments that the budget has left out.
fn find_race(scenario: Scenario, is_last: bool) -> (Scenario, Option<(u64, u64)>, u64) {
    let lacks_tasks = |scenario: &Scenario| !shortfalls(scenario).is_empty();
    let as_given = run_to_end(&scenario, scenario.seed);
    let fails_as_given = Shortfall::all(&as_given).next().is_some();
    let seeds = Share::SizeDeployments.runs(work(as_given.simulation())).clamp(SEEDS / 3, SEEDS);
    let untried = SEEDS - seeds;
    if fails_as_given && untried > 0 && !is_last {
        return (scenario, None, SEEDS);
    }
    let variants = (0..seeds).into_par_iter().map(|seed| with_random_ties(&scenario, seed));
    let failing: Vec<Scenario> = variants.filter(lacks_tasks).collect();
    let failed = failing.len() as u64;
    if fails_as_given {
        return (scenario, (failed < seeds).then_some((failed, seeds)), untried);
    }
    (failing.into_iter().next().unwrap_or(scenario), (failed > 0).then_some((failed, seeds)), untried)
}

/// Lowers the availability of a scenario to the lowest of some deployments with random ties, and returns the scenario of that
/// one. The services that suffer are those of all of them.
fn worst_placement(worst: &mut Losses, mut scenario: Scenario, seeds: u64, days: f64) -> Scenario {
    let others: Vec<Scenario> = (0..seeds).map(|seed| with_random_ties(&scenario, seed)).collect();
    for other in others {
        let Some(Losses { sizing, costs, .. }) = losses(&other, days) else { continue };
        let Sizing { availability, by_service, without_data, without_some_data, without_proxy } = sizing;
        for (all, more) in [
            (&mut worst.sizing.without_data, without_data),
            (&mut worst.sizing.without_some_data, without_some_data),
            (&mut worst.sizing.without_proxy, without_proxy),
        ] {
            all.extend(more);
            all.sort_indirect();
            all.dedup();
        }
        for ((_, lowest), (_, part)) in worst.sizing.by_service.iter_mut().zip(by_service) {
            *lowest = lowest.min(part);
        }
        let rank = |availability: &Availability| (availability.weakest_part, availability.part);
        if rank(&availability) < rank(&worst.sizing.availability) {
            (worst.sizing.availability, worst.costs, scenario) = (availability, costs, other);
        }
    }
    scenario
}

/// What the witnesses expect.
enum Check {
    /// At least so many tasks of each of these services run.
    AllRun(Vec<(String, u64)>),
    /// An update of a service is complete after this time.
    Update(String, SimDuration),
    /// A service has so many tasks while a host is down: at the end of that, or else all the time.
    Loss { service: String, host: String, least: u64, is_lasting: bool },
}
