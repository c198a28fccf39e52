//! The model of Kubernetes: ten virtual minutes of a small and of a large cluster, in which a node loses power.
use std::hint::black_box;
use std::sync::Arc;
use std::time::Instant;

use kubernetes::setup::{
    Action, Amount, Command, Kind, NodeSpec, Port, Program, Resources, Template, Workload,
};
use kubernetes::traffic::{Origin, Traffic};
use kubernetes::{NodeId, Setup};
use sim_core::kernel::{SimDuration, SimTime};
use sim_core::model::setup::Load;

const END: SimTime = SimTime::from_secs(600);

fn web(replicas: u64, image: &str) -> Workload {
    let mut template =
        Template::new(image, Program::new(SimDuration::from_millis(500), SimDuration::from_millis(200)));
    template.requests = Resources::new(100, 128 << 20);
    let mut workload = Workload::new("web", Kind::Deployment(replicas), Arc::new(template));
    (workload.has_service, workload.node_ports) = (true, vec![Port::new(8080, 80)]);
    workload
}

fn apply(second: u64, workload: Workload) -> (SimTime, Action) {
    (SimTime::from_secs(second), Action::Kubectl(Command::Apply(Arc::new(workload))))
}

/// The first three nodes run the control plane, and the last one is lost at 20 s.
fn cluster(nodes: usize, replicas: u64) -> Setup {
    let mut setup = Setup::default();
    for place in 0..nodes {
        let mut node = NodeSpec::new(&format!("n{place}"), Resources::new(4_000, 8 << 30));
        node.is_control_plane = place < 3;
        setup.nodes.push(node);
    }
    setup.steps =
        vec![apply(0, web(replicas, "web:1")), (SimTime::from_secs(20), Action::PowerOff(NodeId(nodes - 1)))];
    setup
}

/// Adds 100 requests a second to a set-up.
fn with_requests(mut setup: Setup) -> Setup {
    let (origin, load) =
        (Origin::Outside(vec![NodeId(0), NodeId(1)], None), Load::Constant(SimDuration::from_millis(10)));
    setup.traffic.push(Traffic::new("web", 8080, origin, load, SimTime::ZERO..END));
    setup
}

/// Adds an update of all replicas at 30 s, a hundred at a time.
fn with_update(mut setup: Setup, replicas: u64) -> Setup {
    let mut workload = web(replicas, "web:2");
    (workload.max_surge, workload.max_unavailable) = (Some(Amount::Pods(0)), Some(Amount::Pods(100)));
    setup.steps.push(apply(30, workload));
    setup
}

/// Prints a machine-readable line with the median of some seeds.
fn measure(name: &str, setup: &Setup, replicas: u64, seeds: u64) {
    let turn = |seed| {
        let began = Instant::now();
        let outcome = black_box(kubernetes::run(setup, seed, END));
        let took = began.elapsed();
        let (_, workload) = outcome.store.workloads().next().expect("there is one");
        let newest = *workload.sets.last().expect("it has a set");
        assert_eq!(outcome.store[newest].status.available, replicas);
        took
    };
    let mut turns: Vec<_> = (0..seeds).map(turn).collect();
    turns.sort();
    println!("kubernetes {name} milliseconds={:.2}", turns[turns.len() / 2].as_secs_f64() * 1e3);
}

fn main() {
    measure("nodes=6 pods=12", &cluster(6, 12), 12, 101);
    measure("nodes=6 pods=12 requests", &with_requests(cluster(6, 12)), 12, 101);
    measure("nodes=1000 pods=10000", &cluster(1_000, 10_000), 10_000, 3);
    measure("nodes=1000 pods=10000 requests", &with_requests(cluster(1_000, 10_000)), 10_000, 3);
    measure("nodes=1000 pods=10000 update", &with_update(cluster(1_000, 10_000), 10_000), 10_000, 3);
}
