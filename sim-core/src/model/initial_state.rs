//! What is wrong or unfinished in a swarm when a run begins, as a dump shows it.
use std::collections::{BTreeMap, BTreeSet};

use super::setup::Setup;
use super::{ContainerSpec, FileKind, HostId, NetworkSpec, ServiceSpec, Task, TaskSpec, TaskState};
use crate::kernel::SimDuration;

/// What the existing objects of a set-up have no fields for.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct InitialState {
    /// The hosts whose nodes are Down for an unknown reason. They have no power.
    pub down: BTreeSet<HostId>,
    /// By the name of an existing service and the index of its task.
    pub tasks: BTreeMap<(String, usize), InitialTask>,
    /// How new tasks of existing services fail, by their names. The first that applies counts.
    pub failures: BTreeMap<String, Vec<TaskFailure>>,
    /// The network of the routing mesh.
    pub ingress: InitialIngress,
}

/// The ingress network that a swarm has when a run begins.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum InitialIngress {
    /// The network that `docker swarm init` creates.
    #[default]
    Standard,
    /// A network with another name, subnet or options.
    Custom(Box<NetworkSpec>),
    /// The network was removed, so no service can publish a port in the mesh.
    Absent,
}

/// True if a simulated host can have this hostname: up to the length of a DNS name, of letters, digits, `-`, `_` and `.`.
#[must_use]
pub fn is_hostname(text: &str) -> bool {
    (1..=253).contains(&text.len())
        && text.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_.".contains(&byte))
}

/// What the managers and the node of an existing task know about it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct InitialTask {
    /// None: it follows from its state.
    pub desired: Option<TaskState>,
    /// What its state does not show.
    pub flags: Vec<TaskFlag>,
}

/// A property of an existing task.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum TaskFlag {
    /// An update waits until it runs.
    Awaited,
    /// The allocator, the scheduler or its node does not work on it.
    Stuck,
    /// It runs, and is going to fail like the new tasks of its service.
    Failing,
    /// It has ended, and its replica has no restart attempts left.
    LastAttempt,
    /// It has ended, and was the last one to write the data of its replica.
    LastWriter,
    /// It has ended, and has left a copy of the data on a node that its replica has moved from.
    EarlierWriter,
}

impl TaskFlag {
    /// All of them.
    pub const ALL: [TaskFlag; 6] =
        [Self::Awaited, Self::Stuck, Self::Failing, Self::LastAttempt, Self::LastWriter, Self::EarlierWriter];

    /// Its name in scenario files.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            TaskFlag::Awaited => "awaited",
            TaskFlag::Stuck => "stuck",
            TaskFlag::Failing => "failing",
            TaskFlag::LastAttempt => "last-attempt",
            TaskFlag::LastWriter => "last-writer",
            TaskFlag::EarlierWriter => "earlier-writer",
        }
    }
}

/// How the tasks of a service end, for a reason that is not simulated.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TaskFailure {
    /// What happens.
    pub end: FailureEnd,
    /// A task that differs in this from the first spec of its service does not fail.
    pub depends_on: FailureScope,
    /// Where it happens. Empty: on all hosts.
    pub hosts: BTreeSet<HostId>,
}

/// How far a task gets that fails.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FailureEnd {
    /// It is rejected with this error.
    Rejected(String),
    /// Its container does not start, with this error.
    NotStarted(String),
    /// Its program ends.
    Exit {
        /// The exit code.
        code: i32,
        /// The time since its start.
        after: SimDuration,
        /// True if the error of the task says that it was unhealthy.
        is_unhealthy: bool,
        /// True if it passes its health check at first.
        becomes_healthy: bool,
    },
}

/// The part of a spec that a failure goes with.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FailureScope {
    /// The image, and the credentials for it.
    Image,
    /// The mounts.
    Mounts,
    /// The sources of the mounts.
    Sources,
    /// The user, and what defines it: the image and what is mounted.
    User,
    /// What finds the program: the image, the command, the user, the directory, `PATH` and what is mounted.
    Program,
    /// The published ports.
    Ports,
    /// The resource limits.
    Limits,
    /// All that a program can see of its container. A lower limit does not keep it from exiting.
    Container,
    /// No part: the node is to blame.
    Node,
}

impl FailureScope {
    /// All of them.
    pub const ALL: [FailureScope; 9] = [
        Self::Image,
        Self::Mounts,
        Self::Sources,
        Self::User,
        Self::Program,
        Self::Ports,
        Self::Limits,
        Self::Container,
        Self::Node,
    ];

    /// Its name in scenario files.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            FailureScope::Image => "image",
            FailureScope::Mounts => "mounts",
            FailureScope::Sources => "sources",
            FailureScope::User => "user",
            FailureScope::Program => "program",
            FailureScope::Ports => "ports",
            FailureScope::Limits => "limits",
            FailureScope::Container => "container",
            FailureScope::Node => "node",
        }
    }

    fn is_unchanged(self, end: &FailureEnd, spec: &ServiceSpec, task: &Task) -> bool {
        let (old, new) = (&spec.task.container, &task.spec.container);
        let limits = |spec: &TaskSpec| spec.resources.clone().unwrap_or_default().limits.unwrap_or_default();
        let visible = |spec: &TaskSpec| {
            let mut container = ContainerSpec {
                digest: None,
                pull_options: None,
                stop_grace_period: None,
                ..spec.container.clone()
            };
            container.labels.clear();
            for kind in FileKind::ALL {
                container.files_mut(kind).iter_mut().for_each(|reference| reference.file = None);
            }
            container
        };
        let program = |spec: &TaskSpec| {
            let mut container =
                ContainerSpec { health: None, hostname: String::new(), hosts: Vec::new(), ..visible(spec) };
            container.env.retain(|variable| variable.starts_with("PATH="));
            container.command.append(&mut container.args);
            container.command.truncate(usize::from(self == FailureScope::Program));
            let has_entrypoint = self == FailureScope::Program && !spec.container.command.is_empty();
            (container, has_entrypoint)
        };
        let is_raised = |old, new| old != 0 && (new == 0 || new > old);
        let (had, has) = (limits(&spec.task), limits(&task.spec));
        match self {
            FailureScope::Image => (&old.image, &old.pull_options) == (&new.image, &new.pull_options),
            FailureScope::Mounts => old.mounts == new.mounts,
            FailureScope::Ports => spec
                .endpoint
                .iter()
                .flat_map(|endpoint| &endpoint.ports)
                .eq(task.endpoint.iter().flat_map(|endpoint| &endpoint.spec.ports)),
            FailureScope::Limits => had == has,
            FailureScope::Sources => old.mounts.iter().all(|old| {
                new.mounts.iter().any(|new| {
                    new.kind == old.kind
                        && new.source.trim_end_matches('/') == old.source.trim_end_matches('/')
                })
            }),
            FailureScope::User | FailureScope::Program => program(&spec.task) == program(&task.spec),
            FailureScope::Container => {
                visible(&spec.task) == visible(&task.spec)
                    && spec.task.log_driver == task.spec.log_driver
                    && (had == has || matches!(end, FailureEnd::Exit { .. }))
                    && !is_raised(had.memory_bytes, has.memory_bytes)
                    && !is_raised(had.nano_cpus, has.nano_cpus)
            }
            FailureScope::Node => true,
        }
    }
}

impl InitialState {
    /// How a task fails that starts on a host.
    #[must_use]
    pub fn failure(&self, task: &Task, host: HostId, setup: &Setup) -> Option<&TaskFailure> {
        let name = &task.service_annotations.name;
        let failures = self.failures.get(name)?;
        let mut specs = setup.initial.existing.services.iter().map(|service| &service.create.spec);
        let spec = specs.find(|spec| spec.annotations.name == *name)?;
        failures.iter().find(|failure| {
            (failure.hosts.is_empty() || failure.hosts.contains(&host))
                && failure.depends_on.is_unchanged(&failure.end, spec, task)
        })
    }
}
