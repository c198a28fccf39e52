//! The public items that this release adds to `scenarios`. Written by `pin_api.py`; never change it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)] struct Own;
const _: () = { fn f(v: &scenarios::advice::DataRisk) { match v {
    scenarios::advice::DataRisk::None {  } => {  }
    scenarios::advice::DataRisk::Colocation {  } => {  }
    scenarios::advice::DataRisk::Concurrency {  } => {  }
    scenarios::advice::DataRisk::Downgrade {  } => {  }
    scenarios::advice::DataRisk::Overlap {  } => {  } _ => {}
} } };
implements!(scenarios::advice::Rule: PartialEq);
const _: () = { fn f(a0: &scenarios::advice::Trial) { let _: usize = <scenarios::advice::Trial>::run_count(a0); } };
const _: () = { fn f(a0: &scenarios::advice::Trial, a1: usize) { let _: Option<scenarios::runner::RunOutcome> = <scenarios::advice::Trial>::run_number(a0, a1); } };
const _: () = { fn f(a0: &scenarios::missions::course::Entry) { let _: usize = <scenarios::missions::course::Entry>::position(a0); } };
const _: () = { fn f(a0: scenarios::cluster::ClusterBuilder, a1: &str) { let _: std::result::Result<scenarios::cluster::ClusterBuilder, scenarios::cluster::CommandFailure> = <scenarios::cluster::ClusterBuilder>::known_images(a0, a1); } };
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
const _: () = { fn f<C: scenarios::cluster::Claim>(a0: scenarios::cluster::Harness, a1: &str, a2: impl FnMut(&scenarios::cluster::Cluster) -> C + Clone + Send + Sync + 'static) { let _: scenarios::cluster::Harness = <scenarios::cluster::Harness>::always(a0, a1, a2); } };
const _: () = { fn f<C: scenarios::cluster::Claim>(a0: scenarios::cluster::Harness, a1: &str, a2: sim_core::kernel::time::SimDuration, a3: impl FnMut(&scenarios::cluster::Cluster) -> C + Clone + Send + Sync + 'static) { let _: scenarios::cluster::Harness = <scenarios::cluster::Harness>::eventually(a0, a1, a2, a3); } };
const _: () = { fn f<C: scenarios::cluster::Claim>(a0: scenarios::cluster::Harness, a1: &str, a2: impl FnMut(&scenarios::cluster::Cluster) -> C + Clone + Send + Sync + 'static) { let _: scenarios::cluster::Harness = <scenarios::cluster::Harness>::sometimes(a0, a1, a2); } };
const _: () = { fn f(a0: scenarios::cluster::Harness, a1: sim_core::kernel::time::SimDuration) { let _: scenarios::cluster::Harness = <scenarios::cluster::Harness>::after(a0, a1); } };
const _: () = { fn f<L: IntoIterator<Item: Into<String>>>(a0: scenarios::cluster::Harness, a1: sim_core::kernel::time::SimDuration, a2: impl FnMut(&scenarios::cluster::Cluster) -> L + Clone + Send + Sync + 'static) { let _: scenarios::cluster::Harness = <scenarios::cluster::Harness>::controller(a0, a1, a2); } };
const _: () = { fn f(a0: scenarios::cluster::Harness) { let _: scenarios::cluster::Harness = <scenarios::cluster::Harness>::run_twice(a0); } };
const _: () = { fn f(a0: &scenarios::cluster::Harness) { let _: bool = <scenarios::cluster::Harness>::checks_anything(a0); } };
const _: () = { fn f(a0: &scenarios::cluster::Harness) { let _: sim_core::kernel::time::SimTime = <scenarios::cluster::Harness>::begin(a0); } };
const _: () = { fn f(a0: &scenarios::cluster::Harness, a1: &scenarios::Scenario) { let _: scenarios::cluster::Trial = <scenarios::cluster::Harness>::trial(a0, a1); } };
const _: () = { fn f(v: &scenarios::cluster::RunFailure) { match v {
    scenarios::cluster::RunFailure::Invariant { 0: f0 } => { let _: &scenarios::cluster::InvariantFailure = f0; }
    scenarios::cluster::RunFailure::Expectations { 0: f0 } => { let _: &Vec<scenarios::runner::Judgement> = f0; }
    scenarios::cluster::RunFailure::UnknownName { 0: f0 } => { let _: &scenarios::cluster::QueryError = f0; }
    scenarios::cluster::RunFailure::NeverReached { 0: f0 } => { let _: &String = f0; }
    scenarios::cluster::RunFailure::NotDeterministic { 0: f0 } => { let _: &sim_core::kernel::time::SimTime = f0; }
    scenarios::cluster::RunFailure::Panic { 0: f0 } => { let _: &String = f0; }
    scenarios::cluster::RunFailure::NothingToCheck { 0: f0 } => { let _: &String = f0; } _ => {}
} } };
use scenarios::cluster::Claim as _;
impl scenarios::cluster::Claim for Own {
    fn into_result(self: Self) -> std::result::Result<(), String> { loop {} }
}
const _: () = { fn f(v: &scenarios::cluster::InvariantFailure) { let scenarios::cluster::InvariantFailure { invariant: f0, message: f1, time: f2, seed: f3, causes: f4, controller_commands: f5, .. } = v; let _: &String = f0; let _: &String = f1; let _: &sim_core::kernel::time::SimTime = f2; let _: &u64 = f3; let _: &String = f4; let _: &String = f5; } };
const _: () = { fn f(a0: &mut scenarios::cluster::Cluster, a1: sim_core::kernel::time::SimDuration) { let _: std::result::Result<sim_core::kernel::time::SimDuration, scenarios::cluster::NotConverged> = <scenarios::cluster::Cluster>::converge(a0, a1); } };
const _: () = { fn f(a0: &scenarios::cluster::Cluster) { let _: Vec<scenarios::cluster::NodeDetails> = <scenarios::cluster::Cluster>::node_details(a0); } };
const _: () = { fn f(a0: &scenarios::cluster::Cluster, a1: &str) { let _: Vec<scenarios::cluster::TaskDetails> = <scenarios::cluster::Cluster>::task_details(a0, a1); } };
const _: () = { fn f(a0: &scenarios::cluster::Cluster) { let _: scenarios::cluster::Cluster = <scenarios::cluster::Cluster>::fork_without_traffic(a0); } };
implements!(scenarios::cluster::Cluster: std::fmt::Debug);
use scenarios::edit::yaml::file as _;
const _: () = { fn f(a0: &serde_json::Value) { let _: String = scenarios::edit::yaml::file(a0); } };
use scenarios::edit::yaml::verbatim as _;
const _: () = { fn f(a0: &str) { let _: String = scenarios::edit::yaml::verbatim(a0); } };
const _: () = { fn f(a0: &scenarios::known_images::KnownImage, a1: &sim_core::model::spec::ContainerSpec) { let _: bool = <scenarios::known_images::KnownImage>::is_cache_in(a0, a1); } };
const _: () = { fn f(a0: &scenarios::lab::Shell) { let _: Option<String> = <scenarios::lab::Shell>::container(a0); } };
const _: () = { fn f(a0: sim_core::model::ids::HostId, a1: &str, a2: &[String], a3: scenarios::lab::Overrides, a4: &mut dyn scenarios::lab::Workbench) { let _: sim_core::model::setup::Exchange = <scenarios::lab::Shell>::exec(a0, a1, a2, a3, a4); } };
use scenarios::lab::Overrides as _;
const _: () = { fn f(v: &scenarios::lab::Overrides) { let scenarios::lab::Overrides { variables: f0, user: f1, folder: f2 } = v; let _: &Vec<String> = f0; let _: &String = f1; let _: &String = f2; } };
implements!(scenarios::lab::Overrides: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default);
use scenarios::lab::interprets as _;
const _: () = { fn f(a0: &str, a1: &[String], a2: bool) { let _: bool = scenarios::lab::interprets(a0, a1, a2); } };
use scenarios::lab::writing as _;
const _: () = { fn f(a0: &str, a1: &str) { let _: String = scenarios::lab::writing(a0, a1); } };
use scenarios::lab::is_page as _;
const _: () = { fn f(a0: &str) { let _: bool = scenarios::lab::is_page(a0); } };
const _: () = { fn f(a0: &mut scenarios::lab::Lab) { let _: () = <scenarios::lab::Lab>::hide_past(a0); } };
const _: () = { fn f(a0: &mut scenarios::lab::Lab, a1: u64, a2: &str) { let _: bool = <scenarios::lab::Lab>::enter_within(a0, a1, a2); } };
const _: () = { fn f(a0: &scenarios::runner::Alike<'_>, a1: u64, a2: &mut dyn FnMut(usize, &scenarios::runner::RunOutcome)) { let _: () = <scenarios::runner::Alike<'_>>::run_without_state_hashes(a0, a1, a2); } };
const _: () = { fn f<'a>(a0: &scenarios::ties::TieCheck<'a>, a1: &[scenarios::ties::Draw]) { let _: bool = <scenarios::ties::TieCheck<'a>>::is_shown_by(a0, a1); } };
const _: () = { fn f(a0: Vec<scenarios::ScenarioError>) { let _: scenarios::ScenarioErrors = <scenarios::ScenarioErrors>::new(a0); } };
use scenarios::tables as _;
use scenarios::key as _;
