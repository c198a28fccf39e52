//! Runs scenarios for the page.
use reports::locale::Locale;
use reports::{PageView, page_json_in};
use scenarios::runner::{RunObserver, RunOptions, run_in};
use scenarios::{Scenario, ScenarioErrors, ScenarioOptions, reporting};
use serde_json::Value;
use sim_core::View;
use sim_core::kernel::SimTime;
use sim_core::record::Keep;
use stacks::Client;

/// The text of a scenario, and where it comes from.
#[derive(Clone, Copy, Debug)]
pub struct RunSource<'a> {
    /// The text of the file.
    pub text: &'a str,
    /// Its name in errors.
    pub label: &'a str,
    /// Another seed than the one in the text.
    pub seed: Option<u64>,
}

struct PageObserver(PageView);

impl RunObserver for PageObserver {
    fn instant_over(&mut self, time: SimTime, view: View<'_>) {
        self.0.look(time, view);
    }

    fn needs_capture(&self) -> bool {
        true
    }
}

/// Runs a scenario. Returns the data of the page.
pub(crate) fn play(
    source: RunSource<'_>,
    client: &Client<'_>,
    locale: Locale,
) -> Result<String, ScenarioErrors> {
    let options = ScenarioOptions { seed: source.seed, ..ScenarioOptions::default() };
    let scenario = Scenario::parse_beside(source.text, source.label, &options, client)?;
    Ok(page_of(&scenario, source.label, locale))
}

/// The same for a scenario that has been read.
pub(crate) fn page_of(scenario: &Scenario, label: &str, locale: Locale) -> String {
    let mut observer = PageObserver(PageView::default());
    let options = RunOptions { keep: Keep::Facts, ..RunOptions::default() };
    let outcome = run_in(scenario, options, &mut observer, locale);
    observer.0.use_terminal(scenarios::lab::words(&outcome.recording.census), None);
    let (info, expectations) = (reporting::describe(scenario, label), reporting::expectations(&outcome));
    page_json_in(&reporting::finished_run(&info, &outcome, &expectations), &observer.0, &[], locale)
}

/// The language that a question asks for. English if it names none.
pub(crate) fn locale(lang: Option<&str>) -> Result<Locale, String> {
    let Some(lang) = lang else { return Ok(Locale::ENGLISH) };
    Locale::named(lang).ok_or_else(|| {
        let known: Vec<&str> = Locale::all().map(Locale::code).collect();
        format!("unknown language `{lang}`: the languages are {}", known.join(", "))
    })
}

/// The answer with a run.
pub(crate) fn with_run(text: &str, label: &str, run: &str) -> String {
    format!("{{\"text\":{},\"label\":{},\"run\":{run}}}", Value::from(text), Value::from(label))
}

/// The answer that a live page begins with: the run of a scenario.
///
/// # Errors
/// If the text is not a scenario.
pub fn first_run(source: RunSource<'_>, client: &Client<'_>) -> Result<String, ScenarioErrors> {
    first_run_in(source, client, Locale::ENGLISH)
}

/// The same in a language.
///
/// # Errors
/// If the text is not a scenario.
pub fn first_run_in(
    source: RunSource<'_>,
    client: &Client<'_>,
    locale: Locale,
) -> Result<String, ScenarioErrors> {
    let run = play(source, client, locale)?;
    Ok(with_run(source.text, source.label, &run))
}
