//! Snapshots of the Raft log: when managers take them, how much of the log they keep, and who needs them.
use scenarios::cluster::{Cluster, CommandFailure, secs};
use sim_core::model::command::{SwarmChange, SwarmCommand};
use sim_core::model::{DockerCommand, RaftConfig};

use super::{Played, are_level, create, each, machines, voters};

/// For each manager, the last applied entry, the last entry of its snapshot, and the first entry of its log.
fn logs(swarm: &Cluster) -> Vec<(u64, u64, u64)> {
    let members = swarm.simulation().view().raft_members();
    members.iter().map(|member| (member.applied, member.snapshot, member.log_first)).collect()
}

/// A new swarm of three managers, in which all entries of the log can be counted. Any further engines are outside it.
fn new_swarm(engines: u32, raft: RaftConfig) -> Result<Cluster, CommandFailure> {
    let machines = machines(engines, 0, 0).without_swarm().settings(|settings| {
        settings.bare_swarmkit = true;
        settings.cluster.raft = raft;
    });
    let mut swarm = machines.seed(1).start();
    swarm.docker_on("manager-1", "docker swarm init")?;
    for host in ["manager-2", "manager-3"] {
        swarm.run_for(secs(5));
        swarm.docker_on(host, "docker swarm join --token manager-token manager-1")?;
    }
    swarm.run_for(secs(10));
    Ok(swarm)
}

/// Writes entries until the log has this length.
fn fill(swarm: &mut Cluster, length: u64) -> Result<(), CommandFailure> {
    // Most of the time would go into reading the same line again and again.
    let change = SwarmChange { task_history_retention_limit: Some(5), ..SwarmChange::default() };
    let command = DockerCommand::Swarm(SwarmCommand::Update(change));
    for _ in logs(swarm)[0].0..length {
        swarm.run_command(None, "swarm update --task-history-limit 5", command.clone())?;
    }
    swarm.run_for(secs(5));
    Ok(())
}

#[test]
fn mgr_023_each_manager_keeps_one_snapshot_and_a_new_member_gets_one() -> Played {
    // MGR-023
    let raft = RaftConfig { log_entries_for_slow_followers: 0, ..RaftConfig::default() };
    let mut swarm = new_swarm(4, raft)?;
    let interval = logs(&swarm)[0].0 + 5;
    swarm.docker(&format!("docker swarm update --snapshot-interval {interval}"))?;
    fill(&mut swarm, interval - 1)?;
    assert_eq!(logs(&swarm), [(interval - 1, 0, 1); 3]);
    fill(&mut swarm, interval)?;
    assert_eq!(logs(&swarm), [(interval, interval, interval + 1); 3]);
    swarm.docker_on("manager-4", "docker swarm join --token manager-token manager-1")?;
    swarm.run_for(secs(20));
    let (_, snapshot, first) = logs(&swarm)[3];
    assert_eq!((snapshot, first), (interval, interval + 1));
    assert_eq!(voters(&swarm), [["manager-1", "manager-2", "manager-3", "manager-4"]; 4]);
    fill(&mut swarm, 2 * interval + 3)?;
    for (applied, snapshot, first) in logs(&swarm) {
        assert!(snapshot >= 2 * interval && first == snapshot + 1 && applied >= snapshot);
    }
    assert!(are_level(&swarm));
    Ok(())
}

#[test]
fn mgr_024_snapshots_bring_new_and_lagging_members_up_to_date() {
    // MGR-024
    each(0..5, |seed| {
        let raft = RaftConfig { snapshot_interval: 10, log_entries_for_slow_followers: 0 };
        let machines = machines(3, 1, 0).settings(|settings| settings.cluster.raft = raft);
        let mut swarm = machines.seed(seed).start();
        swarm.run_for(secs(10));
        create(&mut swarm, 0..3)?;
        swarm.run_for(secs(10));
        swarm.crash("manager-3");
        swarm.run_for(secs(10));
        create(&mut swarm, 3..33)?;
        swarm.docker("docker node promote worker-1")?;
        swarm.run_for(secs(20));
        swarm.restart("manager-3");
        swarm.run_for(secs(120));
        swarm.fault("crash: manager-3, for: 10s")?;
        swarm.run_for(secs(40));
        assert_eq!(voters(&swarm), [["manager-1", "manager-2", "manager-3", "worker-1"]; 4]);
        assert!(are_level(&swarm) && swarm.services().count() == 33);
        for (applied, snapshot, first) in logs(&swarm) {
            assert!(snapshot > 120 && first == snapshot + 1, "{snapshot} {first}");
            assert!(applied - snapshot < 10, "{applied} {snapshot}");
        }
        Ok(())
    });
}

#[test]
fn mgr_025_force_new_cluster_leaves_one_member_despite_a_snapshot() {
    // MGR-025
    each(0..5, |seed| {
        let machines = machines(3, 0, 1).settings(|settings| settings.cluster.raft.snapshot_interval = 10);
        let mut swarm = machines.seed(seed).start();
        swarm.run_for(secs(10));
        create(&mut swarm, 0..3)?;
        swarm.docker("docker node demote manager-2")?;
        swarm.run_for(secs(20));
        create(&mut swarm, 3..15)?;
        swarm.docker_on("guest-1", "docker swarm join --token manager-token manager-1")?;
        swarm.run_for(secs(10));
        swarm.fault("crash: [manager-1, manager-3, guest-1]")?;
        swarm.run_for(secs(10));
        swarm.restart("manager-1");
        swarm.run_for(secs(5));
        swarm.docker_on("manager-1", "docker swarm init --force-new-cluster")?;
        swarm.run_for(secs(15));
        create(&mut swarm, 15..16)?;
        swarm.run_for(secs(10));
        let (_, snapshot, _) = logs(&swarm)[0];
        assert!(snapshot > 100, "{snapshot}");
        assert_eq!(voters(&swarm)[0], ["manager-1"]);
        assert_eq!(swarm.nodes().iter().filter(|node| node.manager.is_some()).count(), 1);
        assert_eq!(swarm.services().count(), 16);
        Ok(())
    });
}

#[test]
fn mgr_051_a_snapshot_is_taken_every_ten_thousand_entries_and_keeps_five_hundred() -> Played {
    // MGR-051
    let mut swarm = new_swarm(3, RaftConfig::default())?;
    fill(&mut swarm, 9_999)?;
    assert_eq!(logs(&swarm), [(9_999, 0, 1); 3]);
    fill(&mut swarm, 10_000)?;
    assert_eq!(logs(&swarm), [(10_000, 10_000, 9_501); 3]);
    fill(&mut swarm, 19_999)?;
    assert_eq!(logs(&swarm), [(19_999, 10_000, 9_501); 3]);
    fill(&mut swarm, 20_000)?;
    assert_eq!(logs(&swarm), [(20_000, 20_000, 19_501); 3]);
    Ok(())
}

#[test]
fn mgr_052_a_follower_needs_a_snapshot_only_if_the_leader_lacks_entries() -> Played {
    // MGR-052
    let mut healthy = new_swarm(3, RaftConfig::default())?;
    for (last, needs_snapshot) in [(9_400, true), (9_600, false)] {
        fill(&mut healthy, last)?;
        let mut swarm = healthy.fork();
        assert_eq!(logs(&swarm)[2], (last, 0, 1));
        swarm.crash("manager-3");
        swarm.run_for(secs(30));
        fill(&mut swarm, 10_100)?;
        assert_eq!(logs(&swarm), [(10_100, 10_000, 9_501); 2]);
        swarm.restart("manager-3");
        swarm.run_for(secs(40));
        let late = logs(&swarm)[2];
        assert!(are_level(&swarm) && late.0 > 10_100, "{late:?}");
        // A snapshot from the leader replaces the whole log. After its own snapshot, a manager keeps five hundred
        // entries.
        assert_eq!((late.1, late.2) == (10_000, 10_001), needs_snapshot, "{late:?}");
        assert_eq!(late.2 < last, !needs_snapshot, "{late:?}");
    }
    Ok(())
}
