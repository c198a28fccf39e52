//! Names of services, tasks, containers and hosts, looked up on two engines.
use serde_json::{Value, json};
use sim_core::View;
use sim_core::model::{HostId, TaskId};

use super::{Figure, Replica};
use crate::engines::recording::EngineRecording;

/// When the names are looked up.
const ASKED_MS: i64 = 60_000;

pub(super) fn replay(recording: &EngineRecording, seed: u64) -> Result<Vec<Figure>, String> {
    let scenario = json!({
        "name": "recorded",
        "cluster": { "managers": ["h1"], "workers": ["h2"] },
        "timeline": [{ "at": "0s", "docker": [
            "network create --driver overlay net",
            "service create --detach --name db --replicas 2 --hostname db-{{.Task.Slot}} --network name=net,alias=data app",
            "service create --detach --name fix --hostname fixed --constraint node.hostname==h2 --network net app",
        ] }],
        "until": format!("{ASKED_MS}ms"),
    });
    let mut replica = Replica::new(&scenario, seed)?;
    replica.after(ASKED_MS);
    let view = replica.simulation.view();
    let mut figures = Vec::new();
    for host in ["h1", "h2"] {
        let recorded = recording.tables.get(&format!("asked on {host}")).and_then(Value::as_object);
        let recorded = recorded.ok_or_else(|| format!("the recording has no names of {host}"))?;
        for (what, answer) in recorded {
            // Containers without a service are not simulated.
            let Some(name) = name_of(what, view, seed) else { continue };
            let mut answer: Vec<&str> =
                answer.as_array().into_iter().flatten().filter_map(Value::as_str).collect();
            answer.sort_unstable();
            let simulated = answers(replica.host(host)?, &name, view);
            figures.push(Figure::equal(format!("{what} on {host}"), answer.join(", "), simulated.join(", ")));
        }
    }
    Ok(figures)
}

/// The name that the recording describes.
fn name_of(what: &str, view: View<'_>, seed: u64) -> Option<String> {
    let task = |name: &str| {
        let store = view.store()?;
        store.tasks().map(|task| task.id).find(|task| view.task_name(*task).as_deref() == Some(name))
    };
    let container = |name: &str, text: &dyn Fn(TaskId) -> String| task(name).map(text);
    let full = |name: &str| container(name, &|task| format!("{name}.{}", task.text(seed)));
    let short = |name: &str| container(name, &|task| task.container_id(seed)[..12].to_owned());
    Some(match what {
        "db" | "tasks.db" => what.to_owned(),
        "host name of db.1" => "db-1".to_owned(),
        "host name of db.2" => "db-2".to_owned(),
        "alias of db" => "data".to_owned(),
        "tasks.<alias>" => "tasks.data".to_owned(),
        "container name of db.1" => full("db.1")?,
        "container name of db.2" => full("db.2")?,
        "short id of db.1" => short("db.1")?,
        "short id of db.2" => short("db.2")?,
        "db.1 (without id)" => "db.1".to_owned(),
        "host name of fix.1 on h2" => "fixed".to_owned(),
        "name with network" => "db.net".to_owned(),
        "host h2" => "h2".to_owned(),
        _ => return None,
    })
}

fn answers(host: HostId, name: &str, view: View<'_>) -> Vec<String> {
    let of_task = |task: TaskId| view.task_name(task).unwrap_or_default();
    let found = view.resolve(host, name).into_iter();
    let mut texts: Vec<String> =
        found.map(|known| known.task.map_or_else(|| "virtual address of db".to_owned(), of_task)).collect();
    texts.sort();
    if texts.is_empty() { vec!["unknown".to_owned()] } else { texts }
}
