//! The files of all languages fit each other, and the code.
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

use fluent_bundle::{FluentArgs, FluentBundle, FluentResource};
use reports::locale::Locale;
use reports::say;

/// The variables of a message or of an attribute.
#[derive(Debug, Default)]
struct Variables {
    all: BTreeSet<String>,
    /// The variables that do more than choose a form. Korean has no plural, so it needs fewer of the others.
    shown: BTreeSet<String>,
}

/// All files below a folder of the workspace.
fn files(folder: &Path) -> Vec<PathBuf> {
    let entries = fs::read_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join(folder)).expect("it is a folder");
    let paths = entries.map(|entry| entry.expect("it can be read").path());
    paths.flat_map(|path| if path.is_dir() { files(&path) } else { vec![path] }).collect()
}

/// The name that a text begins with.
fn identifier(text: &str) -> &str {
    text.split(|c: char| !c.is_ascii_alphanumeric() && c != '-' && c != '_').next().unwrap_or_default()
}

/// The messages of the program, of the levels, of profiles and of the essay.
fn sources(locale: Locale) -> [String; 4] {
    ["reports/locales", "reports/locales/levels", "reports/locales/profile", "reports/locales/essay"].map(
        |folder| {
            let file =
                Path::new(env!("CARGO_MANIFEST_DIR")).join(folder).join(format!("{}.ftl", locale.code()));
            fs::read_to_string(file).expect("the language has its file")
        },
    )
}

/// All messages of a language. Any syntax error fails the test.
fn parsed(locale: Locale) -> FluentBundle<FluentResource> {
    let mut bundle = FluentBundle::new(vec![locale.code().parse().expect("it is a language")]);
    bundle.set_use_isolating(false);
    for source in sources(locale) {
        let resource = FluentResource::try_new(source).unwrap_or_else(|(resource, errors)| {
            let entry = &resource.source()[errors[0].slice.clone().unwrap_or_default()];
            panic!("{}: {}:\n{entry}", locale.code(), errors[0])
        });
        bundle.add_resource(resource).expect("no key is there twice");
    }
    bundle
}

/// All keys of a language, attributes as `key.attribute`.
fn keys(locale: Locale) -> BTreeMap<String, Variables> {
    let (code, text) = (locale.code(), sources(locale).concat());
    let (mut keys, mut id, mut key) = (BTreeMap::<String, Variables>::new(), "", String::new());
    for line in text.lines().filter(|line| !line.starts_with('#') && !line.is_empty()) {
        if !identifier(line).is_empty() {
            id = identifier(line);
            key = id.to_owned();
            assert!(!keys.contains_key(id), "{id} is twice in {code}");
        } else if let Some(attribute) = line.trim_start().strip_prefix('.') {
            key = format!("{id}.{}", identifier(attribute));
        }
        let variables = keys.entry(key.clone()).or_default();
        for (before, after) in line.match_indices('$').map(|(at, _)| (&line[..at], &line[at + 1..])) {
            let name = identifier(after);
            if before.trim_end().ends_with(['{', '(']) {
                variables.all.insert(name.to_owned());
                let chooses = after[name.len()..].trim_start().starts_with("->");
                variables.shown.extend((!chooses).then(|| name.to_owned()));
            }
        }
    }
    // Terms belong to one language.
    keys.retain(|key, _| !key.starts_with('-'));
    assert!(keys.len() > 500, "{code} has its files");
    keys
}

#[test]
fn every_message_is_parsed_and_formatted_without_errors() {
    for locale in Locale::all() {
        let bundle = parsed(locale);
        let keys = keys(locale);
        // A message may use the values of those that it refers to.
        let names: BTreeSet<&str> = keys.values().flat_map(|used| &used.all).map(String::as_str).collect();
        let arguments: FluentArgs<'_> = names.iter().map(|name| (*name, "x")).collect();
        for key in keys.keys() {
            let message = bundle.get_message(identifier(key)).expect(key);
            let pattern = match key.split_once('.') {
                Some((_, attribute)) => Some(message.get_attribute(attribute).expect(key).value()),
                None => message.value(),
            };
            let Some(pattern) = pattern else { continue };
            let mut errors = Vec::new();
            bundle.format_pattern(pattern, Some(&arguments), &mut errors);
            assert!(errors.is_empty(), "{key} in {}: {errors:?}", locale.code());
            // The program parses each message by itself, and has no essay.
            if !key.starts_with("essay-") {
                let expected = bundle.format_pattern(pattern, None, &mut errors);
                assert_eq!(locale.find(key).as_deref(), Some(&*expected), "{key} in {}", locale.code());
            }
        }
    }
}

#[test]
fn every_scenario_of_the_library_has_a_translated_description() {
    for locale in Locale::all().skip(1) {
        let missing =
            scenarios::library::names().filter(|name| locale.find(&format!("about-{name}")).is_none());
        assert_eq!(missing.collect::<Vec<_>>(), [""; 0], "in {}", locale.code());
    }
}

#[test]
fn all_languages_have_the_same_keys_and_variables() {
    let (english, mut wrong) = (keys(Locale::ENGLISH), Vec::new());
    for locale in Locale::all().skip(1) {
        let (translated, code) = (keys(locale), locale.code());
        // The English of scenarios and missions is in their files, and that of metrics and ranks in the engine.
        let is_extra = |key: &&String| {
            !english.contains_key(*key)
                && !["about-", "mission-", "metric-", "rank-"].iter().any(|kind| key.starts_with(kind))
        };
        wrong.extend(translated.keys().filter(is_extra).map(|key| format!("only {code} has {key}")));
        for (key, expected) in &english {
            match translated.get(key) {
                // A language needs no past tense.
                None if key.ends_with(".past") => {}
                None => wrong.push(format!("{code} lacks {key}")),
                // The help of an error is English, so other languages have words of their own for its kinds.
                Some(found) if expected.all.contains("hint") => {
                    let others = found.all.iter().filter(|name| !["kind", "names"].contains(&name.as_str()));
                    wrong.extend(others.map(|name| format!("{key} has {name} in {code}")));
                }
                Some(found) if found.all.is_subset(&expected.all) && expected.shown.is_subset(&found.all) => {
                }
                Some(found) => {
                    wrong.push(format!("{key} has {:?} in {code}, not {:?}", found.all, expected.all))
                }
            }
        }
    }
    assert_eq!(wrong, [""; 0]);
}

/// The arguments of a call, from after its opening parenthesis.
fn arguments(text: &str) -> Vec<&str> {
    let (mut depth, mut start, mut is_quoted, mut found) = (0, 0, false, Vec::new());
    for (at, c) in text.char_indices() {
        match c {
            '"' => is_quoted = !is_quoted,
            _ if is_quoted => {}
            '(' | '[' | '{' => depth += 1,
            ')' | ']' | '}' if depth > 0 => depth -= 1,
            ',' | ')' if depth == 0 => {
                found.push(text[start..at].trim());
                start = at + 1;
                if c == ')' {
                    break;
                }
            }
            _ => {}
        }
    }
    found
}

#[test]
fn the_code_gives_each_message_its_values() {
    let (english, mut wrong, mut calls) = (keys(Locale::ENGLISH), Vec::new(), 0);
    for path in [
        "reports/src",
        "scenarios/src",
        "tools/advice/src",
        "tools/levels/src",
        "tools/missions/src",
        "src/cli",
        "tools/viewer/src",
    ]
    .map(Path::new)
    .into_iter()
    .flat_map(files)
    {
        let text = fs::read_to_string(&path).unwrap_or_default();
        for (name, skipped) in [("say!(", 1), ("words!(", 0)] {
            for call in text.split(name).skip(1).map(arguments) {
                let Some((key, values)) = call.get(skipped..).and_then(<[_]>::split_first) else { continue };
                let Some(key) = key.strip_prefix('"').and_then(|key| key.strip_suffix('"')) else { continue };
                let given: BTreeSet<String> =
                    values.iter().map(|value| identifier(value).to_owned()).collect();
                calls += 1;
                if !english.get(key).is_some_and(|needed| needed.all.is_subset(&given)) {
                    wrong.push(format!("{}: {key} with {given:?}", path.display()));
                }
            }
        }
    }
    assert_eq!(wrong, [""; 0]);
    assert!(calls > 500, "only {calls} calls were found");
}

/// Which of 이 and 가 follows a name depends on how it is read aloud.
#[test]
fn no_korean_particle_with_two_forms_follows_a_name() {
    let korean = Locale::named("ko").expect("reports have Korean");
    let mut wrong = Vec::new();
    for (key, variables) in keys(korean) {
        let names = ["names", "name", "host", "hosts", "node", "nodes", "service", "task", "tasks", "proxy"];
        for name in names.into_iter().filter(|name| variables.shown.contains(*name)) {
            let sentence = korean.say(&key, &[(name, "web".into())]);
            let particles = ["이 ", "가 ", "을 ", "를 ", "은 ", "는 ", "와 ", "과 ", "로 ", "으로 "];
            if particles.iter().any(|particle| sentence.contains(&format!("web{particle}"))) {
                wrong.push(format!("{key}: {sentence}"));
            }
        }
    }
    assert_eq!(wrong, [""; 0]);
}

#[test]
fn a_language_is_found_by_any_form_of_its_code() {
    let code = |name| Locale::named(name).map(Locale::code);
    assert_eq!(["ko", "ko-KR", "ko_KR.UTF-8", "KO"].map(code), [Some("ko"); 4]);
    assert_eq!(["kok_IN", "C", ""].map(code), [None; 3]);
}

#[test]
fn values_stay_as_they_are() {
    let message = say!(Locale::ENGLISH, "list-more", names = "{ $count }", count = u64::MAX);
    assert_eq!(message, "{ $count } and 18446744073709551615 more");
    assert_eq!(Locale::ENGLISH.find("no-such-key"), None);
}
