//! Sentences that are not translated yet. Most observations of expectations and tie checks are only compared, never printed.
use reports::locale::{Locale, Value};
use sim_core::kernel::SimTime;

/// A sentence, or a part of one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Words {
    /// A name, or a word of docker or of the scenario file.
    Plain(String),
    Number(u64),
    /// A key of the locale with its values.
    Key(&'static str, Vec<(&'static str, Words)>),
    /// Parts with a separator.
    Joined(&'static str, Vec<Words>),
}

/// A key with named values, like [`reports::say!`].
macro_rules! words {
    (@value $name:ident) => { $name };
    (@value $name:ident $value:expr) => { $value };
    ($key:expr $(, $name:ident $(= $value:expr)?)* $(,)?) => {
        Words::Key($key, vec![$((stringify!($name), Words::from(words!(@value $name $($value)?)))),*])
    };
}
pub(crate) use words;

impl Words {
    pub(crate) fn say(&self, locale: Locale) -> String {
        match self {
            Words::Plain(text) => text.clone(),
            Words::Number(number) => number.to_string(),
            Words::Key(key, values) => {
                let values: Vec<_> =
                    values.iter().map(|(name, words)| (*name, words.value(locale))).collect();
                locale.say(key, &values)
            }
            Words::Joined(separator, parts) => {
                parts.iter().map(|part| part.say(locale)).collect::<Vec<_>>().join(separator)
            }
        }
    }

    fn value(&self, locale: Locale) -> Value<'static> {
        if let Words::Number(number) = self { (*number).into() } else { self.say(locale).into() }
    }
}

impl From<String> for Words {
    fn from(text: String) -> Self {
        Words::Plain(text)
    }
}

impl From<&str> for Words {
    fn from(text: &str) -> Self {
        Words::Plain(text.to_owned())
    }
}

impl From<u64> for Words {
    fn from(number: u64) -> Self {
        Words::Number(number)
    }
}

impl From<SimTime> for Words {
    fn from(time: SimTime) -> Self {
        words!("time-seconds", number = time.in_seconds().trim_end_matches(" s"))
    }
}
