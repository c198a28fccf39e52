//! Changes that take data from a service, or put it in danger.
use plans::{Level, Plan};

use crate::world::{Case, found};

const PINNED: &str = "placement: {constraints: [node.labels.disk == ssd]}";
const NFS: &str = "driver_opts: {type: nfs, o: 'addr=192.0.2.10,password=hunter2', device: ':/db'}";

fn stack(image: &str, mount: &str, deploy: &str) -> String {
    format!(
        "services: {{db: {{image: '{image}', volumes: [{mount}], deploy: {{{deploy}}}}}}}\n\
         volumes: {{data: {{}}, other: {{}}, nfs: {{{NFS}}}}}\n"
    )
}

/// The findings about data, as `level code: text`.
fn about_data(plan: &Plan) -> Vec<String> {
    let findings = plan
        .findings
        .iter()
        .filter(|finding| finding.code.contains("data") || finding.code.contains("volume"));
    findings.map(|finding| format!("{} {}: {}", finding.level.name(), finding.code, finding.text)).collect()
}

fn remounted(image: &str, old: &str, new: &str) -> Vec<String> {
    about_data(&Case::was(&stack(image, old, PINNED)).plan(&stack(image, new, PINNED)))
}

fn updated(old: &str, new: &str, mount: &str, deploy: &str) -> Vec<String> {
    about_data(&Case::was(&stack(old, mount, deploy)).plan(&stack(new, mount, deploy)))
}

#[track_caller]
fn assert_only(findings: &[String], start: &str) {
    assert!(matches!(findings, [only] if only.starts_with(start)), "not only `{start}`: {findings:#?}");
}

#[test]
fn each_change_of_a_mount_is_one_finding() {
    for (old, new, text) in effort::rows([
        (
            "'data:/d'",
            "'other:/d'",
            "no longer sees the data in the volume shop_data; shop_other is new and empty.",
        ),
        ("'data:/d'", "", "no longer sees the data in the volume shop_data; what it writes to /d ends"),
        (
            "'/srv/a:/d'",
            "'/srv/b:/d'",
            "no longer sees the data in the host path /srv/a; it gets the host path /srv/b",
        ),
        ("'data:/d'", "'data:/e'", "no longer finds its data at /d"),
        ("'data:/d'", "'data:/d:ro'", "can no longer write to the volume shop_data"),
    ]) {
        assert_only(&remounted("own:1", old, new), &format!("warning starts-without-data: db {text}"));
    }
    let renamed =
        remounted("postgres:16", "'data:/var/lib/postgresql/data'", "'other:/var/lib/postgresql/data'");
    assert_only(&renamed, "problem starts-without-data");
}

#[test]
fn the_same_files_under_another_mount_are_kept() {
    assert_eq!(remounted("own:1", "'/srv/a/x:/d/x'", "'/srv/a:/d'"), [""; 0]);
    assert_eq!(remounted("own:1", "'data:/d'", "'data:/d/'"), [""; 0]);
}

#[test]
fn a_mount_beside_the_data_keeps_nothing_and_a_cache_needs_none() {
    let beside = updated("postgres:16.1", "postgres:16.2", "'data:/var/lib/postgresql'", PINNED);
    assert_only(
        &beside,
        "problem data-not-kept: db loses its data with each task: it writes to /var/lib/postgresql/data",
    );
    assert_eq!(updated("redis:7.2.1", "redis:7.2.2", "", ""), [""; 0]);
}

#[test]
fn new_options_of_a_volume_are_one_finding_without_their_password() {
    let old = stack("mariadb:11.4", "'nfs:/var/lib/mysql'", "");
    let plan = Case::was(&old).plan(&old.replace("192.0.2.10", "192.0.2.20"));
    assert_only(&about_data(&plan), "problem volume-options-ignored");
    assert!(!plan.to_text(true).to_string().contains("hunter2"));
}

#[test]
fn tasks_that_share_a_place_are_found_for_any_image() {
    let start_first = format!("{PINNED}, update_config: {{order: start-first}}");
    for mount in effort::rows(["'data:/d'", "'/srv/app.db:/app.db'", "'nfs:/d'"]) {
        assert_only(
            &updated("own:1.0", "own:1.1", mount, &start_first),
            "warning two-on-one-volume: In an update",
        );
    }
    let two = format!("{PINNED}, replicas: 2");
    assert_only(
        &updated("own:1.0", "own:1.1", "'data:/d'", &two),
        "warning two-on-one-volume: Several tasks",
    );
    for mount in ["'/var/run/docker.sock:/var/run/docker.sock'", "'data:/d:ro'"] {
        assert_eq!(updated("own:1.0", "own:1.1", mount, &start_first), [""; 0]);
    }
}

#[test]
fn a_major_version_up_and_any_version_down_are_not_taken_for_safe() {
    for (old, new) in effort::rows([
        ("own:1.9", "own:2.0"),
        ("own:1.9.2", "own:1.9.1"),
        ("vectors:pg14-v1", "vectors:pg16-v1"),
    ]) {
        assert_only(&updated(old, new, "'data:/d'", PINNED), "warning data-not-checked");
    }
    for (old, new) in [("own:1.9", "own:1.10"), ("own:2024.12", "own:2025.1"), ("own:9f3c2ab", "own:1e44d07")]
    {
        assert_eq!(updated(old, new, "'data:/d'", PINNED), [""; 0]);
    }
}

#[test]
fn unreadable_data_is_found_although_the_task_may_go_elsewhere() {
    let mount = "'/srv/db:/var/lib/postgresql/data'";
    let findings = updated("postgres:16", "postgres:17", mount, "");
    assert!(findings[0].starts_with("problem data-unusable: db cannot read"), "{findings:?}");
    assert!(findings[1].starts_with("warning volume-left-behind"), "{findings:?}");
}

#[test]
fn a_constraint_is_a_problem_only_if_it_excludes_the_node_with_the_data() {
    let on = |node: &str| {
        let placement = format!("placement: {{constraints: [node.hostname == {node}]}}");
        stack("postgres:16", "'data:/var/lib/postgresql/data'", &placement)
    };
    assert_eq!(found(&Case::was(&on("w1")).plan(&on("w2")), "volume-left-behind").level, Level::Problem);
    let running =
        Case::runs(&stack("postgres:16", "'data:/var/lib/postgresql/data'", ""), &[("db", &["w1"])]);
    assert_eq!(about_data(&running.plan(&on("w1"))), [""; 0]);
    assert_only(
        &about_data(&running.plan(&on("w2"))),
        "problem volume-left-behind: The new constraint moves db",
    );
}
