//! Command lines and their results. `testdata/*.txt` has blocks with a line, `----` and the result.
use expect_test::expect_file;
use proptest::prelude::*;
use sim_core::model::command::{ClientWait, ServiceCommand, ServiceCreate};
use sim_core::model::spec::ContainerSpec;
use sim_core::model::{ServiceSpec, TaskSpec};

use super::*;

fn find_host(text: &str) -> Option<HostId> {
    let known = [("m1", "192.168.56.10"), ("w1", "192.168.56.11")];
    known
        .iter()
        .position(|(name, address)| text == *name || text == *address)
        .map(|index| HostId(index as u32))
}

/// Parses a line for a client that has these hosts, but no files.
fn with<T>(parse: impl FnOnce(&Surroundings<'_>) -> T) -> T {
    let client = stacks::Client::without_files();
    let input_is_read = std::cell::Cell::new(false);
    parse(&Surroundings::new(&find_host, &client, Some("typed"), &input_is_read))
}

fn created(line: &str) -> Box<ServiceCreate> {
    match with(|client| parse(line, client)) {
        Ok(DockerCommand::Service(ServiceCommand::Create(create))) => create,
        other => panic!("{line} is not a `service create`: {other:?}"),
    }
}

/// The result of a line. For a new service, only the differences from a plain `service create x`.
fn outcome(line: &str) -> String {
    match with(|client| parse(line, client)) {
        Err(CommandError { problem, part, help, .. }) => {
            format!("error at `{part}`: {problem}\nhelp: {help}")
        }
        Ok(DockerCommand::Service(ServiceCommand::Create(create))) => {
            let bare = fields(&created("service create x"));
            let differing = fields(&create).into_iter().zip(bare).filter(|(field, bare)| field != bare);
            differing.map(|(field, _)| field).collect::<Vec<_>>().join("\n")
        }
        Ok(command) => format!("{command:?}"),
    }
}

/// All fields of a new service, one per line.
fn fields(create: &ServiceCreate) -> Vec<String> {
    let ServiceCreate { spec, networks, wait, resolve_image } = create;
    let ServiceSpec { annotations, task, mode, update, rollback, endpoint } = spec;
    let TaskSpec { container, resources, restart, placement, networks: by_id, log_driver, force_update } =
        &**task;
    let ContainerSpec { image, args, command, env, labels, mounts, health, hosts, other, .. } = container;
    let placement = placement.as_ref().expect("always written");
    let resources = resources.as_ref().expect("always written");
    assert!(by_id.is_empty() && *force_update == 0, "networks have names at this stage");
    let process = (&container.hostname, &container.user, &container.directory, &container.stop_signal);
    vec![
        format!("name: {:?}", annotations.name),
        format!("labels: {:?}", annotations.labels),
        format!("mode: {mode:?}"),
        format!("image: {image}"),
        format!("args: {args:?}"),
        format!("command: {command:?}"),
        format!("env: {env:?}"),
        format!("container labels: {labels:?}"),
        format!("hostname, user, directory, stop signal: {process:?}"),
        format!("stop grace period: {:?}", container.stop_grace_period),
        format!("pull options: {:?}", container.pull_options),
        format!("mounts: {mounts:?}"),
        format!("health: {health:?}"),
        format!("hosts: {hosts:?}"),
        format!("dns: {:?}", container.dns),
        format!("other: {other:?}"),
        format!("limits: {:?}", resources.limits),
        format!("reservations: {:?}", resources.reservations),
        format!("restart: {restart:?}"),
        format!("placement: {placement:?}"),
        format!("networks: {networks:?}"),
        format!("log driver: {log_driver:?}"),
        format!("update: {update:?}"),
        format!("rollback: {rollback:?}"),
        format!("endpoint: {endpoint:?}"),
        format!("wait: {wait:?}, resolve image: {resolve_image}"),
    ]
}

fn render(input: &str) -> String {
    let blocks = input.split("\n\n").map(str::trim).filter(|block| !block.is_empty());
    let render = |block: &str| {
        let line = block.split("\n----").next().unwrap_or(block);
        format!("{line}\n----\n{}\n", outcome(line).trim_end())
    };
    blocks.map(render).collect::<Vec<_>>().join("\n")
}

#[test]
fn commands_of_services_are_read_as_docker_reads_them() {
    let file = expect_file!["../../testdata/service.txt"];
    file.assert_eq(&render(&file.data()));
}

#[test]
fn commands_of_nodes_networks_and_swarms_are_read_as_docker_reads_them() {
    let file = expect_file!["../../testdata/cluster.txt"];
    file.assert_eq(&render(&file.data()));
}

#[test]
fn lines_that_docker_or_the_simulator_refuses_say_why() {
    let file = expect_file!["../../testdata/refused.txt"];
    file.assert_eq(&render(&file.data()));
}

#[test]
fn flags_after_the_image_belong_to_the_program() {
    let create = created("service create --detach alpine ping -c 3 --detach docker.com");
    assert_eq!(create.spec.task.container.image, "alpine");
    assert_eq!(create.spec.task.container.args, ["ping", "-c", "3", "--detach", "docker.com"]);
    assert_eq!(create.wait, ClientWait::Detach);
}

#[test]
fn a_switch_can_be_given_a_value_and_the_last_flag_counts() {
    assert_eq!(created("service create -d --detach=false nginx").wait, ClientWait::Progress);
    assert_eq!(created("service create -q nginx").wait, ClientWait::Quiet);
    let create = created("service create --name a --name b nginx");
    assert_eq!(create.spec.annotations.name, "b");
}

#[test]
fn every_flag_of_every_command_can_be_reached() {
    // clap panics on an inconsistent definition, but only when the command is built.
    with_parser(|parser| parser.clone().debug_assert());
}

#[test]
fn every_flag_has_an_effect_or_is_refused_by_name() {
    let file = include_str!("../../testdata/flags.txt");
    let read = |line: &str| with(|client| parse_command(line, client));
    let mut around = ("", "");
    let mut wrong = Vec::new();
    for line in file.lines().filter(|line| !line.is_empty() && !line.starts_with('#')) {
        let Some(flag) = line.strip_prefix("  ") else {
            around = line.split_once("...").expect("a place for the flag");
            continue;
        };
        let name = flag.split(' ').next().unwrap_or(flag);
        let (before, behind) = around;
        let bare = format!("{before}{behind}");
        let typed = format!("{before}--{flag}{behind}");
        let problem = match (read(&typed), read(&bare)) {
            (Err(error), _) if error.problem.to_string().contains(name) => continue,
            (Err(error), _) => error.problem.to_string(),
            (Ok(with), Ok(without)) if with != without || !ignored_flags(&typed).is_empty() => continue,
            (Ok(_), _) => "no effect".to_owned(),
        };
        wrong.push(format!("{typed}: {problem}"));
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

proptest! {
    #[test]
    fn no_words_make_it_panic(words in proptest::collection::vec(word(), 0..8)) {
        let _ = with(|client| parse(&words.join(" "), client));
    }
}

fn word() -> impl Strategy<Value = String> {
    let flags: Vec<String> = with_parser(|parser| flags_of(parser));
    prop_oneof![
        proptest::sample::select(vec![
            "service", "node", "network", "swarm", "create", "update", "ps", "ls", "scale"
        ])
        .prop_map(str::to_owned),
        proptest::sample::select(flags),
        "[-=,:/.a-z0-9]{0,12}",
        ".{0,6}",
    ]
}

fn flags_of(command: &Command) -> Vec<String> {
    let flags = command.get_arguments().filter_map(|arg| Some(format!("--{}", arg.get_long()?)));
    flags.chain(command.get_subcommands().flat_map(flags_of)).collect()
}
