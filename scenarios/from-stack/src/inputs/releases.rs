//! Which specs of a service have worked and which have failed, as far as the tasks in a dump show it.
use std::time::Duration;

use docker_api as api;
use dumps::Dump;
use dumps::errors::ErrorClass;
use dumps::history::{ServiceHistory, TaskRecord, histories};
use scenarios::api::convert;
use sim_core::kernel::{SortIndirect, SortedMap};
use sim_core::model::initial_state::FailureScope;
use sim_core::model::{ServiceSpec, TaskState};

use crate::fields::{Field, differences};
use crate::words::{age, quoted};

/// What a task may spend on starting and stopping.
const MARGIN: Duration = Duration::from_secs(20);

/// The specs in the task history of a service.
#[derive(Clone, Debug, Default)]
pub struct Releases {
    pub worked: Vec<ServiceSpec>,
    /// The latest first.
    pub failed: Vec<FailedRelease>,
}

/// A spec whose tasks have failed.
#[derive(Clone, Debug)]
pub struct FailedRelease {
    pub spec: ServiceSpec,
    /// The part of the spec that the error is about.
    pub scope: FailureScope,
    /// `rejected 3 min ago, "No such image"`
    pub evidence: String,
}

impl Releases {
    /// True if tasks have failed with this very spec.
    pub fn has_failed(&self, spec: &ServiceSpec) -> bool {
        self.failed.iter().any(|release| changes(&release.spec, spec).is_empty())
    }
}

/// The differences that a container notices.
pub fn changes(old: &ServiceSpec, new: &ServiceSpec) -> Vec<Field> {
    let is_noticed = |path: &str| {
        path.starts_with("deploy.resources.limits")
            || !["deploy.", "ports", "networks", "aliases", "labels.", "stop_"]
                .iter()
                .any(|prefix| path.starts_with(prefix))
    };
    differences(old, new, &|_| String::new()).into_iter().filter(|field| is_noticed(&field.path)).collect()
}

/// The releases of each service that has had a failed one, by its full name.
pub fn of(dump: &Dump) -> SortedMap<String, Releases> {
    let releases = |service: &ServiceHistory<'_>| {
        let spec = |record: &TaskRecord<'_>| {
            let task_template = record.task.spec.clone();
            let spec = api::ServiceSpec { task_template, ..service.service.spec.clone() };
            let mut create = convert::service(&spec).ok()?;
            convert::unpin(&mut create);
            Some(create.spec)
        };
        let release = |record: &TaskRecord<'_>| {
            let evidence = format!(
                "{} {} ago{}",
                record.state.name().to_lowercase(),
                age(record.age),
                quoted(record.error())
            );
            Some(FailedRelease { spec: spec(record)?, scope: scope(record), evidence })
        };
        let failed: Vec<_> = failures(service).into_iter().filter_map(release).collect();
        let worked = || {
            let tasks = by_spec(service).into_iter().filter_map(|tasks| working(service, &tasks).next());
            tasks.filter_map(spec).collect()
        };
        (!failed.is_empty()).then(|| (service.name().to_owned(), Releases { worked: worked(), failed }))
    };
    histories(dump).iter().filter_map(releases).collect()
}

/// For each spec, the last task that has failed with it, unless another has worked since. The latest first.
pub fn failures<'h, 'a>(service: &'h ServiceHistory<'a>) -> Vec<&'h TaskRecord<'a>> {
    let last = |tasks: Vec<&'h TaskRecord<'a>>| {
        // What keeps a task from starting may be on one node only.
        let is_over = |end: &TaskRecord<'_>| {
            working(service, &tasks).any(|record| match end.may_have_run() {
                true => record.runs() || record.age <= end.age,
                false => record.task.node_id == end.task.node_id && (record.runs() || record.age <= end.age),
            })
        };
        tasks
            .iter()
            .copied()
            .filter(|record| has_failed(service, record) && !is_over(record))
            .min_by_key(|record| record.age)
    };
    let mut failures: Vec<_> = by_spec(service).into_iter().filter_map(last).collect();
    failures.sort_indirect_by_key(|record| record.age);
    failures
}

/// The tasks of a service, grouped by what their containers get.
fn by_spec<'h, 'a>(service: &'h ServiceHistory<'a>) -> Vec<Vec<&'h TaskRecord<'a>>> {
    let mut groups: Vec<Vec<&TaskRecord<'_>>> = Vec::new();
    for record in service.tasks() {
        let is_same = |other: &api::TaskSpec| {
            (&other.container_spec, &other.resources, &other.log_driver)
                == (
                    &record.task.spec.container_spec,
                    &record.task.spec.resources,
                    &record.task.spec.log_driver,
                )
        };
        match groups.iter_mut().find(|group| is_same(&group[0].task.spec)) {
            Some(group) => group.push(record),
            None => groups.push(vec![record]),
        }
    }
    groups
}

fn scope(task: &TaskRecord<'_>) -> FailureScope {
    task.class().map_or(FailureScope::Container, ErrorClass::scope)
}

/// True if a task has soon ended by itself, for a reason that may lie in its spec. A task does not show its published ports.
fn has_failed(service: &ServiceHistory<'_>, task: &TaskRecord<'_>) -> bool {
    // The program of a service whose tasks last is not meant to end.
    let is_meant_to_last = || {
        !service.is_job()
            && service.tasks().any(|other| other.runs() && other.age > task.lifetime() * 2 + MARGIN)
            && !service.tasks().any(|other| other.is_current && other.state == TaskState::Complete)
    };
    (matches!(task.state, TaskState::Failed | TaskState::Rejected)
        || task.state == TaskState::Complete && is_meant_to_last())
        && (!task.may_have_run() || task.is_short_lived() && !task.may_have_rebooted())
        && !matches!(task.class(), Some(ErrorClass::Evicted | ErrorClass::NoContainer))
        && !matches!(scope(task), FailureScope::Node | FailureScope::Ports)
}

/// The tasks of one spec that have lasted clearly longer than those of a crash loop. An update also stops the task
/// that sits out its restart delay, or is the next to fail.
fn working<'h, 'a>(
    service: &ServiceHistory<'_>,
    tasks: &[&'h TaskRecord<'a>],
) -> impl Iterator<Item = &'h TaskRecord<'a>> {
    let crashes = tasks.iter().filter(|record| has_failed(service, record) && record.may_have_run());
    let is_loop = crashes.clone().count() > 1;
    let lifetime_min = crashes
        .filter(|_| is_loop)
        .min_by_key(|record| record.age)
        .map_or(Duration::ZERO, |record| record.took * 2)
        + MARGIN;
    tasks.iter().copied().filter(move |record| match record.runs() {
        true => record.age > lifetime_min || lifetime_min == MARGIN,
        false => record.may_have_run() && record.lifetime() > lifetime_min,
    })
}
