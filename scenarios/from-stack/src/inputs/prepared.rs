//! A deployment that is ready to be tried: its files as docker has read them, its simulated cluster, and what is assumed.
use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::SystemTime;

use docker_commands::unknown::Unknown;
use dumps::Dump;
use scenarios::known_images;
use scenarios::profile::{Profiles, keeps_data};
use scenarios::sites::SiteModel;
use scenarios::sites::calls::Call;
use sim_core::kernel::{SortedMap, SortedSet};
use sim_core::model::command::StackDeploy;
use sim_core::model::initial_state::TaskFlag;
use sim_core::model::setup::ExistingTask;
use sim_core::model::setup::by_image::has_image_key;
use sim_core::model::{Constraint, ServiceSpec, Setup, TaskState, UpdateState};
use stacks::{Objects, Stack};

use super::data_nodes::DataNodes;
use super::local::LocalParts;
use super::nearby::NearbyFiles;
use super::own_data::OwnData;
use super::releases::Releases;
use super::stated::StatedCluster;
use super::{Assumptions, Gaps, Neighbour, SourceView, assumed, checks};
use crate::words::Names;

/// Everything that is needed to try the deployment.
#[derive(Clone)]
pub struct Prepared {
    /// The new files, as docker has read them.
    pub stack: Arc<Stack>,
    /// The old files, if there are any.
    pub was_stack: Option<Arc<Stack>>,
    /// The objects of the new files, and of the old ones.
    pub objects: Arc<[Objects; 2]>,
    /// The dump, with the values of the new files in place of their digests.
    pub dump: Option<Arc<Dump>>,
    pub setup: Arc<Setup>,
    pub was: Option<StackDeploy>,
    pub deploy: StackDeploy,
    /// Requests per second by full name.
    pub load: BTreeMap<String, u64>,
    /// Secrets and configs whose content the dump does not have.
    pub unknown_files: Vec<String>,
    /// The entries of images that the user has written, or that come from the dump.
    pub described_images: SortedSet<String>,
    /// The references that are described by known images.
    pub known_images: Vec<String>,
    pub own_data: OwnData,
    /// The known images that neither users nor other programs connect to.
    pub uncalled_images: Vec<String>,
    /// Further constraints for the first placement of the old tasks, by service.
    pub pins: SortedMap<String, Vec<String>>,
    /// What is taken for granted. Each part of a plan adds its own.
    pub assumptions: Assumptions,
    /// The placeholders for unset variables, templates and missing files.
    pub unknown: Unknown,
    /// What is unset or missing. Unlike `unknown`, this is also filled if the files were read as docker does, for which an
    /// unset variable is empty.
    pub unset: Unknown,
    pub gaps: Gaps,
    pub nearby: Arc<NearbyFiles>,
    /// Services that fail in the dump and work in the runs from their start, with the number of their tasks that really work.
    pub recovering: BTreeMap<String, u64>,
    /// The nodes with the data of each service of the dump.
    pub data_nodes: SortedMap<String, DataNodes>,
    /// The specs that the tasks of the dump have had, for the services of which some have failed.
    pub releases: SortedMap<String, Releases>,
    /// The stacks that are planned together with it.
    pub neighbours: Arc<[Neighbour]>,
    /// The profiles of all services, each over its old and its new version.
    pub profiles: Arc<Profiles>,
    /// What is stated to be only on the deploying node.
    pub local_parts: LocalParts,
    /// The sites of the new files.
    pub sites: Arc<SiteModel>,
    /// The calls to the changed services that a site needs, and that would otherwise get no requests.
    pub needed_calls: Vec<Call>,
    pub stated: StatedCluster,
    pub basis: Basis,
}

impl Prepared {
    /// The new files.
    pub fn source(&self) -> SourceView<'_> {
        let Prepared { stack, deploy, nearby, unknown, .. } = self;
        SourceView { stack, deploy, nearby, unknown, unknown_settings: &unknown.settings }
    }

    /// True if a dump, the files or the flags say how many nodes there are.
    pub fn knows_nodes(&self) -> bool {
        self.basis.cluster.is_some() || self.stated.has_count()
    }

    /// True if nodes are only assumed to meet a constraint.
    pub fn assumes(&self, constraint: &Constraint) -> bool {
        self.basis.cluster.is_none() && assumed::is_open(constraint, &self.stated, &self.unknown)
    }

    /// True if `--images` or the dump says how an image behaves.
    pub fn is_described(&self, image: &str) -> bool {
        has_image_key(image, &mut |key| self.described_images.contains(key))
    }

    /// The services as they are to be deployed.
    pub fn specs(&self) -> Vec<ServiceSpec> {
        self.deploy.services.iter().map(|create| create.spec.clone()).collect()
    }

    /// The spec from before an update of the dump that is paused or stuck. None if a task with the new one may have written data.
    pub fn last_working(&self, name: &str) -> Option<&ServiceSpec> {
        let service = self
            .setup
            .initial
            .existing
            .services
            .iter()
            .find(|service| service.create.spec.annotations.name == name)?;
        let state = &self.setup.initial_state;
        let has = |index: usize, flag| {
            state.tasks.get(&(name.to_owned(), index)).is_some_and(|task| task.flags.contains(&flag))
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
            .map(|create| &create.spec)
            .filter(|_| has_failed && !has_new_data)
    }

    /// The line that names the known images, and says what is assumed about health checks. None if there is neither.
    pub(crate) fn programs_sentence(&self) -> Option<String> {
        let specs = self.specs();
        let mut sentences = Vec::from_iter(known_images::sentence(&self.setup, &self.known_images, &specs));
        sentences.extend(checks::notes(&specs, Names(Some(&self.deploy.stack)), &self.setup));
        (!sentences.is_empty()).then(|| sentences.join(" "))
    }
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
