//! A served cluster answers while much time passes.
#![cfg(unix)]
use std::io::{Read, Write};
use std::os::unix::net::UnixStream;
use std::thread::sleep;
use std::time::Duration;

use crate::common::command;
use crate::serve::Served;

/// Starts a run that would take hours, and returns once it is under way.
fn start_long_run(served: &Served) -> UnixStream {
    let before = served.ctl("status").stdout;
    let mut client =
        UnixStream::connect(served.docker_host.trim_start_matches("unix://")).expect("it listens");
    let request = "POST /simulator HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\nContent-Length: 11\r\n\r\nrun 900000h";
    client.write_all(request.as_bytes()).expect("it reads");
    assert!((0..100).any(|_| served.ctl("status").stdout != before));
    client
}

fn time_stands_still(served: &Served) -> bool {
    let before = served.ctl("status").stdout;
    sleep(Duration::from_millis(200));
    served.ctl("status").stdout == before
}

#[test]
fn a_long_run_blocks_no_client_and_ends_with_its_own() {
    let served = Served::new("long-run");
    let client = start_long_run(&served);
    assert_eq!(served.ask("GET /_ping", "").0, 200);
    assert!(!time_stands_still(&served));
    drop(client);
    assert!((0..20).any(|_| time_stands_still(&served)));

    let mut client = start_long_run(&served);
    assert_eq!(served.ctl("pause").code, 0);
    let mut answer = String::new();
    client.read_to_string(&mut answer).expect("it answers");
    assert!(answer.contains("has ended this run"), "{answer}");
    assert!(time_stands_still(&served));
}

#[test]
fn a_speed_that_cannot_be_reached_blocks_no_client() {
    let served = Served::new("high-speed");
    assert_eq!(served.ctl("speed 1000000").code, 0);
    assert!(!time_stands_still(&served));
    assert_eq!(served.ask("GET /nodes", "").0, 200);
    assert_eq!(served.ctl("pause").code, 0);
    assert!(time_stands_still(&served));
}

#[test]
fn at_speed_zero_a_client_that_polls_gets_its_tasks_unless_time_is_paused() {
    let served = Served::new("waiting");
    let are_running = || (0..5).any(|_| served.ask("GET /tasks", "").1.contains(r#""State":"running""#));
    assert_eq!(served.ctl("pause").code, 0);
    assert_eq!(served.ctl("docker service create -d nginx").code, 0);
    assert!(!are_running());
    assert_eq!(served.ctl("speed 0").code, 0);
    assert!(are_running());
}

#[test]
fn ctl_passes_the_words_and_the_input_of_a_docker_command_on_as_they_are() {
    let served = Served::new("ctl-words");
    let input = served.folder.join("site.conf");
    std::fs::write(&input, "a\n").expect("the folder exists");
    let mut create =
        command(&served.folder, &["ctl", "docker", "config", "create", "--label", "a=it's b", "site", "-"]);
    create.env("DOCKER_HOST", &served.docker_host).stdin(std::fs::File::open(input).expect("it was written"));
    assert!(create.output().expect("it starts").status.success());
    let config = served.ask("GET /configs/site", "").1;
    assert!(config.contains(r#""a":"it's b""#) && config.contains(r#""Data":"YQo=""#), "{config}");
}
