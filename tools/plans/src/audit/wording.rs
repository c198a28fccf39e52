//! The sentences of a row.
mod cause;
mod remedy;

use from_stack::words::{NAMES_MAX, Names, list, list_with, span, spans};
use reports::plural;
use sim_core::kernel::{SimDuration, SortedSet};

use super::Trials;
use super::cause::LostNode;
use super::events::{Event, Kind};
use super::harm::{Case, Cause, Harm, Length};
use super::model::{Model, Service, Site};
use super::room::Shortage;
use super::rows::{Family, Row};
use super::seeds::Frequency;

/// Puts a row into words.
pub(super) struct Wording<'a> {
    trials: &'a Trials<'a>,
    model: &'a Model,
    events: &'a [Event],
    row: &'a Row,
    /// The services of the row, each with its worst case.
    services: Vec<(&'a str, &'a Case)>,
    names: Names<'a>,
}

impl<'a> Wording<'a> {
    pub(super) fn new(trials: &'a Trials<'a>, row: &'a Row, names: Names<'a>) -> Self {
        Wording { trials, model: trials.model, events: &trials.events, row, services: row.services(), names }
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
        let frequency = self
            .common_frequency()
            .map(|Frequency { harmful, seeds }| format!(" ({harmful} of {seeds} seeds)"));
        let is_single_draw = self.trials.is_single_draw(self.row.worst());
        let seeds = frequency.or(is_single_draw.then(|| " (only 1 seed was tried)".to_owned()));
        format!("If {}, {}{}.", self.condition(), self.effect(), seeds.unwrap_or_default())
    }

    /// How often a service has suffered in the most harmful of its repeated events. None if it has with every seed.
    fn frequency_of(&self, name: &str) -> Option<Frequency> {
        let cases = self.row.cases.iter().filter(|case| case.service.as_deref() == Some(name));
        let repeated = cases.map(|case| self.trials.frequency(case)).filter(|frequency| frequency.seeds > 1);
        let highest = repeated.max_by_key(|frequency| 100 * frequency.harmful / frequency.seeds)?;
        (highest.harmful < highest.seeds).then_some(highest)
    }

    /// The frequency that all services of the row have, unless they have suffered with every seed.
    fn common_frequency(&self) -> Option<Frequency> {
        let first = self.frequency_of(self.services.first()?.0)?;
        self.services.iter().all(|(name, _)| self.frequency_of(name) == Some(first)).then_some(first)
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
        if has(Kind::EngineRestart, false) && parts.is_empty() {
            parts.push("docker is restarted on the nodes with tasks".to_owned());
        }
        if has(Kind::TaskFailures, false) {
            let failures = events.iter().map(|event| event.failures).max().unwrap_or_default();
            parts.push(match events.iter().all(|event| event.are_drained) {
                true => "each task has to leave its node twice".to_owned(),
                false => format!("each task fails {failures} times in separate incidents"),
            });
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
            _ if matches!(self.row.cause, Cause::Dependency | Cause::StaleUpstream) => {
                let provider = self.row.worst().evidence.provider.and_then(|id| self.model.name_of(id));
                let released = provider.filter(|name| self.event().services.contains(name));
                format!("a release of {}", released.map_or("another service", |name| self.names.of(name)))
            }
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
            Family::Data
            | Family::Node
            | Family::ColdStart
            | Family::EngineRestart
            | Family::TaskFailures
            | Family::Release => "",
        };
        format!("{}{meanwhile}", parts.join(", or "))
    }

    /// True if the row has the times of a lost leader on an assumed cluster, and no others.
    fn is_only_on_leader(&self) -> bool {
        self.model.is_assumed
            && self.row.worst().lost_node != LostNode::Leader
            && self.row.harm().seconds().is_some()
            && self.row.cases.iter().all(|case| self.events[case.event].loses_leader(self.model))
    }

    /// The node that fails, as the subject of a clause: `w1 or w2`, `a manager`, `the node of db`.
    fn node(&self) -> String {
        match &self.row.worst().lost_node {
            LostNode::Own => self.own_node(),
            LostNode::Of(name) => self.node_of(name),
            LostNode::Leader => "the leader".to_owned(),
            LostNode::Other => "a node without tasks".to_owned(),
        }
    }

    /// `the node of db`, or `a node of web` if it has tasks on several.
    fn node_of(&self, name: &str) -> String {
        format!("{} node of {}", if self.has_one_node(name) { "the" } else { "a" }, self.names.of(name))
    }

    fn has_one_node(&self, name: &str) -> bool {
        let hosts = &self.model.services[name].hosts;
        hosts.first() == hosts.last()
    }

    /// The node that fails, if it is a real one, a manager, or has tasks of the row's services.
    fn own_node(&self) -> String {
        let hosts: Vec<&str> = self.hosts(None).into_iter().collect();
        let is_single = self.services.iter().all(|(name, _)| self.has_one_node(name));
        match self.services.as_slice() {
            _ if !self.model.is_assumed && self.has_common_hosts() => any_of(&hosts),
            _ if self.row.cause == Cause::NoQuorum && self.model.managers == 1 => "the manager".to_owned(),
            _ if self.row.cause == Cause::NoQuorum => "a manager".to_owned(),
            [(name, _)] => self.node_of(name),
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
        let is_named = self.row.worst().lost_node == LostNode::Own
            && self.services.len() == 1
            && (is_update || self.model.is_assumed && !self.hosts(None).is_empty());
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
            Harm::CrashLoop => format!("{names} {} in a crash loop", self.inflect("ends up", "end up")),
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

    /// The length of the row's outage: `for about 18 s`, or `for 6 to 18 s` if its cases or seeds differ.
    fn length(&self, length: Length) -> String {
        let alike = self.row.cases.iter().filter(|case| case.harm.class() == self.row.harm().class());
        let seconds: Vec<u64> = alike.flat_map(|case| self.trials.seconds_with_each_seed(case)).collect();
        match range(&seconds) {
            Some(range) => format!("for {range}"),
            None => self.how_long(length, self.row.cases.iter().any(|case| case.is_assumed_to_last)),
        }
    }

    /// `for about 18 s` or `until the node is back`. `is_assumed` says that no trial has shown the outage to last.
    fn how_long(&self, length: Length, is_assumed: bool) -> String {
        let event = self.event();
        match length {
            Length::Seconds(seconds) => format!("for about {}", span(SimDuration::from_secs(seconds))),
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

    /// One case as a sentence.
    pub(super) fn case(&self, case: &Case) -> String {
        let is_of_quorum = case.service.is_some() && self.row.cause == Cause::NoQuorum;
        let cause = if is_of_quorum { Cause::Other } else { self.row.cause };
        let row = Row {
            cause,
            cases: vec![case.clone()],
            repair: Vec::new(),
            fix: None,
            withdrawn: None,
            prerequisites: Vec::new(),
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

/// `6 to 18 s`, or `about 18 s` if all these seconds round to that. None if there are none.
pub(super) fn range(seconds: &[u64]) -> Option<String> {
    let [least, most] = [*seconds.iter().min()?, *seconds.iter().max()?].map(SimDuration::from_secs);
    Some(if span(least) == span(most) { format!("about {}", span(most)) } else { spans(least, most) })
}
