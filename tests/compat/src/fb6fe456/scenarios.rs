//! Every public item of `scenarios`. Written by `pin_api.py`; never change it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)] struct Own;
use scenarios::advice as _;
use scenarios::advice::Trial as _;
const _: () = { fn f(v: &scenarios::advice::Trial) { let scenarios::advice::Trial { with: f0, service: f1, changes: f2, .. } = v; let _: &String = f0; let _: &String = f1; let _: &usize = f2; } };
const _: () = { fn f(a0: &scenarios::advice::Trial) { let _: String = <scenarios::advice::Trial>::with_service(a0); } };
const _: () = { fn f(a0: &scenarios::advice::Trial) { let _: Option<scenarios::runner::RunOutcome> = <scenarios::advice::Trial>::run(a0); } };
implements!(scenarios::advice::Trial: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
use scenarios::advice::search as _;
const _: () = { fn f(a0: &scenarios::Scenario, a1: &scenarios::runner::RunOutcome, a2: impl FnMut(&[scenarios::advice::Trial]) -> Vec<Option<u64>>) { let _: () = scenarios::advice::search(a0, a1, a2); } };
use scenarios::api as _;
use scenarios::api::command as _;
const _: () = { fn f(a0: &str, a1: &str) { let _: std::result::Result<sim_core::model::command::DockerCommand, String> = scenarios::api::command(a0, a1); } };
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
const _: () = { fn f(a0: scenarios::cluster::ClusterBuilder, a1: impl FnOnce(&mut sim_core::model::setup::Settings)) { let _: scenarios::cluster::ClusterBuilder = <scenarios::cluster::ClusterBuilder>::settings(a0, a1); } };
const _: () = { fn f(a0: scenarios::cluster::ClusterBuilder) { let _: scenarios::cluster::ClusterBuilder = <scenarios::cluster::ClusterBuilder>::without_swarm(a0); } };
const _: () = { fn f(a0: scenarios::cluster::ClusterBuilder) { let _: scenarios::cluster::ClusterBuilder = <scenarios::cluster::ClusterBuilder>::without_facts(a0); } };
const _: () = { fn f(a0: scenarios::cluster::ClusterBuilder) { let _: scenarios::cluster::ClusterBuilder = <scenarios::cluster::ClusterBuilder>::checked(a0); } };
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
implements!(scenarios::cluster::CommandFailure: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + std::fmt::Display + std::error::Error);
use scenarios::cluster::CommandOutput as _;
const _: () = { fn f(v: &scenarios::cluster::CommandOutput) { let scenarios::cluster::CommandOutput { exit: f0, stdout: f1, stderr: f2, took: f3 } = v; let _: &u8 = f0; let _: &String = f1; let _: &String = f2; let _: &sim_core::kernel::time::SimDuration = f3; } };
implements!(scenarios::cluster::CommandOutput: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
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
const _: () = { fn f(a0: &mut scenarios::cluster::Cluster, a1: Option<sim_core::model::ids::HostId>, a2: &str, a3: sim_core::model::command::DockerCommand) { let _: sim_core::model::fact::CommandId = <scenarios::cluster::Cluster>::send_command(a0, a1, a2, a3); } };
const _: () = { fn f(a0: &scenarios::cluster::Cluster, a1: sim_core::model::fact::CommandId, a2: sim_core::kernel::time::SimTime) { let _: Option<scenarios::cluster::CommandOutput> = <scenarios::cluster::Cluster>::answer_to(a0, a1, a2); } };
const _: () = { fn f(a0: &mut scenarios::cluster::Cluster, a1: Option<sim_core::model::ids::HostId>, a2: &str, a3: sim_core::model::command::DockerCommand) { let _: std::result::Result<scenarios::cluster::CommandOutput, scenarios::cluster::CommandFailure> = <scenarios::cluster::Cluster>::run_command(a0, a1, a2, a3); } };
const _: () = { fn f(a0: &mut scenarios::cluster::Cluster, a1: &str) { let _: () = <scenarios::cluster::Cluster>::crash(a0, a1); } };
const _: () = { fn f(a0: &mut scenarios::cluster::Cluster, a1: &str) { let _: () = <scenarios::cluster::Cluster>::stop(a0, a1); } };
const _: () = { fn f(a0: &mut scenarios::cluster::Cluster, a1: &str) { let _: () = <scenarios::cluster::Cluster>::kill(a0, a1); } };
const _: () = { fn f(a0: &mut scenarios::cluster::Cluster, a1: &str) { let _: () = <scenarios::cluster::Cluster>::restart(a0, a1); } };
const _: () = { fn f(a0: &mut scenarios::cluster::Cluster, a1: &str) { let _: () = <scenarios::cluster::Cluster>::freeze(a0, a1); } };
const _: () = { fn f(a0: &mut scenarios::cluster::Cluster, a1: &str) { let _: () = <scenarios::cluster::Cluster>::thaw(a0, a1); } };
const _: () = { fn f(a0: &mut scenarios::cluster::Cluster, a1: &str, a2: &str) { let _: () = <scenarios::cluster::Cluster>::cut(a0, a1, a2); } };
const _: () = { fn f(a0: &mut scenarios::cluster::Cluster, a1: &str, a2: &str) { let _: () = <scenarios::cluster::Cluster>::heal(a0, a1, a2); } };
const _: () = { fn f(a0: &mut scenarios::cluster::Cluster, a1: &str) { let _: () = <scenarios::cluster::Cluster>::kill_task(a0, a1); } };
const _: () = { fn f(a0: &mut scenarios::cluster::Cluster, a1: &str) { let _: std::result::Result<(), scenarios::ScenarioErrors> = <scenarios::cluster::Cluster>::fault(a0, a1); } };
const _: () = { fn f(a0: &mut scenarios::cluster::Cluster, a1: sim_core::kernel::time::SimDuration, a2: &str) { let _: std::result::Result<(), scenarios::ScenarioErrors> = <scenarios::cluster::Cluster>::fault_after(a0, a1, a2); } };
const _: () = { fn f(a0: &mut scenarios::cluster::Cluster, a1: sim_core::model::fault::Fault) { let _: () = <scenarios::cluster::Cluster>::inject(a0, a1); } };
const _: () = { fn f(a0: &mut scenarios::cluster::Cluster, a1: sim_core::kernel::time::SimDuration, a2: sim_core::model::fault::Fault) { let _: () = <scenarios::cluster::Cluster>::inject_after(a0, a1, a2); } };
const _: () = { fn f(a0: &mut scenarios::cluster::Cluster, a1: scenarios::cluster::Requests) { let _: sim_core::model::ids::TrafficId = <scenarios::cluster::Cluster>::send(a0, a1); } };
const _: () = { fn f(a0: &mut scenarios::cluster::Cluster, a1: &scenarios::cluster::Service) { let _: std::result::Result<(), scenarios::cluster::CommandFailure> = <scenarios::cluster::Cluster>::create(a0, a1); } };
const _: () = { fn f(a0: &scenarios::cluster::Cluster, a1: &str) { let _: scenarios::cluster::ServiceStatus = <scenarios::cluster::Cluster>::service(a0, a1); } };
const _: () = { fn f(a0: &scenarios::cluster::Cluster) { let _: _ = <scenarios::cluster::Cluster>::services(a0); } };
const _: () = { fn f(a0: &scenarios::cluster::Cluster, a1: &str) { let _: Vec<scenarios::cluster::TaskStatus> = <scenarios::cluster::Cluster>::tasks(a0, a1); } };
const _: () = { fn f(a0: &scenarios::cluster::Cluster) { let _: Vec<scenarios::cluster::NodeStatus> = <scenarios::cluster::Cluster>::nodes(a0); } };
const _: () = { fn f(a0: &scenarios::cluster::Cluster) { let _: Option<&str> = <scenarios::cluster::Cluster>::leader(a0); } };
const _: () = { fn f(a0: &scenarios::cluster::Cluster) { let _: Vec<&str> = <scenarios::cluster::Cluster>::managers(a0); } };
const _: () = { fn f(a0: &scenarios::cluster::Cluster, a1: &str, a2: u16) { let _: Vec<String> = <scenarios::cluster::Cluster>::backends(a0, a1, a2); } };
const _: () = { fn f(a0: &scenarios::cluster::Cluster, a1: &str) { let _: Option<sim_core::model::node::NodeState> = <scenarios::cluster::Cluster>::node(a0, a1); } };
const _: () = { fn f() { let _: scenarios::cluster::ClusterBuilder = <scenarios::cluster::Cluster>::builder(); } };
const _: () = { fn f(a0: std::sync::Arc<sim_core::model::setup::Setup>, a1: u64, a2: sim_core::record::Keep) { let _: scenarios::cluster::Cluster = <scenarios::cluster::Cluster>::new(a0, a1, a2); } };
const _: () = { fn f(a0: &mut scenarios::cluster::Cluster) { let _: () = <scenarios::cluster::Cluster>::omit_learned_backends(a0); } };
const _: () = { fn f(a0: &scenarios::cluster::Cluster) { let _: sim_core::kernel::time::SimTime = <scenarios::cluster::Cluster>::now(a0); } };
const _: () = { fn f(a0: &mut scenarios::cluster::Cluster, a1: sim_core::kernel::time::SimDuration) { let _: () = <scenarios::cluster::Cluster>::run_for(a0, a1); } };
const _: () = { fn f(a0: &mut scenarios::cluster::Cluster, a1: impl FnMut(&scenarios::cluster::Cluster) -> bool, a2: sim_core::kernel::time::SimDuration) { let _: std::result::Result<sim_core::kernel::time::SimDuration, scenarios::cluster::NotReached> = <scenarios::cluster::Cluster>::run_until(a0, a1, a2); } };
const _: () = { fn f(a0: &mut scenarios::cluster::Cluster, a1: sim_core::kernel::time::SimTime) { let _: () = <scenarios::cluster::Cluster>::next_instant(a0, a1); } };
const _: () = { fn f(a0: &scenarios::cluster::Cluster) { let _: scenarios::cluster::Cluster = <scenarios::cluster::Cluster>::fork(a0); } };
const _: () = { fn f(a0: &scenarios::cluster::Cluster) { let _: scenarios::cluster::Snapshot = <scenarios::cluster::Cluster>::snapshot(a0); } };
const _: () = { fn f(a0: &mut scenarios::cluster::Cluster, a1: sim_core::model::setup::Traffic) { let _: sim_core::model::ids::TrafficId = <scenarios::cluster::Cluster>::traffic(a0, a1); } };
const _: () = { fn f(a0: &scenarios::cluster::Cluster, a1: sim_core::model::ids::TrafficId) { let _: &sim_core::traffic::Tally = <scenarios::cluster::Cluster>::requests(a0, a1); } };
const _: () = { fn f(a0: &scenarios::cluster::Cluster, a1: &str) { let _: reports::Text = <scenarios::cluster::Cluster>::why(a0, a1); } };
const _: () = { fn f(a0: &scenarios::cluster::Cluster) { let _: &[sim_core::model::fact::FactRecord] = <scenarios::cluster::Cluster>::facts(a0); } };
const _: () = { fn f(a0: &scenarios::cluster::Cluster, a1: sim_core::kernel::time::SimTime) { let _: &[sim_core::model::fact::FactRecord] = <scenarios::cluster::Cluster>::facts_since(a0, a1); } };
const _: () = { fn f(a0: &scenarios::cluster::Cluster) { let _: &sim_core::metrics::ObjectIndex = <scenarios::cluster::Cluster>::objects(a0); } };
const _: () = { fn f(a0: &scenarios::cluster::Cluster) { let _: Vec<sim_core::metrics::Measurement> = <scenarios::cluster::Cluster>::metrics(a0); } };
const _: () = { fn f(a0: &scenarios::cluster::Cluster) { let _: sim_core::record::Recording = <scenarios::cluster::Cluster>::recording(a0); } };
const _: () = { fn f(a0: &scenarios::cluster::Cluster) { let _: &sim_core::run::Simulation = <scenarios::cluster::Cluster>::simulation(a0); } };
implements!(scenarios::cluster::Cluster: Send + Unpin + Clone);
use scenarios::cluster::Snapshot as _;
const _: () = { fn f(a0: &scenarios::cluster::Snapshot) { let _: scenarios::cluster::Cluster = <scenarios::cluster::Snapshot>::fork(a0); } };
const _: () = { fn f(a0: &scenarios::cluster::Snapshot) { let _: sim_core::kernel::time::SimTime = <scenarios::cluster::Snapshot>::time(a0); } };
implements!(scenarios::cluster::Snapshot: Send + Unpin + Clone);
use scenarios::cluster::NotReached as _;
const _: () = { fn f(v: &scenarios::cluster::NotReached) { let scenarios::cluster::NotReached { limit: f0, now: f1 } = v; let _: &sim_core::kernel::time::SimDuration = f0; let _: &sim_core::kernel::time::SimTime = f1; } };
implements!(scenarios::cluster::NotReached: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + std::fmt::Display + std::error::Error);
use scenarios::dump as _;
use scenarios::dump::DumpedNetwork as _;
const _: () = { fn f(v: &scenarios::dump::DumpedNetwork) { let scenarios::dump::DumpedNetwork { id: f0, name: f1, scope: f2, driver: f3, ingress: f4, internal: f5, attachable: f6, labels: f7, options: f8, ipam: f9 } = v; let _: &String = f0; let _: &String = f1; let _: &String = f2; let _: &String = f3; let _: &bool = f4; let _: &bool = f5; let _: &bool = f6; let _: &std::collections::BTreeMap<String, String> = f7; let _: &std::collections::BTreeMap<String, String> = f8; let _: &stacks::api::Ipam = f9; } };
implements!(scenarios::dump::DumpedNetwork: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> where scenarios::dump::DumpedNetwork: Default {} impl<'x, 'de> Has<'x, 'de> for scenarios::dump::DumpedNetwork where scenarios::dump::DumpedNetwork: Default {} };
use scenarios::dump::DumpedNode as _;
const _: () = { fn f(v: &scenarios::dump::DumpedNode) { let scenarios::dump::DumpedNode { id: f0, spec: f1, description: f2, status: f3, manager_status: f4 } = v; let _: &String = f0; let _: &_ = f1; let _: &_ = f2; let _: &_ = f3; let _: &Option<_> = f4; } };
const _: () = { fn f(a0: &scenarios::dump::DumpedNode) { let _: bool = <scenarios::dump::DumpedNode>::is_manager(a0); } };
implements!(scenarios::dump::DumpedNode: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> where scenarios::dump::DumpedNode: Default {} impl<'x, 'de> Has<'x, 'de> for scenarios::dump::DumpedNode where scenarios::dump::DumpedNode: Default {} };
use scenarios::dump::DumpedService as _;
const _: () = { fn f(v: &scenarios::dump::DumpedService) { let scenarios::dump::DumpedService { id: f0, version: f1, spec: f2, previous_spec: f3, update_status: f4 } = v; let _: &String = f0; let _: &stacks::Version = f1; let _: &stacks::api::ServiceSpec = f2; let _: &Option<stacks::api::ServiceSpec> = f3; let _: &Option<_> = f4; } };
implements!(scenarios::dump::DumpedService: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> where scenarios::dump::DumpedService: Default {} impl<'x, 'de> Has<'x, 'de> for scenarios::dump::DumpedService where scenarios::dump::DumpedService: Default {} };
use scenarios::dump::DumpedTask as _;
const _: () = { fn f(v: &scenarios::dump::DumpedTask) { let scenarios::dump::DumpedTask { spec: f0, service_id: f1, node_id: f2, slot: f3, created_at: f4, status: f5, desired_state: f6 } = v; let _: &stacks::api::TaskSpec = f0; let _: &String = f1; let _: &String = f2; let _: &u32 = f3; let _: &String = f4; let _: &_ = f5; let _: &String = f6; } };
const _: () = { fn f(a0: &scenarios::dump::DumpedTask) { let _: bool = <scenarios::dump::DumpedTask>::is_running(a0); } };
const _: () = { fn f(a0: &scenarios::dump::DumpedTask) { let _: bool = <scenarios::dump::DumpedTask>::has_ended(a0); } };
implements!(scenarios::dump::DumpedTask: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> where scenarios::dump::DumpedTask: Default {} impl<'x, 'de> Has<'x, 'de> for scenarios::dump::DumpedTask where scenarios::dump::DumpedTask: Default {} };
use scenarios::dump::Values as _;
const _: () = { fn f(v: &scenarios::dump::Values) { match v {
    scenarios::dump::Values::Remove {  } => {  }
    scenarios::dump::Values::Keep {  } => {  }
} } };
implements!(scenarios::dump::Values: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq);
use scenarios::dump::Imported as _;
const _: () = { fn f(v: &scenarios::dump::Imported) { let scenarios::dump::Imported { text: f0, remarks: f1 } = v; let _: &String = f0; let _: &Vec<String> = f1; } };
implements!(scenarios::dump::Imported: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
use scenarios::dump::Dump as _;
const _: () = { fn f(v: &scenarios::dump::Dump) { let scenarios::dump::Dump { nodes: f0, services: f1, tasks: f2, networks: f3, secrets: f4, configs: f5, settings: f6, taken_at: f7, remarks: f8 } = v; let _: &Vec<scenarios::dump::DumpedNode> = f0; let _: &Vec<scenarios::dump::DumpedService> = f1; let _: &Vec<scenarios::dump::DumpedTask> = f2; let _: &Vec<scenarios::dump::DumpedNetwork> = f3; let _: &Vec<stacks::api::SecretSpec> = f4; let _: &Vec<stacks::api::ConfigSpec> = f5; let _: &std::collections::BTreeMap<String, i64> = f6; let _: &Option<std::time::SystemTime> = f7; let _: &Vec<String> = f8; } };
const _: () = { fn f(a0: &[scenarios::dump::DumpFile]) { let _: std::result::Result<scenarios::dump::Dump, scenarios::dump::DumpError> = <scenarios::dump::Dump>::read(a0); } };
const _: () = { fn f(a0: &scenarios::dump::Dump, a1: scenarios::dump::Values) { let _: scenarios::dump::Imported = <scenarios::dump::Dump>::to_scenario(a0, a1); } };
implements!(scenarios::dump::Dump: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq);
use scenarios::dump::DumpFile as _;
const _: () = { fn f(v: &scenarios::dump::DumpFile) { let scenarios::dump::DumpFile { name: f0, contents: f1 } = v; let _: &String = f0; let _: &Vec<u8> = f1; } };
implements!(scenarios::dump::DumpFile: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
use scenarios::dump::DumpError as _;
const _: () = { fn f(v: &scenarios::dump::DumpError) { let scenarios::dump::DumpError { at: f0, problem: f1, help: f2 } = v; let _: &String = f0; let _: &String = f1; let _: &String = f2; } };
implements!(scenarios::dump::DumpError: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + std::fmt::Display + std::error::Error);
use scenarios::edit as _;
use scenarios::edit::with_entry as _;
const _: () = { fn f(a0: &str, a1: &str, a2: &serde_json::Value) { let _: std::result::Result<String, scenarios::ScenarioErrors> = scenarios::edit::with_entry(a0, a1, a2); } };
use scenarios::edit::with_end as _;
const _: () = { fn f(a0: &str, a1: &str, a2: sim_core::kernel::time::SimTime) { let _: std::result::Result<String, scenarios::ScenarioErrors> = scenarios::edit::with_end(a0, a1, a2); } };
use scenarios::edit::with_seed as _;
const _: () = { fn f(a0: &str, a1: &str, a2: u64) { let _: std::result::Result<String, scenarios::ScenarioErrors> = scenarios::edit::with_seed(a0, a1, a2); } };
use scenarios::edit::value as _;
const _: () = { fn f(a0: &str) { let _: Option<serde_json::Value> = scenarios::edit::value(a0); } };
use scenarios::lessons as _;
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
use scenarios::lessons::wrapped as _;
const _: () = { fn f(a0: &str, a1: usize, a2: usize) { let _: Vec<String> = scenarios::lessons::wrapped(a0, a1, a2); } };
use scenarios::library as _;
use scenarios::library::names as _;
const _: () = { fn f() { let _: _ = scenarios::library::names(); } };
use scenarios::library::text as _;
const _: () = { fn f(a0: &str) { let _: Option<&'static str> = scenarios::library::text(a0); } };
use scenarios::library::help as _;
const _: () = { fn f(a0: &str) { let _: String = scenarios::library::help(a0); } };
use scenarios::reporting as _;
use scenarios::reporting::describe as _;
const _: () = { fn f(a0: &scenarios::Scenario, a1: &str) { let _: reports::ScenarioInfo = scenarios::reporting::describe(a0, a1); } };
use scenarios::reporting::expectations as _;
const _: () = { fn f(a0: &scenarios::runner::RunOutcome) { let _: Vec<reports::ExpectationResult> = scenarios::reporting::expectations(a0); } };
use scenarios::runner as _;
use scenarios::runner::Alike as _;
const _: () = { fn f(a0: &scenarios::runner::Alike<'_>, a1: u64, a2: &mut dyn FnMut(usize, &scenarios::runner::RunOutcome)) { let _: () = <scenarios::runner::Alike<'_>>::run(a0, a1, a2); } };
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
use scenarios::runner::RunOptions as _;
const _: () = { fn f(v: &scenarios::runner::RunOptions) { let scenarios::runner::RunOptions { keep: f0, check: f1, explain: f2, hash_every_second: f3 } = v; let _: &sim_core::record::Keep = f0; let _: &bool = f1; let _: &Option<sim_core::model::explanation::ExplainRequest> = f2; let _: &bool = f3; } };
implements!(scenarios::runner::RunOptions: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default);
use scenarios::runner::RunObserver as _;
impl scenarios::runner::RunObserver for Own {
    fn fact(self: &mut Self, _: &sim_core::model::fact::FactRecord, _: &sim_core::metrics::ObjectIndex) -> () { loop {} }
    fn instant_over(self: &mut Self, _: sim_core::kernel::time::SimTime, _: sim_core::View<'_>) -> () { loop {} }
    fn reached(self: &mut Self, _: sim_core::kernel::time::SimTime) -> () { loop {} }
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
use scenarios::runner::run_for_story as _;
const _: () = { fn f(a0: &scenarios::Scenario, a1: scenarios::runner::RunOptions, a2: &mut dyn scenarios::runner::RunObserver) { let _: scenarios::runner::RunOutcome = scenarios::runner::run_for_story(a0, a1, a2); } };
use scenarios::runner::NoSpectator as _;
use scenarios::runner::Spectator as _;
use scenarios::runner::Outcome as _;
const _: () = { fn f(v: &scenarios::runner::Outcome) { let _: &(scenarios::runner::RunOutcome) = v; } };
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
const _: () = { fn f(a0: u64, a1: u32) { let _: scenarios::storm::StormPlan = <scenarios::storm::StormPlan>::drawn(a0, a1); } };
const _: () = { fn f(a0: &scenarios::storm::StormPlan) { let _: String = <scenarios::storm::StormPlan>::name(a0); } };
const _: () = { fn f(a0: &scenarios::storm::StormPlan) { let _: String = <scenarios::storm::StormPlan>::text(a0); } };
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
use scenarios::storm::first_finding as _;
const _: () = { fn f(a0: &scenarios::storm::StormPlan, a1: sim_core::model::sabotage::Sabotage) { let _: Option<scenarios::storm::Finding> = scenarios::storm::first_finding(a0, a1); } };
use scenarios::storm::findings_until as _;
const _: () = { fn f(a0: &scenarios::storm::StormPlan, a1: &str, a2: sim_core::model::sabotage::Sabotage) { let _: Vec<scenarios::storm::Finding> = scenarios::storm::findings_until(a0, a1, a2); } };
use scenarios::storm::Plan as _;
const _: () = { fn f(v: &scenarios::storm::Plan) { let _: &(scenarios::storm::StormPlan) = v; } };
use scenarios::storm::Failure as _;
const _: () = { fn f(v: &scenarios::storm::Failure) { let _: &(scenarios::storm::StormFailure) = v; } };
use scenarios::suggest as _;
use scenarios::suggest::help as _;
const _: () = { fn f<'a>(a0: &str, a1: impl IntoIterator<Item = &'a str>, a2: &str) { let _: String = scenarios::suggest::help(a0, a1, a2); } };
use scenarios::units as _;
use scenarios::units::UnitError as _;
const _: () = { fn f(v: &scenarios::units::UnitError) { let scenarios::units::UnitError { quantity: f0, fault: f1 } = v; let _: &scenarios::units::Quantity = f0; let _: &scenarios::units::UnitFault = f1; } };
implements!(scenarios::units::UnitError: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + std::fmt::Display + std::error::Error);
use scenarios::units::Quantity as _;
const _: () = { fn f(v: &scenarios::units::Quantity) { match v {
    scenarios::units::Quantity::Duration {  } => {  }
    scenarios::units::Quantity::Size {  } => {  }
    scenarios::units::Quantity::Cpus {  } => {  }
    scenarios::units::Quantity::Percentage {  } => {  }
    scenarios::units::Quantity::Ratio {  } => {  }
    scenarios::units::Quantity::Rate {  } => {  }
} } };
const _: () = { fn f(a0: scenarios::units::Quantity) { let _: &'static str = <scenarios::units::Quantity>::example(a0); } };
implements!(scenarios::units::Quantity: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use scenarios::units::UnitFault as _;
const _: () = { fn f(v: &scenarios::units::UnitFault) { match v {
    scenarios::units::UnitFault::NotANumber {  } => {  }
    scenarios::units::UnitFault::NoUnit {  } => {  }
    scenarios::units::UnitFault::UnknownUnit { 0: f0 } => { let _: &String = f0; }
    scenarios::units::UnitFault::Negative {  } => {  }
    scenarios::units::UnitFault::Zero {  } => {  }
    scenarios::units::UnitFault::TooLarge {  } => {  }
    scenarios::units::UnitFault::TooPrecise {  } => {  }
} } };
implements!(scenarios::units::UnitFault: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use scenarios::units::duration as _;
const _: () = { fn f(a0: &str) { let _: std::result::Result<sim_core::kernel::time::SimDuration, scenarios::units::UnitError> = scenarios::units::duration(a0); } };
use scenarios::units::size as _;
const _: () = { fn f(a0: &str) { let _: std::result::Result<i64, scenarios::units::UnitError> = scenarios::units::size(a0); } };
use scenarios::units::cpus as _;
const _: () = { fn f(a0: &str) { let _: std::result::Result<i64, scenarios::units::UnitError> = scenarios::units::cpus(a0); } };
use scenarios::units::percentage as _;
const _: () = { fn f(a0: &str) { let _: std::result::Result<sim_core::kernel::random::Ppm, scenarios::units::UnitError> = scenarios::units::percentage(a0); } };
use scenarios::units::ratio as _;
const _: () = { fn f(a0: &str) { let _: std::result::Result<u32, scenarios::units::UnitError> = scenarios::units::ratio(a0); } };
use scenarios::units::rate as _;
const _: () = { fn f(a0: &str) { let _: std::result::Result<sim_core::kernel::time::SimDuration, scenarios::units::UnitError> = scenarios::units::rate(a0); } };
use scenarios::Cluster as _;
use scenarios::stack_deploy as _;
const _: () = { fn f(a0: &str, a1: &[stacks::StackFile], a2: &stacks::Client<'_>) { let _: std::result::Result<sim_core::model::command::StackDeploy, stacks::StackError> = scenarios::stack_deploy(a0, a1, a2); } };
use scenarios::CommandProblem as _;
const _: () = { fn f(v: &scenarios::CommandProblem) { match v {
    scenarios::CommandProblem::Empty {  } => {  }
    scenarios::CommandProblem::UnclosedQuote {  } => {  }
    scenarios::CommandProblem::Shell { 0: f0 } => { let _: &char = f0; }
    scenarios::CommandProblem::UnknownCommand { 0: f0 } => { let _: &String = f0; }
    scenarios::CommandProblem::UnsupportedCommand { 0: f0 } => { let _: &String = f0; }
    scenarios::CommandProblem::UnknownFlag { 0: f0 } => { let _: &String = f0; }
    scenarios::CommandProblem::UnsupportedFlag { 0: f0 } => { let _: &String = f0; }
    scenarios::CommandProblem::BadValue { flag: f0, value: f1, reason: f2 } => { let _: &String = f0; let _: &String = f1; let _: &String = f2; }
    scenarios::CommandProblem::Usage { 0: f0 } => { let _: &String = f0; }
    scenarios::CommandProblem::StackFile { 0: f0 } => { let _: &String = f0; }
} } };
implements!(scenarios::CommandProblem: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + std::fmt::Display);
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
    scenarios::Problem::Unit { 0: f0 } => { let _: &scenarios::units::UnitError = f0; }
    scenarios::Problem::OutOfRange { what: f0, text: f1, max: f2 } => { let _: &&'static str = f0; let _: &String = f1; let _: &u64 = f2; }
    scenarios::Problem::UnknownName { kind: f0, name: f1 } => { let _: &scenarios::NameKind = f0; let _: &String = f1; }
    scenarios::Problem::DuplicateName { kind: f0, name: f1 } => { let _: &scenarios::NameKind = f0; let _: &String = f1; }
    scenarios::Problem::Placeholder {  } => {  }
    scenarios::Problem::OutOfOrder { after: f0 } => { let _: &String = f0; }
    scenarios::Problem::AfterEnd { until: f0 } => { let _: &String = f0; }
    scenarios::Problem::EmptyInterval {  } => {  }
    scenarios::Problem::Contradiction { 0: f0 } => { let _: &&'static str = f0; }
    scenarios::Problem::Refused { 0: f0 } => { let _: &String = f0; }
    scenarios::Problem::Command { 0: f0 } => { let _: &scenarios::CommandProblem = f0; }
} } };
implements!(scenarios::Problem: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + std::fmt::Display);
use scenarios::ScenarioError as _;
const _: () = { fn f(v: &scenarios::ScenarioError) { let scenarios::ScenarioError { at: f0, problem: f1, help: f2 } = v; let _: &scenarios::Location = f0; let _: &scenarios::Problem = f1; let _: &String = f2; } };
implements!(scenarios::ScenarioError: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
implements!(scenarios::ScenarioErrors: From<scenarios::ScenarioError>);
implements!(scenarios::ScenarioError: std::error::Error + std::fmt::Display);
use scenarios::ScenarioErrors as _;
const _: () = { fn f(a0: &scenarios::ScenarioErrors) { let _: _ = <scenarios::ScenarioErrors>::iter(a0); } };
const _: () = { fn f(a0: scenarios::ScenarioErrors, a1: &str) { let _: scenarios::ScenarioErrors = <scenarios::ScenarioErrors>::typed_with(a0, a1); } };
const _: () = { fn f(a0: scenarios::ScenarioErrors, a1: &[(String, String)]) { let _: scenarios::ScenarioErrors = <scenarios::ScenarioErrors>::caused_by(a0, a1); } };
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
use scenarios::Expectation as _;
const _: () = { fn f(v: &scenarios::Expectation) { let scenarios::Expectation { when: f0, subject: f1, because: f2, at: f3 } = v; let _: &scenarios::When = f0; let _: &scenarios::ExpectationSubject = f1; let _: &Option<String> = f2; let _: &scenarios::Location = f3; } };
implements!(scenarios::Expectation: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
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
use scenarios::keys as _;
const _: () = { fn f(a0: &[u8]) { let _: Option<Vec<String>> = scenarios::keys(a0); } };
use scenarios::text_of as _;
const _: () = { fn f(a0: &[u8], a1: &str) { let _: std::result::Result<String, scenarios::ScenarioErrors> = scenarios::text_of(a0, a1); } };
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
use scenarios::Outcome as _;
const _: () = { fn f(v: &scenarios::Outcome) { let _: &(scenarios::CommandOutcome) = v; } };
use scenarios::Subject as _;
const _: () = { fn f(v: &scenarios::Subject) { let _: &(scenarios::ExpectationSubject) = v; } };
use scenarios::ManagerStatus as _;
const _: () = { fn f(v: &scenarios::ManagerStatus) { let _: &(scenarios::ManagerCondition) = v; } };
