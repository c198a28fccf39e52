use std::fmt::Write as _;

use super::*;

/// The tree in a compact form for comparisons, with texts in quotes.
fn shown(node: &YamlNode) -> String {
    match &node.value {
        YamlValue::Empty => "-".to_owned(),
        YamlValue::Text(text) => format!("{text:?}"),
        YamlValue::List(list) => format!("[{}]", list.iter().map(shown).collect::<Vec<_>>().join(" ")),
        YamlValue::Table(entries) => {
            let mut text = String::new();
            for (key, value) in entries {
                write!(text, " {}={}", key.value, shown(value)).expect("a string takes everything");
            }
            format!("{{{}}}", text.trim_start())
        }
    }
}

fn loaded(text: &str) -> String {
    match load(text) {
        Ok(node) => shown(&node),
        Err(YamlError { at, kind }) => format!("{}:{}: {kind:?}", at.line, at.column),
    }
}

#[test]
fn scalars_keep_their_text() {
    assert_eq!(loaded("[1.10, 007, 1e3, off, 0x10, 08:30]"), r#"["1.10" "007" "1e3" "off" "0x10" "08:30"]"#);
    assert_eq!(loaded("[~, null, '', 'null', !!str , !!int 42]"), r#"[- - "" "null" "" "42"]"#);
    assert_eq!(loaded(r#"{"a": "\ud83d\ude80 \/", b: 'it''s'}"#), r#"{a="🚀 /" b="it's"}"#);
}

#[test]
fn aliases_stand_for_their_values_and_tables_merge() {
    let text = "x: &x { a: 1, b: 2 }\ny: { <<: *x, b: 3 }\nz: { <<: [{ c: 4 }, *x], a: 5 }\n";
    assert_eq!(loaded(text), r#"{x={a="1" b="2"} y={b="3" a="1"} z={a="5" c="4" b="2"}}"#);
    assert_eq!(loaded("a: &a [*a]"), r#"1:8: TooComplex("an alias refers to a value that contains it")"#);
    assert_eq!(loaded("<<: 1"), r#"1:5: Syntax("`<<` needs a table or a list of tables")"#);
}

#[test]
fn a_document_has_one_root_and_each_key_once() {
    assert_eq!(loaded("# nothing\n"), "-");
    assert_eq!(loaded("---\na: 1\n---\n"), r#"{a="1"}"#);
    assert_eq!(loaded("a: 1\n---\nb: 2\n"), "3:1: SecondDocument");
    assert_eq!(loaded("a: 1\nb: 2\na: 3\n"), r#"3:1: DuplicateKey("a")"#);
    assert_eq!(loaded("{ [a]: 1 }"), r#"1:3: Syntax("a key must be a string, not a list or a table")"#);
    assert_eq!(loaded("a: !secret x"), r#"1:12: Syntax("unknown tag `!secret`")"#);
}

#[test]
fn values_know_their_place() {
    let text = "name: wéb # x\nlist:\n  - 'a b'\n";
    let YamlValue::Table(entries) = load(text).expect("valid").value else { panic!("a table") };
    let (key, value) = &entries[0];
    assert_eq!((key.at.line, key.at.column, key.at.bytes), (1, 1, (0, 4)));
    assert_eq!((value.at.column, &text[value.at.bytes.0..value.at.bytes.1]), (7, "wéb"));
    let YamlValue::List(list) = &entries[1].1.value else { panic!("a list") };
    assert_eq!((list[0].at.line, list[0].at.column), (3, 5));
    assert_eq!(&text[list[0].at.bytes.0..list[0].at.bytes.1], "'a b'");
}

#[test]
fn nesting_by_aliases_is_limited_too() {
    let mut text = format!("a0: &a0 {}{}\n", "[".repeat(100), "]".repeat(100));
    for level in 1..5 {
        let inner = format!("{}*a{}{}", "[".repeat(90), level - 1, "]".repeat(90));
        writeln!(text, "a{level}: &a{level} {inner}").expect("a string takes everything");
    }
    assert_eq!(loaded(&text), r#"3:99: TooComplex("values are nested more than 255 levels deep")"#);
}
