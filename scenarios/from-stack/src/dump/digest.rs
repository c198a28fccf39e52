//! The digest of a value: `(digest-SALT-MAC)`, where the MAC is the first half of its HMAC-SHA-256.
//!
//! Each digest has the salt of its dump, so it can still be compared after the dump was split, joined or imported. With a
//! key, the salt is followed by `k` and a MAC of nothing, which shows whether a key is the right one.
use std::sync::{Mutex, PoisonError};

use dumps::secrets::DIGEST_START;
use ring::hmac;
use ring::rand::{SecureRandom, SystemRandom};
use sim_core::kernel::SortedMap;

/// The environment variable with a key for the digests. The key is not stored in the dump.
pub const KEY_VARIABLE: &str = "SWARM_SIM_DUMP_KEY";

const KEYED: char = 'k';
const SALT_BYTES: usize = 8;
const MAC_BYTES: usize = 16;
const CHECK_BYTES: usize = 4;

/// Computes the digests of one dump.
#[derive(Debug)]
pub struct Digests {
    /// The salt, as digests show it.
    salt: String,
    key: hmac::Key,
    /// If set, each digest is shown as its number in here.
    numbers: Option<Mutex<SortedMap<String, usize>>>,
}

impl Digests {
    /// With a random salt. None if the system has no random numbers.
    #[must_use]
    pub fn with_new_salt(key: Option<&str>) -> Option<Self> {
        let mut salt = [0; SALT_BYTES];
        SystemRandom::new().fill(&mut salt).ok()?;
        Some(Digests::new(&hex(&salt), key))
    }

    fn new(salt: &str, key: Option<&str>) -> Self {
        let mac_key = hmac::Key::new(hmac::HMAC_SHA256, [salt, key.unwrap_or_default()].concat().as_bytes());
        let check = hex(&hmac::sign(&mac_key, &[]).as_ref()[..CHECK_BYTES]);
        let salt = if key.is_some() { format!("{salt}{KEYED}{check}") } else { salt.to_owned() };
        Digests { salt, key: mac_key, numbers: None }
    }

    /// Numbers in place of digests: `(hidden-7)`. They only tell which values are equal, and are the same in every run.
    pub fn numbered() -> Self {
        Digests { numbers: Some(Mutex::default()), ..Digests::new("", None) }
    }

    /// The digests of an existing dump with this salt. None if the dump was made with a key, and `key` is another one.
    pub(super) fn of_salt(salt: &str, key: Option<&str>) -> Option<Self> {
        let digests = match salt.split_once(KEYED) {
            Some((salt, _)) => Digests::new(salt, key),
            None => Digests::new(salt, None),
        };
        (digests.salt == salt).then_some(digests)
    }

    /// The digest of a value. It covers the name, so that it does not show which variables have the same password.
    /// Traefik compares labels whatever the case of their names.
    pub(super) fn of(&self, name: &str, value: impl AsRef<[u8]>) -> String {
        let mut context = hmac::Context::with_key(&self.key);
        context.update(format!("{}:{}", name.len(), name.to_ascii_lowercase()).as_bytes());
        context.update(value.as_ref());
        let mac = hex(&context.sign().as_ref()[..MAC_BYTES]);
        let Some(numbers) = &self.numbers else { return format!("{DIGEST_START}{}-{mac})", self.salt) };
        let mut numbers = numbers.lock().unwrap_or_else(PoisonError::into_inner);
        let next = numbers.len() + 1;
        format!("(hidden-{})", numbers.entry(mac).or_insert(next))
    }
}

/// The digest in a value of a dump, and its salt.
pub(super) fn find(value: &str) -> Option<(&str, &str)> {
    let rest = &value[value.find(DIGEST_START)?..];
    let digest = &rest[..=rest.find(')')?];
    let (salt, mac) = digest[DIGEST_START.len()..digest.len() - 1].split_once('-')?;
    (mac.len() == 2 * MAC_BYTES).then_some((digest, salt))
}

fn hex(bytes: &[u8]) -> String {
    let digits = bytes.iter().flat_map(|byte| [byte >> 4, byte & 15]);
    digits.filter_map(|digit| char::from_digit(digit.into(), 16)).collect()
}
