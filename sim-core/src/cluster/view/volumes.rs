//! The volumes of hosts, and the data in them.
use super::View;
use crate::model::{HostId, Volume};
use crate::volumes::Volumes;

impl<'a> View<'a> {
    /// Which copy of data each task sees, and what has become of the data of each service.
    #[must_use]
    pub fn volumes(&self) -> &'a Volumes {
        &self.effects.expect("observers get a view with effects").volumes
    }

    /// The volumes that `docker volume ls` lists on a host, whether its engine runs or not.
    pub fn volumes_of_host(&self, host: HostId) -> impl Iterator<Item = &'a Volume> + use<'a> {
        self.volumes().on_host(host, self.setup())
    }
}
