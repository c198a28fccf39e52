//! Lost handshakes, error responses and backoff against theory. Bounds are about four standard deviations wide.
use swarm_sim::{Cluster, Requests, millis, secs};

use crate::common::{folder, run};

/// Runs 2000 requests from m1 to a replica on w1 for each pair of traffic keys and conditions. Returns the report.
fn check(name: &str, images: &str, entry: &str, sources: &[(&str, &str)]) -> String {
    let mut text = format!(
        "name: a\ncluster: {{ managers: [m1], workers: [w1] }}\nimages: {{ {images} }}\nuntil: 70s\ntimeline:
  - {{ at: 0s, docker: 'service create -d --name web --constraint node.role==worker -p 80:80 app' }}
  - {{ at: 10s, {entry} }}\n"
    );
    let mut expect = "expect:\n".to_owned();
    for (index, (keys, conditions)) in sources.iter().enumerate() {
        let source = format!("name: s{index}, to: 'web:80', through: [m1], rate: 100/s, for: 20s, {keys}");
        text += &format!("  - {{ at: 20s, traffic: {{ {source} }} }}\n");
        expect += &format!("  - {{ traffic: s{index}, {conditions} }}\n");
    }
    let folder = folder(&format!("grey-{name}"));
    std::fs::write(folder.join("a.yaml"), text + &expect).expect("the file can be written");
    let ran = run(&folder, &["run", "a.yaml", "--check", "--no-strict", "--fail-on", "expectations"]);
    assert_eq!(ran.code, 0, "{}{}", ran.stdout, ran.stderr);
    ran.stdout
}

#[test]
fn a_lost_syn_or_syn_ack_costs_a_second() {
    // A handshake fails with 1 - 0.95^2 = 9.75 %, and two in a row with 0.95 %.
    let sources = [
        ("timeout: 900ms", "timeout: { min: 7.1%, max: 12.4% }"),
        ("connect_timeout: 1100ms", "failed: { min: 0.2%, max: 1.8% }, p95: { min: 1s, max: 1010ms }"),
        // Only a request that finds the kept connection held up opens another.
        ("timeout: 900ms, keep_alive: true", "failed: 1%"),
    ];
    check("loss", "", "fault: { loss: [m1, w1], rate: 5% }", &sources);
    for sides in ["m1, w1", "w1, m1"] {
        let fault = format!("fault: {{ loss: [{sides}], rate: 5%, one_way: true }}");
        let report = check("one-way", "", &fault, &[("timeout: 900ms", "timeout: { min: 3%, max: 7% }")]);
        assert!(report.contains("because of the loss of 5%"), "{report}");
    }
}

#[test]
fn a_bad_release_fails_its_share_of_attempts() {
    let sources = [
        ("retries: 0", "refused: { min: 16.4%, max: 23.6% }"),
        ("retries: 1, keep_alive: true", "failed: { min: 2.2%, max: 5.8% }"),
    ];
    let update = "docker: 'service update -d --image app:2 web'";
    let report = check("release", "'app:2': { server: { errors: 20% } }", update, &sources);
    assert!(
        report.contains("the program of web answers with errors, introduced by `service update web`"),
        "{report}"
    );
    assert!(report.matches("answered with an error").count() <= 4, "{report}");
    let on_one_host = "'app:2': { server: { errors: 100% }, on: { w1: { server: { errors: 0% } } } }";
    check("host", on_one_host, update, &[("retries: 0", "failed: 0%")]);
    check("fixed", "app: { server: { errors: 100% } }, 'app:2': {}", update, &[("retries: 0", "failed: 0%")]);
}

#[test]
fn backoff_doubles_up_to_its_limit_and_has_full_jitter() {
    // Half of the attempts fail. Of the answers after at most three retries, 80 % need at most one, and 93 % at most two.
    let sources = [
        (
            "retries: 3, timeout: 50ms, backoff: { initial: 1s, max: 3s, jitter: false }",
            "p90: { min: 3s, max: 3010ms }, max: { min: 6s, max: 6010ms }, failed: { min: 4%, max: 8.5% }",
        ),
        // A third of the answers have waited, uniformly up to a second: 2/3 + 0.7/3 = 90 %.
        ("retries: 1, backoff: 1s", "p90: { min: 600ms, max: 800ms }, max: 1010ms"),
        ("retries: 3, backoff: 0s", "max: 10ms"),
    ];
    check("backoff", "app: { server: { errors: 50% } }", "note: calm", &sources);
}

#[test]
fn a_request_that_backs_off_is_in_flight() {
    let mut swarm = Cluster::builder().start();
    let requests = Requests::to("missing").every(millis(100)).retries(1);
    let (hasty, patient) = (swarm.send(requests.clone()), swarm.send(requests.backoff(secs(10))));
    swarm.run_for(secs(20));
    assert_eq!(swarm.requests(hasty).total().under_way(), 0);
    // Little's law: ten requests a second wait five seconds on average.
    assert!((34..=66).contains(&swarm.requests(patient).total().under_way()));
}
