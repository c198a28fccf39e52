//! The key `summary` of a run's JSON: what the run has cost each service, and its figures as a whole.
use serde_json::{Value, json};
use sim_core::kernel::{Ratio, SimDuration};

use crate::analysis::connections::Connections;
use crate::analysis::jobs::{Jobs, Progress};
use crate::analysis::leaderless::Leaderless;
use crate::analysis::reservations::{Reservations, Resource};
use crate::analysis::services::{Healing, ServiceRow};
use crate::wording::answer::AnswerWords;

/// The summary with all services and incidents. The words must be English.
pub(crate) fn summary_json(words: &AnswerWords<'_>) -> Value {
    let (answer, run) = (words.answer, words.answer.run);
    json!({
        "services": answer.services.iter().map(ServiceRow::json).collect::<Value>(),
        "incidents": (0..answer.incidents.len()).map(|index| words.incident(index).paragraph()).collect::<Value>(),
        "warnings": words.all_warnings(),
        "without_leader": Leaderless::of(run).map(|leaderless| leaderless.json()),
        "jobs": Jobs::of(run.recording).map(|jobs| jobs.json()),
        "reservations": Reservations::of(run).map(|reservations| reservations.json()),
        "keep_alive": Connections::all(run).iter().map(Connections::json).collect::<Value>(),
    })
}

impl Connections {
    fn json(&self) -> Value {
        json!({
            "source": self.source, "service": self.service, "closed": self.closed, "open_per_task": self.open,
            "skew": self.skew().map(Ratio::to_f64),
        })
    }
}

impl Jobs {
    fn json(&self) -> Value {
        let named = |(name, job): &(String, Progress)| {
            let mut object = job.json();
            object["service"] = name.as_str().into();
            object
        };
        let mut object = self.together.json();
        object["runs"] = self.each.iter().map(named).collect();
        object
    }
}

impl Progress {
    fn json(&self) -> Value {
        let waiting = |[median, longest]: [SimDuration; 2]| json!({ "p50": median.as_nanos(), "max": longest.as_nanos() });
        json!({
            "completions": self.completions,
            "completions_wanted": self.completions_wanted,
            "makespan_ns": self.makespan.map(SimDuration::as_nanos),
            "waiting_ns": self.waiting.map(waiting),
            "tasks_not_started": self.not_started,
        })
    }
}

impl Reservations {
    fn json(&self) -> Value {
        json!({
            "nano_cpus": self.nano_cpus.json(), "memory_bytes": self.memory_bytes.json(),
            "nodes": self.nodes, "nodes_in_use": self.nodes_in_use, "pending_tasks": self.pending_tasks,
        })
    }
}

impl Resource {
    fn json(&self) -> Value {
        json!({
            "capacity": self.capacity, "reserved": self.reserved, "share": self.share().to_f64(),
            "largest_free": self.largest_free,
        })
    }
}

impl Leaderless {
    fn json(&self) -> Value {
        json!({
            "periods": self.count, "total_ns": self.total.as_nanos(), "longest_ns": self.longest.as_nanos(),
            "at_end": self.is_ongoing,
        })
    }
}

impl ServiceRow {
    fn json(&self) -> Value {
        let (impact, requests) = (&self.impact, self.impact.requests());
        let time_to_heal = if let Healing::Took(time) = self.healing { Some(time.as_nanos()) } else { None };
        json!({
            "name": impact.name,
            "availability": impact.availability().map(Ratio::to_f64),
            "availability_of": impact.availability().map(|_| if self.has_users() { "requests" } else { "time" }),
            "user_outage_ns": self.has_users().then(|| self.user_outage.as_nanos()),
            "downtime_ns": impact.downtime().as_nanos(),
            "failed_start_ns": impact.failed_start.as_nanos(),
            "startup_ns": impact.startup.as_nanos(),
            "time_to_heal_ns": time_to_heal,
            "healed": (self.healing != Healing::NotNeeded).then_some(time_to_heal.is_some()),
            "replicas_serving": self.final_replicas().serving,
            "replicas_desired": self.final_replicas().desired,
            "requests": {
                "in_time": requests.in_time, "late": requests.late, "failed": requests.failed,
                "overdue": requests.overdue,
            },
            "latency_ns": self.latency.map(|[p50, p99]| json!({ "p50": p50.as_nanos(), "p99": p99.as_nanos() })),
        })
    }
}
