//! `plan` on generated pairs of stack files: its claims against a served cluster, and what `--fix` leaves behind.
//! And all commands on generated stacks, about which they have to agree.
//!
//! `PAIRS=2000` or `PAIRS=17..18` chooses the seeds, and `TESTED_PROGRAM` a faster build. The folder of a seed that fails stays.
#![cfg(unix)]
mod agreement;
mod client;
mod data_nodes;
mod fixes;
mod second_opinion;
mod stacks;

use std::ops::Range;
use std::path::Path;
use std::sync::Mutex;
use std::sync::atomic::{AtomicU64, Ordering};

use serde_json::Value;

use crate::common::run;

/// The seeds to try: a sample of the first `all`, unless `PAIRS` names them.
fn seeds(all: u32) -> Range<u64> {
    let Ok(text) = std::env::var("PAIRS") else { return 0..effort::cases(all).into() };
    let (first, end) = text.split_once("..").unwrap_or(("0", &text));
    let number = |text: &str| text.parse().expect("PAIRS is a number or a range");
    number(first)..number(end)
}

/// Checks each seed on all cores. A check returns what is wrong.
fn check_all(seeds: Range<u64>, check: impl Fn(u64) -> Vec<String> + Sync) {
    let (next, wrong) = (AtomicU64::new(seeds.start), Mutex::new(Vec::new()));
    std::thread::scope(|scope| {
        for _ in 0..std::thread::available_parallelism().map_or(1, usize::from) {
            scope.spawn(|| {
                let all = std::iter::repeat_with(|| next.fetch_add(1, Ordering::Relaxed));
                for seed in all.take_while(|seed| *seed < seeds.end) {
                    let lines = check(seed).into_iter().map(|line| format!("seed {seed}: {line}"));
                    wrong.lock().expect("no check panics with the lock").extend(lines);
                }
            });
        }
    });
    let wrong = wrong.into_inner().expect("all checks have ended");
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

/// The JSON of a plan, and its exit code.
fn plan(folder: &Path, arguments: &str) -> (Value, i32) {
    let line = format!("plan {arguments} --images images.yml --format json");
    let ran = run(folder, &line.split_whitespace().collect::<Vec<_>>());
    let json =
        serde_json::from_str(&ran.stdout).unwrap_or_else(|_| panic!("{}: {}", folder.display(), ran.stderr));
    (json, ran.code)
}

/// The items of a list, or nothing.
fn items(list: &Value) -> impl Iterator<Item = &Value> + Clone {
    list.as_array().into_iter().flatten()
}
