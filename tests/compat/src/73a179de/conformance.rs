//! Every public item of `conformance`. Written by `pin_api.py`; never change it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)] struct Own;
use conformance::engines as _;
use conformance::engines::KNOWN_DIFFERENCES as _;
const _: () = { fn f() { let _: &[conformance::engines::KnownDifference] = conformance::engines::KNOWN_DIFFERENCES; } };
use conformance::engines::output_lines as _;
const _: () = { fn f(a0: &str) { let _: std::collections::BTreeSet<String> = conformance::engines::output_lines(a0); } };
use conformance::engines::KnownDifference as _;
const _: () = { fn f(v: &conformance::engines::KnownDifference) { let conformance::engines::KnownDifference { figure: f0, reason: f1 } = v; let _: &&'static str = f0; let _: &&'static str = f1; } };
implements!(conformance::engines::KnownDifference: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug);
use conformance::engines::EngineOptions as _;
const _: () = { fn f(v: &conformance::engines::EngineOptions) { let conformance::engines::EngineOptions { seeds: f0 } = v; let _: &std::ops::Range<u64> = f0; } };
implements!(conformance::engines::EngineOptions: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default);
use conformance::engines::Verdict as _;
const _: () = { fn f(v: &conformance::engines::Verdict) { match v {
    conformance::engines::Verdict::Agrees {  } => {  }
    conformance::engines::Verdict::Differs { 0: f0 } => { let _: &String = f0; }
    conformance::engines::Verdict::NotCompared { 0: f0 } => { let _: &String = f0; }
} } };
implements!(conformance::engines::Verdict: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use conformance::engines::VariantReport as _;
const _: () = { fn f(v: &conformance::engines::VariantReport) { let conformance::engines::VariantReport { topic: f0, variant: f1, runs: f2, verdict: f3, left_out: f4 } = v; let _: &String = f0; let _: &String = f1; let _: &usize = f2; let _: &conformance::engines::Verdict = f3; let _: &Option<String> = f4; } };
implements!(conformance::engines::VariantReport: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
use conformance::engines::EngineReport as _;
const _: () = { fn f(v: &conformance::engines::EngineReport) { let conformance::engines::EngineReport { variants: f0 } = v; let _: &Vec<conformance::engines::VariantReport> = f0; } };
const _: () = { fn f(a0: &conformance::engines::EngineReport) { let _: Vec<String> = <conformance::engines::EngineReport>::differences(a0); } };
const _: () = { fn f(a0: &conformance::engines::EngineReport) { let _: bool = <conformance::engines::EngineReport>::passed(a0); } };
const _: () = { fn f(a0: &conformance::engines::EngineReport) { let _: String = <conformance::engines::EngineReport>::text(a0); } };
implements!(conformance::engines::EngineReport: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default);
use conformance::engines::run as _;
const _: () = { fn f(a0: &[std::path::PathBuf], a1: &conformance::engines::EngineOptions) { let _: std::result::Result<conformance::engines::EngineReport, conformance::RecordingError> = conformance::engines::run(a0, a1); } };
use conformance::engines::data as _;
const _: () = { fn f() { let _: std::path::PathBuf = conformance::engines::data(); } };
use conformance::gossip as _;
use conformance::gossip::KNOWN_DIFFERENCES as _;
const _: () = { fn f() { let _: &[conformance::engines::KnownDifference] = conformance::gossip::KNOWN_DIFFERENCES; } };
use conformance::gossip::DistributionReport as _;
const _: () = { fn f(a0: &conformance::gossip::DistributionReport) { let _: bool = <conformance::gossip::DistributionReport>::passed(a0); } };
const _: () = { fn f(a0: &conformance::gossip::DistributionReport) { let _: Vec<String> = <conformance::gossip::DistributionReport>::differences(a0); } };
const _: () = { fn f(a0: &conformance::gossip::DistributionReport) { let _: String = <conformance::gossip::DistributionReport>::text(a0); } };
implements!(conformance::gossip::DistributionReport: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
use conformance::gossip::KnownDifference as _;
use conformance::gossip::GossipOptions as _;
const _: () = { fn f(v: &conformance::gossip::GossipOptions) { let conformance::gossip::GossipOptions { seeds: f0, nodes_max: f1 } = v; let _: &std::ops::Range<u64> = f0; let _: &u32 = f1; } };
const _: () = { fn f() { let _: conformance::gossip::GossipOptions = <conformance::gossip::GossipOptions>::all(); } };
implements!(conformance::gossip::GossipOptions: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
use conformance::gossip::run as _;
const _: () = { fn f(a0: &[std::path::PathBuf], a1: &conformance::gossip::GossipOptions) { let _: std::result::Result<conformance::gossip::DistributionReport, conformance::RecordingError> = conformance::gossip::run(a0, a1); } };
use conformance::gossip::data as _;
const _: () = { fn f() { let _: std::path::PathBuf = conformance::gossip::data(); } };
use conformance::kubernetes as _;
use conformance::kubernetes::KubernetesOptions as _;
const _: () = { fn f(v: &conformance::kubernetes::KubernetesOptions) { let conformance::kubernetes::KubernetesOptions { seeds: f0, .. } = v; let _: &std::ops::Range<u64> = f0; } };
implements!(conformance::kubernetes::KubernetesOptions: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default);
use conformance::kubernetes::KubernetesReport as _;
const _: () = { fn f(a0: &conformance::kubernetes::KubernetesReport) { let _: bool = <conformance::kubernetes::KubernetesReport>::passed(a0); } };
const _: () = { fn f(a0: &conformance::kubernetes::KubernetesReport) { let _: String = <conformance::kubernetes::KubernetesReport>::text(a0); } };
implements!(conformance::kubernetes::KubernetesReport: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default);
use conformance::kubernetes::run as _;
const _: () = { fn f(a0: &[std::path::PathBuf], a1: &conformance::kubernetes::KubernetesOptions) { let _: std::result::Result<conformance::kubernetes::KubernetesReport, conformance::RecordingError> = conformance::kubernetes::run(a0, a1); } };
use conformance::mesh as _;
use conformance::mesh::MeshOptions as _;
const _: () = { fn f(v: &conformance::mesh::MeshOptions) { let conformance::mesh::MeshOptions { seeds: f0, .. } = v; let _: &std::ops::Range<u64> = f0; } };
implements!(conformance::mesh::MeshOptions: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default);
use conformance::mesh::RunReport as _;
const _: () = { fn f(v: &conformance::mesh::RunReport) { let conformance::mesh::RunReport { variant: f0, run: f1, lost: f2, late: f3, simulated_lost: f4, simulated_late: f5, matching_seeds: f6, differences: f7, .. } = v; let _: &String = f0; let _: &u32 = f1; let _: &u64 = f2; let _: &u64 = f3; let _: &Option<std::ops::RangeInclusive<u64>> = f4; let _: &Option<std::ops::RangeInclusive<u64>> = f5; let _: &u64 = f6; let _: &Vec<String> = f7; } };
const _: () = { fn f(a0: &conformance::mesh::RunReport) { let _: bool = <conformance::mesh::RunReport>::agrees(a0); } };
implements!(conformance::mesh::RunReport: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
use conformance::mesh::MeshReport as _;
const _: () = { fn f(v: &conformance::mesh::MeshReport) { let conformance::mesh::MeshReport { runs: f0, .. } = v; let _: &Vec<conformance::mesh::RunReport> = f0; } };
const _: () = { fn f(a0: &conformance::mesh::MeshReport) { let _: bool = <conformance::mesh::MeshReport>::passed(a0); } };
const _: () = { fn f(a0: &conformance::mesh::MeshReport) { let _: String = <conformance::mesh::MeshReport>::text(a0); } };
implements!(conformance::mesh::MeshReport: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
use conformance::mesh::run as _;
const _: () = { fn f(a0: &[std::path::PathBuf], a1: &conformance::mesh::MeshOptions) { let _: std::result::Result<conformance::mesh::MeshReport, conformance::RecordingError> = conformance::mesh::run(a0, a1); } };
use conformance::mesh::data as _;
const _: () = { fn f() { let _: std::path::PathBuf = conformance::mesh::data(); } };
use conformance::objects as _;
use conformance::objects::RecordedNode as _;
const _: () = { fn f(v: &conformance::objects::RecordedNode) { let conformance::objects::RecordedNode { id: f0, .. } = v; let _: &String = f0; } };
const _: () = { fn f(a0: &conformance::objects::RecordedNode, a1: sim_core::model::ids::NodeId) { let _: sim_core::model::node::Node = <conformance::objects::RecordedNode>::to_node(a0, a1); } };
implements!(conformance::objects::RecordedNode: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> {} impl<'x, 'de> Has<'x, 'de> for conformance::objects::RecordedNode {} };
use conformance::objects::RecordedState as _;
const _: () = { fn f(v: &conformance::objects::RecordedState) { match v {
    conformance::objects::RecordedState::Unknown {  } => {  }
    conformance::objects::RecordedState::Down {  } => {  }
    conformance::objects::RecordedState::Ready {  } => {  }
    conformance::objects::RecordedState::Disconnected {  } => {  }
} } };
implements!(conformance::objects::RecordedState: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> {} impl<'x, 'de> Has<'x, 'de> for conformance::objects::RecordedState {} };
implements!(sim_core::model::node::NodeState: From<conformance::objects::RecordedState>);
use conformance::objects::RecordedAvailability as _;
const _: () = { fn f(v: &conformance::objects::RecordedAvailability) { match v {
    conformance::objects::RecordedAvailability::Active {  } => {  }
    conformance::objects::RecordedAvailability::Pause {  } => {  }
    conformance::objects::RecordedAvailability::Drain {  } => {  }
} } };
implements!(conformance::objects::RecordedAvailability: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> {} impl<'x, 'de> Has<'x, 'de> for conformance::objects::RecordedAvailability {} };
implements!(sim_core::model::node::Availability: From<conformance::objects::RecordedAvailability>);
use conformance::objects::RecordedPlatform as _;
const _: () = { fn f(a0: &conformance::objects::RecordedPlatform) { let _: sim_core::model::resources::Platform = <conformance::objects::RecordedPlatform>::to_platform(a0); } };
implements!(conformance::objects::RecordedPlatform: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> {} impl<'x, 'de> Has<'x, 'de> for conformance::objects::RecordedPlatform {} };
use conformance::objects::RecordedReservation as _;
const _: () = { fn f(a0: &conformance::objects::RecordedReservation) { let _: sim_core::model::resources::Reservations = <conformance::objects::RecordedReservation>::to_reservations(a0); } };
implements!(conformance::objects::RecordedReservation: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> {} impl<'x, 'de> Has<'x, 'de> for conformance::objects::RecordedReservation {} };
use conformance::objects::RecordedHostPort as _;
const _: () = { fn f(a0: &conformance::objects::RecordedHostPort) { let _: sim_core::model::spec::PortConfig = <conformance::objects::RecordedHostPort>::to_port(a0); } };
implements!(conformance::objects::RecordedHostPort: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> {} impl<'x, 'de> Has<'x, 'de> for conformance::objects::RecordedHostPort {} };
use conformance::orchestration as _;
use conformance::orchestration::CaseOptions as _;
const _: () = { fn f(v: &conformance::orchestration::CaseOptions) { let conformance::orchestration::CaseOptions { seeds: f0 } = v; let _: &Option<std::ops::Range<u64>> = f0; } };
implements!(conformance::orchestration::CaseOptions: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default);
use conformance::orchestration::run as _;
const _: () = { fn f(a0: &[std::path::PathBuf], a1: &conformance::orchestration::CaseOptions) { let _: std::result::Result<conformance::report::Report, conformance::RecordingError> = conformance::orchestration::run(a0, a1); } };
use conformance::proxy as _;
use conformance::proxy::StackRun as _;
const _: () = { fn f(v: &conformance::proxy::StackRun) { let conformance::proxy::StackRun { case: f0, variant: f1, steps: f2, .. } = v; let _: &String = f0; let _: &String = f1; let _: &Vec<(String, conformance::proxy::StepVerdict)> = f2; } };
const _: () = { fn f(a0: &conformance::proxy::StackRun) { let _: bool = <conformance::proxy::StackRun>::agrees(a0); } };
const _: () = { fn f(a0: &conformance::proxy::StackRun) { let _: usize = <conformance::proxy::StackRun>::compared(a0); } };
implements!(conformance::proxy::StackRun: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
use conformance::proxy::StepVerdict as _;
const _: () = { fn f(v: &conformance::proxy::StepVerdict) { match v {
    conformance::proxy::StepVerdict::Agrees {  } => {  }
    conformance::proxy::StepVerdict::Differs { 0: f0 } => { let _: &String = f0; }
    conformance::proxy::StepVerdict::NotCompared { 0: f0 } => { let _: &String = f0; } _ => {}
} } };
implements!(conformance::proxy::StepVerdict: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + From<std::result::Result<(), String>>);
use conformance::proxy::ProxyReport as _;
const _: () = { fn f(v: &conformance::proxy::ProxyReport) { let conformance::proxy::ProxyReport { stacks: f0, traefik: f1, .. } = v; let _: &Vec<conformance::proxy::StackRun> = f0; let _: &conformance::report::Report = f1; } };
const _: () = { fn f(a0: &conformance::proxy::ProxyReport) { let _: bool = <conformance::proxy::ProxyReport>::passed(a0); } };
const _: () = { fn f(a0: &conformance::proxy::ProxyReport) { let _: String = <conformance::proxy::ProxyReport>::text(a0); } };
implements!(conformance::proxy::ProxyReport: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default);
use conformance::proxy::run as _;
const _: () = { fn f(a0: &[std::path::PathBuf]) { let _: std::result::Result<conformance::proxy::ProxyReport, conformance::RecordingError> = conformance::proxy::run(a0); } };
use conformance::proxy::run_with_seeds as _;
const _: () = { fn f(a0: &[std::path::PathBuf], a1: &std::ops::Range<u64>) { let _: std::result::Result<conformance::proxy::ProxyReport, conformance::RecordingError> = conformance::proxy::run_with_seeds(a0, a1); } };
use conformance::proxy::data as _;
const _: () = { fn f() { let _: std::path::PathBuf = conformance::proxy::data(); } };
use conformance::report as _;
use conformance::report::Report as _;
const _: () = { fn f(v: &conformance::report::Report) { let conformance::report::Report { classes: f0 } = v; let _: &std::collections::BTreeMap<String, conformance::report::ClassReport> = f0; } };
const _: () = { fn f(a0: &conformance::report::Report) { let _: bool = <conformance::report::Report>::passed(a0); } };
const _: () = { fn f(a0: &conformance::report::Report) { let _: usize = <conformance::report::Report>::warnings(a0); } };
const _: () = { fn f(a0: &conformance::report::Report) { let _: usize = <conformance::report::Report>::cases(a0); } };
implements!(conformance::report::Report: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + std::fmt::Display);
use conformance::report::ClassReport as _;
const _: () = { fn f(v: &conformance::report::ClassReport) { let conformance::report::ClassReport { cases: f0, facts: f1, failed: f2, warned: f3 } = v; let _: &usize = f0; let _: &usize = f1; let _: &Vec<conformance::report::CaseReport> = f2; let _: &Vec<conformance::report::CaseReport> = f3; } };
implements!(conformance::report::ClassReport: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default);
use conformance::report::CaseReport as _;
const _: () = { fn f(v: &conformance::report::CaseReport) { let conformance::report::CaseReport { id: f0, seed: f1, difference: f2, further: f3 } = v; let _: &String = f0; let _: &Option<u64> = f1; let _: &conformance::report::Difference = f2; let _: &usize = f3; } };
implements!(conformance::report::CaseReport: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + std::fmt::Display);
use conformance::report::Difference as _;
const _: () = { fn f(v: &conformance::report::Difference) { let conformance::report::Difference { what: f0, details: f1 } = v; let _: &String = f0; let _: &String = f1; } };
implements!(conformance::report::Difference: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use conformance::scheduler as _;
use conformance::scheduler::CaseOptions as _;
use conformance::scheduler::run as _;
const _: () = { fn f(a0: &[std::path::PathBuf], a1: &conformance::orchestration::CaseOptions) { let _: std::result::Result<conformance::report::Report, conformance::RecordingError> = conformance::scheduler::run(a0, a1); } };
use conformance::timelines as _;
use conformance::timelines::KNOWN_DIFFERENCES as _;
const _: () = { fn f() { let _: &[conformance::engines::KnownDifference] = conformance::timelines::KNOWN_DIFFERENCES; } };
use conformance::timelines::DistributionReport as _;
use conformance::timelines::KnownDifference as _;
use conformance::timelines::TimelineOptions as _;
const _: () = { fn f(v: &conformance::timelines::TimelineOptions) { let conformance::timelines::TimelineOptions { seeds: f0 } = v; let _: &std::ops::Range<u64> = f0; } };
implements!(conformance::timelines::TimelineOptions: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default);
use conformance::timelines::run as _;
const _: () = { fn f(a0: &[std::path::PathBuf], a1: &conformance::timelines::TimelineOptions) { let _: std::result::Result<conformance::gossip::DistributionReport, conformance::RecordingError> = conformance::timelines::run(a0, a1); } };
use conformance::timelines::data as _;
const _: () = { fn f() { let _: std::path::PathBuf = conformance::timelines::data(); } };
use conformance::RecordingError as _;
const _: () = { fn f(v: &conformance::RecordingError) { let conformance::RecordingError { path: f0, line: f1, problem: f2 } = v; let _: &std::path::PathBuf = f0; let _: &Option<usize> = f1; let _: &String = f2; } };
implements!(conformance::RecordingError: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + std::fmt::Debug + std::fmt::Display + std::error::Error);
