//! How to fix a key or a type that the format does not allow.
use super::{Format, Path, Schema, Type};
use crate::error::Help;
use crate::preprocessed::RENDER;
use crate::value::{Node, Value};

/// Help for a value of the wrong type.
pub(super) fn of_type(schema: &Schema, node: &Node, path: &Path<'_>) -> Help {
    let wants = |wanted: Type| schema.types.contains(&wanted);
    match &node.value {
        Value::Int(_) | Value::Float(_) if matches!(schema.format, Some(Format::Duration)) => {
            of_format(Format::Duration)
        }
        Value::Int(_) | Value::Float(_) if matches!(path, Path::Key(_, "memory")) => {
            Help::new("size", "", "write a number with a unit, such as `512M`")
        }
        Value::Null if wants(Type::Map) || wants(Type::List) => {
            Help::new("empty", "", "give the key a value, or remove it")
        }
        Value::Bool(_) | Value::Int(_) | Value::Float(_) if wants(Type::Text) => {
            Help::new("quote", "", format!("write the value in quotes: '{}'", node.value))
        }
        Value::Text(text) if wants(Type::Integer) || wants(Type::Number) => {
            let is_number = text.parse::<f64>().is_ok();
            if is_number {
                Help::new("number", "", format!("write the number without quotes: {text}"))
            } else {
                Help::default()
            }
        }
        Value::Text(text) if wants(Type::Boolean) => match text.to_lowercase().as_str() {
            "y" | "yes" | "on" | "true" => Help::new("write", "true", "write true"),
            "n" | "no" | "off" | "false" => Help::new("write", "false", "write false"),
            _ => Help::new("boolean", "", "write true or false"),
        },
        Value::Map(_) if wants(Type::List) => Help::new("list", "", "write a list, such as `[one, two]`"),
        Value::Null
        | Value::Bool(_)
        | Value::Int(_)
        | Value::Float(_)
        | Value::Text(_)
        | Value::Time(_)
        | Value::List(_)
        | Value::Map(_) => Help::default(),
    }
}

/// Help for a key that the format does not have, or not in this version.
pub(super) fn of_key(schema: &Schema, key: &str, value: &Node, minor: u8) -> Help {
    let since = schema.keys.iter().filter(|known| known.name == key).map(|known| known.since).min();
    let pattern_since =
        |key: &str| schema.others.iter().filter(|others| (others.fits)(key)).map(|others| others.since).min();
    if let Some(since) = since.or_else(|| pattern_since(key)) {
        let text =
            format!("`{key}` needs version '3.{since}' or newer; without a `version`, the newest is used");
        return Help::new("newer", &format!("3.{since}"), text);
    }
    let has = |schema: &Schema, key| schema.keys.iter().any(|known| known.is(key, minor));
    let is_service = value.get("image").or(value.get("build")).is_some();
    let below = match key {
        _ if is_service && has(schema, "services") => Some("services"),
        "replicas" | "mode" | "placement" | "resources" | "restart_policy" | "update_config"
        | "rollback_config" | "endpoint_mode" => Some("deploy").filter(|deploy| has(schema, deploy)),
        _ => None,
    };
    if let Some(parent) = below {
        return Help::new("move", parent, format!("move it under `{parent}:`"));
    } else if is_service && schema.keys.is_empty() {
        return Help::new("rename", "", "use only letters from a to z, digits, `.`, `_` and `-` in the name");
    }
    if let Some(name) = similar_key(schema, key, minor) {
        return Help::new("write", name, format!("did you mean `{name}`?"));
    }
    match key {
        "include" => Help::new(
            "include",
            key,
            format!(
                "only `docker compose` knows `include`: remove it and give each file with its own `-c`, or {RENDER}"
            ),
        ),
        "name" | "profiles" | "scale" | "devices" | "content" | "pull_policy" => {
            Help::new("compose-only", key, format!("only `docker compose` knows `{key}`: remove it"))
        }
        _ if pattern_since("x-").is_some_and(|since| since <= minor) => {
            Help::new("misplaced", key, "check its indentation, remove the key, or begin its name with `x-`")
        }
        _ => Help::new("misplaced", key, "check its indentation, or remove the key"),
    }
}

/// The key of version 3.`minor` that is closest to a misspelt one, with at most one edit for every three characters.
fn similar_key(schema: &Schema, key: &str, minor: u8) -> Option<&'static str> {
    let known = schema.keys.iter().filter(|known| (known.since..=known.until).contains(&minor));
    let (distance, name) =
        known.map(|known| (strsim::damerau_levenshtein(key, known.name), known.name)).min()?;
    (distance <= (key.len() / 3).max(1)).then_some(name)
}

/// Help for a string in the wrong format.
pub(super) fn of_format(format: Format) -> Help {
    match format {
        Format::Ports => Help::new("ports", "", "write `PUBLISHED:TARGET`, such as `8080:80` or `53:53/udp`"),
        Format::Duration => Help::new("duration", "", "write a number with a unit, such as `10s` or `1m30s`"),
    }
}
