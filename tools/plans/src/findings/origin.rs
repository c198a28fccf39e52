//! Where the local data of a service comes from, which nodes may have it, and which nodes may get the service.
use from_stack::inputs::data_nodes::{DataNodes, REMOVED_NODE};
use from_stack::specs::{is_about_role, replicas};
use from_stack::trial::{Runs, ServiceOutcome};
use from_stack::words::{belongs, key, plain};
use sim_core::kernel::{SortedMap, SortedSet};
use sim_core::model::{Constraint, ServiceSpec};

use super::deployed::{self, DeployedService};
use super::places::{DataMount, is_same_volume};

/// Hostnames.
pub(super) type Nodes = SortedSet<String>;

/// A service that has written to a place before the deployment.
pub(super) struct Origin<'a> {
    pub(super) spec: &'a ServiceSpec,
    /// Its name in the files. `None` if it is the same service that gets the place.
    pub(super) other_service: Option<String>,
    /// What a dump shows of its tasks.
    pub(super) history: Option<&'a DataNodes>,
    /// The nodes that may have its data: those of its tasks in a dump, or else all that meet its constraints. None if these are
    /// assumed.
    pub(super) nodes: Option<Nodes>,
}

impl Origin<'_> {
    /// True if the old service is scaled to 0. Its owner may have stopped it in order to copy its data.
    pub(super) fn is_stopped(&self) -> bool {
        replicas(self.spec) == Some(0)
    }

    /// True if none of these nodes can have its data.
    pub(super) fn is_apart_from(&self, nodes: &Nodes) -> bool {
        self.nodes
            .as_ref()
            .is_some_and(|data_nodes| data_nodes.is_disjoint(nodes) && !data_nodes.contains(REMOVED_NODE))
    }

    /// True if a dump shows it running on each of its [nodes](Origin::nodes).
    pub(super) fn is_seen_running(&self) -> bool {
        self.history.is_some_and(|history| !history.now.is_empty())
    }
}

impl<'a> DeployedService<'a> {
    /// The services whose data this service finds in `data_mount`: its own old version, or services that give up that
    /// place. Stopped services count only if all are stopped.
    pub(super) fn origins(&self, data_mount: &DataMount<'_>, runs: &'a Runs<'_>) -> Vec<Origin<'a>> {
        let deploy = &self.prepared.deploy;
        let name = &self.after.annotations.name;
        let mounts_place = |spec: &'a ServiceSpec| {
            let is_in_stack = belongs(&spec.annotations.labels, &deploy.stack);
            let is_same = |old: &DataMount<'_>| {
                is_same_volume(old.mount, data_mount.mount)
                    || is_in_stack
                        && (old.place == data_mount.place || old.mount.source == data_mount.mount.source)
            };
            !spec.mode.is_job() && self.data_mounts(spec).iter().any(is_same)
        };
        let keeps_place = |old: &ServiceSpec| {
            let mut specs = deploy.services.iter().map(|create| &create.spec);
            specs.any(|new| {
                new.annotations.name == old.annotations.name && replicas(new) != Some(0) && mounts_place(new)
            })
        };
        let old_spec = self.before.filter(|spec| mounts_place(spec));
        let is_in_use = old_spec.is_some_and(|spec| replicas(spec) != Some(0));
        let others = deployed::earlier_services(self.prepared).map(|create| &create.spec).filter(|old| {
            !is_in_use && old.annotations.name != *name && mounts_place(old) && !keeps_place(old)
        });
        let mut origins: Vec<Origin<'a>> =
            old_spec.into_iter().chain(others).filter_map(|spec| self.origin(spec, runs)).collect();
        if !origins.iter().all(Origin::is_stopped) {
            origins.retain(|origin| !origin.is_stopped());
        }
        origins
    }

    /// Where the old service with `spec` may have left data. `None` if it has never run.
    fn origin(&self, spec: &'a ServiceSpec, runs: &'a Runs<'_>) -> Option<Origin<'a>> {
        let prepared = self.prepared;
        let name = &spec.annotations.name;
        let history = prepared.data_nodes.get(name);
        let first_run = runs.of(name).next();
        let nodes_in_dump = history.and_then(DataNodes::in_use).cloned();
        // Docker forgets the tasks of a service that is scaled to 0.
        let has_run = nodes_in_dump.is_some()
            || replicas(spec) == Some(0)
            || first_run.is_some_and(|run| !run.nodes_before.is_empty());
        let allowed =
            || self.hostnames_if_known(spec, &first_run?.allowed_before).filter(|nodes| !nodes.is_empty());
        has_run.then(|| Origin {
            spec,
            other_service: (*name != self.after.annotations.name)
                .then(|| plain(key(&prepared.deploy.stack, name))),
            history,
            nodes: nodes_in_dump.or_else(allowed),
        })
    }

    /// The nodes that meet its new constraints. None if these are assumed.
    pub(super) fn allowed_nodes(&self) -> Option<Nodes> {
        self.hostnames_if_known(self.after, &self.outcomes[0].allowed)
    }

    /// The ready and active nodes that meet its new constraints. `None` if these are assumed.
    pub(super) fn available_nodes(&self) -> Option<Nodes> {
        self.hostnames_if_known(self.after, &self.outcomes[0].available)
    }

    /// True if the deployment starts a task in place of an old one, or the first one.
    pub(super) fn starts_anew(&self) -> bool {
        let starts = |run: &&ServiceOutcome| run.replaced > 0 || run.new > 0 && run.kept == 0;
        self.outcomes.iter().any(starts)
    }

    /// The hostnames of the simulated `nodes`. `None` unless a dump, the files or the flags say which nodes meet the
    /// constraints of `spec`.
    fn hostnames_if_known(&self, spec: &ServiceSpec, nodes: &SortedSet<String>) -> Option<Nodes> {
        let prepared = self.prepared;
        let is_decided = |constraint: &Constraint| {
            is_about_role(constraint)
                || prepared.basis.cluster.is_some()
                || prepared.stated.decides(constraint)
        };
        (prepared.knows_nodes() && spec.task.constraints().iter().all(is_decided)).then(|| {
            let hostnames: SortedMap<&String, &str> =
                prepared.setup.hosts.values().map(|host| (&host.name, host.hostname())).collect();
            nodes.iter().filter_map(|name| hostnames.get(name)).map(|name| plain(name)).collect()
        })
    }
}
