//! Whether only the deploying node has the image of a service, or the paths that it mounts. Only stack files show that.
use reports::analysis::profile::{Answer, Clue, Statement, Trait};
use sim_core::model::setup::image_name;
use sim_core::model::{ServiceSpec, Setup, Storage};

use crate::docker::unknown::may_have_placeholder;

/// A comment on the first line, and then the names.
const OFFICIAL_IMAGES: &str = include_str!("official-images.txt");

/// Whether other nodes cannot pull the image of a service.
pub fn local_image(spec: &ServiceSpec, setup: &Setup) -> Trait<Answer> {
    let Some(stated) = Statement::of(spec, setup) else { return Trait::new(Answer::No, Clue::Default) };
    let reference = &spec.task.container.image;
    let name = image_name(reference);
    let has_registry =
        name.split_once('/').is_some_and(|(host, _)| host.contains(['.', ':']) || host == "localhost");
    let is_official =
        || OFFICIAL_IMAGES.lines().skip(1).flat_map(str::split_whitespace).any(|official| official == name);
    if let Some(is_local) = stated.local_image {
        Trait::stated(is_local)
    } else if has_registry || reference.contains('@') || may_have_placeholder(name) {
        Trait::new(Answer::No, Clue::Default)
    } else if stated.is_built {
        Trait::new(Answer::Unclear, Clue::Built)
    } else if !name.contains('/') && !is_official() {
        Trait::new(Answer::Unclear, Clue::BareImageName)
    } else {
        Trait::new(Answer::No, Clue::Default)
    }
}

/// Whether other nodes lack paths that a service mounts.
pub fn local_paths(spec: &ServiceSpec, setup: &Setup) -> Trait<Answer> {
    let Some(stated) = Statement::of(spec, setup) else { return Trait::new(Answer::No, Clue::Default) };
    let is_shared = |target: &String| {
        let mut mounts = spec.task.container.mounts.iter().filter(|mount| mount.target == *target);
        mounts.any(|mount| mount.place(setup).0 == Storage::SharedFolder)
    };
    let paths = stated.client_paths.iter().filter(|(_, target)| !is_shared(target));
    let paths: Vec<String> = paths.map(|(source, _)| source.clone()).collect();
    match stated.local_paths {
        Some(is_local) => Trait::stated(is_local),
        None if paths.is_empty() => Trait::new(Answer::No, Clue::Default),
        None => Trait::new(Answer::Unclear, Clue::ClientPaths(paths)),
    }
}
