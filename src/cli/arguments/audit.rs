//! The arguments of `swarm-sim audit`.
use std::path::PathBuf;

use clap::{Args, ValueEnum, ValueHint};

use super::ForceArgument;

use super::{StackArguments, job_count};

#[derive(Args, Debug)]
pub(crate) struct AuditArguments {
    /// The files of a dump, or stack files as FILE or NAME=FILE,FILE; - for standard input
    #[arg(value_name = "DUMP|STACK", required_unless_present = "compose_file", value_hint = ValueHint::FilePath)]
    pub(crate) files: Vec<String>,
    #[command(flatten)]
    pub(crate) stacks: StackArguments,
    /// Write a scenario file that reproduces each risk to this folder
    #[arg(long, value_name = "DIR", value_hint = ValueHint::DirPath)]
    pub(crate) scenarios: Option<PathBuf>,
    /// Accept a kind of risk, for all services or for one, so that it does not fail the audit; may be repeated
    #[arg(long, value_name = "[SERVICE:]KIND", value_delimiter = ',')]
    pub(crate) accept: Vec<plans::Acceptance>,
    /// Show all risks with their commands and trials, and all assumptions
    #[arg(long)]
    pub(crate) details: bool,
    /// Output format
    #[arg(long, value_enum, default_value_t = AuditFormat::Text)]
    pub(crate) format: AuditFormat,
    /// Exit with code 1 if there is a finding of this level or worse
    #[arg(long, value_name = "LEVEL", value_enum, default_value_t = AuditFailOn::Problem)]
    pub(crate) fail_on: AuditFailOn,
    /// Number of parallel runs [default: number of CPUs]
    #[arg(long, value_name = "N", value_parser = job_count)]
    pub(crate) jobs: Option<u16>,
    #[command(flatten)]
    force: ForceArgument,
}

/// A format of an audit.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(crate) enum AuditFormat {
    /// Human-readable text
    Text,
    /// A comment for an issue or a pull request
    Markdown,
    /// One JSON object
    Json,
    /// An HTML report with the runs, in one file
    Html,
}

/// The lowest level at which an audit fails.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(crate) enum AuditFailOn {
    /// Data or users may be affected
    Warning,
    /// Data can be lost, or users get no response
    Problem,
    /// Data can be lost
    Data,
    /// Exit with code 0 whenever an audit could be made
    Never,
}
