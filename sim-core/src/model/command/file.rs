//! Commands of `docker secret` and `docker config`.
use super::{InspectFormat, Listing};
use crate::model::{FileKind, FileSpec};

/// A command of `docker secret` or `docker config`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FileCommand {
    /// `create`.
    Create(Box<FileSpec>),
    /// `POST /secrets/ID/update` or `POST /configs/ID/update`: the spec for the file of this name. It may lack the content.
    Replace(Box<FileSpec>),
    /// `ls`.
    List(FileKind, Listing),
    /// `rm`.
    Remove {
        /// Secrets or configs.
        kind: FileKind,
        /// Names, ids, or beginnings of ids.
        files: Vec<String>,
    },
    /// `inspect`.
    Inspect {
        /// Secrets or configs.
        kind: FileKind,
        /// Names, ids, or beginnings of ids.
        files: Vec<String>,
        /// How they are printed.
        format: InspectFormat,
    },
}
