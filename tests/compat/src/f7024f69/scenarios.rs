//! The public items that this release adds to `scenarios`. Written by `pin_api.py`; never change it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)] struct Own;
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
use scenarios::advice::keeps_data as _;
const _: () = { fn f(a0: &sim_core::model::setup::Setup, a1: &sim_core::model::spec::ServiceSpec) { let _: bool = scenarios::advice::keeps_data(a0, a1); } };
use scenarios::advice::DataRisk as _;
const _: () = { fn f(v: &scenarios::advice::DataRisk) { match v {
    scenarios::advice::DataRisk::None {  } => {  }
    scenarios::advice::DataRisk::Colocation {  } => {  }
    scenarios::advice::DataRisk::Concurrency {  } => {  }
    scenarios::advice::DataRisk::Downgrade {  } => {  } _ => {}
} } };
implements!(scenarios::advice::DataRisk: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use scenarios::advice::RULES as _;
const _: () = { fn f() { let _: &[scenarios::advice::Rule] = scenarios::advice::RULES; } };
use scenarios::advice::Rule as _;
const _: () = { fn f(v: &scenarios::advice::Rule) { let scenarios::advice::Rule { name: f0, explanation: f1, options: f2, data_risk: f3, prevents: f4, symptom: f5, .. } = v; let _: &&'static str = f0; let _: &&'static str = f1; let _: &&'static [scenarios::advice::ServiceOption] = f2; let _: &scenarios::advice::DataRisk = f3; let _: &&'static [sim_core::model::failure::Failure] = f4; let _: &Option<scenarios::advice::Symptom> = f5; } };
const _: () = { fn f(a0: &scenarios::advice::Rule, a1: &mut scenarios::advice::Draft) { let _: Option<scenarios::advice::Change> = <scenarios::advice::Rule>::apply(a0, a1); } };
implements!(scenarios::advice::Rule: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + std::fmt::Debug);
use scenarios::advice::Symptom as _;
const _: () = { fn f(v: &scenarios::advice::Symptom) { match v {
    scenarios::advice::Symptom::Outage {  } => {  }
    scenarios::advice::Symptom::Unschedulable {  } => {  }
    scenarios::advice::Symptom::BadRelease {  } => {  } _ => {}
} } };
implements!(scenarios::advice::Symptom: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
const _: () = { fn f(a0: scenarios::cluster::ClusterBuilder, a1: &str, a2: sim_core::model::setup::Needs) { let _: scenarios::cluster::ClusterBuilder = <scenarios::cluster::ClusterBuilder>::needs(a0, a1, a2); } };
const _: () = { fn f(a0: scenarios::cluster::ClusterBuilder, a1: &str, a2: sim_core::model::setup::MemoryUse) { let _: scenarios::cluster::ClusterBuilder = <scenarios::cluster::ClusterBuilder>::memory(a0, a1, a2); } };
const _: () = { fn f<E: std::fmt::Display>(a0: scenarios::cluster::ClusterBuilder, a1: &str, a2: impl FnMut(&scenarios::cluster::Cluster) -> std::result::Result<(), E> + Clone + Send + Sync + 'static) { let _: scenarios::cluster::ClusterBuilder = <scenarios::cluster::ClusterBuilder>::invariant(a0, a1, a2); } };
const _: () = { fn f(a0: scenarios::cluster::ClusterBuilder, a1: impl Into<sim_core::policy::SharedPolicy>) { let _: scenarios::cluster::ClusterBuilder = <scenarios::cluster::ClusterBuilder>::policy(a0, a1); } };
const _: () = { fn f(a0: scenarios::cluster::ClusterBuilder) { let _: scenarios::cluster::ClusterBuilder = <scenarios::cluster::ClusterBuilder>::explained(a0); } };
implements!(scenarios::cluster::CommandFailure: From<docker_commands::CommandError>);
use scenarios::cluster::Harness as _;
const _: () = { fn f() { let _: scenarios::cluster::Harness = <scenarios::cluster::Harness>::new(); } };
const _: () = { fn f(a0: scenarios::cluster::Harness, a1: impl Into<sim_core::policy::SharedPolicy>) { let _: scenarios::cluster::Harness = <scenarios::cluster::Harness>::policy(a0, a1); } };
const _: () = { fn f<E: std::fmt::Display>(a0: scenarios::cluster::Harness, a1: &str, a2: impl FnMut(&scenarios::cluster::Cluster) -> std::result::Result<(), E> + Clone + Send + Sync + 'static) { let _: scenarios::cluster::Harness = <scenarios::cluster::Harness>::invariant(a0, a1, a2); } };
const _: () = { fn f(a0: scenarios::cluster::Harness) { let _: scenarios::cluster::Harness = <scenarios::cluster::Harness>::checked(a0); } };
const _: () = { fn f(a0: scenarios::cluster::Harness) { let _: scenarios::cluster::Harness = <scenarios::cluster::Harness>::explained(a0); } };
const _: () = { fn f(a0: &scenarios::cluster::Harness, a1: &scenarios::Scenario) { let _: std::result::Result<scenarios::cluster::Cluster, scenarios::cluster::RunFailure> = <scenarios::cluster::Harness>::run(a0, a1); } };
const _: () = { fn f(a0: &scenarios::cluster::Harness, a1: &scenarios::Scenario) { let _: scenarios::cluster::Cluster = <scenarios::cluster::Harness>::start(a0, a1); } };
implements!(scenarios::cluster::Harness: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default);
use scenarios::cluster::RunFailure as _;
const _: () = { fn f(v: &scenarios::cluster::RunFailure) { match v {
    scenarios::cluster::RunFailure::Invariant { 0: f0 } => { let _: &scenarios::cluster::InvariantFailure = f0; }
    scenarios::cluster::RunFailure::Expectations { 0: f0 } => { let _: &Vec<scenarios::runner::Judgement> = f0; } _ => {}
} } };
implements!(scenarios::cluster::RunFailure: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + PartialEq + Eq + std::fmt::Display + std::fmt::Debug + std::error::Error);
use scenarios::cluster::InvariantFailure as _;
const _: () = { fn f(v: &scenarios::cluster::InvariantFailure) { let scenarios::cluster::InvariantFailure { invariant: f0, message: f1, time: f2, seed: f3, causes: f4, .. } = v; let _: &String = f0; let _: &String = f1; let _: &sim_core::kernel::time::SimTime = f2; let _: &u64 = f3; let _: &String = f4; } };
implements!(scenarios::cluster::InvariantFailure: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + PartialEq + Eq + std::fmt::Display + std::fmt::Debug + std::error::Error);
use scenarios::cluster::QueryError as _;
const _: () = { fn f(v: &scenarios::cluster::QueryError) { match v {
    scenarios::cluster::QueryError::UnknownName { kind: f0, name: f1, help: f2, .. } => { let _: &&'static str = f0; let _: &String = f1; let _: &String = f2; }
    scenarios::cluster::QueryError::NoManager {  } => {  }
    scenarios::cluster::QueryError::NoDecision { 0: f0 } => { let _: &String = f0; } _ => {}
} } };
implements!(scenarios::cluster::QueryError: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + std::fmt::Display + std::error::Error);
const _: () = { fn f(a0: &scenarios::cluster::ServiceStatus) { let _: u64 = <scenarios::cluster::ServiceStatus>::alive(a0); } };
const _: () = { fn f(a0: &scenarios::cluster::Cluster, a1: &str, a2: Option<&str>, a3: &stacks::Client<'_>) { let _: std::result::Result<docker_commands::ParsedCommand, scenarios::cluster::CommandFailure> = <scenarios::cluster::Cluster>::parse_extended_beside(a0, a1, a2, a3); } };
const _: () = { fn f(a0: &mut scenarios::cluster::Cluster, a1: Option<sim_core::model::ids::HostId>, a2: &str, a3: docker_commands::ParsedCommand) { let _: sim_core::model::fact::CommandId = <scenarios::cluster::Cluster>::send_parsed(a0, a1, a2, a3); } };
const _: () = { fn f(a0: &scenarios::cluster::Cluster, a1: sim_core::model::fact::CommandId) { let _: &sim_core::model::details::CommandDetails = <scenarios::cluster::Cluster>::command_details(a0, a1); } };
const _: () = { fn f(a0: &scenarios::cluster::Cluster) { let _: &sim_core::model::details::CommandDetails = <scenarios::cluster::Cluster>::last_command_details(a0); } };
const _: () = { fn f(a0: &scenarios::cluster::Cluster, a1: std::net::IpAddr) { let _: Option<sim_core::model::ids::HostId> = <scenarios::cluster::Cluster>::host_at(a0, a1); } };
const _: () = { fn f(a0: &mut scenarios::cluster::Cluster, a1: std::net::Ipv4Addr) { let _: () = <scenarios::cluster::Cluster>::adopt_address(a0, a1); } };
const _: () = { fn f(a0: &mut scenarios::cluster::Cluster, a1: &str) { let _: () = <scenarios::cluster::Cluster>::fill_disk(a0, a1); } };
const _: () = { fn f(a0: &mut scenarios::cluster::Cluster, a1: &str) { let _: () = <scenarios::cluster::Cluster>::free_disk(a0, a1); } };
const _: () = { fn f(a0: &mut scenarios::cluster::Cluster, a1: sim_core::model::extended_fault::ExtendedFault) { let _: () = <scenarios::cluster::Cluster>::inject_extended(a0, a1); } };
const _: () = { fn f(a0: &scenarios::cluster::Cluster, a1: &str) { let _: std::result::Result<Vec<sim_core::model::fault::Fault>, scenarios::ScenarioErrors> = <scenarios::cluster::Cluster>::parse_fault(a0, a1); } };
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
const _: () = { fn f(a0: &scenarios::cluster::Cluster) { let _: std::collections::BTreeMap<&str, scenarios::cluster::ServiceStatus> = <scenarios::cluster::Cluster>::service_statuses(a0); } };
const _: () = { fn f(a0: &scenarios::cluster::Cluster, a1: &str) { let _: std::result::Result<u64, scenarios::cluster::QueryError> = <scenarios::cluster::Cluster>::alive_on(a0, a1); } };
const _: () = { fn f(a0: &mut scenarios::cluster::Cluster) { let _: () = <scenarios::cluster::Cluster>::omit_repetitions(a0); } };
const _: () = { fn f(a0: &mut scenarios::cluster::Cluster, a1: sim_core::kernel::time::SimTime) { let _: () = <scenarios::cluster::Cluster>::forget_before(a0, a1); } };
const _: () = { fn f(a0: &scenarios::cluster::Cluster) { let _: Option<&sim_core::bench::Store> = <scenarios::cluster::Cluster>::store(a0); } };
const _: () = { fn f(a0: &mut scenarios::cluster::Cluster) { let _: () = <scenarios::cluster::Cluster>::keep_engine_events(a0); } };
const _: () = { fn f(a0: &mut scenarios::cluster::Cluster) { let _: () = <scenarios::cluster::Cluster>::start_capture(a0); } };
const _: () = { fn f(v: &scenarios::dump::DumpedNetwork) { let scenarios::dump::DumpedNetwork { id: f0, name: f1, scope: f2, driver: f3, ingress: f4, internal: f5, attachable: f6, labels: f7, options: f8, ipam: f9 } = v; let _: &String = f0; let _: &String = f1; let _: &String = f2; let _: &String = f3; let _: &bool = f4; let _: &bool = f5; let _: &bool = f6; let _: &docker_api::Pairs = f7; let _: &docker_api::Pairs = f8; let _: &stacks::api::Ipam = f9; } };
implements!(docker_api::Network: From<scenarios::dump::DumpedNetwork>);
implements!(scenarios::dump::DumpedNetwork: From<docker_api::Network> + serde::Serialize);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> {} impl<'x, 'de> Has<'x, 'de> for scenarios::dump::DumpedNetwork {} };
const _: () = { fn f(v: &scenarios::dump::DumpedNode) { let scenarios::dump::DumpedNode { id: f0, spec: f1, description: f2, status: f3, manager_status: f4 } = v; let _: &String = f0; let _: &docker_api::NodeSpec = f1; let _: &docker_api::NodeDescription = f2; let _: &docker_api::NodeStatus = f3; let _: &Option<docker_api::ManagerStatus> = f4; } };
implements!(docker_api::Node: From<scenarios::dump::DumpedNode>);
implements!(scenarios::dump::DumpedNode: From<docker_api::Node> + serde::Serialize);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> {} impl<'x, 'de> Has<'x, 'de> for scenarios::dump::DumpedNode {} };
const _: () = { fn f(v: &scenarios::dump::DumpedService) { let scenarios::dump::DumpedService { id: f0, version: f1, spec: f2, previous_spec: f3, update_status: f4 } = v; let _: &String = f0; let _: &docker_api::Version = f1; let _: &stacks::api::ServiceSpec = f2; let _: &Option<stacks::api::ServiceSpec> = f3; let _: &Option<docker_api::UpdateStatus> = f4; } };
implements!(docker_api::Service: From<scenarios::dump::DumpedService>);
implements!(scenarios::dump::DumpedService: From<docker_api::Service> + serde::Serialize);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> {} impl<'x, 'de> Has<'x, 'de> for scenarios::dump::DumpedService {} };
const _: () = { fn f(v: &scenarios::dump::DumpedTask) { let scenarios::dump::DumpedTask { spec: f0, service_id: f1, node_id: f2, slot: f3, created_at: f4, status: f5, desired_state: f6 } = v; let _: &stacks::api::TaskSpec = f0; let _: &String = f1; let _: &String = f2; let _: &u32 = f3; let _: &String = f4; let _: &docker_api::TaskStatus = f5; let _: &String = f6; } };
implements!(docker_api::Task: From<scenarios::dump::DumpedTask>);
implements!(scenarios::dump::DumpedTask: From<docker_api::Task> + serde::Serialize);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> {} impl<'x, 'de> Has<'x, 'de> for scenarios::dump::DumpedTask {} };
const _: () = { fn f(v: &scenarios::dump::Dump) { let scenarios::dump::Dump { nodes: f0, services: f1, tasks: f2, networks: f3, secrets: f4, configs: f5, settings: f6, taken_at: f7, remarks: f8 } = v; let _: &Vec<scenarios::dump::DumpedNode> = f0; let _: &Vec<scenarios::dump::DumpedService> = f1; let _: &Vec<scenarios::dump::DumpedTask> = f2; let _: &Vec<scenarios::dump::DumpedNetwork> = f3; let _: &Vec<docker_api::SecretSpec> = f4; let _: &Vec<docker_api::ConfigSpec> = f5; let _: &std::collections::BTreeMap<String, i64> = f6; let _: &Option<std::time::SystemTime> = f7; let _: &Vec<String> = f8; } };
use scenarios::edit::yaml as _;
use scenarios::edit::yaml::entry as _;
const _: () = { fn f(a0: &str, a1: &serde_json::Value) { let _: String = scenarios::edit::yaml::entry(a0, a1); } };
use scenarios::edit::yaml::inline as _;
const _: () = { fn f(a0: &serde_json::Value) { let _: String = scenarios::edit::yaml::inline(a0); } };
use scenarios::edit::yaml::scalar as _;
const _: () = { fn f(a0: &str) { let _: String = scenarios::edit::yaml::scalar(a0); } };
use scenarios::edit::ties_name as _;
const _: () = { fn f(a0: sim_core::model::setup::Ties) { let _: &'static str = scenarios::edit::ties_name(a0); } };
use scenarios::edit::with_ties as _;
const _: () = { fn f(a0: &str, a1: sim_core::model::setup::Ties) { let _: Option<String> = scenarios::edit::with_ties(a0, a1); } };
use scenarios::edit::with_entries as _;
const _: () = { fn f(a0: &str, a1: &str, a2: &[serde_json::Value]) { let _: std::result::Result<String, scenarios::ScenarioErrors> = scenarios::edit::with_entries(a0, a1, a2); } };
use scenarios::edit::with_key as _;
const _: () = { fn f(a0: &str, a1: &str, a2: &str) { let _: String = scenarios::edit::with_key(a0, a1, a2); } };
use scenarios::known_images as _;
use scenarios::known_images::last_check as _;
const _: () = { fn f(a0: &sim_core::model::spec::ContainerSpec) { let _: Option<sim_core::kernel::time::SimDuration> = scenarios::known_images::last_check(a0); } };
use scenarios::known_images::services_of as _;
const _: () = { fn f(a0: &sim_core::model::setup::Setup) { let _: Vec<sim_core::model::spec::ServiceSpec> = scenarios::known_images::services_of(a0); } };
use scenarios::known_images::ImagesFile as _;
const _: () = { fn f(a0: &str, a1: &str) { let _: std::result::Result<scenarios::known_images::ImagesFile, scenarios::ScenarioErrors> = <scenarios::known_images::ImagesFile>::parse(a0, a1); } };
const _: () = { fn f(a0: &scenarios::known_images::ImagesFile) { let _: serde_json::Map<String, serde_json::Value> = <scenarios::known_images::ImagesFile>::entries(a0); } };
const _: () = { fn f(a0: &scenarios::known_images::ImagesFile, a1: &mut sim_core::model::setup::Setup, a2: &[sim_core::model::spec::ServiceSpec]) { let _: std::result::Result<(), scenarios::ScenarioErrors> = <scenarios::known_images::ImagesFile>::add_to(a0, a1, a2); } };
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
const _: () = { fn f(a0: &scenarios::lab::Shell, a1: &str) { let _: bool = <scenarios::lab::Shell>::has_variables_for(a0, a1); } };
const _: () = { fn f(a0: &mut scenarios::lab::Shell, a1: sim_core::model::ids::HostId) { let _: () = <scenarios::lab::Shell>::move_to(a0, a1); } };
const _: () = { fn f(a0: &mut scenarios::lab::Shell, a1: &str, a2: &mut dyn scenarios::lab::Workbench, a3: &stacks::Client<'_>) { let _: Vec<sim_core::model::setup::Exchange> = <scenarios::lab::Shell>::enter(a0, a1, a2, a3); } };
implements!(scenarios::lab::Shell: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default);
use scenarios::lab::is_incomplete as _;
const _: () = { fn f(a0: &str) { let _: bool = scenarios::lab::is_incomplete(a0); } };
use scenarios::lab::PLAYGROUND_NAME as _;
const _: () = { fn f() { let _: &str = scenarios::lab::PLAYGROUND_NAME; } };
use scenarios::lab::PLAYGROUND as _;
const _: () = { fn f() { let _: &str = scenarios::lab::PLAYGROUND; } };
use scenarios::lab::transcript as _;
const _: () = { fn f(a0: &scenarios::Scenario) { let _: &[sim_core::model::setup::Exchange] = scenarios::lab::transcript(a0); } };
use scenarios::lab::translate as _;
const _: () = { fn f(a0: &mut scenarios::Scenario, a1: reports::locale::Locale) { let _: () = scenarios::lab::translate(a0, a1); } };
use scenarios::lab::Lab as _;
const _: () = { fn f(a0: &str, a1: &str, a2: &scenarios::ScenarioOptions, a3: &stacks::Client<'_>) { let _: std::result::Result<scenarios::lab::Lab, scenarios::ScenarioErrors> = <scenarios::lab::Lab>::new(a0, a1, a2, a3); } };
const _: () = { fn f(a0: &mut scenarios::lab::Lab, a1: reports::locale::Locale) { let _: () = <scenarios::lab::Lab>::use_language(a0, a1); } };
const _: () = { fn f(a0: &scenarios::lab::Lab) { let _: sim_core::kernel::time::SimTime = <scenarios::lab::Lab>::end_of_scenario(a0); } };
const _: () = { fn f(a0: &mut scenarios::lab::Lab, a1: sim_core::kernel::time::SimTime) { let _: () = <scenarios::lab::Lab>::advance_to(a0, a1); } };
const _: () = { fn f(a0: &mut scenarios::lab::Lab, a1: &str, a2: &stacks::Client<'_>) { let _: Vec<sim_core::model::setup::Exchange> = <scenarios::lab::Lab>::enter(a0, a1, a2); } };
const _: () = { fn f(a0: &scenarios::lab::Lab) { let _: String = <scenarios::lab::Lab>::prompt(a0); } };
const _: () = { fn f(a0: &scenarios::lab::Lab) { let _: bool = <scenarios::lab::Lab>::has_ended(a0); } };
const _: () = { fn f(a0: &scenarios::lab::Lab) { let _: &scenarios::cluster::Cluster = <scenarios::lab::Lab>::cluster(a0); } };
const _: () = { fn f(a0: &scenarios::lab::Lab) { let _: bool = <scenarios::lab::Lab>::has_read_files(a0); } };
const _: () = { fn f(a0: &scenarios::lab::Lab) { let _: std::result::Result<String, scenarios::ScenarioErrors> = <scenarios::lab::Lab>::scenario(a0); } };
implements!(scenarios::lab::Lab: Send + Unpin + Clone);
use scenarios::library::TOPICS as _;
const _: () = { fn f() { let _: &[scenarios::library::Topic] = scenarios::library::TOPICS; } };
use scenarios::library::Topic as _;
const _: () = { fn f(v: &scenarios::library::Topic) { let scenarios::library::Topic { title: f0, scenarios: f1, .. } = v; let _: &&'static str = f0; let _: &&'static [&'static str] = f1; } };
implements!(scenarios::library::Topic: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use scenarios::library::about as _;
const _: () = { fn f(a0: &str) { let _: Option<String> = scenarios::library::about(a0); } };
use scenarios::missions as _;
use scenarios::missions::course as _;
use scenarios::missions::course::Entry as _;
const _: () = { fn f(v: &scenarios::missions::course::Entry) { let scenarios::missions::course::Entry { number: f0, name: f1, text: f2, .. } = v; let _: &u8 = f0; let _: &&'static str = f1; let _: &&'static str = f2; } };
const _: () = { fn f(a0: &scenarios::missions::course::Entry, a1: reports::locale::Locale) { let _: scenarios::missions::Mission = <scenarios::missions::course::Entry>::mission(a0, a1); } };
const _: () = { fn f(a0: &scenarios::missions::course::Entry, a1: reports::locale::Locale) { let _: Vec<String> = <scenarios::missions::course::Entry>::untranslated(a0, a1); } };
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
use scenarios::missions::RUNS as _;
const _: () = { fn f() { let _: u64 = scenarios::missions::RUNS; } };
use scenarios::missions::Report as _;
const _: () = { fn f(v: &scenarios::missions::Report) { let scenarios::missions::Report { refusal: f0, checks: f1, .. } = v; let _: &Option<String> = f0; let _: &Vec<scenarios::missions::CheckResult> = f1; } };
const _: () = { fn f(a0: &scenarios::missions::Report) { let _: bool = <scenarios::missions::Report>::passed(a0); } };
const _: () = { fn f(a0: String) { let _: scenarios::missions::Report = <scenarios::missions::Report>::refused(a0); } };
implements!(scenarios::missions::Report: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
use scenarios::missions::Flaw as _;
const _: () = { fn f(v: &scenarios::missions::Flaw) { let scenarios::missions::Flaw { line: f0, problem: f1, output: f2, .. } = v; let _: &usize = f0; let _: &String = f1; let _: &String = f2; } };
implements!(scenarios::missions::Flaw: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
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
use scenarios::reporting::finished_run as _;
const _: () = { fn f<'a>(a0: &'a reports::ScenarioInfo, a1: &'a scenarios::runner::RunOutcome, a2: &'a [reports::ExpectationResult]) { let _: reports::Run<'a> = scenarios::reporting::finished_run(a0, a1, a2); } };
use scenarios::runner::ALL_FACTS_MAX as _;
const _: () = { fn f() { let _: usize = scenarios::runner::ALL_FACTS_MAX; } };
impl scenarios::runner::RunObserver for Own {
    fn fact(self: &mut Self, _: &sim_core::model::fact::FactRecord, _: &sim_core::metrics::ObjectIndex) -> () { loop {} }
    fn extended_fact(self: &mut Self, _: &sim_core::model::fact::ExtendedRecord, _: &sim_core::metrics::ObjectIndex) -> () { loop {} }
    fn instant_over(self: &mut Self, _: sim_core::kernel::time::SimTime, _: sim_core::View<'_>) -> () { loop {} }
    fn reached(self: &mut Self, _: sim_core::kernel::time::SimTime) -> () { loop {} }
    fn needs_capture(self: &Self) -> bool { loop {} }
    fn omits_repetitions_from(self: &Self) -> Option<usize> { loop {} }
}
use scenarios::runner::run_in as _;
const _: () = { fn f(a0: &scenarios::Scenario, a1: scenarios::runner::RunOptions, a2: &mut dyn scenarios::runner::RunObserver, a3: reports::locale::Locale) { let _: scenarios::runner::RunOutcome = scenarios::runner::run_in(a0, a1, a2, a3); } };
const _: () = { fn f(a0: u64, a1: u32) { let _: scenarios::storm::StormPlan = <scenarios::storm::StormPlan>::with_application(a0, a1); } };
use scenarios::storm::report_of as _;
const _: () = { fn f(a0: scenarios::storm::StormPlan, a1: sim_core::model::sabotage::Sabotage) { let _: scenarios::storm::StormReport = scenarios::storm::report_of(a0, a1); } };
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
use scenarios::deploy_of_objects as _;
use scenarios::shell as _;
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
const _: () = { fn f(a0: &scenarios::ScenarioErrors, a1: &reports::Text) { let _: reports::Text = <scenarios::ScenarioErrors>::to_text(a0, a1); } };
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
const _: () = { fn f(a0: &scenarios::Expectation) { let _: &[scenarios::ExtendedCondition] = <scenarios::Expectation>::extended_conditions(a0); } };
use scenarios::ExtendedCondition as _;
const _: () = { fn f(v: &scenarios::ExtendedCondition) { match v {
    scenarios::ExtendedCondition::Alive { 0: f0 } => { let _: &scenarios::Bounds = f0; }
    scenarios::ExtendedCondition::Late { 0: f0 } => { let _: &scenarios::Bounds = f0; }
    scenarios::ExtendedCondition::Data { 0: f0 } => { let _: &scenarios::DataCondition = f0; } _ => {}
} } };
implements!(scenarios::ExtendedCondition: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use scenarios::is_stack_file as _;
const _: () = { fn f(a0: &[u8]) { let _: bool = scenarios::is_stack_file(a0); } };
use scenarios::json_schema as _;
const _: () = { fn f() { let _: serde_json::Value = scenarios::json_schema(); } };
use scenarios::limits as _;
