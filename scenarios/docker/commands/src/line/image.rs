//! `docker image ...`. Images have names and ids, and no contents: `build` reads no file.
use clap::{Args, Subcommand};
use sim_core::client::local::image_fields;
use sim_core::model::command::Listing;
use sim_core::model::image::ImageReference;
use sim_core::model::standalone::{ImageCommand, Inspected, LocalCommand};

use super::run::InspectArgs;
use super::values::{Refused, refused};
use super::{CommandError, format};

#[derive(Debug, Subcommand)]
pub(super) enum ImageArgs {
    #[command(flatten)]
    Move(MoveArgs),
    #[command(alias = "list")]
    Ls(ListArgs),
    #[command(aliases = ["remove", "rmi"])]
    Rm(RemoveArgs),
    Inspect(InspectArgs),
}

/// They stand after `docker`, or after `docker image`.
#[derive(Debug, Subcommand)]
pub(super) enum MoveArgs {
    Build {
        #[arg(short, long, value_parser = reference)]
        tag: Vec<String>,
        #[command(flatten)]
        _contents: ContentFlags,
        #[arg(value_name = "PATH")]
        _path: String,
    },
    Tag {
        source: String,
        #[arg(value_parser = reference)]
        target: String,
    },
    Push {
        #[arg(value_parser = reference)]
        image: String,
    },
    Pull {
        #[arg(value_parser = reference)]
        image: String,
    },
}

/// Flags that only affect the contents of an image.
#[derive(Debug, Args)]
pub(super) struct ContentFlags {
    #[arg(short, long)]
    file: Option<String>,
    #[arg(long)]
    build_arg: Vec<String>,
    #[arg(long)]
    target: Option<String>,
    #[arg(long)]
    no_cache: bool,
    #[arg(long)]
    pull: bool,
    #[arg(long)]
    rm: bool,
}

#[derive(Debug, Args)]
pub(super) struct ListArgs {
    /// There are no intermediate images.
    #[arg(short = 'a', long = "all")]
    _all: bool,
    #[arg(short, long)]
    quiet: bool,
    #[arg(long)]
    no_trunc: bool,
    #[arg(long)]
    format: Option<String>,
    repository: Option<String>,
}

#[derive(Debug, Args)]
pub(super) struct RemoveArgs {
    #[arg(short, long)]
    force: bool,
    #[arg(required = true, value_name = "IMAGE")]
    images: Vec<String>,
}

impl ImageArgs {
    pub(super) fn into_command(self) -> Result<LocalCommand, CommandError> {
        Ok(LocalCommand::Image(match self {
            ImageArgs::Move(MoveArgs::Build { tag, .. }) => ImageCommand::Build { tags: tag },
            ImageArgs::Move(MoveArgs::Tag { source, target }) => ImageCommand::Tag { source, target },
            ImageArgs::Move(MoveArgs::Push { image }) => ImageCommand::Push(image),
            ImageArgs::Move(MoveArgs::Pull { image }) => ImageCommand::Pull(image),
            ImageArgs::Ls(ListArgs { quiet, no_trunc, format, repository, .. }) => {
                let format = format::of_list(format.as_deref())?;
                format
                    .iter()
                    .try_for_each(|list| format::check_template(list.template(), true, image_fields()))?;
                ImageCommand::List {
                    name: repository,
                    listing: Listing { quiet, no_trunc, format, ..Listing::default() },
                }
            }
            ImageArgs::Rm(RemoveArgs { force, images }) => ImageCommand::Remove { images, force },
            ImageArgs::Inspect(args) => return args.into_command(Some(Inspected::Image)),
        }))
    }
}

pub(super) fn reference(text: &str) -> Result<String, Refused> {
    ImageReference::parse(text).map_or_else(|| refused("invalid reference format"), |_| Ok(text.to_owned()))
}
