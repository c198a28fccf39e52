//! The public items that this release adds to `sim_core`. Written by `pin_api.py`; never change it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)] struct Own;
const _: () = { fn f(v: &sim_core::bench::ApiError) { match v {
    sim_core::bench::ApiError::Spec { 0: f0 } => { let _: &sim_core::bench::SpecError = f0; }
    sim_core::bench::ApiError::Constraint { 0: f0 } => { let _: &sim_core::model::constraint::ConstraintError = f0; }
    sim_core::bench::ApiError::Network { 0: f0 } => { let _: &sim_core::bench::NetworkError = f0; }
    sim_core::bench::ApiError::File { 0: f0 } => { let _: &swarm_sim::bench::FileError = f0; }
    sim_core::bench::ApiError::AttachedToIngress { network: f0 } => { let _: &String = f0; }
    sim_core::bench::ApiError::NoIngressNetwork {  } => {  }
    sim_core::bench::ApiError::ServiceExists { name: f0 } => { let _: &String = f0; }
    sim_core::bench::ApiError::PortInUse { port: f0, name: f1, service: f2, host_published: f3 } => { let _: &u16 = f0; let _: &String = f1; let _: &sim_core::model::ids::ServiceId = f2; let _: &bool = f3; }
    sim_core::bench::ApiError::ServiceNotFound { 0: f0 } => { let _: &sim_core::model::ids::ServiceId = f0; }
    sim_core::bench::ApiError::ModeChange {  } => {  }
    sim_core::bench::ApiError::Rename {  } => {  }
    sim_core::bench::ApiError::NoPreviousSpec { 0: f0 } => { let _: &sim_core::model::ids::ServiceId = f0; }
    sim_core::bench::ApiError::NodeNotFound { 0: f0 } => { let _: &sim_core::model::ids::NodeId = f0; }
    sim_core::bench::ApiError::LastManager {  } => {  }
    sim_core::bench::ApiError::NotInMemberList {  } => {  }
    sim_core::bench::ApiError::QuorumLoss {  } => {  }
    sim_core::bench::ApiError::IsManager { 0: f0 } => { let _: &sim_core::model::ids::NodeId = f0; }
    sim_core::bench::ApiError::NodeNotDown { 0: f0 } => { let _: &sim_core::model::ids::NodeId = f0; }
    sim_core::bench::ApiError::NoCluster {  } => {  }
    sim_core::bench::ApiError::Store { 0: f0 } => { let _: &sim_core::bench::StoreError = f0; }
    sim_core::bench::ApiError::NotCommitted { 0: f0 } => { let _: &String = f0; }
    sim_core::bench::ApiError::NoSuch { kind: f0, reference: f1 } => { let _: &sim_core::bench::ObjectKind = f0; let _: &String = f1; }
    sim_core::bench::ApiError::Ambiguous { kind: f0, reference: f1, matches: f2 } => { let _: &sim_core::bench::ObjectKind = f0; let _: &String = f1; let _: &usize = f2; }
    sim_core::bench::ApiError::InvalidFilter { key: f0 } => { let _: &String = f0; }
    sim_core::bench::ApiError::InvalidFilterValue { key: f0, value: f1 } => { let _: &&'static str = f0; let _: &String = f1; }
    sim_core::bench::ApiError::Change { 0: f0 } => { let _: &sim_core::model::command::ChangeError = f0; }
    sim_core::bench::ApiError::NoSuchNodeLabel { label: f0 } => { let _: &String = f0; }
    sim_core::bench::ApiError::NoSuchService { reference: f0 } => { let _: &String = f0; }
    sim_core::bench::ApiError::SeveralServices { prefix: f0 } => { let _: &String = f0; }
} } };
implements!(sim_core::bench::ApiError: From<swarm_sim::bench::FileError>);
use sim_core::metrics::Readiness as _;
const _: () = { fn f(v: &sim_core::metrics::Readiness) { match v {
    sim_core::metrics::Readiness::Serving {  } => {  }
    sim_core::metrics::Readiness::ListensAt { 0: f0 } => { let _: &sim_core::kernel::time::SimTime = f0; }
    sim_core::metrics::Readiness::AwaitsDependency {  } => {  }
    sim_core::metrics::Readiness::AwaitsHealthCheck {  } => {  }
    sim_core::metrics::Readiness::Unresponsive {  } => {  }
} } };
implements!(sim_core::metrics::Readiness: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
const _: () = { fn f(a0: &sim_core::metrics::ObjectIndex, a1: sim_core::kernel::trace::FactId) { let _: Option<&_> = <sim_core::metrics::ObjectIndex>::silencing_fault(a0, a1); } };
const _: () = { fn f(v: &sim_core::model::failure::FailureDetail) { match v {
    sim_core::model::failure::FailureDetail::RefusalSuppressed {  } => {  }
    sim_core::model::failure::FailureDetail::ClientInOverlay {  } => {  }
    sim_core::model::failure::FailureDetail::StoppedListening {  } => {  }
    sim_core::model::failure::FailureDetail::TooManyCalls {  } => {  }
    sim_core::model::failure::FailureDetail::NoRoute {  } => {  }
    sim_core::model::failure::FailureDetail::ErrorResponse {  } => {  } _ => {}
} } };
const _: () = { fn f(v: &sim_core::model::setup::Extensions) { let sim_core::model::setup::Extensions { host_changes: f0, networking: f1, init_networking: f2, token_lifetimes: f3, tie_seed: f4, clients: f5, proxies: f6, urls: f7, on_stop: f8, error_rates: f9, needs: f10, memory: f11, data: f12, shared_folders: f13, commands: f14, adopted_addresses: f15, shell: f16, annex: f17, evaluates_checks: f18, hosts_have_own_files: f19, initial_state: f20, rate_curves: f21, fast_forward: f22, has_failure_processes: f23, generated: f24, .. } = v; let _: &std::collections::BTreeMap<sim_core::model::fact::CommandId, Option<sim_core::model::ids::HostId>> = f0; let _: &sim_core::model::setup::SwarmNetworking = f1; let _: &std::collections::BTreeMap<sim_core::model::fact::CommandId, sim_core::model::setup::SwarmNetworking> = f2; let _: &std::collections::BTreeMap<String, sim_core::kernel::time::SimDuration> = f3; let _: &u64 = f4; let _: &std::collections::BTreeMap<String, sim_core::model::setup::ClientNetwork> = f5; let _: &std::collections::BTreeMap<String, sim_core::model::setup::ProxySetup> = f6; let _: &std::collections::BTreeMap<String, sim_core::model::setup::RequestUrl> = f7; let _: &std::collections::BTreeMap<String, sim_core::model::setup::OnStop> = f8; let _: &std::collections::BTreeMap<String, sim_core::model::setup::ErrorRate> = f9; let _: &std::collections::BTreeMap<String, sim_core::model::setup::Needs> = f10; let _: &std::collections::BTreeMap<String, sim_core::model::setup::MemoryUse> = f11; let _: &std::collections::BTreeMap<String, sim_core::model::setup::DataBehaviour> = f12; let _: &Vec<String> = f13; let _: &std::collections::BTreeMap<sim_core::model::fact::CommandId, std::sync::Arc<sim_core::model::command::ExtendedCommand>> = f14; let _: &std::collections::BTreeMap<sim_core::model::fact::CommandId, std::net::Ipv4Addr> = f15; let _: &Option<std::sync::Arc<sim_core::model::setup::ShellSession>> = f16; let _: &sim_core::model::setup::UserData = f17; let _: &bool = f18; let _: &bool = f19; let _: &_ = f20; let _: &std::collections::BTreeMap<String, std::sync::Arc<_>> = f21; let _: &Option<Vec<sim_core::kernel::time::SimTime>> = f22; let _: &bool = f23; let _: &sim_core::model::setup::UserData = f24; } };
const _: () = { fn f(a0: &sim_core::model::setup::Extensions, a1: &str) { let _: sim_core::model::setup::ErrorRate = <sim_core::model::setup::Extensions>::error_rate_of(a0, a1); } };
use sim_core::model::setup::Backoff as _;
const _: () = { fn f(v: &sim_core::model::setup::Backoff) { let sim_core::model::setup::Backoff { initial: f0, max: f1, jitter: f2, .. } = v; let _: &sim_core::kernel::time::SimDuration = f0; let _: &sim_core::kernel::time::SimDuration = f1; let _: &bool = f2; } };
const _: () = { fn f(a0: sim_core::kernel::time::SimDuration) { let _: sim_core::model::setup::Backoff = <sim_core::model::setup::Backoff>::new(a0); } };
implements!(sim_core::model::setup::Backoff: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
const _: () = { fn f(v: &sim_core::model::setup::ClientNetwork) { let sim_core::model::setup::ClientNetwork { addresses: f0, source_ports: f1, address: f2, retransmission: f3, backoff: f4, .. } = v; let _: &Option<std::num::NonZeroU32> = f0; let _: &Option<std::num::NonZeroU16> = f1; let _: &Option<std::net::Ipv4Addr> = f2; let _: &sim_core::model::setup::SynRetransmission = f3; let _: &Option<sim_core::model::setup::Backoff> = f4; } };
use sim_core::model::setup::ErrorRate as _;
const _: () = { fn f(v: &sim_core::model::setup::ErrorRate) { let sim_core::model::setup::ErrorRate { usual: f0, on: f1, .. } = v; let _: &sim_core::kernel::random::Ppm = f0; let _: &std::collections::BTreeMap<sim_core::model::ids::HostId, sim_core::kernel::random::Ppm> = f1; } };
const _: () = { fn f() { let _: u16 = <sim_core::model::setup::ErrorRate>::STATUS; } };
const _: () = { fn f(a0: &sim_core::model::setup::ErrorRate, a1: sim_core::model::ids::HostId) { let _: sim_core::kernel::random::Ppm = <sim_core::model::setup::ErrorRate>::on_host(a0, a1); } };
implements!(sim_core::model::setup::ErrorRate: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
const _: () = { fn f(a0: &sim_core::model::setup::ProxySetup, a1: &sim_core::model::spec::ContainerSpec) { let _: Option<sim_core::proxy::Reviewer> = <sim_core::proxy::Reviewer>::for_containers(a0, a1); } };
// Programs cannot name the arguments of <sim_core::record::Recorder>::record_series.
const _: () = { fn f(a0: &sim_core::record::Recorder, a1: std::ops::Range<sim_core::kernel::time::SimTime>, a2: sim_core::kernel::time::SimTime, a3: sim_core::View<'_>) { let _: Vec<swarm_sim::metrics::ServiceImpact> = <sim_core::record::Recorder>::impact_during(a0, a1, a2, a3); } };
const _: () = { fn f(a0: &sim_core::record::Recorder, a1: sim_core::kernel::time::SimTime) { let _: _ = <sim_core::record::Recorder>::readiness(a0, a1); } };
const _: () = { fn f(a0: &sim_core::record::Recording) { let _: Vec<swarm_sim::metrics::ServiceImpact> = <sim_core::record::Recording>::impact(a0); } };
const _: () = { fn f(a0: &sim_core::record::Recording, a1: std::ops::Range<sim_core::kernel::time::SimTime>) { let _: Vec<swarm_sim::metrics::ServiceImpact> = <sim_core::record::Recording>::impact_during(a0, a1); } };
const _: () = { fn f(a0: &sim_core::record::Recording) { let _: Vec<swarm_sim::metrics::ServiceHistory> = <sim_core::record::Recording>::service_histories(a0); } };
const _: () = { fn f(a0: &sim_core::record::Recording) { let _: Option<swarm_sim::metrics::TimeSeries<'_>> = <sim_core::record::Recording>::series(a0); } };
impl sim_core::run::Observer for Own {
    fn fact(self: &mut Self, _: &sim_core::model::fact::FactRecord, _: sim_core::View<'_>) -> () { loop {} }
    fn extended_fact(self: &mut Self, _: &sim_core::model::fact::ExtendedRecord, _: sim_core::View<'_>) -> () { loop {} }
    fn instant_over(self: &mut Self, _: sim_core::kernel::time::SimTime, _: sim_core::View<'_>) -> () { loop {} }
    fn silent_instant_over(self: &mut Self, _: sim_core::kernel::time::SimTime, _: sim_core::View<'_>) -> () { loop {} }
    fn step_over(self: &mut Self, _: sim_core::kernel::time::SimTime, _: sim_core::View<'_>) -> () { loop {} }
    fn needs_every_instant(self: &Self) -> bool { loop {} }
}
const _: () = { fn f(a0: &mut sim_core::run::Simulation, a1: sim_core::model::ids::TrafficId, a2: std::ops::Range<sim_core::kernel::time::SimTime>) { let _: () = <sim_core::run::Simulation>::measure_window(a0, a1, a2); } };
const _: () = { fn f(a0: &mut sim_core::run::Simulation) { let _: () = <sim_core::run::Simulation>::measure_recent(a0); } };
const _: () = { fn f(a0: &sim_core::run::Simulation, a1: sim_core::model::ids::TrafficId, a2: sim_core::kernel::time::SimDuration) { let _: Option<sim_core::traffic::RequestStats> = <sim_core::run::Simulation>::recent_requests(a0, a1, a2); } };
const _: () = { fn f(a0: &sim_core::run::Simulation, a1: &str, a2: sim_core::kernel::time::SimDuration) { let _: Option<sim_core::traffic::ServiceLoad> = <sim_core::run::Simulation>::recent_load(a0, a1, a2); } };
const _: () = { fn f(a0: &mut sim_core::run::Simulation) { let _: () = <sim_core::run::Simulation>::allow_fast_forward(a0); } };
const _: () = { fn f(a0: &sim_core::run::Simulation) { let _: Option<sim_core::kernel::time::SimDuration> = <sim_core::run::Simulation>::skipped_time(a0); } };
const _: () = { fn f(v: &sim_core::traffic::Flow) { let sim_core::traffic::Flow { source: f0, client: f1, entry: f2, backend: f3, upstream: f4, failure: f5, call: f6, is_behind_proxy: f7, problem: f8, status: f9, is_error_response: f10, .. } = v; let _: &sim_core::model::ids::TrafficId = f0; let _: &Option<sim_core::model::ids::TaskId> = f1; let _: &Option<sim_core::model::ids::HostId> = f2; let _: &Option<sim_core::model::ids::TaskId> = f3; let _: &Option<sim_core::model::ids::TaskId> = f4; let _: &Option<sim_core::model::failure::Failure> = f5; let _: &Option<sim_core::model::ids::TrafficId> = f6; let _: &bool = f7; let _: &Option<sim_core::model::fact::ProxyProblem> = f8; let _: &Option<u16> = f9; let _: &bool = f10; } };
use sim_core::traffic::LatencyHistogram as _;
const _: () = { fn f(a0: &mut sim_core::traffic::LatencyHistogram, a1: sim_core::kernel::time::SimDuration) { let _: () = <sim_core::traffic::LatencyHistogram>::record(a0, a1); } };
const _: () = { fn f(a0: &mut sim_core::traffic::LatencyHistogram, a1: &sim_core::traffic::LatencyHistogram) { let _: () = <sim_core::traffic::LatencyHistogram>::merge(a0, a1); } };
const _: () = { fn f(a0: &sim_core::traffic::LatencyHistogram) { let _: u64 = <sim_core::traffic::LatencyHistogram>::count(a0); } };
const _: () = { fn f(a0: &sim_core::traffic::LatencyHistogram, a1: sim_core::kernel::time::SimDuration) { let _: u64 = <sim_core::traffic::LatencyHistogram>::count_within(a0, a1); } };
const _: () = { fn f(a0: &sim_core::traffic::LatencyHistogram) { let _: u128 = <sim_core::traffic::LatencyHistogram>::sum_nanos(a0); } };
const _: () = { fn f(a0: &sim_core::traffic::LatencyHistogram, a1: u8) { let _: Option<sim_core::kernel::time::SimDuration> = <sim_core::traffic::LatencyHistogram>::percentile(a0, a1); } };
const _: () = { fn f(a0: &sim_core::traffic::LatencyHistogram, a1: u16) { let _: Option<sim_core::kernel::time::SimDuration> = <sim_core::traffic::LatencyHistogram>::permille(a0, a1); } };
implements!(sim_core::traffic::LatencyHistogram: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::traffic::RECENT_MAX as _;
const _: () = { fn f() { let _: sim_core::kernel::time::SimDuration = sim_core::traffic::RECENT_MAX; } };
use sim_core::traffic::RequestStats as _;
const _: () = { fn f(v: &sim_core::traffic::RequestStats) { let sim_core::traffic::RequestStats { latency: f0, late: f1, failed: f2, retries: f3, closed_connections: f4, .. } = v; let _: &sim_core::traffic::LatencyHistogram = f0; let _: &u64 = f1; let _: &u64 = f2; let _: &u64 = f3; let _: &u64 = f4; } };
implements!(sim_core::traffic::RequestStats: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::traffic::ServiceLoad as _;
const _: () = { fn f(v: &sim_core::traffic::ServiceLoad) { let sim_core::traffic::ServiceLoad { queue_length: f0, utilization: f1, .. } = v; let _: &swarm_sim::metrics::Ratio = f0; let _: &Option<swarm_sim::metrics::Ratio> = f1; } };
implements!(sim_core::traffic::ServiceLoad: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default);
const _: () = { fn f(a0: &sim_core::traffic::Tally) { let _: u64 = <sim_core::traffic::Tally>::counted_in_bulk(a0); } };
const _: () = { fn f(a0: &sim_core::traffic::Tally) { let _: _ = <sim_core::traffic::Tally>::periods(a0); } };
const _: () = { fn f<'a>(a0: &sim_core::View<'a>, a1: sim_core::model::ids::TrafficId, a2: &std::ops::Range<sim_core::kernel::time::SimTime>) { let _: Option<&'a sim_core::traffic::LatencyHistogram> = <sim_core::View<'a>>::window_latency(a0, a1, a2); } };
const _: () = { fn f<'a>(a0: &sim_core::View<'a>, a1: sim_core::model::ids::TrafficId) { let _: Vec<sim_core::model::ids::TaskId> = <sim_core::View<'a>>::connected_tasks(a0, a1); } };
const _: () = { fn f(a0: &sim_core::View<'_>, a1: &[String], a2: usize, a3: sim_core::kernel::time::SimTime) { let _: (String, usize) = <sim_core::View<'_>>::first_current_tasks(a0, a1, a2, a3); } };
const _: () = { fn f<'a>(a0: &sim_core::View<'a>, a1: sim_core::kernel::time::SimTime) { let _: Option<sim_core::kernel::time::SimDuration> = <sim_core::View<'a>>::skipped_time(a0, a1); } };
