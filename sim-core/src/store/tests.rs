//! Transactions on a store without replication.
use std::sync::Arc;

use super::*;
use crate::kernel::SimTime;
use crate::model::spec::PortConfig;
use crate::model::{EndpointSpec, FactId, ServiceSpec, TaskSpec, TaskState};

struct Fixture {
    store: Store,
    ids: Ids,
    version: u64,
}

impl Fixture {
    fn new() -> Self {
        Fixture { store: Store::default(), ids: Ids::default(), version: 0 }
    }

    fn commit<R>(
        &mut self,
        work: impl FnOnce(&mut Transaction<'_>) -> Result<R, StoreError>,
    ) -> Result<R, StoreError> {
        let now = SimTime::from_secs(self.version);
        let mut transaction = Transaction::new(&mut self.store, &mut self.ids, now, self.version, FactId(0));
        let result = work(&mut transaction);
        let changes = transaction.into_changes();
        if result.is_ok() {
            self.store.apply(&changes);
            self.version += 1;
        }
        assert_eq!(self.store.sum(), self.store.recounted_sum(&mut KnownHashes::default()));
        result
    }

    fn create(&mut self) -> TaskId {
        self.commit(|transaction| {
            let id = transaction.mint_task();
            transaction.create_task(Task::new(id, Arc::new(TaskSpec::default()), transaction.now()))?;
            Ok(id)
        })
        .expect("a new id")
    }
}

#[test]
fn sto_001_a_failing_transaction_leaves_nothing() {
    // STO-001
    let mut fixture = Fixture::new();
    let before = fixture.store.sum();
    let result: Result<(), _> = fixture.commit(|transaction| {
        let id = transaction.mint_task();
        transaction.create_task(Task::new(id, Arc::default(), transaction.now()))?;
        Err(StoreError::NotExist)
    });
    assert_eq!(result, Err(StoreError::NotExist));
    assert_eq!((fixture.store.task_count(), fixture.store.sum()), (0, before));
}

#[test]
fn sto_002_a_stale_version_is_refused() {
    // STO-002
    let mut fixture = Fixture::new();
    fixture.create();
    let id = fixture.create();
    let stale = Task::clone(fixture.store.task(id).unwrap());
    fixture
        .commit(|transaction| {
            transaction.update_task(Task { desired_state: TaskState::Shutdown, ..stale.clone() })
        })
        .unwrap();
    let error = fixture.commit(|transaction| transaction.update_task(stale)).unwrap_err();
    assert_eq!(error.to_string(), "update out of sequence");
    let current = Task::clone(fixture.store.task(id).unwrap());
    fixture.commit(|transaction| transaction.update_task(current)).unwrap();
}

#[test]
fn sto_003_times_of_creation_and_update() {
    // STO-003
    let mut fixture = Fixture::new();
    fixture.create();
    let id = fixture.create();
    let created = fixture.store.task(id).unwrap().meta;
    assert_eq!(created.created_at, created.updated_at);
    let task = Task::clone(fixture.store.task(id).unwrap());
    fixture.commit(|transaction| transaction.update_task(task)).unwrap();
    let updated = fixture.store.task(id).unwrap().meta;
    assert_eq!(updated.created_at, created.created_at);
    assert!(updated.updated_at > created.updated_at);
}

#[test]
fn indexes_follow_the_tasks() {
    let mut fixture = Fixture::new();
    let id = fixture.create();
    let mut task = Task::clone(fixture.store.task(id).unwrap());
    task.node = Some(NodeId(3));
    fixture.commit(|transaction| transaction.update_task(task)).unwrap();
    assert_eq!(fixture.store.tasks_of_node(NodeId(3)).count(), 1);
    fixture.commit(|transaction| transaction.delete_task(id)).unwrap();
    assert_eq!(fixture.store.tasks_of_node(NodeId(3)).count(), 0);
    assert!(fixture.store.task(id).is_none());
}

#[test]
fn a_service_is_found_by_the_ports_that_it_publishes_now() {
    let publishing = |ports: &[u16]| {
        let port = |number: &u16| PortConfig { published_port: *number, ..PortConfig::default() };
        let endpoint = EndpointSpec { ports: ports.iter().map(port).collect(), ..EndpointSpec::default() };
        Arc::new(ServiceSpec { endpoint: Some(endpoint), ..ServiceSpec::replicated("web", "nginx", 1) })
    };
    let mut fixture = Fixture::new();
    let id = fixture
        .commit(|transaction| {
            let id = transaction.mint_service();
            transaction.create_service(Service::new(id, publishing(&[80, 0, 443])))?;
            Ok(id)
        })
        .unwrap();
    let on_port = |fixture: &Fixture, port| -> Vec<ServiceId> {
        fixture.store.services_on_port(TransportProtocol::Tcp, port).collect()
    };
    assert_eq!((on_port(&fixture, 80), on_port(&fixture, 443)), (vec![id], vec![id]));
    assert_eq!(on_port(&fixture, 0), [], "a port without a number is not published yet");
    assert_eq!(fixture.store.services_on_port(TransportProtocol::Udp, 80).count(), 0);

    let service = Service::clone(fixture.store.service(id).unwrap());
    let moved = Service { spec: publishing(&[443, 8080]), ..service };
    fixture.commit(|transaction| transaction.update_service(moved)).unwrap();
    assert_eq!([80, 443, 8080].map(|port| on_port(&fixture, port).len()), [0, 1, 1]);
    fixture.commit(|transaction| transaction.delete_service(id)).unwrap();
    assert_eq!([80, 443, 8080].map(|port| on_port(&fixture, port).len()), [0, 0, 0]);
}

#[test]
fn missing_and_duplicate_objects_have_their_own_errors() {
    let mut fixture = Fixture::new();
    let id = fixture.create();
    let again = fixture
        .commit(|transaction| transaction.create_task(Task::new(id, Arc::default(), transaction.now())));
    assert_eq!(again.unwrap_err().to_string(), "object already exists");
    let missing = fixture.commit(|transaction| transaction.delete_task(TaskId(77)));
    assert_eq!(missing.unwrap_err().to_string(), "object does not exist");
}

proptest::proptest! {
    #[test]
    fn the_index_of_jobs_agrees_with_a_look_at_all_tasks(
        steps in proptest::collection::vec((0..12_usize, 0..6_u32, 0..2_u64, 0..5_usize), 0..60),
    ) {
        const STATES: [TaskState; 3] = [TaskState::Running, TaskState::Complete, TaskState::Failed];
        let (mut store, job) = (Store::default(), ServiceId(0));
        for (number, slot, iteration, change) in steps {
            let old = store.task(TaskId(number as u32)).cloned();
            let mut task = old.as_deref().cloned().unwrap_or_else(|| Task {
                service: Some(job),
                slot: Slot(slot),
                job_iteration: Some(iteration),
                desired_state: TaskState::Complete,
                ..Task::new(TaskId(number as u32), Arc::new(TaskSpec::default()), SimTime::ZERO)
            });
            match STATES.get(change) {
                Some(state) => task.status.state = *state,
                None => task.desired_state = TaskState::Shutdown,
            }
            let new = (change < 4 || old.is_none()).then(|| Arc::new(task));
            store.put_task(&old, &new);
            let is_complete = |task: &&Arc<Task>| task.status.state == TaskState::Complete;
            let is_open = |task: &&Arc<Task>| {
                !is_complete(task) && (task.status.state <= TaskState::Running || task.desired_state == TaskState::Complete)
            };
            assert!(store.open_tasks_of_job(job).eq(store.tasks_of_service(job).filter(is_open)));
            let completed = || store.tasks_of_service(job).filter(is_complete).filter(|task| task.job_iteration == Some(0));
            let indexed = store.completed_tasks(job, 0).cloned().unwrap_or_default();
            assert_eq!(indexed.count(), completed().count() as u64);
            assert!(indexed.gaps(8).eq((0..8).map(Slot).filter(|slot| completed().all(|task| task.slot != *slot))));
        }
    }
}

#[test]
fn hashes_do_not_depend_on_when_they_are_read() {
    let (mut fixture, mut unread) = (Fixture::new(), Store::default());
    // Enough changes that the store which is not read has to hash some on the way.
    for _ in 0..50 {
        let mut transaction =
            Transaction::new(&mut fixture.store, &mut fixture.ids, SimTime::ZERO, 0, FactId(0));
        for _ in 0..CHANGES_PER_TRANSACTION_MAX {
            let task = Task::new(transaction.mint_task(), Arc::default(), SimTime::ZERO);
            transaction.create_task(task).expect("a new id");
        }
        let (changes, before) = (transaction.into_changes(), fixture.store.chain());
        fixture.store.apply(&changes);
        unread.apply(&changes);
        assert_ne!(fixture.store.chain(), before);
    }
    assert_eq!(unread.chain(), fixture.store.chain());
    assert_eq!(unread.sum(), unread.recounted_sum(&mut KnownHashes::default()));
}
