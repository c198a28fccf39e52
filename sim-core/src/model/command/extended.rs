//! The commands that are newer than the released enum [`DockerCommand`], which cannot get further variants.
use super::{DockerCommand, InspectFormat, Listing};
use crate::model::VolumeSpec;

/// A docker command that [`DockerCommand`] has no variant for. In the timeline, [`ExtendedCommand::stand_in`] takes its
/// place, and [`Extensions::commands`](crate::model::setup::Extensions::commands) has the command itself.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum ExtendedCommand {
    /// `docker volume ...`.
    Volume(VolumeCommand),
}

impl ExtendedCommand {
    /// The released command that is most like it: one that asks the client's own engine and changes nothing.
    #[must_use]
    pub fn stand_in(&self) -> DockerCommand {
        match self {
            ExtendedCommand::Volume(_) => {
                DockerCommand::ContainerList { all: true, listing: Listing::default() }
            }
        }
    }
}

/// A command of `docker volume`. It concerns the client's own host.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum VolumeCommand {
    /// `create`.
    Create(VolumeSpec),
    /// `ls`.
    List(Listing),
    /// `inspect`.
    Inspect {
        /// Names.
        volumes: Vec<String>,
        /// How they are printed.
        format: InspectFormat,
    },
    /// `rm`.
    Remove {
        /// Names.
        volumes: Vec<String>,
        /// `--force`: volumes that do not exist are not an error.
        force: bool,
    },
    /// `prune`.
    Prune {
        /// The filters `all`, `label` and `label!`.
        filters: Vec<(String, String)>,
        /// `--force`: the user is not asked. The simulated one always agrees.
        force: bool,
    },
}
