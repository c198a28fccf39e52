//! The docker client: the requests of each command, and its output.
//!
//! Everything here is a pure function of the answers, the seed and the time. Columns, wording and error messages are
//! docker's. The progress that a waiting client displays belongs to the `progress` module.
mod api;
mod command;
pub mod container;
mod deploy_order;
mod engine;
mod error;
mod events;
mod file;
mod format;
mod info;
pub mod local;
mod logs;
mod natural;
mod network;
mod network_json;
mod node;
mod node_json;
mod plan;
mod service;
mod service_json;
mod service_pretty;
mod summaries;
mod swarm;
mod table;
mod task;
mod version;
mod volume;
mod words;

use crate::kernel::SimTime;
use crate::model::calendar;
pub(crate) use crate::model::calendar::date_of_certificate;
pub(crate) use crate::model::program::Program;
use crate::model::spec::hex_id;
pub(crate) use api::ApiView;
pub(crate) use command::{CommandRun, NodeIds};
pub(crate) use deploy_order::in_deploy_order;
pub(crate) use engine::MANAGERS_LIMIT;
pub(crate) use error::{ClientError, EngineError};
pub use events::EngineEvent;
pub use format::format_fields;
pub use local::{ContainerDetails, ContainerEndpoint};
pub(crate) use local::{image_json, image_table, inspected, output_of};
pub(crate) use logs::{ContainerLog, LogSource};
pub(crate) use network::network_table;
pub(crate) use network_json::{bridge_addresses, endpoint_id, find_local_network, local_networks};
pub(crate) use node::{node_pretty, node_table};
pub use plan::is_simulated;
pub(crate) use plan::{Ask, ManagerState, OwnHost};
pub(crate) use service::service_table;
pub(crate) use service_pretty::service_pretty;
pub use summaries::{NetworkSummary, TaskContainer, has_terminal};
pub(crate) use task::{first_tasks, task_table};
pub(crate) use volume::prune_filter;
pub use volume::volume_fields;
pub use words::{human_duration, pretty, with_digest};

/// What the output depends on besides the answers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct DisplayContext {
    /// The seed of the run, which determines the texts of ids.
    pub seed: u64,
    /// The current time, from which ages are counted.
    pub now: SimTime,
}

/// Length of a truncated id.
const SHORT_ID: usize = 12;

/// Truncates an id.
fn short(id: &str) -> &str {
    &id[..id.len().min(SHORT_ID)]
}

#[cfg(test)]
mod tests;
