//! The docker clients of one host, and the engine's side of their API calls (decisions: commands).
//!
//! A client sends its requests to its own engine, without delay. On a manager, the engine passes them to the manager
//! component, which answers them or forwards them to the leader. The engine waits for at most 20 s. Clients are
//! processes of their own, so they survive the engine and receive an error when it dies.
use std::collections::VecDeque;

use super::{Engine, EngineAnswer, EngineState, own_networks};
use crate::client::{Ask, ClientError, CommandRun, in_deploy_order};
use crate::kernel::queue::TimerId;
use crate::kernel::{SimDuration, SimTime, SortedMap, StateDigest};
use crate::model::details::CommandDetails;
use crate::model::setup::{ClientCommand, Settings};
use crate::model::{CommandId, Fact, FactId, HostId};
use crate::protocol::{
    ApiCall, ApiRead, ApiRequest, CallError, CallId, CallResult, ClientTimer, Component, Effects,
    EngineRequest, HostRequest, Request, Response, RpcMessage, Timer,
};

/// How long a shell takes from the end of one client to the first request of the next.
const NEXT_CLIENT: SimDuration = SimDuration::from_millis(30);

/// The client processes of a host.
#[derive(Clone, Debug, StateDigest)]
pub(crate) struct DockerClients {
    #[digest(skip = "constant during a run")]
    seed: u64,
    #[digest(skip = "constant during a run")]
    call_limit: SimDuration,
    /// See [`NEXT_CLIENT`]. Zero in a simulation of bare SwarmKit, which has no docker client.
    #[digest(skip = "constant during a run")]
    pause: SimDuration,
    /// The remaining commands of each shell, by the next one.
    #[digest(debug)]
    next: SortedMap<CommandId, VecDeque<ClientCommand>>,
    /// Requests to the engine itself that it has not received yet.
    #[digest(debug)]
    asked: Vec<(CallId, EngineRequest)>,
    /// Clients whose request the engine has not accepted yet, in order.
    #[digest(items = held.iter().map(|(client, _)| client.command.id))]
    held: Vec<(Client, Ask)>,
    #[digest(items = waiting.iter().map(|(call, waiting)| (call.hashed(), &waiting.client)))]
    waiting: SortedMap<CallId, Waiting>,
    /// The details of finished commands that the cluster has not collected yet.
    #[digest(skip = "empty between events")]
    finished: Vec<(ClientCommand, CommandDetails)>,
}

/// A client with the remaining commands of its shell.
#[derive(Clone, Debug, StateDigest)]
struct Client {
    #[digest(value = command.id)]
    command: ClientCommand,
    run: CommandRun,
    #[digest(debug)]
    then: VecDeque<ClientCommand>,
    started: SimTime,
    /// The fact that recorded its start.
    fact: FactId,
    /// The fault that kept a leader from answering in time, if there was one.
    #[digest(skip = "the cause of a failure does not affect the run")]
    blame: Option<FactId>,
}

/// A client that waits for an answer.
#[derive(Clone, Debug)]
struct Waiting {
    client: Client,
    /// Requests to the swarm have a timeout, and so has the answer of a registry; requests to the engine itself have none.
    timeout: Option<TimerId>,
}

impl Waiting {
    fn asks_swarm(&self) -> bool {
        self.timeout.is_some() && !self.client.run.asks_registry()
    }
}

impl DockerClients {
    pub(crate) fn new(seed: u64, settings: &Settings) -> Self {
        DockerClients {
            seed,
            call_limit: settings.call_limit,
            pause: if settings.bare_swarmkit { SimDuration::ZERO } else { NEXT_CLIENT },
            waiting: SortedMap::new(),
            next: SortedMap::new(),
            asked: Vec::new(),
            held: Vec::new(),
            finished: Vec::new(),
        }
    }

    /// True if a client is about to read the output of containers.
    pub(crate) fn reads_logs(&self) -> bool {
        self.waiting.values().any(|waiting| waiting.client.run.prints_logs())
    }

    /// Runs commands one after the other.
    pub(crate) fn run(
        &mut self,
        mut commands: VecDeque<ClientCommand>,
        engine_state: &EngineState,
        effects: &mut Effects,
    ) {
        if let Some(command) = commands.pop_front() {
            let client = self.start(command, commands, engine_state, effects);
            self.proceed(client, engine_state, effects);
        }
    }

    /// Handles the answer to a call of one of the clients.
    pub(crate) fn handle(&mut self, message: RpcMessage, engine_state: &EngineState, effects: &mut Effects) {
        let RpcMessage::Answer { call, answer } = message else { return };
        self.answered(call, answer, engine_state, effects);
    }

    /// Handles an expired timer.
    pub(crate) fn fire(&mut self, timer: ClientTimer, engine_state: &EngineState, effects: &mut Effects) {
        match timer {
            ClientTimer::CallTimeout(call) => self.hang_up(call, engine_state, effects),
            ClientTimer::Next(command) => {
                let commands = self.take_commands(command);
                self.run(commands, engine_state, effects);
            }
        }
    }

    /// Takes the remaining commands of a shell, which begin with `next`.
    pub(crate) fn take_commands(&mut self, next: CommandId) -> VecDeque<ClientCommand> {
        self.next.remove(&next).unwrap_or_default()
    }

    /// The host on which the list that goes on with this command continues, if that is another one.
    pub(crate) fn next_host(&self, next: CommandId) -> Option<Option<HostId>> {
        self.next.get(&next)?.front()?.moves_to
    }

    /// Ends a call that has reached the engine's timeout.
    fn hang_up(&mut self, call: CallId, engine_state: &EngineState, effects: &mut Effects) {
        let asks_registry = self.waiting.get(&call).is_some_and(|waiting| waiting.client.run.asks_registry());
        if let Some(Waiting { client, .. }) = self.waiting.get_mut(&call).filter(|_| !asks_registry) {
            client.blame = effects.outages.of_manager(effects.host(), effects.host(), effects.now());
        }
        if !asks_registry {
            effects.send(effects.host(), RpcMessage::HangUp { call });
        }
        self.answered(call, Err(CallError::TimedOut), engine_state, effects);
    }

    /// Disconnects all waiting clients because the engine is gone.
    pub(crate) fn cut_off(&mut self, engine_state: &EngineState, effects: &mut Effects) {
        let calls: Vec<CallId> = self.waiting.keys().copied().collect();
        for call in calls {
            self.answered(call, Err(CallError::Reset), engine_state, effects);
        }
        self.engine_goes_on(engine_state, effects);
    }

    fn start(
        &mut self,
        command: ClientCommand,
        then: VecDeque<ClientCommand>,
        engine_state: &EngineState,
        effects: &mut Effects,
    ) -> Client {
        effects.set_cause(FactId::START);
        let line = command.line.clone();
        let fact = match command.is_recorded() {
            true => effects.fact(Fact::Command { command: command.id, host: effects.host(), line }),
            false => FactId::START,
        };

        let docker = in_deploy_order(&command.command, &engine_state.setup, self.seed);
        let mut run = CommandRun::new(docker, self.seed, engine_state);
        if let Some(version) = command.based_on {
            run.base_on(version);
        }
        Client { command, run, then, started: effects.now(), fact, blame: None }
    }

    /// Sends the client's next request, or ends its command.
    fn proceed(&mut self, mut client: Client, engine_state: &EngineState, effects: &mut Effects) {
        effects.set_cause(client.fact);
        while let Some(ask) = client.run.next_ask() {
            if self.has_to_wait(&ask, engine_state) {
                return self.held.push((client, ask));
            }
            match self.submit(client, ask, engine_state, effects) {
                Some(answered) => client = answered,
                None => return,
            }
        }
        let output = client.run.output();
        effects.set_cause(client.blame.filter(|_| output.exit > 0).unwrap_or(client.fact));
        if client.command.is_recorded() {
            effects.fact(Fact::Answer {
                command: client.command.id,
                exit: output.exit,
                stdout: output.stdout.into(),
                stderr: output.stderr.into(),
                took: effects.now().since(client.started),
            });
        }
        self.finished.push((client.command, output.details));
        if let Some(next) = client.then.front() {
            effects.set_timer(Timer::Client(ClientTimer::Next(next.id)), effects.now() + self.pause);
            self.next.insert(next.id, client.then);
        }
    }

    /// Submits a request. Returns the client if the answer is already known.
    fn submit(
        &mut self,
        mut client: Client,
        ask: Ask,
        engine_state: &EngineState,
        effects: &mut Effects,
    ) -> Option<Client> {
        match ask {
            Ask::Registry(_) if engine_state.engine == Engine::Down => {
                client.run.registry_answered();
                Some(client)
            }
            Ask::Registry(takes) => {
                let call = effects.ids.mint_call(Component::Client);
                let timer = Timer::Client(ClientTimer::CallTimeout(call));
                let timeout = Some(effects.set_timer(timer, effects.now() + takes));
                self.waiting.insert(call, Waiting { client, timeout });
                None
            }
            Ask::Engine(_) if engine_state.engine == Engine::Down => {
                client.run.engine_answered(Err(ClientError::NoEngine), effects.now());
                Some(client)
            }
            Ask::Engine(request) => {
                let call = effects.ids.mint_call(Component::Client);
                self.asked.push((call, request));
                self.waiting.insert(call, Waiting { client, timeout: None });
                None
            }
            Ask::Logs(tasks) => {
                let logs = engine_state.logs(tasks, self.seed, effects);
                client.run.logs_answered(logs, effects.now());
                Some(client)
            }
            Ask::Swarm(request, limit) => {
                let of_itself = own_networks::refusal(&request, engine_state, self.seed);
                let answer = match (of_itself, engine_state.engine.refusal()) {
                    (Some(error), _) => Err(error),
                    (None, Some(error)) => {
                        own_networks::answer(&request, engine_state, self.seed).unwrap_or(Err(error))
                    }
                    (None, None) => {
                        self.ask(client, request, limit, effects);
                        return None;
                    }
                };
                client.run.answered(answer, effects.now());
                Some(client)
            }
        }
    }

    /// True if the engine cannot accept a request yet. A request that changes the host's part in the swarm waits for
    /// all open requests to the swarm, and blocks later ones.
    fn has_to_wait(&self, ask: &Ask, engine_state: &EngineState) -> bool {
        let changes_node = |ask: &Ask| matches!(ask, Ask::Engine(EngineRequest::Swarm(_)));
        let is_info = matches!(ask, Ask::Engine(EngineRequest::Host(HostRequest::Info)));
        let asks_for_node = is_info || matches!(ask, Ask::Swarm(ApiRequest::Read(ApiRead::ListNodes(_)), _));
        let concerns_swarm = is_info || changes_node(ask) || matches!(ask, Ask::Swarm(..));
        engine_state.is_silent
            || (engine_state.hides_node && asks_for_node)
            || (changes_node(ask) && self.waiting.values().any(Waiting::asks_swarm))
            || (concerns_swarm && self.held.iter().any(|(_, earlier)| changes_node(earlier)))
    }

    /// True if any client waits for its engine to accept a request.
    pub(crate) fn are_held(&self) -> bool {
        !self.held.is_empty()
    }

    /// Submits the requests that the engine can accept now.
    pub(crate) fn engine_goes_on(&mut self, engine_state: &EngineState, effects: &mut Effects) {
        for (client, ask) in std::mem::take(&mut self.held) {
            if self.has_to_wait(&ask, engine_state) {
                self.held.push((client, ask));
                continue;
            }
            effects.set_cause(client.fact);
            if let Some(answered) = self.submit(client, ask, engine_state, effects) {
                self.proceed(answered, engine_state, effects);
            }
        }
    }

    /// Takes the requests to the engine itself that it has not received yet.
    pub(crate) fn take_asked(&mut self) -> Vec<(CallId, EngineRequest)> {
        std::mem::take(&mut self.asked)
    }

    /// Takes the details of the commands that have finished since the last call.
    pub(crate) fn take_finished(&mut self) -> Vec<(ClientCommand, CommandDetails)> {
        std::mem::take(&mut self.finished)
    }

    /// Handles an answer of the engine itself.
    pub(crate) fn engine_answered(
        &mut self,
        call: CallId,
        answer: EngineAnswer,
        engine_state: &EngineState,
        effects: &mut Effects,
    ) {
        let Some(Waiting { mut client, .. }) = self.waiting.remove(&call) else { return };
        client.run.engine_answered(answer, effects.now());
        self.proceed(client, engine_state, effects);
    }

    fn ask(
        &mut self,
        client: Client,
        request: ApiRequest,
        limit: Option<SimDuration>,
        effects: &mut Effects,
    ) {
        let call = effects.ids.mint_call(Component::Client);
        let timer = Timer::Client(ClientTimer::CallTimeout(call));
        let timeout = Some(effects.set_timer(timer, effects.now() + limit.unwrap_or(self.call_limit)));
        let based_on = client.run.version_for(&request);
        let request = Box::new(ApiCall { request, based_on });
        effects.send(effects.host(), RpcMessage::Request { call, request: Request::Api(request) });
        self.waiting.insert(call, Waiting { client, timeout });
    }

    fn answered(
        &mut self,
        call: CallId,
        answer: CallResult,
        engine_state: &EngineState,
        effects: &mut Effects,
    ) {
        let Some(Waiting { mut client, timeout }) = self.waiting.remove(&call) else { return };
        let Some(timeout) = timeout else {
            // Requests to the engine itself only end this way if it dies.
            let error = ClientError::Engine((&CallError::Reset).into());
            client.run.engine_answered(Err(error), effects.now());
            return self.proceed(client, engine_state, effects);
        };
        effects.cancel_timer(timeout);
        if client.run.asks_registry() {
            client.run.registry_answered();
            return self.proceed(client, engine_state, effects);
        }
        let result = match answer {
            Ok(Response::Api(result)) => result.map_err(ClientError::Refused),
            Ok(response) => unreachable!("{call:?} is a call to the control API, not for {response:?}"),
            Err(CallError::TimedOut) => Err(ClientError::TimedOut),
            Err(error) => Err(ClientError::Engine((&error).into())),
        };
        // If no leader answers a request about networks, the engine answers from its own knowledge.
        let is_unanswered = matches!(result, Err(ClientError::Engine(_) | ClientError::TimedOut));
        let request = client.run.request().expect("the call is a request to the swarm");
        let result = match is_unanswered {
            true => own_networks::answer(request, engine_state, self.seed).unwrap_or(result),
            false => own_networks::amended(request, result, engine_state, self.seed),
        };
        client.run.answered(result, effects.now());
        self.proceed(client, engine_state, effects);
        self.engine_goes_on(engine_state, effects);
    }
}
