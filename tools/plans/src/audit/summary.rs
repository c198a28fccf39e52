//! Puts the rows, what is broken already, what is fine and what is assumed into an [`Audit`].
use std::collections::{BTreeMap, BTreeSet};

use reports::{counted, plural};
use scenarios::known_images;
use sim_core::kernel::SimDuration;
use sim_core::model::ServiceSpec;

use super::events::{Event, Kind};
use super::fix::Fix;
use super::harm::{self, Case, Harm, Length};
use super::model::Model;
use super::rows::{self, Row};
use super::trial::{self, Outcome, RATE, REQUEST_TIMEOUT};
use super::wording::{self, Wording};
use super::{Audit, Risk, RiskCase, RiskFix, Trials, scenario};
use crate::findings::Level;
use crate::inputs::{NODES_WITH_REQUESTS, shown};
use crate::words::{Names, list, plain, span};

/// The most unknown values that the caveats name.
const UNKNOWN_MAX: usize = 4;
/// The seconds that gossip needs to spread the addresses of new tasks, unless a node misses them.
const GOSSIP_TIME: u64 = 10;

pub(super) fn audit(trials: &Trials<'_>, cases: &[Case], rows: &[Row], fix_trials: usize) -> Audit {
    let model = trials.model;
    let shown = |text: &String| plain(&model.input.unknown.show(text));
    let is_first = |row: &&Row| row.harm().is_of_data() && row.level(model) == Level::Problem;
    let (first, rest) = rows.split_at(rows.iter().take_while(is_first).count());
    let (problems, rest) = rest.split_at(rest.partition_point(|row| row.level(model) == Level::Problem));
    let waiting: Vec<String> = never_released(trials).into_iter().cloned().collect();
    let forks = trials.events.len() + fix_trials + usize::from(!waiting.is_empty());
    let broken =
        super::broken::risks(model).into_iter().chain(super::broken::hanging_updates(model, waiting));
    let (broken, doubtful) = broken.partition(|risk| risk.level == Level::Problem);
    let (mut risks, mut earlier) = (super::broken::diagnoses(model), Earlier::default());
    for (rows, broken) in [(first, broken), (problems, doubtful), (rest, Vec::new())] {
        for row in rows {
            risks.push(risk(trials, row, (risks.len() + 1, &mut earlier)));
        }
        risks.extend(broken);
    }
    for (index, risk) in risks.iter_mut().enumerate() {
        risk.file_name = format!("{:02}-{}.yaml", index + 1, risk.code);
        let fix = risk.fix.iter_mut().flat_map(|fix| fix.commands.iter_mut().chain([&mut fix.text]));
        let cases =
            risk.cases.iter_mut().flat_map(|case| std::iter::once(&mut case.text).chain(&mut case.sites));
        let texts =
            [&mut risk.text, &mut risk.cause, &mut risk.why_no_fix].into_iter().chain(fix).chain(cases);
        texts.for_each(|text| *text = shown(text));
    }
    let services: Vec<String> =
        model.services.iter().filter(|(_, own)| own.is_judged).map(|(name, _)| name.clone()).collect();
    let visited: BTreeSet<&String> =
        model.sites.iter().flat_map(|site| [&site.service, &site.entry]).collect();
    Audit {
        is_assumed: model.is_assumed,
        has_stated_nodes: model.input.has_stated_nodes,
        stack: model.input.stack.clone(),
        managers: model.managers,
        workers: model.setup.hosts.len() - model.managers,
        without_requests: services.iter().filter(|name| !visited.contains(name)).cloned().collect(),
        services,
        trials: forks,
        risks,
        fine: fine(trials, cases).iter().map(shown).collect(),
        caveats: caveats(trials, cases).iter().map(shown).collect(),
        assumptions: assumptions(model).iter().map(shown).collect(),
    }
}

/// The numbers of the rows whose commands pin each service, and promote each node.
#[derive(Default)]
struct Earlier {
    pins: BTreeMap<String, usize>,
    promotions: BTreeMap<String, usize>,
}

/// A fix without the pins and promotions of earlier rows, and the numbers of those rows.
fn without_earlier(
    fix: &Fix,
    (number, Earlier { pins, promotions }): (usize, &mut Earlier),
) -> (Fix, BTreeSet<usize>) {
    let (mut fix, mut earlier) = (fix.clone(), BTreeSet::new());
    for change in fix.changes.iter_mut().filter(|change| change.pin.is_some()) {
        let first = *pins.entry(change.service.clone()).or_insert(number);
        if first != number {
            change.pin = None;
            earlier.insert(first);
        }
    }
    fix.promoted.retain(|node| {
        let first = *promotions.entry(node.clone()).or_insert(number);
        earlier.extend((first != number).then_some(first));
        first == number
    });
    (fix, earlier)
}

fn risk(trials: &Trials<'_>, row: &Row, place: (usize, &mut Earlier)) -> Risk {
    let (model, wording) = (trials.model, Wording::new(trials, row, trials.model.names()));
    let fix = row.fix.as_ref().map(|fix| {
        let has_commands = !row.remedy.leaves_data_behind();
        let (mut shown, earlier) =
            if has_commands { without_earlier(fix, place) } else { Default::default() };
        if model.is_assumed {
            let pins = shown.changes.iter_mut().filter_map(|change| change.pin.as_mut());
            pins.for_each(|pin| "node.hostname==NODE".clone_into(pin));
            shown.promoted.fill("NODE".to_owned());
        }
        let numbers: Vec<String> = earlier.iter().map(usize::to_string).collect();
        let rows = plural(numbers.len() as u64, "row", "rows");
        let after = (!numbers.is_empty()).then(|| match shown.commands().is_empty() {
            true => format!(" (as in {rows} {})", list(&numbers)),
            false => format!(" (run the commands of {rows} {} first)", list(&numbers)),
        });
        RiskFix {
            text: wording.remedy(Some(fix)) + &after.unwrap_or_default(),
            remains: wording.remains(fix),
            commands: shown.commands().iter().map(|line| format!("docker {line}")).collect(),
        }
    });
    let mut cases: Vec<RiskCase> = Vec::new();
    for row in std::iter::once(row).chain(row.without_registry.as_deref()) {
        let wording = Wording::new(trials, row, model.names());
        cases.extend(row.cases.iter().map(|own| case(trials, own, wording.case(own))));
    }
    let mut seen = BTreeSet::new();
    cases.retain(|case| seen.insert(case.text.clone()));
    let about = plain(&Wording::new(trials, row, Names(None)).case(&row.cases[0]));
    Risk {
        code: row.cause.code(),
        level: row.level(model),
        is_of_data: row.harm().is_of_data(),
        is_inherent: row.is_inherent(model),
        is_noticed: row.is_noticed(model),
        services: row.services().iter().map(|(name, _)| (*name).to_owned()).collect(),
        text: wording.text(),
        cause: wording.cause(),
        why_no_fix: if fix.is_some() { String::new() } else { wording.why_no_fix() },
        fix,
        scenario: scenario::of_case(trials, &row.cases[0], row.cause.code(), &about),
        cases,
        file_name: String::new(),
    }
}

fn case(trials: &Trials<'_>, case: &Case, text: String) -> RiskCase {
    let (model, event) = (trials.model, &trials.events[case.event]);
    let harm = match case.harm {
        Harm::Errors(_) => "errors",
        Harm::NoQuorum => "no-quorum",
        Harm::Down(_) => "down",
        Harm::TwoWriters => "two-writers",
        Harm::DataLost => "data-lost",
        Harm::DataDamaged => "data-damaged",
    };
    let until = match case.harm.length() {
        Some(Length::UntilRepair) => Some("repair"),
        Some(Length::Forever) => Some("operator"),
        _ => (case.harm == Harm::NoQuorum).then_some("repair"),
    };
    RiskCase {
        event: match event.kind {
            Kind::Nothing => "none",
            Kind::Loss => "loss",
            Kind::Drain => "drain",
            Kind::ColdStart => "cold-start",
            Kind::Update => "update",
            Kind::BrokenImage => "broken-image",
            Kind::MissingImage => "missing-image",
        },
        lacks_registry: event.lacks_registry,
        hosts: event.all_hosts().filter(|_| !model.is_assumed).cloned().collect(),
        zone: wording::zone(event),
        service: case.service.clone(),
        harm,
        seconds: case.harm.seconds(),
        until,
        is_until_assumed: case.is_assumed_to_last,
        sites: case.sites.iter().map(|site| model.sites[*site].name()).collect(),
        text,
    }
}

/// The events without a case.
fn fine(trials: &Trials<'_>, cases: &[Case]) -> Vec<String> {
    let (model, events) = (trials.model, &trials.events);
    // Nothing can harm services that are all broken already.
    if model.services.values().all(|service| !service.is_judged) {
        return Vec::new();
    }
    let refused =
        trials.outcomes.iter().enumerate().filter(|(_, outcome)| outcome.is_refused).map(|(index, _)| index);
    let harmful: BTreeSet<usize> = cases.iter().map(|case| case.event).chain(refused).collect();
    let of_kind = |kind: Kind| {
        events.iter().enumerate().filter(move |(_, event)| event.kind == kind && !event.lacks_registry)
    };
    let harmless = |kind, is_of_host: bool| {
        let own = of_kind(kind)
            .filter(|(index, event)| !harmful.contains(index) && event.is_of_host() == is_of_host);
        let names = |(_, event): (usize, &Event)| match wording::zone(event) {
            Some(zone) => vec![zone],
            None => event.all_hosts().cloned().collect(),
        };
        own.flat_map(names).collect::<Vec<String>>()
    };
    let mut fine = Vec::new();
    let (lost, mut drained) = (harmless(Kind::Loss, true), harmless(Kind::Drain, true));
    drained.retain(|host| !lost.contains(host));
    let hosts = |names: &[String], is_rest: bool| match names {
        _ if names.len() == model.hosts.len() => "any node".to_owned(),
        _ if is_rest && names.len() + lost.len() == model.hosts.len() => "any node".to_owned(),
        _ if model.is_assumed => "any other node".to_owned(),
        _ => list(names),
    };
    fine.extend((!lost.is_empty()).then(|| format!("the loss of {}", hosts(&lost, false))));
    let is_told = !model.is_assumed || drained.len() + lost.len() == model.hosts.len();
    fine.extend((!drained.is_empty() && is_told).then(|| format!("a drain of {}", hosts(&drained, true))));
    let zones = harmless(Kind::Loss, false);
    fine.extend((!zones.is_empty()).then(|| format!("the loss of {}", list(&zones))));
    let leader = of_kind(Kind::Loss)
        .find(|(_, event)| event.is_of_host() && event.hosts.first() == model.leader.as_ref());
    let leader = leader.map(|(index, _)| &trials.outcomes[index]).filter(|outcome| outcome.has_quorum);
    let seconds = |count| span(SimDuration::from_secs(count));
    fine.extend(leader.map(|outcome| format!("a new leader is elected in {}", seconds(outcome.leaderless))));
    let cold = of_kind(Kind::ColdStart).find(|(index, _)| !harmful.contains(index));
    let took = cold.and_then(|(index, _)| harm::time_to_recover(model, &trials.outcomes[index]));
    fine.extend(took.map(|(tasks, requests)| {
        let is_late = requests > tasks + model.warm_up.as_secs() + GOSSIP_TIME;
        match [tasks, requests].map(|took| seconds(took.saturating_sub(trial::POWER_OFF_TIME.as_secs()))) {
            [tasks, requests] if is_late => format!(
                "tasks run {tasks} after a cold start (some requests failed for {requests}, which varies widely from run to run)"
            ),
            [_, requests] => format!("a cold start takes {requests}"),
        }
    }));
    let needs_registry = rows::news(events, cases).iter().any(|case| events[case.event].lacks_registry);
    // A service that moves without its data is not tried again without the registry.
    let is_open = cases.iter().any(|case| case.harm == Harm::DataLost);
    fine.extend(
        (!needs_registry && !is_open)
            .then(|| "a registry outage adds no downtime to a node failure or cold start".to_owned()),
    );
    let of_releases = cases.iter().filter(|case| events[case.event].kind.bad_tag().is_some());
    let hurt: BTreeSet<&String> = of_releases.flat_map(|case| &case.service).collect();
    let tried = of_kind(Kind::BrokenImage).filter(|(index, _)| !trials.outcomes[*index].is_refused);
    let unhurt = tried.flat_map(|(_, event)| &event.services).filter(|name| !hurt.contains(name));
    let blocked = never_released(trials);
    let looping = unseen_loops(trials, cases);
    let unhurt = unhurt.filter(|name| !blocked.contains(name) && !looping.contains(name));
    let pauses = |name: &&String| {
        of_kind(Kind::BrokenImage)
            .any(|(index, _)| trials.outcomes[index].paused.contains(&model.services[*name].id))
    };
    let (paused, safe): (Vec<&String>, Vec<&String>) = unhurt.partition(pauses);
    fine.extend(model.names().any(safe).map(|safe| format!("a bad release of {safe}")));
    let but = "but the update stays paused until an operator intervenes";
    fine.extend(
        model.names().any(paused).map(|paused| format!("old tasks of {paused} outlast a bad release, {but}")),
    );
    if let (Some(first), Some(broken)) = (fine.first_mut(), model.names().any(model.input.broken_services()))
    {
        *first = format!("apart from {broken}, {first}");
    }
    fine
}

/// The services whose bad release has done no harm only because no node could take its first task.
fn never_released<'a>(trials: &'a Trials<'_>) -> Vec<&'a String> {
    let releases =
        trials.events.iter().zip(&trials.outcomes).filter(|(event, _)| event.kind == Kind::BrokenImage);
    let waiting = |(event, outcome): (&'a Event, &'a Outcome)| {
        event.services.iter().filter(|name| outcome.hangs(trials.model, name)).collect::<Vec<_>>()
    };
    releases.flat_map(waiting).collect()
}

/// The services with users that a bad release leaves in a crash loop, although no request of the trial has failed.
fn unseen_loops<'a>(trials: &'a Trials<'_>, cases: &[Case]) -> Vec<&'a String> {
    let looping = trials.outcomes.iter().enumerate().flat_map(|(index, outcome)| {
        let has_case = move |name: &String| {
            cases.iter().any(|own| own.event == index && own.service.as_ref() == Some(name))
        };
        outcome.looping.iter().filter(move |name| !has_case(name))
    });
    looping.filter(|name| trials.model.services[*name].has_users).collect()
}

fn caveats(trials: &Trials<'_>, cases: &[Case]) -> Vec<String> {
    let model = trials.model;
    let mut caveats: Vec<String> = model.input.stated.ignored.iter().map(|own| own.text.clone()).collect();
    caveats.extend(super::broken::caveats(model));
    caveats.extend(model.names().any(unseen_loops(trials, cases)).map(|names| {
        format!("A bad release leaves tasks of {names} in a crash loop. No request of the trial failed, but with more traffic some can.")
    }));
    caveats.extend(super::sharing::caveat(model));
    caveats.extend(unchecked_data(model));
    let unknown = model.input.unknown.all().len();
    caveats.extend(match unknown {
        0..=UNKNOWN_MAX => unknown_sentence(model),
        _ => Some(format!("{unknown} variables or files are unknown (--env-file sets variables).")),
    });
    if model.setup.without_gossip {
        caveats.push(format!("With more than {NODES_WITH_REQUESTS} nodes, no requests are sent."));
    }
    let losses = trials.events.iter().filter(|event| event.kind == Kind::Loss && !event.lacks_registry);
    let skipped = losses.map(|event| event.alike.len() as u64).sum::<u64>();
    if skipped > 0 && !model.is_assumed {
        let hosts = counted(skipped, "host");
        caveats.push(format!("Not tried: {hosts} with the same role and tasks as one that was."));
    }
    if trials.outcomes.iter().any(|outcome| outcome.is_refused) {
        caveats.push(
            "Docker refused a command of a trial, so some drains or releases were not tried.".to_owned(),
        );
    }
    caveats
}

/// The services that may keep data in their containers unnoticed. Those whose names suggest it come first.
fn unchecked_data(model: &Model) -> Option<String> {
    let mut unchecked: Vec<_> =
        model.services.iter().filter(|(_, own)| own.is_judged && !own.has_data).collect();
    unchecked.retain(|(_, service)| {
        let image = &service.spec.task.container.image;
        known_images::of_reference(image).is_none() && model.setup.extensions().data_of(image).is_none()
    });
    unchecked.sort_by_key(|(_, service)| !service.must_run_once);
    let names = model.names().any(unchecked.into_iter().map(|(name, _)| name))?;
    Some(format!("Not checked for data (unknown image, no volume): {names}."))
}

fn unknown_sentence(model: &Model) -> Option<String> {
    shown::summary(&model.input.unknown, false).map(|unknown| unknown.text)
}

fn assumptions(model: &Model) -> Vec<String> {
    let mut assumptions = model.input.assumptions.clone();
    assumptions.extend(unknown_sentence(model).filter(|_| model.input.unknown.all().len() > UNKNOWN_MAX));
    if !model.sites.is_empty() {
        assumptions.push(format!(
            "Users send {RATE} requests per second to each site, wait {} s, and avoid a lost node if another one has the port.", REQUEST_TIMEOUT.as_secs()
        ));
    }
    assumptions.push("Nodes have only the images of their own tasks, and a pull takes 5 s unless the inputs say otherwise.".to_owned());
    assumptions.push("The times of a fix are those of one run with that fix alone.".to_owned());
    let mut specs: Vec<ServiceSpec> =
        model.services.values().map(|service| (*service.spec).clone()).collect();
    for ServiceSpec { annotations, .. } in &mut specs {
        annotations.name = model.names().of(&annotations.name).to_owned();
    }
    assumptions.extend(known_images::sentence(&model.setup, &model.start.known_images, &specs));
    assumptions
}
