//! Whether a release of a service can change data, so that the old version misreads it.
use reports::analysis::profile::{Answer, Clue, Data, Statement, Trait};
use sim_core::model::setup::image_name;
use sim_core::model::{ServiceSpec, Setup};

use super::data::clue_of_having_data;
use super::names::{
    CONVERTING_WORDS, has_socket, has_store_image, has_word, is_proxy, migration_word, runs_known_program,
    store_word, word_of_program,
};
use crate::docker::unknown::may_have_placeholder;
use crate::known_images;

/// How the digest of a value begins in a dump.
pub const DIGEST_START: &str = "(digest-";
/// How a value begins that a generated scenario leaves out.
const HIDDEN_START: &str = "(hidden";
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

const OBSERVER_WORDS: [&str; 6] = ["exporter", "filebeat", "fluentd", "logspout", "logstash", "promtail"];
const WITHOUT_SCHEMA: [&str; 5] = ["cloudflare/cloudflared", "memcached", "nginx", "ngrok/ngrok", "varnish"];

/// `store` is another service with data on one of its networks.
pub(super) fn of(
    specs: &[&ServiceSpec],
    data: &Trait<Data>,
    store: Option<String>,
    setup: &Setup,
) -> Trait<Answer> {
    let has_setting =
        |is_wanted: fn(&str) -> bool| specs.iter().flat_map(|spec| settings(spec)).any(is_wanted);
    if let Some(stated) = Statement::of(specs[0], setup).and_then(|stated| stated.migrates) {
        Trait::stated(stated)
    } else if specs.iter().all(|spec| is_proxy(spec, setup)) {
        Trait::new(Answer::No, Clue::Proxy)
    } else if let Some(word) = specs.iter().find_map(|spec| migration_word(spec)) {
        Trait::new(Answer::Yes, Clue::Word(word.to_owned()))
    } else if let Some(word) = specs.iter().find_map(|spec| word_of_program(spec, &CONVERTING_WORDS)) {
        Trait::new(Answer::Unclear, Clue::Word(word.to_owned()))
    } else if data.value.is_protected() {
        Trait::new(Answer::Unclear, clue_of_having_data(data))
    } else if let Some(word) = specs
        .iter()
        .filter(|spec| has_store_image(spec) && !is_only_in_memory(spec))
        .find_map(|spec| store_word(spec))
    {
        Trait::new(Answer::Unclear, Clue::Word(word.to_owned()))
    } else if has_setting(|text| has_word(text, &DATABASE_WORDS)) {
        Trait::new(Answer::Unclear, Clue::NamesDatabase)
    } else if let Some(store) = store.filter(|_| !specs.iter().all(|spec| only_observes_or_forwards(spec))) {
        Trait::new(Answer::Unclear, Clue::NetworkOf(store))
    } else if !specs.iter().all(|spec| has_no_schema(spec))
        && has_setting(|text| {
            may_have_placeholder(text) || text.contains(DIGEST_START) || text.contains(HIDDEN_START)
        })
    {
        Trait::new(Answer::Unclear, Clue::UnknownValue)
    } else {
        Trait::new(Answer::No, Clue::Default)
    }
}

/// True for a known program that writes no data, such as Memcached.
fn is_only_in_memory(spec: &ServiceSpec) -> bool {
    known_images::of_reference(&spec.task.container.image).is_some_and(|image| !image.keeps_data(spec))
}

/// True for the stock image of a tunnel, a cache in memory or a web server, whatever its settings are.
fn has_no_schema(spec: &ServiceSpec) -> bool {
    WITHOUT_SCHEMA.contains(&image_name(&spec.task.container.image))
}

/// True for a known program, which names any database that it uses, and for one that exports metrics, ships logs or watches docker.
fn only_observes_or_forwards(spec: &ServiceSpec) -> bool {
    runs_known_program(spec)
        || has_no_schema(spec)
        || has_socket(spec)
        || word_of_program(spec, &OBSERVER_WORDS).is_some()
}

/// The variables of a service, its command, and the names of its secrets and configs.
fn settings(spec: &ServiceSpec) -> impl Iterator<Item = &str> {
    let container = &spec.task.container;
    let files = container.secrets.iter().chain(&container.configs).map(|file| &file.name);
    container.env.iter().chain(files).chain(&container.command).chain(&container.args).map(String::as_str)
}
