//! What the routes need of a cluster. A served session lets time pass for a request, and the run of a controller does not.
use scenarios::cluster::{Cluster, CommandOutput, SimDuration};
use sim_core::model::HostId;

use crate::clock::Clock;
use crate::session::{SentCommand, SessionError, SessionState};
use crate::stubs::Stubs;

/// A cluster that answers requests.
pub(crate) trait Backend {
    fn cluster(&self) -> &Cluster;

    fn stubs(&self) -> &Stubs;

    fn clock(&self) -> Clock;

    /// Sends a command line with its standard input. Up to `limit` may pass for its answer.
    fn send(
        &mut self,
        host: HostId,
        line: &str,
        input: Option<&str>,
        limit: SimDuration,
    ) -> Result<SentCommand, SessionError>;

    /// The output of a command, once it has been answered.
    fn output(&self, command: &SentCommand) -> Result<Option<CommandOutput>, SessionError>;

    /// The session, for the routes that run programs in containers. None for a controller.
    fn session(&mut self) -> Option<&mut SessionState<Stubs>>;
}

impl Backend for SessionState<Stubs> {
    fn cluster(&self) -> &Cluster {
        self.cluster()
    }

    fn stubs(&self) -> &Stubs {
        self.extra()
    }

    fn clock(&self) -> Clock {
        self.clock()
    }

    fn send(
        &mut self,
        host: HostId,
        line: &str,
        input: Option<&str>,
        limit: SimDuration,
    ) -> Result<SentCommand, SessionError> {
        self.send_and_settle(host, line, input, limit)
    }

    fn output(&self, command: &SentCommand) -> Result<Option<CommandOutput>, SessionError> {
        self.output(command)
    }

    fn session(&mut self) -> Option<&mut SessionState<Stubs>> {
        Some(self)
    }
}
