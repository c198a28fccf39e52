//! Times, sentences that can be said of one thing or of several, and the lines of the story.
use reports::Tone;
use sim_core::kernel::{SimDuration, SimTime};

/// Formats a duration as `15.9 s`, or as `300 s` if the tenths are zero.
pub(crate) fn span(span: SimDuration) -> String {
    let tenths = (span.as_millis() + 50) / 100;
    match tenths % 10 {
        0 => format!("{} s", tenths / 10),
        tenth => format!("{}.{tenth} s", tenths / 10),
    }
}

/// Formats a moment as the seconds since the start of the run: `15.9 s` or `300 s`.
pub(crate) fn time(time: SimTime) -> String {
    span(time.since(SimTime::ZERO))
}

/// A moment, rounded to whole seconds.
pub(crate) fn rounded(time: SimTime) -> SimTime {
    SimTime::from_secs((time.since(SimTime::ZERO).as_millis() + 500) / 1_000)
}

/// A moment in a column: `30.0 s`.
pub(crate) fn clock(time: SimTime) -> String {
    let tenths = (time.since(SimTime::ZERO).as_millis() + 50) / 100;
    format!("{}.{} s", tenths / 10, tenths % 10)
}

/// The beginning of a predicate, in the singular and in the plural.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Verb(pub(crate) &'static str, pub(crate) &'static str);

pub(crate) const IS: Verb = Verb("is", "are");
pub(crate) const HAS: Verb = Verb("has", "have");
pub(crate) const STOPS_WITH_HOST: Verb = Verb("stops with its host", "stop with their host");
pub(crate) const EXITS: Verb = Verb("exits", "exit");
pub(crate) const PULLS: Verb = Verb("waits for its image", "wait for their image");

/// Why requests are lost at their first node. It also covers a load balancer that has left out all nodes.
pub(crate) const NO_ENTRY: &str = ": they find no node that accepts them";

/// How much a story needs a sentence.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Weight {
    /// A reader can infer it, so only the whole story has it.
    Minor,
    /// The brief story has it if there is room.
    Helpful,
    /// Even the briefest story has it.
    Main,
}

/// A sentence of the story. Sentences with the same `verb` and `rest` can be joined into one with several subjects.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Sentence {
    pub(crate) subject: String,
    pub(crate) verb: Verb,
    /// What follows the verb, with the space or colon before it.
    pub(crate) rest: String,
    /// The whole sentence, if it says more about one subject than about several.
    pub(crate) alone: Option<String>,
    pub(crate) weight: Weight,
}

impl Sentence {
    pub(crate) fn new(subject: impl Into<String>, verb: Verb, rest: impl Into<String>) -> Self {
        Sentence { subject: subject.into(), verb, rest: rest.into(), alone: None, weight: Weight::Main }
    }

    pub(crate) fn with_weight(self, weight: Weight) -> Self {
        Sentence { weight, ..self }
    }

    /// Sets the wording for when the sentence is not joined with others.
    pub(crate) fn or_alone(self, alone: String) -> Self {
        Sentence { alone: Some(alone), ..self }
    }
}

impl std::fmt::Display for Sentence {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match &self.alone {
            Some(alone) => f.write_str(alone),
            None => write!(f, "{} {}{}", self.subject, self.verb.0, self.rest),
        }
    }
}

/// One of the two systems that are compared. In any pair of values, Swarm's comes first.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum System {
    Swarm,
    Kubernetes,
}

impl System {
    pub(crate) const BOTH: [System; 2] = [System::Swarm, System::Kubernetes];

    pub(crate) fn name(self) -> &'static str {
        self.pick(["Swarm", "Kubernetes"])
    }

    pub(crate) fn other(self) -> System {
        match self {
            System::Swarm => System::Kubernetes,
            System::Kubernetes => System::Swarm,
        }
    }

    /// The value of a pair that belongs to this system.
    pub(crate) fn pick<T>(self, [swarm, kubernetes]: [T; 2]) -> T {
        match self {
            System::Swarm => swarm,
            System::Kubernetes => kubernetes,
        }
    }
}

/// A line of the story.
#[derive(Clone, Debug)]
pub(crate) struct Line {
    pub(crate) at: SimTime,
    /// `None` for an input, which both systems get.
    pub(crate) system: Option<System>,
    pub(crate) tone: Tone,
    pub(crate) text: String,
    pub(crate) weight: Weight,
}

impl Line {
    /// True for a command, a fault or a source of requests, and false for the reaction of a system.
    pub(crate) fn is_input(&self) -> bool {
        self.system.is_none()
    }
}
