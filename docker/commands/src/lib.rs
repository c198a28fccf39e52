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
#[doc(hidden)]
pub mod api;
mod error;
mod line;
#[doc(hidden)]
pub mod not_simulated;
mod parsed;
mod replicas;
#[doc(hidden)]
pub mod shell;
#[doc(hidden)]
pub mod suggest;
#[doc(hidden)]
pub mod units;
mod unknown;

pub use error::CommandProblem;
#[doc(hidden)]
pub use {
    error::CommandError,
    line::{
        FindHost, PastedCommand, PastedText, Surroundings, address_pool, check_shell, command_words,
        deploy_of_objects, host_names_of_first_line, ignored_flags, init_networking, next_words, no_command,
        nth_node, parse_extended, parse_simulated, placeholder, split_prompt, stack_deploy, stack_refusal,
        straightened, typed_key, usage,
    },
    parsed::ParsedCommand,
    replicas::ReplicaCount,
};

/// What only the other crates of the workspace need. It is not a part of the stable API.
#[doc(hidden)]
pub mod internal {
    pub use crate::line::ignored;

    /// Placeholders for unset variables and missing files.
    pub mod unknown {
        pub use crate::unknown::*;
    }
}
