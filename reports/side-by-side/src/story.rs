//! Both stories on one clock. Between two inputs, whatever happens in the same way to several things or again and again is one
//! line.

use reports::{Tone, on_one_line, phrases};
use sim_core::kernel::{SimDuration, SimTime, SortIndirect, SortedMap, SortedSet};

use crate::Comparison;
use crate::sides::Side;
use crate::words::{Line, Sentence, System, Weight, rounded, time};

/// Events within this span happen at once.
const AT_ONCE: SimDuration = SimDuration::from_secs(2);
/// Commands within this span belong together.
const BATCH_GAP_MAX: SimDuration = SimDuration::from_millis(500);

/// With at most this many services, sentences about replicas of different services are not joined.
const SEPARATE_SERVICES_MAX: usize = 3;

impl Comparison {
    /// All lines in order.
    pub(crate) fn story(&self) -> Vec<Line> {
        self.story_of(|_| true)
    }

    /// The inputs, and the reactions of both systems except for the services that are not included.
    fn story_of(&self, is_included: impl Fn(&str) -> bool) -> Vec<Line> {
        let inputs = &self.translation.inputs;
        let mut input_times: Vec<SimTime> = inputs.iter().map(|input| input.at).collect();
        // A list of commands is one input.
        input_times.dedup_by(|next, first| next.since(*first) < BATCH_GAP_MAX);
        let mut lines = inputs.clone();
        lines.extend(lines_of(&self.swarm, System::Swarm, &input_times, &is_included));
        // What the model makes of a service without figures would not happen.
        let is_modelled =
            |service: &str| is_included(service) && !self.translation.gaps.has_reason_for(service);
        lines.extend(lines_of(&self.kubernetes, System::Kubernetes, &input_times, &is_modelled));
        lines.sort_indirect_by_key(|line| line.at);
        lines
    }

    /// The main lines about some services, or about all if none is given. The first deployment is left out if nothing went
    /// wrong in it, and commands that follow each other at once are one line.
    pub(crate) fn brief_story(&self, services: &SortedSet<&str>, min_weight: Weight) -> Vec<Line> {
        let gaps = &self.translation.gaps;
        let mut lines = self
            .story_of(|name| !gaps.has_reason_for(name) && (services.is_empty() || services.contains(name)));
        if lines.iter().any(|line| !line.is_input() && line.weight >= min_weight) {
            lines.retain(|line| line.weight >= min_weight);
        }
        drop_setup_commands(&mut lines);
        move_commands_together(&mut lines);
        let is_batch = |previous: &Line, next: &Line| {
            is_command(previous) && is_command(next) && next.at.since(previous.at) < BATCH_GAP_MAX
        };
        lines.chunk_by(is_batch).map(|batch| summarize_batch(batch, services)).collect()
    }
}

fn is_command(line: &Line) -> bool {
    line.tone == Tone::Command
}

/// Drops the commands that came well before the input which led to the first reaction.
fn drop_setup_commands(lines: &mut Vec<Line>) {
    let cause = lines.iter().take_while(|line| line.is_input()).last().map_or(SimTime::ZERO, |line| line.at);
    lines.retain(|line| !is_command(line) || cause.since(line.at.min(cause)) <= AT_ONCE);
}

/// Moves each command directly behind the previous one of its batch, so that the reactions follow the whole batch.
fn move_commands_together(lines: &mut [Line]) {
    for index in 1..lines.len() {
        if !is_command(&lines[index]) {
            continue;
        }
        let sent = lines[index].at;
        let mut recent = lines[..index].iter().rev().take_while(|line| sent.since(line.at) < BATCH_GAP_MAX);
        if let Some(distance) = recent.position(is_command) {
            lines[index - distance..=index].rotate_right(1);
        }
    }
}

/// One line for a batch of commands. It quotes the first that names one of `services`, or else the very first.
fn summarize_batch(batch: &[Line], services: &SortedSet<&str>) -> Line {
    let names_service = |line: &&Line| line.text.split(' ').any(|word| services.contains(word));
    let mut line = Line { at: batch[0].at, ..batch.iter().find(names_service).unwrap_or(&batch[0]).clone() };
    if batch.len() > 1 {
        line.text = format!("{} (and {} more)", line.text, batch.len() - 1);
    }
    line
}

/// The lines of one system. Events between the same two inputs that differ only in their subject share a line.
fn lines_of(
    side: &Side,
    system: System,
    input_times: &[SimTime],
    is_included: &dyn Fn(&str) -> bool,
) -> Vec<Line> {
    let mut groups = Vec::<Vec<&(SimTime, Sentence)>>::new();
    let mut group_indices = SortedMap::new();
    for event @ (at, sentence) in &side.events {
        let service = side.service_of(&sentence.subject);
        let target = side.sources.get(&sentence.subject).map(|source| source.service.as_str());
        if service.or(target).is_some_and(|service| !is_included(service)) {
            continue;
        }
        // With few services, the replicas of each have lines of their own.
        let owner =
            service.filter(|name| side.services.len() <= SEPARATE_SERVICES_MAX && *name != sentence.subject);
        let key = (input_times.partition_point(|begins| begins <= at), owner, sentence.verb, &sentence.rest);
        let index = *group_indices.entry(key).or_insert(groups.len());
        groups.resize_with(groups.len().max(index + 1), Vec::new);
        groups[index].push(event);
    }
    let line = |group: &Vec<&(SimTime, Sentence)>| {
        let weight = group.iter().map(|(_, sentence)| sentence.weight).max().unwrap_or(Weight::Main);
        Line {
            at: group[0].0,
            system: Some(system),
            tone: Tone::Plain,
            text: on_one_line(&join(group)),
            weight,
        }
    };
    groups.iter().map(line).collect()
}

/// One sentence for a group of events with the same predicate. It says when the last happened, unless all did at once.
fn join(group: &[&(SimTime, Sentence)]) -> String {
    let (first, sentence) = group[0];
    let (last, _) = group[group.len() - 1];
    let subjects: SortedSet<&String> = group.iter().map(|(_, sentence)| &sentence.subject).collect();
    let text = match subjects.len() {
        1 if group.iter().all(|(_, other)| other == sentence) => sentence.to_string(),
        1 => Sentence { alone: None, ..sentence.clone() }.to_string(),
        _ => format!(
            "{} {}{}",
            phrases::list(subjects.iter().map(|name| (*name).clone())),
            sentence.verb.1,
            sentence.rest
        ),
    };
    if last.since(*first) <= AT_ONCE {
        text
    } else if group.len() > subjects.len() {
        format!("{text} ({} times until {})", group.len(), time(rounded(*last)))
    } else {
        format!("{text} (the last at {})", time(rounded(*last)))
    }
}
