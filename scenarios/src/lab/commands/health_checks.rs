//! Remarks on the health check that a command gives a service or a container.
use sim_core::model::command::created::created_services;
use sim_core::model::command::{ServiceCommand, SpecChange};
use sim_core::model::program::check::CheckVerdict;
use sim_core::model::program::usual::{check_verdict, usual_ports};
use sim_core::model::standalone::StandaloneSpec;
use sim_core::model::{DockerCommand, HostId, ServiceSpec};

use super::super::job::Job;
use crate::health_checks::{closed_port, is_assumed};

impl Job<'_> {
    /// Notes each new health check that is only assumed to pass, or that asks a closed port.
    pub(super) fn note_health_checks(&mut self, command: &DockerCommand) {
        let created = created_services(command).iter().map(|create| create.spec.clone());
        let specs: Vec<ServiceSpec> = created.chain(self.spec_with_new_check(command)).collect();
        for spec in &specs {
            let setup = self.view().setup();
            let service = spec.annotations.name.as_str();
            if let Some(port) = closed_port(spec, setup) {
                self.note("shell-check-closed-port", &[("service", service), ("port", &port.to_string())]);
            } else if is_assumed(spec, setup) {
                self.note("shell-assumed-check", &[]);
            }
        }
    }

    /// Notes a health check of `docker run` that is only assumed to pass.
    pub(super) fn note_standalone_check(&mut self, spec: &StandaloneSpec, host: HostId) {
        let (setup, image) = (self.view().setup(), &spec.task.container.image);
        let is_served = |port: &u16| {
            setup.images.profile(image, host).server.ports.is_some()
                || usual_ports(image).contains(port)
                || spec.ports.iter().any(|published| published.port.target_port == *port)
        };
        let is_assumed = match check_verdict(spec, host, setup) {
            Some(CheckVerdict::AsksProgram { ports }) => !ports.iter().all(is_served),
            verdict => verdict == Some(CheckVerdict::Unknown),
        };
        if is_assumed {
            self.note("shell-assumed-check", &[]);
        }
    }

    /// The spec that a `service update` with `--health-cmd` leads to. None for any other command.
    fn spec_with_new_check(&self, command: &DockerCommand) -> Option<ServiceSpec> {
        let DockerCommand::Service(ServiceCommand::Update { service, changes, .. }) = command else {
            return None;
        };
        changes.iter().find(|change| matches!(change, SpecChange::HealthCommand(_)))?;
        let mut spec = ServiceSpec::clone(&self.view().store()?.service_by_name(service)?.spec);
        for change in changes {
            // Networks do not matter here, and docker reports what else is refused.
            let _ = change.apply(&mut spec, &|_| None);
        }
        Some(spec)
    }
}
