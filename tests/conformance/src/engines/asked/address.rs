//! A manager that advertises an unreachable address.
use serde_json::{Value, json};

use super::{Figure, Replica};
use crate::engines::recording::EngineRecording;

const ADVERTISED: &str = "10.77.0.200";
const NODES: &str = "node ls --format '{{.Hostname}} {{.Status}} {{.ManagerStatus}}'";
const TASKS: &str = "service ps web --format '{{.Node}} {{.DesiredState}}'";

pub(super) fn replay(recording: &EngineRecording, seed: u64) -> Result<Vec<Figure>, String> {
    let at = |wanted: &str| {
        let found = recording.remarks().find(|(_, what)| *what == wanted).map(|(at, _)| at);
        found.ok_or_else(|| format!("the recording does not say when {wanted}"))
    };
    let (stopped, runs) = (at("the engine of h1 is stopped")?, at("and runs again")?);
    let end = recording.history.watched_ms;
    let docker = |at: i64, id: &str, on: &str, lines: Value| json!({ "at": format!("{at}ms"), "id": id, "on": on, "docker": lines });
    let join = json!("swarm join --token worker-token h1:2377");
    let scenario = json!({
        "name": "recorded",
        "cluster": { "start": "empty", "managers": ["h1"], "workers": ["h2", "h3"] },
        "timeline": [
            docker(0, "init", "h1", json!(format!("swarm init --advertise-addr {ADVERTISED}"))),
            docker(1_000, "join-h2", "h2", join.clone()),
            docker(1_200, "join-h3", "h3", join),
            docker(3_000, "web", "h1", json!([
                "network create --driver overlay net",
                "service create --detach --name web --mode global --network net app",
            ])),
            docker(stopped - 100, "managers", "h2", json!("info")),
            { "at": format!("{stopped}ms"), "fault": { "stop": "h1" } },
            { "at": format!("{runs}ms"), "fault": { "restart": "h1" } },
            docker(end, "nodes", "h1", json!(NODES)),
            docker(end, "tasks", "h1", json!(TASKS)),
            docker(end, "info", "h2", json!("info")),
        ],
        "until": format!("{}ms", end + 2_000),
    });
    let mut replica = Replica::new(&scenario, seed)?;
    let mut figures = Vec::new();
    let before = stopped - 50;
    replica.after(before);
    for event in &recording.timeline {
        if let (Some(host), Some(answers)) =
            (event.get("asked_on").and_then(Value::as_str), event.get("answers"))
        {
            let found = replica.simulation.view().resolve(replica.host(host)?, "tasks.web").len();
            figures.push(Figure::equal(
                format!("tasks.web on {host}"),
                answers.to_string(),
                found.to_string(),
            ));
        }
    }
    replica.after(end + 2_000);
    let shows = |id: &str, text: &str| {
        let shown = if replica.printed(id).contains(text) { text } else { "something else" };
        shown.to_owned()
    };
    let manager = format!("{ADVERTISED}:2377");
    let recorded = |key: &str| recording.timeline.iter().rev().find_map(|event| event.get(key)?.as_array());
    figures.push(Figure::equal("address in the join command", &manager, shows("init", &manager)));
    for (key, id) in [("managers", "managers"), ("info_of_h2", "info")] {
        for line in recorded(key).into_iter().flatten().filter_map(Value::as_str) {
            figures.push(Figure::equal(format!("{id} of h2"), line, shows(id, line)));
        }
    }
    let lines = |text: &str| {
        let mut lines: Vec<&str> = text.lines().map(str::trim).filter(|line| !line.is_empty()).collect();
        lines.sort_unstable();
        lines.join(", ")
    };
    let nodes = recorded("nodes").into_iter().flatten().filter_map(Value::as_str);
    let nodes = lines(&nodes.collect::<Vec<_>>().join("\n"));
    figures.push(Figure::equal("nodes at the end", nodes, lines(&replica.printed("nodes"))));
    let rows = recording.history.tables.get("web").into_iter().flatten();
    let rows: Vec<String> = rows.map(|row| format!("{} {}", row.node, row.desired)).collect();
    let (recorded, simulated) = (lines(&rows.join("\n")).to_lowercase(), lines(&replica.printed("tasks")));
    figures.push(Figure::equal("tasks at the end", recorded, simulated.to_lowercase()));
    Ok(figures)
}
