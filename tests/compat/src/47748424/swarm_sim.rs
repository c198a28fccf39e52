//! The public items that this release adds to `swarm_sim`. Written by `pin_api.py`; never change it.
const _: () = { fn f(a0: &str, a1: &str) { let _: std::result::Result<swarm_sim::cases::CasesAround, swarm_sim::scenario::ReadError> = <swarm_sim::cases::ClusterCases>::around_stack(a0, a1); } };
use swarm_sim::metrics as _;
use swarm_sim::scenario::Objective as _;
use swarm_sim::scenario::library::closest as _;
use swarm_sim::scenario::library::short_runs as _;
use swarm_sim::scenario::library::full_name as _;
use swarm_sim::metrics::ClusterSample as _;
const _: () = { fn f(v: &swarm_sim::metrics::ClusterSample) { let swarm_sim::metrics::ClusterSample { leader: f0, term: f1, commit_index: f2, .. } = v; let _: &Option<sim_core::model::ids::HostId> = f0; let _: &u64 = f1; let _: &u64 = f2; } };
implements!(swarm_sim::metrics::ClusterSample: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq);
use swarm_sim::metrics::JobRun as _;
const _: () = { fn f(v: &swarm_sim::metrics::JobRun) { let swarm_sim::metrics::JobRun { service: f0, iteration: f1, started: f2, completed: f3, completions_wanted: f4, completions: f5, tasks: f6, .. } = v; let _: &sim_core::model::ids::ServiceId = f0; let _: &u64 = f1; let _: &sim_core::kernel::time::SimTime = f2; let _: &Option<sim_core::kernel::time::SimTime> = f3; let _: &u64 = f4; let _: &u64 = f5; let _: &Vec<sim_core::model::ids::TaskId> = f6; } };
const _: () = { fn f(a0: &swarm_sim::metrics::JobRun) { let _: Option<sim_core::kernel::time::SimDuration> = <swarm_sim::metrics::JobRun>::completion_time(a0); } };
implements!(swarm_sim::metrics::JobRun: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use swarm_sim::metrics::LatencyHistogram as _;
use swarm_sim::metrics::LatencyRise as _;
const _: () = { fn f(v: &swarm_sim::metrics::LatencyRise) { let swarm_sim::metrics::LatencyRise { percentile: f0, from: f1, to: f2, .. } = v; let _: &u8 = f0; let _: &sim_core::kernel::time::SimDuration = f1; let _: &sim_core::kernel::time::SimDuration = f2; } };
const _: () = { fn f(a0: u8, a1: sim_core::kernel::time::SimDuration, a2: sim_core::kernel::time::SimDuration) { let _: Option<swarm_sim::metrics::LatencyRise> = <swarm_sim::metrics::LatencyRise>::of(a0, a1, a2); } };
const _: () = { fn f(a0: &sim_core::traffic::Tally, a1: &sim_core::traffic::Tally) { let _: Option<swarm_sim::metrics::LatencyRise> = <swarm_sim::metrics::LatencyRise>::between(a0, a1); } };
implements!(swarm_sim::metrics::LatencyRise: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use swarm_sim::metrics::NodeSample as _;
const _: () = { fn f(v: &swarm_sim::metrics::NodeSample) { let swarm_sim::metrics::NodeSample { is_up: f0, status: f1, availability: f2, tasks_listed: f3, tasks_alive: f4, nano_cpus: f5, reserved_nano_cpus: f6, memory_bytes: f7, reserved_memory_bytes: f8, used_memory_bytes: f9, .. } = v; let _: &bool = f0; let _: &Option<sim_core::model::node::NodeState> = f1; let _: &Option<sim_core::model::node::Availability> = f2; let _: &u64 = f3; let _: &u64 = f4; let _: &u64 = f5; let _: &u64 = f6; let _: &u64 = f7; let _: &u64 = f8; let _: &u64 = f9; } };
implements!(swarm_sim::metrics::NodeSample: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq);
use swarm_sim::metrics::Ratio as _;
const _: () = { fn f() { let _: swarm_sim::metrics::Ratio = <swarm_sim::metrics::Ratio>::ZERO; } };
const _: () = { fn f() { let _: swarm_sim::metrics::Ratio = <swarm_sim::metrics::Ratio>::ONE; } };
const _: () = { fn f(a0: u64, a1: u64) { let _: Option<swarm_sim::metrics::Ratio> = <swarm_sim::metrics::Ratio>::of(a0, a1); } };
const _: () = { fn f(a0: swarm_sim::metrics::Ratio, a1: u64) { let _: u64 = <swarm_sim::metrics::Ratio>::scaled(a0, a1); } };
const _: () = { fn f(a0: swarm_sim::metrics::Ratio) { let _: f64 = <swarm_sim::metrics::Ratio>::to_f64(a0); } };
const _: () = { fn f(a0: swarm_sim::metrics::Ratio) { let _: String = <swarm_sim::metrics::Ratio>::percent_text(a0); } };
implements!(swarm_sim::metrics::Ratio: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default + Ord + PartialOrd + PartialEq + Eq);
use swarm_sim::metrics::ReplicaCounts as _;
const _: () = { fn f(v: &swarm_sim::metrics::ReplicaCounts) { let swarm_sim::metrics::ReplicaCounts { desired: f0, listed: f1, alive: f2, serving: f3, lost: f4, .. } = v; let _: &u64 = f0; let _: &u64 = f1; let _: &u64 = f2; let _: &u64 = f3; let _: &u64 = f4; } };
implements!(swarm_sim::metrics::ReplicaCounts: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq);
use swarm_sim::metrics::RequestOutcomes as _;
const _: () = { fn f(v: &swarm_sim::metrics::RequestOutcomes) { let swarm_sim::metrics::RequestOutcomes { in_time: f0, late: f1, failed: f2, overdue: f3, .. } = v; let _: &u64 = f0; let _: &u64 = f1; let _: &u64 = f2; let _: &u64 = f3; } };
const _: () = { fn f(a0: &sim_core::traffic::Counts) { let _: swarm_sim::metrics::RequestOutcomes = <swarm_sim::metrics::RequestOutcomes>::of(a0); } };
const _: () = { fn f(a0: &swarm_sim::metrics::RequestOutcomes) { let _: u64 = <swarm_sim::metrics::RequestOutcomes>::harmed(a0); } };
const _: () = { fn f(a0: &swarm_sim::metrics::RequestOutcomes) { let _: u64 = <swarm_sim::metrics::RequestOutcomes>::total(a0); } };
const _: () = { fn f(a0: &swarm_sim::metrics::RequestOutcomes) { let _: Option<swarm_sim::metrics::Ratio> = <swarm_sim::metrics::RequestOutcomes>::availability(a0); } };
const _: () = { fn f(a0: &mut swarm_sim::metrics::RequestOutcomes, a1: &swarm_sim::metrics::RequestOutcomes) { let _: () = <swarm_sim::metrics::RequestOutcomes>::add(a0, a1); } };
implements!(swarm_sim::metrics::RequestOutcomes: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq);
use swarm_sim::metrics::RequestStats as _;
use swarm_sim::metrics::ServiceHistory as _;
const _: () = { fn f(v: &swarm_sim::metrics::ServiceHistory) { let swarm_sim::metrics::ServiceHistory { name: f0, ids: f1, changes: f2, .. } = v; let _: &String = f0; let _: &Vec<sim_core::model::ids::ServiceId> = f1; let _: &Vec<(sim_core::kernel::time::SimTime, swarm_sim::metrics::ReplicaCounts)> = f2; } };
const _: () = { fn f(a0: &swarm_sim::metrics::ServiceHistory, a1: std::ops::Range<sim_core::kernel::time::SimTime>) { let _: _ = <swarm_sim::metrics::ServiceHistory>::spans(a0, a1); } };
implements!(swarm_sim::metrics::ServiceHistory: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
use swarm_sim::metrics::ServiceImpact as _;
const _: () = { fn f(v: &swarm_sim::metrics::ServiceImpact) { let swarm_sim::metrics::ServiceImpact { name: f0, ids: f1, is_job: f2, uptime: f3, outages: f4, startup: f5, failed_start: f6, sources: f7, .. } = v; let _: &String = f0; let _: &Vec<sim_core::model::ids::ServiceId> = f1; let _: &bool = f2; let _: &sim_core::kernel::time::SimDuration = f3; let _: &Vec<std::ops::Range<sim_core::kernel::time::SimTime>> = f4; let _: &sim_core::kernel::time::SimDuration = f5; let _: &sim_core::kernel::time::SimDuration = f6; let _: &Vec<(sim_core::model::ids::TrafficId, swarm_sim::metrics::RequestOutcomes)> = f7; } };
const _: () = { fn f(a0: &swarm_sim::metrics::ServiceImpact) { let _: sim_core::kernel::time::SimDuration = <swarm_sim::metrics::ServiceImpact>::downtime(a0); } };
const _: () = { fn f(a0: &swarm_sim::metrics::ServiceImpact) { let _: sim_core::kernel::time::SimDuration = <swarm_sim::metrics::ServiceImpact>::unavailable_time(a0); } };
const _: () = { fn f(a0: &swarm_sim::metrics::ServiceImpact) { let _: swarm_sim::metrics::RequestOutcomes = <swarm_sim::metrics::ServiceImpact>::requests(a0); } };
const _: () = { fn f(a0: &swarm_sim::metrics::ServiceImpact) { let _: Option<swarm_sim::metrics::Ratio> = <swarm_sim::metrics::ServiceImpact>::availability(a0); } };
implements!(swarm_sim::metrics::ServiceImpact: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
use swarm_sim::metrics::ServiceLoad as _;
use swarm_sim::metrics::ServiceSample as _;
const _: () = { fn f(v: &swarm_sim::metrics::ServiceSample) { let swarm_sim::metrics::ServiceSample { replicas: f0, pending: f1, downtime: f2, load: f3, .. } = v; let _: &swarm_sim::metrics::ReplicaCounts = f0; let _: &u64 = f1; let _: &sim_core::kernel::time::SimDuration = f2; let _: &sim_core::traffic::ServiceLoad = f3; } };
implements!(swarm_sim::metrics::ServiceSample: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug);
use swarm_sim::metrics::SlowPeriod as _;
const _: () = { fn f(v: &swarm_sim::metrics::SlowPeriod) { let swarm_sim::metrics::SlowPeriod { period: f0, rise: f1, .. } = v; let _: &std::ops::Range<sim_core::kernel::time::SimTime> = f0; let _: &swarm_sim::metrics::LatencyRise = f1; } };
implements!(swarm_sim::metrics::SlowPeriod: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use swarm_sim::metrics::TaskTimes as _;
const _: () = { fn f(v: &swarm_sim::metrics::TaskTimes) { let swarm_sim::metrics::TaskTimes { task: f0, ended: f1, container_started: f2, container_ended: f3, .. } = v; let _: &sim_core::model::ids::TaskId = f0; let _: &Option<sim_core::kernel::time::SimTime> = f1; let _: &Option<sim_core::kernel::time::SimTime> = f2; let _: &Option<sim_core::kernel::time::SimTime> = f3; } };
const _: () = { fn f() { let _: [sim_core::model::task::TaskState; 8] = <swarm_sim::metrics::TaskTimes>::STATES; } };
const _: () = { fn f(a0: &swarm_sim::metrics::TaskTimes, a1: sim_core::model::task::TaskState) { let _: Option<sim_core::kernel::time::SimTime> = <swarm_sim::metrics::TaskTimes>::reached(a0, a1); } };
const _: () = { fn f(a0: &swarm_sim::metrics::TaskTimes) { let _: Option<sim_core::kernel::time::SimDuration> = <swarm_sim::metrics::TaskTimes>::waiting_time(a0); } };
implements!(swarm_sim::metrics::TaskTimes: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use swarm_sim::metrics::TimeSeries as _;
const _: () = { fn f<'a>(a0: swarm_sim::metrics::TimeSeries<'a>) { let _: sim_core::kernel::time::SimDuration = <swarm_sim::metrics::TimeSeries<'a>>::step(a0); } };
const _: () = { fn f<'a>(a0: swarm_sim::metrics::TimeSeries<'a>) { let _: _ = <swarm_sim::metrics::TimeSeries<'a>>::periods(a0); } };
const _: () = { fn f<'a>(a0: swarm_sim::metrics::TimeSeries<'a>, a1: sim_core::model::ids::TrafficId) { let _: _ = <swarm_sim::metrics::TimeSeries<'a>>::traffic(a0, a1); } };
const _: () = { fn f<'a>(a0: swarm_sim::metrics::TimeSeries<'a>, a1: sim_core::model::ids::TrafficId, a2: std::ops::Range<sim_core::kernel::time::SimTime>) { let _: swarm_sim::metrics::TrafficSample = <swarm_sim::metrics::TimeSeries<'a>>::traffic_during(a0, a1, a2); } };
const _: () = { fn f<'a>(a0: swarm_sim::metrics::TimeSeries<'a>, a1: sim_core::model::ids::TrafficId) { let _: Vec<swarm_sim::metrics::SlowPeriod> = <swarm_sim::metrics::TimeSeries<'a>>::slow_periods(a0, a1); } };
const _: () = { fn f<'a>(a0: swarm_sim::metrics::TimeSeries<'a>) { let _: &'a [swarm_sim::metrics::ServiceHistory] = <swarm_sim::metrics::TimeSeries<'a>>::services(a0); } };
const _: () = { fn f<'a>(a0: swarm_sim::metrics::TimeSeries<'a>, a1: &'a swarm_sim::metrics::ServiceHistory) { let _: _ = <swarm_sim::metrics::TimeSeries<'a>>::service(a0, a1); } };
const _: () = { fn f<'a>(a0: swarm_sim::metrics::TimeSeries<'a>, a1: &swarm_sim::metrics::ServiceHistory, a2: std::ops::Range<sim_core::kernel::time::SimTime>) { let _: swarm_sim::metrics::ServiceSample = <swarm_sim::metrics::TimeSeries<'a>>::service_during(a0, a1, a2); } };
const _: () = { fn f<'a>(a0: swarm_sim::metrics::TimeSeries<'a>, a1: sim_core::model::ids::HostId) { let _: _ = <swarm_sim::metrics::TimeSeries<'a>>::node(a0, a1); } };
const _: () = { fn f<'a>(a0: swarm_sim::metrics::TimeSeries<'a>) { let _: _ = <swarm_sim::metrics::TimeSeries<'a>>::cluster(a0); } };
const _: () = { fn f<'a>(a0: swarm_sim::metrics::TimeSeries<'a>) { let _: _ = <swarm_sim::metrics::TimeSeries<'a>>::tasks(a0); } };
const _: () = { fn f<'a>(a0: swarm_sim::metrics::TimeSeries<'a>, a1: sim_core::model::ids::TaskId) { let _: Option<&'a swarm_sim::metrics::TaskTimes> = <swarm_sim::metrics::TimeSeries<'a>>::task(a0, a1); } };
const _: () = { fn f<'a>(a0: swarm_sim::metrics::TimeSeries<'a>) { let _: &'a [swarm_sim::metrics::JobRun] = <swarm_sim::metrics::TimeSeries<'a>>::jobs(a0); } };
const _: () = { trait Has<'x, 'a>: Send {} impl<'x, 'a> Has<'x, 'a> for swarm_sim::metrics::TimeSeries<'a> {} };
const _: () = { trait Has<'x, 'a>: Sync {} impl<'x, 'a> Has<'x, 'a> for swarm_sim::metrics::TimeSeries<'a> {} };
const _: () = { trait Has<'x, 'a>: Unpin {} impl<'x, 'a> Has<'x, 'a> for swarm_sim::metrics::TimeSeries<'a> {} };
const _: () = { trait Has<'x, 'a>: std::panic::UnwindSafe {} impl<'x, 'a> Has<'x, 'a> for swarm_sim::metrics::TimeSeries<'a> {} };
const _: () = { trait Has<'x, 'a>: std::panic::RefUnwindSafe {} impl<'x, 'a> Has<'x, 'a> for swarm_sim::metrics::TimeSeries<'a> {} };
const _: () = { trait Has<'x, 'a>: Clone {} impl<'x, 'a> Has<'x, 'a> for swarm_sim::metrics::TimeSeries<'a> {} };
const _: () = { trait Has<'x, 'a>: Copy {} impl<'x, 'a> Has<'x, 'a> for swarm_sim::metrics::TimeSeries<'a> {} };
const _: () = { trait Has<'x, 'a>: std::fmt::Debug {} impl<'x, 'a> Has<'x, 'a> for swarm_sim::metrics::TimeSeries<'a> {} };
use swarm_sim::metrics::TrafficSample as _;
const _: () = { fn f(v: &swarm_sim::metrics::TrafficSample) { let swarm_sim::metrics::TrafficSample { counts: f0, retries: f1, latency: f2, closed_connections: f3, .. } = v; let _: &sim_core::traffic::Counts = f0; let _: &u64 = f1; let _: &sim_core::traffic::LatencyHistogram = f2; let _: &u64 = f3; } };
implements!(swarm_sim::metrics::TrafficSample: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
const _: () = { fn f(v: &swarm_sim::bench::FileError) { match v {
    swarm_sim::bench::FileError::NameMissing {  } => {  }
    swarm_sim::bench::FileError::NameInvalid {  } => {  }
    swarm_sim::bench::FileError::Size { 0: f0 } => { let _: &sim_core::model::file::FileKind = f0; }
    swarm_sim::bench::FileError::Exists { 0: f0, 1: f1 } => { let _: &sim_core::model::file::FileKind = f0; let _: &String = f1; }
    swarm_sim::bench::FileError::OnlyLabels {  } => {  }
    swarm_sim::bench::FileError::InUse { kind: f0, name: f1, services: f2 } => { let _: &sim_core::model::file::FileKind = f0; let _: &String = f1; let _: &Vec<String> = f2; }
    swarm_sim::bench::FileError::Unknown { 0: f0, 1: f1 } => { let _: &sim_core::model::file::FileKind = f0; let _: &String = f1; }
    swarm_sim::bench::FileError::Gone { 0: f0, 1: f1 } => { let _: &sim_core::model::file::FileKind = f0; let _: &Vec<String> = f1; }
    swarm_sim::bench::FileError::TargetTwice { 0: f0, 1: f1 } => { let _: &sim_core::model::file::FileKind = f0; let _: &String = f1; }
    swarm_sim::bench::FileError::SameTarget { kind: f0, names: f1, target: f2 } => { let _: &sim_core::model::file::FileKind = f0; let _: &[String; 2] = f1; let _: &String = f2; }
} } };
implements!(swarm_sim::bench::FileError: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
