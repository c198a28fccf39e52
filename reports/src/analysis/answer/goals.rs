//! What the search for fixes has to achieve: the kinds of harm of each finding, by service.
use std::cmp::Reverse;

use sim_core::kernel::{SimDuration, SortIndirect};

use super::RunAnswer;
use super::findings::{Finding, RootCause};
use crate::analysis::incidents::Outcome;
use crate::analysis::remedy::{Aim, Goal, HarmMeasure};

/// The most services of one finding for which fixes are looked for.
const SERVICES_MAX: usize = 4;

impl RunAnswer<'_> {
    /// The goals of all findings, in the order of the findings.
    #[must_use]
    pub fn goals(&self) -> Vec<Goal> {
        let mut goals = Vec::new();
        for (index, finding) in self.findings.iter().enumerate() {
            let cluster = String::new();
            for service in [&cluster].into_iter().chain(worst_services(finding)) {
                let mut aims = self.aims(finding, service);
                if aims.is_empty() {
                    continue;
                }

                let explained = self
                    .input
                    .failed_claims
                    .iter()
                    .filter(|claim| finding.explains(claim, self.run.recording));
                aims.extend(explained.map(|claim| of_cluster(HarmMeasure::Expectation(claim.line))));
                aims.sort_indirect_by_key(|aim| aim.measure);
                aims.dedup_by_key(|aim| aim.measure);

                let (service, period) = (service.clone(), finding.period.clone());
                goals.push(Goal { finding: index, service, period, is_lasting: finding.is_lasting, aims });
            }
        }
        goals
    }

    fn aims(&self, finding: &Finding, service: &str) -> Vec<Aim> {
        let aim = |measure, own| Aim { measure, services: vec![service.to_owned()], own };
        let mut aims = Vec::new();

        if let RootCause::Expectation(line) = finding.root {
            aims.extend((!service.is_empty()).then(|| of_cluster(HarmMeasure::Expectation(line))));
        }
        if service.is_empty() && !finding.failed_commands.is_empty() {
            aims.push(aim(HarmMeasure::FailedCommands, None));
        }
        for (_, outcome) in finding.outcomes.iter().filter(|(name, _)| name == service) {
            aims.push(aim(measure_of(outcome, finding.is_lasting), None));
            aims.extend(matches!(outcome, Outcome::Update(_)).then(|| aim(HarmMeasure::FailedUpdates, None)));
        }
        for anomaly in finding.anomalies.iter().filter(|anomaly| anomaly.service == service) {
            aims.extend(HarmMeasure::of_anomaly(anomaly).into_iter().map(|measure| aim(measure, None)));
        }

        let cost = &finding.cost;
        if cost.lost_data.contains(service) {
            aims.push(aim(HarmMeasure::Data, None));
        }
        if cost.failed_starts.contains_key(service) {
            aims.push(aim(HarmMeasure::Unrecovered, None));
        }
        let unavailable = unavailable_time(finding, service);
        if !unavailable.is_zero() {
            aims.push(aim(HarmMeasure::Downtime, Some(unavailable.as_nanos())));
        }

        aims.extend(self.aim_for_requests(finding, service));
        aims
    }

    /// The requests of a finding that were harmed at a service, or else their latency.
    fn aim_for_requests(&self, finding: &Finding, service: &str) -> Option<Aim> {
        let names = self.run.recording.census.names();
        let mut services: Vec<String> =
            finding.sources.iter().map(|source| names.traffic_service(*source).to_owned()).collect();
        services.sort_indirect();
        services.dedup();

        // Users of the service itself count alone. Otherwise they reach it through any of the others.
        let is_requested = services.iter().any(|name| name == service);
        if is_requested {
            services = vec![service.to_owned()];
        }

        let at_service = finding.requests_by_service.get(service).copied();
        let harmed = finding.cost.requests.harmed();
        if harmed == 0 {
            let is_concerned = finding.cost.latency.is_some() && !service.is_empty();
            return is_concerned.then_some(Aim { measure: HarmMeasure::Latency, services, own: None });
        }
        let own = at_service.or(is_requested.then_some(harmed))?;
        Some(Aim { measure: HarmMeasure::Requests, services, own: Some(own) })
    }
}

fn of_cluster(measure: HarmMeasure) -> Aim {
    Aim { measure, services: vec![String::new()], own: None }
}

fn unavailable_time(finding: &Finding, service: &str) -> SimDuration {
    let [down, unstarted] = [&finding.cost.downtime, &finding.cost.failed_starts]
        .map(|times| times.get(service).copied().unwrap_or_default());
    down + unstarted
}

/// The services of a finding and of its requests, those with the most harm first.
fn worst_services(finding: &Finding) -> Vec<&String> {
    let mut services: Vec<&String> = finding.services.iter().collect();
    services.extend(finding.requests_by_service.keys().filter(|name| !finding.services.contains(*name)));
    services.sort_indirect_by_key(|service| {
        let requests = finding.requests_by_service.get(*service).copied().unwrap_or(0);
        Reverse((requests, unavailable_time(finding, service)))
    });
    services.truncate(SERVICES_MAX);
    services
}

fn measure_of(outcome: &Outcome, is_lasting: bool) -> HarmMeasure {
    match outcome {
        Outcome::NoQuorum | Outcome::QuorumGap(_) => HarmMeasure::NoQuorum,
        Outcome::NeedlessRestart => HarmMeasure::NeedlessRestarts,
        Outcome::Delayed(recovery) if recovery.failure.is_none() => HarmMeasure::MissingReplicas,
        Outcome::Update(_) if !is_lasting => HarmMeasure::FailedUpdates,
        Outcome::Delayed(_) | Outcome::LateStart | Outcome::Failing { is_lasting: false } => {
            HarmMeasure::TaskFailures
        }
        Outcome::Update(_)
        | Outcome::NodesOut(_)
        | Outcome::Failing { is_lasting: true }
        | Outcome::Rerun
        | Outcome::Short { .. }
        | Outcome::Lacking => HarmMeasure::Unrecovered,
    }
}
