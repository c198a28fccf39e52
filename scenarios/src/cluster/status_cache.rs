//! The states of services that claims have asked for. They ask after every event, and most events change nothing.
use std::sync::{Mutex, PoisonError};

use super::ServiceStatus;

/// The answers since the last change of the cluster. A fork begins without any.
#[derive(Default)]
pub(super) struct StatusCache(Mutex<Answers>);

#[derive(Default)]
struct Answers {
    version: u64,
    by_name: Vec<(String, Option<ServiceStatus>)>,
}

impl StatusCache {
    /// The state of a service at a `version` of the cluster, which `read` works out the first time.
    pub(super) fn get(
        &self,
        version: u64,
        name: &str,
        read: impl FnOnce() -> Option<ServiceStatus>,
    ) -> Option<ServiceStatus> {
        let answers = &mut *self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if std::mem::replace(&mut answers.version, version) != version {
            answers.by_name.clear();
        }
        if let Some((_, status)) = answers.by_name.iter().find(|(known, _)| known == name) {
            return status.clone();
        }
        let status = read();
        answers.by_name.push((name.to_owned(), status.clone()));
        status
    }
}

impl Clone for StatusCache {
    fn clone(&self) -> Self {
        StatusCache::default()
    }
}
