//! The list of what a run has not tested: it compares the inputs that a file [declares](crate::declared) with what the run has recorded.
//!
//! Each kind of input has a module. The runner adds the expectations that have passed without evidence.
mod commands;
pub(crate) mod controllers;
mod faults;
pub(crate) mod images;
mod maintenance;
mod placement;
pub(crate) mod traffic;

use std::ops::RangeInclusive;
use std::sync::Arc;

use reports::analysis::untested::Untested;
use reports::locale::Locale;
use sim_core::kernel::{SimTime, SortedMap, SortedSet};
use sim_core::metrics::ObjectIndex;
use sim_core::model::setup::{ClientCommand, Stimulus};
use sim_core::model::{
    CommandId, Fact, FactId, FactRecord, HostId, InfrastructureEvent, ManagerEvent, NoEffect, NodeId,
    ServiceId, ServiceSpec, UpdateState,
};
use sim_core::{Simulation, View};

use self::placement::Rules;
use crate::declared::{Declared, Gap};
use crate::scenario::Scenario;

/// Observes what becomes of the inputs of a run, without keeping its facts.
#[derive(Clone, Default)]
pub(crate) struct Usage {
    /// For each fault, the targets that it has left as they were.
    unaffected: SortedMap<FactId, Vec<NoEffect>>,
    /// For each `free_disk`, the number of its disks that were not full.
    free_disks: SortedMap<FactId, usize>,
    last_manager_start: SortedMap<HostId, FactId>,
    /// The commands that were answered, each with the times from its start to its answer.
    answered: Vec<(CommandId, RangeInclusive<SimTime>)>,
    /// The latest spec of each service, by its name.
    specs: SortedMap<String, Arc<ServiceSpec>>,
    /// When each service got another spec, or lost the status of an unfinished update.
    service_changes: SortedSet<(String, SimTime)>,
    /// The image of each service in the store, with the hosts that run it from the start.
    stored_images: SortedMap<String, SortedSet<HostId>>,
    rules: Rules,
    has_read_store: bool,
    changed_services: Vec<ServiceId>,
    /// Those of `changed_services` whose unfinished update has lost its status.
    cleared_updates: SortedSet<ServiceId>,
    changed_nodes: Vec<NodeId>,
}

/// A run that is over.
struct Finished<'a> {
    scenario: &'a Scenario,
    declared: &'a Declared,
    usage: &'a Usage,
    simulation: &'a Simulation,
    objects: &'a ObjectIndex,
    locale: Locale,
}

impl Usage {
    #[expect(clippy::wildcard_enum_match_arm, reason = "other facts say nothing about inputs")]
    pub(crate) fn fact(&mut self, record: &FactRecord) {
        match &record.fact {
            Fact::WithoutEffect(reason) => {
                self.unaffected.entry(record.cause).or_default().push(reason.clone())
            }
            Fact::Infrastructure(InfrastructureEvent::DiskNotFull { .. }) => {
                *self.free_disks.entry(record.cause).or_default() += 1;
            }
            Fact::Manager { host, event: ManagerEvent::Started } => {
                self.last_manager_start.insert(*host, record.id);
            }
            Fact::Answer { command, took, .. } => {
                let began = SimTime::ZERO + record.time.since(SimTime::ZERO).saturating_sub(*took);
                self.answered.push((*command, began..=record.time));
            }
            Fact::ServiceCreated { service } | Fact::ServiceUpdated { service } => {
                self.changed_services.push(*service)
            }
            // That resumes a paused update, and keeps one in progress from completing or rolling back.
            Fact::ServiceUpdateStatus { service, from: Some(from), to: None, .. }
                if !matches!(from, UpdateState::Completed | UpdateState::RollbackCompleted) =>
            {
                self.changed_services.push(*service);
                self.cleared_updates.insert(*service);
            }
            Fact::NodeUpdated { node } | Fact::NodeStatus { node, .. } | Fact::NodeRole { node, .. } => {
                self.changed_nodes.push(*node)
            }
            _ => {}
        }
    }

    /// Reads the services and nodes that have changed at this instant.
    pub(crate) fn instant_over(&mut self, time: SimTime, view: View<'_>) {
        if self.has_read_store && self.changed_services.is_empty() && self.changed_nodes.is_empty() {
            return;
        }
        let Some(store) = view.store() else { return };
        if !std::mem::replace(&mut self.has_read_store, true) {
            self.changed_services.extend(store.services().map(|service| service.id));
            for task in store.tasks() {
                let host = task.node.and_then(|node| store.node(node)).map(|node| node.host);
                self.stored_images.entry(task.spec.container.image.clone()).or_default().extend(host);
            }
        }
        for service in self.changed_services.drain(..).filter_map(|id| store.service(id)) {
            self.stored_images.entry(service.spec.task.container.image.clone()).or_default();
            let name = &service.spec.annotations.name;
            let earlier = self.specs.insert(name.clone(), Arc::clone(&service.spec));
            let is_cleared = self.cleared_updates.remove(&service.id);
            // Any update of a job runs it again.
            if is_cleared || earlier.as_ref() != Some(&service.spec) || service.spec.mode.is_job() {
                self.service_changes.insert((name.clone(), time));
            }
            self.rules.add(&service.spec, store, view.seed());
        }
        for node in self.changed_nodes.drain(..).filter_map(|id| store.node(id)) {
            self.rules.node_changed(node, view.seed());
        }
    }

    /// The list of a finished run. `gaps` are those of its expectations.
    pub(crate) fn list(
        &self,
        mut gaps: Vec<Gap>,
        scenario: &Scenario,
        simulation: &Simulation,
        objects: &ObjectIndex,
        locale: Locale,
    ) -> Vec<Untested> {
        let declared = &*scenario.declared;
        let run = Finished { scenario, declared, usage: self, simulation, objects, locale };
        gaps.extend_from_slice(&declared.gaps);
        for find in
            [images::gaps, faults::gaps, commands::gaps, maintenance::gaps, placement::gaps, traffic::gaps]
        {
            gaps.extend(find(&run));
        }
        declared.worded(gaps, locale)
    }
}

impl Finished<'_> {
    /// The references that services and hosts have used, in order.
    fn used_images(&self) -> Vec<&str> {
        let of_hosts = self.simulation.image_usage().images.iter().filter(|(_, hosts)| !hosts.is_empty());
        let all = of_hosts.map(|(image, _)| image).chain(self.usage.stored_images.keys());
        all.map(String::as_str).collect::<SortedSet<_>>().into_iter().collect()
    }

    /// The commands that were due, including those of scripts, each with the time of its entry.
    fn commands(&self) -> Vec<(SimTime, &ClientCommand)> {
        // Scripts are played again for each seed.
        let played = self.simulation.view().setup();
        let setup = if played.shell.is_some() { played } else { &self.scenario.setup };
        let mut all = Vec::new();
        for entry in setup.timeline.iter().filter(|entry| entry.at <= self.simulation.now()) {
            if let Stimulus::Commands { commands, .. } = &entry.stimulus {
                all.extend(commands.iter().map(|command| (entry.at, command)));
            }
        }
        all
    }

    /// The line of a command that began at this time, and the exit code of that line if it is one of a script.
    fn line_of(&self, command: CommandId, began: SimTime) -> Option<(usize, Option<u8>)> {
        if let Some(entry) = self.declared.commands.get(&command.0).filter(|entry| entry.expects_effect) {
            return Some((entry.line, None));
        }
        let exchanges = &self.simulation.view().setup().shell.as_ref()?.exchanges;
        let index = exchanges.partition_point(|exchange| exchange.at <= began).checked_sub(1)?;
        let line = self.declared.script_lines.get(&index).filter(|_| began <= exchanges[index].ended)?;
        Some((*line, Some(exchanges[index].exit)))
    }
}
