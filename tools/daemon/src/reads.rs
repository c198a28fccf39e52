//! Requests that only read.
use serde_json::{Value, json};
use sim_core::EngineQuery;
use sim_core::model::{FileKind, HostId};

use crate::http::{Request, Response};
use crate::session::Session;

/// The version of the engine, and the newest and oldest ones of its API.
const VERSION: (&str, &str, &str) = ("29.7.2", "1.55", "1.24");

/// When the simulated version was built.
const BUILT: &str = "2026-01-01T00:00:00.000000000+00:00";

impl Session {
    /// Answers a request that changes nothing. `None` if the path is unknown.
    pub(crate) fn read(&self, host: HostId, request: &Request) -> Option<Response> {
        let path = request.parts();
        let filters = || request.filters();
        let query = match path[..] {
            ["_ping"] => return Some(Response::text("OK")),
            ["version"] => return Some(Response::json(200, version())),
            ["plugins"] => return Some(Response::json(200, "[]")),
            ["images", "json"] => {
                let images = filters().map(|filters| self.list_images(host, &filters));
                return Some(images.unwrap_or_else(|refused| refused));
            }
            ["images", .., "json"] => {
                let image = self.image(host, &path[1..path.len() - 1].join("/"));
                return Some(
                    image.map_or_else(|refused| refused, |image| Response::json(200, image.to_string())),
                );
            }
            ["volumes"] => return Some(Response::json(200, r#"{"Volumes":[],"Warnings":null}"#)),
            ["volumes", name] => {
                return Some(Response::error(404, &format!("get {name}: no such volume")));
            }
            ["plugins", name, "json"] => {
                return Some(Response::error(404, &format!("plugin {name:?} not found")));
            }
            ["system", "df"] => {
                let list = |response: Response| serde_json::from_slice(&response.body).unwrap_or(Value::Null);
                let usage = json!({
                    "LayersSize": 0, "Images": list(self.list_images(host, &[])),
                    "Containers": self.containers(host).unwrap_or_default(), "Volumes": [], "BuildCache": [],
                });
                return Some(Response::json(200, usage.to_string()));
            }
            ["info"] => EngineQuery::Info,
            ["swarm"] => return Some(self.swarm(host)),
            ["swarm", "unlockkey"] => return Some(self.unlock_key(host)),
            ["containers", ref rest @ ..] => return self.read_container(host, request, rest),
            ["exec", id, "json"] => return Some(self.exec(id)),
            ["distribution", .., "json"] => EngineQuery::Distribution(path[1..path.len() - 1].join("/")),
            ["nodes"] => match filters() {
                Ok(filters) => EngineQuery::Nodes(filters),
                Err(refused) => return Some(refused),
            },
            ["nodes", node] => EngineQuery::Node(node.to_owned()),
            ["services"] => {
                let status = request.is_set("status");
                match filters() {
                    Ok(filters) => EngineQuery::Services { filters, status },
                    Err(refused) => return Some(refused),
                }
            }
            ["services", service] => EngineQuery::Service {
                service: service.to_owned(),
                defaults: request.is_set("insertDefaults"),
            },
            ["tasks"] => match filters() {
                Ok(mut filters) => {
                    let is_current = |(key, _): &(String, String)| key == "_up-to-date";
                    let only_current = filters.iter().any(is_current);
                    filters.retain(|filter| !is_current(filter));
                    return Some(self.tasks(host, filters, only_current));
                }
                Err(refused) => return Some(refused),
            },
            ["tasks", task] => EngineQuery::Task(task.to_owned()),
            ["networks"] => match filters() {
                Ok(filters) => return Some(self.list_networks(host, filters)),
                Err(refused) => return Some(refused),
            },
            ["networks", network] => return Some(self.network(host, network, request.parameter("scope"))),
            [kind @ ("secrets" | "configs")] => match filters() {
                Ok(filters) => EngineQuery::Files(file_kind(kind), filters),
                Err(refused) => return Some(refused),
            },
            [kind @ ("secrets" | "configs"), file] => EngineQuery::File(file_kind(kind), file.to_owned()),
            _ => return None,
        };
        Some(self.ask(host, &query))
    }

    pub(crate) fn ask(&self, host: HostId, query: &EngineQuery) -> Response {
        match self.cluster().simulation().engine_answer(host, query, self.epoch()) {
            Ok(json) => Response::json(200, json),
            Err(refusal) => Response::error(refusal.status, &refusal.message),
        }
    }

    /// Tasks; only those with the present spec of their service, if a client watches an update.
    fn tasks(&self, host: HostId, filters: Vec<(String, String)>, only_current: bool) -> Response {
        let response = self.ask(host, &EngineQuery::Tasks(filters));
        if !only_current || response.status != 200 {
            return response;
        }
        let Some(store) = self.cluster().simulation().view().store() else { return response };
        let seed = self.cluster().simulation().view().seed();
        let outdated: Vec<String> = store
            .tasks()
            .filter(|task| {
                let service = task.service.and_then(|service| store.service(service));
                service.is_some_and(|service| service.spec.task != task.spec)
            })
            .map(|task| task.id.text(seed))
            .collect();
        let tasks: Vec<Value> = serde_json::from_slice(&response.body).unwrap_or_default();
        let is_current = |task: &&Value| !outdated.iter().any(|id| task["ID"] == id.as_str());
        Response::json(200, Value::from_iter(tasks.iter().filter(is_current).cloned()).to_string())
    }
}

pub(crate) fn file_kind(path: &str) -> FileKind {
    if path == "secrets" { FileKind::Secret } else { FileKind::Config }
}

fn version() -> String {
    let (version, api, oldest) = VERSION;
    json!({
        "Platform": { "Name": "swarm-sim" },
        "Components": [{ "Name": "Engine", "Version": version, "Details": {
            "ApiVersion": api, "MinAPIVersion": oldest, "Os": "linux", "Arch": "amd64", "GoVersion": "go1.26.6",
            "GitCommit": "simulated", "BuildTime": BUILT, "KernelVersion": "", "Experimental": "false",
        } }],
        "Version": version, "ApiVersion": api, "MinAPIVersion": oldest,
        "GitCommit": "simulated", "GoVersion": "go1.26.6", "Os": "linux", "Arch": "amd64",
        "KernelVersion": "", "BuildTime": BUILT,
    })
    .to_string()
}
