//! FNV-1a 64 digests of the trace and of component state.
use std::fmt::{self, Write as _};

use super::{SimDuration, SimTime};

/// A running FNV-1a 64 hash over fixed-width fields.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Digest(u64);

const OFFSET_BASIS: u64 = 0xcbf2_9ce4_8422_2325;
const PRIME: u64 = 0x0000_0100_0000_01b3;

/// Its powers. A zero byte only multiplies the hash by the prime, and most numbers begin with several.
const POWERS: [u64; 9] = {
    let mut powers = [1_u64; 9];
    let mut exponent = 1;
    while exponent < powers.len() {
        powers[exponent] = powers[exponent - 1].wrapping_mul(PRIME);
        exponent += 1;
    }
    powers
};

/// Ends a text of unknown length. UTF-8 never contains this byte.
const END_OF_TEXT: u8 = 0xff;

impl fmt::Write for Digest {
    fn write_str(&mut self, text: &str) -> fmt::Result {
        self.bytes(text.as_bytes());
        Ok(())
    }
}

impl Default for Digest {
    fn default() -> Self {
        Digest::new()
    }
}

impl Digest {
    /// A digest to which nothing has been added.
    #[must_use]
    pub const fn new() -> Self {
        Digest(OFFSET_BASIS)
    }

    /// The hash of everything added so far.
    #[must_use]
    pub const fn finish(self) -> u64 {
        self.0
    }

    /// The hash as a part of a sum over a set. Sums over `finish` can be equal although two numbers have changed,
    /// because the last bytes only shift the hash.
    #[must_use]
    pub(crate) const fn summand(self) -> u64 {
        let mut hash = self.0;
        hash = (hash ^ (hash >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        hash = (hash ^ (hash >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        hash ^ (hash >> 31)
    }

    /// Adds raw bytes without their length.
    pub fn bytes(&mut self, bytes: &[u8]) {
        for byte in bytes {
            self.0 = (self.0 ^ u64::from(*byte)).wrapping_mul(PRIME);
        }
    }

    /// Adds eight bytes.
    pub fn u64(&mut self, value: u64) {
        self.number(value, 8);
    }

    /// Adds eight bytes.
    pub fn i64(&mut self, value: i64) {
        self.bytes(&value.to_le_bytes());
    }

    /// Adds four bytes.
    pub fn u32(&mut self, value: u32) {
        self.number(u64::from(value), 4);
    }

    /// Adds the lowest bytes of a number, the lowest first. The others are zero.
    fn number(&mut self, mut value: u64, mut length: usize) {
        while value != 0 {
            self.0 = (self.0 ^ (value & 0xff)).wrapping_mul(PRIME);
            value >>= 8;
            length -= 1;
        }
        self.0 = self.0.wrapping_mul(POWERS[length]);
    }

    /// Adds one byte.
    pub fn u8(&mut self, value: u8) {
        self.bytes(&[value]);
    }

    /// Adds one byte.
    pub fn bool(&mut self, value: bool) {
        self.u8(u8::from(value));
    }

    /// Adds a point in time.
    pub fn time(&mut self, time: SimTime) {
        self.u64(time.as_nanos());
    }

    /// Adds a span of time.
    pub fn duration(&mut self, span: SimDuration) {
        self.u64(span.as_nanos());
    }

    /// Adds a text with its length.
    pub fn text(&mut self, text: &str) {
        self.u64(text.len() as u64);
        self.bytes(text.as_bytes());
    }

    /// Adds a text, and then a byte that no text contains.
    pub fn terminated_text(&mut self, text: &str) {
        self.write_str(text).expect("writing to a digest cannot fail");
        self.u8(END_OF_TEXT);
    }

    /// Adds the `Debug` text of a value. Meant for values with many fields that are rarely hashed.
    pub fn debug(&mut self, value: &impl fmt::Debug) {
        write!(self, "{value:?}").expect("writing to a digest cannot fail");
        self.u8(END_OF_TEXT);
    }

    /// Adds a length, then every item in the order given.
    pub fn sequence<T: StateDigest>(&mut self, items: impl ExactSizeIterator<Item = T>) {
        self.u64(items.len() as u64);
        for item in items {
            item.digest(self);
        }
    }
}

/// State that is part of the state hash. `#[derive(StateDigest)]` adds all fields in order, except those that an
/// attribute leaves out with a reason. Implementations by hand destructure without `..`, so that a new field does not
/// compile until it is either hashed or left out on purpose.
pub trait StateDigest {
    /// Adds the whole state.
    fn digest(&self, digest: &mut Digest);
}

impl<T: StateDigest + ?Sized> StateDigest for &T {
    fn digest(&self, digest: &mut Digest) {
        (**self).digest(digest);
    }
}

impl<T: StateDigest + ?Sized> StateDigest for std::sync::Arc<T> {
    fn digest(&self, digest: &mut Digest) {
        (**self).digest(digest);
    }
}

impl<T: StateDigest + ?Sized> StateDigest for Box<T> {
    fn digest(&self, digest: &mut Digest) {
        (**self).digest(digest);
    }
}

impl<T: StateDigest> StateDigest for Option<T> {
    fn digest(&self, digest: &mut Digest) {
        digest.bool(self.is_some());
        if let Some(value) = self {
            value.digest(digest);
        }
    }
}

impl<T: StateDigest> StateDigest for [T] {
    fn digest(&self, digest: &mut Digest) {
        digest.sequence(self.iter());
    }
}

impl<T: StateDigest> StateDigest for Vec<T> {
    fn digest(&self, digest: &mut Digest) {
        self.as_slice().digest(digest);
    }
}

impl<A: StateDigest, B: StateDigest> StateDigest for (A, B) {
    fn digest(&self, digest: &mut Digest) {
        self.0.digest(digest);
        self.1.digest(digest);
    }
}

impl<K: StateDigest, V: StateDigest> StateDigest for std::collections::BTreeMap<K, V> {
    fn digest(&self, digest: &mut Digest) {
        digest.sequence(self.iter());
    }
}

impl<T: StateDigest> StateDigest for std::collections::BTreeSet<T> {
    fn digest(&self, digest: &mut Digest) {
        digest.sequence(self.iter());
    }
}

impl<T: StateDigest> StateDigest for std::collections::VecDeque<T> {
    fn digest(&self, digest: &mut Digest) {
        digest.sequence(self.iter());
    }
}

macro_rules! digest_plain {
    ($($type:ty => $method:ident),* $(,)?) => {$(
        impl StateDigest for $type {
            fn digest(&self, digest: &mut Digest) {
                digest.$method(*self);
            }
        }
    )*};
}

digest_plain!(u64 => u64, i64 => i64, u32 => u32, u8 => u8, bool => bool, SimTime => time, SimDuration => duration);

impl StateDigest for usize {
    fn digest(&self, digest: &mut Digest) {
        digest.u64(*self as u64);
    }
}

impl StateDigest for u16 {
    fn digest(&self, digest: &mut Digest) {
        digest.u32(u32::from(*self));
    }
}

impl StateDigest for i32 {
    fn digest(&self, digest: &mut Digest) {
        digest.i64(i64::from(*self));
    }
}

impl StateDigest for std::net::Ipv4Addr {
    fn digest(&self, digest: &mut Digest) {
        digest.u32(self.to_bits());
    }
}

impl StateDigest for str {
    fn digest(&self, digest: &mut Digest) {
        digest.text(self);
    }
}

impl StateDigest for String {
    fn digest(&self, digest: &mut Digest) {
        digest.text(self);
    }
}

impl StateDigest for std::borrow::Cow<'_, str> {
    fn digest(&self, digest: &mut Digest) {
        digest.text(self);
    }
}

/// A value that is digested by its `Debug` text.
pub(crate) struct DebugText<T>(pub(crate) T);

impl<T: fmt::Debug> StateDigest for DebugText<T> {
    fn digest(&self, digest: &mut Digest) {
        digest.debug(&self.0);
    }
}

/// Like [`DebugText`], but each new name in the text is replaced by the old one next to it, so that renaming a type or a
/// field does not change any hash.
pub(crate) struct Renamed<'a, T>(pub(crate) T, pub(crate) &'a [(&'a str, &'a str)]);

impl<T: fmt::Debug> StateDigest for Renamed<'_, T> {
    fn digest(&self, digest: &mut Digest) {
        let Self(value, names) = self;
        let text = names.iter().fold(format!("{value:?}"), |text, (new, old)| text.replace(new, old));
        digest.bytes(text.as_bytes());
        digest.u8(END_OF_TEXT);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kernel::StateDigest;

    #[test]
    fn matches_the_published_fnv_1a_test_vectors() {
        let hash = |text: &str| hash(|digest| digest.bytes(text.as_bytes()));
        assert_eq!(hash(""), 0xcbf2_9ce4_8422_2325);
        assert_eq!(hash("a"), 0xaf63_dc4c_8601_ec8c);
        assert_eq!(hash("foobar"), 0x8594_4171_f739_67e8);
    }

    #[test]
    fn numbers_add_all_their_bytes() {
        for value in [0, 1, 255, 256, 0x1_0000, 0xff_0000_0001, u64::MAX - 1, u64::MAX] {
            let bytes = value.to_le_bytes();
            assert_eq!(hash(|digest| digest.u64(value)), hash(|digest| digest.bytes(&bytes)), "{value}");
            let low = value as u32;
            let bytes = low.to_le_bytes();
            assert_eq!(hash(|digest| digest.u32(low)), hash(|digest| digest.bytes(&bytes)), "{low}");
        }
    }

    fn digest_of(state: &impl StateDigest) -> u64 {
        let mut digest = Digest::new();
        state.digest(&mut digest);
        digest.finish()
    }

    fn hash(add: impl FnOnce(&mut Digest)) -> u64 {
        let mut digest = Digest::new();
        add(&mut digest);
        digest.finish()
    }

    #[derive(Debug, StateDigest)]
    struct Shelf<T> {
        number: u16,
        #[digest(skip = "follows from the books")]
        _width: f64,
        books: Vec<T>,
        #[digest(value = owner.as_deref().map_or(0, str::len))]
        owner: Option<String>,
        #[digest(list = loans.iter().map(|(reader, _)| reader))]
        loans: Vec<(u32, bool)>,
        #[digest(items)]
        marks: [u8; 2],
        #[digest(debug = (color, number))]
        color: Option<char>,
    }

    #[test]
    fn a_struct_adds_its_fields_in_order() {
        let shelf = Shelf {
            number: 7,
            _width: 1.5,
            books: vec![true, false],
            owner: Some("Ada".to_owned()),
            loans: vec![(5, true)],
            marks: [1, 2],
            color: Some('r'),
        };
        let by_hand = hash(|digest| {
            digest.u32(7);
            digest.u64(2);
            digest.bool(true);
            digest.bool(false);
            digest.u64(3);
            digest.u64(1);
            digest.u32(5);
            digest.u8(1);
            digest.u8(2);
            digest.debug(&(Some('r'), 7));
        });
        assert_eq!(digest_of(&shelf), by_hand);
    }

    #[derive(StateDigest)]
    enum Door {
        Open,
        Ajar(i32, #[digest(skip = "only a remark")] &'static str),
        Locked { key: Box<str>, turns: u8 },
    }

    #[test]
    fn an_enum_adds_the_position_of_its_variant_first() {
        assert_eq!(digest_of(&Door::Open), hash(|digest| digest.u8(0)));
        let ajar = hash(|digest| {
            digest.u8(1);
            digest.i64(-3);
        });
        assert_eq!(digest_of(&Door::Ajar(-3, "squeaks")), ajar);
        assert!(matches!(Door::Ajar(-3, "squeaks"), Door::Ajar(_, "squeaks")));
        let locked = hash(|digest| {
            digest.u8(2);
            digest.text("brass");
            digest.u8(2);
        });
        assert_eq!(digest_of(&Door::Locked { key: "brass".into(), turns: 2 }), locked);
    }

    #[derive(Debug, StateDigest)]
    #[digest(debug)]
    struct Note {
        _text: &'static str,
    }

    #[derive(Debug, StateDigest)]
    #[digest(value = Renamed(self, &[("Letter", "Note")]))]
    struct Letter {
        _text: &'static str,
    }

    #[test]
    fn a_whole_type_can_be_digested_as_text() {
        let text = hash(|digest| digest.debug(&format_args!("Note {{ _text: \"hi\" }}")));
        assert_eq!(digest_of(&Note { _text: "hi" }), text);
        assert_eq!(digest_of(&Letter { _text: "hi" }), text);
    }
}
