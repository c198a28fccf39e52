//! The JSON Schema of scenario files, generated from the types in `file`.
//!
//! It checks what the first step of reading a file checks: keys, and whether a value is a scalar, a list or a table. It
//! cannot check the text of a scalar, which may be `${parameter}` anywhere.

use serde_json::{Map, Value, json};
use sim_core::kernel::SortedMap;

use crate::file::{EXTENSION_PREFIX, FromNode, ScenarioFile, Shape, TableShape};

/// The JSON Schema of scenario files, for completion and checks in editors. It uses draft 7, which they support best.
///
/// Every scenario is valid. A valid file can still have errors in its values, such as a time without a unit.
#[must_use]
pub fn json_schema() -> Value {
    let Shape::Table(root) = ScenarioFile::SHAPE else { unreachable!("a scenario file is a table") };
    let mut definitions = Definitions::default();
    let mut schema = json!({
        "$schema": "http://json-schema.org/draft-07/schema#",
        "title": "swarm-sim scenario",
        "type": "object",
    });
    for (keyword, value) in definitions.table(root()) {
        schema[keyword] = value;
    }
    // A file can take its cluster from a base, and neither of the two needs a name.
    schema["required"] = json!([]);
    schema["if"] = json!({ "required": ["extends"] });
    schema["else"] = json!({ "required": ["cluster"] });
    schema["definitions"] = definitions.0.into_iter().collect();
    schema
}

/// The schemas of the tables with fixed keys, by name.
#[derive(Default)]
struct Definitions(SortedMap<&'static str, Value>);

impl Definitions {
    /// The keywords for the keys of a table. The place that uses it adds `type`, because it may allow other values too.
    fn table(&mut self, table: &TableShape) -> Map<String, Value> {
        let mut properties = Map::new();
        for key in table.keys {
            let mut property = self.value(key.shape);
            property["description"] = key.description.trim().into();
            properties.insert(key.name.to_owned(), property);
        }
        let required = table.keys.iter().filter(|key| key.is_required).map(|key| key.name);
        let mut schema = Map::new();
        schema.insert("description".to_owned(), table.description.trim().into());
        schema.insert("properties".to_owned(), properties.into());
        schema.insert("required".to_owned(), required.collect());
        schema.insert("patternProperties".to_owned(), json!({ format!("^{EXTENSION_PREFIX}"): {} }));
        schema.insert("additionalProperties".to_owned(), false.into());
        schema
    }

    /// The schema of a value. Alternatives become a list of types and not `anyOf`, so that an editor marks the wrong
    /// key and not the whole value.
    fn value(&mut self, shape: Shape) -> Value {
        let mut schema = json!({});
        let mut types = Vec::new();
        self.add(shape, &mut schema, &mut types);
        if !TYPES.iter().all(|name| types.contains(name)) {
            schema["type"] = TYPES.into_iter().filter(|name| types.contains(name)).collect();
        }
        schema
    }

    /// Adds the keywords and JSON types of a shape to a schema.
    fn add(&mut self, shape: Shape, schema: &mut Value, types: &mut Vec<&'static str>) {
        match shape {
            Shape::Any => types.extend(TYPES),
            Shape::Empty => types.push("null"),
            Shape::Scalar => types.extend(["string", "number", "boolean"]),
            Shape::List(item) => {
                types.push("array");
                schema["items"] = self.value(*item);
            }
            Shape::Map(entry) => {
                types.push("object");
                schema["additionalProperties"] = self.value(*entry);
            }
            Shape::Table(table) => {
                types.push("object");
                // Draft 7 ignores the siblings of `$ref`.
                schema["allOf"] = json!([{ "$ref": format!("#/definitions/{}", self.define(table())) }]);
            }
            Shape::Either(first, second) => {
                self.add(*first, schema, types);
                self.add(*second, schema, types);
            }
        }
    }

    /// Defines a table unless it is defined already, and returns its name.
    fn define(&mut self, table: &TableShape) -> &'static str {
        let name = table.name.trim_end_matches("File");
        if !self.0.contains_key(name) {
            // The placeholder ends the recursion of a table that contains itself.
            self.0.insert(name, Value::Null);
            let schema = self.table(table);
            self.0.insert(name, schema.into());
        }
        name
    }
}

/// All types of JSON Schema.
const TYPES: [&str; 6] = ["object", "array", "string", "number", "boolean", "null"];
