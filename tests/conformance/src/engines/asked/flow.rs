//! A sender of datagrams that is older than the service it sends to, and a younger one.
use serde_json::{Value, json};

use super::{Figure, Replica};
use crate::engines::recording::EngineRecording;

pub(super) fn replay(recording: &EngineRecording, seed: u64) -> Result<Vec<Figure>, String> {
    let at = |wanted: &str| {
        let found = recording.remarks().find(|(_, what)| what.starts_with(wanted)).map(|(at, _)| at);
        found.ok_or_else(|| format!("the recording does not say when {wanted}"))
    };
    let (service, second) = (at("a service publishes 514/udp")?, at("a second sender")?);
    let end = recording.history.watched_ms.max(second + 1_000);
    let sender = |name: &str, since: i64| {
        json!({
            "name": name, "to": "syslog:514/udp", "through": ["h1"], "rate": "10/s", "keep_alive": true,
            "timeout": "1s", "for": format!("{}ms", end - since),
        })
    };
    let scenario = json!({
        "name": "recorded",
        "cluster": { "managers": ["h1"] },
        "timeline": [
            { "at": "0s", "traffic": sender("first", 0) },
            { "at": format!("{service}ms"), "docker": "service create --detach --name syslog --publish 514:514/udp app" },
            { "at": format!("{second}ms"), "traffic": sender("second", second) },
        ],
        "until": format!("{}ms", end + 2_000),
    });
    let mut replica = Replica::new(&scenario, seed)?;
    let answered: Vec<bool> =
        replica.after(end + 2_000).tallies().map(|(_, tally)| tally.total().answered > 0).collect();
    let figure = |(key, answered): (&str, &bool)| {
        let recorded = recording.tables.get(key).and_then(Value::as_bool).unwrap_or_default();
        Figure::equal(key.replace('_', " "), recorded.to_string(), answered.to_string())
    };
    Ok(["first_flow_translated", "second_flow_translated"].into_iter().zip(&answered).map(figure).collect())
}
