//! The arguments of `shell`.
use std::path::PathBuf;

use clap::{Args, ValueHint};
use reports::locale::Locale;
use sim_core::kernel::SimTime;

use super::{time, whole_number};

#[derive(Args, Debug)]
pub(crate) struct ShellArguments {
    /// Scenario file, stack file, or built-in scenario [default: three hosts without a swarm]
    #[arg(value_name = "SCENARIO", value_hint = ValueHint::FilePath)]
    pub(crate) file: Option<String>,
    /// Begin at this time of the scenario, such as 30s [default: after its timeline]
    #[arg(long, value_name = "TIME", value_parser = time)]
    pub(crate) at: Option<SimTime>,
    /// Seed of the run [default: the seed of the scenario]
    #[arg(long, value_name = "N", value_parser = whole_number(0, u64::MAX))]
    pub(crate) seed: Option<u64>,
    /// Write the session as a scenario, after every line
    #[arg(long, value_name = "FILE", value_hint = ValueHint::FilePath)]
    pub(crate) save: Option<PathBuf>,
    /// Replace an existing file
    #[arg(long)]
    force: bool,
    /// Print each line with its prompt, and all output to standard output, as a terminal shows them
    #[arg(long)]
    pub(crate) echo: bool,
    /// Run nothing, and print the commands of the tutorial on standard input as a script, each with its host
    #[arg(long, conflicts_with_all = ["save", "echo"])]
    pub(crate) extract: bool,
    /// Language of the lab's remarks [default: from the environment variable LANG]
    #[arg(long, value_parser = crate::language::parser())]
    pub(crate) lang: Option<Locale>,
}
