//! The commands of `swarm-sim ctl`: advance time, inject faults, go back.
use scenarios::cluster::{CommandFailure, SimDuration, SimTime};
use scenarios::units;
use sim_core::model::HostId;

use crate::session::{ANSWER_TIMEOUT, SessionError, SessionState};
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
status            prints the time and the hosts";

type State = SessionState<Stubs>;

/// Runs a `ctl` command and returns its output. What follows the first line is the standard input of a docker command.
pub(crate) fn run(state: &mut State, text: &str) -> Result<String, SessionError> {
    let (line, input) = text.split_once('\n').map_or((text, None), |(line, input)| (line, Some(input)));
    let line = line.trim_end();
    // These do not depend on the present, so they work after a panic of the engine.
    let needs_engine = !matches!(line.split_whitespace().next(), None | Some("save" | "back" | "help"));
    if needs_engine {
        state.check_engine()?;
    }
    if let Some(command) = line.strip_prefix("docker ") {
        return docker(state, HostId(0), command, input);
    }
    if let Some((name, command)) = line.strip_prefix("on ").and_then(|rest| rest.split_once(" docker ")) {
        let host = state.cluster().simulation().view().setup().host(name.trim());
        let unknown = || SessionError(format!("unknown host `{name}`; the hosts are: {}", host_names(state)));
        let host = host.ok_or_else(unknown)?;
        return docker(state, host, command, input);
    }
    let mut words = line.split_whitespace();
    let (verb, arguments): (&str, Vec<&str>) = (words.next().unwrap_or("help"), words.collect());
    match (verb, &arguments[..]) {
        ("run", [text]) => state.run_for(span(text)?),
        ("crash" | "restart" | "freeze" | "thaw" | "stop" | "kill", [_, ..]) | ("cut" | "heal", [_, _]) => {
            state.fault(&format!("{verb}: [{}]", arguments.join(", ")))?;
        }
        ("fault", [_, ..]) => state.fault(&arguments.join(" "))?,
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
    const VERBS: [&str; 19] = [
        "run", "pause", "speed", "crash", "restart", "freeze", "thaw", "stop", "kill", "cut", "heal",
        "fault", "why", "save", "fork", "back", "docker", "on", "status",
    ];
    let problem = if VERBS.contains(&verb) { "Wrong arguments for" } else { "Unknown command" };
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

/// Runs a docker command until it is answered, and returns its standard output.
fn docker(state: &mut State, host: HostId, line: &str, input: Option<&str>) -> Result<String, SessionError> {
    state.run_for_poll(|| line.to_owned());
    let command = state.send_and_settle(host, line, input, ANSWER_TIMEOUT)?;
    let failure = match state.output(&command)? {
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
