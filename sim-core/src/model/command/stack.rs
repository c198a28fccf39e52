//! Commands of `docker stack`.
use super::{ClientWait, Listing, ServiceCreate};
use crate::model::{FileSpec, NetworkSpec};

/// The label that names the stack of an object.
pub const STACK_LABEL: &str = "com.docker.stack.namespace";
/// The label with the image of a service as the stack file has it.
pub const STACK_IMAGE_LABEL: &str = "com.docker.stack.image";

/// A command of `docker stack`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum StackCommand {
    /// `deploy`.
    Deploy(Box<StackDeploy>),
    /// `rm`.
    Remove {
        /// Names of stacks.
        stacks: Vec<String>,
    },
    /// `ls`.
    List(Listing),
    /// `services`.
    Services {
        /// Name of the stack.
        stack: String,
        /// Options of the output.
        listing: Listing,
    },
    /// `ps`.
    Tasks {
        /// Name of the stack.
        stack: String,
        /// Options of the output.
        listing: Listing,
    },
    /// `config`, which needs no engine.
    Config {
        /// The merged files.
        text: String,
    },
}

/// The arguments of `docker stack deploy`, with what the client has made of the files.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StackDeploy {
    /// Name of the stack.
    pub stack: String,
    /// Networks that belong to the stack.
    pub networks: Vec<NetworkSpec>,
    /// Names of networks that must exist.
    pub external_networks: Vec<String>,
    /// Secrets that belong to the stack, then configs.
    pub files: Vec<FileSpec>,
    /// Its services, with labels that name the stack.
    pub services: Vec<ServiceCreate>,
    /// `--prune`: remove services that the files no longer have.
    pub prune: bool,
    /// `--resolve-image`.
    pub resolve_image: ResolveImage,
    /// Whether the client waits for the tasks.
    pub wait: ClientWait,
    /// What the client prints on its standard error before it begins.
    pub warnings: String,
}

impl StackDeploy {
    /// How its warnings end unless the user says whether the client is to wait.
    pub const IN_BACKGROUND: &str = "Since --detach=false was not specified, tasks will be created in the background.\nIn a future release, --detach=false will become the default.\n";

    /// Its warnings about the stack files, such as the keys that it ignores.
    #[must_use]
    pub fn warnings_about_files(&self) -> &str {
        self.warnings.strip_suffix(Self::IN_BACKGROUND).unwrap_or(&self.warnings).trim()
    }
}

/// When `docker stack deploy` asks the registry for the digest of an image.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum ResolveImage {
    /// For each service.
    #[default]
    Always,
    /// For services that are new or have another image.
    Changed,
    /// Never.
    Never,
}
