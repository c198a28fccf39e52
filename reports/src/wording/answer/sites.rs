//! The availability of a site, what has cost it most, and the fix for that.
use sim_core::metrics::obstacles::ObstacleTime;
use sim_core::model::obstacle::Obstacle;
use sim_core::model::{DataState, FailureCause};

use super::AnswerWords;
use crate::analysis::sites::availability::{SiteCost, SiteImpact, SiteObstacle};
use crate::analysis::sites::fixes::SiteFix;
use crate::wording::locale::Locale;
use crate::wording::obstacles::obstacle_label;
use crate::wording::text::Tone;
use crate::wording::words::cause_name;
use crate::{on_one_line, say};

impl AnswerWords<'_> {
    /// `99.9 % of requests`. None if the site was not measured.
    pub(crate) fn site_share(&self, impact: &SiteImpact<'_>) -> Option<String> {
        let unit = if impact.is_of_requests { "overview-of-requests" } else { "overview-of-time" };
        Some(say!(self.locale, unit, share = impact.availability()?.percent_text()))
    }

    /// `shop: available for 99.9 % of requests, which equals 8 h of downtime`
    pub(crate) fn site_headline(&self, impact: &SiteImpact<'_>) -> String {
        let (locale, name) = (self.locale, &impact.site.name);
        let Some(share) = self.site_share(impact) else { return say!(locale, "site-unmeasured", name) };
        say!(locale, "site-figure", name, share, time = locale.rounded_span(impact.as_time(impact.lost())))
    }

    /// One cost of a site as a clause, with the details of its longest case.
    pub(crate) fn site_cost(&self, cost: &SiteCost) -> String {
        let (locale, service) = (self.locale, &cost.service);
        if let Some(ObstacleTime { obstacle, task, .. }) = cost.example {
            let label = obstacle_label(obstacle.kind(), locale);
            return say!(
                locale,
                "site-waits",
                service,
                label,
                clause = self.obstacles().clause(service, obstacle, task)
            );
        }
        match cost.reason {
            SiteObstacle::Waits(_) | SiteObstacle::Absent => say!(locale, "site-absent", service),
            SiteObstacle::Data => say!(locale, "site-without-data", service),
            SiteObstacle::Failed(FailureCause::EntryDown) => say!(locale, "site-entry-down"),
            SiteObstacle::Failed(FailureCause::BlackHole) => say!(locale, "site-black-hole"),
            SiteObstacle::Failed(_) | SiteObstacle::Late => {
                say!(locale, "site-requests", label = cost_label(cost, locale))
            }
        }
    }

    /// Like [`Self::site_cost`], in few words.
    pub(crate) fn brief_site_cost(&self, cost: &SiteCost) -> String {
        let (locale, service) = (self.locale, &cost.service);
        let SiteObstacle::Waits(kind) = cost.reason else { return self.site_cost(cost) };
        match cost.example.map(|example| example.obstacle) {
            Some(Obstacle::NoSuitableNode(refusal)) => {
                say!(locale, "site-down-no-node", service, reason = self.obstacles().past_refusal(refusal))
            }
            Some(Obstacle::Undetected { .. }) => say!(locale, "site-down-unnoticed", service),
            _ => say!(locale, "site-down", service, label = obstacle_label(kind, locale)),
        }
    }

    /// The sentence about what helps against the greatest cost of a site, if that was looked for.
    pub(crate) fn site_fix(&self, impact: &SiteImpact<'_>) -> Option<(Tone, String)> {
        let fix =
            self.answer.site_fixes.by_site.get(&impact.site.name).filter(|_| !impact.costs.is_empty())?;
        Some(fix_sentence(fix, impact, self.locale))
    }

    /// What limits the figures of a year: mistakes that they do not count, and the assumed number of nodes.
    pub(crate) fn limits_of_year(&self) -> Vec<(Tone, String)> {
        let uncounted =
            self.answer.input.uncounted.iter().map(|sentence| (Tone::Fault, on_one_line(sentence)));
        let on_single_node = self.answer.site_fixes.on_single_node.map(|availability| {
            (Tone::Plain, say!(self.locale, "site-on-single-node", share = availability.percent_text()))
        });
        uncounted.chain(on_single_node).collect()
    }

    /// A sentence for each service of a site whose data is damaged.
    pub(crate) fn site_damage(&self, impact: &SiteImpact<'_>) -> Vec<String> {
        let is_damaged =
            |service: &&String| self.recording.volumes().state_of(service) == Some(DataState::Damaged);
        impact
            .site
            .data
            .iter()
            .filter(is_damaged)
            .map(|service| say!(self.locale, "site-damaged", service))
            .collect()
    }
}

fn fix_sentence(fix: &SiteFix, impact: &SiteImpact<'_>, locale: Locale) -> (Tone, String) {
    let service = &impact.costs[0].service;
    match fix {
        SiteFix::Change(fix, None) => (Tone::Plain, say!(locale, "site-fix-untried", fix)),
        SiteFix::Change(fix, Some(with)) if Some(*with) > impact.availability() => {
            (Tone::Good, say!(locale, "site-fix", fix, share = with.percent_text()))
        }
        SiteFix::Change(fix, Some(with)) => {
            (Tone::Plain, say!(locale, "site-fix-fails", fix, share = with.percent_text()))
        }
        SiteFix::Application => (Tone::Plain, say!(locale, "site-fix-application", service)),
        SiteFix::Withheld(reason) => (Tone::Plain, say!(locale, "site-fix-withheld", reason)),
        SiteFix::Unknown => (Tone::Plain, say!(locale, "site-fix-unknown")),
    }
}

/// `restart delay (web)`
pub(crate) fn cost_label(cost: &SiteCost, locale: Locale) -> String {
    let of_service = match cost.reason {
        SiteObstacle::Waits(kind) => obstacle_label(kind, locale),
        SiteObstacle::Absent => say!(locale, "site-label-absent"),
        SiteObstacle::Data => say!(locale, "site-label-data"),
        SiteObstacle::Failed(cause) => {
            return say!(locale, "site-label-failed", cause = cause_name(cause, locale));
        }
        SiteObstacle::Late => return say!(locale, "site-label-late"),
    };
    format!("{of_service} ({})", cost.service)
}
