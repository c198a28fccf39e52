//! Commands of `docker volume`.
use super::{InspectFormat, Listing};
use crate::model::VolumeSpec;

/// A command of `docker volume`. It concerns the client's own host.
#[derive(Clone, Debug, PartialEq, Eq)]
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
