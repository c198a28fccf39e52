//! Every public item of `plans`. Written by `pin_api.py`; never change it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)] struct Own;
use plans::audit as _;
use plans::audit::AuditTarget as _;
const _: () = { fn f<'a>(v: &plans::audit::AuditTarget<'a>) { match v {
    plans::audit::AuditTarget::Dump { 0: f0 } => { let _: &&'a scenarios::dump::Dump = f0; }
    plans::audit::AuditTarget::Stacks { 0: f0 } => { let _: &&'a [plans::audit::AuditedStack<'a>] = f0; } _ => {}
} } };
const _: () = { trait Has<'x, 'a>: Unpin {} impl<'x, 'a> Has<'x, 'a> for plans::audit::AuditTarget<'a> {} };
const _: () = { trait Has<'x, 'a>: Clone {} impl<'x, 'a> Has<'x, 'a> for plans::audit::AuditTarget<'a> {} };
const _: () = { trait Has<'x, 'a>: Copy {} impl<'x, 'a> Has<'x, 'a> for plans::audit::AuditTarget<'a> {} };
use plans::audit::AuditedStack as _;
const _: () = { fn f<'a>(v: &plans::audit::AuditedStack<'a>) { let plans::audit::AuditedStack { name: f0, files: f1, client: f2, is_name_guessed: f3, .. } = v; let _: &&'a str = f0; let _: &&'a [stacks::StackFile] = f1; let _: &&'a stacks::Client<'a> = f2; let _: &bool = f3; } };
const _: () = { fn f<'a>(a0: &'a str, a1: &'a [stacks::StackFile], a2: &'a stacks::Client<'a>) { let _: plans::audit::AuditedStack<'a> = <plans::audit::AuditedStack<'a>>::new(a0, a1, a2); } };
const _: () = { trait Has<'x, 'a>: Unpin {} impl<'x, 'a> Has<'x, 'a> for plans::audit::AuditedStack<'a> {} };
const _: () = { trait Has<'x, 'a>: Clone {} impl<'x, 'a> Has<'x, 'a> for plans::audit::AuditedStack<'a> {} };
const _: () = { trait Has<'x, 'a>: Copy {} impl<'x, 'a> Has<'x, 'a> for plans::audit::AuditedStack<'a> {} };
use plans::audit::AuditOptions as _;
const _: () = { fn f(v: &plans::audit::AuditOptions) { let plans::audit::AuditOptions { managers: f0, workers: f1, images: f2, engine: f3, cluster: f4, .. } = v; let _: &u16 = f0; let _: &u16 = f1; let _: &Option<scenarios::known_images::ImagesFile> = f2; let _: &_ = f3; let _: &Option<_> = f4; } };
implements!(plans::audit::AuditOptions: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default);
use plans::audit::Audit as _;
const _: () = { fn f(v: &plans::audit::Audit) { let plans::audit::Audit { is_assumed: f0, stack: f1, managers: f2, workers: f3, services: f4, without_requests: f5, trials: f6, risks: f7, fine: f8, caveats: f9, assumptions: f10, .. } = v; let _: &bool = f0; let _: &Option<String> = f1; let _: &usize = f2; let _: &usize = f3; let _: &Vec<String> = f4; let _: &Vec<String> = f5; let _: &usize = f6; let _: &Vec<plans::audit::Risk> = f7; let _: &Vec<String> = f8; let _: &Vec<String> = f9; let _: &Vec<String> = f10; } };
const _: () = { fn f() { let _: &'static str = <plans::audit::Audit>::SCENARIO_MARK; } };
const _: () = { fn f(a0: &plans::audit::Audit) { let _: Option<plans::Level> = <plans::audit::Audit>::level(a0); } };
const _: () = { fn f(a0: &plans::audit::Audit) { let _: serde_json::Value = <plans::audit::Audit>::to_json(a0); } };
const _: () = { fn f(a0: &plans::audit::Audit, a1: bool) { let _: reports::Text = <plans::audit::Audit>::to_text(a0, a1); } };
const _: () = { fn f(a0: &plans::audit::Audit) { let _: String = <plans::audit::Audit>::to_markdown(a0); } };
const _: () = { fn f(a0: &plans::audit::Audit, a1: &[Option<String>]) { let _: String = <plans::audit::Audit>::to_html(a0, a1); } };
implements!(plans::audit::Audit: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
use plans::audit::Risk as _;
const _: () = { fn f(v: &plans::audit::Risk) { let plans::audit::Risk { code: f0, level: f1, is_of_data: f2, is_noticed: f3, is_inherent: f4, services: f5, text: f6, cause: f7, fix: f8, why_no_fix: f9, cases: f10, scenario: f11, file_name: f12, .. } = v; let _: &&'static str = f0; let _: &plans::Level = f1; let _: &bool = f2; let _: &bool = f3; let _: &bool = f4; let _: &Vec<String> = f5; let _: &String = f6; let _: &String = f7; let _: &Option<plans::audit::RiskFix> = f8; let _: &String = f9; let _: &Vec<plans::audit::RiskCase> = f10; let _: &String = f11; let _: &String = f12; } };
implements!(plans::audit::Risk: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
use plans::audit::RiskFix as _;
const _: () = { fn f(v: &plans::audit::RiskFix) { let plans::audit::RiskFix { text: f0, remains: f1, commands: f2, .. } = v; let _: &String = f0; let _: &String = f1; let _: &Vec<String> = f2; } };
implements!(plans::audit::RiskFix: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
use plans::audit::RiskCase as _;
const _: () = { fn f(v: &plans::audit::RiskCase) { let plans::audit::RiskCase { event: f0, lacks_registry: f1, hosts: f2, zone: f3, service: f4, harm: f5, seconds: f6, until: f7, is_until_assumed: f8, sites: f9, text: f10, .. } = v; let _: &&'static str = f0; let _: &bool = f1; let _: &Vec<String> = f2; let _: &Option<String> = f3; let _: &Option<String> = f4; let _: &&'static str = f5; let _: &Option<u64> = f6; let _: &Option<&'static str> = f7; let _: &bool = f8; let _: &Vec<String> = f9; let _: &String = f10; } };
implements!(plans::audit::RiskCase: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
use plans::audit::audit as _;
const _: () = { fn f(a0: plans::audit::AuditTarget<'_>, a1: &plans::audit::AuditOptions, a2: &(dyn Fn() + Sync)) { let _: std::result::Result<plans::audit::Audit, plans::PlanError> = plans::audit::audit(a0, a1, a2); } };
use plans::dump as _;
use plans::dump::Digests as _;
const _: () = { fn f(a0: Option<&str>) { let _: Option<plans::dump::Digests> = <plans::dump::Digests>::with_new_salt(a0); } };
implements!(plans::dump::Digests: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + std::fmt::Debug);
use plans::dump::KEY_VARIABLE as _;
const _: () = { fn f() { let _: &str = plans::dump::KEY_VARIABLE; } };
use plans::dump::conceal as _;
const _: () = { fn f(a0: scenarios::dump::Dump, a1: &plans::dump::Digests) { let _: String = plans::dump::conceal(a0, a1); } };
use plans::dump::conceal_with_engine as _;
// Programs cannot name the arguments of plans::dump::conceal_with_engine.
use plans::dump::is_concealed as _;
const _: () = { fn f(a0: &[u8]) { let _: bool = plans::dump::is_concealed(a0); } };
use plans::PlanError as _;
const _: () = { fn f(v: &plans::PlanError) { match v {
    plans::PlanError::Stack { 0: f0 } => { let _: &stacks::StackError = f0; }
    plans::PlanError::Cluster { 0: f0 } => { let _: &scenarios::ScenarioErrors = f0; }
    plans::PlanError::Refused { problem: f0, help: f1 } => { let _: &String = f0; let _: &String = f1; }
} } };
implements!(plans::PlanError: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + std::fmt::Debug + std::fmt::Display + std::error::Error + From<stacks::StackError>);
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
use plans::Acceptance as _;
const _: () = { fn f(v: &plans::Acceptance) { let plans::Acceptance { service: f0, code: f1, .. } = v; let _: &Option<String> = f0; let _: &&'static str = f1; } };
implements!(plans::Acceptance: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + std::str::FromStr);
use plans::AcceptanceError as _;
implements!(plans::AcceptanceError: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + std::fmt::Display + std::error::Error);
use plans::Advice as _;
const _: () = { fn f(v: &plans::Advice) { let plans::Advice { settings: f0, lost: f1, silence: f2, took: f3, alone: f4 } = v; let _: &Vec<plans::Setting> = f0; let _: &u64 = f1; let _: &sim_core::kernel::time::SimDuration = f2; let _: &sim_core::kernel::time::SimDuration = f3; let _: &Vec<(String, sim_core::kernel::time::SimDuration)> = f4; } };
implements!(plans::Advice: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use plans::Finding as _;
const _: () = { fn f(v: &plans::Finding) { let plans::Finding { code: f0, level: f1, service: f2, is_accepted: f3, text: f4, reasons: f5, nodes: f6, times: f7, requests: f8, advice: f9 } = v; let _: &&'static str = f0; let _: &plans::Level = f1; let _: &Option<String> = f2; let _: &bool = f3; let _: &String = f4; let _: &Vec<String> = f5; let _: &Vec<plans::NodeReason> = f6; let _: &Option<(sim_core::kernel::time::SimDuration, sim_core::kernel::time::SimDuration)> = f7; let _: &Option<plans::RequestLoss> = f8; let _: &Vec<plans::Advice> = f9; } };
implements!(plans::Finding: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
implements!(plans::ReportedFinding: From<plans::Finding>);
use plans::Level as _;
const _: () = { fn f(v: &plans::Level) { match v {
    plans::Level::Note {  } => {  }
    plans::Level::Warning {  } => {  }
    plans::Level::Problem {  } => {  }
} } };
const _: () = { fn f(a0: plans::Level) { let _: &'static str = <plans::Level>::name(a0); } };
implements!(plans::Level: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord);
use plans::ReportedFinding as _;
const _: () = { fn f(v: &plans::ReportedFinding) { let plans::ReportedFinding { finding: f0, is_new: f1, at: f2, diff: f3, .. } = v; let _: &plans::Finding = f0; let _: &bool = f1; let _: &Option<stacks::Location> = f2; let _: &Option<String> = f3; } };
implements!(plans::ReportedFinding: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + From<plans::Finding> + std::ops::Deref + std::ops::DerefMut);
use plans::Setting as _;
const _: () = { fn f(v: &plans::Setting) { let plans::Setting { path: f0, value: f1, remark: f2 } = v; let _: &String = f0; let _: &String = f1; let _: &String = f2; } };
implements!(plans::Setting: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use plans::Basis as _;
const _: () = { fn f(v: &plans::Basis) { let plans::Basis { cluster: f0, taken_at: f1, age_seconds: f2, nodes: f3, versions: f4, has_older_files: f5, assumes_pull: f6, load: f7, has_requests: f8, runs: f9 } = v; let _: &Option<String> = f0; let _: &Option<std::time::SystemTime> = f1; let _: &Option<u64> = f2; let _: &(usize, usize) = f3; let _: &std::collections::BTreeMap<String, u64> = f4; let _: &bool = f5; let _: &bool = f6; let _: &Vec<u64> = f7; let _: &bool = f8; let _: &usize = f9; } };
implements!(plans::Basis: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
use plans::History as _;
impl plans::History for Own {
    fn old_file(self: &Self, _: &str) -> std::result::Result<Vec<u8>, stacks::FileError> { loop {} }
    fn was_tracked(self: &Self, _: &str) -> bool { loop {} }
    fn is_ignored(self: &Self, _: &str) -> bool { loop {} }
}
use plans::Inputs as _;
const _: () = { fn f(v: &plans::Inputs) { let plans::Inputs { allows_unknown: f0, reports_refusals: f1, skips_unchanged: f2, history: f3, old_folder: f4, old_variables: f5, added_variables: f6, neighbours: f7, is_name_guessed: f8, cluster: f9, .. } = v; let _: &bool = f0; let _: &bool = f1; let _: &bool = f2; let _: &Option<std::sync::Arc<dyn plans::History>> = f3; let _: &Option<String> = f4; let _: &std::collections::BTreeMap<String, String> = f5; let _: &Vec<String> = f6; let _: &std::sync::Arc<[plans::Neighbour]> = f7; let _: &bool = f8; let _: &Option<_> = f9; } };
const _: () = { fn f() { let _: plans::Inputs = <plans::Inputs>::tolerant(); } };
implements!(plans::Inputs: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default);
use plans::Neighbour as _;
const _: () = { fn f(a0: &str, a1: &[stacks::StackFile], a2: &stacks::Client<'_>) { let _: Option<plans::Neighbour> = <plans::Neighbour>::read(a0, a1, a2); } };
const _: () = { fn f(a0: &mut plans::Neighbour, a1: &scenarios::dump::Dump, a2: &[String]) { let _: Option<String> = <plans::Neighbour>::rename_as_in(a0, a1, a2); } };
implements!(plans::Neighbour: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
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
use plans::relative as _;
const _: () = { fn f(a0: &str, a1: &str) { let _: String = plans::relative(a0, a1); } };
use plans::stack_name as _;
const _: () = { fn f(a0: &str) { let _: String = plans::stack_name(a0); } };
use plans::AppliedAdvice as _;
const _: () = { fn f(v: &plans::AppliedAdvice) { let plans::AppliedAdvice { service: f0, settings: f1, .. } = v; let _: &String = f0; let _: &Vec<plans::Setting> = f1; } };
implements!(plans::AppliedAdvice: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
use plans::FixedFiles as _;
const _: () = { fn f(v: &plans::FixedFiles) { let plans::FixedFiles { files: f0, applied: f1, version: f2, .. } = v; let _: &Vec<stacks::StackFile> = f0; let _: &Vec<plans::AppliedAdvice> = f1; let _: &Option<String> = f2; } };
const _: () = { fn f(a0: &plans::FixedFiles) { let _: Vec<String> = <plans::FixedFiles>::lines(a0); } };
implements!(plans::FixedFiles: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
use plans::Plan as _;
const _: () = { fn f(v: &plans::Plan) { let plans::Plan { stack: f0, is_new: f1, services: f2, new_networks: f3, ignored_keys: f4, findings: f5, what_if: f6, story: f7, begins: f8, memory: f9, basis: f10 } = v; let _: &String = f0; let _: &bool = f1; let _: &Vec<plans::ServicePlan> = f2; let _: &u64 = f3; let _: &Vec<String> = f4; let _: &Vec<plans::Finding> = f5; let _: &Vec<plans::WhatIf> = f6; let _: &String = f7; let _: &sim_core::kernel::time::SimTime = f8; let _: &Vec<plans::NodeMemory> = f9; let _: &plans::Basis = f10; } };
const _: () = { fn f(a0: &plans::Plan) { let _: plans::Verdict = <plans::Plan>::verdict(a0); } };
const _: () = { fn f(a0: &plans::Plan) { let _: bool = <plans::Plan>::changes(a0); } };
const _: () = { fn f(a0: &plans::Plan) { let _: serde_json::Value = <plans::Plan>::to_json(a0); } };
const _: () = { fn f(a0: &plans::Plan, a1: bool) { let _: reports::Text = <plans::Plan>::to_text(a0, a1); } };
const _: () = { fn f(a0: &plans::Plan) { let _: String = <plans::Plan>::to_markdown(a0); } };
implements!(plans::Plan: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
use plans::PlanOptions as _;
const _: () = { fn f(v: &plans::PlanOptions) { let plans::PlanOptions { ties: f0, on_stop: f1, images: f2, inputs: f3, accept: f4, writes_scenarios: f5, omits_details: f6, .. } = v; let _: &sim_core::model::setup::Ties = f0; let _: &std::collections::BTreeMap<String, sim_core::model::setup::OnStop> = f1; let _: &Option<scenarios::known_images::ImagesFile> = f2; let _: &plans::Inputs = f3; let _: &Vec<plans::Acceptance> = f4; let _: &bool = f5; let _: &bool = f6; } };
implements!(plans::PlanOptions: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default);
use plans::PlanReport as _;
const _: () = { fn f(v: &plans::PlanReport) { let plans::PlanReport { plan: f0, findings: f1, known_images: f2, offers_fix: f3, .. } = v; let _: &plans::Plan = f0; let _: &Vec<plans::ReportedFinding> = f1; let _: &Vec<String> = f2; let _: &bool = f3; } };
const _: () = { fn f(a0: &plans::PlanReport) { let _: bool = <plans::PlanReport>::has_new_problem(a0); } };
const _: () = { fn f(a0: &plans::PlanReport) { let _: Vec<String> = <plans::PlanReport>::unwritten_advice(a0); } };
const _: () = { fn f(a0: &plans::PlanReport) { let _: _ = <plans::PlanReport>::scenarios(a0); } };
const _: () = { fn f(a0: &mut plans::PlanReport, a1: &[String], a2: &[String]) { let _: () = <plans::PlanReport>::add_uncompared(a0, a1, a2); } };
const _: () = { fn f(a0: &plans::PlanReport, a1: bool) { let _: bool = <plans::PlanReport>::is_uneventful(a0, a1); } };
const _: () = { fn f(a0: &plans::PlanReport) { let _: serde_json::Value = <plans::PlanReport>::to_json(a0); } };
const _: () = { fn f(a0: &plans::PlanReport, a1: bool) { let _: reports::Text = <plans::PlanReport>::to_text(a0, a1); } };
const _: () = { fn f(a0: &plans::PlanReport) { let _: String = <plans::PlanReport>::to_markdown(a0); } };
implements!(plans::PlanReport: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
use plans::PlanSet as _;
const _: () = { fn f(v: &plans::PlanSet) { let plans::PlanSet { reports: f0, .. } = v; let _: &Vec<plans::PlanReport> = f0; } };
const _: () = { fn f(a0: Vec<plans::PlanReport>) { let _: plans::PlanSet = <plans::PlanSet>::new(a0); } };
const _: () = { fn f(a0: &plans::PlanSet) { let _: plans::Verdict = <plans::PlanSet>::verdict(a0); } };
const _: () = { fn f(a0: &plans::PlanSet) { let _: bool = <plans::PlanSet>::has_new_problem(a0); } };
const _: () = { fn f(a0: &plans::PlanSet) { let _: bool = <plans::PlanSet>::changes(a0); } };
const _: () = { fn f(a0: &plans::PlanSet, a1: &[plans::Acceptance]) { let _: std::result::Result<(), plans::PlanError> = <plans::PlanSet>::check_services(a0, a1); } };
const _: () = { fn f(a0: &plans::PlanSet) { let _: serde_json::Value = <plans::PlanSet>::to_json(a0); } };
const _: () = { fn f(a0: &plans::PlanSet, a1: bool) { let _: reports::Text = <plans::PlanSet>::to_text(a0, a1); } };
const _: () = { fn f(a0: &plans::PlanSet) { let _: String = <plans::PlanSet>::to_markdown(a0); } };
const _: () = { fn f(a0: &plans::PlanSet) { let _: serde_json::Value = <plans::PlanSet>::to_sarif(a0); } };
implements!(plans::PlanSet: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
use plans::Verdict as _;
const _: () = { fn f(v: &plans::Verdict) { match v {
    plans::Verdict::Unchanged {  } => {  }
    plans::Verdict::Fine {  } => {  }
    plans::Verdict::Warning {  } => {  }
    plans::Verdict::Problem {  } => {  }
} } };
const _: () = { fn f(a0: plans::Verdict) { let _: &'static str = <plans::Verdict>::name(a0); } };
implements!(plans::Verdict: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord);
use plans::fix as _;
const _: () = { fn f(a0: &plans::Question<'_>, a1: &plans::PlanOptions, a2: &(dyn Fn() + Sync)) { let _: std::result::Result<plans::FixedFiles, plans::PlanError> = plans::fix(a0, a1, a2); } };
use plans::plan as _;
const _: () = { fn f(a0: &plans::Question<'_>, a1: &(dyn Fn() + Sync)) { let _: std::result::Result<plans::Plan, plans::PlanError> = plans::plan(a0, a1); } };
use plans::plan_report as _;
const _: () = { fn f(a0: &plans::Question<'_>, a1: &plans::PlanOptions, a2: &(dyn Fn() + Sync)) { let _: std::result::Result<plans::PlanReport, plans::PlanError> = plans::plan_report(a0, a1, a2); } };
use plans::plan_with as _;
const _: () = { fn f(a0: &plans::Question<'_>, a1: &plans::PlanOptions, a2: &(dyn Fn() + Sync)) { let _: std::result::Result<plans::Plan, plans::PlanError> = plans::plan_with(a0, a1, a2); } };
use plans::FirstScenario as _;
const _: () = { fn f(v: &plans::FirstScenario) { let plans::FirstScenario { text: f0, known_images: f1, has_assumed_labels: f2, ignored_keys: f3, unset_variables: f4, .. } = v; let _: &String = f0; let _: &Option<String> = f1; let _: &bool = f2; let _: &Vec<String> = f3; let _: &Option<String> = f4; } };
implements!(plans::FirstScenario: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
use plans::first_scenario as _;
const _: () = { fn f(a0: &plans::Question<'_>, a1: &[String]) { let _: std::result::Result<String, plans::PlanError> = plans::first_scenario(a0, a1); } };
use plans::first_scenario_with as _;
const _: () = { fn f(a0: &plans::Question<'_>, a1: &[String], a2: Option<&scenarios::known_images::ImagesFile>) { let _: std::result::Result<plans::FirstScenario, plans::PlanError> = plans::first_scenario_with(a0, a1, a2); } };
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
use plans::ServicePlan as _;
const _: () = { fn f(v: &plans::ServicePlan) { let plans::ServicePlan { name: f0, action: f1, image: f2, fields: f3, kept: f4, replaced: f5, new: f6, stopped: f7, parallelism: f8, nodes: f9, eligible: f10, ports: f11, converges: f12, took: f13, fewest: f14, lost: f15 } = v; let _: &String = f0; let _: &plans::Action = f1; let _: &String = f2; let _: &Vec<plans::Field> = f3; let _: &u64 = f4; let _: &u64 = f5; let _: &u64 = f6; let _: &u64 = f7; let _: &u64 = f8; let _: &Vec<String> = f9; let _: &usize = f10; let _: &Vec<u16> = f11; let _: &bool = f12; let _: &(sim_core::kernel::time::SimDuration, sim_core::kernel::time::SimDuration) = f13; let _: &u64 = f14; let _: &u64 = f15; } };
const _: () = { fn f(a0: &plans::ServicePlan) { let _: u64 = <plans::ServicePlan>::before(a0); } };
implements!(plans::ServicePlan: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
use plans::WhatIf as _;
const _: () = { fn f(v: &plans::WhatIf) { let plans::WhatIf { case: f0, text: f1, service: f2, outcome: f3, took: f4, fewest: f5, before: f6, requests: f7 } = v; let _: &&'static str = f0; let _: &String = f1; let _: &String = f2; let _: &&'static str = f3; let _: &sim_core::kernel::time::SimDuration = f4; let _: &u64 = f5; let _: &u64 = f6; let _: &Option<plans::RequestLoss> = f7; } };
const _: () = { fn f(a0: &plans::WhatIf) { let _: String = <plans::WhatIf>::ending(a0); } };
implements!(plans::WhatIf: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
