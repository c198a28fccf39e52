//! The one profile of each service, from which all commands and all advice take what kind of program it is.
//!
//! `data`, `origin` and the role follow from the service alone. `concurrency` and `migration` also need the other services. `names` has the
//! words that count as evidence, and `crate::statements` reads the corrections of stack files. `docs/reference/profile.md` gives examples.
#![expect(clippy::must_use_candidate, reason = "only the crates of this workspace call these functions")]
mod concurrency;
mod data;
mod migration;
pub mod names;
mod origin;

pub use reports::analysis::profile::{Answer, Clue, Data, Profile, Role, Statement, Statements, Trait};
use sim_core::kernel::{SortedMap, SortedSet};
use sim_core::model::command::ServiceCreate;
use sim_core::model::command::created::created_services;
use sim_core::model::{RestartCondition, ServiceSpec, Setup};

pub use self::data::{data_of, keeps_data};
pub use self::migration::DIGEST_START;
pub use self::origin::{local_image, local_paths};
use crate::calls;
use crate::specs::{commands_of, services_of};
pub use crate::statements::{KEY, read_statements, unknown_keys};

/// The profiles of some services, by their full names.
#[derive(Clone, Debug, Default)]
pub struct Profiles(SortedMap<String, Profile>);

/// What other services and the scenario say about a service.
#[derive(Default)]
struct Surroundings {
    gets_requests: bool,
    /// A service whose variables or command name it.
    caller: Option<String>,
    /// Another service on one of its networks that has data.
    store: Option<String>,
}

impl Profiles {
    /// The profiles of these services. A service can be given in several versions, the present one last.
    pub fn of(services: &[&ServiceCreate], setup: &Setup) -> Self {
        Profiles::derive(services, services.iter().map(|create| &create.spec), setup)
    }

    /// The profiles of all services that a scenario has at its start, creates or changes, and of those that are `planned` after it.
    pub fn of_scenario<'a>(setup: &'a Setup, planned: impl IntoIterator<Item = &'a ServiceCreate>) -> Self {
        let mut services: Vec<&ServiceCreate> =
            setup.initial.existing.services.iter().map(|known| &known.create).collect();
        services.extend(commands_of(&setup.timeline).flat_map(created_services));
        let mut specs = services_of(setup);
        for create in planned {
            services.push(create);
            specs.push(create.spec.clone());
        }
        Profiles::derive(&services, &specs, setup)
    }

    /// Only `services` have the names of their networks. `specs` has all versions of all services, in their order.
    fn derive<'a>(
        services: &[&ServiceCreate],
        specs: impl IntoIterator<Item = &'a ServiceSpec>,
        setup: &Setup,
    ) -> Self {
        let mut versions: SortedMap<&String, Vec<&ServiceSpec>> = SortedMap::new();
        for spec in specs {
            versions.entry(&spec.annotations.name).or_default().push(spec);
        }
        let mut surroundings = surroundings(services, setup);
        let mut profiles = SortedMap::new();
        for (name, mut specs) in versions {
            specs.dedup();
            profiles
                .insert(name.clone(), profile(&specs, surroundings.remove(name).unwrap_or_default(), setup));
        }
        Profiles(profiles)
    }

    /// The profile of a service by its full name.
    pub fn get(&self, service: &str) -> Option<&Profile> {
        self.0.get(service)
    }
}

/// True if its settings say that a service runs once, however its program ends in a simulation: it is a job, is stated to, or has no
/// port and is never restarted.
pub fn runs_once(spec: &ServiceSpec, setup: &Setup) -> bool {
    match Statement::of(spec, setup).and_then(|stated| stated.role) {
        Some(role) if !spec.mode.is_job() => role == Role::RunsOnce,
        Some(_) | None => is_one_time(spec),
    }
}

/// True for a job, and for a service without a port whose tasks are never restarted.
pub fn is_one_time(spec: &ServiceSpec) -> bool {
    spec.mode.is_job() || !names::is_published(spec) && is_never_restarted(spec)
}

fn is_never_restarted(spec: &ServiceSpec) -> bool {
    spec.task.restart.is_some_and(|policy| policy.condition == RestartCondition::None)
}

fn surroundings(services: &[&ServiceCreate], setup: &Setup) -> SortedMap<String, Surroundings> {
    let mut all: SortedMap<String, Surroundings> = SortedMap::new();
    for source in &setup.traffic {
        all.entry(source.service.clone()).or_default().gets_requests = true;
    }
    for call in calls::with_commands(services).into_iter().filter(|call| call.caller != call.service) {
        all.entry(call.service).or_default().caller.get_or_insert(call.caller);
    }
    let mut stores: SortedMap<&String, SortedSet<&String>> = SortedMap::new();
    for ServiceCreate { spec, networks, .. } in services {
        // Nothing else writes to the data of a proxy, or of a known program such as Grafana.
        let is_private =
            names::is_proxy(spec, setup) || names::runs_known_program(spec) && !names::is_store(spec);
        if data_of(spec, setup).value.matters() && !is_private {
            for attachment in networks {
                stores.entry(&attachment.network).or_default().insert(&spec.annotations.name);
            }
        }
    }
    for ServiceCreate { spec, networks, .. } in services {
        let name = &spec.annotations.name;
        let mut nearby = networks.iter().filter_map(|attachment| stores.get(&attachment.network)).flatten();
        if let Some(store) = nearby.find(|store| **store != name) {
            all.entry(name.clone()).or_default().store = Some((*store).clone());
        }
    }
    all
}

fn profile(specs: &[&ServiceSpec], surroundings: Surroundings, setup: &Setup) -> Profile {
    let present = specs[specs.len() - 1];
    let users = concurrency::users(specs, &surroundings, setup);
    let mut role = reports::analysis::roles::role_of(specs, surroundings.gets_requests, setup);
    if role.clue == Clue::Default {
        match &users {
            Some(clue) => role.clue = clue.clone(),
            None if is_never_restarted(present) => role = Trait::new(Role::RunsOnce, Clue::NeverRestarted),
            None => {
                role = names::setup_word(present)
                    .map_or(role, |word| Trait::new(Role::RunsOnce, Clue::Word(word.to_owned())))
            }
        }
    }
    let data = specs
        .iter()
        .map(|spec| data_of(spec, setup))
        .max_by_key(|data| data.value)
        .expect("a service has a version");
    Profile {
        concurrent: concurrency::of(specs, &role, &data, users.as_ref(), setup),
        migrates: migration::of(specs, &data, surroundings.store, setup),
        local_image: local_image(present, setup),
        local_paths: local_paths(present, setup),
        role,
        data,
        users,
    }
}
