//! What the program of an image does. An entry for the full reference takes precedence over one for the name.
use std::borrow::Cow;

use super::{DataBehaviour, ErrorRate, OnStop, ServerBehaviour, Setup, by_image};
use crate::model::program::usual::{is_idle, lacks_stop_handler};
use crate::model::spec::ContainerOptions;
use crate::model::{ContainerSpec, HostId, Platform};

impl Setup {
    /// Where the program of an image keeps its data. `None` if nothing is known about that.
    #[must_use]
    pub fn data_of(&self, reference: &str) -> Option<&DataBehaviour> {
        by_image(&self.data, reference).filter(|data| !data.paths.is_empty() || !data.volumes.is_empty())
    }

    /// The data behaviour of an image, like [`Self::data_of`], but also if only its required variables are known.
    #[must_use]
    pub fn data_or_variables_of(&self, reference: &str) -> Option<&DataBehaviour> {
        self.data_of(reference).or(by_image(&self.data, reference).filter(|data| !data.requires.is_empty()))
    }

    /// How often the program of an image answers with an error.
    #[must_use]
    pub fn error_rate_of(&self, reference: &str) -> ErrorRate {
        by_image(&self.error_rates, reference).cloned().unwrap_or_default()
    }

    /// What the program of an image does after the stop signal.
    #[must_use]
    pub fn on_stop_of(&self, reference: &str) -> OnStop {
        by_image(&self.on_stop, reference).copied().unwrap_or_default()
    }

    /// How the program of a container serves requests. One that only waits, such as `sleep`, listens on no port.
    #[must_use]
    pub fn server_of(&self, container: &ContainerSpec, host: HostId) -> Cow<'_, ServerBehaviour> {
        let profile = self.images.profile(&container.image, host);
        if !self.only_waits(container, host) {
            return Cow::Borrowed(&profile.server);
        }
        Cow::Owned(ServerBehaviour { ports: Some(Vec::new()), ..ServerBehaviour::default() })
    }

    /// True if the command of a container listens on no port, and the description of its image does not overrule that.
    #[must_use]
    pub fn only_waits(&self, container: &ContainerSpec, host: HostId) -> bool {
        has_own_work(container)
            && !self.images.profile(&container.image, host).serves_with_any_command
            && is_idle(container)
    }

    /// True if the process of a container ends only when it is killed. The first process of a container gets no signal for
    /// which it has no handler, so that holds for `sleep` unless it runs under `--init`.
    #[must_use]
    pub fn ignores_stop(&self, container: &ContainerSpec, host: HostId) -> bool {
        let has_init = || ContainerOptions::of(container).init == Some(true);
        let is_killed_at_once = || matches!(container.stop_signal.trim_start_matches("SIG"), "KILL" | "9");
        self.images.profile(&container.image, host).ignores_stop
            || self.lacks_stop_handler(container, host) && !has_init() && !is_killed_at_once()
    }

    /// The exit code of a process that ends because of the stop signal.
    #[must_use]
    pub fn stop_code(&self, container: &ContainerSpec, host: HostId) -> u8 {
        const TERMINATED: u8 = 143;
        match self.lacks_stop_handler(container, host) {
            true => TERMINATED,
            false => self.images.profile(&container.image, host).stop_code,
        }
    }

    /// True if the command of a container has no handler for the stop signal, and nothing says otherwise about its image.
    fn lacks_stop_handler(&self, container: &ContainerSpec, host: HostId) -> bool {
        let is_described = self.images.profile(&container.image, host).serves_with_any_command
            || self.on_stop_of(&container.image) != OnStop::KeepServing;
        !is_described && has_own_work(container) && lacks_stop_handler(container)
    }

    /// The platforms for which the registry has an image, as its entry or an existing service says; empty: all.
    pub(crate) fn platforms(&self, image: &str) -> &[Platform] {
        let described = self.images.platforms(image);
        if !described.is_empty() {
            return described;
        }

        for service in &self.initial.existing.services {
            let task = &service.create.spec.task;
            if task.container.image == image
                && let Some(placement) = &task.placement
                && !placement.platforms.is_empty()
            {
                return &placement.platforms;
            }
        }
        &[]
    }
}

/// True if a container has a command or waits for input. Without either, the shell of an image such as `alpine` ends at once,
/// so a container that runs on has another program.
fn has_own_work(container: &ContainerSpec) -> bool {
    let waits_for_input = || {
        let options = ContainerOptions::of(container);
        options.tty || options.open_stdin
    };
    !container.command.is_empty() || !container.args.is_empty() || waits_for_input()
}
