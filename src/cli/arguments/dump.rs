//! Arguments of `dump` and `doctor`.
use std::path::PathBuf;

use clap::{Args, ValueEnum, ValueHint};

use super::ForceArgument;

#[derive(Args, Debug)]
pub(crate) struct DumpArguments {
    /// Write the dump to this file, which only you may read [default: standard output]
    #[arg(short, long, value_name = "FILE", value_hint = ValueHint::FilePath)]
    pub(crate) output: Option<PathBuf>,
    #[command(flatten)]
    pub(crate) engine: EngineArguments,
    #[command(flatten)]
    force: ForceArgument,
}

#[derive(Args, Debug)]
pub(crate) struct DoctorArguments {
    /// The files of a dump, or text that docker has printed; - for standard input [default: ask docker]
    #[arg(value_name = "DUMP", value_hint = ValueHint::FilePath, conflicts_with_all = ["context", "host"])]
    pub(crate) files: Vec<String>,
    #[command(flatten)]
    pub(crate) engine: EngineArguments,
    /// Explain every diagnosis, even if the output is longer than one screen
    #[arg(long)]
    pub(crate) details: bool,
    /// Output format
    #[arg(long, value_enum, default_value_t = DoctorFormat::Text)]
    pub(crate) format: DoctorFormat,
    /// After the diagnosis, show a simulated copy of the cluster in the browser, with a shell to rehearse a repair
    #[arg(long, conflicts_with = "format")]
    pub(crate) open: bool,
}

/// A format of diagnoses.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(crate) enum DoctorFormat {
    /// Human-readable text
    Text,
    /// A comment for an issue
    Markdown,
    /// One JSON object
    Json,
}

// The flags that choose the engine which docker asks.
#[derive(Args, Debug)]
pub(crate) struct EngineArguments {
    /// Docker context of a manager [default: the one that docker uses]
    #[arg(long, value_name = "NAME", conflicts_with = "host")]
    pub(crate) context: Option<String>,
    /// Address of a manager, as for `docker -H`, such as ssh://admin@manager-1
    #[arg(short = 'H', long, value_name = "ADDRESS")]
    pub(crate) host: Option<String>,
}
