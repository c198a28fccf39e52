//! Docker command lines: split into words as a shell does, parsed with docker's own flags, turned into
//! [`DockerCommand`]s.
//!
//! Whatever docker's parser rejects is rejected here. Commands and flags that docker has but the simulator lacks are
//! errors that name them: nothing is ever ignored.
mod container;
mod csv;
mod file;
mod flags;
mod format;
mod host;
mod image;
mod listing;
mod log_time;
mod mounts;
mod network;
mod node;
mod pasted;
mod ports;
mod problem;
mod prompt;
mod requests;
mod run;
mod service;
mod stack;
mod summaries;
mod surroundings;
mod swarm;
mod swarm_networking;
mod unsupported;
mod update;
mod usage;
mod values;
mod volume;

use std::cell::RefCell;

use clap::{ArgAction, Command, FromArgMatches, Subcommand};
use sim_core::model::{ContainerAction, DockerCommand, FileKind, HostId};

use self::image::ImageArgs;
pub use self::node::nth_node;
pub use self::pasted::{PastedCommand, PastedText, placeholder, straightened};
pub use self::prompt::{host_names_of_first_line, split_prompt};
pub use self::stack::{deploy_of_objects, stack_deploy, stack_refusal};
use self::surroundings::STANDARD_INPUT;
pub use self::surroundings::Surroundings;
pub use self::swarm::typed_key;
pub use self::swarm_networking::address_pool;
pub use self::usage::{command_words, next_words, usage};
use crate::error::{CommandError, CommandProblem};
use crate::shell;

/// Finds a host by name or address.
pub type FindHost<'a> = &'a dyn Fn(&str) -> Option<HostId>;

/// The error for a text without commands.
#[must_use]
pub fn no_command() -> CommandError {
    shell::empty()
}

/// Checks a line for shell syntax. Call it before parameters are substituted: a dollar sign after a pipe does not begin
/// one.
///
/// # Errors
/// If the line has a pipe, a redirection, a command substitution or a second command.
pub fn check_shell(line: &str) -> Result<(), CommandError> {
    match shell::split(line) {
        Err(error) if matches!(error.problem, CommandProblem::Shell(_)) => Err(error),
        _ => Ok(()),
    }
}

/// Parses the words after `docker`, or an [`api`](crate::api) request whose body is the input.
///
/// # Errors
/// If docker rejects the line, or the simulator does not support it.
pub fn parse_command(line: &str, surroundings: &Surroundings<'_>) -> Result<DockerCommand, CommandError> {
    if let Some(request) = line.strip_prefix("api ") {
        let is = |words: [&str; 2]| request.split(' ').take(2).eq(words);
        // A program may have printed nothing.
        let body = surroundings.read(STANDARD_INPUT);
        let body = if is(["container", "exit"]) { body.unwrap_or_default() } else { body? };
        let body = String::from_utf8_lossy(&body);
        let parsed = if let Some(local) = requests::parse(request, &body) {
            local.map(DockerCommand::from)
        } else if is(["swarm", "init"])
            && let DockerCommand::Swarm(init) = parse(request, surroundings)?
        {
            crate::api::init_swarm(init, &body).map(DockerCommand::Swarm)
        } else if is(["volume", "create"]) {
            volume::from_request(&body).map(DockerCommand::Volume)
        } else {
            crate::api::command(request, &body)
        };
        return parsed.map_err(|problem| CommandError::usage(&problem));
    }
    let parsed = parse(line, surroundings)?;
    match unsupported::by_the_core(&parsed) {
        None => Ok(parsed),
        Some(help) => Err(unsupported_command(line, help)),
    }
}

/// The error for a line that parses, but cannot be run.
fn unsupported_command(line: &str, help: &str) -> CommandError {
    let words = shell::split(line).unwrap_or_default();
    let name = words.iter().take_while(|word| !word.starts_with('-')).take(2).cloned().collect::<Vec<_>>();
    let part = name.first().cloned().unwrap_or_default();
    CommandError::new(CommandProblem::UnsupportedCommand(name.join(" "))).about(&part).with_help(help)
}

/// What docker itself ignores in a line that parses, as notes for the story.
#[must_use]
pub fn ignored_flags(line: &str) -> Vec<String> {
    ignored(line).into_iter().map(|(_, note)| note).collect()
}

/// The flags of a valid line that docker itself ignores, each with a note for the story.
pub fn ignored(line: &str) -> Vec<(&'static str, String)> {
    let words = shell::split(line).unwrap_or_default();
    let [first, second, flags @ ..] = &words[..] else { return Vec::new() };
    let has = |flag: &str| {
        flags
            .iter()
            .any(|word| word.strip_prefix(flag).is_some_and(|rest| rest.is_empty() || rest.starts_with('=')))
    };
    let mut notes = Vec::new();
    if first == "service" && (second == "create" || second == "update") {
        if has("--log-opt") && !has("--log-driver") {
            notes.push(("--log-opt", "docker ignores `--log-opt` without `--log-driver`".to_owned()));
        }
        for flag in ["--max-concurrent", "--health-start-interval"] {
            if second == "update" && has(flag) {
                notes.push((flag, format!("docker ignores `{flag}` when it updates a service")));
            }
        }
    }
    notes
}

/// The command of a line: the words after `docker`.
fn parse(line: &str, surroundings: &Surroundings<'_>) -> Result<DockerCommand, CommandError> {
    let (variables, words) = shell::without_variables(shell::split(line)?);
    let client = surroundings.client_with(variables);
    let surroundings = &surroundings.with_client(&client);
    if let Some(error) = pasted::shell_command_error(&words) {
        return Err(error);
    }
    let placeholder = placeholder(&words);
    // What follows an image belongs to the program, for which brackets can have a meaning.
    let has_image = words.iter().take(2).any(|word| word == "create" || word == "run");
    if let Some(error) = placeholder.clone().filter(|_| !has_image) {
        return Err(error);
    }
    let docker = with_parser(|parser| {
        let matches = parser.try_get_matches_from_mut(&words);
        let docker = matches.and_then(|matches| Docker::from_arg_matches(&matches));
        docker.map_err(|error| placeholder.unwrap_or_else(|| problem::translated(&error, &words, parser)))
    })?;
    let command = match docker {
        Docker::Service(service) => service.into_command(),
        Docker::Node(node) => node.into_command().map(DockerCommand::Node),
        Docker::Network(network) => return checked(network.into_command()?),
        Docker::Swarm(swarm) => swarm.into_command(surroundings.find_host).map(DockerCommand::Swarm),
        Docker::Secret(secret) => {
            secret.into_command(FileKind::Secret, surroundings).map(DockerCommand::File)
        }
        Docker::Config(config) => {
            config.into_command(FileKind::Config, surroundings).map(DockerCommand::File)
        }
        Docker::Volume(volume) => volume.into_command().map(DockerCommand::Volume),
        Docker::Stack(stack) => stack.into_command(surroundings).map(DockerCommand::Stack),
        Docker::Info { format } | Docker::System(SystemArgs::Info { format }) => {
            let template = format::of_engine(format.as_deref());
            template.map(|template| template.map_or(DockerCommand::Info, DockerCommand::FormattedInfo))
        }
        Docker::Version { format } => format::of_engine(format.as_deref()).map(DockerCommand::Version),
        Docker::Ps(args) => args.into_command(),
        Docker::Logs(args) => Ok(args.into_command()),
        Docker::Kill(args) => Ok(args.into_command()),
        Docker::Stop(args) => Ok(args.into_command(ContainerAction::Stop)),
        Docker::Restart(args) => Ok(args.into_command(ContainerAction::Restart)),
        Docker::Rm(args) => Ok(args.into_command()),
        Docker::Container(args) => return checked(args.into_command(surroundings)?),
        Docker::Standalone(args) => return Ok(args.into_command(surroundings)?.into()),
        Docker::Inspect(args) => return Ok(args.into_command(None)?.into()),
        Docker::Image(args) => return Ok(args.into_command()?.into()),
        Docker::Move(args) => return Ok(ImageArgs::Move(args).into_command()?.into()),
        Docker::Images(args) => return Ok(ImageArgs::Ls(args).into_command()?.into()),
        Docker::Rmi(args) => return Ok(ImageArgs::Rm(args).into_command()?.into()),
    }?;
    checked(command)
}

fn checked(parsed: DockerCommand) -> Result<DockerCommand, CommandError> {
    format::check_fields(&parsed).map(|()| parsed)
}

/// The docker commands that the simulator supports.
#[derive(Debug, Subcommand)]
enum Docker {
    #[command(subcommand)]
    Service(service::ServiceArgs),
    #[command(subcommand)]
    Node(node::NodeArgs),
    #[command(subcommand)]
    Network(network::NetworkArgs),
    #[command(subcommand)]
    Swarm(swarm::SwarmArgs),
    #[command(subcommand)]
    Secret(file::FileArgs),
    #[command(subcommand)]
    Config(file::FileArgs),
    #[command(subcommand)]
    Stack(stack::StackArgs),
    #[command(subcommand)]
    Volume(volume::VolumeArgs),
    Info {
        #[arg(short, long)]
        format: Option<String>,
    },
    Version {
        #[arg(short, long)]
        format: Option<String>,
    },
    Ps(host::PsArgs),
    Logs(host::LogsArgs),
    Kill(host::KillArgs),
    Stop(host::StopArgs),
    Restart(host::StopArgs),
    Rm(host::RemoveArgs),
    #[command(subcommand)]
    Container(host::ContainerArgs),
    #[command(subcommand)]
    System(SystemArgs),
    #[command(flatten)]
    Standalone(run::StandaloneArgs),
    Inspect(run::InspectArgs),
    #[command(subcommand)]
    Image(ImageArgs),
    #[command(flatten)]
    Move(image::MoveArgs),
    Images(image::ListArgs),
    Rmi(image::RemoveArgs),
}

/// `docker system ...`.
#[derive(Debug, Subcommand)]
enum SystemArgs {
    Info {
        #[arg(short, long)]
        format: Option<String>,
    },
}

/// True if the simulator has a command that begins with this word.
fn is_command(word: &str) -> bool {
    with_parser(|parser| parser.find_subcommand(word).is_some())
}

/// Uses the parser of docker's commands. Building it takes longer than parsing a line, so each thread keeps one.
fn with_parser<T>(act: impl FnOnce(&mut Command) -> T) -> T {
    thread_local! {
        static PARSER: RefCell<Command> = {
            let command = Docker::augment_subcommands(Command::new("docker"));
            RefCell::new(as_docker_parses(command.no_binary_name(true).subcommand_required(true)))
        };
    }
    PARSER.with_borrow_mut(act)
}

/// The conventions of docker's parser: there is no `help` command, the last of several equal flags wins, a boolean flag can
/// have a value (`--detach=false`), and any other flag takes the next word, even if that starts with a hyphen.
fn as_docker_parses(command: Command) -> Command {
    let command = command.disable_help_flag(true).disable_help_subcommand(true).args_override_self(true);
    let command = command.mut_args(|arg| {
        if matches!(arg.get_action(), ArgAction::SetTrue) {
            arg.action(ArgAction::Set)
                .num_args(0..=1)
                .require_equals(true)
                .default_value("false")
                .default_missing_value("true")
                .value_parser(values::boolean)
        } else if arg.is_positional() || arg.is_require_equals_set() {
            arg
        } else {
            arg.allow_hyphen_values(true)
        }
    });
    command.mut_subcommands(as_docker_parses)
}

#[cfg(test)]
mod tests;
