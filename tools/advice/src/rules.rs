//! The one list of advice, for `run`, `plan` and `audit`.
//!
//! To add a piece of advice, write a [`Rule`] in the file of its topic and give it a line in [`RULES`]. Its function
//! checks the precondition, edits the [`Draft`] and describes the edit. `docs/appendix/advice.md` lists all rules.
//! `run` tries every rule that applies. A place in the table in `repairs.rs` lets it try the rule first, and lets `doctor` advise it.
mod clients;
pub(crate) mod cluster;
pub(crate) mod network;
pub(crate) mod pace;
pub(crate) mod placement;
pub(crate) mod programs;
mod proxies;
pub(crate) mod replicas;
pub(crate) mod restarts;
pub(crate) mod updates;

use reports::analysis::profile::Withheld;
use sim_core::model::Failure;

use super::change::{Change, ServiceOption};
use super::draft::Draft;
pub(crate) use super::safety::DataRisk;

/// All rules, the preferred ones first.
pub static RULES: &[Rule] = &[
    network::OPEN_DATA_PORT,
    network::OPEN_GOSSIP_PORT,
    network::OPEN_MANAGEMENT_PORT,
    network::OPEN_OWN_DATA_PORT,
    network::OPEN_ESP,
    network::OPEN_ALL_PORTS,
    proxies::PROXY_NETWORK,
    proxies::PROXY_PORT,
    updates::START_FIRST,
    updates::STOP_FIRST,
    updates::ROLL_BACK_START_FIRST,
    programs::HEALTH_CHECK,
    programs::QUICKER_CHECK,
    proxies::VIRTUAL_IP,
    updates::ROLL_BACK_ON_FAILURE,
    programs::STOP_GRACE_PERIOD,
    programs::GRACEFUL_SHUTDOWN,
    proxies::ENDPOINT_VIP,
    proxies::SERVE_ON,
    proxies::SHORTER_POLL,
    proxies::SHORTER_POLL_START_FIRST,
    proxies::PROXY_RETRIES,
    updates::HALF_AT_A_TIME,
    updates::ONE_AT_A_TIME,
    updates::UPDATE_DELAY,
    pace::WAIT,
    placement::SPREAD_BY_LABEL,
    replicas::SECOND_REPLICA,
    replicas::TWICE_THE_REPLICAS,
    replicas::FOUR_TIMES_THE_REPLICAS,
    replicas::SMALLER_RESERVATION,
    placement::SPREAD,
    placement::RESERVE_MEMORY,
    network::PUBLISHED_PORT,
    network::PORT_OF_PROGRAM,
    network::INGRESS_MODE,
    network::COMMON_NETWORK,
    network::BALANCER_CHECKS,
    network::BALANCER_FOR_ALL_NODES,
    clients::NO_DNS_CACHE,
    clients::RETRY,
    clients::QUICK_RETRY,
    clients::LONGER_TIMEOUT,
    clients::SINGLE_RETRY,
    clients::NO_RETRIES,
    clients::BACKOFF,
    restarts::RESTART_ALWAYS,
    restarts::RESTART_ON_FAILURE,
    restarts::UNLIMITED_RESTARTS,
    restarts::SHORTER_RESTART_DELAY,
    restarts::RUN_JOB_AGAIN,
    restarts::FORCE_UPDATE,
    updates::LONGER_MONITOR,
    updates::TOLERATE_NO_FAILURE,
    programs::START_PERIOD,
    programs::SHORTER_GRACE_PERIOD,
    programs::REGISTRY_AUTH,
    replicas::HIGHER_MEMORY_LIMIT,
    replicas::SMALLER_CPU_RESERVATION,
    replicas::SCALED_REPLICAS,
    placement::MORE_PER_NODE,
    placement::CORRECT_CONSTRAINT,
    placement::REMOVE_CONSTRAINT,
    placement::MOVE_BEFORE_DRAIN,
    placement::PIN_TO_NODE,
    network::NETWORK_OF_PROVIDER,
    network::LARGER_SUBNET,
    cluster::LABEL_NODE,
    cluster::ACTIVATE_NODE,
    cluster::DEMOTE_DEAD_MANAGERS,
    cluster::MORE_MANAGERS,
    cluster::MANAGERS_IN_ZONES,
    cluster::LONGER_HEARTBEAT,
    cluster::DEFAULT_HEARTBEAT,
];

/// The rules that other commands know by name.
pub mod named {
    pub use super::placement::MORE_PER_NODE;
    pub use super::programs::{HEALTH_CHECK, REGISTRY_AUTH, SHORTER_GRACE_PERIOD, START_PERIOD};
    pub use super::replicas::{
        HIGHER_MEMORY_LIMIT, SECOND_REPLICA, SMALLER_CPU_RESERVATION, SMALLER_RESERVATION,
    };
    pub use super::restarts::{RESTART_ALWAYS, SHORTER_RESTART_DELAY, UNLIMITED_RESTARTS};
    pub use super::updates::{
        LONGER_MONITOR, ROLL_BACK_ON_FAILURE, START_FIRST, STOP_FIRST, TOLERATE_NO_FAILURE,
    };
}

/// A piece of advice. It is only given after a simulation has shown that it helps.
#[derive(Debug)]
pub struct Rule {
    /// What sentences call it: `healthcheck`.
    pub name: &'static str,
    /// When it applies and why it helps, in one or two sentences.
    pub explanation: &'static str,
    /// The options of a service that it may set, each with its docker flag and its stack key.
    pub options: &'static [ServiceOption],
    /// What it can do to the data of a service.
    pub data_risk: DataRisk,
    /// `run` tries it before the others after these failures of requests.
    pub prevents: &'static [Failure],
    /// `plan` tries it against this symptom.
    pub symptom: Option<Symptom>,
    /// True if `run` also tries it first against late and slow responses.
    pub(super) prevents_delays: bool,
    /// True if it changes the clients, which an operator often cannot. It is then never combined with others.
    pub(super) is_for_clients: bool,
    /// True if it depends on the port or name that a source uses, so that each source needs a trial of its own.
    pub(super) is_per_source: bool,
    /// True if it lets a program run again that has ended.
    pub(super) repeats_program: bool,
    /// True if it adds a command before the harm begins.
    pub(super) is_precaution: bool,
    /// True if it has nothing to go by unless its obstacle was recorded.
    pub(super) needs_obstacle: bool,
    /// The number of values that `run` tries. The draft says which one is due.
    pub(super) variants: usize,
    /// Its weight when fixes are ranked. Of two that help equally, the lighter one is preferred.
    pub(super) weight: usize,
    /// The message that says what a trial does not show, such as the price of the change.
    pub(super) caveat: Option<&'static str>,
    /// Edits the draft and describes the edit. Returns None if the precondition of the rule does not hold.
    edit: fn(&mut Draft) -> Option<Change>,
}

/// What goes wrong in a planned deployment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Symptom {
    /// Requests fail, or no task runs.
    Outage,
    /// No node can take the next task.
    Unschedulable,
    /// The new image is missing or broken. The rules against an outage are tried too.
    BadRelease,
}

/// The failures in which no task was there to take the request.
const NO_TASK: &[Failure] = &[
    Failure::PortClosed,
    Failure::NoBackend,
    Failure::NoAddress,
    Failure::NoName,
    Failure::NoEntry,
    Failure::Gone,
    Failure::Unreachable,
    Failure::TooSlow,
    Failure::QueueFull,
];

/// A rule equals only itself and its copies in the table of repairs. No two rules have the same explanation.
impl PartialEq for Rule {
    fn eq(&self, other: &Self) -> bool {
        self.explanation == other.explanation
    }
}

impl Rule {
    /// The defaults of a rule. The risk to data has none: each rule has to state it.
    const fn new(data_risk: DataRisk, edit: fn(&mut Draft) -> Option<Change>) -> Self {
        Rule {
            name: "",
            explanation: "",
            options: &[],
            data_risk,
            prevents: &[],
            symptom: None,
            prevents_delays: false,
            is_for_clients: false,
            is_per_source: false,
            repeats_program: false,
            is_precaution: false,
            needs_obstacle: false,
            variants: 1,
            weight: 1,
            caveat: None,
            edit,
        }
    }

    /// Edits a draft as its author would, and describes the edit. None if the rule does not apply, or may be unsafe.
    pub fn apply(&self, draft: &mut Draft) -> Option<Change> {
        if self.withheld(draft).is_some() { None } else { (self.edit)(draft) }
    }

    /// Why it is not advised for the service of a draft. None if it may be tried.
    #[must_use]
    pub fn withheld(&self, draft: &Draft) -> Option<Withheld> {
        self.risks().find_map(|risk| draft.withheld(risk))
    }

    /// True if it changes where the tasks of a service run.
    pub(super) fn moves_tasks(&self) -> bool {
        self.options.contains(&ServiceOption::Replicas)
            || matches!(self.data_risk, DataRisk::Relocation | DataRisk::Colocation)
    }

    /// All that it can do to a service.
    pub fn risks(&self) -> impl Iterator<Item = DataRisk> {
        [self.data_risk].into_iter().chain(self.repeats_program.then_some(DataRisk::Repetition))
    }
}
