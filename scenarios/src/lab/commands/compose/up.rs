//! `docker compose up`: creates images, networks, volumes and containers, and starts the containers.

use serde_json::{Map, Value};
use sim_core::kernel::{Digest, SortedSet};

use super::super::joining::is_member;
use super::file::{self, entries, is_set, names};
use super::{
    Arguments, CONFIG_LABEL, FLAGS, Job, PROJECT_LABEL, Project, SERVICE_LABEL, Stop, has_anonymous_volume,
    is_external, owned,
};

impl Project {
    /// Creates what these services and their dependencies lack, and then starts their containers. False after an error.
    pub(super) fn up(
        &self,
        job: &mut Job<'_>,
        services: &Map<String, Value>,
        flags: &Arguments<'_>,
    ) -> Result<bool, Stop> {
        if is_member(job.cluster(), self.host) {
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
            is_member(job.cluster(), self.host)
                && job
                    .view()
                    .store()
                    .is_some_and(|store| store.networks().any(|network| network.name() == name))
        };
        if let Some(name) = external.find(|name| !self.has_network(job, name) && !is_of_swarm(name)) {
            job.fail(&format!("network {name} declared as external, but could not be found"));
            return Ok(false);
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
            let recreates = flags.has("force-recreate") && services.contains_key(name);
            if !self.prepare(job, name, service, flags.has("build"))? {
                return Ok(false);
            }
            let Some(containers) = self.scale(job, name, service, count, recreates)? else {
                return Ok(false);
            };
            stopped.push((name.as_str(), service, containers));
        }
        self.start(job, &stopped)
    }

    /// Starts the containers of services, unless they depend on one that has failed.
    fn start(&self, job: &mut Job<'_>, services: &[(&str, &Value, Vec<String>)]) -> Result<bool, Stop> {
        let mut failed = SortedSet::new();
        for (name, service, containers) in services {
            let mut succeeded = names(&service["depends_on"]).iter().all(|other| !failed.contains(other));
            for container in containers {
                if succeeded
                    && !self.run_step(
                        job,
                        &owned(&["start", container]),
                        &format!("Container {container} Started"),
                    )?
                {
                    succeeded = false;
                    let is_scaled = self
                        .containers(job)
                        .iter()
                        .any(|details| details.runs() && details.container.labels[SERVICE_LABEL] == *name);
                    if is_scaled && entries(&service["ports"]).iter().any(|port| !port.contains('-')) {
                        job.note("shell-compose-port", &[]);
                    }
                }
            }
            if !succeeded {
                failed.insert(*name);
            }
        }
        Ok(failed.is_empty())
    }

    /// Builds the image of a service and creates its networks and volumes, as far as they are missing.
    fn prepare(&self, job: &mut Job<'_>, name: &str, service: &Value, builds: bool) -> Result<bool, Stop> {
        let image = self.image(name, service);
        let mut succeeded = true;
        if !service["build"].is_null() && (builds || job.host_view(self.host).image(&image).is_none()) {
            succeeded &= self.run_step(
                job,
                &owned(&["build", "--tag", &image, "."]),
                &format!("Image {image} Built"),
            )?;
        }
        for key in self.networks(service) {
            let network = self.name_of("networks", key);
            let settings = &self.file["networks"][key];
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
                succeeded &= self.run_step(job, &words, &format!("Network {network} Created"))?;
            }
        }
        for key in file::named_volumes(service) {
            let volume = self.name_of("volumes", &key);
            if !self.has_volume(job, &volume) {
                let words =
                    [&owned(&["volume", "create", &volume])[..], &self.labels("volume", &key)].concat();
                succeeded &= self.run_step(job, &words, &format!("Volume {volume} Created"))?;
            }
        }
        Ok(succeeded)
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
        let split = |text: &str| shell::split(text).unwrap_or_else(|_| owned(&["sh", "-c", text]));
        let [entrypoint, command] = ["entrypoint", "command"]
            .map(|key| service[key].as_str().map_or_else(|| entries(&service[key]), split));
        words.extend(entrypoint.first().map(|program| format!("--entrypoint={program}")));
        words.push(self.image(name, service));
        words.extend(entrypoint.into_iter().skip(1).chain(command));
        words
    }

    /// Gives a service `count` up-to-date containers. Returns the names of those that do not run, or `None` after an error.
    fn scale(
        &self,
        job: &mut Job<'_>,
        name: &str,
        service: &Value,
        count: usize,
        recreates: bool,
    ) -> Result<Option<Vec<String>>, Stop> {
        let words = self.run_words(name, service);
        let fixed = service["container_name"].as_str();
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
        existing.retain(|details| details.container.labels[SERVICE_LABEL] == name);
        for details in &existing {
            let container = &details.container;
            let is_wanted = (1..=count.min(existing.len())).any(|number| name_of(number) == container.name);
            if recreates
                || !is_wanted
                || container.labels.get(CONFIG_LABEL).is_none_or(|known| known != config)
            {
                if is_wanted && has_anonymous_volume(details) {
                    job.note("shell-compose-anonymous", &[("name", &container.name)]);
                }
                self.run_step(
                    job,
                    &owned(&["rm", "--force", &container.name]),
                    &format!("Container {} Removed", container.name),
                )?;
            }
        }
        let mut stopped = Vec::new();
        for container in (1..=count).map(name_of) {
            let labels = [(PROJECT_LABEL, self.name.as_str()), (SERVICE_LABEL, name), (CONFIG_LABEL, config)]
                .map(|(label, value)| format!("--label={label}={value}"));
            match job.host_view(self.host).container(&container).filter(|details| {
                details.container.labels.get(PROJECT_LABEL) == Some(&self.name)
                    && details.container.labels.get(SERVICE_LABEL).is_some_and(|label| label == name)
            }) {
                Some(details) if details.runs() => {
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
}
