//! Claims that must last, and what claims read about traffic.
use expect_test::expect;
use swarm_sim::cases::ClusterCases;
use swarm_sim::{Cluster, Harness, Requests, millis, secs};

use super::harness::{panic_of, parse, verdict, web};

fn is_complete(swarm: &Cluster) -> bool {
    swarm.service("web").is_complete()
}

#[test]
fn a_crash_loop_heals_eventually_but_does_not_recover() {
    let exits_after = |time: &str, until| {
        web("", until) + &format!("images: {{ nginx: {{ exit: {{ code: 1, after: {time} }} }} }}")
    };
    let recovers = |within| Harness::new().recovers("web heals", secs(within), is_complete);
    let crash = "  - { at: 50s, fault: { crash: w1 } }\n";
    let lines = [
        verdict(&Harness::new().eventually("web heals", secs(30), is_complete), &exits_after("2s", 60)),
        verdict(&recovers(30), &exits_after("2s", 60)),
        verdict(&recovers(30), &exits_after("100s", 200)),
        verdict(&recovers(30), &exits_after("45s", 5)),
        verdict(&recovers(30), &web(crash, 51)),
        verdict(&recovers(10), &web(crash, 51)),
    ];
    expect![[r#"
        passed
        invariant `web heals` does not hold at 30s (seed 0): it has been false since 24.88455199s, and had to recover within 30s from 0s
        invariant `web heals` does not hold at 100.653265219s (seed 0): it is false, although nothing has disturbed the cluster since 0s
        invariant `web heals` does not hold at 45.653265219s (seed 0): it is false, although nothing has disturbed the cluster since 0s
        passed
        invariant `web heals` does not hold at 60s (seed 0): it has been false since 50s, for more than 10s"#]].assert_eq(&lines.join("\n"));
}

#[test]
fn an_oscillating_controller_does_not_recover() {
    let flip = |swarm: &Cluster| [format!("service scale -d web={}", 10 - swarm.service("web").wanted())];
    let harness = Harness::new()
        .controller(secs(25), flip)
        .recovers("steady", secs(60), |swarm| swarm.service("web").wanted() == 4);
    assert!(verdict(&harness, &web("", 200)).contains("does not hold at 75."));
}

#[test]
fn recent_traffic_shows_a_growing_queue_and_forgets_it() {
    let scenario = parse(
        "
name: queue
cluster: { managers: [m1] }
images: { app: { server: { takes: 1s, at_once: 1 } } }
timeline:
  - { at: 0s, docker: service create -d --name web -p 80:80 app }
  - { at: 10s, traffic: { name: burst, to: 'web:80', through: all, rate: 2/s, timeout: 60s, for: 20s } }
  - { at: 100s, traffic: { name: users, to: 'web:80', through: all, rate: 15/m, for: 30m } }
until: 1h",
    );
    let mut swarm = Harness::new().start(&scenario);
    swarm.measure_recent();
    swarm.run_for(secs(30));
    // The queue grows by one request a second. All that were sent in the last five seconds are still in it.
    let (requests, load) = (swarm.recent_requests("burst", secs(5)), swarm.recent_load("web", secs(5)));
    assert_eq!((requests.latency.count(), requests.late), (5, 5));
    assert_eq!(requests.latency.percentile(100).map(|max| max.as_secs()), Some(10));
    assert_eq!((load.queue_length.scaled(1), load.utilization.map(|busy| busy.scaled(100))), (17, Some(100)));
    swarm.run_for(secs(1_190));
    let (requests, load) = (swarm.recent_requests("users", secs(600)), swarm.recent_load("web", secs(600)));
    assert_eq!((requests.latency.count(), requests.late), (150, 0));
    assert_eq!((load.queue_length.scaled(100), load.utilization.map(|busy| busy.scaled(100))), (0, Some(25)));
}

#[test]
fn mistakes_in_reading_metrics_say_what_to_do() {
    let read = |source: &'static str, span| {
        panic_of(move || {
            let mut swarm = Cluster::builder().start();
            swarm.send(Requests::to("web").with(|traffic| traffic.name = "users".to_owned()));
            _ = swarm.recent_requests(source, span);
        })
    };
    let misspelt =
        Harness::new().always("idle", |swarm| swarm.recent_load("wbe", secs(5)).utilization.is_none());
    let lines = [
        read("user", secs(5)),
        read("users", secs(3_600)),
        read("users", secs(5)),
        panic_of(|| _ = Cluster::builder().series(millis(100)).start()),
        verdict(&misspelt, &web("", 10)),
    ];
    expect![[r#"
        unknown traffic source `user`: did you mean `users`? traffic sources: users
        recent traffic covers from 1s to 600s, not 3600s
        this cluster does not measure recent traffic: call `measure_recent` before time passes
        the step must be a whole number of seconds, at least 1s
        the test asks for a service that never existed: unknown service `wbe`: did you mean `web`? services: web"#]].assert_eq(&lines.join("\n"));
}

#[test]
fn the_text_of_a_stack_gets_the_name_that_the_test_gives_it() {
    let cases =
        ClusterCases::around_stack("blog", "services: { web: { image: nginx } }").expect("it is valid");
    let harness = Harness::new().sometimes("it runs", |swarm| swarm.service("blog_web").is_complete());
    cases.runs(1).check(&harness).expect("the service has that name");
}
