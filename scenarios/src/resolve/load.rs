//! The limits of all traffic sources together: their clients, their rates, and the requests of the whole run.
use sim_core::kernel::{SimDuration, SimTime};
use sim_core::model::setup::{Load, Traffic};

use super::reader::Reader;
use super::timeline::ResolvedTimeline;
use crate::limits;

const QUICK_ANSWER: SimDuration = SimDuration::from_millis(1);

/// Reports the first source with which the total exceeds a limit. Requests after `until` are never sent.
pub(crate) fn check(reader: &mut Reader<'_>, timeline: &ResolvedTimeline, until: SimTime) {
    let limit_of_run =
        if reader.setup.fast_forward.is_some() { &limits::FAST_FORWARD_REQUESTS } else { &limits::REQUESTS };
    let mut clients = 0_u64;
    let mut requests = 0_u64;
    // The sources that send at the moment: when each ends, and its requests in one second.
    let mut sending: Vec<(SimTime, u64)> = Vec::new();
    for (source, (start, at)) in timeline.traffic.iter().zip(&timeline.traffic_starts) {
        let end = (*start + source.lasts).min(until).max(*start);
        let lasts = end.since(*start);
        sending.retain(|(end, _)| end > start);
        sending.push((end, requests_in(source, lasts.min(SimDuration::from_secs(1)))));
        clients += clients_of(source);
        let curve = reader.setup.rate_curves.get(&source.name);
        let sent = curve.map_or(requests_in(source, lasts), |curve| curve.requests(SimDuration::ZERO, lasts));
        requests = requests.saturating_add(sent);
        let checked = limits::REQUESTS_PER_SECOND
            .check(sending.iter().map(|(_, requests)| requests).sum())
            .and(limit_of_run.check(requests))
            .and(limits::ALL_CLIENTS.check(clients));
        if let Err(exceeded) = checked {
            return reader.exceed(at.clone(), exceeded);
        }
    }
}

/// The requests that a source sends in a time. Users count as if every answer came quickly.
fn requests_in(source: &Traffic, time: SimDuration) -> u64 {
    match source.load {
        Load::Constant(interval) | Load::Poisson(interval) => time.as_nanos() / interval.as_nanos().max(1),
        Load::Users { users, think } => {
            let cycle = think.mean().as_nanos().saturating_add(QUICK_ANSWER.as_nanos());
            (time.as_nanos() / cycle).saturating_mul(users.into())
        }
        Load::OnDemand => 0,
    }
}

fn clients_of(source: &Traffic) -> u64 {
    match source.load {
        Load::Users { users, .. } => users.into(),
        Load::Constant(_) | Load::Poisson(_) | Load::OnDemand => source.client.kept_connections.into(),
    }
}
