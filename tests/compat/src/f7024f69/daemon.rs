//! The public items that this release adds to `daemon`. Written by `pin_api.py`; never change it.
use daemon::Caller as _;
const _: () = { fn f(a0: u64, a1: &str) { let _: daemon::Caller = <daemon::Caller>::new(a0, a1); } };
implements!(daemon::Caller: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq);
use daemon::CONTROL_HELP as _;
const _: () = { fn f() { let _: &str = daemon::CONTROL_HELP; } };
use daemon::CONTROL_WORDS as _;
const _: () = { fn f() { let _: [&str; 20] = daemon::CONTROL_WORDS; } };
use daemon::ControlAnswer as _;
const _: () = { fn f(v: &daemon::ControlAnswer) { match v {
    daemon::ControlAnswer::Own { 0: f0 } => { let _: &String = f0; }
    daemon::ControlAnswer::Shell { 0: f0 } => { let _: &Vec<sim_core::model::setup::Exchange> = f0; } _ => {}
} } };
const _: () = { fn f(a0: daemon::ControlAnswer) { let _: std::result::Result<String, daemon::SessionError> = <daemon::ControlAnswer>::into_text(a0); } };
implements!(daemon::ControlAnswer: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
implements!(daemon::Response: From<sim_core::EngineRefusal>);
const _: () = { trait Has<'x>: From<&'x sim_core::model::details::DockerError> {} impl<'x> Has<'x> for daemon::Response {} };
const _: () = { fn f(a0: &str, a1: &str, a2: sim_core::kernel::time::SimDuration, a3: &stacks::Client<'_>) { let _: std::result::Result<daemon::Session, scenarios::ScenarioErrors> = <daemon::Session>::with_files(a0, a1, a2, a3); } };
const _: () = { fn f(a0: &mut daemon::Session, a1: bool) { let _: () = <daemon::Session>::set_runs_on_demand(a0, a1); } };
const _: () = { fn f(a0: &daemon::Session) { let _: Option<daemon::SessionError> = <daemon::Session>::failure(a0); } };
const _: () = { fn f(a0: &mut daemon::Session, a1: daemon::Caller, a2: sim_core::model::ids::HostId, a3: &daemon::Request) { let _: daemon::Reply = <daemon::Session>::answer_to(a0, a1, a2, a3); } };
const _: () = { fn f(a0: &mut daemon::Session, a1: &str) { let _: std::result::Result<daemon::ControlAnswer, daemon::SessionError> = <daemon::Session>::control_in_detail(a0, a1); } };
const _: () = { fn f(a0: &mut daemon::Session, a1: &str) { let _: std::result::Result<Vec<sim_core::model::setup::Exchange>, daemon::SessionError> = <daemon::Session>::enter(a0, a1); } };
const _: () = { fn f(a0: &daemon::Session, a1: reports::locale::Locale) { let _: String = <daemon::Session>::page_in(a0, a1); } };
