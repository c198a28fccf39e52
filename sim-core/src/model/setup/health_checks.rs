//! What decides whether the health check of a container passes: its command, or the description of its image.
use std::cell::Cell;

use shell::file_name;

use super::{ExistingService, HealthChecks, Setup, image_name};
use crate::model::program::check::{CheckCommand, CheckVerdict, PortState};
use crate::model::spec::{ContainerSpec, HealthConfig};
use crate::model::{HostId, TaskState, TransportProtocol};

/// Stands for the hosts where an image has no behaviour of its own.
const USUAL_HOST: HostId = HostId(u32::MAX);

impl CheckVerdict {
    /// The verdict on the health check of a container on a host. None if it has no check.
    ///
    /// The command is evaluated unless the set-up leaves that to the images, or the image has a `health` of its own. One that
    /// fails in every container, such as `exit 1`, never passes in any set-up.
    #[must_use]
    pub fn of(container: &ContainerSpec, host: HostId, setup: &Setup) -> Option<Self> {
        Self::with_closed_ports(container, host, setup, &|_| false)
    }

    /// Like [`Self::of`], for a container of which further ports are known to be closed.
    pub(crate) fn with_closed_ports(
        container: &ContainerSpec,
        host: HostId,
        setup: &Setup,
        is_closed: &dyn Fn(u16) -> bool,
    ) -> Option<Self> {
        Self::evaluate(container, host, setup, is_closed, &Cell::default())
    }

    /// A program that the health check of a container runs, and that is not among the `programs` of its image.
    #[must_use]
    pub fn missing_program(container: &ContainerSpec, setup: &Setup) -> Option<String> {
        let missing = Cell::default();
        Self::evaluate(container, USUAL_HOST, setup, &|_| false, &missing);
        missing.take()
    }

    /// `missing` gets the last program that the command has not found.
    fn evaluate(
        container: &ContainerSpec,
        host: HostId,
        setup: &Setup,
        is_closed: &dyn Fn(u16) -> bool,
        missing: &Cell<Option<String>>,
    ) -> Option<Self> {
        let profile = setup.images.profile(&container.image, host);
        let described = profile.health.check.as_ref();
        let check = HealthConfig::merged(container.health.as_ref(), described)?;
        if check.always_fails() {
            return Some(CheckVerdict::NeverPasses { closed_port: None });
        }
        if described.is_some() || setup.health_checks == HealthChecks::ByImage {
            return Some(CheckVerdict::Described);
        }
        let test: Vec<&str> = check.test.iter().map(String::as_str).collect();
        let words = match test[..] {
            ["CMD-SHELL", script] => vec!["sh", "-c", script],
            ["CMD", ref command @ ..] => command.to_vec(),
            _ => return Some(CheckVerdict::Unknown),
        };
        let command = CheckCommand {
            words: &words,
            image: &container.image,
            env: &container.env,
            timeout: check.time_limit(),
            port_state: &|port| {
                if is_closed(port) { PortState::Closed } else { port_state(port, container, host, setup) }
            },
            lacks: &|program| {
                let lacks = profile.lacks.iter().any(|lacking| lacking == program)
                    || !profile.programs.is_empty()
                        && profile.programs.iter().all(|path| file_name(path) != program);
                if lacks {
                    missing.set(Some(program.to_owned()));
                }
                lacks
            },
        };
        Some(command.verdict())
    }

    /// The verdict on the hosts where the image has no behaviour of its own.
    #[must_use]
    pub fn on_usual_host(container: &ContainerSpec, setup: &Setup) -> Option<Self> {
        Self::of(container, USUAL_HOST, setup)
    }

    /// True if the check cannot pass.
    #[must_use]
    pub fn never_passes(&self) -> bool {
        matches!(self, CheckVerdict::NeverPasses { .. })
    }

    /// True if the check passes even while the program does not listen.
    #[must_use]
    pub fn always_passes(&self) -> bool {
        matches!(self, CheckVerdict::AlwaysPasses { .. })
    }
}

/// A port is closed if the image lists its ports without it, and nothing suggests that this list is incomplete.
fn port_state(port: u16, container: &ContainerSpec, host: HostId, setup: &Setup) -> PortState {
    if setup.only_waits(container, host) {
        return PortState::Closed;
    }
    let has_port = |container: &ContainerSpec| {
        setup.images.profile(&container.image, host).server.has_port((TransportProtocol::Tcp, port))
    };
    if has_port(container) {
        return PortState::Open;
    }
    let settings = container.env.iter().chain(&container.command).chain(&container.args);
    let mut numbers = settings.flat_map(|text| text.split(|letter: char| !letter.is_ascii_digit()));
    let may_be_configured = numbers.any(|number| number.parse() == Ok(port));
    // A task that runs from the start has passed its check.
    let refutes_list = |service: &ExistingService| {
        let running = &service.create.spec.task.container;
        image_name(&running.image) == image_name(&container.image)
            && running.health.as_ref().map(|check| &check.test)
                == container.health.as_ref().map(|check| &check.test)
            && !has_port(running)
            && service.tasks.iter().any(|task| task.state == TaskState::Running && task.older.is_none())
    };
    if may_be_configured || setup.initial.existing.services.iter().any(refutes_list) {
        PortState::Doubtful
    } else {
        PortState::Closed
    }
}
