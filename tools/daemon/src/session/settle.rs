//! Lets the managers finish the writes with which they react to a command.
//!
//! A real swarm has done so before a person can type the next command. While time stands still, that command would
//! otherwise read a version that is about to change.
use scenarios::cluster::SimDuration;
use sim_core::model::HostId;

use super::waiting::Waiting;
use super::{SentCommand, SessionError, SessionState};

/// The managers have finished once they commit nothing for this long, or for twice as long as the command took.
const QUIET: SimDuration = SimDuration::from_millis(10);
/// A busy cluster is never quiet, so the wait ends after this time.
const SETTLE_MAX: SimDuration = SimDuration::from_millis(250);

impl<Extra: Clone + Default> SessionState<Extra> {
    /// Sends a docker command. If it writes to the store, time passes until the managers stop writing too, but at most
    /// `SETTLE_MAX`.
    pub(crate) fn send_and_settle(
        &mut self,
        host: HostId,
        line: &str,
        input: Option<&str>,
        limit: SimDuration,
    ) -> Result<SentCommand, SessionError> {
        let before = self.cluster().simulation().committed_entries();
        let command = self.send(host, line, input, limit)?;
        let has_written = self.cluster().simulation().committed_entries() != before;
        let Some(output) = self.output(&command)?.filter(|_| has_written) else { return Ok(command) };
        let quiet = QUIET.max(output.took + output.took);
        let end = self.cluster().now() + SETTLE_MAX;
        loop {
            let committed = self.cluster().simulation().committed_entries();
            self.advance_to(end.min(self.cluster().now() + quiet));
            if self.cluster().simulation().committed_entries() == committed || self.cluster().now() >= end {
                self.waiting = Waiting::after_write(self.cluster().now());
                return Ok(command);
            }
        }
    }
}
