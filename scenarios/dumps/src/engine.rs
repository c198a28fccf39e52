//! What the engine that was asked knows by itself. That is all there is on a worker, and without a leader.
use std::collections::BTreeMap;
use std::net::{IpAddr, SocketAddr};
use std::time::SystemTime;

use docker_api::TlsInfo;
use serde_json::Value;
use sim_core::kernel::SortIndirect;

use crate::errors::readable_error;
use crate::objects::time;
use crate::secrets::MaskedError;
use crate::unread::{Part, Unread, unread_in};

/// What `docker info` and `docker network inspect` show of one engine.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LocalEngine {
    /// Its hostname.
    pub name: String,
    /// `active`, `pending`, `locked`, `error` or `inactive`. Empty if that is not known.
    pub state: String,
    /// True if it runs a manager.
    pub is_manager: bool,
    /// The readable part of the error of its swarm.
    pub error: String,
    /// The whole error of its swarm, if a part of it is not readable. Dumps do not store it.
    pub whole_error: Option<MaskedError>,
    /// The address of its node.
    pub address: Option<IpAddr>,
    /// The managers that it knows.
    pub managers: Vec<SocketAddr>,
    /// The nodes that it gossips with, itself included, by the ID of a network.
    pub peers: BTreeMap<String, Vec<IpAddr>>,
    /// When each service was last written, by its ID.
    pub updated: BTreeMap<String, SystemTime>,
    /// When the root certificate of the swarm expires.
    pub root_expiry: Option<SystemTime>,
    /// True if managers are locked after a restart.
    pub has_autolock: bool,
    /// What the registry has told it about images that tasks cannot pull, without credentials: nothing if it has the image, or the readable
    /// part of its error.
    pub registry: BTreeMap<String, String>,
    /// What it did not answer for.
    pub unread: BTreeMap<Part, Unread>,
    /// Why these parts were not read, in the words of the engine or of docker. Dumps do not store this free text.
    pub refusals: Vec<(Part, String)>,
}

impl LocalEngine {
    /// The parts that were not read, each with the most detailed reason that is known.
    pub fn gaps(&self) -> impl Iterator<Item = (Part, String)> {
        self.unread.iter().map(|(part, reason)| {
            let refusal = self.refusals.iter().find(|(refused, _)| refused == part);
            refusal.cloned().unwrap_or_else(|| (*part, reason.to_string()))
        })
    }

    /// Reads the output of `docker info`.
    pub(crate) fn read_info(&mut self, info: &Value) {
        let swarm = &info["Swarm"];
        let text = |value: &Value| value.as_str().unwrap_or_default().to_owned();
        self.name = text(&info["Name"]);
        self.state = text(&swarm["LocalNodeState"]);
        self.is_manager = swarm["ControlAvailable"] == true;
        self.error = readable_error(&text(&swarm["Error"]));
        self.whole_error = MaskedError::of_engine(&text(&swarm["Error"]));
        self.address = text(&swarm["NodeAddr"]).parse().ok();
        self.managers = swarm["RemoteManagers"]
            .as_array()
            .into_iter()
            .flatten()
            .filter_map(|manager| text(&manager["Addr"]).parse().ok())
            .collect();
        self.managers.sort_indirect();
        self.has_autolock = swarm["Cluster"]["Spec"]["EncryptionConfig"]["AutoLockManagers"] == true;
        let answers = info["RegistryAnswers"].as_object().into_iter().flatten();
        self.registry =
            answers.map(|(image, answer)| (image.clone(), readable_error(&text(answer)))).collect();
        self.unread = unread_in(info);
        let root = docker_api::from_value::<TlsInfo>(&swarm["Cluster"]["TLSInfo"]).ok();
        self.root_expiry =
            time(&root.and_then(|root| root.expiry()).unwrap_or_else(|| text(&swarm["RootExpiry"])));
    }

    /// Reads the peers of a network.
    pub(crate) fn read_peers(&mut self, network: &Value) {
        if let (Some(id), Some(peers)) = (network["Id"].as_str(), network["Peers"].as_array()) {
            // A peer whose address is not known yet still counts.
            let address = |peer: &Value| {
                peer["IP"].as_str().and_then(|text| text.parse().ok()).unwrap_or(IpAddr::from([0; 4]))
            };
            self.peers.insert(id.to_owned(), peers.iter().map(address).collect());
        }
    }
}
