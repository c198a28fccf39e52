//! Both systems are measured alike, and meet their faults alike.
use expect_test::expect;
use scenarios::kubernetes::{Comparison, Measure, Value};

use super::{THREE, compare};

/// The values under Swarm and under Kubernetes. Times are seconds.
fn numbers(comparison: &Comparison, measure: Measure, subject: &str) -> [u64; 2] {
    let metric = comparison.metric(measure, subject).expect("it is measured");
    [&metric.swarm, &metric.kubernetes].map(|value| {
        if let Value::Time(time) = value {
            time.as_secs()
        } else if let Value::Count(count) = value {
            *count
        } else {
            panic!("{measure:?} is {value}")
        }
    })
}

#[test]
fn downtime_is_the_time_in_which_requests_are_lost() {
    for on_stop in ["on_stop: finish,", ""] {
        for (order, pre_stop) in [("stop-first", 0), ("start-first", 0), ("stop-first", 8)] {
            let timeline = [
                &format!(
                    "at: 0s, docker: service create --name web --update-order {order} --stop-grace-period 30s -p 80:80 app:1"
                ),
                "at: 30s, traffic: { name: users, to: 'web:80', through: n1, rate: 10/s, for: 90s }",
                "at: 40s, docker: service update -d --image app:2 web",
            ];
            let keys = format!(
                "{THREE}\nkubernetes: {{ pre_stop: {pre_stop}s }}\n\
                 images: {{ app: {{ {on_stop} stop: 20s, start: 10s, server: {{ listens_after: 6s }} }} }}"
            );
            let comparison = compare(&keys, &timeline);
            let (down, lost) = (
                numbers(&comparison, Measure::Downtime, "web"),
                numbers(&comparison, Measure::RequestsLost, "users"),
            );
            for system in [0, 1] {
                assert!(
                    down[system].abs_diff(lost[system] / 10) <= 2,
                    "{on_stop}, {order}, {pre_stop}: {down:?} s, {lost:?} lost"
                );
            }
        }
    }
}

#[test]
fn a_fault_meets_both_systems_if_their_rules_allow_the_same_placement() {
    let keys = "cluster: { managers: [ { name: m1, availability: drain } ], workers: 5 }";
    for worker in 1..=5 {
        let timeline = [
            "at: 0s, docker: [ service create --name a app, service create --name b --replicas 2 app ]",
            &format!("at: 30s, fault: {{ crash: worker-{worker} }}"),
        ];
        let comparison = compare(keys, &timeline);
        for service in ["a", "b"] {
            let [swarm, kubernetes] = numbers(&comparison, Measure::TimeToHeal, service);
            assert_eq!(swarm > 0, kubernetes > 0, "{service} and worker-{worker}");
        }
    }
}

#[test]
fn a_daemon_set_lacks_its_pod_until_one_serves_on_the_node_that_has_returned() {
    for update in ["service update -d --image app:2 agent", "service ls"] {
        for host in ["n1", "n2", "n3"] {
            let timeline = [
                "at: 0s, docker: service create -d --name agent --mode global app:1",
                &format!("at: 80s, docker: {update}"),
                &format!("at: 90s, fault: {{ crash: {host}, for: 90s }}"),
            ];
            let keys = format!(
                "{THREE}\nimages: {{ app: {{ health: {{ after: 60s, interval: 5s, start_period: 90s }} }} }}"
            );
            let times = numbers(&compare(&keys, &timeline), Measure::TimeToHeal, "agent");
            assert!(times.iter().all(|time| *time >= 150), "{update}, {host}: {times:?}");
        }
    }
}

#[test]
fn a_version_that_fails_long_after_its_rollout_is_in_no_race() {
    let timeline = [
        "at: 0s, docker: service create --name web --replicas 3 app:1",
        "at: 20s, docker: service update -d --image app:2 web",
    ];
    let keys = format!("{THREE}\nimages: {{ 'app:2': {{ exit: {{ code: 1, after: 40s }} }} }}\nuntil: 300s");
    let text = compare(&keys, &timeline).text(140).to_string();
    assert!(text.contains("CrashLoopBackOff") && !text.contains("Timing decides"), "{text}");
}

#[test]
fn the_story_says_why_a_job_of_swarm_waits() {
    let timeline = [
        "at: 0s, docker: service create -d --name batch --mode replicated-job --replicas 4 batch",
        "at: 10s, fault: { crash: n1 }",
    ];
    let comparison =
        compare(&format!("{THREE}\nimages: {{ batch: {{ exit: {{ code: 0, after: 60s }} }} }}"), &timeline);
    expect![[r#"

        Swarm has completed 3 tasks of batch by the end; Kubernetes completes 4 pods.

                                Swarm   Kubernetes
          completions   batch       3            4

                 Swarm                                          Kubernetes 1.34
           10 s  fault: crash of n1
           24 s  n1 is Down: three heartbeats missed
                 batch.1 is not replaced: a job waits up to
                   24 h for a Down node
           57 s                                                 n1 is NotReady: no lease for 50 s
                                                                n1 is tainted: pods tolerate 300 s
           61 s  batch.0, batch.2 and batch.3 exit with code    batch-1 and batch-3 to batch-5 exit with
                   0                                              code 0 (the last at 427 s)
          428 s                                                 batch has all its completions

        Both run on after 40 s, until they have settled at 440 s.
        Assumed for Kubernetes: pods avoid the managers, which are tainted. `--details` has the rest.
    "#]]
    .assert_eq(&comparison.with_details(false).text(100).to_string());
}
