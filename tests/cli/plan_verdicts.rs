//! Verdicts of `plan` against their own runs, and the cluster that a file states.
use std::fs;
use std::path::PathBuf;
use std::process::Command;

use serde_json::Value;

mod fields;
mod fix;
mod sites;

const DATABASE: &str = "image: postgres:16, environment: {POSTGRES_PASSWORD: x, V: VERSION}, volumes: ['data:/var/lib/postgresql/data']";
const WEB: &str = "image: 'web:VERSION', ports: ['80:80']";
const ONE_NODE: &str = "x-swarm-sim: {managers: 1}";

/// A folder with `old.yml` and `new.yml`, which differ in VERSION.
struct Change(PathBuf);

impl Change {
    fn of(name: &str, top: &str, service: &str) -> Self {
        let change = Change(PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join(format!("verdict-{name}")));
        let _ = fs::remove_dir_all(&change.0);
        fs::create_dir_all(&change.0).unwrap();
        let text = format!("{top}\nservices:\n  app: {{{service}}}\nvolumes: {{data: {{}}}}\n");
        change.write("old.yml", &text.replace("VERSION", "16"));
        change.write("new.yml", &text.replace("VERSION", "17"));
        change
    }

    fn write(&self, name: &str, text: &str) {
        fs::write(self.0.join(name), text).unwrap();
    }

    fn read(&self, name: &str) -> String {
        fs::read_to_string(self.0.join(name)).unwrap()
    }

    /// Checks the exit code of a command, and parts of its output. Returns all of it on one line.
    #[track_caller]
    fn says(&self, line: &str, code: i32, parts: &[&str]) -> String {
        let line = line.replace("PLAN", "plan -c new.yml --was old.yml --stack s --fail-on new");
        let output = Command::new(env!("CARGO_BIN_EXE_swarm-sim"))
            .args(line.split(' '))
            .current_dir(&self.0)
            .output()
            .unwrap();
        let text = String::from_utf8([output.stdout, output.stderr].concat())
            .unwrap()
            .split_whitespace()
            .collect::<Vec<_>>()
            .join(" ");
        assert!(
            output.status.code() == Some(code) && parts.iter().all(|part| text.contains(part)),
            "{}: {text}",
            output.status
        );
        text
    }
}

#[test]
fn two_servers_on_one_volume_fail_the_gate_although_the_old_file_had_them() {
    let deploy = "deploy: {update_config: {order: start-first}, restart_policy: {condition: on-failure}}";
    let change = Change::of("overlap", ONE_NODE, &format!("{DATABASE}, {deploy}"));
    let text = change.says("PLAN", 1, &["damages its data", "exit with code 0", "never recovers"]);
    assert_eq!(text.matches("PROBLEM").count(), 1, "{text}");
    change.says("PLAN --fix", 0, &["stop-first", "No new problem"]);
}

#[test]
fn a_port_that_leaves_the_routing_mesh_closes_on_the_other_nodes() {
    let web = "image: web, ports: ['80:80'], deploy: {placement: {constraints: [node.role==manager]}}";
    let change = Change::of("mesh", "x-swarm-sim: {managers: 1, workers: 2}", web);
    change.write(
        "new.yml",
        &change.read("old.yml").replace("'80:80'", "{target: 80, published: 80, mode: host}"),
    );
    assert!(!change.says("PLAN", 0, &["Port 80 of app closes on the nodes"]).contains("never recovers"));
}

#[test]
fn redis_holds_data_in_a_volume_unless_it_evicts_any_key() {
    for (option, code) in
        [("--appendonly yes", 1), ("--appendonly no", 1), ("--maxmemory-policy allkeys-lru", 0)]
    {
        let service = format!(
            "image: 'redis:7.2.VERSION', command: redis-server {option}, volumes: ['data:/data'], deploy: {{update_config: {{order: start-first}}}}"
        );
        Change::of("redis", ONE_NODE, &service).says("PLAN", code, &["damages its data"]);
    }
}

#[test]
fn a_change_that_is_rolled_back_and_a_job_are_in_the_table() {
    let service = format!(
        "{}, deploy: {{update_config: {{failure_action: rollback}}}}",
        DATABASE.replace("16", "VERSION")
    );
    let change = Change::of("undone", ONE_NODE, &service);
    change.says(
        "PLAN",
        1,
        &["changes and is rolled back", "postgres:16 -> postgres:17", "No task of app runs"],
    );
    let json: Value = serde_json::from_str(&change.says("PLAN --format json", 1, &[])).unwrap();
    assert!(
        json["changed"] == true
            && json["services"][0]["outcome"] == "rolled-back"
            && json["findings"][0]["seed"] == 1
    );
    Change::of("job", "", "image: 'alpine:3', command: sleep 1, deploy: {mode: replicated-job}").says(
        "PLAN",
        0,
        &["app runs again"],
    );
}

#[test]
fn a_database_without_a_password_exits_everywhere() {
    let change = Change::of("password", "", "image: postgres:16");
    change.says("plan -c new.yml", 1, &["app exits, because it does not get POSTGRES_PASSWORD"]);
    change.says("run new.yml", 1, &["POSTGRES_PASSWORD is not set"]);
    change.says("test new.yml", 1, &["FAIL"]);
    Change::of("unset", "", "image: postgres:16, environment: ['POSTGRES_PASSWORD=${NOT_SET_HERE}']").says(
        "test new.yml",
        0,
        &[],
    );
}

#[test]
fn a_finding_is_a_problem_once_its_nodes_are_known() {
    Change::of("assumed", "", DATABASE).says(
        "PLAN",
        0,
        &["(on the assumed nodes)", "x-swarm-sim: {managers: 1"],
    );
    let change = Change::of("stated", "x-swarm-sim: {managers: 1, workers: 2}", DATABASE);
    change.says("PLAN", 1, &["PROBLEM app may start on a different node", "1 manager and 2 workers,"]);
    assert!(!change.says("PLAN --workers 0", 0, &[]).contains("different node"));
    change.says("audit new.yml", 1, &["1 manager and 2 workers"]);
}

#[test]
fn stated_nodes_keep_their_sizes_and_labels() {
    let top = "x-swarm-sim: {managers: [m], workers: [{name: w, labels: {disk: v16}}], memory: 16g, shared_folders: [/nfs]}";
    let change = Change::of(
        "label",
        top,
        &format!("{WEB}, deploy: {{placement: {{constraints: [node.labels.disk==vVERSION]}}}}"),
    );
    change.says("PLAN", 1, &["PROBLEM The update of app never ends"]);
    change.says("new old.yml", 0, &["{name: w, memory: 16g, labels: {disk: v16}}", "shared_folders: ["]);
    Change::of("size", top, &format!("{WEB}, deploy: {{resources: {{reservations: {{memory: VERSIONg}}}}}}"))
        .says("PLAN", 1, &["never ends"]);
    Change::of("unknown-key", "x-swarm-sim: {worker: 2}", WEB).says("PLAN", 0, &["worker", "`workers`"]);
    for (top, error) in effort::rows([
        ("workers: [w, w]", "a name of its own"),
        ("memory: much", "expected a size"),
        ("workers: -1", "x-swarm-sim"),
        ("resolve_image: x", "always"),
    ]) {
        Change::of("mistake", &format!("x-swarm-sim: {{{top}}}"), WEB).says("PLAN", 2, &["new.yml:1", error]);
    }
}

#[test]
fn a_new_order_is_judged_although_no_task_is_replaced() {
    for (key, part) in [
        ("rollback_config", "In a rollback, two tasks"),
        ("update_config", "Not written to new.yml: app: stop-first"),
    ] {
        let change = Change::of("order", ONE_NODE, DATABASE);
        change.write(
            "new.yml",
            &change
                .read("old.yml")
                .replace("image:", &format!("deploy: {{{key}: {{order: start-first}}}}, image:")),
        );
        change.says("PLAN --fix", 0, &["WARNING", part]);
    }
}

#[test]
fn scenarios_show_the_findings_and_have_no_secrets() {
    let service = format!(
        "{}, deploy: {{update_config: {{order: start-first}}}}",
        DATABASE.replace(": x,", ": hunter2,")
    );
    let change = Change::of("scenarios", ONE_NODE, &service);
    change.says("PLAN --scenarios out", 1, &["The scenario 01-s-data-damaged.yaml shows it"]);
    let text = change.read("out/01-s-data-damaged.yaml");
    assert!(text.contains("data: damaged") && !text.contains("hunter2"), "{text}");
    change.says("test out", 0, &["PASS s-data-damaged"]);
    change.write("out/01-s-data-damaged.yaml", "name: mine\n");
    change.says("PLAN --scenarios out", 2, &["already exists"]);
}

#[test]
fn what_can_never_start_is_a_problem_of_the_run() {
    Change::of("placeholder", "", "image: 'web:VERSION', healthcheck: {test: your-check}").says(
        "PLAN",
        1,
        &["no task lasts", "the placeholder `your-check`"],
    );
    Change::of(
        "failing-job",
        "",
        "image: 'alpine:VERSION', command: 'false', deploy: {mode: replicated-job}",
    )
    .says("PLAN", 1, &["the job runs and fails"]);
    let change = Change::of("driver", "", "image: 'web:VERSION', volumes: ['data:/data']");
    change.write("new.yml", &change.read("new.yml").replace("{data: {}}", "{data: {driver: overlay}}"));
    change.says("PLAN", 1, &["not a volume driver: tasks stay pending"]);
}

#[test]
fn an_empty_default_in_a_rule_is_unknown() {
    let labels = "['traefik.http.routers.a.rule=Host(`${NOT_SET_HERE:-}`)', traefik.http.services.a.loadbalancer.server.port=80]";
    Change::of("empty-default", "", &format!("image: 'web:VERSION', deploy: {{labels: {labels}}}")).says(
        "PLAN",
        0,
        &["No new problem", "assumed unchanged: NOT_SET_HERE"],
    );
}

#[test]
fn an_audit_agrees_about_the_password_and_the_stated_nodes() {
    let change = Change::of("audited", "x-swarm-sim: {managers: 1, workers: 2}", "image: postgres:16");
    let text = change.says("audit new.yml", 1, &["app has no task that lasts"]);
    assert!(!text.contains("(assumed") && !text.contains("assumed nodes"), "{text}");
}

#[test]
fn stated_labels_decide_whether_a_constraint_moves_data() {
    let top = "x-swarm-sim: {managers: [m], workers: [{name: a, labels: {v16: y}, memory: 4g}, {name: b, labels: {v17: y}}]}";
    let database = DATABASE.replace(", V: VERSION", "");
    let service = |constraint: &str, more: &str| {
        format!("{database}, deploy: {{placement: {{constraints: [{constraint}]}}{more}}}")
    };
    let change = Change::of("moves", top, &service("node.labels.vVERSION==y", ""));
    change.says("PLAN", 1, &["PROBLEM The new constraint moves app away from its data"]);
    change.write("new.yml", &change.read("old.yml").replace("node.labels.v16==y", "node.hostname==a"));
    assert!(!change.says("PLAN", 0, &[]).contains("WARNING"));
    // The sizes of the other nodes do not matter.
    let reserves = service("node.hostname==a", ", resources: {reservations: {memory: 6g}}");
    change.write("new.yml", &change.read("old.yml").replace(&service("node.labels.v16==y", ""), &reserves));
    change.says("PLAN", 1, &["PROBLEM The update of app never ends"]);
}

#[test]
fn a_cluster_volume_is_no_problem() {
    let service = format!("{WEB}, volumes: [{{type: cluster, source: data, target: /data}}]");
    Change::of("csi", ONE_NODE, &service).says(
        "PLAN",
        0,
        &["app was not checked: it mounts a cluster volume"],
    );
}

#[test]
fn the_order_of_updates_is_not_blamed_for_a_replica_too_many() {
    let deploy = "deploy: {replicas: VERSION, placement: {max_replicas_per_node: 16}, update_config: {order: start-first}}";
    Change::of("one-more", ONE_NODE, &format!("image: web, {deploy}")).says(
        "PLAN",
        1,
        &["16 of 17 run", "No node can take the next task"],
    );
}

#[test]
fn a_second_replica_of_a_database_puts_its_data_at_risk() {
    let change = Change::of(
        "second",
        "x-swarm-sim: {managers: 1, workers: 1}",
        &format!("{DATABASE}, deploy: {{replicas: 1}}"),
    );
    change.write("new.yml", &change.read("new.yml").replace("replicas: 1", "replicas: 2"));
    change.says("PLAN", 1, &["PROBLEM app may start on a different node", "Each node has its own copy"]);
}

#[test]
fn an_image_from_another_variable_is_not_said_to_stay_the_same() {
    let change = Change::of("other-variable", ONE_NODE, "image: '${IMAGE_VERSION}'");
    change.write(
        "old.yml",
        &change.read("old.yml").replace("'}", "', volumes: ['/opt/app.conf:/etc/app.conf']}"),
    );
    assert!(!change.says("PLAN", 0, &[]).contains("The image and the command"));
}

#[test]
fn data_is_followed_through_a_stop_a_new_name_and_the_global_mode() {
    let top = "x-swarm-sim: {managers: [m], workers: [w16, w17]}";
    let database = DATABASE.replace(", V: VERSION", "");
    let on_its_node = |more: &str| {
        format!("{database}, deploy: {{{more}, placement: {{constraints: [node.hostname==wVERSION]}}}}")
    };
    let stopped = |change: Change| {
        change.write("old.yml", &change.read("old.yml").replace("replicas: 1", "replicas: 0"));
        change
    };
    stopped(Change::of("resumed", top, &on_its_node("replicas: 1"))).says(
        "PLAN",
        0,
        &["WARNING The new constraint moves app", "if you have copied"],
    );
    let upgrade = format!("{}, deploy: {{replicas: 1}}", database.replace("16", "VERSION"));
    stopped(Change::of("converted", ONE_NODE, &upgrade)).says(
        "PLAN",
        0,
        &["WARNING app cannot read", "unless you have converted"],
    );
    Change::of("global", top, &on_its_node("mode: global")).says(
        "PLAN",
        1,
        &["PROBLEM The new constraint moves app"],
    );
    let renamed = Change::of("renamed", top, &on_its_node("replicas: 1"));
    renamed.write("new.yml", &renamed.read("new.yml").replace("app:", "pg:"));
    renamed.says("PLAN --prune", 1, &["PROBLEM pg starts on a different node from the data that app has"]);
}

#[test]
fn a_further_constraint_beside_a_pin_moves_nothing() {
    let service = format!(
        "{}, deploy: {{placement: {{constraints: [node.hostname==w]}}}}",
        DATABASE.replace(", V: VERSION", "")
    );
    let change = Change::of("beside-pin", "x-swarm-sim: {managers: [m], workers: [w]}", &service);
    change.write("new.yml", &change.read("old.yml").replace("==w]", "==w, node.platform.os==linux]"));
    change.says("PLAN", 0, &["No problem found"]);
}

#[test]
fn a_database_that_is_renamed_with_its_volume_does_not_get_its_data() {
    let change = Change::of("both-renamed", ONE_NODE, DATABASE);
    let renamed = change.read("new.yml").replace("app:", "pg:");
    change.write("new.yml", &renamed);
    assert!(!change.says("PLAN --prune", 1, &["pg damages its data"]).contains("does not get"));
    change.write("new.yml", &renamed.replace("data:", "other:"));
    change.says("PLAN --prune", 0, &["WARNING pg does not get the data that app has in the volume s_data"]);
}

#[test]
fn a_named_node_is_known_although_others_are_only_counted() {
    let top = "x-swarm-sim: {managers: 1, workers: [a, {name: b, labels: {db: y}}]}";
    for (node, code, expected) in
        [("a", 1, "PROBLEM The new constraint moves app"), ("b", 0, "No problem found")]
    {
        let service = format!("{DATABASE}, deploy: {{placement: {{constraints: [node.hostname=={node}]}}}}");
        let change = Change::of("named", top, &service);
        change
            .write("new.yml", &change.read("old.yml").replace(&format!("hostname=={node}"), "labels.db==y"));
        change.says("PLAN", code, &[expected]);
    }
}

#[test]
fn a_new_port_in_a_label_reaches_the_old_tasks_and_not_their_check() {
    let labels = "['traefik.http.routers.a.rule=Host(`a.example`)', traefik.http.services.a.loadbalancer.server.port=30VERSION]";
    let service = |port: &str| {
        format!(
            "image: 'web:1', environment: {{PORT: {port}}}, healthcheck: {{test: 'curl localhost:{port}'}}, deploy: {{replicas: 2, labels: {labels}}}"
        )
    };
    let both = Change::of("switch", "", &service("30VERSION"));
    assert!(
        !both.says("PLAN", 0, &["port 3017 of app at once, also to the old tasks"]).contains("No request")
    );
    let label =
        Change::of("label-only", "", &service("3016").replace("PORT", "A").replace("A: 3016", "A: b"));
    assert!(
        !label.says("PLAN", 0, &["The labels send requests to port 3017"]).contains("The health check of")
    );
}

#[test]
fn a_constraint_that_no_node_meets_moves_no_data() {
    let service = format!("{DATABASE}, deploy: {{placement: {{constraints: [node.hostname==wVERSION]}}}}");
    let change = Change::of("no-node", "x-swarm-sim: {managers: [m], workers: [w16]}", &service);
    assert!(!change.says("PLAN", 1, &["never ends"]).contains("away from its data"));
}

#[test]
fn advice_is_tried_in_the_run_that_shows_the_loss() {
    let change = Change::of(
        "rare",
        "",
        &format!("{WEB}, deploy: {{placement: {{constraints: [node.role==manager]}}}}"),
    );
    change.write("new.yml", &change.read("old.yml").replace("app:", "front:"));
    assert!(!change.says("PLAN --prune", 1, &["front does not answer"]).contains("start-first"));
}

#[test]
fn a_backup_with_the_old_image_does_not_hide_the_port_of_a_database() {
    let others = "  web: {image: web, environment: {DB_HOST: app}}\n  backup: {image: 'postgres:16', command: sleep 1d}\nvolumes:";
    let change = Change::of("backup", ONE_NODE, DATABASE);
    let old = change.read("old.yml").replace("\nvolumes:", &format!("\n{others}"));
    change.write("old.yml", &old);
    change.write("new.yml", &old.replacen("postgres:16", "postgres:16.4", 1));
    change.says("PLAN", 0, &["No new problem"]);
}

#[test]
fn a_database_that_loses_the_flag_for_its_data_path_loses_its_data() {
    let service = "image: 'mariadb:10.11', command: --datadir=/data, environment: {MARIADB_ROOT_PASSWORD: x}, volumes: ['data:/data']";
    let change = Change::of("datadir", ONE_NODE, service);
    change.write("new.yml", &change.read("old.yml").replace("command: --datadir=/data, ", ""));
    change.says("PLAN", 1, &["PROBLEM app loses its data with each task"]);
}

#[test]
fn rabbitmq_finds_its_data_by_the_name_of_its_node() {
    for (settings, code) in effort::rows([
        ("hostname: mqVERSION", 1),
        ("hostname: mq.dVERSION.example", 0),
        ("environment: {RABBITMQ_NODENAME: rVERSION@localhost}", 1),
        ("hostname: mqVERSION, environment: {RABBITMQ_NODENAME: r@localhost}", 0),
    ]) {
        let service = format!("image: 'rabbitmq:3.13', {settings}, volumes: ['data:/var/lib/rabbitmq']");
        let text = Change::of("rabbitmq", ONE_NODE, &service).says("PLAN", code, &[]);
        assert_eq!(text.contains("no longer sees the data"), code == 1, "{text}");
    }
}

#[test]
fn a_port_that_moves_to_another_service_may_be_refused() {
    let change = Change::of("handover", ONE_NODE, WEB);
    let with_other =
        |text: String, other: &str| text.replace("\nvolumes:", &format!("\n  other: {{{other}}}\nvolumes:"));
    let old = change.read("old.yml");
    change.write("old.yml", &with_other(old.clone(), "image: other"));
    change.write("new.yml", &with_other(old.replace("80:80", "81:80"), "image: other, ports: ['80:80']"));
    let text = change.says("PLAN", 1, &["Docker may refuse", "whether app has given up port 80"]);
    assert!(!text.contains("cannot be deployed") && !text.contains("never recovers"), "{text}");
    change.says("PLAN --format json", 1, &["\"runs_by_outcome\": { \"refused\""]);
}

#[test]
fn the_task_after_a_paused_update_is_waited_for() {
    let service = "image: 'mysql:8.0.VERSION', environment: {MYSQL_ROOT_PASSWORD: x}, volumes: ['data:/var/lib/mysql'], deploy: {update_config: {order: start-first}}";
    Change::of("next-lasts", ONE_NODE, service).says(
        "PLAN",
        1,
        &["1 of 1 task replaced", "The update pauses"],
    );
}

#[test]
fn a_flag_moves_the_data_off_its_volume() {
    let change = Change::of("dbpath", ONE_NODE, "image: 'mongo:7', volumes: ['data:/data/db']");
    change
        .write("new.yml", &change.read("old.yml").replace("image:", "command: --dbpath /srv/mongo, image:"));
    change.says("PLAN", 1, &["PROBLEM app no longer sees the data", "/srv/mongo"]);
}

#[test]
fn two_services_cannot_swap_their_ports() {
    let change = Change::of("swap", ONE_NODE, WEB);
    let old =
        change.read("old.yml").replace("\nvolumes:", "\n  other: {image: other, ports: ['81:81']}\nvolumes:");
    change.write("old.yml", &old);
    change.write("new.yml", &old.replace("80:80", "81:80").replace("81:81", "80:81"));
    change.says("PLAN", 1, &["cannot be deployed", "wait for each other's ports"]);
}

#[test]
fn a_shared_env_file_proves_no_call() {
    let change = Change::of("shared-env-file", "", WEB);
    let stack = |web: &str| {
        format!(
            "{ONE_NODE}\nnetworks: {{back: {{}}, index: {{}}}}\nservices:
  web: {{image: 'web:1', {web}}}
  indexer: {{image: 'indexer:1', env_file: ./common.env, networks: [back, index]}}
  search: {{image: 'search:1', networks: [index]}}\n"
        )
    };
    let leave_index = |variables: &str| {
        change.write("old.yml", &stack(&format!("{variables}, networks: [back, index]")));
        change.write("new.yml", &stack(&format!("{variables}, networks: [back]")));
    };
    change.write("common.env", "SEARCH_URL=http://search:9200\n");
    change.write("web.env", "SEARCH_URL=http://search:9200\n");

    leave_index("env_file: common.env");
    let answer = change.says("PLAN", 0, &["SEARCH_URL of web names search", "so web may not use it"]);
    assert!(!answer.contains("PROBLEM"), "{answer}");
    leave_index("env_file: web.env");
    change.says("PLAN", 1, &["PROBLEM SEARCH_URL of web names search"]);
    leave_index("env_file: common.env, environment: ['WEB_INDEX_URL=http://search:9200']");
    change.says("PLAN", 1, &["PROBLEM WEB_INDEX_URL of web names search"]);
}
