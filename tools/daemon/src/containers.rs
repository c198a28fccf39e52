//! Containers of a host: those of tasks, which are simulated, and those that clients have created themselves.
use std::time::{Duration, UNIX_EPOCH};

use serde_json::{Value, json};
use sim_core::EngineQuery;
use sim_core::model::HostId;

use crate::changes::quoted;
use crate::filters::{check, has_label, matches};
use crate::http::{Request, Response};
use crate::images;
use crate::session::{Reply, Session, Success};

const FILTERS: [&str; 9] =
    ["name", "id", "label", "status", "ancestor", "network", "exited", "health", "is-task"];
/// The time of something that has not happened, as the engine writes it.
pub(crate) const NEVER: &str = "0001-01-01T00:00:00Z";

impl Session {
    /// Answers a request that reads something about containers. `None` if the path is unknown.
    pub(crate) fn read_container(&self, host: HostId, request: &Request, path: &[&str]) -> Option<Response> {
        let found = |name: &str| self.container(host, name);
        let response = match path {
            ["json"] => self.list_containers(host, request),
            [name, "json"] => found(name).map(|container| Response::json(200, container.to_string())),
            [name, "top"] => found(name).map(|container| {
                let command = std::iter::once(&container["Path"]);
                let command = command.chain(container["Args"].as_array().into_iter().flatten());
                let command: Vec<&str> = command.filter_map(Value::as_str).collect();
                let process = ["root", "1", "0", "0", "00:00", "?", "00:00:00", &command.join(" ")];
                let titles = ["UID", "PID", "PPID", "C", "STIME", "TTY", "TIME", "CMD"];
                Response::json(200, json!({ "Titles": titles, "Processes": [process] }).to_string())
            }),
            [name, "stats"] => found(name).map(|container| Response::json(200, self.usage(&container))),
            _ => return None,
        };
        Some(response.unwrap_or_else(|refused| refused))
    }

    fn list_containers(&self, host: HostId, request: &Request) -> Result<Response, Response> {
        let filters = request.filters()?;
        check(&filters, &FILTERS)?;
        let limit = request.parameter("limit").and_then(|limit| limit.parse::<usize>().ok());
        let limit = limit.filter(|limit| *limit > 0);
        let any_state =
            request.is_set("all") || limit.is_some() || filters.iter().any(|(key, _)| key == "status");
        let mut containers = self.containers(host)?;
        containers.retain(|one| (any_state || one["State"] == "running") && is_meant(one, &filters));
        containers.truncate(limit.unwrap_or(usize::MAX));
        Ok(Response::json(200, Value::from(containers).to_string()))
    }

    /// All containers of a host as lists show them, the newest first.
    pub(crate) fn containers(&self, host: HostId) -> Result<Vec<Value>, Response> {
        let response = self.ask(host, &EngineQuery::Containers { all: true });
        if response.status != 200 {
            return Err(response);
        }
        let mut containers: Vec<Value> = serde_json::from_slice(&response.body).unwrap_or_default();
        containers.extend(self.own_containers(host));
        for one in &mut containers {
            one["ImageID"] = images::id(one["Image"].as_str().unwrap_or_default()).into();
        }
        containers.sort_by_key(|one| std::cmp::Reverse(one["Created"].as_u64()));
        Ok(containers)
    }

    /// A container with all details, by its name, its id, or the beginning of its id. For tasks, `web.1` is enough.
    pub(crate) fn container(&self, host: HostId, name: &str) -> Result<Value, Response> {
        if let Some(own) = self.own_container(host, name) {
            return Ok(own);
        }
        let listed = self.containers(host)?;
        let name = name.trim_start_matches('/');
        let text = |one: &Value, key: &str| one[key].as_str().unwrap_or_default().to_owned();
        let known =
            |one: &Value| one["Names"][0].as_str().unwrap_or_default().trim_start_matches('/').to_owned();
        let exact = listed.iter().find(|one| known(one) == name || text(one, "Id") == name);
        let begins = || listed.iter().find(|one| !name.is_empty() && text(one, "Id").starts_with(name));
        let is_replica = |one: &Value| {
            known(one)
                .strip_prefix(name)
                .is_some_and(|rest| rest.starts_with('.') && !rest[1..].contains('.'))
        };
        let replica = || listed.iter().find(|one| is_replica(one));
        let found = exact.or_else(begins).or_else(replica);
        let found = found.ok_or_else(|| Response::error(404, &format!("No such container: {name}")))?;
        Ok(self.details(host, found))
    }

    /// The details of a task's container. Managers know its task.
    fn details(&self, host: HostId, listed: &Value) -> Value {
        let task_id = listed["Labels"]["com.docker.swarm.task.id"].as_str().unwrap_or_default().to_owned();
        let leader = self.cluster().simulation().view().leader();
        let task = leader.map(|leader| self.ask(leader, &EngineQuery::Task(task_id.clone())));
        let task: Value = task.and_then(|task| serde_json::from_slice(&task.body).ok()).unwrap_or_default();
        let (spec, status) = (&task["Spec"]["ContainerSpec"], &task["Status"]);
        let words = |key: &str| spec[key].as_array().cloned().unwrap_or_default();
        let command: Vec<Value> = words("Command").into_iter().chain(words("Args")).collect();
        let is_running = listed["State"] == "running";
        let id = listed["Id"].as_str().unwrap_or_default();
        let view = self.cluster().simulation().view();
        let mut stored = view.store().into_iter().flat_map(|store| store.tasks());
        let stored = stored.find(|one| one.id.text(view.seed()) == task_id);
        let expanded = |text: &str| stored.map_or(text.to_owned(), |task| view.expanded(host, task, text));
        let hostname =
            spec["Hostname"].as_str().map_or_else(|| id.get(..12).unwrap_or(id).to_owned(), expanded);
        let variables: Vec<String> = words("Env").iter().filter_map(Value::as_str).map(expanded).collect();
        let mut networks = serde_json::Map::new();
        for attachment in task["NetworksAttachments"].as_array().into_iter().flatten() {
            let network = &attachment["Network"];
            let address = attachment["Addresses"][0].as_str().unwrap_or_default();
            let (address, bits) = address.split_once('/').unwrap_or((address, "0"));
            let name = network["Spec"]["Name"].as_str().or(network["Name"].as_str()).unwrap_or_default();
            let id = if network["ID"].is_null() { &network["Id"] } else { &network["ID"] };
            networks.insert(
                name.to_owned(),
                json!({
                    "IPAMConfig": { "IPv4Address": address }, "Links": null, "Aliases": null, "NetworkID": id,
                    "IPAddress": address, "IPPrefixLen": bits.parse::<u8>().unwrap_or(0),
                }),
            );
        }
        let ended = if is_running { Value::from(NEVER) } else { status["Timestamp"].clone() };
        let created = listed["Created"].as_u64().unwrap_or_default();
        let created =
            humantime::format_rfc3339_seconds(UNIX_EPOCH + Duration::from_secs(created)).to_string();
        let mut details = json!({
            "Id": listed["Id"],
            "Created": created,
            "Path": command.first().cloned().unwrap_or_else(|| "".into()),
            "Args": command.get(1..).unwrap_or_default(),
            "State": {
                "Status": listed["State"], "Running": is_running, "Paused": false, "Restarting": false,
                "OOMKilled": false, "Dead": false, "Pid": 0, "Error": "",
                "ExitCode": status["ContainerStatus"]["ExitCode"].as_i64().unwrap_or_default(),
                "StartedAt": created, "FinishedAt": ended,
            },
            "Image": listed["ImageID"],
            "Name": listed["Names"][0],
            "RestartCount": 0,
            "HostConfig": listed["HostConfig"],
            "Mounts": listed["Mounts"],
            "Config": {
                "Hostname": hostname, "User": spec["User"], "Env": variables, "Cmd": command,
                "Image": listed["Image"], "WorkingDir": spec["Dir"], "Labels": listed["Labels"], "Tty": spec["TTY"] == true,
            },
            "NetworkSettings": {
                "Ports": published(listed["Ports"].as_array().map_or(&[], Vec::as_slice)), "Networks": networks,
            },
        });
        // The engine leaves out what a container does not have.
        if let Some(status) = health(listed) {
            details["State"]["Health"] = json!({ "Status": status, "FailingStreak": 0, "Log": [] });
        }
        if !spec["Healthcheck"].is_null() {
            details["Config"]["Healthcheck"] = spec["Healthcheck"].clone();
        }
        details
    }

    /// What `docker stats` shows. Simulated processes use nothing.
    fn usage(&self, container: &Value) -> String {
        let now = self.real_time(self.cluster().now());
        let processor = json!({ "cpu_usage": { "total_usage": 0 }, "system_cpu_usage": 0, "online_cpus": 1 });
        json!({
            "id": container["Id"], "name": container["Name"], "read": now, "preread": now,
            "cpu_stats": processor, "precpu_stats": processor, "memory_stats": { "usage": 0, "limit": 0 },
            "pids_stats": { "current": u8::from(container["State"]["Running"] == true) },
            "blkio_stats": {}, "networks": {},
        })
        .to_string()
    }

    /// Answers a request that changes a container.
    pub(crate) fn change_container(
        &mut self,
        host: HostId,
        request: &Request,
        path: &[&str],
        body: &Value,
    ) -> Reply {
        if let Some(reply) = self.change_own_container(host, request, path, body) {
            return reply;
        }
        let force = if request.is_set("force") { "--force " } else { "" };
        match (request.method.as_str(), path) {
            ("POST", [container, act @ ("kill" | "stop" | "restart")]) => {
                let mut line = (*act).to_owned();
                for (parameter, flag) in [("signal", "--signal"), ("t", "--timeout")] {
                    if let Some(value) = request.parameter(parameter).filter(|value| !value.is_empty()) {
                        line += &format!(" {flag}={}", quoted(value));
                    }
                }
                self.send(host, &format!("{line} {}", quoted(container)), None, Success::Empty(204))
            }
            ("DELETE", [container]) => {
                self.send(host, &format!("rm {force}{}", quoted(container)), None, Success::Empty(204))
            }
            ("POST", [container, "exec"]) => Reply::Done(self.create_exec(host, container, body)),
            ("POST", [container, "resize"]) => Reply::Done(match self.container(host, container) {
                Ok(_) => Response::empty(200),
                Err(refused) => refused,
            }),
            _ => Reply::Done(Response::error(404, "page not found")),
        }
    }
}

/// Published ports by the port of the container, from those of a list.
pub(crate) fn published(ports: &[Value]) -> Value {
    let mut published = json!({});
    for port in ports {
        let inside = format!("{}/{}", port["PrivatePort"], port["Type"].as_str().unwrap_or("tcp"));
        published[inside] = json!([{ "HostIp": port["IP"], "HostPort": port["PublicPort"].to_string() }]);
    }
    published
}

/// The health of a container with a health check, from a list.
fn health(listed: &Value) -> Option<&'static str> {
    let status = listed["Status"].as_str()?;
    ["starting", "unhealthy", "healthy"].into_iter().find(|one| status.contains(one))
}

fn is_meant(container: &Value, filters: &[(String, String)]) -> bool {
    let text = |value: &Value| value.as_str().unwrap_or_default().to_owned();
    matches(filters, |filter, value| match filter {
        "name" => name_matches(text(&container["Names"][0]).trim_start_matches('/'), value),
        "id" => text(&container["Id"]).starts_with(value),
        "label" => has_label(&container["Labels"], value),
        "status" => container["State"] == value,
        "ancestor" => images::is_called(&images::tagged(&text(&container["Image"])), value),
        "exited" => text(&container["Status"]).starts_with(&format!("Exited ({value})")),
        "health" => health(container).unwrap_or("none") == value,
        "is-task" => {
            let is_task = !container["Labels"]["com.docker.swarm.task.id"].is_null();
            ["true", "1"].contains(&value) == is_task
        }
        "network" => {
            let networks = container["NetworkSettings"]["Networks"].as_object();
            networks
                .into_iter()
                .flatten()
                .any(|(name, network)| name == value || network["NetworkID"] == value)
        }
        _ => false,
    })
}

/// True if a part of the name matches. `^` and `$` stand for its ends; docker's names begin with a slash.
fn name_matches(name: &str, pattern: &str) -> bool {
    let (from_start, pattern) = pattern.strip_prefix('^').map_or((false, pattern), |rest| (true, rest));
    let pattern = pattern.trim_start_matches('/');
    let (to_end, pattern) = pattern.strip_suffix('$').map_or((false, pattern), |rest| (true, rest));
    match (from_start, to_end) {
        (true, true) => name == pattern,
        (true, false) => name.starts_with(pattern),
        (false, true) => name.ends_with(pattern),
        (false, false) => name.contains(pattern),
    }
}
