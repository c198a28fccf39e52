//! Time series add up to the totals and to the trace, agree with queueing theory, and change no hash.
use std::ops::Range;
use std::sync::Arc;

use proptest::prelude::*;
use scenarios::runner::{self, RunOptions, RunOutcome};
use scenarios::{Cluster, Scenario, library};
use sim_core::Recording;
use sim_core::kernel::{SimDuration, SimTime};
use sim_core::metrics::impact::WHOLE_RUN;
use sim_core::metrics::keys;
use sim_core::metrics::time_series::{SeriesOptions, TimeSeries};
use sim_core::model::{Fact, FailureCause, HostId, ObjectId, TaskState, TrafficId};
use sim_core::record::Keep;
use sim_core::traffic::{Counts, LatencyHistogram};
use storms::StormPlan;

use super::{parse, run};

pub(super) fn run_with_series(scenario: &Scenario, step_seconds: u64) -> RunOutcome {
    let mut series =
        SeriesOptions::with_step(SimDuration::from_secs(step_seconds), None, 0).expect("whole seconds");
    runner::run(scenario, RunOptions { keep: Keep::Facts, ..RunOptions::default() }, &mut series)
}

proptest! {
    #![proptest_config(ProptestConfig { cases: effort::cases(40), max_shrink_iters: 8, ..ProptestConfig::default() })]

    #[test]
    fn the_series_of_storms_add_up_and_change_no_hash(seed in 0..1_000_000_u64, step in 1..40_u64) {
        check(&parse(&StormPlan::drawn(seed, 5).text(), "storm"), step);
    }
}

/// The library has jobs, proxies, calls, queues and reservations.
#[test]
fn the_series_of_the_library_add_up_and_change_no_hash() {
    for (name, step) in effort::named(library::short_runs()).zip([1, 7, 10].into_iter().cycle()) {
        let scenario = parse(library::text(name).expect("it is listed"), name);
        if scenario.setup.hosts.len() <= 10 && scenario.setup.until <= SimTime::from_secs(3_600) {
            println!("{name}, step {step}");
            check(&scenario, step);
        }
    }
}

fn check(scenario: &Scenario, step: u64) {
    let (plain, outcome) = (run(scenario), run_with_series(scenario, step));
    assert_eq!(outcome.simulation.trace_hash(), plain.simulation.trace_hash());
    assert_eq!(outcome.state_hashes, plain.state_hashes);
    assert!(plain.recording.series().is_none());
    let recording = &outcome.recording;
    let series = recording.series().expect("they were asked for");
    for source in (0..recording.tallies.len()).map(TrafficId::from_index) {
        check_request_totals(recording, series, source);
        check_failures_against_trace(recording, series, source);
    }
    check_services(recording, series);
    check_tasks_against_trace(recording, series);
    check_gauges_against_paused_run(scenario, series);
}

fn check_request_totals(recording: &Recording, series: TimeSeries<'_>, source: TrafficId) {
    let (mut counts, mut retries, mut latency) = (Counts::default(), 0, LatencyHistogram::default());
    for sample in series.traffic(source) {
        assert_eq!(sample.latency.count(), sample.counts.answered);
        counts.add(&sample.counts);
        retries += sample.retries;
        latency.merge(&sample.latency);
    }
    let tally = &recording.tallies[source.index()];
    assert_eq!((&counts, retries), (tally.total(), tally.retries()));
    for percent in [50, 99, 100] {
        let [ours, total] = [latency.percentile(percent), tally.latency(percent)]
            .map(|span| span.unwrap_or_default().as_nanos());
        assert!(ours.abs_diff(total) <= total / 100 + 1_000, "p{percent}: {ours} against {total}");
    }
}

/// A fact can cover requests of two steps, so the trace bounds the failures of each step from both sides.
fn check_failures_against_trace(recording: &Recording, series: TimeSeries<'_>, source: TrafficId) {
    let facts = recording.facts.iter().filter_map(|record| {
        let Fact::RequestsFailed(failed) = &record.fact else { return None };
        (failed.traffic == source).then_some(failed)
    });
    let facts: Vec<_> = facts.collect();
    // What fails at the last instant comes after the last fact.
    let mut unrecorded = recording.tallies[source.index()].total().failed()
        - facts.iter().map(|failed| failed.count).sum::<u64>();
    for (Range { start, end }, sample) in series.periods().zip(series.traffic(source)) {
        for cause in FailureCause::ALL {
            let (mut inside, mut overlapping) = (0, 0);
            for failed in facts.iter().filter(|failed| failed.failure.cause() == cause) {
                inside += failed.count * u64::from(start <= failed.first_sent && failed.last_sent < end);
                overlapping += failed.count * u64::from(start <= failed.last_sent && failed.first_sent < end);
            }
            let counted = sample.counts.failed_by(cause);
            assert!((inside..=overlapping + unrecorded).contains(&counted), "{cause:?} from {start}");
            unrecorded -= counted.saturating_sub(overlapping);
        }
    }
}

fn check_services(recording: &Recording, series: TimeSeries<'_>) {
    for (service, impact) in series.services().iter().zip(recording.impact()) {
        let of_steps: u64 = series.service(service).map(|sample| sample.downtime.as_nanos()).sum();
        assert_eq!(of_steps, impact.downtime().as_nanos(), "{}", service.name);
        let mut utilizations = series.service(service).filter_map(|sample| sample.load.utilization);
        assert!(utilizations.all(|busy| busy.to_f64() <= 1.0), "{}", service.name);
        if let [id] = service.ids[..] {
            assert_eq!(
                recording.measurement(keys::DOWNTIME, id).and_then(|metric| metric.value),
                Some(of_steps)
            );
        }
    }
}

fn check_tasks_against_trace(recording: &Recording, series: TimeSeries<'_>) {
    for record in &recording.facts {
        if let Fact::TaskState { task, to: TaskState::Running, .. } = record.fact
            && let Some(times) = series.task(task)
        {
            assert!(times.reached(TaskState::Running).is_some_and(|first| first <= record.time));
        } else if let Fact::TaskCreated { task, service: Some(_), .. } = record.fact {
            assert_eq!(series.task(task).and_then(|times| times.reached(TaskState::New)), Some(record.time));
        }
    }
}

/// Stops another run at the end of each step but the last, and looks at its cluster.
fn check_gauges_against_paused_run(scenario: &Scenario, series: TimeSeries<'_>) {
    let mut cluster = Cluster::new(Arc::new(scenario.setup.clone()), scenario.seed, Keep::Nothing);
    let mut nodes: Vec<_> = scenario.setup.hosts.ids().map(|host| (host, series.node(host))).collect();
    let steps = series.periods().zip(series.cluster());
    for (period, managers) in steps.filter(|(period, _)| period.end < scenario.setup.until) {
        cluster.run_for(series.step());
        let (view, objects, time) = (cluster.simulation().view(), cluster.objects(), period.end);
        assert_eq!(managers.leader, view.leader(), "{time}");
        assert!(view.running_managers() == 0 || managers.commit_index == view.commit_index(), "{time}");
        for (host, samples) in &mut nodes {
            let sample = samples.next().expect("each step has a sample");
            assert_eq!(sample.tasks_alive, objects.alive_on_host(*host), "{time}");
            if view.leader().is_some() {
                assert_eq!(sample.reserved_memory_bytes, reserved_memory(&cluster, *host), "{time}");
            }
        }
        for service in series.services() {
            let sample = series.service_during(service, period.clone());
            let alive: u64 = service.ids.iter().map(|id| objects.alive_of_service(*id)).sum();
            let entries = service.ids.iter().filter_map(|id| objects.service(*id));
            let pending: u64 = entries.map(|entry| entry.counts.pending).sum();
            assert_eq!(
                (sample.replicas.alive, sample.pending),
                (alive, pending),
                "{} at {time}",
                service.name
            );
        }
    }
}

fn reserved_memory(cluster: &Cluster, host: HostId) -> u64 {
    let Some(node) = cluster.objects().node_of_host(host) else { return 0 };
    let store = cluster.store().expect("there is a leader");
    let tasks = store.tasks().filter(|task| task.node == Some(node) && store.node(node).is_some());
    let holding =
        tasks.filter(|task| task.status.state > TaskState::Pending && !task.status.state.is_terminal());
    holding
        .filter_map(|task| Some(task.spec.resources.as_ref()?.reservations.as_ref()?.memory_bytes as u64))
        .sum()
}

/// An M/M/1 queue at a load of 0.6 is busy 60 % of the time, and 0.6² / 0.4 = 0.9 requests wait on average.
#[test]
fn queue_length_and_utilization_agree_with_theory() {
    let text = "
name: queue
cluster: { managers: [m1] }
images: { app: { server: { takes: { exponential: 10ms }, at_once: 1, queue: 1000 } } }
timeline:
  - { at: 0s, docker: service create -d --name web -p 80:80 app }
  - { at: 10s, traffic: { name: users, to: 'web:80', through: all, rate: 60/s, arrivals: poisson, for: 2000s } }
until: 2010s";
    let recording = run_with_series(&parse(text, "queue"), 5).recording;
    let series = recording.series().expect("they were asked for");
    let web = &series.services()[0];
    let load = series.service_during(web, SimTime::from_secs(10)..recording.ended).load;
    let (busy, waiting) = (load.utilization.expect("a task runs").to_f64(), load.queue_length.to_f64());
    assert!((busy - 0.6).abs() < 0.01 && (waiting - 0.9).abs() < 0.06, "{busy}, {waiting}");
    let mean_of_steps =
        series.service(web).map(|sample| sample.load.queue_length.to_f64()).sum::<f64>() / 400.0;
    assert!((mean_of_steps - waiting).abs() < 1e-9);
    // Little's law: the requests in the system, integrated over time, are the sum of all latencies.
    let latencies = series.traffic_during(TrafficId(0), WHOLE_RUN).latency.sum_nanos() as f64 / 1e9;
    assert!((latencies / 2000.0 - (busy + waiting)).abs() < 0.001, "{latencies}");
    assert_eq!(series.slow_periods(TrafficId(0)), [], "a steady queue only fluctuates");
}

#[test]
fn jobs_memory_and_closed_connections_have_their_figures() {
    let text = "
name: mixed
cluster: { managers: [m1] }
images: { batch: { exit: { code: 0, after: 10s } }, leaky: { memory: { start: 100M, grows: 60M/m } } }
timeline:
  - { at: 0s, docker: service create -d --name web --replicas 2 -p 80:80 nginx }
  - { at: 0s, docker: service create -d --name leak leaky }
  - { at: 0s, docker: service create -d --name job --mode replicated-job --replicas 6 --reserve-cpu 2 batch }
  - { at: 10s, traffic: { name: users, to: 'web:80', through: all, rate: 10/s, keep_alive: true, clients: 8, for: 50s } }
  - { at: 25s, docker: service scale -d web=1 }
until: 60s";
    let recording = run_with_series(&parse(text, "mixed"), 10).recording;
    let series = recording.series().expect("they were asked for");
    // Four CPUs take two tasks at a time, so there are three rounds.
    let job = &series.jobs()[0];
    let rounds = |span: Option<SimDuration>| span.expect("it has happened").as_secs() / 10;
    let mut waits: Vec<_> = job
        .tasks
        .iter()
        .map(|task| rounds(series.task(*task).and_then(|times| times.waiting_time())))
        .collect();
    waits.sort_unstable();
    assert_eq!((job.completions, rounds(job.completion_time()), waits), (6, 3, vec![0, 0, 1, 1, 2, 2]));
    let node: Vec<_> = series.node(HostId(0)).collect();
    assert_eq!([node[0].reserved_nano_cpus, node[5].reserved_nano_cpus], [4_000_000_000, 0]);
    assert_eq!(node[5].used_memory_bytes - node[4].used_memory_bytes, 10 << 20);
    let closed: Vec<u64> = series.traffic(TrafficId(0)).map(|sample| sample.closed_connections).collect();
    assert_eq!(closed, [0, 0, 4, 0, 0, 0]);
}
