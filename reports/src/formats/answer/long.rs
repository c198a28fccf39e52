//! The short form of a long run: its availability first, then what has cost most, and the assumptions last.
use sim_core::kernel::{Ratio, SimDuration, SimTime, SortIndirect};

use super::short::{ShortForm, spaced};
use super::{Room, findings, further_findings};
use crate::analysis::leadership::Leadership;
use crate::analysis::sites::availability::{SiteImpact, SiteMeter};
use crate::formats::document::Block;
use crate::formats::scenario::setup_line;
use crate::say;
use crate::wording::answer::{AnswerWords, Emphasis};
use crate::wording::pace::simulated_sentence;
use crate::wording::text::{Text, Tone, on_one_line, width};
use crate::wording::time::as_argument;

pub(super) fn parts(words: &AnswerWords<'_>, form: &ShortForm, room: Room) -> Vec<Block> {
    let (answer, locale) = (words.answer, words.locale);
    let meter = SiteMeter::new(words.recording, answer.run.view);
    let sites = by_availability(&meter);
    let mut parts = vec![Block::Line(Tone::Heading, availability_lead(words))];
    parts.extend(words.limits_of_year().into_iter().map(|(tone, sentence)| Block::Line(tone, sentence)));
    parts.push(Block::Gap);
    if let Some((worst, others)) = sites.split_first() {
        parts.extend(site(words, worst, room));
        for impact in others.iter().take(room.notes) {
            parts.push(Block::line(on_one_line(&words.site_headline(impact))));
        }
        let count = others.len().saturating_sub(room.notes);
        parts.extend((count > 0).then(|| Block::faint_line(say!(locale, "site-more", count))));
        parts.extend((!others.is_empty()).then_some(Block::Gap));
        let mut further = further_findings(words, room.findings.div_ceil(2));
        further.iter_mut().for_each(|entry| entry.finding.why.truncate(room.reasons));
        parts.extend(spaced(vec![Block::Incidents(further)]));
    } else {
        parts.extend(spaced(findings(words, room, Emphasis::Share)));
    }
    let leadership = Leadership::of(words.recording);
    if !leadership.quorum_losses.is_empty() {
        let [quorum, _] = leadership.sentences(locale);
        parts.push(Block::line(quorum));
    }
    parts.extend(worst_incident(words, form));
    if !answer.input.assumptions.is_empty() {
        parts.extend([
            Block::Gap,
            Block::line(on_one_line(&say!(
                locale,
                "answer-assumed",
                setup = setup_line(answer.run, locale),
                sentences = answer.input.assumptions.join(" ")
            ))),
        ]);
    }
    parts.extend(simulated_sentence(answer.run, locale).map(Block::faint_line));
    parts.push(Block::faint_line(say!(locale, "long-one-sample")));
    parts.push(Block::faint_line(say!(locale, "answer-details-long")));
    parts
}

fn by_availability<'a>(meter: &SiteMeter<'a>) -> Vec<SiteImpact<'a>> {
    let mut sites = meter.impacts();
    sites.retain(|impact| impact.availability().is_some());
    sites.sort_indirect_by_key(SiteImpact::availability);
    sites
}

/// The availability of the least available site, or else service, as a sentence.
pub(crate) fn availability_lead(words: &AnswerWords<'_>) -> String {
    let (answer, locale) = (words.answer, words.locale);
    let whole = words.recording.ended.since(SimTime::ZERO);
    let length = locale.rounded_span(whole);
    let meter = SiteMeter::new(words.recording, answer.run.view);
    let of_site = by_availability(&meter).into_iter().next().and_then(|impact| {
        Some((impact.site.name.clone(), words.site_share(&impact)?, impact.as_time(impact.lost())))
    });
    let of_service = || {
        let row =
            answer.services.iter().find(|row| row.is_worth_a_row() && row.impact.availability().is_some())?;
        let requests = row.impact.requests();
        let lost = Ratio::of(requests.harmed(), requests.total())
            .map(|share| SimDuration::from_nanos(share.scaled(whole.as_nanos())));
        Some((
            row.impact.name.clone(),
            row.availability_cell(locale).1,
            lost.unwrap_or(row.impact.unavailable_time()),
        ))
    };
    on_one_line(&match of_site.or_else(of_service) {
        Some((name, _, lost)) if lost.is_zero() => say!(locale, "answer-fully-available", name, length),
        Some((name, share, lost)) => {
            say!(locale, "answer-available", name, share, length, time = locale.rounded_span(lost))
        }
        None => words.capitalized(&words.lead()),
    })
}

/// What has cost a site how much, and the fix for the greatest cost.
fn site(words: &AnswerWords<'_>, impact: &SiteImpact<'_>, room: Room) -> Vec<Block> {
    let costs = &impact.costs[..impact.costs.len().min(room.reasons + 1)];
    let times: Vec<String> =
        costs.iter().map(|cost| words.locale.rounded_span(impact.as_time(cost.lost))).collect();
    let Some(margin) = times.iter().map(|time| width(time) + 2).max() else { return Vec::new() };
    let mut text = Text::new();
    for (rank, (cost, time)) in costs.iter().zip(&times).enumerate() {
        text.plain(format!("{}{time}  ", " ".repeat(margin - width(time))));
        text.begin_sentence();
        text.plain(on_one_line(&words.brief_site_cost(cost)));
        if let Some(place) = words.answer.input.places.of_service(&cost.service).filter(|_| rank == 0) {
            text.push(Tone::Faint, on_one_line(&format!(" ({}:{})", place.file, place.line)));
        }
        text.end_line();
    }
    let mut notes = Vec::from_iter(words.site_fix(impact));
    notes.extend(words.site_damage(impact).into_iter().map(|sentence| (Tone::Bad, sentence)));
    let mut parts = vec![Block::Prose(text), Block::Gap];
    if !notes.is_empty() {
        let lines = notes.into_iter().map(|(tone, sentence)| Block::Line(tone, on_one_line(&sentence)));
        parts.extend([Block::Nested(lines.collect()), Block::Gap]);
    }
    parts
}

/// The worst incident in a sentence, and the command that tells its story.
fn worst_incident(words: &AnswerWords<'_>, form: &ShortForm) -> Vec<Block> {
    let Some(index) = words.answer.ranked_incidents().first().copied() else { return Vec::new() };
    let (incidents, locale) = (&words.answer.incidents, words.locale);
    let sentence = words.incident(index).headline;
    let mut parts =
        vec![Block::line(say!(locale, "answer-worst-incident", count = incidents.len(), sentence))];
    if let Some(command) = &form.why_command {
        let at = as_argument(incidents[index].period.start);
        parts.push(Block::Nested(vec![Block::Command(format!("{command} incident --at {at}"))]));
    }
    parts
}
