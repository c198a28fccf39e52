//! Join tokens and unlock keys (spec control-plane 3.8, 8.1). Like ids, they exist as text only when they are printed or compared: a swarm
//! stores only how often each was rotated.
use super::ids::id_text;
use super::{Cluster, ClusterId, NodeRole};

/// The beginning of each unlock key.
const UNLOCK_KEY: &str = "SWMKEY-1-";

impl Cluster {
    /// How often the join token of a role was rotated.
    #[must_use]
    pub fn token_generation(&self, role: NodeRole) -> u32 {
        match role {
            NodeRole::Worker => self.token_generations.worker,
            NodeRole::Manager => self.token_generations.manager,
        }
    }

    /// The present join token of a role.
    #[must_use]
    pub fn join_token(&self, role: NodeRole, seed: u64) -> String {
        join_token(self.id, role, self.token_generation(role), seed)
    }

    /// True if a text is one of its join tokens, or was one before a rotation, or is a misspelt one.
    #[must_use]
    pub fn has_issued(&self, token: &str, seed: u64) -> bool {
        digest_of_token(token) == digest_of_swarm(self.id, seed)
    }

    /// The key that unlocks managers after a restart. `None` if they do not lock themselves.
    #[must_use]
    pub fn unlock_key(&self, seed: u64) -> Option<String> {
        self.spec.auto_lock.then(|| unlock_key(self.id, self.unlock_keys, seed))
    }

    /// Creates a new join token for a role. The old one is invalid from then on.
    pub fn rotate_join_token(&mut self, role: NodeRole) {
        match role {
            NodeRole::Worker => self.token_generations.worker += 1,
            NodeRole::Manager => self.token_generations.manager += 1,
        }
    }
}

/// The join token of a role after the given number of rotations. Both roles share the first part, which stands for
/// the swarm's root certificate.
#[must_use]
pub fn join_token(swarm: ClusterId, role: NodeRole, generation: u32, seed: u64) -> String {
    let swarm = u64::from(swarm.0);
    let digest =
        id_text(seed, "root certificate", 2 * swarm) + &id_text(seed, "root certificate", 2 * swarm + 1);
    let kind = match role {
        NodeRole::Worker => "worker token",
        NodeRole::Manager => "manager token",
    };
    let secret = id_text(seed, kind, (swarm << 32) | u64::from(generation));
    format!("SWMTKN-1-{digest}-{secret}")
}

/// The `number`-th unlock key of a swarm: 32 bytes in base 64.
#[must_use]
pub fn unlock_key(swarm: ClusterId, number: u32, seed: u64) -> String {
    let part =
        |part: u64| id_text(seed, "unlock key", (u64::from(swarm.0) << 33) | u64::from(number) << 1 | part);
    let digits = part(0) + &part(1);
    format!("{UNLOCK_KEY}{}", &digits[..43])
}

/// True if a text has the form of an unlock key.
pub(crate) fn is_unlock_key(text: &str) -> bool {
    let is_digit = |byte: u8| byte.is_ascii_alphanumeric() || byte == b'+' || byte == b'/';
    text.strip_prefix(UNLOCK_KEY).is_some_and(|key| key.bytes().all(is_digit) && key.len() % 4 != 1)
}

/// The part of a well-formed token that stands for the swarm's root certificate.
pub(crate) fn digest_of_token(token: &str) -> &str {
    token.rsplit('-').nth(1).unwrap_or_default()
}

/// The part of a swarm's join tokens that stands for its root certificate.
pub(crate) fn digest_of_swarm(swarm: ClusterId, seed: u64) -> String {
    digest_of_token(&join_token(swarm, NodeRole::Worker, 0, seed)).to_owned()
}

/// True if a text has the form of a token. Tokens of swarms in FIPS mode have an additional part.
pub(crate) fn is_well_formed(token: &str) -> bool {
    let parts: Vec<&str> = token.split('-').collect();
    let (digest, secret) = match parts[..] {
        ["SWMTKN", "1", digest, secret] | ["SWMTKN", "2", "1", digest, secret] => (digest, secret),
        _ => return false,
    };
    let digits = |text: &str| text.bytes().all(|byte| byte.is_ascii_digit() || byte.is_ascii_lowercase());
    digest.len() == 50 && secret.len() == 25 && digits(digest) && digits(secret)
}

/// Converts a 256-bit number from base 36 to base 16, in which docker prints digests.
pub(crate) fn hexadecimal(digits: &str) -> String {
    let mut bytes = [0u8; 32];
    for digit in digits.chars().filter_map(|digit| digit.to_digit(36)) {
        let mut carry = digit;
        for byte in bytes.iter_mut().rev() {
            let value = u32::from(*byte) * 36 + carry;
            *byte = (value & 0xff) as u8;
            carry = value >> 8;
        }
    }
    bytes.iter().map(|byte| format!("{byte:02x}")).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn tokens_of_a_swarm_differ_in_their_secret_only() {
        let token = |role, generation| join_token(ClusterId(0), role, generation, 7);
        let worker = token(NodeRole::Worker, 0);
        let parts: Vec<&str> = worker.split('-').collect();
        assert_eq!(parts.iter().map(|part| part.len()).collect::<Vec<_>>(), [6, 1, 50, 25]);
        for other in [token(NodeRole::Manager, 0), token(NodeRole::Worker, 1)] {
            assert_eq!(other[..59], worker[..59]);
            assert_ne!(other, worker);
        }
        assert_ne!(join_token(ClusterId(1), NodeRole::Worker, 0, 7)[..59], worker[..59]);
    }

    #[test]
    fn ca_007_009_tokens_have_one_form() {
        // CA-007, CA-009
        let token = join_token(ClusterId(0), NodeRole::Worker, 0, 7);
        assert!(is_well_formed(&token) && is_well_formed(&token.replace("-1-", "-2-1-")));
        let short = &token[..token.len() - 1];
        let wrong = [
            "invalidtoken",
            "SWMTKN-1-short",
            short,
            &token.replace("-1-", "-2-"),
            &token.replace("-1-", "-0-"),
        ];
        for text in wrong {
            assert!(!is_well_formed(text), "{text}");
        }
    }

    #[test]
    fn unlock_keys_have_one_form() {
        let key = unlock_key(ClusterId(0), 1, 7);
        assert!(is_unlock_key(&key) && key.len() == 52, "{key}");
        assert_ne!(key, unlock_key(ClusterId(0), 2, 7));
        for text in ["", "SWMKEY-2-abcd", "SWMKEY-1-ab cd", "SWMKEY-1-abcde"] {
            assert!(!is_unlock_key(text), "{text}");
        }
    }

    #[test]
    fn digests_are_printed_in_base_16() {
        assert_eq!(hexadecimal("z"), format!("{:064x}", 35));
        assert_eq!(hexadecimal("10z"), format!("{:064x}", 36 * 36 + 35));
    }
}
