//! Whether a service answers requests, and whether two of its tasks may run at once.
use reports::analysis::profile::{Answer, Clue, Data, Role, Statement, Trait};
use sim_core::model::{ServiceMode, ServiceSpec, Setup, UpdateOrder};

use super::data::clue_of_having_data;
use super::names::{
    CONVERTING_WORDS, SCHEDULER_WORDS, SERVER_WORDS, asks_for_route, has_socket, has_word, is_among,
    is_chore, is_front, is_published, label_proxy, migration_word, name_in_stack, runs_known_program,
    store_word, word_of_program, words,
};
use super::{Surroundings, is_never_restarted};

/// The ends of the names of variables and options that identify a member of a cluster, without their separators.
const IDENTITY_SUFFIXES: [&str; 6] = ["nodeid", "brokerid", "serverid", "memberid", "myid", "nodename"];
/// Words of a health check that connects to its program.
const CONNECTING_WORDS: [&str; 5] = ["curl", "http", "localhost", "nc", "wget"];

/// What shows that a service answers requests.
pub(super) fn users(specs: &[&ServiceSpec], surroundings: &Surroundings, setup: &Setup) -> Option<Clue> {
    let present = specs[specs.len() - 1];
    let stated = Statement::of(present, setup);
    // `depends_on` also names migrations and the like.
    let dependent = stated.and_then(|stated| stated.dependent.clone()).filter(|_| !is_chore(present, setup));
    let container = &present.task.container;
    let last_word = words(name_in_stack(present)).next_back().filter(|word| is_among(word, &SERVER_WORDS));
    if specs.iter().any(|spec| is_published(spec)) || stated.is_some_and(|stated| stated.listens) {
        Some(Clue::Port)
    } else if specs.iter().any(|spec| asks_for_route(spec)) {
        Some(Clue::Route)
    } else if surroundings.gets_requests {
        Some(Clue::Requests)
    } else if let Some(caller) = surroundings.caller.clone().or(dependent) {
        Some(Clue::Caller(caller))
    } else if is_front(present, setup) || runs_known_program(present) {
        Some(Clue::Server)
    } else if container
        .health
        .iter()
        .flat_map(|check| &check.test)
        .any(|word| has_word(word, &CONNECTING_WORDS))
    {
        Some(Clue::HealthCheck)
    } else {
        last_word.map(|word| Clue::Word(word.to_owned()))
    }
}

/// Whether two tasks may run at once. Evidence against that comes first.
pub(super) fn of(
    specs: &[&ServiceSpec],
    role: &Trait<Role>,
    data: &Trait<Data>,
    users: Option<&Clue>,
    setup: &Setup,
) -> Trait<Answer> {
    if let Some(stated) = Statement::of(specs[0], setup).and_then(|stated| stated.concurrent) {
        return Trait::stated(stated);
    }
    if data.value.is_protected() {
        let clue = clue_of_having_data(data);
        let is_certain = data.value == Data::Lasting || !matches!(clue, Clue::Mount(_));
        return Trait::new(if is_certain { Answer::No } else { Answer::Unclear }, clue);
    }
    if role.value != Role::Serves {
        return Trait::new(Answer::No, role.clue.clone());
    }
    if let Some(clue) = specs.iter().find_map(|spec| doubt(spec, setup)) {
        return Trait::new(Answer::Unclear, clue);
    }
    match users {
        Some(clue) => Trait::new(Answer::Yes, clue.clone()),
        None if specs.iter().any(|spec| runs_several(spec)) => Trait::new(Answer::Yes, Clue::RunsSeveral),
        None => Trait::new(Answer::Unclear, Clue::NoUsers),
    }
}

/// What suggests that a program must run alone: a scheduler, a migration, a store, a controller of the engine, or a fixed identity.
fn doubt(spec: &ServiceSpec, setup: &Setup) -> Option<Clue> {
    let is_proxy = label_proxy(spec, setup).is_some();
    let word = migration_word(spec)
        .or_else(|| word_of_program(spec, &CONVERTING_WORDS))
        .or_else(|| word_of_program(spec, &SCHEDULER_WORDS))
        .or_else(|| store_word(spec).filter(|_| !is_proxy));
    if is_never_restarted(spec) {
        Some(Clue::NeverRestarted)
    } else if let Some(word) = word {
        Some(Clue::Word(word.to_owned()))
    } else if has_socket(spec) && !is_proxy {
        Some(Clue::Socket)
    } else {
        fixed_identity(spec).map(|name| Clue::Identity(name.to_owned()))
    }
}

/// The variable or option that gives the only replica an identity which a second one would share, such as `--node-id`.
fn fixed_identity(spec: &ServiceSpec) -> Option<&str> {
    let container = &spec.task.container;
    let options = container.command.iter().chain(&container.args).flat_map(|line| line.split_whitespace());
    // A template gives each task its own value.
    let variables = container.env.iter().map(String::as_str).filter(|variable| !variable.contains("{{"));
    let names_identity = |name: &&str| {
        let letters = name.replace(['-', '_', '.'], "").to_ascii_lowercase();
        letters.chars().all(|letter| letter.is_ascii_alphanumeric())
            && IDENTITY_SUFFIXES.iter().any(|suffix| letters.ends_with(suffix))
    };
    let mut names = variables.chain(options).filter_map(|setting| setting.split('=').next());
    names.find(names_identity).filter(|_| spec.mode == ServiceMode::Replicated { replicas: 1 })
}

fn runs_several(spec: &ServiceSpec) -> bool {
    !matches!(spec.mode, ServiceMode::Replicated { replicas: 0 | 1 })
        || spec.update.is_some_and(|update| update.order == UpdateOrder::StartFirst)
}
