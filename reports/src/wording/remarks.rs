//! What the story, `why` and the page say about programs: their data, their memory, what they need, and proxies.
//!
//! Each topic has a file, which is given its events or draws conclusions from the facts. A topic says
//! what repeats only once, so that a crash loop does not fill the story.
mod check_commands;
mod data;
mod infrastructure;
mod memory;
mod needs;
mod proxies;
mod series;
mod standalone;

use sim_core::Recording;
use sim_core::kernel::{SimTime, SortIndirect};
use sim_core::model::{DataEvent, Fact, FactRecord, InfrastructureEvent, OomScope, Subject};

pub use self::data::data_sentence;
pub(crate) use self::data::data_sentence_in;
pub(crate) use self::memory::kill_clause;
use crate::analysis::answer::WarningTopic;
use crate::analysis::proxy_notices::ProxyNotice;
use crate::wording::locale::Locale;
use crate::{Run, say};

/// The most lines of the story about one kind of event in the volumes of one service.
const STORY_SERIES_MAX: usize = 3;

/// The topics that have events of their own.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Topic {
    Infrastructure,
    Proxies,
    Needs,
    Memory,
    Standalone,
}

/// The topic that tells a fact. None if the story has a line for it, or if the ledger of volumes does.
#[expect(clippy::wildcard_enum_match_arm, reason = "remarks only tell details")]
fn topic(fact: &Fact) -> Option<Topic> {
    match fact {
        Fact::Infrastructure(_) => Some(Topic::Infrastructure),
        Fact::Proxy(_) => Some(Topic::Proxies),
        Fact::Standalone(_) => Some(Topic::Standalone),
        Fact::Need(_) => Some(Topic::Needs),
        Fact::OutOfMemory(_) | Fact::MemoryInUse(_) => Some(Topic::Memory),
        _ => None,
    }
}

/// A line of the story that is not a group of facts.
#[derive(Clone, Debug)]
pub(crate) struct Remark {
    pub(crate) at: SimTime,
    /// A sentence without a full stop that can be understood alone.
    pub(crate) sentence: String,
    /// True if it tells of harm or danger. `why` then has it among its conclusions.
    pub(crate) is_warning: bool,
    /// What it is about. A remark about a task is also about its service.
    pub(crate) about: Vec<Subject>,
    /// What to do about it, as a clause, unless the sentence says that.
    pub(crate) fix: Option<String>,
    /// The complaint of a proxy, if it tells one.
    pub(crate) notice: Option<ProxyNotice>,
}

/// All remarks on a run, in order of time.
pub(crate) fn remarks(recording: &Recording, locale: Locale) -> Vec<Remark> {
    let events = |wanted| events_of(wanted, recording);
    // Remarks of the same instant keep this order.
    let mut remarks = [
        infrastructure::remarks(&events(Topic::Infrastructure), recording, locale),
        infrastructure::slow_handshake(recording, locale),
        proxies::remarks(&events(Topic::Proxies), recording, locale),
        data::remarks(|_| true, STORY_SERIES_MAX, recording, locale),
        check_commands::remarks(recording, locale),
        needs::remarks(&events(Topic::Needs), recording, locale),
        memory::remarks(&events(Topic::Memory), recording, locale),
        standalone::remarks(&events(Topic::Standalone), recording, locale),
    ]
    .concat();
    remarks.sort_indirect_by_key(|remark| remark.at);
    remarks
}

fn events_of(wanted: Topic, recording: &Recording) -> Vec<&FactRecord> {
    recording.details().filter(|record| topic(&record.fact) == Some(wanted)).collect()
}

/// The warnings that say more than the obstacles and the lost data of incidents do, in order of time.
pub(crate) fn warnings_beside_obstacles(
    recording: &Recording,
    locale: Locale,
) -> Vec<(WarningTopic, Remark)> {
    let events = |wanted| {
        let mut events = events_of(wanted, recording);
        events.retain(|record| !is_obstacle(&record.fact));
        events
    };
    let by_topic = [
        (
            WarningTopic::Infrastructure,
            infrastructure::remarks(&events(Topic::Infrastructure), recording, locale),
        ),
        (WarningTopic::Proxies, proxies::remarks(&events(Topic::Proxies), recording, locale)),
        (WarningTopic::Data, data::remarks(|event| !is_data_incident(event), 1, recording, locale)),
        (WarningTopic::Other, check_commands::remarks(recording, locale)),
        (WarningTopic::Memory, memory::remarks(&events(Topic::Memory), recording, locale)),
        (WarningTopic::Other, standalone::remarks(&events(Topic::Standalone), recording, locale)),
    ];
    let mut warnings = Vec::new();
    for (topic, remarks) in by_topic {
        warnings.extend(remarks.into_iter().filter(|remark| remark.is_warning).map(|remark| (topic, remark)));
    }
    warnings.sort_indirect_by_key(|(_, remark)| remark.at);
    warnings
}

/// True for an event that the clause of an obstacle tells in full.
fn is_obstacle(event: &Fact) -> bool {
    matches!(
        event,
        Fact::Infrastructure(InfrastructureEvent::TokenExpired { .. } | InfrastructureEvent::LogTorn { .. })
    ) || matches!(event, Fact::OutOfMemory(kill) if kill.scope == OomScope::Container && !kill.is_child)
}

/// True for an event that an incident tells if the data stays lost, damaged or locked.
fn is_data_incident(event: &DataEvent) -> bool {
    event.left().is_some()
        || matches!(
            event,
            DataEvent::DiskLost | DataEvent::Removed | DataEvent::SecondWriter { outcome: Some(_), .. }
        )
}

/// The latest `count` warnings among those that are wanted, each as a sentence with its time.
pub(crate) fn latest_warnings(
    count: usize,
    is_wanted: impl Fn(&Remark) -> bool,
    recording: &Recording,
    locale: Locale,
) -> Vec<String> {
    let mut warnings = remarks(recording, locale);
    warnings.retain(|remark| remark.is_warning && is_wanted(remark));
    let latest = warnings[warnings.len().saturating_sub(count)..].iter();
    latest
        .map(|Remark { at, sentence, .. }| say!(locale, "why-warning", at = locale.time(*at), sentence))
        .collect()
}

impl Remark {
    /// A line that only the story has.
    pub(crate) fn aside((at, sentence): (SimTime, String)) -> Self {
        Remark { at, sentence, is_warning: false, about: Vec::new(), fix: None, notice: None }
    }

    /// Whether a proxy still finds its problem at the end of the run. None if it is not about such a problem.
    pub(crate) fn is_still_noticed(&self, run: &Run<'_>) -> Option<bool> {
        self.notice.as_ref().map(|notice| notice.lasts(run))
    }

    /// True if it belongs into the answer of `why` about a subject.
    pub(crate) fn concerns(&self, subject: Subject, recording: &Recording) -> bool {
        let objects = &recording.census;
        let owner = |about: Subject| match about {
            Subject::Task(task) => objects.task(task)?.service.map(Subject::Service),
            Subject::Host(host) => objects.node_of_host(host).map(Subject::Node),
            Subject::Run
            | Subject::Node(_)
            | Subject::Service(_)
            | Subject::Network(_)
            | Subject::Command(_)
            | Subject::Traffic(_) => None,
        };
        self.about.iter().any(|about| *about == subject || owner(*about) == Some(subject))
    }
}
