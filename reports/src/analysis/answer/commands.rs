//! The docker commands of the timeline that belong in a short answer: those that read, and those that have failed.
use std::mem::discriminant;
use std::sync::Arc;

use sim_core::Recording;
use sim_core::kernel::{SimDuration, SimTime, SortIndirect, SortedMap, SortedSet};
use sim_core::model::command::{
    ContainerCommand, DockerCommand, FileCommand, NetworkCommand, NodeCommand, ServiceCommand, StackCommand,
    SwarmCommand, VolumeCommand,
};
use sim_core::model::details::{Action, ErrorReason, ObjectKind, Precondition};
use sim_core::model::obstacle::Obstacle;
use sim_core::model::setup::Stimulus;
use sim_core::model::{CommandId, Fact, FactId, FactRecord, HostId, Subject};

use crate::Run;
use crate::analysis::fault_groups::FaultIndex;
use crate::analysis::joins;
use crate::analysis::pitfalls::REACTION_TIME;

/// A node keeps a removed network until its containers have stopped, which rarely takes longer than this.
const REMOVAL_TIME: SimDuration = SimDuration::from_secs(60);

/// A command with its result.
#[derive(Clone)]
pub(crate) struct CommandRun {
    pub(crate) id: CommandId,
    pub(crate) fact: FactId,
    pub(crate) time: SimTime,
    pub(crate) host: HostId,
    pub(crate) line: Arc<str>,
    /// True if the swarm had no leader or no quorum when it was sent.
    pub(crate) met_no_leader: bool,
    /// True if it had no quorum. A leader takes some seconds to notice that.
    pub(crate) met_no_quorum: bool,
    /// The fault of the network that kept its host from joining.
    pub(crate) obstacle: Option<FactId>,
    /// What the client has printed. Both are empty if it has not returned.
    pub(crate) stdout: Arc<str>,
    pub(crate) stderr: Arc<str>,
}

impl CommandRun {
    /// The key of the message that says what to do about its failure. None if docker's error is all that is known.
    pub(super) fn repair(&self, recording: &Recording) -> Option<&'static str> {
        if self.obstacle.is_some() {
            return Some("repair-no-session");
        }
        // Whatever else docker has objected to, no change gets through without a quorum.
        if self.met_no_quorum {
            return None;
        }
        if self.follows_removal_of_network(recording) {
            return Some("repair-removed-network");
        }
        let error = recording.command_details(self.id).errors.first()?;
        if let Some(ErrorReason::Missing { kind, .. }) = error.reason {
            return match kind {
                ObjectKind::Network => Some("repair-missing-network"),
                ObjectKind::File(_) => Some("repair-missing-object"),
                ObjectKind::Service | ObjectKind::Node => None,
            };
        }
        Some(match error.precondition? {
            Precondition::NameTaken(ObjectKind::Service) => "repair-service-exists",
            Precondition::NameTaken(ObjectKind::File(_)) => "repair-file-exists",
            Precondition::NameTaken(ObjectKind::Network | ObjectKind::Node) => "repair-name-taken",
            Precondition::InUse => "repair-in-use",
            Precondition::InUseByTask => "repair-in-use-by-task",
            Precondition::PortTaken => "repair-port-published",
            Precondition::NoIngress => "repair-no-ingress",
            Precondition::AttachedToIngress => "repair-attached-to-ingress",
            Precondition::NotAttachable => "repair-not-attachable",
            Precondition::OutdatedVersion => "repair-outdated-version",
            Precondition::FixedMode => "repair-fixed-mode",
            Precondition::TooFewManagers => "repair-too-few-managers",
            Precondition::StillManager => "repair-still-manager",
            Precondition::NodeNotDown => "repair-node-not-down",
        })
    }

    /// True if it has failed for lack of a network that a command had removed a moment before.
    fn follows_removal_of_network(&self, recording: &Recording) -> bool {
        let error = recording.command_details(self.id).errors.first();
        let Some(ErrorReason::Missing { kind: ObjectKind::Network, name }) =
            error.and_then(|error| error.reason.as_ref())
        else {
            return false;
        };
        let earlier =
            recording.facts[..recording.facts.partition_point(|record| record.id < self.fact)].iter().rev();
        earlier.take_while(|record| self.time.since(record.time) < REMOVAL_TIME).any(|record| {
            let Fact::Command { command, .. } = record.fact else { return false };
            let mut changes = recording.command_details(command).changes.iter();
            changes.any(|change| {
                (change.action, change.kind, &change.name) == (Action::Remove, ObjectKind::Network, name)
            })
        })
    }
}

/// The commands that only read, unless an expectation checks them.
pub(super) fn readings(run: &Run<'_>, checked: &SortedSet<CommandId>) -> Vec<CommandRun> {
    let mut commands = of_timeline(run);
    commands.retain(|command| !checked.contains(&command.id) && is_reading(command.id, run));
    commands
}

/// The commands that were to change something and have failed, unless an expectation checks them.
pub(super) fn failed(run: &Run<'_>, checked: &SortedSet<CommandId>) -> Vec<CommandRun> {
    let mut commands = of_timeline(run);
    commands.retain(|command| {
        let has_failed = !run.recording.command_details(command.id).errors.is_empty();
        has_failed && !checked.contains(&command.id) && !is_reading(command.id, run)
    });
    commands
}

/// The facts of the deployments and updates after which no task of their services was created or told to stop, until the
/// next such command.
pub(super) fn updates_without_effect(run: &Run<'_>) -> SortedSet<FactId> {
    let (recording, objects) = (run.recording, &run.recording.census);
    // For each service, the last command that has named it.
    let mut latest = SortedMap::<&str, FactId>::new();
    let mut without_effect = SortedSet::new();
    for record in &recording.facts {
        if let Fact::Command { command, .. } = record.fact
            && is_update(command, recording)
        {
            let changes = recording.command_details(command).changes.iter();
            latest.extend(changes.map(|change| (change.name.as_str(), record.id)));
            without_effect.extend((record.time + REACTION_TIME < recording.ended).then_some(record.id));
        } else if let Fact::TaskCreated { .. } | Fact::TaskDesired { .. } = record.fact
            && let Subject::Task(task) = record.fact.subject()
            && let Some(service) = objects.task(task).and_then(|task| objects.service(task.service?))
        {
            // Commands that follow each other closely can share the work.
            for command in latest
                .get(service.name.as_str())
                .copied()
                .into_iter()
                .chain(recording.origins.nearest(record.id))
            {
                without_effect.remove(&command);
            }
        }
    }
    without_effect
}

fn is_update(command: CommandId, recording: &Recording) -> bool {
    let mut changes = recording
        .command_details(command)
        .changes
        .iter()
        .filter(|change| change.kind == ObjectKind::Service)
        .peekable();
    changes.peek().is_some() && changes.all(|change| change.action == Action::Update)
}

/// All commands in order, except those of scripts, which have their transcript.
pub(super) fn of_timeline(run: &Run<'_>) -> Vec<CommandRun> {
    let exchanges = run.view.setup().shell.as_ref().map_or(&[][..], |session| &session.exchanges);
    let is_of_script = |time: SimTime| {
        let begun = exchanges.partition_point(|exchange| exchange.at <= time);
        exchanges[..begun].last().is_some_and(|exchange| time <= exchange.ended)
    };
    let leaderless = run.recording.obstacles().managers();
    let mut commands = SortedMap::new();
    for record in &run.recording.facts {
        if let Fact::Command { command, host, line } = &record.fact
            && !is_of_script(record.time)
        {
            let (id, fact, time, host, line) = (*command, record.id, record.time, *host, line.clone());
            let next = leaderless.get(leaderless.partition_point(|interval| interval.period.end <= time));
            let needs_leader = !matches!(
                run.recording.census.names().command(id),
                Some(DockerCommand::Swarm(SwarmCommand::Init { .. }))
            );
            let met = next.filter(|interval| needs_leader && interval.period.start <= time);
            commands.insert(
                id,
                CommandRun {
                    id,
                    fact,
                    time,
                    host,
                    line,
                    met_no_leader: met.is_some(),
                    met_no_quorum: met
                        .is_some_and(|interval| matches!(interval.obstacle, Obstacle::NoQuorum { .. })),
                    obstacle: None,
                    stdout: "".into(),
                    stderr: "".into(),
                },
            );
        } else if let Fact::Answer { command, stdout, stderr, .. } = &record.fact
            && let Some(known) = commands.get_mut(command)
        {
            (known.stdout, known.stderr) = (stdout.clone(), stderr.clone());
            known.obstacle = joins::obstacle(record, run).map(|fault| fault.id);
        }
    }
    let mut commands: Vec<CommandRun> = commands.into_values().collect();
    commands.sort_indirect_by_key(|command| command.fact);
    commands
}

/// Commands and faults as a reader counts them, in order: faults of one kind at one instant are one, and what the timeline
/// does at its start is none.
pub(super) fn distinct_entries(
    entries: impl IntoIterator<Item = FactId>,
    faults: &FaultIndex,
    recording: &Recording,
) -> Vec<FactId> {
    let all = recording.census.faults().all();
    let mut distinct = SortedSet::new();
    for record in entries.into_iter().filter_map(|entry| recording.fact(entry)) {
        if let Some(fault) = recording.census.faults().get(record.id) {
            let simultaneous = all[all.partition_point(|other| other.time < fault.time)..].iter();
            let mut alike =
                simultaneous.filter(|other| discriminant(&*other.kind) == discriminant(&*fault.kind));
            // The links of one instant have one sentence, in whichever direction they were cut.
            let is_of_links = !fault.kind.links().is_empty();
            distinct.extend(if is_of_links {
                alike.next().map(|first| first.id)
            } else {
                Some(faults.first_of_group(fault.id))
            });
        } else if !is_setup(record, recording) {
            distinct.insert(record.id);
        }
    }
    distinct.into_iter().collect()
}

/// True for a command that the timeline gives at its start, even if it has had to wait for those before it.
fn is_setup(record: &FactRecord, recording: &Recording) -> bool {
    let Fact::Command { command, .. } = record.fact else { return record.time == SimTime::ZERO };
    let timeline = &recording.setup.timeline;
    timeline.iter().take_while(|entry| entry.at == SimTime::ZERO).any(|entry| {
        matches!(&entry.stimulus, Stimulus::Commands { commands, .. } if commands.iter().any(|typed| typed.id == command))
    })
}

pub(super) fn is_reading(command: CommandId, run: &Run<'_>) -> bool {
    run.recording.census.names().command(command).is_some_and(only_reads)
}

/// True for a command whose purpose is its output.
#[must_use]
pub fn only_reads(command: &DockerCommand) -> bool {
    match command {
        DockerCommand::Info
        | DockerCommand::FormattedInfo(_)
        | DockerCommand::Version(_)
        | DockerCommand::ContainerList { .. } => true,
        DockerCommand::Service(command) => {
            use ServiceCommand::{Inspect, List, Logs, Tasks};
            matches!(command, List(_) | Tasks { .. } | Inspect { .. } | Logs { .. })
        }
        DockerCommand::Node(command) => {
            matches!(command, NodeCommand::List(_) | NodeCommand::Tasks { .. } | NodeCommand::Inspect { .. })
        }
        DockerCommand::Network(command) => {
            matches!(command, NetworkCommand::List(_) | NetworkCommand::Inspect { .. })
        }
        DockerCommand::Swarm(command) => {
            use SwarmCommand::{Ca, JoinToken, UnlockKey};
            matches!(
                command,
                UnlockKey { rotate: false, .. } | JoinToken { rotate: false, .. } | Ca { rotate: false, .. }
            )
        }
        DockerCommand::Container(command) => {
            matches!(command, ContainerCommand::Latest { .. } | ContainerCommand::Logs { .. })
        }
        DockerCommand::File(command) => {
            matches!(command, FileCommand::List(..) | FileCommand::Inspect { .. })
        }
        DockerCommand::Volume(command) => {
            matches!(command, VolumeCommand::List(_) | VolumeCommand::Inspect { .. })
        }
        DockerCommand::Local(_) => false,
        DockerCommand::Stack(command) => {
            !matches!(command, StackCommand::Deploy(_) | StackCommand::Remove { .. })
        }
    }
}
