//! Promotion, demotion and removal of members.
use scenarios::ManagerCondition;
use scenarios::cluster::{Cluster, millis, secs};
use sim_core::kernel::{SimDuration, SimTime};
use sim_core::model::{Fact, NodeRole, NodeState, SessionEvent};

use super::elections::elections;
use super::{cluster, each, failure, states, voters};

/// The numbers of reachable managers and of workers, once all roles have changed.
fn members(swarm: &Cluster) -> (usize, usize) {
    let store = swarm.simulation().view().store().expect("a swarm");
    assert!(store.nodes().all(|node| node.role == node.spec.desired_role && node.certificate.0 == node.role));
    let nodes = swarm.nodes();
    let is_reachable = |status: ManagerCondition| status != ManagerCondition::Unreachable;
    let managers = nodes.iter().filter(|node| node.manager.is_some_and(is_reachable)).count();
    assert_eq!(swarm.managers().len(), managers);
    (managers, nodes.iter().filter(|node| node.role == NodeRole::Worker).count())
}

/// True if the node of a host has this role.
fn has_role(swarm: &Cluster, host: &str, role: NodeRole) -> bool {
    swarm.nodes().iter().any(|node| node.host == host && node.role == role)
}

#[test]
fn role_001_clu_034_a_demoted_follower_leaves_raft_first_and_changes_its_role_later() {
    // ROLE-001, CLU-034, CLU-005 first half
    each(0..20, |seed| {
        let mut swarm = cluster(3, 1, seed);
        swarm.run_for(secs(30));
        let asked = swarm.now();
        swarm.docker("docker node demote manager-3")?;
        swarm.run_until(|swarm| swarm.managers() == ["manager-1", "manager-2"], secs(10))?;
        assert!(swarm.now().since(asked) < millis(50), "{}", swarm.now());
        swarm.run_until(|swarm| has_role(swarm, "manager-3", NodeRole::Worker), secs(10))?;
        assert!(swarm.now().since(asked) <= millis(5_100), "{}", swarm.now());
        swarm.run_for(secs(80));
        assert_eq!(members(&swarm), (2, 2));
        Ok(())
    });
}

#[test]
fn role_002_a_promoted_worker_gets_its_role_at_once_and_joins_raft() {
    // ROLE-002, CLU-006; CA-004: a renewal needs no token, and brings the role of the node object.
    each(0..20, |seed| {
        let mut swarm = cluster(3, 1, seed);
        swarm.run_for(secs(30));
        let asked = swarm.now();
        swarm.docker("docker node promote worker-1")?;
        swarm.run_until(|swarm| has_role(swarm, "worker-1", NodeRole::Manager), secs(10))?;
        assert!(swarm.now().since(asked) < millis(50), "{}", swarm.now());
        swarm.run_until(|swarm| swarm.managers().len() == 4, secs(10))?;
        let joined = swarm.now().since(asked).as_millis();
        assert!((500..=600).contains(&joined), "{joined} ms");
        swarm.run_for(secs(30));
        swarm.docker("docker node demote worker-1")?;
        swarm.run_for(secs(90));
        assert_eq!(members(&swarm), (3, 1));
        Ok(())
    });
}

#[test]
fn role_007_clu_003_a_demoted_leader_hands_over_before_it_is_removed() {
    // ROLE-007, CLU-003, CLU-007 first half
    each(0..20, |seed| {
        let mut swarm = cluster(3, 1, seed);
        swarm.run_for(secs(30));
        let asked = swarm.now();
        swarm.docker("docker node demote manager-1")?;
        swarm.run_for(secs(120));
        let elections = elections(&swarm);
        assert_eq!(elections.len(), 1, "{elections:?}");
        assert!(elections[0].0.since(asked) < millis(100), "{elections:?}");
        assert_eq!(members(&swarm), (2, 2));
        Ok(())
    });
}

#[test]
fn clu_005_007_008_roles_can_change_back_and_forth() {
    // CLU-005, CLU-007, CLU-008
    let cases = [
        (["docker node demote manager-2", "docker node promote manager-2"], (3, 1)),
        (["docker node demote manager-1", "docker node promote manager-1"], (3, 1)),
        (["docker node demote manager-1", "docker node demote manager-2"], (1, 3)),
    ];
    each(0..5, |seed| {
        let mut quiet = cluster(3, 1, seed);
        quiet.run_for(secs(30));
        for (lines, expected) in cases {
            let mut swarm = quiet.fork();
            swarm.docker(lines[0])?;
            swarm.run_for(secs(60));
            swarm.docker(lines[1])?;
            swarm.run_for(secs(110));
            assert_eq!(members(&swarm), expected, "{lines:?}");
        }
        Ok(())
    });
}

#[test]
fn clu_009_a_manager_that_is_demoted_while_it_is_down_comes_back_as_a_worker() {
    // CLU-009
    each(0..10, |seed| {
        let mut swarm = cluster(3, 0, seed);
        swarm.run_for(secs(30));
        swarm.crash("manager-3");
        swarm.run_for(secs(30));
        swarm.docker("docker node demote manager-3")?;
        swarm.run_for(secs(30));
        swarm.restart("manager-3");
        swarm.run_for(secs(110));
        assert_eq!(members(&swarm), (2, 1));
        Ok(())
    });
}

#[test]
fn node_004_a_removal_that_would_lose_the_quorum_is_refused() {
    // NODE-004
    let mut swarm = cluster(3, 0, 1);
    swarm.run_for(secs(30));
    swarm.crash("manager-3");
    swarm.run_for(secs(10));
    let (text, _) = failure(swarm.docker("docker node demote manager-2"));
    assert!(text.contains("this would result in a loss of quorum"), "{text}");
    swarm.run_for(secs(10));
    let (text, _) = failure(swarm.docker("docker node rm --force manager-3"));
    assert!(text.contains("is a member of the raft cluster. It must be demoted"), "{text}");
    assert_eq!(swarm.nodes().len(), 3);
}

#[test]
fn mgr_031_no_member_can_be_removed_while_two_of_three_are_down() {
    // MGR-031. The leader still leads, because it checks its quorum only every ten ticks.
    each(0..10, |seed| {
        let mut swarm = cluster(3, 0, seed);
        swarm.run_for(secs(30));
        swarm.fault("kill: [manager-2, manager-3], containers: survive")?;
        swarm.run_for(secs(3));
        for host in ["manager-1", "manager-2", "manager-3"] {
            let (text, _) = failure(swarm.docker(&format!("docker node demote {host}")));
            let refused = "can't remove member from the raft: this would result in a loss of quorum";
            assert!(text.contains(refused), "{text}");
            swarm.run_for(secs(1));
        }
        assert_eq!(voters(&swarm), [["manager-1", "manager-2", "manager-3"]]);
        Ok(())
    });
}

#[test]
fn role_006_a_demotion_waits_while_it_would_lose_the_quorum() {
    // ROLE-006. The leader dies between the request and the removal. The next leader can only reach the manager that
    // is to be removed, and tries again every 5 s.
    let mut quiet = cluster(3, 0, 1);
    quiet.run_for(secs(30));
    let mut reached = 0;
    each(1..30, |step| {
        let mut swarm = quiet.fork();
        swarm.fault_after(SimDuration::from_micros(250 * step), "crash: manager-1")?;
        // The client may lose its connection.
        drop(swarm.docker("docker node demote manager-2"));
        swarm.run_for(secs(119));
        let demoted = swarm.simulation().view().store().and_then(|store| store.nodes().nth(1));
        let is_asked = demoted.is_some_and(|node| node.spec.desired_role == NodeRole::Worker);
        if !is_asked || swarm.nodes()[1].manager.is_none() {
            return Ok(());
        }
        reached += 1;
        swarm.restart("manager-1");
        swarm.run_until(|swarm| swarm.managers() == ["manager-1", "manager-3"], secs(150))?;
        swarm.run_for(secs(40));
        assert_eq!(members(&swarm), (2, 1));
        Ok(())
    });
    assert!(reached > 0, "no run reached this state");
}

#[test]
fn node_006_the_last_manager_cannot_be_demoted() {
    // NODE-006
    let mut swarm = cluster(1, 1, 1);
    let (text, _) = failure(swarm.docker("docker node demote manager-1"));
    assert!(text.contains("attempting to demote the last manager of the swarm"), "{text}");
}

#[test]
fn node_009_the_leader_refuses_a_removed_node_but_other_managers_do_not() {
    // NODE-009. As in recorded runs, the leader does not check requests again that another manager forwards.
    let mut refusals = 0;
    each(0..10, |seed| {
        let mut swarm = cluster(3, 2, seed);
        swarm.run_for(secs(30));
        let id = swarm.docker("docker node inspect --format '{{.ID}}' worker-2")?;
        swarm.docker("docker node rm --force worker-2")?;
        swarm.run_for(secs(30));
        assert_eq!(swarm.nodes().len(), 4);
        let denied = "rpc error: code = PermissionDenied desc = Permission denied:";
        let expected =
            format!("{denied} unauthorized peer role: {denied} node {} was removed from swarm", id.trim());
        for record in swarm.facts() {
            if let Fact::Session { host, event: SessionEvent::Failed { error, .. } } = &record.fact
                && swarm.simulation().view().host_name(*host) == "worker-2"
            {
                assert_eq!(*error, expected);
                refusals += 1;
            }
        }
        Ok(())
    });
    assert!((1..10).contains(&refusals), "{refusals} of 10 had a session through the leader");
}

#[test]
fn clu_004_after_all_changes_there_are_three_managers_and_no_worker() {
    // CLU-004. The leader is demoted, the worker is removed by force, and the old leader is promoted again.
    each(0..5, |seed| {
        let mut swarm = cluster(3, 1, seed);
        swarm.run_for(secs(30));
        swarm.docker("docker node demote manager-1")?;
        swarm.run_for(secs(60));
        swarm.docker("docker node rm --force worker-1")?;
        swarm.run_for(secs(30));
        assert_eq!(members(&swarm), (2, 1));
        swarm.docker("docker node promote manager-1")?;
        swarm.run_for(secs(60));
        assert_eq!(members(&swarm), (3, 0));
        Ok(())
    });
}

/// The states that a node has had since a time, each with the time until then.
fn states_since(swarm: &Cluster, since: SimTime, host: &str) -> Vec<(NodeState, SimDuration)> {
    let states = swarm.facts_since(since).iter().filter_map(|record| {
        let Fact::NodeStatus { node, to, .. } = record.fact else { return None };
        (swarm.objects().node_name(node) == host).then(|| (to, record.time.since(since)))
    });
    states.collect()
}

#[test]
fn clu_035_a_lone_manager_leads_at_once_after_its_restart() {
    // CLU-035. A node that does not return becomes Unknown at the restart, and Down 27 to 33 s later.
    each(0..10, |seed| {
        let mut swarm = cluster(1, 2, seed);
        swarm.run_for(secs(30));
        swarm.fault("crash: [manager-1, worker-2]")?;
        swarm.run_for(secs(30));
        let restarted = swarm.now();
        swarm.restart("manager-1");
        let leads = swarm.run_until(|swarm| swarm.leader().is_some(), secs(1))?;
        assert!(leads < millis(50), "{leads}");
        swarm.run_for(secs(40));
        let alive = states_since(&swarm, restarted, "worker-1");
        assert!(matches!(alive[..], [(NodeState::Unknown, _), (NodeState::Ready, _)]), "{alive:?}");
        let dead = states_since(&swarm, restarted, "worker-2");
        let [(NodeState::Unknown, _), (NodeState::Down, down)] = dead[..] else { panic!("{dead:?}") };
        assert!((secs(27)..millis(33_200)).contains(&down), "{down}");
        assert_eq!(states(&swarm), [NodeState::Ready, NodeState::Ready, NodeState::Down]);
        Ok(())
    });
}

#[test]
fn the_role_manager_retries_five_seconds_after_its_first_wait() {
    // See spec control-plane 5.4. If a role change is finished between two ticks, the ticker keeps running. Before
    // the role is written, the leader tries twice to reach the manager that it has removed.
    each(0..5, |seed| {
        let mut swarm = cluster(5, 0, seed);
        swarm.run_for(secs(1));
        swarm.crash("manager-5");
        swarm.run_for(secs(39));
        let asked = swarm.now();
        swarm.docker("docker node demote manager-3")?;
        swarm.run_for(secs(2));
        swarm.docker("docker node demote manager-5")?;
        swarm.run_until(|swarm| has_role(swarm, "manager-5", NodeRole::Worker), secs(20))?;
        let after = swarm.now().since(asked).as_millis();
        assert!((4_990..=9_100).contains(&after), "{after} ms");
        Ok(())
    });
}
