//! The page that shows a run moment by moment, in three uses: as a file with one run, served from this machine, and on a
//! web site with the engine inside.
//!
//! The page itself is written in TypeScript (`tools/viewer/web`) and bundled into one file (`tools/viewer/assets/page.html`). In all
//! uses it gets the same data, and where it can run scenarios it asks the same questions, which [`answer`] answers.
mod answer;
mod changes;
mod embedding;
mod levels;
mod live;
mod missions;
mod pasted;
mod runs;

pub use answer::answer;
use base64::prelude::{BASE64_STANDARD, Engine};
pub use levels::SANDBOX;
pub use live::Sessions;
use miniz_oxide::deflate::compress_to_vec;
use reports::document::Document;
pub use runs::{RunSource, first_run, first_run_in};

/// The bundled page, with a place for its data.
pub const PAGE: &str = include_str!("../assets/page.html");
/// What stands in this place.
const PLACE: &str = "\"data of the page\"";
/// The start of the script with the terminal emulator. A report takes no input, and is much smaller without it.
const TERMINAL: &str = "<script id=\"terminal\">";
const SCRIPT_END: &str = "</script>";
/// The title of the bundled page, and the element in which the player draws.
const TITLE: &str = "<title>swarm-sim</title>";
const PLAYER: &str = "<div id=\"app\">";
/// The comments around the essay's description, text and words. Only a page that can run scenarios shows the essay.
const ESSAY: &str = "<!--essay-->";
const ESSAY_END: &str = "<!--/essay-->";
/// The data of a run with more bytes than this is compressed in its report.
const PLAIN_MAX: usize = 1_000_000;
/// The level of compression: a quick one.
const LEVEL: u8 = 2;

/// A page with only the player of one run. `run` is what [`reports::page_json`] returns.
#[must_use]
pub fn report(run: &str) -> String {
    let data = if run.len() > PLAIN_MAX {
        format!("{{\"deflated\":\"{}\"}}", BASE64_STANDARD.encode(compress_to_vec(run.as_bytes(), LEVEL)))
    } else {
        format!("{{\"run\":{run}}}")
    };
    with_data(&without(&without(PAGE, ESSAY, ESSAY_END), TERMINAL, SCRIPT_END), &data)
}

/// A page that opens on the report of a run, and has the player of that run. `run` is what [`reports::page_json`] returns.
#[must_use]
pub fn page_with_report(summary: &Document, run: &str) -> String {
    // The data of the run has no `<`, and so neither of these.
    let page = report(run).replacen(TITLE, &summary.title_element(), 1);
    page.replacen(PLAYER, &(summary.beside_player() + PLAYER), 1)
}

/// Runs a scenario that refers to no files, and returns the page that shows the run.
///
/// # Errors
/// If the text is not a scenario.
pub fn report_of(source: RunSource<'_>) -> Result<String, scenarios::ScenarioErrors> {
    let scenario = source.parse(&stacks::Client::without_files())?;
    Ok(report(&runs::page_of(&scenario, source.label, reports::locale::Locale::ENGLISH).to_string()))
}

/// A page that asks the address it came from to run scenarios. `first` is the answer that it begins with.
#[must_use]
pub fn live_page(first: &str) -> String {
    with_data(PAGE, &format!("{{\"engine\":\"http\",\"first\":{first}}}"))
}

/// A page that follows a cluster that is served at the same address.
#[must_use]
pub fn session_page() -> String {
    let data = serde_json::json!({ "engine": "session", "grammar": scenarios::lab::grammar() });
    with_data(&without(PAGE, ESSAY, ESSAY_END), &data.to_string())
}

/// A page without the parts that reach from `start` to the next `end`.
fn without(page: &str, start: &str, end: &str) -> String {
    let mut parts = page.split(start);
    let first = parts.next();
    let others = parts.map(|part| part.split_once(end).map_or(part, |(_, after)| after));
    first.into_iter().chain(others).collect()
}

/// Puts data into a page. Nothing in it can end the script element that it stands in.
fn with_data(page: &str, data: &str) -> String {
    let (before, after) = page.split_once(PLACE).expect("a test looks for the place");
    [before, &data.replace('<', "\\u003c"), after].concat()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_page_has_one_place_for_a_report_and_one_for_its_title() {
        assert_eq!([PLAYER, TITLE].map(|place| PAGE.matches(place).count()), [1, 1]);
    }

    #[test]
    fn only_a_page_that_runs_scenarios_has_the_essay() {
        let pages = [live_page("{}"), report("{}"), session_page()];
        for part in ["<noscript>", "name=\"description\"", "og:title", "Silent is not dead"] {
            assert_eq!(pages.each_ref().map(|page| page.contains(part)), [true, false, false], "{part}");
        }
        assert_eq!(pages.each_ref().map(|page| page.contains(TERMINAL)), [true, false, true]);
    }

    #[test]
    fn what_users_write_cannot_leave_its_place() {
        assert_eq!(PAGE.matches(PLACE).count(), 1);
        let page = report("{\"about\":\"</script><script>alert(1)</script>\"}");
        assert!(page.contains("\\u003c/script>\\u003cscript>alert(1)"));
        assert_eq!(page.matches("<script").count(), report("{}").matches("<script").count());
    }
}
