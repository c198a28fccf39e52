//! Repairs that cannot be simulated, in words.
use crate::analysis::repairs::ManualRepair;
use crate::say;
use crate::wording::locale::Locale;

impl ManualRepair {
    /// An imperative clause in lower case. With `has_data`, it advises nothing that can harm the data of the service.
    #[must_use]
    pub fn text(self, service: &str, has_data: bool, locale: Locale) -> String {
        let repair = say!(locale, self.message, service, data = has_data);
        if has_data && self.frees_tasks {
            say!(locale, "repaired-pin-first", service, repair)
        } else {
            repair
        }
    }
}
