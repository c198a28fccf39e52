//! A plan describes the state in which a deployment ends, however long that takes.
use std::fs;

use crate::common::{folder, run};
use crate::crash_loops::{FIRST_PLAN, UPDATE_PLAN, said_of};

/// The plan for an update of three replicas of `web` to `app:2`, beside one of `db`.
fn plan_of_update(name: &str, deploy: &str, images: &str) -> String {
    let folder = folder(&format!("final-state-{name}"));
    let web = format!("{{ image: 'app:2', deploy: {{ replicas: 3, {deploy} }} }}");
    let stack = format!("services: {{ web: {web}, db: {{ image: 'db:2' }} }}");
    let images = format!("images: {{ {images} }}");
    for (name, text) in [("old.yml", stack.replace(":2", ":1")), ("new.yml", stack), ("images.yml", images)] {
        fs::write(folder.join(name), text).expect("written");
    }
    let line = "plan -c new.yml --was old.yml --images images.yml --ties by-id --managers 1 --workers 1";
    let ran = run(&folder, &line.split(' ').collect::<Vec<_>>());
    (ran.stdout + &ran.stderr).split_whitespace().collect::<Vec<_>>().join(" ")
}

#[test]
fn a_paused_update_says_what_becomes_of_its_replicas() {
    let exits = |after: &str| format!("'app:2': {{ exit: {{ code: 1, after: {after} }} }}");
    let said = plan_of_update("all-loop", "update_config: { monitor: 120s }", &exits("90s"));
    assert!(said.contains("in a crash loop") && !said.contains("running."), "{said}");
    let said = plan_of_update("many-attempts", "restart_policy: { max_attempts: 50 }", &exits("2s"));
    assert!(said.contains("1 of 3 tasks keeps running."), "{said}");
    assert!(said.contains("in a crash loop. After 50 attempts, the restart policy gives up"), "{said}");
    let said = plan_of_update("few-attempts", "restart_policy: { max_attempts: 3 }", &exits("2s"));
    assert!(said.contains("In the end, the restart policy does not replace it."), "{said}");
    let images = "'app:2': { needs: ['db:5432'] }, 'db:2': { server: { listens_after: 60s } }";
    let said = plan_of_update("recovers", "", images);
    assert!(said.contains("In the end all replicas run, but the update stays paused."), "{said}");
    let said = plan_of_update(
        "done",
        "restart_policy: { condition: on-failure }",
        &exits("2s").replace("code: 1", "code: 0"),
    );
    assert!(said.contains("In the end, the restart policy does not replace it."), "{said}");
}

#[test]
fn tasks_that_are_given_up_after_the_update_do_not_count_as_lasting() {
    let image = "'app:2': { exit: { code: 1, after: 90s } }";
    let said = plan_of_update("given-up", "restart_policy: { max_attempts: 2 }", image);
    assert!(said.contains("web 3 of 3 tasks stop") && said.contains("No task of web runs from"), "{said}");
}

#[test]
fn images_can_differ_on_the_nodes_of_a_plan() {
    let on = |host: &str, after: &str| {
        format!("'app:2': {{ on: {{ {host}: {{ exit: {{ code: 1, after: {after} }} }} }} }}")
    };
    let said = plan_of_update("on-worker", "restart_policy: { delay: 50s }", &on("worker-1", "1s"));
    assert!(
        said.contains("A new task of web on worker-1 fails") && said.contains("In the end all replicas run"),
        "{said}"
    );
    assert!(!said.contains("stopped"), "{said}");
    let said =
        plan_of_update("on-worker-late", "restart_policy: { condition: none }", &on("worker-1", "60s"));
    assert!(said.contains("the restart policy does not replace them"), "{said}");
    let said = plan_of_update("on-worker-moves", "", &on("worker-1", "40s"));
    assert!(
        said.contains("web 3 of 3 tasks replaced") && said.contains("New tasks of web fail on worker-1."),
        "{said}"
    );
    let done = on("worker-1", "40s").replace("code: 1", "code: 0");
    let said = plan_of_update("on-worker-done", "restart_policy: { condition: on-failure }", &done);
    assert!(said.contains("of web on worker-1 exit with code 0, and in the end are not replaced"), "{said}");
    assert!(said.contains("of the 3 replicas of web keep"), "{said}");
    let said = plan_of_update("on-unknown", "", &on("worker-2", "1s"));
    assert!(said.contains("unknown host `worker-2`") && said.contains("worker-1"), "{said}");
}

#[test]
fn a_service_without_users_is_down_until_its_program_listens() {
    let slow = "'db:2': { server: { listens_after: 40s } }";
    for need in ["'db:5432'", "{ to: 'db:5432', else: wait }"] {
        let said = plan_of_update(
            "waits",
            "update_config: { parallelism: 0 }",
            &format!("'app:2': {{ needs: [{need}] }}, {slow}"),
        );
        assert!(said.contains("db is down for 4") && said.contains("listens 40 s after it starts"), "{said}");
        assert!(said.contains("web is down for 4") && !said.contains("never recovers"), "{said}");
    }
    let chain = "'app:2': { needs: [{ to: 'db:5432', else: wait }], server: { listens_after: 40s } }";
    let said = plan_of_update("chain", "", &format!("{chain}, {slow}"));
    assert!(said.contains("web is down for") && !said.contains("never recovers"), "{said}");
    let said = plan_of_update("waits-in-vain", "", "'app:2': { needs: [{ to: 'cache:6379', else: wait }] }");
    assert!(said.contains("web is down from") && said.contains("needs cache:6379"), "{said}");
}

#[test]
fn an_update_is_followed_through_its_delays() {
    let said = plan_of_update("long-delay", "update_config: { delay: 3m }", "");
    assert!(said.contains("web 3 of 3 tasks replaced") && !said.contains("PROBLEM"), "{said}");
    let exits = "'app:2': { exit: { code: 1, after: 8s } }";
    let keys = "update_config: { delay: 3m, failure_action: continue }, restart_policy: { max_attempts: 1 }";
    let said = plan_of_update("long-delay-fails", keys, exits);
    assert!(said.contains("web 3 of 3 tasks stop") && !said.contains("never ends"), "{said}");
    let keys = "update_config: { parallelism: 0, monitor: 20s, failure_action: rollback }, rollback_config: { delay: 3m }";
    let said = plan_of_update("long-rollback", keys, exits);
    assert!(said.contains("is rolled back") && !said.contains("never ends"), "{said}");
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
    for slow in ["pull: 4m", "server: { listens_after: 4m }, health: { interval: 30s, start_period: 5m }"] {
        let said =
            plan_of_update("slow-node", "", &format!("'app:2': {{ on: {{ worker-1: {{ {slow} }} }} }}"));
        assert!(said.contains("web 3 of 3 tasks replaced") && !said.contains("never ends"), "{said}");
    }
    let keys = "update_config: { parallelism: 0, failure_action: rollback }, restart_policy: { delay: 6m }";
    let said = plan_of_update("late-rollback", keys, "'app:2': { exit: { code: 1, after: 2s } }");
    assert!(said.contains("No task of web runs for 4 s to 6 min."), "{said}");
    let said = plan_of_update("late-rollback-if", keys, "");
    assert!(said.contains("and the old tasks run, which takes 6 min"), "{said}");
}

#[test]
fn programs_that_hang_or_turn_unhealthy_late() {
    let plan = |name, image: &str| plan_of_update(name, "", &format!("'app:2': {{ {image} }}"));
    let said = plan("hangs", "server: { hangs_after: 4m }");
    assert!(
        said.contains("web is down from 4 min on, and never recovers.") && said.contains("hangs 4 min after"),
        "{said}"
    );
    let said = plan("hangs-on-one", "on: { worker-1: { server: { hangs_after: 1m } } }");
    assert!(said.contains(" not serve") && said.contains("hangs on worker-1 60 s after"), "{said}");
    let said = plan("unhealthy-late", "health: { until: 7m, interval: 2m }");
    assert!(said.contains("fail their health check, and are replaced again and again"), "{said}");
    let said = plan("unhealthy-too-late", "health: { until: 2h }");
    assert!(said.contains("Not checked: tasks of web hang or turn unhealthy"), "{said}");
}

#[test]
fn a_cron_job_is_not_a_loop_unless_its_tasks_used_to_last() {
    let (keys, exit) = ("restart_policy: { delay: 5m }", "{ exit: { code: 0, after: 20s } }");
    let said = plan_of_update("cron", keys, &format!("app: {exit}"));
    assert!(said.contains("web 3 of 3 tasks replaced") && !said.contains("PROBLEM"), "{said}");
    let said = plan_of_update("cron-by-mistake", keys, &format!("'app:2': {exit}"));
    assert!(said.contains("exit with code 0, and are restarted again and again"), "{said}");
    let said = said_of("cron-new", FIRST_PLAN, &format!("command: sleep 20, deploy: {{ {keys} }}"));
    assert!(said.contains("Everything runs after") && !said.contains(" min"), "{said}");
}

#[test]
fn tasks_that_miss_a_slow_database() {
    let slow = "'db:2': { server: { listens_after: 60s } }";
    let keys = "update_config: { failure_action: rollback }";
    let said = plan_of_update("rollback-pauses", keys, &format!("app: {{ needs: ['db:5432'] }}, {slow}"));
    assert!(
        said.contains("fails, and its rollback pauses") && said.contains("The program needs db:5432"),
        "{said}"
    );
}

#[test]
fn no_rollback_is_promised_to_a_service_that_is_down() {
    let keys = "update_config: { failure_action: rollback }, rollback_config: { failure_action: continue }";
    assert!(plan_of_update("was-up", keys, "").contains("rolled back"));
    let said = plan_of_update("was-down", keys, "'app:1': { exit: { code: 1, after: 1s } }");
    assert!(said.contains("db is down until") && !said.contains("rolled back"), "{said}");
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
    let said = plan_of_update("cached", "", "'app:2': { missing: true, cached: [manager-1] }");
    assert!(
        said.contains("of web on worker-1 fails") && said.contains("In the end all replicas run"),
        "{said}"
    );
}

#[test]
fn old_tasks_that_are_recycled_do_not_outlast_a_paused_update() {
    let old = "'app:1': { exit: { code: 0, after: 8m } }";
    let said = plan_of_update("recycled", "", &format!("{old}, 'app:2': {{ missing: true }}"));
    assert!(said.contains("web 3 of 3 tasks stop") && said.contains("never recovers"), "{said}");
    let said = plan_of_update("recycled-if", "", old);
    assert!(
        said.contains("web 3 of 3 tasks replaced")
            && said.contains("web are down until an operator intervenes"),
        "{said}"
    );
}

#[test]
fn a_one_shot_is_not_a_service_without_tasks() {
    let keys = "command: sleep 5, deploy: { restart_policy: { condition: on-failure } }";
    let said = said_of("one-shot", FIRST_PLAN, keys);
    assert!(said.contains("web runs once and exits"), "{said}");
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
        let said = run(&folder, &line.split(' ').collect::<Vec<_>>()).stdout;
        assert!(said.contains("does not serve. ") && said.contains("on, and it never recovers"), "{said}");
        assert!(!said.contains("does not answer") && !said.contains("at times all"), "{said}");
    }
}

#[test]
fn waiting_for_a_new_dependency_is_a_new_outage() {
    let images = "'app:2': { needs: ['db:5432'] }, db: { server: { listens_after: 60s } }";
    let said = plan_of_update("new-need", "update_config: { failure_action: continue }", images);
    assert!(said.contains("PROBLEM web is down for") && said.contains("needs db:5432"), "{said}");
}

#[test]
fn waiting_for_a_dependency_that_has_become_slower_is_a_new_outage() {
    let images =
        "app: { needs: [{ to: 'db:5432', else: wait }] }, 'db:2': { server: { listens_after: 60s } }";
    let said = plan_of_update("slower-need", "update_config: { parallelism: 0 }", images);
    assert!(said.contains("PROBLEM web is down for"), "{said}");
}

#[test]
fn tasks_that_wait_for_a_dependency_by_exiting() {
    let images = "'app:2': { needs: ['db:5432'] }, db: { server: { listens_after: 60s } }";
    let said = plan_of_update("exits-meanwhile", "update_config: { failure_action: continue }", images);
    assert!(said.contains("its tasks exit and are restarted until that answers"), "{said}");
}

#[test]
fn an_outage_is_compared_with_the_same_measure_of_the_old_files() {
    let images = "'app:1': {}, 'app:2': { server: { listens_after: 40s } }";
    let said = plan_of_update("same-measure", "update_config: { parallelism: 0 }", images);
    assert!(
        said.contains("web is down for 4") && said.contains("an update takes it down for 2 s."),
        "{said}"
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
    let said = run(&folder, &format!("{UPDATE_PLAN} --details").split(' ').collect::<Vec<_>>()).stdout;
    let row = said.lines().find(|line| line.contains("exits with an error after 1 s"));
    assert!(row.is_some_and(|row| row.ends_with("completes with failing tasks")), "{said}");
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
    let said = run(&folder, &line.split(' ').collect::<Vec<_>>()).stdout;
    assert!(said.contains("It takes 4"), "{said}");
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
    let said = run(&folder, &line.split(' ').collect::<Vec<_>>()).stdout;
    said.split_whitespace().collect::<Vec<_>>().join(" ")
}

#[test]
fn a_database_is_down_while_its_caller_cannot_ask() {
    let images = "app: { needs: ['db:5432'] }, 'db:1': {}, 'db:2': { server: { listens_after: 45s } }";
    let said = plan_with_database("caller-exits", images);
    assert!(said.contains("PROBLEM db does not answer for 4") && !said.contains("db restarts"), "{said}");
}

#[test]
fn a_bad_release_is_not_hidden_by_that_of_a_dependency() {
    let images = "app: { needs: [{ to: 'db:5432', else: wait }] }, db: { server: { listens_after: 45s } }";
    let said = plan_with_database("two-bad-releases", images);
    assert!(said.contains("app:2 exits with an error after 1 s web: 0 of 2"), "{said}");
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
    let said = run(&folder, &line.split(' ').collect::<Vec<_>>()).stdout;
    let row = said.lines().find(|line| line.contains("fails meanwhile"));
    assert!(row.is_some_and(|row| row.contains("is done after")), "{said}");
}
