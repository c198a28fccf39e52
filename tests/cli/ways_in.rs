//! The same services behave alike in a scenario, a stack file, the playground, a served cluster and the Rust library.
#![cfg(unix)]
use std::fs;
use std::path::Path;

use expect_test::expect;
use swarm_sim::{Cluster, Requests, secs};

use crate::common::{command, finish, folder};
use crate::serve::Served;

/// An image, and what it gets: a flag of docker, the same as a key of a stack file, and a command.
const PROGRAMS: [(&str, &str, &str, &str); 7] = [
    ("app", "", "", ""),
    ("nginx", "", "", ""),
    ("nginx", "", "", "sleep 1d"),
    ("alpine", "", "", "sleep 1d"),
    ("alpine", "--init", "init: true", "sleep 1d"),
    ("postgres:16", "", "", ""),
    ("postgres:16", "-e POSTGRES_PASSWORD=x", "environment: [POSTGRES_PASSWORD=x]", ""),
];
const CHECKS: [&str; 4] = ["", "true", "nc -z localhost 80", "nc -z localhost 81"];
const TARGET_PORTS: [u16; 2] = [80, 8080];

struct Service {
    name: String,
    published: usize,
    /// Its image, flag, command, health check and port.
    description: String,
    create: String,
    in_stack: String,
}

/// Every combination of a program, a health check and a port.
fn services() -> Vec<Service> {
    let mut services = Vec::new();
    for (image, flag, key, command) in PROGRAMS {
        for check in CHECKS {
            for target in TARGET_PORTS {
                let (number, published) = (services.len(), 9_000 + services.len());
                let mut flags = format!("-p {published}:{target} {flag}");
                let mut keys = vec![format!("image: '{image}'"), format!("ports: ['{published}:{target}']")];
                keys.extend((!key.is_empty()).then(|| key.to_owned()));
                keys.extend((!command.is_empty()).then(|| format!("command: {command}")));
                if !check.is_empty() {
                    flags += &format!(" --health-cmd '{check}' --health-interval 3s");
                    keys.push(format!("healthcheck: {{ test: '{check}', interval: 3s }}"));
                }
                services.push(Service {
                    name: format!("s_{number}"),
                    published,
                    description: format!("{image} [{flag}] [{command}] [{check}] :{target}"),
                    create: format!("service create -d --name s_{number} {flags} {image} {command}"),
                    in_stack: format!("  '{number}': {{ {} }}\n", keys.join(", ")),
                });
            }
        }
    }
    services
}

fn list_tasks(service: &Service) -> String {
    format!("service ps {} --format '{{{{.DesiredState}}}} {{{{.CurrentState}}}}'", service.name)
}

/// What a service does, from its tasks after a minute, the answer to a request, and its tasks 6 s after a forced update.
fn behaviour(tasks: &str, answers: bool, tasks_in_update: &str) -> &'static str {
    let has_ended_task = tasks.lines().any(|task| task.starts_with("Shutdown"));
    let outlasts_its_signal = tasks_in_update.contains("Shutdown Running");
    match (has_ended_task, answers, outlasts_its_signal) {
        (true, ..) => "fails",
        (false, true, _) => "answers",
        (false, false, true) => "refuses, and ignores the stop signal",
        (false, false, false) => "refuses",
    }
}

/// The lines of the lab shell that observe all services. Each observation ends with a line `---`.
fn observing_script(services: &[Service]) -> String {
    let mut script = "sleep 60\n".to_owned();
    for service in services {
        script += &format!("docker {}; echo ---\n", list_tasks(service));
        script += &format!(
            "curl -s -m 1 -o /dev/null -w '%{{http_code}}\\n' 127.0.0.1:{}; echo ---\n",
            service.published
        );
        script += &format!("docker service update -d --force {} >/dev/null; sleep 6\n", service.name);
        script += &format!("docker {}; echo ---\n", list_tasks(service));
    }
    script
}

fn read_observations(output: &str) -> Vec<&'static str> {
    let parts: Vec<&str> = output.split("---\n").collect();
    let of_services = parts.as_chunks().0.iter();
    of_services.map(|[tasks, code, later]| behaviour(tasks, code.contains("200"), later)).collect()
}

fn in_shell(folder: &Path, input: &[&str], script: &str) -> Vec<&'static str> {
    fs::write(folder.join("script.sh"), script).expect("it can be written");
    let mut shell = command(folder, &[&["shell"], input].concat());
    shell.stdin(fs::File::open(folder.join("script.sh")).expect("it is there"));
    read_observations(&finish(shell).stdout)
}

fn in_served_cluster(script: &str) -> Vec<&'static str> {
    let served = Served::new("ways-in");
    let mut ctl = command(&served.folder, &["ctl", script]);
    ctl.env("DOCKER_HOST", &served.docker_host);
    read_observations(&finish(ctl).stdout)
}

fn in_rust(services: &[Service]) -> Vec<&'static str> {
    let mut swarm = Cluster::builder().managers(1).workers(2).start();
    for service in services {
        swarm.docker(&service.create).expect("docker accepts it");
    }
    swarm.run_for(secs(60));

    let mut behaviours = Vec::new();
    for service in services {
        let tasks = swarm.docker(&list_tasks(service)).expect("it exists");
        let port = u16::try_from(service.published).expect("it is a port");
        let requests =
            swarm.send(Requests::to(&service.name).port(port).with(|traffic| traffic.lasts = secs(1)));
        swarm.run_for(secs(1));
        let answers = swarm.requests(requests).answered_by().next().is_some();
        swarm.docker(&format!("service update -d --force {}", service.name)).expect("it exists");
        swarm.run_for(secs(6));
        behaviours.push(behaviour(&tasks, answers, &swarm.docker(&list_tasks(service)).expect("it exists")));
    }
    behaviours
}

#[test]
fn the_same_services_behave_alike_in_all_ways() {
    let (folder, services) = (folder("ways-in-files"), services());
    let mut scenario = "name: s\ncluster: { managers: 1, workers: 2 }\ntimeline:\n".to_owned();
    let mut stack = "x-swarm-sim: { managers: 1, workers: 2 }\nservices:\n".to_owned();
    let mut creation = String::new();
    for service in &services {
        scenario += &format!("  - {{ at: 0s, docker: \"{}\" }}\n", service.create);
        stack += &service.in_stack;
        creation += &format!("docker {} >/dev/null\n", service.create);
    }
    fs::write(folder.join("scenario.yaml"), scenario).expect("it can be written");
    fs::create_dir(folder.join("s")).expect("it can be made");
    fs::write(folder.join("s/stack.yml"), stack).expect("it can be written");
    let observing = observing_script(&services);

    let in_scenario = in_shell(&folder, &["scenario.yaml"], &observing);
    let others = [
        ("stack file", in_shell(&folder, &["s/stack.yml"], &observing)),
        (
            "playground",
            in_shell(&folder, &[], &format!("docker swarm init >/dev/null\n{creation}{observing}")),
        ),
        ("serve", in_served_cluster(&format!("{creation}{observing}"))),
        ("Rust", in_rust(&services)),
    ];

    let table = |behaviours: &[&str]| -> Vec<String> {
        assert_eq!(behaviours.len(), services.len());
        services
            .iter()
            .zip(behaviours)
            .map(|(service, does)| format!("{}: {does}\n", service.description))
            .collect()
    };
    for (way, behaviours) in others {
        assert_eq!(table(&behaviours), table(&in_scenario), "{way}");
    }
    expect![[r#"
        app [] [] [] :80: answers
        app [] [] [] :8080: answers
        app [] [] [true] :80: answers
        app [] [] [true] :8080: answers
        app [] [] [nc -z localhost 80] :80: answers
        app [] [] [nc -z localhost 80] :8080: answers
        app [] [] [nc -z localhost 81] :80: answers
        app [] [] [nc -z localhost 81] :8080: answers
        nginx [] [] [] :80: answers
        nginx [] [] [] :8080: refuses
        nginx [] [] [true] :80: answers
        nginx [] [] [true] :8080: refuses
        nginx [] [] [nc -z localhost 80] :80: answers
        nginx [] [] [nc -z localhost 80] :8080: refuses
        nginx [] [] [nc -z localhost 81] :80: fails
        nginx [] [] [nc -z localhost 81] :8080: fails
        nginx [] [sleep 1d] [] :80: refuses, and ignores the stop signal
        nginx [] [sleep 1d] [] :8080: refuses, and ignores the stop signal
        nginx [] [sleep 1d] [true] :80: refuses, and ignores the stop signal
        nginx [] [sleep 1d] [true] :8080: refuses, and ignores the stop signal
        nginx [] [sleep 1d] [nc -z localhost 80] :80: fails
        nginx [] [sleep 1d] [nc -z localhost 80] :8080: fails
        nginx [] [sleep 1d] [nc -z localhost 81] :80: fails
        nginx [] [sleep 1d] [nc -z localhost 81] :8080: fails
        alpine [] [sleep 1d] [] :80: refuses, and ignores the stop signal
        alpine [] [sleep 1d] [] :8080: refuses, and ignores the stop signal
        alpine [] [sleep 1d] [true] :80: refuses, and ignores the stop signal
        alpine [] [sleep 1d] [true] :8080: refuses, and ignores the stop signal
        alpine [] [sleep 1d] [nc -z localhost 80] :80: fails
        alpine [] [sleep 1d] [nc -z localhost 80] :8080: fails
        alpine [] [sleep 1d] [nc -z localhost 81] :80: fails
        alpine [] [sleep 1d] [nc -z localhost 81] :8080: fails
        alpine [--init] [sleep 1d] [] :80: refuses
        alpine [--init] [sleep 1d] [] :8080: refuses
        alpine [--init] [sleep 1d] [true] :80: refuses
        alpine [--init] [sleep 1d] [true] :8080: refuses
        alpine [--init] [sleep 1d] [nc -z localhost 80] :80: fails
        alpine [--init] [sleep 1d] [nc -z localhost 80] :8080: fails
        alpine [--init] [sleep 1d] [nc -z localhost 81] :80: fails
        alpine [--init] [sleep 1d] [nc -z localhost 81] :8080: fails
        postgres:16 [] [] [] :80: fails
        postgres:16 [] [] [] :8080: fails
        postgres:16 [] [] [true] :80: fails
        postgres:16 [] [] [true] :8080: fails
        postgres:16 [] [] [nc -z localhost 80] :80: fails
        postgres:16 [] [] [nc -z localhost 80] :8080: fails
        postgres:16 [] [] [nc -z localhost 81] :80: fails
        postgres:16 [] [] [nc -z localhost 81] :8080: fails
        postgres:16 [-e POSTGRES_PASSWORD=x] [] [] :80: refuses
        postgres:16 [-e POSTGRES_PASSWORD=x] [] [] :8080: refuses
        postgres:16 [-e POSTGRES_PASSWORD=x] [] [true] :80: refuses
        postgres:16 [-e POSTGRES_PASSWORD=x] [] [true] :8080: refuses
        postgres:16 [-e POSTGRES_PASSWORD=x] [] [nc -z localhost 80] :80: fails
        postgres:16 [-e POSTGRES_PASSWORD=x] [] [nc -z localhost 80] :8080: fails
        postgres:16 [-e POSTGRES_PASSWORD=x] [] [nc -z localhost 81] :80: fails
        postgres:16 [-e POSTGRES_PASSWORD=x] [] [nc -z localhost 81] :8080: fails
    "#]]
    .assert_eq(&table(&in_scenario).concat());
}
