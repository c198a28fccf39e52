//! No mutation of a dump or of pasted text makes a command panic. `PROPTEST_CASES` sets the number of seeds.
use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use dumps::pasted::Pasted;
use plans::doctor::Checkup;
use serde_json::{Value, json};
use sim_core::kernel::Stream;

use super::{COMMANDS, DOCTOR, folder_with};
use crate::common::{files, run};

/// Larger dumps take longer, and have no other fields.
const FILE_BYTES_MAX: usize = 16_000;
const ODD_NUMBERS: [i64; 7] = [0, 1, 2, 7, -1, u32::MAX as i64, i64::MAX];
const ODD_TEXTS: [&str; 14] = [
    "",
    "ingress",
    "host",
    "default",
    "-a b",
    "é$\n",
    "new",
    "orphaned",
    "remove",
    "9999-12-31T23:59:59Z",
    "0/0",
    "99999999999999999999",
    "\"",
    "…",
];
const ODD_SUBNETS: [&str; 6] =
    ["0.0.0.0/0", "10.0.0.0/8", "10.0.0.0/30", "10.0.0.7/31", "255.255.255.255/32", "fd00::/64"];

/// The contents of the small files with an extension, in a folder of the test data of `doctor`.
fn originals(folder: &str, extension: &str) -> Vec<String> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/testdata/doctor").join(folder);
    let names = files(&folder).into_iter().filter(|name| name.ends_with(extension));
    names
        .flat_map(|name| fs::read_to_string(folder.join(name)))
        .filter(|text| text.len() <= FILE_BYTES_MAX)
        .collect()
}

fn pick<'a, T>(random: &mut Stream, items: &'a [T]) -> &'a T {
    &items[random.below(items.len() as u64) as usize]
}

/// The JSON pointers of all values in a dump, by their paths without indices.
fn pointers_by_field(dump: &Value) -> BTreeMap<String, Vec<String>> {
    let mut fields: BTreeMap<String, Vec<String>> = BTreeMap::new();
    let mut unvisited = vec![(String::new(), dump)];
    while let Some((pointer, value)) = unvisited.pop() {
        for (key, child) in value.as_object().into_iter().flatten() {
            unvisited.push((format!("{pointer}/{}", key.replace('~', "~0").replace('/', "~1")), child));
        }
        for (index, child) in value.as_array().into_iter().flatten().enumerate() {
            unvisited.push((format!("{pointer}/{index}"), child));
        }
        fields.entry(pointer.replace(|c: char| c.is_ascii_digit(), "")).or_default().push(pointer);
    }
    fields.remove("");
    fields
}

/// Changes one value and keeps its type, so that most dumps get past the reader. `donor` has plausible values.
fn mutate(dump: &mut Value, donor: &Value, random: &mut Stream) {
    let fields: Vec<_> = pointers_by_field(dump).into_iter().collect();
    // The less deep of two: IDs, slots, names and states tie the objects together.
    let (field, pointers) =
        std::cmp::min_by_key(pick(random, &fields), pick(random, &fields), |(field, _)| {
            field.matches('/').count()
        });
    let pointer = pick(random, pointers);
    let sibling = dump.pointer(pick(random, pointers).as_str()).cloned();
    let donated =
        pointers_by_field(donor).get(field).and_then(|places| donor.pointer(pick(random, places).as_str()));
    let value = dump.pointer_mut(pointer).expect("it was listed");
    *value = match (random.below(5), &*value) {
        (0, _) | (_, Value::Null) => Value::Null,
        (1, _) => json!(sibling),
        (2, _) | (_, Value::Object(_)) => json!(donated),
        (_, Value::Bool(flag)) => json!(!flag),
        (_, Value::Number(_)) => json!(pick(random, &ODD_NUMBERS)),
        (_, Value::String(_)) if field.ends_with("Subnet") => json!(pick(random, &ODD_SUBNETS)),
        (_, Value::String(_)) => json!(pick(random, &ODD_TEXTS)),
        (_, Value::Array(items)) => items.iter().chain(items).cloned().collect(),
    };
}

#[test]
fn mutated_dumps_are_simulated_or_refused() {
    let dumps: Vec<Value> =
        originals("dumps", ".json").iter().map(|text| super::objects(text).into()).collect();
    let seeds = effort::cases(60);
    let mut simulated = 0;
    for seed in 0..seeds {
        let random = &mut Stream::named(seed.into(), "dump");
        let mut dump = pick(random, &dumps).clone();
        for _ in 0..=random.below(10) {
            mutate(&mut dump, pick(random, &dumps), random);
        }
        let folder = folder_with("mutated", &dump.to_string());
        // `doctor` imports the dump, starts its cluster and tries repairs. A panic that it survives is still printed.
        for command in [DOCTOR, *pick(random, &COMMANDS[1..])] {
            let output = run(&folder, command);
            assert!(
                output.code <= 2 && !output.stderr.contains("panicked"),
                "seed {seed}, {command:?} in {}: {}",
                folder.display(),
                output.stderr
            );
            assert!(!output.stdout.contains("internal error"), "seed {seed}: {}", output.stdout);
            let has_copy =
                !["Partial input", "No repair was tried"].iter().any(|words| output.stdout.contains(words));
            simulated += u32::from(command == DOCTOR && has_copy && output.stdout.contains("Repair"));
        }
    }
    assert!(simulated >= seeds / 4, "only {simulated} of {seeds} dumps reach a trial");
}

#[test]
fn mutated_tables_are_diagnosed_or_refused() {
    let texts = originals("pasted", ".log");
    let vocabulary: Vec<&str> = texts.iter().flat_map(|text| text.split_whitespace()).collect();
    let lines: Vec<&str> = texts.iter().flat_map(|text| text.lines()).collect();
    let seeds = effort::cases(500);
    let mut diagnosed = 0;
    for seed in 0..seeds {
        let random = &mut Stream::named(seed.into(), "table");
        let mut words: Vec<String> =
            pick(random, &texts).split(' ').filter(|word| !word.is_empty()).map(str::to_owned).collect();
        for _ in 0..=random.below(6) {
            let index = random.below(words.len() as u64) as usize;
            words[index] = match random.below(5) {
                0 => (*pick(random, &ODD_TEXTS)).to_owned(),
                1 => (*pick(random, &vocabulary)).to_owned(),
                2 => pick(random, &words).clone(),
                3 => words[index].chars().take(random.below(8) as usize).collect(),
                _ => format!("{}\n{}\n", words[index], pick(random, &lines)),
            };
        }
        let text = words.join(" ");
        let diagnose = || {
            Pasted::read(text.as_bytes()).map(|pasted| Checkup::of_text(&pasted).to_text(true).to_string())
        };
        let report = std::panic::catch_unwind(diagnose).unwrap_or_else(|_| panic!("seed {seed}:\n{text}"));
        diagnosed += u32::from(report.is_some_and(|report| report.contains("PROBLEM")));
    }
    assert!(diagnosed >= seeds / 4, "only {diagnosed} of {seeds} texts get a diagnosis");
}
