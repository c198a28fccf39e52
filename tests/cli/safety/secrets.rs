//! A secret is shown only where a replay needs it, or where the user has asked for it.
use std::fs;
use std::os::unix::fs::PermissionsExt;

use expect_test::expect;

use super::command_lines::{has_flag, plain, with_files, with_formats, with_words};
use super::{MARKER, Project, input};

const INPUTS: [&str; 6] =
    ["scenario.yaml", "stack.yml", "variables.env", "password.txt", "script.sh", "inspect.json"];

/// What people get wrong in a line with a secret.
const MISTAKES: [fn(&str) -> String; 14] = [
    |line| line.replacen(MARKER, &format!("@{MARKER}"), 1),
    |line| line.replacen(MARKER, &format!("\"{MARKER}"), 1),
    |line| line.replacen(MARKER, &format!("'{MARKER}"), 1),
    |line| line.replacen(MARKER, &format!("*{MARKER}"), 1),
    |line| line.replacen(MARKER, &format!("[{MARKER}"), 1),
    |line| line.replacen(MARKER, &format!("a: {MARKER}"), 1),
    |line| line.replacen(MARKER, &format!("${{{MARKER}"), 1),
    |line| line.replacen(MARKER, &format!("\\q{MARKER}"), 1),
    |line| line.replacen(": ", " ", 1),
    |line| line.replacen('=', ":", 1),
    |line| format!("\t{}", line.trim_start()),
    |line| line.strip_prefix("  ").unwrap_or(line).to_owned(),
    |line| format!(" {line}"),
    |line| format!("{line}\n{line}"),
];

/// The places in which a command line has let a secret out.
fn leaks(project: &Project, line: &str) -> Vec<String> {
    project.clear_outputs();
    let ran = project.run(line);
    assert_ne!(ran.code, 101, "{line}: {}", ran.stderr);
    let printed = ran.stdout.lines().chain(ran.stderr.lines()).filter(|text| text.contains(MARKER));
    let mut found: Vec<String> =
        printed.map(|text| format!("`{line}` prints {}", around_marker(text))).collect();

    for file in project.outputs() {
        let text = String::from_utf8_lossy(&fs::read(&file).expect("it can be read")).into_owned();
        let is_private = file.metadata().expect("it exists").permissions().mode() & 0o777 == 0o600;
        let name = file.file_name().unwrap_or_default().to_string_lossy();
        let is_scenario = text.lines().any(|line| line.starts_with("cluster:"));
        let is_replay =
            is_scenario || name == "sweep.json" || name.starts_with("shard-") && name.ends_with(".json");
        if text.contains(MARKER) && !(is_replay && is_private) {
            found.push(format!("`{line}` writes {} to {name}", around_marker(&text)));
        }
    }
    found
}

fn around_marker(text: &str) -> &str {
    let at = text.find(MARKER).unwrap_or_default();
    &text[text.floor_char_boundary(at.saturating_sub(70))..text.floor_char_boundary(at + 20)]
}

#[test]
fn no_output_of_any_command_has_a_secret_of_any_input() {
    let project = Project::with_cluster("secrets-valid");
    let mut lines = [plain(), with_formats(), with_files()].concat();
    lines.sort();
    lines.dedup();

    let mut found = Vec::new();
    for line in lines {
        let count = if line.contains("INPUT") { INPUTS.len() } else { 1 };
        for name in effort::rows(&INPUTS[..count]) {
            found.extend(leaks(&project, &line.replace("INPUT", name)));
        }
    }
    assert!(found.is_empty(), "{}", found.join("\n"));
}

#[test]
fn no_error_about_a_line_with_a_secret_shows_it() {
    let project = Project::new("secrets-mistakes");
    let lines: Vec<String> = plain().into_iter().filter(|line| line.contains("INPUT")).collect();
    let mut broken_files = Vec::new();
    for name in INPUTS {
        let text = input(name);
        for line in text.lines().filter(|line| line.contains(MARKER)) {
            let broken = MISTAKES.iter().map(|mistake| text.replacen(line, &mistake(line), 1));
            broken_files.extend(broken.filter(|broken| *broken != text).map(|broken| (name, broken)));
        }
    }

    let mut found = Vec::new();
    for number in effort::sample(0..broken_files.len()) {
        let (name, text) = &broken_files[number];
        let name = format!("broken-{name}");
        project.stub.write(&name, text);
        // Commands share their readers, so each file meets one reader of each kind, and the other commands take turns.
        let readers = ["test INPUT", "new INPUT", "import INPUT", &lines[number % lines.len()]];
        for line in readers {
            found.extend(leaks(&project, &line.replace("INPUT", &name)));
        }
    }
    assert!(found.is_empty(), "{}", found.join("\n"));
}

#[test]
fn values_reveals_secrets_and_changes_no_hash() {
    let project = Project::new("secrets-values");
    let [masked, revealed] = ["run scenario.yaml --no-advice", "run scenario.yaml --no-advice --values"]
        .map(|line| project.run(line).stdout);
    assert!(
        masked.contains("-e POSTGRES_PASSWORD=(hidden) -e API_KEY=(hidden) -e LOG_LEVEL=debug postgres:16"),
        "{masked}"
    );
    assert!(
        revealed.contains("-e POSTGRES_PASSWORD=MARKER01x -e API_KEY=MARKER02x -e LOG_LEVEL=debug"),
        "{revealed}"
    );
    assert_eq!(masked.lines().last(), revealed.lines().last());

    for line in ["why scenario.yaml web", "test scenario.yaml", "import inspect.json"] {
        assert!(has_flag(line, "--values"));
        let ran = project.run(&with_words(line, "--values"));
        assert!(ran.stdout.contains(MARKER), "{line}: {}", ran.stdout);
    }
}

#[test]
fn a_saved_scenario_keeps_its_secrets_and_only_its_owner_can_read_it() {
    let project = Project::new("secrets-replay");
    let mode =
        |name: &str| project.path(name).metadata().expect("it was written").permissions().mode() & 0o777;
    project.run("shell --save out < script.sh");
    assert!(project.stub.read("out").contains("MARKER50x") && mode("out") == 0o600);

    project.stub.write("plain.sh", "docker swarm init\ndocker service create -d -e LOG_LEVEL=debug nginx\n");
    project.run("shell --save plain.yaml < plain.sh");
    assert_eq!(mode("plain.yaml"), mode("plain.sh"));

    let mut command = project.stub.command("new -");
    command.stdin(fs::File::open(project.path("stack.yml")).expect("it exists"));
    command.stdout(fs::File::create(project.path("redirected.yaml")).expect("it can be made"));
    assert!(command.output().expect("it runs").status.success());
    assert!(project.stub.read("redirected.yaml").contains("MARKER31x") && mode("redirected.yaml") == 0o600);
}

#[test]
fn what_the_user_asks_docker_to_print_stays_readable() {
    let project = Project::new("secrets-asked");
    project.stub.write(
        "asks.yaml",
        "name: asks\ncluster: { managers: 1 }\ntimeline:\n  \
         - { at: 0s, docker: service create -d --name web -e PASSWORD=MARKER01x nginx }\n  \
         - { at: 1s, docker: \"service inspect --format '{{.Spec.TaskTemplate.ContainerSpec.Env}}' web\" }\n",
    );
    let ran = project.run("run asks.yaml --trace out");
    for text in [ran.stdout, project.stub.read("out")] {
        assert!(
            text.contains("-e PASSWORD=(hidden) nginx") && text.contains("[PASSWORD=MARKER01x]"),
            "{text}"
        );
    }
}

#[test]
fn a_password_that_is_also_a_name_hides_no_name() {
    let project = Project::new("secrets-names");
    project.stub.write(
        "names.yaml",
        "name: names\ncluster: { managers: 1 }\ntimeline:\n  \
         - { at: 0s, docker: service create -d --name postgres16 -e PASSWORD=postgres16 -e TOKEN=replicas nginx }\n",
    );
    let [masked, revealed] =
        ["", " --values"].map(|flag| project.run(&format!("run names.yaml --format json{flag}")).stdout);
    assert_eq!(
        masked,
        revealed
            .replace("PASSWORD=postgres16", "PASSWORD=(hidden)")
            .replace("TOKEN=replicas", "TOKEN=(hidden)")
    );
}

#[test]
fn a_weak_password_is_masked_wherever_a_run_repeats_it() {
    let project = Project::new("secrets-weak");
    let long = format!("{}sunflower", "x".repeat(300));
    project.stub.write(
        "weak.yaml",
        &format!(
            "name: weak\nparams: {{ content: a-sunflower }}\ncluster: {{ managers: 1 }}\ntimeline:\n  \
             - {{ at: 0s, docker: secret create a -, input: \"${{content}}\" }}\n  \
             - at: 1s\n    docker: service create -d -e PASSWORD=“a sunflower” nginx\n  \
             - {{ at: 1s, script: 'export DB_PASSWORD=sunflowers; docker service create -d -e X=$DB_PASSWORD nginx migrate $DB_PASSWORD' }}\n  \
             - {{ at: 2s, script: 'export API_TOKEN=sunflower77&& docker service create -d -e Y=$API_TOKEN nginx' }}\n  \
             - {{ at: 9s, docker: \"service create -d -e 'TOKEN={long}{{{{.No}}}}' nginx\" }}\n"
        ),
    );
    for line in [
        "run weak.yaml --format json",
        "run weak.yaml",
        "sweep weak.yaml --seeds 0..1 --vary content=sunflower,b",
        "run weak.yaml password=sunflower",
    ] {
        let ran = project.run(line);
        let printed = ran.stdout + &ran.stderr;
        assert!(printed.contains("(hidden") && !printed.contains("sunflower"), "{line}: {printed}");
    }
}

#[test]
fn an_error_says_where_its_hidden_line_is() {
    let project = Project::new("secrets-error");
    project.stub.write(
        "typo.yml",
        "services:\n  db:\n    image: postgres:16\n    environment:\n      POSTGRES_PASSWORD: @hunter\n",
    );
    expect![[r#"
        error: typo.yml:5:26: invalid YAML: unexpected character: `@'
         5 | (hidden): this line may contain a secret
           | ^^^^^^^^
        help: if this is a text, put it in quotes
    "#]]
    .assert_eq(&project.run("run typo.yml").stderr);
}
