//! Both stories on one clock. Between two inputs, whatever happens in the same way to several things or again and again is one
//! line.
use std::collections::{BTreeMap, BTreeSet};

use reports::{Tone, on_one_line, phrases};
use sim_core::kernel::{SimDuration, SimTime};

use crate::Comparison;
use crate::sides::Side;
use crate::words::{Line, Sentence, System, rounded, time};

/// Events within this span happen at once.
const AT_ONCE: SimDuration = SimDuration::from_secs(2);

const APART_MAX: usize = 3;

impl Comparison {
    /// All lines in order.
    pub(crate) fn story(&self) -> Vec<Line> {
        let inputs = &self.translation.inputs;
        let breaks: Vec<SimTime> = inputs.iter().map(|input| input.at).collect();
        let mut lines = inputs.clone();
        lines.extend(lines_of(&self.swarm, System::Swarm, &breaks));
        lines.extend(lines_of(&self.kubernetes, System::Kubernetes, &breaks));
        lines.sort_by_key(|line| line.at);
        lines
    }
}

fn lines_of(side: &Side, system: System, breaks: &[SimTime]) -> Vec<Line> {
    let (mut groups, mut places) = (Vec::<Vec<&(SimTime, Sentence)>>::new(), BTreeMap::new());
    for event @ (at, sentence) in &side.events {
        // With few services, the replicas of each have lines of their own.
        let is_own = |name: &&String| {
            sentence.subject.strip_prefix(*name).is_some_and(|rest| rest.starts_with(['.', '-']))
        };
        let service = (side.services.len() <= APART_MAX).then(|| side.services.keys().rfind(is_own));
        let key = (breaks.partition_point(|begins| begins <= at), service, sentence.verb, &sentence.rest);
        let place = *places.entry(key).or_insert(groups.len());
        groups.resize_with(groups.len().max(place + 1), Vec::new);
        groups[place].push(event);
    }
    groups
        .iter()
        .map(|group| Line { at: group[0].0, system, tone: Tone::Plain, text: on_one_line(&join(group)) })
        .collect()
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
