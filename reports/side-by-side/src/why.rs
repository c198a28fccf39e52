//! Why a pod, a workload or a node of Kubernetes is as it is at the end of a comparison.

use kubernetes::fact::{ContainerEvent, Deletion, PodEvent, Progress, SetEvent, WorkloadEvent};
use kubernetes::setup::Kind;
use kubernetes::store::Phase;
use kubernetes::{Fact, FactRecord, NodeId, PodId, WorkloadId};
use reports::phrases::{self, wrap};
use reports::{Table, Text, Tone, counted, on_one_line};
use serde_json::{Value as Json, json};
use sim_core::kernel::trace::FactId;
use sim_core::kernel::{SimTime, SortedMap, SortedSet};

use crate::Comparison;
use crate::sides::Narrator;
use crate::words::{clock, time};

/// Of a long history, this many first and last lines are shown.
const HEAD_AND_TAIL_LINES: usize = 12;
/// A workload lists this many groups of pods.
const GROUPS_MAX: usize = 10;

/// The answer to a question about Kubernetes.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Explanation {
    /// The name that was asked about.
    pub subject: String,
    /// The time that the answer is about.
    pub at: SimTime,
    /// How it is, in sentences.
    pub summary: Vec<String>,
    /// What happened to it and what caused that, in order.
    pub history: Vec<(SimTime, String)>,
}

/// A name that no pod, workload or node has.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct UnknownSubject {
    /// The names that exist.
    pub known: Vec<String>,
}

impl Explanation {
    /// The answer for a terminal with this many columns.
    #[must_use]
    pub fn text(&self, columns: usize) -> Text {
        let mut text = Text::new();
        text.push(
            Tone::Heading,
            format!("{} under Kubernetes, at {}\n", on_one_line(&self.subject), time(self.at)),
        );
        for line in self.summary.iter().flat_map(|sentence| wrap(sentence, columns.max(40) - 2, 0)) {
            text.plain(format!("  {line}\n"));
        }
        let mut table = Table::new().indent(2).align_right(0..1);
        let count = self.history.len();
        for (number, (at, sentence)) in self.history.iter().enumerate() {
            if number < HEAD_AND_TAIL_LINES || number + HEAD_AND_TAIL_LINES >= count {
                table.toned_row(vec![(Tone::Faint, clock(*at)), (Tone::Plain, sentence.clone())]);
            } else if number == HEAD_AND_TAIL_LINES {
                table.row([String::new(), format!("({} more)", count - 2 * HEAD_AND_TAIL_LINES)]);
            }
        }
        if count > 0 {
            text.end_line();
            text.append(table.to_text());
        }
        text
    }

    /// The answer as JSON for programs, with the whole history.
    #[must_use]
    pub fn json(&self) -> Json {
        let history: Json =
            self.history.iter().map(|(at, text)| json!({ "at_ns": at.as_nanos(), "text": text })).collect();
        json!({ "subject": self.subject, "at_ns": self.at.as_nanos(), "summary": self.summary, "history": history })
    }
}

impl Comparison {
    /// Explains a node, a workload, or a pod such as `web-3`.
    ///
    /// # Errors
    /// If nothing has had this name.
    pub fn why(&self, name: &str) -> Result<Explanation, UnknownSubject> {
        let store = &self.outcome.store;
        let node =
            store.nodes().find(|(_, node)| node.spec.name == name).map(|(id, _)| self.explain_node(id));
        let workloads = || store.workloads().filter(|(_, workload)| workload.spec.name == name);
        let workload = || workloads().last().map(|(id, _)| self.explain_workload(id));
        let found = node.or_else(workload).or_else(|| store.find_pod(name).map(|pod| self.explain_pod(pod)));
        let (summary, facts) = found.ok_or_else(|| {
            let workloads = store.workloads().map(|(_, workload)| workload.spec.name.clone());
            let pods = store.pods().map(|(id, _)| store.pod_name(id));
            UnknownSubject {
                known: workloads
                    .chain(pods)
                    .chain(store.nodes().map(|(_, node)| node.spec.name.clone()))
                    .collect(),
            }
        })?;
        let summary = summary.iter().map(|sentence| on_one_line(sentence)).collect();
        Ok(Explanation { subject: name.to_owned(), at: self.ended(), summary, history: self.history(&facts) })
    }

    fn facts(&self, is_about: impl Fn(&Fact) -> bool) -> Vec<&FactRecord> {
        self.outcome.facts.iter().filter(|record| is_about(&record.fact)).collect()
    }

    /// Some facts with their causes, in words.
    fn history(&self, facts: &[&FactRecord]) -> Vec<(SimTime, String)> {
        let mut all = SortedSet::new();
        for fact in facts {
            for record in self.outcome.chain(fact.id) {
                if !all.insert(record.id) {
                    break;
                }
            }
        }
        let narrator = Narrator::new(&self.translation, &self.outcome);
        let words = |record: &FactRecord| {
            let Fact::Step(step) = record.fact else {
                return narrator.sentence(record).map(|sentence| sentence.to_string());
            };
            Some(self.translation.reasons[step].to_string())
        };
        let records = all.into_iter().map(|id| &self.outcome.facts[id.0 as usize]);
        let mut lines: Vec<_> =
            records.filter_map(|record| Some((record.time, on_one_line(&words(record)?)))).collect();
        lines.dedup();
        lines
    }

    /// The summary of a pod, and the facts for its history.
    #[expect(clippy::wildcard_enum_match_arm, reason = "other facts are not about a pod")]
    fn explain_pod(&self, id: PodId) -> (Vec<String>, Vec<&FactRecord>) {
        let store = &self.outcome.store;
        let is_about = |fact: &Fact| match fact {
            // The first state of an endpoint is not news.
            Fact::Pod(_, PodEvent::Endpoint(_)) => false,
            Fact::Pod(pod, _) | Fact::Container(pod, _) => *pod == id,
            fact => {
                matches!(fact, Fact::Node(node, _) if store[id].node == Some(*node) && store[id].is_active() && !store[*node].is_ready)
            }
        };
        let facts = self.facts(is_about);
        let owner = &store[store.owner(id)].spec;
        let mut summary = vec![format!(
            "It is a pod of the {} {}, with {}. It {}.",
            owner.kind.name(),
            owner.name,
            store.template(id).image,
            self.state(id, &facts)
        )];
        if store[id].restarts > 0 {
            summary.push(format!(
                "Its container has had {} in this pod.",
                counted(store[id].restarts.into(), "restart")
            ));
        }
        (summary, facts)
    }

    /// The state of a pod as a predicate: `is terminating on w1`. `facts` must include the facts of its container.
    fn state(&self, id: PodId, facts: &[&FactRecord]) -> String {
        let store = &self.outcome.store;
        let pod = &self.outcome.store[id];
        let mut events = facts.iter().rev().filter_map(|record| {
            if let Fact::Container(subject, event) = record.fact {
                (subject == id).then_some(event)
            } else {
                None
            }
        });
        let container = events.find(|event| !matches!(event, ContainerEvent::Serves(_)));
        let Some(node) = pod.node.map(|node| &store[node]).filter(|_| !pod.is_gone) else {
            return match &pod.unschedulable {
                _ if pod.is_gone => self.why_gone(id).to_owned(),
                Some(message) => format!("is Pending: {}", message.trim_end_matches('.')),
                None => "is Pending: the scheduler has not seen it yet".to_owned(),
            };
        };
        let name = &node.spec.name;
        let reality = if container == Some(ContainerEvent::Lost) {
            ", although its container was lost with the host"
        } else {
            ""
        };
        match pod.phase {
            Phase::Succeeded => format!("has succeeded on {name}"),
            Phase::Failed => format!("has failed on {name}"),
            _ if pod.deleted.is_some() && !node.is_ready => {
                format!(
                    "is terminating, and stays so until {name} is back or deleted: only its kubelet can confirm the end"
                )
            }
            _ if pod.deleted.is_some() => format!("is terminating on {name}"),
            _ if !node.is_ready => {
                let outlook = self.eviction_outlook(id, node.no_execute);
                format!("is on {name}, which is NotReady; {outlook}")
            }
            _ if pod.ready_since.is_some() => format!("is listed as ready on {name}{reality}"),
            Phase::Pending | Phase::Running => match container {
                Some(ContainerEvent::BackOff(_)) => {
                    format!("is in CrashLoopBackOff on {name}, and is never moved for that")
                }
                Some(ContainerEvent::PullFailed) => {
                    format!("is in ImagePullBackOff on {name}, and is never moved for that")
                }
                Some(ContainerEvent::Started) if store.template(id).probes.is_some() => {
                    format!("runs on {name}, but has not passed its probes")
                }
                None => format!("is bound to {name}, whose kubelet has not started it"),
                Some(_) => format!("is not ready on {name}"),
            },
        }
    }

    /// When a pod on a NotReady node will be evicted, in words. `taint` is the fact that has tainted the node.
    fn eviction_outlook(&self, id: PodId, taint: Option<FactId>) -> String {
        let store = &self.outcome.store;
        let eviction =
            taint.map(|taint| self.outcome.facts[taint.0 as usize].time + store.template(id).toleration);
        match eviction {
            _ if store[store.owner(id)].spec.kind == Kind::DaemonSet => {
                "a pod of a DaemonSet is never evicted".to_owned()
            }
            Some(ends) => format!("its toleration ends at {}", time(ends)),
            None => "its toleration has not begun, because the node is not tainted".to_owned(),
        }
    }

    fn why_gone(&self, pod: PodId) -> &'static str {
        match self.outcome.store[pod].deleted.map(|fact| &self.outcome.facts[fact.0 as usize].fact) {
            Some(Fact::Pod(_, PodEvent::Deleting(Deletion::Taint))) => {
                "is gone: it was evicted from a lost node"
            }
            Some(Fact::Pod(_, PodEvent::Deleting(Deletion::Drain))) => "is gone: its node was drained",
            Some(Fact::Pod(_, PodEvent::Deleting(Deletion::Unwanted))) => {
                "is gone: its controller no longer wanted it"
            }
            _ => "is gone",
        }
    }

    /// The summary of a workload, and the facts for its history.
    fn explain_workload(&self, id: WorkloadId) -> (Vec<String>, Vec<&FactRecord>) {
        let store = &self.outcome.store;
        let workload = &self.outcome.store[id];
        let ready = store
            .pods_of(id)
            .filter(|pod| store[*pod].is_active() && store[*pod].ready_since.is_some())
            .count();
        let mut summary = vec![match workload.spec.kind {
            _ if workload.is_deleted => "It has been deleted.".to_owned(),
            Kind::Job(job) => format!(
                "The Job has {} of {} completions, and {}.",
                workload.job.succeeded,
                job.completions,
                counted(workload.job.failed, "failed pod")
            ),
            kind @ (Kind::Deployment(_) | Kind::DaemonSet) => format!(
                "The {} wants {}, and lists {ready} as ready.",
                kind.name(),
                counted(workload.desired, "pod")
            ),
        }];
        summary.extend(self.pod_states(id));
        let is_about = |fact: &Fact| {
            use WorkloadEvent::{Applied, Deleted, Failed};
            matches!(fact, Fact::Workload(subject, Applied | Deleted | Failed | WorkloadEvent::Progress(Progress::ProgressDeadlineExceeded)) if *subject == id)
                || matches!(fact, Fact::Set(set, SetEvent::Revision(_)) if store[*set].workload == id)
                || matches!(fact, Fact::Pod(pod, PodEvent::Deleting(Deletion::Taint | Deletion::Drain)) if store.owner(*pod) == id)
        };
        (summary, self.facts(is_about))
    }

    /// A sentence for each group of a workload's pods that are in the same state. Ready pods come last.
    fn pod_states(&self, id: WorkloadId) -> Vec<String> {
        let store = &self.outcome.store;
        let mut containers: SortedMap<PodId, Vec<&FactRecord>> =
            store.pods_of(id).map(|pod| (pod, Vec::new())).collect();
        for record in &self.outcome.facts {
            if let Fact::Container(pod, _) = record.fact {
                containers.entry(pod).and_modify(|facts| facts.push(record));
            }
        }
        let mut groups: SortedMap<(bool, String), Vec<String>> = SortedMap::new();
        for (pod, facts) in &containers {
            let is_ready = store[*pod].is_active() && store[*pod].ready_since.is_some();
            groups.entry((is_ready, self.state(*pod, facts))).or_default().push(store.pod_name(*pod));
        }
        let more = groups.values().skip(GROUPS_MAX).map(Vec::len).sum::<usize>();
        let mut sentences = Vec::new();
        for ((_, state), pods) in groups.into_iter().take(GROUPS_MAX) {
            let each = if pods.len() > 1 { "Each of " } else { "" };
            sentences.push(format!("{each}{} {state}.", phrases::list(pods)));
        }
        if more > 0 {
            sentences.push(format!("There are {more} more."));
        }
        sentences
    }

    /// The summary of a node, and the facts for its history.
    fn explain_node(&self, id: NodeId) -> (Vec<String>, Vec<&FactRecord>) {
        let store = &self.outcome.store;
        let node = &self.outcome.store[id];
        let state = match (node.exists, node.is_ready) {
            (false, _) => "not in the cluster",
            (true, true) => "listed as Ready",
            (true, false) => "NotReady",
        };
        let cordon = if node.is_cordoned { ", and cordoned" } else { "" };
        let mut summary = vec![format!("The node is {state}{cordon}.")];
        summary.extend(
            node.spec
                .is_tainted
                .then(|| "As a control-plane node it has a taint that keeps pods away.".to_owned()),
        );
        summary.push(match node.pods.is_empty() {
            true => "It has no pods.".to_owned(),
            false => format!("It has {}.", phrases::list(node.pods.iter().map(|pod| store.pod_name(*pod)))),
        });
        let is_about = |fact: &Fact| {
            matches!(fact, Fact::Node(subject, _) if *subject == id)
                || matches!(fact, Fact::Container(pod, ContainerEvent::Lost) if store[*pod].node == Some(id))
                || (matches!(fact, Fact::Brake(..)) && !node.is_ready)
        };
        (summary, self.facts(is_about))
    }
}
