//! Keeps values that may be secret out of dumps, imports, plans and audits.
//!
//! `places` knows where a cluster has such values, and hands out each as a [`Secret`]. `dump` puts digests in their place
//! (`conceal`), `import` removes the same values (`remove`), and plans print what is `readable` of them.
mod arguments;
mod conceal;
mod masked;
mod places;
pub(crate) mod proxies;
mod readable;
pub(crate) mod remove;
mod wrapped;

use std::fmt;

pub use scenarios::profile::DIGEST_START;

pub use self::conceal::{Addresses, CONFIG, conceal};
pub use self::masked::MaskedError;
pub use self::places::{Kind, Place, visit_dump, visit_objects, visit_service};
pub use self::proxies::is_readable_label;
pub use self::readable::{may_be_shown, readable_name};
pub use self::wrapped::is_wrapped_line;
pub use crate::errors::HIDDEN;

/// A value that may be secret. It can be compared, but neither displayed nor serialized. Each of its methods but
/// [`expose`](Secret::expose) returns only what may be printed of one kind of value.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Secret(String);

impl Secret {
    /// Marks a value.
    pub fn new(value: impl Into<String>) -> Self {
        Secret(value.into())
    }

    /// The value itself, to compute with and never to print.
    #[must_use]
    pub fn expose(&self) -> &str {
        &self.0
    }
}

impl fmt::Debug for Secret {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(HIDDEN)
    }
}
