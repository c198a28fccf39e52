//! What the files of a stack need and are not at hand: unset variables, placeholders and private files.
//!
//! Each gets a made-up word, which is valid in nearly all names and depends only on what it stands for. So it is the same
//! in the old and the new files.
mod fit;
mod reader;
mod scripts;

use sim_core::kernel::{SortedMap, SortedSet};

pub use self::reader::{History, OldSide, ReadOptions, Reader, Side, relative};

/// How each word begins.
const MARK: &str = "zq";
/// The length of a word.
const WORD_LENGTH: usize = 9;
/// The ports that stand for unknown ones: above those that Swarm and Linux choose, and rare in stack files.
const PORTS: std::ops::Range<u16> = 61_000..65_000;

/// Something that is unknown.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Missing {
    /// A variable, by its name.
    Variable(String),
    /// A variable whose name may be a part of a password with an unescaped `$`.
    Unnamed(String),
    /// A placeholder that a script replaces before it deploys, as it is written: `{{version}}`.
    Placeholder(String),
    /// A placeholder that stands only where values may be secret, and may be a part of a password: `pa{{word}}`.
    Concealed(String),
    /// A file, by its path from the folder of the stack.
    File(String),
}

/// What a made-up word stands for.
#[derive(Clone, Debug)]
enum Meaning {
    Missing(Missing),
    /// A text with other words, which is only valid in its place as this word between two fixed parts.
    Fitted {
        before: &'static str,
        text: String,
        after: &'static str,
    },
}

/// A setting of a service that cannot hold a word, such as a number. It has an ordinary value instead.
#[derive(Clone, Debug)]
pub struct UnknownSetting {
    /// The service, as the file names it.
    pub service: String,
    /// Its path below the service: `deploy.replicas`.
    pub path: String,
    /// Its place in the service's spec as JSON, if it has one of its own.
    pub pointer: Option<String>,
    /// What the file has, with words.
    pub text: String,
    /// True if its value differs from those that stand for other texts.
    pub is_distinct: bool,
}

/// The placeholders in the files of a stack.
#[derive(Clone, Debug, Default)]
pub struct Unknown {
    words: SortedMap<String, Meaning>,
    /// The texts that ports stand for.
    ports: SortedMap<u16, String>,
    /// The settings of the new files.
    pub settings: Vec<UnknownSetting>,
    /// The settings of the old files.
    pub old_settings: Vec<UnknownSetting>,
}

/// FNV-1a.
fn hash(text: &str) -> u64 {
    text.bytes()
        .fold(0xcbf2_9ce4_8422_2325, |hash, byte| (hash ^ u64::from(byte)).wrapping_mul(0x100_0000_01b3))
}

/// The made-up word for a key: [`MARK`], followed by letters from the hash of the key.
fn word_for(key: &str) -> String {
    let digits = std::iter::successors(Some(hash(key)), |rest| Some(rest / 26));
    let letters = digits.map(|rest| char::from(b'a' + (rest % 26) as u8));
    MARK.chars().chain(letters).take(WORD_LENGTH).collect()
}

/// True if a text has something with the form of a made-up word. It is for those who lack the [`Unknown`] of the files.
#[must_use]
pub fn may_have_placeholder(text: &str) -> bool {
    let is_word = |word: &str| word.bytes().all(|letter| letter.is_ascii_lowercase());
    text.match_indices(MARK).any(|(start, _)| text.get(start..start + WORD_LENGTH).is_some_and(is_word))
}

impl Unknown {
    /// True if a value contains a placeholder. Nothing may be concluded from such a value.
    pub fn is_in(&self, text: &str) -> bool {
        self.has_word(text) || numbers(text).any(|(_, port)| self.is_port(port))
    }

    /// True if a port stands for an unknown one.
    pub fn is_port(&self, port: u16) -> bool {
        self.ports.contains_key(&port)
    }

    /// True if a number, duration or keyword of a service is unknown: `deploy.replicas`.
    pub fn is_setting(&self, service: &str, path: &str) -> bool {
        self.settings.iter().any(|setting| setting.service == service && setting.path == path)
    }

    /// True if nothing is unknown.
    pub fn is_empty(&self) -> bool {
        self.words.is_empty()
    }

    /// True if a text contains a made-up word.
    pub fn has_word(&self, text: &str) -> bool {
        self.words_in(text).next().is_some()
    }

    /// True if a text begins with a made-up word.
    pub fn starts_with_word(&self, text: &str) -> bool {
        text.get(..WORD_LENGTH).is_some_and(|start| self.words.contains_key(start))
    }

    /// True if a text is one made-up word.
    pub fn is_word(&self, text: &str) -> bool {
        self.words.contains_key(text)
    }

    /// The first word of a text, which must start with one, and the rest.
    pub fn split_word(text: &str) -> (&str, &str) {
        text.split_at(WORD_LENGTH)
    }

    /// The file that a word stands for.
    pub fn file_of(&self, word: &str) -> Option<&str> {
        let Some(Meaning::Missing(Missing::File(path))) = self.words.get(word) else { return None };
        Some(path)
    }

    /// The placeholder for the content of a missing file. It serves as an env file, a config and a secret.
    pub fn content(&mut self, path: String) -> Vec<u8> {
        let word = self.word(Missing::File(path));
        format!("{word}={word}\n").into_bytes()
    }

    /// The missing file that a content stands for.
    pub fn file_with(&self, content: &[u8]) -> Option<&str> {
        self.file_of(std::str::from_utf8(content.get(..WORD_LENGTH)?).ok()?)
    }

    /// All that is unknown.
    pub fn all(&self) -> SortedSet<&Missing> {
        self.words.values().filter_map(Meaning::missing).collect()
    }

    /// The word for something that is unknown.
    pub fn word(&mut self, missing: Missing) -> String {
        let word = match &missing {
            Missing::Variable(name) | Missing::Unnamed(name) => word_for(&format!("${name}")),
            Missing::Placeholder(text) | Missing::Concealed(text) => word_for(text),
            Missing::File(path) => word_for(&format!("/{path}")),
        };
        if !matches!(missing, Missing::Unnamed(_) | Missing::Concealed(_)) || !self.words.contains_key(&word)
        {
            self.words.insert(word.clone(), Meaning::Missing(missing));
        }
        word
    }

    /// A word between two fixed parts, which together stand for a text with words.
    pub fn fitted(&mut self, before: &'static str, text: &str, after: &'static str) -> String {
        let word = word_for(&format!("{before}\0{text}\0{after}"));
        let fitted = format!("{before}{word}{after}");
        self.words.insert(word, Meaning::Fitted { before, text: text.to_owned(), after });
        fitted
    }

    /// The port that stands for a text with words.
    pub fn port(&mut self, text: &str) -> u16 {
        let first = PORTS.start + (hash(text) % PORTS.len() as u64) as u16;
        let is_free = |port: &u16| self.ports.get(port).is_none_or(|known| known == text);
        let port = (first..PORTS.end).chain(PORTS.start..first).find(is_free).unwrap_or(first);
        self.ports.insert(port, text.to_owned());
        port
    }

    /// A text as the files have it: with `${TAG}` for its placeholder.
    pub fn show(&self, text: &str) -> String {
        let text = self.with_words(text);
        let mut shown = String::new();
        let mut done = 0;
        for (at, missing) in self.words_in(&text).filter_map(|(at, meaning)| Some((at, meaning.missing()?))) {
            shown.push_str(text.get(done..at).unwrap_or_default());
            shown.push_str(&match missing {
                Missing::Variable(name) => format!("${{{name}}}"),
                Missing::Unnamed(_) => "${...}".to_owned(),
                Missing::Placeholder(text) => text.clone(),
                // The value around it has been found to be printable, such as the host name in a label.
                Missing::Concealed(text) => text.clone(),
                Missing::File(path) => self.show(path),
            });
            done = at + WORD_LENGTH;
        }
        shown + &text[done..]
    }

    /// True if `text` matches `pattern`, in which each made-up word is a wildcard.
    pub fn matches(&self, pattern: &str, text: &str) -> bool {
        let pattern = self.unfitted(pattern);
        let mut parts = Vec::new();
        let mut done = 0;
        for (at, _) in self.words_in(&pattern) {
            parts.push(pattern.get(done..at).unwrap_or_default());
            done = at + WORD_LENGTH;
        }
        let Some((first, middle)) = parts.split_first() else { return pattern == text };
        let rest = text.strip_prefix(first).and_then(|rest| rest.strip_suffix(&pattern[done..]));
        rest.and_then(|rest| middle.iter().try_fold(rest, |rest, part| Some(rest.split_once(part)?.1)))
            .is_some()
    }

    /// True if two texts differ whatever the values of what is unknown: `old.${DOMAIN}` and `new.${DOMAIN}`.
    pub fn differ(&self, left: &str, right: &str) -> bool {
        let (left, right) = (self.with_words(left), self.with_words(right));
        let (left, right) = (self.symbols(&left), self.symbols(&right));
        let mut left = &left[..];
        let mut right = &right[..];
        // The common prefix and suffix say nothing about a difference.
        loop {
            (left, right) = match (left, right) {
                ([in_left, left @ ..], [in_right, right @ ..]) if in_left == in_right => (left, right),
                ([left @ .., in_left], [right @ .., in_right]) if in_left == in_right => (left, right),
                _ => break,
            };
        }
        let is_known = |symbol: &&str| !self.is_word(symbol);
        match (left.iter().all(is_known), right.iter().all(is_known)) {
            (_, true) => !self.matches(&left.concat(), &right.concat()),
            (true, false) => !self.matches(&right.concat(), &left.concat()),
            (false, false) => [left.first().zip(right.first()), left.last().zip(right.last())]
                .into_iter()
                .flatten()
                .any(|(in_left, in_right)| is_known(in_left) && is_known(in_right)),
        }
    }

    /// The characters of a text, with each word as one.
    fn symbols<'t>(&self, mut text: &'t str) -> Vec<&'t str> {
        let mut symbols = Vec::new();
        while let Some(first) = text.chars().next() {
            let (symbol, rest) =
                text.split_at(if self.starts_with_word(text) { WORD_LENGTH } else { first.len_utf8() });
            symbols.push(symbol);
            text = rest;
        }
        symbols
    }

    /// A text with made-up ports and fitted words expanded, so that only the words for what is missing remain.
    fn with_words(&self, text: &str) -> String {
        let mut text = text.to_owned();
        let ports: Vec<_> =
            numbers(&text).filter_map(|(at, port)| Some((at, self.ports.get(&port)?))).collect();
        for (at, meaning) in ports.into_iter().rev() {
            text.replace_range(at..at + 5, meaning);
        }
        self.unfitted(&text)
    }

    /// A text without what was added to make it valid.
    fn unfitted(&self, text: &str) -> String {
        let mut plain = String::new();
        let mut done = 0;
        for (at, meaning) in self.words_in(text) {
            let Meaning::Fitted { before, text: meant, after } = meaning else { continue };
            let start = text.get(done..at).unwrap_or_default();
            let is_whole = start.ends_with(before) && text[at + WORD_LENGTH..].starts_with(after);
            let (before, after) = if is_whole { (before.len(), after.len()) } else { (0, 0) };
            plain.push_str(&start[..start.len() - before]);
            plain.push_str(&self.unfitted(meant));
            done = at + WORD_LENGTH + after;
        }
        plain + &text[done..]
    }

    /// The words of a text, each with its first byte.
    fn words_in<'a, 't>(&'a self, text: &'t str) -> impl Iterator<Item = (usize, &'a Meaning)> + use<'a, 't> {
        text.match_indices(MARK)
            .filter_map(move |(at, _)| Some((at, self.words.get(text.get(at..at + WORD_LENGTH)?)?)))
    }
}

impl Meaning {
    fn missing(&self) -> Option<&Missing> {
        match self {
            Meaning::Missing(missing) => Some(missing),
            Meaning::Fitted { .. } => None,
        }
    }
}

/// The numbers of five digits in a text that are not a part of a word, each with its first byte.
fn numbers(text: &str) -> impl Iterator<Item = (usize, u16)> {
    let parts = text.split(|c: char| !c.is_ascii_alphanumeric()).filter(|part| part.len() == 5);
    parts.filter_map(move |part| Some((part.as_ptr().addr() - text.as_ptr().addr(), part.parse().ok()?)))
}
