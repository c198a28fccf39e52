//! The lab shell: from a pipe, and as the key `script`.
use std::fs;
use std::path::Path;

use reports::locale::Locale;
use scenarios::cluster::Harness;
use scenarios::kubernetes::Settings;
use scenarios::{Scenario, ScenarioOptions, lab};
use serde_json::Value;

use crate::common::{ProgramOutput, command, finish, folder, run};

#[test]
fn scripts_give_their_transcripts() {
    effort::check_files("tests/testdata/lab", ["sh", "txt"], transcript);
}

/// The lines of a file print what the file beside it has, and their saved session does the same.
fn transcript([lines, expected]: [&Path; 2]) {
    let folder =
        folder(&format!("lab-{}", lines.file_stem().and_then(|name| name.to_str()).expect("names are text")));
    let typed = fs::read_to_string(lines).expect("the file can be read");
    let shown = shell(&folder, &["--echo", "--save", "saved.yaml"], &typed).stdout;
    expect_test::expect_file![Path::new(env!("CARGO_MANIFEST_DIR")).join(expected)].assert_eq(&shown);
    let saved = script(&folder, &["run", "saved.yaml"]);
    let mut rest = shown.as_str();
    for line in saved["script"].as_array().expect("the run has a script") {
        for printed in line["stdout"].as_str().expect("a text").lines() {
            rest = rest
                .split_once(printed)
                .unwrap_or_else(|| panic!("only the saved session prints {printed}"))
                .1;
        }
    }
    let prompts = shown.lines().filter(|line| {
        line.split_once(' ').is_some_and(|(prompt, _)| prompt.len() > 1 && prompt.ends_with(['$', '#']))
    });
    assert_eq!(saved["script"].as_array().map(Vec::len), Some(prompts.count()));
}

#[test]
fn a_remote_engine_is_reached_through_the_network() {
    let text = "
name: remote
cluster: { start: empty, managers: [control], workers: [node1, node2] }
timeline:
  - at: 0s
    on: control
    script: |
      for round in 1 2 3; do docker -H node1 ps -q; echo cut $?; sleep 10; done
      ssh node2 ufw allow 22
      ssh node2 ufw enable
      DOCKER_HOST=tcp://node2:2375 docker ps -q; echo closed $?
      docker -H ssh://node2 ps -q; echo open $?
  - { at: 5s, fault: { cut: [node1, all], for: 10s } }
until: 60s";
    let folder = folder("lab-remote");
    fs::write(folder.join("remote.yaml"), text).expect("written");
    let run = script(&folder, &["run", "remote.yaml"]);
    let printed = |line: usize| run["script"][line]["stdout"].as_str().expect("a text");
    assert_eq!([printed(0), printed(3), printed(4)], ["cut 0\ncut 1\ncut 0\n", "closed 1\n", "open 0\n"]);
}

#[test]
fn what_a_page_says_about_saving_writes_no_file() {
    let folder = folder("lab-page-saves");
    let page = "# T\n```\ndocker swarm init\n```\nCopy the token and\nsave it.yml\n\n```\nhostname\n```\nsave mine.yaml\n";
    assert!(shell(&folder, &[], page).stdout.ends_with("manager1\n"));
    shell(&folder, &[], "$ docker image\n  save        Save images\n");
    let names = fs::read_dir(&folder).expect("it exists").map(|entry| entry.expect("it is read").file_name());
    assert_eq!(Vec::from_iter(std::collections::BTreeSet::from_iter(names)), ["mine.yaml", "typed.txt"]);
}

pub fn shell(folder: &Path, arguments: &[&str], lines: &str) -> ProgramOutput {
    let input = folder.join("typed.txt");
    fs::write(&input, lines).expect("the file can be written");
    let mut shell = command(folder, &[&["shell"], arguments].concat());
    shell
        .env("LC_ALL", "C")
        .env("SECRET", "of this machine")
        .stdin(fs::File::open(input).expect("it was written"));
    finish(shell)
}

fn script(folder: &Path, arguments: &[&str]) -> Value {
    let ran = run(folder, &[arguments, &["--format", "json"]].concat());
    assert_eq!(ran.code, 0, "{}{}", ran.stdout, ran.stderr);
    serde_json::from_str(&ran.stdout).expect("the output is JSON")
}

fn with_file(name: &str, text: &str) -> std::path::PathBuf {
    let folder = folder(name);
    fs::write(folder.join("s.yaml"), text).expect("the file can be written");
    folder
}

const SIX_REPLICAS: &str = "name: six
cluster: { managers: [m1], workers: [w1, w2] }
timeline: [ { at: 0s, docker: service create --name web --replicas 6 nginx } ]
until: 10s
";

#[test]
fn kubernetes_compares_the_session_without_changing_it() {
    let folder = with_file("lab-kubernetes", SIX_REPLICAS);
    let lines =
        "crash w1\nsleep 30\nkubernetes\nkubernetes why web-7\nkubernetes toleration: 40s\nkubernetes\n";
    let done = shell(&folder, &["s.yaml", "--echo", "--save", "saved.yaml"], lines);
    let (before, after) = done.stdout.split_once("# Kubernetes has `toleration: 40s`").expect("it remarks");
    assert!(before.contains(" 300 s") && before.contains("web-7 under Kubernetes"), "{before}");
    assert!(done.code == 0 && after.contains(" 40 s") && !after.contains(" 300 s"), "{after}");

    shell(&folder, &["s.yaml", "--save", "plain.yaml"], "crash w1\nsleep 30\n");
    let hashes = |file| run(&folder, &["run", file]).stdout.lines().last().map(str::to_owned);
    assert_eq!(hashes("saved.yaml"), hashes("plain.yaml"));

    let saved = fs::read_to_string(folder.join("saved.yaml")).expect("it was saved");
    let load = |sets: &[(String, String)]| {
        let options = ScenarioOptions { sets: sets.to_vec(), ..ScenarioOptions::default() };
        Scenario::parse(&saved, "saved.yaml", &options).expect("it is valid")
    };
    let toleration =
        |scenario: &Scenario| Settings::of(&scenario.setup).toleration.map(|span| span.as_secs());
    assert_eq!(toleration(&load(&[])), Some(40));
    assert_eq!(toleration(&load(&[("kubernetes.toleration".to_owned(), "1m".to_owned())])), Some(60));

    // A translation plays the lines again. The setting must not reach those before it.
    let mut scenario = load(&[]);
    let first = lab::transcript(&scenario).to_vec();
    lab::translate(&mut scenario, Locale::all().last().expect("there are languages"));
    assert_eq!((lab::transcript(&scenario), toleration(&scenario)), (&first[..], Some(40)));
}

#[test]
fn kubernetes_refuses_what_a_file_would() {
    let folder = with_file("lab-kubernetes-errors", SIX_REPLICAS);
    for (line, code, help) in [
        ("kubernetes tolerations: 30s", 2, "`toleration`"),
        ("kubernetes toleration: 1.5s", 2, "whole seconds"),
        ("kubernetes toleration:", 2, "the value is missing"),
        ("kubernetes budget: 1", 2, "max_unavailable"),
        ("kubernetes get pods", 2, "Usage: kubernetes"),
        ("kubernetes why web-77", 1, "no pod, workload or node"),
        ("kubernetes pre_stop: 5s; kubernetes reset", 0, "default settings"),
    ] {
        let done = shell(&folder, &["s.yaml"], line);
        assert!(done.code == code && done.stderr.contains(help), "{line}: {done:?}");
    }
}

#[test]
fn a_pipe_gets_output_and_errors_apart_and_an_exit_code() {
    let folder = folder("lab-pipe");
    let done = shell(&folder, &[], "echo a$SECRET\ndocker node ls\necho b");
    assert_eq!((done.code, done.stdout.as_str()), (0, "a\nb\n"));
    assert!(done.stderr.starts_with("Error response from daemon: This node is not a swarm manager."));
    assert_eq!(shell(&folder, &[], "docker node ls").code, 1);
    let wrong = shell(&folder, &[], "doker ps\necho b\nexit\necho c");
    assert_eq!((wrong.code, wrong.stdout.as_str()), (2, "b\n"));
    assert!(wrong.stderr.contains("Did you mean `docker`?"), "{}", wrong.stderr);
    assert!(
        shell(&folder, &["--lang", "ko"], "doker ps").stderr.contains("혹시 이것을 찾으셨나요? `docker`")
    );
}

#[test]
fn nothing_is_written_but_a_saved_session_and_that_replaces_no_file() {
    let folder = with_file("lab-files", "mine");
    let done = shell(
        &folder,
        &[],
        "echo x > s.yaml\necho y > new\nrm new\ncat s.yaml\ncat /etc/passwd\nsave s.yaml",
    );
    assert_eq!((done.code, done.stdout.as_str()), (2, "x\n"));
    assert!(
        done.stderr.contains("/etc/passwd: No such file")
            && done.stderr.contains("s.yaml is an input of this command")
    );
    assert_eq!(crate::common::files(&folder), ["s.yaml", "typed.txt"]);
    assert_eq!(fs::read_to_string(folder.join("s.yaml")).expect("it is there"), "mine");
}

#[test]
fn the_shell_begins_after_the_timeline_or_at_a_time() {
    let folder = folder("lab-at");
    let down = |arguments: &[&str]| shell(&folder, arguments, "docker node ls | grep -c Down").stdout;
    assert_eq!(["31s", "60s"].map(|time| down(&["worker-failure", "--at", time])), ["0\n", "1\n"]);
    assert!(shell(&folder, &["worker-failure"], "uptime").stderr.contains("is at 180.000 s"));
}

const BY_HAND: &str = "
name: by-hand
params: { replicas: 3 }
cluster: { start: empty, managers: [m1] }
timeline:
  - at: 0s
    script: |
      docker swarm init
      docker-machine create w1
      ssh w1 docker swarm join --token $(docker swarm join-token -q worker) m1
      docker service create --name web --publish 80:80 --replicas ${replicas} nginx
  - { at: 1s, script: 'docker kill $(docker ps -q | head -1)' }
  - { at: 60s, traffic: { name: users, to: 'web:80', through: m1, rate: 5/s, for: 5s } }
expect:
  - { at: 50s, node: w1, status: Ready }
  - { sometimes: [5s, 40s], service: web, running: 2 }
  - { at: 50s, service: web, running: 3 }
  - { over: [60s, 70s], traffic: users, failed: 0 }
";

#[test]
fn a_script_is_played_again_for_each_seed() {
    let folder = with_file("lab-seeds", BY_HAND);
    let tested = run(&folder, &["test", "s.yaml", "--seeds", "0..4"]);
    assert_eq!(tested.code, 0, "{}{}", tested.stdout, tested.stderr);
    let hash = |parsed_with: u64| {
        let options = ScenarioOptions { seed: Some(parsed_with), ..ScenarioOptions::default() };
        let scenario =
            Scenario { seed: 3, ..Scenario::parse(BY_HAND, "s", &options).expect("it is correct") };
        Harness::new().run(&scenario).expect("it passes").simulation().trace_hash()
    };
    assert_eq!(hash(0), hash(3));
    let swept = run(&folder, &["sweep", "s.yaml", "--seeds", "0..3", "--vary", "settings.heartbeat=5s,4s"]);
    assert_eq!(swept.code, 0, "{}{}", swept.stdout, swept.stderr);
}

#[test]
fn a_line_that_is_not_understood_is_an_error_in_the_file() {
    let folder = with_file(
        "lab-mistake",
        &BY_HAND.replace("docker-machine create w1", "docker-machine create w1\n      docker nod ls"),
    );
    let ran = run(&folder, &["run", "s.yaml"]);
    assert_eq!(ran.code, 2);
    assert!(
        ran.stderr.contains("s.yaml:10:7") && ran.stderr.contains("Did you mean `node`?"),
        "{}",
        ran.stderr
    );
}

#[test]
fn what_is_piped_into_a_secret_stays_out_of_the_report() {
    let lines = "echo hunter2 | docker secret create a -\ndocker secret create b - <<EOF\nhunter2\nEOF\n\
                 printf hunter2 | sudo docker secret create c -\ndocker secret create d - <<< hunter2\ndocker secret ls";
    let text = format!(
        "name: s\ncluster: {{ managers: 1 }}\ntimeline: [{{ at: 0s, script: {} }}]",
        Value::from(lines)
    );
    let folder = with_file("lab-secret", &text);
    let ran = run(&folder, &["run", "s.yaml", "--report", "report", "--json", "run.json"]);
    assert_eq!(ran.stdout.matches("docker secret create").count(), 8, "{}{}", ran.stdout, ran.stderr);
    let read = |name: &str| fs::read_to_string(folder.join(name)).expect("it was written");
    assert!(![ran.stdout, read("report/report.html"), read("run.json")].concat().contains("hunter2"));
}

#[test]
fn a_session_of_an_earlier_playground_keeps_its_hosts() {
    let with_about = |about: &str| {
        let text = format!(
            "name: playground\nabout: {about}\ncluster: {{ start: empty, managers: [manager1], workers: [worker1, worker2] }}\n\
             timeline: [{{ at: 0s, script: docker-machine create extra > /dev/null; docker-machine ls -q }}]"
        );
        script(&with_file("lab-earlier", &text), &["run", "s.yaml"])["script"][0]["stdout"].clone()
    };
    assert_eq!(
        with_about("Three hosts with Docker, and no swarm yet."),
        "manager1\nworker1\nworker2\nextra\n"
    );
    let about = lab::PLAYGROUND.lines().find_map(|line| line.strip_prefix("about: "));
    assert_eq!(with_about(about.expect("it has one")), "extra\n");
}

#[test]
fn hosts_share_their_files_on_request_and_in_sessions_that_were_saved_that_way() {
    let read_by_manager = |settings: &str| {
        let text = format!(
            "name: s\ncluster: {{ managers: [m], workers: [w], settings: {{ {settings} }} }}\n\
             timeline: [{{ at: 0s, script: \"ssh w 'echo one > /tmp/who'; cat /tmp/who\" }}]"
        );
        script(&with_file("lab-shared-files", &text), &["run", "s.yaml"])["script"][0]["stdout"].clone()
    };
    assert_eq!(read_by_manager("shell_files: shared"), "one\n");
    assert_eq!(read_by_manager(""), "");
}

#[test]
fn a_file_that_the_user_brings_is_on_all_hosts() {
    let folder = folder("lab-brought-file");
    fs::write(folder.join("notes.txt"), "mine\n").expect("the file can be written");
    assert_eq!(shell(&folder, &[], "cat notes.txt\nssh worker2 cat notes.txt\n").stdout, "mine\nmine\n");
    let mounted = "ls notes.txt\ndocker run --rm -v ./:/home alpine cat /home/notes.txt\n";
    assert_eq!(shell(&folder, &[], mounted).stdout, "notes.txt\nmine\n");
    assert!(shell(&folder, &[], "ls\n").stderr.contains("are not listed"));
}

#[test]
fn the_script_extracted_from_a_page_builds_the_cluster_that_the_page_builds() {
    let look = "docker node ls --format '{{.Hostname}} {{.Status}} {{.ManagerStatus}}'\n\
                docker service ls --format '{{.Name}} {{.Replicas}}'\n";
    let listed_machines = "# Machines\n\n```\n$ docker-machine ls\nNAME STATE URL\n\
        one Running tcp://192.0.2.7:2376\ntwo Running tcp://192.0.2.8:2376\n\
        $ docker-machine ssh one docker swarm init --advertise-addr 192.0.2.7\n\
        $ docker-machine ssh two docker swarm join --token SWMTKN-1-a-b 192.0.2.7:2377\n```\n";
    let with_folder = "# Site\n\n```\n$ docker swarm init\n$ docker swarm join --token <TOKEN> <IP>:2377\n$ mkdir /srv/www\n\
        $ docker service create --name site --mode global --mount type=bind,src=/srv/www,dst=/www nginx\n```\n";
    let pages = [
        include_str!("../testdata/lab/steps-in-a-list.sh"),
        include_str!("../testdata/lab/placeholder-in-braces.sh"),
        include_str!("../testdata/lab/plain-text-with-join.sh"),
        listed_machines,
        with_folder,
    ];
    let folder = folder("lab-extract");
    let cluster_after = |lines: &str| {
        shell(&folder, &["--save", "saved.yaml", "--force"], lines);
        shell(&folder, &["saved.yaml"], look).stdout
    };
    for page in pages {
        let script = shell(&folder, &["--extract"], page).stdout;
        let cluster = cluster_after(page);
        assert!(cluster.contains("Ready Leader"), "{cluster}");
        assert_eq!(cluster_after(&script), cluster, "{script}");
    }
    let script = shell(&folder, &["--extract"], pages[0]).stdout;
    assert!(script.contains("\n[worker1]$ docker swarm join --token $(ssh manager1 "), "{script}");
}

#[test]
fn a_docker_command_is_listed_however_it_is_wrapped_or_called() {
    let page = "# Notes\n\n```\ndocker swarm init\n/usr/bin/docker node ls\n```\n\n\
        Drain it with `docker node update\n--availability drain worker1`, then see `docker service ls`.\n\n\
        <pre><code>docker service scale db=2</code></pre>\n\n\
        Never run `docker system prune -af` or `docker-compose down` here.\n";
    let script = shell(&folder("lab-wrapped-lines"), &["--extract"], page).stdout;
    let commands = [
        "/usr/bin/docker node ls",
        "docker node update --availability drain worker1",
        "docker service ls",
        "docker service scale db=2",
        "docker system prune -af",
        "docker-compose down",
    ];
    for command in commands {
        assert!(script.contains(&format!("$ {command}\n")), "{command} is not in\n{script}");
    }
}

#[test]
fn the_extracted_script_has_every_docker_command_of_a_text() {
    let page = "# Notes\n\n```\n$ docker swarm init\n# docker node ls\n```\n\n\
        Later, `docker service ls` and `docker service rm web` help.\n\n\
        If you have problems, begin again:\n\n```\ndocker swarm leave --force\n```\n";
    let transcript = "$ docker swarm init\nTo add a worker to this swarm, run the following command:\n\
        \x20   docker swarm join \\\n    --token SWMTKN-1-a-b 192.0.2.7:2377\n\
        The docker service command is next.\n=> docker network ls -q\n$ docker node ls\n";
    let folder = folder("lab-every-line");
    let [page, transcript] = [page, transcript].map(|text| shell(&folder, &["--extract"], text).stdout);
    expect_test::expect![[r#"
        # Not run, because the tutorial has it only for when something goes wrong: the block at line 13.
        [manager1]$ docker swarm init
        # Line 5 is taken for output, prose or an example.
        # $ docker node ls
        # Line 8 is taken for output, prose or an example.
        # $ docker service ls
        # Line 8 is taken for output, prose or an example.
        # $ docker service rm web
        # Line 13 is taken for output, prose or an example.
        # $ docker swarm leave --force
    "#]]
    .assert_eq(&page);
    expect_test::expect![[r#"
        [manager1]$ docker swarm init
        # Line 3 is taken for output, prose or an example.
        # $ docker swarm join \
        #     --token SWMTKN-1-a-b 192.0.2.7:2377
        # Line 6 is taken for output, prose or an example.
        # $ docker network ls -q
        [manager1]$ docker node ls
    "#]]
    .assert_eq(&transcript);
}
