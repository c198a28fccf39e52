//! Where the local data of a service comes from, which nodes may have it, and which nodes may get the service.
use std::collections::{BTreeMap, BTreeSet};

use sim_core::model::{Constraint, ServiceSpec};

use super::deployed::{self, Deployed};
use super::places::{Kept, is_same_volume};
use crate::inputs::data_nodes::{DataNodes, REMOVED_NODE};
use crate::specs::{is_about_role, replicas};
use crate::trial::{Runs, ServiceOutcome};
use crate::words::{belongs, key, plain};

/// Hostnames.
pub(super) type Nodes = BTreeSet<String>;

/// A service that has written to a place before the deployment.
pub(super) struct Origin<'a> {
    pub(super) spec: &'a ServiceSpec,
    /// Its name in the files, unless it is the service that gets the place.
    pub(super) other: Option<String>,
    /// What a dump shows of its tasks.
    pub(super) history: Option<&'a DataNodes>,
    /// The nodes that may have its data: those of its tasks in a dump, or else all that meet its constraints. None if these are
    /// assumed.
    pub(super) nodes: Option<Nodes>,
}

impl Origin<'_> {
    /// True if it is scaled to 0. Its owner may have stopped it in order to copy its data.
    pub(super) fn is_stopped(&self) -> bool {
        replicas(self.spec) == Some(0)
    }

    /// True if none of these nodes can have its data.
    pub(super) fn is_apart_from(&self, nodes: &Nodes) -> bool {
        self.nodes.as_ref().is_some_and(|own| own.is_disjoint(nodes) && !own.contains(REMOVED_NODE))
    }

    /// True if a dump shows it running on each of its [nodes](Origin::nodes).
    pub(super) fn is_seen_running(&self) -> bool {
        self.history.is_some_and(|own| !own.now.is_empty())
    }
}

impl<'a> Deployed<'a> {
    /// The services whose data it gets with a mount: itself, and those that give the place up. One that is stopped only counts
    /// if all are.
    pub(super) fn origins(&self, kept: &Kept<'_>, runs: &'a Runs<'_>) -> Vec<Origin<'a>> {
        let (deploy, name) = (&self.prepared.deploy, &self.after.annotations.name);
        let has_it = |spec: &'a ServiceSpec| {
            let is_near = belongs(&spec.annotations.labels, &deploy.stack);
            let is_same = |old: &Kept<'_>| {
                is_same_volume(old.mount, kept.mount)
                    || is_near && (old.place == kept.place || old.mount.source == kept.mount.source)
            };
            !spec.mode.is_job() && self.data_mounts(spec).iter().any(is_same)
        };
        let keeps_it = |old: &ServiceSpec| {
            let mut specs = deploy.services.iter().map(|create| &create.spec);
            specs.any(|new| {
                new.annotations.name == old.annotations.name && replicas(new) != Some(0) && has_it(new)
            })
        };
        let own = self.before.filter(|spec| has_it(spec));
        let is_in_use = own.is_some_and(|spec| replicas(spec) != Some(0));
        let others = deployed::earlier_services(self.prepared)
            .map(|create| &create.spec)
            .filter(|old| !is_in_use && old.annotations.name != *name && has_it(old) && !keeps_it(old));
        let mut origins: Vec<Origin<'a>> =
            own.into_iter().chain(others).filter_map(|spec| self.origin(spec, runs)).collect();
        if !origins.iter().all(Origin::is_stopped) {
            origins.retain(|origin| !origin.is_stopped());
        }
        origins
    }

    /// None if the service has never run.
    fn origin(&self, spec: &'a ServiceSpec, runs: &'a Runs<'_>) -> Option<Origin<'a>> {
        let (prepared, name) = (self.prepared, &spec.annotations.name);
        let (history, seen) = (prepared.data_nodes.get(name), runs.of(name).next());
        let shown = history.and_then(DataNodes::in_use).cloned();
        // Docker forgets the tasks of a service that is scaled to 0.
        let has_run = shown.is_some()
            || replicas(spec) == Some(0)
            || seen.is_some_and(|run| !run.nodes_before.is_empty());
        let allowed = || self.known(spec, &seen?.allowed_before).filter(|nodes| !nodes.is_empty());
        has_run.then(|| Origin {
            spec,
            other: (*name != self.after.annotations.name).then(|| plain(key(&prepared.deploy.stack, name))),
            history,
            nodes: shown.or_else(allowed),
        })
    }

    /// The nodes that meet its new constraints. None if these are assumed.
    pub(super) fn allowed_nodes(&self) -> Option<Nodes> {
        self.known(self.after, &self.seen[0].allowed)
    }

    /// Those of them that take tasks.
    pub(super) fn available_nodes(&self) -> Option<Nodes> {
        self.known(self.after, &self.seen[0].available)
    }

    /// True if the deployment starts a task in place of an old one, or the first one.
    pub(super) fn starts_anew(&self) -> bool {
        let starts = |run: &&ServiceOutcome| run.replaced > 0 || run.new > 0 && run.kept == 0;
        self.seen.iter().any(starts)
    }

    /// The hostnames of simulated nodes, if a dump, the files or the flags say which nodes meet the constraints of a spec.
    fn known(&self, spec: &ServiceSpec, nodes: &BTreeSet<String>) -> Option<Nodes> {
        let prepared = self.prepared;
        let is_decided = |own: &Constraint| {
            is_about_role(own) || prepared.basis.cluster.is_some() || prepared.stated.decides(own)
        };
        (prepared.knows_nodes() && spec.task.constraints().iter().all(is_decided)).then(|| {
            let hostnames: BTreeMap<&String, &str> =
                prepared.setup.hosts.values().map(|host| (&host.name, host.hostname())).collect();
            nodes.iter().filter_map(|name| hostnames.get(name)).map(|name| plain(name)).collect()
        })
    }
}
