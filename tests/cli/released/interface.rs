//! Today's program has the commands, flags, exit codes, routes and keys of each release.
use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use serde_json::Value;

use super::pins::{Items, add_keys, check_commands};
use super::{PINNED, state_ties_by_id, stored};
use crate::common::as_typed::{command, run};
use crate::common::{files, finish, folder};

#[test]
fn commands_keep_their_flags() {
    let folder = folder("released-flags");
    check_commands("flags.txt", |_, call| {
        let mut help = command(&folder, &words(call));
        help.env("COLUMNS", "1000");
        let help = finish(help);
        assert_eq!(help.code, 0, "{call}: {}", help.stderr);
        flags(&help.stdout)
    });
}

#[test]
fn commands_keep_their_exit_codes_and_keys_and_stored_files_their_results() {
    let folders = BTreeMap::from(PINNED.map(|release| (release, stored(release, "commands"))));
    for folder in folders.values() {
        state_ties_by_id(folder);
        state_ties_by_id(&folder.join("library"));
    }
    check_commands("commands.txt", |release, call| {
        let folder = &folders[release];
        let _ = fs::remove_dir_all(folder.join("out"));
        fs::create_dir(folder.join("out")).expect("the folder can be made");
        let mut program = command(folder, &words(call));
        program.env("SWARM_SIM", env!("CARGO_BIN_EXE_swarm-sim"));
        let ran = finish(program);
        let mut items = Items::from([format!("exit {}", ran.code)]);
        if let Ok(json) = serde_json::from_str(&ran.stdout) {
            add_keys("stdout ", &json, &mut items);
        }
        add_files(folder, "out", &mut items);
        items
    });
}

#[test]
fn scenarios_keep_their_keys() {
    check_commands("schema.txt", |_, call| {
        let schema = run(&folder("released-schema"), &words(call)).stdout;
        let schema = serde_json::from_str(&schema).expect("the schema is JSON");
        let mut items = Items::new();
        add_schema("", &schema, &schema, &mut Vec::new(), &mut items);
        items
    });
}

#[test]
#[cfg(unix)]
fn a_served_cluster_keeps_its_routes() {
    use super::pins::{Call, Pins};

    let mut pins = Pins::default();
    for release in PINNED {
        let arguments = ["--speed", "0", "--managers", "1", "--workers", "1"];
        let served = crate::serve::Served::with("released-routes", &arguments);
        let mut last = Value::Null;
        pins.check(release, "routes.txt", &[], |text| {
            let object = last.get(0).unwrap_or(&last);
            let id = object["ID"].as_str().or(object["Id"].as_str()).unwrap_or_default();
            let call = text.replace("@id", id).replace("@version", &object["Version"]["Index"].to_string());
            let end = call.match_indices(' ').nth(1).map_or(call.len(), |(end, _)| end);
            let (status, answer) = served.ask(&call[..end], call[end..].trim_start());
            let mut items = Items::from([format!("status {status}")]);
            last = serde_json::from_str(&answer).unwrap_or_default();
            if !last.is_null() {
                add_keys("body ", &last, &mut items);
            }
            (Call { text: text.to_owned(), release }, items)
        });
    }
}

fn words(call: &str) -> Vec<&str> {
    call.split(' ').collect()
}

/// The arguments and flags in a page of help, with their choices and defaults.
fn flags(help: &str) -> Items {
    let (mut items, mut flag) = (Items::new(), "");
    let sections = help.lines().skip_while(|line| !["Arguments:", "Options:"].contains(line));
    for line in sections.take_while(|line| !["Examples:", "Commands:"].contains(line)) {
        let (text, is_heading) = (line.trim_start(), !line.starts_with("       "));
        if is_heading && text.starts_with('-') {
            let usage = text.split("  ").next().unwrap_or(text);
            let (names, value) = usage.split_once(" <").map_or((usage, ""), |(names, _)| (names, " VALUE"));
            for name in names.split(", ") {
                items.insert(format!("{name}{value}"));
                flag = name;
            }
        } else if is_heading && text.starts_with(['<', '[']) {
            flag = "argument";
            items.insert(flag.to_owned());
        } else if let Some((choice, _)) = text.strip_prefix("- ").and_then(|rest| rest.split_once(':')) {
            items.insert(format!("{flag} {choice}"));
        }
        let bracket = |start: &str| Some(text.split_once(start)?.1.split_once(']')?.0);
        let choices = bracket("[possible values: ").into_iter().flat_map(|list| list.split(", "));
        items.extend(choices.map(|choice| format!("{flag} {choice}")));
        // A default of several words is a description.
        let default = bracket("[default: ").filter(|default| !default.contains(' '));
        items.extend(default.map(|default| format!("{flag} default {default}")));
    }
    items
}

/// Adds each file below `path` with its keys, its columns or the names of its metrics.
fn add_files(folder: &Path, path: &str, items: &mut Items) {
    for name in files(&folder.join(path)).iter().filter(|name| !name.starts_with('.')) {
        let path = format!("{path}/{name}");
        if folder.join(&path).is_dir() {
            add_files(folder, &path, items);
            continue;
        }
        let text = || fs::read_to_string(folder.join(&path)).expect("it is text");
        let json = |text: &str| -> Value { serde_json::from_str(text).expect("it is JSON") };
        match name.rsplit('.').next() {
            Some("json") => add_keys(&format!("{path} "), &json(&text()), items),
            // The lines of a trace differ by their kind.
            Some("jsonl") => text().lines().map(json).for_each(|line| {
                add_keys(&format!("{path} {}", line["kind"].as_str().unwrap_or_default()), &line, items);
            }),
            Some("csv") => {
                let header = text().lines().next().unwrap_or_default().to_owned();
                items.extend(columns(&header).map(|column| format!("{path} {column}")));
            }
            Some("txt") => items.extend(
                text().lines().filter_map(|line| Some(format!("{path} {}", line.strip_prefix("# TYPE ")?))),
            ),
            _ => {}
        }
        items.insert(path);
    }
}

fn columns(header: &str) -> impl Iterator<Item = &str> {
    let mut is_quoted = false;
    header.split(move |letter| {
        is_quoted ^= letter == '"';
        letter == ',' && !is_quoted
    })
}

/// Adds the path of each key that a schema allows, with each type that it accepts. Names of definitions are not pinned.
fn add_schema<'a>(path: &str, node: &'a Value, root: &'a Value, open: &mut Vec<&'a str>, items: &mut Items) {
    if let Some(reference) = node["$ref"].as_str().filter(|reference| !open.contains(reference)) {
        open.push(reference);
        add_schema(path, root.pointer(&reference[1..]).expect("it is defined"), root, open, items);
        open.pop();
    }
    // A key without `type` accepts every type. Definitions and references leave the type to the key that uses them.
    let accepts_all = ["type", "$ref", "properties"].iter().all(|keyword| node[keyword].is_null());
    let types = node["type"].as_array().map_or(std::slice::from_ref(&node["type"]), Vec::as_slice);
    // Every scalar may be written as a string, and nearly every key as null.
    for kind in ["string", "array", "object"] {
        if !path.is_empty() && (accepts_all || types.contains(&Value::from(kind))) {
            items.insert(format!("{path}: {kind}"));
        }
    }
    let keys = node["properties"].as_object().into_iter().flatten();
    let keys = keys.map(|(key, child)| (format!("{path}.{key}"), child));
    let parts = node["allOf"].as_array().into_iter().flatten().map(|child| (path.to_owned(), child));
    let entries =
        [(format!("{path}[]"), &node["items"]), (format!("{path}.*"), &node["additionalProperties"])];
    for (path, child) in keys.chain(parts).chain(entries).filter(|(_, child)| child.is_object()) {
        add_schema(&path, child, root, open, items);
    }
}
