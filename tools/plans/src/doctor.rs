//! What is wrong with a cluster now, and what repairs it.
//!
//! The `case` is what docker has shown, with a simulated `copy` of the cluster. Each of the `diagnoses` writes a `draft` of a row
//! with candidates for its repair, and a `trial` on the copy keeps those that work.
mod case;
mod commands;
mod copy;
mod diagnoses;
mod doubts;
mod draft;
mod evidence;
mod group;
mod settings;
mod shell;
mod simulated;
mod trial;
mod whole_errors;

use std::cmp::Reverse;
use std::panic::{AssertUnwindSafe, catch_unwind};

use dumps::Dump;
use dumps::engine::LocalEngine;
use dumps::objects::node_names;
use dumps::pasted::Pasted;
use dumps::secrets::MaskedError;
use from_stack::trial::in_parallel;
use scenarios::budget::Meter;
use sim_core::kernel::SortIndirect;
use sim_core::model::command::STACK_LABEL;
use sim_core::model::obstacle::ObstacleKind;

use self::case::Case;
pub use self::diagnoses::page;
use crate::findings::Level;

/// The most rows whose repairs are tried.
const TRIED_ROWS_MAX: usize = 20;

/// What is wrong with a cluster.
#[derive(Clone, Debug, Default)]
pub struct Checkup {
    /// One for each root cause, the worst first.
    pub diagnoses: Vec<Diagnosis>,
    /// The numbers of its nodes and services. None if the input shows only a part of it.
    pub size: Option<(usize, usize)>,
    /// What is in progress and may yet fail, each as a clause.
    pub in_progress: Vec<String>,
    /// What the input does not show, and how to get that, in sentences.
    pub caveats: Vec<String>,
}

/// One root cause. No text in it can be secret, or has control characters.
#[derive(Clone, Debug)]
pub struct Diagnosis {
    /// Its kind, for programs: `image-not-found`.
    pub code: &'static str,
    /// What its replicas or its update wait for, going by the most likely cause. None if the row is about something else, or
    /// if the input does not show that.
    pub obstacle: Option<ObstacleKind>,
    /// Its severity.
    pub level: Level,
    /// What is wrong, in a sentence or two.
    pub text: String,
    /// What docker shows, in its words.
    pub evidence: Vec<String>,
    /// The cause, or the possible ones with the most likely first.
    pub causes: Vec<Cause>,
    /// Alternatives.
    pub repairs: Vec<Repair>,
    /// What else to know before acting, in sentences.
    pub notes: Vec<String>,
    /// The services that suffer.
    pub services: Vec<String>,
    /// The hostnames of the nodes that it is about.
    pub nodes: Vec<String>,
    pub(crate) topic: Topic,
    /// The entries of `services` that only seem to fail because they call one that is down. No trial can show that they recover.
    pub(crate) callers: Vec<String>,
    /// True if tasks that wait now had failed before. The copy does not repeat that.
    pub(crate) hides_failure: bool,
    /// The error in its evidence, if the part that is hidden there has the reason.
    whole_error: Option<MaskedError>,
}

/// What a diagnosis is about, the most urgent first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Topic {
    Swarm,
    Data,
    Nodes,
    FailingTasks,
    WaitingTasks,
    Routes,
    Updates,
}

/// A cause of what is wrong.
#[derive(Clone, Debug)]
pub struct Cause {
    /// In a sentence.
    pub text: String,
    /// The command that shows whether it is the true one.
    pub check: Option<String>,
}

/// A way to end what is wrong.
#[derive(Clone, Debug, Default)]
pub struct Repair {
    /// What to do, and at what price.
    pub text: String,
    /// Command lines. Words in upper case are for the user to fill in.
    pub commands: Vec<String>,
    /// What it takes for granted, as a clause.
    pub assumption: Option<String>,
    /// What its trial has shown: `3 of 3 run after 12 s`. None if it was not tried, or if its trial could not have failed.
    pub tried: Option<String>,
}

impl Checkup {
    /// Examines a dump, and tries repairs. The meter counts rows.
    #[must_use]
    pub fn of_dump(dump: &Dump, engine: &LocalEngine, meter: Meter<'_>) -> Self {
        Self::with_copy(dump, engine, TRIED_ROWS_MAX, meter)
    }

    /// Adds a problem if none was found, but the dump lacks the nodes, services or tasks that could have shown one.
    pub fn require_whole_cluster(&mut self, dump: &Dump, engine: &LocalEngine) {
        if self.has_problem() {
            return;
        }
        let case = Case::plain(dump, engine);
        if let Some(draft) = diagnoses::find_absent_parts(&case) {
            self.diagnoses.insert(0, trial::finish(&case, draft, false));
            self.size = None;
        }
    }

    /// Examines a dump without trying repairs.
    pub(crate) fn untried(dump: &Dump) -> Self {
        Self::with_copy(dump, &LocalEngine::default(), 0, Meter::SILENT)
    }

    /// Examines a dump with a simulated copy of its cluster. If that panics, the dump alone still gives diagnoses.
    fn with_copy(dump: &Dump, engine: &LocalEngine, tried_rows_max: usize, meter: Meter<'_>) -> Self {
        let examine = || Self::of(&Case::of_dump(dump, engine), tried_rows_max, meter);
        catch_unwind(AssertUnwindSafe(examine)).unwrap_or_else(|_| {
            let mut checkup = Self::of(&Case::plain(dump, engine), 0, Meter::SILENT);
            checkup.caveats.push(trial::INTERNAL_ERROR.to_owned());
            checkup
        })
    }

    /// Examines what was pasted from a terminal.
    #[must_use]
    pub fn of_text(pasted: &Pasted) -> Self {
        Self::of(&Case::of_text(pasted), TRIED_ROWS_MAX, Meter::SILENT)
    }

    /// Adds the diagnoses of the lines that were pasted around the JSON of a dump.
    pub fn add_text(&mut self, lines: &str) {
        let Some(pasted) = Pasted::read(lines.as_bytes()) else {
            self.caveats.push("The lines around the JSON were ignored.".to_owned());
            return;
        };
        self.diagnoses.extend(Self::of_text(&pasted).diagnoses);
        self.diagnoses.sort_indirect_by_key(|diagnosis| Reverse(diagnosis.level));
    }

    /// A copy that quotes unknown errors in full, with secret values masked. It is only for a live cluster on a terminal.
    #[must_use]
    pub fn with_whole_errors(&self) -> Self {
        let mut checkup = self.clone();
        for row in &mut checkup.diagnoses {
            let Some(error) = &row.whole_error else { continue };
            row.evidence.push(format!("The whole error: {}", error.for_terminal()));
        }
        if checkup.diagnoses.iter().any(|row| row.whole_error.is_some()) {
            checkup.caveats.push(
                "Only a terminal gets docker's whole errors. To share this output, redirect it to a file."
                    .to_owned(),
            );
        }
        checkup
    }

    /// True if a diagnosis is more than a warning.
    #[must_use]
    pub fn has_problem(&self) -> bool {
        self.diagnoses.iter().any(|diagnosis| diagnosis.level == Level::Problem)
    }

    /// Sentences about a service, a replica, a node or `leader`, and the diagnoses that they begin with. Nothing for another subject.
    #[must_use]
    pub fn about(&self, subject: &str, dump: &Dump) -> (Vec<String>, Vec<&Diagnosis>) {
        let engine = LocalEngine::default();
        let case = Case::plain(dump, &engine);
        let node = node_names(&dump.nodes)
            .into_iter()
            .find(|(_, name)| name == subject)
            .and_then(|(id, _)| case.node(id));
        let service = case
            .services
            .iter()
            .find(|service| node.is_none() && subject.split('.').next() == Some(service.name()));
        let concerns = |diagnosis: &&Diagnosis| {
            service.is_some_and(|service| diagnosis.services.iter().any(|name| name == service.name()))
                || node.is_some_and(|node| diagnosis.nodes.contains(&node.description.hostname))
                || subject == "leader" && diagnosis.topic == Topic::Swarm
        };
        let rows: Vec<&Diagnosis> = self.diagnoses.iter().filter(concerns).collect();
        let mut sentences: Vec<String> = rows.iter().map(|diagnosis| diagnosis.text.clone()).collect();
        let of_node =
            node.map(|node| format!("{subject} ({}, {})", node.status.state, node.spec.availability));
        if let Some(name) =
            service.map(|service| case.with_count(service)).or(of_node).filter(|_| rows.is_empty())
        {
            let progress = service
                .and_then(|service| case.progress(service))
                .map(|clause| format!(", but {clause}"))
                .unwrap_or_default();
            let others = if self.diagnoses.is_empty() {
                ""
            } else {
                " `swarm-sim doctor` finds others in the cluster, which may be related."
            };
            sentences.push(from_stack::words::plain(&format!(
                "The dump shows no problem of {name}{progress}.{others}"
            )));
        }
        (sentences, rows)
    }

    /// Finds all diagnoses, tries the repairs of the first `tried_rows_max`, and adds what is in progress and the caveats.
    fn of(case: &Case<'_>, tried_rows_max: usize, meter: Meter<'_>) -> Self {
        let drafts = diagnoses::all(case).into_iter().enumerate().collect();
        let diagnoses =
            in_parallel(drafts, meter, |(index, draft)| trial::finish(case, draft, index < tried_rows_max));
        let is_diagnosed = |name: &str| {
            diagnoses.iter().any(|diagnosis| diagnosis.services.iter().any(|service| service == name))
        };
        let in_progress = case
            .services
            .iter()
            .filter(|service| !is_diagnosed(service.name()))
            .filter_map(|service| case.progress(service))
            .collect();
        let size = case.is_whole().then_some((case.dump.nodes.len(), case.services.len()));
        let mut caveats = case.caveats();
        let quiet = case
            .services
            .iter()
            .filter(|service| !is_diagnosed(service.name()) && case.progress(service).is_none());
        caveats.extend(quiet.filter_map(|service| diagnoses::excuse(case, service)));
        let paused = case
            .services
            .iter()
            .filter(|service| !is_diagnosed(service.name()) && diagnoses::is_paused_at_end(service));
        caveats.extend(paused.filter(|service| service.tasks().any(|task| task.runs())).map(|service| {
            let name = from_stack::words::plain(service.name());
            let operand = shell::operand(service.name(), "SERVICE");
            format!("The update of {name} is marked as paused, but all its tasks have the new spec. `docker service ps {operand}` shows which have failed.")
        }));
        let is_of_stack = |name: &String| {
            case.spec(name).is_some_and(|spec| spec.annotations.labels.contains_key(STACK_LABEL))
        };
        if diagnoses.iter().any(|diagnosis| {
            diagnosis.topic != Topic::Nodes
                && diagnosis.services.iter().any(is_of_stack)
                && diagnosis.repairs.iter().any(|repair| !repair.commands.is_empty())
        }) {
            caveats.push("What you change in a service, change in its stack file too, or the next deployment undoes it.".to_owned());
        }
        Checkup { in_progress, diagnoses, size, caveats }
    }
}
