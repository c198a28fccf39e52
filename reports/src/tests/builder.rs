//! Hand-written runs, to test reports in situations of any kind and size.
use std::net::Ipv4Addr;
use std::sync::Arc;

use sim_core::bench::{Bench, LoopSettings, create_service};
use sim_core::kernel::SimTime;
use sim_core::kernel::trace::LogPlace;
use sim_core::metrics::{Metrics, ObjectIndex, Totals};
use sim_core::model::setup::{HostSetup, Setup, SwarmPart};
use sim_core::model::{
    CommandId, Fact, FactId, FactRecord, Fault, HostId, NodeId, NodeState, ServiceId, ServiceSpec, Slot,
    TaskId, TaskState, ZoneId,
};
use sim_core::record::SpecHistory;
use sim_core::{Recording, Simulation};

/// A run with three managers and some workers, filled by the test.
pub(super) struct RecordingBuilder {
    pub(super) simulation: Simulation,
    services: Bench,
    metrics: Metrics,
    facts: Vec<FactRecord>,
    now: SimTime,
}

impl RecordingBuilder {
    pub(super) fn new(workers: u32) -> Self {
        let mut setup = Setup::default();
        setup.zones.insert(ZoneId(0), "default".to_owned());
        for number in 0..3 + workers {
            let name = match number {
                0..3 => format!("manager-{}", number + 1),
                _ => format!("worker-{}", number - 2),
            };
            let mut host = HostSetup::new(&name, ZoneId(0), Ipv4Addr::from_bits(0xac1f_0001 + number));
            host.part = if number < 3 { SwarmPart::Manager } else { SwarmPart::Worker };
            setup.hosts.insert(HostId(number), host);
        }
        let simulation = Simulation::new(Arc::new(setup), 42);
        let metrics = Metrics::new(ObjectIndex::new(simulation.view().setup(), 42));
        let services = Bench::new(&[], &LoopSettings::default());
        let mut builder =
            RecordingBuilder { simulation, services, metrics, facts: Vec::new(), now: SimTime::ZERO };
        builder.describe(0, 0, Fact::Start);
        builder
    }

    /// Adds a fact with its cause. Returns its id.
    pub(super) fn describe(&mut self, millis: u64, cause: u64, fact: Fact) -> u64 {
        let time = SimTime::from_millis(millis);
        if time > self.now {
            self.metrics.instant_over(self.now);
            self.now = time;
        }
        let id = self.facts.len() as u64;
        let commit = Some(LogPlace { log: 0, index: 100 + id });
        let record = FactRecord { id: FactId(id), time, cause: FactId(cause), commit, fact };
        let nodes = self.simulation.view().store();
        let services = self.services.store();
        let store = if matches!(record.fact, Fact::ServiceCreated { .. }) { Some(services) } else { nodes };
        self.metrics.fact(&record, || store);
        self.facts.push(record);
        id
    }

    pub(super) fn command(&mut self, millis: u64, number: u32, line: &str) -> u64 {
        self.describe(
            millis,
            0,
            Fact::Command { command: CommandId(number), host: HostId(0), line: line.into() },
        )
    }

    pub(super) fn crash(&mut self, millis: u64, hosts: &[u32]) -> u64 {
        let hosts = hosts.iter().map(|host| HostId(*host)).collect();
        self.describe(millis, 0, Fact::Fault { fault: Arc::new(Fault::Crash { hosts }) })
    }

    pub(super) fn down(&mut self, millis: u64, cause: u64, node: u32) -> u64 {
        let message = "heartbeat failure".into();
        let (from, to) = (NodeState::Ready, NodeState::Down);
        self.describe(millis, cause, Fact::NodeStatus { node: NodeId(node), from, to, message })
    }

    pub(super) fn service(&mut self, millis: u64, cause: u64, name: &str, replicas: u64) -> u64 {
        let spec = ServiceSpec::replicated(name, "nginx:1.28", replicas);
        let created = self.services.transact(|transaction| create_service(transaction, spec));
        let service = created.expect("the service is valid");
        self.describe(millis, cause, Fact::ServiceCreated { service })
    }

    /// A task is created and assigned immediately.
    pub(super) fn task(
        &mut self,
        millis: u64,
        cause: u64,
        task: u32,
        slot: u32,
        node: u32,
        desired: TaskState,
    ) {
        let task = TaskId(task);
        let service = Some(ServiceId(0));
        let slot = Slot(slot);
        let created =
            self.describe(millis, cause, Fact::TaskCreated { task, service, slot, node: None, desired });
        self.describe(millis + 50, created, Fact::TaskAssigned { task, node: NodeId(node) });
    }

    pub(super) fn state(
        &mut self,
        millis: u64,
        cause: u64,
        task: u32,
        from: TaskState,
        to: TaskState,
        err: &str,
    ) -> u64 {
        let message = "".into();
        let err = err.to_owned().into();
        self.describe(millis, cause, Fact::TaskState { task: TaskId(task), from, to, message, err })
    }

    pub(super) fn desired(&mut self, millis: u64, cause: u64, task: u32, to: TaskState) -> u64 {
        self.describe(millis, cause, Fact::TaskDesired { task: TaskId(task), from: TaskState::Running, to })
    }

    pub(super) fn end(mut self, millis: u64) -> Recording {
        self.metrics.instant_over(self.now);
        let ended = SimTime::from_millis(millis);
        let measurements = self.metrics.read(ended, Totals { entries: 31, messages: 420, tallies: &[] });
        let (objects, origins) = self.metrics.into_parts();
        let progress = Vec::new();
        let specs = SpecHistory::default();
        Recording {
            facts: self.facts,
            specs,
            progress,
            census: objects,
            origins,
            measurements,
            tallies: Vec::new(),
            ended,
            setup: Arc::default(),
            details: Vec::new(),
        }
    }
}
