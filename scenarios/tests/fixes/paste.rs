//! Makes the edits of a fix as a user would: it knows only their texts and lines, and refuses a line that does not fit.
use reports::analysis::fix::{Edit, EditKind, FixStep};
use scenarios::units::duration;

use super::tree::{Content, Node};
use super::{Files, SCENARIO};

/// The tables that edits set keys in, each with the keys that belong there.
const TABLES: [(&str, &[&str]); 9] = [
    ("services.*", &["deploy", "healthcheck", "networks", "ports", "stop_grace_period"]),
    ("networks.*", &["ipam"]),
    ("cluster", &["settings"]),
    ("images.*", &["health", "ignores_stop", "on_stop", "proxy", "stop"]),
    ("images.*.proxy.routes.*", &["to"]),
    ("images.*.server.calls.*", CLIENT_KEYS),
    ("timeline.*", &["at"]),
    ("timeline.*.traffic", CLIENT_KEYS),
    ("timeline.*.fault", &["port"]),
];
const CLIENT_KEYS: &[&str] =
    &["backoff", "check", "connect_timeout", "dns", "retries", "through", "timeout", "to"];
/// What a user replaces with a command of their own.
const PLACEHOLDER_CHECK: &str = "your-check";
/// The subcommands after which flags are inserted.
const VERBS: [&str; 5] = ["create", "update", "scale", "deploy", "init"];

/// A YAML text in a file.
struct Document {
    file: String,
    /// Its path in the scenario, if it is the `input` of a command.
    input: Option<Vec<String>>,
    root: Node,
}

/// The files with the edits of a fix. If a line has several commands or tables, `choice` is the number of the one to edit.
pub(super) fn edited(files: &Files, steps: &[FixStep], choice: usize) -> Result<Files, String> {
    let mut documents = documents(files);
    let mut edits = Edit::of_steps(steps);
    // New entries would move the inputs of later ones.
    edits.sort_by_key(|(_, edit)| edit.kind == EditKind::Item && edit.place.is_none());
    let (own, new_entries) = edits
        .split_at(edits.partition_point(|(_, edit)| edit.kind != EditKind::Item || edit.place.is_some()));
    for (service, edit) in own {
        let file = edit.place.as_ref().map_or(SCENARIO, |place| &place.file);
        // A YAML alias repeats the lines of its anchor in another document.
        let mut fits = false;
        for document in documents.iter_mut().filter(|document| document.file == file) {
            fits |= apply(edit, *service, &mut document.root, choice).is_some();
        }
        if !fits {
            return Err(format!("{edit:?} does not fit its line"));
        }
    }
    let mut scenario = documents.remove(0).root;
    let mut edited = Files::new();
    for Document { file, input, root } in documents {
        match input {
            Some(path) => scenario.at(&path).content = Content::Text(root.written("")),
            None => _ = edited.insert(file, root.written("")),
        }
    }
    for (_, edit) in new_entries {
        add_entry(&mut scenario, &edit.text).ok_or(format!("{edit:?} is no entry"))?;
    }
    edited.insert(SCENARIO.to_owned(), scenario.written(""));
    for text in edited.values_mut() {
        *text = text.replace(PLACEHOLDER_CHECK, "/app/check");
    }
    Ok(edited)
}

/// The scenario, and then the stack files in it and beside it.
fn documents(files: &Files) -> Vec<Document> {
    let whole = |file: &str| Document {
        file: file.to_owned(),
        input: None,
        root: Node::read(&files[file], &|line| line),
    };
    let mut documents = vec![whole(SCENARIO)];
    for path in documents[0].root.find("timeline.*.input") {
        let input = documents[0].root.get(&path).expect("it was found").clone();
        if input.text().contains("services:") {
            let line_of = |line| {
                if let Content::Block(_, first) = input.content { first + line - 1 } else { input.line }
            };
            let root = Node::read(input.text(), &line_of);
            documents.push(Document { file: SCENARIO.to_owned(), input: Some(path), root });
        }
    }
    documents.extend(files.keys().filter(|file| *file != SCENARIO).map(|file| whole(file)));
    documents
}

fn new_value(text: &str) -> Node {
    Node::read(text, &|_| 0)
}

fn split(path: &str) -> Vec<String> {
    path.split('.').map(str::to_owned).collect()
}

fn chosen<T>(candidates: Vec<T>, choice: usize) -> Option<T> {
    candidates.into_iter().take(choice + 1).next_back()
}

/// None if the document has nothing on the line of the edit that it could be meant for.
fn apply(edit: &Edit, service: Option<&str>, root: &mut Node, choice: usize) -> Option<()> {
    let line = edit.place.as_ref().map_or(0, |place| place.line as usize);
    match edit.kind {
        EditKind::Flags => edit_command(root, line, choice, &|words| {
            // Of several commands on a line, the sentence of the fix says which one is meant.
            let is_meant = service.is_none_or(|service| {
                words.iter().any(|word| word.contains(service)) || words.contains(&"deploy".to_owned())
            });
            is_meant.then(|| set_flags(words, &edit.text))?
        }),
        EditKind::Removal if edit.text.starts_with("--") => {
            edit_command(root, line, choice, &|words| remove_words(words, &edit.text))
        }
        EditKind::Removal if edit.text.starts_with("fault:") => {
            let mut faults = root.find("timeline.*.fault").into_iter();
            let path = faults.find(|path| root.get(path).is_some_and(|fault| fault.line == line))?;
            let Content::Table(entry) = &mut root.at(&path[..2]).content else { return None };
            entry.retain(|(key, _)| key == "at");
            entry.push(("note".to_owned(), new_value("deleted")));
            Some(())
        }
        EditKind::Removal => {
            let mut path = path_of(root, edit.text.split(':').next()?, line, choice)?;
            let key = path.pop()?;
            let Content::Table(entries) = &mut root.at(&path).content else { return None };
            entries.remove(entries.iter().position(|(name, _)| *name == key)?);
            Some(())
        }
        EditKind::Keys => {
            for (keys, value) in new_value(&format!("{{ {} }}", edit.text)).children() {
                let path = path_of(root, &keys, line, choice)?;
                if keys == "images" {
                    let (image, entry) = value.children().pop()?;
                    *root.at(&[keys, image]) = entry.clone();
                } else {
                    root.at(&path).content = value.content.clone();
                }
            }
            Some(())
        }
        EditKind::Item => set_item(root, line, &edit.text),
    }
}

/// The whole path of some keys. The line must be theirs, or that of their table.
fn path_of(root: &Node, keys: &str, line: usize, choice: usize) -> Option<Vec<String>> {
    let keys = split(keys);
    let mut candidates = Vec::new();
    for (pattern, _) in TABLES.iter().filter(|(_, known)| known.contains(&keys[0].as_str())) {
        for table in root.find(pattern) {
            let path = [&table[..], &keys].concat();
            let mut prefixes = (table.len()..=path.len()).filter_map(|length| root.get(&path[..length]));
            if prefixes.any(|value| value.line == line) {
                candidates.push(path);
            }
        }
    }
    let is_top_level = keys[0] == "images" || keys[0] == "networks" && keys.len() > 2;
    if is_top_level {
        return (root.get(&keys[..1]).map_or(0, |table| table.line) == line).then_some(keys);
    }
    chosen(candidates, choice)
}

/// Replaces a call, or sets a label in the syntax of the others.
fn set_item(root: &mut Node, line: usize, text: &str) -> Option<()> {
    let is_there =
        |value: &Node| value.line == line || value.children().iter().any(|(_, inner)| inner.line == line);
    let pattern = if text.starts_with('{') { "images.*.server.calls.*" } else { "services.*.deploy.labels" };
    let path = root.find(pattern).into_iter().find(|path| root.get(path).is_some_and(is_there))?;
    match (&mut root.at(&path).content, new_value(text).content) {
        (Content::List(labels), Content::List(new)) => {
            labels.retain(|label| label.text().split('=').next() != new[0].text().split('=').next());
            labels.extend(new);
        }
        (Content::Table(labels), Content::Table(new)) => {
            labels.retain(|(key, _)| *key != new[0].0);
            labels.extend(new);
        }
        (call @ Content::Text(_), new @ Content::Table(_)) => *call = new,
        _ => return None,
    }
    Some(())
}

/// Adds an entry to the timeline, after all that are not later.
fn add_entry(scenario: &mut Node, text: &str) -> Option<()> {
    let time = |entry: &Node| duration(entry.get(&split("at"))?.text()).ok();
    let Content::List(mut new) = new_value(text).content else { return None };
    let Content::List(entries) = &mut scenario.at(&split("timeline")).content else { return None };
    let entry = new.pop()?;
    entries
        .insert(entries.iter().position(|later| time(later) > time(&entry)).unwrap_or(entries.len()), entry);
    Some(())
}

/// Changes the words of the command that begins on a line.
fn edit_command(
    root: &mut Node,
    line: usize,
    choice: usize,
    change: &dyn Fn(&mut Vec<String>) -> Option<()>,
) -> Option<()> {
    let patterns = ["timeline.*.docker", "timeline.*.docker.*", "timeline.*.script"];
    let mut candidates = Vec::new();
    for path in patterns.into_iter().flat_map(|pattern| root.find(pattern)) {
        let node = root.get(&path)?;
        let first = if let Content::Block(_, first) = node.content { first } else { node.line };
        let mut rows: Vec<String> = node.text().lines().map(str::to_owned).collect();
        let Some(row) = line.checked_sub(first).filter(|row| *row < rows.len()) else { continue };
        // A command that goes on is joined, and leaves empty rows.
        let mut next = row + 1;
        while rows[row].ends_with('\\') {
            rows[row].pop();
            let rest = std::mem::take(&mut rows[next]);
            rows[row] += &rest;
            next += 1;
        }
        let mut words = words(&rows[row]);
        if change(&mut words).is_some() {
            rows[row] = words.join(" ");
            candidates.push((path, rows.join("\n")));
        }
    }
    let (path, edited) = chosen(candidates, choice)?;
    let (Content::Text(text) | Content::Block(text, _)) = &mut root.at(&path).content else { return None };
    *text = edited;
    Some(())
}

/// The words of a command, with their quotes.
fn words(command: &str) -> Vec<String> {
    let (mut words, mut quote) = (vec![String::new()], None);
    for c in command.chars() {
        let word = words.last_mut().expect("there is one");
        if quote.is_none() && c == ' ' {
            words.push(String::new());
            continue;
        }
        word.push(c);
        if quote == Some(c) {
            quote = None;
        } else if quote.is_none() && matches!(c, '"' | '\'') {
            quote = Some(c);
        }
    }
    words.retain(|word| !word.is_empty());
    words
}

/// Writes each `FLAG=value` as two words.
fn separate_values(command: &mut Vec<String>, flag: &str) {
    while let Some(index) = command.iter().position(|word| word.starts_with(&format!("{flag}="))) {
        let value = command[index].split_off(flag.len());
        command.insert(index + 1, value[1..].to_owned());
    }
}

fn unquoted(word: &str) -> &str {
    word.trim_matches(['"', '\''])
}

fn remove_words(command: &mut Vec<String>, text: &str) -> Option<()> {
    let removed = words(text);
    separate_values(command, &removed[0]);
    let is_same = |found: &[String]| {
        found.iter().map(|word| unquoted(word)).eq(removed.iter().map(|word| unquoted(word)))
    };
    let start = command.windows(removed.len()).position(is_same)?;
    command.drain(start..start + removed.len());
    Some(())
}

fn set_flags(command: &mut Vec<String>, text: &str) -> Option<()> {
    let mut next = command.iter().position(|word| VERBS.contains(&word.as_str()))? + 1;
    let mut new = words(text).into_iter().peekable();
    while let Some(flag) = new.next() {
        if let Some((service, _)) = flag.split_once('=') {
            let index = command
                .iter()
                .position(|word| word.split_once('=').is_some_and(|(name, _)| name == service))?;
            command[index] = flag;
            continue;
        }
        separate_values(command, if flag == "-p" { "--publish" } else { &flag });
        let value = new.next_if(|value| !value.starts_with('-'));
        let setting = value.as_ref().and_then(|value| setting_of(&flag, value));
        let earlier = command
            .windows(2)
            .position(|pair| setting.is_some() && setting_of(&pair[0], &pair[1]) == setting);
        match earlier {
            Some(index) => command[index + 1] = value?,
            None => {
                // Lists keep their order.
                let last = command.iter().rposition(|word| *word == flag && value.is_some());
                let index = last.map_or(next, |last| last + 2);
                let added: Vec<String> = [flag].into_iter().chain(value).collect();
                next += if last.is_some() { 0 } else { added.len() };
                command.splice(index..index, added);
            }
        }
    }
    Some(())
}

/// What a flag sets, so that a later one replaces it. None if it only adds to a list.
fn setting_of(flag: &str, value: &str) -> Option<String> {
    let value = unquoted(value);
    match flag {
        "--constraint"
        | "--constraint-add"
        | "--network"
        | "--network-add"
        | "--placement-pref"
        | "--placement-pref-add" => None,
        "-l" | "--label" | "--label-add" => Some(format!("label {}", value.split('=').next()?)),
        "-p" | "--publish" | "--publish-add" => {
            let published = value.split(',').find_map(|field| field.strip_prefix("published="));
            Some(format!("port {} {}", published.or(value.split(':').next())?, value.contains("udp")))
        }
        _ => Some(flag.to_owned()),
    }
}
