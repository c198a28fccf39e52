//! What a deployment of a stack does to a cluster: found out by trying it on copies, before it is done.
//!
//! [`plan`] answers a [`Question`]. It compares what the cluster has before and after, counts the requests that
//! fail, and looks for settings that prevent that. Each of these is tried before it is advised.
//!
//! [`Plan::to_text`], [`Plan::to_markdown`] and [`Plan::to_json`] print the answer. None of them contains values that may be
//! secret.
//!
//! The modules have an order: `inputs` < `trial` < `findings` < `doctor` < `plan` and `audit` < `render`.
pub mod audit;
pub mod doctor;
pub mod findings;
mod fixes;
pub mod plan;
mod render;

pub use findings::accept::{Acceptance, AcceptanceError};
pub use findings::{Advice, Finding, Level, Setting};
pub use from_stack::inputs::Inputs;
pub use plan::{AppliedAdvice, FixedFiles, Plan, PlanOptions, PlanSet, Verdict, fix, plan, plan_with};
