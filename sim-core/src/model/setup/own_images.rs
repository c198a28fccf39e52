//! The images that users build, tag, pull and push during a run.
//!
//! Every other image exists wherever the scenario says. A name that `build` or `tag` has introduced exists only on that
//! host, until it is pushed.
use super::registry::PullRefusal;
use crate::kernel::{SimTime, SortedMap, SortedSet};
use crate::model::HostId;
use crate::model::image::ImageReference;

/// An image under one of its names on a host.
#[derive(Clone, Debug, PartialEq, Eq)]
#[expect(missing_docs, reason = "the fields explain themselves")]
pub struct HostImage {
    /// The name with its tag: `nginx:latest`. Empty for an image without a name.
    pub name: String,
    /// 64 hexadecimal digits.
    pub id: String,
    pub created_at: SimTime,
    /// Its number in a registry, once it has been pushed or pulled.
    pub(crate) digest: Option<u32>,
}

/// Where a registry keeps its images: its domain, or the volume or container of one that runs in the cluster.
pub(crate) type Storage = String;

/// What users have done with images.
#[derive(Clone, Debug, Default)]
pub(crate) struct OwnImages {
    pub(crate) on_hosts: SortedMap<(HostId, String), HostImage>,
    /// The images that have lost their names to others, the earliest first: the host, the name, the time and the id.
    pub(crate) replaced: Vec<(HostId, String, SimTime, String)>,
    /// The names that no registry had at the start, as whole references.
    pub(crate) introduced: SortedSet<String>,
    /// By the place, the repository and the tag.
    pub(crate) pushed: SortedMap<(Storage, String, String), HostImage>,
    /// The id of each image that has been pushed, by its digest.
    pub(crate) ids: SortedMap<u32, String>,
    /// The domains of registries that run in the cluster.
    pub(crate) domains: SortedSet<String>,
    /// What each host has last found at these domains.
    pub(crate) reached: SortedMap<(HostId, String), Result<Storage, PullRefusal>>,
    pub(crate) builds: u64,
    pub(crate) pushes: u32,
}

impl OwnImages {
    /// True if the image exists only where users have put it.
    pub(crate) fn is_own(&self, image: &str) -> bool {
        !(self.introduced.is_empty() && self.domains.is_empty())
            && ImageReference::parse(image).is_some_and(|reference| {
                self.domains.contains(reference.registry())
                    || self.introduced.contains(&reference.without_digest().whole())
            })
    }

    /// The image that a user has put on a host under a name.
    pub(crate) fn on_host(&self, host: HostId, image: &str) -> Option<&HostImage> {
        self.on_hosts.get(&(host, tagged(image)))
    }

    /// Where the registry of an image keeps it, as a host finds that registry.
    pub(crate) fn storage(&self, host: HostId, image: ImageReference<'_>) -> Result<Storage, PullRefusal> {
        let domain = image.registry().to_owned();
        self.reached.get(&(host, domain.clone())).cloned().unwrap_or(Ok(domain))
    }

    /// An image of users as its registry has it.
    pub(crate) fn in_registry(&self, host: HostId, image: &str) -> Result<&HostImage, PullRefusal> {
        let reference = ImageReference::parse(image).ok_or(PullRefusal::NoRepository)?;
        let key = (self.storage(host, reference)?, reference.repository(), reference.version().to_owned());
        self.pushed.get(&key).ok_or_else(|| {
            let has_repository = self.pushed.keys().any(|other| (&other.0, &other.1) == (&key.0, &key.1));
            if has_repository { PullRefusal::NoTag } else { PullRefusal::NoRepository }
        })
    }
}

/// A reference as `docker image ls` shows it: with a tag, and without a digest or the default registry.
#[must_use]
pub fn tagged(image: &str) -> String {
    let name = image.split_once('@').map_or(image, |(name, _)| name);
    ImageReference::parse(name).map_or_else(|| name.to_owned(), |reference| reference.tagged().to_string())
}
