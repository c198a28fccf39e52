//! A plan describes the state in which a deployment ends, however long that takes.
use std::fs;

use crate::common::{folder, run};
use crate::crash_loops::{FIRST_PLAN, UPDATE_PLAN, output_for_web};

/// The plan for an update of three replicas of `web` to `app:2`, beside one of `db`.
fn plan_of_update(name: &str, deploy: &str, images: &str) -> String {
    let folder = folder(&format!("final-state-{name}"));
    let web = format!("{{ image: 'app:2', deploy: {{ replicas: 3, {deploy} }} }}");
    let stack = format!("services: {{ web: {web}, db: {{ image: 'db:2' }} }}");
    let images = format!("images: {{ {images} }}");
    for (name, text) in [("old.yml", stack.replace(":2", ":1")), ("new.yml", stack), ("images.yml", images)] {
        fs::write(folder.join(name), text).expect("written");
    }
    let line = "plan -c new.yml --was old.yml --images images.yml --ties by-id --managers 1 --workers 1 --fail-on new";
    let ran = run(&folder, &line.split(' ').collect::<Vec<_>>());
    (ran.stdout + &ran.stderr).split_whitespace().collect::<Vec<_>>().join(" ")
}

#[test]
fn a_paused_update_says_what_becomes_of_its_replicas() {
    let exits = |after: &str| format!("'app:2': {{ exit: {{ code: 1, after: {after} }} }}");
    let output = plan_of_update("all-loop", "update_config: { monitor: 120s }", &exits("90s"));
    assert!(output.contains("in a crash loop") && !output.contains("running."), "{output}");
    let output = plan_of_update("many-attempts", "restart_policy: { max_attempts: 50 }", &exits("2s"));
    assert!(output.contains("1 of 3 tasks keeps running."), "{output}");
    assert!(output.contains("in a crash loop. After 50 attempts, the restart policy gives up"), "{output}");
    let output = plan_of_update("few-attempts", "restart_policy: { max_attempts: 3 }", &exits("2s"));
    assert!(output.contains("In the end, the restart policy does not replace it."), "{output}");
    let images = "'app:2': { needs: ['db:5432'] }, 'db:2': { server: { listens_after: 60s } }";
    let output = plan_of_update("recovers", "", images);
    assert!(output.contains("In the end all replicas run, but the update stays paused."), "{output}");
    let output = plan_of_update(
        "done",
        "restart_policy: { condition: on-failure }",
        &exits("2s").replace("code: 1", "code: 0"),
    );
    assert!(output.contains("In the end, the restart policy does not replace it."), "{output}");
}

#[test]
fn tasks_that_are_given_up_after_the_update_do_not_count_as_lasting() {
    let image = "'app:2': { exit: { code: 1, after: 90s } }";
    let output = plan_of_update("given-up", "restart_policy: { max_attempts: 2 }", image);
    assert!(
        output.contains("web 3 of 3 tasks stop") && output.contains("No task of web runs from"),
        "{output}"
    );
}

#[test]
fn images_can_differ_on_the_nodes_of_a_plan() {
    let on = |host: &str, after: &str| {
        format!("'app:2': {{ on: {{ {host}: {{ exit: {{ code: 1, after: {after} }} }} }} }}")
    };
    let output = plan_of_update("on-worker", "restart_policy: { delay: 50s }", &on("worker-1", "1s"));
    assert!(
        output.contains("A new task of web on worker-1 fails")
            && output.contains("In the end all replicas run"),
        "{output}"
    );
    assert!(!output.contains("stopped"), "{output}");
    let output =
        plan_of_update("on-worker-late", "restart_policy: { condition: none }", &on("worker-1", "60s"));
    assert!(output.contains("the restart policy does not replace them"), "{output}");
    let output = plan_of_update("on-worker-moves", "", &on("worker-1", "40s"));
    assert!(
        output.contains("web 3 of 3 tasks replaced") && output.contains("New tasks of web fail on worker-1."),
        "{output}"
    );
    let done = on("worker-1", "40s").replace("code: 1", "code: 0");
    let output = plan_of_update("on-worker-done", "restart_policy: { condition: on-failure }", &done);
    assert!(
        output.contains("of web on worker-1 exit with code 0, and in the end are not replaced"),
        "{output}"
    );
    assert!(output.contains("of the 3 replicas of web keep"), "{output}");
    let output = plan_of_update("on-unknown", "", &on("worker-2", "1s"));
    assert!(output.contains("unknown host `worker-2`") && output.contains("worker-1"), "{output}");
}

#[test]
fn a_service_without_users_is_down_until_its_program_listens() {
    let slow = "'db:2': { server: { listens_after: 40s } }";
    for need in effort::rows(["'db:5432'", "{ to: 'db:5432', else: wait }"]) {
        let output = plan_of_update(
            "waits",
            "update_config: { parallelism: 0 }",
            &format!("'app:2': {{ needs: [{need}] }}, {slow}"),
        );
        assert!(
            output.contains("db is down for 4") && output.contains("listens 40 s after it starts"),
            "{output}"
        );
        assert!(output.contains("web is down for 4") && !output.contains("never recovers"), "{output}");
    }
    let chain = "'app:2': { needs: [{ to: 'db:5432', else: wait }], server: { listens_after: 40s } }";
    let output = plan_of_update("chain", "", &format!("{chain}, {slow}"));
    assert!(output.contains("web is down for") && !output.contains("never recovers"), "{output}");
    let output =
        plan_of_update("waits-in-vain", "", "'app:2': { needs: [{ to: 'cache:6379', else: wait }] }");
    assert!(output.contains("web is down from") && output.contains("needs cache:6379"), "{output}");
}

#[test]
fn an_update_is_followed_through_its_delays() {
    let output = plan_of_update("long-delay", "update_config: { delay: 3m }", "");
    assert!(output.contains("web 3 of 3 tasks replaced") && !output.contains("PROBLEM"), "{output}");
    let exits = "'app:2': { exit: { code: 1, after: 8s } }";
    let keys = "update_config: { delay: 3m, failure_action: continue }, restart_policy: { max_attempts: 1 }";
    let output = plan_of_update("long-delay-fails", keys, exits);
    assert!(output.contains("web 3 of 3 tasks stop") && !output.contains("never ends"), "{output}");
    let keys = "update_config: { parallelism: 0, monitor: 20s, failure_action: rollback }, rollback_config: { delay: 3m }";
    let output = plan_of_update("long-rollback", keys, exits);
    assert!(output.contains("is rolled back") && !output.contains("never ends"), "{output}");
}

#[test]
fn a_service_that_answers_after_each_restart_is_not_down_for_good() {
    let folder = folder("final-state-answers-at-times");
    for (name, command) in [("old.yml", "serve"), ("new.yml", "sh -c 'sleep 20; exit 1'")] {
        let keys = "ports: ['80:80'], deploy: { restart_policy: { delay: 1m } }";
        let stack = format!("services: {{ web: {{ image: app, command: {command}, {keys} }} }}");
        fs::write(folder.join(name), stack).expect("written");
    }
    let ran = run(&folder, &format!("{UPDATE_PLAN} --load web=5/s").split(' ').collect::<Vec<_>>());
    assert!(ran.stdout.contains("except for a while after each restart"), "{}", ran.stdout);
}

#[test]
fn a_job_names_the_node_on_which_it_fails() {
    let folder = folder("final-state-job-node");
    let stack =
        "services: { a: { image: a, deploy: { mode: global-job, restart_policy: { condition: none } } } }";
    let images =
        "images: { a: { exit: { code: 0, after: 2s }, on: { worker-1: { exit: { code: 1, after: 2s } } } } }";
    for (name, text) in [("job.yml", stack), ("images.yml", images)] {
        fs::write(folder.join(name), text).expect("written");
    }
    let line = "plan -c job.yml --images images.yml --ties by-id --managers 1 --workers 1";
    let ran = run(&folder, &line.split(' ').collect::<Vec<_>>());
    assert!(ran.stdout.contains("The new tasks of a on worker-1 fail"), "{}", ran.stdout);
}

#[test]
fn a_plan_waits_for_the_slowest_node_and_for_a_restart_delay_after_a_rollback() {
    for slow in effort::rows([
        "pull: 4m",
        "server: { listens_after: 4m }, health: { interval: 30s, start_period: 5m }",
    ]) {
        let output =
            plan_of_update("slow-node", "", &format!("'app:2': {{ on: {{ worker-1: {{ {slow} }} }} }}"));
        assert!(output.contains("web 3 of 3 tasks replaced") && !output.contains("never ends"), "{output}");
    }
    let keys = "update_config: { parallelism: 0, failure_action: rollback }, restart_policy: { delay: 6m }";
    let output = plan_of_update("late-rollback", keys, "'app:2': { exit: { code: 1, after: 2s } }");
    assert!(output.contains("No task of web runs for 4 s to 6 min."), "{output}");
    let output = plan_of_update("late-rollback-if", keys, "");
    assert!(output.contains("and the old tasks run, which takes 6 min"), "{output}");
}

#[test]
fn programs_that_hang_or_turn_unhealthy_late() {
    let plan = |name, image: &str| plan_of_update(name, "", &format!("'app:2': {{ {image} }}"));
    let output = plan("hangs", "server: { hangs_after: 4m }");
    assert!(
        output.contains("web is down from 4 min on, and never recovers.")
            && output.contains("hangs 4 min after"),
        "{output}"
    );
    let output = plan("hangs-on-one", "on: { worker-1: { server: { hangs_after: 1m } } }");
    assert!(output.contains(" not serve") && output.contains("hangs on worker-1 60 s after"), "{output}");
    let output = plan("unhealthy-late", "health: { until: 7m, interval: 2m }");
    assert!(output.contains("fail their health check, and are replaced again and again"), "{output}");
    let output = plan("unhealthy-too-late", "health: { until: 2h }");
    assert!(output.contains("Not checked: tasks of web hang or turn unhealthy"), "{output}");
}

#[test]
fn a_cron_job_is_not_a_loop_unless_its_tasks_used_to_last() {
    let (keys, exit) = ("restart_policy: { delay: 5m }", "{ exit: { code: 0, after: 20s } }");
    let output = plan_of_update("cron", keys, &format!("app: {exit}"));
    assert!(output.contains("web 3 of 3 tasks replaced") && !output.contains("PROBLEM"), "{output}");
    let output = plan_of_update("cron-by-mistake", keys, &format!("'app:2': {exit}"));
    assert!(output.contains("exit with code 0, and are restarted again and again"), "{output}");
    let output = output_for_web("cron-new", FIRST_PLAN, &format!("command: sleep 20, deploy: {{ {keys} }}"));
    assert!(output.contains("Everything runs after") && !output.contains(" min"), "{output}");
}

#[test]
fn tasks_that_miss_a_slow_database() {
    let slow = "'db:2': { server: { listens_after: 60s } }";
    let keys = "update_config: { failure_action: rollback }";
    let output = plan_of_update("rollback-pauses", keys, &format!("app: {{ needs: ['db:5432'] }}, {slow}"));
    assert!(
        output.contains("fails, and its rollback pauses") && output.contains("The program needs db:5432"),
        "{output}"
    );
}

#[test]
fn no_rollback_is_promised_to_a_service_that_is_down() {
    let keys = "update_config: { failure_action: rollback }, rollback_config: { failure_action: continue }";
    assert!(plan_of_update("was-up", keys, "").contains("rolled back"));
    let output = plan_of_update("was-down", keys, "'app:1': { exit: { code: 1, after: 1s } }");
    assert!(output.contains("db is down until") && !output.contains("rolled back"), "{output}");
}

#[test]
fn a_one_shot_that_begins_to_repeat_is_a_loop() {
    let folder = folder("final-state-repeats");
    for (name, condition) in [("old.yml", "on-failure"), ("new.yml", "any")] {
        let deploy = format!("deploy: {{ restart_policy: {{ condition: {condition} }} }}");
        let stack = format!("services: {{ a: {{ image: a, command: sleep 90, {deploy} }} }}");
        fs::write(folder.join(name), stack).expect("written");
    }
    let ran = run(&folder, &UPDATE_PLAN.split(' ').collect::<Vec<_>>());
    assert!(ran.stdout.contains("exit with code 0, and are restarted again and again"), "{}", ran.stdout);
}

#[test]
fn an_image_that_only_one_node_has() {
    let output = plan_of_update("cached", "", "'app:2': { missing: true, cached: [manager-1] }");
    assert!(
        output.contains("of web on worker-1 fails") && output.contains("In the end all replicas run"),
        "{output}"
    );
}

#[test]
fn old_tasks_that_are_recycled_do_not_outlast_a_paused_update() {
    let old = "'app:1': { exit: { code: 0, after: 8m } }";
    let output = plan_of_update("recycled", "", &format!("{old}, 'app:2': {{ missing: true }}"));
    assert!(output.contains("web 3 of 3 tasks stop") && output.contains("never recovers"), "{output}");
    let output = plan_of_update("recycled-if", "", old);
    assert!(
        output.contains("web 3 of 3 tasks replaced")
            && output.contains("web are down until an operator intervenes"),
        "{output}"
    );
}

#[test]
fn a_one_shot_is_not_a_service_without_tasks() {
    let keys = "command: sleep 5, deploy: { restart_policy: { condition: on-failure } }";
    let output = output_for_web("one-shot", FIRST_PLAN, keys);
    assert!(output.contains("web runs once and exits"), "{output}");
}

#[test]
fn few_requests_do_not_turn_one_hanging_task_into_an_outage() {
    let folder = folder("final-state-few-requests");
    let stack = "services: { web: { image: 'app:2', ports: ['80:80'], deploy: { replicas: 3 } } }";
    let images = "images: { 'app:2': { on: { worker-1: { server: { hangs_after: 30s } } } } }";
    for (name, text) in [("old.yml", &*stack.replace(":2", ":1")), ("new.yml", stack), ("images.yml", images)]
    {
        fs::write(folder.join(name), text).expect("written");
    }
    for rate in [1, 2] {
        let line = format!("{UPDATE_PLAN} --images images.yml --managers 1 --workers 2 --load web={rate}/s");
        let output = run(&folder, &line.split(' ').collect::<Vec<_>>()).stdout;
        assert!(
            output.contains("does not serve. ") && output.contains("on, and it never recovers"),
            "{output}"
        );
        assert!(!output.contains("does not answer") && !output.contains("at times all"), "{output}");
    }
}

#[test]
fn waiting_for_a_new_dependency_is_a_new_outage() {
    let images = "'app:2': { needs: ['db:5432'] }, db: { server: { listens_after: 60s } }";
    let output = plan_of_update("new-need", "update_config: { failure_action: continue }", images);
    assert!(output.contains("PROBLEM web is down for") && output.contains("needs db:5432"), "{output}");
}

#[test]
fn waiting_for_a_dependency_that_has_become_slower_is_a_new_outage() {
    let images =
        "app: { needs: [{ to: 'db:5432', else: wait }] }, 'db:2': { server: { listens_after: 60s } }";
    let output = plan_of_update("slower-need", "update_config: { parallelism: 0 }", images);
    assert!(output.contains("PROBLEM web is down for"), "{output}");
}

#[test]
fn tasks_that_wait_for_a_dependency_by_exiting() {
    let images = "'app:2': { needs: ['db:5432'] }, db: { server: { listens_after: 60s } }";
    let output = plan_of_update("exits-meanwhile", "update_config: { failure_action: continue }", images);
    assert!(output.contains("its tasks exit and are restarted until that answers"), "{output}");
}

#[test]
fn an_outage_is_compared_with_the_same_measure_of_the_old_files() {
    let images = "'app:1': {}, 'app:2': { server: { listens_after: 40s } }";
    let output = plan_of_update("same-measure", "update_config: { parallelism: 0 }", images);
    assert!(
        output.contains("web is down for 4") && output.contains("an update takes it down for 2 s."),
        "{output}"
    );
}

#[test]
fn docker_completes_a_bad_release_if_told_to_continue() {
    let folder = folder("final-state-continues");
    let stack =
        "services: { web: { image: 'app:2', deploy: { update_config: { failure_action: continue } } } }";
    for (name, text) in [("old.yml", &*stack.replace(":2", ":1")), ("new.yml", stack)] {
        fs::write(folder.join(name), text).expect("written");
    }
    let output = run(&folder, &format!("{UPDATE_PLAN} --details").split(' ').collect::<Vec<_>>()).stdout;
    let row = output.lines().find(|line| line.contains("exits with an error after 1 s"));
    assert!(row.is_some_and(|row| row.ends_with("completes with failing tasks")), "{output}");
}

#[test]
fn scaling_up_takes_until_the_new_programs_listen() {
    let folder = folder("final-state-scale-up");
    let stack = "services: { web: { image: app, deploy: { replicas: 2 } } }";
    let images = "images: { app: { server: { listens_after: 40s } } }";
    for (name, text) in [("old.yml", &*stack.replace('2', "1")), ("new.yml", stack), ("images.yml", images)] {
        fs::write(folder.join(name), text).expect("written");
    }
    let line = format!("{UPDATE_PLAN} --images images.yml");
    let output = run(&folder, &line.split(' ').collect::<Vec<_>>()).stdout;
    assert!(output.contains("It takes 4"), "{output}");
}

/// The plan with details for new images of `web` and of the `db` that it calls.
fn plan_with_database(name: &str, images: &str) -> String {
    let folder = folder(&format!("final-state-{name}"));
    let web = "image: 'app:2', ports: ['80:80'], environment: { DB_HOST: db }, deploy: { replicas: 2 }";
    let stack = format!("services: {{ web: {{ {web} }}, db: {{ image: 'db:2' }} }}");
    let images = format!("images: {{ {images} }}");
    for (name, text) in [("old.yml", stack.replace(":2'", ":1'")), ("new.yml", stack), ("images.yml", images)]
    {
        fs::write(folder.join(name), text).expect("written");
    }
    let line = format!("{UPDATE_PLAN} --images images.yml --details --managers 1 --workers 1 --load web=5/s");
    let output = run(&folder, &line.split(' ').collect::<Vec<_>>()).stdout;
    output.split_whitespace().collect::<Vec<_>>().join(" ")
}

#[test]
fn a_database_is_down_while_its_caller_cannot_ask() {
    let images = "app: { needs: ['db:5432'] }, 'db:1': {}, 'db:2': { server: { listens_after: 45s } }";
    let output = plan_with_database("caller-exits", images);
    assert!(
        output.contains("PROBLEM db does not answer for 4") && !output.contains("db restarts"),
        "{output}"
    );
}

#[test]
fn a_bad_release_is_not_hidden_by_that_of_a_dependency() {
    let images = "app: { needs: [{ to: 'db:5432', else: wait }] }, db: { server: { listens_after: 45s } }";
    let output = plan_with_database("two-bad-releases", images);
    assert!(output.contains("app:2 exits with an error after 1 s web: 0 of 2"), "{output}");
}

#[test]
fn a_task_on_a_dead_node_does_not_keep_an_update_from_ending() {
    let folder = folder("final-state-dead-node");
    let deploy = "replicas: 2, update_config: { order: start-first, parallelism: 0 }";
    let stack = format!("services: {{ web: {{ image: 'app:2', deploy: {{ {deploy} }} }} }}");
    for (name, text) in
        [("old.yml", &*stack.replace(":2", ":1")), ("new.yml", &stack), ("images.yml", "images: { app: {} }")]
    {
        fs::write(folder.join(name), text).expect("written");
    }
    let line = format!("{UPDATE_PLAN} --images images.yml --details --managers 1 --workers 1");
    let output = run(&folder, &line.split(' ').collect::<Vec<_>>()).stdout;
    let row = output.lines().find(|line| line.contains("fails meanwhile"));
    assert!(row.is_some_and(|row| row.contains("is done after")), "{output}");
}

#[test]
fn a_disabled_health_check_is_not_said_to_pass() {
    let folder = folder("disabled-check");
    let stack = "services: { web: { image: 'app:2', ports: ['80:80'], healthcheck: { disable: true }, deploy: { replicas: 2 } } }";
    let images = "images: { app: { server: { listens_after: 5s } } }";
    for (name, text) in [("new.yml", stack), ("old.yml", &stack.replace(":2", ":1")), ("images.yml", images)]
    {
        fs::write(folder.join(name), text).expect("written");
    }
    let ran = run(
        &folder,
        &["plan", "-c", "new.yml", "--was", "old.yml", "--images", "images.yml", "--format", "json"],
    );
    assert!(ran.stdout.contains("Without a health check the new one"), "{}", ran.stdout);
    assert!(!ran.stdout.contains("passes its health check"), "{}", ran.stdout);
}
