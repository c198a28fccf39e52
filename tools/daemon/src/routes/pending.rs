//! Sends the command that a write request stands for, and turns its result into the response.
use scenarios::cluster::SimDuration;
use serde_json::json;
use sim_core::model::details::CommandDetails;
use sim_core::model::setup::HostImage;
use sim_core::model::standalone::Phase;
use sim_core::model::{HostId, TaskId};

use super::{Backend, Call, Engine, ReadCache, Reply, images, is_read, read, volumes};
use crate::http::{Request, Response};
use crate::session::{ANSWER_TIMEOUT, SentCommand, SessionError};

/// An answer that comes within this virtual time is given at once. Clients then see a cluster that is a little ahead.
pub(super) const AT_ONCE: SimDuration = SimDuration::from_millis(250);

/// The exit code of a container that was removed before it had one.
const KILLED: i32 = 137;

/// A request whose response is not ready yet.
#[derive(Clone, Debug)]
pub struct Pending(Awaited);

#[derive(Clone, Debug)]
enum Awaited {
    Answer(SentCommand, Success),
    /// The next exit of a standalone container, which has had so many.
    Exit(TaskId, u32),
    /// The return of an engine whose host was silent when this request arrived.
    Engine(Box<Request>),
}

/// The response to a command that succeeds.
#[derive(Clone, Debug)]
pub(super) enum Success {
    /// 201, with the id of the new object under this key.
    Created(&'static str),
    /// This status without a body.
    Empty(u16),
    /// 200 without warnings.
    Updated,
    /// 200 with the id of the engine's node.
    NodeId,
    /// 201 with the id of a container or a bridge network, and this key without warnings.
    LocalCreated(&'static str),
    /// 200 with a message for each line of the client.
    Progress,
    /// 200 with what has become of this image.
    ImageRemoved(HostImage),
    /// 200 with those of these names that no network has any more.
    Pruned(Vec<String>),
    /// 200 with the ids of these containers.
    ContainersPruned(Vec<String>),
    /// 201 with the volume.
    VolumeCreated,
    /// 200 with the names of the removed volumes.
    VolumesPruned,
}

impl Call<'_> {
    /// Sends a command line with its standard input.
    pub(super) fn send(
        &mut self,
        line: &str,
        input: Option<&str>,
        success: Success,
    ) -> Result<Reply, Response> {
        let is_silent = self.state.cluster().simulation().view().is_silent(self.host);
        let runs_on_demand = self.state.session().is_some_and(|session| session.runs_on_demand);
        let limit = if runs_on_demand && !is_silent { ANSWER_TIMEOUT } else { AT_ONCE };
        self.send_within(line, input, success, limit)
    }

    /// Sends a docker command, and lets up to `limit` of simulated time pass for its answer.
    pub(super) fn send_within(
        &mut self,
        line: &str,
        input: Option<&str>,
        success: Success,
        limit: SimDuration,
    ) -> Result<Reply, Response> {
        let command = self.state.send(self.host, line, input, limit);
        let command = command.map_err(|SessionError(problem)| Response::error(400, &problem))?;
        let pending = Pending(Awaited::Answer(command, success));
        Ok(pending.result(self.state, self.host)?.map_or(Reply::Pending(pending), Reply::Done))
    }
}

impl Pending {
    pub(super) fn exit(container: TaskId, exits: u32) -> Self {
        Pending(Awaited::Exit(container, exits))
    }

    pub(super) fn engine(request: &Request) -> Self {
        Pending(Awaited::Engine(Box::new(request.clone())))
    }

    /// The command whose answer it waits for.
    pub(crate) fn command(&self) -> Option<&SentCommand> {
        if let Awaited::Answer(command, _) = &self.0 { Some(command) } else { None }
    }

    pub(crate) fn poll(&self, state: &dyn Backend, host: HostId) -> Option<Response> {
        self.result(state, host).unwrap_or_else(Some)
    }

    fn result(&self, state: &dyn Backend, host: HostId) -> Result<Option<Response>, Response> {
        match &self.0 {
            Awaited::Exit(container, exits) => {
                Ok(match state.cluster().simulation().host_view(host).standalone(*container) {
                    Some(standalone) if standalone.exits == *exits && standalone.phase != Phase::Removed => {
                        None
                    }
                    standalone => Some(exit_status(
                        standalone.and_then(|standalone| standalone.exited).map_or(KILLED, |(_, code)| code),
                    )),
                })
            }
            Awaited::Engine(_) if Engine::of(state, host).is_err() => Ok(None),
            Awaited::Engine(request) => late_response(state, host, request).map(Some),
            Awaited::Answer(command, success) => {
                let output =
                    state.output(command).map_err(|SessionError(problem)| Response::error(500, &problem))?;
                output
                    .map(|output| {
                        success.response(
                            &output.stdout,
                            state.cluster().command_details(command.id),
                            state,
                            host,
                        )
                    })
                    .transpose()
            }
        }
    }
}

impl Success {
    fn response(
        &self,
        stdout: &str,
        details: &CommandDetails,
        state: &dyn Backend,
        host: HostId,
    ) -> Result<Response, Response> {
        Ok(match (self, details.errors.first()) {
            // Networks in use stay, and the request succeeds.
            (Success::Pruned(names), _) => {
                let engine = Engine::of(state, host)?;
                let is_removed = |name: &&String| {
                    details.changes.iter().any(|change| change.name == **name)
                        || engine.network(name).is_err()
                };
                pruned(names.iter().filter(is_removed).cloned().collect())
            }
            (_, Some(error)) => return Err(error.into()),
            (Success::Created(key), None) => {
                let id = details.changes.iter().find_map(|change| change.id.as_ref());
                Response::json(201, &json!({ *key: id, "Warnings": null }))
            }
            (Success::LocalCreated(key), None) => Response::json(
                201,
                &json!({ "Id": details.created, *key: if *key == "Warnings" { json!([]) } else { json!("") } }),
            ),
            (Success::Progress, None) => {
                let messages = stdout.lines().map(|line| format!("{}\n", json!({ "status": line })));
                Response { in_chunks: true, ..Response::json_text(200, messages.collect::<String>()) }
            }
            (Success::ImageRemoved(image), None) => images::removed(Engine::of(state, host)?, image),
            (Success::ContainersPruned(ids), None) => containers_pruned(ids),
            (Success::VolumeCreated, None) => {
                let name = details.volumes.first().expect("a volume was created");
                Response { status: 201, ..volumes::inspect(Engine::of(state, host)?, name)? }
            }
            (Success::VolumesPruned, None) => {
                Response::json(200, &json!({ "VolumesDeleted": details.volumes, "SpaceReclaimed": 0 }))
            }
            (Success::Empty(status), None) => Response::empty(*status),
            (Success::Updated, None) => Response::json(200, &json!({ "Warnings": null })),
            (Success::NodeId, None) => {
                let engine = Engine::of(state, host)?;
                let node = engine.simulated.membership().node;
                Response::json(200, &json!(node.map(|node| node.text(engine.view.seed()))))
            }
        })
    }
}

/// The response of an engine that has returned. It answers reads; writes and streams are lost.
fn late_response(state: &dyn Backend, host: HostId, request: &Request) -> Result<Response, Response> {
    if is_read(request)
        && let Reply::Done(response) =
            read(state, &mut ReadCache::default(), host, request, &request.segments())?
    {
        return Ok(response);
    }
    let name = state.cluster().objects().names().host(host);
    Err(Response::error(
        503,
        &format!("the engine of {name} did not run when this request arrived: send it again"),
    ))
}

/// The response to `docker wait`.
pub(super) fn exit_status(code: i32) -> Response {
    Response::json(200, &json!({ "StatusCode": code }))
}

/// The response to `docker container prune`.
pub(super) fn containers_pruned(ids: &[String]) -> Response {
    Response::json(200, &json!({ "ContainersDeleted": ids, "SpaceReclaimed": 0 }))
}

/// The response to `docker network prune`.
pub(super) fn pruned(networks: Vec<String>) -> Response {
    Response::json(200, &json!({ "NetworksDeleted": Some(networks).filter(|names| !names.is_empty()) }))
}
