//! What is broken before a deployment, and whether the deployment repairs it.
use std::sync::Arc;

use dumps::Dump;
use dumps::errors::ErrorClass;
use from_stack::fields::differences;
use from_stack::inputs::Prepared;
use from_stack::inputs::assumed::eligible;
use from_stack::specs::{existing, replicas};
use from_stack::trial::{Runs, ServiceOutcome, full_name};
use from_stack::words::list;
use scenarios::budget::Meter;
use scenarios::sites::calls;
use sim_core::kernel::{SortedMap, SortedSet};
use sim_core::model::command::ServiceCreate;
use sim_core::model::initial_state::{FailureEnd, FailureScope, TaskFailure, TaskFlag};
use sim_core::model::setup::ExistingService;
use sim_core::model::{ObjectId, ServiceSpec, TaskState};

use crate::doctor::{Checkup, Diagnosis, Topic};
use crate::findings::versions::{is_downgrade, refuses_data};
use crate::findings::{self, Finding, Level, kinds};

/// A problem of the stack or of the nodes.
#[derive(Clone, Debug)]
pub(crate) struct Broken {
    pub(crate) diagnosis: Diagnosis,
    /// True if its services of the stack are well after every run. None if the runs cannot show that.
    pub(crate) is_repaired: Option<bool>,
    /// True if the runs take it for granted that failures whose cause the dump does not show end, or that they go on.
    pub(crate) is_assumed: bool,
    /// True if its tasks get the spec from before the last change, which is not known to have failed.
    goes_back: bool,
    /// True if findings about its settings compare the files with the spec from before its update.
    compares_earlier: bool,
}

/// The problems that `doctor` finds in a dump without trials. Routes are left out, because the findings have them.
pub(super) fn diagnoses(dump: &Dump) -> Vec<Diagnosis> {
    let matters =
        |diagnosis: &Diagnosis| diagnosis.level == Level::Problem && diagnosis.topic != Topic::Routes;
    Checkup::untried(dump).diagnoses.into_iter().filter(matters).collect()
}

/// Assumes that failing programs work if the deployment lets them reach more: a network, or a service that they name.
pub(super) fn assume_callers_recover(prepared: &mut Prepared, diagnoses: &[Diagnosis]) {
    if prepared.setup.initial_state.failures.is_empty() {
        return;
    }
    free_addresses(prepared);
    forget_doubtful_writers(prepared);
    leave_failing_nodes(prepared);
    let before = reachable_names(existing(&prepared.setup));
    let after = reachable_names(existing(&prepared.setup).chain(&prepared.deploy.services));
    let mut callers: Vec<&String> = after.difference(&before).map(|(caller, _)| caller).collect();
    if diagnoses.iter().any(|diagnosis| !diagnosis.callers.is_empty()) {
        let mut runs = Runs::new(prepared, Meter::SILENT);
        runs.add(1..=1);
        let is_back = |diagnosis: &&Diagnosis| {
            let outcomes = outcomes_of(diagnosis, &runs);
            !outcomes.is_empty() && outcomes.iter().all(|run| run.is_healthy && !run.is_down)
        };
        callers.extend(diagnoses.iter().filter(is_back).flat_map(|diagnosis| &diagnosis.callers));
    }
    let state = &prepared.setup.initial_state;
    for service in &prepared.setup.initial.existing.services {
        let name = &service.create.spec.annotations.name;
        let is_failing = |index| {
            state
                .tasks
                .get(&(name.clone(), index))
                .is_some_and(|task| task.flags.contains(&TaskFlag::Failing))
        };
        let working = service
            .tasks
            .iter()
            .enumerate()
            .filter(|(index, task)| task.state == TaskState::Running && !is_failing(*index));
        if callers.contains(&name) && state.failures.contains_key(name) {
            prepared.recovering.insert(name.clone(), working.count() as u64);
        }
    }
    let failures = &mut Arc::make_mut(&mut prepared.setup).initial_state.failures;
    for (_, of_service) in failures.iter_mut().filter(|(name, _)| callers.contains(name)) {
        of_service.retain(|failure| failure.depends_on != FailureScope::Container);
    }
}

/// An import takes the previous spec to have written the data if no task in the history has. If the files go back to a version
/// that could not read that, the previous spec may just as well have refused the data too.
fn forget_doubtful_writers(prepared: &mut Prepared) {
    let goes_back = |service: &&ExistingService| {
        let name = &service.create.spec.annotations.name;
        let new = deployed_service(prepared, name);
        let is_older = service.previous.as_ref().zip(new).is_some_and(|(old, new)| {
            let (old, new) = (&old.spec.task.container.image, &new.spec.task.container.image);
            is_downgrade(old, new) && refuses_data(&prepared.setup, new, old) == Some(true)
        });
        prepared.data_nodes.get(name).is_some_and(|nodes| !nodes.has_writers()) && is_older
    };
    let services = prepared.setup.initial.existing.services.iter().filter(goes_back);
    let names: Vec<String> = services.map(|service| service.create.spec.annotations.name.clone()).collect();
    let tasks = &mut Arc::make_mut(&mut prepared.setup).initial_state.tasks;
    for (_, task) in tasks.iter_mut().filter(|((name, _), _)| names.contains(name)) {
        task.flags.retain(|flag| *flag != TaskFlag::LastWriter);
    }
}

/// Ends the failures that may lie in a node, if the files keep a service off all nodes on which its tasks have failed.
fn leave_failing_nodes(prepared: &mut Prepared) {
    let setup = &prepared.setup;
    let leaves = |service: &&ExistingService| {
        let old = &service.create.spec;
        let new = deployed_service(prepared, &old.annotations.name);
        new.filter(|new| new.spec.task.constraints() != old.task.constraints()).is_some_and(|new| {
            let allowed = eligible(setup, &new.spec);
            let mut failed = service
                .tasks
                .iter()
                .filter(|task| task.older.is_none() && !task.error.is_empty() && task.state.is_terminal());
            failed.all(|task| !allowed.contains(&task.host.index()))
        })
    };
    let services = setup.initial.existing.services.iter().filter(leaves);
    let names: Vec<String> = services.map(|service| service.create.spec.annotations.name.clone()).collect();
    let failures = &mut Arc::make_mut(&mut prepared.setup).initial_state.failures;
    for (_, of_service) in failures.iter_mut().filter(|(name, _)| names.contains(name)) {
        of_service.retain(|failure| {
            matches!(failure.depends_on, FailureScope::User | FailureScope::Program | FailureScope::Limits)
        });
    }
}

/// Ends the rejections for lack of addresses if the deployment scales a service down. The runs allocate addresses themselves.
fn free_addresses(prepared: &mut Prepared) {
    let has_fewer = |old: &ServiceCreate| {
        let new = deployed_service(prepared, &old.spec.annotations.name);
        new.is_some_and(|new| replicas(&new.spec) < replicas(&old.spec))
    };
    let lacks_address = |failure: &TaskFailure| matches!(&failure.end, FailureEnd::Rejected(error) if ErrorClass::of(error) == Some(ErrorClass::NoAddress));
    if existing(&prepared.setup).any(has_fewer) {
        let failures = &mut Arc::make_mut(&mut prepared.setup).initial_state.failures;
        failures.values_mut().for_each(|of_service| of_service.retain(|failure| !lacks_address(failure)));
    }
}

/// The service with this full name as the new files have it.
fn deployed_service<'a>(prepared: &'a Prepared, name: &str) -> Option<&'a ServiceCreate> {
    prepared.deploy.services.iter().find(|create| create.spec.annotations.name == name)
}

/// Each service with each of its networks and each name that it resolves. Of services with one name, the last counts.
fn reachable_names<'a>(services: impl Iterator<Item = &'a ServiceCreate>) -> SortedSet<(String, String)> {
    let by_name: SortedMap<_, _> = services.map(|create| (&create.spec.annotations.name, create)).collect();
    let calls = calls::with_commands(
        &by_name.values().copied().filter(|create| replicas(&create.spec) != Some(0)).collect::<Vec<_>>(),
    );
    let networks = by_name.into_iter().flat_map(|(name, create)| {
        create.networks.iter().map(|attachment| (name.clone(), attachment.network.clone()))
    });
    calls
        .into_iter()
        .filter(|call| call.resolves)
        .map(|call| (call.caller, call.host))
        .chain(networks)
        .collect()
}

/// The outcome in each run of each service of a diagnosis, without the services that only fail as its callers.
fn outcomes_of<'a>(diagnosis: &'a Diagnosis, runs: &'a Runs<'_>) -> Vec<&'a ServiceOutcome> {
    let services = diagnosis.services.iter().filter(|name| !diagnosis.callers.contains(name));
    services.flat_map(|name| runs.of(name)).collect()
}

/// Judges whether the deployment repairs each diagnosis that concerns the stack, the swarm or its nodes.
pub(super) fn judge(diagnoses: Vec<Diagnosis>, findings: &[Finding], runs: &Runs<'_>) -> Vec<Broken> {
    let is_relevant = |diagnosis: &Diagnosis| {
        let is_of_stack = diagnosis.services.iter().any(|name| runs.of(name).next().is_some());
        is_of_stack || matches!(diagnosis.topic, Topic::Swarm | Topic::Nodes)
    };
    diagnoses
        .into_iter()
        .filter(is_relevant)
        .map(|diagnosis| judge_diagnosis(diagnosis, findings, runs))
        .collect()
}

fn judge_diagnosis(diagnosis: Diagnosis, findings: &[Finding], runs: &Runs<'_>) -> Broken {
    let outcomes = outcomes_of(&diagnosis, runs);
    let is_diagnosed = |name: &str| diagnosis.services.contains(&full_name(runs, name));
    let related: Vec<&Finding> =
        findings.iter().filter(|finding| finding.service.as_deref().is_some_and(is_diagnosed)).collect();
    let is_repaired = is_repaired(&diagnosis, &outcomes, &related);

    let tasks_fail = diagnosis.topic == Topic::FailingTasks || diagnosis.hides_failure;
    let has_failed_before = related.iter().any(|finding| finding.code == kinds::failed_before::KIND.code);
    let assumed_failures = &runs.prepared.setup.initial_state.failures;
    let keeps_failing =
        |name: &String| assumed_failures.get(name).is_some_and(|failures| !failures.is_empty());
    let is_assumed = match is_repaired {
        Some(true) => tasks_fail || has_failed_before,
        Some(false) => diagnosis.services.iter().any(keeps_failing),
        None => false,
    };
    let goes_back = tasks_fail && !has_failed_before && outcomes.iter().all(|run| goes_back(run));

    let has_earlier_spec = diagnosis.services.iter().any(|name| runs.prepared.last_working(name).is_some());
    let has_finding_about_settings = related.iter().any(|finding| {
        finding.level != Level::Note
            && finding.topic() == Some(findings::Topic::Settings)
            && finding.code != kinds::failed_before::KIND.code
    });
    let compares_earlier = has_earlier_spec && has_finding_about_settings;
    Broken { diagnosis, is_repaired, is_assumed, goes_back, compares_earlier }
}

/// True if the services of a diagnosis run again in all `outcomes`. None if that shows no repair: they are all stopped,
/// the diagnosis is about data, or their `findings` say that they run without their data.
fn is_repaired(diagnosis: &Diagnosis, outcomes: &[&ServiceOutcome], findings: &[&Finding]) -> Option<bool> {
    let is_stopped =
        |run: &&ServiceOutcome| run.after.as_deref().is_none_or(|spec| replicas(spec) == Some(0));
    if outcomes.iter().all(is_stopped) || diagnosis.topic == Topic::Data {
        return None;
    }
    let runs_again = outcomes.iter().all(|run| run.is_healthy || is_stopped(run));
    let data_losses = [kinds::volume_left_behind::KIND.code, kinds::starts_without_data::KIND.code];
    let loses_data =
        findings.iter().any(|finding| data_losses.contains(&finding.code) && finding.level == Level::Problem);
    if runs_again && loses_data { None } else { Some(runs_again) }
}

/// True if the tasks get the spec that they had before the last change.
fn goes_back(run: &ServiceOutcome) -> bool {
    let differs = |old: &Option<Arc<ServiceSpec>>| {
        let fields = differences(old.as_ref()?, run.after.as_ref()?, &|id| format!("{id:?}"));
        Some(fields.iter().any(|field| field.replaces_tasks))
    };
    differs(&run.before) == Some(true) && differs(&run.previous) == Some(false)
}

impl Broken {
    /// The paragraph that begins with `Broken now:`, and says whether the deployment repairs the problem.
    pub(crate) fn text(&self) -> String {
        let Diagnosis { text, topic, notes, callers, .. } = &self.diagnosis;
        let effect = match (self.is_repaired, topic) {
            (Some(true), _) if self.goes_back => {
                "This deployment repairs it by going back to the previous spec, assuming that it works."
            }
            (Some(true), _) if self.is_assumed && *topic != Topic::FailingTasks => {
                "This deployment repairs it if the tasks work once they have a node. That was assumed, not checked."
            }
            (Some(true), _) if self.is_assumed => {
                "This deployment repairs it only if its change removes the cause. That was assumed, not checked."
            }
            (Some(true), Topic::Swarm | Topic::Nodes) => "This deployment gets those of the stack going.",
            (Some(true), _) => "This deployment repairs it.",
            (Some(false), _) if self.is_assumed => {
                "This deployment does not repair it, assuming that the cause is still there, on untried nodes too."
            }
            (Some(false), _) => "This deployment does not repair it.",
            (None, _) => "`swarm-sim doctor` says more.",
        };
        let recovery =
            (!callers.is_empty()).then(|| format!("The recovery of {} is assumed.", list(callers)));
        let notes = recovery.iter().chain(notes).filter(|_| self.is_repaired == Some(true));
        let comparison = self
            .compares_earlier
            .then(|| "Findings compare the files with the spec from before that update.".to_owned());
        notes
            .chain(&comparison)
            .fold(format!("Broken now: {text} {effect}"), |text, note| format!("{text} {note}"))
    }
}
