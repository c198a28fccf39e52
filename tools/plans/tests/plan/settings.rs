//! Mistakes in the settings of a service that docker accepts.
use plans::{Level, Plan};

use crate::world::{Case, found};

fn stack(keys: &str) -> String {
    let image = if keys.contains("image:") { "" } else { "image: 'shop/app:1.4', " };
    format!(
        "services: {{app: {{{image}{keys}}}}}\nsecrets: {{key: {{external: true}}}}\n\
         configs: {{site: {{external: true}}}}\nvolumes: {{files: {{external: true}}}}\n"
    )
}

fn changed(old: &str, new: &str) -> Plan {
    Case::was(&stack(old)).plan(&stack(new))
}

/// Each case has the old keys, the new keys, and a part of the finding. The way back has no such finding.
#[track_caller]
fn assert_found(code: &str, cases: &[(&str, &str, &str)]) {
    for (old, new, part) in effort::rows(cases) {
        let text = found(&changed(old, new), code).text.clone();
        assert!(text.contains(part), "no `{part}` in: {text}");
        assert_absent(code, &[(new, old)]);
    }
}

#[track_caller]
fn assert_absent(code: &str, cases: &[(&str, &str)]) {
    for (old, new) in effort::rows(cases) {
        let plan = changed(old, new);
        assert!(plan.findings.iter().all(|finding| finding.code != code), "{new}:\n{}", plan.to_text(true));
    }
}

#[test]
fn keys_that_docker_drops() {
    assert_found(
        "key-ignored",
        &[("", "shm_size: 1g", "keeps its 64 MB"), ("", "privileged: true", "cap_add")],
    );
    assert_absent("key-ignored", &[("", "privileged: false"), ("", "restart: on-failure")]);
    let plan = changed("", "read_only: true, tmpfs: [/tmp], expose: ['80']");
    assert_eq!(found(&plan, "key-ignored").level, Level::Problem);
    assert_eq!(plan.ignored_keys, ["services.app.expose", "services.app.tmpfs"]);
}

#[test]
fn a_service_is_scaled_to_zero() {
    let old = "ports: ['80:80']";
    assert_found(
        "scaled-to-zero",
        &[(old, &format!("{old}, deploy: {{replicas: 0}}"), "port 80 no longer answers")],
    );
}

#[test]
fn new_external_objects_must_exist() {
    assert_found(
        "must-exist",
        &[("", "secrets: [key]", "secret key"), ("", "volumes: ['files:/f:ro']", "volume files")],
    );
    assert_absent("must-exist", &[("secrets: [key]", "secrets: [key], user: app")]);
}

#[test]
fn files_that_a_service_names_or_loses() {
    let variable = "environment: {KEY_FILE: /run/secrets/key}";
    let socket = "volumes: ['/var/run/docker.sock:/var/run/docker.sock']";
    assert_found(
        "not-mounted",
        &[
            (&format!("{variable}, secrets: [key]"), variable, "KEY_FILE of app still names the secret key"),
            ("", variable, "is not among its secrets"),
            (
                "command: --config=/site, configs: [site]",
                "command: --config=/site",
                "still names the config site",
            ),
            ("configs: [site]", "", "no longer gets the config site at /site"),
            (socket, &format!("{socket}, command: -H unix:///proxy/docker.sock"), "a socket of the engine"),
        ],
    );
    let linked = format!("{socket}, command: -H unix:///run/docker.sock");
    assert_absent("not-mounted", &[(&format!("{variable}, secrets: [key]"), ""), ("", &linked)]);
    assert_found("not-mounted", &[("secrets: [key]", "", "no longer gets the secret key")]);
    let without =
        Case::was(&stack("secrets: [key]")).plan(&stack("").replace("secrets: {key:", "secrets: {other:"));
    assert!(without.findings.iter().all(|finding| finding.code != "not-mounted"));
    assert_found(
        "path-of-client",
        &[("", "volumes: ['./site.conf:/etc/site.conf:ro']", "mounts ./site.conf")],
    );
}

#[test]
fn tags_that_look_wrong() {
    assert_found(
        "image-suspect",
        &[("", "image: 'shop/app:1.3.9'", "goes back"), ("", "image: shop/app", "names no version")],
    );
    assert!(found(&changed("image: 'shop/app:v1.3'", ""), "image-suspect").text.contains("without the `v`"));
    assert_found("image-suspect", &[("", "image: 'app:1.4'", "official images")]);
    let both = |worker: &str, web: &str| {
        format!("services: {{web: {{image: 'a:{web}'}}, worker: {{image: 'a:{worker}'}}}}")
    };
    let plan = Case::was(&both("1.0", "1.0")).plan(&both("1.0", "1.1"));
    assert!(found(&plan, "image-suspect").text.starts_with("worker stays at a:1.0"));
}

#[test]
fn health_checks_that_cannot_pass() {
    let check = |keys: &str, test: &str| format!("{keys}healthcheck: {{test: {test}}}");
    let (redis, port) = ("image: 'redis:7', ", "ports: ['80:8000'], ");
    assert_found(
        "check-fails",
        &[
            ("", &check("", "[CMD, 'curl -f localhost']"), "write CMD-SHELL"),
            ("", &check("", "'curl -f http://app/'"), "name of its own service"),
            (
                redis,
                &check(redis, "'curl localhost:6379 || exit 1'"),
                "needs curl, which redis:7 does not have",
            ),
            (&check(port, "'curl localhost:8000'"), &check(port, "'curl localhost:80'"), "asks port 80"),
        ],
    );
    assert_found("check-fails", &[(&check("", "wget x"), &check("", "curl x"), "curl in place of wget")]);
    assert_absent("check-fails", &[(port, &check(port, "'curl localhost:9090/health'"))]);
}

#[test]
fn health_checks_that_give_up_early() {
    let check = |times: &str| format!("healthcheck: {{test: ready, {times}}}");
    let quick = format!("image: 'mysql:8.4', {}", check("interval: 2s"));
    assert_found(
        "check-too-strict",
        &[
            (
                &check("start_period: 3m"),
                &check("start_period: 20s"),
                "after 80 s, and no longer after 4 min",
            ),
            ("image: 'mysql:8.4'", &quick, "needs 15 s to start (assumed)"),
            ("healthcheck: {disable: true}", "", "it was disabled"),
        ],
    );
}

#[test]
fn variables_and_commands() {
    let variable = |entry: &str| format!("environment: [{entry}]");
    assert_found(
        "variable-suspect",
        &[
            ("", &variable("KAKFA_HOSTS=k"), "did you mean KAFKA_HOSTS?"),
            ("", &variable("APP_DATBASE=shop"), "did you mean APP_DATABASE?"),
            ("", &variable("'data:/data'"), "has the form of a mount"),
            ("", &variable("'MODE=\"fast\"'"), "has quotes"),
        ],
    );
    assert_absent(
        "variable-suspect",
        &[("", &variable("DATABASES=1, SERVE=1, 'Logging:Level=1', DISABLED=1"))],
    );
    let script = "command: [sh, -c, 'run $$MODE']";
    let postgres = "image: 'postgres:16', ";
    assert_found(
        "variable-missing",
        &[
            (&format!("{script}, {}", variable("MODE=1")), script, "still reads MODE"),
            (
                &format!("{postgres}{}", variable("POSTGRES_PASSWORD=x")),
                postgres,
                "does not get POSTGRES_PASSWORD",
            ),
        ],
    );
    assert_found(
        "command-suspect",
        &[
            (script, "command: migrate && serve", "`&&`"),
            (script, "command: sh -c run fast", "only the first"),
        ],
    );
}

#[test]
fn a_memory_limit_below_the_heap() {
    let limit = |size: &str| {
        format!("environment: [JAVA_OPTS=-Xmx1g], deploy: {{resources: {{limits: {{memory: {size}}}}}}}")
    };
    assert_found("memory-too-low", &[(&limit("2g"), &limit("512m"), "Java heap")]);
}

#[test]
fn quotes_and_dollar_signs_that_nothing_removes() {
    let (plain, part) = ("command: ['--path=/a']", "has quotes as a part");
    assert_found(
        "command-suspect",
        &[(plain, r#"command: ['--path="/a"']"#, part), (plain, r#"command: ['--path=/a"']"#, part)],
    );
    assert_absent(
        "command-suspect",
        &[(plain, r#"command: '--path="/a b"'"#), (plain, r#"command: ['--match=a="b"']"#)],
    );
    assert_found("variable-suspect", &[("", "environment: ['KEY={$KEY:-x}']", "where `${` may be meant")]);
}

#[test]
fn what_takes_the_place_of_a_mount_is_no_loss() {
    let socket = "volumes: ['/var/run/docker.sock:/var/run/docker.sock']";
    assert_found("not-mounted", &[(socket, "", "the mount at /var/run/docker.sock")]);
    assert_absent("not-mounted", &[(socket, "environment: {DOCKER_HOST: 'tcp://engine.example:2375'}")]);
    let owner = |name: &str| {
        let mount = |service| if service == name { ", volumes: ['data:/prometheus']" } else { "" };
        format!(
            "services: {{a: {{image: prom/prometheus{}}}, b: {{image: prom/prometheus{}}}}}\nvolumes: {{data: {{}}}}",
            mount("a"),
            mount("b")
        )
    };
    let plan = Case::was(&owner("a")).plan(&owner("b"));
    let finding = found(&plan, "starts-without-data");
    assert!(
        finding.level == Level::Warning && finding.text.ends_with("which b gets instead."),
        "{finding:?}"
    );
}

#[test]
fn a_global_service_can_leave_its_data_and_a_config_its_path() {
    let on = |role| {
        format!(
            "volumes: ['files:/data'], deploy: {{mode: global, placement: {{constraints: [node.role=={role}]}}}}"
        )
    };
    assert!(
        found(&changed(&on("manager"), &on("worker")), "volume-left-behind").text.contains("moves app away")
    );
    let plan = changed("configs: [site]", "configs: [{source: site, target: /etc/site}]");
    assert_eq!(plan.services[0].fields[0].path, "configs.site.target");
}

#[test]
fn names_of_hosts_are_doubted_only_with_a_reason() {
    let stack = |host: &str, aliases: &str| {
        format!(
            "services:\n  app: {{image: app, environment: {{JOB_HOST: '{host}'}}, networks: [shared]}}\n  \
             node-exporter: {{image: exporter, networks: {{shared: {{aliases: [{aliases}]}}}}}}\nnetworks: {{shared: {{external: true}}}}"
        )
    };
    let doubt = |host, aliases| {
        let plan = Case::was(&stack("example.org", "metrics")).plan(&stack(host, aliases));
        plan.findings
            .into_iter()
            .find(|finding| finding.code == "peer-unreachable")
            .map(|finding| finding.text)
    };
    assert!(doubt("node-exproter", "metrics").is_some_and(|text| text.ends_with("Is node-exporter meant?")));
    assert_eq!(doubt("mongo-exporter", "metrics"), None);
    assert_eq!(doubt("node-exporte{{.Task.Slot}}", "metrics"), None);
    assert_eq!(
        doubt("example.org", "").as_deref(),
        Some("node-exporter no longer answers to metrics on shared.")
    );
}

#[test]
fn a_line_of_a_wrapped_secret_is_not_printed_as_a_typo() {
    assert_absent("variable-suspect", &[("", "environment: ['q7Zx+TOEKN9w0Qx=']")]);
}
