//! Misspells names and moves windows in the scenarios of the library. A change that disconnects an input must not pass in silence.
//!
//! The oracle does not use the list. An input is connected if the run without it is another one, and an expectation about requests
//! if its window has some.
use scenarios::runner::{NoRunObserver, RunOptions, RunOutcome, run};
use scenarios::{ExpectationSubject, Scenario, ScenarioOptions, When, edit, library};
use serde_json::{Value, json};
use sim_core::Keep;
use sim_core::kernel::{SimTime, Stream};
use sim_core::model::{Fact, ObjectId};

/// A changed file, and the JSON pointer of the input that the change may have disconnected, before and after it.
struct Mutant {
    file: Value,
    input: [String; 2],
}

type Mutation = fn(&Value, u64, &mut Stream) -> Option<Mutant>;

const MUTATIONS: [Mutation; 7] =
    [image_key, image_of_services, name_in_entry, spread_label, early_fault, late_traffic, window];

#[test]
fn a_change_that_disconnects_an_input_is_refused_fails_or_is_listed() {
    let first: u64 = std::env::var("PROPTEST_RNG_SEED").map_or(0, |seed| seed.parse().expect("a number"));
    let (mut refused, mut failed, mut listed, mut connected) = (0, 0, 0, 0);
    let mut silent = Vec::new();
    for name in effort::named(library::short_runs().filter(|name| !name.starts_with("hundred"))) {
        let mut file = of_library(name);
        let end = load(&file).expect(name).setup.until;
        file["until"] = end.to_string().into();
        for seed in first..first + u64::from(effort::cases(5)) {
            let mut random = Stream::named(seed, name);
            for mutation in MUTATIONS {
                let Some(mutant) = mutation(&file, end.as_nanos() / 1_000_000_000, &mut random) else {
                    continue;
                };
                match load(&mutant.file).as_ref().map(outcome) {
                    None => refused += 1,
                    Some(ran) if !ran.untested().is_empty() => listed += 1,
                    Some(ran) if !ran.passed() => failed += 1,
                    Some(_)
                        if is_connected(&mutant.file, &mutant.input[1])
                            || !is_connected(&file, &mutant.input[0]) =>
                    {
                        connected += 1
                    }
                    Some(_) => silent.push(format!(
                        "{name}, seed {seed}: {:?}",
                        mutant.file.pointer(&mutant.input[1]).map(Value::to_string)
                    )),
                }
            }
        }
    }
    println!("{refused} refused, {listed} listed, {failed} failed, {connected} disconnected nothing");
    assert_eq!(silent, [""; 0]);
    assert!(refused > 0 && listed > 10 && failed > 0);
}

/// A scenario as JSON, in which a block of commands has to be a list.
fn of_library(name: &str) -> Value {
    let mut file = edit::value(library::text(name).expect("it is listed")).expect("it is YAML");
    for entry in file["timeline"].as_array_mut().into_iter().flatten() {
        if let Some(block) = entry["docker"].as_str().filter(|text| text.contains('\n')) {
            entry["docker"] = block.replace("\\\n", "").lines().collect();
        }
    }
    file
}

fn load(file: &Value) -> Option<Scenario> {
    Scenario::parse(&format!("{file:#}"), "mutant.yaml", &ScenarioOptions::default()).ok()
}

fn outcome(scenario: &Scenario) -> RunOutcome {
    run(scenario, RunOptions { keep: Keep::Facts, ..RunOptions::default() }, &mut NoRunObserver)
}

fn is_connected(file: &Value, input: &str) -> bool {
    let (section, key) = input[1..].split_once('/').expect("an input is in a section");
    if section == "expect" {
        return has_requests(&load(file).expect("it has run"), key.parse().expect("an index"));
    }
    if file.pointer(input).is_some_and(|entry| entry.get("allow_no_effect").is_some()) {
        return false;
    }
    // A fault that degrades a link or a disk applies at any time. If the cluster does not react, that is a result.
    let is_degradation = |kind: &&str| file.pointer(&format!("{input}/fault/{kind}")).is_some();
    if ["slow", "loss", "gossip_loss", "block", "disk_full"].iter().any(is_degradation) {
        return true;
    }
    let mut without = file.clone();
    without["expect"] = json!([]);
    if let Some(images) = without[section].as_object_mut() {
        images.shift_remove(&key.replace("~1", "/"));
    } else {
        let entry = without.pointer_mut(input).expect("the entry exists");
        *entry = match entry["docker"].as_str().and_then(|line| line.split_once("--placement-pref ")) {
            Some((before, after)) => {
                json!({ "at": entry["at"], "docker": format!("{before}{}", after.split_once(' ').map_or("", |(_, rest)| rest)) })
            }
            None => json!({ "at": entry["at"], "note": "left out" }),
        };
    }
    behaviour(file) != behaviour(&without)
}

/// What the cluster has done, and how many requests were sent and have failed.
type Behaviour = (Vec<(SimTime, Fact)>, [u64; 2]);

/// None if the file is refused.
fn behaviour(file: &Value) -> Option<Behaviour> {
    let recording = outcome(&load(file)?).recording;
    let facts = recording.facts.into_iter().map(|record| (record.time, record.fact));
    let is_effect = |fact: &Fact| {
        matches!(
            fact,
            Fact::Container { .. }
                | Fact::TaskAssigned { .. }
                | Fact::NodeStatus { .. }
                | Fact::NodeUpdated { .. }
                | Fact::ServiceUpdated { .. }
        )
    };
    let totals = || recording.tallies.iter().map(|tally| tally.total());
    let requests = [totals().map(|counts| counts.sent).sum(), totals().map(|counts| counts.failed()).sum()];
    Some((facts.filter(|(_, fact)| is_effect(fact)).collect(), requests))
}

fn has_requests(scenario: &Scenario, index: usize) -> bool {
    let expectation = &scenario.expectations[index];
    let (ExpectationSubject::Traffic { traffic, .. }, When::Over(from, to)) =
        (&expectation.subject, expectation.when)
    else {
        return true;
    };
    outcome(scenario).recording.tallies[traffic.index()]
        .seconds()
        .any(|(time, counts)| (from..to).contains(&time) && counts.sent > 0)
}

fn pick<T>(items: impl IntoIterator<Item = T>, random: &mut Stream) -> Option<T> {
    let mut items = Vec::from_iter(items);
    random.shuffle(&mut items);
    items.pop()
}

/// Doubles a letter or a digit.
fn misspelt(name: &str, random: &mut Stream) -> Option<String> {
    let (at, letter) = pick(name.char_indices().filter(|(_, c)| c.is_ascii_alphanumeric()), random)?;
    Some(format!("{}{letter}{}", &name[..at], &name[at..]))
}

/// Changes one of the entries of a section for which `change` has a result.
fn with_entry(
    file: &Value,
    section: &str,
    random: &mut Stream,
    change: impl Fn(&mut Value, &mut Stream) -> Option<()>,
) -> Option<Mutant> {
    let mut changed = Vec::new();
    for (index, mut entry) in file[section].as_array()?.iter().cloned().enumerate() {
        changed.extend(change(&mut entry, random).map(|()| (index, entry)));
    }
    let (index, entry) = pick(changed, random)?;
    let mut file = file.clone();
    file[section][index] = entry;
    Some(Mutant { file, input: [(); 2].map(|()| format!("/{section}/{index}")) })
}

fn image_pointer(key: &str) -> String {
    format!("/images/{}", key.replace('/', "~1"))
}

/// Without expectations that could fail, only the list can notice this change.
fn image_key(file: &Value, _end: u64, random: &mut Stream) -> Option<Mutant> {
    let key = pick(file["images"].as_object()?.keys(), random)?;
    let wrong = misspelt(key, random)?;
    let mut file = file.clone();
    file["images"][&wrong] = file["images"].as_object_mut()?.shift_remove(key)?;
    file["expect"].as_array_mut()?.retain(|expectation| expectation.get("command").is_some());
    Some(Mutant { file, input: [image_pointer(key), image_pointer(&wrong)] })
}

fn image_of_services(file: &Value, _end: u64, random: &mut Stream) -> Option<Mutant> {
    let key = pick(file["images"].as_object()?.keys(), random)?;
    let timeline =
        file["timeline"].to_string().replace(&format!(" {key}"), &format!(" {}", misspelt(key, random)?));
    let mut file = file.clone();
    file["timeline"] = serde_json::from_str(&timeline).ok()?;
    Some(Mutant { file, input: [image_pointer(key), image_pointer(key)] })
}

/// The target of a fault or of requests, or the last word of a command.
fn name_in_entry(file: &Value, _end: u64, random: &mut Stream) -> Option<Mutant> {
    with_entry(file, "timeline", random, |entry, random| {
        let fault = entry["fault"]
            .as_object()
            .and_then(|fault| fault.keys().next())
            .map(|kind| format!("/fault/{kind}"));
        let pointer =
            fault.as_deref().unwrap_or(if entry["docker"].is_null() { "/traffic/to" } else { "/docker" });
        let value = entry.pointer_mut(pointer)?;
        let text = value.as_str()?;
        let (before, name) = text.split_at(text.rfind(' ').unwrap_or(0));
        *value = format!("{before}{}", misspelt(name, random)?).into();
        Some(())
    })
}

fn spread_label(file: &Value, _end: u64, random: &mut Stream) -> Option<Mutant> {
    with_entry(file, "timeline", random, |entry, random| {
        let line = entry["docker"].as_str()?;
        let label = line.split(' ').find_map(|word| word.strip_prefix("spread="))?;
        entry["docker"] = line.replacen(label, &misspelt(label, random)?, 1).into();
        Some(())
    })
}

/// Moves an entry with this key. A time that is a parameter need not be in order.
fn moved(file: &Value, key: &str, second: u64, random: &mut Stream) -> Option<Mutant> {
    let mut mutant = with_entry(file, "timeline", random, |entry, _| {
        entry.get(key)?;
        entry["at"] = "${moved}".into();
        Some(())
    })?;
    mutant.file["params"]["moved"] = format!("{second}s").into();
    Some(mutant)
}

fn early_fault(file: &Value, _end: u64, random: &mut Stream) -> Option<Mutant> {
    moved(file, "fault", 0, random)
}

fn late_traffic(file: &Value, end: u64, random: &mut Stream) -> Option<Mutant> {
    moved(file, "traffic", end - random.below(3), random)
}

fn window(file: &Value, end: u64, random: &mut Stream) -> Option<Mutant> {
    with_entry(file, "expect", random, |expectation, random| {
        expectation.get("traffic")?;
        expectation.as_object_mut()?.retain(|key, _| !["at", "by", "always"].contains(&key.as_str()));
        let from = pick([0, end - 2, random.below(end - 2)], random)?;
        expectation["over"] = json!([format!("{from}s"), format!("{}s", from + 2)]);
        Some(())
    })
}
