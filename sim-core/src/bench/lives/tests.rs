//! The properties in random lives, and the lives in which SwarmKit does less than one would expect.
use super::*;
use crate::model::FailureAction;

proptest! {
    #![proptest_config(ProptestConfig { cases: 32, ..ProptestConfig::default() })]

    #[test]
    fn every_write_is_permitted(plan in lives()) {
        states_move_forward(&plan)?;
    }

    #[test]
    fn a_slot_has_no_more_than_its_surplus(plan in lives()) {
        surplus_is_bounded(&plan)?;
    }

    #[test]
    fn old_tasks_are_kept_up_to_the_limit(plan in lives()) {
        history_is_bounded(&plan)?;
    }

    #[test]
    fn an_update_ends_or_says_what_it_waits_for(plan in lives()) {
        updates_say_what_they_wait_for(&plan)?;
    }

    #[test]
    fn healed_and_left_alone_every_service_recovers(plan in lives()) {
        services_recover(&plan)?;
    }

    #[test]
    fn a_commit_that_says_nothing_changes_nothing(plan in lives()) {
        needless_commits_change_nothing(&plan)?;
    }
}

const SERVICE: PlannedService = PlannedService {
    is_global: false,
    replicas: 1,
    starts_first: false,
    parallelism: 0,
    delay_ms: 0,
    monitor_ms: 0,
    failure_action: FailureAction::Pause,
    tolerates_half: false,
    restart_delay_ms: 0,
    max_attempts: 0,
};

const ROLLS_BACK: PlannedService =
    PlannedService { parallelism: 1, delay_ms: 500, failure_action: FailureAction::Rollback, ..SERVICE };

/// A life on two nodes. Each change follows the one before after some milliseconds.
fn plan(services: &[PlannedService], changes: &[(u64, PlannedChange)]) -> LifePlan {
    let happenings = changes.iter().map(|&(after_ms, wish)| PlannedEvent { after_ms, wish }).collect();
    LifePlan { nodes: 2, history: 0, services: services.to_vec(), happenings }
}

/// The number of running tasks of the first service, and the state of its update.
fn first_service(life: &Life<'_>) -> (usize, Option<UpdateState>) {
    let service = life.store().services().next().expect("every plan has a service");
    let running = life.store().tasks_of_service(service.id).filter(|task| is_running(task)).count();
    (running, service.update_status.as_ref().map(|status| status.state))
}

#[test]
fn slots_that_were_given_up_can_displace_the_one_that_runs() -> Result<(), TestCaseError> {
    let plan = plan(
        &[PlannedService { max_attempts: 2, ..SERVICE }, SERVICE],
        &[
            (10, PlannedChange::Image { service: 0, kind: ImageKind::Fails }),
            (10, PlannedChange::Scale { service: 0, replicas: 3 }),
            (1300, PlannedChange::Image { service: 0, kind: ImageKind::Good }),
            (10, PlannedChange::Scale { service: 0, replicas: 1 }),
        ],
    );
    let mut life = Life::new(&plan);
    life.play(|_| Ok(()))?;
    assert_eq!(first_service(&life), (1, None));
    life.heal();
    life.pass(AFTERLIFE);
    assert_eq!(first_service(&life), (0, Some(UpdateState::Paused)));
    services_recover(&plan)
}

#[test]
fn a_rollback_of_a_global_service_never_ends_if_all_nodes_are_paused() -> Result<(), TestCaseError> {
    let pause = |node| PlannedChange::Availability { node, availability: Availability::Pause };
    let plan = plan(
        &[PlannedService { is_global: true, ..SERVICE }],
        &[
            (1000, PlannedChange::Image { service: 0, kind: ImageKind::Good }),
            (9000, pause(0)),
            (10, pause(1)),
            (10, PlannedChange::RollBack { service: 0 }),
        ],
    );
    let mut life = Life::new(&plan);
    life.play(|_| Ok(()))?;
    assert_eq!(first_service(&life), (2, Some(UpdateState::RollbackStarted)));
    updates_say_what_they_wait_for(&plan)?;
    services_recover(&plan)
}

/// UPD-033
#[test]
fn an_updater_that_outlives_a_manual_rollback_cannot_roll_back() -> Result<(), TestCaseError> {
    let service = PlannedService { is_global: true, ..ROLLS_BACK };
    let changes = [
        (10, PlannedChange::Image { service: 0, kind: ImageKind::Fails }),
        // An update that changes nothing, so that the previous spec equals the present one.
        (10, PlannedChange::Scale { service: 0, replicas: 0 }),
        (10, PlannedChange::RollBack { service: 0 }),
    ];
    let plan = LifePlan { nodes: 4, ..plan(&[service], &changes) };
    let mut life = Life::new(&plan);
    life.play(|_| Ok(()))?;
    assert_eq!(first_service(&life).1, Some(UpdateState::RollbackStarted));
    updates_say_what_they_wait_for(&plan)
}

#[test]
fn an_automatic_rollback_to_an_equal_spec_starts_no_updater() -> Result<(), TestCaseError> {
    let service = PlannedService { is_global: true, starts_first: true, ..ROLLS_BACK };
    let changes = [
        (10, PlannedChange::Image { service: 0, kind: ImageKind::Fails }),
        (10, PlannedChange::Force { service: 0 }),
        (1300, PlannedChange::RollBack { service: 0 }),
        (10, PlannedChange::Scale { service: 0, replicas: 0 }),
    ];
    let plan = LifePlan { nodes: 4, ..plan(&[service], &changes) };
    let mut life = Life::new(&plan);
    life.play(|_| Ok(()))?;
    assert_eq!(first_service(&life).1, Some(UpdateState::RollbackStarted));
    updates_say_what_they_wait_for(&plan)
}

#[test]
fn no_needless_commit_is_made_just_before_a_task_ends() -> Result<(), TestCaseError> {
    let changes = [
        (500, PlannedChange::Scale { service: 0, replicas: 3 }),
        (10, PlannedChange::Image { service: 0, kind: ImageKind::Ends }),
        (90_000, PlannedChange::RollBack { service: 1 }),
        (1001, PlannedChange::RollBack { service: 1 }),
    ];
    let plan = LifePlan { nodes: 3, ..plan(&[PlannedService { replicas: 2, ..SERVICE }, SERVICE], &changes) };
    needless_commits_change_nothing(&plan)
}

#[test]
fn a_calm_life_gets_its_needless_commit() {
    let plan = plan(&[SERVICE], &[(5_000, PlannedChange::Label { service: 0 })]);
    let mut life = Life::new(&plan);
    let version = |life: &Life<'_>| life.store().cluster().map(|cluster| cluster.meta.version);
    let before = version(&life);
    life.wait_noisily_for(&plan.happenings[0]);
    assert!(version(&life) > before);
}
