//! The public items that this release adds to `kubernetes`. Written by `pin_api.py`; never change it.
use kubernetes::controllers as _;
use kubernetes::controllers::deployment as _;
use kubernetes::controllers::deployment::Bounds as _;
const _: () = { fn f(v: &kubernetes::controllers::deployment::Bounds) { let kubernetes::controllers::deployment::Bounds { replicas: f0, surge: f1, unavailable: f2, .. } = v; let _: &u64 = f0; let _: &u64 = f1; let _: &u64 = f2; } };
const _: () = { fn f(a0: &kubernetes::setup::Workload) { let _: kubernetes::controllers::deployment::Bounds = <kubernetes::controllers::deployment::Bounds>::of(a0); } };
const _: () = { fn f(a0: kubernetes::controllers::deployment::Bounds) { let _: u64 = <kubernetes::controllers::deployment::Bounds>::most(a0); } };
const _: () = { fn f(a0: kubernetes::controllers::deployment::Bounds) { let _: u64 = <kubernetes::controllers::deployment::Bounds>::fewest(a0); } };
implements!(kubernetes::controllers::deployment::Bounds: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use kubernetes::controllers::deployment::SetCounts as _;
const _: () = { fn f(v: &kubernetes::controllers::deployment::SetCounts) { let kubernetes::controllers::deployment::SetCounts { size: f0, available: f1, is_new: f2, sized_for: f3, .. } = v; let _: &u64 = f0; let _: &u64 = f1; let _: &bool = f2; let _: &u64 = f3; } };
const _: () = { fn f(a0: u64, a1: u64, a2: bool, a3: u64) { let _: kubernetes::controllers::deployment::SetCounts = <kubernetes::controllers::deployment::SetCounts>::new(a0, a1, a2, a3); } };
implements!(kubernetes::controllers::deployment::SetCounts: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use kubernetes::controllers::deployment::clean_up as _;
const _: () = { fn f(a0: kubernetes::controllers::deployment::Bounds, a1: &[kubernetes::controllers::deployment::SetCounts]) { let _: Vec<u64> = kubernetes::controllers::deployment::clean_up(a0, a1); } };
use kubernetes::controllers::deployment::recreate as _;
const _: () = { fn f(a0: kubernetes::controllers::deployment::Bounds, a1: &[kubernetes::controllers::deployment::SetCounts], a2: bool) { let _: Vec<u64> = kubernetes::controllers::deployment::recreate(a0, a1, a2); } };
use kubernetes::controllers::deployment::roll as _;
const _: () = { fn f(a0: kubernetes::controllers::deployment::Bounds, a1: &[kubernetes::controllers::deployment::SetCounts]) { let _: Vec<u64> = kubernetes::controllers::deployment::roll(a0, a1); } };
use kubernetes::controllers::deployment::scale as _;
const _: () = { fn f(a0: kubernetes::controllers::deployment::Bounds, a1: &[kubernetes::controllers::deployment::SetCounts]) { let _: Vec<u64> = kubernetes::controllers::deployment::scale(a0, a1); } };
use kubernetes::controllers::replica_set as _;
use kubernetes::controllers::replica_set::Rank as _;
implements!(kubernetes::controllers::replica_set::Rank: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord);
use kubernetes::controllers::replica_set::ranks as _;
const _: () = { fn f(a0: &kubernetes::store::Store, a1: kubernetes::store::SetId) { let _: Vec<(kubernetes::store::PodId, kubernetes::controllers::replica_set::Rank)> = kubernetes::controllers::replica_set::ranks(a0, a1); } };
use kubernetes::fact as _;
use kubernetes::fact::FactRecord as _;
const _: () = { fn f(v: &kubernetes::fact::FactRecord) { let _: &(sim_core::kernel::trace::Record<kubernetes::fact::Fact>) = v; } };
use kubernetes::fact::Fact as _;
const _: () = { fn f(v: &kubernetes::fact::Fact) { match v {
    kubernetes::fact::Fact::Start {  } => {  }
    kubernetes::fact::Fact::Step { 0: f0 } => { let _: &usize = f0; }
    kubernetes::fact::Fact::Refused { 0: f0 } => { let _: &kubernetes::fact::Refusal = f0; }
    kubernetes::fact::Fact::Majority { 0: f0 } => { let _: &bool = f0; }
    kubernetes::fact::Fact::LeaderLost {  } => {  }
    kubernetes::fact::Fact::Elected { 0: f0 } => { let _: &Option<kubernetes::store::NodeId> = f0; }
    kubernetes::fact::Fact::Brake { 0: f0, 1: f1 } => { let _: &std::sync::Arc<str> = f0; let _: &kubernetes::fact::Brake = f1; }
    kubernetes::fact::Fact::Node { 0: f0, 1: f1 } => { let _: &kubernetes::store::NodeId = f0; let _: &kubernetes::fact::NodeEvent = f1; }
    kubernetes::fact::Fact::Workload { 0: f0, 1: f1 } => { let _: &kubernetes::store::WorkloadId = f0; let _: &kubernetes::fact::WorkloadEvent = f1; }
    kubernetes::fact::Fact::Set { 0: f0, 1: f1 } => { let _: &kubernetes::store::SetId = f0; let _: &kubernetes::fact::SetEvent = f1; }
    kubernetes::fact::Fact::Pod { 0: f0, 1: f1 } => { let _: &kubernetes::store::PodId = f0; let _: &kubernetes::fact::PodEvent = f1; }
    kubernetes::fact::Fact::Container { 0: f0, 1: f1 } => { let _: &kubernetes::store::PodId = f0; let _: &kubernetes::fact::ContainerEvent = f1; } _ => {}
} } };
implements!(kubernetes::fact::Fact: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + sim_core::kernel::digest::StateDigest);
use kubernetes::fact::Refusal as _;
const _: () = { fn f(v: &kubernetes::fact::Refusal) { match v {
    kubernetes::fact::Refusal::NoControlPlane {  } => {  }
    kubernetes::fact::Refusal::NotFound {  } => {  }
    kubernetes::fact::Refusal::NoHistory {  } => {  } _ => {}
} } };
implements!(kubernetes::fact::Refusal: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use kubernetes::fact::Brake as _;
const _: () = { fn f(v: &kubernetes::fact::Brake) { match v {
    kubernetes::fact::Brake::Released {  } => {  }
    kubernetes::fact::Brake::Slowed {  } => {  }
    kubernetes::fact::Brake::MostLost {  } => {  }
    kubernetes::fact::Brake::AllLost {  } => {  } _ => {}
} } };
implements!(kubernetes::fact::Brake: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq);
use kubernetes::fact::NodeEvent as _;
const _: () = { fn f(v: &kubernetes::fact::NodeEvent) { match v {
    kubernetes::fact::NodeEvent::Joined {  } => {  }
    kubernetes::fact::NodeEvent::Changed {  } => {  }
    kubernetes::fact::NodeEvent::Cordoned { 0: f0 } => { let _: &bool = f0; }
    kubernetes::fact::NodeEvent::Ready { 0: f0 } => { let _: &bool = f0; }
    kubernetes::fact::NodeEvent::Tainted { 0: f0 } => { let _: &bool = f0; }
    kubernetes::fact::NodeEvent::Drained {  } => {  }
    kubernetes::fact::NodeEvent::Deleted {  } => {  } _ => {}
} } };
implements!(kubernetes::fact::NodeEvent: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use kubernetes::fact::WorkloadEvent as _;
const _: () = { fn f(v: &kubernetes::fact::WorkloadEvent) { match v {
    kubernetes::fact::WorkloadEvent::Applied {  } => {  }
    kubernetes::fact::WorkloadEvent::Desired { 0: f0 } => { let _: &u64 = f0; }
    kubernetes::fact::WorkloadEvent::Available { 0: f0 } => { let _: &bool = f0; }
    kubernetes::fact::WorkloadEvent::Progress { 0: f0 } => { let _: &kubernetes::fact::Progress = f0; }
    kubernetes::fact::WorkloadEvent::Complete {  } => {  }
    kubernetes::fact::WorkloadEvent::Failed {  } => {  }
    kubernetes::fact::WorkloadEvent::Deleted {  } => {  } _ => {}
} } };
implements!(kubernetes::fact::WorkloadEvent: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use kubernetes::fact::Progress as _;
const _: () = { fn f(v: &kubernetes::fact::Progress) { match v {
    kubernetes::fact::Progress::NewReplicaSetCreated {  } => {  }
    kubernetes::fact::Progress::ReplicaSetUpdated {  } => {  }
    kubernetes::fact::Progress::NewReplicaSetAvailable {  } => {  }
    kubernetes::fact::Progress::ProgressDeadlineExceeded {  } => {  } _ => {}
} } };
implements!(kubernetes::fact::Progress: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord);
use kubernetes::fact::SetEvent as _;
const _: () = { fn f(v: &kubernetes::fact::SetEvent) { match v {
    kubernetes::fact::SetEvent::Revision { 0: f0 } => { let _: &u64 = f0; }
    kubernetes::fact::SetEvent::Size { 0: f0 } => { let _: &u64 = f0; }
    kubernetes::fact::SetEvent::Status { 0: f0 } => { let _: &kubernetes::store::SetStatus = f0; } _ => {}
} } };
implements!(kubernetes::fact::SetEvent: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use kubernetes::fact::PodEvent as _;
const _: () = { fn f(v: &kubernetes::fact::PodEvent) { match v {
    kubernetes::fact::PodEvent::Created {  } => {  }
    kubernetes::fact::PodEvent::Unschedulable { 0: f0 } => { let _: &std::sync::Arc<str> = f0; }
    kubernetes::fact::PodEvent::Bound { 0: f0 } => { let _: &kubernetes::store::NodeId = f0; }
    kubernetes::fact::PodEvent::Running {  } => {  }
    kubernetes::fact::PodEvent::Ready { 0: f0 } => { let _: &bool = f0; }
    kubernetes::fact::PodEvent::Restarted { 0: f0 } => { let _: &u32 = f0; }
    kubernetes::fact::PodEvent::Finished { 0: f0 } => { let _: &bool = f0; }
    kubernetes::fact::PodEvent::Endpoint { 0: f0 } => { let _: &Option<kubernetes::fact::Endpoint> = f0; }
    kubernetes::fact::PodEvent::EvictionRefused {  } => {  }
    kubernetes::fact::PodEvent::Deleting { 0: f0 } => { let _: &kubernetes::fact::Deletion = f0; }
    kubernetes::fact::PodEvent::Gone {  } => {  } _ => {}
} } };
implements!(kubernetes::fact::PodEvent: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use kubernetes::fact::Endpoint as _;
const _: () = { fn f(v: &kubernetes::fact::Endpoint) { match v {
    kubernetes::fact::Endpoint::Ready {  } => {  }
    kubernetes::fact::Endpoint::Unready {  } => {  }
    kubernetes::fact::Endpoint::Draining {  } => {  }
    kubernetes::fact::Endpoint::Terminating {  } => {  } _ => {}
} } };
implements!(kubernetes::fact::Endpoint: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use kubernetes::fact::Deletion as _;
const _: () = { fn f(v: &kubernetes::fact::Deletion) { match v {
    kubernetes::fact::Deletion::Unwanted {  } => {  }
    kubernetes::fact::Deletion::ByHand {  } => {  }
    kubernetes::fact::Deletion::Drain {  } => {  }
    kubernetes::fact::Deletion::Taint {  } => {  }
    kubernetes::fact::Deletion::NodeDeleted {  } => {  } _ => {}
} } };
implements!(kubernetes::fact::Deletion: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord);
use kubernetes::fact::ContainerEvent as _;
const _: () = { fn f(v: &kubernetes::fact::ContainerEvent) { match v {
    kubernetes::fact::ContainerEvent::Pulling {  } => {  }
    kubernetes::fact::ContainerEvent::PullFailed {  } => {  }
    kubernetes::fact::ContainerEvent::Started {  } => {  }
    kubernetes::fact::ContainerEvent::Serves { 0: f0 } => { let _: &bool = f0; }
    kubernetes::fact::ContainerEvent::ProbeFailed {  } => {  }
    kubernetes::fact::ContainerEvent::Signalled {  } => {  }
    kubernetes::fact::ContainerEvent::Exited { 0: f0 } => { let _: &u8 = f0; }
    kubernetes::fact::ContainerEvent::Stopped {  } => {  }
    kubernetes::fact::ContainerEvent::Lost {  } => {  }
    kubernetes::fact::ContainerEvent::BackOff { 0: f0 } => { let _: &sim_core::kernel::time::SimDuration = f0; } _ => {}
} } };
implements!(kubernetes::fact::ContainerEvent: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use kubernetes::scheduler as _;
use kubernetes::scheduler::best_nodes as _;
const _: () = { fn f(a0: &kubernetes::store::Store, a1: kubernetes::store::PodId) { let _: std::result::Result<Vec<kubernetes::store::NodeId>, std::sync::Arc<str>> = kubernetes::scheduler::best_nodes(a0, a1); } };
use kubernetes::setup as _;
use kubernetes::setup::Amount as _;
const _: () = { fn f(v: &kubernetes::setup::Amount) { match v {
    kubernetes::setup::Amount::Pods { 0: f0 } => { let _: &u64 = f0; }
    kubernetes::setup::Amount::Percent { 0: f0 } => { let _: &u64 = f0; } _ => {}
} } };
implements!(kubernetes::setup::Amount: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + std::fmt::Display);
use kubernetes::setup::Budget as _;
const _: () = { fn f(v: &kubernetes::setup::Budget) { match v {
    kubernetes::setup::Budget::MinAvailable { 0: f0 } => { let _: &kubernetes::setup::Amount = f0; }
    kubernetes::setup::Budget::MaxUnavailable { 0: f0 } => { let _: &kubernetes::setup::Amount = f0; } _ => {}
} } };
implements!(kubernetes::setup::Budget: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use kubernetes::setup::Exit as _;
const _: () = { fn f(v: &kubernetes::setup::Exit) { let kubernetes::setup::Exit { code: f0, after: f1, only_first: f2, .. } = v; let _: &u8 = f0; let _: &sim_core::kernel::time::SimDuration = f1; let _: &Option<u32> = f2; } };
const _: () = { fn f(a0: u8, a1: sim_core::kernel::time::SimDuration) { let _: kubernetes::setup::Exit = <kubernetes::setup::Exit>::new(a0, a1); } };
implements!(kubernetes::setup::Exit: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use kubernetes::setup::JobSpec as _;
const _: () = { fn f(v: &kubernetes::setup::JobSpec) { let kubernetes::setup::JobSpec { completions: f0, parallelism: f1, backoff_limit: f2, restarts_in_place: f3, .. } = v; let _: &u64 = f0; let _: &u64 = f1; let _: &u64 = f2; let _: &bool = f3; } };
const _: () = { fn f(a0: u64, a1: u64) { let _: kubernetes::setup::JobSpec = <kubernetes::setup::JobSpec>::new(a0, a1); } };
implements!(kubernetes::setup::JobSpec: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use kubernetes::setup::Kind as _;
const _: () = { fn f(v: &kubernetes::setup::Kind) { match v {
    kubernetes::setup::Kind::Deployment { 0: f0 } => { let _: &u64 = f0; }
    kubernetes::setup::Kind::DaemonSet {  } => {  }
    kubernetes::setup::Kind::Job { 0: f0 } => { let _: &kubernetes::setup::JobSpec = f0; } _ => {}
} } };
const _: () = { fn f(a0: kubernetes::setup::Kind) { let _: &'static str = <kubernetes::setup::Kind>::name(a0); } };
implements!(kubernetes::setup::Kind: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use kubernetes::setup::OnSignal as _;
const _: () = { fn f(v: &kubernetes::setup::OnSignal) { match v {
    kubernetes::setup::OnSignal::KeepsServing {  } => {  }
    kubernetes::setup::OnSignal::Finishes {  } => {  }
    kubernetes::setup::OnSignal::Dies {  } => {  } _ => {}
} } };
implements!(kubernetes::setup::OnSignal: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use kubernetes::setup::Port as _;
const _: () = { fn f(v: &kubernetes::setup::Port) { let kubernetes::setup::Port { outside: f0, inside: f1, .. } = v; let _: &u16 = f0; let _: &u16 = f1; } };
const _: () = { fn f(a0: u16, a1: u16) { let _: kubernetes::setup::Port = <kubernetes::setup::Port>::new(a0, a1); } };
implements!(kubernetes::setup::Port: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use kubernetes::setup::Probes as _;
const _: () = { fn f(v: &kubernetes::setup::Probes) { let kubernetes::setup::Probes { startup_period: f0, startup_failures: f1, period: f2, failures: f3, .. } = v; let _: &sim_core::kernel::time::SimDuration = f0; let _: &u64 = f1; let _: &sim_core::kernel::time::SimDuration = f2; let _: &u64 = f3; } };
implements!(kubernetes::setup::Probes: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + Default);
use kubernetes::setup::Program as _;
const _: () = { fn f(v: &kubernetes::setup::Program) { let kubernetes::setup::Program { pull: f0, cannot_be_pulled: f1, start: f2, healthy_from: f3, unhealthy_from: f4, listens_from: f5, hangs_from: f6, ports: f7, takes: f8, exit: f9, stop: f10, on_signal: f11, .. } = v; let _: &Option<sim_core::kernel::time::SimDuration> = f0; let _: &bool = f1; let _: &sim_core::kernel::time::SimDuration = f2; let _: &Option<sim_core::kernel::time::SimDuration> = f3; let _: &Option<sim_core::kernel::time::SimDuration> = f4; let _: &sim_core::kernel::time::SimDuration = f5; let _: &Option<sim_core::kernel::time::SimDuration> = f6; let _: &Option<Vec<u16>> = f7; let _: &sim_core::model::setup::Spread = f8; let _: &Option<kubernetes::setup::Exit> = f9; let _: &Option<sim_core::kernel::time::SimDuration> = f10; let _: &kubernetes::setup::OnSignal = f11; } };
const _: () = { fn f(a0: sim_core::kernel::time::SimDuration, a1: sim_core::kernel::time::SimDuration) { let _: kubernetes::setup::Program = <kubernetes::setup::Program>::new(a0, a1); } };
implements!(kubernetes::setup::Program: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use kubernetes::setup::Requirement as _;
const _: () = { fn f(a0: &str, a1: bool, a2: Vec<String>) { let _: kubernetes::setup::Requirement = <kubernetes::setup::Requirement>::new(a0, a1, a2); } };
const _: () = { fn f(a0: &kubernetes::setup::Requirement, a1: &kubernetes::setup::Labels) { let _: bool = <kubernetes::setup::Requirement>::is_met(a0, a1); } };
implements!(kubernetes::setup::Requirement: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use kubernetes::setup::Template as _;
const _: () = { fn f(v: &kubernetes::setup::Template) { let kubernetes::setup::Template { image: f0, rest: f1, requests: f2, affinity: f3, tolerates_control_plane: f4, toleration: f5, host_ports: f6, is_one_per_node: f7, spreads_over: f8, probes: f9, pre_stop: f10, grace_period: f11, program: f12, program_on: f13, .. } = v; let _: &String = f0; let _: &u64 = f1; let _: &kubernetes::setup::Resources = f2; let _: &Vec<kubernetes::setup::Requirement> = f3; let _: &bool = f4; let _: &sim_core::kernel::time::SimDuration = f5; let _: &Vec<kubernetes::setup::Port> = f6; let _: &bool = f7; let _: &Vec<String> = f8; let _: &Option<kubernetes::setup::Probes> = f9; let _: &sim_core::kernel::time::SimDuration = f10; let _: &sim_core::kernel::time::SimDuration = f11; let _: &kubernetes::setup::Program = f12; let _: &std::collections::BTreeMap<kubernetes::store::NodeId, kubernetes::setup::Program> = f13; } };
const _: () = { fn f() { let _: sim_core::kernel::time::SimDuration = <kubernetes::setup::Template>::TOLERATION; } };
const _: () = { fn f(a0: &str, a1: kubernetes::setup::Program) { let _: kubernetes::setup::Template = <kubernetes::setup::Template>::new(a0, a1); } };
const _: () = { fn f(a0: &kubernetes::setup::Template, a1: &kubernetes::setup::Labels) { let _: bool = <kubernetes::setup::Template>::selects(a0, a1); } };
implements!(kubernetes::setup::Template: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use kubernetes::setup::Workload as _;
const _: () = { fn f(v: &kubernetes::setup::Workload) { let kubernetes::setup::Workload { name: f0, kind: f1, template: f2, max_surge: f3, max_unavailable: f4, recreates: f5, min_ready: f6, deadline: f7, has_service: f8, node_ports: f9, budget: f10, .. } = v; let _: &String = f0; let _: &kubernetes::setup::Kind = f1; let _: &std::sync::Arc<kubernetes::setup::Template> = f2; let _: &Option<kubernetes::setup::Amount> = f3; let _: &Option<kubernetes::setup::Amount> = f4; let _: &bool = f5; let _: &sim_core::kernel::time::SimDuration = f6; let _: &sim_core::kernel::time::SimDuration = f7; let _: &bool = f8; let _: &Vec<kubernetes::setup::Port> = f9; let _: &Option<kubernetes::setup::Budget> = f10; } };
const _: () = { fn f(a0: &str, a1: kubernetes::setup::Kind, a2: std::sync::Arc<kubernetes::setup::Template>) { let _: kubernetes::setup::Workload = <kubernetes::setup::Workload>::new(a0, a1, a2); } };
implements!(kubernetes::setup::Workload: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use kubernetes::setup::ZONE as _;
const _: () = { fn f() { let _: &str = kubernetes::setup::ZONE; } };
use kubernetes::setup::Labels as _;
const _: () = { fn f(v: &kubernetes::setup::Labels) { let _: &(std::collections::BTreeMap<String, String>) = v; } };
use kubernetes::setup::Setup as _;
const _: () = { fn f(v: &kubernetes::setup::Setup) { let kubernetes::setup::Setup { nodes: f0, steps: f1, traffic: f2, has_external_control_plane: f3, has_prompt_kubelets: f4, slowest_reaction: f5, leader_renews_at: f6, .. } = v; let _: &Vec<kubernetes::setup::NodeSpec> = f0; let _: &Vec<(sim_core::kernel::time::SimTime, kubernetes::setup::Action)> = f1; let _: &Vec<kubernetes::traffic::Traffic> = f2; let _: &bool = f3; let _: &bool = f4; let _: &sim_core::kernel::time::SimDuration = f5; let _: &Option<sim_core::kernel::time::SimTime> = f6; } };
implements!(kubernetes::setup::Setup: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default);
use kubernetes::setup::Resources as _;
const _: () = { fn f(v: &kubernetes::setup::Resources) { let kubernetes::setup::Resources { cpu: f0, memory: f1, extended: f2, .. } = v; let _: &u64 = f0; let _: &u64 = f1; let _: &std::collections::BTreeMap<String, u64> = f2; } };
const _: () = { fn f(a0: u64, a1: u64) { let _: kubernetes::setup::Resources = <kubernetes::setup::Resources>::new(a0, a1); } };
implements!(kubernetes::setup::Resources: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
use kubernetes::setup::NodeSpec as _;
const _: () = { fn f(v: &kubernetes::setup::NodeSpec) { let kubernetes::setup::NodeSpec { name: f0, capacity: f1, labels: f2, site: f3, is_control_plane: f4, is_tainted: f5, is_cordoned: f6, joins_later: f7, is_off: f8, renews_at: f9, .. } = v; let _: &String = f0; let _: &kubernetes::setup::Resources = f1; let _: &kubernetes::setup::Labels = f2; let _: &u32 = f3; let _: &bool = f4; let _: &bool = f5; let _: &bool = f6; let _: &bool = f7; let _: &bool = f8; let _: &Option<sim_core::kernel::time::SimTime> = f9; } };
const _: () = { fn f(a0: &str, a1: kubernetes::setup::Resources) { let _: kubernetes::setup::NodeSpec = <kubernetes::setup::NodeSpec>::new(a0, a1); } };
implements!(kubernetes::setup::NodeSpec: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
use kubernetes::setup::Place as _;
const _: () = { fn f(v: &kubernetes::setup::Place) { match v {
    kubernetes::setup::Place::Node { 0: f0 } => { let _: &kubernetes::store::NodeId = f0; }
    kubernetes::setup::Place::Site { 0: f0 } => { let _: &u32 = f0; }
    kubernetes::setup::Place::ControlPlane {  } => {  } _ => {}
} } };
implements!(kubernetes::setup::Place: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord);
use kubernetes::setup::Action as _;
const _: () = { fn f(v: &kubernetes::setup::Action) { match v {
    kubernetes::setup::Action::Kubectl { 0: f0 } => { let _: &kubernetes::setup::Command = f0; }
    kubernetes::setup::Action::Join { 0: f0, 1: f1 } => { let _: &kubernetes::store::NodeId = f0; let _: &std::sync::Arc<kubernetes::setup::NodeSpec> = f1; }
    kubernetes::setup::Action::PowerOff { 0: f0 } => { let _: &kubernetes::store::NodeId = f0; }
    kubernetes::setup::Action::StopKubelet { 0: f0 } => { let _: &kubernetes::store::NodeId = f0; }
    kubernetes::setup::Action::Start { 0: f0 } => { let _: &kubernetes::store::NodeId = f0; }
    kubernetes::setup::Action::Freeze { 0: f0 } => { let _: &kubernetes::store::NodeId = f0; }
    kubernetes::setup::Action::Thaw { 0: f0 } => { let _: &kubernetes::store::NodeId = f0; }
    kubernetes::setup::Action::Cut { 0: f0, 1: f1 } => { let _: &kubernetes::setup::Place = f0; let _: &kubernetes::setup::Place = f1; }
    kubernetes::setup::Action::Heal { 0: f0, 1: f1 } => { let _: &kubernetes::setup::Place = f0; let _: &kubernetes::setup::Place = f1; }
    kubernetes::setup::Action::KillContainer { 0: f0, 1: f1 } => { let _: &String = f0; let _: &kubernetes::setup::Victim = f1; }
    kubernetes::setup::Action::KillLeader {  } => {  } _ => {}
} } };
implements!(kubernetes::setup::Action: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use kubernetes::setup::Victim as _;
const _: () = { fn f(v: &kubernetes::setup::Victim) { match v {
    kubernetes::setup::Victim::Nth { 0: f0 } => { let _: &usize = f0; }
    kubernetes::setup::Victim::On { 0: f0 } => { let _: &kubernetes::store::NodeId = f0; } _ => {}
} } };
implements!(kubernetes::setup::Victim: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use kubernetes::setup::Command as _;
const _: () = { fn f(v: &kubernetes::setup::Command) { match v {
    kubernetes::setup::Command::Apply { 0: f0 } => { let _: &std::sync::Arc<kubernetes::setup::Workload> = f0; }
    kubernetes::setup::Command::Scale { 0: f0, 1: f1 } => { let _: &String = f0; let _: &u64 = f1; }
    kubernetes::setup::Command::SetTemplate { 0: f0, 1: f1 } => { let _: &String = f0; let _: &std::sync::Arc<kubernetes::setup::Template> = f1; }
    kubernetes::setup::Command::Undo { 0: f0 } => { let _: &String = f0; }
    kubernetes::setup::Command::SetBudget { 0: f0, 1: f1 } => { let _: &String = f0; let _: &kubernetes::setup::Budget = f1; }
    kubernetes::setup::Command::Delete { 0: f0 } => { let _: &String = f0; }
    kubernetes::setup::Command::DeletePod { 0: f0 } => { let _: &String = f0; }
    kubernetes::setup::Command::Cordon { 0: f0 } => { let _: &kubernetes::store::NodeId = f0; }
    kubernetes::setup::Command::Uncordon { 0: f0 } => { let _: &kubernetes::store::NodeId = f0; }
    kubernetes::setup::Command::Drain { 0: f0 } => { let _: &kubernetes::store::NodeId = f0; }
    kubernetes::setup::Command::ChangeNode { 0: f0, 1: f1 } => { let _: &kubernetes::store::NodeId = f0; let _: &std::sync::Arc<kubernetes::setup::NodeSpec> = f1; }
    kubernetes::setup::Command::DeleteNode { 0: f0 } => { let _: &kubernetes::store::NodeId = f0; } _ => {}
} } };
implements!(kubernetes::setup::Command: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use kubernetes::store as _;
use kubernetes::store::JobStatus as _;
const _: () = { fn f(v: &kubernetes::store::JobStatus) { let kubernetes::store::JobStatus { succeeded: f0, failed: f1, has_ended: f2, .. } = v; let _: &u64 = f0; let _: &u64 = f1; let _: &bool = f2; } };
implements!(kubernetes::store::JobStatus: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default);
use kubernetes::store::Node as _;
const _: () = { fn f(v: &kubernetes::store::Node) { let kubernetes::store::Node { spec: f0, exists: f1, is_cordoned: f2, is_ready: f3, no_execute: f4, pods: f5, .. } = v; let _: &std::sync::Arc<kubernetes::setup::NodeSpec> = f0; let _: &bool = f1; let _: &bool = f2; let _: &bool = f3; let _: &Option<sim_core::kernel::trace::FactId> = f4; let _: &std::collections::BTreeSet<kubernetes::store::PodId> = f5; } };
implements!(kubernetes::store::Node: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
use kubernetes::store::Phase as _;
const _: () = { fn f(v: &kubernetes::store::Phase) { match v {
    kubernetes::store::Phase::Pending {  } => {  }
    kubernetes::store::Phase::Running {  } => {  }
    kubernetes::store::Phase::Succeeded {  } => {  }
    kubernetes::store::Phase::Failed {  } => {  } _ => {}
} } };
implements!(kubernetes::store::Phase: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord);
use kubernetes::store::Pod as _;
const _: () = { fn f(v: &kubernetes::store::Pod) { let kubernetes::store::Pod { set: f0, number: f1, created: f2, node: f3, meant_for: f4, phase: f5, ready_since: f6, restarts: f7, deleted: f8, is_gone: f9, unschedulable: f10, endpoint: f11, .. } = v; let _: &kubernetes::store::SetId = f0; let _: &u32 = f1; let _: &sim_core::kernel::time::SimTime = f2; let _: &Option<kubernetes::store::NodeId> = f3; let _: &Option<kubernetes::store::NodeId> = f4; let _: &kubernetes::store::Phase = f5; let _: &Option<sim_core::kernel::time::SimTime> = f6; let _: &u32 = f7; let _: &Option<sim_core::kernel::trace::FactId> = f8; let _: &bool = f9; let _: &Option<std::sync::Arc<str>> = f10; let _: &Option<kubernetes::fact::Endpoint> = f11; } };
const _: () = { fn f(a0: &kubernetes::store::Pod) { let _: bool = <kubernetes::store::Pod>::has_ended(a0); } };
const _: () = { fn f(a0: &kubernetes::store::Pod) { let _: bool = <kubernetes::store::Pod>::is_active(a0); } };
implements!(kubernetes::store::Pod: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
use kubernetes::store::PodSet as _;
const _: () = { fn f(v: &kubernetes::store::PodSet) { let kubernetes::store::PodSet { workload: f0, template: f1, revision: f2, size: f3, status: f4, pods: f5, .. } = v; let _: &kubernetes::store::WorkloadId = f0; let _: &std::sync::Arc<kubernetes::setup::Template> = f1; let _: &u64 = f2; let _: &u64 = f3; let _: &kubernetes::store::SetStatus = f4; let _: &std::collections::BTreeSet<kubernetes::store::PodId> = f5; } };
implements!(kubernetes::store::PodSet: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
use kubernetes::store::SetStatus as _;
const _: () = { fn f(v: &kubernetes::store::SetStatus) { let kubernetes::store::SetStatus { active: f0, ready: f1, available: f2, .. } = v; let _: &u64 = f0; let _: &u64 = f1; let _: &u64 = f2; } };
implements!(kubernetes::store::SetStatus: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq);
use kubernetes::store::WorkloadObject as _;
const _: () = { fn f(v: &kubernetes::store::WorkloadObject) { let kubernetes::store::WorkloadObject { spec: f0, is_deleted: f1, sets: f2, desired: f3, is_available: f4, progress: f5, job: f6, .. } = v; let _: &std::sync::Arc<kubernetes::setup::Workload> = f0; let _: &bool = f1; let _: &Vec<kubernetes::store::SetId> = f2; let _: &u64 = f3; let _: &Option<bool> = f4; let _: &Option<kubernetes::fact::Progress> = f5; let _: &kubernetes::store::JobStatus = f6; } };
implements!(kubernetes::store::WorkloadObject: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
use kubernetes::store::NodeId as _;
const _: () = { fn f(v: &kubernetes::store::NodeId) { let kubernetes::store::NodeId { 0: f0 } = v; let _: &usize = f0; } };
implements!(kubernetes::store::NodeId: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord);
implements!(kubernetes::store::Store: std::ops::Index<kubernetes::store::NodeId> + std::ops::IndexMut<kubernetes::store::NodeId>);
use kubernetes::store::WorkloadId as _;
const _: () = { fn f(v: &kubernetes::store::WorkloadId) { let kubernetes::store::WorkloadId { 0: f0 } = v; let _: &usize = f0; } };
implements!(kubernetes::store::WorkloadId: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord);
implements!(kubernetes::store::Store: std::ops::Index<kubernetes::store::WorkloadId> + std::ops::IndexMut<kubernetes::store::WorkloadId>);
use kubernetes::store::SetId as _;
const _: () = { fn f(v: &kubernetes::store::SetId) { let kubernetes::store::SetId { 0: f0 } = v; let _: &usize = f0; } };
implements!(kubernetes::store::SetId: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord);
implements!(kubernetes::store::Store: std::ops::Index<kubernetes::store::SetId> + std::ops::IndexMut<kubernetes::store::SetId>);
use kubernetes::store::PodId as _;
const _: () = { fn f(v: &kubernetes::store::PodId) { let kubernetes::store::PodId { 0: f0 } = v; let _: &usize = f0; } };
implements!(kubernetes::store::PodId: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord);
implements!(kubernetes::store::Store: std::ops::Index<kubernetes::store::PodId> + std::ops::IndexMut<kubernetes::store::PodId>);
use kubernetes::store::Store as _;
const _: () = { fn f(a0: &mut kubernetes::store::Store, a1: kubernetes::store::SetId, a2: Option<kubernetes::store::NodeId>) { let _: kubernetes::store::PodId = <kubernetes::store::Store>::create_pod(a0, a1, a2); } };
const _: () = { fn f(a0: &mut kubernetes::store::Store, a1: kubernetes::store::PodId, a2: kubernetes::store::NodeId) { let _: () = <kubernetes::store::Store>::bind(a0, a1, a2); } };
const _: () = { fn f(a0: &mut kubernetes::store::Store, a1: kubernetes::store::PodId, a2: u32) { let _: () = <kubernetes::store::Store>::set_starts(a0, a1, a2); } };
const _: () = { fn f(a0: &mut kubernetes::store::Store, a1: kubernetes::store::PodId, a2: bool) { let _: () = <kubernetes::store::Store>::set_pod_ready(a0, a1, a2); } };
const _: () = { fn f(a0: &mut kubernetes::store::Store, a1: kubernetes::store::PodId, a2: bool) { let _: () = <kubernetes::store::Store>::finish_pod(a0, a1, a2); } };
const _: () = { fn f(a0: &mut kubernetes::store::Store, a1: kubernetes::store::PodId, a2: kubernetes::fact::Deletion) { let _: () = <kubernetes::store::Store>::delete_pod(a0, a1, a2); } };
const _: () = { fn f(a0: &mut kubernetes::store::Store, a1: kubernetes::store::PodId) { let _: () = <kubernetes::store::Store>::remove_pod(a0, a1); } };
const _: () = { fn f(a0: &kubernetes::store::Store) { let _: _ = <kubernetes::store::Store>::nodes(a0); } };
const _: () = { fn f(a0: &kubernetes::store::Store) { let _: _ = <kubernetes::store::Store>::workloads(a0); } };
const _: () = { fn f(a0: &kubernetes::store::Store) { let _: _ = <kubernetes::store::Store>::sets(a0); } };
const _: () = { fn f(a0: &kubernetes::store::Store) { let _: _ = <kubernetes::store::Store>::pods(a0); } };
const _: () = { fn f(a0: &[kubernetes::setup::NodeSpec], a1: u64) { let _: kubernetes::store::Store = <kubernetes::store::Store>::new(a0, a1); } };
const _: () = { fn f(a0: &mut kubernetes::store::Store, a1: kubernetes::store::NodeId, a2: std::sync::Arc<kubernetes::setup::NodeSpec>) { let _: () = <kubernetes::store::Store>::join(a0, a1, a2); } };
const _: () = { fn f(a0: &mut kubernetes::store::Store, a1: kubernetes::store::NodeId, a2: bool) { let _: () = <kubernetes::store::Store>::cordon(a0, a1, a2); } };
const _: () = { fn f(a0: &mut kubernetes::store::Store, a1: kubernetes::store::NodeId, a2: bool) { let _: sim_core::kernel::trace::FactId = <kubernetes::store::Store>::set_node_ready(a0, a1, a2); } };
const _: () = { fn f(a0: &kubernetes::store::Store, a1: &str) { let _: Option<kubernetes::store::WorkloadId> = <kubernetes::store::Store>::find(a0, a1); } };
const _: () = { fn f(a0: &mut kubernetes::store::Store, a1: std::sync::Arc<kubernetes::setup::Workload>) { let _: kubernetes::store::WorkloadId = <kubernetes::store::Store>::apply(a0, a1); } };
const _: () = { fn f(a0: &kubernetes::store::Store, a1: kubernetes::store::WorkloadId) { let _: Option<kubernetes::store::SetId> = <kubernetes::store::Store>::current_set(a0, a1); } };
const _: () = { fn f(a0: &mut kubernetes::store::Store, a1: kubernetes::store::WorkloadId) { let _: kubernetes::store::SetId = <kubernetes::store::Store>::revise(a0, a1); } };
const _: () = { fn f(a0: &kubernetes::store::Store, a1: kubernetes::store::WorkloadId) { let _: _ = <kubernetes::store::Store>::pods_of(a0, a1); } };
const _: () = { fn f(a0: &kubernetes::store::Store, a1: kubernetes::store::PodId) { let _: kubernetes::store::WorkloadId = <kubernetes::store::Store>::owner(a0, a1); } };
const _: () = { fn f(a0: &kubernetes::store::Store, a1: kubernetes::store::PodId) { let _: &std::sync::Arc<kubernetes::setup::Template> = <kubernetes::store::Store>::template(a0, a1); } };
const _: () = { fn f(a0: &kubernetes::store::Store, a1: kubernetes::store::PodId) { let _: String = <kubernetes::store::Store>::pod_name(a0, a1); } };
const _: () = { fn f(a0: &kubernetes::store::Store, a1: &str) { let _: Option<kubernetes::store::PodId> = <kubernetes::store::Store>::find_pod(a0, a1); } };
implements!(kubernetes::store::Store: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
use kubernetes::traffic as _;
use kubernetes::traffic::Traffic as _;
const _: () = { fn f(v: &kubernetes::traffic::Traffic) { let kubernetes::traffic::Traffic { service: f0, port: f1, origin: f2, begins: f3, lasts: f4, load: f5, client: f6, retransmission: f7, .. } = v; let _: &String = f0; let _: &u16 = f1; let _: &kubernetes::traffic::Origin = f2; let _: &sim_core::kernel::time::SimTime = f3; let _: &sim_core::kernel::time::SimDuration = f4; let _: &sim_core::model::setup::Load = f5; let _: &sim_core::model::setup::ClientBehaviour = f6; let _: &sim_core::model::setup::SynRetransmission = f7; } };
const _: () = { fn f(a0: &str, a1: u16, a2: kubernetes::traffic::Origin, a3: sim_core::model::setup::Load, a4: std::ops::Range<sim_core::kernel::time::SimTime>) { let _: kubernetes::traffic::Traffic = <kubernetes::traffic::Traffic>::new(a0, a1, a2, a3, a4); } };
implements!(kubernetes::traffic::Traffic: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
use kubernetes::traffic::Origin as _;
const _: () = { fn f(v: &kubernetes::traffic::Origin) { match v {
    kubernetes::traffic::Origin::Outside { 0: f0, 1: f1 } => { let _: &Vec<kubernetes::store::NodeId> = f0; let _: &Option<sim_core::model::setup::EntryCheck> = f1; }
    kubernetes::traffic::Origin::Pods { 0: f0 } => { let _: &String = f0; } _ => {}
} } };
implements!(kubernetes::traffic::Origin: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
use kubernetes::traffic::Loss as _;
const _: () = { fn f(v: &kubernetes::traffic::Loss) { match v {
    kubernetes::traffic::Loss::EntryLost {  } => {  }
    kubernetes::traffic::Loss::NoEndpoint {  } => {  }
    kubernetes::traffic::Loss::NodeLost {  } => {  }
    kubernetes::traffic::Loss::Terminating {  } => {  }
    kubernetes::traffic::Loss::NotListening {  } => {  }
    kubernetes::traffic::Loss::Timeout {  } => {  } _ => {}
} } };
implements!(kubernetes::traffic::Loss: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord);
use kubernetes::traffic::Tally as _;
const _: () = { fn f(v: &kubernetes::traffic::Tally) { let kubernetes::traffic::Tally { sent: f0, answered: f1, lost: f2, .. } = v; let _: &u64 = f0; let _: &u64 = f1; let _: &std::collections::BTreeMap<(u64, kubernetes::traffic::Loss), u64> = f2; } };
implements!(kubernetes::traffic::Tally: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
use kubernetes::Outcome as _;
const _: () = { fn f(v: &kubernetes::Outcome) { let kubernetes::Outcome { facts: f0, store: f1, tallies: f2, trace_hash: f3, ended: f4, .. } = v; let _: &Vec<kubernetes::fact::FactRecord> = f0; let _: &kubernetes::store::Store = f1; let _: &Vec<kubernetes::traffic::Tally> = f2; let _: &u64 = f3; let _: &sim_core::kernel::time::SimTime = f4; } };
const _: () = { fn f(a0: &kubernetes::Outcome, a1: sim_core::kernel::trace::FactId) { let _: _ = <kubernetes::Outcome>::chain(a0, a1); } };
implements!(kubernetes::Outcome: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
use kubernetes::run as _;
const _: () = { fn f(a0: &kubernetes::setup::Setup, a1: u64, a2: sim_core::kernel::time::SimTime) { let _: kubernetes::Outcome = kubernetes::run(a0, a1, a2); } };
use kubernetes::Fact as _;
use kubernetes::FactRecord as _;
use kubernetes::Setup as _;
use kubernetes::NodeId as _;
use kubernetes::PodId as _;
use kubernetes::SetId as _;
use kubernetes::Store as _;
use kubernetes::WorkloadId as _;
use kubernetes::VERSION as _;
const _: () = { fn f() { let _: &str = kubernetes::VERSION; } };
