//! Expectations about services, nodes, tasks, the cluster and commands.
use super::super::cluster::read_availability;
use super::super::{names, timeline};
use super::ExpectationReader;
use super::words::{NONE, manager_status, node_state, replicas, task_name, task_state, update_state};
use crate::error::{NameKind, Problem};
use crate::expect::{
    ClusterCondition, CommandOutcome, ExpectationSubject, NodeCondition, ServiceCondition, TaskCondition,
};
use crate::file::{AvailabilityFile, ClusterStateFile, NameList, TextOrList, TextOrTable};
use crate::resolve::reader::{Read, Reader};
use crate::suggest;

impl ExpectationReader<'_, '_> {
    pub(super) fn service(&mut self) -> Option<ExpectationSubject> {
        let services = &self.timeline.services;
        let name = self.reader.given(&self.file.service, "service", |reader, name, at| {
            timeline::service(reader, services, name, at);
            Some(name.to_owned())
        })?;
        let conditions = [
            self.bounds("running", &self.file.running).map(ServiceCondition::Running),
            self.bounds("completed", &self.file.completed).map(ServiceCondition::Completed),
            self.bounds("pending", &self.file.pending).map(ServiceCondition::Pending),
            self.bounds("tasks", &self.file.tasks).map(ServiceCondition::Tasks),
            self.reader.given(&self.file.replicas, "replicas", replicas),
            self.reader
                .states(self.file.update.as_ref(), "update", update_state())
                .map(ServiceCondition::Update),
        ];
        self.impact_objectives();
        Some(ExpectationSubject::Service { name, conditions: conditions.into_iter().flatten().collect() })
    }

    pub(super) fn site(&mut self) -> Option<ExpectationSubject> {
        let sites = self.sites;
        let site = self.reader.given(&self.file.site, "site", |reader, name, at| {
            sites.iter().find(|site| site.name == name).or_else(|| {
                let help = match sites {
                    [] => "describe the site under the key `sites`".to_owned(),
                    _ => suggest::help(name, sites.iter().map(|site| site.name.as_str()), "sites"),
                };
                reader.invalid(name, at, "site", &help)
            })
        })?;
        self.site = Some(site.name.clone());
        self.impact_objectives();
        Some(ExpectationSubject::Service { name: site.service.clone(), conditions: Vec::new() })
    }

    pub(super) fn node(&mut self) -> Option<ExpectationSubject> {
        let Some(TextOrList::Text(text)) = &self.file.node else {
            return self
                .fail(Problem::WrongShape { expected: "one node".to_owned() }, "write one entry per node");
        };
        let names = self.names;
        let (host, number) = self.reader.given(text, "node", |reader, text, at| {
            let (name, number) = match docker_commands::nth_node(text) {
                Some(sim_core::model::command::NodeReference::Nth { hostname, number }) => {
                    (hostname, Some(number))
                }
                _ => (text.to_owned(), None),
            };
            Some((names::host(names)(reader, &name, at)?, number))
        })?;
        let mut conditions = Vec::new();
        conditions.extend(
            self.reader.states(self.file.status.as_ref(), "status", node_state()).map(NodeCondition::Status),
        );
        let availability = match &self.file.availability {
            None => None,
            Some(AvailabilityFile::List(list)) => {
                self.reader.states(Some(list), "availability", read_availability)
            }
            Some(AvailabilityFile::Single(TextOrTable::Text(text))) => {
                self.reader.given(text, "availability", read_availability).map(|state| vec![state])
            }
            Some(AvailabilityFile::Single(TextOrTable::Table(table))) => {
                let problem = Problem::WrongShape { expected: "`active`, `pause` or `drain`".to_owned() };
                let help = "only a service or a traffic source has an availability in percent";
                self.reader.reject(&self.reader.place(table.at, "availability"), problem, help)
            }
        };
        conditions.extend(availability.map(NodeCondition::Availability));
        conditions.extend(
            self.reader
                .states(self.file.manager.as_ref(), "manager", manager_status())
                .map(NodeCondition::Manager),
        );
        conditions.extend(self.bounds("running", &self.file.running).map(NodeCondition::Running));
        Some(ExpectationSubject::Node { host, number, conditions })
    }

    pub(super) fn task(&mut self) -> Option<ExpectationSubject> {
        let names = self.names;
        let services = &self.timeline.services;
        let task = self.reader.given(&self.file.task, "task", |reader, text, at| {
            let task = task_name(reader, text, at, names)?;
            timeline::service(reader, services, &task.service, at);
            Some(task)
        })?;
        let mut conditions = Vec::new();
        conditions.extend(
            self.reader.states(self.file.state.as_ref(), "state", task_state).map(TaskCondition::State),
        );
        conditions.extend(
            self.reader.states(self.file.desired.as_ref(), "desired", task_state).map(TaskCondition::Desired),
        );
        if let Some(nodes) = &self.file.node {
            let hosts = self.reader.hosts(names, nodes, "node");
            conditions.push(TaskCondition::Node(hosts));
        }
        conditions
            .extend(self.reader.given(&self.file.error, "error", Reader::text).map(TaskCondition::Error));
        Some(ExpectationSubject::Task { task, conditions })
    }

    pub(super) fn cluster(&mut self) -> Option<ExpectationSubject> {
        let ClusterStateFile { leader, ready } = &self.file.cluster.as_ref()?.value;
        let mut conditions = Vec::new();
        if let Some(leader) = leader {
            conditions.push(ClusterCondition::Leader(self.leaders(leader)));
        }
        conditions.extend(self.bounds("cluster/ready", ready).map(ClusterCondition::Ready));
        Some(ExpectationSubject::Cluster { conditions })
    }

    /// The hosts of which one must be the leader; empty for `none`.
    fn leaders(&mut self, leader: &NameList) -> Vec<sim_core::model::HostId> {
        match leader {
            TextOrList::Text(text) if text.value == NONE => Vec::new(),
            TextOrList::Text(_) | TextOrList::List(_) => {
                self.reader.hosts(self.names, leader, "cluster/leader")
            }
        }
    }

    pub(super) fn command(&mut self) -> Option<ExpectationSubject> {
        let known = &self.timeline.command_names;
        let name = self.reader.given(&self.file.command, "command", |reader, name, at| {
            if !known.contains_key(name) {
                reader.unknown::<()>(name, at, NameKind::Command, known.keys(), "commands with an `id`");
            }
            Some(name.to_owned())
        })?;
        let outcome = self.outcome()?;
        let commands = known.get(&name).cloned().unwrap_or_default();
        Some(ExpectationSubject::Command { name, commands, outcome })
    }

    /// The expected result of a command.
    fn outcome(&mut self) -> Option<CommandOutcome> {
        let succeeds = self.reader.given(&self.file.succeeds, "succeeds", Reader::boolean);
        let fails = self.reader.given(&self.file.fails, "fails", Reader::text);
        let prints = self.file.prints.as_ref().map(TextOrList::texts);
        let prints = prints.map(|texts| self.reader.each(texts, "prints", Reader::text));
        let waits = self.reader.given(&self.file.waits, "waits", Reader::boolean);
        match (succeeds, fails, prints, waits) {
            (Some(true), None, None, None) => Some(CommandOutcome::Succeeds),
            (Some(false), None, None, None) => Some(CommandOutcome::Fails(String::new())),
            (None, Some(text), None, None) => Some(CommandOutcome::Fails(text)),
            (None, None, Some(texts), None) if texts.is_empty() => {
                let problem = Problem::Contradiction("this expectation has no condition");
                self.fail(problem, "write a part of the expected output")
            }
            (None, None, Some(texts), None) => Some(CommandOutcome::Prints(texts)),
            (None, None, None, Some(true)) => Some(CommandOutcome::Waits),
            (None, None, None, Some(false)) => {
                let problem = Problem::Contradiction("`waits: false` does not say how the command ends");
                self.fail(problem, "use `succeeds` or `fails`")
            }
            (None, None, None, None) => None,
            (succeeds, fails, prints, waits) => {
                let given = [
                    ("succeeds", succeeds.is_some()),
                    ("fails", fails.is_some()),
                    ("prints", prints.is_some()),
                    ("waits", waits.is_some()),
                ];
                let help = "`prints` implies that the command succeeds; `fails` takes a part of the error message; \
                            `waits` means that it does not end";
                self.reader.exactly_one(&given, &self.at, help);
                None
            }
        }
    }
}

impl Reader<'_> {
    /// One state or a list of them, if the key is given.
    pub(super) fn states<T>(
        &mut self,
        list: Option<&NameList>,
        key: &str,
        read: impl Read<T>,
    ) -> Option<Vec<T>> {
        let list = list?;
        if list.texts().is_empty() {
            let at = self.place(list.at(), key);
            return self.reject(&at, Problem::Contradiction("this list is empty"), "name at least one state");
        }
        Some(self.each(list.texts(), key, read))
    }
}
