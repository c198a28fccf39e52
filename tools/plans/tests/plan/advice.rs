//! The list of advice: what it withholds from services with data, and its page in the docs.
use advice::{DataRisk, RULES, Rule};
use plans::Plan;

use crate::world::{Case, found};

/// The paths of all advised settings for an update of a service with this mount and this `deploy` section.
fn advised(mount: &str, deploy: &str) -> (Vec<String>, Plan) {
    let stack = format!(
        "services: {{files: {{image: 'shop/files:1', ports: ['5432:5432'], volumes: [{mount}], deploy: {{{deploy}}}}}}}
volumes: {{data: {{}}}}
version: '3.9'"
    );
    let plan = Case::was(&stack).plan(&stack.replace("files:1", "files:2"));
    let settings =
        plan.findings.iter().flat_map(|finding| &finding.advice).flat_map(|advice| &advice.settings);
    (settings.map(|setting| format!("{}: {}", setting.path, setting.value)).collect(), plan)
}

#[test]
fn only_mounts_that_hold_data_prevent_a_second_task() {
    for (mount, name) in
        effort::rows([("'/srv/db:/data'", "the bind mount /srv/db"), ("/data", "the volume at /data")])
    {
        let (settings, plan) = advised(mount, "");
        assert_eq!(settings, [""; 0], "{mount}");
        assert!(
            found(&plan, "outage").reasons.iter().any(|reason| reason.contains(name)),
            "{}",
            plan.to_text(false)
        );
    }
    for mount in ["'data:/data:ro'", "{type: tmpfs, target: /data}"] {
        assert_eq!(advised(mount, "").0, ["deploy.update_config.order: start-first"], "{mount}");
    }
}

#[test]
fn several_replicas_with_data_are_replaced_one_by_one_instead_of_started_first() {
    let (settings, _) = advised("'data:/data'", "replicas: 3, update_config: {parallelism: 0}");
    assert_eq!(settings, ["deploy.update_config.parallelism: 1"]);
}

#[test]
fn no_room_is_made_for_a_second_task_beside_the_same_volume() {
    let deploy = "update_config: {order: start-first}, resources: {reservations: {memory: 5g}}, \
                  placement: {constraints: [node.labels.disk == ssd]}";
    let (settings, plan) = advised("'data:/data'", deploy);
    let reasons = found(&plan, "never-converges").reasons.join(" ");
    assert_eq!(settings, [""; 0]);
    assert!(
        reasons.contains(
            "Tried: with deploy.update_config.order: stop-first, it finishes, but with a drawback. files does not"
        ),
        "{reasons}"
    );
    assert_eq!(advised("'data:/data:ro'", deploy).0, ["deploy.resources.reservations.memory: 3g"]);
}

fn row(rule: &Rule) -> String {
    let options = rule.options.iter().map(|option| format!("`{}`, `{}`", option.flag(), option.stack_key()));
    let commands = [
        (!rule.prevents.is_empty() || rule.symptom.is_none()).then_some("`run`"),
        rule.symptom.map(|_| "`plan`"),
    ];
    let with_data = match rule.data_risk {
        DataRisk::None => "yes",
        DataRisk::Overlap => "not with `start-first`",
        DataRisk::Colocation => "if only one task runs at a time",
        DataRisk::Concurrency | DataRisk::Downgrade | DataRisk::Relocation | DataRisk::Interruption => "no",
        DataRisk::Rescheduling => "if it stays on the node with its data",
        DataRisk::Repetition => panic!("the docs need words for {:?}", rule.data_risk),
    };
    format!(
        "| {} | {} | {} | {with_data} |\n",
        rule.explanation,
        options.collect::<Vec<_>>().join("<br>"),
        commands.into_iter().flatten().collect::<Vec<_>>().join(", ")
    )
}

/// `UPDATE_EXPECT=1` rewrites the table, which ends the page.
#[test]
fn the_docs_list_every_rule() {
    const HEADER: &str = "| advice | flag, stack key | tried by | with data |\n|---|---|---|---|\n";
    assert!(RULES.iter().all(|rule| !rule.name.is_empty() && !rule.explanation.is_empty()));
    let page =
        expect_test::expect_file![concat!(env!("CARGO_MANIFEST_DIR"), "/../../docs/appendix/advice.md")];
    let text = page.data();
    let (introduction, _) = text.split_once(HEADER).expect("the page has the table");
    page.assert_eq(&format!("{introduction}{HEADER}{}", RULES.iter().map(row).collect::<String>()));
}

#[test]
fn a_volume_that_only_the_old_tasks_have_prevents_a_second_task() {
    let old = "services: {db: {image: 'db:1', ports: ['5432:5432'], volumes: ['/srv/db:/data']}}";
    let plan = Case::was(old).plan(&old.replace(", volumes: ['/srv/db:/data']", ""));
    let text = plan.to_text(true).to_string().replace("\n  ", " ");
    assert!(text.contains("the bind mount /srv/db") && !text.contains("order: start-first"), "{text}");
}
