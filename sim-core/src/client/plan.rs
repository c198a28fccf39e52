//! Turns a command into requests.
use std::sync::Arc;

use super::engine;
use crate::kernel::SimDuration;
use crate::model::command::{
    ContainerCommand, DockerCommand, FileCommand, NetworkCommand, NodeCommand, NodeReference, ServiceCommand,
    SwarmCommand,
};
use crate::model::standalone::{Bridge, LocalCommand};
use crate::model::{Cluster, NodeId, NodeRole, Platform, Task};
use crate::protocol::{
    ApiRead, ApiRequest, ApiWrite, EngineRequest, Filters, HostRequest, NodeAddresses, NodeQuery,
    SwarmRequest,
};

/// The name by which a user refers to the client's own node.
const OWN: &str = "self";

/// Facts that a client gets from its own host before it sends requests to the swarm.
pub(crate) trait OwnHost {
    /// The node of this engine, or `None` outside a swarm.
    fn own_node(&self) -> Option<NodeId>;

    /// The state of the manager on this host, if there is one.
    fn manager(&self) -> Option<ManagerState>;

    /// The current state of the swarm, even if this host could not know it. Scenarios refer to join tokens by name,
    /// because their text depends on the seed.
    fn swarm(&self) -> Option<&Cluster>;

    /// The options with which the swarm of this host was created.
    fn networking(&self) -> crate::model::setup::SwarmNetworking;

    /// The networks that users have created on this host only.
    fn bridges(&self) -> &[Arc<Bridge>] {
        &[]
    }

    /// The digest of the image, if the registry has it for this user, and the time that the engine needs to find out.
    /// See [`ContainerSpec::digest`] for the number.
    ///
    /// [`ContainerSpec::digest`]: crate::model::spec::ContainerSpec::digest
    fn ask_registry(&self, image: &str, has_credentials: bool) -> (Option<u32>, SimDuration);

    /// The platforms for which the registry has the image; empty: all.
    fn platforms(&self, image: &str) -> &[Platform];

    /// The `number`-th node, counted from 1, that a host has been in the course of the run.
    fn nth_node(&self, hostname: &str, number: u32) -> Option<NodeId>;
}

/// The state of the manager on the client's host.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ManagerState {
    /// It is still starting.
    Starting,
    /// It answers requests.
    Serving,
}

/// One request of a command.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Ask {
    /// A request to the swarm's control API. The duration replaces the engine's usual timeout.
    Swarm(ApiRequest, Option<SimDuration>),
    /// A request to the engine itself.
    Engine(EngineRequest),
    /// A question for the registry, which the engine passes on. It takes this long.
    Registry(SimDuration),
    /// The output of the containers of these tasks.
    Logs(Vec<Arc<Task>>),
}

impl<R: Into<ApiRequest>> From<R> for Ask {
    fn from(request: R) -> Self {
        Ask::Swarm(request.into(), None)
    }
}

impl From<SwarmRequest> for Ask {
    fn from(request: SwarmRequest) -> Self {
        Ask::Engine(EngineRequest::Swarm(request))
    }
}

impl From<HostRequest> for Ask {
    fn from(request: HostRequest) -> Self {
        Ask::Engine(EngineRequest::Host(request))
    }
}

/// True if the command can be simulated.
#[must_use]
pub fn is_simulated(command: &DockerCommand) -> bool {
    !matches!(command, DockerCommand::Swarm(SwarmCommand::Ca { .. }))
}

/// The first requests of a command, in order. Most are independent: the next one is sent even if the previous one
/// failed. Some answers lead to further ones.
pub(super) fn asks(command: &DockerCommand, seed: u64, host: &dyn OwnHost) -> Vec<Ask> {
    match command {
        DockerCommand::Service(command) => of_service(command, seed, host),
        DockerCommand::Node(command) => of_node(command, host),
        DockerCommand::Network(command) => of_network(command, host),
        DockerCommand::Swarm(command) => of_swarm(command, seed, host),
        DockerCommand::Info | DockerCommand::FormattedInfo(_) => vec![HostRequest::Info.into()],
        DockerCommand::Version(_) => vec![HostRequest::Version.into()],
        DockerCommand::ContainerList { .. } => vec![HostRequest::Containers.into()],
        DockerCommand::Container(command) => of_container(command),
        DockerCommand::File(command) => of_file(command),
        // Its steps depend on what exists.
        DockerCommand::Stack(_) => Vec::new(),
        DockerCommand::Volume(command) => super::volume::asks(command),
        DockerCommand::Local(command) => of_local(command),
    }
}

fn of_local(command: &LocalCommand) -> Vec<Ask> {
    let ask = |command| HostRequest::Local(Box::new(command)).into();
    if let LocalCommand::Start(names) = command {
        names.iter().map(|name| ask(LocalCommand::Start(vec![name.clone()]))).collect()
    } else if let LocalCommand::Prune { .. } = command {
        vec![HostRequest::Containers.into()]
    } else {
        vec![ask(command.clone())]
    }
}

fn of_container(command: &ContainerCommand) -> Vec<Ask> {
    let each = |containers: &[String], request: &dyn Fn(String) -> HostRequest| {
        containers.iter().map(|container| request(container.clone()).into()).collect()
    };
    match command {
        ContainerCommand::Latest { .. } | ContainerCommand::Logs { .. } => {
            vec![HostRequest::Containers.into()]
        }
        ContainerCommand::Kill { containers } => each(containers, &HostRequest::KillContainer),
        ContainerCommand::Act { containers, action } => {
            each(containers, &|container| HostRequest::ActOnContainer(container, *action))
        }
        ContainerCommand::Remove { containers, force } => {
            each(containers, &|container| HostRequest::RemoveContainer(container, *force))
        }
    }
}

fn of_swarm(command: &SwarmCommand, seed: u64, host: &dyn OwnHost) -> Vec<Ask> {
    let inspect = || Ask::from(ApiRead::InspectSwarm { own: host.own_node() });
    // The unlock key depends on the swarm before and after the write.
    let around = |write: ApiWrite| vec![inspect(), write.into(), inspect()];
    match command {
        SwarmCommand::Init { force_new_cluster, availability, advertise, listen, networking, .. } => {
            let availability = *availability;
            let addresses = NodeAddresses { advertise: advertise.clone(), listen: listen.clone() };
            let request = match force_new_cluster {
                true => SwarmRequest::ForceNewCluster { availability, addresses },
                false => SwarmRequest::InitSwarm { availability, addresses },
            };
            match networking {
                Some(flags) => vec![SwarmRequest::WithNetworking(Box::new(request), flags.clone()).into()],
                None => vec![request.into()],
            }
        }
        SwarmCommand::Join { token, remote, availability, advertise, listen } => {
            let token = engine::token_text(token, host.swarm(), seed);
            let (remote, availability) = (remote.clone(), *availability);
            let addresses = NodeAddresses { advertise: advertise.clone(), listen: listen.clone() };
            vec![SwarmRequest::JoinSwarm { token, remote, availability, addresses }.into()]
        }
        // The engine of a manager first checks whether the remaining managers would keep the quorum.
        SwarmCommand::Leave { force: false } if host.manager().is_some() => {
            vec![Ask::Swarm(ApiRead::ListNodes(Filters::new()).into(), Some(engine::MANAGERS_LIMIT))]
        }
        SwarmCommand::Leave { force } => vec![SwarmRequest::LeaveSwarm { force: *force }.into()],
        SwarmCommand::Unlock { key } => {
            let key = engine::unlock_key_text(key, host.swarm(), seed);
            vec![HostRequest::Info.into(), SwarmRequest::Unlock(key).into()]
        }
        SwarmCommand::Update(change) => {
            let write = ApiWrite::UpdateSwarm(change.clone());
            if change.auto_lock == Some(true) { around(write) } else { vec![write.into()] }
        }
        SwarmCommand::Replace(update) => vec![ApiWrite::ReplaceSwarm(update.clone()).into()],
        SwarmCommand::UnlockKey { rotate: true, .. } => around(ApiWrite::RotateUnlockKey),
        SwarmCommand::UnlockKey { rotate: false, .. } => vec![inspect()],
        SwarmCommand::JoinToken { role, rotate, .. } => {
            let rotate = rotate.then(|| ApiWrite::RotateJoinToken(*role).into());
            rotate.into_iter().chain([inspect()]).collect()
        }
        SwarmCommand::Ca { .. } => unreachable!("{command:?} is not simulated"),
    }
}

fn of_service(command: &ServiceCommand, seed: u64, host: &dyn OwnHost) -> Vec<Ask> {
    match command {
        ServiceCommand::Create(create) => vec![ApiWrite::CreateService(create.clone()).into()],
        ServiceCommand::Update { service, changes, .. } => {
            vec![ApiWrite::UpdateService { service: service.clone(), changes: changes.clone() }.into()]
        }
        ServiceCommand::Replace(create) => {
            let create = create.clone();
            vec![ApiWrite::ReplaceService { create, keeps_force: false, keeps_image: false }.into()]
        }
        ServiceCommand::Scale { replicas, .. } => {
            let scale = |(service, replicas): &(String, u64)| {
                ApiWrite::ScaleService { service: service.clone(), replicas: *replicas }.into()
            };
            replicas.iter().map(scale).collect()
        }
        ServiceCommand::Rollback { service, .. } => {
            vec![ApiWrite::RollbackService { service: service.clone() }.into()]
        }
        ServiceCommand::Remove { services } => services
            .iter()
            .map(|service| ApiWrite::RemoveService { service: service.clone() }.into())
            .collect(),
        ServiceCommand::List(listing) => vec![ApiRead::ListServices(listing.filters.clone()).into()],
        ServiceCommand::Tasks { services, listing } => {
            vec![
                ApiRead::ListServiceTasks {
                    services: services.clone(),
                    filters: own_node_resolved(&listing.filters, seed, host),
                }
                .into(),
            ]
        }
        ServiceCommand::Inspect { services, .. } => {
            vec![ApiRead::InspectServices { services: services.clone() }.into()]
        }
        ServiceCommand::Logs { service, .. } => {
            let services = vec![service.clone()];
            vec![
                ApiRead::InspectServices { services: services.clone() }.into(),
                ApiRead::ListServiceTasks { services, filters: Filters::new() }.into(),
                ApiRead::ListNodes(Filters::new()).into(),
            ]
        }
    }
}

fn of_node(command: &NodeCommand, host: &dyn OwnHost) -> Vec<Ask> {
    let each = |nodes: &[NodeReference], request: &dyn Fn(NodeQuery) -> ApiWrite| {
        nodes.iter().map(|node| request(literal(node, host)).into()).collect()
    };
    match command {
        NodeCommand::Update { node, change } => {
            vec![ApiWrite::UpdateNode { node: literal(node, host), change: change.clone() }.into()]
        }
        NodeCommand::Replace { node, spec } => {
            vec![ApiWrite::ReplaceNode { node: literal(node, host), spec: Box::new(spec.clone()) }.into()]
        }
        NodeCommand::List(listing) => vec![ApiRead::ListNodes(listing.filters.clone()).into()],
        NodeCommand::Tasks { nodes, listing } => {
            let nodes = nodes.iter().map(|node| resolved(node, host)).collect();
            vec![ApiRead::ListNodeTasks { nodes, filters: listing.filters.clone() }.into()]
        }
        NodeCommand::Inspect { nodes, .. } => {
            let nodes = nodes.iter().map(|node| resolved(node, host)).collect();
            vec![ApiRead::InspectNodes { nodes }.into()]
        }
        NodeCommand::Promote { nodes } => {
            each(nodes, &|node| ApiWrite::SetNodeRole { node, role: NodeRole::Manager })
        }
        NodeCommand::Demote { nodes } => {
            each(nodes, &|node| ApiWrite::SetNodeRole { node, role: NodeRole::Worker })
        }
        NodeCommand::Remove { nodes, force } => {
            each(nodes, &|node| ApiWrite::RemoveNode { node, force: *force })
        }
    }
}

fn of_network(command: &NetworkCommand, host: &dyn OwnHost) -> Vec<Ask> {
    match command {
        // The engine first looks for a network with this name. It continues without an answer, but without a leader
        // that takes as long as the second request.
        NetworkCommand::Create { spec } => vec![
            ApiRead::ListNetworks(vec![("name".to_owned(), spec.annotations.name.clone())]).into(),
            ApiWrite::CreateNetwork(spec.clone()).into(),
        ],
        NetworkCommand::List(listing) => vec![ApiRead::ListNetworks(listing.filters.clone()).into()],
        // The client first checks whether this is the ingress network.
        NetworkCommand::Remove { networks, .. } => networks
            .iter()
            .flat_map(|network| {
                if host.bridges().iter().any(|bridge| bridge.is(network)) {
                    return vec![
                        HostRequest::Local(Box::new(LocalCommand::RemoveNetwork(network.clone()))).into(),
                    ];
                }
                let inspect = ApiRead::InspectNetworks { networks: vec![network.clone()] };
                vec![inspect.into(), ApiWrite::RemoveNetwork { network: network.clone() }.into()]
            })
            .collect(),
        NetworkCommand::Inspect { networks, .. } => {
            let of_swarm = ApiRead::InspectNetworks { networks: networks.clone() };
            vec![HostRequest::Networks.into(), of_swarm.into()]
        }
    }
}

fn of_file(command: &FileCommand) -> Vec<Ask> {
    match command {
        FileCommand::Create(spec) => vec![ApiWrite::CreateFile(spec.clone()).into()],
        FileCommand::Replace(spec) => vec![ApiWrite::UpdateFile(spec.clone()).into()],
        FileCommand::List(kind, listing) => vec![ApiRead::ListFiles(*kind, listing.filters.clone()).into()],
        FileCommand::Remove { kind, files } => {
            files.iter().map(|file| ApiWrite::RemoveFile { kind: *kind, file: file.clone() }.into()).collect()
        }
        FileCommand::Inspect { kind, files, .. } => {
            vec![ApiRead::InspectFiles { kind: *kind, files: files.clone() }.into()]
        }
    }
}

/// Replaces `self` in filters by the id of the client's own node.
fn own_node_resolved(filters: &Filters, seed: u64, host: &dyn OwnHost) -> Filters {
    let resolved = |(key, value): &(String, String)| match host.own_node() {
        Some(own_node) if key == "node" && value == OWN => (key.clone(), own_node.text(seed)),
        Some(_) | None => (key.clone(), value.clone()),
    };
    filters.iter().map(resolved).collect()
}

/// Resolves a node for a command that supports `self`.
fn resolved(node: &NodeReference, host: &dyn OwnHost) -> NodeQuery {
    match (node, host.own_node()) {
        (NodeReference::Own, Some(own_node)) => NodeQuery::Id(own_node),
        (NodeReference::Own | NodeReference::Name(_) | NodeReference::Nth { .. }, _) => literal(node, host),
    }
}

/// Resolves a node for a command that takes `self` literally, as a name.
fn literal(node: &NodeReference, host: &dyn OwnHost) -> NodeQuery {
    match node {
        NodeReference::Own => NodeQuery::Text(OWN.to_owned()),
        NodeReference::Name(name) => NodeQuery::Text(name.clone()),
        NodeReference::Nth { hostname, number } => match host.nth_node(hostname, *number) {
            Some(node) => NodeQuery::Id(node),
            None => NodeQuery::Text(format!("{hostname}#{number}")),
        },
    }
}
