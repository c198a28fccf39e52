//! `docker compose` on one host. Each of its containers is a `docker run`, so none has anything to do with the swarm.
mod file;
mod shapes;
mod up;
mod variables;

use serde_json::{Map, Value};
use sim_core::client::ContainerDetails;
use sim_core::kernel::{SortIndirect, SortedSet};
use sim_core::model::HostId;
use sim_core::model::spec::MountKind;

use self::file::is_set;
use super::super::job::{Job, Outcome, Stop};
use super::{Arguments, Flags, owned};

const USAGE: &str = "docker compose [-f FILE] [-p NAME] up [--scale SERVICE=N]|scale|down|ps|start|stop|restart|kill|rm|logs|exec|build|push|pull [SERVICE...]";
const VERBS: [&str; 14] = [
    "up", "scale", "down", "ps", "start", "stop", "restart", "kill", "rm", "logs", "exec", "build", "push",
    "pull",
];
const PROJECT_LABEL: &str = "com.docker.compose.project";
const SERVICE_LABEL: &str = "com.docker.compose.service";
/// The label by which a container is known to be out of date.
const CONFIG_LABEL: &str = "com.docker.compose.config-hash";
/// The keys of a service that become a flag for each of their values.
const FLAGS: [(&str, &str); 10] = [
    ("ports", "--publish"),
    ("environment", "--env"),
    ("volumes", "--volume"),
    ("restart", "--restart"),
    ("hostname", "--hostname"),
    ("user", "--user"),
    ("working_dir", "--workdir"),
    ("tmpfs", "--tmpfs"),
    ("labels", "--label"),
    ("extra_hosts", "--add-host"),
];
/// The other keys that have an effect, or need none.
const KEYS: [&str; 17] = [
    "env_file",
    "entrypoint",
    "network_mode",
    "read_only",
    "init",
    "profiles",
    "image",
    "build",
    "command",
    "container_name",
    "networks",
    "deploy",
    "scale",
    "depends_on",
    "expose",
    "tty",
    "stdin_open",
];

/// A Compose project on one host.
struct Project {
    name: String,
    host: HostId,
    /// Its Compose files, merged into one.
    file: Value,
}

pub(super) fn compose(job: &mut Job<'_>, program: &str, arguments: &[&str]) -> Outcome {
    if let ["version" | "--version" | "-v"] = arguments {
        job.print("Docker Compose version v2\n");
        return Ok(0);
    }
    let outer =
        Arguments::read(arguments, "f= file= p= project-name= env-file=", Flags::First).unwrap_or_default();
    let Some((verb, rest)) = outer.rest.split_first().filter(|(verb, _)| VERBS.contains(verb)) else {
        return job.usage(USAGE);
    };
    let known = "d detach build scale= v volumes remove-orphans no-cache force-recreate f force follow a all q quiet T i t";
    let place = if *verb == "exec" { Flags::First } else { Flags::Anywhere };
    let Some(mut options) = Arguments::read(rest, known, place) else {
        return job.usage(USAGE);
    };
    if *verb == "scale" {
        options.flags.extend(options.rest.iter().map(|count| ("scale", *count)).chain([("d", "")]));
        options.rest.iter_mut().for_each(|count| *count = count.split('=').next().unwrap_or_default());
    }
    // A name is enough for the commands that only act on containers.
    let has_only_name = outer.has("p project-name")
        && !outer.has("f file")
        && !["up", "scale", "build", "push", "pull"].contains(verb);
    let project = if has_only_name { job.existing_project(&outer) } else { job.project(program, &outer) };
    let Some(project) = project else { return Ok(1) };
    let services = project.file["services"].as_object().cloned().unwrap_or_default();
    let named = if *verb == "exec" { options.rest.get(..1).unwrap_or_default() } else { &options.rest };
    let scaled = options.values("scale").filter_map(|text| text.split('=').next());
    if let Some(name) = named.iter().copied().chain(scaled).find(|name| !services.contains_key(*name)) {
        return Ok(job.fail(&format!("no such service: {name}")));
    }
    let chosen: Map<String, Value> = services
        .into_iter()
        .filter(|(name, service)| {
            named.is_empty() && service["profiles"].is_null() || named.contains(&name.as_str())
        })
        .collect();
    let mut containers = project.containers(job);
    project.handle_orphans(job, verb, &containers, options.has("remove-orphans"))?;
    let affected = project.affected(verb, &chosen);
    let rank = |details: &ContainerDetails| {
        affected.iter().position(|name| **name == details.container.labels[SERVICE_LABEL])
    };
    containers.retain(|details| rank(details).is_some());
    containers.sort_indirect_by_key(rank);
    project.run_verb(job, verb, &Selection { named, services: chosen, containers }, &options)
}

/// What a command acts on.
struct Selection<'a> {
    /// The services that the command line names. Empty for all without a profile.
    named: &'a [&'a str],
    /// The definitions of the selected services.
    services: Map<String, Value>,
    /// The existing containers, in the order in which the command treats them.
    containers: Vec<ContainerDetails>,
}

fn docker(job: &mut Job<'_>, words: &[&str]) -> Outcome {
    super::docker::docker(job, "", words)
}

fn has_anonymous_volume(details: &ContainerDetails) -> bool {
    let mut mounts = details.container.task.spec.container.mounts.iter();
    mounts.any(|mount| mount.kind == MountKind::Volume && mount.source.is_empty())
}

fn is_external(settings: &Value) -> bool {
    is_set(&settings["external"]) || settings["external"].is_object()
}

impl Project {
    /// Removes the containers of services that the file no longer has, if `removes` is set. Otherwise `up` warns of them.
    fn handle_orphans(
        &self,
        job: &mut Job<'_>,
        verb: &str,
        containers: &[ContainerDetails],
        removes: bool,
    ) -> Result<(), Stop> {
        let is_orphan = |details: &&ContainerDetails| {
            self.file["services"].get(&details.container.labels[SERVICE_LABEL]).is_none()
        };
        let orphans: Vec<String> =
            containers.iter().filter(is_orphan).map(|details| details.container.name.clone()).collect();
        if removes {
            for name in &orphans {
                self.run_step(job, &owned(&["rm", "--force", name]), &format!("Container {name} Removed"))?;
            }
        } else if verb == "up" && !orphans.is_empty() {
            job.print_error(&format!("WARN[0000] Found orphan containers ([{}]) for this project. Remove them with --remove-orphans.\n", orphans.join(" ")));
        }
        Ok(())
    }

    /// Runs one of [`VERBS`], and returns its exit code.
    fn run_verb(
        &self,
        job: &mut Job<'_>,
        verb: &str,
        selection: &Selection<'_>,
        flags: &Arguments<'_>,
    ) -> Outcome {
        let Selection { named, services, containers } = selection;
        let succeeded = match verb {
            "up" | "scale" if let Some(name) = self.missing_volume(job, services) => {
                return Ok(job.fail(&format!("external volume \"{name}\" not found")));
            }
            "up" | "scale" => self.up(job, services, flags)?,
            "ps" => return self.ps(job, named, flags),
            "exec" => {
                let Some(running) = containers.iter().find(|details| details.runs()) else {
                    return Ok(job.fail(&format!("service \"{}\" is not running", named.join(""))));
                };
                return docker(job, &[&["exec", "-i", &running.container.id], &flags.rest[1..]].concat());
            }
            "logs" => {
                for details in containers {
                    docker(job, &["logs", &details.container.name])?;
                }
                true
            }
            "build" | "push" | "pull" => self.act_on_images(job, verb, services)?,
            "start" if containers.is_empty() => {
                return Ok(job.fail(&format!("no container found for project \"{}\": not found", self.name)));
            }
            "start" | "restart" | "kill" | "rm" => self.act_on_containers(job, verb, containers)?,
            "down" | "stop" => self.down_or_stop(job, verb, selection, flags.has("v volumes"))?,
            _ => return job.usage(USAGE),
        };
        Ok(u8::from(!succeeded))
    }

    /// Lists the containers of the project, or of the one service that is named.
    fn ps(&self, job: &mut Job<'_>, named: &[&str], flags: &Arguments<'_>) -> Outcome {
        let format = if flags.has("q quiet") {
            "{{.ID}}"
        } else {
            "table {{.Names}}\\t{{.Image}}\\t{{.Status}}\\t{{.Ports}}"
        };
        let filter = format!("label={PROJECT_LABEL}={}", self.name);
        let all = format!("--all={}", flags.has("a all"));
        let service = match named {
            [] => filter.clone(),
            [name] => format!("label={SERVICE_LABEL}={name}"),
            _ => return job.usage("docker compose ps [-aq] [SERVICE]"),
        };
        docker(job, &["ps", &all, "--filter", &filter, "--filter", &service, "--format", format])
    }

    /// Builds or pushes the images of the services that have `build`, or pulls the others. False if a command fails.
    fn act_on_images(
        &self,
        job: &mut Job<'_>,
        verb: &str,
        services: &Map<String, Value>,
    ) -> Result<bool, Stop> {
        let mut succeeded = true;
        for (name, service) in services {
            let image = self.image(name, service);
            let is_built = !service["build"].is_null();
            let (words, done) = match verb {
                "build" if is_built => (vec!["build", "--tag", &image, "."], "Built"),
                "push" if is_built && service["image"].is_string() => (vec!["push", &image], "Pushed"),
                "pull" if !is_built => (vec!["pull", &image], "Pulled"),
                _ => continue,
            };
            succeeded &= self.run_step(job, &owned(&words), &format!("Image {image} {done}"))?;
        }
        Ok(succeeded)
    }

    /// Starts or restarts all containers, kills the running ones, or removes the stopped ones. False if a command fails.
    fn act_on_containers(
        &self,
        job: &mut Job<'_>,
        verb: &str,
        containers: &[ContainerDetails],
    ) -> Result<bool, Stop> {
        let mut succeeded = true;
        for details in containers {
            let done = match verb {
                "start" | "restart" => "Started",
                "kill" if details.runs() => "Killed",
                "rm" if !details.runs() => "Removed",
                _ => continue,
            };
            let name = &details.container.name;
            succeeded &= self.run_step(job, &owned(&[verb, name]), &format!("Container {name} {done}"))?;
        }
        Ok(succeeded)
    }

    /// Stops the containers. `down` also removes them, and the networks unless services are named. False if a command fails.
    fn down_or_stop(
        &self,
        job: &mut Job<'_>,
        verb: &str,
        selection: &Selection<'_>,
        with_volumes: bool,
    ) -> Result<bool, Stop> {
        let mut succeeded = true;
        for name in selection.containers.iter().map(|details| &details.container.name) {
            succeeded &= self.run_step(job, &owned(&["stop", name]), &format!("Container {name} Stopped"))?;
            if verb == "down" {
                succeeded &=
                    self.run_step(job, &owned(&["rm", name]), &format!("Container {name} Removed"))?;
            }
        }
        if with_volumes && selection.containers.iter().any(has_anonymous_volume) {
            job.note("shell-compose-kept", &[]);
        }
        if verb == "down" && selection.named.is_empty() {
            succeeded &= self.remove_networks_and_volumes(job, with_volumes)?;
        }
        Ok(succeeded)
    }

    /// Its containers, the oldest first.
    fn containers(&self, job: &Job<'_>) -> Vec<ContainerDetails> {
        let is_of_project = |details: &ContainerDetails| {
            details.container.labels.get(PROJECT_LABEL) == Some(&self.name)
                && details.container.labels.contains_key(SERVICE_LABEL)
        };
        job.host_view(self.host).containers().into_iter().rev().filter(is_of_project).collect()
    }

    fn image(&self, name: &str, service: &Value) -> String {
        service["image"].as_str().map_or_else(|| format!("{}-{name}", self.name), str::to_owned)
    }

    /// The name that docker has for one of its `networks` or `volumes`.
    fn name_of(&self, kind: &str, name: &str) -> String {
        let settings = &self.file[kind][name];
        let usual = || {
            if is_external(settings) {
                settings["external"]["name"].as_str().unwrap_or(name).to_owned()
            } else {
                format!("{}_{name}", self.name)
            }
        };
        settings["name"].as_str().map_or_else(usual, str::to_owned)
    }

    /// Runs a docker command, and prints the message `done` if it succeeds. Returns whether it did.
    fn run_step(&self, job: &mut Job<'_>, words: &[String], done: &str) -> Result<bool, Stop> {
        let succeeded = job.send_quietly(self.host, words)?;
        if succeeded {
            job.print_error(&format!(" {done}\n"));
        }
        Ok(succeeded)
    }

    fn has_network(&self, job: &Job<'_>, name: &str) -> bool {
        job.cluster()
            .simulation()
            .engine(self.host)
            .is_ok_and(|engine| engine.network(name).is_ok_and(|network| network.name == name))
    }

    /// Removes its networks, and its volumes if the user says so.
    fn remove_networks_and_volumes(&self, job: &mut Job<'_>, with_volumes: bool) -> Result<bool, Stop> {
        let owned_names = |kind: &'static str| {
            let keys = self.file[kind]
                .as_object()
                .into_iter()
                .flat_map(Map::keys)
                .map(String::as_str)
                .chain((kind == "networks").then_some("default"));
            keys.filter(move |key| !is_external(&self.file[kind][*key]))
                .map(move |key| self.name_of(kind, key))
        };
        let mut succeeded = true;
        for name in owned_names("volumes").filter(|_| with_volumes) {
            succeeded &= self.run_step(
                job,
                &owned(&["volume", "rm", "--force", &name]),
                &format!("Volume {name} Removed"),
            )?;
        }
        for name in owned_names("networks").collect::<SortedSet<_>>() {
            let mut containers =
                job.host_view(self.host).containers().into_iter().filter(ContainerDetails::runs);
            if containers.any(|details| details.endpoints.iter().any(|endpoint| endpoint.network == name)) {
                job.print_error(&format!(" Network {name} Resource is still in use\n"));
                continue;
            }
            succeeded &= !self.has_network(job, &name)
                || self.run_step(
                    job,
                    &owned(&["network", "rm", &name]),
                    &format!("Network {name} Removed"),
                )?;
        }
        Ok(succeeded)
    }
}
