//! Scenarios under Kubernetes: how they are translated, and that the side of Swarm agrees with its own metrics.
mod every_key;
mod fairness;
mod serving;

use expect_test::{Expect, expect};
use scenarios::kubernetes::{self, Comparison, End, Measure, Value};
use scenarios::runner::{self, NoRunObserver, RunOptions};
use scenarios::{Scenario, ScenarioOptions, library};
use sim_core::Keep;
use sim_core::metrics::keys;
use sim_core::model::setup::Ties;
use sim_core::model::{ContainerEvent, Fact};
use storms::StormPlan;

const THREE: &str = "cluster: { managers: [ m1 ], workers: [ n1, n2, n3 ] }";

fn parse(text: &str) -> Scenario {
    Scenario::parse(text, "test.yaml", &ScenarioOptions::default())
        .unwrap_or_else(|errors| panic!("{errors}"))
}

/// A scenario from its keys and the entries of its timeline.
fn compare(keys: &str, timeline: &[&str]) -> Comparison {
    let entries: String = timeline.iter().map(|entry| format!("  - {{ {entry} }}\n")).collect();
    // The timelines name the hosts of tasks.
    let text = format!("name: test\n{keys}\ntimeline:\n{entries}");
    let text =
        scenarios::edit::with_ties(&text, Ties::ById).filter(|_| !keys.contains("ties:")).unwrap_or(text);
    kubernetes::compare(&parse(&text), End::WhenSettled).with_trials().with_details(true)
}

/// The story of Kubernetes alone, the further runs, and the notes.
fn check(comparison: &Comparison, expected: &Expect) {
    let json = comparison.json();
    let list = |key: &str| json[key].as_array().expect("a list").iter();
    let story = list("story").filter(|line| line["system"] == "kubernetes").map(|line| {
        format!(
            "{:>3} s  {}\n",
            line["at_ns"].as_u64().expect("a time") / 1_000_000_000,
            line["text"].as_str().expect("text")
        )
    });
    let trials = list("trials").map(|trial| format!("{}\n", trial["text"].as_str().expect("text")));
    expected.assert_eq(&format!("{}{}", story.chain(trials).collect::<String>(), comparison.notes(110)));
}

fn under_kubernetes(comparison: &Comparison, measure: Measure, subject: &str) -> Value {
    comparison.metric(measure, subject).expect("the metric exists").kubernetes.clone()
}

#[test]
fn the_side_of_swarm_has_the_metrics_of_its_own_run() {
    let mut compared = 0;
    for name in effort::named(library::short_runs().filter(|name| !name.starts_with("hundred"))) {
        let scenario = parse(library::text(name).expect("it is in the library"));
        let run = runner::run(
            &scenario,
            RunOptions { keep: Keep::Facts, ..RunOptions::default() },
            &mut NoRunObserver,
        );
        let (recording, comparison) =
            (&run.recording, kubernetes::compare_run(&scenario, &run.recording, End::AsPlanned));
        let is_unique =
            |name: &str| recording.census.services().filter(|(_, other)| other.name == name).count() == 1;
        let has_stops = |id| {
            recording.facts.iter().any(|record| {
                matches!(record.fact, Fact::Container { task, event: ContainerEvent::StopSignal, .. }
                    if recording.census.task(task).is_some_and(|entry| entry.service == Some(id)))
            })
        };
        // What runs once is measured as a job too.
        let is_job = |name: &str| comparison.metric(Measure::Completions, name).is_some();
        for (id, service) in recording
            .census
            .services()
            .filter(|(_, service)| !is_job(&service.name) && is_unique(&service.name))
        {
            for (key, measure) in
                [(keys::REPLICA_TIME_LOST, Measure::ReplicaTimeLost), (keys::DOWNTIME, Measure::Downtime)]
            {
                let measured =
                    recording.measurement(key, id).and_then(|measurement| measurement.value).unwrap_or(0);
                let beside =
                    &comparison.metric(measure, &service.name).expect("every service has metrics").swarm;
                let beside = if let Value::Time(time) = beside { time.as_nanos() } else { 0 };
                // The metrics of a run also count a task that is stopping.
                let is_right = if has_stops(id) { beside >= measured } else { beside == measured };
                assert!(is_right, "{name}: {key} of {} is {measured}, not {beside}", service.name);
                compared += usize::from(measured > 0);
            }
        }
    }
    assert!(compared > effort::share_of_named(50), "{compared}");
}

#[test]
fn storms_are_translated_and_told_the_same_way_twice() {
    for seed in effort::sample(0..12) {
        let scenario = parse(&StormPlan::drawn(seed, 10).text());
        let [first, second] = [(); 2]
            .map(|()| kubernetes::compare(&scenario, End::WhenSettled).with_trials().with_details(true));
        assert_eq!(first.json(), second.json(), "seed {seed}");
        assert!(
            first.text(100).to_string().lines().count() > 10 && first.text(40).to_string().contains("k8s")
        );
        for pod in first.json()["pods"].as_array().expect("a list").iter().take(20) {
            let explanation = first.why(pod["name"].as_str().expect("a name")).expect("the pod exists");
            assert!(!explanation.history.is_empty(), "seed {seed}: {pod}");
        }
    }
}

#[test]
fn a_rollback_by_swarm_is_not_passed_on_but_one_by_the_user_is() {
    let comparison = compare(
        &format!("{THREE}\nimages: {{ 'web:2': {{ missing: true }} }}"),
        &[
            "at: 0s, docker: service create --name web --replicas 4 --update-failure-action rollback web:1",
            "at: 20s, docker: service update --detach --image web:2 web",
            "at: 90s, docker: service rollback web",
        ],
    );
    check(
        &comparison,
        &expect![[r#"
              0 s  web: 4 of 4 serve, on n1 to n3
             20 s  web is updated: 2 at a time (maxSurge 1, maxUnavailable 1)
             20 s  web-4 is stopped
             20 s  web-5 and web-6 are in ImagePullBackOff: the image cannot be pulled
             90 s  web is updated: 2 at a time (maxSurge 1, maxUnavailable 1)
             90 s  web has completed the rollback
            Assumed for Kubernetes: among equal nodes, a pod goes where Swarm has a replica; pods avoid the managers,
              which are tainted; a Deployment with a Service (web); the rollback of a template is `rollout undo` (web);
              defaults for the rest. Its kubelet and kube-proxy follow the source code, not recordings.
            Not translated: the failure action of updates (web); how Swarm chooses among equal nodes.
        "#]],
    );
}

#[test]
fn update_settings_count_only_if_they_are_written() {
    let strategy = |flags: &str| {
        let create = format!("at: 0s, docker: service create --name web --replicas 8 {flags} web:1");
        let json = compare(THREE, &[&create, "at: 20s, docker: service update --image web:2 web"]).json();
        let mut lines =
            json["story"].as_array().expect("a list").iter().filter(|line| line["system"] == "kubernetes");
        format!("{flags}: {}\n", lines.nth(1).expect("the update follows the start")["text"])
    };
    let flags = [
        "",
        "--update-monitor 9s",
        "--update-parallelism 1",
        "--update-parallelism 0",
        "--update-order start-first",
    ];
    expect![[r#"
        : "web is updated: 4 at a time (maxSurge 2, maxUnavailable 2)"
        --update-monitor 9s: "web is updated: 4 at a time (maxSurge 2, maxUnavailable 2)"
        --update-parallelism 1: "web is updated: 1 at a time (maxSurge 0, maxUnavailable 1)"
        --update-parallelism 0: "web is updated: 8 at a time (maxSurge 0, maxUnavailable 8)"
        --update-order start-first: "web is updated: 1 at a time (maxSurge 1, maxUnavailable 0)"
    "#]]
    .assert_eq(&flags.map(strategy).concat());
}

#[test]
fn placement_is_translated_and_what_has_no_counterpart_is_named() {
    let comparison = compare(
        "cluster: { managers: [ m1 ], workers: [ { name: n1, labels: { disk: SSD }, generic: { gpu: 1 } }, n2 ] }",
        &[
            "at: 0s, docker: service create -d --name admin --constraint node.role==manager app",
            "at: 0s, docker: 'service create -d --name db --constraint node.labels.disk==ssd --mount type=volume,src=d,dst=/d app'",
            "at: 0s, docker: service create -d --name solo --replicas 3 --replicas-max-per-node 1 app",
            "at: 0s, docker: service create -d --name train --replicas 2 --generic-resource gpu=1 app",
            "at: 0s, docker: service create -d --name big --limit-memory 9g --restart-max-attempts 3 app",
            "at: 0s, docker: service create -d --name sweep --mode global-job app true",
        ],
    );
    check(
        &comparison,
        &expect![[r#"
              0 s  train-2 is Pending: 0/3 nodes are available: 3 Insufficient gpu
              0 s  admin, big, db and solo have all replicas serving
            602 s  train has made no progress for 600 s. Only a condition says so: nothing is rolled back
            No figures for sweep: the model of Kubernetes lacks jobs that run on every node.
            Assumed for Kubernetes: among equal nodes, a pod goes where Swarm has a replica; managers run pods too, as in
              any small cluster; a Deployment with a Service (admin, big, db and 2 more); a single replica with data has
              the strategy `Recreate` (db); one replica per node is a required anti-affinity (solo); stop-first is
              `maxSurge: 0` with `maxUnavailable: 1` (solo); a limit comes with a request of 0, or pods would lack room
              (big); defaults for the rest. Its kubelet and kube-proxy follow the source code, not recordings.
            Not translated: volumes, mounts and their data (db); restart conditions and attempts (big); jobs that run on
              every node (sweep); how Swarm chooses among equal nodes.
        "#]],
    );
    assert_eq!(under_kubernetes(&comparison, Measure::Completions, "sweep"), Value::NotSimulated);
}

#[test]
fn a_shorter_toleration_is_never_tried_beside_a_volume() {
    let comparison = compare(
        "cluster: { managers: [ m1 ], workers: [ n1, n2 ] }",
        &[
            "at: 0s, docker: 'service create --name db --constraint node.hostname==n2 --mount type=volume,src=d,dst=/d app'",
            "at: 5s, docker: service create --name web --replicas 3 app",
            "at: 20s, fault: { crash: n1 }",
        ],
    );
    check(
        &comparison,
        &expect![[r#"
              0 s  db: 1 of 1 serve, on n2
              5 s  web: 3 of 3 serve, on m1, n1 and n2
             20 s  web-2 stops with its host
             66 s  n1 is NotReady: no lease for 50 s
             66 s  web-2 leaves the Service
             66 s  n1 is tainted: pods tolerate 300 s
            366 s  web-2 is evicted: its toleration of 300 s is over
            366 s  web-4 is created
            367 s  web: 3 of 3 serve, on m1 and n2
            A shorter toleration was not tried. If the node is only cut off, it can give db a second writer.
            Assumed for Kubernetes: among equal nodes, a pod goes where Swarm has a replica; managers run pods too, as in
              any small cluster; a Deployment with a Service (db and web); a single replica with data has the strategy
              `Recreate` (db); defaults for the rest. Its kubelet and kube-proxy follow the source code, not recordings.
            Not translated: volumes, mounts and their data (db); how Swarm chooses among equal nodes.
        "#]],
    );
}

#[test]
fn a_cluster_that_is_formed_by_commands_gets_its_nodes_as_they_join() {
    let comparison = compare(
        "cluster: { start: empty, managers: [ m1 ], workers: [ n1, n2 ] }",
        &[
            "at: 0s, on: m1, docker: swarm init",
            "at: 5s, on: n1, docker: swarm join --token worker-token m1:2377",
            "at: 10s, on: m1, docker: service create --name agent --mode global app",
            "at: 30s, on: n2, docker: swarm join --token worker-token m1:2377",
            "at: 50s, on: n1, docker: swarm leave",
            "at: 80s, on: m1, docker: node rm n1",
        ],
    );
    check(
        &comparison,
        &expect![[r#"
             10 s  agent: 2 of 2 serve, on m1 and n1
             30 s  agent-3 is created
             30 s  agent: 3 of 3 serve, on m1, n1 and n2
             50 s  agent-2 stops with its host
            130 s  agent-2 is deleted, about 50 s after the node
            Assumed for Kubernetes: among equal nodes, a pod goes where Swarm has a replica; managers run pods too, as in
              any small cluster; hosts join when they have joined the swarm, and at once; a DaemonSet with a Service
              (agent); `swarm leave` is `kubeadm reset`, and neither drains the node; defaults for the rest. Its kubelet
              and kube-proxy follow the source code, not recordings.
            Not translated: how Swarm chooses among equal nodes.
        "#]],
    );
}

#[test]
fn each_setting_has_its_effect() {
    let value = |settings: &str, event: &str, measure, subject| {
        let images = "images: { app: { on_stop: die }, 'app:bad': { exit: { code: 1, after: 3s } } }";
        let timeline = [
            "at: 0s, docker: service create --name web --replicas 9 --publish 80:80 app:1",
            "at: 10s, traffic: { name: users, to: 'web:80', through: m1, rate: 200/s, for: 40s }",
            &format!("at: 20s, {event}"),
        ];
        let comparison = compare(&format!("{THREE}\n{images}\nkubernetes: {{ {settings} }}"), &timeline);
        under_kubernetes(&comparison, measure, subject).to_string()
    };
    let rows = [
        ("toleration: 30s", "fault: { crash: n1 }", Measure::TimeToHeal, "web"),
        ("min_ready: 10s", "docker: service update -d --image app:bad web", Measure::FewestServing, "web"),
        (
            "budget: { max_unavailable: 1 }",
            "docker: node update --availability drain n1",
            Measure::FewestServing,
            "web",
        ),
        (
            "budget: { min_available: 100% }",
            "docker: node update --availability drain n1",
            Measure::PerNode,
            "web",
        ),
        ("pre_stop: 5s", "docker: service update -d --image app:2 web", Measure::RequestsLost, "users"),
    ];
    let rows = rows.map(|(settings, event, measure, subject)| {
        let [without, with] = ["", settings].map(|settings| value(settings, event, measure, subject));
        format!("{settings}: {} {with} instead of {without}\n", measure.names().1)
    });
    expect![[r#"
        toleration: 30s: time to heal 77.2 s instead of 347.2 s
        min_ready: 10s: fewest serving 7 instead of 0
        budget: { max_unavailable: 1 }: fewest serving 8 instead of 6
        budget: { min_available: 100% }: per node at the end 0/3/3/3 instead of 0/0/5/4
        pre_stop: 5s: requests lost 0 instead of 200
    "#]]
    .assert_eq(&rows.concat());
}

#[test]
fn requests_get_no_figure_where_the_model_lacks_what_decides_them() {
    let lost = |server: &str, to: &str| {
        let timeline = [
            "at: 0s, docker: service create --name web --replicas 2 --publish 80:80 --publish 53:53/udp app",
            &format!("at: 10s, traffic: {{ name: users, to: '{to}', through: n1, rate: 100/s, for: 5s }}"),
        ];
        let comparison =
            compare(&format!("{THREE}\nimages: {{ app: {{ server: {{ {server} }} }} }}"), &timeline);
        under_kubernetes(&comparison, Measure::RequestsLost, "users")
    };
    assert_eq!(lost("takes: 100ms, at_once: 50", "web:80"), Value::Count(0));
    assert_eq!(lost("takes: 100ms", "web:81"), Value::Count(500));
    assert_eq!(lost("takes: 100ms, at_once: 4", "web:80"), Value::NotSimulated);
    assert_eq!(lost("takes: 100ms", "web:53/udp"), Value::NotSimulated);
}

#[test]
fn an_update_lasts_until_the_new_programs_listen_and_the_run_waits_for_it() {
    let comparison = compare(
        &format!("{THREE}\nimages: {{ app: {{ server: {{ listens_after: 20s }} }} }}"),
        &[
            "at: 0s, docker: service create -d --name web --replicas 3 --update-delay 40s app:1",
            "at: 30s, docker: service update -d --image app:2 web",
        ],
    );
    let metric = comparison.metric(Measure::TimeToUpdate, "web").expect("there is an update");
    expect!["105.6 s and 123 s"].assert_eq(&format!("{} and {}", metric.swarm, metric.kubernetes));
}

#[test]
fn the_replica_of_a_lost_node_is_lacking_in_a_daemon_set_as_in_a_global_service() {
    let heals = |repair: &str| {
        let fault = format!("at: 20s, fault: {{ crash: n1{repair} }}");
        let comparison =
            compare(THREE, &["at: 0s, docker: service create --name agent --mode global app", &fault]);
        let metric = comparison.metric(Measure::TimeToHeal, "agent").expect("the service exists");
        format!("{} and {}\n", metric.swarm, metric.kubernetes)
    };
    expect![[r#"
        not by the end and not by the end
        100.7 s and 100.5 s
    "#]]
    .assert_eq(&["", ", for: 100s"].map(heals).concat());
}

#[test]
fn a_surge_beside_a_volume_gets_a_warning() {
    let warning = |flags: &str| {
        let create = format!(
            "at: 0s, docker: 'service create --name db {flags} --mount type=volume,src=d,dst=/d db:1'"
        );
        compare(THREE, &[&create, "at: 20s, docker: service update --image db:2 db"]).json()["warning"]
            .clone()
    };
    assert!(warning("--update-order start-first").as_str().is_some_and(|text| text.contains("two writers")));
    assert!(warning("").is_null());
}

#[test]
fn what_has_not_ended_is_said_at_the_end() {
    let comparison = compare(
        &format!("{THREE}\nkubernetes: {{ budget: {{ max_unavailable: 0 }} }}"),
        &[
            "at: 0s, docker: service create --name web --replicas 3 --constraint node.labels.off!=yes app",
            "at: 10s, docker: node update --label-add off=yes n2",
            "at: 20s, docker: node update --availability drain n1",
        ],
    );
    check(
        &comparison,
        &expect![[r#"
              0 s  web: 3 of 3 serve, on n1 to n3
             20 s  web-2 is protected by the budget: kubectl tries again every 5 s
             50 s  n1 is still not drained: kubectl goes on waiting
            Assumed for Kubernetes: among equal nodes, a pod goes where Swarm has a replica; pods avoid the managers,
              which are tainted; a Deployment with a Service (web); running pods stay when a label changes, as a node
              affinity has it (web); `budget: { max_unavailable: 0 }` for all workloads; defaults for the rest. Its
              kubelet and kube-proxy follow the source code, not recordings.
            Not translated: how Swarm chooses among equal nodes.
        "#]],
    );
}

#[test]
fn the_kubelet_of_a_deleted_node_stops_its_containers() {
    let timeline =
        ["at: 0s, docker: service create --name web --replicas 3 app", "at: 20s, docker: node rm --force n1"];
    let Value::PerNode(counts) = under_kubernetes(&compare(THREE, &timeline), Measure::PerNode, "web") else {
        panic!("no counts")
    };
    assert_eq!(counts.iter().sum::<u64>(), 3);
}

#[test]
fn a_line_about_several_services_says_when_it_held_for_the_last_one() {
    let create = |name| format!("at: 0s, docker: service create -d --name {name} {name}");
    let timeline = ["a", "b", "c", "slow"].map(create);
    let keys = format!("{THREE}\nimages: {{ slow: {{ start: 9s }} }}");
    let json = compare(&keys, &timeline.each_ref().map(String::as_str)).json();
    let mut story = json["story"].as_array().expect("a list").iter();
    let line = story.rfind(|line| line["system"] == "kubernetes").expect("it has a story");
    expect!["a, b, c and slow have all replicas serving (the last at 9 s)"]
        .assert_eq(line["text"].as_str().expect("text"));
}
