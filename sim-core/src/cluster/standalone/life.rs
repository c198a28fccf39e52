//! The processes of standalone containers: their start, their end, and their restart policy.
use shell::is_shell;

use super::{SimulatedCluster, wake_at};
use crate::client::EngineError;
use crate::kernel::{SimDuration, SimTime};
use crate::model::details::ErrorKind;
use crate::model::fact::{StandaloneEvent, StandaloneFact};
use crate::model::program::end::AT_ONCE;
use crate::model::program::image_defaults::exposed_ports;
use crate::model::program::usual::{asks_for_version, executes_flag, flag_as_program, lacks_bash};
use crate::model::setup::{Exit, ImageProfile};
use crate::model::spec::ContainerOptions;
use crate::model::standalone::{Phase, PowerLoss, Standalone};
use crate::model::{Fact, HostId, Setup, TaskId, TransportProtocol};
use crate::protocol::{ContainerChange, Effects};

/// The exit code of a process that is killed.
pub(super) const KILLED: i32 = 137;
/// The exit code of a process that was running when its host lost power.
const POWER_LOST: i32 = 255;
/// The exit code for a program that does not exist.
pub(super) const NOT_FOUND: u8 = 127;
/// The first pause before a restart. It doubles up to the longest one.
const BACKOFF_FIRST: SimDuration = SimDuration::from_millis(100);
const BACKOFF_MAX: SimDuration = SimDuration::from_secs(60);
/// After a process has run this long, the pause is the first one again.
const BACKOFF_RESET: SimDuration = SimDuration::from_secs(10);
/// The processes before the last one whose output a container keeps.
const EARLIER_MAX: usize = 100;
/// How often an engine that starts looks whether it has found its swarm, which containers on overlay networks need.
const SWARM_POLL: SimDuration = SimDuration::from_secs(1);

impl SimulatedCluster {
    pub(super) fn profile_of(&self, id: TaskId) -> &ImageProfile {
        let container = self.standalone(id);
        self.setup.images.profile(&container.spec.task.container.image, container.host)
    }

    /// The program of a container, if its image is known not to have it.
    pub(super) fn missing_program(&self, id: TaskId) -> Option<&str> {
        let spec = &self.standalone(id).spec.task.container;
        let first = spec.command.iter().chain(&spec.args).next().map(String::as_str);
        let bash = first.filter(|program| lacks_bash(&spec.image, program));
        self.profile_of(id).missing_program(spec).or(bash).or_else(|| flag_as_program(spec))
    }

    /// Gives a container its addresses and ports, and begins to start its process.
    pub(super) fn start_standalone(&mut self, id: TaskId, effects: &mut Effects) -> Result<(), EngineError> {
        if let Some(program) = self.missing_program(id) {
            let message = format!(
                "failed to create task for container: unable to start container process: exec: \"{program}\": executable file not found in $PATH"
            );
            return Err(EngineError::new(ErrorKind::Invalid, message));
        }
        if let Err(error) = self.plug_in(id, effects) {
            self.unplug(id, effects);
            return Err(error);
        }
        let at = effects.now() + self.profile_of(id).start;
        let container = self.standalone_mut(id);
        (container.phase, container.is_stopped_by_hand) = (Phase::Starting(at), false);
        wake_at(at, effects);
        Ok(())
    }

    /// Does what is due on a host, and answers the clients that have waited for it.
    pub(in crate::cluster) fn wake_standalone(&mut self, host: HostId, effects: &mut Effects) {
        let now = effects.now();
        for id in self.standalone_ids(host) {
            self.follow_health(id, effects);
            match self.standalone(id).phase {
                Phase::Starting(at) if at <= now => self.begin_process(id, effects),
                Phase::Running(Some((at, code))) if at <= now => self.end_process(id, code, effects),
                Phase::Restarting(at) if at <= now => self.restart_by_policy(id, effects),
                Phase::Idle
                | Phase::Starting(_)
                | Phase::Running(_)
                | Phase::Restarting(_)
                | Phase::Removed => {}
            }
        }
        self.answer_waiting(host, effects);
    }

    fn begin_process(&mut self, id: TaskId, effects: &mut Effects) {
        let now = effects.now();
        let end = self.own_end(id, effects).map(|exit| (now + exit.after, i32::from(exit.code)));
        end.into_iter().for_each(|(at, _)| wake_at(at, effects));
        let container = self.standalone_mut(id);
        container.earlier.extend(container.started_at.zip(container.exited.map(|(at, _)| at)));
        container.earlier.drain(..container.earlier.len().saturating_sub(EARLIER_MAX));
        (container.phase, container.started_at, container.power_loss) =
            (Phase::Running(end), Some(now), PowerLoss::None);
        let is_restart = container.restarts > 0;
        self.announce(id, effects);
        self.record_standalone(id, StandaloneEvent::Started, is_restart, effects);
        self.log_standalone(id, ContainerChange::Start, effects);
        self.begin_health_checks(id, effects);
    }

    /// How the program of a container ends by itself, if that is known.
    fn own_end(&self, id: TaskId, effects: &Effects) -> Option<Exit> {
        let container = self.standalone(id);
        let spec = &container.spec.task.container;
        let data = self.setup.data_or_variables_of(&spec.image);
        let lacks_variable = data.filter(|data| data.missing_variable(spec).is_some());
        // It needs the variable only to create its data, which another container may have left in a volume.
        let has_data =
            || effects.volumes.mounted_by(id).any(|(.., volume)| volume.created_at < container.created_at);
        let options = ContainerOptions::of(spec);
        let words = [&spec.command[..], &spec.args].concat();
        let is_bare_shell = matches!(&words[..], [only] if is_shell(only));
        let waits_for_input = options.tty || options.open_stdin;
        let lacks_port = || {
            let usual = if words.is_empty() { exposed_ports(&spec.image) } else { &[] };
            let mut sockets = self.sockets(container.host, effects).into_iter();
            sockets.any(|socket| socket.protocol == TransportProtocol::Tcp && usual.contains(&socket.port))
        };
        match () {
            () if container.spec.is_interpreted && container.restarts == 0 => None,
            () if executes_flag(spec) => Some(Exit { code: NOT_FOUND, after: AT_ONCE }),
            () if let Some(data) = lacks_variable.filter(|_| !has_data()) => Some(data.exit),
            () if container.shares_host() && lacks_port() => Some(Exit { code: 1, after: AT_ONCE }),
            () if let Some(exit) = self.profile_of(id).exit => Some(exit),
            () if container.is_greeting() || is_bare_shell && !waits_for_input => {
                Some(Exit { code: 0, after: AT_ONCE })
            }
            () if (words.is_empty() || is_bare_shell) && waits_for_input => None,
            () if asks_for_version(spec) => Some(Exit { code: 0, after: AT_ONCE }),
            // No client is there when the restart policy starts it, so it ends as it did before.
            () if container.spec.is_interpreted => {
                Some(Exit { code: container.exited.map_or(0, |(_, code)| code as u8), after: AT_ONCE })
            }
            () => self.setup.images.natural_end(spec),
        }
    }

    /// Sends the stop signal, and the kill after a grace period if there is one. False if no process has to end.
    pub(super) fn stop_standalone(
        &mut self,
        id: TaskId,
        grace: Option<SimDuration>,
        effects: &mut Effects,
    ) -> bool {
        let profile = self.profile_of(id);
        let (spec, host) = (&self.standalone(id).spec.task.container, self.standalone(id).host);
        let obeys = !self.setup.ignores_stop(spec, host) && grace.is_none_or(|grace| profile.stop <= grace);
        let end = if obeys {
            Some((profile.stop, stop_code(self.standalone(id), &self.setup)))
        } else {
            grace.map(|grace| (grace, KILLED))
        };
        let end = end.map(|(takes, code)| (effects.now() + takes, code));
        self.standalone_mut(id).is_stopped_by_hand = true;
        let Phase::Running(planned) = self.standalone(id).phase else {
            self.give_up_start(id, effects);
            return false;
        };
        self.standalone_mut(id).phase = Phase::Running(planned.into_iter().chain(end).min());
        end.into_iter().for_each(|(at, _)| wake_at(at, effects));
        self.log_standalone(id, ContainerChange::Signal(None), effects);
        true
    }

    /// Ends a process with an exit code. Its restart policy applies unless a user has stopped it.
    pub(super) fn end_process(&mut self, id: TaskId, code: i32, effects: &mut Effects) {
        let now = effects.now();
        let ran_for = self.mark_exited(id, code, effects);
        let container = self.standalone_mut(id);
        let comes_back = !container.is_stopped_by_hand && container.comes_back(code);
        if comes_back {
            let doubled =
                if ran_for < BACKOFF_RESET { container.backoff.times(2) } else { SimDuration::ZERO };
            container.backoff = doubled.clamp(BACKOFF_FIRST, BACKOFF_MAX);
            container.phase = Phase::Restarting(now + container.backoff);
            wake_at(now + container.backoff, effects);
        }
        self.record_standalone(id, StandaloneEvent::Exited { code }, comes_back, effects);
        if self.standalone(id).spec.auto_remove && !self.is_restarted_by_hand(id) {
            self.remove_standalone(id, effects);
        }
    }

    /// Returns how long the process has run.
    fn mark_exited(&mut self, id: TaskId, code: i32, effects: &mut Effects) -> SimDuration {
        let now = effects.now();
        self.end_health_checks(id, effects);
        self.unplug(id, effects);
        let container = self.standalone_mut(id);
        (container.phase, container.exited, container.exits) =
            (Phase::Idle, Some((now, code)), container.exits + 1);
        let ran_for = now.since(container.started_at.unwrap_or(now));
        self.log_standalone(id, ContainerChange::Die { code, ran_for }, effects);
        ran_for
    }

    fn restart_by_policy(&mut self, id: TaskId, effects: &mut Effects) {
        let host = self.standalone(id).host;
        let needs_swarm = self
            .standalone(id)
            .connections
            .iter()
            .any(|connection| self.local_network(host, &connection.request.network).is_none());
        if needs_swarm && self.host(host).node.is_connecting() {
            self.standalone_mut(id).phase = Phase::Restarting(effects.now() + SWARM_POLL);
            return wake_at(effects.now() + SWARM_POLL, effects);
        }
        self.standalone_mut(id).restarts += 1;
        if self.start_standalone(id, effects).is_err() {
            self.standalone_mut(id).phase = Phase::Idle;
        }
    }

    /// Leaves a container without a process that was about to get one.
    fn give_up_start(&mut self, id: TaskId, effects: &mut Effects) {
        if matches!(self.standalone(id).phase, Phase::Starting(_) | Phase::Restarting(_)) {
            self.unplug(id, effects);
            self.standalone_mut(id).phase = Phase::Idle;
        }
    }

    /// Removes a container whose process does not run.
    pub(super) fn remove_standalone(&mut self, id: TaskId, effects: &mut Effects) {
        self.give_up_start(id, effects);
        self.log_standalone(id, ContainerChange::Destroy, effects);
        if effects.volumes.has_container(id) {
            let now = effects.now();
            effects.volumes.remove_container(id, self.standalone(id).spec.auto_remove, now);
            effects.log_volumes();
        }
        self.standalone_mut(id).phase = Phase::Removed;
        self.standalones.monitors.remove(&id);
        self.standalones.forget_removed();
    }

    /// The host loses power.
    pub(crate) fn lose_standalone(&mut self, host: HostId, effects: &mut Effects) {
        for id in self.standalone_ids(host) {
            if self.standalone(id).runs() {
                self.standalone_mut(id).power_loss = PowerLoss::Unnoticed;
            }
        }
        self.end_with_engine(host, |_, _| Some(POWER_LOST), effects);
    }

    /// The engine ends. One that is stopped takes the processes with it, which takes no time here. One that is killed
    /// leaves them to its successor, which ends them unless they are to survive.
    pub(crate) fn end_standalone_engine(
        &mut self,
        host: HostId,
        survive: Option<bool>,
        effects: &mut Effects,
    ) {
        let keeps = self.setup.hosts[host].live_restore;
        if self.standalones.on(host).next().is_some() && (keeps || survive == Some(true)) {
            self.standalones.survivors.push(host);
        }
        let ends = survive.is_none() && !keeps;
        self.end_with_engine(host, |container, setup| ends.then(|| stop_code(container, setup)), effects);
    }

    fn end_with_engine(
        &mut self,
        host: HostId,
        code: impl Fn(&Standalone, &Setup) -> Option<i32>,
        effects: &mut Effects,
    ) {
        if self.standalones.waiting.iter().any(|client| client.host == host) {
            self.standalones.waiting.retain(|client| client.host != host);
        }
        for id in self.standalone_ids(host) {
            self.give_up_start(id, effects);
            self.end_health_checks(id, effects);
            if let Some(code) = code(self.standalone(id), &self.setup).filter(|_| self.standalone(id).runs())
            {
                self.mark_exited(id, code, effects);
                self.record_standalone(
                    id,
                    StandaloneEvent::Lost,
                    self.standalone(id).comes_back(code),
                    effects,
                );
            }
        }
    }

    /// A new engine finds the containers of its host, and applies their restart policies.
    pub(in crate::cluster) fn restore_standalone(&mut self, host: HostId, effects: &mut Effects) {
        if self.standalones.on(host).next().is_none() {
            return;
        }
        if self.standalones.survivors.extract_if(.., |other| *other == host).count() == 0 {
            self.end_with_engine(host, |container, setup| Some(stop_code(container, setup)), effects);
        }
        let now = effects.now();
        self.standalones.last_ports.remove(&host);
        for id in self.standalone_ids(host) {
            if self.standalone(id).power_loss == PowerLoss::Unnoticed {
                self.standalone_mut(id).power_loss = PowerLoss::NoticedAt(now);
            }
            let container = self.standalone(id);
            match (container.phase, container.exited) {
                (Phase::Running(end), _) => {
                    end.into_iter().for_each(|(at, _)| wake_at(at.max(now), effects));
                    self.join_networks(id, effects);
                    self.announce(id, effects);
                    self.begin_health_checks(id, effects);
                }
                (_, Some(_)) if container.spec.auto_remove => self.remove_standalone(id, effects),
                (_, Some((_, code))) if container.comes_back(code) => {
                    let container = self.standalone_mut(id);
                    (container.phase, container.uncounted) = (Phase::Restarting(now), container.restarts + 1);
                    wake_at(now, effects);
                }
                _ => {}
            }
        }
    }

    /// The host loses its disk, and with it its containers, networks and images.
    pub(crate) fn wipe_standalone(&mut self, host: HostId, effects: &mut Effects) {
        self.standalone_ids(host).into_iter().for_each(|id| self.remove_standalone(id, effects));
        if self.standalones.bridges_on(host).next().is_some() {
            self.standalones.bridges.retain(|bridge| bridge.host != host);
        }
        self.wipe_images(host, effects);
    }

    pub(super) fn record_standalone(
        &self,
        id: TaskId,
        event: StandaloneEvent,
        restarts: bool,
        effects: &mut Effects,
    ) {
        let Standalone { host, name, .. } = &**self.standalone(id);
        let fact = StandaloneFact {
            host: *host,
            number: id.0.into(),
            container: name.as_str().into(),
            event,
            restarts,
        };
        effects.fact(Fact::Standalone(fact));
    }

    pub(super) fn log_standalone(&self, id: TaskId, change: ContainerChange, effects: &mut Effects) {
        let (now, container): (SimTime, _) = (effects.now(), self.standalone(id));
        if let Some(log) = &mut effects.history.events {
            log.container(now, container.host, &super::details::as_task(container), change);
        }
    }
}

/// The exit code of a process that its engine stops.
fn stop_code(container: &Standalone, setup: &Setup) -> i32 {
    let spec = &container.spec.task.container;
    match setup.ignores_stop(spec, container.host) {
        true => KILLED,
        false => i32::from(setup.stop_code(spec, container.host)),
    }
}
