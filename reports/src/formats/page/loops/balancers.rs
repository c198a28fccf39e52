//! When the load balancers of a few hosts list each task. Every node has a list of its own, and all would be too much.

use sim_core::kernel::{SimTime, SortedMap};
use sim_core::model::setup::Origin;
use sim_core::model::{BackendEvent, Fact, FactRecord, HostId, ObjectId, ServiceId, TaskId};

use crate::Run;
use crate::analysis::causes::ends_container;
use crate::formats::page::json::Table;
use crate::formats::page::rows::{NONE, differences, id, number, time};
use crate::formats::page::{Indices, emptied_balancers};

/// The number of hosts whose load balancers are followed for one service.
const HOSTS_MAX: usize = 3;

/// A time in which the load balancer of a host sends new connections to a task.
struct Span {
    host: HostId,
    from: SimTime,
    until: Option<SimTime>,
    /// When the task became unable to answer, if gossip has dropped it for that reason.
    stale_since: Option<SimTime>,
}

pub(super) struct Balancers<'a> {
    run: &'a Run<'a>,
    /// The hosts that are followed: those at which requests enter, then the first that list a task.
    hosts: SortedMap<ServiceId, Vec<HostId>>,
    spans: SortedMap<TaskId, Vec<Span>>,
    /// The tasks that each host has listed since it last lost its list.
    listed: SortedMap<HostId, Vec<TaskId>>,
}

impl<'a> Balancers<'a> {
    pub(super) fn new(run: &'a Run<'a>) -> Self {
        let mut entries: SortedMap<&str, Vec<HostId>> = SortedMap::new();
        for plan in &run.view.setup().traffic {
            let Origin::Outside { through, .. } = &plan.origin else { continue };
            let hosts = entries.entry(&plan.service).or_default();
            for host in through {
                follow(hosts, *host);
            }
        }
        let services = run.recording.census.services();
        let hosts =
            services.map(|(id, entry)| (id, entries.get(entry.name.as_str()).cloned().unwrap_or_default()));
        Balancers { run, hosts: hosts.collect(), spans: SortedMap::new(), listed: SortedMap::new() }
    }

    pub(super) fn apply(&mut self, record: &FactRecord) {
        for host in emptied_balancers(record) {
            for task in self.listed.remove(host).unwrap_or_default() {
                self.close(task, *host, record.time, None);
            }
        }
        let Fact::Backends { host, service, event, tasks, .. } = &record.fact else { return };
        if !self.hosts.get_mut(service).is_some_and(|hosts| follow(hosts, *host)) {
            return;
        }
        let cause = self.run.recording.fact(record.cause);
        let cause = cause.filter(|cause| ends_container(&cause.fact) || cause.fact.fault().is_some());
        for task in tasks.iter().copied() {
            if *event != BackendEvent::Added {
                self.close(task, *host, record.time, cause.map(|cause| cause.time));
            } else if self.open(task, *host).is_none() {
                let span = Span { host: *host, from: record.time, until: None, stale_since: None };
                self.spans.entry(task).or_default().push(span);
                self.listed.entry(*host).or_default().push(task);
            }
        }
    }

    /// The span in which a host still lists a task, if it does.
    fn open(&mut self, task: TaskId, host: HostId) -> Option<&mut Span> {
        let latest = self.spans.get_mut(&task)?.iter_mut().rfind(|span| span.host == host);
        latest.filter(|span| span.until.is_none())
    }

    fn close(&mut self, task: TaskId, host: HostId, now: SimTime, stale_since: Option<SimTime>) {
        if let Some(span) = self.open(task, host) {
            span.until = Some(now);
            span.stale_since = stale_since.filter(|since| *since >= span.from);
        }
    }

    pub(super) fn hosts_json(&self, service: ServiceId) -> Vec<usize> {
        self.hosts.get(&service).into_iter().flatten().map(|host| host.index()).collect()
    }

    pub(super) fn spans_json(&self, indices: &Indices) -> Table {
        let tasks =
            self.spans.iter().filter_map(|(task, spans)| Some((number(*indices.tasks.get(task)?), spans)));
        differences(tasks.flat_map(|(task, spans)| {
            spans.iter().map(move |span| {
                let [until, stale_since] = [span.until, span.stale_since].map(|at| at.map_or(NONE, time));
                [task, id(span.host), time(span.from), until, stale_since]
            })
        }))
    }
}

/// True if a host is among those that are followed. It becomes one while there is room.
fn follow(hosts: &mut Vec<HostId>, host: HostId) -> bool {
    if hosts.len() < HOSTS_MAX && !hosts.contains(&host) {
        hosts.push(host);
    }
    hosts.contains(&host)
}
