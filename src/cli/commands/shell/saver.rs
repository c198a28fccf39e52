//! Writes a session as a scenario, for `save FILE` and `--save`.
//!
//! A save rewrites the whole file, so one after each line of a long script would take quadratic time. A running script
//! only notes its progress instead, which a background thread and the handler of signals save.
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::thread;
use std::time::{Duration, Instant};

use scenarios::lab::Lab;
use scenarios::lab::draft::{Draft, Progress};
use scenarios::limits;
use sim_core::kernel::SimTime;

use crate::arguments::ShellArguments;
use crate::failure::CliError;
use crate::files::Output;
use crate::{files, output, signals};

/// The shortest pause between two saves in the background.
const PAUSE_MIN: Duration = Duration::from_millis(100);
/// A pause is also at least this many times as long as the save before it.
const PAUSE_FACTOR: u32 = 20;

/// Saves one session. Clones share their state.
#[derive(Clone)]
pub(super) struct Saver(Arc<Mutex<State>>);

struct State {
    /// The file of `--save`.
    path: Option<PathBuf>,
    /// The name of the scenario in which the session began.
    scenario: String,
    latest: Option<Snapshot>,
    /// True if the file of `--save` is older than `latest`.
    is_outdated: bool,
}

/// The session before a script, and how far that script has run.
struct Snapshot {
    draft: Draft,
    now: SimTime,
    script: String,
    progress: Option<Progress>,
}

impl Saver {
    /// Checks the file of `--save`, and keeps it up to date from now on.
    pub(super) fn start(arguments: &ShellArguments) -> Result<Self, CliError> {
        let saver = Saver(Arc::new(Mutex::new(State {
            path: arguments.save.clone(),
            scenario: arguments.file.clone().unwrap_or_default(),
            latest: None,
            is_outdated: false,
        })));
        if let Some(path) = &arguments.save {
            saver.state().check(path)?;
            files::check_distinct(&[("--save", path.clone())])?;
            let on_signal = saver.clone();
            signals::save_before_exit(move || {
                on_signal.flush().unwrap_or_else(|failure| output::print_failure(&failure));
            });
            let in_background = saver.clone();
            // Without this thread, a script is still saved at its end.
            let _ = thread::Builder::new().spawn(move || in_background.save_periodically());
        }
        Ok(saver)
    }

    /// Notes the session as it is before a script runs.
    pub(super) fn begin_script(&self, lab: &Lab, script: &str) {
        let mut state = self.state();
        if state.path.is_some() {
            let draft = lab.draft().clone();
            let now = lab.cluster().now();
            state.latest = Some(Snapshot { draft, now, script: script.to_owned(), progress: None });
        }
    }

    /// Notes that more lines of the running script have ended.
    pub(super) fn note_progress(&self, progress: Progress) {
        let mut state = self.state();
        if let Some(snapshot) = &mut state.latest {
            snapshot.progress = Some(progress);
            state.is_outdated = true;
        }
    }

    /// Notes the session as it is while no script runs.
    pub(super) fn note_session(&self, lab: &Lab) {
        self.begin_script(lab, "");
        self.state().is_outdated = true;
    }

    /// Writes what has been noted to the file of `--save`, unless that is up to date.
    pub(super) fn flush(&self) -> Result<(), CliError> {
        self.state().flush()
    }

    /// Writes a session to the file that `save FILE` names.
    pub(super) fn save_as(&self, path: &Path, lab: &Lab) -> Result<(), CliError> {
        self.state().write(path, &lab.scenario()?)
    }

    /// Writes the file of `--save` for the last time. False if there was nothing to save.
    pub(super) fn finish(&self) -> Result<bool, CliError> {
        let mut state = self.state();
        state.is_outdated = true;
        let flushed = state.flush();
        let has_session = state.latest.take().is_some();
        flushed.map(|()| has_session)
    }

    fn save_periodically(&self) {
        let mut pause = PAUSE_MIN;
        loop {
            thread::sleep(pause);
            let mut state = self.state();
            let start = Instant::now();
            // A stream can be written only once, and a later line of the script may read a file that `--force` replaces.
            let is_free =
                |path: &Path| !files::is_stream(path) && (!path.exists() || Output::work(path).is_own());
            if state.is_outdated && state.path.as_deref().is_some_and(is_free) {
                // The save at the end of the script reports errors.
                let _ = state.flush();
            }
            pause = PAUSE_MIN.max(start.elapsed() * PAUSE_FACTOR);
        }
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl State {
    fn flush(&mut self) -> Result<(), CliError> {
        if self.is_outdated
            && let Some(path) = self.path.clone()
            && let Some(Snapshot { draft, now, script, progress }) = &self.latest
        {
            let text = match progress {
                Some(progress) => draft.scenario_during(script, *progress)?,
                None => draft.scenario(*now)?,
            };
            self.write(&path, &text)?;
            self.is_outdated = false;
        }
        Ok(())
    }

    fn write(&mut self, path: &Path, text: &str) -> Result<(), CliError> {
        self.check(path)?;
        limits::SCENARIO_FILE.check(text.len() as u64)?;
        files::write(Output::work(path), text)
    }

    fn check(&self, path: &Path) -> Result<(), CliError> {
        files::check_output_file(&Output::work(path), &self.scenario)
    }
}
