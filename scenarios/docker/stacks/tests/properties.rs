//! What holds for all stack files.
use std::collections::BTreeMap;

use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::{Index, select, subsequence};
use stacks::{Client, FileError, Stack, StackError, StackFile};

/// Uses most parts of the format.
const STACK: &str = r#"version: "3.9"
x-defaults: &defaults
  logging: {driver: json-file, options: {max-size: 1m}}
services:
  web:
    <<: *defaults
    image: "nginx:${TAG:-1.27}"
    command: ["nginx", '-g', "daemon off;"]
    environment:
      - MODE=on
      - EMPTY=
    healthcheck: {test: curl -f localhost, interval: 1m30s}
    ports: ["80:80", "127.0.0.1:8000-8002:9000-9002/udp"]
    volumes:
    - data:/data:ro
    - {type: bind, source: ./x, target: /x}
    configs: [{source: app, mode: 0440}]
    deploy:
      mode: replicated
      replicas: 3
      resources: {limits: {cpus: '0.5', memory: 50M}}
      placement:
        constraints: [node.role == worker]
  text:
    image: busybox
    command: |
      echo "a: b"
        # and more
volumes: {data: }
configs: {app: {file: ./app.conf}}
"#;

/// What people type by mistake, and what means something in YAML.
const SNIPPETS: [&str; 36] = [
    "\n",
    "\r\n",
    "\t",
    " ",
    "  ",
    "- ",
    "-",
    ": ",
    ":",
    ", ",
    "#",
    " #",
    "'",
    "\"",
    "\\",
    "[",
    "]",
    "{",
    "}",
    "|",
    ">-",
    "&a ",
    "*defaults",
    "<<: *defaults\n",
    "!!int ",
    "!x",
    "%",
    "? ",
    "---\n",
    "...",
    "$",
    "${",
    "0",
    "é",
    "\u{feff}",
    "“",
];

fn read(texts: &[&str]) -> Result<(Stack, String), StackError> {
    let client = Client { folder: "/srv".to_owned(), variables: BTreeMap::new(), files: &no_file };
    let file = |text: &&str| StackFile { name: "stack.yml".to_owned(), contents: text.as_bytes().to_owned() };
    let stack = Stack::read(&texts.iter().map(file).collect::<Vec<_>>(), &client)?;
    let objects = stack.objects("demo", &client).map(|objects| format!("{objects:?}"));
    Ok((stack, objects.unwrap_or_else(|error| error.to_string())))
}

fn no_file(_: &str) -> Result<Vec<u8>, FileError> {
    Err(FileError::NotFound)
}

/// Services that set many keys, each in several ways.
fn service() -> impl Strategy<Value = String> {
    let settings = vec![
        vec!["command: a b", "command: [c]"],
        vec!["environment: {A: a, B: b}", "environment: [A=c, C=]"],
        vec!["labels: {x: y}", "labels: [x=z, w]"],
        vec!["ports: ['80:80', '81:81']", "ports: [{target: 90, published: 80}]"],
        vec!["volumes: ['d:/d']", "volumes: ['/e:/d:ro', '/f:/f']"],
        vec!["networks: [one]", "networks: {two: {aliases: [x]}}"],
        vec![
            "deploy: {replicas: 0, placement: {constraints: [node.role == worker]}}",
            "deploy: {replicas: 2, update_config: {parallelism: 2}}",
        ],
        vec!["healthcheck: {retries: 2}", "healthcheck: {interval: 5s}"],
        vec!["stop_grace_period: 1s", "stop_grace_period: 1m"],
    ];
    let count = settings.len();
    let chosen = subsequence(settings, 0..=count);
    let lines = chosen.prop_flat_map(|keys| keys.into_iter().map(select).collect::<Vec<_>>());
    (select(vec!["nginx", "redis"]), lines).prop_map(|(image, lines)| {
        let service: String = lines.iter().map(|line| format!("    {line}\n")).collect();
        let networks = "networks: {one: {}, two: {}}\nvolumes: {d: {}}\n";
        format!("services:\n  other: {{image: x}}\n  web:\n    image: {image}\n{service}{networks}")
    })
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(effort::cases(2000)))]

    /// An edited file is read, or the error says why not. It never leads to a panic.
    #[test]
    fn any_text_is_read_or_explained(edits in vec((any::<Index>(), 0..9_usize, select(&SNIPPETS[..])), 0..6)) {
        let mut text: Vec<char> = STACK.chars().collect();
        for (place, removed, snippet) in edits {
            let start = place.index(text.len());
            text.splice(start..(start + removed).min(text.len()), snippet.chars());
        }
        let text: String = text.into_iter().collect();
        match read(&[&text]) {
            Ok((stack, _)) => prop_assert!(stack.to_yaml().starts_with("version: ")),
            Err(error) => prop_assert!(error.to_string().starts_with(&error.message)),
        }
    }

    /// What `docker stack config` prints is a stack file that means the same.
    #[test]
    fn a_printed_stack_is_the_same(service in service()) {
        let (stack, objects) = read(&[&service]).expect("the file is valid");
        let (again, same_objects) = read(&[&stack.to_yaml()]).expect("the printed file is valid");
        prop_assert_eq!(again.to_yaml(), stack.to_yaml());
        prop_assert_eq!(same_objects, objects);
    }

    /// Files can be merged one after the other.
    #[test]
    fn merging_is_associative(one in service(), two in service(), three in service()) {
        let (all, _) = read(&[&one, &two, &three]).expect("the files are valid");
        let (first, _) = read(&[&one, &two]).expect("the files are valid");
        let (last, _) = read(&[&first.to_yaml(), &three]).expect("the printed file is valid");
        prop_assert_eq!(last.to_yaml(), all.to_yaml());
    }
}

proptest! {
    #[test]
    fn any_bytes_are_read_or_explained(bytes in vec(any::<u8>(), 0..200)) {
        let client = Client { folder: "/".to_owned(), variables: BTreeMap::new(), files: &no_file };
        if let Err(error) = Stack::read(&[StackFile { name: "x".to_owned(), contents: bytes }], &client) {
            prop_assert!(!error.message.is_empty());
        }
    }
}
