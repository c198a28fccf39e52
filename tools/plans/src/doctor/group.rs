//! Replicas that have one trouble for one reason.
use dumps::history::{Condition, ReplicaHistory, ServiceHistory, TaskRecord};
use from_stack::words::{distinct, list};
use sim_core::kernel::SortedSet;
use sim_core::model::image::ImageReference;

use super::case::Case;
use super::draft::{Candidate, Draft, Kind};

/// A replica with its service.
pub(super) type Member<'c, 'a> = (&'c ServiceHistory<'a>, &'c ReplicaHistory<'a>);

pub(super) struct Group<'c, 'a> {
    pub(super) case: &'c Case<'a>,
    /// In the order of their services. Never empty.
    pub(super) members: Vec<Member<'c, 'a>>,
}

impl<'c, 'a> Group<'c, 'a> {
    pub(super) fn services(&self) -> Vec<&'c ServiceHistory<'a>> {
        let mut services: Vec<_> = self.members.iter().map(|(service, _)| *service).collect();
        services.dedup_by_key(|service| service.name());
        services
    }

    /// The first service of the group.
    pub(super) fn service(&self) -> &'c ServiceHistory<'a> {
        self.members[0].0
    }

    /// The first replica of the group, which stands for all.
    pub(super) fn replica(&self) -> &'c ReplicaHistory<'a> {
        self.members[0].1
    }

    /// The task that shows the trouble of its first replica.
    pub(super) fn task(&self) -> &'c TaskRecord<'a> {
        self.replica().witness()
    }

    /// The hostnames of the nodes on which its tasks have had this trouble.
    pub(super) fn nodes(&self) -> Vec<String> {
        let tasks = self.members.iter().flat_map(|(_, replica)| {
            replica
                .ends
                .iter()
                .filter(|end| end.class() == replica.witness().class())
                .chain([replica.witness()])
        });
        let nodes = tasks.map(|record| &record.task.node_id).filter(|node| !node.is_empty());
        Vec::from_iter(nodes.map(|node| self.case.hostname(node)).collect::<SortedSet<_>>())
    }

    /// A draft of this kind about the services of the group, with the task of the first replica as its evidence.
    pub(super) fn draft(&self, kind: &Kind) -> Draft {
        let case = self.case;
        let task = self.task();
        let services = self.services();
        let mut draft = kind.draft(&vec![
            ("services", list(&services.iter().map(|service| case.with_count(service)).collect::<Vec<_>>())),
            ("service", self.service().name().to_owned()),
            ("node", case.hostname(&task.task.node_id)),
            (
                "nodes",
                Some(self.nodes())
                    .filter(|nodes| !nodes.is_empty())
                    .map(|nodes| list(&nodes))
                    .unwrap_or_default(),
            ),
            ("image", image(task).to_owned()),
            ("images", list(&distinct(self.members.iter().map(|(_, replica)| image(replica.witness()))))),
            ("reference", task.task.spec.container_spec.image.clone()),
            ("registry", registry(task).to_owned()),
        ]);
        let ends = self.replica().ends.len();
        let times = if ends > 1 && task.state.is_terminal() {
            format!("; its last {ends} tasks have ended")
        } else {
            String::new()
        };
        draft.row.evidence.push(case.evidence(self.service(), task) + &times);
        draft.row.obstacle = self.replica().obstacle();
        draft.row.services = services.iter().map(|service| service.name().to_owned()).collect();
        draft
    }

    /// A `service update` for each of its services.
    pub(super) fn updates(&self, text: impl Into<String>, flags: &[&str]) -> Candidate {
        Candidate::new(text, self.services().into_iter().map(|service| self.case.update(service, flags)))
    }

    /// A `service update` for each service that could leave the node with its data, with the constraint that keeps it
    /// there.
    pub(super) fn pins(&self) -> Vec<Vec<String>> {
        self.services()
            .into_iter()
            .filter(|service| self.case.missing_pin(service).is_some())
            .map(|service| self.case.update(service, &[]))
            .collect()
    }

    /// A repair that is assumed to end the failures of its tasks, with the commands that then get its services going.
    /// `assumption` is empty if the text says it all.
    pub(super) fn assumed(&self, text: impl Into<String>, assumption: &str, flags: &[&str]) -> Candidate {
        let names: Vec<String> = self.services().iter().map(|service| service.name().to_owned()).collect();
        let commands: Vec<_> =
            self.services().into_iter().filter_map(|service| self.follow_up(service, flags)).collect();
        let order = match (self.pins().is_empty(), flags.is_empty() && !commands.is_empty()) {
            (false, _) => " The constraint keeps it with its data, so add that first.",
            (true, true) => " Run the update only after that.",
            (true, false) => "",
        };
        let candidate = Candidate::new(text.into() + order, commands)
            .changing(move |setup| setup.initial_state.failures.retain(|name, _| !names.contains(name)));
        let candidate = if assumption.is_empty() { candidate } else { candidate.assuming(assumption) };
        Candidate { assumes_success: true, ..candidate }
    }

    /// The `service update` that a service needs once the cause is gone. None if it recovers by itself.
    fn follow_up(&self, service: &ServiceHistory<'a>, flags: &[&str]) -> Option<Vec<String>> {
        let is_given_up = self.members.iter().any(|(member, replica)| {
            member.name() == service.name() && replica.condition == Condition::Ended
        });
        let mut flags = flags.to_vec();
        if is_given_up && !flags.contains(&"--force") {
            flags.push("--force");
        }
        // An update without flags resumes a paused one.
        let is_needed = !flags.is_empty() || self.case.missing_pin(service).is_some() || service.is_paused();
        is_needed.then(|| self.case.update(service, &flags))
    }
}

/// The image of a task, without its digest.
pub(super) fn image<'a>(task: &TaskRecord<'a>) -> &'a str {
    task.task.spec.container_spec.image.split('@').next().unwrap_or_default()
}

pub(super) fn registry<'a>(task: &TaskRecord<'a>) -> &'a str {
    ImageReference::parse(image(task)).map_or("", ImageReference::registry)
}
