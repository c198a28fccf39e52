//! Advice on how a service is updated and rolled back.
use sim_core::kernel::SimDuration;
use sim_core::model::command::{SpecChange, UpdateConfigChange};
use sim_core::model::{Failure, FailureAction, ServiceMode, UpdateOrder};

use super::{DataRisk, NO_TASK, Rule, Symptom};
use crate::change::{Change, ServiceOption, Setting};
use crate::draft::{Draft, whole_seconds};

/// No update should wait for a failure that takes longer than this.
const RAN_FOR_MAX: SimDuration = SimDuration::from_secs(900);

/// `order: start-first` for updates.
pub const START_FIRST: Rule = Rule {
    name: "order",
    explanation: "An update starts each new task before it stops the old one, so that one of them always answers.",
    options: &[ServiceOption::UpdateOrder],
    prevents: NO_TASK,
    symptom: Some(Symptom::Outage),
    ..Rule::new(DataRisk::Concurrency, start_first)
};

fn start_first(draft: &mut Draft) -> Option<Change> {
    // A port in host mode forces the new task onto another node, but the users of a plan stay with the old one.
    if draft.is_plan() && draft.has_host_port() {
        return None;
    }
    set_order(draft, UpdateOrder::StartFirst)
}

/// `order: stop-first` for updates.
pub const STOP_FIRST: Rule = Rule {
    name: "order",
    explanation: "If no node has room for one more task, an update stops each old task first.",
    options: &[ServiceOption::UpdateOrder],
    symptom: Some(Symptom::Unschedulable),
    caveat: Some("repair-caveat-stop-first"),
    ..Rule::new(DataRisk::None, stop_first)
};

fn stop_first(draft: &mut Draft) -> Option<Change> {
    let starts_first =
        draft.specs().any(|spec| spec.update.unwrap_or_default().order == UpdateOrder::StartFirst);
    let flag = SpecChange::Update(UpdateConfigChange::Order(UpdateOrder::StartFirst));
    let is_set_later = draft.updates().any(|changes| changes.contains(&flag));
    if starts_first || is_set_later { set_order(draft, UpdateOrder::StopFirst) } else { None }
}

pub(crate) const ROLL_BACK_START_FIRST: Rule = Rule {
    name: "rollback order",
    explanation: "A rollback starts each new task before it stops the old one.",
    options: &[ServiceOption::RollbackOrder],
    prevents: NO_TASK,
    ..Rule::new(DataRisk::Concurrency, roll_back_start_first)
};

fn roll_back_start_first(draft: &mut Draft) -> Option<Change> {
    let order = UpdateOrder::StartFirst;
    let applies =
        draft.is_rolled_back() && draft.set_flag(&SpecChange::Rollback(UpdateConfigChange::Order(order)));
    applies.then(|| Change::Settings(vec![ServiceOption::RollbackOrder.set_to(order.name())]))
}

/// `failure_action: rollback`.
pub const ROLL_BACK_ON_FAILURE: Rule = Rule {
    name: "rollback",
    explanation: "If a new task fails, the update returns to the old version by itself.",
    options: &[ServiceOption::UpdateFailureAction],
    symptom: Some(Symptom::BadRelease),
    ..Rule::new(DataRisk::Downgrade, roll_back_on_failure)
};

fn roll_back_on_failure(draft: &mut Draft) -> Option<Change> {
    let setting = ServiceOption::UpdateFailureAction.set_to(FailureAction::Rollback.name());
    configure_updates(draft, UpdateConfigChange::FailureAction(FailureAction::Rollback), setting)
}

/// A monitor period that outlasts the failed task. It needs `Evidence::ran_for`.
pub const LONGER_MONITOR: Rule = Rule {
    name: "monitor period",
    explanation: "An update watches each new task for twice as long as the failed one ran, so that it notices the failure.",
    options: &[ServiceOption::UpdateMonitor],
    ..Rule::new(DataRisk::Downgrade, longer_monitor)
};

fn longer_monitor(draft: &mut Draft) -> Option<Change> {
    let ran_for = draft.evidence.ran_for.filter(|time| *time <= RAN_FOR_MAX)?;
    let seconds = (2 * ran_for.as_secs()).max(1).next_multiple_of(30);
    let monitor = SimDuration::from_secs(seconds);
    if draft.versions().all(|spec| spec.update.unwrap_or_default().monitor >= Some(monitor)) {
        return None;
    }
    let setting = ServiceOption::UpdateMonitor.set_to(format!("{seconds}s"));
    configure_updates(draft, UpdateConfigChange::Monitor(monitor), setting)
}

/// `max_failure_ratio: 0`.
pub const TOLERATE_NO_FAILURE: Rule = Rule {
    name: "failure ratio",
    explanation: "An update reacts to the first task that fails.",
    options: &[ServiceOption::UpdateMaxFailureRatio],
    ..Rule::new(DataRisk::Downgrade, tolerate_no_failure)
};

fn tolerate_no_failure(draft: &mut Draft) -> Option<Change> {
    let setting = ServiceOption::UpdateMaxFailureRatio.set_to(0);
    configure_updates(draft, UpdateConfigChange::MaxFailureRatioPpb(0), setting)
}

pub(crate) const HALF_AT_A_TIME: Rule = Rule {
    name: "parallelism",
    explanation: "An update replaces half of the tasks at once. That can be more than before: after a change of ports, \
                  only new tasks get requests.",
    options: &[ServiceOption::UpdateParallelism],
    prevents: NO_TASK,
    ..Rule::new(DataRisk::Concurrency, half_at_a_time)
};

fn half_at_a_time(draft: &mut Draft) -> Option<Change> {
    let half = draft.replicas()? / 2;
    if half > 1 && half != parallelism(draft)? { set_parallelism(draft, half) } else { None }
}

pub(crate) const ONE_AT_A_TIME: Rule = Rule {
    name: "parallelism",
    explanation: "An update replaces one task at a time, so that the others keep answering.",
    options: &[ServiceOption::UpdateParallelism],
    prevents: NO_TASK,
    symptom: Some(Symptom::Outage),
    ..Rule::new(DataRisk::None, one_at_a_time)
};

fn one_at_a_time(draft: &mut Draft) -> Option<Change> {
    if parallelism(draft)? > 1 { set_parallelism(draft, 1) } else { None }
}

pub(crate) const UPDATE_DELAY: Rule = Rule {
    name: "delay",
    explanation: "If the program needs time to listen or to warm up, an update waits that long after each task.",
    options: &[ServiceOption::UpdateDelay],
    prevents: &[Failure::NotListening, Failure::TooSlow, Failure::QueueFull],
    symptom: Some(Symptom::Outage),
    ..Rule::new(DataRisk::None, update_delay)
};

fn update_delay(draft: &mut Draft) -> Option<Change> {
    let server = &draft.program()?.server;
    let warm_up = server.slow_start.map(|start| start.lasts).unwrap_or_default();
    let seconds = whole_seconds(server.listens_after + warm_up);
    let delay = draft.specs().next().and_then(|spec| spec.update).unwrap_or_default().delay;
    // The pause comes between two tasks.
    let is_useless = draft.replicas() == Some(1) || delay >= SimDuration::from_secs(seconds);
    if seconds == 0 || draft.is_plan() && is_useless {
        return None;
    }
    let setting = ServiceOption::UpdateDelay.set_to(format!("{seconds}s"));
    configure_updates(draft, UpdateConfigChange::Delay(SimDuration::from_secs(seconds)), setting)
}

/// The largest number of tasks that an update replaces at once.
fn parallelism(draft: &Draft) -> Option<u64> {
    let task_count = match draft.specs().next()?.mode {
        ServiceMode::Replicated { replicas } => replicas,
        ServiceMode::Global => draft.setup.hosts.len() as u64,
        ServiceMode::ReplicatedJob { .. } | ServiceMode::GlobalJob => return None,
    };
    let defined = draft.specs().map(|spec| spec.update.unwrap_or_default().parallelism);
    let updated = draft.updates().flatten().filter_map(|change| {
        let SpecChange::Update(UpdateConfigChange::Parallelism(slots)) = change else { return None };
        Some(*slots)
    });
    defined.chain(updated).map(|slots| if slots == 0 { task_count } else { slots }).max()
}

fn set_order(draft: &mut Draft, order: UpdateOrder) -> Option<Change> {
    configure_updates(
        draft,
        UpdateConfigChange::Order(order),
        ServiceOption::UpdateOrder.set_to(order.name()),
    )
}

fn set_parallelism(draft: &mut Draft, slots: u64) -> Option<Change> {
    let setting = ServiceOption::UpdateParallelism.set_to(slots);
    configure_updates(draft, UpdateConfigChange::Parallelism(slots), setting)
}

/// Changes how the service is updated. None if it is never updated, or has this setting already.
fn configure_updates(draft: &mut Draft, change: UpdateConfigChange, setting: Setting) -> Option<Change> {
    let applies = draft.is_updated() && draft.set_flag(&SpecChange::Update(change));
    applies.then(|| Change::Settings(vec![setting]))
}
