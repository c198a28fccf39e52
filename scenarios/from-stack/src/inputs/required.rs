//! Lets known images exit that lack a variable to create their data, where it is certain that they have none.
use docker_commands::unknown::Unknown;
use scenarios::known_images;
use serde_json::{Map, Value, json};
use sim_core::model::command::{STACK_LABEL, StackDeploy};
use sim_core::model::setup::DataBehaviour;
use sim_core::model::setup::by_image::image_key;
use sim_core::model::{ServiceSpec, Setup, Storage};

/// The data of a service's image with the variables that it requires. None unless the service certainly lacks them.
pub fn lacking(setup: &Setup, spec: &ServiceSpec, unknown: &Unknown) -> Option<DataBehaviour> {
    let container = &spec.task.container;
    let mut data = setup.data_of(&container.image).filter(|data| !data.paths.is_empty())?.clone();
    data.requires =
        known_images::of_reference(&container.image)?.required_variables().map(str::to_owned).collect();
    // A missing `env_file` may have any variable, and one without a value gets that of the client.
    let may_set_variable = |entry: &String| {
        data.requires.contains(entry) || unknown.is_in(entry.split('=').next().unwrap_or_default())
    };
    (data.missing_variable(container).is_some() && !container.env.iter().any(may_set_variable))
        .then_some(data)
}

/// Lets the known images of a deployment require their variables only where that is certain. A database that ran without them
/// has its data already.
pub fn apply(
    setup: &mut Setup,
    deploy: &StackDeploy,
    earlier: &[ServiceSpec],
    known: &[String],
    unknown: &Unknown,
) {
    for image in known {
        let mut versions = deploy.services.iter().map(|create| &create.spec).chain(earlier);
        let Some(data) = setup.data.get_mut(&*image_key(image)) else { continue };
        let lacks_variable = |spec: &ServiceSpec| {
            spec.task.container.image == *image && data.missing_variable(&spec.task.container).is_some()
        };
        if !versions.any(lacks_variable) {
            continue;
        }
        data.requires.clear();

        let lacks = |spec: &&ServiceSpec| {
            spec.task.container.image == *image && lacking(setup, spec, unknown).is_some()
        };
        let lacking_specs: Vec<&ServiceSpec> =
            deploy.services.iter().map(|create| &create.spec).filter(lacks).collect();
        let has_run = |spec: &ServiceSpec| {
            earlier.iter().any(|old| {
                old.annotations.name == spec.annotations.name && lacking(setup, old, unknown).is_some()
            })
        };
        let may_have_variable = |spec: &ServiceSpec| {
            spec.task.container.image == *image && lacking(setup, spec, unknown).is_none()
        };
        let Some(data) = lacking_specs.first().and_then(|spec| lacking(setup, spec, unknown)) else {
            continue;
        };
        // All services of an image behave alike, so one that is in doubt decides.
        let mut others = deploy
            .services
            .iter()
            .map(|create| &create.spec)
            .filter(|spec| may_have_variable(spec))
            .chain(earlier.iter().filter(|old| old.task.container.image == *image));
        if !lacking_specs.iter().any(|spec| has_run(spec) || may_find_data(setup, spec, &data))
            && others.all(|spec| data.missing_variable(&spec.task.container).is_none())
        {
            setup.data.insert(image_key(image).into_owned(), data);
        }
    }
}

/// The entries of `images` for the known images of these services, without the variables that a set-up does not require of them.
pub fn known_entries(setup: &Setup, specs: &[ServiceSpec]) -> Map<String, Value> {
    let mut entries = known_images::entries_for(setup, specs);
    for (image, entry) in &mut entries {
        let Some(data) = setup.data_of(image).filter(|data| !data.paths.is_empty()) else { continue };
        let may_require = known_images::of_reference(image)
            .is_some_and(|known| known.required_variables().next().is_some());
        if may_require && data.requires.is_empty() {
            entry["data"]["requires"] = json!([]);
        }
    }
    entries
}

/// True if its data is on a mount that the stack does not create.
fn may_find_data(setup: &Setup, spec: &ServiceSpec, data: &DataBehaviour) -> bool {
    let container = &spec.task.container;
    let contains = |outer: &str, inner: &str| std::path::Path::new(inner).starts_with(outer);
    container.mounts.iter().any(|mount| {
        let storage = mount.place(setup).0;
        let starts_empty = matches!(storage, Storage::Container | Storage::AnonymousVolume)
            || storage == Storage::NamedVolume && mount.options.labels.contains_key(STACK_LABEL);
        !starts_empty
            && data
                .paths_of(container)
                .iter()
                .any(|path| contains(&mount.target, path) || contains(path, &mount.target))
    })
}
