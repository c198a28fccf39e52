//! The commands that a trial has changed or added.
use reports::analysis::fix::{Amount, FixAction, Quantity, ServiceFix, Trend};
use reports::wording::time::time_as_written;
use scenarios::edit::yaml::scalar;
use sim_core::kernel::{SimTime, SortedMap};
use sim_core::model::command::{
    ClientWait, NetworkCommand, NodeCommand, NodeReference, ServiceCommand, ServiceCreate, SpecChange,
    StackCommand, StackDeploy, SwarmCommand,
};
use sim_core::model::setup::{ClientCommand, Stimulus};
use sim_core::model::{Availability, DockerCommand, NetworkSpec, ServiceSpec, Setup};

use super::definition::{Definition, network_key};
use super::{Comparison, Steps, duration, flags, item, key_of, keys, services};

pub(super) fn compare(comparison: &Comparison<'_>, steps: &mut Steps) {
    let written: SortedMap<_, _> =
        commands(comparison.old).map(|(_, command)| (command.id, command)).collect();
    for (at, command) in commands(comparison.new) {
        match written.get(&command.id) {
            Some(old) if old.command == command.command => {}
            Some(old) => compare_command(comparison, old, &command.command, steps),
            None => {
                let text = match comparison.map.scenario() {
                    Some(_) => {
                        format!("- {{ at: {}, docker: {} }}", time_as_written(at), scalar(&command.line))
                    }
                    None => format!("docker {}", command.line),
                };
                let is_job = comparison.draft.versions().any(|spec| spec.mode.is_job());
                let action = action_of(&command.command, is_job);
                steps.add(action.unwrap_or(FixAction::Command(command.line.to_string())), [item(text, None)]);
            }
        }
    }
}

fn commands(setup: &Setup) -> impl Iterator<Item = (SimTime, &ClientCommand)> {
    setup.timeline.iter().flat_map(|entry| {
        let commands =
            if let Stimulus::Commands { commands, .. } = &entry.stimulus { &commands[..] } else { &[] };
        commands.iter().map(|command| (entry.at, command))
    })
}

fn compare_command(comparison: &Comparison<'_>, old: &ClientCommand, new: &DockerCommand, steps: &mut Steps) {
    use DockerCommand::{Network, Service, Stack, Swarm};
    use ServiceCommand::{Create, Replace, Scale, Update};
    // A request to the API takes no flags.
    let place = comparison.map.command(old.id).filter(|_| !old.line.starts_with("api "));
    match (&*old.command, new) {
        (Service(Create(old) | Replace(old)), Service(Create(new) | Replace(new))) => {
            services::compare(old, new, &Definition::Create(place), steps);
        }
        (Service(Update { service, changes: old, .. }), Service(Update { changes: new, .. })) => {
            let [old, new] = [old, new].map(|changes| defined_by(service, changes));
            services::compare(&old, &new, &Definition::Update(place), steps);
        }
        (Service(Scale { replicas: old, .. }), Service(Scale { replicas: new, .. })) => {
            for ((_, old), (service, new)) in old.iter().zip(new).filter(|(old, new)| old != new) {
                let fix =
                    ServiceFix::Amount(Quantity::Replicas, Trend::between(old, new), Amount::Count(*new));
                steps.add_for(service, fix, [flags(format!("{service}={new}"), place.clone())]);
            }
        }
        (Stack(StackCommand::Deploy(before)), Stack(StackCommand::Deploy(after))) => {
            compare_stack(comparison, old, [before, after], steps);
        }
        (Network(NetworkCommand::Create { spec: old }), Network(NetworkCommand::Create { spec: new })) => {
            if let Some((action, subnet)) = changed_subnet(old, new) {
                steps.add(action, [flags(format!("--subnet {subnet}"), place)]);
            }
        }
        (
            Swarm(SwarmCommand::Update(old) | SwarmCommand::Init { change: old, .. }),
            Swarm(SwarmCommand::Update(new) | SwarmCommand::Init { change: new, .. }),
        ) => {
            if let Some(period) =
                new.heartbeat_period.filter(|_| old.heartbeat_period != new.heartbeat_period)
            {
                let action = FixAction::Heartbeat(Trend::between(old.heartbeat_period, Some(period)), period);
                steps.add(action, [flags(format!("--dispatcher-heartbeat {}", duration(period)), place)]);
            }
        }
        _ => {}
    }
}

/// A service that has nothing but the flags of an update, so that these can be compared like a definition.
fn defined_by(service: &str, changes: &[SpecChange]) -> ServiceCreate {
    let mut spec = ServiceSpec::replicated(service, "", 1);
    for change in changes {
        // Only flags that remove something or name a network fail, and rules leave those as they are.
        let _ = change.apply(&mut spec, &|_| None);
    }
    ServiceCreate { spec, networks: Vec::new(), wait: ClientWait::Detach, resolve_image: false }
}

fn compare_stack(
    comparison: &Comparison<'_>,
    command: &ClientCommand,
    [old, new]: [&StackDeploy; 2],
    steps: &mut Steps,
) {
    let map = comparison.map;
    let files = map.stack_files(command.id);
    for (before, after) in old.services.iter().zip(&new.services).filter(|(before, after)| before != after) {
        let definition = Definition::Stack {
            stack: &old.stack,
            command: map.command(command.id),
            files: &files,
            entries: map.stack_service(command.id, old, &before.spec.annotations.name),
        };
        services::compare(before, after, &definition, steps);
    }
    for (before, after) in old.networks.iter().zip(&new.networks) {
        let Some((action, subnet)) = changed_subnet(before, after) else { continue };
        let value = format!("[{{ subnet: {subnet} }}]");
        let name = &before.annotations.name;
        let key = network_key(&files, &old.stack, name).unwrap_or(name);
        let edit = match files.iter().find_map(|file| file.get("networks")?.entry(key)) {
            Some(network) => key_of(network, "ipam.config", &value),
            None => keys(format!("networks.{key}.ipam.config: {value}"), None),
        };
        steps.add(action, [edit]);
    }
}

/// The action and the subnet, if a network has got another one.
fn changed_subnet(old: &NetworkSpec, new: &NetworkSpec) -> Option<(FixAction, String)> {
    let subnet = new.subnets.first().filter(|_| old.subnets != new.subnets)?.subnet.to_string();
    Some((FixAction::Subnet { network: new.annotations.name.clone(), subnet: subnet.clone() }, subnet))
}

/// What a further command is for. None if only its line can say that. `is_job` is about the service of the trial.
#[expect(clippy::wildcard_enum_match_arm, reason = "rules add few kinds of commands")]
fn action_of(command: &DockerCommand, is_job: bool) -> Option<FixAction> {
    let name =
        |node: &NodeReference| if let NodeReference::Name(name) = node { Some(name.clone()) } else { None };
    let names = |nodes: &[NodeReference]| nodes.iter().map(name).collect::<Option<Vec<String>>>();
    match command {
        DockerCommand::Node(NodeCommand::Promote { nodes }) => names(nodes).map(FixAction::Promote),
        DockerCommand::Node(NodeCommand::Demote { nodes }) => names(nodes).map(FixAction::Demote),
        DockerCommand::Node(NodeCommand::Update { node, change }) => {
            if change.availability == Some(Availability::Active) {
                return name(node).map(FixAction::Activate);
            }
            let (key, value) = change.labels.add.iter().next()?;
            Some(FixAction::LabelNode { node: name(node)?, label: format!("{key}={value}") })
        }
        DockerCommand::Service(ServiceCommand::Update { service, changes, .. }) => {
            let fix = match &changes[..] {
                [SpecChange::Force] if is_job => ServiceFix::RunAgain,
                [SpecChange::Force] => ServiceFix::ForceUpdate,
                [SpecChange::Constraints { add, .. }] => {
                    ServiceFix::MoveOff(add.first()?.strip_prefix("node.hostname!=")?.to_owned())
                }
                _ => return None,
            };
            Some(FixAction::Service { service: service.clone(), fix })
        }
        _ => None,
    }
}
