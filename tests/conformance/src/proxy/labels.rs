//! Compares what Traefik makes of labels and networks: the share of each answer for each host name, and its log.
use std::collections::{BTreeMap, BTreeSet};

use serde::Deserialize;
use serde_json::{Map, Value, json};
use sim_core::Recording;
use sim_core::model::{Fact, ObjectId, ProxyFact, ProxyProblem};

use super::scenario::{self, TIMEOUT_MS};
use crate::cases::Comparison;
use crate::report::Difference;

/// When requests begin. All tasks run by then.
const REQUESTS_MS: i64 = 30_000;
/// The most polls that are replayed.
const POLLS_MAX: u32 = 10_000;
/// By how much the shares of an answer may differ in any case: the machine gave a stray 502 instead of a 504.
const SLACK: f64 = 0.02;
/// By how many standard deviations they may differ beyond that, since each poll draws a network.
const DEVIATIONS: f64 = 4.0;
/// The problems that Traefik logs, by a part of their line.
const LOGGED: [(&str, ProxyProblem); 9] = [
    ("port is missing", ProxyProblem::PortMissing),
    ("both Docker and Swarm labels", ProxyProblem::BothSpellings),
    ("Could not find network named", ProxyProblem::UnknownNetwork),
    ("Defaulting to first available network", ProxyProblem::UnknownNetwork),
    ("outer defined multiple times", ProxyProblem::RouterConflict),
    ("defined multiple times", ProxyProblem::DefinitionConflict),
    ("does not exist", ProxyProblem::MissingReference),
    ("cannot be linked automatically", ProxyProblem::AmbiguousService),
    ("error while parsing rule", ProxyProblem::InvalidValue),
];

/// One case: a part of a stack file, and what users got.
#[derive(Debug, Deserialize)]
pub(super) struct LabelCase {
    pub(super) case: String,
    stack: String,
    services: Map<String, Value>,
    networks: Map<String, Value>,
    proxy: Proxy,
    polls: u32,
    /// By host name and answer.
    requests: BTreeMap<String, BTreeMap<String, Answers>>,
    log: Vec<String>,
}

#[derive(Debug, Deserialize)]
struct Proxy {
    networks: Vec<String>,
    poll_s: u16,
    flags: String,
}

#[derive(Debug, Deserialize)]
struct Answers {
    count: u32,
}

/// True if a line of a recording is a case of this kind.
pub(super) fn is_case(line: &Value) -> bool {
    line.get("services").is_some() && line.get("requests").is_some()
}

impl LabelCase {
    pub(super) fn compare(&self, seed: u64) -> Result<Comparison, String> {
        if self.requests.is_empty() || !(1..=POLLS_MAX).contains(&self.polls) || self.proxy.poll_s == 0 {
            return Err(format!("a case needs `requests`, a `poll_s`, and from 1 to {POLLS_MAX} `polls`"));
        }
        let recording = scenario::run(&self.scenario()?, seed);
        let mut comparison = Comparison::default();
        for (place, (host, recorded)) in self.requests.iter().enumerate() {
            let recorded =
                recorded.iter().map(|(answer, tally)| (answer.clone(), u64::from(tally.count))).collect();
            let simulated = self.answers(place, &recording);
            if self.are_alike(&recorded, &simulated) {
                comparison.agreed += 1;
            } else {
                let details = format!("recorded:  {recorded:?}\nsimulated: {simulated:?}");
                comparison.differences.push(Difference { what: format!("answers for {host}"), details });
            }
        }
        let (recorded, simulated) = (self.logged(), logged(&recording));
        if recorded == simulated {
            comparison.agreed += 1;
        } else {
            let details = format!("recorded:  {recorded:?}\nsimulated: {simulated:?}");
            comparison.differences.push(Difference { what: "log".to_owned(), details });
        }
        Ok(comparison)
    }

    fn scenario(&self) -> Result<scenarios::Scenario, String> {
        let Proxy { networks, poll_s, flags } = &self.proxy;
        let is_external = |network: &Value| network["external"] == true;
        let external = self.networks.iter().filter(|(_, network)| is_external(network)).map(|(name, _)| name);
        let create = |name: &String| match name.starts_with(&format!("{}_", self.stack)) {
            true => {
                format!("network create -d overlay --label com.docker.stack.namespace={} {name}", self.stack)
            }
            false => format!("network create -d overlay {name}"),
        };
        let mut commands: Vec<String> =
            networks.iter().chain(external).collect::<BTreeSet<_>>().into_iter().map(create).collect();
        commands
            .push(scenario::traefik(networks, &format!("--providers.swarm.refreshseconds={poll_s} {flags}")));
        let file = json!({ "version": "3.9", "services": self.services, "networks": self.networks });
        let deploy = format!("stack deploy -c - {}", self.stack);
        let mut timeline = vec![
            json!({ "at": "0s", "docker": commands }),
            json!({ "at": "5s", "docker": deploy, "input": file.to_string() }),
        ];
        let lasts = i64::from(self.polls) * i64::from(*poll_s) * 1_000;
        timeline.extend(self.requests.keys().map(|host| scenario::users(host, 1, REQUESTS_MS, lasts)));
        let images = json!({ "traefik": { "proxy": "traefik" }, "app": { "server": { "ports": ["80"] } } });
        scenario::parse(&[], &images, &timeline, REQUESTS_MS + lasts + TIMEOUT_MS + 1_000)
    }

    /// The numbers of answers to a source, in the words of the recording.
    fn answers(&self, source: usize, recording: &Recording) -> BTreeMap<String, u64> {
        let mut answers = BTreeMap::new();
        for (task, count) in recording.tallies[source].answered_by() {
            let service = recording.census.task(task).and_then(|task| task.service);
            let name = service.map(|service| recording.census.service_name(service)).unwrap_or_default();
            // The program answers with its variable `APP`.
            let key = name.strip_prefix(&format!("{}_", self.stack)).unwrap_or(&name);
            let app = self.services.get(key).and_then(|service| service["environment"]["APP"].as_str());
            *answers.entry(format!("200 from {}", app.unwrap_or(key))).or_default() += count;
        }
        for record in &recording.facts {
            if let Fact::RequestsFailed(failed) = &record.fact
                && failed.traffic.index() == source
            {
                let status = recording.proxy_failure(record.id).and_then(|failure| failure.status);
                let answer = status.map_or_else(|| "timeout".to_owned(), |status| status.to_string());
                *answers.entry(answer).or_default() += failed.count;
            }
        }
        answers
    }

    fn are_alike(&self, recorded: &BTreeMap<String, u64>, simulated: &BTreeMap<String, u64>) -> bool {
        let share = |counts: &BTreeMap<String, u64>, answer: &String| {
            counts.get(answer).copied().unwrap_or(0) as f64 / counts.values().sum::<u64>().max(1) as f64
        };
        recorded.keys().chain(simulated.keys()).all(|answer| {
            let (real, ours) = (share(recorded, answer), share(simulated, answer));
            let mean = f64::midpoint(real, ours);
            let deviation = (2.0 * mean * (1.0 - mean) / f64::from(self.polls)).sqrt();
            // What is drawn at random is neither always nor never so.
            let is_certain = |share: f64| share == 0.0 || share == 1.0;
            let allowed = if is_certain(real) || is_certain(ours) { 0.0 } else { DEVIATIONS * deviation };
            (real - ours).abs() <= SLACK + allowed
        })
    }

    /// The problems in the recorded log. A line that stands for none is kept as it is.
    fn logged(&self) -> BTreeSet<&str> {
        let lines = self.log.iter().filter(|line| !line.contains("deprecated"));
        let known = |line: &str| LOGGED.iter().find(|(part, _)| line.contains(part));
        lines.map(|line| known(line).map_or(line.as_str(), |(_, problem)| problem.name())).collect()
    }
}

/// The problems that the simulated proxy has noticed, as far as the real one would log them.
fn logged(recording: &Recording) -> BTreeSet<&'static str> {
    let noticed = recording.details().filter_map(|record| {
        let Fact::Proxy(ProxyFact::Notices { problem, .. }) = record.fact else { return None };
        LOGGED.iter().any(|(_, logged)| *logged == problem).then(|| problem.name())
    });
    noticed.collect()
}
