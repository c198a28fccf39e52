//! The Engine API for the controllers of a run. It has the routes of a session, but its reads travel to the leader like writes.
mod convergence;

use scenarios::cluster::processes::EngineAccess;
use scenarios::cluster::processes::seam::{
    ApiRequest, ApiResponse, EngineApi, Progress, RequestKind, Transfer,
};
use scenarios::cluster::{Cluster, CommandOutput, SimDuration, SimTime};
use scenarios::lab;
use serde_json::{Value, json};
use sim_core::model::{CommandId, HostId};

use self::convergence::Convergence;
use crate::clients::summary;
use crate::clock::Clock;
use crate::filters::Filters;
use crate::http::{Request, Response, merge_patch};
use crate::routes::{self, Backend, Events, Pending, Reply};
use crate::session::{SentCommand, SessionError, SessionState, parse_command};
use crate::stubs::Stubs;

/// The status of a response that says that something is not simulated.
const NOT_SIMULATED: u16 = 501;
/// A time so far from now was taken from the real clock, and not from the simulated one.
const REAL_CLOCK_LEAD: SimDuration = SimDuration::from_secs(30 * 86_400);
/// The oldest API version that the simulated release accepts by default, as 1.N.
const OLDEST_API_MINOR: u32 = 40;

/// The engines of a cluster, as one controller sees them.
#[derive(Default)]
pub struct ControllerApi {
    request: Request,
    stage: Stage,
    /// True while the docker client shows the progress of a service.
    shows_progress: bool,
    stubs: Stubs,
}

#[derive(Default)]
enum Stage {
    #[default]
    New,
    /// The request cannot be read.
    Refused(Response),
    Converging(Convergence),
    AskingLeader(CommandId),
    Writing(Pending),
    /// A stream of events waits for its end.
    Listening(Events),
}

/// How much a route depends on the leader.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Leader {
    Needed,
    /// The engine asks it, and answers alone if that fails.
    Wanted,
    NotAsked,
}

impl EngineApi for ControllerApi {
    fn begin(&mut self, cluster: &Cluster, engine: HostId, request: ApiRequest) -> RequestKind {
        let ApiRequest { method, target, body, has_credentials } = request;
        (self.request, self.stage) = match Request::new(&method, &target, body)
            .and_then(|request| request.at_least(OLDEST_API_MINOR))
        {
            Ok(request) => (request, Stage::New),
            Err(response) => {
                let path = target.split('?').next().unwrap_or_default().to_owned();
                (Request { method, path, ..Request::default() }, Stage::Refused(response))
            }
        };
        if has_credentials {
            self.request.note_credentials();
        }
        let path = self.request.segments();
        if matches!(path[..], ["_ping" | "version"]) {
            self.shows_progress = false;
            return RequestKind::Handshake;
        }
        let summary = summary(cluster, engine, &self.request);
        let is_auxiliary = self.shows_progress && !summary.is_write || awaits_next_exit(&self.request);
        self.shows_progress =
            is_auxiliary && self.shows_progress || followed_service(&self.request).is_some();
        if is_auxiliary { RequestKind::Auxiliary } else { RequestKind::Step(summary) }
    }

    fn poll(&mut self, engine: &mut EngineAccess<'_>) -> Progress {
        loop {
            self.stage = match &mut self.stage {
                Stage::Refused(response) => return done(response.clone()),
                Stage::New => match followed_service(&self.request) {
                    Some(service) => Stage::Converging(Convergence::of(service, engine.cluster().now())),
                    None if self.leader(engine) == Leader::NotAsked => return self.route(engine),
                    None => Stage::AskingLeader(engine.ask_leader()),
                },
                Stage::Converging(convergence) => {
                    match convergence.next_look(engine.cluster(), engine.host()) {
                        Some(time) => return Progress::Waiting(time),
                        None => Stage::AskingLeader(engine.ask_leader()),
                    }
                }
                Stage::AskingLeader(question) => {
                    return match engine.answer_of_leader(*question) {
                        None => Progress::Waiting(SimTime::FAR_FUTURE),
                        Some(Err(error)) if self.leader(engine) == Leader::Needed => done(error.into()),
                        Some(_) => self.route(engine),
                    };
                }
                Stage::Listening(events) => {
                    // An end from the real clock has always been reached.
                    let now = engine.cluster().now();
                    if let Some(until) =
                        events.until().filter(|until| now < *until && *until < now + REAL_CLOCK_LEAD)
                    {
                        return Progress::Waiting(until);
                    }
                    let run = Run { engine, stubs: &self.stubs, version: None };
                    let lines = events.poll(&run, SimDuration::from_nanos(u64::MAX)).unwrap_or_default();
                    return done(Response { in_chunks: true, ..Response::json_text(200, lines) });
                }
                Stage::Writing(pending) => {
                    let host = engine.host();
                    let run = Run { engine, stubs: &self.stubs, version: None };
                    return pending.poll(&run, host).map_or(Progress::Waiting(SimTime::FAR_FUTURE), done);
                }
            };
        }
    }
}

impl ControllerApi {
    fn leader(&self, engine: &EngineAccess<'_>) -> Leader {
        let membership =
            engine.cluster().simulation().engine(engine.host()).map(|engine| engine.membership());
        let is_manager = membership.is_ok_and(|membership| membership.role == Some("manager"));
        match self.request.segments()[..] {
            ["swarm", "init" | "join" | "leave" | "unlock"] => Leader::NotAsked,
            ["services" | "nodes" | "tasks" | "secrets" | "configs" | "swarm", ..] => Leader::Needed,
            ["info" | "networks", ..] if is_manager && self.request.method == "GET" => Leader::Wanted,
            _ => Leader::NotAsked,
        }
    }

    /// Passes the request to its route.
    fn route(&mut self, engine: &mut EngineAccess<'_>) -> Progress {
        let (host, request) = (engine.host(), &self.request);
        let path = request.segments();
        let version =
            request.parameter("version").filter(|_| path[0] != "swarm").and_then(|text| text.parse().ok());
        let mut run = Run { engine, stubs: &self.stubs, version };
        let endless = |what: &str| {
            Progress::NotSimulated(format!("{what} never ends, and a controller has to end each tick"))
        };
        match routes::answer_at_once(&mut run, host, request) {
            Reply::Done(response) if self.shows_progress && matches!(path[..], ["services", _]) => {
                done(without_monitor_period(response))
            }
            Reply::Done(response) => done(response),
            Reply::Pending(_) if awaits_next_exit(request) => Progress::Done(ApiResponse {
                transfer: Transfer::HeadersOnly,
                ..converted(Response::json_text(200, ""))
            }),
            Reply::Pending(pending) => {
                self.stage = Stage::Writing(pending);
                self.poll(engine)
            }
            Reply::Events(events) if events.until().is_some() => {
                self.stage = Stage::Listening(events);
                self.poll(engine)
            }
            Reply::Events(_) => endless("a stream of events without `until`"),
            Reply::Logs(_) => endless("following logs"),
            Reply::Repeated(_) => endless("a stream of statistics"),
        }
    }
}

/// The service whose progress the docker client shows, if this request lists its tasks for that.
fn followed_service(request: &Request) -> Option<String> {
    let filters = Filters::of(request).ok().filter(|_| request.segments() == ["tasks"])?;
    let service = filters.values("service").next()?.to_owned();
    filters.contains("_up-to-date").then_some(service)
}

/// True for the request with which `docker run` subscribes to the exit of a container before it starts that.
fn awaits_next_exit(request: &Request) -> bool {
    matches!(request.segments()[..], ["containers", _, "wait"])
        && matches!(request.parameter("condition"), Some("next-exit" | "removed"))
}

/// The progress display watches a converged service for its monitor period by the real clock. That period has passed in simulated
/// time already, so the display is told that it is over.
fn without_monitor_period(response: Response) -> Response {
    let Ok(mut service) = serde_json::from_slice::<Value>(&response.body) else { return response };
    if response.status != 200 {
        return response;
    }
    merge_patch(&mut service, json!({ "Spec": { "UpdateConfig": { "Monitor": 1 } } }));
    Response::json(200, &service)
}

fn converted(Response { status, body, kind, in_chunks }: Response) -> ApiResponse {
    ApiResponse { status, body, kind, transfer: if in_chunks { Transfer::Chunked } else { Transfer::Whole } }
}

fn done(response: Response) -> Progress {
    let response = converted(response);
    match response.error_message() {
        Some(reason) if response.status == NOT_SIMULATED => Progress::NotSimulated(reason),
        Some(_) | None => Progress::Done(response),
    }
}

/// The run of a scenario as a backend of the routes.
struct Run<'a, 'b> {
    engine: &'a mut EngineAccess<'b>,
    stubs: &'a Stubs,
    /// The version on which an update is based.
    version: Option<u64>,
}

impl Backend for Run<'_, '_> {
    fn cluster(&self) -> &Cluster {
        self.engine.cluster()
    }

    fn stubs(&self) -> &Stubs {
        self.stubs
    }

    fn clock(&self) -> Clock {
        Clock { now: self.cluster().now(), epoch: SimDuration::ZERO }
    }

    fn send(
        &mut self,
        host: HostId,
        line: &str,
        input: Option<&str>,
        _limit: SimDuration,
    ) -> Result<SentCommand, SessionError> {
        let parsed = parse_command(self.cluster(), line, input)?;
        if let Some(address) = lab::adopted_address(self.cluster(), host, &parsed) {
            self.engine.adopt_address(address);
        }
        let now = self.cluster().now();
        Ok(SentCommand::of_run(self.engine.send(line, parsed, self.version), now))
    }

    fn output(&self, command: &SentCommand) -> Result<Option<CommandOutput>, SessionError> {
        Ok(self.cluster().answer_to(command.id, command.sent_at()))
    }

    fn session(&mut self) -> Option<&mut SessionState<Stubs>> {
        None
    }
}
