//! Arguments of the commands that answer a question with many runs.
use std::ops::Range;
use std::path::PathBuf;

use clap::{Args, ValueHint};
use sim_core::kernel::SimTime;
use sim_core::kernel::random::seed_range;
use sweeps::Varied;
use sweeps::serving::Replicas;

use super::{
    FailureArguments, ForceArgument, Format, StackArguments, TiesArgument, ValuesArgument, job_count,
    limited_seeds, time, whole_number,
};

#[derive(Args, Debug)]
#[command(mut_arg("mtbf", |mtbf| mtbf.conflicts_with_all(["storms", "shard", "merge"])))]
pub(crate) struct SweepArguments {
    /// Scenario file, stack file, built-in scenario, or - for standard input
    #[arg(value_name = "SCENARIO", value_hint = ValueHint::FilePath, conflicts_with_all = ["shard", "merge"])]
    pub(crate) file: Option<String>,
    /// Read the file as a stack file, even if it is not recognized as one
    #[arg(long)]
    pub(crate) stack: bool,
    #[command(flatten)]
    pub(crate) stacks: StackArguments,
    /// Instead of a scenario, run the self-test of `swarm-sim storm --seeds`: a random cluster with random faults for each seed
    #[arg(long, conflicts_with_all = ["file", "stack", "vary", "ties", "shard", "merge"], conflicts_with_all = StackArguments::IDS)]
    pub(crate) storms: bool,
    /// Virtual minutes of faults per storm
    #[arg(long, value_name = "N", default_value_t = 60, value_parser = whole_number(1, 10_000_u32))]
    #[arg(requires = "storms", conflicts_with_all = ["file", "compose_file", "shard", "merge"])]
    pub(crate) minutes: u32,
    /// Run each combination with these seeds; 0..100 means a hundred seeds, 0 to 99
    #[arg(long, value_name = "A..B", value_parser = seed_range, default_value = "0..100")]
    pub(crate) seeds: Range<u64>,
    /// End each run at this time, such as 90s or 365d
    #[arg(long, value_name = "TIME", value_parser = time, conflicts_with_all = ["storms", "shard", "merge"])]
    pub(crate) until: Option<SimTime>,
    /// Values for a parameter, a setting or a flag of the cluster: NAME=1,2,4 or NAME=10s..60s/5s; may be repeated
    #[arg(long, value_name = "NAME=VALUES", value_parser = Varied::parse)]
    pub(crate) vary: Vec<Varied>,
    /// Folder for the results; an interrupted sweep resumes there [default: sweep-NAME]
    #[arg(long, value_hint = ValueHint::DirPath, value_name = "DIR")]
    pub(crate) out: Option<PathBuf>,
    /// Split the sweep into shards for several machines, write them to this folder, and run nothing
    #[arg(long, value_hint = ValueHint::DirPath, value_name = "DIR", conflicts_with_all = ["out", "strict", "no_strict", "fail_on"])]
    pub(crate) plan: Option<PathBuf>,
    /// Number of shards
    #[arg(long, value_name = "N", default_value_t = 10, value_parser = whole_number(1, 9_999_u64), requires = "plan")]
    pub(crate) shards: u64,
    /// Run one shard that --plan has written
    #[arg(long, value_name = "FILE", conflicts_with_all = ["ties", "strict", "no_strict", "fail_on"], conflicts_with_all = StackArguments::IDS)]
    pub(crate) shard: Option<PathBuf>,
    /// Merge the results of all shards in this folder
    #[arg(long, value_hint = ValueHint::DirPath, value_name = "DIR", conflicts_with_all = ["shard", "ties"], conflicts_with_all = StackArguments::IDS)]
    pub(crate) merge: Option<PathBuf>,
    #[command(flatten)]
    pub(crate) ties: TiesArgument,
    /// Number of parallel runs [default: number of CPUs]
    #[arg(long, value_name = "N", value_parser = job_count)]
    pub(crate) jobs: Option<u16>,
    #[command(flatten)]
    pub(crate) verdict: super::VerdictArguments,
    /// Use the output folder even if it contains other or edited files. The results of another sweep there are replaced
    #[arg(long)]
    pub(crate) force: bool,
    #[command(flatten)]
    pub(crate) failures: FailureArguments,
    #[command(flatten)]
    values: ValuesArgument,
}

#[derive(Args, Debug)]
#[command(mut_arg("mtbf", |mtbf| mtbf.conflicts_with_all(["also"])))]
pub(crate) struct CompareArguments {
    /// Scenario file, stack file or built-in scenario
    #[arg(value_name = "SCENARIO", required_unless_present = "compose_file", value_hint = ValueHint::FilePath)]
    pub(crate) file: Option<String>,
    /// A second scenario, or changes to the first one as NAME=VALUE[,NAME=VALUE]. Two sets of changes are compared with each other
    #[arg(value_name = "OTHER", required_unless_present_any = ["also", "compose_file"], num_args = 1..=2, value_hint = ValueHint::FilePath)]
    pub(crate) others: Vec<String>,
    #[command(flatten)]
    pub(crate) also: super::AlsoArgument,
    /// Read the files as stack files, even if they are not recognized as such
    #[arg(long)]
    pub(crate) stack: bool,
    #[command(flatten)]
    pub(crate) stacks: StackArguments,
    /// Run both variants with these seeds
    #[arg(long, value_name = "A..B", value_parser = limited_seeds, default_value = "0..100")]
    pub(crate) seeds: Range<u64>,
    /// End each run at this time, such as 90s or 365d
    #[arg(long, value_name = "TIME", value_parser = time, conflicts_with = "also")]
    pub(crate) until: Option<SimTime>,
    #[command(flatten)]
    pub(crate) ties: TiesArgument,
    /// Number of parallel runs [default: number of CPUs]
    #[arg(long, value_name = "N", value_parser = job_count)]
    pub(crate) jobs: Option<u16>,
    #[command(flatten)]
    pub(crate) verdict: super::VerdictArguments,
    #[command(flatten)]
    pub(crate) failures: FailureArguments,
    #[command(flatten)]
    values: ValuesArgument,
}

#[derive(Args, Debug)]
pub(crate) struct SurviveArguments {
    /// Scenario file, stack file or built-in scenario; hosts are lost after its end
    #[arg(value_name = "SCENARIO", required_unless_present = "compose_file", value_hint = ValueHint::FilePath)]
    pub(crate) file: Option<String>,
    /// Read the file as a stack file, even if it is not recognized as one
    #[arg(long)]
    pub(crate) stack: bool,
    #[command(flatten)]
    pub(crate) stacks: StackArguments,
    /// How many replicas of each service must keep running: a number, or a share such as 50%
    #[arg(long, value_name = "N|PERCENT", default_value = "1", value_parser = replicas)]
    pub(crate) keep: Replicas,
    /// Lose whole zones instead of hosts
    #[arg(long)]
    pub(crate) zones: bool,
    /// Try these seeds, each of which places the tasks differently. A large cluster gets only the first of the default ones
    #[arg(long, value_name = "A..B", value_parser = limited_seeds, default_value = "0..10")]
    pub(crate) seeds: Range<u64>,
    /// Number of failure orders to sample per seed, if there are too many to try all
    #[arg(long, value_name = "N", default_value_t = 100, value_parser = whole_number(1, 1_000_000_usize))]
    pub(crate) orders: usize,
    /// Write the worst case to this file, as a scenario
    #[arg(long, value_name = "FILE")]
    pub(crate) out: Option<PathBuf>,
    /// Write two scenario files to this folder: one that confirms the result, and one that fails with one more lost host or
    /// one worker fewer
    #[arg(long, value_name = "DIR", value_hint = ValueHint::DirPath)]
    pub(crate) scenarios: Option<PathBuf>,
    /// Output format
    #[arg(long, value_enum, default_value_t = Format::Text)]
    pub(crate) format: Format,
    #[command(flatten)]
    pub(crate) ties: TiesArgument,
    /// Number of parallel runs [default: number of CPUs]
    #[arg(long, value_name = "N", value_parser = job_count)]
    pub(crate) jobs: Option<u16>,
    #[command(flatten)]
    force: ForceArgument,
}

#[derive(Args, Debug)]
#[command(mut_arg("workers", |workers| workers.help("Try only this number of workers").conflicts_with("most")))]
#[command(mut_arg("cpus", |cpus| cpus.help("CPUs of each node; overrides x-swarm-sim [default: 4, or the largest CPU limit of the stack]")))]
#[command(mut_arg("memory", |memory| memory.help("Memory of each node; overrides x-swarm-sim [default: 8g]")))]
pub(crate) struct SizeArguments {
    /// Stack file
    #[arg(value_name = "STACK", required_unless_present = "compose_file", value_hint = ValueHint::FilePath)]
    pub(crate) file: Option<String>,
    /// Target availability: the share of the time for which the replicas of each service must serve
    #[arg(long, value_name = "PERCENT", default_value = "99.9%", value_parser = percentage)]
    pub(crate) keep: f64,
    #[command(flatten)]
    pub(crate) stacks: StackArguments,
    /// Where a service reserves no memory or CPU, reserve its limit
    #[arg(long)]
    pub(crate) count_limits: bool,
    /// Try at most this many workers
    #[arg(long, value_name = "N", default_value_t = 50, value_parser = whole_number(1, 1_000_u16))]
    pub(crate) most: u16,
    /// Write two scenario files to this folder: one that confirms the result, and one that fails with one more lost host or
    /// one worker fewer
    #[arg(long, value_name = "DIR", value_hint = ValueHint::DirPath, conflicts_with = "count_limits")]
    pub(crate) scenarios: Option<PathBuf>,
    /// Output format
    #[arg(long, value_enum, default_value_t = Format::Text)]
    pub(crate) format: Format,
    /// Mean time between failures of a host, in days or as a time such as 30d
    #[arg(long, visible_alias = "mtbf", value_name = "DAYS", default_value_t = 30.0, value_parser = days)]
    pub(crate) days: f64,
    #[command(flatten)]
    pub(crate) ties: TiesArgument,
    /// Number of parallel runs [default: number of CPUs]
    #[arg(long, value_name = "N", value_parser = job_count)]
    pub(crate) jobs: Option<u16>,
    #[command(flatten)]
    force: ForceArgument,
}

/// Parses a percentage into a fraction.
fn percentage(text: &str) -> Result<f64, String> {
    let number = text.trim().trim_end_matches('%');
    let percent = number.trim_end().replace(',', ".").parse().ok();
    let percent = percent.filter(|percent| (0.0..100.0).contains(percent));
    if number == text.trim() && percent.is_some_and(|percent| percent <= 1.0) {
        return Err("expected a percentage: write 99.9%".to_owned());
    }
    percent
        .map(|percent: f64| percent / 100.0)
        .ok_or_else(|| "expected a percentage below 100%, such as 99.9%".to_owned())
}

fn replicas(text: &str) -> Result<Replicas, String> {
    let keep = match text.trim().strip_suffix('%') {
        Some(percent) => whole_number(1, 100)(percent.trim_end()).map(Replicas::Percent),
        None => whole_number(1, 1_000_000)(text).map(Replicas::Count),
    };
    keep.map_err(|_| "expected a number of replicas such as 4, or a share from 1% to 100%".to_owned())
}

fn days(text: &str) -> Result<f64, String> {
    let of_time = || scenarios::units::duration(text).ok().map(|time| time.as_secs() as f64 / 86_400.0);
    let days = text.parse().ok().or_else(of_time).filter(|days| (1.0..=36_500.0).contains(days));
    days.ok_or_else(|| "expected a number from 1 to 36500, such as 30".to_owned())
}
