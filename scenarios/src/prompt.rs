//! Chooses the host of a pasted command from its prompt.
use sim_core::model::command::SwarmCommand;
use sim_core::model::setup::HostSetup;
use sim_core::model::{DockerCommand, HostId, IdMap};

use crate::docker::{CommandError, PastedCommand};

/// Where a command runs.
#[derive(Debug)]
pub(crate) struct ClientHost {
    /// `None` for the default host.
    pub(crate) host: Option<HostId>,
    /// A note for the story, if the prompt suggests another host.
    pub(crate) note: Option<String>,
}

/// The host of a command: `given` if there is one, else that of its prompt, else the default host.
///
/// # Errors
/// If the command makes its host join or leave a swarm, and the prompt names a host that cannot be identified.
pub(crate) fn client_host(
    pasted: &PastedCommand,
    command: &DockerCommand,
    given: Option<HostId>,
    hosts: &IdMap<HostId, HostSetup>,
) -> Result<ClientHost, CommandError> {
    let Some(name) = pasted.host_names.first().filter(|_| hosts.len() > 1) else {
        return Ok(ClientHost { host: given, note: None });
    };
    let named = pasted.host_names.iter().find_map(|name| only_host(name, hosts));
    let note = match (given, named) {
        (Some(given), Some(named)) if given != named => {
            Some(format!("the prompt names the host `{name}`, but another one was chosen for the command"))
        }
        (None, None) if changes_membership(command) => {
            let problem =
                format!("the prompt names `{name}`, which does not identify one host of the cluster");
            let mut error = CommandError::usage(&problem);
            error.part.clone_from(name);
            return Err(error.with_help("choose the host with `on`, or write its name in the prompt"));
        }
        (None, None) if depends_on_the_host(command) => Some(format!(
            "the prompt names `{name}`, which does not identify one host of the cluster, so the command runs on the default host; \
             choose one with `on`"
        )),
        _ => None,
    };
    Ok(ClientHost { host: given.or(named), note })
}

/// The host with this hostname, name or address, or else with a hostname that is only spelled differently. `None` if there
/// are several.
pub(crate) fn only_host(name: &str, hosts: &IdMap<HostId, HostSetup>) -> Option<HostId> {
    let rules: [&dyn Fn(&HostSetup) -> bool; 3] = [
        &|host| host.hostname() == name,
        &|host| host.name == name || name.parse() == Ok(host.address),
        &|host| {
            !name.starts_with(|c: char| c.is_ascii_digit()) && normalized(host.hostname()) == normalized(name)
        },
    ];
    let matching = |rule: &dyn Fn(&HostSetup) -> bool| -> Vec<HostId> {
        hosts.iter().filter(|(_, host)| rule(host)).map(|(id, _)| id).collect()
    };
    let found = rules.into_iter().map(matching).find(|found| !found.is_empty())?;
    (found.len() == 1).then(|| found[0])
}

/// A hostname without its domain, its case and its separators: `worker1` for `Worker-1.example.com`.
fn normalized(hostname: &str) -> String {
    let label = hostname.split('.').next().unwrap_or_default();
    label.to_lowercase().replace(['-', '_'], "")
}

fn changes_membership(command: &DockerCommand) -> bool {
    matches!(command, DockerCommand::Swarm(SwarmCommand::Join { .. } | SwarmCommand::Leave { force: true }))
}

/// False for commands that have the same effect on every manager.
fn depends_on_the_host(command: &DockerCommand) -> bool {
    matches!(
        command,
        DockerCommand::Swarm(
            SwarmCommand::Init { .. } | SwarmCommand::Leave { .. } | SwarmCommand::Unlock { .. }
        ) | DockerCommand::Info
            | DockerCommand::FormattedInfo(_)
            | DockerCommand::ContainerList { .. }
            | DockerCommand::Container(_)
    )
}
