//! Runs that a test has driven by hand, saved as scenario files.
use std::error::Error;
use std::fs;

use expect_test::expect;
use swarm_sim::model::setup::{Exit, ImageProfile};
use swarm_sim::{Cluster, Machine, Requests, millis, secs};

use crate::common::{folder, run};

/// The program has the trace of a cluster if it runs its file.
fn assert_program_repeats(name: &str, swarm: &mut Cluster) -> Result<String, Box<dyn Error>> {
    // A file includes the events at its last instant.
    swarm.run_for(millis(1));
    let text = swarm.to_scenario()?;
    let folder = folder(name);
    fs::write(folder.join("saved.yaml"), &text)?;
    let ran = run(&folder, &["run", "saved.yaml", "--format", "json"]);
    assert!(
        ran.stdout.contains(&format!("{:016x}", swarm.simulation().trace_hash())),
        "{text}{}",
        ran.stderr
    );
    Ok(text)
}

#[test]
fn machines_images_commands_faults_and_requests_are_saved() -> Result<(), Box<dyn Error>> {
    let flaky = ImageProfile { exit: Some(Exit { code: 1, after: secs(20) }), ..ImageProfile::default() };
    let big =
        Machine::new("big").zone("east").label("disk", "ssd").with(|host| host.resources.nano_cpus /= 8);
    let builder = Cluster::builder().seed(7).managers(3).worker(big).image("flaky", flaky);
    let mut swarm = builder.settings(|settings| settings.cluster.heartbeat_period = secs(2)).start();

    swarm.docker("service create -d --name web -p 8080:80 --replicas 3 flaky")?;
    swarm.docker_with_input("stack deploy -c - shop", "services: { db: { image: redis } }")?;
    swarm.run_for(secs(10));
    swarm.send(Requests::to("web").port(8080).every(millis(300)).retries(1));
    swarm.fault("slow: [big, manager-2], by: 50ms, for: 12s")?;
    swarm.fault_after(secs(3), "crash: leader")?;
    swarm.run_for(secs(30));
    swarm.restart("manager-1");
    swarm.docker_on("big", "ps")?;
    swarm.run_for(secs(20));

    expect![[r#"
        name: by-hand
        seed: 7
        cluster:
          managers:
            - { name: manager-1, zone: default }
            - { name: manager-2, zone: default }
            - { name: manager-3, zone: default }
          workers: [{ name: big, zone: east, labels: { disk: ssd }, cpus: 0.5 }]
          settings: { heartbeat: 2s }
        images:
          flaky: { exit: { code: 1, after: 20s } }
        timeline:
          - { at: 0s, docker: "service create -d --name web -p 8080:80 --replicas 3 flaky" }
          - { at: 0.002107608s, docker: "stack deploy -c - shop", input: "services: { db: { image: redis } }" }
          - at: 10.014330158s
            traffic:
              name: requests-1
              to: web:8080
              through: [manager-1, manager-2, manager-3, big]
              rate: 200/m
              retries: 1
          - { at: 10.014330158s, fault: { slow: [big, manager-2], by: 0.05s, for: 12s } }
          - { at: 13.014330158s, fault: { crash: manager-1 } }
          - { at: 40.014330158s, fault: { restart: manager-1 } }
          - { at: 40.014330158s, on: big, docker: ps }
        until: 60.015330158s
    "#]].assert_eq(&assert_program_repeats("saved-by-hand", &mut swarm)?);
    Ok(())
}

#[test]
fn every_kind_of_fault_is_saved() -> Result<(), Box<dyn Error>> {
    let faults = "lose_disk: worker-1, for: 5s | kill: worker-1, containers: survive, for: 5s | stop: [worker-1, worker-2], for: 5s
        | reboot: worker-1 | shutdown: worker-1 | freeze: worker-1, for: 5s | slow_disk: manager-1, by: 20ms, for: 5s
        | disk_full: manager-1, log: spared, for: 5s | cut: [worker-1, all], one_way: true, for: 5s | heal: [worker-1, all]
        | loss: [worker-1, worker-2], rate: 2.5% | gossip_loss: [worker-1, worker-2], rate: 50% | block: [worker-1, all], port: 7946
        | block: [worker-1, worker-2], port: esp, for: 5s | kill_task: web.1 | kill_task: web.1, signal: TERM | stop_task: web.1
        | restart_task: web.1 | push: 'nginx:latest' | registry: docker.io, is: slow, by: 2s, for: 5s";
    let mut swarm = Cluster::builder().workers(2).start();
    swarm.docker("service create -d --name web --replicas 3 nginx")?;
    swarm.run_for(secs(10));
    for fault in faults.split('|') {
        let mut fork = swarm.fork();
        fork.fault(fault.trim())?;
        fork.run_for(secs(70));
        fork.to_scenario().map_err(|error| format!("{fault}: {error}"))?;
    }
    Ok(())
}

#[test]
fn a_run_that_no_file_repeats_is_refused() -> Result<(), Box<dyn Error>> {
    let picky = ImageProfile { users: vec!["app".to_owned()], ..ImageProfile::default() };
    let mut swarm = Cluster::builder().image("picky", picky).start();
    swarm.docker("service create -d --name web --user nobody picky")?;
    swarm.run_for(secs(10));
    expect!["the run cannot be saved as a scenario: its file would lack a part of the behaviour of its images, and give another trace"].assert_eq(&swarm.to_scenario().expect_err("users are not written").to_string());
    Ok(())
}
