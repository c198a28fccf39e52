//! The other stacks that are planned together with one, and so are taken to share its cluster.
use docker_commands::unknown::Unknown;
use dumps::Dump;
use sim_core::kernel::SortedMap;
use sim_core::model::PortConfig;
use sim_core::model::command::ServiceCreate;
use sim_core::model::setup::image_name;
use stacks::{Client, STACK_LABEL, StackFile};

use super::read_stack;
use super::stated::StatedCluster;
use crate::inputs::assumed::polling_kind;
use crate::words::key;

/// The parts of a stack that affect others on the same cluster.
#[derive(Clone, Debug)]
pub struct Neighbour {
    pub stack: String,
    pub stated: StatedCluster,
    /// The folder of its files.
    pub folder: String,
    /// Its published ports, each with its service. Some may stand for unknown ones.
    pub ports: Vec<(String, PortConfig)>,
    /// Its proxies that read the labels of services.
    pub proxies: Vec<ServiceCreate>,
    pub unknown: Unknown,
    /// The image of each service without its tag. None if it is unknown.
    images: SortedMap<String, Option<String>>,
}

impl Neighbour {
    /// Reads the new files of a stack. None if docker refuses them, which its own plan reports.
    #[must_use]
    pub fn read(name: &str, files: &[StackFile], client: &Client<'_>) -> Option<Self> {
        let mut unknown = Unknown::default();
        let read = read_stack(name, files, client, &mut unknown).ok()?;
        let stated = StatedCluster::of(&read.stack).ok()?;
        let deploy = read.deploy;
        let mut ports = Vec::new();
        let mut images = SortedMap::new();
        for spec in deploy.services.iter().map(|create| &create.spec) {
            let service = key(name, &spec.annotations.name);
            let image = image_name(&spec.task.container.image);
            images.insert(service.to_owned(), (!unknown.is_in(image)).then(|| image.to_owned()));
            let all = spec.endpoint.iter().flat_map(|endpoint| &endpoint.ports);
            let fixed = all.filter(|port| port.published_port != 0);
            ports.extend(fixed.map(|port| (service.to_owned(), port.clone())));
        }
        let proxies =
            deploy.services.into_iter().filter(|create| polling_kind(&create.spec).is_some()).collect();
        Some(Neighbour {
            stack: name.to_owned(),
            folder: client.folder.clone(),
            stated,
            ports,
            proxies,
            unknown,
            images,
        })
    }

    /// If a dump has no stack of its name, takes that of the only other one that has most of its services with their images.
    /// Returns the new name.
    pub fn rename_as_in(&mut self, dump: &Dump, taken: &[String]) -> Option<String> {
        let mut stacks = SortedMap::<&String, usize>::new();
        for spec in dump.services.iter().map(|service| &service.spec) {
            let Some(stack) = spec.labels.get(STACK_LABEL) else { continue };
            let image = spec.task_template.container_spec.image.split('@').next().unwrap_or_default();
            let is_same = |our_image: &Option<String>| {
                our_image.as_ref().is_none_or(|our_image| our_image == image_name(image))
            };
            *stacks.entry(stack).or_default() +=
                usize::from(self.images.get(key(stack, &spec.name)).is_some_and(is_same));
        }
        let mut similar =
            stacks.iter().filter(|(stack, same)| 2 * **same > self.images.len() && !taken.contains(stack));
        let (name, _) =
            similar.next().filter(|_| similar.next().is_none() && !stacks.contains_key(&self.stack))?;
        self.stack.clone_from(name);
        Some(self.stack.clone())
    }
}
