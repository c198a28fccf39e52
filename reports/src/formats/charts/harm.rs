//! The chart of a long run: how the harm to each site or service adds up over time, by obstacle, against its error budget.
use std::ops::Range;

use plotters::prelude::*;
use sim_core::kernel::{Ppm, Ratio, SimDuration, SimTime, SortIndirect, SortedMap};
use sim_core::metrics::impact::{RequestOutcomes, ServiceImpact};
use sim_core::model::{ObjectId, TrafficId};

use super::canvas::{HARM, HARM_PALE, INK, RUN_PALE, SOFT, Swatch, elided, number};
use super::frame::{Chart, keep_first};
use super::layout::COLUMNS;
use super::panel::{Layer, Panel, Point};
use super::scale::Scale;
use crate::analysis::answer::RunAnswer;
use crate::analysis::incidents::Incident;
use crate::analysis::run::is_long_run;
use crate::analysis::sites::SiteList;
use crate::analysis::sites::availability::{SiteImpact, SiteMeter};
use crate::formats::document::Svg;
use crate::wording::answer::{AnswerWords, cost_label};
use crate::wording::locale::Locale;
use crate::{Run, say};

/// The file of the chart in a report.
pub const HARM_CHART: &str = "harm.svg";
const PANELS_MAX: usize = 4;
const HEIGHT: i32 = 240;
/// The last one is for all further obstacles.
const COLOURS: [RGBColor; 4] = [HARM, RUN_PALE, HARM_PALE, SOFT];
/// The axis ends at so many times the harm at most, so that the harm stays readable.
const BUDGET_IN_VIEW: f64 = 2.0;

/// What an objective allows a service over the whole run.
#[derive(Clone, Copy, Debug)]
pub enum ErrorBudget {
    /// The least availability.
    Availability(Ppm),
    /// The most downtime.
    Downtime(SimDuration),
}

/// Amounts of harm, each spread over its period.
type Amounts = Vec<(Range<SimTime>, f64)>;

/// The harm to a site or a service.
struct Harm {
    name: String,
    /// True if the amounts are requests, and false if they are minutes.
    is_of_requests: bool,
    /// All requests, or all time.
    whole: f64,
    lost: f64,
    /// The smallest share of `whole` that an objective allows.
    objective: Option<f64>,
    by_obstacle: Vec<(String, Amounts)>,
}

/// The chart as SVG. `budgets` are by service. None unless the run is long, and has lost requests or uptime.
#[must_use]
pub fn harm_chart(answer: &RunAnswer<'_>, budgets: &[(String, ErrorBudget)], locale: Locale) -> Option<Svg> {
    let run = answer.run;
    if !is_long_run(run.view.setup()) {
        return None;
    }
    let mut harms = harm_to_sites(run, locale);
    let message = if harms.is_empty() { "chart-hidden-services" } else { "chart-hidden-panels" };
    harms.extend(harm_to_services(answer, budgets, locale));
    let notes = Vec::from_iter(keep_first(&mut harms, PANELS_MAX, message, locale, |_| ()));
    let panels: Vec<Panel> = harms.into_iter().map(|harm| harm.panel(run.recording.ended, locale)).collect();
    (!panels.is_empty())
        .then(|| Chart { locale, notes, legend: Vec::new(), panels }.draw(run.recording, run.scenario))
}

/// The sites that have lost anything, the least available first.
fn harm_to_sites(run: &Run<'_>, locale: Locale) -> Vec<Harm> {
    let meter = SiteMeter::new(run.recording, run.view);
    let mut impacts = meter.impacts();
    impacts.retain(|impact| impact.lost() > 0);
    impacts.sort_indirect_by_key(SiteImpact::availability);
    let mut harms = Vec::new();
    for impact in impacts {
        let amount = |lost: u64| match impact.is_of_requests {
            true => lost as f64,
            false => minutes(SimDuration::from_nanos(lost)),
        };
        let mut by_obstacle = SortedMap::<String, Amounts>::new();
        for column in 0..COLUMNS {
            let period =
                column_time(column, run.recording.ended)..column_time(column + 1, run.recording.ended);
            for cost in meter.impact(impact.site, &period).costs {
                let amounts = by_obstacle.entry(cost_label(&cost, locale)).or_default();
                amounts.push((period.clone(), amount(cost.lost)));
            }
        }
        harms.push(Harm {
            name: say!(locale, "chart-site", name = impact.site.name),
            is_of_requests: impact.is_of_requests,
            whole: amount(impact.whole),
            lost: amount(impact.lost()),
            objective: None,
            by_obstacle: by_obstacle.into_iter().collect(),
        });
    }
    harms
}

/// The harmed services, those with users first. A part of a site is shown with that site, unless it has an objective of its own.
fn harm_to_services(answer: &RunAnswer<'_>, budgets: &[(String, ErrorBudget)], locale: Locale) -> Vec<Harm> {
    let run = answer.run;
    let sites = SiteList::of(run.view.setup()).map_or(&[][..], |list| &list.sites);
    let words = AnswerWords::new(answer, locale);
    let mut ranked: Vec<(Option<Ratio>, Harm)> = Vec::new();
    for impact in run.recording.impact().iter() {
        let is_part_of_site = sites.iter().any(|site| site.parts().any(|part| part.contains(&impact.name)));
        let harm = Harm::of_service(impact, budgets, &words);
        if harm.lost > 0.0 && (!is_part_of_site || harm.objective.is_some()) {
            ranked.push((impact.availability(), harm));
        }
    }
    ranked.sort_indirect_by_key(|(availability, harm)| (!harm.is_of_requests, *availability));
    ranked.into_iter().map(|(_, harm)| harm).collect()
}

impl Harm {
    /// The harm to one service, in lost requests if it has users, and in minutes otherwise.
    fn of_service(
        impact: &ServiceImpact,
        budgets: &[(String, ErrorBudget)],
        words: &AnswerWords<'_>,
    ) -> Self {
        let (run, incidents) = (words.answer.run, &words.answer.incidents);
        let is_of_requests = impact.requests().total() > 0;
        let mut by_obstacle = SortedMap::<String, Amounts>::new();
        let mut lost = 0.0;
        for incident in incidents.iter().filter(|incident| incident.services.contains(&impact.name)) {
            let amount = if is_of_requests {
                lost_requests(impact, incident, run)
            } else {
                downtime(impact, incident)
            };
            if amount > 0.0 {
                // The panel names its own service.
                let own = incident.mechanism().filter(|(_, services)| *services == [impact.name.as_str()]);
                let label = own.map_or_else(
                    || words.mechanism_label(incident),
                    |(mechanism, _)| words.mechanism(&mechanism),
                );
                by_obstacle.entry(label).or_default().push((incident.period.clone(), amount));
                lost += amount;
            }
        }
        let whole = match is_of_requests {
            true => impact.requests().total() as f64,
            false => minutes(impact.uptime + impact.unavailable_time()),
        };
        let own_budgets = budgets.iter().filter(|(service, _)| *service == impact.name);
        let shares = own_budgets.filter_map(|(_, budget)| match budget {
            ErrorBudget::Availability(least) => Some(1.0 - f64::from(least.0) / 1e6),
            ErrorBudget::Downtime(most) => (!is_of_requests).then(|| minutes(*most) / whole),
        });
        Harm {
            name: impact.name.clone(),
            is_of_requests,
            whole,
            lost,
            objective: shares.reduce(f64::min),
            by_obstacle: by_obstacle.into_iter().collect(),
        }
    }

    /// Its error budget, and what that stands for. Without an objective, that of the first number of nines that it misses.
    fn budget(&self, locale: Locale) -> (f64, String) {
        let missed = (1..8).map(|nines| 0.1_f64.powi(nines)).find(|share| share * self.whole < self.lost);
        let share = self.objective.or(missed).unwrap_or(1e-8);
        let has_objective = self.objective.is_some();
        let [allowed, used] = [share * self.whole, self.lost].map(|amount| match self.is_of_requests {
            true => say!(locale, "chart-amount-requests", amount = format!("{amount:.0}")),
            false => say!(locale, "chart-amount-minutes", amount = format!("{amount:.1}")),
        });
        let percent = number(100.0 * (1.0 - share));
        (share * self.whole, say!(locale, "chart-budget", has_objective, percent, allowed, used))
    }

    fn panel(mut self, end: SimTime, locale: Locale) -> Panel {
        self.by_obstacle.sort_indirect_by(|first, second| total(&second.1).total_cmp(&total(&first.1)));
        if self.by_obstacle.len() > COLOURS.len() {
            let others =
                self.by_obstacle.drain(COLOURS.len() - 1..).flat_map(|(_, amounts)| amounts).collect();
            self.by_obstacle.push((say!(locale, "chart-others"), others));
        }
        let (budget, note) = self.budget(locale);
        let top = budget.clamp(self.lost, BUDGET_IN_VIEW * self.lost);
        let (title, scale) = if self.is_of_requests {
            ("chart-cumulative-requests", Scale::count(top))
        } else {
            (
                "chart-cumulative-downtime",
                Scale::linear(top, &say!(locale, "chart-amount-minutes", amount = "")),
            )
        };
        let mut panel = Panel::new(say!(locale, title, name = self.name), scale, HEIGHT);
        panel.note = Some(note);
        let mut below = Amounts::new();
        for ((obstacle, amounts), colour) in self.by_obstacle.iter().zip(COLOURS) {
            below.extend_from_slice(amounts);
            panel.layers.insert(0, Layer::Area(cumulative(&below, end), colour.into()));
            panel.legend.push((Swatch::Area(colour), elided(obstacle, 50)));
        }
        // The budget accrues evenly, so a large one leaves the chart at the top.
        let shown = (top / budget).min(1.0);
        let line = vec![(0.0, 0.0), (shown * end.as_nanos() as f64 / 1e9, shown * budget)];
        panel.layers.push(Layer::Line(line, INK.stroke_width(2)));
        panel.legend.push((Swatch::Line(INK, 2), say!(locale, "chart-budget-so-far")));
        panel
    }
}

/// The minutes for which an incident has kept a service down.
fn downtime(impact: &ServiceImpact, incident: &Incident) -> f64 {
    let times = [&incident.cost.downtime, &incident.cost.failed_starts];
    times.iter().filter_map(|times| times.get(&impact.name)).copied().map(minutes).sum()
}

/// A service's part of the requests that an incident has cost. They are divided among services as they were lost in that period.
fn lost_requests(impact: &ServiceImpact, incident: &Incident, run: &Run<'_>) -> f64 {
    let lost = |source: &TrafficId| {
        let counts =
            run.recording.tallies[source.index()].between(incident.period.start, incident.period.end);
        RequestOutcomes::of(&counts).harmed().max(1)
    };
    let own = incident.sources.iter().filter(|source| impact.sources.iter().any(|(own, _)| own == *source));
    let [own, all]: [u64; 2] = [own.map(lost).sum(), incident.sources.iter().map(lost).sum()];
    incident.cost.requests.harmed() as f64 * own as f64 / all.max(1) as f64
}

/// The time at the left edge of a column of a chart that ends at `end`.
fn column_time(column: u64, end: SimTime) -> SimTime {
    SimTime::from_nanos(end.as_nanos().div_ceil(COLUMNS) * column)
}

fn minutes(span: SimDuration) -> f64 {
    span.as_nanos() as f64 / 60e9
}

fn total(amounts: &Amounts) -> f64 {
    amounts.iter().map(|(_, amount)| amount).sum()
}

/// The sum up to each column of the chart.
fn cumulative(amounts: &Amounts, end: SimTime) -> Vec<Point> {
    let mut points: Vec<Point> = Vec::new();
    for column in 0..=COLUMNS {
        let time = column_time(column, end);
        let passed = |period: &Range<SimTime>| {
            (minutes(time.since(period.start)) / minutes(period.end.since(period.start)).max(1e-9)).min(1.0)
        };
        let sum: f64 = amounts.iter().map(|(period, amount)| amount * passed(period)).sum();
        // A level stretch needs only its two ends.
        if matches!(points[..], [.., (_, before), _] if sum <= before) {
            points.pop();
        }
        points.push((time.as_nanos() as f64 / 1e9, sum));
    }
    points
}
