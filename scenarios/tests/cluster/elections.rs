//! Who leads after crashes, partitions and restarts.
use std::sync::Arc;

use proptest::prelude::*;
use scenarios::cluster::{Cluster, millis, secs};
use sim_core::kernel::SimTime;
use sim_core::model::{Fact, NodeState, RaftRole};
use sim_core::{NoObserver, Simulation};

use super::{are_level, cluster, each};

/// All elections: when, who won, and in which term.
pub(super) fn elections(swarm: &Cluster) -> Vec<(SimTime, &str, u64)> {
    let view = swarm.simulation().view();
    let elections = swarm.facts().iter().filter_map(|record| {
        let Fact::RaftRole { host, role: RaftRole::Leader, term, .. } = record.fact else { return None };
        Some((record.time, view.host_name(host), term))
    });
    elections.collect()
}

#[test]
fn a_quiet_cluster_keeps_its_leader() {
    let mut swarm = cluster(3, 0, 1);
    swarm.run_for(secs(600));
    assert_eq!(elections(&swarm), []);
    assert_eq!(swarm.leader(), Some("manager-1"));
}

#[test]
fn clu_021_a_crashed_leader_is_followed_by_one_new_leader() {
    // CLU-021
    let mut normal = 0;
    each(0..200, |seed| {
        let mut swarm = cluster(3, 0, seed);
        swarm.run_for(secs(30));
        let crashed = swarm.now();
        swarm.crash("manager-1");
        swarm.run_for(secs(60));
        let elections = elections(&swarm);
        let (when, leader, term) = elections[0];
        assert!(elections.len() == 1 && swarm.leader() == Some(leader), "{elections:?}");
        let after = when.since(crashed);
        assert!(after > secs(8), "{after}");
        // The first leader had term 2. A failed election raises the term and takes up to 19 ticks more.
        let rounds = term - 2;
        assert!(after <= secs(19 * rounds) + millis(50), "{after} in {rounds} rounds");
        normal += usize::from(rounds == 1);
        Ok(())
    });
    assert!(normal >= 160, "{normal} of 200 elections took one round");
}

#[test]
fn clu_028_a_short_partition_causes_no_election() {
    // CLU-028. A cut of 6 s ends before the retransmission at 6.5 s. After a cut of 8 s, the follower hears nothing for 13 s, which is
    // longer than four in ten election timeouts.
    let mut disturbed = [0, 0];
    each(0..50, |seed| {
        let mut quiet = cluster(3, 0, seed);
        quiet.run_for(secs(30));
        for (count, span) in disturbed.iter_mut().zip(["6s", "8s"]) {
            let mut swarm = quiet.fork();
            swarm.fault(&format!("cut: [manager-3, all], for: {span}"))?;
            swarm.run_for(secs(90));
            *count += usize::from(!elections(&swarm).is_empty());
        }
        Ok(())
    });
    assert!(disturbed[0] == 0 && (12..=32).contains(&disturbed[1]), "{disturbed:?} of 50");
}

#[test]
fn clu_027_a_returning_manager_deposes_the_leader() {
    // CLU-027. The first campaign often fails: the log of the manager that was cut off is too old to win, and the
    // follower of the old leader campaigns in a term that the others have already passed.
    let mut soon = 0;
    each(0..50, |seed| {
        let mut swarm = cluster(3, 0, seed);
        swarm.run_for(secs(30));
        swarm.fault("cut: [manager-3, all], for: 60s")?;
        swarm.run_for(secs(60));
        // The connections resume with their retransmission, 107 s after the first lost packet.
        let healed = swarm.now() + secs(47);
        swarm.run_for(secs(170));
        let elections = elections(&swarm);
        let (when, _, term) = elections[0];
        assert!(when > healed && term >= 5, "{when} {term}");
        assert_eq!(elections.len(), 1, "the leader is deposed once");
        soon += usize::from(when.since(healed) < secs(40));
        Ok(())
    });
    assert!(soon >= 35, "{soon} of 50 elections took two rounds at most");
}

/// The seconds from the start of a cut until the majority's leader steps down after the repair, if it does.
fn step_down_after_cut(host: &str, seconds: u64, seed: u64) -> Option<f64> {
    let mut swarm = cluster(3, 0, seed);
    swarm.run_for(secs(30));
    let cut = swarm.now();
    swarm.fault(&format!("cut: [{host}, all], for: {seconds}s")).expect("a good fault");
    swarm.run_for(secs(seconds + 130));
    let step_down = swarm.facts().iter().find(|record| {
        record.time > cut + secs(seconds) && matches!(record.fact, Fact::Leadership { active: false, .. })
    });
    step_down.map(|record| record.time.since(cut).as_nanos() as f64 / 1e9)
}

#[test]
fn a_returning_manager_deposes_the_leader_when_it_did_on_real_engines() {
    let rows = |table: &'static str| table.lines().skip(1).map(|row| row.split('\t').collect::<Vec<_>>());
    let number = |cell: &str| cell.parse::<f64>().expect("it is a number");
    let mut measured = Vec::new();
    for row in rows(include_str!("../../../tests/conformance/data/rig-measurements/manager-partitions.tsv")) {
        let host = if row[0] == "leader" { "manager-1" } else { "manager-3" };
        measured.extend((!row[4].is_empty()).then(|| (host, number(row[1]), number(row[4]))));
    }
    for row in rows(include_str!("../../../tests/conformance/data/rig-measurements/healed-follower.tsv")) {
        measured.extend(
            (row[0] == "drop").then(|| ("manager-3", number(row[1]), number(row[1]) + number(row[2]))),
        );
    }
    assert_eq!(measured.len(), 17);
    for (host, cut, real) in measured {
        let simulated: Vec<f64> =
            (0..12).filter_map(|seed| step_down_after_cut(host, cut as u64, seed)).collect();
        // The kernel's timers vary by 2 %. After 15 minutes, the phase of the attempts to connect decides.
        let slack = if cut > 900.0 { 13.0 } else { 1.0 + 0.02 * real };
        let is_near = |time: &f64| (time - real).abs() <= slack;
        assert!(simulated.iter().any(is_near), "{host}, {cut} s: {real} s, but simulated {simulated:?}");
    }
}

#[test]
fn a_manager_that_boots_after_a_power_loss_is_back_about_when_it_was_on_real_engines() {
    let table = include_str!("../../../tests/conformance/data/rig-measurements/power-losses.tsv");
    for row in table.lines().skip(1).map(|row| row.split('\t').collect::<Vec<_>>()) {
        // Two real losses of a leader ended 27 s apart.
        let (host, slack) = if row[0] == "leader" { ("manager-1", 40.0) } else { ("manager-3", 13.0) };
        let (off, real): (u64, f64) = (row[1].parse().expect("a number"), row[2].parse().expect("a number"));
        let mut swarm = cluster(3, 0, 1);
        swarm.run_for(secs(30));
        swarm.fault(&format!("crash: {host}, for: {off}s")).expect("a good fault");
        let crash = swarm.now();
        swarm.run_for(secs(off + 130));
        let step_down = swarm.facts().iter().find(|record| {
            record.time > crash + secs(off) && matches!(record.fact, Fact::Leadership { active: false, .. })
        });
        let simulated = step_down.map(|record| record.time.since(crash).as_nanos() as f64 / 1e9);
        // Only a manager that waits longer than its election timeout deposes the leader.
        if real - (off as f64) < 10.0 {
            assert_eq!(simulated, None, "{row:?}");
        } else {
            assert!(simulated.is_some_and(|time| (time - real).abs() <= slack), "{row:?}: {simulated:?}");
        }
        assert!(swarm.managers().len() == 3 && are_level(&swarm), "{row:?}");
    }
}

/// Its agent draws one of three managers. On real engines, the node was Ready that early in 8 of 10 boots.
#[test]
fn the_node_of_a_booted_manager_is_ready_before_that_manager_in_two_of_three_boots() {
    let mut early = 0;
    each(0..60, |seed| {
        let mut swarm = cluster(3, 0, seed);
        swarm.run_for(secs(30));
        swarm.fault("crash: manager-3, for: 30s")?;
        swarm.run_for(secs(29));
        assert_eq!(swarm.node("manager-3"), Some(NodeState::Down));
        swarm.run_for(secs(8));
        early += u32::from(swarm.node("manager-3") == Some(NodeState::Ready));
        swarm.run_for(secs(200));
        assert_eq!(swarm.node("manager-3"), Some(NodeState::Ready));
        Ok(())
    });
    assert!((30..=50).contains(&early), "{early} of 60");
}

#[test]
fn a_write_that_waits_behind_a_long_cut_is_never_executed() {
    let mut swarm = cluster(3, 0, 1);
    swarm.run_for(secs(30));
    swarm.fault("cut: [manager-3, all], for: 60s").expect("a good fault");
    assert!(swarm.docker_on("manager-3", "service create --detach --name web app").is_err());
    swarm.run_for(secs(240));
    assert!(swarm.store().is_some_and(|store| store.service_by_name("web").is_none()));
}

#[test]
fn a_restarted_leader_catches_up_and_forces_an_election_only_after_a_power_loss() {
    for (fault, count) in [("kill", 1), ("crash", 2)] {
        let mut swarm = cluster(3, 0, 5);
        swarm.run_for(secs(30));
        swarm.fault(&format!("{fault}: manager-1, for: 70s")).expect("a good fault");
        swarm.run_for(secs(170));
        assert_eq!(elections(&swarm).len(), count, "{fault}");
        assert!(swarm.managers().len() == 3 && are_level(&swarm), "{fault}");
    }
}

#[test]
fn a_worker_opens_a_new_session_after_a_brief_power_loss_of_its_manager() {
    // The restarted manager would answer heartbeats, but the streams of the session are gone.
    each(0..30, |seed| {
        let mut swarm = cluster(3, 3, seed);
        swarm.run_for(secs(30));
        swarm.fault("crash: [manager-2, manager-3], for: 1s")?;
        swarm.run_for(secs(60));
        swarm.docker("service create --name web --replicas 12 app")?;
        swarm.run_for(secs(30));
        assert_eq!(swarm.service("web").running(), 12);
        Ok(())
    });
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 24, ..ProptestConfig::default() })]

    #[test]
    fn equal_seeds_give_equal_runs_with_or_without_an_observer(
        managers in 1u32..4,
        workers in 0u32..4,
        seed in 0u64..1_000,
        faults in prop::collection::vec((5u64..100, any::<prop::sample::Index>(), 0u8..4), 0..4),
    ) {
        let mut watched = cluster(managers, workers, seed);
        let hosts: Vec<String> = watched.nodes().into_iter().map(|node| node.host).collect();
        for (second, host, kind) in faults {
            let host = host.get(&hosts);
            let fault = match kind {
                0 => format!("crash: {host}"),
                1 => format!("freeze: {host}"),
                2 => format!("kill: {host}, containers: survive"),
                _ => format!("cut: [{host}, all]"),
            };
            watched.fault_after(secs(second), &format!("{fault}, for: 30s")).expect("a good fault");
        }
        watched.run_for(secs(150));
        let watched = watched.simulation();
        let mut alone = Simulation::new(Arc::new(watched.view().setup().clone()), seed);
        alone.expect_traffic();
        alone.run_before(watched.now(), &mut NoObserver);
        prop_assert_eq!(watched.trace_hash(), alone.trace_hash());
        prop_assert_eq!(watched.state_hash(), alone.state_hash());
    }
}
