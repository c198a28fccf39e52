//! The name or the value of an environment variable looks like a mistake.
use dumps::secrets::is_wrapped_line;
use from_stack::words::{list, plain, variable_name};
use scenarios::known_images::tag_of;
use sim_core::kernel::SortedSet;

use crate::findings::configured::ConfiguredService;
use crate::findings::versions::{Version, printable_image};
use crate::findings::{Finding, Kind, Level, Topic, claim, commands, settings};

pub(crate) const KIND: Kind = Kind {
    code: "variable-suspect",
    level: Level::Warning,
    topic: Topic::Settings,
    meaning: &[
        "the name of a variable has a typo, a space or the form of a mount, or it changes while the version of the image does not; or a value keeps its quotes",
    ],
    find: |evidence| settings::in_plan(evidence, rule),
};

/// Words that many names of variables have. The names of the services and images of a stack count too.
const COMMON_WORDS: &str = "ACCESS ADDRESS ADMIN ALLOWED AUTHENTICATION BACKUP BROKER BUCKET CACHE CERTIFICATE CLICKHOUSE CLIENT \
    CLUSTER CONFIG CONNECTION DATABASE DEBUG DEFAULT DIRECTORY DISABLE DOMAIN ELASTICSEARCH EMAIL ENABLE ENCRYPTION ENDPOINT \
    ENVIRONMENT EXTERNAL GRAFANA HOSTNAME INTERNAL INTERVAL KAFKA KEYCLOAK MARIADB MEMORY MINIO MONGO MYSQL NETWORK PASSWORD \
    POSTGRES PRIVATE PROMETHEUS PROTOCOL PROVIDER PROXY PUBLIC RABBITMQ REDIS REPLICATION SECRET SECURITY SERVER SERVICE \
    SESSION STORAGE TIMEOUT TIMEZONE TOKEN USERNAME VERSION WORKER";
/// The shortest word in which two swapped letters count as a typo. In shorter words, a swap often gives another word.
const SWAP_LENGTH_MIN: usize = 5;
/// The shortest word in which a missing or added letter counts as a typo. In shorter words, that often gives another
/// word.
const INSERTION_LENGTH_MIN: usize = 8;

pub(in crate::findings) fn rule(services: &[ConfiguredService<'_>]) -> Vec<Finding> {
    let names = services.iter().flat_map(|service| [service.key, &service.container().image]);
    let words = names.chain([COMMON_WORDS]).flat_map(words_of).filter(|word| word.len() >= SWAP_LENGTH_MIN);
    let known: SortedSet<String> = words.map(str::to_ascii_uppercase).collect();
    services.iter().flat_map(|service| of_service(service, &known)).collect()
}

/// The findings about the variables of one service. `known` has the correctly spelled words, in upper case.
fn of_service(service: &ConfiguredService<'_>, known: &SortedSet<String>) -> Vec<Finding> {
    let is_set = |name: &str| commands::variable(service.container(), name).is_some();
    let is_also_spelled_right = |entry: &&String| {
        corrected(entry.split('=').next().unwrap_or_default(), known).is_some_and(|name| is_set(&name))
    };
    let mut findings: Vec<_> = service
        .container()
        .env
        .iter()
        .filter(|entry| !is_also_spelled_right(entry))
        .filter_map(|entry| malformed(service, entry, known))
        .collect();
    if findings.is_empty() {
        findings.extend(renamed(service, known));
    }
    findings.extend(quoted(service));
    findings
}

/// Reports an `entry` of the environment that does not have the form `NAME=value`, has `{$` for `${`, or has a typo in
/// its name.
fn malformed(service: &ConfiguredService<'_>, entry: &str, known: &SortedSet<String>) -> Option<Finding> {
    let (name, value) = entry.split_once('=').unwrap_or((entry, ""));
    // What follows the name in a malformed entry may be its value.
    let printable_name = plain(name.split([':', ' ']).next().unwrap_or_default());
    let (predicate, rest) = if name.contains(":/") && !entry.contains('=') {
        ("has the form of a mount", ": is the line `volumes:` missing above it?".to_owned())
    } else if name.contains(' ') || name.contains(':') && !entry.contains('=') {
        ("has a space or a colon in its name", ": write NAME=value.".to_owned())
    } else if has_misplaced_dollar(service, name, value) {
        ("has `{$` where `${` may be meant", ".".to_owned())
    } else if service.is_unknown(name) || is_wrapped_line(name, value) {
        return None;
    } else {
        ("may be misspelled", format!(": did you mean {}?", corrected(name, known)?))
    };
    let text = claim(format!("The variable {printable_name} of {} {predicate}", service.name), &rest);
    Some(service.finding(&KIND, text, &[]).at_keys(&["environment", &printable_name]).about(&printable_name))
}

/// Reports variables whose values keep their quotes. If the change adds such variables, only those are named.
fn quoted(service: &ConfiguredService<'_>) -> Option<Finding> {
    let names = |container| -> Vec<String> {
        commands::variables(container)
            .filter(|(_, value)| keeps_quotes(value))
            .map(|(name, _)| variable_name(name))
            .collect()
    };
    let current = names(service.container());
    let old = service.old_container().map(names).unwrap_or_default();
    let added: Vec<String> = current.iter().filter(|name| !old.contains(name)).cloned().collect();
    let (listed, subject) = if added.is_empty() { (current, "quotes") } else { (added, "new quotes") };
    let first = listed.first()?;
    let name = service.name;
    let summary = match listed.len() {
        1 => format!("The variable {first} of {name} has quotes as a part of its value"),
        _ => format!("The variables {} of {name} have quotes as a part of their values", list(&listed)),
    };
    let text = claim(summary, ": docker keeps those after `=`.");
    Some(service.finding(&KIND, text, &[]).at_keys(&["environment", first]).about(subject))
}

/// Reports a value that moves to another variable, although the program that reads it stays the same.
fn renamed(service: &ConfiguredService<'_>, known: &SortedSet<String>) -> Option<Finding> {
    let old = service.old_container()?;
    let new = service.container();
    // Scripts and files of settings may read variables too.
    let has_other_readers = !new.configs.is_empty() || commands::words(old) != commands::words(new);
    let is_fixed = Version::of(&new.image).is_some() && !service.is_unknown(tag_of(&new.image));
    if has_other_readers || !is_fixed || printable_image(&old.image) != printable_image(&new.image) {
        return None;
    }
    let only_in = |container, other| -> Vec<(&str, &str)> {
        let names: SortedSet<&str> = commands::variables(other).map(|(name, _)| name).collect();
        commands::variables(container).filter(|(name, _)| !names.contains(name)).collect()
    };
    let gone = only_in(old, new);
    let added = only_in(new, old);
    let (from, to) = gone.iter().find_map(|(from, value)| {
        // Switches and small numbers are equal by chance.
        let is_distinctive =
            value.len() > "false".len() && corrected(from, known).is_none() && !from.contains([' ', ':']);
        added
            .iter()
            .find(|(_, new_value)| is_distinctive && new_value == value)
            .map(|(to, _)| (plain(from), variable_name(to)))
    })?;
    let text =
        format!("The variable {from} of {} is now called {to}, but its image stays the same.", service.name);
    let reason = format!("Check that {} reads the new name.", printable_image(&new.image));
    Some(service.finding(&KIND, text, &[&reason]).at_keys(&["environment", &to]).about(&to))
}

/// True if the line of a variable has `{$NAME}`, of which docker keeps the braces.
fn has_misplaced_dollar(service: &ConfiguredService<'_>, name: &str, value: &str) -> bool {
    let line = || {
        service
            .context
            .source?
            .stack
            .location(&["services", service.key, "environment", name].map(str::to_owned))
    };
    let has_name = |rest: &str| rest.starts_with(|letter: char| letter.is_ascii_alphabetic());
    value.starts_with('{') && line().is_some_and(|at| at.excerpt.split("{$").skip(1).any(has_name))
}

fn keeps_quotes(value: &str) -> bool {
    let inner =
        |quote: char| value.strip_prefix(quote)?.strip_suffix(quote).filter(|inner| !inner.contains(quote));
    inner('"').or_else(|| inner('\'')).is_some()
}

fn words_of(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c: char| !c.is_ascii_alphabetic())
}

/// Returns `name` with its first misspelled word replaced by a `known` one. `None` if it has no typo.
fn corrected(name: &str, known: &SortedSet<String>) -> Option<String> {
    words_of(name).filter(|word| word.len() >= SWAP_LENGTH_MIN).find_map(|word| {
        let upper = word.to_ascii_uppercase();
        let intended = match known.contains(&upper) {
            true => (word != upper && word[1..] == upper[1..]).then_some(&upper)?,
            false => known.iter().find(|intended| is_typo(upper.as_bytes(), intended.as_bytes()))?,
        };
        let is_lower = word.bytes().all(|byte| byte.is_ascii_lowercase());
        Some(variable_name(&name.replacen(
            word,
            &if is_lower { intended.to_ascii_lowercase() } else { intended.clone() },
            1,
        )))
    })
}

/// True if `word` is `intended` with two adjacent letters swapped, or an inner letter missing or added. A different first
/// letter, or a last letter that is missing or added, is taken to be intended.
fn is_typo(word: &[u8], intended: &[u8]) -> bool {
    let common_prefix = word.iter().zip(intended).take_while(|(left, right)| left == right).count();
    match (&word[common_prefix..], &intended[common_prefix..]) {
        _ if common_prefix == 0 => false,
        ([a, b, rest @ ..], [c, d, other @ ..]) if (a, b, rest) == (d, c, other) => true,
        _ if intended.len() < INSERTION_LENGTH_MIN => false,
        ([_, rest @ ..], other) | (other, [_, rest @ ..]) if rest == other => !rest.is_empty(),
        _ => false,
    }
}
