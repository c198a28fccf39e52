//! What a run has recorded for each second: what happened, what was true, and what the function saw and ordered.
use serde::Serialize;

use crate::call::{Call, Container, Desired, Mistake, Order};

/// The smallest failure that a test has found.
#[derive(Clone, Debug)]
pub struct Failure {
    /// The rule that was broken.
    pub violation: Violation,
    /// The seconds of its run, from the first call on.
    pub steps: Vec<Step>,
    /// The index of the step in which it was broken.
    pub step: usize,
    /// True if the function has given other orders when it was called with the same arguments again.
    pub is_impure: bool,
    /// The number of the level whose case it is, if that is an earlier one than was tested.
    pub earlier_level: Option<usize>,
}

/// A rule that the function has broken.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Violation {
    /// It has no usable result.
    Mistake(Mistake),
    /// It has ordered more containers than are allowed.
    Surplus {
        /// The containers with those orders.
        count: usize,
        /// The desired number, and one more during an update.
        allowed: usize,
        /// What the count may not seem to include.
        counted: Counted,
    },
    /// It has ordered more containers on a node than that node's share.
    Crowded {
        /// The index of the node.
        node: usize,
        /// Its containers with those orders.
        count: usize,
        /// The most that it may have.
        share: usize,
        /// What the count and the share may not seem to include.
        counted: Counted,
    },
    /// It has stopped a container that was needed.
    NeedlessStop {
        /// The name of the container.
        name: String,
        /// The most containers that can still be ready.
        left: usize,
    },
    /// The actual state still differs from the desired one.
    NotReconciled {
        /// The time for which nothing has gone wrong.
        seconds: u32,
    },
}

/// What counts for the rules on start orders, although a function may have written it off.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Counted {
    /// The containers of earlier orders that are still on their way.
    pub(crate) delayed: Vec<String>,
    /// The index of a node that has missed a report but may not be given up yet, and the seconds of its silence.
    pub(crate) quiet: Option<(usize, u32)>,
}

/// The beginning of a second.
#[derive(Clone, Debug)]
pub struct Step {
    /// The time in seconds.
    pub now: u32,
    /// What has happened since the previous step.
    pub(crate) events: Vec<Event>,
    /// What should run.
    pub desired: Desired,
    /// The nodes as they really are.
    pub nodes: Vec<Node>,
    /// The indices of the nodes whose report was lost since the previous step.
    pub lost_reports: Vec<usize>,
    /// None while the controller is down, and after a failure.
    pub exchange: Option<Exchange>,
}

/// Something that the world has done. A node is an index.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Event {
    Crashed { name: String, node: usize },
    Scaled { replicas: usize },
    Updated { start_time: u32 },
    LostPower { node: usize },
    CutOff { node: usize },
    CameBack { node: usize },
    ControllerDied,
    ControllerStarted,
}

/// A node as it really is.
#[derive(Clone, Debug, Serialize)]
pub struct Node {
    /// Its name.
    pub name: &'static str,
    /// Whether it runs, and can be reached.
    pub state: NodeState,
    /// Its containers.
    pub containers: Vec<Container>,
}

/// Whether a node runs, and can be reached.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum NodeState {
    /// Both.
    On,
    /// It has no power.
    Off,
    /// It runs, but no message gets through.
    CutOff,
}

/// A call with its result.
#[derive(Clone, Debug)]
pub struct Exchange {
    /// The arguments.
    pub call: Call,
    /// What the function has ordered.
    pub orders: Vec<SentOrder>,
    /// What it has logged.
    pub log: Vec<String>,
}

/// An order, and what has become of it.
#[derive(Clone, Debug)]
pub struct SentOrder {
    /// The order, with the name of its container.
    pub order: Order,
    /// The version that was desired when it was given.
    pub(crate) version: u32,
    /// The second in which it was given.
    pub(crate) given_in: u32,
    /// Its outcome.
    pub delivery: Delivery,
    /// The second of that outcome.
    pub(crate) settled_in: u32,
}

/// The outcome of an order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Delivery {
    /// It is delayed.
    OnItsWay,
    /// Its node has carried it out.
    Done,
    /// It has arrived, but the container existed already, or was gone.
    NoEffect,
    /// It will never arrive.
    Lost,
}

impl SentOrder {
    /// True if it did not arrive in the second in which it was given.
    #[must_use]
    pub fn is_late_or_lost(&self) -> bool {
        matches!(self.delivery, Delivery::OnItsWay | Delivery::Lost) || self.settled_in > self.given_in
    }
}

impl Step {
    /// The containers on the nodes that can be reached.
    pub(crate) fn reachable(&self) -> impl Iterator<Item = &Container> {
        self.nodes.iter().filter(|node| node.state == NodeState::On).flat_map(|node| &node.containers)
    }

    /// How many of them are ready, and have the desired version.
    pub(crate) fn up_to_date(&self) -> usize {
        self.reachable()
            .filter(|container| container.ready && container.version == self.desired.version)
            .count()
    }

    /// True if the nodes that can be reached run what is desired, and nothing else.
    pub(crate) fn is_reconciled(&self) -> bool {
        self.up_to_date() == self.desired.replicas && self.reachable().count() == self.desired.replicas
    }
}
