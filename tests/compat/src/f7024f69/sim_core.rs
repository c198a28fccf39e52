//! The public items that this release adds to `sim_core`. Written by `pin_api.py`; never change it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)] struct Own;
const _: () = { fn f<'a>(a0: &'a sim_core::bench::lives::LifePlan, a1: impl Into<sim_core::policy::SharedPolicy>) { let _: sim_core::bench::lives::Life<'a> = <sim_core::bench::lives::Life<'a>>::with_policy(a0, a1); } };
use sim_core::bench::lives::services_recover_with_policy as _;
const _: () = { fn f(a0: &sim_core::bench::lives::LifePlan, a1: impl Into<sim_core::policy::SharedPolicy>) { let _: std::result::Result<(), proptest::test_runner::TestCaseError> = sim_core::bench::lives::services_recover_with_policy(a0, a1); } };
use sim_core::bench::properties::SchedulerUnderTest as _;
const _: () = { fn f() { let _: sim_core::bench::properties::SchedulerUnderTest = <sim_core::bench::properties::SchedulerUnderTest>::swarmkit(); } };
const _: () = { fn f(a0: impl Into<sim_core::policy::SharedPolicy>) { let _: sim_core::bench::properties::SchedulerUnderTest = <sim_core::bench::properties::SchedulerUnderTest>::with_policy(a0); } };
const _: () = { fn f(a0: sim_core::bench::properties::SchedulerUnderTest, a1: u64) { let _: sim_core::bench::properties::SchedulerUnderTest = <sim_core::bench::properties::SchedulerUnderTest>::seeded_ties(a0, a1); } };
const _: () = { fn f(a0: sim_core::bench::properties::SchedulerUnderTest, a1: &sim_core::bench::LoopSettings) { let _: sim_core::bench::properties::SchedulerUnderTest = <sim_core::bench::properties::SchedulerUnderTest>::settings(a0, a1); } };
const _: () = { fn f(a0: &sim_core::bench::properties::SchedulerUnderTest, a1: &sim_core::bench::properties::Scene, a2: impl FnMut(&sim_core::bench::Store) -> std::result::Result<(), proptest::test_runner::TestCaseError>) { let _: std::result::Result<(), proptest::test_runner::TestCaseError> = <sim_core::bench::properties::SchedulerUnderTest>::always(a0, a1, a2); } };
const _: () = { fn f(a0: &sim_core::bench::properties::SchedulerUnderTest, a1: &sim_core::bench::properties::Scene) { let _: std::result::Result<(), proptest::test_runner::TestCaseError> = <sim_core::bench::properties::SchedulerUnderTest>::is_sound(a0, a1); } };
const _: () = { fn f(a0: &sim_core::bench::properties::SchedulerUnderTest, a1: &sim_core::bench::properties::Scene) { let _: std::result::Result<(), proptest::test_runner::TestCaseError> = <sim_core::bench::properties::SchedulerUnderTest>::refuses_only_without_room(a0, a1); } };
const _: () = { fn f(a0: &sim_core::bench::properties::SchedulerUnderTest, a1: &sim_core::bench::properties::Scene) { let _: std::result::Result<(), proptest::test_runner::TestCaseError> = <sim_core::bench::properties::SchedulerUnderTest>::never_moves_a_task(a0, a1); } };
const _: () = { fn f(a0: &sim_core::bench::properties::SchedulerUnderTest, a1: &sim_core::bench::properties::Scene) { let _: std::result::Result<(), proptest::test_runner::TestCaseError> = <sim_core::bench::properties::SchedulerUnderTest>::spreads_evenly(a0, a1); } };
implements!(sim_core::bench::properties::SchedulerUnderTest: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default);
use sim_core::bench::GivenTask as _;
const _: () = { fn f(v: &sim_core::bench::GivenTask) { let sim_core::bench::GivenTask { runs_from: f0, runs_until: f1, listens_from: f2, ends: f3, .. } = v; let _: &Option<sim_core::kernel::time::SimTime> = f0; let _: &Option<sim_core::kernel::time::SimTime> = f1; let _: &Option<sim_core::kernel::time::SimTime> = f2; let _: &Option<sim_core::kernel::time::SimTime> = f3; } };
implements!(sim_core::bench::GivenTask: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default);
use sim_core::bench::ProxyBench as _;
const _: () = { fn f(a0: &sim_core::model::setup::Setup, a1: &sim_core::model::spec::ServiceSpec, a2: &sim_core::model::spec::ServiceSpec, a3: Vec<sim_core::bench::GivenTask>) { let _: Option<sim_core::bench::ProxyBench> = <sim_core::bench::ProxyBench>::new(a0, a1, a2, a3); } };
const _: () = { fn f(a0: &sim_core::bench::ProxyBench, a1: &[(sim_core::kernel::time::SimTime, sim_core::kernel::time::SimTime)], a2: Option<sim_core::kernel::time::SimTime>) { let _: sim_core::bench::ProxyReplay = <sim_core::bench::ProxyBench>::run(a0, a1, a2); } };
implements!(sim_core::bench::ProxyBench: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
use sim_core::bench::ProxyReplay as _;
const _: () = { fn f(v: &sim_core::bench::ProxyReplay) { let sim_core::bench::ProxyReplay { lists: f0, failures: f1, tally: f2, .. } = v; let _: &Vec<Vec<usize>> = f0; let _: &Vec<(sim_core::model::fact::RequestsFailed, Option<sim_core::model::fact::ProxyFailure>)> = f1; let _: &sim_core::traffic::Tally = f2; } };
implements!(sim_core::bench::ProxyReplay: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default);
const _: () = { fn f(a0: &sim_core::bench::Store, a1: &sim_core::model::network::Network) { let _: Option<sim_core::AddressUse> = <sim_core::bench::Store>::address_use(a0, a1); } };
const _: () = { fn f(a0: &mut sim_core::bench::Bench, a1: impl Into<sim_core::policy::SharedPolicy>) { let _: () = <sim_core::bench::Bench>::set_policy(a0, a1); } };
const _: () = { fn f(a0: &sim_core::bench::Bench) { let _: &[sim_core::model::explanation::PolicyExplanation] = <sim_core::bench::Bench>::policy_explanations(a0); } };
const _: () = { fn f(a0: &sim_core::bench::Bench, a1: sim_core::model::ids::TaskId) { let _: Option<sim_core::model::explanation::PolicyExplanation> = <sim_core::bench::Bench>::explain_policy_now(a0, a1); } };
use sim_core::client::EngineEvent as _;
const _: () = { fn f(v: &sim_core::client::EngineEvent) { let sim_core::client::EngineEvent { time: f0, kind: f1, action: f2, id: f3, attributes: f4, scope: f5, .. } = v; let _: &sim_core::kernel::time::SimTime = f0; let _: &&'static str = f1; let _: &&'static str = f2; let _: &String = f3; let _: &sim_core::model::spec::Labels = f4; let _: &&'static str = f5; } };
implements!(sim_core::client::EngineEvent: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::client::exposed_ports as _;
const _: () = { fn f(a0: &str) { let _: &'static [u16] = sim_core::client::exposed_ports(a0); } };
use sim_core::client::full_command as _;
const _: () = { fn f(a0: &str, a1: &[String], a2: &[String]) { let _: Vec<String> = sim_core::client::full_command(a0, a1, a2); } };
use sim_core::client::NetworkSummary as _;
const _: () = { fn f(v: &sim_core::client::NetworkSummary) { let sim_core::client::NetworkSummary { id: f0, name: f1, is_swarm: f2, attachable: f3, ingress: f4, subnets: f5, .. } = v; let _: &String = f0; let _: &String = f1; let _: &bool = f2; let _: &bool = f3; let _: &bool = f4; let _: &Vec<(sim_core::model::network::Subnet, std::net::Ipv4Addr)> = f5; } };
implements!(sim_core::client::NetworkSummary: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::client::TaskContainer as _;
const _: () = { fn f(v: &sim_core::client::TaskContainer) { let sim_core::client::TaskContainer { id: f0, name: f1, task: f2, image: f3, command: f4, labels: f5, health: f6, status: f7, ports: f8, created_at: f9, started_at: f10, exited: f11, oom_killed: f12, .. } = v; let _: &String = f0; let _: &String = f1; let _: &std::sync::Arc<sim_core::model::task::Task> = f2; let _: &String = f3; let _: &Vec<String> = f4; let _: &sim_core::model::spec::Labels = f5; let _: &Option<&'static str> = f6; let _: &String = f7; let _: &Vec<sim_core::model::spec::PortConfig> = f8; let _: &sim_core::kernel::time::SimTime = f9; let _: &Option<sim_core::kernel::time::SimTime> = f10; let _: &Option<(sim_core::kernel::time::SimTime, i32)> = f11; let _: &bool = f12; } };
implements!(sim_core::client::TaskContainer: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::client::has_terminal as _;
const _: () = { fn f(a0: &sim_core::model::spec::ContainerSpec) { let _: bool = sim_core::client::has_terminal(a0); } };
use sim_core::client::volume_fields as _;
const _: () = { fn f(a0: &sim_core::model::command::VolumeCommand) { let _: Vec<&'static str> = sim_core::client::volume_fields(a0); } };
use sim_core::metrics::keys as _;
use sim_core::metrics::keys::TIME_TO_HEAL as _;
const _: () = { fn f() { let _: &str = sim_core::metrics::keys::TIME_TO_HEAL; } };
use sim_core::metrics::keys::TIME_UNTIL_LISTED_AS_HEALED as _;
const _: () = { fn f() { let _: &str = sim_core::metrics::keys::TIME_UNTIL_LISTED_AS_HEALED; } };
use sim_core::metrics::keys::TASKS_DESIRED as _;
const _: () = { fn f() { let _: &str = sim_core::metrics::keys::TASKS_DESIRED; } };
use sim_core::metrics::keys::TASKS_ALIVE as _;
const _: () = { fn f() { let _: &str = sim_core::metrics::keys::TASKS_ALIVE; } };
use sim_core::metrics::keys::TASKS_LISTED_AS_RUNNING as _;
const _: () = { fn f() { let _: &str = sim_core::metrics::keys::TASKS_LISTED_AS_RUNNING; } };
use sim_core::metrics::keys::REPLICAS_SERVING as _;
const _: () = { fn f() { let _: &str = sim_core::metrics::keys::REPLICAS_SERVING; } };
use sim_core::metrics::keys::REPLICAS_LOST as _;
const _: () = { fn f() { let _: &str = sim_core::metrics::keys::REPLICAS_LOST; } };
use sim_core::metrics::keys::TASK_FAILURES as _;
const _: () = { fn f() { let _: &str = sim_core::metrics::keys::TASK_FAILURES; } };
use sim_core::metrics::keys::TASK_FAILURES_LISTED as _;
const _: () = { fn f() { let _: &str = sim_core::metrics::keys::TASK_FAILURES_LISTED; } };
use sim_core::metrics::keys::REPLICA_TIME_LOST as _;
const _: () = { fn f() { let _: &str = sim_core::metrics::keys::REPLICA_TIME_LOST; } };
use sim_core::metrics::keys::DOWNTIME as _;
const _: () = { fn f() { let _: &str = sim_core::metrics::keys::DOWNTIME; } };
use sim_core::metrics::keys::REPLICA_TIME_LISTED_AS_MISSING as _;
const _: () = { fn f() { let _: &str = sim_core::metrics::keys::REPLICA_TIME_LISTED_AS_MISSING; } };
use sim_core::metrics::keys::STARTS_WITHOUT_DATA as _;
const _: () = { fn f() { let _: &str = sim_core::metrics::keys::STARTS_WITHOUT_DATA; } };
use sim_core::metrics::keys::SECOND_WRITERS as _;
const _: () = { fn f() { let _: &str = sim_core::metrics::keys::SECOND_WRITERS; } };
const _: () = { fn f(a0: &sim_core::metrics::Names, a1: sim_core::model::fact::CommandId) { let _: Option<&sim_core::model::command::DockerCommand> = <sim_core::metrics::Names>::command(a0, a1); } };
const _: () = { fn f(a0: &sim_core::metrics::Names) { let _: usize = <sim_core::metrics::Names>::zone_count(a0); } };
const _: () = { fn f(a0: &sim_core::metrics::Names, a1: &sim_core::model::fault::Fault, a2: &str) { let _: String = <sim_core::metrics::Names>::fault_on(a0, a1, a2); } };
use sim_core::metrics::AllocatedNetwork as _;
const _: () = { fn f(v: &sim_core::metrics::AllocatedNetwork) { let sim_core::metrics::AllocatedNetwork { created: f0, network: f1, overlaps: f2, .. } = v; let _: &sim_core::kernel::time::SimTime = f0; let _: &std::sync::Arc<sim_core::model::network::Network> = f1; let _: &Vec<(sim_core::model::network::Subnet, Vec<sim_core::model::ids::HostId>)> = f2; } };
implements!(sim_core::metrics::AllocatedNetwork: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
const _: () = { fn f(a0: &sim_core::metrics::ObjectIndex, a1: sim_core::model::ids::ServiceId) { let _: String = <sim_core::metrics::ObjectIndex>::unique_service_name(a0, a1); } };
const _: () = { fn f(a0: &sim_core::metrics::ObjectIndex, a1: sim_core::kernel::trace::FactId) { let _: Option<&sim_core::model::extended_fault::ExtendedFault> = <sim_core::metrics::ObjectIndex>::extended_fault(a0, a1); } };
const _: () = { fn f(a0: &sim_core::metrics::ObjectIndex) { let _: _ = <sim_core::metrics::ObjectIndex>::extended_faults(a0); } };
const _: () = { fn f(a0: &sim_core::metrics::ObjectIndex) { let _: Option<sim_core::kernel::time::SimTime> = <sim_core::metrics::ObjectIndex>::horizon(a0); } };
const _: () = { fn f(a0: &sim_core::metrics::ObjectIndex, a1: sim_core::kernel::trace::FactId) { let _: Option<&sim_core::model::fact::ProxyFailure> = <sim_core::metrics::ObjectIndex>::proxy_failure(a0, a1); } };
const _: () = { fn f(a0: &sim_core::metrics::ObjectIndex, a1: sim_core::model::ids::ServiceId) { let _: u64 = <sim_core::metrics::ObjectIndex>::alive_of_service(a0, a1); } };
const _: () = { fn f(a0: &sim_core::metrics::ObjectIndex, a1: sim_core::model::ids::HostId) { let _: u64 = <sim_core::metrics::ObjectIndex>::alive_on_host(a0, a1); } };
const _: () = { fn f(a0: &sim_core::metrics::ObjectIndex, a1: sim_core::model::ids::TaskId) { let _: Option<sim_core::model::ids::HostId> = <sim_core::metrics::ObjectIndex>::host_of_container(a0, a1); } };
const _: () = { fn f(a0: &sim_core::metrics::Origins, a1: sim_core::kernel::trace::FactId) { let _: Option<sim_core::kernel::trace::FactId> = <sim_core::metrics::Origins>::nearest(a0, a1); } };
use sim_core::metrics::Repetitions as _;
const _: () = { fn f(a0: &sim_core::metrics::Repetitions) { let _: bool = <sim_core::metrics::Repetitions>::is_empty(a0); } };
const _: () = { fn f(a0: &sim_core::metrics::Repetitions, a1: sim_core::model::ids::TaskId) { let _: bool = <sim_core::metrics::Repetitions>::has_task(a0, a1); } };
const _: () = { fn f(a0: &sim_core::metrics::Repetitions, a1: sim_core::model::ids::TaskId) { let _: u64 = <sim_core::metrics::Repetitions>::after(a0, a1); } };
const _: () = { fn f(a0: &sim_core::metrics::Repetitions, a1: sim_core::kernel::trace::FactId) { let _: Option<&[sim_core::model::ids::TaskId]> = <sim_core::metrics::Repetitions>::merged_into(a0, a1); } };
const _: () = { fn f(a0: &sim_core::metrics::Repetitions, a1: sim_core::kernel::trace::FactId) { let _: bool = <sim_core::metrics::Repetitions>::hides_cause_of(a0, a1); } };
const _: () = { fn f(a0: &sim_core::metrics::Repetitions) { let _: _ = <sim_core::metrics::Repetitions>::services(a0); } };
const _: () = { fn f(a0: &sim_core::metrics::Repetitions, a1: sim_core::model::ids::ServiceId) { let _: _ = <sim_core::metrics::Repetitions>::spans(a0, a1); } };
const _: () = { fn f(a0: &sim_core::metrics::Repetitions, a1: sim_core::model::ids::ServiceId, a2: sim_core::kernel::time::SimTime) { let _: bool = <sim_core::metrics::Repetitions>::covers(a0, a1, a2); } };
implements!(sim_core::metrics::Repetitions: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default);
const _: () = { fn f(v: &sim_core::metrics::MetricKind) { let sim_core::metrics::MetricKind { name: f0, label: f1, meaning: f2, .. } = v; let _: &&'static str = f0; let _: &&'static str = f1; let _: &&'static str = f2; } };
use sim_core::metrics::ReachabilityChange as _;
const _: () = { fn f(v: &sim_core::metrics::ReachabilityChange) { let sim_core::metrics::ReachabilityChange { time: f0, node: f1, is_reachable: f2, .. } = v; let _: &sim_core::kernel::time::SimTime = f0; let _: &sim_core::model::ids::NodeId = f1; let _: &bool = f2; } };
implements!(sim_core::metrics::ReachabilityChange: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
const _: () = { fn f(a0: &sim_core::model::cluster::Cluster, a1: &str, a2: u64) { let _: bool = <sim_core::model::cluster::Cluster>::has_issued(a0, a1, a2); } };
use sim_core::model::command::ExtendedCommand as _;
const _: () = { fn f(v: &sim_core::model::command::ExtendedCommand) { match v {
    sim_core::model::command::ExtendedCommand::Volume { 0: f0 } => { let _: &sim_core::model::command::VolumeCommand = f0; }
    sim_core::model::command::ExtendedCommand::InitSwarm { init: f0, settings: f1 } => { let _: &sim_core::model::command::SwarmCommand = f0; let _: &Box<sim_core::model::command::SwarmUpdate> = f1; }
    sim_core::model::command::ExtendedCommand::UpdateSwarm { 0: f0 } => { let _: &Box<sim_core::model::command::SwarmUpdate> = f0; }
    sim_core::model::command::ExtendedCommand::UpdateNode { node: f0, spec: f1 } => { let _: &sim_core::model::command::NodeReference = f0; let _: &sim_core::model::node::NodeSpec = f1; }
    sim_core::model::command::ExtendedCommand::UpdateFile { 0: f0 } => { let _: &Box<sim_core::model::file::FileSpec> = f0; } _ => {}
} } };
const _: () = { fn f(a0: &sim_core::model::command::ExtendedCommand) { let _: sim_core::model::command::DockerCommand = <sim_core::model::command::ExtendedCommand>::stand_in(a0); } };
implements!(sim_core::model::command::ExtendedCommand: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::command::SwarmUpdate as _;
const _: () = { fn f(v: &sim_core::model::command::SwarmUpdate) { let sim_core::model::command::SwarmUpdate { change: f0, labels: f1, log_entries_for_slow_followers: f2, keep_old_snapshots: f3, election_tick: f4, heartbeat_tick: f5, log_driver: f6, external_cas: f7, force_rotate: f8, root: f9, rotated_tokens: f10, rotates_unlock_key: f11, .. } = v; let _: &sim_core::model::command::SwarmChange = f0; let _: &sim_core::model::spec::Labels = f1; let _: &Option<u64> = f2; let _: &Option<u64> = f3; let _: &Option<u64> = f4; let _: &Option<u64> = f5; let _: &Option<sim_core::model::spec::Driver> = f6; let _: &Vec<sim_core::model::ExternalCa> = f7; let _: &Option<u64> = f8; let _: &Option<sim_core::model::RootCertificate> = f9; let _: &Vec<sim_core::model::node::NodeRole> = f10; let _: &bool = f11; } };
implements!(sim_core::model::command::SwarmUpdate: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::model::command::VolumeCommand as _;
const _: () = { fn f(v: &sim_core::model::command::VolumeCommand) { match v {
    sim_core::model::command::VolumeCommand::Create { 0: f0 } => { let _: &sim_core::model::volume::VolumeSpec = f0; }
    sim_core::model::command::VolumeCommand::List { 0: f0 } => { let _: &sim_core::model::command::Listing = f0; }
    sim_core::model::command::VolumeCommand::Inspect { volumes: f0, format: f1 } => { let _: &Vec<String> = f0; let _: &sim_core::model::command::InspectFormat = f1; }
    sim_core::model::command::VolumeCommand::Remove { volumes: f0, force: f1 } => { let _: &Vec<String> = f0; let _: &bool = f1; }
    sim_core::model::command::VolumeCommand::Prune { filters: f0, force: f1 } => { let _: &Vec<(String, String)> = f0; let _: &bool = f1; } _ => {}
} } };
implements!(sim_core::model::command::VolumeCommand: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
const _: () = { fn f() { let _: usize = <sim_core::model::command::Template>::DEPTH_MAX; } };
const _: () = { fn f(a0: &str) { let _: Option<sim_core::model::command::NodeReference> = <sim_core::model::command::NodeReference>::parse_nth(a0); } };
use sim_core::model::details as _;
use sim_core::model::details::CommandDetails as _;
const _: () = { fn f(v: &sim_core::model::details::CommandDetails) { let sim_core::model::details::CommandDetails { errors: f0, changes: f1, logs: f2, volumes: f3, .. } = v; let _: &Vec<sim_core::model::details::DockerError> = f0; let _: &Vec<sim_core::model::details::ObjectChange> = f1; let _: &Vec<sim_core::model::details::LogRecord> = f2; let _: &Vec<String> = f3; } };
implements!(sim_core::model::details::CommandDetails: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::model::details::DockerError as _;
const _: () = { fn f(v: &sim_core::model::details::DockerError) { let sim_core::model::details::DockerError { kind: f0, reason: f1, attempt: f2, description: f3, api_message: f4, printed: f5, .. } = v; let _: &sim_core::model::details::ErrorKind = f0; let _: &Option<sim_core::model::details::ErrorReason> = f1; let _: &Option<sim_core::model::details::ObjectChange> = f2; let _: &String = f3; let _: &String = f4; let _: &String = f5; } };
implements!(sim_core::model::details::DockerError: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + sim_core::kernel::digest::StateDigest);
use sim_core::model::details::ErrorKind as _;
const _: () = { fn f(v: &sim_core::model::details::ErrorKind) { match v {
    sim_core::model::details::ErrorKind::NotFound {  } => {  }
    sim_core::model::details::ErrorKind::Conflict {  } => {  }
    sim_core::model::details::ErrorKind::Invalid {  } => {  }
    sim_core::model::details::ErrorKind::Forbidden {  } => {  }
    sim_core::model::details::ErrorKind::Unimplemented {  } => {  }
    sim_core::model::details::ErrorKind::Unavailable {  } => {  }
    sim_core::model::details::ErrorKind::TimedOut {  } => {  }
    sim_core::model::details::ErrorKind::Other {  } => {  } _ => {}
} } };
const _: () = { fn f(a0: sim_core::model::details::ErrorKind) { let _: u16 = <sim_core::model::details::ErrorKind>::http_status(a0); } };
implements!(sim_core::model::details::ErrorKind: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::details::ErrorReason as _;
const _: () = { fn f(v: &sim_core::model::details::ErrorReason) { match v {
    sim_core::model::details::ErrorReason::Missing { kind: f0, name: f1 } => { let _: &sim_core::bench::ObjectKind = f0; let _: &String = f1; }
    sim_core::model::details::ErrorReason::Constraint { 0: f0 } => { let _: &sim_core::model::constraint::ConstraintError = f0; }
    sim_core::model::details::ErrorReason::JoinTimeout {  } => {  }
    sim_core::model::details::ErrorReason::LogsIncomplete {  } => {  }
    sim_core::model::details::ErrorReason::VolumeMissing { name: f0, elsewhere: f1 } => { let _: &String = f0; let _: &Vec<sim_core::model::ids::HostId> = f1; }
    sim_core::model::details::ErrorReason::VolumeInUse { name: f0, tasks: f1 } => { let _: &String = f0; let _: &Vec<sim_core::model::ids::TaskId> = f1; } _ => {}
} } };
implements!(sim_core::model::details::ErrorReason: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::details::ObjectKind as _;
use sim_core::model::details::ObjectChange as _;
const _: () = { fn f(v: &sim_core::model::details::ObjectChange) { let sim_core::model::details::ObjectChange { action: f0, kind: f1, name: f2, id: f3, .. } = v; let _: &sim_core::model::details::Action = f0; let _: &sim_core::bench::ObjectKind = f1; let _: &String = f2; let _: &Option<String> = f3; } };
implements!(sim_core::model::details::ObjectChange: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + std::fmt::Display);
use sim_core::model::details::Action as _;
const _: () = { fn f(v: &sim_core::model::details::Action) { match v {
    sim_core::model::details::Action::Create {  } => {  }
    sim_core::model::details::Action::Update {  } => {  }
    sim_core::model::details::Action::Remove {  } => {  } _ => {}
} } };
implements!(sim_core::model::details::Action: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::details::LogRecord as _;
const _: () = { fn f(v: &sim_core::model::details::LogRecord) { let sim_core::model::details::LogRecord { time: f0, task: f1, service: f2, node: f3, stream: f4, text: f5, .. } = v; let _: &sim_core::kernel::time::SimTime = f0; let _: &sim_core::model::ids::TaskId = f1; let _: &Option<sim_core::model::ids::ServiceId> = f2; let _: &Option<sim_core::model::ids::NodeId> = f3; let _: &sim_core::model::details::LogStream = f4; let _: &String = f5; } };
implements!(sim_core::model::details::LogRecord: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::details::LogStream as _;
const _: () = { fn f(v: &sim_core::model::details::LogStream) { match v {
    sim_core::model::details::LogStream::Stdout {  } => {  } _ => {}
} } };
implements!(sim_core::model::details::LogStream: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::explanation::NodeVerdict as _;
const _: () = { fn f(v: &sim_core::model::explanation::NodeVerdict) { match v {
    sim_core::model::explanation::NodeVerdict::Ranked { 0: f0 } => { let _: &sim_core::model::explanation::Rank = f0; }
    sim_core::model::explanation::NodeVerdict::RejectedByPolicy { 0: f0 } => { let _: &String = f0; }
    sim_core::model::explanation::NodeVerdict::RejectedByFilter { filter: f0, detail: f1 } => { let _: &&'static str = f0; let _: &String = f1; } _ => {}
} } };
implements!(sim_core::model::explanation::NodeVerdict: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + std::fmt::Display);
use sim_core::model::explanation::PolicyExplanation as _;
const _: () = { fn f(v: &sim_core::model::explanation::PolicyExplanation) { let sim_core::model::explanation::PolicyExplanation { task: f0, service: f1, slot: f2, time: f3, nodes: f4, outcome: f5, .. } = v; let _: &sim_core::model::ids::TaskId = f0; let _: &String = f1; let _: &sim_core::model::task::Slot = f2; let _: &sim_core::kernel::time::SimTime = f3; let _: &Vec<(sim_core::model::ids::NodeId, sim_core::model::explanation::NodeVerdict)> = f4; let _: &sim_core::model::explanation::PolicyOutcome = f5; } };
const _: () = { fn f(a0: &sim_core::model::explanation::PolicyExplanation, a1: impl Fn(sim_core::model::ids::NodeId) -> String) { let _: String = <sim_core::model::explanation::PolicyExplanation>::text(a0, a1); } };
const _: () = { fn f(a0: &sim_core::model::explanation::PolicyExplanation) { let _: Option<sim_core::model::ids::NodeId> = <sim_core::model::explanation::PolicyExplanation>::node(a0); } };
const _: () = { fn f(a0: &sim_core::model::explanation::PolicyExplanation, a1: impl Fn(sim_core::model::ids::NodeId) -> String) { let _: String = <sim_core::model::explanation::PolicyExplanation>::decision(a0, a1); } };
implements!(sim_core::model::explanation::PolicyExplanation: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::explanation::PolicyOutcome as _;
const _: () = { fn f(v: &sim_core::model::explanation::PolicyOutcome) { match v {
    sim_core::model::explanation::PolicyOutcome::Placed { 0: f0 } => { let _: &sim_core::model::ids::NodeId = f0; }
    sim_core::model::explanation::PolicyOutcome::Confirmed { 0: f0 } => { let _: &sim_core::model::ids::NodeId = f0; }
    sim_core::model::explanation::PolicyOutcome::Refused { 0: f0 } => { let _: &String = f0; } _ => {}
} } };
implements!(sim_core::model::explanation::PolicyOutcome: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::explanation::Rank as _;
const _: () = { fn f() { let _: sim_core::model::explanation::Rank = <sim_core::model::explanation::Rank>::new(); } };
const _: () = { fn f(a0: sim_core::model::explanation::Rank, a1: &'static str, a2: impl Into<i64>) { let _: sim_core::model::explanation::Rank = <sim_core::model::explanation::Rank>::lowest(a0, a1, a2); } };
const _: () = { fn f(a0: sim_core::model::explanation::Rank, a1: &'static str, a2: impl Into<i64>) { let _: sim_core::model::explanation::Rank = <sim_core::model::explanation::Rank>::highest(a0, a1, a2); } };
const _: () = { fn f(a0: sim_core::model::explanation::Rank, a1: sim_core::model::explanation::Rank) { let _: sim_core::model::explanation::Rank = <sim_core::model::explanation::Rank>::then(a0, a1); } };
const _: () = { fn f(a0: &sim_core::model::explanation::Rank) { let _: &[sim_core::model::explanation::RankKey] = <sim_core::model::explanation::Rank>::keys(a0); } };
implements!(sim_core::model::explanation::Rank: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq + std::fmt::Display);
use sim_core::model::explanation::RankKey as _;
const _: () = { fn f(v: &sim_core::model::explanation::RankKey) { let sim_core::model::explanation::RankKey { name: f0, value: f1, prefers_highest: f2, .. } = v; let _: &&'static str = f0; let _: &i64 = f1; let _: &bool = f2; } };
implements!(sim_core::model::explanation::RankKey: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
const _: () = { fn f(a0: sim_core::model::explanation::WonBy, a1: impl Fn(sim_core::model::ids::NodeId) -> String) { let _: String = <sim_core::model::explanation::WonBy>::text(a0, a1); } };
const _: () = { fn f(a0: sim_core::model::explanation::WonBy) { let _: Option<sim_core::model::ids::NodeId> = <sim_core::model::explanation::WonBy>::rival(a0); } };
use sim_core::model::extended_fault as _;
use sim_core::model::extended_fault::ExtendedFault as _;
const _: () = { fn f(v: &sim_core::model::extended_fault::ExtendedFault) { match v {
    sim_core::model::extended_fault::ExtendedFault::DiskFull { hosts: f0, log: f1 } => { let _: &Vec<sim_core::model::ids::HostId> = f0; let _: &sim_core::model::extended_fault::LogOnFullDisk = f1; }
    sim_core::model::extended_fault::ExtendedFault::FreeDisk { hosts: f0 } => { let _: &Vec<sim_core::model::ids::HostId> = f0; }
    sim_core::model::extended_fault::ExtendedFault::Block { 0: f0 } => { let _: &sim_core::model::extended_fault::Firewall = f0; }
    sim_core::model::extended_fault::ExtendedFault::Unblock { 0: f0 } => { let _: &sim_core::model::extended_fault::Firewall = f0; } _ => {}
} } };
const _: () = { fn f(a0: &sim_core::model::extended_fault::ExtendedFault) { let _: bool = <sim_core::model::extended_fault::ExtendedFault>::is_repair(a0); } };
const _: () = { fn f(a0: &sim_core::model::extended_fault::ExtendedFault) { let _: Option<sim_core::model::extended_fault::ExtendedFault> = <sim_core::model::extended_fault::ExtendedFault>::repair(a0); } };
const _: () = { fn f(a0: &sim_core::model::extended_fault::ExtendedFault) { let _: &[sim_core::model::ids::HostId] = <sim_core::model::extended_fault::ExtendedFault>::hosts(a0); } };
const _: () = { fn f(a0: &sim_core::model::extended_fault::ExtendedFault) { let _: usize = <sim_core::model::extended_fault::ExtendedFault>::target_count(a0); } };
const _: () = { fn f(a0: &sim_core::model::extended_fault::ExtendedFault) { let _: &'static str = <sim_core::model::extended_fault::ExtendedFault>::kind(a0); } };
implements!(sim_core::model::extended_fault::ExtendedFault: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::extended_fault::LogOnFullDisk as _;
const _: () = { fn f(v: &sim_core::model::extended_fault::LogOnFullDisk) { match v {
    sim_core::model::extended_fault::LogOnFullDisk::Repairable {  } => {  }
    sim_core::model::extended_fault::LogOnFullDisk::Irreparable {  } => {  }
    sim_core::model::extended_fault::LogOnFullDisk::Spared {  } => {  } _ => {}
} } };
implements!(sim_core::model::extended_fault::LogOnFullDisk: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::model::extended_fault::Firewall as _;
const _: () = { fn f(v: &sim_core::model::extended_fault::Firewall) { let sim_core::model::extended_fault::Firewall { links: f0, one_way: f1, packets: f2, .. } = v; let _: &Vec<(sim_core::model::fault::Place, sim_core::model::fault::Place)> = f0; let _: &bool = f1; let _: &sim_core::model::extended_fault::Packets = f2; } };
const _: () = { fn f(a0: Vec<(sim_core::model::fault::Place, sim_core::model::fault::Place)>, a1: bool, a2: sim_core::model::extended_fault::Packets) { let _: sim_core::model::extended_fault::Firewall = <sim_core::model::extended_fault::Firewall>::new(a0, a1, a2); } };
implements!(sim_core::model::extended_fault::Firewall: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::extended_fault::Packets as _;
const _: () = { fn f(v: &sim_core::model::extended_fault::Packets) { match v {
    sim_core::model::extended_fault::Packets::Esp {  } => {  }
    sim_core::model::extended_fault::Packets::DataPathPort { 0: f0 } => { let _: &u16 = f0; } _ => {}
} } };
const _: () = { fn f(a0: sim_core::model::extended_fault::Packets) { let _: String = <sim_core::model::extended_fault::Packets>::name(a0); } };
implements!(sim_core::model::extended_fault::Packets: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord);
use sim_core::model::fact::DataEvent as _;
const _: () = { fn f(v: &sim_core::model::fact::DataEvent) { match v {
    sim_core::model::fact::DataEvent::Empty { left: f0 } => { let _: &sim_core::model::fact::LeftCopy = f0; }
    sim_core::model::fact::DataEvent::Older { written_until: f0, left: f1 } => { let _: &sim_core::kernel::time::SimTime = f0; let _: &sim_core::model::fact::LeftCopy = f1; }
    sim_core::model::fact::DataEvent::Foreign { writer: f0, left: f1 } => { let _: &sim_core::model::ids::TaskId = f0; let _: &sim_core::model::fact::LeftCopy = f1; }
    sim_core::model::fact::DataEvent::SecondWriter { first: f0, outcome: f1 } => { let _: &sim_core::model::ids::TaskId = f0; let _: &Option<sim_core::model::setup::SecondWriter> = f1; }
    sim_core::model::fact::DataEvent::Unreadable { image: f0, written_by: f1 } => { let _: &std::sync::Arc<str> = f0; let _: &std::sync::Arc<str> = f1; }
    sim_core::model::fact::DataEvent::DiskLost {  } => {  }
    sim_core::model::fact::DataEvent::Removed {  } => {  }
    sim_core::model::fact::DataEvent::OptionsIgnored { volume: f0, created_at: f1 } => { let _: &std::sync::Arc<str> = f0; let _: &sim_core::kernel::time::SimTime = f1; }
    sim_core::model::fact::DataEvent::OtherDriver { volume: f0, driver: f1 } => { let _: &std::sync::Arc<str> = f0; let _: &std::sync::Arc<str> = f1; }
    sim_core::model::fact::DataEvent::NotShared { shared_on: f0 } => { let _: &sim_core::model::ids::HostId = f0; } _ => {}
} } };
const _: () = { fn f(a0: &sim_core::model::fact::DataEvent) { let _: Option<&sim_core::model::fact::LeftCopy> = <sim_core::model::fact::DataEvent>::left(a0); } };
const _: () = { fn f(a0: &sim_core::model::fact::DataEvent) { let _: bool = <sim_core::model::fact::DataEvent>::ends_the_program(a0); } };
implements!(sim_core::model::fact::DataEvent: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + sim_core::kernel::digest::StateDigest);
use sim_core::model::fact::DataFact as _;
const _: () = { fn f(v: &sim_core::model::fact::DataFact) { let sim_core::model::fact::DataFact { task: f0, event: f1, copy: f2, .. } = v; let _: &sim_core::model::ids::TaskId = f0; let _: &sim_core::model::fact::DataEvent = f1; let _: &sim_core::model::volume::DataCopy = f2; } };
implements!(sim_core::model::fact::DataFact: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + sim_core::kernel::digest::StateDigest);
use sim_core::model::fact::LeftCopy as _;
const _: () = { fn f(v: &sim_core::model::fact::LeftCopy) { let sim_core::model::fact::LeftCopy { exists: f0, copy: f1, .. } = v; let _: &bool = f0; let _: &sim_core::model::volume::DataCopy = f1; } };
implements!(sim_core::model::fact::LeftCopy: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + sim_core::kernel::digest::StateDigest);
use sim_core::model::fact::ExtendedFact as _;
const _: () = { fn f(v: &sim_core::model::fact::ExtendedFact) { match v {
    sim_core::model::fact::ExtendedFact::Infrastructure { event: f0 } => { let _: &sim_core::model::fact::InfrastructureEvent = f0; }
    sim_core::model::fact::ExtendedFact::Proxy { 0: f0 } => { let _: &sim_core::model::fact::ProxyFact = f0; }
    sim_core::model::fact::ExtendedFact::OutOfMemory { kill: f0 } => { let _: &sim_core::model::fact::OomKill = f0; }
    sim_core::model::fact::ExtendedFact::MemoryInUse { share: f0 } => { let _: &sim_core::model::fact::MemoryShare = f0; }
    sim_core::model::fact::ExtendedFact::Need { event: f0 } => { let _: &sim_core::model::fact::NeedFact = f0; }
    sim_core::model::fact::ExtendedFact::Data { 0: f0 } => { let _: &sim_core::model::fact::DataFact = f0; } _ => {}
} } };
const _: () = { fn f(a0: &sim_core::model::fact::ExtendedFact) { let _: sim_core::model::fact::Subject = <sim_core::model::fact::ExtendedFact>::subject(a0); } };
const _: () = { fn f(a0: &sim_core::model::fact::ExtendedFact) { let _: &'static str = <sim_core::model::fact::ExtendedFact>::kind(a0); } };
const _: () = { fn f<'a>(a0: &'a sim_core::model::fact::ExtendedFact, a1: &mut sim_core::model::fact::FactVisitor<'_, 'a>) { let _: () = <sim_core::model::fact::ExtendedFact>::visit(a0, a1); } };
implements!(sim_core::model::fact::ExtendedFact: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + sim_core::kernel::digest::StateDigest);
use sim_core::model::fact::ExtendedRecord as _;
const _: () = { fn f(v: &sim_core::model::fact::ExtendedRecord) { let _: &(sim_core::kernel::trace::Record<sim_core::model::fact::ExtendedFact>) = v; } };
use sim_core::model::fact::InfrastructureEvent as _;
const _: () = { fn f(v: &sim_core::model::fact::InfrastructureEvent) { match v {
    sim_core::model::fact::InfrastructureEvent::Fault { fault: f0 } => { let _: &std::sync::Arc<sim_core::model::extended_fault::ExtendedFault> = f0; }
    sim_core::model::fact::InfrastructureEvent::DiskNotFull { host: f0 } => { let _: &sim_core::model::ids::HostId = f0; }
    sim_core::model::fact::InfrastructureEvent::NoSpace { task: f0, host: f1 } => { let _: &sim_core::model::ids::TaskId = f0; let _: &sim_core::model::ids::HostId = f1; }
    sim_core::model::fact::InfrastructureEvent::LogTorn { host: f0, is_repairable: f1 } => { let _: &sim_core::model::ids::HostId = f0; let _: &bool = f1; }
    sim_core::model::fact::InfrastructureEvent::LogRepaired { host: f0 } => { let _: &sim_core::model::ids::HostId = f0; }
    sim_core::model::fact::InfrastructureEvent::TokenExpired { task: f0, host: f1, issued: f2, expired: f3 } => { let _: &sim_core::model::ids::TaskId = f0; let _: &sim_core::model::ids::HostId = f1; let _: &sim_core::kernel::time::SimTime = f2; let _: &sim_core::kernel::time::SimTime = f3; }
    sim_core::model::fact::InfrastructureEvent::DataPathPort { host: f0, port: f1 } => { let _: &sim_core::model::ids::HostId = f0; let _: &u64 = f1; } _ => {}
} } };
implements!(sim_core::model::fact::InfrastructureEvent: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + sim_core::kernel::digest::StateDigest);
use sim_core::model::fact::MemoryShare as _;
const _: () = { fn f(v: &sim_core::model::fact::MemoryShare) { let sim_core::model::fact::MemoryShare { task: f0, used_bytes: f1, .. } = v; let _: &sim_core::model::ids::TaskId = f0; let _: &u64 = f1; } };
const _: () = { fn f() { let _: usize = <sim_core::model::fact::MemoryShare>::RECORDED_MAX; } };
implements!(sim_core::model::fact::MemoryShare: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + sim_core::kernel::digest::StateDigest);
use sim_core::model::fact::OomKill as _;
const _: () = { fn f(v: &sim_core::model::fact::OomKill) { let sim_core::model::fact::OomKill { task: f0, host: f1, scope: f2, available_bytes: f3, used_bytes: f4, is_child: f5, .. } = v; let _: &sim_core::model::ids::TaskId = f0; let _: &sim_core::model::ids::HostId = f1; let _: &sim_core::model::fact::OomScope = f2; let _: &u64 = f3; let _: &u64 = f4; let _: &bool = f5; } };
implements!(sim_core::model::fact::OomKill: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + sim_core::kernel::digest::StateDigest);
use sim_core::model::fact::OomScope as _;
const _: () = { fn f(v: &sim_core::model::fact::OomScope) { match v {
    sim_core::model::fact::OomScope::Container {  } => {  }
    sim_core::model::fact::OomScope::Host {  } => {  } _ => {}
} } };
implements!(sim_core::model::fact::OomScope: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord + sim_core::kernel::digest::StateDigest);
use sim_core::model::fact::Absence as _;
const _: () = { fn f(v: &sim_core::model::fact::Absence) { match v {
    sim_core::model::fact::Absence::NoService {  } => {  }
    sim_core::model::fact::Absence::NoSharedNetwork {  } => {  }
    sim_core::model::fact::Absence::NotRunning {  } => {  }
    sim_core::model::fact::Absence::NotHealthy {  } => {  }
    sim_core::model::fact::Absence::Stopping {  } => {  }
    sim_core::model::fact::Absence::NotAnnounced {  } => {  }
    sim_core::model::fact::Absence::Unresolved {  } => {  }
    sim_core::model::fact::Absence::NotListening {  } => {  }
    sim_core::model::fact::Absence::WrongPort {  } => {  }
    sim_core::model::fact::Absence::Gone {  } => {  }
    sim_core::model::fact::Absence::Unreachable {  } => {  } _ => {}
} } };
implements!(sim_core::model::fact::Absence: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord + sim_core::kernel::digest::StateDigest);
use sim_core::model::fact::MissingNeed as _;
const _: () = { fn f(v: &sim_core::model::fact::MissingNeed) { let sim_core::model::fact::MissingNeed { task: f0, name: f1, port: f2, reason: f3, provider: f4, reaction: f5, is_checked: f6, .. } = v; let _: &sim_core::model::ids::TaskId = f0; let _: &std::sync::Arc<str> = f1; let _: &Option<u64> = f2; let _: &sim_core::model::fact::Absence = f3; let _: &Option<sim_core::model::ids::ServiceId> = f4; let _: &sim_core::model::fact::NeedReaction = f5; let _: &bool = f6; } };
implements!(sim_core::model::fact::MissingNeed: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + sim_core::kernel::digest::StateDigest);
use sim_core::model::fact::NeedFact as _;
const _: () = { fn f(v: &sim_core::model::fact::NeedFact) { match v {
    sim_core::model::fact::NeedFact::Missing { 0: f0 } => { let _: &sim_core::model::fact::MissingNeed = f0; }
    sim_core::model::fact::NeedFact::Met { task: f0, waited: f1 } => { let _: &sim_core::model::ids::TaskId = f0; let _: &sim_core::kernel::time::SimDuration = f1; }
    sim_core::model::fact::NeedFact::MetInCheck { task: f0 } => { let _: &sim_core::model::ids::TaskId = f0; } _ => {}
} } };
const _: () = { fn f(a0: &sim_core::model::fact::NeedFact) { let _: sim_core::model::ids::TaskId = <sim_core::model::fact::NeedFact>::task(a0); } };
implements!(sim_core::model::fact::NeedFact: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + sim_core::kernel::digest::StateDigest);
use sim_core::model::fact::NeedReaction as _;
const _: () = { fn f(v: &sim_core::model::fact::NeedReaction) { match v {
    sim_core::model::fact::NeedReaction::Exits {  } => {  }
    sim_core::model::fact::NeedReaction::Waits {  } => {  }
    sim_core::model::fact::NeedReaction::GivesUp {  } => {  }
    sim_core::model::fact::NeedReaction::FailsCheck {  } => {  } _ => {}
} } };
implements!(sim_core::model::fact::NeedReaction: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord + sim_core::kernel::digest::StateDigest);
use sim_core::model::fact::ProxyFact as _;
const _: () = { fn f(v: &sim_core::model::fact::ProxyFact) { match v {
    sim_core::model::fact::ProxyFact::Lists { proxy: f0, service: f1, tasks: f2 } => { let _: &sim_core::model::ids::TaskId = f0; let _: &sim_core::model::ids::ServiceId = f1; let _: &std::sync::Arc<[sim_core::model::ids::TaskId]> = f2; }
    sim_core::model::fact::ProxyFact::PollFails { proxy: f0, problem: f1, keeps_routes: f2 } => { let _: &sim_core::model::ids::TaskId = f0; let _: &sim_core::model::fact::ProxyProblem = f1; let _: &bool = f2; }
    sim_core::model::fact::ProxyFact::PollSucceeds { proxy: f0 } => { let _: &sim_core::model::ids::TaskId = f0; }
    sim_core::model::fact::ProxyFact::Notices { proxy: f0, service: f1, problem: f2, name: f3 } => { let _: &sim_core::model::ids::TaskId = f0; let _: &Option<sim_core::model::ids::ServiceId> = f1; let _: &sim_core::model::fact::ProxyProblem = f2; let _: &std::sync::Arc<str> = f3; }
    sim_core::model::fact::ProxyFact::Loses { 0: f0 } => { let _: &sim_core::model::fact::ProxyFailure = f0; } _ => {}
} } };
implements!(sim_core::model::fact::ProxyFact: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + sim_core::kernel::digest::StateDigest);
use sim_core::model::fact::ProxyFailure as _;
const _: () = { fn f(v: &sim_core::model::fact::ProxyFailure) { let sim_core::model::fact::ProxyFailure { proxy: f0, status: f1, service: f2, problem: f3, network: f4, is_direct: f5, ended: f6, next_poll: f7, hears_events: f8, poll_problem: f9, .. } = v; let _: &sim_core::model::ids::TaskId = f0; let _: &Option<u16> = f1; let _: &Option<sim_core::model::ids::ServiceId> = f2; let _: &Option<sim_core::model::fact::ProxyProblem> = f3; let _: &Option<sim_core::model::ids::NetworkId> = f4; let _: &bool = f5; let _: &Option<sim_core::kernel::time::SimTime> = f6; let _: &Option<sim_core::kernel::time::SimTime> = f7; let _: &bool = f8; let _: &Option<sim_core::model::fact::ProxyProblem> = f9; } };
implements!(sim_core::model::fact::ProxyFailure: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord + sim_core::kernel::digest::StateDigest);
use sim_core::model::fact::ProxyProblem as _;
const _: () = { fn f(v: &sim_core::model::fact::ProxyProblem) { match v {
    sim_core::model::fact::ProxyProblem::NotOnManager {  } => {  }
    sim_core::model::fact::ProxyProblem::NoLeader {  } => {  }
    sim_core::model::fact::ProxyProblem::NoEngine {  } => {  }
    sim_core::model::fact::ProxyProblem::NoRoute {  } => {  }
    sim_core::model::fact::ProxyProblem::NoEntryPoint {  } => {  }
    sim_core::model::fact::ProxyProblem::NoTask {  } => {  }
    sim_core::model::fact::ProxyProblem::AllFailed {  } => {  }
    sim_core::model::fact::ProxyProblem::NoName {  } => {  }
    sim_core::model::fact::ProxyProblem::LabelsOnContainers {  } => {  }
    sim_core::model::fact::ProxyProblem::NotEnabled {  } => {  }
    sim_core::model::fact::ProxyProblem::Constrained {  } => {  }
    sim_core::model::fact::ProxyProblem::PortMissing {  } => {  }
    sim_core::model::fact::ProxyProblem::BothSpellings {  } => {  }
    sim_core::model::fact::ProxyProblem::InvalidValue {  } => {  }
    sim_core::model::fact::ProxyProblem::RouterConflict {  } => {  }
    sim_core::model::fact::ProxyProblem::DefinitionConflict {  } => {  }
    sim_core::model::fact::ProxyProblem::AmbiguousService {  } => {  }
    sim_core::model::fact::ProxyProblem::MissingReference {  } => {  }
    sim_core::model::fact::ProxyProblem::SharedService {  } => {  }
    sim_core::model::fact::ProxyProblem::UnknownNetwork {  } => {  }
    sim_core::model::fact::ProxyProblem::RandomNetwork {  } => {  }
    sim_core::model::fact::ProxyProblem::OtherNetwork {  } => {  }
    sim_core::model::fact::ProxyProblem::NoSwarmProvider {  } => {  }
    sim_core::model::fact::ProxyProblem::ConfigurationFile {  } => {  }
    sim_core::model::fact::ProxyProblem::ConfigurationFolder {  } => {  }
    sim_core::model::fact::ProxyProblem::FlagRemoved {  } => {  }
    sim_core::model::fact::ProxyProblem::FlagTooNew {  } => {  }
    sim_core::model::fact::ProxyProblem::UnknownLabel {  } => {  }
    sim_core::model::fact::ProxyProblem::MissingProvider {  } => {  }
    sim_core::model::fact::ProxyProblem::NoSocket {  } => {  }
    sim_core::model::fact::ProxyProblem::ContainersNotSimulated {  } => {  }
    sim_core::model::fact::ProxyProblem::Ignored {  } => {  }
    sim_core::model::fact::ProxyProblem::NotSimulated {  } => {  } _ => {}
} } };
const _: () = { fn f(a0: sim_core::model::fact::ProxyProblem) { let _: &'static str = <sim_core::model::fact::ProxyProblem>::name(a0); } };
implements!(sim_core::model::fact::ProxyProblem: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord + sim_core::kernel::digest::StateDigest);
const _: () = { fn f(a0: &sim_core::model::fact::RequestsFailed) { let _: Option<sim_core::model::failure::FailureDetail> = <sim_core::model::fact::RequestsFailed>::detail(a0); } };
use sim_core::model::failure::FailureDetail as _;
const _: () = { fn f(v: &sim_core::model::failure::FailureDetail) { match v {
    sim_core::model::failure::FailureDetail::RefusalSuppressed {  } => {  }
    sim_core::model::failure::FailureDetail::ClientInOverlay {  } => {  }
    sim_core::model::failure::FailureDetail::StoppedListening {  } => {  }
    sim_core::model::failure::FailureDetail::TooManyCalls {  } => {  }
    sim_core::model::failure::FailureDetail::NoRoute {  } => {  } _ => {}
} } };
const _: () = { fn f(a0: sim_core::model::failure::FailureDetail) { let _: &'static str = <sim_core::model::failure::FailureDetail>::name(a0); } };
implements!(sim_core::model::failure::FailureDetail: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord);
const _: () = { fn f(a0: &sim_core::model::fault::Fault) { let _: Option<(sim_core::model::fault::Place, sim_core::model::fault::Place, bool)> = <sim_core::model::fault::Fault>::link(a0); } };
use sim_core::model::journal as _;
use sim_core::model::journal::ALL_NODES_MAX as _;
const _: () = { fn f() { let _: usize = sim_core::model::journal::ALL_NODES_MAX; } };
use sim_core::model::journal::Journal as _;
const _: () = { fn f(a0: &sim_core::model::journal::Journal) { let _: _ = <sim_core::model::journal::Journal>::waits(a0); } };
const _: () = { fn f(a0: &sim_core::model::journal::Journal) { let _: _ = <sim_core::model::journal::Journal>::decisions(a0); } };
implements!(sim_core::model::journal::Journal: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default);
use sim_core::model::journal::Wait as _;
const _: () = { fn f(v: &sim_core::model::journal::Wait) { let sim_core::model::journal::Wait { kind: f0, leader: f1, since: f2, due: f3, cancelled: f4, .. } = v; let _: &sim_core::model::journal::WaitKind = f0; let _: &sim_core::model::ids::HostId = f1; let _: &sim_core::kernel::time::SimTime = f2; let _: &sim_core::kernel::time::SimTime = f3; let _: &Option<sim_core::kernel::time::SimTime> = f4; } };
implements!(sim_core::model::journal::Wait: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::journal::WaitKind as _;
const _: () = { fn f(v: &sim_core::model::journal::WaitKind) { match v {
    sim_core::model::journal::WaitKind::Heartbeat { 0: f0 } => { let _: &sim_core::model::ids::NodeId = f0; }
    sim_core::model::journal::WaitKind::Registration { 0: f0 } => { let _: &sim_core::model::ids::NodeId = f0; }
    sim_core::model::journal::WaitKind::RestartDelay { 0: f0 } => { let _: &sim_core::model::ids::TaskId = f0; }
    sim_core::model::journal::WaitKind::OldTask { 0: f0 } => { let _: &sim_core::model::ids::TaskId = f0; }
    sim_core::model::journal::WaitKind::UpdateDelay { 0: f0 } => { let _: &sim_core::model::ids::ServiceId = f0; }
    sim_core::model::journal::WaitKind::UpdateMonitor { 0: f0 } => { let _: &sim_core::model::ids::ServiceId = f0; }
} } };
implements!(sim_core::model::journal::WaitKind: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::journal::PlacementDecision as _;
const _: () = { fn f(v: &sim_core::model::journal::PlacementDecision) { let sim_core::model::journal::PlacementDecision { time: f0, tasks: f1, task: f2, verdict: f3, filters: f4, levels: f5, nodes: f6, unlisted: f7, .. } = v; let _: &sim_core::kernel::time::SimTime = f0; let _: &Vec<sim_core::model::ids::TaskId> = f1; let _: &std::sync::Arc<sim_core::model::task::Task> = f2; let _: &sim_core::model::journal::Verdict = f3; let _: &Vec<&'static str> = f4; let _: &Vec<String> = f5; let _: &Vec<sim_core::model::journal::NodeStanding> = f6; let _: &Vec<u32> = f7; } };
implements!(sim_core::model::journal::PlacementDecision: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::journal::Verdict as _;
const _: () = { fn f(v: &sim_core::model::journal::Verdict) { match v {
    sim_core::model::journal::Verdict::Placed { 0: f0, 1: f1 } => { let _: &sim_core::model::ids::NodeId = f0; let _: &sim_core::model::explanation::WonBy = f1; }
    sim_core::model::journal::Verdict::Confirmed { 0: f0 } => { let _: &sim_core::model::ids::NodeId = f0; }
    sim_core::model::journal::Verdict::Refused {  } => {  }
} } };
implements!(sim_core::model::journal::Verdict: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::journal::NodeStanding as _;
const _: () = { fn f(v: &sim_core::model::journal::NodeStanding) { let sim_core::model::journal::NodeStanding { node: f0, rejected_by: f1, failures: f2, tasks_of_service: f3, tasks: f4, free_nano_cpus: f5, free_memory_bytes: f6, free_generic: f7, branch: f8, .. } = v; let _: &std::sync::Arc<sim_core::model::node::Node> = f0; let _: &u8 = f1; let _: &u32 = f2; let _: &u32 = f3; let _: &u32 = f4; let _: &i64 = f5; let _: &i64 = f6; let _: &Vec<sim_core::model::resources::GenericResource> = f7; let _: &Vec<(String, u32)> = f8; } };
implements!(sim_core::model::journal::NodeStanding: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
const _: () = { fn f(a0: &sim_core::model::network::Network) { let _: _ = <sim_core::model::network::Network>::subnets(a0); } };
const _: () = { fn f(a0: &sim_core::model::network::Network) { let _: bool = <sim_core::model::network::Network>::is_encrypted(a0); } };
use sim_core::model::network_extras as _;
use sim_core::model::network_extras::NetworkExtras as _;
const _: () = { fn f(v: &sim_core::model::network_extras::NetworkExtras) { let sim_core::model::network_extras::NetworkExtras { ipv6: f0, config_only: f1, config_from: f2, ipam_options: f3, ip_ranges: f4, auxiliary_addresses: f5, ipv6_subnets: f6, .. } = v; let _: &bool = f0; let _: &bool = f1; let _: &String = f2; let _: &sim_core::model::spec::Labels = f3; let _: &std::collections::BTreeMap<usize, String> = f4; let _: &std::collections::BTreeMap<usize, sim_core::model::spec::Labels> = f5; let _: &std::collections::BTreeMap<usize, (String, String)> = f6; } };
const _: () = { fn f(a0: sim_core::model::network_extras::NetworkExtras, a1: &mut sim_core::model::network::NetworkSpec) { let _: () = <sim_core::model::network_extras::NetworkExtras>::add_to(a0, a1); } };
implements!(sim_core::model::network_extras::NetworkExtras: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::model::node::NodeMessage as _;
const _: () = { fn f(v: &sim_core::model::node::NodeMessage) { match v {
    sim_core::model::node::NodeMessage::HeartbeatFailure {  } => {  }
    sim_core::model::node::NodeMessage::NotRegistered {  } => {  }
    sim_core::model::node::NodeMessage::LeadershipChange {  } => {  } _ => {}
} } };
const _: () = { fn f(a0: sim_core::model::node::NodeMessage) { let _: &'static str = <sim_core::model::node::NodeMessage>::text(a0); } };
const _: () = { fn f(a0: &str) { let _: Option<sim_core::model::node::NodeMessage> = <sim_core::model::node::NodeMessage>::of(a0); } };
implements!(sim_core::model::node::NodeMessage: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::node::CallFailure as _;
const _: () = { fn f(v: &sim_core::model::node::CallFailure) { match v {
    sim_core::model::node::CallFailure::Unreachable {  } => {  }
    sim_core::model::node::CallFailure::NoLeader {  } => {  }
    sim_core::model::node::CallFailure::Denied {  } => {  }
    sim_core::model::node::CallFailure::Other {  } => {  } _ => {}
} } };
const _: () = { fn f(a0: &str) { let _: sim_core::model::node::CallFailure = <sim_core::model::node::CallFailure>::of(a0); } };
implements!(sim_core::model::node::CallFailure: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::resources::size_text as _;
const _: () = { fn f(a0: i64) { let _: String = sim_core::model::resources::size_text(a0); } };
use sim_core::model::setup::Annex as _;
const _: () = { fn f(a0: impl std::any::Any + Send + Sync + std::panic::RefUnwindSafe) { let _: sim_core::model::setup::Annex = <sim_core::model::setup::Annex>::new(a0); } };
const _: () = { fn f<T: std::any::Any>(a0: &sim_core::model::setup::Annex) { let _: Option<&T> = <sim_core::model::setup::Annex>::get(a0); } };
implements!(sim_core::model::setup::Annex: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Default + PartialEq + Eq + std::fmt::Debug);
use sim_core::model::setup::DataBehaviour as _;
const _: () = { fn f(v: &sim_core::model::setup::DataBehaviour) { let sim_core::model::setup::DataBehaviour { paths: f0, variable: f1, per_hostname: f2, commands: f3, volumes: f4, second_writer: f5, reads: f6, version: f7, exit: f8, .. } = v; let _: &Vec<String> = f0; let _: &Option<String> = f1; let _: &bool = f2; let _: &Vec<String> = f3; let _: &Vec<String> = f4; let _: &Option<sim_core::model::setup::SecondWriter> = f5; let _: &sim_core::model::setup::Reads = f6; let _: &Option<sim_core::model::setup::DataVersion> = f7; let _: &sim_core::model::setup::Exit = f8; } };
const _: () = { fn f(a0: &sim_core::model::setup::DataBehaviour, a1: &str) { let _: Option<sim_core::model::setup::DataVersion> = <sim_core::model::setup::DataBehaviour>::version_of(a0, a1); } };
const _: () = { fn f(a0: &sim_core::model::setup::DataBehaviour, a1: &sim_core::model::spec::ContainerSpec) { let _: Vec<String> = <sim_core::model::setup::DataBehaviour>::paths_of(a0, a1); } };
implements!(sim_core::model::setup::DataBehaviour: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + Default);
use sim_core::model::setup::DataVersion as _;
const _: () = { fn f(a0: &str) { let _: Option<sim_core::model::setup::DataVersion> = <sim_core::model::setup::DataVersion>::parse(a0); } };
implements!(sim_core::model::setup::DataVersion: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::setup::Reads as _;
const _: () = { fn f(v: &sim_core::model::setup::Reads) { match v {
    sim_core::model::setup::Reads::Any {  } => {  }
    sim_core::model::setup::Reads::SameMajor {  } => {  }
    sim_core::model::setup::Reads::SameMinor {  } => {  }
    sim_core::model::setup::Reads::PreviousMajor {  } => {  }
    sim_core::model::setup::Reads::Older {  } => {  }
    sim_core::model::setup::Reads::Between { 0: f0, 1: f1 } => { let _: &sim_core::model::setup::DataVersion = f0; let _: &sim_core::model::setup::DataVersion = f1; } _ => {}
} } };
const _: () = { fn f(a0: sim_core::model::setup::Reads, a1: sim_core::model::setup::DataVersion, a2: sim_core::model::setup::DataVersion) { let _: bool = <sim_core::model::setup::Reads>::allows(a0, a1, a2); } };
const _: () = { fn f(a0: sim_core::model::setup::Reads) { let _: bool = <sim_core::model::setup::Reads>::is_complete(a0); } };
implements!(sim_core::model::setup::Reads: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::setup::SecondWriter as _;
const _: () = { fn f(v: &sim_core::model::setup::SecondWriter) { match v {
    sim_core::model::setup::SecondWriter::Fails {  } => {  }
    sim_core::model::setup::SecondWriter::Damages {  } => {  }
    sim_core::model::setup::SecondWriter::Shares {  } => {  } _ => {}
} } };
implements!(sim_core::model::setup::SecondWriter: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + sim_core::kernel::digest::StateDigest);
use sim_core::model::setup::runs_program as _;
const _: () = { fn f(a0: &sim_core::model::spec::ContainerSpec, a1: &[String]) { let _: bool = sim_core::model::setup::runs_program(a0, a1); } };
use sim_core::model::setup::Extensions as _;
const _: () = { fn f(v: &sim_core::model::setup::Extensions) { let sim_core::model::setup::Extensions { host_changes: f0, networking: f1, init_networking: f2, token_lifetimes: f3, tie_seed: f4, clients: f5, proxies: f6, urls: f7, on_stop: f8, needs: f9, memory: f10, data: f11, shared_folders: f12, commands: f13, adopted_addresses: f14, shell: f15, annex: f16, .. } = v; let _: &std::collections::BTreeMap<sim_core::model::fact::CommandId, Option<sim_core::model::ids::HostId>> = f0; let _: &sim_core::model::setup::SwarmNetworking = f1; let _: &std::collections::BTreeMap<sim_core::model::fact::CommandId, sim_core::model::setup::SwarmNetworking> = f2; let _: &std::collections::BTreeMap<String, sim_core::kernel::time::SimDuration> = f3; let _: &u64 = f4; let _: &std::collections::BTreeMap<String, sim_core::model::setup::ClientNetwork> = f5; let _: &std::collections::BTreeMap<String, sim_core::model::setup::ProxySetup> = f6; let _: &std::collections::BTreeMap<String, sim_core::model::setup::RequestUrl> = f7; let _: &std::collections::BTreeMap<String, sim_core::model::setup::OnStop> = f8; let _: &std::collections::BTreeMap<String, sim_core::model::setup::Needs> = f9; let _: &std::collections::BTreeMap<String, sim_core::model::setup::MemoryUse> = f10; let _: &std::collections::BTreeMap<String, sim_core::model::setup::DataBehaviour> = f11; let _: &Vec<String> = f12; let _: &std::collections::BTreeMap<sim_core::model::fact::CommandId, std::sync::Arc<sim_core::model::command::ExtendedCommand>> = f13; let _: &std::collections::BTreeMap<sim_core::model::fact::CommandId, std::net::Ipv4Addr> = f14; let _: &Option<std::sync::Arc<sim_core::model::setup::ShellSession>> = f15; let _: &sim_core::model::setup::Annex = f16; } };
const _: () = { fn f(a0: &sim_core::model::setup::Extensions, a1: &str) { let _: Option<&sim_core::model::setup::DataBehaviour> = <sim_core::model::setup::Extensions>::data_of(a0, a1); } };
const _: () = { fn f(a0: &sim_core::model::setup::Extensions, a1: &str) { let _: sim_core::model::setup::OnStop = <sim_core::model::setup::Extensions>::on_stop_of(a0, a1); } };
const _: () = { fn f(a0: &mut sim_core::model::setup::Extensions, a1: sim_core::model::extended_fault::ExtendedFault, a2: &dyn Fn(sim_core::model::fault::Place) -> String) { let _: sim_core::model::setup::Stimulus = <sim_core::model::setup::Extensions>::add_fault(a0, a1, a2); } };
const _: () = { fn f(a0: &mut sim_core::model::setup::Extensions, a1: &sim_core::model::setup::Stimulus, a2: &dyn Fn(sim_core::model::fault::Place) -> String) { let _: Option<sim_core::model::setup::Stimulus> = <sim_core::model::setup::Extensions>::add_end_of_fault(a0, a1, a2); } };
const _: () = { fn f(a0: &sim_core::model::setup::Extensions, a1: &sim_core::model::setup::Stimulus) { let _: Option<&sim_core::model::extended_fault::ExtendedFault> = <sim_core::model::setup::Extensions>::fault_of(a0, a1); } };
const _: () = { fn f(a0: &sim_core::model::setup::Extensions, a1: &sim_core::model::setup::Stimulus) { let _: bool = <sim_core::model::setup::Extensions>::is_end_of_fault(a0, a1); } };
const _: () = { fn f(a0: &sim_core::model::setup::Extensions, a1: &str) { let _: sim_core::model::setup::MemoryUse = <sim_core::model::setup::Extensions>::memory_of(a0, a1); } };
const _: () = { fn f(a0: &sim_core::model::setup::Extensions, a1: &str) { let _: &sim_core::model::setup::Needs = <sim_core::model::setup::Extensions>::needs_of(a0, a1); } };
const _: () = { fn f(a0: &sim_core::model::setup::Extensions, a1: &str) { let _: Option<&sim_core::model::setup::ProxySetup> = <sim_core::model::setup::Extensions>::proxy_of(a0, a1); } };
implements!(sim_core::model::setup::Extensions: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
const _: () = { fn f() { let _: [(&str, &str); 16] = <sim_core::model::setup::HostSetup>::BUILT_IN_PLUGINS; } };
const _: () = { fn f(a0: &mut sim_core::model::setup::ImageProfile) { let _: () = <sim_core::model::setup::ImageProfile>::outlast_requests(a0); } };
const _: () = { fn f<'a>(a0: &sim_core::model::setup::ImageProfile, a1: &'a sim_core::model::spec::ContainerSpec) { let _: Option<&'a str> = <sim_core::model::setup::ImageProfile>::missing_user(a0, a1); } };
const _: () = { fn f<'a>(a0: &sim_core::model::setup::ImageProfile, a1: &'a sim_core::model::spec::ContainerSpec) { let _: Option<&'a str> = <sim_core::model::setup::ImageProfile>::missing_program(a0, a1); } };
use sim_core::model::setup::MemoryUse as _;
const _: () = { fn f(v: &sim_core::model::setup::MemoryUse) { let sim_core::model::setup::MemoryUse { initial: f0, growth_per_hour: f1, ceiling: f2, in_child: f3, .. } = v; let _: &u64 = f0; let _: &u64 = f1; let _: &Option<u64> = f2; let _: &bool = f3; } };
const _: () = { fn f(a0: u64) { let _: sim_core::model::setup::MemoryUse = <sim_core::model::setup::MemoryUse>::fixed(a0); } };
const _: () = { fn f(a0: &sim_core::model::setup::MemoryUse, a1: u64) { let _: Option<sim_core::kernel::time::SimDuration> = <sim_core::model::setup::MemoryUse>::time_to_exceed(a0, a1); } };
const _: () = { fn f(a0: &sim_core::model::setup::MemoryUse) { let _: bool = <sim_core::model::setup::MemoryUse>::is_none(a0); } };
implements!(sim_core::model::setup::MemoryUse: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::model::setup::Need as _;
const _: () = { fn f(v: &sim_core::model::setup::Need) { let sim_core::model::setup::Need { name: f0, port: f1, .. } = v; let _: &String = f0; let _: &Option<u16> = f1; } };
const _: () = { fn f() { let _: sim_core::kernel::time::SimDuration = <sim_core::model::setup::Need>::PAUSE_MIN; } };
const _: () = { fn f(a0: &str, a1: Option<u16>) { let _: sim_core::model::setup::Need = <sim_core::model::setup::Need>::new(a0, a1); } };
implements!(sim_core::model::setup::Need: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + std::fmt::Display);
use sim_core::model::setup::Needs as _;
const _: () = { fn f(v: &sim_core::model::setup::Needs) { let sim_core::model::setup::Needs { start: f0, health: f1, .. } = v; let _: &Vec<sim_core::model::setup::StartNeed> = f0; let _: &Vec<sim_core::model::setup::Need> = f1; } };
const _: () = { fn f(a0: &sim_core::model::setup::Needs) { let _: bool = <sim_core::model::setup::Needs>::is_empty(a0); } };
implements!(sim_core::model::setup::Needs: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::model::setup::StartNeed as _;
const _: () = { fn f(v: &sim_core::model::setup::StartNeed) { let sim_core::model::setup::StartNeed { need: f0, retry_every: f1, gives_up_after: f2, .. } = v; let _: &sim_core::model::setup::Need = f0; let _: &Option<sim_core::kernel::time::SimDuration> = f1; let _: &Option<sim_core::kernel::time::SimDuration> = f2; } };
const _: () = { fn f() { let _: u8 = <sim_core::model::setup::StartNeed>::EXIT_CODE; } };
const _: () = { fn f(a0: sim_core::model::setup::Need) { let _: sim_core::model::setup::StartNeed = <sim_core::model::setup::StartNeed>::or_exit(a0); } };
const _: () = { fn f(a0: sim_core::model::setup::Need, a1: sim_core::kernel::time::SimDuration) { let _: sim_core::model::setup::StartNeed = <sim_core::model::setup::StartNeed>::or_wait(a0, a1); } };
implements!(sim_core::model::setup::StartNeed: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::setup::SwarmNetworking as _;
const _: () = { fn f(v: &sim_core::model::setup::SwarmNetworking) { let sim_core::model::setup::SwarmNetworking { data_path_port: f0, pools: f1, subnet_bits: f2, .. } = v; let _: &Option<u16> = f0; let _: &Vec<sim_core::model::network::Subnet> = f1; let _: &Option<u8> = f2; } };
const _: () = { fn f() { let _: sim_core::model::setup::SwarmNetworking = <sim_core::model::setup::SwarmNetworking>::DEFAULT; } };
const _: () = { fn f(a0: &sim_core::model::setup::SwarmNetworking) { let _: u16 = <sim_core::model::setup::SwarmNetworking>::port(a0); } };
const _: () = { fn f(a0: &sim_core::model::setup::SwarmNetworking) { let _: Option<u16> = <sim_core::model::setup::SwarmNetworking>::moved_port(a0); } };
const _: () = { fn f(a0: &sim_core::model::setup::SwarmNetworking) { let _: (&[sim_core::model::network::Subnet], u8) = <sim_core::model::setup::SwarmNetworking>::blocks(a0); } };
const _: () = { fn f(a0: &sim_core::model::setup::SwarmNetworking, a1: usize) { let _: sim_core::model::network::Subnet = <sim_core::model::setup::SwarmNetworking>::ingress_at_start(a0, a1); } };
const _: () = { fn f(a0: &sim_core::model::setup::SwarmNetworking) { let _: Option<String> = <sim_core::model::setup::SwarmNetworking>::refusal(a0); } };
implements!(sim_core::model::setup::SwarmNetworking: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::model::setup::FixedRoute as _;
const _: () = { fn f(v: &sim_core::model::setup::FixedRoute) { let sim_core::model::setup::FixedRoute { host: f0, path: f1, name: f2, port: f3, .. } = v; let _: &Option<String> = f0; let _: &String = f1; let _: &String = f2; let _: &u16 = f3; } };
implements!(sim_core::model::setup::FixedRoute: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::model::setup::ProxyKind as _;
const _: () = { fn f(v: &sim_core::model::setup::ProxyKind) { match v {
    sim_core::model::setup::ProxyKind::Traefik {  } => {  }
    sim_core::model::setup::ProxyKind::Caddy {  } => {  }
    sim_core::model::setup::ProxyKind::Nginx {  } => {  }
    sim_core::model::setup::ProxyKind::HaProxy {  } => {  } _ => {}
} } };
const _: () = { fn f() { let _: &[sim_core::model::setup::ProxyKind] = <sim_core::model::setup::ProxyKind>::ALL; } };
const _: () = { fn f(a0: sim_core::model::setup::ProxyKind) { let _: &'static str = <sim_core::model::setup::ProxyKind>::name(a0); } };
const _: () = { fn f(a0: sim_core::model::setup::ProxyKind) { let _: bool = <sim_core::model::setup::ProxyKind>::reads_labels(a0); } };
implements!(sim_core::model::setup::ProxyKind: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::setup::ProxySetup as _;
const _: () = { fn f(v: &sim_core::model::setup::ProxySetup) { let sim_core::model::setup::ProxySetup { kind: f0, poll: f1, poll_at: f2, poll_shift_percent: f3, connect_timeout: f4, retries: f5, routes: f6, .. } = v; let _: &sim_core::model::setup::ProxyKind = f0; let _: &Option<sim_core::kernel::time::SimDuration> = f1; let _: &Option<sim_core::kernel::time::SimTime> = f2; let _: &u8 = f3; let _: &Option<sim_core::kernel::time::SimDuration> = f4; let _: &Option<u8> = f5; let _: &Vec<sim_core::model::setup::FixedRoute> = f6; } };
const _: () = { fn f(a0: sim_core::model::setup::ProxyKind) { let _: sim_core::model::setup::ProxySetup = <sim_core::model::setup::ProxySetup>::new(a0); } };
const _: () = { fn f(a0: &sim_core::model::setup::ProxySetup) { let _: bool = <sim_core::model::setup::ProxySetup>::forwards(a0); } };
implements!(sim_core::model::setup::ProxySetup: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::setup::RequestUrl as _;
const _: () = { fn f(v: &sim_core::model::setup::RequestUrl) { let sim_core::model::setup::RequestUrl { host: f0, path: f1, .. } = v; let _: &String = f0; let _: &String = f1; } };
const _: () = { fn f() { let _: usize = <sim_core::model::setup::RequestUrl>::HOST_MAX; } };
const _: () = { fn f(a0: &str, a1: &str) { let _: sim_core::model::setup::RequestUrl = <sim_core::model::setup::RequestUrl>::new(a0, a1); } };
implements!(sim_core::model::setup::RequestUrl: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::setup::Exchange as _;
const _: () = { fn f(v: &sim_core::model::setup::Exchange) { let sim_core::model::setup::Exchange { at: f0, ended: f1, host: f2, line: f3, output: f4, exit: f5, is_mistake: f6, request: f7, .. } = v; let _: &sim_core::kernel::time::SimTime = f0; let _: &sim_core::kernel::time::SimTime = f1; let _: &sim_core::model::ids::HostId = f2; let _: &String = f3; let _: &Vec<sim_core::model::setup::Printed> = f4; let _: &u8 = f5; let _: &bool = f6; let _: &Option<sim_core::model::setup::SentRequest> = f7; } };
const _: () = { fn f(a0: sim_core::kernel::time::SimTime, a1: sim_core::model::ids::HostId, a2: String) { let _: sim_core::model::setup::Exchange = <sim_core::model::setup::Exchange>::new(a0, a1, a2); } };
implements!(sim_core::model::setup::Exchange: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::setup::Printed as _;
const _: () = { fn f(v: &sim_core::model::setup::Printed) { match v {
    sim_core::model::setup::Printed::Out { 0: f0 } => { let _: &String = f0; }
    sim_core::model::setup::Printed::Error { 0: f0 } => { let _: &String = f0; }
    sim_core::model::setup::Printed::Note { 0: f0, 1: f1 } => { let _: &&'static str = f0; let _: &Vec<(&'static str, String)> = f1; } _ => {}
} } };
implements!(sim_core::model::setup::Printed: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::setup::ScriptSource as _;
const _: () = { fn f(v: &sim_core::model::setup::ScriptSource) { let sim_core::model::setup::ScriptSource { seed: f0, scripts: f1, entries: f2, first_host: f3, first_traffic: f4, folder: f5, variables: f6, files: f7, .. } = v; let _: &u64 = f0; let _: &Vec<(sim_core::kernel::time::SimTime, Option<sim_core::model::ids::HostId>, String)> = f1; let _: &Vec<usize> = f2; let _: &usize = f3; let _: &usize = f4; let _: &String = f5; let _: &std::collections::BTreeMap<String, String> = f6; let _: &std::collections::BTreeMap<String, Vec<u8>> = f7; } };
implements!(sim_core::model::setup::ScriptSource: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::model::setup::SentRequest as _;
const _: () = { fn f(v: &sim_core::model::setup::SentRequest) { let sim_core::model::setup::SentRequest { entry: f0, port: f1, task: f2, .. } = v; let _: &sim_core::model::ids::HostId = f0; let _: &u16 = f1; let _: &Option<sim_core::model::ids::TaskId> = f2; } };
const _: () = { fn f(a0: sim_core::model::ids::HostId, a1: u16, a2: Option<sim_core::model::ids::TaskId>) { let _: sim_core::model::setup::SentRequest = <sim_core::model::setup::SentRequest>::new(a0, a1, a2); } };
implements!(sim_core::model::setup::SentRequest: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::setup::ShellSession as _;
const _: () = { fn f(v: &sim_core::model::setup::ShellSession) { let sim_core::model::setup::ShellSession { exchanges: f0, host: f1, source: f2, .. } = v; let _: &Vec<sim_core::model::setup::Exchange> = f0; let _: &Option<sim_core::model::ids::HostId> = f1; let _: &sim_core::model::setup::ScriptSource = f2; } };
implements!(sim_core::model::setup::ShellSession: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::model::setup::ClientNetwork as _;
const _: () = { fn f(v: &sim_core::model::setup::ClientNetwork) { let sim_core::model::setup::ClientNetwork { addresses: f0, source_ports: f1, address: f2, retransmission: f3, .. } = v; let _: &Option<std::num::NonZeroU32> = f0; let _: &Option<std::num::NonZeroU16> = f1; let _: &Option<std::net::Ipv4Addr> = f2; let _: &sim_core::model::setup::SynRetransmission = f3; } };
implements!(sim_core::model::setup::ClientNetwork: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::model::setup::OnStop as _;
const _: () = { fn f(v: &sim_core::model::setup::OnStop) { match v {
    sim_core::model::setup::OnStop::KeepServing {  } => {  }
    sim_core::model::setup::OnStop::Die {  } => {  }
    sim_core::model::setup::OnStop::Finish {  } => {  } _ => {}
} } };
implements!(sim_core::model::setup::OnStop: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq);
const _: () = { fn f(a0: sim_core::model::setup::Spread) { let _: sim_core::kernel::time::SimDuration = <sim_core::model::setup::Spread>::longest(a0); } };
use sim_core::model::setup::SynRetransmission as _;
const _: () = { fn f(v: &sim_core::model::setup::SynRetransmission) { match v {
    sim_core::model::setup::SynRetransmission::Exponential {  } => {  }
    sim_core::model::setup::SynRetransmission::Linear {  } => {  } _ => {}
} } };
implements!(sim_core::model::setup::SynRetransmission: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq);
const _: () = { fn f(a0: &sim_core::model::setup::Setup) { let _: &sim_core::model::setup::Extensions = <sim_core::model::setup::Setup>::extensions(a0); } };
const _: () = { fn f(a0: &mut sim_core::model::setup::Setup) { let _: &mut sim_core::model::setup::Extensions = <sim_core::model::setup::Setup>::extensions_mut(a0); } };
const _: () = { fn f(a0: &sim_core::model::setup::Setup, a1: sim_core::model::fault::Place) { let _: &str = <sim_core::model::setup::Setup>::place_name(a0, a1); } };
use sim_core::model::spec::with_digest as _;
use sim_core::model::spec::ContainerBlocks as _;
const _: () = { fn f(v: &sim_core::model::spec::ContainerBlocks) { let sim_core::model::spec::ContainerBlocks { dns: f0, privileges: f1, selinux_context: f2, .. } = v; let _: &bool = f0; let _: &bool = f1; let _: &bool = f2; } };
implements!(sim_core::model::spec::ContainerBlocks: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::model::spec::MountBlock as _;
const _: () = { fn f(v: &sim_core::model::spec::MountBlock) { match v {
    sim_core::model::spec::MountBlock::Volume {  } => {  }
    sim_core::model::spec::MountBlock::Driver {  } => {  }
    sim_core::model::spec::MountBlock::Tmpfs {  } => {  } _ => {}
} } };
implements!(sim_core::model::spec::MountBlock: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::spec::ContainerOptions as _;
const _: () = { fn f(v: &sim_core::model::spec::ContainerOptions) { let sim_core::model::spec::ContainerOptions { init: f0, tty: f1, open_stdin: f2, read_only: f3, isolation: f4, oom_score_adj: f5, swap_bytes: f6, swappiness: f7, groups: f8, capabilities_added: f9, capabilities_dropped: f10, sysctls: f11, ulimits: f12, credential_spec: f13, selinux_disabled: f14, selinux_labels: f15, no_new_privileges: f16, .. } = v; let _: &Option<bool> = f0; let _: &bool = f1; let _: &bool = f2; let _: &bool = f3; let _: &String = f4; let _: &i64 = f5; let _: &Option<i64> = f6; let _: &Option<i64> = f7; let _: &Vec<String> = f8; let _: &Vec<String> = f9; let _: &Vec<String> = f10; let _: &sim_core::model::spec::Labels = f11; let _: &Vec<sim_core::model::spec::Ulimit> = f12; let _: &Option<(String, String)> = f13; let _: &bool = f14; let _: &[String; 4] = f15; let _: &bool = f16; } };
const _: () = { fn f(a0: &sim_core::model::spec::ContainerSpec) { let _: sim_core::model::spec::ContainerOptions = <sim_core::model::spec::ContainerOptions>::of(a0); } };
const _: () = { fn f(a0: &sim_core::model::spec::ContainerOptions) { let _: sim_core::model::spec::Labels = <sim_core::model::spec::ContainerOptions>::to_text(a0); } };
const _: () = { fn f(a0: &sim_core::model::spec::ContainerOptions) { let _: sim_core::model::spec::SecurityProfiles = <sim_core::model::spec::ContainerOptions>::security_profiles(a0); } };
const _: () = { fn f(a0: &mut sim_core::model::spec::ContainerOptions, a1: sim_core::model::spec::SecurityProfiles) { let _: () = <sim_core::model::spec::ContainerOptions>::set_security_profiles(a0, a1); } };
implements!(sim_core::model::spec::ContainerOptions: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::model::spec::SecurityProfiles as _;
const _: () = { fn f(v: &sim_core::model::spec::SecurityProfiles) { let sim_core::model::spec::SecurityProfiles { seccomp_mode: f0, seccomp_profile: f1, apparmor_mode: f2, .. } = v; let _: &String = f0; let _: &String = f1; let _: &String = f2; } };
implements!(sim_core::model::spec::SecurityProfiles: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::model::spec::Ulimit as _;
const _: () = { fn f(v: &sim_core::model::spec::Ulimit) { let sim_core::model::spec::Ulimit { name: f0, soft: f1, hard: f2, .. } = v; let _: &String = f0; let _: &i64 = f1; let _: &i64 = f2; } };
const _: () = { fn f(a0: &str, a1: i64, a2: i64) { let _: sim_core::model::spec::Ulimit = <sim_core::model::spec::Ulimit>::new(a0, a1, a2); } };
implements!(sim_core::model::spec::Ulimit: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
const _: () = { fn f(a0: &mut sim_core::model::spec::ServiceSpec, a1: sim_core::model::spec::ContainerBlocks) { let _: () = <sim_core::model::spec::ServiceSpec>::keep_form(a0, a1); } };
const _: () = { fn f(a0: &mut sim_core::model::spec::ContainerSpec) { let _: () = <sim_core::model::spec::ContainerSpec>::keep_init_absent(a0); } };
const _: () = { fn f(a0: &sim_core::model::spec::Mount, a1: &sim_core::model::setup::Setup) { let _: (sim_core::model::volume::Storage, String) = <sim_core::model::spec::Mount>::place(a0, a1); } };
const _: () = { fn f(a0: &sim_core::model::spec::Mount, a1: sim_core::model::volume::Storage, a2: &str) { let _: bool = <sim_core::model::spec::Mount>::seems_to_hold_data(a0, a1, a2); } };
const _: () = { fn f(a0: &sim_core::model::spec::Mount) { let _: bool = <sim_core::model::spec::Mount>::changes_on_purpose(a0); } };
const _: () = { fn f(a0: &mut sim_core::model::spec::MountOptions, a1: sim_core::model::spec::MountBlock) { let _: () = <sim_core::model::spec::MountOptions>::add_empty_block(a0, a1); } };
const _: () = { fn f(a0: &sim_core::model::spec::MountOptions) { let _: Vec<Vec<String>> = <sim_core::model::spec::MountOptions>::tmpfs_options(a0); } };
const _: () = { fn f(a0: &mut sim_core::model::spec::MountOptions, a1: &[Vec<String>]) { let _: () = <sim_core::model::spec::MountOptions>::set_tmpfs_options(a0, a1); } };
const _: () = { fn f(a0: Option<&sim_core::model::spec::HealthConfig>, a1: Option<&sim_core::model::spec::HealthConfig>) { let _: Option<sim_core::model::spec::HealthConfig> = <sim_core::model::spec::HealthConfig>::merged(a0, a1); } };
const _: () = { fn f(a0: &sim_core::model::spec::HealthConfig) { let _: bool = <sim_core::model::spec::HealthConfig>::always_fails(a0); } };
use sim_core::model::task::NonZeroExit as _;
const _: () = { fn f(v: &sim_core::model::task::NonZeroExit) { let sim_core::model::task::NonZeroExit { code: f0, unhealthy: f1, .. } = v; let _: &i32 = f0; let _: &bool = f1; } };
const _: () = { fn f(a0: &str) { let _: Option<sim_core::model::task::NonZeroExit> = <sim_core::model::task::NonZeroExit>::of(a0); } };
implements!(sim_core::model::task::NonZeroExit: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + std::fmt::Display);
use sim_core::model::version as _;
use sim_core::model::version::ENGINE_VERSION as _;
const _: () = { fn f() { let _: &str = sim_core::model::version::ENGINE_VERSION; } };
use sim_core::model::version::API_VERSION as _;
const _: () = { fn f() { let _: &str = sim_core::model::version::API_VERSION; } };
use sim_core::model::version::MIN_API_VERSION as _;
const _: () = { fn f() { let _: &str = sim_core::model::version::MIN_API_VERSION; } };
use sim_core::model::version::GO_VERSION as _;
const _: () = { fn f() { let _: &str = sim_core::model::version::GO_VERSION; } };
use sim_core::model::volume as _;
use sim_core::model::volume::LOCAL_DRIVER as _;
const _: () = { fn f() { let _: &str = sim_core::model::volume::LOCAL_DRIVER; } };
use sim_core::model::volume::ANONYMOUS_LABEL as _;
const _: () = { fn f() { let _: &str = sim_core::model::volume::ANONYMOUS_LABEL; } };
use sim_core::model::volume::VolumeSpec as _;
const _: () = { fn f(v: &sim_core::model::volume::VolumeSpec) { let sim_core::model::volume::VolumeSpec { name: f0, driver: f1, options: f2, labels: f3, .. } = v; let _: &String = f0; let _: &String = f1; let _: &sim_core::model::spec::Labels = f2; let _: &sim_core::model::spec::Labels = f3; } };
implements!(sim_core::model::volume::VolumeSpec: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::model::volume::Volume as _;
const _: () = { fn f(v: &sim_core::model::volume::Volume) { let sim_core::model::volume::Volume { spec: f0, created_at: f1, copy: f2, containers: f3, .. } = v; let _: &sim_core::model::volume::VolumeSpec = f0; let _: &sim_core::kernel::time::SimTime = f1; let _: &sim_core::model::volume::DataCopy = f2; let _: &sim_core::kernel::sorted::SortedSet<sim_core::model::ids::TaskId> = f3; } };
const _: () = { fn f(a0: &sim_core::model::volume::Volume) { let _: String = <sim_core::model::volume::Volume>::mountpoint(a0); } };
const _: () = { fn f(a0: &sim_core::model::volume::Volume) { let _: &'static str = <sim_core::model::volume::Volume>::scope(a0); } };
implements!(sim_core::model::volume::Volume: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::volume::DataCopy as _;
const _: () = { fn f(v: &sim_core::model::volume::DataCopy) { let sim_core::model::volume::DataCopy { storage: f0, host: f1, source: f2, generation: f3, folder: f4, .. } = v; let _: &sim_core::model::volume::Storage = f0; let _: &Option<sim_core::model::ids::HostId> = f1; let _: &std::sync::Arc<str> = f2; let _: &u64 = f3; let _: &std::sync::Arc<str> = f4; } };
implements!(sim_core::model::volume::DataCopy: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord + sim_core::kernel::digest::StateDigest);
use sim_core::model::volume::Storage as _;
const _: () = { fn f(v: &sim_core::model::volume::Storage) { match v {
    sim_core::model::volume::Storage::NamedVolume {  } => {  }
    sim_core::model::volume::Storage::AnonymousVolume {  } => {  }
    sim_core::model::volume::Storage::HostPath {  } => {  }
    sim_core::model::volume::Storage::Container {  } => {  }
    sim_core::model::volume::Storage::NetworkShare {  } => {  }
    sim_core::model::volume::Storage::SharedFolder {  } => {  }
    sim_core::model::volume::Storage::Plugin {  } => {  } _ => {}
} } };
implements!(sim_core::model::volume::Storage: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord + sim_core::kernel::digest::StateDigest);
use sim_core::model::volume::DataState as _;
const _: () = { fn f(v: &sim_core::model::volume::DataState) { match v {
    sim_core::model::volume::DataState::Kept {  } => {  }
    sim_core::model::volume::DataState::Foreign {  } => {  }
    sim_core::model::volume::DataState::Older {  } => {  }
    sim_core::model::volume::DataState::Empty {  } => {  }
    sim_core::model::volume::DataState::Destroyed {  } => {  }
    sim_core::model::volume::DataState::Damaged {  } => {  } _ => {}
} } };
const _: () = { fn f(a0: sim_core::model::volume::DataState) { let _: &'static str = <sim_core::model::volume::DataState>::name(a0); } };
implements!(sim_core::model::volume::DataState: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord);
use sim_core::model::volume::DataCertainty as _;
const _: () = { fn f(v: &sim_core::model::volume::DataCertainty) { match v {
    sim_core::model::volume::DataCertainty::Possible {  } => {  }
    sim_core::model::volume::DataCertainty::Likely {  } => {  }
    sim_core::model::volume::DataCertainty::Declared {  } => {  } _ => {}
} } };
implements!(sim_core::model::volume::DataCertainty: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord);
use sim_core::model::ExtendedFault as _;
use sim_core::model::Firewall as _;
use sim_core::model::LogOnFullDisk as _;
use sim_core::model::Packets as _;
use sim_core::model::InfrastructureEvent as _;
use sim_core::model::Absence as _;
use sim_core::model::MemoryShare as _;
use sim_core::model::MissingNeed as _;
use sim_core::model::NeedFact as _;
use sim_core::model::NeedReaction as _;
use sim_core::model::OomKill as _;
use sim_core::model::OomScope as _;
use sim_core::model::ExtendedFact as _;
use sim_core::model::ExtendedRecord as _;
use sim_core::model::DataEvent as _;
use sim_core::model::DataFact as _;
use sim_core::model::LeftCopy as _;
use sim_core::model::ProxyFact as _;
use sim_core::model::ProxyFailure as _;
use sim_core::model::ProxyProblem as _;
use sim_core::model::FailureDetail as _;
use sim_core::model::size_text as _;
use sim_core::model::RootCertificate as _;
const _: () = { fn f(v: &sim_core::model::RootCertificate) { let sim_core::model::RootCertificate { pem: f0, subject: f1, public_key: f2, .. } = v; let _: &String = f0; let _: &String = f1; let _: &String = f2; } };
implements!(sim_core::model::RootCertificate: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + Default);
use sim_core::model::ExternalCa as _;
const _: () = { fn f(v: &sim_core::model::ExternalCa) { let sim_core::model::ExternalCa { url: f0, options: f1, certificate: f2, .. } = v; let _: &String = f0; let _: &sim_core::model::spec::Labels = f1; let _: &String = f2; } };
implements!(sim_core::model::ExternalCa: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::model::ANONYMOUS_LABEL as _;
use sim_core::model::DataCertainty as _;
use sim_core::model::DataCopy as _;
use sim_core::model::DataState as _;
use sim_core::model::LOCAL_DRIVER as _;
use sim_core::model::Storage as _;
use sim_core::model::Volume as _;
use sim_core::model::VolumeSpec as _;
use sim_core::policy as _;
use sim_core::policy::NodeView as _;
const _: () = { fn f<'a>(a0: &sim_core::policy::NodeView<'a>) { let _: &'a sim_core::model::node::Node = <sim_core::policy::NodeView<'a>>::node(a0); } };
const _: () = { fn f<'a>(a0: &sim_core::policy::NodeView<'a>, a1: &str) { let _: &'a str = <sim_core::policy::NodeView<'a>>::label(a0, a1); } };
const _: () = { fn f<'a>(a0: &sim_core::policy::NodeView<'a>) { let _: bool = <sim_core::policy::NodeView<'a>>::is_eligible(a0); } };
const _: () = { fn f<'a>(a0: &sim_core::policy::NodeView<'a>) { let _: &'a sim_core::model::resources::Resources = <sim_core::policy::NodeView<'a>>::capacity(a0); } };
const _: () = { fn f<'a>(a0: &sim_core::policy::NodeView<'a>) { let _: &'a sim_core::model::resources::Resources = <sim_core::policy::NodeView<'a>>::free(a0); } };
const _: () = { fn f<'a>(a0: &sim_core::policy::NodeView<'a>) { let _: u32 = <sim_core::policy::NodeView<'a>>::tasks(a0); } };
const _: () = { fn f<'a>(a0: &sim_core::policy::NodeView<'a>) { let _: u32 = <sim_core::policy::NodeView<'a>>::tasks_of_service(a0); } };
const _: () = { fn f<'a>(a0: &sim_core::policy::NodeView<'a>, a1: &str) { let _: Option<u32> = <sim_core::policy::NodeView<'a>>::tasks_of(a0, a1); } };
const _: () = { fn f<'a>(a0: &sim_core::policy::NodeView<'a>) { let _: u32 = <sim_core::policy::NodeView<'a>>::recent_failures(a0); } };
const _: () = { fn f<'a>(a0: &sim_core::policy::NodeView<'a>, a1: sim_core::model::spec::TransportProtocol, a2: u16) { let _: bool = <sim_core::policy::NodeView<'a>>::uses_host_port(a0, a1, a2); } };
const _: () = { fn f<'a>(a0: &sim_core::policy::NodeView<'a>) { let _: sim_core::model::explanation::Rank = <sim_core::policy::NodeView<'a>>::swarmkit_rank(a0); } };
const _: () = { trait Has<'x, 'a>: Unpin {} impl<'x, 'a> Has<'x, 'a> for sim_core::policy::NodeView<'a> {} };
const _: () = { trait Has<'x, 'a>: Clone {} impl<'x, 'a> Has<'x, 'a> for sim_core::policy::NodeView<'a> {} };
const _: () = { trait Has<'x>: std::fmt::Debug {} impl<'x> Has<'x> for sim_core::policy::NodeView<'x> {} };
use sim_core::policy::TaskView as _;
const _: () = { fn f<'a>(a0: &sim_core::policy::TaskView<'a>) { let _: &'a str = <sim_core::policy::TaskView<'a>>::service(a0); } };
const _: () = { fn f<'a>(a0: &sim_core::policy::TaskView<'a>, a1: &str) { let _: &'a str = <sim_core::policy::TaskView<'a>>::service_label(a0, a1); } };
const _: () = { fn f<'a>(a0: &sim_core::policy::TaskView<'a>) { let _: sim_core::model::task::Slot = <sim_core::policy::TaskView<'a>>::slot(a0); } };
const _: () = { fn f<'a>(a0: &sim_core::policy::TaskView<'a>) { let _: bool = <sim_core::policy::TaskView<'a>>::is_preassigned(a0); } };
const _: () = { fn f<'a>(a0: &sim_core::policy::TaskView<'a>) { let _: &'a sim_core::model::resources::Reservations = <sim_core::policy::TaskView<'a>>::reservations(a0); } };
const _: () = { fn f<'a>(a0: &sim_core::policy::TaskView<'a>) { let _: &'a sim_core::model::spec::TaskSpec = <sim_core::policy::TaskView<'a>>::spec(a0); } };
const _: () = { fn f<'a>(a0: &sim_core::policy::TaskView<'a>) { let _: &'a [sim_core::policy::NodeView<'a>] = <sim_core::policy::TaskView<'a>>::nodes(a0); } };
const _: () = { trait Has<'x, 'a>: Unpin {} impl<'x, 'a> Has<'x, 'a> for sim_core::policy::TaskView<'a> {} };
const _: () = { trait Has<'x, 'a>: Clone {} impl<'x, 'a> Has<'x, 'a> for sim_core::policy::TaskView<'a> {} };
const _: () = { trait Has<'x, 'a>: Copy {} impl<'x, 'a> Has<'x, 'a> for sim_core::policy::TaskView<'a> {} };
const _: () = { trait Has<'x, 'a>: std::fmt::Debug {} impl<'x, 'a> Has<'x, 'a> for sim_core::policy::TaskView<'a> {} };
use sim_core::policy::NodeVerdict as _;
use sim_core::policy::PolicyExplanation as _;
use sim_core::policy::PolicyOutcome as _;
use sim_core::policy::Rank as _;
use sim_core::policy::RankKey as _;
use sim_core::policy::PlacementPolicy as _;
impl sim_core::policy::PlacementPolicy for Own {
    fn filter(self: &Self, _: &sim_core::policy::TaskView<'_>, _: &sim_core::policy::NodeView<'_>) -> std::result::Result<(), String> { loop {} }
    fn rank(self: &Self, _: &sim_core::policy::TaskView<'_>, _: &sim_core::policy::NodeView<'_>) -> sim_core::model::explanation::Rank { loop {} }
    fn replaces(self: &Self) -> &[sim_core::policy::BuiltinFilter] { loop {} }
}
use sim_core::policy::BuiltinFilter as _;
const _: () = { fn f(v: &sim_core::policy::BuiltinFilter) { match v {
    sim_core::policy::BuiltinFilter::Resources {  } => {  }
    sim_core::policy::BuiltinFilter::Constraints {  } => {  }
    sim_core::policy::BuiltinFilter::HostPorts {  } => {  }
    sim_core::policy::BuiltinFilter::MaxReplicas {  } => {  } _ => {}
} } };
implements!(sim_core::policy::BuiltinFilter: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use sim_core::policy::SharedPolicy as _;
implements!(sim_core::policy::SharedPolicy: Send + Sync + Unpin + Clone);
const _: () = { trait Has<'x, P: sim_core::policy::PlacementPolicy>: From<P> {} impl<'x, P: sim_core::policy::PlacementPolicy> Has<'x, P> for sim_core::policy::SharedPolicy {} };
implements!(sim_core::policy::SharedPolicy: std::fmt::Debug + std::panic::UnwindSafe + std::panic::RefUnwindSafe);
const _: () = { fn f(a0: &sim_core::progress::ServiceProgress) { let _: _ = <sim_core::progress::ServiceProgress>::notable_lines(a0); } };
const _: () = { fn f(a0: &sim_core::progress::Clients, a1: sim_core::model::fact::CommandId, a2: sim_core::kernel::time::SimTime, a3: u64) { let _: Vec<sim_core::progress::ServiceProgress> = <sim_core::progress::Clients>::waits_of(a0, a1, a2, a3); } };
use sim_core::proxy as _;
use sim_core::proxy::ListedRoute as _;
const _: () = { fn f(v: &sim_core::proxy::ListedRoute) { let sim_core::proxy::ListedRoute { rule: f0, service: f1, upstreams: f2, problem: f3, .. } = v; let _: &String = f0; let _: &Option<sim_core::model::ids::ServiceId> = f1; let _: &Vec<sim_core::proxy::ListedUpstream> = f2; let _: &Option<sim_core::model::fact::ProxyProblem> = f3; } };
implements!(sim_core::proxy::ListedRoute: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::proxy::ListedUpstream as _;
const _: () = { fn f(v: &sim_core::proxy::ListedUpstream) { let sim_core::proxy::ListedUpstream { task: f0, address: f1, port: f2, .. } = v; let _: &Option<sim_core::model::ids::TaskId> = f0; let _: &Option<std::net::Ipv4Addr> = f1; let _: &u16 = f2; } };
implements!(sim_core::proxy::ListedUpstream: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::proxy::Declared as _;
const _: () = { fn f(v: &sim_core::proxy::Declared) { let sim_core::proxy::Declared { routes: f0, ports: f1, middlewares: f2, network: f3, enable: f4, .. } = v; let _: &Vec<sim_core::proxy::DeclaredRoute> = f0; let _: &Vec<sim_core::proxy::DeclaredPort> = f1; let _: &Vec<(String, String)> = f2; let _: &Option<(String, String)> = f3; let _: &Option<String> = f4; } };
implements!(sim_core::proxy::Declared: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default);
use sim_core::proxy::DeclaredPort as _;
const _: () = { fn f(v: &sim_core::proxy::DeclaredPort) { let sim_core::proxy::DeclaredPort { name: f0, label: f1, port: f2, .. } = v; let _: &String = f0; let _: &String = f1; let _: &Option<u16> = f2; } };
implements!(sim_core::proxy::DeclaredPort: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::proxy::DeclaredRoute as _;
const _: () = { fn f(v: &sim_core::proxy::DeclaredRoute) { let sim_core::proxy::DeclaredRoute { kind: f0, name: f1, label: f2, rule: f3, urls: f4, needs_old_syntax: f5, entry_points: f6, middlewares: f7, service: f8, has_tls: f9, resolver: f10, priority: f11, .. } = v; let _: &sim_core::proxy::RouteKind = f0; let _: &String = f1; let _: &String = f2; let _: &String = f3; let _: &Vec<sim_core::model::setup::RequestUrl> = f4; let _: &bool = f5; let _: &Vec<String> = f6; let _: &Vec<String> = f7; let _: &Option<String> = f8; let _: &bool = f9; let _: &Option<String> = f10; let _: &Option<String> = f11; } };
const _: () = { fn f(a0: &sim_core::proxy::DeclaredRoute, a1: &sim_core::model::setup::RequestUrl) { let _: bool = <sim_core::proxy::DeclaredRoute>::may_match(a0, a1); } };
implements!(sim_core::proxy::DeclaredRoute: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
use sim_core::proxy::INGRESS as _;
const _: () = { fn f() { let _: &str = sim_core::proxy::INGRESS; } };
use sim_core::proxy::Notice as _;
const _: () = { fn f(v: &sim_core::proxy::Notice) { let sim_core::proxy::Notice { service: f0, problem: f1, name: f2, .. } = v; let _: &Option<usize> = f0; let _: &sim_core::model::fact::ProxyProblem = f1; let _: &String = f2; } };
implements!(sim_core::proxy::Notice: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord);
use sim_core::proxy::ProxySettings as _;
const _: () = { fn f(v: &sim_core::proxy::ProxySettings) { let sim_core::proxy::ProxySettings { major: f0, may_have_file: f1, has_file_provider: f2, entry_points: f3, resolvers: f4, networks: f5, needs_enable: f6, constraints: f7, has_new_rules: f8, reads_swarm_labels: f9, .. } = v; let _: &Option<u32> = f0; let _: &bool = f1; let _: &bool = f2; let _: &Vec<String> = f3; let _: &Vec<String> = f4; let _: &Vec<String> = f5; let _: &bool = f6; let _: &Option<String> = f7; let _: &bool = f8; let _: &Option<bool> = f9; } };
implements!(sim_core::proxy::ProxySettings: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::proxy::Reviewer as _;
const _: () = { fn f(a0: &sim_core::model::setup::ProxySetup, a1: &sim_core::model::spec::ContainerSpec) { let _: sim_core::proxy::Reviewer = <sim_core::proxy::Reviewer>::new(a0, a1); } };
const _: () = { fn f(a0: &sim_core::proxy::Reviewer) { let _: sim_core::proxy::ProxySettings = <sim_core::proxy::Reviewer>::settings(a0); } };
const _: () = { fn f(a0: &sim_core::proxy::Reviewer) { let _: bool = <sim_core::proxy::Reviewer>::needs_manager(a0); } };
const _: () = { fn f(a0: &sim_core::proxy::Reviewer, a1: &sim_core::model::spec::Labels) { let _: sim_core::proxy::Declared = <sim_core::proxy::Reviewer>::declared(a0, a1); } };
const _: () = { fn f(a0: &sim_core::proxy::Reviewer, a1: &[String], a2: &[&sim_core::model::command::ServiceCreate]) { let _: Vec<sim_core::proxy::Notice> = <sim_core::proxy::Reviewer>::notices(a0, a1, a2); } };
implements!(sim_core::proxy::Reviewer: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
use sim_core::proxy::RouteKind as _;
const _: () = { fn f(v: &sim_core::proxy::RouteKind) { match v {
    sim_core::proxy::RouteKind::Http {  } => {  }
    sim_core::proxy::RouteKind::Stream {  } => {  }
    sim_core::proxy::RouteKind::Frontend {  } => {  } _ => {}
} } };
implements!(sim_core::proxy::RouteKind: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord);
use sim_core::proxy::POLL_MIN as _;
const _: () = { fn f() { let _: sim_core::kernel::time::SimDuration = sim_core::proxy::POLL_MIN; } };
use sim_core::proxy::RETRIES_MAX as _;
const _: () = { fn f() { let _: u8 = sim_core::proxy::RETRIES_MAX; } };
use sim_core::proxy::RoutedRequest as _;
const _: () = { fn f(v: &sim_core::proxy::RoutedRequest) { let sim_core::proxy::RoutedRequest { url: f0, ports: f1, target: f2, .. } = v; let _: &sim_core::model::setup::RequestUrl = f0; let _: &Option<Vec<u16>> = f1; let _: &Option<u16> = f2; } };
implements!(sim_core::proxy::RoutedRequest: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::proxy::poll_interval as _;
const _: () = { fn f(a0: &sim_core::model::setup::ProxySetup, a1: &sim_core::model::spec::ContainerSpec) { let _: Option<sim_core::kernel::time::SimDuration> = sim_core::proxy::poll_interval(a0, a1); } };
use sim_core::proxy::rejection as _;
const _: () = { fn f(a0: &sim_core::model::setup::Extensions, a1: &sim_core::model::spec::ContainerSpec) { let _: Option<(sim_core::model::fact::ProxyProblem, String)> = sim_core::proxy::rejection(a0, a1); } };
use sim_core::proxy::requests_for as _;
const _: () = { fn f(a0: &sim_core::model::setup::ProxySetup, a1: &sim_core::model::spec::ContainerSpec, a2: &sim_core::model::spec::ServiceSpec) { let _: Vec<sim_core::proxy::RoutedRequest> = sim_core::proxy::requests_for(a0, a1, a2); } };
const _: () = { fn f(a0: &sim_core::record::SpecHistory, a1: sim_core::kernel::time::SimTime) { let _: _ = <sim_core::record::SpecHistory>::present_with_ids(a0, a1); } };
const _: () = { fn f(a0: &mut sim_core::record::Recorder, a1: sim_core::kernel::time::SimTime) { let _: () = <sim_core::record::Recorder>::forget_before(a0, a1); } };
const _: () = { fn f(a0: &mut sim_core::record::Recorder, a1: sim_core::kernel::time::SimTime) { let _: () = <sim_core::record::Recorder>::omit_repetitions(a0, a1); } };
const _: () = { fn f(a0: &sim_core::record::Recording) { let _: Option<sim_core::kernel::time::SimTime> = <sim_core::record::Recording>::horizon(a0); } };
const _: () = { fn f(a0: &sim_core::record::Recording) { let _: &sim_core::metrics::Repetitions = <sim_core::record::Recording>::repetitions(a0); } };
const _: () = { fn f(a0: &sim_core::record::Recording) { let _: &[sim_core::model::fact::ExtendedRecord] = <sim_core::record::Recording>::extended_facts(a0); } };
const _: () = { fn f(a0: &sim_core::record::Recording) { let _: &[sim_core::metrics::AllocatedNetwork] = <sim_core::record::Recording>::allocated_networks(a0); } };
const _: () = { fn f(a0: &sim_core::record::Recording, a1: sim_core::kernel::trace::FactId) { let _: Option<&sim_core::model::fact::ProxyFailure> = <sim_core::record::Recording>::proxy_failure(a0, a1); } };
const _: () = { fn f(a0: &sim_core::record::Recording) { let _: &sim_core::Volumes = <sim_core::record::Recording>::volumes(a0); } };
const _: () = { fn f(a0: &sim_core::record::Recording, a1: sim_core::model::fact::CommandId) { let _: &sim_core::model::details::CommandDetails = <sim_core::record::Recording>::command_details(a0, a1); } };
const _: () = { fn f(a0: &sim_core::record::Recording, a1: &str, a2: sim_core::model::ids::ServiceId) { let _: Option<&sim_core::metrics::Measurement> = <sim_core::record::Recording>::measurement(a0, a1, a2); } };
const _: () = { fn f(a0: &sim_core::record::Recording) { let _: &[sim_core::metrics::ReachabilityChange] = <sim_core::record::Recording>::reachability_changes(a0); } };
use sim_core::run::HostState as _;
const _: () = { fn f(v: &sim_core::run::HostState) { match v {
    sim_core::run::HostState::Off {  } => {  }
    sim_core::run::HostState::Frozen {  } => {  }
    sim_core::run::HostState::EngineStopped {  } => {  }
    sim_core::run::HostState::EngineStopping {  } => {  }
    sim_core::run::HostState::Running {  } => {  } _ => {}
} } };
implements!(sim_core::run::HostState: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
impl sim_core::run::Observer for Own {
    fn fact(self: &mut Self, _: &sim_core::model::fact::FactRecord, _: sim_core::View<'_>) -> () { loop {} }
    fn extended_fact(self: &mut Self, _: &sim_core::model::fact::ExtendedRecord, _: sim_core::View<'_>) -> () { loop {} }
    fn instant_over(self: &mut Self, _: sim_core::kernel::time::SimTime, _: sim_core::View<'_>) -> () { loop {} }
    fn silent_instant_over(self: &mut Self, _: sim_core::kernel::time::SimTime, _: sim_core::View<'_>) -> () { loop {} }
    fn needs_every_instant(self: &Self) -> bool { loop {} }
}
const _: () = { fn f(a0: &sim_core::run::Simulation, a1: sim_core::model::ids::HostId) { let _: sim_core::run::HostState = <sim_core::run::Simulation>::host_state(a0, a1); } };
const _: () = { fn f(a0: &sim_core::run::Simulation, a1: sim_core::model::ids::HostId) { let _: std::net::IpAddr = <sim_core::run::Simulation>::address_of(a0, a1); } };
const _: () = { fn f(a0: &mut sim_core::run::Simulation, a1: sim_core::model::fact::CommandId, a2: std::net::Ipv4Addr) { let _: () = <sim_core::run::Simulation>::adopt_address(a0, a1, a2); } };
const _: () = { fn f(a0: &mut sim_core::run::Simulation, a1: sim_core::kernel::time::SimTime, a2: &mut dyn sim_core::run::Observer) { let _: bool = <sim_core::run::Simulation>::step_before(a0, a1, a2); } };
const _: () = { fn f(a0: &mut sim_core::run::Simulation, a1: sim_core::kernel::time::SimTime, a2: sim_core::kernel::time::SimTime, a3: &mut dyn sim_core::run::Observer) { let _: bool = <sim_core::run::Simulation>::step_towards(a0, a1, a2, a3); } };
const _: () = { fn f(a0: &mut sim_core::run::Simulation, a1: sim_core::kernel::time::SimTime) { let _: sim_core::kernel::time::SimTime = <sim_core::run::Simulation>::after_next_instant(a0, a1); } };
const _: () = { fn f(a0: std::sync::Arc<sim_core::model::setup::Setup>, a1: u64, a2: Option<sim_core::policy::SharedPolicy>) { let _: sim_core::run::Simulation = <sim_core::run::Simulation>::with_policy(a0, a1, a2); } };
const _: () = { fn f(a0: &mut sim_core::run::Simulation) { let _: () = <sim_core::run::Simulation>::explain_all(a0); } };
const _: () = { fn f(a0: &sim_core::run::Simulation) { let _: &[sim_core::model::explanation::PolicyExplanation] = <sim_core::run::Simulation>::policy_explanations(a0); } };
const _: () = { fn f(a0: &sim_core::run::Simulation, a1: sim_core::model::ids::HostId) { let _: std::result::Result<sim_core::EngineView<'_>, sim_core::EngineRefusal> = <sim_core::run::Simulation>::engine(a0, a1); } };
const _: () = { fn f(a0: &mut sim_core::run::Simulation) { let _: () = <sim_core::run::Simulation>::keep_engine_events(a0); } };
const _: () = { fn f(a0: &mut sim_core::run::Simulation) { let _: () = <sim_core::run::Simulation>::start_capture(a0); } };
const _: () = { fn f(a0: &sim_core::run::Simulation) { let _: u64 = <sim_core::run::Simulation>::change_count(a0); } };
const _: () = { fn f(a0: &sim_core::run::Simulation) { let _: Option<sim_core::kernel::time::SimTime> = <sim_core::run::Simulation>::next_stimulus_time(a0); } };
const _: () = { fn f(a0: &mut sim_core::run::Simulation, a1: sim_core::model::fact::CommandId, a2: sim_core::model::command::ExtendedCommand) { let _: () = <sim_core::run::Simulation>::extend_command(a0, a1, a2); } };
const _: () = { fn f(a0: &mut sim_core::run::Simulation, a1: sim_core::model::extended_fault::ExtendedFault) { let _: (sim_core::model::setup::Stimulus, Option<sim_core::model::setup::Stimulus>) = <sim_core::run::Simulation>::add_fault(a0, a1); } };
const _: () = { fn f(a0: &mut sim_core::run::Simulation, a1: sim_core::model::fact::CommandId, a2: sim_core::model::setup::SwarmNetworking) { let _: () = <sim_core::run::Simulation>::add_init_networking(a0, a1, a2); } };
const _: () = { fn f(a0: &mut sim_core::run::Simulation, a1: &str, a2: Option<sim_core::model::setup::RequestUrl>, a3: Option<sim_core::model::setup::ClientNetwork>) { let _: () = <sim_core::run::Simulation>::describe_traffic(a0, a1, a2, a3); } };
use sim_core::traffic::CALLS_MAX as _;
const _: () = { fn f() { let _: u32 = sim_core::traffic::CALLS_MAX; } };
use sim_core::traffic::Flow as _;
const _: () = { fn f(v: &sim_core::traffic::Flow) { let sim_core::traffic::Flow { source: f0, client: f1, entry: f2, backend: f3, upstream: f4, failure: f5, call: f6, is_behind_proxy: f7, problem: f8, status: f9, .. } = v; let _: &sim_core::model::ids::TrafficId = f0; let _: &Option<sim_core::model::ids::TaskId> = f1; let _: &Option<sim_core::model::ids::HostId> = f2; let _: &Option<sim_core::model::ids::TaskId> = f3; let _: &Option<sim_core::model::ids::TaskId> = f4; let _: &Option<sim_core::model::failure::Failure> = f5; let _: &Option<sim_core::model::ids::TrafficId> = f6; let _: &bool = f7; let _: &Option<sim_core::model::fact::ProxyProblem> = f8; let _: &Option<u16> = f9; } };
implements!(sim_core::traffic::Flow: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord);
use sim_core::traffic::Flows as _;
const _: () = { fn f(v: &sim_core::traffic::Flows) { let sim_core::traffic::Flows { counts: f0, since: f1, .. } = v; let _: &sim_core::kernel::sorted::SortedMap<(u64, sim_core::traffic::Flow), u64> = f0; let _: &sim_core::kernel::time::SimTime = f1; } };
implements!(sim_core::traffic::Flows: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default);
const _: () = { fn f(a0: &sim_core::traffic::Counts) { let _: u64 = <sim_core::traffic::Counts>::late(a0); } };
use sim_core::traffic::LATE_AFTER as _;
const _: () = { fn f() { let _: sim_core::kernel::time::SimDuration = sim_core::traffic::LATE_AFTER; } };
use sim_core::EngineEvent as _;
use sim_core::NetworkSummary as _;
use sim_core::TaskContainer as _;
use sim_core::EngineView as _;
const _: () = { fn f<'a>(a0: sim_core::EngineView<'a>) { let _: sim_core::Membership = <sim_core::EngineView<'a>>::membership(a0); } };
const _: () = { fn f<'a>(a0: sim_core::EngineView<'a>) { let _: Vec<sim_core::client::TaskContainer> = <sim_core::EngineView<'a>>::containers(a0); } };
const _: () = { fn f<'a>(a0: sim_core::EngineView<'a>, a1: &str) { let _: std::result::Result<sim_core::client::TaskContainer, sim_core::EngineRefusal> = <sim_core::EngineView<'a>>::container(a0, a1); } };
const _: () = { fn f<'a>(a0: sim_core::EngineView<'a>) { let _: std::ops::Range<u64> = <sim_core::EngineView<'a>>::event_numbers(a0); } };
const _: () = { fn f<'a>(a0: sim_core::EngineView<'a>, a1: u64, a2: sim_core::kernel::time::SimTime) { let _: _ = <sim_core::EngineView<'a>>::events(a0, a1, a2); } };
const _: () = { fn f<'a>(a0: sim_core::EngineView<'a>) { let _: std::result::Result<&'a std::sync::Arc<sim_core::model::cluster::Cluster>, sim_core::EngineRefusal> = <sim_core::EngineView<'a>>::swarm(a0); } };
const _: () = { fn f<'a>(a0: sim_core::EngineView<'a>, a1: &str) { let _: std::result::Result<std::sync::Arc<sim_core::model::node::Node>, sim_core::EngineRefusal> = <sim_core::EngineView<'a>>::node(a0, a1); } };
const _: () = { fn f<'a>(a0: sim_core::EngineView<'a>, a1: &str) { let _: std::result::Result<std::sync::Arc<sim_core::model::service::Service>, sim_core::EngineRefusal> = <sim_core::EngineView<'a>>::service(a0, a1); } };
const _: () = { fn f<'a>(a0: sim_core::EngineView<'a>, a1: &str) { let _: std::result::Result<std::sync::Arc<sim_core::model::task::Task>, sim_core::EngineRefusal> = <sim_core::EngineView<'a>>::task(a0, a1); } };
const _: () = { fn f<'a>(a0: sim_core::EngineView<'a>, a1: sim_core::model::file::FileKind, a2: &str) { let _: std::result::Result<std::sync::Arc<sim_core::model::file::File>, sim_core::EngineRefusal> = <sim_core::EngineView<'a>>::file(a0, a1, a2); } };
const _: () = { fn f<'a>(a0: sim_core::EngineView<'a>, a1: &[(String, String)]) { let _: std::result::Result<Vec<sim_core::client::NetworkSummary>, sim_core::EngineRefusal> = <sim_core::EngineView<'a>>::networks(a0, a1); } };
const _: () = { fn f<'a>(a0: sim_core::EngineView<'a>, a1: &str) { let _: std::result::Result<sim_core::client::NetworkSummary, sim_core::EngineRefusal> = <sim_core::EngineView<'a>>::network(a0, a1); } };
const _: () = { trait Has<'x, 'a>: Send {} impl<'x, 'a> Has<'x, 'a> for sim_core::EngineView<'a> {} };
const _: () = { trait Has<'x, 'a>: Sync {} impl<'x, 'a> Has<'x, 'a> for sim_core::EngineView<'a> {} };
const _: () = { trait Has<'x, 'a>: Unpin {} impl<'x, 'a> Has<'x, 'a> for sim_core::EngineView<'a> {} };
const _: () = { trait Has<'x, 'a>: Clone {} impl<'x, 'a> Has<'x, 'a> for sim_core::EngineView<'a> {} };
const _: () = { trait Has<'x, 'a>: Copy {} impl<'x, 'a> Has<'x, 'a> for sim_core::EngineView<'a> {} };
use sim_core::Membership as _;
const _: () = { fn f(v: &sim_core::Membership) { let sim_core::Membership { state: f0, role: f1, node: f2, .. } = v; let _: &&'static str = f0; let _: &Option<&'static str> = f1; let _: &Option<sim_core::model::ids::NodeId> = f2; } };
implements!(sim_core::Membership: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
const _: () = { fn f<'a>(a0: &sim_core::View<'a>) { let _: Option<&'a sim_core::model::journal::Journal> = <sim_core::View<'a>>::journal(a0); } };
const _: () = { fn f<'a>(a0: &sim_core::View<'a>, a1: sim_core::kernel::time::SimTime) { let _: Vec<sim_core::model::journal::Wait> = <sim_core::View<'a>>::missing_heartbeats(a0, a1); } };
const _: () = { fn f<'a>(a0: &sim_core::View<'a>, a1: &sim_core::model::spec::ContainerSpec, a2: sim_core::model::ids::HostId) { let _: bool = <sim_core::View<'a>>::has_health_check(a0, a1, a2); } };
const _: () = { fn f<'a>(a0: &sim_core::View<'a>) { let _: &'a sim_core::Volumes = <sim_core::View<'a>>::volumes(a0); } };
const _: () = { fn f<'a>(a0: &sim_core::View<'a>, a1: sim_core::model::ids::HostId) { let _: _ = <sim_core::View<'a>>::volumes_of_host(a0, a1); } };
const _: () = { fn f<'a>(a0: &sim_core::View<'a>) { let _: Option<(&'a sim_core::capture::Capture, &'a sim_core::traffic::Flows)> = <sim_core::View<'a>>::capture(a0); } };
const _: () = { fn f<'a>(a0: &sim_core::View<'a>) { let _: Option<&'a sim_core::model::setup::SwarmNetworking> = <sim_core::View<'a>>::networking(a0); } };
const _: () = { fn f<'a>(a0: &sim_core::View<'a>, a1: sim_core::model::fact::CommandId) { let _: &'a sim_core::model::details::CommandDetails = <sim_core::View<'a>>::command_details(a0, a1); } };
const _: () = { fn f<'a>(a0: &sim_core::View<'a>, a1: sim_core::model::ids::HostId) { let _: bool = <sim_core::View<'a>>::is_silent(a0, a1); } };
const _: () = { fn f<'a>(a0: &sim_core::View<'a>, a1: sim_core::model::ids::TaskId, a2: sim_core::kernel::time::SimTime) { let _: Option<sim_core::model::explanation::PolicyExplanation> = <sim_core::View<'a>>::explain_policy_now(a0, a1, a2); } };
use sim_core::capture as _;
use sim_core::capture::EntryContent as _;
const _: () = { fn f(v: &sim_core::capture::EntryContent) { match v {
    sim_core::capture::EntryContent::Empty {  } => {  }
    sim_core::capture::EntryContent::Changes { 0: f0 } => { let _: &std::sync::Arc<sim_core::bench::ChangeSet> = f0; }
    sim_core::capture::EntryContent::Adds { 0: f0 } => { let _: &sim_core::model::ids::HostId = f0; }
    sim_core::capture::EntryContent::Removes { 0: f0 } => { let _: &Option<sim_core::model::ids::HostId> = f0; }
    sim_core::capture::EntryContent::Updates { 0: f0 } => { let _: &sim_core::model::ids::HostId = f0; }
} } };
implements!(sim_core::capture::EntryContent: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
use sim_core::capture::Fate as _;
const _: () = { fn f(v: &sim_core::capture::Fate) { match v {
    sim_core::capture::Fate::Missing {  } => {  }
    sim_core::capture::Fate::Unsent {  } => {  }
    sim_core::capture::Fate::Handled {  } => {  }
    sim_core::capture::Fate::Stale {  } => {  }
    sim_core::capture::Fate::InLease {  } => {  }
    sim_core::capture::Fate::Unverified {  } => {  }
    sim_core::capture::Fate::Refused {  } => {  }
} } };
implements!(sim_core::capture::Fate: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use sim_core::capture::LogEntry as _;
const _: () = { fn f(v: &sim_core::capture::LogEntry) { let sim_core::capture::LogEntry { at: f0, host: f1, previous_term: f2, content: f3, .. } = v; let _: &sim_core::kernel::time::SimTime = f0; let _: &sim_core::model::ids::HostId = f1; let _: &u64 = f2; let _: &sim_core::capture::EntryContent = f3; } };
implements!(sim_core::capture::LogEntry: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
use sim_core::capture::LogState as _;
const _: () = { fn f(v: &sim_core::capture::LogState) { let sim_core::capture::LogState { log: f0, last: f1, stored: f2, commit: f3, snapshot: f4, .. } = v; let _: &u32 = f0; let _: &sim_core::capture::Position = f1; let _: &sim_core::capture::Position = f2; let _: &u64 = f3; let _: &u64 = f4; } };
implements!(sim_core::capture::LogState: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use sim_core::capture::ManagerState as _;
const _: () = { fn f(v: &sim_core::capture::ManagerState) { let sim_core::capture::ManagerState { role: f0, term: f1, vote: f2, leader: f3, voters: f4, ballots: f5, .. } = v; let _: &sim_core::model::fact::RaftRole = f0; let _: &u64 = f1; let _: &Option<sim_core::model::ids::HostId> = f2; let _: &Option<sim_core::model::ids::HostId> = f3; let _: &Vec<sim_core::model::ids::HostId> = f4; let _: &Vec<(sim_core::model::ids::HostId, bool)> = f5; } };
implements!(sim_core::capture::ManagerState: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::capture::MessageBody as _;
const _: () = { fn f(v: &sim_core::capture::MessageBody) { match v {
    sim_core::capture::MessageBody::Vote { last: f0 } => { let _: &u64 = f0; }
    sim_core::capture::MessageBody::Ballot { granted: f0 } => { let _: &bool = f0; }
    sim_core::capture::MessageBody::Append { previous: f0, count: f1, commit: f2 } => { let _: &u64 = f0; let _: &u64 = f1; let _: &u64 = f2; }
    sim_core::capture::MessageBody::Accepted { index: f0 } => { let _: &u64 = f0; }
    sim_core::capture::MessageBody::Rejected { index: f0 } => { let _: &u64 = f0; }
    sim_core::capture::MessageBody::Heartbeat { commit: f0 } => { let _: &u64 = f0; }
    sim_core::capture::MessageBody::Snapshot { last: f0 } => { let _: &u64 = f0; }
    sim_core::capture::MessageBody::TimeoutNow {  } => {  }
} } };
const _: () = { fn f(a0: sim_core::capture::MessageBody) { let _: bool = <sim_core::capture::MessageBody>::is_about_leadership(a0); } };
implements!(sim_core::capture::MessageBody: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use sim_core::capture::Position as _;
const _: () = { fn f(v: &sim_core::capture::Position) { let sim_core::capture::Position { index: f0, term: f1, .. } = v; let _: &u64 = f0; let _: &u64 = f1; } };
implements!(sim_core::capture::Position: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq + PartialOrd + Ord);
use sim_core::capture::RaftCapture as _;
const _: () = { fn f(v: &sim_core::capture::RaftCapture) { let sim_core::capture::RaftCapture { managers: f0, logs: f1, entries: f2, .. } = v; let _: &sim_core::capture::Timeline<sim_core::model::ids::HostId, sim_core::capture::ManagerState> = f0; let _: &sim_core::capture::Timeline<sim_core::model::ids::HostId, sim_core::capture::LogState> = f1; let _: &sim_core::kernel::sorted::SortedMap<(u32, sim_core::capture::Position), sim_core::capture::LogEntry> = f2; } };
const _: () = { fn f(a0: &sim_core::capture::RaftCapture) { let _: _ = <sim_core::capture::RaftCapture>::messages(a0); } };
const _: () = { fn f(a0: &sim_core::capture::RaftCapture) { let _: [sim_core::kernel::time::SimTime; 2] = <sim_core::capture::RaftCapture>::messages_since(a0); } };
const _: () = { fn f(a0: &sim_core::capture::RaftCapture) { let _: _ = <sim_core::capture::RaftCapture>::timers(a0); } };
implements!(sim_core::capture::RaftCapture: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default);
use sim_core::capture::RaftMessage as _;
const _: () = { fn f(v: &sim_core::capture::RaftMessage) { let sim_core::capture::RaftMessage { sent: f0, arrived: f1, from: f2, to: f3, term: f4, body: f5, fate: f6, .. } = v; let _: &sim_core::kernel::time::SimTime = f0; let _: &Option<sim_core::kernel::time::SimTime> = f1; let _: &sim_core::model::ids::HostId = f2; let _: &sim_core::model::ids::HostId = f3; let _: &u64 = f4; let _: &sim_core::capture::MessageBody = f5; let _: &sim_core::capture::Fate = f6; } };
implements!(sim_core::capture::RaftMessage: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use sim_core::capture::TimerRun as _;
const _: () = { fn f(v: &sim_core::capture::TimerRun) { let sim_core::capture::TimerRun { host: f0, set: f1, fires: f2, length: f3, every: f4, repeats: f5, .. } = v; let _: &sim_core::model::ids::HostId = f0; let _: &sim_core::kernel::time::SimTime = f1; let _: &sim_core::kernel::time::SimTime = f2; let _: &sim_core::kernel::time::SimDuration = f3; let _: &sim_core::kernel::time::SimDuration = f4; let _: &u64 = f5; } };
implements!(sim_core::capture::TimerRun: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use sim_core::capture::Timeline as _;
const _: () = { fn f<K: Copy + Ord, V: Clone + PartialEq>(a0: &sim_core::capture::Timeline<K, V>) { let _: sim_core::kernel::time::SimTime = <sim_core::capture::Timeline<K, V>>::since(a0); } };
const _: () = { fn f<K: Copy + Ord, V: Clone + PartialEq>(a0: &sim_core::capture::Timeline<K, V>) { let _: _ = <sim_core::capture::Timeline<K, V>>::iter(a0); } };
const _: () = { trait Has<'x, K: Clone, V: Clone>: Clone {} impl<'x, K: Clone, V: Clone> Has<'x, K, V> for sim_core::capture::Timeline<K, V> {} };
const _: () = { trait Has<'x, K: std::fmt::Debug, V: std::fmt::Debug>: std::fmt::Debug {} impl<'x, K: std::fmt::Debug, V: std::fmt::Debug> Has<'x, K, V> for sim_core::capture::Timeline<K, V> {} };
const _: () = { trait Has<'x, K, V>: Default {} impl<'x, K, V> Has<'x, K, V> for sim_core::capture::Timeline<K, V> {} };
use sim_core::capture::ListedRoute as _;
use sim_core::capture::ListedUpstream as _;
use sim_core::capture::ChangeSet as _;
use sim_core::capture::Delta as _;
use sim_core::capture::ObjectChange as _;
use sim_core::capture::Capture as _;
const _: () = { fn f(v: &sim_core::capture::Capture) { let sim_core::capture::Capture { raft: f0, hosts: f1, links: f2, services: f3, routes: f4, addresses: f5, .. } = v; let _: &sim_core::capture::RaftCapture = f0; let _: &sim_core::capture::Timeline<sim_core::model::ids::HostId, sim_core::capture::HostState> = f1; let _: &sim_core::capture::Timeline<(sim_core::model::fault::Place, sim_core::model::fault::Place), sim_core::capture::LinkFaults> = f2; let _: &sim_core::capture::Timeline<sim_core::model::ids::ServiceId, sim_core::capture::ServiceAccess> = f3; let _: &sim_core::capture::Timeline<sim_core::model::ids::TaskId, Vec<sim_core::proxy::ListedRoute>> = f4; let _: &sim_core::kernel::sorted::SortedMap<sim_core::model::ids::TaskId, Vec<(sim_core::model::ids::NetworkId, std::net::Ipv4Addr)>> = f5; } };
implements!(sim_core::capture::Capture: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default);
use sim_core::capture::HostCondition as _;
const _: () = { fn f(v: &sim_core::capture::HostCondition) { match v {
    sim_core::capture::HostCondition::Runs {  } => {  }
    sim_core::capture::HostCondition::NoPower {  } => {  }
    sim_core::capture::HostCondition::EngineDown {  } => {  }
    sim_core::capture::HostCondition::Frozen {  } => {  }
} } };
implements!(sim_core::capture::HostCondition: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use sim_core::capture::HostState as _;
const _: () = { fn f(v: &sim_core::capture::HostState) { let sim_core::capture::HostState { condition: f0, process: f1, address: f2, is_member: f3, data_port: f4, .. } = v; let _: &sim_core::capture::HostCondition = f0; let _: &u32 = f1; let _: &std::net::IpAddr = f2; let _: &bool = f3; let _: &u16 = f4; } };
implements!(sim_core::capture::HostState: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use sim_core::capture::LinkFaults as _;
const _: () = { fn f(v: &sim_core::capture::LinkFaults) { let sim_core::capture::LinkFaults { is_cut: f0, closed: f1, slow: f2, loss: f3, gossip_loss: f4, dropped: f5, .. } = v; let _: &bool = f0; let _: &[bool; 3] = f1; let _: &sim_core::kernel::time::SimDuration = f2; let _: &sim_core::kernel::random::Ppm = f3; let _: &sim_core::kernel::random::Ppm = f4; let _: &Vec<sim_core::model::extended_fault::Packets> = f5; } };
implements!(sim_core::capture::LinkFaults: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::capture::ServiceAccess as _;
const _: () = { fn f(v: &sim_core::capture::ServiceAccess) { let sim_core::capture::ServiceAccess { endpoint: f0, networks: f1, .. } = v; let _: &Option<std::sync::Arc<sim_core::model::network::Endpoint>> = f0; let _: &Vec<sim_core::model::ids::NetworkId> = f1; } };
implements!(sim_core::capture::ServiceAccess: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::AddressUse as _;
const _: () = { fn f(v: &sim_core::AddressUse) { let sim_core::AddressUse { usable: f0, nodes: f1, virtual_ips: f2, tasks: f3, .. } = v; let _: &u64 = f0; let _: &u64 = f1; let _: &u64 = f2; let _: &u64 = f3; } };
const _: () = { fn f(a0: sim_core::AddressUse) { let _: bool = <sim_core::AddressUse>::is_full(a0); } };
implements!(sim_core::AddressUse: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use sim_core::DataNote as _;
const _: () = { fn f(v: &sim_core::DataNote) { let sim_core::DataNote { time: f0, fact: f1, certainty: f2, .. } = v; let _: &sim_core::kernel::time::SimTime = f0; let _: &sim_core::model::fact::DataFact = f1; let _: &sim_core::model::volume::DataCertainty = f2; } };
implements!(sim_core::DataNote: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::ReplicaData as _;
const _: () = { fn f<'a>(v: &sim_core::ReplicaData<'a>) { let sim_core::ReplicaData { service: f0, task: f1, copy: f2, state: f3, left: f4, certainty: f5, .. } = v; let _: &&'a str = f0; let _: &sim_core::model::ids::TaskId = f1; let _: &&'a sim_core::model::volume::DataCopy = f2; let _: &sim_core::model::volume::DataState = f3; let _: &Vec<&'a sim_core::model::volume::DataCopy> = f4; let _: &sim_core::model::volume::DataCertainty = f5; } };
const _: () = { trait Has<'x, 'a>: Send {} impl<'x, 'a> Has<'x, 'a> for sim_core::ReplicaData<'a> {} };
const _: () = { trait Has<'x, 'a>: Sync {} impl<'x, 'a> Has<'x, 'a> for sim_core::ReplicaData<'a> {} };
const _: () = { trait Has<'x, 'a>: Unpin {} impl<'x, 'a> Has<'x, 'a> for sim_core::ReplicaData<'a> {} };
const _: () = { trait Has<'x, 'a>: std::panic::UnwindSafe {} impl<'x, 'a> Has<'x, 'a> for sim_core::ReplicaData<'a> {} };
const _: () = { trait Has<'x, 'a>: std::panic::RefUnwindSafe {} impl<'x, 'a> Has<'x, 'a> for sim_core::ReplicaData<'a> {} };
const _: () = { trait Has<'x, 'a>: Clone {} impl<'x, 'a> Has<'x, 'a> for sim_core::ReplicaData<'a> {} };
const _: () = { trait Has<'x, 'a>: std::fmt::Debug {} impl<'x, 'a> Has<'x, 'a> for sim_core::ReplicaData<'a> {} };
const _: () = { trait Has<'x, 'a>: PartialEq {} impl<'x, 'a> Has<'x, 'a> for sim_core::ReplicaData<'a> {} };
const _: () = { trait Has<'x, 'a>: Eq {} impl<'x, 'a> Has<'x, 'a> for sim_core::ReplicaData<'a> {} };
use sim_core::Volumes as _;
const _: () = { fn f(a0: &sim_core::Volumes, a1: sim_core::model::ids::TaskId, a2: &str) { let _: Option<sim_core::model::volume::DataCopy> = <sim_core::Volumes>::copy_at(a0, a1, a2); } };
const _: () = { fn f(a0: &sim_core::Volumes) { let _: _ = <sim_core::Volumes>::replicas(a0); } };
const _: () = { fn f<'a>(a0: &'a sim_core::Volumes, a1: &'a str) { let _: _ = <sim_core::Volumes>::replicas_of(a0, a1); } };
const _: () = { fn f(a0: &sim_core::Volumes, a1: &str) { let _: Option<sim_core::model::volume::DataState> = <sim_core::Volumes>::state_of(a0, a1); } };
const _: () = { fn f(a0: &sim_core::Volumes) { let _: &[sim_core::DataNote] = <sim_core::Volumes>::notes(a0); } };
implements!(sim_core::Volumes: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + sim_core::kernel::digest::StateDigest);
use sim_core::cannot_hold_data as _;
const _: () = { fn f(a0: &str) { let _: bool = sim_core::cannot_hold_data(a0); } };
