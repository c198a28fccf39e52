//! All commands read a stack with the same options, and know its services by the same names.
use std::fs;
use std::path::PathBuf;

use crate::common::{ProgramOutput, command, finish, folder};

const BASE: &str = "services:
  web:
    image: shop/web:${TAG}
    ports: ['8080:80']
    environment: { PASSWORD: '${PASSWORD:?}', REGION: '${REGION}' }
    secrets: [key]
secrets:
  key: { file: ./not-in-git.txt }
";
const PROD: &str = "x-swarm-sim: { managers: 1, workers: 1 }
services:
  api:
    image: shop/api:1
    deploy: { replicas: '${REPLICAS}' }
";
const VARIABLES: &str = "MAJOR=1\nTAG=${MAJOR}.27\nREPLICAS=2\nPASSWORD=hunter2\n";
const SITE: &str =
    "x-swarm-sim: { managers: 1, workers: 1 }\nservices: { web: { image: 'web:1', ports: ['80:80'] } }\n";

/// Each command that reads stack files, with the arguments that keep it short.
const COMMANDS: [&str; 11] = [
    "run --no-advice --no-tie-check",
    "why api --no-tie-check",
    "new",
    "test",
    "sweep --seeds 0..2 --force",
    "compare settings.heartbeat=2s --seeds 0..6",
    "plan --fail-on never",
    "audit --fail-on never",
    "storm --faults kill_task --runs 2",
    "survive --seeds 0..1",
    "size --keep 50%",
];

/// A folder named `home`.
struct Home(PathBuf);

impl Home {
    fn with(test: &str, files: &[(&str, &str)]) -> Self {
        let home = Home(folder(&format!("stack-options-{test}")).join("home"));
        fs::create_dir(&home.0).expect("the folder is new");
        files.iter().for_each(|(name, text)| home.write(name, text));
        home
    }

    fn shop(test: &str) -> Self {
        let images = "images: { shop/api: { start: 7s } }";
        Home::with(
            test,
            &[("base.yml", BASE), ("prod.yml", PROD), ("prod.env", VARIABLES), ("images.yml", images)],
        )
    }

    fn write(&self, name: &str, text: &str) {
        fs::write(self.0.join(name), text).expect("it can be written");
    }

    /// Runs a line without environment variables, except for those at its start. A `+` is a space within a word.
    fn run(&self, line: &str) -> ProgramOutput {
        let words: Vec<String> = line.split_whitespace().map(|word| word.replace('+', " ")).collect();
        let variables: Vec<(&str, &str)> = words.iter().map_while(|word| word.split_once('=')).collect();
        let arguments: Vec<&str> = words[variables.len()..].iter().map(String::as_str).collect();
        let mut program = command(&self.0, &arguments);
        program.env_clear().env("PATH", std::env::var_os("PATH").unwrap_or_default()).envs(variables);
        finish(program)
    }

    /// All that a line prints, without line breaks. Its input must be accepted, and it must print no password.
    fn output(&self, line: &str) -> String {
        let ran = self.run(line);
        let printed = format!("{} {}", ran.stdout, ran.stderr);
        assert!(ran.code < 2 && !printed.contains("hunter2"), "{line}: exit {}\n{printed}", ran.code);
        printed.split_whitespace().collect::<Vec<_>>().join(" ")
    }

    fn says(&self, line: &str, expected: &str) {
        let printed = self.output(line);
        assert!(printed.contains(expected), "`{line}` does not say `{expected}`:\n{printed}");
    }

    fn refuses(&self, line: &str, expected: &str) {
        let ran = self.run(line);
        assert!(ran.code == 2 && ran.stderr.contains(expected), "{line}: {ran:?}");
        assert!(ran.stdout.is_empty() && !ran.stderr.contains("hunter2"), "{line}: {ran:?}");
    }

    /// A scenario has no password, and passes without any variable.
    fn check_saved(&self, name: &str) -> String {
        let text = fs::read_to_string(self.0.join(name)).expect("it was written");
        assert!(!text.contains("hunter2"), "{text}");
        self.says(&format!("test {name}"), "1 passed");
        text
    }
}

#[test]
fn the_same_files_go_through_all_commands() {
    let home = Home::shop("all");
    for command in effort::rows(COMMANDS) {
        let printed = home
            .output(&format!("{command} -c base.yml -c prod.yml --env-file prod.env --images images.yml"));
        let unknown =
            printed.split_once("Unknown").map_or("", |(_, rest)| rest.split('(').next().unwrap_or(rest));
        assert!(unknown.contains("REGION") && unknown.contains("not-in-git.txt"), "{command}: {printed}");
        assert!(!unknown.contains("TAG") && !unknown.contains("REPLICAS"), "{command}: {printed}");
    }
}

#[cfg(unix)]
#[test]
fn the_same_template_goes_through_all_commands() {
    let home = Home::with("rendered", &[("site.tpl", "{% template %}\n"), ("prod.env", VARIABLES)]);
    let stack =
        "services: { api: { image: 'api:$TAG', environment: [PASSWORD=$PASSWORD], ports: ['80:80'] } }";
    home.write("render.sh", &format!("test -f \"$1\" && echo \"{stack}\""));
    let options = "-c site.tpl --render sh+render.sh+$1 --env-file prod.env --managers 1 --workers 1";
    for command in effort::rows(COMMANDS) {
        home.output(&format!("{command} {options}"));
    }
    home.says(&format!("run {options}"), "api:1.27");
    home.write("saved.yaml", &home.run(&format!("new {options}")).stdout);
    assert!(home.check_saved("saved.yaml").contains("api:1.27"));
}

#[test]
fn a_new_scenario_has_the_variables_that_are_no_secrets() {
    let home = Home::shop("new");
    let new = home.run("TAG=2 new base.yml prod.yml --env-file prod.env");
    assert!(new.stderr.starts_with("not saved, because the values may be secret: PASSWORD."), "{new:?}");
    home.write("saved.yaml", &new.stdout);
    let entry = "\"REPLICAS=2 TAG=2 docker stack deploy -c base.yml -c prod.yml home\", placeholders: true}";
    assert!(home.check_saved("saved.yaml").contains(entry), "{}", new.stdout);

    home.write("unset.yaml", &home.run("new base.yml prod.yml").stdout);
    home.check_saved("unset.yaml");
    home.refuses("TAG=no+tag new base.yml", "invalid image reference");
}

#[test]
fn a_password_is_withheld_even_if_the_stack_has_the_same_word() {
    let stack = "services: { db: { image: 'postgres:16', environment: ['POSTGRES_PASSWORD=$PASSWORD'] } }";
    let home = Home::with("same-word", &[("db.yml", stack)]);
    home.write("saved.yaml", &home.run("PASSWORD=postgres new db.yml --managers 1 --workers 0").stdout);
    assert!(!home.check_saved("saved.yaml").contains("PASSWORD=postgres"));
}

#[test]
fn the_scenarios_of_searches_run_without_the_options() {
    let home = Home::shop("searches");
    let stack = "shop=base.yml,prod.yml --env-file prod.env";
    home.says(&format!("survive {stack} --seeds 0..1 --scenarios lost"), "may be secret: PASSWORD");
    home.check_saved("lost/1-holds.yaml");
    home.says(&format!("storm {stack} --faults kill_task --runs 4"), "swarm-sim run storms/1-shop.yaml");
    home.says("run storms/1-shop.yaml --no-advice --no-tie-check", "shop/web:1.27");
}

#[test]
fn a_shard_runs_where_the_files_are_not() {
    let home = Home::shop("shards");
    home.output("sweep -c base.yml,prod.yml shop --env-file prod.env --seeds 0..2 --plan shards --shards 1");
    for name in ["base.yml", "prod.yml", "prod.env"] {
        fs::remove_file(home.0.join(name)).expect("it is there");
    }
    home.output("sweep --shard shards/shard-0000.json");
    home.says(
        "sweep --merge shards",
        "swarm-sim run --stack shop=base.yml,prod.yml --env-file prod.env --seed",
    );
}

#[test]
fn a_stack_is_named_by_the_command_line_then_by_its_file() {
    let home = Home::with(
        "names",
        &[("site.yml", SITE), ("named.yml", &SITE.replace("managers", "name: blog, managers"))],
    );
    fs::create_dir(home.0.join("shop")).expect("the folder is new");
    for (stack, name) in effort::rows([
        ("named.yml", "blog"),
        ("-c named.yml", "blog"),
        ("-c named.yml shop", "shop"),
        ("shop=site.yml", "shop"),
    ]) {
        home.says(&format!("plan {stack} --format json"), &format!("\"stack\": \"{name}\""));
        home.says(&format!("audit {stack} --format json"), &format!("\"{name}_web\""));
        home.says(&format!("why {stack} web --no-tie-check"), &format!("{name}_web"));
    }
    home.refuses("plan -c site.yml shop --stack other", "two names");
    home.refuses("plan named.yml blog=site.yml", "two stacks have the name `blog`");
    home.refuses("run -c site.yml named.yml", "put `-c` before each file");
    home.write("wrong.yml", &SITE.replace("managers", "name: '${STACK}', managers"));
    home.refuses("run wrong.yml", "wrong.yml:1: x-swarm-sim: invalid `name`");
}

#[test]
fn a_service_is_accepted_under_the_name_that_any_command_prints() {
    let home = Home::with("services", &[("site.yml", SITE), ("old.yml", &SITE.replace("web:1", "web:0"))]);
    for name in effort::rows(["web", "site_web", "home_web"]) {
        home.says(&format!("why site.yml {name}.1 --no-tie-check"), "home_web.1");
        home.says(&format!("run site.yml --explain {name}.1 --no-tie-check"), "Placement of home_web.1");
        let plan =
            home.run(&format!("plan site.yml --was old.yml --accept {name}:outage --load {name}=10/s"));
        assert_eq!(plan.code, 0, "{plan:?}");
    }
    home.refuses("why site.yml other_web", "nothing is named `other_web`");
}

#[test]
fn options_that_cannot_apply_are_refused() {
    let home = Home::shop("mistakes");
    home.write("broken.env", "A=1\nPASSWORD='hunter2\n");
    for command in COMMANDS {
        home.refuses(
            &format!("{command} -c base.yml --env-file broken.env"),
            "broken.env:2: a quote is not closed",
        );
        home.refuses(&format!("{command} -c - --env-file -"), "only one file can come from standard input");
    }
    for line in ["run drain", "test drain", "compare drain leader-loss", "storm drain"] {
        home.refuses(&format!("{line} --env-file prod.env"), "are for stack files");
    }
    home.refuses("new --env-file prod.env", "swarm-sim new STACK");
    home.refuses("why -c base.yml", "needs a subject");
    home.refuses("compare -c base.yml", "nothing to compare");
}

#[test]
fn users_ask_only_the_nodes_that_have_a_port_in_host_mode() {
    for deploy in [
        "{ placement: { constraints: [node.hostname == manager-1] } }",
        "{ mode: global, placement: { constraints: [node.role == worker] } }",
        "{ replicas: 2 }",
    ] {
        let port = "{ target: 80, published: 80, mode: host }";
        let stack =
            format!("services: {{ edge: {{ image: 'nginx:1.27', ports: [{port}], deploy: {deploy} }} }}");
        let home = Home::with("host-port", &[("edge.yml", &stack)]);
        let scenario = home.run("new edge.yml").stdout;
        home.write("edge.yaml", &(scenario + "  - { traffic: users-of-edge-80, failed: 0, ok: 300 }\n"));
        home.says("test edge.yaml --seeds 0..4", "4 passed");
    }
}
