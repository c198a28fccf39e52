//! A scenario to begin with: the first deployment of a stack, which is expected to run all its replicas.
mod deployment;
mod traffic;
mod variables;

use std::fmt::Write;

use docker_commands::unknown::Missing;
use dumps::Dump;
use scenarios::budget::Meter;
use scenarios::edit::yaml::{self, inline, scalar};
use scenarios::known_images::ImagesFile;
use scenarios::sites::Source;
use serde_json::{Map, Value, json};
use sim_core::kernel::{SimDuration, SortedMap, SortedSet};
use sim_core::model::setup::by_image::find_by_image;
use sim_core::model::setup::{HostSetup, SwarmPart, tagged};
use sim_core::model::spec::ServiceMode;
use sim_core::model::{GenericResource, Labels, Setup};
use stacks::{Client, StackFile};

pub use self::deployment::Deployment;
pub use self::traffic::sites_text;
use self::traffic::{TRAFFIC_SECONDS, Traffic};
pub use self::variables::SavedVariables;
use crate::error::PlanError;
use crate::inputs::assumed::NodeSize;
use crate::inputs::assumed::dump::{add_proxies, complete, proxy_images};
use crate::inputs::shareable::scenario_of;
use crate::inputs::stated::ClusterFlags;
use crate::inputs::{Inputs, Prepared, Question, Target, required, shown};
use crate::trial::exits::{WAIT_MAX, lifetime};
use crate::trial::{End, Outcome, Runs, ServiceOutcome, TaskEnd};
use crate::words::{cpus, memory};

/// Writes a scenario that deploys the files of a question. `paths` are their names beside the scenario. A file whose
/// path is `-` is copied into the scenario.
///
/// # Errors
/// If docker refuses the files, or a copied one is not UTF-8.
pub fn first_scenario(question: &Question<'_>, paths: &[String]) -> Result<String, PlanError> {
    Ok(first_scenario_with(question, paths, None)?.text)
}

/// The scenario of a first deployment.
#[derive(Clone, Debug)]
pub struct FirstScenario {
    /// Its text.
    pub text: String,
    /// The line that names its known images and the health checks that are assumed to pass, if there are any. It is also a part of `about`.
    pub known_images: Option<String>,
    /// True if its nodes were given labels or names so that they meet the constraints.
    pub has_assumed_labels: bool,
    /// True if neither its files nor the flags say how many nodes there are.
    pub has_assumed_nodes: bool,
    /// A line for each unknown key under `x-swarm-sim`.
    pub ignored_keys: Vec<String>,
    /// The sentence about the folders that are assumed to be shared, if there are any.
    pub assumed_sharing: Option<String>,
    /// A sentence for each proxy that is assumed to run in another stack.
    pub assumed_proxies: Vec<String>,
    /// What its files need and the client lacks, in sentences. None if nothing is missing.
    pub unset_variables: Option<String>,
}

/// Like [`first_scenario`]. The entries of `images` are copied into the scenario, and replace known images.
///
/// # Errors
/// As for [`first_scenario`].
pub fn first_scenario_with(
    question: &Question<'_>,
    paths: &[String],
    images: Option<&ImagesFile>,
) -> Result<FirstScenario, PlanError> {
    first_scenario_on(question, Deployment::Files { paths, saved: None }, images, &Inputs::default(), false)
}

/// A cluster without a dump. Flags and files replace its numbers.
pub const STATED_NODES: Target<'_> = Target::Nodes { managers: 3, workers: 5 };

/// What a command line says about a first deployment.
#[derive(Clone, Copy, Default)]
pub struct FirstOptions<'a> {
    /// The name of the stack. None: the one that its files state, or that of their folder.
    pub stack: Option<&'a str>,
    /// The entries that replace known images.
    pub images: Option<&'a ImagesFile>,
    /// Overrides what the files state about the nodes.
    pub cluster: ClusterFlags,
    /// Unset variables and missing files get placeholders, as in a plan.
    pub allows_unknown: bool,
    /// A proxy that the labels ask for and that the stack lacks is added, so that its routes get requests.
    pub adds_proxies: bool,
}

/// Like [`first_scenario_with`], on the nodes that the flags and the files state.
///
/// # Errors
/// As for [`first_scenario`].
pub fn first_deployment(
    files: &[StackFile],
    client: &Client<'_>,
    deployment: Deployment<'_>,
    options: FirstOptions<'_>,
) -> Result<FirstScenario, PlanError> {
    let FirstOptions { stack, images, cluster, allows_unknown, adds_proxies } = options;
    let question = Question {
        files,
        client,
        stack,
        cluster: STATED_NODES,
        was: &[],
        images: None,
        load: Default::default(),
        prune: false,
        now: None,
    };
    let inputs = Inputs { cluster: Some(cluster), allows_unknown, ..Inputs::default() };
    first_scenario_on(&question, deployment, images, &inputs, adds_proxies)
}

/// Simulates the first deployment once, and writes a scenario whose times and expectations come from that run.
fn first_scenario_on(
    question: &Question<'_>,
    deployment: Deployment<'_>,
    images: Option<&ImagesFile>,
    inputs: &Inputs,
    adds_proxies: bool,
) -> Result<FirstScenario, PlanError> {
    let prepared = question.prepare(images, inputs, NodeSize::Usual)?;
    let known_images = prepared.programs_sentence();
    let mut runs = Runs::new(&prepared, Meter::SILENT);
    runs.add([1]);
    let outcome = &runs.outcomes[0];
    if let Some(refusal) = &outcome.refusal {
        let problem = prepared.unknown.show(&format!("docker refuses the deployment: {refusal}"));
        let help = refusal.remedy().unwrap_or("`swarm-sim plan -c FILE` says what it leaves behind");
        return Err(PlanError::Refused { problem, help: help.to_owned() });
    }
    let proxies = if adds_proxies { traffic::assumed_proxies(&prepared.setup) } else { Vec::new() };
    let (traffic, caveats) = traffic::sources(&prepared, &proxies, outcome);
    let of_proxies =
        prepared.assumptions.iter().filter(|assumption| adds_proxies && assumption.code == "proxy");
    let assumed_proxies: Vec<String> = of_proxies.map(|assumption| assumption.text.clone()).collect();
    let unset_variables = unknown_sentences(&prepared).or_else(|| unset_variables_sentence(&prepared));
    let ignored_keys: Vec<String> =
        prepared.stated.ignored.iter().map(|ignored| ignored.text.clone()).collect();
    let assumed_sharing = prepared.assumptions.shared_folders().map(|assumption| assumption.text.clone());
    let notes = known_images
        .iter()
        .chain(&unset_variables)
        .chain(&assumed_sharing)
        .chain(&assumed_proxies)
        .chain(&caveats)
        .chain(&ignored_keys);
    let notes: Vec<&str> = notes.map(String::as_str).collect();
    let has_assumed_labels = prepared.assumptions.iter().any(|assumption| assumption.code == "node-labels");
    let schedule = Schedule::of(&runs, adds_proxies);

    let mut text = heading(&prepared, has_assumed_labels, &notes);
    write_cluster(&prepared, &mut text);
    let mut proxy_entries = Map::new();
    if !proxies.is_empty() {
        write_assumed_proxies(&prepared.setup, &mut text);
        proxy_entries = proxy_images(&prepared.setup);
    }
    write_images(&prepared, images, &mut text);
    for (image, keys) in proxy_entries {
        let _ = writeln!(text, "  {}: {}", scalar(&image), inline(&keys));
    }
    text.push_str("timeline:\n");
    text.push_str(&deployment.entry(question.files, &prepared)?);
    traffic::write(&traffic, schedule.traffic_start, &mut text);
    // An example of a fault, as a comment. It hits a worker if there is one.
    if let Some(host) = prepared.setup.hosts.values().min_by_key(|host| host.part == SwarmPart::Manager) {
        let _ =
            writeln!(text, "  # - {{at: {}s, fault: {{crash: {}}}}}", schedule.traffic_start + 10, host.name);
    }
    // People append to the expectations, so these stay last.
    text.push_str(&traffic::sites_of_deployment(&prepared, &proxies));
    write_expectations(outcome, &prepared.setup, &traffic, &schedule, &mut text);
    Ok(FirstScenario {
        ignored_keys,
        assumed_sharing,
        assumed_proxies,
        text,
        known_images,
        has_assumed_labels,
        has_assumed_nodes: prepared.stated.is_silent(),
        unset_variables,
    })
}

/// The times of a scenario, in seconds from its start.
struct Schedule {
    /// When all services are expected to run and listen.
    ready: u64,
    traffic_start: u64,
    end: u64,
}

impl Schedule {
    /// The times that the first run suggests, with some seconds to spare.
    fn of(runs: &Runs<'_>, adds_proxies: bool) -> Self {
        let services = &runs.outcomes[0].services;
        let took = services.values().map(|service| service.took).max().unwrap_or_default();
        let ready = (took + runs.trial(1).time_to_listen()).as_nanos().div_ceil(1_000_000_000) + 5;
        // A proxy finds the tasks at its next poll.
        let routes = runs.prepared.sites.entrances.iter().filter_map(Source::route);
        let poll = routes.filter(|route| adds_proxies || !route.is_assumed).map(|route| route.poll).max();
        let traffic_start = ready + poll.unwrap_or_default().as_nanos().div_ceil(1_000_000_000);
        let failures = services.values().filter_map(|service| time_to_fail(service, &runs.prepared.setup));
        let observed = failures.fold(TRAFFIC_SECONDS, |longest, time| longest.max(time.as_secs()));
        Schedule { ready, traffic_start, end: traffic_start + observed + 10 }
    }
}

/// The sentences about all that has a placeholder. None if nothing has.
fn unknown_sentences(prepared: &Prepared) -> Option<String> {
    let summary = shown::summary(&prepared.unknown, false)?;
    let replicas =
        prepared.assumptions.iter().filter(|assumption| assumption.code == shown::UNKNOWN_REPLICAS);
    let mut sentences = vec![&*summary.text, "Words that begin with `zq` stand for unknown values."];
    sentences.extend(replicas.map(|assumption| &*assumption.text));
    Some(sentences.join(" "))
}

/// The sentence that names the variables which are empty because the files were read as docker does. None if there are none.
fn unset_variables_sentence(prepared: &Prepared) -> Option<String> {
    let name = |missing: &Missing| match missing {
        Missing::Variable(name) => Some(name.clone()),
        Missing::Unnamed(_) => Some("a variable in a value that may be secret".to_owned()),
        Missing::Placeholder(_) | Missing::Concealed(_) | Missing::File(_) => None,
    };
    let unset: SortedSet<String> = prepared.unset.all().into_iter().filter_map(name).collect();
    (!unset.is_empty()).then(|| {
        format!(
            "Not set, and so empty: {}. Programs are assumed to start all the same.",
            reports::phrases::list(unset)
        )
    })
}

/// The opening comment, `name`, and `about` with these notes.
fn heading(prepared: &Prepared, has_assumed_labels: bool, notes: &[&str]) -> String {
    let stack = &prepared.deploy.stack;
    let notes = if notes.is_empty() { String::new() } else { format!(". {}", notes.join(" ")) };
    let is_labelled = has_assumed_labels && prepared.setup.hosts.values().any(|host| !host.labels.is_empty());
    let assumed = if is_labelled { " that is assumed to have the node labels which it asks for" } else { "" };
    format!(
        "# The first deployment of a stack. Add commands, faults, requests and expectations to see what happens.\n\
         name: {}\nabout: {}\n",
        scalar(stack),
        scalar(&format!("The stack {stack} is deployed to a new cluster{assumed}{notes}"))
    )
}

/// Writes `cluster`: the hosts, and the folders, networks, secrets and configs that exist before the deployment.
fn write_cluster(prepared: &Prepared, text: &mut String) {
    text.push_str("cluster:\n");
    write_hosts(&prepared.setup, text);
    let mut write_list = |key: &str, items: Vec<String>| {
        if !items.is_empty() {
            let _ = writeln!(text, "  {key}: [{}]", items.join(", "));
        }
    };
    write_list("shared_folders", prepared.setup.shared_folders.iter().map(|folder| scalar(folder)).collect());
    let existing = &prepared.setup.initial.existing;
    let networks = existing.networks.iter().map(|network| scalar(&network.annotations.name));
    write_list("networks", networks.map(|name| format!("{{Name: {name}, Attachable: true}}")).collect());
    for kind in sim_core::model::FileKind::ALL {
        let files = existing.files.iter().filter(|file| file.kind == kind);
        write_list(&format!("{}s", kind.name()), files.map(|file| scalar(&file.annotations.name)).collect());
    }
}

/// Writes the proxies of other stacks as services that run from the start.
fn write_assumed_proxies(setup: &Setup, text: &mut String) {
    let mut dump = Dump::default();
    complete(&mut dump, setup, &[]);
    add_proxies(&mut dump, setup);
    text.push_str("  # The labels of the stack ask for a proxy that it does not have.\n");
    for line in yaml::entry("services", &scenario_of(&dump)["cluster"]["services"]).lines() {
        let _ = writeln!(text, "  {line}");
    }
}

/// Writes `until` and `expect`: each service runs all its replicas, and each route answers.
fn write_expectations(
    outcome: &Outcome,
    setup: &Setup,
    traffic: &[Traffic<'_>],
    schedule: &Schedule,
    text: &mut String,
) {
    let Schedule { ready, end, .. } = schedule;
    let _ = write!(text, "until: {end}s\nexpect:\n");
    for (name, service) in &outcome.services {
        // A service that does not converge must fail its expectation.
        if matches!(service.end, End::Exits(..))
            && service.after.as_ref().is_some_and(|spec| spec.mode.is_job())
        {
            let _ = writeln!(text, "  - {{by: {end}s, service: {}, completed: {{min: 1}}}}", scalar(name));
            continue;
        }
        let wanted = match (&service.end, service.after.as_ref().map(|spec| spec.mode)) {
            (End::Converged, _) => service.new,
            (_, Some(ServiceMode::Replicated { replicas })) => replicas,
            (_, Some(ServiceMode::Global)) => service.new.max(1),
            _ => service.new,
        };
        let when = match time_to_fail(service, setup) {
            Some(_) => format!("always: [{ready}s, {end}s]"),
            None => format!("by: {ready}s"),
        };
        let _ = writeln!(text, "  - {{{when}, service: {}, running: {wanted}}}", scalar(name));
    }
    for source in traffic.iter().filter(|source| source.url.is_some()) {
        let _ = writeln!(text, "  - {{at: {end}s, traffic: {}, ok: {{min: 1}}}}", scalar(&source.name));
    }
}

/// How long each task of a service runs before it fails. None for a job, and unless its tasks keep failing.
fn time_to_fail(service: &ServiceOutcome, setup: &Setup) -> Option<SimDuration> {
    let fails = matches!(service.end, End::Exits(..)) && service.task_end != Some(TaskEnd::Completed);
    let spec = service.after.as_ref().filter(|spec| fails && !spec.mode.is_job())?;
    Some(lifetime(setup, spec).or(service.memory_kill.map(|_| WAIT_MAX)).unwrap_or_default())
}

/// Writes `images`: the given entries, and an entry for each other image of the stack.
fn write_images(prepared: &Prepared, given: Option<&ImagesFile>, text: &mut String) {
    text.push_str("# No host has these images yet. Write how long yours take: {cached: none, pull: 20s, start: 2s}.\nimages:\n");
    let specs = prepared.specs();
    let images: SortedSet<&String> = specs.iter().map(|spec| &spec.task.container.image).collect();
    let images: Vec<String> = images.into_iter().cloned().collect();
    let misspelt = given.map(|file| file.untested(&images)).unwrap_or_default();
    let given = given.map(ImagesFile::entries).unwrap_or_default();
    let known = required::known_entries(&prepared.setup, &specs);
    let mut used_keys = SortedMap::new();
    let mut written = SortedSet::new();
    for image in &images {
        if let Some(key) = find_by_image(image, |key| given.contains_key(key).then(|| key.to_owned())) {
            used_keys.insert(key, image);
        } else if written.insert(tagged(image)) {
            let mut keys = known.get(image).and_then(Value::as_object).cloned().unwrap_or_default();
            keys.insert("cached".to_owned(), "none".into());
            prepared.local_parts.describe(image, &mut keys);
            let keys: Vec<String> =
                keys.iter().map(|(key, value)| format!("{key}: {}", inline(value))).collect();
            let _ = writeln!(text, "  {}: {{{}}}", scalar(image), keys.join(", "));
        }
    }
    for (image, mut keys) in given {
        // The file may also describe other stacks, and the releases that later commands deploy.
        if !used_keys.contains_key(&image) && misspelt.iter().all(|entry| entry.subject != image) {
            keys["allow_no_effect"] = true.into();
        }
        if let Some((used, keys)) = used_keys.get(&image).zip(keys.as_object_mut()) {
            prepared.local_parts.describe(used, keys);
        }
        let _ = writeln!(text, "  {}: {}", scalar(&image), inline(&keys));
    }
}

/// Writes the managers and the workers: as a number if all have default names and keys, and otherwise as a list.
fn write_hosts(setup: &Setup, text: &mut String) {
    for (key, part) in [("managers", SwarmPart::Manager), ("workers", SwarmPart::Worker)] {
        let hosts = setup.hosts.values().filter(|host| host.part == part);
        let hosts: Vec<(&HostSetup, String)> = hosts.map(|host| (host, assumed_keys(host))).collect();
        if hosts.iter().zip(1..).all(|((host, keys), number)| {
            keys.is_empty() && host.name == format!("{}-{number}", key.trim_end_matches('s'))
        }) {
            let _ = writeln!(text, "  {key}: {}", hosts.len());
            continue;
        }
        let _ = writeln!(text, "  {key}:");
        for (host, keys) in hosts {
            let _ = writeln!(text, "    - {{name: {}{keys}}}", scalar(&host.name));
        }
    }
}

/// The keys in which a host differs from the default, each after a comma.
fn assumed_keys(host: &HostSetup) -> String {
    let table = |entries: &mut dyn Iterator<Item = (&String, String)>| {
        let entries: Vec<String> =
            entries.map(|(name, value)| format!("{}: {value}", scalar(name))).collect();
        (!entries.is_empty()).then(|| format!("{{{}}}", entries.join(", ")))
    };
    let labels = |labels: &Labels| table(&mut labels.iter().map(|(name, value)| (name, scalar(value))));
    let mut plugins: SortedMap<String, Vec<String>> = SortedMap::new();
    // Scenario files have no key for network plugins.
    for (kind, name) in host.plugins.iter().filter(|(kind, _)| kind != "Network") {
        plugins.entry(kind.to_lowercase()).or_default().push(scalar(name));
    }
    let mut generic = host.resources.generic.iter().filter_map(|resource| match resource {
        GenericResource::Discrete { kind, value } => Some((kind, value.to_string())),
        GenericResource::Named { .. } => None,
    });
    let usual = HostSetup::new(&host.name, host.zone, host.address);
    let resources = &host.resources;
    let platform = format!("{}/{}", host.platform.os, host.platform.architecture);
    let keys = [
        ("hostname", host.hostname.as_deref().map(scalar)),
        ("cpus", (resources.nano_cpus != usual.resources.nano_cpus).then(|| cpus(resources.nano_cpus))),
        (
            "memory",
            (resources.memory_bytes != usual.resources.memory_bytes).then(|| memory(resources.memory_bytes)),
        ),
        ("generic", table(&mut generic)),
        ("platform", (host.platform != usual.platform).then(|| scalar(&platform))),
        (
            "plugins",
            table(&mut plugins.iter().map(|(kind, names)| (kind, format!("[{}]", names.join(", "))))),
        ),
        ("folders", (!host.folders.is_empty()).then(|| inline(&json!(host.folders)))),
        ("labels", labels(&host.labels)),
        ("engine_labels", labels(&host.engine_labels)),
    ];
    keys.into_iter().filter_map(|(key, value)| Some(format!(", {key}: {}", value?))).collect()
}
