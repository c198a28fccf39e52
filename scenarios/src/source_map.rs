//! Finds the commands, faults, traffic sources, images and services of a scenario in the user's files.
//!
//! It only reads what the loader has [declared](crate::declared). What that does not tell for certain has no place.
use std::mem::discriminant;

use reports::analysis::places::{Place, Places};
use sim_core::kernel::{SimTime, SortedMap};
use sim_core::model::command::created::created_services;
use sim_core::model::command::{StackCommand, StackDeploy};
use sim_core::model::setup::by_image::find_by_image;
use sim_core::model::setup::{Origin, Stimulus, TimelineEntry, Traffic};
use sim_core::model::{CommandId, DockerCommand, Fact, Fault, HostId, ObjectId, Setup, TrafficId};

use crate::declared::Declared;
use crate::fault_plan::{FaultPlan, leader};
use crate::runner::RunOutcome;
use crate::source_file::SourceValue;
use crate::{Scenario, maintenance};

/// The files of a scenario.
#[derive(Clone, Copy)]
pub struct SourceMap<'a> {
    setup: &'a Setup,
    declared: &'a Declared,
}

impl<'a> SourceMap<'a> {
    /// The files from which a scenario was read.
    #[must_use]
    pub fn of(scenario: &'a Scenario) -> Self {
        SourceMap { setup: &scenario.setup, declared: &scenario.declared }
    }

    /// The top of the scenario file. None if the user has no such file.
    #[must_use]
    pub fn scenario(&self) -> Option<SourceValue<'a>> {
        Some(self.declared.source.as_ref()?.root())
    }

    /// The line on which a command begins.
    #[must_use]
    pub fn command(&self, command: CommandId) -> Option<Place> {
        self.line(self.declared.commands.get(&command.0)?.line)
    }

    /// The table of the round of maintenance with this index.
    #[must_use]
    pub fn round(&self, index: usize) -> Option<SourceValue<'a>> {
        let line = FaultPlan::of(self.setup)?.rounds.get(index)?.line;
        self.timeline_values("maintain").find(|table| table.node.at.line == line)
    }

    /// The tops of the files that a `stack deploy` has read. Those of later files take precedence, and come first.
    #[must_use]
    pub fn stack_files(&self, command: CommandId) -> Vec<SourceValue<'a>> {
        let files = self.declared.stack_files.get(&command.0);
        files.into_iter().flatten().rev().map(|file| file.root()).collect()
    }

    /// The entry of a service in each of the [files of a deployment](Self::stack_files) that has one.
    #[must_use]
    pub fn stack_service(
        &self,
        command: CommandId,
        deploy: &StackDeploy,
        name: &str,
    ) -> Vec<SourceValue<'a>> {
        let key = name.strip_prefix(&format!("{}_", deploy.stack)).unwrap_or(name);
        self.stack_files(command).iter().filter_map(|file| file.get("services")?.entry(key)).collect()
    }

    /// The table of a traffic source, or the item of `calls` that it stands for.
    #[must_use]
    pub fn traffic(&self, source: TrafficId) -> Option<SourceValue<'a>> {
        let traffic = &self.setup.traffic;
        if let Origin::Calls { image } = &traffic[source.index()].origin {
            let is_of_image = |other: &&Traffic| other.origin == traffic[source.index()].origin;
            let number = traffic[..source.index()].iter().filter(is_of_image).count();
            return self.image_entry(image)?.get("server.calls")?.items().nth(number);
        }
        let position = self.declared.traffic.get(&source.index())?.table?;
        self.timeline_values("traffic").find(|table| table.node.at == position)
    }

    /// The entry of `images` that applies to a reference.
    #[must_use]
    pub fn image(&self, reference: &str) -> Option<SourceValue<'a>> {
        find_by_image(reference, |key| self.image_entry(key))
    }

    /// The table of a fault in the timeline, with all the faults that it stands for.
    #[must_use]
    pub fn fault(&self, time: SimTime, fault: &Fault) -> Option<(SourceValue<'a>, &'a [Fault])> {
        let mut entries = self.declared.faults.iter();
        let entry = entries.find(|entry| entry.time == time && entry.faults.contains(fault))?;
        let table = self.timeline_values("fault").find(|table| table.node.at == entry.position)?;
        Some((table, &entry.faults))
    }

    /// The table of an entry of the timeline, if a new value of its `at` moves that entry and no other.
    #[must_use]
    pub fn timed_entry(&self, entry: &TimelineEntry) -> Option<SourceValue<'a>> {
        let line = match &entry.stimulus {
            Stimulus::Commands { commands, .. } => self.declared.commands.get(&commands.first()?.id.0)?.line,
            Stimulus::Fault(fault) => self.fault(entry.at, fault)?.0.head().line,
            Stimulus::Healing { .. } | Stimulus::Traffic(_) | Stimulus::Note(_) => return None,
        };
        let tables = || {
            self.scenario().and_then(|root| root.get("timeline")).into_iter().flat_map(|list| list.items())
        };
        let table =
            tables().filter(|table| table.head().line <= line).max_by_key(|table| table.head().line)?;

        let is_relative = self.timeline_values("at").any(|time| time.as_written().contains('+'));
        let is_single = table.entry("every").is_none() && table.entry("script").is_none();
        let written = crate::units::duration(table.entry("at")?.text()).ok()?;
        (is_single && !is_relative && SimTime::ZERO + written == entry.at).then_some(table)
    }

    /// The value of `at` in each entry of the timeline, as it is written.
    pub(crate) fn written_times(&self) -> impl Iterator<Item = &'a str> + use<'a> {
        self.timeline_values("at").map(|time| time.text())
    }

    fn image_entry(&self, key: &str) -> Option<SourceValue<'a>> {
        let position = self.declared.images.iter().find(|image| image.key == key)?.position;
        let mut entries = self.scenario()?.get("images")?.entries().map(|(_, entry)| entry);
        entries.find(|entry| entry.head() == position)
    }

    /// The value of a key in each entry of the timeline that has it.
    fn timeline_values(&self, key: &'a str) -> impl Iterator<Item = SourceValue<'a>> + use<'a> {
        let timeline = self.scenario().and_then(|root| root.get("timeline"));
        timeline.into_iter().flat_map(|list| list.items()).filter_map(move |entry| entry.entry(key))
    }

    /// A line of the scenario file.
    fn line(&self, line: usize) -> Option<Place> {
        Some(self.declared.source.as_ref()?.place(line))
    }
}

/// Where the commands, faults, traffic sources and services of a run are written.
#[must_use]
pub fn places(scenario: &Scenario, outcome: &RunOutcome) -> Places {
    let (map, view) = (SourceMap::of(scenario), outcome.simulation.view());
    let mut places = Places::default();
    for at in scenario.expectations.iter().map(|expectation| &expectation.at) {
        if at.base().is_some() {
            places
                .inherited_expectations
                .extend(map.line(at.joined_line()).map(|place| (at.joined_line(), place)));
        }
    }

    // Scripts that are played with another seed can send other commands.
    let shell = scenario.setup.shell.as_ref();
    let is_replayed = shell.is_some_and(|shell| shell.source.seed != view.seed());
    if is_replayed {
        return places;
    }
    let declared = map.declared;

    // The steps of maintenance are those of the seed of the run.
    let mut steps = SortedMap::new();
    for (round, played) in maintenance::rounds(view.setup()) {
        steps.extend(played.commands.iter().map(|command| (*command, round.line)));
    }

    let mut definitions = SortedMap::new();
    for record in &outcome.recording.facts {
        if let Fact::Command { command: id, .. } = record.fact {
            let place = map.command(id).or_else(|| map.line(*steps.get(&id)?));
            places.entries.extend(place.map(|place| (record.id, place)));
            let Some(command) = outcome.recording.census.names().command(id) else { continue };
            let has_failed = !view.command_details(id).errors.is_empty();
            for create in created_services(command) {
                let name = &create.spec.annotations.name;
                if !has_failed || !definitions.contains_key(name) {
                    definitions.insert(name, (id, command));
                }
            }
        } else if let Fact::Traffic { traffic } = record.fact {
            let place = declared.traffic.get(&traffic.index()).and_then(|entry| map.line(entry.line));
            places.entries.extend(place.map(|place| (record.id, place)));
        }
    }
    for (name, (id, command)) in definitions {
        let place = if let DockerCommand::Stack(StackCommand::Deploy(deploy)) = command {
            map.stack_service(id, deploy, name).last().map(SourceValue::place)
        } else {
            map.command(id)
        };
        places.services.extend(place.map(|place| (name.clone(), place)));
    }

    let mut lines = FaultLines::of(declared, view.setup(), view.seed());
    for fault in outcome.recording.census.faults().all() {
        // A fault with a duration ends on the line on which it begins. A script may end it on another one.
        let place = match fault.ends.filter(|_| shell.is_none()) {
            Some(beginning) => places.of_entry(beginning).cloned(),
            None => {
                let own = lines.take(fault.time, &fault.kind).and_then(|line| map.line(line));
                own.or_else(|| places.of_entry(fault.ends?).cloned())
            }
        };
        places.entries.extend(place.map(|place| (fault.id, place)));
    }
    places
}

/// The faults that a file asks for, by their times, each with its line.
struct FaultLines(SortedMap<SimTime, Vec<(Fault, usize)>>);

impl FaultLines {
    fn of(declared: &Declared, setup: &Setup, seed: u64) -> Self {
        let mut by_time: SortedMap<SimTime, Vec<(Fault, usize)>> = SortedMap::new();
        let mut add = |time, faults: &[Fault], line| {
            by_time.entry(time).or_default().extend(faults.iter().map(|fault| (fault.clone(), line)));
        };
        for entry in &declared.faults {
            add(entry.time, &entry.faults, entry.position.line);
        }
        for (process, outage) in
            FaultPlan::of(setup).map(|plan| crate::fault_plan::draw_failures(plan, seed)).unwrap_or_default()
        {
            add(outage.at, &outage.faults, process.line);
        }
        for (round, played) in maintenance::rounds(setup) {
            for (time, host) in &played.reboots {
                add(*time, &[Fault::Shutdown { hosts: vec![*host], reboots: true }], round.line);
            }
        }
        FaultLines(by_time)
    }

    /// The line of a fault that has happened. Equal faults at one time get their lines in order.
    fn take(&mut self, time: SimTime, fault: &Fault) -> Option<usize> {
        let written = self.0.get_mut(&time)?;
        let equal = written.iter().position(|(candidate, _)| candidate == fault);
        let index = equal.or_else(|| written.iter().position(|(candidate, _)| is_aimed(candidate, fault)))?;
        Some(written.remove(index).1)
    }
}

/// True if a fault is the `written` one, with one of its hosts in place of `leader`.
fn is_aimed(written: &Fault, fault: &Fault) -> bool {
    let mut hosts: Vec<HostId> = fault.hosts().to_vec();
    for (from, to, _) in fault.links() {
        for end in [from, to] {
            if let sim_core::model::Place::Host(host) = end {
                hosts.push(host);
            }
        }
    }
    let written = std::slice::from_ref(written);
    discriminant(&written[0]) == discriminant(fault)
        && hosts.into_iter().any(|host| leader::aimed_at(written, host).contains(fault))
}
