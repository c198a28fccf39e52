//! The answer of a run: what went wrong, what that cost, why, and what fixes it.
//!
//! It is derived once from a finished run, and travels beside it. The terminal, JSON, HTML, the page and `why` only word it.
mod claims;
mod commands;
mod events;
mod expectations;
mod findings;
mod fixes;
mod goals;
mod grouping;
mod pieces;

use std::cmp::Reverse;
use std::ops::Range;

use sim_core::kernel::{SimDuration, SimTime, SortedSet};
use sim_core::metrics::obstacles::Recovery;
use sim_core::model::command::{DockerCommand, StackCommand};
use sim_core::model::{CommandId, Explanation, NodeId, NodeState, ServiceId, ServiceMode};

pub use self::claims::{Claim, ClaimSubject};
pub(crate) use self::commands::CommandRun;
pub use self::commands::only_reads;
pub(crate) use self::events::{EventKind, KeyEvent};
pub(crate) use self::expectations::Spread;
pub(crate) use self::findings::{Finding, RootCause, WarningTopic};
pub(crate) use self::fixes::Fix;
use self::grouping::Harms;
use crate::Run;
use crate::analysis::absences::absences;
use crate::analysis::anomalies::{Anomaly, AnomalyKind};
use crate::analysis::gathered::{Gathered, gathered};
use crate::analysis::incidents::{Incident, IncidentInput, incidents};
use crate::analysis::losses::Losses;
use crate::analysis::outcomes::{WorkOutcome, outcomes};
use crate::analysis::pitfalls::{Pitfall, pitfalls};
use crate::analysis::places::Places;
use crate::analysis::recoveries::notable;
use crate::analysis::remedy::Remedy;
use crate::analysis::roles::{Role, Roles};
use crate::analysis::run::{TimeUnit, is_long_run};
use crate::analysis::services::ServiceRow;
use crate::analysis::setbacks::{Setback, is_needless};
use crate::analysis::sites::availability::{SiteMeter, SiteObstacle};
use crate::analysis::sites::fixes::SiteFixes;

/// What only the scenario of a run knows.
#[derive(Default)]
pub struct AnswerInput {
    /// Where its commands, faults and services are written.
    pub places: Places,
    /// The commands whose result an expectation checks.
    pub checked_commands: SortedSet<CommandId>,
    /// What its failed expectations are about.
    pub failed_claims: Vec<Claim>,
    /// The decisions of the scheduler, if an expectation about placement has failed.
    pub decisions: Vec<Explanation>,
    /// The largest unit in which its timeline gives times.
    pub time_unit: TimeUnit,
    /// For the year of a stack or a dump, what its figures rest on, in sentences. They replace its description.
    pub assumptions: Vec<String>,
    /// For such a year, the mistakes that may cost more than its figures show, in sentences.
    pub uncounted: Vec<String>,
}

/// Everything that reports say about the harm in a run.
pub struct RunAnswer<'a> {
    pub(crate) run: &'a Run<'a>,
    pub(crate) input: AnswerInput,
    pub(crate) losses: Losses<'a>,
    /// The harm by trigger, the most severe first.
    pub(crate) incidents: Vec<Incident>,
    /// The harm by root cause. The reason of a failed expectation comes first, then lasting harm, a lost quorum, and the cost.
    pub(crate) findings: Vec<Finding>,
    /// The recoveries that are worth a line, the longest first.
    pub(crate) recoveries: Vec<Recovery>,
    /// The services whose replicas end on one node.
    pub(crate) gathered: Vec<Gathered>,
    pub(crate) pitfalls: Vec<Pitfall>,
    /// What the services that are meant to end have done.
    pub(crate) work: Vec<WorkOutcome>,
    /// All services, the least available first.
    pub(crate) services: Vec<ServiceRow>,
    /// The changes that were tried.
    pub(crate) remedies: &'a [Remedy],
    /// For a year of a stack, what helps each site.
    pub(crate) site_fixes: SiteFixes,
}

/// What the first sentence of an answer is about.
pub(crate) enum Lead<'a> {
    Finding(&'a Finding),
    /// Replicas were missing for a while, and nothing else happened.
    Recovery(&'a Recovery),
    /// The longest time without a leader, in which the managers may also have lacked a quorum.
    NoLeader {
        period: Range<SimTime>,
        lacked_quorum: bool,
    },
    /// Nothing was harmed, but these nodes are Down at the end.
    NodesDown {
        nodes: Vec<NodeId>,
        engines_run: bool,
    },
    /// The name of a global service that ends without any task, not even one that has ended.
    WithoutTasks(&'a str),
    /// No service is meant to keep running, or one that is no job has finished.
    Work(&'a WorkOutcome),
    Calm,
}

impl<'a> RunAnswer<'a> {
    /// The answer for a run whose scenario is not at hand. Its commands count as checked if they have a name.
    #[must_use]
    pub fn of(run: &'a Run<'a>) -> Self {
        let checked_commands = run.scenario.command_names.iter().map(|(command, _)| *command).collect();
        RunAnswer::new(run, AnswerInput { checked_commands, ..AnswerInput::default() })
    }

    /// Analyses a run, which must have kept its facts.
    #[must_use]
    pub fn new(run: &'a Run<'a>, input: AnswerInput) -> Self {
        let losses = Losses::collect(run);
        let roles = Roles::of(run.recording, run.view);
        let is_expected_back =
            |recovery: &Recovery| input.failed_claims.iter().any(|claim| claim.falls_in(recovery));
        let (incidents, delays) =
            incidents(&IncidentInput { run, losses: &losses, roles: &roles }, &is_expected_back);
        let failed_commands = commands::failed(run, &input.checked_commands);
        let anomalies = Anomaly::all(run, &roles);
        let harms = Harms { incidents: &incidents, delays, anomalies, failed_commands };
        let findings = grouping::findings(harms, &input, &losses.faults, run.recording);
        let mut gathered = if is_long_run(run.view.setup()) { Vec::new() } else { gathered(run) };
        // Replicas that fail elsewhere gather by themselves.
        gathered.retain(|gathered| {
            !findings
                .iter()
                .any(|finding| finding.has_failures_of(&run.recording.census.service_name(gathered.service)))
        });
        let mut recoveries = notable(run.recording);
        recoveries.retain(|recovery| roles.get(&recovery.service) == Role::Serves);
        let work = outcomes(run, &roles);
        RunAnswer {
            pitfalls: pitfalls(run, &work),
            findings,
            recoveries,
            gathered,
            work,
            services: ServiceRow::all(run, &incidents, &roles),
            remedies: &[],
            site_fixes: SiteFixes::default(),
            run,
            input,
            losses,
            incidents,
        }
    }

    /// Adds the changes that were tried.
    #[must_use]
    pub fn with_remedies(self, remedies: &'a [Remedy]) -> Self {
        RunAnswer { remedies, ..self }
    }

    /// Adds what helps the sites of a year.
    #[must_use]
    pub fn with_site_fixes(self, site_fixes: SiteFixes) -> Self {
        RunAnswer { site_fixes, ..self }
    }

    /// The run that it is about.
    #[must_use]
    pub fn run(&self) -> &'a Run<'a> {
        self.run
    }

    pub(crate) fn lead(&self) -> Lead<'_> {
        if let Some(finding) = self.findings.first() {
            return Lead::Finding(finding);
        }
        let census = &self.run.recording.census;
        let mut global =
            census.services().filter(|(_, service)| !service.removed && service.mode == ServiceMode::Global);
        if let Some((_, service)) =
            global.find(|(id, _)| census.tasks().all(|(_, task)| task.service != Some(*id)))
        {
            return Lead::WithoutTasks(&service.name);
        }
        if let Some(recovery) = self.recoveries.first() {
            return Lead::Recovery(recovery);
        }
        let gaps = events::leaderless_periods(self.run.recording);
        if let Some(gap) = gaps.into_iter().max_by_key(|gap| gap.period.end.since(gap.period.start)) {
            return Lead::NoLeader { period: gap.period, lacked_quorum: gap.quorum_lost.is_some() };
        }
        let (objects, ended) = (&self.run.recording.census, self.run.recording.ended);
        let down: Vec<_> =
            objects.nodes().filter(|(_, node)| !node.removed && node.state == NodeState::Down).collect();
        if !down.is_empty() {
            let hosts: Vec<_> = down.iter().map(|(_, node)| node.host).collect();
            let engines_run = absences(&hosts, ended, self.run.recording).is_empty();
            return Lead::NodesDown { nodes: down.iter().map(|(id, _)| *id).collect(), engines_run };
        }
        let has_servers = self.services.iter().any(|row| row.is_worth_a_row());
        let stopped = self.work.iter().find(|outcome| outcome.stays_stopped_by.is_some());
        stopped.or(self.work.first().filter(|_| !has_servers)).map_or(Lead::Calm, Lead::Work)
    }

    /// The findings that concern a service, in their order.
    pub(crate) fn findings_of(&self, service: ServiceId) -> Vec<&Finding> {
        let name = self.run.recording.census.service_name(service);
        self.findings.iter().filter(|finding| finding.services.contains(&name)).collect()
    }

    /// The recoveries in which the services of a finding lacked replicas, the most important first.
    pub(crate) fn recoveries_of(&self, finding: &Finding) -> Vec<&Recovery> {
        let hindrances = finding.incidents.iter().flat_map(|index| &self.incidents[*index].hindrances);
        let mut recoveries: Vec<&Recovery> =
            hindrances.filter_map(|hindrance| Setback::recovery(&hindrance.setback)).collect();
        recoveries.retain(|recovery| {
            !recovery.breakdown.parts.is_empty() && !is_needless(recovery, self.run.recording)
        });
        recoveries
    }

    /// The indices of the incidents, the worst first. With sites, those in which a site lost its data come first, and then the
    /// ones during which the sites have lost the most time.
    pub(crate) fn ranked_incidents(&self) -> Vec<usize> {
        let mut indices = Vec::from_iter(0..self.incidents.len());
        let meter = SiteMeter::new(self.run.recording, self.run.view);
        let losses: Vec<_> =
            meter.impacts().iter().filter_map(|impact| meter.first_loss_of_data(impact.site)).collect();
        indices.sort_by_cached_key(|index| {
            let period = &self.incidents[*index].period;
            let mut lost = SimDuration::ZERO;
            for impact in meter.impacts_during(period) {
                // Data that an earlier incident has lost is still missing.
                let costs = impact.costs.iter().filter(|cost| cost.reason != SiteObstacle::Data);
                lost = lost + impact.as_time(costs.map(|cost| cost.lost).sum());
            }
            let loses_data = losses.iter().any(|(time, _)| (period.start..=period.end).contains(time));
            Reverse((loses_data, lost))
        });
        indices
    }

    /// True if a finding tells of replicas that got no request.
    pub(crate) fn has_idle_replicas(&self) -> bool {
        let mut anomalies = self.findings.iter().flat_map(|finding| &finding.anomalies);
        anomalies.any(|anomaly| matches!(anomaly.kind, AnomalyKind::Idle(_)))
    }

    /// The first stack that has a service of a finding, and about whose files docker has warned, with the warnings.
    pub(crate) fn stack_warnings(&self) -> Option<(&str, &str)> {
        let names = self.run.recording.census.names();
        let is_harmed =
            |service: &String| self.findings.iter().any(|finding| finding.services.contains(service));
        commands::of_timeline(self.run).iter().find_map(|command| {
            let DockerCommand::Stack(StackCommand::Deploy(deploy)) = names.command(command.id)? else {
                return None;
            };
            let is_of_interest = !deploy.warnings_about_files().is_empty()
                && names.services_of(command.id).iter().any(is_harmed);
            is_of_interest.then_some((deploy.stack.as_str(), deploy.warnings_about_files()))
        })
    }

    /// The reading commands that no expectation checks and no script has typed, in order.
    pub(crate) fn readings(&self) -> Vec<CommandRun> {
        commands::readings(self.run, &self.input.checked_commands)
    }

    /// True if so much downtime of a service is the sum of several outages.
    pub(crate) fn exceeds_last_outage(&self, service: &str, downtime: SimDuration) -> bool {
        let row = self.services.iter().find(|row| row.impact.name == service);
        let last = row.and_then(|row| row.impact.outages.last());
        last.is_some_and(|last| downtime > last.end.since(last.start) + SimDuration::from_secs(1))
    }
}
