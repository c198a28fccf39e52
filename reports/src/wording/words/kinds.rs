//! The phrase with which each kind of fact is told.
use crate::analysis::fact_kinds::FactKind;
use crate::say;
use crate::wording::locale::Locale;
use crate::wording::text::Tone;

/// The key of kinds that the narrator has sentences of its own for.
const OWN_WORDS: &str = "fact-other";

/// How a kind of fact is told.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Phrase {
    /// The key of its sentence.
    key: &'static str,
    pub(crate) tone: Tone,
    detail: DetailStyle,
    /// True if a note follows after a colon, except where the fact is named as a reason.
    has_note: bool,
}

/// How a detail is attached to its phrase.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum DetailStyle {
    AfterColon,
    /// It is a value of the sentence.
    Continues,
    Parenthesized,
}

/// A phrase in a plain tone, whose detail follows after a colon.
const fn phrase(key: &'static str) -> Phrase {
    Phrase { key, tone: Tone::Plain, detail: DetailStyle::AfterColon, has_note: false }
}

impl Phrase {
    const fn tone(self, tone: Tone) -> Phrase {
        Phrase { tone, ..self }
    }

    const fn continues(self) -> Phrase {
        Phrase { detail: DetailStyle::Continues, ..self }
    }

    const fn parenthesized(self) -> Phrase {
        Phrase { detail: DetailStyle::Parenthesized, ..self }
    }

    const fn with_note(self) -> Phrase {
        Phrase { has_note: true, ..self }
    }
}

impl FactKind {
    /// The row of this kind in the table of phrases.
    pub(crate) const fn phrase(self) -> Phrase {
        match self {
            // The timeline
            Self::Start => phrase("fact-start"),
            Self::Command => phrase(OWN_WORDS),
            Self::Answer => phrase("fact-answer"),
            Self::Fault => phrase(OWN_WORDS).tone(Tone::Fault),
            Self::Repair => phrase(OWN_WORDS).tone(Tone::Fault),
            Self::WithoutEffect => phrase(OWN_WORDS),
            Self::Note | Self::Detail => phrase(OWN_WORDS).tone(Tone::Faint),

            // Managers
            Self::Elected => phrase("fact-elected").continues(),
            Self::AsksForVotes => phrase("fact-asks-for-votes").continues(),
            Self::StepsDown => phrase("fact-steps-down").continues(),
            Self::FollowsNobody => phrase("fact-follows-nobody").continues(),
            Self::LoopsStart => phrase("fact-loops-start").tone(Tone::Heading),
            Self::LoopsStop => phrase("fact-loops-stop"),
            Self::ManagerStarts => phrase("fact-manager-starts"),
            Self::ManagerEnds => phrase("fact-manager-ends"),
            Self::ManagerWedged => phrase("fact-manager-wedged").with_note(),
            Self::EnginePanics => phrase("fact-engine-panics").with_note(),
            Self::MemberAdded => phrase("fact-member-added"),
            Self::MemberRemoved => phrase("fact-member-removed"),
            Self::LogLost => phrase("fact-log-lost").with_note(),
            Self::ReportsLost => phrase("fact-reports-lost"),

            // Nodes
            Self::NodeFails => phrase("fact-node-fails"),
            Self::SessionOpen => phrase("fact-session-open"),
            Self::LeaderUnreachable => phrase("fact-leader-unreachable"),
            Self::SessionDenied => phrase("fact-session-denied"),
            Self::SessionLost => phrase("fact-session-lost"),
            Self::SessionOvertaken => phrase("fact-session-overtaken").with_note(),
            Self::NodeCreated => phrase("fact-node-created"),
            Self::NodeState => phrase("fact-node-state").continues().tone(Tone::Heading),
            Self::NodeDown => phrase("fact-node-down").tone(Tone::Heading),
            Self::NodeAwaited => phrase("fact-node-awaited").tone(Tone::Heading),
            Self::NodeAvailability => phrase("fact-node-availability").continues(),
            Self::NodePromoted => phrase("fact-node-promoted"),
            Self::NodeDemoted => phrase("fact-node-demoted"),
            Self::PromotionStarts => phrase("fact-promotion-starts"),
            Self::DemotionStarts => phrase("fact-demotion-starts"),
            Self::NodeUpdated => phrase("fact-node-updated"),
            Self::NodeRemoved => phrase("fact-node-removed"),

            // Services and networks
            Self::ServiceCreated => phrase("fact-service-created"),
            Self::ServiceUpdated => phrase("fact-service-updated").parenthesized(),
            Self::UpdateStarts => phrase("fact-update-starts").parenthesized(),
            Self::UpdatePaused => phrase("fact-update-paused").with_note(),
            Self::UpdateCompleted => phrase("fact-update-completed"),
            Self::RollbackStarts => phrase("fact-rollback-starts"),
            Self::RollbackPaused => phrase("fact-rollback-paused").with_note(),
            Self::RollbackCompleted => phrase("fact-rollback-completed"),
            Self::UpdateCleared => phrase("fact-update-cleared"),
            Self::ServiceRemoved => phrase("fact-service-removed"),
            Self::NetworkCreated => phrase("fact-network-created"),
            Self::NetworkRemoved => phrase("fact-network-removed"),

            // Tasks
            Self::TaskCreated => phrase("fact-task-created"),
            Self::TaskReplaced => phrase("fact-task-replaced"),
            Self::TaskAssigned => phrase("fact-task-assigned").continues(),
            Self::TaskUnallocated => phrase("fact-task-unallocated").with_note(),
            Self::TaskWaits => phrase("fact-task-waits"),
            Self::TaskBlocked => phrase("fact-task-blocked"),
            Self::TaskProgress => phrase("fact-task-progress").continues(),
            Self::TaskRuns => phrase("fact-task-runs").tone(Tone::Good),
            Self::TaskComplete => phrase("fact-task-complete").tone(Tone::Good),
            Self::TaskStopped => phrase("fact-task-stopped"),
            Self::TaskNeverRan => phrase("fact-task-never-ran"),
            Self::TaskFailed => phrase("fact-task-failed").tone(Tone::Bad),
            Self::TaskExited => phrase("fact-task-exited").parenthesized().tone(Tone::Bad),
            Self::TaskExitReported => phrase("fact-task-exit-reported").parenthesized().tone(Tone::Bad),
            Self::TaskRejected => phrase("fact-task-rejected").tone(Tone::Bad),
            Self::TaskOrphaned => phrase("fact-task-orphaned").tone(Tone::Bad),
            Self::TaskToldToStop => phrase("fact-task-told-to-stop"),
            Self::TaskToldToStart => phrase("fact-task-told-to-start"),
            Self::TaskStartsAnyway => phrase("fact-task-starts-anyway").with_note(),
            Self::TaskRetired => phrase("fact-task-retired").continues(),
            Self::TaskRemoved => phrase("fact-task-removed"),
            Self::TaskWithdrawn => phrase("fact-task-withdrawn"),

            // Containers
            Self::Pulling => phrase("fact-pulling"),
            Self::Unhealthy => phrase("fact-unhealthy").tone(Tone::Bad),
            Self::Killed => phrase("fact-killed"),
            Self::ContainerLost => phrase("fact-container-lost"),
            Self::ContainerUnmanaged => phrase("fact-container-unmanaged"),
            Self::ImagePulled => phrase("fact-image-pulled").continues(),
            Self::ContainerCreated => phrase("fact-container-created").continues(),
            Self::ContainerStarted => phrase("fact-container-started").continues(),
            Self::Healthy => phrase("fact-healthy").continues(),
            Self::StopSignal => phrase("fact-stop-signal").continues(),
            Self::ContainerExited => phrase("fact-container-exited").continues(),

            // Requests
            Self::TrafficStarts => phrase(OWN_WORDS),
            Self::RequestsFailed => phrase(OWN_WORDS).tone(Tone::Bad),
            Self::BackendsAdded => phrase("fact-backends-added").continues(),
            Self::BackendsDisabled => phrase("fact-backends-disabled").continues(),
            Self::BackendsRemoved => phrase("fact-backends-removed").continues(),
        }
    }
}

impl FactKind {
    /// True if its sentence says something of named subjects.
    pub(crate) fn has_subject(self) -> bool {
        self.phrase().key != OWN_WORDS
    }

    /// For the end of a task, the key of the reason that it is: its replacement comes "after" it, not "because of" it.
    #[expect(clippy::wildcard_enum_match_arm, reason = "other kinds are not ends that a task causes itself")]
    pub(crate) fn end_of_task(self) -> Option<&'static str> {
        match self {
            FactKind::TaskComplete => Some("story-after-completion"),
            FactKind::TaskFailed | FactKind::TaskExited | FactKind::TaskExitReported => {
                Some("story-after-failure")
            }
            FactKind::TaskRejected => Some("story-after-rejection"),
            _ => None,
        }
    }

    /// For a change of the update status, the key of the reason that it is: an update or a rollback.
    #[expect(clippy::wildcard_enum_match_arm, reason = "other kinds are not about updates")]
    pub(crate) fn update_reason(self) -> Option<&'static str> {
        match self {
            FactKind::UpdateStarts | FactKind::UpdatePaused | FactKind::UpdateCompleted => {
                Some("story-because-update")
            }
            FactKind::RollbackStarts | FactKind::RollbackPaused | FactKind::RollbackCompleted => {
                Some("story-because-rollback")
            }
            _ => None,
        }
    }

    /// The sentence about `count` subjects: `w1 is Down: heartbeat failure`.
    pub(crate) fn sentence(self, names: &str, count: usize, detail: &str, locale: Locale) -> String {
        self.brief_sentence(names, count, detail, locale) + &self.explanation(detail, count, locale)
    }

    /// The sentence about `count` subjects without its explanation: `w1 is Down`.
    pub(crate) fn brief_sentence(self, names: &str, count: usize, detail: &str, locale: Locale) -> String {
        say!(locale, self.phrase().key, names, count = count.max(1), detail)
    }

    /// What happened to a subject and when, in the past tense: `worker-2 was set to drained at 20 s`.
    pub(crate) fn in_the_past(self, name: &str, detail: &str, at: Option<&str>, locale: Locale) -> String {
        let values = [("names", name.into()), ("detail", detail.into())];
        let past = locale.find_with(&format!("{}.past", self.phrase().key), &values);
        let sentence = past.unwrap_or_else(|| self.brief_sentence(name, 1, detail, locale));
        let timed = at.map(|at| say!(locale, "fact-at", sentence, at));
        timed.unwrap_or(sentence) + &self.explanation(detail, 1, locale)
    }

    /// The note of the phrase, or its detail, with the punctuation in front of it.
    fn explanation(self, detail: &str, count: usize, locale: Locale) -> String {
        let phrase = self.phrase();
        if phrase.has_note {
            return format!(": {}", say!(locale, &format!("{}.note", phrase.key), count = count.max(1)));
        }
        match phrase.detail {
            DetailStyle::AfterColon if !detail.is_empty() => format!(": {detail}"),
            DetailStyle::Parenthesized if !detail.is_empty() => format!(" ({detail})"),
            DetailStyle::AfterColon | DetailStyle::Parenthesized | DetailStyle::Continues => String::new(),
        }
    }
}
