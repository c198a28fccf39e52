//! The input of a recorded run: its initial state and the actions.
mod check;

use serde::Deserialize;
use serde::de::IgnoredAny;
use sim_core::model::{FailureAction, UpdateOrder};

use crate::objects::RecordedAvailability;

/// The first manager of every recorded cluster. It leads at time zero unless the recording names another leader.
const FIRST_MANAGER: &str = "m1";

/// The input of a run. Unknown fields are rejected, because a run that is only half understood proves
/// nothing. An underscore marks fields that are known but not needed: they repeat others, or are results of
/// the run.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Given {
    pub(super) managers: usize,
    pub(super) workers: usize,
    pub(super) duration_ms: f64,
    target: Option<String>,
    leader: Option<String>,
    join_via: Option<String>,
    containers_survive: Option<bool>,
    pub(super) probes: Option<Probes>,
    pub(super) service: Option<Service>,
    #[serde(default)]
    pub(super) services: Vec<Service>,
    pub(super) initial: Initial,
    pub(super) actions: Vec<Action>,
    #[serde(default, rename = "killed")]
    _killed: IgnoredAny,
    #[serde(default, rename = "restarted")]
    _restarted: IgnoredAny,
    #[serde(default, rename = "new_image")]
    _new_image: IgnoredAny,
    #[serde(default, rename = "new_leader")]
    _new_leader: IgnoredAny,
    #[serde(default, rename = "failed_writes_found_applied_at_end")]
    _failed_writes_found_applied_at_end: IgnoredAny,
}

/// Requests that were sent at fixed intervals.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Probes {
    pub(super) via: String,
    pub(super) until_ms: u64,
    pub(super) timeout_ms: u64,
    pub(super) read_every_ms: u64,
    pub(super) write_every_ms: u64,
}

/// How a service is updated or rolled back.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Update {
    #[serde(default)]
    pub(super) parallelism: u64,
    #[serde(default)]
    pub(super) delay_ms: u64,
    /// If absent, the system's default applies.
    pub(super) monitor_ms: Option<u64>,
    #[serde(default)]
    pub(super) max_failure_ratio: f64,
    #[serde(with = "RecordedFailureAction")]
    pub(super) failure_action: FailureAction,
    #[serde(with = "RecordedOrder")]
    pub(super) order: UpdateOrder,
}

/// What happens to an update when its tasks fail.
#[derive(Deserialize)]
#[serde(remote = "FailureAction", rename_all = "SCREAMING_SNAKE_CASE")]
enum RecordedFailureAction {
    Pause,
    Continue,
    Rollback,
}

/// Whether the old task of a slot stops first, or the new one starts first.
#[derive(Deserialize)]
#[serde(remote = "UpdateOrder", rename_all = "SCREAMING_SNAKE_CASE")]
enum RecordedOrder {
    StopFirst,
    StartFirst,
}

/// A service that exists at the start or is created later.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Service {
    pub(super) name: String,
    pub(super) mode: RecordedMode,
    pub(super) replicas: Option<u64>,
    pub(super) image: String,
    #[serde(default)]
    pub(super) constraints: Vec<String>,
    pub(super) update_config: Option<Update>,
    pub(super) rollback_config: Option<Update>,
}

/// The number of tasks of a service: `replicas`, or one per node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
pub(super) enum RecordedMode {
    Replicated,
    Global,
}

/// The state at time zero.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Initial {
    pub(super) tasks: Vec<InitialTask>,
    pub(super) nodes: Vec<InitialNode>,
}

/// A task at time zero. It must be running as its service asks: tasks that have already ended are not replayed.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct InitialTask {
    pub(super) task: String,
    pub(super) node: String,
    pub(super) desired: String,
    pub(super) state: String,
    pub(super) image: String,
}

/// A node at time zero.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct InitialNode {
    pub(super) node: String,
    pub(super) last_heartbeat_ms: Option<f64>,
    pub(super) period_ms: Option<f64>,
    pub(super) role: RecordedRole,
    pub(super) availability: RecordedAvailability,
    #[serde(rename = "state")]
    _state: ReadyOnly,
}

/// The only state that a node may have at time zero.
#[derive(Clone, Copy, Debug, Deserialize)]
enum ReadyOnly {
    #[serde(rename = "READY")]
    Ready,
}

/// An action, with its time.
#[derive(Clone, Debug, Deserialize)]
pub(super) struct Action {
    pub(super) t_ms: f64,
    #[serde(flatten)]
    pub(super) deed: Deed,
}

/// The kinds of actions.
#[derive(Clone, Debug, Deserialize)]
#[serde(tag = "action", rename_all = "snake_case", deny_unknown_fields)]
pub(super) enum Deed {
    /// A process dies without notice.
    Crash {
        node: String,
    },
    /// A process is asked to exit.
    Stop {
        node: String,
    },
    /// A process starts again, with or without the containers of its predecessor.
    Restart {
        node: String,
        containers_survive: Option<bool>,
    },
    /// A process is suspended.
    Freeze {
        node: String,
    },
    /// A frozen process continues.
    Thaw {
        node: String,
    },
    /// A new node joins.
    Join {
        node: String,
        role: RecordedRole,
    },
    Promote {
        node: String,
    },
    Demote {
        node: String,
    },
    NodeDrain {
        node: String,
    },
    NodeActivate {
        node: String,
    },
    NodePause {
        node: String,
    },
    NodeRemove {
        node: String,
        force: bool,
    },
    ServiceCreate {
        service: String,
    },
    /// Settings that are absent stay unchanged.
    ServiceUpdate {
        service: String,
        image: Option<String>,
        replicas: Option<u64>,
    },
}

/// The role of a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
pub(super) enum RecordedRole {
    Manager,
    Worker,
}

impl RecordedRole {
    /// Its name in events.
    pub(super) fn word(self) -> &'static str {
        match self {
            RecordedRole::Manager => "manager",
            RecordedRole::Worker => "worker",
        }
    }
}

impl Deed {
    /// The node that the action is applied to.
    pub(super) fn node(&self) -> Option<&str> {
        match self {
            Deed::Crash { node }
            | Deed::Stop { node }
            | Deed::Restart { node, .. }
            | Deed::Freeze { node }
            | Deed::Thaw { node }
            | Deed::Join { node, .. }
            | Deed::Promote { node }
            | Deed::Demote { node }
            | Deed::NodeDrain { node }
            | Deed::NodeActivate { node }
            | Deed::NodePause { node }
            | Deed::NodeRemove { node, .. } => Some(node),
            Deed::ServiceCreate { .. } | Deed::ServiceUpdate { .. } => None,
        }
    }

    /// The service that is created or changed.
    pub(super) fn service(&self) -> Option<&str> {
        match self {
            Deed::ServiceCreate { service } | Deed::ServiceUpdate { service, .. } => Some(service),
            _ => None,
        }
    }

    /// True if a process ends or is frozen.
    pub(super) fn is_end(&self) -> bool {
        matches!(self, Deed::Crash { .. } | Deed::Stop { .. } | Deed::Freeze { .. })
    }

    /// True if a process runs again.
    pub(super) fn is_return(&self) -> bool {
        matches!(self, Deed::Restart { .. } | Deed::Thaw { .. })
    }
}

/// The parts of a task's name: `web.3#1` is the first task of slot 3 of `web`, `agent.w1#1` one of a global service.
pub(super) struct RecordedName<'a> {
    pub(super) service: &'a str,
    pub(super) place: &'a str,
    pub(super) ordinal: u32,
}

impl<'a> RecordedName<'a> {
    pub(super) fn parse(name: &'a str) -> Result<Self, String> {
        let parts = || {
            let (service, rest) = name.split_once('.')?;
            let (place, ordinal) = rest.split_once('#')?;
            Some(RecordedName { service, place, ordinal: ordinal.parse().ok()? })
        };
        parts().ok_or_else(|| format!("{name} is not a valid task name"))
    }

    /// The slot; 0 for a global service.
    pub(super) fn slot(&self) -> u32 {
        self.place.parse().unwrap_or(0)
    }
}

impl Given {
    /// The time of the first matching action.
    pub(super) fn first(&self, wanted: impl Fn(&Deed) -> bool) -> Option<f64> {
        self.actions.iter().find(|action| wanted(&action.deed)).map(|action| action.t_ms)
    }

    /// The nodes that join, with their roles.
    pub(super) fn joining(&self) -> impl Iterator<Item = (&str, RecordedRole)> {
        self.actions.iter().filter_map(|action| match &action.deed {
            Deed::Join { node, role } => Some((node.as_str(), *role)),
            _ => None,
        })
    }

    /// All services, whether they exist at the start or are created later.
    pub(super) fn all_services(&self) -> impl Iterator<Item = &Service> {
        self.service.iter().chain(&self.services)
    }

    /// The services that exist at the start.
    pub(super) fn initial_services(&self) -> impl Iterator<Item = &Service> {
        let created = |service: &&Service| {
            let creates =
                |deed: &Deed| matches!(deed, Deed::ServiceCreate { service: name } if *name == service.name);
            self.first(creates).is_some()
        };
        self.all_services().filter(move |service| !created(service))
    }

    /// The tasks of a service at the start, in the order of the recording.
    pub(super) fn initial_tasks<'a>(
        &'a self,
        service: &'a Service,
    ) -> impl Iterator<Item = (&'a InitialTask, RecordedName<'a>)> {
        let named = |task: &'a InitialTask| Some((task, RecordedName::parse(&task.task).ok()?));
        self.initial.tasks.iter().filter_map(named).filter(|(_, name)| name.service == service.name)
    }

    /// The node that the run is about: the named target or, without one, the node of the first action on a node.
    pub(super) fn target(&self) -> Option<&str> {
        let first = || self.actions.iter().find_map(|action| action.deed.node());
        self.target.as_deref().or_else(first)
    }

    /// The manager that leads at time zero.
    pub(super) fn leader(&self) -> &str {
        self.leader.as_deref().unwrap_or(FIRST_MANAGER)
    }

    /// The manager through which nodes join.
    pub(super) fn join_via(&self) -> &str {
        self.join_via.as_deref().unwrap_or_else(|| self.leader())
    }

    /// The manager through which the nodes of time zero joined: the first one of the cluster.
    pub(super) fn began_with(&self) -> &str {
        FIRST_MANAGER
    }

    /// The nodes that have this role at time zero. The leader always counts as a manager, because some
    /// recordings observed its role late.
    pub(super) fn members(&self, role: RecordedRole) -> impl Iterator<Item = &InitialNode> {
        let role_of = |node: &InitialNode| {
            if node.node == self.leader() { RecordedRole::Manager } else { node.role }
        };
        self.initial.nodes.iter().filter(move |node| role_of(node) == role)
    }

    /// True if a node is a manager at time zero.
    pub(super) fn is_manager(&self, name: &str) -> bool {
        self.members(RecordedRole::Manager).any(|node| node.node == name)
    }

    /// True if a node that ends now finds its containers when it starts again.
    pub(super) fn containers_survive(&self, name: &str, end_ms: f64) -> bool {
        let later = self.actions.iter().filter(|action| action.t_ms >= end_ms);
        let restart = later.into_iter().find_map(|action| match &action.deed {
            Deed::Restart { node, containers_survive } if node == name => Some(*containers_survive),
            _ => None,
        });
        restart.flatten().or(self.containers_survive).unwrap_or(false)
    }
}
