//! What a deployment of a stack does to a cluster: found out by trying it on copies, before it is done.
//!
//! [`plan`] answers a [`Question`]. It compares what the cluster has before and after, counts the requests that
//! fail, and looks for settings that prevent that. Each of these is tried before it is advised.
//!
//! [`Plan::to_text`], [`Plan::to_markdown`] and [`Plan::to_json`] print the answer. None of them contains values that may be
//! secret.
//!
//! The modules have an order: `inputs` < `trial` < `findings` < `doctor` < `plan` and `audit` < `render`.
mod assumption;
pub mod audit;
mod doctor;
pub mod dump;
mod error;
mod fields;
mod findings;
mod fixes;
mod inputs;
mod plan;
mod render;
mod scenario;
mod specs;
mod trial;
mod words;

use docker_commands::internal::unknown;
pub use error::PlanError;
pub use fields::{Change, Field};
pub use findings::accept::{Acceptance, AcceptanceError};
pub use findings::{Advice, Finding, Level, ReportedFinding, Setting};
pub use inputs::{Basis, History, Inputs, Neighbour, Question, Target};
#[doc(hidden)]
pub use inputs::{relative, stack_name};
pub use plan::{
    AppliedAdvice, FixedFiles, Plan, PlanOptions, PlanReport, PlanSet, Verdict, fix, plan, plan_report,
    plan_with,
};
pub use scenario::{FirstScenario, first_scenario, first_scenario_with};
pub use trial::{Action, NodeMemory, NodeReason, RequestLoss, ServicePlan, WhatIf};

/// What only the other crates of swarm-sim use. Nothing here is promised to programs.
#[doc(hidden)]
pub mod internal {
    pub use crate::audit::year::{FailureRates, Year, sites_of_dump};
    pub use crate::doctor::{Cause, Checkup, Diagnosis, Repair, page as diagnoses_page};
    pub use crate::dump::conceal_with_engine;
    pub use crate::findings::ScenarioFile;
    pub use crate::inputs::outline::{service_images, service_keys, stated_name};
    pub use crate::inputs::stated::{ClusterFlags, is_stack_name, resolve_image};
    pub use crate::plan::{metered_fix, metered_plan};
    pub use crate::scenario::{Deployment, FirstOptions, STATED_NODES, SavedVariables, first_deployment};
    pub use crate::words::{cpus, memory, shortened};
}
