//! Every public item of `daemon`. Written by `pin_api.py`; never change it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)] struct Own;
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
use daemon::Request as _;
const _: () = { fn f(v: &daemon::Request) { let daemon::Request { method: f0, path: f1, query: f2, body: f3 } = v; let _: &String = f0; let _: &String = f1; let _: &Vec<(String, String)> = f2; let _: &String = f3; } };
const _: () = { fn f(a0: &str, a1: &str, a2: String) { let _: std::result::Result<daemon::Request, daemon::Response> = <daemon::Request>::new(a0, a1, a2); } };
const _: () = { fn f(a0: &mut daemon::Request) { let _: () = <daemon::Request>::note_credentials(a0); } };
implements!(daemon::Request: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
use daemon::Response as _;
const _: () = { fn f(v: &daemon::Response) { let daemon::Response { status: f0, body: f1, kind: f2, in_chunks: f3 } = v; let _: &u16 = f0; let _: &std::sync::Arc<[u8]> = f1; let _: &&'static str = f2; let _: &bool = f3; } };
const _: () = { fn f(a0: &daemon::Response) { let _: std::borrow::Cow<'_, str> = <daemon::Response>::text_of_body(a0); } };
const _: () = { fn f(a0: u16, a1: &str) { let _: daemon::Response = <daemon::Response>::error(a0, a1); } };
implements!(daemon::Response: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + From<sim_core::EngineRefusal>);
const _: () = { trait Has<'x>: From<&'x sim_core::model::details::DockerError> {} impl<'x> Has<'x> for daemon::Response {} };
use daemon::Events as _;
implements!(daemon::Events: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
use daemon::Logs as _;
const _: () = { fn f(a0: &daemon::Logs) { let _: &'static str = <daemon::Logs>::kind(a0); } };
implements!(daemon::Logs: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
use daemon::Pending as _;
implements!(daemon::Pending: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
use daemon::Reply as _;
const _: () = { fn f(v: &daemon::Reply) { match v {
    daemon::Reply::Done { 0: f0 } => { let _: &daemon::Response = f0; }
    daemon::Reply::Pending { 0: f0 } => { let _: &daemon::Pending = f0; }
    daemon::Reply::Events { 0: f0 } => { let _: &daemon::Events = f0; }
    daemon::Reply::Logs { 0: f0 } => { let _: &Box<daemon::Logs> = f0; }
    daemon::Reply::Repeated { 0: f0 } => { let _: &daemon::Response = f0; }
} } };
implements!(daemon::Reply: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe);
use daemon::Session as _;
const _: () = { fn f(a0: &str, a1: &str, a2: sim_core::kernel::time::SimDuration) { let _: std::result::Result<daemon::Session, scenarios::ScenarioErrors> = <daemon::Session>::new(a0, a1, a2); } };
const _: () = { fn f(a0: &str, a1: &str, a2: sim_core::kernel::time::SimDuration, a3: &stacks::Client<'_>) { let _: std::result::Result<daemon::Session, scenarios::ScenarioErrors> = <daemon::Session>::with_files(a0, a1, a2, a3); } };
const _: () = { fn f(a0: &daemon::Session) { let _: &scenarios::cluster::Cluster = <daemon::Session>::cluster(a0); } };
const _: () = { fn f(a0: &mut daemon::Session, a1: sim_core::kernel::time::SimDuration) { let _: () = <daemon::Session>::set_real_time(a0, a1); } };
const _: () = { fn f(a0: &mut daemon::Session, a1: bool) { let _: () = <daemon::Session>::set_runs_on_demand(a0, a1); } };
const _: () = { fn f(a0: &daemon::Session) { let _: _ = <daemon::Session>::hosts(a0); } };
const _: () = { fn f(a0: &daemon::Session, a1: sim_core::model::ids::HostId) { let _: String = <daemon::Session>::swarm_state(a0, a1); } };
const _: () = { fn f(a0: &mut daemon::Session, a1: sim_core::kernel::time::SimTime) { let _: () = <daemon::Session>::advance_to(a0, a1); } };
const _: () = { fn f(a0: &daemon::Session) { let _: Option<daemon::SessionError> = <daemon::Session>::failure(a0); } };
const _: () = { fn f(a0: &mut daemon::Session, a1: sim_core::model::ids::HostId, a2: &daemon::Request) { let _: daemon::Reply = <daemon::Session>::answer(a0, a1, a2); } };
const _: () = { fn f(a0: &mut daemon::Session, a1: daemon::Caller, a2: sim_core::model::ids::HostId, a3: &daemon::Request) { let _: daemon::Reply = <daemon::Session>::answer_to(a0, a1, a2, a3); } };
const _: () = { fn f(a0: &daemon::Session, a1: sim_core::model::ids::HostId, a2: &daemon::Pending) { let _: Option<daemon::Response> = <daemon::Session>::finished(a0, a1, a2); } };
const _: () = { fn f(a0: &daemon::Session, a1: &mut daemon::Events) { let _: Option<String> = <daemon::Session>::more_events(a0, a1); } };
const _: () = { fn f(a0: &daemon::Session, a1: &mut daemon::Logs) { let _: Option<Vec<u8>> = <daemon::Session>::more_logs(a0, a1); } };
const _: () = { fn f(a0: &mut daemon::Session, a1: &str) { let _: std::result::Result<String, daemon::SessionError> = <daemon::Session>::control(a0, a1); } };
const _: () = { fn f(a0: &mut daemon::Session, a1: &str) { let _: std::result::Result<daemon::ControlAnswer, daemon::SessionError> = <daemon::Session>::control_in_detail(a0, a1); } };
const _: () = { fn f(a0: &mut daemon::Session, a1: &str) { let _: std::result::Result<Vec<sim_core::model::setup::Exchange>, daemon::SessionError> = <daemon::Session>::enter(a0, a1); } };
const _: () = { fn f(a0: &daemon::Session) { let _: String = <daemon::Session>::page(a0); } };
const _: () = { fn f(a0: &daemon::Session, a1: reports::locale::Locale) { let _: String = <daemon::Session>::page_in(a0, a1); } };
const _: () = { fn f(a0: &daemon::Session) { let _: std::result::Result<String, scenarios::ScenarioErrors> = <daemon::Session>::scenario(a0); } };
implements!(daemon::Session: Send + Unpin);
use daemon::SessionError as _;
const _: () = { fn f(v: &daemon::SessionError) { let daemon::SessionError { 0: f0 } = v; let _: &String = f0; } };
implements!(daemon::SessionError: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + std::fmt::Display + std::error::Error);
