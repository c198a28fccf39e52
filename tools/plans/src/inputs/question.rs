//! What a plan is asked about: the files of a stack, and the cluster to which they are deployed.
use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::sync::Arc;
use std::time::SystemTime;

use scenarios::advice::keeps_data;
use scenarios::dump::internal::{Secret, node_names, with_node_reference};
use scenarios::dump::{Dump, Values};
use scenarios::known_images::{self, ImagesFile};
use scenarios::{Scenario, ScenarioOptions};
use sim_core::internal::{FailureEnd, TaskFlag};
use sim_core::kernel::SimTime;
use sim_core::model::command::{ResolveImage, STACK_LABEL, StackDeploy};
use sim_core::model::setup::{ExistingService, ExistingTask, Images, Ties, image_name};
use sim_core::model::{Constraint, FileSpec, ServiceSpec, Setup, TaskState, UpdateState};
use stacks::{Client, Objects, Stack, StackFile};

use crate::assumption::Assumption;
use crate::error::PlanError;
use crate::inputs::assumed::{self, NodeSize, is_same, provide_prerequisites};
use crate::inputs::data_nodes::{self, DataNodes};
use crate::inputs::nearby::NearbyFiles;
use crate::inputs::own_data::OwnData;
use crate::inputs::releases::{self, Releases};
use crate::inputs::stated::{ClusterFlags, StatedCluster};
use crate::inputs::users::Users;
use crate::inputs::{self, Gaps, Inputs, Neighbour, Sides};
use crate::specs::existing_and_older;
use crate::unknown::Unknown;
use crate::words::{belongs, key, list};

/// A deployment that is planned.
#[derive(Clone)]
pub struct Question<'a> {
    /// The files that `docker stack deploy -c` is to get.
    pub files: &'a [StackFile],
    /// The client that reads them.
    pub client: &'a Client<'a>,
    /// The name of the stack. None: the one in the dump that has these services, or the folder of the file.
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
    /// A real one.
    Dump {
        /// What it has.
        dump: &'a Dump,
        /// The name of the file.
        name: &'a str,
    },
    /// A new one, with equal machines.
    Nodes {
        /// The number of managers.
        managers: u16,
        /// The number of workers.
        workers: u16,
    },
}

/// The inputs and assumptions of a plan.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Basis {
    /// The file with the dump. None if the cluster is synthetic.
    pub cluster: Option<String>,
    /// When the dump was made.
    pub taken_at: Option<SystemTime>,
    /// The age of the dump in seconds.
    pub age_seconds: Option<u64>,
    /// Numbers of managers and workers.
    pub nodes: (usize, usize),
    /// The version of each service in the dump. If one has changed since, the plan no longer holds.
    pub versions: BTreeMap<String, u64>,
    /// True if the stack was deployed from older files before.
    pub has_older_files: bool,
    /// True if the time to pull an image is not known.
    pub assumes_pull: bool,
    /// The rates of the requests to services, per second, if there were any.
    pub load: Vec<u64>,
    /// False if the cluster is too large for requests. Then only its tasks were simulated.
    pub has_requests: bool,
    /// The number of runs.
    pub runs: usize,
}

/// The longest name that managers accept for a service.
pub(crate) const NAME_MAX: usize = 63;

/// Requests are simulated in clusters of up to this many nodes. In larger ones they would take minutes.
pub(crate) const NODES_WITH_REQUESTS: usize = 200;

/// Everything that is needed to try the deployment.
#[derive(Clone)]
pub(crate) struct Prepared {
    /// The new files, as docker has read them.
    pub(crate) stack: Arc<Stack>,
    /// The old files, if there are any.
    pub(crate) was_stack: Option<Arc<Stack>>,
    /// The objects of the new files, and of the old ones.
    pub(crate) objects: Arc<[Objects; 2]>,
    /// The dump, with the values of the new files in place of their digests.
    pub(crate) dump: Option<Arc<Dump>>,
    pub(crate) setup: Arc<Setup>,
    pub(crate) was: Option<StackDeploy>,
    pub(crate) deploy: StackDeploy,
    /// Requests per second by full name.
    pub(crate) load: BTreeMap<String, u64>,
    /// Secrets and configs whose content the dump does not have.
    pub(crate) unknown_files: Vec<String>,
    /// The entries of images that the user has written, or that come from the dump.
    pub(crate) described_images: BTreeSet<String>,
    /// The references that are described by known images.
    pub(crate) known_images: Vec<String>,
    pub(crate) own_data: OwnData,
    /// Those of them that neither users nor other programs connect to.
    pub(crate) uncalled_images: Vec<String>,
    /// Further constraints for the first placement of the old tasks, by service.
    pub(crate) pins: BTreeMap<String, Vec<String>>,
    /// What is taken for granted. Each part of a plan adds its own.
    pub(crate) assumptions: Vec<Assumption>,
    /// The placeholders for unset variables, templates and missing files.
    pub(crate) unknown: Unknown,
    /// The same, also if the files were read as docker does, for which an unset variable is empty.
    pub(crate) unset: Unknown,
    pub(crate) gaps: Gaps,
    pub(crate) nearby: Arc<NearbyFiles>,
    /// Services that fail in the dump and work in the runs from their start, with the number of their tasks that really work.
    pub(crate) recovering: BTreeMap<String, u64>,
    /// The nodes with the data of each service of the dump.
    pub(crate) data_nodes: BTreeMap<String, DataNodes>,
    /// The specs that the tasks of the dump have had, for the services of which some have failed.
    pub(crate) releases: BTreeMap<String, Releases>,
    /// The stacks that are planned together with it.
    pub(crate) neighbours: Arc<[Neighbour]>,
    pub(crate) stated: StatedCluster,
    pub(crate) basis: Basis,
}

impl Prepared {
    /// True if a dump, the files or the flags say how many nodes there are.
    pub(crate) fn knows_nodes(&self) -> bool {
        self.basis.cluster.is_some() || self.stated.has_count()
    }

    /// True if nodes are only assumed to meet a constraint.
    pub(crate) fn assumes(&self, constraint: &Constraint) -> bool {
        self.basis.cluster.is_none() && assumed::is_open(constraint, &self.stated, &self.unknown)
    }

    /// True if `--images` or the dump says how an image behaves.
    pub(crate) fn is_described(&self, image: &str) -> bool {
        self.described_images.contains(image) || self.described_images.contains(image_name(image))
    }

    /// The services as they are to be deployed.
    pub(crate) fn specs(&self) -> Vec<ServiceSpec> {
        self.deploy.services.iter().map(|create| create.spec.clone()).collect()
    }

    /// The spec from before an update of the dump that is paused or stuck. None if a task with the new one may have written data.
    pub(crate) fn last_working(&self, name: &str) -> Option<&ServiceSpec> {
        let service = self
            .setup
            .initial
            .existing
            .services
            .iter()
            .find(|own| own.create.spec.annotations.name == name)?;
        let state = &self.setup.extensions().initial_state;
        let has = |index: usize, flag| {
            state.tasks.get(&(name.to_owned(), index)).is_some_and(|own| own.flags.contains(&flag))
        };
        let is_stuck = |(index, task): (usize, &ExistingTask)| {
            has(index, TaskFlag::Awaited) && (!task.error.is_empty() || has(index, TaskFlag::Stuck))
        };
        let has_worked = |(index, task): &(usize, &ExistingTask)| {
            task.state == TaskState::Running && !has(*index, TaskFlag::Failing)
                || has(*index, TaskFlag::LastWriter)
        };
        let mut specs =
            service.tasks.iter().enumerate().filter(has_worked).map(|(_, task)| task.older.as_deref());
        let has_failed =
            service.update == Some(UpdateState::Paused) || service.tasks.iter().enumerate().any(is_stuck);
        let has_new_data =
            specs.clone().any(|older| older.is_none()) && keeps_data(&self.setup, &service.create.spec);
        specs
            .find_map(|older| older)
            .or(service.previous.as_ref())
            .map(|own| &own.spec)
            .filter(|_| has_failed && !has_new_data)
    }

    /// The line that names the known images, if there are any.
    pub(crate) fn known_images_sentence(&self) -> Option<String> {
        known_images::sentence(&self.setup, &self.known_images, &self.specs())
    }
}

impl Question<'_> {
    pub(crate) fn prepare(
        &self,
        images: Option<&ImagesFile>,
        inputs: &Inputs,
        size: NodeSize,
    ) -> Result<Prepared, PlanError> {
        let Sides { stack, mut deploy, mut was, was_stack, dump, objects, unknown, gaps, mut assumptions } =
            inputs::read(self, inputs)?;
        if let Some(nodes) = dump.as_ref().map(|dump| node_names(&dump.nodes)) {
            let placements = deploy
                .services
                .iter_mut()
                .flat_map(|create| &mut Arc::make_mut(&mut create.spec.task).placement);
            placements
                .flat_map(|own| &mut own.constraints)
                .for_each(|text| *text = with_node_reference(text, &nodes));
        }
        let keys = stack.service_keys();
        let services: BTreeSet<&str> = keys.iter().map(|(service, _)| service.as_str()).collect();
        let name = deploy.stack.clone();
        if let Some(unknown) = self.load.keys().find(|service| !services.contains(service.as_str())) {
            let known: Vec<&str> = services.iter().copied().collect();
            return Err(PlanError::Refused {
                problem: format!("there is no service `{unknown}` to send requests to"),
                help: format!("services of the stack: {}", known.join(", ")),
            });
        }
        let mut basis = Basis { has_older_files: was.is_some(), ..Basis::default() };
        let stated = self.stated(&stack, inputs)?;
        assumptions.extend(stated.ignored.iter().cloned());
        deploy.resolve_image = stated.resolve_image();
        was.iter_mut().for_each(|was| was.resolve_image = deploy.resolve_image);
        let mut setup = self.cluster(&stated, &mut basis, dump.as_ref(), &[Some(&deploy), was.as_ref()])?;
        let pins = match self.cluster {
            Target::Nodes { .. } => provide_prerequisites(
                &mut setup,
                &deploy,
                was.as_ref(),
                (&stated, &unknown),
                size,
                &mut assumptions,
            ),
            Target::Dump { .. } => BTreeMap::new(),
        };
        inputs::provide_unknown(&mut setup, &deploy, &unknown);
        setup.until = SimTime::FAR_FUTURE;
        detach_unused_networks(&mut setup, &[Some(&deploy), was.as_ref()]);
        setup.settings.ties = Ties::Seeded;
        let is_large = setup.hosts.iter().count() > NODES_WITH_REQUESTS;
        (setup.expects_traffic, setup.without_gossip) = (!is_large, is_large);
        basis.has_requests = !is_large;
        if let Some(images) = &self.images {
            setup.images.listed.extend(images.listed.clone());
            setup.images.unlisted = images.unlisted.clone();
            let all = setup.images.listed.values_mut();
            // Calls refer to requests of another file.
            all.for_each(|image| image.profile.server.calls.clear());
        }
        let running =
            existing_and_older(&setup).filter(|create| belongs(&create.spec.annotations.labels, &name));
        let all = running.chain(was.iter().flat_map(|was| &was.services)).chain(&deploy.services);
        let specs: Vec<ServiceSpec> = all.map(|create| create.spec.clone()).collect();
        if let Some(images) = images {
            images.add_to(&mut setup, &specs).map_err(PlanError::Cluster)?;
        }
        // Nodes have the images of their tasks, and pull all others.
        setup.images.unlisted.cached = false;
        let described_images = setup.images.listed.keys().cloned().collect();
        let written = images.map(ImagesFile::entries).unwrap_or_default();
        let is_written = |image: &str| {
            written.contains_key(image)
                || self.images.as_ref().is_some_and(|own| own.listed.contains_key(image))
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
        let deploys: Vec<&StackDeploy> = std::iter::once(&deploy).chain(&was).collect();
        if !is_large {
            assumptions.extend(assumed::proxy(&mut setup, &deploys));
        }
        let users = Users::of(&name, &deploy.services.iter().collect::<Vec<_>>(), &setup);
        let asked: BTreeSet<&str> = users.sources.iter().map(|source| key(&name, &source.service)).collect();
        assumptions.extend(users.assumption(&name).filter(|_| !is_large));
        let has_needs = setup.extensions().needs.values().any(|needs| !needs.is_empty());
        let is_asked = |spec: &ServiceSpec| {
            asked.contains(key(&name, &spec.annotations.name))
                || spec.endpoint.as_ref().is_some_and(|endpoint| !endpoint.ports.is_empty())
        };
        let has_users = |service: &&String| {
            specs.iter().any(|spec| key(&name, &spec.annotations.name) == *service && is_asked(spec))
        };
        if let Some(inner) = self.load.keys().find(|service| !has_users(service)) {
            return Err(PlanError::Refused {
                problem: format!("`{inner}` publishes no port, has no route, and no service names it, so nothing sends requests to it"),
                help: "give the requests to a service with `ports`, with labels for a proxy, or whose name is in a variable of another service".to_owned(),
            });
        }
        let is_called = |image: &String| {
            has_needs || specs.iter().any(|spec| spec.task.container.image == *image && is_asked(spec))
        };
        let uncalled_images = known_images.iter().filter(|image| !is_called(image)).cloned().collect();
        let existing = &setup.initial.existing;
        let has_no_content =
            |spec: &&FileSpec| existing.files.iter().any(|old| is_same(old, spec) && old.data.is_empty());
        let unread = deploy.files.iter().filter(has_no_content).filter(|spec| !spec.data.is_empty());
        let unknown_files =
            unread.map(|spec| format!("{} {}", spec.kind.name(), spec.annotations.name)).collect();
        Ok(Prepared {
            nearby: Arc::new(NearbyFiles::read(&deploy, &unknown, self.client)),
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
                Target::Nodes { .. } => BTreeMap::new(),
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

    /// The name of the folder of the files, as the name of a stack.
    pub(crate) fn folder_name(&self) -> String {
        inputs::stack_name(&Path::new(&self.client.folder).file_name().unwrap_or_default().to_string_lossy())
    }

    /// The name under which the files are deployed.
    pub(crate) fn name_of(&self, stack: &Stack) -> Result<String, PlanError> {
        if let Some(name) = self.stack {
            return inputs::check_name(name).map(|()| name.to_owned());
        }
        let keys = stack.service_keys();
        let services: BTreeSet<&str> = keys.iter().map(|(service, _)| service.as_str()).collect();
        let Target::Dump { dump, name } = self.cluster else {
            // A name that is only a guess must not make those of the services too long.
            let longest = services.iter().map(|service| service.len()).max().unwrap_or(0);
            return Ok(self
                .folder_name()
                .chars()
                .take(NAME_MAX.saturating_sub(longest + 1).max(1))
                .collect());
        };
        let mut stacks = BTreeMap::<&str, usize>::new();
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

    fn stated(&self, stack: &Stack, inputs: &Inputs) -> Result<StatedCluster, PlanError> {
        let mut stated = StatedCluster::of(stack)?;
        inputs.neighbours.iter().try_for_each(|other| stated.add(&other.stated, &other.stack))?;
        stated.flags = inputs.cluster.unwrap_or(match self.cluster {
            Target::Nodes { managers, workers } => ClusterFlags::nodes(managers, workers),
            Target::Dump { .. } => ClusterFlags::default(),
        });
        Ok(stated)
    }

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
                let scenario = parse(&recognized.unwrap_or(dump).to_scenario(Values::Keep).text, name)?;
                basis.cluster = Some(name.to_owned());
                basis.taken_at = dump.taken_at;
                let age = dump.taken_at.zip(self.now).and_then(|(taken, now)| now.duration_since(taken).ok());
                basis.age_seconds = age.map(|age| age.as_secs());
                let version = |service: &scenarios::dump::DumpedService| {
                    (service.spec.name.clone(), service.version.index)
                };
                basis.versions = dump.services.iter().map(version).collect();
                let mut setup = scenario.setup;
                setup.extensions_mut().shared_folders = stated.shared_folders();
                for failure in setup.extensions_mut().initial_state.failures.values_mut().flatten() {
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

/// A registry that has not given a digest for an image will not give one now: no task is replaced for that.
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
    let own = deploys().flat_map(|deploy| &deploy.networks).map(|network| &network.annotations.name);
    let used: BTreeSet<&String> = own.chain(deploys().flat_map(|deploy| &deploy.external_networks)).collect();
    let stack = deploys().next().map_or("", |deploy| &deploy.stack);
    for service in &mut setup.initial.existing.services {
        let older = service.tasks.iter_mut().filter_map(|task| task.older.as_deref_mut());
        let all = std::iter::once(&mut service.create).chain(&mut service.previous).chain(older);
        for create in all.filter(|create| !belongs(&create.spec.annotations.labels, stack)) {
            create.networks.retain(|network| used.contains(&network.network));
        }
    }
}
