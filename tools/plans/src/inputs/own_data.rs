//! The data paths of services that share an image with one whose settings may move its data.
//!
//! Runs know data by the image, and so leave it out for all of them. The old spec of a service is such a neighbour too.
use scenarios::{Scenario, ScenarioOptions, known_images};
use sim_core::model::setup::DataBehaviour;
use sim_core::model::{ContainerSpec, ServiceSpec, Setup};

#[derive(Clone, Debug, Default)]
pub(crate) struct OwnData(Vec<(ContainerSpec, DataBehaviour)>);

impl OwnData {
    /// `known`: the references that are described by known images.
    pub(crate) fn of(setup: &Setup, specs: &[ServiceSpec], known: &[String]) -> Self {
        let alone = |spec: &ServiceSpec| {
            let container = &spec.task.container;
            setup
                .extensions()
                .data_of(&container.image)
                .filter(|own| own.paths.is_empty() && known.contains(&container.image))?;
            let empty =
                Scenario::parse("name: alone\ncluster: {managers: 1}", "alone", &ScenarioOptions::default());
            let mut setup = empty.expect("it is valid").setup;
            known_images::describe(&mut setup, std::slice::from_ref(spec), &|_| false);
            let behaviour =
                setup.extensions().data_of(&container.image).filter(|own| !own.paths.is_empty())?;
            Some((container.clone(), behaviour.clone()))
        };
        OwnData(specs.iter().filter_map(alone).collect())
    }

    pub(crate) fn get(&self, container: &ContainerSpec) -> Option<&DataBehaviour> {
        let is_same = |own: &ContainerSpec| {
            (&own.image, &own.command, &own.args, &own.env, &own.mounts)
                == (&container.image, &container.command, &container.args, &container.env, &container.mounts)
                && own.configs.len() == container.configs.len()
        };
        self.0.iter().find(|(own, _)| is_same(own)).map(|(_, behaviour)| behaviour)
    }
}
