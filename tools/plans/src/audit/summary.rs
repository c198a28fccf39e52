//! Puts the rows, what is broken already, what is fine and what is assumed into an [`Audit`].
mod caveats;

use dumps::objects::node_names;
use from_stack::words::{Names, list, plain, span, spans};
use reports::{counted, plural};
use sim_core::kernel::{SimDuration, SortedMap, SortedSet};
use sim_core::metrics::obstacles::UpdateOutcome;
use sim_core::model::ServiceMode;

use self::caveats::{assumptions, caveats, mistakes};
use super::events::{Event, Kind};
use super::fix::Fix;
use super::harm::{self, Case, Cause, Harm, Length};
use super::model::{Host, Model, Service};
use super::remedy::{PLACEHOLDER_CHECK, TRIED_CHECK};
use super::rows::{self, Family, Row};
use super::trial::{self, Outcome};
use super::wording::{self, Wording};
use super::{Audit, Risk, RiskCase, RiskFix, Trials, scenario};
use crate::findings::Level;

/// The seconds that gossip needs to spread the addresses of new tasks, unless a node misses them.
const GOSSIP_TIME: u64 = 10;

/// The result of an audit. `rows` are ranked, and `fix_trials` is the number of forks that their fixes took.
pub(super) fn audit(trials: &Trials<'_>, cases: &[Case], rows: &[Row], fix_trials: usize) -> Audit {
    let model = trials.model;
    let printable = |text: &String| plain(&model.input.unknown.show(text));
    let may_hang: Vec<String> = never_released(trials).into_iter().cloned().collect();
    let repetitions: usize = trials.repetitions.values().map(Vec::len).sum();
    let (warnings, further_trials) = super::warnings::risks(model, rows);
    let forks =
        trials.events.len() + repetitions + fix_trials + further_trials + usize::from(!may_hang.is_empty());
    let mut risks = ordered_risks(trials, rows, may_hang, warnings);
    for (index, risk) in risks.iter_mut().enumerate() {
        risk.file_name = format!("{:02}-{}.yaml", index + 1, risk.code);
        let fix = risk.fix.iter_mut().flat_map(|fix| fix.commands.iter_mut().chain([&mut fix.text]));
        let cases =
            risk.cases.iter_mut().flat_map(|case| std::iter::once(&mut case.text).chain(&mut case.sites));
        let texts =
            [&mut risk.text, &mut risk.cause, &mut risk.why_no_fix].into_iter().chain(fix).chain(cases);
        texts.for_each(|text| *text = printable(text));
    }
    let services: Vec<String> = model
        .services
        .iter()
        .filter(|(_, service)| service.is_judged)
        .map(|(name, _)| name.clone())
        .collect();
    let visited: SortedSet<&String> =
        model.sites.iter().flat_map(|site| [&site.service, &site.entry]).collect();
    let mut sites = model.site_model.list.clone();
    for site in &mut sites.sites {
        site.name = printable(&site.name);
    }
    // Nothing is fine that has done harm with any seed.
    let repeated = trials.repetitions.values().flatten().flat_map(|repetition| &repetition.cases);
    let cases = &Vec::from_iter(cases.iter().chain(repeated).cloned());
    Audit {
        is_assumed: model.is_assumed,
        has_stated_nodes: model.input.has_stated_nodes,
        stack: model.input.stack.clone(),
        managers: model.managers,
        workers: model.setup.hosts.len() - model.managers,
        without_requests: services.iter().filter(|name| !visited.contains(name)).cloned().collect(),
        services,
        trials: forks,
        sites,
        load_balancer: model.site_model.load_balancer_sentence(),
        mistakes: mistakes(model).iter().map(printable).collect(),
        profiles: super::profiles::all(model),
        single_node: None,
        risks,
        fine: fine(trials, cases).iter().map(printable).collect(),
        caveats: caveats(trials, cases).iter().map(printable).collect(),
        assumptions: assumptions(trials, cases).iter().map(printable).collect(),
    }
}

/// All risks in the order of printing: diagnoses of the dump, problems with data, what is broken already, other problems,
/// what may be broken, the rest, and what is accepted. The updates of the services in `may_hang` are tried for it.
fn ordered_risks(trials: &Trials<'_>, rows: &[Row], may_hang: Vec<String>, warnings: Vec<Risk>) -> Vec<Risk> {
    let model = trials.model;
    let (accepted_rows, rows): (Vec<&Row>, Vec<&Row>) = rows.iter().partition(|row| row.is_accepted);
    let is_data_problem = |row: &&&Row| row.harm().is_of_data() && row.level(model) == Level::Problem;
    let (data_problems, rest) = rows.split_at(rows.iter().take_while(is_data_problem).count());
    let (problems, rest) = rest.split_at(rest.partition_point(|row| row.level(model) == Level::Problem));

    let mut diagnosed = super::broken::diagnoses(model);
    let mut present = super::broken::risks(model, &mut diagnosed);
    let (mut accepted, mut risks): (Vec<Risk>, Vec<Risk>) =
        diagnosed.into_iter().partition(|risk| risk.is_accepted);
    present.extend(super::broken::hanging_updates(model, may_hang));
    present.extend(warnings);
    accepted.extend(present.extract_if(.., |risk| risk.is_accepted));
    let (broken, doubtful) = present.into_iter().partition(|risk| risk.level == Level::Problem);

    let mut earlier = EarlierFixes::default();
    let groups =
        [(data_problems, broken), (problems, doubtful), (rest, accepted), (&accepted_rows[..], Vec::new())];
    for (rows, following) in groups {
        for row in rows {
            risks.push(risk(trials, row, risks.len() + 1, &mut earlier));
        }
        risks.extend(following);
    }
    risks
}

/// The numbers of the rows whose commands pin each service, and promote each node.
#[derive(Default)]
struct EarlierFixes {
    pins: SortedMap<String, usize>,
    promotions: SortedMap<String, usize>,
}

impl EarlierFixes {
    /// Records the fix of the row with this number. Returns the fix without the pins and promotions that earlier rows
    /// already have, and the numbers of those rows.
    fn deduplicate(&mut self, fix: &Fix, number: usize) -> (Fix, SortedSet<usize>) {
        let mut fix = fix.clone();
        let mut earlier_rows = SortedSet::new();
        for change in fix.changes.iter_mut().filter(|change| change.pin.is_some()) {
            let first = *self.pins.entry(change.service.clone()).or_insert(number);
            if first != number {
                change.pin = None;
                earlier_rows.insert(first);
            }
        }
        fix.promoted.retain(|node| {
            let first = *self.promotions.entry(node.clone()).or_insert(number);
            if first != number {
                earlier_rows.insert(first);
            }
            first == number
        });
        (fix, earlier_rows)
    }
}

/// The fix of the row with this number as it is printed. It refers to earlier rows instead of repeating their commands.
fn risk_fix(trials: &Trials<'_>, row: &Row, number: usize, earlier: &mut EarlierFixes) -> Option<RiskFix> {
    let fix = row.fix.as_ref()?;
    let has_commands = !row.remedy.leaves_data_behind();
    let (mut shown, earlier_rows) =
        if has_commands { earlier.deduplicate(fix, number) } else { Default::default() };
    for command in shown.changes.iter_mut().filter_map(|change| change.health_command.as_mut()) {
        if *command == TRIED_CHECK {
            *command = PLACEHOLDER_CHECK;
        }
    }
    if trials.model.is_assumed {
        for pin in shown.changes.iter_mut().filter_map(|change| change.pin.as_mut()) {
            "node.hostname==NODE".clone_into(pin);
        }
        shown.promoted.fill("NODE".to_owned());
    } else {
        use_real_nodes(&mut shown, trials.model);
    }
    let numbers: Vec<String> = earlier_rows.iter().map(usize::to_string).collect();
    let rows = plural(numbers.len() as u64, "row", "rows");
    let reference = if !fix.prerequisites.is_empty() {
        " (together with the fixes of the other rows)".to_owned()
    } else if numbers.is_empty() {
        String::new()
    } else if shown.commands().is_empty() {
        format!(" (as in {rows} {})", list(&numbers))
    } else {
        format!(" (run the commands of {rows} {} first)", list(&numbers))
    };
    let wording = Wording::new(trials, row, trials.model.names());
    Some(RiskFix {
        text: wording.remedy(Some(fix)) + &reference,
        remains: wording.remains(fix),
        tried: fix.all_commands(),
        text_outside_audit: wording.remedy(Some(fix))
            + if fix.prerequisites.is_empty() { "" } else { ", with the other fixes of the audit" },
        commands: shown.commands().iter().map(|line| format!("docker {line}")).collect(),
    })
}

/// Names a node by its ID in the dump where only the simulation understands its name: if its hostname is ambiguous, was
/// simplified, or looks like an option.
fn use_real_nodes(fix: &mut Fix, model: &Model) {
    let nodes = &model.input.dump.nodes;
    let names = node_names(nodes);
    let real_id = |host: &Host| {
        let node = nodes.iter().find(|node| names[node.id.as_str()] == host.name)?;
        let is_understood = host.argument == node.description.hostname && !host.argument.starts_with('-');
        (!is_understood).then(|| node.id.clone())
    };
    for pin in fix.changes.iter_mut().filter_map(|change| change.pin.as_mut()) {
        if let Some(id) = model.hosts.iter().find(|host| host.constraint == *pin).and_then(real_id) {
            *pin = format!("node.id=={id}");
        }
    }
    for argument in &mut fix.promoted {
        if let Some(id) = model.hosts.iter().find(|host| host.argument == *argument).and_then(real_id) {
            *argument = id;
        }
    }
}

/// A row as the risk with this number, counted from 1. The caller sets its file name.
fn risk(trials: &Trials<'_>, row: &Row, number: usize, earlier: &mut EarlierFixes) -> Risk {
    let model = trials.model;
    let wording = Wording::new(trials, row, model.names());
    let fix = risk_fix(trials, row, number, earlier);
    let mut cases: Vec<RiskCase> = Vec::new();
    for row in std::iter::once(row).chain(row.without_registry.as_deref()) {
        let wording = Wording::new(trials, row, model.names());
        cases.extend(row.cases.iter().map(|case| risk_case(trials, case, wording.case(case))));
    }
    let mut seen = SortedSet::new();
    cases.retain(|case| seen.insert(case.text.clone()));
    let about = plain(&Wording::new(trials, row, Names(None)).case(&row.cases[0]));
    Risk {
        code: row.cause.code(),
        level: row.level(model),
        is_of_data: row.harm().is_of_data(),
        is_inherent: row.inherent(model).is_some(),
        inherent: row.inherent(model),
        is_minor: row.is_minor(model),
        assumption: match (row.family, row.cause) {
            (Family::EngineRestart, Cause::NotRestarted) => Some("a stopped program exits with 0"),
            _ => row.rests_on_assumption.then_some("its nodes or replicas"),
        },
        at: None,
        is_accepted: row.is_accepted,
        is_noticed: row.is_noticed(model),
        is_need_assumed: row.is_need_assumed(model),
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

fn risk_case(trials: &Trials<'_>, case: &Case, text: String) -> RiskCase {
    let model = trials.model;
    let event = &trials.events[case.event];
    let impact = case.service.as_ref().and_then(|name| trials.outcomes[case.event].impacts.get(name));
    let harm = match case.harm {
        Harm::Errors(_) => "errors",
        Harm::CrashLoop => "crash-loop",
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
    let frequency = trials.frequency(case);
    let seconds = trials.seconds_with_each_seed(case);
    RiskCase {
        event: match event.kind {
            Kind::Nothing => "none",
            Kind::Loss => "loss",
            Kind::Drain => "drain",
            Kind::ColdStart => "cold-start",
            Kind::EngineRestart => "engine-restart",
            Kind::TaskFailures => "task-failures",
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
        seconds_range: seconds.iter().copied().min().zip(seconds.iter().copied().max()),
        seeds: frequency.seeds,
        harmful_seeds: frequency.harmful,
        downtime: impact.map(|impact| impact.downtime),
        obstacle: case.evidence.obstacle.map(|obstacle| obstacle.kind()),
        breakdown: case.evidence.breakdown.clone(),
        is_unfinished: matches!(case.harm.length(), Some(Length::AtLeast(_))),
        is_on_leader: event.loses_leader(model),
        until,
        is_until_assumed: case.is_assumed_to_last,
        sites: case.sites.iter().map(|site| model.sites[*site].name()).collect(),
        text,
    }
}

/// A phrase for each kind of event that was tried and did no harm.
fn fine(trials: &Trials<'_>, cases: &[Case]) -> Vec<String> {
    let model = trials.model;
    // Nothing can harm services that are all broken already.
    if model.services.values().all(|service| !service.is_judged) {
        return Vec::new();
    }
    // An event whose command docker has refused was not shown to be harmless.
    let refused =
        trials.outcomes.iter().enumerate().filter(|(_, outcome)| outcome.is_refused).map(|(index, _)| index);
    let harmful: SortedSet<usize> = cases.iter().map(|case| case.event).chain(refused).collect();

    let mut phrases = harmless_losses_and_drains(trials, &harmful);
    phrases.extend(leader_election(trials));
    phrases.extend(ColdStart::of(trials, cases).and_then(|cold_start| cold_start.phrase(model)));
    if events_of_kind(&trials.events, Kind::EngineRestart).any(|(index, _)| !harmful.contains(&index)) {
        phrases.push("services recover from a restart of docker".to_owned());
    }
    if is_registry_outage_harmless(&trials.events, cases) {
        let or_cold_start =
            if may_search_for_image(trials, cases).is_empty() { " or cold start" } else { "" };
        phrases.push(format!("a registry outage adds no downtime to a node failure{or_cold_start}"));
    }
    phrases.extend(harmless_bad_releases(trials, cases));
    if let Some(first) = phrases.first_mut()
        && let Some(broken) = model.names().any(model.input.broken_services())
    {
        *first = format!("apart from {broken}, {first}");
    }
    phrases
}

/// The events of one kind in the placement of the model and with a working registry, each with its index.
fn events_of_kind(events: &[Event], kind: Kind) -> impl Iterator<Item = (usize, &Event)> {
    events
        .iter()
        .enumerate()
        .filter(move |(_, event)| event.kind == kind && !event.lacks_registry && event.is_first_trial())
}

/// `the loss of w1 and w2`, `a drain of any node`, `the loss of zone=a`. `harmful` has the indices of the other events.
fn harmless_losses_and_drains(trials: &Trials<'_>, harmful: &SortedSet<usize>) -> Vec<String> {
    let model = trials.model;
    let harmless = |kind| {
        events_of_kind(&trials.events, kind)
            .filter(|(index, _)| !harmful.contains(index))
            .map(|(_, event)| event)
    };
    let harmless_hosts = |kind| -> Vec<String> {
        harmless(kind).filter(|event| event.hits_one_host()).flat_map(Event::all_hosts).cloned().collect()
    };
    let lost = harmless_hosts(Kind::Loss);
    let mut drained = harmless_hosts(Kind::Drain);
    drained.retain(|host| !lost.contains(host));
    let zones: Vec<String> = harmless(Kind::Loss).filter_map(wording::zone).collect();

    // The names of assumed nodes mean nothing to the reader.
    let describe = |hosts: &[String], are_all: bool| match (are_all, model.is_assumed) {
        (true, _) => "any node".to_owned(),
        (false, true) => "any other node".to_owned(),
        (false, false) => list(hosts),
    };
    let mut phrases = Vec::new();
    if !lost.is_empty() {
        phrases.push(format!("the loss of {}", describe(&lost, lost.len() == model.hosts.len())));
    }
    let can_drain_any = drained.len() + lost.len() == model.hosts.len();
    if !drained.is_empty() && (can_drain_any || !model.is_assumed) {
        phrases.push(format!("a drain of {}", describe(&drained, can_drain_any)));
    }
    if !zones.is_empty() {
        phrases.push(format!("the loss of {}", list(&zones)));
    }
    phrases
}

/// `a new leader is elected in 11 to 26 s (5 seeds)`, if the swarm keeps its quorum when the leader is lost.
fn leader_election(trials: &Trials<'_>) -> Option<String> {
    let times = trials.election_times(trials.election()?);
    let took = spans(*times.iter().min()?, *times.iter().max()?);
    Some(format!("a new leader is elected in {took} ({})", counted(times.len() as u64, "seed")))
}

/// How long a cold start takes, in seconds from when the power is back.
struct ColdStart {
    until_serving: u64,
    until_answered: u64,
    /// The seconds until all services served, with each seed.
    with_each_seed: Vec<u64>,
}

impl ColdStart {
    /// None if the cold start has a row of its own.
    fn of(trials: &Trials<'_>, cases: &[Case]) -> Option<Self> {
        let (index, _) = events_of_kind(&trials.events, Kind::ColdStart).next()?;
        if cases.iter().any(|case| case.event == index) {
            return None;
        }
        let (serving, answered) = harm::time_to_recover(trials.model, &trials.outcomes[index])?;
        let [until_serving, until_answered] =
            [serving, answered].map(|second| second.saturating_sub(trial::POWER_OFF_TIME.as_secs()));
        let mut with_each_seed = Vec::new();
        for outcome in trials.with_each_seed(index) {
            let (serving, _) = harm::time_to_recover(trials.model, outcome)?;
            with_each_seed.push(serving.saturating_sub(trial::POWER_OFF_TIME.as_secs()));
        }
        Some(ColdStart { until_serving, until_answered, with_each_seed })
    }

    /// True if requests failed for much longer than services were down, because a node missed the gossip about new tasks.
    fn has_missed_gossip(&self, model: &Model) -> bool {
        self.until_answered > self.until_serving + model.poll.unwrap_or_default().as_secs() + GOSSIP_TIME
    }

    /// Its phrase among what is fine. None if requests failed for long.
    fn phrase(&self, model: &Model) -> Option<String> {
        let time = wording::range(&self.with_each_seed)?;
        let seeds = counted(self.with_each_seed.len() as u64, "seed");
        (!self.has_missed_gossip(model)).then(|| format!("a cold start took {time} ({seeds})"))
    }

    /// Its sentence among the caveats, if requests failed for long.
    fn caveat(&self, model: &Model) -> Option<String> {
        let [serving, answered] =
            [self.until_serving, self.until_answered].map(|seconds| span(SimDuration::from_secs(seconds)));
        self.has_missed_gossip(model).then(|| {
            format!("Services are back {serving} after a cold start, but some requests failed for {answered}, which varies widely from run to run.")
        })
    }
}

/// True if the trials show that no event gets worse while the registry is down.
fn is_registry_outage_harmless(events: &[Event], cases: &[Case]) -> bool {
    let needs_registry =
        rows::uncovered_cases(events, cases).iter().any(|case| events[case.event].lacks_registry);
    // A service that moves without its data is not tried again without the registry.
    let is_untried = cases.iter().any(|case| case.harm == Harm::DataLost);
    // Failed pulls use up restart attempts, for which another row can stand.
    let uses_up_attempts =
        cases.iter().any(|case| events[case.event].lacks_registry && case.cause == Cause::NotRestarted);
    !needs_registry && !is_untried && !uses_up_attempts
}

/// The services without a row about the registry whose tasks may get a node that lacks their image after a cold start.
fn may_search_for_image<'a>(trials: &'a Trials<'_>, cases: &[Case]) -> Vec<&'a String> {
    let model = trials.model;
    let without_registry = cases.iter().filter(|case| case.cause == Cause::NoImage);
    let with_row: SortedSet<&String> = without_registry.flat_map(|case| &case.service).collect();
    let may_search = |(name, service): &(&String, &Service)| {
        let image = &service.spec.task.container.image;
        let lacks_image = |host: &String| {
            model.setup.host(host).is_some_and(|host| !model.setup.images.profile(image, host).cached)
        };
        service.is_judged
            && service.spec.mode != ServiceMode::Global
            && !with_row.contains(name)
            && service.eligible.iter().any(lacks_image)
    };
    model.services.iter().filter(may_search).map(|(name, _)| name).collect()
}

/// `a bad release of web`, and a second phrase for the services that it does not harm but leaves with a paused update.
fn harmless_bad_releases(trials: &Trials<'_>, cases: &[Case]) -> Vec<String> {
    let model = trials.model;
    let of_releases = cases.iter().filter(|case| trials.events[case.event].kind.bad_tag().is_some());
    let mut affected: SortedSet<&String> = SortedSet::new();
    for case in of_releases {
        let released = case.service.as_ref().filter(|name| trials.events[case.event].services.contains(name));
        affected.extend(released.or_else(|| model.name_of(case.evidence.provider?)));
    }
    // Any release harms the data that a forced update does.
    let of_updates =
        cases.iter().filter(|case| trials.events[case.event].kind == Kind::Update && case.harm.is_of_data());
    affected.extend(of_updates.flat_map(|case| &case.service));
    affected.extend(never_released(trials));
    affected.extend(unseen_loops(trials, cases));

    let releases = || events_of_kind(&trials.events, Kind::BrokenImage);
    let tried = releases().filter(|(index, _)| !trials.outcomes[*index].is_refused);
    let unharmed = tried.flat_map(|(_, event)| &event.services).filter(|name| !affected.contains(name));
    let pauses = |name: &&String| {
        let mut updates =
            releases().filter_map(|(index, _)| trials.outcomes[index].update(model.services[*name].id));
        updates.any(|update| update.outcome == UpdateOutcome::Paused)
    };
    let (paused, safe): (Vec<&String>, Vec<&String>) = unharmed.partition(pauses);

    let mut phrases = Vec::new();
    if let Some(safe) = model.names().any(safe) {
        phrases.push(format!("a bad release of {safe}"));
    }
    if let Some(paused) = model.names().any(paused) {
        let drawback = "but the update stays paused until an operator intervenes";
        phrases.push(format!("old tasks of {paused} outlast a bad release, {drawback}"));
    }
    phrases
}

/// The services whose bad release has done no harm only because no node could take its first task.
fn never_released<'a>(trials: &'a Trials<'_>) -> Vec<&'a String> {
    let releases = trials
        .events
        .iter()
        .zip(&trials.outcomes)
        .filter(|(event, _)| event.kind == Kind::BrokenImage && event.is_first_trial());
    let waiting = |(event, outcome): (&'a Event, &'a Outcome)| {
        event.services.iter().filter(|name| outcome.hangs(trials.model, name)).collect::<Vec<_>>()
    };
    releases.flat_map(waiting).collect()
}

/// The services with users that a bad release leaves in a crash loop, although no request of the trial has failed.
fn unseen_loops<'a>(trials: &'a Trials<'_>, cases: &[Case]) -> Vec<&'a String> {
    let looping = trials.outcomes.iter().enumerate().flat_map(|(index, outcome)| {
        let has_case = move |name: &String| {
            cases.iter().any(|case| case.event == index && case.service.as_ref() == Some(name))
        };
        outcome.looping.iter().filter(move |name| trials.events[index].is_first_trial() && !has_case(name))
    });
    looping.filter(|name| trials.model.services[*name].has_users).collect()
}
