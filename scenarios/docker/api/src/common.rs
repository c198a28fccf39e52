//! Values that many objects have.
use std::collections::BTreeMap;
use std::fmt;

use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::{FromJson, ReadError, Scalars, read};

/// A map of strings, such as labels or options.
pub type Pairs = BTreeMap<String, String>;

objects! {
    /// A driver and its options.
    struct Driver {
        /// Its name.
        "Name" name: String,
        /// Its options.
        "Options" options: Pairs,
    }
}

objects! {
    /// The fields that the specs of all objects have.
    struct Annotations {
        /// The name.
        "Name" name: String,
        /// The labels.
        "Labels" labels: Pairs,
    }
}

/// The version of an object.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Version {
    /// A number that each change raises.
    #[serde(rename = "Index")]
    pub index: u64,
}

impl FromJson for Version {
    fn read(&mut self, value: &Value, scalars: Scalars) -> Result<(), ReadError> {
        read::fields(&mut [("Index", &mut self.index as &mut dyn FromJson)], value, scalars)
    }
}

impl<'de> Deserialize<'de> for Version {
    fn deserialize<D: serde::Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        read::deserialize(deserializer)
    }
}

/// Bytes that are only stored and shown, and so stay in Base64.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(transparent)]
pub struct Base64(String);

impl Base64 {
    /// The encoded text.
    #[must_use]
    pub fn as_str(&self) -> &str {
        &self.0
    }
}

impl FromJson for Base64 {
    fn read(&mut self, value: &Value, scalars: Scalars) -> Result<(), ReadError> {
        FromJson::read(&mut Vec::<u8>::new(), value, scalars)?;
        self.0.read(value, scalars)
    }
}

/// A duration in nanoseconds. The client accepts negative ones.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Nanoseconds(pub i64);

impl FromJson for Nanoseconds {
    fn read(&mut self, value: &Value, scalars: Scalars) -> Result<(), ReadError> {
        self.0.read(value, scalars)
    }
}

/// As Go prints it: `1m30s`, `1h0m0s`, `1.5ms`.
impl fmt::Display for Nanoseconds {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let nanos = self.0.unsigned_abs();
        let decimal = |number: u64, unit: u64| {
            let fraction = format!("{:0width$}", number % unit, width = unit.ilog10() as usize);
            let text = format!("{}.{fraction}", number / unit);
            text.trim_end_matches('0').trim_end_matches('.').to_owned()
        };
        write!(f, "{}", if self.0 < 0 { "-" } else { "" })?;
        match nanos {
            0 => write!(f, "0s"),
            1..1_000 => write!(f, "{nanos}ns"),
            1_000..1_000_000 => write!(f, "{}µs", decimal(nanos, 1_000)),
            1_000_000..1_000_000_000 => write!(f, "{}ms", decimal(nanos, 1_000_000)),
            _ => {
                let minutes = nanos / 60_000_000_000;
                if minutes >= 60 {
                    write!(f, "{}h", minutes / 60)?;
                }
                if minutes > 0 {
                    write!(f, "{}m", minutes % 60)?;
                }
                write!(f, "{}s", decimal(nanos % 60_000_000_000, 1_000_000_000))
            }
        }
    }
}
