//! Commands of `docker node`.
use super::{InspectFormat, LabelChange, Listing};
use crate::model::{Availability, NodeRole, NodeSpec};

/// A command of `docker node`.
#[derive(Clone, Debug, PartialEq, Eq)]
#[expect(missing_docs, reason = "most fields explain themselves")]
pub enum NodeCommand {
    /// `update`.
    Update { node: NodeReference, change: NodeChange },
    /// `POST /nodes/ID/update`: the whole spec of the node.
    Replace { node: NodeReference, spec: NodeSpec },
    /// `ls`.
    List(Listing),
    /// `ps`.
    Tasks { nodes: Vec<NodeReference>, listing: Listing },
    /// `inspect`.
    Inspect {
        nodes: Vec<NodeReference>,
        /// How they are printed.
        format: InspectFormat,
    },
    /// `promote`.
    Promote {
        /// Nodes to promote, one after the other.
        nodes: Vec<NodeReference>,
    },
    /// `demote`.
    Demote {
        /// Nodes to demote, one after the other.
        nodes: Vec<NodeReference>,
    },
    /// `rm`.
    Remove {
        /// Nodes to remove, one after the other.
        nodes: Vec<NodeReference>,
        /// `--force`: remove even a node that is not down.
        force: bool,
    },
}

/// How a command refers to a node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum NodeReference {
    /// `self`: the node of the client's own host.
    Own,
    /// A hostname, an id, or the beginning of an id.
    Name(String),
    /// `w1#2`: the second node object of the host with this name. It stands for an id that the author of a scenario
    /// cannot know, because the host has left and joined again.
    Nth {
        /// The host's name.
        hostname: String,
        /// Number of the node object, from 1.
        number: u32,
    },
}

/// What `docker node update` changes.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct NodeChange {
    /// `--role`.
    pub role: Option<NodeRole>,
    /// `--availability`.
    pub availability: Option<Availability>,
    /// `--label-add` and `--label-rm`. Removing a label that the node lacks is an error of the client.
    pub labels: LabelChange,
}

impl NodeReference {
    /// The node that `w1#2` refers to: the second node object of host `w1`. `None` for any other text.
    #[must_use]
    pub fn parse_nth(text: &str) -> Option<Self> {
        let (hostname, number) = text.rsplit_once('#')?;
        let number = number.parse().ok().filter(|number| *number > 0)?;
        Some(NodeReference::Nth { hostname: hostname.to_owned(), number })
    }
}
