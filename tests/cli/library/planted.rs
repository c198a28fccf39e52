//! Bugs in policies and controllers that the default number of wide cases finds. Their repairs pass the same check.
use swarm_sim::bench::placement::limits_of_replicas_are_kept;
use swarm_sim::bench::placement::{
    Scene, SceneEvent, SceneNode, SceneService, SchedulerUnderTest, nothing_is_spent_twice,
};
use swarm_sim::cases::{CheckFailure, ClusterCases, Coverage};
use swarm_sim::model::{GenericResource, Resources};
use swarm_sim::policy::{BuiltinFilter, NodeView, PlacementPolicy, TaskView};
use swarm_sim::{Availability, Cluster, Harness, NodeRole, NodeState, RunFailure, TaskState, secs};

use super::harness::parse;

type Accepts = fn(&TaskView<'_>, &NodeView<'_>, bool) -> bool;

/// One of SwarmKit's filters, written again: with a bug, or without.
struct Rewritten([BuiltinFilter; 1], Accepts, bool);

impl PlacementPolicy for Rewritten {
    fn filter(&self, task: &TaskView<'_>, node: &NodeView<'_>) -> Result<(), String> {
        if self.1(task, node, self.2) { Ok(()) } else { Err("no".to_owned()) }
    }

    fn replaces(&self) -> &[BuiltinFilter] {
        &self.0
    }
}

/// Finds the bug, replays its file without a controller, and finds nothing in the repair.
fn finds(claims: Harness, add: impl Fn(Harness, bool) -> Harness, has_controller: bool) {
    let check = |has_bug, runs| -> Result<Coverage, CheckFailure> {
        ClusterCases::wide().runs(runs).check(&add(claims.clone(), has_bug))
    };
    let found = check(true, 256).expect_err("there is a bug");
    let (RunFailure::Invariant(broken), Some(file)) = (&*found.failure, &found.scenario) else {
        panic!("{found}")
    };
    assert!(!broken.invariant.contains("commands of controllers"), "{found}");
    let replay = if has_controller { claims.clone() } else { add(claims.clone(), true) };
    let Err(RunFailure::Invariant(again)) = replay.run(&parse(file)) else {
        panic!("it does not replay: {found}")
    };
    assert_eq!((again.time, &again.message), (broken.time, &broken.message), "{found}");
    check(false, effort::share(64).max(4) as u32).expect("the repair has none");
}

fn finds_in_policy(filter: BuiltinFilter, accepts: Accepts, claim: fn(&Cluster) -> Result<(), String>) {
    finds(
        Harness::new().always("claim", claim),
        |harness, has_bug| harness.policy(Rewritten([filter], accepts, has_bug)),
        false,
    );
}

fn finds_in_controller(claims: Harness, decide: fn(&Cluster, bool) -> Vec<String>) {
    finds(claims, |harness, has_bug| harness.controller(secs(10), move |swarm| decide(swarm, has_bug)), true);
}

fn gpus(generic: &[GenericResource]) -> i64 {
    generic
        .iter()
        .map(|resource| if let GenericResource::Discrete { value, .. } = resource { *value } else { 1 })
        .sum()
}

/// Whether CPUs, memory and GPUs fit.
fn fits(task: &TaskView<'_>, room: &Resources) -> [bool; 3] {
    let wanted = task.reservations();
    [
        wanted.nano_cpus <= room.nano_cpus,
        wanted.memory_bytes <= room.memory_bytes,
        gpus(&wanted.generic) <= gpus(&room.generic),
    ]
}

fn nothing_is_overcommitted(swarm: &Cluster) -> Result<(), String> {
    swarm.store().map_or(Ok(()), nothing_is_spent_twice).map_err(|error| error.to_string())
}

fn forgets_cpus(task: &TaskView<'_>, node: &NodeView<'_>, has_bug: bool) -> bool {
    let [cpus, memory, gpus] = fits(task, node.free());
    (cpus || has_bug) && memory && gpus
}

#[test]
fn a_policy_forgets_cpus() {
    finds_in_policy(BuiltinFilter::Resources, forgets_cpus, nothing_is_overcommitted);
}

#[test]
fn a_policy_takes_all_memory_for_free() {
    let accepts: Accepts = |task, node, has_bug| {
        let [cpus, memory, gpus] = fits(task, node.free());
        cpus && gpus && if has_bug { fits(task, node.capacity())[1] } else { memory }
    };
    finds_in_policy(BuiltinFilter::Resources, accepts, nothing_is_overcommitted);
}

#[test]
fn a_policy_allows_one_replica_too_many() {
    let accepts: Accepts = |task, node, has_bug| {
        let limit = task.spec().placement.as_ref().map_or(0, |placement| placement.max_replicas);
        limit == 0 || u64::from(node.tasks_of_service()) < limit + u64::from(has_bug)
    };
    let claim = |swarm: &Cluster| {
        swarm.store().map_or(Ok(()), limits_of_replicas_are_kept).map_err(|error| error.to_string())
    };
    finds_in_policy(BuiltinFilter::MaxReplicas, accepts, claim);
}

#[test]
fn a_policy_knows_only_one_host_port() {
    let accepts: Accepts = |_, node, has_bug| {
        // A policy does not see the ports of its task, so this one keeps every task away from both.
        let ports: &[u16] = if has_bug { &[80] } else { &[80, 81] };
        ports.iter().all(|port| !node.uses_host_port(swarm_sim::model::TransportProtocol::Tcp, *port))
    };
    let claim = |swarm: &Cluster| {
        swarm
            .store()
            .map_or(Ok(()), swarm_sim::bench::placement::host_ports_are_unique)
            .map_err(|error| error.to_string())
    };
    finds_in_policy(BuiltinFilter::HostPorts, accepts, claim);
}

/// The constraints of generated services, but for those on labels, which can change.
fn meets(constraint: &str, role: NodeRole, host: &str) -> bool {
    match constraint {
        "node.role==worker" => role == NodeRole::Worker,
        "node.hostname!=manager-1" => host != "manager-1",
        _ => true,
    }
}

fn constraints_are_met(swarm: &Cluster) -> Result<(), String> {
    let Some(store) = swarm.store() else { return Ok(()) };
    for task in store.tasks().filter(|task| task.status.state == TaskState::Assigned) {
        let Some(node) = task.node.and_then(|id| store.node(id)) else { continue };
        let host = node.description.as_ref().map_or("", |description| &description.hostname);
        if let Some(unmet) = task
            .spec
            .placement
            .iter()
            .flat_map(|placement| &placement.constraints)
            .find(|constraint| !meets(constraint, node.role, host))
        {
            return Err(format!("{host} does not meet {unmet}"));
        }
    }
    Ok(())
}

fn meets_all(task: &TaskView<'_>, node: &NodeView<'_>, counts: impl Fn(usize, &str) -> bool) -> bool {
    let all: Vec<&String> =
        task.spec().placement.iter().flat_map(|placement| &placement.constraints).collect();
    let host = node.node().description.as_ref().map_or("", |description| &description.hostname);
    all.iter()
        .rev()
        .enumerate()
        .all(|(place, constraint)| !counts(place, constraint) || meets(constraint, node.node().role, host))
}

#[test]
fn a_policy_reads_only_the_last_constraint() {
    let accepts: Accepts = |task, node, has_bug| meets_all(task, node, |place, _| place == 0 || !has_bug);
    finds_in_policy(BuiltinFilter::Constraints, accepts, constraints_are_met);
}

#[test]
fn a_policy_overlooks_negated_constraints() {
    let accepts: Accepts =
        |task, node, has_bug| meets_all(task, node, |_, constraint| constraint.contains("==") || !has_bug);
    finds_in_policy(BuiltinFilter::Constraints, accepts, constraints_are_met);
}

fn is_replicated(swarm: &Cluster, name: &str) -> bool {
    let service = swarm.store().and_then(|store| store.service_by_name(name));
    service
        .is_some_and(|service| matches!(service.spec.mode, swarm_sim::model::ServiceMode::Replicated { .. }))
}

#[test]
fn an_autoscaler_makes_up_for_pending_tasks_without_end() {
    let bounded = Harness::new()
        .always("at most 12", |swarm| swarm.services().all(|name| swarm.service(name).wanted() <= 12));
    finds_in_controller(bounded, |swarm, has_bug| {
        let short = swarm
            .services()
            .filter(|name| is_replicated(swarm, name))
            .map(|name| (name, swarm.service(name)));
        let short = short.filter(|(_, service)| {
            service.running() < service.wanted() && (has_bug || service.wanted() < 10)
        });
        short.map(|(name, service)| format!("service scale -d {name}={}", service.wanted() + 1)).collect()
    });
}

#[test]
fn an_autoscaler_scales_down_to_what_is_left() {
    let wanted = Harness::new().always("a replica is wanted", |swarm| {
        swarm.services().all(|name| !is_replicated(swarm, name) || swarm.service(name).wanted() > 0)
    });
    finds_in_controller(wanted, |swarm, has_bug| {
        let all = swarm
            .services()
            .filter(|name| is_replicated(swarm, name))
            .map(|name| (name, swarm.service(name)));
        let short = all.filter(|(_, service)| service.running() < service.wanted());
        short
            .map(|(name, service)| {
                format!("service scale -d {name}={}", service.running().max(u64::from(!has_bug)))
            })
            .collect()
    });
}

#[test]
fn a_rebalancer_starts_its_update_again_and_again() {
    // It finds a task that waits, and hopes that an update places it.
    let calm = Harness::new().always("few forced updates", |swarm| {
        swarm.store().is_none_or(|store| store.services().all(|service| service.spec.task.force_update <= 12))
    });
    finds_in_controller(calm, |swarm, has_bug| {
        let forced = |name: &str| {
            swarm
                .store()
                .and_then(|store| store.service_by_name(name))
                .map_or(0, |service| service.spec.task.force_update)
        };
        let waits = |name: &&str| {
            is_replicated(swarm, name)
                && swarm.tasks(name).iter().any(|task| task.state == TaskState::Pending)
        };
        let names = swarm.services().filter(waits).filter(|name| has_bug || forced(name) == 0);
        names.map(|name| format!("service update -d --force {name}")).collect()
    });
}

#[test]
fn a_janitor_drains_a_lost_node_and_forgets_it() {
    let is_marked = |node: &swarm_sim::NodeStatus| node.label("janitor") == "yes";
    let returns = Harness::new().eventually("nodes are put back", secs(90), move |swarm| {
        swarm.leader().is_none()
            || swarm.nodes().iter().all(|node| !is_marked(node) || node.state != NodeState::Ready)
    });
    finds_in_controller(returns, |swarm, has_bug| {
        let command = |node: swarm_sim::NodeStatus| match (node.state, node.label("janitor")) {
            (NodeState::Down, "") if node.availability == Availability::Active => {
                Some(format!("node update --availability drain --label-add janitor=yes {}", node.host))
            }
            // The bug: it looks only at workers.
            (NodeState::Ready, "yes") if node.role == NodeRole::Worker || !has_bug => {
                Some(format!("node update --availability active --label-rm janitor {}", node.host))
            }
            _ => None,
        };
        swarm.nodes().into_iter().filter_map(command).collect()
    });
}

#[test]
fn failures_name_hosts_filters_and_units() {
    let policy = || Rewritten([BuiltinFilter::Resources], forgets_cpus, true);
    let mut swarm = Cluster::builder().policy(policy()).start();
    swarm.docker("service create --name web --replicas 3 --reserve-cpu 1.5 nginx").expect("a valid command");
    swarm.run_for(secs(5));
    let node = SceneNode {
        ready: true,
        availability: Availability::Active,
        cpus: 1,
        memory: 1,
        gpus: 0,
        zone: None,
        rack: None,
        linux: true,
    };
    let service = SceneService {
        cpus: 1,
        memory: 0,
        gpus: 0,
        zone: None,
        levels: 0,
        max_replicas: 0,
        port: None,
        linux_only: false,
        versioned: true,
    };
    let events = vec![SceneEvent::Create { service: 0, count: 2 }];
    let scene = Scene { nodes: vec![node], services: vec![service], residents: Vec::new(), events };
    let unsound =
        SchedulerUnderTest::with_policy(policy()).is_sound(&scene).expect_err("the CPUs are spent twice");
    expect_test::expect![[r#"
        Case failed: tasks on manager-1 reserve 4.500 CPUs, but it has 4 CPUs
        Case failed: a task of services[0] goes to nodes[0], which fails the filter "resources"
        the node has 1 tasks, and is SceneNode { ready: true, availability: Active, cpus: 1, memory: 1, gpus: 0, zone: None, rack: None, linux: true }
        the service is SceneService { cpus: 1, memory: 0, gpus: 0, zone: None, levels: 0, max_replicas: 0, port: None, linux_only: false, versioned: true }"#]].assert_eq(&format!(
        "{}\n{unsound}",
        nothing_is_overcommitted(&swarm).expect_err("they are here too")
    ));
}
