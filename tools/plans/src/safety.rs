//! What plans and audits must not advise, although no run shows the harm. The rules go by names, and in doubt withhold advice.
use std::collections::BTreeSet;

use scenarios::advice::keeps_data;
use sim_core::model::command::{STACK_LABEL, ServiceCreate};
use sim_core::model::setup::image_name;
use sim_core::model::{RestartCondition, ServiceSpec, Setup};

use crate::dump::has_digest;
use crate::inputs::users::label_proxy;
use crate::unknown::Unknown;
use crate::words::key;

/// Words in the name, image or command of a program that changes a schema.
const MIGRATION_WORDS: [&str; 3] = ["migrate", "migration", "migrations"];
/// The same for a program that runs on a schedule.
const SCHEDULER_WORDS: [&str; 7] = ["beat", "celerybeat", "cron", "crond", "cronjob", "scheduler", "ofelia"];
/// Parts of the names of services and images whose program does either, or keeps state in memory.
const SINGLETON_PARTS: [&str; 16] = [
    "redis", "valkey", "cache", "mq", "kafka", "nats", "sql", "postgres", "mongo", "maria", "elastic",
    "etcd", "cron", "beat", "schedul", "migrat",
];
/// Words in the name of a variable or secret, or in a URL, that point to a database.
const DATABASE_WORDS: [&str; 14] = [
    "db",
    "database",
    "datasource",
    "dsn",
    "jdbc",
    "sql",
    "mysql",
    "mariadb",
    "postgres",
    "postgresql",
    "pghost",
    "mongo",
    "mongodb",
    "connectionstrings",
];

/// Where the services of a cluster may reach a database.
pub(crate) struct Databases<'a> {
    setup: &'a Setup,
    unknown: &'a Unknown,
    /// The networks of the services that keep data.
    networks: BTreeSet<&'a str>,
}

impl<'a> Databases<'a> {
    pub(crate) fn of(
        services: impl IntoIterator<Item = &'a ServiceCreate>,
        setup: &'a Setup,
        unknown: &'a Unknown,
    ) -> Self {
        let with_data = services.into_iter().filter(|create| keeps_data(setup, &create.spec));
        let networks = with_data.flat_map(|create| &create.networks).map(|own| own.network.as_str());
        Databases { setup, unknown, networks: networks.collect() }
    }

    /// True if a new version of a service may change a schema, so that a rollback would run the old one on data that it
    /// does not know. A value that is unknown or concealed may name a database.
    pub(crate) fn may_be_migrated_by(&self, create: &ServiceCreate) -> bool {
        let container = &create.spec.task.container;
        let files = container.secrets.iter().chain(&container.configs).map(|file| &file.name);
        let mut texts = container.env.iter().chain(files).chain(&container.command).chain(&container.args);
        keeps_data(self.setup, &create.spec)
            || is_migration(&create.spec)
            || create.networks.iter().any(|own| self.networks.contains(own.network.as_str()))
            || texts
                .any(|text| has_word(text, &DATABASE_WORDS) || self.unknown.is_in(text) || has_digest(text))
    }
}

/// True if two tasks of a service may get in each other's way: it is a job or a one-shot, or looks like a scheduler, a
/// migration, a cache or a queue.
pub(crate) fn must_run_once(spec: &ServiceSpec, setup: &Setup) -> bool {
    let names = format!("{} {}", own_name(spec), image_name(&spec.task.container.image)).to_lowercase();
    let is_singleton = SINGLETON_PARTS.iter().any(|part| names.contains(part));
    spec.mode.is_job()
        || spec.task.restart.is_some_and(|policy| policy.condition == RestartCondition::None)
        || is_migration(spec)
        || is_named(spec, &SCHEDULER_WORDS)
        || is_singleton && label_proxy(spec, setup).is_none()
}

/// True if a service looks as if it migrates a database when it starts.
pub(crate) fn is_migration(spec: &ServiceSpec) -> bool {
    is_named(spec, &MIGRATION_WORDS)
}

/// True if the name, image or command of a service has one of these words.
fn is_named(spec: &ServiceSpec, words: &[&str]) -> bool {
    let container = &spec.task.container;
    let mut texts = [&container.image].into_iter().chain(&container.command).chain(&container.args);
    has_word(own_name(spec), words) || texts.any(|text| has_word(text, words))
}

/// The name of a service without that of its stack.
fn own_name(spec: &ServiceSpec) -> &str {
    key(spec.annotations.labels.get(STACK_LABEL).map_or("", String::as_str), &spec.annotations.name)
}

fn has_word(text: &str, words: &[&str]) -> bool {
    let mut parts = text.split(|c: char| !c.is_ascii_alphabetic());
    parts.any(|part| words.iter().any(|word| part.eq_ignore_ascii_case(word)))
}
