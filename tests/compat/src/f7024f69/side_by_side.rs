//! The public items that this release adds to `side_by_side`. Written by `pin_api.py`; never change it.
use side_by_side::Amount as _;
use side_by_side::Budget as _;
use side_by_side::End as _;
const _: () = { fn f(v: &side_by_side::End) { match v {
    side_by_side::End::AsPlanned {  } => {  }
    side_by_side::End::WhenSettled {  } => {  } _ => {}
} } };
const _: () = { fn f(a0: side_by_side::End, a1: &sim_core::model::setup::Setup, a2: &sim_core::record::Recording, a3: impl FnOnce(sim_core::kernel::time::SimTime) -> sim_core::record::Recording) { let _: sim_core::kernel::time::SimTime = <side_by_side::End>::time(a0, a1, a2, a3); } };
implements!(side_by_side::End: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use side_by_side::Measure as _;
const _: () = { fn f(v: &side_by_side::Measure) { match v {
    side_by_side::Measure::TimeToHeal {  } => {  }
    side_by_side::Measure::FewestServing {  } => {  }
    side_by_side::Measure::Downtime {  } => {  }
    side_by_side::Measure::ReplicaTimeLost {  } => {  }
    side_by_side::Measure::TimeToUpdate {  } => {  }
    side_by_side::Measure::MostAtOnce {  } => {  }
    side_by_side::Measure::Created {  } => {  }
    side_by_side::Measure::Starts {  } => {  }
    side_by_side::Measure::Completions {  } => {  }
    side_by_side::Measure::ServingAtEnd {  } => {  }
    side_by_side::Measure::PerNode {  } => {  }
    side_by_side::Measure::RequestsSent {  } => {  }
    side_by_side::Measure::RequestsLost {  } => {  } _ => {}
} } };
const _: () = { fn f(a0: side_by_side::Measure) { let _: (&'static str, &'static str) = <side_by_side::Measure>::names(a0); } };
implements!(side_by_side::Measure: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord);
use side_by_side::Metric as _;
const _: () = { fn f(v: &side_by_side::Metric) { let side_by_side::Metric { measure: f0, subject: f1, swarm: f2, kubernetes: f3, .. } = v; let _: &side_by_side::Measure = f0; let _: &String = f1; let _: &side_by_side::Value = f2; let _: &side_by_side::Value = f3; } };
implements!(side_by_side::Metric: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use side_by_side::Value as _;
const _: () = { fn f(v: &side_by_side::Value) { match v {
    side_by_side::Value::Count { 0: f0 } => { let _: &u64 = f0; }
    side_by_side::Value::Time { 0: f0 } => { let _: &sim_core::kernel::time::SimDuration = f0; }
    side_by_side::Value::PerNode { 0: f0 } => { let _: &Vec<u64> = f0; }
    side_by_side::Value::Unfinished {  } => {  }
    side_by_side::Value::Paused {  } => {  }
    side_by_side::Value::RolledBack {  } => {  }
    side_by_side::Value::NoUpdate {  } => {  }
    side_by_side::Value::NotSimulated {  } => {  } _ => {}
} } };
const _: () = { fn f(a0: &side_by_side::Value) { let _: side_by_side::Value = <side_by_side::Value>::regardless_of_order(a0); } };
implements!(side_by_side::Value: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + std::fmt::Display);
use side_by_side::Settings as _;
const _: () = { fn f(v: &side_by_side::Settings) { let side_by_side::Settings { toleration: f0, min_ready: f1, budget: f2, pre_stop: f3, .. } = v; let _: &Option<sim_core::kernel::time::SimDuration> = f0; let _: &Option<sim_core::kernel::time::SimDuration> = f1; let _: &Option<kubernetes::setup::Budget> = f2; let _: &Option<sim_core::kernel::time::SimDuration> = f3; } };
const _: () = { fn f(a0: side_by_side::Settings, a1: &mut sim_core::model::setup::Setup) { let _: () = <side_by_side::Settings>::override_in(a0, a1); } };
const _: () = { fn f(a0: &sim_core::model::setup::Setup) { let _: side_by_side::Settings = <side_by_side::Settings>::before_overrides(a0); } };
const _: () = { fn f(a0: &sim_core::model::setup::Setup) { let _: side_by_side::Settings = <side_by_side::Settings>::of(a0); } };
const _: () = { fn f(a0: side_by_side::Settings) { let _: Vec<String> = <side_by_side::Settings>::keys(a0); } };
implements!(side_by_side::Settings: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq);
use side_by_side::Explanation as _;
const _: () = { fn f(v: &side_by_side::Explanation) { let side_by_side::Explanation { subject: f0, at: f1, summary: f2, history: f3, .. } = v; let _: &String = f0; let _: &sim_core::kernel::time::SimTime = f1; let _: &Vec<String> = f2; let _: &Vec<(sim_core::kernel::time::SimTime, String)> = f3; } };
const _: () = { fn f(a0: &side_by_side::Explanation, a1: usize) { let _: reports::Text = <side_by_side::Explanation>::text(a0, a1); } };
const _: () = { fn f(a0: &side_by_side::Explanation) { let _: serde_json::Value = <side_by_side::Explanation>::json(a0); } };
implements!(side_by_side::Explanation: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use side_by_side::UnknownSubject as _;
const _: () = { fn f(v: &side_by_side::UnknownSubject) { let side_by_side::UnknownSubject { known: f0, .. } = v; let _: &Vec<String> = f0; } };
implements!(side_by_side::UnknownSubject: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use side_by_side::Comparison as _;
const _: () = { fn f(a0: &side_by_side::Comparison) { let _: serde_json::Value = <side_by_side::Comparison>::page_json(a0); } };
const _: () = { fn f(a0: &side_by_side::Comparison) { let _: serde_json::Value = <side_by_side::Comparison>::json(a0); } };
const _: () = { fn f(a0: &side_by_side::Comparison, a1: usize) { let _: reports::Text = <side_by_side::Comparison>::text(a0, a1); } };
const _: () = { fn f(a0: &side_by_side::Comparison, a1: usize) { let _: reports::Text = <side_by_side::Comparison>::notes(a0, a1); } };
const _: () = { fn f(a0: side_by_side::Comparison) { let _: side_by_side::Comparison = <side_by_side::Comparison>::with_trials(a0); } };
const _: () = { fn f(a0: &side_by_side::Comparison, a1: &str) { let _: std::result::Result<side_by_side::Explanation, side_by_side::UnknownSubject> = <side_by_side::Comparison>::why(a0, a1); } };
const _: () = { fn f(a0: &sim_core::model::setup::Setup, a1: &sim_core::record::Recording, a2: side_by_side::End) { let _: side_by_side::Comparison = <side_by_side::Comparison>::new(a0, a1, a2); } };
const _: () = { fn f(a0: &side_by_side::Comparison) { let _: &[side_by_side::Metric] = <side_by_side::Comparison>::metrics(a0); } };
const _: () = { fn f(a0: &side_by_side::Comparison, a1: side_by_side::Measure, a2: &str) { let _: Option<&side_by_side::Metric> = <side_by_side::Comparison>::metric(a0, a1, a2); } };
const _: () = { fn f(a0: &side_by_side::Comparison, a1: sim_core::model::ids::HostId) { let _: u64 = <side_by_side::Comparison>::containers_on(a0, a1); } };
const _: () = { fn f(a0: &side_by_side::Comparison) { let _: sim_core::kernel::time::SimTime = <side_by_side::Comparison>::ended(a0); } };
implements!(side_by_side::Comparison: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + std::fmt::Debug);
