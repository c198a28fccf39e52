//! Commands for the containers of one host: `docker ps`, `logs`, `kill`, `stop`, `restart` and `rm`.
use clap::{Args, Subcommand};
use sim_core::kernel::SimDuration;
use sim_core::model::command::{ContainerCommand, Listing, LogOptions};
use sim_core::model::standalone::{Inspected, LocalCommand};
use sim_core::model::{ContainerAction, DockerCommand, EndSignal};

use super::listing::ContainerFlags;
use super::log_time::{self, LogTime};
use super::run::{InspectArgs, StandaloneArgs};
use super::values::{Refused, refused};
use super::{CommandError, Surroundings};

/// The keys of `--filter` that are simulated.
const FILTERS: [&str; 8] = ["id", "name", "status", "health", "exited", "ancestor", "label", "is-task"];
const STATES: [&str; 7] = ["created", "restarting", "running", "removing", "paused", "exited", "dead"];
const HEALTH: [&str; 4] = ["starting", "healthy", "unhealthy", "none"];

/// `docker container ...`: the same commands under another name.
#[derive(Debug, Subcommand)]
pub(super) enum ContainerArgs {
    #[command(aliases = ["list", "ps"])]
    Ls(PsArgs),
    Logs(LogsArgs),
    Kill(KillArgs),
    Stop(StopArgs),
    Restart(StopArgs),
    #[command(alias = "remove")]
    Rm(RemoveArgs),
    #[command(flatten)]
    Standalone(StandaloneArgs),
    Inspect(InspectArgs),
    Prune {
        #[arg(short, long)]
        force: bool,
    },
}

#[derive(Debug, Args)]
pub(super) struct PsArgs {
    #[arg(short, long)]
    all: bool,
    #[arg(short = 'n', long)]
    last: Option<i64>,
    #[arg(short, long)]
    latest: bool,
    #[command(flatten)]
    flags: ContainerFlags,
}

#[derive(Debug, Args)]
pub(super) struct LogsArgs {
    #[command(flatten)]
    flags: LogFlags,
    #[arg(long, value_parser = log_time::parse)]
    until: Option<LogTime>,
    container: String,
}

#[derive(Debug, Args)]
pub(super) struct KillArgs {
    #[arg(short, long, default_value = "KILL", value_parser = signal)]
    signal: KillSignal,
    #[arg(required = true, value_name = "CONTAINER")]
    containers: Vec<String>,
}

/// `stop` and `restart`.
#[derive(Debug, Args)]
pub(super) struct StopArgs {
    #[arg(short, long, alias = "time", allow_negative_numbers = true, value_parser = seconds)]
    timeout: Option<i64>,
    #[arg(required = true, value_name = "CONTAINER")]
    containers: Vec<String>,
}

#[derive(Debug, Args)]
pub(super) struct RemoveArgs {
    #[arg(short, long)]
    force: bool,
    #[arg(required = true, value_name = "CONTAINER")]
    containers: Vec<String>,
}

/// Flags that `logs` has for containers and services.
#[derive(Debug, Args)]
pub(super) struct LogFlags {
    #[arg(short, long)]
    follow: bool,
    #[arg(short, long)]
    timestamps: bool,
    #[arg(long)]
    details: bool,
    #[arg(short = 'n', long, default_value = "all", value_parser = tail)]
    tail: Tail,
    #[arg(long, value_parser = log_time::parse)]
    since: Option<LogTime>,
}

/// The number of lines; none: all.
#[derive(Clone, Copy, Debug)]
struct Tail(Option<usize>);

impl ContainerArgs {
    pub(super) fn into_command(self, surroundings: &Surroundings<'_>) -> Result<DockerCommand, CommandError> {
        Ok(match self {
            ContainerArgs::Ls(args) => args.into_command()?,
            ContainerArgs::Logs(args) => args.into_command(),
            ContainerArgs::Kill(args) => args.into_command(),
            ContainerArgs::Stop(args) => args.into_command(ContainerAction::Stop),
            ContainerArgs::Restart(args) => args.into_command(ContainerAction::Restart),
            ContainerArgs::Rm(args) => args.into_command(),
            ContainerArgs::Standalone(args) => args.into_command(surroundings)?.into(),
            ContainerArgs::Inspect(args) => args.into_command(Some(Inspected::Container))?.into(),
            ContainerArgs::Prune { force } => LocalCommand::Prune { force }.into(),
        })
    }
}

impl PsArgs {
    pub(super) fn into_command(self) -> Result<DockerCommand, CommandError> {
        let last = if self.latest { Some(1) } else { self.last };
        let last = last.and_then(|last| usize::try_from(last).ok()).filter(|last| *last > 0);
        let listing = self.flags.into_listing()?;
        check_filters(&listing)?;
        Ok(match last {
            None => DockerCommand::ContainerList { all: self.all, listing },
            Some(count) => DockerCommand::Container(ContainerCommand::Latest { count, listing }),
        })
    }
}

fn check_filters(listing: &Listing) -> Result<(), CommandError> {
    for (key, value) in &listing.filters {
        let wrong = |reason: &str| CommandError::value("--filter", &format!("{key}={value}"), reason);
        let expected = |values: &[&str]| wrong(&format!("expected one of: {}", values.join(", ")));
        match key.as_str() {
            "status" if !STATES.contains(&value.as_str()) => return Err(expected(&STATES)),
            "health" if !HEALTH.contains(&value.as_str()) => return Err(expected(&HEALTH)),
            "exited" if value.parse::<i32>().is_err() => return Err(wrong("expected an exit code")),
            _ if FILTERS.contains(&key.as_str()) => {}
            _ => {
                return Err(wrong("this filter is not supported")
                    .of_simulator()
                    .offering("", &FILTERS, "filters"));
            }
        }
    }
    Ok(())
}

impl LogsArgs {
    pub(super) fn into_command(self) -> DockerCommand {
        let mut options =
            LogOptions { until: self.until.and_then(LogTime::moment), ..self.flags.into_options() };
        // No time of the run is early enough to exclude its first instant.
        if self.until == Some(LogTime::BeforeRun) {
            options.since = Some(log_time::FUTURE);
        }
        DockerCommand::Container(ContainerCommand::Logs { container: self.container, options })
    }
}

impl LogFlags {
    pub(super) fn into_options(self) -> LogOptions {
        let LogFlags { follow, timestamps, details, tail: Tail(tail), since } = self;
        LogOptions { follow, timestamps, details, tail, since: since.and_then(LogTime::moment), until: None }
    }
}

impl KillArgs {
    pub(super) fn into_command(self) -> DockerCommand {
        let KillArgs { signal: KillSignal(signal), containers } = self;
        DockerCommand::Container(match signal {
            None => ContainerCommand::Kill { containers },
            Some(signal) => ContainerCommand::Act { containers, action: ContainerAction::Signal(signal) },
        })
    }
}

impl StopArgs {
    pub(super) fn into_command(
        self,
        action: impl Fn(Option<SimDuration>) -> ContainerAction,
    ) -> DockerCommand {
        let StopArgs { timeout, containers } = self;
        // A negative number means that the engine never kills the program.
        let kill_after = timeout.map_or(ContainerAction::KILL_AFTER, |seconds| {
            u64::try_from(seconds).ok().map(SimDuration::from_secs)
        });
        DockerCommand::Container(ContainerCommand::Act { containers, action: action(kill_after) })
    }
}

impl RemoveArgs {
    pub(super) fn into_command(self) -> DockerCommand {
        let RemoveArgs { force, containers } = self;
        DockerCommand::Container(ContainerCommand::Remove { containers, force })
    }
}

fn tail(text: &str) -> Result<Tail, Refused> {
    if text == "all" {
        return Ok(Tail(None));
    }
    match text.parse::<i64>() {
        Ok(lines) => Ok(Tail(usize::try_from(lines).ok())),
        Err(_) => refused("expected a number of lines, or `all`"),
    }
}

/// A signal with a known effect; none: the one that no program can handle.
#[derive(Clone, Copy, Debug)]
struct KillSignal(Option<EndSignal>);

fn signal(text: &str) -> Result<KillSignal, Refused> {
    let name = text.to_uppercase();
    let signal = match name.strip_prefix("SIG").unwrap_or(&name) {
        "KILL" | "9" => None,
        "TERM" | "15" => Some(EndSignal::Term),
        "INT" | "2" => Some(EndSignal::Int),
        "QUIT" | "3" => Some(EndSignal::Quit),
        _ => {
            return refused(
                "expected KILL, TERM, INT or QUIT, because the effect of other signals depends on the program",
            );
        }
    };
    Ok(KillSignal(signal))
}

fn seconds(text: &str) -> Result<i64, Refused> {
    /// The longest Go duration.
    const SECONDS_MAX: i64 = i64::MAX / 1_000_000_000;
    match text.parse() {
        Ok(seconds @ ..=SECONDS_MAX) => Ok(seconds),
        Ok(_) => refused("the number is too large; -1 waits without a limit"),
        Err(_) => refused("expected a number of seconds, or -1 to wait without a limit"),
    }
}
