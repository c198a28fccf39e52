//! One incident of a run in full: its cost and cause, the faults that came before, and its part of the story.
use std::collections::BTreeSet;
use std::ops::Range;

use serde_json::Value;
use sim_core::internal::Conditions;
use sim_core::kernel::{SimDuration, SimTime};
use sim_core::model::FactId;

use crate::fault_groups::FaultIndex;
use crate::incidents::{Incident, incidents};
use crate::locale::Locale;
use crate::story::story_between_in;
use crate::text::{ReportStyle, Text, Tone};
use crate::time::DAY;
use crate::{Run, say};

/// Reports give the times of incidents in whole minutes.
const MINUTE: SimDuration = SimDuration::from_secs(60);

/// An incident, as `why` answers for it.
pub struct IncidentReport {
    /// For the terminal.
    pub text: Text,
    /// The incident as the JSON of a run has it, with `faults_in_force` and `story`. In English only if the text is.
    pub json: Value,
}

/// The command or fault that the rules blame for the incident that [`IncidentReport::of`] reports.
#[must_use]
pub fn entry_of_incident(run: &Run<'_>, at: Option<SimTime>) -> Option<FactId> {
    nearest(incidents(run, &[], Locale::ENGLISH), at)?.entry
}

impl IncidentReport {
    /// The incident that is nearest to a time, or else the worst one. None if the run has no incident.
    #[must_use]
    pub fn of(run: &Run<'_>, at: Option<SimTime>, style: ReportStyle) -> Option<Self> {
        let locale = style.locale;
        let incident = nearest(incidents(run, &[], locale), at)?;
        let period = told_period(&incident, run);
        let earlier = faults_in_force(run, period.start, locale);
        let story = story_between_in(run.recording, period.start, period.end, locale);

        let mut json = incident.json();
        json["faults_in_force"] = earlier.clone().into();
        json["story"] = story.to_string().lines().map(str::trim).collect();

        let mut text = Text::new();
        text.line(
            Tone::Heading,
            say!(locale, "long-incident", at = locale.day_and_minute(incident.period.start)),
        );
        text.line(Tone::Plain, incident.sentence(locale));
        if !earlier.is_empty() {
            text.line(Tone::Plain, say!(locale, "long-in-force", faults = locale.enumerate(earlier).text));
        }
        text.section(&say!(locale, "report-story"));
        text.append(story);
        Some(IncidentReport { text: style.fit(text), json })
    }
}

fn nearest(incidents: Vec<Incident>, at: Option<SimTime>) -> Option<Incident> {
    let Some(at) = at else { return incidents.into_iter().next() };
    incidents.into_iter().min_by_key(|Incident { period, .. }| {
        let distance = period.start.since(at).saturating_sub(MINUTE).max(at.since(period.end));
        (distance, period.start.since(at).max(at.since(period.start)))
    })
}

/// From the cause of an incident, unless that is long ago, until the swarm has settled after it.
fn told_period(incident: &Incident, run: &Run<'_>) -> Range<SimTime> {
    let Range { start, end } = incident.period;
    let caused = incident.entry.and_then(|entry| run.recording.fact(entry)).map(|record| record.time);
    let shortly_before = SimTime::ZERO + start.since(SimTime::ZERO).saturating_sub(MINUTE);
    caused.filter(|time| start.since(*time) < DAY).map_or(shortly_before, |time| time.min(start))
        ..end + MINUTE
}

/// The faults that began before a time and have not been repaired, each with its time.
fn faults_in_force(run: &Run<'_>, time: SimTime, locale: Locale) -> Vec<String> {
    let conditions = Conditions::at(time, &run.recording.census);
    let index = FaultIndex::of(run.recording, locale);
    let faults = run.view.setup().hosts.ids().flat_map(|host| conditions.around(host));
    let groups = faults.filter(|fault| fault.time < time).map(|fault| index.group(fault.id));
    let distinct: BTreeSet<_> = groups.map(|group| (group.time, &group.noun)).collect();
    distinct
        .into_iter()
        .map(|(time, fault)| say!(locale, "loss-fault", fault, at = locale.time(time)))
        .collect()
}
