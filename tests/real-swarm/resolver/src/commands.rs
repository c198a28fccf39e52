//! The docker commands of the timeline, and what the rig has to prepare for them.
use std::collections::{BTreeMap, BTreeSet};

use scenarios::entries::{EntryKind, WrittenEntry};
use scenarios::{Scenario, edit};
use serde_json::{Value, json};
use sim_core::model::command::{
    ClientWait, FileCommand, NetworkCommand, NodeCommand, ServiceCommand, SpecChange, StackCommand,
    SwarmCommand, VolumeCommand,
};
use sim_core::model::program::check::CheckVerdict;
use sim_core::model::setup::{ClientCommand, Stimulus};
use sim_core::model::spec::{Mount, MountKind};
use sim_core::model::standalone::LocalCommand;
use sim_core::model::{CommandId, ContainerSpec, DockerCommand, HostId, Labels, Setup, TaskSpec};

use crate::images::exit_json;
use crate::{Refusals, instant};

/// What the commands of a scenario are and need.
#[derive(Default)]
pub(crate) struct Commands {
    /// A client for each entry. It runs its commands in order.
    pub(crate) clients: Vec<Value>,
    /// The references of all images.
    pub(crate) images: BTreeSet<String>,
    /// How containers end by themselves, by their arguments.
    pub(crate) endings: BTreeMap<String, Value>,
    /// The programs that health checks run without a shell.
    pub(crate) check_programs: BTreeSet<String>,
    /// The paths of hosts that containers mount, and NFS exports such as `:/export`.
    pub(crate) folders: BTreeSet<String>,
    /// What `swarm join` names in place of a host of the scenario.
    pub(crate) strangers: BTreeSet<String>,
}

/// Collects [`Commands`].
struct Collector<'a> {
    setup: &'a Setup,
    refusals: &'a mut Refusals,
    commands: Commands,
    /// The player can replace flags of a command, but no keys of a stack file.
    is_in_stack: bool,
}

impl Commands {
    pub(crate) fn of(text: &str, scenario: &Scenario, refusals: &mut Refusals) -> Self {
        let setup = &scenario.setup;
        let inputs = inputs(text, scenario, refusals);
        let mut collector = Collector { setup, refusals, commands: Commands::default(), is_in_stack: false };
        for entry in &setup.timeline {
            let Stimulus::Commands { host, commands } = &entry.stimulus else { continue };
            let mut host = *host;
            let mut list = Vec::new();
            for command in commands {
                host = command.moves_to.unwrap_or(host);
                list.push(collector.add_command(command, host, inputs.get(&command.id)));
            }
            collector.commands.clients.push(json!({ "at": instant(entry.at), "commands": list }));
        }
        collector.commands
    }
}

/// The standard input of each command that has one. The loader keeps only what it has made of that text.
fn inputs(text: &str, scenario: &Scenario, refusals: &mut Refusals) -> BTreeMap<CommandId, String> {
    let file = edit::value(text).unwrap_or_default();
    let mut inputs = BTreeMap::new();
    for entry in WrittenEntry::all(text, scenario).iter().filter(|entry| entry.kind == EntryKind::Timeline) {
        let written = &file["timeline"][entry.index];
        refusals.add_if(written["placeholders"] == "true", "docker has no `placeholders`");
        refusals.add_if(
            !written["folder"].is_null(),
            "the player runs all commands in the folder of the scenario",
        );
        let Some(input) = written["input"].as_str() else { continue };
        let mut input = input.to_owned();
        for (name, value) in &scenario.parameters {
            input = input.replace(&format!("${{{name}}}"), value);
        }
        inputs.extend(entry.commands.iter().map(|id| (*id, input.clone())));
    }
    inputs
}

/// What the player has to know about a command to run it.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Effect {
    Reads,
    Changes,
    /// Its client goes on until the tasks have converged.
    ChangesAndWaits,
}

impl Effect {
    fn of(wait: ClientWait) -> Self {
        match wait {
            ClientWait::Detach => Effect::Changes,
            ClientWait::Quiet | ClientWait::Progress => Effect::ChangesAndWaits,
        }
    }
}

impl Collector<'_> {
    fn add_command(
        &mut self,
        command: &ClientCommand,
        host: Option<HostId>,
        input: Option<&String>,
    ) -> Value {
        self.is_in_stack = matches!(*command.command, DockerCommand::Stack(_));
        let effect = self.effect_of(&command.command);
        json!({
            "id": command.id.0,
            "host": host.map(|host| &self.setup.hosts[host].name),
            "line": &*command.line,
            "input": input.map_or("", String::as_str),
            "changes": effect != Effect::Reads,
            "waits": effect == Effect::ChangesAndWaits,
        })
    }

    fn effect_of(&mut self, command: &DockerCommand) -> Effect {
        match command {
            DockerCommand::Service(command) => self.add_service_command(command),
            DockerCommand::Stack(StackCommand::Deploy(deploy)) => {
                deploy.services.iter().for_each(|create| self.add_task(&create.spec.task));
                Effect::of(deploy.wait)
            }
            DockerCommand::Swarm(SwarmCommand::Join { remote, .. }) => {
                if remote.host.is_none() {
                    self.commands.strangers.insert(remote.text.clone());
                }
                Effect::Changes
            }
            DockerCommand::Volume(VolumeCommand::Create(volume)) => {
                self.add_volume_options(&volume.options);
                Effect::Changes
            }
            DockerCommand::Local(local) => {
                self.add_local(local);
                Effect::Changes
            }
            DockerCommand::Node(NodeCommand::Replace { .. })
            | DockerCommand::File(FileCommand::Replace(_)) => {
                self.refusals.add("the player does not play requests to the API");
                Effect::Changes
            }
            DockerCommand::Info
            | DockerCommand::Volume(VolumeCommand::List(_) | VolumeCommand::Inspect { .. })
            | DockerCommand::FormattedInfo(_)
            | DockerCommand::Version(_)
            | DockerCommand::ContainerList { .. }
            | DockerCommand::Node(
                NodeCommand::List(_) | NodeCommand::Inspect { .. } | NodeCommand::Tasks { .. },
            )
            | DockerCommand::Network(NetworkCommand::List(_) | NetworkCommand::Inspect { .. }) => {
                Effect::Reads
            }
            DockerCommand::Node(_)
            | DockerCommand::Network(_)
            | DockerCommand::Swarm(_)
            | DockerCommand::Container(_)
            | DockerCommand::File(_)
            | DockerCommand::Volume(_)
            | DockerCommand::Stack(_) => Effect::Changes,
        }
    }

    fn add_service_command(&mut self, command: &ServiceCommand) -> Effect {
        match command {
            ServiceCommand::Create(create) | ServiceCommand::Replace(create) => {
                self.add_task(&create.spec.task);
                Effect::of(create.wait)
            }
            ServiceCommand::Update { changes, wait, .. } => {
                changes.iter().for_each(|change| self.add_change(change));
                Effect::of(*wait)
            }
            ServiceCommand::Scale { wait, .. } | ServiceCommand::Rollback { wait, .. } => Effect::of(*wait),
            ServiceCommand::Remove { .. } => Effect::Changes,
            ServiceCommand::List(_)
            | ServiceCommand::Tasks { .. }
            | ServiceCommand::Inspect { .. }
            | ServiceCommand::Logs { .. } => Effect::Reads,
        }
    }

    fn add_local(&mut self, command: &LocalCommand) {
        match command {
            LocalCommand::Create(spec) | LocalCommand::Run { spec, .. } => self.add_task(&spec.task),
            LocalCommand::Start(_)
            | LocalCommand::Rename { .. }
            | LocalCommand::Port { .. }
            | LocalCommand::Prune { .. }
            | LocalCommand::Inspect { .. }
            | LocalCommand::CreateNetwork(_)
            | LocalCommand::RemoveNetwork(_)
            | LocalCommand::Connect { .. }
            | LocalCommand::Disconnect { .. }
            | LocalCommand::InspectNetworks { .. } => {}
            LocalCommand::Image(_) => self.refusals.add("the player does not play commands for images"),
            LocalCommand::Exit { .. } | LocalCommand::MissingPaths(_) => {
                self.refusals.add("the player does not play scripts");
            }
        }
    }

    #[expect(
        clippy::wildcard_enum_match_arm,
        reason = "the real engine makes the other changes without help"
    )]
    fn add_change(&mut self, change: &SpecChange) {
        let mut container = ContainerSpec::default();
        match change {
            SpecChange::Image(image) => container.image.clone_from(image),
            SpecChange::Args(arguments) => container.args.clone_from(arguments),
            SpecChange::Entrypoint(command) => container.command.clone_from(command),
            SpecChange::Mounts { add, .. } => container.mounts.clone_from(add),
            SpecChange::HealthCommand(line) => {
                container.health.get_or_insert_default().test = vec!["CMD-SHELL".to_owned(), line.clone()];
            }
            SpecChange::ReserveCpu(_) => {
                self.refusals.add("the player does not play a change of reserved CPUs")
            }
            _ => {}
        }
        self.add_container(&container);
    }

    fn add_task(&mut self, task: &TaskSpec) {
        let reserved = task.resources.as_ref().and_then(|resources| resources.reservations.as_ref());
        self.refusals.add_if(
            self.is_in_stack && reserved.is_some_and(|reserved| reserved.nano_cpus > 0),
            "the player does not play reserved CPUs in stack files",
        );
        self.add_container(&task.container);
    }

    fn add_container(&mut self, container: &ContainerSpec) {
        if !container.image.is_empty() {
            self.commands.images.insert(container.image.clone());
        }
        self.refusals.add_if(!container.command.is_empty(), "the player's images need their own entry point");
        if !container.args.is_empty()
            && let Some(exit) = self.setup.images.natural_end(container)
        {
            self.commands.endings.insert(container.args.join(" "), exit_json(&exit));
        }
        if let Some(health) = &container.health {
            let reason = "the player's images do not run the commands of health checks";
            let verdict = CheckVerdict::on_usual_host(container, self.setup);
            let ignores_program =
                verdict.is_some_and(|verdict| verdict.never_passes() || verdict.always_passes());
            self.refusals.add_if(ignores_program, reason);
            if let [kind, program, ..] = &health.test[..]
                && kind == "CMD"
            {
                self.commands.check_programs.insert(program.clone());
            }
        }
        container.mounts.iter().for_each(|mount| self.add_mount(mount));
    }

    fn add_mount(&mut self, mount: &Mount) {
        match mount.kind {
            MountKind::Bind => {
                self.commands.folders.insert(mount.source.clone());
            }
            MountKind::Volume => {
                self.refusals.add_if(!["", "local"].contains(&&*mount.driver), "the rig has no plugins");
                self.add_volume_options(&mount.options.driver);
            }
            MountKind::Tmpfs => {}
            MountKind::NamedPipe | MountKind::Cluster => {
                self.refusals.add("the rig has no such kind of mount")
            }
        }
    }

    fn add_volume_options(&mut self, options: &Labels) {
        let option = |key: &str| options.get(key).map_or("", String::as_str);
        let is_export = option("type") == "nfs" && option("o").contains("addr=") && !self.is_in_stack;
        if is_export || option("o") == "bind" {
            self.commands.folders.insert(option("device").to_owned());
        } else {
            self.refusals.add_if(!["", "tmpfs"].contains(&option("type")), "the rig has no file server");
        }
    }
}
