//! Events in the period of an expectation at which no request was sent: after the last one, before the first, or between two sources.
use std::ops::Range;

use reports::wording::time::time_as_written;
use sim_core::kernel::{SimTime, SortIndirect, SortedSet};
use sim_core::metrics::conditions::Conditions;
use sim_core::metrics::impact::is_from_users;
use sim_core::model::{Fault, ObjectId, TrafficId};

use super::{sending, whole_second};
use crate::declared::Reason;
use crate::runner::condition::ConditionContext;
use crate::runner::condition::objectives::histories;
use crate::words::{Words, words};

type Period = Range<SimTime>;

/// What an expectation judges.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Judged {
    /// The answers to one source, which may well probe the state after an event if an earlier one has probed the state before.
    Probe,
    /// The harm to the users of a service or a site.
    Users,
}

/// The reason if the users of a service have missed an event that could have harmed them.
pub(super) fn unobserved_event(
    judged: Judged,
    service: &str,
    period: &Period,
    context: &ConditionContext<'_>,
) -> Option<Reason> {
    let sources = context.view.setup().traffic.iter().enumerate();
    let of_users = sources.filter(|(_, source)| source.service == service && is_from_users(source));
    let mut spans: Vec<Period> =
        of_users.filter_map(|(index, _)| sending(TrafficId::from_index(index), context)).collect();
    spans.sort_indirect_by_key(|span| span.start);
    let period = period.start..period.end.min(context.now);
    let end = spans.iter().map(|span| span.end).max()?;
    let users = Users { service, serving: serving_services(service, context), context };
    users.after_last_request(&(end..period.end)).or_else(|| users.before_requests(judged, &spans, &period))
}

/// The services that have answered the users of `service` or a call, and that service itself.
fn serving_services<'a>(service: &'a str, context: &ConditionContext<'a>) -> SortedSet<&'a str> {
    let service_of = |task| context.objects.service(context.objects.task(task)?.service?);
    let mut serving = SortedSet::from([service]);
    for (source, (_, tally)) in context.view.setup().traffic.iter().zip(context.view.tallies()) {
        if source.service == service || !is_from_users(source) {
            serving.extend(tally.answered_by().filter_map(|(task, _)| Some(service_of(task)?.name.as_str())));
        }
    }
    serving
}

/// The users of a service.
struct Users<'a> {
    service: &'a str,
    serving: SortedSet<&'a str>,
    context: &'a ConditionContext<'a>,
}

impl<'a> Users<'a> {
    /// The reason if the time after the last request has a fault of hosts or links, or a task stops in it that has served users.
    fn after_last_request(&self, unobserved: &Period) -> Option<Reason> {
        let (service, at) = (self.service, time_as_written(unobserved.start));
        let problem = match self.faults(unobserved).next() {
            Some(time) => words!("untested-too-early", service, at, then = time_as_written(time)),
            None => {
                let (time, stopped) = self.first_stop(unobserved)?;
                words!(
                    "untested-too-early.stop",
                    service,
                    at,
                    stopped,
                    then = time_as_written(whole_second(time))
                )
            }
        };
        Some(Reason::new(problem, words!("untested-too-early.fix")))
    }

    /// The reason if requests began only after an event. If they have met a later one, the first has only set the scene.
    fn before_requests(&self, judged: Judged, spans: &[Period], period: &Period) -> Option<Reason> {
        let mut pauses = Vec::new();
        let mut observed_until = period.start;
        for span in spans.iter().filter(|span| span.start < period.end) {
            pauses.push(observed_until..span.start);
            observed_until = observed_until.max(span.end);
        }
        if judged == Judged::Probe {
            pauses.truncate(1);
        }
        let problem =
            pauses.iter().filter(|pause| !pause.is_empty()).find_map(|pause| self.event_in(pause))?;
        let has_met_one = spans.iter().any(|span| {
            let observed = span.start.max(period.start)..span.end.min(period.end);
            self.faults(&observed).next().is_some() || self.first_loss(&observed).is_some()
        });
        (!has_met_one).then(|| Reason::new(problem, words!("untested-too-late.fix")))
    }

    /// A lost replica in a time without requests, or else a fault that was over when they began.
    fn event_in(&self, pause: &Period) -> Option<Words> {
        let (service, at) = (self.service, time_as_written(pause.end));
        if let Some((time, stopped)) = self.first_loss(pause) {
            return Some(words!(
                "untested-too-late.stop",
                service,
                at,
                stopped,
                then = time_as_written(whole_second(time))
            ));
        }
        let time = self.faults(pause).next()?;
        let conditions = Conditions::at(pause.end, self.context.objects);
        let is_over = self.context.objects.nodes().all(|(_, node)| conditions.around(node.host).is_empty());
        is_over.then(|| words!("untested-too-late", service, at, then = time_as_written(time)))
    }

    /// The times of the faults of hosts and links in a period.
    fn faults(&self, period: &Period) -> impl Iterator<Item = SimTime> {
        let is_disruptive =
            |kind: &Fault| !(kind.is_repair() || kind.hosts().is_empty() && kind.links().is_empty());
        let all = self.context.objects.faults().all().iter();
        all.filter(move |fault| period.contains(&fault.time) && is_disruptive(&fault.kind))
            .map(|fault| fault.time)
    }

    /// When a task of the serving services first stops in a period, and its service.
    fn first_stop(&self, period: &Period) -> Option<(SimTime, &'a str)> {
        let objects = self.context.objects;
        for (time, task) in self.context.begun.stops.iter().filter(|(time, _)| period.contains(time)) {
            let service = objects.task(*task).and_then(|task| objects.service(task.service?));
            // Removing a service is how a scenario cleans up.
            if let Some(entry) =
                service.filter(|entry| !entry.removed && self.serving.contains(entry.name.as_str()))
            {
                return Some((*time, &entry.name));
            }
        }
        None
    }

    /// When one of the serving services first loses a serving replica in a period, and its name.
    fn first_loss(&self, period: &Period) -> Option<(SimTime, &'a str)> {
        let mut losses = Vec::new();
        for history in
            histories(self.context).iter().filter(|history| self.serving.contains(history.name.as_str()))
        {
            let mut changes = history.changes.windows(2);
            let loss =
                changes.find(|pair| period.contains(&pair[1].0) && pair[1].1.serving < pair[0].1.serving);
            losses.extend(loss.map(|pair| (pair[1].0, history.name.as_str())));
        }
        losses.into_iter().min()
    }
}
