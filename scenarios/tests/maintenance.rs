//! The entry `maintain`. Its steps come from a first run, so these tests watch the real run.
use scenarios::cluster::{Availability, Harness, NodeState, SimDuration, SimTime, secs};
use scenarios::maintenance::rounds;
use scenarios::runner::{self, NoRunObserver, RunOptions};
use scenarios::{Scenario, ScenarioOptions};

const CLUSTER: &str = "\
name: round
cluster: { managers: [{ name: m1, availability: drain }, m2, m3], workers: [w1, w2] }
images:
  web: { health: { after: 20s, interval: 2s, start_period: 1m } }
  once: { exit: { code: 0, after: 1s } }
timeline:
  - { at: 0s, docker: service create --name web --replicas 3 web }
  - { at: 0s, docker: service create --name agent --mode global nginx }
  - { at: 0s, docker: service create -d --name migrate --restart-condition none once }
";

fn read(rest: &str, seed: u64) -> Result<Scenario, String> {
    let options = ScenarioOptions { seed: Some(seed), ..ScenarioOptions::default() };
    Scenario::parse(&format!("{CLUSTER}{rest}"), "round.yaml", &options).map_err(|errors| errors.to_string())
}

/// The times of the reboots, with their hosts.
fn reboots(scenario: &Scenario) -> Vec<(SimTime, &str)> {
    let (_, played) = rounds(&scenario.setup).next().expect("it has a round");
    played.reboots.iter().map(|(time, host)| (*time, scenario.setup.hosts[*host].name.as_str())).collect()
}

fn untested(rest: &str) -> Vec<String> {
    let outcome = runner::run(&read(rest, 0).unwrap(), RunOptions::default(), &mut NoRunObserver);
    outcome.untested().iter().map(|entry| format!("{}: {}", entry.line, entry.problem)).collect()
}

#[test]
fn each_host_is_drained_and_empty_when_it_goes_down_and_all_others_are_back() {
    for seed in 0..8 {
        let scenario = read("  - { at: 60s, maintain: { hosts: all, down: 25s } }", seed).unwrap();
        let mut cluster = Harness::new().start(&scenario);
        let order: Vec<&str> = reboots(&scenario).into_iter().map(|(_, host)| host).collect();
        assert_eq!(order, ["m2", "m3", "w1", "w2", "m1"], "the leader comes last");

        for (time, host) in reboots(&scenario) {
            cluster.run_for(time.since(cluster.now()).saturating_sub(SimDuration::from_nanos(1)));
            assert_eq!(cluster.alive_on(host), Ok(0), "seed {seed}, {host}");
            for node in cluster.nodes() {
                let is_drained = node.host == host || node.host == "m1";
                let availability = if is_drained { Availability::Drain } else { Availability::Active };
                assert_eq!(
                    (node.state, node.availability),
                    (NodeState::Ready, availability),
                    "seed {seed}, {host}"
                );
            }
        }

        cluster.run_for(scenario.setup.until.since(cluster.now()));
        let drained: Vec<_> =
            cluster.nodes().into_iter().filter(|node| node.availability == Availability::Drain).collect();
        assert_eq!((drained.len(), cluster.service("web").running()), (1, 3), "m1 stays drained");
    }
}

#[test]
fn healed_waits_for_the_replicas_and_a_duration_does_not() {
    let gaps = |pause: &str| -> Vec<SimDuration> {
        let scenario = read(
            &format!("  - {{ at: 60s, maintain: {{ hosts: [m2, w1, w2], down: 5s, pause: {pause} }} }}"),
            0,
        )
        .unwrap();
        reboots(&scenario).windows(2).map(|pair| pair[1].0.since(pair[0].0)).collect()
    };
    // A drained replica needs 20 s to become healthy elsewhere.
    assert!(gaps("healed").iter().any(|gap| *gap >= secs(20)));
    assert!(gaps("0s").iter().all(|gap| *gap < secs(20)));
    assert!(gaps("100s").iter().all(|gap| (secs(105)..secs(120)).contains(gap)));
}

#[test]
fn a_scenario_that_gets_another_seed_runs_as_if_it_was_read_with_that() {
    let entries = "  - { at: 60s, maintain: { hosts: managers } }\n  - { at: 70s, fault: { freeze: leader, for: 30s } }";
    let hash = |scenario: &Scenario| {
        runner::run(scenario, RunOptions::default(), &mut NoRunObserver).simulation.trace_hash()
    };
    assert_eq!(hash(&Scenario { seed: 5, ..read(entries, 0).unwrap() }), hash(&read(entries, 5).unwrap()));
}

#[test]
fn a_round_that_does_not_finish_says_what_it_waits_for() {
    assert_eq!(untested("  - { at: 60s, maintain: { hosts: workers } }"), [""; 0]);

    let lost =
        untested("  - { at: 30s, fault: { crash: w2 } }\n  - { at: 60s, maintain: { hosts: workers } }");
    assert!(
        lost[0].starts_with("11: the round of maintenance has not finished: it has rebooted 1 of 2 hosts"),
        "{lost:?}"
    );
    assert!(lost[0].ends_with("it waits for a leader that lists w2 as ready"), "{lost:?}");

    let fragile = "  - { at: 1s, docker: service create --name fragile --restart-condition none --constraint node.hostname==w1 nginx }\n";
    let unhealed = untested(&format!("{fragile}  - {{ at: 60s, maintain: {{ hosts: workers }} }}"));
    assert!(unhealed[0].ends_with("it waits for the replicas of fragile, after w1"), "{unhealed:?}");
}

#[test]
fn two_rounds_never_have_the_same_host_at_once() {
    let entries = "  - { at: 60s, maintain: { hosts: workers } }\n  - { at: 62s, maintain: { hosts: [w2, w1] } }\nuntil: 10m";
    let mut cluster = Harness::new().start(&read(entries, 0).unwrap());
    cluster.run_for(secs(600));
    let drained: Vec<_> =
        cluster.nodes().into_iter().filter(|node| node.availability == Availability::Drain).collect();
    assert_eq!((drained.len(), untested(entries)), (1, Vec::new()), "only m1 is drained");
}

#[test]
fn what_a_round_cannot_do_is_refused() {
    for (rest, problem) in [
        ("  - { at: 9s, maintain: { hosts: w9 } }", "unknown host or zone `w9`"),
        ("  - { at: 9s, maintain: { hosts: [] } }", "this list is empty"),
        ("  - { at: 9s, maintain: { hosts: all, pause: ready } }", "invalid pause `ready`"),
        (
            "  - { at: 9s, every: 1h, maintain: { hosts: all } }\nuntil: 1d",
            "a round of maintenance happens once",
        ),
        (
            "  - { at: 9s, maintain: { hosts: all } }\n  - { at: 10s, script: ls }",
            "cannot be combined with a script",
        ),
    ] {
        let errors = read(rest, 0).expect_err("it is refused");
        assert!(errors.contains(problem), "{errors}");
    }
}
