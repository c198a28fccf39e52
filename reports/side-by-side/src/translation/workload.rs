//! A service becomes a Deployment, a DaemonSet or a Job. What its user left unset gets the default of Kubernetes.
use std::sync::Arc;

use kubernetes::setup::{Action, Amount, Command, JobSpec, Kind, Port, Requirement, Template, Workload};
use sim_core::kernel::SimDuration;
use sim_core::model::spec::{DEFAULT_MONITOR, DEFAULT_RESTART_DELAY};
use sim_core::model::{
    EndpointMode, FailureAction, PublishMode, RestartCondition, ServiceMode, ServiceSpec, TaskSpec,
    TaskState, TransportProtocol, UpdateOrder, UpdateState,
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
    /// Its spec before the latest command, to which Swarm rolls back.
    before: Option<ServiceSpec>,
    /// The term of its node affinity that stands for a local volume.
    pin: Option<Requirement>,
}

/// The fixed ports that a service publishes in one mode. Of ingress ports, only TCP counts.
pub(crate) fn ports(spec: &ServiceSpec, mode: PublishMode) -> Vec<Port> {
    let all = spec.endpoint.iter().flat_map(|endpoint| &endpoint.ports);
    let tcp = all.filter(|port| port.protocol == TransportProtocol::Tcp || mode == PublishMode::Host);
    let fixed = tcp.filter(|port| port.publish_mode == mode && port.published_port != 0);
    fixed.map(|port| Port::new(port.published_port, port.target_port)).collect()
}

/// True if Swarm does not replace every task of a service that ends.
pub(crate) fn may_give_up(spec: &ServiceSpec) -> bool {
    spec.task
        .restart
        .is_some_and(|policy| policy.condition < RestartCondition::Any || policy.max_attempts > 0)
}

/// True for a service whose program ends by itself, and is then left alone.
fn runs_once(spec: &ServiceSpec, template: &Template) -> bool {
    let (Some(policy), Some(exit)) = (spec.task.restart, template.program.exit) else { return false };
    !spec.mode.is_job()
        && (policy.condition == RestartCondition::None
            || policy.condition == RestartCondition::OnFailure && exit.code == 0)
}

/// The Job for a service. Swarm counts the attempts of each concurrent task, and `backoffLimit` the failures of all
/// of them.
fn job(spec: &ServiceSpec, completions: u64, parallelism: u64) -> JobSpec {
    let mut job = JobSpec::new(completions, parallelism);
    let retries = spec.task.restart.and_then(|policy| match policy.condition {
        RestartCondition::None => Some(0),
        RestartCondition::OnFailure | RestartCondition::Any => {
            Some(policy.max_attempts).filter(|most| *most > 0)
        }
    });
    if let Some(retries) = retries {
        job.backoff_limit =
            retries.saturating_add(1).saturating_mul(parallelism.min(completions)).saturating_sub(1);
    }
    job
}

/// The kind of workload for a service. `None` for a job on every node, which Kubernetes lacks.
fn kind_of(spec: &ServiceSpec, runs_once: bool) -> Option<Kind> {
    match spec.mode {
        ServiceMode::Replicated { replicas } if runs_once => Some(Kind::Job(job(spec, replicas, replicas))),
        ServiceMode::Replicated { replicas } => Some(Kind::Deployment(replicas)),
        ServiceMode::Global if !runs_once => Some(Kind::DaemonSet),
        ServiceMode::ReplicatedJob { max_concurrent, total_completions } => {
            Some(Kind::Job(job(spec, total_completions, max_concurrent)))
        }
        ServiceMode::Global | ServiceMode::GlobalJob => None,
    }
}

/// What a service has become, for the notes: `a Deployment with a NodePort Service`.
fn describe(workload: &Workload, spec: &ServiceSpec) -> String {
    let is_headless =
        spec.endpoint.as_ref().is_some_and(|endpoint| endpoint.mode == EndpointMode::DnsRoundRobin);
    let service = match workload.has_service {
        false => "",
        true if spec.publishes_ingress_port() => " with a NodePort Service",
        true if !workload.template.host_ports.is_empty() => " with a `hostPort`",
        true if is_headless => " with a headless Service",
        true => " with a Service",
    };
    format!("a {}{service}", workload.kind.name())
}

impl Translator<'_> {
    /// Deploys the services that Swarm has from the start.
    pub(super) fn translate_initial_services(&mut self) {
        let initial = &self.swarm.initial;
        for service in &initial.existing.services {
            let is_updating =
                matches!(service.update, Some(UpdateState::Updating | UpdateState::RollbackStarted));
            if is_updating
                || service.tasks.iter().any(|task| task.older.is_some() && task.state == TaskState::Running)
            {
                self.withhold_service(
                    "updates that began before the run",
                    &service.create.spec.annotations.name,
                );
            }
        }
        let existing = initial
            .existing
            .services
            .iter()
            .map(|service| (&service.create.spec, !service.create.networks.is_empty()));
        for (spec, has_networks) in
            existing.chain(initial.services.iter().map(|service| (&service.spec, false)))
        {
            self.deploy(spec.clone(), spec.update.is_some(), has_networks);
            self.output
                .assumed
                .highlight("services that Swarm has from the start are created at 0 s, and placed anew", "");
        }
    }

    /// Creates or changes the workload of a service.
    pub(super) fn deploy(&mut self, spec: ServiceSpec, has_strategy: bool, has_networks: bool) {
        let name = spec.annotations.name.clone();
        let mut template = self.template(&spec);
        let pin = self.pin(&spec);
        template.affinity.extend(pin.clone());
        let template = Arc::new(template);
        let runs_once = runs_once(&spec, &template);
        let Some(kind) = kind_of(&spec, runs_once) else {
            return self.withhold_service("jobs that run on every node", &name);
        };
        if let Some(known) = self.services.get(&name)
            && (runs_once || self.output.run_once.contains(&name))
        {
            // Kubernetes would run the whole Job again, and Swarm only what has changed.
            if known.spec.mode == spec.mode && known.spec.task == spec.task {
                return;
            }
            self.output
                .gaps
                .withhold(&name, "a service that runs once is a Job, and a Job cannot be updated or scaled");
        }
        if runs_once {
            self.output.run_once.insert(name.clone());
            self.output.assumed.highlight("what runs once is a Job", &name);
        }
        let mut workload = Workload::new(&name, kind, template);
        workload.has_service = !matches!(kind, Kind::Job(_)) || spec.publishes_ingress_port();
        workload.node_ports = ports(&spec, PublishMode::Ingress);
        self.output.assumed.add(&describe(&workload, &spec), &name);
        self.set_strategy(&mut workload, &spec, has_strategy);
        self.note_untranslated_settings(&spec, kind);
        self.note_restart_policy(&spec, &workload);
        if has_networks {
            self.output.left_out.add(super::NETWORKS, "");
        }
        crate::settings::apply_settings(self.settings, &mut workload);
        let template = Arc::clone(&workload.template);
        let before = self.services.get(&name).map(|known| known.spec.clone());
        let previous = self.services.remove(&name).and_then(|known| match known.template == template {
            true => known.previous,
            false => Some((known.spec.task, known.template)),
        });
        self.services.insert(name, Service { spec, has_strategy, template, previous, before, pin });
        self.add_step(Action::Kubectl(Command::Apply(Arc::new(workload))));
    }

    /// The affinity term that keeps a single pod with a local volume on its node, as the volume would. It is only
    /// added with an update of the template, because adding it earlier would begin a rollout.
    fn pin(&mut self, spec: &ServiceSpec) -> Option<Requirement> {
        let name = &spec.annotations.name;
        let is_single =
            spec.mode == ServiceMode::Replicated { replicas: 1 } && self.has_local_data.contains(name);
        let known = self.services.get(name)?;
        if known.spec.task == spec.task {
            return known.pin.clone();
        } else if !is_single || known.spec.task.placement != spec.task.placement {
            return None;
        }
        // One run serves a whole list of commands.
        self.placement.take_if(|(time, _)| self.now.since(*time) > SimDuration::from_secs(5));
        let seed = self.recording.census.names().seed();
        let (_, store) = &*self.placement.get_or_insert_with(|| {
            (self.now, crate::run_kubernetes(&self.output.setup, seed, self.now).store)
        });
        let node = store
            .pods_of(store.find(name)?)
            .find_map(|pod| store[pod].node.filter(|_| store[pod].is_active()))?;
        self.output.assumed.add("from its first update on, a local volume keeps its pod on its node", name);
        let hostname = self.nodes[node.0].labels.get("node.hostname")?;
        Some(Requirement::new("node.hostname", true, vec![hostname.clone()]))
    }

    /// Translates `docker service rollback`. Swarm undoes the last change of any kind, and `rollout undo` only that
    /// of a template.
    pub(super) fn undo(&mut self, name: &str) {
        let Some(service) = self.services.get_mut(name) else { return };
        let before = service.before.replace(service.spec.clone());
        let has_strategy = service.has_strategy;
        match before {
            Some(before) if before.task == service.spec.task => {
                let remark = "the rollback reverses the last change as in Swarm, where `rollout undo` would restore an earlier pod template";
                if service.previous.is_some() {
                    self.output.assumed.highlight(remark, name);
                }
                return self.deploy(before, has_strategy, false);
            }
            Some(ServiceSpec { mode: mode @ ServiceMode::Replicated { replicas }, .. })
                if mode != service.spec.mode =>
            {
                service.spec.mode = mode;
                self.add_step(Action::Kubectl(Command::Scale(name.to_owned(), replicas)));
            }
            Some(_) | None => {}
        }
        if let Some(Service { spec, template, previous: Some((task, earlier)), .. }) =
            self.services.get_mut(name)
        {
            std::mem::swap(&mut spec.task, task);
            std::mem::swap(template, earlier);
        } else if self
            .swarm
            .initial
            .existing
            .services
            .iter()
            .any(|service| service.create.spec.annotations.name == name && service.previous.is_some())
        {
            self.withhold_service("revisions from before the run", name);
        }
        self.output.assumed.add("the rollback of a template is `rollout undo`", name);
        self.add_step(Action::Kubectl(Command::Undo(name.to_owned())));
    }

    /// Translates the order, parallelism and delay of updates. Kubernetes keeps its default strategy unless the
    /// user has set one, or a surge pod would compete with an old pod for data, a port or a node.
    fn set_strategy(&mut self, workload: &mut Workload, spec: &ServiceSpec, has_strategy: bool) {
        let update = spec.update.unwrap_or_default();
        let template = &workload.template;
        let is_writer = self.output.writers.contains(&workload.name);
        let is_exclusive = is_writer || template.is_one_per_node || !template.host_ports.is_empty();
        if is_writer && workload.kind == Kind::Deployment(1) && update.order == UpdateOrder::StopFirst {
            workload.recreates = true;
            self.output.assumed.add("a single replica with data has the strategy `Recreate`", &workload.name);
        } else if has_strategy || is_exclusive && matches!(workload.kind, Kind::Deployment(_)) {
            let at_once =
                if update.parallelism == 0 { Amount::Percent(100) } else { Amount::Pods(update.parallelism) };
            let (surge, unavailable) = match update.order {
                UpdateOrder::StopFirst => (Amount::Pods(0), at_once),
                UpdateOrder::StartFirst => (at_once, Amount::Pods(0)),
            };
            workload.max_surge = Some(surge);
            workload.max_unavailable = Some(unavailable);
            let remark = format!(
                "{} is `maxSurge: {surge}` with `maxUnavailable: {unavailable}`",
                update.order.name()
            );
            self.output.assumed.add(&remark, &workload.name);
        }
        if !update.delay.is_zero() && self.settings.min_ready.is_none() {
            workload.min_ready = update.delay;
            self.output.assumed.highlight(
&format!("the update delay is `minReadySeconds` of {}, which old pods also wait for after the last step", span(update.delay)),
                &workload.name,
            );
        }
    }

    /// Adds notes about a restart policy that imitates a periodic or one-off service, which Swarm does not have.
    fn note_restart_policy(&mut self, spec: &ServiceSpec, workload: &Workload) {
        let name = &workload.name;
        let container = &spec.task.container;
        let exit = workload.template.program.exit;
        let delay =
            spec.task.restart.and_then(|policy| policy.delay).filter(|delay| *delay != DEFAULT_RESTART_DELAY);
        let is_job = matches!(workload.kind, Kind::Job(_));
        if !is_job && exit.is_some_and(|exit| exit.code == 0 && (delay.is_some() || exit.after.as_secs() > 0))
        {
            self.withhold_service("CronJobs, for programs that succeed and are started again", name);
        } else if delay.is_some() {
            self.output.left_out.highlight("the restart delay", name);
        }
        let has_command = !container.command.is_empty() || !container.args.is_empty();
        let condition = spec.task.restart.map_or(RestartCondition::Any, |policy| policy.condition);
        if !is_job
            && exit.is_none()
            && (condition == RestartCondition::None
                || condition == RestartCondition::OnFailure && has_command)
        {
            self.output
                .assumed
                .highlight("what may be meant to run once keeps running in both systems", name);
        }
    }

    /// Notes the settings of updates and restarts that differ from docker's defaults, and have no counterpart.
    fn note_untranslated_settings(&mut self, spec: &ServiceSpec, kind: Kind) {
        let update = spec.update.unwrap_or_default();
        let all_ports = || spec.endpoint.iter().flat_map(|endpoint| &endpoint.ports);
        let missing = [
            (update.failure_action != FailureAction::Pause, "the failure action of updates"),
            (
                update.monitor.is_some_and(|monitor| monitor != DEFAULT_MONITOR),
                "the monitor period of updates",
            ),
            (update.max_failure_ratio_ppb > 0, "the failure ratio of updates"),
            (spec.rollback.is_some(), "the settings of rollbacks"),
            (may_give_up(spec) && !matches!(kind, Kind::Job(_)), "restart conditions and attempts"),
            (all_ports().any(|port| port.published_port == 0), "published ports that Swarm chooses"),
        ];
        for (_, what) in missing.into_iter().filter(|(is_set, _)| *is_set) {
            self.output.left_out.add(what, &spec.annotations.name);
        }
    }
}
