//! What a command prints about the answers to its requests.
use std::fmt::Write;
use std::sync::Arc;

use super::CommandRun;
use super::changes::node_text;
use super::unlock::how_to_unlock;
use crate::client::file::{file_json, file_pretty, file_table};
use crate::client::format::filled;
use crate::client::network_json::{find_local_network, local_network_json, network_json};
use crate::client::node_json::node_json;
use crate::client::service_json::service_json;
use crate::client::swarm::join_token;
use crate::client::version::{version_json, version_text};
use crate::client::{
    DisplayContext, engine, network_table, node_pretty, node_table, service_pretty, service_table, task_table,
};
use crate::model::command::{
    DockerCommand, FileCommand, InspectFormat, Listing, NetworkCommand, NodeCommand, ServiceCommand,
    SwarmCommand, Template,
};
use crate::model::details::ErrorKind;
use crate::model::json::Json;
use crate::model::{NodeRole, RootCertificate};
use crate::protocol::{ApiError, ApiRequest, ApiResponse, ApiWrite, TaskListing};

impl CommandRun {
    /// Prints the version of the client, and of its engine if that has answered.
    pub(super) fn print_version(&mut self, has_engine: bool) {
        let Some(DockerCommand::Version(format)) = self.docker() else {
            unreachable!("{:?} does not ask for a version", self.command)
        };
        match format {
            None => self.stdout.push_str(&version_text(has_engine)),
            Some(template) => self.print_filled(&template.clone(), &version_json(has_engine)),
        }
    }

    /// Prints a template for one object.
    pub(super) fn print_filled(&mut self, template: &Template, object: &Json) {
        self.print_list(filled(template, object).map(|text| text + "\n"));
    }

    /// Prints a list, or the error of its template.
    pub(super) fn print_list(&mut self, list: Result<String, String>) {
        match list {
            Ok(text) => self.stdout.push_str(&text),
            Err(error) => self.fail(ErrorKind::Invalid, format!("template parsing error: {error}")),
        }
    }

    fn print_done(&mut self, request: &ApiRequest, view: DisplayContext) {
        let ApiRequest::Write(request) = request else { unreachable!("{request:?} has a result") };
        self.stdout.push_str(&done(request, view.seed));
    }

    /// Prints the answer to a request, or keeps it until the command has all that it prints.
    pub(super) fn print(&mut self, request: &ApiRequest, response: ApiResponse, view: DisplayContext) {
        let Some(command) = self.command.clone() else { return self.print_done(request, view) };
        match (&*command, response) {
            (DockerCommand::Service(ServiceCommand::Logs { .. }), response) => {
                self.log_answered(response, view);
            }
            (
                DockerCommand::Swarm(
                    SwarmCommand::JoinToken { quiet: true, .. }
                    | SwarmCommand::UnlockKey { quiet: true, .. }
                    | SwarmCommand::Init { .. },
                ),
                ApiResponse::Done,
            ) => {}
            (DockerCommand::Stack(command), response) => self.stack_answered(command, response, view),
            (_, ApiResponse::Done) => self.print_done(request, view),
            (DockerCommand::Info | DockerCommand::FormattedInfo(_), ApiResponse::Swarm(swarm)) => {
                self.info.as_mut().expect("`info` is present").1.cluster = Some(swarm.cluster);
            }
            (DockerCommand::Info | DockerCommand::FormattedInfo(_), ApiResponse::Nodes(nodes)) => {
                let managers = nodes.iter().filter(|node| node.manager.is_some()).count();
                self.info.as_mut().expect("`info` is present").1.nodes = Some((nodes.len(), managers));
            }
            (DockerCommand::Swarm(SwarmCommand::Init { .. }), ApiResponse::Swarm(swarm)) => {
                self.stdout.push_str(&engine::how_to_join(&swarm, &command, view));
                if let Some(key) = swarm.cluster.unlock_key(view.seed) {
                    self.stdout.push_str(&how_to_unlock(&key));
                }
            }
            (
                DockerCommand::Swarm(SwarmCommand::JoinToken { role, quiet, .. }),
                ApiResponse::Swarm(swarm),
            ) => {
                self.stdout.push_str(&join_token(&swarm, *role, *quiet, view));
            }
            (DockerCommand::Swarm(_), ApiResponse::Swarm(swarm)) => {
                self.unlock_key_answered(&swarm.cluster, view);
            }
            (_, ApiResponse::ServiceCreated(service)) => {
                let _ = writeln!(self.stdout, "{}", service.text(view.seed));
            }
            (_, ApiResponse::NetworkCreated(network)) => {
                let _ = writeln!(self.stdout, "{}", network.text(view.seed));
            }
            (_, ApiResponse::FileCreated(file)) => {
                let _ = writeln!(self.stdout, "{}", file.text(view.seed));
            }
            (DockerCommand::File(FileCommand::List(kind, listing)), ApiResponse::Files(files)) => {
                self.print_list(file_table(*kind, &files, listing, view));
            }
            (DockerCommand::File(FileCommand::Inspect { format, .. }), ApiResponse::FileDetails(details)) => {
                let pretty = |file: &Arc<_>| file_pretty(file, view);
                self.print_details(details, format, pretty, |file| file_json(file, view));
            }
            (command, ApiResponse::RoleUnchanged(node)) => {
                let promotes = matches!(command, DockerCommand::Node(NodeCommand::Promote { .. }));
                let role = if promotes { "manager" } else { "worker" };
                let _ = writeln!(self.stdout, "Node {} is already a {role}.", node.text(view.seed));
            }
            (DockerCommand::Network(NetworkCommand::List(listing)), ApiResponse::Networks(networks)) => {
                self.print_list(network_table(&networks, self.own_node, &self.bridges, listing, view));
            }
            (
                DockerCommand::Network(NetworkCommand::Inspect { networks, format }),
                ApiResponse::NetworkDetails(details),
            ) => {
                let engine = std::mem::take(&mut self.engine_networks);
                // The engine finds its own networks first.
                let found = networks.iter().zip(details).map(|(reference, details)| {
                    let local = find_local_network(reference, self.own_node, &self.bridges, view.seed);
                    let local = local.map(|network| local_network_json(network, &engine, view));
                    local.map_or_else(|| details.map(|network| network_json(&network, &engine, view)), Ok)
                });
                let found = found.collect();
                self.print_json(found, format, Json::clone);
            }
            (DockerCommand::Service(ServiceCommand::List(listing)), ApiResponse::Services(services)) => {
                self.print_list(service_table(&services, listing, view));
            }
            (DockerCommand::Node(NodeCommand::List(listing)), ApiResponse::Nodes(nodes)) => {
                self.print_list(node_table(&nodes, self.own_node, listing, view));
            }
            // `--quiet` prints full ids. There is a table if at least one of the services exists.
            (
                DockerCommand::Service(ServiceCommand::Tasks { services, listing }),
                ApiResponse::Tasks(tasks),
            ) => {
                let no_trunc = listing.no_trunc || listing.quiet;
                let listing = Listing { no_trunc, ..listing.clone() };
                self.print_tasks(&tasks, &listing, tasks.errors.len() < services.len(), view);
            }
            // There is a table if there is a task or no error.
            (DockerCommand::Node(NodeCommand::Tasks { listing, .. }), ApiResponse::Tasks(tasks)) => {
                let has_table = tasks.errors.is_empty() || !tasks.tasks.is_empty();
                self.print_tasks(&tasks, listing, has_table, view);
            }
            (
                DockerCommand::Service(ServiceCommand::Inspect { format, .. }),
                ApiResponse::ServiceDetails(details),
            ) => {
                let pretty = |details: &_| service_pretty(details, view);
                self.print_details(details, format, pretty, |details| service_json(details, view));
            }
            (DockerCommand::Node(NodeCommand::Inspect { format, .. }), ApiResponse::NodeDetails(details)) => {
                let pretty = |details: &_| node_pretty(details, view);
                let root = RootCertificate::of(self.swarm_spec.as_deref());
                self.print_details(details, format, pretty, |details| node_json(details, &root, view));
            }
            (command, response) => unreachable!("{command:?} does not ask for {response:?}"),
        }
    }

    fn print_tasks(&mut self, tasks: &TaskListing, listing: &Listing, has_table: bool, view: DisplayContext) {
        if has_table {
            self.print_list(task_table(tasks, listing, view));
        }
        self.errors.extend(tasks.errors.iter().map(|error| error.details(view.seed)));
    }

    /// Prints objects as readable text, or only the first error. Other formats are those of [`Self::print_json`].
    fn print_details<T>(
        &mut self,
        details: Vec<Result<T, ApiError>>,
        format: &InspectFormat,
        pretty: impl Fn(&T) -> String,
        json: impl Fn(&T) -> Json,
    ) {
        if *format != InspectFormat::Pretty {
            return self.print_json(details, format, json);
        }
        match details.into_iter().collect::<Result<Vec<T>, ApiError>>() {
            Ok(details) => self.stdout.extend(details.iter().map(pretty)),
            Err(error) => self.errors.push(error.details(self.seed)),
        }
    }

    /// Prints the objects that exist as a JSON list or with a template, and all errors.
    pub(super) fn print_json<T>(
        &mut self,
        details: Vec<Result<T, ApiError>>,
        format: &InspectFormat,
        json: impl Fn(&T) -> Json,
    ) {
        let mut found = Vec::new();
        for details in details {
            match details {
                Ok(details) => found.push(json(&details)),
                Err(error) => self.errors.push(error.details(self.seed)),
            }
        }
        match format {
            InspectFormat::Template(template) => {
                let before = self.stdout.len();
                found.iter().for_each(|object| self.print_filled(template, object));
                // Docker ends its output with a line break even if there is none.
                if self.stdout.len() == before {
                    self.stdout.push('\n');
                }
            }
            InspectFormat::CompactJson => {
                let _ = writeln!(self.stdout, "{}", Json::List(found).compact());
            }
            InspectFormat::Json | InspectFormat::Pretty => {
                let _ = writeln!(self.stdout, "{}", Json::List(found));
            }
        }
    }
}

/// The client's output after a successful write.
fn done(request: &ApiWrite, seed: u64) -> String {
    match request {
        ApiWrite::ScaleService { service, replicas } => format!("{service} scaled to {replicas}\n"),
        ApiWrite::UpdateService { service, .. }
        | ApiWrite::RollbackService { service }
        | ApiWrite::RemoveService { service } => format!("{service}\n"),
        ApiWrite::RemoveNetwork { network } => format!("{network}\n"),
        ApiWrite::RemoveFile { file, .. } => format!("{file}\n"),
        ApiWrite::UpdateNode { node, .. }
        | ApiWrite::ReplaceNode { node, .. }
        | ApiWrite::RemoveNode { node, .. } => {
            format!("{}\n", node_text(node, seed))
        }
        ApiWrite::SetNodeRole { node, role: NodeRole::Manager } => {
            format!("Node {} promoted to a manager in the swarm.\n", node_text(node, seed))
        }
        ApiWrite::SetNodeRole { node, role: NodeRole::Worker } => {
            format!("Manager {} demoted in the swarm.\n", node_text(node, seed))
        }
        ApiWrite::UpdateSwarm(_) | ApiWrite::ConfigureSwarm(_) | ApiWrite::ReplaceSwarm(_) => {
            "Swarm updated.\n".to_owned()
        }
        ApiWrite::RotateJoinToken(role) => {
            format!("Successfully rotated {} join token.\n\n", role.name().to_lowercase())
        }
        ApiWrite::RotateUnlockKey => "Successfully rotated manager unlock key.\n".to_owned(),
        ApiWrite::CreateService(_) | ApiWrite::CreateNetwork(_) | ApiWrite::CreateFile(_) => {
            unreachable!("{request:?} is not answered with `Done`")
        }
        ApiWrite::ReplaceService { create, .. } => format!("{}\n", create.spec.annotations.name),
        ApiWrite::UpdateFile(spec) => format!("{}\n", spec.annotations.name),
    }
}
