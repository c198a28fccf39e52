//! Switches hosts and their engines off and on.
use sim_core::kernel::SimDuration;
use sim_core::model::HostId;
use sim_core::run::HostState;

use super::super::job::{Job, Outcome, Stop};
use super::{Arguments, Flags};

/// How long systemd waits for a service to stop before it kills it.
const STOP_TIMEOUT: SimDuration = SimDuration::from_secs(90);
/// The assumed time from the beginning of a reboot to the start of the engine.
const BOOT: SimDuration = SimDuration::from_secs(20);
/// The exit code of `systemctl status` for a service that does not run.
const INACTIVE: u8 = 3;

impl Job<'_> {
    /// Stops the engine of a host in an orderly way, and waits until it has ended.
    fn stop_engine(&mut self, host: HostId) -> Result<(), Stop> {
        let name = self.name_of(host);
        if self.state_of(host) == HostState::Running {
            self.inject(format!("stop: {name}"))?;
        }
        self.wait_for_engine_end(host)
    }

    /// Waits while the engine of a host is stopping, and kills it if that takes too long.
    fn wait_for_engine_end(&mut self, host: HostId) -> Result<(), Stop> {
        let name = self.name_of(host);
        let is_over =
            |cluster: &crate::Cluster| cluster.simulation().host_state(host) != HostState::EngineStopping;
        if self.wait_for(STOP_TIMEOUT, |cluster| is_over(cluster).then_some(()))?.is_none() {
            self.inject(format!("kill: {name}"))?;
        }
        Ok(())
    }

    /// Starts a host, or its engine.
    pub(super) fn switch_on(&mut self, host: HostId) -> Result<(), Stop> {
        if matches!(self.state_of(host), HostState::Running | HostState::Frozen) {
            return Ok(());
        }
        self.inject(format!("restart: {}", self.name_of(host)))
    }

    /// Shuts a host down. With force, its engine gets no time to stop.
    pub(super) fn switch_off(&mut self, host: HostId, is_forced: bool) -> Result<(), Stop> {
        if self.state_of(host) == HostState::Off {
            return Ok(());
        }
        let kind = if is_forced { "crash" } else { "shutdown" };
        self.inject(format!("{kind}: {}", self.name_of(host)))?;
        self.wait_for_engine_end(host)
    }

    /// Shuts a host down, and waits until it runs again.
    pub(super) fn reboot(&mut self, host: HostId, is_forced: bool) -> Result<(), Stop> {
        let kind = if is_forced { "crash" } else { "reboot" };
        if self.state_of(host) != HostState::Off {
            self.inject(format!("{kind}: {}, for: {BOOT}", self.name_of(host)))?;
        }
        // The repair is due at the end of that time.
        self.pass(BOOT + SimDuration::from_nanos(1))?;
        self.wait_for_engine_end(host)?;
        self.note(
            "shell-rebooted",
            &[("host", &self.name_of(host)), ("seconds", &BOOT.as_secs().to_string())],
        );
        self.switch_on(host)
    }
}

pub(super) fn power(job: &mut Job<'_>, name: &str, arguments: &[&str]) -> Outcome {
    let options = Arguments::read(arguments, "f force h P r", Flags::Anywhere);
    let Some(options) = options.filter(|options| matches!(options.rest[..], [] | ["now" | "0" | "+0"]))
    else {
        return job.usage("poweroff [-f], reboot [-f], shutdown [-r] now");
    };
    let host = job.shell.host;
    let is_forced = options.has("f force");
    if name == "reboot" || options.has("r") {
        job.reboot(host, is_forced)?;
    } else {
        job.switch_off(host, is_forced)?;
        job.note("shell-host-is-off", &[("host", &job.name_of(host))]);
    }
    Ok(0)
}

pub(super) fn systemctl(job: &mut Job<'_>, _: &str, arguments: &[&str]) -> Outcome {
    const USAGE: &str = "systemctl start|stop|restart|kill|status|is-active docker";
    let Some(options) = Arguments::read(arguments, "now no-pager", Flags::Anywhere) else {
        return job.usage(USAGE);
    };
    if options.rest.get(1).is_some_and(|unit| unit.starts_with("firewalld")) {
        return super::builtins::skip(job, "firewalld", &[]);
    }
    let is_docker = |unit: &&str| matches!(unit.split('.').next(), Some("docker" | "containerd"));
    let Some((verb, units)) = options.rest.split_first().filter(|(_, units)| units.iter().all(is_docker))
    else {
        return job.usage(USAGE);
    };
    let host = job.shell.host;
    let runs = job.state_of(host) == HostState::Running;
    match (*verb, units) {
        ("poweroff" | "reboot", []) => return power(job, verb, &[]),
        ("enable", [_, ..]) if !options.has("now") => {}
        ("daemon-reload", []) => {}
        ("start" | "enable", [_, ..]) => job.switch_on(host)?,
        ("stop", [_, ..]) => job.stop_engine(host)?,
        ("kill", [_, ..]) => job.inject(format!("kill: {}", job.name_of(host)))?,
        ("restart", [_, ..]) => {
            job.stop_engine(host)?;
            job.switch_on(host)?;
        }
        ("status" | "is-active", [_, ..]) => {
            let (state, detail) = if runs { ("active", "running") } else { ("inactive", "dead") };
            let status = format!(
                "docker.service - Docker Application Container Engine\n     Active: {state} ({detail})"
            );
            job.print(&format!("{}\n", if *verb == "status" { &status } else { state }));
            return Ok(if runs { 0 } else { INACTIVE });
        }
        _ => return job.usage(USAGE),
    }
    Ok(0)
}

/// `service docker stop`. With other arguments, `docker` is probably missing in front.
pub(super) fn service(job: &mut Job<'_>, _: &str, arguments: &[&str]) -> Outcome {
    match arguments {
        ["docker", verb] => systemctl(job, "", &[verb, "docker"]),
        _ => {
            let meant = if let [verb, "docker"] = arguments {
                format!("service docker {verb}")
            } else {
                "docker service".to_owned()
            };
            Ok(job.mistake(
                "Usage: service docker start|stop|restart|status",
                "shell-did-you-mean",
                &[("name", &meant)],
            ))
        }
    }
}
