//! The tables of a report agree with OpenMetrics, the totals and the trace, and replace no file of the user.
use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use serde_json::Value;

use crate::common::{ProgramOutput, files, folder, run};

const MIXED: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/testdata/exports/mixed.yaml");

type Row = BTreeMap<String, String>;

fn run_mixed(folder: &Path, flags: &str) -> ProgramOutput {
    let arguments = ["run", MIXED, "--no-advice", "--no-tie-check"].into_iter().chain(flags.split(' '));
    run(folder, &arguments.collect::<Vec<_>>())
}

/// A new folder with a report.
fn report(name: &str, flags: &str) -> PathBuf {
    let folder = folder(name);
    let ran = run_mixed(&folder, &format!("--report . {flags}"));
    assert_eq!(ran.code, 0, "{}", ran.stderr);
    folder
}

fn read(folder: &Path, name: &str) -> String {
    fs::read_to_string(folder.join(name)).expect("it was written")
}

fn json(text: &str) -> Value {
    serde_json::from_str(text).expect("it is JSON")
}

fn table(folder: &Path, name: &str) -> Vec<Row> {
    let text = read(folder, &format!("{name}.csv"));
    let mut lines = text.lines().map(|line| line.split(',').map(str::to_owned));
    let header = lines.next().expect("it has a header");
    lines.map(|cells| header.clone().zip(cells).collect()).collect()
}

fn rows_of(folder: &Path, name: &str, key: &str, value: &str) -> Vec<Row> {
    table(folder, name).into_iter().filter(|row| row[key] == value).collect()
}

fn sum(rows: &[Row], column: &str) -> u64 {
    rows.iter().map(|row| row[column].parse::<u64>().expect("it is a number")).sum()
}

/// The times and values of one series in OpenMetrics.
fn samples(folder: &Path, series: &str) -> Vec<(f64, f64)> {
    let text = read(folder, "metrics.txt");
    let prefix = format!("swarm_sim_{series} ");
    let number = |text: &str| text.parse().expect("it is a number");
    let pairs = text.lines().filter_map(|line| line.strip_prefix(&prefix)?.split_once(' '));
    pairs.map(|(value, time)| (number(time), number(value))).collect()
}

#[test]
fn requests_add_up_alike_in_tables_open_metrics_and_json() {
    let folder = report("tables-requests", "--step 7s --json run.json");
    let result = json(&read(&folder, "run.json"));
    for source in result["traffic"].as_array().expect("it is a list") {
        let name = source["name"].as_str().expect("it has a name");
        let rows = rows_of(&folder, "traffic", "traffic", name);
        assert_eq!(rows.len(), 14);
        for (column, key) in [("sent", "sent"), ("answered", "ok"), ("late", "late"), ("failed", "failed")] {
            assert_eq!(source["total"][key], sum(&rows, column), "{name}: {column}");
        }
        assert_eq!(source["retried"], sum(&rows, "retried"));
        assert_eq!(source["total"]["ok"], sum(&rows_of(&folder, "latency", "traffic", name), "answered"));
        for (metric, labels, column) in [
            ("requests_sent_total", "", "sent"),
            ("requests_failed_total", ",cause=\"entry_down\"", "failed_entry_down"),
            ("request_latency_seconds_bucket", ",le=\"+Inf\"", "answered"),
        ] {
            let totals =
                (0..=14).map(|steps| ((steps as f64 * 7.0).min(94.5), sum(&rows[..steps], column) as f64));
            assert_eq!(
                samples(&folder, &format!("{metric}{{traffic=\"{name}\"{labels}}}")),
                Vec::from_iter(totals)
            );
        }
    }
    let total = |name, column| sum(&table(&folder, name), column);
    for (first, second, column) in [
        ("traffic", "tasks", "answered"),
        ("traffic", "impact", "failed"),
        ("services", "impact", "downtime_ns"),
        ("services", "nodes", "alive"),
    ] {
        assert!(total(first, column) > 0, "{column}");
        assert_eq!(total(first, column), total(second, column), "{column}");
    }
}

#[test]
fn tasks_and_failures_are_those_of_the_trace() {
    let folder = report("tables-trace", "--trace trace.jsonl");
    let facts: Vec<Value> = read(&folder, "trace.jsonl").lines().map(json).collect();
    let of_kind = |kind: &'static str| facts.iter().filter(move |fact| fact["kind"] == kind);
    let tasks = table(&folder, "tasks");
    assert_eq!(of_kind("task-created").count(), tasks.len());
    let starts: Vec<_> =
        of_kind("task-state").filter(|fact| fact["to"] == "RUNNING" && fact["from"] != "RUNNING").collect();
    assert_eq!(starts.len(), tasks.iter().filter(|row| !row["running_ns"].is_empty()).count());
    for fact in starts {
        let is_its_row = |row: &Row| {
            fact["subject"] == format!("task/{}", row["task"])
                && fact["time_ns"].as_u64() == row["running_ns"].parse().ok()
        };
        assert!(tasks.iter().any(is_its_row), "{fact}");
    }
    let failed: u64 = of_kind("request-failed").filter_map(|fact| fact["count"].as_u64()).sum();
    assert_eq!(failed, sum(&table(&folder, "traffic"), "failed"));

    let starts = samples(&folder, "task_starts_total{service=\"batch\"}");
    assert_eq!([starts[5], starts[15], starts[30]], [(5.0, 1.0), (15.0, 2.0), (30.0, 3.0)]);
    let leaders = samples(&folder, "leader_changes_total");
    assert_eq!([leaders[50], leaders[95]], [(50.0, 0.0), (94.5, 1.0)]);
    // Three tasks of ten seconds run one after the other.
    let jobs = table(&folder, "jobs");
    let tens_of_seconds = |column| sum(&jobs, column) / 10_000_000_000;
    assert_eq!(
        ["waiting_time_mean_ns", "waiting_time_max_ns", "completion_time_ns"].map(tens_of_seconds),
        [1, 2, 3]
    );
}

#[test]
fn the_manual_names_every_column() {
    let manual = include_str!("../../../docs/reference/formats.md");
    for table in reports::formats::data_tables::data_tables() {
        for column in table.csv_header().split(',') {
            assert!(manual.contains(&format!("`{column}`")), "{}: {column}", table.name());
        }
    }
}

#[test]
fn gauges_bridge_long_steps_from_the_start_time() {
    for start in ["3600", "1970-01-01T03:00:00+02:00"] {
        let folder = report("tables-long-steps", &format!("--until 20m --step 10m --start-time {start}"));
        assert_eq!(samples(&folder, "node_up{node=\"w1\"}"), [(4200.0, 1.0), (4500.0, 1.0), (4800.0, 1.0)]);
        assert_eq!(samples(&folder, "tasks_running{service=\"web\"}").last(), Some(&(4800.0, 2.0)));
        assert_eq!(
            samples(&folder, "requests_sent_total{traffic=\"probe\"}"),
            [(3600.0, 0.0), (4200.0, 60.0), (4800.0, 60.0)]
        );
    }
}

#[test]
fn bad_steps_and_start_times_are_refused_before_the_run() {
    let folder = folder("tables-refused");
    for (flags, problem) in [
        ("--step 0s", "whole number of seconds"),
        ("--step 1500ms", "whole number of seconds"),
        ("--step 2m", "at most 95s"),
        ("--step 1s --until 120h", "at least 5s"),
        ("--start-time now", "`ends-now`"),
        ("--start-time 2026-02-30", "expected a date"),
        ("--start-time 1969-12-31", "from 1970"),
        ("--start-time 1767225600000", "not milliseconds"),
    ] {
        let ran = run_mixed(&folder, &format!("--report out {flags}"));
        assert!(ran.code == 2 && ran.stderr.contains(problem), "{flags}: {ran:?}");
    }
    assert!(files(&folder).is_empty());
}

#[test]
fn many_services_need_a_longer_step() {
    let folder = folder("tables-wide");
    let services: String = (0..500).map(|number| format!("  s{number}: {{ image: nginx }}\n")).collect();
    fs::write(folder.join("stack.yml"), format!("services:\n{services}")).expect("it is written");
    let ran = run(&folder, &["run", "stack.yml", "--until", "24h", "--step", "1s"]);
    assert!(ran.code == 2 && ran.stderr.contains("at least 5s"), "{ran:?}");
}

#[test]
fn a_file_of_the_user_with_the_name_of_a_table_stays() {
    let folder = report("tables-own-file", "--step 30s");
    let own = "node,rack\nw1,a\n";
    fs::write(folder.join("nodes.csv"), own).expect("it is written");
    assert_eq!(run_mixed(&folder, "--report .").code, 2);
    let forced = run_mixed(&folder, "--report . --force --step 60s");
    assert!(forced.code == 0 && forced.stderr.contains("nodes.csv was not replaced"), "{forced:?}");
    assert_eq!(read(&folder, "nodes.csv"), own);
    assert_eq!(table(&folder, "cluster").len(), 2);
}
