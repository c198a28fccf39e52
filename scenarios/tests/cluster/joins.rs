//! Joining and leaving a swarm, from the command to the node that is ready.
use scenarios::ManagerCondition;
use scenarios::cluster::{Cluster, secs};
use sim_core::kernel::SimDuration;
use sim_core::model::NodeState::{Down, Ready};

use super::{Played, are_level, cluster, create, each, failure, machines, states, voters};

#[test]
fn ca_001_mgr_001_clu_001_a_swarm_grows_from_one_engine() {
    // CA-001, MGR-001, MGR-011, CLU-001
    each(0..10, |seed| {
        let mut swarm = machines(3, 1, 0).without_swarm().seed(seed).start();
        for (host, line) in [
            ("manager-1", "docker swarm init"),
            ("manager-2", "docker swarm join --token manager-token manager-1"),
            ("manager-3", "docker swarm join --token manager-token manager-2"),
            ("worker-1", "docker swarm join --token worker-token manager-3"),
        ] {
            let asked = swarm.now();
            swarm.docker_on(host, line)?;
            assert!(swarm.now().since(asked) < secs(2));
            swarm.run_for(secs(4));
        }
        swarm.run_for(secs(40));
        assert_eq!(states(&swarm), [Ready; 4]);
        assert_eq!(swarm.nodes().iter().filter(|node| node.manager.is_some()).count(), 3);
        assert_eq!(swarm.leader(), Some("manager-1"));
        assert_eq!(voters(&swarm), [["manager-1", "manager-2", "manager-3"]; 3]);
        let view = swarm.simulation().view();
        assert!(view.raft_members().iter().all(|member| member.leader == view.leader()));
        Ok(())
    });
}

#[test]
fn ca_002_003_008_clu_039_tokens_decide_who_gets_in() -> Played {
    // CA-002, CA-003, CA-007, CA-008, CLU-039
    let mut swarm = machines(1, 1, 1).seed(1).start();
    swarm.run_for(secs(10));
    swarm.docker("swarm join-token --rotate --quiet worker")?;
    swarm.run_for(secs(10));
    let mut refusal = |token: &str| {
        failure(swarm.docker_on("guest-1", &format!("docker swarm join --token {token} manager-1")))
    };
    let (text, took) = refusal("old-worker-token");
    let expected = "code = InvalidArgument desc = A valid join token is necessary to join this cluster";
    assert!(text.contains(expected), "{text}");
    assert_eq!(took.as_secs(), 10, "five attempts, each with a pause");
    let (text, took) = refusal("SWMTKN-1-short");
    assert_eq!(text, "Error response from daemon: invalid join token\n");
    assert_eq!(took, SimDuration::ZERO);
    let (text, took) = refusal("foreign-worker-token");
    assert!(text.contains("remote CA does not match fingerprint. Expected: "), "{text}");
    assert_eq!(took.as_secs(), 10, "five attempts, each with a pause");
    swarm.docker_on("guest-1", "docker swarm join --token worker-token manager-1")?;
    swarm.run_for(secs(30));
    assert_eq!(states(&swarm), [Ready; 3]);
    Ok(())
}

#[test]
fn clu_040_a_client_waits_at_most_20_seconds_for_a_join() -> Played {
    // CLU-040
    let mut swarm = machines(1, 0, 1).seed(1).start();
    swarm.run_for(secs(5));
    swarm.cut("guest-1", "manager-1");
    swarm.run_for(secs(5));
    let (text, took) = failure(swarm.docker_on("guest-1", "swarm join --token worker-token manager-1"));
    assert_eq!(took, secs(20));
    let expected = "Error response from daemon: Timeout was reached before node joined. The attempt to join the swarm will continue in the background. Use the \"docker info\" command to see the current swarm status of your node.\n";
    assert_eq!(text, expected);
    swarm.run_for(secs(4));
    assert_eq!(states(&swarm), [Ready]);
    swarm.heal("guest-1", "manager-1");
    swarm.run_for(secs(25));
    assert_eq!(states(&swarm), [Ready; 2], "the attempt continues in the background");
    Ok(())
}

#[test]
fn clu_033_a_worker_leaves_silently_and_returns_as_another_node() {
    // CLU-033
    each(0..10, |seed| {
        let mut swarm = cluster(1, 2, seed);
        swarm.run_for(secs(30));
        assert_eq!(swarm.docker_on("worker-2", "docker swarm leave")?, "Node left the swarm.\n");
        swarm.run_for(secs(8));
        assert_eq!(states(&swarm), [Ready; 3]);
        let (text, _) = failure(swarm.fork().docker("docker node rm worker-2"));
        assert!(text.contains("is not down and can't be removed"), "{text}");
        let mut removed = swarm.fork();
        removed.docker("docker node rm --force worker-2")?;
        assert_eq!(states(&removed), [Ready; 2]);
        swarm.run_for(secs(22));
        swarm.docker_on("worker-2", "docker swarm join --token worker-token manager-1")?;
        swarm.run_for(secs(30));
        assert_eq!(states(&swarm), [Ready, Ready, Down, Ready]);
        Ok(())
    });
}

#[test]
fn clu_031_032_a_manager_that_leaves_by_force_stays_a_member() -> Played {
    // CLU-031, CLU-032
    let mut swarm = cluster(3, 0, 1);
    swarm.run_for(secs(30));
    let (text, _) = failure(swarm.docker_on("manager-3", "docker swarm leave"));
    assert!(!text.contains("Without a Raft quorum"), "{text}");
    swarm.docker_on("manager-3", "docker swarm leave --force")?;
    swarm.run_for(secs(30));
    assert_eq!(swarm.nodes()[2].manager, Some(ManagerCondition::Unreachable));
    assert_eq!(swarm.managers(), ["manager-1", "manager-2"]);
    Ok(())
}

#[test]
fn mgr_016_clu_043_a_single_manager_starts_a_new_cluster_that_grows() {
    // MGR-016, CLU-043
    each(0..10, |seed| {
        let mut swarm = machines(3, 1, 2).seed(seed).start();
        swarm.run_for(secs(20));
        create(&mut swarm, 0..2)?;
        swarm.run_for(secs(10));
        swarm.fault("crash: [manager-2, manager-3]")?;
        swarm.run_for(secs(30));
        swarm.docker_on("manager-1", "docker swarm init --force-new-cluster")?;
        swarm.run_for(secs(40));
        for guest in ["guest-1", "guest-2"] {
            swarm.docker_on(guest, "docker swarm join --token manager-token manager-1")?;
            swarm.run_for(secs(10));
        }
        create(&mut swarm, 2..4)?;
        swarm.run_for(secs(30));
        assert_eq!(swarm.services().count(), 4, "old and new services exist");
        assert!(are_level(&swarm));
        assert_eq!(voters(&swarm), [["manager-1", "guest-1", "guest-2"]; 3]);
        let nodes = swarm.nodes();
        let managers: Vec<bool> = nodes.iter().map(|node| node.manager.is_some()).collect();
        assert_eq!(managers, [true, false, false, false, true, true]);
        assert_eq!(states(&swarm)[1..3], [Down; 2]);
        Ok(())
    });
}

/// A cluster that has removed manager-3 from Raft while its process still runs.
fn with_former_member() -> Result<Cluster, Box<dyn std::error::Error>> {
    let mut swarm = cluster(3, 0, 1);
    swarm.run_for(secs(30));
    swarm.fault("crash: [manager-2, manager-3]")?;
    swarm.run_for(secs(30));
    swarm.docker_on("manager-1", "docker swarm init --force-new-cluster")?;
    swarm.run_for(secs(40));
    swarm.restart("manager-3");
    swarm.run_for(secs(30));
    swarm.docker_on("manager-1", "docker node rm --force manager-3")?;
    swarm.run_for(secs(40));
    Ok(swarm)
}

#[test]
fn a_host_that_leaves_while_its_components_await_a_restart_can_join_again() -> Played {
    // The manager has been removed, so it repeatedly fails to join, with a delay after each attempt.
    let mut former = with_former_member()?;
    let mut errors = 0;
    each(0..10, |_| {
        let mut swarm = former.fork();
        let info = swarm.docker_on("manager-3", "docker info")?;
        let failed = " Swarm: error\n";
        let why = "Error: manager stopped: can't initialize raft node: ";
        errors += usize::from(info.contains(failed) && info.contains(why));
        swarm.run_for(secs(1));
        swarm.docker_on("manager-3", "docker swarm leave --force")?;
        swarm.run_for(secs(1));
        swarm.docker_on("manager-3", "docker swarm join --token worker-token manager-1")?;
        swarm.run_for(secs(58));
        assert_eq!(states(&swarm).last(), Some(&Ready));
        former.run_for(secs(3));
        Ok(())
    });
    assert!(errors > 0, "no engine reported the error of its components");
    Ok(())
}

#[test]
fn clu_041_a_promoted_worker_can_join_raft_through_any_manager() {
    // CLU-041
    each(0..10, |seed| {
        let mut swarm = machines(3, 0, 1).seed(seed).start();
        swarm.run_for(secs(10));
        swarm.docker_on("guest-1", "docker swarm join --token worker-token manager-3")?;
        swarm.run_for(secs(30));
        swarm.docker("docker node demote manager-3")?;
        swarm.run_for(secs(40));
        swarm.docker("docker node promote guest-1")?;
        swarm.run_for(secs(40));
        assert_eq!(swarm.managers(), ["manager-1", "manager-2", "guest-1"]);
        assert_eq!(states(&swarm), [Ready; 4]);
        Ok(())
    });
}

#[test]
fn a_pasted_command_runs_on_the_host_of_its_prompt() {
    each(0..1, |seed| {
        let mut swarm = machines(1, 1, 0).seed(seed).start();
        assert!(swarm.docker("root@elsewhere:~# docker swarm leave --force").is_err());
        swarm.docker("root@worker-1:~# docker swarm leave --force")?;
        assert!(swarm.docker("node ls")?.contains("Leader"));
        Ok(())
    });
}
