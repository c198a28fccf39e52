//! Questions about a named object, for which an unknown name is an error.
use std::collections::BTreeMap;
use std::fmt;
use std::ops::RangeInclusive;

use reports::locale::Locale;
use reports::{PlacementExplanation, Run, ScenarioInfo, Text, UnknownSubject, why, why_in};
use sim_core::Volumes;
use sim_core::kernel::SortIndirect;
use sim_core::model::{HostId, TaskId, Volume};

use super::{Cluster, ServiceStatus, SimTime};
use crate::placement::{self, GroupTasks, Grouping};
use crate::suggest;

/// The kind of a name that can belong to anything.
const SUBJECT: &str = "subject";

/// Why a question about a cluster has no answer.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum QueryError {
    /// Nothing of this kind has the name.
    #[non_exhaustive]
    UnknownName {
        /// What was looked for: `host`, `service`, `task`, `traffic source` or `grouping`, or `subject` if it could be anything.
        kind: &'static str,
        /// The name.
        name: String,
        /// The closest known name, if there is one, and the list of known names.
        help: String,
    },
    /// The answer is in the managers' store, and no manager runs.
    NoManager,
    /// No decision about this task was recorded, and no leader's scheduler can place it now.
    NoDecision(String),
}

impl QueryError {
    pub(super) fn unknown<'a>(
        kind: &'static str,
        name: &str,
        known: impl IntoIterator<Item = &'a str>,
    ) -> Self {
        let help = suggest::help(name, known, &format!("{kind}s"));
        QueryError::UnknownName { kind, name: name.to_owned(), help }
    }
}

impl fmt::Display for QueryError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            QueryError::UnknownName { kind: SUBJECT, name, help } => {
                write!(f, "nothing is named `{name}` in the run: {help}")
            }
            QueryError::UnknownName { kind, name, help } => write!(f, "unknown {kind} `{name}`: {help}"),
            QueryError::NoManager => write!(f, "no manager runs, so the store cannot be read"),
            QueryError::NoDecision(task) => write!(
                f,
                "no decision about `{task}` was recorded, and there is no leader or the task was deleted: \
                 start the cluster with `explained()` to record decisions"
            ),
        }
    }
}

impl std::error::Error for QueryError {}

impl Cluster {
    /// The volumes that `docker volume ls` lists on a host, in the order of their names.
    ///
    /// # Panics
    /// If the cluster has no such host.
    #[must_use]
    pub fn volumes_on(&self, host: &str) -> Vec<&Volume> {
        self.simulation.view().volumes_of_host(self.host(host)).collect()
    }

    /// Which copy of data each task sees, and what has become of the data of each service.
    #[must_use]
    pub fn volumes(&self) -> &Volumes {
        self.simulation.view().volumes()
    }

    /// Explains the state of a task (`web.5`), service, node, host or traffic source, as `swarm-sim why` does.
    ///
    /// # Errors
    /// If nothing has this name.
    pub fn try_why(&self, name: &str) -> Result<Text, QueryError> {
        self.try_why_with(name, &self.info(), |_, _| None)
    }

    /// Like [`Cluster::try_why`], with the command names of a scenario. To say why a task got its node, it repeats the time in which the
    /// task waited for one. `replay` returns a copy of this cluster at the end of a span of time, having passed it to the
    /// given function at the start of the span.
    ///
    /// # Errors
    /// If nothing has this name.
    #[doc(hidden)]
    pub fn try_why_with(
        &self,
        name: &str,
        scenario: &ScenarioInfo,
        replay: impl FnOnce(RangeInclusive<SimTime>, &dyn Fn(&mut Cluster)) -> Option<Cluster>,
    ) -> Result<Text, QueryError> {
        self.try_why_in(name, scenario, Locale::ENGLISH, replay)
    }

    /// Like [`Cluster::try_why_with`], in the language of `locale`.
    ///
    /// # Errors
    /// If nothing has this name.
    #[doc(hidden)]
    pub fn try_why_in(
        &self,
        name: &str,
        scenario: &ScenarioInfo,
        locale: Locale,
        replay: impl FnOnce(RangeInclusive<SimTime>, &dyn Fn(&mut Cluster)) -> Option<Cluster>,
    ) -> Result<Text, QueryError> {
        let recording = self.recording();
        let run = Run::new(scenario, &recording, &self.simulation);
        let unknown = |unknown: UnknownSubject| {
            let help = suggest::help(name, unknown.known.iter().map(String::as_str), "known subjects");
            QueryError::UnknownName { kind: SUBJECT, name: unknown.name, help }
        };
        let request = why(&run, name).map_err(unknown)?.placement_request();
        let mut decisions = self.simulation.explanations().to_vec();
        if let Some((request, span)) = request
            && let Some(copy) = replay(span, &|copy: &mut Cluster| copy.simulation.explain(request.clone()))
        {
            decisions.extend_from_slice(copy.simulation.explanations());
        }
        let run = Run { placement: Some(PlacementExplanation { task: name, decisions: &decisions }), ..run };
        why_in(&run, name, locale).map(|answer| answer.text()).map_err(unknown)
    }

    fn info(&self) -> ScenarioInfo {
        ScenarioInfo { seed: self.simulation.view().seed(), ..ScenarioInfo::default() }
    }

    /// Explains why the newest task of this name (`web.2`, `agent.w1`) got its node or waits for one, with the verdict on
    /// each node. Unless the cluster is [`explained`](super::ClusterBuilder::explained), it says where the task would go
    /// now.
    ///
    /// # Errors
    /// If no task has had this name, or if there is no decision to show.
    pub fn explain(&self, task: &str) -> Result<String, QueryError> {
        let id = self.find_task(task)?;
        let simulation = &self.simulation;
        let name = self.objects().task_name(id);
        let name_of = |node| self.objects().node_name(node);
        let of_swarmkit = simulation.explanations().iter().rfind(|decision| decision.task == id);
        let of_policy = simulation.policy_explanations().iter().rfind(|decision| decision.task == id);
        let recorded = of_swarmkit.map(|decision| decision.text_about(&name, name_of));
        if let Some(text) = recorded.or_else(|| of_policy.map(|decision| decision.text_about(&name, name_of)))
        {
            return Ok(text);
        }
        let view = simulation.view();
        let now = self.now();
        let text = view.explain_now(id, now).map(|decision| decision.text_about(&name, name_of));
        let text = text
            .or_else(|| view.explain_policy_now(id, now).map(|decision| decision.text_about(&name, name_of)));
        text.map(|text| format!("If it were placed now: {text}"))
            .ok_or_else(|| QueryError::NoDecision(task.to_owned()))
    }

    /// The state of a service that must exist.
    ///
    /// # Errors
    /// If the cluster has no such service.
    pub fn try_service(&self, name: &str) -> Result<ServiceStatus, QueryError> {
        self.status_of(name).ok_or_else(|| QueryError::unknown("service", name, self.services()))
    }

    /// The tasks of a service in each group of nodes, as an expectation with `per` counts them. `per` is `node`, `zone` or
    /// `node.labels.KEY`. A group counts if the constraints of the service allow one of its nodes, even if that is down or drained. Empty
    /// while the service does not exist, as for [`Cluster::tasks`].
    ///
    /// # Errors
    /// If `per` has none of these forms.
    pub fn tasks_per(&self, service: &str, per: &str) -> Result<BTreeMap<String, GroupTasks>, QueryError> {
        let grouping =
            Grouping::parse(per).ok_or_else(|| QueryError::unknown("grouping", per, Grouping::FORMS))?;
        if !self.service(service).exists() {
            return Ok(BTreeMap::new());
        }
        Ok(placement::tasks_per(service, &grouping, self.objects(), self.simulation.view()))
    }

    /// Succeeds if a service has had this name.
    pub(super) fn find_past_service(&self, name: &str) -> Result<(), QueryError> {
        let known = || self.objects().services().map(|(_, service)| service.name.as_str());
        if known().any(|known_name| known_name == name) {
            Ok(())
        } else {
            Err(QueryError::unknown("service", name, known()))
        }
    }

    /// Lets a harness know that a service was asked for in vain.
    pub(super) fn record_missing_service(&self, name: &str) {
        if let Some(mut missed) = self.missed.as_ref().and_then(|missed| missed.lock().ok())
            && !missed.contains(name)
        {
            missed.insert(name.to_owned());
        }
    }

    pub(super) fn find_host(&self, name: &str) -> Result<HostId, QueryError> {
        let setup = self.simulation.view().setup();
        let known = setup.hosts.values().map(|host| host.name.as_str());
        setup.host(name).ok_or_else(|| QueryError::unknown("host", name, known))
    }

    /// The newest task of this name.
    pub(crate) fn find_task(&self, name: &str) -> Result<TaskId, QueryError> {
        let objects = self.objects();
        let ids = || objects.tasks().map(|(id, _)| id);
        ids().filter(|id| objects.task_name(*id) == name).last().ok_or_else(|| {
            let mut known: Vec<String> = ids().map(|id| objects.task_name(id)).collect();
            known.sort_indirect();
            known.dedup();
            QueryError::unknown("task", name, known.iter().map(String::as_str))
        })
    }

    /// Makes a report of the run so far.
    pub(super) fn report<T>(&self, make: impl FnOnce(&Run<'_>) -> T) -> T {
        let recording = self.recording();
        let scenario = self.info();
        make(&Run::new(&scenario, &recording, &self.simulation))
    }
}
