//! The answer of a run in words: its first sentence, and a block for each finding.
mod costs;
mod events;
mod exposure;
mod fixes;
mod incidents;
mod reasons;
mod sites;
mod warnings;

use std::cell::OnceCell;

use sim_core::Recording;
use sim_core::kernel::{SimTime, SortedSet};
use sim_core::metrics::obstacles::{GapEnd, Recovery, Trigger};
use sim_core::model::{FactId, ServiceMode};

pub(crate) use self::costs::Emphasis;
pub(crate) use self::sites::cost_label;
use crate::analysis::answer::{Finding, Lead, RunAnswer, WarningTopic};
use crate::analysis::blame::{Evidence, Measure, Unit};
use crate::analysis::places::Place;
use crate::say;
use crate::wording::anomalies::outcome_sentence;
use crate::wording::display;
use crate::wording::entries::entry_clause;
use crate::wording::locale::Locale;
use crate::wording::obstacles::{ObstacleWords, tenths};
use crate::wording::remarks::Remark;
use crate::wording::text::on_one_line;

/// Puts the answer of a run into one language.
pub(crate) struct AnswerWords<'a> {
    pub(crate) answer: &'a RunAnswer<'a>,
    pub(crate) recording: &'a Recording,
    pub(crate) locale: Locale,
    /// The names of services and hosts, which keep their spelling at the beginning of a sentence.
    names: SortedSet<&'a str>,
    remarks: OnceCell<Vec<(WarningTopic, Remark)>>,
}

impl<'a> AnswerWords<'a> {
    pub(crate) fn new(answer: &'a RunAnswer<'a>, locale: Locale) -> Self {
        let (recording, objects) = (answer.run.recording, &answer.run.recording.census);
        let mut names: SortedSet<&str> = objects.names().hosts().map(|(_, name)| name).collect();
        names.extend(objects.services().map(|(_, service)| service.name.as_str()));
        names.extend(answer.run.view.setup().traffic.iter().map(|source| source.service.as_str()));
        AnswerWords {
            answer,
            recording,
            locale: locale.in_units(answer.input.time_unit),
            names,
            remarks: OnceCell::new(),
        }
    }

    /// What a reader needs to know first, in a sentence or two that begin in lower case.
    pub(crate) fn lead(&self) -> String {
        let locale = self.locale;
        on_one_line(&match self.answer.lead() {
            Lead::Finding(finding) => {
                let costs = self.costs(finding, Emphasis::Share);
                say!(locale, "answer-sentence", clause = costs.first().cloned().unwrap_or_default())
            }
            Lead::Recovery(recovery) => self.recovery_lead(recovery),
            Lead::NoLeader { period, lacked_quorum } => {
                let time = tenths(period.end.since(period.start), locale);
                let is_lasting = period.end == self.recording.ended;
                say!(locale, "answer-no-leader", time, lacked_quorum, is_lasting)
            }
            Lead::NodesDown { nodes, engines_run } => {
                let (names, count) =
                    self.list(nodes.iter().map(|node| self.recording.census.node_name(*node)));
                say!(locale, "answer-still-marked-down", names, count, engines_run)
            }
            Lead::WithoutTasks(name) => {
                let clause = say!(locale, "lasting-no-task", name);
                say!(locale, "answer-sentence", clause)
            }
            Lead::Work(outcome) => outcome_sentence(outcome, locale),
            Lead::Calm if self.recording.census.services().next().is_none() => {
                say!(locale, "answer-no-service")
            }
            Lead::Calm => match self.warnings().len() {
                0 if self.has_replaced_tasks() => say!(locale, "answer-never-any-down"),
                0 => say!(locale, "answer-calm"),
                count => say!(locale, "answer-calm-with-warnings", count),
            },
        })
    }

    /// True if replicas were missing for a moment, as in an update.
    fn has_replaced_tasks(&self) -> bool {
        let mut histories = self.answer.services.iter().flat_map(|row| &row.history);
        histories.any(|history| history.changes.iter().any(|(_, counts)| counts.lost > 0))
    }

    /// `web ran on 5 of 6 replicas for 15.9 s, after worker-2 crashed. It was never down.`
    fn recovery_lead(&self, recovery: &Recovery) -> String {
        let (locale, cost) = (self.locale, self.shortage(recovery));
        if recovery.trigger == Trigger::FirstStart {
            return say!(locale, "answer-sentence", clause = cost);
        }
        let after = self.event_before(recovery).map(|event| say!(locale, "answer-after", event));
        let sentence = say!(locale, "answer-headline", cost, after);
        say!(locale, "answer-never-down", sentence, others = self.answer.recoveries.len() - 1)
    }

    /// The fault or the command that has made a recovery necessary, as a clause: `worker-2 crashed`.
    pub(crate) fn event_before(&self, recovery: &Recovery) -> Option<String> {
        self.entry(match recovery.trigger {
            Trigger::FirstStart | Trigger::Failure => return None,
            Trigger::Fault(fault) => fault,
            Trigger::Drain(_) | Trigger::NodeLost(_) | Trigger::Replacement | Trigger::Stopped => {
                self.recording.origins.nearest(recovery.fact)?
            }
        })
    }

    /// `web ran on 5 of 6 replicas for 15.9 s`
    fn shortage(&self, recovery: &Recovery) -> String {
        let (locale, service) = (self.locale, &recovery.service);
        let time = tenths(recovery.breakdown.total(), locale);
        if recovery.end == GapEnd::Open {
            return say!(locale, "answer-still-lacks", service, time);
        }
        if recovery.trigger == Trigger::FirstStart && recovery.is_healed() {
            return say!(locale, "answer-slow-start", service, time);
        }
        if recovery.trigger == Trigger::Replacement && recovery.is_healed() {
            return say!(locale, "answer-slow-replacement", service, time);
        }
        let mode =
            self.recording.specs.until(service, recovery.period.start).next_back().map(|spec| spec.mode);
        let row = self.answer.services.iter().find(|row| row.impact.name == *service);
        match (mode, row.and_then(|row| row.constant_serving(&recovery.period))) {
            (Some(ServiceMode::Replicated { replicas: desired }), Some(serving)) if serving < desired => {
                say!(locale, "answer-fewer-replicas", service, serving, desired, time)
            }
            _ => say!(locale, "answer-lacked-replicas", service, time),
        }
    }

    /// What a run without the trigger has shown, and whether that qualifies the cause.
    fn evidence(&self, finding: &Finding) -> Option<(String, bool)> {
        let attribution = finding.attribution.filter(|_| !finding.triggers.is_empty())?;
        let checked = attribution.checked?;
        if checked.is_qualified() {
            let line = self.cause(attribution).evidence_line(self.locale)?;
            // That it took an earlier entry too does not weaken the reasons.
            let is_qualifier = checked.is_partial || !matches!(checked.evidence, Evidence::Confirmed { .. });
            return Some((self.sentence(&line), is_qualifier));
        }
        let is_about_all = matches!(attribution.unit, Unit::Requests(Measure::Failed))
            && checked.amount == finding.cost.requests.failed;
        if !is_about_all || finding.triggers.len() != 1 {
            return None;
        }
        let is_fault = self.answer.losses.faults.find(attribution.blame.entry?).is_some();
        if let Evidence::Shifts { total, total_without, .. } = checked.evidence {
            return (total_without >= total)
                .then(|| (say!(self.locale, "answer-without-shifts", is_fault), true));
        }
        let Evidence::Confirmed { without: count, .. } = checked.evidence else { return None };
        Some((say!(self.locale, "answer-without", is_fault, count), false))
    }

    /// The block of a finding.
    pub(crate) fn finding(&self, finding: &Finding, emphasis: Emphasis) -> display::Finding {
        let locale = self.locale;
        let costs = self.costs(finding, emphasis);
        let (main, others) = costs.split_at(costs.len().min(1));
        let headline =
            say!(locale, "answer-headline", cost = locale.conjoin(main), after = self.triggers(finding));
        let mut why =
            finding.failed_commands.first().map(|command| self.refusal(command)).unwrap_or_default();
        for reason in &finding.reasons {
            why.extend(self.reason(reason, finding));
        }
        why.extend(self.detail(finding));
        if let Some((evidence, is_qualifier)) = self.evidence(finding) {
            why.insert(if is_qualifier { why.len().min(1) } else { why.len() }, evidence);
        }
        display::Finding {
            further_costs: (!others.is_empty())
                .then(|| say!(locale, "answer-also", costs = locale.conjoin(others))),
            why,
            fixes: self.fixes(finding).into_iter().map(|(fix, _)| fix).collect(),
            ..display::Finding::in_locale(finding.severity, self.capitalized(&headline), locale)
        }
    }

    /// `after worker-1 crashed at 30 s (line 6)`. It claims no cause.
    fn triggers(&self, finding: &Finding) -> Option<String> {
        let locale = self.locale;
        let dated = |entry: &FactId| self.dated_entry(*entry);
        match &finding.triggers[..] {
            [] => None,
            [only] => Some(say!(locale, "answer-after", event = dated(only)?)),
            [first, second] => {
                Some(say!(locale, "answer-after-both", first = dated(first)?, second = dated(second)?))
            }
            [first, later @ ..] => {
                Some(say!(locale, "answer-after-many", first = dated(first)?, count = later.len()))
            }
        }
    }

    /// `worker-1 crashed at 30 s (line 6)`
    fn dated_entry(&self, entry: FactId) -> Option<String> {
        let at = self.moment(self.recording.fact(entry)?.time);
        let place = self.answer.input.places.of_entry(entry).map(|place| self.place(place));
        Some(say!(self.locale, "answer-dated", event = self.entry(entry)?, at, place))
    }

    /// `worker-1 crashed`
    fn entry(&self, entry: FactId) -> Option<String> {
        entry_clause(entry, self.answer.run, &self.answer.losses.faults, self.locale)
    }

    /// `line 6` in the file of the scenario, and else `stack.yml:6`.
    fn place(&self, place: &Place) -> String {
        if place.file == self.answer.run.scenario.file {
            say!(self.locale, "answer-line", line = place.line.to_string())
        } else {
            format!("{}:{}", place.file, place.line)
        }
    }

    /// A time in a sentence: `30 s`, `45.9 s`, `day 28 14:56`.
    pub(crate) fn moment(&self, time: SimTime) -> String {
        self.locale.moment(time)
    }

    pub(crate) fn obstacles(&self) -> ObstacleWords<'a> {
        ObstacleWords::of(self.answer.run, self.locale)
    }

    /// A clause as a sentence on one line.
    pub(crate) fn sentence(&self, clause: &str) -> String {
        self.capitalized(&say!(self.locale, "answer-sentence", clause))
    }

    /// A text on one line, with a capital unless it begins with a name.
    pub(crate) fn capitalized(&self, text: &str) -> String {
        let mut text = on_one_line(text);
        let word = text.split([' ', ',']).next().unwrap_or_default();
        // Tasks and other nodes of a host are named after their service and their host.
        let stem = word.split(['.', '#', '\'']).next().unwrap_or_default();
        if !self.names.contains(word)
            && !self.names.contains(stem)
            && let Some(first) = text.get_mut(..1)
        {
            first.make_ascii_uppercase();
        }
        text
    }

    /// A list of names.
    fn list(&self, names: impl IntoIterator<Item = String>) -> (String, u64) {
        let list = self.locale.enumerate(names);
        (list.text, list.distinct as u64)
    }
}
