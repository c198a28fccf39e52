//! The checks that play a scene, for a scheduler with any settings and any placement policy.
use std::collections::BTreeMap;

use proptest::prelude::*;

use super::player::{Player, play};
use super::words::{self, FILTERS, ensure, scene_node};
use super::{Scene, spread};
use crate::bench::{LoopSettings, Store};
use crate::model::{NodeId, TaskId};
use crate::policy::SharedPolicy;

/// The scheduler that the checks judge: SwarmKit's by default, or one with a placement policy.
#[derive(Clone, Debug, Default)]
pub struct SchedulerUnderTest {
    pub(super) settings: LoopSettings,
    pub(super) policy: Option<SharedPolicy>,
}

impl SchedulerUnderTest {
    /// SwarmKit's scheduler, with ties broken by id.
    #[must_use]
    pub fn swarmkit() -> Self {
        Self::default()
    }

    /// The scheduler with a placement policy, with ties broken by id.
    #[must_use]
    pub fn with_policy(policy: impl Into<SharedPolicy>) -> Self {
        SchedulerUnderTest { policy: Some(policy.into()), ..Self::default() }
    }

    /// Breaks ties at random, with this seed.
    #[must_use]
    pub fn seeded_ties(mut self, seed: u64) -> Self {
        (self.settings.seed, self.settings.seeded_ties) = (seed, true);
        self
    }

    /// Replaces all settings. A policy takes precedence over their `strategy`.
    #[must_use]
    pub fn settings(self, settings: &LoopSettings) -> Self {
        SchedulerUnderTest { settings: settings.clone(), ..self }
    }

    /// Plays a scene, and checks the store at the start and after each event, once the scheduler has nothing left to do.
    ///
    /// # Errors
    /// The first error of `check`.
    pub fn always(
        &self,
        scene: &Scene,
        mut check: impl FnMut(&Store) -> Result<(), TestCaseError>,
    ) -> Result<(), TestCaseError> {
        let mut player = Player::new(scene, self);
        player.run_until_idle();
        check(player.store())?;
        for event in &scene.events {
            if player.happens(*event).is_some() {
                player.run_until_idle();
                check(player.store())?;
            }
        }
        Ok(())
    }

    /// Checks that no task is placed on a node that fails one of SwarmKit's filters at that moment. A policy can only fail
    /// this check if it replaces a filter.
    ///
    /// # Errors
    /// The first such placement.
    pub fn is_sound(&self, scene: &Scene) -> Result<(), TestCaseError> {
        play(scene, self, |reference, _, passes| {
            for write in passes.iter().flatten() {
                let task = reference.task(write.task).clone();
                if let Ok(node) = write.result
                    && let Some(filter) = reference.fails(node, task.service)
                {
                    let (service, wants) = (task.service, reference.services[task.service]);
                    return Err(TestCaseError::fail(format!(
                        "a task of services[{service}] goes to {}, which fails the filter \"{}\"
\
                         the node has {} tasks, and is {:?}
the service is {wants:?}",
                        scene_node(node),
                        FILTERS[filter],
                        reference.on(node).count(),
                        reference.nodes[&node],
                    )));
                }
                reference.apply(write);
            }
            Ok(())
        })
    }

    /// Checks that a task is refused only if no node passes SwarmKit's filters at that moment. A policy fails this check if
    /// its filter leaves a task waiting although there is room for it.
    ///
    /// # Errors
    /// The first such refusal.
    pub fn refuses_only_without_room(&self, scene: &Scene) -> Result<(), TestCaseError> {
        play(scene, self, |reference, _, passes| {
            for write in passes.iter().flatten() {
                let task = reference.task(write.task).clone();
                if let Err(error) = &write.result {
                    let is_allowed = |node: &&NodeId| task.node.is_none_or(|assigned| assigned == **node);
                    let mut allowed = reference.nodes.keys().filter(is_allowed);
                    if let Some(node) = allowed.find(|node| reference.fails(**node, task.service).is_none()) {
                        let (service, node) = (task.service, scene_node(*node));
                        return Err(TestCaseError::fail(format!(
                            "a task of services[{service}] waits although {node} has room: {error}"
                        )));
                    }
                }
                reference.apply(write);
            }
            Ok(())
        })
    }

    /// Checks that a task keeps its node.
    ///
    /// # Errors
    /// The first task that moves.
    pub fn never_moves_a_task(&self, scene: &Scene) -> Result<(), TestCaseError> {
        let mut nodes: BTreeMap<TaskId, NodeId> = BTreeMap::new();
        self.always(scene, |store| {
            for task in store.tasks() {
                let first = nodes.get(&task.id).copied();
                ensure(first.is_none() || task.node == first, || {
                    let [from, to] =
                        [first, task.node].map(|node| node.map_or("no node".to_owned(), scene_node));
                    format!("a task of {} has moved from {from} to {to}", words::service(store, task.service))
                })?;
                nodes.extend(task.node.map(|node| (task.id, node)));
            }
            Ok(())
        })
    }

    /// Checks that tasks are spread as evenly as SwarmKit guarantees. Scenes for which it guarantees nothing always pass;
    /// [`roomy_scenes`](super::roomy_scenes) are those for which it does.
    ///
    /// # Errors
    /// The first service whose tasks are not.
    pub fn spreads_evenly(&self, scene: &Scene) -> Result<(), TestCaseError> {
        play(scene, self, |reference, _, passes| {
            for writes in passes {
                // Tasks that were created with a node come first, and the scheduler does not choose their node.
                let (preassigned, chosen): (Vec<_>, Vec<_>) =
                    writes.iter().partition(|write| reference.task(write.task).preassigned);
                preassigned.into_iter().for_each(|write| reference.apply(write));
                let before = reference.clone();
                chosen.into_iter().for_each(|write| reference.apply(write));
                (0..before.services.len())
                    .try_for_each(|service| spread::is_bounded(&before, reference, service))?;
            }
            Ok(())
        })
    }
}
