//! The public face of the crate, which passes calls on to `routes`, `control` and `session`.
use reports::locale::Locale;
use scenarios::ScenarioErrors;
use scenarios::cluster::{Cluster, SimDuration, SimTime};
use scenarios::lab::Exchange;
use sim_core::model::HostId;
use stacks::Client;

use crate::clients::{Caller, Clients, Outcome};
use crate::control::{self, ControlAnswer};
use crate::http::{Request, Response};
use crate::measures;
use crate::routes::{self, Events, Logs, Pending, ReadCache, Reply};
use crate::session::{SessionError, SessionState};
use crate::stubs::Stubs;

/// A cluster that clients talk to.
pub struct Session {
    pub(crate) state: SessionState<Stubs>,
    cache: ReadCache,
    clients: Clients,
    /// The current real time, since the beginning of 2026.
    real_time: SimDuration,
}

impl Session {
    /// Starts the cluster of a scenario. Its timeline lies ahead, and its expectations are not checked. `label` names the
    /// scenario in errors, and `epoch` is the current real time, since the beginning of 2026.
    ///
    /// # Errors
    /// If the text is not a scenario.
    pub fn new(text: &str, label: &str, epoch: SimDuration) -> Result<Self, ScenarioErrors> {
        Session::with_files(text, label, epoch, &Client::without_files())
    }

    /// Like [`Self::new`], for a timeline that refers to files, such as stack files. `client` is used only here: requests
    /// never read files.
    ///
    /// # Errors
    /// If the text is not a scenario.
    pub fn with_files(
        text: &str,
        label: &str,
        epoch: SimDuration,
        client: &Client<'_>,
    ) -> Result<Self, ScenarioErrors> {
        Ok(Session {
            state: SessionState::new(text, label, epoch, client)?,
            cache: ReadCache::default(),
            clients: Clients::default(),
            real_time: epoch,
        })
    }

    /// The cluster.
    #[must_use]
    pub fn cluster(&self) -> &Cluster {
        self.state.cluster()
    }

    /// Sets the current real time, since the beginning of 2026. A stream with `until` ends once either real or virtual
    /// time has reached it. Timestamps do not depend on it.
    pub fn set_real_time(&mut self, now: SimDuration) {
        self.real_time = now;
    }

    /// Says whether the caller lets time stand still. If so, time passes for clients that wait: a write until it is
    /// answered, the progress display of `docker`, and a client that polls after a write. Off at first.
    pub fn set_runs_on_demand(&mut self, is_on: bool) {
        self.state.runs_on_demand = is_on;
    }

    /// The names of all hosts, managers first.
    pub fn hosts(&self) -> impl Iterator<Item = (HostId, &str)> {
        self.cluster().objects().names().hosts()
    }

    /// The header `Swarm` of a host's response to a ping, such as `active/manager` or `inactive`.
    #[must_use]
    pub fn swarm_state(&self, host: HostId) -> String {
        let Ok(engine) = self.cluster().simulation().engine(host) else { return "inactive".to_owned() };
        let membership = engine.membership();
        membership.role.map_or(membership.state.to_owned(), |role| format!("{}/{role}", membership.state))
    }

    /// Runs the cluster up to a time, unless it has passed.
    pub fn advance_to(&mut self, time: SimTime) {
        self.state.advance_to(time);
    }

    /// What went wrong, if the simulator has panicked. Until the session goes back, time then stands still and requests
    /// get the status 500. It can still be saved.
    #[must_use]
    pub fn failure(&self) -> Option<SessionError> {
        self.state.check_engine().err()
    }

    fn failure_response(&self) -> Option<Response> {
        self.failure().map(|SessionError(problem)| Response::error(500, &problem))
    }

    /// Answers a request to the engine of a host. While that engine does not run, the request stays pending.
    pub fn answer(&mut self, host: HostId, request: &Request) -> Reply {
        self.answer_to(Caller::default(), host, request)
    }

    /// Answers a request like [`Self::answer`]. With the caller, the page can show the requests of one docker command as
    /// one line.
    pub fn answer_to(&mut self, caller: Caller, host: HostId, request: &Request) -> Reply {
        if let Some(response) = self.failure_response() {
            return Reply::Done(response);
        }
        let received = self.clients.receive(self.state.cluster(), host, caller, request);
        let reply = routes::answer(&mut self.state, &mut self.cache, host, request);
        if let Some(received) = received.filter(|_| self.failure().is_none()) {
            let outcome = match &reply {
                Reply::Done(response) => Outcome::Answered(response),
                Reply::Pending(pending) => pending.command().map_or(Outcome::Open, Outcome::Awaits),
                Reply::Events(_) | Reply::Logs(_) | Reply::Repeated(_) => Outcome::Open,
            };
            self.clients.note(&mut self.state, received, &outcome);
        }
        self.failure_response().map_or(reply, Reply::Done)
    }

    /// The response to a pending request, if it is ready.
    #[must_use]
    pub fn finished(&self, host: HostId, pending: &Pending) -> Option<Response> {
        self.failure_response().or_else(|| pending.poll(&self.state, host))
    }

    /// The events since the last call, one JSON object per line. `None` at the end of the stream.
    #[must_use]
    pub fn more_events(&self, events: &mut Events) -> Option<String> {
        self.state.check_engine().ok()?;
        events.poll(&self.state, self.real_time)
    }

    /// The log lines since the last call. `None` at the end of the stream.
    #[must_use]
    pub fn more_logs(&self, logs: &mut Logs) -> Option<Vec<u8>> {
        self.state.check_engine().ok()?;
        logs.poll(&self.state, self.real_time)
    }

    /// Runs a `ctl` command and returns its output. [`CONTROL_HELP`](crate::CONTROL_HELP) lists the commands; `pause` and
    /// `speed` are left to the caller, who owns the clock.
    ///
    /// # Errors
    /// If the command is unknown or fails.
    pub fn control(&mut self, line: &str) -> Result<String, SessionError> {
        self.control_in_detail(line)?.into_text()
    }

    /// Runs a `ctl` command. Lines of the lab shell come back with their streams and exit codes, also if they fail.
    ///
    /// # Errors
    /// If the command is unknown, or is one of `ctl` itself and fails.
    pub fn control_in_detail(&mut self, line: &str) -> Result<ControlAnswer, SessionError> {
        control::run(&mut self.state, line)
    }

    /// Runs lines of the lab shell, and lets time pass until the last one has ended. They read no files of this machine.
    ///
    /// # Errors
    /// If the simulator has panicked.
    pub fn enter(&mut self, text: &str) -> Result<Vec<Exchange>, SessionError> {
        self.state.enter(text)
    }

    /// Reads metrics, impact, traffic or time series. `target` is a path with its query, such as `/series?step=10s`.
    #[must_use]
    pub fn measure(&self, target: &str) -> Response {
        if let Some(response) = self.failure_response() {
            return response;
        }
        let request = Request::new("GET", target, String::new());
        request.and_then(|request| measures::answer(&self.state, &request)).unwrap_or_else(|refusal| refusal)
    }

    /// The run so far as JSON for the page.
    #[must_use]
    pub fn page(&self) -> String {
        self.page_in(Locale::ENGLISH)
    }

    /// The run so far as JSON for the page, with its sentences in the language of `locale`.
    #[must_use]
    pub fn page_in(&self, locale: Locale) -> String {
        self.state.page(locale)
    }

    /// The text of a scenario that repeats the session so far. It ends now, or at the end of the original scenario if that
    /// still has entries or expectations to come.
    ///
    /// # Errors
    /// Never: the text has been parsed before.
    pub fn scenario(&self) -> Result<String, ScenarioErrors> {
        self.state.scenario()
    }
}
