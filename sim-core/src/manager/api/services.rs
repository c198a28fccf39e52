//! Creation, update, rollback and removal of services (spec orchestration 10.1).
use std::mem::discriminant;
use std::sync::Arc;

use super::files::check_files;
use super::validate::{check_port_conflicts, validate_networks, validate_service_spec};
use crate::model::{JobStatus, Service, ServiceId, ServiceSpec, UpdateState, UpdateStatus};
use crate::protocol::ApiError;
use crate::store::{Store, StoreError, Transaction};

/// The message of an update status after a rollback that a user requested (spec orchestration 10.2).
const MANUAL_ROLLBACK_MESSAGE: &str = "manually requested rollback";

/// Creates a service and returns its id.
///
/// # Errors
/// If the spec is invalid, or its name or a published port is taken.
pub fn create_service(transaction: &mut Transaction<'_>, spec: ServiceSpec) -> Result<ServiceId, ApiError> {
    check_new_service(transaction.store(), &spec)?;
    store_new_service(transaction, spec)
}

/// The checks of a new service before its creation waits for the store's lock. So two services that are
/// created at the same time can both pass with the same port (spec networking 5.2).
pub(super) fn check_new_service(store: &Store, spec: &ServiceSpec) -> Result<(), ApiError> {
    validate_service_spec(spec)?;
    validate_networks(store, &spec.task.networks)?;
    check_port_conflicts(store, spec, None)?;
    check_ingress_network(store, spec)
}

/// The checks of a changed spec before the update waits for the store's lock. Here too, two services can both
/// pass with the same port.
pub(super) fn check_changed_service(
    store: &Store,
    id: ServiceId,
    spec: &ServiceSpec,
) -> Result<(), ApiError> {
    validate_service_spec(spec)?;
    validate_networks(store, &spec.task.networks)?;
    let service = store.service(id).ok_or(ApiError::ServiceNotFound(id))?;
    if spec.endpoint != service.spec.endpoint { check_port_conflicts(store, spec, Some(id)) } else { Ok(()) }
}

/// Creates a service whose spec was checked.
pub(super) fn store_new_service(
    transaction: &mut Transaction<'_>,
    spec: ServiceSpec,
) -> Result<ServiceId, ApiError> {
    check_files(transaction.store(), &spec.task.container)?;
    let first_iteration = JobStatus { iteration: 0, last_execution: transaction.now() };
    let name = spec.annotations.name.clone();
    let id = transaction.mint_service();
    let service = Service {
        job_status: spec.mode.is_job().then_some(first_iteration),
        spec_version: Some(0),
        ..Service::new(id, Arc::new(spec))
    };
    match transaction.create_service(service) {
        Ok(()) => Ok(id),
        Err(StoreError::NameConflict) => Err(ApiError::ServiceExists { name }),
        Err(error) => Err(ApiError::Store(error)),
    }
}

/// Gives a service a new spec and keeps the old one for a rollback. `version` is the service's version that
/// the user read, and becomes the version of the spec.
///
/// # Errors
/// If the spec is invalid, there is no such service, or it has changed since then.
pub fn update_service(
    transaction: &mut Transaction<'_>,
    id: ServiceId,
    version: u64,
    spec: ServiceSpec,
) -> Result<(), ApiError> {
    check_changed_service(transaction.store(), id, &spec)?;
    store_updated_service(transaction, id, version, spec)
}

/// Gives a service a new spec that was checked.
pub(super) fn store_updated_service(
    transaction: &mut Transaction<'_>,
    id: ServiceId,
    version: u64,
    spec: ServiceSpec,
) -> Result<(), ApiError> {
    let mut service = begin_update(transaction, id, version, &spec)?;
    service.previous_spec = Some(std::mem::replace(&mut service.spec, Arc::new(spec)));
    service.previous_spec_version = service.spec_version.replace(version);
    service.update_status = None;
    finish_update(transaction, service)
}

/// Swaps the current and the previous spec of a service. A second rollback restores the newer one.
///
/// # Errors
/// If there is no such service, no previous spec, or the service has changed since `version`.
pub fn rollback_service(
    transaction: &mut Transaction<'_>,
    id: ServiceId,
    version: u64,
) -> Result<(), ApiError> {
    let current = transaction.store().service(id).ok_or(ApiError::ServiceNotFound(id))?;
    check_changed_service(transaction.store(), id, &current.spec)?;
    store_rolled_back_service(transaction, id, version)
}

/// Swaps the specs of a service whose current one was checked.
pub(super) fn store_rolled_back_service(
    transaction: &mut Transaction<'_>,
    id: ServiceId,
    version: u64,
) -> Result<(), ApiError> {
    let current = transaction.store().service(id).ok_or(ApiError::ServiceNotFound(id))?;
    let sent = Arc::clone(&current.spec);
    let mut service = begin_update(transaction, id, version, &sent)?;
    let previous = service.previous_spec.take().ok_or(ApiError::NoPreviousSpec(id))?;
    service.previous_spec = Some(std::mem::replace(&mut service.spec, previous));
    std::mem::swap(&mut service.spec_version, &mut service.previous_spec_version);
    service.update_status = Some(UpdateStatus {
        state: UpdateState::RollbackStarted,
        started_at: Some(transaction.now()),
        completed_at: None,
        message: MANUAL_ROLLBACK_MESSAGE.into(),
    });
    finish_update(transaction, service)
}

/// Removes a service. Its orchestrator then removes the tasks (spec orchestration 16.1).
///
/// # Errors
/// If there is no such service.
pub fn remove_service(transaction: &mut Transaction<'_>, id: ServiceId) -> Result<(), ApiError> {
    match transaction.delete_service(id) {
        Ok(()) => Ok(()),
        Err(StoreError::NotExist) => Err(ApiError::ServiceNotFound(id)),
        Err(error) => Err(ApiError::Store(error)),
    }
}

/// The checks that update and rollback share in their transaction, and the service to change. Every update of
/// a job starts a new iteration, even if it changes nothing.
fn begin_update(
    transaction: &Transaction<'_>,
    id: ServiceId,
    version: u64,
    spec: &ServiceSpec,
) -> Result<Service, ApiError> {
    let store = transaction.store();
    let service = store.service(id).ok_or(ApiError::ServiceNotFound(id))?;
    check_files(store, &spec.task.container)?;
    if discriminant(&service.spec.mode) != discriminant(&spec.mode) {
        return Err(ApiError::ModeChange);
    }
    if service.name() != spec.annotations.name {
        return Err(ApiError::Rename);
    }
    let mut service = Service::clone(service);
    service.meta.version = version;
    if let Some(status) = &mut service.job_status {
        *status = JobStatus { iteration: status.iteration + 1, last_execution: transaction.now() };
    }
    Ok(service)
}

fn finish_update(transaction: &mut Transaction<'_>, service: Service) -> Result<(), ApiError> {
    check_ingress_network(transaction.store(), &service.spec)?;
    Ok(transaction.update_service(service)?)
}

/// Publishing a port through the routing mesh requires an ingress network.
fn check_ingress_network(store: &Store, spec: &ServiceSpec) -> Result<(), ApiError> {
    let present = || store.networks().any(|network| network.spec.ingress);
    if spec.publishes_ingress_port() && !present() { Err(ApiError::NoIngressNetwork) } else { Ok(()) }
}
