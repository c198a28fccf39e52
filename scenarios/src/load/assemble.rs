//! Assembles a [`Scenario`] from the resolved sections of its file, and checks what only the whole can show.
use std::sync::Arc;

use sim_core::kernel::{SimDuration, SimTime, SortIndirect};
use sim_core::model::Setup;
use sim_core::model::setup::Initial;
use stacks::Client;

use crate::error::{Problem, ScenarioErrors};
use crate::expect::budget::error_budgets;
use crate::expect::named_times;
use crate::file::ScenarioFile;
use crate::resolve::reader::{Reader, number};
use crate::resolve::scripts::{ScriptEntry, Scripts};
use crate::resolve::timeline::{KnownServices, PlannedRun, ResolvedTimeline};
use crate::scenario::{Scenario, ScenarioOptions};
use crate::source::SourceText;
use crate::{Expectation, When, limits};

use super::migration;
use crate::known_images::{self, Fitting};
use crate::resolve::{
    cluster, controllers, existing, expectations, images, infrastructure, kubernetes, load, parameters,
    server, settings, sites, timeline,
};
use crate::specs::programs_of;

/// Time between the last event in a file and the end of the run, if the file does not set the end.
const TIME_AFTER_LAST_EVENT: SimDuration = SimDuration::from_secs(30);

/// A scenario in which no script has been played.
pub(super) struct Unplayed {
    pub(super) scenario: Scenario,
    pub(super) scripts: Vec<ScriptEntry>,
}

/// Resolves the sections of a file in the order in which they refer to each other: parameters, settings, cluster, images,
/// timeline, expectations. `scripts` has what its scripts have created, if they were played.
pub(super) fn assemble(
    file: &ScenarioFile,
    source: &SourceText<'_>,
    options: &ScenarioOptions,
    client: &Client<'_>,
    scripts: Scripts<'_>,
) -> Result<Unplayed, ScenarioErrors> {
    let mut reader = Reader::new(source);
    reader.is_known_proxy = known_images::is_proxy;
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
    let settings = settings::resolve(
        &mut reader,
        migration::default_settings(file),
        file.cluster.value.settings.as_ref(),
        &options.sets,
    );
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
    check_rounds(&mut reader, &timeline);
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
        health_checks: settings.health_checks,
        host_files: settings.host_files,
        has_failure_processes: !file.failures.is_empty(),
        sites,
        ..std::mem::take(&mut reader.setup)
    };
    if let Some(fitting) = Fitting::of(&setup, programs_of(&setup)) {
        fitting.apply(&mut setup);
    }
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
        && (!timeline.plan.processes.is_empty() || reader.setup.fast_forward.is_some())
    {
        let problem = Problem::Contradiction("a script cannot be combined with `failures` or fast-forward");
        reader.fail(script.at.clone(), problem, "write its commands as `docker` entries");
    }
}

/// Reports maintenance in a scenario whose run cannot be followed second by second beforehand.
fn check_rounds(reader: &mut Reader<'_>, timeline: &ResolvedTimeline) {
    let Some(at) = &timeline.first_round else { return };
    if !timeline.scripts.is_empty() {
        let problem = Problem::Contradiction("`maintain` cannot be combined with a script");
        reader.fail(at.clone(), problem, "write the commands of the script as `docker` entries");
    } else if reader.setup.fast_forward.is_some() {
        let problem = Problem::Contradiction(
            "`maintain` cannot be combined with fast-forward, which `failures` turns on",
        );
        reader.fail(at.clone(), problem, "write `fast_forward: false` under `cluster.settings`");
    }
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
