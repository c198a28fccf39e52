//! The scenario from which all trials and all written scenarios start. It has no values that may be secret, so that a file
//! shows exactly what was tried.
use std::sync::Arc;

use docker_api as api;
use docker_commands::unknown::Unknown;
use dumps::Dump;
use dumps::engine::LocalEngine;
use from_stack::error::PlanError;
use from_stack::inputs::assumed::{eligible, is_open};
use from_stack::inputs::local::LocalParts;
use from_stack::inputs::shareable::{Concealer, scenario_of, with_single_dollars};
use from_stack::inputs::stated::StatedCluster;
use from_stack::inputs::{Assumptions, StackSource, required};
use from_stack::specs::{
    existing, has_cluster_volume, has_effective_check, replicas, starts_first, time_of_exit,
};
use scenarios::budget::Meter;
use scenarios::edit::yaml;
use scenarios::known_images::{self, ImagesFile};
use scenarios::profile::Statements;
use scenarios::sites::SiteHints;
use scenarios::{Scenario, ScenarioOptions};
use serde_json::{Map, Value, json};
use sim_core::kernel::{SimDuration, SortIndirect, SortedMap, SortedSet};
use sim_core::model::command::STACK_LABEL;
use sim_core::model::setup::by_image::{find_by_image, has_image_key};
use sim_core::model::setup::{Ties, image_name};
use sim_core::model::{ServiceSpec, Setup, TaskState};

use super::accepted::AcceptedRisks;
use super::events::{Kind, bad_image};
use super::placement::Placer;
use crate::doctor::{Checkup, Diagnosis, Topic};
use crate::findings::Level;
use crate::findings::accept::Acceptance;

/// When the program of a broken release exits, unless a health check that always passes would not have run by then.
const EARLY_EXIT: SimDuration = SimDuration::from_secs(1);

/// A cluster as its inputs describe it.
#[derive(Clone, Default)]
pub(super) struct Input {
    pub(super) dump: Dump,
    pub(super) is_assumed: bool,
    /// What stack files and flags say about the cluster.
    pub(super) stated: StatedCluster,
    /// True if the stack files or the flags say how many nodes the cluster has.
    pub(super) has_stated_nodes: bool,
    /// The cluster to which stack files were deployed.
    pub(super) assumed_setup: Option<Arc<Setup>>,
    /// The name of the stack, if it has only one.
    pub(super) stack: Option<String>,
    /// Entries of `images` for assumed proxies, whose services have the same names.
    pub(super) images: Map<String, Value>,
    pub(super) unknown: Unknown,
    /// The services whose number of replicas is unknown.
    pub(super) uncertain: SortedSet<String>,
    /// The stacks that docker refuses, each with its reason.
    pub(super) refused: Vec<(String, String)>,
    /// The services that should run and have no running task in the dump.
    pub(super) without_tasks: Vec<String>,
    pub(super) assumptions: Assumptions,
    /// What is wrong in the dump, but for routes, which the audit confirms with requests.
    pub(super) diagnoses: Vec<Diagnosis>,
    pub(super) hints: SiteHints,
    /// What the stack files say about their services.
    pub(super) statements: Statements,
    /// What they state to be only on the deploying node.
    pub(super) local_parts: LocalParts,
    /// The files of each deployed stack. Empty for a dump.
    pub(super) sources: Vec<StackSource>,
    pub(super) accepted: AcceptedRisks,
    /// Where tasks may go on an assumed cluster. None for a dump, which shows where they are.
    pub(super) placer: Option<Placer>,
}

impl Input {
    /// The services that lack tasks in the dump, or whose update has failed.
    pub(super) fn broken_services(&self) -> SortedSet<&String> {
        self.diagnoses
            .iter()
            .filter(|diagnosis| diagnosis.level == Level::Problem && diagnosis.topic != Topic::Data)
            .flat_map(|diagnosis| &diagnosis.services)
            .collect()
    }

    /// True if the nodes that can take a task of a service rest on assumptions.
    pub(super) fn assumes_nodes_of(&self, spec: &ServiceSpec) -> bool {
        let is_open = |constraint| is_open(constraint, &self.stated, &self.unknown);
        self.is_assumed
            && (!self.has_stated_nodes
                || has_cluster_volume(spec)
                || self
                    .assumed_setup
                    .as_ref()
                    .is_none_or(|setup| !self.stated.has_sizes_for(spec, &eligible(setup, spec)))
                || spec.task.constraints().iter().any(is_open))
    }

    /// Also accepts the values of `--accept`. Fails if one names a service that the input does not have.
    pub(super) fn accept(&mut self, flags: &[Acceptance]) -> Result<(), PlanError> {
        let specs = self.dump.services.iter().map(|service| &service.spec);
        let services: Vec<(&str, &str)> = specs
            .filter(|spec| !self.images.contains_key(&spec.name))
            .map(|spec| (spec.name.as_str(), spec.labels.get(STACK_LABEL).map_or("", String::as_str)))
            .collect();
        self.accepted.add_flags(flags, &services)
    }

    pub(super) fn is_assumed_proxy(&self, service: &str) -> bool {
        self.images.contains_key(service)
    }

    /// The input for a real cluster, with the diagnoses of `doctor`. Fails if the dump has no manager or no services.
    pub(super) fn of_dump(dump: &Dump, engine: &LocalEngine) -> Result<Self, PlanError> {
        let lacks = match dump.nodes.iter().any(api::Node::is_manager) {
            true => dump.services.is_empty().then_some("services"),
            false => Some("manager"),
        };
        if let Some(what) = lacks {
            let help = "an audit needs the nodes, services and tasks: `swarm-sim dump` writes them all";
            return Err(PlanError::refused(format!("the dump has no {what}"), help));
        }
        let mut diagnoses = Checkup::of_dump(dump, engine, Meter::SILENT).diagnoses;
        diagnoses.retain(|diagnosis| diagnosis.topic != Topic::Routes);
        let mut input = Input { dump: dump.clone(), diagnoses, ..Input::default() };
        let leads = |node: &api::Node| node.manager_status.as_ref().is_some_and(|status| status.leader);
        // The first manager of a scenario leads.
        input.dump.nodes.sort_indirect_by_key(|node| !leads(node));
        let ran: SortedSet<&String> = (dump.tasks.iter())
            .filter(|task| task.is_running() || task.status.state == "complete")
            .map(|task| &task.service_id)
            .collect();
        let is_wanted = |spec: &api::ServiceSpec| {
            spec.mode.global.is_some()
                || spec.mode.replicated.as_ref().is_some_and(|mode| mode.replicas != Some(0))
        };
        let idle =
            dump.services.iter().filter(|service| is_wanted(&service.spec) && !ran.contains(&service.id));
        input.without_tasks = idle.map(|service| service.spec.name.clone()).collect();
        Ok(input)
    }
}

/// The keys that all scenarios of an audit share.
#[derive(Clone)]
pub(super) struct Start {
    cluster: Value,
    images: Map<String, Value>,
    /// The images of bad releases.
    bad_images: Map<String, Value>,
    /// The references that known images describe.
    pub(super) known_images: Vec<String>,
    statements: Statements,
}

impl Start {
    /// Describes the cluster without values that may be secret. Also returns the set-up with all values, and adds to the
    /// assumptions of the input.
    pub(super) fn of(
        input: &mut Input,
        images_file: Option<&ImagesFile>,
    ) -> Result<(Self, Setup), PlanError> {
        let mut with_values = parse(&input.dump.to_bare_scenario())?;
        known_images::remove(&mut with_values);
        with_values.settings.ties = Ties::ById;
        with_values.shared_folders = input.stated.shared_folders();
        let specs: Vec<ServiceSpec> = existing(&with_values).map(|create| create.spec.clone()).collect();
        input.assumptions.assume_shared_folders(&mut with_values, &specs);
        let shared_folders = &with_values.shared_folders;
        let mut file = scenario_of(&concealed_dump(input, &with_values));
        // The first trial of each event has one outcome whatever its seed. Further trials draw their ties.
        file["cluster"]["settings"]["ties"] = "by-id".into();
        if !shared_folders.is_empty() {
            file["cluster"]["shared_folders"] = json!(shared_folders);
        }
        let mut start = Start {
            cluster: file["cluster"].take(),
            images: Map::new(),
            bad_images: Map::new(),
            known_images: Vec::new(),
            statements: input.statements.clone(),
        };
        start.list_folders(&input.local_parts);
        let mut given_images =
            images_file.map_or(Value::Null, |file| with_single_dollars(file.entries().into()));
        for (name, entry) in &input.images {
            given_images[name] = entry.clone();
        }
        start.describe_images(&with_values, input.assumed_setup.as_deref(), &given_images, &file["images"]);
        for (image, entry) in &mut start.images {
            entry.as_object_mut().into_iter().for_each(|entry| input.local_parts.describe(image, entry));
        }
        Ok((start, with_values))
    }

    /// Gives each host the key `folders`, if some paths are only on the deploying node.
    fn list_folders(&mut self, local_parts: &LocalParts) {
        for role in ["managers", "workers"] {
            for host in self.cluster.get_mut(role).and_then(Value::as_array_mut).into_iter().flatten() {
                let folders = local_parts.folders_of(host["name"].as_str().unwrap_or_default());
                if !folders.is_empty() {
                    host["folders"] = json!(folders);
                }
            }
        }
    }

    /// Adds an entry for each image and for its bad releases. `given_images` win over known images, and `dumped` adds
    /// pull times. Only the nodes of its tasks have an image cached.
    fn describe_images(
        &mut self,
        setup: &Setup,
        assumed: Option<&Setup>,
        given_images: &Value,
        dumped: &Value,
    ) {
        let services = &setup.initial.existing.services;
        let specs: Vec<ServiceSpec> = services.iter().map(|service| service.create.spec.clone()).collect();
        let known = required::known_entries(assumed.unwrap_or(setup), &specs);
        let mut hosts: SortedMap<&str, SortedSet<&str>> = SortedMap::new();
        let mut exit_times: SortedMap<&str, SimDuration> = SortedMap::new();
        let mut racing_images = SortedSet::new();
        for service in services {
            let spec = &service.create.spec;
            racing_images.extend(races_with_exits(setup, spec).then_some(spec.task.container.image.as_str()));
            let exit_time = exit_times.entry(&spec.task.container.image).or_insert(EARLY_EXIT);
            *exit_time = (*exit_time).max(time_of_exit(setup, spec).unwrap_or(EARLY_EXIT));
            let tasks = service
                .tasks
                .iter()
                .filter(|task| task.state != TaskState::Rejected && task.state > TaskState::Pending);
            let names = tasks.filter_map(|task| setup.hosts.get(task.host)).map(|host| host.name.as_str());
            hosts.entry(&spec.task.container.image).or_default().extend(names);
        }
        for (image, hosts) in hosts {
            let written = find_by_image(image, |key| given_images.get(key));
            self.known_images
                .extend((written.is_none() && known.contains_key(image)).then(|| image.to_owned()));
            let mut entry =
                written.or(known.get(image)).and_then(Value::as_object).cloned().unwrap_or_default();
            if let Some(pull) = dumped[image_name(image)].get("pull") {
                entry.entry("pull").or_insert(pull.clone());
            }
            entry.entry("cached").or_insert(if hosts.is_empty() {
                json!("none")
            } else {
                json!(Vec::from_iter(hosts))
            });
            let mut broken = broken_entry(&entry, exit_times.get(image).copied().unwrap_or(EARLY_EXIT));
            if racing_images.contains(image) {
                broken["cached"] = "all".into();
            }
            self.bad_images.insert(bad_image(image, Kind::BrokenImage), broken);
            self.bad_images.insert(bad_image(image, Kind::MissingImage), json!({ "missing": true }));
            // Under a tag, `missing` would mean that the repository exists.
            let lacks_repository =
                !has_image_key(image, &mut |key| image_name(key) != key && given_images.get(key).is_some())
                    && entry.get("missing").is_some_and(|missing| *missing == "true");
            self.images
                .insert(if lacks_repository { image_name(image) } else { image }.to_owned(), entry.into());
        }
    }

    /// The keys `cluster` and `images`, with the images of bad releases that `is_used` chooses.
    pub(super) fn text(&self, is_used: &dyn Fn(&str) -> bool) -> String {
        let mut images = self.images.clone();
        for (name, entry) in self.bad_images.iter().filter(|(name, _)| is_used(name)) {
            images.entry(name).or_insert(entry.clone());
        }
        yaml::entry("cluster", &self.cluster) + &yaml::entry("images", &images.into())
    }

    /// A copy in which the scheduler chooses among equal nodes at random.
    pub(super) fn with_seeded_ties(&self) -> Self {
        let mut start = self.clone();
        start.cluster["settings"]["ties"] = "seeded".into();
        start
    }

    /// The set-up for all trials.
    pub(super) fn setup(&self) -> Result<Setup, PlanError> {
        let mut setup = parse(&format!("name: audit\n{}", self.text(&|_| true)))?;
        setup.statements.add(&self.statements);
        Ok(setup)
    }
}

/// True if an update of a service replaces one replica after the other as fast as tasks start, until the first broken one exits. It
/// gets furthest on nodes that need not pull the image, so its bad release is tried on such nodes.
fn races_with_exits(setup: &Setup, spec: &ServiceSpec) -> bool {
    starts_first(spec) && !has_effective_check(setup, spec) && replicas(spec) != Some(1)
}

/// The entry of `images` for a broken release of the image that `entry` describes. Its program exits after `exit_time`,
/// before it listens.
fn broken_entry(entry: &Map<String, Value>, exit_time: SimDuration) -> Value {
    let seconds = exit_time.as_millis().div_ceil(1_000);
    let mut broken = json!({ "cached": "none", "exit": { "code": 1, "after": format!("{seconds}s") } });
    let known = entry
        .get("like")
        .and_then(Value::as_str)
        .and_then(|like| known_images::all().iter().find(|known| known.name() == like));
    if let Some(check) = known.and_then(|known| known.own_health_check()) {
        broken["health"] = check.clone();
    }
    for key in ["health", "pull"].into_iter().filter(|key| entry.contains_key(*key)) {
        broken[key] = entry[key].clone();
    }
    broken["server"] = json!({ "listens_after": format!("{}s", seconds + 1) });
    broken
}

/// The dump of the input without values that may be secret. Assumed proxies have none, and stay as they are.
fn concealed_dump(input: &Input, with_values: &Setup) -> Dump {
    let mut dump = input.dump.clone();
    // Nothing is rolled back by hand, and no config is read.
    dump.services.iter_mut().for_each(|service| service.previous_spec = None);
    dump.configs.iter_mut().for_each(|config| config.data.clear());
    let proxies: Vec<api::Service> =
        dump.services.extract_if(.., |service| input.is_assumed_proxy(&service.spec.name)).collect();
    let proxy_tasks: Vec<api::Task> =
        dump.tasks.extract_if(.., |task| input.is_assumed_proxy(&task.service_id)).collect();
    // Only the assumed cluster knows the ports of images, on which health checks depend.
    let with_images = input.assumed_setup.as_deref().unwrap_or(with_values);
    let mut dump = Concealer::new(with_images).dump(dump, existing(with_values));
    dump.services.extend(proxies);
    dump.tasks.extend(proxy_tasks);
    dump
}

pub(super) fn parse(text: &str) -> Result<Setup, PlanError> {
    Ok(Scenario::parse(text, "the cluster", &ScenarioOptions::default()).map_err(PlanError::Cluster)?.setup)
}
