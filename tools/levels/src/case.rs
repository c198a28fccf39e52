//! The faults of one run: how a seed chooses them, and the smaller cases that shrinking tries.
use std::ops::RangeInclusive;

use sim_core::kernel::{SortIndirect, Stream};

use crate::level::{FaultKind, Level, NODES};

/// The replicas of the simplest case.
const USUAL_REPLICAS: usize = 3;
const REPLICAS_MAX: u32 = 6;
/// The seconds from the first call to the earliest fault, in which the first containers start and are reported.
const SETTLING: u32 = 4;

/// Something that goes wrong, or a change of the desired state. Times are seconds, and a node is an index.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Fault {
    /// A container crashes. `choice` selects it among those that run.
    Kill {
        choice: usize,
    },
    Scale {
        replicas: usize,
    },
    LoseReports {
        node: usize,
        lasts: u32,
    },
    LoseOrders {
        lasts: u32,
    },
    DelayOrders {
        lasts: u32,
    },
    /// Without `lasts`, the node never comes back.
    PowerOff {
        node: usize,
        lasts: Option<u32>,
    },
    Cut {
        node: usize,
        lasts: Option<u32>,
    },
    /// The controller's host loses power.
    Restart {
        lasts: u32,
    },
    /// Version 2 is desired, whose containers take this long to start.
    Update {
        start_time: u32,
    },
}

/// A fault that begins between the orders and the reports of a second.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct TimedFault {
    pub(crate) at: u32,
    pub(crate) fault: Fault,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Case {
    /// The replicas that are desired at first.
    pub(crate) replicas: usize,
    /// In the order of their times.
    pub(crate) faults: Vec<TimedFault>,
}

impl Fault {
    /// For how long it lasts. Zero if it has no end.
    pub(crate) fn duration(self) -> u32 {
        match self {
            Fault::Kill { .. } | Fault::Scale { .. } | Fault::Update { .. } => 0,
            Fault::PowerOff { lasts, .. } | Fault::Cut { lasts, .. } => lasts.unwrap_or(0),
            Fault::LoseReports { lasts, .. }
            | Fault::LoseOrders { lasts }
            | Fault::DelayOrders { lasts }
            | Fault::Restart { lasts } => lasts,
        }
    }

    /// True if it only hits messages.
    pub(crate) fn hits_messages(self) -> bool {
        matches!(self, Fault::LoseReports { .. } | Fault::LoseOrders { .. } | Fault::DelayOrders { .. })
    }

    /// The node that it makes unreachable.
    fn lost_node(self) -> Option<usize> {
        if let Fault::PowerOff { node, .. } | Fault::Cut { node, .. } = self { Some(node) } else { None }
    }

    /// The fault with half its duration, if it has one of several seconds.
    fn halved(mut self) -> Option<Fault> {
        match &mut self {
            Fault::LoseReports { lasts, .. }
            | Fault::LoseOrders { lasts }
            | Fault::DelayOrders { lasts }
            | Fault::Restart { lasts }
            | Fault::Update { start_time: lasts }
            | Fault::PowerOff { lasts: Some(lasts), .. }
            | Fault::Cut { lasts: Some(lasts), .. } => *lasts = Some(*lasts / 2).filter(|half| *half > 0)?,
            Fault::Kill { .. } | Fault::Scale { .. } | Fault::PowerOff { .. } | Fault::Cut { .. } => {
                return None;
            }
        }
        Some(self)
    }
}

impl TimedFault {
    /// The seconds whose orders it hits.
    pub(crate) fn seconds(self) -> RangeInclusive<u32> {
        self.at + 1..=self.at + self.fault.duration()
    }
}

fn earliest_fault(level: &Level) -> u32 {
    level.report_period() + SETTLING
}

impl Case {
    /// Seed 0 has no faults. Any other has one of the level's own, and up to three of any level so far, some
    /// with another that makes them matter.
    pub(crate) fn generate(level: &Level, seed: u64) -> Self {
        if seed == 0 {
            return Case { replicas: USUAL_REPLICAS, faults: Vec::new() };
        }
        let mut dice = Dice(Stream::named(seed, level.name));
        let known = level.all_faults();
        let mut kinds = vec![level.faults[seed as usize % level.faults.len()]];
        for _ in 0..dice.roll(0..=3) {
            kinds.push(known[dice.index(known.len())]);
        }
        dice.0.shuffle(&mut kinds);
        let mut case = Case { replicas: dice.roll(2..=5) as usize, faults: Vec::new() };
        let mut at = earliest_fault(level) + dice.roll(0..=2);
        for kind in kinds {
            if kind == FaultKind::Restart && dice.index(2) == 0 {
                // A restart is hardest while a node with containers cannot report.
                case.add(at, case.draw(FaultKind::Cut, &mut dice));
                at += dice.roll(0..=2);
            }
            let fault = case.draw(kind, &mut dice);
            case.add(at, fault);
            if fault.hits_messages() {
                // Something has to need those messages.
                let kind = [FaultKind::Kill, FaultKind::Scale][dice.index(2)];
                case.add(at, case.draw(kind, &mut dice));
            }
            at += dice.roll(1..=6);
        }
        case
    }

    fn draw(&self, kind: FaultKind, dice: &mut Dice) -> Fault {
        let node = dice.index(NODES.len());
        let outage = [Some(dice.roll(3..=7)), Some(dice.roll(14..=30)), None][dice.index(3)];
        match kind {
            FaultKind::Kill => Fault::Kill { choice: dice.index(REPLICAS_MAX as usize) },
            FaultKind::Scale => {
                let other = dice.roll(1..=REPLICAS_MAX - 1) as usize;
                Fault::Scale { replicas: other + usize::from(other >= self.last_replicas()) }
            }
            FaultKind::LoseReports => Fault::LoseReports { node, lasts: dice.roll(3..=6) },
            FaultKind::LoseOrders => Fault::LoseOrders { lasts: dice.roll(3..=6) },
            FaultKind::DelayOrders => Fault::DelayOrders { lasts: dice.roll(4..=14) },
            FaultKind::PowerOff => Fault::PowerOff { node, lasts: outage },
            FaultKind::Cut => Fault::Cut { node, lasts: outage },
            FaultKind::Restart => Fault::Restart { lasts: dice.roll(1..=3) },
            FaultKind::Update => Fault::Update { start_time: dice.roll(1..=12) },
        }
    }

    /// Adds a fault, unless it would be a second restart or update, hit a node twice, or take the last one.
    fn add(&mut self, at: u32, fault: Fault) {
        let earlier = || self.faults.iter().map(|timed| timed.fault);
        let lost: Vec<usize> = earlier().filter_map(Fault::lost_node).collect();
        let is_possible = match fault {
            Fault::PowerOff { node, .. } | Fault::Cut { node, .. } => {
                !lost.contains(&node) && lost.len() + 1 < NODES.len()
            }
            Fault::Restart { .. } => !earlier().any(|other| matches!(other, Fault::Restart { .. })),
            Fault::Update { .. } => self.update_start_time().is_none(),
            Fault::Kill { .. }
            | Fault::Scale { .. }
            | Fault::LoseReports { .. }
            | Fault::LoseOrders { .. }
            | Fault::DelayOrders { .. } => true,
        };
        if is_possible {
            self.faults.push(TimedFault { at, fault });
        }
    }

    fn last_replicas(&self) -> usize {
        let scaled = |timed: &TimedFault| {
            if let Fault::Scale { replicas } = timed.fault { Some(replicas) } else { None }
        };
        self.faults.iter().rev().find_map(scaled).unwrap_or(self.replicas)
    }

    /// How long a container of version 2 takes to start, if the case has an update.
    pub(crate) fn update_start_time(&self) -> Option<u32> {
        self.faults.iter().find_map(|timed| {
            if let Fault::Update { start_time } = timed.fault { Some(start_time) } else { None }
        })
    }

    /// The second in which the last fault begins or ends.
    pub(crate) fn end(&self) -> u32 {
        self.faults.iter().map(|timed| timed.at + timed.fault.duration()).max().unwrap_or(0)
    }

    /// True if a node is cut off at the beginning of a second.
    pub(crate) fn is_cut(&self, node: usize, second: u32) -> bool {
        self.faults.iter().any(|timed| {
            let Fault::Cut { node: cut, lasts } = timed.fault else { return false };
            cut == node && timed.at < second && lasts.is_none_or(|lasts| second <= timed.at + lasts)
        })
    }

    /// Cases that are simpler than this one, the simplest first.
    pub(crate) fn smaller(&self, level: &Level) -> Vec<Case> {
        let with = |faults: Vec<TimedFault>| Case { replicas: self.replicas, faults };
        let mut all = Vec::new();
        if self.faults.len() > 2 {
            all.extend(self.faults.iter().map(|timed| with(vec![*timed])));
        }
        for index in 0..self.faults.len() {
            all.push(with([&self.faults[..index], &self.faults[index + 1..]].concat()));
        }
        // Each node keeps the phase of its reports.
        let idle = self.faults.first().map_or(0, |first| first.at - earliest_fault(level));
        let shift = idle - idle % level.report_period();
        if shift > 0 {
            all.push(with(
                self.faults.iter().map(|timed| TimedFault { at: timed.at - shift, ..*timed }).collect(),
            ));
        }
        if self.replicas > USUAL_REPLICAS {
            all.push(Case { replicas: USUAL_REPLICAS, faults: self.faults.clone() });
        }
        for (index, timed) in self.faults.iter().enumerate() {
            if let Some(fault) = timed.fault.halved() {
                let mut faults = self.faults.clone();
                faults[index].fault = fault;
                all.push(with(faults));
            }
        }
        all.sort_indirect_by_key(|case| case.faults.len());
        all
    }
}

struct Dice(Stream);

impl Dice {
    fn roll(&mut self, range: RangeInclusive<u32>) -> u32 {
        range.start() + self.0.below(u64::from(range.end() - range.start() + 1)) as u32
    }

    fn index(&mut self, count: usize) -> usize {
        self.0.below(count as u64) as usize
    }
}
