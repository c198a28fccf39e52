//! The public items that this release adds to `swarm_sim`. Written by `pin_api.py`; never change it.
use swarm_sim::cases as _;
use swarm_sim::cases::ClusterCase as _;
const _: () = { fn f(a0: &swarm_sim::cases::ClusterCase) { let _: scenarios::Scenario = <swarm_sim::cases::ClusterCase>::scenario(a0); } };
const _: () = { fn f(a0: &swarm_sim::cases::ClusterCase) { let _: usize = <swarm_sim::cases::ClusterCase>::host_count(a0); } };
const _: () = { fn f(a0: &swarm_sim::cases::ClusterCase) { let _: usize = <swarm_sim::cases::ClusterCase>::step_count(a0); } };
implements!(swarm_sim::cases::ClusterCase: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + PartialEq + Eq + std::fmt::Display + std::fmt::Debug);
use swarm_sim::cases::ClusterCaseTree as _;
implements!(swarm_sim::cases::ClusterCaseTree: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + proptest::strategy::ValueTree);
use swarm_sim::cases::FaultKind as _;
const _: () = { fn f(v: &swarm_sim::cases::FaultKind) { match v {
    swarm_sim::cases::FaultKind::Crash {  } => {  }
    swarm_sim::cases::FaultKind::Stop {  } => {  }
    swarm_sim::cases::FaultKind::Kill {  } => {  }
    swarm_sim::cases::FaultKind::Freeze {  } => {  }
    swarm_sim::cases::FaultKind::Partition {  } => {  }
    swarm_sim::cases::FaultKind::KillTask {  } => {  } _ => {}
} } };
implements!(swarm_sim::cases::FaultKind: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use swarm_sim::cases::CommandKind as _;
const _: () = { fn f(v: &swarm_sim::cases::CommandKind) { match v {
    swarm_sim::cases::CommandKind::Scale {  } => {  }
    swarm_sim::cases::CommandKind::Update {  } => {  }
    swarm_sim::cases::CommandKind::Drain {  } => {  } _ => {}
} } };
implements!(swarm_sim::cases::CommandKind: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use swarm_sim::cases::ServiceOption as _;
const _: () = { fn f(v: &swarm_sim::cases::ServiceOption) { match v {
    swarm_sim::cases::ServiceOption::ReserveMemory {  } => {  }
    swarm_sim::cases::ServiceOption::MaxPerNode {  } => {  }
    swarm_sim::cases::ServiceOption::StartFirst {  } => {  }
    swarm_sim::cases::ServiceOption::SpreadOverZones {  } => {  } _ => {}
} } };
implements!(swarm_sim::cases::ServiceOption: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use swarm_sim::cases::ClusterCases as _;
const _: () = { fn f() { let _: swarm_sim::cases::ClusterCases = <swarm_sim::cases::ClusterCases>::new(); } };
const _: () = { fn f(a0: swarm_sim::cases::ClusterCases, a1: std::ops::RangeInclusive<u32>) { let _: swarm_sim::cases::ClusterCases = <swarm_sim::cases::ClusterCases>::managers(a0, a1); } };
const _: () = { fn f(a0: swarm_sim::cases::ClusterCases, a1: std::ops::RangeInclusive<u32>) { let _: swarm_sim::cases::ClusterCases = <swarm_sim::cases::ClusterCases>::workers(a0, a1); } };
const _: () = { fn f(a0: swarm_sim::cases::ClusterCases, a1: u32) { let _: swarm_sim::cases::ClusterCases = <swarm_sim::cases::ClusterCases>::zones(a0, a1); } };
const _: () = { fn f(a0: swarm_sim::cases::ClusterCases, a1: std::ops::RangeInclusive<u32>) { let _: swarm_sim::cases::ClusterCases = <swarm_sim::cases::ClusterCases>::services(a0, a1); } };
const _: () = { fn f(a0: swarm_sim::cases::ClusterCases, a1: std::ops::RangeInclusive<u32>) { let _: swarm_sim::cases::ClusterCases = <swarm_sim::cases::ClusterCases>::replicas(a0, a1); } };
const _: () = { fn f(a0: swarm_sim::cases::ClusterCases, a1: std::ops::RangeInclusive<u32>) { let _: swarm_sim::cases::ClusterCases = <swarm_sim::cases::ClusterCases>::steps(a0, a1); } };
const _: () = { fn f(a0: swarm_sim::cases::ClusterCases, a1: &[swarm_sim::cases::FaultKind]) { let _: swarm_sim::cases::ClusterCases = <swarm_sim::cases::ClusterCases>::faults(a0, a1); } };
const _: () = { fn f(a0: swarm_sim::cases::ClusterCases, a1: &[swarm_sim::cases::CommandKind]) { let _: swarm_sim::cases::ClusterCases = <swarm_sim::cases::ClusterCases>::commands(a0, a1); } };
const _: () = { fn f(a0: swarm_sim::cases::ClusterCases, a1: &[swarm_sim::cases::ServiceOption]) { let _: swarm_sim::cases::ClusterCases = <swarm_sim::cases::ClusterCases>::service_options(a0, a1); } };
const _: () = { fn f(a0: swarm_sim::cases::ClusterCases) { let _: swarm_sim::cases::ClusterCases = <swarm_sim::cases::ClusterCases>::spare_managers(a0); } };
const _: () = { fn f(a0: swarm_sim::cases::ClusterCases, a1: sim_core::kernel::time::SimDuration) { let _: swarm_sim::cases::ClusterCases = <swarm_sim::cases::ClusterCases>::settle_time(a0, a1); } };
const _: () = { fn f(a0: &swarm_sim::cases::ClusterCases, a1: u64) { let _: swarm_sim::cases::ClusterCase = <swarm_sim::cases::ClusterCases>::case(a0, a1); } };
implements!(swarm_sim::cases::ClusterCases: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + proptest::strategy::Strategy);
use swarm_sim::scenario as _;
use swarm_sim::scenario::Judgement as _;
use swarm_sim::scenario::NoRunObserver as _;
use swarm_sim::scenario::RunObserver as _;
use swarm_sim::scenario::RunOptions as _;
use swarm_sim::scenario::RunOutcome as _;
use swarm_sim::scenario::Verdict as _;
use swarm_sim::scenario::run as _;
use swarm_sim::scenario::Bounds as _;
use swarm_sim::scenario::ClusterCondition as _;
use swarm_sim::scenario::CommandOutcome as _;
use swarm_sim::scenario::CommandProblem as _;
use swarm_sim::scenario::DataCondition as _;
use swarm_sim::scenario::Expectation as _;
use swarm_sim::scenario::ExpectationSubject as _;
use swarm_sim::scenario::ExtendedCondition as _;
use swarm_sim::scenario::Location as _;
use swarm_sim::scenario::NameKind as _;
use swarm_sim::scenario::NoSuchTask as _;
use swarm_sim::scenario::NodeCondition as _;
use swarm_sim::scenario::Problem as _;
use swarm_sim::scenario::Replica as _;
use swarm_sim::scenario::RequestCount as _;
use swarm_sim::scenario::ScenarioError as _;
use swarm_sim::scenario::ServiceCondition as _;
use swarm_sim::scenario::TaskCondition as _;
use swarm_sim::scenario::TaskName as _;
use swarm_sim::scenario::TrafficCondition as _;
use swarm_sim::scenario::When as _;
use swarm_sim::scenario::library as _;
use swarm_sim::scenario::Client as _;
use swarm_sim::engine as _;
use swarm_sim::engine::Ppm as _;
use swarm_sim::engine::Label as _;
use swarm_sim::engine::METRICS as _;
use swarm_sim::engine::Measurement as _;
use swarm_sim::engine::MetricKind as _;
use swarm_sim::engine::NodeEntry as _;
use swarm_sim::engine::ObjectIndex as _;
use swarm_sim::engine::ServiceEntry as _;
use swarm_sim::engine::TaskCounts as _;
use swarm_sim::engine::TaskEntry as _;
use swarm_sim::engine::keys as _;
use swarm_sim::engine::Counts as _;
use swarm_sim::engine::Tally as _;
use swarm_sim::engine::DataNote as _;
use swarm_sim::engine::ReplicaData as _;
use swarm_sim::engine::Volumes as _;
use swarm_sim::engine::Keep as _;
use swarm_sim::engine::NoObserver as _;
use swarm_sim::engine::Observer as _;
use swarm_sim::engine::RaftMember as _;
use swarm_sim::engine::Recording as _;
use swarm_sim::engine::RestartRefusal as _;
use swarm_sim::engine::Simulation as _;
use swarm_sim::engine::SlotWaits as _;
use swarm_sim::engine::StartWaits as _;
use swarm_sim::engine::Store as _;
use swarm_sim::engine::UpdatePhase as _;
use swarm_sim::engine::UpdateWaits as _;
use swarm_sim::engine::View as _;
use swarm_sim::engine::Violation as _;
use swarm_sim::bench as _;
use swarm_sim::bench::ApiError as _;
use swarm_sim::bench::Bench as _;
use swarm_sim::bench::CONTROL_LOOPS as _;
use swarm_sim::bench::Change as _;
use swarm_sim::bench::ChangeSet as _;
use swarm_sim::bench::Delta as _;
use swarm_sim::bench::EmptyWorld as _;
use swarm_sim::bench::LoopKind as _;
use swarm_sim::bench::LoopSettings as _;
use swarm_sim::bench::ObjectChange as _;
use swarm_sim::bench::StoreError as _;
use swarm_sim::bench::Transaction as _;
use swarm_sim::bench::World as _;
use swarm_sim::bench::create_service as _;
use swarm_sim::bench::remove_node as _;
use swarm_sim::bench::remove_service as _;
use swarm_sim::bench::rollback_service as _;
use swarm_sim::bench::update_node as _;
use swarm_sim::bench::update_service as _;
use swarm_sim::bench::reconciliation as _;
use swarm_sim::bench::placement as _;
use swarm_sim::Text as _;
use swarm_sim::Tone as _;
use swarm_sim::Cluster as _;
use swarm_sim::ClusterBuilder as _;
use swarm_sim::CommandFailure as _;
use swarm_sim::CommandOutput as _;
use swarm_sim::Harness as _;
use swarm_sim::InvariantFailure as _;
use swarm_sim::Machine as _;
use swarm_sim::NodeStatus as _;
use swarm_sim::NotReached as _;
use swarm_sim::QueryError as _;
use swarm_sim::Requests as _;
use swarm_sim::RunFailure as _;
use swarm_sim::Service as _;
use swarm_sim::ServiceStatus as _;
use swarm_sim::Snapshot as _;
use swarm_sim::TaskStatus as _;
use swarm_sim::millis as _;
use swarm_sim::secs as _;
use swarm_sim::kubernetes as _;
use swarm_sim::ManagerCondition as _;
use swarm_sim::Scenario as _;
use swarm_sim::ScenarioErrors as _;
use swarm_sim::ScenarioOptions as _;
use swarm_sim::SimDuration as _;
use swarm_sim::SimTime as _;
use swarm_sim::Availability as _;
use swarm_sim::NodeRole as _;
use swarm_sim::NodeState as _;
use swarm_sim::TaskState as _;
use swarm_sim::model as _;
use swarm_sim::policy as _;
