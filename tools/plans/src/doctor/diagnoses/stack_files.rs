//! Stack files that `docker stack deploy` has refused. Only pasted text shows them.
use dumps::errors::ErrorClass;

use crate::doctor::Topic;
use crate::doctor::draft::{Advice, Kind};

pub(super) const KEY: Kind = Kind {
    code: "stack-key-unknown",
    topic: Topic::Updates,
    errors: &[ErrorClass::StackKey],
    text: "The stack file has a key that `docker stack deploy` does not know.",
    causes: &[(
        "`stack deploy` reads only version 3 of the Compose format, which lacks newer keys such as `name`, `profiles` and `pull_policy`. Or the key is misspelt, or wrongly indented. This shows the line:",
        "swarm-sim plan -c {file}",
    )],
    advice: Advice::Text(
        "Remove or correct the key. `docker compose config` adds a top-level `name`; `docker stack config` does not.",
    ),
};

pub(super) const VALUE: Kind = Kind {
    code: "stack-value-invalid",
    topic: Topic::Updates,
    errors: &[ErrorClass::StackValue],
    text: "A value in the stack file has a form that `docker stack deploy` does not accept.",
    causes: &[(
        "`stack deploy` lacks the long forms of `depends_on` and `env_file`, and quoted port numbers, which `docker compose config` writes. Or a stray colon or wrong indentation has changed the type of the value. This shows the line:",
        "swarm-sim plan -c {file}",
    )],
    advice: Advice::Text("Write the value in the form that the error asks for."),
};

pub(super) const VERSION: Kind = Kind {
    code: "stack-version-unsupported",
    topic: Topic::Updates,
    errors: &[ErrorClass::StackVersion],
    text: "`docker stack deploy` does not accept the version of the stack file.",
    causes: &[(
        "The file has no `version`, which older clients take for 1.0, or it has a version outside 3.x.",
        "docker version",
    )],
    advice: Advice::Text("Put `version: \"3.8\"` at the top of the file, or update the client."),
};

pub(super) const SYNTAX: Kind = Kind {
    code: "stack-file-invalid",
    topic: Topic::Updates,
    errors: &[ErrorClass::StackSyntax],
    text: "docker cannot read the stack file.",
    causes: &[(
        "The YAML is malformed, a `$` is not doubled, a required variable is not exported, or a service uses a network, volume, secret or config that the top level does not declare. This shows the line:",
        "swarm-sim plan -c {file}",
    )],
    advice: Advice::Text(
        "Correct what the error names. Unlike Compose, `stack deploy` does not read variables from `.env`.",
    ),
};

pub(super) const IMAGE: Kind = Kind {
    code: "image-name-invalid",
    topic: Topic::Updates,
    errors: &[ErrorClass::StackImage],
    text: "The name of an image is missing or malformed.",
    causes: &[
        (
            "A variable in the name is empty: `stack deploy` does not read `.env`. This shows the final names:",
            "docker stack config -c {file}",
        ),
        (
            "The service has only `build`, which `stack deploy` ignores, or the name has capitals or spaces.",
            "",
        ),
    ],
    advice: Advice::Text(
        "Export the variables, and give each service the `image` that was pushed to a registry.",
    ),
};
