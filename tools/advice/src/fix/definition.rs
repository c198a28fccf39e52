//! Where the settings of a service are written, and how each kind of setting is spelled there.
use reports::analysis::fix::Edit;
use reports::analysis::places::Place;
use scenarios::edit::yaml::scalar;
use scenarios::shell::quote;
use scenarios::source_file::SourceValue;
use sim_core::model::{PortConfig, PublishMode, TransportProtocol};

use super::{flags, item, keys, removal, without_key};

/// Something that gives a service settings.
pub(super) enum Definition<'a> {
    /// The line of a `service create`.
    Create(Option<Place>),
    /// The line of a `service update`.
    Update(Option<Place>),
    /// A deployment of its stack.
    Stack {
        stack: &'a str,
        /// The line of the `stack deploy`.
        command: Option<Place>,
        /// The tops of its files. Those that take precedence come first.
        files: &'a [SourceValue<'a>],
        /// The entries of the service in these files.
        entries: Vec<SourceValue<'a>>,
    },
}

impl Definition<'_> {
    /// A setting with one value, as a flag with its `word` or as a key with its `yaml`.
    pub(super) fn setting(&self, (flag, word): (&str, &str), (path, yaml): (&str, &str)) -> Edit {
        match self {
            Definition::Create(place) | Definition::Update(place) => {
                flags(format!("{flag} {word}"), place.clone())
            }
            Definition::Stack { .. } => self.key(path, yaml),
        }
    }

    /// A flag of the command itself.
    pub(super) fn flag(&self, flag: &str) -> Edit {
        let (Definition::Create(place)
        | Definition::Update(place)
        | Definition::Stack { command: place, .. }) = self;
        flags(flag.to_owned(), place.clone())
    }

    /// Deletes what turns the health check off.
    pub(super) fn without_disabled_check(&self) -> Option<Edit> {
        match self {
            Definition::Create(place) | Definition::Update(place) => {
                Some(removal("--no-healthcheck".to_owned(), place.clone()))
            }
            Definition::Stack { entries, .. } => {
                entries.iter().find_map(|entry| without_key(*entry, "healthcheck.disable"))
            }
        }
    }

    /// Adds a port, or replaces the one with its number. `all` are the ports afterwards.
    pub(super) fn port(&self, port: &PortConfig, all: &[PortConfig]) -> Edit {
        match self {
            Definition::Create(place) => flags(format!("-p {}", port_word(port)), place.clone()),
            Definition::Update(place) => flags(format!("--publish-add {}", port_word(port)), place.clone()),
            Definition::Stack { .. } => self.list("ports", all.iter().map(port_yaml)),
        }
    }

    /// Removes a constraint, adds one, or both. `all` are the constraints afterwards.
    pub(super) fn constraint(&self, old: Option<&String>, new: Option<&String>, all: &[String]) -> Vec<Edit> {
        if let Definition::Stack { .. } = self {
            return vec![self.list("deploy.placement.constraints", all.iter().map(|text| scalar(text)))];
        }
        self.list_flags("--constraint", old, new)
    }

    /// Adds a placement preference. `all` are the preferences afterwards.
    pub(super) fn preference(&self, added: &str, all: &[String]) -> Edit {
        if let Definition::Stack { .. } = self {
            return self.list(
                "deploy.placement.preferences",
                all.iter().map(|label| format!("{{ spread: {} }}", scalar(label))),
            );
        }
        self.flag(&format!("{} {}", self.adding("--placement-pref"), quote(&format!("spread={added}"))))
    }

    /// Leaves a network, joins one, or both. `all` are the networks afterwards.
    pub(super) fn network(&self, old: Option<&String>, new: Option<&String>, all: &[String]) -> Vec<Edit> {
        let Definition::Stack { stack, files, .. } = self else {
            return self.list_flags("--network", old, new);
        };
        let key = |name| network_key(files, stack, name).unwrap_or(name);
        let mut edits = Vec::new();
        if self.written("networks").is_some_and(|(_, networks)| networks.is_table()) {
            // A list would lose the aliases.
            let place = self.place("networks");
            edits.extend(old.map(|old| removal(format!("networks.{}", key(old)), place.clone())));
            edits.extend(new.map(|new| keys(format!("networks.{}: {{}}", key(new)), place)));
        } else {
            edits.push(self.list("networks", all.iter().map(|name| scalar(key(name)))));
        }
        if let Some(foreign) = new.filter(|new| network_key(files, stack, new).is_none()) {
            let place = files.iter().find_map(|file| file.get("networks")).map(|networks| networks.place());
            edits.push(keys(format!("networks.{foreign}.external: true"), place));
        }
        edits
    }

    /// Sets a label of the service.
    pub(super) fn label(&self, key: &str, value: &str) -> Edit {
        let label = format!("{key}={value}");
        let Definition::Stack { .. } = self else {
            return self.flag(&format!("{} {}", self.adding("--label"), quote(&label)));
        };
        let Some((entry, labels)) = self.written("deploy.labels") else {
            return self.key("deploy.labels", &format!("[{}]", scalar(&label)));
        };
        if labels.is_table() {
            let text = format!("{}: {}", scalar(key), scalar(value));
            return item(text, Some(entry.place_for(labels.entry(key).or(Some(labels)))));
        }
        let earlier = labels.items().find(|earlier| earlier.text().split('=').next() == Some(key));
        item(format!("- {}", scalar(&label)), Some(entry.place_for(earlier.or(Some(labels)))))
    }

    /// The flags that remove an element from a list and add one.
    fn list_flags(&self, flag: &str, old: Option<&String>, new: Option<&String>) -> Vec<Edit> {
        let with_value = |value: &String| self.flag(&format!("{} {}", self.adding(flag), quote(value)));
        let removed = old.map(with_value).map(|edit| removal(edit.text, edit.place));
        removed.into_iter().chain(new.map(with_value)).collect()
    }

    /// The flag that adds an element to a list.
    fn adding(&self, flag: &str) -> String {
        if let Definition::Update(_) = self { format!("{flag}-add") } else { flag.to_owned() }
    }

    fn list(&self, path: &str, items: impl Iterator<Item = String>) -> Edit {
        self.key(path, &format!("[{}]", items.collect::<Vec<_>>().join(", ")))
    }

    fn key(&self, path: &str, yaml: &str) -> Edit {
        keys(format!("{path}: {yaml}"), self.place(path))
    }

    /// The line of a key in the stack files, or else of the service.
    fn place(&self, path: &str) -> Option<Place> {
        let Definition::Stack { entries, .. } = self else { return None };
        match self.written(path) {
            Some((entry, value)) => Some(entry.place_for(Some(value))),
            None => entries.last().map(SourceValue::place),
        }
    }

    /// The entry of the service whose value for a key takes precedence, and that value.
    fn written(&self, path: &str) -> Option<(SourceValue<'_>, SourceValue<'_>)> {
        let Definition::Stack { entries, .. } = self else { return None };
        entries.iter().find_map(|entry| Some((*entry, entry.get(path)?)))
    }
}

/// The key under which the files of a stack know a network. None if they do not.
pub(super) fn network_key<'a>(files: &[SourceValue<'a>], stack: &str, name: &'a str) -> Option<&'a str> {
    for (key, network) in files.iter().filter_map(|file| file.get("networks")).flat_map(|all| all.entries()) {
        let own_name = network.get("name").or(network.get("external.name")).map(|name| name.text());
        let is_external = network.get("external").is_some_and(|external| external.text() != "false");
        if own_name.or(is_external.then_some(key)) == Some(name) {
            return Some(key);
        }
    }
    name.strip_prefix(stack)?.strip_prefix('_')
}

/// `published=8080,target=80`
fn port_word(port: &PortConfig) -> String {
    let fields: Vec<String> = port_fields(port).iter().map(|(key, value)| format!("{key}={value}")).collect();
    fields.join(",")
}

/// `"8080:80"`, or the long syntax for what the short one cannot say.
fn port_yaml(port: &PortConfig) -> String {
    if port.publish_mode == PublishMode::Ingress && port.published_port != 0 {
        let is_tcp = port.protocol == TransportProtocol::Tcp;
        let protocol = if is_tcp { String::new() } else { format!("/{}", port.protocol.name()) };
        return format!("\"{}:{}{protocol}\"", port.published_port, port.target_port);
    }
    let fields: Vec<String> =
        port_fields(port).iter().map(|(key, value)| format!("{key}: {value}")).collect();
    format!("{{ {} }}", fields.join(", "))
}

/// The fields of a port that do not have their default.
fn port_fields(port: &PortConfig) -> Vec<(&'static str, String)> {
    let mut fields = Vec::new();
    if port.published_port != 0 {
        fields.push(("published", port.published_port.to_string()));
    }
    fields.push(("target", port.target_port.to_string()));
    if port.protocol != TransportProtocol::Tcp {
        fields.push(("protocol", port.protocol.name().to_owned()));
    }
    if port.publish_mode != PublishMode::Ingress {
        fields.push(("mode", port.publish_mode.name().to_owned()));
    }
    fields
}
