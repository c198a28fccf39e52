//! `swarm-sim serve`: the Docker Engine API of a simulated cluster, one address for each host.
//!
//! Requests are answered one at a time, at the virtual time of their arrival. Nothing on this machine is read or started
//! because of a request, except the files of the scenario at the start.
mod clock;
mod connections;
mod listen;
pub(super) mod origin;
mod pacing;
mod routes;
mod simulator;
mod streams;
pub(super) mod tls;

use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, SystemTime, UNIX_EPOCH};

use daemon::{ControlAnswer, Session};
use scenarios::edit::ties_name;
use sim_core::kernel::SimDuration;

use self::clock::Clock;
use crate::arguments::ServeArguments;
use crate::failure::CliError;
use crate::source::{Destination, ScenarioSource};
use crate::{ExitStatus, output, secrets};

/// The beginning of 2026, from which virtual time counts, as a Unix time.
const YEAR_2026: u64 = 1_767_225_600;

/// The cluster and its clock.
struct Served {
    session: Mutex<(Session, Clock)>,
}

impl Served {
    fn lock(&self) -> MutexGuard<'_, (Session, Clock)> {
        self.session.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// The session at its present time.
    fn now(&self) -> MutexGuard<'_, (Session, Clock)> {
        Served::updated(self.lock())
    }

    fn updated(mut guard: MutexGuard<'_, (Session, Clock)>) -> MutexGuard<'_, (Session, Clock)> {
        let (session, clock) = &mut *guard;
        if !clock.is_ahead {
            pacing::catch_up(session, clock);
        }
        session.set_real_time(real_time());
        session.set_runs_on_demand(clock.runs_on_demand());
        guard
    }

    /// Uses the session on a blocking thread, so that other connections are served meanwhile. `None` after a panic.
    async fn ask<T: Send + 'static>(
        self: &Arc<Self>,
        question: impl FnOnce(&mut Session) -> T + Send + 'static,
    ) -> Option<T> {
        let served = Arc::clone(self);
        tokio::task::spawn_blocking(move || question(&mut served.now().0)).await.ok()
    }

    /// Uses the session for a short question, on this thread if the session is free: two switches of threads take longer than
    /// most reads. `None` after a panic.
    async fn ask_briefly<T: Send + 'static>(
        self: &Arc<Self>,
        question: impl FnOnce(&mut Session) -> T + Send + 'static,
    ) -> Option<T> {
        if let Ok(guard) = self.session.try_lock() {
            return catch_unwind(AssertUnwindSafe(|| question(&mut Served::updated(guard).0))).ok();
        }
        self.ask(question).await
    }

    /// Runs a `ctl` command. `pause` and `speed` concern only the clock.
    fn control(&self, line: &str) -> Result<ControlAnswer, String> {
        let mut guard = self.now();
        let (session, clock) = &mut *guard;
        let answer = match line.split_whitespace().collect::<Vec<_>>()[..] {
            ["pause"] => {
                clock.pause();
                Ok(ControlAnswer::Own("time stands still; `speed 1` resumes it\n".to_owned()))
            }
            ["speed", factor] => match factor.parse::<f64>() {
                Ok(factor) if (0.0..=1e6).contains(&factor) => {
                    clock.set_speed(factor);
                    Ok(ControlAnswer::Own(format!("{factor} simulated seconds per real second\n")))
                }
                _ => Err(format!("`{factor}` is not a speed: write a number from 0, such as 60")),
            },
            ["back", _] => {
                let answer = session.control_in_detail(line).map_err(|error| error.to_string());
                clock.interruptions += u64::from(answer.is_ok());
                answer
            }
            ["why", ..] => match session.control_in_detail(line) {
                Ok(ControlAnswer::Own(text)) => Ok(ControlAnswer::Own(secrets::mask(&text).into_owned())),
                answer => answer.map_err(|error| error.to_string()),
            },
            _ => {
                if !masking::find(line).is_empty() {
                    secrets::learn(line);
                }
                session.control_in_detail(line).map_err(|error| error.to_string())
            }
        };
        clock.set(session.cluster().now());
        answer
    }

    /// Runs lines of the lab shell. The clock goes on from their end.
    fn enter(&self, text: &str) -> Result<(), String> {
        let (session, clock) = &mut *self.now();
        let entered = session.enter(text);
        clock.set(session.cluster().now());
        entered.map(drop).map_err(|error| error.to_string())
    }
}

pub(crate) fn run(arguments: &ServeArguments) -> Result<ExitStatus, CliError> {
    let ServeArguments { file, managers, workers, ties, speed, .. } = arguments;
    let session = match file {
        Some(file) => {
            // `ctl save` can write the session to any folder.
            let source = ScenarioSource::find(file, false, Destination::Anywhere)?.with_ties(ties.rule())?;
            source.remark_on_assumptions();
            source
                .text()
                .and_then(|text| Session::with_files(&text, &source.label, real_time(), &source.client()))
        }
        None => {
            let settings = ties.rule().map(|ties| format!(", settings: {{ ties: {} }}", ties_name(ties)));
            let cluster = format!("managers: {managers}, workers: {workers}{}", settings.unwrap_or_default());
            let text = format!("name: session\ncluster: {{ {cluster} }}\n");
            Session::new(&text, "session.yaml", real_time())
        }
    };
    let session = session?;
    let clock = Clock::new(session.cluster().now(), *speed);
    let served = Arc::new(Served { session: Mutex::new((session, clock)) });
    // One blocking thread uses the session, so requests, streams and slices of time take turns.
    let runtime = tokio::runtime::Builder::new_current_thread().max_blocking_threads(1).enable_all().build();
    let runtime = runtime.map_err(|error| CliError::refused(format!("cannot serve: {error}"), ""))?;
    runtime.spawn(pacing::follow_clock(Arc::clone(&served)));
    let ended = runtime.block_on(listen::until_interrupted(&served, arguments));
    // What a client still waits for may take long.
    runtime.shutdown_background();
    ended?;
    output::print_remark("stopped");
    Ok(ExitStatus::Passed)
}

/// The time since the beginning of 2026.
fn real_time() -> SimDuration {
    let now = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
    let since = now.saturating_sub(Duration::from_secs(YEAR_2026));
    SimDuration::from_nanos(u64::try_from(since.as_nanos()).unwrap_or(u64::MAX))
}
