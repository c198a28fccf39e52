//! A generated case as a scenario file.
use std::collections::BTreeSet;
use std::fmt;

use scenarios::cluster::{AddedEntry, GENERATED};
use storms::around::{PlannedStep, Target, host_fault};

use super::case::{Action, ClusterCase, DELAYS, FIRST_STEP, Host, Service};
use super::{CommandKind, FaultKind, ServiceOption};
use crate::{Availability, SimTime, secs};

/// The tags of new images, each with what its entry under `images` has.
pub(super) const VERSIONS: [(&str, &str); 3] =
    [("2", ""), ("failing", "exit: { code: 1, after: 2s }"), ("missing", "missing: true")];

/// The flags that an option can stand for. Its amount counts them from 1.
pub(super) fn flags(option: ServiceOption) -> &'static [&'static str] {
    match option {
        ServiceOption::ReserveMemory => {
            &["--reserve-memory 1g", "--reserve-memory 2g", "--reserve-memory 3g"]
        }
        ServiceOption::MaxPerNode => &["--replicas-max-per-node 1", "--replicas-max-per-node 2"],
        ServiceOption::StartFirst => &["--update-order start-first"],
        ServiceOption::SpreadOverZones => &["--placement-pref spread=node.labels.zone"],
        ServiceOption::ReserveCpu => &["--reserve-cpu 1", "--reserve-cpu 2", "--reserve-cpu 3"],
        ServiceOption::ReserveGpu => &["--generic-resource gpu=1"],
        ServiceOption::Constraint => &[
            "--constraint node.role==worker",
            "--constraint node.labels.disk==ssd",
            "--constraint node.labels.zone!=az1",
            "--constraint node.hostname!=manager-1",
            "--constraint node.role==worker --constraint node.labels.disk==ssd",
        ],
        // Its image says so.
        ServiceOption::Platform => &[""],
        ServiceOption::Plugin => &["--log-driver loki"],
        ServiceOption::Global => &["--mode global"],
        ServiceOption::Job => &["--mode replicated-job"],
        ServiceOption::GlobalJob => &["--mode global-job"],
        ServiceOption::IngressPort => &["--publish PORT:80"],
        ServiceOption::HostPort => {
            &["--publish mode=host,published=80,target=80", "--publish mode=host,published=81,target=80"]
        }
        ServiceOption::HealthCheck => {
            &["--health-cmd check --health-interval 5s", "--health-cmd check --health-interval 10s"]
        }
        ServiceOption::UpdateParallelism => {
            &["--update-parallelism 2", "--update-parallelism 3", "--update-parallelism 0"]
        }
        ServiceOption::UpdateDelay => &["--update-delay 5s", "--update-delay 10s"],
        ServiceOption::FailureAction => {
            &["--update-failure-action rollback", "--update-failure-action continue"]
        }
        ServiceOption::RestartPolicy => &[
            "--restart-delay 1s",
            "--restart-max-attempts 2",
            "--restart-condition on-failure",
            "--restart-condition none",
        ],
    }
}

fn service_name(index: usize) -> String {
    format!("app-{}", index + 1)
}

/// The name of the image of a service, and what its entry under `images` has.
fn image(service: &Service) -> (&'static str, &'static str) {
    if service.is_job() {
        ("job", "exit: { code: 0, after: 10s }")
    } else if service.has_any(&[ServiceOption::Platform]) {
        ("amd64-app", "platforms: [linux/amd64]")
    } else {
        ("app", "")
    }
}

impl ClusterCase {
    fn host_name(&self, index: usize) -> String {
        match index.checked_sub(self.manager_count()) {
            None => format!("manager-{}", index + 1),
            Some(worker) => format!("worker-{}", worker + 1),
        }
    }

    fn write_hosts(&self, key: &str, are_managers: bool, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let hosts = self.hosts.iter().enumerate().filter(|(_, host)| host.is_manager == are_managers);
        for (position, (index, host)) in hosts.enumerate() {
            if position == 0 {
                writeln!(f, "  {key}:")?;
            }
            let Host { zone, memory_gib, cpus, gpus, is_arm, has_ssd, has_plugin, availability, .. } = *host;
            let name = self.host_name(index);
            let disk = if has_ssd { ", disk: ssd" } else { "" };
            let keys = [
                (memory_gib != Host::PLAIN.memory_gib).then(|| format!(", memory: {memory_gib}g")),
                (cpus != Host::PLAIN.cpus).then(|| format!(", cpus: {cpus}")),
                (gpus > 0).then(|| format!(", generic: {{ gpu: {gpus} }}")),
                is_arm.then(|| ", platform: linux/arm64".to_owned()),
                has_plugin.then(|| ", plugins: { log: [loki] }".to_owned()),
                (availability != Availability::Active)
                    .then(|| format!(", availability: {}", availability.name().to_lowercase())),
            ];
            let keys: String = keys.into_iter().flatten().collect();
            writeln!(
                f,
                "    - {{ name: {name}, zone: az{zone}, labels: {{ zone: az{zone}{disk} }}{keys} }}"
            )?;
        }
        Ok(())
    }

    fn write_images(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut images: BTreeSet<_> =
            self.services.iter().map(image).map(|(name, keys)| (name.to_owned(), keys)).collect();
        for step in &self.steps {
            if let Action::ServiceCommand { kind: CommandKind::NewImage, service, amount } = step.action {
                let (tag, keys) = VERSIONS[amount as usize];
                images.insert((format!("\"{}:{tag}\"", image(&self.services[service]).0), keys));
            }
        }
        for (position, (name, keys)) in images.into_iter().filter(|(_, keys)| !keys.is_empty()).enumerate() {
            writeln!(f, "{}  {name}: {{ {keys} }}", if position == 0 { "images:\n" } else { "" })?;
        }
        Ok(())
    }

    fn task_name(&self, service: usize, slot: u32) -> String {
        let host = || self.host_name((slot as usize - 1) % self.hosts.len());
        let replica = if self.services[service].is_global() { host() } else { slot.to_string() };
        format!("{}.{replica}", service_name(service))
    }

    fn node_command(&self, kind: CommandKind, host: usize) -> String {
        let command = if kind == CommandKind::RemoveNode {
            "rm --force"
        } else if kind == CommandKind::Relabel {
            if self.hosts[host].has_ssd { "update --label-rm disk" } else { "update --label-add disk=ssd" }
        } else if kind == CommandKind::Pause {
            "update --availability pause"
        } else {
            "update --availability drain"
        };
        format!("node {command} {}", self.host_name(host))
    }

    fn service_command(&self, kind: CommandKind, service: usize, amount: u32) -> String {
        let name = service_name(service);
        if kind == CommandKind::Scale {
            format!("service scale -d {name}={amount}")
        } else if kind == CommandKind::NewImage {
            let (image, tag) = (image(&self.services[service]).0, VERSIONS[amount as usize].0);
            format!("service update -d --image {image}:{tag} {name}")
        } else if kind == CommandKind::Rollback {
            format!("service rollback -d {name}")
        } else if kind == CommandKind::RemoveService {
            format!("service rm {name}")
        } else {
            format!("service update -d --force {name}")
        }
    }

    /// The entry of an action, and after how many seconds it ends, with the entry that this takes.
    fn entry(&self, action: Action) -> (String, Option<(u32, Option<String>)>) {
        let fault = |kind, target: &str, options: &str, lasts_secs: Option<u32>| {
            let (key, names) = host_fault(kind, target);
            let names =
                if let [only] = names[..] { only.to_owned() } else { format!("[{}]", names.join(", ")) };
            let lasts = lasts_secs.map_or(String::new(), |lasts| format!(", for: {lasts}s"));
            (format!("fault: {{ {key}: {names}{options}{lasts} }}"), lasts_secs.map(|lasts| (lasts, None)))
        };
        match action {
            Action::HostFault { kind, host, lasts_secs } => {
                fault(kind, &self.host_name(host), "", lasts_secs)
            }
            Action::ZoneOutage { zone, lasts_secs } => {
                fault(FaultKind::ZoneOutage, &format!("az{zone}"), "", lasts_secs)
            }
            Action::SlowLink { host, delay, lasts_secs } => {
                let delay = format!(", by: {}", DELAYS[delay as usize]);
                fault(FaultKind::SlowLink, &self.host_name(host), &delay, lasts_secs)
            }
            Action::KillTask { service, slot } => {
                fault(FaultKind::KillTask, &self.task_name(service, slot), "", None)
            }
            Action::NodeCommand { kind, host, lasts_secs } => {
                let repair = format!("docker: node update --availability active {}", self.host_name(host));
                (
                    format!("docker: {}", self.node_command(kind, host)),
                    lasts_secs.map(|lasts| (lasts, Some(repair))),
                )
            }
            Action::ServiceCommand { kind, service, amount } => {
                (format!("docker: {}", self.service_command(kind, service, amount)), None)
            }
        }
    }

    /// Its steps as the facts of its run will show them.
    pub(super) fn planned_steps(&self) -> Vec<PlannedStep> {
        let on_host = |host| Target::Hosts(vec![self.host_name(host)]);
        let mut planned = Vec::new();
        for (at, action) in self.timed_actions() {
            let (target, text) = match action {
                Action::HostFault { host, .. } | Action::SlowLink { host, .. } => {
                    (on_host(host), String::new())
                }
                Action::ZoneOutage { zone, .. } => {
                    let members = (0..self.hosts.len()).filter(|host| self.hosts[*host].zone == zone);
                    (Target::Hosts(members.map(|host| self.host_name(host)).collect()), String::new())
                }
                Action::KillTask { service, slot } => {
                    (Target::Service(service_name(service)), self.task_name(service, slot))
                }
                Action::NodeCommand { kind, host, .. } => (on_host(host), self.node_command(kind, host)),
                Action::ServiceCommand { kind, service, amount } => {
                    (Target::Service(service_name(service)), self.service_command(kind, service, amount))
                }
            };
            planned.push(PlannedStep { at, kind: action.kind(), target, text });
        }
        planned
    }

    /// The entries of an action that begins at a time.
    fn entries(&self, at: SimTime, action: Action) -> impl Iterator<Item = (SimTime, String)> {
        let (entry, ending) = self.entry(action);
        let repair = ending.and_then(|(lasts, repair)| Some((at + secs(lasts.into()), repair?)));
        [(at, entry)].into_iter().chain(repair)
    }

    /// The same entries for a run in progress.
    pub(super) fn added_entries(&self, at: SimTime, action: Action) -> Vec<(SimTime, AddedEntry)> {
        let parsed =
            |(at, entry): (_, String)| (at, AddedEntry::parse(&entry).expect("it is a fault or a command"));
        self.entries(at, action).map(parsed).collect()
    }

    /// The end of its run, after the last repair and the time to settle.
    pub(super) fn end(&self) -> SimTime {
        let lasts = |action| secs(self.entry(action).1.map_or(0, |(lasts, _)| lasts.into()));
        let repaired = self.timed_actions().map(|(at, action)| at + lasts(action));
        repaired.fold(FIRST_STEP, SimTime::max) + self.settle_time
    }
}

impl fmt::Display for ClusterCase {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "name: {GENERATED}\nseed: {}\ncluster:", self.seed)?;
        self.write_hosts("managers", true, f)?;
        self.write_hosts("workers", false, f)?;
        self.write_images(f)?;
        writeln!(f, "timeline:\n  - at: 0s\n    docker:")?;
        for (index, service) in self.services.iter().enumerate() {
            let replicas =
                if service.is_global() { String::new() } else { format!("--replicas {}", service.replicas) };
            let options = service.options.iter().map(|(option, amount)| flags(*option)[*amount as usize - 1]);
            let words: Vec<&str> =
                [replicas.as_str()].into_iter().chain(options).filter(|flag| !flag.is_empty()).collect();
            let words = words.join(" ").replace("PORT", &(8001 + index).to_string());
            writeln!(
                f,
                "      - service create -d --name {} {words} {}",
                service_name(index),
                image(service).0
            )?;
        }
        let mut entries: Vec<_> =
            self.timed_actions().flat_map(|(at, action)| self.entries(at, action)).collect();
        entries.sort_by_key(|(at, _)| *at);
        for (at, entry) in entries {
            writeln!(f, "  - {{ at: {at}, {entry} }}")?;
        }
        writeln!(f, "until: {}", self.end())
    }
}

/// The scenario file, on lines of its own: this is what proptest prints as the minimal failing input.
impl fmt::Debug for ClusterCase {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "\n{self}")
    }
}
