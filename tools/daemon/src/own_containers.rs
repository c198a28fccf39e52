//! Containers that clients create on a host themselves, as `docker run` does. They are shown, can be on networks, and
//! answer a few commands, but nothing in the simulation touches them.
use scenarios::cluster::SimTime;
use serde_json::{Map, Value, json};
use sim_core::client::{human_duration, with_digest};
use sim_core::model::HostId;

use crate::changes::field;
use crate::containers::{NEVER, published};
use crate::filters::{self, has_label};
use crate::http::{Request, Response};
use crate::images;
use crate::places::network_mode;
use crate::session::{Pending, Reply, Session};

/// The containers that clients have created on all hosts.
#[derive(Clone, Debug, Default)]
pub(crate) struct OwnContainers(pub(crate) Vec<OwnContainer>);

#[derive(Clone, Debug)]
pub(crate) struct OwnContainer {
    pub(crate) host: HostId,
    pub(crate) id: String,
    pub(crate) name: String,
    /// What the client has asked for.
    wanted: Value,
    created: SimTime,
    started: Option<SimTime>,
    /// The time and exit code of its end.
    ended: Option<(SimTime, i32)>,
    output: Vec<u8>,
    /// Its place in each network, by name.
    pub(crate) networks: Map<String, Value>,
    pub(crate) is_removed: bool,
}

impl OwnContainer {
    pub(crate) fn state(&self) -> &'static str {
        match (self.started, self.ended) {
            (None, _) => "created",
            (Some(_), None) => "running",
            (Some(_), Some(_)) => "exited",
        }
    }

    fn command(&self) -> Vec<String> {
        let words = |name: &str| match field(&self.wanted, name) {
            Value::Array(words) => words.iter().filter_map(Value::as_str).map(str::to_owned).collect(),
            Value::String(word) => vec![word.clone()],
            Value::Null | Value::Bool(_) | Value::Number(_) | Value::Object(_) => Vec::new(),
        };
        [words("Entrypoint"), words("Cmd")].concat()
    }

    fn end(&mut self, now: SimTime, exit: i32) {
        self.ended = Some((now, exit));
        self.is_removed |= field(field(&self.wanted, "HostConfig"), "AutoRemove") == true;
    }

    /// The ports that are published as long as it runs, each with the port of the host.
    fn ports(&self) -> Vec<Value> {
        let bindings = field(field(&self.wanted, "HostConfig"), "PortBindings").as_object();
        let bindings = bindings.filter(|_| self.state() == "running");
        let port = |(port, hosts): (&String, &Value)| {
            let (number, protocol) = port.split_once('/').unwrap_or((port, "tcp"));
            let public = hosts[0]["HostPort"].as_str().unwrap_or_default().parse::<u16>().ok()?;
            let private = number.parse::<u16>().ok()?;
            let address = hosts[0]["HostIp"].as_str().filter(|address| !address.is_empty());
            let address = address.unwrap_or("0.0.0.0");
            Some(json!({ "IP": address, "PrivatePort": private, "PublicPort": public, "Type": protocol }))
        };
        bindings.into_iter().flatten().filter_map(port).collect()
    }
}

impl OwnContainers {
    pub(crate) fn of(&self, host: HostId) -> impl Iterator<Item = &OwnContainer> {
        self.0.iter().filter(move |one| one.host == host && !one.is_removed)
    }

    /// The place in the list of a container by its name, its id, or the beginning of its id if no other has it.
    fn position(&self, host: HostId, name: &str) -> Option<usize> {
        let name = name.trim_start_matches('/');
        let all = || self.0.iter().enumerate().filter(|(_, one)| one.host == host && !one.is_removed);
        let exact = all().find(|(_, one)| one.name == name || one.id == name);
        let mut similar = all().filter(|(_, one)| !name.is_empty() && one.id.starts_with(name));
        let found = exact.or_else(|| similar.next().filter(|_| similar.next().is_none()));
        found.map(|(place, _)| place)
    }

    pub(crate) fn find(&self, host: HostId, name: &str) -> Option<&OwnContainer> {
        self.position(host, name).map(|place| &self.0[place])
    }

    pub(crate) fn find_mut(&mut self, host: HostId, name: &str) -> Option<&mut OwnContainer> {
        self.position(host, name).map(|place| &mut self.0[place])
    }

    /// Refuses a name that a container of the host has.
    fn check_name(&self, host: HostId, name: &str) -> Result<(), Response> {
        let Some(other) = self.of(host).find(|one| one.name == name) else { return Ok(()) };
        let problem = format!(
            "Conflict. The container name \"/{name}\" is already in use by container \"{}\". You have to remove (or rename) that container to be able to reuse that name.",
            other.id
        );
        Err(Response::error(409, &problem))
    }

    /// The exit code of a container that has ended; 137 if it has been removed before.
    pub(crate) fn exit_code(&self, id: &str) -> Option<i32> {
        let known = self.0.iter().find(|one| one.id == id);
        known.map_or(Some(137), |one| one.ended.map(|(_, exit)| exit).or(one.is_removed.then_some(137)))
    }
}

impl Session {
    /// The containers that clients have created on a host, as lists show them.
    pub(crate) fn own_containers(&self, host: HostId) -> Vec<Value> {
        let now = self.cluster().now();
        let shown = |one: &OwnContainer| {
            let status = match (one.started, one.ended) {
                (Some(_), Some((time, exit))) => {
                    format!("Exited ({exit}) {} ago", human_duration(now.since(time)))
                }
                (Some(started), None) => format!("Up {}", human_duration(now.since(started))),
                (None, _) => "Created".to_owned(),
            };
            let created = self.nanoseconds(one.created) / 1_000_000_000;
            json!({
                "Id": one.id, "Names": [format!("/{}", one.name)], "Image": field(&one.wanted, "Image"),
                "ImageID": "", "Command": one.command().join(" "), "Created": created, "Ports": one.ports(),
                "Labels": map(field(&one.wanted, "Labels")), "State": one.state(), "Status": status,
                "HostConfig": { "NetworkMode": network_mode(&one.wanted) },
                "NetworkSettings": { "Networks": one.networks }, "Mounts": [],
            })
        };
        self.aside.containers.of(host).map(shown).collect()
    }

    /// The details of a container that a client has created.
    pub(crate) fn own_container(&self, host: HostId, name: &str) -> Option<Value> {
        let one = self.aside.containers.find(host, name)?;
        let command = one.command();
        let (ended, exit) = one.ended.unzip();
        let time = |time: Option<SimTime>| time.map_or(NEVER.to_owned(), |time| self.real_time(time));
        let mut config = one.wanted.as_object().cloned().unwrap_or_default();
        let mut host_config = map(&config.remove("HostConfig").unwrap_or_default());
        if host_config["LogConfig"]["Type"].as_str().is_none_or(str::is_empty) {
            host_config["LogConfig"] = json!({ "Type": "json-file", "Config": {} });
        }
        config.remove("NetworkingConfig");
        if field(&one.wanted, "Hostname").as_str().is_none_or(str::is_empty) {
            config.insert("Hostname".to_owned(), one.id[..12].into());
        }
        config.insert("Labels".to_owned(), map(field(&one.wanted, "Labels")));
        Some(json!({
            "Id": one.id,
            "Created": self.real_time(one.created),
            "Path": command.first().map_or("", String::as_str),
            "Args": command.get(1..).unwrap_or_default(),
            "State": {
                "Status": one.state(), "Running": one.state() == "running", "Paused": false, "Restarting": false,
                "OOMKilled": false, "Dead": false, "Pid": 0, "ExitCode": exit.unwrap_or(0), "Error": "",
                "StartedAt": time(one.started), "FinishedAt": time(ended),
            },
            "Image": images::id(field(&one.wanted, "Image").as_str().unwrap_or_default()),
            "Name": format!("/{}", one.name),
            "RestartCount": 0,
            "HostConfig": host_config,
            "Mounts": [],
            "Config": config,
            "NetworkSettings": { "Ports": published(&one.ports()), "Networks": one.networks },
        }))
    }

    /// What a container has printed.
    pub(crate) fn own_output(&self, host: HostId, name: &str) -> Option<Response> {
        let one = self.aside.containers.find(host, name)?;
        Some(Response::output(&one.output, field(&one.wanted, "Tty") == true))
    }

    /// Does what a client wants with a container of its own. `None` if it is not one.
    pub(crate) fn change_own_container(
        &mut self,
        host: HostId,
        request: &Request,
        path: &[&str],
        body: &Value,
    ) -> Option<Reply> {
        let now = self.cluster().now();
        let done = |response| Some(Reply::Done(response));
        let (name, act) = match (request.method.as_str(), path) {
            ("POST", ["create"]) => {
                return done(self.create_container(host, request, body).unwrap_or_else(|refused| refused));
            }
            ("POST", ["prune"]) => {
                return done(self.prune_containers(host, request).unwrap_or_else(|refused| refused));
            }
            ("DELETE", [name]) => (name, "rm"),
            ("POST", [name, act]) => (name, *act),
            _ => return None,
        };
        let details = self.own_container(host, name)?;
        let id = details["Id"].as_str().unwrap_or_default().to_owned();
        // What it prints and how it ends, if its command is one that ends at once.
        let result = matches!(act, "start" | "restart" | "attach").then(|| {
            let command =
                self.aside.containers.find(host, &id).map(OwnContainer::command).unwrap_or_default();
            self.run_in(host, &details, &command)
        });
        let result = result.flatten();
        let is_running = details["State"]["Running"] == true;
        if act == "rename" {
            let name = request.parameter("name").unwrap_or_default();
            return done(self.rename_container(host, &id, name));
        }
        let one = self.aside.containers.find_mut(host, &id)?;
        let response = match act {
            "start" if is_running => Response::empty(304),
            "start" | "restart" => {
                (one.started, one.ended) = (Some(now), None);
                if let Some((output, exit)) = result {
                    one.output.extend(output);
                    one.end(now, exit);
                }
                Response::empty(204)
            }
            "stop" if !is_running => Response::empty(304),
            "stop" => {
                one.end(now, 143);
                Response::empty(204)
            }
            "kill" if !is_running => {
                Response::error(409, &format!("cannot kill container: {name}: container {id} is not running"))
            }
            "kill" => {
                let signal = request.parameter("signal").unwrap_or("KILL").trim_start_matches("SIG");
                if ["KILL", "9", "TERM", "15", "INT", "2", "QUIT", "3", ""].contains(&signal) {
                    one.end(now, 137);
                }
                Response::empty(204)
            }
            "rm" if is_running && !request.is_set("force") => {
                let problem = format!(
                    "cannot remove container \"/{}\": container is running: stop the container before removing or force remove",
                    one.name
                );
                Response::error(409, &problem)
            }
            "rm" => {
                one.is_removed = true;
                Response::empty(204)
            }
            "attach" => {
                let output = result.map_or(Vec::new(), |(output, _)| output);
                Response::output(&output, field(&one.wanted, "Tty") == true)
            }
            "wait"
                if !is_running
                    && matches!(request.parameter("condition"), None | Some("" | "not-running")) =>
            {
                Response::json(200, json!({ "StatusCode": details["State"]["ExitCode"] }).to_string())
            }
            "wait" => return Some(Reply::Pending(Pending::exit(id))),
            _ => return None,
        };
        done(response)
    }

    fn rename_container(&mut self, host: HostId, id: &str, name: &str) -> Response {
        let (name, containers) = (name.trim_start_matches('/'), &mut self.aside.containers);
        if name.is_empty() {
            return Response::error(400, "Neither old nor new names may be empty");
        }
        if let Err(refused) = containers.check_name(host, name) {
            return refused;
        }
        if let Some(one) = containers.find_mut(host, id) {
            name.clone_into(&mut one.name);
        }
        Response::empty(204)
    }

    fn create_container(
        &mut self,
        host: HostId,
        request: &Request,
        body: &Value,
    ) -> Result<Response, Response> {
        if field(body, "Image").as_str().is_none_or(str::is_empty) {
            return Err(Response::error(400, "no image specified"));
        }
        let image = self.image_called(host, field(body, "Image").as_str().unwrap_or_default())?;
        let number = self.aside.containers.0.len();
        let name = request.parameter("name").unwrap_or_default().trim_start_matches('/');
        let name = if name.is_empty() { format!("container_{}", number + 1) } else { name.to_owned() };
        self.aside.containers.check_name(host, &name)?;
        let id = digest(&format!("container:{}-{number}", host.0));
        let wanted = field(field(body, "NetworkingConfig"), "EndpointsConfig").as_object().cloned();
        let mut wanted = wanted.unwrap_or_default();
        if let Some(config) = wanted.shift_remove("default") {
            wanted.insert("bridge".to_owned(), config);
        }
        let mode = network_mode(body);
        if !mode.starts_with("container:") && !wanted.contains_key(&mode) {
            wanted.insert(mode, Value::Null);
        }
        let mut networks = Map::new();
        for (network, config) in wanted {
            let (name, place) = self.place_in_network(host, &id, &network, &config)?;
            networks.insert(name, place);
        }
        let created = self.cluster().now();
        let mut wanted = body.clone();
        wanted["Image"] = image.into();
        self.aside.containers.0.push(OwnContainer {
            host,
            id: id.clone(),
            name,
            wanted,
            created,
            started: None,
            ended: None,
            output: Vec::new(),
            networks,
            is_removed: false,
        });
        Ok(Response::json(201, json!({ "Id": id, "Warnings": [] }).to_string()))
    }

    fn prune_containers(&mut self, host: HostId, request: &Request) -> Result<Response, Response> {
        let filters = filters::of_prune(request)?;
        let is_meant = |one: &OwnContainer| {
            let labels = field(&one.wanted, "Labels");
            one.host == host
                && !one.is_removed
                && one.state() != "running"
                && filters::matches(&filters, |_, label| has_label(labels, label))
        };
        let stopped = self.aside.containers.0.iter_mut().filter(|one| is_meant(one));
        let removed = stopped.map(|one| {
            one.is_removed = true;
            one.id.clone()
        });
        let removed: Vec<String> = removed.collect();
        let pruned = json!({ "ContainersDeleted": removed, "SpaceReclaimed": 0 });
        Ok(Response::json(200, pruned.to_string()))
    }
}

fn map(value: &Value) -> Value {
    if value.is_object() { value.clone() } else { json!({}) }
}

/// An id that looks like one.
pub(crate) fn digest(text: &str) -> String {
    with_digest(text, 0).rsplit_once(':').map_or(String::new(), |(_, id)| id.to_owned())
}
