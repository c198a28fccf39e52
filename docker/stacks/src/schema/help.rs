//! How to fix a key or a type that the format does not allow.
use super::{Format, Schema, Type};
use crate::preprocessed::RENDER;
use crate::value::{Node, Value};

/// Help for a value of the wrong type.
pub(super) fn of_type(schema: &Schema, node: &Node) -> String {
    let wants = |wanted: Type| schema.types.contains(&wanted);
    match &node.value {
        Value::Int(_) | Value::Float(_) if matches!(schema.format, Some(Format::Duration)) => {
            of_format(Format::Duration)
        }
        Value::Null if wants(Type::Map) || wants(Type::List) => {
            "give the key a value, or remove it".to_owned()
        }
        Value::Bool(_) | Value::Int(_) | Value::Float(_) if wants(Type::Text) => {
            format!("write the value in quotes: '{}'", node.value)
        }
        Value::Text(text) if wants(Type::Integer) || wants(Type::Number) => {
            let is_number = text.parse::<f64>().is_ok();
            if is_number { format!("write the number without quotes: {text}") } else { String::new() }
        }
        Value::Text(text) if wants(Type::Boolean) => match text.to_lowercase().as_str() {
            "y" | "yes" | "on" | "true" => "write true".to_owned(),
            "n" | "no" | "off" | "false" => "write false".to_owned(),
            _ => "write true or false".to_owned(),
        },
        Value::Map(_) if wants(Type::List) => "write a list, such as `[one, two]`".to_owned(),
        Value::Null
        | Value::Bool(_)
        | Value::Int(_)
        | Value::Float(_)
        | Value::Text(_)
        | Value::Time(_)
        | Value::List(_)
        | Value::Map(_) => String::new(),
    }
}

/// Help for a key that the format does not have, or not in this version.
pub(super) fn of_key(schema: &Schema, key: &str, minor: u8) -> String {
    let since = schema.keys.iter().filter(|known| known.name == key).map(|known| known.since).min();
    let since_as =
        |key: &str| schema.others.iter().filter(|others| (others.fits)(key)).map(|others| others.since).min();
    if let Some(since) = since.or_else(|| since_as(key)) {
        return format!(
            "`{key}` needs version '3.{since}' or newer; without a `version`, the newest is used"
        );
    }
    let known = schema.keys.iter().filter(|known| (known.since..=known.until).contains(&minor));
    let distance = |name: &str| strsim::damerau_levenshtein(key, name);
    match known.map(|known| (distance(known.name), known.name)).min() {
        Some((distance, name)) if distance <= (key.len() / 3).max(1) => format!("did you mean `{name}`?"),
        _ if key == "include" => {
            format!("this file needs `docker compose config` for its `include`: {RENDER}")
        }
        _ if matches!(key, "name" | "profiles" | "scale" | "devices" | "content" | "pull_policy") => {
            format!("only `docker compose` knows `{key}`: remove it")
        }
        _ if since_as("x-").is_some_and(|since| since <= minor) => {
            "remove the key, or begin its name with `x-`".to_owned()
        }
        _ => "remove the key".to_owned(),
    }
}

/// Help for a string in the wrong format.
pub(super) fn of_format(format: Format) -> String {
    match format {
        Format::Ports => "write `PUBLISHED:TARGET`, such as `8080:80` or `53:53/udp`".to_owned(),
        Format::Duration => "write a number with a unit, such as `10s` or `1m30s`".to_owned(),
    }
}
