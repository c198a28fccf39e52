//! What a plan puts first, what it shortens, and what it leaves to the details.
use plans::{Level, Plan};

use crate::world::{Case, found};

const PINNED: &str = "placement: {constraints: [node.labels.disk == ssd]}";
const ROUTED: &str = "labels: [traefik.enable=true, 'traefik.http.routers.web.rule=Host(`shop.example`)', \
                      traefik.http.services.web.loadbalancer.server.port=8070]";

/// The text of a report on one line.
fn read(report: &Plan, with_details: bool) -> String {
    report.to_text(with_details).to_string().split_whitespace().collect::<Vec<_>>().join(" ")
}

#[track_caller]
fn says(text: &str, passage: &str) {
    assert!(text.contains(passage), "no `{passage}` in: {text}");
}

fn database(image: &str, order: &str) -> String {
    format!(
        "services:\n  db:\n    image: {image}\n    environment: {{POSTGRES_PASSWORD: x}}\n    ports: ['5432:5432']\n    \
         volumes: ['data:/var/lib/postgresql/data']\n    deploy:\n      {PINNED}\n      update_config:\n        \
         order: {order}\nvolumes: {{data: {{}}}}\n"
    )
}

fn routed(image: &str, order: &str, more: &str) -> String {
    format!(
        "services:\n  web:\n    image: {image}\n    networks: [edge]\n{more}    deploy:\n      {ROUTED}\n      \
         update_config: {{order: {order}}}\nnetworks: {{edge: {{external: true}}}}\n"
    )
}

#[test]
fn the_only_advice_for_two_tasks_on_one_volume_is_stop_first() {
    for [old, new] in [["postgres:16.3", "postgres:16.4"], ["own:1.0", "own:1.1"]] {
        let report = Case::was(&database(old, "start-first")).plan(&database(new, "start-first"));
        let settings =
            report.findings.iter().flat_map(|finding| &finding.advice).flat_map(|advice| &advice.settings);
        let settings: Vec<&str> = settings.map(|setting| setting.value.as_str()).collect();
        let text = read(&report, true);
        assert_eq!(settings, ["stop-first"], "{text}");
        says(&text, "This keeps the tasks apart (tried: all requests then fail for");
        assert!(!text.contains("a health check and") && !text.contains("with a health check"), "{text}");
    }
}

#[test]
fn the_pause_of_stop_first_is_a_note_only_for_a_service_with_data() {
    let (old, new) = (database("own:1.0", "start-first"), database("own:1.1", "stop-first"));
    let report = Case::was(&old).plan(&new);
    assert!(!report.has_new_problem() && found(&report, "outage").level == Level::Note);
    says(&read(&report, false), "A pause is the price of safe data. db does not answer for");
    let read_only = |text: &str| text.replace("/data']", "/data:ro']");
    assert!(Case::was(&read_only(&old)).plan(&read_only(&new)).has_new_problem());
}

#[test]
fn an_outage_that_follows_from_a_failed_update_is_a_part_of_that_finding() {
    let report =
        Case::was(&database("postgres:16", "stop-first")).plan(&database("postgres:17", "stop-first"));
    let text = read(&report, false);
    assert_eq!(text.matches("PROBLEM").count(), 1, "{text}");
    assert_eq!(report.to_markdown().matches("**Problem**").count(), 1);
    says(&text, "1 of 1 task stops, no new one stays up");
    says(&text, "db does not answer from 1 s on, and never recovers. postgres:17 exits");
    found(&report, "outage");
}

#[test]
fn an_edited_config_is_explained_and_hides_no_change() {
    let stack = |tag: &str| {
        format!(
            "services: {{web: {{image: 'web:{tag}', configs: [a, b]}}}}\nconfigs: {{a: {{file: a{tag}}}, b: {{file: b{tag}}}}}\n"
        )
    };
    let report = Case::was(&stack("1")).plan(&stack("2"));
    let text = read(&report, false);
    says(
        &text,
        "cannot be deployed. With new names for the edited configs or secrets, this would change: ~ web",
    );
    says(&text, "Give it a new name, such as a_v2");
    says(&text, "configs new content: shop_a, shop_b");
    says(&text, "Do the same for b.");
    says(&report.to_markdown(), "`web:1` → `web:2`");
    assert_eq!(report.to_json()["intended_services"][0]["name"], "web");
}

#[test]
fn a_standing_loss_names_its_cause() {
    let report =
        Case::was(&routed("shop/web:1", "start-first", "")).plan(&routed("shop/web:2", "start-first", ""));
    let text = read(&report, false);
    says(&text, "As with any update: requests to web fail for up to");
    says(&text, "until Traefik's next poll. (--details");
    says(&read(&report, true), "so deploy that label first");
}

#[test]
fn an_outage_names_the_new_port_and_a_slow_health_check() {
    let new = routed("web:2", "stop-first", "    healthcheck: {test: check}\n").replace("8070", "8080");
    let text = read(&Case::was(&routed("web:1", "start-first", "")).plan(&new), false);
    says(&text, "-> web:8080.");
    says(&text, "first health check, which comes after 30 s (healthcheck.interval)");
}

#[test]
fn standing_findings_are_words_and_only_those_that_matter() {
    let stack = "services:\n  web: {image: 'web:1', depends_on: [a]}\n  other: {image: 'o:1', command: 'a && b'}\n  \
                 a: {image: 'postgres:16', volumes: ['one:/var/lib/postgresql/data']}\n  \
                 b: {image: 'postgres:16', volumes: ['two:/var/lib/postgresql/data']}\nvolumes: {one: {}, two: {}}\n";

    let text = read(&Case::was(stack).plan(&stack.replace("web:1", "web:2")), false);
    assert!(!text.contains("at risk"), "{text}");
    assert!(!text.contains("depends_on") && !text.contains("command"), "{text}");
    assert_eq!(read(&Case::was(stack).plan(stack), false), "shop: nothing changes.");
}

#[test]
fn a_service_that_is_stuck_in_the_dump_is_not_the_fault_of_the_same_files() {
    let stack =
        "services: {web: {image: 'web:1', deploy: {placement: {constraints: [node.labels.gpu == yes]}}}}";
    let stored =
        stack.replace("deploy: {", "stop_grace_period: 10s, deploy: {update_config: {order: stop-first}, ");
    let report = Case::runs(&stored, &[]).plan(stack);
    assert!(!read(&report, false).contains("PROBLEM"), "{}", read(&report, true));
}

#[test]
fn the_last_lines_have_all_assumptions_only_with_details() {
    let report =
        Case::was(&database("postgres:16.3", "stop-first")).plan(&database("postgres:16.4", "stop-first"));
    let text = report.to_text(false).to_string();
    let last = text.rsplit("\n\n").next().unwrap_or_default();
    assert!(
        last.starts_with("Based on") && last.lines().count() <= 3 && !last.contains("disk=ssd"),
        "{text}"
    );
    says(&read(&report, true), "As few nodes as possible are assumed to have disk=ssd.");
}
