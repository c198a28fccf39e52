//! Scenario files, the cluster as a value, and the lab shell. Programs use them through the crate `swarm-sim`.
//!
//! | step | module | result |
//! |---|---|---|
//! | read | `parse`, `file` | types that mirror the text |
//! | resolve | `resolve` | a [`Scenario`] with ids, integer times and resolved names |
//! | play | `load`, with `lab` | the same, with all that its scripts did as ordinary entries of the timeline |
//! | run | `runner`, with `cluster` | a recording, and a verdict for each expectation |

mod bases;
pub mod budget;
pub mod calls;
pub mod cluster;
pub mod controllers;
pub mod declared;
pub mod edit;
mod embedded_files;
pub mod entries;
mod error;
pub mod expect;
mod explain;
pub mod extends;
pub mod fault_plan;
pub mod file;
pub mod generated;
pub mod health_checks;
pub mod known_images;
pub mod kubernetes;
pub mod lab;
pub mod lessons;
pub mod library;
pub mod load;
pub mod longer_pause;
pub mod maintenance;
pub mod parse;
mod periods;
mod placement;
pub mod profile;
mod prompt;
pub mod rare_failures;
pub mod reporting;
mod resolve;
pub mod runner;
mod saving;
mod scenario;
mod schema;
pub mod sites;
pub mod source;
pub mod source_file;
pub mod source_map;
mod specs;
mod statements;
pub mod ties;
pub mod unexpected;
mod untested;
mod words;
pub mod yaml;
pub mod zones;

pub use cluster::Cluster;
use docker_commands as docker;
pub use docker_commands::{api, deploy_of_objects, shell, stack_deploy, suggest, units};
pub use error::{CommandProblem, Location, NameKind, Problem, ScenarioError, ScenarioErrors};
pub use expect::{
    Bounds, ClusterCondition, CommandOutcome, ContainerCount, DataCondition, Expectation, ExpectationSubject,
    GroupCondition, GroupCount, ManagerCondition, NodeCondition, Objective, Replica, RequestCount,
    ServiceCondition, TaskCondition, TaskName, TrafficCondition, When,
};
pub use explain::NoSuchTask;
pub use parse::{BYTES_MAX, is_stack_file, keys, text_of};
pub use periods::Periods;
pub use placement::Grouping;
pub use resolve::selected;
pub use saving::NotSaved;
pub use scenario::{Scenario, ScenarioOptions, mark_generated};
pub use schema::json_schema;
pub use stacks::limits;
