//! The public items that this release adds to `sim_core`. Written by `pin_api.py`; never change it.
implements!(sim_core::kernel::random::Ppm: std::fmt::Display);
implements!(sim_core::kernel::time::SimDuration: From<std::time::Duration>);
const _: () = { fn f(v: &sim_core::model::command::ExtendedCommand) { match v {
    sim_core::model::command::ExtendedCommand::Volume { 0: f0 } => { let _: &sim_core::model::command::VolumeCommand = f0; }
    sim_core::model::command::ExtendedCommand::InitSwarm { init: f0, settings: f1 } => { let _: &sim_core::model::command::SwarmCommand = f0; let _: &Box<sim_core::model::command::SwarmUpdate> = f1; }
    sim_core::model::command::ExtendedCommand::UpdateSwarm { 0: f0 } => { let _: &Box<sim_core::model::command::SwarmUpdate> = f0; }
    sim_core::model::command::ExtendedCommand::UpdateNode { node: f0, spec: f1 } => { let _: &sim_core::model::command::NodeReference = f0; let _: &sim_core::model::node::NodeSpec = f1; }
    sim_core::model::command::ExtendedCommand::UpdateFile { 0: f0 } => { let _: &Box<sim_core::model::file::FileSpec> = f0; }
    sim_core::model::command::ExtendedCommand::Local { 0: f0 } => { let _: &Box<_> = f0; } _ => {}
} } };
const _: () = { fn f(v: &sim_core::model::details::CommandDetails) { let sim_core::model::details::CommandDetails { errors: f0, changes: f1, logs: f2, volumes: f3, created: f4, remarks: f5, .. } = v; let _: &Vec<sim_core::model::details::DockerError> = f0; let _: &Vec<sim_core::model::details::ObjectChange> = f1; let _: &Vec<sim_core::model::details::LogRecord> = f2; let _: &Vec<String> = f3; let _: &Option<String> = f4; let _: &Vec<sim_core::model::details::LogRemark> = f5; } };
use sim_core::model::details::LogRemark as _;
const _: () = { fn f(v: &sim_core::model::details::LogRemark) { match v {
    sim_core::model::details::LogRemark::Cut { 0: f0 } => { let _: &usize = f0; }
    sim_core::model::details::LogRemark::Lingers { 0: f0 } => { let _: &String = f0; }
    sim_core::model::details::LogRemark::Stuck { 0: f0 } => { let _: &String = f0; }
    sim_core::model::details::LogRemark::Unknown { 0: f0 } => { let _: &String = f0; }
    sim_core::model::details::LogRemark::TooLong {  } => {  }
    sim_core::model::details::LogRemark::Followed {  } => {  }
    sim_core::model::details::LogRemark::Detached {  } => {  }
} } };
implements!(sim_core::model::details::LogRemark: Clone + std::fmt::Debug + PartialEq + Eq + std::fmt::Display);
const _: () = { fn f(a0: &sim_core::model::explanation::PolicyExplanation, a1: &str, a2: impl Fn(sim_core::model::ids::NodeId) -> String) { let _: String = <sim_core::model::explanation::PolicyExplanation>::text_about(a0, a1, a2); } };
const _: () = { fn f(a0: sim_core::model::explanation::Rank, a1: &'static str, a2: impl std::convert::TryInto<i64>) { let _: sim_core::model::explanation::Rank = <sim_core::model::explanation::Rank>::lowest(a0, a1, a2); } };
const _: () = { fn f(a0: sim_core::model::explanation::Rank, a1: &'static str, a2: impl std::convert::TryInto<i64>) { let _: sim_core::model::explanation::Rank = <sim_core::model::explanation::Rank>::highest(a0, a1, a2); } };
const _: () = { fn f(a0: &sim_core::model::explanation::Explanation, a1: &str, a2: impl Fn(sim_core::model::ids::NodeId) -> String) { let _: String = <sim_core::model::explanation::Explanation>::text_about(a0, a1, a2); } };
const _: () = { fn f(v: &sim_core::model::fact::DataEvent) { match v {
    sim_core::model::fact::DataEvent::Empty { left: f0 } => { let _: &sim_core::model::fact::LeftCopy = f0; }
    sim_core::model::fact::DataEvent::Older { written_until: f0, left: f1 } => { let _: &sim_core::kernel::time::SimTime = f0; let _: &sim_core::model::fact::LeftCopy = f1; }
    sim_core::model::fact::DataEvent::Foreign { writer: f0, left: f1 } => { let _: &sim_core::model::ids::TaskId = f0; let _: &sim_core::model::fact::LeftCopy = f1; }
    sim_core::model::fact::DataEvent::SecondWriter { first: f0, outcome: f1 } => { let _: &sim_core::model::ids::TaskId = f0; let _: &Option<sim_core::model::setup::SecondWriter> = f1; }
    sim_core::model::fact::DataEvent::Unreadable { image: f0, written_by: f1 } => { let _: &std::sync::Arc<str> = f0; let _: &std::sync::Arc<str> = f1; }
    sim_core::model::fact::DataEvent::DiskLost {  } => {  }
    sim_core::model::fact::DataEvent::Removed {  } => {  }
    sim_core::model::fact::DataEvent::OptionsIgnored { volume: f0, created_at: f1 } => { let _: &std::sync::Arc<str> = f0; let _: &sim_core::kernel::time::SimTime = f1; }
    sim_core::model::fact::DataEvent::OtherDriver { volume: f0, driver: f1 } => { let _: &std::sync::Arc<str> = f0; let _: &std::sync::Arc<str> = f1; }
    sim_core::model::fact::DataEvent::NotShared { shared_on: f0 } => { let _: &sim_core::model::ids::HostId = f0; }
    sim_core::model::fact::DataEvent::VariableMissing { variable: f0 } => { let _: &std::sync::Arc<str> = f0; }
    sim_core::model::fact::DataEvent::LockFileLost {  } => {  } _ => {}
} } };
const _: () = { fn f(v: &sim_core::model::fact::ExtendedFact) { match v {
    sim_core::model::fact::ExtendedFact::Infrastructure { event: f0 } => { let _: &sim_core::model::fact::InfrastructureEvent = f0; }
    sim_core::model::fact::ExtendedFact::Proxy { 0: f0 } => { let _: &sim_core::model::fact::ProxyFact = f0; }
    sim_core::model::fact::ExtendedFact::OutOfMemory { kill: f0 } => { let _: &sim_core::model::fact::OomKill = f0; }
    sim_core::model::fact::ExtendedFact::MemoryInUse { share: f0 } => { let _: &sim_core::model::fact::MemoryShare = f0; }
    sim_core::model::fact::ExtendedFact::Need { event: f0 } => { let _: &sim_core::model::fact::NeedFact = f0; }
    sim_core::model::fact::ExtendedFact::Data { 0: f0 } => { let _: &sim_core::model::fact::DataFact = f0; }
    sim_core::model::fact::ExtendedFact::Standalone { 0: f0 } => { let _: &sim_core::model::fact::StandaloneFact = f0; } _ => {}
} } };
use sim_core::model::fact::StandaloneEvent as _;
const _: () = { fn f(v: &sim_core::model::fact::StandaloneEvent) { match v {
    sim_core::model::fact::StandaloneEvent::Started {  } => {  }
    sim_core::model::fact::StandaloneEvent::Exited { code: f0 } => { let _: &i32 = f0; }
    sim_core::model::fact::StandaloneEvent::Lost {  } => {  }
    sim_core::model::fact::StandaloneEvent::Renamed {  } => {  } _ => {}
} } };
implements!(sim_core::model::fact::StandaloneEvent: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + sim_core::kernel::digest::StateDigest);
use sim_core::model::fact::StandaloneFact as _;
const _: () = { fn f(v: &sim_core::model::fact::StandaloneFact) { let sim_core::model::fact::StandaloneFact { host: f0, number: f1, container: f2, event: f3, restarts: f4, .. } = v; let _: &sim_core::model::ids::HostId = f0; let _: &u64 = f1; let _: &std::sync::Arc<str> = f2; let _: &sim_core::model::fact::StandaloneEvent = f3; let _: &bool = f4; } };
implements!(sim_core::model::fact::StandaloneFact: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + sim_core::kernel::digest::StateDigest);
const _: () = { fn f(a0: &sim_core::model::file::FileReference, a1: sim_core::model::file::FileKind) { let _: Option<String> = <sim_core::model::file::FileReference>::path(a0, a1); } };
const _: () = { trait Has<'x, I: sim_core::model::ids::ObjectId, T>: std::ops::Index<I> {} impl<'x, I: sim_core::model::ids::ObjectId, T> Has<'x, I, T> for sim_core::model::ids::IdMap<I, T> {} };
const _: () = { fn f<'a>(a0: sim_core::model::image::ImageReference<'a>) { let _: String = <sim_core::model::image::ImageReference<'a>>::whole(a0); } };
const _: () = { fn f(a0: &sim_core::model::resources::Platform, a1: &sim_core::model::resources::Platform) { let _: bool = <sim_core::model::resources::Platform>::runs(a0, a1); } };
const _: () = { fn f(v: &sim_core::model::setup::DataBehaviour) { let sim_core::model::setup::DataBehaviour { paths: f0, variable: f1, per_hostname: f2, commands: f3, volumes: f4, second_writer: f5, reads: f6, version: f7, exit: f8, requires: f9, after_overlap: f10, .. } = v; let _: &Vec<String> = f0; let _: &Option<String> = f1; let _: &bool = f2; let _: &Vec<String> = f3; let _: &Vec<String> = f4; let _: &Option<sim_core::model::setup::SecondWriter> = f5; let _: &sim_core::model::setup::Reads = f6; let _: &Option<sim_core::model::setup::DataVersion> = f7; let _: &sim_core::model::setup::Exit = f8; let _: &Vec<String> = f9; let _: &Option<sim_core::model::setup::Exit> = f10; } };
const _: () = { fn f(a0: &sim_core::model::setup::DataBehaviour, a1: &sim_core::model::spec::ContainerSpec) { let _: Option<&str> = <sim_core::model::setup::DataBehaviour>::missing_variable(a0, a1); } };
const _: () = { fn f(v: &sim_core::model::setup::Extensions) { let sim_core::model::setup::Extensions { host_changes: f0, networking: f1, init_networking: f2, token_lifetimes: f3, tie_seed: f4, clients: f5, proxies: f6, urls: f7, on_stop: f8, needs: f9, memory: f10, data: f11, shared_folders: f12, commands: f13, adopted_addresses: f14, shell: f15, annex: f16, initial_state: f17, .. } = v; let _: &std::collections::BTreeMap<sim_core::model::fact::CommandId, Option<sim_core::model::ids::HostId>> = f0; let _: &sim_core::model::setup::SwarmNetworking = f1; let _: &std::collections::BTreeMap<sim_core::model::fact::CommandId, sim_core::model::setup::SwarmNetworking> = f2; let _: &std::collections::BTreeMap<String, sim_core::kernel::time::SimDuration> = f3; let _: &u64 = f4; let _: &std::collections::BTreeMap<String, sim_core::model::setup::ClientNetwork> = f5; let _: &std::collections::BTreeMap<String, sim_core::model::setup::ProxySetup> = f6; let _: &std::collections::BTreeMap<String, sim_core::model::setup::RequestUrl> = f7; let _: &std::collections::BTreeMap<String, sim_core::model::setup::OnStop> = f8; let _: &std::collections::BTreeMap<String, sim_core::model::setup::Needs> = f9; let _: &std::collections::BTreeMap<String, sim_core::model::setup::MemoryUse> = f10; let _: &std::collections::BTreeMap<String, sim_core::model::setup::DataBehaviour> = f11; let _: &Vec<String> = f12; let _: &std::collections::BTreeMap<sim_core::model::fact::CommandId, std::sync::Arc<sim_core::model::command::ExtendedCommand>> = f13; let _: &std::collections::BTreeMap<sim_core::model::fact::CommandId, std::net::Ipv4Addr> = f14; let _: &Option<std::sync::Arc<sim_core::model::setup::ShellSession>> = f15; let _: &sim_core::model::setup::UserData = f16; let _: &_ = f17; } };
const _: () = { fn f(v: &sim_core::model::setup::Exchange) { let sim_core::model::setup::Exchange { at: f0, ended: f1, host: f2, container: f3, line: f4, output: f5, exit: f6, is_mistake: f7, request: f8, .. } = v; let _: &sim_core::kernel::time::SimTime = f0; let _: &sim_core::kernel::time::SimTime = f1; let _: &sim_core::model::ids::HostId = f2; let _: &Option<String> = f3; let _: &String = f4; let _: &Vec<sim_core::model::setup::Printed> = f5; let _: &u8 = f6; let _: &bool = f7; let _: &Option<sim_core::model::setup::SentRequest> = f8; } };
const _: () = { fn f(v: &sim_core::model::setup::ScriptSource) { let sim_core::model::setup::ScriptSource { seed: f0, scripts: f1, entries: f2, first_host: f3, has_placeholders: f4, first_traffic: f5, folder: f6, variables: f7, files: f8, .. } = v; let _: &u64 = f0; let _: &Vec<(sim_core::kernel::time::SimTime, Option<sim_core::model::ids::HostId>, String)> = f1; let _: &Vec<usize> = f2; let _: &usize = f3; let _: &bool = f4; let _: &usize = f5; let _: &String = f6; let _: &std::collections::BTreeMap<String, String> = f7; let _: &std::collections::BTreeMap<String, Vec<u8>> = f8; } };
const _: () = { fn f(v: &sim_core::model::setup::ShellSession) { let sim_core::model::setup::ShellSession { exchanges: f0, host: f1, container: f2, source: f3, .. } = v; let _: &Vec<sim_core::model::setup::Exchange> = f0; let _: &Option<sim_core::model::ids::HostId> = f1; let _: &Option<String> = f2; let _: &sim_core::model::setup::ScriptSource = f3; } };
use sim_core::model::setup::UserData as _;
const _: () = { fn f(a0: impl std::any::Any + Send + Sync + std::panic::RefUnwindSafe) { let _: sim_core::model::setup::UserData = <sim_core::model::setup::UserData>::new(a0); } };
const _: () = { fn f<T: std::any::Any>(a0: &sim_core::model::setup::UserData) { let _: Option<&T> = <sim_core::model::setup::UserData>::get(a0); } };
implements!(sim_core::model::setup::UserData: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Default + PartialEq + Eq + std::fmt::Debug);
const _: () = { fn f(v: &sim_core::model::setup::Annex) { let _: &(sim_core::model::setup::UserData) = v; } };
const _: () = { fn f(a0: &sim_core::model::spec::HealthConfig) { let _: bool = <sim_core::model::spec::HealthConfig>::has_line_as_program(a0); } };
const _: () = { fn f(a0: &sim_core::model::spec::HealthConfig) { let _: bool = <sim_core::model::spec::HealthConfig>::is_placeholder(a0); } };
use sim_core::model::StandaloneEvent as _;
use sim_core::model::StandaloneFact as _;
const _: () = { fn f(a0: &sim_core::record::Recording) { let _: _ = <sim_core::record::Recording>::recorded_after_log_fork(a0); } };
const _: () = { fn f(a0: &sim_core::run::Simulation, a1: sim_core::model::ids::HostId) { let _: _ = <sim_core::run::Simulation>::host_view(a0, a1); } };
const _: () = { fn f(a0: &mut sim_core::run::Simulation, a1: sim_core::kernel::time::SimTime) { let _: () = <sim_core::run::Simulation>::stop_when_settled(a0, a1); } };
const _: () = { fn f(a0: &mut sim_core::run::Simulation) { let _: () = <sim_core::run::Simulation>::stop_traffic(a0); } };
const _: () = { fn f(v: &sim_core::traffic::Flows) { let sim_core::traffic::Flows { counts: f0, unanswered: f1, since: f2, .. } = v; let _: &sim_core::kernel::sorted::SortedMap<(u64, sim_core::traffic::Flow), u64> = f0; let _: &sim_core::kernel::sorted::SortedMap<(u64, sim_core::model::ids::TaskId), u64> = f1; let _: &sim_core::kernel::time::SimTime = f2; } };
