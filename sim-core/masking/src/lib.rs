//! The rule that says what may be a secret.
//!
//! `values` judges a name and a value, `scan` finds such values in a text, and `excerpt` decides whether an error may quote a line.
//! Nothing here parses a format, so a text with syntax errors is masked like a valid one.
//!
//! The values of a real cluster or a stack file are held to more: dumps and plans show only what is known to be harmless.
mod excerpt;
mod flags;
mod scan;
mod values;
mod words;

use std::borrow::Cow;
use std::sync::atomic::{AtomicBool, Ordering};

pub use self::excerpt::{
    HIDDEN_LINE, SecretLine, SecretLines, find_in_file, is_secret_parameter, may_contain_secret, secret_lines,
};
pub use self::scan::{Secret, find};
pub use self::values::{credential_ends, is_credential_name, is_unmistakable, may_be_secret};

/// What stands in place of a secret.
pub const HIDDEN: &str = "(hidden)";

static IS_REVEALED: AtomicBool = AtomicBool::new(false);

/// Turns [`mask`] off for the rest of the process.
pub fn reveal() {
    IS_REVEALED.store(true, Ordering::Relaxed);
}

/// True after [`reveal`].
#[must_use]
pub fn is_revealed() -> bool {
    IS_REVEALED.load(Ordering::Relaxed)
}

/// A command line or another text as it may be displayed.
#[must_use]
pub fn mask(text: &str) -> Cow<'_, str> {
    if is_revealed() { Cow::Borrowed(text) } else { without_secrets(text) }
}

/// The value of a variable, label or parameter as it may be displayed.
#[must_use]
pub fn mask_value<'a>(name: &str, value: &'a str) -> Cow<'a, str> {
    if !is_revealed() && may_be_secret(name, value) { Cow::Borrowed(HIDDEN) } else { mask(value) }
}

/// Like [`mask`], also after [`reveal`]. This is for errors.
#[must_use]
pub fn without_secrets(text: &str) -> Cow<'_, str> {
    replaced(text, &find(text))
}

/// A text with [`HIDDEN`] in place of these secrets of it.
#[must_use]
pub fn replaced<'a>(text: &'a str, secrets: &[Secret]) -> Cow<'a, str> {
    if secrets.is_empty() {
        return Cow::Borrowed(text);
    }

    let mut masked = String::new();
    let mut end = 0;
    for Secret { value, .. } in secrets {
        masked.extend([&text[end..value.start], HIDDEN]);
        end = value.end;
    }
    Cow::Owned(masked + &text[end..])
}
