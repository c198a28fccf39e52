//! The mounts through which a service keeps data, in words.
use std::fmt;

use sim_core::model::spec::{Mount, MountKind};

use crate::analysis::mounts::WritableMount;
use crate::analysis::profile::{Clue, Danger, Withheld};
use crate::say;
use crate::wording::locale::Locale;

impl WritableMount<'_> {
    /// Why the usual advice is missing for this service, as a clause without a full stop.
    #[must_use]
    pub fn why_advice_is_withheld(self, service: &str) -> String {
        let clue = Clue::Mount(Box::new(self.mount().clone()));
        Withheld { danger: Danger::Data, clue, is_unclear: false }.clause(service, "", Locale::ENGLISH)
    }

    /// `the volume data`
    pub(crate) fn words(self, locale: Locale) -> String {
        mount_words(self.mount(), locale)
    }
}

/// `the volume data`
pub(crate) fn mount_words(Mount { kind, source, target, .. }: &Mount, locale: Locale) -> String {
    if source.is_empty() {
        return say!(locale, "mount-anonymous", target = crate::on_one_line(target));
    }
    let key = if *kind == MountKind::Bind { "mount-bind" } else { "mount-volume" };
    say!(locale, key, source = crate::on_one_line(source))
}

impl fmt::Display for WritableMount<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.words(Locale::ENGLISH))
    }
}
