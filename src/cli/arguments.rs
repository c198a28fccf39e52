//! The command-line arguments of `swarm-sim`.
mod many_runs;
mod serving;

use std::ffi::OsString;
use std::fmt::Display;
use std::ops::Range;
use std::path::PathBuf;
use std::str::FromStr;

use clap::{Args, Parser, Subcommand, ValueEnum};
use scenarios::units;
use sim_core::kernel::SimTime;
use sim_core::kernel::random::seed_range;

pub(crate) use self::many_runs::{CompareArguments, SizeArguments, SurviveArguments, SweepArguments};
pub(crate) use self::serving::{ControlArguments, ServeArguments, TlsArguments};

/// A deterministic simulator of Docker Swarm clusters.
#[derive(Debug, Parser)]
#[command(name = "swarm-sim", version, arg_required_else_help = true)]
#[command(after_help = "Exit codes:\n  \
                        0    success\n  \
                        1    an expectation, an invariant or a conformance case failed, or a plan has a problem\n  \
                        2    bad input or arguments; nothing was written\n  \
                        130  interrupted")]
pub(crate) struct Arguments {
    #[command(subcommand)]
    pub(crate) command: CliCommand,
}

// Only the arguments of the typed command are built. They are added last, so a doc comment on one of their structs would
// replace the description of the command.
#[derive(Debug, Subcommand)]
#[command(defer = true)]
pub(crate) enum CliCommand {
    /// Run a scenario and show what happened, when and why
    Run(RunArguments),
    /// Run scenarios and check their expectations
    Test(TestArguments),
    /// Explain why a task, service, node, command or traffic source is in its state
    Why(WhyArguments),
    /// Search the simulator for defects with random clusters and faults; for your own cluster, use `survive` or `sweep`
    Storm(StormArguments),
    /// Run a scenario with many seeds and parameters, and say how often things happen
    Sweep(SweepArguments),
    /// Compare two scenarios, settings or schedulers, and list the significant differences
    Compare(CompareArguments),
    /// Say how many hosts or zones can be lost until a service has no task
    Survive(SurviveArguments),
    /// Say how many workers a stack needs to keep running when hosts fail
    Size(SizeArguments),
    /// Show what a deployment of a stack will do to a cluster, and what its users will notice
    Plan(PlanArguments),
    /// Learn how Swarm works: a question, your prediction, and a run that answers it
    Learn(LearnArguments),
    /// Show a cluster in the browser, and change it there: commands, faults, settings
    Open(OpenArguments),
    /// Serve a cluster to docker and other clients of the Docker Engine API
    Serve(ServeArguments),
    /// Let time pass in a served cluster, break things, go back, save the session
    Ctl(ControlArguments),
    /// Write a scenario to begin with: the first deployment of a stack
    New(NewArguments),
    /// Turn `docker inspect` dumps of a real cluster into a scenario
    Import(ImportArguments),
    /// Compare the simulation with recordings of the real system
    #[command(disable_help_flag = true)]
    Conform(ConformArguments),
}

// The scenario to run, and changes to it.
#[derive(Args, Debug)]
pub(crate) struct Selection {
    /// Scenario file, name of a scenario in the library, or - for standard input
    #[arg(value_name = "SCENARIO")]
    pub(crate) file: String,
    /// The file is a stack file: run its first deployment to a new cluster
    #[arg(long)]
    pub(crate) stack: bool,
    /// Use this seed instead of the one in the file
    #[arg(long, value_name = "N", allow_negative_numbers = true, value_parser = whole_number(0, u64::MAX))]
    pub(crate) seed: Option<u64>,
    /// End the run at this time, such as 90s or 1m30s
    #[arg(long, value_name = "TIME", value_parser = time)]
    pub(crate) until: Option<SimTime>,
    /// Change a parameter of the scenario, or a setting such as settings.heartbeat; may be repeated
    #[arg(long = "set", value_name = "NAME=VALUE", value_parser = parameter)]
    pub(crate) sets: Vec<(String, String)>,
}

#[derive(Args, Debug)]
pub(crate) struct RunArguments {
    #[command(flatten)]
    pub(crate) selection: Selection,
    /// Output format
    #[arg(long, value_enum, default_value_t = Format::Text)]
    pub(crate) format: Format,
    /// Write every fact with its cause to this file as JSON Lines; - for standard output
    #[arg(long, value_name = "FILE")]
    pub(crate) trace: Option<PathBuf>,
    /// Write the run to this file for viewers such as ui.perfetto.dev; - for standard output
    #[arg(long, value_name = "FILE")]
    pub(crate) perfetto: Option<PathBuf>,
    /// Write the page, metrics and charts to this folder
    #[arg(long, value_name = "DIR")]
    pub(crate) report: Option<PathBuf>,
    /// Explain the placement of a task, such as web.2, or agent.w1 for a global service
    #[arg(long, value_name = "TASK")]
    pub(crate) explain: Option<String>,
    /// Show the Raft terms, votes and logs of the managers over time
    #[arg(long)]
    pub(crate) raft: bool,
    /// Check all invariants of the simulator after every event
    #[arg(long)]
    pub(crate) check: bool,
    /// Do not try what would have prevented lost requests
    #[arg(long)]
    pub(crate) no_advice: bool,
    /// Replace existing files, or write the report into a folder that contains other files
    #[arg(long)]
    pub(crate) force: bool,
}

#[derive(Args, Debug)]
pub(crate) struct WhyArguments {
    #[command(flatten)]
    pub(crate) selection: Selection,
    /// What to explain: a task such as web.2, a service, a node, a traffic source, or the `id` of a command in the file
    pub(crate) subject: String,
    /// Explain the state at this time instead of the end of the run
    #[arg(long, value_name = "TIME", value_parser = time)]
    pub(crate) at: Option<SimTime>,
    /// Output format
    #[arg(long, value_enum, default_value_t = Format::Text)]
    pub(crate) format: Format,
    /// Do not try what would have prevented lost requests
    #[arg(long)]
    pub(crate) no_advice: bool,
}

#[derive(Args, Debug)]
pub(crate) struct TestArguments {
    /// Scenario files, folders, or names of scenarios in the library
    #[arg(value_name = "PATH", required = true)]
    pub(crate) paths: Vec<String>,
    /// Run each scenario with these seeds instead of its own; 0..50 means fifty seeds, 0 to 49
    #[arg(long, value_name = "A..B", value_parser = seed_range)]
    pub(crate) seeds: Option<Range<u64>>,
    /// Number of parallel runs [default: number of CPUs]
    #[arg(long, value_name = "N", value_parser = whole_number(1, u16::MAX))]
    pub(crate) jobs: Option<u16>,
    /// Pin the trace hashes of the runs that pass in `hashes.txt` next to the scenarios
    #[arg(long, conflicts_with = "seeds")]
    pub(crate) update: bool,
    /// Check all invariants of the simulator after every event
    #[arg(long)]
    pub(crate) check: bool,
}

#[derive(Args, Debug)]
pub(crate) struct StormArguments {
    /// Seeds of the storms; 0..50 means fifty storms, 0 to 49
    #[arg(long, value_name = "A..B", value_parser = seed_range)]
    pub(crate) seeds: Range<u64>,
    /// Virtual minutes of faults per storm
    #[arg(long, value_name = "N", default_value_t = 60, value_parser = whole_number(1, 10_000_u32))]
    pub(crate) minutes: u32,
    /// Number of parallel storms [default: number of CPUs]
    #[arg(long, value_name = "N", value_parser = whole_number(1, u16::MAX))]
    pub(crate) jobs: Option<u16>,
    /// Folder for the scenario files of failed storms
    #[arg(long, value_name = "DIR", default_value = "storms")]
    pub(crate) out: PathBuf,
}

#[derive(Args, Debug)]
pub(crate) struct PlanArguments {
    /// Stack file, as for `docker stack deploy`; may be repeated, - for standard input
    #[arg(short, long, value_name = "FILE", required = true, value_delimiter = ',')]
    pub(crate) compose_file: Vec<String>,
    /// File with the output of `docker node inspect`, `docker service inspect` and the like; may be repeated
    #[arg(long, value_name = "DUMP", value_delimiter = ',', conflicts_with_all = ["managers", "workers", "was"])]
    pub(crate) cluster: Vec<String>,
    /// Number of managers, if there is no dump
    #[arg(long, value_name = "N", default_value_t = 3, value_parser = whole_number(1, 99_u16))]
    pub(crate) managers: u16,
    /// Number of workers, if there is no dump
    #[arg(long, value_name = "N", default_value_t = 5, value_parser = whole_number(0, 10_000_u16))]
    pub(crate) workers: u16,
    /// Stack file as it is deployed now, if there is no dump; may be repeated
    #[arg(long, value_name = "FILE", value_delimiter = ',')]
    pub(crate) was: Vec<String>,
    /// Name of the stack [default: the one in the dump that has these services, or the folder of the file]
    #[arg(long, value_name = "NAME")]
    pub(crate) stack: Option<String>,
    /// Remove services that the files no longer have, as `docker stack deploy --prune` does
    #[arg(long)]
    pub(crate) prune: bool,
    /// How the images of the stack behave: a file with the key `images` of a scenario
    #[arg(long, value_name = "FILE")]
    pub(crate) images: Option<PathBuf>,
    /// Requests to the published ports of a service, such as web=200/s; may be repeated [default: 100/s]
    #[arg(long, value_name = "SERVICE=N/s", value_parser = load)]
    pub(crate) load: Vec<(String, u64)>,
    /// Add the story of a run, and what happens if something else goes wrong
    #[arg(long)]
    pub(crate) details: bool,
    /// Output format
    #[arg(long, value_enum, default_value_t = PlanFormat::Text)]
    pub(crate) format: PlanFormat,
    /// Lowest level with exit code 1
    #[arg(long, value_enum, default_value_t = FailOn::Problem)]
    pub(crate) fail_on: FailOn,
}

/// A format of a plan.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(crate) enum PlanFormat {
    /// Text to read
    Text,
    /// A comment for a pull request
    Markdown,
    /// One JSON object
    Json,
}

/// From what on a plan fails.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(crate) enum FailOn {
    /// Anything changes
    Change,
    /// Something may hurt
    Warning,
    /// Something hurts
    Problem,
    /// The exit code is 0 whenever there is a plan
    Never,
}

#[derive(Args, Debug)]
pub(crate) struct LearnArguments {
    /// Number of the lesson [default: list them]
    pub(crate) lesson: Option<u8>,
    /// Language of the lessons
    #[arg(long, value_enum, default_value_t = LessonLanguage::En)]
    pub(crate) lang: LessonLanguage,
}

/// A language of the lessons.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(crate) enum LessonLanguage {
    /// English
    En,
    /// Korean
    Ko,
}

#[derive(Args, Debug)]
pub(crate) struct OpenArguments {
    /// Scenario file, name of a scenario in the library, or - for standard input [default: worker-failure]
    #[arg(value_name = "SCENARIO")]
    pub(crate) file: Option<String>,
    /// The file is a stack file: begin with its first deployment to a new cluster
    #[arg(long, requires = "file")]
    pub(crate) stack: bool,
    /// Port on this machine [default: any free one]
    #[arg(long, value_name = "N", value_parser = whole_number(1, u16::MAX))]
    pub(crate) port: Option<u16>,
    /// Only print the address
    #[arg(long)]
    pub(crate) no_browser: bool,
}

#[derive(Args, Debug)]
pub(crate) struct NewArguments {
    /// Stack file to deploy; may be repeated. The scenario refers to it by this name
    #[arg(long, value_name = "FILE", required = true, value_delimiter = ',')]
    pub(crate) stack: Vec<String>,
    /// Number of managers
    #[arg(long, value_name = "N", default_value_t = 3, value_parser = whole_number(1, 99_u16))]
    pub(crate) managers: u16,
    /// Number of workers
    #[arg(long, value_name = "N", default_value_t = 5, value_parser = whole_number(0, 10_000_u16))]
    pub(crate) workers: u16,
}

#[derive(Args, Debug)]
pub(crate) struct ImportArguments {
    /// Files with the output of `docker node inspect`, `docker service inspect` and the like; - for standard input
    #[arg(value_name = "DUMP")]
    pub(crate) files: Vec<String>,
    /// Copy values of variables, credentials in labels and arguments, and the content of configs, too
    #[arg(long)]
    pub(crate) values: bool,
}

#[derive(Args, Debug)]
pub(crate) struct ConformArguments {
    /// Arguments of `swarm-sim-conform`
    #[arg(value_name = "ARGUMENT", trailing_var_arg = true, allow_hyphen_values = true)]
    pub(crate) arguments: Vec<OsString>,
}

/// An output format.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(crate) enum Format {
    /// Text to read
    Text,
    /// One JSON object
    Json,
}

/// A parser for numbers from `min` to `max`.
fn whole_number<N>(min: N, max: N) -> impl Fn(&str) -> Result<N, String> + Clone
where
    N: Copy + Display + FromStr + PartialOrd,
{
    move |text| {
        let digits = text.strip_prefix(['-', '+']).unwrap_or(text);
        if digits.is_empty() || !digits.bytes().all(|byte| byte.is_ascii_digit()) {
            return Err("expected a whole number".to_owned());
        }
        let number = text.parse().ok().filter(|number| (min..=max).contains(number));
        number.ok_or_else(|| format!("expected a number from {min} to {max}"))
    }
}

fn time(text: &str) -> Result<SimTime, String> {
    let span = units::duration(text).map_err(|error| error.to_string())?;
    Ok(SimTime::ZERO + span)
}

fn load(text: &str) -> Result<(String, u64), String> {
    const EXPECTED: &str = "expected a service and its requests per second, such as web=200/s";
    let (service, rate) = text.split_once('=').ok_or(EXPECTED)?;
    let rate = rate.strip_suffix("/s").unwrap_or(rate);
    let rate = whole_number(1, 100_000_u64)(rate).map_err(|problem| format!("{problem}; {EXPECTED}"))?;
    Ok((service.to_owned(), rate))
}

fn parameter(text: &str) -> Result<(String, String), String> {
    let (name, value) = text.split_once('=').ok_or("expected NAME=VALUE")?;
    Ok((name.to_owned(), value.to_owned()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_definition_of_the_arguments_is_consistent() {
        use clap::CommandFactory;
        Arguments::command().debug_assert();
    }

    #[test]
    fn a_wrong_number_is_explained_in_plain_words() {
        let number = whole_number(1, 60_u16);
        assert_eq!(number("7"), Ok(7));
        for text in ["abc", "1.5", "", "-", "7 "] {
            assert_eq!(number(text), Err("expected a whole number".to_owned()), "{text}");
        }
        for text in ["0", "61", "-1", "99999999999999999999999999"] {
            assert_eq!(number(text), Err("expected a number from 1 to 60".to_owned()), "{text}");
        }
    }

    #[test]
    fn times_need_a_unit() {
        assert_eq!(time("1m30s"), Ok(SimTime::from_secs(90)));
        assert!(time("90").is_err());
    }
}
