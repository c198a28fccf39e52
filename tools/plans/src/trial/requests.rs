//! The users of a stack: they send requests to its published ports while it is deployed.
use std::collections::BTreeMap;

use scenarios::Cluster;
use scenarios::cluster::{NodeState, Requests, secs};
use sim_core::kernel::{SimDuration, SimTime};
use sim_core::model::command::StackDeploy;
use sim_core::model::setup::{EntryCheck, Origin};
use sim_core::model::spec::{PublishMode, TransportProtocol};
use sim_core::model::{FailureCause, TrafficId};
use sim_core::traffic::{Counts, Tally};

use crate::words::belongs;

/// Requests per second to a service, unless the user says otherwise. Many services share [`LOAD_MAX`].
const DEFAULT_LOAD: u64 = 100;
/// Requests per second to all services that have no load of their own.
const LOAD_MAX: u64 = 500;
/// A service gets at least this many, so that the length of an outage can be measured.
const LOAD_MIN: u64 = 5;

/// The time after which a request is answered or has timed out.
const CLIENT_TIMEOUT: SimDuration = secs(11);

/// The sources of requests by service.
pub(crate) struct Users(BTreeMap<String, Vec<(TrafficId, u64)>>);

/// What happened to the requests to a service.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RequestLoss {
    /// Requests per second.
    pub rate: u64,
    /// Requests sent in the seconds from the first to the last failure.
    pub sent: u64,
    /// Those of them that were not answered.
    pub lost: u64,
    /// How many failed for each cause.
    pub causes: BTreeMap<&'static str, u64>,
    /// From when to when requests failed, counted from the deployment.
    pub span: (SimDuration, SimDuration),
    /// How long no request was answered at all.
    pub silence: SimDuration,
    /// True if requests still failed at the end.
    pub is_lasting: bool,
}

impl RequestLoss {
    /// True if the loss is negligible: fewer requests than are sent in a fifth of a second.
    #[must_use]
    pub fn is_small(&self) -> bool {
        self.lost * 5 < self.rate.max(DEFAULT_LOAD / 2)
    }

    /// The time from the first to the last failure.
    #[must_use]
    pub fn length(&self) -> SimDuration {
        SimDuration::from_nanos(self.span.1.as_nanos() - self.span.0.as_nanos())
    }
}

impl Users {
    /// Starts requests to all services of the stack that publish a TCP port, and runs to a whole second at least two
    /// seconds later.
    pub(crate) fn start(
        cluster: &mut Cluster,
        deploy: &StackDeploy,
        load: &BTreeMap<String, u64>,
        has_node_checks: bool,
    ) -> Self {
        let mut published: BTreeMap<String, Vec<(u16, PublishMode)>> = BTreeMap::new();
        if cluster.simulation().view().setup().without_gossip {
            return Users(BTreeMap::new());
        }
        let services = cluster.simulation().view().store().into_iter().flat_map(|store| store.services());
        for service in services.filter(|service| belongs(&service.spec.annotations.labels, &deploy.stack)) {
            let mut ports: Vec<(u16, PublishMode)> = service
                .published_ports()
                .filter(|port| port.protocol == TransportProtocol::Tcp)
                .map(|port| (port.published_port, port.publish_mode))
                .collect();
            ports.sort_unstable();
            ports.dedup();
            if !ports.is_empty() {
                published.insert(service.name().to_owned(), ports);
            }
        }
        let ready = cluster.nodes().into_iter().filter(|node| node.state == NodeState::Ready);
        let ready: Vec<String> = ready.map(|node| node.host).collect();
        let default_rate = (LOAD_MAX / published.len().max(1) as u64).clamp(LOAD_MIN, DEFAULT_LOAD);
        let mut users = BTreeMap::new();
        for (service, ports) in published {
            let rate = load.get(&service).copied().unwrap_or(default_rate).max(1);
            // A port in host mode only answers on the nodes of the tasks.
            let own: Vec<String> = cluster.tasks(&service).into_iter().filter_map(|task| task.host).collect();
            let sources = ports.into_iter().map(|(port, mode)| {
                let through = ready.iter().filter(|host| mode == PublishMode::Ingress || own.contains(host));
                let every = SimDuration::from_nanos(1_000_000_000 / rate);
                let requests = Requests::to(&service).port(port).every(every);
                let requests = through.fold(requests, |requests, host| requests.through(host));
                let requests = requests.with(|traffic| {
                    traffic.name = format!("users of {service}, port {port}");
                    if let Origin::Outside { check, .. } = &mut traffic.origin {
                        let node_check = EntryCheck { every: secs(2), falls: 2, rises: 2 };
                        *check = has_node_checks.then_some(node_check);
                    }
                });
                (cluster.send(requests), rate)
            });
            let sources = sources.collect();
            users.insert(service, sources);
        }
        let until = SimTime::from_secs(cluster.now().as_nanos() / 1_000_000_000 + 3);
        cluster.run_for(until.since(cluster.now()));
        Users(users)
    }

    /// Lets time pass until unanswered requests have timed out.
    pub(crate) fn wait_for_timeouts(&self, cluster: &mut Cluster) {
        let mut tallies = self.0.values().flatten().map(|(id, rate)| (cluster.requests(*id), rate));
        // A few are always in flight.
        if tallies.any(|(tally, rate)| tally.total().under_way() > 1 + rate / 20) {
            cluster.run_for(CLIENT_TIMEOUT);
        }
    }

    /// The requests to a service since the deployment. None if there were none, or if some failed even before. Of
    /// several ports, the one with the most failures counts.
    pub(crate) fn losses(&self, service: &str, cluster: &Cluster, start: SimTime) -> Option<RequestLoss> {
        let sources = self.0.get(service)?.iter();
        let losses =
            sources.filter_map(|(id, rate)| loss(cluster.requests(*id), *rate, start, cluster.now()));
        losses.max_by_key(|loss| loss.lost)
    }
}

fn loss(tally: &Tally, rate: u64, start: SimTime, end: SimTime) -> Option<RequestLoss> {
    let before = tally.between(SimTime::ZERO, start);
    if before.failed() > 0 {
        return None;
    }
    let is_decided =
        |begins: SimTime, counts: &Counts| counts.under_way() == 0 || begins + CLIENT_TIMEOUT <= end;
    let seconds = tally.seconds().filter(|(begins, counts)| *begins >= start && is_decided(*begins, counts));
    let seconds: Vec<(SimTime, &Counts)> = seconds.collect();
    let mut loss = RequestLoss { rate, ..RequestLoss::default() };
    let has_failures = |(_, counts): &(SimTime, &Counts)| counts.failed() > 0;
    let Some(first) = seconds.iter().position(has_failures) else { return Some(loss) };
    let last = seconds.iter().rposition(has_failures).expect("there is a first one");
    let mut sum = Counts::default();
    seconds[first..=last].iter().for_each(|(_, counts)| sum.add(counts));
    (loss.sent, loss.lost) = (sum.sent, sum.failed());
    loss.causes = FailureCause::ALL
        .into_iter()
        .map(|cause| (cause.name(), sum.failed_by(cause)))
        .filter(|(_, count)| *count > 0)
        .collect();
    loss.span = (seconds[first].0.since(start), seconds[last].0.since(start) + secs(1));
    loss.is_lasting = last + 2 >= seconds.len();
    loss.silence = longest_outage(&seconds, rate);
    Some(loss)
}

/// The longest run of seconds with failures in which at least one second had no answer at all. An outage rarely starts
/// on a whole second, so its length follows from the number of failed requests.
fn longest_outage(seconds: &[(SimTime, &Counts)], rate: u64) -> SimDuration {
    let runs = seconds.split(|(_, counts)| counts.failed() == 0);
    let outages = runs.filter(|run| run.iter().any(|(_, counts)| counts.answered == 0));
    let failed = outages.map(|run| run.iter().map(|(_, counts)| counts.failed()).sum::<u64>()).max();
    SimDuration::from_millis(failed.unwrap_or(0) * 1_000 / rate)
}
