//! Servers that have exited with code 0, and that their restart condition leaves stopped.
//!
//! The record of obstacles takes such a replica for done, so only the role of its service shows that it is missing.
use sim_core::kernel::SortedMap;
use sim_core::model::{ServiceId, TaskId, TaskState};
use sim_core::record::restart_loops::Replica;
use sim_core::{Recording, RestartRefusal, View};

use super::work::final_refusal;
use super::{Anomaly, AnomalyKind};
use crate::Run;
use crate::analysis::lifetimes::Lifetimes;
use crate::analysis::roles::{Role, Roles};

pub(super) fn cases(
    replicas: &SortedMap<Replica, Vec<TaskId>>,
    lifetimes: &Lifetimes<'_>,
    roles: &Roles,
    run: &Run<'_>,
) -> Vec<Anomaly> {
    let mut cases = Vec::new();
    for ((service, ..), tasks) in replicas {
        let newest = tasks[tasks.len() - 1];
        if let Some(refusal) = leaves_stopped(*service, newest, roles, run.recording, run.view)
            && let Some(end) = lifetimes.get(newest).end
        {
            let name = run.recording.census.service_name(*service);
            let case = Anomaly::new(AnomalyKind::Exited(refusal), name, end.time..run.recording.ended, None);
            cases.push(Anomaly { is_lasting: true, ..case });
        }
    }
    cases
}

/// The rule that leaves a server without a replica after this task of it has exited with code 0. It needs no facts.
pub(crate) fn leaves_stopped(
    service: ServiceId,
    task: TaskId,
    roles: &Roles,
    recording: &Recording,
    view: View<'_>,
) -> Option<RestartRefusal> {
    let objects = &recording.census;
    let entry = objects.service(service)?;
    let is_complete =
        objects.task(task).is_some_and(|task| task.state == TaskState::Complete && !task.removed);
    if !is_complete
        || roles.get(&entry.name) != Role::Serves
        || objects.alive_of_service(service) >= entry.desired()
    {
        return None;
    }
    let is_recorded = recording.obstacles().gaps(service).any(|gap| final_refusal(gap).is_some());
    view.restart_refusal(task).filter(|refusal| {
        matches!(refusal, RestartRefusal::Never | RestartRefusal::OnlyFailures) && !is_recorded
    })
}
