//! The availability of a cluster whose hosts fail one at a time.
pub mod attempt;
pub mod causes;
pub mod updates;

use rayon::iter::{IntoParallelIterator, ParallelIterator};
use scenarios::Scenario;
use scenarios::budget::work;
use scenarios::cluster::SimDuration;
use sim_core::kernel::SortedSet;
use sim_core::model::ServiceMode;
use trials::{Base, Trial};

use self::causes::{Cause, Causes, Outlook};
use crate::end_state::{run_to_end, running_on};
use crate::serving::{Lack, Requirement, Role, Serving};
use crate::shortfall::{Shortfall, serves};

/// The time to repair a host.
const REPAIR_TIME: SimDuration = SimDuration::from_secs(3_600);
const DAY: f64 = 86_400.0;
/// With luck in the timing of heartbeats, the replacement of a task takes only this share of the measured time.
const LUCKY_REPLACEMENT: f64 = 0.7;

/// The expected availability of a cluster: the proportion of the desired replica time in which replicas serve, with their data
/// and all that their sites need.
#[derive(Clone, Debug, PartialEq)]
pub struct Availability {
    /// The availability of all tasks together, from 0 to 1.
    pub part: f64,
    /// The service with the lowest availability; the first one of several. Empty if there is no service.
    pub weakest: String,
    /// The availability of this service, from 0 to 1.
    pub weakest_part: f64,
}

/// An availability, and what lowers it besides tasks that do not run.
#[derive(Clone, Debug, PartialEq)]
pub struct Sizing {
    /// Each service with its availability, from 0 to 1.
    pub by_service: Vec<(String, f64)>,
    /// The expected availability.
    pub availability: Availability,
    /// The services that start without their data after the loss of some host. They count as down until it is back.
    pub without_data: Vec<String>,
    /// The services of `without_data`, and those that count as up although a replica starts without its data: that was in an
    /// anonymous volume, or other replicas have theirs.
    pub without_some_data: Vec<String>,
    /// The services that lose the proxy in front of them with some host. They count as down until a proxy runs.
    pub without_proxy: Vec<String>,
}

/// What the loss of each host has shown after one deployment.
struct Losses {
    sizing: Sizing,
    costs: Vec<Cost>,
    /// The simulated work of the deployment and the losses.
    work: u64,
}

/// What the loss of a host costs a service.
struct Cost {
    host: String,
    service: String,
    is_global: bool,
    /// The fewest of its tasks that have run, and those that run at the end.
    fewest: u64,
    last: u64,
    /// The replicas that did not serve or could not be reached, integrated over the time.
    replica_seconds: f64,
    /// True if no proxy in front of it served for a while.
    loses_proxy: bool,
    /// True if it counts as down, because it has left its data behind.
    loses_data: bool,
    /// True if any replica starts without its data, even if the service still serves.
    leaves_data: bool,
    /// The replicas that the service should have.
    desired: u64,
    /// What the service lacks of another, at the end or else for the longest time.
    missing: Option<Requirement>,
    /// None if the loss costs nothing, or the record does not say why.
    cause: Option<Cause>,
    /// True if a task of the service itself waits for room at the end.
    lacks_room: bool,
}

impl Cost {
    /// The seconds of a complete outage that the loss would cost with any number of workers.
    fn unavoidable_seconds(&self) -> f64 {
        let share = match self.cause.as_ref().map(|cause| cause.outlook) {
            Some(Outlook::Fixed) => 1.0,
            Some(Outlook::Replacement) => LUCKY_REPLACEMENT,
            Some(Outlook::Room | Outlook::Open) | None => 0.0,
        };
        share * self.replica_seconds / self.desired.max(1) as f64
    }

    /// Its cause, with the host and the requirement in the clause.
    fn explained(&self) -> Option<Cause> {
        let mut cause = self.cause.clone()?;
        cause.clause = format!("when {} fails, {}", self.host, cause.clause);
        if let Some(missing) = &self.missing {
            cause.clause += &format!("; {} is then without {}", self.service, missing.phrase());
        }
        Some(cause)
    }

    fn running(&self, is_lasting: bool) -> u64 {
        if is_lasting { self.last } else { self.fewest }
    }
}

/// The availability of the services of a scenario if each host fails once in `days` days and is repaired after an hour.
/// None if not all tasks run at the end of the scenario.
#[must_use]
pub fn availability(scenario: &Scenario, days: f64) -> Option<Availability> {
    sizing(scenario, days).map(|sizing| sizing.availability)
}

/// Like [`availability`], with the services that suffer from lost data or a lost proxy.
#[must_use]
pub fn sizing(scenario: &Scenario, days: f64) -> Option<Sizing> {
    losses(scenario, days).map(|losses| losses.sizing)
}

fn losses(scenario: &Scenario, days: f64) -> Option<Losses> {
    let cluster = run_to_end(scenario, scenario.seed);
    let services: Vec<String> =
        cluster.services().filter(|name| serves(&cluster, name)).map(str::to_owned).collect();
    let statuses = cluster.service_statuses();
    if Shortfall::all(&cluster).next().is_some() {
        return None;
    }
    let desired: Vec<u64> = services.iter().map(|name| statuses[name.as_str()].wanted()).collect();
    let hosts: Vec<&String> = scenario.setup.hosts.values().map(|host| &host.name).collect();
    let serving = Serving::of(&cluster);
    let base = Base::new(cluster.fork());
    let (by_host, work_by_host): (Vec<Vec<Cost>>, Vec<u64>) =
        hosts.into_par_iter().map(|host| costs(&base, &serving, host, &services, &desired)).unzip();
    // Summed in the order of the hosts, so that rounding is the same everywhere.
    let lost: Vec<f64> = (0..services.len())
        .map(|index| by_host.iter().map(|costs| costs[index].replica_seconds).sum())
        .collect();
    #[expect(clippy::cast_precision_loss, reason = "clusters have few tasks")]
    let proportion = |lost: f64, tasks: u64| 1.0 - lost / tasks.max(1) as f64 / (days * DAY);
    let by_service = lost.iter().zip(&desired).map(|(lost, tasks)| proportion(*lost, *tasks));
    let by_service: Vec<(String, f64)> = services.iter().cloned().zip(by_service).collect();
    let weakest = by_service.iter().min_by(|(_, left), (_, right)| left.total_cmp(right)).cloned();
    let (weakest, weakest_part) = weakest.unwrap_or((String::new(), 1.0));
    let suffering = |is_hurt: &dyn Fn(&Cost) -> bool| {
        let suffers = |index: &usize| by_host.iter().any(|costs| is_hurt(&costs[*index]));
        (0..services.len()).filter(suffers).map(|index| services[index].clone()).collect()
    };
    let sizing = Sizing {
        by_service,
        availability: Availability {
            part: proportion(lost.iter().sum(), desired.iter().sum()),
            weakest,
            weakest_part,
        },
        without_data: suffering(&|cost| cost.loses_data),
        without_some_data: suffering(&|cost| cost.leaves_data),
        without_proxy: suffering(&|cost| cost.loses_proxy),
    };
    let work = work(cluster.simulation()) + work_by_host.iter().sum::<u64>();
    Some(Losses { sizing, costs: by_host.into_iter().flatten().collect(), work })
}

/// What each service loses while a host is down for [`REPAIR_TIME`], and the work of simulating that. `desired` has the replicas
/// of each.
fn costs(
    base: &Base,
    serving: &Serving,
    host: &str,
    services: &[String],
    desired: &[u64],
) -> (Vec<Cost>, u64) {
    let mut trial = Trial::new(base.fork());
    let before = &trial.cluster().fork();
    let global = before.objects().services().filter(|(_, service)| service.mode == ServiceMode::Global);
    let global: SortedSet<String> = global.map(|(_, service)| service.name.clone()).collect();
    // A global service needs no task on the lost host, even if no manager is left to say so, unless that is its only one.
    let spared: SortedSet<&String> =
        global.iter().filter(|name| running_on(before, name).contains(host)).collect();
    trial.crash(vec![host.to_owned()]);
    trial.run_for(REPAIR_TIME);
    let impacts = trial.impacts(base);
    let health = serving.health(trial.cluster());

    let causes = Causes::new(before, trial.cluster());
    let lasting_cause = |service: &str| causes.of_lasting_loss(service, impacts.get(service)?);

    let mut costs = Vec::new();
    for (service, desired) in services.iter().zip(desired) {
        let wanted = desired - u64::from(*desired > 1 && spared.contains(service));
        let lack = health(service).err();
        let lacks_data = lack.is_some_and(|lack| serving.owner(service, lack).is_none());
        let periods = serving.periods(service, &impacts);
        let mut lost = SimDuration::ZERO;
        for period in &periods {
            let missing = if lacks_data { wanted } else { wanted.saturating_sub(period.reachable) };
            lost = lost + period.length.times(missing);
        }
        let impact = impacts.get(service);
        let anyway = serving.downtime_anyway(service, &impacts).times(wanted);
        let alive = || impact.into_iter().flat_map(|impact| &impact.replicas).map(|(_, counts)| counts.alive);
        #[expect(clippy::cast_precision_loss, reason = "an hour has few milliseconds")]
        let replica_seconds = lost.saturating_sub(anyway).as_millis() as f64 / 1_000.0;
        let is_short = impact.is_some_and(|impact| impact.serving_at(trial.cluster().now()) < wanted);
        let own_cause = if is_short { lasting_cause(service) } else { None };
        let longest =
            periods.iter().filter(|period| period.missing.is_some()).max_by_key(|period| period.length);
        let missing = match lack {
            Some(lack) => serving.missing(service, lack),
            None => longest.and_then(|period| period.missing).filter(|_| !is_short),
        };
        let owner = missing.map_or(service, |missing| &missing.services[0]);
        let cause = match lack {
            _ if lost <= anyway => None,
            Some(_) if lacks_data => Some(Cause::lost_data(owner)),
            Some(_) => lasting_cause(owner),
            None if is_short => own_cause.clone(),
            None => Some(Cause::replacement(owner, before.leader() == Some(host))),
        };
        costs.push(Cost {
            desired: *desired,
            missing: missing.cloned(),
            cause,
            lacks_room: own_cause.is_some_and(|cause| cause.outlook == Outlook::Room),
            host: host.to_owned(),
            service: service.clone(),
            is_global: global.contains(service),
            fewest: alive().min().unwrap_or(0).min(*desired),
            last: alive().next_back().unwrap_or(0),
            replica_seconds,
            loses_proxy: periods
                .iter()
                .filter_map(|period| period.missing)
                .any(|missing| missing.role == Role::Proxy),
            loses_data: lack == Some(Lack::Data),
            leaves_data: serving.has_left_any_data(trial.cluster(), service),
        });
    }
    (costs, work(trial.cluster().simulation()) - work(before.simulation()))
}
