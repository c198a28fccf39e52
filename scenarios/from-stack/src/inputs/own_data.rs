//! The data paths of services that share an image with one whose settings may move its data.
//!
//! Runs know data by the image, and so leave it out for all of them. The old spec of a service is such a neighbour too.
use scenarios::{Scenario, ScenarioOptions, known_images};
use sim_core::model::setup::DataBehaviour;
use sim_core::model::{ContainerSpec, ServiceSpec, Setup};

/// The data behaviour that each of these containers would have if no other service used its image.
#[derive(Clone, Debug, Default)]
pub struct OwnData(Vec<(ContainerSpec, DataBehaviour)>);

impl OwnData {
    /// Describes each spec alone whose image has no data paths in `setup`. `known` has the references of known images.
    pub fn of(setup: &Setup, specs: &[ServiceSpec], known: &[String]) -> Self {
        let alone = |spec: &ServiceSpec| {
            let container = &spec.task.container;
            setup
                .data_of(&container.image)
                .filter(|data| data.paths.is_empty() && known.contains(&container.image))?;
            let empty =
                Scenario::parse("name: alone\ncluster: {managers: 1}", "alone", &ScenarioOptions::default());
            let mut setup = empty.expect("it is valid").setup;
            known_images::describe(&mut setup, std::slice::from_ref(spec), &|_| false);
            let behaviour = setup.data_of(&container.image).filter(|data| !data.paths.is_empty())?;
            Some((container.clone(), behaviour.clone()))
        };
        OwnData(specs.iter().filter_map(alone).collect())
    }

    /// The behaviour of a container with the same image, command, variables, mounts and number of configs.
    pub fn get(&self, container: &ContainerSpec) -> Option<&DataBehaviour> {
        let is_same = |known: &ContainerSpec| {
            (&known.image, &known.command, &known.args, &known.env, &known.mounts)
                == (&container.image, &container.command, &container.args, &container.env, &container.mounts)
                && known.configs.len() == container.configs.len()
        };
        self.0.iter().find(|(known, _)| is_same(known)).map(|(_, behaviour)| behaviour)
    }
}
