//! The public items that this release adds to `conformance`. Written by `pin_api.py`; never change it.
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
