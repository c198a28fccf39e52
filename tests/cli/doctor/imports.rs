//! An imported cluster goes on like the original.
use std::collections::{BTreeMap, BTreeSet};

use dumps::history::{Condition, histories};
use dumps::{Dump, Values};
use proptest::prelude::*;
use proptest::sample::select;
use proptest::test_runner::RngSeed;
use scenarios::Cluster;
use scenarios::cluster::{millis, secs};
use sim_core::model::UpdateState;

use super::{dump, started};

/// For each service, its update and the condition, error and image of each replica; and the state of each node.
fn present(dump: &Dump) -> BTreeMap<String, Vec<String>> {
    let services = histories(dump).into_iter().map(|service| {
        let replicas = service
            .replicas
            .iter()
            .filter(|replica| replica.condition != Condition::Ended || !service.is_per_node())
            .map(|replica| {
                let error = (replica.condition == Condition::Looping).then(|| replica.witness().class());
                format!(
                    "{:?} {error:?} {:?}",
                    replica.condition,
                    replica.witness().task.spec.container_spec.image.split('@').next()
                )
            });
        let mut replicas: Vec<String> = replicas.collect();
        replicas.sort();
        replicas.extend(
            service
                .update
                .filter(|state| *state != UpdateState::Completed)
                .map(|state| state.name().to_owned()),
        );
        (service.name().to_owned(), replicas)
    });
    services
        .chain(
            dump.nodes
                .iter()
                .map(|node| (node.description.hostname.clone(), vec![node.status.state.clone()])),
        )
        .collect()
}

fn imported(dump: &Dump) -> Cluster {
    started(&dump.to_scenario(Values::Keep).text).0
}

/// After five minutes, or four rounds of a loop, the same is wrong and the same tasks run.
pub(super) fn stays_as_it_is(original: &Dump) {
    let mut cluster = imported(original);
    let rounds = histories(original)
        .into_iter()
        .flat_map(|service| service.replicas)
        .filter(|replica| replica.condition == Condition::Looping);
    cluster.run_for(secs(rounds.map(|replica| replica.witness().took.as_secs() * 4).fold(300, u64::max)));
    let later = dump(&cluster).0;
    assert_eq!(present(&later), present(original));
    let working = |dump: &Dump, age_min: u64| {
        let mut all = BTreeSet::new();
        for service in histories(dump) {
            for working in service
                .replicas
                .iter()
                .filter_map(|replica| replica.working())
                .filter(|working| working.age.as_secs() >= age_min)
            {
                let node = dump
                    .nodes
                    .iter()
                    .find(|node| node.id == working.task.node_id)
                    .map(|node| node.description.hostname.clone());
                all.insert((service.name().to_owned(), working.task.slot, node));
            }
        }
        all
    };
    assert_eq!(working(&later, 299), working(original, 0));
}

const IMAGES: &str = "{ gone: { missing: true }, crash: { exit: { code: 3, after: 2s } }, late: { exit: { code: 1, after: 12s } }, done: { exit: { code: 0, after: 1s } }, arm: { platforms: [linux/arm64] }, bare: { programs: [sh] } }";
const MODES: &[&str] = &[
    "",
    "--replicas 3",
    "--mode global",
    "--replicas 2 --constraint node.hostname==w2",
    "--replicas 2 --constraint node.id==w1#1",
    "--replicas 4 --replicas-max-per-node 1",
];
const POLICIES: &[&str] = &[
    "",
    "",
    "--update-order start-first",
    "--update-parallelism 2",
    "--update-failure-action rollback",
    "--update-failure-action continue",
    "--restart-condition none",
    "--restart-condition on-failure",
    "--restart-max-attempts 6 --restart-delay 1s",
];
const CHANGES: &[&str] = &[
    "--image app:2",
    "--image gone",
    "--image crash",
    "--image late",
    "--image done",
    "--image arm",
    "--image bare --entrypoint bash",
    "--limit-cpu 9",
    "--reserve-memory 64g",
    "--reserve-memory 5g",
    "--constraint-add node.labels.a==b",
];
const FAULTS: &[&str] = &[
    "note: nothing",
    "fault: { crash: w2 }",
    "fault: { crash: m3 }",
    "fault: { cut: [w2, all] }",
    "docker: node update --availability drain w2",
];

proptest! {
    #![proptest_config(ProptestConfig { cases: effort::cases(if effort::runs_all() { 300 } else { 40 }), rng_seed: RngSeed::Fixed(1), failure_persistence: None, max_shrink_iters: 30, ..ProptestConfig::default() })]

    /// No dump can show a failure that is yet to come, so the moment is one at which all have shown. A healthy update is in progress then.
    #[test]
    fn both_go_on_alike(services in prop::collection::vec((select(MODES), select(POLICIES), select(CHANGES)), 1..4), fault in select(FAULTS), order in select(&["start-first", "stop-first"][..]), moment in 0..30_000_u64) {
        let mut text = format!("name: a\ncluster: {{ managers: [m1, m2, m3], workers: [w1, w2] }}\nimages: {IMAGES}\ntimeline:\n");
        let mut entries = vec![(10, fault.to_owned())];
        let mut add = |at: u64, line: String| entries.push((at, format!("docker: '{line}'")));
        for (number, (mode, policy, change)) in services.iter().enumerate() {
            add(0, format!("service create -d --name s{number} {mode} {policy} app:1"));
            add(40, format!("service update -d {change} s{number}"));
        }
        add(0, format!("service create -d --name web --replicas 4 -p 80:80 --update-order {order} web:1"));
        add(400, "service update -d --image web:2 web".to_owned());
        entries.sort();
        text.extend(entries.iter().map(|(at, entry)| format!("  - {{ at: {at}s, {entry} }}\n")));
        let mut original = started(&text).0;
        original.run_for(secs(401) + millis(moment));
        let mut copy = imported(&dump(&original).0);
        let [of_original, of_copy] = [&mut original, &mut copy].map(|cluster| {
            cluster.run_for(secs(150));
            present(&dump(cluster).0)
        });
        prop_assert_eq!(of_original, of_copy, "{}", text);
    }
}
