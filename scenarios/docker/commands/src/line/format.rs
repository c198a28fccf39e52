//! `--format`: templates are checked when the file is read, so that a mistake is reported before the run.
use sim_core::client::format_fields;
use sim_core::model::DockerCommand;
use sim_core::model::command::{
    ContainerCommand, FieldUse, FileCommand, InspectFormat, ListFormat, NetworkCommand, NodeCommand,
    ServiceCommand, StackCommand, Template, TemplateError,
};

use super::CommandError;

const FLAG: &str = "--format";

// The engine enforces these limits, but cannot refer to the list of limits.
const _: () = assert!(stacks::limits::TEMPLATE_DEPTH.max == Template::DEPTH_MAX as u64);
const _: () = assert!(stacks::limits::TEMPLATE_STEPS.max == sim_core::model::go_template::STEPS_MAX);

/// The format of a list; none: the usual table.
pub(super) fn of_list(text: Option<&str>) -> Result<Option<ListFormat>, CommandError> {
    text.map_or(Ok(None), |text| ListFormat::parse(text).map_err(refusal))
}

/// The format of an `inspect` that may also have `--pretty`.
pub(super) fn of_inspect(text: Option<&str>, pretty: bool) -> Result<InspectFormat, CommandError> {
    match text.filter(|text| !text.is_empty()) {
        Some(_) if pretty => Err(CommandError::usage("--format is incompatible with human friendly format")),
        None if pretty => Ok(InspectFormat::Pretty),
        None => Ok(InspectFormat::Json),
        Some("json") => Ok(InspectFormat::CompactJson),
        Some(text) => Template::parse(text).map(InspectFormat::Template).map_err(refusal),
    }
}

/// The template of `info` and `version`, if there is one.
pub(super) fn of_engine(text: Option<&str>) -> Result<Option<Template>, CommandError> {
    let text = text.filter(|text| !text.is_empty());
    text.map(Template::or_json).transpose().map_err(refusal)
}

fn refusal(error: TemplateError) -> CommandError {
    let TemplateError { part, reason, instead } = error;
    let error = CommandError::value(FLAG, &part, reason).of_simulator();
    if instead.is_empty() { error } else { error.with_hint("shell-hint-template", &instead) }
}

/// Finds fields that the objects of a command do not have.
pub(super) fn check_fields(command: &DockerCommand) -> Result<(), CommandError> {
    let (Some(template), is_list) = template(command) else { return Ok(()) };
    check_template(template, is_list, format_fields(command))
}

/// Finds the fields of a template that are not among those known.
pub(super) fn check_template(
    template: &Template,
    is_list: bool,
    known: Vec<&'static str>,
) -> Result<(), CommandError> {
    for (path, usage) in template.fields() {
        if usage == FieldUse::Printed && path.names.is_empty() {
            let error = CommandError::value(FLAG, &path.to_string(), "the whole object has no plain text")
                .of_simulator();
            return Err(error.suggesting("{{json .}}"));
        }
        if usage == FieldUse::Iterated && is_list {
            let error =
                CommandError::value(FLAG, &path.to_string(), "this command prints plain texts, not lists")
                    .of_simulator();
            return Err(error.suggesting(&format!("{{{{{path}}}}}")));
        }

        let Some(first) = path.names.first() else { continue };
        let is_method = is_list && first == "Label" && known.contains(&"Labels");
        if !known.contains(&first.as_str()) && !is_method {
            let error = CommandError::value(FLAG, &path.to_string(), "unknown field").of_simulator();
            return Err(error.offering(first, &known, "fields"));
        }
        if is_list && path.names.len() > 1 {
            let error = CommandError::value(FLAG, &path.to_string(), "this field is a plain text");
            return Err(error.suggesting(&format!("{{{{.{first}}}}}")));
        }
    }
    Ok(())
}

/// The template of a command, and whether the command prints a list.
fn template(command: &DockerCommand) -> (Option<&Template>, bool) {
    match command {
        DockerCommand::Service(ServiceCommand::List(listing) | ServiceCommand::Tasks { listing, .. })
        | DockerCommand::Node(NodeCommand::List(listing) | NodeCommand::Tasks { listing, .. })
        | DockerCommand::Network(NetworkCommand::List(listing))
        | DockerCommand::File(FileCommand::List(_, listing))
        | DockerCommand::Stack(
            StackCommand::List(listing)
            | StackCommand::Services { listing, .. }
            | StackCommand::Tasks { listing, .. },
        )
        | DockerCommand::ContainerList { listing, .. }
        | DockerCommand::Container(ContainerCommand::Latest { listing, .. }) => {
            (listing.format.as_ref().map(ListFormat::template), true)
        }
        DockerCommand::Service(ServiceCommand::Inspect {
            format: InspectFormat::Template(template), ..
        })
        | DockerCommand::Node(NodeCommand::Inspect { format: InspectFormat::Template(template), .. })
        | DockerCommand::Network(NetworkCommand::Inspect {
            format: InspectFormat::Template(template), ..
        })
        | DockerCommand::File(FileCommand::Inspect { format: InspectFormat::Template(template), .. }) => {
            (Some(template), false)
        }
        DockerCommand::FormattedInfo(template) => (Some(template), false),
        DockerCommand::Version(template) => (template.as_ref(), false),
        DockerCommand::Service(_)
        | DockerCommand::Node(_)
        | DockerCommand::Network(_)
        | DockerCommand::Swarm(_)
        | DockerCommand::File(_)
        | DockerCommand::Stack(_)
        | DockerCommand::Info
        | DockerCommand::Volume(_)
        | DockerCommand::Local(_)
        | DockerCommand::Container(_) => (None, false),
    }
}
