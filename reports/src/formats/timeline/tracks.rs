//! The rows of the drawing of a run: the states of hosts, of the leader, of services and of requests over time.
use std::cmp::Reverse;
use std::ops::Range;

use sim_core::Recording;
use sim_core::kernel::{SimDuration, SimTime, SortIndirect, SortedMap};
use sim_core::model::obstacle::ObstacleKind;
use sim_core::model::{AppliedFault, Availability, Fact, Fault, ObjectId};

use crate::analysis::answer::RunAnswer;
use crate::analysis::roles::Role;
use crate::analysis::services::ServiceRow;
use crate::say;
use crate::wording::fault_groups::Links;
use crate::wording::locale::Locale;
use crate::wording::text::on_one_line;

const HOSTS_MAX: usize = 4;
const SERVICES_MAX: usize = 3;
const REQUESTS_MAX: usize = 2;
/// With more faults, the rows of hosts would be solid.
const FAULTS_MAX: usize = 500;

/// One row.
pub(super) struct Track {
    pub(super) name: String,
    /// Each state holds until the next one, in order of time. Where there is none, the row is blank.
    states: Vec<(SimTime, Option<State>)>,
    pub(super) is_service: bool,
    /// False if its troubles do not widen the drawing, as a host that stays down after the harm is over.
    pub(super) sets_period: bool,
}

#[derive(Clone, PartialEq, Eq)]
pub(super) struct State {
    pub(super) health: Health,
    pub(super) label: String,
    /// Of two states with equal health, the one with the lower rank is worse.
    rank: u64,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Health {
    Well,
    Impaired,
    Out,
}

impl State {
    fn new(health: Health, label: &str) -> Self {
        State { health, label: on_one_line(label), rank: 0 }
    }
}

impl Track {
    fn new(name: String, states: Vec<(SimTime, Option<State>)>) -> Self {
        Track { name, states, is_service: false, sets_period: true }
    }

    /// The worst state in a period.
    pub(super) fn worst(&self, period: Range<SimTime>) -> Option<&State> {
        let first = self.states.partition_point(|(time, _)| *time <= period.start).saturating_sub(1);
        let within = self.states[first..].iter().take_while(|(time, _)| *time < period.end);
        within.filter_map(|(_, state)| state.as_ref()).max_by_key(|state| (state.health, Reverse(state.rank)))
    }

    /// The periods in which it was not well.
    pub(super) fn troubles(&self, ended: SimTime) -> impl Iterator<Item = Range<SimTime>> {
        let ends = self.states.iter().skip(1).map(|(time, _)| *time).chain([ended]);
        let is_trouble =
            |state: &Option<State>| state.as_ref().is_some_and(|state| state.health != Health::Well);
        self.states
            .iter()
            .zip(ends)
            .filter(move |((_, state), _)| is_trouble(state))
            .map(|((start, _), end)| *start..end)
    }
}

/// The rows of a run, from cause to effect.
pub(super) fn all(answer: &RunAnswer<'_>, also: &[String], locale: Locale) -> Vec<Track> {
    let recording = answer.run.recording;
    let mut tracks = hosts(answer, locale);
    tracks.extend(leader(recording, locale));

    let is_affected = |row: &&ServiceRow| {
        let name = &row.impact.name;
        let has_finding = answer.findings.iter().any(|finding| finding.services.contains(name));
        let has_recovered =
            answer.findings.is_empty() && answer.recoveries.iter().any(|recovery| recovery.service == *name);
        has_finding || has_recovered || also.contains(name)
    };
    let affected = answer.services.iter().filter(is_affected).filter(|row| row.role == Role::Serves);
    let is_telling =
        |track: &Track| track.troubles(recording.ended).next().is_some() || also.contains(&track.name);
    tracks.extend(
        affected.filter_map(|row| replicas(row, recording.ended)).filter(is_telling).take(SERVICES_MAX),
    );

    let has_requests = |row: &&ServiceRow| {
        row.impact.requests().harmed() > 0 || row.has_users() && also.contains(&row.impact.name)
    };
    tracks.extend(
        answer
            .services
            .iter()
            .filter(has_requests)
            .take(REQUESTS_MAX)
            .map(|row| requests(row, recording, locale)),
    );
    tracks
}

/// The hosts that faults or drains have hit. Those with the same story share a row.
fn hosts(answer: &RunAnswer<'_>, locale: Locale) -> Vec<Track> {
    let mut troubles = drains(answer.run.recording);
    if answer.run.recording.census.faults().all().len() <= FAULTS_MAX {
        troubles.extend(faults(answer, locale));
    }
    troubles.sort_indirect_by_key(|(_, period, _)| period.start);

    let mut by_host = SortedMap::<&str, Vec<(&Range<SimTime>, &State)>>::new();
    for (host, period, state) in &troubles {
        by_host.entry(host).or_default().push((period, state));
    }
    let mut rows: Vec<(Vec<String>, Vec<_>)> = Vec::new();
    for (host, troubles) in by_host {
        let states = overlay(&troubles);
        match rows.iter_mut().find(|(_, known)| *known == states) {
            Some((names, _)) => names.push(host.to_owned()),
            None => rows.push((vec![host.to_owned()], states)),
        }
    }
    rows.sort_indirect_by_key(|(_, states)| states.get(1).map(|(time, _)| *time));

    let track = |(names, states): (Vec<String>, _)| {
        let name = match &names[..] {
            [first, others @ ..] if others.len() > 1 => format!("{first} +{}", others.len()),
            few => few.join(", "),
        };
        Track { sets_period: false, ..Track::new(name, states) }
    };
    rows.into_iter().take(HOSTS_MAX).map(track).collect()
}

/// The states of a host that is well apart from some troubles, which may overlap.
fn overlay(troubles: &[(&Range<SimTime>, &State)]) -> Vec<(SimTime, Option<State>)> {
    let mut times: Vec<SimTime> =
        troubles.iter().flat_map(|(period, _)| [period.start, period.end]).collect();
    times.push(SimTime::ZERO);
    times.sort_indirect();
    times.dedup();

    let mut states = Vec::new();
    for time in times {
        let holding = troubles.iter().filter(|(period, _)| period.contains(&time)).map(|(_, state)| *state);
        let state = holding.max_by_key(|state| state.health).cloned().unwrap_or(State::new(Health::Well, ""));
        states.push((time, Some(state)));
    }
    states.dedup_by(|next, earlier| next.1 == earlier.1);
    states
}

/// The name of a host or a zone, when it was in trouble, and in which.
type Trouble = (String, Range<SimTime>, State);

fn drains(recording: &Recording) -> Vec<Trouble> {
    let mut troubles: Vec<Trouble> = Vec::new();
    for record in recording.facts.iter().filter(|record| record.time > SimTime::ZERO) {
        let Fact::NodeAvailability { node, to, .. } = record.fact else { continue };
        let name = recording.census.node_name(node);
        if let Some((_, period, _)) = troubles.iter_mut().rfind(|(host, ..)| *host == name) {
            period.end = period.end.min(record.time);
        }
        let state = match to {
            Availability::Active => continue,
            Availability::Pause => State::new(Health::Impaired, "pause"),
            Availability::Drain => State::new(Health::Impaired, "drain"),
        };
        troubles.push((name, record.time..SimTime::FAR_FUTURE, state));
    }
    troubles
}

fn faults(answer: &RunAnswer<'_>, locale: Locale) -> Vec<Trouble> {
    let recording = answer.run.recording;
    let (all, names) = (recording.census.faults().all(), recording.census.names());
    let mut troubles = Vec::new();

    for group in answer.losses.faults.groups() {
        let members = group.members(recording);
        let Some(state) = state_of(&members[0].kind) else { continue };
        let end_of = |fault: &AppliedFault, is_meant: &dyn Fn(&Fault) -> bool| {
            let mut later = all.iter().filter(|later| later.time > fault.time && is_meant(&later.kind));
            let end = later.find(|later| later.ends == Some(fault.id) || later.kind.ends(&fault.kind));
            end.map_or(SimTime::FAR_FUTURE, |end| end.time)
        };

        // Of the two sides of a link, the one that was cut off counts as hit.
        if let Some(links) = Links::of(members.iter().flat_map(|member| member.kind.links()), names, locale) {
            let period = group.time..end_of(members[0], &|later| !later.links().is_empty());
            troubles.extend(links.near.iter().map(|name| (name.clone(), period.clone(), state.clone())));
        }
        for member in &members {
            for host in member.kind.hosts() {
                let period = group.time..end_of(member, &|later| later.hosts().contains(host));
                troubles.push((names.host(*host).to_owned(), period, state.clone()));
            }
        }
    }
    troubles
}

/// The labels are the keys of the faults in scenario files. None for a repair, and for a fault that no host is left in.
#[expect(clippy::wildcard_enum_match_arm, reason = "other faults leave no state on a host")]
fn state_of(fault: &Fault) -> Option<State> {
    let (health, label) = match fault {
        _ if fault.is_repair() => return None,
        Fault::Crash { .. } => (Health::Out, "crash"),
        Fault::LoseDisk { .. } => (Health::Out, "lose_disk"),
        Fault::Kill { .. } => (Health::Out, "kill"),
        Fault::Stop { .. } => (Health::Out, "stop"),
        Fault::Shutdown { reboots, .. } => (Health::Out, if *reboots { "reboot" } else { "shutdown" }),
        Fault::Freeze { .. } => (Health::Out, "freeze"),
        Fault::Cut { .. } => (Health::Out, "cut"),
        Fault::Slow { .. } => (Health::Impaired, "slow"),
        Fault::Loss { .. } | Fault::GossipLoss { .. } => (Health::Impaired, "loss"),
        Fault::Block { .. } | Fault::BlockPackets(_) => (Health::Impaired, "block"),
        Fault::SlowDisk { .. } => (Health::Impaired, "slow_disk"),
        Fault::DiskFull { .. } => (Health::Impaired, "disk_full"),
        _ => return None,
    };
    Some(State::new(health, label))
}

/// None unless the swarm has lacked a leader for a second or more.
fn leader(recording: &Recording, locale: Locale) -> Option<Track> {
    let gaps = recording.obstacles().managers();
    let is_notable = |gap: &Range<SimTime>| {
        gap.start > SimTime::ZERO && gap.end.since(gap.start) >= SimDuration::from_secs(1)
    };
    if !gaps.iter().any(|gap| is_notable(&gap.period)) {
        return None;
    }

    // A swarm that is ready from the start has no fact about its first leader.
    let mut leaders = SortedMap::new();
    leaders.insert(SimTime::ZERO, State::new(Health::Well, ""));
    for record in &recording.facts {
        if let Fact::Leadership { host, active: true } = record.fact {
            leaders.insert(record.time, State::new(Health::Well, recording.census.names().host(host)));
        }
    }

    let mut states = leaders.clone();
    for gap in gaps.iter().filter(|gap| gap.period.start > SimTime::ZERO) {
        let state = match gap.obstacle.kind() == ObstacleKind::NoQuorum {
            true => State::new(Health::Out, &say!(locale, "timeline-no-quorum")),
            false => State::new(Health::Impaired, &say!(locale, "timeline-no-leader")),
        };
        states.insert(gap.period.start, state);

        // The old leader may go on, without a new fact. A gap that follows at once replaces this state.
        let latest = leaders.iter().take_while(|(time, _)| **time <= gap.period.end).last();
        states.extend(
            latest
                .filter(|_| gap.period.end < recording.ended)
                .map(|(_, state)| (gap.period.end, state.clone())),
        );
    }
    Some(Track::new(
        say!(locale, "timeline-leader"),
        states.into_iter().map(|(time, state)| (time, Some(state))).collect(),
    ))
}

/// The replicas that serve. Waiting for a first start is no trouble, unless replicas still wait at the end.
fn replicas(row: &ServiceRow, ended: SimTime) -> Option<Track> {
    let mut states = Vec::new();
    for (period, counts) in row.history.as_ref()?.spans(SimTime::ZERO..ended) {
        let is_short = counts.lost > 0 || period.end == ended && counts.serving < counts.desired;
        let health = match (is_short, counts.serving) {
            (false, _) => Health::Well,
            (true, 0) => Health::Out,
            (true, _) => Health::Impaired,
        };
        let state = State { rank: counts.serving, ..State::new(health, &counts.serving.to_string()) };
        states.push((period.start, (is_short || counts.serving > 0).then_some(state)));
    }
    Some(Track { is_service: true, ..Track::new(row.impact.name.clone(), states) })
}

/// The requests of the users of a service, by the second in which they were sent.
fn requests(row: &ServiceRow, recording: &Recording, locale: Locale) -> Track {
    let mut seconds = SortedMap::<SimTime, (u64, u64, u64)>::new();
    for (source, _) in &row.impact.sources {
        for (time, counts) in
            recording.tallies[source.index()].seconds().filter(|(_, counts)| counts.sent > 0)
        {
            let (sent, failed, late) = seconds.entry(time).or_default();
            (*sent, *failed, *late) = (*sent + counts.sent, *failed + counts.failed(), *late + counts.late());
        }
    }

    let mut states: Vec<(SimTime, Option<State>)> = Vec::new();
    for (time, (sent, failed, late)) in seconds {
        let health = match (failed, late) {
            (0, 0) => Health::Well,
            _ if failed * 4 >= sent * 3 => Health::Out,
            _ => Health::Impaired,
        };
        states.pop_if(|(end, _)| *end == time);
        states.extend([(time, Some(State::new(health, ""))), (time + SimDuration::from_secs(1), None)]);
    }
    Track::new(say!(locale, "timeline-requests", service = row.impact.name), states)
}
