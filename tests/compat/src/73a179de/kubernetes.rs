//! The public items that this release adds to `kubernetes`. Written by `pin_api.py`; never change it.
const _: () = { fn f(v: &kubernetes::fact::SetEvent) { match v {
    kubernetes::fact::SetEvent::Revision { 0: f0 } => { let _: &u64 = f0; }
    kubernetes::fact::SetEvent::Size { 0: f0 } => { let _: &u64 = f0; }
    kubernetes::fact::SetEvent::Status { 0: f0 } => { let _: &kubernetes::fact::SetStatus = f0; } _ => {}
} } };
use kubernetes::fact::SetStatus as _;
const _: () = { fn f(v: &kubernetes::fact::SetStatus) { let kubernetes::fact::SetStatus { active: f0, ready: f1, available: f2, .. } = v; let _: &u64 = f0; let _: &u64 = f1; let _: &u64 = f2; } };
implements!(kubernetes::fact::SetStatus: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq);
const _: () = { fn f(v: &kubernetes::setup::Setup) { let kubernetes::setup::Setup { nodes: f0, steps: f1, traffic: f2, has_external_control_plane: f3, has_prompt_kubelets: f4, slowest_reaction: f5, leader_renews_at: f6, tie_breaker: f7, .. } = v; let _: &Vec<kubernetes::setup::NodeSpec> = f0; let _: &Vec<(sim_core::kernel::time::SimTime, kubernetes::setup::Action)> = f1; let _: &Vec<kubernetes::traffic::Traffic> = f2; let _: &bool = f3; let _: &bool = f4; let _: &sim_core::kernel::time::SimDuration = f5; let _: &Option<sim_core::kernel::time::SimTime> = f6; let _: &std::sync::Arc<std::collections::BTreeMap<String, std::collections::BTreeMap<kubernetes::store::NodeId, Vec<(sim_core::kernel::time::SimTime, u32)>>>> = f7; } };
const _: () = { fn f(v: &kubernetes::store::PodSet) { let kubernetes::store::PodSet { workload: f0, template: f1, revision: f2, size: f3, status: f4, pods: f5, .. } = v; let _: &kubernetes::store::WorkloadId = f0; let _: &std::sync::Arc<kubernetes::setup::Template> = f1; let _: &u64 = f2; let _: &u64 = f3; let _: &kubernetes::fact::SetStatus = f4; let _: &std::collections::BTreeSet<kubernetes::store::PodId> = f5; } };
