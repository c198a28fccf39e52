//! Which modules of a crate, or of one of its modules, use which others.
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::path::Path;

use crate::paths::{ModulePath, expand, first_name, module_of, named_paths, names_after};
use crate::sources::Source;

/// For each module, those that it uses, each with a file that does.
pub struct Imports(BTreeMap<String, BTreeMap<String, String>>);

/// The code of a file below the root of a crate, or below the module in question.
struct File {
    module: ModulePath,
    code: String,
}

impl Imports {
    /// The imports of the crate whose `lib.rs` or `main.rs` is `root`.
    pub fn of(root: &Source, sources: &[Source]) -> Self {
        Self::inside(root, root, sources)
    }

    /// The imports among the modules that `parent` declares, in the crate of `root`.
    pub fn inside(parent: &Source, root: &Source, sources: &[Source]) -> Self {
        let (folder, code) = (root.path.parent().unwrap_or(Path::new("")), parent.code());
        let module = |source: &Source| source.path.strip_prefix(folder).ok().map(module_of);
        let (prefix, aliases) = match module(parent).filter(|_| parent.path != root.path) {
            Some(prefix) => (prefix, imported_paths(&root.code())),
            None => (Vec::new(), Vec::new()),
        };
        let modules: BTreeSet<&str> = names_after("mod", &code).collect();
        let file = |source: &Source| {
            let module = module(source)?.strip_prefix(&prefix[..])?.to_vec();
            modules.contains(module.first()?.as_str()).then(|| File { module, code: source.code() })
        };
        // The name by which `parent` knows what a path leads to, which can be by way of the root.
        let name_inside = |path: &ModulePath| {
            let alias = aliases.iter().find(|alias| alias.last() == path.first());
            alias.unwrap_or(path).strip_prefix(&prefix[..])?.first().cloned()
        };
        let files: Vec<File> = sources.iter().filter_map(file).collect();
        let (homes, functions) = (homes(&code, &modules, &files), foreign_functions(&files));
        let mut imports: BTreeMap<_, _> =
            modules.iter().map(|name| (name.to_string(), BTreeMap::new())).collect();
        for File { module, code } in &files {
            let paths = named_paths(&[&prefix[..], module].concat(), code);
            let roots: BTreeSet<String> = paths.iter().filter_map(name_inside).collect();
            let named = homes.iter().filter(|(name, _)| roots.contains(*name) || roots.contains("*"));
            let called = functions.iter().filter(|(call, _)| code.contains(call.as_str()));
            for (_, used) in named.chain(called).filter(|(_, used)| **used != module[0]) {
                imports.entry(module[0].clone()).or_default().entry(used.clone()).or_insert(module.join("/"));
            }
        }
        Imports(imports)
    }

    pub fn modules(&self) -> impl Iterator<Item = &str> {
        self.0.keys().map(String::as_str)
    }

    /// The shortest way in which one module uses another, or itself: `a/x.rs uses b, b.rs uses c`.
    pub fn chain(&self, from: &str, to: &str) -> Option<String> {
        let (mut open, mut seen) = (VecDeque::from([(from, Vec::new())]), BTreeSet::new());
        while let Some((module, steps)) = open.pop_front() {
            for (used, file) in self.0[module].iter().filter(|(used, _)| seen.insert(*used)) {
                let steps = [&steps[..], &[format!("{file}.rs uses {used}")]].concat();
                if used == to {
                    return Some(steps.join(", "));
                }
                open.push_back((used, steps));
            }
        }
        None
    }
}

/// The paths that a file imports or re-exports.
fn imported_paths(code: &str) -> Vec<ModulePath> {
    let mut paths = Vec::new();
    for keyword in ["\nuse ", "\npub use ", "\npub(crate) use "] {
        for path in code.split(keyword).skip(1) {
            expand(Vec::new(), path.trim_start_matches("self::").trim_start_matches("crate::"), &mut paths);
        }
    }
    paths
}

/// The names at the root of a crate or in a parent module, each with the module that it is or comes from.
fn homes(root: &str, modules: &BTreeSet<&str>, files: &[File]) -> BTreeMap<String, String> {
    let mut homes = BTreeMap::new();
    for path in imported_paths(root).iter().filter(|path| modules.contains(path[0].as_str())) {
        let names = match path.split_last() {
            Some((last, module)) if last == "*" => {
                files.iter().filter(|file| file.module == module).flat_map(|file| items(&file.code)).collect()
            }
            _ => vec![path[path.len() - 1].as_str()],
        };
        homes.extend(names.into_iter().map(|name| (name.to_owned(), path[0].clone())));
    }
    homes.extend(modules.iter().map(|name| (name.to_string(), name.to_string())));
    homes
}

/// The names of the items that some code defines.
fn items(code: &str) -> impl Iterator<Item = &str> {
    ["struct", "enum", "type", "trait", "const", "fn"]
        .into_iter()
        .flat_map(|keyword| names_after(keyword, code))
}

/// The functions that a module adds to a type of another one, as `Type::function(`. Their callers need no import.
fn foreign_functions(files: &[File]) -> BTreeMap<String, String> {
    let defined: BTreeSet<_> =
        files.iter().flat_map(|file| items(&file.code).map(|item| (&file.module[0], item))).collect();
    let mut functions = BTreeMap::new();
    for File { module, code } in files {
        for block in code.split("\nimpl ").skip(1).filter_map(|rest| rest.split("\n}").next()) {
            let (name, is_trait) =
                (first_name(block), block.split('{').next().is_some_and(|head| head.contains(" for ")));
            if !is_trait && !defined.contains(&(&module[0], name)) {
                let calls = names_after("fn", block).map(|function| format!("{name}::{function}("));
                functions.extend(calls.map(|call| (call, module[0].clone())));
            }
        }
    }
    functions
}

#[test]
fn a_use_is_noticed_however_it_is_written() {
    let chain = |low: &str| {
        let source =
            |path: &str, text: &str| Source { path: Path::new("src").join(path), text: text.to_owned() };
        let root = "mod low;\npub mod high;\nmod all;\npub use high::{\n    One,\n    Two as Three,\n};\npub use all::*;";
        let sources = [
            source("low/inner.rs", low),
            source(
                "high.rs",
                "use crate::low::Low;\nimpl Low {\n    fn load() {}\n}\nimpl Default for One {\n    fn default() {}\n}",
            ),
            source("all.rs", "pub struct Any(crate::One);"),
        ];
        Imports::of(&source("lib.rs", root), &sources).chain("low", "low")
    };
    for low in [
        "use crate::high::One;",
        "use crate::{low::{A, B}, high};",
        "let one = super::super::high::one();",
        "use crate::One;",
        "use crate::Three;",
        "use crate::*;",
        "let low = Low::load();",
        "#[cfg(test)]\nmod tests;\nuse crate::One;",
    ] {
        assert_eq!(chain(low).as_deref(), Some("low/inner.rs uses high, high.rs uses low"), "{low}");
    }
    let long = "low/inner.rs uses all, all.rs uses high, high.rs uses low";
    assert_eq!(chain("use crate::Any;").as_deref(), Some(long));
    for low in [
        "use super::Low;",
        "let low = Default::default();",
        "/// See [`crate::One`].",
        "#[cfg(test)]\nmod tests {\n    use crate::One;\n}",
    ] {
        assert_eq!(chain(low), None, "{low}");
    }
}

#[test]
fn a_use_inside_a_module_is_noticed_however_it_is_written() {
    let chain = |low: &str| {
        let source =
            |path: &str, text: &str| Source { path: Path::new("src").join(path), text: text.to_owned() };
        let root = source("lib.rs", "mod layer;\nmod other;\npub use layer::high::One;");
        let parent = source("layer.rs", "mod low;\nmod high;\npub(crate) use self::high::Two;");
        let sources = [source("layer/low.rs", low), source("layer/high.rs", "use crate::layer::low::Low;")];
        Imports::inside(&parent, &root, &sources).chain("low", "low")
    };
    for low in
        ["use crate::layer::high::One;", "use super::high;", "use super::Two;", "use crate::{One, other};"]
    {
        assert_eq!(chain(low).as_deref(), Some("low.rs uses high, high.rs uses low"), "{low}");
    }
    assert_eq!(chain("use crate::other::high;"), None);
}
