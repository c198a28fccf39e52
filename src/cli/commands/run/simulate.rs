//! The second step of `run`: runs the scenario once, and collects what the outputs need on the way.

use reports::analysis::verdict_notes::VerdictNotes;
use reports::locale::Locale;
use reports::{PageView, RaftHistory, RaftView, trace_header, trace_line};
use scenarios::Scenario;
use scenarios::runner::{self, RunObserver, RunOptions, RunOutcome, StateHashes};
use sim_core::kernel::SimTime;
use sim_core::metrics::ObjectIndex;
use sim_core::metrics::time_series::SeriesOptions;
use sim_core::model::FactRecord;
use sim_core::record::Keep;
use sim_core::{Simulation, View};

use super::load::Loaded;
use super::print::writes_json;
use crate::arguments::{InputKind, RunArguments, RunPurpose};
use crate::failure::CliError;
use crate::files::{NewFile, Output, Transaction};
use crate::progress::RunBar;
use crate::{controllers, secrets};

/// A finished run, with what was collected during it.
pub(super) struct Simulated {
    pub(super) outcome: RunOutcome,
    /// For `--raft`.
    pub(super) raft: Option<RaftHistory>,
    /// For `--report`.
    pub(super) page: Option<PageView>,
}

/// Runs the scenario. The trace is added to `files`, so that it only appears if all else succeeds.
pub(super) fn simulate(
    arguments: &RunArguments,
    loaded: &Loaded,
    files: &mut Transaction,
) -> Result<Simulated, CliError> {
    let Loaded { scenario, source, .. } = loaded;
    let check = arguments.check;
    let mut observer = ProgressAndTrace::new(arguments, loaded)?;
    observer.write_line(|| trace_header(&loaded.info));

    // Hashing each second would take far longer than a long run itself.
    let hash_every_second = check && !reports::analysis::run::is_long_run(&scenario.setup);
    let options = RunOptions { keep: Keep::Facts, check, hash_every_second, explain: loaded.explain.clone() };
    let shows_all = check || arguments.report.is_some() || arguments.perfetto.is_some();
    let needs_only_story = !shows_all && arguments.lang == Locale::ENGLISH;
    let mut outcome = crate::commands::simulate(scenario, &source.label, || {
        if needs_only_story {
            runner::run_for_story(scenario, options, &mut observer)
        } else {
            runner::run_in(scenario, options, &mut observer, arguments.lang)
        }
    })?;

    secrets::allow_output_of(&outcome);
    controllers::check(&outcome)?;
    controllers::remark_on_failed_ticks(&outcome);
    let has_other_end = arguments.selection.until.is_some();
    let kind = InputKind::of(source.is_stack, source.year.is_some());
    let purpose = RunPurpose::of(!scenario.expectations.is_empty(), kind, has_other_end);
    outcome.notes = VerdictNotes {
        untested: source.untested(scenario, &outcome),
        unexpected: outcome.unexpected_harm(scenario),
        gates: arguments.verdict.gates(purpose),
        is_exploration: has_other_end && !scenario.expectations.is_empty(),
        controllers: outcome.notes.controllers.clone(),
    };

    let (raft, page) = observer.finish(files)?;
    let raft = raft.map(|raft| raft.finish(outcome.simulation.now(), outcome.simulation.view()));
    Ok(Simulated { outcome, raft, page })
}

/// Writes the trace during the run, and shows its progress.
pub(super) struct ProgressAndTrace {
    pub(super) trace: Option<NewFile>,
    pub(super) raft: Option<RaftView>,
    pub(super) page: Option<PageView>,
    pub(super) bar: RunBar,
    pub(super) series: SeriesOptions,
    /// True if the facts about every task of a crash loop are needed afterwards.
    pub(super) reads_each_task: bool,
    pub(super) prints_all_hashes: bool,
}

impl ProgressAndTrace {
    fn new(arguments: &RunArguments, loaded: &Loaded) -> Result<Self, CliError> {
        let has_report = arguments.report.is_some();
        let reads_each_task = arguments.check
            || loaded.explain.is_some()
            || arguments.perfetto.is_some()
            || arguments.also.has_kubernetes();
        Ok(ProgressAndTrace {
            trace: arguments.trace.as_deref().map(Output::export).map(NewFile::create).transpose()?,
            raft: arguments.raft.then(RaftView::default),
            page: has_report.then(PageView::default),
            bar: RunBar::new(loaded.scenario.setup.until),
            series: loaded.series,
            reads_each_task,
            prints_all_hashes: writes_json(arguments) || has_report,
        })
    }

    fn write_line(&mut self, line: impl FnOnce() -> String) {
        if let Some(trace) = &mut self.trace {
            trace.write(&(line() + "\n"));
        }
    }

    fn finish(self, files: &mut Transaction) -> Result<(Option<RaftView>, Option<PageView>), CliError> {
        drop(self.bar);
        self.trace.map_or(Ok(()), |trace| files.add(trace))?;
        Ok((self.raft, self.page))
    }
}

impl RunObserver for ProgressAndTrace {
    fn fact(&mut self, record: &FactRecord, objects: &ObjectIndex) {
        if self.trace.is_some() {
            secrets::allow_answer(record);
        }
        self.write_line(|| trace_line(record, objects));
    }

    fn instant_over(&mut self, time: SimTime, view: View<'_>) {
        if let Some(raft) = &mut self.raft {
            raft.look(time, view);
        }
        if let Some(page) = &mut self.page {
            page.look(time, view);
        }
    }

    fn reached(&mut self, time: SimTime) {
        self.bar.reached(time);
    }

    fn slice_over(&mut self, simulation: &Simulation) {
        self.bar.slice_over(simulation);
    }

    fn state_hashes(&self) -> StateHashes {
        if self.prints_all_hashes { StateHashes::All } else { StateHashes::Last }
    }

    fn needs_capture(&self) -> bool {
        self.page.is_some()
    }

    fn series(&self, _scenario: &Scenario) -> Option<SeriesOptions> {
        Some(self.series)
    }

    fn omits_repetitions_from(&self) -> Option<usize> {
        (!self.reads_each_task).then_some(runner::ALL_FACTS_MAX)
    }
}
