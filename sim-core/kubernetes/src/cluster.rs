//! A run: the loop over all events, and what faults do to the machines.
use std::sync::Arc;

use sim_core::kernel::SimTime;
use sim_core::kernel::trace::FactId;

use crate::agenda::{Agenda, Event, Work};
use crate::controllers::ControllerManager;
use crate::fact::{Fact, FactRecord, Refusal};
use crate::hosts::Hosts;
use crate::kube_proxy::KubeProxies;
use crate::kubectl::Kubectl;
use crate::kubelet::{Context, Kubelets};
use crate::leader_election::LeaderElection;
use crate::scheduler::Scheduler;
use crate::setup::{Action, Command, Setup, Victim};
use crate::store::{NodeId, PodId, Store};
use crate::traffic::{Source, Tally, World};

/// A finished run.
#[derive(Clone, Debug)]
pub struct Outcome {
    /// All facts. The id of each is its index.
    pub facts: Vec<FactRecord>,
    /// The objects at the end.
    pub store: Store,
    /// What became of the requests of each source, in the order of the set-up.
    pub tallies: Vec<Tally>,
    /// The hash over all facts.
    pub trace_hash: u64,
    /// When the run ended.
    pub ended: SimTime,
}

impl Outcome {
    /// A fact and its causes, nearest first, without the start of the run.
    pub fn chain(&self, fact: FactId) -> impl Iterator<Item = &FactRecord> {
        let record = |id: FactId| self.facts.get(id.0 as usize).filter(|_| id != FactId::START);
        std::iter::successors(record(fact), move |effect| record(effect.cause))
    }
}

pub(crate) struct Cluster<'a> {
    setup: &'a Setup,
    pub(crate) store: Store,
    pub(crate) agenda: Agenda,
    hosts: Hosts,
    election: LeaderElection,
    pub(crate) controllers: ControllerManager,
    pub(crate) scheduler: Scheduler,
    kubelets: Kubelets,
    pub(crate) proxies: KubeProxies,
    pub(crate) kubectl: Kubectl,
}

/// Runs a cluster up to and including a time. Equal arguments give equal outcomes on every machine.
///
/// # Panics
/// If the set-up has a [`NodeId`] beyond its nodes.
#[must_use]
pub fn run(setup: &Setup, seed: u64, until: SimTime) -> Outcome {
    run_with_progress(setup, seed, until, &mut |_| ())
}

/// Like [`run`]. `reached` gets the time whenever another second has begun.
#[must_use]
pub fn run_with_progress(
    setup: &Setup,
    seed: u64,
    until: SimTime,
    reached: &mut dyn FnMut(SimTime),
) -> Outcome {
    let mut cluster = Cluster::new(setup, seed);
    let source = |(index, traffic)| Source::new(traffic, &cluster.proxies, seed, index);
    let mut sources: Vec<Source<'_>> = setup.traffic.iter().enumerate().map(source).collect();
    let (mut facts, mut fresh) = (Vec::new(), Vec::new());
    loop {
        cluster.store.trace.swap_fresh(&mut fresh);
        fresh.iter().for_each(|record| cluster.announce(record));
        facts.append(&mut fresh);
        let next = cluster.agenda.next(until);
        // Nothing in the cluster depends on requests, so they catch up between its events.
        let Cluster { store, hosts, kubelets, proxies, .. } = &cluster;
        let (world, before) =
            (World { store, hosts, kubelets, proxies }, next.map_or(until, |(time, ..)| time));
        sources.iter_mut().for_each(|source| source.advance(&world, before));
        let Some((time, cause, event)) = next else { break };
        if time.since(SimTime::ZERO).as_secs() > cluster.store.now.since(SimTime::ZERO).as_secs() {
            reached(time);
        }
        (cluster.store.now, cluster.store.cause) = (time, cause);
        cluster.handle(event);
    }
    let (trace_hash, tallies) =
        (cluster.store.trace.hash(), sources.into_iter().map(Source::finish).collect());
    Outcome { facts, store: cluster.store, tallies, trace_hash, ended: until }
}

impl<'a> Cluster<'a> {
    fn new(setup: &'a Setup, seed: u64) -> Self {
        let (store, mut hosts) = (Store::new(&setup.nodes, seed), Hosts::new(setup, seed));
        hosts.find_majority(&store);
        let mut agenda = Agenda::new(seed, setup.slowest_reaction);
        for (index, (at, _)) in setup.steps.iter().enumerate() {
            agenda.push(*at, FactId::START, Event::Step(index));
        }
        let mut cluster = Cluster {
            setup,
            store,
            agenda,
            election: LeaderElection::new(&hosts, setup.leader_renews_at, seed),
            hosts,
            controllers: ControllerManager::new(seed),
            scheduler: Scheduler::new(seed),
            kubelets: Kubelets::new(setup, seed),
            proxies: KubeProxies::new(setup),
            kubectl: Kubectl::default(),
        };
        cluster.check_connections();
        cluster
    }

    fn with_kubelets(&mut self, work: impl FnOnce(&mut Kubelets, &mut Context<'_>)) {
        let Cluster { kubelets, store, agenda, hosts, .. } = self;
        work(kubelets, &mut Context { store, agenda, hosts });
    }

    fn handle(&mut self, event: Event) {
        match event {
            Event::Step(index) => {
                self.store.cause = self.store.record(Fact::Step(index));
                if let Err(refusal) = self.step(&self.setup.steps[index].1) {
                    self.store.record(Fact::Refused(refusal));
                }
            }
            Event::Container(pod, attempt, timer) => {
                self.with_kubelets(|kubelets, context| kubelets.on_timer(context, pod, attempt, timer));
            }
            Event::Work(work) => self.work(work),
        }
    }

    fn work(&mut self, work: Work) {
        let Cluster { store, agenda, hosts, election, controllers, .. } = self;
        match work {
            Work::Controller(work) if election.controllers_act() => {
                controllers.work(store, agenda, hosts, work)
            }
            Work::Controller(work) => controllers.put_off(store.cause, work),
            Work::Scheduler if election.scheduler_acts() => self.scheduler.run(self.setup, store, agenda),
            Work::Scheduler => {}
            Work::Election => {
                if election.elect(store, hosts) {
                    controllers.take_over(store, agenda);
                    agenda.after(store.now, store.cause, Work::Scheduler);
                }
            }
            Work::KubeProxy(node) => self.proxies.sync(store, hosts, node),
            Work::Drain(node) => self.kubectl.drain(store, agenda, node, hosts.api_works()),
            Work::Pod(pod) => self.with_kubelets(|kubelets, context| kubelets.sync(context, pod)),
            Work::Connect(node) => {
                if self.can_connect(node) && self.hosts[node].silence.take().is_some() {
                    self.with_kubelets(|kubelets, context| kubelets.connect(context, node));
                }
            }
        }
    }

    fn step(&mut self, action: &Action) -> Result<(), Refusal> {
        let worked = self.hosts.api_works();
        match action {
            Action::Kubectl(_) if !worked => return Err(Refusal::NoControlPlane),
            Action::Kubectl(command) => {
                self.kubectl.run(&mut self.store, &mut self.agenda, command)?;
                if !matches!(command, Command::ChangeNode(..) | Command::DeleteNode(_)) {
                    return Ok(());
                }
            }
            Action::KillContainer(name, victim) => {
                let pod = self.victim(name, *victim).ok_or(Refusal::NotFound)?;
                self.with_kubelets(|kubelets, context| kubelets.kill(context, pod));
                return Ok(());
            }
            Action::KillLeader => self.election.kill(&mut self.store, &mut self.agenda),
            Action::Join(node, spec) => {
                self.store.join(*node, Arc::clone(spec));
                self.start(*node);
            }
            Action::PowerOff(node) => {
                (self.hosts[*node].has_power, self.hosts[*node].is_frozen) = (false, false);
                self.proxies.forget(*node);
                self.with_kubelets(|kubelets, context| kubelets.power_off(context, *node));
            }
            Action::StopKubelet(node) => self.hosts[*node].has_kubelet = false,
            Action::Start(node) => self.start(*node),
            Action::Freeze(node) | Action::Thaw(node) => {
                self.hosts[*node].is_frozen =
                    matches!(action, Action::Freeze(_)) && self.hosts[*node].has_power;
                self.with_kubelets(|kubelets, context| kubelets.freeze(context, *node));
            }
            Action::Cut(from, to) => self.hosts.set_link(*from, *to, true),
            Action::Heal(from, to) => self.hosts.set_link(*from, *to, false),
        }
        self.hosts.find_majority(&self.store);
        let step = self.store.cause;
        if self.hosts.api_works() != worked {
            self.store.cause = self.store.record(Fact::Majority(!worked));
        }
        if self.election.reconsider(&mut self.store, &mut self.agenda, &self.hosts) {
            self.controllers.resume(&self.store, &mut self.agenda);
            self.agenda.after(self.store.now, self.store.cause, Work::Scheduler);
        }
        self.store.cause = step;
        self.check_connections();
        Ok(())
    }

    /// A kubelet that starts does not wait for its next renewal.
    fn start(&mut self, node: NodeId) {
        (self.hosts[node].has_power, self.hosts[node].has_kubelet) = (true, true);
        self.agenda.after(self.store.now, self.store.cause, Work::Connect(node));
    }

    fn can_connect(&self, node: NodeId) -> bool {
        self.store[node].exists && self.hosts[node].kubelet_runs() && self.hosts.reaches_api(node)
    }

    /// Ends the connections of kubelets that no longer reach the API, and has the others try again.
    fn check_connections(&mut self) {
        let (now, cause) = (self.store.now, self.store.cause);
        for node in (0..self.setup.nodes.len()).map(NodeId) {
            let (can_connect, host) = (self.can_connect(node), &mut self.hosts[node]);
            if host.silence.is_none() && !can_connect {
                host.silence = Some((host.renewals.last(now), cause));
                self.controllers.watch_node(&self.store, &mut self.agenda, node);
            } else if host.silence.is_some() {
                if can_connect {
                    let attempt = if self.setup.has_prompt_kubelets { now } else { host.renewals.next(now) };
                    self.agenda.after(attempt, cause, Work::Connect(node));
                }
                self.proxies.wake(&self.store, &mut self.agenda, cause, node);
            }
        }
    }

    fn victim(&self, name: &str, victim: Victim) -> Option<PodId> {
        let store = &self.store;
        let mut pods: Vec<PodId> =
            store.pods_of(store.find(name)?).filter(|pod| store[*pod].is_active()).collect();
        pods.sort_unstable();
        let pod = match victim {
            Victim::Nth(place) => pods.get(place).copied(),
            Victim::On(node) => pods.into_iter().find(|pod| store[*pod].node == Some(node)),
        };
        pod.filter(|pod| self.kubelets.process(*pod).is_some())
    }
}
