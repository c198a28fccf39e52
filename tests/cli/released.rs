//! What the releases have written, opened by today's program.
mod corrected;
mod interface;
mod pins;
mod scenario_files;

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use sim_core::model::setup::Ties;

use crate::common::{files, folder, run};

/// The releases after the first, oldest first.
const PINNED: [&str; 5] = ["f7024f69", "73a179de", "47748424", "1e8027a3", "c45a4c64"];

/// The releases whose costly checks run. Pinning a release needs the results of all earlier ones.
fn checked_releases() -> Vec<&'static str> {
    if std::env::var_os("PIN_RELEASE").is_some() { PINNED.to_vec() } else { effort::rows(PINNED).collect() }
}

fn compat() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/compat")
}

fn released(name: &str) -> PathBuf {
    compat().join("fb6fe456").join(name)
}

/// The releases of [`PINNED`] up to and including `last`.
fn releases_up_to(last: &'static str) -> impl Iterator<Item = &'static str> {
    PINNED.into_iter().take_while(move |release| *release != last).chain([last])
}

/// A copy of the stored files of a release, with its library. A release keeps only the files that are new or changed.
pub(crate) fn stored(release: &'static str, test: &str) -> PathBuf {
    let folder = folder(&format!("released-{release}-{test}"));
    copy(&released("library"), &folder.join("library"));
    for release in releases_up_to(release) {
        copy(&compat().join(release).join("stored"), &folder);
        copy(&compat().join(release).join("library"), &folder.join("library"));
    }
    folder
}

/// Takes the upgrade step that keeps the placements of the scenario files in a folder. A saved session needs none.
fn state_ties_by_id(folder: &Path) {
    for file in files(folder).iter().filter(|name| name.ends_with(".yaml")).map(|name| folder.join(name)) {
        let text = fs::read_to_string(&file).expect("it is text");
        // A stored sweep belongs to the text as it is.
        let has_sweep =
            file.with_extension("").to_str().is_some_and(|stem| Path::new(&format!("{stem}-sweep")).exists());
        if let Some(upgraded) = with_ties_by_id(&text).filter(|_| !has_sweep) {
            fs::write(file, upgraded).expect("it can be written");
        }
    }
}

fn with_ties_by_id(text: &str) -> Option<String> {
    let file = scenarios::edit::value(text)?;
    let needs_step = file["cluster"]["settings"]["ties"].is_null() && file["name"] != "playground";
    scenarios::edit::with_ties(text, Ties::ById).filter(|_| needs_step)
}

fn copy(from: &Path, to: &Path) {
    if from.is_dir() {
        fs::create_dir_all(to).expect("the folder can be made");
        files(from).iter().for_each(|name| copy(&from.join(name), &to.join(name)));
    } else {
        fs::copy(from, to).expect("it can be copied");
    }
}

#[test]
fn the_first_library_passes_with_its_pinned_hashes_except_for_the_listed_corrections() {
    let folder = folder("released-first-library");
    copy(&released("library"), &folder.join("library"));
    check_library("fb6fe456", &folder);
}

#[test]
fn later_libraries_pass_with_their_pinned_hashes_and_keep_their_names() {
    for release in checked_releases() {
        let folder = stored(release, "library");
        let library = folder.join("library");
        let hashes = fs::read_to_string(library.join("hashes.txt")).expect("the hashes are pinned");
        for file in files(&library) {
            let Some(name) = file.strip_suffix(".yaml") else { continue };
            assert!(scenarios::library::text(name).is_some(), "the library has lost {name}");
            let has_new_text = compat().join(release).join("library").join(&file).exists();
            let has_new_hash = hashes.lines().any(|line| line.split(' ').next() == Some(name));
            if !has_new_text && !has_new_hash {
                fs::remove_file(library.join(&file)).expect("the copy can be removed");
            }
        }
        check_library(release, &folder);
    }
}

fn check_library(release: &str, folder: &Path) {
    state_ties_by_id(&folder.join("library"));
    let ran = run(folder, &["test", "--check", "--no-strict", "--fail-on", "expectations", "library"]);
    let (mut changes, mut runs, mut name) = (BTreeSet::new(), 0, "");
    for line in ran.stdout.lines().filter(|line| !line.starts_with("  To replay it: ")) {
        if let Some(heading) = line.strip_prefix("PASS ").or_else(|| line.strip_prefix("FAIL ")) {
            name = heading.split(' ').next().expect("a run has a name");
            runs += 1;
        } else if line.starts_with("  the trace hash is ") {
            changes.insert(format!("{release}/library/{name}.yaml hash"));
        } else if let Some((_, place)) = line.rsplit_once(" (library") {
            let (_, number) = place.trim_end_matches(')').rsplit_once(':').expect("a place has a line");
            changes.insert(format!("{release}/library/{name}.yaml:{number}"));
        } else if let Some(detail) = line.strip_prefix("  ") {
            // No correction excuses a violated invariant or an internal error.
            let known = [
                " ",
                "FAIL",
                "it was pinned by swarm-sim",
                "library",
                "Lasting harm that no expectation names",
            ];
            assert!(known.iter().any(|start| detail.starts_with(start)), "{name}: {detail}");
        }
    }
    let hashes = fs::read_to_string(folder.join("library/hashes.txt")).expect("the hashes are pinned");
    let pinned = hashes.lines().filter(|line| !line.starts_with('#')).count();
    assert_eq!((runs, ran.code), (pinned, i32::from(!changes.is_empty())), "{}{}", ran.stdout, ran.stderr);
    corrected::assert_listed(&format!("{release}/library/"), &changes, &ran.stdout);
}

#[test]
fn stamped_sweeps_are_resumed_and_merged() {
    for release in checked_releases() {
        let folder = stored(release, "sweep");
        let read = |file: &str| fs::read_to_string(folder.join(file)).expect("it is there");
        let sweep = |words: &str| {
            let ran = run(&folder, &format!("sweep {words}").split(' ').collect::<Vec<_>>());
            assert_eq!(ran.code, 0, "{words}: {}", ran.stderr);
            ran.stderr
        };
        let (rows, stamp) =
            (read("sweep/runs.jsonl"), format!(r#""program":"{}""#, env!("CARGO_PKG_VERSION")));
        fs::write(folder.join("sweep/runs.jsonl"), rows.split_inclusive('\n').take(4).collect::<String>())
            .expect("it can be written");
        let resumed = sweep("small.yaml --seeds 0..3 --vary replicas=2,3 --out sweep");
        let notice = if rows.contains(&stamp) { "4 runs are done already" } else { "another version" };
        assert!(resumed.contains(notice), "{resumed}");
        sweep("small.yaml --seeds 0..3 --vary replicas=2,3 --out fresh");
        assert_eq!(hashes(&read("sweep/runs.csv")), hashes(&read("fresh/runs.csv")));

        sweep("--shard shards/shard-0001.json");
        sweep("--merge shards");
        sweep("small.yaml --seeds 0..4 --out whole");
        assert_eq!(hashes(&read("shards/runs.csv")), hashes(&read("whole/runs.csv")));
    }
}

/// The last column of the runs of a sweep.
fn hashes(csv: &str) -> Vec<String> {
    csv.lines().filter_map(|line| Some(line.rsplit_once(',')?.1.to_owned())).collect()
}

#[test]
fn a_sweep_that_the_first_release_planned_and_began_ends_with_the_results_of_this_version() {
    let folder = folder("released-sweep");
    for name in files(&released("sweep")) {
        fs::copy(released("sweep").join(&name), folder.join(name)).expect("it can be copied");
    }
    let shard = run(&folder, &["sweep", "--shard", "shard-0001.json"]);
    assert_eq!(shard.code, 0, "{}", shard.stderr);
    // With the shorter heartbeat, the node is Down earlier than the scenario expects.
    let merged = run(&folder, &["sweep", "--merge", "."]);
    assert_eq!(merged.code, 1, "{}", merged.stderr);
    let notice = "1 shard has runs of another version of this program (0.1.0)";
    assert!(merged.stderr.contains(notice), "{}", merged.stderr);
    let scenario = released("library/worker-failure.yaml");
    let arguments = ["--seeds", "0..6", "--vary", "settings.heartbeat=2s,5s", "--out", "new"];
    run(&folder, &[&["sweep", scenario.to_str().expect("the path is text")], &arguments[..]].concat());
    let read = |file: PathBuf| fs::read_to_string(file).expect("it is there");
    let (runs, old) = (read(folder.join("runs.csv")), read(released("sweep-runs.csv")));
    assert_eq!(runs, read(folder.join("new/runs.csv")));
    // Metrics have been corrected and added since, but no column is gone, and no run.
    let columns = |csv: &str| -> BTreeSet<String> {
        csv.lines().take(1).flat_map(|header| header.split(',')).map(str::to_owned).collect()
    };
    assert!(columns(&runs).is_superset(&columns(&old)), "{runs}");
    assert_eq!(hashes(&runs).len(), hashes(&old).len());
}

#[test]
fn a_saved_session_with_requests_of_the_api_keeps_its_hash() {
    let folder = folder("released-sessions");
    copy(&compat().join("sessions"), &folder);
    state_ties_by_id(&folder);
    let ran = run(&folder, &["test", ".", "--no-strict", "--fail-on", "expectations"]);
    assert!(ran.code == 0 && ran.stdout.contains("PASS api-services"), "{}{}", ran.stdout, ran.stderr);
}

#[test]
fn a_run_with_data_keeps_its_hashes() {
    let folder = folder("released-state-of-data");
    let text = "name: data\ncluster: { managers: 1, workers: 1, settings: { ties: by-id } }\nimages: { db: { data: { paths: [/data] } } }\ntimeline:\n  \
                - { at: 0s, docker: 'service create -d --name db --mount type=volume,src=d,dst=/data db:1' }\n";
    fs::write(folder.join("data.yaml"), text).expect("written");
    let ran = run(&folder, &["run", "data.yaml"]);
    assert_eq!(ran.stdout.lines().last(), Some("trace 8048697b6789de0d  state 9154450beafd8bd5"));
}
