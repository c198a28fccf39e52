//! The parts of a cluster, and the two ways to ask for each.
use dumps::unread::Part;
use serde_json::Value;

use super::client::Read;

/// A kind of object, with the request that returns all of them, and the commands that list and describe them.
pub(super) struct Kind {
    pub(super) part: Part,
    pub(super) path: &'static str,
    pub(super) list: Read,
    pub(super) inspect: Read,
}

/// Objects come before those that they refer to, which cannot be removed while they are in use.
pub(super) const KINDS: [Kind; 6] = [
    Kind { part: Part::Services, path: "/services", list: Read::ListServices, inspect: Read::Services },
    Kind { part: Part::Tasks, path: "/tasks", list: Read::ListTasks, inspect: Read::Tasks },
    Kind { part: Part::Nodes, path: "/nodes", list: Read::ListNodes, inspect: Read::Nodes },
    Kind {
        part: Part::Networks,
        path: "/networks?filters=%7B%22scope%22%3A%7B%22swarm%22%3Atrue%7D%7D",
        list: Read::ListNetworks,
        inspect: Read::Networks,
    },
    Kind { part: Part::Configs, path: "/configs", list: Read::ListConfigs, inspect: Read::Configs },
    Kind { part: Part::Secrets, path: "/secrets", list: Read::ListSecrets, inspect: Read::Secrets },
];

pub(super) fn id_of(object: &Value) -> Option<&str> {
    object["ID"].as_str().or(object["Id"].as_str())
}

/// True if a document is an engine's description of itself. Some clients print an empty one if they get no answer.
pub(super) fn is_info(document: &Value) -> bool {
    let is_filled = |field: &Value| field.as_str().is_some_and(|text| !text.is_empty());
    is_filled(&document["ServerVersion"]) || is_filled(&document["Swarm"]["LocalNodeState"])
}
