//! The proxy alone, with the recorded tasks and polls: its lists, and then the answers that follow from them.
use sim_core::Recording;
use sim_core::bench::{GivenTask, ProxyBench, ProxyReplay};
use sim_core::kernel::SimTime;
use sim_core::model::Setup;
use sim_core::record::Existence;

use super::{ACTION_MS, ChangeRun, Kind, Span, late, recorded, simulated};
use crate::cases::Comparison;

/// A poll this close to a change of a task may have seen it or not. On a calm machine, it is also how much the edges of
/// windows may differ.
const CALM_MS: i64 = 300;
/// How much they may differ under load, which kept addresses alive and delayed the recorder's view of the lists.
const LOADED_MS: i64 = 2_000;
/// What late answers add to that, since they are only known by the second.
const SECOND_MS: i64 = 1_000;

pub(super) fn compare(run: &ChangeRun, setup: &Setup, recording: &Recording) -> Result<Comparison, String> {
    let spec = |name: &str| match recording.specs.at(name, simulated(-1)) {
        Existence::Present(spec) => Ok(spec),
        Existence::NotYet | Existence::Removed => Err(format!("the set-up creates no service {name}")),
    };
    let bench = ProxyBench::new(setup, spec("traefik")?, spec("web")?, tasks(run));
    let bench = bench.expect("the scenario has a proxy and its users");
    let mut comparison = Comparison::default();
    if let Some(polls) = compare_lists(run, &bench, &mut comparison) {
        compare_answers(run, &bench.run(&polls, Some(simulated(run.requests.first))), &mut comparison);
    }
    Ok(comparison)
}

fn tasks(run: &ChangeRun) -> Vec<GivenTask> {
    let given = run.tasks.iter().map(|(name, task)| {
        let before = task.created.is_none().then_some(-ACTION_MS);
        GivenTask {
            runs_from: task.runs_from().or(before).map(simulated),
            runs_until: task.runs_until().map(simulated),
            listens_from: task.program_listen.map(i64::from).or(before).map(simulated),
            ends: run.end_of(name).map(simulated),
        }
    });
    given.collect()
}

/// Checks that each poll gives the list that the proxy had after it. Returns the polls that changed the list: when each
/// asked, and from when its result was in use.
fn compare_lists(
    run: &ChangeRun,
    bench: &ProxyBench,
    comparison: &mut Comparison,
) -> Option<Vec<(SimTime, SimTime)>> {
    let names: Vec<&String> = run.tasks.keys().collect();
    let list_at = |asked: i64| -> Vec<&String> {
        let lists = bench.run(&[(simulated(asked), simulated(asked))], None).lists;
        lists.into_iter().flatten().map(|place| names[place]).collect()
    };
    let is = |asked: i64, place: usize| {
        let Some(servers) = run.servers.get(place) else { return false };
        let list = list_at(asked);
        list.len() == servers.tasks.len() && list.iter().all(|task| servers.tasks.contains(task))
    };
    let first = run.asks().next()?.min(run.requests.first) - CALM_MS;
    let (mut polls, mut place) = (vec![(simulated(first), simulated(first))], 0);
    for asked in run.asks() {
        let next = run.servers.get(place + 1).and_then(|next| Some((next.ms?, ChangeRun::in_use(next)?)));
        let near = [asked, asked - CALM_MS, asked + CALM_MS];
        let stays = near.iter().any(|at| is(*at, place));
        // Of two lists that the poll may have given, the next one is its own if no later poll came before that was seen.
        let is_own =
            |seen: i64| seen >= asked && (!stays || !run.asks().any(|later| asked < later && later <= seen));
        let change =
            next.filter(|(seen, _)| is_own(i64::from(*seen))).zip(near.iter().find(|at| is(**at, place + 1)));
        if let Some(((_, in_use), at)) = change {
            polls.push((simulated(*at), simulated(in_use.max(asked))));
            place += 1;
        } else if next.is_none() && asked + LOADED_MS > run.requests.last {
            // The recording ended before the result.
            continue;
        }
        let details =
            || format!("at {asked} ms: recorded {:?}, simulated {:?}", &run.servers[place..], list_at(asked));
        comparison.expect(stays || change.is_some(), "list after a poll", details);
    }
    let rest = &run.servers[place + 1..];
    comparison.expect(rest.is_empty(), "lists", || format!("no poll gives {rest:?}"));
    comparison.differences.is_empty().then_some(polls)
}

fn compare_answers(run: &ChangeRun, replay: &ProxyReplay, comparison: &mut Comparison) {
    let failed = replay.failures.iter().map(|(failed, at_proxy)| Span {
        kind: Kind::of(at_proxy.and_then(|failure| failure.status)),
        from: recorded(failed.first_sent),
        to: recorded(failed.last_sent),
        count: failed.count,
    });
    let (ours, real): (Vec<Span>, _) = (failed.chain(late(&replay.tally)).collect(), run.spans());
    // Each task gets its turn among the requests.
    let turn = run.servers.iter().map(|servers| servers.tasks.len() as i64).max().unwrap_or(1) * 1_000
        / i64::from(run.rate);
    let allowed =
        if run.calm { CALM_MS } else { LOADED_MS } + turn + if run.has_retries() { SECOND_MS } else { 0 };
    let is_near = |spans: &[Span], kind: Kind, at: i64| {
        spans.iter().any(|span| span.kind == kind && (span.from - allowed..=span.to + allowed).contains(&at))
    };
    // A window that is shorter than the uncertainty of its edges may be missing on either side.
    let is_at_change = |span: &Span| {
        let mut changes = run.servers.iter().filter_map(ChangeRun::in_use);
        changes.any(|at| at - allowed <= span.from && span.to <= at + allowed)
    };
    for (what, these, those) in [("recorded requests", &real, &ours), ("simulated requests", &ours, &real)] {
        let is_matched =
            |span: &Span| is_near(those, span.kind, span.from) && is_near(those, span.kind, span.to);
        let alone = these.iter().find(|span| !is_matched(span) && !is_at_change(span));
        comparison.expect(alone.is_none(), what, || format!("nothing within {allowed} ms of {alone:?}"));
    }
    for kind in [Kind::NoRoute, Kind::Gateway] {
        let count = |spans: &[Span]| {
            spans.iter().filter(|span| span.kind == kind).map(|span| span.count).sum::<u64>()
        };
        let edges = run.servers.len() as i64;
        let slack = (edges * allowed * i64::from(run.rate) / 1_000).cast_unsigned();
        let (real, ours) = (count(&real), count(&ours));
        comparison.expect(real.abs_diff(ours) <= slack, "number of requests", || {
            format!("{kind:?}: recorded {real}, simulated {ours}")
        });
    }
    if !run.has_retries() {
        compare_statuses(run, replay, allowed, comparison);
    }
}

/// Checks that requests to a task that has just ended get 502 at once, and later ones 504.
fn compare_statuses(run: &ChangeRun, replay: &ProxyReplay, allowed: i64, comparison: &mut Comparison) {
    let has = |status: u16, from: i64, to: i64| {
        replay.failures.iter().any(|(failed, at_proxy)| {
            at_proxy.is_some_and(|failure| failure.status == Some(status))
                && (from - allowed..=to + allowed).contains(&recorded(failed.first_sent))
        })
    };
    let is_single = run.servers.iter().all(|servers| servers.tasks.len() <= 1);
    for window in &run.requests.windows {
        let (from, to) = (i64::from(window.from), i64::from(window.to));
        let status = match window.status.as_str() {
            "504" if to - from > allowed => 504,
            // Among several tasks, the short time of refusals may pass without a request.
            "502" if run.calm && is_single && i64::from(window.took_ms[2]) < SECOND_MS => 502,
            _ => continue,
        };
        comparison.expect(has(status, from, to), "status", || format!("no {status} from {from} to {to} ms"));
    }
}
