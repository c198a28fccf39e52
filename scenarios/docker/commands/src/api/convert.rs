//! Converts specs of the Engine API into the simulator's model, as an engine converts them for SwarmKit.
//!
//! An engine checks a few enumerations and fills in a few defaults; the manager validates the rest.
use std::collections::BTreeMap;
use std::sync::Arc;

use docker_api::{self as api, Nanoseconds};
use sim_core::kernel::SimDuration;
use sim_core::model::command::{
    ClientWait, NetworkReference, ResolveImage, STACK_IMAGE_LABEL, ServiceCreate, StackDeploy,
};
use sim_core::model::spec::{
    ContainerOptions, DnsConfig, Driver, HealthConfig, Limits, Mount, MountKind, MountOptions,
    SecurityProfiles, Ulimit,
};
use sim_core::model::{
    Annotations, ContainerSpec, EndpointMode, EndpointSpec, FailureAction, FileKind, FileReference, FileSpec,
    FileTarget, GenericResource, Placement, Platform, PortConfig, PublishMode, Reservations,
    ResourceRequirements, RestartCondition, RestartPolicy, ServiceMode, ServiceSpec, TaskSpec,
    TransportProtocol, UpdateConfig, UpdateOrder,
};

pub use super::network::{address_range, network};
pub use super::swarm::node;

/// Billionths in a whole.
const BILLION: f64 = 1e9;

/// A secret.
pub fn secret(spec: &api::SecretSpec) -> FileSpec {
    FileSpec {
        annotations: annotations(&spec.name, &spec.labels),
        driver: spec.driver.as_ref().map(driver),
        templating: spec.templating.as_ref().map(driver),
        ..FileSpec::new(FileKind::Secret, "", &spec.data)
    }
}

/// A config.
pub fn config(spec: &api::ConfigSpec) -> FileSpec {
    FileSpec {
        annotations: annotations(&spec.name, &spec.labels),
        templating: spec.templating.as_ref().map(driver),
        ..FileSpec::new(FileKind::Config, "", &spec.data)
    }
}

/// A service. Networks, secrets and configs are still names.
///
/// # Errors
/// The message with which an engine rejects an unknown mode, order, condition or mount type.
pub fn service(spec: &api::ServiceSpec) -> Result<ServiceCreate, String> {
    let networks = spec.task_template.networks.iter().map(|attachment| NetworkReference {
        network: attachment.target.clone(),
        aliases: attachment.aliases.clone(),
        driver_options: attachment.driver_opts.clone(),
    });
    Ok(ServiceCreate {
        spec: ServiceSpec {
            annotations: annotations(&spec.name, &spec.labels),
            task: Arc::new(task(&spec.task_template)?),
            mode: mode(&spec.mode)?,
            update: spec.update_config.as_ref().map(update).transpose()?,
            rollback: spec.rollback_config.as_ref().map(update).transpose()?,
            endpoint: Some(endpoint(&spec.endpoint_spec)?),
        },
        networks: networks.collect(),
        wait: ClientWait::Detach,
        resolve_image: false,
    })
}

/// Removes the digest and the platforms that a real registry gave to an existing service. The simulated registry provides
/// both. A digest that the user has chosen stays.
pub fn unpin(create: &mut ServiceCreate) {
    let is_chosen =
        create.spec.annotations.labels.get(STACK_IMAGE_LABEL).is_some_and(|image| image.contains('@'));
    let task = Arc::make_mut(&mut create.spec.task);
    if let Some(placement) = &mut task.placement {
        placement.platforms.clear();
    }
    let container = &mut task.container;
    let tagged = container.image.split_once('@').map(|(image, _)| image.to_owned());
    let has_tag = |image: &String| image.rsplit('/').next().is_some_and(|name| name.contains(':'));
    if let Some(image) = tagged.filter(|image| !is_chosen && has_tag(image)) {
        container.image = image;
        container.digest = Some(0);
    }
}

/// The deployment of the objects of a stack, without further options.
///
/// # Errors
/// The message with which an engine rejects one of them.
pub fn stack(name: &str, objects: stacks::Objects) -> Result<StackDeploy, String> {
    let service = |spec: &api::ServiceSpec| {
        service(spec).map_err(|error| format!("failed to create service {}: {error}", spec.name))
    };
    let network = |spec: &api::NetworkSpec| {
        network(spec).map_err(|error| format!("failed to create network {}: {error}", spec.name))
    };
    Ok(StackDeploy {
        stack: name.to_owned(),
        networks: objects.networks.iter().map(network).collect::<Result<_, _>>()?,
        external_networks: objects.external_networks,
        files: objects.secrets.iter().map(secret).chain(objects.configs.iter().map(config)).collect(),
        services: objects.services.iter().map(service).collect::<Result<_, _>>()?,
        prune: false,
        resolve_image: ResolveImage::default(),
        wait: ClientWait::Detach,
        warnings: String::new(),
    })
}

/// The values of `--resolve-image`.
pub const RESOLVE_IMAGE: [(&str, ResolveImage); 3] =
    [("always", ResolveImage::Always), ("changed", ResolveImage::Changed), ("never", ResolveImage::Never)];

/// The meaning of one of them.
///
/// # Errors
/// With the words that are allowed.
pub fn resolve_image(word: &str) -> Result<ResolveImage, &'static str> {
    let known = RESOLVE_IMAGE.into_iter().find(|(name, _)| *name == word);
    known.map(|(_, value)| value).ok_or("expected one of: always, changed, never")
}

/// The spec of a task, without its networks.
fn task(spec: &api::TaskSpec) -> Result<TaskSpec, String> {
    Ok(TaskSpec {
        container: container(&spec.container_spec, &spec.resources)?,
        resources: Some(resources(&spec.resources)),
        restart: spec.restart_policy.as_ref().map(restart).transpose()?,
        placement: Some(placement(&spec.placement)),
        networks: Vec::new(),
        log_driver: spec.log_driver.as_ref().map(driver),
        force_update: spec.force_update,
    })
}

pub(super) fn annotations(name: &str, labels: &BTreeMap<String, String>) -> Annotations {
    Annotations { name: name.to_owned(), labels: labels.clone() }
}

pub(super) fn driver(driver: &api::Driver) -> Driver {
    Driver { name: driver.name.clone(), options: driver.options.clone() }
}

/// Negative durations become very long ones, which the manager refuses.
fn duration(time: Nanoseconds) -> SimDuration {
    SimDuration::from_nanos(time.0.cast_unsigned())
}

/// Zero stands for the default.
fn unless_zero(time: Nanoseconds) -> Option<SimDuration> {
    (time.0 != 0).then(|| duration(time))
}

pub(crate) fn health_config(check: &api::Healthcheck) -> HealthConfig {
    HealthConfig {
        test: check.test.clone(),
        interval: unless_zero(check.interval),
        timeout: unless_zero(check.timeout),
        retries: u32::try_from(check.retries).unwrap_or(u32::MAX),
        start_period: unless_zero(check.start_period),
        start_interval: unless_zero(check.start_interval),
    }
}

fn mode(mode: &api::ServiceMode) -> Result<ServiceMode, String> {
    let api::ServiceMode { replicated, global, replicated_job, global_job } = mode;
    let modes = [replicated.is_some(), global.is_some(), replicated_job.is_some(), global_job.is_some()];
    if modes.into_iter().filter(|is_set| *is_set).count() > 1 {
        return Err("must specify only one service mode".to_owned());
    }
    Ok(if global.is_some() {
        ServiceMode::Global
    } else if global_job.is_some() {
        ServiceMode::GlobalJob
    } else if let Some(job) = replicated_job {
        let max_concurrent = job.max_concurrent.unwrap_or(1);
        let total_completions = job.total_completions.unwrap_or(max_concurrent);
        ServiceMode::ReplicatedJob { max_concurrent, total_completions }
    } else {
        ServiceMode::Replicated { replicas: replicated.as_ref().and_then(|mode| mode.replicas).unwrap_or(1) }
    })
}

fn update(config: &api::UpdateConfig) -> Result<UpdateConfig, String> {
    // The shortest decimal number that stands for the value is the one that the user wrote.
    let ratio: f64 = config.max_failure_ratio.to_string().parse().unwrap_or_default();
    #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "the manager refuses others")]
    let max_failure_ratio_ppb = (ratio * BILLION).round() as u32;
    Ok(UpdateConfig {
        parallelism: config.parallelism,
        delay: duration(config.delay),
        failure_action: match config.failure_action.as_str() {
            "" | "pause" => FailureAction::Pause,
            "continue" => FailureAction::Continue,
            "rollback" => FailureAction::Rollback,
            other => return Err(format!("unrecognized update failure action {other}")),
        },
        monitor: unless_zero(config.monitor),
        max_failure_ratio_ppb,
        order: match config.order.as_str() {
            "" | "stop-first" => UpdateOrder::StopFirst,
            "start-first" => UpdateOrder::StartFirst,
            other => return Err(format!("unrecognized update order {other}")),
        },
    })
}

fn endpoint(spec: &api::EndpointSpec) -> Result<EndpointSpec, String> {
    let mode = match spec.mode.as_str() {
        "" | "vip" => EndpointMode::Vip,
        "dnsrr" => EndpointMode::DnsRoundRobin,
        other => return Err(format!("invalid resolution mode: {other:?}")),
    };
    let port = |port: &api::PortConfig| {
        let number = |number: u32| u16::try_from(number).map_err(|_| format!("invalid port {number}"));
        Ok(PortConfig {
            name: port.name.clone(),
            // Unknown protocols default to TCP.
            protocol: TransportProtocol::from_name(&port.protocol.to_lowercase()).unwrap_or_default(),
            target_port: number(port.target_port)?,
            published_port: number(port.published_port)?,
            publish_mode: match port.publish_mode.to_lowercase().as_str() {
                "host" => PublishMode::Host,
                _ => PublishMode::Ingress,
            },
        })
    };
    Ok(EndpointSpec { mode, ports: spec.ports.iter().map(port).collect::<Result<_, String>>()? })
}

fn resources(requirements: &api::ResourceRequirements) -> ResourceRequirements {
    let limits = requirements.limits.as_ref().map(|limits| Limits {
        nano_cpus: limits.nano_cpus,
        memory_bytes: limits.memory_bytes,
        pids: limits.pids,
    });
    let generic = |resource: &api::GenericResource| {
        if let Some(amount) = &resource.discrete_resource_spec {
            return Some(GenericResource::Discrete { kind: amount.kind.clone(), value: amount.value });
        }
        // The engine accepts a named reservation, but no node ever satisfies it.
        let named = resource.named_resource_spec.as_ref()?;
        Some(GenericResource::Named { kind: named.kind.clone(), value: named.value.clone() })
    };
    let reservations = requirements.reservations.as_ref().map(|reservations| Reservations {
        nano_cpus: reservations.nano_cpus,
        memory_bytes: reservations.memory_bytes,
        generic: reservations.generic_resources.iter().filter_map(generic).collect(),
    });
    ResourceRequirements { limits, reservations }
}

fn restart(policy: &api::RestartPolicy) -> Result<RestartPolicy, String> {
    Ok(RestartPolicy {
        condition: match policy.condition.as_str() {
            "" | "any" => RestartCondition::Any,
            "on-failure" => RestartCondition::OnFailure,
            "none" => RestartCondition::None,
            other => return Err(format!("invalid RestartCondition: {other:?}")),
        },
        delay: policy.delay.map(duration),
        max_attempts: policy.max_attempts.unwrap_or(0),
        window: policy.window.map(duration),
    })
}

fn placement(placement: &api::Placement) -> Placement {
    let platform = |platform: &api::Platform| Platform {
        os: platform.os.clone(),
        architecture: platform.architecture.clone(),
    };
    Placement {
        constraints: placement.constraints.clone(),
        preferences: placement
            .preferences
            .iter()
            .map(|preference| preference.spread.spread_descriptor.clone())
            .collect(),
        max_replicas: placement.max_replicas,
        platforms: placement.platforms.iter().map(platform).collect(),
    }
}

fn container(
    spec: &api::ContainerSpec,
    resources: &api::ResourceRequirements,
) -> Result<ContainerSpec, String> {
    let target = |file: &api::FileTarget| FileTarget {
        name: file.name.clone(),
        uid: file.uid.clone(),
        gid: file.gid.clone(),
        mode: file.mode,
    };
    let secret = |reference: &api::SecretReference| FileReference {
        file: None,
        name: reference.secret_name.clone(),
        target: Some(target(&reference.file)),
    };
    let config = |reference: &api::ConfigReference| FileReference {
        file: None,
        name: reference.config_name.clone(),
        target: reference.file.as_ref().map(target),
    };
    let health = spec.healthcheck.as_ref().map(health_config);
    Ok(ContainerSpec {
        image: spec.image.clone(),
        digest: None,
        labels: spec.labels.clone(),
        command: spec.command.clone(),
        args: spec.args.clone(),
        hostname: spec.hostname.clone(),
        env: spec.env.clone(),
        user: spec.user.clone(),
        directory: spec.dir.clone(),
        mounts: spec.mounts.iter().map(mount).collect::<Result<_, String>>()?,
        stop_signal: spec.stop_signal.clone(),
        stop_grace_period: spec.stop_grace_period.map(duration),
        pull_options: None,
        health,
        hosts: spec.hosts.clone(),
        dns: DnsConfig {
            nameservers: spec.dns_config.nameservers.clone(),
            search: spec.dns_config.search.clone(),
            options: spec.dns_config.options.clone(),
        },
        secrets: spec.secrets.iter().map(secret).collect(),
        configs: spec.configs.iter().map(config).collect(),
        other: options(spec, resources).to_text(),
    })
}

/// The options that have no effect in the simulation.
fn options(spec: &api::ContainerSpec, resources: &api::ResourceRequirements) -> ContainerOptions {
    let mut options = ContainerOptions::default();
    options.init = spec.init;
    options.tty = spec.tty;
    options.open_stdin = spec.open_stdin;
    options.read_only = spec.read_only;
    options.isolation.clone_from(&spec.isolation);
    options.oom_score_adj = spec.oom_score_adj;
    options.swap_bytes = resources.swap_bytes;
    options.swappiness = resources.memory_swappiness;
    options.groups.clone_from(&spec.groups);
    options.capabilities_added.clone_from(&spec.capability_add);
    options.capabilities_dropped.clone_from(&spec.capability_drop);
    options.sysctls.clone_from(&spec.sysctls);
    options.ulimits =
        spec.ulimits.iter().map(|limit| Ulimit::new(&limit.name, limit.soft, limit.hard)).collect();
    if let Some(api::CredentialSpec { config, file, registry }) = &spec.privileges.credential_spec {
        let sources = [("config", config), ("file", file), ("registry", registry)];
        let source = sources.into_iter().find(|(_, name)| !name.is_empty());
        options.credential_spec = source.map(|(kind, name)| (kind.to_owned(), name.clone()));
    }
    if let Some(api::SelinuxContext { disable, user, role, r#type, level }) = &spec.privileges.selinux_context
    {
        options.selinux_disabled = *disable;
        options.selinux_labels = [user, role, r#type, level].map(String::clone);
    }
    options.no_new_privileges = spec.privileges.no_new_privileges;
    options.set_security_profiles(security_profiles(&spec.privileges));
    options
}

/// An engine takes an unknown mode for the default.
fn security_profiles(privileges: &api::Privileges) -> SecurityProfiles {
    let known = |mode: &str, modes: &[&str]| if modes.contains(&mode) { mode } else { "default" }.to_owned();
    let mut profiles = SecurityProfiles::default();
    if let Some(seccomp) = &privileges.seccomp {
        profiles.seccomp_mode = known(&seccomp.mode, &["unconfined", "custom"]);
        seccomp.profile.as_str().clone_into(&mut profiles.seccomp_profile);
    }
    if let Some(app_armor) = &privileges.app_armor {
        profiles.apparmor_mode = known(&app_armor.mode, &["disabled"]);
    }
    profiles
}

fn mount(mount: &api::Mount) -> Result<Mount, String> {
    let kind = match mount.r#type.to_lowercase().as_str() {
        // An absent type defaults to a bind mount.
        "" | "bind" => MountKind::Bind,
        "volume" => MountKind::Volume,
        "tmpfs" => MountKind::Tmpfs,
        "npipe" => MountKind::NamedPipe,
        "cluster" => MountKind::Cluster,
        _ => return Err(format!("invalid MountType: {:?}", mount.r#type)),
    };
    let volume = mount.volume_options.clone().unwrap_or_default();
    let volume_driver = volume.driver_config.unwrap_or_default();
    let bind = mount.bind_options.clone().unwrap_or_default();
    let recursion = [
        (bind.non_recursive, "disabled"),
        (bind.read_only_non_recursive, "writable"),
        (bind.read_only_force_recursive, "readonly"),
    ];
    let recursion: Vec<&str> =
        recursion.into_iter().filter_map(|(is_set, value)| is_set.then_some(value)).collect();
    let switch = |is_on: bool| if is_on { "true".to_owned() } else { String::new() };
    let tmpfs = mount.tmpfs_options.clone().unwrap_or_default();
    let number = |number: i64| if number == 0 { String::new() } else { number.to_string() };
    let other = [
        ("volume-nocopy", switch(volume.no_copy)),
        ("volume-subpath", volume.subpath),
        ("bind-propagation", bind.propagation),
        ("bind-recursive", recursion.join(",")),
        ("bind-create-src", switch(bind.create_mountpoint)),
        ("tmpfs-size", number(tmpfs.size_bytes)),
        ("tmpfs-mode", number(tmpfs.mode.into())),
        ("consistency", mount.consistency.clone()),
    ];
    let other = other.into_iter().filter(|(_, value)| !value.is_empty());
    let mut options = MountOptions {
        driver: volume_driver.options,
        labels: volume.labels,
        other: other.map(|(name, value)| (name.to_owned(), value)).collect(),
    };
    options.set_tmpfs_options(&tmpfs.options);
    Ok(Mount {
        kind,
        source: mount.source.clone(),
        target: mount.target.clone(),
        read_only: mount.read_only,
        driver: volume_driver.name,
        options,
    })
}
