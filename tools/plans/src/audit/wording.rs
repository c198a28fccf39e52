//! The sentences of a row.
mod remedy;

use reports::{counted, plural};
use sim_core::kernel::{SimDuration, SortedSet};

use super::Trials;
use super::events::{Event, Kind};
use super::harm::{Case, Cause, Harm, Length};
use super::model::{Model, Service, Site};
use super::room::Shortage;
use super::rows::{Family, Row};
use crate::findings::{Level, risks};
use crate::words::{NAMES_MAX, Names, list, list_with, span};

/// By how many seconds requests may fail for longer than a service is down, before that is worth a sentence.
const FAILING_MARGIN: u64 = 3;

/// Puts a row into words.
pub(super) struct Wording<'a> {
    model: &'a Model,
    events: &'a [Event],
    row: &'a Row,
    /// The services of the row, each with its worst case.
    services: Vec<(&'a str, &'a Case)>,
    names: Names<'a>,
}

impl Cause {
    /// Its name for programs.
    pub(super) fn code(self) -> &'static str {
        match self {
            Cause::LocalVolume => risks::LOCAL_VOLUME.code,
            Cause::HostPath => risks::HOST_PATH.code,
            Cause::InContainer => risks::DATA_IN_CONTAINER.code,
            Cause::FolderPerHostname => risks::FOLDER_PER_HOSTNAME.code,
            Cause::StartFirst => risks::START_FIRST_WITH_DATA.code,
            Cause::SharedByReplicas => risks::REPLICAS_SHARE_DATA.code,
            Cause::Tied => risks::TIED_TO_NODE.code,
            Cause::NoRoom => risks::NO_ROOM.code,
            Cause::NoQuorum => risks::NO_QUORUM.code,
            Cause::NoImage => risks::IMAGE_NOT_ON_NODE.code,
            Cause::HostPort => risks::HOST_PORT_MOVES.code,
            Cause::NotRestarted => risks::NOT_RESTARTED.code,
            Cause::SingleReplica => risks::SINGLE_REPLICA.code,
            Cause::Together => risks::REPLICAS_TOGETHER.code,
            Cause::StaleRoute => risks::STALE_ROUTE.code,
            Cause::NoRollback => risks::NO_ROLLBACK.code,
            Cause::SlowRollback => risks::SLOW_ROLLBACK.code,
            Cause::Unknown => risks::OTHER.code,
        }
    }
}

impl<'a> Wording<'a> {
    pub(super) fn new(trials: &'a Trials<'a>, row: &'a Row, names: Names<'a>) -> Self {
        Wording { model: trials.model, events: &trials.events, row, services: row.services(), names }
    }

    /// The services of the row.
    fn members(&self) -> impl Iterator<Item = &Service> {
        self.services.iter().map(|(name, _)| &self.model.services[*name])
    }

    /// The event of its worst case.
    fn event(&self) -> &'a Event {
        &self.events[self.row.worst().event]
    }

    /// The singular or the plural, by the number of services.
    fn inflect(&self, singular: &'a str, plural: &'a str) -> &'a str {
        if self.services.len() > 1 { plural } else { singular }
    }

    /// The hosts whose loss or drain alone harms `service`, or any service of the row if it is None.
    fn hosts(&self, service: Option<&str>) -> SortedSet<&'a str> {
        let cases =
            self.row.cases.iter().filter(|case| service.is_none() || case.service.as_deref() == service);
        let events = cases.map(|case| &self.events[case.event]).filter(|event| event.hits_one_host());
        events.flat_map(Event::all_hosts).map(String::as_str).collect()
    }

    /// True if each service suffers from the same hosts.
    fn has_common_hosts(&self) -> bool {
        let all = self.hosts(None);
        self.row.cause == Cause::NoQuorum
            || self.services.iter().all(|(name, _)| self.hosts(Some(name)) == all)
    }

    /// `If worker-2 fails, db starts with an empty volume.`
    pub(super) fn text(&self) -> String {
        format!("If {}, {}.", self.condition(), self.effect())
    }

    /// The events of the row as a clause: `worker-2 fails or is drained`.
    fn condition(&self) -> String {
        let events: Vec<&Event> = self.row.cases.iter().map(|case| &self.events[case.event]).collect();
        let has = |kind: Kind, of_host: bool| {
            events.iter().any(|event| event.kind == kind && event.hits_one_host() == of_host)
        };
        let verbs = |of_host| match (has(Kind::Loss, of_host), has(Kind::Drain, of_host)) {
            (true, true) => Some("fails or is drained"),
            (true, false) => Some("fails"),
            (false, true) => Some("is drained"),
            (false, false) => None,
        };
        let mut parts: Vec<String> =
            verbs(true).map(|verbs| format!("{} {verbs}", self.node())).into_iter().collect();
        let zones: SortedSet<String> = events.iter().filter_map(|event| zone(event)).collect();
        parts.extend(verbs(false).map(|verbs| format!("{} {verbs}", any_of(&Vec::from_iter(zones)))));
        // A node that fails is enough to name.
        let names_no_host = parts.is_empty();
        if has(Kind::ColdStart, false) && names_no_host {
            parts.push("all hosts restart".to_owned());
        }
        if has(Kind::Update, false) && (names_no_host || self.row.cause == Cause::InContainer) {
            let is_forced = events.iter().all(|event| event.kind != Kind::Update || !event.paused.is_empty());
            let meanwhile = if is_forced { " while no other node can take its task" } else { "" };
            let update = match self.services.as_slice() {
                [(name, _)] => format!("{} is updated", self.names.of(name)),
                _ => "an update replaces their tasks".to_owned(),
            };
            parts.push(format!("{update}{meanwhile}"));
        }
        let release = match self.services.as_slice() {
            [(proxy, _)] if self.sites_behind_proxy().is_some() => {
                format!("a release of {}", self.names.of(proxy))
            }
            _ => "a release".to_owned(),
        };
        match (has(Kind::BrokenImage, false), has(Kind::MissingImage, false)) {
            (true, true) => parts.push(format!("{release} is bad")),
            (true, false) => parts.push(format!("{release} exits at its start")),
            (false, true) => parts.push(format!("the tag of {release} is missing")),
            (false, false) => {}
        }
        let meanwhile = match self.row.family {
            Family::Registry => " while the registry is down",
            _ if self.is_only_on_leader() => " while it is the leader",
            Family::Data | Family::Node | Family::ColdStart | Family::Release => "",
        };
        format!("{}{meanwhile}", parts.join(", or "))
    }

    /// True if the row has the times of a lost leader on an assumed cluster, and no others.
    fn is_only_on_leader(&self) -> bool {
        self.model.is_assumed
            && self.row.harm().seconds().is_some()
            && self.row.cases.iter().all(|case| self.events[case.event].loses_leader(self.model))
    }

    /// The node that fails, as the subject of a clause: `w1 or w2`, `a manager`, `the node of db`.
    fn node(&self) -> String {
        let hosts: Vec<&str> = self.hosts(None).into_iter().collect();
        let has_one_node =
            |name: &str| self.model.services[name].hosts.len() == 1 || self.hosts(Some(name)).len() <= 1;
        let is_single = self.services.iter().all(|(name, _)| has_one_node(name));
        match self.services.as_slice() {
            _ if !self.model.is_assumed && self.has_common_hosts() => any_of(&hosts),
            _ if self.row.cause == Cause::NoQuorum && self.model.managers == 1 => "the manager".to_owned(),
            _ if self.row.cause == Cause::NoQuorum => "a manager".to_owned(),
            [(name, _)] => format!("{} node of {}", if is_single { "the" } else { "a" }, self.names.of(name)),
            _ if is_single => "their node".to_owned(),
            _ => "one of their nodes".to_owned(),
        }
    }

    /// The services, with their nodes if those differ.
    fn subjects(&self) -> String {
        let with_host = |(name, _): &(&str, &Case)| match Vec::from_iter(self.hosts(Some(name))).as_slice() {
            [host] if !self.model.is_assumed && !self.has_common_hosts() => format!("{name} ({host})"),
            _ => self.names.of(name).to_owned(),
        };
        list(&self.services.iter().map(with_host).collect::<Vec<_>>())
    }

    /// The worst harm of the row as a clause: `db starts without its data`.
    fn effect(&self) -> String {
        let harm = self.row.harm();
        let is_update = self.row.cases.iter().all(|case| self.events[case.event].kind == Kind::Update);
        let is_named =
            self.services.len() == 1 && (is_update || self.model.is_assumed && !self.hosts(None).is_empty());
        let names = if is_named { "it".to_owned() } else { self.subjects() };
        match harm {
            _ if self.row.cause == Cause::NoQuorum => {
                let down = self.services.iter().filter(|(_, case)| matches!(case.harm, Harm::Down(_)));
                let down: Vec<&str> = down.map(|(name, _)| *name).collect();
                let are = plural(down.len() as u64, "is", "are");
                let stays = self.names.any(down).map(|names| format!(", and {names} {are} down"));
                format!("the swarm has no quorum{} until it is back", stays.unwrap_or_default())
            }
            Harm::Down(until) => match self.sites_behind_proxy().filter(|_| self.services.len() == 1) {
                Some(sites) => format!("{sites} down {}", self.length(until)),
                None => format!("{names} {} {}", self.inflect("is down", "are down"), self.length(until)),
            },
            Harm::Errors(until) => format!("some requests to {names} fail {}", self.length(until)),
            Harm::DataLost if self.row.cause == Cause::InContainer => {
                format!("{names} {} data", self.inflect("loses its", "lose their"))
            }
            Harm::DataLost => {
                let unless =
                    if self.row.cause == Cause::HostPath { ", unless the path is shared" } else { "" };
                format!("{names} {} data{unless}", self.inflect("starts without its", "start without their"))
            }
            Harm::DataDamaged => {
                format!("two tasks of {names} write to the same files, which damages the data")
            }
            Harm::TwoWriters | Harm::NoQuorum => {
                format!("two tasks of {names} write to the same files at once")
            }
        }
    }

    /// `all 12 sites behind edge_proxy are`, if the first service of the row is a proxy.
    fn sites_behind_proxy(&self) -> Option<String> {
        let (name, case) = self.services.first()?;
        let routed = |site: &&Site| site.entry == *name && site.url.is_some();
        let all: SortedSet<String> = self.model.sites.iter().filter(routed).map(|site| site.name()).collect();
        let hit = case.sites.iter().map(|site| &self.model.sites[*site]).filter(routed);
        let hit = hit.map(|site| site.name()).collect::<SortedSet<_>>();
        let name = self.names.of(name);
        Some(match hit.len() {
            0 => return None,
            1 => format!("{} behind {name} is", hit.first()?),
            count if count == all.len() && count > 2 => format!("all {count} sites behind {name} are"),
            count => format!("{count} sites behind {name} are"),
        })
    }

    /// The length of the row's outage: `for about 18 s`, or `for up to 18 s` if its cases differ.
    fn length(&self, length: Length) -> String {
        let is_uniform = self.row.cases.iter().all(|case| case.harm == self.row.harm());
        let is_assumed = self.row.cases.iter().any(|case| case.is_assumed_to_last);
        self.how_long(length, if is_uniform { "about" } else { "up to" }, is_assumed)
    }

    /// `for about 18 s` or `until the node is back`. `is_assumed` says that no trial has shown the outage to last.
    fn how_long(&self, length: Length, qualifier: &str, is_assumed: bool) -> String {
        let event = self.event();
        match length {
            Length::Seconds(seconds) => format!("for {qualifier} {}", span(SimDuration::from_secs(seconds))),
            Length::AtLeast(seconds) => {
                format!("for more than {}, when the trial ended", span(SimDuration::from_secs(seconds)))
            }
            Length::UntilRepair if event.lacks_registry && self.row.cause != Cause::NoRoom => {
                "until the registry is back".to_owned()
            }
            Length::UntilRepair if event.zone.is_some() => "until the nodes are back".to_owned(),
            Length::UntilRepair => "until the node is back".to_owned(),
            Length::Forever if is_assumed => {
                "until an operator intervenes (assumed: the crash loop goes on)".to_owned()
            }
            Length::Forever => "until an operator intervenes".to_owned(),
        }
    }

    /// Why the harm happens, followed by remarks on its length and on what else it hits.
    pub(super) fn cause(&self) -> String {
        let mut text = self.cause_clause();
        let ends_by_itself = self.row.harm().seconds().is_some();
        if self.row.cause == Cause::NoImage && ends_by_itself {
            text.push_str(", so tasks are rejected until one gets a node that has it");
        }
        text.push_str(&self.assumption());
        text.push('.');
        if ends_by_itself {
            text.push_str(&self.remarks_on_length());
        }
        text + &self.remarks_on_consequences()
    }

    /// The cause of the row as a sentence without its full stop.
    fn cause_clause(&self) -> String {
        let pronoun = self.inflect("it", "them");
        let possessive = self.inflect("Its", "Their");
        let place = |noun: &str| match self.services.as_slice() {
            [(_, case)] => format!("Its {noun} {} is", self.names.of(&case.place)),
            _ => format!("Their {noun}s are"),
        };
        let event = self.event();
        let together = if event.zone.is_some() { "in that zone" } else { "on one node" };
        match self.row.cause {
            Cause::LocalVolume => {
                format!("{} local, and nothing keeps {pronoun} on that node", place("volume"))
            }
            Cause::HostPath => {
                format!("{} on the host, and nothing keeps {pronoun} on that node", place("folder"))
            }
            Cause::InContainer => {
                let is_problem = self.row.level(self.model) == Level::Problem;
                let remark = if is_problem { "" } else { ", which is fine only for a cache" };
                format!("No named volume holds the data, so each new task starts empty{remark}")
            }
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
            Cause::Tied => self.why_tied(),
            Cause::NoRoom => {
                format!("No other node has the memory, CPU, platform, port or replica slot for {pronoun}")
            }
            Cause::NoQuorum => format!(
                "{} the loss: no task is replaced, and no deployment works",
                match self.model.managers {
                    1 => "A single manager cannot survive".to_owned(),
                    count => format!("Too few of the {count} managers remain after"),
                }
            ),
            Cause::NoImage if self.model.is_assumed => "The new node has to pull the image".to_owned(),
            Cause::NoImage => {
                "The new node has to pull the image (assumed, as it has run no task of it)".to_owned()
            }
            Cause::HostPort => {
                format!(
                    "{possessive} port is in host mode: the task moves, and users keep asking the old node"
                )
            }
            Cause::NotRestarted => {
                format!("{possessive} restart_policy gives up, so the task is not replaced")
            }
            Cause::SingleReplica => {
                format!("{} one replica, which has to start elsewhere", self.inflect("It has", "Each has"))
            }
            Cause::Together => format!("All {} replicas are {together}", self.inflect("its", "their")),
            Cause::StaleRoute if self.members().all(|service| service.gets_requests_too_early(self.model)) => {
                "Requests go to a lost task for a while, and to a new one before it listens, as no health check asks the program".to_owned()
            }
            Cause::StaleRoute => "Requests go to a lost task until Swarm or the proxy notices".to_owned(),
            Cause::NoRollback => "The update stops old tasks, and nothing rolls it back".to_owned(),
            Cause::SlowRollback => "The old task is gone before the update is rolled back".to_owned(),
            Cause::Unknown => "`swarm-sim why` explains it in the scenario".to_owned(),
        }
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

    /// A sentence that says that the longest outage includes an election, and how long the others are. It begins with a space.
    fn remark_on_leader(&self) -> Option<String> {
        let loses_leader = |event: &Event| {
            event.kind == Kind::Loss && self.model.leader.iter().any(|leader| event.hosts.contains(leader))
        };
        // Two managers or fewer have no quorum without the leader.
        if !loses_leader(self.event()) || self.model.managers <= 2 {
            return None;
        }
        if !self.model.is_assumed {
            return Some(" That time includes the election of a new leader.".to_owned());
        }
        let elsewhere = self.row.cases.iter().filter(|case| !loses_leader(&self.events[case.event]));
        let longest = span(SimDuration::from_secs(elsewhere.filter_map(|case| case.harm.seconds()).max()?));
        if self.row.worst().harm.seconds().is_some_and(|worst| span(SimDuration::from_secs(worst)) == longest)
        {
            return None;
        }
        Some(format!(" That time is for a node that is also the leader; otherwise it is up to {longest}."))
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
            let callers: Vec<&String> = self.model.services[*name].callers.iter().collect();
            let depend = plural(callers.len() as u64, "depends", "depend");
            text.extend(
                (!callers.is_empty()).then(|| format!(" {} {depend} on it.", self.names.list(&callers))),
            );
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
        let moves = matches!(self.row.cause, Cause::LocalVolume | Cause::HostPath | Cause::HostPort);
        if self.services.iter().any(|(name, _)| self.model.input.uncertain.contains(*name)) {
            " (assumed, as the replicas are unknown)".to_owned()
        } else if self.row.rests_on_assumption && self.row.cause == Cause::Tied {
            " (assumed: no other node has the label)".to_owned()
        } else if self.row.rests_on_assumption {
            " (on the assumed nodes)".to_owned()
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

    /// One case as a sentence.
    pub(super) fn case(&self, case: &Case) -> String {
        let is_of_quorum = case.service.is_some() && self.row.cause == Cause::NoQuorum;
        let cause = if is_of_quorum { Cause::Unknown } else { self.row.cause };
        let row = Row {
            cause,
            cases: vec![case.clone()],
            fix: None,
            shortage: Shortage::default(),
            without_registry: None,
            ..*self.row
        };
        Wording { services: row.services(), row: &row, ..*self }.text()
    }
}

/// `zone=a`, if the event hits a zone.
pub(super) fn zone(event: &Event) -> Option<String> {
    event.zone.as_ref().map(|(label, value)| format!("{label}={value}"))
}

/// `w1, w2 or w3`, or `any of` with a shortened list.
fn any_of<S: AsRef<str>>(names: &[S]) -> String {
    if names.len() <= NAMES_MAX { list_with(names, "or") } else { format!("any of {}", list(names)) }
}
