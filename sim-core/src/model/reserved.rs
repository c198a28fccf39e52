//! The names under which the simulator keeps settings of its own among the options of a driver, where they are hashed.
//!
//! Docker accepts any name, so one that a user gives is escaped if it looks like these.
use super::Labels;

pub(super) const PREFIX: &str = "swarm-sim.extra.";
/// What an option of a user is stored behind if it has the prefix itself.
const ESCAPE: &str = "swarm-sim.extra.escaped.";

/// The options that a user has given to a driver, in the form in which they can be stored beside reserved names.
pub fn escape_options(options: impl IntoIterator<Item = (String, String)>) -> Labels {
    let escaped = |name: String| if name.starts_with(PREFIX) { format!("{ESCAPE}{name}") } else { name };
    options.into_iter().map(|(name, value)| (escaped(name), value)).collect()
}

/// The options of the user among stored ones.
#[must_use]
pub fn user_options(stored: &Labels) -> Labels {
    let unescape = |(name, value): (&String, &String)| {
        let name = if name.starts_with(PREFIX) { name.strip_prefix(ESCAPE)? } else { name };
        Some((name.to_owned(), value.clone()))
    };
    stored.iter().filter_map(unescape).collect()
}
