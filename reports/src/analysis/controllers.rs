//! What the controllers of a run have done: their ticks, their requests, and where they were interrupted.
use sim_core::kernel::{SimDuration, SimTime};

/// The record of one controller.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ControllerLog {
    /// Its name.
    pub name: String,
    /// The host on which it runs.
    pub host: String,
    /// Its ticks, in order.
    pub ticks: Vec<Tick>,
    /// Why it could not be tested. The verdict of its run then means nothing.
    pub defect: Option<ControllerDefect>,
}

/// A mistake of the test, such as a command that cannot start or that hangs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ControllerDefect {
    /// What is wrong.
    pub problem: String,
    /// How to fix it.
    pub help: String,
}

/// One round of a controller.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Tick {
    /// When it was due.
    pub at: SimTime,
    /// Its requests, in order. Files count them from 1.
    pub requests: Vec<LoggedRequest>,
    /// How it has ended.
    pub end: TickEnd,
}

/// How a tick has ended.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum TickEnd {
    /// The run ended first.
    Unfinished,
    /// The program has ended it.
    Exited {
        /// Its exit code.
        code: i32,
        /// The last line that it has printed, which may differ between equal runs.
        last_line: String,
    },
    /// An interrupt has killed the process.
    Killed,
    /// The process has died with its host.
    HostLost,
    /// It never began, because the host was down or frozen.
    HostDown,
    /// It never began, because the previous one was still running.
    Busy,
}

/// A request of a controller.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LoggedRequest {
    /// When the controller made it.
    pub at: SimTime,
    /// What it asks for.
    pub summary: RequestSummary,
    /// The host whose engine it goes to, unless that is the controller's own.
    pub engine: Option<String>,
    /// The fault that has hit it.
    pub interrupt: Option<Interruption>,
    /// What the controller has learned.
    pub result: RequestResult,
}

/// What a request asks for, without any secret.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RequestSummary {
    /// The docker command that it stands for, without `docker`.
    pub words: String,
    /// False if it only reads.
    pub is_write: bool,
    /// A docker command with which another client changes the service or node that it names, and none of their tasks.
    pub rival_change: Option<String>,
}

/// The outcome of a request, as its sender sees it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RequestResult {
    /// The process or the run ended first.
    None,
    /// The engine has accepted it.
    Ok,
    /// The engine has answered with this error.
    Error(String),
    /// No response came.
    Failed(ConnectionFailure),
}

/// Why a request got no response.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ConnectionFailure {
    /// The engine does not run. The request had no effect.
    Refused,
    /// The host could not be reached. The request had no effect.
    Unreachable,
    /// The request has arrived, and may have taken effect.
    AnswerLost,
}

/// A fault that hits a controller at one of its requests.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Interruption {
    /// What happens.
    pub kind: InterruptKind,
    /// How long it lasts; zero for the kinds that have no duration.
    pub lasts: SimDuration,
}

/// The kinds of interrupts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum InterruptKind {
    /// The process is killed before it sends the request.
    Kill,
    /// The request is refused with an error.
    Fail,
    /// The request is carried out, but its answer is lost.
    LoseAnswer,
    /// The request is carried out, and the process is killed before it has the answer.
    KillAfter,
    /// Another client changes the object first.
    Change,
    /// The process stalls before it sends the request.
    Pause,
    /// The host of the controller loses power before the request is sent.
    Crash,
    /// The leader is cut off from the other managers before the request is sent.
    LoseLeader,
}

impl InterruptKind {
    /// All kinds, with their words in scenario files.
    pub const WORDS: [(&str, Self); 8] = [
        ("kill", Self::Kill),
        ("fail", Self::Fail),
        ("lose_answer", Self::LoseAnswer),
        ("kill_after", Self::KillAfter),
        ("change", Self::Change),
        ("pause", Self::Pause),
        ("crash", Self::Crash),
        ("lose_leader", Self::LoseLeader),
    ];

    /// Its word in scenario files.
    #[must_use]
    pub fn word(self) -> &'static str {
        Self::WORDS.iter().find(|(_, kind)| *kind == self).expect("each kind has a word").0
    }

    /// True if it needs a duration.
    #[must_use]
    pub fn has_duration(self) -> bool {
        matches!(self, Self::Pause | Self::Crash | Self::LoseLeader)
    }

    /// True if it is a fault of the cluster too.
    #[must_use]
    pub fn hits_cluster(self) -> bool {
        matches!(self, Self::Crash | Self::LoseLeader)
    }
}

impl ControllerLog {
    /// All its requests, in order.
    pub fn requests(&self) -> impl Iterator<Item = &LoggedRequest> {
        self.ticks.iter().flat_map(|tick| &tick.requests)
    }

    /// True if an engine has accepted one of its writes.
    #[must_use]
    pub fn has_written(&self) -> bool {
        self.requests().any(|request| request.summary.is_write && request.result == RequestResult::Ok)
    }

    /// The first tick in which another run has other requests, or ends otherwise.
    #[must_use]
    pub fn first_difference(&self, other: &ControllerLog) -> Option<SimTime> {
        let differs = |(own, other): &(&Tick, &Tick)| own.requests != other.requests || !own.ends_like(other);
        self.ticks.iter().zip(&other.ticks).find(differs).map(|(tick, _)| tick.at)
    }
}

impl Tick {
    /// True if two ticks have the same requests with the same results, whatever their times.
    #[must_use]
    pub fn is_like(&self, other: &Tick) -> bool {
        let is_like = |(own, other): (&LoggedRequest, &LoggedRequest)| {
            (&own.summary, &own.engine, own.interrupt, &own.result)
                == (&other.summary, &other.engine, other.interrupt, &other.result)
        };
        self.ends_like(other)
            && self.requests.len() == other.requests.len()
            && self.requests.iter().zip(&other.requests).all(is_like)
    }

    fn ends_like(&self, other: &Tick) -> bool {
        match (&self.end, &other.end) {
            (TickEnd::Exited { code, .. }, TickEnd::Exited { code: other, .. }) => code == other,
            (own, other) => own == other,
        }
    }
}
