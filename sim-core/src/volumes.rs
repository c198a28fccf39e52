//! The ledger of volumes: which exist, which copy of data each container sees, and who has it open (spec volumes).
//!
//! There is one for the whole cluster, because hosts can share storage. Engines tell it what happens to their containers.
//! It changes the course of a run only through images that describe their data, and through `docker volume`.
mod containers;
mod objects;
mod replicas;
mod storage;
mod uses;

use self::containers::ContainerMounts;
pub(crate) use self::objects::VolumeError;
pub use self::replicas::ReplicaData;
use self::replicas::{Content, Replica, ReplicaKey, Start};
pub(crate) use self::storage::is_shared_folder;
pub use self::uses::cannot_hold_data;
use crate::kernel::{Digest, SimTime, SortedMap, StateDigest};
use crate::model::{DataCertainty, DataCopy, DataEvent, DataFact, HostId, Setup, TaskId, Volume};

/// The volumes of all hosts, and what has happened to the data in them.
#[derive(Clone, Debug, Default)]
pub struct Volumes {
    /// By name and host. A plugin's volumes have no host.
    volumes: SortedMap<(String, Option<HostId>), Volume>,
    /// For each name of a volume that is shared through its options, a host that has it.
    shared_on: SortedMap<String, HostId>,
    /// The containers that have mounts or data.
    containers: SortedMap<TaskId, ContainerMounts>,
    /// The copies that tasks have written to, as long as they exist.
    contents: SortedMap<DataCopy, Content>,
    replicas: SortedMap<ReplicaKey, Replica>,
    /// The programs with declared data that have started during the run, until they end.
    starts: SortedMap<TaskId, Start>,
    /// The number of disks that each host has lost.
    lost_disks: SortedMap<HostId, u64>,
    /// The number of volumes that were ever created.
    created: u64,
    pub(crate) notes: Vec<DataNote>,
    /// The changes that the log of events has not taken yet.
    pub(crate) changes: Vec<VolumeChange>,
    /// True once it can affect the run. Until then it only observes, and is not part of the state hash.
    takes_part: bool,
}

/// A fact about data with its time. Those of images that describe their data are also in the trace.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct DataNote {
    /// When it happened.
    pub time: SimTime,
    /// What happened.
    pub fact: DataFact,
    /// How sure it is that the data matters.
    pub certainty: DataCertainty,
}

/// What happens to a volume, for `docker events`.
#[derive(Clone, Debug)]
pub(crate) enum VolumeChange {
    Create { name: String, driver: String },
    Destroy { name: String, driver: String },
    Mount { name: String, driver: String, task: TaskId, target: String, is_writable: bool },
    Unmount { name: String, driver: String, task: TaskId },
    Prune,
}

/// The engine that acts, and the time.
#[derive(Clone, Copy)]
pub(crate) struct VolumeSite<'a> {
    pub(crate) setup: &'a Setup,
    pub(crate) host: HostId,
    pub(crate) seed: u64,
    pub(crate) now: SimTime,
}

impl Volumes {
    /// Everything remarkable that has happened to data, in order of time.
    #[must_use]
    pub fn notes(&self) -> &[DataNote] {
        &self.notes
    }

    /// A host loses its disk, and with it its containers, volumes and folders. What hosts share remains.
    pub(crate) fn lose_disk(&mut self, host: HostId, now: SimTime) {
        self.forget_containers(host, now);
        self.volumes.retain(|(_, of), _| *of != Some(host));
        self.shared_on.retain(|_, of| *of != host);
        *self.lost_disks.entry(host).or_default() += 1;
        let lost = self.contents.keys().filter(|copy| copy.host == Some(host)).cloned().collect();
        self.destroy(lost, Some((DataEvent::DiskLost, now)));
    }

    fn note(
        &mut self,
        time: SimTime,
        certainty: DataCertainty,
        task: TaskId,
        copy: &DataCopy,
        event: DataEvent,
    ) {
        self.notes.push(DataNote { time, fact: DataFact { task, event, copy: copy.clone() }, certainty });
    }
}

impl StateDigest for Volumes {
    fn digest(&self, digest: &mut Digest) {
        // Nothing in a run depends on the notes. The starts only hold earlier values of the other fields.
        let Volumes {
            volumes,
            shared_on,
            containers,
            contents,
            replicas,
            lost_disks,
            created,
            starts: _,
            notes: _,
            changes: _,
            takes_part,
        } = self;
        if *takes_part {
            digest.debug(&(volumes, shared_on, containers, contents, replicas, lost_disks, created));
        }
    }
}
