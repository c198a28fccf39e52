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
const USUAL_LOAD: u64 = 100;
/// Requests per second to all services that have no load of their own.
const LOAD_MAX: u64 = 500;
/// A service gets at least this many, so that one sees how long it does not answer.
const LOAD_MIN: u64 = 5;

/// The time after which a client has an answer or has given up.
const PATIENCE: SimDuration = secs(11);

/// The sources of requests by service.
pub(crate) struct Users(BTreeMap<String, Vec<(TrafficId, u64)>>);

/// What happened to the requests to a service.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RequestLoss {
    /// Requests per second.
    pub rate: u64,
    /// Requests sent in the seconds from the first to the last loss.
    pub sent: u64,
    /// Those of them that were not answered.
    pub lost: u64,
    /// How many were lost for each cause.
    pub causes: BTreeMap<&'static str, u64>,
    /// From when to when requests were lost, counted from the deployment.
    pub span: (SimDuration, SimDuration),
    /// How long no request was answered at all.
    pub silence: SimDuration,
    /// True if requests were still lost at the end.
    pub is_lasting: bool,
}

impl RequestLoss {
    /// True if hardly anybody notices: fewer requests than usually come in a fifth of a second.
    #[must_use]
    pub fn is_small(&self) -> bool {
        self.lost * 5 < self.rate.max(USUAL_LOAD / 2)
    }

    /// The time from the first to the last loss.
    #[must_use]
    pub fn length(&self) -> SimDuration {
        SimDuration::from_nanos(self.span.1.as_nanos() - self.span.0.as_nanos())
    }
}

impl Users {
    /// Lets users come to all services of the stack that publish a TCP port, for two seconds. Then a new second begins.
    pub(crate) fn arrive(
        cluster: &mut Cluster,
        deploy: &StackDeploy,
        load: &BTreeMap<String, u64>,
        checks_nodes: bool,
    ) -> Self {
        let mut published: BTreeMap<String, Vec<(u16, PublishMode)>> = BTreeMap::new();
        if cluster.simulation().view().setup().without_gossip {
            return Users(BTreeMap::new());
        }
        let services = cluster.simulation().view().store().into_iter().flat_map(|store| store.services());
        for service in services.filter(|it| belongs(&it.spec.annotations.labels, &deploy.stack)) {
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
        let usual = (LOAD_MAX / published.len().max(1) as u64).clamp(LOAD_MIN, USUAL_LOAD);
        let mut users = BTreeMap::new();
        for (service, ports) in published {
            let rate = load.get(&service).copied().unwrap_or(usual).max(1);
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
                        let usual = EntryCheck { every: secs(2), falls: 2, rises: 2 };
                        *check = checks_nodes.then_some(usual);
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

    /// Lets time pass until clients have given up requests that are not answered.
    pub(crate) fn wait(&self, cluster: &mut Cluster) {
        let mut tallies = self.0.values().flatten().map(|(id, rate)| (cluster.requests(*id), rate));
        // A few are always under way.
        if tallies.any(|(tally, rate)| tally.total().under_way() > 1 + rate / 20) {
            cluster.run_for(PATIENCE);
        }
    }

    /// The requests to a service since the deployment. None if there were none, or if some were lost even before. Of
    /// several ports, the one that lost most counts.
    pub(crate) fn losses(&self, service: &str, cluster: &Cluster, begun: SimTime) -> Option<RequestLoss> {
        let sources = self.0.get(service)?.iter();
        let losses =
            sources.filter_map(|(id, rate)| loss(cluster.requests(*id), *rate, begun, cluster.now()));
        losses.max_by_key(|loss| loss.lost)
    }
}

fn loss(tally: &Tally, rate: u64, begun: SimTime, end: SimTime) -> Option<RequestLoss> {
    let before = tally.between(SimTime::ZERO, begun);
    if before.failed() > 0 {
        return None;
    }
    let is_decided = |begins: SimTime, counts: &Counts| counts.under_way() == 0 || begins + PATIENCE <= end;
    let seconds = tally.seconds().filter(|(begins, counts)| *begins >= begun && is_decided(*begins, counts));
    let seconds: Vec<(SimTime, &Counts)> = seconds.collect();
    let mut loss = RequestLoss { rate, ..RequestLoss::default() };
    let bad = |(_, counts): &(SimTime, &Counts)| counts.failed() > 0;
    let Some(first) = seconds.iter().position(bad) else { return Some(loss) };
    let last = seconds.iter().rposition(bad).expect("one is bad");
    let mut sum = Counts::default();
    seconds[first..=last].iter().for_each(|(_, counts)| sum.add(counts));
    (loss.sent, loss.lost) = (sum.sent, sum.failed());
    loss.causes = FailureCause::ALL
        .into_iter()
        .map(|cause| (cause.name(), sum.failed_by(cause)))
        .filter(|(_, count)| *count > 0)
        .collect();
    loss.span = (seconds[first].0.since(begun), seconds[last].0.since(begun) + secs(1));
    loss.is_lasting = last + 2 >= seconds.len();
    // A silence rarely begins with a second: the requests lost just before and after it tell its length.
    let mut run = (0, false);
    for (_, counts) in seconds.iter().chain([&(end, &Counts::default())]) {
        if counts.failed() == 0 {
            if run.1 {
                loss.silence = loss.silence.max(SimDuration::from_millis(run.0 * 1_000 / rate));
            }
            run = (0, false);
        } else {
            run = (run.0 + counts.failed(), run.1 || counts.answered == 0);
        }
    }
    Some(loss)
}
