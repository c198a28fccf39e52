//! A copy of a scenario or a planned deployment, which rules edit as its author would edit the files.
pub(crate) mod timeline;

use std::mem::discriminant;
use std::sync::{Arc, OnceLock};

use reports::analysis::profile::{Profile, Withheld};
use scenarios::profile::Profiles;
use sim_core::kernel::{SimDuration, SimTime, SortedMap};
use sim_core::model::command::created::created_services;
use sim_core::model::command::{
    ClientWait, DockerCommand, ServiceCommand, ServiceCreate, SpecChange, StackCommand, StackDeploy,
};
use sim_core::model::setup::by_image::{find_by_image, image_key};
use sim_core::model::setup::{ImageProfile, ImageSetup, OnStop, Setup, Stimulus, TimelineEntry, Traffic};
use sim_core::model::spec::ContainerSpec;
use sim_core::model::{FailureAction, HostId, ObjectId, PublishMode, ServiceMode, ServiceSpec, TrafficId};

use super::change::{Change, Setting, Syntax};
use super::evidence::Evidence;
use super::safety::{DataRisk, Situation, withheld};

/// A set-up that is being edited to help one service.
#[derive(Clone, Debug)]
pub struct Draft {
    pub(super) setup: Setup,
    /// The deployment that a plan is about. It comes after the timeline.
    planned: Option<StackDeploy>,
    /// The full name of the service.
    pub(super) service: String,
    /// The specs that the service had in a run, wherever they came from: an imported cluster, or `--mount-add`.
    history: Vec<ServiceSpec>,
    /// The sources whose requests failed.
    pub(super) sources: Vec<TrafficId>,
    /// What is known about the obstacle that is being repaired.
    pub(super) evidence: Evidence,
    /// The image of the proxy in front of the service of a plan, if it is known.
    pub(super) proxy_image: Option<String>,
    /// True if the run has left data behind or damaged it. Other nodes may then lead to a copy whose writes are lost.
    pub(super) has_harmed_data: bool,
    /// True if a change had to overrule what a later command sets.
    pub(super) overrules_commands: bool,
    /// True if a rule has set the number of replicas, or relies on it.
    pub(super) has_final_replicas: bool,
    /// Where the tasks of the service were in a run.
    pub(super) placement: Placement,
    /// Which of its values the next rule takes.
    pub(super) variant: usize,
    /// The entries of the timeline that a rule has delayed, each with its new time.
    pub(super) moved: Vec<(TimelineEntry, SimTime)>,
    /// The profile of the service before any edit, once it is needed. None if nothing defines the service.
    profile: OnceLock<Option<Profile>>,
}

/// What a run has shown about the nodes of a service.
#[derive(Clone, Debug, Default)]
pub(super) struct Placement {
    /// The number of nodes that have had one of its tasks.
    pub(super) nodes: u64,
    /// The services on those of these nodes that ran out of memory, itself included, each with all its specs.
    pub(super) short_of_memory: SortedMap<String, Vec<ServiceSpec>>,
}

impl Draft {
    /// A draft of a scenario in whose run the service had these specs.
    pub(super) fn of_run(setup: Setup, service: &str, history: Vec<ServiceSpec>) -> Self {
        Draft {
            setup,
            planned: None,
            service: service.to_owned(),
            history,
            sources: Vec::new(),
            evidence: Evidence::default(),
            proxy_image: None,
            has_harmed_data: false,
            overrules_commands: false,
            has_final_replicas: false,
            placement: Placement::default(),
            variant: 0,
            moved: Vec::new(),
            profile: OnceLock::new(),
        }
    }

    /// A draft of a deployment to a cluster. `service` is a full name, such as `shop_web`. `free_memory` is the most
    /// that a suitable node has free, in bytes, if a task of the service finds no node.
    #[must_use]
    pub fn of_plan(setup: Setup, deploy: StackDeploy, service: &str, free_memory: Option<i64>) -> Self {
        let evidence = Evidence { fitting_memory_bytes: free_memory, ..Evidence::default() };
        Draft { planned: Some(deploy), evidence, ..Draft::of_run(setup, service, Vec::new()) }
    }

    /// Adds the spec that the service had before the deployment: its old tasks run beside the new ones.
    #[must_use]
    pub fn replacing(mut self, spec: Option<&ServiceSpec>) -> Self {
        self.history.extend(spec.cloned());
        self
    }

    /// Adds the image of the proxy in front of the service, whose version decides how labels are spelled.
    #[must_use]
    pub fn behind(mut self, image: Option<&str>) -> Self {
        self.proxy_image = image.map(str::to_owned);
        self
    }

    /// Adds what is known about an obstacle, from which its repairs take their values.
    #[must_use]
    pub fn knowing(mut self, evidence: Evidence) -> Self {
        let fitting_memory_bytes = evidence.fitting_memory_bytes.or(self.evidence.fitting_memory_bytes);
        self.evidence = Evidence { fitting_memory_bytes, ..evidence };
        self
    }

    /// Gives the service a profile that is derived already. Otherwise it follows from the set-up and the deployment.
    #[must_use]
    pub fn with_profile(mut self, profile: Option<&Profile>) -> Self {
        if let Some(profile) = profile {
            self.profile = OnceLock::from(Some(profile.clone()));
        }
        self
    }

    /// The edited set-up, and the edited deployment of a plan.
    #[must_use]
    pub fn into_parts(self) -> (Setup, Option<StackDeploy>) {
        (self.setup, self.planned)
    }

    pub(super) fn is_plan(&self) -> bool {
        self.planned.is_some()
    }

    fn commands(&self) -> impl Iterator<Item = &DockerCommand> {
        let commands = self.setup.timeline.iter().flat_map(|entry| {
            let Stimulus::Commands { commands, .. } = &entry.stimulus else { return Default::default() };
            commands.as_slice()
        });
        commands.map(|command| &*command.command)
    }

    /// Each complete definition of a service: by `service create`, through the API, or in a deployment of its stack.
    pub(super) fn definitions_of<'a>(&'a self, service: &'a str) -> impl Iterator<Item = &'a ServiceCreate> {
        let planned = self.planned.iter().flat_map(|deploy| &deploy.services);
        let all = self.commands().flat_map(created_services).chain(planned);
        all.filter(move |create| create.spec.annotations.name == service)
    }

    /// The spec in each definition of the service.
    pub(super) fn specs(&self) -> impl Iterator<Item = &ServiceSpec> {
        self.definitions_of(&self.service).map(|create| &create.spec)
    }

    /// The specs of its definitions, and then all that it had in a run or before a deployment.
    pub(super) fn versions(&self) -> impl Iterator<Item = &ServiceSpec> {
        self.specs().chain(&self.history)
    }

    /// The definitions of all services of a scenario, including imported ones.
    pub(super) fn all_definitions(&self) -> impl Iterator<Item = &ServiceCreate> {
        let imported = self.setup.initial.existing.services.iter().map(|known| &known.create);
        self.commands().flat_map(created_services).chain(imported)
    }

    /// The container in the first definition of the service.
    pub(super) fn container(&self) -> Option<&ContainerSpec> {
        self.specs().next().map(|spec| &spec.task.container)
    }

    /// The number of replicas in the first definition of the service. None if it is not replicated.
    pub(super) fn replicas(&self) -> Option<u64> {
        if let ServiceMode::Replicated { replicas } = self.specs().next()?.mode {
            Some(replicas)
        } else {
            None
        }
    }

    /// The flags of each `service update` of the service.
    pub(super) fn updates(&self) -> impl Iterator<Item = &[SpecChange]> {
        self.commands().filter_map(|command| {
            let DockerCommand::Service(ServiceCommand::Update { service, changes, .. }) = command else {
                return None;
            };
            (*service == self.service).then_some(changes.as_slice())
        })
    }

    /// True if the service is updated: by `service update`, or because it is defined again.
    pub(super) fn is_updated(&self) -> bool {
        let existing = &self.setup.initial.existing.services;
        let is_imported = existing.iter().any(|known| known.create.spec.annotations.name == self.service);
        self.is_plan()
            || self.updates().next().is_some()
            || usize::from(is_imported) + self.specs().count() > 1
    }

    /// True if a command rolls the service back, or a failed update would.
    pub(super) fn is_rolled_back(&self) -> bool {
        let rolls_back = |spec: &ServiceSpec| {
            spec.update.is_some_and(|update| update.failure_action == FailureAction::Rollback)
        };
        self.is_updated() && self.versions().any(rolls_back) || self.commands().any(|command| {
            matches!(command, DockerCommand::Service(ServiceCommand::Rollback { service, .. }) if *service == self.service)
        })
    }

    pub(super) fn has_host_port(&self) -> bool {
        let mut ports = self.specs().flat_map(|spec| &spec.endpoint).flat_map(|endpoint| &endpoint.ports);
        ports.any(|port| port.publish_mode == PublishMode::Host)
    }

    /// Whether the settings of a service are in a stack file.
    pub(super) fn syntax_of(&self, service: &str) -> Syntax {
        let deployments = self.commands().filter(|command| matches!(command, DockerCommand::Stack(_)));
        let is_in_stack =
            deployments.flat_map(created_services).any(|create| create.spec.annotations.name == service);
        if is_in_stack { Syntax::StackFile } else { Syntax::Flags }
    }

    /// The profile of the service. None if nothing defines it.
    pub(super) fn profile(&self) -> Option<&Profile> {
        let derive = || {
            let unattached = |spec: &ServiceSpec| ServiceCreate {
                spec: spec.clone(),
                networks: Vec::new(),
                wait: ClientWait::Detach,
                resolve_image: false,
            };
            let earlier: Vec<ServiceCreate> = self.history.iter().map(unattached).collect();
            let planned = self.planned.iter().flat_map(|deploy| &deploy.services);
            Profiles::of_scenario(&self.setup, earlier.iter().chain(planned)).get(&self.service).cloned()
        };
        self.profile.get_or_init(derive).as_ref()
    }

    /// Why a change with this risk is not advised for the service as it is edited so far.
    pub(super) fn withheld(&self, risk: DataRisk) -> Option<Withheld> {
        let Evidence { may_leave_data, has_users, .. } = self.evidence;
        withheld(
            risk,
            self.profile()?,
            Situation { may_leave_data, has_users, ..Situation::of(self.versions()) },
        )
    }

    /// True if its updates or rollbacks start new tasks first at any time.
    pub(super) fn starts_first(&self) -> bool {
        Situation::of(self.versions()).starts_first
    }

    /// The behaviour of the service's first image.
    pub(super) fn program(&self) -> Option<&ImageProfile> {
        self.programs().next()
    }

    /// The behaviour of the image in each version of the service.
    pub(super) fn programs(&self) -> impl Iterator<Item = &ImageProfile> {
        self.versions().map(|spec| self.setup.images.profile(&spec.task.container.image, HostId(0)))
    }

    /// The sources whose requests failed.
    pub(super) fn traffic(&self) -> impl Iterator<Item = &Traffic> {
        self.sources.iter().map(|source| &self.setup.traffic[source.index()])
    }

    /// Edits the sources whose requests failed. `edit` returns true if it has changed one, and so does this function.
    pub(super) fn edit_traffic(&mut self, edit: impl Fn(&mut Traffic) -> bool) -> bool {
        let mut has_changed = false;
        for source in &self.sources {
            has_changed |= edit(&mut self.setup.traffic[source.index()]);
        }
        has_changed
    }

    /// Edits all definitions of a service.
    pub(super) fn edit_definitions_of(&mut self, service: &str, edit: impl FnMut(&mut ServiceCreate)) {
        let planned = self.planned.iter_mut().flat_map(|deploy| &mut deploy.services);
        let all = commands_mut(&mut self.setup).flat_map(definitions_mut).chain(planned);
        all.filter(|create| create.spec.annotations.name == service).for_each(edit);
    }

    /// Edits the spec in all definitions of the service.
    pub(super) fn edit_specs(&mut self, mut edit: impl FnMut(&mut ServiceSpec)) {
        self.edit_definitions_of(&self.service.clone(), |create| edit(&mut create.spec));
    }

    /// Edits the flags of all updates of the service.
    pub(super) fn edit_updates(&mut self, mut edit: impl FnMut(&mut SpecChange)) {
        for command in commands_mut(&mut self.setup) {
            if let DockerCommand::Service(ServiceCommand::Update { service, changes, .. }) = command
                && *service == self.service
            {
                changes.iter_mut().for_each(&mut edit);
            }
        }
    }

    /// Gives the service a flag from its creation on. Later commands that set the flag get the new value too. Returns
    /// false if it had this value all the time.
    pub(super) fn set_flag(&mut self, flag: &SpecChange) -> bool {
        let mut has_changed = false;
        self.edit_specs(|spec| {
            let mut edited = spec.clone();
            // Only flags about networks need to look up names, and they are not set here.
            if flag.apply(&mut edited, &|_| None).is_ok() && edited != *spec {
                *spec = edited;
                has_changed = true;
            }
        });
        let mut overrules = false;
        self.edit_updates(|change| {
            if let (SpecChange::LabelAdd(later), SpecChange::LabelAdd(advised)) = (&mut *change, flag) {
                // Each label is a setting of its own.
                for (key, value) in advised {
                    if later.get(key).is_some_and(|other| other != value) {
                        later.insert(key.clone(), value.clone());
                        overrules = true;
                    }
                }
            } else if is_same_flag(change, flag) && change != flag {
                *change = flag.clone();
                overrules = true;
            }
        });
        self.overrules_commands |= overrules;
        has_changed || overrules
    }

    /// Sets a flag, and describes that as `setting`. None if the service had this value all the time.
    pub(super) fn advise(&mut self, flag: &SpecChange, setting: Setting) -> Option<Change> {
        self.set_flag(flag).then(|| Change::Settings(vec![setting]))
    }

    /// Like [`Self::advise`], but only in the definitions and updates that give the service a wrong value.
    pub(super) fn correct(
        &mut self,
        flag: &SpecChange,
        setting: Setting,
        is_wrong: impl Fn(&ServiceSpec) -> bool,
    ) -> Option<Change> {
        let mut has_changed = false;
        self.edit_specs(|spec| has_changed |= is_wrong(spec) && flag.apply(spec, &|_| None).is_ok());
        let mut overrules = false;
        self.edit_updates(|change| {
            let mut spec = ServiceSpec::replicated("", "", 1);
            if is_same_flag(change, flag) && change.apply(&mut spec, &|_| None).is_ok() && is_wrong(&spec) {
                *change = flag.clone();
                overrules = true;
            }
        });
        self.overrules_commands |= overrules;
        (has_changed || overrules).then(|| Change::Settings(vec![setting]))
    }

    /// Like [`Self::set_flag`], for any service.
    pub(super) fn set_flag_of(&mut self, service: &str, flag: &SpecChange) -> bool {
        let own = std::mem::replace(&mut self.service, service.to_owned());
        let has_changed = self.set_flag(flag);
        self.service = own;
        has_changed
    }

    /// The most replicas that the service has at any time. None if it is not replicated.
    pub(super) fn replicas_max(&self) -> Option<u64> {
        let replicas = |spec: &ServiceSpec| {
            if let ServiceMode::Replicated { replicas } = spec.mode { Some(replicas) } else { None }
        };
        self.versions().filter_map(replicas).max()
    }

    /// Gives the service at least this number of replicas whenever it has any.
    pub(super) fn raise_replicas(&mut self, minimum: u64) {
        let raise = |replicas: &mut u64| {
            let is_too_few = (1..minimum).contains(replicas);
            if is_too_few {
                *replicas = minimum;
            }
            is_too_few
        };
        let mut overrules = false;
        self.edit_specs(|spec| {
            if let ServiceMode::Replicated { replicas } = &mut spec.mode {
                raise(replicas);
            }
        });
        self.edit_updates(|change| {
            if let SpecChange::Replicas(replicas) = change {
                overrules |= raise(replicas);
            }
        });
        for command in commands_mut(&mut self.setup) {
            if let DockerCommand::Service(ServiceCommand::Scale { replicas, .. }) = command {
                for (_, count) in replicas.iter_mut().filter(|(name, _)| *name == self.service) {
                    overrules |= raise(count);
                }
            }
        }
        self.overrules_commands |= overrules;
    }

    /// What the program of the service's first image does after the stop signal.
    pub(super) fn on_stop(&self) -> Option<OnStop> {
        Some(self.setup.on_stop_of(&self.container()?.image))
    }

    /// True if the program of the service's first image may wait for other services before it listens.
    pub(super) fn waits_for_others(&self) -> bool {
        let needs = self.container().map(|container| self.setup.needs_of(&container.image));
        needs.is_some_and(|needs| !needs.start.is_empty())
    }

    /// Sets what the programs of all images of the service do after the stop signal.
    pub(super) fn set_on_stop(&mut self, on_stop: OnStop) {
        for reference in self.image_references() {
            self.setup.on_stop.insert(self.entry_key(&reference), on_stop);
        }
    }

    /// The key under which an edit of an image takes effect. Tasks of `nginx` run `nginx:latest`, whose entry goes first.
    fn entry_key(&self, reference: &str) -> String {
        let latest = format!("{}:latest", image_key(reference));
        if self.setup.images.listed.contains_key(&latest) {
            latest
        } else {
            image_key(reference).into_owned()
        }
    }

    /// The images that the definitions and updates of the service give it.
    pub(super) fn image_references(&self) -> Vec<String> {
        let defined = self.specs().map(|spec| spec.task.container.image.clone());
        let updated = self.updates().flatten().filter_map(|change| {
            let SpecChange::Image(image) = change else { return None };
            Some(image.clone())
        });
        defined.chain(updated).collect()
    }

    /// Edits the behaviour of all images of the service.
    pub(super) fn edit_programs(&mut self, edit: impl Fn(&mut ImageProfile)) {
        for reference in self.image_references() {
            let key = self.entry_key(&reference);
            let images = &mut self.setup.images;
            let listed = find_by_image(&key, |key| images.listed.get(key));
            let unlisted = || ImageSetup { profile: images.unlisted.clone(), ..ImageSetup::default() };
            let mut image = listed.cloned().unwrap_or_else(unlisted);
            std::iter::once(&mut image.profile).chain(image.on.values_mut()).for_each(&edit);
            images.listed.insert(key, image);
        }
    }
}

pub(super) fn commands_mut(setup: &mut Setup) -> impl Iterator<Item = &mut DockerCommand> {
    let commands = setup.timeline.iter_mut().flat_map(|entry| {
        let Stimulus::Commands { commands, .. } = &mut entry.stimulus else { return Default::default() };
        commands.as_mut_slice()
    });
    commands.map(|command| Arc::make_mut(&mut command.command))
}

fn definitions_mut(command: &mut DockerCommand) -> &mut [ServiceCreate] {
    if let DockerCommand::Service(ServiceCommand::Create(create) | ServiceCommand::Replace(create)) = command
    {
        std::slice::from_mut(&mut **create)
    } else if let DockerCommand::Stack(StackCommand::Deploy(deploy)) = command {
        &mut deploy.services
    } else {
        &mut []
    }
}

/// True if two changes set the same flag, whatever their values.
fn is_same_flag(left: &SpecChange, right: &SpecChange) -> bool {
    match (left, right) {
        (SpecChange::Update(left), SpecChange::Update(right))
        | (SpecChange::Rollback(left), SpecChange::Rollback(right)) => {
            discriminant(left) == discriminant(right)
        }
        // Constraints and preferences add up.
        (SpecChange::Constraints { .. } | SpecChange::Preferences { .. }, _) => false,
        _ => discriminant(left) == discriminant(right),
    }
}

/// A duration in seconds, rounded up.
pub(super) fn whole_seconds(duration: SimDuration) -> u64 {
    duration.as_nanos().div_ceil(1_000_000_000)
}
