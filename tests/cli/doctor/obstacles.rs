//! From a dump alone, `doctor` names the obstacles that the engine has recorded.
use plans::doctor::Checkup;
use scenarios::Cluster;
use scenarios::cluster::secs;
use sim_core::metrics::obstacles::{GapEnd, UpdateOutcome};
use sim_core::model::obstacle::ObstacleKind;

use super::{checkup, started};

/// What the replicas and the last update of a service wait for now, or have last failed with.
fn recorded(cluster: &Cluster, name: &str) -> Vec<ObstacleKind> {
    let store = cluster.store().expect("there is a leader");
    let service = store.services().find(|service| service.name() == name).expect("it exists").id;
    let recording = cluster.recording();
    let record = recording.obstacles();
    let open = record.gaps(service).filter(|gap| gap.end == GapEnd::Open);
    let mut obstacles: Vec<_> = open.map(|gap| gap.last_obstacle().obstacle).collect();
    if obstacles.is_empty() {
        // A task of a crash loop may run just now.
        obstacles.extend(
            record.gaps(service).filter_map(|gap| gap.failure).last().map(|failure| failure.obstacle),
        );
    }
    if let Some(update) = record.updates(service).last() {
        let awaited = update.intervals.last().filter(|_| update.outcome == UpdateOutcome::InProgress);
        obstacles.extend(awaited.map(|interval| interval.obstacle));
        obstacles.extend(update.failure.and_then(|failed| failed.failure).map(|failure| failure.obstacle));
    }
    obstacles.into_iter().map(|obstacle| obstacle.kind()).collect()
}

/// Checks the obstacle of each row against the record of its first service.
pub(super) fn assert_recorded(cluster: &Cluster, found: &Checkup, scenario: &str) {
    for row in &found.diagnoses {
        let (Some(obstacle), Some(service)) = (row.obstacle, row.services.first()) else { continue };
        let recorded = recorded(cluster, service);
        // Docker does not show why a program exits.
        let is_exit =
            |kind: &ObstacleKind| matches!(kind, ObstacleKind::NeededService | ObstacleKind::UnusableData);
        // A global service without nodes wants no replica, so the engine records nothing.
        let wants_none = recorded.is_empty() && row.evidence[0].ends_with("global 0/0");
        assert!(
            recorded.contains(&obstacle)
                || obstacle == ObstacleKind::Exits && recorded.iter().any(is_exit)
                || wants_none,
            "{service}: doctor says {obstacle:?}, and the record {recorded:?}\n{scenario}"
        );
    }
}

#[test]
fn doctor_and_the_record_agree_in_each_mode() {
    const CRASH: &str = "fault: { crash: w1 }";
    const NOTHING: &str = "note: nothing";
    let mut cases = vec![
        ("replicated", "app", CRASH, "no-suitable-node"),
        ("global", "app", CRASH, "node-unavailable"),
        ("replicated-job", "app", CRASH, "stranded-job"),
        ("global-job", "app", CRASH, "stranded-job"),
    ];
    for mode in ["replicated", "global"] {
        cases.extend([
            (mode, "gone", NOTHING, "pull-fails"),
            (mode, "crash", NOTHING, "exits"),
            (mode, "--limit-cpu 99 app", NOTHING, "rejected"),
            (mode, "--restart-max-attempts 2 crash", NOTHING, "restarts-given-up"),
            (mode, "--restart-delay 1h crash", NOTHING, "restart-delay"),
            (mode, "--reserve-memory 99g app", NOTHING, "no-suitable-node"),
            (mode, "--health-cmd false --health-interval 2s app", NOTHING, "unhealthy"),
            (
                mode,
                "--update-failure-action rollback app",
                "docker: service update -d --image gone a",
                "pull-fails",
            ),
        ]);
    }
    for (mode, arguments, event, expected) in effort::rows(cases) {
        let text = format!(
            "name: a\ncluster: {{ managers: [m1], workers: [w1] }}\n\
             images: {{ gone: {{ missing: true }}, crash: {{ exit: {{ code: 3, after: 2s }} }}, app: {{ exit: {{ code: 0, after: 9h }} }} }}\n\
             timeline:\n\
             - {{ at: 0s, docker: service create -d --name a --mode {mode} --constraint node.role==worker {arguments} }}\n\
             - {{ at: 20s, {event} }}\n"
        );
        let mut cluster = started(&text).0;
        cluster.run_for(secs(120));
        let found = checkup(&cluster);
        let row = found.diagnoses.iter().find(|row| row.services == ["a"]).expect(&text);
        assert_eq!(row.to_json()["obstacle"], expected, "{text}");
        assert_recorded(&cluster, &found, &text);
    }
}
