//! The sentences about the cause of a row, and about where its time went.
use docker_commands::unknown::may_have_placeholder;
use from_stack::specs::has_check;
use from_stack::trial::Cause as RequestCause;
use from_stack::words::{distinct, grouped, list, memory, obstacle_name, span, time_spent};
use reports::{counted, plural};
use scenarios::known_images;
use scenarios::profile::names::is_store;
use scenarios::profile::{Clue, Data};
use sim_core::kernel::{SimDuration, SortedSet};
use sim_core::metrics::obstacles::UpdateReaction;
use sim_core::model::fact::NeedReaction;
use sim_core::model::obstacle::{Obstacle, ObstacleKind, PlacementFilter};
use sim_core::model::{Failure, OomScope, ServiceMode};

use super::{Wording, range};
use crate::audit::events::{Event, Kind};
use crate::audit::harm::{Case, Cause, Length, Proof};
use crate::audit::model::Service;
use crate::audit::rows::Family;
use crate::audit::seeds::Frequency;

/// By how many seconds requests may fail for longer than a service is down, before that is worth a sentence.
const FAILING_MARGIN: u64 = 3;

impl Wording<'_> {
    /// Why the harm happens, followed by remarks on its length and on what else it hits.
    pub(in crate::audit) fn cause(&self) -> String {
        let mut text = self.cause_clause();
        let ends_by_itself = self.row.harm().seconds().is_some();
        if self.row.cause == Cause::NoImage && ends_by_itself {
            text.push_str(", so tasks are rejected until one gets a node that has it");
        }
        text.push_str(&self.assumption());
        text.push('.');
        text.extend(self.remark_on_attempts());
        text.extend(self.remark_on_common_data());
        text.extend(self.remark_on_time());
        if ends_by_itself {
            text.push_str(&self.remarks_on_length());
        }
        text + &self.remarks_on_consequences() + &self.remarks_on_certainty()
    }

    /// A sentence on the `max_attempts` that this row stands for, too. It begins with a space.
    fn remark_on_attempts(&self) -> Option<String> {
        let is_covered = self.row.cause == Cause::NotRestarted && self.row.family != Family::TaskFailures;
        let limited = self.services_where(|service| is_covered && service.lasting_attempts().is_some());
        Some(format!(" Also, separate incidents use up the max_attempts of {}.", self.names.any(limited)?))
    }

    /// A sentence on the services that mount the same local data as one of this row. It begins with a space.
    fn remark_on_common_data(&self) -> Option<String> {
        if !matches!(self.row.cause, Cause::LocalVolume | Cause::HostPath) {
            return None;
        }
        let users_of = |place: &str| {
            let mounts_it = |service: &Service| {
                service.spec.task.container.mounts.iter().any(|mount| mount.source == place)
            };
            let others = self
                .model
                .services
                .iter()
                .filter(|(_, service)| service.spec.mode != ServiceMode::Global && mounts_it(service));
            others.map(|(name, _)| name).collect::<Vec<_>>()
        };
        let (place, users) = self
            .services
            .iter()
            .flat_map(|(_, case)| &case.places)
            .map(|place| (place, users_of(place)))
            .find(|(_, users)| users.len() > 1)?;
        Some(format!(
            " {} share {} only on one node, so they need the same pin; if they have run apart, merge the copies first.",
            self.names.list(&users),
            self.names.of(place)
        ))
    }

    /// Sentences on the services that suffer only with some seeds, and on needs that are assumed. Each begins with a space.
    fn remarks_on_certainty(&self) -> String {
        let mut text = String::new();
        if self.common_frequency().is_none() {
            let by_chance =
                self.services.iter().filter_map(|(name, _)| Some((self.frequency_of(name)?, *name)));
            for (Frequency { harmful, seeds }, names) in grouped(by_chance) {
                text.push_str(&format!(
                    " It hit {} with {harmful} of {seeds} seeds.",
                    self.names.list(&names)
                ));
            }
        }
        if self.row.cause == Cause::LocalVolume && self.model.is_assumed {
            let unknown = self.services_where(Service::has_data_of_unknown_worth);
            text.extend(self.names.any(unknown).map(|names| {
                format!(" The files of {names} are assumed to matter; `x-swarm-sim: {{data: cache}}` corrects that.")
            }));
        }
        let place = if self.model.is_assumed { "" } else { " in an audit of stack files" };
        if self.row.concerns_only_admins(self.model) {
            text.push_str(&format!(
                " Only administrators are assumed to notice; `sites` under `x-swarm-sim` corrects that{place}."
            ));
        } else if self.row.family != Family::Data && self.row.is_need_assumed(self.model) {
            let names = self.names.list(&self.services_where(|service| service.is_need_assumed));
            text.push_str(&format!(
                " A site is only assumed to need {names}; `needs` under `x-swarm-sim` corrects that{place}."
            ));
        }
        text
    }

    /// The cause of the row as a sentence without its full stop.
    fn cause_clause(&self) -> String {
        let pronoun = self.inflect("it", "them");
        let possessive = self.inflect("Its", "Their");
        let places = self.services.iter().flat_map(|(_, case)| &case.places);
        let places = distinct(places.map(|place| self.names.of(place)));
        let place = |noun: &str| match places.as_slice() {
            [place] => format!("{possessive} {noun} {place} is"),
            places => format!("{possessive} {noun}s {} are", list(places)),
        };
        let event = self.event();
        let together = if event.zone.is_some() { "in that zone" } else { "on one node" };
        match self.row.cause {
            Cause::LocalVolume => {
                format!("{} local, and nothing keeps {pronoun} on that node", place("volume"))
            }
            // A variable at the beginning of a source can also make it the name of a volume.
            Cause::HostPath if places.iter().any(|place| may_have_placeholder(place)) => {
                format!(
                    "{} assumed to be on the host, and nothing keeps {pronoun} on that node",
                    place("folder")
                )
            }
            Cause::HostPath => {
                format!("{} on the host, and nothing keeps {pronoun} on that node", place("folder"))
            }
            Cause::InContainer => "No named volume holds the data, so each new task starts empty".to_owned(),
            Cause::FolderPerHostname => {
                "The data folder is named after the container's host name, which changes".to_owned()
            }
            Cause::StartFirst if self.row.family != Family::Data => {
                "With start-first, the new task exits because the old one has locked the data".to_owned()
            }
            Cause::StartFirst => {
                "With start-first, the new task opens the data while the old one runs".to_owned()
            }
            Cause::SharedByReplicas => "Several replicas open one copy of the data".to_owned(),
            Cause::OtherWriter => "A new task opens the data while another task still has it open".to_owned(),
            Cause::Tied => self.why_tied(),
            Cause::NoRoom => format!("No other node has {} for {pronoun}", self.lacking_room()),
            Cause::NoQuorum => format!(
                "{} the loss: no task is replaced, and no deployment works",
                match self.model.managers {
                    1 => "A single manager cannot survive".to_owned(),
                    count => format!("Too few of the {count} managers remain after"),
                }
            ),
            Cause::NoImage if !event.lacks_registry => {
                "The new node lacks the image, and cannot pull it".to_owned()
            }
            Cause::NoImage if self.model.is_assumed => "The new node has to pull the image".to_owned(),
            Cause::NoImage => {
                "The new node has to pull the image (assumed, as it has run no task of it)".to_owned()
            }
            Cause::HostPort => {
                format!(
                    "{possessive} port is in host mode: the task moves, and users keep asking the old node"
                )
            }
            Cause::NotRestarted if self.row.family == Family::EngineRestart => {
                format!(
                    "{possessive} restart_policy does not replace a task that has ended normally (assumed: the program exits with code 0 on its stop signal)"
                )
            }
            Cause::NotRestarted if self.row.family == Family::TaskFailures => {
                format!(
                    "{possessive} restart_policy counts each replaced task against max_attempts, and time gives no such attempt back"
                )
            }
            Cause::NotRestarted => {
                format!("{possessive} restart_policy gives up, so the task is not replaced")
            }
            Cause::SingleReplica => {
                format!("{} one replica, which has to start elsewhere", self.inflect("It has", "Each has"))
            }
            Cause::Together => format!("All {} replicas are {together}", self.inflect("its", "their")),
            Cause::StaleRoute => self.why_requests_fail().to_owned(),
            Cause::StaleUpstream => format!(
                "The proxy keeps the address of a task{} that has ended",
                self.provider().map(|name| format!(" of {name}")).unwrap_or_default()
            ),
            Cause::Dependency => self.why_dependent(),
            Cause::NoRollback | Cause::ShortMonitor => self.why_not_rolled_back(),
            Cause::SlowRollback => "The old task is gone before the update is rolled back".to_owned(),
            Cause::TasksFail | Cause::Other => self.as_recorded(),
        }
    }

    /// What the filters of the scheduler have missed on the other nodes.
    fn lacking_room(&self) -> String {
        let mut lacking = SortedSet::new();
        for case in &self.row.cases {
            let filter = if let Some(Obstacle::NoSuitableNode(refusal)) = case.evidence.obstacle {
                Some(refusal.filter)
            } else {
                None
            };
            lacking.insert(match filter {
                Some(PlacementFilter::Resources) => "enough unreserved resources",
                Some(PlacementFilter::HostPorts) => "a free port",
                Some(PlacementFilter::MaxReplicas) => "room under max_replicas_per_node",
                Some(_) | None => "the availability, platform or plugins",
            });
        }
        Vec::from_iter(lacking).join(" or ")
    }

    fn why_requests_fail(&self) -> &'static str {
        let causes = || self.row.cases.iter().flat_map(|case| &case.evidence.requests);
        let is_early = |cause: &RequestCause| *cause == RequestCause::Other(Failure::NotListening);
        if !causes().any(is_early) {
            "Requests go to a lost task until Swarm or the proxy notices"
        } else if causes().all(is_early) {
            "Requests go to a new task before it listens"
        } else {
            "Requests go to a lost task for a while, and to a new one before it listens"
        }
    }

    /// The other service that those of the row have needed.
    fn provider(&self) -> Option<&str> {
        Some(self.names.of(self.model.name_of(self.row.worst().evidence.provider?)?))
    }

    fn why_dependent(&self) -> String {
        let provider = self.provider().unwrap_or("another service");
        let possessive = self.inflect("Its", "Their");
        match self.row.worst().evidence.reason() {
            Some(Obstacle::NeededService { reaction: NeedReaction::FailsCheck, .. }) => {
                format!("{possessive} health check needs {provider}, and fails without it")
            }
            Some(Obstacle::NeededService { .. }) => format!("{possessive} program needs {provider} to start"),
            Some(_) | None => format!("{possessive} requests to {provider} fail"),
        }
    }

    fn why_not_rolled_back(&self) -> String {
        let rolls_back = self.members().all(Service::rolls_back);
        match self.row.worst().evidence.reaction.filter(|_| rolls_back) {
            Some(UpdateReaction::AfterMonitor { monitor, .. }) => {
                let length =
                    if self.services.len() == 1 { format!(" of {}", span(monitor)) } else { String::new() };
                format!("New tasks fail after the monitor period{length}, so the update is never rolled back")
            }
            Some(UpdateReaction::Tolerated) => {
                "The failed tasks are within max_failure_ratio, so nothing is rolled back".to_owned()
            }
            Some(_) | None if rolls_back => {
                "The update stops old tasks before it is known whether the new ones work".to_owned()
            }
            Some(_) | None => "The update stops old tasks, and nothing rolls it back".to_owned(),
        }
    }

    /// The obstacle of the worst case, or the failure of its requests.
    fn as_recorded(&self) -> String {
        let evidence = &self.row.worst().evidence;
        match (evidence.reason(), evidence.failure) {
            (Some(Obstacle::OutOfMemory { scope: OomScope::Host, available_bytes, .. }), _) => {
                let size = memory(i64::try_from(available_bytes).unwrap_or(i64::MAX));
                format!("A remaining node runs out of its {size} of memory, and the kernel kills tasks")
            }
            (_, Some(failure)) => format!("Requests fail with the error `{}`", failure.name()),
            (Some(obstacle), None) => format!("The obstacle: {}", obstacle_name(obstacle)),
            (None, None) => "`swarm-sim why` explains it in the scenario".to_owned(),
        }
    }

    /// A sentence on where the longest downtime went, unless that lasts until a repair. It begins with a space.
    fn remark_on_time(&self) -> Option<String> {
        let worst = self.row.worst();
        let Proof::Downtime { downtime, .. } = worst.proof else { return None };
        if self.row.cause == Cause::Tied
            && self.model.hosts.len() > 1
            && worst.evidence.obstacle.map(Obstacle::kind) == Some(ObstacleKind::NoQuorum)
        {
            return Some(" Without it, the swarm has no quorum either.".to_owned());
        }
        let (Length::Seconds(_) | Length::AtLeast(_)) = worst.harm.length()? else { return None };
        let whose = worst.service.as_ref().filter(|_| self.services.len() > 1);
        let whose = whose.map_or("it", |name| self.names.of(name));
        let event = if self.has_election(self.event()) { " that lost the leader" } else { "" };
        let time = span(SimDuration::from_secs(downtime));
        Some(format!(" In a trial{event}, {whose} took {time}: {}.", time_spent(&worst.evidence.breakdown)))
    }

    /// True if an event hits the leader, and there are enough managers to elect another one.
    fn has_election(&self, event: &Event) -> bool {
        event.kind == Kind::Loss
            && self.model.managers > 2
            && self.model.leader.iter().any(|leader| event.hosts.contains(leader))
    }

    /// Sentences on what the length of an outage includes: an election, or the poll of a proxy. Each begins with a space.
    fn remarks_on_length(&self) -> String {
        let mut text = self.remark_on_leader().unwrap_or_default();
        let worst = self.row.worst();
        let is_much_longer =
            |failing: &u64| worst.harm.seconds().is_some_and(|down| *failing > down + FAILING_MARGIN);
        if let Some(seconds) = worst.failing_seconds.filter(is_much_longer) {
            text.push_str(&format!(" Requests fail for {}.", span(SimDuration::from_secs(seconds))));
        }
        let is_routed = |(name, case): &(&str, &Case)| {
            case.sites.iter().any(|site| self.model.sites[*site].entry != *name)
        };
        if let Some(poll) =
            self.model.poll.filter(|poll| !poll.is_zero() && self.services.iter().any(is_routed))
        {
            text.push_str(&format!(
                " The proxy polls every {}, so the time for requests can vary by that much.",
                span(poll)
            ));
        }
        text
    }

    /// A sentence on the downtime without an election, if the longest one has an election. It begins with a space.
    fn remark_on_leader(&self) -> Option<String> {
        if !self.has_election(self.event()) || !matches!(self.row.worst().proof, Proof::Downtime { .. }) {
            return None;
        }
        let elsewhere = self.row.cases.iter().filter(|case| !self.has_election(&self.events[case.event]));
        let seconds: Vec<u64> = elsewhere.filter_map(|case| case.harm.seconds()).collect();
        Some(format!(" Trials without an election took {}.", range(&seconds)?))
    }

    /// Sentences on the sites and callers that suffer too, and on an outage of the registry. Each begins with a space.
    fn remarks_on_consequences(&self) -> String {
        let mut text = String::new();
        if self.services.len() > 1 && self.row.cause == Cause::Tied {
            text.extend(self.sites_behind_proxy().map(|sites| format!(" So {sites} down, too.")));
        }
        if let Some(row) = &self.row.without_registry {
            let names: Vec<&str> = row.services().into_iter().map(|(name, _)| name).collect();
            let is_all = names.len() == self.services.len();
            let whom = if is_all { String::new() } else { format!(" for {}", self.names.list(&names)) };
            text.push_str(&format!(" If the registry is down, the outage lasts{whom} until that is back (assumed: the new node lacks the image)."));
        }
        if let [(name, _)] = self.services.as_slice()
            && self.row.family != Family::Data
        {
            let mut callers = self.model.site_model.callers(name);
            callers.retain(|_, is_assumed| !*is_assumed);
            let callers = Vec::from_iter(callers.keys());
            // The settings show that it is used, and not whether its callers can do without it.
            let uses = plural(callers.len() as u64, "uses", "use");
            text.extend((!callers.is_empty()).then(|| format!(" {} {uses} it.", self.names.list(&callers))));
        }
        text
    }

    /// Why no other node can take the services of the row.
    fn why_tied(&self) -> String {
        let constraint_sets: SortedSet<&[String]> = self.members().map(Service::constraints).collect();
        let pronoun = self.inflect("it", "them");
        match constraint_sets.first().filter(|first| constraint_sets.len() == 1 || first.is_empty()) {
            Some([]) => "There is no other active node".to_owned(),
            Some(common) => format!("Only that node satisfies {}", list(common)),
            None => format!("Constraints tie {pronoun} there"),
        }
    }

    /// What a cause rests on in an assumed cluster, in parentheses.
    fn assumption(&self) -> String {
        // With start-first, a check of the image would keep the old task.
        let may_have_own_check = |service: &Service| {
            let image = &service.spec.task.container.image;
            service.starts_first()
                && !has_check(&self.model.setup, &service.spec)
                && service.spec.task.container.health.is_none()
                && !self.model.start.known_images.contains(image)
        };
        let moves = matches!(self.row.cause, Cause::LocalVolume | Cause::HostPath | Cause::HostPort);
        if self.services.iter().any(|(name, _)| self.model.input.uncertain.contains(*name)) {
            " (assumed, as the replicas are unknown)".to_owned()
        } else if self.row.rests_on_assumption && self.row.cause == Cause::Tied {
            " (assumed: no other node has the label)".to_owned()
        } else if self.row.rests_on_assumption {
            " (on the assumed nodes)".to_owned()
        } else if self.event().kind == Kind::BrokenImage && self.members().any(may_have_own_check) {
            " (assumed: the image has no HEALTHCHECK)".to_owned()
        } else if self.model.is_assumed
            && !self.model.input.has_stated_nodes
            && moves
            && self.members().any(|service| service.asks_for_role("manager"))
        {
            format!(" (assumed: {})", counted(self.model.managers as u64, "manager"))
        } else {
            String::new()
        }
    }
}

impl Service {
    /// True if only a named volume suggests that it has lasting data.
    fn has_data_of_unknown_worth(&self) -> bool {
        let data = &self.profile.data;
        data.value == Data::Lasting
            && matches!(data.clue, Clue::Mount(_))
            && !is_store(&self.spec)
            && known_images::of_reference(&self.spec.task.container.image).is_none()
    }
}
