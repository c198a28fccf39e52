//! What a plan is asked about: the files of a stack, and the cluster to which they are deployed.
use std::collections::BTreeMap;
use std::path::Path;
use std::sync::Arc;
use std::time::SystemTime;

use dumps::Dump;
use dumps::objects::node_names;
use dumps::scenario::with_node_reference;
use dumps::secrets::Secret;
use scenarios::known_images::{self, ImagesFile};
use scenarios::profile::Profiles;
use scenarios::sites::{SiteHints, SiteModel, Source, Way, request_sources};
use scenarios::{Scenario, ScenarioOptions};
use sim_core::kernel::{SimTime, SortedMap, SortedSet};
use sim_core::model::command::{ResolveImage, STACK_LABEL, StackDeploy};
use sim_core::model::initial_state::FailureEnd;
use sim_core::model::setup::{ExistingService, Images};
use sim_core::model::{FileSpec, ServiceSpec, Setup};
use stacks::{Client, Stack, StackFile};

use crate::error::PlanError;
use crate::fields::differences;
use crate::inputs::assumed::{self, NodeSize, is_same, provide_prerequisites};
use crate::inputs::local::LocalParts;
use crate::inputs::nearby::NearbyFiles;
use crate::inputs::own_data::OwnData;
use crate::inputs::stated::{self, ClusterFlags, StatedCluster};
use crate::inputs::{self, Basis, Inputs, Prepared, Sides, data_nodes, releases};
use crate::specs::{existing, existing_and_older};
use crate::words::{belongs, key, list};

/// A deployment that is planned.
#[derive(Clone)]
pub struct Question<'a> {
    /// The files that `docker stack deploy -c` is to get.
    pub files: &'a [StackFile],
    /// The client that reads them.
    pub client: &'a Client<'a>,
    /// The name of the stack. None: the one that its files state, or the one in the dump that has these services, or the
    /// folder of the file.
    pub stack: Option<&'a str>,
    /// The cluster.
    pub cluster: Target<'a>,
    /// The files as they were deployed before, if there is no dump.
    pub was: &'a [StackFile],
    /// How the images of the stack behave.
    pub images: Option<Images>,
    /// Requests per second by service, as the file names it. Others get up to 100 to each published port, and fewer on routes
    /// and calls.
    pub load: BTreeMap<String, u64>,
    /// `--prune`: services that the files no longer have are removed.
    pub prune: bool,
    /// The time of day, from which follows the age of the dump.
    pub now: Option<SystemTime>,
}

/// The cluster to which a stack is deployed.
#[derive(Clone, Copy)]
pub enum Target<'a> {
    /// A real cluster, as a dump describes it.
    Dump {
        /// The objects of the cluster.
        dump: &'a Dump,
        /// The name of the file.
        name: &'a str,
    },
    /// A new cluster of equal machines.
    Nodes {
        /// The number of managers.
        managers: u16,
        /// The number of workers.
        workers: u16,
    },
}

/// The longest name that managers accept for a service.
pub const NAME_MAX: usize = 63;

/// Requests are simulated in clusters of up to this many nodes. In larger ones they would take minutes.
pub const NODES_WITH_REQUESTS: usize = 200;

impl Question<'_> {
    /// Reads the files, and builds the simulated cluster on which their deployment is tried.
    pub fn prepare(
        &self,
        images: Option<&ImagesFile>,
        inputs: &Inputs,
        size: NodeSize,
    ) -> Result<Prepared, PlanError> {
        let Sides { stack, mut deploy, mut was, was_stack, dump, objects, unknown, gaps, mut assumptions } =
            inputs::read(self, inputs)?;
        if let Some(dump) = &dump {
            refer_to_simulated_nodes(&mut deploy, dump);
        }
        let name = deploy.stack.clone();
        self.check_load_names(&stack)?;
        let mut basis = Basis { has_older_files: was.is_some(), ..Basis::default() };
        let stated = self.stated(&stack, inputs)?;
        let statements = stated::statements(&stack, &deploy)?;
        assumptions.extend(stated.ignored.iter().cloned());
        deploy.resolve_image = stated.resolve_image();
        was.iter_mut().for_each(|was| was.resolve_image = deploy.resolve_image);
        let mut setup = self.cluster(&stated, &mut basis, dump.as_ref(), &[Some(&deploy), was.as_ref()])?;
        setup.statements.add(&statements);
        let pins = match self.cluster {
            Target::Nodes { .. } => provide_prerequisites(
                &mut setup,
                &deploy,
                was.as_ref(),
                (&stated, &unknown),
                size,
                &mut assumptions,
            ),
            Target::Dump { .. } => SortedMap::new(),
        };
        inputs::provide_unknown(&mut setup, &deploy, &unknown);
        setup.until = SimTime::FAR_FUTURE;
        detach_unused_networks(&mut setup, &[Some(&deploy), was.as_ref()]);
        let is_large = setup.hosts.iter().count() > NODES_WITH_REQUESTS;
        setup.expects_traffic = !is_large;
        setup.without_gossip = is_large;
        basis.has_requests = !is_large;
        if let Some(images) = &self.images {
            add_images(&mut setup, images);
        }
        let specs = old_and_new_specs(&setup, was.as_ref(), &deploy);
        let mut assumptions = inputs::Assumptions::from(assumptions);
        assumptions.assume_shared_folders(&mut setup, &specs);
        if let Some(images) = images {
            images.add_to(&mut setup, &specs).map_err(PlanError::Cluster)?;
        }
        // Nodes have the images of their tasks, and pull all others.
        setup.images.unlisted.cached = false;
        let described_images = setup.images.listed.keys().cloned().collect();
        let written = images.map(ImagesFile::entries).unwrap_or_default();
        let is_written = |image: &str| {
            written.contains_key(image)
                || self.images.as_ref().is_some_and(|images| images.listed.contains_key(image))
        };
        let known_images = known_images::describe(&mut setup, &specs, &is_written);
        let earlier = &specs[..specs.len() - deploy.services.len()];
        // A password is taken to be set where the stack is deployed, even if other variables are not.
        let mut unset = unknown.clone();
        let tolerant = (!inputs.allows_unknown)
            .then(|| inputs::read_stack(&name, self.files, self.client, &mut unset).ok())
            .flatten();
        inputs::required::apply(
            &mut setup,
            tolerant.as_ref().map_or(&deploy, |read| &read.deploy),
            earlier,
            &known_images,
            &unset,
        );
        // A dump does not show which of its nodes deploys.
        let local_parts =
            if dump.is_none() { LocalParts::stated(&specs, &setup) } else { LocalParts::default() };
        local_parts.apply(&mut setup);
        let deploys: Vec<&StackDeploy> = std::iter::once(&deploy).chain(&was).collect();
        if !is_large {
            assumptions.extend(assumed::proxy(&mut setup, &deploys));
        }
        let services = Vec::from_iter(&deploy.services);
        let nearby = NearbyFiles::read(&deploy, &unknown, self.client);
        let mut hints = SiteHints::default();
        inputs::sites::add_hints(&mut hints, (&stack, &deploy), &nearby, &unknown)?;
        let sites = SiteModel::of(&name, &services, &setup, &hints);
        let mut sources = request_sources(&name, &services, &setup);
        let mut needed_calls = inputs::sites::needed_calls(&sites, &deploy, &sources, &setup);
        // Calls to a service that stays as it is would only take requests from the other sources.
        let changed = changed_services(&setup, was.as_ref(), &deploy);
        needed_calls.retain(|call| {
            changed.contains(&call.service) || self.load.contains_key(key(&name, &call.service))
        });
        for call in &needed_calls {
            sources.push(Source { service: call.service.clone(), way: Way::Call(call.clone()) });
        }
        assumptions.extend(inputs::sites::calls_assumption(&sources, &name).filter(|_| !is_large));
        let requested = specs_with_requests(&name, &specs, &sources);
        self.check_load_is_sent(&name, &requested)?;
        let uncalled_images = uncalled_images(&setup, &known_images, &requested);
        let unknown_files = files_without_content(&setup, &deploy);
        let all_versions = existing_and_older(&setup)
            .chain(was.iter().flat_map(|was| &was.services))
            .chain(&deploy.services);
        let profiles = Profiles::of(&Vec::from_iter(all_versions), &setup);
        Ok(Prepared {
            profiles: Arc::new(profiles),
            local_parts,
            nearby: Arc::new(nearby),
            sites: Arc::new(sites),
            needed_calls,
            was,
            load: self.load.iter().map(|(service, rate)| (format!("{name}_{service}"), *rate)).collect(),
            was_stack: was_stack.map(Arc::new),
            unknown_files,
            described_images,
            own_data: OwnData::of(&setup, &specs, &known_images),
            known_images,
            uncalled_images,
            pins,
            assumptions,
            unknown,
            unset,
            gaps,
            recovering: BTreeMap::new(),
            data_nodes: match self.cluster {
                Target::Dump { dump, .. } => data_nodes::of(dump),
                Target::Nodes { .. } => SortedMap::new(),
            },
            releases: dump.as_ref().map(releases::of).unwrap_or_default(),
            neighbours: Arc::clone(&inputs.neighbours),
            stack: Arc::new(stack),
            objects: Arc::new(objects),
            dump: dump.map(Arc::new),
            setup: Arc::new(setup),
            deploy,
            stated,
            basis,
        })
    }

    /// Refuses a `load` for a service that the stack does not have.
    fn check_load_names(&self, stack: &Stack) -> Result<(), PlanError> {
        let keys = stack.service_keys();
        let services: SortedSet<&str> = keys.iter().map(|(service, _)| service.as_str()).collect();
        if let Some(unknown) = self.load.keys().find(|service| !services.contains(service.as_str())) {
            let known: Vec<&str> = services.iter().copied().collect();
            return Err(PlanError::Refused {
                problem: format!("there is no service `{unknown}` to send requests to"),
                help: format!("services of the stack: {}", known.join(", ")),
            });
        }
        Ok(())
    }

    /// Refuses a `load` for a service that is not among the `requested` ones.
    fn check_load_is_sent(&self, stack: &str, requested: &[&ServiceSpec]) -> Result<(), PlanError> {
        let gets_requests =
            |service: &str| requested.iter().any(|spec| key(stack, &spec.annotations.name) == service);
        if let Some(inner) = self.load.keys().find(|service| !gets_requests(service)) {
            return Err(PlanError::Refused {
                problem: format!("`{inner}` publishes no port, has no route, and no service names it, so nothing sends requests to it"),
                help: "give the requests to a service with `ports`, with labels for a proxy, or whose name is in a variable of another service".to_owned(),
            });
        }
        Ok(())
    }

    /// The name of the folder of the files, as the name of a stack.
    pub fn folder_name(&self) -> String {
        inputs::stack_name(&Path::new(&self.client.folder).file_name().unwrap_or_default().to_string_lossy())
    }

    /// The name under which the files are deployed.
    pub fn name_of(&self, stack: &Stack) -> Result<String, PlanError> {
        if let Some(name) = self.stack {
            return inputs::check_name(name).map(|()| name.to_owned());
        }
        if let Some(name) = stated::name(stack) {
            return Ok(name);
        }
        let keys = stack.service_keys();
        let services: SortedSet<&str> = keys.iter().map(|(service, _)| service.as_str()).collect();
        let Target::Dump { dump, name } = self.cluster else {
            // A name that is only a guess must not make those of the services too long.
            let longest = services.iter().map(|service| service.len()).max().unwrap_or(0);
            return Ok(self
                .folder_name()
                .chars()
                .take(NAME_MAX.saturating_sub(longest + 1).max(1))
                .collect());
        };
        let mut stacks = SortedMap::<&str, usize>::new();
        for service in &dump.services {
            let Some(stack) = service.spec.labels.get(STACK_LABEL) else { continue };
            let matches = services.contains(key(stack, &service.spec.name));
            *stacks.entry(stack).or_default() += usize::from(matches);
        }
        let most = stacks.values().copied().max().filter(|most| *most > 0);
        let best: Vec<&str> =
            stacks.iter().filter(|(_, count)| Some(**count) == most).map(|(stack, _)| *stack).collect();
        match best.as_slice() {
            [only] => Ok((*only).to_owned()),
            _ => {
                let problem = match best.len() {
                    0 => format!("no stack in {name} has these services"),
                    _ => format!("several stacks in {name} have these services: {}", list(&best)),
                };
                let help = "add --stack NAME; for a first deployment, any new name will do".to_owned();
                Err(PlanError::Refused { problem, help })
            }
        }
    }

    /// What the files, the other stacks and the flags say about the cluster.
    fn stated(&self, stack: &Stack, inputs: &Inputs) -> Result<StatedCluster, PlanError> {
        let mut stated = StatedCluster::of(stack)?;
        inputs.neighbours.iter().try_for_each(|other| stated.add(&other.stated, &other.stack))?;
        stated.flags = inputs.cluster.unwrap_or(match self.cluster {
            Target::Nodes { managers, workers } => ClusterFlags::nodes(managers, workers),
            Target::Dump { .. } => ClusterFlags::default(),
        });
        Ok(stated)
    }

    /// The cluster before the deployment, which is also described in `basis`. `recognized` is the dump with the values of
    /// the new files in place of their digests.
    fn cluster(
        &self,
        stated: &StatedCluster,
        basis: &mut Basis,
        recognized: Option<&Dump>,
        deploys: &[Option<&StackDeploy>],
    ) -> Result<Setup, PlanError> {
        let parse = |text: &str, name: &str| {
            Scenario::parse(text, name, &ScenarioOptions::default()).map_err(PlanError::Cluster)
        };
        let setup = match self.cluster {
            Target::Dump { dump, name } => {
                let scenario = parse(&recognized.unwrap_or(dump).to_bare_scenario(), name)?;
                basis.cluster = Some(name.to_owned());
                basis.taken_at = dump.taken_at;
                let age = dump.taken_at.zip(self.now).and_then(|(taken, now)| now.duration_since(taken).ok());
                basis.age_seconds = age.map(|age| age.as_secs());
                let version =
                    |service: &docker_api::Service| (service.spec.name.clone(), service.version.index);
                basis.versions = dump.services.iter().map(version).collect();
                let mut setup = scenario.setup;
                known_images::remove(&mut setup);
                setup.shared_folders = stated.shared_folders();
                for failure in setup.initial_state.failures.values_mut().flatten() {
                    if let FailureEnd::Rejected(error) | FailureEnd::NotStarted(error) = &mut failure.end {
                        *error = Secret::new(&*error).task_error();
                    }
                }
                for service in &mut setup.initial.existing.services {
                    if stated.resolve_image() != ResolveImage::Never {
                        resolve_images(service);
                    }
                    service
                        .tasks
                        .iter_mut()
                        .for_each(|task| task.error = Secret::new(&task.error).task_error());
                    deploys.iter().flatten().for_each(|deploy| crate::dump::adopt_defaults(service, deploy));
                }
                setup
            }
            Target::Nodes { .. } => stated.setup()?,
        };
        let managers = setup.managers().count();
        basis.nodes = (managers, setup.hosts.iter().count() - managers);
        Ok(setup)
    }
}

/// Marks all images of a service as resolved. A registry that has not given a digest will not give one now, so no task is
/// replaced for that.
fn resolve_images(service: &mut ExistingService) {
    let older = service.tasks.iter_mut().filter_map(|task| task.older.as_deref_mut());
    let all = std::iter::once(&mut service.create).chain(&mut service.previous).chain(older);
    for create in all {
        Arc::make_mut(&mut create.spec.task).container.digest.get_or_insert(0);
    }
}

/// Detaches other services from networks that the stack does not use. They keep their nodes, resources and ports, which is
/// all that affects the stack. To simulate their addresses would take most of the time.
fn detach_unused_networks(setup: &mut Setup, deploys: &[Option<&StackDeploy>]) {
    let deploys = || deploys.iter().copied().flatten();
    let created = deploys().flat_map(|deploy| &deploy.networks).map(|network| &network.annotations.name);
    let used: SortedSet<&String> =
        created.chain(deploys().flat_map(|deploy| &deploy.external_networks)).collect();
    let stack = deploys().next().map_or("", |deploy| &deploy.stack);
    for service in &mut setup.initial.existing.services {
        let older = service.tasks.iter_mut().filter_map(|task| task.older.as_deref_mut());
        let all = std::iter::once(&mut service.create).chain(&mut service.previous).chain(older);
        for create in all.filter(|create| !belongs(&create.spec.annotations.labels, stack)) {
            create.networks.retain(|network| used.contains(&network.network));
        }
    }
}

/// Rewrites the constraints that name a node of a dump, so that they name its simulated copy.
fn refer_to_simulated_nodes(deploy: &mut StackDeploy, dump: &Dump) {
    let nodes = node_names(&dump.nodes);
    for create in &mut deploy.services {
        let Some(placement) = &mut Arc::make_mut(&mut create.spec.task).placement else { continue };
        for constraint in &mut placement.constraints {
            *constraint = with_node_reference(constraint, &nodes);
        }
    }
}

/// Adds the images of a question to a set-up.
fn add_images(setup: &mut Setup, images: &Images) {
    setup.images.listed.extend(images.listed.clone());
    setup.images.unlisted = images.unlisted.clone();
    let all = setup.images.listed.values_mut();
    // Calls refer to requests of another file.
    all.for_each(|image| image.profile.server.calls.clear());
}

/// All specs that the services of a stack have in the cluster, in the old files and in the new files, in that order.
fn old_and_new_specs(setup: &Setup, was: Option<&StackDeploy>, deploy: &StackDeploy) -> Vec<ServiceSpec> {
    let running =
        existing_and_older(setup).filter(|create| belongs(&create.spec.annotations.labels, &deploy.stack));
    let all = running.chain(was.iter().flat_map(|was| &was.services)).chain(&deploy.services);
    all.map(|create| create.spec.clone()).collect()
}

/// The full names of the services that exist already, and that get other settings.
fn changed_services(setup: &Setup, was: Option<&StackDeploy>, deploy: &StackDeploy) -> SortedSet<String> {
    let earlier = existing(setup).chain(was.iter().flat_map(|was| &was.services));
    let earlier: SortedMap<_, _> =
        earlier.map(|create| (&create.spec.annotations.name, &create.spec)).collect();
    let mut changed = SortedSet::new();
    for spec in deploy.services.iter().map(|create| &create.spec) {
        let Some(old) = earlier.get(&spec.annotations.name) else { continue };
        if !differences(old, spec, &|_| String::new()).is_empty() {
            changed.insert(spec.annotations.name.clone());
        }
    }
    changed
}

/// The specs of the services that publish a port, or that get requests from a proxy or another service.
fn specs_with_requests<'a>(
    stack: &str,
    specs: &'a [ServiceSpec],
    sources: &[Source],
) -> Vec<&'a ServiceSpec> {
    let asked: SortedSet<&str> = sources.iter().map(|source| key(stack, &source.service)).collect();
    let is_asked = |spec: &&ServiceSpec| {
        asked.contains(key(stack, &spec.annotations.name))
            || spec.endpoint.as_ref().is_some_and(|endpoint| !endpoint.ports.is_empty())
    };
    specs.iter().filter(is_asked).collect()
}

/// The known images that no `requested` service runs. Empty if any program needs another service, which may run one of them.
fn uncalled_images(setup: &Setup, known_images: &[String], requested: &[&ServiceSpec]) -> Vec<String> {
    if setup.needs.values().any(|needs| !needs.is_empty()) {
        return Vec::new();
    }
    let is_called = |image: &str| requested.iter().any(|spec| spec.task.container.image == image);
    known_images.iter().filter(|image| !is_called(image)).cloned().collect()
}

/// The secrets and configs of a deployment that exist in the cluster with unknown content, such as `secret shop_key`.
fn files_without_content(setup: &Setup, deploy: &StackDeploy) -> Vec<String> {
    let existing = &setup.initial.existing;
    let has_no_content =
        |spec: &&FileSpec| existing.files.iter().any(|old| is_same(old, spec) && old.data.is_empty());
    let unread = deploy.files.iter().filter(has_no_content).filter(|spec| !spec.data.is_empty());

    unread.map(|spec| format!("{} {}", spec.kind.name(), spec.annotations.name)).collect()
}
