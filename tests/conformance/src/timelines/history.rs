//! The events of a run, recorded or simulated, in the terms of the recordings.
use std::collections::BTreeMap;

/// One event. Times are milliseconds after the first action.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct RecordedEvent {
    pub(super) at_ms: f64,
    pub(super) what: What,
}

/// The kinds of events.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum What {
    /// A task was created or changed; the values are those after the change.
    Task(RecordedTask),
    /// A task was removed.
    TaskRemoved { task: String },
    /// A node's status was written.
    Node { node: String, state: String },
    /// A node object was created.
    NodeCreated { node: String },
    /// A node object was removed.
    NodeRemoved { node: String },
    /// A node's role and certificate after a change (`manager:ISSUED`).
    Role { node: String, role: String, certificate: String },
    /// A manager asked for votes.
    Candidate { node: String, term: u64 },
    /// A manager won an election.
    Leader { node: String, term: u64 },
    /// A manager's control loops started.
    LeaderReady { node: String },
    /// A manager became a follower.
    Follower { node: String },
    /// A manager learned which manager leads.
    KnowsLeader { node: String },
    /// The state of a service's update changed.
    Update { service: String, state: String },
    /// The dispatcher accepted the session of an agent.
    Registered { node: String },
    /// An agent opened a session.
    SessionOpened { node: String },
    /// An agent's session failed.
    SessionFailed { node: String, error: String, backoff_ms: u64 },
    /// The executor was called.
    Executor { task: String, call: Call },
}

/// Operations of an executor.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Call {
    Prepare,
    Start,
    Shutdown,
}

/// A task after a change.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct RecordedTask {
    /// `service.slot#k`: the k-th task of the slot.
    pub(super) name: String,
    pub(super) slot: u64,
    pub(super) node: Option<String>,
    pub(super) desired: String,
    pub(super) state: String,
    pub(super) image: String,
}

/// A request that was sent to find out whether the cluster answers.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Probe {
    pub(super) is_write: bool,
    pub(super) start_ms: f64,
    pub(super) end_ms: f64,
    pub(super) succeeded: bool,
}

/// A run from its first action on, with the tasks that were there before.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct History {
    /// Tasks at time zero.
    pub(super) initial: Vec<RecordedTask>,
    pub(super) events: Vec<RecordedEvent>,
    /// The probe commands. Only simulated runs have any.
    pub(super) probes: Vec<Probe>,
    /// The answers to the recorded actions, with their times: an error, or `ok`.
    pub(super) answers: Vec<(f64, String)>,
}

impl History {
    /// All changes of tasks, in order.
    pub(super) fn tasks(&self) -> impl Iterator<Item = (f64, &RecordedTask)> {
        self.events.iter().filter_map(|event| match &event.what {
            What::Task(task) => Some((event.at_ms, task)),
            _ => None,
        })
    }

    /// The time of the first matching event at or after a time.
    pub(super) fn first(&self, from_ms: f64, wanted: impl Fn(&What) -> bool) -> Option<f64> {
        self.events
            .iter()
            .find(|event| event.at_ms >= from_ms && wanted(&event.what))
            .map(|event| event.at_ms)
    }

    /// The times of all matching events.
    pub(super) fn times(&self, wanted: impl Fn(&What) -> bool) -> Vec<f64> {
        self.events.iter().filter(|event| wanted(&event.what)).map(|event| event.at_ms).collect()
    }

    /// The states of a service's update, without repetitions in a row.
    pub(super) fn update_states(&self, of: &str) -> Vec<(f64, &str)> {
        let states = self.events.iter().filter_map(|event| match &event.what {
            What::Update { service, state } if service == of => Some((event.at_ms, state.as_str())),
            _ => None,
        });
        let mut states: Vec<(f64, &str)> = states.collect();
        states.dedup_by_key(|(_, state)| *state);
        states
    }

    /// Tasks that were created during the run, with their times, in order.
    pub(super) fn created(&self) -> Vec<(f64, &RecordedTask)> {
        let mut known: BTreeMap<&str, ()> =
            self.initial.iter().map(|task| (task.name.as_str(), ())).collect();
        self.tasks().filter(|(_, task)| known.insert(&task.name, ()).is_none()).collect()
    }

    /// The first node that a task was assigned to.
    pub(super) fn node_of(&self, name: &str) -> Option<&str> {
        let initial = self.initial.iter().chain(self.tasks().map(|(_, task)| task));
        initial.filter(|task| task.name == name).find_map(|task| task.node.as_deref())
    }

    /// The time of the first matching change of a task.
    pub(super) fn task_first(&self, name: &str, wanted: impl Fn(&RecordedTask) -> bool) -> Option<f64> {
        self.tasks().find(|(_, task)| task.name == name && wanted(task)).map(|(at, _)| at)
    }

    /// All tasks that exist at the end of an instant, by name.
    pub(super) fn tasks_at(&self, at_ms: f64) -> BTreeMap<&str, &RecordedTask> {
        let mut tasks: BTreeMap<&str, &RecordedTask> =
            self.initial.iter().map(|task| (task.name.as_str(), task)).collect();
        for event in self.events.iter().take_while(|event| event.at_ms <= at_ms) {
            match &event.what {
                What::Task(task) => drop(tasks.insert(&task.name, task)),
                What::TaskRemoved { task } => drop(tasks.remove(task.as_str())),
                _ => {}
            }
        }
        tasks
    }
}
