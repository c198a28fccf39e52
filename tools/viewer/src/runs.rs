//! Runs scenarios for the page.
use std::borrow::Cow;
use std::sync::{Arc, LazyLock};

use reports::analysis::answer::RunAnswer;
use reports::formats::page::{Json, page_data};
use reports::locale::Locale;
use reports::{PageView, ScenarioInfo};
use scenarios::entries::WrittenEntry;
use scenarios::kubernetes::{self, Comparison, End};
use scenarios::lab::{self, Exchange};
use scenarios::runner::{RunObserver, RunOptions, RunOutcome, run_in};
use scenarios::{Scenario, ScenarioErrors, ScenarioOptions, edit, library, reporting, units};
use serde_json::{Value, json};
use sim_core::View;
use sim_core::kernel::{SimDuration, SimTime};
use sim_core::model::setup::{ShellSession, Ties};
use sim_core::record::Keep;
use stacks::Client;

/// How long a run goes on after a change, so that its consequences can be seen.
pub(crate) const AFTERWARDS: SimDuration = SimDuration::from_secs(60);
/// The most names that the terminal completes.
const NAMES_MAX: usize = 500;

/// The name of the playground for the links of earlier versions, in which all hosts share their files.
const EARLIER_PLAYGROUND: &str = "playground-with-shared-files";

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

#[derive(Clone, Default)]
pub(crate) struct PageObserver {
    view: PageView,
    needs_messages: bool,
}

impl PageObserver {
    /// The data of the page for the run that it has observed. `session` has the lines of a run whose set-up lacks them.
    pub(crate) fn page(
        mut self,
        outcome: &RunOutcome,
        info: &ScenarioInfo,
        session: Option<Arc<ShellSession>>,
        locale: Locale,
    ) -> Json {
        // The page has all other words from the library.
        let mut names = lab::completions("why ", &outcome.recording.census);
        names.truncate(NAMES_MAX);
        self.view.use_terminal(names, session);
        let expectations = reporting::expectations(outcome);
        let run = reporting::finished_run(info, outcome, &expectations);
        page_data(&RunAnswer::of(&run), &self.view, locale)
    }
}

impl RunObserver for PageObserver {
    fn instant_over(&mut self, time: SimTime, view: View<'_>) {
        self.view.look(time, view);
    }

    fn needs_capture(&self) -> bool {
        true
    }

    fn needs_messages(&self) -> bool {
        self.needs_messages
    }
}

impl RunSource<'_> {
    /// The text with the seed, so that it gives this run wherever it is saved.
    pub(crate) fn seeded(self) -> Result<String, ScenarioErrors> {
        self.seed
            .map_or_else(|| Ok(self.text.to_owned()), |seed| edit::with_seed(self.text, self.label, seed))
    }

    pub(crate) fn parse(self, client: &Client<'_>) -> Result<Scenario, ScenarioErrors> {
        let options = ScenarioOptions { seed: self.seed, ..ScenarioOptions::default() };
        Scenario::parse_beside(self.text, self.label, &options, client)
    }
}

/// The text of a scenario that a question names or contains, and its label. One from the link of an `earlier` version breaks ties
/// as that did, because the lines of the link name tasks and hosts.
pub(crate) fn text_and_label<'a>(
    (name, text, label): (Option<&str>, Option<&'a str>, Option<&str>),
    earlier: bool,
) -> Result<(Cow<'a, str>, String), String> {
    static WITH_SHARED_FILES: LazyLock<String> =
        LazyLock::new(|| lab::PLAYGROUND.replace("shell_files: per-host", "shell_files: shared"));
    let is_playground = text.is_none() && matches!(name, Some(lab::PLAYGROUND_NAME | EARLIER_PLAYGROUND));
    let states_ties =
        |text: &str| edit::value(text).is_some_and(|file| !file["cluster"]["settings"]["ties"].is_null());
    let migrated = |text: &'a str| {
        let needs_migration = earlier && (is_playground || !states_ties(text));
        needs_migration.then(|| edit::with_ties(text, Ties::ById)).flatten().map_or(text.into(), Cow::Owned)
    };
    let known = |name| match name {
        lab::PLAYGROUND_NAME => Some(lab::PLAYGROUND),
        EARLIER_PLAYGROUND => Some(WITH_SHARED_FILES.as_str()),
        name => library::text(name),
    };
    match (text.or_else(|| known(name?)), name) {
        (Some(text), name) => {
            let label = label.map(str::to_owned).or(name.map(|name| format!("{name}.yaml")));
            Ok((migrated(text), label.unwrap_or("scenario".to_owned())))
        }
        (None, Some(name)) => Err(format!("unknown scenario `{name}`: {}", library::help(name))),
        (None, None) => Err("a run needs the name or the text of a scenario".to_owned()),
    }
}

pub(crate) fn time(text: &str) -> Option<SimTime> {
    units::duration(text).ok().map(|span| SimTime::ZERO + span)
}

/// A text with more entries in its timeline.
pub(crate) fn with_entries(text: &str, label: &str, add: &[Value]) -> Result<String, ScenarioErrors> {
    let mut entries = add.to_vec();
    entries.sort_by_cached_key(|entry| entry["at"].as_str().and_then(time));
    // People mistype, and the terminal shows what the shell says to that.
    entries
        .iter_mut()
        .filter(|entry| entry["script"].is_string())
        .for_each(|entry| entry["allow_mistakes"] = true.into());
    edit::with_entries(text, label, &entries)
}

/// A scenario with more entries and an end that leaves time for their consequences, and its text.
pub(crate) fn edited(
    source: RunSource<'_>,
    add: &[Value],
    until: Option<&str>,
    client: &Client<'_>,
) -> Result<(Scenario, String), ScenarioErrors> {
    let (mut text, label) = (source.seeded()?, source.label);
    if until.is_some() || !add.is_empty() {
        let ends = RunSource { seed: None, ..source }.parse(client)?.setup.until;
        let times = add.iter().filter_map(|entry| time(entry["at"].as_str()?));
        let needed = times.max().map(|last| last + AFTERWARDS).filter(|needed| *needed > ends);
        if let Some(until) = until.and_then(time).max(needed) {
            text = edit::with_end(&text, label, until)?;
        }
    }
    text = with_entries(&text, label, add)?;
    let mut scenario = RunSource { text: &text, ..source }.parse(client)?;
    let needed =
        lab::transcript(&scenario).last().filter(|_| !add.is_empty()).map(|last| last.ended + AFTERWARDS);
    if let Some(until) = needed.filter(|needed| *needed > scenario.setup.until) {
        scenario.setup.until = until;
        text = edit::with_end(&text, label, until)?;
    }
    Ok((scenario, text))
}

/// Runs a scenario. Returns the data of the page.
pub(crate) fn page_of(scenario: &Scenario, label: &str, locale: Locale) -> Json {
    observed_page(PageObserver::default(), scenario, label, locale)
}

/// Like [`page_of`], with every message between agents and managers.
pub(crate) fn page_with_messages(scenario: &Scenario, label: &str, locale: Locale) -> Json {
    observed_page(PageObserver { needs_messages: true, ..PageObserver::default() }, scenario, label, locale)
}

fn observed_page(mut observer: PageObserver, scenario: &Scenario, label: &str, locale: Locale) -> Json {
    let options = RunOptions { keep: Keep::Facts, ..RunOptions::default() };
    let outcome = run_in(scenario, options, &mut observer, locale);
    observer.page(&outcome, &reporting::describe(scenario, label), None, locale)
}

/// The line that has asked for both systems side by side, if only further lines of `kubernetes` have followed it.
pub(crate) fn comparing_line(transcript: &[Exchange]) -> Option<&Exchange> {
    let words = |exchange: &Exchange| exchange.line.split_whitespace().map(str::to_owned).collect::<Vec<_>>();
    let is_kubernetes =
        |exchange: &&Exchange| words(exchange).first().is_some_and(|word| word == "kubernetes");
    let compares = |exchange: &&Exchange| words(exchange)[1..].iter().all(|word| word == "--details");
    transcript.iter().rev().take_while(is_kubernetes).filter(|exchange| exchange.exit == 0).find(compares)
}

/// The session under both systems. Like the terminal's, it begins to end at `line`, unless the timeline goes on after that.
pub(crate) fn comparison(scenario: &Scenario, line: &Exchange) -> Comparison {
    let mut compared = scenario.clone();
    if scenario.setup.timeline.iter().all(|entry| entry.at <= line.ended) {
        compared.setup.until = line.ended;
    }
    kubernetes::compare(&compared, End::WhenSettled)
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
    let run = match comparing_line(lab::transcript(scenario)) {
        None => page_of(scenario, label, locale),
        Some(line) => {
            let (comparison, mut longer) = (comparison(scenario, line), scenario.clone());
            longer.setup.until = longer.setup.until.max(comparison.ended());
            page_of(&longer, label, locale).with("kubernetes", comparison.page_json())
        }
    };
    let (entries, text, label) =
        (entries(WrittenEntry::all(text, scenario)), Value::from(text), Value::from(label));
    format!("{{\"text\":{text},\"label\":{label},\"entries\":{entries},\"run\":{run}}}")
}

/// The entries of the timeline that the page can leave out, each with the time of its fault or the ids of its commands.
pub(crate) fn entries(written: Vec<WrittenEntry>) -> Value {
    let entry = |entry: WrittenEntry| {
        let commands: Vec<_> = entry.commands.iter().map(|id| id.0).collect();
        let fault = entry.is_fault.then(|| entry.at.as_nanos() / 1_000);
        let line = if entry.base.is_some() { json!(entry.line_label()) } else { json!(entry.lines.start()) };
        json!({ "index": entry.index, "line": line, "text": entry.text, "commands": commands, "fault": fault })
    };
    written.into_iter().filter(|entry| entry.is_fault || !entry.commands.is_empty()).map(entry).collect()
}

/// The answer that a live page begins with: the run of a scenario.
///
/// # Errors
/// If the text is not a scenario.
pub fn first_run(source: RunSource<'_>, client: &Client<'_>) -> Result<String, ScenarioErrors> {
    first_run_in(source, client, Locale::ENGLISH)
}

/// The answer that a live page begins with: the run of a scenario, in the language of `locale`.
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
