//! Reads JSON by the rules of Go's `encoding/json`, as a Docker engine does: field names match in any case, `null` is the
//! default, and unknown fields are ignored.
//!
//! There is no derived `Deserialize`. One function reads all structs, which keeps the build short.
use std::collections::BTreeMap;
use std::fmt;
use std::str::FromStr;

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use serde::{Deserialize, Deserializer, Serializer};
use serde_json::Value;

/// Reads a JSON text.
///
/// # Errors
/// If it is not JSON, or a value has the wrong type.
pub fn from_str<T: FromJson + Default>(text: &str) -> Result<T, ReadError> {
    from_value(&serde_json::from_str(text).map_err(|error| ReadError::Syntax(error.to_string()))?)
}

/// Reads a JSON value.
///
/// # Errors
/// If a value has the wrong type.
pub fn from_value<T: FromJson + Default>(value: &Value) -> Result<T, ReadError> {
    from_value_with(value, Scalars::Typed)
}

/// Reads a value whose numbers and booleans may be strings.
///
/// # Errors
/// If a value has the wrong type.
pub fn from_value_with<T: FromJson + Default>(value: &Value, scalars: Scalars) -> Result<T, ReadError> {
    let mut object = T::default();
    read_unless_null(&mut object, value, scalars)?;
    Ok(object)
}

/// A type of the API.
pub trait FromJson {
    /// Overwrites the parts of `self` that `value` has.
    ///
    /// # Errors
    /// If a value has the wrong type.
    fn read(&mut self, value: &Value, scalars: Scalars) -> Result<(), ReadError>;
}

/// How numbers and booleans are written.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Scalars {
    /// As in JSON.
    Typed,
    /// As strings, as they come from a YAML parser that leaves the types to the reader.
    Strings,
}

/// Why JSON cannot be read. It never quotes a value, which could be secret.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum ReadError {
    /// The text is not JSON. The message has the line and the column.
    Syntax(String),
    /// A value has the wrong type.
    WrongType {
        /// The keys and list indices that lead to the value, outermost first.
        path: Vec<String>,
        /// The right type, such as `a list`.
        expected: &'static str,
    },
}

impl fmt::Display for ReadError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            ReadError::Syntax(message) => f.write_str(message),
            ReadError::WrongType { path, expected } if path.is_empty() => write!(f, "expected {expected}"),
            ReadError::WrongType { path, expected } => write!(f, "{}: expected {expected}", path.join(".")),
        }
    }
}

impl std::error::Error for ReadError {}

fn wrong_type(expected: &'static str) -> ReadError {
    ReadError::WrongType { path: Vec::new(), expected }
}

fn read_unless_null(target: &mut dyn FromJson, value: &Value, scalars: Scalars) -> Result<(), ReadError> {
    if value.is_null() { Ok(()) } else { target.read(value, scalars) }
}

/// Reads a field or list item, and adds its key to the path of an error.
fn read_child(
    target: &mut dyn FromJson,
    key: &dyn fmt::Display,
    value: &Value,
    scalars: Scalars,
) -> Result<(), ReadError> {
    read_unless_null(target, value, scalars).map_err(|mut error| {
        if let ReadError::WrongType { path, .. } = &mut error {
            path.insert(0, key.to_string());
        }
        error
    })
}

/// Reads the fields of a struct, which are given with their JSON names.
pub(crate) fn fields(
    fields: &mut [(&str, &mut dyn FromJson)],
    value: &Value,
    scalars: Scalars,
) -> Result<(), ReadError> {
    for (key, value) in value.as_object().ok_or(wrong_type("an object"))? {
        if let Some((_, field)) = fields.iter_mut().find(|(name, _)| name.eq_ignore_ascii_case(key)) {
            read_child(*field, key, value, scalars)?;
        }
    }
    Ok(())
}

/// The `Deserialize` of all structs.
pub(crate) fn deserialize<'de, T: FromJson + Default, D: Deserializer<'de>>(
    deserializer: D,
) -> Result<T, D::Error> {
    from_value(&Value::deserialize(deserializer)?).map_err(serde::de::Error::custom)
}

pub(crate) fn serialize_base64<S: Serializer>(bytes: &[u8], serializer: S) -> Result<S::Ok, S::Error> {
    serializer.serialize_str(&BASE64_STANDARD.encode(bytes))
}

/// `typed` is the value if JSON has it in the right type.
fn scalar<T: FromStr>(typed: Option<T>, value: &Value, scalars: Scalars) -> Option<T> {
    typed.or_else(|| value.as_str().filter(|_| scalars == Scalars::Strings)?.parse().ok())
}

macro_rules! scalars {
    ($($type:ty, $expected:literal, $typed:expr;)*) => {$(
        impl FromJson for $type {
            fn read(&mut self, value: &Value, scalars: Scalars) -> Result<(), ReadError> {
                let typed: fn(&Value) -> Option<$type> = $typed;
                *self = scalar(typed(value), value, scalars).ok_or(wrong_type($expected))?;
                Ok(())
            }
        }
    )*};
}

scalars! {
    bool, "true or false", Value::as_bool;
    i64, "a whole number", Value::as_i64;
    u64, "a whole number that is not negative", Value::as_u64;
    u32, "a whole number from 0 to 4294967295", |value| value.as_u64()?.try_into().ok();
    u16, "a whole number from 0 to 65535", |value| value.as_u64()?.try_into().ok();
    f32, "a number", |value| value.as_f64().map(|number| number as f32);
    String, "a string", |value| value.as_str().map(str::to_owned);
}

/// Bytes are a Base64 string.
impl FromJson for Vec<u8> {
    fn read(&mut self, value: &Value, _: Scalars) -> Result<(), ReadError> {
        let bytes = value.as_str().and_then(|text| BASE64_STANDARD.decode(text).ok());
        *self = bytes.ok_or(wrong_type("a Base64 string"))?;
        Ok(())
    }
}

/// Any JSON, for parts of a request that are only stored and shown.
impl FromJson for Value {
    fn read(&mut self, value: &Value, _: Scalars) -> Result<(), ReadError> {
        value.clone_into(self);
        Ok(())
    }
}

impl<T: FromJson + Default> FromJson for Option<T> {
    fn read(&mut self, value: &Value, scalars: Scalars) -> Result<(), ReadError> {
        self.get_or_insert_default().read(value, scalars)
    }
}

impl<T: FromJson + Default> FromJson for Vec<T> {
    fn read(&mut self, value: &Value, scalars: Scalars) -> Result<(), ReadError> {
        self.clear();
        for (index, value) in value.as_array().ok_or(wrong_type("a list"))?.iter().enumerate() {
            let mut item = T::default();
            read_child(&mut item, &index, value, scalars)?;
            self.push(item);
        }
        Ok(())
    }
}

/// The keys of a map are data, and keep their case.
impl<T: FromJson + Default> FromJson for BTreeMap<String, T> {
    fn read(&mut self, value: &Value, scalars: Scalars) -> Result<(), ReadError> {
        for (key, value) in value.as_object().ok_or(wrong_type("an object"))? {
            let mut item = T::default();
            read_child(&mut item, key, value, scalars)?;
            self.insert(key.clone(), item);
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::{SecretSpec, ServiceSpec};

    #[test]
    fn field_names_match_in_any_case_but_keys_of_maps_stay() {
        let text = r#"{"name": "web", "LABELS": {"name": "x"}, "UpdateConfig": null, "Unknown": 1,
            "mode": {"global": {}}, "taskTemplate": {"containerSpec": {"dnsconfig": {"options": ["a"]}}}}"#;
        let spec: ServiceSpec = from_str(text).unwrap();
        let expected = json!({"Name": "web", "Labels": {"name": "x"}, "Mode": {"Global": {}},
            "TaskTemplate": {"ContainerSpec": {"DNSConfig": {"Options": ["a"]}}}});
        assert_eq!(json!(spec), expected);
    }

    #[test]
    fn an_error_has_the_path_and_not_the_value() {
        let error = |text| from_str::<ServiceSpec>(text).unwrap_err().to_string();
        assert_eq!(error("[]"), "expected an object");
        assert_eq!(
            error(r#"{"TaskTemplate": {"ContainerSpec": {"Env": "PASSWORD=x"}}}"#),
            "TaskTemplate.ContainerSpec.Env: expected a list"
        );
        assert_eq!(
            error(r#"{"EndpointSpec": {"Ports": [{}, {"TargetPort": -1}]}}"#),
            "EndpointSpec.Ports.1.TargetPort: expected a whole number from 0 to 4294967295"
        );
    }

    #[test]
    fn numbers_may_be_strings_only_on_request() {
        let value = json!({"Name": "7", "Mode": {"Replicated": {"Replicas": "3"}}});
        assert!(from_value::<ServiceSpec>(&value).is_err());
        let spec: ServiceSpec = from_value_with(&value, Scalars::Strings).unwrap();
        assert_eq!(json!(spec), json!({"Name": "7", "Mode": {"Replicated": {"Replicas": 3}}}));
    }

    #[test]
    fn bytes_are_base64() {
        let secret: SecretSpec = serde_json::from_str(r#"{"Data": "aGk="}"#).unwrap();
        assert_eq!(secret.data, b"hi");
        assert_eq!(json!(secret), json!({"Data": "aGk="}));
    }
}
