//! `docker build`, `tag`, `push`, `pull`, `image ls` and `image rm`, and the registries that run in the cluster.
use std::sync::Arc;

use super::SimulatedCluster;
use crate::client::{DisplayContext, EngineError, image_table};
use crate::cluster::probe::Reach;
use crate::kernel::{SimDuration, SimTime, SortIndirect};
use crate::model::details::ErrorKind;
use crate::model::image::ImageReference;
use crate::model::program::image_defaults::full_command;
use crate::model::setup::by_image::{has_image_key, image_key};
use crate::model::setup::{HostImage, OwnImages, PullRefusal, image_name, tagged};
use crate::model::spec::{MountKind, hex_id, with_digest};
use crate::model::standalone::ImageCommand;
use crate::model::{Fault, HostId, TaskId, TransportProtocol};
use crate::protocol::{ContainerListing, ContainerState, Effects, LocalAnswer};
use crate::worker::pull_error;

/// Where the image `registry` keeps its data.
const REGISTRY_DATA: &str = "/var/lib/registry";

fn own_images_mut(effects: &mut Effects) -> &mut OwnImages {
    &mut Arc::make_mut(&mut effects.registries).own
}

/// The id of an image that the scenario's registries have.
fn usual_id(image: &str) -> String {
    let pinned = with_digest(&format!("{}-id", tagged(image)), 0);
    pinned.rsplit_once(':').map_or(String::new(), |(_, digits)| digits.to_owned())
}

fn digest_text(image: &str, digest: u32) -> String {
    with_digest(image, digest).rsplit_once('@').map_or(String::new(), |(_, digest)| digest.to_owned())
}

impl SimulatedCluster {
    /// The image of a container: the one of its digest, or else the one that had its name when it was created.
    pub(super) fn image_id_of(&self, host: HostId, listed: &ContainerListing, effects: &Effects) -> String {
        let (own_images, spec) = (&effects.registries.own, &listed.task.spec.container);
        let pinned = || own_images.ids.get(&spec.digest.filter(|_| own_images.is_own(&spec.image))?);
        let earlier = || {
            let mut since = own_images
                .replaced
                .iter()
                .filter(|(of, _, at, _)| *of == host && *at > listed.times.created_at);
            since.find(|(_, name, ..)| *name == tagged(&spec.image)).map(|(.., id)| id)
        };
        let known = listed
            .standalone
            .as_ref()
            .map(|standalone| &standalone.image_id)
            .or_else(pinned)
            .or_else(earlier);
        known.cloned().unwrap_or_else(|| self.image_id(host, &spec.image, effects))
    }

    fn image_id(&self, host: HostId, image: &str, effects: &Effects) -> String {
        let own_images = &effects.registries.own;
        let mut used = self.host(host).node.agent.iter().flat_map(|agent| agent.executor.used_images());
        let of_task = || {
            own_images
                .ids
                .get(used.find(|(name, _)| own_images.is_own(name) && tagged(name) == tagged(image))?.1)
        };
        let known = own_images.on_host(host, image).map(|known| &known.id).or_else(of_task);
        known
            .or_else(|| Some(&own_images.in_registry(host, image).ok()?.id))
            .cloned()
            .unwrap_or_else(|| usual_id(image))
    }

    /// The images of a host, the newest first: those that users have put there, and those of its tasks.
    pub(in crate::cluster) fn images_on(&self, host: HostId, effects: &Effects) -> Vec<HostImage> {
        let of_users = effects.registries.own.on_hosts.iter().filter(|((of, _), _)| *of == host);
        let mut images: Vec<HostImage> = of_users.map(|(_, image)| image.clone()).collect();
        for (name, _) in self.host(host).node.agent.iter().flat_map(|agent| agent.executor.used_images()) {
            let name = tagged(name);
            if images.iter().all(|image| image.name != name) {
                let id = self.image_id(host, &name, effects);
                images.push(HostImage { name, id, created_at: SimTime::ZERO, digest: None });
            }
        }
        // An image that has lost its names stays as long as a container has it.
        for listed in self.all_containers(host, effects) {
            let id = self.image_id_of(host, &listed, effects);
            if images.iter().all(|image| image.id != id) {
                images.push(HostImage { name: String::new(), id, created_at: SimTime::ZERO, digest: None });
            }
        }
        images.sort_indirect_by_key(|image| (std::cmp::Reverse(image.created_at), image.name.clone()));
        images
    }

    /// An image of a host by its name, its id, or a prefix of its id.
    pub(in crate::cluster) fn find_image(
        &self,
        host: HostId,
        reference: &str,
        effects: &Effects,
    ) -> Option<HostImage> {
        let (images, name) = (self.images_on(host, effects), tagged(reference));
        let digits = reference.strip_prefix("sha256:").unwrap_or(reference);
        let by_id = || images.iter().find(|image| digits.len() >= 3 && image.id.starts_with(digits));
        images.iter().find(|image| image.name == name).or_else(by_id).cloned()
    }

    /// Finds an image of `host` by its name or id, including an image that the scenario puts there from the start.
    /// Such an image is listed from now on.
    pub(super) fn present_image(
        &self,
        host: HostId,
        reference: &str,
        effects: &mut Effects,
    ) -> Option<HostImage> {
        effects.image_usage.add_use(reference, Some(host));
        self.find_image(host, reference, effects).or_else(|| {
            let is_cached = self.setup.images.profile(reference, host).cached
                && !effects.registries.own.is_own(reference);
            let image = HostImage {
                name: tagged(reference),
                id: usual_id(reference),
                created_at: SimTime::ZERO,
                digest: None,
            };
            is_cached.then(|| put(host, image, effects))
        })
    }

    /// How long a pull takes from now on.
    pub(super) fn pull_time(&self, host: HostId, image: &str, effects: &Effects) -> SimDuration {
        let (profile, own_images) = (self.setup.images.profile(image, host), &effects.registries.own);
        let answer = self.setup.ask_registry(image, host, profile, true, &effects.registries);
        let has_it =
            own_images.on_host(host, image).is_some_and(|known| known.digest.unwrap_or(0) == answer.digest)
                || profile.cached && answer.digest == 0;
        if has_it || answer.refusal.is_some() { answer.takes } else { answer.takes + profile.pull }
    }

    /// Ends a pull. Returns what the client prints. The user is taken to have logged in.
    pub(super) fn pull(
        &self,
        host: HostId,
        image: &str,
        effects: &mut Effects,
    ) -> Result<String, EngineError> {
        effects.image_usage.add_use(image, Some(host));
        let profile = self.setup.images.profile(image, host);
        let answer = self.setup.ask_registry(image, host, profile, true, &effects.registries);
        if let Some(refusal) = answer.refusal {
            let is_away = matches!(refusal, PullRefusal::NoRoute | PullRefusal::PortClosed);
            let kind = if is_away { ErrorKind::Other } else { ErrorKind::NotFound };
            return Err(EngineError::new(kind, pull_error(image, refusal, self.setup.settings.image_store)));
        }
        let (name, registry) = (tagged(image), &effects.registries.own);
        let (id, created_at) = match registry.in_registry(host, image) {
            Ok(pushed) => (pushed.id.clone(), pushed.created_at),
            Err(_) => (usual_id(image), SimTime::ZERO),
        };
        let is_new = registry.on_host(host, image).is_none_or(|known| known.id != id);
        let status = if is_new { "Downloaded newer image" } else { "Image is up to date" };
        put(host, HostImage { name: name.clone(), id, created_at, digest: Some(answer.digest) }, effects);
        let (tag, repository) = ImageReference::parse(image)
            .map_or(("", String::new()), |reference| (reference.version(), reference.repository()));
        let digest = digest_text(&name, answer.digest);
        Ok(format!("{tag}: Pulling from {repository}\nDigest: {digest}\nStatus: {status} for {name}\n"))
    }

    /// Answers a command for images, after any pull that it needs.
    pub(super) fn image_command(
        &mut self,
        host: HostId,
        command: &ImageCommand,
        effects: &mut Effects,
    ) -> LocalAnswer {
        let missing =
            |name: &str| EngineError::new(ErrorKind::NotFound, format!("No such image: {}", tagged(name)));
        match command {
            ImageCommand::Build { tags } => {
                own_images_mut(effects).builds += 1;
                let id = hex_id(self.seed, "image", &[effects.registries.own.builds]);
                let mut printed = format!("writing image sha256:{id} done\n");
                let image = HostImage { name: String::new(), id, created_at: effects.now(), digest: None };
                for tag in tags {
                    self.name_image(host, &image, tag, effects);
                    printed += &format!(
                        "naming to {} done\n",
                        ImageReference::parse(tag).map_or(String::new(), ImageReference::whole)
                    );
                }
                if tags.is_empty() {
                    own_images_mut(effects).on_hosts.insert((host, image.id.clone()), image);
                }
                LocalAnswer::printing(printed)
            }
            ImageCommand::Tag { source, target } => {
                // A host that is only assumed to have every image would hide a misspelt name.
                let is_listed = self
                    .setup
                    .images
                    .listed
                    .keys()
                    .any(|listed| image_name(listed) == image_name(&image_key(source)));
                let image = if is_listed {
                    self.present_image(host, source, effects)
                } else {
                    self.find_image(host, source, effects)
                };
                let image = image.ok_or_else(|| missing(source));
                image
                    .map(|image| self.name_image(host, &image, target, effects))
                    .map(|()| String::new())
                    .into()
            }
            ImageCommand::Push(name) => self.push(host, name, effects).into(),
            ImageCommand::Pull(name) => {
                let whole = ImageReference::parse(name).map_or(String::new(), ImageReference::whole);
                self.pull(host, name, effects)
                    .map(|printed| format!("{}{printed}{whole}\n", default_tag(name)))
                    .into()
            }
            ImageCommand::List { name, listing } => {
                let mut images = self.images_on(host, effects);
                let is_meant = |image: &HostImage, name: &String| {
                    fits(name, &image.name) || fits(name, image_name(&image.name))
                };
                images.retain(|image| name.as_ref().is_none_or(|name| is_meant(image, name)));
                LocalAnswer::of_template(image_table(
                    &images,
                    listing,
                    DisplayContext { seed: self.seed, now: effects.now() },
                ))
            }
            ImageCommand::Remove { images, force } => {
                let remove = |name: &String| {
                    let image = self.find_image(host, name, effects).ok_or_else(|| missing(name))?;
                    if image.name == tagged(name) {
                        self.remove_image(host, &image, *force, effects)
                    } else {
                        self.remove_by_id(host, &image.id, *force, effects)
                    }
                };
                images.iter().map(remove).collect()
            }
        }
    }

    /// Gives an image another name on a host. Unless a registry is known to have that name, none has it.
    fn name_image(&self, host: HostId, image: &HostImage, name: &str, effects: &mut Effects) {
        let Some(reference) = ImageReference::parse(name) else { return };
        let (registries, short) = (&effects.registries.own, tagged(name));
        let is_known = has_image_key(name, &mut |key| self.setup.images.listed.contains_key(key))
            || !full_command(name, &[], &[]).is_empty() && reference.tagged().version() == "latest"
            || registries.on_hosts.values().any(|other| other.name == short && other.id == usual_id(name));
        if !is_known {
            own_images_mut(effects).introduced.insert(reference.whole());
            self.learn_registry(host, name, effects);
        }
        own_images_mut(effects).on_hosts.remove(&(host, image.id.clone()));
        put(host, HostImage { name: short, digest: None, ..image.clone() }, effects);
    }

    /// If the registry of an image is in the cluster, takes it from now on to have only what users push to it.
    pub(super) fn learn_registry(&self, host: HostId, image: &str, effects: &mut Effects) {
        let Some(reference) = ImageReference::parse(image) else { return };
        let domain = reference.registry();
        let is_listed =
            self.setup.images.listed.keys().any(|listed| image_name(listed) == image_name(&image_key(image)));
        if !is_listed && self.registry_address(host, domain, effects).is_some() {
            let port = domain.rsplit_once(':').map_or(String::new(), |(_, port)| format!(":{port}"));
            own_images_mut(effects).domains.extend([
                domain.to_owned(),
                format!("localhost{port}"),
                format!("127.0.0.1{port}"),
            ]);
        }
    }

    fn push(&mut self, host: HostId, name: &str, effects: &mut Effects) -> Result<String, EngineError> {
        let failure = |message: String| EngineError::new(ErrorKind::Other, message);
        let found = self.find_image(host, name, effects).filter(|image| image.name == tagged(name));
        let (Some(image), Some(reference)) = (found, ImageReference::parse(name)) else {
            let message = format!("An image does not exist locally with the tag: {}", image_name(name));
            return Err(EngineError::new(ErrorKind::NotFound, message));
        };
        let (domain, repository, tag) = (reference.registry(), reference.repository(), reference.version());
        if domain == "docker.io" && repository.starts_with("library/") {
            return Err(failure(
                "push access denied, repository does not exist or may require authorization".to_owned(),
            ));
        }
        self.follow_registries(host, effects);
        effects.image_usage.add_use(name, None);
        let answer = self.setup.ask_registry(
            name,
            host,
            self.setup.images.profile(name, host),
            true,
            &effects.registries,
        );
        if let Some(refusal @ (PullRefusal::NoRoute | PullRefusal::PortClosed)) = answer.refusal {
            let reason =
                if refusal == PullRefusal::NoRoute { "no route to host" } else { "connection refused" };
            return Err(failure(format!(
                "Get \"http://{domain}/v2/\": dial tcp {domain}: connect: {reason}"
            )));
        }
        let digest = if effects.registries.own.is_own(name) {
            let registries = own_images_mut(effects);
            let key =
                (registries.storage(host, reference).unwrap_or_default(), repository.clone(), tag.to_owned());
            let same =
                registries.pushed.values().find(|known| known.id == image.id).and_then(|known| known.digest);
            registries.pushes += u32::from(same.is_none());
            let digest = same.unwrap_or(registries.pushes);
            registries.ids.insert(digest, image.id.clone());
            registries.pushed.insert(key, HostImage { digest: Some(digest), ..image.clone() });
            digest
        } else if image.id == usual_id(name) || image.digest == Some(answer.digest) {
            answer.digest
        } else {
            Arc::make_mut(&mut effects.registries).apply(&Fault::Push { image: name.to_owned() });
            answer.digest + 1
        };
        put(host, HostImage { digest: Some(digest), ..image }, effects);
        let (start, digest) = (default_tag(name), digest_text(name, digest));
        Ok(format!(
            "{start}The push refers to repository [{domain}/{repository}]\n{tag}: digest: {digest} size: 1000\n"
        ))
    }

    /// Removes an image with all its names.
    fn remove_by_id(
        &mut self,
        host: HostId,
        id: &str,
        force: bool,
        effects: &mut Effects,
    ) -> Result<String, EngineError> {
        let mut names = self.images_on(host, effects);
        names.retain(|image| image.id == id);
        let mut users = self.all_containers(host, effects);
        users.retain(|listed| self.details(host, listed, effects).image_id == id);
        let short = |user: &ContainerListing| user.task.id.container_id(self.seed)[..12].to_owned();
        let reason = match (users.iter().find(|user| user.state == ContainerState::Running), users.first()) {
            (Some(user), _) => {
                format!("(cannot be forced) - image is being used by running container {}", short(user))
            }
            _ if !force && names.len() > 1 => {
                "(must be forced) - image is referenced in multiple repositories".to_owned()
            }
            (None, Some(user)) if !force => {
                format!("(must be forced) - image is being used by stopped container {}", short(user))
            }
            _ => return names.iter().map(|image| self.remove_image(host, image, true, effects)).collect(),
        };
        Err(EngineError::new(
            ErrorKind::Conflict,
            format!("conflict: unable to delete {} {reason}", &id[..12]),
        ))
    }

    fn remove_image(
        &mut self,
        host: HostId,
        image: &HostImage,
        force: bool,
        effects: &mut Effects,
    ) -> Result<String, EngineError> {
        let has_other_name = self
            .images_on(host, effects)
            .iter()
            .any(|other| other.id == image.id && other.name != image.name);
        let containers = self.all_containers(host, effects);
        let user = containers.iter().find(|listed| self.details(host, listed, effects).image_id == image.id);
        if let Some(user) = user.filter(|_| !force && !has_other_name) {
            let message = format!(
                "conflict: unable to remove repository reference \"{}\" (must force) - container {} is using its referenced image {}",
                image.name,
                &user.task.id.container_id(self.seed)[..12],
                &image.id[..12]
            );
            return Err(EngineError::new(ErrorKind::Conflict, message));
        }
        let key = if image.name.is_empty() { &image.id } else { &image.name };
        own_images_mut(effects).on_hosts.remove(&(host, key.clone()));
        if let Some(agent) = &mut self.host_mut(host).node.agent {
            agent.executor.remove_images(|name| tagged(name) == *key);
        }
        let untagged =
            if image.name.is_empty() { String::new() } else { format!("Untagged: {}\n", image.name) };
        Ok(if user.is_none() && !has_other_name {
            format!("{untagged}Deleted: sha256:{}\n", image.id)
        } else {
            untagged
        })
    }

    pub(super) fn wipe_images(&self, host: HostId, effects: &mut Effects) {
        if !effects.registries.own.on_hosts.is_empty() {
            own_images_mut(effects).on_hosts.retain(|(of, _), _| *of != host);
            own_images_mut(effects)
                .pushed
                .retain(|(storage, ..), _| !storage.starts_with(&format!("{} ", host.0)));
        }
    }

    /// The host and the port of a registry, if its domain leads into the cluster.
    fn registry_address(&self, from: HostId, domain: &str, effects: &Effects) -> Option<(HostId, u16)> {
        let (name, port) =
            domain.split_once(':').map_or((domain, Some(443)), |(name, port)| (name, port.parse().ok()));
        let host = match name.parse() {
            _ if ["localhost", "127.0.0.1"].contains(&name) => Some(from),
            Ok(address) => self.host_with(address, effects),
            Err(_) => self.setup.host(name),
        };
        host.zip(port)
    }

    /// Lets a host look for the registries that run in the cluster, before it may ask one.
    #[inline]
    pub(in crate::cluster) fn follow_registries(&self, host: HostId, effects: &mut Effects) {
        if !effects.registries.own.domains.is_empty() {
            self.look_for_registries(host, effects);
        }
    }

    fn look_for_registries(&self, host: HostId, effects: &mut Effects) {
        for domain in effects.registries.own.domains.clone().iter() {
            let reach = self.registry_address(host, domain, effects).map(|(target, port)| {
                let target =
                    (!domain.starts_with("localhost") && !domain.starts_with("127.")).then_some(target);
                let reach =
                    |port| self.probe_host(host, target, Some((TransportProtocol::Tcp, port)), effects);
                // Without a port, an engine tries HTTPS and then HTTP.
                Some(reach(port))
                    .filter(|first| *first != Reach::Refused || domain.contains(':'))
                    .unwrap_or_else(|| reach(80))
            });
            let found = match reach {
                Some(Reach::Container { host, task, .. }) => self.storage_of(host, task, effects),
                Some(Reach::Balancer { backends, .. }) => {
                    let mut storages = backends.iter().filter_map(|backend| {
                        if let Reach::Container { host, task, .. } = backend {
                            Some(self.storage_of(*host, *task, effects))
                        } else {
                            None
                        }
                    });
                    storages.next().unwrap_or(Err(PullRefusal::NoRoute))
                }
                Some(Reach::Refused | Reach::Host { .. }) => Err(PullRefusal::PortClosed),
                Some(Reach::Silent(_) | Reach::Outside) | None => Err(PullRefusal::NoRoute),
            };
            let key = (host, domain.clone());
            if effects.registries.own.reached.get(&key) != Some(&found) {
                own_images_mut(effects).reached.insert(key, found);
            }
        }
    }

    /// The repositories and tags that a container has, if it is a registry.
    pub(in crate::cluster) fn catalog(
        &self,
        host: HostId,
        task: TaskId,
        effects: &Effects,
    ) -> Option<Vec<(String, String)>> {
        let storage = self.storage_of(host, task, effects).ok()?;
        let pushed = effects.registries.own.pushed.keys().filter(|(place, ..)| *place == storage);
        Some(pushed.map(|(_, repository, tag)| (repository.clone(), tag.clone())).collect())
    }

    /// Where a container keeps the images that are pushed to it: in a mount of its host, or else in itself.
    fn storage_of(&self, host: HostId, task: TaskId, effects: &Effects) -> Result<String, PullRefusal> {
        let listed = self.all_containers(host, effects).into_iter().find(|listed| listed.task.id == task);
        let spec = listed.map(|listed| Arc::clone(&listed.task.spec)).ok_or(PullRefusal::NoRoute)?;
        if !image_name(&spec.container.image).rsplit('/').next().is_some_and(|name| name.contains("registry"))
        {
            return Err(PullRefusal::PortClosed);
        }
        let mut kept = spec
            .container
            .mounts
            .iter()
            .filter(|mount| mount.kind != MountKind::Tmpfs && !mount.source.is_empty());
        Ok(match kept.find(|mount| REGISTRY_DATA.starts_with(mount.target.trim_end_matches('/'))) {
            Some(mount) => format!("{} {}", host.0, mount.source),
            None => format!("{} #{}", host.0, task.0),
        })
    }
}

/// True if a name matches a pattern, in which `*` stands for any characters but a slash.
fn fits(pattern: &str, name: &str) -> bool {
    let fits_part = |(pattern, name): (&str, &str)| {
        let Some((start, rest)) = pattern.split_once('*') else { return pattern == name };
        let (middle, end) = rest.rsplit_once('*').unwrap_or(("", rest));
        let inside = name.strip_prefix(start).and_then(|name| name.strip_suffix(end));
        middle.split('*').fold(inside, |name, piece| Some(name?.split_once(piece)?.1)).is_some()
    };
    pattern.split('/').count() == name.split('/').count()
        && pattern.split('/').zip(name.split('/')).all(fits_part)
}

fn put(host: HostId, image: HostImage, effects: &mut Effects) -> HostImage {
    let (now, own_images) = (effects.now(), own_images_mut(effects));
    let old = own_images
        .on_hosts
        .insert((host, image.name.clone()), image.clone())
        .filter(|old| old.id != image.id);
    own_images.replaced.extend(old.map(|old| (host, old.name, now, old.id)));
    image
}

/// What the client says first if a name has no tag.
fn default_tag(name: &str) -> &'static str {
    if image_name(name) == name { "Using default tag: latest\n" } else { "" }
}
