//! `docker exec`: the few commands that simulated containers know.
use serde_json::{Value, json};
use sim_core::EngineQuery;
use sim_core::model::{FileKind, HostId};

use crate::changes::field;
use crate::http::Response;
use crate::own_containers::digest;
use crate::session::Session;

/// A command that a client runs in a container.
#[derive(Clone, Debug)]
pub(crate) struct Exec {
    id: String,
    container: String,
    command: Vec<String>,
    has_terminal: bool,
    exit: Option<i32>,
}

impl Session {
    pub(crate) fn create_exec(&mut self, host: HostId, container: &str, body: &Value) -> Response {
        let details = match self.container(host, container) {
            Ok(details) => details,
            Err(refused) => return refused,
        };
        let container = details["Id"].as_str().unwrap_or_default();
        if details["State"]["Running"] != true {
            return Response::error(409, &format!("container {container} is not running"));
        }
        let command = field(body, "Cmd").as_array().into_iter().flatten().filter_map(Value::as_str);
        let exec = Exec {
            id: digest(&format!("exec:{}", self.aside.execs.len())),
            container: container.to_owned(),
            command: command.map(str::to_owned).collect(),
            has_terminal: field(body, "Tty") == true,
            exit: None,
        };
        let created = json!({ "Id": exec.id }).to_string();
        self.aside.execs.push(exec);
        Response::json(201, created)
    }

    /// Runs the command, and answers with what it prints.
    pub(crate) fn start_exec(&mut self, host: HostId, id: &str) -> Response {
        let Some(place) = self.aside.execs.iter().position(|exec| exec.id == id) else {
            return Response::error(404, &format!("No such exec instance: {id}"));
        };
        let exec = self.aside.execs[place].clone();
        let details = match self.container(host, &exec.container) {
            Ok(details) => details,
            Err(refused) => return refused,
        };
        let (output, exit) = self.run_in(host, &details, &exec.command).unwrap_or_else(|| {
            let program = exec.command.first().map_or("", String::as_str);
            let problem = format!(
                "{program:?} does not run in simulated containers. They know cat, echo, env, getent, hostname, nslookup, printenv, true and false\n"
            );
            (problem.into_bytes(), 127)
        });
        self.aside.execs[place].exit = Some(exit);
        Response::output(&output, exec.has_terminal)
    }

    pub(crate) fn exec(&self, id: &str) -> Response {
        let Some(exec) = self.aside.execs.iter().find(|exec| exec.id == id) else {
            return Response::error(404, &format!("No such exec instance: {id}"));
        };
        let process = json!({
            "entrypoint": exec.command.first(), "arguments": exec.command.get(1..), "tty": exec.has_terminal,
            "privileged": false,
        });
        let details = json!({
            "ID": exec.id, "ContainerID": exec.container, "Running": false, "ExitCode": exec.exit, "Pid": 0,
            "ProcessConfig": process, "OpenStdin": false, "OpenStdout": true, "OpenStderr": true, "CanRemove": false,
        });
        Response::json(200, details.to_string())
    }

    /// What a command prints in a container, and its exit code. `None` for a program that is not simulated.
    pub(crate) fn run_in(
        &self,
        host: HostId,
        container: &Value,
        command: &[String],
    ) -> Option<(Vec<u8>, i32)> {
        let words: Vec<&str> = command.iter().map(String::as_str).collect();
        // Some clients send the whole command as one word.
        let words: Vec<&str> = match words[..] {
            [line] => line.split_whitespace().collect(),
            _ => words,
        };
        let (program, words) = words.split_first()?;
        let program = program.rsplit('/').next().unwrap_or(program);
        let hostname = container["Config"]["Hostname"].as_str().unwrap_or_default();
        let printed = |text: String, exit| Some((text.into_bytes(), exit));
        match (program, words) {
            ("true", _) => printed(String::new(), 0),
            ("false", _) => printed(String::new(), 1),
            ("echo", words) => printed(words.join(" ") + "\n", 0),
            ("hostname", []) => printed(format!("{hostname}\n"), 0),
            ("env" | "printenv", []) => {
                let mut lines = vec![
                    "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin".to_owned(),
                    format!("HOSTNAME={hostname}"),
                ];
                lines.extend(environment(container).map(|(name, value)| format!("{name}={value}")));
                printed(lines.join("\n") + "\n", 0)
            }
            ("printenv", [name]) => match environment(container).find(|(known, _)| known == name) {
                Some((_, value)) => printed(format!("{value}\n"), 0),
                None => printed(String::new(), 1),
            },
            ("cat", [_, ..]) => {
                let (mut output, mut exit) = (Vec::new(), 0);
                for path in words {
                    match self.file_in(container, path) {
                        Some(data) => output.extend(data),
                        None => {
                            output.extend(
                                format!("cat: can't open '{path}': No such file or directory\n").bytes(),
                            );
                            exit = 1;
                        }
                    }
                }
                Some((output, exit))
            }
            ("nslookup", [name]) => {
                let addresses = self.addresses(host, container, name);
                let server = "Server:\t\t127.0.0.11\nAddress:\t127.0.0.11:53\n\n";
                if addresses.is_empty() {
                    return printed(format!("{server}** server can't find {name}: NXDOMAIN\n\n"), 1);
                }
                let answers = addresses.iter().map(|address| format!("Name:\t{name}\nAddress: {address}\n"));
                printed(format!("{server}Non-authoritative answer:\n{}\n", answers.collect::<String>()), 0)
            }
            ("getent", ["hosts" | "ahosts", name]) => {
                let addresses = self.addresses(host, container, name);
                let lines = addresses.iter().map(|address| format!("{address:<17} {name}\n"));
                printed(lines.collect(), if addresses.is_empty() { 2 } else { 0 })
            }
            _ => None,
        }
    }

    /// The addresses behind a name, as a container finds them.
    fn addresses(&self, host: HostId, container: &Value, name: &str) -> Vec<String> {
        let id = container["Id"].as_str().unwrap_or_default();
        if let Some(address) = self.aside.containers.resolve(host, id, name) {
            return vec![address];
        }
        let view = self.cluster().simulation().view();
        let of_task = &container["Config"]["Labels"]["com.docker.swarm.task.id"];
        if view.leader().is_none() && !of_task.is_null() {
            // Nobody knows the networks of the task now.
            return view.resolve(host, name).iter().map(|known| known.address.to_string()).collect();
        }
        let networks = container["NetworkSettings"]["Networks"].as_object().into_iter().flatten();
        let found = networks.map(|(network, _)| {
            let is_whole = name.strip_suffix(network.as_str()).is_some_and(|rest| rest.ends_with('.'));
            let name = if is_whole { name.to_owned() } else { format!("{name}.{network}") };
            view.resolve(host, &name)
        });
        let found = found.into_iter().find(|addresses| !addresses.is_empty()).unwrap_or_default();
        found.iter().map(|known| known.address.to_string()).collect()
    }

    /// The content of a secret or config that a task has at a path.
    fn file_in(&self, container: &Value, path: &str) -> Option<Vec<u8>> {
        let task = container["Config"]["Labels"]["com.docker.swarm.task.id"].as_str()?;
        let view = self.cluster().simulation().view();
        let task = self.ask(view.leader()?, &EngineQuery::Task(task.to_owned()));
        let task: Value = serde_json::from_slice(&task.body).ok()?;
        let spec = &task["Spec"]["ContainerSpec"];
        let kinds = [(FileKind::Secret, "Secret", "/run/secrets/"), (FileKind::Config, "Config", "/")];
        let (kind, name) = kinds.into_iter().find_map(|(kind, word, folder)| {
            let references = spec[format!("{word}s")].as_array().into_iter().flatten();
            let reference = references.into_iter().find(|reference| {
                let target = reference["File"]["Name"].as_str().unwrap_or_default();
                path == target || path == format!("{folder}{target}")
            })?;
            Some((kind, reference[format!("{word}Name")].as_str()?.to_owned()))
        })?;
        let file = view
            .store()?
            .files()
            .find(|file| file.spec.kind == kind && file.spec.annotations.name == name)?;
        Some(file.spec.data.to_vec())
    }
}

/// The variables that the container was given.
fn environment(container: &Value) -> impl Iterator<Item = (&str, &str)> {
    let variables = container["Config"]["Env"].as_array().into_iter().flatten().filter_map(Value::as_str);
    variables.map(|variable| variable.split_once('=').unwrap_or((variable, "")))
}
