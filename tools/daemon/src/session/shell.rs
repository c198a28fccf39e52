//! The lab shell of a session. What it does to the cluster goes into the script, like the commands of all other clients.
use std::sync::Arc;

use reports::locale::Locale;
use scenarios::cluster::{Cluster, SimTime};
use scenarios::lab::{self, Exchange, Performed, Printed, Shell, Workbench};
use sim_core::model::HostId;
use stacks::Client;

use super::checkpoints::Checkpoints;
use super::script::Action;
use super::{SessionError, SessionState, TranscriptEntry};
use crate::http::Channel;

/// The number of earlier states of the shell that are kept, with its variables and files.
const STATES_MAX: usize = 32;

/// The words of a command. Some clients send all of it as one.
pub(crate) fn words_of(command: &[String]) -> Vec<String> {
    if let [line] = command { line.split_whitespace().map(str::to_owned).collect() } else { command.to_vec() }
}

/// The states of the shell, each with the time from which it holds, oldest first.
#[derive(Clone, Default)]
pub(super) struct ShellHistory(Vec<(SimTime, Arc<Shell>)>);

impl ShellHistory {
    fn present(&self) -> Arc<Shell> {
        self.0.last().map(|(_, shell)| Arc::clone(shell)).unwrap_or_default()
    }

    fn push(&mut self, now: SimTime, shell: Shell) {
        self.0.pop_if(|(since, _)| *since == now);
        if self.0.len() == STATES_MAX {
            self.0.remove(0);
        }
        self.0.push((now, Arc::new(shell)));
    }

    pub(super) fn forget_after(&mut self, time: SimTime) {
        self.0.retain(|(since, _)| *since <= time);
    }
}

impl<Extra: Clone + Default> SessionState<Extra> {
    pub(crate) fn shell(&self) -> Arc<Shell> {
        self.branch.shell.present()
    }

    /// Runs lines of the lab shell, and lets time pass until they have ended. They cannot read files of this machine.
    pub(crate) fn enter(&mut self, text: &str) -> Result<Vec<Exchange>, SessionError> {
        self.check_engine()?;
        let mut shell = Shell::clone(&self.shell());
        let exchanges = shell.enter(text, self, &Client::without_files());
        self.branch.shell.push(self.cluster().now(), shell);
        for exchange in &exchanges {
            self.note(None, TranscriptEntry { exchange: exchange.clone(), is_read: false, awaits: None });
        }
        self.check_engine().map(|()| exchanges)
    }

    /// Runs a command in a container. Returns its exit code, and what it has printed on each channel, in order.
    pub(crate) fn run_inside(
        &mut self,
        host: HostId,
        container: &str,
        command: &[String],
        overrides: lab::Overrides,
    ) -> (u8, Vec<(Channel, String)>) {
        let exchange = Shell::exec(host, container, &words_of(command), overrides, self);
        let mut output: Vec<(Channel, String)> = Vec::new();
        for piece in &exchange.output {
            // The remarks of the lab would confuse programs, unless they say what is not simulated.
            if matches!(piece, Printed::Note(..)) && !exchange.is_mistake {
                continue;
            }
            let channel = if matches!(piece, Printed::Out(_)) { Channel::Stdout } else { Channel::Stderr };
            let text = reports::shell::printed(piece, Locale::ENGLISH).to_string();
            match output.last_mut() {
                Some((last_channel, last_text)) if *last_channel == channel => last_text.push_str(&text),
                _ => output.push((channel, text)),
            }
        }
        (exchange.exit, output)
    }

    /// Repeats the session in a cluster that follows the programs of containers, which requests need. That takes memory for
    /// each container, so a session does without it until the first request.
    fn expect_traffic(&mut self) {
        if self.cluster().simulation().view().setup().expects_traffic {
            return;
        }
        let now = self.cluster().now();
        let mut start = self.origin.start(true);
        start.recent_facts = self.branch.present.recent_facts;
        self.branch.checkpoints = Checkpoints::new(start);
        self.return_to(now);
    }
}

impl<Extra: Clone + Default> Workbench for SessionState<Extra> {
    fn cluster(&self) -> &Cluster {
        self.cluster()
    }

    fn advance_to(&mut self, time: SimTime) {
        self.advance_to(time);
    }

    fn perform(&mut self, action: lab::Action) -> Option<Performed> {
        if action.starts_traffic() {
            self.expect_traffic();
        }
        let entry = self.record(Action::Shell(action)).ok()?;
        self.simulate(|present| entry.apply(present)).ok()
    }

    fn why(&self, name: &str) -> Result<String, String> {
        self.why(name).map_err(|SessionError(problem)| problem)
    }
}
