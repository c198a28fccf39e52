//! Docker's command lines and Engine API requests, parsed into the [`DockerCommand`]s of the simulator.
//!
//! | to | use |
//! |---|---|
//! | parse a command line | [`parse_extended`], [`parse_simulated`] |
//! | split a pasted terminal session into command lines | [`PastedText`] |
//! | turn stack files into a deployment | [`stack_deploy`] |
//! | parse the body of an API request | [`api`] |
//! | quote a word of a command line | [`shell::quote`] |
//!
//! The commands are plain data. Nothing here knows a running simulation.
//!
//! [`DockerCommand`]: sim_core::model::DockerCommand
pub mod api;
mod error;
mod line;
pub mod not_simulated;
mod parsed;
mod replicas;
pub mod shell;
pub mod suggest;
pub mod units;

pub use error::{CommandError, CommandProblem};
pub use line::{
    FindHost, PastedCommand, PastedText, Surroundings, check_shell, deploy_of_objects, ignored_flags,
    no_command, nth_node, parse_extended, parse_simulated, stack_deploy, typed_key,
};
pub use line::{address_pool, init_networking};
pub use line::{command_words, host_names_of_first_line, next_words, split_prompt, straightened, usage};
pub use parsed::ParsedCommand;
pub use replicas::ReplicaCount;
