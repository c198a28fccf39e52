//! Weaknesses that are planted in designs which survive an event, beside services that have nothing to do with them.
use std::fs;
use std::path::Path;

use serde_json::Value;
use sim_core::kernel::Stream;

use crate::common::{folder, run, with_advice};

const CLUSTER: &str = "\
name: planted
until: 200s
cluster:
  managers: [{ name: m1, zone: a }, { name: m2, zone: b }, { name: m3, zone: c }]
  workers:
    - { name: w1, zone: a, labels: { zone: a, disk: ssd } }
    - { name: w2, zone: a, labels: { zone: a, disk: ssd } }
    - { name: w3, zone: b, labels: { zone: b, disk: ssd } }
    - { name: w4, zone: b, labels: { zone: b, disk: hdd } }
";

/// Services that nothing calls. The event often hits them too.
const UNRELATED: [&str; 3] = ["metrics", "mailer", "backup"];
const PLACEMENTS: [&str; 5] = [
    "",
    "--replicas 3",
    "--mode global",
    "--constraint node.role==manager",
    "--constraint node.hostname==w1",
];

/// Each weakness is planted so often in all cases, and once otherwise.
const PLANTINGS: usize = 4;
/// With some placements, the event misses a weakness. So many seeds are tried to find others.
const SEEDS_MAX: u64 = 24;

struct Weakness {
    name: String,
    design: String,
    /// The text of the design that is replaced, and its replacement.
    sound: String,
    weak: String,
    /// A fix undoes the weakness if its edits contain one of these.
    undone_by: Vec<String>,
}

/// Each design follows a line for each of its weaknesses: `# name | sound | weak | undone by, or by`.
fn weaknesses() -> Vec<Weakness> {
    let all = fs::read_to_string("tests/testdata/weaknesses/designs.txt").expect("the designs exist");
    let mut weaknesses = Vec::new();
    for design in all.split("---\n") {
        let (lines, yaml): (Vec<&str>, Vec<&str>) = design.lines().partition(|line| line.starts_with('#'));
        for line in lines {
            let fields: Vec<String> = line[1..].split('|').map(|field| field.trim().to_owned()).collect();
            let [name, sound, weak, undone_by] = fields.try_into().expect("a weakness has four fields");
            let design = format!("{CLUSTER}{}\n", yaml.join("\n"));
            assert!(design.contains(&sound), "{name}");
            weaknesses.push(Weakness {
                name,
                design,
                sound,
                weak,
                undone_by: undone_by.split(", ").map(str::to_owned).collect(),
            });
        }
    }
    weaknesses
}

/// A design with a seed, and with one to three unrelated services.
fn surrounded(design: &str, seed: u64) -> String {
    let mut random = Stream::named(seed, "unrelated");
    let mut entries = String::from("timeline:\n");
    for name in &UNRELATED[..=random.below(UNRELATED.len() as u64) as usize] {
        let placement = PLACEMENTS[random.below(PLACEMENTS.len() as u64) as usize];
        entries += &format!("  - {{ at: 0s, docker: 'service create -d --name {name} {placement} tool' }}\n");
    }
    format!("seed: {seed}\n{}", design.replace("timeline:\n", &entries))
}

/// The findings that concern more than unrelated services.
fn findings(folder: &Path, scenario: &str, has_advice: bool) -> Vec<Value> {
    fs::write(folder.join("a.yaml"), scenario).expect("written");
    let ran = if has_advice { with_advice::run } else { run }(folder, &["run", "a.yaml", "--json", "-"]);
    let json: Value =
        serde_json::from_str(&ran.stdout).unwrap_or_else(|_| panic!("{scenario}{}", ran.stderr));

    let mut findings = json["answer"]["findings"].as_array().expect("a list").clone();
    findings.retain(|finding| {
        let services = finding["services"].as_array().expect("a list");
        services.is_empty() || services.iter().any(|service| service == "web")
    });
    findings.retain(|finding| finding["cause"]["kind"] != "warning");
    findings
}

/// True if there is more lasting harm, a further finding, or clearly more harm to requests.
fn is_worse(weak: &[Value], sound: &[Value]) -> bool {
    let lasting = |findings: &[Value]| findings.iter().filter(|finding| finding["lasting"] == true).count();
    let failed = |findings: &[Value]| -> u64 {
        findings.iter().filter_map(|finding| finding["failed"].as_u64()).sum()
    };
    lasting(weak) > lasting(sound) || weak.len() > sound.len() || failed(weak) > 2 * failed(sound) + 2
}

fn is_undone(weakness: &Weakness, findings: &[Value]) -> bool {
    let fixes = findings.iter().flat_map(|finding| finding["fixes"].as_array().expect("a list"));
    let mut tried = fixes.filter(|fix| fix["tried"] == true).map(|fix| fix["edits"].to_string());
    tried.any(|edits| weakness.undone_by.iter().any(|setting| edits.contains(setting)))
}

#[test]
fn a_tried_fix_undoes_nine_of_ten_weaknesses_and_no_reason_names_an_unrelated_service() {
    let (folder, all) = (folder("weaknesses"), weaknesses());
    assert!(all.len() >= 25);

    let (mut planted, mut missed) = (0, Vec::new());
    for weakness in effort::rows(&all) {
        let mut left = if effort::runs_all() { PLANTINGS } else { 1 };
        let planted_before = planted;
        for seed in 0..SEEDS_MAX {
            let sound = surrounded(&weakness.design, seed);
            let weak = sound.replace(&weakness.sound, &weakness.weak);
            if !is_worse(&findings(&folder, &weak, false), &findings(&folder, &sound, false)) {
                continue;
            }

            let found = findings(&folder, &weak, true);
            for finding in found.iter().filter(|finding| finding["failed"] != 0) {
                let why = finding["why"].to_string();
                assert!(
                    !UNRELATED.iter().any(|name| why.contains(name)),
                    "{}, seed {seed}: {why}",
                    weakness.name
                );
            }
            missed.extend((!is_undone(weakness, &found)).then(|| format!("{}, seed {seed}", weakness.name)));

            (planted, left) = (planted + 1, left - 1);
            if left == 0 {
                break;
            }
        }
        assert!(planted > planted_before, "{} does no harm", weakness.name);
    }

    println!("{} of {planted} were undone. The others: {missed:#?}", planted - missed.len());
    assert!(
        missed.len() * 10 <= planted.max(10),
        "{} of {planted} were not undone: {missed:#?}",
        missed.len()
    );
}
