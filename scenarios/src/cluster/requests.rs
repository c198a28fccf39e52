//! Requests to the services of a running cluster.
use sim_core::kernel::SimDuration;
use sim_core::model::setup::{Backoff, ClientBehaviour, ClientNetwork, Load, Origin, Traffic};
use sim_core::model::{TrafficId, TransportProtocol};

use super::{Cluster, secs};

/// A source of requests: one per second to port 80 through all hosts in turn, unless it says otherwise. Its clients behave
/// like those of scenario files.
///
/// ```
/// # use scenarios::cluster::{Cluster, Requests, millis, secs};
/// # let mut swarm = Cluster::builder().start();
/// let users = swarm.send(Requests::to("web").port(8080).every(millis(10)));
/// swarm.run_for(secs(10));
/// assert_eq!(swarm.requests(users).total().sent, 1_000);
/// ```
#[derive(Clone, Debug)]
pub struct Requests {
    through: Vec<String>,
    traffic: Traffic,
    network: Option<ClientNetwork>,
}

impl Requests {
    /// Requests to a service.
    #[must_use]
    pub fn to(service: &str) -> Self {
        let traffic = Traffic {
            name: String::new(),
            address: service.to_owned(),
            service: service.to_owned(),
            port: 80,
            protocol: TransportProtocol::Tcp,
            origin: Origin::Outside { through: Vec::new(), check: None },
            load: Load::Constant(secs(1)),
            client: ClientBehaviour::default(),
            lasts: SimDuration::from_nanos(u64::MAX),
        };
        Requests { through: Vec::new(), traffic, network: None }
    }

    /// Sets the published port or, together with [`Requests::from`], a port of the program.
    #[must_use]
    pub fn port(mut self, port: u16) -> Self {
        self.traffic.port = port;
        self
    }

    /// Sets the time between two requests.
    #[must_use]
    pub fn every(mut self, interval: SimDuration) -> Self {
        self.traffic.load = Load::Constant(interval);
        self
    }

    /// Sends them to this host. Further calls add hosts, which are used in turn.
    #[must_use]
    pub fn through(mut self, host: &str) -> Self {
        self.through.push(host.to_owned());
        self
    }

    /// Sends them from the tasks of a service, in turn.
    #[must_use]
    pub fn from(mut self, service: &str) -> Self {
        self.traffic.origin = Origin::Tasks { service: service.to_owned() };
        self
    }

    /// Sets the number of further attempts after a failed one.
    #[must_use]
    pub fn retries(mut self, retries: u8) -> Self {
        self.traffic.client.retries = retries;
        self
    }

    /// Lets clients wait before their [retries](Requests::retries): a random time up to `initial`, a limit that doubles with
    /// each attempt.
    #[must_use]
    pub fn backoff(mut self, initial: SimDuration) -> Self {
        self.network.get_or_insert_default().backoff = Some(Backoff::new(initial));
        self
    }

    /// Changes anything else, such as the protocol, the name, or how long clients wait.
    #[must_use]
    pub fn with(mut self, change: impl FnOnce(&mut Traffic)) -> Self {
        change(&mut self.traffic);
        self
    }
}

impl Cluster {
    /// Begins to send requests. Returns the id for [`Cluster::requests`].
    ///
    /// # Panics
    /// If [`Requests::through`] names an unknown host, or was used together with [`Requests::from`].
    pub fn send(&mut self, requests: Requests) -> TrafficId {
        let Requests { through, mut traffic, network } = requests;
        let setup = self.simulation.view().setup();
        if traffic.name.is_empty() {
            traffic.name = format!("requests-{}", setup.traffic.len() + 1);
        }
        let named = through.iter().map(|host| self.host(host));
        match &mut traffic.origin {
            Origin::Outside { through: hosts, .. } if through.is_empty() && hosts.is_empty() => {
                hosts.extend(setup.hosts.ids());
            }
            Origin::Outside { through: hosts, .. } => hosts.extend(named),
            Origin::Tasks { .. } | Origin::Calls { .. } => {
                assert!(through.is_empty(), "requests from tasks do not go `through` a host");
            }
        }
        let sender =
            if let Origin::Tasks { service } = &traffic.origin { Some(service.clone()) } else { None };
        self.simulation.describe_traffic(&traffic.name, None, network);
        let id = self.traffic(traffic);
        self.senders.extend(sender.map(|service| (id, service)));
        id
    }
}
