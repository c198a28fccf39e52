//! The sites of a run as text and as JSON: their availability, what costs each most, and the fix for that.
use serde_json::{Value, json};
use sim_core::kernel::{Ratio, SortIndirect};

use crate::analysis::answer::RunAnswer;
use crate::analysis::sites::SiteList;
use crate::analysis::sites::availability::{SiteCost, SiteImpact, SiteMeter, SiteObstacle};
use crate::analysis::sites::fixes::SiteFix;
use crate::formats::document::{Block, Figure, Section, Topic};
use crate::formats::sites::site_json;
use crate::say;
use crate::wording::answer::{AnswerWords, cost_label};
use crate::wording::sites::{SITES_MAX, site_sentences};
use crate::wording::text::{ReportStyle, Tone};

/// The most costs that are named after the greatest, unless details are asked for.
const OTHER_COSTS_MAX: usize = 3;

/// The figures of the least available site, and the section with what each site needs and how available it was, the worst
/// first. Neither if the scenario has no `sites`.
pub(super) fn figures_and_section(
    words: &AnswerWords<'_>,
    style: ReportStyle,
) -> (Vec<Figure>, Option<Section>) {
    let (run, locale) = (words.answer.run, style.locale);
    let Some(list) = SiteList::of(run.view.setup()) else { return (Vec::new(), None) };
    let mut impacts = SiteMeter::new(run.recording, run.view).impacts();
    impacts.sort_indirect_by_key(SiteImpact::availability);
    let sites = impacts.iter().map(|impact| impact.site.clone()).collect();
    let limit = style.limit(SITES_MAX);
    let sentences = site_sentences(&SiteList { sites, left_out: list.left_out.clone() }, "", limit, locale);
    let mut parts: Vec<Block> = sentences.into_iter().map(Block::line).collect();
    for (index, impact) in impacts.iter().enumerate() {
        parts.extend((index <= limit).then_some(Block::Gap));
        let details = if index >= limit {
            Vec::new()
        } else {
            let alike = impacts[..index].iter().find(|other| have_same_greatest_cost(impact, other, words));
            explanation(words, impact, alike.map(|other| other.site.name.as_str()), style)
        };
        parts.push(Block::Statement { claim: (Tone::Heading, words.site_headline(impact)), details });
    }
    let limits = words.limits_of_year();
    parts.extend((!limits.is_empty()).then_some(Block::Gap));
    parts.extend(limits.into_iter().map(|(tone, sentence)| Block::Line(tone, sentence)));
    let figures = impacts.iter().find_map(|impact| figures(words, impact)).unwrap_or_default();
    (figures, Some(Section::titled(Topic::Services, say!(locale, "site-section"), parts)))
}

/// The availability of a site, and the downtime that it equals. None if the site was not measured.
fn figures(words: &AnswerWords<'_>, impact: &SiteImpact<'_>) -> Option<Vec<Figure>> {
    let locale = words.locale;
    let tone = if impact.lost() == 0 { Tone::Good } else { Tone::Bad };
    let figure = |column: &str, value| Figure {
        label: say!(locale, column),
        subject: Some(impact.site.name.clone()),
        value: (tone, value),
    };
    let time = locale.rounded_span(impact.as_time(impact.lost()));
    Some(vec![figure("column-availability", words.site_share(impact)?), figure("column-downtime", time)])
}

/// True if one obstacle of one service has cost both sites most, and neither has a fix with a figure of its own.
fn have_same_greatest_cost(first: &SiteImpact<'_>, second: &SiteImpact<'_>, words: &AnswerWords<'_>) -> bool {
    let has_own_figure = |impact: &SiteImpact<'_>| {
        matches!(words.answer.site_fixes.by_site.get(&impact.site.name), Some(SiteFix::Change(_, Some(_))))
    };
    let (Some(cost), Some(other)) = (first.costs.first(), second.costs.first()) else { return false };
    cost.service == other.service
        && cost.reason == other.reason
        && !has_own_figure(first)
        && !has_own_figure(second)
}

/// The sentences about what has cost a site most, its fix, and damaged data. `alike` is an earlier site with the same cause.
fn explanation(
    words: &AnswerWords<'_>,
    impact: &SiteImpact<'_>,
    alike: Option<&str>,
    style: ReportStyle,
) -> Vec<(Tone, String)> {
    let locale = style.locale;
    let time = |cost: &SiteCost| locale.rounded_span(impact.as_time(cost.lost));
    let mut sentences = Vec::new();
    if let Some((greatest, others)) = impact.costs.split_first() {
        if let Some(site) = alike {
            sentences.push((Tone::Plain, say!(locale, "site-greatest-alike", time = time(greatest), site)));
        } else {
            let clause = words.site_cost(greatest);
            sentences.push((Tone::Plain, say!(locale, "site-greatest", time = time(greatest), clause)));
            sentences.extend(words.site_fix(impact));
        }
        let mut parts = Vec::new();
        for cost in others.iter().take(style.limit(OTHER_COSTS_MAX)) {
            parts.push(format!("{} {}", time(cost), cost_label(cost, locale)));
        }
        if !parts.is_empty() {
            sentences.push((Tone::Faint, say!(locale, "site-next", costs = parts.join(", "))));
        }
    }
    sentences.extend(words.site_damage(impact).into_iter().map(|sentence| (Tone::Bad, sentence)));
    sentences
}

/// The list `sites`, as `docs/reference/sites.md` describes it. None if the scenario does not have that key.
pub(crate) fn sites_json(answer: &RunAnswer<'_>) -> Option<Value> {
    let run = answer.run;
    SiteList::of(run.view.setup())?;
    let mut objects = Vec::new();
    for impact in SiteMeter::new(run.recording, run.view).impacts() {
        let mut object = site_json(impact.site);
        object["availability"] = json!(impact.availability().map(Ratio::to_f64));
        object["unavailable_ns"] = impact.as_time(impact.lost()).as_nanos().into();
        object["costs"] = impact.costs.iter().map(|cost| cost_json(&impact, cost)).collect();
        object["fix"] = json!(answer.site_fixes.by_site.get(&impact.site.name).map(fix_json));
        objects.push(object);
    }
    Some(objects.into())
}

fn cost_json(impact: &SiteImpact<'_>, cost: &SiteCost) -> Value {
    let (obstacle, cause) = match cost.reason {
        SiteObstacle::Waits(kind) => (kind.name(), None),
        SiteObstacle::Absent => ("not-running", None),
        SiteObstacle::Data => ("lost-data", None),
        SiteObstacle::Failed(cause) => ("failed-requests", Some(cause.name())),
        SiteObstacle::Late => ("late-requests", None),
    };
    json!({ "service": cost.service, "obstacle": obstacle, "cause": cause, "time_ns": impact.as_time(cost.lost).as_nanos() })
}

fn fix_json(fix: &SiteFix) -> Value {
    let (kind, text, availability) = match fix {
        SiteFix::Change(text, availability) => ("change", Some(text), availability.map(Ratio::to_f64)),
        SiteFix::Application => ("application", None, None),
        SiteFix::Withheld(text) => ("none", Some(text), None),
        SiteFix::Unknown => ("none", None, None),
    };
    json!({ "kind": kind, "text": text, "availability": availability })
}
