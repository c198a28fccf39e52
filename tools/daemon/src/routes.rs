//! The routes of the Engine API: one table for reads, one for writes.
mod backend;
mod cache;
mod containers;
mod disk_usage;
mod engine;
mod events;
mod images;
mod logs;
mod networks;
mod objects;
mod pending;
mod standalone;
mod swarm;
mod validation;
mod versions;
mod volumes;

use sim_core::EngineQuery;
use sim_core::model::command::STACK_LABEL;
use sim_core::model::{FileKind, HostId};

pub(crate) use self::backend::Backend;
pub(crate) use self::cache::ReadCache;
use self::engine::Engine;
pub use self::events::Events;
pub use self::logs::Logs;
pub use self::pending::Pending;
use crate::filters::Filters;
use crate::http::{Request, Response};
use crate::session::SessionState;
use crate::stubs::{Stubs, fixed};

type Session = SessionState<Stubs>;

/// The result of a request.
pub enum Reply {
    /// The response.
    Done(Response),
    /// The engine is working on it. [`Session::finished`](crate::Session::finished) has the response later.
    Pending(Pending),
    /// A stream of events, which [`Session::more_events`](crate::Session::more_events) continues.
    Events(Events),
    /// A stream of logs, which [`Session::more_logs`](crate::Session::more_logs) continues.
    Logs(Box<Logs>),
    /// The current item of a stream that repeats the request every second.
    Repeated(Response),
}

/// Answers a request to the engine of a host.
pub(crate) fn answer(state: &mut Session, cache: &mut ReadCache, host: HostId, request: &Request) -> Reply {
    let path = request.segments();
    if state.runs_on_demand && Engine::of(state, host).is_ok() {
        run_for_waiting_client(state, request, &path);
    }
    let is_silent = state.cluster().simulation().view().is_silent(host);
    let reply = route(state, cache, host, request);
    if is_silent && !matches!(reply, Reply::Pending(_)) {
        return Reply::Pending(Pending::engine(request));
    }
    reply
}

/// Answers a request to a running engine, and lets no time pass.
pub(crate) fn answer_at_once(state: &mut dyn Backend, host: HostId, request: &Request) -> Reply {
    route(state, &mut ReadCache::default(), host, request)
}

fn route(state: &mut dyn Backend, cache: &mut ReadCache, host: HostId, request: &Request) -> Reply {
    let path = request.segments();
    let reply = if is_read(request) {
        read(state, cache, host, request, &path)
    } else {
        write(state, host, request, &path)
    };
    reply.unwrap_or_else(Reply::Done)
}

/// Lets time pass if a request is that of a client that waits.
fn run_for_waiting_client(state: &mut Session, request: &Request, path: &[&str]) {
    let filters =
        if path == ["tasks"] { Filters::of(request).unwrap_or_default() } else { Filters::default() };
    let mut stacks =
        filters.values("label").filter_map(|label| label.strip_prefix(STACK_LABEL)?.strip_prefix('='));
    let is_removed = |stack: &str| {
        let mut services = state.cluster().store().into_iter().flat_map(|store| store.services());
        services.all(|service| {
            service.spec.annotations.labels.get(STACK_LABEL).is_none_or(|label| label != stack)
        })
    };
    // Only the progress display of the docker client uses this filter.
    if filters.contains("_up-to-date") {
        state.run_for_progress();
    } else if stacks.any(is_removed) {
        // `docker stack rm --detach=false` counts its polls that show an ended task, and would never end after two of them.
        state.run_to_rest();
    } else if (is_read(request) || request.method == "DELETE") && !matches!(path, ["_ping" | "version"]) {
        state.run_for_poll(|| format!("{} {path:?} {:?}", request.method, request.parameter("filters")));
    }
}

fn is_read(request: &Request) -> bool {
    matches!(request.method.as_str(), "GET" | "HEAD")
}

fn read(
    state: &dyn Backend,
    cache: &mut ReadCache,
    host: HostId,
    request: &Request,
    path: &[&str],
) -> Result<Reply, Response> {
    let engine = Engine::of(state, host)?;
    if let Some(response) = fixed::read(path) {
        return Ok(Reply::Done(response));
    }
    let response = match *path {
        ["events"] => return Events::open(engine, request).map(Reply::Events),
        [kind @ ("services" | "tasks" | "containers"), name, "logs"] => {
            return logs::open(engine, kind, name, request);
        }
        ["containers", name, "stats"] => return containers::stats(engine, name, request),
        ["containers", "json"] => containers::list(engine, request)?,
        ["containers", name, "json"] => containers::inspect(engine, name, request)?,
        ["containers", name, action @ ("archive" | "changes" | "export")] => {
            return Err(containers::not_simulated(&engine.container(name)?, action));
        }
        ["containers", name, "top"] => fixed::top(&engine.container(name)?),
        ["exec", id, "json"] => engine.stubs.execs.get(id)?.inspect(),
        ["images", "json"] => {
            let listed = images::list(engine, &Filters::among(request, &images::FILTERS)?);
            Response::json(200, &versions::images(request, listed))
        }
        ["images", ref name @ .., "json"] => {
            Response::json(200, &versions::images(request, images::inspect(engine, &name.join("/"))?))
        }
        ["networks"] => networks::list(engine, request)?,
        ["networks", name] => networks::inspect(engine, name, request)?,
        ["swarm", "unlockkey"] => swarm::unlock_key(engine)?,
        ["system", "df"] => disk_usage::answer(engine, request)?,
        ["volumes"] => volumes::list(engine, request)?,
        ["volumes", name] => volumes::inspect(engine, name)?,
        ["tasks", name] if name.contains('.') => engine.answer(&EngineQuery::Task(task_id(engine, name)))?,
        // These responses do not contain the current time.
        ["services", ..] if request.predates(25) => {
            Response::json(200, &versions::oldest_services(engine.document(&query(request, path)?)?))
        }
        ["nodes" | "services" | "tasks", ..] => cache.answer(engine, query(request, path)?)?,
        _ => engine.answer(&query(request, path)?)?,
    };
    Ok(Reply::Done(response))
}

/// The reads that the simulated engine answers without any stub.
fn query(request: &Request, path: &[&str]) -> Result<EngineQuery, Response> {
    let filters = || Filters::of(request).map(|filters| filters.0);
    Ok(match *path {
        ["info"] => EngineQuery::Info,
        ["distribution", ref image @ .., "json"] => EngineQuery::Distribution(image.join("/")),
        ["swarm"] => EngineQuery::Swarm,
        ["nodes"] => EngineQuery::Nodes(filters()?),
        ["nodes", node] => EngineQuery::Node(node.to_owned()),
        ["services"] => EngineQuery::Services {
            filters: filters()?,
            status: !request.predates(41) && request.boolean("status")?,
        },
        ["services", service] => {
            EngineQuery::Service { service: service.to_owned(), defaults: request.boolean("insertDefaults")? }
        }
        ["tasks"] => EngineQuery::Tasks(filters()?),
        ["tasks", task] => EngineQuery::Task(task.to_owned()),
        [kind @ ("secrets" | "configs")] => EngineQuery::Files(file_kind(kind), filters()?),
        [kind @ ("secrets" | "configs"), file] => EngineQuery::File(file_kind(kind), file.to_owned()),
        _ => return Err(Response::no_such_route()),
    })
}

fn write(state: &mut dyn Backend, host: HostId, request: &Request, path: &[&str]) -> Result<Reply, Response> {
    // These look at the engine first, so they fail while it is down. Other commands wait or fail as the simulated client does.
    if let ["containers" | "exec" | "images" | "networks", ..] = path {
        Engine::of(state, host)?;
    }
    let call = Call { state, host, request };
    match (request.method.as_str(), path) {
        ("POST", ["services", "create"]) => objects::create_service(call),
        ("POST", ["services", service, "update"]) => objects::update_service(call, service),
        ("DELETE", ["services", service]) => objects::remove(call, "service rm", service, 200),
        ("POST", [kind @ ("secrets" | "configs"), "create"]) => {
            versions::check_file(request, file_kind(kind))?;
            objects::create(call, file_kind(kind).name(), "ID", &request.body)
        }
        ("POST", [kind @ ("secrets" | "configs"), file, "update"]) => {
            objects::update_file(call, file_kind(kind), file)
        }
        ("DELETE", ["secrets", secret]) => objects::remove(call, "secret rm", secret, 204),
        ("DELETE", ["configs", config]) => objects::remove(call, "config rm", config, 204),
        ("POST", ["nodes", node, "update"]) => objects::update_node(call, node),
        ("DELETE", ["nodes", node]) => objects::remove(call, &with_force("node rm", request), node, 200),
        ("POST", ["swarm", "init"]) => swarm::init(call),
        ("POST", ["swarm", "join"]) => swarm::join(call),
        ("POST", ["swarm", "leave"]) => swarm::leave(call),
        ("POST", ["swarm", "unlock"]) => swarm::unlock(call),
        ("POST", ["swarm", "update"]) => swarm::update(call),
        ("POST", ["networks", "create"]) => networks::create(call),
        ("POST", ["networks", "prune"]) => networks::prune(call),
        ("POST", ["networks", network, "connect"]) => networks::connect(call, network),
        ("POST", ["networks", network, "disconnect"]) => networks::disconnect(call, network),
        ("DELETE", ["networks", network]) => objects::remove(call, "network rm", network, 204),
        ("POST", ["containers", "create"]) => standalone::create(call),
        ("POST", ["containers", "prune"]) => containers::prune(call),
        ("POST", ["containers", container, action]) => containers::act(call, container, action),
        ("DELETE", ["containers", container]) => containers::remove(call, container),
        ("POST", ["exec", id, "start"]) => containers::start_exec(call, id),
        ("POST", ["images", "create"]) => images::pull(call),
        ("POST", ["images", name @ .., "push"]) => images::push(call, &name.join("/")),
        ("POST", ["images", name @ .., "tag"]) => images::tag(call, &name.join("/")),
        ("DELETE", ["images", name @ ..]) => images::remove(call, &name.join("/")),
        ("POST", ["volumes", "create"]) => volumes::create(call),
        ("POST", ["volumes", "prune"]) => volumes::prune(call),
        ("DELETE", ["volumes", name]) => objects::remove(call, &with_force("volume rm", request), name, 204),
        ("PUT", ["volumes", _]) => Err(volumes::no_cluster_volumes()),
        ("POST", _) => fixed::post(path).map(Reply::Done).ok_or_else(Response::no_such_route),
        _ => Err(Response::no_such_route()),
    }
}

/// A write request to the engine of a host.
struct Call<'a> {
    state: &'a mut dyn Backend,
    host: HostId,
    request: &'a Request,
}

impl Call<'_> {
    fn engine(&self) -> Result<Engine<'_>, Response> {
        Engine::of(self.state, self.host)
    }

    /// The session, for a request that needs the lab shell or passes time. `what` names it in the refusal for a controller.
    fn session(&mut self, what: &str) -> Result<&mut Session, Response> {
        self.state
            .session()
            .ok_or_else(|| Response::error(501, &format!("{what} is not simulated for controllers")))
    }

    /// Refuses an update that is not based on the current version of its object.
    fn check_version(&self, current: u64) -> Result<(), Response> {
        let text = self.request.parameter("version").unwrap_or_default();
        let invalid = |_| {
            Response::error(400, &format!("invalid version '{text}': expected the object's Version.Index"))
        };
        match text.parse::<u64>().map_err(invalid)? == current {
            true => Ok(()),
            false => Err(Response::error(500, "rpc error: code = Unknown desc = update out of sequence")),
        }
    }
}

/// The id in a task's full name, `SERVICE.SLOT.ID` or `SERVICE.NODE.ID`. Any other text stays as it is.
fn task_id(engine: Engine<'_>, name: &str) -> String {
    let seed = engine.view.seed();
    let id = name.rsplit('.').next().unwrap_or(name);
    let is_its_name = engine.simulated.task(id).is_ok_and(|task| {
        let place = match (task.slot.0, task.node) {
            (0, Some(node)) => node.text(seed),
            (slot, _) => slot.to_string(),
        };
        name == format!("{}.{place}.{}", task.service_annotations.name, task.id.text(seed))
    });
    if is_its_name { id } else { name }.to_owned()
}

/// A command with `--force` if the request has that parameter.
fn with_force(command: &str, request: &Request) -> String {
    if request.is_set("force") { format!("{command} --force") } else { command.to_owned() }
}

fn file_kind(segment: &str) -> FileKind {
    if segment == "secrets" { FileKind::Secret } else { FileKind::Config }
}
