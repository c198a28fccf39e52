//! Programs that need other services or use memory, through the library.
use scenarios::cluster::{Cluster, TaskState, secs};
use sim_core::model::setup::{MemoryUse, Need, Needs, StartNeed};
use sim_core::model::{Fact, HostId, OomScope};

use super::{Played, machines};

const MIB: u64 = 1 << 20;

/// The exit code and `OOMKilled` of the newest container of a replica on the only host.
fn state(swarm: &Cluster, replica: &str) -> (Option<i32>, bool) {
    let engine = swarm.simulation().engine(HostId(0)).expect("the engine runs");
    let container = engine.container(replica).expect("the container exists");
    (container.exited.map(|(_, code)| code), container.oom_killed)
}

#[test]
fn only_the_container_tells_a_kill_for_memory_from_another_one() -> Played {
    let mut in_child = MemoryUse::fixed(100 * MIB);
    in_child.in_child = true;
    let mut swarm = machines(1, 0, 0)
        .memory("large", MemoryUse::fixed(100 * MIB))
        .memory("parent", in_child)
        .memory("exact", MemoryUse::fixed(20 * MIB))
        .start();
    for name in ["large", "parent", "exact", "other"] {
        swarm.docker(&format!(
            "service create -d --name {name} --limit-memory 20m --restart-condition none {name}"
        ))?;
    }
    swarm.run_for(secs(5));
    swarm.kill_task("other.1");
    swarm.run_for(secs(5));
    assert_eq!(state(&swarm, "large.1"), (Some(137), true));
    assert_eq!(state(&swarm, "parent.1"), (None, true));
    assert_eq!(state(&swarm, "exact.1"), (None, false));
    assert_eq!(state(&swarm, "other.1"), (Some(137), false));
    Ok(())
}

#[test]
fn a_slow_leak_is_killed_when_it_crosses_the_limit() -> Played {
    let mut leak = MemoryUse::fixed(100 * MIB);
    leak.growth_per_hour = 50 * MIB;
    let mut swarm = machines(1, 0, 0).memory("leak", leak).start();
    swarm.docker("service create -d --name leak --limit-memory 150m leak")?;
    swarm.run_for(secs(3_700));
    let recording = swarm.recording();
    let details: Vec<_> = recording.details().collect();
    let [record] = details[..] else { panic!("{details:?}") };
    assert!(matches!(record.fact, Fact::OutOfMemory(kill) if kill.scope == OomScope::Container));
    assert_eq!(record.time.as_nanos() / 1_000_000_000, 3_600);
    Ok(())
}

#[test]
fn a_name_on_another_node_needs_gossip() -> Played {
    let mut needs = Needs::default();
    needs.start.push(StartNeed::or_exit(Need::new("db", Some(5432))));
    let mut swarm = machines(1, 1, 0).needs("web", needs).start();
    swarm.docker("network create -d overlay back")?;
    swarm.docker("service create --name db --network back --constraint node.role==manager db")?;
    swarm.run_for(secs(5));
    let mut blocked = swarm.fork();
    blocked.fault("block: [manager-1, worker-1], port: 7946")?;
    for (swarm, expected) in [(&mut swarm, TaskState::Running), (&mut blocked, TaskState::Failed)] {
        swarm.docker("service create -d --name web --network back --constraint node.role==worker --restart-condition none web")?;
        // Behind the block, the task first waits 10 s for the bulk sync of its network.
        swarm.run_for(secs(15));
        assert_eq!(swarm.tasks("web")[0].state, expected);
    }
    Ok(())
}
