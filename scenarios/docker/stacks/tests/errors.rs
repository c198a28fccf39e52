//! What users see when a stack file has a mistake.
use std::collections::BTreeMap;

use stacks::{Client, FileError, Stack, StackFile};

/// The error for a service with these lines, which begin at line 4.
fn error(lines: &str) -> String {
    let client = Client {
        folder: "/srv".to_owned(),
        variables: BTreeMap::new(),
        files: &|_| Err(FileError::NotFound),
    };
    let text = format!("services:\n  web:\n    image: nginx\n{lines}\n");
    let file = StackFile { name: "web.yml".to_owned(), contents: text.into_bytes() };
    let stack = Stack::read(&[file], &client);
    stack.and_then(|stack| stack.objects("demo", &client)).expect_err("the file has a mistake").to_string()
}

#[test]
fn an_error_says_what_where_and_how_to_fix_it() {
    let cases = [
        (
            "    command: \"run\n  db:",
            "yaml: line 4: found unexpected end of stream
web.yml:4:14
 4 |     command: \"run
   |              ^
help: close the quote
",
        ),
        (
            "\tports: [80]",
            "yaml: line 3: found a tab character that violates indentation
web.yml:4:1
 4 |  ports: [80]
   | ^
help: indent with spaces, not with tabs
",
        ),
        (
            "    deploy: {replica: 2}",
            "services.web.deploy Additional property replica is not allowed
web.yml:4:14
 4 |     deploy: {replica: 2}
   |              ^^^^^^^
help: did you mean `replicas`?
",
        ),
        (
            "    stop_grace_period: 10",
            "services.web.stop_grace_period must be a string
web.yml:4:24
 4 |     stop_grace_period: 10
   |                        ^^
help: write a number with a unit, such as `10s` or `1m30s`
",
        ),
        (
            "    networks: [back]",
            "service web: undefined network \"back\"
web.yml:4:16
 4 |     networks: [back]
   |                ^^^^
help: add `back:` to the top-level `networks`
",
        ),
    ];
    for (lines, expected) in cases {
        assert_eq!(error(lines), expected);
    }
}
