//! The scenario that shows a case: the cluster, the users and steps of its trial, and the harm as an expectation.
use scenarios::edit::yaml;
use serde_json::{Value, json};
use sim_core::kernel::SimTime;
use trials::Action;

use super::events::bad_image;
use super::harm::{Case, Harm, Proof};
use super::model::Model;
use super::trial::{Outcome, RATE, REQUEST_TIMEOUT};
use super::{Audit, Trials};

/// The most sites that get requests in a scenario.
const SITES_MAX: usize = 8;

/// The scenario of a case.
pub(super) fn of_case(trials: &Trials<'_>, case: &Case, name: &str, about: &str) -> String {
    let event = &trials.events[case.event];
    let model = trials.model_of(event);
    let outcome = &trials.outcomes[case.event];
    let at = |second: usize| format!("{}s", outcome.start + second as u64);
    let mut timeline = users(model, case, outcome);
    // The file has all releases that were tried together, because their tasks affect where the scheduler puts the others.
    let released = event.services.iter().filter(|_| event.kind.bad_tag().is_some());
    let bad_images: Vec<String> =
        released.map(|name| bad_image(&model.services[name].spec.task.container.image, event.kind)).collect();
    timeline.extend(outcome.timeline.iter().map(timeline_entry));
    let end = at(outcome.length + REQUEST_TIMEOUT.as_secs() as usize + 1);
    let text = header(model, name, about, timeline, &end, &[expectation(model, case, outcome)]);
    let is_used = |image: &str| bad_images.iter().any(|bad| bad == image);
    match event.seed {
        0 => text + &model.start.text(&is_used),
        seed if model.can_vary_ties() => {
            format!("{text}seed: {seed}\n{}", model.start.with_seeded_ties().text(&is_used))
        }
        seed => format!("{text}seed: {seed}\n{}", model.start.text(&is_used)),
    }
}

/// The entry of `expect` that holds if a run shows the harm of a case.
fn expectation(model: &Model, case: &Case, outcome: &Outcome) -> Value {
    let at = |second: usize| format!("{}s", outcome.start + second as u64);
    let whole = [at(0), at(outcome.length)];
    match &case.proof {
        Proof::Data if case.harm == Harm::TwoWriters => {
            let tasks = case.service.as_ref().map_or(1, |name| model.services[name].hosts.len());
            json!({ "sometimes": whole, "service": case.service, "alive": { "min": tasks.max(2) } })
        }
        Proof::Data => {
            let state = if case.harm == Harm::DataDamaged { "damaged" } else { "lost" };
            json!({ "sometimes": whole, "service": case.service, "data": state })
        }
        Proof::MissingTask => {
            let tasks = case.service.as_ref().map_or(1, |name| model.services[name].hosts.len());
            let end = outcome.repaired_at.unwrap_or(outcome.length);
            json!({ "sometimes": [at(end / 2), at(end)], "service": case.service, "alive": { "max": tasks - 1 } })
        }
        Proof::NoLeader => {
            json!({ "at": at(outcome.repaired_at.unwrap_or(outcome.length) - 1), "cluster": { "leader": "none" } })
        }
        Proof::Downtime { seconds, downtime } => {
            // The scenario may leave out users, and can be run with other seeds.
            let margin = (downtime / 10).max(2);
            let least = if *downtime > margin { format!("{}s", downtime - margin) } else { "1ms".to_owned() };
            let bounds = json!({ "min": least, "max": format!("{}s", downtime + margin) });
            json!({ "over": [at(seconds.start), at(seconds.end)], "service": case.service, "downtime": bounds })
        }
        Proof::Requests { site, seconds, failed } => {
            // Other users change which task gets a request.
            let (over, least) = match matches!(case.harm, Harm::Down(_)) {
                true => ([at(seconds.start), at(seconds.end)], (failed / 2).max(1)),
                false => (whole, 1),
            };
            json!({ "over": over, "traffic": model.sites[*site].source, "failed": { "min": least } })
        }
    }
}

/// The scenario of a trial in which the update of a service does not end.
pub(super) fn of_hanging_update(
    model: &Model,
    name: &str,
    about: &str,
    outcome: &Outcome,
    service: &str,
) -> String {
    let end = format!("{}s", outcome.start + outcome.length as u64);
    let expectation = json!({ "at": end, "service": service, "update": "updating", "pending": { "min": 1 } });
    let timeline = outcome.timeline.iter().map(timeline_entry).collect();
    header(model, name, about, timeline, &end, &[expectation]) + &model.start.text(&|_| false)
}

fn timeline_entry((time, action): &(SimTime, Action)) -> Value {
    action.timeline_entry(*time)
}

/// The scenario in which nothing happens but this timeline.
pub(super) fn without_event(
    model: &Model,
    name: &str,
    about: &str,
    timeline: Vec<Value>,
    expectations: &[Value],
) -> String {
    let end = model.settled_at + (super::trial::probe_time(model) + REQUEST_TIMEOUT).as_secs();
    let is_watched = expectations.iter().any(|expectation| expectation.get("sometimes").is_some());
    let end = if is_watched { end.max(model.watched_until) } else { end };
    header(model, name, about, timeline, &format!("{end}s"), expectations) + &model.start.text(&|_| false)
}

/// An entry of the timeline that sends requests to a site.
pub(super) fn traffic(site: &super::model::Site, through: &[String], start: u64, seconds: u64) -> Value {
    let mut traffic = json!({
        "name": site.source,
        "to": format!("{}:{}", site.entry, site.port),
        "through": through,
        "rate": format!("{RATE}/s"),
        "timeout": REQUEST_TIMEOUT.to_string(),
        "connect_timeout": REQUEST_TIMEOUT.to_string(),
        "for": format!("{seconds}s"),
    });
    if let Some(url) = &site.url {
        traffic["host"] = url.host.as_str().into();
        traffic["path"] = url.path.as_str().into();
    }
    json!({ "at": format!("{start}s"), "traffic": traffic })
}

/// The users that suffer in a case. If only some requests fail, all users take part, because they share load balancers.
fn users(model: &Model, case: &Case, outcome: &Outcome) -> Vec<Value> {
    let shown = |site: usize| match case.proof {
        _ if matches!(case.harm, Harm::Errors(_)) => true,
        Proof::Requests { site: proving_site, .. } => {
            proving_site == site || case.sites.iter().take(SITES_MAX).any(|other| *other == site)
        }
        Proof::Data | Proof::MissingTask | Proof::NoLeader | Proof::Downtime { .. } => {
            Some(&model.sites[site].service) == case.service.as_ref()
                || case.sites.iter().take(SITES_MAX).any(|other| *other == site)
        }
    };
    let mut entries = Vec::new();
    for visits in outcome.visits.iter().filter(|visits| shown(visits.site)) {
        let site = &model.sites[visits.site];
        let mut entry = traffic(
            site,
            &visits.through,
            outcome.start - outcome.lead,
            outcome.lead + outcome.length as u64,
        );
        if site.follows_tasks {
            entry["traffic"]["check"] = json!({});
        }
        entries.push(entry);
    }
    entries
}

/// The YAML text of a scenario, up to the description of its cluster.
fn header(
    model: &Model,
    name: &str,
    about: &str,

    timeline: Vec<Value>,
    until: &str,
    expectations: &[Value],
) -> String {
    let cluster = if model.is_assumed { "The cluster is assumed" } else { "The cluster is that of the dump" };
    format!(
        "{} {cluster}, without values that may be secret.\n# The next audit replaces this file, unless you edit or rename it. It expects the harm.\n\
         name: {}\nabout: {}\n{}until: {until}\n{}",
        Audit::SCENARIO_MARK,
        yaml::scalar(name),
        yaml::scalar(about),
        yaml::entry("timeline", &timeline.into()),
        yaml::entry("expect", &json!(expectations)),
    )
}
