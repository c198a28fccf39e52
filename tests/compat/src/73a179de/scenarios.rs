//! Every public item of `scenarios`. Written by `pin_api.py`; never change it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)] struct Own;
use scenarios::storm as _;
use scenarios::storm::Excuse as _;
const _: () = { fn f(v: &scenarios::storm::Excuse) { match v {
    scenarios::storm::Excuse::LateLeader {  } => {  }
    scenarios::storm::Excuse::LostReports {  } => {  }
    scenarios::storm::Excuse::StaysDown {  } => {  }
    scenarios::storm::Excuse::KeepsOldState {  } => {  }
    scenarios::storm::Excuse::StaysReady {  } => {  }
    scenarios::storm::Excuse::ConsidersItselfGone {  } => {  }
} } };
const _: () = { fn f() { let _: &[scenarios::storm::Excuse] = <scenarios::storm::Excuse>::ALL; } };
const _: () = { fn f(a0: scenarios::storm::Excuse) { let _: &'static str = <scenarios::storm::Excuse>::name(a0); } };
implements!(scenarios::storm::Excuse: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord + std::fmt::Display);
use scenarios::storm::CONVERGENCE_BOUND as _;
const _: () = { fn f() { let _: sim_core::kernel::time::SimDuration = scenarios::storm::CONVERGENCE_BOUND; } };
use scenarios::storm::StormPlan as _;
const _: () = { fn f(a0: u64, a1: u32) { let _: scenarios::storm::StormPlan = <scenarios::storm::StormPlan>::with_application(a0, a1); } };
const _: () = { fn f(a0: u64, a1: u32) { let _: scenarios::storm::StormPlan = <scenarios::storm::StormPlan>::drawn(a0, a1); } };
const _: () = { fn f(a0: &scenarios::storm::StormPlan) { let _: String = <scenarios::storm::StormPlan>::text(a0); } };
const _: () = { fn f(a0: &scenarios::storm::StormPlan) { let _: String = <scenarios::storm::StormPlan>::name(a0); } };
implements!(scenarios::storm::StormPlan: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
use scenarios::storm::Waiver as _;
const _: () = { fn f(v: &scenarios::storm::Waiver) { match v {
    scenarios::storm::Waiver::LostLog {  } => {  }
    scenarios::storm::Waiver::Split {  } => {  } _ => {}
} } };
const _: () = { fn f() { let _: &[scenarios::storm::Waiver] = <scenarios::storm::Waiver>::ALL; } };
const _: () = { fn f(a0: scenarios::storm::Waiver) { let _: &'static str = <scenarios::storm::Waiver>::name(a0); } };
implements!(scenarios::storm::Waiver: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord + std::fmt::Display);
use scenarios::storm::Finding as _;
const _: () = { fn f(v: &scenarios::storm::Finding) { match v {
    scenarios::storm::Finding::Violation { invariant: f0, time: f1, text: f2 } => { let _: &&'static str = f0; let _: &sim_core::kernel::time::SimTime = f1; let _: &String = f2; }
    scenarios::storm::Finding::Assertion { time: f0, text: f1 } => { let _: &sim_core::kernel::time::SimTime = f0; let _: &String = f1; }
    scenarios::storm::Finding::Expectation { expected: f0, seen: f1 } => { let _: &String = f0; let _: &String = f1; }
} } };
implements!(scenarios::storm::Finding: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + std::fmt::Display);
use scenarios::storm::StormFailure as _;
const _: () = { fn f(v: &scenarios::storm::StormFailure) { let scenarios::storm::StormFailure { finding: f0, plan: f1 } = v; let _: &scenarios::storm::Finding = f0; let _: &scenarios::storm::StormPlan = f1; } };
const _: () = { fn f(a0: scenarios::storm::StormFailure, a1: sim_core::model::sabotage::Sabotage) { let _: scenarios::storm::StormFailure = <scenarios::storm::StormFailure>::minimised(a0, a1); } };
implements!(scenarios::storm::StormFailure: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
use scenarios::storm::StormOutcome as _;
const _: () = { fn f(v: &scenarios::storm::StormOutcome) { let scenarios::storm::StormOutcome { failure: f0, excuses: f1 } = v; let _: &Option<scenarios::storm::StormFailure> = f0; let _: &std::collections::BTreeSet<scenarios::storm::Excuse> = f1; } };
implements!(scenarios::storm::StormOutcome: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
use scenarios::storm::StormReport as _;
const _: () = { fn f(v: &scenarios::storm::StormReport) { let scenarios::storm::StormReport { outcome: f0, waivers: f1, trace_hash: f2, .. } = v; let _: &scenarios::storm::StormOutcome = f0; let _: &std::collections::BTreeSet<scenarios::storm::Waiver> = f1; let _: &u64 = f2; } };
implements!(scenarios::storm::StormReport: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
use scenarios::storm::run as _;
const _: () = { fn f(a0: u64, a1: u32, a2: sim_core::model::sabotage::Sabotage) { let _: Option<scenarios::storm::StormFailure> = scenarios::storm::run(a0, a1, a2); } };
use scenarios::storm::outcome as _;
const _: () = { fn f(a0: u64, a1: u32, a2: sim_core::model::sabotage::Sabotage) { let _: scenarios::storm::StormOutcome = scenarios::storm::outcome(a0, a1, a2); } };
use scenarios::storm::report as _;
const _: () = { fn f(a0: u64, a1: u32, a2: sim_core::model::sabotage::Sabotage) { let _: scenarios::storm::StormReport = scenarios::storm::report(a0, a1, a2); } };
use scenarios::storm::report_of as _;
const _: () = { fn f(a0: scenarios::storm::StormPlan, a1: sim_core::model::sabotage::Sabotage) { let _: scenarios::storm::StormReport = scenarios::storm::report_of(a0, a1); } };
use scenarios::storm::first_finding as _;
const _: () = { fn f(a0: &scenarios::storm::StormPlan, a1: sim_core::model::sabotage::Sabotage) { let _: Option<scenarios::storm::Finding> = scenarios::storm::first_finding(a0, a1); } };
use scenarios::storm::findings_until as _;
const _: () = { fn f(a0: &scenarios::storm::StormPlan, a1: &str, a2: sim_core::model::sabotage::Sabotage) { let _: Vec<scenarios::storm::Finding> = scenarios::storm::findings_until(a0, a1, a2); } };
use scenarios::storm::Plan as _;
const _: () = { fn f(v: &scenarios::storm::Plan) { let _: &(scenarios::storm::StormPlan) = v; } };
use scenarios::storm::Failure as _;
const _: () = { fn f(v: &scenarios::storm::Failure) { let _: &(scenarios::storm::StormFailure) = v; } };
use scenarios::advice as _;
use scenarios::advice::Change as _;
const _: () = { fn f(v: &scenarios::advice::Change) { match v {
    scenarios::advice::Change::Settings { 0: f0 } => { let _: &Vec<scenarios::advice::Setting> = f0; }
    scenarios::advice::Change::SettingOf { service: f0, setting: f1 } => { let _: &String = f0; let _: &scenarios::advice::Setting = f1; }
    scenarios::advice::Change::GracefulShutdown { 0: f0 } => { let _: &Option<scenarios::advice::Setting> = f0; }
    scenarios::advice::Change::Described { 0: f0 } => { let _: &&'static str = f0; }
    scenarios::advice::Change::BehindProxy { settings: f0, what: f1 } => { let _: &Vec<scenarios::advice::Setting> = f0; let _: &String = f1; }
    scenarios::advice::Change::OpenPort { 0: f0 } => { let _: &sim_core::model::fault::SwarmPort = f0; }
    scenarios::advice::Change::OpenPorts { 0: f0 } => { let _: &Vec<sim_core::model::fault::SwarmPort> = f0; }
    scenarios::advice::Change::LetThrough { 0: f0 } => { let _: &sim_core::model::extended_fault::Packets = f0; }
    scenarios::advice::Change::Clients { before: f0, after: f1 } => { let _: &String = f0; let _: &&'static str = f1; } _ => {}
} } };
implements!(scenarios::advice::Change: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use scenarios::advice::ServiceOption as _;
const _: () = { fn f(v: &scenarios::advice::ServiceOption) { match v {
    scenarios::advice::ServiceOption::HealthTest {  } => {  }
    scenarios::advice::ServiceOption::HealthInterval {  } => {  }
    scenarios::advice::ServiceOption::HealthTimeout {  } => {  }
    scenarios::advice::ServiceOption::StopGracePeriod {  } => {  }
    scenarios::advice::ServiceOption::Publish {  } => {  }
    scenarios::advice::ServiceOption::Network {  } => {  }
    scenarios::advice::ServiceOption::UpdateOrder {  } => {  }
    scenarios::advice::ServiceOption::UpdateParallelism {  } => {  }
    scenarios::advice::ServiceOption::UpdateDelay {  } => {  }
    scenarios::advice::ServiceOption::RollbackOrder {  } => {  }
    scenarios::advice::ServiceOption::ReserveMemory {  } => {  }
    scenarios::advice::ServiceOption::Replicas {  } => {  }
    scenarios::advice::ServiceOption::HealthStartPeriod {  } => {  }
    scenarios::advice::ServiceOption::UpdateFailureAction {  } => {  }
    scenarios::advice::ServiceOption::TraefikSwarmVirtualIp {  } => {  }
    scenarios::advice::ServiceOption::TraefikDockerVirtualIp {  } => {  } _ => {}
} } };
const _: () = { fn f(a0: scenarios::advice::ServiceOption) { let _: &'static str = <scenarios::advice::ServiceOption>::flag(a0); } };
const _: () = { fn f(a0: scenarios::advice::ServiceOption) { let _: &'static str = <scenarios::advice::ServiceOption>::stack_key(a0); } };
implements!(scenarios::advice::ServiceOption: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord);
use scenarios::advice::Setting as _;
const _: () = { fn f(v: &scenarios::advice::Setting) { let scenarios::advice::Setting { option: f0, value: f1, .. } = v; let _: &scenarios::advice::ServiceOption = f0; let _: &scenarios::advice::SettingValue = f1; } };
const _: () = { fn f(a0: &scenarios::advice::Setting) { let _: (&str, Option<&'static str>) = <scenarios::advice::Setting>::yaml(a0); } };
implements!(scenarios::advice::Setting: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use scenarios::advice::SettingValue as _;
const _: () = { fn f(v: &scenarios::advice::SettingValue) { match v {
    scenarios::advice::SettingValue::Literal { 0: f0 } => { let _: &String = f0; }
    scenarios::advice::SettingValue::HealthProbe {  } => {  } _ => {}
} } };
implements!(scenarios::advice::SettingValue: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use scenarios::advice::Draft as _;
const _: () = { fn f(a0: sim_core::model::setup::Setup, a1: sim_core::model::command::StackDeploy, a2: &str, a3: Option<i64>) { let _: scenarios::advice::Draft = <scenarios::advice::Draft>::of_plan(a0, a1, a2, a3); } };
const _: () = { fn f(a0: scenarios::advice::Draft, a1: Option<&sim_core::model::spec::ServiceSpec>) { let _: scenarios::advice::Draft = <scenarios::advice::Draft>::replacing(a0, a1); } };
const _: () = { fn f(a0: scenarios::advice::Draft, a1: Option<&str>) { let _: scenarios::advice::Draft = <scenarios::advice::Draft>::behind(a0, a1); } };
const _: () = { fn f(a0: scenarios::advice::Draft) { let _: (sim_core::model::setup::Setup, Option<sim_core::model::command::StackDeploy>) = <scenarios::advice::Draft>::into_parts(a0); } };
implements!(scenarios::advice::Draft: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
use scenarios::advice::DataRisk as _;
const _: () = { fn f(v: &scenarios::advice::DataRisk) { match v {
    scenarios::advice::DataRisk::None {  } => {  }
    scenarios::advice::DataRisk::Colocation {  } => {  }
    scenarios::advice::DataRisk::Concurrency {  } => {  }
    scenarios::advice::DataRisk::Downgrade {  } => {  }
    scenarios::advice::DataRisk::Overlap {  } => {  } _ => {}
} } };
implements!(scenarios::advice::DataRisk: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use scenarios::advice::RULES as _;
const _: () = { fn f() { let _: &[scenarios::advice::Rule] = scenarios::advice::RULES; } };
use scenarios::advice::Rule as _;
const _: () = { fn f(v: &scenarios::advice::Rule) { let scenarios::advice::Rule { name: f0, explanation: f1, options: f2, data_risk: f3, prevents: f4, symptom: f5, .. } = v; let _: &&'static str = f0; let _: &&'static str = f1; let _: &&'static [scenarios::advice::ServiceOption] = f2; let _: &scenarios::advice::DataRisk = f3; let _: &&'static [sim_core::model::failure::Failure] = f4; let _: &Option<scenarios::advice::Symptom> = f5; } };
const _: () = { fn f(a0: &scenarios::advice::Rule, a1: &mut scenarios::advice::Draft) { let _: Option<scenarios::advice::Change> = <scenarios::advice::Rule>::apply(a0, a1); } };
implements!(scenarios::advice::Rule: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + std::fmt::Debug + PartialEq);
use scenarios::advice::Symptom as _;
const _: () = { fn f(v: &scenarios::advice::Symptom) { match v {
    scenarios::advice::Symptom::Outage {  } => {  }
    scenarios::advice::Symptom::Unschedulable {  } => {  }
    scenarios::advice::Symptom::BadRelease {  } => {  } _ => {}
} } };
implements!(scenarios::advice::Symptom: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use scenarios::advice::keeps_data as _;
const _: () = { fn f(a0: &sim_core::model::setup::Setup, a1: &sim_core::model::spec::ServiceSpec) { let _: bool = scenarios::advice::keeps_data(a0, a1); } };
use scenarios::advice::Trial as _;
const _: () = { fn f(v: &scenarios::advice::Trial) { let scenarios::advice::Trial { with: f0, service: f1, changes: f2, .. } = v; let _: &String = f0; let _: &String = f1; let _: &usize = f2; } };
const _: () = { fn f(a0: &scenarios::advice::Trial) { let _: String = <scenarios::advice::Trial>::with_service(a0); } };
const _: () = { fn f(a0: &scenarios::advice::Trial) { let _: Option<scenarios::runner::RunOutcome> = <scenarios::advice::Trial>::run(a0); } };
const _: () = { fn f(a0: &scenarios::advice::Trial) { let _: usize = <scenarios::advice::Trial>::run_count(a0); } };
const _: () = { fn f(a0: &scenarios::advice::Trial, a1: usize) { let _: Option<scenarios::runner::RunOutcome> = <scenarios::advice::Trial>::run_number(a0, a1); } };
implements!(scenarios::advice::Trial: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
use scenarios::advice::search as _;
const _: () = { fn f(a0: &scenarios::Scenario, a1: &scenarios::runner::RunOutcome, a2: impl FnMut(&[scenarios::advice::Trial]) -> Vec<Option<u64>>) { let _: () = scenarios::advice::search(a0, a1, a2); } };
use scenarios::dump as _;
use scenarios::dump::DumpedNetwork as _;
const _: () = { fn f(v: &scenarios::dump::DumpedNetwork) { let scenarios::dump::DumpedNetwork { id: f0, name: f1, scope: f2, driver: f3, ingress: f4, internal: f5, attachable: f6, labels: f7, options: f8, ipam: f9 } = v; let _: &String = f0; let _: &String = f1; let _: &String = f2; let _: &String = f3; let _: &bool = f4; let _: &bool = f5; let _: &bool = f6; let _: &docker_api::Pairs = f7; let _: &docker_api::Pairs = f8; let _: &stacks::api::Ipam = f9; } };
implements!(scenarios::dump::DumpedNetwork: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq);
implements!(docker_api::Network: From<scenarios::dump::DumpedNetwork>);
implements!(scenarios::dump::DumpedNetwork: From<docker_api::Network> + serde::Serialize);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> {} impl<'x, 'de> Has<'x, 'de> for scenarios::dump::DumpedNetwork {} };
use scenarios::dump::DumpedNode as _;
const _: () = { fn f(v: &scenarios::dump::DumpedNode) { let scenarios::dump::DumpedNode { id: f0, spec: f1, description: f2, status: f3, manager_status: f4 } = v; let _: &String = f0; let _: &docker_api::NodeSpec = f1; let _: &docker_api::NodeDescription = f2; let _: &docker_api::NodeStatus = f3; let _: &Option<docker_api::ManagerStatus> = f4; } };
const _: () = { fn f(a0: &scenarios::dump::DumpedNode) { let _: bool = <scenarios::dump::DumpedNode>::is_manager(a0); } };
implements!(scenarios::dump::DumpedNode: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq);
implements!(docker_api::Node: From<scenarios::dump::DumpedNode>);
implements!(scenarios::dump::DumpedNode: From<docker_api::Node> + serde::Serialize);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> {} impl<'x, 'de> Has<'x, 'de> for scenarios::dump::DumpedNode {} };
use scenarios::dump::DumpedService as _;
const _: () = { fn f(v: &scenarios::dump::DumpedService) { let scenarios::dump::DumpedService { id: f0, version: f1, spec: f2, previous_spec: f3, update_status: f4 } = v; let _: &String = f0; let _: &docker_api::Version = f1; let _: &stacks::api::ServiceSpec = f2; let _: &Option<stacks::api::ServiceSpec> = f3; let _: &Option<docker_api::UpdateStatus> = f4; } };
implements!(scenarios::dump::DumpedService: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq);
implements!(docker_api::Service: From<scenarios::dump::DumpedService>);
implements!(scenarios::dump::DumpedService: From<docker_api::Service> + serde::Serialize);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> {} impl<'x, 'de> Has<'x, 'de> for scenarios::dump::DumpedService {} };
use scenarios::dump::DumpedTask as _;
const _: () = { fn f(v: &scenarios::dump::DumpedTask) { let scenarios::dump::DumpedTask { spec: f0, service_id: f1, node_id: f2, slot: f3, created_at: f4, status: f5, desired_state: f6 } = v; let _: &stacks::api::TaskSpec = f0; let _: &String = f1; let _: &String = f2; let _: &u32 = f3; let _: &String = f4; let _: &docker_api::TaskStatus = f5; let _: &String = f6; } };
const _: () = { fn f(a0: &scenarios::dump::DumpedTask) { let _: bool = <scenarios::dump::DumpedTask>::is_running(a0); } };
const _: () = { fn f(a0: &scenarios::dump::DumpedTask) { let _: bool = <scenarios::dump::DumpedTask>::has_ended(a0); } };
implements!(scenarios::dump::DumpedTask: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq);
implements!(docker_api::Task: From<scenarios::dump::DumpedTask>);
implements!(scenarios::dump::DumpedTask: From<docker_api::Task> + serde::Serialize);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> {} impl<'x, 'de> Has<'x, 'de> for scenarios::dump::DumpedTask {} };
use scenarios::dump::Imported as _;
const _: () = { fn f(v: &scenarios::dump::Imported) { let scenarios::dump::Imported { text: f0, remarks: f1 } = v; let _: &String = f0; let _: &Vec<String> = f1; } };
implements!(scenarios::dump::Imported: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
use scenarios::dump::Values as _;
const _: () = { fn f(v: &scenarios::dump::Values) { match v {
    scenarios::dump::Values::Remove {  } => {  }
    scenarios::dump::Values::Keep {  } => {  }
} } };
implements!(scenarios::dump::Values: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq);
use scenarios::dump::Dump as _;
const _: () = { fn f(v: &scenarios::dump::Dump) { let scenarios::dump::Dump { nodes: f0, services: f1, tasks: f2, networks: f3, secrets: f4, configs: f5, settings: f6, taken_at: f7, remarks: f8 } = v; let _: &Vec<scenarios::dump::DumpedNode> = f0; let _: &Vec<scenarios::dump::DumpedService> = f1; let _: &Vec<scenarios::dump::DumpedTask> = f2; let _: &Vec<scenarios::dump::DumpedNetwork> = f3; let _: &Vec<docker_api::SecretSpec> = f4; let _: &Vec<docker_api::ConfigSpec> = f5; let _: &std::collections::BTreeMap<String, i64> = f6; let _: &Option<std::time::SystemTime> = f7; let _: &Vec<String> = f8; } };
const _: () = { fn f(a0: &[scenarios::dump::DumpFile]) { let _: std::result::Result<scenarios::dump::Dump, scenarios::dump::DumpError> = <scenarios::dump::Dump>::read(a0); } };
const _: () = { fn f(a0: &scenarios::dump::Dump, a1: scenarios::dump::Values) { let _: scenarios::dump::Imported = <scenarios::dump::Dump>::to_scenario(a0, a1); } };
implements!(scenarios::dump::Dump: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq);
use scenarios::dump::DumpFile as _;
const _: () = { fn f(v: &scenarios::dump::DumpFile) { let scenarios::dump::DumpFile { name: f0, contents: f1 } = v; let _: &String = f0; let _: &Vec<u8> = f1; } };
implements!(scenarios::dump::DumpFile: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
use scenarios::dump::DumpError as _;
const _: () = { fn f(v: &scenarios::dump::DumpError) { let scenarios::dump::DumpError { at: f0, problem: f1, help: f2 } = v; let _: &String = f0; let _: &String = f1; let _: &String = f2; } };
implements!(scenarios::dump::DumpError: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + std::fmt::Display + std::error::Error);
use scenarios::missions as _;
use scenarios::missions::course as _;
use scenarios::missions::course::Entry as _;
const _: () = { fn f(v: &scenarios::missions::course::Entry) { let scenarios::missions::course::Entry { number: f0, name: f1, text: f2, .. } = v; let _: &u8 = f0; let _: &&'static str = f1; let _: &&'static str = f2; } };
const _: () = { fn f(a0: &scenarios::missions::course::Entry, a1: reports::locale::Locale) { let _: scenarios::missions::Mission = <scenarios::missions::course::Entry>::mission(a0, a1); } };
const _: () = { fn f(a0: &scenarios::missions::course::Entry, a1: reports::locale::Locale) { let _: Vec<String> = <scenarios::missions::course::Entry>::untranslated(a0, a1); } };
const _: () = { fn f(a0: &scenarios::missions::course::Entry) { let _: usize = <scenarios::missions::course::Entry>::position(a0); } };
const _: () = { fn f(a0: &scenarios::missions::course::Entry) { let _: Option<scenarios::missions::course::Entry> = <scenarios::missions::course::Entry>::next(a0); } };
implements!(scenarios::missions::course::Entry: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use scenarios::missions::course::Chapter as _;
const _: () = { fn f(v: &scenarios::missions::course::Chapter) { let scenarios::missions::course::Chapter { entries: f0, .. } = v; let _: &&'static [scenarios::missions::course::Entry] = f0; } };
const _: () = { fn f(a0: &scenarios::missions::course::Chapter, a1: reports::locale::Locale) { let _: String = <scenarios::missions::course::Chapter>::title(a0, a1); } };
implements!(scenarios::missions::course::Chapter: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use scenarios::missions::course::CHAPTERS as _;
const _: () = { fn f() { let _: &[scenarios::missions::course::Chapter] = scenarios::missions::course::CHAPTERS; } };
use scenarios::missions::course::entries as _;
const _: () = { fn f() { let _: _ = scenarios::missions::course::entries(); } };
use scenarios::missions::course::find as _;
const _: () = { fn f(a0: &str) { let _: Option<scenarios::missions::course::Entry> = scenarios::missions::course::find(a0); } };
use scenarios::missions::course::help as _;
const _: () = { fn f(a0: &str) { let _: String = scenarios::missions::course::help(a0); } };
use scenarios::missions::CheckResult as _;
const _: () = { fn f(v: &scenarios::missions::CheckResult) { let scenarios::missions::CheckResult { failed_runs: f0, failure: f1, .. } = v; let _: &u64 = f0; let _: &Option<scenarios::missions::Failure> = f1; } };
implements!(scenarios::missions::CheckResult: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default);
use scenarios::missions::Failure as _;
const _: () = { fn f(v: &scenarios::missions::Failure) { let scenarios::missions::Failure { seed: f0, values: f1, tested_from: f2, at: f3, seen: f4, output: f5, scenario: f6, .. } = v; let _: &u64 = f0; let _: &Vec<String> = f1; let _: &sim_core::kernel::time::SimTime = f2; let _: &sim_core::kernel::time::SimTime = f3; let _: &String = f4; let _: &String = f5; let _: &String = f6; } };
const _: () = { fn f(a0: &scenarios::missions::Failure) { let _: bool = <scenarios::missions::Failure>::is_under_kubernetes(a0); } };
const _: () = { fn f(a0: &scenarios::missions::Failure, a1: u64, a2: reports::locale::Locale) { let _: String = <scenarios::missions::Failure>::run_in_words(a0, a1, a2); } };
implements!(scenarios::missions::Failure: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
use scenarios::missions::Report as _;
const _: () = { fn f(v: &scenarios::missions::Report) { let scenarios::missions::Report { refusal: f0, checks: f1, .. } = v; let _: &Option<String> = f0; let _: &Vec<scenarios::missions::CheckResult> = f1; } };
const _: () = { fn f(a0: &scenarios::missions::Report) { let _: bool = <scenarios::missions::Report>::passed(a0); } };
const _: () = { fn f(a0: String) { let _: scenarios::missions::Report = <scenarios::missions::Report>::refused(a0); } };
implements!(scenarios::missions::Report: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
use scenarios::missions::Flaw as _;
const _: () = { fn f(v: &scenarios::missions::Flaw) { let scenarios::missions::Flaw { line: f0, problem: f1, output: f2, .. } = v; let _: &usize = f0; let _: &String = f1; let _: &String = f2; } };
implements!(scenarios::missions::Flaw: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use scenarios::missions::RUNS as _;
const _: () = { fn f() { let _: u64 = scenarios::missions::RUNS; } };
use scenarios::missions::Mission as _;
const _: () = { fn f(v: &scenarios::missions::Mission) { let scenarios::missions::Mission { name: f0, title: f1, hides_past: f2, intro: f3, question: f4, answers: f5, right: f6, steps: f7, explanation: f8, goal: f9, hints: f10, .. } = v; let _: &String = f0; let _: &String = f1; let _: &bool = f2; let _: &Vec<String> = f3; let _: &String = f4; let _: &Vec<String> = f5; let _: &usize = f6; let _: &Vec<scenarios::missions::Step> = f7; let _: &Vec<String> = f8; let _: &scenarios::missions::Goal = f9; let _: &Vec<String> = f10; } };
const _: () = { fn f(a0: &scenarios::missions::Mission, a1: &str, a2: reports::locale::Locale) { let _: scenarios::missions::Report = <scenarios::missions::Mission>::check(a0, a1, a2); } };
const _: () = { fn f(a0: &scenarios::missions::Mission, a1: &[(sim_core::kernel::time::SimTime, &str)]) { let _: std::result::Result<String, scenarios::ScenarioErrors> = <scenarios::missions::Mission>::solution_of(a0, a1); } };
const _: () = { fn f(a0: &scenarios::missions::Mission, a1: reports::locale::Locale) { let _: std::result::Result<Vec<scenarios::missions::Flaw>, scenarios::ScenarioErrors> = <scenarios::missions::Mission>::verify(a0, a1); } };
const _: () = { fn f(a0: &str, a1: &str) { let _: std::result::Result<scenarios::missions::Mission, scenarios::ScenarioErrors> = <scenarios::missions::Mission>::parse(a0, a1); } };
const _: () = { fn f(a0: &scenarios::missions::Mission) { let _: &str = <scenarios::missions::Mission>::solution(a0); } };
const _: () = { fn f(a0: &scenarios::missions::Mission) { let _: scenarios::missions::Opening = <scenarios::missions::Mission>::opening(a0); } };
const _: () = { fn f(a0: &scenarios::missions::Mission) { let _: scenarios::missions::Opening = <scenarios::missions::Mission>::goal_opening(a0); } };
implements!(scenarios::missions::Mission: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
use scenarios::missions::Step as _;
const _: () = { fn f(v: &scenarios::missions::Step) { let scenarios::missions::Step { say: f0, commands: f1, wait: f2, view: f3, select: f4, see: f5, .. } = v; let _: &String = f0; let _: &Vec<String> = f1; let _: &sim_core::kernel::time::SimDuration = f2; let _: &Option<String> = f3; let _: &Option<String> = f4; let _: &Option<String> = f5; } };
implements!(scenarios::missions::Step: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
use scenarios::missions::Goal as _;
const _: () = { fn f(v: &scenarios::missions::Goal) { let scenarios::missions::Goal { say: f0, checks: f1, done: f2, .. } = v; let _: &String = f0; let _: &Vec<scenarios::missions::Check> = f1; let _: &Option<String> = f2; } };
implements!(scenarios::missions::Goal: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
use scenarios::missions::Check as _;
const _: () = { fn f(v: &scenarios::missions::Check) { let scenarios::missions::Check { say: f0, .. } = v; let _: &String = f0; } };
implements!(scenarios::missions::Check: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
use scenarios::missions::Opening as _;
const _: () = { fn f(v: &scenarios::missions::Opening) { let scenarios::missions::Opening { scenario: f0, begins: f1, .. } = v; let _: &String = f0; let _: &sim_core::kernel::time::SimTime = f1; } };
implements!(scenarios::missions::Opening: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use scenarios::missions::is_mission as _;
const _: () = { fn f(a0: &[u8]) { let _: bool = scenarios::missions::is_mission(a0); } };
use scenarios::missions::letter as _;
const _: () = { fn f(a0: usize) { let _: char = scenarios::missions::letter(a0); } };
use scenarios::cluster as _;
use scenarios::cluster::SimDuration as _;
use scenarios::cluster::SimTime as _;
use scenarios::cluster::Availability as _;
use scenarios::cluster::Fact as _;
use scenarios::cluster::NodeRole as _;
use scenarios::cluster::NodeState as _;
use scenarios::cluster::TaskState as _;
use scenarios::cluster::ClusterBuilder as _;
const _: () = { fn f(a0: scenarios::cluster::ClusterBuilder, a1: u32) { let _: scenarios::cluster::ClusterBuilder = <scenarios::cluster::ClusterBuilder>::managers(a0, a1); } };
const _: () = { fn f(a0: scenarios::cluster::ClusterBuilder, a1: u32) { let _: scenarios::cluster::ClusterBuilder = <scenarios::cluster::ClusterBuilder>::workers(a0, a1); } };
const _: () = { fn f(a0: scenarios::cluster::ClusterBuilder, a1: scenarios::cluster::Machine) { let _: scenarios::cluster::ClusterBuilder = <scenarios::cluster::ClusterBuilder>::manager(a0, a1); } };
const _: () = { fn f(a0: scenarios::cluster::ClusterBuilder, a1: scenarios::cluster::Machine) { let _: scenarios::cluster::ClusterBuilder = <scenarios::cluster::ClusterBuilder>::worker(a0, a1); } };
const _: () = { fn f(a0: scenarios::cluster::ClusterBuilder, a1: u64) { let _: scenarios::cluster::ClusterBuilder = <scenarios::cluster::ClusterBuilder>::seed(a0, a1); } };
const _: () = { fn f(a0: scenarios::cluster::ClusterBuilder, a1: &str, a2: sim_core::model::setup::ImageProfile) { let _: scenarios::cluster::ClusterBuilder = <scenarios::cluster::ClusterBuilder>::image(a0, a1, a2); } };
const _: () = { fn f(a0: scenarios::cluster::ClusterBuilder, a1: &str) { let _: std::result::Result<scenarios::cluster::ClusterBuilder, scenarios::cluster::CommandFailure> = <scenarios::cluster::ClusterBuilder>::known_images(a0, a1); } };
const _: () = { fn f(a0: scenarios::cluster::ClusterBuilder, a1: &str, a2: sim_core::model::setup::Needs) { let _: scenarios::cluster::ClusterBuilder = <scenarios::cluster::ClusterBuilder>::needs(a0, a1, a2); } };
const _: () = { fn f(a0: scenarios::cluster::ClusterBuilder, a1: &str, a2: sim_core::model::setup::MemoryUse) { let _: scenarios::cluster::ClusterBuilder = <scenarios::cluster::ClusterBuilder>::memory(a0, a1, a2); } };
const _: () = { fn f(a0: scenarios::cluster::ClusterBuilder, a1: impl FnOnce(&mut sim_core::model::setup::Settings)) { let _: scenarios::cluster::ClusterBuilder = <scenarios::cluster::ClusterBuilder>::settings(a0, a1); } };
const _: () = { fn f(a0: scenarios::cluster::ClusterBuilder) { let _: scenarios::cluster::ClusterBuilder = <scenarios::cluster::ClusterBuilder>::without_swarm(a0); } };
const _: () = { fn f(a0: scenarios::cluster::ClusterBuilder) { let _: scenarios::cluster::ClusterBuilder = <scenarios::cluster::ClusterBuilder>::without_facts(a0); } };
const _: () = { fn f(a0: scenarios::cluster::ClusterBuilder) { let _: scenarios::cluster::ClusterBuilder = <scenarios::cluster::ClusterBuilder>::checked(a0); } };
const _: () = { fn f<E: std::fmt::Display>(a0: scenarios::cluster::ClusterBuilder, a1: &str, a2: impl FnMut(&scenarios::cluster::Cluster) -> std::result::Result<(), E> + Clone + Send + Sync + 'static) { let _: scenarios::cluster::ClusterBuilder = <scenarios::cluster::ClusterBuilder>::invariant(a0, a1, a2); } };
const _: () = { fn f(a0: scenarios::cluster::ClusterBuilder, a1: impl Into<sim_core::policy::SharedPolicy>) { let _: scenarios::cluster::ClusterBuilder = <scenarios::cluster::ClusterBuilder>::policy(a0, a1); } };
const _: () = { fn f(a0: scenarios::cluster::ClusterBuilder) { let _: scenarios::cluster::ClusterBuilder = <scenarios::cluster::ClusterBuilder>::explained(a0); } };
const _: () = { fn f(a0: scenarios::cluster::ClusterBuilder) { let _: scenarios::cluster::Cluster = <scenarios::cluster::ClusterBuilder>::start(a0); } };
implements!(scenarios::cluster::ClusterBuilder: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default);
use scenarios::cluster::Machine as _;
const _: () = { fn f(a0: &str) { let _: scenarios::cluster::Machine = <scenarios::cluster::Machine>::new(a0); } };
const _: () = { fn f(a0: scenarios::cluster::Machine, a1: &str) { let _: scenarios::cluster::Machine = <scenarios::cluster::Machine>::zone(a0, a1); } };
const _: () = { fn f(a0: scenarios::cluster::Machine, a1: &str, a2: &str) { let _: scenarios::cluster::Machine = <scenarios::cluster::Machine>::label(a0, a1, a2); } };
const _: () = { fn f(a0: scenarios::cluster::Machine) { let _: scenarios::cluster::Machine = <scenarios::cluster::Machine>::without_swarm(a0); } };
const _: () = { fn f(a0: scenarios::cluster::Machine, a1: impl FnOnce(&mut sim_core::model::setup::HostSetup)) { let _: scenarios::cluster::Machine = <scenarios::cluster::Machine>::with(a0, a1); } };
implements!(scenarios::cluster::Machine: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
use scenarios::cluster::CommandFailure as _;
const _: () = { fn f(v: &scenarios::cluster::CommandFailure) { match v {
    scenarios::cluster::CommandFailure::Refused { problem: f0, help: f1 } => { let _: &String = f0; let _: &String = f1; }
    scenarios::cluster::CommandFailure::Failed { 0: f0 } => { let _: &scenarios::cluster::CommandOutput = f0; }
    scenarios::cluster::CommandFailure::NoAnswer {  } => {  }
} } };
implements!(scenarios::cluster::CommandFailure: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + std::fmt::Display + std::error::Error + From<docker_commands::CommandError>);
use scenarios::cluster::CommandOutput as _;
const _: () = { fn f(v: &scenarios::cluster::CommandOutput) { let scenarios::cluster::CommandOutput { exit: f0, stdout: f1, stderr: f2, took: f3 } = v; let _: &u8 = f0; let _: &String = f1; let _: &String = f2; let _: &sim_core::kernel::time::SimDuration = f3; } };
implements!(scenarios::cluster::CommandOutput: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
use scenarios::cluster::NotConverged as _;
const _: () = { fn f(v: &scenarios::cluster::NotConverged) { let scenarios::cluster::NotConverged { service: f0, problem: f1, now: f2, .. } = v; let _: &String = f0; let _: &String = f1; let _: &sim_core::kernel::time::SimTime = f2; } };
implements!(scenarios::cluster::NotConverged: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + PartialEq + Eq + std::fmt::Display + std::fmt::Debug + std::error::Error);
use scenarios::cluster::NodeDetails as _;
const _: () = { fn f(v: &scenarios::cluster::NodeDetails) { let scenarios::cluster::NodeDetails { status: f0, labels: f1, capacity: f2, reserved: f3, .. } = v; let _: &scenarios::cluster::NodeStatus = f0; let _: &sim_core::model::spec::Labels = f1; let _: &sim_core::model::resources::Resources = f2; let _: &sim_core::model::resources::Resources = f3; } };
const _: () = { fn f(a0: &scenarios::cluster::NodeDetails, a1: &str) { let _: &str = <scenarios::cluster::NodeDetails>::label(a0, a1); } };
implements!(scenarios::cluster::NodeDetails: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + std::ops::Deref);
use scenarios::cluster::TaskDetails as _;
const _: () = { fn f(v: &scenarios::cluster::TaskDetails) { let scenarios::cluster::TaskDetails { status: f0, slot: f1, image: f2, reserved: f3, .. } = v; let _: &scenarios::cluster::TaskStatus = f0; let _: &Option<u32> = f1; let _: &String = f2; let _: &sim_core::model::resources::Resources = f3; } };
implements!(scenarios::cluster::TaskDetails: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + std::ops::Deref);
use scenarios::cluster::GENERATED as _;
const _: () = { fn f() { let _: &str = scenarios::cluster::GENERATED; } };
use scenarios::cluster::Trial as _;
const _: () = { fn f(v: &scenarios::cluster::Trial) { let scenarios::cluster::Trial { cluster: f0, failure: f1, reached: f2, absent: f3, entries: f4 } = v; let _: &scenarios::cluster::Cluster = f0; let _: &Option<scenarios::cluster::RunFailure> = f1; let _: &Vec<(String, bool)> = f2; let _: &Vec<(String, scenarios::cluster::QueryError)> = f3; let _: &Vec<serde_json::Value> = f4; } };
implements!(scenarios::cluster::Trial: Send + Unpin);
use scenarios::cluster::Harness as _;
const _: () = { fn f() { let _: scenarios::cluster::Harness = <scenarios::cluster::Harness>::new(); } };
const _: () = { fn f(a0: scenarios::cluster::Harness, a1: impl Into<sim_core::policy::SharedPolicy>) { let _: scenarios::cluster::Harness = <scenarios::cluster::Harness>::policy(a0, a1); } };
const _: () = { fn f<E: std::fmt::Display>(a0: scenarios::cluster::Harness, a1: &str, a2: impl FnMut(&scenarios::cluster::Cluster) -> std::result::Result<(), E> + Clone + Send + Sync + 'static) { let _: scenarios::cluster::Harness = <scenarios::cluster::Harness>::invariant(a0, a1, a2); } };
const _: () = { fn f<C: scenarios::cluster::Claim>(a0: scenarios::cluster::Harness, a1: &str, a2: impl FnMut(&scenarios::cluster::Cluster) -> C + Clone + Send + Sync + 'static) { let _: scenarios::cluster::Harness = <scenarios::cluster::Harness>::always(a0, a1, a2); } };
const _: () = { fn f<C: scenarios::cluster::Claim>(a0: scenarios::cluster::Harness, a1: &str, a2: sim_core::kernel::time::SimDuration, a3: impl FnMut(&scenarios::cluster::Cluster) -> C + Clone + Send + Sync + 'static) { let _: scenarios::cluster::Harness = <scenarios::cluster::Harness>::eventually(a0, a1, a2, a3); } };
const _: () = { fn f<C: scenarios::cluster::Claim>(a0: scenarios::cluster::Harness, a1: &str, a2: impl FnMut(&scenarios::cluster::Cluster) -> C + Clone + Send + Sync + 'static) { let _: scenarios::cluster::Harness = <scenarios::cluster::Harness>::sometimes(a0, a1, a2); } };
const _: () = { fn f(a0: scenarios::cluster::Harness, a1: sim_core::kernel::time::SimDuration) { let _: scenarios::cluster::Harness = <scenarios::cluster::Harness>::after(a0, a1); } };
const _: () = { fn f<L: IntoIterator<Item: Into<String>>>(a0: scenarios::cluster::Harness, a1: sim_core::kernel::time::SimDuration, a2: impl FnMut(&scenarios::cluster::Cluster) -> L + Clone + Send + Sync + 'static) { let _: scenarios::cluster::Harness = <scenarios::cluster::Harness>::controller(a0, a1, a2); } };
const _: () = { fn f(a0: scenarios::cluster::Harness) { let _: scenarios::cluster::Harness = <scenarios::cluster::Harness>::run_twice(a0); } };
const _: () = { fn f(a0: &scenarios::cluster::Harness) { let _: bool = <scenarios::cluster::Harness>::checks_anything(a0); } };
const _: () = { fn f(a0: &scenarios::cluster::Harness) { let _: sim_core::kernel::time::SimTime = <scenarios::cluster::Harness>::begin(a0); } };
const _: () = { fn f(a0: scenarios::cluster::Harness) { let _: scenarios::cluster::Harness = <scenarios::cluster::Harness>::checked(a0); } };
const _: () = { fn f(a0: scenarios::cluster::Harness) { let _: scenarios::cluster::Harness = <scenarios::cluster::Harness>::explained(a0); } };
const _: () = { fn f(a0: &scenarios::cluster::Harness, a1: &scenarios::Scenario) { let _: std::result::Result<scenarios::cluster::Cluster, scenarios::cluster::RunFailure> = <scenarios::cluster::Harness>::run(a0, a1); } };
const _: () = { fn f(a0: &scenarios::cluster::Harness, a1: &scenarios::Scenario) { let _: scenarios::cluster::Trial = <scenarios::cluster::Harness>::trial(a0, a1); } };
const _: () = { fn f(a0: &scenarios::cluster::Harness, a1: &scenarios::Scenario) { let _: scenarios::cluster::Cluster = <scenarios::cluster::Harness>::start(a0, a1); } };
implements!(scenarios::cluster::Harness: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default);
use scenarios::cluster::RunFailure as _;
const _: () = { fn f(v: &scenarios::cluster::RunFailure) { match v {
    scenarios::cluster::RunFailure::Invariant { 0: f0 } => { let _: &scenarios::cluster::InvariantFailure = f0; }
    scenarios::cluster::RunFailure::Expectations { 0: f0 } => { let _: &Vec<scenarios::runner::Judgement> = f0; }
    scenarios::cluster::RunFailure::UnknownName { 0: f0 } => { let _: &scenarios::cluster::QueryError = f0; }
    scenarios::cluster::RunFailure::NeverReached { 0: f0 } => { let _: &String = f0; }
    scenarios::cluster::RunFailure::NotDeterministic { 0: f0 } => { let _: &sim_core::kernel::time::SimTime = f0; }
    scenarios::cluster::RunFailure::Panic { 0: f0 } => { let _: &String = f0; }
    scenarios::cluster::RunFailure::NothingToCheck { 0: f0 } => { let _: &String = f0; } _ => {}
} } };
implements!(scenarios::cluster::RunFailure: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + PartialEq + Eq + std::fmt::Display + std::fmt::Debug + std::error::Error);
use scenarios::cluster::Claim as _;
impl scenarios::cluster::Claim for Own {
    fn into_result(self: Self) -> std::result::Result<(), String> { loop {} }
}
use scenarios::cluster::InvariantFailure as _;
const _: () = { fn f(v: &scenarios::cluster::InvariantFailure) { let scenarios::cluster::InvariantFailure { invariant: f0, message: f1, time: f2, seed: f3, causes: f4, controller_commands: f5, .. } = v; let _: &String = f0; let _: &String = f1; let _: &sim_core::kernel::time::SimTime = f2; let _: &u64 = f3; let _: &String = f4; let _: &String = f5; } };
implements!(scenarios::cluster::InvariantFailure: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + PartialEq + Eq + std::fmt::Display + std::fmt::Debug + std::error::Error);
use scenarios::cluster::QueryError as _;
const _: () = { fn f(v: &scenarios::cluster::QueryError) { match v {
    scenarios::cluster::QueryError::UnknownName { kind: f0, name: f1, help: f2, .. } => { let _: &&'static str = f0; let _: &String = f1; let _: &String = f2; }
    scenarios::cluster::QueryError::NoManager {  } => {  }
    scenarios::cluster::QueryError::NoDecision { 0: f0 } => { let _: &String = f0; } _ => {}
} } };
implements!(scenarios::cluster::QueryError: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + std::fmt::Display + std::error::Error);
use scenarios::cluster::Requests as _;
const _: () = { fn f(a0: &str) { let _: scenarios::cluster::Requests = <scenarios::cluster::Requests>::to(a0); } };
const _: () = { fn f(a0: scenarios::cluster::Requests, a1: u16) { let _: scenarios::cluster::Requests = <scenarios::cluster::Requests>::port(a0, a1); } };
const _: () = { fn f(a0: scenarios::cluster::Requests, a1: sim_core::kernel::time::SimDuration) { let _: scenarios::cluster::Requests = <scenarios::cluster::Requests>::every(a0, a1); } };
const _: () = { fn f(a0: scenarios::cluster::Requests, a1: &str) { let _: scenarios::cluster::Requests = <scenarios::cluster::Requests>::through(a0, a1); } };
const _: () = { fn f(a0: scenarios::cluster::Requests, a1: &str) { let _: scenarios::cluster::Requests = <scenarios::cluster::Requests>::from(a0, a1); } };
const _: () = { fn f(a0: scenarios::cluster::Requests, a1: impl FnOnce(&mut sim_core::model::setup::Traffic)) { let _: scenarios::cluster::Requests = <scenarios::cluster::Requests>::with(a0, a1); } };
implements!(scenarios::cluster::Requests: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
use scenarios::cluster::Service as _;
const _: () = { fn f(a0: &str, a1: &str) { let _: scenarios::cluster::Service = <scenarios::cluster::Service>::new(a0, a1); } };
const _: () = { fn f(a0: scenarios::cluster::Service, a1: u64) { let _: scenarios::cluster::Service = <scenarios::cluster::Service>::replicas(a0, a1); } };
const _: () = { fn f(a0: scenarios::cluster::Service) { let _: scenarios::cluster::Service = <scenarios::cluster::Service>::global(a0); } };
const _: () = { fn f(a0: scenarios::cluster::Service, a1: u16, a2: u16) { let _: scenarios::cluster::Service = <scenarios::cluster::Service>::publish(a0, a1, a2); } };
const _: () = { fn f(a0: scenarios::cluster::Service, a1: &str) { let _: scenarios::cluster::Service = <scenarios::cluster::Service>::constraint(a0, a1); } };
const _: () = { fn f(a0: scenarios::cluster::Service, a1: &str, a2: &str) { let _: scenarios::cluster::Service = <scenarios::cluster::Service>::reserve(a0, a1, a2); } };
const _: () = { fn f(a0: scenarios::cluster::Service, a1: &str, a2: impl std::fmt::Display) { let _: scenarios::cluster::Service = <scenarios::cluster::Service>::flag(a0, a1, a2); } };
implements!(scenarios::cluster::Service: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + std::fmt::Display);
use scenarios::cluster::NodeStatus as _;
const _: () = { fn f(v: &scenarios::cluster::NodeStatus) { let scenarios::cluster::NodeStatus { host: f0, state: f1, availability: f2, role: f3, manager: f4 } = v; let _: &String = f0; let _: &sim_core::model::node::NodeState = f1; let _: &sim_core::model::node::Availability = f2; let _: &sim_core::model::node::NodeRole = f3; let _: &Option<scenarios::ManagerCondition> = f4; } };
implements!(scenarios::cluster::NodeStatus: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use scenarios::cluster::ServiceStatus as _;
const _: () = { fn f(a0: &scenarios::cluster::ServiceStatus) { let _: bool = <scenarios::cluster::ServiceStatus>::exists(a0); } };
const _: () = { fn f(a0: &scenarios::cluster::ServiceStatus) { let _: u64 = <scenarios::cluster::ServiceStatus>::running(a0); } };
const _: () = { fn f(a0: &scenarios::cluster::ServiceStatus) { let _: u64 = <scenarios::cluster::ServiceStatus>::alive(a0); } };
const _: () = { fn f(a0: &scenarios::cluster::ServiceStatus) { let _: u64 = <scenarios::cluster::ServiceStatus>::reported(a0); } };
const _: () = { fn f(a0: &scenarios::cluster::ServiceStatus) { let _: u64 = <scenarios::cluster::ServiceStatus>::wanted(a0); } };
const _: () = { fn f(a0: &scenarios::cluster::ServiceStatus) { let _: bool = <scenarios::cluster::ServiceStatus>::is_complete(a0); } };
const _: () = { fn f(a0: &scenarios::cluster::ServiceStatus) { let _: Option<sim_core::model::service::UpdateState> = <scenarios::cluster::ServiceStatus>::update(a0); } };
implements!(scenarios::cluster::ServiceStatus: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
use scenarios::cluster::TaskStatus as _;
const _: () = { fn f(v: &scenarios::cluster::TaskStatus) { let scenarios::cluster::TaskStatus { name: f0, host: f1, state: f2, desired: f3, error: f4 } = v; let _: &String = f0; let _: &Option<String> = f1; let _: &sim_core::model::task::TaskState = f2; let _: &sim_core::model::task::TaskState = f3; let _: &String = f4; } };
implements!(scenarios::cluster::TaskStatus: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use scenarios::cluster::secs as _;
const _: () = { fn f(a0: u64) { let _: sim_core::kernel::time::SimDuration = scenarios::cluster::secs(a0); } };
use scenarios::cluster::millis as _;
const _: () = { fn f(a0: u64) { let _: sim_core::kernel::time::SimDuration = scenarios::cluster::millis(a0); } };
use scenarios::cluster::Cluster as _;
const _: () = { fn f(a0: &mut scenarios::cluster::Cluster, a1: &str) { let _: std::result::Result<String, scenarios::cluster::CommandFailure> = <scenarios::cluster::Cluster>::docker(a0, a1); } };
const _: () = { fn f(a0: &mut scenarios::cluster::Cluster, a1: &str, a2: &str) { let _: std::result::Result<String, scenarios::cluster::CommandFailure> = <scenarios::cluster::Cluster>::docker_with_input(a0, a1, a2); } };
const _: () = { fn f(a0: &mut scenarios::cluster::Cluster, a1: &str, a2: &str) { let _: std::result::Result<String, scenarios::cluster::CommandFailure> = <scenarios::cluster::Cluster>::docker_on(a0, a1, a2); } };
const _: () = { fn f(a0: &scenarios::cluster::Cluster, a1: &str, a2: Option<&str>) { let _: std::result::Result<sim_core::model::command::DockerCommand, scenarios::cluster::CommandFailure> = <scenarios::cluster::Cluster>::parse_command(a0, a1, a2); } };
const _: () = { fn f(a0: &scenarios::cluster::Cluster, a1: &str, a2: Option<&str>, a3: &stacks::Client<'_>) { let _: std::result::Result<sim_core::model::command::DockerCommand, scenarios::cluster::CommandFailure> = <scenarios::cluster::Cluster>::parse_command_beside(a0, a1, a2, a3); } };
const _: () = { fn f(a0: &scenarios::cluster::Cluster, a1: &str, a2: Option<&str>, a3: &stacks::Client<'_>) { let _: std::result::Result<docker_commands::ParsedCommand, scenarios::cluster::CommandFailure> = <scenarios::cluster::Cluster>::parse_extended_beside(a0, a1, a2, a3); } };
const _: () = { fn f(a0: &mut scenarios::cluster::Cluster, a1: Option<sim_core::model::ids::HostId>, a2: &str, a3: sim_core::model::command::DockerCommand) { let _: sim_core::model::fact::CommandId = <scenarios::cluster::Cluster>::send_command(a0, a1, a2, a3); } };
const _: () = { fn f(a0: &mut scenarios::cluster::Cluster, a1: Option<sim_core::model::ids::HostId>, a2: &str, a3: docker_commands::ParsedCommand) { let _: sim_core::model::fact::CommandId = <scenarios::cluster::Cluster>::send_parsed(a0, a1, a2, a3); } };
const _: () = { fn f(a0: &scenarios::cluster::Cluster, a1: sim_core::model::fact::CommandId, a2: sim_core::kernel::time::SimTime) { let _: Option<scenarios::cluster::CommandOutput> = <scenarios::cluster::Cluster>::answer_to(a0, a1, a2); } };
const _: () = { fn f(a0: &scenarios::cluster::Cluster, a1: sim_core::model::fact::CommandId) { let _: &sim_core::model::details::CommandDetails = <scenarios::cluster::Cluster>::command_details(a0, a1); } };
const _: () = { fn f(a0: &scenarios::cluster::Cluster) { let _: &sim_core::model::details::CommandDetails = <scenarios::cluster::Cluster>::last_command_details(a0); } };
const _: () = { fn f(a0: &mut scenarios::cluster::Cluster, a1: Option<sim_core::model::ids::HostId>, a2: &str, a3: sim_core::model::command::DockerCommand) { let _: std::result::Result<scenarios::cluster::CommandOutput, scenarios::cluster::CommandFailure> = <scenarios::cluster::Cluster>::run_command(a0, a1, a2, a3); } };
const _: () = { fn f(a0: &scenarios::cluster::Cluster, a1: std::net::IpAddr) { let _: Option<sim_core::model::ids::HostId> = <scenarios::cluster::Cluster>::host_at(a0, a1); } };
const _: () = { fn f(a0: &mut scenarios::cluster::Cluster, a1: std::net::Ipv4Addr) { let _: () = <scenarios::cluster::Cluster>::adopt_address(a0, a1); } };
const _: () = { fn f(a0: &mut scenarios::cluster::Cluster, a1: sim_core::kernel::time::SimDuration) { let _: std::result::Result<sim_core::kernel::time::SimDuration, scenarios::cluster::NotConverged> = <scenarios::cluster::Cluster>::converge(a0, a1); } };
const _: () = { fn f(a0: &scenarios::cluster::Cluster) { let _: Vec<scenarios::cluster::NodeDetails> = <scenarios::cluster::Cluster>::node_details(a0); } };
const _: () = { fn f(a0: &scenarios::cluster::Cluster, a1: &str) { let _: Vec<scenarios::cluster::TaskDetails> = <scenarios::cluster::Cluster>::task_details(a0, a1); } };
const _: () = { fn f(a0: &mut scenarios::cluster::Cluster, a1: &str) { let _: () = <scenarios::cluster::Cluster>::crash(a0, a1); } };
const _: () = { fn f(a0: &mut scenarios::cluster::Cluster, a1: &str) { let _: () = <scenarios::cluster::Cluster>::stop(a0, a1); } };
const _: () = { fn f(a0: &mut scenarios::cluster::Cluster, a1: &str) { let _: () = <scenarios::cluster::Cluster>::kill(a0, a1); } };
const _: () = { fn f(a0: &mut scenarios::cluster::Cluster, a1: &str) { let _: () = <scenarios::cluster::Cluster>::restart(a0, a1); } };
const _: () = { fn f(a0: &mut scenarios::cluster::Cluster, a1: &str) { let _: () = <scenarios::cluster::Cluster>::freeze(a0, a1); } };
const _: () = { fn f(a0: &mut scenarios::cluster::Cluster, a1: &str) { let _: () = <scenarios::cluster::Cluster>::thaw(a0, a1); } };
const _: () = { fn f(a0: &mut scenarios::cluster::Cluster, a1: &str) { let _: () = <scenarios::cluster::Cluster>::fill_disk(a0, a1); } };
const _: () = { fn f(a0: &mut scenarios::cluster::Cluster, a1: &str) { let _: () = <scenarios::cluster::Cluster>::free_disk(a0, a1); } };
const _: () = { fn f(a0: &mut scenarios::cluster::Cluster, a1: sim_core::model::extended_fault::ExtendedFault) { let _: () = <scenarios::cluster::Cluster>::inject_extended(a0, a1); } };
const _: () = { fn f(a0: &mut scenarios::cluster::Cluster, a1: &str, a2: &str) { let _: () = <scenarios::cluster::Cluster>::cut(a0, a1, a2); } };
const _: () = { fn f(a0: &mut scenarios::cluster::Cluster, a1: &str, a2: &str) { let _: () = <scenarios::cluster::Cluster>::heal(a0, a1, a2); } };
const _: () = { fn f(a0: &mut scenarios::cluster::Cluster, a1: &str) { let _: () = <scenarios::cluster::Cluster>::kill_task(a0, a1); } };
const _: () = { fn f(a0: &mut scenarios::cluster::Cluster, a1: &str) { let _: std::result::Result<(), scenarios::ScenarioErrors> = <scenarios::cluster::Cluster>::fault(a0, a1); } };
const _: () = { fn f(a0: &scenarios::cluster::Cluster, a1: &str) { let _: std::result::Result<Vec<sim_core::model::fault::Fault>, scenarios::ScenarioErrors> = <scenarios::cluster::Cluster>::parse_fault(a0, a1); } };
const _: () = { fn f(a0: &mut scenarios::cluster::Cluster, a1: sim_core::kernel::time::SimDuration, a2: &str) { let _: std::result::Result<(), scenarios::ScenarioErrors> = <scenarios::cluster::Cluster>::fault_after(a0, a1, a2); } };
const _: () = { fn f(a0: &mut scenarios::cluster::Cluster, a1: sim_core::model::fault::Fault) { let _: () = <scenarios::cluster::Cluster>::inject(a0, a1); } };
const _: () = { fn f(a0: &mut scenarios::cluster::Cluster, a1: sim_core::kernel::time::SimDuration, a2: sim_core::model::fault::Fault) { let _: () = <scenarios::cluster::Cluster>::inject_after(a0, a1, a2); } };
const _: () = { fn f<E: std::fmt::Display>(a0: &mut scenarios::cluster::Cluster, a1: &str, a2: impl FnMut(&scenarios::cluster::Cluster) -> std::result::Result<(), E> + Clone + Send + Sync + 'static) { let _: () = <scenarios::cluster::Cluster>::add_invariant(a0, a1, a2); } };
const _: () = { fn f<T>(a0: &mut scenarios::cluster::Cluster, a1: impl FnOnce(&mut scenarios::cluster::Cluster) -> T) { let _: std::result::Result<T, scenarios::cluster::InvariantFailure> = <scenarios::cluster::Cluster>::try_run(a0, a1); } };
const _: () = { fn f(a0: &scenarios::cluster::Cluster, a1: &str) { let _: Vec<&sim_core::model::volume::Volume> = <scenarios::cluster::Cluster>::volumes_on(a0, a1); } };
const _: () = { fn f(a0: &scenarios::cluster::Cluster) { let _: &sim_core::Volumes = <scenarios::cluster::Cluster>::volumes(a0); } };
const _: () = { fn f(a0: &scenarios::cluster::Cluster, a1: &str) { let _: std::result::Result<reports::Text, scenarios::cluster::QueryError> = <scenarios::cluster::Cluster>::try_why(a0, a1); } };
const _: () = { fn f(a0: &scenarios::cluster::Cluster, a1: &str, a2: &reports::ScenarioInfo, a3: impl FnOnce(std::ops::RangeInclusive<sim_core::kernel::time::SimTime>, &dyn Fn(&mut scenarios::cluster::Cluster)) -> Option<scenarios::cluster::Cluster>) { let _: std::result::Result<reports::Text, scenarios::cluster::QueryError> = <scenarios::cluster::Cluster>::try_why_with(a0, a1, a2, a3); } };
const _: () = { fn f(a0: &scenarios::cluster::Cluster, a1: &str, a2: &reports::ScenarioInfo, a3: reports::locale::Locale, a4: impl FnOnce(std::ops::RangeInclusive<sim_core::kernel::time::SimTime>, &dyn Fn(&mut scenarios::cluster::Cluster)) -> Option<scenarios::cluster::Cluster>) { let _: std::result::Result<reports::Text, scenarios::cluster::QueryError> = <scenarios::cluster::Cluster>::try_why_in(a0, a1, a2, a3, a4); } };
const _: () = { fn f(a0: &scenarios::cluster::Cluster, a1: &str) { let _: std::result::Result<String, scenarios::cluster::QueryError> = <scenarios::cluster::Cluster>::explain(a0, a1); } };
const _: () = { fn f(a0: &scenarios::cluster::Cluster, a1: &str) { let _: std::result::Result<scenarios::cluster::ServiceStatus, scenarios::cluster::QueryError> = <scenarios::cluster::Cluster>::try_service(a0, a1); } };
const _: () = { fn f(a0: &scenarios::cluster::Cluster, a1: &str) { let _: std::result::Result<Vec<scenarios::cluster::TaskStatus>, scenarios::cluster::QueryError> = <scenarios::cluster::Cluster>::try_tasks(a0, a1); } };
const _: () = { fn f(a0: &scenarios::cluster::Cluster, a1: &str) { let _: std::result::Result<Option<sim_core::model::node::NodeState>, scenarios::cluster::QueryError> = <scenarios::cluster::Cluster>::try_node(a0, a1); } };
const _: () = { fn f(a0: &scenarios::cluster::Cluster, a1: &str, a2: u16) { let _: std::result::Result<Vec<String>, scenarios::cluster::QueryError> = <scenarios::cluster::Cluster>::try_backends(a0, a1, a2); } };
const _: () = { fn f(a0: &mut scenarios::cluster::Cluster, a1: &str) { let _: std::result::Result<(), scenarios::cluster::QueryError> = <scenarios::cluster::Cluster>::try_kill_task(a0, a1); } };
const _: () = { fn f(a0: &mut scenarios::cluster::Cluster, a1: scenarios::cluster::Requests) { let _: sim_core::model::ids::TrafficId = <scenarios::cluster::Cluster>::send(a0, a1); } };
const _: () = { fn f(a0: &mut scenarios::cluster::Cluster, a1: &scenarios::cluster::Service) { let _: std::result::Result<(), scenarios::cluster::CommandFailure> = <scenarios::cluster::Cluster>::create(a0, a1); } };
const _: () = { fn f(a0: &scenarios::cluster::Cluster, a1: &str) { let _: scenarios::cluster::ServiceStatus = <scenarios::cluster::Cluster>::service(a0, a1); } };
const _: () = { fn f(a0: &scenarios::cluster::Cluster) { let _: std::collections::BTreeMap<&str, scenarios::cluster::ServiceStatus> = <scenarios::cluster::Cluster>::service_statuses(a0); } };
const _: () = { fn f(a0: &scenarios::cluster::Cluster) { let _: _ = <scenarios::cluster::Cluster>::services(a0); } };
const _: () = { fn f(a0: &scenarios::cluster::Cluster, a1: &str) { let _: Vec<scenarios::cluster::TaskStatus> = <scenarios::cluster::Cluster>::tasks(a0, a1); } };
const _: () = { fn f(a0: &scenarios::cluster::Cluster) { let _: Vec<scenarios::cluster::NodeStatus> = <scenarios::cluster::Cluster>::nodes(a0); } };
const _: () = { fn f(a0: &scenarios::cluster::Cluster) { let _: Option<&str> = <scenarios::cluster::Cluster>::leader(a0); } };
const _: () = { fn f(a0: &scenarios::cluster::Cluster) { let _: Vec<&str> = <scenarios::cluster::Cluster>::managers(a0); } };
const _: () = { fn f(a0: &scenarios::cluster::Cluster, a1: &str, a2: u16) { let _: Vec<String> = <scenarios::cluster::Cluster>::backends(a0, a1, a2); } };
const _: () = { fn f(a0: &scenarios::cluster::Cluster, a1: &str) { let _: std::result::Result<u64, scenarios::cluster::QueryError> = <scenarios::cluster::Cluster>::alive_on(a0, a1); } };
const _: () = { fn f(a0: &scenarios::cluster::Cluster, a1: &str) { let _: Option<sim_core::model::node::NodeState> = <scenarios::cluster::Cluster>::node(a0, a1); } };
const _: () = { fn f() { let _: scenarios::cluster::ClusterBuilder = <scenarios::cluster::Cluster>::builder(); } };
const _: () = { fn f(a0: &mut scenarios::cluster::Cluster) { let _: () = <scenarios::cluster::Cluster>::omit_learned_backends(a0); } };
const _: () = { fn f(a0: &mut scenarios::cluster::Cluster) { let _: () = <scenarios::cluster::Cluster>::omit_repetitions(a0); } };
const _: () = { fn f(a0: &mut scenarios::cluster::Cluster, a1: sim_core::kernel::time::SimTime) { let _: () = <scenarios::cluster::Cluster>::forget_before(a0, a1); } };
const _: () = { fn f(a0: &scenarios::cluster::Cluster) { let _: sim_core::kernel::time::SimTime = <scenarios::cluster::Cluster>::now(a0); } };
const _: () = { fn f(a0: &mut scenarios::cluster::Cluster, a1: sim_core::kernel::time::SimDuration) { let _: () = <scenarios::cluster::Cluster>::run_for(a0, a1); } };
const _: () = { fn f(a0: &mut scenarios::cluster::Cluster, a1: impl FnMut(&scenarios::cluster::Cluster) -> bool, a2: sim_core::kernel::time::SimDuration) { let _: std::result::Result<sim_core::kernel::time::SimDuration, scenarios::cluster::NotReached> = <scenarios::cluster::Cluster>::run_until(a0, a1, a2); } };
const _: () = { fn f(a0: &mut scenarios::cluster::Cluster, a1: sim_core::kernel::time::SimTime) { let _: () = <scenarios::cluster::Cluster>::next_instant(a0, a1); } };
const _: () = { fn f(a0: &scenarios::cluster::Cluster) { let _: scenarios::cluster::Cluster = <scenarios::cluster::Cluster>::fork(a0); } };
const _: () = { fn f(a0: &scenarios::cluster::Cluster) { let _: scenarios::cluster::Cluster = <scenarios::cluster::Cluster>::fork_without_traffic(a0); } };
const _: () = { fn f(a0: &scenarios::cluster::Cluster) { let _: scenarios::cluster::Snapshot = <scenarios::cluster::Cluster>::snapshot(a0); } };
const _: () = { fn f(a0: &mut scenarios::cluster::Cluster, a1: sim_core::model::setup::Traffic) { let _: sim_core::model::ids::TrafficId = <scenarios::cluster::Cluster>::traffic(a0, a1); } };
const _: () = { fn f(a0: &scenarios::cluster::Cluster, a1: sim_core::model::ids::TrafficId) { let _: &sim_core::traffic::Tally = <scenarios::cluster::Cluster>::requests(a0, a1); } };
const _: () = { fn f(a0: &scenarios::cluster::Cluster) { let _: Option<&sim_core::bench::Store> = <scenarios::cluster::Cluster>::store(a0); } };
const _: () = { fn f(a0: &scenarios::cluster::Cluster) { let _: &[sim_core::model::fact::FactRecord] = <scenarios::cluster::Cluster>::facts(a0); } };
const _: () = { fn f(a0: &scenarios::cluster::Cluster, a1: sim_core::kernel::time::SimTime) { let _: &[sim_core::model::fact::FactRecord] = <scenarios::cluster::Cluster>::facts_since(a0, a1); } };
const _: () = { fn f(a0: &scenarios::cluster::Cluster) { let _: &sim_core::metrics::ObjectIndex = <scenarios::cluster::Cluster>::objects(a0); } };
const _: () = { fn f(a0: &scenarios::cluster::Cluster) { let _: Vec<sim_core::metrics::Measurement> = <scenarios::cluster::Cluster>::metrics(a0); } };
const _: () = { fn f(a0: &scenarios::cluster::Cluster) { let _: sim_core::record::Recording = <scenarios::cluster::Cluster>::recording(a0); } };
const _: () = { fn f(a0: &mut scenarios::cluster::Cluster) { let _: () = <scenarios::cluster::Cluster>::keep_engine_events(a0); } };
const _: () = { fn f(a0: &mut scenarios::cluster::Cluster) { let _: () = <scenarios::cluster::Cluster>::start_capture(a0); } };
const _: () = { fn f(a0: &scenarios::cluster::Cluster) { let _: &sim_core::run::Simulation = <scenarios::cluster::Cluster>::simulation(a0); } };
const _: () = { fn f(a0: &scenarios::cluster::Cluster, a1: &str) { let _: reports::Text = <scenarios::cluster::Cluster>::why(a0, a1); } };
const _: () = { fn f(a0: std::sync::Arc<sim_core::model::setup::Setup>, a1: u64, a2: sim_core::record::Keep) { let _: scenarios::cluster::Cluster = <scenarios::cluster::Cluster>::new(a0, a1, a2); } };
implements!(scenarios::cluster::Cluster: Send + Unpin + Clone + std::fmt::Debug);
use scenarios::cluster::Snapshot as _;
const _: () = { fn f(a0: &scenarios::cluster::Snapshot) { let _: scenarios::cluster::Cluster = <scenarios::cluster::Snapshot>::fork(a0); } };
const _: () = { fn f(a0: &scenarios::cluster::Snapshot) { let _: sim_core::kernel::time::SimTime = <scenarios::cluster::Snapshot>::time(a0); } };
implements!(scenarios::cluster::Snapshot: Send + Unpin + Clone);
use scenarios::cluster::NotReached as _;
const _: () = { fn f(v: &scenarios::cluster::NotReached) { let scenarios::cluster::NotReached { limit: f0, now: f1 } = v; let _: &sim_core::kernel::time::SimDuration = f0; let _: &sim_core::kernel::time::SimTime = f1; } };
implements!(scenarios::cluster::NotReached: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + PartialEq + Eq + std::fmt::Display + std::fmt::Debug + std::error::Error);
use scenarios::edit as _;
use scenarios::edit::yaml as _;
use scenarios::edit::yaml::entry as _;
const _: () = { fn f(a0: &str, a1: &serde_json::Value) { let _: String = scenarios::edit::yaml::entry(a0, a1); } };
use scenarios::edit::yaml::file as _;
const _: () = { fn f(a0: &serde_json::Value) { let _: String = scenarios::edit::yaml::file(a0); } };
use scenarios::edit::yaml::inline as _;
const _: () = { fn f(a0: &serde_json::Value) { let _: String = scenarios::edit::yaml::inline(a0); } };
use scenarios::edit::yaml::scalar as _;
const _: () = { fn f(a0: &str) { let _: String = scenarios::edit::yaml::scalar(a0); } };
use scenarios::edit::yaml::verbatim as _;
const _: () = { fn f(a0: &str) { let _: String = scenarios::edit::yaml::verbatim(a0); } };
use scenarios::edit::with_entry as _;
const _: () = { fn f(a0: &str, a1: &str, a2: &serde_json::Value) { let _: std::result::Result<String, scenarios::ScenarioErrors> = scenarios::edit::with_entry(a0, a1, a2); } };
use scenarios::edit::with_entries as _;
const _: () = { fn f(a0: &str, a1: &str, a2: &[serde_json::Value]) { let _: std::result::Result<String, scenarios::ScenarioErrors> = scenarios::edit::with_entries(a0, a1, a2); } };
use scenarios::edit::with_end as _;
const _: () = { fn f(a0: &str, a1: &str, a2: sim_core::kernel::time::SimTime) { let _: std::result::Result<String, scenarios::ScenarioErrors> = scenarios::edit::with_end(a0, a1, a2); } };
use scenarios::edit::with_seed as _;
const _: () = { fn f(a0: &str, a1: &str, a2: u64) { let _: std::result::Result<String, scenarios::ScenarioErrors> = scenarios::edit::with_seed(a0, a1, a2); } };
use scenarios::edit::with_key as _;
const _: () = { fn f(a0: &str, a1: &str, a2: &str) { let _: String = scenarios::edit::with_key(a0, a1, a2); } };
use scenarios::edit::ties_name as _;
const _: () = { fn f(a0: sim_core::model::setup::Ties) { let _: &'static str = scenarios::edit::ties_name(a0); } };
use scenarios::edit::with_ties as _;
const _: () = { fn f(a0: &str, a1: sim_core::model::setup::Ties) { let _: Option<String> = scenarios::edit::with_ties(a0, a1); } };
use scenarios::edit::value as _;
const _: () = { fn f(a0: &str) { let _: Option<serde_json::Value> = scenarios::edit::value(a0); } };
use scenarios::known_images as _;
use scenarios::known_images::last_check as _;
const _: () = { fn f(a0: &sim_core::model::spec::ContainerSpec) { let _: Option<sim_core::kernel::time::SimDuration> = scenarios::known_images::last_check(a0); } };
use scenarios::known_images::services_of as _;
const _: () = { fn f(a0: &sim_core::model::setup::Setup) { let _: Vec<sim_core::model::spec::ServiceSpec> = scenarios::known_images::services_of(a0); } };
use scenarios::known_images::ImagesFile as _;
const _: () = { fn f(a0: &scenarios::known_images::ImagesFile) { let _: serde_json::Map<String, serde_json::Value> = <scenarios::known_images::ImagesFile>::entries(a0); } };
const _: () = { fn f(a0: &scenarios::known_images::ImagesFile, a1: &mut sim_core::model::setup::Setup, a2: &[sim_core::model::spec::ServiceSpec]) { let _: std::result::Result<(), scenarios::ScenarioErrors> = <scenarios::known_images::ImagesFile>::add_to(a0, a1, a2); } };
const _: () = { fn f(a0: &str, a1: &str) { let _: std::result::Result<scenarios::known_images::ImagesFile, scenarios::ScenarioErrors> = <scenarios::known_images::ImagesFile>::parse(a0, a1); } };
implements!(scenarios::known_images::ImagesFile: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
use scenarios::known_images::describe as _;
const _: () = { fn f(a0: &mut sim_core::model::setup::Setup, a1: &[sim_core::model::spec::ServiceSpec], a2: &dyn Fn(&str) -> bool) { let _: Vec<String> = scenarios::known_images::describe(a0, a1, a2); } };
use scenarios::known_images::entries as _;
const _: () = { fn f(a0: &[sim_core::model::spec::ServiceSpec]) { let _: serde_json::Map<String, serde_json::Value> = scenarios::known_images::entries(a0); } };
use scenarios::known_images::sentence as _;
const _: () = { fn f<'a>(a0: &sim_core::model::setup::Setup, a1: impl IntoIterator<Item = &'a String>, a2: &[sim_core::model::spec::ServiceSpec]) { let _: Option<String> = scenarios::known_images::sentence(a0, a1, a2); } };
use scenarios::known_images::KnownImage as _;
const _: () = { fn f(a0: &scenarios::known_images::KnownImage, a1: &sim_core::model::spec::ServiceSpec) { let _: bool = <scenarios::known_images::KnownImage>::keeps_data(a0, a1); } };
const _: () = { fn f(a0: &scenarios::known_images::KnownImage, a1: &sim_core::model::spec::ServiceSpec) { let _: bool = <scenarios::known_images::KnownImage>::has_usual_ports(a0, a1); } };
const _: () = { fn f(a0: &scenarios::known_images::KnownImage) { let _: &str = <scenarios::known_images::KnownImage>::name(a0); } };
const _: () = { fn f(a0: &scenarios::known_images::KnownImage) { let _: _ = <scenarios::known_images::KnownImage>::repositories(a0); } };
const _: () = { fn f(a0: &scenarios::known_images::KnownImage) { let _: _ = <scenarios::known_images::KnownImage>::sources(a0); } };
const _: () = { fn f<'a>(a0: &'a scenarios::known_images::KnownImage, a1: &'a str) { let _: _ = <scenarios::known_images::KnownImage>::data_values(a0, a1); } };
const _: () = { fn f(a0: &scenarios::known_images::KnownImage, a1: &str) { let _: Option<&str> = <scenarios::known_images::KnownImage>::health_check(a0, a1); } };
const _: () = { fn f(a0: &scenarios::known_images::KnownImage, a1: &str, a2: &str) { let _: bool = <scenarios::known_images::KnownImage>::lacks(a0, a1, a2); } };
const _: () = { fn f(a0: &scenarios::known_images::KnownImage) { let _: _ = <scenarios::known_images::KnownImage>::required_variables(a0); } };
const _: () = { fn f(a0: &scenarios::known_images::KnownImage) { let _: bool = <scenarios::known_images::KnownImage>::is_cache(a0); } };
const _: () = { fn f(a0: &scenarios::known_images::KnownImage, a1: &sim_core::model::spec::ContainerSpec) { let _: bool = <scenarios::known_images::KnownImage>::is_cache_in(a0, a1); } };
const _: () = { fn f(a0: &scenarios::known_images::KnownImage, a1: &str) { let _: Option<i64> = <scenarios::known_images::KnownImage>::least_memory(a0, a1); } };
const _: () = { fn f(a0: &scenarios::known_images::KnownImage) { let _: Option<sim_core::kernel::time::SimDuration> = <scenarios::known_images::KnownImage>::time_to_start(a0); } };
implements!(scenarios::known_images::KnownImage: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + std::fmt::Debug);
use scenarios::known_images::all as _;
const _: () = { fn f() { let _: &'static [scenarios::known_images::KnownImage] = scenarios::known_images::all(); } };
use scenarios::known_images::of_reference as _;
const _: () = { fn f(a0: &str) { let _: Option<&'static scenarios::known_images::KnownImage> = scenarios::known_images::of_reference(a0); } };
use scenarios::known_images::tag_of as _;
const _: () = { fn f(a0: &str) { let _: &str = scenarios::known_images::tag_of(a0); } };
use scenarios::kubernetes as _;
use scenarios::kubernetes::Comparison as _;
use scenarios::kubernetes::End as _;
use scenarios::kubernetes::Explanation as _;
use scenarios::kubernetes::Measure as _;
use scenarios::kubernetes::Metric as _;
use scenarios::kubernetes::Settings as _;
use scenarios::kubernetes::UnknownSubject as _;
use scenarios::kubernetes::Value as _;
use scenarios::kubernetes::compare as _;
const _: () = { fn f(a0: &scenarios::Scenario, a1: side_by_side::End) { let _: side_by_side::Comparison = scenarios::kubernetes::compare(a0, a1); } };
use scenarios::kubernetes::compare_run as _;
const _: () = { fn f(a0: &scenarios::Scenario, a1: &sim_core::record::Recording, a2: side_by_side::End) { let _: side_by_side::Comparison = scenarios::kubernetes::compare_run(a0, a1, a2); } };
use scenarios::lab as _;
use scenarios::lab::Exchange as _;
use scenarios::lab::Printed as _;
use scenarios::lab::Action as _;
const _: () = { fn f(a0: &scenarios::lab::Action) { let _: bool = <scenarios::lab::Action>::starts_traffic(a0); } };
const _: () = { fn f(a0: &scenarios::lab::Action, a1: &mut scenarios::cluster::Cluster) { let _: scenarios::lab::Performed = <scenarios::lab::Action>::apply(a0, a1); } };
const _: () = { fn f(a0: &scenarios::lab::Action, a1: sim_core::kernel::time::SimTime, a2: &sim_core::model::setup::Setup, a3: &mut Vec<serde_json::Value>) { let _: std::result::Result<(), String> = <scenarios::lab::Action>::write_entry(a0, a1, a2, a3); } };
implements!(scenarios::lab::Action: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
use scenarios::lab::Performed as _;
const _: () = { fn f(v: &scenarios::lab::Performed) { let scenarios::lab::Performed { command: f0, traffic: f1, .. } = v; let _: &Option<sim_core::model::fact::CommandId> = f0; let _: &Option<sim_core::model::ids::TrafficId> = f1; } };
implements!(scenarios::lab::Performed: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq);
use scenarios::lab::Workbench as _;
impl scenarios::lab::Workbench for Own {
    fn cluster(self: &Self) -> &scenarios::cluster::Cluster { loop {} }
    fn advance_to(self: &mut Self, _: sim_core::kernel::time::SimTime) -> () { loop {} }
    fn perform(self: &mut Self, _: scenarios::lab::Action) -> Option<scenarios::lab::Performed> { loop {} }
    fn why(self: &Self, _: &str) -> std::result::Result<String, String> { loop {} }
    fn has_whole_past(self: &Self) -> bool { loop {} }
}
use scenarios::lab::adopted_address as _;
const _: () = { fn f(a0: &scenarios::cluster::Cluster, a1: sim_core::model::ids::HostId, a2: &sim_core::model::command::DockerCommand) { let _: Option<std::net::Ipv4Addr> = scenarios::lab::adopted_address(a0, a1, a2); } };
use scenarios::lab::completions as _;
const _: () = { fn f(a0: &str, a1: &sim_core::metrics::ObjectIndex) { let _: Vec<String> = scenarios::lab::completions(a0, a1); } };
use scenarios::lab::words as _;
const _: () = { fn f(a0: &sim_core::metrics::ObjectIndex) { let _: Vec<String> = scenarios::lab::words(a0); } };
use scenarios::lab::grammar as _;
const _: () = { fn f() { let _: std::collections::BTreeMap<String, Vec<String>> = scenarios::lab::grammar(); } };
use scenarios::lab::Shell as _;
const _: () = { fn f(a0: &scenarios::lab::Shell) { let _: sim_core::model::ids::HostId = <scenarios::lab::Shell>::host(a0); } };
const _: () = { fn f(a0: &scenarios::lab::Shell) { let _: Option<String> = <scenarios::lab::Shell>::container(a0); } };
const _: () = { fn f(a0: &scenarios::lab::Shell, a1: &str) { let _: bool = <scenarios::lab::Shell>::has_variables_for(a0, a1); } };
const _: () = { fn f(a0: &mut scenarios::lab::Shell, a1: sim_core::model::ids::HostId) { let _: () = <scenarios::lab::Shell>::move_to(a0, a1); } };
const _: () = { fn f(a0: &mut scenarios::lab::Shell, a1: &str, a2: &mut dyn scenarios::lab::Workbench, a3: &stacks::Client<'_>) { let _: Vec<sim_core::model::setup::Exchange> = <scenarios::lab::Shell>::enter(a0, a1, a2, a3); } };
const _: () = { fn f(a0: sim_core::model::ids::HostId, a1: &str, a2: &[String], a3: scenarios::lab::Overrides, a4: &mut dyn scenarios::lab::Workbench) { let _: sim_core::model::setup::Exchange = <scenarios::lab::Shell>::exec(a0, a1, a2, a3, a4); } };
implements!(scenarios::lab::Shell: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default);
use scenarios::lab::is_incomplete as _;
const _: () = { fn f(a0: &str) { let _: bool = scenarios::lab::is_incomplete(a0); } };
use scenarios::lab::Overrides as _;
const _: () = { fn f(v: &scenarios::lab::Overrides) { let scenarios::lab::Overrides { variables: f0, user: f1, folder: f2 } = v; let _: &Vec<String> = f0; let _: &String = f1; let _: &String = f2; } };
implements!(scenarios::lab::Overrides: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default);
use scenarios::lab::interprets as _;
const _: () = { fn f(a0: &str, a1: &[String], a2: bool) { let _: bool = scenarios::lab::interprets(a0, a1, a2); } };
use scenarios::lab::writing as _;
const _: () = { fn f(a0: &str, a1: &str) { let _: String = scenarios::lab::writing(a0, a1); } };
use scenarios::lab::is_page as _;
const _: () = { fn f(a0: &str) { let _: bool = scenarios::lab::is_page(a0); } };
use scenarios::lab::PLAYGROUND_NAME as _;
const _: () = { fn f() { let _: &str = scenarios::lab::PLAYGROUND_NAME; } };
use scenarios::lab::PLAYGROUND as _;
const _: () = { fn f() { let _: &str = scenarios::lab::PLAYGROUND; } };
use scenarios::lab::transcript as _;
const _: () = { fn f(a0: &scenarios::Scenario) { let _: &[sim_core::model::setup::Exchange] = scenarios::lab::transcript(a0); } };
use scenarios::lab::translate as _;
const _: () = { fn f(a0: &mut scenarios::Scenario, a1: reports::locale::Locale) { let _: () = scenarios::lab::translate(a0, a1); } };
use scenarios::lab::Lab as _;
const _: () = { fn f(a0: &mut scenarios::lab::Lab, a1: reports::locale::Locale) { let _: () = <scenarios::lab::Lab>::use_language(a0, a1); } };
const _: () = { fn f(a0: &mut scenarios::lab::Lab) { let _: () = <scenarios::lab::Lab>::hide_past(a0); } };
const _: () = { fn f(a0: &mut scenarios::lab::Lab, a1: u64, a2: &str) { let _: bool = <scenarios::lab::Lab>::enter_within(a0, a1, a2); } };
const _: () = { fn f(a0: &scenarios::lab::Lab) { let _: sim_core::kernel::time::SimTime = <scenarios::lab::Lab>::end_of_scenario(a0); } };
const _: () = { fn f(a0: &mut scenarios::lab::Lab, a1: sim_core::kernel::time::SimTime) { let _: () = <scenarios::lab::Lab>::advance_to(a0, a1); } };
const _: () = { fn f(a0: &mut scenarios::lab::Lab, a1: &str, a2: &stacks::Client<'_>) { let _: Vec<sim_core::model::setup::Exchange> = <scenarios::lab::Lab>::enter(a0, a1, a2); } };
const _: () = { fn f(a0: &scenarios::lab::Lab) { let _: String = <scenarios::lab::Lab>::prompt(a0); } };
const _: () = { fn f(a0: &scenarios::lab::Lab) { let _: bool = <scenarios::lab::Lab>::has_ended(a0); } };
const _: () = { fn f(a0: &scenarios::lab::Lab) { let _: &scenarios::cluster::Cluster = <scenarios::lab::Lab>::cluster(a0); } };
const _: () = { fn f(a0: &scenarios::lab::Lab) { let _: bool = <scenarios::lab::Lab>::has_read_files(a0); } };
const _: () = { fn f(a0: &scenarios::lab::Lab) { let _: std::result::Result<String, scenarios::ScenarioErrors> = <scenarios::lab::Lab>::scenario(a0); } };
const _: () = { fn f(a0: &str, a1: &str, a2: &scenarios::ScenarioOptions, a3: &stacks::Client<'_>) { let _: std::result::Result<scenarios::lab::Lab, scenarios::ScenarioErrors> = <scenarios::lab::Lab>::new(a0, a1, a2, a3); } };
implements!(scenarios::lab::Lab: Send + Unpin + Clone);
use scenarios::lessons as _;
use scenarios::lessons::wrapped as _;
use scenarios::lessons::Language as _;
const _: () = { fn f(v: &scenarios::lessons::Language) { match v {
    scenarios::lessons::Language::English {  } => {  }
    scenarios::lessons::Language::Korean {  } => {  }
} } };
implements!(scenarios::lessons::Language: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq);
use scenarios::lessons::Lesson as _;
const _: () = { fn f(v: &scenarios::lessons::Lesson) { let scenarios::lessons::Lesson { title: f0, scenario: f1, proof: f2, shows: f3, question: f4, answers: f5, reasons: f6 } = v; let _: &String = f0; let _: &String = f1; let _: &String = f2; let _: &(u64, u64) = f3; let _: &String = f4; let _: &Vec<(String, bool)> = f5; let _: &Vec<String> = f6; } };
implements!(scenarios::lessons::Lesson: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use scenarios::lessons::all as _;
const _: () = { fn f(a0: scenarios::lessons::Language) { let _: Vec<scenarios::lessons::Lesson> = scenarios::lessons::all(a0); } };
use scenarios::library as _;
use scenarios::library::TOPICS as _;
const _: () = { fn f() { let _: &[scenarios::library::Topic] = scenarios::library::TOPICS; } };
use scenarios::library::Topic as _;
const _: () = { fn f(v: &scenarios::library::Topic) { let scenarios::library::Topic { title: f0, scenarios: f1, .. } = v; let _: &&'static str = f0; let _: &&'static [&'static str] = f1; } };
implements!(scenarios::library::Topic: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use scenarios::library::names as _;
const _: () = { fn f() { let _: _ = scenarios::library::names(); } };
use scenarios::library::text as _;
const _: () = { fn f(a0: &str) { let _: Option<&'static str> = scenarios::library::text(a0); } };
use scenarios::library::about as _;
const _: () = { fn f(a0: &str) { let _: Option<String> = scenarios::library::about(a0); } };
use scenarios::library::help as _;
const _: () = { fn f(a0: &str) { let _: String = scenarios::library::help(a0); } };
use scenarios::reporting as _;
use scenarios::reporting::describe as _;
const _: () = { fn f(a0: &scenarios::Scenario, a1: &str) { let _: reports::ScenarioInfo = scenarios::reporting::describe(a0, a1); } };
use scenarios::reporting::finished_run as _;
const _: () = { fn f<'a>(a0: &'a reports::ScenarioInfo, a1: &'a scenarios::runner::RunOutcome, a2: &'a [reports::ExpectationResult]) { let _: reports::Run<'a> = scenarios::reporting::finished_run(a0, a1, a2); } };
use scenarios::reporting::expectations as _;
const _: () = { fn f(a0: &scenarios::runner::RunOutcome) { let _: Vec<reports::ExpectationResult> = scenarios::reporting::expectations(a0); } };
use scenarios::runner as _;
use scenarios::runner::Alike as _;
const _: () = { fn f(a0: &scenarios::runner::Alike<'_>, a1: u64, a2: &mut dyn FnMut(usize, &scenarios::runner::RunOutcome)) { let _: () = <scenarios::runner::Alike<'_>>::run(a0, a1, a2); } };
const _: () = { fn f(a0: &scenarios::runner::Alike<'_>, a1: u64, a2: &mut dyn FnMut(usize, &scenarios::runner::RunOutcome)) { let _: () = <scenarios::runner::Alike<'_>>::run_without_state_hashes(a0, a1, a2); } };
const _: () = { trait Has<'x, 'a>: Send {} impl<'x, 'a> Has<'x, 'a> for scenarios::runner::Alike<'a> {} };
const _: () = { trait Has<'x, 'a>: Sync {} impl<'x, 'a> Has<'x, 'a> for scenarios::runner::Alike<'a> {} };
const _: () = { trait Has<'x, 'a>: Unpin {} impl<'x, 'a> Has<'x, 'a> for scenarios::runner::Alike<'a> {} };
const _: () = { trait Has<'x, 'a>: std::panic::UnwindSafe {} impl<'x, 'a> Has<'x, 'a> for scenarios::runner::Alike<'a> {} };
const _: () = { trait Has<'x, 'a>: std::panic::RefUnwindSafe {} impl<'x, 'a> Has<'x, 'a> for scenarios::runner::Alike<'a> {} };
const _: () = { trait Has<'x, 'a>: Clone {} impl<'x, 'a> Has<'x, 'a> for scenarios::runner::Alike<'a> {} };
const _: () = { trait Has<'x, 'a>: std::fmt::Debug {} impl<'x, 'a> Has<'x, 'a> for scenarios::runner::Alike<'a> {} };
use scenarios::runner::families as _;
const _: () = { fn f(a0: &[scenarios::Scenario]) { let _: Vec<scenarios::runner::Alike<'_>> = scenarios::runner::families(a0); } };
use scenarios::runner::Judgement as _;
const _: () = { fn f(v: &scenarios::runner::Judgement) { let scenarios::runner::Judgement { at: f0, expected: f1, seen: f2, because: f3, verdict: f4 } = v; let _: &scenarios::Location = f0; let _: &String = f1; let _: &String = f2; let _: &Option<String> = f3; let _: &scenarios::runner::Verdict = f4; } };
implements!(scenarios::runner::Judgement: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use scenarios::runner::Verdict as _;
const _: () = { fn f(v: &scenarios::runner::Verdict) { match v {
    scenarios::runner::Verdict::Passed {  } => {  }
    scenarios::runner::Verdict::Failed {  } => {  }
    scenarios::runner::Verdict::NotReached {  } => {  }
} } };
implements!(scenarios::runner::Verdict: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use scenarios::runner::ALL_FACTS_MAX as _;
const _: () = { fn f() { let _: usize = scenarios::runner::ALL_FACTS_MAX; } };
use scenarios::runner::RunOptions as _;
const _: () = { fn f(v: &scenarios::runner::RunOptions) { let scenarios::runner::RunOptions { keep: f0, check: f1, explain: f2, hash_every_second: f3 } = v; let _: &sim_core::record::Keep = f0; let _: &bool = f1; let _: &Option<sim_core::model::explanation::ExplainRequest> = f2; let _: &bool = f3; } };
implements!(scenarios::runner::RunOptions: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default);
use scenarios::runner::RunObserver as _;
impl scenarios::runner::RunObserver for Own {
    fn fact(self: &mut Self, _: &sim_core::model::fact::FactRecord, _: &sim_core::metrics::ObjectIndex) -> () { loop {} }
    fn extended_fact(self: &mut Self, _: &sim_core::model::fact::ExtendedRecord, _: &sim_core::metrics::ObjectIndex) -> () { loop {} }
    fn instant_over(self: &mut Self, _: sim_core::kernel::time::SimTime, _: sim_core::View<'_>) -> () { loop {} }
    fn reached(self: &mut Self, _: sim_core::kernel::time::SimTime) -> () { loop {} }
    fn needs_capture(self: &Self) -> bool { loop {} }
    fn omits_repetitions_from(self: &Self) -> Option<usize> { loop {} }
}
use scenarios::runner::NoRunObserver as _;
const _: () = { fn f(v: &scenarios::runner::NoRunObserver) { let scenarios::runner::NoRunObserver {  } = v;  } };
implements!(scenarios::runner::NoRunObserver: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default + scenarios::runner::RunObserver);
use scenarios::runner::RunOutcome as _;
const _: () = { fn f(v: &scenarios::runner::RunOutcome) { let scenarios::runner::RunOutcome { simulation: f0, recording: f1, judgements: f2, state_hashes: f3, command_errors: f4 } = v; let _: &sim_core::run::Simulation = f0; let _: &sim_core::record::Recording = f1; let _: &Vec<scenarios::runner::Judgement> = f2; let _: &Vec<(sim_core::kernel::time::SimTime, u64)> = f3; let _: &Vec<String> = f4; } };
const _: () = { fn f(a0: &scenarios::runner::RunOutcome) { let _: bool = <scenarios::runner::RunOutcome>::passed(a0); } };
implements!(scenarios::runner::RunOutcome: Send + Unpin);
use scenarios::runner::run as _;
const _: () = { fn f(a0: &scenarios::Scenario, a1: scenarios::runner::RunOptions, a2: &mut dyn scenarios::runner::RunObserver) { let _: scenarios::runner::RunOutcome = scenarios::runner::run(a0, a1, a2); } };
use scenarios::runner::run_in as _;
const _: () = { fn f(a0: &scenarios::Scenario, a1: scenarios::runner::RunOptions, a2: &mut dyn scenarios::runner::RunObserver, a3: reports::locale::Locale) { let _: scenarios::runner::RunOutcome = scenarios::runner::run_in(a0, a1, a2, a3); } };
use scenarios::runner::run_for_story as _;
const _: () = { fn f(a0: &scenarios::Scenario, a1: scenarios::runner::RunOptions, a2: &mut dyn scenarios::runner::RunObserver) { let _: scenarios::runner::RunOutcome = scenarios::runner::run_for_story(a0, a1, a2); } };
use scenarios::runner::NoSpectator as _;
use scenarios::runner::Spectator as _;
use scenarios::runner::Outcome as _;
const _: () = { fn f(v: &scenarios::runner::Outcome) { let _: &(scenarios::runner::RunOutcome) = v; } };
use scenarios::ties as _;
use scenarios::ties::Scope as _;
const _: () = { fn f(v: &scenarios::ties::Scope) { match v {
    scenarios::ties::Scope::Run {  } => {  }
    scenarios::ties::Scope::Expectations {  } => {  }
    scenarios::ties::Scope::Subject { 0: f0 } => { let _: &sim_core::model::fact::Subject = f0; } _ => {}
} } };
implements!(scenarios::ties::Scope: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use scenarios::ties::TieCheck as _;
const _: () = { fn f<'a>(a0: &'a scenarios::Scenario, a1: &scenarios::runner::RunOutcome, a2: scenarios::ties::Scope) { let _: scenarios::ties::TieCheck<'a> = <scenarios::ties::TieCheck<'a>>::new(a0, a1, a2); } };
const _: () = { fn f<'a>(a0: &scenarios::ties::TieCheck<'a>) { let _: &[u64] = <scenarios::ties::TieCheck<'a>>::tie_seeds(a0); } };
const _: () = { fn f<'a>(a0: &scenarios::ties::TieCheck<'a>, a1: u64) { let _: Option<scenarios::ties::Draw> = <scenarios::ties::TieCheck<'a>>::draw(a0, a1); } };
const _: () = { fn f<'a>(a0: &scenarios::ties::TieCheck<'a>, a1: &[scenarios::ties::Draw]) { let _: bool = <scenarios::ties::TieCheck<'a>>::is_shown_by(a0, a1); } };
const _: () = { fn f<'a>(a0: scenarios::ties::TieCheck<'a>, a1: Vec<scenarios::ties::Draw>) { let _: scenarios::ties::TieEffects = <scenarios::ties::TieCheck<'a>>::effects(a0, a1); } };
const _: () = { trait Has<'x, 'a>: Send {} impl<'x, 'a> Has<'x, 'a> for scenarios::ties::TieCheck<'a> {} };
const _: () = { trait Has<'x, 'a>: Sync {} impl<'x, 'a> Has<'x, 'a> for scenarios::ties::TieCheck<'a> {} };
const _: () = { trait Has<'x, 'a>: Unpin {} impl<'x, 'a> Has<'x, 'a> for scenarios::ties::TieCheck<'a> {} };
const _: () = { trait Has<'x, 'a>: std::panic::UnwindSafe {} impl<'x, 'a> Has<'x, 'a> for scenarios::ties::TieCheck<'a> {} };
const _: () = { trait Has<'x, 'a>: std::panic::RefUnwindSafe {} impl<'x, 'a> Has<'x, 'a> for scenarios::ties::TieCheck<'a> {} };
const _: () = { trait Has<'x, 'a>: std::fmt::Debug {} impl<'x, 'a> Has<'x, 'a> for scenarios::ties::TieCheck<'a> {} };
use scenarios::ties::Draw as _;
implements!(scenarios::ties::Draw: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + std::fmt::Debug);
use scenarios::ties::TieEffects as _;
const _: () = { fn f(a0: &scenarios::ties::TieEffects, a1: &str) { let _: reports::Text = <scenarios::ties::TieEffects>::line(a0, a1); } };
const _: () = { fn f(a0: &scenarios::ties::TieEffects, a1: &str, a2: reports::locale::Locale) { let _: reports::Text = <scenarios::ties::TieEffects>::line_in(a0, a1, a2); } };
const _: () = { fn f(a0: &scenarios::ties::TieEffects) { let _: serde_json::Value = <scenarios::ties::TieEffects>::json(a0); } };
implements!(scenarios::ties::TieEffects: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
use scenarios::zones as _;
use scenarios::zones::labels as _;
const _: () = { fn f(a0: &sim_core::model::setup::Setup) { let _: Vec<&str> = scenarios::zones::labels(a0); } };
use scenarios::zones::hosts as _;
const _: () = { fn f(a0: &sim_core::model::setup::Setup) { let _: std::collections::BTreeMap<String, Vec<String>> = scenarios::zones::hosts(a0); } };
use scenarios::Cluster as _;
use scenarios::api as _;
use scenarios::deploy_of_objects as _;
use scenarios::shell as _;
use scenarios::stack_deploy as _;
use scenarios::suggest as _;
use scenarios::units as _;
use scenarios::CommandProblem as _;
use scenarios::Location as _;
const _: () = { fn f(v: &scenarios::Location) { let scenarios::Location { file: f0, line: f1, column: f2, pointer: f3, excerpt: f4, mark: f5, width: f6, .. } = v; let _: &String = f0; let _: &usize = f1; let _: &usize = f2; let _: &String = f3; let _: &String = f4; let _: &usize = f5; let _: &usize = f6; } };
implements!(scenarios::Location: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
use scenarios::NameKind as _;
const _: () = { fn f(v: &scenarios::NameKind) { match v {
    scenarios::NameKind::Host {  } => {  }
    scenarios::NameKind::Zone {  } => {  }
    scenarios::NameKind::Place {  } => {  }
    scenarios::NameKind::Service {  } => {  }
    scenarios::NameKind::Command {  } => {  }
    scenarios::NameKind::Parameter {  } => {  }
    scenarios::NameKind::Traffic {  } => {  }
} } };
implements!(scenarios::NameKind: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use scenarios::Problem as _;
const _: () = { fn f(v: &scenarios::Problem) { match v {
    scenarios::Problem::Empty {  } => {  }
    scenarios::Problem::TooLarge { bytes: f0 } => { let _: &usize = f0; }
    scenarios::Problem::NotText {  } => {  }
    scenarios::Problem::Syntax { 0: f0 } => { let _: &String = f0; }
    scenarios::Problem::TooComplex { 0: f0 } => { let _: &String = f0; }
    scenarios::Problem::UnknownKey { 0: f0 } => { let _: &String = f0; }
    scenarios::Problem::DuplicateKey { 0: f0 } => { let _: &String = f0; }
    scenarios::Problem::MissingKey { 0: f0 } => { let _: &&'static str = f0; }
    scenarios::Problem::KeyNotAllowed { key: f0, reason: f1 } => { let _: &String = f0; let _: &&'static str = f1; }
    scenarios::Problem::NotExactlyOne { of: f0, found: f1 } => { let _: &std::borrow::Cow<'static, str> = f0; let _: &Vec<String> = f1; }
    scenarios::Problem::WrongShape { expected: f0 } => { let _: &String = f0; }
    scenarios::Problem::Invalid { what: f0, text: f1 } => { let _: &&'static str = f0; let _: &String = f1; }
    scenarios::Problem::Unit { 0: f0 } => { let _: &docker_commands::units::UnitError = f0; }
    scenarios::Problem::OutOfRange { what: f0, text: f1, max: f2 } => { let _: &&'static str = f0; let _: &String = f1; let _: &u64 = f2; }
    scenarios::Problem::UnknownName { kind: f0, name: f1 } => { let _: &scenarios::NameKind = f0; let _: &String = f1; }
    scenarios::Problem::DuplicateName { kind: f0, name: f1 } => { let _: &scenarios::NameKind = f0; let _: &String = f1; }
    scenarios::Problem::Placeholder {  } => {  }
    scenarios::Problem::OutOfOrder { after: f0 } => { let _: &String = f0; }
    scenarios::Problem::AfterEnd { until: f0 } => { let _: &String = f0; }
    scenarios::Problem::EmptyInterval {  } => {  }
    scenarios::Problem::Contradiction { 0: f0 } => { let _: &&'static str = f0; }
    scenarios::Problem::Refused { 0: f0 } => { let _: &String = f0; }
    scenarios::Problem::Command { 0: f0 } => { let _: &docker_commands::CommandProblem = f0; }
} } };
implements!(scenarios::Problem: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + std::fmt::Display);
use scenarios::ScenarioError as _;
const _: () = { fn f(v: &scenarios::ScenarioError) { let scenarios::ScenarioError { at: f0, problem: f1, help: f2 } = v; let _: &scenarios::Location = f0; let _: &scenarios::Problem = f1; let _: &String = f2; } };
implements!(scenarios::ScenarioError: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
implements!(scenarios::ScenarioErrors: From<scenarios::ScenarioError>);
implements!(scenarios::ScenarioError: std::error::Error + std::fmt::Display);
use scenarios::ScenarioErrors as _;
const _: () = { fn f(a0: Vec<scenarios::ScenarioError>) { let _: scenarios::ScenarioErrors = <scenarios::ScenarioErrors>::new(a0); } };
const _: () = { fn f(a0: &scenarios::ScenarioErrors) { let _: _ = <scenarios::ScenarioErrors>::iter(a0); } };
const _: () = { fn f(a0: scenarios::ScenarioErrors, a1: &str) { let _: scenarios::ScenarioErrors = <scenarios::ScenarioErrors>::typed_with(a0, a1); } };
const _: () = { fn f(a0: scenarios::ScenarioErrors, a1: &[(String, String)]) { let _: scenarios::ScenarioErrors = <scenarios::ScenarioErrors>::caused_by(a0, a1); } };
const _: () = { fn f(a0: &scenarios::ScenarioErrors, a1: &reports::Text) { let _: reports::Text = <scenarios::ScenarioErrors>::to_text(a0, a1); } };
implements!(scenarios::ScenarioErrors: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + From<scenarios::ScenarioError> + std::error::Error + std::fmt::Display);
use scenarios::Bounds as _;
const _: () = { fn f(v: &scenarios::Bounds) { let scenarios::Bounds { min: f0, max: f1 } = v; let _: &u64 = f0; let _: &u64 = f1; } };
const _: () = { fn f(a0: u64) { let _: scenarios::Bounds = <scenarios::Bounds>::exactly(a0); } };
const _: () = { fn f(a0: scenarios::Bounds, a1: u64) { let _: bool = <scenarios::Bounds>::contain(a0, a1); } };
implements!(scenarios::Bounds: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + std::fmt::Display);
use scenarios::ClusterCondition as _;
const _: () = { fn f(v: &scenarios::ClusterCondition) { match v {
    scenarios::ClusterCondition::Leader { 0: f0 } => { let _: &Vec<sim_core::model::ids::HostId> = f0; }
    scenarios::ClusterCondition::Ready { 0: f0 } => { let _: &scenarios::Bounds = f0; }
} } };
implements!(scenarios::ClusterCondition: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use scenarios::CommandOutcome as _;
const _: () = { fn f(v: &scenarios::CommandOutcome) { match v {
    scenarios::CommandOutcome::Succeeds {  } => {  }
    scenarios::CommandOutcome::Fails { 0: f0 } => { let _: &String = f0; }
    scenarios::CommandOutcome::Prints { 0: f0 } => { let _: &Vec<String> = f0; }
    scenarios::CommandOutcome::Waits {  } => {  }
} } };
implements!(scenarios::CommandOutcome: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use scenarios::DataCondition as _;
const _: () = { fn f(v: &scenarios::DataCondition) { match v {
    scenarios::DataCondition::Kept {  } => {  }
    scenarios::DataCondition::Lost {  } => {  }
    scenarios::DataCondition::Empty {  } => {  }
    scenarios::DataCondition::Older {  } => {  }
    scenarios::DataCondition::Damaged {  } => {  } _ => {}
} } };
const _: () = { fn f(a0: scenarios::DataCondition) { let _: &'static str = <scenarios::DataCondition>::word(a0); } };
implements!(scenarios::DataCondition: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use scenarios::ExpectationSubject as _;
const _: () = { fn f(v: &scenarios::ExpectationSubject) { match v {
    scenarios::ExpectationSubject::Service { name: f0, conditions: f1 } => { let _: &String = f0; let _: &Vec<scenarios::ServiceCondition> = f1; }
    scenarios::ExpectationSubject::Node { host: f0, number: f1, conditions: f2 } => { let _: &sim_core::model::ids::HostId = f0; let _: &Option<u32> = f1; let _: &Vec<scenarios::NodeCondition> = f2; }
    scenarios::ExpectationSubject::Task { task: f0, conditions: f1 } => { let _: &scenarios::TaskName = f0; let _: &Vec<scenarios::TaskCondition> = f1; }
    scenarios::ExpectationSubject::Cluster { conditions: f0 } => { let _: &Vec<scenarios::ClusterCondition> = f0; }
    scenarios::ExpectationSubject::Traffic { traffic: f0, name: f1, over: f2, conditions: f3 } => { let _: &sim_core::model::ids::TrafficId = f0; let _: &String = f1; let _: &Option<(sim_core::kernel::time::SimTime, sim_core::kernel::time::SimTime)> = f2; let _: &Vec<scenarios::TrafficCondition> = f3; }
    scenarios::ExpectationSubject::Command { name: f0, commands: f1, outcome: f2 } => { let _: &String = f0; let _: &Vec<sim_core::model::fact::CommandId> = f1; let _: &scenarios::CommandOutcome = f2; }
} } };
implements!(scenarios::ExpectationSubject: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use scenarios::ExtendedCondition as _;
const _: () = { fn f(v: &scenarios::ExtendedCondition) { match v {
    scenarios::ExtendedCondition::Alive { 0: f0 } => { let _: &scenarios::Bounds = f0; }
    scenarios::ExtendedCondition::Late { 0: f0 } => { let _: &scenarios::Bounds = f0; }
    scenarios::ExtendedCondition::Data { 0: f0 } => { let _: &scenarios::DataCondition = f0; } _ => {}
} } };
implements!(scenarios::ExtendedCondition: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use scenarios::ManagerCondition as _;
const _: () = { fn f(v: &scenarios::ManagerCondition) { match v {
    scenarios::ManagerCondition::Leader {  } => {  }
    scenarios::ManagerCondition::Reachable {  } => {  }
    scenarios::ManagerCondition::Unreachable {  } => {  }
} } };
implements!(scenarios::ManagerCondition: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use scenarios::NodeCondition as _;
const _: () = { fn f(v: &scenarios::NodeCondition) { match v {
    scenarios::NodeCondition::Status { 0: f0 } => { let _: &Option<sim_core::model::node::NodeState> = f0; }
    scenarios::NodeCondition::Availability { 0: f0 } => { let _: &sim_core::model::node::Availability = f0; }
    scenarios::NodeCondition::Manager { 0: f0 } => { let _: &Option<scenarios::ManagerCondition> = f0; }
    scenarios::NodeCondition::Running { 0: f0 } => { let _: &scenarios::Bounds = f0; }
} } };
implements!(scenarios::NodeCondition: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use scenarios::Replica as _;
const _: () = { fn f(v: &scenarios::Replica) { match v {
    scenarios::Replica::Slot { 0: f0 } => { let _: &u32 = f0; }
    scenarios::Replica::Host { 0: f0 } => { let _: &sim_core::model::ids::HostId = f0; }
} } };
implements!(scenarios::Replica: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use scenarios::RequestCount as _;
const _: () = { fn f(v: &scenarios::RequestCount) { match v {
    scenarios::RequestCount::Sent {  } => {  }
    scenarios::RequestCount::Answered {  } => {  }
    scenarios::RequestCount::Failed {  } => {  }
    scenarios::RequestCount::FailedBy { 0: f0 } => { let _: &sim_core::model::failure::FailureCause = f0; }
    scenarios::RequestCount::Retries {  } => {  }
    scenarios::RequestCount::Tasks {  } => {  }
} } };
const _: () = { fn f(a0: scenarios::RequestCount) { let _: &'static str = <scenarios::RequestCount>::key(a0); } };
implements!(scenarios::RequestCount: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use scenarios::ServiceCondition as _;
const _: () = { fn f(v: &scenarios::ServiceCondition) { match v {
    scenarios::ServiceCondition::Running { 0: f0 } => { let _: &scenarios::Bounds = f0; }
    scenarios::ServiceCondition::Completed { 0: f0 } => { let _: &scenarios::Bounds = f0; }
    scenarios::ServiceCondition::Replicas { running: f0, desired: f1 } => { let _: &u64 = f0; let _: &u64 = f1; }
    scenarios::ServiceCondition::Pending { 0: f0 } => { let _: &scenarios::Bounds = f0; }
    scenarios::ServiceCondition::Tasks { 0: f0 } => { let _: &scenarios::Bounds = f0; }
    scenarios::ServiceCondition::Update { 0: f0 } => { let _: &Option<sim_core::model::service::UpdateState> = f0; }
} } };
implements!(scenarios::ServiceCondition: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use scenarios::TaskCondition as _;
const _: () = { fn f(v: &scenarios::TaskCondition) { match v {
    scenarios::TaskCondition::State { 0: f0 } => { let _: &sim_core::model::task::TaskState = f0; }
    scenarios::TaskCondition::Desired { 0: f0 } => { let _: &sim_core::model::task::TaskState = f0; }
    scenarios::TaskCondition::Node { 0: f0 } => { let _: &Vec<sim_core::model::ids::HostId> = f0; }
    scenarios::TaskCondition::Error { 0: f0 } => { let _: &String = f0; }
} } };
implements!(scenarios::TaskCondition: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use scenarios::TaskName as _;
const _: () = { fn f(v: &scenarios::TaskName) { let scenarios::TaskName { service: f0, replica: f1 } = v; let _: &String = f0; let _: &scenarios::Replica = f1; } };
implements!(scenarios::TaskName: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use scenarios::TrafficCondition as _;
const _: () = { fn f(v: &scenarios::TrafficCondition) { match v {
    scenarios::TrafficCondition::Count { 0: f0, 1: f1 } => { let _: &scenarios::RequestCount = f0; let _: &scenarios::Bounds = f1; }
    scenarios::TrafficCondition::Latency { percent: f0, min: f1, max: f2 } => { let _: &u8 = f0; let _: &sim_core::kernel::time::SimDuration = f1; let _: &sim_core::kernel::time::SimDuration = f2; }
} } };
implements!(scenarios::TrafficCondition: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use scenarios::When as _;
const _: () = { fn f(v: &scenarios::When) { match v {
    scenarios::When::At { 0: f0 } => { let _: &sim_core::kernel::time::SimTime = f0; }
    scenarios::When::By { 0: f0 } => { let _: &sim_core::kernel::time::SimTime = f0; }
    scenarios::When::Between { 0: f0, 1: f1 } => { let _: &sim_core::kernel::time::SimTime = f0; let _: &sim_core::kernel::time::SimTime = f1; }
    scenarios::When::Always { 0: f0, 1: f1 } => { let _: &sim_core::kernel::time::SimTime = f0; let _: &sim_core::kernel::time::SimTime = f1; }
    scenarios::When::Never { 0: f0, 1: f1 } => { let _: &sim_core::kernel::time::SimTime = f0; let _: &sim_core::kernel::time::SimTime = f1; }
    scenarios::When::Sometimes { 0: f0, 1: f1 } => { let _: &sim_core::kernel::time::SimTime = f0; let _: &sim_core::kernel::time::SimTime = f1; }
    scenarios::When::Over { 0: f0, 1: f1 } => { let _: &sim_core::kernel::time::SimTime = f0; let _: &sim_core::kernel::time::SimTime = f1; }
    scenarios::When::AtEnd {  } => {  }
} } };
const _: () = { fn f(a0: scenarios::When) { let _: Option<sim_core::kernel::time::SimTime> = <scenarios::When>::last(a0); } };
implements!(scenarios::When: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + std::fmt::Display);
use scenarios::NoSuchTask as _;
const _: () = { fn f(v: &scenarios::NoSuchTask) { let scenarios::NoSuchTask { problem: f0, help: f1 } = v; let _: &String = f0; let _: &String = f1; } };
implements!(scenarios::NoSuchTask: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use scenarios::BYTES_MAX as _;
const _: () = { fn f() { let _: usize = scenarios::BYTES_MAX; } };
use scenarios::is_stack_file as _;
const _: () = { fn f(a0: &[u8]) { let _: bool = scenarios::is_stack_file(a0); } };
use scenarios::keys as _;
const _: () = { fn f(a0: &[u8]) { let _: Option<Vec<String>> = scenarios::keys(a0); } };
use scenarios::text_of as _;
const _: () = { fn f(a0: &[u8], a1: &str) { let _: std::result::Result<String, scenarios::ScenarioErrors> = scenarios::text_of(a0, a1); } };
use scenarios::Expectation as _;
const _: () = { fn f(v: &scenarios::Expectation) { let scenarios::Expectation { when: f0, subject: f1, because: f2, at: f3 } = v; let _: &scenarios::When = f0; let _: &scenarios::ExpectationSubject = f1; let _: &Option<String> = f2; let _: &scenarios::Location = f3; } };
const _: () = { fn f(a0: &scenarios::Expectation) { let _: &[scenarios::ExtendedCondition] = <scenarios::Expectation>::extended_conditions(a0); } };
implements!(scenarios::Expectation: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use scenarios::Scenario as _;
const _: () = { fn f(v: &scenarios::Scenario) { let scenarios::Scenario { name: f0, about: f1, seed: f2, parameters: f3, setup: f4, expectations: f5, command_names: f6, is_unchanged: f7, is_cut_short: f8 } = v; let _: &String = f0; let _: &String = f1; let _: &u64 = f2; let _: &std::collections::BTreeMap<String, String> = f3; let _: &sim_core::model::setup::Setup = f4; let _: &Vec<scenarios::Expectation> = f5; let _: &std::collections::BTreeMap<String, Vec<sim_core::model::fact::CommandId>> = f6; let _: &bool = f7; let _: &bool = f8; } };
const _: () = { fn f(a0: &scenarios::Scenario, a1: &str) { let _: std::result::Result<sim_core::model::explanation::ExplainRequest, scenarios::NoSuchTask> = <scenarios::Scenario>::explain_wish(a0, a1); } };
const _: () = { fn f(a0: &scenarios::Scenario, a1: &str) { let _: std::result::Result<sim_core::model::explanation::ExplainRequest, scenarios::NoSuchTask> = <scenarios::Scenario>::explain_request(a0, a1); } };
const _: () = { fn f(a0: &str, a1: &str, a2: &scenarios::ScenarioOptions) { let _: std::result::Result<scenarios::Scenario, scenarios::ScenarioErrors> = <scenarios::Scenario>::parse(a0, a1, a2); } };
const _: () = { fn f(a0: &str, a1: &str, a2: &scenarios::ScenarioOptions, a3: &stacks::Client<'_>) { let _: std::result::Result<scenarios::Scenario, scenarios::ScenarioErrors> = <scenarios::Scenario>::parse_beside(a0, a1, a2, a3); } };
const _: () = { fn f(a0: &[u8], a1: &str, a2: &scenarios::ScenarioOptions) { let _: std::result::Result<scenarios::Scenario, scenarios::ScenarioErrors> = <scenarios::Scenario>::parse_bytes(a0, a1, a2); } };
const _: () = { fn f(a0: &[u8], a1: &str, a2: &scenarios::ScenarioOptions, a3: &stacks::Client<'_>) { let _: std::result::Result<scenarios::Scenario, scenarios::ScenarioErrors> = <scenarios::Scenario>::parse_bytes_beside(a0, a1, a2, a3); } };
implements!(scenarios::Scenario: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
use scenarios::ScenarioOptions as _;
const _: () = { fn f(v: &scenarios::ScenarioOptions) { let scenarios::ScenarioOptions { seed: f0, sets: f1, until: f2 } = v; let _: &Option<u64> = f0; let _: &Vec<(String, String)> = f1; let _: &Option<sim_core::kernel::time::SimTime> = f2; } };
implements!(scenarios::ScenarioOptions: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
use scenarios::json_schema as _;
const _: () = { fn f() { let _: serde_json::Value = scenarios::json_schema(); } };
use scenarios::limits as _;
use scenarios::tables as _;
use scenarios::key as _;
use scenarios::Outcome as _;
const _: () = { fn f(v: &scenarios::Outcome) { let _: &(scenarios::CommandOutcome) = v; } };
use scenarios::Subject as _;
const _: () = { fn f(v: &scenarios::Subject) { let _: &(scenarios::ExpectationSubject) = v; } };
use scenarios::ManagerStatus as _;
const _: () = { fn f(v: &scenarios::ManagerStatus) { let _: &(scenarios::ManagerCondition) = v; } };
