//! A case as a scenario: with the learner's controller and no swarm, or with Swarm in its place.
//!
//! Each second has the same course. The function is called at its beginning, orders arrive after 0.1 s, faults come at 0.3 s, and
//! the nodes make their reports at 0.5 s. So nothing that a learner sees depends on the order of events within an instant.
use scenarios::cluster::{SimDuration, SimTime, millis};
use scenarios::{Scenario, ScenarioOptions};
use serde_json::{Value, json};
use sim_core::kernel::{SortIndirect, SortedMap};
use sim_core::model::{HostId, ObjectId};

use crate::case::{Case, Fault, TimedFault};
use crate::level::{Level, NODES};

/// The host of the learner's controller, or of Swarm's manager.
const CONTROLLER: &str = "controller";
/// When faults come within their second.
pub(crate) const FAULT_OFFSET: SimDuration = millis(300);
/// When a node is asked for its report within a second.
const REPORT_OFFSET: SimDuration = millis(400);
/// No case comes near this end.
const UNTIL: &str = "1000s";

pub(crate) fn controller_host() -> HostId {
    HostId::from_index(0)
}

pub(crate) fn host_of(node: usize) -> HostId {
    HostId::from_index(node + 1)
}

pub(crate) fn image(version: u32) -> String {
    format!("web:{version}")
}

pub(crate) fn beginning_of(second: u32) -> SimTime {
    SimTime::from_secs(second.into())
}

fn written(second: u32, offset: SimDuration) -> String {
    format!("{}ms", (beginning_of(second) + offset).as_nanos() / 1_000_000)
}

/// The name of the process that sends a node its orders.
pub(crate) fn order_sender(node: usize) -> String {
    format!("orders-{}", NODES[node])
}

/// The name of the process that fetches the reports of a node.
pub(crate) fn report_fetcher(node: usize) -> String {
    format!("reports-{}", NODES[node])
}

/// The second of the first report of a node. The nodes take turns.
fn first_report(level: &Level, node: usize) -> u32 {
    node as u32 % level.report_period()
}

/// An entry of a timeline without its time, which is a second and an offset within it.
type Entry = ((u32, SimDuration), Value);

/// The hosts without a swarm, and the processes of the controller, which have no programs yet.
pub(crate) fn with_learner(level: &Level, case: &Case) -> Scenario {
    let period = level.report_period();
    let mut controllers = Vec::new();
    for (node, engine) in NODES.iter().enumerate() {
        let process = |name: String, every: u32, from: String| json!({ "name": name, "on": CONTROLLER, "engine": engine, "every": format!("{every}s"), "from": from });
        controllers.push(process(order_sender(node), 1, written(period, SimDuration::ZERO)));
        controllers.push(process(
            report_fetcher(node),
            period,
            written(first_report(level, node), REPORT_OFFSET),
        ));
    }
    let mut timeline = interrupts(level, case);
    for TimedFault { at, fault } in case.faults.iter().filter(|timed| !timed.fault.hits_messages()) {
        timeline.extend(network_or_host_fault(*fault).map(|entry| ((*at, FAULT_OFFSET), entry)));
    }
    let cluster = json!({ "start": "empty", "managers": [CONTROLLER], "workers": NODES });
    parsed(case, json!({ "cluster": cluster, "controllers": controllers }), timeline)
}

/// A swarm with a service in place of the learner's controller. Faults come `delay` seconds later, and kills are left to the caller.
pub(crate) fn with_swarm(case: &Case, delay: u32) -> Scenario {
    let options = format!("--name web --replicas {} --update-order start-first", case.replicas);
    let create = json!({ "docker": format!("service create --detach {options} {}", image(1)) });
    let mut timeline = vec![((0, SimDuration::ZERO), create)];
    for TimedFault { at, fault } in &case.faults {
        let entry = if let Fault::Scale { replicas } = fault {
            Some(json!({ "docker": format!("service scale --detach web={replicas}") }))
        } else if let Fault::Update { .. } = fault {
            Some(json!({ "docker": format!("service update --detach --image {} web", image(2)) }))
        } else {
            network_or_host_fault(*fault)
        };
        timeline.extend(entry.map(|entry| ((at + delay, FAULT_OFFSET), entry)));
    }
    let cluster = json!({ "managers": [{ "name": CONTROLLER, "availability": "drain" }], "workers": NODES });
    parsed(case, json!({ "cluster": cluster }), timeline)
}

/// Adds what both kinds of scenarios share.
fn parsed(case: &Case, mut file: Value, mut timeline: Vec<Entry>) -> Scenario {
    timeline.sort_indirect_by_key(|(time, _)| *time);
    for ((second, offset), entry) in &mut timeline {
        entry["at"] = written(*second, *offset).into();
    }
    file["timeline"] = timeline.into_iter().map(|(_, entry)| entry).collect();
    file["name"] = "level".into();
    file["until"] = UNTIL.into();
    file["cluster"]["settings"] =
        json!({ "latency": "100ms", "pull": "0s", "prepare": "10ms", "start": "20ms" });
    if let Some(seconds) = case.update_start_time() {
        file["images"] = json!({ image(2): { "start": format!("{seconds}s") } });
    }
    let scenario = Scenario::parse(&file.to_string(), "level.yaml", &ScenarioOptions::default());
    scenario.unwrap_or_else(|errors| panic!("the scenario of a case is wrong: {errors}"))
}

/// The entry for a fault. Swarm's messages travel in TCP streams, so for those that are lost or late, their direction is cut.
fn network_or_host_fault(fault: Fault) -> Option<Value> {
    let mut written = match fault {
        Fault::PowerOff { node, .. } => json!({ "crash": NODES[node] }),
        Fault::Cut { node, .. } => json!({ "cut": [NODES[node], "all"] }),
        Fault::Restart { .. } => json!({ "crash": CONTROLLER }),
        Fault::LoseReports { node, .. } => json!({ "cut": [NODES[node], CONTROLLER], "one_way": true }),
        Fault::LoseOrders { .. } | Fault::DelayOrders { .. } => {
            json!({ "cut": [CONTROLLER, "all"], "one_way": true })
        }
        Fault::Kill { .. } | Fault::Scale { .. } | Fault::Update { .. } => return None,
    };
    if fault.duration() > 0 {
        written["for"] = format!("{}s", fault.duration()).into();
    }
    Some(json!({ "fault": written }))
}

/// The entries that lose and delay the messages of the learner's controller. Where two faults overlap, the later one hits.
fn interrupts(level: &Level, case: &Case) -> Vec<Entry> {
    let mut by_tick = SortedMap::new();
    for timed in &case.faults {
        for second in timed.seconds() {
            let of_orders = |interrupt: Value| {
                (0..NODES.len()).map(move |node| ((second, order_sender(node)), interrupt.clone()))
            };
            if let Fault::LoseOrders { .. } = timed.fault {
                by_tick.extend(of_orders(json!({ "by": "fail" })));
            } else if let Fault::DelayOrders { lasts } = timed.fault {
                by_tick.extend(of_orders(
                    json!({ "by": "pause", "for": format!("{}s", timed.at + lasts + 1 - second) }),
                ));
            } else if let Fault::LoseReports { node, .. } = timed.fault
                // The reports that a call gets are made in the second before it.
                && (second - 1) % level.report_period() == first_report(level, node)
            {
                by_tick.insert((second - 1, report_fetcher(node)), json!({ "by": "lose_answer" }));
            }
        }
    }
    let mut entries = Vec::new();
    for ((second, controller), mut interrupt) in by_tick {
        interrupt["controller"] = controller.into();
        entries.push(((second, SimDuration::ZERO), json!({ "interrupt": interrupt })));
    }
    entries
}
