//! The exec instances of `docker exec`.
use docker_api::{ContainerBehaviour, ExecCreateRequest};
use scenarios::lab::Overrides;
use serde_json::{Value, json};

use crate::container::{Container, hex_id};
use crate::http::{Channel, Request, Response, field_mut};

#[derive(Clone, Debug, Default)]
pub(crate) struct Execs(Vec<Exec>);

#[derive(Clone, Debug)]
pub(crate) struct Exec {
    id: String,
    pub(crate) container_id: String,
    pub(crate) command: Vec<String>,
    pub(crate) overrides: Overrides,
    has_terminal: bool,
    /// The channel that the client has left out, if it has attached to only one.
    muted: Option<Channel>,
    exit_code: Option<i32>,
}

impl Execs {
    pub(crate) fn create(
        &mut self,
        container: &Container,
        request: ExecCreateRequest,
        more: ContainerBehaviour,
        muted: Option<Channel>,
    ) -> Response {
        if !container.is_running() {
            return Response::error(409, &format!("container {} is not running", container.id));
        }
        let id = hex_id(&format!("exec:{}", self.0.len()));
        let response = Response::json(201, &json!({ "Id": id }));
        let container_id = container.id.clone();
        self.0.push(Exec {
            id,
            container_id,
            command: request.cmd.0,
            overrides: Overrides { variables: more.env, user: more.user, folder: more.working_dir },
            has_terminal: request.tty,
            // A terminal has only one channel.
            muted: muted.filter(|_| !request.tty),
            exit_code: None,
        });
        response
    }

    pub(crate) fn get(&self, id: &str) -> Result<&Exec, Response> {
        Ok(&self.0[self.index(id)?])
    }

    /// Records the exit code of the command, and responds with its output.
    pub(crate) fn finish(
        &mut self,
        id: &str,
        exit_code: u8,
        mut output: Vec<(Channel, String)>,
    ) -> Result<Response, Response> {
        let index = self.index(id)?;
        let exec = &mut self.0[index];
        exec.exit_code = Some(exit_code.into());
        output.retain(|(channel, _)| Some(*channel) != exec.muted);
        Ok(Response::output(&output, exec.has_terminal))
    }

    fn index(&self, id: &str) -> Result<usize, Response> {
        let index = self.0.iter().position(|exec| exec.id == id);
        index.ok_or_else(|| Response::error(404, &format!("No such exec instance: {id}")))
    }
}

impl Exec {
    pub(crate) fn inspect(&self) -> Response {
        let process = json!({
            "entrypoint": self.command.first(), "arguments": self.command.get(1..), "tty": self.has_terminal,
            "privileged": false,
        });
        let details = json!({
            "ID": self.id, "ContainerID": self.container_id, "Running": false, "ExitCode": self.exit_code, "Pid": 0,
            "ProcessConfig": process, "OpenStdin": false, "OpenStdout": true, "OpenStderr": true, "CanRemove": false,
        });
        Response::json(200, &details)
    }
}

/// The channel that a request for an exec instance leaves out, if it attaches to only one.
pub(crate) fn muted_channel(request: &Request) -> Option<Channel> {
    let mut body: Value = serde_json::from_str(&request.body).ok()?;
    let mut is_set = |name| field_mut(&mut body, name).is_some_and(|value| *value == Value::Bool(true));
    match (is_set("AttachStdout"), is_set("AttachStderr")) {
        (true, false) => Some(Channel::Stderr),
        (false, true) => Some(Channel::Stdout),
        (true, true) | (false, false) => None,
    }
}
