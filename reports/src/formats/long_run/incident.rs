//! One incident of a run in full: its cost and cause, the faults that came before, and its part of the story.
use std::ops::Range;

use serde_json::{Value, json};
use sim_core::Recording;
use sim_core::kernel::{SimDuration, SimTime, SortIndirect, SortedMap};
use sim_core::metrics::conditions::Conditions;
use sim_core::metrics::counterfactual::Omitted;
use sim_core::metrics::impact::ServiceImpact;

use crate::analysis::answer::RunAnswer;
use crate::analysis::incidents::Incident;
use crate::analysis::run::DAY;
use crate::formats::answer::incident_json;
use crate::wording::answer::AnswerWords;
use crate::wording::locale::Locale;
use crate::wording::story::story_between_in;
use crate::wording::text::{ReportStyle, Screen, Text, Tone};
use crate::{Run, say};

/// Reports give the times of incidents in whole minutes.
const MINUTE: SimDuration = SimDuration::from_secs(60);

/// One incident of a run, as `why` answers for it.
pub struct IncidentReport<'a> {
    run: &'a Run<'a>,
    answer: RunAnswer<'a>,
    /// Its index in the answer.
    index: usize,
    /// The run without its cause, if that was made.
    without_cause: Option<Recording>,
    locale: Locale,
}

/// What the period of an incident has cost its services in some run.
struct Harm {
    /// The longest of any service.
    downtime: SimDuration,
    lost_requests: u64,
}

impl<'a> IncidentReport<'a> {
    /// The incident that is nearest to a time, or else the worst one. None if the run has no incident.
    #[must_use]
    pub fn of(run: &'a Run<'a>, at: Option<SimTime>, locale: Locale) -> Option<Self> {
        let answer = RunAnswer::of(run);
        let index = nearest(&answer.incidents, at)?;
        Some(IncidentReport { run, answer, index, without_cause: None, locale })
    }

    fn incident(&self) -> &Incident {
        &self.answer.incidents[self.index]
    }

    /// Checks its cause, if that is a fault. `run_without` returns the run that lacks some entries, if it can be made.
    pub fn check(&mut self, run_without: impl FnOnce(Vec<Omitted>) -> Option<Recording>) {
        let faults = &self.answer.losses.faults;
        if let Some(group) = self.incident().entry().and_then(|entry| faults.find(entry)) {
            self.without_cause = run_without(group.facts.iter().copied().map(Omitted::Entry).collect());
        }
    }

    /// The text for a terminal of this size.
    #[must_use]
    pub fn text(&self, screen: Option<Screen>) -> Text {
        let (incident, locale) = (self.incident(), self.locale);
        let mut text = Text::new();
        text.line(
            Tone::Heading,
            say!(locale, "long-incident", at = locale.day_and_minute(incident.period.start)),
        );
        AnswerWords::new(&self.answer, locale).incident(self.index).write("", locale, &mut text);
        text.line(Tone::Plain, self.evidence().unwrap_or_else(|| say!(locale, "long-unchecked")));
        let earlier = self.faults_in_force();
        if !earlier.is_empty() {
            text.line(Tone::Plain, say!(locale, "long-in-force", faults = locale.enumerate(earlier).text));
        }
        text.section(&say!(locale, "report-story"));
        text.append(self.story());
        ReportStyle { locale, screen, ..ReportStyle::default() }.fit(text)
    }

    /// The incident as the JSON of a run has it, with `without_cause`, `faults_in_force` and `story`. The locale must be English.
    #[must_use]
    pub fn json(&self) -> Value {
        let mut json = incident_json(&AnswerWords::new(&self.answer, self.locale), self.index);
        let without_cause = self.without_cause.as_ref().map(|recording| self.harm_in(recording));
        json["without_cause"] = without_cause
            .map(|harm| json!({ "downtime_ns": harm.downtime.as_nanos(), "requests_not_in_time": harm.lost_requests }))
            .into();
        json["faults_in_force"] = self.faults_in_force().into();
        json["story"] = self.story().to_string().lines().map(str::trim).collect();
        json
    }

    /// What the same period costs without the cause.
    fn evidence(&self) -> Option<String> {
        let locale = self.locale;
        let (without, with) = (self.harm_in(self.without_cause.as_ref()?), self.harm_in(self.run.recording));
        let mut parts = Vec::new();
        if with.lost_requests > 0 {
            parts.push(say!(
                locale,
                "long-lost-instead",
                without = without.lost_requests,
                with = with.lost_requests
            ));
        }
        if !with.downtime.is_zero() {
            let [without, with] = [without, with].map(|harm| locale.short_span(harm.downtime));
            parts.push(say!(locale, "long-down-instead", without, with));
        }
        (!parts.is_empty()).then(|| say!(locale, "long-without-fault", harm = locale.conjoin(&parts)))
    }

    fn harm_in(&self, recording: &Recording) -> Harm {
        let Range { start, end } = self.incident().period;
        let mut impacts =
            recording.impact_during(SimTime::from_secs(start.since(SimTime::ZERO).as_secs())..end);
        impacts.retain(|impact| self.incident().services.contains(&impact.name));
        Harm {
            downtime: impacts.iter().map(ServiceImpact::unavailable_time).max().unwrap_or_default(),
            lost_requests: impacts.iter().map(|impact| impact.requests().harmed()).sum(),
        }
    }

    /// From its cause, unless that is long ago, until the swarm has settled after it.
    fn told_period(&self) -> Range<SimTime> {
        let Range { start, end } = self.incident().period;
        let caused = self
            .incident()
            .entry()
            .and_then(|entry| self.run.recording.fact(entry))
            .map(|record| record.time);
        let shortly_before = SimTime::ZERO + start.since(SimTime::ZERO).saturating_sub(MINUTE);
        caused.filter(|time| start.since(*time) < DAY).map_or(shortly_before, |time| time.min(start))
            ..end + MINUTE
    }

    fn story(&self) -> Text {
        let period = self.told_period();
        story_between_in(self.run.recording, period.start, period.end, self.locale)
    }

    /// The faults that began before its story and have not been repaired then, each with its time.
    fn faults_in_force(&self) -> Vec<String> {
        let (recording, locale, time) = (self.run.recording, self.locale, self.told_period().start);
        let conditions = Conditions::at(time, &recording.census);
        let index = &self.answer.losses.faults;
        let faults = self.run.view.setup().hosts.ids().flat_map(|host| conditions.around(host));
        let groups = faults.filter(|fault| fault.time < time).map(|fault| index.group(fault.id));
        let distinct: SortedMap<_, _> = groups.map(|group| (group.facts[0], group)).collect();
        let mut named: Vec<_> =
            distinct.values().map(|group| (group.time, group.noun(recording, locale))).collect();
        named.sort_indirect();
        named
            .into_iter()
            .map(|(time, fault)| say!(locale, "loss-fault", fault, at = locale.time(time)))
            .collect()
    }
}

fn nearest(incidents: &[Incident], at: Option<SimTime>) -> Option<usize> {
    let mut indices = 0..incidents.len();
    let Some(at) = at else { return indices.next() };
    indices.min_by_key(|index| {
        let period = &incidents[*index].period;
        let distance = period.start.since(at).saturating_sub(MINUTE).max(at.since(period.end));
        (distance, period.start.since(at).max(at.since(period.start)))
    })
}
