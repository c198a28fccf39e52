//! Whole runs: the steps of a recording are replayed with many seeds, and the outcomes are compared.
use std::collections::BTreeSet;
use std::ops::Range;

use kubernetes::setup::Kind;
use sim_core::kernel::{SimDuration, SimTime, Stream};

use super::figures::{Figure, Figures};
use super::history::{Event, History};
use super::recording::{Do, LAST_WRITES, Recording};
use super::{replay, times};

/// The number of seeds that must all reproduce a result which does not depend on chance.
const CERTAIN_SEEDS: usize = 10;
/// The Job controller looks this long after a pod has ended.
const JOB_REACTION: u64 = 1_000;

/// A recorded value.
struct Claim {
    figure: Figure,
    value: String,
    /// True if it was written after the step before.
    is_fresh: bool,
    moment: Moment,
}

/// A time at which outcomes are compared: before a step, or at the end.
#[derive(Clone, Copy)]
struct Moment {
    time: u64,
    /// The time of the step before.
    since: u64,
    /// The model has this long to get there.
    by: u64,
    /// True if something was under way in the recording, which the faster model may have left behind.
    is_busy: bool,
}

struct Replay {
    history: History,
    figures: Figures,
}

impl Claim {
    fn is_reached(&self, replay: &Replay) -> bool {
        let Moment { time, by, .. } = self.moment;
        replay
            .figures
            .values(&self.figure, time.saturating_sub(LAST_WRITES), by)
            .any(|value| value == self.value)
    }

    /// True if the model has had the value on its way, so that the recording may only lack what followed.
    fn is_passed(&self, replay: &Replay) -> bool {
        let Moment { since, by, is_busy, .. } = self.moment;
        let mut values: Vec<&str> =
            replay.figures.values(&self.figure, since.saturating_sub(1), by).collect();
        values.truncate(values.len() - usize::from(self.is_fresh));
        is_busy && values.contains(&self.value.as_str())
    }

    fn difference(&self, recording: &Recording, replay: &Replay, seeds: &str) -> String {
        let (name, model) = (self.figure.name(recording), replay.figures.value(&self.figure, self.moment.by));
        format!("at {} ms, {name}: recorded {}; {seeds} {model}", self.moment.time, self.value)
    }
}

/// The differences between a recording and its replays.
pub(super) fn compare(recording: &Recording, seeds: Range<u64>) -> Vec<String> {
    let first: Vec<(u64, Replay)> =
        seeds.clone().take(CERTAIN_SEEDS).map(|seed| (seed, replay(recording, seed, false))).collect();
    let Some((first_seed, sample)) = first.first() else { return vec!["no seed was given".to_owned()] };
    let mut differences = times::check_recording(recording);
    let histories: Vec<&History> = first.iter().map(|(_, replay)| &replay.history).collect();
    differences.extend(times::check_model(recording, &histories));
    let has_braked = histories.iter().any(|history| history.has_braked);
    let mut open = Vec::new();
    for claim in claims(recording, &first) {
        let Some((seed, other)) = first.iter().find(|(_, replay)| !claim.is_reached(replay)) else {
            continue;
        };
        let is_left_behind =
            claim.moment.is_busy && !first.iter().any(|(_, replay)| claim.is_reached(replay));
        if is_certain(recording, &claim, has_braked) && !is_left_behind {
            differences.push(claim.difference(recording, other, &format!("seed {seed} gives")));
        } else {
            open.push(claim);
        }
    }
    for (seed, is_slow) in seeds.clone().flat_map(|seed| [(seed, false), (seed, true)]) {
        if open.is_empty() {
            break;
        }
        let replay = replay(recording, seed, is_slow);
        open.retain(|claim| !claim.is_reached(&replay) && !claim.is_passed(&replay));
    }
    let never = format!("none of {} seeds gives that, and seed {first_seed} gives", seeds.end - seeds.start);
    differences.extend(open.iter().map(|claim| claim.difference(recording, sample, &never)));
    differences
}

/// A run with the model's own reactions, or with some up to the slowest recorded one.
fn replay(recording: &Recording, seed: u64, is_slow: bool) -> Replay {
    let mut rng = Stream::named(seed, "conformance/kubernetes");
    let offset = rng.below(1_000);
    let mut setup = replay::setup(recording, offset).expect("a recording is checked when it is read");
    if is_slow {
        let slowest = SimDuration::from_millis(recording.lag).max(setup.slowest_reaction);
        // Half of these runs are as slow as the recording allows.
        setup.slowest_reaction =
            if rng.below(2) == 0 { slowest } else { rng.span(setup.slowest_reaction, slowest) };
    }
    let outcome = kubernetes::run(&setup, seed, SimTime::from_millis(end(recording) + offset));
    let history = History::of_model(&outcome, offset);
    Replay { figures: Figures::of(recording, &history), history }
}

/// The model runs a little longer than the recording: its waits are cut to other seconds, and its leader can be later.
fn end(recording: &Recording) -> u64 {
    let has_election = recording.has_step(|what| matches!(what, Do::KillLeader { .. }));
    recording.until
        + LAST_WRITES
        + u64::from(has_election) * (times::ELECTION.end() - times::ELECTION.start())
}

/// All figures at the end, and before each step that found the cluster at rest. The state that other steps meet is chance,
/// except for the spread of the first pods.
fn claims(recording: &Recording, replays: &[(u64, Replay)]) -> Vec<Claim> {
    let recorded = Figures::of(recording, &recording.history);
    let has_texts =
        !recording.history.events.iter().any(|(_, event)| matches!(event, Event::Unschedulable(_, None)));
    let figures = recorded.all().chain(replays.iter().flat_map(|(_, replay)| replay.figures.all()));
    let figures: BTreeSet<&Figure> =
        figures.filter(|figure| has_texts || !matches!(figure, Figure::Reasons(_))).collect();
    let mut claims = Vec::new();
    for (taken, last) in recording.steps.iter().enumerate() {
        let (time, by) = match recording.steps.get(taken + 1) {
            Some(next) if next.at > last.at => (next.at - 1, next.at - 1),
            Some(_) => continue,
            None => (recording.until, end(recording)),
        };
        let moment = Moment { time, since: last.at, by, is_busy: is_busy(recording, last.at, time) };
        let is_placed = only_creates(recording, time) && is_placed(&recording.history, time);
        for figure in &figures {
            let is_placement = matches!(figure, Figure::Spread(..) | Figure::Pending(_) | Figure::Reasons(_));
            if by > time || !moment.is_busy || (is_placed && is_placement) {
                claims.push(Claim {
                    figure: (*figure).clone(),
                    value: recorded.value(figure, time).to_owned(),
                    is_fresh: recorded.has_changed(figure, last.at, time),
                    moment,
                });
            }
        }
    }
    claims
}

fn only_creates(recording: &Recording, time: u64) -> bool {
    let mut taken = recording.steps.iter().take_while(|step| step.at <= time);
    taken.all(|step| matches!(step.what, Do::Create(_) | Do::Budget { .. } | Do::Cordon { .. }))
}

/// True if the scheduler has tried all pods by this time.
fn is_placed(history: &History, time: u64) -> bool {
    let mut untried = BTreeSet::new();
    for (_, event) in history.between(0, time) {
        if let Event::Created(pod) = event {
            untried.insert(pod);
        } else if let Event::Bound(pod, _) | Event::Unschedulable(pod, _) = event {
            untried.remove(pod);
        }
    }
    untried.is_empty()
}

/// True if something was due in the last 2 s before a time, or was yet to come: the next state of a pod, or a leader.
fn is_busy(recording: &Recording, step: u64, time: u64) -> bool {
    let history = &recording.history;
    let wait = |event: &Event| {
        let image = |pod| recording.images[&history.set_of(pod).image];
        if let Event::Bound(pod, _) = *event {
            u64::from(image(pod).start) + u64::from(image(pod).ready_after.unwrap_or(0))
        } else if let Event::Running(pod) | Event::Ready(pod, true) = *event {
            let min_ready = recording.workloads[history.set_of(pod).workload].min_ready.as_millis();
            min_ready.max(image(pod).exit.map_or(0, |exit| exit.after.into()))
        } else if let Event::Deleting(pod, _) = *event {
            image(pod).stop.into()
        } else if let Event::Finished(_) = event {
            JOB_REACTION
        } else {
            0
        }
    };
    let kills =
        recording.steps.iter().filter(|step| step.at <= time && matches!(step.what, Do::KillLeader { .. }));
    let elected = kills.map(|step| step.at + times::ELECTION.end());
    let due = history
        .between(0, time)
        .iter()
        .map(|(at, event)| at + wait(event))
        .chain(elected)
        .fold(step, u64::max);
    due + LAST_WRITES >= time
}

/// True if a figure cannot depend on ties, on the order of leases, or on the speed of the machine.
fn is_certain(recording: &Recording, claim: &Claim, has_braked: bool) -> bool {
    let crashes = recording.history.sets.iter().any(|set| {
        recording.images[&set.image].exit.is_some()
            && !matches!(recording.workloads[set.workload].kind, Kind::Job(_))
    });
    // Which pods a node has is chance, and so is what they leave for those of another workload.
    let mut later =
        recording.steps.iter().map(|step| &step.what).skip_while(|what| !matches!(what, Do::Create(_)));
    let takes_nodes =
        later.any(|what| what.loses().is_some() || matches!(what, Do::Drain { .. } | Do::Cordon { .. }));
    let is_alone = recording.workloads.len() == 1;
    let is_determined = is_alone && !crashes && !takes_nodes;
    match claim.figure {
        Figure::Revisions(_) | Figure::JobPods(_) | Figure::JobEnd(_) => true,
        Figure::Sizes(_) => {
            !crashes && (is_determined || !recording.has_step(|what| matches!(what, Do::Update { .. })))
        }
        Figure::Spread(id, _) => {
            let nodes = recording.nodes.iter().filter(|node| !node.joins_later);
            let is_job = matches!(recording.workloads[id].kind, Kind::Job(_));
            is_alone
                && !is_job
                && only_creates(recording, claim.moment.time)
                && nodes.clone().all(|node| node.is_like(&recording.nodes[0]))
        }
        Figure::Pending(_)
        | Figure::Reasons(_)
        | Figure::Available(_)
        | Figure::Progressing(_)
        | Figure::Endpoints(_)
        | Figure::Desired(_) => is_determined,
        Figure::EvictedNodes => !has_braked && times::decides_evictions(recording, claim.moment.time),
        Figure::LostNodes | Figure::TaintedNodes | Figure::DrainedNodes => false,
    }
}
