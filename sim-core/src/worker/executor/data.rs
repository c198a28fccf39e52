//! Tells the ledger of volumes what happens to a container (spec volumes 1, 3).
use super::container::Owner;
use super::mounts::mounts_of;
use crate::model::ContainerEvent;
use crate::model::setup::Exit;
use crate::protocol::Effects;
use crate::volumes::VolumeSite;

impl Owner<'_> {
    /// Mounts the volumes of a container that has been created, and closes the data of a process that has ended.
    pub(super) fn volumes_follow(&self, event: ContainerEvent, effects: &mut Effects) {
        if event == ContainerEvent::Created {
            self.mount_volumes(effects);
        } else if matches!(event, ContainerEvent::Exited { .. } | ContainerEvent::Lost)
            && effects.volumes.has_container(self.task.id)
        {
            let now = effects.now();
            effects.volumes.close(self.task.id, now);
        }
    }

    pub(super) fn mount_volumes(&self, effects: &mut Effects) {
        let container = &self.task.spec.container;
        if container.mounts.is_empty()
            && self
                .site
                .setup
                .data_or_variables_of(&container.image)
                .is_none_or(|data| !data.applies_to(container))
        {
            return;
        }
        let mut mounts = mounts_of(self.task, self.site).into_owned();
        for value in mounts.iter_mut().flat_map(|mount| mount.options.driver.values_mut()) {
            *value = self.site.expand(self.task, value).into_owned();
        }
        let site = self.volume_site(effects);
        let hostname = || self.names().pop().unwrap_or_default();
        effects.change_volumes(|volumes| volumes.create_container(self.task, &mounts, &hostname, site));
    }

    /// Lets a process open its data. Returns how it ends if it cannot.
    pub(super) fn open_data(&self, was_running: bool, effects: &mut Effects) -> Option<Exit> {
        if !effects.volumes.has_container(self.task.id) {
            return None;
        }
        let site = self.volume_site(effects);
        effects.change_volumes(|volumes| volumes.open(self.task, was_running, site))
    }

    /// How a process ends that has opened its data beside its predecessor.
    pub(super) fn end_after_overlap(&self, effects: &mut Effects) -> Option<Exit> {
        if !effects.volumes.has_container(self.task.id) {
            return None;
        }
        let site = self.volume_site(effects);
        effects.change_volumes(|volumes| volumes.end_after_overlap(self.task, site))
    }

    /// Releases the volumes of a container that is removed. `with_volumes`: its anonymous ones are removed too.
    pub(super) fn unmount_volumes(&self, with_volumes: bool, effects: &mut Effects) {
        if effects.volumes.has_container(self.task.id) {
            let now = effects.now();
            effects.volumes.remove_container(self.task.id, with_volumes, now);
            effects.log_volumes();
        }
    }

    fn volume_site(&self, effects: &Effects) -> VolumeSite<'_> {
        VolumeSite { setup: &self.site.setup, host: self.site.host, seed: self.site.seed, now: effects.now() }
    }
}
