//! The paths that Rust code names.
use std::path::Path;

/// Names from the root of the crate on.
pub type ModulePath = Vec<String>;

/// The module of a file below the root of the crate: `manager/reaper.rs` is `manager::reaper`.
pub fn module_of(inside: &Path) -> ModulePath {
    let names = inside.with_extension("");
    names.components().map(|part| part.as_os_str().to_string_lossy().into_owned()).collect()
}

/// The paths that the text of a module names, with `super` resolved and the lists in braces taken apart.
pub fn named_paths(module: &[String], text: &str) -> Vec<ModulePath> {
    let mut found = Vec::new();
    for (start, root) in text.match_indices("crate::") {
        expand(ModulePath::new(), &text[start + root.len()..], &mut found);
    }
    for (start, _) in text.match_indices("super::").filter(|(start, _)| !text[..*start].ends_with("super::"))
    {
        let (mut base, mut rest) = (module.to_vec(), &text[start..]);
        while let Some(outer) = rest.strip_prefix("super::") {
            base.pop();
            rest = outer;
        }
        expand(base, rest, &mut found);
    }
    found
}

/// Adds every path that a text begins with: one, or those of a list in braces. A new name after `as` is appended.
pub fn expand(mut base: ModulePath, text: &str, found: &mut Vec<ModulePath>) {
    if let Some(list) = text.strip_prefix('{') {
        let items = items(list).into_iter().map(str::trim_start).filter(|item| !item.is_empty());
        return items.for_each(|item| expand(base.clone(), item, found));
    }
    let name = if text.starts_with('*') { "*" } else { first_name(text) };
    let rest = &text[name.len()..];
    base.push(name.to_owned());
    if let Some(inner) = rest.strip_prefix("::") {
        return expand(base, inner, found);
    }
    base.extend(rest.strip_prefix(" as ").map(|new| first_name(new).to_owned()));
    found.push(base);
}

/// The identifier with which a text begins.
pub fn first_name(text: &str) -> &str {
    &text[..text.find(|c: char| !c.is_alphanumeric() && c != '_').unwrap_or(text.len())]
}

/// The identifiers that follow a keyword.
pub fn names_after<'a>(keyword: &'a str, text: &'a str) -> impl Iterator<Item = &'a str> {
    let is_word = |start: &usize| !text[..*start].ends_with(|c: char| c.is_alphanumeric() || c == '_');
    let starts = text.match_indices(keyword).map(|(start, _)| start).filter(is_word);
    starts.filter_map(|start| text[start + keyword.len()..].strip_prefix(' ')).map(first_name)
}

/// The items of a list up to the brace that closes it.
fn items(list: &str) -> Vec<&str> {
    let (mut depth, mut start, mut items) = (0_u32, 0, Vec::new());
    for (at, c) in list.char_indices() {
        match c {
            '{' => depth += 1,
            '}' if depth > 0 => depth -= 1,
            ',' | '}' if depth == 0 => {
                items.push(&list[start..at]);
                start = at + 1;
                if c == '}' {
                    break;
                }
            }
            _ => {}
        }
    }
    items
}
