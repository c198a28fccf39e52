//! Docker's command lines and Engine API requests, parsed into the [`DockerCommand`]s of the simulator.
//!
//! | to | use |
//! |---|---|
//! | parse a command line | [`parse_command`] |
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
pub mod line;
pub mod not_simulated;
mod replicas;
pub mod shell;
pub mod suggest;
pub mod units;
pub mod unknown;

pub use error::CommandProblem;
pub use {
    error::CommandError,
    line::{
        FindHost, PastedCommand, PastedText, Surroundings, address_pool, check_shell, command_words,
        deploy_of_objects, host_names_of_first_line, ignored_flags, next_words, no_command, nth_node,
        parse_command, placeholder, split_prompt, stack_deploy, stack_refusal, straightened, typed_key,
        usage,
    },
    replicas::ReplicaCount,
};
