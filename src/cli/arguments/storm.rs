//! The arguments of `storm`.
use std::ops::Range;
use std::path::PathBuf;

use clap::{Args, ValueEnum, ValueHint};

use super::ValuesArgument;

use super::ForceArgument;

use super::{ControllerArguments, Format, StackArguments, job_count, limited_seeds, whole_number};

#[derive(Args, Debug)]
pub(crate) struct StormArguments {
    /// Scenario file, stack file, dump, built-in scenario, or - for standard input
    #[arg(value_name = "FILE", value_hint = ValueHint::FilePath, required_unless_present_any = ["seeds", "compose_file"])]
    #[arg(conflicts_with_all = ["seeds", "minutes", "basic", "zones"])]
    pub(crate) file: Option<String>,
    #[command(flatten)]
    pub(crate) around: AroundArguments,
    /// Fail if anything was not tested, such as a service that no fault has hit. A search that has tested nothing always fails
    #[arg(long)]
    pub(crate) strict: bool,
    /// Number of parallel runs [default: number of CPUs]
    #[arg(long, value_name = "N", value_parser = job_count)]
    pub(crate) jobs: Option<u16>,
    /// Folder for the scenario files of counterexamples
    #[arg(long, value_hint = ValueHint::DirPath, value_name = "DIR", default_value = "storms")]
    pub(crate) out: PathBuf,
    /// Test the simulator itself with a storm, a random cluster with random faults, for each of these seeds; 0..50 means 0 to 49
    #[arg(long, value_name = "A..B", value_parser = limited_seeds, help_heading = WITHOUT_FILE)]
    #[arg(conflicts_with_all = ["stack", "faults", "at_once", "no_repair", "runs", "controllers"], conflicts_with_all = StackArguments::IDS)]
    pub(crate) seeds: Option<Range<u64>>,
    /// Also cut the power of whole zones
    #[arg(long, conflicts_with_all = ["compose_file", "basic"], help_heading = WITHOUT_FILE)]
    pub(crate) zones: bool,
    /// Virtual minutes of faults per storm
    #[arg(long, value_name = "N", default_value_t = 60, value_parser = whole_number(1, 10_000_u32), help_heading = WITHOUT_FILE)]
    #[arg(conflicts_with = "compose_file")]
    pub(crate) minutes: u32,
    /// Leave out the stack, jobs, secrets, networks and registry faults
    #[arg(long, conflicts_with = "compose_file", help_heading = WITHOUT_FILE)]
    pub(crate) basic: bool,
    #[command(flatten)]
    force: ForceArgument,
    #[command(flatten)]
    values: ValuesArgument,
}

const WITHOUT_FILE: &str = "Self-test, without a file";

#[derive(Args, Debug)]
pub(crate) struct AroundArguments {
    /// Try only these kinds of faults and commands [default: all but slow]
    #[arg(long, value_name = "KINDS", value_enum, value_delimiter = ',')]
    pub(crate) faults: Vec<StormKind>,
    /// Maximum number of simultaneous faults
    #[arg(long, value_name = "N", default_value_t = 3, value_parser = whole_number(1, 10_u8))]
    pub(crate) at_once: u8,
    /// Never repair a fault or end a drain
    #[arg(long)]
    pub(crate) no_repair: bool,
    #[command(flatten)]
    pub(crate) controllers: ControllerArguments,
    /// Maximum number of fault combinations to try [default: as many as run in a few seconds; 300 with controllers]
    #[arg(long, value_name = "N", value_parser = whole_number(1, 100_000_u32))]
    pub(crate) runs: Option<u32>,
    /// Output format
    #[arg(long, value_enum, default_value_t = Format::Text, conflicts_with = "seeds")]
    pub(crate) format: Format,
    /// Read the file as a stack file, even if it is not recognized as one
    #[arg(long)]
    pub(crate) stack: bool,
    #[command(flatten)]
    pub(crate) stacks: StackArguments,
}

/// The faults have the names of their keys in scenario files.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
#[value(rename_all = "snake_case")]
pub(crate) enum StormKind {
    Crash,
    KillTask,
    Stop,
    Kill,
    Freeze,
    Cut,
    Update,
    Drain,
    Zone,
    Slow,
    Interrupt,
}
