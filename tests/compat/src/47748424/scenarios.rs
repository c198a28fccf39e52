//! The public items that this release adds to `scenarios`. Written by `pin_api.py`; never change it.
const _: () = { fn f(v: &scenarios::advice::Change) { match v {
    scenarios::advice::Change::Settings { 0: f0 } => { let _: &Vec<scenarios::advice::Setting> = f0; }
    scenarios::advice::Change::SettingOf { service: f0, setting: f1 } => { let _: &String = f0; let _: &scenarios::advice::Setting = f1; }
    scenarios::advice::Change::GracefulShutdown { 0: f0 } => { let _: &Option<scenarios::advice::Setting> = f0; }
    scenarios::advice::Change::Described { 0: f0 } => { let _: &&'static str = f0; }
    scenarios::advice::Change::BehindProxy { settings: f0, what: f1 } => { let _: &Vec<scenarios::advice::Setting> = f0; let _: &String = f1; }
    scenarios::advice::Change::OpenPort { 0: f0 } => { let _: &sim_core::model::fault::SwarmPort = f0; }
    scenarios::advice::Change::OpenPorts { 0: f0 } => { let _: &Vec<sim_core::model::fault::SwarmPort> = f0; }
    scenarios::advice::Change::LetThrough { 0: f0 } => { let _: &sim_core::model::extended_fault::Packets = f0; }
    scenarios::advice::Change::Clients { before: f0, after: f1 } => { let _: &String = f0; let _: &&'static str = f1; }
    scenarios::advice::Change::SettingOfEach { 0: f0 } => { let _: &Vec<(String, scenarios::advice::Setting)> = f0; } _ => {}
} } };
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
    scenarios::advice::ServiceOption::TraefikDockerVirtualIp {  } => {  }
    scenarios::advice::ServiceOption::MaxReplicasPerNode {  } => {  } _ => {}
} } };
const _: () = { fn f(v: &scenarios::advice::DataRisk) { match v {
    scenarios::advice::DataRisk::None {  } => {  }
    scenarios::advice::DataRisk::Colocation {  } => {  }
    scenarios::advice::DataRisk::Concurrency {  } => {  }
    scenarios::advice::DataRisk::Downgrade {  } => {  }
    scenarios::advice::DataRisk::Overlap {  } => {  }
    scenarios::advice::DataRisk::Relocation {  } => {  } _ => {}
} } };
const _: () = { fn f(v: &scenarios::missions::Report) { let scenarios::missions::Report { refusal: f0, checks: f1, not_understood: f2, .. } = v; let _: &Option<String> = f0; let _: &Vec<scenarios::missions::CheckResult> = f1; let _: &Vec<String> = f2; } };
const _: () = { fn f(a0: &scenarios::missions::Report, a1: reports::locale::Locale) { let _: Option<String> = <scenarios::missions::Report>::doubt(a0, a1); } };
const _: () = { fn f(a0: &scenarios::missions::Mission) { let _: _ = <scenarios::missions::Mission>::solutions(a0); } };
const _: () = { fn f(a0: &scenarios::missions::Mission) { let _: _ = <scenarios::missions::Mission>::wrong_solutions(a0); } };
const _: () = { fn f(v: &scenarios::missions::Step) { let scenarios::missions::Step { say: f0, commands: f1, wait: f2, pauses_at_decision: f3, view: f4, select: f5, see: f6, .. } = v; let _: &String = f0; let _: &Vec<String> = f1; let _: &sim_core::kernel::time::SimDuration = f2; let _: &bool = f3; let _: &Option<String> = f4; let _: &Option<String> = f5; let _: &Option<String> = f6; } };
const _: () = { fn f(a0: scenarios::cluster::ClusterBuilder, a1: sim_core::kernel::time::SimDuration) { let _: scenarios::cluster::ClusterBuilder = <scenarios::cluster::ClusterBuilder>::series(a0, a1); } };
const _: () = { fn f<C: scenarios::cluster::Claim>(a0: scenarios::cluster::Harness, a1: &str, a2: sim_core::kernel::time::SimDuration, a3: impl FnMut(&scenarios::cluster::Cluster) -> C + Clone + Send + Sync + 'static) { let _: scenarios::cluster::Harness = <scenarios::cluster::Harness>::recovers(a0, a1, a2, a3); } };
const _: () = { fn f(a0: scenarios::cluster::Harness, a1: sim_core::kernel::time::SimDuration) { let _: scenarios::cluster::Harness = <scenarios::cluster::Harness>::series(a0, a1); } };
const _: () = { fn f(a0: scenarios::cluster::Requests, a1: u8) { let _: scenarios::cluster::Requests = <scenarios::cluster::Requests>::retries(a0, a1); } };
const _: () = { fn f(a0: scenarios::cluster::Requests, a1: sim_core::kernel::time::SimDuration) { let _: scenarios::cluster::Requests = <scenarios::cluster::Requests>::backoff(a0, a1); } };
const _: () = { fn f(a0: &scenarios::cluster::Cluster, a1: &str) { let _: std::result::Result<sim_core::model::ids::TrafficId, scenarios::cluster::QueryError> = <scenarios::cluster::Cluster>::traffic_source(a0, a1); } };
const _: () = { fn f(a0: &mut scenarios::cluster::Cluster) { let _: () = <scenarios::cluster::Cluster>::measure_recent(a0); } };
const _: () = { fn f(a0: &scenarios::cluster::Cluster, a1: &str, a2: sim_core::kernel::time::SimDuration) { let _: sim_core::traffic::RequestStats = <scenarios::cluster::Cluster>::recent_requests(a0, a1, a2); } };
const _: () = { fn f(a0: &scenarios::cluster::Cluster, a1: &str, a2: sim_core::kernel::time::SimDuration) { let _: sim_core::traffic::ServiceLoad = <scenarios::cluster::Cluster>::recent_load(a0, a1, a2); } };
const _: () = { fn f(a0: &scenarios::cluster::Cluster, a1: &str) { let _: std::result::Result<swarm_sim::metrics::ServiceImpact, scenarios::cluster::QueryError> = <scenarios::cluster::Cluster>::impact(a0, a1); } };
const _: () = { fn f(a0: &scenarios::cluster::Cluster) { let _: _ = <scenarios::cluster::Cluster>::readiness(a0); } };
// Programs cannot name the arguments of <scenarios::cluster::Cluster>::record_series.
const _: () = { fn f(a0: &mut scenarios::cluster::Cluster) { let _: () = <scenarios::cluster::Cluster>::allow_fast_forward(a0); } };
use scenarios::health_checks as _;
use scenarios::health_checks::SETTING as _;
const _: () = { fn f() { let _: &str = scenarios::health_checks::SETTING; } };
use scenarios::health_checks::BY_IMAGE as _;
const _: () = { fn f() { let _: &str = scenarios::health_checks::BY_IMAGE; } };
use scenarios::health_checks::BY_COMMAND as _;
const _: () = { fn f() { let _: &str = scenarios::health_checks::BY_COMMAND; } };
use scenarios::health_checks::is_unknown as _;
const _: () = { fn f(a0: &sim_core::model::spec::ServiceSpec, a1: &sim_core::model::setup::Setup) { let _: bool = scenarios::health_checks::is_unknown(a0, a1); } };
use scenarios::health_checks::is_assumed as _;
const _: () = { fn f(a0: &sim_core::model::spec::ServiceSpec, a1: &sim_core::model::setup::Setup) { let _: bool = scenarios::health_checks::is_assumed(a0, a1); } };
use scenarios::health_checks::closed_port as _;
const _: () = { fn f(a0: &sim_core::model::spec::ServiceSpec, a1: &sim_core::model::setup::Setup) { let _: Option<u16> = scenarios::health_checks::closed_port(a0, a1); } };
use scenarios::health_checks::notes as _;
const _: () = { fn f<'a>(a0: impl IntoIterator<Item = (&'a str, &'a sim_core::model::spec::ServiceSpec)>, a1: &sim_core::model::setup::Setup) { let _: Vec<String> = scenarios::health_checks::notes(a0, a1); } };
use scenarios::health_checks::assumption as _;
const _: () = { fn f(a0: &[String]) { let _: Option<String> = scenarios::health_checks::assumption(a0); } };
use scenarios::known_images::entries_for as _;
const _: () = { fn f(a0: &sim_core::model::setup::Setup, a1: &[sim_core::model::spec::ServiceSpec]) { let _: serde_json::Map<String, serde_json::Value> = scenarios::known_images::entries_for(a0, a1); } };
const _: () = { fn f(a0: &mut scenarios::lab::Lab, a1: u64, a2: &str) { let _: Option<Vec<sim_core::model::setup::Exchange>> = <scenarios::lab::Lab>::try_enter(a0, a1, a2); } };
// Programs cannot name the arguments of <scenarios::lab::Lab>::enter_interruptibly.
// Programs cannot name the arguments of <scenarios::lab::Lab>::enter_with_progress.
const _: () = { fn f(a0: &scenarios::lab::Lab, a1: &str, a2: &stacks::Client<'_>, a3: reports::locale::Locale) { let _: Vec<_> = <scenarios::lab::Lab>::extract(a0, a1, a2, a3); } };
const _: () = { fn f(a0: &scenarios::lab::Lab) { let _: &_ = <scenarios::lab::Lab>::draft(a0); } };
use scenarios::library::closest as _;
const _: () = { fn f(a0: &str) { let _: Vec<&'static str> = scenarios::library::closest(a0); } };
use scenarios::library::short_runs as _;
const _: () = { fn f() { let _: _ = scenarios::library::short_runs(); } };
use scenarios::library::full_name as _;
const _: () = { fn f(a0: &str) { let _: &str = scenarios::library::full_name(a0); } };
// Programs cannot name the arguments of <scenarios::runner::Alike<'_>>::run_for_figures.
const _: () = { fn f(v: &scenarios::ExtendedCondition) { match v {
    scenarios::ExtendedCondition::Alive { 0: f0 } => { let _: &scenarios::Bounds = f0; }
    scenarios::ExtendedCondition::Late { 0: f0 } => { let _: &scenarios::Bounds = f0; }
    scenarios::ExtendedCondition::Data { 0: f0 } => { let _: &scenarios::DataCondition = f0; }
    scenarios::ExtendedCondition::Objective { 0: f0 } => { let _: &scenarios::Objective = f0; } _ => {}
} } };
use scenarios::Objective as _;
const _: () = { fn f(v: &scenarios::Objective) { match v {
    scenarios::Objective::Share { 0: f0, 1: f1 } => { let _: &scenarios::RequestCount = f0; let _: &std::ops::RangeInclusive<sim_core::kernel::random::Ppm> = f1; }
    scenarios::Objective::LateShare { 0: f0 } => { let _: &std::ops::RangeInclusive<sim_core::kernel::random::Ppm> = f0; }
    scenarios::Objective::Latency { 0: f0, 1: f1 } => { let _: &u16 = f0; let _: &std::ops::RangeInclusive<sim_core::kernel::time::SimDuration> = f1; }
    scenarios::Objective::Downtime { 0: f0 } => { let _: &std::ops::RangeInclusive<sim_core::kernel::time::SimDuration> = f0; }
    scenarios::Objective::Availability { 0: f0 } => { let _: &std::ops::RangeInclusive<sim_core::kernel::random::Ppm> = f0; } _ => {}
} } };
const _: () = { fn f(a0: &scenarios::Objective) { let _: &'static str = <scenarios::Objective>::key(a0); } };
const _: () = { fn f(a0: &scenarios::Objective) { let _: bool = <scenarios::Objective>::requires_harm(a0); } };
implements!(scenarios::Objective: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
const _: () = { fn f(a0: &scenarios::Expectation) { let _: _ = <scenarios::Expectation>::objectives(a0); } };
const _: () = { fn f(a0: &scenarios::Scenario) { let _: _ = <scenarios::Scenario>::default_series(a0); } };
const _: () = { fn f(a0: &scenarios::Scenario) { let _: usize = <scenarios::Scenario>::series_width(a0); } };
