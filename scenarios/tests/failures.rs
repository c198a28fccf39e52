//! Failure processes, entries that repeat, and the leader as a target.
use expect_test::expect;
use scenarios::entries::{EntryKind, WrittenEntry};
use scenarios::load::parse_without;
use scenarios::runner::{NoRunObserver, RunOptions, RunOutcome, run};
use scenarios::{Scenario, ScenarioOptions};
use sim_core::kernel::SimTime;
use sim_core::metrics::{Label, Measurement};
use sim_core::model::Fault;
use stacks::Client;

fn text(cluster: &str, rest: &str) -> String {
    format!("name: failures\ncluster: {cluster}\n{rest}")
}

fn parse(cluster: &str, rest: &str, seed: u64) -> Scenario {
    let options = ScenarioOptions { seed: Some(seed), ..ScenarioOptions::default() };
    Scenario::parse(&text(cluster, rest), "failures.yaml", &options)
        .unwrap_or_else(|errors| panic!("{errors}"))
}

fn outcome(scenario: &Scenario) -> RunOutcome {
    run(scenario, RunOptions::default(), &mut NoRunObserver)
}

/// Each fault and repair of hosts: its second, whether it is a repair, and the names of its hosts.
fn host_faults(scenario: &Scenario) -> Vec<(u64, bool, Vec<String>)> {
    let setup = &scenario.setup;
    let describe = |at: SimTime, fault: Fault| {
        let names = fault.hosts().iter().map(|host| setup.hosts[*host].name.clone());
        (at.since(SimTime::ZERO).as_secs(), fault.is_repair(), names.collect())
    };
    let faults = setup.timeline.iter().filter_map(|entry| Some((entry.at, entry.stimulus.fault().cloned()?)));
    faults.map(|(at, fault)| describe(at, fault)).collect()
}

const MONTHLY: &str =
    "failures: [{ fault: { crash: all }, between: { exponential: 30d }, repair: { uniform: [1h, 2h] } }]
until: 26w";

#[test]
fn draws_are_the_same_on_every_platform() {
    let distributions = [
        "10d",
        "{ uniform: [5d, 15d] }",
        "{ exponential: 10d }",
        "{ weibull: { mean: 10d, shape: 0.7 } }",
        "{ lognormal: { median: 10d, sigma: 1.2 } }",
    ];
    let first_times = |distribution: &str| {
        let rest = format!(
            "failures: [{{ fault: {{ crash: all }}, between: {distribution}, repair: 1h }}]\nuntil: 520w"
        );
        let failures = host_faults(&parse("{ managers: 1 }", &rest, 7))
            .into_iter()
            .filter(|(_, is_repair, _)| !is_repair);
        format!("{distribution}: {:?}\n", failures.map(|(at, ..)| at).take(4).collect::<Vec<_>>())
    };
    expect![[r#"
        10d: [624899, 1492499, 2360099, 3227699]
        { uniform: [5d, 15d] }: [1002016, 2179434, 3335126, 4353109]
        { exponential: 10d }: [279921, 383827, 519160, 680176]
        { weibull: { mean: 10d, shape: 0.7 } }: [112751, 1047689, 1392850, 1882910]
        { lognormal: { median: 10d, sigma: 1.2 } }: [6600474, 7223557, 9036022, 9177914]
    "#]]
    .assert_eq(&distributions.map(first_times).concat());
}

#[test]
fn a_host_has_the_same_failures_in_a_larger_cluster() {
    let of_host = |cluster: &str, host: &str| {
        let mut faults = host_faults(&parse(cluster, MONTHLY, 3));
        faults.retain(|(.., hosts)| hosts == &[host]);
        faults
    };
    for host in ["manager-2", "worker-1"] {
        let faults = of_host("{ managers: 3, workers: 1 }", host);
        assert!(faults.len() > 4, "{faults:?}");
        assert_eq!(faults, of_host("{ managers: 5, workers: 4 }", host));
    }
}

#[test]
fn another_seed_for_a_scenario_that_was_read_draws_its_failures_again() {
    let rest = "
timeline:
  - { at: 0s, docker: service create --name web --replicas 2 nginx }
  - { at: 10m, fault: { cut: [worker-1, all], for: 3h } }
  - { at: 1h, every: 9h, fault: { stop: leader, for: 10m } }
failures:
  - { fault: { crash: all }, between: { exponential: 2d }, repair: 1h }
  - { fault: { disk_full: workers }, between: 20h, repair: 1h }
  - { fault: { kill_task: web.1 }, between: { exponential: 1d } }
until: 2d";
    let [first, second] = [1, 2].map(|seed| parse("{ managers: 3, workers: 2 }", rest, seed));
    let reseeded = outcome(&Scenario { seed: 2, ..first.clone() });
    assert_eq!(reseeded.simulation.trace_hash(), outcome(&second).simulation.trace_hash());
    assert_ne!(host_faults(&first), host_faults(&second));
}

#[test]
fn a_host_stays_down_until_both_it_and_its_zone_are_repaired() {
    let cluster = "{ managers: 1, workers: [{ name: a, zone: east }, { name: b, zone: east }] }";
    let rest = "
failures:
  - { fault: { crash: east }, between: { exponential: 5h }, repair: { exponential: 2h } }
  - { fault: { stop: workers }, between: { exponential: 5h }, repair: { exponential: 2h } }
until: 20d";
    let scenario = parse(cluster, rest, 1);
    let faults = host_faults(&scenario);
    for host in ["a", "b"] {
        // Each failure has one repair, and all that overlap have it at the same time.
        let of_host: Vec<_> =
            faults.iter().filter(|(.., hosts)| hosts.iter().any(|name| name == host)).collect();
        let (mut open, mut most_open) = (0, 0);
        for at_once in of_host.chunk_by(|left, right| (left.0, left.1) == (right.0, right.1)) {
            if at_once[0].1 {
                assert_eq!(at_once.len(), std::mem::take(&mut open), "{host} at {} s", at_once[0].0);
            } else {
                open += at_once.len();
                most_open = most_open.max(open);
            }
        }
        assert!(most_open > 1, "some failures of {host} overlap");
    }
}

#[test]
fn the_target_leader_is_whoever_leads_at_that_time() {
    for fast_forward in [false, true] {
        let cluster = format!("{{ managers: 5, settings: {{ fast_forward: {fast_forward} }} }}");
        let rest = "timeline: [{ at: 10m, every: 20m, fault: { crash: leader, for: 5m } }]\nuntil: 4h";
        let scenario = parse(&cluster, rest, 4);
        let crashed: Vec<_> =
            host_faults(&scenario).into_iter().filter(|(_, is_repair, _)| !is_repair).collect();
        assert_eq!(crashed.len(), 12);
        let outcome = outcome(&scenario);
        // The return of a manager can cost the swarm its leader too.
        let is_of_crash = |found: &&Measurement| {
            let Label::Fault(fault) = found.labels[0] else { return false };
            outcome.recording.census.faults().get(fault).is_some_and(|fault| !fault.kind.is_repair())
        };
        let elections =
            outcome.recording.measurements.iter().filter(|found| found.kind().name == "time_to_lead_ns");
        assert_eq!(
            elections.filter(is_of_crash).count(),
            12,
            "each crash costs the swarm its leader: {crashed:?}"
        );
    }
}

#[test]
fn a_host_that_is_called_leader_takes_precedence() {
    let scenario =
        parse("{ managers: 1, workers: [leader] }", "timeline: [{ at: 9s, fault: { crash: leader } }]", 0);
    assert_eq!(host_faults(&scenario), [(9, false, vec!["leader".to_owned()])]);
}

#[test]
fn without_a_leader_its_fault_does_not_happen() {
    let rest = "timeline: [{ at: 9s, fault: { crash: all } }, { at: 60s, fault: { cut: [leader, all] } }]";
    assert_eq!(host_faults(&parse("{ managers: 3 }", rest, 0)).len(), 1);
}

#[test]
fn a_run_can_lack_one_failure_or_a_whole_process() {
    let text =
        text("{ managers: 1, workers: 1 }", &format!("timeline: [{{ at: 0s, note: start }}]\n{MONTHLY}"));
    let without = |omitted: &[usize]| {
        parse_without(&text, "", &ScenarioOptions::default(), &Client::without_files(), omitted)
            .expect("it is valid")
    };
    let full = without(&[]);
    let entries = WrittenEntry::all(&text, &full);
    let of_kind = |kind| entries.iter().filter(move |entry| entry.kind == kind);
    let failure = of_kind(EntryKind::Failure).nth(2).expect("there are several");
    let mut lacking = host_faults(&full);
    let rest = host_faults(&without(&[failure.index]));
    lacking.retain(|fault| !rest.contains(fault));
    let lacking: Vec<_> = lacking
        .iter()
        .map(|(at, is_repair, _)| (SimTime::from_secs(*at) == failure.at, *is_repair))
        .collect();
    assert_eq!(lacking, [(true, false), (false, true)]);
    let process = of_kind(EntryKind::Process).next().expect("there is one");
    assert_eq!(host_faults(&without(&[process.index])), []);
}

#[test]
fn mistakes_are_reported_once_with_their_fix() {
    let process = |keys: &str| format!("failures: [{{ {keys} }}]\nuntil: 52w");
    let mistakes = [
        process("fault: { crash: all }, between: 1m, repair: 1m"),
        process("fault: { crash: all }, between: 30d"),
        process("fault: { crash: all, for: 1h }, between: 30d, repair: 1h"),
        process("fault: { restart: all }, between: 30d, repair: 1h"),
        process("fault: { crash: workers }, between: 30d, repair: 1h"),
        process("fault: { kill_task: web.1 }, between: 30d"),
        process("fault: { crash: all }, between: { weibull: { mean: 30d, shape: 0 } }, repair: 10ms"),
        "failures: [{ fault: { crash: all }, between: 30d, repair: 1h }]".to_owned(),
        "timeline: [{ at: 0s, every: 1d, docker: service upgrade web }]\nuntil: 1w".to_owned(),
        "timeline: [{ at: 0s, every: 1s, note: tick }]\nuntil: 1w".to_owned(),
        "timeline: [{ at: 0s, script: docker info }]\nfailures: [{ fault: { crash: all }, between: 30d, repair: 1h }]\nuntil: 1w".to_owned(),
    ];
    let report = |rest: String| {
        let errors = Scenario::parse(&text("{ managers: 3 }", &rest), "", &ScenarioOptions::default())
            .expect_err(&rest);
        errors
            .iter()
            .map(|error| format!("{}: {}; {}\n", error.at.pointer, error.problem, error.help))
            .collect::<String>()
    };
    expect![[r#"
        /failures/0: the maximum number of entries that `failures` and `every` add to a timeline is 100000; use longer intervals or an earlier `until`; for more failures, run more seeds with `swarm-sim sweep`
        /failures/0: missing key `repair`; write how long a failure lasts, such as `repair: 1h`
        /failures/0/fault/for: the key `for` cannot be used here: the time to repair is a key of the process; write `repair` beside `between`
        /failures/0/fault: this is a repair, and not a fault; write the fault, such as `crash`: the process repairs it after the time in `repair`
        /failures/0/fault/crash: the cluster has no workers at the start; name the hosts, or write `all`
        /failures/0/fault: unknown service `web`; there are no services created in the timeline
        /failures/0/between/weibull/shape: invalid shape `0`; write a number from 0.2 to 20, such as `0.7`
        /failures/0/repair: failure processes count in whole seconds; write at least `1s`
        /failures/0: missing key `until`; this repeats until the end of the run: write the end at the top level, such as `until: 365d`
        /timeline/0/docker: docker has no command `service upgrade`; commands: create, update, scale, rollback, rm, ls, ps, logs, inspect
        /timeline/0/every: the maximum number of entries that `failures` and `every` add to a timeline is 100000; use longer intervals or an earlier `until`; for more failures, run more seeds with `swarm-sim sweep`
        /timeline/0/script: a script cannot be combined with `failures` or fast-forward; write its commands as `docker` entries
    "#]].assert_eq(&mistakes.map(report).concat());
}
