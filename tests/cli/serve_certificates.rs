//! A served cluster outlives its first certificates.
use daemon::Session;
use scenarios::cluster::SimDuration;
use scenarios::runner::{NoRunObserver, RunOptions, run};
use scenarios::{Scenario, ScenarioOptions};

#[test]
fn certificates_are_renewed_as_in_the_saved_scenario() {
    let text =
        "name: lab\ncluster: { start: empty, managers: [ { name: m1 }, { name: m2 }, { name: m3 } ] }\n";
    let mut session = Session::new(text, "lab.yaml", SimDuration::ZERO).expect("the scenario is valid");
    let mut ctl = |line: &str| session.control(line).unwrap_or_else(|error| panic!("{line}: {error}"));
    ctl("docker swarm init --cert-expiry 1h");
    ctl("on m2 docker swarm join --token manager-token m1:2377");
    ctl("on m3 docker swarm join --token manager-token m1:2377");
    ctl("run 5h");
    assert_eq!(ctl("docker node ls --format {{.Status}}"), "Ready\nReady\nReady\n");
    ctl("run 1234567891ns");
    let saved = Scenario::parse(&ctl("save"), "saved", &ScenarioOptions::default());
    let saved = saved.unwrap_or_else(|errors| panic!("{errors}"));
    let repeated = run(&saved, RunOptions::default(), &mut NoRunObserver);
    assert_eq!(repeated.simulation.trace_hash(), session.cluster().simulation().trace_hash());
}
