//! The sentences with which an answer begins, the most important first.

use sim_core::kernel::SortedSet;
use sim_core::metrics::impact::ServiceImpact;
use sim_core::model::{ServiceId, ServiceMode, Subject, TaskState};

use super::conclusions::{Conclusions, conclusions, still_holds, whereabouts, without_tasks};
use super::slowness::{self, Slowness};
use super::state::{State, service_of};
use super::{present, quorum, traffic};
use crate::analysis::answer::RunAnswer;
use crate::analysis::dependencies::is_untested;
use crate::analysis::incidents::Reason;
use crate::analysis::level::Level;
use crate::analysis::losses::Losses;
use crate::analysis::managers::can_commit;
use crate::analysis::outcomes::{WorkOutcome, outcomes};
use crate::analysis::roles::Roles;
use crate::wording::anomalies::outcome_clause;
use crate::wording::answer::{AnswerWords, Emphasis};
use crate::wording::losses::answered;
use crate::wording::remarks::{Remark, latest_warnings};
use crate::wording::story::Narrator;
use crate::wording::text::width;
use crate::{Run, say};

/// Maximum number of the story's warnings among the conclusions.
const WARNINGS_MAX: usize = 4;
/// An opening sentence with more columns than this, which is about 25 words, is printed clause by clause.
const OPENING_WIDTH_MAX: usize = 140;

/// The section "In short".
pub(super) struct Summary {
    /// One sentence for each conclusion. The first has all clauses about the state and its main problem.
    pub(super) conclusions: Vec<String>,
    /// The conclusions as printed lines: a long first one continues on indented lines.
    pub(super) lines: Vec<String>,
}

/// The conclusions about a subject: its state, what is wrong now, and then what has happened. `end` is why a task has ended, and
/// `waits` what the subject waits for.
pub(super) fn summary(
    subject: Subject,
    end: Option<&String>,
    waits: &[String],
    impacts: &[ServiceImpact],
    answer: Option<&RunAnswer<'_>>,
    losses: &Losses<'_>,
    narrator: &Narrator<'_>,
) -> Summary {
    let (run, locale) = (losses.run, narrator.locale);
    let recording = run.recording;
    let Conclusions { mut obstacles, present, past } = conclusions(subject, losses, narrator);
    let concerns = |remark: &Remark| remark.concerns(subject, recording);
    let mut past = [past, latest_warnings(WARNINGS_MAX, concerns, recording, locale)].concat();
    let of_service = match (subject, answer) {
        (Subject::Service(service), Some(answer)) => Some((service, AnswerWords::new(answer, locale))),
        _ => None,
    };
    if let (Some((service, words)), false) = (&of_service, past.is_empty()) {
        past.splice(0..0, costliest_wait(*service, words));
    }
    if !matches!(subject, Subject::Host(_) | Subject::Node(_) | Subject::Service(_) | Subject::Task(_)) {
        let delays = if let (Subject::Traffic(source), Some(answer)) = (subject, answer) {
            traffic::delays(source, impacts, answer, locale)
        } else {
            Vec::new()
        };
        return Summary::new(&[], [present, delays, past].concat());
    }
    let mut state = State::of(subject, run, narrator)
        .unwrap_or_else(|| State { clause: end.cloned().unwrap_or_default(), ..State::default() });
    if let Some(outcome) = work_outcome(subject, run) {
        state =
            State { clause: outcome_clause(&outcome, locale), further: state.further, ..State::default() };
        if outcome.is_as_intended() {
            obstacles.clear();
        }
    }
    let quorum = if can_commit(run) { Vec::new() } else { quorum::now(run, narrator) };
    let is_host = matches!(subject, Subject::Host(_) | Subject::Node(_));
    let requests = present::failing_requests(subject, losses, narrator);
    let (faults, elsewhere) = present::faults_in_force(subject, run, narrator);
    let warning = lasting_warning(subject, &state, run, narrator);
    if is_host && state.healthy_clause.is_some() && faults.is_empty() && warning.is_empty() {
        state.clause = say!(locale, "why-state-no-fault", clause = state.clause);
    }

    // True if the first problem names its own cause, as failing requests and slowness do.
    let mut is_explained = !is_host && obstacles.is_empty() && !requests.is_empty();
    let (mut problems, latent) = if is_host {
        ([faults, quorum, requests, present, warning].concat(), Vec::new())
    } else {
        let latent = present::risks(subject, faults, !requests.is_empty(), run, narrator);
        (
            [obstacles, requests, quorum, whereabouts(subject, recording, locale), present, warning].concat(),
            latent,
        )
    };
    // A fault in force explains waiting users better than their figures do, but not a queue.
    let Slowness { queues, waits: waiting_users } =
        slowness_of(subject, &state, impacts, answer, run, narrator);
    let is_slowness_first =
        problems.is_empty() && state.healthy_clause.is_some() && (latent.is_empty() || !queues.is_empty());
    let slowness = [queues, waiting_users].concat();
    if is_slowness_first {
        problems.clone_from(&slowness);
        is_explained = !slowness.is_empty();
    }
    // If nothing else explains the state, latent troubles move to the front.
    if problems.is_empty() && state.because.is_none() && !latent.is_empty() {
        if let (Subject::Service(service), Some(_)) = (subject, &state.healthy_clause) {
            state.further.extend(answered(service, run, locale));
        }
        problems.clone_from(&latent);
    }
    if let Some((service, words)) = &of_service {
        // A service whose own state is sound can still have a part in a finding.
        if problems.is_empty() && state.healthy_clause.is_some() {
            problems.extend(first_cost(*service, true, words));
            if problems.is_empty() && past.is_empty() {
                past.extend(first_cost(*service, false, words).map(|cost| say!(locale, "why-earlier", cost)));
            }
        }
        past.extend(words.warnings_of(*service).into_iter().map(|warning| warning.clause));
    }
    let main_problem =
        problems.first().or_else(|| main_wait(subject, waits, run).filter(|_| end.is_none())).cloned();
    // The parts of the opening sentence.
    let lead = match &state.healthy_clause {
        Some(state) if problems.is_empty() => {
            let key = match past.is_empty() && elsewhere.is_empty() {
                _ if is_untested(subject, run) => "why-is-untested",
                true => "why-is-well",
                false => "why-has-recovered",
            };
            vec![say!(locale, key, name = narrator.name(subject), state)]
        }
        Some(_) if is_explained => Vec::new(),
        Some(_) | None => {
            let mut parts = state_clauses(state, is_explained, &latent);
            parts.extend(main_problem);
            parts.retain(|part| !part.is_empty());
            distinct(parts)
        }
    };
    let idle = if let Subject::Node(node) = subject { without_tasks(node, run, locale) } else { None };
    problems.extend([slowness, latent, elsewhere, past].concat().into_iter().chain(idle));
    problems.retain(|sentence| !lead.contains(sentence));
    Summary::new(&lead, problems)
}

impl Summary {
    /// `opening` has the clauses about the state, and then the main problem.
    fn new(opening: &[String], others: Vec<String>) -> Self {
        let others = distinct(others);
        let Some((first, further)) = opening.split_first() else {
            return Summary { conclusions: others.clone(), lines: others };
        };
        let whole = opening.join("; ");
        let mut lines = vec![whole.clone()];
        if width(&whole) > OPENING_WIDTH_MAX {
            lines = vec![first.clone()];
            lines.extend(further.iter().map(|clause| format!("  {clause}")));
        }
        lines.extend_from_slice(&others);
        Summary { conclusions: [vec![whole], others].concat(), lines }
    }
}

/// The main cost of the first finding about a service that lasts, or that is over.
fn first_cost(service: ServiceId, is_lasting: bool, words: &AnswerWords<'_>) -> Option<String> {
    let finding =
        words.answer.findings_of(service).into_iter().find(|finding| finding.is_lasting == is_lasting)?;
    words.costs(finding, Emphasis::Share).into_iter().next()
}

/// What the worst problem of a service has cost, and why, if it is over and came from a wait. The other sentences about the past
/// tell failures, which would then pass for its cause.
fn costliest_wait(service: ServiceId, words: &AnswerWords<'_>) -> Option<String> {
    let finding = *words.answer.findings_of(service).first()?;
    let reason = finding
        .reasons
        .first()
        .filter(|reason| matches!(reason, Reason::Obstacle { .. } | Reason::Blackout(_)))?;
    if finding.is_lasting || finding.severity != Level::Problem {
        return None;
    }
    Some(format!("{}: {}", words.costs(finding, Emphasis::Share).first()?, words.clause(reason)?))
}

/// The outcome of a service that is meant to end. None for a job, whose state counts its completions.
fn work_outcome(subject: Subject, run: &Run<'_>) -> Option<WorkOutcome> {
    let Subject::Service(service) = subject else { return None };
    let service =
        run.recording.census.service(service).filter(|entry| !entry.mode.is_job() && !entry.removed)?;
    let outcomes = outcomes(run, &Roles::of(run.recording, run.view));
    outcomes.into_iter().find(|outcome| outcome.service == service.name)
}

/// What is slow about a service. For a task that serves, only the queues of its service.
fn slowness_of(
    subject: Subject,
    state: &State,
    impacts: &[ServiceImpact],
    answer: Option<&RunAnswer<'_>>,
    run: &Run<'_>,
    narrator: &Narrator<'_>,
) -> Slowness {
    if let (Subject::Service(service), Some(answer)) = (subject, answer) {
        return Slowness::of(service, impacts, answer, narrator.locale);
    }
    let service = service_of(subject, run.recording).filter(|_| state.healthy_clause.is_some());
    let queue = service.and_then(|service| slowness::queue(service, None, run, narrator.locale));
    Slowness { queues: Vec::from_iter(queue), ..Slowness::default() }
}

/// The latest warning of the story about a subject that still holds, as a list of at most one sentence.
fn lasting_warning(subject: Subject, state: &State, run: &Run<'_>, narrator: &Narrator<'_>) -> Vec<String> {
    // A task that is yet to serve may end as its predecessor has.
    let predecessor = if let Subject::Task(task) = subject
        && state.lacks_tasks
    {
        narrator.predecessor(task)
    } else {
        None
    };
    let is_lasting = |remark: &Remark| {
        let is_about_predecessor =
            predecessor.is_some_and(|task| remark.about.contains(&Subject::Task(task)));
        (remark.concerns(subject, run.recording) || is_about_predecessor) && still_holds(remark, subject, run)
    };
    latest_warnings(1, is_lasting, run.recording, narrator.locale)
}

/// The clauses that describe a state. They include its reason, unless a sentence that follows has it (`is_explained`).
fn state_clauses(state: State, is_explained: bool, latent: &[String]) -> Vec<String> {
    let clause = match state.because {
        Some(because) if !is_explained => format!("{}, {because}", state.clause),
        _ => state.clause,
    };
    let mut clauses = vec![clause];
    clauses.extend(state.further);
    if state.is_stranded && !is_explained {
        // Its containers run, so the reason for its state lies elsewhere.
        clauses.extend(latent.first().cloned());
    }
    clauses
}

/// For a subject without an obstacle, the first of its `waits` that does not merely repeat the state of the subject.
fn main_wait<'w>(subject: Subject, waits: &'w [String], run: &Run<'_>) -> Option<&'w String> {
    let index = match subject {
        Subject::Node(_) => 1,
        Subject::Task(task) => {
            let task = run.recording.census.task(task)?;
            ([task.state, task.desired] != [TaskState::Running; 2]).then_some(0)?
        }
        // A service without replicas has no obstacle, and no sentence that counts its tasks.
        Subject::Service(service) => {
            let service = run.recording.census.service(service)?;
            (service.desired() == 0 && service.mode == ServiceMode::Global).then_some(0)?
        }
        Subject::Run | Subject::Host(_) | Subject::Network(_) | Subject::Command(_) | Subject::Traffic(_) => {
            return None;
        }
    };
    waits.get(index)
}

fn distinct(mut sentences: Vec<String>) -> Vec<String> {
    let mut seen = SortedSet::new();
    sentences.retain(|sentence| seen.insert(sentence.clone()));
    sentences
}
