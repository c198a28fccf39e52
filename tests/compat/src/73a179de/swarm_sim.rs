//! The public items that this release adds to `swarm_sim`. Written by `pin_api.py`; never change it.
const _: () = { fn f(v: &swarm_sim::cases::CommandKind) { match v {
    swarm_sim::cases::CommandKind::Scale {  } => {  }
    swarm_sim::cases::CommandKind::Update {  } => {  }
    swarm_sim::cases::CommandKind::Drain {  } => {  }
    swarm_sim::cases::CommandKind::Pause {  } => {  }
    swarm_sim::cases::CommandKind::NewImage {  } => {  }
    swarm_sim::cases::CommandKind::Rollback {  } => {  }
    swarm_sim::cases::CommandKind::RemoveService {  } => {  }
    swarm_sim::cases::CommandKind::Relabel {  } => {  }
    swarm_sim::cases::CommandKind::RemoveNode {  } => {  } _ => {}
} } };
use swarm_sim::cases::CaseAround as _;
const _: () = { fn f(a0: &swarm_sim::cases::CaseAround) { let _: scenarios::Scenario = <swarm_sim::cases::CaseAround>::scenario(a0); } };
const _: () = { fn f(a0: &swarm_sim::cases::CaseAround) { let _: usize = <swarm_sim::cases::CaseAround>::step_count(a0); } };
implements!(swarm_sim::cases::CaseAround: Send + Sync + Unpin + Clone + std::fmt::Display + std::fmt::Debug);
use swarm_sim::cases::CaseAroundTree as _;
implements!(swarm_sim::cases::CaseAroundTree: Send + Sync + Unpin + Clone + std::fmt::Debug + proptest::strategy::ValueTree);
use swarm_sim::cases::CasesAround as _;
const _: () = { fn f(a0: swarm_sim::cases::CasesAround, a1: &[swarm_sim::cases::FaultKind]) { let _: swarm_sim::cases::CasesAround = <swarm_sim::cases::CasesAround>::faults(a0, a1); } };
const _: () = { fn f(a0: swarm_sim::cases::CasesAround, a1: &[swarm_sim::cases::CommandKind]) { let _: swarm_sim::cases::CasesAround = <swarm_sim::cases::CasesAround>::commands(a0, a1); } };
const _: () = { fn f(a0: swarm_sim::cases::CasesAround, a1: u32) { let _: swarm_sim::cases::CasesAround = <swarm_sim::cases::CasesAround>::max_steps(a0, a1); } };
const _: () = { fn f(a0: swarm_sim::cases::CasesAround, a1: u32) { let _: swarm_sim::cases::CasesAround = <swarm_sim::cases::CasesAround>::at_once(a0, a1); } };
const _: () = { fn f(a0: swarm_sim::cases::CasesAround, a1: bool) { let _: swarm_sim::cases::CasesAround = <swarm_sim::cases::CasesAround>::repaired(a0, a1); } };
const _: () = { fn f(a0: swarm_sim::cases::CasesAround) { let _: swarm_sim::cases::CasesAround = <swarm_sim::cases::CasesAround>::spare_managers(a0); } };
const _: () = { fn f(a0: swarm_sim::cases::CasesAround) { let _: swarm_sim::cases::CasesAround = <swarm_sim::cases::CasesAround>::without_expectations(a0); } };
const _: () = { fn f(a0: swarm_sim::cases::CasesAround) { let _: swarm_sim::cases::CasesAround = <swarm_sim::cases::CasesAround>::expect_survival(a0); } };
const _: () = { fn f(a0: swarm_sim::cases::CasesAround, a1: u32) { let _: swarm_sim::cases::CasesAround = <swarm_sim::cases::CasesAround>::runs(a0, a1); } };
const _: () = { fn f(a0: &swarm_sim::cases::CasesAround, a1: &scenarios::cluster::Harness) { let _: std::result::Result<swarm_sim::cases::Coverage, swarm_sim::cases::CheckFailure> = <swarm_sim::cases::CasesAround>::check(a0, a1); } };
implements!(swarm_sim::cases::CasesAround: Send + Sync + Unpin + Clone + std::fmt::Debug + proptest::strategy::Strategy);
use swarm_sim::cases::CheckFailure as _;
const _: () = { fn f(v: &swarm_sim::cases::CheckFailure) { let swarm_sim::cases::CheckFailure { failure: f0, scenario: f1, .. } = v; let _: &Box<scenarios::cluster::RunFailure> = f0; let _: &Option<String> = f1; } };
implements!(swarm_sim::cases::CheckFailure: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + PartialEq + Eq + std::fmt::Display + std::fmt::Debug + std::error::Error + From<scenarios::cluster::RunFailure>);
use swarm_sim::cases::Coverage as _;
const _: () = { fn f(v: &swarm_sim::cases::Coverage) { let swarm_sim::cases::Coverage { runs: f0, reached: f1, .. } = v; let _: &u64 = f0; let _: &std::collections::BTreeMap<String, u64> = f1; } };
implements!(swarm_sim::cases::Coverage: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + std::fmt::Display);
const _: () = { fn f(v: &swarm_sim::cases::ServiceOption) { match v {
    swarm_sim::cases::ServiceOption::ReserveMemory {  } => {  }
    swarm_sim::cases::ServiceOption::MaxPerNode {  } => {  }
    swarm_sim::cases::ServiceOption::StartFirst {  } => {  }
    swarm_sim::cases::ServiceOption::SpreadOverZones {  } => {  }
    swarm_sim::cases::ServiceOption::ReserveCpu {  } => {  }
    swarm_sim::cases::ServiceOption::ReserveGpu {  } => {  }
    swarm_sim::cases::ServiceOption::Constraint {  } => {  }
    swarm_sim::cases::ServiceOption::Platform {  } => {  }
    swarm_sim::cases::ServiceOption::Plugin {  } => {  }
    swarm_sim::cases::ServiceOption::Global {  } => {  }
    swarm_sim::cases::ServiceOption::Job {  } => {  }
    swarm_sim::cases::ServiceOption::GlobalJob {  } => {  }
    swarm_sim::cases::ServiceOption::IngressPort {  } => {  }
    swarm_sim::cases::ServiceOption::HostPort {  } => {  }
    swarm_sim::cases::ServiceOption::HealthCheck {  } => {  }
    swarm_sim::cases::ServiceOption::UpdateParallelism {  } => {  }
    swarm_sim::cases::ServiceOption::UpdateDelay {  } => {  }
    swarm_sim::cases::ServiceOption::FailureAction {  } => {  }
    swarm_sim::cases::ServiceOption::RestartPolicy {  } => {  } _ => {}
} } };
const _: () = { fn f(a0: impl AsRef<std::path::Path>) { let _: std::result::Result<swarm_sim::cases::CasesAround, swarm_sim::scenario::ReadError> = <swarm_sim::cases::ClusterCases>::around(a0); } };
const _: () = { fn f(a0: &str) { let _: std::result::Result<swarm_sim::cases::CasesAround, swarm_sim::scenario::ReadError> = <swarm_sim::cases::ClusterCases>::around_text(a0); } };
const _: () = { fn f() { let _: swarm_sim::cases::ClusterCases = <swarm_sim::cases::ClusterCases>::wide(); } };
const _: () = { fn f(a0: swarm_sim::cases::ClusterCases, a1: bool) { let _: swarm_sim::cases::ClusterCases = <swarm_sim::cases::ClusterCases>::repaired(a0, a1); } };
const _: () = { fn f(a0: swarm_sim::cases::ClusterCases, a1: u32) { let _: swarm_sim::cases::ClusterCases = <swarm_sim::cases::ClusterCases>::runs(a0, a1); } };
const _: () = { fn f(a0: &swarm_sim::cases::ClusterCases, a1: &scenarios::cluster::Harness) { let _: std::result::Result<swarm_sim::cases::Coverage, swarm_sim::cases::CheckFailure> = <swarm_sim::cases::ClusterCases>::check(a0, a1); } };
use swarm_sim::kubernetes::Amount as _;
use swarm_sim::kubernetes::Budget as _;
use swarm_sim::kubernetes::Comparison as _;
use swarm_sim::kubernetes::End as _;
use swarm_sim::kubernetes::Explanation as _;
use swarm_sim::kubernetes::Measure as _;
use swarm_sim::kubernetes::Metric as _;
use swarm_sim::kubernetes::Settings as _;
use swarm_sim::kubernetes::UnknownSubject as _;
use swarm_sim::kubernetes::Value as _;
use swarm_sim::kubernetes::compare as _;
use swarm_sim::kubernetes::compare_run as _;
use swarm_sim::scenario::ScenarioInfo as _;
use swarm_sim::scenario::Locale as _;
use swarm_sim::scenario::Value as _;
use swarm_sim::scenario::ParsedCommand as _;
use swarm_sim::scenario::Quantity as _;
use swarm_sim::scenario::UnitError as _;
use swarm_sim::scenario::UnitFault as _;
use swarm_sim::scenario::library::TOPICS as _;
use swarm_sim::scenario::library::Topic as _;
use swarm_sim::scenario::library::names as _;
use swarm_sim::scenario::library::text as _;
use swarm_sim::scenario::library::about as _;
use swarm_sim::scenario::library::help as _;
use swarm_sim::scenario::FileError as _;
use swarm_sim::scenario::ReadError as _;
implements!(swarm_sim::scenario::ReadError: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + PartialEq + Eq + std::fmt::Display + std::fmt::Debug + std::error::Error + From<scenarios::ScenarioErrors>);
use swarm_sim::scenario::read as _;
const _: () = { fn f(a0: impl AsRef<std::path::Path>) { let _: std::result::Result<scenarios::Scenario, swarm_sim::scenario::ReadError> = swarm_sim::scenario::read(a0); } };
use swarm_sim::engine::Filters as _;
use swarm_sim::engine::ManagerStatus as _;
use swarm_sim::engine::NodeListing as _;
use swarm_sim::engine::ServiceListing as _;
use swarm_sim::engine::SetIter as _;
use swarm_sim::engine::LogPlace as _;
use swarm_sim::engine::Record as _;
use swarm_sim::engine::SortedSet as _;
use swarm_sim::engine::Stream as _;
use swarm_sim::engine::AllocatedNetwork as _;
use swarm_sim::engine::FaultRecord as _;
use swarm_sim::engine::Names as _;
use swarm_sim::engine::Origins as _;
use swarm_sim::engine::ReachabilityChange as _;
use swarm_sim::engine::Repetitions as _;
use swarm_sim::engine::Journal as _;
use swarm_sim::engine::NodeStanding as _;
use swarm_sim::engine::PlacementDecision as _;
use swarm_sim::engine::Verdict as _;
use swarm_sim::engine::Wait as _;
use swarm_sim::engine::WaitKind as _;
use swarm_sim::engine::ProgressEnd as _;
use swarm_sim::engine::ServiceProgress as _;
use swarm_sim::engine::Existence as _;
use swarm_sim::engine::SpecHistory as _;
use swarm_sim::engine::HostState as _;
use swarm_sim::engine::AddressUse as _;
use swarm_sim::engine::EngineQuery as _;
use swarm_sim::engine::EngineRefusal as _;
use swarm_sim::engine::EngineView as _;
use swarm_sim::engine::Membership as _;
use swarm_sim::engine::NamedAddress as _;
use swarm_sim::engine::EngineEvent as _;
use swarm_sim::engine::NetworkSummary as _;
use swarm_sim::engine::TaskContainer as _;
use swarm_sim::bench::MemberList as _;
use swarm_sim::bench::NetworkError as _;
use swarm_sim::bench::SpecError as _;
use swarm_sim::bench::FileError as _;
use swarm_sim::Claim as _;
use swarm_sim::NodeDetails as _;
use swarm_sim::NotConverged as _;
use swarm_sim::TaskDetails as _;
use swarm_sim::UpdateState as _;
