//! Turns a service of the file into the one that the client creates.
use std::collections::{BTreeMap, BTreeSet};

use docker_api::{
    ConfigReference, ContainerSpec, CredentialSpec, DiscreteResource, DnsConfig, Driver, EndpointSpec,
    FileTarget, GenericResource, Global, GlobalJob, Healthcheck, NetworkAttachment, Placement,
    PlacementPreference, PortConfig, Privileges, Replicated, ReplicatedJob, ResourceRequirements, Resources,
    RestartPolicy, RuntimeTarget, SecretReference, ServiceMode, ServiceSpec, SpreadOver, TaskSpec, Ulimit,
    UpdateConfig,
};

use super::{Converter, IMAGE_LABEL, Problem, is_built_in};
use crate::compose::{self, Deploy, FileObject, FileReference, Service};
use crate::error::ErrorKind;
use crate::{image, units};

impl Converter<'_> {
    pub(super) fn service(&self, name: &str, service: &Service) -> Result<ServiceSpec, Problem> {
        let secrets = self.secret_references(service)?;
        let configs = self.config_references(service)?;
        let deploy = &service.deploy;
        let mode = mode(deploy)?;
        let mounts: Vec<_> =
            service.volumes.0.iter().map(|mount| self.mount(mount)).collect::<Result<_, _>>()?;
        let resources = resources(&deploy.resources)?;
        let restart_policy = restart_policy(&service.restart, deploy.restart_policy.as_ref())?;
        let healthcheck = service.healthcheck.as_ref().map(healthcheck).transpose()?;
        let networks = self.attachments(name, service)?;
        let credential_spec = self.credential_spec(&service.credential_spec, &configs)?;
        let (capability_add, capability_drop) = capabilities(&service.cap_add, &service.cap_drop);
        let container_spec = ContainerSpec {
            image: image::with_tag(&service.image),
            labels: self.labels(&service.labels.0),
            command: service.entrypoint.0.clone(),
            args: service.command.0.clone(),
            hostname: service.hostname.clone(),
            env: environment(&service.environment.0),
            dir: service.working_dir.clone(),
            user: service.user.clone(),
            privileges: Privileges { credential_spec, ..Privileges::default() },
            init: service.init,
            stop_signal: service.stop_signal.clone(),
            tty: service.tty,
            open_stdin: service.stdin_open,
            read_only: service.read_only,
            mounts,
            stop_grace_period: service.stop_grace_period,
            healthcheck,
            hosts: service.extra_hosts.0.iter().filter_map(|host| address_first(host)).collect(),
            dns_config: DnsConfig {
                nameservers: service.dns.clone(),
                search: service.dns_search.clone(),
                options: Vec::new(),
            },
            secrets,
            configs,
            isolation: service.isolation.clone(),
            sysctls: service.sysctls.0.clone(),
            capability_add,
            capability_drop,
            ulimits: service.ulimits.iter().map(|(name, limit)| ulimit(name, *limit)).collect(),
            ..ContainerSpec::default()
        };
        let log_driver = service.logging.as_ref().map(|logging| Driver {
            name: logging.driver.clone(),
            options: logging.options.clone().unwrap_or_default().0,
        });
        let mut labels = self.labels(&deploy.labels.0);
        labels.insert(IMAGE_LABEL.to_owned(), service.image.clone());
        Ok(ServiceSpec {
            name: self.name("", name),
            labels,
            task_template: TaskSpec {
                container_spec,
                resources,
                restart_policy,
                placement: placement(&deploy.placement),
                networks,
                log_driver,
                force_update: 0,
            },
            mode,
            update_config: deploy.update_config.as_ref().map(update_config),
            rollback_config: deploy.rollback_config.as_ref().map(update_config),
            endpoint_spec: endpoint_spec(&deploy.endpoint_mode, &service.ports.0),
        })
    }

    fn attachments(&self, name: &str, service: &Service) -> Result<Vec<NetworkAttachment>, Problem> {
        let default = BTreeMap::from([("default".to_owned(), None)]);
        let networks = if service.networks.is_empty() { &default } else { &service.networks };
        let attach = |(key, options): (&String, &Option<compose::ServiceNetwork>)| {
            let network = self.compose.networks.get(key);
            if network.is_none() && key != "default" {
                let message = format!("undefined network \"{key}\"");
                return Err(Problem::new(ErrorKind::Reference, message, &["networks", key])
                    .with_help(format!("add `{key}:` to the top-level `networks`")));
            }
            let target = self.name(network.map_or("", |network| &network.name), key);
            let compose::ServiceNetwork { mut aliases, driver_opts, .. } =
                options.clone().unwrap_or_default();
            if !is_built_in(&target) {
                aliases.push(name.to_owned());
            }
            Ok(NetworkAttachment { target, aliases, driver_opts: driver_opts.0 })
        };
        let mut attachments: Vec<NetworkAttachment> =
            networks.iter().map(attach).collect::<Result<_, _>>()?;
        attachments.sort_by(|left, right| left.target.cmp(&right.target));
        Ok(attachments)
    }

    fn secret_references(&self, service: &Service) -> Result<Vec<SecretReference>, Problem> {
        let mut references = Vec::new();
        let mut files = BTreeSet::new();
        for reference in &service.secrets.0 {
            let (secret_name, file) = self.file_target("secret", &self.compose.secrets, reference)?;
            check_target("secret", &secret_name, &file, &mut files)?;
            references.push(SecretReference { file, secret_id: String::new(), secret_name });
        }
        references.sort_by(|left, right| left.secret_name.cmp(&right.secret_name));
        Ok(references)
    }

    fn config_references(&self, service: &Service) -> Result<Vec<ConfigReference>, Problem> {
        let mut references = Vec::new();
        let mut files = BTreeSet::new();
        for reference in &service.configs.0 {
            let (config_name, file) = self.file_target("config", &self.compose.configs, reference)?;
            check_target("config", &config_name, &file, &mut files)?;
            references.push(ConfigReference { file: Some(file), config_name, ..ConfigReference::default() });
        }
        let key = &service.credential_spec.config;
        if !key.is_empty() {
            let config = defined("config", &self.compose.configs, key, &["credential_spec", "config"])?;
            references.push(ConfigReference {
                runtime: Some(RuntimeTarget {}),
                config_name: self.name(&config.name, key),
                ..ConfigReference::default()
            });
        }
        references.sort_by(|left, right| left.config_name.cmp(&right.config_name));
        Ok(references)
    }

    /// The name of a config or secret, and the file as which it is mounted.
    fn file_target(
        &self,
        kind: &str,
        objects: &BTreeMap<String, FileObject>,
        reference: &FileReference,
    ) -> Result<(String, FileTarget), Problem> {
        let FileReference { source, target, uid, gid, mode } = reference;
        let object = defined(kind, objects, source, &[&format!("{kind}s"), source])?;
        let or =
            |text: &String, default: &str| if text.is_empty() { default.to_owned() } else { text.clone() };
        let file = FileTarget {
            name: or(target, source),
            uid: or(uid, "0"),
            gid: or(gid, "0"),
            mode: mode.unwrap_or(0o444),
        };
        Ok((self.name(&object.name, source), file))
    }

    fn credential_spec(
        &self,
        spec: &compose::CredentialSpec,
        configs: &[ConfigReference],
    ) -> Result<Option<CredentialSpec>, Problem> {
        let compose::CredentialSpec { config, file, registry } = spec.clone();
        let sources = [("\"Config\"", &config), ("\"File\"", &file), ("\"Registry\"", &registry)];
        let given: Vec<&str> =
            sources.iter().filter(|(_, value)| !value.is_empty()).map(|(name, _)| *name).collect();
        let both = match given.as_slice() {
            [] => return Ok(None),
            [_] if config.is_empty() => return Ok(Some(CredentialSpec { config, file, registry })),
            [_] => {
                // The client finds a config by its key only, not by a name of its own.
                let names = [config.clone(), self.name("", &config)];
                let is_used = |name: &&String| configs.iter().any(|config| config.config_name == **name);
                let Some(config) = names.iter().find(is_used).cloned() else {
                    let message = format!(
                        "invalid credential spec: spec specifies config {config}, but no such config can be found"
                    );
                    return Err(Problem::new(ErrorKind::Reference, message, &["credential_spec", "config"]));
                };
                return Ok(Some(CredentialSpec { config, file, registry }));
            }
            [first, second] => format!("{first} and {second}"),
            [before @ .., last] => format!("{}, and {last}", before.join(", ")),
        };
        let message = format!("invalid credential spec: cannot specify both {both}");
        Err(Problem::new(ErrorKind::Conflict, message, &["credential_spec"]))
    }
}

fn defined<'a>(
    kind: &str,
    objects: &'a BTreeMap<String, FileObject>,
    key: &str,
    keys: &[&str],
) -> Result<&'a FileObject, Problem> {
    objects.get(key).ok_or_else(|| {
        Problem::new(ErrorKind::Reference, format!("undefined {kind} \"{key}\""), keys)
            .with_help(format!("add `{key}:` to the top-level `{kind}s`"))
    })
}

/// Two configs cannot be the same file, and neither can two secrets.
fn check_target(
    kind: &str,
    name: &str,
    file: &FileTarget,
    files: &mut BTreeSet<String>,
) -> Result<(), Problem> {
    if files.insert(file.name.clone()) {
        return Ok(());
    }
    let message = format!("duplicate {kind} target for {name} not allowed");
    Err(Problem::new(ErrorKind::Conflict, message, &[&format!("{kind}s")]))
}

fn mode(deploy: &Deploy) -> Result<ServiceMode, Problem> {
    let replicas = deploy.replicas;
    let mut mode = ServiceMode::default();
    match deploy.mode.as_str() {
        "global" | "global-job" if replicas.is_some() => {
            let message = "replicas can only be used with replicated or replicated-job mode";
            return Err(Problem::new(ErrorKind::Conflict, message, &["deploy", "replicas"])
                .with_help("remove `replicas`: a global service has one task on each node"));
        }
        "global" => mode.global = Some(Global {}),
        "global-job" => mode.global_job = Some(GlobalJob {}),
        "replicated-job" => {
            mode.replicated_job =
                Some(ReplicatedJob { max_concurrent: replicas, total_completions: replicas });
        }
        "" | "replicated" => mode.replicated = Some(Replicated { replicas }),
        unknown => {
            return Err(Problem::new(
                ErrorKind::Conflict,
                format!("Unknown mode: {unknown}"),
                &["deploy", "mode"],
            )
            .with_help("write replicated, global, replicated-job or global-job"));
        }
    }
    Ok(mode)
}

fn resources(resources: &compose::Resources) -> Result<ResourceRequirements, Problem> {
    let cpus = |text: &str, kind| match text {
        "" => Ok(0),
        _ => units::cpus(text).map_err(|error| {
            Problem::new(ErrorKind::Decode, error.to_string(), &["deploy", "resources", kind, "cpus"])
                .with_help("write a number with at most nine decimal places, such as '0.5'")
        }),
    };
    let limits = |limits: &compose::Limits| -> Result<Resources, Problem> {
        Ok(Resources {
            nano_cpus: cpus(&limits.cpus, "limits")?,
            memory_bytes: limits.memory.0,
            pids: limits.pids,
            generic_resources: Vec::new(),
        })
    };
    let generic = |resource: &compose::GenericResource| {
        let discrete = resource.discrete_resource_spec.clone();
        let discrete = discrete.map(|amount| DiscreteResource { kind: amount.kind, value: amount.value });
        GenericResource { discrete_resource_spec: discrete, ..GenericResource::default() }
    };
    let reservations = |reservations: &compose::Reservations| -> Result<Resources, Problem> {
        Ok(Resources {
            nano_cpus: cpus(&reservations.cpus, "reservations")?,
            memory_bytes: reservations.memory.0,
            pids: 0,
            generic_resources: reservations.generic_resources.iter().map(generic).collect(),
        })
    };
    Ok(ResourceRequirements {
        limits: resources.limits.as_ref().map(limits).transpose()?,
        reservations: resources.reservations.as_ref().map(reservations).transpose()?,
        ..ResourceRequirements::default()
    })
}

/// The policy under `deploy`, or else what `restart` says. `restart: no` gives none, which the manager takes as `any`.
fn restart_policy(
    restart: &str,
    policy: Option<&compose::RestartPolicy>,
) -> Result<Option<RestartPolicy>, Problem> {
    if let Some(compose::RestartPolicy { condition, delay, max_attempts, window }) = policy.cloned() {
        return Ok(Some(RestartPolicy { condition, delay, max_attempts, window }));
    }
    let (name, attempts) = restart.split_once(':').unwrap_or((restart, ""));
    let invalid = |message: String| {
        Problem::new(ErrorKind::Decode, message, &["restart"])
            .with_help("write no, always, unless-stopped, on-failure or on-failure:3")
    };
    if name.is_empty() && restart.contains(':') {
        return Err(invalid("invalid restart policy format: no policy provided before colon".to_owned()));
    }
    let attempts = match attempts {
        "" => 0,
        _ => units::integer(attempts).map_err(|_| {
            invalid("invalid restart policy format: maximum retry count must be an integer".to_owned())
        })?,
    };
    let condition =
        |condition: &str| RestartPolicy { condition: condition.to_owned(), ..RestartPolicy::default() };
    match name {
        "" | "no" => Ok(None),
        "always" | "unless-stopped" => Ok(Some(condition("any"))),
        "on-failure" => Ok(Some(RestartPolicy {
            max_attempts: Some(attempts.cast_unsigned()),
            ..condition("on-failure")
        })),
        _ => Err(invalid(format!("unknown restart policy: {restart}"))),
    }
}

fn healthcheck(check: &compose::Healthcheck) -> Result<Healthcheck, Problem> {
    if check.disable {
        if !check.test.0.is_empty() {
            let message = "test and disable can't be set at the same time";
            return Err(Problem::new(ErrorKind::Conflict, message, &["healthcheck", "disable"]));
        }
        return Ok(Healthcheck { test: vec!["NONE".to_owned()], ..Healthcheck::default() });
    }
    Ok(Healthcheck {
        test: check.test.0.clone(),
        interval: check.interval.unwrap_or_default(),
        timeout: check.timeout.unwrap_or_default(),
        start_period: check.start_period.unwrap_or_default(),
        start_interval: check.start_interval.unwrap_or_default(),
        retries: check.retries.unwrap_or_default().cast_signed(),
    })
}

fn placement(placement: &compose::Placement) -> Placement {
    let preference = |preference: &compose::Preference| PlacementPreference {
        spread: SpreadOver { spread_descriptor: preference.spread.clone() },
    };
    Placement {
        constraints: placement.constraints.clone(),
        preferences: placement.preferences.iter().map(preference).collect(),
        max_replicas: placement.max_replicas_per_node.0,
        platforms: Vec::new(),
    }
}

fn update_config(config: &compose::UpdateConfig) -> UpdateConfig {
    UpdateConfig {
        parallelism: config.parallelism.unwrap_or(1),
        delay: config.delay,
        failure_action: config.failure_action.clone(),
        monitor: config.monitor,
        max_failure_ratio: config.max_failure_ratio,
        order: config.order.clone(),
    }
}

fn endpoint_spec(mode: &str, ports: &[compose::Port]) -> EndpointSpec {
    let port = |port: &compose::Port| PortConfig {
        protocol: port.protocol.clone(),
        target_port: port.target,
        published_port: port.published,
        publish_mode: port.mode.clone(),
        ..PortConfig::default()
    };
    let mut ports: Vec<PortConfig> = ports.iter().map(port).collect();
    ports.sort_by_key(|port| port.published_port);
    EndpointSpec { mode: mode.to_lowercase(), ports }
}

fn environment(variables: &BTreeMap<String, Option<String>>) -> Vec<String> {
    let line = |(name, value): (&String, &Option<String>)| match value {
        Some(value) => format!("{name}={value}"),
        None => name.clone(),
    };
    let mut lines: Vec<String> = variables.iter().map(line).collect();
    lines.sort();
    lines
}

/// `NAME:ADDRESS` as `ADDRESS NAME`
fn address_first(host: &str) -> Option<String> {
    host.split_once(':').map(|(name, address)| format!("{address} {name}"))
}

fn ulimit(name: &str, limit: compose::Ulimit) -> Ulimit {
    Ulimit { name: name.to_owned(), hard: limit.hard, soft: limit.soft }
}

/// The capabilities to add and to drop. `ALL` stands for all others, and adding wins.
fn capabilities(add: &[String], drop: &[String]) -> (Vec<String>, Vec<String>) {
    let normalized = |names: &[String]| {
        let names: BTreeSet<String> = names.iter().map(|name| capability(name)).collect();
        if names.contains("ALL") { BTreeSet::from(["ALL".to_owned()]) } else { names }
    };
    let add = normalized(add);
    let drop = normalized(drop);
    let is_real = |name: &String| name != "RESET";
    let dropped = drop.difference(&add).filter(|name| is_real(name)).cloned().collect();
    (add.into_iter().filter(is_real).collect(), dropped)
}

fn capability(name: &str) -> String {
    let name = name.trim().to_uppercase();
    if matches!(name.as_str(), "ALL" | "RESET") || name.starts_with("CAP_") {
        name
    } else {
        format!("CAP_{name}")
    }
}
