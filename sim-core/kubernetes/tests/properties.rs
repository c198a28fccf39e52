//! What holds for random workloads, commands and faults.
use kubernetes::fact::{ContainerEvent, Endpoint, Progress};
use kubernetes::setup::{
    Action, Amount, Budget, Command, Exit, JobSpec, Kind, Place, Port, Probes, Requirement, Template, Victim,
    Workload, ZONE,
};
use kubernetes::traffic::{Origin, Traffic};
use kubernetes::{Fact, NodeId, Outcome, PodId, run};
use proptest::collection::vec;
use proptest::prelude::*;
use sim_core::kernel::{SimDuration, SimTime};
use sim_core::model::setup::{Load, Spread};

use crate::oracle::{check_bindings, check_bounds};
use crate::script::{Script, seconds, template, web};

const NODES: usize = 6;
/// Long enough for the longest back-off and for all updates.
const CALM: u64 = 3_000;

/// A pause in seconds, a kind of step, and two nodes.
type Step = (u64, u8, usize, usize);

fn steps() -> impl Strategy<Value = Vec<Step>> {
    vec((prop_oneof![0..3_u64, 0..30_u64, 0..400_u64], 0..20_u8, 0..NODES, 0..NODES), 0..25)
}

/// Each bit turns one feature on. Those from the sixth on can keep pods Pending.
fn features(bits: u16) -> impl Fn(&mut Template) {
    let has = move |bit: u16| bits >> bit & 1 == 1;
    move |template| {
        template.probes = has(0).then(Probes::default);
        template.program.pull = has(1).then(|| seconds(7));
        template.pre_stop = seconds(3 * u64::from(has(2)));
        template.program.stop = template.program.stop.filter(|_| has(3));
        template.toleration = seconds(if has(4) { 20 } else { 300 });
        template.requests.cpu = 1_500 * u64::from(has(5));
        template.requests.memory = u64::from(has(6)) * (3 << 30);
        template.host_ports.extend(has(7).then(|| Port::new(9000, 80)));
        template.is_one_per_node = has(8);
        template.affinity.extend(has(9).then(|| Requirement::new("ssd", true, vec!["yes".to_owned()])));
    }
}

/// A Deployment, a DaemonSet and a Job under these steps. All faults are repaired at the second that is returned.
fn storm(members: usize, bits: [u16; 3], steps: &[Step]) -> (Script, u64) {
    let mut deployment = web(5, features(bits[0]));
    deployment.recreates = bits[1] & 1 == 1;
    deployment.budget = (bits[2] & 1 == 1).then_some(Budget::MaxUnavailable(Amount::Pods(1)));
    let mut job = JobSpec::new(8, 2);
    (job.backoff_limit, job.restarts_in_place) = (100, bits[0] & 2 == 2);
    let ending = |template: &mut Template| {
        features(bits[2])(template);
        template.program.exit = Some(Exit::new(0, seconds(40)));
    };
    let mut script = Script::new(NODES, members)
        .apply(0, deployment)
        .apply(0, Workload::new("agent", Kind::DaemonSet, template("agent:1", features(bits[1]))))
        .apply(0, Workload::new("batch", Kind::Job(job), template("job:1", ending)));
    for (place, node) in script.0.nodes.iter_mut().enumerate() {
        node.is_tainted = node.is_control_plane && place == 0;
        node.labels.insert(ZONE.to_owned(), (place / 4).to_string());
        node.labels.extend((place % 2 == 1).then(|| ("ssd".to_owned(), "yes".to_owned())));
    }
    let side = |other| if members == 0 { Place::ControlPlane } else { Place::Node(NodeId(other)) };
    let mut now = 0;
    for (pause, kind, first, second) in steps.iter().copied() {
        let (node, name) = (NodeId(first), ["web", "agent", "batch"][second % 3].to_owned());
        let image = |name: &str, bits| {
            Command::SetTemplate(name.to_owned(), template(&format!("{name}:{}", second % 3), features(bits)))
        };
        let action = match kind {
            0 | 1 => Action::PowerOff(node),
            2 => Action::StopKubelet(node),
            3 | 4 => Action::Start(node),
            5 => Action::Freeze(node),
            6 => Action::Thaw(node),
            7 | 8 => Action::Cut(Place::Node(node), side(second)),
            9 => Action::Heal(Place::Node(node), side(second)),
            10 | 11 => Action::KillContainer(name, Victim::On(node)),
            12 => Action::KillLeader,
            13 => Action::Kubectl(Command::Drain(node)),
            14 => Action::Kubectl(Command::Uncordon(node)),
            15 => Action::Kubectl(Command::Scale("web".to_owned(), (first + second) as u64)),
            16 => Action::Kubectl(image("web", bits[0])),
            17 => Action::Kubectl(image("agent", bits[1])),
            18 => Action::Kubectl(Command::Undo("web".to_owned())),
            _ => Action::Kubectl(Command::DeletePod(format!("{name}-{}", first + 1))),
        };
        now += pause;
        script = script.at(now, action);
    }
    for node in (0..NODES).map(NodeId) {
        script = script.at(now + 1, Action::Thaw(node)).at(now + 1, Action::Start(node));
        script = (0..NODES)
            .fold(script, |script, other| script.at(now + 1, Action::Heal(Place::Node(node), side(other))));
    }
    (
        (0..NODES).fold(script, |script, node| script.kubectl(now + 2, Command::Uncordon(NodeId(node)))),
        now + 2,
    )
}

fn check_convergence(outcome: &Outcome, schedulable: u64) {
    let store = &outcome.store;
    assert!(store.nodes().all(|(_, node)| node.is_ready && node.no_execute.is_none()));
    let serves = |pod: PodId| {
        let last = outcome.facts.iter().rfind(
            |record| matches!(record.fact, Fact::Container(subject, ContainerEvent::Serves(_)) if subject == pod),
        );
        last.is_some_and(|record| record.fact == Fact::Container(pod, ContainerEvent::Serves(true)))
    };
    for (id, workload) in store.workloads() {
        let wanted = if let Kind::Deployment(replicas) = workload.spec.kind {
            assert_eq!(
                (workload.is_available, workload.progress),
                (Some(true), Some(Progress::NewReplicaSetAvailable))
            );
            replicas
        } else if workload.spec.kind == Kind::DaemonSet {
            schedulable
        } else {
            assert_eq!((workload.job.has_ended, workload.job.succeeded), (true, 8));
            0
        };
        assert_eq!(store.pods_of(id).count() as u64, wanted, "{}", workload.spec.name);
    }
    for (id, pod) in store.pods() {
        let is_live = !pod.has_ended();
        assert_eq!(
            (pod.is_active(), pod.ready_since.is_some(), serves(id)),
            (is_live, is_live, is_live),
            "{pod:?}"
        );
        let owner = &store[store.owner(id)].spec;
        assert_eq!(pod.endpoint, (is_live && owner.has_service).then_some(Endpoint::Ready));
        assert!(!is_live || *store.template(id) == owner.template, "{pod:?}");
    }
}

fn amounts() -> impl Strategy<Value = (bool, u64)> {
    prop_oneof![(Just(false), 0..4_u64), (Just(true), 0..=100_u64)]
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(effort::cases(256)))]

    #[test]
    fn updates_stay_within_surge_and_unavailability(
        replicas in 1..20_u64,
        (surge, unavailable) in (amounts(), amounts()),
        min_ready in 0..5_u64,
        updates in vec((0..20_000_u64, 0..4_u16, 0..32_u16), 1..5),
        (reaction, seed) in (1..1_000_u64, any::<u64>()),
    ) {
        let amount = |(is_share, number)| Some(if is_share { Amount::Percent(number) } else { Amount::Pods(number) });
        let mut workload = web(replicas, |_| {});
        (workload.max_surge, workload.max_unavailable) = (amount(surge), amount(unavailable));
        // A set ranks ready pods alike, available or not. So with `minReadySeconds`, overlapping updates can go too far.
        workload.min_ready = seconds(if updates.len() == 1 { min_ready } else { 0 });
        let Script(mut setup) = Script::new(4, 0).apply(0, workload);
        setup.slowest_reaction = SimDuration::from_millis(reaction);
        let mut now = SimTime::from_secs(20);
        for (pause, version, bits) in updates {
            now += SimDuration::from_millis(pause);
            let next = template(&format!("web:{version}"), |template| {
                features(bits)(template);
                template.program.cannot_be_pulled = version == 0;
            });
            setup.steps.push((now, Action::Kubectl(Command::SetTemplate("web".to_owned(), next))));
        }
        let surge = if surge.0 { (replicas * surge.1).div_ceil(100) } else { surge.1 };
        let unavailable = if unavailable.0 { replicas * unavailable.1 / 100 } else { unavailable.1 };
        let unavailable = unavailable.max((surge == 0).into());
        check_bounds(&run(&setup, seed, now + seconds(CALM)), replicas + surge, replicas.saturating_sub(unavailable));
    }

    #[test]
    fn no_pod_is_bound_to_a_node_that_a_filter_rejects(
        members in 0..4_usize, bits in any::<[u16; 3]>(), steps in steps(), seed in any::<u64>(),
    ) {
        let (Script(setup), repaired) = storm(members, bits, &steps);
        check_bindings(&setup, &run(&setup, seed, SimTime::from_secs(repaired + CALM)));
    }

    #[test]
    fn every_workload_converges_when_the_faults_are_repaired(
        members in 0..4_usize, bits in [0..32_u16, 0..32, 0..32], steps in steps(), seed in any::<u64>(),
    ) {
        let (Script(setup), repaired) = storm(members, bits, &steps);
        check_convergence(&run(&setup, seed, SimTime::from_secs(repaired + CALM)), (NODES - members.min(1)) as u64);
    }

    #[test]
    fn a_run_depends_on_its_seed_alone_and_all_of_it_on_a_step(
        members in 0..4_usize, bits in any::<[u16; 3]>(), steps in steps(), seed in any::<u64>(), part in 0..100_u64,
    ) {
        let (Script(setup), repaired) = storm(members, bits, &steps);
        let (end, middle) = (SimTime::from_secs(repaired + 400), SimTime::from_millis((repaired + 400) * part * 10));
        let (whole, again, shorter) = (run(&setup, seed, end), run(&setup, seed, end), run(&setup, seed, middle));
        prop_assert_eq!((whole.trace_hash, &whole.facts), (again.trace_hash, &again.facts));
        prop_assert_ne!(whole.trace_hash, run(&setup, seed ^ 1, end).trace_hash);
        prop_assert_eq!(&shorter.facts[..], &whole.facts[..whole.facts.partition_point(|record| record.time <= middle)]);
        prop_assert!(whole.facts.is_sorted_by_key(|record| record.time));
        // Causes are earlier facts, so all chains end at a step if only steps have no cause.
        for record in &whole.facts[1..] {
            prop_assert!(record.cause < record.id);
            prop_assert_eq!(record.cause.0 == 0, matches!(record.fact, Fact::Step(_)), "{:?}", record);
        }
    }

    #[test]
    fn each_request_is_answered_or_lost_and_changes_nothing(
        members in 0..4_usize, bits in any::<[u16; 3]>(), steps in steps(), seed in any::<u64>(),
        (kind, is_inside, retries, kept) in (0..3_u8, any::<bool>(), 0..3_u8, 0..3_u32),
    ) {
        let (Script(mut setup), repaired) = storm(members, bits, &steps);
        let end = SimTime::from_secs(repaired + 1_000);
        let idle = run(&setup, seed, end);
        let users = Load::Users { users: 3, think: Spread::Constant(seconds(2)) };
        let load = [Load::Constant(seconds(1)), Load::Poisson(seconds(1)), users][usize::from(kind)].clone();
        let origin = if is_inside { Origin::Pods("agent".to_owned()) } else { Origin::Outside((0..NODES).map(NodeId).collect(), None) };
        let mut traffic = Traffic::new("web", 8080, origin, load, SimTime::ZERO..SimTime::from_secs(repaired + 60));
        (traffic.client.retries, traffic.client.kept_connections) = (retries, kept);
        setup.traffic.push(traffic);
        let outcome = run(&setup, seed, end);
        let tally = &outcome.tallies[0];
        prop_assert_eq!(tally.sent, tally.answered + tally.lost.values().sum::<u64>());
        prop_assert!(is_inside || kind != 0 || tally.sent == repaired + 60);
        prop_assert_eq!(idle.trace_hash, outcome.trace_hash);
    }
}
