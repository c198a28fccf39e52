//! `docker volume ...`.
use clap::Subcommand;
use sim_core::client::volume_fields;
use sim_core::model::VolumeSpec;
use sim_core::model::command::{InspectFormat, VolumeCommand};

use super::listing::ListFlags;
use super::{CommandError, format, values};

#[derive(Debug, Subcommand)]
pub(super) enum VolumeArgs {
    Create {
        #[arg(short, long, default_value = "local")]
        driver: String,
        #[arg(short, long)]
        opt: Vec<String>,
        #[arg(long, value_parser = values::label)]
        label: Vec<(String, String)>,
        #[arg(long)]
        name: Option<String>,
        #[arg(value_name = "VOLUME")]
        volume: Option<String>,
    },
    #[command(alias = "list")]
    Ls(ListFlags),
    Inspect {
        #[arg(short, long)]
        format: Option<String>,
        #[arg(required = true, value_name = "VOLUME")]
        volumes: Vec<String>,
    },
    #[command(alias = "remove")]
    Rm {
        #[arg(short, long)]
        force: bool,
        #[arg(required = true, value_name = "VOLUME")]
        volumes: Vec<String>,
    },
    Prune {
        #[arg(short, long)]
        all: bool,
        #[arg(short, long)]
        force: bool,
        #[arg(long, value_parser = values::filter)]
        filter: Vec<(String, String)>,
    },
}

/// The command for the body of `POST /volumes/create`.
pub(super) fn from_request(body: &str) -> Result<VolumeCommand, String> {
    let request: docker_api::VolumeCreateRequest = crate::api::read(body)?;
    let mut spec = VolumeSpec::default();
    spec.name = request.name;
    spec.driver = request.driver;
    spec.options = request.driver_opts.into_iter().collect();
    spec.labels = request.labels.into_iter().collect();
    Ok(VolumeCommand::Create(spec))
}

impl VolumeArgs {
    pub(super) fn into_command(self) -> Result<VolumeCommand, CommandError> {
        match self {
            VolumeArgs::Create { name: Some(_), volume: Some(_), .. } => Err(CommandError::usage(
                "conflicting options: cannot specify a volume-name through both --name and as a positional arg",
            )),
            VolumeArgs::Create { driver, opt, label, name, volume } => {
                let option = |text: &String| {
                    let (key, value) = text.split_once('=').unwrap_or((text, ""));
                    (key.to_owned(), value.to_owned())
                };
                let mut spec = VolumeSpec::default();
                spec.name = name.or(volume).unwrap_or_default();
                spec.driver = driver;
                spec.options = opt.iter().map(option).collect();
                spec.labels = label.into_iter().collect();
                Ok(VolumeCommand::Create(spec))
            }
            VolumeArgs::Ls(flags) => {
                let listing = flags.into_listing()?;
                let command = VolumeCommand::List(listing.clone());
                if let Some(list) = &listing.format {
                    format::check_template(list.template(), true, volume_fields(&command))?;
                }
                Ok(command)
            }
            VolumeArgs::Inspect { format: text, volumes } => {
                let printed = format::of_inspect(text.as_deref(), false)?;
                let command = VolumeCommand::Inspect { volumes, format: printed.clone() };
                if let InspectFormat::Template(template) = &printed {
                    format::check_template(template, false, volume_fields(&command))?;
                }
                Ok(command)
            }
            VolumeArgs::Prune { all: true, filter, .. } if filter.iter().any(|(key, _)| key == "all") => {
                Err(CommandError::usage("conflicting options: cannot specify both --all and --filter all=1"))
            }
            VolumeArgs::Prune { all, force, filter: mut filters } => {
                filters.extend(all.then(|| ("all".to_owned(), "true".to_owned())));
                Ok(VolumeCommand::Prune { filters, force })
            }
            VolumeArgs::Rm { force, volumes } => Ok(VolumeCommand::Remove { volumes, force }),
        }
    }
}
