//! Managers that stop, return, lag behind or lose their quorum, with the resulting delays and error messages.
use scenarios::cluster::{Cluster, millis, secs};
use sim_core::kernel::{SimDuration, Stream};
use sim_core::model::{Fact, HostId, RaftRole};

use super::{Played, are_level, cluster, create, each, failure, machines, voters};

const NEW_SERVICE: &str = "docker service create --name web --replicas 0 app";
const LOST_LEADERSHIP: &str = "raft: failed to process the request: node lost leader status";

#[test]
fn mgr_004_mgr_013_a_value_reaches_all_managers_and_those_that_return() {
    // MGR-004, MGR-013
    each(0..10, |seed| {
        let mut swarm = cluster(3, 0, seed);
        swarm.run_for(secs(10));
        create(&mut swarm, 0..3)?;
        swarm.run_for(secs(10));
        assert!(are_level(&swarm) && swarm.services().count() == 3);
        swarm.crash("manager-3");
        swarm.run_for(secs(10));
        create(&mut swarm, 3..6)?;
        swarm.run_for(secs(10));
        swarm.restart("manager-3");
        swarm.run_for(secs(40));
        assert!(are_level(&swarm) && swarm.services().count() == 6);
        assert_eq!(swarm.managers().len(), 3);
        Ok(())
    });
}

#[test]
fn mgr_006_mgr_007_nothing_is_written_without_a_leader_or_a_quorum() -> Played {
    // MGR-006, MGR-007
    for (managers, dead, asked, limit) in [
        (3, "manager-1", "manager-2", secs(5)),
        (5, "[manager-3, manager-4, manager-5]", "manager-1", secs(1)),
    ] {
        let machines = machines(managers, 0, 0).settings(|settings| settings.call_limit = limit);
        let mut swarm = machines.seed(1).start();
        swarm.run_for(secs(30));
        swarm.fault(&format!("crash: {dead}"))?;
        swarm.run_for(secs(1));
        let (text, took) = failure(swarm.docker_on(asked, NEW_SERVICE));
        assert_eq!(took, limit);
        assert!(text.contains("code = DeadlineExceeded desc = context deadline exceeded"), "{text}");
        swarm.run_for(secs(1));
        assert_eq!(swarm.services().count(), 0);
    }
    Ok(())
}

#[test]
fn mgr_020_faults_in_a_minority_never_lose_data_or_split_the_cluster() {
    // MGR-020
    each(0..4, |seed| {
        let mut random = Stream::named(seed, "test");
        let mut swarm = cluster(5, 0, seed);
        swarm.run_for(secs(30));
        let (mut down, mut written): (Vec<String>, Vec<String>) = (Vec::new(), Vec::new());
        for number in 0..60 {
            let mut any_manager = || format!("manager-{}", 1 + random.below(5));
            let (asked, victim) = (any_manager(), any_manager());
            // The fault may hit a command that still waits for its answer.
            let soon = secs(1 + random.below(10));
            if down.len() == 2 {
                swarm.fault_after(soon, &format!("restart: {}", down.remove(0)))?;
            } else if !down.contains(&victim) {
                swarm.fault_after(soon, &format!("crash: {victim}"))?;
                down.push(victim);
            }
            let name = format!("value-{number}");
            let line = format!("docker service create --name {name} --replicas 0 app");
            if swarm.docker_on(&asked, &line).is_ok() {
                written.push(name);
            }
            swarm.run_for(soon + secs(1 + random.below(20)));
        }
        down.iter().for_each(|host| swarm.restart(host));
        swarm.run_for(secs(120));
        swarm.docker(NEW_SERVICE)?;
        swarm.run_for(secs(60));
        assert!(are_level(&swarm));
        let services: Vec<&str> = swarm.services().collect();
        assert!(written.len() > 20 && services.contains(&"web"), "{services:?}");
        assert!(written.iter().all(|name| services.contains(&name.as_str())), "{services:?}");
        Ok(())
    });
}

#[test]
fn mgr_009_four_of_five_managers_continue_after_one_has_left() {
    // MGR-009. The node does not call Leave here; a demotion removes the member.
    each(0..5, |seed| {
        let mut swarm = cluster(5, 0, seed);
        swarm.run_for(secs(30));
        swarm.docker("docker node demote manager-5")?;
        swarm.run_for(secs(30));
        create(&mut swarm, 0..3)?;
        swarm.run_for(secs(10));
        let rest = ["manager-1", "manager-2", "manager-3", "manager-4"];
        assert_eq!(swarm.managers(), rest);
        assert_eq!(voters(&swarm), [rest; 4]);
        assert!(are_level(&swarm) && swarm.services().count() == 3);
        Ok(())
    });
}

#[test]
fn mgr_057_a_write_that_failed_on_one_leader_may_be_committed_by_the_next() {
    // MGR-057. The leader can send messages, but receives none. Without acknowledgements, only its first one arrives.
    each(0..10, |seed| {
        let mut swarm = cluster(3, 0, seed);
        swarm.run_for(secs(30));
        swarm.fault("cut: [[manager-2, manager-3], manager-1], one_way: true, for: 90s")?;
        let (text, _) = failure(swarm.docker_on("manager-1", NEW_SERVICE));
        let expected = "Error response from daemon: rpc error: code = Unknown desc = ";
        assert_eq!(text, format!("{expected}{LOST_LEADERSHIP}\n"));
        swarm.run_for(secs(200));
        let created = |fact: &Fact| matches!(fact, Fact::ServiceCreated { .. });
        assert_eq!(swarm.facts().iter().filter(|record| created(&record.fact)).count(), 1);
        assert_eq!(swarm.services().collect::<Vec<_>>(), ["web"]);
        assert!(swarm.managers().len() == 3 && are_level(&swarm));
        Ok(())
    });
}

#[test]
fn mgr_050_a_candidate_that_cannot_be_dialled_gets_no_vote() {
    // MGR-050
    each(0..10, |seed| {
        let mut swarm = cluster(3, 0, seed);
        swarm.run_for(secs(20));
        swarm.fault("cut: [manager-3, manager-2], one_way: true")?;
        swarm.run_for(secs(10));
        swarm.crash("manager-1");
        swarm.run_for(secs(120));
        let (candidate, voter) = (HostId(1), HostId(2));
        let asks = |fact: &Fact| matches!(fact, Fact::RaftRole { host, role: RaftRole::Candidate, .. } if *host == candidate);
        assert!(swarm.facts().iter().any(|record| asks(&record.fact)));
        let member = swarm.simulation().view().raft_members().remove(1);
        assert_eq!((member.host, member.leader), (voter, None));
        assert_ne!(member.vote, Some(candidate));
        Ok(())
    });
}

#[test]
fn mgr_055_calls_wait_for_a_leader_but_fail_at_once_after_eleven_ticks() -> Played {
    // MGR-055
    let mut lost = cluster(3, 0, 1);
    lost.run_for(secs(30));
    lost.fault("crash: [manager-2, manager-3]")?;
    lost.run_until(|swarm| swarm.leader().is_none(), secs(30))?;
    let ask_after = |span: SimDuration| {
        let mut swarm = lost.fork();
        swarm.run_for(span);
        failure(swarm.docker_on("manager-1", "docker node ls"))
    };
    let (text, took) = ask_after(millis(9_500));
    assert_eq!(took, secs(20));
    assert!(text.contains("code = DeadlineExceeded"), "{text}");
    let (text, took) = ask_after(millis(11_500));
    assert_eq!(took, SimDuration::ZERO);
    assert!(text.contains("The swarm does not have a leader."), "{text}");
    Ok(())
}

#[test]
fn clu_022_a_call_during_an_election_waits_for_the_new_leader() {
    // CLU-022. It waits until its client times out.
    let (mut answered, limit) = (0, secs(20));
    each(0..30, |seed| {
        let mut swarm = cluster(3, 0, seed);
        swarm.run_for(secs(30));
        swarm.fault("kill: manager-1, containers: survive")?;
        swarm.run_for(secs(2));
        let asked = swarm.now();
        match swarm.docker_on("manager-2", "docker node ls") {
            Ok(_) => {
                let took = swarm.now().since(asked);
                swarm.run_for(secs(1));
                let leads = |fact: &Fact| matches!(fact, Fact::Leadership { active: true, .. });
                let elected = swarm.facts_since(asked).iter().find(|record| leads(&record.fact));
                let elected = elected.expect("a leader has answered").time.since(asked);
                assert!(took + millis(10) >= elected, "{took}, {elected}");
                assert!(took <= elected + millis(1_100), "{took}, {elected}");
                answered += 1;
            }
            // After its connection has broken, a call looks for a leader from scratch, and may find that it is too
            // late to wait.
            error => {
                let (text, took) = failure(error);
                assert!(took == limit || text.contains("does not have a leader"), "{text}");
                swarm.run_until(|swarm| swarm.leader().is_some(), secs(30))?;
            }
        }
        Ok(())
    });
    assert!(answered > 15, "{answered} of 30");
}

/// The host that has won an election, whether or not its control loops run.
fn elected(swarm: &Cluster) -> Option<HostId> {
    let members = swarm.simulation().view().raft_members();
    members.iter().find(|member| member.role == RaftRole::Leader).map(|member| member.host)
}

#[test]
fn mgr_056_a_leader_that_has_not_committed_its_first_entry_takes_no_changes() -> Played {
    // MGR-056
    let slow_disks = machines(3, 0, 0)
        .settings(|settings| (settings.persist_min, settings.persist_max) = (millis(400), millis(400)));
    let mut swarm = slow_disks.seed(3).start();
    swarm.run_for(secs(30));
    swarm.crash("manager-1");
    swarm.run_until(|swarm| elected(swarm).is_some(), secs(90))?;
    swarm.run_for(millis(100));
    let leader = elected(&swarm).expect("it still leads");
    let leader = swarm.simulation().view().host_name(leader).to_owned();
    let (text, took) = failure(swarm.docker_on(&leader, NEW_SERVICE));
    assert!(text.contains(LOST_LEADERSHIP), "{text}");
    assert_eq!(took, SimDuration::ZERO);
    swarm.run_for(secs(60));
    assert_eq!(swarm.services().count(), 0);
    Ok(())
}

#[test]
fn mgr_059_a_member_that_repeats_its_request_keeps_its_id() {
    // MGR-059. The answer to the first request is lost, in some of the runs after the member has been added.
    let mut quiet = cluster(1, 1, 1);
    quiet.run_for(secs(30));
    let mut lost = 0;
    each(0..20, |step| {
        let mut swarm = quiet.fork();
        let joins = millis(500) + SimDuration::from_micros(500 * step);
        swarm.fault_after(joins, "cut: [manager-1, worker-1], one_way: true")?;
        swarm.docker("docker node promote worker-1")?;
        swarm.run_for(secs(3));
        lost += usize::from(swarm.managers().len() == 1 && swarm.nodes()[1].manager.is_some());
        swarm.fault("heal: [manager-1, worker-1], one_way: true")?;
        swarm.run_for(secs(117));
        assert_eq!(voters(&swarm), [["manager-1", "worker-1"]; 2]);
        Ok(())
    });
    assert!(lost > 0, "no run reached this state");
}

#[test]
fn mgr_046_a_member_that_missed_its_removal_is_notified_and_ends() {
    // MGR-046
    each(0..10, |seed| {
        let mut swarm = cluster(3, 0, seed);
        swarm.run_for(secs(30));
        swarm.fault("cut: [manager-3, all], for: 70s")?;
        swarm.run_for(secs(20));
        swarm.docker("docker node demote manager-3")?;
        swarm.run_for(secs(49));
        assert_eq!(swarm.managers().len(), 3);
        swarm.run_for(secs(61));
        assert_eq!(swarm.managers(), ["manager-1", "manager-2"]);
        assert_eq!(swarm.nodes()[2].manager, None);
        Ok(())
    });
}
