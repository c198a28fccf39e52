//! The requests of `docker run`. Each write is a command of the simulated client.
use docker_api::{ContainerBehaviour, ContainerCreateRequest};
use docker_commands::shell::quote;
use scenarios::cluster::SimDuration;
use scenarios::lab;
use sim_core::model::standalone::Phase;
use sim_core::model::{HostId, TaskId};

use super::pending::{AT_ONCE, Success, exit_status};
use super::{Call, Pending, Reply, Session, containers, images};
use crate::container::Container;
use crate::http::{Channel, Request, Response};
use crate::session::{ANSWER_TIMEOUT, SessionError, words_of};

pub(super) fn create(mut call: Call<'_>) -> Result<Reply, Response> {
    let spec = call.request.json::<ContainerCreateRequest>()?;
    let request = call.request;
    if spec.image.is_empty() {
        return Err(Response::error(400, "no image specified"));
    }
    // The client pulls an image that is missing.
    images::find(call.engine()?, &spec.image)?;
    let name = request.parameter("name").unwrap_or_default().trim_start_matches('/');
    if name.starts_with('-') || name.contains(char::is_whitespace) {
        return Err(Response::error(
            400,
            &format!("Invalid container name ({name}), only [a-zA-Z0-9][a-zA-Z0-9_.-] are allowed"),
        ));
    }
    let is_attached = request.json::<ContainerBehaviour>()?.attach_stdout;
    let flag =
        if lab::interprets(&spec.image, &words_of(&[spec.entrypoint.0, spec.cmd.0].concat()), is_attached) {
            call.session("running such a program in a container")?;
            " --interpreted"
        } else {
            ""
        };
    call.send(
        format!("api container create{flag} {name}").trim_end(),
        Some(&request.body),
        Success::LocalCreated("Warnings"),
    )
}

/// `POST /containers/ID/ACTION`, for the actions that the container of a task does not have.
pub(super) fn act(mut call: Call<'_>, container: &Container, action: &str) -> Result<Reply, Response> {
    let id = &container.id;
    let request = call.request;
    match action {
        "start" => start(call, container, &format!("start {id}")),
        "rename" => {
            let name = request.parameter("name").unwrap_or_default().trim_start_matches('/');
            call.send(&format!("rename -- {id} {}", quote(name)), None, Success::Empty(204))
        }
        "wait" => wait(container, request),
        // Clients attach before they start a container, and this answer cannot wait. So the start is tried out.
        "attach" => {
            let host = call.host;
            let session =
                call.session("attaching to a container, as `docker run` does without `--detach`,")?;
            let task = container.task.id;
            let output = |state: &Session| {
                state.cluster().simulation().host_view(host).output(task).unwrap_or_default()
            };
            let before = if request.is_set("logs") { String::new() } else { output(session) };
            let after = session.try_out(|state| {
                if !container.is_running()
                    && state.send(host, &format!("start {id}"), None, ANSWER_TIMEOUT).is_ok()
                {
                    let _ = run_program(state, host, task, ANSWER_TIMEOUT);
                }
                output(state)
            });
            let is_appended =
                container.standalone.as_ref().is_some_and(|standalone| standalone.spec.is_interpreted)
                    || container.is_running();
            let new = after.strip_prefix(&before).filter(|_| is_appended).unwrap_or(&after);
            Ok(Reply::Done(Response::output(&[(Channel::Stdout, new.to_owned())], container.has_terminal)))
        }
        _ => Err(containers::not_simulated(container, action)),
    }
}

/// Sends a line that starts a container. A program that is brief, or that its client waits for, runs to its end.
pub(super) fn start(mut call: Call<'_>, container: &Container, line: &str) -> Result<Reply, Response> {
    let reply = call.send_within(line, None, Success::Empty(204), ANSWER_TIMEOUT)?;
    let sent = container
        .standalone
        .as_ref()
        .and_then(|standalone| docker_api::from_str::<ContainerBehaviour>(&standalone.spec.request).ok());
    let Some(session) = call.state.session() else { return Ok(reply) };
    let is_awaited = session.runs_on_demand && sent.is_some_and(|sent| sent.attach_stdout);
    run_program(session, call.host, container.task.id, if is_awaited { ANSWER_TIMEOUT } else { AT_ONCE })
        .map_err(|SessionError(problem)| Response::error(500, &problem))?;
    Ok(reply)
}

/// Lets the program of a container that has just started come to its end, unless that takes longer than `limit`.
fn run_program(
    state: &mut Session,
    host: HostId,
    id: TaskId,
    limit: SimDuration,
) -> Result<(), SessionError> {
    let simulation = state.cluster().simulation();
    let Some(standalone) = simulation.host_view(host).standalone(id).cloned() else { return Ok(()) };
    if standalone.spec.is_interpreted && standalone.runs() {
        let spec = &standalone.spec.task.container;
        let name = id.container_id(simulation.view().seed());
        let (code, output) = state.run_inside(
            host,
            &name,
            &[&spec.command[..], &spec.args].concat(),
            lab::Overrides::default(),
        );
        let output: String = output.into_iter().map(|(_, text)| text).collect();
        state.send(host, &format!("api container exit {name} {code}"), Some(&output), SimDuration::ZERO)?;
        state.run_for(SimDuration::from_nanos(1));
    } else if let Phase::Running(Some((end, _))) = standalone.phase
        && end <= state.cluster().now() + limit
    {
        state.advance_to(end + SimDuration::from_nanos(1));
    }
    Ok(())
}

fn wait(container: &Container, request: &Request) -> Result<Reply, Response> {
    let accepts_stopped = match request.parameter("condition").filter(|_| !request.predates(30)) {
        None | Some("not-running") => true,
        Some("next-exit" | "removed") => false,
        Some(other) => return Err(Response::error(400, &format!("invalid condition: {other:?}"))),
    };
    if accepts_stopped && !container.is_running() {
        return Ok(Reply::Done(exit_status(container.exit_code().unwrap_or(0))));
    }
    Ok(Reply::Pending(Pending::exit(
        container.task.id,
        container.standalone.as_ref().map_or(0, |standalone| standalone.exits),
    )))
}
