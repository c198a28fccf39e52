//! What the name, the image, the command and the labels of a service say about its program. Only whole words count.
use reports::analysis::sites::key_in_stack;
use sim_core::model::command::STACK_LABEL;
use sim_core::model::setup::{ProxySetup, image_name};
use sim_core::model::{RestartCondition, ServiceSpec, Setup};

use crate::known_images;

/// Last words in the names of reverse proxies and of their images.
const PROXY_WORDS: [&str; 10] =
    ["caddy", "envoy", "haproxy", "httpd", "kong", "nginx", "openresty", "proxy", "traefik", "varnish"];
/// Databases, caches and message brokers. A word also names one if it ends in such a name, as `shopredis` does.
const STORES: [&str; 36] = [
    "cassandra",
    "clickhouse",
    "cockroach",
    "consul",
    "couchbase",
    "database",
    "dragonfly",
    "elasticsearch",
    "emqx",
    "etcd",
    "kafka",
    "meilisearch",
    "memcache",
    "memcached",
    "minio",
    "mongo",
    "mongod",
    "mosquitto",
    "neo4j",
    "opensearch",
    "percona",
    "pgvector",
    "postgis",
    "postgres",
    "qdrant",
    "rabbit",
    "redis",
    "redpanda",
    "solr",
    "sqlite",
    "sqlserver",
    "timescale",
    "typesense",
    "valkey",
    "zookeeper",
    "jetstream",
];
/// Endings of the names of stores: `mariadb`, `rabbitmq`, `mysql`, `postgresql`.
const STORE_ENDINGS: [&str; 3] = ["db", "mq", "sql"];
/// Words that only name a store if they stand alone.
const STORE_WORDS: [&str; 3] = ["elastic", "nats", "pg"];
/// What follows the name of a store in one word, as in `redismaster`.
const STORE_SUFFIXES: [&str; 9] =
    ["broker", "cluster", "master", "node", "primary", "replica", "sentinel", "server", "slave"];
/// Last words in the names of the clients of stores: `redis-exporter`, `mongo-express`.
const CLIENT_WORDS: [&str; 8] = ["admin", "api", "commander", "exporter", "express", "insight", "ui", "web"];
/// Words of programs that change a schema.
const MIGRATION_WORDS: [&str; 12] = [
    "alembic",
    "automigrate",
    "dbmigrate",
    "dbmigration",
    "dbmigrations",
    "dbmigrator",
    "flyway",
    "liquibase",
    "migrate",
    "migration",
    "migrations",
    "migrator",
];
/// Words that do so beside `db`.
const SCHEMA_VERBS: [&str; 3] = ["prepare", "push", "upgrade"];
/// Words of servers that convert the data in their store when a new version starts, and forbid two versions at once.
pub(super) const CONVERTING_WORDS: [&str; 1] = ["kibana"];
/// Words of programs that run on a schedule.
pub(super) const SCHEDULER_WORDS: [&str; 13] = [
    "beat",
    "celerybeat",
    "cron",
    "crond",
    "cronjob",
    "cronjobs",
    "crons",
    "crontab",
    "ofelia",
    "schedule",
    "scheduled",
    "scheduler",
    "supercronic",
];
/// Words in the names of services that prepare or maintain something, and answer no requests.
const CHORE_WORDS: [&str; 9] =
    ["backup", "bootstrap", "certbot", "collectstatic", "cron", "exporter", "init", "seed", "setup"];
/// Those of them that end once they have prepared something.
const SETUP_WORDS: [&str; 5] = ["bootstrap", "collectstatic", "init", "seed", "setup"];
/// Last words in the names of services that answer requests.
pub(super) const SERVER_WORDS: [&str; 10] =
    ["api", "app", "backend", "fpm", "frontend", "gateway", "php", "server", "ui", "web"];

/// The name of a service without that of its stack.
pub fn name_in_stack(spec: &ServiceSpec) -> &str {
    key_in_stack(stack_of(spec), &spec.annotations.name)
}

/// The name of the stack of a service. Empty if it has none.
pub fn stack_of(spec: &ServiceSpec) -> &str {
    spec.annotations.labels.get(STACK_LABEL).map_or("", String::as_str)
}

/// The words of a name. Digits belong to them.
pub(crate) fn words(name: &str) -> impl DoubleEndedIterator<Item = &str> {
    name.split(|letter: char| !letter.is_ascii_alphanumeric())
}

pub(crate) fn is_among(word: &str, words: &[&str]) -> bool {
    words.iter().any(|known| known.eq_ignore_ascii_case(word))
}

/// The first of these words that a text has, in any case. Digits separate words.
pub fn find_word<'a>(text: &str, words: &[&'a str]) -> Option<&'a str> {
    let mut parts = text.split(|letter: char| !letter.is_ascii_alphabetic());
    parts.find_map(|part| words.iter().find(|word| part.eq_ignore_ascii_case(word)).copied())
}

/// True if a text has one of these words, in any case.
pub fn has_word(text: &str, words: &[&str]) -> bool {
    find_word(text, words).is_some()
}

/// The first of these words in the name, the image or the command of a service. `ShopCron` has two words.
pub(super) fn word_of_program<'a>(spec: &ServiceSpec, words: &[&'a str]) -> Option<&'a str> {
    let container = &spec.task.container;
    let mut texts = [&container.image].into_iter().chain(&container.command).chain(&container.args);
    find_word(&separated(name_in_stack(spec)), words)
        .or_else(|| texts.find_map(|text| find_word(text, words)))
}

/// The word that says that a service changes a schema. In a command, `db:prepare` and the like do.
pub(super) fn migration_word(spec: &ServiceSpec) -> Option<&'static str> {
    let container = &spec.task.container;
    let command: Vec<&str> =
        container.command.iter().chain(&container.args).flat_map(|text| words(text)).collect();
    let beside_db = command.windows(2).find_map(|pair| match *pair {
        ["db", verb] | [verb, "db"] => find_word(verb, &SCHEMA_VERBS),
        _ => None,
    });
    word_of_program(spec, &MIGRATION_WORDS).or(beside_db)
}

/// `shop-Cron` for `shopCron`.
fn separated(name: &str) -> String {
    let mut text = String::new();
    for letter in name.chars() {
        if letter.is_ascii_uppercase() && text.ends_with(|previous: char| previous.is_ascii_lowercase()) {
            text.push('-');
        }
        text.push(letter);
    }
    text
}

/// The name of an image without its tag and the host of its registry, which says nothing about the program.
fn repository(spec: &ServiceSpec) -> &str {
    let image = image_name(&spec.task.container.image);
    image.split_once('/').filter(|(host, _)| host.contains(['.', ':'])).map_or(image, |(_, path)| path)
}

fn names_store(word: &str) -> bool {
    let word = word.trim_end_matches(|letter: char| letter.is_ascii_digit()).to_ascii_lowercase();
    let stem = STORE_SUFFIXES.iter().find_map(|suffix| word.strip_suffix(suffix)).unwrap_or(&word);
    let ends_in_store = |word: &str| STORES.iter().chain(&STORE_ENDINGS).any(|name| word.ends_with(name));
    ends_in_store(&word) || ends_in_store(stem) || STORE_WORDS.contains(&stem)
}

/// The word in the name or the image of a service that suggests a database, a cache or a message broker. Its clients have none.
pub(super) fn store_word(spec: &ServiceSpec) -> Option<&str> {
    let is_client = |name: &&str| words(name).next_back().is_some_and(|word| is_among(word, &CLIENT_WORDS));
    // A known image is what it is, whoever owns it: `elastic/kibana`.
    let image =
        known_images::of_reference(&spec.task.container.image).map_or(repository(spec), |known| known.name());
    let names = [name_in_stack(spec), image].into_iter().filter(|name| !is_client(name));
    names.flat_map(words).find(|word| names_store(word) || word.to_ascii_lowercase().ends_with("cache"))
}

/// True for a database, a cache or a message broker: its image or the last word of its name is one.
pub fn is_store(spec: &ServiceSpec) -> bool {
    has_store_image(spec) || words(name_in_stack(spec)).next_back().is_some_and(names_store)
}

/// True if the image of a service is that of a database, a cache or a message broker.
pub fn has_store_image(spec: &ServiceSpec) -> bool {
    let program = repository(spec).rsplit('/').next().unwrap_or_default();
    let mut words = words(program).rev().skip_while(|word| is_among(word, &["cluster", "server", "stack"]));
    words.next().is_some_and(names_store)
}

/// True if the command of a service ends by itself, or its name says that it is a migration or the like.
pub(crate) fn is_chore(spec: &ServiceSpec, setup: &Setup) -> bool {
    setup.images.natural_end(&spec.task.container).is_some_and(|exit| exit.code == 0)
        || words(name_in_stack(spec))
            .any(|word| is_among(word, &CHORE_WORDS) || is_among(word, &MIGRATION_WORDS))
}

/// The word in the name of a service that prepares something and then ends: it has no port, and is only restarted if it fails.
pub(super) fn setup_word(spec: &ServiceSpec) -> Option<&str> {
    let may_end = spec.task.restart.is_some_and(|policy| policy.condition != RestartCondition::Any);
    let mut words = words(name_in_stack(spec)).filter(|_| may_end && !is_published(spec));
    words.find(|word| is_among(word, &SETUP_WORDS) || is_among(word, &MIGRATION_WORDS))
}

/// True if a service runs the usual program of a known image.
pub(super) fn runs_known_program(spec: &ServiceSpec) -> bool {
    let container = &spec.task.container;
    container.command.is_empty()
        && container.args.first().is_none_or(|word| word.starts_with('-'))
        && known_images::of_reference(&container.image).is_some()
}

/// The proxy that a service runs, if it reads the labels of services.
pub fn label_proxy<'a>(spec: &ServiceSpec, setup: &'a Setup) -> Option<&'a ProxySetup> {
    setup.proxy_of(&spec.task.container.image).filter(|proxy| proxy.kind.reads_labels())
}

/// True for a service that is known to be nothing but a reverse proxy. It has no schema, even if it keeps certificates.
pub fn is_proxy(spec: &ServiceSpec, setup: &Setup) -> bool {
    let known = known_images::of_reference(&spec.task.container.image);
    label_proxy(spec, setup).is_some()
        || known.is_some_and(|known| ["traefik", "caddy", "haproxy"].contains(&known.name()))
}

/// True for a reverse proxy or a web server, which forwards requests to other services.
pub(crate) fn is_front(spec: &ServiceSpec, setup: &Setup) -> bool {
    let image = &spec.task.container.image;
    let last_words =
        [image_name(image), name_in_stack(spec)].map(|name| words(name).next_back().unwrap_or_default());
    setup.proxy_of(image).is_some() || last_words.iter().any(|word| is_among(word, &PROXY_WORDS))
}

/// True if a service mounts the socket of its engine.
pub fn has_socket(spec: &ServiceSpec) -> bool {
    spec.task.container.mounts.iter().any(|mount| mount.source.ends_with("docker.sock"))
}

/// True if the labels of a service ask Traefik or Caddy for a route, whether or not that route can be simulated.
pub(crate) fn asks_for_route(spec: &ServiceSpec) -> bool {
    let labels = &spec.annotations.labels;
    let is_rule = |key: &String| {
        key.starts_with("traefik.") && key.ends_with(".rule")
            || key.starts_with("caddy") && key.ends_with("reverse_proxy")
    };
    labels.keys().any(is_rule) && labels.get("traefik.enable").is_none_or(|value| value != "false")
}

pub(crate) fn is_published(spec: &ServiceSpec) -> bool {
    spec.endpoint.iter().any(|endpoint| !endpoint.ports.is_empty())
}
