//! Secrets and configs: small files that a swarm keeps and gives to containers.
use std::fmt;
use std::sync::Arc;

use super::spec::{Annotations, ContainerSpec, Driver};
use super::{FileId, Meta};
use crate::kernel::{Digest, StateDigest};

/// The two kinds of files. They differ in their limits, and in that the content of a secret is never shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, StateDigest)]
pub enum FileKind {
    /// A secret.
    Secret,
    /// A config.
    Config,
}

impl FileKind {
    /// Both kinds: secrets and configs.
    pub const ALL: [FileKind; 2] = [FileKind::Secret, FileKind::Config];

    /// Docker's name: `secret`.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            FileKind::Secret => "secret",
            FileKind::Config => "config",
        }
    }

    /// The size in bytes that its content must stay below.
    #[must_use]
    pub fn size_limit(self) -> usize {
        match self {
            FileKind::Secret => 500 * 1024,
            FileKind::Config => 1000 * 1024,
        }
    }
}

/// A secret or config as the user wants it.
#[derive(Clone, PartialEq, Eq)]
pub struct FileSpec {
    /// Whether it is a secret or a config.
    pub kind: FileKind,
    /// Name and labels.
    pub annotations: Annotations,
    /// Its content.
    pub data: Arc<[u8]>,
    /// The driver that provides the content of a secret.
    pub driver: Option<Driver>,
    /// The driver that fills in placeholders in the content.
    pub templating: Option<Driver>,
}

impl FileSpec {
    /// A file without labels and drivers.
    #[must_use]
    pub fn new(kind: FileKind, name: &str, data: &[u8]) -> Self {
        let annotations = Annotations { name: name.to_owned(), ..Annotations::default() };
        FileSpec { kind, annotations, data: data.into(), driver: None, templating: None }
    }
}

/// Does not show the content.
impl fmt::Debug for FileSpec {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { kind, annotations, data, driver, templating } = self;
        let mut digest = Digest::new();
        digest.bytes(data);
        let content = format_args!("{} bytes, {:016x}", data.len(), digest.finish()).to_string();
        let mut text = f.debug_struct("FileSpec");
        text.field("kind", kind).field("annotations", annotations).field("data", &content);
        text.field("driver", driver).field("templating", templating).finish()
    }
}

/// A secret or config of the swarm.
#[derive(Clone, Debug, PartialEq, Eq, StateDigest)]
pub struct File {
    /// Its id.
    pub id: FileId,
    /// Version and times.
    pub meta: Meta,
    /// What the user wants. After its creation, only the labels can change.
    #[digest(debug)]
    pub spec: Arc<FileSpec>,
}

impl File {
    /// Its name.
    #[must_use]
    pub fn name(&self) -> &str {
        &self.spec.annotations.name
    }
}

/// A request to give a secret or config to a container.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct FileReference {
    /// Its id. None in commands, which name it.
    pub file: Option<FileId>,
    /// Its name.
    pub name: String,
    /// Where the container finds it: a path, or a name in the usual folder. None if only the engine uses it.
    pub target: Option<FileTarget>,
}

/// The file in a container that shows a secret or config.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FileTarget {
    /// A path, or a name in the usual folder.
    pub name: String,
    /// The number of its owner, as text.
    pub uid: String,
    /// The number of its group, as text.
    pub gid: String,
    /// Its permissions: `0o444` is 292.
    pub mode: u32,
}

impl FileReference {
    /// Where the container finds a secret or config. None if only the engine uses it.
    #[doc(hidden)]
    #[must_use]
    pub fn path(&self, kind: FileKind) -> Option<String> {
        let name = &self.target.as_ref()?.name;
        let folder = if kind == FileKind::Secret { "/run/secrets" } else { "" };
        Some(if name.starts_with('/') { name.clone() } else { format!("{folder}/{name}") })
    }

    /// A reference to a file by its name, which appears under that name and can be read by all.
    #[must_use]
    pub fn to(name: &str) -> Self {
        FileReference { file: None, name: name.to_owned(), target: Some(FileTarget::named(name)) }
    }
}

impl FileTarget {
    /// A file that belongs to root and can be read by all.
    #[must_use]
    pub fn named(name: &str) -> Self {
        FileTarget { name: name.to_owned(), uid: "0".to_owned(), gid: "0".to_owned(), mode: 0o444 }
    }
}

impl ContainerSpec {
    /// The secrets or configs that it gets.
    #[must_use]
    pub fn files(&self, kind: FileKind) -> &[FileReference] {
        match kind {
            FileKind::Secret => &self.secrets,
            FileKind::Config => &self.configs,
        }
    }

    /// See [`ContainerSpec::files`].
    pub fn files_mut(&mut self, kind: FileKind) -> &mut Vec<FileReference> {
        match kind {
            FileKind::Secret => &mut self.secrets,
            FileKind::Config => &mut self.configs,
        }
    }
}
