//! The trace as JSON Lines: a header, then one fact per line.
//!
//! Keys that all facts share come first, followed by those of its kind in the order of its fields. `object` is the id
//! of the node, service, task or network: names can be reused, ids cannot.
use serde_json::{Map, Value, json};
use sim_core::kernel::trace::Record;
use sim_core::metrics::ObjectIndex;
use sim_core::model::fact::encoding::Announcement;
use sim_core::model::{Fact, FactId, FactRecord, FactValue, Subject};
use sim_core::record::quotations::as_displayed;

use crate::ScenarioInfo;
use crate::wording::locale::Locale;
use crate::wording::words::plain_name;

/// The first line, without a line break. It is not part of the trace hash.
#[must_use]
pub fn trace_header(scenario: &ScenarioInfo) -> String {
    let ScenarioInfo { name, seed, .. } = scenario;
    let params = scenario.params_json();
    json!({ "schema": "swarm-sim/trace/1", "scenario": name, "seed": seed, "params": params }).to_string()
}

/// The line of a fact, without a line break at the end. An [`Announcement`] has two lines.
#[must_use]
pub fn trace_line(record: &FactRecord, objects: &ObjectIndex) -> String {
    let first = trace_object(&as_displayed(record), objects);
    let Some(Announcement { kind, .. }) = announcement(record, objects) else { return first.to_string() };

    let next =
        Record { id: FactId(record.id.0 + 1), time: record.time, cause: record.id, commit: None, fact: () };
    let mut second = shared_keys(&next, Subject::Run, "infrastructure", objects);
    second.insert("event".to_owned(), "fault".into());
    second.insert("fault".to_owned(), kind.into());
    format!("{first}\n{}", Value::Object(second))
}

fn announcement(record: &FactRecord, objects: &ObjectIndex) -> Option<Announcement> {
    Announcement::of(record.fact.fault()?, &|place| objects.names().place(place))
}

/// A fact as an object.
pub(crate) fn trace_object(record: &FactRecord, objects: &ObjectIndex) -> Value {
    if let Some(Announcement { note, .. }) = announcement(record, objects) {
        return trace_object(&Record { fact: Fact::Note { text: note.into() }, ..record.clone() }, objects);
    }

    let mut line = shared_keys(record, record.fact.subject(), record.fact.kind(), objects);
    record.fact.visit(&mut |key, value| {
        line.insert(key.to_owned(), json(value, objects));
    });
    Value::Object(line)
}

fn shared_keys<F>(
    record: &Record<F>,
    subject: Subject,
    kind: &str,
    objects: &ObjectIndex,
) -> Map<String, Value> {
    let mut line = Map::new();
    line.insert("id".to_owned(), record.id.0.into());
    line.insert("time_ns".to_owned(), record.time.as_nanos().into());
    line.insert("cause".to_owned(), record.cause.0.into());
    line.insert("subject".to_owned(), objects.subject(subject).into());
    if let Some(id) = object_id(subject, objects.names().seed()) {
        line.insert("object".to_owned(), id.into());
    }
    line.insert("kind".to_owned(), kind.into());
    if let Some(commit) = record.commit {
        line.insert("commit".to_owned(), commit.index.into());
    }
    line
}

fn object_id(subject: Subject, seed: u64) -> Option<String> {
    match subject {
        Subject::Node(node) => Some(node.text(seed)),
        Subject::Service(service) => Some(service.text(seed)),
        Subject::Task(task) => Some(task.text(seed)),
        Subject::Network(network) => Some(network.text(seed)),
        Subject::Run | Subject::Host(_) | Subject::Command(_) | Subject::Traffic(_) => None,
    }
}

fn json(value: FactValue<'_>, objects: &ObjectIndex) -> Value {
    match value {
        FactValue::None => Value::Null,
        FactValue::Text(text) => text.into(),
        FactValue::Number(number) => number.into(),
        FactValue::Flag(flag) => flag.into(),
        FactValue::Address(address) => address.to_string().into(),
        FactValue::Object(Subject::Network(network)) => objects.network_name(network).into(),
        FactValue::Object(object) => plain_name(object, objects, Locale::ENGLISH).into(),
        FactValue::Nodes(nodes) => nodes.iter().map(|node| objects.node_name(*node)).collect(),
        FactValue::Tasks(tasks) => tasks.iter().map(|task| objects.task_name(*task)).collect(),
        FactValue::Fault(fault) => objects.names().fault(fault).into(),
        FactValue::NoEffect(reason) => objects.names().no_effect(reason).into(),
    }
}
