//! Accidents that users have had with `docker stack deploy`. A plan warns of each, and its advice helps.
use plans::{Level, Plan, Verdict};

use crate::world::{Case, found};

/// A stack with one service.
fn web(settings: &str) -> String {
    format!("services:\n  web:\n    image: shop/web:1.4\n{settings}")
}

fn newer(text: &str) -> String {
    text.replace(":1.4", ":1.5")
}

/// Every advice of a finding prevents it.
fn check_advice(case: &Case, text: &str, plan: &Plan, code: &str) {
    let finding = found(plan, code);
    assert!(!finding.advice.is_empty(), "no advice:\n{}", plan.to_text(true));
    for advice in &finding.advice {
        let service = finding.service.as_deref().expect("the finding is about a service");
        let plan = case.plan_with(text, service, advice);
        assert!(plan.findings.iter().all(|other| other.code != code), "{advice:?}:\n{}", plan.to_text(true));
    }
}

#[test]
fn the_only_task_stops_before_the_new_one_starts() {
    let text = web("    ports: ['80:80']\n");
    let case = Case::was(&text);
    let plan = case.plan(&newer(&text));
    assert_eq!(found(&plan, "outage").level, Level::Problem);
    check_advice(&case, &newer(&text), &plan, "outage");
}

#[test]
fn a_program_gets_requests_before_it_listens() {
    let text = web("    ports: ['80:80']\n");
    let case = Case::was(&text).images("  shop/web: {pull: 12s, server: {listens_after: 6s}}\n");
    let plan = case.plan(&newer(&text));
    let advice = &found(&plan, "outage").advice[0];
    assert_eq!(advice.alone.len(), 2, "a health check and another order are needed: {}", plan.to_text(false));
    check_advice(&case, &newer(&text), &plan, "outage");
}

const BIG: &str = "    deploy:
      replicas: 3
      placement: {constraints: [node.role == worker]}
      resources: {reservations: {memory: 5g}}
      update_config: {order: start-first}
";

#[test]
fn no_node_has_room_for_one_more_task() {
    let text = web(BIG);
    let case = Case::was(&text);
    let plan = case.plan(&newer(&text));
    let finding = found(&plan, "never-converges");
    assert!(finding.nodes.iter().any(|reason| reason.filter == "resources" && reason.names.len() == 3));
    check_advice(&case, &newer(&text), &plan, "never-converges");
}

#[test]
fn a_port_in_host_mode_is_taken_by_the_old_task() {
    let ports = "    ports: [{target: 80, published: 80, mode: host}]\n";
    let text = web(&format!("{ports}    deploy: {{mode: global, update_config: {{order: start-first}}}}\n"));
    let plan = Case::was(&text).plan(&newer(&text));
    let service = &plan.services[0];
    assert_eq!((service.replaced, service.kept), (0, 6), "{}", plan.to_text(true));
    found(&plan, "never-converges");
}

#[test]
fn no_node_meets_a_constraint_with_a_typing_error() {
    let right =
        web("    ports: ['80:80']\n    deploy: {placement: {constraints: [node.labels.disk == ssd]}}\n");
    let case = Case::runs(&right, &[("web", &["w1"])]);
    let plan = case.plan(&right.replace("disk", "disc"));
    assert!(found(&plan, "outage").text.contains("never recovers"), "{}", plan.to_text(true));
    assert!(found(&plan, "never-converges").nodes.iter().all(|reason| reason.filter == "constraints"));
}

#[test]
fn a_published_port_moves_to_host_mode() {
    let text = web("    ports: ['80:80']\n    deploy: {replicas: 3}\n");
    let host = text.replace("'80:80'", "{target: 80, published: 80, mode: host}");
    let plan = Case::was(&text).plan(&host);
    let reasons = &found(&plan, "paused").reasons;
    assert!(reasons.concat().contains("address already in use"), "{reasons:?}");
}

#[test]
fn a_port_in_host_mode_moves_with_its_task() {
    let ports = "    ports: [{target: 80, published: 80, mode: host}]\n";
    let text = web(&format!("{ports}    deploy: {{replicas: 2}}\n"));
    let plan = Case::was(&text).plan(&newer(&text));
    let reasons = &found(&plan, "address-moves").reasons;
    assert!(reasons.iter().any(|reason| reason.contains("nodes of running tasks only")), "{reasons:?}");
}

#[test]
fn a_scale_by_hand_is_undone() {
    let text = web("    ports: ['80:80']\n    deploy: {replicas: 3}\n");
    let scaled = text.replace("replicas: 3", "replicas: 8");
    let nodes = ["w1", "w2", "w3", "m1", "m2", "m3", "w1", "w2"];
    let plan = Case::changed(&text, &scaled, &[("web", &nodes)]).plan(&text);
    assert_eq!(plan.services[0].stopped, 5);
    let finding = found(&plan, "undoes-manual-change");
    assert!(finding.text.contains("deploy.replicas goes back from 8 to 3"), "{}", finding.text);
}

#[test]
fn a_tag_may_lead_to_another_image() {
    let text = "services: {web: {image: 'shop/web:latest'}}";
    let plan = Case::runs(text, &[("web", &["w1"])]).plan(text);
    assert_eq!(plan.verdict(), Verdict::Unchanged, "{}", plan.to_text(true));
    assert_eq!(found(&plan, "image-may-have-moved").level, Level::Note);
}

#[test]
fn workers_cannot_pull_the_image() {
    let text = web("    deploy: {replicas: 3}\n");
    let plan = Case::was(&text).images("  'shop/web:1.5': {missing: true}\n").plan(&newer(&text));
    assert_eq!(found(&plan, "paused").level, Level::Problem);
}

#[test]
fn the_new_version_crashes_later_than_docker_looks() {
    let text = web("    deploy: {replicas: 3}\n");
    let images = "  'shop/web:1.5': {exit: {code: 1, after: 13s}}\n";
    let plan = Case::was(&text).images(images).plan(&newer(&text));
    let finding = found(&plan, "never-converges");
    assert!(finding.text.contains("again and again"), "{}", finding.text);
}

#[test]
fn a_new_constraint_stops_most_tasks_of_a_global_service() {
    let text = web("    deploy: {mode: global}\n");
    let places: &[(&str, &[&str])] = &[("web", &["m1", "m2", "m3", "w1", "w2", "w3"])];
    let fewer = web("    deploy: {mode: global, placement: {constraints: [node.labels.disk == ssd]}}\n");
    let plan = Case::runs(&text, places).plan(&fewer);
    let text = &found(&plan, "stops-at-once").text;
    assert!(text.starts_with("5 of 6 tasks of web stop at once"), "{}", plan.to_text(true));
}

#[test]
fn a_second_port_costs_no_request() {
    let text = web("    ports: ['80:80']\n    deploy: {replicas: 3, update_config: {order: start-first}}\n");
    let plan = Case::was(&text).plan(&text.replace("'80:80'", "'80:80', '81:81'"));
    assert_eq!(plan.verdict(), Verdict::Fine, "{}", plan.to_text(true));
}

#[test]
fn an_update_waits_for_a_task_whose_node_has_died() {
    let text = web("    deploy: {replicas: 3}\n");
    let plan = Case::was(&text).plan(&newer(&text));
    let case = plan.what_if.iter().find(|case| case.case == "node-fails").expect("a node runs a task");
    assert_eq!(case.outcome, "never-ends", "{}", plan.to_text(true));
}

#[test]
fn services_do_not_wait_for_each_other() {
    let plan = Case::default().plan("services: {web: {image: w, depends_on: [db]}, db: {image: d}}");
    assert!(found(&plan, "key-ignored").text.contains("depends_on"));
}

#[test]
fn a_config_has_new_content_under_its_old_name() {
    let text =
        "services: {web: {image: w, configs: [page]}}\nconfigs: {page: {file: one.txt}}\nversion: '3.9'";
    let plan = Case::was(text).plan(&text.replace("one.txt", "two.txt"));
    assert!(found(&plan, "refused").text.contains("only updates to Labels are allowed"));
}

#[test]
fn a_refusal_lists_what_docker_has_done_by_then() {
    let stack = |file: &str, secrets: &str| {
        format!(
            "services: {{web: {{image: w, configs: [page], secrets: [{secrets}]}}}}\nconfigs: {{page: {{file: {file}}}}}\nversion: '3.9'\n"
        )
    };
    let changed = stack("two.txt", "key") + "secrets: {key: {file: key.txt}}\n";
    let plan = Case::was(&stack("one.txt", "")).plan(&changed);
    assert_eq!(
        found(&plan, "refused").reasons[0],
        "By then it has created 1 secret. The rest stays as it is."
    );
}

#[test]
fn a_guess_is_not_attributed_to_docker() {
    let stack = "services: {web: {image: w, networks: [tiny], deploy: {replicas: 9}}}
networks: {tiny: {ipam: {config: [{subnet: 10.9.0.0/29}]}}}
version: '3.9'";
    let plan = Case::default().plan(stack);
    let reason = &found(&plan, "never-converges").reasons[0];
    assert!(reason.contains("no free address") && !reason.contains("Docker says"), "{reason}");
}

#[test]
fn a_broken_image_hits_its_own_service_and_not_one_with_a_similar_name() {
    let stack = "services: {admin-web: {image: 'admin:1'}, web: {image: 'web:1'}}\nversion: '3.9'";
    let plan = Case::was(stack).plan(&stack.replace("web:1", "web:2"));
    let case = plan.what_if.iter().find(|case| case.case == "image-missing").expect("web has a new image");
    assert_eq!((case.service.as_str(), case.outcome), ("web", "paused"));
}

#[test]
fn a_network_that_exists_keeps_its_options() {
    let stack = |attachable: bool| {
        format!(
            "services: {{web: {{image: w, networks: [back]}}}}\nnetworks: {{back: {{attachable: {attachable}}}}}\nversion: '3.9'\n"
        )
    };
    let plan = Case::was(&stack(false)).plan(&stack(true));
    assert!(found(&plan, "key-ignored").text.contains("shop_back"));
}

#[test]
fn what_the_file_does_not_name_is_reset() {
    let text = web("    deploy: {resources: {limits: {memory: 512m}}}\n");
    let plan = Case::runs(&text, &[("web", &["w1"])]).plan(&web(""));
    assert!(found(&plan, "setting-removed").text.contains("deploy.resources.limits.memory"));
}

#[test]
fn a_variable_is_empty_because_nobody_has_set_it() {
    let plan =
        Case::was(&web("    environment: {DB_HOST: db}\n")).plan(&web("    environment: {DB_HOST: $$}\n"));
    assert!(plan.findings.iter().all(|finding| finding.code != "setting-removed"));
    let plan = Case::was(&web("    environment: {DB_HOST: db}\n"))
        .plan(&web("    environment: {DB_HOST: '${DB}'}\n"));
    assert!(found(&plan, "setting-removed").text.contains("DB_HOST of web is empty now"));
}

#[test]
fn two_databases_write_to_one_volume() {
    let text = web("    volumes: ['data:/data']\n    deploy: {update_config: {order: start-first}}\n");
    let text = format!("{text}volumes: {{data: {{}}}}\n");
    found(&Case::was(&text).plan(&newer(&text)), "two-on-one-volume");
}

#[test]
fn a_renamed_volume_is_empty() {
    let text = format!("{}volumes: {{data: {{}}}}\n", web("    volumes: ['data:/srv']\n"));
    let plan = Case::was(&text).plan(&text.replace("data:", "pgdata:"));
    assert!(found(&plan, "starts-without-data").text.contains("shop_pgdata is new and empty"));
}

#[test]
fn a_volume_keeps_its_first_options() {
    let service =
        web("    volumes: ['data:/srv']\n    deploy: {placement: {constraints: [node.role == manager]}}\n");
    let text =
        format!("{service}volumes: {{data: {{driver_opts: {{type: none, o: bind, device: /old}}}}}}\n");
    let plan = Case::was(&text).plan(&text.replace("/old", "/new"));
    assert!(found(&plan, "volume-options-ignored").reasons[0].contains("still uses the host path /old"));
}

#[test]
fn a_task_leaves_the_node_of_its_volume() {
    let text = format!("{}volumes: {{data: {{}}}}\n", web("    volumes: ['data:/data']\n"));
    let moved = text.replace(
        "    volumes: ['",
        "    deploy: {placement: {constraints: [node.hostname == w2]}}\n    volumes: ['",
    );
    let plan = Case::runs(&text, &[("web", &["w1"])]).plan(&moved);
    assert!(found(&plan, "volume-left-behind").reasons[0].contains("has the data now meets it (w1)"));
}

#[test]
fn a_service_leaves_the_file_and_keeps_its_port() {
    let text = web("    ports: ['80:80']\n");
    let case = Case::was(&text);
    let renamed = text.replace("  web:", "  site:");
    let plan = case.plan(&renamed);
    found(&plan, "stays-behind");
    assert!(found(&plan, "refused").text.contains("already in use by service 'shop_web'"));
    let plan = case.prune().plan(&renamed);
    assert!(plan.findings.iter().all(|finding| finding.code != "refused"), "{}", plan.to_text(true));
}

#[test]
fn a_failed_update_is_rolled_back_in_silence() {
    let text = web("    deploy: {replicas: 3, update_config: {failure_action: rollback}}\n");
    let plan = Case::was(&text).images("  'shop/web:1.5': {missing: true}\n").plan(&newer(&text));
    assert_eq!(found(&plan, "rolled-back").level, Level::Problem);
}

#[test]
fn a_cpu_limit_is_no_problem_on_hosts_of_unknown_size() {
    let text =
        web("    deploy: {resources: {limits: {cpus: '12.5'}}, update_config: {order: start-first}}\n");
    let plan = Case::was(&text).plan(&newer(&text));
    let service = &plan.services[0];
    assert_eq!(
        (service.replaced, service.converges, plan.verdict()),
        (1, true, Verdict::Fine),
        "{}",
        plan.to_text(true)
    );
    // The nodes of a dump have a known size, which is four CPUs.
    let plan = Case::runs(&text.replace("12.5", "2"), &[("web", &["w1"])]).plan(&newer(&text));
    assert!(!plan.services[0].converges && plan.verdict() == Verdict::Problem, "{}", plan.to_text(true));
}

#[test]
fn of_new_findings_with_one_level_harm_to_data_comes_first_and_settings_come_last() {
    let old = "services:
  app: {image: shop/app:1, user: www, volumes: ['/srv/app:/data'], deploy: {placement: {constraints: [node.hostname == a]}}}
  db: {image: shop/db:1, volumes: ['data:/data']}
  web: {image: shop/web:1}
volumes: {data: {}, other: {}}
";
    let new = old
        .replace("user: www", "user: app")
        .replace("data:/data", "other:/data")
        .replace("web:1}", "web:1, deploy: {replicas: 0}}");
    let plan = Case::was(old).plan(&new);
    let warnings = plan.findings.iter().filter(|finding| finding.level == Level::Warning);
    let codes: Vec<&str> = warnings.map(|finding| finding.code).collect();
    // The last one is about data too, but the old files had it already.
    assert_eq!(
        codes,
        ["starts-without-data", "scaled-to-zero", "user-changes", "volume-left-behind"],
        "{}",
        plan.to_text(true)
    );
}

/// The advice that is tried is `start-first`. With a broken image, that update starts over whenever a new task fails.
#[test]
fn a_trial_ends_although_its_update_starts_over_forever() {
    let old = web("    environment: {DB_HOST: db}
    ports: ['80:80']
    deploy: {replicas: 2, update_config: {failure_action: continue}, restart_policy: {condition: on-failure}}
");
    let new = newer(&old) + "    healthcheck: {test: [CMD, check], interval: 3s, start_period: 20s}\n";
    let text = Case::was(&old).images("  shop/web: {server: {listens_after: 8s}}").plan(&new).to_text(false);
    assert!(text.to_string().contains("If the new image is missing or broken: web is down"), "{text}");
}
