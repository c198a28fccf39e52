//! What is known about a cluster, and the questions that several diagnoses ask about it.
use std::time::Duration;

use advice::DataRisk;
use advice::safety::{Situation, withheld};
use docker_api::Node;
use dumps::Dump;
use dumps::adjust::adjustments;
use dumps::engine::LocalEngine;
use dumps::history::{Condition, ReplicaHistory, ServiceHistory, TaskRecord, histories};
use dumps::objects::time;
use dumps::pasted::Pasted;
use from_stack::specs::existing;
use from_stack::words::{age, plain, quoted};
use reports::WritableMount;
use reports::analysis::profile::Withheld;
use scenarios::profile::{Clue, Profile, Role};
use scenarios::sites::calls::{self, Call};
use sim_core::kernel::{SortedMap, SortedSet};
use sim_core::model::command::ServiceCreate;
use sim_core::model::setup::SecondWriter;
use sim_core::model::spec::Mount;
use sim_core::model::{HostId, ServiceSpec, Storage, TaskState};

use super::copy::{ClusterCopy, allowed_hosts};
use super::evidence::{TasksByNode, tasks_by_node};

pub(super) const DAY: Duration = Duration::from_secs(24 * 60 * 60);
/// This long after a replica has moved, the copy of its data that is in use is taken to be the one that counts.
pub(super) const MOVE_AGE_MAX: Duration = Duration::from_secs(7 * DAY.as_secs());

/// The input of all diagnoses: a dump or pasted text, the history of each service, and if possible a simulated copy.
pub(super) struct Case<'a> {
    pub(super) dump: &'a Dump,
    pub(super) engine: &'a LocalEngine,
    pub(super) pasted: Option<&'a Pasted>,
    pub(super) services: Vec<ServiceHistory<'a>>,
    pub(super) by_node: TasksByNode<'a>,
    pub(super) copy: Option<ClusterCopy>,
    /// Which services name which others in their variables or commands.
    pub(super) calls: Vec<Call>,
    /// The hosts of the copy that meet the constraints of each service.
    pub(super) allowed: SortedMap<&'a str, SortedSet<HostId>>,
}

impl<'a> Case<'a> {
    pub(super) fn of_dump(dump: &'a Dump, engine: &'a LocalEngine) -> Self {
        let mut case = Case::plain(dump, engine);
        case.copy = case.is_whole().then(|| ClusterCopy::of(dump)).flatten();
        if let Some(copy) = &case.copy {
            let cluster = copy.base.fork();
            case.calls = calls::with_commands(&existing(&copy.setup).collect::<Vec<_>>());
            case.allowed = case
                .services
                .iter()
                .map(|service| (service.name(), allowed_hosts(&cluster, service.name())))
                .collect();
        }
        case
    }

    pub(super) fn of_text(pasted: &'a Pasted) -> Self {
        Case { pasted: Some(pasted), ..Case::plain(&pasted.dump, &pasted.engine) }
    }

    /// A case without a simulated copy, and so without parsed specs and trials.
    pub(super) fn plain(dump: &'a Dump, engine: &'a LocalEngine) -> Self {
        let services = histories(dump);
        Case {
            dump,
            engine,
            pasted: None,
            by_node: tasks_by_node(&services),
            services,
            copy: None,
            calls: Vec::new(),
            allowed: SortedMap::new(),
        }
    }

    /// True if the input is a dump with the nodes, the services and their tasks.
    pub(super) fn is_whole(&self) -> bool {
        self.pasted.is_none()
            && !self.lacks_essential_part()
            && self.dump.nodes.iter().any(Node::is_manager)
            && (!self.dump.tasks.is_empty()
                || ["history", "heartbeat"].iter().any(|key| self.dump.settings.contains_key(*key)))
    }

    fn lacks_essential_part(&self) -> bool {
        self.engine.unread.keys().any(|part| part.is_essential())
    }

    /// Sentences about what the input lacks, or about how the copy differs from it.
    pub(super) fn caveats(&self) -> Vec<String> {
        let optional = self.engine.gaps().filter(|(part, _)| !part.is_essential());
        let mut caveats: Vec<String> = optional
            .map(|(part, reason)| format!("The {} could not be read: {}.", part.name(), plain(&reason)))
            .collect();
        // The other parts have a row.
        if !self.lacks_essential_part() {
            caveats.extend(self.limits_of_input());
        }
        caveats
    }

    fn limits_of_input(&self) -> Vec<String> {
        let is_sound_manager =
            self.engine.is_manager && self.engine.state == "active" && self.engine.error.is_empty();
        let caveat = match self.pasted {
            Some(_) => "This follows from the text alone. On a manager, `swarm-sim doctor` reads the whole cluster and tries repairs.".to_owned(),
            None if self.copy.is_some() => return adjustments(self.dump).iter().map(|remark| format!("Note: {remark}.")).collect(),
            None if self.is_whole() => "No repair was tried, because the cluster cannot be simulated: `swarm-sim run DUMP` says why.".to_owned(),
            None if !self.dump.nodes.is_empty() || !self.services.is_empty() || is_sound_manager => "The input lacks nodes, services or tasks: `swarm-sim dump` writes them all.".to_owned(),
            None if self.engine.is_manager || self.engine.state != "active" => "Nodes and services cannot be read here until this is repaired.".to_owned(),
            None => {
                let manager = self.engine.managers.first().map_or("MANAGER".to_owned(), |address| address.ip().to_string());
                format!("This is a worker, which sees neither nodes nor services. Ask a manager: `swarm-sim doctor -H ssh://USER@{manager}`.")
            }
        };
        vec![caveat]
    }

    /// The parsed spec of a service with the names of its networks. None without a copy.
    pub(super) fn create(&self, service: &str) -> Option<&ServiceCreate> {
        existing(&self.copy.as_ref()?.setup).find(|create| create.spec.annotations.name == service)
    }

    /// The parsed spec of a service. None without a copy.
    pub(super) fn spec(&self, service: &str) -> Option<&ServiceSpec> {
        self.create(service).map(|create| &create.spec)
    }

    /// The profile of a service. None without a copy.
    pub(super) fn profile(&self, service: &str) -> Option<&Profile> {
        self.copy.as_ref()?.profiles.get(service)
    }

    /// Why a change with this risk is not advised for a service.
    pub(super) fn withheld(&self, service: &str, risk: DataRisk) -> Option<Withheld> {
        withheld(risk, self.profile(service)?, Situation::of(self.spec(service)))
    }

    pub(super) fn node(&self, id: &str) -> Option<&'a Node> {
        self.dump.nodes.iter().find(|node| node.id == id)
    }

    /// The hostname of the node with this ID, or the ID if the dump has none.
    pub(super) fn hostname(&self, id: &str) -> String {
        self.node(id)
            .map(|node| &*node.description.hostname)
            .filter(|name| !name.is_empty())
            .unwrap_or(id)
            .to_owned()
    }

    /// True if the constraints of a service allow a node. None if that is not known.
    pub(super) fn allows(&self, service: &str, node: &str) -> Option<bool> {
        Some(self.allowed.get(service)?.contains(&self.copy.as_ref()?.host(node)?))
    }

    /// The time from a timestamp until the dump.
    pub(super) fn age(&self, timestamp: &str) -> Option<Duration> {
        Some(self.dump.taken_at?.duration_since(time(timestamp)?).unwrap_or_default())
    }

    /// The first mount of a replicated service in which it writes to the disk of its node, or else reads a local volume that another
    /// service writes.
    pub(super) fn local_mount(&self, service: &ServiceHistory<'_>) -> Option<&Mount> {
        let setup = &self.copy.as_ref().filter(|_| !service.is_per_node())?.setup;
        let spec = self.spec(service.name())?;
        let mut mounts = WritableMount::all(spec).map(WritableMount::mount);
        let is_written = |mount: &&Mount| {
            let mut writable_mounts = existing(setup).flat_map(|other| WritableMount::all(&other.spec));
            mount.read_only
                && mount.place(setup).0 == Storage::NamedVolume
                && writable_mounts.any(|writable| writable.mount().source == mount.source)
        };
        mounts
            .find(|mount| matches!(mount.place(setup).0, Storage::NamedVolume | Storage::HostPath))
            .or_else(|| spec.task.container.mounts.iter().find(is_written))
    }

    /// What the program of a service does if another one has its data open. None if that is not known.
    pub(super) fn second_writer(&self, service: &str) -> Option<SecondWriter> {
        self.copy.as_ref()?.setup.data_of(&self.spec(service)?.task.container.image)?.second_writer
    }

    /// True if a service mounts the data of a program that must have it to itself.
    pub(super) fn has_one_writer(&self, service: &ServiceHistory<'_>) -> bool {
        let has_data = |(spec, copy): (&ServiceSpec, &ClusterCopy)| {
            let container = &spec.task.container;
            let data = copy.setup.data_of(&container.image);
            WritableMount::of(spec).is_some() && data.is_some_and(|data| !data.paths_of(container).is_empty())
        };
        self.second_writer(service.name()).is_some_and(|behaviour| behaviour != SecondWriter::Shares)
            && self.spec(service.name()).zip(self.copy.as_ref()).is_some_and(has_data)
    }

    /// The IDs of the nodes on which a service has last written local data, as far as its history shows.
    pub(super) fn data_nodes(&self, service: &ServiceHistory<'a>) -> SortedSet<&'a str> {
        let writers = service.replicas.iter().filter_map(|replica| replica.writers().next());
        let has_data = self.local_mount(service).is_some();
        writers
            .filter(|writer| has_data && !writer.task.spec.container_spec.mounts.is_empty())
            .map(|writer| &*writer.task.node_id)
            .collect()
    }

    /// The other nodes on which a single replica that does not run has recently written its data. Then it is not known which
    /// copy counts.
    pub(super) fn earlier_data_nodes(&self, service: &ServiceHistory<'a>) -> SortedSet<&'a str> {
        let ([replica], Some(mount)) = (&service.replicas[..], self.local_mount(service)) else {
            return SortedSet::new();
        };
        let last: Vec<String> = self.data_nodes(service).iter().map(|node| self.hostname(node)).collect();
        let is_elsewhere = |writer: &&TaskRecord<'a>| !last.contains(&self.hostname(&writer.task.node_id));
        let has_mount = |writer: &&TaskRecord<'a>| {
            writer.task.spec.container_spec.mounts.iter().any(|mounted| mounted.source == mount.source)
        };
        // One that has returned to its first node has its first data again.
        let has_left = replica.working().is_none()
            && replica.writers().filter(has_mount).last().is_some_and(|first| is_elsewhere(&first));
        let earlier = replica.writers().filter(has_mount).filter(is_elsewhere);
        earlier
            .filter(|writer| has_left && (writer.age < MOVE_AGE_MAX || writer.is_on_lost_node))
            .map(|writer| &*writer.task.node_id)
            .collect()
    }

    /// True if a service is meant to keep running, as far as its profile and its tasks show.
    pub(super) fn is_server(&self, service: &ServiceHistory<'_>) -> bool {
        let Some(spec) = self.spec(service.name()).filter(|_| !service.is_job()) else { return false };
        let Some(profile) = self.profile(service.name()) else { return false };
        let container = &spec.task.container;
        let runs_image_default =
            container.command.is_empty() && container.args.first().is_none_or(|word| word.starts_with('-'));
        let data = self.copy.as_ref().and_then(|copy| copy.setup.data_of(&container.image));
        // A name alone does not make the end of a task a failure.
        profile.users.as_ref().is_some_and(|clue| !matches!(clue, Clue::Word(_)))
            || data.is_some_and(|data| !data.paths_of(container).is_empty())
            || container.health.iter().any(|check| check.test.len() > 1)
            || runs_image_default
                && profile.role.value == Role::Serves
                && !profile.is_migration()
                && WritableMount::of(spec).is_some()
                && service.tasks().all(|task| task.restart_delay() < Duration::from_secs(60))
    }

    /// `web (1/3)`, with its running and wanted tasks.
    pub(super) fn with_count(&self, service: &ServiceHistory<'_>) -> String {
        let working = service.tasks().filter(|task| task.runs()).count();
        wanted(service).filter(|_| !self.dump.tasks.is_empty()).map_or_else(
            || service.name().to_owned(),
            |wanted| format!("{} ({working}/{wanted})", service.name()),
        )
    }

    /// A task as `docker service ps` shows it: `web.1 on w1: Failed 3 s ago, "task: non-zero exit (1)"`.
    pub(super) fn evidence(&self, service: &ServiceHistory<'_>, record: &TaskRecord<'_>) -> String {
        let slot = if record.task.slot > 0 { format!(".{}", record.task.slot) } else { String::new() };
        let node = if record.task.node_id.is_empty() {
            String::new()
        } else {
            format!(" on {}", self.hostname(&record.task.node_id))
        };
        format!(
            "{}{slot}{node}: {} {} ago{}",
            service.name(),
            capitalized(record.state.name()),
            age(record.age),
            quoted(record.error())
        )
    }

    /// A clause about what is going on in a service without a diagnosis: a recent failure, an update or a start. None if it
    /// is at rest.
    pub(super) fn progress(&self, service: &ServiceHistory<'_>) -> Option<String> {
        let name = plain(service.name());
        let replicas = || service.replicas.iter();
        // A task that was replaced before its end was reported has gone down with its node.
        let has_just_failed = |replica: &&ReplicaHistory<'_>| {
            replica.ends.first().is_some_and(|end| {
                let recent = if replica.ends.len() > 1 {
                    end.took * 2
                } else {
                    (end.took * 2).min(Duration::from_secs(60))
                };
                end.state == TaskState::Failed && end.age <= recent && replica.tasks[0].age <= end.age
            })
        };
        let starting = replicas().filter(|replica| {
            replica.condition == Condition::Starting
                && replica.ends.first().is_none_or(|end| end.state != TaskState::Complete)
        });
        if replicas().any(|replica| replica.condition == Condition::Looping && replica.may_have_rebooted()) {
            Some(format!("tasks of {name} have ended several times with the code 255 (as in reboots)"))
        } else if let Some(end) = replicas().find(has_just_failed).map(|replica| &replica.ends[0]) {
            Some(format!("a task has failed recently ({})", plain(&self.evidence(service, end))))
        } else if service.is_updating() {
            Some(format!("{name} is being updated"))
        } else {
            let task = starting.map(|replica| replica.witness()).max_by_key(|task| task.age)?;
            Some(format!(
                "a task of {name} has been {} for {}",
                capitalized(task.state.name()),
                age(task.age)
            ))
        }
    }
}

/// The number of replicas of a replicated service.
pub(super) fn wanted(service: &ServiceHistory<'_>) -> Option<u64> {
    service.service.spec.mode.replicated.as_ref()?.replicas
}

pub(super) fn capitalized(text: &str) -> String {
    text.chars()
        .take(1)
        .flat_map(char::to_uppercase)
        .chain(text.chars().skip(1).flat_map(char::to_lowercase))
        .collect()
}
