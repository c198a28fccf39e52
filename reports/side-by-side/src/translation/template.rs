//! The spec of a task becomes a pod template, and the behaviour of its image a program.
use kubernetes::setup::{Exit, OnSignal, Probes, Program, Requirement, Template};
use sim_core::kernel::{Digest, SimDuration};
use sim_core::model::constraint::Operator;
use sim_core::model::image::ImageReference;
use sim_core::model::setup::{HealthBehaviour, HostSetup, ImageProfile, OnStop};
use sim_core::model::spec::{HealthConfig, MountKind};
use sim_core::model::{
    HostId, LOCAL_DRIVER, PublishMode, ServiceMode, ServiceSpec, Storage, TaskSpec, TransportProtocol,
};

use super::Translator;
use super::nodes::{label_of, node_of, resources};
use super::workload::ports;

/// The exit code of a container that cannot be started.
const START_ERROR: u8 = 128;
const OUT_OF_MEMORY: u8 = 137;

/// Docker's defaults for a health check.
const INTERVAL: SimDuration = SimDuration::from_secs(30);
const TIMEOUT: SimDuration = SimDuration::from_secs(30);
const START_INTERVAL: SimDuration = SimDuration::from_secs(5);
const RETRIES: u32 = 3;
/// A shorter stop changes no figure noticeably.
const SLOW_STOP_SECONDS: u64 = 2;
/// The default of `timeoutSeconds`.
const PROBE_TIMEOUT: SimDuration = SimDuration::from_secs(1);

/// Probes that ask what a health check asks. The startup probe allows a program as much time as Swarm does.
fn probes(check: &HealthConfig, health: &HealthBehaviour) -> Probes {
    let (mut probes, retries) = (Probes::default(), if check.retries > 0 { check.retries } else { RETRIES });
    (probes.period, probes.failures) = (check.interval.unwrap_or(probes.period), retries.into());
    let (interval, early) =
        (check.interval.unwrap_or(INTERVAL), check.start_interval.unwrap_or(START_INTERVAL));
    probes.startup_period = check.start_period.map_or(probes.period, |_| early);
    if health.hangs {
        // The next probe begins only when this one has timed out.
        probes.period = probes.period.max(check.timeout.unwrap_or(PROBE_TIMEOUT));
    }
    let first =
        check.start_period.map_or(interval, |span| early.times(span.as_nanos().div_ceil(early.as_nanos())));
    let failure = if health.hangs { check.timeout.unwrap_or(TIMEOUT) } else { SimDuration::ZERO };
    let last = first + (interval + failure).times(probes.failures - 1);
    // Probes do not count from the start of the container. The rounding keeps their phase from deciding who starts.
    let (allowed, period) = (last.as_nanos(), probes.startup_period.as_nanos());
    let is_in_time = health.healthy_after <= last && !check.always_fails();
    probes.startup_failures =
        if is_in_time { allowed.div_ceil(period) + 1 } else { (allowed / period).max(1) };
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
        template.probes = check.as_ref().map(|check| probes(check, &usual.health));
        for host in self.swarm.images.listed.values().flat_map(|image| image.on.keys().copied()) {
            let profile = self.swarm.images.profile(&container.image, host);
            if !std::ptr::eq(profile, usual) {
                template.program_on.insert(node_of(host), self.program(task, profile, check.as_ref()));
            }
        }
        let mut hosts = self.swarm.images.listed.values().flat_map(|image| image.on.keys());
        if hosts
            .any(|host| self.swarm.images.profile(&container.image, *host).health.check != usual.health.check)
        {
            self.lacks("health checks that differ between hosts", name);
        }
        let fails =
            |own: &Program| (own.exit, own.healthy_from.is_none(), own.unhealthy_from, own.hangs_from);
        for (node, _) in template.program_on.iter().filter(|(_, own)| fails(own) != fails(&template.program))
        {
            self.done.bad_hosts.entry(name.clone()).or_default().insert(node.0);
        }
        let mut rest = Digest::new();
        rest.debug(&(container, &task.resources, task.force_update));
        template.rest = rest.finish();
        template.host_ports = ports(spec, PublishMode::Host);
        template.grace_period = container.stop_grace_period.unwrap_or(template.grace_period);
        let stop = template.program.stop.unwrap_or(template.grace_period);
        if stop.as_secs() >= SLOW_STOP_SECONDS && template.program.on_signal == OnSignal::KeepsServing {
            self.done.assumed.stress(
                "the program answers while it stops, so a terminating pod serves as long as no other is ready",
                name,
            );
        }
        if check.is_some() {
            let remark = match container.health.as_ref().is_none_or(|own| own.test.is_empty()) {
                true => {
                    "the image's health check, which Kubernetes would ignore, is a readiness and liveness probe, and a startup probe with Swarm's allowance"
                }
                false => {
                    "the health check is a readiness and liveness probe, and a startup probe with Swarm's allowance"
                }
            };
            self.done.assumed.add(remark, name);
        }
        if check.is_some_and(|own| own.interval.is_none()) {
            self.done.assumed.add("an unset interval is 10 s for probes, and 30 s under Swarm", name);
        }
        self.set_requests(&mut template, task, name);
        self.set_placement(&mut template, task, name);
        self.set_toleration(&mut template, spec);
        self.name_what_is_not_simulated(spec);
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
        let timeout = check.filter(|_| profile.health.hangs).map(|own| own.timeout.unwrap_or(PROBE_TIMEOUT));
        program.unhealthy_from = profile.health.unhealthy_after.map(|age| age + timeout.unwrap_or_default());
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
            if *request == 0 && limit > 0 && self.leeway.requests_nothing {
                self.done.assumed.stress("a limit comes with a request of 0, or pods would lack room", name);
            } else if *request == 0 && limit > 0 {
                *request = limit;
                self.done.assumed.add("a limit without a reservation is also the request", name);
            }
        }
        template.requests = resources(&reserved);
    }

    fn set_placement(&mut self, template: &mut Template, task: &TaskSpec, name: &str) {
        let placement = task.placement.clone().unwrap_or_default();
        for constraint in task.constraints() {
            let (is_in, value) =
                (constraint.operator() == Operator::Equal, constraint.value().to_lowercase());
            match label_of(constraint.key()) {
                Some(label) => template.affinity.push(Requirement::new(&label, is_in, vec![value])),
                None => self.lacks(&format!("constraints on `{}`", constraint.key()), name),
            }
        }
        let platforms = [self.swarm.images.platforms(&task.container.image), &placement.platforms];
        let platforms = platforms.into_iter().find(|all| !all.is_empty());
        let is_unfit =
            |host: &&HostSetup| platforms.is_some_and(|all| !all.iter().any(|own| host.platform.runs(own)));
        let unfit: Vec<String> =
            self.swarm.hosts.values().filter(is_unfit).map(|host| host.hostname().to_lowercase()).collect();
        if !unfit.is_empty() {
            template.affinity.push(Requirement::new("node.hostname", false, unfit));
            self.done.assumed.stress("a node affinity selects the platforms of the image", name);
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

    /// Pods tolerate the taint of the control plane if they must run there: for a constraint, or as a global service does.
    fn set_toleration(&mut self, template: &mut Template, spec: &ServiceSpec) {
        // The toleration stays as long as the constraints do, or a change of a node would begin a rollout.
        let known = self.services.get(&spec.annotations.name).map(|known| &known.template);
        let known = known.filter(|known| known.affinity == template.affinity);
        let selected =
            || self.nodes.iter().filter(|node| !node.joins_later && template.selects(&node.labels));
        let is_needed = || {
            spec.mode == ServiceMode::Global && selected().any(|node| node.is_tainted && !node.is_cordoned)
                || !template.affinity.is_empty()
                    && selected().all(|node| node.is_tainted)
                    && selected().next().is_some()
        };
        template.tolerates_control_plane =
            known.map_or_else(is_needed, |known| known.tolerates_control_plane);
        if template.tolerates_control_plane {
            self.done
                .assumed
                .add("pods that must run on a manager tolerate its taint", &spec.annotations.name);
        }
    }

    fn name_what_is_not_simulated(&mut self, spec: &ServiceSpec) {
        let (name, container) = (&spec.annotations.name, &spec.task.container);
        let behaviour = self.swarm.program(&container.image);
        let mounts = || container.mounts.iter().filter(|mount| mount.kind != MountKind::Tmpfs);
        let is_declared = behaviour.data.as_ref().is_some_and(|data| !data.paths_of(container).is_empty());
        let texts =
            container.env.iter().chain([&container.hostname]).chain(mounts().map(|mount| &mount.source));
        let missing = [
            (mounts().next().is_some() || is_declared, "volumes, mounts and their data"),
            (texts.into_iter().any(|text| text.contains("{{")), "templates such as `{{.Task.Slot}}`"),
            (!behaviour.needs.is_empty(), "what a program needs from other services"),
            (!behaviour.memory.is_none(), "nodes that run out of memory"),
        ];
        for (_, what) in missing.into_iter().filter(|(is_set, _)| *is_set) {
            self.done.left_out.add(what, name);
        }
        if behaviour.proxy.is_some() {
            self.lacks("proxies and their routes", name);
        }
        if mounts().any(|mount| mount.kind == MountKind::Cluster) {
            self.lacks("cluster volumes", name);
        }
        let drivers =
            mounts().map(|mount| &mount.driver).chain(spec.task.log_driver.iter().map(|own| &own.name));
        let has = |host: &HostSetup, driver: &str| {
            let built_in =
                HostSetup::BUILT_IN_PLUGINS.iter().map(|(_, name)| *name).chain(["", "none", LOCAL_DRIVER]);
            let mut all = built_in.chain(host.plugins.iter().map(|(_, name)| name.as_str()));
            all.any(|own| own.trim_end_matches(":latest") == driver.trim_end_matches(":latest"))
        };
        if drivers.into_iter().any(|driver| self.swarm.hosts.values().any(|host| !has(host, driver))) {
            self.lacks("plugins, which not all hosts have", name);
        }
        for mount in mounts() {
            let (storage, source) = mount.place(self.swarm);
            if mount.seems_to_hold_data(storage, &source) && !mount.changes_on_purpose() {
                let is_local = storage == Storage::NamedVolume || storage == Storage::HostPath && is_declared;
                let can_move = matches!(spec.mode, ServiceMode::Replicated { .. });
                self.done.writers.insert(name.clone());
                self.done
                    .bound
                    .extend(((is_local || storage == Storage::Plugin) && can_move).then(|| name.clone()));
                self.has_local_data.extend(is_local.then(|| name.clone()));
            }
        }
    }
}
