//! The commands of `swarm-sim ctl`: advance time, inject faults, go back. All other lines go to the lab shell.
use reports::locale::Locale;
use scenarios::cluster::{CommandFailure, SimDuration, SimTime};
use scenarios::lab::{Exchange, Printed};
use scenarios::units;
use sim_core::model::HostId;

use crate::session::{ANSWER_TIMEOUT, SessionError, SessionState, TranscriptEntry, parse_command};
use crate::stubs::Stubs;

/// The commands of [`Session::control`](crate::Session::control), one per line, for help texts.
pub const CONTROL_HELP: &str = "\
run SPAN          advances time, such as `run 1h`
pause             stops time; `speed N` runs it N times as fast as real time
crash HOST...     the hosts lose power; `restart HOST...` switches them on
cut A B           no messages pass between two hosts or zones; `heal A B` repairs it
fault FAULT       any fault of a scenario file, such as `fault kill_task: web.1`
why NAME          explains a task, service, node, host, command or the `leader`
save [FILE]       writes the session as a scenario that repeats it
fork NAME         keeps this moment; `back NAME` returns to it
back SPAN         returns to an earlier moment, such as `back 30s`
docker COMMAND    runs a docker command on the first manager, or `on HOST docker COMMAND`
status            prints the time and the hosts
LINE              any line of the lab shell, such as `curl worker-1:8080`; `sh -c help` lists them";

/// The first words of the commands that `ctl` has itself.
pub const CONTROL_WORDS: [&str; 20] = [
    "run", "pause", "speed", "crash", "restart", "freeze", "thaw", "stop", "kill", "cut", "heal", "fault",
    "why", "save", "fork", "back", "docker", "on", "status", "help",
];

/// The exit code of the lab shell for a command that it does not know.
const NOT_FOUND: u8 = 127;

/// The result of a line of `ctl`.
#[derive(Clone, Debug)]
pub enum ControlAnswer {
    /// The output of a command of `ctl` itself.
    Own(String),
    /// The lines that the lab shell has run.
    Shell(Vec<Exchange>),
}

impl ControlAnswer {
    /// All output as one text.
    ///
    /// # Errors
    /// Fails with that output if the last line of the shell has failed.
    pub fn into_text(self) -> Result<String, SessionError> {
        let exchanges = match self {
            ControlAnswer::Own(text) => return Ok(text),
            ControlAnswer::Shell(exchanges) => exchanges,
        };
        let text =
            exchanges.iter().map(|line| reports::shell::output(line, Locale::ENGLISH).to_string()).collect();
        if exchanges.last().is_none_or(|last| last.exit == 0) { Ok(text) } else { Err(SessionError(text)) }
    }
}

type State = SessionState<Stubs>;

/// A line with one of these characters may need the lab shell.
const SHELL_SYNTAX: [char; 7] = ['|', ';', '&', '$', '`', '<', '>'];

/// Runs a text: one command of `ctl`, or lines of the lab shell. What follows the first line of a docker command is its
/// standard input, if it reads any.
pub(crate) fn run(state: &mut State, text: &str) -> Result<ControlAnswer, SessionError> {
    let (line, input) = text.split_once('\n').map_or((text, None), |(line, input)| (line, Some(input)));
    let line = line.trim_end();
    let verb = line.split_whitespace().next().unwrap_or("help");
    // These do not depend on the present, so they work after a panic of the engine.
    if !matches!(verb, "save" | "back" | "help") {
        state.check_engine()?;
    }
    if let Some((name, command)) = line.strip_prefix("on ").and_then(|rest| rest.split_once(" docker ")) {
        let host = state.cluster().simulation().view().setup().host(name.trim());
        let unknown = || SessionError(format!("unknown host `{name}`; the hosts are: {}", host_names(state)));
        let host = host.ok_or_else(unknown)?;
        return docker(state, host, command, input).map(ControlAnswer::Own);
    }
    let has_more = input.is_some_and(|rest| !rest.trim().is_empty());
    let is_compound = line.contains(SHELL_SYNTAX);
    if let Some(command) = line.strip_prefix("docker ") {
        return run_docker_line(state, text, command, input);
    }
    // The lab shell knows these commands too, and can combine them with others.
    let is_shared =
        matches!(verb, "crash" | "restart" | "freeze" | "thaw" | "cut" | "heal" | "fault" | "why");
    if CONTROL_WORDS.contains(&verb) && !(is_shared && (is_compound || has_more)) {
        return run_builtin(state, line).map(ControlAnswer::Own);
    }
    let is_plain = !is_compound && !has_more;
    enter(state, text, |line| is_plain && line.is_mistake && line.exit == NOT_FOUND, usage_error(verb))
}

/// Runs a text whose first line is `docker COMMAND`, and whose other lines are `input`. A single plain command goes straight
/// to the engine, and anything else to the lab shell.
fn run_docker_line(
    state: &mut State,
    text: &str,
    command: &str,
    input: Option<&str>,
) -> Result<ControlAnswer, SessionError> {
    let has_more = input.is_some_and(|rest| !rest.trim().is_empty());
    let is_compound = command.contains(SHELL_SYNTAX);
    let shell = state.shell();
    let parsed = parse_command(state.cluster(), command, input);
    // A line with a mistake fails alike with and without its input, which must not be run as commands.
    let names_input =
        parsed.is_err() && !is_compound && command.split([' ', '=']).any(|word| word == "-" || word == "-c-");
    let reads_input = has_more && names_input || parsed != parse_command(state.cluster(), command, None);
    match parsed {
        Ok(_) if reads_input || !has_more && !shell.has_variables_for(command) => {
            docker(state, shell.host(), command, input).map(ControlAnswer::Own)
        }
        Err(problem) if reads_input => Err(problem),
        // The shell may have the file that it reads, or know the command.
        Err(problem) if !is_compound && !has_more => enter(state, text, |line| line.is_mistake, problem),
        Ok(_) | Err(_) => state.enter(text).map(ControlAnswer::Shell),
    }
}

/// Passes a text to the lab shell. If that cannot run it either, the error is that of `ctl`.
fn enter(
    state: &mut State,
    text: &str,
    is_unknown: impl Fn(&Exchange) -> bool,
    error: SessionError,
) -> Result<ControlAnswer, SessionError> {
    let exchanges = state.enter(text)?;
    if exchanges.first().is_some_and(is_unknown) { Err(error) } else { Ok(ControlAnswer::Shell(exchanges)) }
}

/// Runs a command of `ctl` itself, other than `docker`.
fn run_builtin(state: &mut State, line: &str) -> Result<String, SessionError> {
    let mut words = line.split_whitespace();
    let (verb, arguments): (&str, Vec<&str>) = (words.next().unwrap_or("help"), words.collect());
    match (verb, &arguments[..]) {
        ("run", [text]) => state.run_for(span(text)?),
        ("crash" | "restart" | "freeze" | "thaw" | "stop" | "kill", [_, ..]) | ("cut" | "heal", [_, _]) => {
            fault(state, line, &format!("{verb}: [{}]", arguments.join(", ")))?;
        }
        ("fault", [_, ..]) => fault(state, line, &arguments.join(" "))?,
        ("back", [target]) => back(state, target)?,
        ("why", [_, ..]) => return state.why(&arguments.join(" ")),
        ("save", []) => return state.scenario().map_err(|errors| SessionError(errors.to_string())),
        ("fork", [name]) if units::duration(name).is_ok() => {
            return Err(SessionError(format!(
                "`back {name}` means a time: give the fork a name such as `calm`"
            )));
        }
        ("fork", [name]) => {
            state.fork(name);
            return Ok(format!("`back {name}` returns to {}\n", state.cluster().now().in_seconds()));
        }
        ("status", []) => return Ok(format!("{}{}\n", time(state), host_names(state))),
        ("help", _) => return Ok(format!("{CONTROL_HELP}\n")),
        _ => return Err(usage_error(verb)),
    }
    state.check_engine()?;
    Ok(time(state))
}

fn usage_error(verb: &str) -> SessionError {
    let problem = if CONTROL_WORDS.contains(&verb) { "Wrong arguments for" } else { "Unknown command" };
    SessionError(format!("{problem} `{verb}`. Commands:\n{CONTROL_HELP}"))
}

/// Returns to a named fork, or goes back by a span.
fn back(state: &mut State, target: &str) -> Result<(), SessionError> {
    if state.back_to_fork(target) {
        return Ok(());
    }
    let span = units::duration(target).map_err(|_| {
        let forks: String = state.fork_names().map(|name| format!(", or `{name}`")).collect();
        SessionError(format!("`{target}` is neither a time nor a fork: write a time such as 30s{forks}"))
    })?;
    state.back_to(SimTime::from_nanos(state.cluster().now().as_nanos().saturating_sub(span.as_nanos())));
    Ok(())
}

/// Injects the fault that a line stands for.
fn fault(state: &mut State, line: &str, text: &str) -> Result<(), SessionError> {
    let mut exchange = Exchange::new(state.cluster().now(), state.shell().host(), line.to_owned());
    let result = state.fault(text);
    if let Err(problem) = &result {
        exchange.output = vec![Printed::Error(problem.to_string())];
        exchange.exit = 1;
    }
    state.note(None, TranscriptEntry { exchange, is_read: false, awaits: None });
    result
}

/// Runs a docker command until it is answered, and returns its standard output.
fn docker(state: &mut State, host: HostId, line: &str, input: Option<&str>) -> Result<String, SessionError> {
    state.run_for_poll(|| line.to_owned());
    let mut exchange = Exchange::new(state.cluster().now(), host, format!("docker {line}"));
    let command = state.send_and_settle(host, line, input, ANSWER_TIMEOUT)?;
    let output = state.output(&command)?;
    let is_read = output.is_some() && state.cluster().command_details(command.id).changes.is_empty();
    exchange.ended = state.cluster().now();
    if let Some(output) = &output {
        exchange.output = vec![Printed::Out(output.stdout.clone()), Printed::Error(output.stderr.clone())];
        exchange.exit = output.exit;
    }
    state.note(None, TranscriptEntry { exchange, is_read, awaits: None });
    let failure = match output {
        Some(output) if output.exit == 0 => return Ok(output.stdout),
        Some(output) => CommandFailure::Failed(output),
        None => CommandFailure::NoAnswer,
    };
    Err(SessionError(failure.to_string()))
}

fn span(text: &str) -> Result<SimDuration, SessionError> {
    units::duration(text).map_err(|_| SessionError(format!("`{text}` is not a time: write 30s, 5m or 1h")))
}

fn time(state: &State) -> String {
    format!("it is {} in the cluster\n", state.cluster().now().in_seconds())
}

fn host_names(state: &State) -> String {
    state.cluster().objects().names().hosts().map(|(_, name)| name).collect::<Vec<_>>().join(" ")
}
