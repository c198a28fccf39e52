//! Finds and formats messages. A run needs few of them, so each is parsed when it is first used. It says the same
//! sentences again and again, so the latest are cached.
use std::cell::RefCell;
use std::sync::OnceLock;

use fluent_bundle::{FluentArgs, FluentBundle, FluentResource};
use rustc_hash::FxHashMap;

use super::{LANGUAGES, Locale, Value, strict};

/// The source of each message and term of a language, by its key.
type Sources = FxHashMap<&'static str, &'static str>;

static SOURCES: [[OnceLock<Sources>; 3]; LANGUAGES.len()] =
    [const { [const { OnceLock::new() }; 3] }; LANGUAGES.len()];

/// The cache is emptied when its keys and sentences have this many bytes.
const CACHED_BYTES_MAX: usize = 1 << 20;

/// Formatted messages, by language, key and values.
#[derive(Default)]
struct Cache {
    sentences: FxHashMap<Vec<u8>, Option<String>>,
    bytes: usize,
    /// The key of the current lookup.
    wanted: Vec<u8>,
}

thread_local! {
    static CACHE: RefCell<Cache> = RefCell::default();
    /// What has been parsed so far. The threads of a sweep do not wait for each other.
    static BUNDLES: RefCell<Vec<FluentBundle<FluentResource>>> = RefCell::new(Locale::all().map(bundle).collect());
}

fn bundle(locale: Locale) -> FluentBundle<FluentResource> {
    let mut bundle = FluentBundle::new(vec![locale.code().parse().expect("the code is that of a language")]);
    // Terminals show the marks that isolate values as boxes, and they would be copied with names.
    bundle.set_use_isolating(false);
    bundle
}

/// A message, or its attribute after a dot. None if the language lacks it.
pub(super) fn format(locale: Locale, key: &str, values: &[(&str, Value<'_>)]) -> Option<String> {
    CACHE.with_borrow_mut(|Cache { sentences, bytes, wanted }| {
        wanted.clear();
        write_key(locale, key, values, wanted);
        if let Some(sentence) = sentences.get(wanted) {
            return sentence.clone();
        }
        if *bytes >= CACHED_BYTES_MAX {
            sentences.clear();
            *bytes = 0;
        }
        let sentence = format_uncached(locale, key, values);
        *bytes += wanted.len() + sentence.as_ref().map_or(0, String::len);
        sentences.insert(wanted.clone(), sentence.clone());
        sentence
    })
}

/// The key of a sentence in the cache. Texts end with a byte that UTF-8 does not have, and numbers have a fixed length.
fn write_key(locale: Locale, key: &str, values: &[(&str, Value<'_>)], bytes: &mut Vec<u8>) {
    const TEXT: u8 = 0xff;
    const NUMBER: u8 = 0xfe;
    let mut write = |part: &[u8], end: u8| {
        bytes.extend_from_slice(part);
        bytes.push(end);
    };
    write(locale.code().as_bytes(), TEXT);
    write(key.as_bytes(), TEXT);
    for (name, value) in values {
        let (kind, value) = match value {
            Value::Text(text) => (TEXT, text.as_bytes()),
            Value::Number(number) => (NUMBER, &number.to_le_bytes()[..]),
        };
        write(name.as_bytes(), kind);
        write(value, TEXT);
    }
}

fn format_uncached(locale: Locale, key: &str, values: &[(&str, Value<'_>)]) -> Option<String> {
    let (id, attribute) = key.split_once('.').map_or((key, None), |(id, attribute)| (id, Some(attribute)));
    BUNDLES.with_borrow_mut(|bundles| {
        let bundle = &mut bundles[locale.0];
        if !bundle.has_message(id) {
            load(bundle, id, sources(locale, id));
        }
        let message = bundle.get_message(id)?;
        let pattern = match attribute {
            Some(attribute) => message.get_attribute(attribute)?.value(),
            None => message.value()?,
        };
        let arguments: FluentArgs<'_> = values.iter().map(|(name, value)| (*name, value.fluent())).collect();
        // A value that is missing shows in the text as `{$name}`.
        let mut errors = Vec::new();
        let sentence = bundle.format_pattern(pattern, Some(&arguments), &mut errors);
        if let Some(error) = errors.first() {
            strict::report(locale.code(), key, error);
        }
        Some(sentence.into_owned())
    })
}

/// Parses an entry, and those that it refers to.
fn load(bundle: &mut FluentBundle<FluentResource>, id: &str, sources: &Sources) {
    let Some(source) = sources.get(id) else { return };
    let Ok(resource) = FluentResource::try_new((*source).to_owned()) else { return };
    if bundle.add_resource(resource).is_ok() {
        for placeable in source.split('{').skip(1) {
            load(bundle, identifier(placeable.trim_start()), sources);
        }
    }
}

/// The entries of the file that has a key.
fn sources(locale: Locale, id: &str) -> &'static Sources {
    let file =
        ["level-", "profile-"].iter().position(|prefix| id.starts_with(prefix)).map_or(0, |index| index + 1);
    SOURCES[locale.0][file].get_or_init(|| entries(LANGUAGES[locale.0].files[file]).into_iter().collect())
}

/// The keys of a file, each with its source. An entry begins with a letter or `-` in the first column.
fn entries(file: &str) -> Vec<(&str, &str)> {
    let begins =
        |at: &usize| file.as_bytes().get(*at).is_some_and(|byte| byte.is_ascii_alphabetic() || *byte == b'-');
    let lines = [0].into_iter().chain(file.match_indices('\n').map(|(at, _)| at + 1));
    let starts: Vec<usize> = lines.filter(begins).chain([file.len()]).collect();
    let mut entries = Vec::with_capacity(starts.len());
    for pair in starts.windows(2) {
        let source = &file[pair[0]..pair[1]];
        let key_end = source.bytes().position(|byte| byte == b'=').unwrap_or(source.len());
        entries.push((source[..key_end].trim_ascii_end(), source));
    }
    entries
}

/// The name that a text begins with.
fn identifier(text: &str) -> &str {
    let is_part = |byte: u8| byte.is_ascii_alphanumeric() || byte == b'-' || byte == b'_';
    &text[..text.bytes().position(|byte| !is_part(byte)).unwrap_or(text.len())]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_cache_changes_no_sentence() {
        let long = "x".repeat(CACHED_BYTES_MAX);
        let values: [Value<'_>; 6] =
            [1.into(), 2.into(), "1".into(), "".into(), long.as_str().into(), 1.into()];
        for count in values {
            for locale in Locale::all() {
                for key in ["headline-others", "list-more", "no-such-key"] {
                    for name in ["count", "names"] {
                        let values = [(name, count.clone())];
                        let expected = format_uncached(locale, key, &values);
                        assert_eq!(
                            [(); 2].map(|()| format(locale, key, &values)),
                            [expected.clone(), expected]
                        );
                    }
                }
            }
        }
    }
}
