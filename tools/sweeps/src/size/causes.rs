//! Why a service misses its target, from the engine's record of obstacles, and whether more workers can change that.
use std::cell::OnceCell;

use reports::locale::Locale;
use reports::wording::obstacles::ObstacleWords;
use scenarios::cluster::Cluster;
use sim_core::Recording;
use sim_core::kernel::SortedSet;
use sim_core::metrics::obstacles::ObstacleTime;
use sim_core::model::constraint::Operator;
use sim_core::model::obstacle::{Obstacle, ObstacleKind, PlacementFilter, Rejection};
use sim_core::model::setup::SwarmPart;
use sim_core::model::{Constraint, OomScope, ServiceMode, ServiceSpec};
use trials::{Impact, remaining_obstacles};

use crate::end_state::hosts_of_tasks;
use crate::shortfall::Shortfall;

/// The operating system and the architecture of a node for which no constraint asks.
const PLAIN_PLATFORM: (&str, &str) = ("linux", "x86_64");

/// What keeps a service from serving.
#[derive(Clone, Debug)]
pub struct Cause {
    /// The service that meets the obstacle.
    pub service: String,
    /// The name of the obstacle in JSON.
    pub code: &'static str,
    /// The obstacle as a clause.
    pub clause: String,
    pub(super) outlook: Outlook,
}

/// What more workers do about a cause.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Outlook {
    /// A task lacks room, which they may provide.
    Room,
    /// They may spread the tasks so that it costs less.
    Open,
    /// They do not shorten the replacement of a task, but its time varies by chance.
    Replacement,
    /// They change nothing.
    Fixed,
}

impl Cause {
    pub(super) fn lost_data(service: &str) -> Self {
        let clause = format!("{service} starts elsewhere without its data");
        Cause { service: service.to_owned(), code: "lost-data", clause, outlook: Outlook::Fixed }
    }

    /// The loss of the leader also takes an election, and in a larger cluster the leader has fewer tasks.
    pub(super) fn replacement(service: &str, is_leader_lost: bool) -> Self {
        let outlook = if is_leader_lost { Outlook::Open } else { Outlook::Replacement };
        let clause = format!("it takes time to notice the loss and to replace the tasks of {service}");
        Cause { service: service.to_owned(), code: "replacement", clause, outlook }
    }
}

/// Reads the causes in one state of a cluster.
pub(super) struct Causes<'a> {
    /// The cluster before any loss.
    deployed: &'a Cluster,
    cluster: &'a Cluster,
    recording: OnceCell<Recording>,
}

impl<'a> Causes<'a> {
    pub(super) fn new(deployed: &'a Cluster, cluster: &'a Cluster) -> Self {
        Causes { deployed, cluster, recording: OnceCell::new() }
    }

    fn recording(&self) -> &Recording {
        self.recording.get_or_init(|| self.cluster.recording())
    }

    /// Why tasks do not run after the deployment. None if more workers may help. With `is_race`, other placements have run all tasks.
    pub(super) fn of_shortfalls(&self, shortfalls: &[Shortfall], is_race: bool) -> Option<Cause> {
        let remaining = remaining_obstacles(self.recording());
        // A task that the scheduler does not give to an idle worker would not go to a further one either.
        let has_spare_room = !is_race && self.has_idle_worker();
        let mut causes = Vec::new();
        for Shortfall { service, .. } in shortfalls {
            let Some(part) = remaining.get(service) else { continue };
            let cause = self.cause(service, *part)?;
            match cause.outlook {
                Outlook::Room if !has_spare_room || part.kind != ObstacleKind::NoSuitableNode => return None,
                Outlook::Room | Outlook::Fixed => causes.push((part.kind, cause)),
                Outlook::Open | Outlook::Replacement => {}
            }
        }
        causes
            .into_iter()
            .min_by_key(|(kind, _)| *kind == ObstacleKind::NeededService)
            .map(|(_, cause)| cause)
    }

    /// Why a service still lacks replicas at the end of a trial. None if the record does not say.
    pub(super) fn of_lasting_loss(&self, service: &str, impact: &Impact) -> Option<Cause> {
        self.cause(service, impact.remaining.or(impact.breakdown.main())?)
    }

    fn cause(&self, service: &str, part: ObstacleTime) -> Option<Cause> {
        let words = ObstacleWords {
            recording: self.recording(),
            store: self.cluster.store(),
            locale: Locale::ENGLISH,
        };
        Some(Cause {
            service: service.to_owned(),
            code: part.kind.name(),
            clause: words.clause(service, part.obstacle, part.task),
            outlook: self.outlook(self.spec(service)?, part.obstacle),
        })
    }

    fn spec(&self, service: &str) -> Option<&ServiceSpec> {
        Some(&*self.deployed.store()?.service_by_name(service)?.spec)
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "other obstacles decide nothing")]
    fn outlook(&self, spec: &ServiceSpec, obstacle: Obstacle) -> Outlook {
        let is_single = spec.mode == ServiceMode::Replicated { replicas: 1 };
        let is_confined = spec.task.constraints().iter().any(excludes_plain_worker);
        // Until a worker is left over, the next one may be given the labels or the name that a constraint asks for.
        let stays_confined = is_confined && !self.plain_workers().is_empty();
        let fixed_if = |is_fixed: bool, otherwise| if is_fixed { Outlook::Fixed } else { otherwise };
        match obstacle {
            Obstacle::NoSuitableNode(refusal) => {
                let is_fixed = match refusal.filter {
                    PlacementFilter::Constraints | PlacementFilter::Platform | PlacementFilter::Plugins => {
                        !self.plain_workers().is_empty()
                    }
                    PlacementFilter::Ready => stays_confined || is_confined && is_single,
                    PlacementFilter::MaxReplicas => stays_confined,
                    PlacementFilter::Resources => self.exceeds_every_node(spec),
                    PlacementFilter::HostPorts | PlacementFilter::Volumes | PlacementFilter::Policy => false,
                };
                fixed_if(is_fixed, Outlook::Room)
            }
            Obstacle::NodeUnavailable { .. } => fixed_if(stays_confined, Outlook::Room),
            Obstacle::NoQuorum { .. } => fixed_if(stays_confined || is_single, Outlook::Open),
            // Tasks can cause these by sharing a node.
            Obstacle::OutOfMemory { scope, .. } => fixed_if(scope != OomScope::Host, Outlook::Room),
            Obstacle::UnusableData { .. } | Obstacle::Rejected(Rejection::PortTaken) => {
                fixed_if(self.has_idle_worker(), Outlook::Room)
            }
            Obstacle::RestartsGivenUp(_)
            | Obstacle::StrandedJob { .. }
            | Obstacle::NoAddress
            | Obstacle::NeededService { .. }
            | Obstacle::PullFails
            | Obstacle::Rejected(_)
            | Obstacle::Exits { .. }
            | Obstacle::Unhealthy { .. }
            | Obstacle::Hangs => Outlook::Fixed,
            // The steps of a replacement or an update. More workers may or may not help.
            _ => Outlook::Open,
        }
    }

    /// True if one task reserves more than any node has.
    fn exceeds_every_node(&self, spec: &ServiceSpec) -> bool {
        let Some(reserved) =
            spec.task.resources.as_ref().and_then(|resources| resources.reservations.as_ref())
        else {
            return false;
        };
        let mut sizes = self.deployed.simulation().view().setup().hosts.values().map(|host| &host.resources);
        sizes.all(|size| size.memory_bytes < reserved.memory_bytes || size.nano_cpus < reserved.nano_cpus)
    }

    /// The workers that were given nothing to meet a constraint. A further worker would be like them.
    fn plain_workers(&self) -> Vec<&String> {
        let hosts = self.deployed.simulation().view().setup().hosts.values();
        let plain = hosts.filter(|host| {
            host.part != SwarmPart::Manager
                && host.labels.is_empty()
                && host.engine_labels.is_empty()
                && host.hostname.is_none()
                && (&*host.platform.os, host.platform.architecture.as_str()) == PLAIN_PLATFORM
        });
        plain.map(|host| &host.name).collect()
    }

    /// True if the deployment has left a plain worker with nothing but global tasks.
    fn has_idle_worker(&self) -> bool {
        let is_global = |name: &str| self.spec(name).is_some_and(|spec| spec.mode == ServiceMode::Global);
        let replicated = self.deployed.services().filter(|name| !is_global(name));
        let busy: SortedSet<String> =
            replicated.flat_map(|name| hosts_of_tasks(self.deployed, name)).collect();
        self.plain_workers().into_iter().any(|worker| !busy.contains(worker))
    }
}

/// True if a constraint asks for a manager, for a certain node, or for a label.
fn excludes_plain_worker(constraint: &Constraint) -> bool {
    let key = constraint.key().to_ascii_lowercase();
    let is_equality = constraint.operator() == Operator::Equal;
    if key == "node.role" {
        return is_equality != constraint.value().eq_ignore_ascii_case("worker");
    }
    is_equality && !key.starts_with("node.platform.")
}
