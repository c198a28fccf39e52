//! Names after a cut: which ones an engine loses, and when all of them are right again.
use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Value, json};

use super::{Figure, Replica};
use crate::engines::compare::is_close;
use crate::engines::recording::EngineRecording;

/// When the link fails. The services have long been running by then.
const CUT_MS: i64 = 90_000;
/// How long the names are watched after the repair, and how often they are looked up.
const WATCHED_MS: i64 = 90_000;
const LOOK_UP_MS: i64 = 250;
/// Names that come back within this time come back together: each round of questions took a while.
const TOGETHER_MS: i64 = 5_000;
const HOSTS: [&str; 3] = ["h1", "h2", "h3"];

/// Answers by host and name: the hosts of the tasks, or what stands for them.
type Answers = BTreeMap<(String, String), BTreeSet<String>>;

pub(super) fn replay(recording: &EngineRecording, seed: u64) -> Result<Vec<Figure>, String> {
    let repaired = recording.remarks().find(|(_, what)| *what == "link up").map(|(at, _)| at);
    let repaired = repaired.ok_or("the recording does not say when the link was repaired")?;
    let has_address = recording.given.get("endpoint_mode") == Some(&json!("vip"));
    let networks = networks(&recording.variant)?;
    let mut replica = Replica::new(&scenario(recording, networks, repaired, has_address)?, seed)?;
    let asked: Vec<(String, String)> = HOSTS
        .iter()
        .flat_map(|host| (1..=networks).map(move |number| (*host, number)))
        .flat_map(|(host, number)| {
            let names = [format!("tasks.s{number}"), format!("s{number}")];
            names.into_iter().take(1 + usize::from(has_address)).map(move |name| (host.to_owned(), name))
        })
        .collect();
    let up = CUT_MS + repaired;
    let lost = answers(&mut replica, up, &asked)?;
    let (mut last, mut changed) = (lost.clone(), BTreeMap::new());
    for step in 1..=WATCHED_MS / LOOK_UP_MS {
        let now = answers(&mut replica, up + step * LOOK_UP_MS, &asked)?;
        for key in asked.iter().filter(|key| now[*key] != last[*key]) {
            changed.insert(key.clone(), step * LOOK_UP_MS);
        }
        last = now;
    }
    let mut figures = lost_names(recording, repaired, &lost);
    if let Some((key, _)) = last.iter().find(|(_, answer)| answer.is_empty()) {
        figures.push(Figure::equal(format!("{} on {}", key.1, key.0), "right again", "lost for good"));
    }
    for host in HOSTS {
        let of_host = changed.iter().filter(|((at, _), _)| at == host).map(|(_, after)| *after);
        figures.extend(recoveries(recording, host, &of_host.collect::<Vec<_>>()));
    }
    Ok(figures)
}

/// The number at the beginning of `4 networks, cut for 12 s, heartbeat 60 s`.
fn networks(variant: &str) -> Result<u32, String> {
    let number = variant.split(' ').next().and_then(|number| number.parse().ok());
    number.filter(|number| (1..=100).contains(number)).ok_or_else(|| format!("unknown variant: {variant}"))
}

fn scenario(
    recording: &EngineRecording,
    networks: u32,
    repaired: i64,
    has_address: bool,
) -> Result<Value, String> {
    let variant = &recording.variant;
    let heartbeat = variant.split("heartbeat ").nth(1).and_then(|rest| rest.split(' ').next());
    let heartbeat = heartbeat.ok_or_else(|| format!("unknown variant: {variant}"))?;
    let managers = recording.number("managers").and_then(|number| usize::try_from(number).ok());
    let (managers, workers) = HOSTS.split_at(managers.unwrap_or(1).clamp(1, HOSTS.len()));
    let (sides, one_way) = if variant.ends_with("it can send but receives nothing") {
        (json!(["all", "h3"]), true)
    } else {
        (json!(["h3", "all"]), variant.ends_with("it receives but can send nothing"))
    };
    let mut commands = vec![format!("swarm update --dispatcher-heartbeat {heartbeat}s")];
    let numbers = 1..=networks;
    commands.extend(numbers.clone().map(|number| format!("network create --driver overlay n{number}")));
    let service = match has_address {
        // Only the lost engine has tasks, but all of them know the network.
        true => "--constraint node.hostname==h3",
        false => "--mode global --endpoint-mode dnsrr",
    };
    let create =
        |number| format!("service create --detach --name s{number} --network n{number} {service} app");
    commands.extend(numbers.clone().map(create));
    if has_address {
        let attached: String = numbers.map(|number| format!(" --network n{number}")).collect();
        commands.push(format!("service create --detach --name asks --mode global{attached} app"));
    }
    Ok(json!({
        "name": "recorded",
        "cluster": { "managers": managers, "workers": workers },
        "timeline": [
            { "at": "0s", "docker": commands },
            { "at": format!("{CUT_MS}ms"), "fault": { "cut": sides, "one_way": one_way } },
            { "at": format!("{}ms", CUT_MS + repaired), "fault": { "heal": sides, "one_way": one_way } },
        ],
        "until": format!("{}ms", CUT_MS + repaired + WATCHED_MS),
    }))
}

fn answers(replica: &mut Replica, at: i64, asked: &[(String, String)]) -> Result<Answers, String> {
    replica.after(at);
    let view = replica.simulation.view();
    let mut answers = Answers::new();
    for (host, name) in asked {
        let found = view.resolve(replica.host(host)?, name).into_iter();
        let place = |host| view.host_name(host).to_owned();
        let texts = found.map(|known| known.host.map_or_else(|| "virtual address".to_owned(), place));
        answers.insert((host.clone(), name.clone()), texts.collect());
    }
    Ok(answers)
}

/// Compares the last answers before the repair with the simulated ones. A name that was not recorded there had not
/// changed, or had not been asked for in time.
fn lost_names(recording: &EngineRecording, repaired: i64, simulated: &Answers) -> Vec<Figure> {
    let mut recorded = Answers::new();
    for event in &recording.timeline {
        let (Some(at), Some(host), Some(name), Some(answer)) = (
            event.get("ms").and_then(Value::as_i64),
            event.get("asked_on").and_then(Value::as_str),
            event.get("name").and_then(Value::as_str),
            event.get("answer").and_then(Value::as_array),
        ) else {
            continue;
        };
        if at < repaired {
            let plain = |text: &str| text.split('#').next().unwrap_or_default().to_owned();
            let answer = answer.iter().filter_map(Value::as_str).filter(|text| *text != "SERVFAIL");
            recorded.insert((host.to_owned(), name.to_owned()), answer.map(plain).collect());
        }
    }
    let words = |answer: &BTreeSet<String>| match answer.is_empty() {
        true => "nothing".to_owned(),
        false => answer.iter().cloned().collect::<Vec<_>>().join(" and "),
    };
    let figure = |(key, answer): (&(String, String), &BTreeSet<String>)| {
        let (host, name) = key;
        let simulated = simulated.get(key).map(words).unwrap_or_default();
        Figure::equal(format!("{name} on {host} during the cut"), words(answer), simulated)
    };
    recorded.iter().map(figure).collect()
}

/// When the last name of an engine is right again, and whether all come back together.
fn recoveries(recording: &EngineRecording, host: &str, simulated: &[i64]) -> Vec<Figure> {
    let recorded = recording.tables.get("ms_after_link_up").and_then(Value::as_object);
    let of_host = recorded.into_iter().flatten().filter(|(name, _)| name.ends_with(&format!(" on {host}")));
    let recorded: Vec<i64> = of_host.filter_map(|(_, after)| after.as_i64()).collect();
    let last = |times: &[i64]| times.iter().copied().max().unwrap_or(0);
    let apart = |times: &[i64]| last(times) - times.iter().copied().min().unwrap_or(0);
    let are_together = |times: &[i64]| if apart(times) <= TOGETHER_MS { "together" } else { "one by one" };
    let (when, simulated_when) = (last(&recorded), last(simulated));
    vec![
        Figure {
            what: format!("all names right again on {host} after"),
            recorded: format!("{when} ms"),
            simulated: format!("{simulated_when} ms"),
            agrees: is_close(when, simulated_when),
        },
        Figure::equal(format!("names on {host} come back"), are_together(&recorded), are_together(simulated)),
    ]
}
