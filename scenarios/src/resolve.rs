//! Turns a [`ScenarioFile`] into a [`Scenario`]: the second of two steps, and the only one that can fail because of
//! several parts of a file together.
//!
//! Errors are collected, so that an author sees all of them at once. An invalid part is replaced by its default and the
//! work continues; the result is only used if there were no errors.
mod addresses;
mod client_network;
mod cluster;
mod controllers;
mod data;
mod existing;
mod expectations;
mod faults;
mod images;
mod infrastructure;
pub(crate) mod kubernetes;
mod load;
mod memory;
mod names;
mod needs;
pub(crate) mod parameters;
mod proxy;
mod rates;
mod reader;
mod scripts;
mod server;
mod settings;
mod sites;
mod timeline;
mod traffic;

use std::sync::Arc;

use sim_core::kernel::{SimDuration, SimTime, SortIndirect};
use sim_core::metrics::ObjectIndex;
use sim_core::model::setup::{Images, Initial, Origin, Traffic};
use sim_core::model::{HostId, Setup};
use stacks::Client;

pub(crate) use self::cluster::FIRST_ADDRESS;
pub(crate) use self::faults::ResolvedFaults;
use self::names::PlaceNames;
use self::reader::{Reader, number};
pub(crate) use self::scripts::{Script, ScriptEntry, Scripts};
pub(crate) use self::timeline::selected;
use self::timeline::{KnownServices, PlannedRun, ResolvedTimeline};
use crate::error::{NameKind, Problem, ScenarioErrors};
use crate::expect::budget::error_budgets;
use crate::expect::named_times;
use crate::fault_plan::leader;
use crate::file::{RatesFile, ScenarioFile, TrafficFile};
use crate::scenario::{Scenario, ScenarioOptions, commands_of};
use crate::source::SourceText;
use crate::{Expectation, When, limits, parse};

/// Time between the last event in a file and the end of the run, if the file does not set the end.
const TIME_AFTER_LAST_EVENT: SimDuration = SimDuration::from_secs(30);

/// A scenario in which no script has been played.
pub(crate) struct Unplayed {
    pub(crate) scenario: Scenario,
    pub(crate) scripts: Vec<ScriptEntry>,
}

/// Resolves the sections of a file in the order in which they refer to each other: parameters, settings, cluster, images,
/// timeline, expectations. `scripts` has what its scripts have created, if they were played.
pub(crate) fn resolve(
    file: &ScenarioFile,
    source: &SourceText<'_>,
    options: &ScenarioOptions,
    client: &Client<'_>,
    scripts: Scripts<'_>,
) -> Result<Unplayed, ScenarioErrors> {
    let mut reader = Reader::new(source);
    let (of_scripts, played_hosts, end_of_scripts, expect) = match scripts {
        Scripts::Played { services, hosts, end } => (services, hosts, end, &file.expect[..]),
        Scripts::Unplayed => {
            reader.leave_services_undefined();
            (&[][..], &[][..], SimTime::ZERO, &[][..])
        }
    };
    reader.parameters = parameters::resolve(&mut reader, &file.params, &options.sets);
    let name = reader.given(&file.name, "name", Reader::plain_name).unwrap_or_default();
    let about = reader.given(&file.about, "about", Reader::text).unwrap_or_default();
    let seed = reader.given(&file.seed, "seed", number("seed", u64::MAX));
    let settings = settings::resolve(&mut reader, file.cluster.value.settings.as_ref(), &options.sets);
    reader.setup.kubernetes = kubernetes::resolve(&mut reader, file.kubernetes.as_ref(), &options.sets);
    let mut cluster =
        reader.within("cluster", |reader| cluster::resolve(reader, &file.cluster, &settings.settings));
    settings.networks.keep(&mut reader, &cluster);
    let existing =
        reader.within("cluster", |reader| existing::resolve(reader, &file.cluster.value, &cluster));
    let mut calls = server::Calls::default();
    let mut images = images::resolve(&mut reader, &file.images, settings.image, &cluster.names, &mut calls);
    let calls_count = calls.traffic.len();
    let known = KnownServices { at_start: &existing, of_scripts };
    let file_seed = seed.unwrap_or(0);
    let stated_end = reader.given(&file.until, "until", Reader::time);
    let end = stated_end.max(options.until).or(file.until.as_ref().map(|_| SimTime::ZERO));
    let run = PlannedRun { seed: options.seed.unwrap_or(file_seed), end, client };
    let timeline = timeline::resolve(&mut reader, file, &cluster, &images, calls, run, known);
    infrastructure::check_data_path_ports(&mut reader);
    // Traffic sources of the timeline come before the calls of programs.
    images.put_calls_behind(timeline.traffic.len() - calls_count);
    // Scripts can add hosts, and rename or remove those of the playground.
    cluster.names.hosts.retain(|name, id| {
        played_hosts.is_empty()
            || played_hosts.get(id.0 as usize).is_some_and(|(played_name, _)| played_name != name)
    });
    cluster.names.hosts.extend(played_hosts.iter().cloned());
    let sites = file.sites.as_ref().map(|files| sites::resolve(&mut reader, files, &timeline));
    let named_sites = sites.as_ref().map_or(&[][..], |list| &list.sites);
    let expectations = expectations::resolve(&mut reader, expect, &cluster, &timeline, named_sites);
    let last = expectations.iter().filter_map(|expectation| expectation.when.last()).max();
    let last = last.unwrap_or(SimTime::ZERO).max(timeline.last).max(end_of_scripts);
    let is_endless =
        !file.failures.is_empty() || file.timeline.iter().any(|entry| entry.value.every.is_some());
    let until =
        stated_end.or(end.filter(|_| is_endless)).unwrap_or(last + TIME_AFTER_LAST_EVENT).max(end_of_scripts);
    if settings.fast_forward.unwrap_or(!file.failures.is_empty()) {
        reader.setup.fast_forward = Some(times_of(&expectations));
        reader.setup.error_budgets = error_budgets(expectations.iter().flat_map(Expectation::objectives));
    }

    check_scripts(&mut reader, &timeline);
    let is_played_beforehand =
        !timeline.scripts.is_empty() || !timeline.plan.is_empty() || reader.setup.fast_forward.is_some();
    // Until the scripts are played, the expectations are not read, and the end is not known.
    let known_end = if matches!(scripts, Scripts::Played { .. }) { until } else { SimTime::FAR_FUTURE };
    controllers::check(
        &mut reader,
        &timeline.controllers,
        is_played_beforehand,
        (known_end, options.until.unwrap_or(until)),
    );
    if let Some(counterexample) = &file.counterexample {
        reader.within("counterexample", |reader| controllers::counterexample(reader, counterexample));
    }
    if matches!(scripts, Scripts::Played { .. }) {
        check_times(&mut reader, until, &timeline.times, &expectations);
    }
    let end_in_file = file.until.as_ref().filter(|_| options.until.is_none());
    let at = end_in_file.map_or_else(|| source.whole(), |until| reader.place(until.at, "until"));
    check_length(&mut reader, options.until.unwrap_or(until), at);
    load::check(&mut reader, &timeline, options.until.unwrap_or(until));
    if !reader.errors.is_empty() {
        return Err(ScenarioErrors::new(reader.errors));
    }
    let mut setup = Setup {
        initial: Initial { existing, ..Initial::default() },
        start: cluster.start,
        hosts: cluster.hosts,
        zones: cluster.zones,
        links: cluster.links,
        settings: settings.settings,
        images,
        traffic: timeline.traffic,
        timeline: timeline.entries,
        until: options.until.unwrap_or(until),
        tie_seed: settings.tie_seed,
        evaluates_checks: settings.evaluates_checks,
        hosts_have_own_files: settings.hosts_have_own_files,
        has_failure_processes: !file.failures.is_empty(),
        sites,
        ..std::mem::take(&mut reader.setup)
    };
    parameters::declare_unused(&mut reader, &file.params);
    reader.declared.source = Some(Arc::new(source.to_file()));
    if !timeline.plan.is_empty() {
        timeline.plan.store_in(&mut setup);
    }
    let settings = options.sets.iter().filter(|(name, _)| settings::is_setting(name));
    reader.parameters.extend(settings.cloned());
    let scenario = Scenario {
        name,
        about,
        seed: options.seed.unwrap_or(file_seed),
        parameters: reader.parameters,
        setup,
        expectations,
        command_names: timeline.command_names,
        is_unchanged: options.sets.is_empty()
            && options.seed.is_none_or(|seed| seed == file_seed)
            && options.until.is_none_or(|time| time == until),
        controllers: timeline.controllers,
        programs: Vec::new(),
        load_files: reader.load_files,
        declared: Arc::new(reader.declared),
        is_cut_short: options.until.is_some_and(|time| time < until),
    };
    Ok(Unplayed { scenario, scripts: timeline.scripts })
}

/// The times that expectations name, in order.
fn times_of(expectations: &[Expectation]) -> Vec<SimTime> {
    let mut times = Vec::new();
    for expectation in expectations {
        times.extend(named_times(expectation.when));
        if let When::Over(from, to) = expectation.when {
            times.extend([from, to]);
        }
    }
    times.sort_indirect();
    times
}

/// Reports a script in a scenario whose run is not known while the script is played.
fn check_scripts(reader: &mut Reader<'_>, timeline: &ResolvedTimeline) {
    if let Some(script) = timeline.scripts.first()
        && (!timeline.plan.is_empty() || reader.setup.fast_forward.is_some())
    {
        let problem =
            Problem::Contradiction("a script cannot be combined with `failures`, `leader` or fast-forward");
        reader.fail(script.at.clone(), problem, "write its commands as `docker` entries");
    }
}

/// Reads only the images of a file, and adds their properties to another set-up.
pub(crate) fn only_images(
    file: &ScenarioFile,
    source: &SourceText<'_>,
    setup: &mut Setup,
) -> Result<Images, ScenarioErrors> {
    let mut reader = Reader::new(source);
    reader.parameters = parameters::resolve(&mut reader, &file.params, &[]);
    let settings = settings::resolve(&mut reader, file.cluster.value.settings.as_ref(), &[]);
    let cluster =
        reader.within("cluster", |reader| cluster::resolve(reader, &file.cluster, &settings.settings));
    let names = PlaceNames::of(setup).accepting(cluster.names);
    reader.setup = std::mem::take(setup);
    let calls = &mut server::Calls::default();
    let mut images = images::resolve(&mut reader, &file.images, settings.image, &names, calls);
    *setup = std::mem::take(&mut reader.setup);
    images.listed.values_mut().for_each(|image| image.on.retain(|host, _| setup.hosts.get(*host).is_some()));
    reader.finish(images)
}

/// Reads a fault of a running cluster: what a timeline has between the braces after `fault:`.
pub(crate) fn fault(
    text: &str,
    setup: &Setup,
    leader: Option<HostId>,
) -> Result<ResolvedFaults, ScenarioErrors> {
    let text = format!("{{ {text} }}");
    let source = SourceText::typed("fault", &text);
    let file = parse::table(&text, &source)?;
    let mut reader = Reader::new(&source);
    reader.setup.networking.clone_from(&setup.networking);
    reader.data_path_ports = commands_of(&setup.timeline).filter_map(infrastructure::moved_port).collect();
    let mut faults = faults::resolve(&mut reader, &file, &PlaceNames::of(setup), None);
    if let Some(faults) = faults.as_mut().filter(|resolved| leader::is_target(&resolved.faults)) {
        match leader {
            Some(leader) => faults.faults = leader::aimed_at(&faults.faults, leader),
            None => {
                let problem = Problem::Contradiction("no manager is the leader now");
                reader.fail(reader.place(file.at, reader::HERE), problem, "name a host");
            }
        }
    }
    infrastructure::check_data_path_ports(&mut reader);
    faults.filter(|_| reader.errors.is_empty()).ok_or_else(|| ScenarioErrors::new(reader.errors))
}

/// Reads a traffic source of a running cluster: what a timeline has between the braces after `traffic:`. Returns it with
/// a set-up that has its URL and the network of its clients.
pub(crate) fn traffic(
    text: &str,
    setup: &Setup,
    objects: &ObjectIndex,
    service_called: impl Fn(&str, Option<&str>) -> Option<String>,
) -> Result<(Traffic, Setup), ScenarioErrors> {
    let text = format!("{{ {text} }}");
    let source = SourceText::typed("traffic", &text);
    let file = parse::table::<TrafficFile>(&text, &source)?;
    let mut reader = Reader::new(&source);
    reader.setup.proxies.clone_from(&setup.proxies);
    let rates = file.value.rates.as_ref().map(RatesFile::at);
    reader.forbid("rates", rates, "it only applies in a scenario file", "use `rate`");
    if rates.is_some() {
        return Err(ScenarioErrors::new(reader.errors));
    }
    let read = traffic::source(&mut reader, &file, &PlaceNames::of(setup), &Client::without_files(), None);
    let Some((mut traffic, target)) = read else { return Err(ScenarioErrors::new(reader.errors)) };
    let services = || objects.services().map(|(_, service)| service);
    let known = services().map(|service| service.name.clone()).collect();
    let sender = if let Origin::Tasks { service } = &traffic.origin { Some(service.as_str()) } else { None };
    traffic.service = service_called(&traffic.service, sender).unwrap_or(traffic.service);
    for name in sender.into_iter().chain([traffic.service.as_str()]) {
        timeline::service(&mut reader, &known, name, &target.at);
    }
    let image =
        services().filter(|service| service.name == traffic.service).last().map(|service| &service.image);
    proxy::check_target(&mut reader, &target, image);
    if setup.traffic.iter().any(|other| other.name == traffic.name) {
        let problem = Problem::DuplicateName { kind: NameKind::Traffic, name: traffic.name.clone() };
        reader.fail(target.at.clone(), problem, "every traffic source needs a unique name");
    }
    let traffic_starts = vec![(SimTime::ZERO, target.at)];
    let alone =
        ResolvedTimeline { traffic: vec![traffic.clone()], traffic_starts, ..ResolvedTimeline::default() };
    load::check(&mut reader, &alone, SimTime::FAR_FUTURE);
    let extensions = std::mem::take(&mut reader.setup);
    reader.finish((traffic, extensions))
}

/// Refuses a run that would take hours even if nothing happened in it.
fn check_length(reader: &mut Reader<'_>, until: SimTime, at: crate::error::Location) {
    const NANOS_PER_DAY: u64 = 86_400_000_000_000;
    let limit = if reader.setup.fast_forward.is_some() { &limits::RUN_DAYS } else { &limits::EXACT_RUN_DAYS };
    if let Err(exceeded) = limit.check(until.as_nanos().div_ceil(NANOS_PER_DAY)) {
        reader.exceed(at, exceeded);
    }
}

/// Reports everything that happens after the end of the run.
fn check_times(
    reader: &mut Reader<'_>,
    until: SimTime,
    entries: &[(SimTime, crate::error::Location)],
    expectations: &[Expectation],
) {
    let expected =
        expectations.iter().filter_map(|expectation| Some((expectation.when.last()?, &expectation.at)));
    let all = entries.iter().map(|(time, at)| (*time, at)).chain(expected);
    let late: Vec<_> = all.filter(|(time, _)| *time > until).map(|(_, at)| at.clone()).collect();
    for at in late {
        let problem = Problem::AfterEnd { until: until.to_string() };
        reader.fail(at, problem, "increase `until`, or leave it out");
    }
}
