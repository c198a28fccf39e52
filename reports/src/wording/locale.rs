//! The languages of reports. A sentence is a key with values, and its words are in `reports/locales`, in the
//! [Fluent](https://projectfluent.org) format.
//!
//! Nothing here reads the environment: the caller chooses the language.
mod catalog;
pub mod strict;
mod value;

pub use self::value::{AsValue, Value};
use crate::analysis::run::TimeUnit;

/// A language with the texts of its files.
struct Language {
    code: &'static str,
    /// The main file, and those that few runs need: of the levels, and of profiles.
    files: [&'static str; 3],
}

/// English is the first.
static LANGUAGES: [Language; 2] = [
    Language {
        code: "en",
        files: [
            include_str!("../../locales/en.ftl"),
            include_str!("../../locales/levels/en.ftl"),
            include_str!("../../locales/profile/en.ftl"),
        ],
    },
    Language {
        code: "ko",
        files: [
            include_str!("../../locales/ko.ftl"),
            include_str!("../../locales/levels/ko.ftl"),
            include_str!("../../locales/profile/ko.ftl"),
        ],
    },
];

/// A language in which reports can be written. The default is English.
///
/// ```
/// use reports::locale::Locale;
///
/// let korean = Locale::named("ko_KR.UTF-8").unwrap();
/// assert_eq!(korean.say("list-more", &[("names", "web.1".into()), ("count", 3.into())]), "web.1 외 3개");
/// ```
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub struct Locale(usize, TimeUnit);

impl Locale {
    /// The language of all functions that take no `Locale`.
    pub const ENGLISH: Locale = Locale(0, TimeUnit::Seconds);

    /// The language of a code such as `ko`, `ko-KR` or `ko_KR.UTF-8`. None if reports do not have it.
    #[must_use]
    pub fn named(name: &str) -> Option<Locale> {
        let language = name.split(['-', '_', '.', '@']).next()?;
        Locale::all().find(|locale| locale.code().eq_ignore_ascii_case(language))
    }

    /// All languages, English first.
    pub fn all() -> impl Iterator<Item = Locale> {
        (0..LANGUAGES.len()).map(|language| Locale(language, TimeUnit::Seconds))
    }

    /// A copy of this locale that writes times with `unit` as their largest unit.
    #[doc(hidden)]
    #[must_use]
    pub fn in_units(self, unit: TimeUnit) -> Locale {
        Locale(self.0, unit)
    }

    pub(crate) fn time_unit(self) -> TimeUnit {
        self.1
    }

    pub(crate) fn is_english(self) -> bool {
        self.0 == Locale::ENGLISH.0
    }

    /// Its code: `en`, `ko`.
    #[must_use]
    pub fn code(self) -> &'static str {
        LANGUAGES[self.0].code
    }

    /// The sentence of a key, or of one of its attributes (`key.attribute`), with its values filled in. It is in English
    /// if this language lacks the key, and the key in braces if English does too. [`say!`](crate::say) is shorter.
    #[must_use]
    pub fn say(self, key: &str, values: &[(&str, Value<'_>)]) -> String {
        self.find_with(key, values).unwrap_or_else(|| {
            strict::report(self.code(), key, &"it is missing");
            Locale::ENGLISH.find_with(key, values).unwrap_or_else(|| format!("{{{key}}}"))
        })
    }

    /// The translation of a sentence whose English is in the code. Every other language should have it.
    pub(crate) fn translation(self, key: &str, values: &[(&str, Value<'_>)]) -> Option<String> {
        let sentence = self.find_with(key, values);
        if sentence.is_none() && !self.is_english() {
            strict::report(self.code(), key, &"it is missing");
        }
        sentence
    }

    /// The text of a key without values, if this language has it.
    #[must_use]
    pub fn find(self, key: &str) -> Option<String> {
        self.find_with(key, &[])
    }

    /// The sentence of a key with its values, if this language has it.
    pub(crate) fn find_with(self, key: &str, values: &[(&str, Value<'_>)]) -> Option<String> {
        catalog::format(self, key, values)
    }
}

/// [`Locale::say`] with named values, as in `format!`: `say!(locale, "list-more", names, count = 3)`.
#[macro_export]
macro_rules! say {
    (@value $name:ident) => { $crate::locale::AsValue::as_value(&$name) };
    (@value $name:ident $value:expr) => { $crate::locale::AsValue::as_value(&$value) };
    ($locale:expr, $key:expr $(, $name:ident $(= $value:expr)?)* $(,)?) => {
        $locale.say($key, &[$((stringify!($name), $crate::say!(@value $name $($value)?))),*])
    };
}
