//! The clients of one source: when they send, where to, and what they do after a failure.
use sim_core::kernel::{EventQueue, SimDuration, SimTime, Stream};
use sim_core::model::setup::{EntryCheck, Load, SynRetransmission};

use super::{Failure, Loss, Origin, Route, Tally, Traffic, World};
use crate::kube_proxy::KubeProxies;
use crate::store::{NodeId, PodId};

/// The shortest time between the end of a request and the next one of the same user.
const PAUSE_MIN: SimDuration = SimDuration::from_millis(1);

#[derive(Clone, Copy, Debug)]
struct Request {
    sent: SimTime,
    /// When the present attempt began.
    began: SimTime,
    retries: u8,
    /// The number of its client.
    client: usize,
}

#[derive(Clone, Copy, Debug)]
enum Event {
    /// A user sends the next request.
    Send(usize),
    /// A SYN goes to a node for the nth time, and perhaps along the route of the earlier ones.
    Syn(Request, NodeId, Option<Route>, u32),
    /// The process that has started at this time is done.
    Answer(Request, Route, SimTime),
    Fail(Request, Loss),
    CheckEntries(EntryCheck),
}

/// A node behind a load balancer.
#[derive(Clone, Copy, Debug)]
struct Entry {
    node: NodeId,
    is_used: bool,
    /// How many checks in a row have said otherwise.
    doubts: u32,
}

pub(crate) struct Source<'a> {
    traffic: &'a Traffic,
    service: usize,
    /// When the next request of a source with a rate is sent.
    next: SimTime,
    queue: EventQueue<Event>,
    /// The time of the next event of the cluster.
    horizon: SimTime,
    entries: Vec<Entry>,
    /// The nodes of the pods that send, until the cluster changes.
    senders: Option<Vec<NodeId>>,
    turn: usize,
    /// The kept connection of each client, with the start of its process.
    connections: Vec<Option<(Route, SimTime)>>,
    tally: Tally,
    rng: Stream,
}

impl<'a> Source<'a> {
    pub(crate) fn new(traffic: &'a Traffic, proxies: &KubeProxies, seed: u64, index: usize) -> Self {
        let mut rng = Stream::named(seed, &format!("kubernetes/traffic/{index}"));
        let (mut queue, mut entries, mut next) = (EventQueue::new(), Vec::new(), SimTime::FAR_FUTURE);
        match traffic.load {
            Load::Constant(_) | Load::Poisson(_) => next = traffic.begins,
            Load::Users { users, think } => (0..users as usize).for_each(|user| {
                queue.push(traffic.begins + rng.span(SimDuration::ZERO, think.mean()), Event::Send(user));
            }),
            Load::OnDemand => {}
        }
        if let Origin::Outside(nodes, check) = &traffic.origin {
            entries.extend(nodes.iter().map(|node| Entry { node: *node, is_used: true, doubts: 0 }));
            if let Some(check) = check {
                queue.push(traffic.begins + check.every, Event::CheckEntries(*check));
            }
        }
        Source {
            traffic,
            service: proxies.index_of(&traffic.service).expect("proxies follow the Service of each source"),
            next,
            queue,
            horizon: SimTime::ZERO,
            entries,
            senders: None,
            turn: 0,
            connections: vec![None; traffic.client.kept_connections as usize],
            tally: Tally::default(),
            rng,
        }
    }

    pub(crate) fn finish(self) -> Tally {
        self.tally
    }

    fn end(&self) -> SimTime {
        self.traffic.begins + self.traffic.lasts
    }

    /// Does all that happens before a time. The cluster does not change until then.
    pub(crate) fn advance(&mut self, world: &World<'_>, before: SimTime) {
        (self.horizon, self.senders) = (before, None);
        loop {
            let queued = self.queue.peek_time().unwrap_or(SimTime::FAR_FUTURE);
            let now = queued.min(self.next);
            if now >= before {
                return;
            }
            if queued > now {
                self.next = match self.traffic.load {
                    _ if now >= self.end() => SimTime::FAR_FUTURE,
                    Load::Constant(interval) => now + interval,
                    Load::Poisson(mean) => now + self.rng.exponential(mean),
                    Load::Users { .. } | Load::OnDemand => SimTime::FAR_FUTURE,
                };
                self.send(world, now, self.tally.sent as usize);
            } else if let Some((_, event)) = self.queue.pop() {
                self.handle(world, now, event);
            }
        }
    }

    fn handle(&mut self, world: &World<'_>, now: SimTime, event: Event) {
        match event {
            Event::Send(user) => self.send(world, now, user),
            Event::Syn(request, entry, route, earlier) => {
                self.syn(world, now, request, entry, route, earlier)
            }
            Event::Answer(request, route, started) => self.answer(world, now, request, route, started),
            Event::Fail(request, loss) => self.fail(world, now, request, loss),
            Event::CheckEntries(check) => self.check_entries(world, now, check),
        }
    }

    fn send(&mut self, world: &World<'_>, now: SimTime, client: usize) {
        if now >= self.end() {
            return;
        }
        if matches!(self.traffic.origin, Origin::Pods(_)) && self.senders(world).is_empty() {
            // Without a running pod, nobody sends.
            return self.think(now + SimDuration::from_millis(100), client);
        }
        self.tally.sent += 1;
        let request = Request { sent: now, began: now, retries: 0, client };
        let kept = self.connection(client).and_then(Option::take);
        // A client notices a connection that was closed, but not one whose other end has vanished.
        match kept.map(|(route, started)| (route, started, world.connect(route, now))) {
            Some((route, started, Ok(accepted))) if accepted == started => {
                self.serve(world, now, request, route, started)
            }
            Some((.., Err(Failure::Silence(loss)))) if loss != Loss::Terminating => {
                self.time_out(now, request, loss)
            }
            Some(_) | None => self.attempt(world, now, request),
        }
    }

    fn connection(&mut self, client: usize) -> Option<&mut Option<(Route, SimTime)>> {
        let place = client.checked_rem(self.connections.len())?;
        self.connections.get_mut(place)
    }

    fn senders(&mut self, world: &World<'_>) -> &[NodeId] {
        self.senders.get_or_insert_with(|| {
            let Origin::Pods(name) = &self.traffic.origin else { return Vec::new() };
            let pods = world.store.find(name).into_iter().flat_map(|id| world.store.pods_of(id));
            let nodes = pods
                .filter(|pod| world.kubelets.process(*pod).is_some())
                .filter_map(|pod| world.store[pod].node);
            nodes.filter(|node| world.hosts[*node].answers()).collect()
        })
    }

    /// Opens a connection through the next node.
    fn attempt(&mut self, world: &World<'_>, now: SimTime, request: Request) {
        let mut entry = None;
        if let Origin::Pods(_) = self.traffic.origin {
            let turn = self.turn;
            let senders = self.senders(world);
            entry = turn.checked_rem(senders.len()).map(|place| senders[place]);
            self.turn += 1;
        }
        for _ in 0..self.entries.len() {
            let candidate = self.entries[self.turn % self.entries.len()];
            self.turn += 1;
            if candidate.is_used {
                entry = Some(candidate.node);
                break;
            }
        }
        match entry {
            Some(entry) => self.syn(world, now, request, entry, None, 0),
            None => self.fail(world, now, request, Loss::EntryLost),
        }
    }

    /// Where the rules of a node send a new connection: to an endpoint at random, or to its own pod with that host port.
    fn route(&mut self, world: &World<'_>, entry: NodeId) -> Result<Route, Failure> {
        if !world.hosts[entry].answers() {
            return Err(Failure::Silence(Loss::EntryLost));
        }
        let (wanted, is_inside) = (self.traffic.port, self.entries.is_empty());
        let through_service =
            world.proxies.rule(entry, self.service).filter(|rule| !rule.pods.is_empty()).and_then(|rule| {
                let node_port =
                    || rule.node_ports.iter().find(|port| port.outside == wanted).map(|port| port.inside);
                let port = if is_inside { wanted } else { node_port()? };
                Some((rule.pods[self.rng.below(rule.pods.len() as u64) as usize], port))
            });
        let host_port = |pod: PodId| {
            let ports = &world.store.template(pod).host_ports;
            ports.iter().find(|port| port.outside == wanted && !is_inside).map(|port| (pod, port.inside))
        };
        let found = through_service.or_else(|| world.kubelets.running_on(entry).find_map(host_port));
        let route =
            found.and_then(|(pod, port)| Some(Route { entry, pod, node: world.store[pod].node?, port }));
        route.ok_or(Failure::Refused(Loss::NoEndpoint))
    }

    fn syn(
        &mut self,
        world: &World<'_>,
        now: SimTime,
        request: Request,
        entry: NodeId,
        route: Option<Route>,
        earlier: u32,
    ) {
        let route = route.map_or_else(|| self.route(world, entry), Ok);
        match route.and_then(|route| Ok((route, world.connect(route, now)?))) {
            Ok((route, started)) => self.serve(world, now, request, route, started),
            Err(Failure::Refused(loss)) => self.fail(world, now, request, loss),
            Err(Failure::Silence(loss)) => {
                let is_linear = self.traffic.retransmission == SynRetransmission::Linear;
                let again = now
                    + SimDuration::from_secs(1 << earlier.saturating_sub(4 * u32::from(is_linear)).min(10));
                let gives_up =
                    request.began + self.traffic.client.connect_timeout.min(self.traffic.client.timeout);
                match again < gives_up {
                    true => self.queue.push(again, Event::Syn(request, entry, route.ok(), earlier + 1)),
                    false => self.queue.push(gives_up, Event::Fail(request, loss)),
                };
            }
        }
    }

    fn serve(&mut self, world: &World<'_>, now: SimTime, request: Request, route: Route, started: SimTime) {
        let program = world.program(route);
        let done = now + program.takes.draw(&mut self.rng);
        if program.hangs_from.is_some_and(|age| now >= started + age)
            || done > request.began + self.traffic.client.timeout
        {
            self.time_out(now, request, Loss::Timeout);
        } else if done < self.horizon && self.connections.is_empty() {
            // Nothing can come in between.
            self.answer(world, done, request, route, started);
        } else {
            self.queue.push(done, Event::Answer(request, route, started));
        }
    }

    fn answer(&mut self, world: &World<'_>, now: SimTime, request: Request, route: Route, started: SimTime) {
        match world.answer(route, started) {
            Ok(()) => {
                self.tally.answered += 1;
                self.connection(request.client).into_iter().for_each(|kept| *kept = Some((route, started)));
                self.think(now, request.client);
            }
            Err(Failure::Refused(loss)) => self.fail(world, now, request, loss),
            Err(Failure::Silence(loss)) => self.time_out(now, request, loss),
        }
    }

    fn time_out(&mut self, now: SimTime, request: Request, loss: Loss) {
        self.queue.push(now.max(request.began + self.traffic.client.timeout), Event::Fail(request, loss));
    }

    fn fail(&mut self, world: &World<'_>, now: SimTime, request: Request, loss: Loss) {
        if request.retries < self.traffic.client.retries {
            return self.attempt(world, now, Request { began: now, retries: request.retries + 1, ..request });
        }
        *self.tally.lost.entry((request.sent.since(SimTime::ZERO).as_secs(), loss)).or_default() += 1;
        self.think(now, request.client);
    }

    /// Has a user send the next request after a pause.
    fn think(&mut self, now: SimTime, user: usize) {
        if let Load::Users { think, .. } = self.traffic.load {
            self.queue.push(now + think.draw(&mut self.rng).max(PAUSE_MIN), Event::Send(user));
        }
    }

    /// The load balancer connects to each node.
    fn check_entries(&mut self, world: &World<'_>, now: SimTime, check: EntryCheck) {
        for place in 0..self.entries.len() {
            let passes = self
                .route(world, self.entries[place].node)
                .and_then(|route| world.connect(route, now))
                .is_ok();
            let entry = &mut self.entries[place];
            entry.doubts = if passes == entry.is_used { 0 } else { entry.doubts + 1 };
            if entry.doubts >= if entry.is_used { check.falls } else { check.rises } {
                (entry.is_used, entry.doubts) = (passes, 0);
            }
        }
        if now < self.end() {
            self.queue.push(now + check.every.max(PAUSE_MIN), Event::CheckEntries(check));
        }
    }
}
