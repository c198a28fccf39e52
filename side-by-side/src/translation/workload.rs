//! A service becomes a Deployment, a DaemonSet or a Job. What its user left unset gets the default of Kubernetes.
use std::sync::Arc;

use kubernetes::setup::{Action, Amount, Command, JobSpec, Kind, Port, Template, Workload};
use sim_core::model::spec::{DEFAULT_MONITOR, DEFAULT_RESTART_DELAY};
use sim_core::model::{
    EndpointMode, FailureAction, PublishMode, RestartCondition, ServiceMode, ServiceSpec, TaskSpec,
    TransportProtocol, UpdateOrder,
};

use super::Translator;
use crate::words::span;

/// A service as its commands have made it.
#[derive(Clone, Debug)]
pub(super) struct Service {
    pub(super) spec: ServiceSpec,
    /// True if the user has set the parallelism or the order of its updates.
    pub(super) has_strategy: bool,
    pub(super) template: Arc<Template>,
    /// The template before this one, and what it was made from.
    previous: Option<(Arc<TaskSpec>, Arc<Template>)>,
}

/// The TCP ports that a service publishes in one mode.
pub(super) fn ports(spec: &ServiceSpec, mode: PublishMode) -> Vec<Port> {
    let all = spec.endpoint.iter().flat_map(|endpoint| &endpoint.ports);
    let tcp = all.filter(|port| port.protocol == TransportProtocol::Tcp || mode == PublishMode::Host);
    let fixed = tcp.filter(|port| port.publish_mode == mode && port.published_port != 0);
    fixed.map(|port| Port::new(port.published_port, port.target_port)).collect()
}

impl Translator<'_> {
    pub(super) fn begin_services(&mut self) {
        let initial = &self.swarm.initial;
        let existing = initial
            .existing
            .services
            .iter()
            .map(|service| (&service.create.spec, !service.create.networks.is_empty()));
        for (spec, has_networks) in
            existing.chain(initial.services.iter().map(|service| (&service.spec, false)))
        {
            self.deploy(spec.clone(), spec.update.is_some(), has_networks);
            self.done
                .assumed
                .add("services that Swarm has from the start are created at 0 s, and placed anew", "");
        }
    }

    /// Creates or changes the workload of a service.
    pub(super) fn deploy(&mut self, spec: ServiceSpec, has_strategy: bool, has_networks: bool) {
        let name = spec.annotations.name.clone();
        let kind = match spec.mode {
            ServiceMode::Replicated { replicas } => Kind::Deployment(replicas),
            ServiceMode::Global => Kind::DaemonSet,
            ServiceMode::ReplicatedJob { max_concurrent, total_completions } => {
                Kind::Job(JobSpec::new(total_completions, max_concurrent))
            }
            ServiceMode::GlobalJob => return self.done.left_out.add("global jobs", &name),
        };
        let mut workload = Workload::new(&name, kind, Arc::new(self.template(&spec)));
        workload.has_service = !spec.mode.is_job() || spec.publishes_ingress_port();
        workload.node_ports = ports(&spec, PublishMode::Ingress);
        let is_headless =
            spec.endpoint.as_ref().is_some_and(|endpoint| endpoint.mode == EndpointMode::DnsRoundRobin);
        let service = match workload.has_service {
            false => "",
            true if spec.publishes_ingress_port() => " with a NodePort Service",
            true if !workload.template.host_ports.is_empty() => " with a `hostPort`",
            true if is_headless => " with a headless Service",
            true => " with a Service",
        };
        self.done.assumed.add(&format!("a {}{service}", kind.name()), &name);
        self.set_strategy(&mut workload, &spec, has_strategy);
        self.name_what_is_missing(&spec);
        if has_networks {
            self.done.left_out.add(super::NETWORKS, "");
        }
        self.settings.apply(&mut workload);
        let template = Arc::clone(&workload.template);
        let previous = self.services.remove(&name).and_then(|known| match known.template == template {
            true => known.previous,
            false => Some((known.spec.task, known.template)),
        });
        self.services.insert(name, Service { spec, has_strategy, template, previous });
        self.step(Action::Kubectl(Command::Apply(Arc::new(workload))));
    }

    /// `rollout undo` returns to the previous template, and to nothing else.
    pub(super) fn undo(&mut self, name: &str) {
        if let Some(Service { spec, template, previous: Some((task, earlier)), .. }) =
            self.services.get_mut(name)
        {
            std::mem::swap(&mut spec.task, task);
            std::mem::swap(template, earlier);
        }
        self.done.assumed.add("a rollback is `rollout undo`, which returns to the previous pod template, while Swarm undoes the last change of any kind", name);
        self.step(Action::Kubectl(Command::Undo(name.to_owned())));
    }

    fn set_strategy(&mut self, workload: &mut Workload, spec: &ServiceSpec, has_strategy: bool) {
        let Some(update) = spec.update else { return };
        if has_strategy {
            let at_once =
                if update.parallelism == 0 { Amount::Percent(100) } else { Amount::Pods(update.parallelism) };
            let (surge, unavailable) = match update.order {
                UpdateOrder::StopFirst => (Amount::Pods(0), at_once),
                UpdateOrder::StartFirst => (at_once, Amount::Pods(0)),
            };
            (workload.max_surge, workload.max_unavailable) = (Some(surge), Some(unavailable));
            let remark = format!(
                "{} is `maxSurge: {surge}` with `maxUnavailable: {unavailable}`",
                update.order.name()
            );
            self.done.assumed.add(&remark, &workload.name);
        }
        if !update.delay.is_zero() && self.settings.min_ready.is_none() {
            workload.min_ready = update.delay;
            self.done.assumed.add(
                &format!("the update delay is `minReadySeconds` of {}", span(update.delay)),
                &workload.name,
            );
        }
    }

    /// Names the settings of updates and restarts that differ from docker's defaults, and have no counterpart.
    fn name_what_is_missing(&mut self, spec: &ServiceSpec) {
        let (update, restart) = (spec.update.unwrap_or_default(), spec.task.restart);
        let usual = if spec.mode.is_job() { RestartCondition::OnFailure } else { RestartCondition::Any };
        let has_limits = restart.is_some_and(|policy| {
            policy.delay.is_some_and(|delay| delay != DEFAULT_RESTART_DELAY) || policy.max_attempts > 0
        });
        let all_ports = || spec.endpoint.iter().flat_map(|endpoint| &endpoint.ports);
        let missing = [
            (update.failure_action != FailureAction::Pause, "the failure action of updates"),
            (
                update.monitor.is_some_and(|monitor| monitor != DEFAULT_MONITOR),
                "the monitor period of updates",
            ),
            (update.max_failure_ratio_ppb > 0, "the failure ratio of updates"),
            (spec.rollback.is_some(), "the settings of rollbacks"),
            (has_limits, "restart delay and attempts"),
            (
                restart.is_some_and(|policy| policy.condition < usual),
                "the restart condition, because Kubernetes always tries again",
            ),
            (all_ports().any(|port| port.published_port == 0), "published ports that Swarm chooses"),
        ];
        for (_, what) in missing.into_iter().filter(|(is_set, _)| *is_set) {
            self.done.left_out.add(what, &spec.annotations.name);
        }
    }
}
