//! Faults that the loader accepts as short forms of others.
use scenarios::{Scenario, ScenarioOptions};
use sim_core::kernel::SimDuration;
use sim_core::model::setup::TimelineEntry;

fn timeline_of(text: &str) -> Vec<TimelineEntry> {
    let text = format!("name: a\ncluster: {{ managers: [m1], workers: [w1, w2] }}\nuntil: 1h\n{text}");
    let scenario = Scenario::parse(&text, "a.yaml", &ScenarioOptions::default());
    scenario.unwrap_or_else(|errors| panic!("{errors}")).setup.timeline
}

fn faults(faults: &[&str]) -> Vec<TimelineEntry> {
    let entries: Vec<_> = faults.iter().map(|fault| format!("{{ at: 5s, fault: {{ {fault} }} }}")).collect();
    timeline_of(&format!("timeline: [{}]", entries.join(", ")))
}

#[test]
fn a_reboot_is_a_shutdown_that_ends() {
    assert_eq!(faults(&["reboot: w1"]), faults(&["reboot: w1, for: 60s"]));
    let [reboot, shutdown] =
        ["reboot", "shutdown"].map(|key| format!("{:?}", faults(&[&format!("{key}: workers, for: 5m")])));
    assert_eq!(
        reboot.replace("reboots: true", "reboots: false"),
        shutdown.replace("reboots: true", "reboots: false")
    );
    assert_eq!(faults(&["reboot: leader"]), faults(&["reboot: leader, for: 60s"]));
}

#[test]
fn random_reboots_need_no_time_to_repair() {
    for (repair, seconds) in [("", 60), (", repair: 5s", 5)] {
        let timeline =
            timeline_of(&format!("failures: [{{ fault: {{ reboot: w1 }}, between: 10m{repair} }}]"));
        assert_eq!(timeline[1].at.since(timeline[0].at), SimDuration::from_secs(seconds));
    }
}

#[test]
fn the_same_hosts_on_both_sides_are_the_links_among_them() {
    assert_eq!(
        faults(&["block: [all, all], port: 4789"]),
        faults(&["block: [m1, all], port: 4789", "block: [w1, w2], port: 4789"])
    );
    assert_eq!(faults(&["cut: [workers, workers]"]), faults(&["cut: [w1, w2]"]));
    assert_eq!(
        faults(&["cut: [workers, workers], one_way: true"]),
        faults(&["cut: [w1, w2], one_way: true", "cut: [w2, w1], one_way: true"])
    );
}
