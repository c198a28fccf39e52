//! One statement while it runs: where its output goes, its limits, and how its commands reach the cluster.
use shell::{self as language, Execution, MISUSE, Stream};
use sim_core::View;
use sim_core::cluster::engine_local::HostView;
use sim_core::kernel::{SimDuration, SimTime};
use sim_core::model::setup::{Exchange, Printed};
use sim_core::model::{HostId, NodeRole};
use sim_core::run::HostState;
use stacks::Client;

use super::action::{Action, ActionKind, Performed, Workbench};
use super::prose::Place;
use super::shell::{MissingHost, Shell, TYPING};
use super::statements::{Flaw, Statement};
use crate::Cluster;
use crate::limits::{self, Budget, Exceeded};

/// The exit code of a command that was interrupted with Ctrl-C.
pub(super) const INTERRUPTED: u8 = 130;
const MILLISECOND: SimDuration = SimDuration::from_millis(1);
/// The longest step of a wait.
const STEP_MAX: SimDuration = SimDuration::from_millis(200);

/// The exit code of a command, or why the statement does not go on after it.
pub(super) type Outcome = Result<u8, Stop>;
pub(super) type Stop = language::Stop<MissingHost>;

pub(super) struct Job<'a> {
    pub(super) shell: &'a mut Shell,
    bench: &'a mut dyn Workbench,
    pub(super) client: &'a Client<'a>,
    pub(super) exchange: Exchange,
    pub(super) execution: Execution,
    /// The lines that were pasted as the output of the statement.
    pub(super) pasted_output: Vec<String>,
    /// True if the statement was taken from a page.
    pub(super) is_of_page: bool,
    /// The role that its page gives a node that joins.
    pub(super) joins_as: Option<NodeRole>,
    /// True if the last thing that took time was not `sleep`.
    pub(super) needs_pause: bool,
    /// The index of the statement among the steps of the shell.
    pub(super) step: Option<usize>,
    commands: Budget,
    text: Budget,
    /// The limit that printing has exceeded.
    exceeded: Option<Exceeded>,
    /// True after a condition that the shell did not understand, on which no further command may depend.
    is_undecided: bool,
    /// True after a mistake that may be the lab's: a real machine may run the line.
    is_beyond_lab: bool,
}

impl<'a> Job<'a> {
    pub(super) fn new(shell: &'a mut Shell, bench: &'a mut dyn Workbench, client: &'a Client<'a>) -> Self {
        Job {
            exchange: Exchange::new(bench.cluster().now(), shell.host, String::new()),
            shell,
            bench,
            client,
            execution: Execution::default(),
            pasted_output: Vec::new(),
            is_of_page: false,
            joins_as: None,
            needs_pause: false,
            step: None,
            commands: Budget::new(&limits::SHELL_COMMANDS),
            text: Budget::new(&limits::SHELL_TEXT),
            exceeded: None,
            is_undecided: false,
            is_beyond_lab: false,
        }
    }

    pub(super) fn statement(&mut self, statement: &Statement) -> Outcome {
        let parsed = statement.parsed.as_ref();
        self.exchange.line =
            masking::mask(parsed.map_or(&statement.first_line, |parsed| &parsed.shown)).into_owned();
        self.pasted_output.clone_from(&statement.pasted_output);
        self.is_of_page = statement.is_of_page;
        self.joins_as = statement.joins_as;
        for (key, name) in &statement.remarks {
            self.note(key, &[("name", name)]);
        }
        self.keep_named_hosts(&statement.text)?;
        if let Some(Place::Host(name)) = &statement.place {
            self.keep_named_hosts(name)?;
        }
        self.leave_container_for(statement);
        self.follow_prompt(statement)?;
        self.leave_dead_host();
        if let Some(members) = statement.needs_swarm {
            self.form_swarm(members, statement)?;
        }
        self.adopt_node_name(statement)?;
        self.find_host_for(statement);
        self.exchange.host = self.shell.host;
        self.exchange.container = self.shell.container();
        self.add_statement(statement);
        if statement.is_straightened {
            self.note("shell-straightened", &[]);
        }
        if statement.skipped_lines > 0 {
            self.note("shell-skipped-output", &[("count", &statement.skipped_lines.to_string())]);
        }
        let members = if statement.is_of_page { self.running_members() } else { Vec::new() };
        let outcome = match parsed {
            _ if statement.is_of_page
                && (statement.has_container_prompt || statement.is_for_container)
                && self.shell.inside.is_none() =>
            {
                self.note("shell-page-no-container", &[]);
                Ok(0)
            }
            Ok(script) => language::run(self, script).and_then(|exit| self.check_text().map(|()| exit)),
            Err(Flaw::Syntax(_)) if statement.assigns_array() => {
                Ok(self.mistake("sh: arrays are not supported", "shell-array", &[]))
            }
            Err(Flaw::Syntax(error)) => Ok(self.syntax_error(error)),
            Err(Flaw::Function) => Ok(self.mistake("sh: functions are not supported", "shell-function", &[])),
            Err(Flaw::Limit(exceeded)) => Ok(self.refuse_excess(*exceeded)),
            Err(Flaw::NoCommands) => {
                Ok(self.mistake("sh: this page has no commands", "shell-page-empty", &[]))
            }
            Err(Flaw::Placeholder(name)) => {
                self.note("shell-skipped-placeholder", &[("name", name)]);
                Ok(0)
            }
        };
        if statement.is_of_page && matches!(outcome, Ok(0)) {
            self.compare_with_page(statement);
        }
        self.report_missing_paths()?;
        self.wait_after_loss(&members)?;
        if statement.joins_others && matches!(outcome, Ok(0)) {
            self.join_others()?;
        }
        if let Err(Stop::Exit(code)) = outcome
            && !self.exit_container(code)?
        {
            match self.shell.came_from.pop() {
                Some(host) => self.shell.move_to(host),
                // A page goes on after it has left a terminal.
                None => self.shell.has_ended = !statement.is_of_page,
            }
        }
        outcome
    }

    pub(super) fn finish(mut self, exit: u8) -> Exchange {
        self.finish_step();
        if self.is_beyond_lab {
            self.shell.not_understood.push(self.exchange.line.lines().next().unwrap_or_default().to_owned());
        }
        self.leave_dead_host();
        if !self.answers(self.shell.host) && self.shell.inside.is_none() {
            self.note("shell-all-off", &[("host", &self.name_of(self.shell.host))]);
        }
        let now = self.now();
        self.shell.scope.status = exit;
        self.shell.ready = if self.needs_pause { now + TYPING } else { now };
        (self.exchange.ended, self.exchange.exit) = (now, exit);
        self.exchange
    }

    /// Prints to standard output.
    pub(super) fn print(&mut self, text: &str) {
        self.print_to(Stream::Out, text);
    }

    /// Prints to standard error.
    pub(super) fn print_error(&mut self, text: &str) {
        self.print_to(Stream::Error, text);
    }

    fn print_to(&mut self, stream: Stream, text: &str) {
        if self.has_room_for(text.len())
            && let Some(stream) = self.execution.write(stream, text)
        {
            self.add_output(stream, text);
        }
    }

    /// Adds text that is not redirected to the exchange.
    pub(super) fn add_output(&mut self, stream: Stream, text: &str) {
        match (stream, self.exchange.output.last_mut()) {
            _ if text.is_empty() => {}
            (Stream::Out, Some(Printed::Out(last))) | (Stream::Error, Some(Printed::Error(last))) => {
                *last += text
            }
            (Stream::Out, _) => self.exchange.output.push(Printed::Out(text.to_owned())),
            (Stream::Error, _) => self.exchange.output.push(Printed::Error(text.to_owned())),
        }
    }

    /// Counts text against the limits. If there is too much, the statement ends before its next command.
    pub(super) fn has_room_for(&mut self, bytes: usize) -> bool {
        if self.exceeded.is_none() {
            self.exceeded = self.text.spend(bytes).and_then(|()| self.shell.text.spend(bytes)).err();
        }
        self.exceeded.is_none()
    }

    /// Adds a remark of the lab, which neither pipes nor files get. The same one is not repeated.
    pub(super) fn note(&mut self, key: &'static str, values: &[(&'static str, &str)]) {
        let note =
            Printed::Note(key, values.iter().map(|(name, value)| (*name, (*value).to_owned())).collect());
        if !self.exchange.output.contains(&note) {
            self.exchange.output.push(note);
        }
    }

    /// Prints the error of a command that was understood. Returns the exit code 1.
    pub(super) fn fail(&mut self, problem: &str) -> u8 {
        self.print_error(&format!("{problem}\n"));
        1
    }

    /// Reports something that the shell does not understand, with a note on what to do. No redirection hides it.
    pub(super) fn mistake(
        &mut self,
        problem: &str,
        key: &'static str,
        values: &[(&'static str, &str)],
    ) -> u8 {
        self.refuse(problem);
        self.note(key, values);
        MISUSE
    }

    /// Reports something that the shell does not understand, without a note. Returns the exit code.
    pub(super) fn refuse(&mut self, problem: &str) -> u8 {
        self.is_beyond_lab = true;
        self.report_mistake(problem)
    }

    /// Reports a line that cannot run here. Alone, it means that a real machine refuses the line too. Returns the exit code.
    pub(super) fn report_mistake(&mut self, problem: &str) -> u8 {
        self.exchange.is_mistake = true;
        self.is_undecided |= self.shell.scope.conditions > 0;
        self.exchange.output.push(Printed::Error(format!("{problem}\n")));
        MISUSE
    }

    /// Reports arguments that a command does not take.
    pub(super) fn usage(&mut self, usage: &str) -> Outcome {
        Ok(self.mistake(&format!("Usage: {usage}"), "shell-only-these", &[]))
    }

    /// Ends the statement if it has exceeded a limit.
    pub(super) fn within<T>(&mut self, checked: Result<T, Exceeded>) -> Result<T, Stop> {
        checked.map_err(|exceeded| Stop::Abort(self.refuse_excess(exceeded)))
    }

    pub(super) fn refuse_excess(&mut self, exceeded: Exceeded) -> u8 {
        self.mistake(
            &format!("sh: {exceeded}"),
            "shell-limit",
            &[("hint", exceeded.help()), ("kind", exceeded.limit.name)],
        )
    }

    /// Counts a command against the limits.
    pub(super) fn count_command(&mut self) -> Result<(), Stop> {
        if self.is_undecided {
            self.note("shell-undecided", &[]);
            return Err(Stop::Abort(MISUSE));
        }
        if self.commands.spend(1).is_err() {
            self.note("shell-endless", &[("count", &limits::SHELL_COMMANDS.max.to_string())]);
            return Err(Stop::Abort(INTERRUPTED));
        }
        let counted = self.shell.commands.spend(1);
        self.within(counted)?;
        self.check_text()
    }

    /// Ends the statement if it has made too much text.
    pub(super) fn check_text(&mut self) -> Result<(), Stop> {
        let exceeded = self.exceeded.take();
        self.within(exceeded.map_or(Ok(()), Err))
    }

    pub(super) fn cluster(&self) -> &Cluster {
        self.bench.cluster()
    }

    pub(super) fn view(&self) -> View<'_> {
        self.cluster().simulation().view()
    }

    /// The containers, images and ports of a host.
    pub(super) fn host_view(&self, host: HostId) -> HostView<'_> {
        self.cluster().simulation().host_view(host)
    }

    pub(super) fn now(&self) -> SimTime {
        self.cluster().now()
    }

    pub(super) fn name_of(&self, host: HostId) -> String {
        self.cluster().objects().names().host(host).to_owned()
    }

    pub(super) fn state_of(&self, host: HostId) -> HostState {
        self.cluster().simulation().host_state(host)
    }

    pub(super) fn why(&self, name: &str) -> Result<String, String> {
        self.bench.why(name)
    }

    pub(super) fn has_whole_past(&self) -> bool {
        self.bench.has_whole_past()
    }

    /// Does something to the cluster now.
    pub(super) fn act(&mut self, action: ActionKind) -> Result<Performed, Stop> {
        // In a scenario, the entries of the timeline and repairs come first at their instant.
        if self.cluster().simulation().next_stimulus_time() == Some(self.now()) {
            self.pass(MILLISECOND)?;
        }
        self.needs_pause = true;
        self.bench.perform(Action(action)).ok_or(Stop::Abort(1))
    }

    /// Lets time pass.
    pub(super) fn pass(&mut self, span: SimDuration) -> Result<(), Stop> {
        let nanoseconds = self.now().since(self.exchange.at).as_nanos().saturating_add(span.as_nanos());
        self.within(
            limits::SHELL_HOURS.check(nanoseconds.div_ceil(SimDuration::from_secs(3_600).as_nanos())),
        )?;
        let end = self.now() + span;
        self.bench.advance_to(end);
        // Otherwise the engine has failed or was interrupted, which the owner of the cluster reports.
        if self.now() < end { Err(Stop::Abort(1)) } else { Ok(()) }
    }

    /// Lets time pass until `look` finds something, at most for `limit`. It looks less often the longer it takes.
    pub(super) fn wait_for<T>(
        &mut self,
        limit: SimDuration,
        mut look: impl FnMut(&Cluster) -> Option<T>,
    ) -> Result<Option<T>, Stop> {
        let start = self.now();
        loop {
            let (found, waited) = (look(self.cluster()), self.now().since(start));
            if found.is_some() || waited >= limit {
                return Ok(found);
            }
            let step = SimDuration::from_millis(waited.as_millis() / 8).clamp(MILLISECOND, STEP_MAX);
            self.pass(step.min(limit.saturating_sub(waited)))?;
        }
    }
}
