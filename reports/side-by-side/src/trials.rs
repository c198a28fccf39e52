//! Settings that would change the outcome under Kubernetes. Each is reported only if a further run confirms it.
use std::sync::Arc;

use kubernetes::Fact;
use kubernetes::fact::{ContainerEvent, Deletion, NodeEvent, PodEvent};
use kubernetes::setup::{Action, Amount, Budget, Command, Kind, Workload};
use kubernetes::traffic::Loss;
use reports::phrases;
use sim_core::kernel::{SimDuration, SortedSet};

use crate::horizon;
use crate::sides::{Narrator, ServiceRun, Side};
use crate::translation::EXTENSION_MAX;
use crate::{Comparison, End, Measure, Metric, Settings, Value, metrics};

/// The metrics that a trial reports, if they change.
const REPORTED: [Measure; 5] = [
    Measure::TimeToUpdate,
    Measure::TimeToHeal,
    Measure::FewestServing,
    Measure::ServingAtEnd,
    Measure::RequestsLost,
];

/// A further run under Kubernetes.
#[derive(Clone, Debug)]
pub(crate) struct Trial {
    /// What is different: ``With `toleration: 30s` ``.
    pub(crate) change: String,
    /// The metrics that it changes, each with its value in the first run.
    pub(crate) effects: Vec<(Metric, Value)>,
    /// What the change costs, or why it was not tried.
    pub(crate) remark: String,
}

impl Comparison {
    /// Tries the usual remedies for what has happened under Kubernetes. That takes up to six further runs of it.
    #[must_use]
    pub fn with_trials(mut self) -> Self {
        if self.metrics.iter().all(|metric| metric.kubernetes == Value::NotSimulated) {
            return self;
        }
        // Any change of timing would alter how far a failing version gets. Only one setting is a remedy for that.
        let remedies = match self.failing_updates().next() {
            Some(_) => vec![self.try_min_ready()],
            None => vec![
                self.try_toleration(),
                self.try_min_ready(),
                self.try_budget(),
                self.try_pre_stop(),
                self.try_stop_first(),
            ],
        };
        self.trials = [self.try_without_repair()].into_iter().chain(remedies).flatten().collect();
        self
    }

    fn has_fact(&self, is_wanted: impl Fn(&Fact) -> bool) -> bool {
        self.outcome.facts.iter().any(|record| is_wanted(&record.fact))
    }

    fn workloads(&self) -> impl Iterator<Item = &Workload> {
        self.outcome.store.workloads().map(|(_, workload)| &*workload.spec)
    }

    /// The metrics that differ in a run with another set-up, and a sentence if something does not finish in that run.
    fn effects(&self, setup: kubernetes::Setup) -> (Vec<(Metric, Value)>, Option<&'static str>) {
        let limit = self.ended() + EXTENSION_MAX;
        let end = match self.end {
            End::AsPlanned => self.ended(),
            End::WhenSettled => {
                horizon::extended_end(horizon::last_reaction(setup.clone(), self.seed, limit), self.ended())
            }
        };
        let outcome = crate::run_kubernetes(&setup, self.seed, end);
        let mut translation = self.translation.clone();
        translation.setup = setup;
        let side = Side::of_kubernetes(&translation, &outcome);
        // Nothing is offered that has two containers write to the same data.
        if translation.writers.iter().any(|name| side.services.get(name).is_some_and(ServiceRun::had_surplus))
        {
            return (Vec::new(), None);
        }
        // The loss of a node has waited for the updates of the first run. It says nothing about one that now takes longer.
        let is_overtaken = |metric: &Metric| {
            let update = side.services.get(self.service_of(metric)).and_then(|run| run.updates.last());
            translation.is_paced
                && update.is_some_and(|(_, ended)| translation.disruptions.iter().any(|(at, _)| at < ended))
        };
        let tried = metrics::of(&self.swarm, &side, &translation.gaps);
        let is_stuck = |metric: &Metric| {
            metric.measure == Measure::TimeToUpdate
                && metric.kubernetes == Value::Unfinished
                && !is_overtaken(metric)
        };
        let unfinished = match Narrator::new(&translation, &outcome).unfinished_drains().next() {
            Some(_) => Some("But the drain does not finish."),
            None => tried.iter().any(is_stuck).then_some("The update does not finish."),
        };
        let effect = |metric: Metric| {
            let before = &self.metric(metric.measure, &metric.subject)?.kubernetes;
            // Whether a container that keeps failing runs at the last moment is chance.
            let is_chance = matches!(metric.measure, Measure::ServingAtEnd | Measure::TimeToHeal)
                && self.keeps_failing(&metric.subject);
            (REPORTED.contains(&metric.measure) && !is_chance && before.differs(&metric.kubernetes))
                .then(|| (metric, before.clone()))
        };
        (tried.into_iter().filter(|metric| !is_overtaken(metric)).filter_map(effect).collect(), unfinished)
    }

    /// Runs Kubernetes again after `apply` has changed all workloads. `None` if no reported metric changes.
    fn try_change(&self, change: String, remark: &str, apply: impl Fn(&mut Workload)) -> Option<Trial> {
        let mut setup = self.translation.setup.clone();
        for (_, action) in &mut setup.steps {
            if let Action::Kubectl(Command::Apply(workload)) = action {
                apply(Arc::make_mut(workload));
            }
        }
        let (effects, unfinished) = self.effects(setup);
        (!effects.is_empty()).then(|| Trial {
            change,
            effects,
            remark: unfinished.unwrap_or(remark).to_owned(),
        })
    }

    fn try_setting(&self, remark: &str, set: impl FnOnce(&mut Settings)) -> Option<Trial> {
        let mut settings = Settings::default();
        set(&mut settings);
        let change = format!("With `kubernetes: {{ {} }}`", settings.keys().concat());
        self.try_change(change, remark, |workload| crate::settings::apply_settings(settings, workload))
    }

    /// Tries the run without any host coming back, if one came back before pods were evicted. It shows how long
    /// healing would take.
    fn try_without_repair(&self) -> Option<Trial> {
        let was_in_time = self.has_fact(|fact| matches!(fact, Fact::Node(_, NodeEvent::Ready(true))))
            && !self.has_fact(|fact| matches!(fact, Fact::Pod(_, PodEvent::Deleting(Deletion::Taint))));
        if !was_in_time
            || self.end == End::AsPlanned
            || self.translation.setup.nodes.iter().any(|node| node.is_off)
        {
            return None;
        }
        let mut setup = self.translation.setup.clone();
        setup.steps.retain(|(_, action)| !matches!(action, Action::Start(_) | Action::Thaw(_)));
        setup.traffic.clear();
        let (mut effects, _) = self.effects(setup);
        effects.retain(|(metric, _)| {
            metric.measure == Measure::TimeToHeal && matches!(metric.kubernetes, Value::Time(_))
        });
        (!effects.is_empty()).then(|| Trial {
            change: "Under Kubernetes, if no host came back".to_owned(),
            effects,
            remark: String::new(),
        })
    }

    /// Tries a toleration of 30 s if a node was tainted, unless that could give data a second writer.
    fn try_toleration(&self) -> Option<Trial> {
        let short = SimDuration::from_secs(30);
        let is_longer = self.workloads().any(|workload| workload.template.toleration > short);
        if !is_longer || !self.has_fact(|fact| matches!(fact, Fact::Node(_, NodeEvent::Tainted(true)))) {
            return None;
        }
        // The pod of a DaemonSet is never evicted.
        let evicted = self
            .workloads()
            .filter(|workload| workload.kind != Kind::DaemonSet)
            .map(|workload| workload.name.clone());
        let writers: SortedSet<String> =
            evicted.filter(|name| self.translation.writers.contains(name)).collect();
        if !writers.is_empty() {
            let writers = phrases::list(writers);
            let remark = format!("If the node is only cut off, it can give {writers} a second writer.");
            return Some(Trial {
                change: "A shorter toleration was not tried".to_owned(),
                effects: Vec::new(),
                remark,
            });
        }
        self.try_setting("Brief outages then evict pods too.", |settings| settings.toleration = Some(short))
    }

    /// Tries a `minReadySeconds` that outlasts the failing pods of an update. Without it, a pod that is ready for a
    /// moment before it fails counts as a success.
    fn try_min_ready(&self) -> Option<Trial> {
        let store = &self.outcome.store;
        let lifetime = |fact: &Fact| {
            let Fact::Container(pod, ContainerEvent::Exited(_)) = fact else { return None };
            let is_update = store[store[*pod].set].revision > 1;
            store.template(*pod).program.exit.filter(|_| is_update).map(|exit| exit.after)
        };
        let longest = self.outcome.facts.iter().filter_map(|record| lifetime(&record.fact)).max()?;
        let wait = SimDuration::from_secs((longest.as_secs() + 8) / 5 * 5);
        let is_longer = self.workloads().all(|workload| workload.min_ready < wait) && wait.as_secs() <= 120;
        is_longer.then(|| self.try_setting("", |settings| settings.min_ready = Some(wait)))?
    }

    /// Tries a PodDisruptionBudget of one unavailable pod, if a drain has evicted pods without any budget.
    fn try_budget(&self) -> Option<Trial> {
        let drains = self.has_fact(|fact| matches!(fact, Fact::Pod(_, PodEvent::Deleting(Deletion::Drain))));
        let budget = Some(Budget::MaxUnavailable(Amount::Pods(1)));
        let is_new = self.workloads().all(|workload| workload.budget.is_none());
        (drains && is_new)
            .then(|| self.try_setting("The drain takes longer.", |settings| settings.budget = budget))?
    }

    /// Tries a `preStop` sleep if requests were lost to terminating pods: the stop signal does not wait for kube-proxy.
    fn try_pre_stop(&self) -> Option<Trial> {
        let mut losses = self.outcome.tallies.iter().flat_map(|tally| tally.lost.keys());
        let sleep = SimDuration::from_secs(5);
        let is_longer = self.workloads().all(|workload| workload.template.pre_stop < sleep);
        let races = losses.any(|(_, loss)| *loss == Loss::Terminating);
        (races && is_longer).then(|| self.try_setting("", |settings| settings.pre_stop = Some(sleep)))?
    }

    /// Tries `maxUnavailable: 1` for the workloads whose update is stuck because the surge pod fits nowhere.
    fn try_stop_first(&self) -> Option<Trial> {
        let store = &self.outcome.store;
        let stuck = store
            .pods()
            .filter(|(_, pod)| pod.is_active() && pod.unschedulable.is_some() && store[pod.set].revision > 1);
        let names: Vec<&String> = stuck.map(|(pod, _)| &store[store.owner(pod)].spec.name).collect();
        names.first()?;
        let change = "With `maxUnavailable: 1`, which is `--update-order stop-first`".to_owned();
        self.try_change(change, "", |workload| {
            if names.contains(&&workload.name) {
                workload.max_surge = Some(Amount::Pods(0));
                workload.max_unavailable = Some(Amount::Pods(1));
            }
        })
    }
}
