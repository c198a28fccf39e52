//! Findings that are intended: a stack file or the command line accepts their kind, for a service or for all of them.
use std::fmt;
use std::str::FromStr;

use docker_commands::suggest::closest;
use from_stack::words::plain;
use sim_core::kernel::SortedSet;
use stacks::Stack;

use crate::findings::Topic;
use crate::findings::kinds::KINDS;
use crate::findings::risks::{self, RISKS};

/// The keys under which a file accepts kinds, at its top or in a service.
pub(crate) const KEYS: [&str; 2] = [from_stack::inputs::stated::KEY, "accept"];

/// Kinds that files may still accept, although no finding has them.
const RETIRED: [&str; 1] = ["behind-traefik"];

/// A kind of finding that is accepted. It is written `KIND` or `SERVICE:KIND`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Acceptance {
    /// The service, as the file names it. None for the whole stack.
    pub service: Option<String>,
    /// The kind: `outage`.
    pub code: &'static str,
}

/// Why a word does not name a kind that can be accepted.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AcceptanceError(String);

impl fmt::Display for AcceptanceError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl std::error::Error for AcceptanceError {}

impl FromStr for Acceptance {
    type Err = AcceptanceError;

    fn from_str(text: &str) -> Result<Self, AcceptanceError> {
        match text.split_once(':') {
            Some(("", _)) => Err(AcceptanceError("write KIND or SERVICE:KIND, such as db:outage".to_owned())),
            Some((service, word)) => Ok(Acceptance { service: Some(service.to_owned()), code: code(word)? }),
            None => Ok(Acceptance { service: None, code: code(text)? }),
        }
    }
}

/// The code of the kind of finding or risk that `word` names. Fails for an unknown kind, and for a refusal, which cannot be accepted.
fn code(word: &str) -> Result<&'static str, AcceptanceError> {
    let quoted = format!("`{}`", plain(&word.chars().take(60).collect::<String>()));
    let codes = KINDS.iter().filter(|kind| kind.topic != Topic::Refusal).map(|kind| kind.code);
    let codes: Vec<&'static str> = codes.chain(RISKS.iter().map(|risk| risk.code)).collect();
    if let Some(code) = codes.iter().find(|code| **code == word) {
        return Ok(code);
    }
    let problem = match KINDS.iter().find(|kind| kind.code == word) {
        Some(_) => format!("{quoted} cannot be accepted: docker would still refuse the deployment"),
        None => match closest(word, &codes) {
            Some(code) => format!("{quoted} is not a kind of finding; did you mean `{code}`?"),
            None => format!("{quoted} is not a kind of finding; docs/appendix/findings.md lists them"),
        },
    };
    Err(AcceptanceError(problem))
}

/// All that is accepted for a stack.
#[derive(Clone, Debug, Default)]
pub(crate) struct Accepted {
    pub(crate) kinds: Vec<Acceptance>,
    /// The words of the files that accept nothing, each with its service.
    pub(crate) mistakes: Vec<(Option<String>, AcceptanceError)>,
    /// True if the version of the files allows `x-` keys in a service.
    allows_key_in_service: bool,
}

impl Accepted {
    /// What the files of a stack accept.
    pub(crate) fn of(stack: &Stack) -> Self {
        let services: SortedSet<String> =
            stack.service_keys().into_iter().map(|(service, _)| service).collect();
        let mut accepted =
            Accepted { allows_key_in_service: stack.allows_extensions_in_services(), ..Accepted::default() };
        let per_service =
            services.iter().map(|service| (Some(service.clone()), stack.service_words(service, &KEYS)));
        for (service, words) in std::iter::once((None, stack.words(&KEYS))).chain(per_service) {
            for word in words.into_iter().filter(|word| !RETIRED.contains(&word.as_str())) {
                match code(&word) {
                    Ok(code) => accepted.kinds.push(Acceptance { service: service.clone(), code }),
                    Err(error) => accepted.mistakes.push((service.clone(), error)),
                }
            }
        }
        accepted
    }

    /// True if findings of this kind are accepted for a service, or for the stack if there is none.
    pub(crate) fn has(&self, service: Option<&str>, code: &str) -> bool {
        let covers = |kind: &Acceptance| kind.service.is_none() || kind.service.as_deref() == service;
        self.kinds.iter().any(|kind| risks::is_same(kind.code, code) && covers(kind))
    }

    /// How to accept a kind for a service, in a way that docker allows in these files. It completes "If it is intended, ".
    pub(crate) fn hint(&self, service: &str, code: &str) -> String {
        match self.allows_key_in_service {
            true => format!("write `x-swarm-sim: {{accept: [{code}]}}` in the service"),
            false => format!("pass `--accept {service}:{code}`"),
        }
    }
}
