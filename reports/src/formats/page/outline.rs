//! What the page needs to arrange hosts, services and tasks: who has which role, and what exists when.

use serde_json::{Value, json};
use sim_core::kernel::{SimTime, SortedMap, SortedSet};
use sim_core::model::command::SwarmCommand;
use sim_core::model::setup::{Start, Stimulus, SwarmPart};
use sim_core::model::{
    CommandId, DockerCommand, Fact, FactRecord, Fault, HostId, NodeId, NodeRole, ServiceId, ServiceMode,
    SessionEvent, TaskState,
};
use sim_core::record::Existence;

use super::steps::Steps;
use super::{Indices, micros};
use crate::Run;

/// An object with these keys:
///
/// - `roles`: for each host, `manager`, `worker` or `none` over time;
/// - `services`: for each service, its `images` over time, with null once it is removed, and whether it `scales`;
/// - `stops`: for each task, when it was told to stop, or null;
/// - `horizon`: the time before which a long session has forgotten details, or null.
pub(super) fn outline(run: &Run<'_>, indices: &Indices) -> Value {
    json!({
        "roles": Roles::of(run).json(),
        "services": services(run),
        "stops": stops(run, indices),
        "horizon": run.recording.horizon().map(micros),
    })
}

/// The part of each host in a swarm, while the facts are replayed.
struct Roles<'a> {
    run: &'a Run<'a>,
    steps: SortedMap<HostId, (SwarmPart, Steps<SwarmPart>)>,
    /// The latest node of each host that has joined during the run.
    nodes: SortedMap<HostId, NodeId>,
    /// The commands `docker swarm leave`. Managers are not told, so no fact says that a host has left.
    leaves: SortedSet<CommandId>,
    /// The host of each `docker swarm leave` that has begun and has not succeeded yet.
    leaving: SortedMap<CommandId, HostId>,
}

impl<'a> Roles<'a> {
    fn of(run: &'a Run<'a>) -> Self {
        let setup = run.view.setup();
        let commands = setup.timeline.iter().flat_map(|entry| {
            if let Stimulus::Commands { commands, .. } = &entry.stimulus { &commands[..] } else { &[] }
        });
        let leaves = commands
            .filter(|scheduled| {
                matches!(*scheduled.command, DockerCommand::Swarm(SwarmCommand::Leave { .. }))
            })
            .map(|scheduled| scheduled.id)
            .collect();
        let mut roles = Roles {
            run,
            steps: SortedMap::new(),
            nodes: SortedMap::new(),
            leaves,
            leaving: SortedMap::new(),
        };
        for (id, host) in setup.hosts.iter() {
            roles.set(
                id,
                SimTime::ZERO,
                if setup.start == Start::Empty { SwarmPart::None } else { host.part },
            );
        }
        run.recording.facts.iter().for_each(|record| roles.apply(record));
        roles
    }

    fn set(&mut self, host: HostId, time: SimTime, part: SwarmPart) {
        let (current, steps) = self.steps.entry(host).or_default();
        *current = part;
        steps.set(time, part);
    }

    fn is_outside(&self, host: HostId) -> bool {
        self.steps.get(&host).is_none_or(|(part, _)| *part == SwarmPart::None)
    }

    /// The host of a node, unless it has left that node behind.
    fn host_of(&self, node: NodeId) -> Option<HostId> {
        let host = self.run.recording.census.node(node)?.host;
        (self.nodes.get(&host).is_none_or(|latest| *latest == node) && !self.is_outside(host)).then_some(host)
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "other facts change no role")]
    fn apply(&mut self, record: &FactRecord) {
        let (host, part) = match &record.fact {
            Fact::NodeCreated { node, host } => {
                self.nodes.insert(*host, *node);
                return;
            }
            Fact::Command { command, host, .. } if self.leaves.contains(command) => {
                self.leaving.insert(*command, *host);
                return;
            }
            _ if let Some(Fault::LoseDisk { hosts }) = record.fact.fault() => {
                hosts.iter().for_each(|host| self.set(*host, record.time, SwarmPart::None));
                return;
            }
            Fact::Answer { command, exit: 0, .. } => (self.leaving.remove(command), SwarmPart::None),
            Fact::Session { host, event: SessionEvent::Registered } if self.is_outside(*host) => {
                (Some(*host), SwarmPart::Worker)
            }
            Fact::RaftMember { host, is_member: true } | Fact::Leadership { host, active: true } => {
                (Some(*host), SwarmPart::Manager)
            }
            Fact::NodeRole { node, to: NodeRole::Worker, .. } => (self.host_of(*node), SwarmPart::Worker),
            Fact::NodeRemoved { node } => (self.host_of(*node), SwarmPart::None),
            _ => return,
        };
        if let Some(host) = host {
            self.set(host, record.time, part);
        }
    }

    fn json(&self) -> Vec<Value> {
        let name = |part: &SwarmPart| match part {
            SwarmPart::Manager => "manager",
            SwarmPart::Worker => "worker",
            SwarmPart::None => "none",
        };
        self.steps.values().map(|(_, steps)| steps.json(|part| name(part).into())).collect()
    }
}

fn services(run: &Run<'_>) -> Vec<Value> {
    let census = &run.recording.census;
    let specs = &run.recording.specs;
    let mut images: SortedMap<ServiceId, Steps<Option<&str>>> = SortedMap::new();
    for (service, spec) in specs.present_with_ids(SimTime::ZERO) {
        images.entry(service).or_default().set(SimTime::ZERO, Some(&spec.task.container.image));
    }
    for record in &run.recording.facts {
        if let Fact::ServiceRemoved { service } = record.fact {
            images.entry(service).or_default().set(record.time, None);
        } else if let Fact::ServiceCreated { service } | Fact::ServiceUpdated { service } = record.fact
            && let Some(entry) = census.service(service)
            && let Existence::Present(spec) = specs.at(&entry.name, record.time)
        {
            images.entry(service).or_default().set(record.time, Some(&spec.task.container.image));
        }
    }
    let all = census.services().map(|(id, entry)| {
        json!({
            "images": images.remove(&id).unwrap_or_default().json(|image| json!(image)),
            "scales": matches!(entry.mode, ServiceMode::Replicated { .. }),
        })
    });
    all.collect()
}

/// For each task, the time in microseconds at which it was first told to stop or was removed.
fn stops(run: &Run<'_>, indices: &Indices) -> Vec<Option<u64>> {
    let mut stops = vec![None; indices.tasks.len()];
    for record in &run.recording.facts {
        if let Fact::TaskDesired { task, to: TaskState::Shutdown | TaskState::Remove, .. }
        | Fact::TaskRemoved { task } = record.fact
            && let Some(index) = indices.tasks.get(&task)
        {
            stops[*index].get_or_insert(micros(record.time));
        }
    }
    stops
}
