//! Whole errors for the terminal of an operator, without the words that may be secret.
//!
//! This hides what is known to be secret, whereas `readable_error` keeps what is known to be harmless. Only the latter is fit for
//! output that may be stored or shared.
use docker_api::{ServiceSpec, Task};
use masking::credential_ends;
use sim_core::kernel::SortedSet;

use super::proxies::LabelReaders;
use super::remove::remover;
use super::{HIDDEN, Secret, visit_service};
use crate::Dump;
use crate::errors::readable_error;

/// The most words of an error that are shown.
const WORDS_MAX: usize = 200;
/// Shorter runs of letters and digits are only hidden if they are a whole field of a value.
const RUN_LENGTH_MIN: usize = 4;
/// A fragment of this length is hidden even inside a longer word.
const DISTINCT_LENGTH_MIN: usize = 8;

/// An error on one line, without the secret values of its spec. It may still quote something private of its host.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MaskedError(Secret);

impl MaskedError {
    /// The error of a task without the values that a dump would conceal. None if all of it is readable anyway.
    #[must_use]
    pub fn of_task(task: &Task, service: &ServiceSpec, dump: &Dump) -> Option<Self> {
        let readers = LabelReaders::of(dump);
        let mut remove = remover(&readers);
        let mut fragments = SortedSet::new();
        // The task may have an older spec than its service.
        for mut spec in [ServiceSpec { task_template: task.spec.clone(), ..service.clone() }, service.clone()]
        {
            visit_service("", &mut spec, &mut |place, value| {
                let readable = remove(place, value.clone());
                if readable != value.expose() {
                    fragments.extend(fragments_of(value.expose()));
                }
                readable
            });
        }
        Self::new(&task.status.err, &fragments)
    }

    /// The error in `docker info`. None if all of it is readable anyway.
    pub(crate) fn of_engine(error: &str) -> Option<Self> {
        Self::new(error, &SortedSet::new())
    }

    /// The text, which must not go to a file or a pipe.
    #[must_use]
    pub fn for_terminal(&self) -> &str {
        self.0.expose()
    }

    fn new(error: &str, fragments: &SortedSet<Secret>) -> Option<Self> {
        if readable_error(error) == error {
            return None;
        }
        let mut words = error.split(separates_words).filter(|word| !word.is_empty());
        let mut shown = Vec::new();
        for word in words.by_ref().take(WORDS_MAX) {
            let is_secret = has_credentials(word) || has_fragment(word, fragments);
            shown.push(if is_secret { HIDDEN } else { word });
        }
        shown.dedup_by(|word, previous| *word == HIDDEN && *previous == HIDDEN);
        shown.extend(words.next().map(|_| "…"));
        Some(MaskedError(Secret::new(shown.join(" "))))
    }
}

/// True for white space, for control characters, and for the characters that change the direction of text.
fn separates_words(c: char) -> bool {
    c.is_whitespace()
        || c.is_control()
        || matches!(c, '\u{200e}' | '\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}')
}

/// The parts of a value that an error may quote alone, such as the password of a URL or one option of a mount.
fn fragments_of(value: &str) -> impl Iterator<Item = Secret> {
    let fields = value.split(|c| separates_words(c) || ",;=:@&\"'\\".contains(c));
    let runs = value.split(|c: char| !c.is_alphanumeric()).filter(|run| run.len() >= RUN_LENGTH_MIN);
    let parts = fields.filter(|field| field.contains(char::is_alphanumeric)).chain(runs);
    parts.chain((value.len() >= RUN_LENGTH_MIN).then_some(value)).map(Secret::new)
}

fn has_fragment(word: &str, fragments: &SortedSet<Secret>) -> bool {
    // An escape sequence, such as Go's `\n` or the `%40` of a URL, blurs where a fragment begins.
    let has_escape = word.replace("\\\"", "").contains(['\\', '%']);
    let mut found = fragments.iter().filter(|fragment| word.contains(fragment.expose()));
    found.any(|fragment| {
        has_escape || fragment.expose().len() >= DISTINCT_LENGTH_MIN || fragment.omitted_from(word) != word
    })
}

/// True for a URL with a login or a query, a token of the swarm, and an option such as `password=x`. These may come from the
/// host, for example from a volume that was created there.
fn has_credentials(word: &str) -> bool {
    let is_option = word.rsplit_once('=').is_some_and(|(names, _)| !credential_ends(names).is_empty());
    is_option
        || word.contains("//") && word.contains(['@', '?'])
        || word.contains("SWMTKN-")
        || word.contains("SWMKEY-")
}
