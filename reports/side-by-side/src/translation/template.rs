//! The spec of a task becomes a pod template, and the behaviour of its image a program.
use kubernetes::setup::{Exit, OnSignal, Probes, Program, Requirement, Template};
use sim_core::kernel::{Digest, SimDuration};
use sim_core::model::constraint::Operator;
use sim_core::model::image::ImageReference;
use sim_core::model::program::check::CheckVerdict;
use sim_core::model::setup::{HealthBehaviour, HostSetup, ImageProfile, OnStop};
use sim_core::model::spec::{HealthConfig, MountKind};
use sim_core::model::{
    ContainerSpec, HostId, LOCAL_DRIVER, PublishMode, ServiceMode, ServiceSpec, Storage, TaskSpec,
    TransportProtocol,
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
fn probes(check: &HealthConfig, health: &HealthBehaviour, healthy_from: Option<SimDuration>) -> Probes {
    let mut probes = Probes::default();
    let retries = if check.retries > 0 { check.retries } else { RETRIES };
    probes.period = check.interval.unwrap_or(probes.period);
    probes.failures = retries.into();
    let interval = check.interval.unwrap_or(INTERVAL);
    let start_interval = check.start_interval.unwrap_or(START_INTERVAL);
    probes.startup_period = check.start_period.map_or(probes.period, |_| start_interval);
    if health.hangs {
        // The next probe begins only when this one has timed out.
        probes.period = probes.period.max(check.timeout.unwrap_or(PROBE_TIMEOUT));
    }
    // The ages of a container at the first check whose failure counts under Swarm, and at the one that would end it.
    let first_check = check
        .start_period
        .map_or(interval, |span| start_interval.times(span.as_nanos().div_ceil(start_interval.as_nanos())));
    let failure_takes = if health.hangs { check.timeout.unwrap_or(TIMEOUT) } else { SimDuration::ZERO };
    let last_check = first_check + (interval + failure_takes).times(probes.failures - 1);
    // Probes do not count from the start of the container. The rounding keeps their phase from deciding who starts.
    let allowed = last_check.as_nanos();
    let period = probes.startup_period.as_nanos();
    let is_in_time = healthy_from.is_some_and(|age| age <= last_check);
    probes.startup_failures =
        if is_in_time { allowed.div_ceil(period) + 1 } else { (allowed / period).max(1) };
    probes
}

impl Translator<'_> {
    /// The behaviour of an image on the hosts that have none of their own.
    pub(super) fn profile(&self, image: &str) -> &ImageProfile {
        self.swarm.images.profile(image, HostId(u32::MAX))
    }

    /// The pod template for the tasks of a service. Adds notes about what it assumes and leaves out.
    pub(super) fn template(&mut self, spec: &ServiceSpec) -> Template {
        let name = &spec.annotations.name;
        let task = &*spec.task;
        let container = &spec.task.container;
        let usual = self.profile(&container.image);
        let check = HealthConfig::merged(container.health.as_ref(), usual.health.check.as_ref());
        let mut template = Template::new(&container.image, self.program(task, usual, check.as_ref()));
        let healthy_from = self.healthy_from(container, usual);
        template.probes = check.as_ref().map(|check| probes(check, &usual.health, healthy_from));
        self.set_programs_per_host(&mut template, spec, check.as_ref());
        // Any other change that replaces tasks must also make a new revision.
        let mut rest = Digest::new();
        rest.debug(&(container, &task.resources, task.force_update));
        template.rest = rest.finish();
        template.host_ports = ports(spec, PublishMode::Host);
        template.grace_period = container.stop_grace_period.unwrap_or(template.grace_period);
        self.note_stop_and_probes(&template, spec, check.as_ref());
        self.set_requests(&mut template, task, name);
        self.set_placement(&mut template, task, name);
        self.set_toleration(&mut template, spec);
        self.note_unmodelled_features(spec);
        self.note_data(spec);
        template
    }

    /// Adds a program for each host on which the image behaves differently, and notes the hosts on which it fails
    /// differently.
    fn set_programs_per_host(
        &mut self,
        template: &mut Template,
        spec: &ServiceSpec,
        check: Option<&HealthConfig>,
    ) {
        let name = &spec.annotations.name;
        let image = &spec.task.container.image;
        let usual = self.profile(image);
        let mut checks_differ = false;
        for host in self.swarm.images.listed.values().flat_map(|listed| listed.on.keys().copied()) {
            let profile = self.swarm.images.profile(image, host);
            if !std::ptr::eq(profile, usual) {
                template.program_on.insert(node_of(host), self.program(&spec.task, profile, check));
            }
            checks_differ |= profile.health.check != usual.health.check;
        }
        if checks_differ {
            self.withhold_service("health checks that differ between hosts", name);
        }
        let failures = |program: &Program| {
            (program.exit, program.healthy_from.is_none(), program.unhealthy_from, program.hangs_from)
        };
        for (node, program) in &template.program_on {
            if failures(program) != failures(&template.program) {
                self.output.bad_hosts.entry(name.clone()).or_default().insert(node.0);
            }
        }
    }

    /// Notes what is assumed about a program that stops slowly, and about its health check.
    fn note_stop_and_probes(
        &mut self,
        template: &Template,
        spec: &ServiceSpec,
        check: Option<&HealthConfig>,
    ) {
        let name = &spec.annotations.name;
        let stop = template.program.stop.unwrap_or(template.grace_period);
        if stop.as_secs() >= SLOW_STOP_SECONDS && template.program.on_signal == OnSignal::KeepsServing {
            self.output.assumed.highlight(
                "the program answers while it stops, so a terminating pod serves as long as no other is ready",
                name,
            );
        }
        let Some(check) = check else { return };
        let remark = if spec.task.container.health.as_ref().is_none_or(|health| health.test.is_empty()) {
            "the image's health check, which Kubernetes would ignore, is a readiness and liveness probe, and a startup probe with Swarm's allowance"
        } else {
            "the health check is a readiness and liveness probe, and a startup probe with Swarm's allowance"
        };
        self.output.assumed.add(remark, name);
        if check.interval.is_none() {
            self.output.assumed.add("an unset interval is 10 s for probes, and 30 s under Swarm", name);
        }
    }

    /// The age from which the probes of a container pass on a host with this `profile`. None if they never do.
    fn healthy_from(&self, container: &ContainerSpec, profile: &ImageProfile) -> Option<SimDuration> {
        match CheckVerdict::on_usual_host(container, self.swarm) {
            Some(CheckVerdict::NeverPasses { .. }) => None,
            Some(CheckVerdict::AlwaysPasses { takes }) => Some(takes),
            Some(CheckVerdict::Described | CheckVerdict::AsksProgram { .. } | CheckVerdict::Unknown)
            | None => Some(profile.health.healthy_after),
        }
    }

    /// How the container of `task` behaves on a host with this `profile`: its pull, start, health, answers and end.
    fn program(&self, task: &TaskSpec, profile: &ImageProfile, check: Option<&HealthConfig>) -> Program {
        let container = &task.container;
        let mut program = Program::new(profile.prepare + profile.start, profile.stop);
        let is_always_pulled = ImageReference::parse(&container.image)
            .is_some_and(|image| !image.has_digest() && image.tagged() == image.name().tagged());
        let is_refused = profile.missing || (profile.private && container.pull_options.is_none());
        program.pull = (!profile.cached).then_some(profile.pull);
        program.cannot_be_pulled = is_refused && (!profile.cached || is_always_pulled);
        program.healthy_from = self.healthy_from(container, profile);
        let timeout =
            check.filter(|_| profile.health.hangs).map(|check| check.timeout.unwrap_or(PROBE_TIMEOUT));
        program.unhealthy_from = profile.health.unhealthy_after.map(|age| age + timeout.unwrap_or_default());
        let server = self.swarm.server_of(container, HostId(u32::MAX));
        program.listens_from = server.listens_after;
        program.hangs_from = server.hangs_after;
        program.takes = server.takes;
        let tcp = |(protocol, port): &(TransportProtocol, u16)| {
            (*protocol == TransportProtocol::Tcp).then_some(*port)
        };
        program.ports = server.ports.as_ref().map(|ports| ports.iter().filter_map(tcp).collect());
        program.stop = program.stop.filter(|_| !self.swarm.ignores_stop(container, HostId(u32::MAX)));
        program.on_signal = match self.swarm.on_stop_of(&container.image) {
            OnStop::Die => OnSignal::Dies,
            OnStop::Finish => OnSignal::Finishes,
            OnStop::KeepServing => OnSignal::KeepsServing,
        };
        program.exit = self.earliest_exit(task, profile);
        program
    }

    /// How a container ends by itself, whichever comes first: it cannot start, exceeds its memory limit, or its
    /// program exits.
    fn earliest_exit(&self, task: &TaskSpec, profile: &ImageProfile) -> Option<Exit> {
        let container = &task.container;
        let natural_exit = profile.exit.or_else(|| self.swarm.images.natural_end(container));
        let cannot_start = profile.missing_user(container).or(profile.missing_program(container));
        let limit =
            task.resources.as_ref().and_then(|resources| resources.limits).map(|limits| limits.memory_bytes);
        let memory = Some(self.swarm.memory_of(&container.image)).filter(|memory| !memory.in_child);
        let outgrows =
            limit.filter(|limit| *limit > 0).and_then(|limit| memory?.time_to_exceed(limit.unsigned_abs()));
        let exits = [
            cannot_start.map(|_| Exit::new(START_ERROR, SimDuration::ZERO)),
            outgrows.map(|after| Exit::new(OUT_OF_MEMORY, after)),
            natural_exit.map(|exit| Exit::new(exit.code, exit.after)),
        ];
        exits.into_iter().flatten().min_by_key(|exit| exit.after)
    }

    /// Reservations are requests. A limit without a reservation is one too.
    fn set_requests(&mut self, template: &mut Template, task: &TaskSpec, name: &str) {
        let Some(required) = &task.resources else { return };
        let mut reserved = required.reservations.clone().unwrap_or_default();
        let limits = required.limits.unwrap_or_default();
        for (request, limit) in
            [(&mut reserved.nano_cpus, limits.nano_cpus), (&mut reserved.memory_bytes, limits.memory_bytes)]
        {
            if *request == 0 && limit > 0 && self.choices.requests_nothing {
                self.output
                    .assumed
                    .highlight("a limit comes with a request of 0, or pods would lack room", name);
            } else if *request == 0 && limit > 0 {
                *request = limit;
                self.output.assumed.add("a limit without a reservation is also the request", name);
            }
        }
        template.requests = resources(&reserved);
    }

    /// Translates constraints, platforms, spread preferences and the limit of replicas per node.
    fn set_placement(&mut self, template: &mut Template, task: &TaskSpec, name: &str) {
        let placement = task.placement.clone().unwrap_or_default();
        for constraint in task.constraints() {
            let is_in = constraint.operator() == Operator::Equal;
            let value = constraint.value().to_lowercase();
            match label_of(constraint.key()) {
                Some(label) => template.affinity.push(Requirement::new(&label, is_in, vec![value])),
                None => self.withhold_service(&format!("constraints on `{}`", constraint.key()), name),
            }
        }
        let platforms = [self.swarm.images.platforms(&task.container.image), &placement.platforms];
        let platforms = platforms.into_iter().find(|all| !all.is_empty());
        let is_unfit = |host: &&HostSetup| {
            platforms.is_some_and(|all| !all.iter().any(|platform| host.platform.runs(platform)))
        };
        let unfit: Vec<String> =
            self.swarm.hosts.values().filter(is_unfit).map(|host| host.hostname().to_lowercase()).collect();
        if !unfit.is_empty() {
            template.affinity.push(Requirement::new("node.hostname", false, unfit));
            self.output.assumed.highlight("a node affinity selects the platforms of the image", name);
        }
        template.spreads_over = placement.preferences.iter().filter_map(|key| label_of(key)).collect();
        if !template.spreads_over.is_empty() {
            self.output.assumed.add("a spread preference is a spread constraint with `ScheduleAnyway`", name);
        }
        template.is_one_per_node = placement.max_replicas == 1;
        match placement.max_replicas {
            0 => {}
            1 => self.output.assumed.add("one replica per node is a required anti-affinity", name),
            _ => self.output.left_out.add("a limit of several replicas per node", name),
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
            self.output
                .assumed
                .add("pods that must run on a manager tolerate its taint", &spec.annotations.name);
        }
    }

    /// True if the scenario says where the program of a service keeps data.
    fn declares_data(&self, spec: &ServiceSpec) -> bool {
        let container = &spec.task.container;
        let data = self.swarm.data_or_variables_of(&container.image);
        data.is_some_and(|data| !data.paths_of(container).is_empty())
    }

    /// Notes the features of a service's container that the model of Kubernetes lacks.
    fn note_unmodelled_features(&mut self, spec: &ServiceSpec) {
        let name = &spec.annotations.name;
        let container = &spec.task.container;
        let mounts = || container.mounts.iter().filter(|mount| mount.kind != MountKind::Tmpfs);
        let texts =
            container.env.iter().chain([&container.hostname]).chain(mounts().map(|mount| &mount.source));
        let missing = [
            (mounts().next().is_some() || self.declares_data(spec), "volumes, mounts and their data"),
            (texts.into_iter().any(|text| text.contains("{{")), "templates such as `{{.Task.Slot}}`"),
            (!self.swarm.needs_of(&container.image).is_empty(), "what a program needs from other services"),
            (!self.swarm.memory_of(&container.image).is_none(), "nodes that run out of memory"),
        ];
        for (_, what) in missing.into_iter().filter(|(is_set, _)| *is_set) {
            self.output.left_out.add(what, name);
        }
        if self.swarm.proxy_of(&container.image).is_some() {
            self.withhold_service("proxies and their routes", name);
        }
        if mounts().any(|mount| mount.kind == MountKind::Cluster) {
            self.withhold_service("cluster volumes", name);
        }
        let drivers =
            mounts().map(|mount| &mount.driver).chain(spec.task.log_driver.iter().map(|driver| &driver.name));
        let has_driver = |host: &HostSetup, driver: &str| {
            let built_in =
                HostSetup::BUILT_IN_PLUGINS.iter().map(|(_, name)| *name).chain(["", "none", LOCAL_DRIVER]);
            let mut plugins = built_in.chain(host.plugins.iter().map(|(_, name)| name.as_str()));
            plugins.any(|plugin| plugin.trim_end_matches(":latest") == driver.trim_end_matches(":latest"))
        };
        if drivers.into_iter().any(|driver| self.swarm.hosts.values().any(|host| !has_driver(host, driver))) {
            self.withhold_service("plugins, which not all hosts have", name);
        }
    }

    /// Notes whether a service writes data to a mount, and whether that data ties its pods to their nodes.
    fn note_data(&mut self, spec: &ServiceSpec) {
        let name = &spec.annotations.name;
        let is_declared = self.declares_data(spec);
        for mount in spec.task.container.mounts.iter().filter(|mount| mount.kind != MountKind::Tmpfs) {
            let (storage, source) = mount.place(self.swarm);
            if mount.seems_to_hold_data(storage, &source) && !mount.changes_on_purpose() {
                let is_local = storage == Storage::NamedVolume || storage == Storage::HostPath && is_declared;
                let can_move = matches!(spec.mode, ServiceMode::Replicated { .. });
                self.output.writers.insert(name.clone());
                if can_move && (is_local || storage == Storage::Plugin) {
                    self.output.bound_to_node.insert(name.clone());
                }
                if is_local {
                    self.has_local_data.insert(name.clone());
                }
            }
        }
    }
}
