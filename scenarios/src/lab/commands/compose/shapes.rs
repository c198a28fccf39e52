//! Checks the shapes of the ports, volumes and networks in a Compose file.
use serde_json::Value;

const PORT_KEYS: &str = "name mode host_ip target published protocol app_protocol";
const VOLUME_KEYS: &str = "type source target read_only consistency bind volume tmpfs image";
const VOLUME_TYPES: &str = "bind volume tmpfs cluster npipe image";

/// The first mistake in the ports, volumes and networks of a file, and the key of its hint.
pub(super) fn mistake(file: &Value) -> Option<(String, &'static str)> {
    let is_misshapen = |section: &&str| !file[*section].is_null() && !file[*section].is_object();
    if let Some(section) = ["volumes", "networks"].into_iter().find(is_misshapen) {
        return Some((format!("{section} must be a mapping"), "shell-compose-mapping"));
    }
    file["services"].as_object()?.iter().find_map(|(name, service)| {
        if !service["network_mode"].is_null()
            && service["networks"].as_array().map_or(service["networks"].is_object(), |all| !all.is_empty())
        {
            let problem = format!("service {name} declares mutually exclusive `network_mode` and `networks`");
            return Some((problem, "shell-compose-either"));
        }
        let is_single =
            |key: &&str| service[*key].is_string() || *key != "networks" && service[*key].is_object();
        if let Some(key) = ["ports", "volumes", "networks"].into_iter().find(is_single) {
            return Some((format!("services.{name}.{key} must be a list"), "shell-compose-list"));
        }
        [("ports", PORT_KEYS), ("volumes", VOLUME_KEYS)].into_iter().find_map(|(list, known)| {
            service[list].as_array()?.iter().enumerate().find_map(|(index, item)| {
                let (problem, hint) = mistake_in_item(item, known, list == "volumes")?;
                Some((format!("services.{name}.{list}.{index} {problem}"), hint))
            })
        })
    })
}

/// The mistake in the long form of a port or volume, and the key of its hint. `known` has its keys, separated by spaces.
fn mistake_in_item(item: &Value, known: &str, is_volume: bool) -> Option<(String, &'static str)> {
    let is_among = |word: &str, words: &str| words.split(' ').any(|known| known == word);
    let unknown = item.as_object()?.keys().find(|key| !is_among(key, known) && !key.starts_with("x-"));
    if item["target"].is_null() {
        Some(("has no target".to_owned(), "shell-compose-target"))
    } else if let Some(key) = unknown {
        Some((format!("Additional property {key} is not allowed"), "shell-compose-unknown"))
    } else if is_volume && !item["type"].as_str().is_some_and(|kind| is_among(kind, VOLUME_TYPES)) {
        Some(("has no valid type".to_owned(), "shell-compose-mount"))
    } else if item["type"] == "bind" && item["source"].is_null() {
        Some(("has no source".to_owned(), "shell-compose-mount"))
    } else {
        None
    }
}
