//! The scenario that shows a finding: the cluster, deployments and requests of its run, and the finding as an expectation.
//!
//! It has no values that may be secret, and so may differ from that run. It is therefore run itself before it is given.
use std::fmt::Write;

use docker_api::Node;
use dumps::Dump;
use dumps::objects::node_names;
use from_stack::inputs::assumed::dump::{add_proxies, complete, proxy_images};
use from_stack::inputs::shareable::{Concealer, scenario_of, with_single_dollars};
use from_stack::inputs::{Prepared, required, stack_name};
use from_stack::specs::{existing, existing_and_older, restart_delay};
use from_stack::trial::exits::{WAIT_MAX, lifetime};
use from_stack::trial::{End, Outcome, Runs, ServiceOutcome, Trial, full_name, in_parallel};
use from_stack::words::plain;
use scenarios::budget::Meter;
use scenarios::cluster::secs;
use scenarios::edit::yaml;
use scenarios::known_images::ImagesFile;
use scenarios::runner::{self, NoRunObserver, RunOptions};
use scenarios::unexpected::with_harm_named;
use scenarios::{Scenario, ScenarioOptions};
use serde_json::{Map, Value, json};
use sim_core::kernel::{SimTime, SortedSet};
use sim_core::model::command::{StackCommand, StackDeploy};
use sim_core::model::setup::by_image::{has_image_key, image_key};
use sim_core::model::setup::{Load, Origin, Stimulus, Ties, image_name};
use sim_core::model::{DockerCommand, ObjectId, ServiceSpec, Setup, TrafficId};

use crate::findings::{Finding, Proof, ScenarioFile, Witness};

/// The most findings of a plan that get a scenario.
const SCENARIOS_MAX: usize = 20;
/// The most seeds with which a scenario is tried, besides that of its run.
const SEEDS_MAX: u64 = 10;

/// Gives a scenario to each finding that a run shows.
pub(super) fn add_to(findings: &mut [Finding], runs: &Runs<'_>, images: Option<&ImagesFile>) {
    let shown: Vec<_> =
        findings.iter_mut().filter(|finding| finding.witness.is_some()).take(SCENARIOS_MAX).collect();
    let seeds = Vec::from_iter(shown.iter().filter_map(|finding| finding.seed()).collect::<SortedSet<u64>>());
    let outcomes =
        runs.all(seeds.iter().map(|seed| Trial { keeps_story: true, ..runs.trial(*seed) }).collect());
    let prepared = runs.prepared;
    let service_of = |finding: &Finding| full_name(runs, finding.service.as_deref().unwrap_or_default());
    let cases = (1..).zip(shown).map(|(number, finding)| (number, service_of(finding), finding)).collect();
    in_parallel(cases, Meter::SILENT, |(number, service, finding): (usize, String, &mut Finding)| {
        let Some(witness) = finding.witness else { return };
        let outcome = &outcomes[seeds.partition_point(|seed| *seed < witness.seed)];
        let stack: String = stack_name(&prepared.deploy.stack).chars().take(32).collect();
        let name = format!("{stack}-{}", finding.code);
        let Some(body) =
            Replay::of(prepared, outcome, images).and_then(|replay| replay.body(&service, witness))
        else {
            return;
        };
        let about = yaml::scalar(&plain(&prepared.unknown.show(&finding.claim)));
        let text = |seed| format!("{}name: {name}\nabout: {about}\nseed: {seed}\n{body}", heading(prepared));
        let others = (1..=SEEDS_MAX).filter(|seed| *seed != witness.seed);
        let text = std::iter::once(witness.seed).chain(others).map(text).find(|text| passes(text));
        let text = text.as_deref().map(with_harm_named);
        finding.scenario = text.map(|text| ScenarioFile { name: format!("{number:02}-{name}.yaml"), text });
    });
}

fn heading(prepared: &Prepared) -> String {
    let unknown = if prepared.unknown.is_empty() { "" } else { " Words with `zq` stand for unknown values." };
    format!(
        "{} It expects the finding, and has no values that may be secret.\n\
         # The next plan replaces this file, unless you edit or rename it.{unknown}\n",
        ScenarioFile::MARK
    )
}

/// True if a scenario can be read, and its run meets its expectations.
fn passes(text: &str) -> bool {
    Scenario::parse(text, "the scenario", &ScenarioOptions::default())
        .is_ok_and(|scenario| runner::run(&scenario, RunOptions::default(), &mut NoRunObserver).passed())
}

/// A run that is written as a scenario.
struct Replay<'a> {
    prepared: &'a Prepared,
    outcome: &'a Outcome,
    images: Option<&'a ImagesFile>,
    /// The set-up, with the timeline of the run.
    setup: &'a Setup,
    end: SimTime,
    concealer: Concealer<'a>,
    /// The cluster at its start.
    dump: Dump,
}

impl<'a> Replay<'a> {
    fn of(prepared: &'a Prepared, outcome: &'a Outcome, images: Option<&'a ImagesFile>) -> Option<Self> {
        let (setup, end) = outcome.script.as_ref().map(|(setup, end)| (setup, *end))?;
        let concealer = Concealer::new(setup);
        let mut dump = prepared.dump.as_deref().cloned().unwrap_or_default();
        complete(&mut dump, setup, &prepared.objects[1].networks);
        let mut dump = concealer.dump(dump, existing(setup));
        add_proxies(&mut dump, setup);
        Some(Replay { prepared, outcome, images, setup, end, concealer, dump })
    }

    /// All keys of the scenario from `until` on. None if the finding cannot be written as an expectation.
    fn body(&self, service: &str, witness: Witness) -> Option<String> {
        let (expectation, until) = self.expectation(service, witness.proof)?;
        let mut file = scenario_of(&self.dump);
        let mut cluster = file["cluster"].take();
        let shared_folders = &self.prepared.setup.shared_folders;
        if self.setup.settings.ties == Ties::ById {
            cluster["settings"]["ties"] = "by-id".into();
        }
        if !shared_folders.is_empty() {
            cluster["shared_folders"] = json!(shared_folders);
        }
        Some(format!(
            "until: {until}\n{}{}{}timeline:\n{}",
            yaml::entry("expect", &json!([expectation])),
            yaml::entry("cluster", &cluster),
            yaml::entry("images", &self.images(&file["images"]).into()),
            self.timeline(),
        ))
    }

    /// The expectation, and the end of the scenario.
    fn expectation(&self, service: &str, proof: Proof) -> Option<(Value, SimTime)> {
        let run = self.outcome.services.get(service);
        let whole = [self.outcome.start, self.end].map(|time| time.to_string());
        let sometimes =
            |key: &str, value: Value| json!({ "sometimes": whole, "service": service, key: value });
        let expectation = match proof {
            // Other clients change which task gets a request.
            Proof::Requests(source, lost) => {
                json!({ "at": whole[1], "traffic": source_name(source), "failed": { "min": (lost / 2).max(1) } })
            }
            Proof::NoTask => sometimes("running", json!(0)),
            Proof::DataLost => sometimes("data", json!("lost")),
            Proof::DataDamaged => sometimes("data", json!("damaged")),
            Proof::TwoWriters => sometimes("alive", json!({ "min": 2 })),
            Proof::Ending => return self.ending(service, run?),
        };
        Some((expectation, self.end))
    }

    /// The expectation that the deployment of a service fails as it did in `run`, and the end of the scenario.
    fn ending(&self, service: &str, run: &ServiceOutcome) -> Option<(Value, SimTime)> {
        let at_end = |key: &str, value| {
            (json!({ "at": self.end.to_string(), "service": service, key: value }), self.end)
        };
        let spec = run.after.as_ref()?;
        Some(match &run.end {
            End::Paused | End::RolledBack => at_end("update", json!(run.update?.name())),
            End::Stuck(blockage) if !blockage.nodes.is_empty() => at_end("pending", json!({ "min": 1 })),
            _ if spec.mode.is_job() => at_end("completed", json!(0)),
            End::Stuck(_) | End::Exits(..) | End::Converged => {
                let round = lifetime(self.setup, spec).unwrap_or(secs(30)) + restart_delay(spec);
                let until = self.end + round.min(WAIT_MAX).times(2);
                let times = [self.end, until].map(|time| time.to_string());
                let most = from_stack::specs::replicas(spec).unwrap_or(run.eligible as u64).checked_sub(1)?;
                (json!({ "sometimes": times, "service": service, "running": { "max": most } }), until)
            }
        })
    }

    /// The entries of `images`. As in the run, nodes have only the images of their tasks. `dumped` has the times of
    /// pulls.
    fn images(&self, dumped: &Value) -> Map<String, Value> {
        let Prepared { was, deploy, .. } = self.prepared;
        let all = existing_and_older(self.setup)
            .chain(was.iter().flat_map(|was| &was.services))
            .chain(&deploy.services);
        let specs: Vec<ServiceSpec> = all.map(|create| create.spec.clone()).collect();
        let known = required::known_entries(self.setup, &specs);
        let given = with_single_dollars(self.images.map(ImagesFile::entries).unwrap_or_default().into());
        let mut images = given.as_object().cloned().unwrap_or_default();
        images.extend(proxy_images(self.setup));
        // The user's file may describe other stacks too, and an unused entry fails a test.
        images.retain(|key, _| {
            let key = image_key(key);
            specs.iter().any(|spec| has_image_key(&spec.task.container.image, &mut |used| used == key))
        });
        for container in specs.iter().map(|spec| &spec.task.container) {
            let image = &container.image;
            let name = image_name(&container.image);
            // An entry would give a bare system a program of its own.
            if !has_image_key(image, &mut |key| images.contains_key(key))
                && !self.setup.images.ends_at_once(container)
            {
                let mut entry = known.get(image).cloned().unwrap_or_default();
                entry["cached"] = "none".into();
                for (key, value) in dumped[name].as_object().into_iter().flatten() {
                    entry[key] = value.clone();
                }
                images.insert(image_key(image).into_owned(), entry);
            }
        }
        images
    }

    /// The deployments and sources of requests of the run, as YAML entries of `timeline`.
    fn timeline(&self) -> String {
        let mut text = String::new();
        for entry in &self.setup.timeline {
            let at = entry.at.to_string();
            if let Stimulus::Commands { commands, .. } = &entry.stimulus
                && let DockerCommand::Stack(StackCommand::Deploy(deploy)) = &*commands[0].command
            {
                let is_old = entry.at < self.outcome.start;
                let _ = write!(
                    text,
                    "  - at: {at}\n    id: deploy-{}\n{}",
                    commands[0].id.0 + 1,
                    self.deployment(deploy, is_old)
                );
            } else if let Stimulus::Traffic(source) = entry.stimulus {
                let entry = json!({ "at": at, "traffic": self.traffic(source, entry.at) });
                let _ = writeln!(text, "  - {}", yaml::inline(&entry));
            }
        }
        text
    }

    /// The keys of an entry that deploys the old or the new files.
    fn deployment(&self, deploy: &StackDeploy, is_old: bool) -> String {
        let mut objects = self.prepared.objects[usize::from(is_old)].clone();
        for (spec, create) in objects.services.iter_mut().zip(&deploy.services) {
            let constraints =
                create.spec.task.placement.iter().flat_map(|placement| placement.constraints.clone());
            spec.task_template.placement.constraints = constraints.collect();
        }
        self.concealer.deployment(objects, deploy)
    }

    /// The value of `traffic` for a source that sends requests from `start` to the end of the run.
    fn traffic(&self, source: TrafficId, start: SimTime) -> Value {
        let sender = &self.setup.traffic[source.index()];
        let interval = if let Load::Constant(interval) = sender.load { interval } else { secs(1) };
        let mut traffic = json!({
            "name": source_name(source),
            "to": format!("{}:{}", sender.address, sender.port),
            "rate": format!("{}/s", secs(1).as_nanos() / interval.as_nanos().max(1)),
            "for": self.end.since(start).to_string(),
        });
        match &sender.origin {
            Origin::Outside { through, check, .. } => {
                if let Some(check) = check {
                    let every = format!("{}s", check.every.as_secs());
                    traffic["check"] = json!({ "every": every, "falls": check.falls, "rises": check.rises });
                }
                let names = node_names(&self.dump.nodes);
                let nodes = &self.dump.nodes;
                let in_order = nodes
                    .iter()
                    .filter(|node| node.is_manager())
                    .chain(nodes.iter().filter(|node| !Node::is_manager(node)));
                let hosts: Vec<&String> = in_order.map(|node| &names[node.id.as_str()]).collect();
                traffic["through"] =
                    through.iter().filter_map(|host| Some(json!(hosts.get(host.0 as usize)?))).collect();
            }
            Origin::Tasks { service } => traffic["from"] = service.as_str().into(),
            Origin::Calls { .. } => {}
        }
        if let Some(url) = self.setup.urls.get(&sender.name) {
            traffic["host"] = url.host.as_str().into();
            traffic["path"] = url.path.as_str().into();
        }
        traffic
    }
}

fn source_name(source: TrafficId) -> String {
    format!("users-{}", source.index() + 1)
}
