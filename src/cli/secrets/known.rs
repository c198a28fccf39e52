//! The secrets that are known by their values, and the search for them in a text.
use aho_corasick::{AhoCorasick, AhoCorasickKind};
use masking::HIDDEN;
use sim_core::kernel::{SortIndirect, SortedMap, SortedSet};

/// Of a longer secret, only the start is searched for, and then all up to the next space or quote is masked.
const NEEDLE_BYTES_MAX: usize = 48;
/// A shorter value is too likely to be another word too.
const WEAK_BYTES_MIN: usize = 4;

pub(super) struct Known {
    /// What to search for, and the length of the name that it begins with. A name stays readable, and tells `PASSWORD=admin` from any
    /// other `admin`. Only a distinctive secret needs none.
    needles: SortedMap<String, usize>,
    /// The secrets that are not distinctive.
    weak: SortedSet<String>,
    /// Texts that may be shown. A password that is also the name of a service is not masked there: that would give it away.
    public: SortedSet<String>,
    /// Made when it is needed.
    search: Option<Search>,
}

struct Search {
    automaton: AhoCorasick,
    /// For each needle, the length of its name. `None` if a public text has the needle.
    name_lengths: Vec<Option<usize>>,
}

impl Known {
    pub(super) const fn new() -> Self {
        Known { needles: SortedMap::new(), weak: SortedSet::new(), public: SortedSet::new(), search: None }
    }

    pub(super) fn is_empty(&self) -> bool {
        self.needles.is_empty()
    }

    /// Adds a secret with what precedes it, such as `PASSWORD=`.
    pub(super) fn add(&mut self, name: &str, value: &str) {
        // The rule takes an operator of the shell for a part of the secret, which it may be. In `A=b; c` it is not.
        if let Some((assigned, _)) = value.split_once([';', '&', '|', ')'])
            && !assigned.is_empty()
        {
            self.add(name, assigned);
        }

        // An output may escape a secret for JSON or HTML, wrap it at a space, or split it as a list.
        if (1..=NEEDLE_BYTES_MAX).contains(&name.len()) {
            let in_json = serde_json::Value::from(start_of(value)).to_string();
            self.add_needle(name, value);
            self.add_needle(name, &in_json[1..in_json.len() - 1]);
        }
        let parts = value.split(|c: char| c.is_whitespace() || "\"'<>&\\{},".contains(c));
        for part in parts.chain([value]).filter(|part| is_distinctive(part)) {
            self.add_needle("", part);
        }

        if value.len() >= WEAK_BYTES_MIN && !is_distinctive(value) {
            self.weak.insert(value.to_owned());
            // The note about typographic quotes repeats what they enclose, without its name.
            if name.ends_with('“') {
                self.add_needle("", value);
            }
        }
    }

    /// Follows weak secrets into a command that a script has put together from its variables.
    pub(super) fn add_expanded(&mut self, command: &str) {
        let mut previous_start = 0;
        let mut start = 0;
        for piece in command.split_inclusive([' ', '=', '"', '\'']) {
            let word = piece.trim_end_matches([' ', '=', '"', '\'']);
            if self.weak.contains(word) && !self.public.iter().any(|text| text.contains(word)) {
                self.add(&command[previous_start..start], word);
            }
            if !word.is_empty() {
                previous_start = start;
            }
            start += piece.len();
        }
    }

    /// Adds an input without its secrets.
    pub(super) fn add_public(&mut self, text: &str) {
        if let Some(search) = &mut self.search {
            search.allow(text);
        }
        self.public.insert(text.to_owned());
    }

    /// Lets outputs show the secrets that a text has.
    pub(super) fn allow(&mut self, text: &str) {
        if !self.is_empty() && self.search().allow(text) {
            self.public.insert(text.to_owned());
        }
    }

    /// `None` if the text has no secret.
    pub(super) fn mask(&mut self, text: &[u8]) -> Option<Vec<u8>> {
        if self.is_empty() {
            return None;
        }
        let search = self.search();
        let mut secrets = Vec::new();
        for found in search.automaton.find_overlapping_iter(text) {
            let Some(name_length) = search.name_lengths[found.pattern()] else { continue };
            let rest = &text[found.end()..];
            let is_cut = found.len() - name_length > NEEDLE_BYTES_MAX - char::MAX_LEN_UTF8;
            let is_inside_last = secrets.last().is_some_and(|(_, end)| found.end() <= *end && is_cut);
            // `KEY=1` is no part of `KEY=10`.
            let is_other_value =
                name_length > 0 && !is_cut && rest.first().is_some_and(u8::is_ascii_alphanumeric);
            if !is_other_value && !is_inside_last {
                let tail = rest.iter().take_while(|byte| is_cut && !b" \n\t\"'<\\".contains(byte)).count();
                secrets.push((found.start() + name_length, found.end() + tail));
            }
        }
        secrets.sort_indirect();

        let mut masked = Vec::new();
        let mut copied = None;
        for (start, end) in secrets {
            if copied.is_none_or(|copied| copied < start) {
                masked.extend_from_slice(&text[copied.unwrap_or(0)..start]);
                masked.extend_from_slice(HIDDEN.as_bytes());
            }
            copied = copied.max(Some(end));
        }
        masked.extend_from_slice(&text[copied?..]);
        Some(masked)
    }

    fn add_needle(&mut self, name: &str, value: &str) {
        if self.needles.insert(format!("{name}{}", start_of(value)), name.len()).is_none() {
            self.search = None;
        }
    }

    fn search(&mut self) -> &mut Search {
        self.search.get_or_insert_with(|| {
            // A DFA takes too long to build for a search that seldom finds anything.
            let automaton =
                AhoCorasick::builder().kind(Some(AhoCorasickKind::ContiguousNFA)).build(self.needles.keys());
            let mut search = Search {
                automaton: automaton.expect("the limits of inputs keep it small"),
                name_lengths: self.needles.values().copied().map(Some).collect(),
            };
            for text in &self.public {
                search.allow(text);
            }
            search
        })
    }
}

impl Search {
    /// True if the text has a needle that was to be masked.
    fn allow(&mut self, text: &str) -> bool {
        let mut has_secret = false;
        for found in self.automaton.find_overlapping_iter(text) {
            has_secret |= self.name_lengths[found.pattern()].take().is_some();
        }
        has_secret
    }
}

fn start_of(value: &str) -> &str {
    &value[..value.floor_char_boundary(NEEDLE_BYTES_MAX)]
}

/// True for a value that cannot be a word or a number of our own, which masking would destroy.
fn is_distinctive(value: &str) -> bool {
    let mixes_letters_and_digits = |run: &str| {
        run.len() >= 7 && run.contains(|c: char| c.is_ascii_digit()) && run.contains(char::is_alphabetic)
    };
    let is_long = value.len() >= 16 && value.contains(char::is_alphabetic);
    is_long
        || value.split(|c: char| !c.is_alphanumeric()).any(mixes_letters_and_digits)
        || value.len() >= 10 && masking::may_be_secret("", value)
}
