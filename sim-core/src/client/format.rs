//! `--format`: fills templates in as docker's client does.
use super::{command, container, file, info, network, network_json, node, service, task, version};
use crate::model::command::{
    ContainerCommand, DockerCommand, FileCommand, NetworkCommand, NodeCommand, ServiceCommand, StackCommand,
    Template,
};
use crate::model::go_template::Dialect;
use crate::model::json::Json;

/// The fields that a template of this command can use. Empty if it has no `--format`.
#[must_use]
pub fn format_fields(command: &DockerCommand) -> Vec<&'static str> {
    let columns: &[(&str, &str)] = match command {
        DockerCommand::Service(ServiceCommand::List(_))
        | DockerCommand::Stack(StackCommand::Services { .. }) => &service::COLUMNS,
        DockerCommand::Stack(StackCommand::List(_)) => &command::STACK_COLUMNS,
        DockerCommand::File(FileCommand::List(kind, _)) => file::columns(*kind),
        DockerCommand::File(FileCommand::Inspect { .. }) => return file::FIELDS.into(),
        DockerCommand::Service(ServiceCommand::Tasks { .. })
        | DockerCommand::Stack(StackCommand::Tasks { .. })
        | DockerCommand::Node(NodeCommand::Tasks { .. }) => &task::COLUMNS,
        DockerCommand::Node(NodeCommand::List(_)) => &node::COLUMNS,
        DockerCommand::Network(NetworkCommand::List(_)) => &network::COLUMNS,
        DockerCommand::ContainerList { .. } | DockerCommand::Container(ContainerCommand::Latest { .. }) => {
            &container::COLUMNS
        }
        DockerCommand::Service(ServiceCommand::Inspect { .. }) => return service::FIELDS.into(),
        DockerCommand::Node(NodeCommand::Inspect { .. }) => return node::FIELDS.into(),
        DockerCommand::Network(NetworkCommand::Inspect { .. }) => return network_json::FIELDS.into(),
        DockerCommand::Info | DockerCommand::FormattedInfo(_) => return info::FIELDS.into(),
        DockerCommand::Version(_) => return version::FIELDS.into(),
        DockerCommand::Service(_)
        | DockerCommand::Node(_)
        | DockerCommand::Network(_)
        | DockerCommand::Swarm(_)
        | DockerCommand::File(_)
        | DockerCommand::Volume(_)
        | DockerCommand::Local(_)
        | DockerCommand::Stack(_)
        | DockerCommand::Container(_) => &[],
    };
    columns.iter().map(|(name, _)| *name).filter(|name| !name.is_empty()).collect()
}

/// The text of a template for one object, or docker's error.
pub(super) fn filled(template: &Template, object: &Json) -> Result<String, String> {
    template.program().run(object, Dialect::Client).map_err(|error| error.message)
}
