//! What a deployment of a stack does to a cluster: found out by trying it on copies, before it is done.
//!
//! [`plan`] answers a [`Question`]. It compares what the cluster has before and after, counts the requests that
//! fail, and looks for settings that prevent that. Each of these is tried before it is advised.
//!
//! [`Plan::to_text`], [`Plan::to_markdown`] and [`Plan::to_json`] print the answer. None of them contains values that may be
//! secret.
mod accept;
mod advice;
mod assumed;
mod assumption;
pub mod audit;
mod baseline;
mod calls;
mod data_nodes;
pub mod dump;
mod fields;
mod findings;
mod fix;
mod hidden;
mod inputs;
mod json;
mod markdown;
mod plan;
mod question;
mod reach;
mod readable;
mod report;
mod safety;
mod sarif;
mod scenario;
mod text;
mod trial;
mod unknown;
mod users;
mod what_if;
mod words;

pub use accept::{Acceptance, AcceptanceError};
pub use advice::{Advice, Setting};
pub use fields::{Change, Field};
pub use findings::{Finding, Level, ReportedFinding};
pub use fix::{AppliedAdvice, FixedFiles, fix};
pub use inputs::{History, Inputs, Neighbour, relative, stack_name};
pub use plan::{Action, Plan, PlanOptions, ServicePlan, Verdict, plan, plan_report, plan_with};
pub use question::{Basis, PlanError, Question, Target};
pub use report::{PlanReport, PlanSet};
pub use scenario::{FirstScenario, first_scenario, first_scenario_with};
pub use trial::{NodeMemory, NodeReason, RequestLoss};
pub use what_if::WhatIf;
