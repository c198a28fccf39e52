//! Objects as the Engine API returns them, for clients that read them themselves.
use std::sync::Arc;

use super::file::file_json;
use super::info::{SwarmInfo, cluster_json, info_json};
use super::natural::natural_order;
use super::network_json::{
    attachment_json, find_local_network, local_network_json, local_networks, network_json,
};
use super::node_json::node_json;
use super::service_json::{generic_json, labels_json, meta, port_json, service_json_with, task_json};
use super::words::with_digest;
use super::{DisplayContext, TaskContainer};
use crate::kernel::{SimDuration, SortIndirect};
use crate::model::json::{Json, Object};
use crate::model::network::NetworkAttachment;
use crate::model::setup::SwarmNetworking;
use crate::model::standalone::Bridge;
use crate::model::{
    Cluster, File, Network, NodeId, NodeRole, Platform, PortConfig, RootCertificate, Task, TaskState,
};
use crate::protocol::{
    ApiResponse, ContainerListing, ContainerState, EngineInfo, EngineNetworks, NodeListing, ServiceDetails,
    ServiceListing,
};
use crate::store::Store;

/// How an answer is written.
#[derive(Clone, Copy, Debug)]
pub(crate) struct ApiView {
    /// The seed of the run, and the current time.
    pub(crate) view: DisplayContext,
    /// Real clients compare times with their own clock: all times are this much later.
    pub(crate) later: SimDuration,
    /// The node of the engine that answers.
    pub(crate) own: Option<NodeId>,
    /// Whether services have their defaults filled in.
    pub(crate) defaults: bool,
    /// Whether lists of services say how many tasks run.
    pub(crate) status: bool,
}

impl ApiView {
    /// The engine, and what a manager says about the swarm.
    pub(crate) fn info(
        self,
        engine: &EngineInfo,
        swarm: Option<(&Arc<Cluster>, usize, usize)>,
        error: Option<String>,
        networking: &SwarmNetworking,
    ) -> Json {
        let swarm =
            swarm.map_or(SwarmInfo { error, ..SwarmInfo::default() }, |(cluster, nodes, managers)| {
                SwarmInfo { cluster: Some(Arc::clone(cluster)), nodes: Some((nodes, managers)), error: None }
            });
        let Json::Object(info) = info_json(engine, &swarm, networking, self.view.seed) else {
            unreachable!("information is an object")
        };
        let id = self.own.map_or(String::new(), |node| node.text(self.view.seed));
        let info = info.set("ID", id).set("SystemTime", self.view.now);
        info.set("OperatingSystem", "swarm-sim").set("KernelVersion", "simulated").into()
    }

    /// The containers of an engine: all, or those that run.
    pub(crate) fn containers(self, containers: &[ContainerListing], all: bool) -> Json {
        let shown = containers
            .iter()
            .filter(|listed| all || listed.state == ContainerState::Running || listed.is_restarting());
        shown.map(|listed| self.container(listed)).collect()
    }

    fn container(self, listed: &ContainerListing) -> Object {
        let container = TaskContainer::of(listed, self.view);
        let port = |port: &PortConfig| {
            Object::new()
                .set("IP", "0.0.0.0")
                .set("PrivatePort", u64::from(port.target_port))
                .set("PublicPort", u64::from(port.published_port))
                .set("Type", port.protocol.name())
        };
        let created = container.created_at + self.later;
        Object::new()
            .set("Id", container.id)
            .set("Names", [format!("/{}", container.name)].into_iter().collect::<Json>())
            .set("Image", container.image)
            .set("ImageID", "")
            .set("Command", crate::model::program::usual::command_line(&container.command))
            .set("Created", super::calendar::FIRST_UNIX_SECOND + created.as_nanos() / 1_000_000_000)
            .set("Ports", container.ports.iter().map(port).collect::<Json>())
            .set("Labels", labels_json(&container.labels))
            .set("State", listed.state_name())
            .set("Status", container.status)
            .set("HostConfig", Object::new().set("NetworkMode", "default"))
            .set("NetworkSettings", Object::new().set("Networks", Object::map()))
            .set("Mounts", Json::List(Vec::new()))
    }

    /// Networks of the swarm, and optionally those of the engine, sorted by name.
    pub(crate) fn networks(
        self,
        networks: &[Arc<Network>],
        bridges: &[Arc<Bridge>],
        with_local: bool,
    ) -> Json {
        let engine = EngineNetworks::default();
        let local = local_networks(self.own, bridges, self.view.seed).into_iter().filter(|_| with_local);
        let local = local
            .map(|network| (network.summary.name.clone(), local_network_json(network, &engine, self.view)));
        let of_swarm = networks
            .iter()
            .map(|network| (network.name().to_owned(), network_json(network, &engine, self.view)));
        let mut all: Vec<(String, Json)> = of_swarm.chain(local).collect();
        all.sort_indirect_by(|(left, _), (right, _)| natural_order(left, right));
        all.into_iter().map(|(_, json)| json).collect()
    }

    /// A network of the engine.
    pub(crate) fn local_network(
        self,
        reference: &str,
        bridges: &[Arc<Bridge>],
        engine: &EngineNetworks,
    ) -> Option<Json> {
        Some(local_network_json(
            find_local_network(reference, self.own, bridges, self.view.seed)?,
            engine,
            self.view,
        ))
    }

    /// A network of the swarm, with what is attached to it on the engine.
    pub(crate) fn swarm_network(self, network: &Network, engine: &EngineNetworks) -> Json {
        network_json(network, engine, self.view)
    }

    /// What a registry says about an image.
    pub(crate) fn distribution(self, image: &str, pushes: u32, platforms: &[Platform]) -> Json {
        let pinned = with_digest(image, pushes);
        let digest = pinned.rsplit_once('@').map_or("", |(_, digest)| digest);
        let descriptor = Object::new()
            .set("mediaType", "application/vnd.oci.image.index.v1+json")
            .set("digest", digest)
            .set("size", 1_000u64);
        let platform = |platform: &Platform| {
            Object::new().set("architecture", &platform.architecture).set("os", &platform.os)
        };
        let platforms: Json = platforms.iter().map(platform).collect();
        Object::new().set("Descriptor", descriptor).set("Platforms", platforms).into()
    }

    /// The swarm with its join tokens.
    pub(crate) fn swarm(self, cluster: &Cluster, networking: &SwarmNetworking) -> Json {
        let token = |role| cluster.join_token(role, self.view.seed);
        let tokens =
            Object::new().set("Worker", token(NodeRole::Worker)).set("Manager", token(NodeRole::Manager));
        let json = cluster_json(cluster, networking, self.view.seed);
        // Unlike `docker info`, this answer also names the default pool.
        let json = if networking.pools.is_empty() { super::info::with_pools(json, networking) } else { json };
        json.set("JoinTokens", tokens).into()
    }

    pub(crate) fn nodes(self, response: ApiResponse, root: &RootCertificate) -> Json {
        let ApiResponse::Nodes(nodes) = response else { unreachable!("nodes were asked for") };
        nodes.iter().map(|node| node_json(node, root, self.view)).collect()
    }

    pub(crate) fn node(self, node: &NodeListing, root: &RootCertificate) -> Json {
        node_json(node, root, self.view)
    }

    pub(crate) fn files(self, response: ApiResponse) -> Json {
        let ApiResponse::Files(files) = response else { unreachable!("files were asked for") };
        files.iter().map(|file| file_json(file, self.view)).collect()
    }

    pub(crate) fn file(self, file: &File) -> Json {
        file_json(file, self.view)
    }

    pub(crate) fn tasks(self, tasks: &[Arc<Task>]) -> Json {
        tasks.iter().map(|task| self.task(task)).collect()
    }

    pub(crate) fn service(self, details: &ServiceDetails) -> Json {
        service_json_with(&details.service, &details.networks, self.defaults, self.view).into()
    }

    /// A list of services. The store knows the networks of their addresses.
    pub(crate) fn services(self, response: ApiResponse, store: &Store) -> Json {
        let ApiResponse::Services(services) = response else { unreachable!("services were asked for") };
        services.iter().map(|listing| self.listed_service(listing, store)).collect()
    }

    fn listed_service(self, listing: &ServiceListing, store: &Store) -> Object {
        let addresses = listing.service.endpoint.iter().flat_map(|endpoint| &endpoint.virtual_ips);
        let network = |id| Some((id, Arc::clone(store.network(id)?)));
        let networks = addresses.filter_map(|address| network(address.network)).collect();
        let service = service_json_with(&listing.service, &networks, self.defaults, self.view);
        let counts = Object::new()
            .set("RunningTasks", listing.running)
            .set("DesiredTasks", listing.desired)
            .set("CompletedTasks", listing.completed);
        service.set_some("ServiceStatus", self.status.then_some(counts))
    }

    pub(crate) fn task(self, task: &Task) -> Json {
        let seed = self.view.seed;
        let container = task.status.exit_code.map(u64::try_from).map_or(0, |code| code.unwrap_or(1));
        let has_arrived = task.node.is_some() && task.status.state >= TaskState::Ready;
        let is_rejected = task.status.state == TaskState::Rejected;
        let id = if is_rejected { String::new() } else { task.id.container_id(seed) };
        let container = Object::new().set("ContainerID", id).set("PID", 0u64).set("ExitCode", container);
        let ports: Json = task.status.ports.iter().map(port_json).collect();
        let observed = Object::new()
            .set_some("Timestamp", task.status.timestamp)
            .set("State", task.status.state.name().to_lowercase())
            .set("Message", task.status.message.as_ref())
            .set_unless_empty("Err", task.status.err.as_ref())
            .set_some("ContainerStatus", has_arrived.then_some(container))
            .set("PortStatus", Object::new().set_unless_empty("Ports", ports));
        let attachment = |attachment: &NetworkAttachment| {
            let addresses =
                attachment.addresses.iter().map(|address| attachment.network.with_prefix(*address));
            Object::new()
                .set("Network", attachment_json(&attachment.network, self.view))
                .set("Addresses", addresses.collect::<Json>())
        };
        meta(task.id.text(seed), task.meta)
            .set("Labels", Object::map())
            .set("Spec", task_json(&task.spec, self.defaults, self.view))
            .set_unless_empty("ServiceID", task.service.map(|service| service.text(seed)).unwrap_or_default())
            .set_unless_empty("Slot", u64::from(task.slot.0))
            .set_unless_empty("NodeID", task.node.map(|node| node.text(seed)).unwrap_or_default())
            .set("Status", observed)
            .set("DesiredState", task.desired_state.name().to_lowercase())
            .set("NetworksAttachments", task.networks.iter().map(attachment).collect::<Json>())
            .set_list("GenericResources", task.assigned_generic.iter().map(generic_json))
            .set_some("JobIteration", task.job_iteration.map(|index| Object::new().set("Index", index)))
            .into()
    }
}
