//! Every public item of `plans`. Written by `pin_api.py`; never change it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)] struct Own;
use plans::Advice as _;
const _: () = { fn f(v: &plans::Advice) { let plans::Advice { settings: f0, lost: f1, silence: f2, took: f3, alone: f4 } = v; let _: &Vec<plans::Setting> = f0; let _: &u64 = f1; let _: &sim_core::kernel::time::SimDuration = f2; let _: &sim_core::kernel::time::SimDuration = f3; let _: &Vec<(String, sim_core::kernel::time::SimDuration)> = f4; } };
implements!(plans::Advice: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use plans::Setting as _;
const _: () = { fn f(v: &plans::Setting) { let plans::Setting { path: f0, value: f1, remark: f2 } = v; let _: &String = f0; let _: &String = f1; let _: &String = f2; } };
implements!(plans::Setting: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use plans::Change as _;
const _: () = { fn f(v: &plans::Change) { match v {
    plans::Change::Added {  } => {  }
    plans::Change::Changed {  } => {  }
    plans::Change::Removed {  } => {  }
} } };
const _: () = { fn f(a0: plans::Change) { let _: &'static str = <plans::Change>::name(a0); } };
implements!(plans::Change: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use plans::Field as _;
const _: () = { fn f(v: &plans::Field) { let plans::Field { path: f0, change: f1, values: f2, replaces_tasks: f3 } = v; let _: &String = f0; let _: &plans::Change = f1; let _: &Option<(String, String)> = f2; let _: &bool = f3; } };
implements!(plans::Field: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use plans::Finding as _;
const _: () = { fn f(v: &plans::Finding) { let plans::Finding { code: f0, level: f1, service: f2, is_accepted: f3, text: f4, reasons: f5, nodes: f6, times: f7, requests: f8, advice: f9 } = v; let _: &&'static str = f0; let _: &plans::Level = f1; let _: &Option<String> = f2; let _: &bool = f3; let _: &String = f4; let _: &Vec<String> = f5; let _: &Vec<plans::NodeReason> = f6; let _: &Option<(sim_core::kernel::time::SimDuration, sim_core::kernel::time::SimDuration)> = f7; let _: &Option<plans::RequestLoss> = f8; let _: &Vec<plans::Advice> = f9; } };
implements!(plans::Finding: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
use plans::Level as _;
const _: () = { fn f(v: &plans::Level) { match v {
    plans::Level::Note {  } => {  }
    plans::Level::Warning {  } => {  }
    plans::Level::Problem {  } => {  }
} } };
const _: () = { fn f(a0: plans::Level) { let _: &'static str = <plans::Level>::name(a0); } };
implements!(plans::Level: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord);
use plans::Action as _;
const _: () = { fn f(v: &plans::Action) { match v {
    plans::Action::Create {  } => {  }
    plans::Action::Update {  } => {  }
    plans::Action::None {  } => {  }
    plans::Action::Remove {  } => {  }
    plans::Action::Orphan {  } => {  }
} } };
const _: () = { fn f(a0: plans::Action) { let _: &'static str = <plans::Action>::name(a0); } };
implements!(plans::Action: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use plans::Plan as _;
const _: () = { fn f(v: &plans::Plan) { let plans::Plan { stack: f0, is_new: f1, services: f2, new_networks: f3, ignored_keys: f4, findings: f5, what_if: f6, story: f7, begins: f8, memory: f9, basis: f10 } = v; let _: &String = f0; let _: &bool = f1; let _: &Vec<plans::ServicePlan> = f2; let _: &u64 = f3; let _: &Vec<String> = f4; let _: &Vec<plans::Finding> = f5; let _: &Vec<plans::WhatIf> = f6; let _: &String = f7; let _: &sim_core::kernel::time::SimTime = f8; let _: &Vec<plans::NodeMemory> = f9; let _: &plans::Basis = f10; } };
const _: () = { fn f(a0: &plans::Plan) { let _: serde_json::Value = <plans::Plan>::to_json(a0); } };
const _: () = { fn f(a0: &plans::Plan) { let _: String = <plans::Plan>::to_markdown(a0); } };
const _: () = { fn f(a0: &plans::Plan) { let _: plans::Verdict = <plans::Plan>::verdict(a0); } };
const _: () = { fn f(a0: &plans::Plan) { let _: bool = <plans::Plan>::changes(a0); } };
const _: () = { fn f(a0: &plans::Plan, a1: bool) { let _: reports::Text = <plans::Plan>::to_text(a0, a1); } };
implements!(plans::Plan: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
use plans::ServicePlan as _;
const _: () = { fn f(v: &plans::ServicePlan) { let plans::ServicePlan { name: f0, action: f1, image: f2, fields: f3, kept: f4, replaced: f5, new: f6, stopped: f7, parallelism: f8, nodes: f9, eligible: f10, ports: f11, converges: f12, took: f13, fewest: f14, lost: f15 } = v; let _: &String = f0; let _: &plans::Action = f1; let _: &String = f2; let _: &Vec<plans::Field> = f3; let _: &u64 = f4; let _: &u64 = f5; let _: &u64 = f6; let _: &u64 = f7; let _: &u64 = f8; let _: &Vec<String> = f9; let _: &usize = f10; let _: &Vec<u16> = f11; let _: &bool = f12; let _: &(sim_core::kernel::time::SimDuration, sim_core::kernel::time::SimDuration) = f13; let _: &u64 = f14; let _: &u64 = f15; } };
const _: () = { fn f(a0: &plans::ServicePlan) { let _: u64 = <plans::ServicePlan>::before(a0); } };
implements!(plans::ServicePlan: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
use plans::Verdict as _;
const _: () = { fn f(v: &plans::Verdict) { match v {
    plans::Verdict::Unchanged {  } => {  }
    plans::Verdict::Fine {  } => {  }
    plans::Verdict::Warning {  } => {  }
    plans::Verdict::Problem {  } => {  }
} } };
const _: () = { fn f(a0: plans::Verdict) { let _: &'static str = <plans::Verdict>::name(a0); } };
implements!(plans::Verdict: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord);
use plans::plan as _;
const _: () = { fn f(a0: &plans::Question<'_>, a1: &(dyn Fn() + Sync)) { let _: std::result::Result<plans::Plan, plans::PlanError> = plans::plan(a0, a1); } };
use plans::Basis as _;
const _: () = { fn f(v: &plans::Basis) { let plans::Basis { cluster: f0, taken_at: f1, age_seconds: f2, nodes: f3, versions: f4, has_older_files: f5, assumes_pull: f6, load: f7, has_requests: f8, runs: f9 } = v; let _: &Option<String> = f0; let _: &Option<std::time::SystemTime> = f1; let _: &Option<u64> = f2; let _: &(usize, usize) = f3; let _: &std::collections::BTreeMap<String, u64> = f4; let _: &bool = f5; let _: &bool = f6; let _: &Vec<u64> = f7; let _: &bool = f8; let _: &usize = f9; } };
implements!(plans::Basis: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
use plans::PlanError as _;
const _: () = { fn f(v: &plans::PlanError) { match v {
    plans::PlanError::Stack { 0: f0 } => { let _: &stacks::StackError = f0; }
    plans::PlanError::Cluster { 0: f0 } => { let _: &scenarios::ScenarioErrors = f0; }
    plans::PlanError::Refused { problem: f0, help: f1 } => { let _: &String = f0; let _: &String = f1; }
} } };
implements!(plans::PlanError: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + std::fmt::Debug + std::fmt::Display + std::error::Error + From<stacks::StackError>);
use plans::Question as _;
const _: () = { fn f<'a>(v: &plans::Question<'a>) { let plans::Question { files: f0, client: f1, stack: f2, cluster: f3, was: f4, images: f5, load: f6, prune: f7, now: f8 } = v; let _: &&'a [stacks::StackFile] = f0; let _: &&'a stacks::Client<'a> = f1; let _: &Option<&'a str> = f2; let _: &plans::Target<'a> = f3; let _: &&'a [stacks::StackFile] = f4; let _: &Option<sim_core::model::setup::Images> = f5; let _: &std::collections::BTreeMap<String, u64> = f6; let _: &bool = f7; let _: &Option<std::time::SystemTime> = f8; } };
const _: () = { trait Has<'x, 'a>: Unpin {} impl<'x, 'a> Has<'x, 'a> for plans::Question<'a> {} };
const _: () = { trait Has<'x, 'a>: Clone {} impl<'x, 'a> Has<'x, 'a> for plans::Question<'a> {} };
use plans::Target as _;
const _: () = { fn f<'a>(v: &plans::Target<'a>) { match v {
    plans::Target::Dump { dump: f0, name: f1 } => { let _: &&'a scenarios::dump::Dump = f0; let _: &&'a str = f1; }
    plans::Target::Nodes { managers: f0, workers: f1 } => { let _: &u16 = f0; let _: &u16 = f1; }
} } };
const _: () = { trait Has<'x, 'a>: Send {} impl<'x, 'a> Has<'x, 'a> for plans::Target<'a> {} };
const _: () = { trait Has<'x, 'a>: Sync {} impl<'x, 'a> Has<'x, 'a> for plans::Target<'a> {} };
const _: () = { trait Has<'x, 'a>: Unpin {} impl<'x, 'a> Has<'x, 'a> for plans::Target<'a> {} };
const _: () = { trait Has<'x, 'a>: std::panic::UnwindSafe {} impl<'x, 'a> Has<'x, 'a> for plans::Target<'a> {} };
const _: () = { trait Has<'x, 'a>: std::panic::RefUnwindSafe {} impl<'x, 'a> Has<'x, 'a> for plans::Target<'a> {} };
const _: () = { trait Has<'x, 'a>: Clone {} impl<'x, 'a> Has<'x, 'a> for plans::Target<'a> {} };
const _: () = { trait Has<'x, 'a>: Copy {} impl<'x, 'a> Has<'x, 'a> for plans::Target<'a> {} };
use plans::first_scenario as _;
const _: () = { fn f(a0: &plans::Question<'_>, a1: &[String]) { let _: std::result::Result<String, plans::PlanError> = plans::first_scenario(a0, a1); } };
use plans::NodeMemory as _;
const _: () = { fn f(v: &plans::NodeMemory) { let plans::NodeMemory { node: f0, total: f1, before: f2, after: f3 } = v; let _: &String = f0; let _: &i64 = f1; let _: &i64 = f2; let _: &i64 = f3; } };
implements!(plans::NodeMemory: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use plans::NodeReason as _;
const _: () = { fn f(v: &plans::NodeReason) { let plans::NodeReason { names: f0, filter: f1, detail: f2 } = v; let _: &Vec<String> = f0; let _: &&'static str = f1; let _: &String = f2; } };
implements!(plans::NodeReason: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use plans::RequestLoss as _;
const _: () = { fn f(v: &plans::RequestLoss) { let plans::RequestLoss { rate: f0, sent: f1, lost: f2, causes: f3, span: f4, silence: f5, is_lasting: f6 } = v; let _: &u64 = f0; let _: &u64 = f1; let _: &u64 = f2; let _: &std::collections::BTreeMap<&'static str, u64> = f3; let _: &(sim_core::kernel::time::SimDuration, sim_core::kernel::time::SimDuration) = f4; let _: &sim_core::kernel::time::SimDuration = f5; let _: &bool = f6; } };
const _: () = { fn f(a0: &plans::RequestLoss) { let _: bool = <plans::RequestLoss>::is_small(a0); } };
const _: () = { fn f(a0: &plans::RequestLoss) { let _: sim_core::kernel::time::SimDuration = <plans::RequestLoss>::length(a0); } };
implements!(plans::RequestLoss: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
use plans::WhatIf as _;
const _: () = { fn f(v: &plans::WhatIf) { let plans::WhatIf { case: f0, text: f1, service: f2, outcome: f3, took: f4, fewest: f5, before: f6, requests: f7 } = v; let _: &&'static str = f0; let _: &String = f1; let _: &String = f2; let _: &&'static str = f3; let _: &sim_core::kernel::time::SimDuration = f4; let _: &u64 = f5; let _: &u64 = f6; let _: &Option<plans::RequestLoss> = f7; } };
const _: () = { fn f(a0: &plans::WhatIf) { let _: String = <plans::WhatIf>::ending(a0); } };
implements!(plans::WhatIf: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
