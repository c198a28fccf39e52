//! Whether a service has lasting data, a cache, or only configuration.
use reports::analysis::mounts::MountUse;
use reports::analysis::profile::{Clue, Data, Statement, Trait};
use sim_core::model::spec::{Mount, MountKind};
use sim_core::model::{ServiceSpec, Setup};

use super::names::{has_word, is_proxy, is_store, name_in_stack, runs_known_program, setup_word};
use crate::known_images;

const HTTPS_PORT: u16 = 443;

/// What one version of a service writes.
pub fn data_of(spec: &ServiceSpec, setup: &Setup) -> Trait<Data> {
    if let Some(data) = Statement::of(spec, setup).and_then(|stated| stated.data) {
        return Trait::new(data, Clue::Stated);
    }
    let container = &spec.task.container;
    let known = known_images::of_reference(&container.image);
    let image_has_data = setup.data_of(&container.image).is_some_and(|data| !data.paths.is_empty())
        || known.is_some_and(|known| known.keeps_data(spec));
    // A task such as `db-init` only uses the client in the image of a database.
    let is_declared = image_has_data && (setup_word(spec).is_none() || runs_known_program(spec));
    // The log of a database or a broker can be its data.
    let holds_data = |mount: &&Mount| match MountUse::of(mount) {
        MountUse::Data => true,
        MountUse::Logs => is_store(spec) && !is_declared,
        MountUse::Nothing | MountUse::Configuration | MountUse::Scratch => false,
    };
    let is_volume = |mount: &&Mount| mount.kind != MountKind::Bind && !mount.source.is_empty();
    let volume = container.mounts.iter().filter(holds_data).find(is_volume);
    let mount = volume.or_else(|| container.mounts.iter().find(holds_data));
    // Without the port of HTTPS, a proxy gets no certificates.
    let mut ports = spec.endpoint.iter().flat_map(|endpoint| &endpoint.ports);
    let is_plain_proxy = is_proxy(spec, setup) && ports.all(|port| port.target_port != HTTPS_PORT);
    if mount.is_none() && (!is_declared || is_plain_proxy) {
        return without_data(spec);
    }
    if let Some(clue) = known
        .filter(|known| known.is_cache())
        .and_then(|known| cache_clue(spec, mount.is_none() && known.is_cache_in(container)))
    {
        return Trait::new(Data::Cache, clue);
    }
    // A proxy gets new certificates. Without a mount, the author has only forgotten the data if the image is a database.
    let must_last = !is_proxy(spec, setup)
        && (volume.is_some() || is_store(spec) || is_declared && (mount.is_some() || known.is_none()));
    Trait::new(
        if must_last { Data::Lasting } else { Data::Unclear },
        mount.map_or(Clue::ImageKeepsData, clue_of),
    )
}

/// What shows that a service with protected data has any. What makes a store a cache does not show that.
pub(super) fn clue_of_having_data(data: &Trait<Data>) -> Clue {
    if matches!(data.clue, Clue::Mount(_)) {
        data.clue.clone()
    } else if data.clue == Clue::Stated {
        Clue::StatedData
    } else {
        Clue::ImageKeepsData
    }
}

/// Why a key-value store is taken for a cache. It `is_volatile` without a volume and an append-only file.
fn cache_clue(spec: &ServiceSpec, is_volatile: bool) -> Option<Clue> {
    let container = &spec.task.container;
    if container.command.iter().chain(&container.args).any(|word| word.contains("allkeys-")) {
        Some(Clue::EvictsKeys)
    } else if has_word(name_in_stack(spec), &["cache"]) {
        Some(Clue::Word("cache".to_owned()))
    } else {
        is_volatile.then_some(Clue::NoVolume)
    }
}

fn without_data(spec: &ServiceSpec) -> Trait<Data> {
    let used_for = |usage| spec.task.container.mounts.iter().find(|mount| MountUse::of(mount) == usage);
    match (used_for(MountUse::Scratch), used_for(MountUse::Configuration)) {
        (Some(mount), _) => Trait::new(Data::Cache, clue_of(mount)),
        (None, Some(mount)) => Trait::new(Data::Configuration, clue_of(mount)),
        (None, None) => Trait::new(Data::None, Clue::Default),
    }
}

fn clue_of(mount: &Mount) -> Clue {
    Clue::Mount(Box::new(mount.clone()))
}

/// True if a service has a writable volume or bind mount that is more than configuration or logs, or an image that keeps data.
#[must_use]
pub fn keeps_data(setup: &Setup, spec: &ServiceSpec) -> bool {
    data_of(spec, setup).value.is_protected()
}
