//! Tells the engine which hosts lack the source of a bind mount. Only the shell knows their files.

use serde_json::json;
use sim_core::kernel::SortedSet;
use sim_core::model::command::{ServiceCommand, SpecChange};
use sim_core::model::spec::{Mount, MountKind};
use sim_core::model::standalone::LocalCommand;
use sim_core::model::template::is_template;
use sim_core::model::{DockerCommand, HostId};

use super::super::job::{Job, Stop};
use super::docker::local;
use super::places::below;
use sim_core::model::host_paths::is_of_system;

/// What the shell knows about the bind mounts of services.
#[derive(Clone, Debug, Default)]
pub(in crate::lab) struct BindMounts {
    /// The sources that not every host has from the start.
    sources: SortedSet<String>,
    /// The hosts that lack one, as the engine was last told.
    reported: SortedSet<(HostId, String)>,
}

/// The sources of the bind mounts in a list. One with a template differs from task to task, and is assumed to exist.
fn sources_of(mounts: &[Mount]) -> impl Iterator<Item = &String> {
    let bound = mounts.iter().filter(|mount| mount.kind == MountKind::Bind).map(|mount| &mount.source);
    bound.filter(|source| source.starts_with('/') && !is_template(source))
}

/// The sources that a command gives to services.
fn sources_in(command: &DockerCommand) -> SortedSet<&String> {
    let created = sim_core::model::command::created::created_services(command).iter();
    let mut sources: SortedSet<&String> =
        created.flat_map(|create| sources_of(&create.spec.task.container.mounts)).collect();
    if let DockerCommand::Service(ServiceCommand::Update { changes, .. }) = command {
        for change in changes {
            if let SpecChange::Mounts { add, .. } = change {
                sources.extend(sources_of(add));
            }
        }
    }
    sources
}

impl Job<'_> {
    /// Looks at the bind mounts of a command that is about to be sent to a host.
    pub(super) fn prepare_bind_mounts(&mut self, host: HostId, parsed: &DockerCommand) -> Result<(), Stop> {
        if !self.hosts_have_own_files() {
            return Ok(());
        }
        // For a container outside services, the engine creates a folder that is missing.
        if let Some(LocalCommand::Run { spec, .. } | LocalCommand::Create(spec)) = local(parsed) {
            for source in sources_of(&spec.task.container.mounts) {
                if self.can_be_missing(source) && self.hosts_without(source).contains(&host) {
                    self.shell.folders.extend(self.places_on(host, &self.path_on_host(source)).pop());
                }
            }
        }
        let sources = sources_in(parsed);
        for source in &sources {
            if !self.can_be_missing(source) {
                continue;
            }
            self.shell.bind_mounts.sources.insert((*source).clone());
            let hosts: Vec<String> =
                self.hosts_without(source).into_iter().map(|host| self.name_of(host)).collect();
            if !hosts.is_empty() {
                self.note("shell-bind-missing", &[("name", source), ("names", &hosts.join(", "))]);
            }
        }
        if sources.is_empty() { Ok(()) } else { self.report_missing_paths() }
    }

    /// The missing source of a `--mount` of `docker run`. The engine creates only those of `--volume`.
    pub(super) fn missing_source_of_container(
        &self,
        host: HostId,
        parsed: &DockerCommand,
        words: &[String],
    ) -> Option<String> {
        let (LocalCommand::Run { spec, .. } | LocalCommand::Create(spec)) = local(parsed)? else {
            return None;
        };
        let is_of_mount_flag =
            |source: &str| words.iter().any(|word| word.contains("type=bind") && word.contains(source));
        let is_missing = |source: &&String| {
            is_of_mount_flag(source)
                && self.can_be_missing(source)
                && self.hosts_without(source).contains(&host)
        };
        sources_of(&spec.task.container.mounts)
            .filter(|_| self.hosts_have_own_files())
            .find(is_missing)
            .cloned()
    }

    fn can_be_missing(&self, source: &str) -> bool {
        !self.is_mounted_everywhere(source) && !self.is_given(&self.path_on_host(source))
    }

    /// The hosts on which a path does not exist. One of the system is assumed to exist everywhere, unless it had to be made
    /// somewhere. So is any other path of which nothing is known, unless the hosts are fresh.
    fn hosts_without(&self, source: &str) -> Vec<HostId> {
        let (path, hosts) = (self.path_on_host(source), self.hosts());
        let is_listed = |host: HostId| {
            self.view().setup().hosts[host].folders.iter().any(|folder| below(folder, source).is_some())
        };
        let lacks =
            |host: &HostId| self.made_at(&self.places_on(*host, &path)).is_empty() && !is_listed(*host);
        let lacking: Vec<HostId> = hosts.iter().copied().filter(lacks).collect();
        let was_made = |host: &HostId| {
            self.places_on(*host, &path).iter().any(|place| self.shell.folders.contains(place))
        };
        let is_in_home = self.client.folder != "/" && below(&path, &self.client.folder).is_some();
        let is_assumed_of_system = is_of_system(&path) && !is_in_home && !hosts.iter().any(was_made);

        // A path that was reported has been on some host, even if it has been removed since.
        let was_reported = self.shell.bind_mounts.reported.iter().any(|(_, reported)| reported == source);
        let is_unmentioned = !self.hosts_are_fresh() && lacking.len() == hosts.len() && !was_reported;
        if is_assumed_of_system || is_unmentioned { Vec::new() } else { lacking }
    }

    /// Tells the engine if files or folders have changed the hosts that lack a source. That waits until some engine runs.
    pub(in crate::lab) fn report_missing_paths(&mut self) -> Result<(), Stop> {
        let mut missing = SortedSet::new();
        for source in &self.shell.bind_mounts.sources {
            missing.extend(self.hosts_without(source).into_iter().map(|host| (host, source.clone())));
        }
        if missing == self.shell.bind_mounts.reported {
            return Ok(());
        }
        let runs = |host: &HostId| self.answers(*host) && self.cluster().simulation().engine(*host).is_ok();
        let Some(host) = self.hosts().into_iter().find(runs) else { return Ok(()) };
        let body = json!(missing.iter().map(|(host, path)| (host.0, path)).collect::<Vec<_>>());
        self.shell.bind_mounts.reported = missing;
        self.report(host, &["host", "missing-paths"], Some(body.to_string()))
    }
}
