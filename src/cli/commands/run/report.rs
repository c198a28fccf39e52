//! The files of `--report`.
use reports::analysis::answer::RunAnswer;
use reports::document::{Block, Document, Section, Topic};
use reports::formats::charts::{ErrorBudget, HARM_CHART, harm_chart};
use reports::formats::open_metrics::{needed_lookback, write_open_metrics_from};
use reports::formats::report::report_for_page;
use reports::locale::Locale;
use reports::{CHARTS, PageView, Run, say, write_metrics_csv, write_metrics_json};
use scenarios::runner::{self, RunOptions, RunOutcome};
use scenarios::{ExpectationSubject, Objective, Scenario, When};
use sim_core::kernel::SimTime;
use sim_core::model::ObjectId;
use sim_core::record::Keep;

use super::examine::Examined;
use super::folder::{METRICS_CSV, METRICS_JSON, OPEN_METRICS, PAGE, ReportFolder};
use super::load::Loaded;
use super::simulate::ProgressAndTrace;
use super::tables;
use crate::arguments::StartTime;
use crate::commands::simulate;
use crate::failure::CliError;
use crate::files::Transaction;
use crate::progress::{RunBar, Steps};
use crate::{output, secrets};

/// The page leaves this chart out, because its incidents have the same bars.
const RECOVERIES_CHART: &str = "recoveries.svg";

/// What the page of a run opens on, without its charts.
pub(super) fn document(
    answer: &RunAnswer<'_>,
    loaded: &Loaded,
    examined: &Examined,
    locale: Locale,
) -> Document {
    let assumptions = loaded.source.assumptions(&loaded.scenario);
    let mut report = report_for_page(answer, examined.ties.line_in("", locale), locale);
    report.add_sections([Section::new(Topic::Assumptions, assumptions.iter().map(Block::line).collect())]);
    if let Some(comparison) = &examined.comparison {
        let parts = vec![
            Block::line(comparison.verdict()),
            Block::Prose(comparison.notes(usize::MAX)),
            Block::faint_line(say!(locale, "report-only-swarm")),
        ];
        report.add_sections([Section::new(Topic::Comparison, parts)]);
    }
    report
}

/// Adds all files to a transaction. The page has the document, the charts, and the player with its data.
pub(super) fn write_files(
    transaction: &mut Transaction,
    folder: &ReportFolder<'_>,
    (scenario, answer): (&Scenario, &RunAnswer<'_>),
    (mut document, data): (Document, &str),
    start_time: Option<StartTime>,
) -> Result<(), CliError> {
    let run = answer.run();
    transaction.create_folder(folder.path)?;
    transaction.remove_abandoned(folder.path)?;
    transaction.write_with(folder.output(METRICS_JSON), |out| write_metrics_json(run, out))?;
    transaction.write_with(folder.output(METRICS_CSV), |out| write_metrics_csv(run.recording, out))?;
    let start = start_time.map_or(0, |start| start.unix_seconds(run.recording.ended));
    transaction
        .write_with(folder.output(OPEN_METRICS), |out| write_open_metrics_from(run.recording, start, out))?;
    if let Some(lookback) = needed_lookback(run.recording) {
        let flag = format!("--query.lookback-delta={}s", lookback.as_secs());
        output::print_remark(&format!("{OPEN_METRICS} has long steps: start Prometheus with {flag}"));
    }
    tables::write_files(transaction, folder, run.recording)?;
    let locale = document.locale;
    let harm = (HARM_CHART, say!(locale, "chart-harm"), harm_chart(answer, &error_budgets(scenario), locale));
    let others = CHARTS.iter().map(|chart| {
        (chart.file, chart.meaning_in(locale), chart.draw_in(run.recording, run.scenario, locale))
    });
    let mut charts = Vec::new();
    for (name, meaning, svg) in std::iter::once(harm).chain(others) {
        let file = folder.output(name);
        match svg {
            Some(svg) => {
                transaction.write(file, &svg.wide)?;
                if name != RECOVERIES_CHART {
                    charts.push(Block::Chart { meaning, svg });
                }
            }
            // A chart of an earlier run would be taken for one of this run.
            None => transaction.remove_if_own(file),
        }
    }
    document.add_sections([Section::new(Topic::Charts, charts)]);

    // The page may compress its data, where the writer cannot see a secret.
    secrets::allow(viewer::PAGE);
    transaction.write(folder.output(PAGE), &viewer::page_with_report(&document, &secrets::mask(data)))
}

/// What the objectives for the whole run allow each service.
fn error_budgets(scenario: &Scenario) -> Vec<(String, ErrorBudget)> {
    let (sources, mut budgets) = (&scenario.setup.traffic, Vec::new());
    for expectation in
        scenario.expectations.iter().filter(|expectation| !matches!(expectation.when, When::Over(..)))
    {
        let service = if let ExpectationSubject::Service { name, .. } = &expectation.subject {
            name
        } else if let ExpectationSubject::Traffic { traffic, .. } = &expectation.subject
            && let service = &sources[traffic.index()].service
            && sources.iter().filter(|source| source.service == *service).count() == 1
        {
            service
        } else {
            continue;
        };
        for objective in expectation.objectives() {
            if let Objective::Availability(allowed) = objective {
                budgets.push((service.clone(), ErrorBudget::Availability(*allowed.start())));
            } else if let Objective::Downtime(allowed) = objective {
                budgets.push((service.clone(), ErrorBudget::Downtime(*allowed.end())));
            }
        }
    }
    budgets
}

/// The data of the page. If a comparison ends later than the scenario, the page shows Swarm up to that end too; its
/// expectations and its hash stay those of the run as planned.
pub(super) fn page_data(
    scenario: &Scenario,
    answer: &RunAnswer<'_>,
    view: &PageView,
    examined: &Examined,
    locale: Locale,
    steps: &mut Steps,
) -> Result<String, CliError> {
    let (run, comparison) = (answer.run(), examined.comparison.as_ref());
    let mut data = |answer: &RunAnswer<'_>, view| {
        steps.next("preparing the replay", || {
            let mut data = reports::formats::page::page_data(answer, view, locale);
            if let Some(comparison) = comparison {
                data = data.with("kubernetes", comparison.page_json());
            }
            data.to_string()
        })
    };
    let Some(end) = comparison.map(|comparison| comparison.ended()).filter(|end| *end > run.recording.ended)
    else {
        return Ok(data(answer, view));
    };
    let scenario = examined.extended.as_ref().unwrap_or(scenario);
    let (longer, view) = simulate(scenario, &run.scenario.file, || continued(scenario, end, locale))?;
    // The fixes were tried for the planned run, so the longer one has none.
    let longer = Run { recording: &longer.recording, view: longer.simulation.view(), ..*run };
    Ok(data(&RunAnswer::of(&longer), &view))
}

/// Runs a scenario again, up to a later end.
fn continued(scenario: &Scenario, end: SimTime, locale: Locale) -> (RunOutcome, PageView) {
    let mut longer = scenario.clone();
    longer.setup.until = end;
    longer.expectations.clear();
    let page = Some(PageView::default());
    let series = longer.default_series().without_task_table();
    let mut observer = ProgressAndTrace {
        prints_all_hashes: true,
        trace: None,
        raft: None,
        page,
        bar: RunBar::new(end),
        series,
        reads_each_task: false,
    };
    let options = RunOptions { keep: Keep::Facts, ..RunOptions::default() };
    let outcome = runner::run_in(&longer, options, &mut observer, locale);
    (outcome, observer.page.unwrap_or_default())
}
