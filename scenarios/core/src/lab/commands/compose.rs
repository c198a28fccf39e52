//! `docker compose` on one host. Each of its containers is a `docker run`, so none has anything to do with the swarm.
mod file;
mod shapes;

use std::collections::BTreeSet;

use serde_json::{Map, Value};
use sim_core::internal::local::ContainerDetails;
use sim_core::kernel::Digest;
use sim_core::model::HostId;
use sim_core::model::spec::MountKind;

use self::file::{entries, is_set, names};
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

struct Project {
    name: String,
    host: HostId,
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
    let Some(mut read) = Arguments::read(rest, known, place) else {
        return job.usage(USAGE);
    };
    if *verb == "scale" {
        read.flags.extend(read.rest.iter().map(|count| ("scale", *count)).chain([("d", "")]));
        read.rest.iter_mut().for_each(|count| *count = count.split('=').next().unwrap_or_default());
    }
    // A name is enough for the commands that only act on containers.
    let has_only_name = outer.has("p project-name")
        && !outer.has("f file")
        && !["up", "scale", "build", "push", "pull"].contains(verb);
    let project = if has_only_name { job.existing_project(&outer) } else { job.project(program, &outer) };
    let Some(project) = project else { return Ok(1) };
    let services = project.file["services"].as_object().cloned().unwrap_or_default();
    let named = if *verb == "exec" { read.rest.get(..1).unwrap_or_default() } else { &read.rest };
    let scaled = read.values("scale").filter_map(|text| text.split('=').next());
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
    let is_orphan = |one: &&ContainerDetails| {
        project.file["services"].get(&one.container.labels[SERVICE_LABEL]).is_none()
    };
    let orphans: Vec<String> =
        containers.iter().filter(is_orphan).map(|one| one.container.name.clone()).collect();
    if read.has("remove-orphans") {
        for name in &orphans {
            project.step(job, &owned(&["rm", "--force", name]), &format!("Container {name} Removed"))?;
        }
    } else if *verb == "up" && !orphans.is_empty() {
        job.print_error(&format!("WARN[0000] Found orphan containers ([{}]) for this project. Remove them with --remove-orphans.\n", orphans.join(" ")));
    }
    let affected = project.affected(verb, &chosen);
    let place = |one: &ContainerDetails| {
        affected.iter().position(|name| **name == one.container.labels[SERVICE_LABEL])
    };
    containers.retain(|one| place(one).is_some());
    containers.sort_by_key(place);
    let docker = |job: &mut Job<'_>, words: &[&str]| super::docker::docker(job, "", words);
    let mut is_done = true;
    match *verb {
        "up" | "scale" if let Some(name) = project.missing_volume(job, &chosen) => {
            return Ok(job.fail(&format!("external volume \"{name}\" not found")));
        }
        "up" | "scale" => return project.up(job, &chosen, &read).map(|is_done| u8::from(!is_done)),
        "ps" => {
            let format = if read.has("q quiet") {
                "{{.ID}}"
            } else {
                "table {{.Names}}\\t{{.Image}}\\t{{.Status}}\\t{{.Ports}}"
            };
            let (filter, all) =
                (format!("label={PROJECT_LABEL}={}", project.name), format!("--all={}", read.has("a all")));
            let service = match named {
                [] => filter.clone(),
                [name] => format!("label={SERVICE_LABEL}={name}"),
                _ => return job.usage("docker compose ps [-aq] [SERVICE]"),
            };
            return docker(job, &["ps", &all, "--filter", &filter, "--filter", &service, "--format", format]);
        }
        "exec" => match containers.iter().find(|one| one.runs()) {
            Some(one) => return docker(job, &[&["exec", "-i", &one.container.id], &read.rest[1..]].concat()),
            None => return Ok(job.fail(&format!("service \"{}\" is not running", named.join("")))),
        },
        "logs" => {
            containers.iter().try_for_each(|one| docker(job, &["logs", &one.container.name]).map(drop))?
        }
        "build" | "push" | "pull" => {
            for (name, service) in
                chosen.iter().filter(|(_, service)| service["build"].is_null() == (*verb == "pull"))
            {
                let image = project.image(name, service);
                if *verb != "push" || service["image"].is_string() {
                    let words = if *verb == "build" {
                        vec!["build", "--tag", &image, "."]
                    } else {
                        vec![*verb, &image]
                    };
                    is_done &= project.step(
                        job,
                        &owned(&words),
                        &format!(
                            "Image {image} {}",
                            if *verb == "build" { "Built".to_owned() } else { format!("P{}ed", &verb[1..]) }
                        ),
                    )?;
                }
            }
        }
        "start" if containers.is_empty() => {
            return Ok(job.fail(&format!("no container found for project \"{}\": not found", project.name)));
        }
        "start" | "restart" => {
            for name in containers.iter().map(|one| &one.container.name) {
                is_done &= project.step(job, &owned(&[verb, name]), &format!("Container {name} Started"))?;
            }
        }
        "kill" | "rm" => {
            let done = if *verb == "rm" { "Removed" } else { "Killed" };
            for name in
                containers.iter().filter(|one| one.runs() == (*verb == "kill")).map(|one| &one.container.name)
            {
                is_done &= project.step(job, &owned(&[verb, name]), &format!("Container {name} {done}"))?;
            }
        }
        "down" | "stop" => {
            for name in containers.iter().map(|one| &one.container.name) {
                is_done &=
                    project.step(job, &owned(&["stop", name]), &format!("Container {name} Stopped"))?;
                is_done &= *verb == "stop"
                    || project.step(job, &owned(&["rm", name]), &format!("Container {name} Removed"))?;
            }
            if read.has("v volumes") && containers.iter().any(has_anonymous_volume) {
                job.note("shell-compose-kept", &[]);
            }
            if *verb == "down" && named.is_empty() {
                is_done &= project.remove_the_rest(job, read.has("v volumes"))?;
            }
        }
        _ => return job.usage(USAGE),
    }
    Ok(u8::from(!is_done))
}

fn has_anonymous_volume(one: &ContainerDetails) -> bool {
    let mut mounts = one.container.task.spec.container.mounts.iter();
    mounts.any(|mount| mount.kind == MountKind::Volume && mount.source.is_empty())
}

fn is_external(settings: &Value) -> bool {
    is_set(&settings["external"]) || settings["external"].is_object()
}

impl Project {
    /// Its containers, the oldest first.
    fn containers(&self, job: &Job<'_>) -> Vec<ContainerDetails> {
        let is_own = |one: &ContainerDetails| {
            one.container.labels.get(PROJECT_LABEL) == Some(&self.name)
                && one.container.labels.contains_key(SERVICE_LABEL)
        };
        job.host_view(self.host).containers().into_iter().rev().filter(is_own).collect()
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

    /// Runs a docker command, and says what it has done.
    fn step(&self, job: &mut Job<'_>, words: &[String], done: &str) -> Result<bool, Stop> {
        let is_done = job.send_quietly(self.host, words)?;
        if is_done {
            job.print_error(&format!(" {done}\n"));
        }
        Ok(is_done)
    }

    fn has_network(&self, job: &Job<'_>, name: &str) -> bool {
        job.cluster()
            .simulation()
            .engine(self.host)
            .is_ok_and(|engine| engine.network(name).is_ok_and(|network| network.name == name))
    }

    fn up(
        &self,
        job: &mut Job<'_>,
        services: &Map<String, Value>,
        flags: &Arguments<'_>,
    ) -> Result<bool, Stop> {
        if super::joining::is_member(job.cluster(), self.host) {
            job.note("shell-compose-one-host", &[("host", &job.name_of(self.host))]);
        }
        if !flags.has("d detach") {
            job.note("shell-compose-detached", &[]);
        }
        let keys = self.in_order(services).into_iter().flat_map(|(_, service)| self.networks(service));
        let mut external = keys
            .filter(|key| is_external(&self.file["networks"][*key]))
            .map(|key| self.name_of("networks", key));
        // A worker learns of an overlay network only when a container joins it.
        let is_of_swarm = |name: &str| {
            super::joining::is_member(job.cluster(), self.host)
                && job.view().store().is_some_and(|store| store.networks().any(|one| one.name() == name))
        };
        if let Some(name) = external.find(|name| !self.has_network(job, name) && !is_of_swarm(name)) {
            return Ok(job.fail(&format!("network {name} declared as external, but could not be found")) == 0);
        }
        let mut stopped = Vec::new();
        for (name, service) in self.in_order(services) {
            self.left_out(service).iter().for_each(|key| job.note("shell-compose-key", &[("name", key)]));
            let given = flags
                .values("scale")
                .filter_map(|text| text.strip_prefix(name.as_str())?.strip_prefix('='))
                .last()
                .map(str::to_owned);
            let count =
                given.or(entries(&service["scale"]).pop()).or(entries(&service["deploy"]["replicas"]).pop());
            let count = count.unwrap_or("1".to_owned());
            let Ok(count) = count.parse() else {
                job.mistake(
                    &format!("service {name}: invalid number of containers: {count}"),
                    "shell-compose-count",
                    &[],
                );
                return Ok(false);
            };
            let renews = flags.has("force-recreate") && services.contains_key(name);
            if !self.prepare(job, name, service, flags.has("build"))? {
                return Ok(false);
            }
            let Some(containers) = self.scale(job, name, service, count, renews)? else { return Ok(false) };
            stopped.push((name.as_str(), service, containers));
        }
        self.start(job, &stopped)
    }

    /// Starts the containers of services, unless they depend on one that has failed.
    fn start(&self, job: &mut Job<'_>, services: &[(&str, &Value, Vec<String>)]) -> Result<bool, Stop> {
        let mut failed = BTreeSet::new();
        for (name, service, containers) in services {
            let mut is_done = names(&service["depends_on"]).iter().all(|other| !failed.contains(other));
            for container in containers {
                if is_done
                    && !self.step(
                        job,
                        &owned(&["start", container]),
                        &format!("Container {container} Started"),
                    )?
                {
                    is_done = false;
                    let is_scaled = self
                        .containers(job)
                        .iter()
                        .any(|one| one.runs() && one.container.labels[SERVICE_LABEL] == *name);
                    if is_scaled && entries(&service["ports"]).iter().any(|port| !port.contains('-')) {
                        job.note("shell-compose-port", &[]);
                    }
                }
            }
            failed.extend((!is_done).then_some(*name));
        }
        Ok(failed.is_empty())
    }

    /// Builds the image of a service and creates its networks and volumes, as far as they are missing.
    fn prepare(&self, job: &mut Job<'_>, name: &str, service: &Value, builds: bool) -> Result<bool, Stop> {
        let (image, mut is_done) = (self.image(name, service), true);
        if !service["build"].is_null() && (builds || job.host_view(self.host).image(&image).is_none()) {
            is_done &=
                self.step(job, &owned(&["build", "--tag", &image, "."]), &format!("Image {image} Built"))?;
        }
        for key in self.networks(service) {
            let (network, settings) = (self.name_of("networks", key), &self.file["networks"][key]);
            if !is_external(settings) && !self.has_network(job, &network) {
                let driver = settings["driver"].as_str().unwrap_or("bridge");
                let [attachable, internal] =
                    ["attachable", "internal"].map(|key| format!("--{key}={}", is_set(&settings[key])));
                let mut words =
                    owned(&["network", "create", &attachable, &internal, "--driver", driver, &network]);
                words.extend(self.labels("network", key));
                for pool in settings["ipam"]["config"].as_array().into_iter().flatten() {
                    words.extend(
                        ["subnet", "gateway"]
                            .iter()
                            .filter_map(|key| Some(format!("--{key}={}", pool[key].as_str()?))),
                    );
                }
                is_done &= self.step(job, &words, &format!("Network {network} Created"))?;
            }
        }
        for key in file::named_volumes(service) {
            let volume = self.name_of("volumes", &key);
            if !self.has_volume(job, &volume) {
                let words =
                    [&owned(&["volume", "create", &volume])[..], &self.labels("volume", &key)].concat();
                is_done &= self.step(job, &words, &format!("Volume {volume} Created"))?;
            }
        }
        Ok(is_done)
    }

    /// The flags of `docker run` for a service, its image and its command.
    fn run_words(&self, name: &str, service: &Value) -> Vec<String> {
        let mut words = Vec::new();
        for (key, flag) in FLAGS {
            for entry in entries(&service[key]) {
                let volume =
                    entry.split_once(':').filter(|(source, _)| key == "volumes" && !file::is_path(source));
                words.extend([
                    flag.to_owned(),
                    volume.map_or(entry.clone(), |(source, rest)| {
                        format!("{}:{rest}", self.name_of("volumes", source))
                    }),
                ]);
            }
        }
        for key in self.networks(service) {
            let settings = &service["networks"][key];
            let aliases =
                [name].into_iter().chain(names(&settings["aliases"])).map(|alias| format!(",alias={alias}"));
            let fields: String = aliases
                .chain(settings["ipv4_address"].as_str().map(|address| format!(",ip={address}")))
                .collect();
            words.push(format!("--network=name={}{fields}", self.name_of("networks", key)));
        }
        words.extend(service["network_mode"].as_str().map(|mode| format!("--network={mode}")));
        words.extend(
            ["init", "read_only"]
                .iter()
                .filter(|key| is_set(&service[key]))
                .map(|key| format!("--{}", key.replace('_', "-"))),
        );
        words.extend((is_set(&service["tty"]) || is_set(&service["stdin_open"])).then(|| "-it".to_owned()));
        let split = |text: &str| shell::internal::split(text).unwrap_or_else(|_| owned(&["sh", "-c", text]));
        let [entrypoint, command] = ["entrypoint", "command"]
            .map(|key| service[key].as_str().map_or_else(|| entries(&service[key]), split));
        words.extend(entrypoint.first().map(|program| format!("--entrypoint={program}")));
        words.push(self.image(name, service));
        words.extend(entrypoint.into_iter().skip(1).chain(command));
        words
    }

    /// Gives a service so many containers that are up to date. Returns those that do not run, or `None` after an error.
    fn scale(
        &self,
        job: &mut Job<'_>,
        name: &str,
        service: &Value,
        count: usize,
        renews: bool,
    ) -> Result<Option<Vec<String>>, Stop> {
        let (words, fixed) = (self.run_words(name, service), service["container_name"].as_str());
        if fixed.is_some() && count > 1 {
            job.fail(&format!("The \"{name}\" service is using a custom container name. Docker requires each container to have a unique name. Remove the custom name to scale the service"));
            return Ok(None);
        }
        let image = job
            .host_view(self.host)
            .image(&self.image(name, service))
            .filter(|_| !service["build"].is_null());
        let mut digest = Digest::new();
        words.iter().chain(image.as_ref().map(|image| &image.id)).for_each(|word| digest.text(word));
        let config = &*format!("{:016x}", digest.finish());
        let name_of =
            |number: usize| fixed.map_or_else(|| format!("{}-{name}-{number}", self.name), str::to_owned);
        let mut existing = self.containers(job);
        existing.retain(|one| one.container.labels[SERVICE_LABEL] == name);
        for details in &existing {
            let one = &details.container;
            let is_wanted = (1..=count.min(existing.len())).any(|number| name_of(number) == one.name);
            if renews || !is_wanted || one.labels.get(CONFIG_LABEL).is_none_or(|known| known != config) {
                if is_wanted && has_anonymous_volume(details) {
                    job.note("shell-compose-anonymous", &[("name", &one.name)]);
                }
                self.step(
                    job,
                    &owned(&["rm", "--force", &one.name]),
                    &format!("Container {} Removed", one.name),
                )?;
            }
        }
        let mut stopped = Vec::new();
        for container in (1..=count).map(name_of) {
            let labels = [(PROJECT_LABEL, self.name.as_str()), (SERVICE_LABEL, name), (CONFIG_LABEL, config)]
                .map(|(label, value)| format!("--label={label}={value}"));
            match job.host_view(self.host).container(&container).filter(|one| {
                one.container.labels.get(PROJECT_LABEL) == Some(&self.name)
                    && one.container.labels.get(SERVICE_LABEL).is_some_and(|own| own == name)
            }) {
                Some(one) if one.runs() => {
                    job.print_error(&format!(" Container {container} Running\n"));
                    continue;
                }
                Some(_) => {}
                None => {
                    let command = [&owned(&["create", "--name", &container])[..], &labels, &words].concat();
                    if !job.send_quietly(self.host, &command)? {
                        return Ok(None);
                    }
                }
            }
            stopped.push(container);
        }
        Ok(Some(stopped))
    }

    /// Removes its networks, and its volumes if the user says so.
    fn remove_the_rest(&self, job: &mut Job<'_>, with_volumes: bool) -> Result<bool, Stop> {
        let own = |kind: &'static str| {
            let keys = self.file[kind]
                .as_object()
                .into_iter()
                .flat_map(Map::keys)
                .map(String::as_str)
                .chain((kind == "networks").then_some("default"));
            keys.filter(move |key| !is_external(&self.file[kind][*key]))
                .map(move |key| self.name_of(kind, key))
        };
        let mut is_done = true;
        for name in own("volumes").filter(|_| with_volumes) {
            is_done &= self.step(
                job,
                &owned(&["volume", "rm", "--force", &name]),
                &format!("Volume {name} Removed"),
            )?;
        }
        for name in own("networks").collect::<BTreeSet<_>>() {
            let mut containers =
                job.host_view(self.host).containers().into_iter().filter(ContainerDetails::runs);
            if containers.any(|one| one.endpoints.iter().any(|endpoint| endpoint.network == name)) {
                job.print_error(&format!(" Network {name} Resource is still in use\n"));
                continue;
            }
            is_done &= !self.has_network(job, &name)
                || self.step(job, &owned(&["network", "rm", &name]), &format!("Network {name} Removed"))?;
        }
        Ok(is_done)
    }
}
