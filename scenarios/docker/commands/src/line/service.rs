//! `docker service ...`, and the spec that `create` builds from its flags.
use std::sync::Arc;

use clap::{Args, Subcommand};
use sim_core::model::command::{ClientWait, LogPrefix, ServiceCommand, ServiceCreate};
use sim_core::model::spec::ContainerSpec;
use sim_core::model::{
    Annotations, DockerCommand, EndpointSpec, Placement, Reservations, ResourceRequirements, ServiceMode,
    ServiceSpec, TaskSpec,
};

use super::container::ListFlags;
use super::flags::{ServiceFlags, WaitFlags};
use super::host::LogFlags;
use super::listing;
use super::update::UpdateArgs;
use super::values::{self, Refused, refused};
use super::{CommandError, format};

#[derive(Debug, Subcommand)]
pub(super) enum ServiceArgs {
    Create(Box<CreateArgs>),
    Update(Box<UpdateArgs>),
    Scale {
        #[arg(short, long)]
        detach: bool,
        #[arg(required = true, value_name = "SERVICE=REPLICAS", value_parser = scale)]
        services: Vec<(String, u64)>,
    },
    Rollback {
        #[command(flatten)]
        wait: WaitFlags,
        service: String,
    },
    #[command(alias = "remove")]
    Rm {
        #[arg(required = true, value_name = "SERVICE")]
        services: Vec<String>,
    },
    #[command(alias = "list")]
    Ls(listing::ListFlags),
    Ps {
        #[command(flatten)]
        flags: listing::TaskFlags,
        #[arg(required = true, value_name = "SERVICE")]
        services: Vec<String>,
    },
    Logs {
        #[command(flatten)]
        flags: LogFlags,
        #[arg(long)]
        raw: bool,
        #[arg(long)]
        no_task_ids: bool,
        #[arg(long)]
        no_trunc: bool,
        #[arg(long)]
        no_resolve: bool,
        service: String,
    },
    Inspect {
        #[arg(long)]
        pretty: bool,
        #[arg(short, long)]
        format: Option<String>,
        #[arg(required = true, value_name = "SERVICE")]
        services: Vec<String>,
    },
}

/// `docker service create`. Flags end at the image: the words after it are arguments of the program.
#[derive(Debug, Args)]
pub(super) struct CreateArgs {
    #[arg(long, default_value = "")]
    name: String,
    #[arg(long, default_value = "replicated")]
    mode: String,
    #[arg(long, value_parser = values::replicas)]
    replicas: Option<u64>,
    #[arg(long, value_parser = values::replicas)]
    max_concurrent: Option<u64>,
    #[arg(long, value_parser = values::number)]
    replicas_max_per_node: Option<u64>,
    #[command(flatten)]
    flags: ServiceFlags,
    #[command(flatten)]
    lists: ListFlags,
    #[arg(required = true, trailing_var_arg = true, value_name = "IMAGE")]
    image_and_args: Vec<String>,
}

impl ServiceArgs {
    pub(super) fn into_command(self) -> Result<DockerCommand, CommandError> {
        Ok(DockerCommand::Service(match self {
            ServiceArgs::Create(args) => ServiceCommand::Create(Box::new(args.into_create()?)),
            ServiceArgs::Update(args) => args.into_command()?,
            ServiceArgs::Scale { detach, services } => {
                let wait = if detach { ClientWait::Detach } else { ClientWait::Progress };
                ServiceCommand::Scale { replicas: services, wait }
            }
            ServiceArgs::Rollback { wait, service } => {
                ServiceCommand::Rollback { service, wait: wait.wait() }
            }
            ServiceArgs::Rm { services } => ServiceCommand::Remove { services },
            ServiceArgs::Ls(flags) => ServiceCommand::List(flags.into_listing()?),
            ServiceArgs::Ps { flags, services } => {
                ServiceCommand::Tasks { services, listing: flags.into_listing()? }
            }
            ServiceArgs::Logs { flags, raw, no_task_ids, no_trunc, no_resolve, service } => {
                let prefix = LogPrefix { raw, no_task_ids, no_trunc, no_resolve };
                ServiceCommand::Logs { service, options: flags.into_options(), prefix }
            }
            ServiceArgs::Inspect { pretty, format, services } => {
                ServiceCommand::Inspect { services, format: format::of_inspect(format.as_deref(), pretty)? }
            }
        }))
    }
}

impl CreateArgs {
    fn into_create(self) -> Result<ServiceCreate, CommandError> {
        let mode = self.mode()?;
        let CreateArgs { name, flags, lists, image_and_args, .. } = self;
        let mut words = image_and_args.into_iter();
        let container = ContainerSpec {
            image: words.next().expect("the parser demands an image"),
            args: words.collect(),
            labels: lists.container_label.iter().cloned().collect(),
            env: lists.environment(),
            mounts: lists.mount.clone(),
            hosts: lists.host.clone(),
            dns: lists.dns(),
            secrets: lists.secret.clone(),
            configs: lists.config.clone(),
            ..ContainerSpec::default()
        };
        let generic = lists.generic_resources()?;
        let resources = ResourceRequirements {
            limits: Some(sim_core::model::spec::Limits::default()),
            reservations: Some(Reservations { generic, ..Reservations::default() }),
        };
        let placement = Placement {
            constraints: lists.constraint.clone(),
            preferences: lists.placement_pref.clone(),
            max_replicas: self.replicas_max_per_node.unwrap_or(0),
            platforms: Vec::new(),
        };
        let resources = Some(resources);
        let placement = Some(placement);
        let endpoint = Some(EndpointSpec { ports: lists.ports()?, ..EndpointSpec::default() });
        let mut spec = ServiceSpec {
            annotations: Annotations { name, labels: lists.label.iter().cloned().collect() },
            task: Arc::new(TaskSpec { container, resources, placement, ..TaskSpec::default() }),
            mode,
            update: None,
            rollback: None,
            endpoint,
        };
        let wait = flags.wait.wait();
        let resolve_image = !flags.no_resolve_image;
        for change in flags.into_changes()?.into_iter().chain(lists.others()) {
            change.apply(&mut spec, &|_| None).expect("no flag of both commands needs an existing service");
        }
        if mode.is_job() && (spec.update.is_some() || spec.rollback.is_some()) {
            return Err(CommandError::usage("update and rollback configuration is not supported for jobs"));
        }
        Ok(ServiceCreate { spec, networks: lists.network, wait, resolve_image })
    }

    /// The mode, with docker's rules for the flags of each mode.
    fn mode(&self) -> Result<ServiceMode, CommandError> {
        let not_for =
            |flag: bool, message: &str| if flag { Err(CommandError::usage(message)) } else { Ok(()) };
        let no_replicas = || {
            let message = "replicas can only be used with replicated or replicated-job mode";
            not_for(self.replicas.is_some(), message)?;
            let message = "replicas-max-per-node can only be used with replicated or replicated-job mode";
            not_for(self.replicas_max_per_node.is_some_and(|max| max > 0), message)
        };
        let not_concurrent = || {
            let message = "max-concurrent can only be used with replicated-job mode";
            not_for(self.max_concurrent.is_some(), message)
        };
        match self.mode.as_str() {
            "replicated" => {
                not_concurrent()?;
                Ok(ServiceMode::Replicated { replicas: self.replicas.unwrap_or(1) })
            }
            "replicated-job" => {
                let max_concurrent = self.max_concurrent.or(self.replicas).unwrap_or(1);
                let total_completions = self.replicas.unwrap_or(max_concurrent);
                Ok(ServiceMode::ReplicatedJob { max_concurrent, total_completions })
            }
            "global" => no_replicas().and_then(|()| not_concurrent()).map(|()| ServiceMode::Global),
            "global-job" => no_replicas().and_then(|()| not_concurrent()).map(|()| ServiceMode::GlobalJob),
            mode => {
                let reason = "expected one of: replicated, global, replicated-job, global-job";
                Err(CommandError::value("--mode", mode, reason))
            }
        }
    }
}

/// `service=replicas`.
fn scale(text: &str) -> Result<(String, u64), Refused> {
    match text.split_once('=') {
        Some((service, replicas)) if !service.is_empty() && !replicas.is_empty() => {
            Ok((service.to_owned(), values::decimal_replicas(replicas)?))
        }
        _ => refused("expected SERVICE=REPLICAS, such as web=3"),
    }
}
