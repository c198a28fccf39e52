//! Whether a rollback can still undo a failed update. Swarm keeps one previous spec, which every later update replaces.
use reports::analysis::setbacks::Setback;
use scenarios::runner::RunOutcome;
use sim_core::model::ServiceSpec;

/// True if at the end the service has no previous spec, or one with its present tasks, or one whose tasks have failed too.
pub(super) fn is_futile(name: &str, setback: &Setback, outcome: &RunOutcome) -> bool {
    let (recording, store) = (&outcome.recording, outcome.simulation.view().store());
    let Some(service) = store.zip(setback.service).and_then(|(store, id)| store.service(id)) else {
        return false;
    };
    let Some(previous) = &service.previous_spec else { return true };
    if has_same_tasks(previous, &service.spec) {
        return true;
    }
    for update in recording.obstacles().updates(service.id).iter().rev() {
        let spec = recording.specs.until(name, update.period.start).next_back();
        if spec.is_some_and(|spec| has_same_tasks(spec, previous)) {
            // A task that a fault or a command has ended says nothing about its spec.
            return update.failure.is_some_and(|ended| ended.failure.is_some());
        }
    }
    false
}

fn has_same_tasks(first: &ServiceSpec, second: &ServiceSpec) -> bool {
    first.task == second.task && first.endpoint == second.endpoint
}
