//! The comparison for programs. `docs/reference/kubernetes.md` describes its keys. Times are nanoseconds.
mod page;

use kubernetes::fact::{ContainerEvent, NodeEvent, PodEvent};
use kubernetes::{Fact, NodeId};
use serde_json::{Value as Json, json};
use sim_core::kernel::SimTime;

use crate::sides::Side;
use crate::translation::Notes;
use crate::words::System;
use crate::{Comparison, Value};

fn value(value: &Value) -> Json {
    match value {
        Value::Count(count) => json!(count),
        Value::Time(time) => json!(time.as_nanos()),
        Value::PerNode(counts) => json!(counts),
        Value::Unfinished => json!("unfinished"),
        Value::Paused => json!("paused"),
        Value::RolledBack => json!("rolled_back"),
        Value::NoUpdate => json!("no_update"),
        Value::NotSimulated => Json::Null,
        Value::NeverServed => json!("never_served"),
    }
}

fn system(system: Option<System>) -> &'static str {
    match system {
        None => "both",
        Some(System::Swarm) => "swarm",
        Some(System::Kubernetes) => "kubernetes",
    }
}

fn notes(notes: &Notes) -> Json {
    notes
        .iter()
        .map(|(text, subjects)| json!({ "text": text, "subjects": Vec::from_iter(subjects) }))
        .collect()
}

/// States in order of time. Of several at one instant, the last one counts.
#[derive(Clone, Default)]
struct History(Vec<(SimTime, &'static str)>);

impl History {
    fn last(&self) -> Option<&'static str> {
        self.0.last().map(|(_, state)| *state)
    }

    fn enter(&mut self, time: SimTime, state: &'static str) {
        self.0.pop_if(|(since, _)| *since == time);
        if self.last() != Some(state) {
            self.0.push((time, state));
        }
    }

    fn json(&self) -> Json {
        self.0.iter().map(|(time, state)| json!([time.as_nanos(), state])).collect()
    }
}

impl Comparison {
    /// Everything that the text shows, without its limits, and the history of each pod and node.
    #[must_use]
    pub fn json(&self) -> Json {
        let story = self.story().into_iter().map(
            |line| json!({ "at_ns": line.at.as_nanos(), "system": system(line.system), "text": line.text }),
        );
        let metrics = self.metrics.iter().map(|metric| {
            let swarm = value(&metric.swarm);
            let kubernetes = value(&metric.kubernetes);
            let mut object = json!({ "metric": metric.measure.names().0, "subject": metric.subject, "swarm": swarm, "kubernetes": kubernetes });
            if metric.measure == crate::Measure::PerNode {
                object["nodes"] = json!(self.hosts(&metric.subject));
            }
            object
        });
        let trials = self.trials.iter().map(|trial| {
            let effects = trial.effects.iter().map(|(metric, before)| {
                json!({ "metric": metric.measure.names().0, "subject": metric.subject, "before": value(before), "after": value(&metric.kubernetes) })
            });
            json!({ "change": trial.change, "effects": effects.collect::<Json>(), "text": self.describe_trial(trial) })
        });
        let serving = |side: &Side| -> Json {
            let step = |(time, count): &(SimTime, u64)| json!([time.as_nanos(), count]);
            let services = side.services.iter().filter(|(_, run)| !run.is_job);
            services.map(|(name, run)| (name, run.serving.0.iter().map(step).collect::<Json>())).collect()
        };
        let (pods, nodes) = self.histories();
        let withheld = self.translation.gaps.sentences().into_iter();
        json!({
            "version": kubernetes::VERSION,
            "ended_ns": self.ended().as_nanos(),
            "trace_hash": format!("{:016x}", self.outcome.trace_hash),
            "verdict": self.verdict(),
            "withheld": withheld.map(|(text, subjects)| json!({ "text": text, "subjects": Vec::from_iter(subjects) })).collect::<Json>(),
            "has_all_faults": self.translation.gaps.withholds_no_service(),
            "warning": self.second_writer_warning(),
            "story": story.collect::<Json>(),
            "metrics": metrics.collect::<Json>(),
            "trials": trials.collect::<Json>(),
            "assumed": notes(&self.translation.assumed),
            "not_translated": notes(&self.translation.left_out),
            "serving": { "swarm": serving(&self.swarm), "kubernetes": serving(&self.kubernetes) },
            "pods": pods,
            "nodes": nodes,
        })
    }

    /// The history of each pod and of each node, indexed by id. A pod has the state of its container, whatever the
    /// API believes.
    #[expect(clippy::wildcard_enum_match_arm, reason = "other facts change no state")]
    fn states(&self) -> (Vec<History>, Vec<History>) {
        let store = &self.outcome.store;
        let mut pods = vec![History::default(); store.pods().count()];
        let mut nodes = vec![History::default(); store.nodes().count()];
        for (history, _) in
            nodes.iter_mut().zip(&self.translation.setup.nodes).filter(|(_, spec)| !spec.joins_later)
        {
            history.enter(SimTime::ZERO, "ready");
        }
        for record in &self.outcome.facts {
            let (history, state) = match &record.fact {
                Fact::Node(node, NodeEvent::Joined | NodeEvent::Ready(true)) => (&mut nodes[node.0], "ready"),
                Fact::Node(node, NodeEvent::Ready(false)) => (&mut nodes[node.0], "not_ready"),
                Fact::Node(node, NodeEvent::Tainted(true)) => (&mut nodes[node.0], "tainted"),
                Fact::Node(node, NodeEvent::Tainted(false)) if nodes[node.0].last() == Some("tainted") => {
                    (&mut nodes[node.0], "not_ready")
                }
                Fact::Node(node, NodeEvent::Deleted) => (&mut nodes[node.0], "deleted"),
                Fact::Pod(pod, PodEvent::Created) => (&mut pods[pod.0], "pending"),
                Fact::Pod(pod, PodEvent::Bound(_)) | Fact::Container(pod, ContainerEvent::Started) => {
                    (&mut pods[pod.0], "starting")
                }
                Fact::Pod(pod, PodEvent::Finished(true)) => (&mut pods[pod.0], "succeeded"),
                Fact::Pod(pod, PodEvent::Finished(false)) => (&mut pods[pod.0], "failed"),
                Fact::Pod(pod, PodEvent::Gone) => (&mut pods[pod.0], "gone"),
                Fact::Container(pod, ContainerEvent::Serves(true)) => (&mut pods[pod.0], "serving"),
                Fact::Container(pod, ContainerEvent::Serves(false))
                    if pods[pod.0].last() == Some("serving") =>
                {
                    (&mut pods[pod.0], "not_serving")
                }
                Fact::Container(
                    pod,
                    ContainerEvent::Exited(_) | ContainerEvent::Stopped | ContainerEvent::PullFailed,
                ) => (&mut pods[pod.0], "waiting"),
                Fact::Container(pod, ContainerEvent::Lost) => (&mut pods[pod.0], "lost"),
                _ => continue,
            };
            history.enter(record.time, state);
        }
        (pods, nodes)
    }

    /// The values of the keys `pods` and `nodes`.
    fn histories(&self) -> (Json, Json) {
        let store = &self.outcome.store;
        let (pods, nodes) = self.states();
        let node_name = |node: NodeId| &store[node].spec.name;
        let pods = store.pods().zip(pods).map(|((id, pod), history)| {
            json!({
                "name": store.pod_name(id),
                "service": store[store.owner(id)].spec.name,
                "image": store.template(id).image,
                "node": pod.node.map(node_name),
                "deleted_ns": pod.deleted.map(|fact| self.outcome.facts[fact.0 as usize].time.as_nanos()),
                "history": history.json(),
            })
        });
        let nodes = store
            .nodes()
            .zip(nodes)
            .map(|((id, _), history)| json!({ "name": node_name(id), "history": history.json() }));
        (pods.collect(), nodes.collect())
    }
}
