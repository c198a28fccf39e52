//! The order of names in tables. Numbers in names are compared by value, so `web.2` comes before `web.10`.
use std::cmp::Ordering;

/// Compares two names. Digits come before other characters. Of two equal numbers, the one with fewer leading zeros
/// comes first.
pub(super) fn natural_order(left: &str, right: &str) -> Ordering {
    pieces(left).cmp(pieces(right))
}

/// A part of a name. Variants and fields are declared in the order in which they are compared.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Piece<'a> {
    Number { length: usize, digits: &'a [u8], zeros: usize },
    Other(u8),
}

fn pieces(name: &str) -> impl Iterator<Item = Piece<'_>> {
    name.as_bytes().chunk_by(|previous, next| previous.is_ascii_digit() && next.is_ascii_digit()).map(|run| {
        let zeros = run.iter().take_while(|byte| **byte == b'0').count();
        match run[0] {
            b'0'..=b'9' => Piece::Number { length: run.len() - zeros, digits: &run[zeros..], zeros },
            other => Piece::Other(other),
        }
    })
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn numbers_in_names_are_compared_by_value() {
        let mut names = ["web.10", "web.2", "web", "a", "10", "9x", "web.02", "web.1", "Web.1", "web.1a"];
        names.sort_by(|left, right| natural_order(left, right));
        assert_eq!(names, ["9x", "10", "Web.1", "a", "web", "web.1", "web.1a", "web.2", "web.02", "web.10"]);
    }

    proptest! {
        #[test]
        fn the_order_is_total(texts in proptest::collection::vec("[a0-2.]{0,5}", 3)) {
            let [a, b, c] = [&texts[0], &texts[1], &texts[2]];
            prop_assert_eq!(natural_order(a, b), natural_order(b, a).reverse());
            prop_assert_eq!(natural_order(a, b) == Ordering::Equal, a == b);
            if natural_order(a, b).is_le() && natural_order(b, c).is_le() {
                prop_assert!(natural_order(a, c).is_le());
            }
        }
    }
}
