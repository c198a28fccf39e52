//! Runs scenarios for the page.
use reports::locale::Locale;
use reports::{PageView, page_json_in};
use scenarios::internal::WrittenEntry;
use scenarios::runner::{RunObserver, RunOptions, run_in};
use scenarios::{Scenario, ScenarioErrors, ScenarioOptions, reporting};
use serde_json::{Value, json};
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

impl RunSource<'_> {
    pub(crate) fn parse(self, client: &Client<'_>) -> Result<Scenario, ScenarioErrors> {
        let options = ScenarioOptions { seed: self.seed, ..ScenarioOptions::default() };
        Scenario::parse_beside(self.text, self.label, &options, client)
    }
}

/// Runs a scenario. Returns the data of the page.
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

/// The answer with the run of a scenario, which was read from `text`.
pub(crate) fn with_run(scenario: &Scenario, text: &str, label: &str, locale: Locale) -> String {
    let run = page_of(scenario, label, locale);
    let (entries, text, label) = (entries(scenario, text), Value::from(text), Value::from(label));
    format!("{{\"text\":{text},\"label\":{label},\"entries\":{entries},\"run\":{run}}}")
}

/// The entries of the timeline, each with the time of its fault or the ids of its commands.
fn entries(scenario: &Scenario, text: &str) -> Value {
    let entry = |entry: WrittenEntry| {
        let commands: Vec<_> = entry.commands.iter().map(|id| id.0).collect();
        let fault = entry.is_fault.then(|| entry.at.as_nanos() / 1_000);
        json!({ "index": entry.index, "line": entry.lines.start(), "text": entry.text, "commands": commands, "fault": fault })
    };
    WrittenEntry::all(text, scenario).into_iter().map(entry).collect()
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
    Ok(with_run(&source.parse(client)?, source.text, source.label, locale))
}
