//! What a registry answers when an engine asks it for an image (spec control-plane 7.7).
use super::{ImageProfile, OwnImages, Setup};
use crate::kernel::{SimDuration, SortedMap};
use crate::model::image::ImageReference;
use crate::model::{Fault, HostId, Platform, RegistryState};

/// How long an engine tries to reach a host that does not answer (recorded).
const NO_ROUTE: SimDuration = SimDuration::from_secs(3);

/// The answer of a registry, or the lack of one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct RegistryAnswer {
    /// Time until the answer.
    pub(crate) takes: SimDuration,
    /// Why the image cannot be pulled.
    pub(crate) refusal: Option<PullRefusal>,
    /// The digest behind the tag: how often another image has got it.
    pub(crate) digest: u32,
}

/// Why an image cannot be pulled.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum PullRefusal {
    /// The host of the registry does not answer.
    NoRoute,
    /// The host answers, but its port is closed.
    PortClosed,
    /// The repository exists, but it does not have this tag.
    NoTag,
    NoRepository,
    /// The image is private, and the service brings no credentials.
    NoCredentials,
    /// The image is private, and the token of the service has expired.
    TokenExpired,
}

/// What has happened to the registries so far.
#[derive(Clone, Debug, Default)]
pub(crate) struct Registries {
    /// The state of each registry that has had a fault.
    states: SortedMap<String, RegistryState>,
    /// How often another image has got a tag, by the whole reference.
    pushes: SortedMap<String, u32>,
    pub(crate) own: OwnImages,
}

impl Registries {
    /// Applies a fault or its repair, if it concerns registries.
    pub(crate) fn apply(&mut self, fault: &Fault) {
        if let Fault::Registry { name, state } = fault {
            self.states.insert(name.clone(), *state);
        } else if let Fault::Push { image } = fault
            && let Some(pushed) = ImageReference::parse(image)
        {
            *self.pushes.entry(pushed.whole()).or_default() += 1;
        }
    }

    /// The state of the registry that has an image.
    fn state(&self, image: &str) -> RegistryState {
        if self.states.is_empty() {
            return RegistryState::Well;
        }
        let registry = ImageReference::parse(image).map_or("", ImageReference::registry);
        self.states.get(registry).copied().unwrap_or(RegistryState::Well)
    }

    /// How often another image has got this tag.
    fn pushes(&self, image: &str) -> u32 {
        if self.pushes.is_empty() {
            return 0;
        }
        let tag = ImageReference::parse(image).filter(|reference| !reference.has_digest());
        tag.and_then(|tag| self.pushes.get(&tag.whole()).copied()).unwrap_or(0)
    }
}

impl Setup {
    /// The platforms that a registry lists for an image. One that exists for all is listed with the two usual ones and
    /// those of the hosts.
    pub(crate) fn platforms_in_registry(&self, image: &str) -> Vec<Platform> {
        let mut platforms = self.images.platforms(image).to_vec();
        if platforms.is_empty() {
            let of_hosts =
                self.hosts.iter().map(|(_, host)| (&*host.platform.os, host.platform.image_architecture()));
            for (os, architecture) in [("linux", "amd64"), ("linux", "arm64")].into_iter().chain(of_hosts) {
                let platform = Platform { os: os.to_owned(), architecture: architecture.to_owned() };
                if !platforms.contains(&platform) {
                    platforms.push(platform);
                }
            }
        }
        platforms
    }

    /// Asks the registry for an image, from a host. `profile` says what it has.
    pub(crate) fn ask_registry(
        &self,
        image: &str,
        host: HostId,
        profile: &ImageProfile,
        has_credentials: bool,
        registries: &Registries,
    ) -> RegistryAnswer {
        let (takes, unreachable) = match registries.state(image) {
            RegistryState::Well => (SimDuration::ZERO, None),
            RegistryState::Slow(by) => (by, None),
            RegistryState::Away => (NO_ROUTE, Some(PullRefusal::NoRoute)),
            RegistryState::Closed => (SimDuration::ZERO, Some(PullRefusal::PortClosed)),
        };
        if registries.own.is_own(image) {
            let found = registries.own.in_registry(host, image);
            let takes = if found == Err(PullRefusal::NoRoute) { NO_ROUTE } else { takes };
            let digest = found.ok().and_then(|pushed| pushed.digest).unwrap_or(0);
            return RegistryAnswer { takes, refusal: unreachable.or(found.err()), digest };
        }
        let refusal = if profile.missing && self.images.lists_tag(image) {
            Some(PullRefusal::NoTag)
        } else if profile.missing {
            Some(PullRefusal::NoRepository)
        } else {
            (profile.private && !has_credentials).then_some(PullRefusal::NoCredentials)
        };
        RegistryAnswer { takes, refusal: unreachable.or(refusal), digest: registries.pushes(image) }
    }
}
