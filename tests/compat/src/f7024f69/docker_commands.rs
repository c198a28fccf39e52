//! The public items that this release adds to `docker_commands`. Written by `pin_api.py`; never change it.
use docker_commands::api as _;
use docker_commands::api::convert as _;
use docker_commands::api::convert::address_range as _;
const _: () = { fn f(a0: &str) { let _: Option<(std::net::IpAddr, u8)> = docker_commands::api::convert::address_range(a0); } };
use docker_commands::api::convert::network as _;
const _: () = { fn f(a0: &docker_api::NetworkSpec) { let _: std::result::Result<sim_core::model::network::NetworkSpec, String> = docker_commands::api::convert::network(a0); } };
use docker_commands::api::convert::node as _;
const _: () = { fn f(a0: &docker_api::NodeSpec) { let _: std::result::Result<sim_core::model::node::NodeSpec, String> = docker_commands::api::convert::node(a0); } };
use docker_commands::api::convert::secret as _;
const _: () = { fn f(a0: &docker_api::SecretSpec) { let _: sim_core::model::file::FileSpec = docker_commands::api::convert::secret(a0); } };
use docker_commands::api::convert::config as _;
const _: () = { fn f(a0: &docker_api::ConfigSpec) { let _: sim_core::model::file::FileSpec = docker_commands::api::convert::config(a0); } };
use docker_commands::api::convert::service as _;
const _: () = { fn f(a0: &docker_api::ServiceSpec) { let _: std::result::Result<sim_core::model::command::ServiceCreate, String> = docker_commands::api::convert::service(a0); } };
use docker_commands::api::convert::unpin as _;
const _: () = { fn f(a0: &mut sim_core::model::command::ServiceCreate) { let _: () = docker_commands::api::convert::unpin(a0); } };
use docker_commands::api::command as _;
const _: () = { fn f(a0: &str, a1: &str) { let _: std::result::Result<sim_core::model::command::DockerCommand, String> = docker_commands::api::command(a0, a1); } };
use docker_commands::not_simulated as _;
use docker_commands::not_simulated::NotSimulated as _;
const _: () = { fn f(v: &docker_commands::not_simulated::NotSimulated) { let docker_commands::not_simulated::NotSimulated { words: f0, what: f1, nearest: f2, .. } = v; let _: &&'static [&'static str] = f0; let _: &&'static str = f1; let _: &&'static str = f2; } };
const _: () = { fn f(a0: &str) { let _: Option<&'static docker_commands::not_simulated::NotSimulated> = <docker_commands::not_simulated::NotSimulated>::named(a0); } };
const _: () = { fn f(a0: &docker_commands::not_simulated::NotSimulated) { let _: String = <docker_commands::not_simulated::NotSimulated>::help(a0); } };
implements!(docker_commands::not_simulated::NotSimulated: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + std::fmt::Debug + PartialEq + Eq);
use docker_commands::not_simulated::PLAIN_CONTAINERS as _;
const _: () = { fn f() { let _: docker_commands::not_simulated::NotSimulated = docker_commands::not_simulated::PLAIN_CONTAINERS; } };
use docker_commands::not_simulated::PACKET_SIZES as _;
const _: () = { fn f() { let _: docker_commands::not_simulated::NotSimulated = docker_commands::not_simulated::PACKET_SIZES; } };
use docker_commands::not_simulated::ALL as _;
const _: () = { fn f() { let _: &[docker_commands::not_simulated::NotSimulated] = docker_commands::not_simulated::ALL; } };
use docker_commands::shell as _;
use docker_commands::shell::substitution_hint as _;
const _: () = { fn f(a0: &str) { let _: String = docker_commands::shell::substitution_hint(a0); } };
use docker_commands::shell::quote as _;
const _: () = { fn f(a0: &str) { let _: String = docker_commands::shell::quote(a0); } };
use docker_commands::shell::quote_for_terminal as _;
const _: () = { fn f(a0: &str) { let _: String = docker_commands::shell::quote_for_terminal(a0); } };
use docker_commands::suggest as _;
use docker_commands::suggest::help as _;
const _: () = { fn f<'a>(a0: &str, a1: impl IntoIterator<Item = &'a str>, a2: &str) { let _: String = docker_commands::suggest::help(a0, a1, a2); } };
use docker_commands::suggest::closest as _;
const _: () = { fn f<'a>(a0: &str, a1: &[&'a str]) { let _: Option<&'a str> = docker_commands::suggest::closest(a0, a1); } };
use docker_commands::units as _;
use docker_commands::units::UnitError as _;
const _: () = { fn f(v: &docker_commands::units::UnitError) { let docker_commands::units::UnitError { quantity: f0, fault: f1 } = v; let _: &docker_commands::units::Quantity = f0; let _: &docker_commands::units::UnitFault = f1; } };
implements!(docker_commands::units::UnitError: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + std::fmt::Display + std::error::Error);
use docker_commands::units::Quantity as _;
const _: () = { fn f(v: &docker_commands::units::Quantity) { match v {
    docker_commands::units::Quantity::Duration {  } => {  }
    docker_commands::units::Quantity::Size {  } => {  }
    docker_commands::units::Quantity::Cpus {  } => {  }
    docker_commands::units::Quantity::Percentage {  } => {  }
    docker_commands::units::Quantity::Ratio {  } => {  }
    docker_commands::units::Quantity::Rate {  } => {  }
} } };
const _: () = { fn f(a0: docker_commands::units::Quantity) { let _: &'static str = <docker_commands::units::Quantity>::example(a0); } };
implements!(docker_commands::units::Quantity: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use docker_commands::units::UnitFault as _;
const _: () = { fn f(v: &docker_commands::units::UnitFault) { match v {
    docker_commands::units::UnitFault::NotANumber {  } => {  }
    docker_commands::units::UnitFault::NoUnit {  } => {  }
    docker_commands::units::UnitFault::UnknownUnit { 0: f0 } => { let _: &String = f0; }
    docker_commands::units::UnitFault::Negative {  } => {  }
    docker_commands::units::UnitFault::Zero {  } => {  }
    docker_commands::units::UnitFault::TooLarge {  } => {  }
    docker_commands::units::UnitFault::TooPrecise {  } => {  }
} } };
implements!(docker_commands::units::UnitFault: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use docker_commands::units::duration as _;
const _: () = { fn f(a0: &str) { let _: std::result::Result<sim_core::kernel::time::SimDuration, docker_commands::units::UnitError> = docker_commands::units::duration(a0); } };
use docker_commands::units::size as _;
const _: () = { fn f(a0: &str) { let _: std::result::Result<i64, docker_commands::units::UnitError> = docker_commands::units::size(a0); } };
use docker_commands::units::cpus as _;
const _: () = { fn f(a0: &str) { let _: std::result::Result<i64, docker_commands::units::UnitError> = docker_commands::units::cpus(a0); } };
use docker_commands::units::percentage as _;
const _: () = { fn f(a0: &str) { let _: std::result::Result<sim_core::kernel::random::Ppm, docker_commands::units::UnitError> = docker_commands::units::percentage(a0); } };
use docker_commands::units::ratio as _;
const _: () = { fn f(a0: &str) { let _: std::result::Result<u32, docker_commands::units::UnitError> = docker_commands::units::ratio(a0); } };
use docker_commands::units::rate as _;
const _: () = { fn f(a0: &str) { let _: std::result::Result<sim_core::kernel::time::SimDuration, docker_commands::units::UnitError> = docker_commands::units::rate(a0); } };
use docker_commands::CommandError as _;
const _: () = { fn f(v: &docker_commands::CommandError) { let docker_commands::CommandError { problem: f0, part: f1, help: f2, .. } = v; let _: &docker_commands::CommandProblem = f0; let _: &String = f1; let _: &String = f2; } };
const _: () = { fn f(a0: &str) { let _: docker_commands::CommandError = <docker_commands::CommandError>::usage(a0); } };
const _: () = { fn f(a0: docker_commands::CommandError, a1: &str) { let _: docker_commands::CommandError = <docker_commands::CommandError>::with_help(a0, a1); } };
implements!(docker_commands::CommandError: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + std::fmt::Display + std::error::Error + From<stacks::limits::Exceeded>);
use docker_commands::CommandProblem as _;
const _: () = { fn f(v: &docker_commands::CommandProblem) { match v {
    docker_commands::CommandProblem::Empty {  } => {  }
    docker_commands::CommandProblem::UnclosedQuote {  } => {  }
    docker_commands::CommandProblem::Shell { 0: f0 } => { let _: &char = f0; }
    docker_commands::CommandProblem::UnknownCommand { 0: f0 } => { let _: &String = f0; }
    docker_commands::CommandProblem::UnsupportedCommand { 0: f0 } => { let _: &String = f0; }
    docker_commands::CommandProblem::UnknownFlag { 0: f0 } => { let _: &String = f0; }
    docker_commands::CommandProblem::UnsupportedFlag { 0: f0 } => { let _: &String = f0; }
    docker_commands::CommandProblem::BadValue { flag: f0, value: f1, reason: f2 } => { let _: &String = f0; let _: &String = f1; let _: &String = f2; }
    docker_commands::CommandProblem::Usage { 0: f0 } => { let _: &String = f0; }
    docker_commands::CommandProblem::StackFile { 0: f0 } => { let _: &String = f0; }
} } };
implements!(docker_commands::CommandProblem: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + std::fmt::Display);
use docker_commands::FindHost as _;
const _: () = { fn f<'a>(v: &docker_commands::FindHost<'a>) { let _: &(&'a dyn Fn(&str) -> Option<sim_core::model::ids::HostId>) = v; } };
use docker_commands::PastedCommand as _;
const _: () = { fn f(v: &docker_commands::PastedCommand) { let docker_commands::PastedCommand { line: f0, row: f1, host_names: f2, .. } = v; let _: &String = f0; let _: &usize = f1; let _: &Vec<String> = f2; } };
implements!(docker_commands::PastedCommand: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + std::fmt::Debug + Default + PartialEq + Eq);
use docker_commands::PastedText as _;
const _: () = { fn f(v: &docker_commands::PastedText) { let docker_commands::PastedText { commands: f0, remarks: f1, .. } = v; let _: &Vec<docker_commands::PastedCommand> = f0; let _: &Vec<String> = f1; } };
const _: () = { fn f(a0: &str, a1: bool) { let _: docker_commands::PastedText = <docker_commands::PastedText>::read(a0, a1); } };
const _: () = { fn f(a0: &docker_commands::PastedText, a1: &docker_commands::PastedCommand) { let _: Option<&'static str> = <docker_commands::PastedText>::hint_at_output(a0, a1); } };
implements!(docker_commands::PastedText: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + std::fmt::Debug + Default + PartialEq + Eq);
use docker_commands::Surroundings as _;
const _: () = { fn f<'a>(a0: docker_commands::FindHost<'a>, a1: &'a stacks::Client<'a>, a2: Option<&'a str>, a3: &'a std::cell::Cell<bool>) { let _: docker_commands::Surroundings<'a> = <docker_commands::Surroundings<'a>>::new(a0, a1, a2, a3); } };
const _: () = { trait Has<'x, 'a>: Unpin {} impl<'x, 'a> Has<'x, 'a> for docker_commands::Surroundings<'a> {} };
use docker_commands::check_shell as _;
const _: () = { fn f(a0: &str) { let _: std::result::Result<(), docker_commands::CommandError> = docker_commands::check_shell(a0); } };
use docker_commands::deploy_of_objects as _;
const _: () = { fn f(a0: &str, a1: &stacks::Stack, a2: stacks::Objects) { let _: std::result::Result<sim_core::model::command::StackDeploy, stacks::DetailedError> = docker_commands::deploy_of_objects(a0, a1, a2); } };
use docker_commands::ignored_flags as _;
const _: () = { fn f(a0: &str) { let _: Vec<String> = docker_commands::ignored_flags(a0); } };
use docker_commands::no_command as _;
const _: () = { fn f() { let _: docker_commands::CommandError = docker_commands::no_command(); } };
use docker_commands::nth_node as _;
const _: () = { fn f(a0: &str) { let _: Option<sim_core::model::command::NodeReference> = docker_commands::nth_node(a0); } };
use docker_commands::parse_simulated as _;
const _: () = { fn f(a0: &str, a1: &docker_commands::Surroundings<'_>) { let _: std::result::Result<sim_core::model::command::DockerCommand, docker_commands::CommandError> = docker_commands::parse_simulated(a0, a1); } };
use docker_commands::stack_deploy as _;
const _: () = { fn f(a0: &str, a1: &[stacks::StackFile], a2: &stacks::Client<'_>) { let _: std::result::Result<sim_core::model::command::StackDeploy, stacks::StackError> = docker_commands::stack_deploy(a0, a1, a2); } };
use docker_commands::typed_key as _;
const _: () = { fn f(a0: &str) { let _: sim_core::model::command::UnlockKey = docker_commands::typed_key(a0); } };
use docker_commands::ParsedCommand as _;
const _: () = { fn f(v: &docker_commands::ParsedCommand) { let docker_commands::ParsedCommand { command: f0, extended: f1, .. } = v; let _: &sim_core::model::command::DockerCommand = f0; let _: &Option<sim_core::model::command::ExtendedCommand> = f1; } };
implements!(docker_commands::ParsedCommand: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + From<sim_core::model::command::DockerCommand> + From<sim_core::model::command::ExtendedCommand>);
use docker_commands::parse_extended as _;
const _: () = { fn f(a0: &str, a1: &docker_commands::Surroundings<'_>) { let _: std::result::Result<docker_commands::ParsedCommand, docker_commands::CommandError> = docker_commands::parse_extended(a0, a1); } };
use docker_commands::address_pool as _;
const _: () = { fn f(a0: &str) { let _: Option<sim_core::model::network::Subnet> = docker_commands::address_pool(a0); } };
use docker_commands::init_networking as _;
const _: () = { fn f(a0: &str, a1: &sim_core::model::command::DockerCommand) { let _: Option<sim_core::model::setup::SwarmNetworking> = docker_commands::init_networking(a0, a1); } };
use docker_commands::command_words as _;
const _: () = { fn f(a0: &[String]) { let _: String = docker_commands::command_words(a0); } };
use docker_commands::host_names_of_first_line as _;
const _: () = { fn f(a0: &str) { let _: Vec<String> = docker_commands::host_names_of_first_line(a0); } };
use docker_commands::next_words as _;
const _: () = { fn f(a0: &[String]) { let _: Vec<String> = docker_commands::next_words(a0); } };
use docker_commands::split_prompt as _;
const _: () = { fn f<'a>(a0: &'a str, a1: &dyn Fn(&str) -> bool) { let _: Option<(Vec<String>, &'a str)> = docker_commands::split_prompt(a0, a1); } };
use docker_commands::straightened as _;
const _: () = { fn f(a0: &str) { let _: String = docker_commands::straightened(a0); } };
use docker_commands::usage as _;
const _: () = { fn f(a0: &[String]) { let _: String = docker_commands::usage(a0); } };
use docker_commands::ReplicaCount as _;
const _: () = { fn f(a0: usize) { let _: docker_commands::ReplicaCount = <docker_commands::ReplicaCount>::new(a0); } };
const _: () = { fn f<'a>(a0: usize, a1: impl IntoIterator<Item = &'a sim_core::model::spec::ServiceSpec>) { let _: docker_commands::ReplicaCount = <docker_commands::ReplicaCount>::with_services(a0, a1); } };
const _: () = { fn f(a0: &mut docker_commands::ReplicaCount, a1: &sim_core::model::spec::ServiceSpec) { let _: std::result::Result<(), stacks::limits::Exceeded> = <docker_commands::ReplicaCount>::insert(a0, a1); } };
const _: () = { fn f(a0: &mut docker_commands::ReplicaCount, a1: &sim_core::model::command::DockerCommand) { let _: std::result::Result<(), stacks::limits::Exceeded> = <docker_commands::ReplicaCount>::apply(a0, a1); } };
implements!(docker_commands::ReplicaCount: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
