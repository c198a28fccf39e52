//! Properties of the scheduler that hold in every cluster: strategies and checks for proptest.
//!
//! With the feature `proptest`, other crates can write their own property tests. Strategies generate
//! [`Scene`]s, small random clusters with a list of events. [`always`] plays one on a bench and checks the
//! store after every event. The other checks of this module go further.
//!
//! - [`is_sound`]: no task is placed on a node that fails a filter at that moment, so nothing is given away
//!   twice. This holds for every ranking.
//! - [`nothing_is_spent_twice`], [`host_ports_are_unique`], [`limits_of_replicas_are_kept`]: the same,
//!   recounted from any store whose tasks were placed by the scheduler.
//! - [`never_moves_a_task`]: a task stays on its node.
//! - [`spreads_evenly`]: tasks are spread as evenly as module `spread` guarantees.
//! - [`agrees_with_reference`]: every write matches that of a slow scheduler that is written rule by rule. It
//!   breaks ties with the same random numbers, so that only ties can differ between seeds.
//! - [`does_not_depend_on_the_seed`]: without random ties, the seed changes nothing.
//!
//! These functions judge SwarmKit's scheduler. [`SchedulerUnderTest`] has the same checks for a placement policy.
mod holdings;
mod player;
mod reference;
mod scene;
mod spread;
mod under_test;
mod words;

use proptest::prelude::*;

pub use self::holdings::{host_ports_are_unique, limits_of_replicas_are_kept, nothing_is_spent_twice};
use self::player::play;
pub use self::scene::{
    Scene, SceneEvent, SceneNode, SceneService, events, nodes, roomy_scenes, scenes, scenes_from_nothing,
    services,
};
pub use self::under_test::SchedulerUnderTest;
use super::{LoopSettings, Store};

/// Plays a scene, and checks the store at the start and after each event, once the scheduler has nothing left to do.
///
/// # Errors
/// The first error of `check`.
pub fn always(
    scene: &Scene,
    settings: &LoopSettings,
    check: impl FnMut(&Store) -> Result<(), TestCaseError>,
) -> Result<(), TestCaseError> {
    SchedulerUnderTest::swarmkit().settings(settings).always(scene, check)
}

/// Checks that no task is placed on a node that fails a filter at that moment.
///
/// # Errors
/// The first such placement.
pub fn is_sound(scene: &Scene, settings: &LoopSettings) -> Result<(), TestCaseError> {
    SchedulerUnderTest::swarmkit().settings(settings).is_sound(scene)
}

/// Checks that a task keeps its node.
///
/// # Errors
/// The first task that moves.
pub fn never_moves_a_task(scene: &Scene, settings: &LoopSettings) -> Result<(), TestCaseError> {
    SchedulerUnderTest::swarmkit().settings(settings).never_moves_a_task(scene)
}

/// Checks that tasks are spread as evenly as the rules guarantee. Scenes for which they guarantee nothing
/// always pass; [`roomy_scenes`] are those for which they do.
///
/// # Errors
/// The first service whose tasks are not.
pub fn spreads_evenly(scene: &Scene, settings: &LoopSettings) -> Result<(), TestCaseError> {
    SchedulerUnderTest::swarmkit().settings(settings).spreads_evenly(scene)
}

/// Checks that the scheduler makes the same writes as the reference, in the same order.
///
/// # Errors
/// The first difference.
pub fn agrees_with_reference(scene: &Scene, settings: &LoopSettings) -> Result<(), TestCaseError> {
    play(scene, &SchedulerUnderTest::swarmkit().settings(settings), |reference, asks_for_tick, passes| {
        let mut expected = Vec::new();
        let mut tick_required = asks_for_tick;
        // Every commit leads to another pass. A refusal that is written also requests another tick.
        for _ in 0..=passes.len() {
            let mut writes = reference.confirm();
            let placed = if tick_required { reference.tick() } else { Vec::new() };
            tick_required = placed.iter().any(|write| write.result.is_err());
            writes.extend(placed);
            if writes.is_empty() {
                break;
            }
            expected.push(writes);
        }
        prop_assert_eq!(passes, &expected[..]);
        Ok(())
    })
}

/// Checks that two seeds give the same decisions, if ties are not broken at random.
///
/// # Errors
/// The first event after which the stores differ.
pub fn does_not_depend_on_the_seed(scene: &Scene, seeds: [u64; 2]) -> Result<(), TestCaseError> {
    let [first, second] = seeds.map(|seed| {
        let mut sums = Vec::new();
        let settings = LoopSettings { seed, ..LoopSettings::default() };
        let played = always(scene, &settings, |store| {
            sums.push(store.sum());
            Ok(())
        });
        played.map(|()| sums)
    });
    prop_assert_eq!(first?, second?);
    Ok(())
}

#[cfg(test)]
mod tests;
