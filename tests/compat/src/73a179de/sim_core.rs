//! Every public item of `sim_core`. Written by `pin_api.py`; never change it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)] struct Own;
use sim_core::bench as _;
use sim_core::bench::lives as _;
use sim_core::bench::lives::PREPARE as _;
const _: () = { fn f() { let _: sim_core::kernel::time::SimDuration = sim_core::bench::lives::PREPARE; } };
use sim_core::bench::lives::START as _;
const _: () = { fn f() { let _: sim_core::kernel::time::SimDuration = sim_core::bench::lives::START; } };
use sim_core::bench::lives::AFTERLIFE as _;
const _: () = { fn f() { let _: sim_core::kernel::time::SimDuration = sim_core::bench::lives::AFTERLIFE; } };
use sim_core::bench::lives::Life as _;
const _: () = { fn f<'a>(a0: &'a sim_core::bench::lives::LifePlan) { let _: sim_core::bench::lives::Life<'a> = <sim_core::bench::lives::Life<'a>>::new(a0); } };
const _: () = { fn f<'a>(a0: &'a sim_core::bench::lives::LifePlan, a1: impl Into<sim_core::policy::SharedPolicy>) { let _: sim_core::bench::lives::Life<'a> = <sim_core::bench::lives::Life<'a>>::with_policy(a0, a1); } };
const _: () = { fn f<'a>(a0: &sim_core::bench::lives::Life<'a>) { let _: &sim_core::bench::Store = <sim_core::bench::lives::Life<'a>>::store(a0); } };
const _: () = { fn f<'a>(a0: &sim_core::bench::lives::Life<'a>) { let _: sim_core::kernel::time::SimTime = <sim_core::bench::lives::Life<'a>>::now(a0); } };
const _: () = { fn f<'a>(a0: &sim_core::bench::lives::Life<'a>) { let _: sim_core::kernel::time::SimTime = <sim_core::bench::lives::Life<'a>>::leads_since(a0); } };
const _: () = { fn f<'a>(a0: &sim_core::bench::lives::Life<'a>, a1: sim_core::model::ids::ServiceId) { let _: Option<sim_core::UpdateWaits> = <sim_core::bench::lives::Life<'a>>::update_waits(a0, a1); } };
const _: () = { fn f<'a>(a0: &sim_core::bench::lives::Life<'a>, a1: sim_core::model::ids::TaskId) { let _: Option<(sim_core::model::task::TaskState, sim_core::model::task::TaskState)> = <sim_core::bench::lives::Life<'a>>::seen(a0, a1); } };
const _: () = { fn f<'a>(a0: &sim_core::bench::lives::Life<'a>, a1: sim_core::model::ids::ServiceId) { let _: u64 = <sim_core::bench::lives::Life<'a>>::changes_now(a0, a1); } };
const _: () = { fn f<'a>(a0: &mut sim_core::bench::lives::Life<'a>, a1: impl FnMut(&sim_core::bench::lives::Life<'_>) -> std::result::Result<(), proptest::test_runner::TestCaseError>) { let _: std::result::Result<(), proptest::test_runner::TestCaseError> = <sim_core::bench::lives::Life<'a>>::play(a0, a1); } };
const _: () = { fn f<'a>(a0: &mut sim_core::bench::lives::Life<'a>, a1: sim_core::kernel::time::SimDuration) { let _: () = <sim_core::bench::lives::Life<'a>>::pass(a0, a1); } };
const _: () = { fn f<'a>(a0: &mut sim_core::bench::lives::Life<'a>, a1: &sim_core::bench::lives::PlannedEvent) { let _: () = <sim_core::bench::lives::Life<'a>>::wait_for(a0, a1); } };
const _: () = { fn f<'a>(a0: &mut sim_core::bench::lives::Life<'a>, a1: &sim_core::bench::lives::PlannedEvent) { let _: () = <sim_core::bench::lives::Life<'a>>::happens(a0, a1); } };
const _: () = { fn f<'a>(a0: &mut sim_core::bench::lives::Life<'a>) { let _: () = <sim_core::bench::lives::Life<'a>>::heal(a0); } };
const _: () = { trait Has<'x, 'a>: Send {} impl<'x, 'a> Has<'x, 'a> for sim_core::bench::lives::Life<'a> {} };
const _: () = { trait Has<'x, 'a>: Sync {} impl<'x, 'a> Has<'x, 'a> for sim_core::bench::lives::Life<'a> {} };
const _: () = { trait Has<'x, 'a>: Unpin {} impl<'x, 'a> Has<'x, 'a> for sim_core::bench::lives::Life<'a> {} };
use sim_core::bench::lives::recovery_bound as _;
const _: () = { fn f(a0: &sim_core::bench::lives::Life<'_>) { let _: sim_core::kernel::time::SimDuration = sim_core::bench::lives::recovery_bound(a0); } };
use sim_core::bench::lives::ImageKind as _;
const _: () = { fn f(v: &sim_core::bench::lives::ImageKind) { match v {
    sim_core::bench::lives::ImageKind::Good {  } => {  }
    sim_core::bench::lives::ImageKind::Fails {  } => {  }
    sim_core::bench::lives::ImageKind::Missing {  } => {  }
    sim_core::bench::lives::ImageKind::Ends {  } => {  }
    sim_core::bench::lives::ImageKind::Slow {  } => {  }
} } };
implements!(sim_core::bench::lives::ImageKind: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use sim_core::bench::lives::LifePlan as _;
const _: () = { fn f(v: &sim_core::bench::lives::LifePlan) { let sim_core::bench::lives::LifePlan { nodes: f0, history: f1, services: f2, happenings: f3 } = v; let _: &usize = f0; let _: &u64 = f1; let _: &Vec<sim_core::bench::lives::PlannedService> = f2; let _: &Vec<sim_core::bench::lives::PlannedEvent> = f3; } };
implements!(sim_core::bench::lives::LifePlan: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
use sim_core::bench::lives::PlannedChange as _;
const _: () = { fn f(v: &sim_core::bench::lives::PlannedChange) { match v {
    sim_core::bench::lives::PlannedChange::Image { service: f0, kind: f1 } => { let _: &usize = f0; let _: &sim_core::bench::lives::ImageKind = f1; }
    sim_core::bench::lives::PlannedChange::Scale { service: f0, replicas: f1 } => { let _: &usize = f0; let _: &u64 = f1; }
    sim_core::bench::lives::PlannedChange::Label { service: f0 } => { let _: &usize = f0; }
    sim_core::bench::lives::PlannedChange::Force { service: f0 } => { let _: &usize = f0; }
    sim_core::bench::lives::PlannedChange::RollBack { service: f0 } => { let _: &usize = f0; }
    sim_core::bench::lives::PlannedChange::Node { node: f0, is_ready: f1 } => { let _: &usize = f0; let _: &bool = f1; }
    sim_core::bench::lives::PlannedChange::Availability { node: f0, availability: f1 } => { let _: &usize = f0; let _: &sim_core::model::node::Availability = f1; }
    sim_core::bench::lives::PlannedChange::Fail { task: f0 } => { let _: &usize = f0; }
    sim_core::bench::lives::PlannedChange::NewLeader {  } => {  }
} } };
implements!(sim_core::bench::lives::PlannedChange: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug);
use sim_core::bench::lives::PlannedEvent as _;
const _: () = { fn f(v: &sim_core::bench::lives::PlannedEvent) { let sim_core::bench::lives::PlannedEvent { after_ms: f0, wish: f1 } = v; let _: &u64 = f0; let _: &sim_core::bench::lives::PlannedChange = f1; } };
implements!(sim_core::bench::lives::PlannedEvent: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug);
use sim_core::bench::lives::PlannedService as _;
const _: () = { fn f(v: &sim_core::bench::lives::PlannedService) { let sim_core::bench::lives::PlannedService { is_global: f0, replicas: f1, starts_first: f2, parallelism: f3, delay_ms: f4, monitor_ms: f5, failure_action: f6, tolerates_half: f7, restart_delay_ms: f8, max_attempts: f9 } = v; let _: &bool = f0; let _: &u64 = f1; let _: &bool = f2; let _: &u64 = f3; let _: &u64 = f4; let _: &u64 = f5; let _: &sim_core::model::spec::FailureAction = f6; let _: &bool = f7; let _: &u64 = f8; let _: &u64 = f9; } };
implements!(sim_core::bench::lives::PlannedService: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug);
use sim_core::bench::lives::lives as _;
const _: () = { fn f() { let _: _ = sim_core::bench::lives::lives(); } };
use sim_core::bench::lives::REAPER_INTERVAL as _;
const _: () = { fn f() { let _: sim_core::kernel::time::SimDuration = sim_core::bench::lives::REAPER_INTERVAL; } };
use sim_core::bench::lives::states_move_forward as _;
const _: () = { fn f(a0: &sim_core::bench::lives::LifePlan) { let _: std::result::Result<(), proptest::test_runner::TestCaseError> = sim_core::bench::lives::states_move_forward(a0); } };
use sim_core::bench::lives::surplus_is_bounded as _;
const _: () = { fn f(a0: &sim_core::bench::lives::LifePlan) { let _: std::result::Result<(), proptest::test_runner::TestCaseError> = sim_core::bench::lives::surplus_is_bounded(a0); } };
use sim_core::bench::lives::history_is_bounded as _;
const _: () = { fn f(a0: &sim_core::bench::lives::LifePlan) { let _: std::result::Result<(), proptest::test_runner::TestCaseError> = sim_core::bench::lives::history_is_bounded(a0); } };
use sim_core::bench::lives::updates_say_what_they_wait_for as _;
const _: () = { fn f(a0: &sim_core::bench::lives::LifePlan) { let _: std::result::Result<(), proptest::test_runner::TestCaseError> = sim_core::bench::lives::updates_say_what_they_wait_for(a0); } };
use sim_core::bench::lives::services_recover as _;
const _: () = { fn f(a0: &sim_core::bench::lives::LifePlan) { let _: std::result::Result<(), proptest::test_runner::TestCaseError> = sim_core::bench::lives::services_recover(a0); } };
use sim_core::bench::lives::services_recover_with_policy as _;
const _: () = { fn f(a0: &sim_core::bench::lives::LifePlan, a1: impl Into<sim_core::policy::SharedPolicy>) { let _: std::result::Result<(), proptest::test_runner::TestCaseError> = sim_core::bench::lives::services_recover_with_policy(a0, a1); } };
use sim_core::bench::lives::needless_commits_change_nothing as _;
const _: () = { fn f(a0: &sim_core::bench::lives::LifePlan) { let _: std::result::Result<(), proptest::test_runner::TestCaseError> = sim_core::bench::lives::needless_commits_change_nothing(a0); } };
use sim_core::bench::lives::Plan as _;
const _: () = { fn f(v: &sim_core::bench::lives::Plan) { let _: &(sim_core::bench::lives::LifePlan) = v; } };
use sim_core::bench::lives::Happening as _;
const _: () = { fn f(v: &sim_core::bench::lives::Happening) { let _: &(sim_core::bench::lives::PlannedEvent) = v; } };
use sim_core::bench::lives::Wish as _;
const _: () = { fn f(v: &sim_core::bench::lives::Wish) { let _: &(sim_core::bench::lives::PlannedChange) = v; } };
use sim_core::bench::properties as _;
use sim_core::bench::properties::host_ports_are_unique as _;
const _: () = { fn f(a0: &sim_core::bench::Store) { let _: std::result::Result<(), proptest::test_runner::TestCaseError> = sim_core::bench::properties::host_ports_are_unique(a0); } };
use sim_core::bench::properties::limits_of_replicas_are_kept as _;
const _: () = { fn f(a0: &sim_core::bench::Store) { let _: std::result::Result<(), proptest::test_runner::TestCaseError> = sim_core::bench::properties::limits_of_replicas_are_kept(a0); } };
use sim_core::bench::properties::nothing_is_spent_twice as _;
const _: () = { fn f(a0: &sim_core::bench::Store) { let _: std::result::Result<(), proptest::test_runner::TestCaseError> = sim_core::bench::properties::nothing_is_spent_twice(a0); } };
use sim_core::bench::properties::Scene as _;
const _: () = { fn f(v: &sim_core::bench::properties::Scene) { let sim_core::bench::properties::Scene { nodes: f0, services: f1, residents: f2, events: f3 } = v; let _: &Vec<sim_core::bench::properties::SceneNode> = f0; let _: &Vec<sim_core::bench::properties::SceneService> = f1; let _: &Vec<(usize, usize, bool)> = f2; let _: &Vec<sim_core::bench::properties::SceneEvent> = f3; } };
implements!(sim_core::bench::properties::Scene: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
use sim_core::bench::properties::SceneEvent as _;
const _: () = { fn f(v: &sim_core::bench::properties::SceneEvent) { match v {
    sim_core::bench::properties::SceneEvent::Create { service: f0, count: f1 } => { let _: &usize = f0; let _: &u32 = f1; }
    sim_core::bench::properties::SceneEvent::CreateOn { service: f0, node: f1 } => { let _: &usize = f0; let _: &usize = f1; }
    sim_core::bench::properties::SceneEvent::End { task: f0, fails: f1 } => { let _: &usize = f0; let _: &bool = f1; }
    sim_core::bench::properties::SceneEvent::Stop { task: f0 } => { let _: &usize = f0; }
    sim_core::bench::properties::SceneEvent::Delete { task: f0 } => { let _: &usize = f0; }
    sim_core::bench::properties::SceneEvent::Node { node: f0, ready: f1, availability: f2 } => { let _: &usize = f0; let _: &bool = f1; let _: &sim_core::model::node::Availability = f2; }
    sim_core::bench::properties::SceneEvent::Join { 0: f0 } => { let _: &sim_core::bench::properties::SceneNode = f0; }
    sim_core::bench::properties::SceneEvent::Wait { minutes: f0 } => { let _: &u64 = f0; }
} } };
implements!(sim_core::bench::properties::SceneEvent: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug);
use sim_core::bench::properties::SceneNode as _;
const _: () = { fn f(v: &sim_core::bench::properties::SceneNode) { let sim_core::bench::properties::SceneNode { ready: f0, availability: f1, cpus: f2, memory: f3, gpus: f4, zone: f5, rack: f6, linux: f7 } = v; let _: &bool = f0; let _: &sim_core::model::node::Availability = f1; let _: &i64 = f2; let _: &i64 = f3; let _: &i64 = f4; let _: &Option<u8> = f5; let _: &Option<u8> = f6; let _: &bool = f7; } };
implements!(sim_core::bench::properties::SceneNode: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug);
use sim_core::bench::properties::SceneService as _;
const _: () = { fn f(v: &sim_core::bench::properties::SceneService) { let sim_core::bench::properties::SceneService { cpus: f0, memory: f1, gpus: f2, zone: f3, levels: f4, max_replicas: f5, port: f6, linux_only: f7, versioned: f8 } = v; let _: &i64 = f0; let _: &i64 = f1; let _: &i64 = f2; let _: &Option<(bool, u8)> = f3; let _: &usize = f4; let _: &u64 = f5; let _: &Option<u16> = f6; let _: &bool = f7; let _: &bool = f8; } };
implements!(sim_core::bench::properties::SceneService: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug);
use sim_core::bench::properties::events as _;
const _: () = { fn f() { let _: _ = sim_core::bench::properties::events(); } };
use sim_core::bench::properties::nodes as _;
const _: () = { fn f() { let _: _ = sim_core::bench::properties::nodes(); } };
use sim_core::bench::properties::roomy_scenes as _;
const _: () = { fn f() { let _: _ = sim_core::bench::properties::roomy_scenes(); } };
use sim_core::bench::properties::scenes as _;
const _: () = { fn f() { let _: _ = sim_core::bench::properties::scenes(); } };
use sim_core::bench::properties::scenes_from_nothing as _;
const _: () = { fn f() { let _: _ = sim_core::bench::properties::scenes_from_nothing(); } };
use sim_core::bench::properties::services as _;
const _: () = { fn f() { let _: _ = sim_core::bench::properties::services(); } };
use sim_core::bench::properties::SchedulerUnderTest as _;
const _: () = { fn f() { let _: sim_core::bench::properties::SchedulerUnderTest = <sim_core::bench::properties::SchedulerUnderTest>::swarmkit(); } };
const _: () = { fn f(a0: impl Into<sim_core::policy::SharedPolicy>) { let _: sim_core::bench::properties::SchedulerUnderTest = <sim_core::bench::properties::SchedulerUnderTest>::with_policy(a0); } };
const _: () = { fn f(a0: sim_core::bench::properties::SchedulerUnderTest, a1: u64) { let _: sim_core::bench::properties::SchedulerUnderTest = <sim_core::bench::properties::SchedulerUnderTest>::seeded_ties(a0, a1); } };
const _: () = { fn f(a0: sim_core::bench::properties::SchedulerUnderTest, a1: &sim_core::bench::LoopSettings) { let _: sim_core::bench::properties::SchedulerUnderTest = <sim_core::bench::properties::SchedulerUnderTest>::settings(a0, a1); } };
const _: () = { fn f(a0: &sim_core::bench::properties::SchedulerUnderTest, a1: &sim_core::bench::properties::Scene, a2: impl FnMut(&sim_core::bench::Store) -> std::result::Result<(), proptest::test_runner::TestCaseError>) { let _: std::result::Result<(), proptest::test_runner::TestCaseError> = <sim_core::bench::properties::SchedulerUnderTest>::always(a0, a1, a2); } };
const _: () = { fn f(a0: &sim_core::bench::properties::SchedulerUnderTest, a1: &sim_core::bench::properties::Scene) { let _: std::result::Result<(), proptest::test_runner::TestCaseError> = <sim_core::bench::properties::SchedulerUnderTest>::is_sound(a0, a1); } };
const _: () = { fn f(a0: &sim_core::bench::properties::SchedulerUnderTest, a1: &sim_core::bench::properties::Scene) { let _: std::result::Result<(), proptest::test_runner::TestCaseError> = <sim_core::bench::properties::SchedulerUnderTest>::refuses_only_without_room(a0, a1); } };
const _: () = { fn f(a0: &sim_core::bench::properties::SchedulerUnderTest, a1: &sim_core::bench::properties::Scene) { let _: std::result::Result<(), proptest::test_runner::TestCaseError> = <sim_core::bench::properties::SchedulerUnderTest>::never_moves_a_task(a0, a1); } };
const _: () = { fn f(a0: &sim_core::bench::properties::SchedulerUnderTest, a1: &sim_core::bench::properties::Scene) { let _: std::result::Result<(), proptest::test_runner::TestCaseError> = <sim_core::bench::properties::SchedulerUnderTest>::spreads_evenly(a0, a1); } };
implements!(sim_core::bench::properties::SchedulerUnderTest: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default);
use sim_core::bench::properties::always as _;
const _: () = { fn f(a0: &sim_core::bench::properties::Scene, a1: &sim_core::bench::LoopSettings, a2: impl FnMut(&sim_core::bench::Store) -> std::result::Result<(), proptest::test_runner::TestCaseError>) { let _: std::result::Result<(), proptest::test_runner::TestCaseError> = sim_core::bench::properties::always(a0, a1, a2); } };
use sim_core::bench::properties::is_sound as _;
const _: () = { fn f(a0: &sim_core::bench::properties::Scene, a1: &sim_core::bench::LoopSettings) { let _: std::result::Result<(), proptest::test_runner::TestCaseError> = sim_core::bench::properties::is_sound(a0, a1); } };
use sim_core::bench::properties::never_moves_a_task as _;
const _: () = { fn f(a0: &sim_core::bench::properties::Scene, a1: &sim_core::bench::LoopSettings) { let _: std::result::Result<(), proptest::test_runner::TestCaseError> = sim_core::bench::properties::never_moves_a_task(a0, a1); } };
use sim_core::bench::properties::spreads_evenly as _;
const _: () = { fn f(a0: &sim_core::bench::properties::Scene, a1: &sim_core::bench::LoopSettings) { let _: std::result::Result<(), proptest::test_runner::TestCaseError> = sim_core::bench::properties::spreads_evenly(a0, a1); } };
use sim_core::bench::properties::agrees_with_reference as _;
const _: () = { fn f(a0: &sim_core::bench::properties::Scene, a1: &sim_core::bench::LoopSettings) { let _: std::result::Result<(), proptest::test_runner::TestCaseError> = sim_core::bench::properties::agrees_with_reference(a0, a1); } };
use sim_core::bench::properties::does_not_depend_on_the_seed as _;
const _: () = { fn f(a0: &sim_core::bench::properties::Scene, a1: [u64; 2]) { let _: std::result::Result<(), proptest::test_runner::TestCaseError> = sim_core::bench::properties::does_not_depend_on_the_seed(a0, a1); } };
use sim_core::bench::GivenTask as _;
const _: () = { fn f(v: &sim_core::bench::GivenTask) { let sim_core::bench::GivenTask { runs_from: f0, runs_until: f1, listens_from: f2, ends: f3, .. } = v; let _: &Option<sim_core::kernel::time::SimTime> = f0; let _: &Option<sim_core::kernel::time::SimTime> = f1; let _: &Option<sim_core::kernel::time::SimTime> = f2; let _: &Option<sim_core::kernel::time::SimTime> = f3; } };
implements!(sim_core::bench::GivenTask: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default);
use sim_core::bench::ProxyBench as _;
const _: () = { fn f(a0: &sim_core::model::setup::Setup, a1: &sim_core::model::spec::ServiceSpec, a2: &sim_core::model::spec::ServiceSpec, a3: Vec<sim_core::bench::GivenTask>) { let _: Option<sim_core::bench::ProxyBench> = <sim_core::bench::ProxyBench>::new(a0, a1, a2, a3); } };
const _: () = { fn f(a0: &sim_core::bench::ProxyBench, a1: &[(sim_core::kernel::time::SimTime, sim_core::kernel::time::SimTime)], a2: Option<sim_core::kernel::time::SimTime>) { let _: sim_core::bench::ProxyReplay = <sim_core::bench::ProxyBench>::run(a0, a1, a2); } };
implements!(sim_core::bench::ProxyBench: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
use sim_core::bench::ProxyReplay as _;
const _: () = { fn f(v: &sim_core::bench::ProxyReplay) { let sim_core::bench::ProxyReplay { lists: f0, failures: f1, tally: f2, .. } = v; let _: &Vec<Vec<usize>> = f0; let _: &Vec<(sim_core::model::fact::RequestsFailed, Option<sim_core::model::fact::ProxyFailure>)> = f1; let _: &sim_core::traffic::Tally = f2; } };
implements!(sim_core::bench::ProxyReplay: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default);
use sim_core::bench::WaitingScheduler as _;
const _: () = { fn f<'a>(a0: &'a sim_core::bench::Store, a1: &sim_core::bench::LoopSettings) { let _: sim_core::bench::WaitingScheduler<'a> = <sim_core::bench::WaitingScheduler<'a>>::new(a0, a1); } };
const _: () = { fn f<'a>(a0: &mut sim_core::bench::WaitingScheduler<'a>) { let _: usize = <sim_core::bench::WaitingScheduler<'a>>::decide(a0); } };
const _: () = { trait Has<'x, 'a>: Send {} impl<'x, 'a> Has<'x, 'a> for sim_core::bench::WaitingScheduler<'a> {} };
const _: () = { trait Has<'x, 'a>: Sync {} impl<'x, 'a> Has<'x, 'a> for sim_core::bench::WaitingScheduler<'a> {} };
const _: () = { trait Has<'x, 'a>: Unpin {} impl<'x, 'a> Has<'x, 'a> for sim_core::bench::WaitingScheduler<'a> {} };
const _: () = { trait Has<'x, 'a>: std::panic::UnwindSafe {} impl<'x, 'a> Has<'x, 'a> for sim_core::bench::WaitingScheduler<'a> {} };
const _: () = { trait Has<'x, 'a>: std::panic::RefUnwindSafe {} impl<'x, 'a> Has<'x, 'a> for sim_core::bench::WaitingScheduler<'a> {} };
const _: () = { trait Has<'x, 'a>: std::fmt::Debug {} impl<'x, 'a> Has<'x, 'a> for sim_core::bench::WaitingScheduler<'a> {} };
use sim_core::bench::create_network as _;
const _: () = { fn f(a0: &mut sim_core::bench::Transaction<'_>, a1: sim_core::model::network::NetworkSpec) { let _: std::result::Result<sim_core::model::ids::NetworkId, sim_core::bench::ApiError> = sim_core::bench::create_network(a0, a1); } };
use sim_core::bench::create_service as _;
const _: () = { fn f(a0: &mut sim_core::bench::Transaction<'_>, a1: sim_core::model::spec::ServiceSpec) { let _: std::result::Result<sim_core::model::ids::ServiceId, sim_core::bench::ApiError> = sim_core::bench::create_service(a0, a1); } };
use sim_core::bench::inspect_nodes as _;
const _: () = { fn f(a0: &sim_core::bench::Store, a1: &[sim_core::bench::NodeQuery], a2: &sim_core::bench::MemberList, a3: u64) { let _: Vec<std::result::Result<sim_core::bench::NodeListing, sim_core::bench::ApiError>> = sim_core::bench::inspect_nodes(a0, a1, a2, a3); } };
use sim_core::bench::inspect_services as _;
const _: () = { fn f(a0: &sim_core::bench::Store, a1: &[String], a2: u64) { let _: Vec<std::result::Result<sim_core::bench::ServiceDetails, sim_core::bench::ApiError>> = sim_core::bench::inspect_services(a0, a1, a2); } };
use sim_core::bench::list_node_tasks as _;
const _: () = { fn f(a0: &sim_core::bench::Store, a1: &[sim_core::bench::NodeQuery], a2: &sim_core::bench::Filters, a3: u64) { let _: std::result::Result<sim_core::bench::TaskListing, sim_core::bench::ApiError> = sim_core::bench::list_node_tasks(a0, a1, a2, a3); } };
use sim_core::bench::list_nodes as _;
const _: () = { fn f(a0: &sim_core::bench::Store, a1: &sim_core::bench::Filters, a2: &sim_core::bench::MemberList, a3: u64) { let _: std::result::Result<Vec<sim_core::bench::NodeListing>, sim_core::bench::ApiError> = sim_core::bench::list_nodes(a0, a1, a2, a3); } };
use sim_core::bench::list_service_tasks as _;
const _: () = { fn f(a0: &sim_core::bench::Store, a1: &[String], a2: &sim_core::bench::Filters, a3: u64) { let _: std::result::Result<sim_core::bench::TaskListing, sim_core::bench::ApiError> = sim_core::bench::list_service_tasks(a0, a1, a2, a3); } };
use sim_core::bench::list_services as _;
const _: () = { fn f(a0: &sim_core::bench::Store, a1: &sim_core::bench::Filters, a2: u64) { let _: std::result::Result<Vec<sim_core::bench::ServiceListing>, sim_core::bench::ApiError> = sim_core::bench::list_services(a0, a1, a2); } };
use sim_core::bench::remove_network as _;
const _: () = { fn f(a0: &mut sim_core::bench::Transaction<'_>, a1: sim_core::model::ids::NetworkId) { let _: std::result::Result<(), sim_core::bench::ApiError> = sim_core::bench::remove_network(a0, a1); } };
use sim_core::bench::remove_node as _;
const _: () = { fn f(a0: &mut sim_core::bench::Transaction<'_>, a1: sim_core::model::ids::NodeId, a2: bool, a3: &sim_core::bench::MemberList) { let _: std::result::Result<(), sim_core::bench::ApiError> = sim_core::bench::remove_node(a0, a1, a2, a3); } };
use sim_core::bench::remove_service as _;
const _: () = { fn f(a0: &mut sim_core::bench::Transaction<'_>, a1: sim_core::model::ids::ServiceId) { let _: std::result::Result<(), sim_core::bench::ApiError> = sim_core::bench::remove_service(a0, a1); } };
use sim_core::bench::rollback_service as _;
const _: () = { fn f(a0: &mut sim_core::bench::Transaction<'_>, a1: sim_core::model::ids::ServiceId, a2: u64) { let _: std::result::Result<(), sim_core::bench::ApiError> = sim_core::bench::rollback_service(a0, a1, a2); } };
use sim_core::bench::service_status as _;
const _: () = { fn f(a0: &sim_core::bench::Store, a1: &std::sync::Arc<sim_core::model::service::Service>) { let _: sim_core::bench::ServiceListing = sim_core::bench::service_status(a0, a1); } };
use sim_core::bench::update_node as _;
const _: () = { fn f(a0: &mut sim_core::bench::Transaction<'_>, a1: sim_core::model::ids::NodeId, a2: u64, a3: sim_core::model::node::NodeSpec, a4: &sim_core::bench::MemberList) { let _: std::result::Result<(), sim_core::bench::ApiError> = sim_core::bench::update_node(a0, a1, a2, a3, a4); } };
use sim_core::bench::update_service as _;
const _: () = { fn f(a0: &mut sim_core::bench::Transaction<'_>, a1: sim_core::model::ids::ServiceId, a2: u64, a3: sim_core::model::spec::ServiceSpec) { let _: std::result::Result<(), sim_core::bench::ApiError> = sim_core::bench::update_service(a0, a1, a2, a3); } };
use sim_core::bench::LoopSettings as _;
const _: () = { fn f(v: &sim_core::bench::LoopSettings) { let sim_core::bench::LoopSettings { seed: f0, seeded_ties: f1, strategy: f2, manager: f3, leadership: f4, without_ports: f5, sabotage: f6, watchers_first: f7 } = v; let _: &u64 = f0; let _: &bool = f1; let _: &sim_core::model::setup::PlacementStrategy = f2; let _: &String = f3; let _: &u32 = f4; let _: &bool = f5; let _: &sim_core::model::sabotage::Sabotage = f6; let _: &bool = f7; } };
implements!(sim_core::bench::LoopSettings: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default);
use sim_core::bench::ApiError as _;
const _: () = { fn f(v: &sim_core::bench::ApiError) { match v {
    sim_core::bench::ApiError::Spec { 0: f0 } => { let _: &sim_core::bench::SpecError = f0; }
    sim_core::bench::ApiError::Constraint { 0: f0 } => { let _: &sim_core::model::constraint::ConstraintError = f0; }
    sim_core::bench::ApiError::Network { 0: f0 } => { let _: &sim_core::bench::NetworkError = f0; }
    sim_core::bench::ApiError::File { 0: f0 } => { let _: &_ = f0; }
    sim_core::bench::ApiError::AttachedToIngress { network: f0 } => { let _: &String = f0; }
    sim_core::bench::ApiError::NoIngressNetwork {  } => {  }
    sim_core::bench::ApiError::ServiceExists { name: f0 } => { let _: &String = f0; }
    sim_core::bench::ApiError::PortInUse { port: f0, name: f1, service: f2, host_published: f3 } => { let _: &u16 = f0; let _: &String = f1; let _: &sim_core::model::ids::ServiceId = f2; let _: &bool = f3; }
    sim_core::bench::ApiError::ServiceNotFound { 0: f0 } => { let _: &sim_core::model::ids::ServiceId = f0; }
    sim_core::bench::ApiError::ModeChange {  } => {  }
    sim_core::bench::ApiError::Rename {  } => {  }
    sim_core::bench::ApiError::NoPreviousSpec { 0: f0 } => { let _: &sim_core::model::ids::ServiceId = f0; }
    sim_core::bench::ApiError::NodeNotFound { 0: f0 } => { let _: &sim_core::model::ids::NodeId = f0; }
    sim_core::bench::ApiError::LastManager {  } => {  }
    sim_core::bench::ApiError::NotInMemberList {  } => {  }
    sim_core::bench::ApiError::QuorumLoss {  } => {  }
    sim_core::bench::ApiError::IsManager { 0: f0 } => { let _: &sim_core::model::ids::NodeId = f0; }
    sim_core::bench::ApiError::NodeNotDown { 0: f0 } => { let _: &sim_core::model::ids::NodeId = f0; }
    sim_core::bench::ApiError::NoCluster {  } => {  }
    sim_core::bench::ApiError::Store { 0: f0 } => { let _: &sim_core::bench::StoreError = f0; }
    sim_core::bench::ApiError::NotCommitted { 0: f0 } => { let _: &String = f0; }
    sim_core::bench::ApiError::NoSuch { kind: f0, reference: f1 } => { let _: &sim_core::bench::ObjectKind = f0; let _: &String = f1; }
    sim_core::bench::ApiError::Ambiguous { kind: f0, reference: f1, matches: f2 } => { let _: &sim_core::bench::ObjectKind = f0; let _: &String = f1; let _: &usize = f2; }
    sim_core::bench::ApiError::InvalidFilter { key: f0 } => { let _: &String = f0; }
    sim_core::bench::ApiError::InvalidFilterValue { key: f0, value: f1 } => { let _: &&'static str = f0; let _: &String = f1; }
    sim_core::bench::ApiError::Change { 0: f0 } => { let _: &sim_core::model::command::ChangeError = f0; }
    sim_core::bench::ApiError::NoSuchNodeLabel { label: f0 } => { let _: &String = f0; }
    sim_core::bench::ApiError::NoSuchService { reference: f0 } => { let _: &String = f0; }
    sim_core::bench::ApiError::SeveralServices { prefix: f0 } => { let _: &String = f0; }
} } };
const _: () = { fn f(a0: &sim_core::bench::ApiError, a1: u64) { let _: String = <sim_core::bench::ApiError>::message(a0, a1); } };
const _: () = { fn f(a0: &sim_core::bench::ApiError, a1: u64) { let _: String = <sim_core::bench::ApiError>::rpc_text(a0, a1); } };
implements!(sim_core::bench::ApiError: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + From<sim_core::bench::SpecError> + From<sim_core::model::constraint::ConstraintError> + From<sim_core::model::command::ChangeError> + From<sim_core::bench::StoreError> + From<sim_core::bench::NetworkError>);
use sim_core::bench::ApiRead as _;
const _: () = { fn f(v: &sim_core::bench::ApiRead) { match v {
    sim_core::bench::ApiRead::ListServices { 0: f0 } => { let _: &sim_core::bench::Filters = f0; }
    sim_core::bench::ApiRead::ListServiceTasks { services: f0, filters: f1 } => { let _: &Vec<String> = f0; let _: &sim_core::bench::Filters = f1; }
    sim_core::bench::ApiRead::ListTasks { 0: f0 } => { let _: &sim_core::bench::Filters = f0; }
    sim_core::bench::ApiRead::ListNodeTasks { nodes: f0, filters: f1 } => { let _: &Vec<sim_core::bench::NodeQuery> = f0; let _: &sim_core::bench::Filters = f1; }
    sim_core::bench::ApiRead::InspectServices { services: f0 } => { let _: &Vec<String> = f0; }
    sim_core::bench::ApiRead::ListNetworks { 0: f0 } => { let _: &sim_core::bench::Filters = f0; }
    sim_core::bench::ApiRead::InspectNetworks { networks: f0 } => { let _: &Vec<String> = f0; }
    sim_core::bench::ApiRead::ListFiles { 0: f0, 1: f1 } => { let _: &sim_core::model::file::FileKind = f0; let _: &sim_core::bench::Filters = f1; }
    sim_core::bench::ApiRead::InspectFiles { kind: f0, files: f1 } => { let _: &sim_core::model::file::FileKind = f0; let _: &Vec<String> = f1; }
    sim_core::bench::ApiRead::ListNodes { 0: f0 } => { let _: &sim_core::bench::Filters = f0; }
    sim_core::bench::ApiRead::InspectNodes { nodes: f0 } => { let _: &Vec<sim_core::bench::NodeQuery> = f0; }
    sim_core::bench::ApiRead::InspectSwarm { own: f0 } => { let _: &Option<sim_core::model::ids::NodeId> = f0; }
} } };
implements!(sim_core::bench::ApiRead: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
implements!(sim_core::bench::ApiRequest: From<sim_core::bench::ApiRead>);
use sim_core::bench::ApiRequest as _;
const _: () = { fn f(v: &sim_core::bench::ApiRequest) { match v {
    sim_core::bench::ApiRequest::Read { 0: f0 } => { let _: &sim_core::bench::ApiRead = f0; }
    sim_core::bench::ApiRequest::Write { 0: f0 } => { let _: &sim_core::bench::ApiWrite = f0; }
} } };
implements!(sim_core::bench::ApiRequest: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + sim_core::kernel::digest::StateDigest + From<sim_core::bench::ApiRead> + From<sim_core::bench::ApiWrite>);
use sim_core::bench::ApiResponse as _;
const _: () = { fn f(v: &sim_core::bench::ApiResponse) { match v {
    sim_core::bench::ApiResponse::Done {  } => {  }
    sim_core::bench::ApiResponse::ServiceCreated { 0: f0 } => { let _: &sim_core::model::ids::ServiceId = f0; }
    sim_core::bench::ApiResponse::RoleUnchanged { 0: f0 } => { let _: &sim_core::model::ids::NodeId = f0; }
    sim_core::bench::ApiResponse::Services { 0: f0 } => { let _: &Vec<sim_core::bench::ServiceListing> = f0; }
    sim_core::bench::ApiResponse::Tasks { 0: f0 } => { let _: &Box<sim_core::bench::TaskListing> = f0; }
    sim_core::bench::ApiResponse::ServiceDetails { 0: f0 } => { let _: &Vec<std::result::Result<sim_core::bench::ServiceDetails, sim_core::bench::ApiError>> = f0; }
    sim_core::bench::ApiResponse::NetworkCreated { 0: f0 } => { let _: &sim_core::model::ids::NetworkId = f0; }
    sim_core::bench::ApiResponse::Networks { 0: f0 } => { let _: &Vec<std::sync::Arc<sim_core::model::network::Network>> = f0; }
    sim_core::bench::ApiResponse::NetworkDetails { 0: f0 } => { let _: &Vec<std::result::Result<std::sync::Arc<sim_core::model::network::Network>, sim_core::bench::ApiError>> = f0; }
    sim_core::bench::ApiResponse::Nodes { 0: f0 } => { let _: &Vec<sim_core::bench::NodeListing> = f0; }
    sim_core::bench::ApiResponse::NodeDetails { 0: f0 } => { let _: &Vec<std::result::Result<sim_core::bench::NodeListing, sim_core::bench::ApiError>> = f0; }
    sim_core::bench::ApiResponse::Swarm { 0: f0 } => { let _: &sim_core::bench::SwarmDetails = f0; }
    sim_core::bench::ApiResponse::FileCreated { 0: f0 } => { let _: &sim_core::model::ids::FileId = f0; }
    sim_core::bench::ApiResponse::Files { 0: f0 } => { let _: &Vec<std::sync::Arc<sim_core::model::file::File>> = f0; }
    sim_core::bench::ApiResponse::FileDetails { 0: f0 } => { let _: &Vec<std::result::Result<std::sync::Arc<sim_core::model::file::File>, sim_core::bench::ApiError>> = f0; }
} } };
implements!(sim_core::bench::ApiResponse: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + sim_core::kernel::digest::StateDigest);
use sim_core::bench::ApiWrite as _;
const _: () = { fn f(v: &sim_core::bench::ApiWrite) { match v {
    sim_core::bench::ApiWrite::CreateService { 0: f0 } => { let _: &Box<sim_core::model::command::ServiceCreate> = f0; }
    sim_core::bench::ApiWrite::UpdateService { service: f0, changes: f1 } => { let _: &String = f0; let _: &Vec<sim_core::model::command::SpecChange> = f1; }
    sim_core::bench::ApiWrite::ReplaceService { create: f0, keeps_force: f1, keeps_image: f2 } => { let _: &Box<sim_core::model::command::ServiceCreate> = f0; let _: &bool = f1; let _: &bool = f2; }
    sim_core::bench::ApiWrite::ScaleService { service: f0, replicas: f1 } => { let _: &String = f0; let _: &u64 = f1; }
    sim_core::bench::ApiWrite::RollbackService { service: f0 } => { let _: &String = f0; }
    sim_core::bench::ApiWrite::RemoveService { service: f0 } => { let _: &String = f0; }
    sim_core::bench::ApiWrite::UpdateNode { node: f0, change: f1 } => { let _: &sim_core::bench::NodeQuery = f0; let _: &sim_core::model::command::NodeChange = f1; }
    sim_core::bench::ApiWrite::SetNodeRole { node: f0, role: f1 } => { let _: &sim_core::bench::NodeQuery = f0; let _: &sim_core::model::node::NodeRole = f1; }
    sim_core::bench::ApiWrite::RemoveNode { node: f0, force: f1 } => { let _: &sim_core::bench::NodeQuery = f0; let _: &bool = f1; }
    sim_core::bench::ApiWrite::CreateNetwork { 0: f0 } => { let _: &Box<sim_core::model::network::NetworkSpec> = f0; }
    sim_core::bench::ApiWrite::RemoveNetwork { network: f0 } => { let _: &String = f0; }
    sim_core::bench::ApiWrite::CreateFile { 0: f0 } => { let _: &Box<sim_core::model::file::FileSpec> = f0; }
    sim_core::bench::ApiWrite::UpdateFile { 0: f0 } => { let _: &Box<sim_core::model::file::FileSpec> = f0; }
    sim_core::bench::ApiWrite::RemoveFile { kind: f0, file: f1 } => { let _: &sim_core::model::file::FileKind = f0; let _: &String = f1; }
    sim_core::bench::ApiWrite::UpdateSwarm { 0: f0 } => { let _: &sim_core::model::command::SwarmChange = f0; }
    sim_core::bench::ApiWrite::RotateJoinToken { 0: f0 } => { let _: &sim_core::model::node::NodeRole = f0; }
    sim_core::bench::ApiWrite::RotateUnlockKey {  } => {  }
} } };
implements!(sim_core::bench::ApiWrite: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
implements!(sim_core::bench::ApiRequest: From<sim_core::bench::ApiWrite>);
use sim_core::bench::Filters as _;
const _: () = { fn f(v: &sim_core::bench::Filters) { let _: &(Vec<(String, String)>) = v; } };
use sim_core::bench::LoopKind as _;
const _: () = { fn f(v: &sim_core::bench::LoopKind) { match v {
    sim_core::bench::LoopKind::Api {  } => {  }
    sim_core::bench::LoopKind::Allocator {  } => {  }
    sim_core::bench::LoopKind::Scheduler {  } => {  }
    sim_core::bench::LoopKind::ConstraintEnforcer {  } => {  }
    sim_core::bench::LoopKind::Reaper {  } => {  }
    sim_core::bench::LoopKind::Replicated {  } => {  }
    sim_core::bench::LoopKind::Jobs {  } => {  }
    sim_core::bench::LoopKind::Global {  } => {  }
    sim_core::bench::LoopKind::CertificateAuthority {  } => {  }
    sim_core::bench::LoopKind::RoleManager {  } => {  }
    sim_core::bench::LoopKind::Dispatcher {  } => {  }
} } };
implements!(sim_core::bench::LoopKind: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord + sim_core::kernel::digest::StateDigest);
use sim_core::bench::ManagerStatus as _;
const _: () = { fn f(v: &sim_core::bench::ManagerStatus) { let sim_core::bench::ManagerStatus { leader: f0, reachable: f1 } = v; let _: &bool = f0; let _: &bool = f1; } };
implements!(sim_core::bench::ManagerStatus: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + sim_core::kernel::digest::StateDigest);
use sim_core::bench::MemberList as _;
const _: () = { fn f(a0: &sim_core::bench::MemberList, a1: sim_core::model::ids::NodeId) { let _: Option<sim_core::bench::ManagerStatus> = <sim_core::bench::MemberList>::get(a0, a1); } };
const _: () = { fn f(a0: &sim_core::bench::MemberList) { let _: _ = <sim_core::bench::MemberList>::iter(a0); } };
const _: () = { fn f(a0: &sim_core::bench::MemberList, a1: sim_core::model::ids::NodeId) { let _: bool = <sim_core::bench::MemberList>::can_remove(a0, a1); } };
implements!(sim_core::bench::MemberList: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq + sim_core::kernel::digest::StateDigest + FromIterator<(sim_core::model::ids::NodeId, sim_core::bench::ManagerStatus)>);
use sim_core::bench::NetworkError as _;
const _: () = { fn f(v: &sim_core::bench::NetworkError) { match v {
    sim_core::bench::NetworkError::IngressPresent { 0: f0 } => { let _: &sim_core::model::ids::NetworkId = f0; }
    sim_core::bench::NetworkError::IngressAttachable {  } => {  }
    sim_core::bench::NetworkError::IngressDriver {  } => {  }
    sim_core::bench::NetworkError::IngressNeeded { 0: f0 } => { let _: &sim_core::model::ids::ServiceId = f0; }
    sim_core::bench::NetworkError::UsedByService { 0: f0, 1: f1 } => { let _: &sim_core::model::ids::NetworkId = f0; let _: &sim_core::model::ids::ServiceId = f1; }
    sim_core::bench::NetworkError::UsedByTask { 0: f0, 1: f1 } => { let _: &sim_core::model::ids::NetworkId = f0; let _: &sim_core::model::ids::TaskId = f1; }
    sim_core::bench::NetworkError::Predefined { 0: f0, 1: f1 } => { let _: &sim_core::model::ids::NetworkId = f0; let _: &String = f1; }
    sim_core::bench::NetworkError::PredefinedLabel {  } => {  }
    sim_core::bench::NetworkError::Exists { 0: f0 } => { let _: &String = f0; }
} } };
implements!(sim_core::bench::NetworkError: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
implements!(sim_core::bench::ApiError: From<sim_core::bench::NetworkError>);
use sim_core::bench::NodeListing as _;
const _: () = { fn f(v: &sim_core::bench::NodeListing) { let sim_core::bench::NodeListing { node: f0, manager: f1 } = v; let _: &std::sync::Arc<sim_core::model::node::Node> = f0; let _: &Option<sim_core::bench::ManagerStatus> = f1; } };
implements!(sim_core::bench::NodeListing: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::bench::NodeQuery as _;
const _: () = { fn f(v: &sim_core::bench::NodeQuery) { match v {
    sim_core::bench::NodeQuery::Id { 0: f0 } => { let _: &sim_core::model::ids::NodeId = f0; }
    sim_core::bench::NodeQuery::Text { 0: f0 } => { let _: &String = f0; }
} } };
implements!(sim_core::bench::NodeQuery: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::bench::ObjectKind as _;
const _: () = { fn f(v: &sim_core::bench::ObjectKind) { match v {
    sim_core::bench::ObjectKind::Service {  } => {  }
    sim_core::bench::ObjectKind::Node {  } => {  }
    sim_core::bench::ObjectKind::Network {  } => {  }
    sim_core::bench::ObjectKind::File { 0: f0 } => { let _: &sim_core::model::file::FileKind = f0; }
} } };
implements!(sim_core::bench::ObjectKind: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + std::fmt::Display);
use sim_core::bench::ServiceDetails as _;
const _: () = { fn f(v: &sim_core::bench::ServiceDetails) { let sim_core::bench::ServiceDetails { service: f0, networks: f1 } = v; let _: &std::sync::Arc<sim_core::model::service::Service> = f0; let _: &std::collections::BTreeMap<sim_core::model::ids::NetworkId, std::sync::Arc<sim_core::model::network::Network>> = f1; } };
implements!(sim_core::bench::ServiceDetails: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::bench::ServiceListing as _;
const _: () = { fn f(v: &sim_core::bench::ServiceListing) { let sim_core::bench::ServiceListing { service: f0, running: f1, desired: f2, completed: f3 } = v; let _: &std::sync::Arc<sim_core::model::service::Service> = f0; let _: &u64 = f1; let _: &u64 = f2; let _: &u64 = f3; } };
implements!(sim_core::bench::ServiceListing: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::bench::SpecError as _;
const _: () = { fn f(v: &sim_core::bench::SpecError) { match v {
    sim_core::bench::SpecError::NameMissing {  } => {  }
    sim_core::bench::SpecError::NameInvalid {  } => {  }
    sim_core::bench::SpecError::NameTooLong {  } => {  }
    sim_core::bench::SpecError::CpuTooSmall { nano_cpus: f0 } => { let _: &i64 = f0; }
    sim_core::bench::SpecError::MemoryTooSmall { memory_bytes: f0 } => { let _: &i64 = f0; }
    sim_core::bench::SpecError::Template { part: f0, error: f1 } => { let _: &String = f0; let _: &sim_core::model::template::TemplateError = f1; }
    sim_core::bench::SpecError::ImageMissing {  } => {  }
    sim_core::bench::SpecError::ImageInvalid { image: f0 } => { let _: &String = f0; }
    sim_core::bench::SpecError::DuplicateMount { target: f0 } => { let _: &String = f0; }
    sim_core::bench::SpecError::HealthTimeTooShort { field: f0 } => { let _: &&'static str = f0; }
    sim_core::bench::SpecError::HealthRetriesNegative {  } => {  }
    sim_core::bench::SpecError::DurationNegative { field: f0 } => { let _: &&'static str = f0; }
    sim_core::bench::SpecError::ReplicasNegative {  } => {  }
    sim_core::bench::SpecError::MaxConcurrentNegative {  } => {  }
    sim_core::bench::SpecError::TotalCompletionsNegative {  } => {  }
    sim_core::bench::SpecError::JobWithUpdateConfig {  } => {  }
    sim_core::bench::SpecError::FailureRatioOutOfRange {  } => {  }
    sim_core::bench::SpecError::IngressPortWithDnsRoundRobin {  } => {  }
    sim_core::bench::SpecError::DuplicatePort {  } => {  }
    sim_core::bench::SpecError::CertificateValidityTooShort {  } => {  }
} } };
implements!(sim_core::bench::SpecError: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe);
implements!(sim_core::bench::ApiError: From<sim_core::bench::SpecError>);
implements!(sim_core::bench::SpecError: Clone + std::fmt::Debug + PartialEq + Eq + std::fmt::Display);
use sim_core::bench::SwarmDetails as _;
const _: () = { fn f(v: &sim_core::bench::SwarmDetails) { let sim_core::bench::SwarmDetails { cluster: f0, own: f1 } = v; let _: &std::sync::Arc<sim_core::model::cluster::Cluster> = f0; let _: &Option<sim_core::bench::NodeListing> = f1; } };
implements!(sim_core::bench::SwarmDetails: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::bench::TaskListing as _;
const _: () = { fn f(v: &sim_core::bench::TaskListing) { let sim_core::bench::TaskListing { tasks: f0, services: f1, nodes: f2, errors: f3 } = v; let _: &Vec<std::sync::Arc<sim_core::model::task::Task>> = f0; let _: &std::collections::BTreeMap<sim_core::model::ids::ServiceId, String> = f1; let _: &std::collections::BTreeMap<sim_core::model::ids::NodeId, String> = f2; let _: &Vec<sim_core::bench::ApiError> = f3; } };
implements!(sim_core::bench::TaskListing: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::bench::Change as _;
const _: () = { fn f(v: &sim_core::bench::Change) { let sim_core::bench::Change { object: f0, cause: f1 } = v; let _: &sim_core::bench::ObjectChange = f0; let _: &sim_core::kernel::trace::FactId = f1; } };
implements!(sim_core::bench::Change: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
use sim_core::bench::ChangeSet as _;
const _: () = { fn f(a0: &sim_core::bench::ChangeSet) { let _: std::slice::Iter<'_, sim_core::bench::Change> = <sim_core::bench::ChangeSet>::iter(a0); } };
const _: () = { fn f(a0: &sim_core::bench::ChangeSet) { let _: usize = <sim_core::bench::ChangeSet>::len(a0); } };
implements!(sim_core::bench::ChangeSet: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default);
use sim_core::bench::Delta as _;
const _: () = { fn f<T>(v: &sim_core::bench::Delta<T>) { let sim_core::bench::Delta { old: f0, new: f1 } = v; let _: &Option<std::sync::Arc<T>> = f0; let _: &Option<std::sync::Arc<T>> = f1; } };
const _: () = { fn f<T>(a0: &sim_core::bench::Delta<T>) { let _: &std::sync::Arc<T> = <sim_core::bench::Delta<T>>::object(a0); } };
const _: () = { fn f(a0: &sim_core::bench::Delta<sim_core::model::node::Node>) { let _: sim_core::model::ids::NodeId = <sim_core::bench::Delta<sim_core::model::node::Node>>::id(a0); } };
const _: () = { fn f(a0: &sim_core::bench::Delta<sim_core::model::service::Service>) { let _: sim_core::model::ids::ServiceId = <sim_core::bench::Delta<sim_core::model::service::Service>>::id(a0); } };
const _: () = { fn f(a0: &sim_core::bench::Delta<sim_core::model::task::Task>) { let _: sim_core::model::ids::TaskId = <sim_core::bench::Delta<sim_core::model::task::Task>>::id(a0); } };
const _: () = { fn f(a0: &sim_core::bench::Delta<sim_core::model::network::Network>) { let _: sim_core::model::ids::NetworkId = <sim_core::bench::Delta<sim_core::model::network::Network>>::id(a0); } };
const _: () = { fn f(a0: &sim_core::bench::Delta<sim_core::model::file::File>) { let _: sim_core::model::ids::FileId = <sim_core::bench::Delta<sim_core::model::file::File>>::id(a0); } };
const _: () = { trait Has<'x, T: Clone>: Clone {} impl<'x, T: Clone> Has<'x, T> for sim_core::bench::Delta<T> {} };
const _: () = { trait Has<'x, T: std::fmt::Debug>: std::fmt::Debug {} impl<'x, T: std::fmt::Debug> Has<'x, T> for sim_core::bench::Delta<T> {} };
use sim_core::bench::ObjectChange as _;
const _: () = { fn f(v: &sim_core::bench::ObjectChange) { match v {
    sim_core::bench::ObjectChange::Cluster { 0: f0 } => { let _: &sim_core::bench::Delta<sim_core::model::cluster::Cluster> = f0; }
    sim_core::bench::ObjectChange::Node { 0: f0 } => { let _: &sim_core::bench::Delta<sim_core::model::node::Node> = f0; }
    sim_core::bench::ObjectChange::Service { 0: f0 } => { let _: &sim_core::bench::Delta<sim_core::model::service::Service> = f0; }
    sim_core::bench::ObjectChange::Task { 0: f0 } => { let _: &sim_core::bench::Delta<sim_core::model::task::Task> = f0; }
    sim_core::bench::ObjectChange::Network { 0: f0 } => { let _: &sim_core::bench::Delta<sim_core::model::network::Network> = f0; }
    sim_core::bench::ObjectChange::File { 0: f0 } => { let _: &sim_core::bench::Delta<sim_core::model::file::File> = f0; }
} } };
implements!(sim_core::bench::ObjectChange: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
use sim_core::bench::Store as _;
const _: () = { fn f(a0: &sim_core::bench::Store, a1: &sim_core::model::network::Network) { let _: Option<sim_core::AddressUse> = <sim_core::bench::Store>::address_use(a0, a1); } };
const _: () = { fn f(a0: &sim_core::bench::Store) { let _: Option<&std::sync::Arc<sim_core::model::cluster::Cluster>> = <sim_core::bench::Store>::cluster(a0); } };
const _: () = { fn f(a0: &sim_core::bench::Store, a1: sim_core::model::ids::NodeId) { let _: Option<&std::sync::Arc<sim_core::model::node::Node>> = <sim_core::bench::Store>::node(a0, a1); } };
const _: () = { fn f(a0: &sim_core::bench::Store, a1: sim_core::model::ids::ServiceId) { let _: Option<&std::sync::Arc<sim_core::model::service::Service>> = <sim_core::bench::Store>::service(a0, a1); } };
const _: () = { fn f(a0: &sim_core::bench::Store, a1: sim_core::model::ids::TaskId) { let _: Option<&std::sync::Arc<sim_core::model::task::Task>> = <sim_core::bench::Store>::task(a0, a1); } };
const _: () = { fn f(a0: &sim_core::bench::Store, a1: sim_core::model::ids::NetworkId) { let _: Option<&std::sync::Arc<sim_core::model::network::Network>> = <sim_core::bench::Store>::network(a0, a1); } };
const _: () = { fn f(a0: &sim_core::bench::Store, a1: sim_core::model::ids::FileId) { let _: Option<&std::sync::Arc<sim_core::model::file::File>> = <sim_core::bench::Store>::file(a0, a1); } };
const _: () = { fn f(a0: &sim_core::bench::Store) { let _: _ = <sim_core::bench::Store>::nodes(a0); } };
const _: () = { fn f(a0: &sim_core::bench::Store) { let _: usize = <sim_core::bench::Store>::node_count(a0); } };
const _: () = { fn f(a0: &sim_core::bench::Store) { let _: _ = <sim_core::bench::Store>::services(a0); } };
const _: () = { fn f(a0: &sim_core::bench::Store) { let _: _ = <sim_core::bench::Store>::tasks(a0); } };
const _: () = { fn f(a0: &sim_core::bench::Store) { let _: usize = <sim_core::bench::Store>::task_count(a0); } };
const _: () = { fn f(a0: &sim_core::bench::Store) { let _: _ = <sim_core::bench::Store>::networks(a0); } };
const _: () = { fn f(a0: &sim_core::bench::Store) { let _: _ = <sim_core::bench::Store>::files(a0); } };
const _: () = { fn f(a0: &sim_core::bench::Store, a1: sim_core::model::ids::ServiceId) { let _: _ = <sim_core::bench::Store>::tasks_of_service(a0, a1); } };
const _: () = { fn f(a0: &sim_core::bench::Store, a1: sim_core::model::ids::ServiceId, a2: sim_core::model::task::Slot) { let _: _ = <sim_core::bench::Store>::tasks_of_slot(a0, a1, a2); } };
const _: () = { fn f(a0: &sim_core::bench::Store, a1: sim_core::model::ids::NodeId) { let _: _ = <sim_core::bench::Store>::tasks_of_node(a0, a1); } };
const _: () = { fn f(a0: &sim_core::bench::Store, a1: &str) { let _: Option<&std::sync::Arc<sim_core::model::service::Service>> = <sim_core::bench::Store>::service_by_name(a0, a1); } };
const _: () = { fn f(a0: &sim_core::bench::Store, a1: &str) { let _: Option<&std::sync::Arc<sim_core::model::network::Network>> = <sim_core::bench::Store>::network_by_name(a0, a1); } };
const _: () = { fn f(a0: &sim_core::bench::Store, a1: sim_core::model::file::FileKind, a2: &str) { let _: Option<&std::sync::Arc<sim_core::model::file::File>> = <sim_core::bench::Store>::file_by_name(a0, a1, a2); } };
implements!(sim_core::bench::Store: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + sim_core::kernel::digest::StateDigest);
use sim_core::bench::StoreError as _;
const _: () = { fn f(v: &sim_core::bench::StoreError) { match v {
    sim_core::bench::StoreError::AlreadyExists {  } => {  }
    sim_core::bench::StoreError::NotExist {  } => {  }
    sim_core::bench::StoreError::NameConflict {  } => {  }
    sim_core::bench::StoreError::SequenceConflict {  } => {  }
    sim_core::bench::StoreError::Abandoned { 0: f0 } => { let _: &&'static str = f0; }
} } };
implements!(sim_core::bench::StoreError: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe);
implements!(sim_core::bench::ApiError: From<sim_core::bench::StoreError>);
implements!(sim_core::bench::StoreError: Clone + std::fmt::Debug + PartialEq + Eq + std::fmt::Display);
use sim_core::bench::Transaction as _;
const _: () = { fn f<'a>(a0: &sim_core::bench::Transaction<'a>) { let _: &sim_core::bench::Store = <sim_core::bench::Transaction<'a>>::store(a0); } };
const _: () = { fn f<'a>(a0: &sim_core::bench::Transaction<'a>) { let _: sim_core::kernel::time::SimTime = <sim_core::bench::Transaction<'a>>::now(a0); } };
const _: () = { fn f<'a>(a0: &mut sim_core::bench::Transaction<'a>, a1: sim_core::kernel::trace::FactId) { let _: () = <sim_core::bench::Transaction<'a>>::set_cause(a0, a1); } };
const _: () = { fn f<'a>(a0: &sim_core::bench::Transaction<'a>) { let _: sim_core::kernel::trace::FactId = <sim_core::bench::Transaction<'a>>::cause(a0); } };
const _: () = { fn f<'a>(a0: &mut sim_core::bench::Transaction<'a>) { let _: sim_core::model::ids::TaskId = <sim_core::bench::Transaction<'a>>::mint_task(a0); } };
const _: () = { fn f<'a>(a0: &mut sim_core::bench::Transaction<'a>) { let _: sim_core::model::ids::NodeId = <sim_core::bench::Transaction<'a>>::mint_node(a0); } };
const _: () = { fn f<'a>(a0: &mut sim_core::bench::Transaction<'a>) { let _: sim_core::model::ids::ServiceId = <sim_core::bench::Transaction<'a>>::mint_service(a0); } };
const _: () = { fn f<'a>(a0: &mut sim_core::bench::Transaction<'a>) { let _: sim_core::model::ids::NetworkId = <sim_core::bench::Transaction<'a>>::mint_network(a0); } };
const _: () = { fn f<'a>(a0: &mut sim_core::bench::Transaction<'a>) { let _: sim_core::model::ids::FileId = <sim_core::bench::Transaction<'a>>::mint_file(a0); } };
const _: () = { fn f<'a>(a0: &mut sim_core::bench::Transaction<'a>, a1: sim_core::model::task::Task) { let _: std::result::Result<(), sim_core::bench::StoreError> = <sim_core::bench::Transaction<'a>>::create_task(a0, a1); } };
const _: () = { fn f<'a>(a0: &mut sim_core::bench::Transaction<'a>, a1: sim_core::model::task::Task) { let _: std::result::Result<(), sim_core::bench::StoreError> = <sim_core::bench::Transaction<'a>>::update_task(a0, a1); } };
const _: () = { fn f<'a>(a0: &mut sim_core::bench::Transaction<'a>, a1: sim_core::model::ids::TaskId) { let _: std::result::Result<(), sim_core::bench::StoreError> = <sim_core::bench::Transaction<'a>>::delete_task(a0, a1); } };
const _: () = { fn f<'a>(a0: &mut sim_core::bench::Transaction<'a>, a1: sim_core::model::node::Node) { let _: std::result::Result<(), sim_core::bench::StoreError> = <sim_core::bench::Transaction<'a>>::create_node(a0, a1); } };
const _: () = { fn f<'a>(a0: &mut sim_core::bench::Transaction<'a>, a1: sim_core::model::node::Node) { let _: std::result::Result<(), sim_core::bench::StoreError> = <sim_core::bench::Transaction<'a>>::update_node(a0, a1); } };
const _: () = { fn f<'a>(a0: &mut sim_core::bench::Transaction<'a>, a1: sim_core::model::ids::NodeId) { let _: std::result::Result<(), sim_core::bench::StoreError> = <sim_core::bench::Transaction<'a>>::delete_node(a0, a1); } };
const _: () = { fn f<'a>(a0: &mut sim_core::bench::Transaction<'a>, a1: sim_core::model::service::Service) { let _: std::result::Result<(), sim_core::bench::StoreError> = <sim_core::bench::Transaction<'a>>::create_service(a0, a1); } };
const _: () = { fn f<'a>(a0: &mut sim_core::bench::Transaction<'a>, a1: sim_core::model::service::Service) { let _: std::result::Result<(), sim_core::bench::StoreError> = <sim_core::bench::Transaction<'a>>::update_service(a0, a1); } };
const _: () = { fn f<'a>(a0: &mut sim_core::bench::Transaction<'a>, a1: sim_core::model::ids::ServiceId) { let _: std::result::Result<(), sim_core::bench::StoreError> = <sim_core::bench::Transaction<'a>>::delete_service(a0, a1); } };
const _: () = { fn f<'a>(a0: &mut sim_core::bench::Transaction<'a>, a1: sim_core::model::network::Network) { let _: std::result::Result<(), sim_core::bench::StoreError> = <sim_core::bench::Transaction<'a>>::create_network(a0, a1); } };
const _: () = { fn f<'a>(a0: &mut sim_core::bench::Transaction<'a>, a1: sim_core::model::network::Network) { let _: std::result::Result<(), sim_core::bench::StoreError> = <sim_core::bench::Transaction<'a>>::update_network(a0, a1); } };
const _: () = { fn f<'a>(a0: &mut sim_core::bench::Transaction<'a>, a1: sim_core::model::ids::NetworkId) { let _: std::result::Result<(), sim_core::bench::StoreError> = <sim_core::bench::Transaction<'a>>::delete_network(a0, a1); } };
const _: () = { fn f<'a>(a0: &mut sim_core::bench::Transaction<'a>, a1: sim_core::model::file::File) { let _: std::result::Result<(), sim_core::bench::StoreError> = <sim_core::bench::Transaction<'a>>::create_file(a0, a1); } };
const _: () = { fn f<'a>(a0: &mut sim_core::bench::Transaction<'a>, a1: sim_core::model::file::File) { let _: std::result::Result<(), sim_core::bench::StoreError> = <sim_core::bench::Transaction<'a>>::update_file(a0, a1); } };
const _: () = { fn f<'a>(a0: &mut sim_core::bench::Transaction<'a>, a1: sim_core::model::ids::FileId) { let _: std::result::Result<(), sim_core::bench::StoreError> = <sim_core::bench::Transaction<'a>>::delete_file(a0, a1); } };
const _: () = { fn f<'a>(a0: &mut sim_core::bench::Transaction<'a>, a1: sim_core::model::cluster::Cluster) { let _: std::result::Result<(), sim_core::bench::StoreError> = <sim_core::bench::Transaction<'a>>::create_cluster(a0, a1); } };
const _: () = { fn f<'a>(a0: &mut sim_core::bench::Transaction<'a>, a1: sim_core::model::cluster::Cluster) { let _: std::result::Result<(), sim_core::bench::StoreError> = <sim_core::bench::Transaction<'a>>::update_cluster(a0, a1); } };
const _: () = { fn f<'a>(a0: &sim_core::bench::Transaction<'a>) { let _: usize = <sim_core::bench::Transaction<'a>>::change_count(a0); } };
const _: () = { fn f<'a>(a0: &sim_core::bench::Transaction<'a>) { let _: u64 = <sim_core::bench::Transaction<'a>>::size_bytes(a0); } };
const _: () = { trait Has<'x, 'a>: Send {} impl<'x, 'a> Has<'x, 'a> for sim_core::bench::Transaction<'a> {} };
const _: () = { trait Has<'x, 'a>: Sync {} impl<'x, 'a> Has<'x, 'a> for sim_core::bench::Transaction<'a> {} };
const _: () = { trait Has<'x, 'a>: Unpin {} impl<'x, 'a> Has<'x, 'a> for sim_core::bench::Transaction<'a> {} };
const _: () = { trait Has<'x, 'a>: std::panic::RefUnwindSafe {} impl<'x, 'a> Has<'x, 'a> for sim_core::bench::Transaction<'a> {} };
use sim_core::bench::CONTROL_LOOPS as _;
const _: () = { fn f() { let _: [sim_core::bench::LoopKind; 7] = sim_core::bench::CONTROL_LOOPS; } };
use sim_core::bench::World as _;
impl sim_core::bench::World for Own {
    fn committed(self: &mut Self, _: &sim_core::bench::ChangeSet, _: &mut sim_core::bench::Bench) -> () { loop {} }
    fn alarm(self: &mut Self, _: u64, _: &mut sim_core::bench::Bench) -> () { loop {} }
}
use sim_core::bench::EmptyWorld as _;
const _: () = { fn f(v: &sim_core::bench::EmptyWorld) { let sim_core::bench::EmptyWorld {  } = v;  } };
implements!(sim_core::bench::EmptyWorld: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default + sim_core::bench::World);
use sim_core::bench::Bench as _;
const _: () = { fn f(a0: &[sim_core::bench::LoopKind], a1: &sim_core::bench::LoopSettings) { let _: sim_core::bench::Bench = <sim_core::bench::Bench>::new(a0, a1); } };
const _: () = { fn f(a0: &mut sim_core::bench::Bench, a1: impl Into<sim_core::policy::SharedPolicy>) { let _: () = <sim_core::bench::Bench>::set_policy(a0, a1); } };
const _: () = { fn f(a0: &sim_core::bench::Bench) { let _: &sim_core::bench::Store = <sim_core::bench::Bench>::store(a0); } };
const _: () = { fn f(a0: &sim_core::bench::Bench) { let _: sim_core::kernel::time::SimTime = <sim_core::bench::Bench>::now(a0); } };
const _: () = { fn f(a0: &mut sim_core::bench::Bench, a1: sim_core::model::explanation::ExplainRequest) { let _: () = <sim_core::bench::Bench>::explain(a0, a1); } };
const _: () = { fn f(a0: &sim_core::bench::Bench) { let _: &[sim_core::model::explanation::Explanation] = <sim_core::bench::Bench>::explanations(a0); } };
const _: () = { fn f(a0: &sim_core::bench::Bench) { let _: &[sim_core::model::explanation::PolicyExplanation] = <sim_core::bench::Bench>::policy_explanations(a0); } };
const _: () = { fn f(a0: &sim_core::bench::Bench, a1: sim_core::model::ids::TaskId) { let _: Option<sim_core::model::explanation::Explanation> = <sim_core::bench::Bench>::explain_now(a0, a1); } };
const _: () = { fn f(a0: &sim_core::bench::Bench, a1: sim_core::model::ids::TaskId) { let _: Option<sim_core::model::explanation::PolicyExplanation> = <sim_core::bench::Bench>::explain_policy_now(a0, a1); } };
const _: () = { fn f(a0: &sim_core::bench::Bench) { let _: u64 = <sim_core::bench::Bench>::commits(a0); } };
const _: () = { fn f(a0: &sim_core::bench::Bench) { let _: u64 = <sim_core::bench::Bench>::trace_hash(a0); } };
const _: () = { fn f(a0: &sim_core::bench::Bench, a1: sim_core::model::ids::ServiceId) { let _: Option<sim_core::UpdateWaits> = <sim_core::bench::Bench>::update_waits(a0, a1); } };
const _: () = { fn f(a0: &mut sim_core::bench::Bench) { let _: () = <sim_core::bench::Bench>::start(a0); } };
const _: () = { fn f(a0: &mut sim_core::bench::Bench) { let _: () = <sim_core::bench::Bench>::stop(a0); } };
const _: () = { fn f<R, E>(a0: &mut sim_core::bench::Bench, a1: impl FnOnce(&mut sim_core::bench::Transaction<'_>) -> std::result::Result<R, E>) { let _: std::result::Result<R, E> = <sim_core::bench::Bench>::transact(a0, a1); } };
const _: () = { fn f(a0: &mut sim_core::bench::Bench, a1: u64, a2: sim_core::kernel::time::SimTime) { let _: () = <sim_core::bench::Bench>::set_alarm(a0, a1, a2); } };
const _: () = { fn f(a0: &mut sim_core::bench::Bench, a1: sim_core::kernel::time::SimTime, a2: &mut impl sim_core::bench::World) { let _: () = <sim_core::bench::Bench>::run_until(a0, a1, a2); } };
const _: () = { fn f(a0: &mut sim_core::bench::Bench) { let _: Option<sim_core::kernel::time::SimTime> = <sim_core::bench::Bench>::next_time(a0); } };
implements!(sim_core::bench::Bench: Send + Sync + Unpin + sim_core::kernel::digest::StateDigest);
use sim_core::client as _;
use sim_core::client::EngineEvent as _;
const _: () = { fn f(v: &sim_core::client::EngineEvent) { let sim_core::client::EngineEvent { time: f0, kind: f1, action: f2, id: f3, attributes: f4, scope: f5, .. } = v; let _: &sim_core::kernel::time::SimTime = f0; let _: &&'static str = f1; let _: &&'static str = f2; let _: &String = f3; let _: &sim_core::model::spec::Labels = f4; let _: &&'static str = f5; } };
implements!(sim_core::client::EngineEvent: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::client::format_fields as _;
const _: () = { fn f(a0: &sim_core::model::command::DockerCommand) { let _: Vec<&'static str> = sim_core::client::format_fields(a0); } };
use sim_core::client::exposed_ports as _;
const _: () = { fn f(a0: &str) { let _: &'static [u16] = sim_core::client::exposed_ports(a0); } };
use sim_core::client::full_command as _;
const _: () = { fn f(a0: &str, a1: &[String], a2: &[String]) { let _: Vec<String> = sim_core::client::full_command(a0, a1, a2); } };
use sim_core::client::is_simulated as _;
const _: () = { fn f(a0: &sim_core::model::command::DockerCommand) { let _: bool = sim_core::client::is_simulated(a0); } };
use sim_core::client::NetworkSummary as _;
const _: () = { fn f(v: &sim_core::client::NetworkSummary) { let sim_core::client::NetworkSummary { id: f0, name: f1, is_swarm: f2, attachable: f3, ingress: f4, subnets: f5, .. } = v; let _: &String = f0; let _: &String = f1; let _: &bool = f2; let _: &bool = f3; let _: &bool = f4; let _: &Vec<(sim_core::model::network::Subnet, std::net::Ipv4Addr)> = f5; } };
implements!(sim_core::client::NetworkSummary: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::client::TaskContainer as _;
const _: () = { fn f(v: &sim_core::client::TaskContainer) { let sim_core::client::TaskContainer { id: f0, name: f1, task: f2, image: f3, command: f4, labels: f5, health: f6, status: f7, ports: f8, created_at: f9, started_at: f10, exited: f11, oom_killed: f12, .. } = v; let _: &String = f0; let _: &String = f1; let _: &std::sync::Arc<sim_core::model::task::Task> = f2; let _: &String = f3; let _: &Vec<String> = f4; let _: &sim_core::model::spec::Labels = f5; let _: &Option<&'static str> = f6; let _: &String = f7; let _: &Vec<sim_core::model::spec::PortConfig> = f8; let _: &sim_core::kernel::time::SimTime = f9; let _: &Option<sim_core::kernel::time::SimTime> = f10; let _: &Option<(sim_core::kernel::time::SimTime, i32)> = f11; let _: &bool = f12; } };
implements!(sim_core::client::TaskContainer: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::client::has_terminal as _;
const _: () = { fn f(a0: &sim_core::model::spec::ContainerSpec) { let _: bool = sim_core::client::has_terminal(a0); } };
use sim_core::client::volume_fields as _;
const _: () = { fn f(a0: &sim_core::model::command::VolumeCommand) { let _: Vec<&'static str> = sim_core::client::volume_fields(a0); } };
use sim_core::client::human_duration as _;
const _: () = { fn f(a0: sim_core::kernel::time::SimDuration) { let _: String = sim_core::client::human_duration(a0); } };
use sim_core::client::pretty as _;
const _: () = { fn f(a0: &str) { let _: String = sim_core::client::pretty(a0); } };
use sim_core::client::with_digest as _;
const _: () = { fn f(a0: &str, a1: u32) { let _: String = sim_core::client::with_digest(a0, a1); } };
use sim_core::gossip as _;
use sim_core::gossip::RecordKey as _;
const _: () = { fn f(v: &sim_core::gossip::RecordKey) { let sim_core::gossip::RecordKey { 0: f0 } = v; let _: &u32 = f0; } };
implements!(sim_core::gossip::RecordKey: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord + std::hash::Hash + sim_core::kernel::digest::StateDigest + sim_core::model::ids::ObjectId);
use sim_core::gossip::Payload as _;
impl sim_core::gossip::Payload for Own {
    fn size_bytes(self: &Self) -> u32 { loop {} }
}
use sim_core::gossip::PeerId as _;
const _: () = { fn f(v: &sim_core::gossip::PeerId) { let sim_core::gossip::PeerId { 0: f0 } = v; let _: &u32 = f0; } };
implements!(sim_core::gossip::PeerId: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq + PartialOrd + Ord + std::hash::Hash + sim_core::kernel::digest::StateDigest + sim_core::model::ids::ObjectId);
use sim_core::gossip::Links as _;
impl sim_core::gossip::Links for Own {
    fn datagram(self: &mut Self, _: sim_core::kernel::time::SimTime, _: sim_core::model::ids::HostId, _: sim_core::model::ids::HostId) -> [Option<sim_core::kernel::time::SimDuration>; 2] { loop {} }
    fn connection(self: &mut Self, _: sim_core::kernel::time::SimTime, _: sim_core::model::ids::HostId, _: sim_core::model::ids::HostId) -> Option<sim_core::kernel::time::SimDuration> { loop {} }
    fn answer(self: &mut Self, _: sim_core::kernel::time::SimTime, _: sim_core::model::ids::HostId, _: sim_core::model::ids::HostId) -> Option<sim_core::kernel::time::SimDuration> { loop {} }
    fn is_smooth(self: &Self, _: sim_core::model::ids::HostId, _: sim_core::model::ids::HostId) -> bool { loop {} }
    fn are_smooth(self: &Self) -> bool { loop {} }
}
use sim_core::gossip::Operation as _;
const _: () = { fn f<V>(v: &sim_core::gossip::Operation<V>) { match v {
    sim_core::gossip::Operation::Join { 0: f0 } => { let _: &sim_core::model::ids::NetworkId = f0; }
    sim_core::gossip::Operation::Leave { 0: f0 } => { let _: &sim_core::model::ids::NetworkId = f0; }
    sim_core::gossip::Operation::Publish { network: f0, key: f1, value: f2 } => { let _: &sim_core::model::ids::NetworkId = f0; let _: &sim_core::gossip::RecordKey = f1; let _: &V = f2; }
    sim_core::gossip::Operation::Withdraw { network: f0, key: f1 } => { let _: &sim_core::model::ids::NetworkId = f0; let _: &sim_core::gossip::RecordKey = f1; }
    sim_core::gossip::Operation::LeaveCluster {  } => {  }
} } };
const _: () = { trait Has<'x, V: Clone>: Clone {} impl<'x, V: Clone> Has<'x, V> for sim_core::gossip::Operation<V> {} };
const _: () = { trait Has<'x, V: std::fmt::Debug>: std::fmt::Debug {} impl<'x, V: std::fmt::Debug> Has<'x, V> for sim_core::gossip::Operation<V> {} };
use sim_core::gossip::TableChange as _;
const _: () = { fn f<V>(v: &sim_core::gossip::TableChange<V>) { let sim_core::gossip::TableChange { network: f0, key: f1, previous: f2, current: f3 } = v; let _: &sim_core::model::ids::NetworkId = f0; let _: &sim_core::gossip::RecordKey = f1; let _: &Option<V> = f2; let _: &Option<V> = f3; } };
const _: () = { trait Has<'x, V: Clone>: Clone {} impl<'x, V: Clone> Has<'x, V> for sim_core::gossip::TableChange<V> {} };
const _: () = { trait Has<'x, V: std::fmt::Debug>: std::fmt::Debug {} impl<'x, V: std::fmt::Debug> Has<'x, V> for sim_core::gossip::TableChange<V> {} };
use sim_core::gossip::Notice as _;
const _: () = { fn f(v: &sim_core::gossip::Notice) { match v {
    sim_core::gossip::Notice::Joined { seen_by: f0, peer: f1, host: f2 } => { let _: &sim_core::gossip::PeerId = f0; let _: &sim_core::gossip::PeerId = f1; let _: &sim_core::model::ids::HostId = f2; }
    sim_core::gossip::Notice::Gone { seen_by: f0, peer: f1, host: f2, left: f3 } => { let _: &sim_core::gossip::PeerId = f0; let _: &sim_core::gossip::PeerId = f1; let _: &sim_core::model::ids::HostId = f2; let _: &bool = f3; }
    sim_core::gossip::Notice::ProbeFailed { by: f0, target: f1 } => { let _: &sim_core::gossip::PeerId = f0; let _: &sim_core::gossip::PeerId = f1; }
    sim_core::gossip::Notice::JoinedCluster { peer: f0 } => { let _: &sim_core::gossip::PeerId = f0; }
    sim_core::gossip::Notice::JoinedNetwork { peer: f0, network: f1 } => { let _: &sim_core::gossip::PeerId = f0; let _: &sim_core::model::ids::NetworkId = f1; }
    sim_core::gossip::Notice::LeftCluster { peer: f0 } => { let _: &sim_core::gossip::PeerId = f0; }
} } };
implements!(sim_core::gossip::Notice: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use sim_core::gossip::Gossip as _;
const _: () = { fn f<V: sim_core::gossip::Payload>(a0: &mut sim_core::gossip::Gossip<V>, a1: sim_core::kernel::time::SimTime, a2: &std::collections::BTreeMap<sim_core::model::ids::HostId, std::collections::BTreeSet<sim_core::model::ids::NetworkId>>, a3: &[sim_core::model::ids::HostId]) { let _: () = <sim_core::gossip::Gossip<V>>::settle(a0, a1, a2, a3); } };
const _: () = { fn f<V: sim_core::gossip::Payload>(a0: u64) { let _: sim_core::gossip::Gossip<V> = <sim_core::gossip::Gossip<V>>::new(a0); } };
const _: () = { fn f<V: sim_core::gossip::Payload>(a0: &mut sim_core::gossip::Gossip<V>) { let _: () = <sim_core::gossip::Gossip<V>>::leave_nothing_out(a0); } };
const _: () = { fn f<V: sim_core::gossip::Payload>(a0: &mut sim_core::gossip::Gossip<V>, a1: sim_core::model::ids::HostId, a2: &str) { let _: () = <sim_core::gossip::Gossip<V>>::add_host(a0, a1, a2); } };
const _: () = { fn f<V: sim_core::gossip::Payload>(a0: &mut sim_core::gossip::Gossip<V>, a1: sim_core::kernel::time::SimTime, a2: &sim_core::kernel::sorted::SortedMap<sim_core::model::ids::HostId, sim_core::kernel::sorted::SortedSet<sim_core::model::ids::NetworkId>>, a3: &[sim_core::model::ids::HostId]) { let _: () = <sim_core::gossip::Gossip<V>>::form(a0, a1, a2, a3); } };
const _: () = { fn f<V: sim_core::gossip::Payload>(a0: &mut sim_core::gossip::Gossip<V>, a1: sim_core::kernel::time::SimTime, a2: sim_core::model::ids::HostId, a3: &[sim_core::model::ids::HostId], a4: &mut impl sim_core::gossip::Links) { let _: () = <sim_core::gossip::Gossip<V>>::start(a0, a1, a2, a3, a4); } };
const _: () = { fn f<V: sim_core::gossip::Payload>(a0: &mut sim_core::gossip::Gossip<V>, a1: sim_core::kernel::time::SimTime, a2: sim_core::model::ids::HostId, a3: bool) { let _: () = <sim_core::gossip::Gossip<V>>::stop(a0, a1, a2, a3); } };
const _: () = { fn f<V: sim_core::gossip::Payload>(a0: &mut sim_core::gossip::Gossip<V>, a1: sim_core::model::ids::HostId, a2: bool) { let _: () = <sim_core::gossip::Gossip<V>>::set_power(a0, a1, a2); } };
const _: () = { fn f<V: sim_core::gossip::Payload>(a0: &mut sim_core::gossip::Gossip<V>, a1: sim_core::kernel::time::SimTime, a2: sim_core::model::ids::HostId) { let _: () = <sim_core::gossip::Gossip<V>>::freeze(a0, a1, a2); } };
const _: () = { fn f<V: sim_core::gossip::Payload>(a0: &mut sim_core::gossip::Gossip<V>, a1: sim_core::kernel::time::SimTime, a2: sim_core::model::ids::HostId) { let _: () = <sim_core::gossip::Gossip<V>>::thaw(a0, a1, a2); } };
const _: () = { fn f<V: sim_core::gossip::Payload>(a0: &mut sim_core::gossip::Gossip<V>, a1: sim_core::kernel::time::SimTime, a2: sim_core::model::ids::HostId, a3: sim_core::gossip::Operation<V>, a4: &mut impl sim_core::gossip::Links) { let _: () = <sim_core::gossip::Gossip<V>>::operate(a0, a1, a2, a3, a4); } };
const _: () = { fn f<V: sim_core::gossip::Payload>(a0: &mut sim_core::gossip::Gossip<V>) { let _: Option<sim_core::kernel::time::SimTime> = <sim_core::gossip::Gossip<V>>::next_time(a0); } };
const _: () = { fn f<V: sim_core::gossip::Payload>(a0: &mut sim_core::gossip::Gossip<V>, a1: sim_core::kernel::time::SimTime, a2: &mut impl sim_core::gossip::Links) { let _: () = <sim_core::gossip::Gossip<V>>::run_until(a0, a1, a2); } };
const _: () = { fn f<V: sim_core::gossip::Payload>(a0: &mut sim_core::gossip::Gossip<V>, a1: sim_core::kernel::time::SimTime, a2: &mut impl sim_core::gossip::Links) { let _: Option<sim_core::kernel::time::SimTime> = <sim_core::gossip::Gossip<V>>::run_to_news(a0, a1, a2); } };
const _: () = { fn f<V: sim_core::gossip::Payload>(a0: &mut sim_core::gossip::Gossip<V>) { let _: Vec<(sim_core::kernel::time::SimTime, sim_core::model::ids::HostId, sim_core::gossip::TableChange<V>)> = <sim_core::gossip::Gossip<V>>::take_changes(a0); } };
const _: () = { fn f<V: sim_core::gossip::Payload>(a0: &mut sim_core::gossip::Gossip<V>, a1: &mut Vec<(sim_core::kernel::time::SimTime, sim_core::model::ids::HostId, sim_core::gossip::TableChange<V>)>) { let _: () = <sim_core::gossip::Gossip<V>>::swap_changes(a0, a1); } };
const _: () = { fn f<V: sim_core::gossip::Payload>(a0: &mut sim_core::gossip::Gossip<V>) { let _: Vec<(sim_core::kernel::time::SimTime, sim_core::gossip::Notice)> = <sim_core::gossip::Gossip<V>>::take_notices(a0); } };
const _: () = { fn f<V: sim_core::gossip::Payload>(a0: &sim_core::gossip::Gossip<V>, a1: sim_core::model::ids::HostId, a2: sim_core::model::ids::NetworkId) { let _: _ = <sim_core::gossip::Gossip<V>>::records(a0, a1, a2); } };
const _: () = { fn f<V: sim_core::gossip::Payload>(a0: &sim_core::gossip::Gossip<V>, a1: sim_core::model::ids::HostId, a2: sim_core::model::ids::NetworkId) { let _: _ = <sim_core::gossip::Gossip<V>>::members(a0, a1, a2); } };
const _: () = { fn f<V: sim_core::gossip::Payload>(a0: &sim_core::gossip::Gossip<V>) { let _: u64 = <sim_core::gossip::Gossip<V>>::packets(a0); } };
const _: () = { fn f<V: sim_core::gossip::Payload>(a0: &sim_core::gossip::Gossip<V>, a1: sim_core::gossip::PeerId) { let _: Option<sim_core::model::ids::HostId> = <sim_core::gossip::Gossip<V>>::host_of(a0, a1); } };
const _: () = { fn f<V: sim_core::gossip::Payload>(a0: &sim_core::gossip::Gossip<V>, a1: sim_core::model::ids::HostId) { let _: Option<sim_core::gossip::PeerId> = <sim_core::gossip::Gossip<V>>::process(a0, a1); } };
const _: () = { fn f<V: sim_core::gossip::Payload>(a0: &sim_core::gossip::Gossip<V>, a1: sim_core::model::ids::HostId) { let _: bool = <sim_core::gossip::Gossip<V>>::is_leaving(a0, a1); } };
const _: () = { fn f<V: sim_core::gossip::Payload>(a0: &sim_core::gossip::Gossip<V>, a1: sim_core::model::ids::HostId) { let _: bool = <sim_core::gossip::Gossip<V>>::has_given_itself_up(a0, a1); } };
const _: () = { fn f<V: sim_core::gossip::Payload>(a0: &sim_core::gossip::Gossip<V>, a1: sim_core::model::ids::HostId, a2: sim_core::model::ids::HostId) { let _: bool = <sim_core::gossip::Gossip<V>>::knows(a0, a1, a2); } };
const _: () = { trait Has<'x, V: sim_core::gossip::Payload>: sim_core::kernel::digest::StateDigest {} impl<'x, V: sim_core::gossip::Payload> Has<'x, V> for sim_core::gossip::Gossip<V> {} };
const _: () = { trait Has<'x, V: Clone>: Clone {} impl<'x, V: Clone> Has<'x, V> for sim_core::gossip::Gossip<V> {} };
const _: () = { trait Has<'x, V: std::fmt::Debug>: std::fmt::Debug {} impl<'x, V: std::fmt::Debug> Has<'x, V> for sim_core::gossip::Gossip<V> {} };
use sim_core::gossip::Change as _;
const _: () = { fn f<V>(v: &sim_core::gossip::Change<V>) { let _: &(sim_core::gossip::TableChange<V>) = v; } };
use sim_core::kernel as _;
use sim_core::kernel::digest as _;
use sim_core::kernel::digest::Digest as _;
const _: () = { fn f() { let _: sim_core::kernel::digest::Digest = <sim_core::kernel::digest::Digest>::new(); } };
const _: () = { fn f(a0: sim_core::kernel::digest::Digest) { let _: u64 = <sim_core::kernel::digest::Digest>::finish(a0); } };
const _: () = { fn f(a0: &mut sim_core::kernel::digest::Digest, a1: &[u8]) { let _: () = <sim_core::kernel::digest::Digest>::bytes(a0, a1); } };
const _: () = { fn f(a0: &mut sim_core::kernel::digest::Digest, a1: u64) { let _: () = <sim_core::kernel::digest::Digest>::u64(a0, a1); } };
const _: () = { fn f(a0: &mut sim_core::kernel::digest::Digest, a1: i64) { let _: () = <sim_core::kernel::digest::Digest>::i64(a0, a1); } };
const _: () = { fn f(a0: &mut sim_core::kernel::digest::Digest, a1: u32) { let _: () = <sim_core::kernel::digest::Digest>::u32(a0, a1); } };
const _: () = { fn f(a0: &mut sim_core::kernel::digest::Digest, a1: u8) { let _: () = <sim_core::kernel::digest::Digest>::u8(a0, a1); } };
const _: () = { fn f(a0: &mut sim_core::kernel::digest::Digest, a1: bool) { let _: () = <sim_core::kernel::digest::Digest>::bool(a0, a1); } };
const _: () = { fn f(a0: &mut sim_core::kernel::digest::Digest, a1: sim_core::kernel::time::SimTime) { let _: () = <sim_core::kernel::digest::Digest>::time(a0, a1); } };
const _: () = { fn f(a0: &mut sim_core::kernel::digest::Digest, a1: sim_core::kernel::time::SimDuration) { let _: () = <sim_core::kernel::digest::Digest>::duration(a0, a1); } };
const _: () = { fn f(a0: &mut sim_core::kernel::digest::Digest, a1: &str) { let _: () = <sim_core::kernel::digest::Digest>::text(a0, a1); } };
const _: () = { fn f(a0: &mut sim_core::kernel::digest::Digest, a1: &impl std::fmt::Debug) { let _: () = <sim_core::kernel::digest::Digest>::debug(a0, a1); } };
const _: () = { fn f<T: sim_core::kernel::digest::StateDigest>(a0: &mut sim_core::kernel::digest::Digest, a1: impl std::iter::ExactSizeIterator<Item = T>) { let _: () = <sim_core::kernel::digest::Digest>::sequence(a0, a1); } };
implements!(sim_core::kernel::digest::Digest: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + std::fmt::Write + Default);
use sim_core::kernel::digest::StateDigest as _;
impl sim_core::kernel::digest::StateDigest for Own {
    fn digest(self: &Self, _: &mut sim_core::kernel::digest::Digest) -> () { loop {} }
}
use sim_core::kernel::queue as _;
use sim_core::kernel::queue::TimerId as _;
implements!(sim_core::kernel::queue::TimerId: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord);
use sim_core::kernel::queue::EventQueue as _;
const _: () = { fn f<T>(a0: &mut sim_core::kernel::queue::EventQueue<T>) { let _: Option<_> = <sim_core::kernel::queue::EventQueue<T>>::foreseen(a0); } };
const _: () = { fn f<T>() { let _: sim_core::kernel::queue::EventQueue<T> = <sim_core::kernel::queue::EventQueue<T>>::new(); } };
const _: () = { fn f<T>(a0: &sim_core::kernel::queue::EventQueue<T>) { let _: usize = <sim_core::kernel::queue::EventQueue<T>>::len(a0); } };
const _: () = { fn f<T>(a0: &sim_core::kernel::queue::EventQueue<T>) { let _: bool = <sim_core::kernel::queue::EventQueue<T>>::is_empty(a0); } };
const _: () = { fn f<T>(a0: &mut sim_core::kernel::queue::EventQueue<T>, a1: sim_core::kernel::time::SimTime, a2: T) { let _: sim_core::kernel::queue::TimerId = <sim_core::kernel::queue::EventQueue<T>>::push(a0, a1, a2); } };
const _: () = { fn f<T>(a0: &mut sim_core::kernel::queue::EventQueue<T>, a1: sim_core::kernel::queue::TimerId) { let _: Option<T> = <sim_core::kernel::queue::EventQueue<T>>::cancel(a0, a1); } };
const _: () = { fn f<T>(a0: &mut sim_core::kernel::queue::EventQueue<T>) { let _: Option<sim_core::kernel::time::SimTime> = <sim_core::kernel::queue::EventQueue<T>>::peek_time(a0); } };
const _: () = { fn f<T>(a0: &mut sim_core::kernel::queue::EventQueue<T>) { let _: Option<(sim_core::kernel::time::SimTime, T)> = <sim_core::kernel::queue::EventQueue<T>>::pop(a0); } };
const _: () = { fn f<T>(a0: &mut sim_core::kernel::queue::EventQueue<T>) { let _: Option<_> = <sim_core::kernel::queue::EventQueue<T>>::upcoming(a0); } };
const _: () = { fn f<T>(a0: &sim_core::kernel::queue::EventQueue<T>) { let _: _ = <sim_core::kernel::queue::EventQueue<T>>::pending(a0); } };
const _: () = { trait Has<'x, T: Clone>: Clone {} impl<'x, T: Clone> Has<'x, T> for sim_core::kernel::queue::EventQueue<T> {} };
const _: () = { trait Has<'x, T: std::fmt::Debug>: std::fmt::Debug {} impl<'x, T: std::fmt::Debug> Has<'x, T> for sim_core::kernel::queue::EventQueue<T> {} };
const _: () = { trait Has<'x, T>: Default {} impl<'x, T> Has<'x, T> for sim_core::kernel::queue::EventQueue<T> {} };
use sim_core::kernel::random as _;
use sim_core::kernel::random::Streams as _;
const _: () = { fn f(a0: u64) { let _: sim_core::kernel::random::Streams = <sim_core::kernel::random::Streams>::new(a0); } };
const _: () = { fn f(a0: &sim_core::kernel::random::Streams) { let _: u64 = <sim_core::kernel::random::Streams>::seed(a0); } };
const _: () = { fn f(a0: &mut sim_core::kernel::random::Streams, a1: &str) { let _: sim_core::kernel::random::Stream = <sim_core::kernel::random::Streams>::stream(a0, a1); } };
implements!(sim_core::kernel::random::Streams: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
use sim_core::kernel::random::Stream as _;
const _: () = { fn f(a0: u64, a1: &str) { let _: sim_core::kernel::random::Stream = <sim_core::kernel::random::Stream>::named(a0, a1); } };
const _: () = { fn f(a0: &sim_core::kernel::random::Stream) { let _: u64 = <sim_core::kernel::random::Stream>::drawn(a0); } };
const _: () = { fn f(a0: &mut sim_core::kernel::random::Stream) { let _: u64 = <sim_core::kernel::random::Stream>::next_u64(a0); } };
const _: () = { fn f(a0: &mut sim_core::kernel::random::Stream, a1: u64) { let _: u64 = <sim_core::kernel::random::Stream>::below(a0, a1); } };
const _: () = { fn f(a0: &mut sim_core::kernel::random::Stream, a1: sim_core::kernel::time::SimDuration, a2: sim_core::kernel::time::SimDuration) { let _: sim_core::kernel::time::SimDuration = <sim_core::kernel::random::Stream>::span(a0, a1, a2); } };
const _: () = { fn f(a0: &mut sim_core::kernel::random::Stream, a1: sim_core::kernel::time::SimDuration) { let _: sim_core::kernel::time::SimDuration = <sim_core::kernel::random::Stream>::exponential(a0, a1); } };
const _: () = { fn f(a0: &mut sim_core::kernel::random::Stream, a1: sim_core::kernel::random::Ppm) { let _: bool = <sim_core::kernel::random::Stream>::chance(a0, a1); } };
const _: () = { fn f<T>(a0: &mut sim_core::kernel::random::Stream, a1: &mut [T]) { let _: () = <sim_core::kernel::random::Stream>::shuffle(a0, a1); } };
const _: () = { fn f<T>(a0: &mut sim_core::kernel::random::Stream, a1: &mut [T]) { let _: () = <sim_core::kernel::random::Stream>::map_order(a0, a1); } };
implements!(sim_core::kernel::random::Stream: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + sim_core::kernel::digest::StateDigest);
use sim_core::kernel::random::Ppm as _;
const _: () = { fn f(v: &sim_core::kernel::random::Ppm) { let sim_core::kernel::random::Ppm { 0: f0 } = v; let _: &u32 = f0; } };
implements!(sim_core::kernel::random::Ppm: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq + PartialOrd + Ord + std::fmt::Display);
use sim_core::kernel::random::seed_range as _;
const _: () = { fn f(a0: &str) { let _: std::result::Result<std::ops::Range<u64>, String> = sim_core::kernel::random::seed_range(a0); } };
use sim_core::kernel::sorted as _;
use sim_core::kernel::sorted::SetIter as _;
const _: () = { trait Has<'x, 'a, T: std::fmt::Debug>: std::fmt::Debug {} impl<'x, 'a, T: std::fmt::Debug> Has<'x, 'a, T> for sim_core::kernel::sorted::SetIter<'a, T> {} };
const _: () = { trait Has<'x, T>: Clone {} impl<'x, T> Has<'x, T> for sim_core::kernel::sorted::SetIter<'x, T> {} };
const _: () = { trait Has<'x, 'a, T>: Iterator {} impl<'x, 'a, T> Has<'x, 'a, T> for sim_core::kernel::sorted::SetIter<'a, T> {} };
const _: () = { trait Has<'x, T>: std::iter::DoubleEndedIterator {} impl<'x, T> Has<'x, T> for sim_core::kernel::sorted::SetIter<'x, T> {} };
const _: () = { trait Has<'x, T>: std::iter::ExactSizeIterator {} impl<'x, T> Has<'x, T> for sim_core::kernel::sorted::SetIter<'x, T> {} };
use sim_core::kernel::sorted::SortedSet as _;
const _: () = { fn f<T>() { let _: sim_core::kernel::sorted::SortedSet<T> = <sim_core::kernel::sorted::SortedSet<T>>::new(); } };
const _: () = { fn f<T>(a0: &sim_core::kernel::sorted::SortedSet<T>) { let _: bool = <sim_core::kernel::sorted::SortedSet<T>>::is_empty(a0); } };
const _: () = { fn f<T>(a0: &sim_core::kernel::sorted::SortedSet<T>) { let _: usize = <sim_core::kernel::sorted::SortedSet<T>>::len(a0); } };
const _: () = { fn f<T>(a0: &sim_core::kernel::sorted::SortedSet<T>) { let _: sim_core::kernel::sorted::SetIter<'_, T> = <sim_core::kernel::sorted::SortedSet<T>>::iter(a0); } };
const _: () = { fn f<T>(a0: &sim_core::kernel::sorted::SortedSet<T>) { let _: Option<&T> = <sim_core::kernel::sorted::SortedSet<T>>::first(a0); } };
const _: () = { fn f<T>(a0: &sim_core::kernel::sorted::SortedSet<T>) { let _: Option<&T> = <sim_core::kernel::sorted::SortedSet<T>>::last(a0); } };
const _: () = { fn f<T>(a0: &mut sim_core::kernel::sorted::SortedSet<T>) { let _: Option<T> = <sim_core::kernel::sorted::SortedSet<T>>::pop_first(a0); } };
const _: () = { fn f<T>(a0: &mut sim_core::kernel::sorted::SortedSet<T>) { let _: () = <sim_core::kernel::sorted::SortedSet<T>>::clear(a0); } };
const _: () = { fn f<T>(a0: &mut sim_core::kernel::sorted::SortedSet<T>, a1: impl FnMut(&T) -> bool) { let _: () = <sim_core::kernel::sorted::SortedSet<T>>::retain(a0, a1); } };
const _: () = { fn f<T: Ord>(a0: &mut sim_core::kernel::sorted::SortedSet<T>, a1: T) { let _: bool = <sim_core::kernel::sorted::SortedSet<T>>::insert(a0, a1); } };
const _: () = { fn f<T: Ord, Q: Ord + ?Sized>(a0: &mut sim_core::kernel::sorted::SortedSet<T>, a1: &Q) where T: std::borrow::Borrow<Q> { let _: bool = <sim_core::kernel::sorted::SortedSet<T>>::remove(a0, a1); } };
const _: () = { fn f<T: Ord, Q: Ord + ?Sized>(a0: &sim_core::kernel::sorted::SortedSet<T>, a1: &Q) where T: std::borrow::Borrow<Q> { let _: bool = <sim_core::kernel::sorted::SortedSet<T>>::contains(a0, a1); } };
const _: () = { fn f<T: Ord, Q: Ord + ?Sized>(a0: &sim_core::kernel::sorted::SortedSet<T>, a1: impl std::ops::RangeBounds<Q>) where T: std::borrow::Borrow<Q> { let _: _ = <sim_core::kernel::sorted::SortedSet<T>>::range(a0, a1); } };
const _: () = { fn f<'a, T: Ord>(a0: &'a sim_core::kernel::sorted::SortedSet<T>, a1: &'a sim_core::kernel::sorted::SortedSet<T>) { let _: _ = <sim_core::kernel::sorted::SortedSet<T>>::difference(a0, a1); } };
const _: () = { fn f<T: Ord, Q: Ord + ?Sized>(a0: &mut sim_core::kernel::sorted::SortedSet<T>, a1: &Q) where T: std::borrow::Borrow<Q> { let _: sim_core::kernel::sorted::SortedSet<T> = <sim_core::kernel::sorted::SortedSet<T>>::split_off(a0, a1); } };
const _: () = { fn f<T: Ord>(a0: &mut sim_core::kernel::sorted::SortedSet<T>, a1: &mut sim_core::kernel::sorted::SortedSet<T>) { let _: () = <sim_core::kernel::sorted::SortedSet<T>>::append(a0, a1); } };
const _: () = { trait Has<'x, T: Clone>: Clone {} impl<'x, T: Clone> Has<'x, T> for sim_core::kernel::sorted::SortedSet<T> {} };
const _: () = { trait Has<'x, T: PartialEq>: PartialEq {} impl<'x, T: PartialEq> Has<'x, T> for sim_core::kernel::sorted::SortedSet<T> {} };
const _: () = { trait Has<'x, T: Eq>: Eq {} impl<'x, T: Eq> Has<'x, T> for sim_core::kernel::sorted::SortedSet<T> {} };
const _: () = { trait Has<'x, T>: Default {} impl<'x, T> Has<'x, T> for sim_core::kernel::sorted::SortedSet<T> {} };
const _: () = { trait Has<'x, 'a, T>: IntoIterator {} impl<'x, 'a, T> Has<'x, 'a, T> for &'a sim_core::kernel::sorted::SortedSet<T> {} };
const _: () = { trait Has<'x, T>: IntoIterator {} impl<'x, T> Has<'x, T> for sim_core::kernel::sorted::SortedSet<T> {} };
const _: () = { trait Has<'x, T: Ord>: std::iter::Extend<T> {} impl<'x, T: Ord> Has<'x, T> for sim_core::kernel::sorted::SortedSet<T> {} };
const _: () = { trait Has<'x, T: Ord>: FromIterator<T> {} impl<'x, T: Ord> Has<'x, T> for sim_core::kernel::sorted::SortedSet<T> {} };
const _: () = { trait Has<'x, T: Ord, const N: usize>: From<[T; N]> {} impl<'x, T: Ord, const N: usize> Has<'x, T, N> for sim_core::kernel::sorted::SortedSet<T> {} };
const _: () = { trait Has<'x, T: std::fmt::Debug>: std::fmt::Debug {} impl<'x, T: std::fmt::Debug> Has<'x, T> for sim_core::kernel::sorted::SortedSet<T> {} };
const _: () = { trait Has<'x, T: sim_core::kernel::digest::StateDigest>: sim_core::kernel::digest::StateDigest {} impl<'x, T: sim_core::kernel::digest::StateDigest> Has<'x, T> for sim_core::kernel::sorted::SortedSet<T> {} };
use sim_core::kernel::sorted::SortedMap as _;
const _: () = { fn f<K, V>() { let _: sim_core::kernel::sorted::SortedMap<K, V> = <sim_core::kernel::sorted::SortedMap<K, V>>::new(); } };
const _: () = { fn f<K, V>(a0: &sim_core::kernel::sorted::SortedMap<K, V>) { let _: bool = <sim_core::kernel::sorted::SortedMap<K, V>>::is_empty(a0); } };
const _: () = { fn f<K, V>(a0: &sim_core::kernel::sorted::SortedMap<K, V>) { let _: usize = <sim_core::kernel::sorted::SortedMap<K, V>>::len(a0); } };
const _: () = { fn f<K, V>(a0: &sim_core::kernel::sorted::SortedMap<K, V>) { let _: sim_core::kernel::sorted::Iter<'_, K, V> = <sim_core::kernel::sorted::SortedMap<K, V>>::iter(a0); } };
const _: () = { fn f<K, V>(a0: &mut sim_core::kernel::sorted::SortedMap<K, V>) { let _: _ = <sim_core::kernel::sorted::SortedMap<K, V>>::iter_mut(a0); } };
const _: () = { fn f<K, V>(a0: &sim_core::kernel::sorted::SortedMap<K, V>) { let _: _ = <sim_core::kernel::sorted::SortedMap<K, V>>::keys(a0); } };
const _: () = { fn f<K, V>(a0: &sim_core::kernel::sorted::SortedMap<K, V>) { let _: _ = <sim_core::kernel::sorted::SortedMap<K, V>>::values(a0); } };
const _: () = { fn f<K, V>(a0: &mut sim_core::kernel::sorted::SortedMap<K, V>) { let _: _ = <sim_core::kernel::sorted::SortedMap<K, V>>::values_mut(a0); } };
const _: () = { fn f<K, V>(a0: sim_core::kernel::sorted::SortedMap<K, V>) { let _: _ = <sim_core::kernel::sorted::SortedMap<K, V>>::into_keys(a0); } };
const _: () = { fn f<K, V>(a0: sim_core::kernel::sorted::SortedMap<K, V>) { let _: _ = <sim_core::kernel::sorted::SortedMap<K, V>>::into_values(a0); } };
const _: () = { fn f<K, V>(a0: &sim_core::kernel::sorted::SortedMap<K, V>) { let _: Option<(&K, &V)> = <sim_core::kernel::sorted::SortedMap<K, V>>::first_key_value(a0); } };
const _: () = { fn f<K, V>(a0: &sim_core::kernel::sorted::SortedMap<K, V>) { let _: Option<(&K, &V)> = <sim_core::kernel::sorted::SortedMap<K, V>>::last_key_value(a0); } };
const _: () = { fn f<K, V>(a0: &mut sim_core::kernel::sorted::SortedMap<K, V>) { let _: Option<(K, V)> = <sim_core::kernel::sorted::SortedMap<K, V>>::pop_first(a0); } };
const _: () = { fn f<K, V>(a0: &mut sim_core::kernel::sorted::SortedMap<K, V>) { let _: () = <sim_core::kernel::sorted::SortedMap<K, V>>::clear(a0); } };
const _: () = { fn f<K, V>(a0: &mut sim_core::kernel::sorted::SortedMap<K, V>, a1: impl FnMut(&K, &mut V) -> bool) { let _: () = <sim_core::kernel::sorted::SortedMap<K, V>>::retain(a0, a1); } };
const _: () = { fn f<K: Ord, V, Q: Ord + ?Sized>(a0: &sim_core::kernel::sorted::SortedMap<K, V>, a1: &Q) where K: std::borrow::Borrow<Q> { let _: Option<&V> = <sim_core::kernel::sorted::SortedMap<K, V>>::get(a0, a1); } };
const _: () = { fn f<K: Ord, V, Q: Ord + ?Sized>(a0: &mut sim_core::kernel::sorted::SortedMap<K, V>, a1: &Q) where K: std::borrow::Borrow<Q> { let _: Option<&mut V> = <sim_core::kernel::sorted::SortedMap<K, V>>::get_mut(a0, a1); } };
const _: () = { fn f<K: Ord, V, Q: Ord + ?Sized>(a0: &sim_core::kernel::sorted::SortedMap<K, V>, a1: &Q) where K: std::borrow::Borrow<Q> { let _: bool = <sim_core::kernel::sorted::SortedMap<K, V>>::contains_key(a0, a1); } };
const _: () = { fn f<K: Ord, V>(a0: &mut sim_core::kernel::sorted::SortedMap<K, V>, a1: K, a2: V) { let _: Option<V> = <sim_core::kernel::sorted::SortedMap<K, V>>::insert(a0, a1, a2); } };
const _: () = { fn f<K: Ord, V, Q: Ord + ?Sized>(a0: &mut sim_core::kernel::sorted::SortedMap<K, V>, a1: &Q) where K: std::borrow::Borrow<Q> { let _: Option<V> = <sim_core::kernel::sorted::SortedMap<K, V>>::remove(a0, a1); } };
const _: () = { fn f<K: Ord, V>(a0: &mut sim_core::kernel::sorted::SortedMap<K, V>, a1: K) { let _: sim_core::kernel::sorted::Entry<'_, K, V> = <sim_core::kernel::sorted::SortedMap<K, V>>::entry(a0, a1); } };
const _: () = { fn f<K: Ord, V, Q: Ord + ?Sized>(a0: &sim_core::kernel::sorted::SortedMap<K, V>, a1: impl std::ops::RangeBounds<Q>) where K: std::borrow::Borrow<Q> { let _: sim_core::kernel::sorted::Entries<'_, K, V> = <sim_core::kernel::sorted::SortedMap<K, V>>::range(a0, a1); } };
const _: () = { fn f<K: Ord, V, Q: Ord + ?Sized>(a0: &mut sim_core::kernel::sorted::SortedMap<K, V>, a1: &Q) where K: std::borrow::Borrow<Q> { let _: sim_core::kernel::sorted::SortedMap<K, V> = <sim_core::kernel::sorted::SortedMap<K, V>>::split_off(a0, a1); } };
const _: () = { fn f<K: Ord, V>(a0: &mut sim_core::kernel::sorted::SortedMap<K, V>, a1: &mut sim_core::kernel::sorted::SortedMap<K, V>) { let _: () = <sim_core::kernel::sorted::SortedMap<K, V>>::append(a0, a1); } };
const _: () = { trait Has<'x, K: Clone, V: Clone>: Clone {} impl<'x, K: Clone, V: Clone> Has<'x, K, V> for sim_core::kernel::sorted::SortedMap<K, V> {} };
const _: () = { trait Has<'x, K: PartialEq, V: PartialEq>: PartialEq {} impl<'x, K: PartialEq, V: PartialEq> Has<'x, K, V> for sim_core::kernel::sorted::SortedMap<K, V> {} };
const _: () = { trait Has<'x, K: Eq, V: Eq>: Eq {} impl<'x, K: Eq, V: Eq> Has<'x, K, V> for sim_core::kernel::sorted::SortedMap<K, V> {} };
const _: () = { trait Has<'x, K, V>: Default {} impl<'x, K, V> Has<'x, K, V> for sim_core::kernel::sorted::SortedMap<K, V> {} };
const _: () = { trait Has<'x, 'a, K, V>: IntoIterator {} impl<'x, 'a, K, V> Has<'x, 'a, K, V> for &'a sim_core::kernel::sorted::SortedMap<K, V> {} };
const _: () = { trait Has<'x, 'a, K, V>: IntoIterator {} impl<'x, 'a, K, V> Has<'x, 'a, K, V> for &'a mut sim_core::kernel::sorted::SortedMap<K, V> {} };
const _: () = { trait Has<'x, K, V>: IntoIterator {} impl<'x, K, V> Has<'x, K, V> for sim_core::kernel::sorted::SortedMap<K, V> {} };
const _: () = { trait Has<'x, K: Ord, V>: std::iter::Extend<(K, V)> {} impl<'x, K: Ord, V> Has<'x, K, V> for sim_core::kernel::sorted::SortedMap<K, V> {} };
const _: () = { trait Has<'x, K: Ord, V>: FromIterator<(K, V)> {} impl<'x, K: Ord, V> Has<'x, K, V> for sim_core::kernel::sorted::SortedMap<K, V> {} };
const _: () = { trait Has<'x, K: Ord, V, const N: usize>: From<[(K, V); N]> {} impl<'x, K: Ord, V, const N: usize> Has<'x, K, V, N> for sim_core::kernel::sorted::SortedMap<K, V> {} };
const _: () = { trait Has<'x, K: Ord + std::borrow::Borrow<Q>, Q: Ord + ?Sized, V>: std::ops::Index<&'x Q> where Q: 'x {} impl<'x, K: Ord + std::borrow::Borrow<Q>, Q: Ord + ?Sized, V> Has<'x, K, Q, V> for sim_core::kernel::sorted::SortedMap<K, V> where Q: 'x {} };
const _: () = { trait Has<'x, K: std::fmt::Debug, V: std::fmt::Debug>: std::fmt::Debug {} impl<'x, K: std::fmt::Debug, V: std::fmt::Debug> Has<'x, K, V> for sim_core::kernel::sorted::SortedMap<K, V> {} };
const _: () = { trait Has<'x, K: sim_core::kernel::digest::StateDigest, V: sim_core::kernel::digest::StateDigest>: sim_core::kernel::digest::StateDigest {} impl<'x, K: sim_core::kernel::digest::StateDigest, V: sim_core::kernel::digest::StateDigest> Has<'x, K, V> for sim_core::kernel::sorted::SortedMap<K, V> {} };
use sim_core::kernel::sorted::Entry as _;
const _: () = { fn f<'a, K, V>(a0: sim_core::kernel::sorted::Entry<'a, K, V>, a1: impl FnOnce() -> V) { let _: &'a mut V = <sim_core::kernel::sorted::Entry<'a, K, V>>::or_insert_with(a0, a1); } };
const _: () = { fn f<'a, K, V>(a0: sim_core::kernel::sorted::Entry<'a, K, V>, a1: V) { let _: &'a mut V = <sim_core::kernel::sorted::Entry<'a, K, V>>::or_insert(a0, a1); } };
const _: () = { fn f<'a, K, V>(a0: sim_core::kernel::sorted::Entry<'a, K, V>) where V: Default { let _: &'a mut V = <sim_core::kernel::sorted::Entry<'a, K, V>>::or_default(a0); } };
const _: () = { fn f<'a, K, V>(a0: sim_core::kernel::sorted::Entry<'a, K, V>, a1: impl FnOnce(&mut V)) { let _: sim_core::kernel::sorted::Entry<'a, K, V> = <sim_core::kernel::sorted::Entry<'a, K, V>>::and_modify(a0, a1); } };
const _: () = { trait Has<'x, 'a, K: std::fmt::Debug, V: std::fmt::Debug>: std::fmt::Debug {} impl<'x, 'a, K: std::fmt::Debug, V: std::fmt::Debug> Has<'x, 'a, K, V> for sim_core::kernel::sorted::Entry<'a, K, V> {} };
use sim_core::kernel::sorted::Entries as _;
const _: () = { trait Has<'x, 'a, K: std::fmt::Debug, V: std::fmt::Debug>: std::fmt::Debug {} impl<'x, 'a, K: std::fmt::Debug, V: std::fmt::Debug> Has<'x, 'a, K, V> for sim_core::kernel::sorted::Entries<'a, K, V> {} };
const _: () = { trait Has<'x, K, V>: Clone {} impl<'x, K, V> Has<'x, K, V> for sim_core::kernel::sorted::Entries<'x, K, V> {} };
const _: () = { trait Has<'x, 'a, K, V>: Iterator {} impl<'x, 'a, K, V> Has<'x, 'a, K, V> for sim_core::kernel::sorted::Entries<'a, K, V> {} };
const _: () = { trait Has<'x, K, V>: std::iter::DoubleEndedIterator {} impl<'x, K, V> Has<'x, K, V> for sim_core::kernel::sorted::Entries<'x, K, V> {} };
use sim_core::kernel::sorted::Iter as _;
const _: () = { trait Has<'x, 'a, K: std::fmt::Debug, V: std::fmt::Debug>: std::fmt::Debug {} impl<'x, 'a, K: std::fmt::Debug, V: std::fmt::Debug> Has<'x, 'a, K, V> for sim_core::kernel::sorted::Iter<'a, K, V> {} };
const _: () = { trait Has<'x, K, V>: Clone {} impl<'x, K, V> Has<'x, K, V> for sim_core::kernel::sorted::Iter<'x, K, V> {} };
const _: () = { trait Has<'x, 'a, K, V>: Iterator {} impl<'x, 'a, K, V> Has<'x, 'a, K, V> for sim_core::kernel::sorted::Iter<'a, K, V> {} };
const _: () = { trait Has<'x, K, V>: std::iter::DoubleEndedIterator {} impl<'x, K, V> Has<'x, K, V> for sim_core::kernel::sorted::Iter<'x, K, V> {} };
const _: () = { trait Has<'x, K, V>: std::iter::ExactSizeIterator {} impl<'x, K, V> Has<'x, K, V> for sim_core::kernel::sorted::Iter<'x, K, V> {} };
use sim_core::kernel::time as _;
use sim_core::kernel::time::SimTime as _;
const _: () = { fn f() { let _: sim_core::kernel::time::SimTime = <sim_core::kernel::time::SimTime>::ZERO; } };
const _: () = { fn f() { let _: sim_core::kernel::time::SimTime = <sim_core::kernel::time::SimTime>::FAR_FUTURE; } };
const _: () = { fn f(a0: u64) { let _: sim_core::kernel::time::SimTime = <sim_core::kernel::time::SimTime>::from_nanos(a0); } };
const _: () = { fn f(a0: u64) { let _: sim_core::kernel::time::SimTime = <sim_core::kernel::time::SimTime>::from_millis(a0); } };
const _: () = { fn f(a0: u64) { let _: sim_core::kernel::time::SimTime = <sim_core::kernel::time::SimTime>::from_secs(a0); } };
const _: () = { fn f(a0: sim_core::kernel::time::SimTime) { let _: u64 = <sim_core::kernel::time::SimTime>::as_nanos(a0); } };
const _: () = { fn f(a0: sim_core::kernel::time::SimTime, a1: sim_core::kernel::time::SimTime) { let _: sim_core::kernel::time::SimDuration = <sim_core::kernel::time::SimTime>::since(a0, a1); } };
const _: () = { fn f(a0: sim_core::kernel::time::SimTime) { let _: String = <sim_core::kernel::time::SimTime>::in_seconds(a0); } };
implements!(sim_core::kernel::time::SimTime: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + sim_core::kernel::digest::StateDigest + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq + PartialOrd + Ord + std::hash::Hash + std::ops::Add<sim_core::kernel::time::SimDuration> + std::ops::AddAssign<sim_core::kernel::time::SimDuration> + std::ops::Sub<sim_core::kernel::time::SimDuration> + std::fmt::Display);
use sim_core::kernel::time::SimDuration as _;
const _: () = { fn f() { let _: sim_core::kernel::time::SimDuration = <sim_core::kernel::time::SimDuration>::ZERO; } };
const _: () = { fn f(a0: u64) { let _: sim_core::kernel::time::SimDuration = <sim_core::kernel::time::SimDuration>::from_nanos(a0); } };
const _: () = { fn f(a0: u64) { let _: sim_core::kernel::time::SimDuration = <sim_core::kernel::time::SimDuration>::from_micros(a0); } };
const _: () = { fn f(a0: u64) { let _: sim_core::kernel::time::SimDuration = <sim_core::kernel::time::SimDuration>::from_millis(a0); } };
const _: () = { fn f(a0: u64) { let _: sim_core::kernel::time::SimDuration = <sim_core::kernel::time::SimDuration>::from_secs(a0); } };
const _: () = { fn f(a0: sim_core::kernel::time::SimDuration) { let _: u64 = <sim_core::kernel::time::SimDuration>::as_nanos(a0); } };
const _: () = { fn f(a0: sim_core::kernel::time::SimDuration) { let _: u64 = <sim_core::kernel::time::SimDuration>::as_millis(a0); } };
const _: () = { fn f(a0: sim_core::kernel::time::SimDuration) { let _: u64 = <sim_core::kernel::time::SimDuration>::as_secs(a0); } };
const _: () = { fn f(a0: sim_core::kernel::time::SimDuration) { let _: bool = <sim_core::kernel::time::SimDuration>::is_zero(a0); } };
const _: () = { fn f(a0: sim_core::kernel::time::SimDuration, a1: u64) { let _: sim_core::kernel::time::SimDuration = <sim_core::kernel::time::SimDuration>::times(a0, a1); } };
const _: () = { fn f(a0: sim_core::kernel::time::SimDuration, a1: sim_core::kernel::time::SimDuration) { let _: sim_core::kernel::time::SimDuration = <sim_core::kernel::time::SimDuration>::saturating_sub(a0, a1); } };
const _: () = { fn f(a0: sim_core::kernel::time::SimDuration) { let _: String = <sim_core::kernel::time::SimDuration>::in_seconds(a0); } };
implements!(sim_core::kernel::time::SimDuration: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + sim_core::kernel::digest::StateDigest + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq + PartialOrd + Ord + std::hash::Hash + From<std::time::Duration>);
implements!(sim_core::kernel::time::SimTime: std::ops::Add<sim_core::kernel::time::SimDuration> + std::ops::AddAssign<sim_core::kernel::time::SimDuration>);
implements!(sim_core::kernel::time::SimDuration: std::ops::Add);
implements!(sim_core::kernel::time::SimTime: std::ops::Sub<sim_core::kernel::time::SimDuration>);
implements!(sim_core::kernel::time::SimDuration: std::fmt::Display);
use sim_core::kernel::trace as _;
use sim_core::kernel::trace::FactId as _;
const _: () = { fn f(v: &sim_core::kernel::trace::FactId) { let sim_core::kernel::trace::FactId { 0: f0 } = v; let _: &u64 = f0; } };
const _: () = { fn f() { let _: sim_core::kernel::trace::FactId = <sim_core::kernel::trace::FactId>::START; } };
implements!(sim_core::kernel::trace::FactId: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq + PartialOrd + Ord + std::hash::Hash + sim_core::kernel::digest::StateDigest);
use sim_core::kernel::trace::LogPlace as _;
const _: () = { fn f(v: &sim_core::kernel::trace::LogPlace) { let sim_core::kernel::trace::LogPlace { log: f0, index: f1 } = v; let _: &u32 = f0; let _: &u64 = f1; } };
implements!(sim_core::kernel::trace::LogPlace: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + sim_core::kernel::digest::StateDigest);
use sim_core::kernel::trace::Record as _;
const _: () = { fn f<F>(v: &sim_core::kernel::trace::Record<F>) { let sim_core::kernel::trace::Record { id: f0, time: f1, cause: f2, commit: f3, fact: f4 } = v; let _: &sim_core::kernel::trace::FactId = f0; let _: &sim_core::kernel::time::SimTime = f1; let _: &sim_core::kernel::trace::FactId = f2; let _: &Option<sim_core::kernel::trace::LogPlace> = f3; let _: &F = f4; } };
const _: () = { trait Has<'x, F: Clone>: Clone {} impl<'x, F: Clone> Has<'x, F> for sim_core::kernel::trace::Record<F> {} };
const _: () = { trait Has<'x, F: std::fmt::Debug>: std::fmt::Debug {} impl<'x, F: std::fmt::Debug> Has<'x, F> for sim_core::kernel::trace::Record<F> {} };
const _: () = { trait Has<'x, F: PartialEq>: PartialEq {} impl<'x, F: PartialEq> Has<'x, F> for sim_core::kernel::trace::Record<F> {} };
const _: () = { trait Has<'x, F: Eq>: Eq {} impl<'x, F: Eq> Has<'x, F> for sim_core::kernel::trace::Record<F> {} };
const _: () = { trait Has<'x, F>: sim_core::kernel::digest::StateDigest where F: sim_core::kernel::digest::StateDigest {} impl<'x, F> Has<'x, F> for sim_core::kernel::trace::Record<F> where F: sim_core::kernel::digest::StateDigest {} };
use sim_core::kernel::trace::Trace as _;
const _: () = { fn f<F: sim_core::kernel::digest::StateDigest>(a0: &mut sim_core::kernel::trace::Trace<F>, a1: sim_core::kernel::time::SimTime, a2: sim_core::kernel::trace::FactId, a3: Option<sim_core::kernel::trace::LogPlace>, a4: F) { let _: sim_core::kernel::trace::FactId = <sim_core::kernel::trace::Trace<F>>::add(a0, a1, a2, a3, a4); } };
const _: () = { fn f<F: sim_core::kernel::digest::StateDigest>(a0: &sim_core::kernel::trace::Trace<F>) { let _: u64 = <sim_core::kernel::trace::Trace<F>>::hash(a0); } };
const _: () = { fn f<F: sim_core::kernel::digest::StateDigest>(a0: &sim_core::kernel::trace::Trace<F>) { let _: u64 = <sim_core::kernel::trace::Trace<F>>::count(a0); } };
const _: () = { fn f<F: sim_core::kernel::digest::StateDigest>(a0: &sim_core::kernel::trace::Trace<F>) { let _: bool = <sim_core::kernel::trace::Trace<F>>::has_fresh(a0); } };
const _: () = { fn f<F: sim_core::kernel::digest::StateDigest>(a0: &mut sim_core::kernel::trace::Trace<F>, a1: &mut Vec<sim_core::kernel::trace::Record<F>>) { let _: () = <sim_core::kernel::trace::Trace<F>>::swap_fresh(a0, a1); } };
const _: () = { trait Has<'x, F: Clone>: Clone {} impl<'x, F: Clone> Has<'x, F> for sim_core::kernel::trace::Trace<F> {} };
const _: () = { trait Has<'x, F: std::fmt::Debug>: std::fmt::Debug {} impl<'x, F: std::fmt::Debug> Has<'x, F> for sim_core::kernel::trace::Trace<F> {} };
const _: () = { trait Has<'x, F>: Default {} impl<'x, F> Has<'x, F> for sim_core::kernel::trace::Trace<F> {} };
use sim_core::kernel::Digest as _;
use sim_core::kernel::StateDigest as _;
use sim_core::kernel::EventQueue as _;
use sim_core::kernel::TimerId as _;
use sim_core::kernel::Ppm as _;
use sim_core::kernel::Stream as _;
use sim_core::kernel::Streams as _;
use sim_core::kernel::SortedMap as _;
use sim_core::kernel::SortedSet as _;
use sim_core::kernel::SimDuration as _;
use sim_core::kernel::SimTime as _;
use sim_core::metrics as _;
use sim_core::metrics::keys as _;
use sim_core::metrics::keys::TIME_TO_HEAL as _;
const _: () = { fn f() { let _: &str = sim_core::metrics::keys::TIME_TO_HEAL; } };
use sim_core::metrics::keys::TIME_UNTIL_LISTED_AS_HEALED as _;
const _: () = { fn f() { let _: &str = sim_core::metrics::keys::TIME_UNTIL_LISTED_AS_HEALED; } };
use sim_core::metrics::keys::TASKS_DESIRED as _;
const _: () = { fn f() { let _: &str = sim_core::metrics::keys::TASKS_DESIRED; } };
use sim_core::metrics::keys::TASKS_ALIVE as _;
const _: () = { fn f() { let _: &str = sim_core::metrics::keys::TASKS_ALIVE; } };
use sim_core::metrics::keys::TASKS_LISTED_AS_RUNNING as _;
const _: () = { fn f() { let _: &str = sim_core::metrics::keys::TASKS_LISTED_AS_RUNNING; } };
use sim_core::metrics::keys::REPLICAS_SERVING as _;
const _: () = { fn f() { let _: &str = sim_core::metrics::keys::REPLICAS_SERVING; } };
use sim_core::metrics::keys::REPLICAS_LOST as _;
const _: () = { fn f() { let _: &str = sim_core::metrics::keys::REPLICAS_LOST; } };
use sim_core::metrics::keys::TASK_FAILURES as _;
const _: () = { fn f() { let _: &str = sim_core::metrics::keys::TASK_FAILURES; } };
use sim_core::metrics::keys::TASK_FAILURES_LISTED as _;
const _: () = { fn f() { let _: &str = sim_core::metrics::keys::TASK_FAILURES_LISTED; } };
use sim_core::metrics::keys::REPLICA_TIME_LOST as _;
const _: () = { fn f() { let _: &str = sim_core::metrics::keys::REPLICA_TIME_LOST; } };
use sim_core::metrics::keys::DOWNTIME as _;
const _: () = { fn f() { let _: &str = sim_core::metrics::keys::DOWNTIME; } };
use sim_core::metrics::keys::REPLICA_TIME_LISTED_AS_MISSING as _;
const _: () = { fn f() { let _: &str = sim_core::metrics::keys::REPLICA_TIME_LISTED_AS_MISSING; } };
use sim_core::metrics::keys::STARTS_WITHOUT_DATA as _;
const _: () = { fn f() { let _: &str = sim_core::metrics::keys::STARTS_WITHOUT_DATA; } };
use sim_core::metrics::keys::SECOND_WRITERS as _;
const _: () = { fn f() { let _: &str = sim_core::metrics::keys::SECOND_WRITERS; } };
use sim_core::metrics::Names as _;
const _: () = { fn f(a0: &sim_core::metrics::Names, a1: &sim_core::model::fault::Fault) { let _: String = <sim_core::metrics::Names>::fault(a0, a1); } };
const _: () = { fn f(a0: &sim_core::metrics::Names, a1: &sim_core::model::fault::Fault, a2: &str) { let _: String = <sim_core::metrics::Names>::fault_on(a0, a1, a2); } };
const _: () = { fn f(a0: &sim_core::model::setup::Setup, a1: u64) { let _: sim_core::metrics::Names = <sim_core::metrics::Names>::new(a0, a1); } };
const _: () = { fn f(a0: &sim_core::metrics::Names) { let _: u64 = <sim_core::metrics::Names>::seed(a0); } };
const _: () = { fn f(a0: &sim_core::metrics::Names, a1: sim_core::model::ids::HostId) { let _: &str = <sim_core::metrics::Names>::host(a0, a1); } };
const _: () = { fn f(a0: &sim_core::metrics::Names) { let _: _ = <sim_core::metrics::Names>::hosts(a0); } };
const _: () = { fn f(a0: &sim_core::metrics::Names, a1: sim_core::model::ids::TrafficId) { let _: &str = <sim_core::metrics::Names>::traffic(a0, a1); } };
const _: () = { fn f(a0: &sim_core::metrics::Names, a1: sim_core::model::ids::TrafficId) { let _: &str = <sim_core::metrics::Names>::traffic_service(a0, a1); } };
const _: () = { fn f(a0: &sim_core::metrics::Names, a1: sim_core::model::fact::CommandId) { let _: &[String] = <sim_core::metrics::Names>::services_of(a0, a1); } };
const _: () = { fn f(a0: &sim_core::metrics::Names, a1: sim_core::model::fact::CommandId) { let _: Option<&sim_core::model::command::DockerCommand> = <sim_core::metrics::Names>::command(a0, a1); } };
const _: () = { fn f(a0: &sim_core::metrics::Names) { let _: usize = <sim_core::metrics::Names>::zone_count(a0); } };
const _: () = { fn f(a0: &sim_core::metrics::Names, a1: sim_core::model::fault::Place) { let _: &str = <sim_core::metrics::Names>::place(a0, a1); } };
const _: () = { fn f(a0: &sim_core::metrics::Names, a1: &sim_core::model::fact::NoEffect) { let _: String = <sim_core::metrics::Names>::no_effect(a0, a1); } };
implements!(sim_core::metrics::Names: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
use sim_core::metrics::AllocatedNetwork as _;
const _: () = { fn f(v: &sim_core::metrics::AllocatedNetwork) { let sim_core::metrics::AllocatedNetwork { created: f0, network: f1, overlaps: f2, .. } = v; let _: &sim_core::kernel::time::SimTime = f0; let _: &std::sync::Arc<sim_core::model::network::Network> = f1; let _: &Vec<(sim_core::model::network::Subnet, Vec<sim_core::model::ids::HostId>)> = f2; } };
implements!(sim_core::metrics::AllocatedNetwork: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
use sim_core::metrics::NodeEntry as _;
const _: () = { fn f(v: &sim_core::metrics::NodeEntry) { let sim_core::metrics::NodeEntry { host: f0, number: f1, state: f2, availability: f3, role: f4, removed: f5, running: f6 } = v; let _: &sim_core::model::ids::HostId = f0; let _: &u32 = f1; let _: &sim_core::model::node::NodeState = f2; let _: &sim_core::model::node::Availability = f3; let _: &sim_core::model::node::NodeRole = f4; let _: &bool = f5; let _: &u64 = f6; } };
implements!(sim_core::metrics::NodeEntry: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use sim_core::metrics::ObjectIndex as _;
const _: () = { fn f(a0: &sim_core::metrics::ObjectIndex, a1: sim_core::kernel::trace::FactId) { let _: Option<&sim_core::model::extended_fault::ExtendedFault> = <sim_core::metrics::ObjectIndex>::extended_fault(a0, a1); } };
const _: () = { fn f(a0: &sim_core::metrics::ObjectIndex) { let _: _ = <sim_core::metrics::ObjectIndex>::extended_faults(a0); } };
const _: () = { fn f(a0: &sim_core::metrics::ObjectIndex, a1: sim_core::model::ids::NodeId) { let _: String = <sim_core::metrics::ObjectIndex>::node_name(a0, a1); } };
const _: () = { fn f(a0: &sim_core::metrics::ObjectIndex, a1: sim_core::model::ids::ServiceId) { let _: String = <sim_core::metrics::ObjectIndex>::service_name(a0, a1); } };
const _: () = { fn f(a0: &sim_core::metrics::ObjectIndex, a1: sim_core::model::ids::ServiceId) { let _: String = <sim_core::metrics::ObjectIndex>::unique_service_name(a0, a1); } };
const _: () = { fn f(a0: &sim_core::metrics::ObjectIndex, a1: sim_core::model::ids::TaskId) { let _: String = <sim_core::metrics::ObjectIndex>::task_name(a0, a1); } };
const _: () = { fn f(a0: &sim_core::metrics::ObjectIndex, a1: sim_core::model::fact::Subject) { let _: String = <sim_core::metrics::ObjectIndex>::subject(a0, a1); } };
const _: () = { fn f(a0: &mut sim_core::metrics::ObjectIndex, a1: u32, a2: &sim_core::bench::Store) { let _: () = <sim_core::metrics::ObjectIndex>::show(a0, a1, a2); } };
const _: () = { fn f(a0: &sim_core::model::setup::Setup, a1: u64) { let _: sim_core::metrics::ObjectIndex = <sim_core::metrics::ObjectIndex>::new(a0, a1); } };
const _: () = { fn f(a0: &sim_core::metrics::ObjectIndex) { let _: Option<sim_core::kernel::time::SimTime> = <sim_core::metrics::ObjectIndex>::horizon(a0); } };
const _: () = { fn f(a0: &sim_core::metrics::ObjectIndex) { let _: &sim_core::metrics::Names = <sim_core::metrics::ObjectIndex>::names(a0); } };
const _: () = { fn f(a0: &sim_core::metrics::ObjectIndex, a1: sim_core::kernel::trace::FactId) { let _: Option<&sim_core::model::fact::ProxyFailure> = <sim_core::metrics::ObjectIndex>::proxy_failure(a0, a1); } };
const _: () = { fn f(a0: &sim_core::metrics::ObjectIndex, a1: sim_core::model::ids::NodeId) { let _: Option<&sim_core::metrics::NodeEntry> = <sim_core::metrics::ObjectIndex>::node(a0, a1); } };
const _: () = { fn f(a0: &sim_core::metrics::ObjectIndex) { let _: _ = <sim_core::metrics::ObjectIndex>::nodes(a0); } };
const _: () = { fn f(a0: &sim_core::metrics::ObjectIndex, a1: sim_core::model::ids::ServiceId) { let _: Option<&sim_core::metrics::ServiceEntry> = <sim_core::metrics::ObjectIndex>::service(a0, a1); } };
const _: () = { fn f(a0: &sim_core::metrics::ObjectIndex) { let _: _ = <sim_core::metrics::ObjectIndex>::services(a0); } };
const _: () = { fn f(a0: &sim_core::metrics::ObjectIndex, a1: sim_core::model::ids::TaskId) { let _: Option<&sim_core::metrics::TaskEntry> = <sim_core::metrics::ObjectIndex>::task(a0, a1); } };
const _: () = { fn f(a0: &sim_core::metrics::ObjectIndex) { let _: _ = <sim_core::metrics::ObjectIndex>::tasks(a0); } };
const _: () = { fn f(a0: &sim_core::metrics::ObjectIndex, a1: sim_core::model::ids::ServiceId) { let _: u64 = <sim_core::metrics::ObjectIndex>::alive_of_service(a0, a1); } };
const _: () = { fn f(a0: &sim_core::metrics::ObjectIndex, a1: sim_core::model::ids::HostId) { let _: u64 = <sim_core::metrics::ObjectIndex>::alive_on_host(a0, a1); } };
const _: () = { fn f(a0: &sim_core::metrics::ObjectIndex, a1: sim_core::model::ids::TaskId) { let _: Option<sim_core::model::ids::HostId> = <sim_core::metrics::ObjectIndex>::host_of_container(a0, a1); } };
const _: () = { fn f(a0: &sim_core::metrics::ObjectIndex, a1: sim_core::model::ids::NetworkId) { let _: Option<&str> = <sim_core::metrics::ObjectIndex>::network_name(a0, a1); } };
const _: () = { fn f(a0: &sim_core::metrics::ObjectIndex) { let _: _ = <sim_core::metrics::ObjectIndex>::touched(a0); } };
const _: () = { fn f(a0: &sim_core::metrics::ObjectIndex) { let _: _ = <sim_core::metrics::ObjectIndex>::touched_nodes(a0); } };
const _: () = { fn f(a0: &sim_core::metrics::ObjectIndex) { let _: u64 = <sim_core::metrics::ObjectIndex>::ready(a0); } };
const _: () = { fn f(a0: &sim_core::metrics::ObjectIndex) { let _: Option<u32> = <sim_core::metrics::ObjectIndex>::log(a0); } };
const _: () = { fn f(a0: &sim_core::metrics::ObjectIndex, a1: &sim_core::model::fact::FactRecord) { let _: bool = <sim_core::metrics::ObjectIndex>::is_elsewhere(a0, a1); } };
const _: () = { fn f(a0: &sim_core::metrics::ObjectIndex, a1: sim_core::model::ids::HostId) { let _: Option<sim_core::model::ids::NodeId> = <sim_core::metrics::ObjectIndex>::node_of_host(a0, a1); } };
const _: () = { fn f(a0: &mut sim_core::metrics::ObjectIndex) { let _: () = <sim_core::metrics::ObjectIndex>::instant_over(a0); } };
const _: () = { fn f<'a>(a0: &mut sim_core::metrics::ObjectIndex, a1: &sim_core::model::fact::FactRecord, a2: impl Fn() -> Option<&'a sim_core::bench::Store>) { let _: () = <sim_core::metrics::ObjectIndex>::learn(a0, a1, a2); } };
const _: () = { fn f(a0: &sim_core::metrics::ObjectIndex, a1: sim_core::model::fact::Subject) { let _: bool = <sim_core::metrics::ObjectIndex>::is_present(a0, a1); } };
implements!(sim_core::metrics::ObjectIndex: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
use sim_core::metrics::ServiceEntry as _;
const _: () = { fn f(v: &sim_core::metrics::ServiceEntry) { let sim_core::metrics::ServiceEntry { name: f0, mode: f1, image: f2, update: f3, removed: f4, counts: f5 } = v; let _: &String = f0; let _: &sim_core::model::spec::ServiceMode = f1; let _: &String = f2; let _: &Option<sim_core::model::service::UpdateState> = f3; let _: &bool = f4; let _: &sim_core::metrics::TaskCounts = f5; } };
const _: () = { fn f(a0: &sim_core::metrics::ServiceEntry) { let _: u64 = <sim_core::metrics::ServiceEntry>::desired(a0); } };
const _: () = { fn f(a0: &sim_core::metrics::ServiceEntry) { let _: Option<(u64, u64)> = <sim_core::metrics::ServiceEntry>::replicas(a0); } };
const _: () = { fn f(a0: &sim_core::metrics::ServiceEntry) { let _: u64 = <sim_core::metrics::ServiceEntry>::missing(a0); } };
implements!(sim_core::metrics::ServiceEntry: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::metrics::TaskCounts as _;
const _: () = { fn f(v: &sim_core::metrics::TaskCounts) { let sim_core::metrics::TaskCounts { tasks: f0, running: f1, observed_running: f2, pending: f3, wanted: f4, wanted_running: f5 } = v; let _: &u64 = f0; let _: &u64 = f1; let _: &u64 = f2; let _: &u64 = f3; let _: &u64 = f4; let _: &u64 = f5; } };
implements!(sim_core::metrics::TaskCounts: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::metrics::TaskEntry as _;
const _: () = { fn f(v: &sim_core::metrics::TaskEntry) { let sim_core::metrics::TaskEntry { service: f0, slot: f1, node: f2, state: f3, desired: f4, has_run: f5, ended: f6, removed: f7 } = v; let _: &Option<sim_core::model::ids::ServiceId> = f0; let _: &sim_core::model::task::Slot = f1; let _: &Option<sim_core::model::ids::NodeId> = f2; let _: &sim_core::model::task::TaskState = f3; let _: &sim_core::model::task::TaskState = f4; let _: &bool = f5; let _: &Option<sim_core::kernel::trace::FactId> = f6; let _: &bool = f7; } };
implements!(sim_core::metrics::TaskEntry: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use sim_core::metrics::Origins as _;
const _: () = { fn f(a0: &sim_core::metrics::Origins, a1: sim_core::kernel::trace::FactId) { let _: Option<&sim_core::metrics::FaultRecord> = <sim_core::metrics::Origins>::fault_record(a0, a1); } };
const _: () = { fn f(a0: &sim_core::metrics::Origins, a1: &sim_core::metrics::FaultRecord) { let _: Option<&sim_core::metrics::FaultRecord> = <sim_core::metrics::Origins>::damage(a0, a1); } };
const _: () = { fn f(a0: &sim_core::metrics::Origins) { let _: &[sim_core::metrics::FaultRecord] = <sim_core::metrics::Origins>::fault_records(a0); } };
const _: () = { fn f(a0: &sim_core::metrics::Origins, a1: sim_core::kernel::trace::FactId) { let _: Option<&sim_core::metrics::FaultRecord> = <sim_core::metrics::Origins>::strike(a0, a1); } };
const _: () = { fn f(a0: &sim_core::metrics::Origins) { let _: &[sim_core::metrics::FaultRecord] = <sim_core::metrics::Origins>::strikes(a0); } };
const _: () = { fn f(a0: &mut sim_core::metrics::Origins, a1: &sim_core::model::fact::FactRecord) { let _: () = <sim_core::metrics::Origins>::learn(a0, a1); } };
const _: () = { fn f(a0: &sim_core::metrics::Origins, a1: sim_core::kernel::trace::FactId) { let _: Option<sim_core::kernel::trace::FactId> = <sim_core::metrics::Origins>::nearest(a0, a1); } };
implements!(sim_core::metrics::Origins: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default);
use sim_core::metrics::Repetitions as _;
const _: () = { fn f(a0: &sim_core::metrics::Repetitions) { let _: bool = <sim_core::metrics::Repetitions>::is_empty(a0); } };
const _: () = { fn f(a0: &sim_core::metrics::Repetitions, a1: sim_core::model::ids::TaskId) { let _: bool = <sim_core::metrics::Repetitions>::has_task(a0, a1); } };
const _: () = { fn f(a0: &sim_core::metrics::Repetitions, a1: sim_core::model::ids::TaskId) { let _: u64 = <sim_core::metrics::Repetitions>::after(a0, a1); } };
const _: () = { fn f(a0: &sim_core::metrics::Repetitions, a1: sim_core::kernel::trace::FactId) { let _: Option<&[sim_core::model::ids::TaskId]> = <sim_core::metrics::Repetitions>::merged_into(a0, a1); } };
const _: () = { fn f(a0: &sim_core::metrics::Repetitions, a1: sim_core::kernel::trace::FactId) { let _: bool = <sim_core::metrics::Repetitions>::hides_cause_of(a0, a1); } };
const _: () = { fn f(a0: &sim_core::metrics::Repetitions) { let _: _ = <sim_core::metrics::Repetitions>::services(a0); } };
const _: () = { fn f(a0: &sim_core::metrics::Repetitions, a1: sim_core::model::ids::ServiceId) { let _: _ = <sim_core::metrics::Repetitions>::spans(a0, a1); } };
const _: () = { fn f(a0: &sim_core::metrics::Repetitions, a1: sim_core::model::ids::ServiceId, a2: sim_core::kernel::time::SimTime) { let _: bool = <sim_core::metrics::Repetitions>::covers(a0, a1, a2); } };
implements!(sim_core::metrics::Repetitions: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default);
use sim_core::metrics::METRICS as _;
const _: () = { fn f() { let _: &[sim_core::metrics::MetricKind] = sim_core::metrics::METRICS; } };
use sim_core::metrics::MetricKind as _;
const _: () = { fn f(v: &sim_core::metrics::MetricKind) { let sim_core::metrics::MetricKind { name: f0, label: f1, meaning: f2, .. } = v; let _: &&'static str = f0; let _: &&'static str = f1; let _: &&'static str = f2; } };
const _: () = { fn f(a0: &sim_core::metrics::MetricKind) { let _: bool = <sim_core::metrics::MetricKind>::is_time(a0); } };
implements!(sim_core::metrics::MetricKind: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + std::fmt::Debug);
use sim_core::metrics::Label as _;
const _: () = { fn f(v: &sim_core::metrics::Label) { match v {
    sim_core::metrics::Label::Service { 0: f0 } => { let _: &sim_core::model::ids::ServiceId = f0; }
    sim_core::metrics::Label::Node { 0: f0 } => { let _: &sim_core::model::ids::NodeId = f0; }
    sim_core::metrics::Label::Host { 0: f0 } => { let _: &sim_core::model::ids::HostId = f0; }
    sim_core::metrics::Label::Fault { 0: f0 } => { let _: &sim_core::kernel::trace::FactId = f0; }
    sim_core::metrics::Label::Traffic { 0: f0 } => { let _: &sim_core::model::ids::TrafficId = f0; }
    sim_core::metrics::Label::Cause { 0: f0 } => { let _: &sim_core::model::failure::FailureCause = f0; }
} } };
implements!(sim_core::metrics::Label: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord);
use sim_core::metrics::Measurement as _;
const _: () = { fn f(v: &sim_core::metrics::Measurement) { let sim_core::metrics::Measurement { metric: f0, labels: f1, value: f2, history: f3 } = v; let _: &usize = f0; let _: &Vec<sim_core::metrics::Label> = f1; let _: &Option<u64> = f2; let _: &Vec<(sim_core::kernel::time::SimTime, u64)> = f3; } };
const _: () = { fn f(a0: &sim_core::metrics::Measurement) { let _: &'static sim_core::metrics::MetricKind = <sim_core::metrics::Measurement>::kind(a0); } };
implements!(sim_core::metrics::Measurement: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::metrics::Totals as _;
const _: () = { fn f<'a>(v: &sim_core::metrics::Totals<'a>) { let sim_core::metrics::Totals { entries: f0, messages: f1, tallies: f2 } = v; let _: &u64 = f0; let _: &u64 = f1; let _: &&'a [sim_core::traffic::Tally] = f2; } };
const _: () = { trait Has<'x, 'a>: Send {} impl<'x, 'a> Has<'x, 'a> for sim_core::metrics::Totals<'a> {} };
const _: () = { trait Has<'x, 'a>: Sync {} impl<'x, 'a> Has<'x, 'a> for sim_core::metrics::Totals<'a> {} };
const _: () = { trait Has<'x, 'a>: Unpin {} impl<'x, 'a> Has<'x, 'a> for sim_core::metrics::Totals<'a> {} };
const _: () = { trait Has<'x, 'a>: std::panic::UnwindSafe {} impl<'x, 'a> Has<'x, 'a> for sim_core::metrics::Totals<'a> {} };
const _: () = { trait Has<'x, 'a>: std::panic::RefUnwindSafe {} impl<'x, 'a> Has<'x, 'a> for sim_core::metrics::Totals<'a> {} };
const _: () = { trait Has<'x, 'a>: Clone {} impl<'x, 'a> Has<'x, 'a> for sim_core::metrics::Totals<'a> {} };
const _: () = { trait Has<'x, 'a>: Copy {} impl<'x, 'a> Has<'x, 'a> for sim_core::metrics::Totals<'a> {} };
const _: () = { trait Has<'x, 'a>: std::fmt::Debug {} impl<'x, 'a> Has<'x, 'a> for sim_core::metrics::Totals<'a> {} };
const _: () = { trait Has<'x, 'a>: Default {} impl<'x, 'a> Has<'x, 'a> for sim_core::metrics::Totals<'a> {} };
use sim_core::metrics::ReachabilityChange as _;
const _: () = { fn f(v: &sim_core::metrics::ReachabilityChange) { let sim_core::metrics::ReachabilityChange { time: f0, node: f1, is_reachable: f2, .. } = v; let _: &sim_core::kernel::time::SimTime = f0; let _: &sim_core::model::ids::NodeId = f1; let _: &bool = f2; } };
implements!(sim_core::metrics::ReachabilityChange: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use sim_core::metrics::Metrics as _;
const _: () = { fn f(a0: &sim_core::metrics::Metrics) { let _: &sim_core::metrics::ObjectIndex = <sim_core::metrics::Metrics>::census(a0); } };
const _: () = { fn f(a0: sim_core::metrics::ObjectIndex) { let _: sim_core::metrics::Metrics = <sim_core::metrics::Metrics>::new(a0); } };
const _: () = { fn f(a0: &sim_core::metrics::Metrics) { let _: &sim_core::metrics::ObjectIndex = <sim_core::metrics::Metrics>::objects(a0); } };
const _: () = { fn f(a0: &sim_core::metrics::Metrics) { let _: &sim_core::metrics::Origins = <sim_core::metrics::Metrics>::origins(a0); } };
const _: () = { fn f(a0: &mut sim_core::metrics::Metrics, a1: u32, a2: &sim_core::bench::Store) { let _: () = <sim_core::metrics::Metrics>::show(a0, a1, a2); } };
const _: () = { fn f<'a>(a0: &mut sim_core::metrics::Metrics, a1: &sim_core::model::fact::FactRecord, a2: impl Fn() -> Option<&'a sim_core::bench::Store>) { let _: () = <sim_core::metrics::Metrics>::fact(a0, a1, a2); } };
const _: () = { fn f(a0: &mut sim_core::metrics::Metrics, a1: sim_core::kernel::time::SimTime) { let _: () = <sim_core::metrics::Metrics>::instant_over(a0, a1); } };
const _: () = { fn f(a0: &sim_core::metrics::Metrics, a1: sim_core::kernel::time::SimTime, a2: sim_core::metrics::Totals<'_>) { let _: Vec<sim_core::metrics::Measurement> = <sim_core::metrics::Metrics>::read(a0, a1, a2); } };
const _: () = { fn f(a0: sim_core::metrics::Metrics) { let _: (sim_core::metrics::ObjectIndex, sim_core::metrics::Origins) = <sim_core::metrics::Metrics>::into_parts(a0); } };
implements!(sim_core::metrics::Metrics: Send + Sync + Unpin + Clone + std::fmt::Debug);
use sim_core::metrics::FaultRecord as _;
const _: () = { fn f(v: &sim_core::metrics::FaultRecord) { let sim_core::metrics::FaultRecord { id: f0, time: f1, fault: f2 } = v; let _: &sim_core::kernel::trace::FactId = f0; let _: &sim_core::kernel::time::SimTime = f1; let _: &std::sync::Arc<sim_core::model::fault::Fault> = f2; } };
implements!(sim_core::metrics::FaultRecord: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::metrics::Census as _;
const _: () = { fn f(v: &sim_core::metrics::Census) { let _: &(sim_core::metrics::ObjectIndex) = v; } };
use sim_core::metrics::Strike as _;
const _: () = { fn f(v: &sim_core::metrics::Strike) { let _: &(sim_core::metrics::FaultRecord) = v; } };
use sim_core::model as _;
use sim_core::model::cluster as _;
use sim_core::model::cluster::HEARTBEAT_EPSILON as _;
const _: () = { fn f() { let _: sim_core::kernel::time::SimDuration = sim_core::model::cluster::HEARTBEAT_EPSILON; } };
use sim_core::model::cluster::RaftConfig as _;
const _: () = { fn f(v: &sim_core::model::cluster::RaftConfig) { let sim_core::model::cluster::RaftConfig { snapshot_interval: f0, log_entries_for_slow_followers: f1 } = v; let _: &u64 = f0; let _: &u64 = f1; } };
implements!(sim_core::model::cluster::RaftConfig: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + Default);
use sim_core::model::cluster::ClusterSpec as _;
const _: () = { fn f(v: &sim_core::model::cluster::ClusterSpec) { let sim_core::model::cluster::ClusterSpec { heartbeat_period: f0, task_history_retention_limit: f1, raft: f2, certificate_validity: f3, default_log_driver: f4, auto_lock: f5 } = v; let _: &sim_core::kernel::time::SimDuration = f0; let _: &i64 = f1; let _: &sim_core::model::cluster::RaftConfig = f2; let _: &sim_core::kernel::time::SimDuration = f3; let _: &Option<sim_core::model::spec::Driver> = f4; let _: &bool = f5; } };
implements!(sim_core::model::cluster::ClusterSpec: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + Default);
use sim_core::model::cluster::TokenGenerations as _;
const _: () = { fn f(v: &sim_core::model::cluster::TokenGenerations) { let sim_core::model::cluster::TokenGenerations { worker: f0, manager: f1 } = v; let _: &u32 = f0; let _: &u32 = f1; } };
implements!(sim_core::model::cluster::TokenGenerations: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::model::cluster::Cluster as _;
const _: () = { fn f(v: &sim_core::model::cluster::Cluster) { let sim_core::model::cluster::Cluster { id: f0, meta: f1, spec: f2, token_generations: f3, unlock_keys: f4, blacklisted_certificates: f5 } = v; let _: &sim_core::model::ids::ClusterId = f0; let _: &sim_core::model::Meta = f1; let _: &std::sync::Arc<sim_core::model::cluster::ClusterSpec> = f2; let _: &sim_core::model::cluster::TokenGenerations = f3; let _: &u32 = f4; let _: &std::collections::BTreeSet<sim_core::model::ids::NodeId> = f5; } };
const _: () = { fn f(a0: sim_core::model::ids::ClusterId, a1: std::sync::Arc<sim_core::model::cluster::ClusterSpec>) { let _: sim_core::model::cluster::Cluster = <sim_core::model::cluster::Cluster>::new(a0, a1); } };
const _: () = { fn f(a0: &sim_core::model::cluster::Cluster, a1: sim_core::model::node::NodeRole) { let _: u32 = <sim_core::model::cluster::Cluster>::token_generation(a0, a1); } };
const _: () = { fn f(a0: &sim_core::model::cluster::Cluster, a1: sim_core::model::node::NodeRole, a2: u64) { let _: String = <sim_core::model::cluster::Cluster>::join_token(a0, a1, a2); } };
const _: () = { fn f(a0: &sim_core::model::cluster::Cluster, a1: &str, a2: u64) { let _: bool = <sim_core::model::cluster::Cluster>::has_issued(a0, a1, a2); } };
const _: () = { fn f(a0: &sim_core::model::cluster::Cluster, a1: u64) { let _: Option<String> = <sim_core::model::cluster::Cluster>::unlock_key(a0, a1); } };
const _: () = { fn f(a0: &mut sim_core::model::cluster::Cluster, a1: sim_core::model::node::NodeRole) { let _: () = <sim_core::model::cluster::Cluster>::rotate_join_token(a0, a1); } };
implements!(sim_core::model::cluster::Cluster: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + sim_core::kernel::digest::StateDigest);
use sim_core::model::command as _;
use sim_core::model::command::ChangeError as _;
const _: () = { fn f(v: &sim_core::model::command::ChangeError) { match v {
    sim_core::model::command::ChangeError::NotReplicated {  } => {  }
    sim_core::model::command::ChangeError::NotScalable {  } => {  }
    sim_core::model::command::ChangeError::UnknownGenericResource { 0: f0 } => { let _: &String = f0; }
    sim_core::model::command::ChangeError::AlreadyAttached { 0: f0 } => { let _: &String = f0; }
    sim_core::model::command::ChangeError::UnknownNetwork { 0: f0 } => { let _: &String = f0; }
} } };
implements!(sim_core::model::command::ChangeError: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + std::fmt::Display + std::error::Error);
implements!(sim_core::bench::ApiError: From<sim_core::model::command::ChangeError>);
use sim_core::model::command::scale as _;
const _: () = { fn f(a0: &mut sim_core::model::spec::ServiceSpec, a1: u64) { let _: std::result::Result<(), sim_core::model::command::ChangeError> = sim_core::model::command::scale(a0, a1); } };
use sim_core::model::command::ListChange as _;
const _: () = { fn f(v: &sim_core::model::command::ListChange) { let sim_core::model::command::ListChange { add: f0, remove: f1 } = v; let _: &Vec<String> = f0; let _: &Vec<String> = f1; } };
const _: () = { fn f(a0: &sim_core::model::command::ListChange) { let _: bool = <sim_core::model::command::ListChange>::is_empty(a0); } };
implements!(sim_core::model::command::ListChange: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::model::command::SpecChange as _;
const _: () = { fn f(v: &sim_core::model::command::SpecChange) { match v {
    sim_core::model::command::SpecChange::LabelRemove { 0: f0 } => { let _: &Vec<String> = f0; }
    sim_core::model::command::SpecChange::LabelAdd { 0: f0 } => { let _: &sim_core::model::spec::Labels = f0; }
    sim_core::model::command::SpecChange::ContainerLabelRemove { 0: f0 } => { let _: &Vec<String> = f0; }
    sim_core::model::command::SpecChange::ContainerLabelAdd { 0: f0 } => { let _: &sim_core::model::spec::Labels = f0; }
    sim_core::model::command::SpecChange::Image { 0: f0 } => { let _: &String = f0; }
    sim_core::model::command::SpecChange::Platforms { 0: f0 } => { let _: &Vec<sim_core::model::resources::Platform> = f0; }
    sim_core::model::command::SpecChange::Digest { 0: f0 } => { let _: &Option<u32> = f0; }
    sim_core::model::command::SpecChange::Args { 0: f0 } => { let _: &Vec<String> = f0; }
    sim_core::model::command::SpecChange::Entrypoint { 0: f0 } => { let _: &Vec<String> = f0; }
    sim_core::model::command::SpecChange::EnvRemove { 0: f0 } => { let _: &Vec<String> = f0; }
    sim_core::model::command::SpecChange::EnvAdd { 0: f0 } => { let _: &Vec<String> = f0; }
    sim_core::model::command::SpecChange::Directory { 0: f0 } => { let _: &String = f0; }
    sim_core::model::command::SpecChange::User { 0: f0 } => { let _: &String = f0; }
    sim_core::model::command::SpecChange::Hostname { 0: f0 } => { let _: &String = f0; }
    sim_core::model::command::SpecChange::Mounts { add: f0, remove: f1 } => { let _: &Vec<sim_core::model::spec::Mount> = f0; let _: &Vec<String> = f1; }
    sim_core::model::command::SpecChange::LimitCpu { 0: f0 } => { let _: &i64 = f0; }
    sim_core::model::command::SpecChange::LimitMemory { 0: f0 } => { let _: &i64 = f0; }
    sim_core::model::command::SpecChange::LimitPids { 0: f0 } => { let _: &i64 = f0; }
    sim_core::model::command::SpecChange::ReserveCpu { 0: f0 } => { let _: &i64 = f0; }
    sim_core::model::command::SpecChange::ReserveMemory { 0: f0 } => { let _: &i64 = f0; }
    sim_core::model::command::SpecChange::GenericAdd { 0: f0 } => { let _: &Vec<sim_core::model::resources::GenericResource> = f0; }
    sim_core::model::command::SpecChange::GenericRemove { 0: f0 } => { let _: &Vec<String> = f0; }
    sim_core::model::command::SpecChange::StopGracePeriod { 0: f0 } => { let _: &sim_core::kernel::time::SimDuration = f0; }
    sim_core::model::command::SpecChange::RestartCondition { 0: f0 } => { let _: &sim_core::model::spec::RestartCondition = f0; }
    sim_core::model::command::SpecChange::RestartDelay { 0: f0 } => { let _: &sim_core::kernel::time::SimDuration = f0; }
    sim_core::model::command::SpecChange::RestartMaxAttempts { 0: f0 } => { let _: &u64 = f0; }
    sim_core::model::command::SpecChange::RestartWindow { 0: f0 } => { let _: &sim_core::kernel::time::SimDuration = f0; }
    sim_core::model::command::SpecChange::Constraints { add: f0, remove: f1 } => { let _: &Vec<String> = f0; let _: &Vec<String> = f1; }
    sim_core::model::command::SpecChange::Preferences { add: f0, remove: f1 } => { let _: &Vec<String> = f0; let _: &Vec<String> = f1; }
    sim_core::model::command::SpecChange::Networks { add: f0, remove: f1 } => { let _: &Vec<sim_core::model::command::NetworkReference> = f0; let _: &Vec<String> = f1; }
    sim_core::model::command::SpecChange::Replicas { 0: f0 } => { let _: &u64 = f0; }
    sim_core::model::command::SpecChange::MaxReplicasPerNode { 0: f0 } => { let _: &u64 = f0; }
    sim_core::model::command::SpecChange::Update { 0: f0 } => { let _: &sim_core::model::command::UpdateConfigChange = f0; }
    sim_core::model::command::SpecChange::Rollback { 0: f0 } => { let _: &sim_core::model::command::UpdateConfigChange = f0; }
    sim_core::model::command::SpecChange::EndpointMode { 0: f0 } => { let _: &sim_core::model::spec::EndpointMode = f0; }
    sim_core::model::command::SpecChange::Ports { add: f0, remove: f1 } => { let _: &Vec<sim_core::model::spec::PortConfig> = f0; let _: &Vec<sim_core::model::spec::PortConfig> = f1; }
    sim_core::model::command::SpecChange::HostRemove { 0: f0 } => { let _: &Vec<String> = f0; }
    sim_core::model::command::SpecChange::HostAdd { 0: f0 } => { let _: &Vec<String> = f0; }
    sim_core::model::command::SpecChange::Nameservers { 0: f0 } => { let _: &sim_core::model::command::ListChange = f0; }
    sim_core::model::command::SpecChange::DnsSearch { 0: f0 } => { let _: &sim_core::model::command::ListChange = f0; }
    sim_core::model::command::SpecChange::DnsOptions { 0: f0 } => { let _: &sim_core::model::command::ListChange = f0; }
    sim_core::model::command::SpecChange::Files { kind: f0, add: f1, remove: f2 } => { let _: &sim_core::model::file::FileKind = f0; let _: &Vec<sim_core::model::file::FileReference> = f1; let _: &Vec<String> = f2; }
    sim_core::model::command::SpecChange::LogDriver { 0: f0 } => { let _: &sim_core::model::spec::Driver = f0; }
    sim_core::model::command::SpecChange::Force {  } => {  }
    sim_core::model::command::SpecChange::NoHealthcheck {  } => {  }
    sim_core::model::command::SpecChange::HealthInterval { 0: f0 } => { let _: &sim_core::kernel::time::SimDuration = f0; }
    sim_core::model::command::SpecChange::HealthTimeout { 0: f0 } => { let _: &sim_core::kernel::time::SimDuration = f0; }
    sim_core::model::command::SpecChange::HealthStartPeriod { 0: f0 } => { let _: &sim_core::kernel::time::SimDuration = f0; }
    sim_core::model::command::SpecChange::HealthStartInterval { 0: f0 } => { let _: &sim_core::kernel::time::SimDuration = f0; }
    sim_core::model::command::SpecChange::HealthRetries { 0: f0 } => { let _: &u32 = f0; }
    sim_core::model::command::SpecChange::HealthCommand { 0: f0 } => { let _: &String = f0; }
    sim_core::model::command::SpecChange::StopSignal { 0: f0 } => { let _: &String = f0; }
    sim_core::model::command::SpecChange::RegistryAuth {  } => {  }
    sim_core::model::command::SpecChange::Capabilities { add: f0, drop: f1 } => { let _: &Vec<String> = f0; let _: &Vec<String> = f1; }
    sim_core::model::command::SpecChange::OptionList { option: f0, change: f1 } => { let _: &String = f0; let _: &sim_core::model::command::ListChange = f1; }
    sim_core::model::command::SpecChange::Other { option: f0, value: f1 } => { let _: &String = f0; let _: &String = f1; }
} } };
const _: () = { fn f(a0: &sim_core::model::command::SpecChange, a1: &mut sim_core::model::spec::ServiceSpec, a2: &dyn Fn(&str) -> Option<sim_core::model::ids::NetworkId>) { let _: std::result::Result<(), sim_core::model::command::ChangeError> = <sim_core::model::command::SpecChange>::apply(a0, a1, a2); } };
implements!(sim_core::model::command::SpecChange: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::command::UpdateConfigChange as _;
const _: () = { fn f(v: &sim_core::model::command::UpdateConfigChange) { match v {
    sim_core::model::command::UpdateConfigChange::Parallelism { 0: f0 } => { let _: &u64 = f0; }
    sim_core::model::command::UpdateConfigChange::Delay { 0: f0 } => { let _: &sim_core::kernel::time::SimDuration = f0; }
    sim_core::model::command::UpdateConfigChange::Monitor { 0: f0 } => { let _: &sim_core::kernel::time::SimDuration = f0; }
    sim_core::model::command::UpdateConfigChange::FailureAction { 0: f0 } => { let _: &sim_core::model::spec::FailureAction = f0; }
    sim_core::model::command::UpdateConfigChange::MaxFailureRatioPpb { 0: f0 } => { let _: &u32 = f0; }
    sim_core::model::command::UpdateConfigChange::Order { 0: f0 } => { let _: &sim_core::model::spec::UpdateOrder = f0; }
} } };
implements!(sim_core::model::command::UpdateConfigChange: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::command::ExtendedCommand as _;
const _: () = { fn f(v: &sim_core::model::command::ExtendedCommand) { match v {
    sim_core::model::command::ExtendedCommand::Volume { 0: f0 } => { let _: &sim_core::model::command::VolumeCommand = f0; }
    sim_core::model::command::ExtendedCommand::InitSwarm { init: f0, settings: f1 } => { let _: &sim_core::model::command::SwarmCommand = f0; let _: &Box<sim_core::model::command::SwarmUpdate> = f1; }
    sim_core::model::command::ExtendedCommand::UpdateSwarm { 0: f0 } => { let _: &Box<sim_core::model::command::SwarmUpdate> = f0; }
    sim_core::model::command::ExtendedCommand::UpdateNode { node: f0, spec: f1 } => { let _: &sim_core::model::command::NodeReference = f0; let _: &sim_core::model::node::NodeSpec = f1; }
    sim_core::model::command::ExtendedCommand::UpdateFile { 0: f0 } => { let _: &Box<sim_core::model::file::FileSpec> = f0; }
    sim_core::model::command::ExtendedCommand::Local { 0: f0 } => { let _: &Box<_> = f0; } _ => {}
} } };
const _: () = { fn f(a0: &sim_core::model::command::ExtendedCommand) { let _: sim_core::model::command::DockerCommand = <sim_core::model::command::ExtendedCommand>::stand_in(a0); } };
implements!(sim_core::model::command::ExtendedCommand: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::command::SwarmUpdate as _;
const _: () = { fn f(v: &sim_core::model::command::SwarmUpdate) { let sim_core::model::command::SwarmUpdate { change: f0, labels: f1, log_entries_for_slow_followers: f2, keep_old_snapshots: f3, election_tick: f4, heartbeat_tick: f5, log_driver: f6, external_cas: f7, force_rotate: f8, root: f9, rotated_tokens: f10, rotates_unlock_key: f11, .. } = v; let _: &sim_core::model::command::SwarmChange = f0; let _: &sim_core::model::spec::Labels = f1; let _: &Option<u64> = f2; let _: &Option<u64> = f3; let _: &Option<u64> = f4; let _: &Option<u64> = f5; let _: &Option<sim_core::model::spec::Driver> = f6; let _: &Vec<sim_core::model::ExternalCa> = f7; let _: &Option<u64> = f8; let _: &Option<sim_core::model::RootCertificate> = f9; let _: &Vec<sim_core::model::node::NodeRole> = f10; let _: &bool = f11; } };
implements!(sim_core::model::command::SwarmUpdate: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::model::command::VolumeCommand as _;
const _: () = { fn f(v: &sim_core::model::command::VolumeCommand) { match v {
    sim_core::model::command::VolumeCommand::Create { 0: f0 } => { let _: &sim_core::model::volume::VolumeSpec = f0; }
    sim_core::model::command::VolumeCommand::List { 0: f0 } => { let _: &sim_core::model::command::Listing = f0; }
    sim_core::model::command::VolumeCommand::Inspect { volumes: f0, format: f1 } => { let _: &Vec<String> = f0; let _: &sim_core::model::command::InspectFormat = f1; }
    sim_core::model::command::VolumeCommand::Remove { volumes: f0, force: f1 } => { let _: &Vec<String> = f0; let _: &bool = f1; }
    sim_core::model::command::VolumeCommand::Prune { filters: f0, force: f1 } => { let _: &Vec<(String, String)> = f0; let _: &bool = f1; } _ => {}
} } };
implements!(sim_core::model::command::VolumeCommand: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::command::FileCommand as _;
const _: () = { fn f(v: &sim_core::model::command::FileCommand) { match v {
    sim_core::model::command::FileCommand::Create { 0: f0 } => { let _: &Box<sim_core::model::file::FileSpec> = f0; }
    sim_core::model::command::FileCommand::List { 0: f0, 1: f1 } => { let _: &sim_core::model::file::FileKind = f0; let _: &sim_core::model::command::Listing = f1; }
    sim_core::model::command::FileCommand::Remove { kind: f0, files: f1 } => { let _: &sim_core::model::file::FileKind = f0; let _: &Vec<String> = f1; }
    sim_core::model::command::FileCommand::Inspect { kind: f0, files: f1, format: f2 } => { let _: &sim_core::model::file::FileKind = f0; let _: &Vec<String> = f1; let _: &sim_core::model::command::InspectFormat = f2; }
} } };
implements!(sim_core::model::command::FileCommand: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::command::FieldPath as _;
const _: () = { fn f(v: &sim_core::model::command::FieldPath) { let sim_core::model::command::FieldPath { names: f0, at: f1 } = v; let _: &Vec<String> = f0; let _: &usize = f1; } };
implements!(sim_core::model::command::FieldPath: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq + std::fmt::Display);
use sim_core::model::command::ListFormat as _;
const _: () = { fn f(v: &sim_core::model::command::ListFormat) { match v {
    sim_core::model::command::ListFormat::Table { 0: f0 } => { let _: &sim_core::model::command::Template = f0; }
    sim_core::model::command::ListFormat::Lines { 0: f0 } => { let _: &sim_core::model::command::Template = f0; }
} } };
const _: () = { fn f(a0: &str) { let _: std::result::Result<Option<sim_core::model::command::ListFormat>, sim_core::model::command::TemplateError> = <sim_core::model::command::ListFormat>::parse(a0); } };
const _: () = { fn f(a0: &sim_core::model::command::ListFormat) { let _: &sim_core::model::command::Template = <sim_core::model::command::ListFormat>::template(a0); } };
implements!(sim_core::model::command::ListFormat: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::command::Template as _;
const _: () = { fn f(v: &sim_core::model::command::Template) { let sim_core::model::command::Template { parts: f0 } = v; let _: &Vec<sim_core::model::command::TemplatePart> = f0; } };
const _: () = { fn f() { let _: usize = <sim_core::model::command::Template>::DEPTH_MAX; } };
const _: () = { fn f(a0: &str) { let _: std::result::Result<sim_core::model::command::Template, sim_core::model::command::TemplateError> = <sim_core::model::command::Template>::or_json(a0); } };
const _: () = { fn f(a0: &str) { let _: std::result::Result<sim_core::model::command::Template, sim_core::model::command::TemplateError> = <sim_core::model::command::Template>::parse(a0); } };
const _: () = { fn f(a0: &sim_core::model::command::Template) { let _: _ = <sim_core::model::command::Template>::fields(a0); } };
implements!(sim_core::model::command::Template: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::model::command::TemplateError as _;
const _: () = { fn f(v: &sim_core::model::command::TemplateError) { let sim_core::model::command::TemplateError { part: f0, reason: f1, instead: f2 } = v; let _: &String = f0; let _: &&'static str = f1; let _: &String = f2; } };
implements!(sim_core::model::command::TemplateError: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::command::TemplatePart as _;
const _: () = { fn f(v: &sim_core::model::command::TemplatePart) { match v {
    sim_core::model::command::TemplatePart::Text { 0: f0 } => { let _: &String = f0; }
    sim_core::model::command::TemplatePart::Value { 0: f0 } => { let _: &sim_core::model::command::FieldPath = f0; }
    sim_core::model::command::TemplatePart::Line { 0: f0 } => { let _: &sim_core::model::command::FieldPath = f0; }
    sim_core::model::command::TemplatePart::Json { 0: f0 } => { let _: &sim_core::model::command::FieldPath = f0; }
    sim_core::model::command::TemplatePart::Each { list: f0, body: f1 } => { let _: &sim_core::model::command::FieldPath = f0; let _: &sim_core::model::command::Template = f1; }
} } };
implements!(sim_core::model::command::TemplatePart: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::command::LogMoment as _;
const _: () = { fn f(v: &sim_core::model::command::LogMoment) { match v {
    sim_core::model::command::LogMoment::Ago { 0: f0 } => { let _: &sim_core::kernel::time::SimDuration = f0; }
    sim_core::model::command::LogMoment::At { 0: f0 } => { let _: &sim_core::kernel::time::SimTime = f0; }
} } };
implements!(sim_core::model::command::LogMoment: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::command::LogOptions as _;
const _: () = { fn f(v: &sim_core::model::command::LogOptions) { let sim_core::model::command::LogOptions { follow: f0, timestamps: f1, details: f2, tail: f3, since: f4, until: f5 } = v; let _: &bool = f0; let _: &bool = f1; let _: &bool = f2; let _: &Option<usize> = f3; let _: &Option<sim_core::model::command::LogMoment> = f4; let _: &Option<sim_core::model::command::LogMoment> = f5; } };
implements!(sim_core::model::command::LogOptions: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::model::command::LogPrefix as _;
const _: () = { fn f(v: &sim_core::model::command::LogPrefix) { let sim_core::model::command::LogPrefix { raw: f0, no_task_ids: f1, no_trunc: f2, no_resolve: f3 } = v; let _: &bool = f0; let _: &bool = f1; let _: &bool = f2; let _: &bool = f3; } };
implements!(sim_core::model::command::LogPrefix: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::model::command::NodeChange as _;
const _: () = { fn f(v: &sim_core::model::command::NodeChange) { let sim_core::model::command::NodeChange { role: f0, availability: f1, labels: f2 } = v; let _: &Option<sim_core::model::node::NodeRole> = f0; let _: &Option<sim_core::model::node::Availability> = f1; let _: &sim_core::model::command::LabelChange = f2; } };
implements!(sim_core::model::command::NodeChange: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::model::command::NodeCommand as _;
const _: () = { fn f(v: &sim_core::model::command::NodeCommand) { match v {
    sim_core::model::command::NodeCommand::Update { node: f0, change: f1 } => { let _: &sim_core::model::command::NodeReference = f0; let _: &sim_core::model::command::NodeChange = f1; }
    sim_core::model::command::NodeCommand::List { 0: f0 } => { let _: &sim_core::model::command::Listing = f0; }
    sim_core::model::command::NodeCommand::Tasks { nodes: f0, listing: f1 } => { let _: &Vec<sim_core::model::command::NodeReference> = f0; let _: &sim_core::model::command::Listing = f1; }
    sim_core::model::command::NodeCommand::Inspect { nodes: f0, format: f1 } => { let _: &Vec<sim_core::model::command::NodeReference> = f0; let _: &sim_core::model::command::InspectFormat = f1; }
    sim_core::model::command::NodeCommand::Promote { nodes: f0 } => { let _: &Vec<sim_core::model::command::NodeReference> = f0; }
    sim_core::model::command::NodeCommand::Demote { nodes: f0 } => { let _: &Vec<sim_core::model::command::NodeReference> = f0; }
    sim_core::model::command::NodeCommand::Remove { nodes: f0, force: f1 } => { let _: &Vec<sim_core::model::command::NodeReference> = f0; let _: &bool = f1; }
} } };
implements!(sim_core::model::command::NodeCommand: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::command::NodeReference as _;
const _: () = { fn f(v: &sim_core::model::command::NodeReference) { match v {
    sim_core::model::command::NodeReference::Own {  } => {  }
    sim_core::model::command::NodeReference::Name { 0: f0 } => { let _: &String = f0; }
    sim_core::model::command::NodeReference::Nth { hostname: f0, number: f1 } => { let _: &String = f0; let _: &u32 = f1; }
} } };
const _: () = { fn f(a0: &str) { let _: Option<sim_core::model::command::NodeReference> = <sim_core::model::command::NodeReference>::parse_nth(a0); } };
implements!(sim_core::model::command::NodeReference: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::command::ClientWait as _;
const _: () = { fn f(v: &sim_core::model::command::ClientWait) { match v {
    sim_core::model::command::ClientWait::Detach {  } => {  }
    sim_core::model::command::ClientWait::Quiet {  } => {  }
    sim_core::model::command::ClientWait::Progress {  } => {  }
} } };
implements!(sim_core::model::command::ClientWait: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::command::NetworkReference as _;
const _: () = { fn f(v: &sim_core::model::command::NetworkReference) { let sim_core::model::command::NetworkReference { network: f0, aliases: f1, driver_options: f2 } = v; let _: &String = f0; let _: &Vec<String> = f1; let _: &sim_core::model::spec::Labels = f2; } };
implements!(sim_core::model::command::NetworkReference: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Default + PartialEq + Eq + std::fmt::Debug);
use sim_core::model::command::ServiceCommand as _;
const _: () = { fn f(v: &sim_core::model::command::ServiceCommand) { match v {
    sim_core::model::command::ServiceCommand::Create { 0: f0 } => { let _: &Box<sim_core::model::command::ServiceCreate> = f0; }
    sim_core::model::command::ServiceCommand::Update { service: f0, changes: f1, wait: f2, resolve_image: f3 } => { let _: &String = f0; let _: &Vec<sim_core::model::command::SpecChange> = f1; let _: &sim_core::model::command::ClientWait = f2; let _: &bool = f3; }
    sim_core::model::command::ServiceCommand::Replace { 0: f0 } => { let _: &Box<sim_core::model::command::ServiceCreate> = f0; }
    sim_core::model::command::ServiceCommand::Scale { replicas: f0, wait: f1 } => { let _: &Vec<(String, u64)> = f0; let _: &sim_core::model::command::ClientWait = f1; }
    sim_core::model::command::ServiceCommand::Rollback { service: f0, wait: f1 } => { let _: &String = f0; let _: &sim_core::model::command::ClientWait = f1; }
    sim_core::model::command::ServiceCommand::Remove { services: f0 } => { let _: &Vec<String> = f0; }
    sim_core::model::command::ServiceCommand::List { 0: f0 } => { let _: &sim_core::model::command::Listing = f0; }
    sim_core::model::command::ServiceCommand::Tasks { services: f0, listing: f1 } => { let _: &Vec<String> = f0; let _: &sim_core::model::command::Listing = f1; }
    sim_core::model::command::ServiceCommand::Inspect { services: f0, format: f1 } => { let _: &Vec<String> = f0; let _: &sim_core::model::command::InspectFormat = f1; }
    sim_core::model::command::ServiceCommand::Logs { service: f0, options: f1, prefix: f2 } => { let _: &String = f0; let _: &sim_core::model::command::LogOptions = f1; let _: &sim_core::model::command::LogPrefix = f2; }
} } };
const _: () = { fn f(a0: &sim_core::model::command::ServiceCommand) { let _: Option<&str> = <sim_core::model::command::ServiceCommand>::asked_image(a0); } };
const _: () = { fn f(a0: &sim_core::model::command::ServiceCommand) { let _: sim_core::model::command::ClientWait = <sim_core::model::command::ServiceCommand>::wait(a0); } };
const _: () = { fn f(a0: &sim_core::model::command::ServiceCommand) { let _: Vec<String> = <sim_core::model::command::ServiceCommand>::services(a0); } };
implements!(sim_core::model::command::ServiceCommand: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::command::ServiceCreate as _;
const _: () = { fn f(v: &sim_core::model::command::ServiceCreate) { let sim_core::model::command::ServiceCreate { spec: f0, networks: f1, wait: f2, resolve_image: f3 } = v; let _: &sim_core::model::spec::ServiceSpec = f0; let _: &Vec<sim_core::model::command::NetworkReference> = f1; let _: &sim_core::model::command::ClientWait = f2; let _: &bool = f3; } };
const _: () = { fn f(a0: &mut sim_core::model::command::ServiceCreate) { let _: () = <sim_core::model::command::ServiceCreate>::send_credentials(a0); } };
implements!(sim_core::model::command::ServiceCreate: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::command::ResolveImage as _;
const _: () = { fn f(v: &sim_core::model::command::ResolveImage) { match v {
    sim_core::model::command::ResolveImage::Always {  } => {  }
    sim_core::model::command::ResolveImage::Changed {  } => {  }
    sim_core::model::command::ResolveImage::Never {  } => {  }
} } };
implements!(sim_core::model::command::ResolveImage: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::model::command::STACK_IMAGE_LABEL as _;
const _: () = { fn f() { let _: &str = sim_core::model::command::STACK_IMAGE_LABEL; } };
use sim_core::model::command::STACK_LABEL as _;
const _: () = { fn f() { let _: &str = sim_core::model::command::STACK_LABEL; } };
use sim_core::model::command::StackCommand as _;
const _: () = { fn f(v: &sim_core::model::command::StackCommand) { match v {
    sim_core::model::command::StackCommand::Deploy { 0: f0 } => { let _: &Box<sim_core::model::command::StackDeploy> = f0; }
    sim_core::model::command::StackCommand::Remove { stacks: f0 } => { let _: &Vec<String> = f0; }
    sim_core::model::command::StackCommand::List { 0: f0 } => { let _: &sim_core::model::command::Listing = f0; }
    sim_core::model::command::StackCommand::Services { stack: f0, listing: f1 } => { let _: &String = f0; let _: &sim_core::model::command::Listing = f1; }
    sim_core::model::command::StackCommand::Tasks { stack: f0, listing: f1 } => { let _: &String = f0; let _: &sim_core::model::command::Listing = f1; }
    sim_core::model::command::StackCommand::Config { text: f0 } => { let _: &String = f0; }
} } };
implements!(sim_core::model::command::StackCommand: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::command::StackDeploy as _;
const _: () = { fn f(v: &sim_core::model::command::StackDeploy) { let sim_core::model::command::StackDeploy { stack: f0, networks: f1, external_networks: f2, files: f3, services: f4, prune: f5, resolve_image: f6, wait: f7, warnings: f8 } = v; let _: &String = f0; let _: &Vec<sim_core::model::network::NetworkSpec> = f1; let _: &Vec<String> = f2; let _: &Vec<sim_core::model::file::FileSpec> = f3; let _: &Vec<sim_core::model::command::ServiceCreate> = f4; let _: &bool = f5; let _: &sim_core::model::command::ResolveImage = f6; let _: &sim_core::model::command::ClientWait = f7; let _: &String = f8; } };
implements!(sim_core::model::command::StackDeploy: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::command::Advertised as _;
const _: () = { fn f(v: &sim_core::model::command::Advertised) { let sim_core::model::command::Advertised { text: f0, host: f1 } = v; let _: &String = f0; let _: &Option<sim_core::model::ids::HostId> = f1; } };
implements!(sim_core::model::command::Advertised: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::command::JoinToken as _;
const _: () = { fn f(v: &sim_core::model::command::JoinToken) { match v {
    sim_core::model::command::JoinToken::Current { 0: f0 } => { let _: &sim_core::model::node::NodeRole = f0; }
    sim_core::model::command::JoinToken::Previous { 0: f0 } => { let _: &sim_core::model::node::NodeRole = f0; }
    sim_core::model::command::JoinToken::Foreign { 0: f0 } => { let _: &sim_core::model::node::NodeRole = f0; }
    sim_core::model::command::JoinToken::Text { 0: f0 } => { let _: &String = f0; }
} } };
implements!(sim_core::model::command::JoinToken: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::command::RemoteAddress as _;
const _: () = { fn f(v: &sim_core::model::command::RemoteAddress) { let sim_core::model::command::RemoteAddress { text: f0, host: f1, port: f2 } = v; let _: &String = f0; let _: &Option<sim_core::model::ids::HostId> = f1; let _: &u16 = f2; } };
implements!(sim_core::model::command::RemoteAddress: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::command::SwarmChange as _;
const _: () = { fn f(v: &sim_core::model::command::SwarmChange) { let sim_core::model::command::SwarmChange { heartbeat_period: f0, task_history_retention_limit: f1, snapshot_interval: f2, certificate_validity: f3, auto_lock: f4 } = v; let _: &Option<sim_core::kernel::time::SimDuration> = f0; let _: &Option<i64> = f1; let _: &Option<u64> = f2; let _: &Option<sim_core::kernel::time::SimDuration> = f3; let _: &Option<bool> = f4; } };
const _: () = { fn f(a0: &sim_core::model::command::SwarmChange) { let _: sim_core::model::command::SwarmChange = <sim_core::model::command::SwarmChange>::without_zeros(a0); } };
implements!(sim_core::model::command::SwarmChange: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::model::command::SwarmCommand as _;
const _: () = { fn f(v: &sim_core::model::command::SwarmCommand) { match v {
    sim_core::model::command::SwarmCommand::Init { advertise: f0, listen: f1, availability: f2, force_new_cluster: f3, change: f4 } => { let _: &Option<sim_core::model::command::Advertised> = f0; let _: &Option<sim_core::model::command::Advertised> = f1; let _: &sim_core::model::node::Availability = f2; let _: &bool = f3; let _: &sim_core::model::command::SwarmChange = f4; }
    sim_core::model::command::SwarmCommand::Join { token: f0, remote: f1, advertise: f2, listen: f3, availability: f4 } => { let _: &sim_core::model::command::JoinToken = f0; let _: &sim_core::model::command::RemoteAddress = f1; let _: &Option<sim_core::model::command::Advertised> = f2; let _: &Option<sim_core::model::command::Advertised> = f3; let _: &sim_core::model::node::Availability = f4; }
    sim_core::model::command::SwarmCommand::Leave { force: f0 } => { let _: &bool = f0; }
    sim_core::model::command::SwarmCommand::Update { 0: f0 } => { let _: &sim_core::model::command::SwarmChange = f0; }
    sim_core::model::command::SwarmCommand::UnlockKey { rotate: f0, quiet: f1 } => { let _: &bool = f0; let _: &bool = f1; }
    sim_core::model::command::SwarmCommand::Unlock { key: f0 } => { let _: &sim_core::model::command::UnlockKey = f0; }
    sim_core::model::command::SwarmCommand::JoinToken { role: f0, rotate: f1, quiet: f2 } => { let _: &sim_core::model::node::NodeRole = f0; let _: &bool = f1; let _: &bool = f2; }
    sim_core::model::command::SwarmCommand::Ca { rotate: f0, detach: f1 } => { let _: &bool = f0; let _: &bool = f1; }
} } };
implements!(sim_core::model::command::SwarmCommand: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::command::UnlockKey as _;
const _: () = { fn f(v: &sim_core::model::command::UnlockKey) { match v {
    sim_core::model::command::UnlockKey::Current {  } => {  }
    sim_core::model::command::UnlockKey::Previous {  } => {  }
    sim_core::model::command::UnlockKey::Text { 0: f0 } => { let _: &String = f0; }
} } };
implements!(sim_core::model::command::UnlockKey: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::model::command::DockerCommand as _;
const _: () = { fn f(v: &sim_core::model::command::DockerCommand) { match v {
    sim_core::model::command::DockerCommand::Service { 0: f0 } => { let _: &sim_core::model::command::ServiceCommand = f0; }
    sim_core::model::command::DockerCommand::Node { 0: f0 } => { let _: &sim_core::model::command::NodeCommand = f0; }
    sim_core::model::command::DockerCommand::Network { 0: f0 } => { let _: &sim_core::model::command::NetworkCommand = f0; }
    sim_core::model::command::DockerCommand::Swarm { 0: f0 } => { let _: &sim_core::model::command::SwarmCommand = f0; }
    sim_core::model::command::DockerCommand::Info {  } => {  }
    sim_core::model::command::DockerCommand::FormattedInfo { 0: f0 } => { let _: &sim_core::model::command::Template = f0; }
    sim_core::model::command::DockerCommand::Version { 0: f0 } => { let _: &Option<sim_core::model::command::Template> = f0; }
    sim_core::model::command::DockerCommand::ContainerList { all: f0, listing: f1 } => { let _: &bool = f0; let _: &sim_core::model::command::Listing = f1; }
    sim_core::model::command::DockerCommand::Container { 0: f0 } => { let _: &sim_core::model::command::ContainerCommand = f0; }
    sim_core::model::command::DockerCommand::File { 0: f0 } => { let _: &sim_core::model::command::FileCommand = f0; }
    sim_core::model::command::DockerCommand::Stack { 0: f0 } => { let _: &sim_core::model::command::StackCommand = f0; }
} } };
implements!(sim_core::model::command::DockerCommand: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + PartialEq + Eq + std::fmt::Debug);
use sim_core::model::command::ContainerCommand as _;
const _: () = { fn f(v: &sim_core::model::command::ContainerCommand) { match v {
    sim_core::model::command::ContainerCommand::Latest { count: f0, listing: f1 } => { let _: &usize = f0; let _: &sim_core::model::command::Listing = f1; }
    sim_core::model::command::ContainerCommand::Logs { container: f0, options: f1 } => { let _: &String = f0; let _: &sim_core::model::command::LogOptions = f1; }
    sim_core::model::command::ContainerCommand::Kill { containers: f0 } => { let _: &Vec<String> = f0; }
    sim_core::model::command::ContainerCommand::Act { containers: f0, action: f1 } => { let _: &Vec<String> = f0; let _: &sim_core::model::fault::ContainerAction = f1; }
    sim_core::model::command::ContainerCommand::Remove { containers: f0, force: f1 } => { let _: &Vec<String> = f0; let _: &bool = f1; }
} } };
implements!(sim_core::model::command::ContainerCommand: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::command::NetworkCommand as _;
const _: () = { fn f(v: &sim_core::model::command::NetworkCommand) { match v {
    sim_core::model::command::NetworkCommand::Create { spec: f0 } => { let _: &Box<sim_core::model::network::NetworkSpec> = f0; }
    sim_core::model::command::NetworkCommand::List { 0: f0 } => { let _: &sim_core::model::command::Listing = f0; }
    sim_core::model::command::NetworkCommand::Remove { networks: f0, force: f1 } => { let _: &Vec<String> = f0; let _: &bool = f1; }
    sim_core::model::command::NetworkCommand::Inspect { networks: f0, format: f1 } => { let _: &Vec<String> = f0; let _: &sim_core::model::command::InspectFormat = f1; }
} } };
implements!(sim_core::model::command::NetworkCommand: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::command::Listing as _;
const _: () = { fn f(v: &sim_core::model::command::Listing) { let sim_core::model::command::Listing { quiet: f0, no_trunc: f1, no_resolve: f2, filters: f3, format: f4 } = v; let _: &bool = f0; let _: &bool = f1; let _: &bool = f2; let _: &Vec<(String, String)> = f3; let _: &Option<sim_core::model::command::ListFormat> = f4; } };
implements!(sim_core::model::command::Listing: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::model::command::InspectFormat as _;
const _: () = { fn f(v: &sim_core::model::command::InspectFormat) { match v {
    sim_core::model::command::InspectFormat::Json {  } => {  }
    sim_core::model::command::InspectFormat::CompactJson {  } => {  }
    sim_core::model::command::InspectFormat::Pretty {  } => {  }
    sim_core::model::command::InspectFormat::Template { 0: f0 } => { let _: &sim_core::model::command::Template = f0; }
} } };
implements!(sim_core::model::command::InspectFormat: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::model::command::LabelChange as _;
const _: () = { fn f(v: &sim_core::model::command::LabelChange) { let sim_core::model::command::LabelChange { add: f0, remove: f1 } = v; let _: &sim_core::model::spec::Labels = f0; let _: &Vec<String> = f1; } };
implements!(sim_core::model::command::LabelChange: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::model::constraint as _;
use sim_core::model::constraint::Constraint as _;
const _: () = { fn f(a0: &str) { let _: std::result::Result<sim_core::model::constraint::Constraint, sim_core::model::constraint::ConstraintError> = <sim_core::model::constraint::Constraint>::parse(a0); } };
const _: () = { fn f(a0: &sim_core::model::constraint::Constraint) { let _: &str = <sim_core::model::constraint::Constraint>::key(a0); } };
const _: () = { fn f(a0: &sim_core::model::constraint::Constraint) { let _: sim_core::model::constraint::Operator = <sim_core::model::constraint::Constraint>::operator(a0); } };
const _: () = { fn f(a0: &sim_core::model::constraint::Constraint) { let _: &str = <sim_core::model::constraint::Constraint>::value(a0); } };
const _: () = { fn f<'a>(a0: &sim_core::model::constraint::Constraint, a1: impl IntoIterator<Item = &'a str>) { let _: bool = <sim_core::model::constraint::Constraint>::compares(a0, a1); } };
const _: () = { fn f(a0: &sim_core::model::constraint::Constraint, a1: &sim_core::model::node::Node, a2: u64) { let _: bool = <sim_core::model::constraint::Constraint>::holds_for(a0, a1, a2); } };
const _: () = { fn f(a0: &sim_core::model::constraint::Constraint, a1: &sim_core::model::node::Node, a2: u64) { let _: String = <sim_core::model::constraint::Constraint>::found_on(a0, a1, a2); } };
implements!(sim_core::model::constraint::Constraint: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + std::fmt::Display);
use sim_core::model::constraint::Operator as _;
const _: () = { fn f(v: &sim_core::model::constraint::Operator) { match v {
    sim_core::model::constraint::Operator::Equal {  } => {  }
    sim_core::model::constraint::Operator::NotEqual {  } => {  }
} } };
implements!(sim_core::model::constraint::Operator: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + std::fmt::Display);
use sim_core::model::constraint::ConstraintError as _;
const _: () = { fn f(v: &sim_core::model::constraint::ConstraintError) { match v {
    sim_core::model::constraint::ConstraintError::NoOperator {  } => {  }
    sim_core::model::constraint::ConstraintError::InvalidKey { 0: f0 } => { let _: &String = f0; }
    sim_core::model::constraint::ConstraintError::InvalidValue { 0: f0 } => { let _: &String = f0; }
} } };
implements!(sim_core::model::constraint::ConstraintError: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + std::fmt::Display + std::error::Error);
implements!(sim_core::bench::ApiError: From<sim_core::model::constraint::ConstraintError>);
use sim_core::model::constraint::parse as _;
const _: () = { fn f<'a>(a0: impl IntoIterator<Item = &'a str>) { let _: std::result::Result<Vec<sim_core::model::constraint::Constraint>, sim_core::model::constraint::ConstraintError> = sim_core::model::constraint::parse(a0); } };
use sim_core::model::constraint::node_matches as _;
const _: () = { fn f(a0: &[sim_core::model::constraint::Constraint], a1: &sim_core::model::node::Node, a2: u64) { let _: bool = sim_core::model::constraint::node_matches(a0, a1, a2); } };
use sim_core::model::constraint::label_name as _;
const _: () = { fn f<'a>(a0: &'a str, a1: &str) { let _: Option<&'a str> = sim_core::model::constraint::label_name(a0, a1); } };
use sim_core::model::details as _;
use sim_core::model::details::CommandDetails as _;
const _: () = { fn f(v: &sim_core::model::details::CommandDetails) { let sim_core::model::details::CommandDetails { errors: f0, changes: f1, logs: f2, volumes: f3, created: f4, remarks: f5, .. } = v; let _: &Vec<sim_core::model::details::DockerError> = f0; let _: &Vec<sim_core::model::details::ObjectChange> = f1; let _: &Vec<sim_core::model::details::LogRecord> = f2; let _: &Vec<String> = f3; let _: &Option<String> = f4; let _: &Vec<sim_core::model::details::LogRemark> = f5; } };
implements!(sim_core::model::details::CommandDetails: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::model::details::LogRemark as _;
const _: () = { fn f(v: &sim_core::model::details::LogRemark) { match v {
    sim_core::model::details::LogRemark::Cut { 0: f0 } => { let _: &usize = f0; }
    sim_core::model::details::LogRemark::Lingers { 0: f0 } => { let _: &String = f0; }
    sim_core::model::details::LogRemark::Stuck { 0: f0 } => { let _: &String = f0; }
    sim_core::model::details::LogRemark::Unknown { 0: f0 } => { let _: &String = f0; }
    sim_core::model::details::LogRemark::TooLong {  } => {  }
    sim_core::model::details::LogRemark::Followed {  } => {  }
    sim_core::model::details::LogRemark::Detached {  } => {  }
} } };
implements!(sim_core::model::details::LogRemark: Clone + std::fmt::Debug + PartialEq + Eq + std::fmt::Display);
use sim_core::model::details::DockerError as _;
const _: () = { fn f(v: &sim_core::model::details::DockerError) { let sim_core::model::details::DockerError { kind: f0, reason: f1, attempt: f2, description: f3, api_message: f4, printed: f5, .. } = v; let _: &sim_core::model::details::ErrorKind = f0; let _: &Option<sim_core::model::details::ErrorReason> = f1; let _: &Option<sim_core::model::details::ObjectChange> = f2; let _: &String = f3; let _: &String = f4; let _: &String = f5; } };
implements!(sim_core::model::details::DockerError: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + sim_core::kernel::digest::StateDigest);
use sim_core::model::details::ErrorKind as _;
const _: () = { fn f(v: &sim_core::model::details::ErrorKind) { match v {
    sim_core::model::details::ErrorKind::NotFound {  } => {  }
    sim_core::model::details::ErrorKind::Conflict {  } => {  }
    sim_core::model::details::ErrorKind::Invalid {  } => {  }
    sim_core::model::details::ErrorKind::Forbidden {  } => {  }
    sim_core::model::details::ErrorKind::Unimplemented {  } => {  }
    sim_core::model::details::ErrorKind::Unavailable {  } => {  }
    sim_core::model::details::ErrorKind::TimedOut {  } => {  }
    sim_core::model::details::ErrorKind::Other {  } => {  } _ => {}
} } };
const _: () = { fn f(a0: sim_core::model::details::ErrorKind) { let _: u16 = <sim_core::model::details::ErrorKind>::http_status(a0); } };
implements!(sim_core::model::details::ErrorKind: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::details::ErrorReason as _;
const _: () = { fn f(v: &sim_core::model::details::ErrorReason) { match v {
    sim_core::model::details::ErrorReason::Missing { kind: f0, name: f1 } => { let _: &sim_core::bench::ObjectKind = f0; let _: &String = f1; }
    sim_core::model::details::ErrorReason::Constraint { 0: f0 } => { let _: &sim_core::model::constraint::ConstraintError = f0; }
    sim_core::model::details::ErrorReason::JoinTimeout {  } => {  }
    sim_core::model::details::ErrorReason::LogsIncomplete {  } => {  }
    sim_core::model::details::ErrorReason::VolumeMissing { name: f0, elsewhere: f1 } => { let _: &String = f0; let _: &Vec<sim_core::model::ids::HostId> = f1; }
    sim_core::model::details::ErrorReason::VolumeInUse { name: f0, tasks: f1 } => { let _: &String = f0; let _: &Vec<sim_core::model::ids::TaskId> = f1; } _ => {}
} } };
implements!(sim_core::model::details::ErrorReason: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::details::ObjectKind as _;
use sim_core::model::details::ObjectChange as _;
const _: () = { fn f(v: &sim_core::model::details::ObjectChange) { let sim_core::model::details::ObjectChange { action: f0, kind: f1, name: f2, id: f3, .. } = v; let _: &sim_core::model::details::Action = f0; let _: &sim_core::bench::ObjectKind = f1; let _: &String = f2; let _: &Option<String> = f3; } };
implements!(sim_core::model::details::ObjectChange: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + std::fmt::Display);
use sim_core::model::details::Action as _;
const _: () = { fn f(v: &sim_core::model::details::Action) { match v {
    sim_core::model::details::Action::Create {  } => {  }
    sim_core::model::details::Action::Update {  } => {  }
    sim_core::model::details::Action::Remove {  } => {  } _ => {}
} } };
implements!(sim_core::model::details::Action: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::details::LogRecord as _;
const _: () = { fn f(v: &sim_core::model::details::LogRecord) { let sim_core::model::details::LogRecord { time: f0, task: f1, service: f2, node: f3, stream: f4, text: f5, .. } = v; let _: &sim_core::kernel::time::SimTime = f0; let _: &sim_core::model::ids::TaskId = f1; let _: &Option<sim_core::model::ids::ServiceId> = f2; let _: &Option<sim_core::model::ids::NodeId> = f3; let _: &sim_core::model::details::LogStream = f4; let _: &String = f5; } };
implements!(sim_core::model::details::LogRecord: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::details::LogStream as _;
const _: () = { fn f(v: &sim_core::model::details::LogStream) { match v {
    sim_core::model::details::LogStream::Stdout {  } => {  } _ => {}
} } };
implements!(sim_core::model::details::LogStream: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::endpoint as _;
use sim_core::model::endpoint::EndpointId as _;
const _: () = { fn f(v: &sim_core::model::endpoint::EndpointId) { let sim_core::model::endpoint::EndpointId { network: f0, task: f1 } = v; let _: &sim_core::model::ids::NetworkId = f0; let _: &sim_core::model::ids::TaskId = f1; } };
implements!(sim_core::model::endpoint::EndpointId: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord + std::hash::Hash + sim_core::kernel::digest::StateDigest);
use sim_core::model::endpoint::EndpointRecord as _;
const _: () = { fn f(v: &sim_core::model::endpoint::EndpointRecord) { let sim_core::model::endpoint::EndpointRecord { id: f0, host: f1, name: f2, service: f3, address: f4, aliases: f5, disabled: f6 } = v; let _: &sim_core::model::endpoint::EndpointId = f0; let _: &sim_core::model::ids::HostId = f1; let _: &String = f2; let _: &Option<sim_core::model::endpoint::ServiceRecord> = f3; let _: &std::net::Ipv4Addr = f4; let _: &Vec<String> = f5; let _: &bool = f6; } };
const _: () = { fn f(a0: &sim_core::model::endpoint::EndpointRecord, a1: &sim_core::model::endpoint::EndpointRecord) { let _: bool = <sim_core::model::endpoint::EndpointRecord>::is_equivalent(a0, a1); } };
implements!(sim_core::model::endpoint::EndpointRecord: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + sim_core::kernel::digest::StateDigest);
use sim_core::model::endpoint::ServiceRecord as _;
const _: () = { fn f(v: &sim_core::model::endpoint::ServiceRecord) { let sim_core::model::endpoint::ServiceRecord { id: f0, name: f1, virtual_ip: f2, ingress_ports: f3, aliases: f4 } = v; let _: &sim_core::model::ids::ServiceId = f0; let _: &String = f1; let _: &Option<std::net::Ipv4Addr> = f2; let _: &std::sync::Arc<[sim_core::model::spec::PortConfig]> = f3; let _: &Vec<String> = f4; } };
implements!(sim_core::model::endpoint::ServiceRecord: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::endpoint::RecordEvent as _;
const _: () = { fn f(v: &sim_core::model::endpoint::RecordEvent) { let sim_core::model::endpoint::RecordEvent { previous: f0, current: f1 } = v; let _: &Option<std::sync::Arc<sim_core::model::endpoint::EndpointRecord>> = f0; let _: &Option<std::sync::Arc<sim_core::model::endpoint::EndpointRecord>> = f1; } };
implements!(sim_core::model::endpoint::RecordEvent: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::endpoint::AttachedNetwork as _;
const _: () = { fn f(v: &sim_core::model::endpoint::AttachedNetwork) { let sim_core::model::endpoint::AttachedNetwork { network: f0, name: f1, ingress: f2, internal: f3, node_local: f4 } = v; let _: &sim_core::model::ids::NetworkId = f0; let _: &String = f1; let _: &bool = f2; let _: &bool = f3; let _: &bool = f4; } };
const _: () = { fn f(a0: &sim_core::model::network::NetworkAttachment) { let _: sim_core::model::endpoint::AttachedNetwork = <sim_core::model::endpoint::AttachedNetwork>::of(a0); } };
implements!(sim_core::model::endpoint::AttachedNetwork: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::endpoint::RecordChange as _;
const _: () = { fn f(v: &sim_core::model::endpoint::RecordChange) { match v {
    sim_core::model::endpoint::RecordChange::Join { 0: f0 } => { let _: &sim_core::model::ids::NetworkId = f0; }
    sim_core::model::endpoint::RecordChange::Leave { 0: f0 } => { let _: &sim_core::model::ids::NetworkId = f0; }
    sim_core::model::endpoint::RecordChange::Publish { 0: f0 } => { let _: &std::sync::Arc<sim_core::model::endpoint::EndpointRecord> = f0; }
    sim_core::model::endpoint::RecordChange::Withdraw { 0: f0 } => { let _: &sim_core::model::endpoint::EndpointId = f0; }
    sim_core::model::endpoint::RecordChange::LeaveCluster {  } => {  }
} } };
implements!(sim_core::model::endpoint::RecordChange: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::endpoint::BackendEvent as _;
const _: () = { fn f(v: &sim_core::model::endpoint::BackendEvent) { match v {
    sim_core::model::endpoint::BackendEvent::Added {  } => {  }
    sim_core::model::endpoint::BackendEvent::Disabled {  } => {  }
    sim_core::model::endpoint::BackendEvent::Removed {  } => {  }
} } };
const _: () = { fn f(a0: sim_core::model::endpoint::BackendEvent) { let _: &'static str = <sim_core::model::endpoint::BackendEvent>::name(a0); } };
implements!(sim_core::model::endpoint::BackendEvent: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + sim_core::kernel::digest::StateDigest);
use sim_core::model::endpoint::BackendChange as _;
const _: () = { fn f(v: &sim_core::model::endpoint::BackendChange) { let sim_core::model::endpoint::BackendChange { network: f0, service: f1, event: f2, task: f3 } = v; let _: &sim_core::model::ids::NetworkId = f0; let _: &sim_core::model::ids::ServiceId = f1; let _: &sim_core::model::endpoint::BackendEvent = f2; let _: &sim_core::model::ids::TaskId = f3; } };
implements!(sim_core::model::endpoint::BackendChange: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::explanation as _;
use sim_core::model::explanation::NodeVerdict as _;
const _: () = { fn f(v: &sim_core::model::explanation::NodeVerdict) { match v {
    sim_core::model::explanation::NodeVerdict::Ranked { 0: f0 } => { let _: &sim_core::model::explanation::Rank = f0; }
    sim_core::model::explanation::NodeVerdict::RejectedByPolicy { 0: f0 } => { let _: &String = f0; }
    sim_core::model::explanation::NodeVerdict::RejectedByFilter { filter: f0, detail: f1 } => { let _: &&'static str = f0; let _: &String = f1; } _ => {}
} } };
implements!(sim_core::model::explanation::NodeVerdict: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + std::fmt::Display);
use sim_core::model::explanation::PolicyExplanation as _;
const _: () = { fn f(v: &sim_core::model::explanation::PolicyExplanation) { let sim_core::model::explanation::PolicyExplanation { task: f0, service: f1, slot: f2, time: f3, nodes: f4, outcome: f5, .. } = v; let _: &sim_core::model::ids::TaskId = f0; let _: &String = f1; let _: &sim_core::model::task::Slot = f2; let _: &sim_core::kernel::time::SimTime = f3; let _: &Vec<(sim_core::model::ids::NodeId, sim_core::model::explanation::NodeVerdict)> = f4; let _: &sim_core::model::explanation::PolicyOutcome = f5; } };
const _: () = { fn f(a0: &sim_core::model::explanation::PolicyExplanation, a1: impl Fn(sim_core::model::ids::NodeId) -> String) { let _: String = <sim_core::model::explanation::PolicyExplanation>::text(a0, a1); } };
const _: () = { fn f(a0: &sim_core::model::explanation::PolicyExplanation, a1: &str, a2: impl Fn(sim_core::model::ids::NodeId) -> String) { let _: String = <sim_core::model::explanation::PolicyExplanation>::text_about(a0, a1, a2); } };
const _: () = { fn f(a0: &sim_core::model::explanation::PolicyExplanation) { let _: Option<sim_core::model::ids::NodeId> = <sim_core::model::explanation::PolicyExplanation>::node(a0); } };
const _: () = { fn f(a0: &sim_core::model::explanation::PolicyExplanation, a1: impl Fn(sim_core::model::ids::NodeId) -> String) { let _: String = <sim_core::model::explanation::PolicyExplanation>::decision(a0, a1); } };
implements!(sim_core::model::explanation::PolicyExplanation: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::explanation::PolicyOutcome as _;
const _: () = { fn f(v: &sim_core::model::explanation::PolicyOutcome) { match v {
    sim_core::model::explanation::PolicyOutcome::Placed { 0: f0 } => { let _: &sim_core::model::ids::NodeId = f0; }
    sim_core::model::explanation::PolicyOutcome::Confirmed { 0: f0 } => { let _: &sim_core::model::ids::NodeId = f0; }
    sim_core::model::explanation::PolicyOutcome::Refused { 0: f0 } => { let _: &String = f0; } _ => {}
} } };
implements!(sim_core::model::explanation::PolicyOutcome: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::explanation::Rank as _;
const _: () = { fn f() { let _: sim_core::model::explanation::Rank = <sim_core::model::explanation::Rank>::new(); } };
const _: () = { fn f(a0: sim_core::model::explanation::Rank, a1: &'static str, a2: impl std::convert::TryInto<i64>) { let _: sim_core::model::explanation::Rank = <sim_core::model::explanation::Rank>::lowest(a0, a1, a2); } };
const _: () = { fn f(a0: sim_core::model::explanation::Rank, a1: &'static str, a2: impl std::convert::TryInto<i64>) { let _: sim_core::model::explanation::Rank = <sim_core::model::explanation::Rank>::highest(a0, a1, a2); } };
const _: () = { fn f(a0: sim_core::model::explanation::Rank, a1: sim_core::model::explanation::Rank) { let _: sim_core::model::explanation::Rank = <sim_core::model::explanation::Rank>::then(a0, a1); } };
const _: () = { fn f(a0: &sim_core::model::explanation::Rank) { let _: &[sim_core::model::explanation::RankKey] = <sim_core::model::explanation::Rank>::keys(a0); } };
implements!(sim_core::model::explanation::Rank: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq + std::fmt::Display);
use sim_core::model::explanation::RankKey as _;
const _: () = { fn f(v: &sim_core::model::explanation::RankKey) { let sim_core::model::explanation::RankKey { name: f0, value: f1, prefers_highest: f2, .. } = v; let _: &&'static str = f0; let _: &i64 = f1; let _: &bool = f2; } };
implements!(sim_core::model::explanation::RankKey: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::explanation::ExplainRequest as _;
const _: () = { fn f(v: &sim_core::model::explanation::ExplainRequest) { let sim_core::model::explanation::ExplainRequest { service: f0, slot: f1 } = v; let _: &String = f0; let _: &Option<sim_core::model::task::Slot> = f1; } };
implements!(sim_core::model::explanation::ExplainRequest: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::explanation::Explanations as _;
const _: () = { fn f(a0: &mut sim_core::model::explanation::Explanations, a1: sim_core::model::explanation::ExplainRequest) { let _: () = <sim_core::model::explanation::Explanations>::wish(a0, a1); } };
const _: () = { fn f(a0: &mut sim_core::model::explanation::Explanations, a1: sim_core::model::explanation::ExplainRequest) { let _: () = <sim_core::model::explanation::Explanations>::request(a0, a1); } };
const _: () = { fn f(a0: &sim_core::model::explanation::Explanations) { let _: &[sim_core::model::explanation::Explanation] = <sim_core::model::explanation::Explanations>::given(a0); } };
implements!(sim_core::model::explanation::Explanations: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default);
use sim_core::model::explanation::Explanation as _;
const _: () = { fn f(v: &sim_core::model::explanation::Explanation) { let sim_core::model::explanation::Explanation { task: f0, service: f1, slot: f2, time: f3, filters: f4, levels: f5, nodes: f6, outcome: f7 } = v; let _: &sim_core::model::ids::TaskId = f0; let _: &String = f1; let _: &sim_core::model::task::Slot = f2; let _: &sim_core::kernel::time::SimTime = f3; let _: &Vec<&'static str> = f4; let _: &Vec<String> = f5; let _: &Vec<sim_core::model::explanation::NodeExplanation> = f6; let _: &sim_core::model::explanation::PlacementOutcome = f7; } };
const _: () = { fn f(a0: &sim_core::model::explanation::Explanation, a1: impl Fn(sim_core::model::ids::NodeId) -> String) { let _: String = <sim_core::model::explanation::Explanation>::text(a0, a1); } };
const _: () = { fn f(a0: &sim_core::model::explanation::Explanation, a1: &str, a2: impl Fn(sim_core::model::ids::NodeId) -> String) { let _: String = <sim_core::model::explanation::Explanation>::text_about(a0, a1, a2); } };
const _: () = { fn f(a0: &sim_core::model::explanation::Explanation, a1: impl Fn(sim_core::model::ids::NodeId) -> String) { let _: String = <sim_core::model::explanation::Explanation>::table(a0, a1); } };
const _: () = { fn f(a0: &sim_core::model::explanation::Explanation, a1: impl Fn(sim_core::model::ids::NodeId) -> String) { let _: String = <sim_core::model::explanation::Explanation>::decision(a0, a1); } };
implements!(sim_core::model::explanation::Explanation: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::explanation::NodeExplanation as _;
const _: () = { fn f(v: &sim_core::model::explanation::NodeExplanation) { let sim_core::model::explanation::NodeExplanation { node: f0, verdicts: f1, recent_failures: f2, ranked_failures: f3, tasks_of_service: f4, tasks: f5, branch: f6 } = v; let _: &sim_core::model::ids::NodeId = f0; let _: &Vec<sim_core::model::explanation::FilterVerdict> = f1; let _: &u32 = f2; let _: &u32 = f3; let _: &u32 = f4; let _: &u32 = f5; let _: &Vec<(String, u64)> = f6; } };
const _: () = { fn f(a0: &sim_core::model::explanation::NodeExplanation) { let _: bool = <sim_core::model::explanation::NodeExplanation>::passes(a0); } };
implements!(sim_core::model::explanation::NodeExplanation: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::explanation::FilterVerdict as _;
const _: () = { fn f(v: &sim_core::model::explanation::FilterVerdict) { let sim_core::model::explanation::FilterVerdict { passes: f0, detail: f1 } = v; let _: &bool = f0; let _: &String = f1; } };
implements!(sim_core::model::explanation::FilterVerdict: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::explanation::PlacementOutcome as _;
const _: () = { fn f(v: &sim_core::model::explanation::PlacementOutcome) { match v {
    sim_core::model::explanation::PlacementOutcome::Placed { node: f0, won_by: f1 } => { let _: &sim_core::model::ids::NodeId = f0; let _: &sim_core::model::explanation::WonBy = f1; }
    sim_core::model::explanation::PlacementOutcome::Confirmed { node: f0 } => { let _: &sim_core::model::ids::NodeId = f0; }
    sim_core::model::explanation::PlacementOutcome::Refused { err: f0 } => { let _: &String = f0; }
} } };
implements!(sim_core::model::explanation::PlacementOutcome: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::explanation::WonBy as _;
const _: () = { fn f(v: &sim_core::model::explanation::WonBy) { match v {
    sim_core::model::explanation::WonBy::OnlyNode {  } => {  }
    sim_core::model::explanation::WonBy::OnlyNodeOfBranch {  } => {  }
    sim_core::model::explanation::WonBy::FewerFailures { 0: f0 } => { let _: &sim_core::model::ids::NodeId = f0; }
    sim_core::model::explanation::WonBy::FewerTasksOfService { 0: f0 } => { let _: &sim_core::model::ids::NodeId = f0; }
    sim_core::model::explanation::WonBy::FewerTasks { 0: f0 } => { let _: &sim_core::model::ids::NodeId = f0; }
    sim_core::model::explanation::WonBy::Tie { 0: f0 } => { let _: &sim_core::model::ids::NodeId = f0; }
    sim_core::model::explanation::WonBy::OrderOfGroup { 0: f0 } => { let _: &sim_core::model::ids::NodeId = f0; }
    sim_core::model::explanation::WonBy::ClassicStrategy {  } => {  }
} } };
const _: () = { fn f(a0: sim_core::model::explanation::WonBy, a1: impl Fn(sim_core::model::ids::NodeId) -> String) { let _: String = <sim_core::model::explanation::WonBy>::text(a0, a1); } };
const _: () = { fn f(a0: sim_core::model::explanation::WonBy) { let _: Option<sim_core::model::ids::NodeId> = <sim_core::model::explanation::WonBy>::rival(a0); } };
implements!(sim_core::model::explanation::WonBy: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::explanation::Verdict as _;
const _: () = { fn f(v: &sim_core::model::explanation::Verdict) { let _: &(sim_core::model::explanation::FilterVerdict) = v; } };
use sim_core::model::explanation::ExplainWish as _;
const _: () = { fn f(v: &sim_core::model::explanation::ExplainWish) { let _: &(sim_core::model::explanation::ExplainRequest) = v; } };
use sim_core::model::extended_fault as _;
use sim_core::model::extended_fault::ExtendedFault as _;
const _: () = { fn f(v: &sim_core::model::extended_fault::ExtendedFault) { match v {
    sim_core::model::extended_fault::ExtendedFault::DiskFull { hosts: f0, log: f1 } => { let _: &Vec<sim_core::model::ids::HostId> = f0; let _: &sim_core::model::extended_fault::LogOnFullDisk = f1; }
    sim_core::model::extended_fault::ExtendedFault::FreeDisk { hosts: f0 } => { let _: &Vec<sim_core::model::ids::HostId> = f0; }
    sim_core::model::extended_fault::ExtendedFault::Block { 0: f0 } => { let _: &sim_core::model::extended_fault::Firewall = f0; }
    sim_core::model::extended_fault::ExtendedFault::Unblock { 0: f0 } => { let _: &sim_core::model::extended_fault::Firewall = f0; } _ => {}
} } };
const _: () = { fn f(a0: &sim_core::model::extended_fault::ExtendedFault) { let _: bool = <sim_core::model::extended_fault::ExtendedFault>::is_repair(a0); } };
const _: () = { fn f(a0: &sim_core::model::extended_fault::ExtendedFault) { let _: Option<sim_core::model::extended_fault::ExtendedFault> = <sim_core::model::extended_fault::ExtendedFault>::repair(a0); } };
const _: () = { fn f(a0: &sim_core::model::extended_fault::ExtendedFault) { let _: &[sim_core::model::ids::HostId] = <sim_core::model::extended_fault::ExtendedFault>::hosts(a0); } };
const _: () = { fn f(a0: &sim_core::model::extended_fault::ExtendedFault) { let _: usize = <sim_core::model::extended_fault::ExtendedFault>::target_count(a0); } };
const _: () = { fn f(a0: &sim_core::model::extended_fault::ExtendedFault) { let _: &'static str = <sim_core::model::extended_fault::ExtendedFault>::kind(a0); } };
implements!(sim_core::model::extended_fault::ExtendedFault: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::extended_fault::LogOnFullDisk as _;
const _: () = { fn f(v: &sim_core::model::extended_fault::LogOnFullDisk) { match v {
    sim_core::model::extended_fault::LogOnFullDisk::Repairable {  } => {  }
    sim_core::model::extended_fault::LogOnFullDisk::Irreparable {  } => {  }
    sim_core::model::extended_fault::LogOnFullDisk::Spared {  } => {  } _ => {}
} } };
implements!(sim_core::model::extended_fault::LogOnFullDisk: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::model::extended_fault::Firewall as _;
const _: () = { fn f(v: &sim_core::model::extended_fault::Firewall) { let sim_core::model::extended_fault::Firewall { links: f0, one_way: f1, packets: f2, .. } = v; let _: &Vec<(sim_core::model::fault::Place, sim_core::model::fault::Place)> = f0; let _: &bool = f1; let _: &sim_core::model::extended_fault::Packets = f2; } };
const _: () = { fn f(a0: Vec<(sim_core::model::fault::Place, sim_core::model::fault::Place)>, a1: bool, a2: sim_core::model::extended_fault::Packets) { let _: sim_core::model::extended_fault::Firewall = <sim_core::model::extended_fault::Firewall>::new(a0, a1, a2); } };
implements!(sim_core::model::extended_fault::Firewall: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::extended_fault::Packets as _;
const _: () = { fn f(v: &sim_core::model::extended_fault::Packets) { match v {
    sim_core::model::extended_fault::Packets::Esp {  } => {  }
    sim_core::model::extended_fault::Packets::DataPathPort { 0: f0 } => { let _: &u16 = f0; } _ => {}
} } };
const _: () = { fn f(a0: sim_core::model::extended_fault::Packets) { let _: String = <sim_core::model::extended_fault::Packets>::name(a0); } };
implements!(sim_core::model::extended_fault::Packets: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord);
use sim_core::model::fact as _;
use sim_core::model::fact::DataEvent as _;
const _: () = { fn f(v: &sim_core::model::fact::DataEvent) { match v {
    sim_core::model::fact::DataEvent::Empty { left: f0 } => { let _: &sim_core::model::fact::LeftCopy = f0; }
    sim_core::model::fact::DataEvent::Older { written_until: f0, left: f1 } => { let _: &sim_core::kernel::time::SimTime = f0; let _: &sim_core::model::fact::LeftCopy = f1; }
    sim_core::model::fact::DataEvent::Foreign { writer: f0, left: f1 } => { let _: &sim_core::model::ids::TaskId = f0; let _: &sim_core::model::fact::LeftCopy = f1; }
    sim_core::model::fact::DataEvent::SecondWriter { first: f0, outcome: f1 } => { let _: &sim_core::model::ids::TaskId = f0; let _: &Option<sim_core::model::setup::SecondWriter> = f1; }
    sim_core::model::fact::DataEvent::Unreadable { image: f0, written_by: f1 } => { let _: &std::sync::Arc<str> = f0; let _: &std::sync::Arc<str> = f1; }
    sim_core::model::fact::DataEvent::DiskLost {  } => {  }
    sim_core::model::fact::DataEvent::Removed {  } => {  }
    sim_core::model::fact::DataEvent::OptionsIgnored { volume: f0, created_at: f1 } => { let _: &std::sync::Arc<str> = f0; let _: &sim_core::kernel::time::SimTime = f1; }
    sim_core::model::fact::DataEvent::OtherDriver { volume: f0, driver: f1 } => { let _: &std::sync::Arc<str> = f0; let _: &std::sync::Arc<str> = f1; }
    sim_core::model::fact::DataEvent::NotShared { shared_on: f0 } => { let _: &sim_core::model::ids::HostId = f0; }
    sim_core::model::fact::DataEvent::VariableMissing { variable: f0 } => { let _: &std::sync::Arc<str> = f0; }
    sim_core::model::fact::DataEvent::LockFileLost {  } => {  } _ => {}
} } };
const _: () = { fn f(a0: &sim_core::model::fact::DataEvent) { let _: Option<&sim_core::model::fact::LeftCopy> = <sim_core::model::fact::DataEvent>::left(a0); } };
const _: () = { fn f(a0: &sim_core::model::fact::DataEvent) { let _: bool = <sim_core::model::fact::DataEvent>::ends_the_program(a0); } };
implements!(sim_core::model::fact::DataEvent: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + sim_core::kernel::digest::StateDigest);
use sim_core::model::fact::DataFact as _;
const _: () = { fn f(v: &sim_core::model::fact::DataFact) { let sim_core::model::fact::DataFact { task: f0, event: f1, copy: f2, .. } = v; let _: &sim_core::model::ids::TaskId = f0; let _: &sim_core::model::fact::DataEvent = f1; let _: &sim_core::model::volume::DataCopy = f2; } };
implements!(sim_core::model::fact::DataFact: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + sim_core::kernel::digest::StateDigest);
use sim_core::model::fact::LeftCopy as _;
const _: () = { fn f(v: &sim_core::model::fact::LeftCopy) { let sim_core::model::fact::LeftCopy { exists: f0, copy: f1, .. } = v; let _: &bool = f0; let _: &sim_core::model::volume::DataCopy = f1; } };
implements!(sim_core::model::fact::LeftCopy: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + sim_core::kernel::digest::StateDigest);
use sim_core::model::fact::ExtendedFact as _;
const _: () = { fn f(v: &sim_core::model::fact::ExtendedFact) { match v {
    sim_core::model::fact::ExtendedFact::Infrastructure { event: f0 } => { let _: &sim_core::model::fact::InfrastructureEvent = f0; }
    sim_core::model::fact::ExtendedFact::Proxy { 0: f0 } => { let _: &sim_core::model::fact::ProxyFact = f0; }
    sim_core::model::fact::ExtendedFact::OutOfMemory { kill: f0 } => { let _: &sim_core::model::fact::OomKill = f0; }
    sim_core::model::fact::ExtendedFact::MemoryInUse { share: f0 } => { let _: &sim_core::model::fact::MemoryShare = f0; }
    sim_core::model::fact::ExtendedFact::Need { event: f0 } => { let _: &sim_core::model::fact::NeedFact = f0; }
    sim_core::model::fact::ExtendedFact::Data { 0: f0 } => { let _: &sim_core::model::fact::DataFact = f0; }
    sim_core::model::fact::ExtendedFact::Standalone { 0: f0 } => { let _: &sim_core::model::fact::StandaloneFact = f0; } _ => {}
} } };
const _: () = { fn f(a0: &sim_core::model::fact::ExtendedFact) { let _: sim_core::model::fact::Subject = <sim_core::model::fact::ExtendedFact>::subject(a0); } };
const _: () = { fn f(a0: &sim_core::model::fact::ExtendedFact) { let _: &'static str = <sim_core::model::fact::ExtendedFact>::kind(a0); } };
const _: () = { fn f<'a>(a0: &'a sim_core::model::fact::ExtendedFact, a1: &mut sim_core::model::fact::FactVisitor<'_, 'a>) { let _: () = <sim_core::model::fact::ExtendedFact>::visit(a0, a1); } };
implements!(sim_core::model::fact::ExtendedFact: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + sim_core::kernel::digest::StateDigest);
use sim_core::model::fact::ExtendedRecord as _;
const _: () = { fn f(v: &sim_core::model::fact::ExtendedRecord) { let _: &(sim_core::kernel::trace::Record<sim_core::model::fact::ExtendedFact>) = v; } };
use sim_core::model::fact::InfrastructureEvent as _;
const _: () = { fn f(v: &sim_core::model::fact::InfrastructureEvent) { match v {
    sim_core::model::fact::InfrastructureEvent::Fault { fault: f0 } => { let _: &std::sync::Arc<sim_core::model::extended_fault::ExtendedFault> = f0; }
    sim_core::model::fact::InfrastructureEvent::DiskNotFull { host: f0 } => { let _: &sim_core::model::ids::HostId = f0; }
    sim_core::model::fact::InfrastructureEvent::NoSpace { task: f0, host: f1 } => { let _: &sim_core::model::ids::TaskId = f0; let _: &sim_core::model::ids::HostId = f1; }
    sim_core::model::fact::InfrastructureEvent::LogTorn { host: f0, is_repairable: f1 } => { let _: &sim_core::model::ids::HostId = f0; let _: &bool = f1; }
    sim_core::model::fact::InfrastructureEvent::LogRepaired { host: f0 } => { let _: &sim_core::model::ids::HostId = f0; }
    sim_core::model::fact::InfrastructureEvent::TokenExpired { task: f0, host: f1, issued: f2, expired: f3 } => { let _: &sim_core::model::ids::TaskId = f0; let _: &sim_core::model::ids::HostId = f1; let _: &sim_core::kernel::time::SimTime = f2; let _: &sim_core::kernel::time::SimTime = f3; }
    sim_core::model::fact::InfrastructureEvent::DataPathPort { host: f0, port: f1 } => { let _: &sim_core::model::ids::HostId = f0; let _: &u64 = f1; } _ => {}
} } };
implements!(sim_core::model::fact::InfrastructureEvent: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + sim_core::kernel::digest::StateDigest);
use sim_core::model::fact::MemoryShare as _;
const _: () = { fn f(v: &sim_core::model::fact::MemoryShare) { let sim_core::model::fact::MemoryShare { task: f0, used_bytes: f1, .. } = v; let _: &sim_core::model::ids::TaskId = f0; let _: &u64 = f1; } };
const _: () = { fn f() { let _: usize = <sim_core::model::fact::MemoryShare>::RECORDED_MAX; } };
implements!(sim_core::model::fact::MemoryShare: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + sim_core::kernel::digest::StateDigest);
use sim_core::model::fact::OomKill as _;
const _: () = { fn f(v: &sim_core::model::fact::OomKill) { let sim_core::model::fact::OomKill { task: f0, host: f1, scope: f2, available_bytes: f3, used_bytes: f4, is_child: f5, .. } = v; let _: &sim_core::model::ids::TaskId = f0; let _: &sim_core::model::ids::HostId = f1; let _: &sim_core::model::fact::OomScope = f2; let _: &u64 = f3; let _: &u64 = f4; let _: &bool = f5; } };
implements!(sim_core::model::fact::OomKill: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + sim_core::kernel::digest::StateDigest);
use sim_core::model::fact::OomScope as _;
const _: () = { fn f(v: &sim_core::model::fact::OomScope) { match v {
    sim_core::model::fact::OomScope::Container {  } => {  }
    sim_core::model::fact::OomScope::Host {  } => {  } _ => {}
} } };
implements!(sim_core::model::fact::OomScope: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord + sim_core::kernel::digest::StateDigest);
use sim_core::model::fact::Absence as _;
const _: () = { fn f(v: &sim_core::model::fact::Absence) { match v {
    sim_core::model::fact::Absence::NoService {  } => {  }
    sim_core::model::fact::Absence::NoSharedNetwork {  } => {  }
    sim_core::model::fact::Absence::NotRunning {  } => {  }
    sim_core::model::fact::Absence::NotHealthy {  } => {  }
    sim_core::model::fact::Absence::Stopping {  } => {  }
    sim_core::model::fact::Absence::NotAnnounced {  } => {  }
    sim_core::model::fact::Absence::Unresolved {  } => {  }
    sim_core::model::fact::Absence::NotListening {  } => {  }
    sim_core::model::fact::Absence::WrongPort {  } => {  }
    sim_core::model::fact::Absence::Gone {  } => {  }
    sim_core::model::fact::Absence::Unreachable {  } => {  } _ => {}
} } };
implements!(sim_core::model::fact::Absence: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord + sim_core::kernel::digest::StateDigest);
use sim_core::model::fact::MissingNeed as _;
const _: () = { fn f(v: &sim_core::model::fact::MissingNeed) { let sim_core::model::fact::MissingNeed { task: f0, name: f1, port: f2, reason: f3, provider: f4, reaction: f5, is_checked: f6, .. } = v; let _: &sim_core::model::ids::TaskId = f0; let _: &std::sync::Arc<str> = f1; let _: &Option<u64> = f2; let _: &sim_core::model::fact::Absence = f3; let _: &Option<sim_core::model::ids::ServiceId> = f4; let _: &sim_core::model::fact::NeedReaction = f5; let _: &bool = f6; } };
implements!(sim_core::model::fact::MissingNeed: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + sim_core::kernel::digest::StateDigest);
use sim_core::model::fact::NeedFact as _;
const _: () = { fn f(v: &sim_core::model::fact::NeedFact) { match v {
    sim_core::model::fact::NeedFact::Missing { 0: f0 } => { let _: &sim_core::model::fact::MissingNeed = f0; }
    sim_core::model::fact::NeedFact::Met { task: f0, waited: f1 } => { let _: &sim_core::model::ids::TaskId = f0; let _: &sim_core::kernel::time::SimDuration = f1; }
    sim_core::model::fact::NeedFact::MetInCheck { task: f0 } => { let _: &sim_core::model::ids::TaskId = f0; } _ => {}
} } };
const _: () = { fn f(a0: &sim_core::model::fact::NeedFact) { let _: sim_core::model::ids::TaskId = <sim_core::model::fact::NeedFact>::task(a0); } };
implements!(sim_core::model::fact::NeedFact: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + sim_core::kernel::digest::StateDigest);
use sim_core::model::fact::NeedReaction as _;
const _: () = { fn f(v: &sim_core::model::fact::NeedReaction) { match v {
    sim_core::model::fact::NeedReaction::Exits {  } => {  }
    sim_core::model::fact::NeedReaction::Waits {  } => {  }
    sim_core::model::fact::NeedReaction::GivesUp {  } => {  }
    sim_core::model::fact::NeedReaction::FailsCheck {  } => {  } _ => {}
} } };
implements!(sim_core::model::fact::NeedReaction: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord + sim_core::kernel::digest::StateDigest);
use sim_core::model::fact::FactValue as _;
const _: () = { fn f<'a>(v: &sim_core::model::fact::FactValue<'a>) { match v {
    sim_core::model::fact::FactValue::None {  } => {  }
    sim_core::model::fact::FactValue::Text { 0: f0 } => { let _: &&'a str = f0; }
    sim_core::model::fact::FactValue::Number { 0: f0 } => { let _: &i64 = f0; }
    sim_core::model::fact::FactValue::Flag { 0: f0 } => { let _: &bool = f0; }
    sim_core::model::fact::FactValue::Address { 0: f0 } => { let _: &std::net::Ipv4Addr = f0; }
    sim_core::model::fact::FactValue::Object { 0: f0 } => { let _: &sim_core::model::fact::Subject = f0; }
    sim_core::model::fact::FactValue::Nodes { 0: f0 } => { let _: &&'a [sim_core::model::ids::NodeId] = f0; }
    sim_core::model::fact::FactValue::Tasks { 0: f0 } => { let _: &&'a [sim_core::model::ids::TaskId] = f0; }
    sim_core::model::fact::FactValue::Fault { 0: f0 } => { let _: &&'a sim_core::model::fault::Fault = f0; }
    sim_core::model::fact::FactValue::NoEffect { 0: f0 } => { let _: &&'a sim_core::model::fact::NoEffect = f0; }
} } };
const _: () = { trait Has<'x, 'a>: Send {} impl<'x, 'a> Has<'x, 'a> for sim_core::model::fact::FactValue<'a> {} };
const _: () = { trait Has<'x, 'a>: Sync {} impl<'x, 'a> Has<'x, 'a> for sim_core::model::fact::FactValue<'a> {} };
const _: () = { trait Has<'x, 'a>: Unpin {} impl<'x, 'a> Has<'x, 'a> for sim_core::model::fact::FactValue<'a> {} };
const _: () = { trait Has<'x, 'a>: std::panic::UnwindSafe {} impl<'x, 'a> Has<'x, 'a> for sim_core::model::fact::FactValue<'a> {} };
const _: () = { trait Has<'x, 'a>: std::panic::RefUnwindSafe {} impl<'x, 'a> Has<'x, 'a> for sim_core::model::fact::FactValue<'a> {} };
const _: () = { trait Has<'x, 'a>: Clone {} impl<'x, 'a> Has<'x, 'a> for sim_core::model::fact::FactValue<'a> {} };
const _: () = { trait Has<'x, 'a>: Copy {} impl<'x, 'a> Has<'x, 'a> for sim_core::model::fact::FactValue<'a> {} };
const _: () = { trait Has<'x, 'a>: std::fmt::Debug {} impl<'x, 'a> Has<'x, 'a> for sim_core::model::fact::FactValue<'a> {} };
use sim_core::model::fact::FactVisitor as _;
const _: () = { fn f<'v, 'a>(v: &sim_core::model::fact::FactVisitor<'v, 'a>) { let _: &(dyn FnMut(&'static str, sim_core::model::fact::FactValue<'a>) + 'v) = v; } };
use sim_core::model::fact::ProxyFact as _;
const _: () = { fn f(v: &sim_core::model::fact::ProxyFact) { match v {
    sim_core::model::fact::ProxyFact::Lists { proxy: f0, service: f1, tasks: f2 } => { let _: &sim_core::model::ids::TaskId = f0; let _: &sim_core::model::ids::ServiceId = f1; let _: &std::sync::Arc<[sim_core::model::ids::TaskId]> = f2; }
    sim_core::model::fact::ProxyFact::PollFails { proxy: f0, problem: f1, keeps_routes: f2 } => { let _: &sim_core::model::ids::TaskId = f0; let _: &sim_core::model::fact::ProxyProblem = f1; let _: &bool = f2; }
    sim_core::model::fact::ProxyFact::PollSucceeds { proxy: f0 } => { let _: &sim_core::model::ids::TaskId = f0; }
    sim_core::model::fact::ProxyFact::Notices { proxy: f0, service: f1, problem: f2, name: f3 } => { let _: &sim_core::model::ids::TaskId = f0; let _: &Option<sim_core::model::ids::ServiceId> = f1; let _: &sim_core::model::fact::ProxyProblem = f2; let _: &std::sync::Arc<str> = f3; }
    sim_core::model::fact::ProxyFact::Loses { 0: f0 } => { let _: &sim_core::model::fact::ProxyFailure = f0; } _ => {}
} } };
implements!(sim_core::model::fact::ProxyFact: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + sim_core::kernel::digest::StateDigest);
use sim_core::model::fact::ProxyFailure as _;
const _: () = { fn f(v: &sim_core::model::fact::ProxyFailure) { let sim_core::model::fact::ProxyFailure { proxy: f0, status: f1, service: f2, problem: f3, network: f4, is_direct: f5, ended: f6, next_poll: f7, hears_events: f8, poll_problem: f9, .. } = v; let _: &sim_core::model::ids::TaskId = f0; let _: &Option<u16> = f1; let _: &Option<sim_core::model::ids::ServiceId> = f2; let _: &Option<sim_core::model::fact::ProxyProblem> = f3; let _: &Option<sim_core::model::ids::NetworkId> = f4; let _: &bool = f5; let _: &Option<sim_core::kernel::time::SimTime> = f6; let _: &Option<sim_core::kernel::time::SimTime> = f7; let _: &bool = f8; let _: &Option<sim_core::model::fact::ProxyProblem> = f9; } };
implements!(sim_core::model::fact::ProxyFailure: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord + sim_core::kernel::digest::StateDigest);
use sim_core::model::fact::ProxyProblem as _;
const _: () = { fn f(v: &sim_core::model::fact::ProxyProblem) { match v {
    sim_core::model::fact::ProxyProblem::NotOnManager {  } => {  }
    sim_core::model::fact::ProxyProblem::NoLeader {  } => {  }
    sim_core::model::fact::ProxyProblem::NoEngine {  } => {  }
    sim_core::model::fact::ProxyProblem::NoRoute {  } => {  }
    sim_core::model::fact::ProxyProblem::NoEntryPoint {  } => {  }
    sim_core::model::fact::ProxyProblem::NoTask {  } => {  }
    sim_core::model::fact::ProxyProblem::AllFailed {  } => {  }
    sim_core::model::fact::ProxyProblem::NoName {  } => {  }
    sim_core::model::fact::ProxyProblem::LabelsOnContainers {  } => {  }
    sim_core::model::fact::ProxyProblem::NotEnabled {  } => {  }
    sim_core::model::fact::ProxyProblem::Constrained {  } => {  }
    sim_core::model::fact::ProxyProblem::PortMissing {  } => {  }
    sim_core::model::fact::ProxyProblem::BothSpellings {  } => {  }
    sim_core::model::fact::ProxyProblem::InvalidValue {  } => {  }
    sim_core::model::fact::ProxyProblem::RouterConflict {  } => {  }
    sim_core::model::fact::ProxyProblem::DefinitionConflict {  } => {  }
    sim_core::model::fact::ProxyProblem::AmbiguousService {  } => {  }
    sim_core::model::fact::ProxyProblem::MissingReference {  } => {  }
    sim_core::model::fact::ProxyProblem::SharedService {  } => {  }
    sim_core::model::fact::ProxyProblem::UnknownNetwork {  } => {  }
    sim_core::model::fact::ProxyProblem::RandomNetwork {  } => {  }
    sim_core::model::fact::ProxyProblem::OtherNetwork {  } => {  }
    sim_core::model::fact::ProxyProblem::NoSwarmProvider {  } => {  }
    sim_core::model::fact::ProxyProblem::ConfigurationFile {  } => {  }
    sim_core::model::fact::ProxyProblem::ConfigurationFolder {  } => {  }
    sim_core::model::fact::ProxyProblem::FlagRemoved {  } => {  }
    sim_core::model::fact::ProxyProblem::FlagTooNew {  } => {  }
    sim_core::model::fact::ProxyProblem::UnknownLabel {  } => {  }
    sim_core::model::fact::ProxyProblem::MissingProvider {  } => {  }
    sim_core::model::fact::ProxyProblem::NoSocket {  } => {  }
    sim_core::model::fact::ProxyProblem::ContainersNotSimulated {  } => {  }
    sim_core::model::fact::ProxyProblem::Ignored {  } => {  }
    sim_core::model::fact::ProxyProblem::NotSimulated {  } => {  } _ => {}
} } };
const _: () = { fn f(a0: sim_core::model::fact::ProxyProblem) { let _: &'static str = <sim_core::model::fact::ProxyProblem>::name(a0); } };
implements!(sim_core::model::fact::ProxyProblem: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord + sim_core::kernel::digest::StateDigest);
use sim_core::model::fact::StandaloneEvent as _;
const _: () = { fn f(v: &sim_core::model::fact::StandaloneEvent) { match v {
    sim_core::model::fact::StandaloneEvent::Started {  } => {  }
    sim_core::model::fact::StandaloneEvent::Exited { code: f0 } => { let _: &i32 = f0; }
    sim_core::model::fact::StandaloneEvent::Lost {  } => {  }
    sim_core::model::fact::StandaloneEvent::Renamed {  } => {  } _ => {}
} } };
implements!(sim_core::model::fact::StandaloneEvent: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + sim_core::kernel::digest::StateDigest);
use sim_core::model::fact::StandaloneFact as _;
const _: () = { fn f(v: &sim_core::model::fact::StandaloneFact) { let sim_core::model::fact::StandaloneFact { host: f0, number: f1, container: f2, event: f3, restarts: f4, .. } = v; let _: &sim_core::model::ids::HostId = f0; let _: &u64 = f1; let _: &std::sync::Arc<str> = f2; let _: &sim_core::model::fact::StandaloneEvent = f3; let _: &bool = f4; } };
implements!(sim_core::model::fact::StandaloneFact: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + sim_core::kernel::digest::StateDigest);
use sim_core::model::fact::FactId as _;
use sim_core::model::fact::CommandId as _;
const _: () = { fn f(v: &sim_core::model::fact::CommandId) { let sim_core::model::fact::CommandId { 0: f0 } = v; let _: &u32 = f0; } };
implements!(sim_core::model::fact::CommandId: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq + PartialOrd + Ord + sim_core::kernel::digest::StateDigest);
use sim_core::model::fact::Subject as _;
const _: () = { fn f(v: &sim_core::model::fact::Subject) { match v {
    sim_core::model::fact::Subject::Run {  } => {  }
    sim_core::model::fact::Subject::Host { 0: f0 } => { let _: &sim_core::model::ids::HostId = f0; }
    sim_core::model::fact::Subject::Node { 0: f0 } => { let _: &sim_core::model::ids::NodeId = f0; }
    sim_core::model::fact::Subject::Service { 0: f0 } => { let _: &sim_core::model::ids::ServiceId = f0; }
    sim_core::model::fact::Subject::Task { 0: f0 } => { let _: &sim_core::model::ids::TaskId = f0; }
    sim_core::model::fact::Subject::Network { 0: f0 } => { let _: &sim_core::model::ids::NetworkId = f0; }
    sim_core::model::fact::Subject::Command { 0: f0 } => { let _: &sim_core::model::fact::CommandId = f0; }
    sim_core::model::fact::Subject::Traffic { 0: f0 } => { let _: &sim_core::model::ids::TrafficId = f0; }
} } };
implements!(sim_core::model::fact::Subject: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord);
use sim_core::model::fact::FactRecord as _;
const _: () = { fn f(v: &sim_core::model::fact::FactRecord) { let _: &(sim_core::kernel::trace::Record<sim_core::model::fact::Fact>) = v; } };
use sim_core::model::fact::RaftRole as _;
const _: () = { fn f(v: &sim_core::model::fact::RaftRole) { match v {
    sim_core::model::fact::RaftRole::Follower {  } => {  }
    sim_core::model::fact::RaftRole::Candidate {  } => {  }
    sim_core::model::fact::RaftRole::Leader {  } => {  }
} } };
implements!(sim_core::model::fact::RaftRole: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq + PartialOrd + Ord + sim_core::kernel::digest::StateDigest);
use sim_core::model::fact::ManagerEvent as _;
const _: () = { fn f(v: &sim_core::model::fact::ManagerEvent) { match v {
    sim_core::model::fact::ManagerEvent::Started {  } => {  }
    sim_core::model::fact::ManagerEvent::Ended {  } => {  }
    sim_core::model::fact::ManagerEvent::Wedged {  } => {  }
    sim_core::model::fact::ManagerEvent::Panicked {  } => {  }
} } };
implements!(sim_core::model::fact::ManagerEvent: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + sim_core::kernel::digest::StateDigest);
use sim_core::model::fact::SessionEvent as _;
const _: () = { fn f(v: &sim_core::model::fact::SessionEvent) { match v {
    sim_core::model::fact::SessionEvent::Registered {  } => {  }
    sim_core::model::fact::SessionEvent::Failed { error: f0, backoff: f1, retry_in: f2 } => { let _: &std::borrow::Cow<'static, str> = f0; let _: &sim_core::kernel::time::SimDuration = f1; let _: &sim_core::kernel::time::SimDuration = f2; }
    sim_core::model::fact::SessionEvent::Overtaken {  } => {  }
} } };
implements!(sim_core::model::fact::SessionEvent: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + sim_core::kernel::digest::StateDigest);
use sim_core::model::fact::Loss as _;
const _: () = { fn f(v: &sim_core::model::fact::Loss) { match v {
    sim_core::model::fact::Loss::Log {  } => {  }
    sim_core::model::fact::Loss::Reports { nodes: f0, tasks: f1 } => { let _: &Vec<sim_core::model::ids::NodeId> = f0; let _: &Vec<sim_core::model::ids::TaskId> = f1; }
} } };
implements!(sim_core::model::fact::Loss: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + sim_core::kernel::digest::StateDigest);
use sim_core::model::fact::ContainerEvent as _;
const _: () = { fn f(v: &sim_core::model::fact::ContainerEvent) { match v {
    sim_core::model::fact::ContainerEvent::Pulling {  } => {  }
    sim_core::model::fact::ContainerEvent::Pulled {  } => {  }
    sim_core::model::fact::ContainerEvent::Created {  } => {  }
    sim_core::model::fact::ContainerEvent::Started {  } => {  }
    sim_core::model::fact::ContainerEvent::Healthy {  } => {  }
    sim_core::model::fact::ContainerEvent::Unhealthy {  } => {  }
    sim_core::model::fact::ContainerEvent::StopSignal {  } => {  }
    sim_core::model::fact::ContainerEvent::Killed {  } => {  }
    sim_core::model::fact::ContainerEvent::Exited { code: f0 } => { let _: &i32 = f0; }
    sim_core::model::fact::ContainerEvent::Lost {  } => {  }
    sim_core::model::fact::ContainerEvent::Unmanaged {  } => {  }
} } };
implements!(sim_core::model::fact::ContainerEvent: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + sim_core::kernel::digest::StateDigest);
use sim_core::model::fact::Fact as _;
const _: () = { fn f(v: &sim_core::model::fact::Fact) { match v {
    sim_core::model::fact::Fact::Start {  } => {  }
    sim_core::model::fact::Fact::Command { command: f0, host: f1, line: f2 } => { let _: &sim_core::model::fact::CommandId = f0; let _: &sim_core::model::ids::HostId = f1; let _: &std::sync::Arc<str> = f2; }
    sim_core::model::fact::Fact::Answer { command: f0, exit: f1, stdout: f2, stderr: f3, took: f4 } => { let _: &sim_core::model::fact::CommandId = f0; let _: &u8 = f1; let _: &std::sync::Arc<str> = f2; let _: &std::sync::Arc<str> = f3; let _: &sim_core::kernel::time::SimDuration = f4; }
    sim_core::model::fact::Fact::Fault { fault: f0 } => { let _: &std::sync::Arc<sim_core::model::fault::Fault> = f0; }
    sim_core::model::fact::Fact::WithoutEffect { 0: f0 } => { let _: &sim_core::model::fact::NoEffect = f0; }
    sim_core::model::fact::Fact::Note { text: f0 } => { let _: &std::sync::Arc<str> = f0; }
    sim_core::model::fact::Fact::RaftRole { host: f0, role: f1, term: f2, leader: f3 } => { let _: &sim_core::model::ids::HostId = f0; let _: &sim_core::model::fact::RaftRole = f1; let _: &u64 = f2; let _: &Option<sim_core::model::ids::HostId> = f3; }
    sim_core::model::fact::Fact::Leadership { host: f0, active: f1 } => { let _: &sim_core::model::ids::HostId = f0; let _: &bool = f1; }
    sim_core::model::fact::Fact::Manager { host: f0, event: f1 } => { let _: &sim_core::model::ids::HostId = f0; let _: &sim_core::model::fact::ManagerEvent = f1; }
    sim_core::model::fact::Fact::RaftMember { host: f0, is_member: f1 } => { let _: &sim_core::model::ids::HostId = f0; let _: &bool = f1; }
    sim_core::model::fact::Fact::NodeFailed { host: f0, error: f1 } => { let _: &sim_core::model::ids::HostId = f0; let _: &std::sync::Arc<str> = f1; }
    sim_core::model::fact::Fact::Lost { host: f0, loss: f1 } => { let _: &sim_core::model::ids::HostId = f0; let _: &sim_core::model::fact::Loss = f1; }
    sim_core::model::fact::Fact::Session { host: f0, event: f1 } => { let _: &sim_core::model::ids::HostId = f0; let _: &sim_core::model::fact::SessionEvent = f1; }
    sim_core::model::fact::Fact::NodeCreated { node: f0, host: f1 } => { let _: &sim_core::model::ids::NodeId = f0; let _: &sim_core::model::ids::HostId = f1; }
    sim_core::model::fact::Fact::NodeStatus { node: f0, from: f1, to: f2, message: f3 } => { let _: &sim_core::model::ids::NodeId = f0; let _: &sim_core::model::node::NodeState = f1; let _: &sim_core::model::node::NodeState = f2; let _: &std::borrow::Cow<'static, str> = f3; }
    sim_core::model::fact::Fact::NodeAvailability { node: f0, from: f1, to: f2 } => { let _: &sim_core::model::ids::NodeId = f0; let _: &sim_core::model::node::Availability = f1; let _: &sim_core::model::node::Availability = f2; }
    sim_core::model::fact::Fact::NodeRole { node: f0, from: f1, to: f2 } => { let _: &sim_core::model::ids::NodeId = f0; let _: &sim_core::model::node::NodeRole = f1; let _: &sim_core::model::node::NodeRole = f2; }
    sim_core::model::fact::Fact::NodeDesiredRole { node: f0, from: f1, to: f2 } => { let _: &sim_core::model::ids::NodeId = f0; let _: &sim_core::model::node::NodeRole = f1; let _: &sim_core::model::node::NodeRole = f2; }
    sim_core::model::fact::Fact::NodeUpdated { node: f0 } => { let _: &sim_core::model::ids::NodeId = f0; }
    sim_core::model::fact::Fact::NodeRemoved { node: f0 } => { let _: &sim_core::model::ids::NodeId = f0; }
    sim_core::model::fact::Fact::ServiceCreated { service: f0 } => { let _: &sim_core::model::ids::ServiceId = f0; }
    sim_core::model::fact::Fact::ServiceUpdated { service: f0 } => { let _: &sim_core::model::ids::ServiceId = f0; }
    sim_core::model::fact::Fact::ServiceUpdateStatus { service: f0, from: f1, to: f2, message: f3 } => { let _: &sim_core::model::ids::ServiceId = f0; let _: &Option<sim_core::model::service::UpdateState> = f1; let _: &Option<sim_core::model::service::UpdateState> = f2; let _: &std::borrow::Cow<'static, str> = f3; }
    sim_core::model::fact::Fact::ServiceRemoved { service: f0 } => { let _: &sim_core::model::ids::ServiceId = f0; }
    sim_core::model::fact::Fact::Network { network: f0, created: f1 } => { let _: &sim_core::model::ids::NetworkId = f0; let _: &bool = f1; }
    sim_core::model::fact::Fact::TaskCreated { task: f0, service: f1, slot: f2, node: f3, desired: f4 } => { let _: &sim_core::model::ids::TaskId = f0; let _: &Option<sim_core::model::ids::ServiceId> = f1; let _: &sim_core::model::task::Slot = f2; let _: &Option<sim_core::model::ids::NodeId> = f3; let _: &sim_core::model::task::TaskState = f4; }
    sim_core::model::fact::Fact::TaskAssigned { task: f0, node: f1 } => { let _: &sim_core::model::ids::TaskId = f0; let _: &sim_core::model::ids::NodeId = f1; }
    sim_core::model::fact::Fact::TaskState { task: f0, from: f1, to: f2, message: f3, err: f4 } => { let _: &sim_core::model::ids::TaskId = f0; let _: &sim_core::model::task::TaskState = f1; let _: &sim_core::model::task::TaskState = f2; let _: &std::borrow::Cow<'static, str> = f3; let _: &std::borrow::Cow<'static, str> = f4; }
    sim_core::model::fact::Fact::TaskDesired { task: f0, from: f1, to: f2 } => { let _: &sim_core::model::ids::TaskId = f0; let _: &sim_core::model::task::TaskState = f1; let _: &sim_core::model::task::TaskState = f2; }
    sim_core::model::fact::Fact::TaskRemoved { task: f0 } => { let _: &sim_core::model::ids::TaskId = f0; }
    sim_core::model::fact::Fact::Container { task: f0, host: f1, event: f2 } => { let _: &sim_core::model::ids::TaskId = f0; let _: &sim_core::model::ids::HostId = f1; let _: &sim_core::model::fact::ContainerEvent = f2; }
    sim_core::model::fact::Fact::Traffic { traffic: f0 } => { let _: &sim_core::model::ids::TrafficId = f0; }
    sim_core::model::fact::Fact::RequestsFailed { 0: f0 } => { let _: &sim_core::model::fact::RequestsFailed = f0; }
    sim_core::model::fact::Fact::Backends { host: f0, network: f1, service: f2, event: f3, tasks: f4 } => { let _: &sim_core::model::ids::HostId = f0; let _: &sim_core::model::ids::NetworkId = f1; let _: &sim_core::model::ids::ServiceId = f2; let _: &sim_core::model::endpoint::BackendEvent = f3; let _: &std::sync::Arc<[sim_core::model::ids::TaskId]> = f4; }
} } };
const _: () = { fn f(a0: &sim_core::model::fact::Fact) { let _: sim_core::model::fact::Subject = <sim_core::model::fact::Fact>::subject(a0); } };
const _: () = { fn f(a0: &sim_core::model::fact::Fact) { let _: &'static str = <sim_core::model::fact::Fact>::kind(a0); } };
const _: () = { fn f<'a>(a0: &'a sim_core::model::fact::Fact, a1: &mut sim_core::model::fact::FactVisitor<'_, 'a>) { let _: () = <sim_core::model::fact::Fact>::visit(a0, a1); } };
implements!(sim_core::model::fact::Fact: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + sim_core::kernel::digest::StateDigest);
use sim_core::model::fact::RequestsFailed as _;
const _: () = { fn f(v: &sim_core::model::fact::RequestsFailed) { let sim_core::model::fact::RequestsFailed { traffic: f0, failure: f1, via: f2, count: f3, first_sent: f4, last_sent: f5, entry: f6, task: f7, host: f8, address: f9 } = v; let _: &sim_core::model::ids::TrafficId = f0; let _: &sim_core::model::failure::Failure = f1; let _: &Option<sim_core::model::ids::TrafficId> = f2; let _: &u64 = f3; let _: &sim_core::kernel::time::SimTime = f4; let _: &sim_core::kernel::time::SimTime = f5; let _: &Option<sim_core::model::ids::HostId> = f6; let _: &Option<sim_core::model::ids::TaskId> = f7; let _: &Option<sim_core::model::ids::HostId> = f8; let _: &Option<std::net::Ipv4Addr> = f9; } };
const _: () = { fn f(a0: &sim_core::model::fact::RequestsFailed) { let _: Option<sim_core::model::failure::FailureDetail> = <sim_core::model::fact::RequestsFailed>::detail(a0); } };
implements!(sim_core::model::fact::RequestsFailed: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + sim_core::kernel::digest::StateDigest);
use sim_core::model::fact::NoEffect as _;
const _: () = { fn f(v: &sim_core::model::fact::NoEffect) { match v {
    sim_core::model::fact::NoEffect::HasNoPower { 0: f0 } => { let _: &sim_core::model::ids::HostId = f0; }
    sim_core::model::fact::NoEffect::EngineDown { 0: f0 } => { let _: &sim_core::model::ids::HostId = f0; }
    sim_core::model::fact::NoEffect::EngineRuns { 0: f0 } => { let _: &sim_core::model::ids::HostId = f0; }
    sim_core::model::fact::NoEffect::Frozen { 0: f0 } => { let _: &sim_core::model::ids::HostId = f0; }
    sim_core::model::fact::NoEffect::NotFrozen { 0: f0 } => { let _: &sim_core::model::ids::HostId = f0; }
    sim_core::model::fact::NoEffect::NoContainer { task: f0 } => { let _: &String = f0; }
    sim_core::model::fact::NoEffect::NoManager { 0: f0 } => { let _: &sim_core::model::ids::HostId = f0; }
    sim_core::model::fact::NoEffect::SameLink { from: f0, to: f1, one_way: f2 } => { let _: &sim_core::model::fault::Place = f0; let _: &sim_core::model::fault::Place = f1; let _: &bool = f2; }
} } };
const _: () = { fn f(a0: &sim_core::model::fact::NoEffect) { let _: Option<sim_core::model::ids::HostId> = <sim_core::model::fact::NoEffect>::host(a0); } };
implements!(sim_core::model::fact::NoEffect: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + sim_core::kernel::digest::StateDigest);
use sim_core::model::failure as _;
use sim_core::model::failure::FailureCause as _;
const _: () = { fn f(v: &sim_core::model::failure::FailureCause) { match v {
    sim_core::model::failure::FailureCause::Refused {  } => {  }
    sim_core::model::failure::FailureCause::BlackHole {  } => {  }
    sim_core::model::failure::FailureCause::Reset {  } => {  }
    sim_core::model::failure::FailureCause::Timeout {  } => {  }
    sim_core::model::failure::FailureCause::EntryDown {  } => {  }
    sim_core::model::failure::FailureCause::Unresolved {  } => {  }
} } };
const _: () = { fn f() { let _: [sim_core::model::failure::FailureCause; 6] = <sim_core::model::failure::FailureCause>::ALL; } };
const _: () = { fn f(a0: sim_core::model::failure::FailureCause) { let _: &'static str = <sim_core::model::failure::FailureCause>::name(a0); } };
implements!(sim_core::model::failure::FailureCause: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord + std::hash::Hash);
use sim_core::model::failure::Failure as _;
const _: () = { fn f(v: &sim_core::model::failure::Failure) { match v {
    sim_core::model::failure::Failure::PortClosed {  } => {  }
    sim_core::model::failure::Failure::EntryStopped {  } => {  }
    sim_core::model::failure::Failure::NoBackend {  } => {  }
    sim_core::model::failure::Failure::NotListening {  } => {  }
    sim_core::model::failure::Failure::WrongPort {  } => {  }
    sim_core::model::failure::Failure::Gone {  } => {  }
    sim_core::model::failure::Failure::NoAddress {  } => {  }
    sim_core::model::failure::Failure::Unreachable {  } => {  }
    sim_core::model::failure::Failure::DatagramLost {  } => {  }
    sim_core::model::failure::Failure::FlowExpired {  } => {  }
    sim_core::model::failure::Failure::FlowTooOld {  } => {  }
    sim_core::model::failure::Failure::Unanswered {  } => {  }
    sim_core::model::failure::Failure::Ended {  } => {  }
    sim_core::model::failure::Failure::Expired {  } => {  }
    sim_core::model::failure::Failure::Idle {  } => {  }
    sim_core::model::failure::Failure::ClientGone {  } => {  }
    sim_core::model::failure::Failure::TooSlow {  } => {  }
    sim_core::model::failure::Failure::SlowWay {  } => {  }
    sim_core::model::failure::Failure::Hangs {  } => {  }
    sim_core::model::failure::Failure::QueueFull {  } => {  }
    sim_core::model::failure::Failure::EntrySilent {  } => {  }
    sim_core::model::failure::Failure::NoEntry {  } => {  }
    sim_core::model::failure::Failure::NoName {  } => {  }
} } };
const _: () = { fn f(a0: sim_core::model::failure::Failure) { let _: sim_core::model::failure::FailureCause = <sim_core::model::failure::Failure>::cause(a0); } };
const _: () = { fn f(a0: sim_core::model::failure::Failure) { let _: &'static str = <sim_core::model::failure::Failure>::name(a0); } };
implements!(sim_core::model::failure::Failure: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord + std::hash::Hash);
use sim_core::model::failure::FailureDetail as _;
const _: () = { fn f(v: &sim_core::model::failure::FailureDetail) { match v {
    sim_core::model::failure::FailureDetail::RefusalSuppressed {  } => {  }
    sim_core::model::failure::FailureDetail::ClientInOverlay {  } => {  }
    sim_core::model::failure::FailureDetail::StoppedListening {  } => {  }
    sim_core::model::failure::FailureDetail::TooManyCalls {  } => {  }
    sim_core::model::failure::FailureDetail::NoRoute {  } => {  } _ => {}
} } };
const _: () = { fn f(a0: sim_core::model::failure::FailureDetail) { let _: &'static str = <sim_core::model::failure::FailureDetail>::name(a0); } };
implements!(sim_core::model::failure::FailureDetail: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord);
use sim_core::model::fault as _;
use sim_core::model::fault::Fault as _;
const _: () = { fn f(v: &sim_core::model::fault::Fault) { match v {
    sim_core::model::fault::Fault::Crash { hosts: f0 } => { let _: &Vec<sim_core::model::ids::HostId> = f0; }
    sim_core::model::fault::Fault::LoseDisk { hosts: f0 } => { let _: &Vec<sim_core::model::ids::HostId> = f0; }
    sim_core::model::fault::Fault::Kill { hosts: f0, containers_survive: f1 } => { let _: &Vec<sim_core::model::ids::HostId> = f0; let _: &bool = f1; }
    sim_core::model::fault::Fault::Stop { hosts: f0 } => { let _: &Vec<sim_core::model::ids::HostId> = f0; }
    sim_core::model::fault::Fault::Restart { hosts: f0 } => { let _: &Vec<sim_core::model::ids::HostId> = f0; }
    sim_core::model::fault::Fault::Readdress { host: f0, address: f1 } => { let _: &sim_core::model::ids::HostId = f0; let _: &std::net::Ipv4Addr = f1; }
    sim_core::model::fault::Fault::Freeze { hosts: f0 } => { let _: &Vec<sim_core::model::ids::HostId> = f0; }
    sim_core::model::fault::Fault::Thaw { hosts: f0 } => { let _: &Vec<sim_core::model::ids::HostId> = f0; }
    sim_core::model::fault::Fault::Cut { from: f0, to: f1, one_way: f2 } => { let _: &sim_core::model::fault::Place = f0; let _: &sim_core::model::fault::Place = f1; let _: &bool = f2; }
    sim_core::model::fault::Fault::Heal { from: f0, to: f1, one_way: f2 } => { let _: &sim_core::model::fault::Place = f0; let _: &sim_core::model::fault::Place = f1; let _: &bool = f2; }
    sim_core::model::fault::Fault::Slow { from: f0, to: f1, one_way: f2, by: f3 } => { let _: &sim_core::model::fault::Place = f0; let _: &sim_core::model::fault::Place = f1; let _: &bool = f2; let _: &sim_core::kernel::time::SimDuration = f3; }
    sim_core::model::fault::Fault::Loss { from: f0, to: f1, one_way: f2, rate: f3 } => { let _: &sim_core::model::fault::Place = f0; let _: &sim_core::model::fault::Place = f1; let _: &bool = f2; let _: &sim_core::kernel::random::Ppm = f3; }
    sim_core::model::fault::Fault::Block { from: f0, to: f1, one_way: f2, port: f3 } => { let _: &sim_core::model::fault::Place = f0; let _: &sim_core::model::fault::Place = f1; let _: &bool = f2; let _: &sim_core::model::fault::SwarmPort = f3; }
    sim_core::model::fault::Fault::GossipLoss { from: f0, to: f1, one_way: f2, rate: f3 } => { let _: &sim_core::model::fault::Place = f0; let _: &sim_core::model::fault::Place = f1; let _: &bool = f2; let _: &sim_core::kernel::random::Ppm = f3; }
    sim_core::model::fault::Fault::KillTask { task: f0 } => { let _: &String = f0; }
    sim_core::model::fault::Fault::ByHand { task: f0, action: f1 } => { let _: &String = f0; let _: &sim_core::model::fault::ContainerAction = f1; }
    sim_core::model::fault::Fault::Push { image: f0 } => { let _: &String = f0; }
    sim_core::model::fault::Fault::Registry { name: f0, state: f1 } => { let _: &String = f0; let _: &sim_core::model::fault::RegistryState = f1; }
    sim_core::model::fault::Fault::SlowDisk { hosts: f0, by: f1 } => { let _: &Vec<sim_core::model::ids::HostId> = f0; let _: &sim_core::kernel::time::SimDuration = f1; }
} } };
const _: () = { fn f(a0: &sim_core::model::fault::Fault) { let _: Option<(sim_core::model::fault::Place, sim_core::model::fault::Place, bool)> = <sim_core::model::fault::Fault>::link(a0); } };
const _: () = { fn f(a0: &sim_core::model::fault::Fault) { let _: &[sim_core::model::ids::HostId] = <sim_core::model::fault::Fault>::hosts(a0); } };
const _: () = { fn f(a0: &sim_core::model::fault::Fault) { let _: bool = <sim_core::model::fault::Fault>::is_repair(a0); } };
implements!(sim_core::model::fault::Fault: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::fault::Place as _;
const _: () = { fn f(v: &sim_core::model::fault::Place) { match v {
    sim_core::model::fault::Place::Host { 0: f0 } => { let _: &sim_core::model::ids::HostId = f0; }
    sim_core::model::fault::Place::Zone { 0: f0 } => { let _: &sim_core::model::ids::ZoneId = f0; }
} } };
implements!(sim_core::model::fault::Place: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord + std::hash::Hash);
use sim_core::model::fault::SwarmPort as _;
const _: () = { fn f(v: &sim_core::model::fault::SwarmPort) { match v {
    sim_core::model::fault::SwarmPort::Management {  } => {  }
    sim_core::model::fault::SwarmPort::Gossip {  } => {  }
    sim_core::model::fault::SwarmPort::Data {  } => {  }
} } };
const _: () = { fn f() { let _: [sim_core::model::fault::SwarmPort; 3] = <sim_core::model::fault::SwarmPort>::ALL; } };
const _: () = { fn f(a0: sim_core::model::fault::SwarmPort) { let _: u16 = <sim_core::model::fault::SwarmPort>::number(a0); } };
implements!(sim_core::model::fault::SwarmPort: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord);
use sim_core::model::fault::RegistryState as _;
const _: () = { fn f(v: &sim_core::model::fault::RegistryState) { match v {
    sim_core::model::fault::RegistryState::Well {  } => {  }
    sim_core::model::fault::RegistryState::Slow { 0: f0 } => { let _: &sim_core::kernel::time::SimDuration = f0; }
    sim_core::model::fault::RegistryState::Away {  } => {  }
    sim_core::model::fault::RegistryState::Closed {  } => {  }
} } };
implements!(sim_core::model::fault::RegistryState: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::fault::ContainerAction as _;
const _: () = { fn f(v: &sim_core::model::fault::ContainerAction) { match v {
    sim_core::model::fault::ContainerAction::Stop { 0: f0 } => { let _: &Option<sim_core::kernel::time::SimDuration> = f0; }
    sim_core::model::fault::ContainerAction::Restart { 0: f0 } => { let _: &Option<sim_core::kernel::time::SimDuration> = f0; }
    sim_core::model::fault::ContainerAction::Signal { 0: f0 } => { let _: &sim_core::model::fault::EndSignal = f0; }
} } };
const _: () = { fn f() { let _: Option<sim_core::kernel::time::SimDuration> = <sim_core::model::fault::ContainerAction>::KILL_AFTER; } };
implements!(sim_core::model::fault::ContainerAction: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::fault::EndSignal as _;
const _: () = { fn f(v: &sim_core::model::fault::EndSignal) { match v {
    sim_core::model::fault::EndSignal::Int {  } => {  }
    sim_core::model::fault::EndSignal::Quit {  } => {  }
    sim_core::model::fault::EndSignal::Term {  } => {  }
} } };
const _: () = { fn f(a0: sim_core::model::fault::EndSignal) { let _: &'static str = <sim_core::model::fault::EndSignal>::name(a0); } };
implements!(sim_core::model::fault::EndSignal: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::file as _;
use sim_core::model::file::FileKind as _;
const _: () = { fn f(v: &sim_core::model::file::FileKind) { match v {
    sim_core::model::file::FileKind::Secret {  } => {  }
    sim_core::model::file::FileKind::Config {  } => {  }
} } };
const _: () = { fn f() { let _: [sim_core::model::file::FileKind; 2] = <sim_core::model::file::FileKind>::ALL; } };
const _: () = { fn f(a0: sim_core::model::file::FileKind) { let _: &'static str = <sim_core::model::file::FileKind>::name(a0); } };
const _: () = { fn f(a0: sim_core::model::file::FileKind) { let _: usize = <sim_core::model::file::FileKind>::size_limit(a0); } };
implements!(sim_core::model::file::FileKind: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord + sim_core::kernel::digest::StateDigest);
use sim_core::model::file::FileSpec as _;
const _: () = { fn f(v: &sim_core::model::file::FileSpec) { let sim_core::model::file::FileSpec { kind: f0, annotations: f1, data: f2, driver: f3, templating: f4 } = v; let _: &sim_core::model::file::FileKind = f0; let _: &sim_core::model::spec::Annotations = f1; let _: &std::sync::Arc<[u8]> = f2; let _: &Option<sim_core::model::spec::Driver> = f3; let _: &Option<sim_core::model::spec::Driver> = f4; } };
const _: () = { fn f(a0: sim_core::model::file::FileKind, a1: &str, a2: &[u8]) { let _: sim_core::model::file::FileSpec = <sim_core::model::file::FileSpec>::new(a0, a1, a2); } };
implements!(sim_core::model::file::FileSpec: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + PartialEq + Eq + std::fmt::Debug);
use sim_core::model::file::File as _;
const _: () = { fn f(v: &sim_core::model::file::File) { let sim_core::model::file::File { id: f0, meta: f1, spec: f2 } = v; let _: &sim_core::model::ids::FileId = f0; let _: &sim_core::model::Meta = f1; let _: &std::sync::Arc<sim_core::model::file::FileSpec> = f2; } };
const _: () = { fn f(a0: &sim_core::model::file::File) { let _: &str = <sim_core::model::file::File>::name(a0); } };
implements!(sim_core::model::file::File: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + sim_core::kernel::digest::StateDigest);
use sim_core::model::file::FileReference as _;
const _: () = { fn f(v: &sim_core::model::file::FileReference) { let sim_core::model::file::FileReference { file: f0, name: f1, target: f2 } = v; let _: &Option<sim_core::model::ids::FileId> = f0; let _: &String = f1; let _: &Option<sim_core::model::file::FileTarget> = f2; } };
const _: () = { fn f(a0: &sim_core::model::file::FileReference, a1: sim_core::model::file::FileKind) { let _: Option<String> = <sim_core::model::file::FileReference>::path(a0, a1); } };
const _: () = { fn f(a0: &str) { let _: sim_core::model::file::FileReference = <sim_core::model::file::FileReference>::to(a0); } };
implements!(sim_core::model::file::FileReference: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::model::file::FileTarget as _;
const _: () = { fn f(v: &sim_core::model::file::FileTarget) { let sim_core::model::file::FileTarget { name: f0, uid: f1, gid: f2, mode: f3 } = v; let _: &String = f0; let _: &String = f1; let _: &String = f2; let _: &u32 = f3; } };
const _: () = { fn f(a0: &str) { let _: sim_core::model::file::FileTarget = <sim_core::model::file::FileTarget>::named(a0); } };
implements!(sim_core::model::file::FileTarget: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::generic as _;
use sim_core::model::generic::consume as _;
const _: () = { fn f(a0: &mut Vec<sim_core::model::resources::GenericResource>, a1: &[sim_core::model::resources::GenericResource]) { let _: () = sim_core::model::generic::consume(a0, a1); } };
use sim_core::model::generic::has_enough as _;
const _: () = { fn f(a0: &[sim_core::model::resources::GenericResource], a1: &sim_core::model::resources::GenericResource) { let _: bool = sim_core::model::generic::has_enough(a0, a1); } };
use sim_core::model::generic::has_resource as _;
const _: () = { fn f(a0: &[sim_core::model::resources::GenericResource], a1: &sim_core::model::resources::GenericResource) { let _: bool = sim_core::model::generic::has_resource(a0, a1); } };
use sim_core::model::generic::claim as _;
const _: () = { fn f(a0: &mut Vec<sim_core::model::resources::GenericResource>, a1: &[sim_core::model::resources::GenericResource]) { let _: Vec<sim_core::model::resources::GenericResource> = sim_core::model::generic::claim(a0, a1); } };
use sim_core::model::generic::reclaim as _;
const _: () = { fn f(a0: &mut Vec<sim_core::model::resources::GenericResource>, a1: &[sim_core::model::resources::GenericResource], a2: &[sim_core::model::resources::GenericResource]) { let _: () = sim_core::model::generic::reclaim(a0, a1, a2); } };
use sim_core::model::generic::give_back as _;
const _: () = { fn f(a0: &mut Vec<sim_core::model::resources::GenericResource>, a1: &[sim_core::model::resources::GenericResource]) { let _: () = sim_core::model::generic::give_back(a0, a1); } };
use sim_core::model::generic::sanitize as _;
const _: () = { fn f(a0: &mut Vec<sim_core::model::resources::GenericResource>, a1: &[sim_core::model::resources::GenericResource]) { let _: () = sim_core::model::generic::sanitize(a0, a1); } };
use sim_core::model::generic::GenericResourceError as _;
implements!(sim_core::model::generic::GenericResourceError: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + std::fmt::Display + std::error::Error);
use sim_core::model::generic::parse as _;
const _: () = { fn f(a0: &str) { let _: std::result::Result<Vec<sim_core::model::resources::GenericResource>, sim_core::model::generic::GenericResourceError> = sim_core::model::generic::parse(a0); } };
use sim_core::model::ids as _;
use sim_core::model::ids::ObjectId as _;
impl sim_core::model::ids::ObjectId for Own {
    fn from_index(_: usize) -> Self { loop {} }
    fn index(self: Self) -> usize { loop {} }
}
use sim_core::model::ids::HostId as _;
const _: () = { fn f(v: &sim_core::model::ids::HostId) { let sim_core::model::ids::HostId { 0: f0 } = v; let _: &u32 = f0; } };
const _: () = { fn f(a0: sim_core::model::ids::HostId, a1: u64) { let _: String = <sim_core::model::ids::HostId>::text(a0, a1); } };
const _: () = { fn f(a0: sim_core::model::ids::HostId, a1: u64, a2: &str) { let _: bool = <sim_core::model::ids::HostId>::is_text(a0, a1, a2); } };
implements!(sim_core::model::ids::HostId: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq + PartialOrd + Ord + std::hash::Hash + sim_core::kernel::digest::StateDigest + sim_core::model::ids::ObjectId);
use sim_core::model::ids::ZoneId as _;
const _: () = { fn f(v: &sim_core::model::ids::ZoneId) { let sim_core::model::ids::ZoneId { 0: f0 } = v; let _: &u32 = f0; } };
const _: () = { fn f(a0: sim_core::model::ids::ZoneId, a1: u64) { let _: String = <sim_core::model::ids::ZoneId>::text(a0, a1); } };
const _: () = { fn f(a0: sim_core::model::ids::ZoneId, a1: u64, a2: &str) { let _: bool = <sim_core::model::ids::ZoneId>::is_text(a0, a1, a2); } };
implements!(sim_core::model::ids::ZoneId: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq + PartialOrd + Ord + std::hash::Hash + sim_core::kernel::digest::StateDigest + sim_core::model::ids::ObjectId);
use sim_core::model::ids::NodeId as _;
const _: () = { fn f(v: &sim_core::model::ids::NodeId) { let sim_core::model::ids::NodeId { 0: f0 } = v; let _: &u32 = f0; } };
const _: () = { fn f(a0: sim_core::model::ids::NodeId, a1: u64) { let _: String = <sim_core::model::ids::NodeId>::text(a0, a1); } };
const _: () = { fn f(a0: sim_core::model::ids::NodeId, a1: u64, a2: &str) { let _: bool = <sim_core::model::ids::NodeId>::is_text(a0, a1, a2); } };
implements!(sim_core::model::ids::NodeId: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq + PartialOrd + Ord + std::hash::Hash + sim_core::kernel::digest::StateDigest + sim_core::model::ids::ObjectId);
use sim_core::model::ids::ServiceId as _;
const _: () = { fn f(v: &sim_core::model::ids::ServiceId) { let sim_core::model::ids::ServiceId { 0: f0 } = v; let _: &u32 = f0; } };
const _: () = { fn f(a0: sim_core::model::ids::ServiceId, a1: u64) { let _: String = <sim_core::model::ids::ServiceId>::text(a0, a1); } };
const _: () = { fn f(a0: sim_core::model::ids::ServiceId, a1: u64, a2: &str) { let _: bool = <sim_core::model::ids::ServiceId>::is_text(a0, a1, a2); } };
implements!(sim_core::model::ids::ServiceId: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq + PartialOrd + Ord + std::hash::Hash + sim_core::kernel::digest::StateDigest + sim_core::model::ids::ObjectId);
use sim_core::model::ids::TaskId as _;
const _: () = { fn f(v: &sim_core::model::ids::TaskId) { let sim_core::model::ids::TaskId { 0: f0 } = v; let _: &u32 = f0; } };
const _: () = { fn f(a0: sim_core::model::ids::TaskId, a1: u64) { let _: String = <sim_core::model::ids::TaskId>::text(a0, a1); } };
const _: () = { fn f(a0: sim_core::model::ids::TaskId, a1: u64, a2: &str) { let _: bool = <sim_core::model::ids::TaskId>::is_text(a0, a1, a2); } };
const _: () = { fn f(a0: sim_core::model::ids::TaskId, a1: u64) { let _: String = <sim_core::model::ids::TaskId>::container_id(a0, a1); } };
implements!(sim_core::model::ids::TaskId: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq + PartialOrd + Ord + std::hash::Hash + sim_core::kernel::digest::StateDigest + sim_core::model::ids::ObjectId);
use sim_core::model::ids::NetworkId as _;
const _: () = { fn f(v: &sim_core::model::ids::NetworkId) { let sim_core::model::ids::NetworkId { 0: f0 } = v; let _: &u32 = f0; } };
const _: () = { fn f(a0: sim_core::model::ids::NetworkId, a1: u64) { let _: String = <sim_core::model::ids::NetworkId>::text(a0, a1); } };
const _: () = { fn f(a0: sim_core::model::ids::NetworkId, a1: u64, a2: &str) { let _: bool = <sim_core::model::ids::NetworkId>::is_text(a0, a1, a2); } };
implements!(sim_core::model::ids::NetworkId: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq + PartialOrd + Ord + std::hash::Hash + sim_core::kernel::digest::StateDigest + sim_core::model::ids::ObjectId);
use sim_core::model::ids::FileId as _;
const _: () = { fn f(v: &sim_core::model::ids::FileId) { let sim_core::model::ids::FileId { 0: f0 } = v; let _: &u32 = f0; } };
const _: () = { fn f(a0: sim_core::model::ids::FileId, a1: u64) { let _: String = <sim_core::model::ids::FileId>::text(a0, a1); } };
const _: () = { fn f(a0: sim_core::model::ids::FileId, a1: u64, a2: &str) { let _: bool = <sim_core::model::ids::FileId>::is_text(a0, a1, a2); } };
implements!(sim_core::model::ids::FileId: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq + PartialOrd + Ord + std::hash::Hash + sim_core::kernel::digest::StateDigest + sim_core::model::ids::ObjectId);
use sim_core::model::ids::TrafficId as _;
const _: () = { fn f(v: &sim_core::model::ids::TrafficId) { let sim_core::model::ids::TrafficId { 0: f0 } = v; let _: &u32 = f0; } };
const _: () = { fn f(a0: sim_core::model::ids::TrafficId, a1: u64) { let _: String = <sim_core::model::ids::TrafficId>::text(a0, a1); } };
const _: () = { fn f(a0: sim_core::model::ids::TrafficId, a1: u64, a2: &str) { let _: bool = <sim_core::model::ids::TrafficId>::is_text(a0, a1, a2); } };
implements!(sim_core::model::ids::TrafficId: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq + PartialOrd + Ord + std::hash::Hash + sim_core::kernel::digest::StateDigest + sim_core::model::ids::ObjectId);
use sim_core::model::ids::ClusterId as _;
const _: () = { fn f(v: &sim_core::model::ids::ClusterId) { let sim_core::model::ids::ClusterId { 0: f0 } = v; let _: &u32 = f0; } };
const _: () = { fn f(a0: sim_core::model::ids::ClusterId, a1: u64) { let _: String = <sim_core::model::ids::ClusterId>::text(a0, a1); } };
const _: () = { fn f(a0: sim_core::model::ids::ClusterId, a1: u64, a2: &str) { let _: bool = <sim_core::model::ids::ClusterId>::is_text(a0, a1, a2); } };
implements!(sim_core::model::ids::ClusterId: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq + PartialOrd + Ord + std::hash::Hash + sim_core::kernel::digest::StateDigest + sim_core::model::ids::ObjectId);
use sim_core::model::ids::id_text as _;
const _: () = { fn f(a0: u64, a1: &str, a2: u64) { let _: String = sim_core::model::ids::id_text(a0, a1, a2); } };
use sim_core::model::ids::IdMap as _;
const _: () = { fn f<I: sim_core::model::ids::ObjectId, T>() { let _: sim_core::model::ids::IdMap<I, T> = <sim_core::model::ids::IdMap<I, T>>::new(); } };
const _: () = { fn f<I: sim_core::model::ids::ObjectId, T>(a0: &sim_core::model::ids::IdMap<I, T>, a1: I) { let _: Option<&T> = <sim_core::model::ids::IdMap<I, T>>::get(a0, a1); } };
const _: () = { fn f<I: sim_core::model::ids::ObjectId, T>(a0: &mut sim_core::model::ids::IdMap<I, T>, a1: I) { let _: Option<&mut T> = <sim_core::model::ids::IdMap<I, T>>::get_mut(a0, a1); } };
const _: () = { fn f<I: sim_core::model::ids::ObjectId, T>(a0: &sim_core::model::ids::IdMap<I, T>, a1: I) { let _: bool = <sim_core::model::ids::IdMap<I, T>>::contains(a0, a1); } };
const _: () = { fn f<I: sim_core::model::ids::ObjectId, T>(a0: &mut sim_core::model::ids::IdMap<I, T>, a1: I, a2: T) { let _: Option<T> = <sim_core::model::ids::IdMap<I, T>>::insert(a0, a1, a2); } };
const _: () = { fn f<I: sim_core::model::ids::ObjectId, T>(a0: &mut sim_core::model::ids::IdMap<I, T>, a1: I) { let _: Option<T> = <sim_core::model::ids::IdMap<I, T>>::remove(a0, a1); } };
const _: () = { fn f<I: sim_core::model::ids::ObjectId, T>(a0: &mut sim_core::model::ids::IdMap<I, T>, a1: I, a2: impl FnOnce() -> T) { let _: &mut T = <sim_core::model::ids::IdMap<I, T>>::get_or_insert_with(a0, a1, a2); } };
const _: () = { fn f<I: sim_core::model::ids::ObjectId, T>(a0: &sim_core::model::ids::IdMap<I, T>) { let _: usize = <sim_core::model::ids::IdMap<I, T>>::len(a0); } };
const _: () = { fn f<I: sim_core::model::ids::ObjectId, T>(a0: &sim_core::model::ids::IdMap<I, T>) { let _: bool = <sim_core::model::ids::IdMap<I, T>>::is_empty(a0); } };
const _: () = { fn f<I: sim_core::model::ids::ObjectId, T>(a0: &sim_core::model::ids::IdMap<I, T>) { let _: _ = <sim_core::model::ids::IdMap<I, T>>::iter(a0); } };
const _: () = { fn f<I: sim_core::model::ids::ObjectId, T>(a0: &sim_core::model::ids::IdMap<I, T>) { let _: _ = <sim_core::model::ids::IdMap<I, T>>::values(a0); } };
const _: () = { fn f<I: sim_core::model::ids::ObjectId, T>(a0: &mut sim_core::model::ids::IdMap<I, T>) { let _: _ = <sim_core::model::ids::IdMap<I, T>>::values_mut(a0); } };
const _: () = { fn f<I: sim_core::model::ids::ObjectId, T>(a0: &sim_core::model::ids::IdMap<I, T>) { let _: _ = <sim_core::model::ids::IdMap<I, T>>::ids(a0); } };
const _: () = { trait Has<'x, I: Clone, T: Clone>: Clone {} impl<'x, I: Clone, T: Clone> Has<'x, I, T> for sim_core::model::ids::IdMap<I, T> {} };
const _: () = { trait Has<'x, I: std::fmt::Debug, T: std::fmt::Debug>: std::fmt::Debug {} impl<'x, I: std::fmt::Debug, T: std::fmt::Debug> Has<'x, I, T> for sim_core::model::ids::IdMap<I, T> {} };
const _: () = { trait Has<'x, I, T>: Default {} impl<'x, I, T> Has<'x, I, T> for sim_core::model::ids::IdMap<I, T> {} };
const _: () = { trait Has<'x, I: sim_core::model::ids::ObjectId, T>: std::ops::Index<I> {} impl<'x, I: sim_core::model::ids::ObjectId, T> Has<'x, I, T> for sim_core::model::ids::IdMap<I, T> {} };
const _: () = { trait Has<'x, I: sim_core::model::ids::ObjectId + sim_core::kernel::digest::StateDigest, T: sim_core::kernel::digest::StateDigest>: sim_core::kernel::digest::StateDigest {} impl<'x, I: sim_core::model::ids::ObjectId + sim_core::kernel::digest::StateDigest, T: sim_core::kernel::digest::StateDigest> Has<'x, I, T> for sim_core::model::ids::IdMap<I, T> {} };
use sim_core::model::image as _;
use sim_core::model::image::ImageReference as _;
const _: () = { fn f<'a>(a0: &'a str) { let _: Option<sim_core::model::image::ImageReference<'a>> = <sim_core::model::image::ImageReference<'a>>::parse(a0); } };
const _: () = { fn f<'a>(a0: sim_core::model::image::ImageReference<'a>) { let _: sim_core::model::image::ImageReference<'a> = <sim_core::model::image::ImageReference<'a>>::tagged(a0); } };
const _: () = { fn f<'a>(a0: sim_core::model::image::ImageReference<'a>) { let _: &'a str = <sim_core::model::image::ImageReference<'a>>::registry(a0); } };
const _: () = { fn f<'a>(a0: sim_core::model::image::ImageReference<'a>) { let _: sim_core::model::image::ImageReference<'a> = <sim_core::model::image::ImageReference<'a>>::name(a0); } };
const _: () = { fn f<'a>(a0: sim_core::model::image::ImageReference<'a>) { let _: String = <sim_core::model::image::ImageReference<'a>>::whole(a0); } };
const _: () = { fn f<'a>(a0: sim_core::model::image::ImageReference<'a>) { let _: bool = <sim_core::model::image::ImageReference<'a>>::has_digest(a0); } };
const _: () = { fn f<'a>(a0: sim_core::model::image::ImageReference<'a>) { let _: sim_core::model::image::ImageReference<'a> = <sim_core::model::image::ImageReference<'a>>::without_digest(a0); } };
const _: () = { trait Has<'x, 'a>: Send {} impl<'x, 'a> Has<'x, 'a> for sim_core::model::image::ImageReference<'a> {} };
const _: () = { trait Has<'x, 'a>: Sync {} impl<'x, 'a> Has<'x, 'a> for sim_core::model::image::ImageReference<'a> {} };
const _: () = { trait Has<'x, 'a>: Unpin {} impl<'x, 'a> Has<'x, 'a> for sim_core::model::image::ImageReference<'a> {} };
const _: () = { trait Has<'x, 'a>: std::panic::UnwindSafe {} impl<'x, 'a> Has<'x, 'a> for sim_core::model::image::ImageReference<'a> {} };
const _: () = { trait Has<'x, 'a>: std::panic::RefUnwindSafe {} impl<'x, 'a> Has<'x, 'a> for sim_core::model::image::ImageReference<'a> {} };
const _: () = { trait Has<'x, 'a>: Clone {} impl<'x, 'a> Has<'x, 'a> for sim_core::model::image::ImageReference<'a> {} };
const _: () = { trait Has<'x, 'a>: Copy {} impl<'x, 'a> Has<'x, 'a> for sim_core::model::image::ImageReference<'a> {} };
const _: () = { trait Has<'x, 'a>: std::fmt::Debug {} impl<'x, 'a> Has<'x, 'a> for sim_core::model::image::ImageReference<'a> {} };
const _: () = { trait Has<'x, 'a>: PartialEq {} impl<'x, 'a> Has<'x, 'a> for sim_core::model::image::ImageReference<'a> {} };
const _: () = { trait Has<'x, 'a>: Eq {} impl<'x, 'a> Has<'x, 'a> for sim_core::model::image::ImageReference<'a> {} };
const _: () = { trait Has<'x>: std::fmt::Display {} impl<'x> Has<'x> for sim_core::model::image::ImageReference<'x> {} };
use sim_core::model::journal as _;
use sim_core::model::journal::ALL_NODES_MAX as _;
const _: () = { fn f() { let _: usize = sim_core::model::journal::ALL_NODES_MAX; } };
use sim_core::model::journal::Journal as _;
const _: () = { fn f(a0: &sim_core::model::journal::Journal) { let _: _ = <sim_core::model::journal::Journal>::waits(a0); } };
const _: () = { fn f(a0: &sim_core::model::journal::Journal) { let _: _ = <sim_core::model::journal::Journal>::decisions(a0); } };
implements!(sim_core::model::journal::Journal: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default);
use sim_core::model::journal::Wait as _;
const _: () = { fn f(v: &sim_core::model::journal::Wait) { let sim_core::model::journal::Wait { kind: f0, leader: f1, since: f2, due: f3, cancelled: f4, .. } = v; let _: &sim_core::model::journal::WaitKind = f0; let _: &sim_core::model::ids::HostId = f1; let _: &sim_core::kernel::time::SimTime = f2; let _: &sim_core::kernel::time::SimTime = f3; let _: &Option<sim_core::kernel::time::SimTime> = f4; } };
implements!(sim_core::model::journal::Wait: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::journal::WaitKind as _;
const _: () = { fn f(v: &sim_core::model::journal::WaitKind) { match v {
    sim_core::model::journal::WaitKind::Heartbeat { 0: f0 } => { let _: &sim_core::model::ids::NodeId = f0; }
    sim_core::model::journal::WaitKind::Registration { 0: f0 } => { let _: &sim_core::model::ids::NodeId = f0; }
    sim_core::model::journal::WaitKind::RestartDelay { 0: f0 } => { let _: &sim_core::model::ids::TaskId = f0; }
    sim_core::model::journal::WaitKind::OldTask { 0: f0 } => { let _: &sim_core::model::ids::TaskId = f0; }
    sim_core::model::journal::WaitKind::UpdateDelay { 0: f0 } => { let _: &sim_core::model::ids::ServiceId = f0; }
    sim_core::model::journal::WaitKind::UpdateMonitor { 0: f0 } => { let _: &sim_core::model::ids::ServiceId = f0; }
} } };
implements!(sim_core::model::journal::WaitKind: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::journal::PlacementDecision as _;
const _: () = { fn f(v: &sim_core::model::journal::PlacementDecision) { let sim_core::model::journal::PlacementDecision { time: f0, tasks: f1, task: f2, verdict: f3, filters: f4, levels: f5, nodes: f6, unlisted: f7, .. } = v; let _: &sim_core::kernel::time::SimTime = f0; let _: &Vec<sim_core::model::ids::TaskId> = f1; let _: &std::sync::Arc<sim_core::model::task::Task> = f2; let _: &sim_core::model::journal::Verdict = f3; let _: &Vec<&'static str> = f4; let _: &Vec<String> = f5; let _: &Vec<sim_core::model::journal::NodeStanding> = f6; let _: &Vec<u32> = f7; } };
implements!(sim_core::model::journal::PlacementDecision: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::journal::Verdict as _;
const _: () = { fn f(v: &sim_core::model::journal::Verdict) { match v {
    sim_core::model::journal::Verdict::Placed { 0: f0, 1: f1 } => { let _: &sim_core::model::ids::NodeId = f0; let _: &sim_core::model::explanation::WonBy = f1; }
    sim_core::model::journal::Verdict::Confirmed { 0: f0 } => { let _: &sim_core::model::ids::NodeId = f0; }
    sim_core::model::journal::Verdict::Refused {  } => {  }
} } };
implements!(sim_core::model::journal::Verdict: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::journal::NodeStanding as _;
const _: () = { fn f(v: &sim_core::model::journal::NodeStanding) { let sim_core::model::journal::NodeStanding { node: f0, rejected_by: f1, failures: f2, tasks_of_service: f3, tasks: f4, free_nano_cpus: f5, free_memory_bytes: f6, free_generic: f7, branch: f8, .. } = v; let _: &std::sync::Arc<sim_core::model::node::Node> = f0; let _: &u8 = f1; let _: &u32 = f2; let _: &u32 = f3; let _: &u32 = f4; let _: &i64 = f5; let _: &i64 = f6; let _: &Vec<sim_core::model::resources::GenericResource> = f7; let _: &Vec<(String, u32)> = f8; } };
implements!(sim_core::model::journal::NodeStanding: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::network as _;
use sim_core::model::network::Subnet as _;
const _: () = { fn f(v: &sim_core::model::network::Subnet) { let sim_core::model::network::Subnet { address: f0, prefix_bits: f1 } = v; let _: &std::net::Ipv4Addr = f0; let _: &u8 = f1; } };
const _: () = { fn f(a0: sim_core::model::network::Subnet) { let _: sim_core::model::network::Subnet = <sim_core::model::network::Subnet>::aligned(a0); } };
const _: () = { fn f(a0: sim_core::model::network::Subnet) { let _: std::net::Ipv4Addr = <sim_core::model::network::Subnet>::last(a0); } };
const _: () = { fn f(a0: sim_core::model::network::Subnet, a1: std::net::Ipv4Addr) { let _: bool = <sim_core::model::network::Subnet>::contains(a0, a1); } };
const _: () = { fn f(a0: sim_core::model::network::Subnet, a1: std::net::Ipv4Addr) { let _: bool = <sim_core::model::network::Subnet>::reserves(a0, a1); } };
const _: () = { fn f(a0: sim_core::model::network::Subnet, a1: sim_core::model::network::Subnet) { let _: bool = <sim_core::model::network::Subnet>::overlaps(a0, a1); } };
implements!(sim_core::model::network::Subnet: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord + sim_core::kernel::digest::StateDigest + std::fmt::Display);
use sim_core::model::network::SubnetSpec as _;
const _: () = { fn f(v: &sim_core::model::network::SubnetSpec) { let sim_core::model::network::SubnetSpec { subnet: f0, gateway: f1 } = v; let _: &sim_core::model::network::Subnet = f0; let _: &Option<std::net::Ipv4Addr> = f1; } };
implements!(sim_core::model::network::SubnetSpec: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::network::NetworkSpec as _;
const _: () = { fn f(v: &sim_core::model::network::NetworkSpec) { let sim_core::model::network::NetworkSpec { annotations: f0, driver: f1, options: f2, ingress: f3, attachable: f4, internal: f5, ipam_driver: f6, subnets: f7 } = v; let _: &sim_core::model::spec::Annotations = f0; let _: &String = f1; let _: &sim_core::model::spec::Labels = f2; let _: &bool = f3; let _: &bool = f4; let _: &bool = f5; let _: &String = f6; let _: &Vec<sim_core::model::network::SubnetSpec> = f7; } };
const _: () = { fn f(a0: &sim_core::model::network::NetworkSpec) { let _: &str = <sim_core::model::network::NetworkSpec>::driver(a0); } };
implements!(sim_core::model::network::NetworkSpec: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::model::network::OVERLAY as _;
const _: () = { fn f() { let _: &str = sim_core::model::network::OVERLAY; } };
use sim_core::model::network::PREDEFINED_LABEL as _;
const _: () = { fn f() { let _: &str = sim_core::model::network::PREDEFINED_LABEL; } };
use sim_core::model::network::AllocatedSubnet as _;
const _: () = { fn f(v: &sim_core::model::network::AllocatedSubnet) { let sim_core::model::network::AllocatedSubnet { subnet: f0, gateway: f1, vxlan: f2 } = v; let _: &sim_core::model::network::Subnet = f0; let _: &std::net::Ipv4Addr = f1; let _: &u32 = f2; } };
implements!(sim_core::model::network::AllocatedSubnet: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + sim_core::kernel::digest::StateDigest);
use sim_core::model::network::Network as _;
const _: () = { fn f(v: &sim_core::model::network::Network) { let sim_core::model::network::Network { id: f0, meta: f1, spec: f2, allocated: f3 } = v; let _: &sim_core::model::ids::NetworkId = f0; let _: &sim_core::model::Meta = f1; let _: &std::sync::Arc<sim_core::model::network::NetworkSpec> = f2; let _: &Option<Vec<sim_core::model::network::AllocatedSubnet>> = f3; } };
const _: () = { fn f(a0: sim_core::model::ids::NetworkId, a1: sim_core::model::network::NetworkSpec) { let _: sim_core::model::network::Network = <sim_core::model::network::Network>::new(a0, a1); } };
const _: () = { fn f(a0: &sim_core::model::network::Network) { let _: _ = <sim_core::model::network::Network>::subnets(a0); } };
const _: () = { fn f(a0: &sim_core::model::network::Network) { let _: bool = <sim_core::model::network::Network>::is_encrypted(a0); } };
const _: () = { fn f(a0: &sim_core::model::network::Network) { let _: &str = <sim_core::model::network::Network>::name(a0); } };
const _: () = { fn f(a0: &sim_core::model::network::Network) { let _: bool = <sim_core::model::network::Network>::is_predefined(a0); } };
const _: () = { fn f(a0: &sim_core::model::network::Network) { let _: bool = <sim_core::model::network::Network>::is_overlay(a0); } };
const _: () = { fn f(a0: &sim_core::model::network::Network) { let _: Option<sim_core::model::network::Subnet> = <sim_core::model::network::Network>::subnet(a0); } };
const _: () = { fn f(a0: &sim_core::model::network::Network, a1: std::net::Ipv4Addr) { let _: String = <sim_core::model::network::Network>::with_prefix(a0, a1); } };
implements!(sim_core::model::network::Network: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + sim_core::kernel::digest::StateDigest);
use sim_core::model::network::VirtualIp as _;
const _: () = { fn f(v: &sim_core::model::network::VirtualIp) { let sim_core::model::network::VirtualIp { network: f0, address: f1 } = v; let _: &sim_core::model::ids::NetworkId = f0; let _: &Option<std::net::Ipv4Addr> = f1; } };
implements!(sim_core::model::network::VirtualIp: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + sim_core::kernel::digest::StateDigest);
use sim_core::model::network::Endpoint as _;
const _: () = { fn f(v: &sim_core::model::network::Endpoint) { let sim_core::model::network::Endpoint { spec: f0, ports: f1, virtual_ips: f2 } = v; let _: &sim_core::model::spec::EndpointSpec = f0; let _: &Vec<sim_core::model::spec::PortConfig> = f1; let _: &Vec<sim_core::model::network::VirtualIp> = f2; } };
implements!(sim_core::model::network::Endpoint: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq + sim_core::kernel::digest::StateDigest);
use sim_core::model::network::NetworkAttachmentConfig as _;
const _: () = { fn f(v: &sim_core::model::network::NetworkAttachmentConfig) { let sim_core::model::network::NetworkAttachmentConfig { network: f0, aliases: f1, driver_options: f2 } = v; let _: &sim_core::model::ids::NetworkId = f0; let _: &Vec<String> = f1; let _: &sim_core::model::spec::Labels = f2; } };
implements!(sim_core::model::network::NetworkAttachmentConfig: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + PartialEq + Eq + std::fmt::Debug);
use sim_core::model::network::NetworkAttachment as _;
const _: () = { fn f(v: &sim_core::model::network::NetworkAttachment) { let sim_core::model::network::NetworkAttachment { network: f0, addresses: f1, aliases: f2 } = v; let _: &std::sync::Arc<sim_core::model::network::Network> = f0; let _: &Vec<std::net::Ipv4Addr> = f1; let _: &Vec<String> = f2; } };
const _: () = { fn f(a0: std::sync::Arc<sim_core::model::network::Network>) { let _: sim_core::model::network::NetworkAttachment = <sim_core::model::network::NetworkAttachment>::to(a0); } };
implements!(sim_core::model::network::NetworkAttachment: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + sim_core::kernel::digest::StateDigest);
use sim_core::model::network_extras as _;
use sim_core::model::network_extras::NetworkExtras as _;
const _: () = { fn f(v: &sim_core::model::network_extras::NetworkExtras) { let sim_core::model::network_extras::NetworkExtras { ipv6: f0, config_only: f1, config_from: f2, ipam_options: f3, ip_ranges: f4, auxiliary_addresses: f5, ipv6_subnets: f6, .. } = v; let _: &bool = f0; let _: &bool = f1; let _: &String = f2; let _: &sim_core::model::spec::Labels = f3; let _: &std::collections::BTreeMap<usize, String> = f4; let _: &std::collections::BTreeMap<usize, sim_core::model::spec::Labels> = f5; let _: &std::collections::BTreeMap<usize, (String, String)> = f6; } };
const _: () = { fn f(a0: sim_core::model::network_extras::NetworkExtras, a1: &mut sim_core::model::network::NetworkSpec) { let _: () = <sim_core::model::network_extras::NetworkExtras>::add_to(a0, a1); } };
implements!(sim_core::model::network_extras::NetworkExtras: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::model::node as _;
use sim_core::model::node::NodeState as _;
const _: () = { fn f(v: &sim_core::model::node::NodeState) { match v {
    sim_core::model::node::NodeState::Unknown {  } => {  }
    sim_core::model::node::NodeState::Down {  } => {  }
    sim_core::model::node::NodeState::Ready {  } => {  }
    sim_core::model::node::NodeState::Disconnected {  } => {  }
} } };
const _: () = { fn f(a0: sim_core::model::node::NodeState) { let _: &'static str = <sim_core::model::node::NodeState>::name(a0); } };
implements!(sim_core::model::node::NodeState: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq + PartialOrd + Ord + sim_core::kernel::digest::StateDigest);
use sim_core::model::node::Availability as _;
const _: () = { fn f(v: &sim_core::model::node::Availability) { match v {
    sim_core::model::node::Availability::Active {  } => {  }
    sim_core::model::node::Availability::Pause {  } => {  }
    sim_core::model::node::Availability::Drain {  } => {  }
} } };
const _: () = { fn f(a0: sim_core::model::node::Availability) { let _: &'static str = <sim_core::model::node::Availability>::name(a0); } };
implements!(sim_core::model::node::Availability: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq + PartialOrd + Ord + sim_core::kernel::digest::StateDigest);
use sim_core::model::node::NodeRole as _;
const _: () = { fn f(v: &sim_core::model::node::NodeRole) { match v {
    sim_core::model::node::NodeRole::Worker {  } => {  }
    sim_core::model::node::NodeRole::Manager {  } => {  }
} } };
const _: () = { fn f(a0: sim_core::model::node::NodeRole) { let _: &'static str = <sim_core::model::node::NodeRole>::name(a0); } };
implements!(sim_core::model::node::NodeRole: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq + PartialOrd + Ord + sim_core::kernel::digest::StateDigest);
use sim_core::model::node::NodeSpec as _;
const _: () = { fn f(v: &sim_core::model::node::NodeSpec) { let sim_core::model::node::NodeSpec { annotations: f0, desired_role: f1, availability: f2 } = v; let _: &sim_core::model::spec::Annotations = f0; let _: &sim_core::model::node::NodeRole = f1; let _: &sim_core::model::node::Availability = f2; } };
implements!(sim_core::model::node::NodeSpec: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::model::node::NodeDescription as _;
const _: () = { fn f(v: &sim_core::model::node::NodeDescription) { let sim_core::model::node::NodeDescription { hostname: f0, platform: f1, resources: f2, engine: f3 } = v; let _: &String = f0; let _: &Option<sim_core::model::resources::Platform> = f1; let _: &Option<sim_core::model::resources::Resources> = f2; let _: &Option<sim_core::model::node::EngineDescription> = f3; } };
implements!(sim_core::model::node::NodeDescription: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::model::node::EngineDescription as _;
const _: () = { fn f(v: &sim_core::model::node::EngineDescription) { let sim_core::model::node::EngineDescription { version: f0, labels: f1, plugins: f2 } = v; let _: &String = f0; let _: &sim_core::model::spec::Labels = f1; let _: &Vec<(String, String)> = f2; } };
implements!(sim_core::model::node::EngineDescription: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::model::node::NodeStatus as _;
const _: () = { fn f(v: &sim_core::model::node::NodeStatus) { let sim_core::model::node::NodeStatus { state: f0, message: f1, address: f2 } = v; let _: &sim_core::model::node::NodeState = f0; let _: &std::borrow::Cow<'static, str> = f1; let _: &Option<std::net::IpAddr> = f2; } };
implements!(sim_core::model::node::NodeStatus: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::model::node::IssuanceState as _;
const _: () = { fn f(v: &sim_core::model::node::IssuanceState) { match v {
    sim_core::model::node::IssuanceState::Pending {  } => {  }
    sim_core::model::node::IssuanceState::Issued {  } => {  }
    sim_core::model::node::IssuanceState::Renew {  } => {  }
} } };
implements!(sim_core::model::node::IssuanceState: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::model::node::Node as _;
const _: () = { fn f(v: &sim_core::model::node::Node) { let sim_core::model::node::Node { id: f0, meta: f1, host: f2, spec: f3, description: f4, status: f5, role: f6, certificate: f7, attachments: f8 } = v; let _: &sim_core::model::ids::NodeId = f0; let _: &sim_core::model::Meta = f1; let _: &sim_core::model::ids::HostId = f2; let _: &std::sync::Arc<sim_core::model::node::NodeSpec> = f3; let _: &Option<std::sync::Arc<sim_core::model::node::NodeDescription>> = f4; let _: &sim_core::model::node::NodeStatus = f5; let _: &sim_core::model::node::NodeRole = f6; let _: &(sim_core::model::node::NodeRole, sim_core::model::node::IssuanceState) = f7; let _: &Vec<sim_core::model::network::NetworkAttachment> = f8; } };
const _: () = { fn f(a0: sim_core::model::ids::NodeId, a1: sim_core::model::ids::HostId, a2: sim_core::model::node::NodeRole) { let _: sim_core::model::node::Node = <sim_core::model::node::Node>::new(a0, a1, a2); } };
const _: () = { fn f(a0: &sim_core::model::node::Node) { let _: &str = <sim_core::model::node::Node>::hostname(a0); } };
const _: () = { fn f(a0: &sim_core::model::node::Node, a1: &str) { let _: &str = <sim_core::model::node::Node>::label(a0, a1); } };
const _: () = { fn f(a0: &sim_core::model::node::Node, a1: &str) { let _: &str = <sim_core::model::node::Node>::engine_label(a0, a1); } };
const _: () = { fn f(a0: &sim_core::model::node::Node) { let _: bool = <sim_core::model::node::Node>::is_invalid(a0); } };
implements!(sim_core::model::node::Node: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + sim_core::kernel::digest::StateDigest);
use sim_core::model::node::NodeMessage as _;
const _: () = { fn f(v: &sim_core::model::node::NodeMessage) { match v {
    sim_core::model::node::NodeMessage::HeartbeatFailure {  } => {  }
    sim_core::model::node::NodeMessage::NotRegistered {  } => {  }
    sim_core::model::node::NodeMessage::LeadershipChange {  } => {  } _ => {}
} } };
const _: () = { fn f(a0: sim_core::model::node::NodeMessage) { let _: &'static str = <sim_core::model::node::NodeMessage>::text(a0); } };
const _: () = { fn f(a0: &str) { let _: Option<sim_core::model::node::NodeMessage> = <sim_core::model::node::NodeMessage>::of(a0); } };
implements!(sim_core::model::node::NodeMessage: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::node::CallFailure as _;
const _: () = { fn f(v: &sim_core::model::node::CallFailure) { match v {
    sim_core::model::node::CallFailure::Unreachable {  } => {  }
    sim_core::model::node::CallFailure::NoLeader {  } => {  }
    sim_core::model::node::CallFailure::Denied {  } => {  }
    sim_core::model::node::CallFailure::Other {  } => {  } _ => {}
} } };
const _: () = { fn f(a0: &str) { let _: sim_core::model::node::CallFailure = <sim_core::model::node::CallFailure>::of(a0); } };
implements!(sim_core::model::node::CallFailure: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::resources as _;
use sim_core::model::resources::GenericResource as _;
const _: () = { fn f(v: &sim_core::model::resources::GenericResource) { match v {
    sim_core::model::resources::GenericResource::Discrete { kind: f0, value: f1 } => { let _: &String = f0; let _: &i64 = f1; }
    sim_core::model::resources::GenericResource::Named { kind: f0, value: f1 } => { let _: &String = f0; let _: &String = f1; }
} } };
const _: () = { fn f(a0: &sim_core::model::resources::GenericResource) { let _: &str = <sim_core::model::resources::GenericResource>::kind(a0); } };
implements!(sim_core::model::resources::GenericResource: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord + sim_core::kernel::digest::StateDigest);
use sim_core::model::resources::Resources as _;
const _: () = { fn f(v: &sim_core::model::resources::Resources) { let sim_core::model::resources::Resources { nano_cpus: f0, memory_bytes: f1, generic: f2 } = v; let _: &i64 = f0; let _: &i64 = f1; let _: &Vec<sim_core::model::resources::GenericResource> = f2; } };
implements!(sim_core::model::resources::Resources: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq + sim_core::kernel::digest::StateDigest);
use sim_core::model::resources::Reservations as _;
const _: () = { fn f(v: &sim_core::model::resources::Reservations) { let _: &(sim_core::model::resources::Resources) = v; } };
use sim_core::model::resources::Platform as _;
const _: () = { fn f(v: &sim_core::model::resources::Platform) { let sim_core::model::resources::Platform { os: f0, architecture: f1 } = v; let _: &String = f0; let _: &String = f1; } };
const _: () = { fn f(a0: &sim_core::model::resources::Platform, a1: &sim_core::model::resources::Platform) { let _: bool = <sim_core::model::resources::Platform>::runs(a0, a1); } };
implements!(sim_core::model::resources::Platform: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq + sim_core::kernel::digest::StateDigest);
use sim_core::model::resources::size_text as _;
const _: () = { fn f(a0: i64) { let _: String = sim_core::model::resources::size_text(a0); } };
use sim_core::model::sabotage as _;
use sim_core::model::sabotage::Defect as _;
const _: () = { fn f(v: &sim_core::model::sabotage::Defect) { match v {
    sim_core::model::sabotage::Defect::ReuseTerm {  } => {  }
    sim_core::model::sabotage::Defect::VoteForShortLog {  } => {  }
    sim_core::model::sabotage::Defect::KeepConflicts {  } => {  }
    sim_core::model::sabotage::Defect::CommitAlone {  } => {  }
    sim_core::model::sabotage::Defect::SkipChanges {  } => {  }
    sim_core::model::sabotage::Defect::ForgetCommit {  } => {  }
    sim_core::model::sabotage::Defect::InventCause {  } => {  }
    sim_core::model::sabotage::Defect::ForgetCause {  } => {  }
    sim_core::model::sabotage::Defect::KeepLock {  } => {  }
    sim_core::model::sabotage::Defect::ForgetAddresses {  } => {  }
    sim_core::model::sabotage::Defect::ForgetIngress {  } => {  }
    sim_core::model::sabotage::Defect::ReviveBackends {  } => {  }
    sim_core::model::sabotage::Defect::KeepBackends {  } => {  }
    sim_core::model::sabotage::Defect::ForgetRequests {  } => {  }
    sim_core::model::sabotage::Defect::AnswerWhenDead {  } => {  }
} } };
implements!(sim_core::model::sabotage::Defect: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::sabotage::Sabotage as _;
const _: () = { fn f(a0: sim_core::model::sabotage::Defect) { let _: sim_core::model::sabotage::Sabotage = <sim_core::model::sabotage::Sabotage>::of(a0); } };
implements!(sim_core::model::sabotage::Sabotage: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::model::service as _;
use sim_core::model::service::UpdateState as _;
const _: () = { fn f(v: &sim_core::model::service::UpdateState) { match v {
    sim_core::model::service::UpdateState::Updating {  } => {  }
    sim_core::model::service::UpdateState::Paused {  } => {  }
    sim_core::model::service::UpdateState::Completed {  } => {  }
    sim_core::model::service::UpdateState::RollbackStarted {  } => {  }
    sim_core::model::service::UpdateState::RollbackPaused {  } => {  }
    sim_core::model::service::UpdateState::RollbackCompleted {  } => {  }
} } };
const _: () = { fn f() { let _: [sim_core::model::service::UpdateState; 6] = <sim_core::model::service::UpdateState>::ALL; } };
const _: () = { fn f(a0: sim_core::model::service::UpdateState) { let _: &'static str = <sim_core::model::service::UpdateState>::name(a0); } };
implements!(sim_core::model::service::UpdateState: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord);
use sim_core::model::service::UpdateStatus as _;
const _: () = { fn f(v: &sim_core::model::service::UpdateStatus) { let sim_core::model::service::UpdateStatus { state: f0, started_at: f1, completed_at: f2, message: f3 } = v; let _: &sim_core::model::service::UpdateState = f0; let _: &Option<sim_core::kernel::time::SimTime> = f1; let _: &Option<sim_core::kernel::time::SimTime> = f2; let _: &std::borrow::Cow<'static, str> = f3; } };
implements!(sim_core::model::service::UpdateStatus: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::service::JobStatus as _;
const _: () = { fn f(v: &sim_core::model::service::JobStatus) { let sim_core::model::service::JobStatus { iteration: f0, last_execution: f1 } = v; let _: &u64 = f0; let _: &sim_core::kernel::time::SimTime = f1; } };
implements!(sim_core::model::service::JobStatus: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::service::Service as _;
const _: () = { fn f(v: &sim_core::model::service::Service) { let sim_core::model::service::Service { id: f0, meta: f1, spec: f2, spec_version: f3, previous_spec: f4, previous_spec_version: f5, update_status: f6, job_status: f7, endpoint: f8 } = v; let _: &sim_core::model::ids::ServiceId = f0; let _: &sim_core::model::Meta = f1; let _: &std::sync::Arc<sim_core::model::spec::ServiceSpec> = f2; let _: &Option<u64> = f3; let _: &Option<std::sync::Arc<sim_core::model::spec::ServiceSpec>> = f4; let _: &Option<u64> = f5; let _: &Option<sim_core::model::service::UpdateStatus> = f6; let _: &Option<sim_core::model::service::JobStatus> = f7; let _: &Option<std::sync::Arc<sim_core::model::network::Endpoint>> = f8; } };
const _: () = { fn f(a0: sim_core::model::ids::ServiceId, a1: std::sync::Arc<sim_core::model::spec::ServiceSpec>) { let _: sim_core::model::service::Service = <sim_core::model::service::Service>::new(a0, a1); } };
const _: () = { fn f(a0: &sim_core::model::service::Service) { let _: &str = <sim_core::model::service::Service>::name(a0); } };
const _: () = { fn f(a0: &sim_core::model::service::Service) { let _: _ = <sim_core::model::service::Service>::published_ports(a0); } };
implements!(sim_core::model::service::Service: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + sim_core::kernel::digest::StateDigest);
use sim_core::model::setup as _;
use sim_core::model::setup::DataBehaviour as _;
const _: () = { fn f(v: &sim_core::model::setup::DataBehaviour) { let sim_core::model::setup::DataBehaviour { paths: f0, variable: f1, per_hostname: f2, commands: f3, volumes: f4, second_writer: f5, reads: f6, version: f7, exit: f8, requires: f9, after_overlap: f10, .. } = v; let _: &Vec<String> = f0; let _: &Option<String> = f1; let _: &bool = f2; let _: &Vec<String> = f3; let _: &Vec<String> = f4; let _: &Option<sim_core::model::setup::SecondWriter> = f5; let _: &sim_core::model::setup::Reads = f6; let _: &Option<sim_core::model::setup::DataVersion> = f7; let _: &sim_core::model::setup::Exit = f8; let _: &Vec<String> = f9; let _: &Option<sim_core::model::setup::Exit> = f10; } };
const _: () = { fn f(a0: &sim_core::model::setup::DataBehaviour, a1: &sim_core::model::spec::ContainerSpec) { let _: Option<&str> = <sim_core::model::setup::DataBehaviour>::missing_variable(a0, a1); } };
const _: () = { fn f(a0: &sim_core::model::setup::DataBehaviour, a1: &str) { let _: Option<sim_core::model::setup::DataVersion> = <sim_core::model::setup::DataBehaviour>::version_of(a0, a1); } };
const _: () = { fn f(a0: &sim_core::model::setup::DataBehaviour, a1: &sim_core::model::spec::ContainerSpec) { let _: Vec<String> = <sim_core::model::setup::DataBehaviour>::paths_of(a0, a1); } };
implements!(sim_core::model::setup::DataBehaviour: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + Default);
use sim_core::model::setup::DataVersion as _;
const _: () = { fn f(a0: &str) { let _: Option<sim_core::model::setup::DataVersion> = <sim_core::model::setup::DataVersion>::parse(a0); } };
implements!(sim_core::model::setup::DataVersion: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::setup::Reads as _;
const _: () = { fn f(v: &sim_core::model::setup::Reads) { match v {
    sim_core::model::setup::Reads::Any {  } => {  }
    sim_core::model::setup::Reads::SameMajor {  } => {  }
    sim_core::model::setup::Reads::SameMinor {  } => {  }
    sim_core::model::setup::Reads::PreviousMajor {  } => {  }
    sim_core::model::setup::Reads::Older {  } => {  }
    sim_core::model::setup::Reads::Between { 0: f0, 1: f1 } => { let _: &sim_core::model::setup::DataVersion = f0; let _: &sim_core::model::setup::DataVersion = f1; } _ => {}
} } };
const _: () = { fn f(a0: sim_core::model::setup::Reads, a1: sim_core::model::setup::DataVersion, a2: sim_core::model::setup::DataVersion) { let _: bool = <sim_core::model::setup::Reads>::allows(a0, a1, a2); } };
const _: () = { fn f(a0: sim_core::model::setup::Reads) { let _: bool = <sim_core::model::setup::Reads>::is_complete(a0); } };
implements!(sim_core::model::setup::Reads: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::setup::SecondWriter as _;
const _: () = { fn f(v: &sim_core::model::setup::SecondWriter) { match v {
    sim_core::model::setup::SecondWriter::Fails {  } => {  }
    sim_core::model::setup::SecondWriter::Damages {  } => {  }
    sim_core::model::setup::SecondWriter::Shares {  } => {  } _ => {}
} } };
implements!(sim_core::model::setup::SecondWriter: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + sim_core::kernel::digest::StateDigest);
use sim_core::model::setup::runs_program as _;
const _: () = { fn f(a0: &sim_core::model::spec::ContainerSpec, a1: &[String]) { let _: bool = sim_core::model::setup::runs_program(a0, a1); } };
use sim_core::model::setup::ExistingObjects as _;
const _: () = { fn f(v: &sim_core::model::setup::ExistingObjects) { let sim_core::model::setup::ExistingObjects { networks: f0, files: f1, services: f2 } = v; let _: &Vec<sim_core::model::network::NetworkSpec> = f0; let _: &Vec<sim_core::model::file::FileSpec> = f1; let _: &Vec<sim_core::model::setup::ExistingService> = f2; } };
implements!(sim_core::model::setup::ExistingObjects: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::model::setup::ExistingService as _;
const _: () = { fn f(v: &sim_core::model::setup::ExistingService) { let sim_core::model::setup::ExistingService { create: f0, previous: f1, update: f2, tasks: f3 } = v; let _: &sim_core::model::command::ServiceCreate = f0; let _: &Option<sim_core::model::command::ServiceCreate> = f1; let _: &Option<sim_core::model::service::UpdateState> = f2; let _: &Vec<sim_core::model::setup::ExistingTask> = f3; } };
implements!(sim_core::model::setup::ExistingService: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::setup::ExistingTask as _;
const _: () = { fn f(v: &sim_core::model::setup::ExistingTask) { let sim_core::model::setup::ExistingTask { slot: f0, host: f1, state: f2, error: f3, older: f4 } = v; let _: &sim_core::model::task::Slot = f0; let _: &sim_core::model::ids::HostId = f1; let _: &sim_core::model::task::TaskState = f2; let _: &String = f3; let _: &Option<Box<sim_core::model::command::ServiceCreate>> = f4; } };
implements!(sim_core::model::setup::ExistingTask: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::model::setup::Extensions as _;
const _: () = { fn f(v: &sim_core::model::setup::Extensions) { let sim_core::model::setup::Extensions { host_changes: f0, networking: f1, init_networking: f2, token_lifetimes: f3, tie_seed: f4, clients: f5, proxies: f6, urls: f7, on_stop: f8, needs: f9, memory: f10, data: f11, shared_folders: f12, commands: f13, adopted_addresses: f14, shell: f15, annex: f16, initial_state: f17, .. } = v; let _: &std::collections::BTreeMap<sim_core::model::fact::CommandId, Option<sim_core::model::ids::HostId>> = f0; let _: &sim_core::model::setup::SwarmNetworking = f1; let _: &std::collections::BTreeMap<sim_core::model::fact::CommandId, sim_core::model::setup::SwarmNetworking> = f2; let _: &std::collections::BTreeMap<String, sim_core::kernel::time::SimDuration> = f3; let _: &u64 = f4; let _: &std::collections::BTreeMap<String, sim_core::model::setup::ClientNetwork> = f5; let _: &std::collections::BTreeMap<String, sim_core::model::setup::ProxySetup> = f6; let _: &std::collections::BTreeMap<String, sim_core::model::setup::RequestUrl> = f7; let _: &std::collections::BTreeMap<String, sim_core::model::setup::OnStop> = f8; let _: &std::collections::BTreeMap<String, sim_core::model::setup::Needs> = f9; let _: &std::collections::BTreeMap<String, sim_core::model::setup::MemoryUse> = f10; let _: &std::collections::BTreeMap<String, sim_core::model::setup::DataBehaviour> = f11; let _: &Vec<String> = f12; let _: &std::collections::BTreeMap<sim_core::model::fact::CommandId, std::sync::Arc<sim_core::model::command::ExtendedCommand>> = f13; let _: &std::collections::BTreeMap<sim_core::model::fact::CommandId, std::net::Ipv4Addr> = f14; let _: &Option<std::sync::Arc<sim_core::model::setup::ShellSession>> = f15; let _: &sim_core::model::setup::UserData = f16; let _: &_ = f17; } };
const _: () = { fn f(a0: &mut sim_core::model::setup::Extensions, a1: sim_core::model::extended_fault::ExtendedFault, a2: &dyn Fn(sim_core::model::fault::Place) -> String) { let _: sim_core::model::setup::Stimulus = <sim_core::model::setup::Extensions>::add_fault(a0, a1, a2); } };
const _: () = { fn f(a0: &mut sim_core::model::setup::Extensions, a1: &sim_core::model::setup::Stimulus, a2: &dyn Fn(sim_core::model::fault::Place) -> String) { let _: Option<sim_core::model::setup::Stimulus> = <sim_core::model::setup::Extensions>::add_end_of_fault(a0, a1, a2); } };
const _: () = { fn f(a0: &sim_core::model::setup::Extensions, a1: &sim_core::model::setup::Stimulus) { let _: Option<&sim_core::model::extended_fault::ExtendedFault> = <sim_core::model::setup::Extensions>::fault_of(a0, a1); } };
const _: () = { fn f(a0: &sim_core::model::setup::Extensions, a1: &sim_core::model::setup::Stimulus) { let _: bool = <sim_core::model::setup::Extensions>::is_end_of_fault(a0, a1); } };
const _: () = { fn f(a0: &sim_core::model::setup::Extensions, a1: &str) { let _: Option<&sim_core::model::setup::DataBehaviour> = <sim_core::model::setup::Extensions>::data_of(a0, a1); } };
const _: () = { fn f(a0: &sim_core::model::setup::Extensions, a1: &str) { let _: sim_core::model::setup::OnStop = <sim_core::model::setup::Extensions>::on_stop_of(a0, a1); } };
const _: () = { fn f(a0: &sim_core::model::setup::Extensions, a1: &str) { let _: sim_core::model::setup::MemoryUse = <sim_core::model::setup::Extensions>::memory_of(a0, a1); } };
const _: () = { fn f(a0: &sim_core::model::setup::Extensions, a1: &str) { let _: &sim_core::model::setup::Needs = <sim_core::model::setup::Extensions>::needs_of(a0, a1); } };
const _: () = { fn f(a0: &sim_core::model::setup::Extensions, a1: &str) { let _: Option<&sim_core::model::setup::ProxySetup> = <sim_core::model::setup::Extensions>::proxy_of(a0, a1); } };
implements!(sim_core::model::setup::Extensions: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::model::setup::HostSetup as _;
const _: () = { fn f(v: &sim_core::model::setup::HostSetup) { let sim_core::model::setup::HostSetup { name: f0, hostname: f1, zone: f2, part: f3, availability: f4, labels: f5, resources: f6, platform: f7, plugins: f8, engine_labels: f9, folders: f10, live_restore: f11, address: f12, other_addresses: f13 } = v; let _: &String = f0; let _: &Option<String> = f1; let _: &sim_core::model::ids::ZoneId = f2; let _: &sim_core::model::setup::SwarmPart = f3; let _: &sim_core::model::node::Availability = f4; let _: &sim_core::model::spec::Labels = f5; let _: &sim_core::model::resources::Resources = f6; let _: &sim_core::model::resources::Platform = f7; let _: &Vec<(String, String)> = f8; let _: &sim_core::model::spec::Labels = f9; let _: &Vec<String> = f10; let _: &bool = f11; let _: &std::net::Ipv4Addr = f12; let _: &Vec<std::net::Ipv4Addr> = f13; } };
const _: () = { fn f() { let _: [(&str, &str); 16] = <sim_core::model::setup::HostSetup>::BUILT_IN_PLUGINS; } };
const _: () = { fn f(a0: &str, a1: sim_core::model::ids::ZoneId, a2: std::net::Ipv4Addr) { let _: sim_core::model::setup::HostSetup = <sim_core::model::setup::HostSetup>::new(a0, a1, a2); } };
const _: () = { fn f(a0: &sim_core::model::setup::HostSetup) { let _: &str = <sim_core::model::setup::HostSetup>::hostname(a0); } };
implements!(sim_core::model::setup::HostSetup: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::setup::LinkSetup as _;
const _: () = { fn f(v: &sim_core::model::setup::LinkSetup) { let sim_core::model::setup::LinkSetup { between: f0, latency: f1, jitter: f2, loss: f3 } = v; let _: &(sim_core::model::ids::ZoneId, sim_core::model::ids::ZoneId) = f0; let _: &sim_core::kernel::time::SimDuration = f1; let _: &sim_core::kernel::time::SimDuration = f2; let _: &sim_core::kernel::random::Ppm = f3; } };
implements!(sim_core::model::setup::LinkSetup: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::setup::SwarmPart as _;
const _: () = { fn f(v: &sim_core::model::setup::SwarmPart) { match v {
    sim_core::model::setup::SwarmPart::Manager {  } => {  }
    sim_core::model::setup::SwarmPart::Worker {  } => {  }
    sim_core::model::setup::SwarmPart::None {  } => {  }
} } };
implements!(sim_core::model::setup::SwarmPart: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::model::setup::Exit as _;
const _: () = { fn f(v: &sim_core::model::setup::Exit) { let sim_core::model::setup::Exit { code: f0, after: f1 } = v; let _: &u8 = f0; let _: &sim_core::kernel::time::SimDuration = f1; } };
implements!(sim_core::model::setup::Exit: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::setup::HealthBehaviour as _;
const _: () = { fn f(v: &sim_core::model::setup::HealthBehaviour) { let sim_core::model::setup::HealthBehaviour { healthy_after: f0, unhealthy_after: f1, hangs: f2, check: f3 } = v; let _: &sim_core::kernel::time::SimDuration = f0; let _: &Option<sim_core::kernel::time::SimDuration> = f1; let _: &bool = f2; let _: &Option<sim_core::model::spec::HealthConfig> = f3; } };
implements!(sim_core::model::setup::HealthBehaviour: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::model::setup::ImageProfile as _;
const _: () = { fn f(v: &sim_core::model::setup::ImageProfile) { let sim_core::model::setup::ImageProfile { cached: f0, missing: f1, private: f2, programs: f3, users: f4, platforms: f5, pull: f6, prepare: f7, start: f8, stop: f9, stop_code: f10, ignores_stop: f11, exit: f12, health: f13, server: f14, logs: f15 } = v; let _: &bool = f0; let _: &bool = f1; let _: &bool = f2; let _: &Vec<String> = f3; let _: &Vec<String> = f4; let _: &Vec<sim_core::model::resources::Platform> = f5; let _: &sim_core::kernel::time::SimDuration = f6; let _: &sim_core::kernel::time::SimDuration = f7; let _: &sim_core::kernel::time::SimDuration = f8; let _: &sim_core::kernel::time::SimDuration = f9; let _: &u8 = f10; let _: &bool = f11; let _: &Option<sim_core::model::setup::Exit> = f12; let _: &sim_core::model::setup::HealthBehaviour = f13; let _: &sim_core::model::setup::ServerBehaviour = f14; let _: &Option<sim_core::model::setup::ImageLogs> = f15; } };
const _: () = { fn f(a0: &mut sim_core::model::setup::ImageProfile) { let _: () = <sim_core::model::setup::ImageProfile>::outlast_requests(a0); } };
const _: () = { fn f<'a>(a0: &sim_core::model::setup::ImageProfile, a1: &'a sim_core::model::spec::ContainerSpec) { let _: Option<&'a str> = <sim_core::model::setup::ImageProfile>::missing_user(a0, a1); } };
const _: () = { fn f<'a>(a0: &sim_core::model::setup::ImageProfile, a1: &'a sim_core::model::spec::ContainerSpec) { let _: Option<&'a str> = <sim_core::model::setup::ImageProfile>::missing_program(a0, a1); } };
implements!(sim_core::model::setup::ImageProfile: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + Default);
use sim_core::model::setup::ImageSetup as _;
const _: () = { fn f(v: &sim_core::model::setup::ImageSetup) { let sim_core::model::setup::ImageSetup { profile: f0, on: f1 } = v; let _: &sim_core::model::setup::ImageProfile = f0; let _: &std::collections::BTreeMap<sim_core::model::ids::HostId, sim_core::model::setup::ImageProfile> = f1; } };
implements!(sim_core::model::setup::ImageSetup: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::model::setup::Images as _;
const _: () = { fn f(v: &sim_core::model::setup::Images) { let sim_core::model::setup::Images { listed: f0, unlisted: f1 } = v; let _: &std::collections::BTreeMap<String, sim_core::model::setup::ImageSetup> = f0; let _: &sim_core::model::setup::ImageProfile = f1; } };
const _: () = { fn f(a0: &mut sim_core::model::setup::Images, a1: usize) { let _: () = <sim_core::model::setup::Images>::put_calls_behind(a0, a1); } };
const _: () = { fn f(a0: &sim_core::model::setup::Images, a1: &str) { let _: bool = <sim_core::model::setup::Images>::is_missing(a0, a1); } };
const _: () = { fn f(a0: &sim_core::model::setup::Images, a1: &str) { let _: &[sim_core::model::resources::Platform] = <sim_core::model::setup::Images>::platforms(a0, a1); } };
const _: () = { fn f(a0: &sim_core::model::setup::Images, a1: &sim_core::model::spec::ContainerSpec) { let _: bool = <sim_core::model::setup::Images>::ends_at_once(a0, a1); } };
const _: () = { fn f(a0: &sim_core::model::setup::Images, a1: &sim_core::model::spec::ContainerSpec) { let _: Option<sim_core::model::setup::Exit> = <sim_core::model::setup::Images>::natural_end(a0, a1); } };
const _: () = { fn f(a0: &sim_core::model::setup::Images, a1: &str, a2: sim_core::model::ids::HostId) { let _: &sim_core::model::setup::ImageProfile = <sim_core::model::setup::Images>::profile(a0, a1, a2); } };
implements!(sim_core::model::setup::Images: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::model::setup::image_name as _;
const _: () = { fn f(a0: &str) { let _: &str = sim_core::model::setup::image_name(a0); } };
use sim_core::model::setup::ImageLogs as _;
const _: () = { fn f(v: &sim_core::model::setup::ImageLogs) { match v {
    sim_core::model::setup::ImageLogs::AtStart { 0: f0 } => { let _: &Vec<String> = f0; }
    sim_core::model::setup::ImageLogs::Every { interval: f0, line: f1 } => { let _: &sim_core::kernel::time::SimDuration = f0; let _: &String = f1; }
} } };
implements!(sim_core::model::setup::ImageLogs: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::setup::HeartbeatPhase as _;
const _: () = { fn f(v: &sim_core::model::setup::HeartbeatPhase) { let sim_core::model::setup::HeartbeatPhase { age: f0, period: f1 } = v; let _: &sim_core::kernel::time::SimDuration = f0; let _: &sim_core::kernel::time::SimDuration = f1; } };
implements!(sim_core::model::setup::HeartbeatPhase: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::setup::Initial as _;
const _: () = { fn f(v: &sim_core::model::setup::Initial) { let sim_core::model::setup::Initial { leader: f0, heartbeats: f1, sessions: f2, services: f3, existing: f4 } = v; let _: &Option<sim_core::model::ids::HostId> = f0; let _: &std::collections::BTreeMap<sim_core::model::ids::HostId, sim_core::model::setup::HeartbeatPhase> = f1; let _: &std::collections::BTreeMap<sim_core::model::ids::HostId, sim_core::model::ids::HostId> = f2; let _: &Vec<sim_core::model::setup::InitialService> = f3; let _: &sim_core::model::setup::ExistingObjects = f4; } };
implements!(sim_core::model::setup::Initial: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::model::setup::InitialService as _;
const _: () = { fn f(v: &sim_core::model::setup::InitialService) { let sim_core::model::setup::InitialService { spec: f0, tasks: f1 } = v; let _: &sim_core::model::spec::ServiceSpec = f0; let _: &Vec<(sim_core::model::task::Slot, sim_core::model::ids::HostId)> = f1; } };
implements!(sim_core::model::setup::InitialService: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::setup::MemoryUse as _;
const _: () = { fn f(v: &sim_core::model::setup::MemoryUse) { let sim_core::model::setup::MemoryUse { initial: f0, growth_per_hour: f1, ceiling: f2, in_child: f3, .. } = v; let _: &u64 = f0; let _: &u64 = f1; let _: &Option<u64> = f2; let _: &bool = f3; } };
const _: () = { fn f(a0: u64) { let _: sim_core::model::setup::MemoryUse = <sim_core::model::setup::MemoryUse>::fixed(a0); } };
const _: () = { fn f(a0: &sim_core::model::setup::MemoryUse, a1: u64) { let _: Option<sim_core::kernel::time::SimDuration> = <sim_core::model::setup::MemoryUse>::time_to_exceed(a0, a1); } };
const _: () = { fn f(a0: &sim_core::model::setup::MemoryUse) { let _: bool = <sim_core::model::setup::MemoryUse>::is_none(a0); } };
implements!(sim_core::model::setup::MemoryUse: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::model::setup::Need as _;
const _: () = { fn f(v: &sim_core::model::setup::Need) { let sim_core::model::setup::Need { name: f0, port: f1, .. } = v; let _: &String = f0; let _: &Option<u16> = f1; } };
const _: () = { fn f() { let _: sim_core::kernel::time::SimDuration = <sim_core::model::setup::Need>::PAUSE_MIN; } };
const _: () = { fn f(a0: &str, a1: Option<u16>) { let _: sim_core::model::setup::Need = <sim_core::model::setup::Need>::new(a0, a1); } };
implements!(sim_core::model::setup::Need: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + std::fmt::Display);
use sim_core::model::setup::Needs as _;
const _: () = { fn f(v: &sim_core::model::setup::Needs) { let sim_core::model::setup::Needs { start: f0, health: f1, .. } = v; let _: &Vec<sim_core::model::setup::StartNeed> = f0; let _: &Vec<sim_core::model::setup::Need> = f1; } };
const _: () = { fn f(a0: &sim_core::model::setup::Needs) { let _: bool = <sim_core::model::setup::Needs>::is_empty(a0); } };
implements!(sim_core::model::setup::Needs: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::model::setup::StartNeed as _;
const _: () = { fn f(v: &sim_core::model::setup::StartNeed) { let sim_core::model::setup::StartNeed { need: f0, retry_every: f1, gives_up_after: f2, .. } = v; let _: &sim_core::model::setup::Need = f0; let _: &Option<sim_core::kernel::time::SimDuration> = f1; let _: &Option<sim_core::kernel::time::SimDuration> = f2; } };
const _: () = { fn f() { let _: u8 = <sim_core::model::setup::StartNeed>::EXIT_CODE; } };
const _: () = { fn f(a0: sim_core::model::setup::Need) { let _: sim_core::model::setup::StartNeed = <sim_core::model::setup::StartNeed>::or_exit(a0); } };
const _: () = { fn f(a0: sim_core::model::setup::Need, a1: sim_core::kernel::time::SimDuration) { let _: sim_core::model::setup::StartNeed = <sim_core::model::setup::StartNeed>::or_wait(a0, a1); } };
implements!(sim_core::model::setup::StartNeed: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::setup::SwarmNetworking as _;
const _: () = { fn f(v: &sim_core::model::setup::SwarmNetworking) { let sim_core::model::setup::SwarmNetworking { data_path_port: f0, pools: f1, subnet_bits: f2, .. } = v; let _: &Option<u16> = f0; let _: &Vec<sim_core::model::network::Subnet> = f1; let _: &Option<u8> = f2; } };
const _: () = { fn f() { let _: sim_core::model::setup::SwarmNetworking = <sim_core::model::setup::SwarmNetworking>::DEFAULT; } };
const _: () = { fn f(a0: &sim_core::model::setup::SwarmNetworking) { let _: u16 = <sim_core::model::setup::SwarmNetworking>::port(a0); } };
const _: () = { fn f(a0: &sim_core::model::setup::SwarmNetworking) { let _: Option<u16> = <sim_core::model::setup::SwarmNetworking>::moved_port(a0); } };
const _: () = { fn f(a0: &sim_core::model::setup::SwarmNetworking) { let _: (&[sim_core::model::network::Subnet], u8) = <sim_core::model::setup::SwarmNetworking>::blocks(a0); } };
const _: () = { fn f(a0: &sim_core::model::setup::SwarmNetworking, a1: usize) { let _: sim_core::model::network::Subnet = <sim_core::model::setup::SwarmNetworking>::ingress_at_start(a0, a1); } };
const _: () = { fn f(a0: &sim_core::model::setup::SwarmNetworking) { let _: Option<String> = <sim_core::model::setup::SwarmNetworking>::refusal(a0); } };
implements!(sim_core::model::setup::SwarmNetworking: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::model::setup::FixedRoute as _;
const _: () = { fn f(v: &sim_core::model::setup::FixedRoute) { let sim_core::model::setup::FixedRoute { host: f0, path: f1, name: f2, port: f3, .. } = v; let _: &Option<String> = f0; let _: &String = f1; let _: &String = f2; let _: &u16 = f3; } };
implements!(sim_core::model::setup::FixedRoute: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::model::setup::ProxyKind as _;
const _: () = { fn f(v: &sim_core::model::setup::ProxyKind) { match v {
    sim_core::model::setup::ProxyKind::Traefik {  } => {  }
    sim_core::model::setup::ProxyKind::Caddy {  } => {  }
    sim_core::model::setup::ProxyKind::Nginx {  } => {  }
    sim_core::model::setup::ProxyKind::HaProxy {  } => {  } _ => {}
} } };
const _: () = { fn f() { let _: &[sim_core::model::setup::ProxyKind] = <sim_core::model::setup::ProxyKind>::ALL; } };
const _: () = { fn f(a0: sim_core::model::setup::ProxyKind) { let _: &'static str = <sim_core::model::setup::ProxyKind>::name(a0); } };
const _: () = { fn f(a0: sim_core::model::setup::ProxyKind) { let _: bool = <sim_core::model::setup::ProxyKind>::reads_labels(a0); } };
implements!(sim_core::model::setup::ProxyKind: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::setup::ProxySetup as _;
const _: () = { fn f(v: &sim_core::model::setup::ProxySetup) { let sim_core::model::setup::ProxySetup { kind: f0, poll: f1, poll_at: f2, poll_shift_percent: f3, connect_timeout: f4, retries: f5, routes: f6, .. } = v; let _: &sim_core::model::setup::ProxyKind = f0; let _: &Option<sim_core::kernel::time::SimDuration> = f1; let _: &Option<sim_core::kernel::time::SimTime> = f2; let _: &u8 = f3; let _: &Option<sim_core::kernel::time::SimDuration> = f4; let _: &Option<u8> = f5; let _: &Vec<sim_core::model::setup::FixedRoute> = f6; } };
const _: () = { fn f(a0: sim_core::model::setup::ProxyKind) { let _: sim_core::model::setup::ProxySetup = <sim_core::model::setup::ProxySetup>::new(a0); } };
const _: () = { fn f(a0: &sim_core::model::setup::ProxySetup) { let _: bool = <sim_core::model::setup::ProxySetup>::forwards(a0); } };
implements!(sim_core::model::setup::ProxySetup: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::setup::RequestUrl as _;
const _: () = { fn f(v: &sim_core::model::setup::RequestUrl) { let sim_core::model::setup::RequestUrl { host: f0, path: f1, .. } = v; let _: &String = f0; let _: &String = f1; } };
const _: () = { fn f() { let _: usize = <sim_core::model::setup::RequestUrl>::HOST_MAX; } };
const _: () = { fn f(a0: &str, a1: &str) { let _: sim_core::model::setup::RequestUrl = <sim_core::model::setup::RequestUrl>::new(a0, a1); } };
implements!(sim_core::model::setup::RequestUrl: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::setup::Exchange as _;
const _: () = { fn f(v: &sim_core::model::setup::Exchange) { let sim_core::model::setup::Exchange { at: f0, ended: f1, host: f2, container: f3, line: f4, output: f5, exit: f6, is_mistake: f7, request: f8, .. } = v; let _: &sim_core::kernel::time::SimTime = f0; let _: &sim_core::kernel::time::SimTime = f1; let _: &sim_core::model::ids::HostId = f2; let _: &Option<String> = f3; let _: &String = f4; let _: &Vec<sim_core::model::setup::Printed> = f5; let _: &u8 = f6; let _: &bool = f7; let _: &Option<sim_core::model::setup::SentRequest> = f8; } };
const _: () = { fn f(a0: sim_core::kernel::time::SimTime, a1: sim_core::model::ids::HostId, a2: String) { let _: sim_core::model::setup::Exchange = <sim_core::model::setup::Exchange>::new(a0, a1, a2); } };
implements!(sim_core::model::setup::Exchange: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::setup::Printed as _;
const _: () = { fn f(v: &sim_core::model::setup::Printed) { match v {
    sim_core::model::setup::Printed::Out { 0: f0 } => { let _: &String = f0; }
    sim_core::model::setup::Printed::Error { 0: f0 } => { let _: &String = f0; }
    sim_core::model::setup::Printed::Note { 0: f0, 1: f1 } => { let _: &&'static str = f0; let _: &Vec<(&'static str, String)> = f1; } _ => {}
} } };
implements!(sim_core::model::setup::Printed: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::setup::ScriptSource as _;
const _: () = { fn f(v: &sim_core::model::setup::ScriptSource) { let sim_core::model::setup::ScriptSource { seed: f0, scripts: f1, entries: f2, first_host: f3, has_placeholders: f4, first_traffic: f5, folder: f6, variables: f7, files: f8, .. } = v; let _: &u64 = f0; let _: &Vec<(sim_core::kernel::time::SimTime, Option<sim_core::model::ids::HostId>, String)> = f1; let _: &Vec<usize> = f2; let _: &usize = f3; let _: &bool = f4; let _: &usize = f5; let _: &String = f6; let _: &std::collections::BTreeMap<String, String> = f7; let _: &std::collections::BTreeMap<String, Vec<u8>> = f8; } };
implements!(sim_core::model::setup::ScriptSource: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::model::setup::SentRequest as _;
const _: () = { fn f(v: &sim_core::model::setup::SentRequest) { let sim_core::model::setup::SentRequest { entry: f0, port: f1, task: f2, .. } = v; let _: &sim_core::model::ids::HostId = f0; let _: &u16 = f1; let _: &Option<sim_core::model::ids::TaskId> = f2; } };
const _: () = { fn f(a0: sim_core::model::ids::HostId, a1: u16, a2: Option<sim_core::model::ids::TaskId>) { let _: sim_core::model::setup::SentRequest = <sim_core::model::setup::SentRequest>::new(a0, a1, a2); } };
implements!(sim_core::model::setup::SentRequest: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::setup::ShellSession as _;
const _: () = { fn f(v: &sim_core::model::setup::ShellSession) { let sim_core::model::setup::ShellSession { exchanges: f0, host: f1, container: f2, source: f3, .. } = v; let _: &Vec<sim_core::model::setup::Exchange> = f0; let _: &Option<sim_core::model::ids::HostId> = f1; let _: &Option<String> = f2; let _: &sim_core::model::setup::ScriptSource = f3; } };
implements!(sim_core::model::setup::ShellSession: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::model::setup::ClientCommand as _;
const _: () = { fn f(v: &sim_core::model::setup::ClientCommand) { let sim_core::model::setup::ClientCommand { id: f0, line: f1, command: f2 } = v; let _: &sim_core::model::fact::CommandId = f0; let _: &std::sync::Arc<str> = f1; let _: &std::sync::Arc<sim_core::model::command::DockerCommand> = f2; } };
implements!(sim_core::model::setup::ClientCommand: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::setup::Stimulus as _;
const _: () = { fn f(v: &sim_core::model::setup::Stimulus) { match v {
    sim_core::model::setup::Stimulus::Commands { host: f0, commands: f1 } => { let _: &Option<sim_core::model::ids::HostId> = f0; let _: &Vec<sim_core::model::setup::ClientCommand> = f1; }
    sim_core::model::setup::Stimulus::Fault { 0: f0 } => { let _: &std::sync::Arc<sim_core::model::fault::Fault> = f0; }
    sim_core::model::setup::Stimulus::Healing { of: f0, fault: f1 } => { let _: &usize = f0; let _: &std::sync::Arc<sim_core::model::fault::Fault> = f1; }
    sim_core::model::setup::Stimulus::Traffic { 0: f0 } => { let _: &sim_core::model::ids::TrafficId = f0; }
    sim_core::model::setup::Stimulus::Note { 0: f0 } => { let _: &std::sync::Arc<str> = f0; }
} } };
implements!(sim_core::model::setup::Stimulus: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::setup::TimelineEntry as _;
const _: () = { fn f(v: &sim_core::model::setup::TimelineEntry) { let sim_core::model::setup::TimelineEntry { at: f0, stimulus: f1 } = v; let _: &sim_core::kernel::time::SimTime = f0; let _: &sim_core::model::setup::Stimulus = f1; } };
implements!(sim_core::model::setup::TimelineEntry: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::setup::ClientBehaviour as _;
const _: () = { fn f(v: &sim_core::model::setup::ClientBehaviour) { let sim_core::model::setup::ClientBehaviour { connect_timeout: f0, timeout: f1, retries: f2, kept_connections: f3, keeps_addresses: f4 } = v; let _: &sim_core::kernel::time::SimDuration = f0; let _: &sim_core::kernel::time::SimDuration = f1; let _: &u8 = f2; let _: &u32 = f3; let _: &bool = f4; } };
implements!(sim_core::model::setup::ClientBehaviour: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + Default);
use sim_core::model::setup::ClientNetwork as _;
const _: () = { fn f(v: &sim_core::model::setup::ClientNetwork) { let sim_core::model::setup::ClientNetwork { addresses: f0, source_ports: f1, address: f2, retransmission: f3, .. } = v; let _: &Option<std::num::NonZeroU32> = f0; let _: &Option<std::num::NonZeroU16> = f1; let _: &Option<std::net::Ipv4Addr> = f2; let _: &sim_core::model::setup::SynRetransmission = f3; } };
implements!(sim_core::model::setup::ClientNetwork: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::model::setup::EntryCheck as _;
const _: () = { fn f(v: &sim_core::model::setup::EntryCheck) { let sim_core::model::setup::EntryCheck { every: f0, falls: f1, rises: f2 } = v; let _: &sim_core::kernel::time::SimDuration = f0; let _: &u32 = f1; let _: &u32 = f2; } };
implements!(sim_core::model::setup::EntryCheck: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::setup::Load as _;
const _: () = { fn f(v: &sim_core::model::setup::Load) { match v {
    sim_core::model::setup::Load::Constant { 0: f0 } => { let _: &sim_core::kernel::time::SimDuration = f0; }
    sim_core::model::setup::Load::Poisson { 0: f0 } => { let _: &sim_core::kernel::time::SimDuration = f0; }
    sim_core::model::setup::Load::Users { users: f0, think: f1 } => { let _: &u32 = f0; let _: &sim_core::model::setup::Spread = f1; }
    sim_core::model::setup::Load::OnDemand {  } => {  }
} } };
implements!(sim_core::model::setup::Load: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::setup::OnStop as _;
const _: () = { fn f(v: &sim_core::model::setup::OnStop) { match v {
    sim_core::model::setup::OnStop::KeepServing {  } => {  }
    sim_core::model::setup::OnStop::Die {  } => {  }
    sim_core::model::setup::OnStop::Finish {  } => {  } _ => {}
} } };
implements!(sim_core::model::setup::OnStop: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::model::setup::Origin as _;
const _: () = { fn f(v: &sim_core::model::setup::Origin) { match v {
    sim_core::model::setup::Origin::Outside { through: f0, check: f1 } => { let _: &Vec<sim_core::model::ids::HostId> = f0; let _: &Option<sim_core::model::setup::EntryCheck> = f1; }
    sim_core::model::setup::Origin::Tasks { service: f0 } => { let _: &String = f0; }
    sim_core::model::setup::Origin::Calls { image: f0 } => { let _: &String = f0; }
} } };
implements!(sim_core::model::setup::Origin: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::setup::ServerBehaviour as _;
const _: () = { fn f(v: &sim_core::model::setup::ServerBehaviour) { let sim_core::model::setup::ServerBehaviour { ports: f0, listens_after: f1, takes: f2, at_once: f3, queue: f4, hangs_after: f5, slow_start: f6, calls: f7 } = v; let _: &Option<Vec<(sim_core::model::spec::TransportProtocol, u16)>> = f0; let _: &sim_core::kernel::time::SimDuration = f1; let _: &sim_core::model::setup::Spread = f2; let _: &Option<u32> = f3; let _: &u32 = f4; let _: &Option<sim_core::kernel::time::SimDuration> = f5; let _: &Option<sim_core::model::setup::SlowStart> = f6; let _: &Vec<sim_core::model::ids::TrafficId> = f7; } };
implements!(sim_core::model::setup::ServerBehaviour: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + Default);
use sim_core::model::setup::SlowStart as _;
const _: () = { fn f(v: &sim_core::model::setup::SlowStart) { let sim_core::model::setup::SlowStart { lasts: f0, times: f1 } = v; let _: &sim_core::kernel::time::SimDuration = f0; let _: &u32 = f1; } };
implements!(sim_core::model::setup::SlowStart: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::setup::Spread as _;
const _: () = { fn f(v: &sim_core::model::setup::Spread) { match v {
    sim_core::model::setup::Spread::Constant { 0: f0 } => { let _: &sim_core::kernel::time::SimDuration = f0; }
    sim_core::model::setup::Spread::Uniform { 0: f0, 1: f1 } => { let _: &sim_core::kernel::time::SimDuration = f0; let _: &sim_core::kernel::time::SimDuration = f1; }
    sim_core::model::setup::Spread::Exponential { 0: f0 } => { let _: &sim_core::kernel::time::SimDuration = f0; }
} } };
const _: () = { fn f(a0: sim_core::model::setup::Spread, a1: &mut sim_core::kernel::random::Stream) { let _: sim_core::kernel::time::SimDuration = <sim_core::model::setup::Spread>::draw(a0, a1); } };
const _: () = { fn f(a0: sim_core::model::setup::Spread) { let _: sim_core::kernel::time::SimDuration = <sim_core::model::setup::Spread>::longest(a0); } };
const _: () = { fn f(a0: sim_core::model::setup::Spread) { let _: sim_core::kernel::time::SimDuration = <sim_core::model::setup::Spread>::mean(a0); } };
implements!(sim_core::model::setup::Spread: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::setup::SynRetransmission as _;
const _: () = { fn f(v: &sim_core::model::setup::SynRetransmission) { match v {
    sim_core::model::setup::SynRetransmission::Exponential {  } => {  }
    sim_core::model::setup::SynRetransmission::Linear {  } => {  } _ => {}
} } };
implements!(sim_core::model::setup::SynRetransmission: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::model::setup::Traffic as _;
const _: () = { fn f(v: &sim_core::model::setup::Traffic) { let sim_core::model::setup::Traffic { name: f0, address: f1, service: f2, port: f3, protocol: f4, origin: f5, load: f6, client: f7, lasts: f8 } = v; let _: &String = f0; let _: &String = f1; let _: &String = f2; let _: &u16 = f3; let _: &sim_core::model::spec::TransportProtocol = f4; let _: &sim_core::model::setup::Origin = f5; let _: &sim_core::model::setup::Load = f6; let _: &sim_core::model::setup::ClientBehaviour = f7; let _: &sim_core::kernel::time::SimDuration = f8; } };
const _: () = { fn f(a0: &sim_core::model::setup::Traffic) { let _: bool = <sim_core::model::setup::Traffic>::sends_datagrams(a0); } };
implements!(sim_core::model::setup::Traffic: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::setup::UserData as _;
const _: () = { fn f(a0: impl std::any::Any + Send + Sync + std::panic::RefUnwindSafe) { let _: sim_core::model::setup::UserData = <sim_core::model::setup::UserData>::new(a0); } };
const _: () = { fn f<T: std::any::Any>(a0: &sim_core::model::setup::UserData) { let _: Option<&T> = <sim_core::model::setup::UserData>::get(a0); } };
implements!(sim_core::model::setup::UserData: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Default + PartialEq + Eq + std::fmt::Debug);
use sim_core::model::setup::Setup as _;
const _: () = { fn f(v: &sim_core::model::setup::Setup) { let sim_core::model::setup::Setup { start: f0, initial: f1, hosts: f2, zones: f3, links: f4, settings: f5, images: f6, traffic: f7, expects_traffic: f8, without_gossip: f9, timeline: f10, until: f11, sabotage: f12 } = v; let _: &sim_core::model::setup::Start = f0; let _: &sim_core::model::setup::Initial = f1; let _: &sim_core::model::ids::IdMap<sim_core::model::ids::HostId, sim_core::model::setup::HostSetup> = f2; let _: &sim_core::model::ids::IdMap<sim_core::model::ids::ZoneId, String> = f3; let _: &Vec<sim_core::model::setup::LinkSetup> = f4; let _: &sim_core::model::setup::Settings = f5; let _: &sim_core::model::setup::Images = f6; let _: &Vec<sim_core::model::setup::Traffic> = f7; let _: &bool = f8; let _: &bool = f9; let _: &Vec<sim_core::model::setup::TimelineEntry> = f10; let _: &sim_core::kernel::time::SimTime = f11; let _: &sim_core::model::sabotage::Sabotage = f12; } };
const _: () = { fn f(a0: &sim_core::model::setup::Setup) { let _: &sim_core::model::setup::Extensions = <sim_core::model::setup::Setup>::extensions(a0); } };
const _: () = { fn f(a0: &mut sim_core::model::setup::Setup) { let _: &mut sim_core::model::setup::Extensions = <sim_core::model::setup::Setup>::extensions_mut(a0); } };
const _: () = { fn f(a0: &sim_core::model::setup::Setup, a1: &str) { let _: Option<sim_core::model::ids::HostId> = <sim_core::model::setup::Setup>::host(a0, a1); } };
const _: () = { fn f(a0: &sim_core::model::setup::Setup, a1: &str) { let _: Option<sim_core::model::ids::ZoneId> = <sim_core::model::setup::Setup>::zone(a0, a1); } };
const _: () = { fn f(a0: &sim_core::model::setup::Setup, a1: sim_core::model::fault::Place) { let _: &str = <sim_core::model::setup::Setup>::place_name(a0, a1); } };
const _: () = { fn f(a0: &sim_core::model::setup::Setup) { let _: _ = <sim_core::model::setup::Setup>::managers(a0); } };
implements!(sim_core::model::setup::Setup: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default);
use sim_core::model::setup::Start as _;
const _: () = { fn f(v: &sim_core::model::setup::Start) { match v {
    sim_core::model::setup::Start::Settled {  } => {  }
    sim_core::model::setup::Start::Empty {  } => {  }
    sim_core::model::setup::Start::Off {  } => {  }
} } };
implements!(sim_core::model::setup::Start: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::model::setup::Ties as _;
const _: () = { fn f(v: &sim_core::model::setup::Ties) { match v {
    sim_core::model::setup::Ties::ById {  } => {  }
    sim_core::model::setup::Ties::Seeded {  } => {  }
} } };
implements!(sim_core::model::setup::Ties: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::model::setup::PlacementStrategy as _;
const _: () = { fn f(v: &sim_core::model::setup::PlacementStrategy) { match v {
    sim_core::model::setup::PlacementStrategy::Swarmkit {  } => {  }
    sim_core::model::setup::PlacementStrategy::ClassicSpread {  } => {  }
    sim_core::model::setup::PlacementStrategy::ClassicBinpack {  } => {  }
    sim_core::model::setup::PlacementStrategy::ClassicRandom {  } => {  }
} } };
implements!(sim_core::model::setup::PlacementStrategy: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::model::setup::ImageStoreKind as _;
const _: () = { fn f(v: &sim_core::model::setup::ImageStoreKind) { match v {
    sim_core::model::setup::ImageStoreKind::Containerd {  } => {  }
    sim_core::model::setup::ImageStoreKind::Classic {  } => {  }
} } };
implements!(sim_core::model::setup::ImageStoreKind: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::model::setup::Settings as _;
const _: () = { fn f(v: &sim_core::model::setup::Settings) { let sim_core::model::setup::Settings { cluster: f0, ties: f1, scheduler: f2, latency_same_zone: f3, latency_between_zones: f4, persist_min: f5, persist_max: f6, call_limit: f7, image_store: f8, bare_swarmkit: f9, batch_lateness: f10 } = v; let _: &sim_core::model::cluster::ClusterSpec = f0; let _: &sim_core::model::setup::Ties = f1; let _: &sim_core::model::setup::PlacementStrategy = f2; let _: &sim_core::kernel::time::SimDuration = f3; let _: &sim_core::kernel::time::SimDuration = f4; let _: &sim_core::kernel::time::SimDuration = f5; let _: &sim_core::kernel::time::SimDuration = f6; let _: &sim_core::kernel::time::SimDuration = f7; let _: &sim_core::model::setup::ImageStoreKind = f8; let _: &bool = f9; let _: &sim_core::kernel::time::SimDuration = f10; } };
implements!(sim_core::model::setup::Settings: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + Default);
use sim_core::model::setup::Annex as _;
const _: () = { fn f(v: &sim_core::model::setup::Annex) { let _: &(sim_core::model::setup::UserData) = v; } };
use sim_core::model::spec as _;
use sim_core::model::spec::with_digest as _;
use sim_core::model::spec::ContainerBlocks as _;
const _: () = { fn f(v: &sim_core::model::spec::ContainerBlocks) { let sim_core::model::spec::ContainerBlocks { dns: f0, privileges: f1, selinux_context: f2, .. } = v; let _: &bool = f0; let _: &bool = f1; let _: &bool = f2; } };
implements!(sim_core::model::spec::ContainerBlocks: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::model::spec::MountBlock as _;
const _: () = { fn f(v: &sim_core::model::spec::MountBlock) { match v {
    sim_core::model::spec::MountBlock::Volume {  } => {  }
    sim_core::model::spec::MountBlock::Driver {  } => {  }
    sim_core::model::spec::MountBlock::Tmpfs {  } => {  } _ => {}
} } };
implements!(sim_core::model::spec::MountBlock: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::spec::ContainerOptions as _;
const _: () = { fn f(v: &sim_core::model::spec::ContainerOptions) { let sim_core::model::spec::ContainerOptions { init: f0, tty: f1, open_stdin: f2, read_only: f3, isolation: f4, oom_score_adj: f5, swap_bytes: f6, swappiness: f7, groups: f8, capabilities_added: f9, capabilities_dropped: f10, sysctls: f11, ulimits: f12, credential_spec: f13, selinux_disabled: f14, selinux_labels: f15, no_new_privileges: f16, .. } = v; let _: &Option<bool> = f0; let _: &bool = f1; let _: &bool = f2; let _: &bool = f3; let _: &String = f4; let _: &i64 = f5; let _: &Option<i64> = f6; let _: &Option<i64> = f7; let _: &Vec<String> = f8; let _: &Vec<String> = f9; let _: &Vec<String> = f10; let _: &sim_core::model::spec::Labels = f11; let _: &Vec<sim_core::model::spec::Ulimit> = f12; let _: &Option<(String, String)> = f13; let _: &bool = f14; let _: &[String; 4] = f15; let _: &bool = f16; } };
const _: () = { fn f(a0: &sim_core::model::spec::ContainerSpec) { let _: sim_core::model::spec::ContainerOptions = <sim_core::model::spec::ContainerOptions>::of(a0); } };
const _: () = { fn f(a0: &sim_core::model::spec::ContainerOptions) { let _: sim_core::model::spec::Labels = <sim_core::model::spec::ContainerOptions>::to_text(a0); } };
const _: () = { fn f(a0: &sim_core::model::spec::ContainerOptions) { let _: sim_core::model::spec::SecurityProfiles = <sim_core::model::spec::ContainerOptions>::security_profiles(a0); } };
const _: () = { fn f(a0: &mut sim_core::model::spec::ContainerOptions, a1: sim_core::model::spec::SecurityProfiles) { let _: () = <sim_core::model::spec::ContainerOptions>::set_security_profiles(a0, a1); } };
implements!(sim_core::model::spec::ContainerOptions: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::model::spec::SecurityProfiles as _;
const _: () = { fn f(v: &sim_core::model::spec::SecurityProfiles) { let sim_core::model::spec::SecurityProfiles { seccomp_mode: f0, seccomp_profile: f1, apparmor_mode: f2, .. } = v; let _: &String = f0; let _: &String = f1; let _: &String = f2; } };
implements!(sim_core::model::spec::SecurityProfiles: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::model::spec::Ulimit as _;
const _: () = { fn f(v: &sim_core::model::spec::Ulimit) { let sim_core::model::spec::Ulimit { name: f0, soft: f1, hard: f2, .. } = v; let _: &String = f0; let _: &i64 = f1; let _: &i64 = f2; } };
const _: () = { fn f(a0: &str, a1: i64, a2: i64) { let _: sim_core::model::spec::Ulimit = <sim_core::model::spec::Ulimit>::new(a0, a1, a2); } };
implements!(sim_core::model::spec::Ulimit: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::spec::NetworkAttachmentConfig as _;
use sim_core::model::spec::DEFAULT_RESTART_DELAY as _;
const _: () = { fn f() { let _: sim_core::kernel::time::SimDuration = sim_core::model::spec::DEFAULT_RESTART_DELAY; } };
use sim_core::model::spec::DEFAULT_MONITOR as _;
const _: () = { fn f() { let _: sim_core::kernel::time::SimDuration = sim_core::model::spec::DEFAULT_MONITOR; } };
use sim_core::model::spec::Labels as _;
const _: () = { fn f(v: &sim_core::model::spec::Labels) { let _: &(std::collections::BTreeMap<String, String>) = v; } };
use sim_core::model::spec::Annotations as _;
const _: () = { fn f(v: &sim_core::model::spec::Annotations) { let sim_core::model::spec::Annotations { name: f0, labels: f1 } = v; let _: &String = f0; let _: &sim_core::model::spec::Labels = f1; } };
implements!(sim_core::model::spec::Annotations: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq + sim_core::kernel::digest::StateDigest);
use sim_core::model::spec::ServiceMode as _;
const _: () = { fn f(v: &sim_core::model::spec::ServiceMode) { match v {
    sim_core::model::spec::ServiceMode::Replicated { replicas: f0 } => { let _: &u64 = f0; }
    sim_core::model::spec::ServiceMode::Global {  } => {  }
    sim_core::model::spec::ServiceMode::ReplicatedJob { max_concurrent: f0, total_completions: f1 } => { let _: &u64 = f0; let _: &u64 = f1; }
    sim_core::model::spec::ServiceMode::GlobalJob {  } => {  }
} } };
const _: () = { fn f(a0: sim_core::model::spec::ServiceMode) { let _: &'static str = <sim_core::model::spec::ServiceMode>::name(a0); } };
const _: () = { fn f(a0: sim_core::model::spec::ServiceMode) { let _: bool = <sim_core::model::spec::ServiceMode>::is_job(a0); } };
implements!(sim_core::model::spec::ServiceMode: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::spec::ServiceSpec as _;
const _: () = { fn f(v: &sim_core::model::spec::ServiceSpec) { let sim_core::model::spec::ServiceSpec { annotations: f0, task: f1, mode: f2, update: f3, rollback: f4, endpoint: f5 } = v; let _: &sim_core::model::spec::Annotations = f0; let _: &std::sync::Arc<sim_core::model::spec::TaskSpec> = f1; let _: &sim_core::model::spec::ServiceMode = f2; let _: &Option<sim_core::model::spec::UpdateConfig> = f3; let _: &Option<sim_core::model::spec::UpdateConfig> = f4; let _: &Option<sim_core::model::spec::EndpointSpec> = f5; } };
const _: () = { fn f(a0: &mut sim_core::model::spec::ServiceSpec, a1: sim_core::model::spec::ContainerBlocks) { let _: () = <sim_core::model::spec::ServiceSpec>::keep_form(a0, a1); } };
const _: () = { fn f(a0: &str, a1: &str, a2: u64) { let _: sim_core::model::spec::ServiceSpec = <sim_core::model::spec::ServiceSpec>::replicated(a0, a1, a2); } };
const _: () = { fn f(a0: &sim_core::model::spec::ServiceSpec) { let _: bool = <sim_core::model::spec::ServiceSpec>::publishes_ingress_port(a0); } };
implements!(sim_core::model::spec::ServiceSpec: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + sim_core::kernel::digest::StateDigest);
use sim_core::model::spec::TaskSpec as _;
const _: () = { fn f(v: &sim_core::model::spec::TaskSpec) { let sim_core::model::spec::TaskSpec { container: f0, resources: f1, restart: f2, placement: f3, networks: f4, log_driver: f5, force_update: f6 } = v; let _: &sim_core::model::spec::ContainerSpec = f0; let _: &Option<sim_core::model::spec::ResourceRequirements> = f1; let _: &Option<sim_core::model::spec::RestartPolicy> = f2; let _: &Option<sim_core::model::spec::Placement> = f3; let _: &Vec<sim_core::model::network::NetworkAttachmentConfig> = f4; let _: &Option<sim_core::model::spec::Driver> = f5; let _: &u64 = f6; } };
const _: () = { fn f(a0: &sim_core::model::spec::TaskSpec) { let _: Vec<sim_core::model::constraint::Constraint> = <sim_core::model::spec::TaskSpec>::constraints(a0); } };
implements!(sim_core::model::spec::TaskSpec: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq + sim_core::kernel::digest::StateDigest);
use sim_core::model::spec::Driver as _;
const _: () = { fn f(v: &sim_core::model::spec::Driver) { let sim_core::model::spec::Driver { name: f0, options: f1 } = v; let _: &String = f0; let _: &sim_core::model::spec::Labels = f1; } };
implements!(sim_core::model::spec::Driver: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq + sim_core::kernel::digest::StateDigest);
use sim_core::model::spec::ContainerSpec as _;
const _: () = { fn f(v: &sim_core::model::spec::ContainerSpec) { let sim_core::model::spec::ContainerSpec { image: f0, digest: f1, labels: f2, command: f3, args: f4, hostname: f5, env: f6, user: f7, directory: f8, mounts: f9, stop_signal: f10, stop_grace_period: f11, pull_options: f12, health: f13, hosts: f14, dns: f15, secrets: f16, configs: f17, other: f18 } = v; let _: &String = f0; let _: &Option<u32> = f1; let _: &sim_core::model::spec::Labels = f2; let _: &Vec<String> = f3; let _: &Vec<String> = f4; let _: &String = f5; let _: &Vec<String> = f6; let _: &String = f7; let _: &String = f8; let _: &Vec<sim_core::model::spec::Mount> = f9; let _: &String = f10; let _: &Option<sim_core::kernel::time::SimDuration> = f11; let _: &Option<String> = f12; let _: &Option<sim_core::model::spec::HealthConfig> = f13; let _: &Vec<String> = f14; let _: &sim_core::model::spec::DnsConfig = f15; let _: &Vec<sim_core::model::file::FileReference> = f16; let _: &Vec<sim_core::model::file::FileReference> = f17; let _: &sim_core::model::spec::Labels = f18; } };
const _: () = { fn f(a0: &sim_core::model::spec::ContainerSpec, a1: sim_core::model::file::FileKind) { let _: &[sim_core::model::file::FileReference] = <sim_core::model::spec::ContainerSpec>::files(a0, a1); } };
const _: () = { fn f(a0: &mut sim_core::model::spec::ContainerSpec, a1: sim_core::model::file::FileKind) { let _: &mut Vec<sim_core::model::file::FileReference> = <sim_core::model::spec::ContainerSpec>::files_mut(a0, a1); } };
const _: () = { fn f(a0: &mut sim_core::model::spec::ContainerSpec) { let _: () = <sim_core::model::spec::ContainerSpec>::keep_init_absent(a0); } };
implements!(sim_core::model::spec::ContainerSpec: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::model::spec::DnsConfig as _;
const _: () = { fn f(v: &sim_core::model::spec::DnsConfig) { let sim_core::model::spec::DnsConfig { nameservers: f0, search: f1, options: f2 } = v; let _: &Vec<String> = f0; let _: &Vec<String> = f1; let _: &Vec<String> = f2; } };
implements!(sim_core::model::spec::DnsConfig: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::model::spec::Mount as _;
const _: () = { fn f(v: &sim_core::model::spec::Mount) { let sim_core::model::spec::Mount { kind: f0, source: f1, target: f2, read_only: f3, driver: f4, options: f5 } = v; let _: &sim_core::model::spec::MountKind = f0; let _: &String = f1; let _: &String = f2; let _: &bool = f3; let _: &String = f4; let _: &sim_core::model::spec::MountOptions = f5; } };
const _: () = { fn f(a0: &sim_core::model::spec::Mount, a1: &sim_core::model::setup::Setup) { let _: (sim_core::model::volume::Storage, String) = <sim_core::model::spec::Mount>::place(a0, a1); } };
const _: () = { fn f(a0: &sim_core::model::spec::Mount, a1: sim_core::model::volume::Storage, a2: &str) { let _: bool = <sim_core::model::spec::Mount>::seems_to_hold_data(a0, a1, a2); } };
const _: () = { fn f(a0: &sim_core::model::spec::Mount) { let _: bool = <sim_core::model::spec::Mount>::changes_on_purpose(a0); } };
implements!(sim_core::model::spec::Mount: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::spec::MountOptions as _;
const _: () = { fn f(v: &sim_core::model::spec::MountOptions) { let sim_core::model::spec::MountOptions { driver: f0, labels: f1, other: f2 } = v; let _: &sim_core::model::spec::Labels = f0; let _: &sim_core::model::spec::Labels = f1; let _: &sim_core::model::spec::Labels = f2; } };
const _: () = { fn f(a0: &mut sim_core::model::spec::MountOptions, a1: sim_core::model::spec::MountBlock) { let _: () = <sim_core::model::spec::MountOptions>::add_empty_block(a0, a1); } };
const _: () = { fn f(a0: &sim_core::model::spec::MountOptions) { let _: Vec<Vec<String>> = <sim_core::model::spec::MountOptions>::tmpfs_options(a0); } };
const _: () = { fn f(a0: &mut sim_core::model::spec::MountOptions, a1: &[Vec<String>]) { let _: () = <sim_core::model::spec::MountOptions>::set_tmpfs_options(a0, a1); } };
implements!(sim_core::model::spec::MountOptions: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::model::spec::MountKind as _;
const _: () = { fn f(v: &sim_core::model::spec::MountKind) { match v {
    sim_core::model::spec::MountKind::Bind {  } => {  }
    sim_core::model::spec::MountKind::Volume {  } => {  }
    sim_core::model::spec::MountKind::Tmpfs {  } => {  }
    sim_core::model::spec::MountKind::NamedPipe {  } => {  }
    sim_core::model::spec::MountKind::Cluster {  } => {  }
} } };
const _: () = { fn f(a0: sim_core::model::spec::MountKind) { let _: &'static str = <sim_core::model::spec::MountKind>::name(a0); } };
implements!(sim_core::model::spec::MountKind: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::spec::HealthConfig as _;
const _: () = { fn f(v: &sim_core::model::spec::HealthConfig) { let sim_core::model::spec::HealthConfig { test: f0, interval: f1, timeout: f2, retries: f3, start_period: f4, start_interval: f5 } = v; let _: &Vec<String> = f0; let _: &Option<sim_core::kernel::time::SimDuration> = f1; let _: &Option<sim_core::kernel::time::SimDuration> = f2; let _: &u32 = f3; let _: &Option<sim_core::kernel::time::SimDuration> = f4; let _: &Option<sim_core::kernel::time::SimDuration> = f5; } };
const _: () = { fn f(a0: Option<&sim_core::model::spec::HealthConfig>, a1: Option<&sim_core::model::spec::HealthConfig>) { let _: Option<sim_core::model::spec::HealthConfig> = <sim_core::model::spec::HealthConfig>::merged(a0, a1); } };
const _: () = { fn f(a0: &sim_core::model::spec::HealthConfig) { let _: bool = <sim_core::model::spec::HealthConfig>::always_fails(a0); } };
const _: () = { fn f(a0: &sim_core::model::spec::HealthConfig) { let _: bool = <sim_core::model::spec::HealthConfig>::has_line_as_program(a0); } };
const _: () = { fn f(a0: &sim_core::model::spec::HealthConfig) { let _: bool = <sim_core::model::spec::HealthConfig>::is_placeholder(a0); } };
implements!(sim_core::model::spec::HealthConfig: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::model::spec::ResourceRequirements as _;
const _: () = { fn f(v: &sim_core::model::spec::ResourceRequirements) { let sim_core::model::spec::ResourceRequirements { limits: f0, reservations: f1 } = v; let _: &Option<sim_core::model::spec::Limits> = f0; let _: &Option<sim_core::model::resources::Reservations> = f1; } };
implements!(sim_core::model::spec::ResourceRequirements: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::model::spec::Limits as _;
const _: () = { fn f(v: &sim_core::model::spec::Limits) { let sim_core::model::spec::Limits { nano_cpus: f0, memory_bytes: f1, pids: f2 } = v; let _: &i64 = f0; let _: &i64 = f1; let _: &i64 = f2; } };
implements!(sim_core::model::spec::Limits: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::model::spec::RestartCondition as _;
const _: () = { fn f(v: &sim_core::model::spec::RestartCondition) { match v {
    sim_core::model::spec::RestartCondition::None {  } => {  }
    sim_core::model::spec::RestartCondition::OnFailure {  } => {  }
    sim_core::model::spec::RestartCondition::Any {  } => {  }
} } };
implements!(sim_core::model::spec::RestartCondition: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq + PartialOrd + Ord);
use sim_core::model::spec::RestartPolicy as _;
const _: () = { fn f(v: &sim_core::model::spec::RestartPolicy) { let sim_core::model::spec::RestartPolicy { condition: f0, delay: f1, max_attempts: f2, window: f3 } = v; let _: &sim_core::model::spec::RestartCondition = f0; let _: &Option<sim_core::kernel::time::SimDuration> = f1; let _: &u64 = f2; let _: &Option<sim_core::kernel::time::SimDuration> = f3; } };
implements!(sim_core::model::spec::RestartPolicy: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::model::spec::Placement as _;
const _: () = { fn f(v: &sim_core::model::spec::Placement) { let sim_core::model::spec::Placement { constraints: f0, preferences: f1, max_replicas: f2, platforms: f3 } = v; let _: &Vec<String> = f0; let _: &Vec<String> = f1; let _: &u64 = f2; let _: &Vec<sim_core::model::resources::Platform> = f3; } };
implements!(sim_core::model::spec::Placement: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::model::spec::FailureAction as _;
const _: () = { fn f(v: &sim_core::model::spec::FailureAction) { match v {
    sim_core::model::spec::FailureAction::Pause {  } => {  }
    sim_core::model::spec::FailureAction::Continue {  } => {  }
    sim_core::model::spec::FailureAction::Rollback {  } => {  }
} } };
const _: () = { fn f(a0: sim_core::model::spec::FailureAction) { let _: &'static str = <sim_core::model::spec::FailureAction>::name(a0); } };
implements!(sim_core::model::spec::FailureAction: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::model::spec::UpdateOrder as _;
const _: () = { fn f(v: &sim_core::model::spec::UpdateOrder) { match v {
    sim_core::model::spec::UpdateOrder::StopFirst {  } => {  }
    sim_core::model::spec::UpdateOrder::StartFirst {  } => {  }
} } };
const _: () = { fn f(a0: sim_core::model::spec::UpdateOrder) { let _: &'static str = <sim_core::model::spec::UpdateOrder>::name(a0); } };
implements!(sim_core::model::spec::UpdateOrder: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::model::spec::UpdateConfig as _;
const _: () = { fn f(v: &sim_core::model::spec::UpdateConfig) { let sim_core::model::spec::UpdateConfig { parallelism: f0, delay: f1, failure_action: f2, monitor: f3, max_failure_ratio_ppb: f4, order: f5 } = v; let _: &u64 = f0; let _: &sim_core::kernel::time::SimDuration = f1; let _: &sim_core::model::spec::FailureAction = f2; let _: &Option<sim_core::kernel::time::SimDuration> = f3; let _: &u32 = f4; let _: &sim_core::model::spec::UpdateOrder = f5; } };
implements!(sim_core::model::spec::UpdateConfig: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + sim_core::kernel::digest::StateDigest + Default);
use sim_core::model::spec::EndpointMode as _;
const _: () = { fn f(v: &sim_core::model::spec::EndpointMode) { match v {
    sim_core::model::spec::EndpointMode::Vip {  } => {  }
    sim_core::model::spec::EndpointMode::DnsRoundRobin {  } => {  }
} } };
const _: () = { fn f(a0: sim_core::model::spec::EndpointMode) { let _: &'static str = <sim_core::model::spec::EndpointMode>::name(a0); } };
implements!(sim_core::model::spec::EndpointMode: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq + sim_core::kernel::digest::StateDigest);
use sim_core::model::spec::EndpointSpec as _;
const _: () = { fn f(v: &sim_core::model::spec::EndpointSpec) { let sim_core::model::spec::EndpointSpec { mode: f0, ports: f1 } = v; let _: &sim_core::model::spec::EndpointMode = f0; let _: &Vec<sim_core::model::spec::PortConfig> = f1; } };
implements!(sim_core::model::spec::EndpointSpec: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq + sim_core::kernel::digest::StateDigest);
use sim_core::model::spec::TransportProtocol as _;
const _: () = { fn f(v: &sim_core::model::spec::TransportProtocol) { match v {
    sim_core::model::spec::TransportProtocol::Tcp {  } => {  }
    sim_core::model::spec::TransportProtocol::Udp {  } => {  }
    sim_core::model::spec::TransportProtocol::Sctp {  } => {  }
} } };
const _: () = { fn f() { let _: [sim_core::model::spec::TransportProtocol; 3] = <sim_core::model::spec::TransportProtocol>::ALL; } };
const _: () = { fn f(a0: &str) { let _: Option<sim_core::model::spec::TransportProtocol> = <sim_core::model::spec::TransportProtocol>::from_name(a0); } };
const _: () = { fn f(a0: sim_core::model::spec::TransportProtocol) { let _: &'static str = <sim_core::model::spec::TransportProtocol>::name(a0); } };
implements!(sim_core::model::spec::TransportProtocol: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq + PartialOrd + Ord + sim_core::kernel::digest::StateDigest);
use sim_core::model::spec::PublishMode as _;
const _: () = { fn f(v: &sim_core::model::spec::PublishMode) { match v {
    sim_core::model::spec::PublishMode::Ingress {  } => {  }
    sim_core::model::spec::PublishMode::Host {  } => {  }
} } };
const _: () = { fn f(a0: sim_core::model::spec::PublishMode) { let _: &'static str = <sim_core::model::spec::PublishMode>::name(a0); } };
implements!(sim_core::model::spec::PublishMode: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq + PartialOrd + Ord + sim_core::kernel::digest::StateDigest);
use sim_core::model::spec::PortConfig as _;
const _: () = { fn f(v: &sim_core::model::spec::PortConfig) { let sim_core::model::spec::PortConfig { name: f0, protocol: f1, target_port: f2, published_port: f3, publish_mode: f4 } = v; let _: &String = f0; let _: &sim_core::model::spec::TransportProtocol = f1; let _: &u16 = f2; let _: &u16 = f3; let _: &sim_core::model::spec::PublishMode = f4; } };
implements!(sim_core::model::spec::PortConfig: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq + sim_core::kernel::digest::StateDigest);
use sim_core::model::task as _;
use sim_core::model::task::Slot as _;
const _: () = { fn f(v: &sim_core::model::task::Slot) { let sim_core::model::task::Slot { 0: f0 } = v; let _: &u32 = f0; } };
implements!(sim_core::model::task::Slot: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq + PartialOrd + Ord + std::hash::Hash + sim_core::kernel::digest::StateDigest + sim_core::model::ids::ObjectId);
use sim_core::model::task::TaskState as _;
const _: () = { fn f(v: &sim_core::model::task::TaskState) { match v {
    sim_core::model::task::TaskState::New {  } => {  }
    sim_core::model::task::TaskState::Pending {  } => {  }
    sim_core::model::task::TaskState::Assigned {  } => {  }
    sim_core::model::task::TaskState::Accepted {  } => {  }
    sim_core::model::task::TaskState::Preparing {  } => {  }
    sim_core::model::task::TaskState::Ready {  } => {  }
    sim_core::model::task::TaskState::Starting {  } => {  }
    sim_core::model::task::TaskState::Running {  } => {  }
    sim_core::model::task::TaskState::Complete {  } => {  }
    sim_core::model::task::TaskState::Shutdown {  } => {  }
    sim_core::model::task::TaskState::Failed {  } => {  }
    sim_core::model::task::TaskState::Rejected {  } => {  }
    sim_core::model::task::TaskState::Remove {  } => {  }
    sim_core::model::task::TaskState::Orphaned {  } => {  }
} } };
const _: () = { fn f() { let _: [sim_core::model::task::TaskState; 14] = <sim_core::model::task::TaskState>::ALL; } };
const _: () = { fn f(a0: sim_core::model::task::TaskState) { let _: &'static str = <sim_core::model::task::TaskState>::name(a0); } };
const _: () = { fn f(a0: &str) { let _: Option<sim_core::model::task::TaskState> = <sim_core::model::task::TaskState>::from_name(a0); } };
const _: () = { fn f(a0: sim_core::model::task::TaskState) { let _: bool = <sim_core::model::task::TaskState>::is_terminal(a0); } };
implements!(sim_core::model::task::TaskState: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq + PartialOrd + Ord + std::hash::Hash + sim_core::kernel::digest::StateDigest + std::fmt::Display);
use sim_core::model::task::TaskStatus as _;
const _: () = { fn f(v: &sim_core::model::task::TaskStatus) { let sim_core::model::task::TaskStatus { state: f0, timestamp: f1, applied_at: f2, applied_by: f3, message: f4, err: f5, exit_code: f6, ports: f7 } = v; let _: &sim_core::model::task::TaskState = f0; let _: &Option<sim_core::kernel::time::SimTime> = f1; let _: &Option<sim_core::kernel::time::SimTime> = f2; let _: &Option<sim_core::model::ids::NodeId> = f3; let _: &std::borrow::Cow<'static, str> = f4; let _: &std::borrow::Cow<'static, str> = f5; let _: &Option<i32> = f6; let _: &Vec<sim_core::model::spec::PortConfig> = f7; } };
implements!(sim_core::model::task::TaskStatus: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq + sim_core::kernel::digest::StateDigest);
use sim_core::model::task::Task as _;
const _: () = { fn f(v: &sim_core::model::task::Task) { let sim_core::model::task::Task { id: f0, meta: f1, service: f2, slot: f3, node: f4, spec: f5, spec_version: f6, service_annotations: f7, endpoint: f8, log_driver: f9, job_iteration: f10, status: f11, desired_state: f12, networks: f13, assigned_generic: f14 } = v; let _: &sim_core::model::ids::TaskId = f0; let _: &sim_core::model::Meta = f1; let _: &Option<sim_core::model::ids::ServiceId> = f2; let _: &sim_core::model::task::Slot = f3; let _: &Option<sim_core::model::ids::NodeId> = f4; let _: &std::sync::Arc<sim_core::model::spec::TaskSpec> = f5; let _: &Option<u64> = f6; let _: &std::sync::Arc<sim_core::model::spec::Annotations> = f7; let _: &Option<std::sync::Arc<sim_core::model::network::Endpoint>> = f8; let _: &Option<sim_core::model::spec::Driver> = f9; let _: &Option<u64> = f10; let _: &sim_core::model::task::TaskStatus = f11; let _: &sim_core::model::task::TaskState = f12; let _: &Vec<sim_core::model::network::NetworkAttachment> = f13; let _: &Vec<sim_core::model::resources::GenericResource> = f14; } };
const _: () = { fn f(a0: &sim_core::model::task::Task) { let _: sim_core::kernel::time::SimDuration = <sim_core::model::task::Task>::restart_delay(a0); } };
const _: () = { fn f(a0: sim_core::model::ids::TaskId, a1: std::sync::Arc<sim_core::model::spec::TaskSpec>, a2: sim_core::kernel::time::SimTime) { let _: sim_core::model::task::Task = <sim_core::model::task::Task>::new(a0, a1, a2); } };
const _: () = { fn f(a0: &sim_core::model::task::Task) { let _: Option<sim_core::kernel::time::SimTime> = <sim_core::model::task::Task>::timestamp(a0); } };
const _: () = { fn f(a0: &sim_core::model::task::Task) { let _: bool = <sim_core::model::task::Task>::is_active(a0); } };
implements!(sim_core::model::task::Task: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + sim_core::kernel::digest::StateDigest);
use sim_core::model::task::NonZeroExit as _;
const _: () = { fn f(v: &sim_core::model::task::NonZeroExit) { let sim_core::model::task::NonZeroExit { code: f0, unhealthy: f1, .. } = v; let _: &i32 = f0; let _: &bool = f1; } };
const _: () = { fn f(a0: &str) { let _: Option<sim_core::model::task::NonZeroExit> = <sim_core::model::task::NonZeroExit>::of(a0); } };
implements!(sim_core::model::task::NonZeroExit: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + std::fmt::Display);
use sim_core::model::template as _;
use sim_core::model::template::TemplateValues as _;
const _: () = { fn f<'a>(v: &sim_core::model::template::TemplateValues<'a>) { let sim_core::model::template::TemplateValues { service_id: f0, service_name: f1, service_labels: f2, node_id: f3, node_hostname: f4, architecture: f5, os: f6, task_id: f7, task_name: f8, task_slot: f9 } = v; let _: &&'a str = f0; let _: &&'a str = f1; let _: &&'a sim_core::model::spec::Labels = f2; let _: &&'a str = f3; let _: &&'a str = f4; let _: &&'a str = f5; let _: &&'a str = f6; let _: &&'a str = f7; let _: &&'a str = f8; let _: &&'a str = f9; } };
const _: () = { fn f<'a>(a0: &'a str, a1: &'a sim_core::model::spec::Labels) { let _: sim_core::model::template::TemplateValues<'a> = <sim_core::model::template::TemplateValues<'a>>::same(a0, a1); } };
const _: () = { trait Has<'x, 'a>: Send {} impl<'x, 'a> Has<'x, 'a> for sim_core::model::template::TemplateValues<'a> {} };
const _: () = { trait Has<'x, 'a>: Sync {} impl<'x, 'a> Has<'x, 'a> for sim_core::model::template::TemplateValues<'a> {} };
const _: () = { trait Has<'x, 'a>: Unpin {} impl<'x, 'a> Has<'x, 'a> for sim_core::model::template::TemplateValues<'a> {} };
const _: () = { trait Has<'x, 'a>: std::panic::UnwindSafe {} impl<'x, 'a> Has<'x, 'a> for sim_core::model::template::TemplateValues<'a> {} };
const _: () = { trait Has<'x, 'a>: std::panic::RefUnwindSafe {} impl<'x, 'a> Has<'x, 'a> for sim_core::model::template::TemplateValues<'a> {} };
const _: () = { trait Has<'x, 'a>: Clone {} impl<'x, 'a> Has<'x, 'a> for sim_core::model::template::TemplateValues<'a> {} };
const _: () = { trait Has<'x, 'a>: Copy {} impl<'x, 'a> Has<'x, 'a> for sim_core::model::template::TemplateValues<'a> {} };
const _: () = { trait Has<'x, 'a>: std::fmt::Debug {} impl<'x, 'a> Has<'x, 'a> for sim_core::model::template::TemplateValues<'a> {} };
use sim_core::model::template::TemplateError as _;
const _: () = { fn f(v: &sim_core::model::template::TemplateError) { match v {
    sim_core::model::template::TemplateError::Refused { 0: f0 } => { let _: &String = f0; }
    sim_core::model::template::TemplateError::NotSimulated { 0: f0 } => { let _: &String = f0; }
} } };
implements!(sim_core::model::template::TemplateError: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + std::fmt::Display);
use sim_core::model::template::is_template as _;
const _: () = { fn f(a0: &str) { let _: bool = sim_core::model::template::is_template(a0); } };
use sim_core::model::template::check as _;
const _: () = { fn f(a0: &str) { let _: std::result::Result<(), sim_core::model::template::TemplateError> = sim_core::model::template::check(a0); } };
use sim_core::model::template::expand as _;
const _: () = { fn f(a0: &str, a1: &sim_core::model::template::TemplateValues<'_>) { let _: std::result::Result<String, sim_core::model::template::TemplateError> = sim_core::model::template::expand(a0, a1); } };
use sim_core::model::token as _;
use sim_core::model::token::join_token as _;
const _: () = { fn f(a0: sim_core::model::ids::ClusterId, a1: sim_core::model::node::NodeRole, a2: u32, a3: u64) { let _: String = sim_core::model::token::join_token(a0, a1, a2, a3); } };
use sim_core::model::token::unlock_key as _;
const _: () = { fn f(a0: sim_core::model::ids::ClusterId, a1: u32, a2: u64) { let _: String = sim_core::model::token::unlock_key(a0, a1, a2); } };
use sim_core::model::version as _;
use sim_core::model::version::ENGINE_VERSION as _;
const _: () = { fn f() { let _: &str = sim_core::model::version::ENGINE_VERSION; } };
use sim_core::model::version::API_VERSION as _;
const _: () = { fn f() { let _: &str = sim_core::model::version::API_VERSION; } };
use sim_core::model::version::MIN_API_VERSION as _;
const _: () = { fn f() { let _: &str = sim_core::model::version::MIN_API_VERSION; } };
use sim_core::model::version::GO_VERSION as _;
const _: () = { fn f() { let _: &str = sim_core::model::version::GO_VERSION; } };
use sim_core::model::volume as _;
use sim_core::model::volume::LOCAL_DRIVER as _;
const _: () = { fn f() { let _: &str = sim_core::model::volume::LOCAL_DRIVER; } };
use sim_core::model::volume::ANONYMOUS_LABEL as _;
const _: () = { fn f() { let _: &str = sim_core::model::volume::ANONYMOUS_LABEL; } };
use sim_core::model::volume::VolumeSpec as _;
const _: () = { fn f(v: &sim_core::model::volume::VolumeSpec) { let sim_core::model::volume::VolumeSpec { name: f0, driver: f1, options: f2, labels: f3, .. } = v; let _: &String = f0; let _: &String = f1; let _: &sim_core::model::spec::Labels = f2; let _: &sim_core::model::spec::Labels = f3; } };
implements!(sim_core::model::volume::VolumeSpec: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::model::volume::Volume as _;
const _: () = { fn f(v: &sim_core::model::volume::Volume) { let sim_core::model::volume::Volume { spec: f0, created_at: f1, copy: f2, containers: f3, .. } = v; let _: &sim_core::model::volume::VolumeSpec = f0; let _: &sim_core::kernel::time::SimTime = f1; let _: &sim_core::model::volume::DataCopy = f2; let _: &sim_core::kernel::sorted::SortedSet<sim_core::model::ids::TaskId> = f3; } };
const _: () = { fn f(a0: &sim_core::model::volume::Volume) { let _: String = <sim_core::model::volume::Volume>::mountpoint(a0); } };
const _: () = { fn f(a0: &sim_core::model::volume::Volume) { let _: &'static str = <sim_core::model::volume::Volume>::scope(a0); } };
implements!(sim_core::model::volume::Volume: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::model::volume::DataCopy as _;
const _: () = { fn f(v: &sim_core::model::volume::DataCopy) { let sim_core::model::volume::DataCopy { storage: f0, host: f1, source: f2, generation: f3, folder: f4, .. } = v; let _: &sim_core::model::volume::Storage = f0; let _: &Option<sim_core::model::ids::HostId> = f1; let _: &std::sync::Arc<str> = f2; let _: &u64 = f3; let _: &std::sync::Arc<str> = f4; } };
implements!(sim_core::model::volume::DataCopy: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord + sim_core::kernel::digest::StateDigest);
use sim_core::model::volume::Storage as _;
const _: () = { fn f(v: &sim_core::model::volume::Storage) { match v {
    sim_core::model::volume::Storage::NamedVolume {  } => {  }
    sim_core::model::volume::Storage::AnonymousVolume {  } => {  }
    sim_core::model::volume::Storage::HostPath {  } => {  }
    sim_core::model::volume::Storage::Container {  } => {  }
    sim_core::model::volume::Storage::NetworkShare {  } => {  }
    sim_core::model::volume::Storage::SharedFolder {  } => {  }
    sim_core::model::volume::Storage::Plugin {  } => {  } _ => {}
} } };
implements!(sim_core::model::volume::Storage: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord + sim_core::kernel::digest::StateDigest);
use sim_core::model::volume::DataState as _;
const _: () = { fn f(v: &sim_core::model::volume::DataState) { match v {
    sim_core::model::volume::DataState::Kept {  } => {  }
    sim_core::model::volume::DataState::Foreign {  } => {  }
    sim_core::model::volume::DataState::Older {  } => {  }
    sim_core::model::volume::DataState::Empty {  } => {  }
    sim_core::model::volume::DataState::Destroyed {  } => {  }
    sim_core::model::volume::DataState::Damaged {  } => {  } _ => {}
} } };
const _: () = { fn f(a0: sim_core::model::volume::DataState) { let _: &'static str = <sim_core::model::volume::DataState>::name(a0); } };
implements!(sim_core::model::volume::DataState: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord);
use sim_core::model::volume::DataCertainty as _;
const _: () = { fn f(v: &sim_core::model::volume::DataCertainty) { match v {
    sim_core::model::volume::DataCertainty::Possible {  } => {  }
    sim_core::model::volume::DataCertainty::Likely {  } => {  }
    sim_core::model::volume::DataCertainty::Declared {  } => {  } _ => {}
} } };
implements!(sim_core::model::volume::DataCertainty: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord);
use sim_core::model::Cluster as _;
use sim_core::model::ClusterSpec as _;
use sim_core::model::HEARTBEAT_EPSILON as _;
use sim_core::model::RaftConfig as _;
use sim_core::model::TokenGenerations as _;
use sim_core::model::DockerCommand as _;
use sim_core::model::Constraint as _;
use sim_core::model::ConstraintError as _;
use sim_core::model::AttachedNetwork as _;
use sim_core::model::BackendChange as _;
use sim_core::model::BackendEvent as _;
use sim_core::model::EndpointId as _;
use sim_core::model::EndpointRecord as _;
use sim_core::model::RecordChange as _;
use sim_core::model::RecordEvent as _;
use sim_core::model::ServiceRecord as _;
use sim_core::model::ExplainRequest as _;
use sim_core::model::Explanation as _;
use sim_core::model::Explanations as _;
use sim_core::model::ExtendedFault as _;
use sim_core::model::Firewall as _;
use sim_core::model::LogOnFullDisk as _;
use sim_core::model::Packets as _;
use sim_core::model::InfrastructureEvent as _;
use sim_core::model::Absence as _;
use sim_core::model::MemoryShare as _;
use sim_core::model::MissingNeed as _;
use sim_core::model::NeedFact as _;
use sim_core::model::NeedReaction as _;
use sim_core::model::OomKill as _;
use sim_core::model::OomScope as _;
use sim_core::model::CommandId as _;
use sim_core::model::ContainerEvent as _;
use sim_core::model::ExtendedFact as _;
use sim_core::model::ExtendedRecord as _;
use sim_core::model::Fact as _;
use sim_core::model::FactId as _;
use sim_core::model::FactRecord as _;
use sim_core::model::FactValue as _;
use sim_core::model::Loss as _;
use sim_core::model::ManagerEvent as _;
use sim_core::model::NoEffect as _;
use sim_core::model::RaftRole as _;
use sim_core::model::RequestsFailed as _;
use sim_core::model::SessionEvent as _;
use sim_core::model::Subject as _;
use sim_core::model::DataEvent as _;
use sim_core::model::DataFact as _;
use sim_core::model::LeftCopy as _;
use sim_core::model::ProxyFact as _;
use sim_core::model::ProxyFailure as _;
use sim_core::model::ProxyProblem as _;
use sim_core::model::StandaloneEvent as _;
use sim_core::model::StandaloneFact as _;
use sim_core::model::Failure as _;
use sim_core::model::FailureCause as _;
use sim_core::model::FailureDetail as _;
use sim_core::model::ContainerAction as _;
use sim_core::model::EndSignal as _;
use sim_core::model::Fault as _;
use sim_core::model::Place as _;
use sim_core::model::RegistryState as _;
use sim_core::model::SwarmPort as _;
use sim_core::model::File as _;
use sim_core::model::FileKind as _;
use sim_core::model::FileReference as _;
use sim_core::model::FileSpec as _;
use sim_core::model::FileTarget as _;
use sim_core::model::ClusterId as _;
use sim_core::model::FileId as _;
use sim_core::model::HostId as _;
use sim_core::model::IdMap as _;
use sim_core::model::NetworkId as _;
use sim_core::model::NodeId as _;
use sim_core::model::ObjectId as _;
use sim_core::model::ServiceId as _;
use sim_core::model::TaskId as _;
use sim_core::model::TrafficId as _;
use sim_core::model::ZoneId as _;
use sim_core::model::AllocatedSubnet as _;
use sim_core::model::Endpoint as _;
use sim_core::model::Network as _;
use sim_core::model::NetworkAttachment as _;
use sim_core::model::NetworkSpec as _;
use sim_core::model::Subnet as _;
use sim_core::model::SubnetSpec as _;
use sim_core::model::VirtualIp as _;
use sim_core::model::Availability as _;
use sim_core::model::EngineDescription as _;
use sim_core::model::IssuanceState as _;
use sim_core::model::Node as _;
use sim_core::model::NodeDescription as _;
use sim_core::model::NodeRole as _;
use sim_core::model::NodeSpec as _;
use sim_core::model::NodeState as _;
use sim_core::model::NodeStatus as _;
use sim_core::model::GenericResource as _;
use sim_core::model::Platform as _;
use sim_core::model::Reservations as _;
use sim_core::model::Resources as _;
use sim_core::model::size_text as _;
use sim_core::model::RootCertificate as _;
const _: () = { fn f(v: &sim_core::model::RootCertificate) { let sim_core::model::RootCertificate { pem: f0, subject: f1, public_key: f2, .. } = v; let _: &String = f0; let _: &String = f1; let _: &String = f2; } };
implements!(sim_core::model::RootCertificate: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + Default);
use sim_core::model::Defect as _;
use sim_core::model::Sabotage as _;
use sim_core::model::JobStatus as _;
use sim_core::model::Service as _;
use sim_core::model::UpdateState as _;
use sim_core::model::UpdateStatus as _;
use sim_core::model::Setup as _;
use sim_core::model::Stimulus as _;
use sim_core::model::Annotations as _;
use sim_core::model::ContainerSpec as _;
use sim_core::model::EndpointMode as _;
use sim_core::model::EndpointSpec as _;
use sim_core::model::FailureAction as _;
use sim_core::model::Labels as _;
use sim_core::model::Placement as _;
use sim_core::model::PortConfig as _;
use sim_core::model::PublishMode as _;
use sim_core::model::ResourceRequirements as _;
use sim_core::model::RestartCondition as _;
use sim_core::model::RestartPolicy as _;
use sim_core::model::ServiceMode as _;
use sim_core::model::ServiceSpec as _;
use sim_core::model::TaskSpec as _;
use sim_core::model::TransportProtocol as _;
use sim_core::model::UpdateConfig as _;
use sim_core::model::UpdateOrder as _;
use sim_core::model::ExternalCa as _;
const _: () = { fn f(v: &sim_core::model::ExternalCa) { let sim_core::model::ExternalCa { url: f0, options: f1, certificate: f2, .. } = v; let _: &String = f0; let _: &sim_core::model::spec::Labels = f1; let _: &String = f2; } };
implements!(sim_core::model::ExternalCa: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::model::Slot as _;
use sim_core::model::Task as _;
use sim_core::model::TaskState as _;
use sim_core::model::TaskStatus as _;
use sim_core::model::ANONYMOUS_LABEL as _;
use sim_core::model::DataCertainty as _;
use sim_core::model::DataCopy as _;
use sim_core::model::DataState as _;
use sim_core::model::LOCAL_DRIVER as _;
use sim_core::model::Storage as _;
use sim_core::model::Volume as _;
use sim_core::model::VolumeSpec as _;
use sim_core::model::Meta as _;
const _: () = { fn f(v: &sim_core::model::Meta) { let sim_core::model::Meta { version: f0, created_at: f1, updated_at: f2 } = v; let _: &u64 = f0; let _: &sim_core::kernel::time::SimTime = f1; let _: &sim_core::kernel::time::SimTime = f2; } };
implements!(sim_core::model::Meta: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq + sim_core::kernel::digest::StateDigest);
use sim_core::model::ExplainWish as _;
use sim_core::policy as _;
use sim_core::policy::NodeView as _;
const _: () = { fn f<'a>(a0: &sim_core::policy::NodeView<'a>) { let _: &'a sim_core::model::node::Node = <sim_core::policy::NodeView<'a>>::node(a0); } };
const _: () = { fn f<'a>(a0: &sim_core::policy::NodeView<'a>, a1: &str) { let _: &'a str = <sim_core::policy::NodeView<'a>>::label(a0, a1); } };
const _: () = { fn f<'a>(a0: &sim_core::policy::NodeView<'a>) { let _: bool = <sim_core::policy::NodeView<'a>>::is_eligible(a0); } };
const _: () = { fn f<'a>(a0: &sim_core::policy::NodeView<'a>) { let _: &'a sim_core::model::resources::Resources = <sim_core::policy::NodeView<'a>>::capacity(a0); } };
const _: () = { fn f<'a>(a0: &sim_core::policy::NodeView<'a>) { let _: &'a sim_core::model::resources::Resources = <sim_core::policy::NodeView<'a>>::free(a0); } };
const _: () = { fn f<'a>(a0: &sim_core::policy::NodeView<'a>) { let _: u32 = <sim_core::policy::NodeView<'a>>::tasks(a0); } };
const _: () = { fn f<'a>(a0: &sim_core::policy::NodeView<'a>) { let _: u32 = <sim_core::policy::NodeView<'a>>::tasks_of_service(a0); } };
const _: () = { fn f<'a>(a0: &sim_core::policy::NodeView<'a>, a1: &str) { let _: Option<u32> = <sim_core::policy::NodeView<'a>>::tasks_of(a0, a1); } };
const _: () = { fn f<'a>(a0: &sim_core::policy::NodeView<'a>) { let _: u32 = <sim_core::policy::NodeView<'a>>::recent_failures(a0); } };
const _: () = { fn f<'a>(a0: &sim_core::policy::NodeView<'a>, a1: sim_core::model::spec::TransportProtocol, a2: u16) { let _: bool = <sim_core::policy::NodeView<'a>>::uses_host_port(a0, a1, a2); } };
const _: () = { fn f<'a>(a0: &sim_core::policy::NodeView<'a>) { let _: sim_core::model::explanation::Rank = <sim_core::policy::NodeView<'a>>::swarmkit_rank(a0); } };
const _: () = { trait Has<'x, 'a>: Unpin {} impl<'x, 'a> Has<'x, 'a> for sim_core::policy::NodeView<'a> {} };
const _: () = { trait Has<'x, 'a>: Clone {} impl<'x, 'a> Has<'x, 'a> for sim_core::policy::NodeView<'a> {} };
const _: () = { trait Has<'x>: std::fmt::Debug {} impl<'x> Has<'x> for sim_core::policy::NodeView<'x> {} };
use sim_core::policy::TaskView as _;
const _: () = { fn f<'a>(a0: &sim_core::policy::TaskView<'a>) { let _: &'a str = <sim_core::policy::TaskView<'a>>::service(a0); } };
const _: () = { fn f<'a>(a0: &sim_core::policy::TaskView<'a>, a1: &str) { let _: &'a str = <sim_core::policy::TaskView<'a>>::service_label(a0, a1); } };
const _: () = { fn f<'a>(a0: &sim_core::policy::TaskView<'a>) { let _: sim_core::model::task::Slot = <sim_core::policy::TaskView<'a>>::slot(a0); } };
const _: () = { fn f<'a>(a0: &sim_core::policy::TaskView<'a>) { let _: bool = <sim_core::policy::TaskView<'a>>::is_preassigned(a0); } };
const _: () = { fn f<'a>(a0: &sim_core::policy::TaskView<'a>) { let _: &'a sim_core::model::resources::Reservations = <sim_core::policy::TaskView<'a>>::reservations(a0); } };
const _: () = { fn f<'a>(a0: &sim_core::policy::TaskView<'a>) { let _: &'a sim_core::model::spec::TaskSpec = <sim_core::policy::TaskView<'a>>::spec(a0); } };
const _: () = { fn f<'a>(a0: &sim_core::policy::TaskView<'a>) { let _: &'a [sim_core::policy::NodeView<'a>] = <sim_core::policy::TaskView<'a>>::nodes(a0); } };
const _: () = { trait Has<'x, 'a>: Unpin {} impl<'x, 'a> Has<'x, 'a> for sim_core::policy::TaskView<'a> {} };
const _: () = { trait Has<'x, 'a>: Clone {} impl<'x, 'a> Has<'x, 'a> for sim_core::policy::TaskView<'a> {} };
const _: () = { trait Has<'x, 'a>: Copy {} impl<'x, 'a> Has<'x, 'a> for sim_core::policy::TaskView<'a> {} };
const _: () = { trait Has<'x, 'a>: std::fmt::Debug {} impl<'x, 'a> Has<'x, 'a> for sim_core::policy::TaskView<'a> {} };
use sim_core::policy::NodeVerdict as _;
use sim_core::policy::PolicyExplanation as _;
use sim_core::policy::PolicyOutcome as _;
use sim_core::policy::Rank as _;
use sim_core::policy::RankKey as _;
use sim_core::policy::PlacementPolicy as _;
impl sim_core::policy::PlacementPolicy for Own {
    fn filter(self: &Self, _: &sim_core::policy::TaskView<'_>, _: &sim_core::policy::NodeView<'_>) -> std::result::Result<(), String> { loop {} }
    fn rank(self: &Self, _: &sim_core::policy::TaskView<'_>, _: &sim_core::policy::NodeView<'_>) -> sim_core::model::explanation::Rank { loop {} }
    fn replaces(self: &Self) -> &[sim_core::policy::BuiltinFilter] { loop {} }
}
use sim_core::policy::BuiltinFilter as _;
const _: () = { fn f(v: &sim_core::policy::BuiltinFilter) { match v {
    sim_core::policy::BuiltinFilter::Resources {  } => {  }
    sim_core::policy::BuiltinFilter::Constraints {  } => {  }
    sim_core::policy::BuiltinFilter::HostPorts {  } => {  }
    sim_core::policy::BuiltinFilter::MaxReplicas {  } => {  } _ => {}
} } };
implements!(sim_core::policy::BuiltinFilter: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use sim_core::policy::SharedPolicy as _;
implements!(sim_core::policy::SharedPolicy: Send + Sync + Unpin + Clone);
const _: () = { trait Has<'x, P: sim_core::policy::PlacementPolicy>: From<P> {} impl<'x, P: sim_core::policy::PlacementPolicy> Has<'x, P> for sim_core::policy::SharedPolicy {} };
implements!(sim_core::policy::SharedPolicy: std::fmt::Debug + std::panic::UnwindSafe + std::panic::RefUnwindSafe);
use sim_core::progress as _;
use sim_core::progress::ServiceProgress as _;
const _: () = { fn f(v: &sim_core::progress::ServiceProgress) { let sim_core::progress::ServiceProgress { command: f0, service: f1, began: f2, end: f3, lines: f4 } = v; let _: &sim_core::model::fact::CommandId = f0; let _: &sim_core::model::ids::ServiceId = f1; let _: &sim_core::kernel::time::SimTime = f2; let _: &Option<(sim_core::kernel::time::SimTime, sim_core::progress::ProgressEnd)> = f3; let _: &Vec<String> = f4; } };
const _: () = { fn f(a0: &sim_core::progress::ServiceProgress) { let _: _ = <sim_core::progress::ServiceProgress>::notable_lines(a0); } };
implements!(sim_core::progress::ServiceProgress: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::progress::ProgressEnd as _;
const _: () = { fn f(v: &sim_core::progress::ProgressEnd) { match v {
    sim_core::progress::ProgressEnd::Converged {  } => {  }
    sim_core::progress::ProgressEnd::JobComplete {  } => {  }
    sim_core::progress::ProgressEnd::UpdateOver {  } => {  }
    sim_core::progress::ProgressEnd::Failed { 0: f0 } => { let _: &String = f0; }
    sim_core::progress::ProgressEnd::Lost {  } => {  }
} } };
implements!(sim_core::progress::ProgressEnd: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::progress::ClientState as _;
const _: () = { fn f<'a>(v: &sim_core::progress::ClientState<'a>) { match v {
    sim_core::progress::ClientState::Done {  } => {  }
    sim_core::progress::ClientState::Waiting {  } => {  }
    sim_core::progress::ClientState::Failed { 0: f0 } => { let _: &&'a str = f0; }
    sim_core::progress::ClientState::Lost {  } => {  }
} } };
const _: () = { trait Has<'x, 'a>: Send {} impl<'x, 'a> Has<'x, 'a> for sim_core::progress::ClientState<'a> {} };
const _: () = { trait Has<'x, 'a>: Sync {} impl<'x, 'a> Has<'x, 'a> for sim_core::progress::ClientState<'a> {} };
const _: () = { trait Has<'x, 'a>: Unpin {} impl<'x, 'a> Has<'x, 'a> for sim_core::progress::ClientState<'a> {} };
const _: () = { trait Has<'x, 'a>: std::panic::UnwindSafe {} impl<'x, 'a> Has<'x, 'a> for sim_core::progress::ClientState<'a> {} };
const _: () = { trait Has<'x, 'a>: std::panic::RefUnwindSafe {} impl<'x, 'a> Has<'x, 'a> for sim_core::progress::ClientState<'a> {} };
const _: () = { trait Has<'x, 'a>: Clone {} impl<'x, 'a> Has<'x, 'a> for sim_core::progress::ClientState<'a> {} };
const _: () = { trait Has<'x, 'a>: Copy {} impl<'x, 'a> Has<'x, 'a> for sim_core::progress::ClientState<'a> {} };
const _: () = { trait Has<'x, 'a>: std::fmt::Debug {} impl<'x, 'a> Has<'x, 'a> for sim_core::progress::ClientState<'a> {} };
const _: () = { trait Has<'x, 'a>: PartialEq {} impl<'x, 'a> Has<'x, 'a> for sim_core::progress::ClientState<'a> {} };
const _: () = { trait Has<'x, 'a>: Eq {} impl<'x, 'a> Has<'x, 'a> for sim_core::progress::ClientState<'a> {} };
use sim_core::progress::Clients as _;
const _: () = { fn f(a0: &sim_core::progress::Clients, a1: sim_core::model::fact::CommandId) { let _: sim_core::progress::ClientState<'_> = <sim_core::progress::Clients>::state(a0, a1); } };
const _: () = { fn f(a0: &sim_core::progress::Clients, a1: sim_core::model::fact::CommandId) { let _: String = <sim_core::progress::Clients>::shown(a0, a1); } };
const _: () = { fn f(a0: &sim_core::progress::Clients, a1: sim_core::model::fact::CommandId, a2: sim_core::kernel::time::SimTime, a3: u64) { let _: Vec<sim_core::progress::ServiceProgress> = <sim_core::progress::Clients>::waits_of(a0, a1, a2, a3); } };
implements!(sim_core::progress::Clients: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
use sim_core::progress::Progress as _;
const _: () = { fn f(v: &sim_core::progress::Progress) { let _: &(sim_core::progress::ServiceProgress) = v; } };
use sim_core::proxy as _;
use sim_core::proxy::ListedRoute as _;
const _: () = { fn f(v: &sim_core::proxy::ListedRoute) { let sim_core::proxy::ListedRoute { rule: f0, service: f1, upstreams: f2, problem: f3, .. } = v; let _: &String = f0; let _: &Option<sim_core::model::ids::ServiceId> = f1; let _: &Vec<sim_core::proxy::ListedUpstream> = f2; let _: &Option<sim_core::model::fact::ProxyProblem> = f3; } };
implements!(sim_core::proxy::ListedRoute: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::proxy::ListedUpstream as _;
const _: () = { fn f(v: &sim_core::proxy::ListedUpstream) { let sim_core::proxy::ListedUpstream { task: f0, address: f1, port: f2, .. } = v; let _: &Option<sim_core::model::ids::TaskId> = f0; let _: &Option<std::net::Ipv4Addr> = f1; let _: &u16 = f2; } };
implements!(sim_core::proxy::ListedUpstream: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::proxy::Declared as _;
const _: () = { fn f(v: &sim_core::proxy::Declared) { let sim_core::proxy::Declared { routes: f0, ports: f1, middlewares: f2, network: f3, enable: f4, .. } = v; let _: &Vec<sim_core::proxy::DeclaredRoute> = f0; let _: &Vec<sim_core::proxy::DeclaredPort> = f1; let _: &Vec<(String, String)> = f2; let _: &Option<(String, String)> = f3; let _: &Option<String> = f4; } };
implements!(sim_core::proxy::Declared: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default);
use sim_core::proxy::DeclaredPort as _;
const _: () = { fn f(v: &sim_core::proxy::DeclaredPort) { let sim_core::proxy::DeclaredPort { name: f0, label: f1, port: f2, .. } = v; let _: &String = f0; let _: &String = f1; let _: &Option<u16> = f2; } };
implements!(sim_core::proxy::DeclaredPort: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::proxy::DeclaredRoute as _;
const _: () = { fn f(v: &sim_core::proxy::DeclaredRoute) { let sim_core::proxy::DeclaredRoute { kind: f0, name: f1, label: f2, rule: f3, urls: f4, needs_old_syntax: f5, entry_points: f6, middlewares: f7, service: f8, has_tls: f9, resolver: f10, priority: f11, .. } = v; let _: &sim_core::proxy::RouteKind = f0; let _: &String = f1; let _: &String = f2; let _: &String = f3; let _: &Vec<sim_core::model::setup::RequestUrl> = f4; let _: &bool = f5; let _: &Vec<String> = f6; let _: &Vec<String> = f7; let _: &Option<String> = f8; let _: &bool = f9; let _: &Option<String> = f10; let _: &Option<String> = f11; } };
const _: () = { fn f(a0: &sim_core::proxy::DeclaredRoute, a1: &sim_core::model::setup::RequestUrl) { let _: bool = <sim_core::proxy::DeclaredRoute>::may_match(a0, a1); } };
implements!(sim_core::proxy::DeclaredRoute: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
use sim_core::proxy::INGRESS as _;
const _: () = { fn f() { let _: &str = sim_core::proxy::INGRESS; } };
use sim_core::proxy::Notice as _;
const _: () = { fn f(v: &sim_core::proxy::Notice) { let sim_core::proxy::Notice { service: f0, problem: f1, name: f2, .. } = v; let _: &Option<usize> = f0; let _: &sim_core::model::fact::ProxyProblem = f1; let _: &String = f2; } };
implements!(sim_core::proxy::Notice: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord);
use sim_core::proxy::ProxySettings as _;
const _: () = { fn f(v: &sim_core::proxy::ProxySettings) { let sim_core::proxy::ProxySettings { major: f0, may_have_file: f1, has_file_provider: f2, entry_points: f3, resolvers: f4, networks: f5, needs_enable: f6, constraints: f7, has_new_rules: f8, reads_swarm_labels: f9, .. } = v; let _: &Option<u32> = f0; let _: &bool = f1; let _: &bool = f2; let _: &Vec<String> = f3; let _: &Vec<String> = f4; let _: &Vec<String> = f5; let _: &bool = f6; let _: &Option<String> = f7; let _: &bool = f8; let _: &Option<bool> = f9; } };
implements!(sim_core::proxy::ProxySettings: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::proxy::Reviewer as _;
const _: () = { fn f(a0: &sim_core::model::setup::ProxySetup, a1: &sim_core::model::spec::ContainerSpec) { let _: sim_core::proxy::Reviewer = <sim_core::proxy::Reviewer>::new(a0, a1); } };
const _: () = { fn f(a0: &sim_core::proxy::Reviewer) { let _: sim_core::proxy::ProxySettings = <sim_core::proxy::Reviewer>::settings(a0); } };
const _: () = { fn f(a0: &sim_core::proxy::Reviewer) { let _: bool = <sim_core::proxy::Reviewer>::needs_manager(a0); } };
const _: () = { fn f(a0: &sim_core::proxy::Reviewer, a1: &sim_core::model::spec::Labels) { let _: sim_core::proxy::Declared = <sim_core::proxy::Reviewer>::declared(a0, a1); } };
const _: () = { fn f(a0: &sim_core::proxy::Reviewer, a1: &[String], a2: &[&sim_core::model::command::ServiceCreate]) { let _: Vec<sim_core::proxy::Notice> = <sim_core::proxy::Reviewer>::notices(a0, a1, a2); } };
implements!(sim_core::proxy::Reviewer: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
use sim_core::proxy::RouteKind as _;
const _: () = { fn f(v: &sim_core::proxy::RouteKind) { match v {
    sim_core::proxy::RouteKind::Http {  } => {  }
    sim_core::proxy::RouteKind::Stream {  } => {  }
    sim_core::proxy::RouteKind::Frontend {  } => {  } _ => {}
} } };
implements!(sim_core::proxy::RouteKind: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord);
use sim_core::proxy::POLL_MIN as _;
const _: () = { fn f() { let _: sim_core::kernel::time::SimDuration = sim_core::proxy::POLL_MIN; } };
use sim_core::proxy::RETRIES_MAX as _;
const _: () = { fn f() { let _: u8 = sim_core::proxy::RETRIES_MAX; } };
use sim_core::proxy::RoutedRequest as _;
const _: () = { fn f(v: &sim_core::proxy::RoutedRequest) { let sim_core::proxy::RoutedRequest { url: f0, ports: f1, target: f2, .. } = v; let _: &sim_core::model::setup::RequestUrl = f0; let _: &Option<Vec<u16>> = f1; let _: &Option<u16> = f2; } };
implements!(sim_core::proxy::RoutedRequest: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::proxy::poll_interval as _;
const _: () = { fn f(a0: &sim_core::model::setup::ProxySetup, a1: &sim_core::model::spec::ContainerSpec) { let _: Option<sim_core::kernel::time::SimDuration> = sim_core::proxy::poll_interval(a0, a1); } };
use sim_core::proxy::rejection as _;
const _: () = { fn f(a0: &sim_core::model::setup::Extensions, a1: &sim_core::model::spec::ContainerSpec) { let _: Option<(sim_core::model::fact::ProxyProblem, String)> = sim_core::proxy::rejection(a0, a1); } };
use sim_core::proxy::requests_for as _;
const _: () = { fn f(a0: &sim_core::model::setup::ProxySetup, a1: &sim_core::model::spec::ContainerSpec, a2: &sim_core::model::spec::ServiceSpec) { let _: Vec<sim_core::proxy::RoutedRequest> = sim_core::proxy::requests_for(a0, a1, a2); } };
use sim_core::record as _;
use sim_core::record::Existence as _;
const _: () = { fn f<'a>(v: &sim_core::record::Existence<'a>) { match v {
    sim_core::record::Existence::NotYet {  } => {  }
    sim_core::record::Existence::Present { 0: f0 } => { let _: &&'a sim_core::model::spec::ServiceSpec = f0; }
    sim_core::record::Existence::Removed {  } => {  }
} } };
const _: () = { trait Has<'x, 'a>: Send {} impl<'x, 'a> Has<'x, 'a> for sim_core::record::Existence<'a> {} };
const _: () = { trait Has<'x, 'a>: Sync {} impl<'x, 'a> Has<'x, 'a> for sim_core::record::Existence<'a> {} };
const _: () = { trait Has<'x, 'a>: Unpin {} impl<'x, 'a> Has<'x, 'a> for sim_core::record::Existence<'a> {} };
const _: () = { trait Has<'x, 'a>: std::panic::UnwindSafe {} impl<'x, 'a> Has<'x, 'a> for sim_core::record::Existence<'a> {} };
const _: () = { trait Has<'x, 'a>: std::panic::RefUnwindSafe {} impl<'x, 'a> Has<'x, 'a> for sim_core::record::Existence<'a> {} };
const _: () = { trait Has<'x, 'a>: Clone {} impl<'x, 'a> Has<'x, 'a> for sim_core::record::Existence<'a> {} };
const _: () = { trait Has<'x, 'a>: Copy {} impl<'x, 'a> Has<'x, 'a> for sim_core::record::Existence<'a> {} };
const _: () = { trait Has<'x, 'a>: std::fmt::Debug {} impl<'x, 'a> Has<'x, 'a> for sim_core::record::Existence<'a> {} };
const _: () = { trait Has<'x, 'a>: PartialEq {} impl<'x, 'a> Has<'x, 'a> for sim_core::record::Existence<'a> {} };
const _: () = { trait Has<'x, 'a>: Eq {} impl<'x, 'a> Has<'x, 'a> for sim_core::record::Existence<'a> {} };
use sim_core::record::SpecHistory as _;
const _: () = { fn f(a0: &sim_core::record::SpecHistory, a1: &str, a2: sim_core::kernel::time::SimTime) { let _: sim_core::record::Existence<'_> = <sim_core::record::SpecHistory>::at(a0, a1, a2); } };
const _: () = { fn f(a0: &sim_core::record::SpecHistory, a1: &str, a2: sim_core::kernel::time::SimTime) { let _: _ = <sim_core::record::SpecHistory>::until(a0, a1, a2); } };
const _: () = { fn f(a0: &sim_core::record::SpecHistory, a1: sim_core::kernel::time::SimTime) { let _: _ = <sim_core::record::SpecHistory>::present(a0, a1); } };
const _: () = { fn f(a0: &sim_core::record::SpecHistory, a1: sim_core::kernel::time::SimTime) { let _: _ = <sim_core::record::SpecHistory>::present_with_ids(a0, a1); } };
implements!(sim_core::record::SpecHistory: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default);
use sim_core::record::Keep as _;
const _: () = { fn f(v: &sim_core::record::Keep) { match v {
    sim_core::record::Keep::Nothing {  } => {  }
    sim_core::record::Keep::Facts {  } => {  }
} } };
implements!(sim_core::record::Keep: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::record::Recorder as _;
const _: () = { fn f(a0: &sim_core::record::Recorder) { let _: &sim_core::metrics::ObjectIndex = <sim_core::record::Recorder>::census(a0); } };
const _: () = { fn f(a0: &mut sim_core::record::Recorder, a1: sim_core::kernel::time::SimTime) { let _: () = <sim_core::record::Recorder>::forget_before(a0, a1); } };
const _: () = { fn f(a0: &mut sim_core::record::Recorder, a1: sim_core::kernel::time::SimTime) { let _: () = <sim_core::record::Recorder>::omit_repetitions(a0, a1); } };
const _: () = { fn f(a0: &sim_core::run::Simulation, a1: sim_core::record::Keep) { let _: sim_core::record::Recorder = <sim_core::record::Recorder>::new(a0, a1); } };
const _: () = { fn f(a0: &sim_core::record::Recorder) { let _: &sim_core::metrics::ObjectIndex = <sim_core::record::Recorder>::objects(a0); } };
const _: () = { fn f(a0: &mut sim_core::record::Recorder, a1: &sim_core::run::Simulation) { let _: () = <sim_core::record::Recorder>::follow_clients(a0, a1); } };
const _: () = { fn f(a0: &mut sim_core::record::Recorder) { let _: () = <sim_core::record::Recorder>::omit_learned_backends(a0); } };
const _: () = { fn f(a0: &sim_core::record::Recorder) { let _: Option<&sim_core::progress::Clients> = <sim_core::record::Recorder>::clients(a0); } };
const _: () = { fn f(a0: &mut sim_core::record::Recorder, a1: sim_core::kernel::time::SimTime, a2: sim_core::View<'_>) { let _: bool = <sim_core::record::Recorder>::clients_look(a0, a1, a2); } };
const _: () = { fn f(a0: &sim_core::record::Recorder) { let _: &[sim_core::model::fact::FactRecord] = <sim_core::record::Recorder>::facts(a0); } };
const _: () = { fn f(a0: sim_core::record::Recorder, a1: &sim_core::run::Simulation) { let _: sim_core::record::Recording = <sim_core::record::Recorder>::finish(a0, a1); } };
implements!(sim_core::record::Recorder: Send + Sync + Unpin + Clone + std::fmt::Debug + sim_core::run::Observer);
use sim_core::record::Recording as _;
const _: () = { fn f(v: &sim_core::record::Recording) { let sim_core::record::Recording { facts: f0, specs: f1, progress: f2, census: f3, origins: f4, measurements: f5, tallies: f6, ended: f7 } = v; let _: &Vec<sim_core::model::fact::FactRecord> = f0; let _: &sim_core::record::SpecHistory = f1; let _: &Vec<sim_core::progress::ServiceProgress> = f2; let _: &sim_core::metrics::ObjectIndex = f3; let _: &sim_core::metrics::Origins = f4; let _: &Vec<sim_core::metrics::Measurement> = f5; let _: &Vec<sim_core::traffic::Tally> = f6; let _: &sim_core::kernel::time::SimTime = f7; } };
const _: () = { fn f(a0: &sim_core::record::Recording) { let _: _ = <sim_core::record::Recording>::told_after_parting(a0); } };
const _: () = { fn f(a0: &sim_core::record::Recording) { let _: Option<sim_core::kernel::time::SimTime> = <sim_core::record::Recording>::horizon(a0); } };
const _: () = { fn f(a0: &sim_core::record::Recording) { let _: &sim_core::metrics::Repetitions = <sim_core::record::Recording>::repetitions(a0); } };
const _: () = { fn f(a0: &sim_core::record::Recording, a1: sim_core::kernel::trace::FactId) { let _: Option<&sim_core::model::fact::FactRecord> = <sim_core::record::Recording>::fact(a0, a1); } };
const _: () = { fn f(a0: &sim_core::record::Recording) { let _: &[sim_core::model::fact::ExtendedRecord] = <sim_core::record::Recording>::extended_facts(a0); } };
const _: () = { fn f(a0: &sim_core::record::Recording) { let _: &[sim_core::metrics::AllocatedNetwork] = <sim_core::record::Recording>::allocated_networks(a0); } };
const _: () = { fn f(a0: &sim_core::record::Recording, a1: sim_core::kernel::trace::FactId) { let _: Option<&sim_core::model::fact::ProxyFailure> = <sim_core::record::Recording>::proxy_failure(a0, a1); } };
const _: () = { fn f(a0: &sim_core::record::Recording) { let _: &sim_core::Volumes = <sim_core::record::Recording>::volumes(a0); } };
const _: () = { fn f(a0: &sim_core::record::Recording, a1: sim_core::model::fact::CommandId) { let _: &sim_core::model::details::CommandDetails = <sim_core::record::Recording>::command_details(a0, a1); } };
const _: () = { fn f(a0: &sim_core::record::Recording, a1: &str, a2: sim_core::model::ids::ServiceId) { let _: Option<&sim_core::metrics::Measurement> = <sim_core::record::Recording>::measurement(a0, a1, a2); } };
const _: () = { fn f(a0: &sim_core::record::Recording) { let _: &[sim_core::metrics::ReachabilityChange] = <sim_core::record::Recording>::reachability_changes(a0); } };
const _: () = { fn f(a0: &sim_core::record::Recording, a1: sim_core::kernel::trace::FactId) { let _: Option<usize> = <sim_core::record::Recording>::place(a0, a1); } };
const _: () = { fn f(a0: &sim_core::record::Recording) { let _: _ = <sim_core::record::Recording>::recorded_after_log_fork(a0); } };
const _: () = { fn f(a0: &sim_core::record::Recording, a1: sim_core::kernel::trace::FactId) { let _: _ = <sim_core::record::Recording>::causes(a0, a1); } };
implements!(sim_core::record::Recording: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
use sim_core::run as _;
use sim_core::run::HostState as _;
const _: () = { fn f(v: &sim_core::run::HostState) { match v {
    sim_core::run::HostState::Off {  } => {  }
    sim_core::run::HostState::Frozen {  } => {  }
    sim_core::run::HostState::EngineStopped {  } => {  }
    sim_core::run::HostState::EngineStopping {  } => {  }
    sim_core::run::HostState::Running {  } => {  } _ => {}
} } };
implements!(sim_core::run::HostState: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use sim_core::run::Violation as _;
const _: () = { fn f(v: &sim_core::run::Violation) { let sim_core::run::Violation { invariant: f0, time: f1, event: f2, what: f3 } = v; let _: &&'static str = f0; let _: &sim_core::kernel::time::SimTime = f1; let _: &u64 = f2; let _: &String = f3; } };
implements!(sim_core::run::Violation: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + std::fmt::Display);
use sim_core::run::Observer as _;
impl sim_core::run::Observer for Own {
    fn fact(self: &mut Self, _: &sim_core::model::fact::FactRecord, _: sim_core::View<'_>) -> () { loop {} }
    fn extended_fact(self: &mut Self, _: &sim_core::model::fact::ExtendedRecord, _: sim_core::View<'_>) -> () { loop {} }
    fn instant_over(self: &mut Self, _: sim_core::kernel::time::SimTime, _: sim_core::View<'_>) -> () { loop {} }
    fn silent_instant_over(self: &mut Self, _: sim_core::kernel::time::SimTime, _: sim_core::View<'_>) -> () { loop {} }
    fn needs_every_instant(self: &Self) -> bool { loop {} }
}
use sim_core::run::NoObserver as _;
const _: () = { fn f(v: &sim_core::run::NoObserver) { let sim_core::run::NoObserver {  } = v;  } };
implements!(sim_core::run::NoObserver: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default + sim_core::run::Observer);
use sim_core::run::Simulation as _;
const _: () = { fn f(a0: &mut sim_core::run::Simulation, a1: sim_core::model::fact::CommandId, a2: sim_core::model::command::ExtendedCommand) { let _: () = <sim_core::run::Simulation>::extend_command(a0, a1, a2); } };
const _: () = { fn f(a0: &mut sim_core::run::Simulation, a1: sim_core::model::fact::CommandId, a2: sim_core::model::setup::SwarmNetworking) { let _: () = <sim_core::run::Simulation>::add_init_networking(a0, a1, a2); } };
const _: () = { fn f(a0: &mut sim_core::run::Simulation, a1: sim_core::model::fact::CommandId, a2: std::net::Ipv4Addr) { let _: () = <sim_core::run::Simulation>::adopt_address(a0, a1, a2); } };
const _: () = { fn f(a0: &mut sim_core::run::Simulation, a1: sim_core::model::extended_fault::ExtendedFault) { let _: (sim_core::model::setup::Stimulus, Option<sim_core::model::setup::Stimulus>) = <sim_core::run::Simulation>::add_fault(a0, a1); } };
const _: () = { fn f(a0: &mut sim_core::run::Simulation, a1: &str, a2: Option<sim_core::model::setup::RequestUrl>, a3: Option<sim_core::model::setup::ClientNetwork>) { let _: () = <sim_core::run::Simulation>::describe_traffic(a0, a1, a2, a3); } };
const _: () = { fn f(a0: &sim_core::run::Simulation, a1: sim_core::model::ids::HostId) { let _: sim_core::run::HostState = <sim_core::run::Simulation>::host_state(a0, a1); } };
const _: () = { fn f(a0: &sim_core::run::Simulation, a1: sim_core::model::ids::HostId) { let _: _ = <sim_core::run::Simulation>::host_view(a0, a1); } };
const _: () = { fn f(a0: &sim_core::run::Simulation, a1: sim_core::model::ids::HostId) { let _: std::net::IpAddr = <sim_core::run::Simulation>::address_of(a0, a1); } };
const _: () = { fn f(a0: &mut sim_core::run::Simulation, a1: sim_core::kernel::time::SimTime) { let _: () = <sim_core::run::Simulation>::stop_when_settled(a0, a1); } };
const _: () = { fn f(a0: &mut sim_core::run::Simulation) { let _: () = <sim_core::run::Simulation>::stop_traffic(a0); } };
const _: () = { fn f(a0: &mut sim_core::run::Simulation, a1: sim_core::kernel::time::SimTime, a2: &mut dyn sim_core::run::Observer) { let _: bool = <sim_core::run::Simulation>::step_before(a0, a1, a2); } };
const _: () = { fn f(a0: &mut sim_core::run::Simulation, a1: sim_core::kernel::time::SimTime, a2: sim_core::kernel::time::SimTime, a3: &mut dyn sim_core::run::Observer) { let _: bool = <sim_core::run::Simulation>::step_towards(a0, a1, a2, a3); } };
const _: () = { fn f(a0: &mut sim_core::run::Simulation, a1: sim_core::kernel::time::SimTime) { let _: sim_core::kernel::time::SimTime = <sim_core::run::Simulation>::after_next_instant(a0, a1); } };
const _: () = { fn f(a0: std::sync::Arc<sim_core::model::setup::Setup>, a1: u64) { let _: sim_core::run::Simulation = <sim_core::run::Simulation>::new(a0, a1); } };
const _: () = { fn f(a0: std::sync::Arc<sim_core::model::setup::Setup>, a1: u64, a2: Option<sim_core::policy::SharedPolicy>) { let _: sim_core::run::Simulation = <sim_core::run::Simulation>::with_policy(a0, a1, a2); } };
const _: () = { fn f(a0: &mut sim_core::run::Simulation) { let _: () = <sim_core::run::Simulation>::expect_traffic(a0); } };
const _: () = { fn f(a0: &mut sim_core::run::Simulation) { let _: () = <sim_core::run::Simulation>::check_invariants(a0); } };
const _: () = { fn f(a0: &sim_core::run::Simulation) { let _: &[sim_core::run::Violation] = <sim_core::run::Simulation>::violations(a0); } };
const _: () = { fn f(a0: &mut sim_core::run::Simulation, a1: sim_core::model::explanation::ExplainRequest) { let _: () = <sim_core::run::Simulation>::explain(a0, a1); } };
const _: () = { fn f(a0: &mut sim_core::run::Simulation) { let _: () = <sim_core::run::Simulation>::explain_all(a0); } };
const _: () = { fn f(a0: &sim_core::run::Simulation) { let _: &[sim_core::model::explanation::Explanation] = <sim_core::run::Simulation>::explanations(a0); } };
const _: () = { fn f(a0: &sim_core::run::Simulation) { let _: &[sim_core::model::explanation::PolicyExplanation] = <sim_core::run::Simulation>::policy_explanations(a0); } };
const _: () = { fn f(a0: &sim_core::run::Simulation) { let _: sim_core::kernel::time::SimTime = <sim_core::run::Simulation>::now(a0); } };
const _: () = { fn f(a0: &sim_core::run::Simulation) { let _: u64 = <sim_core::run::Simulation>::events(a0); } };
const _: () = { fn f(a0: &sim_core::run::Simulation) { let _: sim_core::View<'_> = <sim_core::run::Simulation>::view(a0); } };
const _: () = { fn f(a0: &sim_core::run::Simulation, a1: sim_core::model::ids::HostId, a2: &sim_core::EngineQuery, a3: sim_core::kernel::time::SimDuration) { let _: std::result::Result<String, sim_core::EngineRefusal> = <sim_core::run::Simulation>::engine_answer(a0, a1, a2, a3); } };
const _: () = { fn f(a0: &sim_core::run::Simulation, a1: sim_core::model::ids::HostId) { let _: std::result::Result<sim_core::EngineView<'_>, sim_core::EngineRefusal> = <sim_core::run::Simulation>::engine(a0, a1); } };
const _: () = { fn f(a0: &mut sim_core::run::Simulation) { let _: () = <sim_core::run::Simulation>::keep_engine_events(a0); } };
const _: () = { fn f(a0: &mut sim_core::run::Simulation) { let _: () = <sim_core::run::Simulation>::start_capture(a0); } };
const _: () = { fn f(a0: &sim_core::run::Simulation) { let _: u64 = <sim_core::run::Simulation>::trace_hash(a0); } };
const _: () = { fn f(a0: &sim_core::run::Simulation) { let _: u64 = <sim_core::run::Simulation>::fact_count(a0); } };
const _: () = { fn f(a0: &sim_core::run::Simulation) { let _: u64 = <sim_core::run::Simulation>::change_count(a0); } };
const _: () = { fn f(a0: &sim_core::run::Simulation) { let _: u64 = <sim_core::run::Simulation>::committed_entries(a0); } };
const _: () = { fn f(a0: &sim_core::run::Simulation) { let _: u64 = <sim_core::run::Simulation>::state_hash(a0); } };
const _: () = { fn f(a0: &mut sim_core::run::Simulation, a1: sim_core::kernel::time::SimTime, a2: &mut impl sim_core::run::Observer) { let _: () = <sim_core::run::Simulation>::run_until(a0, a1, a2); } };
const _: () = { fn f(a0: &mut sim_core::run::Simulation, a1: sim_core::kernel::time::SimTime, a2: sim_core::kernel::time::SimTime, a3: &mut impl sim_core::run::Observer) { let _: () = <sim_core::run::Simulation>::run_towards(a0, a1, a2, a3); } };
const _: () = { fn f(a0: &mut sim_core::run::Simulation, a1: sim_core::kernel::time::SimTime, a2: &mut impl sim_core::run::Observer) { let _: () = <sim_core::run::Simulation>::run_before(a0, a1, a2); } };
const _: () = { fn f(a0: &mut sim_core::run::Simulation, a1: sim_core::kernel::time::SimTime, a2: &mut impl sim_core::run::Observer) { let _: () = <sim_core::run::Simulation>::next_instant(a0, a1, a2); } };
const _: () = { fn f(a0: &mut sim_core::run::Simulation, a1: sim_core::model::setup::Stimulus, a2: &mut impl sim_core::run::Observer) { let _: usize = <sim_core::run::Simulation>::stimulate(a0, a1, a2); } };
const _: () = { fn f(a0: &mut sim_core::run::Simulation, a1: sim_core::model::setup::TimelineEntry) { let _: usize = <sim_core::run::Simulation>::schedule(a0, a1); } };
const _: () = { fn f(a0: &sim_core::run::Simulation) { let _: Option<sim_core::kernel::time::SimTime> = <sim_core::run::Simulation>::next_stimulus_time(a0); } };
const _: () = { fn f(a0: &mut sim_core::run::Simulation, a1: sim_core::model::setup::Traffic) { let _: sim_core::model::ids::TrafficId = <sim_core::run::Simulation>::add_traffic(a0, a1); } };
implements!(sim_core::run::Simulation: Send + Unpin + Clone);
use sim_core::traffic as _;
use sim_core::traffic::CALLS_MAX as _;
const _: () = { fn f() { let _: u32 = sim_core::traffic::CALLS_MAX; } };
use sim_core::traffic::Flow as _;
const _: () = { fn f(v: &sim_core::traffic::Flow) { let sim_core::traffic::Flow { source: f0, client: f1, entry: f2, backend: f3, upstream: f4, failure: f5, call: f6, is_behind_proxy: f7, problem: f8, status: f9, .. } = v; let _: &sim_core::model::ids::TrafficId = f0; let _: &Option<sim_core::model::ids::TaskId> = f1; let _: &Option<sim_core::model::ids::HostId> = f2; let _: &Option<sim_core::model::ids::TaskId> = f3; let _: &Option<sim_core::model::ids::TaskId> = f4; let _: &Option<sim_core::model::failure::Failure> = f5; let _: &Option<sim_core::model::ids::TrafficId> = f6; let _: &bool = f7; let _: &Option<sim_core::model::fact::ProxyProblem> = f8; let _: &Option<u16> = f9; } };
implements!(sim_core::traffic::Flow: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord);
use sim_core::traffic::Flows as _;
const _: () = { fn f(v: &sim_core::traffic::Flows) { let sim_core::traffic::Flows { counts: f0, unanswered: f1, since: f2, .. } = v; let _: &sim_core::kernel::sorted::SortedMap<(u64, sim_core::traffic::Flow), u64> = f0; let _: &sim_core::kernel::sorted::SortedMap<(u64, sim_core::model::ids::TaskId), u64> = f1; let _: &sim_core::kernel::time::SimTime = f2; } };
implements!(sim_core::traffic::Flows: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default);
use sim_core::traffic::Counts as _;
const _: () = { fn f(v: &sim_core::traffic::Counts) { let sim_core::traffic::Counts { sent: f0, answered: f1, .. } = v; let _: &u64 = f0; let _: &u64 = f1; } };
const _: () = { fn f(a0: &sim_core::traffic::Counts) { let _: u64 = <sim_core::traffic::Counts>::late(a0); } };
const _: () = { fn f(a0: &sim_core::traffic::Counts) { let _: u64 = <sim_core::traffic::Counts>::failed(a0); } };
const _: () = { fn f(a0: &sim_core::traffic::Counts, a1: sim_core::model::failure::FailureCause) { let _: u64 = <sim_core::traffic::Counts>::failed_by(a0, a1); } };
const _: () = { fn f(a0: &sim_core::traffic::Counts) { let _: u64 = <sim_core::traffic::Counts>::under_way(a0); } };
const _: () = { fn f(a0: &mut sim_core::traffic::Counts, a1: &sim_core::traffic::Counts) { let _: () = <sim_core::traffic::Counts>::add(a0, a1); } };
implements!(sim_core::traffic::Counts: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq + sim_core::kernel::digest::StateDigest);
use sim_core::traffic::LATE_AFTER as _;
const _: () = { fn f() { let _: sim_core::kernel::time::SimDuration = sim_core::traffic::LATE_AFTER; } };
use sim_core::traffic::Tally as _;
const _: () = { fn f() { let _: sim_core::traffic::Tally = <sim_core::traffic::Tally>::new(); } };
const _: () = { fn f(a0: &sim_core::traffic::Tally) { let _: &sim_core::traffic::Counts = <sim_core::traffic::Tally>::total(a0); } };
const _: () = { fn f(a0: &sim_core::traffic::Tally) { let _: u64 = <sim_core::traffic::Tally>::retries(a0); } };
const _: () = { fn f(a0: &sim_core::traffic::Tally) { let _: _ = <sim_core::traffic::Tally>::seconds(a0); } };
const _: () = { fn f(a0: &sim_core::traffic::Tally, a1: sim_core::kernel::time::SimTime, a2: sim_core::kernel::time::SimTime) { let _: sim_core::traffic::Counts = <sim_core::traffic::Tally>::between(a0, a1, a2); } };
const _: () = { fn f(a0: &sim_core::traffic::Tally) { let _: _ = <sim_core::traffic::Tally>::answered_by(a0); } };
const _: () = { fn f(a0: &sim_core::traffic::Tally) { let _: _ = <sim_core::traffic::Tally>::through(a0); } };
const _: () = { fn f(a0: &sim_core::traffic::Tally, a1: u8) { let _: Option<sim_core::kernel::time::SimDuration> = <sim_core::traffic::Tally>::latency(a0, a1); } };
implements!(sim_core::traffic::Tally: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + sim_core::kernel::digest::StateDigest + Default + std::fmt::Debug);
use sim_core::EngineEvent as _;
use sim_core::NetworkSummary as _;
use sim_core::TaskContainer as _;
use sim_core::EngineQuery as _;
const _: () = { fn f(v: &sim_core::EngineQuery) { match v {
    sim_core::EngineQuery::Info {  } => {  }
    sim_core::EngineQuery::Containers { all: f0 } => { let _: &bool = f0; }
    sim_core::EngineQuery::Swarm {  } => {  }
    sim_core::EngineQuery::Nodes { 0: f0 } => { let _: &sim_core::bench::Filters = f0; }
    sim_core::EngineQuery::Node { 0: f0 } => { let _: &String = f0; }
    sim_core::EngineQuery::Services { filters: f0, status: f1 } => { let _: &sim_core::bench::Filters = f0; let _: &bool = f1; }
    sim_core::EngineQuery::Service { service: f0, defaults: f1 } => { let _: &String = f0; let _: &bool = f1; }
    sim_core::EngineQuery::Tasks { 0: f0 } => { let _: &sim_core::bench::Filters = f0; }
    sim_core::EngineQuery::Task { 0: f0 } => { let _: &String = f0; }
    sim_core::EngineQuery::Networks { 0: f0 } => { let _: &sim_core::bench::Filters = f0; }
    sim_core::EngineQuery::Network { 0: f0 } => { let _: &String = f0; }
    sim_core::EngineQuery::Files { 0: f0, 1: f1 } => { let _: &sim_core::model::file::FileKind = f0; let _: &sim_core::bench::Filters = f1; }
    sim_core::EngineQuery::File { 0: f0, 1: f1 } => { let _: &sim_core::model::file::FileKind = f0; let _: &String = f1; }
    sim_core::EngineQuery::Distribution { 0: f0 } => { let _: &String = f0; }
} } };
implements!(sim_core::EngineQuery: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::EngineRefusal as _;
const _: () = { fn f(v: &sim_core::EngineRefusal) { let sim_core::EngineRefusal { status: f0, message: f1 } = v; let _: &u16 = f0; let _: &String = f1; } };
implements!(sim_core::EngineRefusal: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::EngineView as _;
const _: () = { fn f<'a>(a0: sim_core::EngineView<'a>) { let _: sim_core::Membership = <sim_core::EngineView<'a>>::membership(a0); } };
const _: () = { fn f<'a>(a0: sim_core::EngineView<'a>) { let _: Vec<sim_core::client::TaskContainer> = <sim_core::EngineView<'a>>::containers(a0); } };
const _: () = { fn f<'a>(a0: sim_core::EngineView<'a>, a1: &str) { let _: std::result::Result<sim_core::client::TaskContainer, sim_core::EngineRefusal> = <sim_core::EngineView<'a>>::container(a0, a1); } };
const _: () = { fn f<'a>(a0: sim_core::EngineView<'a>) { let _: std::ops::Range<u64> = <sim_core::EngineView<'a>>::event_numbers(a0); } };
const _: () = { fn f<'a>(a0: sim_core::EngineView<'a>, a1: u64, a2: sim_core::kernel::time::SimTime) { let _: _ = <sim_core::EngineView<'a>>::events(a0, a1, a2); } };
const _: () = { fn f<'a>(a0: sim_core::EngineView<'a>) { let _: std::result::Result<&'a std::sync::Arc<sim_core::model::cluster::Cluster>, sim_core::EngineRefusal> = <sim_core::EngineView<'a>>::swarm(a0); } };
const _: () = { fn f<'a>(a0: sim_core::EngineView<'a>, a1: &str) { let _: std::result::Result<std::sync::Arc<sim_core::model::node::Node>, sim_core::EngineRefusal> = <sim_core::EngineView<'a>>::node(a0, a1); } };
const _: () = { fn f<'a>(a0: sim_core::EngineView<'a>, a1: &str) { let _: std::result::Result<std::sync::Arc<sim_core::model::service::Service>, sim_core::EngineRefusal> = <sim_core::EngineView<'a>>::service(a0, a1); } };
const _: () = { fn f<'a>(a0: sim_core::EngineView<'a>, a1: &str) { let _: std::result::Result<std::sync::Arc<sim_core::model::task::Task>, sim_core::EngineRefusal> = <sim_core::EngineView<'a>>::task(a0, a1); } };
const _: () = { fn f<'a>(a0: sim_core::EngineView<'a>, a1: sim_core::model::file::FileKind, a2: &str) { let _: std::result::Result<std::sync::Arc<sim_core::model::file::File>, sim_core::EngineRefusal> = <sim_core::EngineView<'a>>::file(a0, a1, a2); } };
const _: () = { fn f<'a>(a0: sim_core::EngineView<'a>, a1: &[(String, String)]) { let _: std::result::Result<Vec<sim_core::client::NetworkSummary>, sim_core::EngineRefusal> = <sim_core::EngineView<'a>>::networks(a0, a1); } };
const _: () = { fn f<'a>(a0: sim_core::EngineView<'a>, a1: &str) { let _: std::result::Result<sim_core::client::NetworkSummary, sim_core::EngineRefusal> = <sim_core::EngineView<'a>>::network(a0, a1); } };
const _: () = { trait Has<'x, 'a>: Send {} impl<'x, 'a> Has<'x, 'a> for sim_core::EngineView<'a> {} };
const _: () = { trait Has<'x, 'a>: Sync {} impl<'x, 'a> Has<'x, 'a> for sim_core::EngineView<'a> {} };
const _: () = { trait Has<'x, 'a>: Unpin {} impl<'x, 'a> Has<'x, 'a> for sim_core::EngineView<'a> {} };
const _: () = { trait Has<'x, 'a>: Clone {} impl<'x, 'a> Has<'x, 'a> for sim_core::EngineView<'a> {} };
const _: () = { trait Has<'x, 'a>: Copy {} impl<'x, 'a> Has<'x, 'a> for sim_core::EngineView<'a> {} };
use sim_core::Membership as _;
const _: () = { fn f(v: &sim_core::Membership) { let sim_core::Membership { state: f0, role: f1, node: f2, .. } = v; let _: &&'static str = f0; let _: &Option<&'static str> = f1; let _: &Option<sim_core::model::ids::NodeId> = f2; } };
implements!(sim_core::Membership: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use sim_core::NamedAddress as _;
const _: () = { fn f(v: &sim_core::NamedAddress) { let sim_core::NamedAddress { address: f0, task: f1, host: f2 } = v; let _: &std::net::Ipv4Addr = f0; let _: &Option<sim_core::model::ids::TaskId> = f1; let _: &Option<sim_core::model::ids::HostId> = f2; } };
implements!(sim_core::NamedAddress: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use sim_core::RaftMember as _;
const _: () = { fn f(v: &sim_core::RaftMember) { let sim_core::RaftMember { host: f0, role: f1, term: f2, vote: f3, leader: f4, commit: f5, applied: f6, snapshot: f7, log_first: f8, log_tail: f9, voters: f10 } = v; let _: &sim_core::model::ids::HostId = f0; let _: &sim_core::model::fact::RaftRole = f1; let _: &u64 = f2; let _: &Option<sim_core::model::ids::HostId> = f3; let _: &Option<sim_core::model::ids::HostId> = f4; let _: &u64 = f5; let _: &u64 = f6; let _: &u64 = f7; let _: &u64 = f8; let _: &Vec<(u64, u64)> = f9; let _: &Vec<sim_core::model::ids::HostId> = f10; } };
implements!(sim_core::RaftMember: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::View as _;
const _: () = { fn f<'a>(a0: &sim_core::View<'a>) { let _: Option<&'a sim_core::model::journal::Journal> = <sim_core::View<'a>>::journal(a0); } };
const _: () = { fn f<'a>(a0: &sim_core::View<'a>, a1: sim_core::kernel::time::SimTime) { let _: Vec<sim_core::model::journal::Wait> = <sim_core::View<'a>>::missing_heartbeats(a0, a1); } };
const _: () = { fn f<'a>(a0: &sim_core::View<'a>, a1: &sim_core::model::spec::ContainerSpec, a2: sim_core::model::ids::HostId) { let _: bool = <sim_core::View<'a>>::has_health_check(a0, a1, a2); } };
const _: () = { fn f(a0: &sim_core::View<'_>, a1: sim_core::model::ids::HostId, a2: &str) { let _: Vec<sim_core::NamedAddress> = <sim_core::View<'_>>::resolve(a0, a1, a2); } };
const _: () = { fn f(a0: &sim_core::View<'_>) { let _: Vec<sim_core::RaftMember> = <sim_core::View<'_>>::raft_members(a0); } };
const _: () = { fn f(a0: &sim_core::View<'_>) { let _: Option<sim_core::model::ids::HostId> = <sim_core::View<'_>>::asked_manager(a0); } };
const _: () = { fn f(a0: &sim_core::View<'_>) { let _: Vec<sim_core::bench::NodeListing> = <sim_core::View<'_>>::node_listings(a0); } };
const _: () = { fn f(a0: &sim_core::View<'_>, a1: sim_core::model::ids::NodeId) { let _: Option<sim_core::bench::ManagerStatus> = <sim_core::View<'_>>::manager_status(a0, a1); } };
const _: () = { fn f(a0: &sim_core::View<'_>) { let _: Vec<sim_core::bench::ServiceListing> = <sim_core::View<'_>>::service_listings(a0); } };
const _: () = { fn f(a0: &sim_core::View<'_>, a1: sim_core::model::ids::ServiceId) { let _: Option<(u64, u64)> = <sim_core::View<'_>>::service_replicas(a0, a1); } };
const _: () = { fn f(a0: &sim_core::View<'_>, a1: sim_core::model::ids::ServiceId) { let _: Option<u64> = <sim_core::View<'_>>::completed_of_job(a0, a1); } };
const _: () = { fn f(a0: &sim_core::View<'_>, a1: sim_core::kernel::time::SimTime) { let _: String = <sim_core::View<'_>>::node_table(a0, a1); } };
const _: () = { fn f(a0: &sim_core::View<'_>, a1: sim_core::kernel::time::SimTime) { let _: String = <sim_core::View<'_>>::service_table(a0, a1); } };
const _: () = { fn f(a0: &sim_core::View<'_>, a1: &str, a2: sim_core::kernel::time::SimTime) { let _: String = <sim_core::View<'_>>::task_table(a0, a1, a2); } };
const _: () = { fn f(a0: &sim_core::View<'_>, a1: &str, a2: usize, a3: sim_core::kernel::time::SimTime) { let _: (String, usize) = <sim_core::View<'_>>::first_tasks(a0, a1, a2, a3); } };
const _: () = { fn f<'a>(a0: &sim_core::View<'a>) { let _: &'a sim_core::Volumes = <sim_core::View<'a>>::volumes(a0); } };
const _: () = { fn f<'a>(a0: &sim_core::View<'a>, a1: sim_core::model::ids::HostId) { let _: _ = <sim_core::View<'a>>::volumes_of_host(a0, a1); } };
const _: () = { fn f<'a>(a0: &sim_core::View<'a>) { let _: Option<(&'a sim_core::capture::Capture, &'a sim_core::traffic::Flows)> = <sim_core::View<'a>>::capture(a0); } };
const _: () = { fn f<'a>(a0: &sim_core::View<'a>) { let _: &'a sim_core::model::setup::Setup = <sim_core::View<'a>>::setup(a0); } };
const _: () = { fn f<'a>(a0: &sim_core::View<'a>) { let _: Option<&'a sim_core::model::setup::SwarmNetworking> = <sim_core::View<'a>>::networking(a0); } };
const _: () = { fn f<'a>(a0: &sim_core::View<'a>, a1: sim_core::model::fact::CommandId) { let _: &'a sim_core::model::details::CommandDetails = <sim_core::View<'a>>::command_details(a0, a1); } };
const _: () = { fn f<'a>(a0: &sim_core::View<'a>) { let _: u64 = <sim_core::View<'a>>::seed(a0); } };
const _: () = { fn f<'a>(a0: &sim_core::View<'a>) { let _: Option<&'a sim_core::bench::Store> = <sim_core::View<'a>>::store(a0); } };
const _: () = { fn f<'a>(a0: &sim_core::View<'a>) { let _: Option<u32> = <sim_core::View<'a>>::log(a0); } };
const _: () = { fn f<'a>(a0: &sim_core::View<'a>, a1: u32) { let _: Option<&'a sim_core::bench::Store> = <sim_core::View<'a>>::store_of(a0, a1); } };
const _: () = { fn f<'a>(a0: &sim_core::View<'a>) { let _: Option<sim_core::model::ids::HostId> = <sim_core::View<'a>>::leader(a0); } };
const _: () = { fn f<'a>(a0: &sim_core::View<'a>) { let _: Vec<Vec<sim_core::model::ids::HostId>> = <sim_core::View<'a>>::managers_of_other_swarms(a0); } };
const _: () = { fn f<'a>(a0: &sim_core::View<'a>, a1: sim_core::model::ids::HostId, a2: u16) { let _: Vec<sim_core::model::ids::TaskId> = <sim_core::View<'a>>::backends_of_port(a0, a1, a2); } };
const _: () = { fn f<'a>(a0: &sim_core::View<'a>, a1: sim_core::model::ids::HostId) { let _: bool = <sim_core::View<'a>>::is_silent(a0, a1); } };
const _: () = { fn f<'a>(a0: &sim_core::View<'a>, a1: sim_core::model::ids::HostId) { let _: bool = <sim_core::View<'a>>::considers_itself_gone(a0, a1); } };
const _: () = { fn f<'a>(a0: &sim_core::View<'a>, a1: sim_core::model::ids::HostId, a2: sim_core::model::ids::TaskId) { let _: bool = <sim_core::View<'a>>::runs_task(a0, a1, a2); } };
const _: () = { fn f<'a>(a0: &sim_core::View<'a>, a1: sim_core::model::ids::HostId, a2: &sim_core::model::task::Task, a3: &str) { let _: String = <sim_core::View<'a>>::expanded(a0, a1, a2, a3); } };
const _: () = { fn f<'a>(a0: &sim_core::View<'a>) { let _: _ = <sim_core::View<'a>>::tallies(a0); } };
const _: () = { fn f<'a>(a0: &sim_core::View<'a>, a1: sim_core::model::ids::TaskId, a2: sim_core::kernel::time::SimTime) { let _: Option<sim_core::model::explanation::Explanation> = <sim_core::View<'a>>::explain_now(a0, a1, a2); } };
const _: () = { fn f<'a>(a0: &sim_core::View<'a>, a1: sim_core::model::ids::TaskId, a2: sim_core::kernel::time::SimTime) { let _: Option<sim_core::model::explanation::PolicyExplanation> = <sim_core::View<'a>>::explain_policy_now(a0, a1, a2); } };
const _: () = { fn f<'a>(a0: &sim_core::View<'a>, a1: sim_core::model::ids::TaskId) { let _: bool = <sim_core::View<'a>>::has_given_up(a0, a1); } };
const _: () = { fn f<'a>(a0: &sim_core::View<'a>, a1: sim_core::model::ids::ServiceId) { let _: Option<sim_core::UpdateWaits> = <sim_core::View<'a>>::update_waits(a0, a1); } };
const _: () = { fn f<'a>(a0: &sim_core::View<'a>, a1: sim_core::model::ids::TaskId) { let _: Option<sim_core::StartWaits> = <sim_core::View<'a>>::start_waits(a0, a1); } };
const _: () = { fn f<'a>(a0: &sim_core::View<'a>, a1: sim_core::model::ids::TaskId) { let _: Option<sim_core::RestartRefusal> = <sim_core::View<'a>>::restart_refusal(a0, a1); } };
const _: () = { fn f<'a>(a0: &sim_core::View<'a>) { let _: usize = <sim_core::View<'a>>::running_managers(a0); } };
const _: () = { fn f<'a>(a0: &sim_core::View<'a>, a1: sim_core::model::ids::HostId) { let _: Option<sim_core::model::ids::NodeId> = <sim_core::View<'a>>::node_of_host(a0, a1); } };
const _: () = { fn f<'a>(a0: &sim_core::View<'a>, a1: sim_core::model::ids::HostId) { let _: &'a str = <sim_core::View<'a>>::host_name(a0, a1); } };
const _: () = { fn f<'a>(a0: &sim_core::View<'a>, a1: sim_core::model::ids::ServiceId) { let _: usize = <sim_core::View<'a>>::running_of_service(a0, a1); } };
const _: () = { fn f<'a>(a0: &sim_core::View<'a>, a1: sim_core::model::ids::NodeId) { let _: usize = <sim_core::View<'a>>::running_of_node(a0, a1); } };
const _: () = { fn f<'a>(a0: &sim_core::View<'a>, a1: sim_core::model::ids::TaskId) { let _: Option<String> = <sim_core::View<'a>>::task_name(a0, a1); } };
const _: () = { fn f<'a>(a0: &sim_core::View<'a>) { let _: u64 = <sim_core::View<'a>>::commit_index(a0); } };
const _: () = { fn f<'a>(a0: &sim_core::View<'a>) { let _: Vec<u64> = <sim_core::View<'a>>::applied_indexes(a0); } };
const _: () = { fn f<'a>(a0: &sim_core::View<'a>) { let _: u64 = <sim_core::View<'a>>::messages(a0); } };
const _: () = { trait Has<'x, 'a>: Send {} impl<'x, 'a> Has<'x, 'a> for sim_core::View<'a> {} };
const _: () = { trait Has<'x, 'a>: Sync {} impl<'x, 'a> Has<'x, 'a> for sim_core::View<'a> {} };
const _: () = { trait Has<'x, 'a>: Unpin {} impl<'x, 'a> Has<'x, 'a> for sim_core::View<'a> {} };
const _: () = { trait Has<'x, 'a>: Clone {} impl<'x, 'a> Has<'x, 'a> for sim_core::View<'a> {} };
const _: () = { trait Has<'x, 'a>: Copy {} impl<'x, 'a> Has<'x, 'a> for sim_core::View<'a> {} };
use sim_core::RestartRefusal as _;
const _: () = { fn f(v: &sim_core::RestartRefusal) { match v {
    sim_core::RestartRefusal::Never {  } => {  }
    sim_core::RestartRefusal::OnlyFailures {  } => {  }
    sim_core::RestartRefusal::JobDone {  } => {  }
    sim_core::RestartRefusal::AttemptsUsed { used: f0, allowed: f1, window: f2 } => { let _: &u64 = f0; let _: &u64 = f1; let _: &Option<sim_core::kernel::time::SimDuration> = f2; }
} } };
implements!(sim_core::RestartRefusal: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use sim_core::StartWaits as _;
const _: () = { fn f(v: &sim_core::StartWaits) { let sim_core::StartWaits { delay_until: f0, for_stop: f1 } = v; let _: &Option<sim_core::kernel::time::SimTime> = f0; let _: &Option<(sim_core::model::ids::TaskId, sim_core::kernel::time::SimTime)> = f1; } };
implements!(sim_core::StartWaits: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use sim_core::SlotWaits as _;
const _: () = { fn f(v: &sim_core::SlotWaits) { match v {
    sim_core::SlotWaits::Write {  } => {  }
    sim_core::SlotWaits::Start { task: f0, waits: f1 } => { let _: &sim_core::model::ids::TaskId = f0; let _: &Option<sim_core::StartWaits> = f1; }
    sim_core::SlotWaits::Run { task: f0 } => { let _: &sim_core::model::ids::TaskId = f0; }
    sim_core::SlotWaits::Delay { until: f0 } => { let _: &sim_core::kernel::time::SimTime = f0; }
} } };
implements!(sim_core::SlotWaits: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use sim_core::UpdatePhase as _;
const _: () = { fn f(v: &sim_core::UpdatePhase) { match v {
    sim_core::UpdatePhase::Writing {  } => {  }
    sim_core::UpdatePhase::Dispatching {  } => {  }
    sim_core::UpdatePhase::Draining {  } => {  }
    sim_core::UpdatePhase::Monitoring { until: f0 } => { let _: &sim_core::kernel::time::SimTime = f0; }
} } };
implements!(sim_core::UpdatePhase: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use sim_core::UpdateWaits as _;
const _: () = { fn f(v: &sim_core::UpdateWaits) { let sim_core::UpdateWaits { service: f0, phase: f1, slots: f2, slots_done: f3, failures: f4, workers: f5 } = v; let _: &sim_core::model::ids::ServiceId = f0; let _: &sim_core::UpdatePhase = f1; let _: &u64 = f2; let _: &u64 = f3; let _: &u64 = f4; let _: &Vec<sim_core::SlotWaits> = f5; } };
implements!(sim_core::UpdateWaits: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::capture as _;
use sim_core::capture::EntryContent as _;
const _: () = { fn f(v: &sim_core::capture::EntryContent) { match v {
    sim_core::capture::EntryContent::Empty {  } => {  }
    sim_core::capture::EntryContent::Changes { 0: f0 } => { let _: &std::sync::Arc<sim_core::bench::ChangeSet> = f0; }
    sim_core::capture::EntryContent::Adds { 0: f0 } => { let _: &sim_core::model::ids::HostId = f0; }
    sim_core::capture::EntryContent::Removes { 0: f0 } => { let _: &Option<sim_core::model::ids::HostId> = f0; }
    sim_core::capture::EntryContent::Updates { 0: f0 } => { let _: &sim_core::model::ids::HostId = f0; }
} } };
implements!(sim_core::capture::EntryContent: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
use sim_core::capture::Fate as _;
const _: () = { fn f(v: &sim_core::capture::Fate) { match v {
    sim_core::capture::Fate::Missing {  } => {  }
    sim_core::capture::Fate::Unsent {  } => {  }
    sim_core::capture::Fate::Handled {  } => {  }
    sim_core::capture::Fate::Stale {  } => {  }
    sim_core::capture::Fate::InLease {  } => {  }
    sim_core::capture::Fate::Unverified {  } => {  }
    sim_core::capture::Fate::Refused {  } => {  }
} } };
implements!(sim_core::capture::Fate: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use sim_core::capture::LogEntry as _;
const _: () = { fn f(v: &sim_core::capture::LogEntry) { let sim_core::capture::LogEntry { at: f0, host: f1, previous_term: f2, content: f3, .. } = v; let _: &sim_core::kernel::time::SimTime = f0; let _: &sim_core::model::ids::HostId = f1; let _: &u64 = f2; let _: &sim_core::capture::EntryContent = f3; } };
implements!(sim_core::capture::LogEntry: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
use sim_core::capture::LogState as _;
const _: () = { fn f(v: &sim_core::capture::LogState) { let sim_core::capture::LogState { log: f0, last: f1, stored: f2, commit: f3, snapshot: f4, .. } = v; let _: &u32 = f0; let _: &sim_core::capture::Position = f1; let _: &sim_core::capture::Position = f2; let _: &u64 = f3; let _: &u64 = f4; } };
implements!(sim_core::capture::LogState: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use sim_core::capture::ManagerState as _;
const _: () = { fn f(v: &sim_core::capture::ManagerState) { let sim_core::capture::ManagerState { role: f0, term: f1, vote: f2, leader: f3, voters: f4, ballots: f5, .. } = v; let _: &sim_core::model::fact::RaftRole = f0; let _: &u64 = f1; let _: &Option<sim_core::model::ids::HostId> = f2; let _: &Option<sim_core::model::ids::HostId> = f3; let _: &Vec<sim_core::model::ids::HostId> = f4; let _: &Vec<(sim_core::model::ids::HostId, bool)> = f5; } };
implements!(sim_core::capture::ManagerState: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::capture::MessageBody as _;
const _: () = { fn f(v: &sim_core::capture::MessageBody) { match v {
    sim_core::capture::MessageBody::Vote { last: f0 } => { let _: &u64 = f0; }
    sim_core::capture::MessageBody::Ballot { granted: f0 } => { let _: &bool = f0; }
    sim_core::capture::MessageBody::Append { previous: f0, count: f1, commit: f2 } => { let _: &u64 = f0; let _: &u64 = f1; let _: &u64 = f2; }
    sim_core::capture::MessageBody::Accepted { index: f0 } => { let _: &u64 = f0; }
    sim_core::capture::MessageBody::Rejected { index: f0 } => { let _: &u64 = f0; }
    sim_core::capture::MessageBody::Heartbeat { commit: f0 } => { let _: &u64 = f0; }
    sim_core::capture::MessageBody::Snapshot { last: f0 } => { let _: &u64 = f0; }
    sim_core::capture::MessageBody::TimeoutNow {  } => {  }
} } };
const _: () = { fn f(a0: sim_core::capture::MessageBody) { let _: bool = <sim_core::capture::MessageBody>::is_about_leadership(a0); } };
implements!(sim_core::capture::MessageBody: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use sim_core::capture::Position as _;
const _: () = { fn f(v: &sim_core::capture::Position) { let sim_core::capture::Position { index: f0, term: f1, .. } = v; let _: &u64 = f0; let _: &u64 = f1; } };
implements!(sim_core::capture::Position: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq + PartialOrd + Ord);
use sim_core::capture::RaftCapture as _;
const _: () = { fn f(v: &sim_core::capture::RaftCapture) { let sim_core::capture::RaftCapture { managers: f0, logs: f1, entries: f2, .. } = v; let _: &sim_core::capture::Timeline<sim_core::model::ids::HostId, sim_core::capture::ManagerState> = f0; let _: &sim_core::capture::Timeline<sim_core::model::ids::HostId, sim_core::capture::LogState> = f1; let _: &sim_core::kernel::sorted::SortedMap<(u32, sim_core::capture::Position), sim_core::capture::LogEntry> = f2; } };
const _: () = { fn f(a0: &sim_core::capture::RaftCapture) { let _: _ = <sim_core::capture::RaftCapture>::messages(a0); } };
const _: () = { fn f(a0: &sim_core::capture::RaftCapture) { let _: [sim_core::kernel::time::SimTime; 2] = <sim_core::capture::RaftCapture>::messages_since(a0); } };
const _: () = { fn f(a0: &sim_core::capture::RaftCapture) { let _: _ = <sim_core::capture::RaftCapture>::timers(a0); } };
implements!(sim_core::capture::RaftCapture: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default);
use sim_core::capture::RaftMessage as _;
const _: () = { fn f(v: &sim_core::capture::RaftMessage) { let sim_core::capture::RaftMessage { sent: f0, arrived: f1, from: f2, to: f3, term: f4, body: f5, fate: f6, .. } = v; let _: &sim_core::kernel::time::SimTime = f0; let _: &Option<sim_core::kernel::time::SimTime> = f1; let _: &sim_core::model::ids::HostId = f2; let _: &sim_core::model::ids::HostId = f3; let _: &u64 = f4; let _: &sim_core::capture::MessageBody = f5; let _: &sim_core::capture::Fate = f6; } };
implements!(sim_core::capture::RaftMessage: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use sim_core::capture::TimerRun as _;
const _: () = { fn f(v: &sim_core::capture::TimerRun) { let sim_core::capture::TimerRun { host: f0, set: f1, fires: f2, length: f3, every: f4, repeats: f5, .. } = v; let _: &sim_core::model::ids::HostId = f0; let _: &sim_core::kernel::time::SimTime = f1; let _: &sim_core::kernel::time::SimTime = f2; let _: &sim_core::kernel::time::SimDuration = f3; let _: &sim_core::kernel::time::SimDuration = f4; let _: &u64 = f5; } };
implements!(sim_core::capture::TimerRun: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use sim_core::capture::Timeline as _;
const _: () = { fn f<K: Copy + Ord, V: Clone + PartialEq>(a0: &sim_core::capture::Timeline<K, V>) { let _: sim_core::kernel::time::SimTime = <sim_core::capture::Timeline<K, V>>::since(a0); } };
const _: () = { fn f<K: Copy + Ord, V: Clone + PartialEq>(a0: &sim_core::capture::Timeline<K, V>) { let _: _ = <sim_core::capture::Timeline<K, V>>::iter(a0); } };
const _: () = { trait Has<'x, K: Clone, V: Clone>: Clone {} impl<'x, K: Clone, V: Clone> Has<'x, K, V> for sim_core::capture::Timeline<K, V> {} };
const _: () = { trait Has<'x, K: std::fmt::Debug, V: std::fmt::Debug>: std::fmt::Debug {} impl<'x, K: std::fmt::Debug, V: std::fmt::Debug> Has<'x, K, V> for sim_core::capture::Timeline<K, V> {} };
const _: () = { trait Has<'x, K, V>: Default {} impl<'x, K, V> Has<'x, K, V> for sim_core::capture::Timeline<K, V> {} };
use sim_core::capture::ListedRoute as _;
use sim_core::capture::ListedUpstream as _;
use sim_core::capture::ChangeSet as _;
use sim_core::capture::Delta as _;
use sim_core::capture::ObjectChange as _;
use sim_core::capture::Capture as _;
const _: () = { fn f(v: &sim_core::capture::Capture) { let sim_core::capture::Capture { raft: f0, hosts: f1, links: f2, services: f3, routes: f4, addresses: f5, .. } = v; let _: &sim_core::capture::RaftCapture = f0; let _: &sim_core::capture::Timeline<sim_core::model::ids::HostId, sim_core::capture::HostState> = f1; let _: &sim_core::capture::Timeline<(sim_core::model::fault::Place, sim_core::model::fault::Place), sim_core::capture::LinkFaults> = f2; let _: &sim_core::capture::Timeline<sim_core::model::ids::ServiceId, sim_core::capture::ServiceAccess> = f3; let _: &sim_core::capture::Timeline<sim_core::model::ids::TaskId, Vec<sim_core::proxy::ListedRoute>> = f4; let _: &sim_core::kernel::sorted::SortedMap<sim_core::model::ids::TaskId, Vec<(sim_core::model::ids::NetworkId, std::net::Ipv4Addr)>> = f5; } };
implements!(sim_core::capture::Capture: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default);
use sim_core::capture::HostCondition as _;
const _: () = { fn f(v: &sim_core::capture::HostCondition) { match v {
    sim_core::capture::HostCondition::Runs {  } => {  }
    sim_core::capture::HostCondition::NoPower {  } => {  }
    sim_core::capture::HostCondition::EngineDown {  } => {  }
    sim_core::capture::HostCondition::Frozen {  } => {  }
} } };
implements!(sim_core::capture::HostCondition: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use sim_core::capture::HostState as _;
const _: () = { fn f(v: &sim_core::capture::HostState) { let sim_core::capture::HostState { condition: f0, process: f1, address: f2, is_member: f3, data_port: f4, .. } = v; let _: &sim_core::capture::HostCondition = f0; let _: &u32 = f1; let _: &std::net::IpAddr = f2; let _: &bool = f3; let _: &u16 = f4; } };
implements!(sim_core::capture::HostState: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use sim_core::capture::LinkFaults as _;
const _: () = { fn f(v: &sim_core::capture::LinkFaults) { let sim_core::capture::LinkFaults { is_cut: f0, closed: f1, slow: f2, loss: f3, gossip_loss: f4, dropped: f5, .. } = v; let _: &bool = f0; let _: &[bool; 3] = f1; let _: &sim_core::kernel::time::SimDuration = f2; let _: &sim_core::kernel::random::Ppm = f3; let _: &sim_core::kernel::random::Ppm = f4; let _: &Vec<sim_core::model::extended_fault::Packets> = f5; } };
implements!(sim_core::capture::LinkFaults: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
use sim_core::capture::ServiceAccess as _;
const _: () = { fn f(v: &sim_core::capture::ServiceAccess) { let sim_core::capture::ServiceAccess { endpoint: f0, networks: f1, .. } = v; let _: &Option<std::sync::Arc<sim_core::model::network::Endpoint>> = f0; let _: &Vec<sim_core::model::ids::NetworkId> = f1; } };
implements!(sim_core::capture::ServiceAccess: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::Keep as _;
use sim_core::Recorder as _;
use sim_core::Recording as _;
use sim_core::NoObserver as _;
use sim_core::Observer as _;
use sim_core::Simulation as _;
use sim_core::Violation as _;
use sim_core::AddressUse as _;
const _: () = { fn f(v: &sim_core::AddressUse) { let sim_core::AddressUse { usable: f0, nodes: f1, virtual_ips: f2, tasks: f3, .. } = v; let _: &u64 = f0; let _: &u64 = f1; let _: &u64 = f2; let _: &u64 = f3; } };
const _: () = { fn f(a0: sim_core::AddressUse) { let _: bool = <sim_core::AddressUse>::is_full(a0); } };
implements!(sim_core::AddressUse: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use sim_core::Store as _;
use sim_core::DataNote as _;
const _: () = { fn f(v: &sim_core::DataNote) { let sim_core::DataNote { time: f0, fact: f1, certainty: f2, .. } = v; let _: &sim_core::kernel::time::SimTime = f0; let _: &sim_core::model::fact::DataFact = f1; let _: &sim_core::model::volume::DataCertainty = f2; } };
implements!(sim_core::DataNote: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use sim_core::ReplicaData as _;
const _: () = { fn f<'a>(v: &sim_core::ReplicaData<'a>) { let sim_core::ReplicaData { service: f0, task: f1, copy: f2, state: f3, left: f4, certainty: f5, .. } = v; let _: &&'a str = f0; let _: &sim_core::model::ids::TaskId = f1; let _: &&'a sim_core::model::volume::DataCopy = f2; let _: &sim_core::model::volume::DataState = f3; let _: &Vec<&'a sim_core::model::volume::DataCopy> = f4; let _: &sim_core::model::volume::DataCertainty = f5; } };
const _: () = { trait Has<'x, 'a>: Send {} impl<'x, 'a> Has<'x, 'a> for sim_core::ReplicaData<'a> {} };
const _: () = { trait Has<'x, 'a>: Sync {} impl<'x, 'a> Has<'x, 'a> for sim_core::ReplicaData<'a> {} };
const _: () = { trait Has<'x, 'a>: Unpin {} impl<'x, 'a> Has<'x, 'a> for sim_core::ReplicaData<'a> {} };
const _: () = { trait Has<'x, 'a>: std::panic::UnwindSafe {} impl<'x, 'a> Has<'x, 'a> for sim_core::ReplicaData<'a> {} };
const _: () = { trait Has<'x, 'a>: std::panic::RefUnwindSafe {} impl<'x, 'a> Has<'x, 'a> for sim_core::ReplicaData<'a> {} };
const _: () = { trait Has<'x, 'a>: Clone {} impl<'x, 'a> Has<'x, 'a> for sim_core::ReplicaData<'a> {} };
const _: () = { trait Has<'x, 'a>: std::fmt::Debug {} impl<'x, 'a> Has<'x, 'a> for sim_core::ReplicaData<'a> {} };
const _: () = { trait Has<'x, 'a>: PartialEq {} impl<'x, 'a> Has<'x, 'a> for sim_core::ReplicaData<'a> {} };
const _: () = { trait Has<'x, 'a>: Eq {} impl<'x, 'a> Has<'x, 'a> for sim_core::ReplicaData<'a> {} };
use sim_core::Volumes as _;
const _: () = { fn f(a0: &sim_core::Volumes, a1: sim_core::model::ids::TaskId, a2: &str) { let _: Option<sim_core::model::volume::DataCopy> = <sim_core::Volumes>::copy_at(a0, a1, a2); } };
const _: () = { fn f(a0: &sim_core::Volumes) { let _: _ = <sim_core::Volumes>::replicas(a0); } };
const _: () = { fn f<'a>(a0: &'a sim_core::Volumes, a1: &'a str) { let _: _ = <sim_core::Volumes>::replicas_of(a0, a1); } };
const _: () = { fn f(a0: &sim_core::Volumes, a1: &str) { let _: Option<sim_core::model::volume::DataState> = <sim_core::Volumes>::state_of(a0, a1); } };
const _: () = { fn f(a0: &sim_core::Volumes) { let _: &[sim_core::DataNote] = <sim_core::Volumes>::notes(a0); } };
implements!(sim_core::Volumes: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + sim_core::kernel::digest::StateDigest);
use sim_core::cannot_hold_data as _;
const _: () = { fn f(a0: &str) { let _: bool = sim_core::cannot_hold_data(a0); } };
