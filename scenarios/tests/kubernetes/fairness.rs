//! Neither system wins by what the model lacks, or loses by a translation that nobody would write.
use expect_test::expect;
use scenarios::kubernetes::{self, Comparison, End, Measure, Value};
use scenarios::library;

use super::{THREE, compare, parse, under_kubernetes};

/// The verdict, and why figures are withheld.
fn first_lines(comparison: &Comparison) -> String {
    [comparison.verdict()].into_iter().chain(comparison.withheld()).map(|line| line + "\n").collect()
}

fn of_library(name: &str) -> Comparison {
    kubernetes::compare(&parse(library::text(name).expect("it is in the library")), End::WhenSettled)
        .with_trials()
}

#[test]
fn what_has_acted_only_under_swarm_withholds_the_figures() {
    let names = [
        "database-major-upgrade",
        "data-left-behind",
        "health-checks-need-each-other",
        "host-out-of-memory",
        "traefik-update",
        "subnet-full",
        "disk-full",
    ];
    let all = names.map(|name| {
        let comparison = of_library(name);
        let json = comparison.json();
        assert_eq!(json["has_all_faults"], false, "{name}");
        for subject in json["withheld"][0]["subjects"].as_array().expect("a list") {
            let mut metrics = comparison.metrics().iter().filter(|metric| *subject == metric.subject);
            assert!(metrics.all(|metric| metric.kubernetes == Value::NotSimulated), "{name}: {subject}");
        }
        first_lines(&comparison)
    });
    expect![[r#"
        Not comparable: no service has figures under Kubernetes.
        No figures for db: a task could not read its data under Swarm, and the model of Kubernetes has no volumes.
        Of what can be compared, none of the main figures differs much.
        No figures for db: a task started without its data under Swarm, and the model of Kubernetes has no volumes.
        Of what can be compared, none of the main figures differs much.
        No figures for shop_api and shop_web: a task missed a service that it needs under Swarm, and the model of Kubernetes has no dependencies.
        Not comparable: no service has figures under Kubernetes.
        No figures for app and db: a task was killed for lack of memory under Swarm, and the model of Kubernetes has no nodes that run out of memory.
        Of what can be compared, none of the main figures differs much.
        No figures for traefik: the model of Kubernetes lacks proxies and their routes.
        Not comparable: no service has figures under Kubernetes.
        No figures for t: a task waited for an address under Swarm, and the model of Kubernetes has no subnets.
        Not comparable: no service has figures under Kubernetes.
        Not comparable: the model of Kubernetes lacks full disks.
    "#]].assert_eq(&all.concat());
}

#[test]
fn a_need_counts_if_its_service_is_down_only_under_kubernetes() {
    let withheld = |event: &str| {
        let keys = format!("{THREE}\nimages: {{ api: {{ needs: [ 'db:5432' ] }}, 'db:2': {{ start: 1s }} }}");
        let timeline = [
            "at: 0s, docker: [ network create -d overlay back, service create --name db --network back db:1 ]",
            "at: 20s, docker: service create --name api --network back api",
            &format!("at: 40s, {event}"),
        ];
        compare(&keys, &timeline).withheld()
    };
    assert_eq!(withheld("docker: service scale api=2"), [""; 0]);
    expect!["No figures for api: a service that it needs may be down under Kubernetes, and the model of Kubernetes has no dependencies."].assert_eq(&withheld("fault: { kill_task: db.1 }").concat());
}

#[test]
fn a_startup_probe_allows_as_much_time_as_swarm() {
    for (seconds, flags, serving) in [
        (45, "", 2),
        (89, "", 2),
        (91, "", 0),
        (119, "--health-start-period 60s", 2),
        (121, "--health-start-period 60s", 0),
        (20, "--health-interval 7s", 2),
        (22, "--health-interval 7s", 0),
    ] {
        let keys = format!(
            "{THREE}\nimages: {{ java: {{ server: {{ listens_after: {seconds}s }} }} }}\nuntil: 200s"
        );
        let create = format!(
            "at: 0s, docker: service create -d --name web --replicas 2 --health-cmd check {flags} java"
        );
        let comparison = compare(&keys, &[&create]);
        let metric = comparison.metric(Measure::ServingAtEnd, "web").expect("the service exists");
        assert_eq!([&metric.swarm, &metric.kubernetes], [&Value::Count(serving); 2], "{seconds} s {flags}");
        let healing = if serving == 0 { Value::NeverServed } else { Value::Time(Default::default()) };
        assert_eq!(under_kubernetes(&comparison, Measure::TimeToHeal, "web"), healing);
    }
}

#[test]
fn what_runs_once_is_a_job_with_as_many_attempts() {
    let keys = format!(
        "{THREE}\nimages: {{ good: {{ exit: {{ code: 0, after: 5s }} }}, bad: {{ exit: {{ code: 1, after: 2s }} }} }}\nuntil: 120s"
    );
    for (flags, completions, created) in [
        ("--restart-condition none good", 1, 1),
        ("--restart-condition on-failure --replicas 3 good", 3, 3),
        ("--restart-condition none --replicas 2 bad", 0, 2),
        ("--mode replicated-job --restart-max-attempts 2 bad", 0, 3),
    ] {
        let comparison = compare(&keys, &[&format!("at: 0s, docker: service create -d --name once {flags}")]);
        let values: Vec<_> = comparison
            .metrics()
            .iter()
            .map(|metric| [metric.swarm.clone(), metric.kubernetes.clone()])
            .collect();
        assert_eq!(
            values,
            [completions, created].map(|count| [Value::Count(count), Value::Count(count)]),
            "{flags}"
        );
    }
}

#[test]
fn a_periodic_program_is_no_crash_loop() {
    let keys = format!("{THREE}\nimages: {{ backup: {{ exit: {{ code: 0, after: 10s }} }} }}");
    let comparison =
        compare(&keys, &["at: 0s, docker: service create -d --name backup --restart-delay 1h backup"]);
    expect![[r#"
        Not comparable: no service has figures under Kubernetes.
        No figures for backup: the model of Kubernetes lacks CronJobs, for programs that succeed and are started again.
    "#]].assert_eq(&first_lines(&comparison));
}

#[test]
fn a_load_balancer_notices_a_dead_node_as_late_in_both() {
    let timeline = [
        "at: 0s, docker: service create --name web --constraint node.hostname==n1 --publish 80:80 app",
        "at: 5s, fault: { crash: n3 }",
        "at: 20s, traffic: { name: users, to: 'web:80', through: [ n1, n3 ], check: { every: 10s }, rate: 10/s, for: 60s }",
    ];
    let comparison = compare(THREE, &timeline);
    let lost = comparison.metric(Measure::RequestsLost, "users").expect("the source exists");
    expect!["150 and 150"].assert_eq(&format!("{} and {}", lost.swarm, lost.kubernetes));
}

#[test]
fn scaling_during_an_update_neither_restarts_nor_stops_its_clock() {
    let times = [30, 45, 50, 55, 60].map(|second| {
        let timeline = [
            "at: 0s, docker: service create --name web --replicas 3 app:1",
            "at: 20s, docker: service update -d --image app:2 web",
            &format!("at: {second}s, docker: service scale -d web=4"),
        ];
        let comparison = compare(&format!("{THREE}\nimages: {{ app: {{ start: 10s }} }}"), &timeline);
        comparison.metric(Measure::TimeToUpdate, "web").expect("there is an update").swarm.to_string()
    });
    expect!["33.1 s, 35.4 s, 40.4 s, 45.4 s, 34.8 s"].assert_eq(&times.join(", "));
}

#[test]
fn a_global_service_lacks_nothing_on_a_drained_node() {
    let timeline = [
        "at: 0s, docker: service create --name agent --mode global app",
        "at: 20s, docker: node update --availability drain n1",
        "at: 30s, fault: { crash: n1, for: 180s }",
        "at: 240s, docker: node update --availability active n1",
    ];
    let comparison = compare(THREE, &timeline);
    let metric = comparison.metric(Measure::TimeToHeal, "agent").expect("the service exists");
    assert_eq!(format!("{} and {}", metric.swarm, metric.kubernetes), "0 s and 0 s");
    assert!(!comparison.text(100).to_string().contains("Placement"));
}

#[test]
fn a_pod_that_sleeps_before_it_stops_does_not_hide_a_slow_start() {
    let timeline = [
        "at: 0s, docker: service create --name web --replicas 4 app:1",
        "at: 60s, docker: service update --image app:2 web",
    ];
    let keys = format!(
        "{THREE}\nimages: {{ app: {{ server: {{ listens_after: 20s }} }} }}\nkubernetes: {{ pre_stop: 25s }}"
    );
    assert_eq!(under_kubernetes(&compare(&keys, &timeline), Measure::FewestServing, "web"), Value::Count(0));
}

#[test]
fn no_further_run_gives_data_a_second_writer() {
    let trials = |mount: &str| {
        let timeline = [
            &format!(
                "at: 0s, docker: 'service create --name web --replicas 3 --update-order stop-first {mount} -p 80:80 app:1'"
            ),
            "at: 10s, traffic: { name: users, to: 'web:80', through: n1, rate: 200/s, for: 40s }",
            "at: 20s, docker: service update -d --image app:2 web",
        ];
        let keys = format!("{THREE}\nimages: {{ app: {{ on_stop: die }} }}");
        compare(&keys, &timeline).json()["trials"].to_string()
    };
    assert!(trials("").contains("pre_stop"));
    assert_eq!(
        trials(
            "--mount type=volume,src=d,dst=/d,volume-opt=type=nfs,volume-opt=o=addr=10.1.1.1,volume-opt=device=:/d"
        ),
        "[]"
    );
}

#[test]
fn a_rollback_reverses_the_last_change_of_any_kind() {
    for (change, pods) in [
        ("service scale web=6", 3 + 3 + 3),
        ("service update --replicas 6 --image app:3 web", 3 + 3 + 3 + 6 + 3),
    ] {
        let timeline = [
            "at: 0s, docker: service create --name web --replicas 3 app:1",
            "at: 20s, docker: service update --image app:2 web",
            &format!("at: 60s, docker: {change}"),
            "at: 120s, docker: service rollback web",
        ];
        let comparison = compare(THREE, &timeline);
        let (json, update) =
            (comparison.json(), comparison.metric(Measure::TimeToUpdate, "web").expect("there is an update"));
        assert_eq!(
            [&update.swarm, &update.kubernetes].map(|value| *value == Value::RolledBack),
            [change.contains("image"); 2]
        );
        let all = json["pods"].as_array().expect("a list");
        let serves = |pod: &&serde_json::Value| pod["deleted_ns"].is_null();
        assert_eq!(
            all.iter().filter(serves).map(|pod| &pod["image"]).collect::<Vec<_>>(),
            ["app:2"; 3],
            "{change}"
        );
        assert!(all.len() <= pods, "{change}: {}", all.len());
    }
}

#[test]
fn placement_has_only_a_part_if_another_fault_has_hit_both() {
    let timeline = [
        "at: 0s, docker: service create --name web --replicas 6 app",
        "at: 20s, fault: { crash: [ manager-1, manager-2 ], for: 100s }",
        "at: 40s, fault: { kill_task: web.5 }",
    ];
    let text = compare("cluster: { managers: 3, workers: 3 }", &timeline).text(100).to_string();
    expect![[r#"
        Swarm heals web in 128.5 s; Kubernetes heals it in 0.8 s.
        Placement plays a part: one of the faults or drains met web only under Swarm."#]]
    .assert_eq(text.trim_start().split("\n\n").next().expect("the first lines"));
}

#[test]
fn a_pull_that_only_one_system_needs_is_not_a_verdict() {
    let timeline =
        ["at: 0s, docker: service create --name web app", "at: 30s, docker: service update --force web"];
    let comparison =
        compare(&format!("{THREE}\nimages: {{ app: {{ cached: none, pull: 20s }} }}"), &timeline);
    expect!["Only Kubernetes has moved web to a node that had to pull the image."]
        .assert_eq(&comparison.verdict());
}

#[test]
fn a_container_that_is_stopping_is_not_praised_for_serving() {
    let timeline = [
        "at: 0s, docker: service create --name web --update-order stop-first --stop-grace-period 30s app:1",
        "at: 30s, docker: service update --image app:2 web",
    ];
    let keys = format!("{THREE}\nimages: {{ app: {{ on_stop: finish, stop: 20s, start: 10s }} }}");
    expect!["Swarm updates web in 31.4 s and lacks a replica for 30.1 s; Kubernetes updates it in 10.3 s and lacks a replica for 10.2 s."]
        .assert_eq(&compare(&keys, &timeline).verdict());
}

#[test]
fn an_update_with_recreate_includes_the_end_of_the_old_pod() {
    let timeline = [
        "at: 0s, docker: 'service create --name db --stop-grace-period 30s --mount src=d,dst=/d db:1'",
        "at: 30s, docker: service update --image db:2 db",
    ];
    let comparison = compare("cluster: { managers: 1 }\nimages: { db: { stop: 25s } }", &timeline);
    let metric = comparison.metric(Measure::TimeToUpdate, "db").expect("there is an update");
    expect!["26.6 s and 26.5 s"].assert_eq(&format!("{} and {}", metric.swarm, metric.kubernetes));
}

#[test]
fn a_race_with_a_failing_version_is_named_and_gets_only_its_remedy() {
    let comparison = of_library("kubernetes-crashing-update");
    assert!(comparison.text(140).to_string().contains("Timing decides how far Kubernetes gets"));
    let json = comparison.json();
    let changes: Vec<_> =
        json["trials"].as_array().expect("a list").iter().map(|trial| &trial["change"]).collect();
    assert_eq!(changes, ["With `kubernetes: { min_ready: 5s }`"]);
}

#[test]
fn a_service_that_is_scaled_down_has_not_healed() {
    let timeline = [
        "at: 0s, docker: service create --name web --replicas 9 --constraint node.role==worker app",
        "at: 20s, fault: { crash: n1 }",
        "at: 80s, docker: service scale -d web=2",
    ];
    expect!["Swarm heals web in 19.8 s; Kubernetes lacks a replica for 60 s, until fewer are wanted."]
        .assert_eq(&compare(THREE, &timeline).verdict());
}

#[test]
fn the_wait_of_swarm_before_a_stop_signal_is_not_a_faster_repair() {
    let timeline = [
        "at: 0s, docker: service create --name web --replicas 3 --constraint node.role==worker --health-cmd check --health-interval 5s -p 80:80 app",
        "at: 40s, docker: node update --availability drain n1",
    ];
    let comparison =
        compare(&format!("{THREE}\nimages: {{ app: {{ health: {{ after: 4.8s }} }} }}"), &timeline);
    let metric = comparison.metric(Measure::TimeToHeal, "web").expect("the service exists");
    expect!["7.7 s and 10 s: None of the main figures differs much between Swarm and Kubernetes."]
        .assert_eq(&format!("{} and {}: {}", metric.swarm, metric.kubernetes, comparison.verdict()));
}

#[test]
fn a_budget_that_keeps_replicas_is_a_difference() {
    let timeline = [
        "at: 0s, docker: service create --name web --replicas 12 --constraint node.role==worker app",
        "at: 20s, docker: node update --availability drain n1",
    ];
    let keys = format!(
        "{THREE}\nkubernetes: {{ budget: {{ max_unavailable: 1 }} }}\nimages: {{ app: {{ stop: 0s, start: 0s, prepare: 50ms }} }}"
    );
    expect!["Swarm keeps at least 8 replicas of web; Kubernetes keeps at least 11 replicas."]
        .assert_eq(&compare(&keys, &timeline).verdict());
}

#[test]
fn a_pull_that_costs_requests_in_only_one_system_is_named() {
    let timeline = [
        "at: 0s, docker: service create --name web --update-order stop-first -p 80:80 app",
        "at: 20s, traffic: { name: users, to: 'web:80', through: n1, rate: 10/s, for: 60s }",
        "at: 30s, docker: service update --force web",
    ];
    let comparison =
        compare(&format!("{THREE}\nimages: {{ app: {{ cached: none, pull: 10s }} }}"), &timeline);
    let text = comparison.text(140).to_string();
    assert!(text.contains("requests.\nOnly Kubernetes has moved web to a node that had to pull"), "{text}");
}

#[test]
fn the_run_waits_for_the_job_of_either_system() {
    let timeline = [
        "at: 0s, docker: service create -d --name once --restart-condition on-failure --restart-delay 30s batch",
        "at: 20s, fault: { kill_task: once.1 }",
    ];
    let keys = format!("{THREE}\nimages: {{ batch: {{ exit: {{ code: 0, after: 60s }} }} }}\nuntil: 60s");
    let comparison = compare(&keys, &timeline);
    let metric = comparison.metric(Measure::Completions, "once").expect("it is a job");
    assert_eq!([&metric.swarm, &metric.kubernetes], [&Value::Count(1); 2]);
}

#[test]
fn a_pod_that_a_budget_keeps_on_its_node_is_not_there_by_chance() {
    let timeline = [
        "at: 0s, docker: service create --name web --replicas 3 --constraint node.role==worker app",
        "at: 20s, docker: node update --availability drain n1",
        "at: 60s, fault: { crash: n1, for: 60s }",
    ];
    let text = compare(&format!("{THREE}\nkubernetes: {{ budget: {{ min_available: 3 }} }}"), &timeline)
        .text(100)
        .to_string();
    assert!(text.contains("protected by the budget") && !text.contains("Placement"), "{text}");
}

#[test]
fn a_control_plane_that_starts_at_once_is_named_if_its_majority_waited_for_it() {
    let is_named = |managers: u32| {
        let timeline = [
            "at: 0s, docker: service create --name web app",
            "at: 20s, fault: { crash: manager-1, for: 45s }",
        ];
        let comparison =
            compare(&format!("cluster: {{ managers: {managers} }}"), &timeline).with_details(false);
        comparison.notes(140).to_string().contains("the control plane needs to start")
    };
    assert!(is_named(1) && !is_named(3));
}

#[test]
fn an_update_is_not_over_while_old_pods_wait_for_the_new_ones() {
    let timeline = [
        "at: 0s, docker: service create --name web --update-delay 10s app:1",
        "at: 20s, docker: service update -d --image app:2 web",
    ];
    let time = under_kubernetes(&compare(THREE, &timeline), Measure::TimeToUpdate, "web");
    assert!(matches!(time, Value::Time(time) if time.as_secs() >= 10), "{time}");
}

#[test]
fn the_update_of_a_global_service_ends_without_its_lost_node() {
    let timeline = [
        "at: 0s, docker: service create --name agent --mode global --update-delay 10s app:1",
        "at: 30s, docker: service update -d --image app:2 agent",
        "at: 35s, fault: { crash: n3 }",
    ];
    let comparison = compare(THREE, &timeline).with_details(false);
    let time = &comparison.metric(Measure::TimeToUpdate, "agent").expect("there is an update").swarm;
    assert!(matches!(time, Value::Time(_)), "{time}");
    assert!(comparison.notes(140).to_string().contains("minReadySeconds"));
}

#[test]
fn pods_run_on_the_control_plane_if_the_cluster_is_small_or_lacks_room() {
    let on_managers = |workers: u32, flags: &str| {
        let create = format!("at: 0s, docker: service create -d --name web {flags} app");
        let comparison = compare(&format!("cluster: {{ managers: 1, workers: {workers} }}"), &[&create]);
        comparison.containers_on(sim_core::model::HostId(0))
    };
    assert_eq!(on_managers(2, "--replicas 3"), 1);
    assert_eq!(on_managers(3, "--replicas 4"), 0);
    assert_eq!(on_managers(3, "--replicas 4 --reserve-memory 5g"), 1);
    assert_eq!(on_managers(3, "--replicas 4 --limit-memory 5g"), 0);
    assert_eq!(on_managers(3, "--mode global"), 1);
}

#[test]
fn requests_go_to_host_ports_and_begin_when_both_are_ready() {
    let lost = |keys: &str, flags: &str, through: &str| {
        let create = format!("at: 0s, docker: 'service create -d --name web {flags} app'");
        let traffic = format!(
            "at: 6s, traffic: {{ name: users, to: 'web:80', through: {through}, rate: 10/s, for: 20s }}"
        );
        let comparison = compare(&format!("{THREE}\n{keys}"), &[&create, &traffic]);
        let [lost, sent] = [Measure::RequestsLost, Measure::RequestsSent]
            .map(|measure| comparison.metric(measure, "users").expect("it exists"));
        format!("{} of {}, {} of {}\n", lost.swarm, sent.swarm, lost.kubernetes, sent.kubernetes)
    };
    let host = "--publish mode=host,published=80,target=80";
    let lines = [
        lost("", &format!("--mode global {host}"), "all"),
        lost("", host, "m1"),
        lost(
            "images: { app: { health: { after: 1s, start_period: 5s, start_interval: 1s } } }",
            "--publish 80:80",
            "n1",
        ),
        lost("images: { app: { cached: [ m1 ], pull: 12s } }", "--publish 80:80", "n1"),
    ];
    expect![[r#"
        0 of 200, 0 of 200
        0 of 200, 0 of 200
        0 of 200, 0 of 200
        0 of 110, 0 of 110
    "#]]
    .assert_eq(&lines.concat());
}

#[test]
fn a_further_run_that_does_not_finish_says_so() {
    let comparison = compare(
        "cluster: { managers: [ { name: m1, availability: drain } ], workers: [ n1 ] }",
        &[
            "at: 0s, docker: service create --name web --replicas 3 app",
            "at: 20s, docker: node update --availability drain n1",
        ],
    );
    expect!["With `kubernetes: { budget: { max_unavailable: 1 } }`: fewest serving 2 instead of 0; serving at the end 2 instead of 0. But the drain does not finish."].assert_eq(comparison.json()["trials"][0]["text"].as_str().expect("a further run"));
}

#[test]
fn the_verdict_names_the_largest_differences_and_owns_up_to_luck() {
    let names = [
        "kubernetes-node-dies",
        "kubernetes-crashing-update",
        "kubernetes-most-nodes-die",
        "kubernetes-unlike-nodes",
        "crash-loop",
        "quorum-lost",
        "leader-crash",
        "one-node-swarm",
    ];
    expect![[r#"
        Swarm heals web in 16 s and loses 83 requests; Kubernetes heals it in 352.2 s and loses 1712 requests.
        Swarm pauses the update of web and keeps at least 4 replicas; Kubernetes does not finish the update of web and keeps at least 1 replica.
        Swarm ends with 8 of 8 replicas of web; Kubernetes ends with 4 of 8 replicas.
        Swarm spreads web over the nodes as 4/4/4; Kubernetes spreads it over the nodes as 3/4/5.
        Swarm starts 32 containers of a; Kubernetes starts 6 containers.
        Swarm heals web in 219.7 s; Kubernetes heals it in 1.5 s.
        Placement decides, not healing: on the affected hosts, only Swarm had replicas of web.
        None of the main figures differs much between Swarm and Kubernetes.
    "#]].assert_eq(&names.map(|name| of_library(name).verdict() + "\n").concat());
}

#[test]
fn both_stories_tell_of_a_lost_quorum() {
    let timeline = [
        "at: 0s, docker: service create -d --name web --replicas 2 --constraint node.role==worker app",
        "at: 20s, fault: { crash: [ manager-1, manager-2 ] }",
        "at: 50s, fault: { kill_task: web.1 }",
    ];
    let comparison =
        compare("cluster: { managers: 3, workers: 2 }\nuntil: 120s", &timeline).with_details(false);
    expect![[r#"

        Swarm ends with 1 of 2 replicas of web; Kubernetes ends with 2 of 2 replicas.

                                              Swarm   Kubernetes
          serving at the end   web           1 of 2       2 of 2
          time to heal         web   not by the end        0.9 s

                Swarm                                          Kubernetes 1.34
          20 s  fault: crash of manager-1 and manager-2
                the swarm has no leader, and nothing is        the control plane has no leader: the lease
                  reconciled                                     lasts 15 s
                                                               the control plane has lost its majority, and
                                                                 nothing is reconciled
          50 s  fault: SIGKILL to the container of web.1
                web.1 exits with code 137                      web-1 exits with code 137
          51 s                                                 web-1 starts again, on the same node
                                                               web: 2 of 2 serve, on worker-1 and worker-2

        `--details` has the rest.
    "#]]
    .assert_eq(&comparison.text(100).to_string());
}

/// The program adds two lines above, and two below.
#[test]
fn most_comparisons_of_the_library_fit_on_one_screen() {
    let names = effort::named(library::short_runs().filter(|name| !name.starts_with("hundred")));
    let mut heights: Vec<usize> =
        names.map(|name| of_library(name).text(100).to_string().lines().count() + 4).collect();
    heights.sort_unstable();
    assert!(heights[heights.len() / 2] <= 28, "{heights:?}");
}
