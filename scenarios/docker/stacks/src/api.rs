//! The specs that `docker stack deploy` sends, as in the Docker Engine API.
//!
//! [`docker_api`] is the model of the API, and new fields go there. The structs that are defined here were released as
//! exhaustive, so they keep their fields: those that stack files need. `From` converts them to and from the full types.
pub use docker_api::{
    ClusterOptions, ConfigReference, ConfigSpec, CredentialSpec, DiscreteResource, DnsConfig, Driver,
    FileTarget, Global, GlobalJob, Healthcheck, NetworkAttachment, Pairs, Placement, PlacementPreference,
    Platform, Replicated, ReplicatedJob, RestartPolicy, RuntimeTarget, SecretReference, SecretSpec,
    SelinuxContext, ServiceMode, SpreadOver, Ulimit, UpdateConfig,
};

use crate::Nanoseconds;

docker_api::released_forms! {
    struct NetworkSpec of NetworkSpec {
        name: String,
        driver: String,
        options: Pairs,
        labels: Pairs,
        ipam: Option<Ipam>,
        internal: bool,
        attachable: bool,
    }

    struct Ipam of Ipam {
        driver: String,
        config: Vec<IpamPool>,
    }

    struct IpamPool of IpamPool {
        subnet: String,
    }

    struct ServiceSpec of ServiceSpec {
        name: String,
        labels: Pairs,
        task_template: TaskSpec,
        mode: ServiceMode,
        update_config: Option<UpdateConfig>,
        rollback_config: Option<UpdateConfig>,
        endpoint_spec: EndpointSpec,
    }

    struct TaskSpec of TaskSpec {
        container_spec: ContainerSpec,
        resources: ResourceRequirements,
        restart_policy: Option<RestartPolicy>,
        placement: Placement,
        networks: Vec<NetworkAttachment>,
        log_driver: Option<Driver>,
        force_update: u64,
    }

    struct ContainerSpec of ContainerSpec {
        image: String,
        labels: Pairs,
        command: Vec<String>,
        args: Vec<String>,
        hostname: String,
        env: Vec<String>,
        dir: String,
        user: String,
        privileges: Privileges,
        init: Option<bool>,
        stop_signal: String,
        tty: bool,
        open_stdin: bool,
        read_only: bool,
        mounts: Vec<Mount>,
        stop_grace_period: Option<Nanoseconds>,
        healthcheck: Option<Healthcheck>,
        hosts: Vec<String>,
        dns_config: DnsConfig,
        secrets: Vec<SecretReference>,
        configs: Vec<ConfigReference>,
        isolation: String,
        sysctls: Pairs,
        capability_add: Vec<String>,
        capability_drop: Vec<String>,
        ulimits: Vec<Ulimit>,
    }

    struct Privileges of Privileges {
        credential_spec: Option<CredentialSpec>,
        selinux_context: Option<SelinuxContext>,
        no_new_privileges: bool,
    }

    struct Mount of Mount {
        r#type: String,
        source: String,
        target: String,
        read_only: bool,
        consistency: String,
        bind_options: Option<BindOptions>,
        volume_options: Option<VolumeOptions>,
        tmpfs_options: Option<TmpfsOptions>,
        cluster_options: Option<ClusterOptions>,
    }

    struct BindOptions of BindOptions {
        propagation: String,
    }

    struct VolumeOptions of VolumeOptions {
        no_copy: bool,
        labels: Pairs,
        subpath: String,
        driver_config: Option<Driver>,
    }

    struct TmpfsOptions of TmpfsOptions {
        size_bytes: i64,
    }

    struct ResourceRequirements of ResourceRequirements {
        limits: Option<Resources>,
        reservations: Option<Resources>,
    }

    struct Resources of Resources {
        nano_cpus: i64,
        memory_bytes: i64,
        pids: i64,
        generic_resources: Vec<GenericResource>,
    }

    struct GenericResource of GenericResource {
        discrete_resource_spec: Option<DiscreteResource>,
    }

    struct EndpointSpec of EndpointSpec {
        mode: String,
        ports: Vec<PortConfig>,
    }

    struct PortConfig of PortConfig {
        protocol: String,
        target_port: u32,
        published_port: u32,
        publish_mode: String,
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_released_spec_has_the_json_of_the_full_one_without_the_newer_fields() {
        let released = json!({
            "Name": "web",
            "TaskTemplate": {
                "ContainerSpec": {"Image": "nginx", "TTY": true, "Mounts": [{"TmpfsOptions": {"SizeBytes": 1}}]},
                "Resources": {"Limits": {"NanoCPUs": 5}},
            },
            "EndpointSpec": {"Ports": [{"TargetPort": 80}]},
        });
        let mut newer = released.clone();
        newer["TaskTemplate"]["ContainerSpec"]["OomScoreAdj"] = json!(100);
        newer["EndpointSpec"]["Ports"][0]["Name"] = json!("http");
        let spec: ServiceSpec = serde_json::from_value(newer).unwrap();
        assert_eq!(spec.endpoint_spec.ports[0].target_port, 80);
        assert_eq!(json!(spec), released);
        assert_eq!(ServiceSpec::from(docker_api::ServiceSpec::from(spec.clone())), spec);
    }
}
