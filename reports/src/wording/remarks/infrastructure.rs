//! Full disks, expired registry tokens, and overlay networks that are in the way of hosts or firewalls.

use sim_core::Recording;
use sim_core::kernel::{SimTime, SortedMap, SortedSet};
use sim_core::metrics::AllocatedNetwork;
use sim_core::model::{
    Fact, FactId, FactRecord, Fault, HostId, InfrastructureEvent, Packets, ServiceId, ServiceMode, Subject,
    Subnet, SwarmPort, TaskId,
};

use super::Remark;
use crate::say;
use crate::wording::locale::Locale;

/// The option of a network that sets the size of its packets.
const MTU_OPTION: &str = "com.docker.network.driver.mtu";

/// Tasks that have failed for the same reason.
struct FailedTasks {
    first: SimTime,
    last: SimTime,
    tasks: Vec<TaskId>,
    hosts: SortedSet<HostId>,
}

/// The registry token of a service.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Token {
    service: Option<ServiceId>,
    issued: SimTime,
    expired: SimTime,
}

pub(super) fn remarks(events: &[&FactRecord], recording: &Recording, locale: Locale) -> Vec<Remark> {
    let mut remarks: Vec<Remark> = recording
        .allocated_networks()
        .iter()
        .flat_map(|network| of_network(network, recording, locale))
        .collect();
    let mut without_space = SortedMap::<(FactId, HostId), FailedTasks>::new();
    let mut without_token = SortedMap::<Token, FailedTasks>::new();
    for record in events {
        if let Fact::Infrastructure(InfrastructureEvent::NoSpace { task, host }) = record.fact {
            FailedTasks::add(&mut without_space, (record.cause, host), record.time, task, host);
        } else if let Fact::Infrastructure(InfrastructureEvent::TokenExpired {
            task,
            host,
            issued,
            expired,
        }) = record.fact
        {
            let service = recording.census.task(task).and_then(|task| task.service);
            FailedTasks::add(&mut without_token, Token { service, issued, expired }, record.time, task, host);
        } else {
            remarks.extend(of_event(record.time, &record.fact, recording, locale));
        }
    }
    remarks.extend(without_space.into_values().map(|failed| no_space(&failed, recording, locale)));
    remarks
        .extend(without_token.iter().map(|(token, failed)| expired_token(*token, failed, recording, locale)));
    remarks.extend(unused_port(events, recording, locale));
    remarks
}

impl FailedTasks {
    fn add<K: Ord>(all: &mut SortedMap<K, FailedTasks>, key: K, at: SimTime, task: TaskId, host: HostId) {
        let new = || FailedTasks { first: at, last: at, tasks: Vec::new(), hosts: SortedSet::new() };
        let failed = all.entry(key).or_insert_with(new);
        failed.last = at;
        failed.tasks.push(task);
        failed.hosts.insert(host);
    }

    /// `7 tasks fail on w1 (the last at 62 s)`
    fn failure(&self, recording: &Recording, locale: Locale) -> String {
        let last = (self.last != self.first).then(|| locale.time(self.last));
        say!(
            locale,
            "remark-tasks-fail",
            count = self.tasks.len(),
            hosts = host_names(&self.hosts, recording, locale),
            last
        )
    }

    fn warning(&self, sentence: String) -> Remark {
        let tasks = self.tasks.iter().map(|task| Subject::Task(*task));
        let about = tasks.chain(self.hosts.iter().map(|host| Subject::Host(*host))).collect();
        Remark { at: self.first, sentence, is_warning: true, about, fix: None, notice: None }
    }
}

fn host_names<'a>(
    hosts: impl IntoIterator<Item = &'a HostId>,
    recording: &Recording,
    locale: Locale,
) -> String {
    locale.enumerate(hosts.into_iter().map(|host| recording.census.names().host(*host).to_owned())).text
}

fn no_space(failed: &FailedTasks, recording: &Recording, locale: Locale) -> Remark {
    let objects = &recording.census;
    // A task of a global service or job is bound to its node.
    let is_bound = |task: &TaskId| {
        let service = objects.task(*task).and_then(|task| objects.service(task.service?));
        service.is_some_and(|service| matches!(service.mode, ServiceMode::Global | ServiceMode::GlobalJob))
    };
    let [replicated, global] =
        [false, true].map(|bound| failed.tasks.iter().any(|task| is_bound(task) == bound));
    failed.warning(say!(
        locale,
        "remark-no-space",
        failure = failed.failure(recording, locale),
        replicated,
        global
    ))
}

fn expired_token(
    Token { service, issued, expired }: Token,
    failed: &FailedTasks,
    recording: &Recording,
    locale: Locale,
) -> Remark {
    let service = service.map_or_else(
        || say!(locale, "remark-some-service"),
        |service| recording.census.service_name(service),
    );
    failed.warning(say!(
        locale,
        "remark-token-expired",
        failure = failed.failure(recording, locale),
        service,
        issued = locale.time(issued),
        expired = locale.time(expired)
    ))
}

#[expect(clippy::wildcard_enum_match_arm, reason = "other events are told in sums")]
fn of_event(at: SimTime, event: &Fact, recording: &Recording, locale: Locale) -> Option<Remark> {
    let name = |host| recording.census.names().host(host);
    let (host, sentence, is_warning) = match *event {
        Fact::Infrastructure(InfrastructureEvent::DiskNotFull { host }) => {
            (host, say!(locale, "remark-disk-not-full", host = name(host)), false)
        }
        Fact::Infrastructure(InfrastructureEvent::LogTorn { host, is_repairable }) => {
            let sentence = say!(locale, "remark-log-torn", host = name(host), repairable = is_repairable);
            (host, sentence, true)
        }
        Fact::Infrastructure(InfrastructureEvent::LogRepaired { host }) => {
            (host, say!(locale, "remark-log-repaired", host = name(host)), false)
        }
        _ => return None,
    };
    Some(Remark {
        at,
        sentence,
        is_warning,
        about: vec![Subject::Host(host), Subject::Run],
        fix: None,
        notice: None,
    })
}

/// Says that a firewall closes a port for overlay traffic that no swarm of the run uses, or drops ESP that no network needs.
fn unused_port(events: &[&FactRecord], recording: &Recording, locale: Locale) -> Vec<Remark> {
    let moved = events.iter().find_map(|record| {
        if let Fact::Infrastructure(InfrastructureEvent::DataPathPort { port, .. }) = record.fact {
            Some((record.time, port))
        } else {
            None
        }
    });
    let faults = recording.census.faults().all();
    let usual =
        faults.iter().find(|record| matches!(*record.kind, Fault::Block { port: SwarmPort::Data, .. }));
    let usual = usual
        .zip(moved)
        .map(|(block, (since, port))| (block.time.max(since), say!(locale, "remark-other-data-port", port)));
    let drops_esp =
        |fault: &Fault| matches!(fault, Fault::BlockPackets(rule) if rule.packets == Packets::Esp);
    let encrypts = recording.allocated_networks().iter().any(|allocated| allocated.network.is_encrypted());
    let esp = faults.iter().find(|fault| !encrypts && drops_esp(&fault.kind));
    let esp = esp.map(|fault| (fault.time, say!(locale, "remark-no-esp")));
    usual.into_iter().chain(esp).map(Remark::aside).collect()
}

/// Warnings about subnets of a network that contain addresses of hosts, and a note on its MTU option.
fn of_network(allocated: &AllocatedNetwork, recording: &Recording, locale: Locale) -> Vec<Remark> {
    let AllocatedNetwork { created, network, overlaps, .. } = allocated;
    let name = network.name();
    let overlap = |(subnet, hosts): &(_, Vec<HostId>)| {
        let key = if network.spec.ingress { "remark-ingress-overlaps" } else { "remark-subnet-overlaps" };
        let count = hosts.len();
        let names = host_names(hosts, recording, locale);
        let sentence = say!(locale, key, subnet = Subnet::to_string(subnet), name, count, hosts = names);
        let about = hosts.iter().map(|host| Subject::Host(*host)).chain([Subject::Network(network.id)]);
        Remark { at: *created, sentence, is_warning: true, about: about.collect(), fix: None, notice: None }
    };
    let mtu = network
        .spec
        .options
        .contains_key(MTU_OPTION)
        .then(|| Remark::aside((*created, say!(locale, "remark-mtu", name))));
    overlaps.iter().map(overlap).chain(mtu).collect()
}

/// Says that the TCP handshake is not simulated, at the first delay that makes this matter.
pub(super) fn slow_handshake(recording: &Recording, locale: Locale) -> Vec<Remark> {
    let sources = || recording.setup.traffic.iter().filter(|source| !source.sends_datagrams());
    let mut faults = recording.census.faults().all().iter();
    let first = faults.find(|fault| {
        matches!(*fault.kind, Fault::Slow { by, .. } if by.as_millis() >= 100) && sources().next().is_some()
    });
    Vec::from_iter(first.map(|fault| Remark::aside((fault.time, say!(locale, "remark-slow-handshake")))))
}
