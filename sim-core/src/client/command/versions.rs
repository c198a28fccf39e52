//! Updates that carry the version of a service from an earlier read, and fail if the service has changed since (spec
//! orchestration 10.1).
//!
//! `stack deploy` lists all services before it writes the first one. `service update --image` reads the service before
//! it asks the registry. All other commands write right after their read, which is one request here.
use super::CommandRun;
use crate::client::ClientError;
use crate::client::plan::Ask;
use crate::model::command::ServiceCommand;
use crate::protocol::{ApiRead, ApiRequest, ApiResponse, ApiWrite, ReadVersion};

/// The read that comes before a question for the registry that takes time.
pub(super) fn read_before_registry(command: &ServiceCommand) -> Option<Ask> {
    let ServiceCommand::Update { service, .. } = command else { return None };
    Some(ApiRead::InspectServices { services: vec![service.clone()] }.into())
}

impl CommandRun {
    /// The version on which a request is based, if an earlier request has read it.
    pub(crate) fn version_for(&self, request: &ApiRequest) -> Option<ReadVersion> {
        let (Some(stack), ApiRequest::Write(ApiWrite::ReplaceService { create, .. })) =
            (&self.stack, request)
        else {
            return self.read_version;
        };
        stack.service(&create.spec.annotations.name).map(|listed| ReadVersion::of(&listed.service))
    }

    /// Bases the write of the command on the version that a client of the Engine API has named.
    pub(crate) fn base_on(&mut self, version: u64) {
        self.read_version = Some(ReadVersion { service: None, version });
    }

    /// Handles the answer to [`read_before_registry`].
    pub(super) fn service_read(&mut self, answer: Result<ApiResponse, ClientError>) {
        match answer {
            Ok(ApiResponse::ServiceDetails(details)) => match details.first() {
                Some(Ok(details)) => self.read_version = Some(ReadVersion::of(&details.service)),
                // The registry is not asked, and the update reports the unknown service.
                Some(Err(_)) | None => self.waiting.retain(|ask| !matches!(ask, Ask::Registry(_))),
            },
            Ok(response) => unreachable!("a service was asked for, not {response:?}"),
            Err(error) => {
                self.waiting.clear();
                self.errors.push(error.details(self.seed));
            }
        }
    }
}
