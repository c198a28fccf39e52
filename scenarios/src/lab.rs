//! The lab shell: what people type in tutorials, on a simulated cluster. Nothing of it runs on this machine.
//!
//! ```
//! # use scenarios::{ScenarioOptions, lab::{Lab, PLAYGROUND}};
//! let client = stacks::Client::without_files();
//! let mut lab = Lab::new(PLAYGROUND, "playground", &ScenarioOptions::default(), &client)?;
//! let exchanges = lab.enter("docker swarm init\ndocker node ls | grep -c Leader", &client);
//! assert_eq!(exchanges[1].exit, 0);
//! # Ok::<(), scenarios::ScenarioErrors>(())
//! ```
//!
//! A text is split into `statements`, and each is run as a `job`, the `host` of the crate `shell`. Its `commands` change the
//! cluster only through an [`Action`]. The `player` turns the `script` entries of a scenario into ordinary entries, so that
//! the engine knows nothing of the shell.
mod action;
mod commands;
mod completion;
pub mod draft;
pub mod extraction;
mod grammar;
mod host;
mod job;
mod page;
mod player;
mod prose;
mod shell;
pub mod statements;
#[cfg(test)]
mod tests;
mod vagrantfile;

use std::sync::atomic::{AtomicBool, Ordering};

use reports::locale::Locale;
use sim_core::kernel::SimTime;
pub use sim_core::model::setup::{Exchange, Printed};
use stacks::Client;

pub use self::action::{Action, Performed, Workbench};
pub use self::commands::{Overrides, adopted_address, interprets};
pub use self::completion::{completions, words};
use self::draft::{Draft, Progress};
pub use self::grammar::grammar;
pub use self::page::writing;
pub use self::player::PlayedScript;
pub(crate) use self::player::{AppliedAction, Player, Wording};
pub use self::shell::Shell;
pub use self::statements::{is_incomplete, is_page};
use crate::embedded_files::EmbeddedFiles;
use crate::{Cluster, Scenario, ScenarioErrors};

/// The name of [`PLAYGROUND`].
pub const PLAYGROUND_NAME: &str = "playground";
/// A scenario with three hosts that are in no swarm.
pub const PLAYGROUND: &str = include_str!("lab/playground.yaml");

/// The lines that the scripts of a scenario have run, each with its result.
#[must_use]
pub fn transcript(scenario: &Scenario) -> &[Exchange] {
    scenario.setup.shell.as_ref().map_or(&[], |session| &session.exchanges)
}

/// Lets the answers of `why` in the scripts of a scenario be in a language. All else in a transcript has none yet.
pub fn translate(scenario: &mut Scenario, locale: Locale) {
    let asks_why = |exchange: &Exchange| exchange.line.contains("why");
    if locale != Locale::ENGLISH
        && transcript(scenario).iter().any(asks_why)
        && let Some(player) = Player::repeating(&scenario.setup, scenario.seed, Wording::of(scenario, locale))
    {
        scenario.setup = player.setup();
    }
}

/// A session of the lab shell in the cluster of a scenario.
#[derive(Clone)]
pub struct Lab {
    draft: Draft,
    player: Player,
    files: EmbeddedFiles,
}

impl Lab {
    /// A session in a scenario that was read from `text`, with `seed` if that is not the seed of the text.
    pub(crate) fn of(
        scenario: Scenario,
        text: &str,
        label: &str,
        seed: Option<u64>,
        client: &Client<'_>,
    ) -> Self {
        let (wording, until) = (Wording::of(&scenario, Locale::ENGLISH), scenario.setup.until);
        let played = Player::repeating(&scenario.setup, scenario.seed, wording.clone());
        let mut player =
            played.unwrap_or_else(|| Player::new(scenario.setup, scenario.seed, client, wording));
        player.shell.has_ended = false;
        let draft =
            Draft { text: text.to_owned(), label: label.to_owned(), seed, until, entries: Vec::new() };
        Lab { draft, player, files: EmbeddedFiles::of_text(text) }
    }

    /// Lets `why` answer in a language from now on.
    pub fn use_language(&mut self, locale: Locale) {
        self.player.use_language(locale);
    }

    /// Lets `why` explain nothing from now on, for a mission whose past is to be found out.
    pub fn hide_past(&mut self) {
        self.player.hide_past();
    }

    /// True if [`Lab::try_enter`] runs the lines.
    pub fn enter_within(&mut self, more: u64, text: &str) -> bool {
        self.try_enter(more, text).is_some()
    }

    /// Runs lines unless they ask for `more` tasks than there are now. `None` if they do; the session is then of no use.
    pub fn try_enter(&mut self, more: u64, text: &str) -> Option<Vec<Exchange>> {
        self.player.limit_tasks(more);
        let exchanges = self.enter(text, &Client::without_files());
        (!self.player.has_too_many_tasks()).then_some(exchanges)
    }

    /// Like [`Lab::try_enter`], for scripts with their times. [`Lab::scenario`] does not have them.
    pub fn try_play(&mut self, more: u64, scripts: &[(SimTime, String)]) -> Option<Vec<Exchange>> {
        self.player.limit_tasks(more);
        let (before, mut not_understood) = (self.player.exchanges.len(), Vec::new());
        for (at, text) in scripts {
            self.player.play((*at, None, text.clone()), &Client::without_files());
            not_understood.append(&mut self.player.shell.not_understood);
        }

        self.player.shell.not_understood = not_understood;
        (!self.player.has_too_many_tasks())
            .then(|| self.player.exchanges.get(before..).unwrap_or_default().to_vec())
    }

    /// The end of the scenario.
    #[must_use]
    pub fn end_of_scenario(&self) -> SimTime {
        self.draft.until
    }

    /// Lets time pass up to this time, unless it has passed.
    pub fn advance_to(&mut self, time: SimTime) {
        self.player.advance_to(time);
    }

    /// Runs the lines of a text, and lets time pass until the last one has ended. Docker reads the files of `client` that
    /// the shell has not written itself.
    pub fn enter(&mut self, text: &str, client: &Client<'_>) -> Vec<Exchange> {
        self.enter_with_progress(text, client, &mut |_| ())
    }

    /// Runs lines until they end or `interrupt` is set, and resets that flag. Returns the lines that have ended, and their
    /// exchanges. An interrupted statement is undone, because no scenario could repeat half of it.
    pub fn enter_interruptibly<'a>(
        &mut self,
        mut text: &'a str,
        client: &Client<'_>,
        interrupt: &'static AtomicBool,
        on_progress: &mut dyn FnMut(Progress),
    ) -> (&'a str, Vec<Exchange>) {
        loop {
            let mut attempt = self.clone();
            let mut last_progress = None;
            attempt.player.stop_on(Some(interrupt));
            let exchanges = attempt.enter_with_progress(text, client, &mut |progress| {
                last_progress = Some(progress);
                on_progress(progress);
            });
            attempt.player.stop_on(None);
            if !interrupt.swap(false, Ordering::SeqCst) {
                *self = attempt;
                return (text, exchanges);
            }
            // Later lines change how earlier ones are read. So those that had ended run again alone, as they will in a replay.
            let Some(progress) = last_progress else { return ("", Vec::new()) };
            text = progress.finished_part(text);
        }
    }

    /// Runs lines as [`Lab::enter`] does, and reports its progress between their statements.
    pub fn enter_with_progress(
        &mut self,
        text: &str,
        client: &Client<'_>,
        on_progress: &mut dyn FnMut(Progress),
    ) -> Vec<Exchange> {
        let at = self.cluster().now().max(self.player.shell.ready);
        let before = self.player.exchanges.len();
        self.files.before(client, |client| {
            self.player.play_with_progress((at, None, text.to_owned()), client, on_progress)
        });
        let mut exchanges = self.player.exchanges.get(before..).unwrap_or_default().to_vec();
        self.player.withhold_hints(&mut exchanges);
        if !exchanges.is_empty() {
            self.draft.add_script(at, text, exchanges.iter().any(|exchange| exchange.is_mistake));
        }
        exchanges
    }

    /// The commands that [`Lab::enter`] would run for a text, each with its host. The session does not change.
    #[must_use]
    pub fn extract(
        &self,
        text: &str,
        client: &Client<'_>,
        locale: Locale,
    ) -> Vec<extraction::ExtractedCommand> {
        let mut trial = self.clone();
        trial.enter(text, client);
        extraction::commands_of(text, &trial.player.shell.steps, trial.cluster(), locale)
    }

    /// The first line of each statement of the last text that the lab could not run, although a real machine may. What docker
    /// itself refuses is not among them.
    #[must_use]
    pub fn not_understood(&self) -> &[String] {
        &self.player.shell.not_understood
    }

    /// The prompt of the next line: `manager1$ `.
    #[must_use]
    pub fn prompt(&self) -> String {
        let shell = &self.player.shell;
        sim_core::model::setup::shell::prompt(
            self.cluster().objects().names().host(shell.host),
            shell.container().as_deref(),
        )
    }

    /// True if the last line was an `exit` that had no host to return to.
    #[must_use]
    pub fn has_ended(&self) -> bool {
        self.player.shell.has_ended
    }

    /// The cluster as it is now.
    #[must_use]
    pub fn cluster(&self) -> &Cluster {
        self.player.cluster()
    }

    /// True if the session has read files of this machine, which a saved scenario looks for beside itself.
    #[must_use]
    pub fn has_read_files(&self) -> bool {
        self.player.has_read_files()
    }

    /// The text of a scenario that repeats the session so far.
    ///
    /// # Errors
    /// None for a text that [`Lab::new`] has accepted.
    pub fn scenario(&self) -> Result<String, ScenarioErrors> {
        self.draft.scenario(self.cluster().now())
    }

    /// What another thread needs to save the session while its next lines run.
    #[must_use]
    pub fn draft(&self) -> &Draft {
        &self.draft
    }
}
