//! All the harm of a run, in a form that can be compared with another run of a changed scenario.
use std::mem::{Discriminant, discriminant};
use std::ops::Range;

use reports::analysis::anomalies::Anomaly;
use reports::analysis::data_notes::{data_notes, is_harm};
use reports::analysis::remedy::HarmMeasure;
use reports::analysis::roles::Roles;
use reports::analysis::setbacks::{Setback, SetbackKind};
use reports::{Run, ScenarioInfo};
use scenarios::runner::{RunOutcome, Verdict};
use sim_core::Recording;
use sim_core::kernel::{SimDuration, SimTime, SortedMap, SortedSet};
use sim_core::metrics::obstacles::{Trigger, UpdateOutcome};
use sim_core::model::obstacle::ObstacleKind;
use sim_core::model::{DataEvent, Fact, ObjectId};

/// A manager that joins counts before it runs, and can cost the quorum for a shorter time than this.
const JOIN_TIME: SimDuration = SimDuration::from_secs(1);

/// The harm of one run.
#[derive(Debug, Default)]
pub struct RunHarm {
    /// For each measure and service, amounts with the times at which their harm began. The empty name is the cluster.
    amounts: SortedMap<(HarmMeasure, String), Vec<(SimTime, u64)>>,
    /// Each harm to data, with its service.
    data: Vec<(String, Discriminant<DataEvent>)>,
    /// The requests of users that were answered in time.
    pub(crate) answered: u64,
    /// The services from which a fault has taken a replica.
    pub(crate) struck: SortedSet<String>,
    /// The services whose tasks keep failing at the end.
    pub(crate) failing: SortedSet<String>,
    /// The services that at the end have found no node for a replica which a fault has taken.
    pub(crate) without_node: SortedSet<String>,
    /// How long each round of maintenance has taken. None if it has not finished.
    pub(crate) round_lengths: Vec<Option<SimDuration>>,
}

impl RunHarm {
    /// Measures a run, which must have kept its facts.
    #[must_use]
    pub fn of(outcome: &RunOutcome) -> Self {
        let (recording, info) = (&outcome.recording, ScenarioInfo::default());
        let run = Run::new(&info, recording, &outcome.simulation);
        let roles = Roles::of(recording, run.view);

        let mut harm = RunHarm::default();
        let rounds = scenarios::maintenance::rounds(run.view.setup());
        harm.round_lengths = rounds.map(|(round, played)| Some(played.ended?.since(round.at))).collect();
        harm.add_impact(recording, &roles);
        harm.add_unfinished_updates(recording);
        for setback in Setback::all(recording, &roles) {
            harm.add_setback(&setback, recording);
        }
        for anomaly in Anomaly::all(&run, &roles) {
            harm.add_anomaly(&anomaly);
        }

        for (service, note) in
            data_notes(recording.volumes().notes(), &recording.census).filter(|(_, note)| is_harm(note))
        {
            harm.add(HarmMeasure::Data, service, note.time, 1);
            harm.data.push((service.to_owned(), discriminant(&note.fact.event)));
        }
        for record in &recording.facts {
            if let Fact::Command { command, .. } = record.fact
                && !recording.command_details(command).errors.is_empty()
            {
                harm.add(HarmMeasure::FailedCommands, "", record.time, 1);
            }
        }
        for judgement in outcome.judgements.iter().filter(|judgement| judgement.verdict == Verdict::Failed) {
            harm.add(HarmMeasure::Expectation(judgement.at.joined_line()), "", recording.ended, 1);
        }
        harm
    }

    /// The amount of one measure for some services, in the whole run.
    #[must_use]
    pub fn total(&self, measure: HarmMeasure, services: &[String]) -> u64 {
        self.during(measure, services, &(SimTime::ZERO..SimTime::FAR_FUTURE))
    }

    /// The amount that began in a period. A state at the end, a longest time and a percentile belong to every period.
    pub(crate) fn during(&self, measure: HarmMeasure, services: &[String], period: &Range<SimTime>) -> u64 {
        let amounts =
            services.iter().filter_map(|service| self.amounts.get(&(measure, service.clone()))).flatten();
        match adds_up(measure) {
            true => amounts.filter(|(time, _)| period.contains(time)).map(|(_, amount)| amount).sum(),
            false => amounts.map(|(_, amount)| *amount).max().unwrap_or(0),
        }
    }

    /// Each measure and service with any harm.
    pub(crate) fn kinds(&self) -> impl Iterator<Item = &(HarmMeasure, String)> {
        self.amounts.keys()
    }

    /// True if data suffers a harm that the other run does not have, or has less often.
    pub(crate) fn harms_more_data_than(&self, other: &RunHarm) -> bool {
        let count = |run: &RunHarm, harm| run.data.iter().filter(|known| *known == harm).count();
        self.data.iter().any(|harm| count(self, harm) > count(other, harm))
    }

    fn add(&mut self, measure: HarmMeasure, service: &str, time: SimTime, amount: u64) {
        if amount > 0 {
            self.amounts.entry((measure, service.to_owned())).or_default().push((time, amount));
        }
    }

    fn add_impact(&mut self, recording: &Recording, roles: &Roles) {
        let whole_run = SimTime::ZERO..recording.ended;
        for impact in recording.impact() {
            let service = impact.name.as_str();
            for outage in impact.outages.iter().filter(|outage| roles.is_outage(service, outage)) {
                self.add(
                    HarmMeasure::Downtime,
                    service,
                    outage.start,
                    outage.end.since(outage.start).as_nanos(),
                );
            }
            if roles.is_outage(service, &whole_run) {
                let began =
                    SimTime::ZERO + recording.ended.since(SimTime::ZERO).saturating_sub(impact.failed_start);
                self.add(HarmMeasure::Downtime, service, began, impact.failed_start.as_nanos());
            }

            for (source, outcomes) in &impact.sources {
                let tally = &recording.tallies[source.index()];
                for (second, counts) in tally.seconds() {
                    self.add(HarmMeasure::Requests, service, second, counts.failed() + counts.late());
                    self.add(HarmMeasure::FailedRequests, service, second, counts.failed());
                }
                self.add(HarmMeasure::Requests, service, recording.ended, outcomes.overdue);
                self.add(
                    HarmMeasure::Latency,
                    service,
                    SimTime::ZERO,
                    tally.latency(99).unwrap_or_default().as_nanos(),
                );
                self.answered += outcomes.in_time;
            }
        }
    }

    /// An update that never ends would lose no requests either.
    fn add_unfinished_updates(&mut self, recording: &Recording) {
        for (id, service) in recording.census.services().filter(|(_, service)| !service.removed) {
            let last = recording.obstacles().updates(id).last();
            let is_unfinished = last.is_some_and(|update| update.outcome == UpdateOutcome::InProgress);
            self.add(HarmMeasure::Unrecovered, &service.name, recording.ended, u64::from(is_unfinished));
        }
    }

    fn add_setback(&mut self, setback: &Setback, recording: &Recording) {
        let service = setback.service.map(|id| recording.census.service_name(id)).unwrap_or_default();
        let mut add = |measure, amount| self.add(measure, &service, setback.period.start, amount);
        add(HarmMeasure::TaskFailures, u64::from(setback.failure.is_some()));

        match &setback.kind {
            SetbackKind::Quorum => {
                let length = setback.period.end.since(setback.period.start);
                add(HarmMeasure::NoQuorum, if length < JOIN_TIME { 0 } else { length.as_nanos() });
            }
            SetbackKind::Nodes(_) => add(HarmMeasure::Unrecovered, 1),
            SetbackKind::Update(_) => {
                add(HarmMeasure::FailedUpdates, 1);
                add(HarmMeasure::Unrecovered, u64::from(setback.is_lasting));
            }
            SetbackKind::NeedlessRestart(_) => add(HarmMeasure::NeedlessRestarts, 1),
            SetbackKind::Replicas(recovery) => {
                // A replica that still starts at the end has not been shown to work. A global service wants none on a lost node.
                let is_wanted = recovery
                    .remaining
                    .is_none_or(|remaining| remaining.kind != ObstacleKind::NodeUnavailable);
                add(HarmMeasure::Unrecovered, u64::from(setback.is_lasting && is_wanted));
                add(
                    HarmMeasure::MissingReplicas,
                    if is_wanted { recovery.breakdown.total().as_nanos() } else { 0 },
                );
                if setback.is_lasting && setback.failure.is_some() {
                    self.failing.insert(service.clone());
                }
                if matches!(recovery.trigger, Trigger::Fault(_)) {
                    if recovery
                        .remaining
                        .is_some_and(|remaining| remaining.kind == ObstacleKind::NoSuitableNode)
                    {
                        self.without_node.insert(service.clone());
                    }
                    self.struck.insert(service);
                }
            }
        }
    }

    fn add_anomaly(&mut self, anomaly: &Anomaly) {
        for measure in HarmMeasure::of_anomaly(anomaly) {
            let amount = match measure.is_time() {
                true => anomaly.worst.end.since(anomaly.worst.start).as_nanos(),
                false if adds_up(measure) => anomaly.count,
                false => 1,
            };
            self.add(measure, &anomaly.service, anomaly.period.start, amount);
        }
    }
}

/// False if the greatest amount counts instead of the sum.
pub(crate) fn adds_up(measure: HarmMeasure) -> bool {
    use HarmMeasure::{Expectation, Latency, RanTwice, TaskFailures, Unrecovered};
    !matches!(measure, Unrecovered | RanTwice | Latency | TaskFailures | Expectation(_))
}
