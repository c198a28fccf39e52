//! Computes the metrics of a run from its trace, slowly, and compares them with those of the recorder.
use std::collections::{BTreeMap, BTreeSet};

use scenarios::runner::RunOutcome;
use sim_core::kernel::SimTime;
use sim_core::metrics::{Label, METRICS, Measurement, keys};
use sim_core::model::{
    ContainerEvent, Fact, FactRecord, Fault, HostId, NodeState, ServiceId, ServiceMode, Subject, TaskState,
};

use super::trace::{TaskAt, Trace, event};

type History = Vec<(SimTime, u64)>;

/// The expected values, by the name of their metric and their labels.
#[derive(Default)]
struct Expected {
    values: BTreeMap<(&'static str, Vec<Label>), Option<u64>>,
    histories: BTreeMap<(&'static str, Vec<Label>), History>,
}

/// A replica that does not serve.
struct Loss {
    since: SimTime,
    /// None for an update or a scale-down. Otherwise the label of its time to heal, and when that begins.
    incident: Option<(Option<Label>, SimTime)>,
    last_served: sim_core::model::TaskId,
}

/// Compares all metrics. False if the run has several swarms, or services from the start, which the trace does not describe.
pub fn check(name: &str, outcome: &RunOutcome) -> bool {
    let (recording, view) = (&outcome.recording, outcome.simulation.view());
    let trace = Trace::new(recording, view.setup());
    let logs: BTreeSet<u32> = recording.facts.iter().filter_map(|record| Some(record.commit?.log)).collect();
    let is_created = |service| {
        let first = trace.about(Subject::Service(service), recording.ended).next();
        first.is_some_and(|record| matches!(record.fact, Fact::ServiceCreated { .. }))
    };
    if logs.len() > 1 || !recording.census.services().all(|(service, _)| is_created(service)) {
        return false;
    }
    let mut expected = Expected::default();
    for (service, _) in recording.census.services() {
        expected.follow(service, &trace);
        expected.count_tasks(service, &trace);
    }
    expected.count_events(&trace);
    for (index, kind) in METRICS.iter().enumerate() {
        let measurements: Vec<&Measurement> =
            recording.measurements.iter().filter(|found| found.metric == index).collect();
        let context = format!("{name}: {}", kind.name);
        match kind.name {
            "time_to_lead_ns" => check_time_to_lead(&measurements, &trace, view.leader().is_some(), &context),
            keys::TIME_UNTIL_LISTED_AS_HEALED => {
                expected.check_listed_as_healed(&measurements, &trace, &context)
            }
            keys::STARTS_WITHOUT_DATA | keys::SECOND_WRITERS => {
                measurements.iter().for_each(|found| check_data(found, recording, &context));
            }
            "raft_entries_total" | "messages_total" => check_lower_bound(measurements[0], &trace, &context),
            metric if metric.starts_with("request") => {
                measurements.iter().for_each(|found| check_requests(found, &trace, &context));
            }
            metric => {
                let values = expected.values.iter().filter(|((name, _), _)| *name == metric);
                let values: Vec<_> = values.map(|((_, labels), value)| (labels.clone(), *value)).collect();
                let mut found: Vec<_> =
                    measurements.iter().map(|found| (found.labels.clone(), found.value)).collect();
                found.sort();
                for measurement in measurements {
                    let history = expected.histories.remove(&(metric, measurement.labels.clone()));
                    assert_eq!(measurement.history, history.clone().unwrap_or_default(), "{context}");
                    expected
                        .histories
                        .extend(history.map(|kept| ((metric, measurement.labels.clone()), kept)));
                }
                assert_eq!(found, values, "{context}");
            }
        }
    }
    // The trace itself tells the truth about containers.
    for (task, _) in recording.census.tasks() {
        assert!(
            recording.census.host_of_container(task).is_none_or(|host| view.runs_task(host, task)),
            "{name}"
        );
    }
    true
}

/// The trace has the data of images that describe it. Other volumes only show in the metric.
fn check_data(found: &Measurement, recording: &sim_core::Recording, context: &str) {
    use sim_core::model::{DataCertainty, DataEvent, Fact};
    let [Label::Service(service)] = found.labels[..] else { panic!("{context}: {found:?}") };
    let counts = |event: &DataEvent| match found.kind().name {
        keys::SECOND_WRITERS => matches!(event, DataEvent::SecondWriter { .. }),
        _ => matches!(event, DataEvent::Empty { .. } | DataEvent::Older { .. } | DataEvent::Foreign { .. }),
    };
    let traced = recording
        .details()
        .filter_map(|record| if let Fact::Data(fact) = &record.fact { Some(&**fact) } else { None });
    let noted = recording.volumes().notes().iter().filter(|note| note.certainty == DataCertainty::Likely);
    let facts = traced.chain(noted.map(|note| &note.fact)).filter(|fact| counts(&fact.event));
    let is_own = |task: &_| recording.census.task(*task).is_some_and(|task| task.service == Some(service));
    let tasks: BTreeSet<_> = facts.map(|fact| fact.task).filter(is_own).collect();
    assert_eq!(found.value, Some(tasks.len() as u64), "{context}");
}

impl Expected {
    fn sample(&mut self, metric: &'static str, service: ServiceId, time: SimTime, value: usize) {
        let (key, value) = ((metric, vec![Label::Service(service)]), value as u64);
        if self.values.insert(key.clone(), Some(value)) != Some(Some(value)) {
            self.histories.entry(key).or_default().push((time, value));
        }
    }

    fn add(&mut self, metric: &'static str, labels: Vec<Label>, amount: u64) {
        let value = self.values.entry((metric, labels)).or_insert(Some(0));
        *value = value.map(|sum| sum + amount);
    }

    /// Looks at all tasks of a service at every time at which one may have changed.
    fn follow(&mut self, service: ServiceId, trace: &Trace<'_>) {
        let (creations, times) = (trace.creations(service), trace.times(service));
        let ends = times.iter().skip(1).copied().chain([trace.recording.ended]);
        let mut served: Vec<TaskAt<'_>> = Vec::new();
        let mut lost: BTreeMap<u32, Loss> = BTreeMap::new();
        // Each loss with the time at which it healed.
        let mut over: Vec<(Loss, Option<SimTime>)> = Vec::new();
        for (now, next) in times.iter().copied().zip(ends) {
            let created = creations.iter().filter(|(_, creation)| creation.time <= now);
            let tasks: Vec<TaskAt<'_>> =
                created.map(|(_, creation)| trace.task(service, creation, now)).collect();
            let (mode, is_removed) = (trace.spec(service, now).mode, trace.is_removed(service, now));
            let goal = if mode.is_job() { TaskState::Complete } else { TaskState::Running };
            let is_wanted = |task: &&TaskAt<'_>| {
                task.is_stored && task.desired <= goal && !(mode.is_job() && task.state.is_terminal())
            };
            let wanted = tasks.iter().filter(is_wanted).count();
            let replicas =
                if let ServiceMode::Replicated { replicas } = mode { Some(replicas) } else { None };
            let desired = if is_removed { 0 } else { replicas.map_or(wanted, |replicas| replicas as usize) };
            let is_listed = |task: &&TaskAt<'_>| {
                task.is_stored && task.state == TaskState::Running && task.desired == goal
            };
            let listed = tasks.iter().filter(is_listed).count();
            let serving: BTreeSet<u32> =
                tasks.iter().filter(|task| task.is_serving).map(|task| task.replica).collect();

            for before in served.iter().filter(|task| !serving.contains(&task.replica)) {
                let task = tasks.iter().find(|task| task.id == before.id).expect("tasks stay");
                let loss = Loss { since: now, incident: incident(task, now, trace), last_served: task.id };
                lost.insert(task.replica, loss);
            }
            let mut vacancies = desired.saturating_sub(wanted);
            for replica in lost.keys().copied().collect::<Vec<_>>() {
                let replica_tasks = || tasks.iter().filter(|task| task.replica == replica);
                let just_finished = |task: &TaskAt<'_>| {
                    task.has_finished && task.container.last().is_some_and(|end| end.time == now)
                };
                let is_healed = serving.contains(&replica) || replica_tasks().any(just_finished);
                let (loss, newest) = (&lost[&replica], replica_tasks().next_back().expect("it had a task"));
                let is_dropped = if is_healed || is_removed || replica_tasks().any(|task| is_wanted(&task)) {
                    is_removed
                } else if loss.incident.is_none() && newest.id == loss.last_served {
                    true
                } else if replicas.is_some() {
                    let vacant = vacancies;
                    vacancies = vacancies.saturating_sub(1);
                    vacant == 0
                } else if mode.is_job() && newest.state == TaskState::Complete {
                    true
                } else if matches!(mode, ServiceMode::Global | ServiceMode::GlobalJob) {
                    let node = trace.node_of(HostId(replica), now);
                    trace.drain(node, now).is_some() || trace.is_node_removed(node, now)
                } else {
                    false
                };
                if is_healed || is_dropped {
                    let loss = lost.remove(&replica).filter(|loss| loss.since < now);
                    over.extend(loss.map(|loss| (loss, is_healed.then_some(now))));
                }
            }

            self.sample(keys::TASKS_DESIRED, service, now, desired);
            self.sample(keys::TASKS_ALIVE, service, now, tasks.iter().filter(|task| task.is_alive).count());
            self.sample(keys::TASKS_LISTED_AS_RUNNING, service, now, listed);
            self.sample(keys::REPLICAS_SERVING, service, now, serving.len());
            self.sample(keys::REPLICAS_LOST, service, now, lost.len());
            for (metric, count) in [
                (keys::REPLICA_TIME_LOST, lost.len()),
                (keys::DOWNTIME, usize::from(serving.is_empty() && !lost.is_empty())),
                (keys::REPLICA_TIME_LISTED_AS_MISSING, desired.saturating_sub(listed)),
            ] {
                self.add(metric, vec![Label::Service(service)], next.since(now).as_nanos() * count as u64);
            }
            served = tasks.into_iter().filter(|task| task.is_serving).collect();
        }
        over.extend(lost.into_values().map(|loss| (loss, None)));
        for (loss, healed) in &over {
            let Some((label, mut start)) = loss.incident else { continue };
            if let Some(Label::Fault(_)) = label {
                let incidents = over.iter().filter_map(|(other, _)| other.incident);
                start = incidents
                    .filter(|(other, _)| *other == label)
                    .fold(start, |first, (_, at)| first.min(at));
            }
            let labels = label.into_iter().chain([Label::Service(service)]).collect();
            let longest = self.values.entry((keys::TIME_TO_HEAL, labels)).or_insert(Some(0));
            *longest =
                longest.zip(*healed).map(|(longest, healed)| longest.max(healed.since(start).as_nanos()));
        }
    }

    fn count_tasks(&mut self, service: ServiceId, trace: &Trace<'_>) {
        let (mut starts, mut failures, mut listed_failures) = (0, 0, 0);
        for (id, creation) in trace.creations(service) {
            let facts: Vec<&FactRecord> = trace.about(Subject::Task(id), trace.recording.ended).collect();
            let reached = |state| {
                facts.iter().any(|record| matches!(record.fact, Fact::TaskState { to, .. } if to == state))
            };
            let is_listed = reached(TaskState::Failed) || reached(TaskState::Rejected);
            let is_failure = |record: &&FactRecord| {
                let Some(ContainerEvent::Exited { code }) = event(record) else {
                    return matches!(event(record), Some(ContainerEvent::Lost | ContainerEvent::Unhealthy));
                };
                let task = trace.task(service, creation, record.time);
                let is_retired = task.desired > TaskState::Complete
                    || !task.is_stored
                    || trace.is_removed(service, record.time);
                code != 0 && !(is_retired && task.had(ContainerEvent::StopSignal))
            };
            starts += u64::from(reached(TaskState::Running));
            failures += u64::from(is_listed || facts.iter().any(is_failure));
            listed_failures += u64::from(is_listed);
        }
        self.add("task_starts_total", vec![Label::Service(service)], starts);
        self.add(keys::TASK_FAILURES, vec![Label::Service(service)], failures);
        self.add(keys::TASK_FAILURES_LISTED, vec![Label::Service(service)], listed_failures);
    }

    fn count_events(&mut self, trace: &Trace<'_>) {
        self.add("leader_changes_total", Vec::new(), takeovers(trace).len() as u64);
        let mut detected = BTreeSet::new();
        for record in &trace.recording.facts {
            if let Fact::NodeStatus { node, to: NodeState::Down, .. } = record.fact
                && let Some(fault) = trace.fault_blamed_for(record)
                && detected.insert((fault.time, node))
            {
                let key = ("time_to_detect_ns", vec![Label::Fault(fault.id), Label::Node(node)]);
                self.values.entry(key).or_insert(Some(record.time.since(fault.time).as_nanos()));
            }
        }
    }

    /// Each time ends when a task is listed as running, with which none is missing any more.
    fn check_listed_as_healed(&self, measurements: &[&Measurement], trace: &Trace<'_>, context: &str) {
        for found in measurements {
            let [Label::Fault(fault), service] = found.labels[..] else { panic!("{context}: {found:?}") };
            let Some(took) = found.value else { continue };
            let end = trace.recording.fact(fault).expect("faults are kept").time.as_nanos() + took;
            let at = |metric, nanos: u64| {
                let history = &self.histories[&(metric, vec![service])];
                history.iter().rfind(|(time, _)| time.as_nanos() <= nanos).map_or(0, |(_, value)| *value)
            };
            let missing = |nanos| {
                at(keys::TASKS_DESIRED, nanos).saturating_sub(at(keys::TASKS_LISTED_AS_RUNNING, nanos))
            };
            assert!(missing(end) == 0 && missing(end - 1) > 0, "{context}: {found:?}");
        }
    }
}

/// What made a task stop serving just now.
fn incident(task: &TaskAt<'_>, now: SimTime, trace: &Trace<'_>) -> Option<(Option<Label>, SimTime)> {
    let (started, last) = (task.container[0], task.container[task.container.len() - 1]);
    let Fact::Container { host, .. } = started.fact else { panic!("not of a container") };
    if task.is_alive {
        return Some((trace.freeze(host, now).map(|fault| Label::Fault(fault.id)), now));
    }
    let node = task.node.expect("it has run");
    let is_on_purpose = |record: &&FactRecord| {
        matches!(record.fact, Fact::TaskDesired { to, .. } if to > TaskState::Complete)
            && record.id < last.id
            && !trace.is_down(node, record.time)
            && !trace.is_node_removed(node, record.time)
    };
    let retirement = trace.about(Subject::Task(task.id), now).find(is_on_purpose);
    if let Some(retirement) = retirement.filter(|_| task.had(ContainerEvent::StopSignal))
        && !task.had(ContainerEvent::Lost)
    {
        return trace.drain(node, retirement.time).map(|drain| (Some(Label::Node(node)), drain.time));
    }
    let origin = trace.fault_behind(last).filter(|(record, _)| record.id > started.id);
    let fault = origin.and_then(|(record, fault)| {
        let is_damage = |earlier: &&FactRecord| {
            earlier.fact.fault().is_some_and(|damage| {
                !damage.is_repair()
                    && !matches!(damage, Fault::Readdress { .. })
                    && matches!(damage, Fault::DiskFull { .. }) == matches!(fault, Fault::FreeDisk { .. })
                    && damage.hosts().iter().any(|host| fault.hosts().contains(host))
            })
        };
        if let Fault::Heal { .. } = fault {
            return trace.recording.fact(trace.fault_blamed_for(last)?.id);
        }
        let has_effect = |fault: &FactRecord| {
            let mut facts = trace.recording.facts.iter();
            !facts.any(|other| other.cause == fault.id && matches!(other.fact, Fact::WithoutEffect(_)))
        };
        let mut earlier = trace.recording.facts.iter().filter(|earlier| earlier.id < record.id);
        if fault.is_repair() {
            earlier.rfind(|earlier| is_damage(earlier) && has_effect(earlier))
        } else {
            Some(record)
        }
    });
    // A fault of another host only decides when a task stops that was given up with its node.
    let hosts = fault.and_then(|fault| fault.fact.fault()).map_or(&[][..], Fault::hosts);
    let is_late = task.had(ContainerEvent::StopSignal) && !hosts.is_empty() && !hosts.contains(&host);
    let gives_up = |record: &&FactRecord| {
        is_late
            && matches!(record.fact, Fact::TaskDesired { to, .. } if to > TaskState::Complete)
            && trace.is_down(node, record.time)
    };
    let given_up_by = trace
        .about(Subject::Task(task.id), now)
        .filter(gives_up)
        .find_map(|record| Some(trace.fault_blamed_for(record)?.id));
    Some((given_up_by.or(fault.map(|fault| fault.id)).map(Label::Fault), now))
}

fn takeovers<'a>(trace: &Trace<'a>) -> Vec<(&'a FactRecord, HostId)> {
    let takeover = |record: &'a FactRecord| {
        if let Fact::Leadership { host, active: true } = record.fact { Some((record, host)) } else { None }
    };
    trace.recording.facts.iter().filter_map(takeover).collect()
}

/// Each time ends with the first takeover after its fault, and each takeover that a new fault causes has one.
fn check_time_to_lead(measurements: &[&Measurement], trace: &Trace<'_>, has_leader: bool, context: &str) {
    let (takeovers, mut measured) = (takeovers(trace), BTreeSet::new());
    for found in measurements {
        let Label::Fault(fault) = found.labels[0] else { panic!("{context}: {found:?}") };
        let Some(took) = found.value else {
            assert!(!has_leader, "{context}");
            continue;
        };
        let (first, host) =
            takeovers.iter().find(|(record, _)| record.id > fault).expect("a leader took over");
        let applied = trace.recording.census.faults().get(fault).expect("faults are kept");
        // After a full disk, the repair of a link or the boot of a manager, a leader works until it steps down.
        let steps_down = |record: &&FactRecord| {
            matches!(
                (&*applied.kind, &record.fact),
                (
                    Fault::DiskFull { .. } | Fault::Heal { .. } | Fault::Restart { .. },
                    Fact::Leadership { active: false, .. }
                )
            ) && (fault..first.id).contains(&record.id)
        };
        let struck = trace.recording.facts.iter().find(steps_down).map_or(applied.time, |record| record.time);
        assert_eq!(
            (took, found.labels[1]),
            (first.time.since(struck).as_nanos(), Label::Host(*host)),
            "{context}"
        );
        measured.insert(first.id);
    }
    for (index, (takeover, _)) in takeovers.iter().enumerate() {
        let is_new = |fault: &FactRecord| takeovers[..index].iter().all(|(earlier, _)| earlier.id < fault.id);
        if trace.fault_behind(takeover).is_some_and(|(record, fault)| !fault.is_repair() && is_new(record)) {
            assert!(measured.contains(&takeover.id), "{context}: {takeover:?}");
        }
    }
}

/// Entries that change nothing, and messages, leave no fact. Each session took at least one message.
fn check_lower_bound(found: &Measurement, trace: &Trace<'_>, context: &str) {
    let facts = trace.recording.facts.iter();
    let least = match found.kind().name {
        "raft_entries_total" => {
            facts.filter_map(|record| Some(record.commit?.index)).collect::<BTreeSet<_>>().len()
        }
        _ => {
            let registered = sim_core::model::SessionEvent::Registered;
            facts
                .filter(|record| matches!(&record.fact, Fact::Session { event, .. } if *event == registered))
                .count()
        }
    };
    assert!(found.value >= Some(least as u64), "{context}: {found:?}");
}

/// The trace has the requests that failed. The others are compared with the counts of each second.
fn check_requests(found: &Measurement, trace: &Trace<'_>, context: &str) {
    let Label::Traffic(source) = found.labels[0] else { panic!("{context}: {found:?}") };
    let tally = &trace.recording.tallies[source.0 as usize];
    let seconds = || tally.seconds().map(|(_, counts)| counts);
    let failures = trace.recording.facts.iter().filter_map(|record| {
        if let Fact::RequestsFailed(failed) = &record.fact { Some(failed) } else { None }
    });
    let failures = failures.filter(|failed| failed.traffic == source);
    let expected = match (found.kind().name, found.labels.get(1)) {
        ("requests_sent_total", None) => Some(seconds().map(|counts| counts.sent).sum()),
        ("requests_answered_total", None) => Some(tally.answered_by().map(|(_, count)| count).sum()),
        ("requests_failed_total", Some(Label::Cause(cause))) => {
            Some(failures.filter(|failed| failed.failure.cause() == *cause).map(|failed| failed.count).sum())
        }
        ("requests_failed_through_total", Some(Label::Host(host))) => {
            // The fact of a failed call names the node of that call, and likewise that of a failure behind a proxy.
            let has_proxy =
                trace.recording.facts.iter().any(|record| trace.recording.proxy_failure(record.id).is_some());
            let (direct, of_calls): (Vec<_>, Vec<_>) =
                failures.partition(|failed| failed.via.is_none() && !has_proxy);
            let least: u64 =
                direct.iter().filter(|failed| failed.entry == Some(*host)).map(|failed| failed.count).sum();
            let most = least + of_calls.iter().map(|failed| failed.count).sum::<u64>();
            found.value.map(|value| value.clamp(least, most))
        }
        ("requests_late_total", None) => Some(seconds().map(|counts| counts.late()).sum()),
        ("requests_retried_total", None) => Some(tally.retries()),
        (metric, None) if metric.starts_with("request_latency_") => {
            let percent = metric.split('_').nth(2).and_then(|word| word.strip_prefix('p')?.parse().ok());
            tally.latency(percent.unwrap_or(100)).map(|latency| latency.as_nanos())
        }
        _ => panic!("{context} is not checked"),
    };
    assert_eq!(found.value, expected, "{context}: {:?}", found.labels);
}
