//! `cluster.settings`: settings of the whole cluster.
use sim_core::kernel::SimDuration;
use sim_core::model::HEARTBEAT_EPSILON;
use sim_core::model::setup::{
    HealthChecks, HostFiles, ImageProfile, ImageStoreKind, PlacementStrategy, Settings, Ties,
};

use super::reader::{Reader, number, word};
use crate::error::{Location, Problem, ScenarioError};
use crate::file::{FromNode, SettingsFile};
use crate::parse;
use crate::source::SourceText;

/// The settings, and the default behaviour of images.
#[derive(Debug, Default)]
pub(crate) struct ResolvedSettings {
    pub(crate) settings: Settings,
    pub(crate) image: ImageProfile,
    pub(crate) tie_seed: u64,
    pub(crate) health_checks: HealthChecks,
    pub(crate) host_files: HostFiles,
    pub(crate) fast_forward: Option<bool>,
    pub(crate) networks: super::infrastructure::NetworkSettings,
}

/// What the name of a setting begins with on the command line: `--set settings.heartbeat=2s`.
const PREFIX: &str = "settings.";

/// The settings of the file, with those from the command line.
pub(crate) fn resolve(
    reader: &mut Reader<'_>,
    defaults: ResolvedSettings,
    file: Option<&SettingsFile>,
    sets: &[(String, String)],
) -> ResolvedSettings {
    let mut resolved = defaults;
    let mut read = |reader: &mut Reader<'_>, file: &SettingsFile| {
        reader.within("cluster/settings", |reader| apply(&mut resolved, reader, file));
    };
    if let Some(file) = file {
        read(reader, file);
    }
    apply_flags(reader, sets, PREFIX, read);
    resolved
}

/// Reads each `--set PREFIXkey=value` as the table `{ key: value }`, and passes that to `apply`. Errors name the flag.
pub(super) fn apply_flags<T: FromNode>(
    reader: &mut Reader<'_>,
    sets: &[(String, String)],
    prefix: &str,
    mut apply: impl FnMut(&mut Reader<'_>, &T),
) {
    for (name, value) in sets {
        let Some(key) = name.strip_prefix(prefix) else { continue };
        // An empty value is a mistake, but YAML would read it as the default.
        let value = if ["", "~", "null"].contains(&value.trim()) { "\"\"" } else { value };
        let text = format!("{{ {key}: {value} }}");
        let flag = format!("--set {name}={value}");
        let source = SourceText::typed(&flag, &text);
        let mut flag_reader = Reader::new(&source);
        match parse::table(&text, &source) {
            Ok(file) => apply(&mut flag_reader, &file.value),
            Err(errors) => flag_reader.errors = errors.iter().cloned().collect(),
        }
        // The flag is short enough to be shown as a whole.
        let at = Location { file: flag.clone(), ..Location::default() };
        reader
            .errors
            .extend(flag_reader.errors.into_iter().map(|error| ScenarioError { at: at.clone(), ..error }));
    }
}

/// True if a name on the command line is that of a setting, and not of a parameter.
pub(crate) fn is_setting(name: &str) -> bool {
    name.starts_with(PREFIX) || name.starts_with(super::kubernetes::PREFIX)
}

/// `settings.NAME`, if the name of an unknown parameter is that of a setting.
pub(super) fn taken_for_parameter(name: &str) -> Option<String> {
    let text = format!("{{ {name}: 1 }}");
    let is_setting = parse::table::<SettingsFile>(&text, &SourceText::new("", &text)).is_ok();
    is_setting.then(|| format!("{PREFIX}{name}"))
}

fn apply(resolved: &mut ResolvedSettings, reader: &mut Reader<'_>, file: &SettingsFile) {
    let ResolvedSettings { settings, image, tie_seed, health_checks, host_files, fast_forward, networks } =
        resolved;
    networks.read(reader, file);
    let limit = reader.given(&file.call_limit, "call_limit", Reader::positive_duration);
    set(&mut settings.call_limit, limit);
    let period = reader.given(&file.heartbeat, "heartbeat", heartbeat);
    set(&mut settings.cluster.heartbeat_period, period);
    let mut duration = |text, key: &str, target: &mut SimDuration| {
        set(target, reader.given(text, key, Reader::duration));
    };
    duration(file.latency.as_ref(), "latency", &mut settings.latency_same_zone);
    let between = &mut settings.latency_between_zones;
    duration(file.latency_between_zones.as_ref(), "latency_between_zones", between);
    duration(file.pull.as_ref(), "pull", &mut image.pull);
    duration(file.prepare.as_ref(), "prepare", &mut image.prepare);
    duration(file.start.as_ref(), "start", &mut image.start);
    duration(file.stop.as_ref(), "stop", &mut image.stop);
    let history = reader.given(&file.history, "history", history);
    set(&mut settings.cluster.task_history_retention_limit, history);
    let entries = number("number of entries between snapshots", u64::MAX);
    let interval = reader.given(&file.snapshot_interval, "snapshot_interval", entries);
    set(&mut settings.cluster.raft.snapshot_interval, interval);
    let entries = number("number of entries kept behind a snapshot", u64::MAX);
    let kept = reader.given(&file.slow_follower_entries, "slow_follower_entries", entries);
    set(&mut settings.cluster.raft.log_entries_for_slow_followers, kept);
    let ties = word("tie rule", &[("by-id", Ties::ById), ("seeded", Ties::Seeded)]);
    set(&mut settings.ties, reader.given(&file.ties, "ties", ties));
    set(tie_seed, reader.given(&file.tie_seed, "tie_seed", number("seed", u64::MAX)));
    let stores = [("containerd", ImageStoreKind::Containerd), ("classic", ImageStoreKind::Classic)];
    let store = reader.given(&file.image_store, "image_store", word("image store", &stores));
    set(&mut settings.image_store, store);
    let rules = word(
        "rule for health checks",
        &[("by-command", HealthChecks::ByCommand), ("by-image", HealthChecks::ByImage)],
    );
    set(health_checks, reader.given(&file.health_checks, "health_checks", rules));
    let rules = word(
        "rule for the files of the shell",
        &[("per-host", HostFiles::Fresh), ("shared", HostFiles::Shared)],
    );
    set(host_files, reader.given(&file.shell_files, "shell_files", rules));
    *fast_forward = reader.given(&file.fast_forward, "fast_forward", Reader::boolean).or(*fast_forward);
    set(&mut settings.scheduler, reader.given(&file.scheduler, "scheduler", scheduler));
    if let Some(list) = &file.persist
        && let Some(range) = reader.durations(list, "persist", "[0.5ms, 1.5ms]")
    {
        (settings.persist_min, settings.persist_max) = range;
    }
}

fn set<T>(target: &mut T, value: Option<T>) {
    if let Some(value) = value {
        *target = value;
    }
}

/// A heartbeat period that remains above zero however much the dispatcher shortens it.
fn heartbeat(reader: &mut Reader<'_>, text: &str, at: &Location) -> Option<SimDuration> {
    let period = reader.positive_duration(text, at)?;
    if period <= HEARTBEAT_EPSILON {
        let problem = Problem::Contradiction("the heartbeat period is too short");
        let help =
            format!("the dispatcher shortens each period by up to {HEARTBEAT_EPSILON}: write a longer one");
        return reader.reject(at, problem, help);
    }
    Some(period)
}

/// The number of tasks kept per slot; a negative number keeps all.
fn history(reader: &mut Reader<'_>, text: &str, at: &Location) -> Option<i64> {
    let help = "write a whole number; a negative number keeps all tasks";
    text.parse().ok().or_else(|| reader.invalid(text, at, "number of tasks", help))
}

fn scheduler(reader: &mut Reader<'_>, text: &str, at: &Location) -> Option<PlacementStrategy> {
    let words = [
        ("swarmkit", PlacementStrategy::Swarmkit),
        ("classic-spread", PlacementStrategy::ClassicSpread),
        ("classic-binpack", PlacementStrategy::ClassicBinpack),
        ("classic-random", PlacementStrategy::ClassicRandom),
    ];
    reader.word(text, at, "scheduler", &words)
}
