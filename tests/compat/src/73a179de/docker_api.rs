//! The public items that this release adds to `docker_api`. Written by `pin_api.py`; never change it.
const _: () = { fn f(a0: &docker_api::TlsInfo) { let _: Option<String> = <docker_api::TlsInfo>::expiry(a0); } };
use docker_api::ContainerBehaviour as _;
const _: () = { fn f(v: &docker_api::ContainerBehaviour) { let docker_api::ContainerBehaviour { open_stdin: f0, attach_stdout: f1, env: f2, user: f3, working_dir: f4, host_config: f5, .. } = v; let _: &bool = f0; let _: &bool = f1; let _: &Vec<String> = f2; let _: &String = f3; let _: &String = f4; let _: &docker_api::HostBehaviour = f5; } };
implements!(docker_api::ContainerBehaviour: Clone + std::fmt::Debug + Default + PartialEq + serde::Serialize + docker_api::FromJson);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> {} impl<'x, 'de> Has<'x, 'de> for docker_api::ContainerBehaviour {} };
use docker_api::HostBehaviour as _;
const _: () = { fn f(v: &docker_api::HostBehaviour) { let docker_api::HostBehaviour { binds: f0, mounts: f1, links: f2, tmpfs: f3, extra_hosts: f4, init: f5, read_only: f6, publish_all_ports: f7, restart_policy: f8, .. } = v; let _: &Vec<String> = f0; let _: &Vec<docker_api::Mount> = f1; let _: &Vec<String> = f2; let _: &std::collections::BTreeMap<String, String> = f3; let _: &Vec<String> = f4; let _: &Option<bool> = f5; let _: &bool = f6; let _: &bool = f7; let _: &docker_api::ContainerRestartPolicy = f8; } };
implements!(docker_api::HostBehaviour: Clone + std::fmt::Debug + Default + PartialEq + serde::Serialize + docker_api::FromJson);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> {} impl<'x, 'de> Has<'x, 'de> for docker_api::HostBehaviour {} };
use docker_api::ContainerRestartPolicy as _;
const _: () = { fn f(v: &docker_api::ContainerRestartPolicy) { let docker_api::ContainerRestartPolicy { name: f0, maximum_retry_count: f1, .. } = v; let _: &String = f0; let _: &u64 = f1; } };
implements!(docker_api::ContainerRestartPolicy: Clone + std::fmt::Debug + Default + PartialEq + serde::Serialize + docker_api::FromJson);
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> {} impl<'x, 'de> Has<'x, 'de> for docker_api::ContainerRestartPolicy {} };
