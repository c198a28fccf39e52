//! Changes that need a second change elsewhere, and changes of values that are partly unknown.
use plans::{Level, Plan};

use crate::world::{Case, found};

const VOLUMES: &str =
    "volumes: {data: {}, other: {}, share: {driver_opts: {type: cifs, device: '//${NAS}/photos'}}}";

fn changed(services: &str, from: &str, to: &str) -> Plan {
    assert!(services.contains(from), "no `{from}` in {services}");
    let stack = |services: &str| format!("services: {{{services}}}\n{VOLUMES}\n");
    Case::was(&stack(services)).tolerant().plan(&stack(&services.replace(from, to)))
}

/// Each case replaces a text, and has a part of the only finding of the kind. An empty part stands for no finding.
#[track_caller]
fn check(code: &str, services: &str, cases: &[(&str, &str, &str)]) {
    for (from, to, part) in effort::rows(cases) {
        let plan = changed(services, from, to);
        let all = plan.to_text(true).to_string();
        let of_kind: Vec<_> = plan.findings.iter().filter(|finding| finding.code == code).collect();
        assert_eq!(of_kind.len(), usize::from(!part.is_empty()), "{to}:\n{all}");
        assert!(of_kind.iter().all(|finding| finding.text.contains(part)), "no `{part}` in:\n{all}");
        assert!(!all.contains("hunter"), "{all}");
    }
}

#[test]
fn a_value_whose_known_parts_differ_has_changed() {
    check(
        "route-changed",
        "web: {image: 'w:1', deploy: {labels: ['traefik.enable=true', 'traefik.http.routers.w.rule=Host(`old.${DOMAIN}`)', \
         'traefik.http.services.w.loadbalancer.server.port=80']}}",
        &[
            ("old.", "new.", "no longer reach web"),
            ("old.${DOMAIN}", "new.example.com", "no longer reach web"),
            ("${DOMAIN}", "example.com", ""),
            ("${DOMAIN}", "${ZONE}", ""),
            ("old.${DOMAIN}", "${HOST}", ""),
        ],
    );
    check(
        "starts-without-data",
        "app: {image: 'a:1', volumes: ['/srv/${SITE}/photos:/data']}",
        &[
            ("/photos", "/pictures", "no longer sees"),
            ("/srv/${SITE}/photos", "share", "it gets the share"),
            ("${SITE}", "shop", ""),
            ("${SITE}/", "${SITE}", ""),
        ],
    );
    check(
        "image-suspect",
        "app: {image: '${REGISTRY}/app:1.4'}",
        &[("1.4", "1.3", "goes back"), ("1.4", "${TAG}", "")],
    );
    check(
        "check-fails",
        "app: {image: 'a:1', healthcheck: {test: [CMD-SHELL, 'curl -f ${URL}']}}",
        &[("CMD-SHELL", "CMD", "write CMD-SHELL"), ("-f", "-sf", "")],
    );
}

#[test]
fn a_device_holds_no_data() {
    let app = "app: {image: 'a:1', volumes: ['/srv/a:/a'], deploy: {update_config: {order: start-first}}}";
    check(
        "two-on-one-volume",
        app,
        &[("/srv/a:/a", "/dev/dri:/dev/dri", ""), ("/srv/a", "/dev/shm/a", "at once")],
    );
}

#[test]
fn the_table_shows_a_subpath() {
    let app =
        "app: {image: 'a:1', volumes: [{type: volume, source: data, target: /a, volume: {subpath: one}}]}";
    let text = changed(app, "one", "two").to_text(true).to_string();
    assert!(text.contains("shop_data (subpath one) -> shop_data (subpath two)"), "{text}");
}

#[test]
fn a_database_reads_its_variables_only_once() {
    let db = "db: {image: 'postgres:16', environment: {POSTGRES_PASSWORD: hunter2, POSTGRES_DB: a, TZ: UTC}, \
              volumes: ['data:/var/lib/postgresql/data']}";
    let rename = ("DB: a", "DB: b", "POSTGRES_DB of db changes");
    check(
        "variable-ignored",
        db,
        &[
            rename,
            ("hunter2", "hunter3", "POSTGRES_PASSWORD of db changes"),
            ("hunter2", "'${PASSWORD}'", ""),
            ("UTC", "CET", ""),
            ("a, TZ: UTC}, volumes: ['data", "b}, volumes: ['other", ""),
        ],
    );
    check("variable-ignored", &db.replace("postgres:16", "postgis/postgis:17-3.5"), &[rename]);
    check("variable-ignored", &db.replace("postgres:16", "shop/backup:1"), &[("DB: a", "DB: b", "")]);
    // RabbitMQ has its data in a folder for its host name.
    let queue = "mq: {image: 'rabbitmq:4', environment: [RABBITMQ_DEFAULT_USER=a], volumes: ['data:/var/lib/rabbitmq']}";
    check("variable-ignored", queue, &[("=a", "=b", "")]);
    check(
        "variable-ignored",
        &queue.replace("{image", "{hostname: mq, image"),
        &[("=a", "=b", "USER of mq")],
    );
}

#[test]
fn a_program_leaves_a_port_that_is_still_used() {
    let food = "food: {image: 'food:1', environment: [HTTPS_PORT=9001]}";
    let moves = ("PORT=9001", "PORT=8001", "HTTPS_PORT changes from 9001 to 8001");
    let called = format!("{food}, api: {{image: 'api:1', environment: ['FOOD=https://food:9001']}}");
    check("wrong-port", &called, &[moves, ("9001", "8001", "")]);
    let with = |keys: &str| food.replace("{image", &format!("{{{keys}, image"));
    check("wrong-port", &with("ports: ['443:9001']"), &[moves, ("9001", "8001", "")]);
    check("check-fails", &with("healthcheck: {test: 'curl localhost:9001'}"), &[moves, ("9001", "8001", "")]);
    check(
        "wrong-port",
        &called.replace("'food:1', environment: [HTTPS_PORT=9001]", "'food:1', ports: ['443:9001']"),
        &[("1', ports: ['443:9001", "2', ports: ['443:8001", "FOOD of api names port 9001")],
    );
    let announced = "git: {image: 'git:1', environment: [SSH_PORT=2222], ports: ['2222:2222']}";
    check("wrong-port", announced, &[("2222], ports: ['2222", "2223], ports: ['2223", "")]);
}

#[test]
fn a_service_gets_the_image_of_another() {
    check(
        "image-suspect",
        "food: {image: shop/food}, quest: {image: shop/quest}",
        &[("shop/food", "shop/quest", "the image of quest"), ("shop/food", "shop/quest, command: food", "")],
    );
}

#[test]
fn a_memory_limit_is_cut() {
    let app = "app: {image: 'a:1', deploy: {resources: {limits: {memory: 200m}}}}";
    check("memory-too-low", app, &[("200m", "100m", "from 200m to 100m"), ("200m", "128m", "")]);
    check("memory-too-low", &app.replace("a:1", "mariadb:11"), &[("200m", "128m", "mariadb:11 needs")]);
}

#[test]
fn settings_change_and_the_program_does_not() {
    let app = "app: {image: 'a:1.4', user: '1000', environment: [SITE=example.com], volumes: ['data:/data'], \
               healthcheck: {test: 'wget 127.0.0.1'}}";
    check(
        "user-changes",
        app,
        &[("1000", "1001", "user 1000 has written"), ("1000", "0", ""), ("1000", "1000:5", "")],
    );
    check("check-fails", app, &[("127.0.0.1", "localhost", "::1")]);
    check(
        "variable-suspect",
        app,
        &[
            ("SITE", "HOME_PAGE", "SITE of app is now called HOME_PAGE"),
            ("4', user: '1000', environment: [SITE", "5', user: '1000', environment: [HOME_PAGE", ""),
            ("SITE=example.com", "'A=\"\"', 'B=\"\"'", "A and B of app have quotes"),
        ],
    );
}

#[test]
fn no_node_has_the_data_of_a_new_volume() {
    let plan = changed(
        "db: {image: 'postgres:16', volumes: ['data:/var/lib/postgresql/data']}",
        "'data:",
        "'other:",
    );
    let finding = found(&plan, "volume-left-behind");
    assert_eq!(finding.level, Level::Warning);
    assert!(finding.reasons[0].starts_with("Pin db to one node"), "{:?}", finding.reasons);
}
