//! Both stories on one clock. Between two inputs, whatever happens in the same way to several things or again and again is one
//! line.
use std::collections::{BTreeMap, BTreeSet};

use reports::{Tone, on_one_line, phrases};
use sim_core::kernel::{SimDuration, SimTime};

use crate::Comparison;
use crate::sides::Side;
use crate::words::{Line, Sentence, System, Weight, rounded, time};

/// Events within this span happen at once.
const AT_ONCE: SimDuration = SimDuration::from_secs(2);
/// Commands within this span belong together.
const LIST_MAX: SimDuration = SimDuration::from_millis(500);

const APART_MAX: usize = 3;

impl Comparison {
    /// All lines in order.
    pub(crate) fn story(&self) -> Vec<Line> {
        self.story_of(|_| true)
    }

    fn story_of(&self, is_told: impl Fn(&str) -> bool) -> Vec<Line> {
        let inputs = &self.translation.inputs;
        let mut breaks: Vec<SimTime> = inputs.iter().map(|input| input.at).collect();
        // A list of commands is one input.
        breaks.dedup_by(|next, first| next.since(*first) < LIST_MAX);
        let mut lines = inputs.clone();
        lines.extend(lines_of(&self.swarm, System::Swarm, &breaks, &is_told));
        // What the model makes of a service without figures would not happen.
        let is_true = |service: &str| is_told(service) && !self.translation.gaps.names(service);
        lines.extend(lines_of(&self.kubernetes, System::Kubernetes, &breaks, &is_true));
        lines.sort_by_key(|line| line.at);
        lines
    }

    /// The main lines about some services, or about all if none is given. The first deployment is left out if nothing went
    /// wrong in it, and commands that follow each other at once are one line.
    pub(crate) fn brief_story(&self, services: &BTreeSet<&str>, least: Weight) -> Vec<Line> {
        let gaps = &self.translation.gaps;
        let mut lines =
            self.story_of(|name| !gaps.names(name) && (services.is_empty() || services.contains(name)));
        if lines.iter().any(|line| line.system != System::Both && line.weight >= least) {
            lines.retain(|line| line.weight >= least);
        }
        let first = lines.iter().position(|line| line.system != System::Both).unwrap_or(lines.len());
        let cause = lines[..first].last().map_or(SimTime::ZERO, |line| line.at);
        lines.retain(|line| line.tone != Tone::Command || cause.since(line.at.min(cause)) <= AT_ONCE);
        let is_command = |line: &Line| line.tone == Tone::Command;
        // The reactions to a list of commands follow all of them.
        for place in 1..lines.len() {
            let mut earlier =
                lines[..place].iter().rev().take_while(|line| lines[place].at.since(line.at) < LIST_MAX);
            if let Some(distance) = earlier.position(is_command).filter(|_| is_command(&lines[place])) {
                lines[place - distance..=place].rotate_right(1);
            }
        }
        let is_batch =
            |one: &Line, next: &Line| is_command(one) && is_command(next) && next.at.since(one.at) < LIST_MAX;
        let summary = |batch: &[Line]| {
            let names_one = |line: &&Line| line.text.split(' ').any(|word| services.contains(word));
            let mut line =
                Line { at: batch[0].at, ..batch.iter().find(names_one).unwrap_or(&batch[0]).clone() };
            if batch.len() > 1 {
                line.text = format!("{} (and {} more)", line.text, batch.len() - 1);
            }
            line
        };
        lines.chunk_by(is_batch).map(summary).collect()
    }
}

fn lines_of(side: &Side, system: System, breaks: &[SimTime], is_told: &dyn Fn(&str) -> bool) -> Vec<Line> {
    let (mut groups, mut places) = (Vec::<Vec<&(SimTime, Sentence)>>::new(), BTreeMap::new());
    for event @ (at, sentence) in &side.events {
        let service = side.service_of(&sentence.subject);
        let target = side.sources.get(&sentence.subject).map(|source| source.service.as_str());
        if service.or(target).is_some_and(|service| !is_told(service)) {
            continue;
        }
        // With few services, the replicas of each have lines of their own.
        let owner = service.filter(|name| side.services.len() <= APART_MAX && *name != sentence.subject);
        let key = (breaks.partition_point(|begins| begins <= at), owner, sentence.verb, &sentence.rest);
        let place = *places.entry(key).or_insert(groups.len());
        groups.resize_with(groups.len().max(place + 1), Vec::new);
        groups[place].push(event);
    }
    let line = |group: &Vec<&(SimTime, Sentence)>| {
        let weight = group.iter().map(|(_, sentence)| sentence.weight).max().unwrap_or(Weight::Main);
        Line { at: group[0].0, system, tone: Tone::Plain, text: on_one_line(&join(group)), weight }
    };
    groups.iter().map(line).collect()
}

fn join(group: &[&(SimTime, Sentence)]) -> String {
    let ((first, sentence), (last, _)) = (group[0], group[group.len() - 1]);
    let subjects: BTreeSet<&String> = group.iter().map(|(_, sentence)| &sentence.subject).collect();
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
