//! Decides which variables a saved scenario may have: those whose values a dump would show, such as the tag of an image.
use std::collections::BTreeMap;

use docker_commands::unknown::{Missing, Unknown};
use serde_json::json;
use stacks::{Client, StackFile};

use crate::inputs::outline::searchable_text;
use crate::inputs::read_stack;
use crate::inputs::shareable::Concealer;
use crate::inputs::stated::StatedCluster;

/// The variables that the files of a stack name and its client has.
#[derive(Clone, Debug, Default)]
pub struct SavedVariables {
    /// Those that the scenario sets, with their values.
    pub written: BTreeMap<String, String>,
    /// The names of those that may be secret. In the scenario they have their default, or a placeholder.
    pub withheld: Vec<String>,
}

impl SavedVariables {
    /// Sorts the variables of a stack. If docker refuses its files, all are withheld.
    #[must_use]
    pub fn of(files: &[StackFile], client: &Client<'_>) -> Self {
        let used = used_variables(files, client);
        let mut saved = SavedVariables::default();
        if used.is_empty() {
            return saved;
        }
        // A reading with a placeholder for each variable shows where its value ends up.
        let mut unknown = Unknown::default();
        let mut marked = client.clone();
        for name in used.keys() {
            marked.variables.insert(name.clone(), unknown.word(Missing::Variable(name.clone())));
        }
        let with_names = readable_text(files, &marked, &mut unknown).unwrap_or_default();
        let with_names = unknown.show(&with_names);
        let settings: String = unknown.settings.iter().map(|setting| unknown.show(&setting.text)).collect();
        let with_values = readable_text(files, client, &mut Unknown::default()).unwrap_or_default();
        for (name, value) in used {
            let mark = format!("${{{name}}}");
            let is_readable = with_names.contains(&mark) && with_values.contains(&value);
            if (is_readable || settings.contains(&mark)) && fits_command_line(&value) {
                saved.written.insert(name, value);
            } else {
                saved.withheld.push(name);
            }
        }
        saved
    }
}

/// The variables of the client whose names follow a dollar sign in the files.
fn used_variables(files: &[StackFile], client: &Client<'_>) -> BTreeMap<String, String> {
    let mut used = BTreeMap::new();
    for file in files {
        for rest in searchable_text(file).replace("$$", " ").split('$').skip(1) {
            let mut words =
                rest.trim_start_matches('{').split(|c: char| !c.is_ascii_alphanumeric() && c != '_');
            if let Some((name, value)) = words.next().and_then(|name| client.variables.get_key_value(name)) {
                used.insert(name.clone(), value.clone());
            }
        }
    }
    used
}

/// What a dump would show of the objects of a stack, as JSON. None if docker refuses the files.
fn readable_text(files: &[StackFile], client: &Client<'_>, unknown: &mut Unknown) -> Option<String> {
    let objects = read_stack("stack", files, client, unknown).ok()?.objects;
    let setup = StatedCluster::default().setup().ok()?;
    Some(json!(Concealer::new(&setup).objects(objects, &[])).to_string())
}

/// True unless a value has characters that the reader of pasted commands takes for a prompt, a comment or a line break.
fn fits_command_line(value: &str) -> bool {
    value.chars().all(|c| c == ' ' || c.is_ascii_graphic() && !"$#>\\".contains(c))
}
