//! One proxy in front of tasks whose lives are given, on a single host and without a swarm. Replays of recordings use it
//! to check a proxy apart from the orchestration.
use std::net::Ipv4Addr;
use std::sync::Arc;

use crate::kernel::{SimDuration, SimTime, Streams};
use crate::mesh::Target;
use crate::model::setup::{ImageSetup, ProxySetup, Setup};
use crate::model::{
    FactId, Failure, HostId, Network, NetworkId, NetworkSpec, ObjectId, ProxyFact, ProxyFailure,
    RequestsFailed, ServiceId, ServiceSpec, TaskId, TaskSpec, TaskState, TrafficId, TransportProtocol,
};
use crate::net::Link;
use crate::protocol::{NetworkOrder, Program};
use crate::proxy::{Address, ListedService, ListedTask, Owner, RunningProxy, Surroundings};
use crate::traffic::{ClusterView, Tally, TrafficEngine};

const HOST: HostId = HostId(0);
const NETWORK: NetworkId = NetworkId(0);

/// The life of a task behind the proxy.
#[derive(Clone, Copy, Debug, Default)]
pub struct GivenTask {
    /// From when the managers know it as running. None: never.
    pub runs_from: Option<SimTime>,
    /// When it is told to stop, or is known to have ended.
    pub runs_until: Option<SimTime>,
    /// From when its program listens. None: never.
    pub listens_from: Option<SimTime>,
    /// When its program ends.
    pub ends: Option<SimTime>,
}

/// A proxy, a service behind it, and one source of requests to the proxy.
#[derive(Clone, Debug)]
pub struct ProxyBench {
    setup: Setup,
    proxy: (ProxySetup, Arc<TaskSpec>),
    service: Arc<ServiceSpec>,
    tasks: Vec<GivenTask>,
}

/// What the proxy did.
#[derive(Clone, Debug, Default)]
pub struct ProxyReplay {
    /// The tasks that it listed after each poll, by their place among the given ones.
    pub lists: Vec<Vec<usize>>,
    /// The requests that failed, each with the part of the proxy.
    pub failures: Vec<(RequestsFailed, Option<ProxyFailure>)>,
    /// All requests.
    pub tally: Tally,
}

#[derive(Clone, Copy)]
enum Happening {
    Start(usize),
    End(usize),
    /// The result of a poll that has asked at this time comes into use.
    Poll(SimTime),
    Traffic,
}

impl ProxyBench {
    /// A bench with the first source of a set-up, whose requests go to a task with the spec `proxy`. None if that is not
    /// a proxy, or if there is no source.
    #[must_use]
    pub fn new(
        setup: &Setup,
        proxy: &ServiceSpec,
        service: &ServiceSpec,
        tasks: Vec<GivenTask>,
    ) -> Option<Self> {
        let proxy = (setup.proxy_of(&proxy.task.container.image)?.clone(), Arc::clone(&proxy.task));
        let mut setup = setup.clone();
        setup.traffic = vec![setup.traffic.first()?.clone()];
        for (place, task) in tasks.iter().enumerate() {
            let mut image = ImageSetup::default();
            let waits = task
                .listens_from
                .unwrap_or(SimTime::FAR_FUTURE)
                .since(task.starts().unwrap_or(SimTime::ZERO));
            image.profile.server.listens_after = waits;
            setup.images.listed.insert(place.to_string(), image);
        }
        Some(ProxyBench { setup, proxy, service: Arc::new(service.clone()), tasks })
    }

    /// Runs until all requests have ended. Each poll has the time at which it asks for the tasks, and the one from which
    /// its result is in use. Requests begin at `requests_from`, if at all.
    #[must_use]
    pub fn run(&self, polls: &[(SimTime, SimTime)], requests_from: Option<SimTime>) -> ProxyReplay {
        let mut script: Vec<(SimTime, Happening)> = Vec::new();
        for (place, task) in self.tasks.iter().enumerate() {
            script.extend(task.starts().map(|at| (at, Happening::Start(place))));
            script.extend(task.ends.map(|at| (at, Happening::End(place))));
        }
        script.extend(polls.iter().map(|(asked, in_use)| (*in_use, Happening::Poll(*asked))));
        script.extend(requests_from.map(|at| (at, Happening::Traffic)));
        script.sort_by_key(|(at, _)| *at);

        let mut traffic = TrafficEngine::new(&Arc::new(self.setup.clone()), &mut Streams::new(0));
        let (proxy_task, (setup, spec)) = (TaskId::from_index(self.tasks.len()), &self.proxy);
        traffic.follow(SimTime::ZERO, HOST, FactId::START, &start(proxy_task, &spec.container.image));
        let proxy =
            RunningProxy::new((proxy_task, HOST), (SimTime::ZERO, FactId::START), setup, &spec.container, 0);
        traffic.proxies.insert(proxy_task, proxy);
        let (mut replay, mut list) = (ProxyReplay::default(), Vec::new());
        for (at, happening) in script {
            serve(&mut traffic, at, proxy_task, &mut replay);
            match happening {
                Happening::Start(place) => {
                    let order = start(TaskId::from_index(place), &place.to_string());
                    traffic.follow(at, HOST, FactId::START, &order);
                }
                Happening::End(place) => {
                    let order = NetworkOrder::Remove { task: TaskId::from_index(place) };
                    traffic.follow(at, HOST, FactId::START, &order);
                }
                Happening::Poll(asked) => {
                    let (services, resolve) = (&[self.listing(asked)], &|_: &str| (Vec::new(), None));
                    let seen = Surroundings { services, is_attached: &|_| true, resolve };
                    let facts = traffic.proxies.get_mut(&proxy_task).map(|proxy| proxy.polled(at, Ok(seen)));
                    for fact in facts.unwrap_or_default() {
                        if let ProxyFact::Lists { tasks, .. } = fact {
                            list = tasks.iter().map(|task| task.index()).collect();
                        }
                    }
                    replay.lists.push(list.clone());
                }
                Happening::Traffic => traffic.begin(at, TrafficId(0), FactId::START),
            }
        }
        serve(&mut traffic, SimTime::FAR_FUTURE, proxy_task, &mut replay);
        replay.tally = traffic.tallies().map(|(_, tally)| tally.clone()).next().unwrap_or_default();
        replay
    }

    /// The service as the managers list it at a time.
    fn listing(&self, at: SimTime) -> ListedService {
        let network = Arc::new(Network::new(NETWORK, NetworkSpec::default()));
        let has_come = |time: Option<SimTime>| time.is_some_and(|time| time <= at);
        let listed = |(place, task): (usize, &GivenTask)| ListedTask {
            id: TaskId::from_index(place),
            host: HOST,
            state: if has_come(task.runs_from) { TaskState::Running } else { TaskState::Starting },
            desired_state: if has_come(task.runs_until) { TaskState::Shutdown } else { TaskState::Running },
            addresses: vec![Address {
                network: Arc::clone(&network),
                address: Ipv4Addr::from_bits(place as u32 + 1),
            }],
        };
        ListedService {
            owner: Owner { id: ServiceId(0), spec: Arc::clone(&self.service), changed_by: FactId::START },
            virtual_ips: Vec::new(),
            tasks: self.tasks.iter().enumerate().map(listed).collect(),
        }
    }
}

impl GivenTask {
    fn starts(&self) -> Option<SimTime> {
        self.runs_from.into_iter().chain(self.listens_from).min()
    }
}

fn start(task: TaskId, image: &str) -> NetworkOrder {
    let program = Program { service: image.to_owned(), image: image.to_owned(), spec: Arc::default() };
    NetworkOrder::Start { task, program, host_ports: Vec::new() }
}

/// Runs traffic instant by instant, so that failures are not grouped.
fn serve(traffic: &mut TrafficEngine, before: SimTime, proxy: TaskId, replay: &mut ProxyReplay) {
    while let Some(at) = traffic.next_event_time().filter(|at| *at < before) {
        traffic.run_until(at + SimDuration::from_nanos(1), &mut OneHost { proxy });
        replay
            .failures
            .extend(traffic.take_losses().into_iter().map(|(_, failed, at_proxy)| (failed, at_proxy)));
    }
}

/// A host without faults or load balancers, all of whose ports lead to the proxy.
struct OneHost {
    proxy: TaskId,
}

impl ClusterView for OneHost {
    fn outage(&self, _: HostId) -> Option<FactId> {
        None
    }

    fn way(&self, _: HostId, _: HostId) -> Result<Link, FactId> {
        Ok(Link { latency: SimDuration::ZERO, jitter: SimDuration::ZERO, loss: Default::default() })
    }

    fn hindrance(&self, _: HostId, _: HostId) -> Option<FactId> {
        None
    }

    fn lossy(&self, _: HostId, _: HostId) -> Option<FactId> {
        None
    }

    fn connect_port(&mut self, host: HostId, _: TransportProtocol, _: u16) -> Result<Target, Failure> {
        Ok(Target { task: self.proxy, host, address: Ipv4Addr::UNSPECIFIED })
    }

    fn connect_address(&mut self, _: HostId, _: NetworkId, _: Ipv4Addr) -> Result<Target, Failure> {
        Err(Failure::NoAddress)
    }

    fn addresses(&self, _: HostId, _: TaskId, _: &str) -> Option<(NetworkId, Vec<Ipv4Addr>)> {
        None
    }

    fn endpoint(&self, _: HostId, _: NetworkId, _: Ipv4Addr) -> Option<Target> {
        None
    }

    fn opens_in_mesh(&self, _: HostId, _: TransportProtocol, _: u16) -> bool {
        false
    }

    fn knows_backend(&self, _: HostId, _: TaskId) -> bool {
        false
    }

    fn has_enabled_backend(&self, _: HostId, _: TaskId) -> bool {
        false
    }

    fn knows_backend_on(&self, _: HostId, _: NetworkId, _: TaskId) -> bool {
        false
    }

    fn is_attached(&self, _: HostId, _: TaskId, _: NetworkId) -> bool {
        true
    }

    fn gossip_outage(&self, _: HostId, _: HostId) -> Option<FactId> {
        None
    }

    fn outage_since(&self, _: HostId, _: HostId, _: FactId) -> Option<FactId> {
        None
    }

    fn stopped(&self, _: HostId) -> Option<FactId> {
        None
    }

    fn takes_part(&self, _: HostId) -> bool {
        true
    }

    fn target_port(&self, _: HostId, _: TaskId, _: TransportProtocol, published: u16) -> Option<u16> {
        Some(published)
    }

    fn holder(&self, _: HostId, _: Ipv4Addr) -> Option<TaskId> {
        None
    }

    fn version(&self, _: HostId) -> u64 {
        0
    }
}
