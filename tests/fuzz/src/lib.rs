//! What the fuzzer does with an input. Each function gives bytes to one of our parsers, and panics if that is a defect.
//!
//! `inputs/TARGET` has the seeds of each target, and every input that has found a defect. A test replays them.
use std::cell::LazyCell;

use docker_commands::{PastedText, shell, stack_deploy};
use dumps::{Dump, DumpFile, Values};
use scenarios::{Cluster, Scenario, ScenarioOptions};
use stacks::{Client, Stack, StackFile};

thread_local! {
    /// A cluster with an object of each kind.
    static CLUSTER: LazyCell<Cluster> = LazyCell::new(|| {
        let mut cluster = Cluster::builder().managers(1).workers(1).without_facts().start();
        cluster.docker_with_input("secret create key -", "content").expect("a valid command");
        cluster.docker("network create --driver overlay back").expect("a valid command");
        let web = "service create --name web --network back --secret key --label a=b --publish 80:80 nginx";
        cluster.docker(web).expect("a valid command");
        cluster
    });
}

/// Reads a stack file, prints it and turns it into a deployment. Every file that it refers to has the same content.
fn deploy(contents: &[u8], other_files: &[u8]) {
    let mut client = Client { files: &|_| Ok(other_files.to_vec()), ..Client::without_files() };
    client.variables =
        [("SET", "value"), ("EMPTY", "")].map(|(name, value)| (name.into(), value.into())).into();
    let files = [StackFile { name: "stack.yml".to_owned(), contents: contents.to_vec() }];
    let printed = Stack::read(&files, &client).and_then(|stack| {
        stack_deploy("shop", &files, &client)?;
        Ok(stack.to_yaml())
    });
    assert!(!printed.unwrap_or_else(|error| error.to_string()).is_empty());
}

/// A stack file.
pub fn stack_file(input: &[u8]) {
    deploy(input, b"NAME=value\n");
}

/// A value with variables in a stack file, and an env file.
pub fn interpolation(input: &[u8]) {
    let value = String::from_utf8_lossy(input).replace('\'', "''");
    deploy(format!("services: {{web: {{image: nginx, environment: {{A: '{value}'}}}}}}").as_bytes(), b"");
    deploy(b"services: {web: {image: nginx, env_file: web.env}}", input);
}

/// Pasted command lines. What follows a zero byte is their standard input.
pub fn command_line(input: &[u8]) {
    let input = String::from_utf8_lossy(input);
    let (text, input) = input.split_once('\0').map_or((&*input, None), |(text, input)| (text, Some(input)));
    CLUSTER.with(|cluster| {
        for command in PastedText::read(text, true).commands {
            if let Err(error) = cluster.parse_command_beside(&command.line, input, &Client::without_files()) {
                assert!(!error.to_string().is_empty());
            }
        }
    });
}

/// A template for `--format`. Its first byte chooses the command, which runs.
pub fn format(input: &[u8]) {
    const COMMANDS: [&str; 10] = [
        "service ls",
        "service ps web",
        "service inspect web",
        "node ls",
        "node inspect self",
        "network ls",
        "network inspect back",
        "secret inspect key",
        "ps",
        "info",
    ];
    let Some((first, template)) = input.split_first() else { return };
    let command = COMMANDS[usize::from(*first) % COMMANDS.len()];
    let line = format!("{command} --format {}", shell::quote(&String::from_utf8_lossy(template)));
    CLUSTER.with(|cluster| {
        if let Ok(command) = cluster.parse_command_beside(&line, None, &Client::without_files())
            && let Err(error) = Cluster::clone(cluster).run_command(None, &line, command)
        {
            assert!(!error.to_string().is_empty());
        }
    });
}

/// A dump, and the scenario that `import` makes of it.
pub fn dump(input: &[u8]) {
    let Ok(dump) = Dump::read(&[DumpFile { name: "dump.json".to_owned(), contents: input.to_vec() }]) else {
        return;
    };
    for values in [Values::Remove, Values::Keep] {
        let text = dump.to_scenario(values).text;
        assert!(scenarios::keys(text.as_bytes()).is_some(), "not YAML:\n{text}");
        if let Err(errors) = Scenario::parse(&text, "imported.yaml", &ScenarioOptions::default()) {
            assert!(!errors.to_string().is_empty());
        }
    }
}

#[cfg(test)]
mod tests {
    use std::fs;
    use std::path::Path;

    fn replay(name: &str, target: fn(&[u8])) {
        let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("inputs").join(name);
        for entry in fs::read_dir(folder).unwrap() {
            let path = entry.unwrap().path();
            println!("{}", path.display());
            target(&fs::read(path).unwrap());
        }
    }

    #[test]
    fn no_kept_input_finds_a_defect() {
        replay("stack_file", super::stack_file);
        replay("interpolation", super::interpolation);
        replay("command_line", super::command_line);
        replay("format", super::format);
        replay("dump", super::dump);
    }
}
