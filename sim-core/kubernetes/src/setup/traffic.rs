//! Sources of requests.
use sim_core::kernel::{SimDuration, SimTime};
use sim_core::model::setup::{ClientBehaviour, EntryCheck, Load, SynRetransmission};

use crate::ids::NodeId;

/// A source of requests.
#[derive(Clone, Debug)]
pub struct Traffic {
    /// The name of the workload for which the requests are meant.
    pub service: String,
    /// The port on the nodes or, from inside, that of the program.
    pub port: u16,
    /// Where they come from.
    pub origin: Origin,
    /// When the first one is sent.
    pub begins: SimTime,
    /// How long they are sent.
    pub lasts: SimDuration,
    /// How often. `OnDemand` sends none.
    pub load: Load,
    /// Timeouts, retries and kept connections.
    pub client: ClientBehaviour,
    /// When an unanswered SYN is sent again.
    pub retransmission: SynRetransmission,
}

impl Traffic {
    /// Clients with default behaviour, who send during a span of time.
    #[must_use]
    pub fn new(service: &str, port: u16, origin: Origin, load: Load, span: std::ops::Range<SimTime>) -> Self {
        Traffic {
            service: service.to_owned(),
            port,
            origin,
            begins: span.start,
            lasts: span.end.since(span.start),
            load,
            client: ClientBehaviour::default(),
            retransmission: SynRetransmission::default(),
        }
    }
}

/// Where requests come from.
#[derive(Clone, Debug)]
pub enum Origin {
    /// From outside to these nodes in turn, perhaps through a load balancer that checks them.
    Outside(Vec<NodeId>, Option<EntryCheck>),
    /// From the running pods of the workload with this name, in turn.
    Pods(String),
}
