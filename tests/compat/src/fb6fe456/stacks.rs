//! Every public item of `stacks`. Written by `pin_api.py`; never change it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)] struct Own;
use stacks::api as _;
use stacks::api::Pairs as _;
const _: () = { fn f(v: &stacks::api::Pairs) { let _: &(std::collections::BTreeMap<String, String>) = v; } };
use stacks::api::NetworkSpec as _;
const _: () = { fn f(v: &stacks::api::NetworkSpec) { let stacks::api::NetworkSpec { name: f0, driver: f1, options: f2, labels: f3, ipam: f4, internal: f5, attachable: f6 } = v; let _: &String = f0; let _: &String = f1; let _: &stacks::api::Pairs = f2; let _: &stacks::api::Pairs = f3; let _: &Option<stacks::api::Ipam> = f4; let _: &bool = f5; let _: &bool = f6; } };
implements!(stacks::api::NetworkSpec: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + serde::Serialize);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> where stacks::api::NetworkSpec: Default {} impl<'x, 'de> Has<'x, 'de> for stacks::api::NetworkSpec where stacks::api::NetworkSpec: Default {} };
use stacks::api::Ipam as _;
const _: () = { fn f(v: &stacks::api::Ipam) { let stacks::api::Ipam { driver: f0, config: f1 } = v; let _: &String = f0; let _: &Vec<stacks::api::IpamPool> = f1; } };
implements!(stacks::api::Ipam: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + serde::Serialize);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> where stacks::api::Ipam: Default {} impl<'x, 'de> Has<'x, 'de> for stacks::api::Ipam where stacks::api::Ipam: Default {} };
use stacks::api::IpamPool as _;
const _: () = { fn f(v: &stacks::api::IpamPool) { let stacks::api::IpamPool { subnet: f0 } = v; let _: &String = f0; } };
implements!(stacks::api::IpamPool: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + serde::Serialize);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> where stacks::api::IpamPool: Default {} impl<'x, 'de> Has<'x, 'de> for stacks::api::IpamPool where stacks::api::IpamPool: Default {} };
use stacks::api::SecretSpec as _;
const _: () = { fn f(v: &stacks::api::SecretSpec) { let stacks::api::SecretSpec { name: f0, labels: f1, data: f2, driver: f3, templating: f4 } = v; let _: &String = f0; let _: &stacks::api::Pairs = f1; let _: &Vec<u8> = f2; let _: &Option<stacks::api::Driver> = f3; let _: &Option<stacks::api::Driver> = f4; } };
implements!(stacks::api::SecretSpec: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + serde::Serialize);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> where stacks::api::SecretSpec: Default {} impl<'x, 'de> Has<'x, 'de> for stacks::api::SecretSpec where stacks::api::SecretSpec: Default {} };
use stacks::api::ConfigSpec as _;
const _: () = { fn f(v: &stacks::api::ConfigSpec) { let stacks::api::ConfigSpec { name: f0, labels: f1, data: f2, templating: f3 } = v; let _: &String = f0; let _: &stacks::api::Pairs = f1; let _: &Vec<u8> = f2; let _: &Option<stacks::api::Driver> = f3; } };
implements!(stacks::api::ConfigSpec: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + serde::Serialize);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> where stacks::api::ConfigSpec: Default {} impl<'x, 'de> Has<'x, 'de> for stacks::api::ConfigSpec where stacks::api::ConfigSpec: Default {} };
use stacks::api::Driver as _;
const _: () = { fn f(v: &stacks::api::Driver) { let stacks::api::Driver { name: f0, options: f1 } = v; let _: &String = f0; let _: &stacks::api::Pairs = f1; } };
implements!(stacks::api::Driver: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + serde::Serialize);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> where stacks::api::Driver: Default {} impl<'x, 'de> Has<'x, 'de> for stacks::api::Driver where stacks::api::Driver: Default {} };
use stacks::api::ServiceSpec as _;
const _: () = { fn f(v: &stacks::api::ServiceSpec) { let stacks::api::ServiceSpec { name: f0, labels: f1, task_template: f2, mode: f3, update_config: f4, rollback_config: f5, endpoint_spec: f6 } = v; let _: &String = f0; let _: &stacks::api::Pairs = f1; let _: &stacks::api::TaskSpec = f2; let _: &stacks::api::ServiceMode = f3; let _: &Option<stacks::api::UpdateConfig> = f4; let _: &Option<stacks::api::UpdateConfig> = f5; let _: &stacks::api::EndpointSpec = f6; } };
implements!(stacks::api::ServiceSpec: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + serde::Serialize);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> where stacks::api::ServiceSpec: Default {} impl<'x, 'de> Has<'x, 'de> for stacks::api::ServiceSpec where stacks::api::ServiceSpec: Default {} };
use stacks::api::TaskSpec as _;
const _: () = { fn f(v: &stacks::api::TaskSpec) { let stacks::api::TaskSpec { container_spec: f0, resources: f1, restart_policy: f2, placement: f3, networks: f4, log_driver: f5, force_update: f6 } = v; let _: &stacks::api::ContainerSpec = f0; let _: &stacks::api::ResourceRequirements = f1; let _: &Option<stacks::api::RestartPolicy> = f2; let _: &stacks::api::Placement = f3; let _: &Vec<stacks::api::NetworkAttachment> = f4; let _: &Option<stacks::api::Driver> = f5; let _: &u64 = f6; } };
implements!(stacks::api::TaskSpec: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + serde::Serialize);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> where stacks::api::TaskSpec: Default {} impl<'x, 'de> Has<'x, 'de> for stacks::api::TaskSpec where stacks::api::TaskSpec: Default {} };
use stacks::api::ContainerSpec as _;
const _: () = { fn f(v: &stacks::api::ContainerSpec) { let stacks::api::ContainerSpec { image: f0, labels: f1, command: f2, args: f3, hostname: f4, env: f5, dir: f6, user: f7, privileges: f8, init: f9, stop_signal: f10, tty: f11, open_stdin: f12, read_only: f13, mounts: f14, stop_grace_period: f15, healthcheck: f16, hosts: f17, dns_config: f18, secrets: f19, configs: f20, isolation: f21, sysctls: f22, capability_add: f23, capability_drop: f24, ulimits: f25 } = v; let _: &String = f0; let _: &stacks::api::Pairs = f1; let _: &Vec<String> = f2; let _: &Vec<String> = f3; let _: &String = f4; let _: &Vec<String> = f5; let _: &String = f6; let _: &String = f7; let _: &stacks::api::Privileges = f8; let _: &Option<bool> = f9; let _: &String = f10; let _: &bool = f11; let _: &bool = f12; let _: &bool = f13; let _: &Vec<stacks::api::Mount> = f14; let _: &Option<stacks::Nanoseconds> = f15; let _: &Option<stacks::api::Healthcheck> = f16; let _: &Vec<String> = f17; let _: &stacks::api::DnsConfig = f18; let _: &Vec<stacks::api::SecretReference> = f19; let _: &Vec<stacks::api::ConfigReference> = f20; let _: &String = f21; let _: &stacks::api::Pairs = f22; let _: &Vec<String> = f23; let _: &Vec<String> = f24; let _: &Vec<stacks::api::Ulimit> = f25; } };
implements!(stacks::api::ContainerSpec: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + serde::Serialize);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> where stacks::api::ContainerSpec: Default {} impl<'x, 'de> Has<'x, 'de> for stacks::api::ContainerSpec where stacks::api::ContainerSpec: Default {} };
use stacks::api::Privileges as _;
const _: () = { fn f(v: &stacks::api::Privileges) { let stacks::api::Privileges { credential_spec: f0, selinux_context: f1, no_new_privileges: f2 } = v; let _: &Option<stacks::api::CredentialSpec> = f0; let _: &Option<stacks::api::SelinuxContext> = f1; let _: &bool = f2; } };
implements!(stacks::api::Privileges: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + serde::Serialize);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> where stacks::api::Privileges: Default {} impl<'x, 'de> Has<'x, 'de> for stacks::api::Privileges where stacks::api::Privileges: Default {} };
use stacks::api::SelinuxContext as _;
const _: () = { fn f(v: &stacks::api::SelinuxContext) { let stacks::api::SelinuxContext { disable: f0, user: f1, role: f2, r#type: f3, level: f4 } = v; let _: &bool = f0; let _: &String = f1; let _: &String = f2; let _: &String = f3; let _: &String = f4; } };
implements!(stacks::api::SelinuxContext: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + serde::Serialize);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> where stacks::api::SelinuxContext: Default {} impl<'x, 'de> Has<'x, 'de> for stacks::api::SelinuxContext where stacks::api::SelinuxContext: Default {} };
use stacks::api::CredentialSpec as _;
const _: () = { fn f(v: &stacks::api::CredentialSpec) { let stacks::api::CredentialSpec { config: f0, file: f1, registry: f2 } = v; let _: &String = f0; let _: &String = f1; let _: &String = f2; } };
implements!(stacks::api::CredentialSpec: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + serde::Serialize);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> where stacks::api::CredentialSpec: Default {} impl<'x, 'de> Has<'x, 'de> for stacks::api::CredentialSpec where stacks::api::CredentialSpec: Default {} };
use stacks::api::Mount as _;
const _: () = { fn f(v: &stacks::api::Mount) { let stacks::api::Mount { r#type: f0, source: f1, target: f2, read_only: f3, consistency: f4, bind_options: f5, volume_options: f6, tmpfs_options: f7, cluster_options: f8 } = v; let _: &String = f0; let _: &String = f1; let _: &String = f2; let _: &bool = f3; let _: &String = f4; let _: &Option<stacks::api::BindOptions> = f5; let _: &Option<stacks::api::VolumeOptions> = f6; let _: &Option<stacks::api::TmpfsOptions> = f7; let _: &Option<stacks::api::ClusterOptions> = f8; } };
implements!(stacks::api::Mount: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + serde::Serialize);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> where stacks::api::Mount: Default {} impl<'x, 'de> Has<'x, 'de> for stacks::api::Mount where stacks::api::Mount: Default {} };
use stacks::api::BindOptions as _;
const _: () = { fn f(v: &stacks::api::BindOptions) { let stacks::api::BindOptions { propagation: f0 } = v; let _: &String = f0; } };
implements!(stacks::api::BindOptions: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + serde::Serialize);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> where stacks::api::BindOptions: Default {} impl<'x, 'de> Has<'x, 'de> for stacks::api::BindOptions where stacks::api::BindOptions: Default {} };
use stacks::api::VolumeOptions as _;
const _: () = { fn f(v: &stacks::api::VolumeOptions) { let stacks::api::VolumeOptions { no_copy: f0, labels: f1, subpath: f2, driver_config: f3 } = v; let _: &bool = f0; let _: &stacks::api::Pairs = f1; let _: &String = f2; let _: &Option<stacks::api::Driver> = f3; } };
implements!(stacks::api::VolumeOptions: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + serde::Serialize);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> where stacks::api::VolumeOptions: Default {} impl<'x, 'de> Has<'x, 'de> for stacks::api::VolumeOptions where stacks::api::VolumeOptions: Default {} };
use stacks::api::TmpfsOptions as _;
const _: () = { fn f(v: &stacks::api::TmpfsOptions) { let stacks::api::TmpfsOptions { size_bytes: f0 } = v; let _: &i64 = f0; } };
implements!(stacks::api::TmpfsOptions: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + serde::Serialize);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> where stacks::api::TmpfsOptions: Default {} impl<'x, 'de> Has<'x, 'de> for stacks::api::TmpfsOptions where stacks::api::TmpfsOptions: Default {} };
use stacks::api::ClusterOptions as _;
const _: () = { fn f(v: &stacks::api::ClusterOptions) { let stacks::api::ClusterOptions {  } = v;  } };
implements!(stacks::api::ClusterOptions: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + serde::Serialize);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> where stacks::api::ClusterOptions: Default {} impl<'x, 'de> Has<'x, 'de> for stacks::api::ClusterOptions where stacks::api::ClusterOptions: Default {} };
use stacks::api::Healthcheck as _;
const _: () = { fn f(v: &stacks::api::Healthcheck) { let stacks::api::Healthcheck { test: f0, interval: f1, timeout: f2, start_period: f3, start_interval: f4, retries: f5 } = v; let _: &Vec<String> = f0; let _: &stacks::Nanoseconds = f1; let _: &stacks::Nanoseconds = f2; let _: &stacks::Nanoseconds = f3; let _: &stacks::Nanoseconds = f4; let _: &i64 = f5; } };
implements!(stacks::api::Healthcheck: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + serde::Serialize);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> where stacks::api::Healthcheck: Default {} impl<'x, 'de> Has<'x, 'de> for stacks::api::Healthcheck where stacks::api::Healthcheck: Default {} };
use stacks::api::DnsConfig as _;
const _: () = { fn f(v: &stacks::api::DnsConfig) { let stacks::api::DnsConfig { nameservers: f0, search: f1, options: f2 } = v; let _: &Vec<String> = f0; let _: &Vec<String> = f1; let _: &Vec<String> = f2; } };
implements!(stacks::api::DnsConfig: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + serde::Serialize);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> where stacks::api::DnsConfig: Default {} impl<'x, 'de> Has<'x, 'de> for stacks::api::DnsConfig where stacks::api::DnsConfig: Default {} };
use stacks::api::SecretReference as _;
const _: () = { fn f(v: &stacks::api::SecretReference) { let stacks::api::SecretReference { file: f0, secret_id: f1, secret_name: f2 } = v; let _: &stacks::api::FileTarget = f0; let _: &String = f1; let _: &String = f2; } };
implements!(stacks::api::SecretReference: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + serde::Serialize);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> where stacks::api::SecretReference: Default {} impl<'x, 'de> Has<'x, 'de> for stacks::api::SecretReference where stacks::api::SecretReference: Default {} };
use stacks::api::ConfigReference as _;
const _: () = { fn f(v: &stacks::api::ConfigReference) { let stacks::api::ConfigReference { file: f0, runtime: f1, config_id: f2, config_name: f3 } = v; let _: &Option<stacks::api::FileTarget> = f0; let _: &Option<stacks::api::RuntimeTarget> = f1; let _: &String = f2; let _: &String = f3; } };
implements!(stacks::api::ConfigReference: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + serde::Serialize);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> where stacks::api::ConfigReference: Default {} impl<'x, 'de> Has<'x, 'de> for stacks::api::ConfigReference where stacks::api::ConfigReference: Default {} };
use stacks::api::RuntimeTarget as _;
const _: () = { fn f(v: &stacks::api::RuntimeTarget) { let stacks::api::RuntimeTarget {  } = v;  } };
implements!(stacks::api::RuntimeTarget: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + serde::Serialize);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> where stacks::api::RuntimeTarget: Default {} impl<'x, 'de> Has<'x, 'de> for stacks::api::RuntimeTarget where stacks::api::RuntimeTarget: Default {} };
use stacks::api::FileTarget as _;
const _: () = { fn f(v: &stacks::api::FileTarget) { let stacks::api::FileTarget { name: f0, uid: f1, gid: f2, mode: f3 } = v; let _: &String = f0; let _: &String = f1; let _: &String = f2; let _: &u32 = f3; } };
implements!(stacks::api::FileTarget: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + serde::Serialize);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> where stacks::api::FileTarget: Default {} impl<'x, 'de> Has<'x, 'de> for stacks::api::FileTarget where stacks::api::FileTarget: Default {} };
use stacks::api::Ulimit as _;
const _: () = { fn f(v: &stacks::api::Ulimit) { let stacks::api::Ulimit { name: f0, hard: f1, soft: f2 } = v; let _: &String = f0; let _: &i64 = f1; let _: &i64 = f2; } };
implements!(stacks::api::Ulimit: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + serde::Serialize);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> where stacks::api::Ulimit: Default {} impl<'x, 'de> Has<'x, 'de> for stacks::api::Ulimit where stacks::api::Ulimit: Default {} };
use stacks::api::ResourceRequirements as _;
const _: () = { fn f(v: &stacks::api::ResourceRequirements) { let stacks::api::ResourceRequirements { limits: f0, reservations: f1 } = v; let _: &Option<stacks::api::Resources> = f0; let _: &Option<stacks::api::Resources> = f1; } };
implements!(stacks::api::ResourceRequirements: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + serde::Serialize);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> where stacks::api::ResourceRequirements: Default {} impl<'x, 'de> Has<'x, 'de> for stacks::api::ResourceRequirements where stacks::api::ResourceRequirements: Default {} };
use stacks::api::Resources as _;
const _: () = { fn f(v: &stacks::api::Resources) { let stacks::api::Resources { nano_cpus: f0, memory_bytes: f1, pids: f2, generic_resources: f3 } = v; let _: &i64 = f0; let _: &i64 = f1; let _: &i64 = f2; let _: &Vec<stacks::api::GenericResource> = f3; } };
implements!(stacks::api::Resources: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + serde::Serialize);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> where stacks::api::Resources: Default {} impl<'x, 'de> Has<'x, 'de> for stacks::api::Resources where stacks::api::Resources: Default {} };
use stacks::api::GenericResource as _;
const _: () = { fn f(v: &stacks::api::GenericResource) { let stacks::api::GenericResource { discrete_resource_spec: f0 } = v; let _: &Option<stacks::api::DiscreteResource> = f0; } };
implements!(stacks::api::GenericResource: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + serde::Serialize);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> where stacks::api::GenericResource: Default {} impl<'x, 'de> Has<'x, 'de> for stacks::api::GenericResource where stacks::api::GenericResource: Default {} };
use stacks::api::DiscreteResource as _;
const _: () = { fn f(v: &stacks::api::DiscreteResource) { let stacks::api::DiscreteResource { kind: f0, value: f1 } = v; let _: &String = f0; let _: &i64 = f1; } };
implements!(stacks::api::DiscreteResource: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + serde::Serialize);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> where stacks::api::DiscreteResource: Default {} impl<'x, 'de> Has<'x, 'de> for stacks::api::DiscreteResource where stacks::api::DiscreteResource: Default {} };
use stacks::api::RestartPolicy as _;
const _: () = { fn f(v: &stacks::api::RestartPolicy) { let stacks::api::RestartPolicy { condition: f0, delay: f1, max_attempts: f2, window: f3 } = v; let _: &String = f0; let _: &Option<stacks::Nanoseconds> = f1; let _: &Option<u64> = f2; let _: &Option<stacks::Nanoseconds> = f3; } };
implements!(stacks::api::RestartPolicy: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + serde::Serialize);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> where stacks::api::RestartPolicy: Default {} impl<'x, 'de> Has<'x, 'de> for stacks::api::RestartPolicy where stacks::api::RestartPolicy: Default {} };
use stacks::api::Placement as _;
const _: () = { fn f(v: &stacks::api::Placement) { let stacks::api::Placement { constraints: f0, preferences: f1, max_replicas: f2, platforms: f3 } = v; let _: &Vec<String> = f0; let _: &Vec<stacks::api::PlacementPreference> = f1; let _: &u64 = f2; let _: &Vec<stacks::api::Platform> = f3; } };
implements!(stacks::api::Placement: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + serde::Serialize);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> where stacks::api::Placement: Default {} impl<'x, 'de> Has<'x, 'de> for stacks::api::Placement where stacks::api::Placement: Default {} };
use stacks::api::Platform as _;
const _: () = { fn f(v: &stacks::api::Platform) { let stacks::api::Platform { architecture: f0, os: f1 } = v; let _: &String = f0; let _: &String = f1; } };
implements!(stacks::api::Platform: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + serde::Serialize);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> where stacks::api::Platform: Default {} impl<'x, 'de> Has<'x, 'de> for stacks::api::Platform where stacks::api::Platform: Default {} };
use stacks::api::PlacementPreference as _;
const _: () = { fn f(v: &stacks::api::PlacementPreference) { let stacks::api::PlacementPreference { spread: f0 } = v; let _: &stacks::api::SpreadOver = f0; } };
implements!(stacks::api::PlacementPreference: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + serde::Serialize);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> where stacks::api::PlacementPreference: Default {} impl<'x, 'de> Has<'x, 'de> for stacks::api::PlacementPreference where stacks::api::PlacementPreference: Default {} };
use stacks::api::SpreadOver as _;
const _: () = { fn f(v: &stacks::api::SpreadOver) { let stacks::api::SpreadOver { spread_descriptor: f0 } = v; let _: &String = f0; } };
implements!(stacks::api::SpreadOver: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + serde::Serialize);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> where stacks::api::SpreadOver: Default {} impl<'x, 'de> Has<'x, 'de> for stacks::api::SpreadOver where stacks::api::SpreadOver: Default {} };
use stacks::api::NetworkAttachment as _;
const _: () = { fn f(v: &stacks::api::NetworkAttachment) { let stacks::api::NetworkAttachment { target: f0, aliases: f1, driver_opts: f2 } = v; let _: &String = f0; let _: &Vec<String> = f1; let _: &stacks::api::Pairs = f2; } };
implements!(stacks::api::NetworkAttachment: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + serde::Serialize);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> where stacks::api::NetworkAttachment: Default {} impl<'x, 'de> Has<'x, 'de> for stacks::api::NetworkAttachment where stacks::api::NetworkAttachment: Default {} };
use stacks::api::ServiceMode as _;
const _: () = { fn f(v: &stacks::api::ServiceMode) { let stacks::api::ServiceMode { replicated: f0, global: f1, replicated_job: f2, global_job: f3 } = v; let _: &Option<stacks::api::Replicated> = f0; let _: &Option<stacks::api::Global> = f1; let _: &Option<stacks::api::ReplicatedJob> = f2; let _: &Option<stacks::api::GlobalJob> = f3; } };
implements!(stacks::api::ServiceMode: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + serde::Serialize);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> where stacks::api::ServiceMode: Default {} impl<'x, 'de> Has<'x, 'de> for stacks::api::ServiceMode where stacks::api::ServiceMode: Default {} };
use stacks::api::Replicated as _;
const _: () = { fn f(v: &stacks::api::Replicated) { let stacks::api::Replicated { replicas: f0 } = v; let _: &Option<u64> = f0; } };
implements!(stacks::api::Replicated: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + serde::Serialize);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> where stacks::api::Replicated: Default {} impl<'x, 'de> Has<'x, 'de> for stacks::api::Replicated where stacks::api::Replicated: Default {} };
use stacks::api::Global as _;
const _: () = { fn f(v: &stacks::api::Global) { let stacks::api::Global {  } = v;  } };
implements!(stacks::api::Global: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + serde::Serialize);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> where stacks::api::Global: Default {} impl<'x, 'de> Has<'x, 'de> for stacks::api::Global where stacks::api::Global: Default {} };
use stacks::api::ReplicatedJob as _;
const _: () = { fn f(v: &stacks::api::ReplicatedJob) { let stacks::api::ReplicatedJob { max_concurrent: f0, total_completions: f1 } = v; let _: &Option<u64> = f0; let _: &Option<u64> = f1; } };
implements!(stacks::api::ReplicatedJob: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + serde::Serialize);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> where stacks::api::ReplicatedJob: Default {} impl<'x, 'de> Has<'x, 'de> for stacks::api::ReplicatedJob where stacks::api::ReplicatedJob: Default {} };
use stacks::api::GlobalJob as _;
const _: () = { fn f(v: &stacks::api::GlobalJob) { let stacks::api::GlobalJob {  } = v;  } };
implements!(stacks::api::GlobalJob: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + serde::Serialize);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> where stacks::api::GlobalJob: Default {} impl<'x, 'de> Has<'x, 'de> for stacks::api::GlobalJob where stacks::api::GlobalJob: Default {} };
use stacks::api::UpdateConfig as _;
const _: () = { fn f(v: &stacks::api::UpdateConfig) { let stacks::api::UpdateConfig { parallelism: f0, delay: f1, failure_action: f2, monitor: f3, max_failure_ratio: f4, order: f5 } = v; let _: &u64 = f0; let _: &stacks::Nanoseconds = f1; let _: &String = f2; let _: &stacks::Nanoseconds = f3; let _: &f32 = f4; let _: &String = f5; } };
implements!(stacks::api::UpdateConfig: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + serde::Serialize);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> where stacks::api::UpdateConfig: Default {} impl<'x, 'de> Has<'x, 'de> for stacks::api::UpdateConfig where stacks::api::UpdateConfig: Default {} };
use stacks::api::EndpointSpec as _;
const _: () = { fn f(v: &stacks::api::EndpointSpec) { let stacks::api::EndpointSpec { mode: f0, ports: f1 } = v; let _: &String = f0; let _: &Vec<stacks::api::PortConfig> = f1; } };
implements!(stacks::api::EndpointSpec: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + serde::Serialize);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> where stacks::api::EndpointSpec: Default {} impl<'x, 'de> Has<'x, 'de> for stacks::api::EndpointSpec where stacks::api::EndpointSpec: Default {} };
use stacks::api::PortConfig as _;
const _: () = { fn f(v: &stacks::api::PortConfig) { let stacks::api::PortConfig { protocol: f0, target_port: f1, published_port: f2, publish_mode: f3 } = v; let _: &String = f0; let _: &u32 = f1; let _: &u32 = f2; let _: &String = f3; } };
implements!(stacks::api::PortConfig: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + serde::Serialize);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> where stacks::api::PortConfig: Default {} impl<'x, 'de> Has<'x, 'de> for stacks::api::PortConfig where stacks::api::PortConfig: Default {} };
use stacks::conform as _;
use stacks::conform::Verdict as _;
const _: () = { fn f(v: &stacks::conform::Verdict) { let stacks::conform::Verdict { name: f0, differences: f1 } = v; let _: &String = f0; let _: &Vec<String> = f1; } };
implements!(stacks::conform::Verdict: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + std::fmt::Display);
use stacks::conform::conform as _;
const _: () = { fn f(a0: &std::path::Path) { let _: std::io::Result<Vec<stacks::conform::Verdict>> = stacks::conform::conform(a0); } };
use stacks::Client as _;
const _: () = { fn f<'a>(v: &stacks::Client<'a>) { let stacks::Client { folder: f0, variables: f1, files: f2 } = v; let _: &String = f0; let _: &std::collections::BTreeMap<String, String> = f1; let _: &&'a dyn Fn(&str) -> std::result::Result<Vec<u8>, stacks::FileError> = f2; } };
const _: () = { fn f() { let _: stacks::Client<'static> = <stacks::Client<'static>>::without_files(); } };
const _: () = { fn f(a0: &str) { let _: stacks::Client<'static> = <stacks::Client<'static>>::on_disk(a0); } };
const _: () = { fn f(a0: &stacks::Client<'_>, a1: &str) { let _: String = <stacks::Client<'_>>::folder_of(a0, a1); } };
const _: () = { fn f(a0: &stacks::Client<'_>, a1: &str) { let _: String = <stacks::Client<'_>>::path_of(a0, a1); } };
const _: () = { trait Has<'x, 'a>: Unpin {} impl<'x, 'a> Has<'x, 'a> for stacks::Client<'a> {} };
const _: () = { trait Has<'x, 'a>: Clone {} impl<'x, 'a> Has<'x, 'a> for stacks::Client<'a> {} };
use stacks::FileError as _;
const _: () = { fn f(v: &stacks::FileError) { match v {
    stacks::FileError::NotFound {  } => {  }
    stacks::FileError::IsFolder {  } => {  }
    stacks::FileError::Other { 0: f0 } => { let _: &String = f0; }
} } };
const _: () = { fn f(a0: &stacks::FileError, a1: &str) { let _: String = <stacks::FileError>::message(a0, a1); } };
implements!(stacks::FileError: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use stacks::IMAGE_LABEL as _;
const _: () = { fn f() { let _: &str = stacks::IMAGE_LABEL; } };
use stacks::STACK_LABEL as _;
const _: () = { fn f() { let _: &str = stacks::STACK_LABEL; } };
use stacks::DeployOptions as _;
const _: () = { fn f(v: &stacks::DeployOptions) { let stacks::DeployOptions { prune: f0, resolve_image: f1 } = v; let _: &bool = f0; let _: &stacks::ResolveImage = f1; } };
implements!(stacks::DeployOptions: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq);
use stacks::Deployment as _;
const _: () = { fn f(v: &stacks::Deployment) { let stacks::Deployment { steps: f0, error: f1 } = v; let _: &Vec<stacks::Step> = f0; let _: &Option<stacks::StackError> = f1; } };
implements!(stacks::Deployment: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq);
use stacks::Existing as _;
const _: () = { fn f(v: &stacks::Existing) { let stacks::Existing { networks: f0, secrets: f1, configs: f2, services: f3 } = v; let _: &Vec<stacks::ExistingNetwork> = f0; let _: &Vec<stacks::ExistingObject<stacks::api::SecretSpec>> = f1; let _: &Vec<stacks::ExistingObject<stacks::api::ConfigSpec>> = f2; let _: &Vec<stacks::ExistingObject<stacks::api::ServiceSpec>> = f3; } };
implements!(stacks::Existing: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + serde::Serialize);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> where stacks::Existing: Default {} impl<'x, 'de> Has<'x, 'de> for stacks::Existing where stacks::Existing: Default {} };
use stacks::ExistingNetwork as _;
const _: () = { fn f(v: &stacks::ExistingNetwork) { let stacks::ExistingNetwork { id: f0, name: f1, scope: f2, labels: f3 } = v; let _: &String = f0; let _: &String = f1; let _: &String = f2; let _: &stacks::api::Pairs = f3; } };
implements!(stacks::ExistingNetwork: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + serde::Serialize);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> where stacks::ExistingNetwork: Default {} impl<'x, 'de> Has<'x, 'de> for stacks::ExistingNetwork where stacks::ExistingNetwork: Default {} };
use stacks::ExistingObject as _;
const _: () = { fn f<T: Default>(v: &stacks::ExistingObject<T>) { let stacks::ExistingObject { id: f0, version: f1, spec: f2 } = v; let _: &String = f0; let _: &stacks::Version = f1; let _: &T = f2; } };
const _: () = { trait Has<'x, T: Clone + Default>: Clone {} impl<'x, T: Clone + Default> Has<'x, T> for stacks::ExistingObject<T> {} };
const _: () = { trait Has<'x, T: std::fmt::Debug + Default>: std::fmt::Debug {} impl<'x, T: std::fmt::Debug + Default> Has<'x, T> for stacks::ExistingObject<T> {} };
const _: () = { trait Has<'x, T: Default + Default>: Default {} impl<'x, T: Default + Default> Has<'x, T> for stacks::ExistingObject<T> {} };
const _: () = { trait Has<'x, T: PartialEq + Default>: PartialEq {} impl<'x, T: PartialEq + Default> Has<'x, T> for stacks::ExistingObject<T> {} };
const _: () = { trait Has<'x, T>: serde::Serialize where T: serde::Serialize + Default {} impl<'x, T> Has<'x, T> for stacks::ExistingObject<T> where T: serde::Serialize + Default {} };
const _: () = { trait Has<'x, 'de, T>: serde::Deserialize<'de> where stacks::ExistingObject<T>: Default, T: serde::Deserialize<'de> + Default {} impl<'x, 'de, T> Has<'x, 'de, T> for stacks::ExistingObject<T> where stacks::ExistingObject<T>: Default, T: serde::Deserialize<'de> + Default {} };
use stacks::Request as _;
const _: () = { fn f(v: &stacks::Request) { match v {
    stacks::Request::CreateNetwork { 0: f0 } => { let _: &stacks::api::NetworkSpec = f0; }
    stacks::Request::CreateSecret { 0: f0 } => { let _: &stacks::api::SecretSpec = f0; }
    stacks::Request::UpdateSecret { 0: f0, 1: f1, 2: f2 } => { let _: &String = f0; let _: &stacks::Version = f1; let _: &stacks::api::SecretSpec = f2; }
    stacks::Request::CreateConfig { 0: f0 } => { let _: &stacks::api::ConfigSpec = f0; }
    stacks::Request::UpdateConfig { 0: f0, 1: f1, 2: f2 } => { let _: &String = f0; let _: &stacks::Version = f1; let _: &stacks::api::ConfigSpec = f2; }
    stacks::Request::CreateService { 0: f0 } => { let _: &Box<stacks::api::ServiceSpec> = f0; }
    stacks::Request::UpdateService { 0: f0, 1: f1, 2: f2 } => { let _: &String = f0; let _: &stacks::Version = f1; let _: &Box<stacks::api::ServiceSpec> = f2; }
    stacks::Request::RemoveService { 0: f0 } => { let _: &String = f0; }
    stacks::Request::RemoveSecret { 0: f0 } => { let _: &String = f0; }
    stacks::Request::RemoveConfig { 0: f0 } => { let _: &String = f0; }
    stacks::Request::RemoveNetwork { 0: f0 } => { let _: &String = f0; }
} } };
const _: () = { fn f(a0: &stacks::Request) { let _: (&'static str, String, serde_json::Value) = <stacks::Request>::to_http(a0); } };
implements!(stacks::Request: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq);
use stacks::ResolveImage as _;
const _: () = { fn f(v: &stacks::ResolveImage) { match v {
    stacks::ResolveImage::Always {  } => {  }
    stacks::ResolveImage::Changed {  } => {  }
    stacks::ResolveImage::Never {  } => {  }
} } };
implements!(stacks::ResolveImage: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq);
use stacks::Step as _;
const _: () = { fn f(v: &stacks::Step) { let stacks::Step { message: f0, request: f1, resolves_image: f2 } = v; let _: &String = f0; let _: &stacks::Request = f1; let _: &bool = f2; } };
implements!(stacks::Step: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq);
use stacks::Version as _;
const _: () = { fn f(v: &stacks::Version) { let stacks::Version { index: f0 } = v; let _: &u64 = f0; } };
implements!(stacks::Version: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq + serde::Serialize);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> where stacks::Version: Default {} impl<'x, 'de> Has<'x, 'de> for stacks::Version where stacks::Version: Default {} };
use stacks::remove as _;
const _: () = { fn f(a0: &str, a1: &stacks::Existing) { let _: Vec<stacks::Step> = stacks::remove(a0, a1); } };
use stacks::ErrorKind as _;
const _: () = { fn f(v: &stacks::ErrorKind) { match v {
    stacks::ErrorKind::Yaml {  } => {  }
    stacks::ErrorKind::Version {  } => {  }
    stacks::ErrorKind::Interpolation {  } => {  }
    stacks::ErrorKind::Schema {  } => {  }
    stacks::ErrorKind::Decode {  } => {  }
    stacks::ErrorKind::Conflict {  } => {  }
    stacks::ErrorKind::Image {  } => {  }
    stacks::ErrorKind::Reference {  } => {  }
    stacks::ErrorKind::File {  } => {  }
} } };
const _: () = { fn f(a0: stacks::ErrorKind) { let _: &'static str = <stacks::ErrorKind>::name(a0); } };
implements!(stacks::ErrorKind: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use stacks::Location as _;
const _: () = { fn f(v: &stacks::Location) { let stacks::Location { file: f0, line: f1, column: f2, excerpt: f3, mark: f4, width: f5 } = v; let _: &String = f0; let _: &usize = f1; let _: &usize = f2; let _: &String = f3; let _: &usize = f4; let _: &usize = f5; } };
implements!(stacks::Location: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
use stacks::StackError as _;
const _: () = { fn f(v: &stacks::StackError) { let stacks::StackError { kind: f0, message: f1, at: f2, help: f3 } = v; let _: &stacks::ErrorKind = f0; let _: &String = f1; let _: &Option<Box<stacks::Location>> = f2; let _: &String = f3; } };
const _: () = { fn f(a0: String) { let _: stacks::StackError = <stacks::StackError>::plain(a0); } };
implements!(stacks::StackError: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + std::error::Error + std::fmt::Display);
use stacks::Objects as _;
const _: () = { fn f(v: &stacks::Objects) { let stacks::Objects { networks: f0, external_networks: f1, secrets: f2, configs: f3, services: f4 } = v; let _: &Vec<stacks::api::NetworkSpec> = f0; let _: &Vec<String> = f1; let _: &Vec<stacks::api::SecretSpec> = f2; let _: &Vec<stacks::api::ConfigSpec> = f3; let _: &Vec<stacks::api::ServiceSpec> = f4; } };
implements!(stacks::Objects: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + serde::Serialize);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> {} impl<'x, 'de> Has<'x, 'de> for stacks::Objects {} };
use stacks::Stack as _;
const _: () = { fn f(a0: &stacks::Stack, a1: &str, a2: &stacks::Client<'_>, a3: &stacks::Existing, a4: stacks::DeployOptions) { let _: stacks::Deployment = <stacks::Stack>::deploy(a0, a1, a2, a3, a4); } };
const _: () = { fn f(a0: &[stacks::StackFile], a1: &stacks::Client<'_>) { let _: std::result::Result<stacks::Stack, stacks::StackError> = <stacks::Stack>::read(a0, a1); } };
const _: () = { fn f(a0: &stacks::Stack) { let _: String = <stacks::Stack>::to_yaml(a0); } };
const _: () = { fn f(a0: &stacks::Stack) { let _: Vec<String> = <stacks::Stack>::warnings(a0); } };
const _: () = { fn f(a0: &stacks::Stack) { let _: Vec<(String, String)> = <stacks::Stack>::service_keys(a0); } };
const _: () = { fn f(a0: &stacks::Stack, a1: &str, a2: &[&str]) { let _: Vec<String> = <stacks::Stack>::service_words(a0, a1, a2); } };
const _: () = { fn f(a0: &stacks::Stack, a1: &str, a2: &stacks::Client<'_>) { let _: std::result::Result<stacks::Objects, stacks::StackError> = <stacks::Stack>::objects(a0, a1, a2); } };
implements!(stacks::Stack: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + std::fmt::Debug);
use stacks::StackFile as _;
const _: () = { fn f(v: &stacks::StackFile) { let stacks::StackFile { name: f0, contents: f1 } = v; let _: &String = f0; let _: &Vec<u8> = f1; } };
implements!(stacks::StackFile: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use stacks::Nanoseconds as _;
const _: () = { fn f(v: &stacks::Nanoseconds) { let stacks::Nanoseconds { 0: f0 } = v; let _: &i64 = f0; } };
implements!(stacks::Nanoseconds: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq + PartialOrd + Ord + serde::Serialize);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> {} impl<'x, 'de> Has<'x, 'de> for stacks::Nanoseconds {} };
implements!(stacks::Nanoseconds: std::fmt::Display);
