//! Why some requests have failed or were late, from the record that the engine keeps of each.
//!
//! The record counts the requests of each group and reason in spans of time. Equal reasons are merged here over tasks, nodes
//! and time.
use std::cmp::Reverse;
use std::ops::Range;

use sim_core::Recording;
use sim_core::kernel::{SimDuration, SimTime, SortIndirect, SortedMap, SortedSet};
use sim_core::model::request_reason::LocatedReason;
pub(crate) use sim_core::model::request_reason::{Dropped, Ending, RequestReason, RequestReasonKind};
use sim_core::model::{
    Fact, FactId, HostId, NetworkId, ObjectId, ProxyFact, ProxyProblem, RequestsFailed, ServiceId,
    ServiceSpec, TaskId, TrafficId,
};
use sim_core::record::measures::request_reasons;
use sim_core::traffic::reasons::{RequestGroup, SPAN_GAP, SentSpan};

use crate::Run;
use crate::analysis::anomalies::names::has_name;
use crate::analysis::backends::NodeBackend;
use crate::analysis::blame::{AffectedRequests, Measure};

/// The requests that have one reason.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct ReasonShare {
    pub(crate) count: u64,
    /// From when the first of them was sent to when the last one was.
    pub(crate) period: Range<SimTime>,
    /// The service of the hop that decided them. None if a proxy had no route that names one.
    pub(crate) service: Option<String>,
    /// The forms that the reason has taken, such as the numbers of replicas during an overload, each with its requests.
    forms: SortedMap<RequestReason, u64>,
    /// See [`LocatedReason`].
    pub(crate) nodes: SortedSet<HostId>,
    pub(crate) peers: SortedSet<HostId>,
    /// The tasks concerned, each with the end of its program if that came before a request.
    pub(crate) tasks: SortedMap<TaskId, Option<SimTime>>,
    /// Which node has sent requests to which task, and when it first did.
    pub(crate) backends: SortedMap<NodeBackend, SimTime>,
}

impl ReasonShare {
    fn new(located: &LocatedReason, sent: SentSpan) -> Self {
        ReasonShare {
            count: sent.count,
            period: sent.first..sent.last,
            service: located.service.as_deref().map(str::to_owned),
            forms: [(located.reason.clone(), sent.count)].into_iter().collect(),
            nodes: located.node.into_iter().collect(),
            peers: located.peers.iter().copied().collect(),
            tasks: located.task.map(|task| (task, located.task_ended)).into_iter().collect(),
            backends: located
                .node
                .zip(located.task)
                .map(|backend| (backend, sent.first))
                .into_iter()
                .collect(),
        }
    }

    /// The reason, with the details that most of the requests have.
    pub(crate) fn reason(&self) -> &RequestReason {
        self.forms.iter().max_by_key(|(_, count)| **count).expect("a share has requests").0
    }

    pub(crate) fn kind(&self) -> RequestReasonKind {
        self.reason().kind()
    }

    /// True if the reason is merely that no replica of the service served. The record of obstacles says why none did.
    pub(crate) fn lacks_replica(&self) -> bool {
        self.kind() == RequestReasonKind::NoReplica
    }

    /// True if the requests met a node or a task that had just gone. No setting prevents that, so only a retry saves them.
    pub(crate) fn is_passing_loss(&self) -> bool {
        use RequestReasonKind::{ConnectionExpired, EngineStopped, FlowExpired, NodeDown, StaleNode};
        matches!(self.kind(), StaleNode | ConnectionExpired | FlowExpired | NodeDown | EngineStopped)
    }

    /// True if the requests would also fail while all tasks serve.
    pub(crate) fn is_misconfiguration(&self) -> bool {
        use RequestReasonKind::{
            AmbiguousName, Firewall, NoSharedNetwork, OtherProtocol, PortNotPublished, UnknownName, WrongPort,
        };
        if let RequestReason::Proxy { problem, .. } = self.reason() {
            return *problem != ProxyProblem::NoTask;
        }
        [PortNotPublished, OtherProtocol, WrongPort, UnknownName, NoSharedNetwork, AmbiguousName, Firewall]
            .contains(&self.kind())
    }

    /// The router, label or name about which a proxy has last complained with this problem.
    pub(crate) fn proxy_notice<'a>(
        &self,
        proxy: &str,
        problem: ProxyProblem,
        recording: &'a Recording,
    ) -> Option<&'a str> {
        let (objects, mut last) = (&recording.census, None);
        let name_of = |service: Option<ServiceId>| service.map(|service| objects.service_name(service));
        for record in recording.details().take_while(|record| record.time <= self.period.end) {
            if let Fact::Proxy(ProxyFact::Notices { proxy: task, service, problem: found, name }) =
                &record.fact
                && *found == problem
                && name_of(*service) == self.service
                && name_of(objects.task(*task).and_then(|task| task.service)).is_none_or(|name| name == proxy)
            {
                last = Some(&**name);
            }
        }
        last
    }

    /// A proxy that cannot resolve a name at its start refuses all requests alike. This finds the reason if the name cannot
    /// resolve at any time.
    pub(crate) fn with_unresolved_name(mut self, recording: &Recording) -> Self {
        let RequestReason::Proxy { proxy, problem: problem @ ProxyProblem::NoName, .. } =
            self.reason().clone()
        else {
            return self;
        };
        let specs = || recording.specs.present(self.period.end);
        let client = specs().find(|spec| spec.annotations.name == *proxy);
        let Some((client, name)) = client.zip(self.proxy_notice(&proxy, problem, recording)) else {
            return self;
        };
        let bare = name.strip_prefix("tasks.").unwrap_or(name);
        let mut owners = specs().filter(|spec| {
            spec.task.networks.iter().any(|to| has_name(spec, bare, to.network))
                || spec.annotations.name == bare
        });
        let is_in_reach =
            |spec: &ServiceSpec| client.task.networks.iter().any(|to| has_name(spec, bare, to.network));
        if specs().any(is_in_reach) || name.contains('.') && name == bare {
            return self;
        }
        let owner = owners.next().map(|owner| owner.annotations.name.clone());
        let reason = match owner {
            Some(_) => RequestReason::NoSharedNetwork { client: proxy, name: name.into() },
            None => RequestReason::UnknownName { client: proxy, name: name.into() },
        };
        drop(owners);
        (self.service, self.forms) = (owner, [(reason, self.count)].into_iter().collect());
        self
    }

    /// If the requests have failed because the client or the proxy and the service share no network: the name of the former, and the
    /// networks of both.
    pub(crate) fn separate_networks(&self, recording: &Recording) -> Option<(&str, [Vec<NetworkId>; 2])> {
        let (RequestReason::NoSharedNetwork { client, .. }
        | RequestReason::Proxy { proxy: client, problem: ProxyProblem::OtherNetwork, .. }) = self.reason()
        else {
            return None;
        };
        let networks = |service: &str| {
            let spec = recording.specs.until(service, self.period.end).next_back()?;
            Some(Vec::from_iter(spec.task.networks.iter().map(|attachment| attachment.network)))
        };
        let (own, other) = (networks(client)?, networks(self.service.as_deref()?)?);
        own.iter().all(|network| !other.contains(network)).then_some((client, [own, other]))
    }

    /// For each other service on the networks of a client, the shortest name by which the client reaches it.
    pub(crate) fn resolvable_names<'a>(&self, client: &str, recording: &'a Recording) -> Vec<&'a str> {
        let specs = || recording.specs.present(self.period.end);
        let Some(own) = specs().find(|spec| spec.annotations.name == client) else { return Vec::new() };
        let mut names = Vec::new();
        for spec in specs().filter(|spec| spec.annotations.name != client) {
            let shared = spec
                .task
                .networks
                .iter()
                .filter(|attachment| own.task.networks.iter().any(|to| to.network == attachment.network));
            let all = shared.flat_map(|attachment| attachment.aliases.iter().chain([&spec.annotations.name]));
            names.extend(all.map(String::as_str).min_by_key(|name| name.len()));
        }
        names
    }

    /// What the shares that are merged have in common: the service, and the reason without the details that vary over time.
    fn key(&self) -> (Option<String>, RequestReason) {
        let mut reason = self.reason().clone();
        if let RequestReason::HostPort { nodes_with_task, .. } = &mut reason {
            *nodes_with_task = 0;
        } else if let RequestReason::Overloaded { serving, is_queue_full } = &mut reason {
            (*serving, *is_queue_full) = (0, false);
        } else if let RequestReason::NoReplica { awaits_health } = &mut reason {
            *awaits_health = false;
        }
        (self.service.clone(), reason)
    }

    fn add(&mut self, other: ReasonShare) {
        self.count += other.count;
        self.period = self.period.start.min(other.period.start)..self.period.end.max(other.period.end);
        for (form, count) in other.forms {
            *self.forms.entry(form).or_default() += count;
        }
        self.nodes.extend(other.nodes);
        self.peers.extend(other.peers);
        for (task, ended) in other.tasks {
            let known = self.tasks.entry(task).or_default();
            *known = known.or(ended);
        }
        for (backend, sent) in other.backends {
            let first = self.backends.entry(backend).or_insert(sent);
            *first = sent.min(*first);
        }
    }
}

/// Joins the shares that have the same reason. The one with the most requests comes first.
pub(crate) fn merged(shares: Vec<ReasonShare>) -> Vec<ReasonShare> {
    let mut by_key = SortedMap::<_, ReasonShare>::new();
    for share in shares {
        let key = share.key();
        match by_key.get_mut(&key) {
            Some(known) => known.add(share),
            None => drop(by_key.insert(key, share)),
        }
    }
    let mut shares: Vec<ReasonShare> = by_key.into_values().collect();
    shares.sort_indirect_by_key(|share| (Reverse(share.count), share.period.start));
    shares
}

/// The reasons of failed requests, with the facts about them, or of late ones. Requests that are merely slow, or still under way
/// when the run ends, have none.
pub(crate) fn reasons_of(requests: &AffectedRequests, facts: &[FactId], run: &Run<'_>) -> Vec<ReasonShare> {
    let recording = run.recording;
    if requests.measure != Measure::Failed {
        return merged(reasons_of_late(requests, recording));
    }
    let mut shares = reasons_of_facts(facts, &requests.period(), recording);
    let listed: u64 = shares.iter().map(|(_, sent)| sent.count).sum();
    if listed < requests.count {
        let unlisted = reasons_without_facts(requests, recording);
        shares.extend(apportioned(requests.count - listed, unlisted));
    } else {
        // A fact of a long run can stand for the requests of several incidents.
        shares = apportioned(requests.count, shares);
    }
    merged(shares.into_iter().map(|(located, sent)| ReasonShare::new(located, sent)).collect())
}

/// The reason that more than half of the requests of some facts have, if there is one.
pub(crate) fn main_reason(facts: &[FactId], recording: &Recording) -> Option<ReasonShare> {
    let parts = reasons_of_facts(facts, &(SimTime::ZERO..recording.ended), recording);
    let total: u64 = parts.iter().map(|(_, sent)| sent.count).sum();
    let shares = merged(parts.into_iter().map(|(located, sent)| ReasonShare::new(located, sent)).collect());
    shares.into_iter().next().filter(|main| 2 * main.count > total)
}

/// The reasons of all failed requests of a source, and those of all its late ones.
pub(crate) fn reasons_of_source(source: TrafficId, recording: &Recording) -> [Vec<ReasonShare>; 2] {
    let record = request_reasons(recording);
    let (mut failed, mut late) = (Vec::new(), Vec::new());
    for group in record.groups().filter(|group| group.source == source) {
        let shares = if group.failure.is_some() { &mut failed } else { &mut late };
        for (located, spans) in record.of(group) {
            shares.extend(spans.iter().map(|sent| ReasonShare::new(located, *sent)));
        }
    }
    [failed, late].map(merged)
}

/// Requests with their reasons, before they are merged.
type Parts<'a> = Vec<(&'a LocatedReason, SentSpan)>;

/// The reasons of the requests of some facts, as far as they were sent within a period.
fn reasons_of_facts<'a>(facts: &[FactId], period: &Range<SimTime>, recording: &'a Recording) -> Parts<'a> {
    // The facts of a crash loop are merged over its tasks.
    let mut by_groups = SortedMap::<Vec<RequestGroup>, Vec<SentSpan>>::new();
    for id in facts {
        let Some(failed) = failed_requests(*id, recording) else { continue };
        if failed.last_sent < period.start || period.end < failed.first_sent {
            continue;
        }
        let own = RequestGroup::of(failed);
        let mut groups: SortedSet<RequestGroup> = [own].into_iter().collect();
        let tasks = recording.repetitions().merged_into(*id).into_iter().flatten();
        groups.extend(tasks.map(|task| RequestGroup { task: Some(*task), ..own }));
        let (first, last) = (failed.first_sent.max(period.start), failed.last_sent.min(period.end));
        let sent = SentSpan { count: failed.count, first, last };
        by_groups.entry(groups.into_iter().collect()).or_default().push(sent);
    }
    let mut parts = Vec::new();
    for (groups, spans) in by_groups {
        for sent in joined(spans) {
            parts.extend(reasons_during(sent, &groups, recording));
        }
    }
    parts
}

fn failed_requests(fact: FactId, recording: &Recording) -> Option<&RequestsFailed> {
    if let Fact::RequestsFailed(failed) = &recording.fact(fact)?.fact { Some(failed) } else { None }
}

/// The reasons of the failures of the last second, which no fact has yet, among the sources of some requests.
fn reasons_without_facts<'a>(requests: &AffectedRequests, recording: &'a Recording) -> Parts<'a> {
    let (record, sources) = (request_reasons(recording), requests.spans());
    let of_any_task = |group: RequestGroup| RequestGroup { task: None, ..group };
    // For the groups of all tasks together: their requests, and the latest of them.
    let mut unlisted = SortedMap::<RequestGroup, (u64, &LocatedReason, SimTime)>::new();
    for group in
        record.groups().filter(|group| group.failure.is_some() && sources.contains_key(&group.source))
    {
        for (located, spans) in record.of(group) {
            for sent in spans {
                let (count, reason, last) =
                    unlisted.entry(of_any_task(*group)).or_insert((0, located, sent.last));
                *count += sent.count;
                if sent.last > *last {
                    (*reason, *last) = (located, sent.last);
                }
            }
        }
    }
    for record in &recording.facts {
        if let Fact::RequestsFailed(failed) = &record.fact
            && let Some((count, ..)) = unlisted.get_mut(&of_any_task(RequestGroup::of(failed)))
        {
            *count = count.saturating_sub(failed.count);
        }
    }
    let part = |(count, located, last)| (located, SentSpan { count, first: last, last });
    unlisted.into_values().map(part).collect()
}

fn reasons_of_late(requests: &AffectedRequests, recording: &Recording) -> Vec<ReasonShare> {
    let mut by_source = SortedMap::<TrafficId, Vec<SentSpan>>::new();
    for (source, seconds, count) in requests.batches() {
        let [first, end] = [seconds.start, seconds.end].map(SimTime::from_secs);
        let sent = recording.tallies[source.index()].between(first, end);
        let count = match requests.measure {
            Measure::NotInTime => count.saturating_sub(sent.under_way()).max(sent.late().min(count)),
            Measure::Failed | Measure::SlowerThan(_) => sent.late().min(count),
        };
        by_source.entry(source).or_default().push(SentSpan {
            count,
            first,
            last: end - SimDuration::from_nanos(1),
        });
    }
    let mut shares = Vec::new();
    for (source, spans) in by_source {
        for sent in joined(spans) {
            let parts = reasons_during(sent, &[RequestGroup::late(source)], recording);
            shares.extend(parts.into_iter().map(|(located, sent)| ReasonShare::new(located, sent)));
        }
    }
    shares
}

/// Joins the spans that the record does not keep apart.
fn joined(mut spans: Vec<SentSpan>) -> Vec<SentSpan> {
    spans.sort_indirect_by_key(|span| span.first);
    spans.dedup_by(|next, span| {
        let is_near = next.first.since(span.last) <= SPAN_GAP;
        if is_near {
            span.add(*next);
        }
        is_near
    });
    spans
}

/// Divides some requests of these groups among the reasons that the record has for their time.
fn reasons_during<'a>(sent: SentSpan, groups: &[RequestGroup], recording: &'a Recording) -> Parts<'a> {
    let mut parts = Vec::new();
    for (located, spans) in groups.iter().flat_map(|group| request_reasons(recording).of(group)) {
        for span in spans.iter().filter(|span| span.first <= sent.last && sent.first <= span.last) {
            let (first, last) = (span.first.max(sent.first), span.last.min(sent.last));
            let [within, whole] =
                [last.since(first), span.last.since(span.first)].map(|time| u128::from(time.as_nanos()) + 1);
            let count = (u128::from(span.count) * within).div_ceil(whole) as u64;
            parts.push((located, SentSpan { count, first, last }));
        }
    }
    apportioned(sent.count, parts)
}

/// Scales the counts of some parts so that they add up to `total`, and drops those that get nothing.
fn apportioned(total: u64, mut parts: Parts<'_>) -> Parts<'_> {
    let sum: u128 = parts.iter().map(|(_, sent)| u128::from(sent.count)).sum();
    let (mut passed, mut given) = (0, 0);
    for (_, sent) in &mut parts {
        passed += u128::from(sent.count);
        let due = ((u128::from(total) * passed + sum / 2) / sum.max(1)) as u64;
        sent.count = due - std::mem::replace(&mut given, due);
    }
    parts.retain(|(_, sent)| sent.count > 0);
    parts
}
