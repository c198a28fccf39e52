//! Steps that show objects of the Engine API, and what names resolve to.
use std::net::Ipv4Addr;
use std::sync::Arc;

use scenarios::cluster::{Cluster, SimDuration, TaskState};
use serde_json::{Map, Value, json};
use sim_core::EngineQuery;
use sim_core::model::Task;

use super::StepVerdict;
use super::outputs::compare_objects;
use super::programs::without_marks;
use super::replay::{ATTEMPT_INTERVAL, HOST, Replay};

/// The most attempts to find the answer for a name, which makes a second.
const LOOKUP_ATTEMPTS: usize = 10;

impl Replay<'_> {
    pub(super) fn objects(&mut self, objects: &Map<String, Value>) -> StepVerdict {
        let mut verdict = StepVerdict::NotCompared("the step is empty".to_owned());
        for (index, (key, recorded)) in objects.iter().enumerate() {
            match self.object(key, recorded) {
                Some(Err(difference)) => return StepVerdict::Differs(format!("{key}{difference}")),
                Some(Ok(())) if index == 0 => verdict = StepVerdict::Agrees,
                Some(Ok(())) => {}
                None => verdict = StepVerdict::NotCompared(format!("the key `{key}` is not known")),
            }
        }
        verdict
    }

    /// None if the key is unknown.
    fn object(&mut self, key: &str, recorded: &Value) -> Option<Result<(), String>> {
        let service = |defaults| self.read(&EngineQuery::Service { service: self.service.clone(), defaults });
        let of_service = |service: &Value| {
            json!({
                "Spec": service["Spec"],
                "PreviousSpec": service["PreviousSpec"],
                "UpdateStatus": service["UpdateStatus"],
            })
        };
        Some(match key {
            "service_inspect" => compare_objects(&of_service(recorded), &of_service(&service(true))),
            "service_as_stored" => compare_objects(&of_service(recorded), &of_service(&service(false))),
            "stored" => compare_objects(recorded, &service(false)["Spec"]),
            "task" => {
                let task = self.task_for(recorded["ID"].as_str().unwrap_or_default());
                let of_task = |task: &Value| {
                    json!({
                        "Spec": task["Spec"],
                        "Slot": task["Slot"],
                        "Status": task["Status"],
                        "DesiredState": task["DesiredState"],
                    })
                };
                let task = task.map_err(|problem| format!(": {problem}"));
                task.and_then(|task| compare_objects(&of_task(recorded), &of_task(&self.task_json(&task))))
            }
            "status_of_a_failed_task" => {
                let failed = tasks_of(&self.cluster, &self.service)
                    .rfind(|task| task.status.state == TaskState::Failed);
                let Some(task) = failed else {
                    return Some(Err(": no simulated task has failed".to_owned()));
                };
                let container = recorded["ContainerStatus"]["ContainerID"].as_str().unwrap_or_default();
                self.tasks.insert(container.to_owned(), task.id);
                compare_objects(recorded, &self.task_json(&task)["Status"])
            }
            // A part of the stored spec, such as `stored_restart_policy`.
            _ => {
                let name = key.strip_prefix("stored_")?.replace('_', "");
                let spec = &service(false)["Spec"];
                let parts = [spec, &spec["TaskTemplate"], &spec["TaskTemplate"]["ContainerSpec"]];
                let mut fields = parts.into_iter().filter_map(Value::as_object).flatten();
                let field = fields.find(|(field, _)| field.eq_ignore_ascii_case(&name));
                compare_objects(recorded, field.map_or(&Value::Null, |(_, value)| value))
            }
        })
    }

    fn task_json(&self, task: &Task) -> Value {
        self.read(&EngineQuery::Task(task.id.text(self.cluster.simulation().view().seed())))
    }

    /// The answer of the engine. A refusal has the form that the Engine API gives it.
    fn read(&self, query: &EngineQuery) -> Value {
        match self.cluster.simulation().engine_answer(HOST, query, SimDuration::ZERO) {
            Ok(text) => serde_json::from_str(&without_marks(&text)).expect("the engine writes JSON"),
            Err(refusal) => json!({ "message": refusal.message }),
        }
    }

    /// Compares which names resolve, which of them share an address, and then the state of the service's newest task. The
    /// names were looked up in turn, so the state can change between them.
    pub(super) fn lookups(&self, names: &[String], answers: &[String], state: &str) -> Result<(), String> {
        let recorded: Vec<Vec<Ipv4Addr>> = answers.iter().map(|answer| addresses_in(answer)).collect();
        let resolve = |cluster: &Cluster, name: &str| -> Vec<Ipv4Addr> {
            cluster.simulation().view().resolve(HOST, name).iter().map(|found| found.address).collect()
        };
        self.at_some_time(SimDuration::ZERO, &mut |cluster| {
            let mut simulated = Vec::new();
            let mut attempts = 0;
            for (name, recorded) in names.iter().zip(&recorded) {
                while resolve(cluster, name).len() != recorded.len() && attempts < LOOKUP_ATTEMPTS {
                    cluster.run_for(ATTEMPT_INTERVAL);
                    attempts += 1;
                }
                simulated.push(resolve(cluster, name));
            }
            let has_state = |cluster: &Cluster| newest_state(cluster, &self.service) == state;
            let is_in_state = cluster.run_until(has_state, ATTEMPT_INTERVAL).is_ok();
            if is_in_state && pattern(&recorded) == pattern(&simulated) {
                return Ok(());
            }
            let found = newest_state(cluster, &self.service);
            Err(format!(
                "recorded: {recorded:?}, the task is {state}\nsimulated: {simulated:?}, the task is {found}"
            ))
        })
    }
}

/// The tasks of a service, the oldest first.
pub(super) fn tasks_of(cluster: &Cluster, service: &str) -> std::vec::IntoIter<Arc<Task>> {
    let of_store = |store: &sim_core::Store| {
        Some(store.tasks_of_service(store.service_by_name(service)?.id).cloned().collect::<Vec<_>>())
    };
    let mut tasks = cluster.store().and_then(of_store).unwrap_or_default();
    tasks.sort_by_key(|task| task.id);
    tasks.into_iter()
}

fn newest_state(cluster: &Cluster, service: &str) -> String {
    let newest = tasks_of(cluster, service).next_back();
    newest.map_or("missing".to_owned(), |task| task.status.state.name().to_lowercase())
}

/// The addresses in an answer of `nslookup`. That of the server has a port.
fn addresses_in(answer: &str) -> Vec<Ipv4Addr> {
    answer.split_whitespace().filter_map(|word| word.parse().ok()).collect()
}

/// The answers with each address replaced by the position at which it first occurs.
fn pattern(answers: &[Vec<Ipv4Addr>]) -> Vec<Vec<Option<usize>>> {
    let numbered = |answer: &Vec<Ipv4Addr>| {
        let position = |address| answers.iter().position(|other| other.contains(address));
        let mut positions: Vec<Option<usize>> = answer.iter().map(position).collect();
        positions.sort_unstable();
        positions
    };
    answers.iter().map(numbered).collect()
}
