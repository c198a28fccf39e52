//! The spec of a task becomes a pod template, and the behaviour of its image a program.
use kubernetes::setup::{Exit, OnSignal, Probes, Program, Requirement, Template};
use sim_core::kernel::{Digest, SimDuration};
use sim_core::model::constraint::Operator;
use sim_core::model::image::ImageReference;
use sim_core::model::setup::{ImageProfile, OnStop};
use sim_core::model::spec::{ContainerSpec, HealthConfig, MountKind};
use sim_core::model::{HostId, PublishMode, ServiceSpec, TaskSpec, TransportProtocol};

use super::Translator;
use super::nodes::{label_of, node_of, resources};
use super::workload::ports;

/// The exit code of a container that cannot be started.
const START_ERROR: u8 = 128;
const OUT_OF_MEMORY: u8 = 137;

/// Probes that ask what a health check asks. The startup probe also covers the start period.
fn probes(check: &HealthConfig) -> Probes {
    let mut probes = Probes::default();
    probes.period = check.interval.unwrap_or(probes.period);
    probes.failures = if check.retries > 0 { check.retries.into() } else { probes.failures };
    probes.startup_period = check.start_period.and(check.start_interval).unwrap_or(probes.period);
    let (grace, counted) = (check.start_period.unwrap_or_default(), probes.period.times(probes.failures));
    probes.startup_failures = (grace + counted).as_nanos().div_ceil(probes.startup_period.as_nanos());
    probes
}

impl Translator<'_> {
    /// The behaviour of an image on the hosts that have none of their own.
    pub(super) fn profile(&self, image: &str) -> &ImageProfile {
        self.swarm.images.profile(image, HostId(u32::MAX))
    }

    pub(super) fn template(&mut self, spec: &ServiceSpec) -> Template {
        let (name, task, container) = (&spec.annotations.name, &*spec.task, &spec.task.container);
        let usual = self.profile(&container.image);
        let check = HealthConfig::merged(container.health.as_ref(), usual.health.check.as_ref());
        let mut template = Template::new(&container.image, self.program(task, usual, check.as_ref()));
        for host in self.swarm.images.listed.values().flat_map(|image| image.on.keys().copied()) {
            let profile = self.swarm.images.profile(&container.image, host);
            if !std::ptr::eq(profile, usual) {
                template.program_on.insert(node_of(host), self.program(task, profile, check.as_ref()));
            }
        }
        let mut rest = Digest::new();
        rest.debug(&(container, &task.resources, task.force_update));
        template.rest = rest.finish();
        template.host_ports = ports(spec, PublishMode::Host);
        template.grace_period = container.stop_grace_period.unwrap_or(template.grace_period);
        template.probes = check.as_ref().map(probes);
        if check.is_some() {
            let remark = match container.health.as_ref().is_none_or(|own| own.test.is_empty()) {
                true => {
                    "the image's health check, which Kubernetes would ignore, is a startup, readiness and liveness probe"
                }
                false => "the health check is a startup, readiness and liveness probe",
            };
            self.done.assumed.add(remark, name);
        }
        self.set_requests(&mut template, task, name);
        self.set_placement(&mut template, task, name);
        self.name_what_is_not_simulated(container, name);
        template
    }

    fn program(&self, task: &TaskSpec, profile: &ImageProfile, check: Option<&HealthConfig>) -> Program {
        let (container, behaviour) = (&task.container, self.swarm.program(&task.container.image));
        let mut program = Program::new(profile.prepare + profile.start, profile.stop);
        let is_always_pulled = ImageReference::parse(&container.image)
            .is_some_and(|image| !image.has_digest() && image.tagged() == image.name().tagged());
        let is_refused = profile.missing || (profile.private && container.pull_options.is_none());
        program.pull = (!profile.cached).then_some(profile.pull);
        program.cannot_be_pulled = is_refused && (!profile.cached || is_always_pulled);
        program.healthy_from =
            (!check.is_some_and(HealthConfig::always_fails)).then_some(profile.health.healthy_after);
        program.unhealthy_from = profile.health.unhealthy_after;
        let server = &profile.server;
        (program.listens_from, program.hangs_from, program.takes) =
            (server.listens_after, server.hangs_after, server.takes);
        let tcp = |(protocol, port): &(TransportProtocol, u16)| {
            (*protocol == TransportProtocol::Tcp).then_some(*port)
        };
        program.ports = server.ports.as_ref().map(|ports| ports.iter().filter_map(tcp).collect());
        program.stop = program.stop.filter(|_| !profile.ignores_stop);
        program.on_signal = match behaviour.on_stop {
            OnStop::Die => OnSignal::Dies,
            OnStop::Finish => OnSignal::Finishes,
            OnStop::KeepServing | _ => OnSignal::KeepsServing,
        };
        let own = profile.exit.or_else(|| self.swarm.images.natural_end(container));
        let cannot_start = profile.missing_user(container).or(profile.missing_program(container));
        let limit =
            task.resources.as_ref().and_then(|resources| resources.limits).map(|limits| limits.memory_bytes);
        let memory = Some(behaviour.memory).filter(|memory| !memory.in_child);
        let outgrows =
            limit.filter(|limit| *limit > 0).and_then(|limit| memory?.time_to_exceed(limit.unsigned_abs()));
        let exits = [
            cannot_start.map(|_| Exit::new(START_ERROR, SimDuration::ZERO)),
            outgrows.map(|after| Exit::new(OUT_OF_MEMORY, after)),
            own.map(|exit| Exit::new(exit.code, exit.after)),
        ];
        program.exit = exits.into_iter().flatten().min_by_key(|exit| exit.after);
        program
    }

    /// Reservations are requests. A limit without a reservation is one too.
    fn set_requests(&mut self, template: &mut Template, task: &TaskSpec, name: &str) {
        let Some(required) = &task.resources else { return };
        let (mut reserved, limits) =
            (required.reservations.clone().unwrap_or_default(), required.limits.unwrap_or_default());
        for (request, limit) in
            [(&mut reserved.nano_cpus, limits.nano_cpus), (&mut reserved.memory_bytes, limits.memory_bytes)]
        {
            if *request == 0 && limit > 0 {
                *request = limit;
                self.done.assumed.add("a limit without a reservation is also the request", name);
            }
        }
        template.requests = resources(&reserved);
    }

    fn set_placement(&mut self, template: &mut Template, task: &TaskSpec, name: &str) {
        let Some(placement) = &task.placement else { return };
        for constraint in task.constraints() {
            let (is_in, value) =
                (constraint.operator() == Operator::Equal, constraint.value().to_lowercase());
            match label_of(constraint.key()) {
                Some(label) => template.affinity.push(Requirement::new(&label, is_in, vec![value])),
                None => self.done.left_out.add(&format!("the constraint on `{}`", constraint.key()), name),
            }
        }
        // The toleration stays as long as the constraints do, or a change of a node would begin a rollout.
        let known = self
            .services
            .get(name)
            .map(|known| &known.template)
            .filter(|known| known.affinity == template.affinity);
        let selected =
            || self.nodes.iter().filter(|node| !node.joins_later && template.selects(&node.labels));
        let is_needed = || {
            !template.affinity.is_empty()
                && selected().all(|node| node.is_tainted)
                && selected().next().is_some()
        };
        template.tolerates_control_plane =
            known.map_or_else(is_needed, |known| known.tolerates_control_plane);
        if template.tolerates_control_plane {
            self.done.assumed.add("pods that must run on a manager tolerate its taint", name);
        }
        template.spreads_over = placement.preferences.iter().filter_map(|key| label_of(key)).collect();
        if !template.spreads_over.is_empty() {
            self.done.assumed.add("a spread preference is a spread constraint with `ScheduleAnyway`", name);
        }
        template.is_one_per_node = placement.max_replicas == 1;
        match placement.max_replicas {
            0 => {}
            1 => self.done.assumed.add("one replica per node is a required anti-affinity", name),
            _ => self.done.left_out.add("a limit of several replicas per node", name),
        }
    }

    fn name_what_is_not_simulated(&mut self, container: &ContainerSpec, name: &str) {
        let behaviour = self.swarm.program(&container.image);
        let profile = self.profile(&container.image);
        let mounts = || container.mounts.iter().filter(|mount| mount.kind != MountKind::Tmpfs);
        let has_data = mounts().any(|mount| !mount.read_only) || behaviour.data.is_some();
        let texts =
            container.env.iter().chain([&container.hostname]).chain(mounts().map(|mount| &mount.source));
        let missing = [
            (mounts().next().is_some() || has_data, "volumes, mounts and their data"),
            (texts.into_iter().any(|text| text.contains("{{")), "templates such as `{{.Task.Slot}}`"),
            (!behaviour.needs.is_empty(), "what a program needs from other services"),
            (!behaviour.memory.is_none(), "nodes that run out of memory"),
            (behaviour.proxy.is_some(), "the routes of a proxy"),
            (!profile.platforms.is_empty(), "the platforms of an image"),
        ];
        for (_, what) in missing.into_iter().filter(|(is_set, _)| *is_set) {
            self.done.left_out.add(what, name);
        }
        self.done.writers.extend(has_data.then(|| name.to_owned()));
    }
}
