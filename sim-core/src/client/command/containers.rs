//! Commands about containers: `docker ps`, and the output of programs.
use std::sync::Arc;

use super::CommandRun;
use crate::client::container::{Selection, container_table};
use crate::client::logs::{ContainerLog, log_text};
use crate::client::{Ask, DisplayContext, EngineError, has_terminal};
use crate::kernel::SimTime;
use crate::model::command::{ContainerCommand, DockerCommand, Listing, ServiceCommand};
use crate::model::details::{DockerError, ErrorKind, ErrorReason, LogRemark, ObjectKind};
use crate::model::{ServiceMode, Task};
use crate::protocol::{ApiError, ApiResponse, ContainerListing, find_container};

/// The client's warning about a template that it does not use.
const QUIET_WINS: &str = "WARNING: Ignoring custom format, because both --format and --quiet are set.\n";

impl CommandRun {
    /// Prints the containers of the host, or requests the output of one of them.
    pub(super) fn containers_answered(&mut self, containers: &[ContainerListing], now: SimTime) {
        let view = DisplayContext { seed: self.seed, now };
        let command = self.command.clone().expect("only docker commands ask for containers and logs");
        if let DockerCommand::Local(_) = &*command {
            self.prune(containers);
        } else if let DockerCommand::ContainerList { all, listing } = &*command {
            self.print_containers(containers, Selection { all: *all, last: None }, listing, view);
        } else if let DockerCommand::Container(ContainerCommand::Latest { count, listing }) = &*command {
            self.print_containers(containers, Selection { all: true, last: Some(*count) }, listing, view);
        } else if let DockerCommand::Container(ContainerCommand::Logs { container, .. }) = &*command {
            let id = |container: &ContainerListing| container.task.id.container_id(view.seed);
            match find_container(containers, container, id) {
                Some(found) => self.waiting.push_back(Ask::Logs(vec![Arc::clone(&found.task)])),
                None => self.errors.push(EngineError::no_such_container(container).details()),
            }
        } else {
            unreachable!("{command:?} does not need containers")
        }
    }

    fn print_containers(
        &mut self,
        containers: &[ContainerListing],
        selection: Selection,
        listing: &Listing,
        view: DisplayContext,
    ) {
        if listing.quiet && listing.format.is_some() {
            self.remarks.push_str(QUIET_WINS);
        }
        self.print_list(container_table(containers, selection, listing, view));
    }

    /// Handles an answer that `service logs` needs before it can request the output of the tasks.
    pub(super) fn log_answered(&mut self, response: ApiResponse, view: DisplayContext) {
        if let ApiResponse::Tasks(tasks) = response {
            self.service_log.tasks = Some(*tasks);
            return;
        }
        if let ApiResponse::Nodes(nodes) = response {
            self.waiting.push_back(Ask::Logs(self.service_log.readable(&nodes)));
            return;
        }
        let command = self.command.clone().expect("only docker commands ask for containers and logs");
        let (
            ApiResponse::ServiceDetails(details),
            DockerCommand::Service(ServiceCommand::Logs { service, prefix, .. }),
        ) = (response, &*command)
        else {
            unreachable!("`service logs` asks for a service, its tasks and its nodes")
        };
        let error = match details.into_iter().next() {
            Some(Ok(details)) => {
                let spec = &details.service.spec;
                let replicas =
                    if let ServiceMode::Replicated { replicas } = spec.mode { replicas } else { 1 };
                self.service_log.digits = replicas.to_string().len();
                let has_terminal = has_terminal(&spec.task.container);
                (has_terminal && !prefix.raw).then(|| {
                    DockerError::of_client(ErrorKind::Invalid, "tty service logs only supported with --raw")
                })
            }
            Some(Err(ApiError::NoSuch { .. } | ApiError::NoSuchService { .. })) | None => {
                Some(DockerError::missing(
                    ObjectKind::Service,
                    service,
                    format!("no such task or service: {service}"),
                ))
            }
            Some(Err(error)) => Some(error.details(view.seed)),
        };
        if let Some(error) = error {
            self.errors.push(error);
            self.waiting.clear();
        }
    }

    /// Prints the output of containers.
    ///
    /// # Panics
    /// If no such request is open.
    pub(crate) fn logs_answered(&mut self, logs: Vec<ContainerLog>, now: SimTime) {
        let Some(Ask::Logs(_)) = self.asked.take() else { panic!("no request is open") };
        let view = DisplayContext { seed: self.seed, now };
        let command = self.command.clone().expect("only docker commands ask for containers and logs");
        let text = if let DockerCommand::Container(ContainerCommand::Logs { options, .. }) = &*command {
            log_text(&logs, options, |_| String::new(), now)
        } else if let DockerCommand::Service(ServiceCommand::Logs { options, prefix, .. }) = &*command {
            let of_task = |task: &Task| self.service_log.prefix(task, *prefix, view);
            let text = log_text(&logs, options, of_task, now);
            self.errors.extend(self.service_log.failure(view).map(|message| {
                let error = DockerError::of_client(ErrorKind::Other, message);
                DockerError { reason: Some(ErrorReason::LogsIncomplete), ..error }
                    .with_context("error from daemon in stream")
            }));
            text
        } else {
            unreachable!("{command:?} prints no logs")
        };
        self.stdout.push_str(&text.lines);
        self.remark_on_output(text.remarks);
        self.logs = text.records;
    }

    pub(super) fn remark_on_output(&mut self, remarks: Vec<LogRemark>) {
        self.remarks.extend(remarks.iter().map(|remark| format!("{remark}\n")));
        self.log_remarks.extend(remarks);
    }

    /// True for `docker logs` and `docker service logs`.
    pub(crate) fn prints_logs(&self) -> bool {
        self.prints_service_logs()
            || matches!(self.docker(), Some(DockerCommand::Container(ContainerCommand::Logs { .. })))
    }

    pub(super) fn prints_service_logs(&self) -> bool {
        matches!(self.docker(), Some(DockerCommand::Service(ServiceCommand::Logs { .. })))
    }
}
