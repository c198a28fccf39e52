//! Executes requests: reads on the current store, writes in a transaction.
use std::sync::Arc;

use super::files::{inspect_files, list_files, relabel_file, remove_file, store_new_file};
use super::list::{
    inspect_nodes, inspect_services, inspect_swarm, list_node_tasks, list_nodes, list_service_tasks,
    list_services, list_tasks,
};
use super::networks::{create_network, inspect_networks, list_networks, remove_network};
use super::nodes::{remove_node, update_node};
use super::prepare::PreparedWrite;
use super::services::{remove_service, store_new_service, store_rolled_back_service, store_updated_service};
use super::swarm::change_cluster;
use crate::protocol::{ApiError, ApiRead, ApiResponse, MemberList};
use crate::store::{Store, Transaction};

/// The context of a request besides the store.
#[derive(Clone, Debug, Default)]
pub(crate) struct ApiContext {
    /// Determines the text of ids, by which users refer to objects.
    pub(crate) seed: u64,
    /// The members of the Raft cluster as this manager sees them.
    pub(crate) members: MemberList,
}

/// Answers a read-only request.
pub(crate) fn read(
    request: &ApiRead,
    store: &Store,
    api_context: &ApiContext,
) -> Result<ApiResponse, ApiError> {
    let (seed, members) = (api_context.seed, &api_context.members);
    let tasks = |listing| ApiResponse::Tasks(Box::new(listing));
    Ok(match request {
        ApiRead::ListServices(filters) => ApiResponse::Services(list_services(store, filters, seed)?),
        ApiRead::ListServiceTasks { services, filters } => {
            tasks(list_service_tasks(store, services, filters, seed)?)
        }
        ApiRead::ListTasks(filters) => tasks(list_tasks(store, filters, seed)?),
        ApiRead::ListNodeTasks { nodes, filters } => tasks(list_node_tasks(store, nodes, filters, seed)?),
        ApiRead::InspectServices { services } => {
            ApiResponse::ServiceDetails(inspect_services(store, services, seed))
        }
        ApiRead::ListNodes(filters) => ApiResponse::Nodes(list_nodes(store, filters, members, seed)?),
        ApiRead::InspectNodes { nodes } => {
            ApiResponse::NodeDetails(inspect_nodes(store, nodes, members, seed))
        }
        ApiRead::ListNetworks(filters) => ApiResponse::Networks(list_networks(store, filters, seed)?),
        ApiRead::InspectNetworks { networks } => {
            ApiResponse::NetworkDetails(inspect_networks(store, networks, seed))
        }
        ApiRead::ListFiles(kind, filters) => ApiResponse::Files(list_files(store, *kind, filters, seed)?),
        ApiRead::InspectFiles { kind, files } => {
            ApiResponse::FileDetails(inspect_files(store, *kind, files, seed))
        }
        ApiRead::InspectSwarm { own } => ApiResponse::Swarm(inspect_swarm(store, *own, members)?),
    })
}

/// Executes a prepared write. On an error, the caller must abandon the transaction.
pub(super) fn execute(
    write: &PreparedWrite,
    transaction: &mut Transaction<'_>,
    members: &MemberList,
) -> Result<ApiResponse, ApiError> {
    match write {
        PreparedWrite::CreateService(spec) => {
            let service = store_new_service(transaction, spec.clone())?;
            return Ok(ApiResponse::ServiceCreated(service));
        }
        PreparedWrite::UpdateService { service, version, spec } => {
            store_updated_service(transaction, *service, *version, spec.clone())?;
        }
        PreparedWrite::RollbackService { service, version } => {
            store_rolled_back_service(transaction, *service, *version)?;
        }
        PreparedWrite::RemoveService(service) => remove_service(transaction, *service)?,
        PreparedWrite::UpdateNode { node, version, spec } => {
            update_node(transaction, *node, *version, spec.clone(), members)?;
        }
        PreparedWrite::RemoveNode { node, force } => remove_node(transaction, *node, *force, members)?,
        PreparedWrite::CreateNetwork(spec) => {
            let network = create_network(transaction, spec.clone())?;
            return Ok(ApiResponse::NetworkCreated(network));
        }
        PreparedWrite::RemoveNetwork(network) => remove_network(transaction, *network)?,
        PreparedWrite::CreateFile(spec) => {
            return Ok(ApiResponse::FileCreated(store_new_file(transaction, spec.clone())?));
        }
        PreparedWrite::UpdateFile { file, version, spec } => {
            relabel_file(transaction, *file, *version, spec)?;
        }
        PreparedWrite::RemoveFile(file) => remove_file(transaction, *file)?,
        PreparedWrite::UpdateSwarm { version, spec } => change_cluster(transaction, *version, |cluster| {
            cluster.unlock_keys += u32::from(spec.auto_lock && !cluster.spec.auto_lock);
            cluster.spec = Arc::new(spec.clone());
        })?,
        PreparedWrite::ReplaceCluster(cluster) => transaction.update_cluster(cluster.clone())?,
        PreparedWrite::RotateJoinToken { version, role } => {
            change_cluster(transaction, *version, |cluster| cluster.rotate_join_token(*role))?;
        }
        // Each manager encrypts its disk with the new key as soon as it learns of the change.
        PreparedWrite::RotateUnlockKey { version } => change_cluster(transaction, *version, |cluster| {
            cluster.unlock_keys += u32::from(cluster.spec.auto_lock);
        })?,
    }
    Ok(ApiResponse::Done)
}
