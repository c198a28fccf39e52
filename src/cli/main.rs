//! The `swarm-sim` command: the only place with files, arguments, terminals and the time of day.
//!
//! Results go to standard output, progress and errors to standard error. Input is checked before anything is written,
//! and files are written completely or not at all.
mod advice;
mod arguments;
mod children;
mod commands;
mod controllers;
mod editor;
mod examples;
mod failure;
mod files;
mod help;
mod http;
mod language;
mod output;
mod parallel;
mod progress;
mod random;
mod secrets;
mod signals;
mod source;
mod terminal;
mod ties;

use std::path::Path;
use std::process::ExitCode;

use clap::error::{ContextKind, ContextValue, ErrorKind};
use clap::{ArgMatches, FromArgMatches};

use crate::arguments::{Arguments, CliCommand};
use crate::failure::CliError;

/// The engine creates and drops many small objects, which this allocator does faster than that of most systems.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

/// What people type who look for `audit`.
const WORDS_FOR_CHECKING: [&str; 4] = ["check", "lint", "validate", "verify"];

/// The result of a command that ran to its end.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum ExitStatus {
    /// Success.
    Passed,
    /// An expectation or an invariant failed.
    Failed,
}

fn main() -> ExitCode {
    #[cfg(target_os = "linux")]
    if let Some(code) = children::supervisor::run_if_called() {
        return code;
    }

    let result = failure::fail_on_any_panic(run);
    signals::handle_pending();
    result.unwrap_or_else(|failure| {
        output::print_failure(&failure);
        ExitCode::from(failure.exit_code())
    })
}

fn run() -> Result<ExitCode, CliError> {
    language::check_messages_if_asked();
    // Outputs repeat the command line, in errors and in the commands that they suggest.
    let words: Vec<String> = std::env::args_os().skip(1).map(output::quoted_word).collect();
    secrets::learn(&words.join(" "));

    let matches = help::command().try_get_matches();
    let arguments =
        matches.inspect(set_protections).and_then(|matches| Arguments::from_arg_matches(&matches));
    let arguments = arguments.map_err(|error| better_error(&error).unwrap_or_else(|| exit_with(&error)))?;
    let outcome = match arguments.command {
        CliCommand::Run(arguments) => commands::run::run(&arguments),
        CliCommand::Test(arguments) => commands::test::run(&arguments),
        CliCommand::Why(arguments) => commands::why::run(&arguments),
        CliCommand::Storm(arguments) => commands::storm::run(&arguments),
        CliCommand::Sweep(arguments) => commands::sweep::run(&arguments),
        CliCommand::Compare(arguments) => commands::compare::run(&arguments),
        CliCommand::Survive(arguments) => commands::survive::run(&arguments),
        CliCommand::Size(arguments) => commands::size::run(&arguments),
        CliCommand::Plan(arguments) => commands::plan::run(&arguments),
        CliCommand::Doctor(arguments) => commands::doctor::run(&arguments),
        CliCommand::Audit(arguments) => commands::audit::run(&arguments),
        CliCommand::Learn(arguments) => commands::learn::run(&arguments),
        CliCommand::Shell(arguments) => commands::shell::run(&arguments),
        CliCommand::List(arguments) => commands::list::run(&arguments),
        CliCommand::Open(arguments) => commands::open::run(&arguments),
        CliCommand::Serve(arguments) => commands::serve::run(&arguments),
        CliCommand::Ctl(arguments) => commands::ctl::run(&arguments),
        CliCommand::New(arguments) => commands::new::run(&arguments),
        CliCommand::Dump(arguments) => commands::dump::run(&arguments),
        CliCommand::Import(arguments) => commands::import::run(&arguments),
        CliCommand::Completions(arguments) => commands::completions::run(&arguments),
        CliCommand::Man(arguments) => commands::man::run(&arguments),
        CliCommand::Schema => commands::schema::run(),
        CliCommand::Conform(arguments) => return commands::conform::run(&arguments).map(ExitCode::from),
    };
    Ok(if outcome? == ExitStatus::Passed { ExitCode::SUCCESS } else { ExitCode::from(1) })
}

/// Tells the writers of outputs which command runs, and what the user has allowed it. No command has to remember that itself.
fn set_protections(matches: &ArgMatches) {
    let Some((command, arguments)) = matches.subcommand() else { return };
    let flag = |name| arguments.try_get_one::<bool>(name).ok().flatten().copied();
    files::begin_command(command, flag("force"));
    if flag("values") == Some(true) {
        masking::reveal();
    }
}

/// Lets clap print its message, unless that quotes a secret.
fn exit_with(error: &clap::Error) -> ! {
    let message = error.to_string();
    if error.use_stderr() && secrets::mask(&message) != message {
        output::print_remark(message.trim_end());
        signals::exit(2);
    }
    error.exit()
}

/// A better error than clap's for a scenario without a command, and for a command without its scenario.
fn better_error(error: &clap::Error) -> Option<CliError> {
    let command = std::env::args_os().nth(1)?.into_string().ok()?;
    if error.kind() == ErrorKind::InvalidSubcommand {
        let help = command_for(&command)?;
        return Some(CliError::refused(format!("unknown command `{command}`"), help));
    }
    let Some(ContextValue::Strings(arguments)) = error.get(ContextKind::InvalidArg) else { return None };
    let lacks_scenario = error.kind() == ErrorKind::MissingRequiredArgument
        && arguments.iter().any(|name| name == "<SCENARIO>");
    lacks_scenario.then(|| source::missing_scenario(&command))
}

/// Names the command that is meant by a word which is none: a file, a scenario of the library, or a word for checking.
fn command_for(word: &str) -> Option<String> {
    let is_file = |name: &str| Path::new(name).is_file() || name.ends_with(".yaml") || name.ends_with(".yml");
    let to_audit = |file: &str| format!("to find what can break a stack, write `swarm-sim audit {file}`");
    if WORDS_FOR_CHECKING.contains(&word) {
        let file = std::env::args_os().nth(2).and_then(|name| name.into_string().ok());
        return Some(match file.filter(|name| is_file(name)) {
            Some(file) if source::is_stack_file_at(&file) => to_audit(&output::quoted(&file)),
            Some(file) if Path::new(&file).is_file() => {
                format!("to check this scenario, write `swarm-sim test {}`", output::quoted(&file))
            }
            _ => to_audit("docker-stack.yml") + "; `swarm-sim test` checks scenarios",
        });
    }
    if source::is_stack_file_at(word) {
        return Some(to_audit(&output::quoted(word)));
    }
    let is_scenario = is_file(word) || scenarios::library::text(word).is_some();
    is_scenario.then(|| format!("to run this scenario, write `swarm-sim run {}`", output::quoted(word)))
}
