//! Commands and settings that have done something other than they seem to, although nothing has failed.
use sim_core::Recording;
use sim_core::kernel::{SimDuration, SimTime, SortedMap};
use sim_core::metrics::obstacles::UpdateOutcome;
use sim_core::model::command::{DockerCommand, ServiceCommand, StackCommand};
use sim_core::model::image::ImageReference;
use sim_core::model::{
    Availability, Fact, FactId, Fault, NodeId, NodeState, ServiceMode, ServiceSpec, TaskState,
};

use crate::Run;
use crate::analysis::anomalies::has_data;
use crate::analysis::outcomes::{WorkOutcome, WorkState};

/// Managers that have a leader react to an update within this time.
pub(crate) const REACTION_TIME: SimDuration = SimDuration::from_secs(5);
/// A restart delay of this length is meant as a schedule.
const SCHEDULE_MIN: SimDuration = SimDuration::from_secs(30);

/// One pitfall of a service.
pub(crate) enum Pitfall {
    /// The service was updated after its tag had got another image, and has kept the digest of the earlier one.
    OldDigest { service: String, tag: String, pushed: SimTime },
    /// One deployment has updated the `others`, and the update of this service was rolled back.
    MixedRelease { service: String, others: Vec<String>, command: FactId },
    /// A job has finished, and its restart delay has passed without another run.
    JobNotRepeated { service: String },
    /// A deployment has run a finished job again, although its tasks were to be the same.
    JobRunAgain { service: String, command: FactId },
    /// A global job has not run on these nodes, which are down or drained.
    NodesSkipped { service: String, nodes: Vec<NodeId>, has_waiting_client: bool },
    /// A command has named a service whose program had finished, and has not replaced its task.
    NotRunAgain { service: String, command: FactId, has_data: bool },
}

impl Pitfall {
    /// The name of its service.
    pub(crate) fn service(&self) -> &str {
        match self {
            Pitfall::OldDigest { service, .. }
            | Pitfall::MixedRelease { service, .. }
            | Pitfall::JobNotRepeated { service }
            | Pitfall::JobRunAgain { service, .. }
            | Pitfall::NodesSkipped { service, .. }
            | Pitfall::NotRunAgain { service, .. } => service,
        }
    }
}

/// The pitfalls of the services that exist at the end of a run.
pub(crate) fn pitfalls(run: &Run<'_>, work: &[WorkOutcome]) -> Vec<Pitfall> {
    let mut pitfalls = Vec::new();
    for spec in run.recording.specs.present(run.recording.ended) {
        pitfalls.extend(job_run_again(spec, work, run.recording));
        pitfalls.extend(nodes_skipped(spec, work, run.recording));
        pitfalls.extend(old_digest(spec, run));
        pitfalls.extend(mixed_release(spec, run.recording));
        pitfalls.extend(job_not_repeated(spec, work, run));
        pitfalls.extend(not_run_again(spec, work, run));
    }
    pitfalls
}

fn mixed_release(spec: &ServiceSpec, recording: &Recording) -> Option<Pitfall> {
    let service = &spec.annotations.name;
    let last_update =
        |name: &str| recording.obstacles().updates(recording.census.namesakes(name).last()?).last();
    let own = last_update(service)
        .filter(|update| update.outcome == UpdateOutcome::RolledBack && !update.is_manual_rollback)?;

    let command = recording.origins.nearest(own.fact)?;
    let Fact::Command { command: id, .. } = recording.fact(command)?.fact else { return None };
    let is_updated = |name: &&String| {
        last_update(name).is_some_and(|update| {
            update.outcome == UpdateOutcome::Completed
                && recording.origins.nearest(update.fact) == Some(command)
        })
    };
    let others: Vec<String> =
        recording.census.names().services_of(id).iter().filter(is_updated).cloned().collect();
    (!others.is_empty()).then(|| Pitfall::MixedRelease { service: service.clone(), others, command })
}

fn old_digest(spec: &ServiceSpec, run: &Run<'_>) -> Option<Pitfall> {
    let (recording, service, container) = (run.recording, &spec.annotations.name, &spec.task.container);
    let tag = ImageReference::parse(&container.image)?.whole();
    let is_its_tag = |image: &str| ImageReference::parse(image).is_some_and(|image| image.whole() == tag);
    let mut pushes = recording
        .census
        .faults()
        .all()
        .iter()
        .filter(|fault| matches!(&*fault.kind, Fault::Push { image } if is_its_tag(image)));
    // A digest is the number of earlier pushes.
    let missed = pushes.nth(container.digest? as usize)?;
    let names = recording.census.names();
    let mut last_update = None;
    for record in recording.facts.iter().filter(|record| record.id > missed.id) {
        if let Fact::Command { command, .. } = record.fact
            && names.services_of(command).contains(service)
            && !recording.command_details(command).changes.is_empty()
        {
            last_update = names.command(command);
        }
    }
    let is_update = matches!(
        last_update?,
        DockerCommand::Service(ServiceCommand::Update { .. }) | DockerCommand::Stack(StackCommand::Deploy(_))
    );
    // After a rollback, the old digest is intended.
    let mut versions = recording.specs.until(service, recording.ended);
    let has_had_newer = versions.any(|version| version.task.container.digest > container.digest);
    (is_update && !has_had_newer).then(|| Pitfall::OldDigest {
        service: service.clone(),
        tag: container.image.clone(),
        pushed: missed.time,
    })
}

fn job_not_repeated(spec: &ServiceSpec, work: &[WorkOutcome], run: &Run<'_>) -> Option<Pitfall> {
    let delay =
        spec.task.restart.filter(|_| spec.mode.is_job())?.delay.filter(|delay| *delay >= SCHEDULE_MIN)?;
    let outcome = work.iter().find(|outcome| outcome.service == spec.annotations.name)?;
    let WorkState::Finished(at) = outcome.state else { return None };
    (outcome.failed == 0 && at + delay < run.recording.ended)
        .then(|| Pitfall::JobNotRepeated { service: outcome.service.clone() })
}

fn not_run_again(spec: &ServiceSpec, work: &[WorkOutcome], run: &Run<'_>) -> Option<Pitfall> {
    let (recording, service) = (run.recording, &spec.annotations.name);
    let WorkState::Finished(at) =
        work.iter().find(|outcome| outcome.service == *service && outcome.runs > 0)?.state
    else {
        return None;
    };
    // Had a later command started a task, the work would have finished later, or not yet.
    let mut later = recording
        .facts
        .iter()
        .filter(|record| record.time > at && record.time + REACTION_TIME < recording.ended);
    let record = later.find(|record| {
        let Fact::Command { command, .. } = record.fact else { return false };
        recording.command_details(command).changes.iter().any(|change| change.name == *service)
    })?;
    // A service that is scaled to 0 is not meant to run.
    (spec.mode != ServiceMode::Replicated { replicas: 0 }).then(|| Pitfall::NotRunAgain {
        service: service.clone(),
        command: record.id,
        has_data: has_data(spec, recording, run.view.setup()),
    })
}

fn job_run_again(spec: &ServiceSpec, work: &[WorkOutcome], recording: &Recording) -> Option<Pitfall> {
    let (service, objects) = (&spec.annotations.name, &recording.census);
    work.iter().find(|outcome| spec.mode.is_job() && outcome.service == *service && outcome.runs > 1)?;
    let (mut has_completed, mut deployment) = (false, None);
    for record in &recording.facts {
        if let Fact::Command { command, .. } = record.fact
            && recording.command_details(command).changes.iter().any(|change| change.name == *service)
        {
            let is_deployment = matches!(
                objects.names().command(command),
                Some(DockerCommand::Stack(StackCommand::Deploy(_)))
            );
            deployment = (is_deployment && has_completed).then_some(record);
        } else if let Fact::TaskState { task, to, .. } = record.fact
            && objects
                .task(task)
                .and_then(|task| objects.service(task.service?))
                .is_some_and(|owner| owner.name == *service)
        {
            has_completed |= to == TaskState::Complete;
            let Some(deployment) = deployment.filter(|_| to == TaskState::Running) else { continue };
            let [before, after] =
                [deployment.time, record.time].map(|time| recording.specs.until(service, time).next_back());
            let is_of_deployment = recording.origins.nearest(record.id) == Some(deployment.id);
            if is_of_deployment
                && before
                    .zip(after)
                    .is_some_and(|(before, after)| before.task.container == after.task.container)
            {
                return Some(Pitfall::JobRunAgain { service: service.clone(), command: deployment.id });
            }
        }
    }
    None
}

fn nodes_skipped(spec: &ServiceSpec, work: &[WorkOutcome], recording: &Recording) -> Option<Pitfall> {
    let (service, objects) = (&spec.annotations.name, &recording.census);
    work.iter().find(|outcome| {
        spec.mode == ServiceMode::GlobalJob
            && outcome.service == *service
            && outcome.state == WorkState::Unfinished
    })?;
    let (id, _) = objects.services().find(|(_, entry)| entry.name == *service && !entry.removed)?;
    let mut has_run = SortedMap::<NodeId, bool>::new();
    for (_, task) in objects.tasks().filter(|(_, task)| task.service == Some(id)) {
        has_run.extend(task.node.map(|node| (node, task.has_run)));
    }
    let is_away = |node: &NodeId| {
        objects
            .node(*node)
            .is_some_and(|node| node.state == NodeState::Down || node.availability == Availability::Drain)
    };
    let nodes: Vec<NodeId> = has_run
        .into_iter()
        .filter(|(node, has_run)| !has_run && is_away(node))
        .map(|(node, _)| node)
        .collect();
    let has_waiting_client =
        recording.progress.iter().any(|client| client.service == id && client.end.is_none());
    (!nodes.is_empty()).then(|| Pitfall::NodesSkipped { service: service.clone(), nodes, has_waiting_client })
}
