//! The images and paths that only the deploying node has. That node is taken to be the first manager.
use scenarios::profile::{Answer, Clue, Statement, local_image, local_paths};
use serde_json::{Map, Value, json};
use sim_core::kernel::SortedSet;
use sim_core::model::setup::ImageSetup;
use sim_core::model::setup::by_image::{find_by_image, image_key};
use sim_core::model::spec::MountKind;
use sim_core::model::{HostId, ServiceSpec, Setup};

/// What the other nodes of a cluster lack.
#[derive(Clone, Debug, Default)]
pub struct LocalParts {
    node: Option<(HostId, String)>,
    images: SortedSet<String>,
    paths: SortedSet<String>,
    /// The sources of the other bind mounts, which all nodes have.
    common_paths: SortedSet<String>,
}

impl LocalParts {
    /// The parts that `x-swarm-sim` states to be local.
    pub fn stated(specs: &[ServiceSpec], setup: &Setup) -> Self {
        LocalParts::of(specs, setup, Answer::Yes)
    }

    /// Those, and the parts that are probably local.
    pub(crate) fn probable(specs: &[ServiceSpec], setup: &Setup) -> Self {
        LocalParts::of(specs, setup, Answer::Unclear)
    }

    fn of(specs: &[ServiceSpec], setup: &Setup, certainty: Answer) -> Self {
        let node = setup.managers().next().map(|host| (host, setup.hosts[host].name.clone()));
        let mut parts = LocalParts { node, ..LocalParts::default() };
        for spec in specs {
            let container = &spec.task.container;
            parts
                .images
                .extend((local_image(spec, setup).value >= certainty).then(|| container.image.clone()));
            let paths = local_paths(spec, setup);
            let of_client = Statement::of(spec, setup).map_or(&[][..], |stated| &stated.client_paths);
            for mount in container.mounts.iter().filter(|mount| mount.kind == MountKind::Bind) {
                // A statement is about the relative paths of a service or, if it has none, about its absolute ones.
                let is_meant = of_client.iter().any(|(_, target)| *target == mount.target)
                    || of_client.is_empty()
                        && paths.clue == Clue::Stated
                        && !sim_core::cannot_hold_data(&mount.source);
                let list = if is_meant && paths.value >= certainty {
                    &mut parts.paths
                } else {
                    &mut parts.common_paths
                };
                list.insert(mount.source.clone());
            }
        }
        parts
    }

    /// The name of the deploying node.
    pub fn node(&self) -> Option<&str> {
        self.node.as_ref().map(|(_, name)| name.as_str())
    }

    /// Takes the parts from all other nodes of a set-up.
    pub fn apply(&self, setup: &mut Setup) {
        let Some((node, _)) = self.node else { return };
        for reference in &self.images {
            let images = &mut setup.images;
            let unlisted = || ImageSetup { profile: images.unlisted.clone(), ..ImageSetup::default() };
            let mut image =
                find_by_image(reference, |key| images.listed.get(key)).cloned().unwrap_or_else(unlisted);
            image.on.entry(node).or_insert_with(|| image.profile.clone());
            (image.profile.missing, image.profile.cached) = (true, false);
            for (host, profile) in &mut image.on {
                (profile.missing, profile.cached) = (true, *host == node);
            }
            images.listed.insert(image_key(reference).into_owned(), image);
        }
        for host in setup.hosts.values_mut() {
            host.folders.extend(self.folders_of(&host.name));
        }
    }

    /// The key `folders` of a host in a scenario. Empty if all hosts have all paths.
    pub fn folders_of(&self, host: &str) -> Vec<String> {
        let common = self.common_paths.iter().filter(|_| !self.paths.is_empty());
        common.chain(self.paths.iter().filter(|_| self.node() == Some(host))).cloned().collect()
    }

    /// Edits the entry of an image in a scenario, if the image is local.
    pub fn describe(&self, image: &str, entry: &mut Map<String, Value>) {
        if self.images.contains(image) {
            entry.insert("cached".to_owned(), json!([self.node()]));
            entry.insert("missing".to_owned(), "true".into());
        }
    }
}
