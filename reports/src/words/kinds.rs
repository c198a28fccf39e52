//! The kinds of facts, each with its row in the table of phrases.
use crate::text::Tone;

/// The importance of a fact in the story.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Weight {
    /// A turning point: a line at the margin.
    Headline,
    /// A consequence of a headline: an indented line.
    Line,
    /// A detail that only `why` and traces show.
    Step,
}

/// How a kind of fact is told.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Phrase {
    /// What follows one subject.
    singular: &'static str,
    /// What follows several subjects.
    plural: &'static str,
    /// What follows a subject in a sentence with "because". Empty if that sentence uses the present tense, too.
    pub(crate) past: &'static str,
    pub(crate) weight: Weight,
    pub(crate) tone: Tone,
    detail: DetailStyle,
    /// What follows a colon after one subject and after several, except where the fact is named as a reason.
    note: Option<(&'static str, &'static str)>,
    /// What the fact decides about its subject. Of several facts about one aspect, the last one explains the state.
    pub(crate) aspect: Option<&'static str>,
}

/// How a detail is attached to its phrase.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum DetailStyle {
    AfterColon,
    /// It completes the sentence.
    Continues,
    Parenthesized,
}

/// A phrase that is only told by `why` and traces.
const fn step(singular: &'static str, plural: &'static str) -> Phrase {
    let (weight, tone) = (Weight::Step, Tone::Plain);
    Phrase {
        singular,
        plural,
        past: "",
        weight,
        tone,
        detail: DetailStyle::AfterColon,
        note: None,
        aspect: None,
    }
}

/// A phrase that gets an indented line.
const fn line(singular: &'static str, plural: &'static str) -> Phrase {
    Phrase { weight: Weight::Line, ..step(singular, plural) }
}

/// A phrase that gets a line at the margin.
const fn headline(singular: &'static str, plural: &'static str) -> Phrase {
    Phrase { weight: Weight::Headline, ..step(singular, plural) }
}

impl Phrase {
    const fn past(self, past: &'static str) -> Phrase {
        Phrase { past, ..self }
    }

    const fn tone(self, tone: Tone) -> Phrase {
        Phrase { tone, ..self }
    }

    const fn continues(self) -> Phrase {
        Phrase { detail: DetailStyle::Continues, ..self }
    }

    const fn parenthesized(self) -> Phrase {
        Phrase { detail: DetailStyle::Parenthesized, ..self }
    }

    const fn note(self, singular: &'static str, plural: &'static str) -> Phrase {
        Phrase { note: Some((singular, plural)), ..self }
    }

    const fn decides(self, aspect: &'static str) -> Phrase {
        Phrase { aspect: Some(aspect), ..self }
    }
}

macro_rules! kinds {
    ($($kind:ident => $phrase:expr,)*) => {
        /// The kind of a fact.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        pub(crate) enum FactKind { $($kind,)* }

        impl FactKind {
            /// How the kind is told.
            pub(crate) const fn told(self) -> Phrase {
                match self { $(FactKind::$kind => $phrase,)* }
            }
        }
    };
}

kinds! {
    // The timeline
    Start => step("starts", "start"),
    Command => headline("is run", "are run").decides("command"),
    Answer => step("is answered", "are answered").decides("answer"),
    Fault => headline("happens", "happen").tone(Tone::Fault).decides("fault"),
    Repair => headline("happens", "happen").tone(Tone::Fault).decides("fault"),
    WithoutEffect => line("has no effect", "have no effect"),
    Note => headline("is a note", "are notes").tone(Tone::Faint),

    // Managers
    Elected => line("is elected leader", "are elected leaders").continues(),
    AsksForVotes => line("asks for votes", "ask for votes").continues(),
    StepsDown => step("follows", "follow").continues(),
    LoopsStart => headline("takes over as leader", "take over as leaders")
        .past("took over as leader").tone(Tone::Heading).decides("leadership"),
    LoopsStop => headline("is no longer the leader", "are no longer leaders")
        .past("stopped leading").decides("leadership"),
    ManagerStarts => line("starts working as a manager", "start working as managers")
        .past("started working as a manager").decides("manager"),
    ManagerEnds => line("stops working as a manager", "stop working as managers")
        .past("stopped working as a manager").decides("manager"),
    ManagerWedged => headline("hands over leadership", "hand over leadership").note(
        "a write has blocked its store for more than 30 s",
        "writes have blocked their stores for more than 30 s",
    ).past("handed over leadership").decides("manager"),
    EnginePanics => headline("has an engine crash", "have engine crashes").note(
        "the leader relies on Raft entries that this manager has lost",
        "the leader relies on Raft entries that these managers have lost",
    ).past("had an engine crash").decides("manager"),
    MemberAdded => headline("is now a Raft member", "are now Raft members")
        .past("became a Raft member").decides("membership"),
    MemberRemoved => headline("is no longer a Raft member", "are no longer Raft members")
        .past("was removed from the Raft cluster").decides("membership"),
    LogLost => headline(
        "returns as the same Raft member without its log",
        "return as the same Raft members without their logs",
    ).note("the swarm may lose committed changes", "the swarm may lose committed changes")
        .past("returned as the same Raft member without its log").decides("loss"),
    ReportsLost => headline(
        "drops reports from agents while it hands over leadership, so some states are out of date",
        "drop reports from agents while they hand over leadership, so some states are out of date",
    ).past("dropped reports from agents while it handed over leadership").decides("loss"),

    // Nodes
    NodeFails => headline("has a swarm error", "have swarm errors").past("had a swarm error").decides("components"),
    SessionOpen => step("connects to the leader", "connect to the leader"),
    LeaderUnreachable => line("cannot reach a leader", "cannot reach a leader")
        .past("could not reach a leader").decides("session"),
    SessionDenied => line("is denied access by the managers", "are denied access by the managers")
        .past("was denied access by the managers").decides("session"),
    SessionLost => line("loses its session with the leader", "lose their sessions with the leader")
        .past("lost its session with the leader").decides("session"),
    SessionOvertaken => headline("stays Down until its next session", "stay Down until their next sessions").note(
        "its heartbeat expired while it registered again",
        "their heartbeats expired while they registered again",
    ).decides("session"),
    NodeCreated => headline("joins the swarm", "join the swarm").past("joined the swarm").decides("existence"),
    NodeState => headline("is", "are").past("became").continues().tone(Tone::Heading).decides("status"),
    NodeDown => headline("is Down", "are Down").past("went Down").tone(Tone::Heading).decides("status"),
    NodeAwaited => headline(
        "is marked Unknown until it reports to the new leader",
        "are marked Unknown until they report to the new leader",
    ).past("was marked Unknown by the new leader").tone(Tone::Heading).decides("status"),
    NodeAvailability => headline("is", "are").past("was set to").continues().decides("availability"),
    NodePromoted => headline("is now a manager", "are now managers").past("became a manager").decides("role"),
    NodeDemoted => headline("is now a worker", "are now workers").past("became a worker").decides("role"),
    PromotionStarts => line("is being promoted to manager", "are being promoted to managers")
        .past("was told to become a manager").decides("desired role"),
    DemotionStarts => line("is being demoted to worker", "are being demoted to workers")
        .past("was told to become a worker").decides("desired role"),
    NodeUpdated => step("is changed", "are changed"),
    NodeRemoved => headline("is removed from the swarm", "are removed from the swarm")
        .past("was removed").decides("removal"),

    // Services and networks
    ServiceCreated => step("is created", "are created").past("was created").decides("existence"),
    ServiceUpdated => step("gets a new spec", "get new specs").parenthesized().past("got a new spec").decides("spec"),
    UpdateStarts => headline("is being updated", "are being updated").parenthesized()
        .past("began its update").decides("update"),
    UpdatePaused => headline("has its update paused", "have their updates paused")
        .note("a task has failed", "tasks have failed").past("had its update paused").decides("update"),
    UpdateCompleted => headline("has completed its update", "have completed their updates")
        .past("completed its update").decides("update"),
    RollbackStarts => headline("is being rolled back", "are being rolled back")
        .past("began its rollback").decides("update"),
    RollbackPaused => headline("has its rollback paused", "have their rollbacks paused")
        .note("a task has failed", "tasks have failed").past("had its rollback paused").decides("update"),
    RollbackCompleted => headline("has completed its rollback", "have completed their rollbacks")
        .past("completed its rollback").decides("update"),
    UpdateCleared => step("loses its update status", "lose their update statuses").past("lost its update status"),
    ServiceRemoved => line("is removed", "are removed").past("was removed").decides("removal"),
    NetworkCreated => step("is created", "are created").past("was created"),
    NetworkRemoved => step("is removed", "are removed"),

    // Tasks
    TaskCreated => line("is created", "are created").past("was created").decides("existence"),
    TaskReplaced => line("is replaced", "are replaced"),
    TaskAssigned => line("goes to", "go to").past("went to").continues().decides("node"),
    TaskUnallocated => line("is still New", "are still New").note(
        "the allocator has not assigned its networks, addresses or ports",
        "the allocator has not assigned their networks, addresses or ports",
    ),
    TaskWaits => line("is Pending", "are Pending"),
    TaskBlocked => line("is still New", "are still New"),
    TaskProgress => step("is", "are").continues(),
    TaskRuns => line("is running", "are running").tone(Tone::Good),
    TaskComplete => line("is complete", "are complete").past("completed").tone(Tone::Good).decides("end"),
    TaskStopped => line("has stopped", "have stopped").past("stopped").decides("end"),
    TaskNeverRan => line("ends without ever running", "end without ever running")
        .past("ended without ever running").decides("end"),
    TaskFailed => line("has failed", "have failed").past("failed").tone(Tone::Bad).decides("end"),
    TaskExited => line("has failed", "have failed").parenthesized().past("failed").tone(Tone::Bad).decides("end"),
    TaskExitReported => line("is reported as failed", "are reported as failed").parenthesized()
        .past("was reported as failed").tone(Tone::Bad).decides("end"),
    TaskRejected => line("is rejected", "are rejected").past("was rejected").tone(Tone::Bad).decides("end"),
    TaskOrphaned => line("is marked as orphaned", "are marked as orphaned")
        .past("was marked as orphaned").tone(Tone::Bad).decides("end"),
    TaskToldToStop => line("is told to stop", "are told to stop").past("was told to stop").decides("desired state"),
    TaskToldToStart => step("is told to start", "are told to start"),
    TaskStartsAnyway => line("is told to start", "are told to start").note(
        "its predecessor has not stopped, but Swarm waits only 60 s for that",
        "their predecessors have not stopped, but Swarm waits only 60 s for that",
    ).past("was told to start").decides("start"),
    TaskRetired => step("has ended, and its desired state becomes", "have ended, and their desired states become")
        .continues(),
    TaskRemoved => step("is deleted", "are deleted").past("was removed").decides("removal"),
    TaskWithdrawn => line("is deleted without ever running", "are deleted without ever running")
        .past("was removed").decides("removal"),

    // Containers
    Pulling => line("pulls its image", "pull their images"),
    Unhealthy => line("is unhealthy", "are unhealthy").past("became unhealthy").tone(Tone::Bad),
    Killed => line("does not stop in time and is killed", "do not stop in time and are killed"),
    ContainerLost => line("has stopped with its host", "have stopped with their host").past("stopped with its host"),
    ContainerUnmanaged => line(
        "leaves an unmanaged container running",
        "leave unmanaged containers running",
    ),
    ContainerStep => step("", "").continues(),

    // Requests
    TrafficStarts => headline("starts", "starts"),
    RequestsFailed => line("fails", "fail").tone(Tone::Bad),
    BackendsAdded => step("adds", "add").continues(),
    BackendsDisabled => step("sends no new connections to", "send no new connections to").continues(),
    BackendsRemoved => step("removes", "remove").continues(),
}

impl FactKind {
    /// The phrase after one subject, or after several.
    pub(crate) fn phrase(self, many: bool) -> &'static str {
        if many { self.told().plural } else { self.told().singular }
    }

    pub(crate) fn weight(self) -> Weight {
        self.told().weight
    }

    /// True for faults and repairs of the scenario.
    pub(crate) fn is_fault(self) -> bool {
        matches!(self, FactKind::Fault | FactKind::Repair)
    }

    /// True for the failures of an agent's session, which repeat while the agent retries.
    pub(crate) fn is_session_failure(self) -> bool {
        matches!(self, FactKind::LeaderUnreachable | FactKind::SessionDenied | FactKind::SessionLost)
    }

    /// True if the story can name it as a reason.
    pub(crate) fn is_reason(self) -> bool {
        let is_headline = self.weight() == Weight::Headline;
        self.end_of_task().is_some()
            || self == FactKind::Unhealthy
            || is_headline && !matches!(self, FactKind::Note | FactKind::TrafficStarts)
    }

    /// The end of a task as a noun: its replacement comes "after" it, not "because of" it.
    #[expect(clippy::wildcard_enum_match_arm, reason = "other kinds are not ends that a task causes itself")]
    pub(crate) fn end_of_task(self) -> Option<&'static str> {
        match self {
            FactKind::TaskComplete => Some("completion"),
            FactKind::TaskFailed | FactKind::TaskExited | FactKind::TaskExitReported => Some("failure"),
            FactKind::TaskRejected => Some("rejection"),
            _ => None,
        }
    }

    /// For a change of the update status, whether it is that of an update or of a rollback.
    #[expect(clippy::wildcard_enum_match_arm, reason = "other kinds are not about updates")]
    pub(crate) fn update_noun(self) -> Option<&'static str> {
        match self {
            FactKind::UpdateStarts | FactKind::UpdatePaused | FactKind::UpdateCompleted => Some("update"),
            FactKind::RollbackStarts | FactKind::RollbackPaused | FactKind::RollbackCompleted => {
                Some("rollback")
            }
            _ => None,
        }
    }

    /// All that follows the subject: `is Down: heartbeat failure`.
    pub(crate) fn predicate(self, detail: &str, many: bool) -> String {
        self.brief_predicate(detail, many) + &self.explanation(detail, many)
    }

    /// The same without its explanation: `is Down`.
    pub(crate) fn brief_predicate(self, detail: &str, many: bool) -> String {
        self.completed(self.phrase(many), detail)
    }

    /// What happened to a subject and when, in the past tense: `worker-2 was set to drained at 20 s`.
    pub(crate) fn in_the_past(self, name: &str, detail: &str, at: &str) -> String {
        let phrase = Some(self.told().past).filter(|past| !past.is_empty()).unwrap_or(self.phrase(false));
        format!("{name} {} at {at}{}", self.completed(phrase, detail), self.explanation(detail, false))
    }

    /// A phrase with its detail, if that completes it.
    fn completed(self, phrase: &str, detail: &str) -> String {
        match (self.told().detail, phrase) {
            (DetailStyle::Continues, "") => detail.to_owned(),
            (DetailStyle::Continues, _) => format!("{phrase} {detail}"),
            (DetailStyle::AfterColon | DetailStyle::Parenthesized, _) => phrase.to_owned(),
        }
    }

    /// The note of the phrase, or its detail, with the punctuation in front of it.
    fn explanation(self, detail: &str, many: bool) -> String {
        let phrase = self.told();
        if let Some((singular, plural)) = phrase.note {
            return format!(": {}", if many { plural } else { singular });
        }
        match phrase.detail {
            DetailStyle::AfterColon if !detail.is_empty() => format!(": {detail}"),
            DetailStyle::Parenthesized if !detail.is_empty() => format!(" ({detail})"),
            DetailStyle::AfterColon | DetailStyle::Parenthesized | DetailStyle::Continues => String::new(),
        }
    }
}
