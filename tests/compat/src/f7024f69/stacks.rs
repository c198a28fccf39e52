//! The public items that this release adds to `stacks`. Written by `pin_api.py`; never change it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)] struct Own;
const _: () = { fn f(v: &stacks::api::NetworkSpec) { let stacks::api::NetworkSpec { name: f0, driver: f1, options: f2, labels: f3, ipam: f4, internal: f5, attachable: f6 } = v; let _: &String = f0; let _: &String = f1; let _: &docker_api::Pairs = f2; let _: &docker_api::Pairs = f3; let _: &Option<stacks::api::Ipam> = f4; let _: &bool = f5; let _: &bool = f6; } };
implements!(docker_api::NetworkSpec: From<stacks::api::NetworkSpec>);
implements!(stacks::api::NetworkSpec: From<docker_api::NetworkSpec>);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> {} impl<'x, 'de> Has<'x, 'de> for stacks::api::NetworkSpec {} };
implements!(docker_api::Ipam: From<stacks::api::Ipam>);
implements!(stacks::api::Ipam: From<docker_api::Ipam>);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> {} impl<'x, 'de> Has<'x, 'de> for stacks::api::Ipam {} };
implements!(docker_api::IpamPool: From<stacks::api::IpamPool>);
implements!(stacks::api::IpamPool: From<docker_api::IpamPool>);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> {} impl<'x, 'de> Has<'x, 'de> for stacks::api::IpamPool {} };
const _: () = { fn f(v: &stacks::api::ServiceSpec) { let stacks::api::ServiceSpec { name: f0, labels: f1, task_template: f2, mode: f3, update_config: f4, rollback_config: f5, endpoint_spec: f6 } = v; let _: &String = f0; let _: &docker_api::Pairs = f1; let _: &stacks::api::TaskSpec = f2; let _: &docker_api::ServiceMode = f3; let _: &Option<docker_api::UpdateConfig> = f4; let _: &Option<docker_api::UpdateConfig> = f5; let _: &stacks::api::EndpointSpec = f6; } };
implements!(docker_api::ServiceSpec: From<stacks::api::ServiceSpec>);
implements!(stacks::api::ServiceSpec: From<docker_api::ServiceSpec>);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> {} impl<'x, 'de> Has<'x, 'de> for stacks::api::ServiceSpec {} };
const _: () = { fn f(v: &stacks::api::TaskSpec) { let stacks::api::TaskSpec { container_spec: f0, resources: f1, restart_policy: f2, placement: f3, networks: f4, log_driver: f5, force_update: f6 } = v; let _: &stacks::api::ContainerSpec = f0; let _: &stacks::api::ResourceRequirements = f1; let _: &Option<docker_api::RestartPolicy> = f2; let _: &docker_api::Placement = f3; let _: &Vec<docker_api::NetworkAttachment> = f4; let _: &Option<docker_api::Driver> = f5; let _: &u64 = f6; } };
implements!(docker_api::TaskSpec: From<stacks::api::TaskSpec>);
implements!(stacks::api::TaskSpec: From<docker_api::TaskSpec>);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> {} impl<'x, 'de> Has<'x, 'de> for stacks::api::TaskSpec {} };
const _: () = { fn f(v: &stacks::api::ContainerSpec) { let stacks::api::ContainerSpec { image: f0, labels: f1, command: f2, args: f3, hostname: f4, env: f5, dir: f6, user: f7, privileges: f8, init: f9, stop_signal: f10, tty: f11, open_stdin: f12, read_only: f13, mounts: f14, stop_grace_period: f15, healthcheck: f16, hosts: f17, dns_config: f18, secrets: f19, configs: f20, isolation: f21, sysctls: f22, capability_add: f23, capability_drop: f24, ulimits: f25 } = v; let _: &String = f0; let _: &docker_api::Pairs = f1; let _: &Vec<String> = f2; let _: &Vec<String> = f3; let _: &String = f4; let _: &Vec<String> = f5; let _: &String = f6; let _: &String = f7; let _: &stacks::api::Privileges = f8; let _: &Option<bool> = f9; let _: &String = f10; let _: &bool = f11; let _: &bool = f12; let _: &bool = f13; let _: &Vec<stacks::api::Mount> = f14; let _: &Option<docker_api::Nanoseconds> = f15; let _: &Option<docker_api::Healthcheck> = f16; let _: &Vec<String> = f17; let _: &docker_api::DnsConfig = f18; let _: &Vec<docker_api::SecretReference> = f19; let _: &Vec<docker_api::ConfigReference> = f20; let _: &String = f21; let _: &docker_api::Pairs = f22; let _: &Vec<String> = f23; let _: &Vec<String> = f24; let _: &Vec<docker_api::Ulimit> = f25; } };
implements!(docker_api::ContainerSpec: From<stacks::api::ContainerSpec>);
implements!(stacks::api::ContainerSpec: From<docker_api::ContainerSpec>);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> {} impl<'x, 'de> Has<'x, 'de> for stacks::api::ContainerSpec {} };
const _: () = { fn f(v: &stacks::api::Privileges) { let stacks::api::Privileges { credential_spec: f0, selinux_context: f1, no_new_privileges: f2 } = v; let _: &Option<docker_api::CredentialSpec> = f0; let _: &Option<docker_api::SelinuxContext> = f1; let _: &bool = f2; } };
implements!(docker_api::Privileges: From<stacks::api::Privileges>);
implements!(stacks::api::Privileges: From<docker_api::Privileges>);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> {} impl<'x, 'de> Has<'x, 'de> for stacks::api::Privileges {} };
const _: () = { fn f(v: &stacks::api::Mount) { let stacks::api::Mount { r#type: f0, source: f1, target: f2, read_only: f3, consistency: f4, bind_options: f5, volume_options: f6, tmpfs_options: f7, cluster_options: f8 } = v; let _: &String = f0; let _: &String = f1; let _: &String = f2; let _: &bool = f3; let _: &String = f4; let _: &Option<stacks::api::BindOptions> = f5; let _: &Option<stacks::api::VolumeOptions> = f6; let _: &Option<stacks::api::TmpfsOptions> = f7; let _: &Option<docker_api::ClusterOptions> = f8; } };
implements!(docker_api::Mount: From<stacks::api::Mount>);
implements!(stacks::api::Mount: From<docker_api::Mount>);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> {} impl<'x, 'de> Has<'x, 'de> for stacks::api::Mount {} };
implements!(docker_api::BindOptions: From<stacks::api::BindOptions>);
implements!(stacks::api::BindOptions: From<docker_api::BindOptions>);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> {} impl<'x, 'de> Has<'x, 'de> for stacks::api::BindOptions {} };
const _: () = { fn f(v: &stacks::api::VolumeOptions) { let stacks::api::VolumeOptions { no_copy: f0, labels: f1, subpath: f2, driver_config: f3 } = v; let _: &bool = f0; let _: &docker_api::Pairs = f1; let _: &String = f2; let _: &Option<docker_api::Driver> = f3; } };
implements!(docker_api::VolumeOptions: From<stacks::api::VolumeOptions>);
implements!(stacks::api::VolumeOptions: From<docker_api::VolumeOptions>);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> {} impl<'x, 'de> Has<'x, 'de> for stacks::api::VolumeOptions {} };
implements!(docker_api::TmpfsOptions: From<stacks::api::TmpfsOptions>);
implements!(stacks::api::TmpfsOptions: From<docker_api::TmpfsOptions>);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> {} impl<'x, 'de> Has<'x, 'de> for stacks::api::TmpfsOptions {} };
implements!(docker_api::ResourceRequirements: From<stacks::api::ResourceRequirements>);
implements!(stacks::api::ResourceRequirements: From<docker_api::ResourceRequirements>);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> {} impl<'x, 'de> Has<'x, 'de> for stacks::api::ResourceRequirements {} };
implements!(docker_api::Resources: From<stacks::api::Resources>);
implements!(stacks::api::Resources: From<docker_api::Resources>);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> {} impl<'x, 'de> Has<'x, 'de> for stacks::api::Resources {} };
const _: () = { fn f(v: &stacks::api::GenericResource) { let stacks::api::GenericResource { discrete_resource_spec: f0 } = v; let _: &Option<docker_api::DiscreteResource> = f0; } };
implements!(docker_api::GenericResource: From<stacks::api::GenericResource>);
implements!(stacks::api::GenericResource: From<docker_api::GenericResource>);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> {} impl<'x, 'de> Has<'x, 'de> for stacks::api::GenericResource {} };
implements!(docker_api::EndpointSpec: From<stacks::api::EndpointSpec>);
implements!(stacks::api::EndpointSpec: From<docker_api::EndpointSpec>);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> {} impl<'x, 'de> Has<'x, 'de> for stacks::api::EndpointSpec {} };
implements!(docker_api::PortConfig: From<stacks::api::PortConfig>);
implements!(stacks::api::PortConfig: From<docker_api::PortConfig>);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> {} impl<'x, 'de> Has<'x, 'de> for stacks::api::PortConfig {} };
use stacks::limits as _;
use stacks::limits::Limit as _;
const _: () = { fn f(v: &stacks::limits::Limit) { let stacks::limits::Limit { what: f0, max: f1, help: f2, .. } = v; let _: &&'static str = f0; let _: &u64 = f1; let _: &&'static str = f2; } };
const _: () = { fn f(a0: &'static stacks::limits::Limit, a1: u64) { let _: std::result::Result<u64, stacks::limits::Exceeded> = <stacks::limits::Limit>::check(a0, a1); } };
const _: () = { fn f(a0: &'static stacks::limits::Limit) { let _: stacks::limits::Exceeded = <stacks::limits::Limit>::exceeded(a0); } };
const _: () = { fn f(a0: &'static stacks::limits::Limit, a1: impl std::io::Read) { let _: std::io::Result<Vec<u8>> = <stacks::limits::Limit>::read(a0, a1); } };
const _: () = { fn f(a0: &stacks::limits::Limit) { let _: String = <stacks::limits::Limit>::max_text(a0); } };
implements!(stacks::limits::Limit: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + std::fmt::Debug + PartialEq + Eq);
use stacks::limits::SCENARIO_FILE as _;
const _: () = { fn f() { let _: stacks::limits::Limit = stacks::limits::SCENARIO_FILE; } };
use stacks::limits::STACK_FILE as _;
const _: () = { fn f() { let _: stacks::limits::Limit = stacks::limits::STACK_FILE; } };
use stacks::limits::REFERENCED_FILES as _;
const _: () = { fn f() { let _: stacks::limits::Limit = stacks::limits::REFERENCED_FILES; } };
use stacks::limits::DUMP_FILES as _;
const _: () = { fn f() { let _: stacks::limits::Limit = stacks::limits::DUMP_FILES; } };
use stacks::limits::SWEEP_FILE as _;
const _: () = { fn f() { let _: stacks::limits::Limit = stacks::limits::SWEEP_FILE; } };
use stacks::limits::SWEEP_RESULTS as _;
const _: () = { fn f() { let _: stacks::limits::Limit = stacks::limits::SWEEP_RESULTS; } };
use stacks::limits::TEXT_FILE as _;
const _: () = { fn f() { let _: stacks::limits::Limit = stacks::limits::TEXT_FILE; } };
use stacks::limits::API_REQUEST as _;
const _: () = { fn f() { let _: stacks::limits::Limit = stacks::limits::API_REQUEST; } };
use stacks::limits::YAML_DEPTH as _;
const _: () = { fn f() { let _: stacks::limits::Limit = stacks::limits::YAML_DEPTH; } };
use stacks::limits::YAML_VALUES as _;
const _: () = { fn f() { let _: stacks::limits::Limit = stacks::limits::YAML_VALUES; } };
use stacks::limits::ALIASED_VALUES as _;
const _: () = { fn f() { let _: stacks::limits::Limit = stacks::limits::ALIASED_VALUES; } };
use stacks::limits::EXPANDED_TEXT as _;
const _: () = { fn f() { let _: stacks::limits::Limit = stacks::limits::EXPANDED_TEXT; } };
use stacks::limits::PARAMETER_DEPTH as _;
const _: () = { fn f() { let _: stacks::limits::Limit = stacks::limits::PARAMETER_DEPTH; } };
use stacks::limits::PARAMETER_LENGTH as _;
const _: () = { fn f() { let _: stacks::limits::Limit = stacks::limits::PARAMETER_LENGTH; } };
use stacks::limits::TEMPLATE_DEPTH as _;
const _: () = { fn f() { let _: stacks::limits::Limit = stacks::limits::TEMPLATE_DEPTH; } };
use stacks::limits::SHELL_STATEMENT as _;
const _: () = { fn f() { let _: stacks::limits::Limit = stacks::limits::SHELL_STATEMENT; } };
use stacks::limits::SHELL_DEPTH as _;
const _: () = { fn f() { let _: stacks::limits::Limit = stacks::limits::SHELL_DEPTH; } };
use stacks::limits::SHELL_COMMANDS as _;
const _: () = { fn f() { let _: stacks::limits::Limit = stacks::limits::SHELL_COMMANDS; } };
use stacks::limits::SHELL_TEXT as _;
const _: () = { fn f() { let _: stacks::limits::Limit = stacks::limits::SHELL_TEXT; } };
use stacks::limits::SHELL_SESSION as _;
const _: () = { fn f() { let _: stacks::limits::Limit = stacks::limits::SHELL_SESSION; } };
use stacks::limits::SHELL_MEMORY as _;
const _: () = { fn f() { let _: stacks::limits::Limit = stacks::limits::SHELL_MEMORY; } };
use stacks::limits::SHELL_HOURS as _;
const _: () = { fn f() { let _: stacks::limits::Limit = stacks::limits::SHELL_HOURS; } };
use stacks::limits::ADDED_HOSTS as _;
const _: () = { fn f() { let _: stacks::limits::Limit = stacks::limits::ADDED_HOSTS; } };
use stacks::limits::HOSTS as _;
const _: () = { fn f() { let _: stacks::limits::Limit = stacks::limits::HOSTS; } };
use stacks::limits::MANAGERS as _;
const _: () = { fn f() { let _: stacks::limits::Limit = stacks::limits::MANAGERS; } };
use stacks::limits::ADDRESS_POOLS as _;
const _: () = { fn f() { let _: stacks::limits::Limit = stacks::limits::ADDRESS_POOLS; } };
use stacks::limits::REPLICAS as _;
const _: () = { fn f() { let _: stacks::limits::Limit = stacks::limits::REPLICAS; } };
use stacks::limits::TASKS as _;
const _: () = { fn f() { let _: stacks::limits::Limit = stacks::limits::TASKS; } };
use stacks::limits::FAULTS as _;
const _: () = { fn f() { let _: stacks::limits::Limit = stacks::limits::FAULTS; } };
use stacks::limits::TRAFFIC_SOURCES as _;
const _: () = { fn f() { let _: stacks::limits::Limit = stacks::limits::TRAFFIC_SOURCES; } };
use stacks::limits::CLIENTS as _;
const _: () = { fn f() { let _: stacks::limits::Limit = stacks::limits::CLIENTS; } };
use stacks::limits::ALL_CLIENTS as _;
const _: () = { fn f() { let _: stacks::limits::Limit = stacks::limits::ALL_CLIENTS; } };
use stacks::limits::REQUESTS_PER_SECOND as _;
const _: () = { fn f() { let _: stacks::limits::Limit = stacks::limits::REQUESTS_PER_SECOND; } };
use stacks::limits::REQUESTS as _;
const _: () = { fn f() { let _: stacks::limits::Limit = stacks::limits::REQUESTS; } };
use stacks::limits::DATA_FOLDERS as _;
const _: () = { fn f() { let _: stacks::limits::Limit = stacks::limits::DATA_FOLDERS; } };
use stacks::limits::RETRIES as _;
const _: () = { fn f() { let _: stacks::limits::Limit = stacks::limits::RETRIES; } };
use stacks::limits::NEEDS as _;
const _: () = { fn f() { let _: stacks::limits::Limit = stacks::limits::NEEDS; } };
use stacks::limits::PROGRAM_MEMORY as _;
const _: () = { fn f() { let _: stacks::limits::Limit = stacks::limits::PROGRAM_MEMORY; } };
use stacks::limits::CHECKED_DAYS as _;
const _: () = { fn f() { let _: stacks::limits::Limit = stacks::limits::CHECKED_DAYS; } };
use stacks::limits::RUNS as _;
const _: () = { fn f() { let _: stacks::limits::Limit = stacks::limits::RUNS; } };
use stacks::limits::SWEEP_RUNS as _;
const _: () = { fn f() { let _: stacks::limits::Limit = stacks::limits::SWEEP_RUNS; } };
use stacks::limits::COMBINATIONS as _;
const _: () = { fn f() { let _: stacks::limits::Limit = stacks::limits::COMBINATIONS; } };
use stacks::limits::RANGE_VALUES as _;
const _: () = { fn f() { let _: stacks::limits::Limit = stacks::limits::RANGE_VALUES; } };
use stacks::limits::MISSION_PARTS as _;
const _: () = { fn f() { let _: stacks::limits::Limit = stacks::limits::MISSION_PARTS; } };
use stacks::limits::SOLUTION_FILE as _;
const _: () = { fn f() { let _: stacks::limits::Limit = stacks::limits::SOLUTION_FILE; } };
use stacks::limits::SOLUTION_SECONDS as _;
const _: () = { fn f() { let _: stacks::limits::Limit = stacks::limits::SOLUTION_SECONDS; } };
use stacks::limits::SOLUTIONS as _;
const _: () = { fn f() { let _: stacks::limits::Limit = stacks::limits::SOLUTIONS; } };
use stacks::limits::JOBS as _;
const _: () = { fn f() { let _: stacks::limits::Limit = stacks::limits::JOBS; } };
use stacks::limits::ALL as _;
const _: () = { fn f() { let _: &[stacks::limits::Limit] = stacks::limits::ALL; } };
use stacks::limits::Budget as _;
const _: () = { fn f(a0: &'static stacks::limits::Limit) { let _: stacks::limits::Budget = <stacks::limits::Budget>::new(a0); } };
const _: () = { fn f(a0: &mut stacks::limits::Budget, a1: usize) { let _: std::result::Result<(), stacks::limits::Exceeded> = <stacks::limits::Budget>::spend(a0, a1); } };
const _: () = { fn f(a0: &stacks::limits::Budget) { let _: bool = <stacks::limits::Budget>::is_exceeded(a0); } };
implements!(stacks::limits::Budget: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug);
use stacks::limits::Exceeded as _;
const _: () = { fn f(v: &stacks::limits::Exceeded) { let stacks::limits::Exceeded { limit: f0, .. } = v; let _: &&'static stacks::limits::Limit = f0; } };
const _: () = { fn f(a0: &std::io::Error) { let _: Option<stacks::limits::Exceeded> = <stacks::limits::Exceeded>::cause_of(a0); } };
const _: () = { fn f(a0: stacks::limits::Exceeded) { let _: &'static str = <stacks::limits::Exceeded>::help(a0); } };
implements!(stacks::limits::Exceeded: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + std::fmt::Display + std::error::Error);
use stacks::syntax as _;
use stacks::syntax::Written as _;
const _: () = { fn f(v: &stacks::syntax::Written) { let stacks::syntax::Written { head: f0, form: f1, .. } = v; let _: &std::ops::Range<usize> = f0; let _: &stacks::syntax::Form = f1; } };
implements!(stacks::syntax::Written: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
use stacks::syntax::Form as _;
const _: () = { fn f(v: &stacks::syntax::Form) { match v {
    stacks::syntax::Form::Scalar { text: f0, is_plain: f1 } => { let _: &String = f0; let _: &bool = f1; }
    stacks::syntax::Form::Alias { 0: f0 } => { let _: &usize = f0; }
    stacks::syntax::Form::List { 0: f0 } => { let _: &Vec<usize> = f0; }
    stacks::syntax::Form::Map { 0: f0 } => { let _: &Vec<(usize, usize)> = f0; } _ => {}
} } };
implements!(stacks::syntax::Form: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
use stacks::syntax::parse as _;
const _: () = { fn f(a0: &str) { let _: Option<Vec<stacks::syntax::Written>> = stacks::syntax::parse(a0); } };
use stacks::syntax::version_needed as _;
const _: () = { fn f(a0: &str, a1: &[&str]) { let _: Option<String> = stacks::syntax::version_needed(a0, a1); } };
use stacks::units as _;
use stacks::units::ParseError as _;
const _: () = { fn f(v: &stacks::units::ParseError) { let stacks::units::ParseError { kind: f0, .. } = v; let _: &stacks::units::ParseErrorKind = f0; } };
implements!(stacks::units::ParseError: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + std::fmt::Display + std::error::Error);
use stacks::units::ParseErrorKind as _;
const _: () = { fn f(v: &stacks::units::ParseErrorKind) { match v {
    stacks::units::ParseErrorKind::Syntax {  } => {  }
    stacks::units::ParseErrorKind::MissingUnit {  } => {  }
    stacks::units::ParseErrorKind::UnknownUnit { 0: f0 } => { let _: &String = f0; }
    stacks::units::ParseErrorKind::Negative {  } => {  }
    stacks::units::ParseErrorKind::Overflow {  } => {  }
    stacks::units::ParseErrorKind::TooPrecise {  } => {  } _ => {}
} } };
implements!(stacks::units::ParseErrorKind: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use stacks::units::duration as _;
const _: () = { fn f(a0: &str) { let _: std::result::Result<docker_api::Nanoseconds, stacks::units::ParseError> = stacks::units::duration(a0); } };
use stacks::units::size as _;
const _: () = { fn f(a0: &str) { let _: std::result::Result<i64, stacks::units::ParseError> = stacks::units::size(a0); } };
use stacks::units::cpus as _;
const _: () = { fn f(a0: &str) { let _: std::result::Result<i64, stacks::units::ParseError> = stacks::units::cpus(a0); } };
const _: () = { fn f<R>(a0: &stacks::Client<'_>, a1: impl FnOnce(&stacks::Client<'_>) -> R) { let _: R = <stacks::Client<'_>>::with_file_budget(a0, a1); } };
const _: () = { fn f(v: &stacks::Existing) { let stacks::Existing { networks: f0, secrets: f1, configs: f2, services: f3 } = v; let _: &Vec<stacks::ExistingNetwork> = f0; let _: &Vec<stacks::ExistingObject<docker_api::SecretSpec>> = f1; let _: &Vec<stacks::ExistingObject<docker_api::ConfigSpec>> = f2; let _: &Vec<stacks::ExistingObject<stacks::api::ServiceSpec>> = f3; } };
const _: () = { fn f(v: &stacks::ExistingNetwork) { let stacks::ExistingNetwork { id: f0, name: f1, scope: f2, labels: f3 } = v; let _: &String = f0; let _: &String = f1; let _: &String = f2; let _: &docker_api::Pairs = f3; } };
const _: () = { fn f<T: Default>(v: &stacks::ExistingObject<T>) { let stacks::ExistingObject { id: f0, version: f1, spec: f2 } = v; let _: &String = f0; let _: &docker_api::Version = f1; let _: &T = f2; } };
const _: () = { fn f(v: &stacks::Request) { match v {
    stacks::Request::CreateNetwork { 0: f0 } => { let _: &stacks::api::NetworkSpec = f0; }
    stacks::Request::CreateSecret { 0: f0 } => { let _: &docker_api::SecretSpec = f0; }
    stacks::Request::UpdateSecret { 0: f0, 1: f1, 2: f2 } => { let _: &String = f0; let _: &docker_api::Version = f1; let _: &docker_api::SecretSpec = f2; }
    stacks::Request::CreateConfig { 0: f0 } => { let _: &docker_api::ConfigSpec = f0; }
    stacks::Request::UpdateConfig { 0: f0, 1: f1, 2: f2 } => { let _: &String = f0; let _: &docker_api::Version = f1; let _: &docker_api::ConfigSpec = f2; }
    stacks::Request::CreateService { 0: f0 } => { let _: &Box<stacks::api::ServiceSpec> = f0; }
    stacks::Request::UpdateService { 0: f0, 1: f1, 2: f2 } => { let _: &String = f0; let _: &docker_api::Version = f1; let _: &Box<stacks::api::ServiceSpec> = f2; }
    stacks::Request::RemoveService { 0: f0 } => { let _: &String = f0; }
    stacks::Request::RemoveSecret { 0: f0 } => { let _: &String = f0; }
    stacks::Request::RemoveConfig { 0: f0 } => { let _: &String = f0; }
    stacks::Request::RemoveNetwork { 0: f0 } => { let _: &String = f0; }
} } };
use stacks::DetailedError as _;
const _: () = { fn f(v: &stacks::DetailedError) { let stacks::DetailedError { error: f0, detail: f1, .. } = v; let _: &stacks::StackError = f0; let _: &Option<stacks::ErrorDetail> = f1; } };
implements!(stacks::DetailedError: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + From<stacks::StackError>);
implements!(stacks::StackError: From<stacks::DetailedError>);
use stacks::ErrorDetail as _;
const _: () = { fn f(v: &stacks::ErrorDetail) { match v {
    stacks::ErrorDetail::Limit { 0: f0 } => { let _: &stacks::limits::Exceeded = f0; }
    stacks::ErrorDetail::Quotation { 0: f0 } => { let _: &String = f0; } _ => {}
} } };
implements!(stacks::ErrorDetail: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
const _: () = { fn f(a0: stacks::StackError, a1: stacks::ErrorDetail) { let _: stacks::DetailedError = <stacks::StackError>::with(a0, a1); } };
use stacks::BoundPort as _;
const _: () = { fn f(v: &stacks::BoundPort) { let stacks::BoundPort { address: f0, published: f1, target: f2, .. } = v; let _: &String = f0; let _: &u32 = f1; let _: &u32 = f2; } };
implements!(stacks::BoundPort: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use stacks::IgnoredNetworking as _;
const _: () = { fn f(v: &stacks::IgnoredNetworking) { let stacks::IgnoredNetworking { bound_ports: f0, network_mode: f1, container_name: f2, links: f3, expose: f4, .. } = v; let _: &Vec<stacks::BoundPort> = f0; let _: &String = f1; let _: &String = f2; let _: &Vec<String> = f3; let _: &Vec<String> = f4; } };
implements!(stacks::IgnoredNetworking: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
const _: () = { fn f(v: &stacks::Objects) { let stacks::Objects { networks: f0, external_networks: f1, secrets: f2, configs: f3, services: f4 } = v; let _: &Vec<stacks::api::NetworkSpec> = f0; let _: &Vec<String> = f1; let _: &Vec<docker_api::SecretSpec> = f2; let _: &Vec<docker_api::ConfigSpec> = f3; let _: &Vec<stacks::api::ServiceSpec> = f4; } };
const _: () = { fn f(a0: &stacks::Stack, a1: &str) { let _: Option<stacks::IgnoredNetworking> = <stacks::Stack>::ignored_networking(a0, a1); } };
const _: () = { fn f(a0: &[stacks::StackFile], a1: &stacks::Client<'_>, a2: Option<&dyn stacks::StandIns>) { let _: std::result::Result<stacks::Stack, stacks::DetailedError> = <stacks::Stack>::read_with(a0, a1, a2); } };
const _: () = { fn f(a0: &stacks::Stack) { let _: Vec<(String, String)> = <stacks::Stack>::ignored_keys(a0); } };
const _: () = { fn f(a0: &stacks::Stack, a1: &[&str]) { let _: Vec<String> = <stacks::Stack>::words(a0, a1); } };
const _: () = { fn f(a0: &stacks::Stack) { let _: bool = <stacks::Stack>::allows_extensions_in_services(a0); } };
const _: () = { fn f(a0: &stacks::Stack, a1: &[&str], a2: String, a3: &str) { let _: stacks::StackError = <stacks::Stack>::error_at(a0, a1, a2, a3); } };
const _: () = { fn f(a0: &stacks::Stack, a1: &[String]) { let _: Option<stacks::Location> = <stacks::Stack>::location(a0, a1); } };
use stacks::Place as _;
const _: () = { fn f<'a>(v: &stacks::Place<'a>) { let stacks::Place { keys: f0, kind: f1, .. } = v; let _: &&'a [String] = f0; let _: &Option<&'a str> = f1; } };
const _: () = { fn f(a0: &stacks::Place<'_>, a1: &str) { let _: _ = <stacks::Place<'_>>::declared(a0, a1); } };
const _: () = { trait Has<'x, 'a>: Send {} impl<'x, 'a> Has<'x, 'a> for stacks::Place<'a> {} };
const _: () = { trait Has<'x, 'a>: Sync {} impl<'x, 'a> Has<'x, 'a> for stacks::Place<'a> {} };
const _: () = { trait Has<'x, 'a>: Unpin {} impl<'x, 'a> Has<'x, 'a> for stacks::Place<'a> {} };
const _: () = { trait Has<'x, 'a>: std::panic::UnwindSafe {} impl<'x, 'a> Has<'x, 'a> for stacks::Place<'a> {} };
const _: () = { trait Has<'x, 'a>: std::panic::RefUnwindSafe {} impl<'x, 'a> Has<'x, 'a> for stacks::Place<'a> {} };
use stacks::StandIns as _;
impl stacks::StandIns for Own {
    fn variable(self: &Self, _: &str, _: &str) -> String { loop {} }
    fn fit(self: &Self, _: &stacks::Place<'_>, _: &str) -> Option<String> { loop {} }
}
use stacks::Timestamp as _;
const _: () = { fn f(a0: &str) { let _: Option<stacks::Timestamp> = <stacks::Timestamp>::parse_flag(a0); } };
const _: () = { fn f(a0: stacks::Timestamp) { let _: i128 = <stacks::Timestamp>::unix_nanos(a0); } };
implements!(stacks::Timestamp: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + std::fmt::Display);
