//! The language of what the program prints for learners.
use clap::builder::{PossibleValuesParser, TypedValueParser};
use reports::locale::Locale;

/// The variables that name the language of messages. The first one that is set decides, as in POSIX.
const VARIABLES: [&str; 3] = ["LC_ALL", "LC_MESSAGES", "LANG"];

/// Reads the value of `--lang`: `#[arg(long, value_parser = language::parser())] lang: Option<Locale>`.
pub(crate) fn parser() -> impl TypedValueParser<Value = Locale> {
    PossibleValuesParser::new(Locale::all().map(Locale::code))
        .map(|code| Locale::named(&code).expect("only known codes are accepted"))
}

/// The language of `--lang`, or else that of the environment. English stands in for one that reports do not have.
pub(crate) fn chosen(flag: Option<Locale>) -> Locale {
    let named = || VARIABLES.iter().filter_map(std::env::var_os).find(|value| !value.is_empty());
    flag.or_else(|| Locale::named(named()?.to_str()?)).unwrap_or_default()
}

/// Makes a broken or untranslated message an internal error, if the tests ask for that.
pub(crate) fn check_messages_if_asked() {
    if std::env::var_os("SWARM_SIM_CHECK_MESSAGES").is_some() {
        reports::wording::locale::strict::panic_on_broken_messages();
    }
}
