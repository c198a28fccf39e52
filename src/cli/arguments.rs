//! The command-line arguments of `swarm-sim`.
mod also;
mod audit;
mod cluster;
mod controllers;
mod dump;
mod failures;
mod learn;
mod many_runs;
mod protection;
mod series;
mod serving;
mod setup;
mod shell;
mod stack;
mod storm;
mod ties;
mod verdict;

use std::ffi::OsString;
use std::fmt::Display;
use std::ops::Range;
use std::path::PathBuf;
use std::str::FromStr;

use clap::{Args, Parser, Subcommand, ValueEnum, ValueHint};
use scenarios::{limits, units};
use sim_core::kernel::SimTime;
use sim_core::kernel::random::seed_range;

pub(crate) use self::also::AlsoArgument;
pub(crate) use self::audit::{AuditArguments, AuditFailOn, AuditFormat};
pub(crate) use self::cluster::ClusterArguments;
pub(crate) use self::controllers::ControllerArguments;
pub(crate) use self::dump::{DoctorArguments, DoctorFormat, DumpArguments, EngineArguments};
pub(crate) use self::failures::FailureArguments;
pub(crate) use self::learn::{LearnArguments, Starter};
pub(crate) use self::many_runs::{CompareArguments, SizeArguments, SurviveArguments, SweepArguments};
use self::protection::{ForceArgument, ValuesArgument};
pub(crate) use self::series::{SeriesArguments, StartTime};
pub(crate) use self::serving::{ControlArguments, OpenArguments, ServeArguments, TlsArguments};
pub(crate) use self::setup::{CompletionsArguments, ManArguments};
pub(crate) use self::shell::ShellArguments;
pub(crate) use self::stack::StackArguments;
pub(crate) use self::storm::{AroundArguments, StormArguments, StormKind};
pub(crate) use self::ties::TiesArgument;
pub(crate) use self::verdict::{InputKind, RunPurpose, VerdictArguments};

/// A deterministic simulator of Docker Swarm clusters
#[derive(Debug, Parser)]
#[command(name = "swarm-sim", version, arg_required_else_help = true)]
pub(crate) struct Arguments {
    #[command(subcommand)]
    pub(crate) command: CliCommand,
}

// Only the arguments of the typed command are built. They are added last, so a doc comment on one of their structs would
// replace the description of the command. Groups and examples are in `help::pages`.
#[derive(Debug, Subcommand)]
#[command(defer = true)]
pub(crate) enum CliCommand {
    /// Learn how Swarm works in missions, and write a reconciler in levels
    Learn(LearnArguments),
    /// Type docker commands, curl and ssh in a simulated cluster, as tutorials do
    Shell(ShellArguments),
    /// List the built-in scenarios by topic, or search them
    List(ListArguments),
    /// Open the web UI: the essay, the course, a playground or a run
    Open(OpenArguments),
    /// Print a scenario to begin with, or write the example files
    New(NewArguments),
    /// Run a scenario and show what happened, when and why
    Run(RunArguments),
    /// Explain a task, service, node or command in a simulated run
    Why(WhyArguments),
    /// Run scenarios and check their expectations
    Test(TestArguments),
    /// Run a scenario with many seeds and parameters, for statistics
    Sweep(SweepArguments),
    /// List significant differences between two scenarios, stacks or settings
    Compare(CompareArguments),
    /// Find how many hosts or zones a service can lose
    Survive(SurviveArguments),
    /// Find how many workers a stack needs when hosts fail
    Size(SizeArguments),
    /// Show what deploying a stack will do to a cluster and its users
    Plan(PlanArguments),
    /// Find what is wrong with a cluster now, and what repairs it
    Doctor(DoctorArguments),
    /// Find failures that would cause outages or data loss, and their fixes
    Audit(AuditArguments),
    /// Read a real cluster through docker, with digests for secret values
    #[command(long_about = "Read a real cluster through docker, with digests for secret values\n\n\
                            The dump uses the docker client on your PATH, and only reads. Values that may be \
                            secret become salted digests, which a plan can still compare.\n\n\
                            The digests have a key, which the first dump creates in ~/.config/swarm-sim/dump-key. \
                            To use a dump for `plan` on another machine, set SWARM_SIM_DUMP_KEY there to that key. \
                            If the variable is set, `dump` uses it too.")]
    Dump(DumpArguments),
    /// Turn the dump of a real cluster into a scenario
    Import(ImportArguments),
    /// Serve a simulated cluster to docker and other Engine API clients
    Serve(ServeArguments),
    /// Control a served cluster: advance time, inject faults, go back
    Ctl(ControlArguments),
    /// Print the completion script for a shell
    Completions(CompletionsArguments),
    /// Print or install the man pages
    Man(ManArguments),
    /// Print the JSON Schema of scenario files, for editors
    #[command(long_about = "Print the JSON Schema of scenario files, for editors\n\n\
                            With the schema, an editor that has the YAML language server completes keys and \
                            marks unknown keys, if a scenario begins with this line:\n\n\
                            # yaml-language-server: $schema=scenario.schema.json")]
    Schema,
    /// Find the fewest faults that break a scenario, controller or stack
    #[command(long_about = "Find the fewest faults that break a scenario, controller or stack\n\n\
                            The search tries single faults, then a crash after each Raft commit and each change \
                            of a task, then pairs, then triples, and writes each \
                            counterexample as a scenario. A scenario must meet its expectations. If there are \
                            none, as in a stack file, every service must have no downtime, keep its data, and recover.")]
    Storm(StormArguments),
    /// Compare the simulation with recordings of the real system
    #[command(disable_help_flag = true)]
    Conform(ConformArguments),
}

// The scenario to run, and changes to it.
#[derive(Args, Debug)]
pub(crate) struct Selection {
    /// Scenario file, stack file, dump, built-in scenario, or - for standard input
    #[arg(value_name = "SCENARIO", required_unless_present = "compose_file", value_hint = ValueHint::FilePath)]
    pub(crate) file: Option<String>,
    /// Read the file as a stack file, even if it is not recognized as one
    #[arg(long)]
    pub(crate) stack: bool,
    #[command(flatten)]
    pub(crate) stacks: StackArguments,
    /// Use this seed instead of the one in the file
    #[arg(long, value_name = "N", allow_negative_numbers = true, value_parser = whole_number(0, u64::MAX))]
    pub(crate) seed: Option<u64>,
    /// End the run at this time, such as 90s or 1m30s
    #[arg(long, value_name = "TIME", value_parser = time)]
    pub(crate) until: Option<SimTime>,
    /// Change a parameter of the scenario, or a setting such as settings.heartbeat; may be repeated
    #[arg(long = "set", value_name = "NAME=VALUE", value_parser = parameter)]
    pub(crate) sets: Vec<(String, String)>,
    #[command(flatten)]
    pub(crate) ties: TiesArgument,
    #[command(flatten)]
    pub(crate) failures: FailureArguments,
    #[command(flatten)]
    pub(crate) controllers: ControllerArguments,
}

/// How `--without` names an entry of the timeline.
#[derive(Clone, Copy, Debug)]
pub(crate) enum EntryName {
    Line(usize),
    Time(SimTime),
}

/// The flags of `run` that are about the report of a single run, or about stack files.
const NOT_WITH_WITHOUT: [&str; 12] = [
    "mtbf", "stack", "images", "also", "json", "trace", "perfetto", "report", "explain", "raft", "check",
    "force",
];

#[derive(Args, Debug)]
#[command(mut_arg("details", also::details_of_run))]
pub(crate) struct RunArguments {
    #[command(flatten)]
    pub(crate) selection: Selection,
    #[command(flatten)]
    pub(crate) also: AlsoArgument,
    /// Run again without this timeline entry, and show only the differences. Give its line number, or its time such as 30s; may be repeated
    #[arg(long, value_name = "ENTRY", value_parser = entry_name, conflicts_with_all = NOT_WITH_WITHOUT)]
    pub(crate) without: Vec<EntryName>,
    /// Print only the summary, on one screen. This is the default on a terminal
    #[arg(long, conflicts_with_all = ["details", "without", "also"])]
    pub(crate) brief: bool,
    /// Output format
    #[arg(long, value_enum, default_value_t = Format::Text)]
    pub(crate) format: Format,
    /// Also write the result to this file, as `--format json` prints it
    #[arg(long, value_name = "FILE")]
    pub(crate) json: Option<PathBuf>,
    /// Write every event with its cause to this file as JSON Lines; - for standard output
    #[arg(long, value_name = "FILE")]
    pub(crate) trace: Option<PathBuf>,
    /// Write the run to this file for trace viewers such as ui.perfetto.dev; - for standard output
    #[arg(long, value_name = "FILE")]
    pub(crate) perfetto: Option<PathBuf>,
    /// Write an HTML report of the run, metrics, tables and charts to this folder
    #[arg(long, value_hint = ValueHint::DirPath, value_name = "DIR")]
    pub(crate) report: Option<PathBuf>,
    #[command(flatten)]
    pub(crate) series: SeriesArguments,
    /// Explain the placement of a task, such as web.2, or agent.w1 for a global service
    #[arg(long, value_name = "TASK")]
    pub(crate) explain: Option<String>,
    /// Show the Raft terms, votes and logs of the managers over time
    #[arg(long)]
    pub(crate) raft: bool,
    /// Check all invariants of the simulator after every event
    #[arg(long)]
    pub(crate) check: bool,
    #[command(flatten)]
    pub(crate) verdict: VerdictArguments,
    /// Language of the events, the expectations and the HTML report; docker's output is not translated
    #[arg(long, value_parser = crate::language::parser(), default_value = "en")]
    pub(crate) lang: reports::locale::Locale,
    /// Skip the extra runs that look for fixes
    #[arg(long)]
    pub(crate) no_advice: bool,
    /// Skip the extra runs with other seeds, which show how much of the outcome is chance
    #[arg(long)]
    pub(crate) no_tie_check: bool,
    /// Replace files that have been edited or that `run` has not written, or write the report into a folder that contains other files
    #[arg(long)]
    pub(crate) force: bool,
    #[command(flatten)]
    values: ValuesArgument,
}

#[derive(Args, Debug)]
pub(crate) struct WhyArguments {
    #[command(flatten)]
    pub(crate) selection: Selection,
    /// What to explain: a task such as web.2, a service, a node, a traffic source, the `id` of a command in the file, or
    /// `incident` in a long run; with `--also kubernetes`, also a pod such as web-2
    #[arg(required_unless_present = "compose_file")]
    pub(crate) subject: Option<String>,
    #[command(flatten)]
    pub(crate) also: AlsoArgument,
    /// Explain the state at this time instead of the end of the run
    #[arg(long, value_name = "TIME", value_parser = time)]
    pub(crate) at: Option<SimTime>,
    /// Language of the explanation
    #[arg(long, value_parser = crate::language::parser(), default_value = "en")]
    pub(crate) lang: reports::locale::Locale,
    /// Output format
    #[arg(long, value_enum, default_value_t = Format::Text)]
    pub(crate) format: Format,
    /// Skip the extra runs that look for fixes
    #[arg(long)]
    pub(crate) no_advice: bool,
    /// Skip the extra runs with other seeds, which show how much of the outcome is chance
    #[arg(long)]
    pub(crate) no_tie_check: bool,
    #[command(flatten)]
    values: ValuesArgument,
}

impl WhyArguments {
    /// The argument for the scenario, and the subject. After `-c`, the subject can be the only argument.
    pub(crate) fn file_and_subject(&self) -> (Option<&str>, Option<&str>) {
        match (self.selection.file.as_deref(), self.subject.as_deref()) {
            (only, None) => (None, only),
            both => both,
        }
    }
}

#[derive(Args, Debug)]
pub(crate) struct TestArguments {
    /// Scenario files, folders of them, stack files, or built-in scenarios
    #[arg(value_name = "PATH", required_unless_present = "compose_file", value_hint = ValueHint::AnyPath)]
    pub(crate) paths: Vec<String>,
    #[command(flatten)]
    pub(crate) stacks: StackArguments,
    /// Run each scenario with these seeds instead of its own; 0..50 means fifty seeds, 0 to 49
    #[arg(long, value_name = "A..B", value_parser = limited_seeds)]
    pub(crate) seeds: Option<Range<u64>>,
    #[command(flatten)]
    pub(crate) ties: TiesArgument,
    #[command(flatten)]
    pub(crate) controllers: ControllerArguments,
    /// Number of parallel runs [default: number of CPUs]
    #[arg(long, value_name = "N", value_parser = job_count)]
    pub(crate) jobs: Option<u16>,
    /// Save the trace hashes of passing runs to `hashes.txt` beside the scenarios, so that later tests detect any change
    #[arg(long, conflicts_with_all = ["seeds", "ties"])]
    pub(crate) update: bool,
    /// Check all invariants of the simulator after every event
    #[arg(long)]
    pub(crate) check: bool,
    /// Output format
    #[arg(long, value_enum, default_value_t = TestFormat::Text)]
    pub(crate) format: TestFormat,
    #[command(flatten)]
    pub(crate) verdict: VerdictArguments,
    #[command(flatten)]
    values: ValuesArgument,
}

/// A format of test results.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(crate) enum TestFormat {
    /// Human-readable text
    Text,
    /// One JSON object
    Json,
    /// JUnit XML, with a test case for each scenario and seed
    Junit,
}

#[derive(Args, Debug)]
pub(crate) struct PlanArguments {
    /// Stack files, each a stack of its own, named after the file or its folder; or NAME=FILE[,FILE]
    #[arg(value_name = "STACK", required_unless_present = "compose_file", value_hint = ValueHint::FilePath)]
    pub(crate) files: Vec<String>,
    /// File from `swarm-sim dump` or `docker inspect`, or - for standard input; may be repeated
    #[arg(long, value_name = "DUMP", value_delimiter = ',', conflicts_with_all = ["managers", "workers", "cpus", "memory", "was"])]
    #[arg(value_hint = ValueHint::FilePath)]
    pub(crate) cluster: Vec<String>,
    /// As for `docker stack deploy`: always, changed or never; overrides x-swarm-sim [default: always]
    #[arg(long, value_name = "WHEN", value_parser = from_stack::inputs::stated::resolve_image)]
    pub(crate) resolve_image: Option<sim_core::model::command::ResolveImage>,
    #[command(flatten)]
    pub(crate) stacks: StackArguments,
    /// What is deployed now, if there is no dump: git:REF, or the old stack file; may be repeated
    #[arg(long, value_name = "FILE", value_delimiter = ',', value_hint = ValueHint::FilePath)]
    pub(crate) was: Vec<String>,
    /// Name of the stack [default: the name in x-swarm-sim, else the stack in the dump that has these services, else the
    /// name of the file's folder]
    #[arg(long, value_name = "NAME")]
    pub(crate) stack: Option<String>,
    /// Remove services that the files no longer have, as `docker stack deploy --prune` does
    #[arg(long)]
    pub(crate) prune: bool,
    /// Request rate of a service, such as web=50/s. It applies to each published port, proxy route and calling service; may be repeated
    #[arg(long, value_name = "SERVICE=N/s", value_parser = load)]
    pub(crate) load: Vec<(String, u64)>,
    #[command(flatten)]
    pub(crate) ties: TiesArgument,
    /// Apply the advice to the stack files in place, and then plan the changed files
    #[arg(long, conflicts_with = "render")]
    pub(crate) fix: bool,
    /// Write a scenario file that reproduces each simulated finding to this folder
    #[arg(long, value_name = "DIR", value_hint = ValueHint::DirPath)]
    pub(crate) scenarios: Option<PathBuf>,
    /// Accept a kind of finding as intended, for all services or for one, so that it does not fail the plan; may be repeated
    #[arg(long, value_name = "[SERVICE:]KIND", value_delimiter = ',')]
    pub(crate) accept: Vec<plans::Acceptance>,
    /// Also show pre-existing findings in full, the events of a run, and what a further failure during the deployment would do
    #[arg(long)]
    pub(crate) details: bool,
    /// Output format
    #[arg(long, value_enum, default_value_t = PlanFormat::Text)]
    pub(crate) format: PlanFormat,
    /// Exit with code 1 if there is a finding of this level or worse
    #[arg(long, value_name = "LEVEL", value_enum, default_value_t = FailOn::Problem)]
    pub(crate) fail_on: FailOn,
    #[command(flatten)]
    force: ForceArgument,
}

/// A format of a plan.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(crate) enum PlanFormat {
    /// Human-readable text
    Text,
    /// A comment for a pull request
    Markdown,
    /// One JSON object
    Json,
    /// The findings for code scanning
    Sarif,
}

/// The lowest level at which a plan fails.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(crate) enum FailOn {
    /// Anything changes
    Change,
    /// Users may be affected
    Warning,
    /// Users are affected
    Problem,
    /// The change causes a problem that the old files did not have
    New,
    /// Exit with code 0 whenever a plan could be made
    Never,
}

#[derive(Args, Debug)]
pub(crate) struct ListArguments {
    /// Show only scenarios with these words in their name, topic or description
    #[arg(value_name = "WORD")]
    pub(crate) words: Vec<String>,
}

#[derive(Args, Debug)]
pub(crate) struct NewArguments {
    /// Stack files that the scenario deploys as one stack. The scenario contains their paths, not their contents
    #[arg(value_name = "STACK", group = "stack_files", value_hint = ValueHint::FilePath)]
    pub(crate) files: Vec<String>,
    /// Print this built-in scenario; `swarm-sim list` shows the names
    #[arg(long, value_name = "NAME", conflicts_with_all = ["files", "stack", "mtbf"], conflicts_with_all = StackArguments::IDS)]
    pub(crate) from: Option<String>,
    /// Write the example files of the manual into a folder [default: examples]. Existing files are kept
    #[arg(long, value_name = "FOLDER", num_args = 0..=1, default_missing_value = "examples", conflicts_with_all = ["files", "stack", "from", "mtbf"], conflicts_with_all = StackArguments::IDS, value_hint = ValueHint::DirPath)]
    pub(crate) examples: Option<PathBuf>,
    /// The same as STACK; may be repeated
    #[arg(long, value_name = "FILE", group = "stack_files", conflicts_with = "compose_file", value_delimiter = ',', value_hint = ValueHint::FilePath)]
    pub(crate) stack: Vec<String>,
    #[command(flatten)]
    pub(crate) stacks: StackArguments,
    #[command(flatten)]
    pub(crate) failures: FailureArguments,
}

#[derive(Args, Debug)]
pub(crate) struct ImportArguments {
    /// Files from `swarm-sim dump` or `docker inspect`; - for standard input
    #[arg(value_name = "DUMP", value_hint = ValueHint::FilePath)]
    pub(crate) files: Vec<String>,
    /// Also copy the values of environment variables, labels and arguments, and the content of configs
    #[arg(long, conflicts_with = "mtbf")]
    pub(crate) values: bool,
    #[command(flatten)]
    pub(crate) failures: FailureArguments,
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
    /// Human-readable text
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

/// A range of seeds whose results are all kept in memory.
fn limited_seeds(text: &str) -> Result<Range<u64>, String> {
    let seeds = seed_range(text)?;
    limits::RUNS
        .check(seeds.end - seeds.start)
        .map_err(|exceeded| format!("{exceeded}; {}", exceeded.help()))?;
    Ok(seeds)
}

fn job_count(text: &str) -> Result<u16, String> {
    whole_number(1, limits::JOBS.max as u16)(text)
}

fn time(text: &str) -> Result<SimTime, String> {
    let span = units::duration(text).map_err(|error| error.to_string())?;
    Ok(SimTime::ZERO + span)
}

fn entry_name(text: &str) -> Result<EntryName, &'static str> {
    let name = text.parse().map(EntryName::Line).or_else(|_| time(text).map(EntryName::Time));
    name.map_err(|_| "expected a line number such as 7, or a time such as 30s")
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
