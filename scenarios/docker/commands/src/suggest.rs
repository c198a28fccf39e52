//! Hints for unknown names: the closest known name, and the list of known names.

/// The hint for an unknown name: a similar name, if there is one, and the known names.
#[must_use]
pub fn help<'a>(wrong: &str, known: impl IntoIterator<Item = &'a str>, what: &str) -> String {
    let known: Vec<&str> = known.into_iter().collect();
    if known.is_empty() {
        return format!("there are no {what}");
    }
    let list = format!("{what}: {}", listed(&known));
    match closest(wrong, &known).or_else(|| with_prefix(wrong, &known)) {
        Some(name) => format!("did you mean `{name}`? {list}"),
        None => list,
    }
}

/// The known name with the smallest edit distance, if that is small enough for a typo.
#[must_use]
pub fn closest<'a>(wrong: &str, known: &[&'a str]) -> Option<&'a str> {
    let wrong = wrong.to_lowercase();
    let tolerated = (wrong.chars().count() / 3).max(1);
    let candidates = known.iter().map(|name| (distance(&wrong, &name.to_lowercase(), tolerated), *name));
    candidates.filter(|(distance, _)| *distance <= tolerated).min().map(|(_, name)| name)
}

/// True if two names differ in case, or by a single edit that leaves most of them as it is.
#[must_use]
pub fn is_typo(left: &str, right: &str) -> bool {
    let tolerated = usize::from(left.len().max(right.len()) > 2);
    distance(&left.to_lowercase(), &right.to_lowercase(), tolerated) <= tolerated
}

/// The only known name with this suffix: services of a stack have the stack's name as a prefix.
fn with_prefix<'a>(short: &str, known: &[&'a str]) -> Option<&'a str> {
    let is_long = |name: &&&str| name.strip_suffix(short).is_some_and(|prefix| prefix.ends_with('_'));
    let mut long = known.iter().filter(is_long);
    long.next().copied().filter(|_| long.next().is_none())
}

/// The names, separated by commas. A long list is shortened.
#[must_use]
pub fn listed(names: &[&str]) -> String {
    const SHOWN: usize = 56;
    let mut text = names.iter().take(SHOWN).copied().collect::<Vec<_>>().join(", ");
    if names.len() > SHOWN {
        text.push_str(&format!(" and {} more", names.len() - SHOWN));
    }
    text
}

/// The edit distance, in which a transposition counts as one edit. Texts that are long, or whose lengths differ by more
/// than `limit`, are not compared: the result is then above `limit`.
fn distance(left: &str, right: &str, limit: usize) -> usize {
    const LENGTH_MAX: usize = 64;
    let left_length = left.chars().count();
    let right_length = right.chars().count();
    if left_length.abs_diff(right_length) > limit || left_length.max(right_length) > LENGTH_MAX {
        return limit + 1;
    }
    strsim::osa_distance(left, right)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_slip_finds_the_name_and_a_different_word_does_not() {
        let names = ["web", "worker-2", "replicas"];
        assert_eq!(closest("wbe", &names), Some("web"));
        assert_eq!(closest("Web", &names), Some("web"));
        assert_eq!(closest("worker2", &names), Some("worker-2"));
        assert_eq!(closest("replica", &names), Some("replicas"));
        assert_eq!(closest("database", &names), None);
    }

    #[test]
    fn help_names_the_choices() {
        assert_eq!(help("wbe", ["api", "web"], "services"), "did you mean `web`? services: api, web");
        assert_eq!(
            help("db", ["shop_db", "web"], "services"),
            "did you mean `shop_db`? services: shop_db, web"
        );
        assert_eq!(help("x9", ["api"], "services"), "services: api");
        assert_eq!(help("x", [], "services"), "there are no services");
    }
}
