//! A docker command in progress. It makes its requests one after the other and collects its output.
mod changes;
mod containers;
mod local;
mod node_ids;
mod print;
mod stack;
mod unlock;
mod versions;
mod volumes;

use std::collections::VecDeque;
use std::fmt::Write;
use std::sync::Arc;

pub(crate) use self::node_ids::NodeIds;
pub(super) use self::stack::COLUMNS as STACK_COLUMNS;
use self::stack::StackRun;
use super::info::{SwarmInfo, engine_info, info_json};
use super::logs::ServiceLog;
use super::plan::{Ask, ManagerState, OwnHost, asks};
use super::{ClientError, DisplayContext, EngineError, engine};
use crate::kernel::{SimTime, StateDigest};
use crate::model::command::{
    ContainerCommand, DockerCommand, NetworkCommand, ServiceCommand, SwarmChange, SwarmCommand, VolumeCommand,
};
use crate::model::details::{CommandDetails, DockerError, ErrorKind, LogRecord, LogRemark, ObjectChange};
use crate::model::image::ImageReference;
use crate::model::standalone::{Bridge, LocalCommand};
use crate::model::{ClusterSpec, NodeId};
use crate::protocol::{
    ApiError, ApiRead, ApiRequest, ApiResponse, ApiWrite, EngineInfo, EngineNetworks, EngineResponse,
    LocalAnswer, ReadVersion,
};

/// The warning before the ingress network is removed, with the prompt and the user's answer.
const INGRESS_WARNING: &str = "WARNING! Before removing the routing-mesh network, make sure all the nodes in your swarm run the same docker engine version. Otherwise, removal may not be effective and functionality of newly create ingress networks will be impaired.\nAre you sure you want to continue? [y/N] y\n";

/// A command in progress. It sends requests to the swarm's control API or to its own engine.
#[derive(Clone, Debug, Default, StateDigest)]
pub(crate) struct CommandRun {
    /// None only in the default value.
    #[digest(skip = "never changes")]
    command: Option<Arc<DockerCommand>>,
    #[digest(skip = "never changes")]
    seed: u64,
    own_node: Option<NodeId>,
    #[digest(skip = "known from the start of the command")]
    manager: Option<ManagerState>,
    #[digest(skip = "known from the start of the command")]
    networking: crate::model::setup::SwarmNetworking,
    /// The settings of the swarm, for the root certificate that nodes show.
    #[digest(skip = "known from the start of the command")]
    swarm_spec: Option<Arc<ClusterSpec>>,
    #[digest(debug = (waiting, asked, info, new_swarm_node))]
    waiting: VecDeque<Ask>,
    /// The request that has not been answered yet.
    #[digest(skip = "added with `waiting`")]
    asked: Option<Ask>,
    /// The information that `docker info` has gathered so far.
    #[digest(skip = "added with `waiting`")]
    info: Option<(EngineInfo, SwarmInfo)>,
    /// What `network inspect` has learned from its engine.
    #[digest(debug = (service_log, engine_networks))]
    engine_networks: EngineNetworks,
    /// The first node of a new swarm whose settings are still to be written.
    #[digest(skip = "added with `waiting`")]
    new_swarm_node: Option<NodeId>,
    /// The image of the service, if the registry does not have it and the client checks that.
    #[digest(skip = "known from the start of the command")]
    unknown_image: Option<String>,
    /// The service as `service update` has read it before it asks the registry.
    #[digest(skip = "the answers determine it")]
    read_version: Option<ReadVersion>,
    /// What `service logs` has learned so far.
    #[digest(skip = "added with `engine_networks`")]
    service_log: ServiceLog,
    /// How far a command of `docker stack` is.
    #[digest(items = stack.iter())]
    stack: Option<StackRun>,
    stdout: String,
    /// Lines for standard error that are no errors.
    remarks: String,
    errors: Vec<DockerError>,
    #[digest(skip = "the answers determine it, and nothing depends on it")]
    changes: Vec<ObjectChange>,
    #[digest(skip = "`stdout` has the same as text")]
    logs: Vec<LogRecord>,
    #[digest(skip = "`stdout` has the same as text")]
    volumes: Vec<String>,
    #[digest(skip = "`remarks` has the same as text")]
    log_remarks: Vec<LogRemark>,
    /// What the engine has answered to a command for itself, besides output and errors.
    #[digest(skip = "it comes with the last answer")]
    local: LocalAnswer,
    #[digest(skip = "known from the start of the command")]
    bridges: Vec<Arc<Bridge>>,
}

/// The result of a finished command.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Output {
    /// The exit code, 0 on success.
    pub exit: u8,
    /// Standard output.
    pub stdout: String,
    /// Standard error.
    pub stderr: String,
    /// The errors, changes and log lines of the output, as values for programs.
    pub details: CommandDetails,
}

impl CommandRun {
    /// Starts a command.
    ///
    /// # Panics
    /// If the command cannot be simulated.
    #[must_use]
    pub(crate) fn new(mut command: Arc<DockerCommand>, seed: u64, host: &dyn OwnHost) -> Self {
        let mut unknown_image = None;
        let mut first = Vec::new();
        node_ids::fill_in(&mut command, seed, host);
        recognize_digest(&mut command, host);
        if let Some(image) = asked_image(&command).map(str::to_owned)
            && let DockerCommand::Service(command) = Arc::make_mut(&mut command)
        {
            command.set_platforms(host.platforms(&image));
            let (digest, takes) = host.ask_registry(&image, command.brings_credentials());
            if !takes.is_zero() {
                first.extend(versions::read_before_registry(command));
                first.push(Ask::Registry(takes));
            }
            command.set_digest(digest);
            unknown_image = digest.is_none().then_some(image);
        }
        CommandRun {
            stack: StackRun::of(&command, host),
            unknown_image,
            waiting: first.into_iter().chain(asks(&command, seed, host)).collect(),
            stdout: prune_warning(&command),
            command: Some(command),
            seed,
            own_node: host.own_node(),
            manager: host.manager(),
            networking: host.networking(),
            bridges: host.bridges().to_vec(),
            swarm_spec: host.swarm().map(|swarm| Arc::clone(&swarm.spec)),
            ..CommandRun::default()
        }
    }

    fn docker(&self) -> Option<&DockerCommand> {
        self.command.as_deref()
    }

    /// The request to the swarm that has not been answered yet.
    pub(crate) fn request(&self) -> Option<&ApiRequest> {
        match &self.asked {
            Some(Ask::Swarm(request, _)) => Some(request),
            Some(Ask::Engine(_) | Ask::Registry(_) | Ask::Logs(_)) | None => None,
        }
    }

    /// True while the engine asks a registry.
    pub(crate) fn asks_registry(&self) -> bool {
        matches!(self.asked, Some(Ask::Registry(_)))
    }

    /// Continues after the registry lookup, whatever its result.
    pub(crate) fn registry_answered(&mut self) {
        self.asked = None;
    }

    /// The next request, or `None` if the command has finished.
    ///
    /// # Panics
    /// If the previous request has not been answered.
    pub(crate) fn next_ask(&mut self) -> Option<Ask> {
        assert!(self.asked.is_none(), "the previous request is still open");
        self.continue_stack();
        self.asked = self.waiting.pop_front();
        if let Some(ask) = self.asked.clone() {
            self.announce(&ask);
        }
        self.asked.clone()
    }

    /// Handles the answer to a request to the swarm.
    ///
    /// # Panics
    /// If no such request is open.
    pub(crate) fn answered(&mut self, answer: Result<ApiResponse, ClientError>, now: SimTime) {
        let Some(Ask::Swarm(request, _)) = self.asked.take() else { panic!("no request is open") };
        if let Some(DockerCommand::Swarm(SwarmCommand::Leave { .. })) = self.docker() {
            return self.warn_of_leaving(answer);
        }
        if let Some(node) = self.new_swarm_node.take() {
            return match answer {
                Ok(_) => self.initialized(node),
                Err(error) => {
                    let DockerError { kind, api_message, .. } = error.details(self.seed);
                    let error =
                        EngineError::new(kind, api_message).with_context("error updating cluster settings");
                    self.errors.push(error.details());
                }
            };
        }
        if let Some(DockerCommand::Network(NetworkCommand::Create { .. } | NetworkCommand::Remove { .. })) =
            self.docker()
            && let ApiRequest::Read(_) = request
        {
            return self.confirm(answer);
        }
        if let Some(DockerCommand::Service(ServiceCommand::Update { .. })) = self.docker()
            && let ApiRequest::Read(_) = request
        {
            return self.service_read(answer);
        }
        let view = DisplayContext { seed: self.seed, now };
        match answer {
            Ok(response) => {
                self.changes.extend(changes::completed(&request, &response, self.seed));
                self.print(&request, response, view);
            }
            Err(error) if self.is_ignored(&error) => {}
            Err(error) if matches!(self.docker(), Some(DockerCommand::Stack(_))) => {
                self.stack_refused(self.refusal(&request, &error));
            }
            // `info` prints the error of a failed request as part of its output. All its requests share one timeout
            // of 20 s.
            Err(error) if self.info.is_some() => {
                if error == ClientError::TimedOut {
                    self.waiting.clear();
                }
                if error != ClientError::NoEngine {
                    let text = error.details(self.seed).api_message;
                    self.info.as_mut().expect("`info` is present").1.error = Some(text);
                }
            }
            Err(error) => {
                let error = self.refusal(&request, &error);
                // Only `service scale` prefixes its errors with the service.
                if let ApiRequest::Write(ApiWrite::ScaleService { service, .. }) = &request {
                    self.errors.push(error.with_context(service));
                } else if self.asks_for_unlock_key() && self.waiting.is_empty() {
                    self.errors.push(error.with_context("could not fetch unlock key"));
                } else {
                    self.errors.push(error);
                }
                // The roles of several nodes are changed in one operation, which ends at the first error. After a
                // failed rotation, no token is shown.
                if matches!(
                    request,
                    ApiRequest::Write(ApiWrite::SetNodeRole { .. } | ApiWrite::RotateJoinToken(_))
                ) || self.prints_service_logs()
                    || self.asks_for_unlock_key()
                {
                    self.waiting.clear();
                }
            }
        }
    }

    /// The error of a request, with the write that it was for.
    fn refusal(&self, request: &ApiRequest, error: &ClientError) -> DockerError {
        DockerError { attempt: changes::requested(request, self.seed), ..error.details(self.seed) }
    }

    /// Adds an error that the client detects itself.
    fn fail(&mut self, kind: ErrorKind, message: impl Into<String>) {
        self.errors.push(DockerError::of_client(kind, message));
    }

    /// Handles the look-up before a network is created or removed. Removing the ingress network requires a
    /// confirmation, which the simulated user always gives.
    fn confirm(&mut self, answer: Result<ApiResponse, ClientError>) {
        if let Ok(ApiResponse::NetworkDetails(details)) = answer
            && details.iter().flatten().any(|network| network.spec.ingress)
        {
            self.stdout.push_str(INGRESS_WARNING);
        }
    }

    /// `network rm --force` ignores networks that do not exist.
    fn is_ignored(&self, error: &ClientError) -> bool {
        matches!(self.docker(), Some(DockerCommand::Network(NetworkCommand::Remove { force: true, .. })))
            && matches!(error, ClientError::Refused(ApiError::NoSuch { .. }))
    }

    /// Handles the answer to a request to the engine.
    ///
    /// # Panics
    /// If no such request is open.
    pub(crate) fn engine_answered(&mut self, answer: Result<EngineResponse, ClientError>, now: SimTime) {
        let Some(ask @ Ask::Engine(_)) = self.asked.take() else { panic!("no request is open") };
        match answer {
            Ok(EngineResponse::Initialized(node)) => {
                let Some(DockerCommand::Swarm(SwarmCommand::Init { change, settings, .. })) = self.docker()
                else {
                    unreachable!("{:?} does not create a swarm", self.command)
                };
                let write = match (settings, change.without_zeros()) {
                    (Some(settings), _) => ApiWrite::ConfigureSwarm(settings.clone()),
                    (None, change) if change == SwarmChange::default() => return self.initialized(node),
                    (None, change) => ApiWrite::UpdateSwarm(change),
                };
                // The engine itself writes the settings as soon as there is a leader.
                self.waiting.push_back(write.into());
                self.new_swarm_node = Some(node);
            }
            Ok(EngineResponse::Joined(role)) => self.stdout.push_str(&engine::joined(role)),
            Ok(EngineResponse::Unlocked) => {}
            Ok(EngineResponse::Local(answer)) if self.stack.is_some() => {
                self.local_network_answered(&ask, *answer)
            }
            Ok(EngineResponse::Local(answer)) => self.local_answered(*answer),
            Ok(EngineResponse::Left) => self.stdout.push_str("Node left the swarm.\n"),
            Ok(EngineResponse::Version) => self.print_version(true),
            Ok(EngineResponse::Containers(containers)) => self.containers_answered(&containers, now),
            Ok(EngineResponse::Networks(networks)) => self.engine_networks = networks,
            Ok(EngineResponse::Volumes(volumes)) => self.volumes_answered(&volumes),
            Ok(EngineResponse::Pruned(names)) => self.volumes_pruned(names),
            Ok(EngineResponse::Done(name)) => {
                let _ = writeln!(self.stdout, "{name}");
                if let Some(DockerCommand::Volume(_)) = self.docker() {
                    self.volumes.push(name);
                }
            }
            Ok(EngineResponse::Info(info)) => {
                if let Some(DockerCommand::Swarm(SwarmCommand::Unlock { .. })) = self.docker() {
                    return self.unlock_if_locked(info.state);
                }
                if let Some(DockerCommand::Stack(_)) = self.docker() {
                    return self.check_manager(info.control_available);
                }
                if info.control_available {
                    self.waiting.push_back(ApiRead::InspectSwarm { own: info.node }.into());
                    self.waiting.push_back(ApiRead::ListNodes(Vec::new()).into());
                }
                self.info = Some((*info, SwarmInfo::default()));
            }
            Err(error @ ClientError::Engine(_))
                if matches!(
                    self.docker(),
                    Some(DockerCommand::Container(ContainerCommand::Remove { force: true, .. }))
                ) =>
            {
                // With `--force`, the only possible error is an unknown container.
                let _ = writeln!(self.remarks, "{}", error.message(self.seed));
            }
            Err(error) => {
                if let Some(DockerCommand::Version(_)) = self.docker() {
                    self.print_version(false);
                }
                // Without its engine, `network inspect` has nothing to ask.
                if let Some(DockerCommand::Network(_)) = self.docker() {
                    self.waiting.clear();
                }
                self.errors.push(error.details(self.seed));
            }
        }
    }

    /// Continues `swarm init` after the swarm exists and has its settings.
    fn initialized(&mut self, node: NodeId) {
        self.stdout.push_str(&engine::initialized(node, self.seed));
        self.waiting.push_back(ApiRead::InspectSwarm { own: Some(node) }.into());
    }

    /// Refuses to let a manager leave without `--force`. The message depends on the other managers, as listed by the
    /// leader.
    fn warn_of_leaving(&mut self, answer: Result<ApiResponse, ClientError>) {
        let nodes = match answer {
            Ok(ApiResponse::Nodes(nodes)) => nodes,
            Ok(_) | Err(_) => Vec::new(),
        };
        let serves = self.manager == Some(ManagerState::Serving);
        let error =
            EngineError::new(ErrorKind::Unavailable, engine::leave_warning(serves, self.own_node, &nodes));
        self.errors.push(error.details());
    }

    /// The result of the command at its end.
    #[must_use]
    pub(crate) fn output(mut self) -> Output {
        self.end_local();
        let mut warnings = String::new();
        if let Some((engine, swarm)) = self.info.take() {
            if let Some(DockerCommand::FormattedInfo(template)) = self.command.clone().as_deref() {
                self.print_filled(template, &info_json(&engine, &swarm, &self.networking, self.seed));
            } else {
                let section;
                (section, warnings) = engine_info(&engine, &swarm, &self.networking, self.seed);
                self.stdout.push_str(&section);
            }
        }
        let mut stderr: String = self.errors.iter().map(|error| format!("{}\n", error.printed)).collect();
        if let Some(DockerCommand::Network(NetworkCommand::Remove { .. })) = self.docker()
            && !self.errors.is_empty()
        {
            stderr.push_str("exit status 1\n");
        }
        if let Some(image) = self.unknown_image.filter(|_| self.errors.is_empty()) {
            let tagged = ImageReference::parse(&image).map(|reference| reference.tagged().to_string());
            warnings = image_warning(&tagged.unwrap_or(image));
        }
        let stderr = self.local.stderr + &stderr + &self.remarks + &warnings;
        let details = CommandDetails {
            errors: self.errors,
            changes: self.changes,
            logs: self.logs,
            volumes: self.volumes,
            created: self.local.created,
            remarks: self.log_remarks,
        };
        let exit = self.local.exit.unwrap_or(u8::from(!details.errors.is_empty()));
        Output { exit, stdout: self.stdout, stderr, details }
    }
}

/// Clients of the API ask the registry themselves, and send the image with its digest.
fn recognize_digest(command: &mut Arc<DockerCommand>, host: &dyn OwnHost) {
    if matches!(**command, DockerCommand::Service(ServiceCommand::Create(_) | ServiceCommand::Replace(_)))
        && let DockerCommand::Service(ServiceCommand::Create(create) | ServiceCommand::Replace(create)) =
            Arc::make_mut(command)
        && !create.resolve_image
    {
        let pushes = |image: &str| host.ask_registry(image, true).0.unwrap_or(0);
        Arc::make_mut(&mut create.spec.task).container.recognize_digest(&pushes);
    }
}

fn asked_image(command: &DockerCommand) -> Option<&str> {
    let DockerCommand::Service(command) = command else { return None };
    command.asked_image()
}

/// The engine's warning about an image that the registry does not have. The service is created nevertheless.
fn image_warning(image: &str) -> String {
    format!(
        "image {image} could not be accessed on a registry to record\nits digest. Each node will access {image} independently,\npossibly leading to different nodes running different\nversions of the image.\n\n"
    )
}

/// What a `prune` without `--force` prints first. The simulated user always agrees.
fn prune_warning(command: &DockerCommand) -> String {
    if let DockerCommand::Volume(VolumeCommand::Prune { filters, force: false }) = command {
        let which = if filters.iter().any(|(key, _)| key == "all") { "all" } else { "anonymous" };
        format!(
            "WARNING! This will remove {which} local volumes not used by at least one container.\n\
             Are you sure you want to continue? [y/N] y\n"
        )
    } else if let DockerCommand::Local(local) = command
        && let LocalCommand::Prune { force: false } = **local
    {
        local::PRUNE_WARNING.to_owned()
    } else {
        String::new()
    }
}
