//! Facts about the data that tasks find.
use std::sync::Arc;

use super::FactPart;
use crate::kernel::{SimTime, StateDigest};
use crate::model::setup::SecondWriter;
use crate::model::{DataCopy, HostId, TaskId};

/// Something that has happened to the data of a task.
#[derive(Clone, Debug, PartialEq, Eq, FactPart, StateDigest)]
#[non_exhaustive]
pub struct DataFact {
    /// The task that starts, or that wrote last to a copy that is destroyed.
    pub task: TaskId,
    /// What has happened.
    pub event: DataEvent,
    /// The copy that the task has.
    pub copy: DataCopy,
}

/// What a task finds in a copy of data, or what happens to it (spec volumes 3, 4).
#[derive(Clone, Debug, PartialEq, Eq, FactPart, StateDigest)]
#[non_exhaustive]
pub enum DataEvent {
    /// Nobody has written to the copy, and the task's predecessor had another one.
    Empty {
        /// What the predecessor had.
        left: LeftCopy,
    },
    /// The replica has had the copy before, and another one since.
    Older {
        /// When the replica stopped writing to it.
        written_until: SimTime,
        /// What the predecessor had.
        left: LeftCopy,
    },
    /// Only others have written to the copy, and the task's predecessor had another one.
    Foreign {
        /// One of the tasks that have written to the copy.
        writer: TaskId,
        /// What the predecessor had.
        left: LeftCopy,
    },
    /// Another task has the copy open.
    SecondWriter {
        /// The task that already has the copy open.
        first: TaskId,
        /// What follows. `None` if the image does not say.
        outcome: Option<SecondWriter>,
    },
    /// The task's version cannot read the copy, so its program exits.
    Unreadable {
        /// The task's image.
        image: Arc<str>,
        /// The image that wrote the copy.
        written_by: Arc<str>,
    },
    /// The copy is lost with the disk of its host.
    DiskLost,
    /// The copy is removed with its volume, by `docker volume rm`.
    Removed,
    /// The mount has other driver options than its volume, which exists already and keeps its own.
    OptionsIgnored {
        /// The name of the volume.
        volume: Arc<str>,
        /// When the volume was created.
        created_at: SimTime,
    },
    /// The mount names another driver than its volume has. A real engine rejects such a task.
    OtherDriver {
        /// The name of the volume.
        volume: Arc<str>,
        /// The driver of the volume.
        driver: Arc<str>,
    },
    /// The engine has created a local volume, although the one with this name on another host is shared.
    NotShared {
        /// The host on which the volume with this name is shared.
        shared_on: HostId,
    },
    /// The task has no data and lacks an environment variable that its program needs to create it, so that exits.
    VariableMissing {
        /// The name of the variable.
        variable: Arc<str>,
    },
    /// The task's predecessor removes their lock file when it stops, so the task's program exits later.
    LockFileLost,
}

/// The copy that a replica has left behind.
#[derive(Clone, Debug, PartialEq, Eq, FactPart, StateDigest)]
#[non_exhaustive]
pub struct LeftCopy {
    /// True if it still exists.
    #[fact(key = "left_exists")]
    pub exists: bool,
    /// The copy.
    #[fact(skip = "its keys are those of the task's own copy")]
    pub copy: DataCopy,
}

impl DataEvent {
    /// The copy that the task's predecessor had, if the task starts without it.
    #[must_use]
    pub fn left(&self) -> Option<&LeftCopy> {
        match self {
            DataEvent::Empty { left } | DataEvent::Older { left, .. } | DataEvent::Foreign { left, .. } => {
                Some(left)
            }
            DataEvent::SecondWriter { .. }
            | DataEvent::Unreadable { .. }
            | DataEvent::DiskLost
            | DataEvent::Removed
            | DataEvent::OptionsIgnored { .. }
            | DataEvent::OtherDriver { .. }
            | DataEvent::NotShared { .. }
            | DataEvent::VariableMissing { .. }
            | DataEvent::LockFileLost => None,
        }
    }

    /// True if the task's program exits because of it.
    #[must_use]
    pub fn ends_the_program(&self) -> bool {
        matches!(
            self,
            DataEvent::Unreadable { .. }
                | DataEvent::VariableMissing { .. }
                | DataEvent::SecondWriter { outcome: Some(SecondWriter::Fails), .. }
        )
    }
}
