//! Requests that change something. They become commands of the simulated client.
use serde_json::{Value, json};
use sim_core::EngineQuery;
use sim_core::model::HostId;

use crate::http::{Request, Response};
use crate::session::{Reply, Session, Success};

const OUT_OF_SEQUENCE: &str = "rpc error: code = Unknown desc = update out of sequence";

impl Session {
    pub(crate) fn change(&mut self, host: HostId, request: &Request) -> Reply {
        let path = request.parts();
        let body: Value = if request.body.trim().is_empty() {
            Value::Null
        } else {
            match serde_json::from_str(&request.body) {
                Ok(body) => body,
                Err(error) => return Reply::Done(Response::error(400, &format!("invalid JSON: {error}"))),
            }
        };
        let force = if request.is_set("force") { "--force " } else { "" };
        match (request.method.as_str(), &path[..]) {
            ("POST", ["services", "create"]) => self.create(host, "service", request, &body, "ID"),
            ("POST", ["services", service, "update"]) => self.update_service(host, service, request, &body),
            ("DELETE", ["services", service]) => self.remove(host, "service rm", service),
            ("POST", ["networks", "create"]) => self.create_network(host, request, &body),
            ("POST", ["networks", "prune"]) => self.prune_networks(host, request),
            ("DELETE", ["networks", network]) => self.remove_network(host, network),
            ("POST", ["secrets", "create"]) => self.create(host, "secret", request, &body, "ID"),
            ("POST", ["configs", "create"]) => self.create(host, "config", request, &body, "ID"),
            ("POST", ["secrets" | "configs", _, "update"]) => Reply::Done(Response::empty(200)),
            ("DELETE", ["secrets", secret]) => self.remove(host, "secret rm", secret),
            ("DELETE", ["configs", config]) => self.remove(host, "config rm", config),
            ("POST", ["nodes", node, "update"]) => self.update_node(host, node, request, &body),
            ("DELETE", ["nodes", node]) => {
                self.send(host, &format!("node rm {force}{}", quoted(node)), None, Success::Empty(200))
            }
            ("POST", ["swarm", "init"]) => self.init(host, &body),
            ("POST", ["swarm", "join"]) => {
                let text = |value: &Value| quoted(value.as_str().unwrap_or_default());
                let line = format!(
                    "swarm join{} --token {} {}",
                    availability(&body),
                    text(&body["JoinToken"]),
                    text(&body["RemoteAddrs"][0])
                );
                self.send(host, &line, None, Success::Empty(200))
            }
            ("POST", ["swarm", "leave"]) => {
                self.send(host, format!("swarm leave {force}").trim_end(), None, Success::Empty(200))
            }
            ("POST", ["swarm", "unlock"]) => {
                let key = field(&body, "UnlockKey").as_str().unwrap_or_default();
                self.send(host, "swarm unlock", Some(key), Success::Empty(200))
            }
            ("POST", ["swarm", "update"]) => self.update_swarm(host, request, &body),
            ("POST" | "DELETE", ["containers", rest @ ..]) => {
                self.change_container(host, request, rest, &body)
            }
            ("POST", ["exec", id, "start"]) => Reply::Done(self.start_exec(host, id)),
            ("POST", ["exec", _, "resize"]) => Reply::Done(Response::empty(200)),
            ("POST", ["networks", network, act @ ("connect" | "disconnect")]) => {
                Reply::Done(self.change_place(host, network, &body, *act == "connect"))
            }
            // What is not simulated has nothing to do.
            ("POST", ["auth"]) => {
                Reply::Done(Response::json(200, r#"{"Status":"Login Succeeded","IdentityToken":""}"#))
            }
            ("POST", ["images", "create"]) => self.pull(host, request),
            // Images and what builds leave behind use no space, and there are no volumes.
            ("POST", ["images", "prune"]) => nothing_pruned("ImagesDeleted"),
            ("POST", ["build", "prune"]) => nothing_pruned("CachesDeleted"),
            ("POST", ["volumes", "prune"]) => nothing_pruned("VolumesDeleted"),
            ("DELETE", ["images", name @ ..]) => {
                let removed = self.remove_image(host, request, &name.join("/"));
                Reply::Done(removed.unwrap_or_else(|refused| refused))
            }
            _ => Reply::Done(Response::error(404, "page not found")),
        }
    }

    pub(crate) fn create(
        &mut self,
        host: HostId,
        kind: &str,
        request: &Request,
        body: &Value,
        id: &'static str,
    ) -> Reply {
        let line =
            format!("api {kind} create {}", field(body, "Name").as_str().unwrap_or("-").replace(' ', "-"));
        self.send(host, &line, Some(&request.body), Success::Created(id))
    }

    pub(crate) fn remove(&mut self, host: HostId, command: &str, name: &str) -> Reply {
        let status = if command.starts_with("service") { 200 } else { 204 };
        self.send(host, &format!("{command} {}", quoted(name)), None, Success::Empty(status))
    }

    /// The present object, if the client has read this version of it.
    pub(crate) fn current(response: Response, request: &Request) -> Result<Value, Response> {
        if response.status != 200 {
            return Err(response);
        }
        let object: Value = serde_json::from_slice(&response.body).unwrap_or_default();
        let version = request.parameter("version").unwrap_or_default();
        if object["Version"]["Index"].as_u64().unwrap_or_default().to_string() != version {
            return Err(Response::error(500, OUT_OF_SEQUENCE));
        }
        Ok(object)
    }

    fn update_service(&mut self, host: HostId, service: &str, request: &Request, body: &Value) -> Reply {
        let query = EngineQuery::Service { service: service.to_owned(), defaults: false };
        let current = match Self::current(self.ask(host, &query), request) {
            Ok(current) => current,
            Err(refused) => return Reply::Done(refused),
        };
        let name = current["Spec"]["Name"].as_str().unwrap_or_default();
        if request.parameter("rollback") == Some("previous") {
            return self.send(host, &format!("service rollback --detach {name}"), None, Success::Updated);
        }
        if field(body, "Name").as_str().unwrap_or(name) != name {
            let problem = "rpc error: code = Unimplemented desc = renaming services is not supported";
            return Reply::Done(Response::error(501, problem));
        }
        self.send(host, &format!("api service update {name}"), Some(&request.body), Success::Updated)
    }

    /// The client sends the whole spec of a node. The difference becomes a command.
    fn update_node(&mut self, host: HostId, node: &str, request: &Request, body: &Value) -> Reply {
        let current = match Self::current(self.ask(host, &EngineQuery::Node(node.to_owned())), request) {
            Ok(current) => current["Spec"].clone(),
            Err(refused) => return Reply::Done(refused),
        };
        let mut line = "node update".to_owned();
        for (key, flag) in [("Role", "--role"), ("Availability", "--availability")] {
            let wanted = field(body, key).as_str().unwrap_or_default().to_lowercase();
            if !wanted.is_empty() && current[key] != wanted.as_str() {
                line += &format!(" {flag} {}", quoted(&wanted));
            }
        }
        let labels = |spec: &Value| field(spec, "Labels").as_object().cloned().unwrap_or_default();
        let (before, after) = (labels(&current), labels(body));
        for (name, value) in after.iter().filter(|(name, value)| before.get(*name) != Some(value)) {
            let value = value.as_str().unwrap_or_default();
            line += &format!(" --label-add {}", quoted(&format!("{name}={value}")));
        }
        for name in before.keys().filter(|name| !after.contains_key(*name)) {
            line += &format!(" --label-rm {}", quoted(name));
        }
        if line == "node update" {
            return Reply::Done(Response::empty(200));
        }
        self.send(host, &format!("{line} {}", quoted(node)), None, Success::Empty(200))
    }
}

fn nothing_pruned(key: &str) -> Reply {
    Reply::Done(Response::json(200, json!({ key: null, "SpaceReclaimed": 0 }).to_string()))
}

/// The flag for the availability that a new node is to have.
pub(crate) fn availability(body: &Value) -> String {
    let wanted = field(body, "Availability").as_str().unwrap_or_default();
    if wanted.is_empty() { String::new() } else { format!(" --availability {}", quoted(wanted)) }
}

/// A field, whatever the case of its name.
pub(crate) fn field<'a>(object: &'a Value, name: &str) -> &'a Value {
    let fields = object.as_object();
    let found = fields.and_then(|fields| fields.iter().find(|(key, _)| key.eq_ignore_ascii_case(name)));
    found.map_or(&Value::Null, |(_, value)| value)
}

/// A word of a command line.
pub(crate) fn quoted(word: &str) -> String {
    let is_plain = |c: char| c.is_ascii_alphanumeric() || "-_.:/=@+,".contains(c);
    if !word.is_empty() && word.chars().all(is_plain) {
        return word.to_owned();
    }
    format!("'{}'", word.replace('\'', "'\\''"))
}
