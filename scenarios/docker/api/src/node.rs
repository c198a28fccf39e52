//! Nodes.
use crate::{Pairs, Platform, Resources, Version};

objects! {
    /// A node, as `GET /nodes/ID` returns it.
    struct Node {
        /// Its ID.
        "ID" id: String,
        /// Its version, which an update must name.
        "Version" version: Version,
        /// When it was created, in RFC 3339.
        "CreatedAt" created_at: String,
        /// When it was last changed, in RFC 3339.
        "UpdatedAt" updated_at: String,
        /// What users have set.
        "Spec" spec: NodeSpec,
        /// What its engine has reported.
        "Description" description: NodeDescription,
        /// Its observed state.
        "Status" status: NodeStatus,
        /// Present if it is a manager.
        "ManagerStatus" manager_status: Option<ManagerStatus>,
    }

    /// The spec of a node, and the body of `POST /nodes/ID/update`.
    struct NodeSpec {
        /// Its name; usually empty.
        "Name" name: String,
        /// Its labels.
        "Labels" labels: Pairs,
        /// `manager` or `worker`.
        "Role" role: String,
        /// `active`, `pause` or `drain`.
        "Availability" availability: String,
    }

    /// A machine and its engine.
    struct NodeDescription {
        /// Its hostname.
        "Hostname" hostname: String,
        /// Its platform.
        "Platform" platform: Platform,
        /// Its resources.
        "Resources" resources: Resources,
        /// Its engine.
        "Engine" engine: EngineDescription,
    }

    /// The engine of a node.
    struct EngineDescription {
        /// Its version.
        "EngineVersion" engine_version: String,
        /// Its labels.
        "Labels" labels: Pairs,
        /// Its plugins.
        "Plugins" plugins: Vec<Plugin>,
    }

    /// A plugin of an engine.
    struct Plugin {
        /// The kind of plugin, such as `Volume`, `Network` or `Log`.
        "Type" r#type: String,
        /// Its name.
        "Name" name: String,
    }

    /// The observed state of a node.
    struct NodeStatus {
        /// `ready`, `down`, `unknown` or `disconnected`.
        "State" state: String,
        /// The reason for the state.
        "Message" message: String,
        /// Its IP address.
        "Addr" addr: String,
    }

    /// A node as a member of the Raft cluster.
    struct ManagerStatus {
        /// True if it is the leader.
        "Leader" leader: bool,
        /// `reachable`, `unreachable` or `unknown`.
        "Reachability" reachability: String,
        /// Its address and port.
        "Addr" addr: String,
    }
}

impl Node {
    /// True if it is to be a manager.
    #[must_use]
    pub fn is_manager(&self) -> bool {
        self.spec.role == "manager"
    }
}
