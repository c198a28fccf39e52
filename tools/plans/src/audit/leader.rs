//! The loss of the leader, for the services that may have a task there although the assumed cluster has none.
//!
//! These trials add no rows. They give the rows of a lost node their worst case, and name the services that a lost quorum stops.
use from_stack::trial::in_parallel;
use scenarios::known_images::ImagesFile;
use sim_core::kernel::SortedSet;

use super::events::{Event, Kind};
use super::harm::{self, Case, Cause};
use super::model::{Model, Site};
use super::placement::Placement;
use super::rows::{Family, Row};
use super::{Trials, trial};

/// The most placements that are tried. One is enough unless reservations or host ports keep services apart.
const PLACEMENTS_MAX: usize = 8;

impl Trials<'_> {
    /// Loses the leader in other placements, until each service that may be there has been. Returns the cases of these services.
    pub(super) fn add_leader_losses(&mut self, images: Option<&ImagesFile>) -> Vec<Case> {
        let model = self.model;
        let placements = self.placements_on_leader();
        let loss = Event { hosts: Vec::from_iter(model.leader.clone()), ..Event::of(Kind::Loss) };
        let results = in_parallel(placements, self.meter, |(placement, moved)| {
            let (other, moved) = model_with(model, &placement, moved, images)?;
            let outcome = trial::run(&other, &other.base, &loss);
            Some((other, moved, outcome))
        });
        let mut cases = Vec::new();
        for (other, moved, outcome) in results.into_iter().flatten() {
            let event = Event { placement: Some(self.placements.len()), ..loss.clone() };
            let all = harm::cases(&other, self.events.len(), &event, &outcome).into_iter();
            cases.extend(all.filter(|case| case.service.as_ref().is_some_and(|name| moved.contains(name))));
            self.untried_on_leader.retain(|name| !moved.contains(name));
            self.placements.push(other);
            self.events.push(event);
            self.outcomes.push(outcome);
        }
        cases
    }

    /// Placements that give the leader a task of each service that it can run and has none of, each with those services. Notes the
    /// services as untried.
    fn placements_on_leader(&mut self) -> Vec<(Placement, SortedSet<String>)> {
        let model = self.model;
        let (Some(placer), Some(leader)) = (&model.input.placer, &model.leader) else { return Vec::new() };
        // Each placement is a cluster of its own, which a spent budget does not afford.
        let most = if self.events.iter().any(|event| event.omits_users) { 1 } else { PLACEMENTS_MAX };
        let mut placements = Vec::new();
        // A proxy that is lost hides what happens behind it, so proxies and other services are not moved together.
        for of_proxies in [true, false] {
            let mut waiting = SortedSet::new();
            for (name, service) in &model.services {
                let may_move = service.eligible.contains(leader) && !service.hosts.contains(leader);
                if service.is_judged && service.is_proxy == of_proxies && may_move {
                    waiting.insert(name.clone());
                }
            }
            self.untried_on_leader.extend(waiting.iter().cloned());
            while !waiting.is_empty() && placements.len() < most {
                let Some(placement) = placer.on_leader(&waiting) else { break };
                let mut moved = waiting.clone();
                moved.retain(|name| placement.hosts(name).contains(leader));
                if moved.is_empty() {
                    break;
                }
                waiting.retain(|name| !moved.contains(name));
                placements.push((placement, moved));
            }
        }
        placements
    }
}

/// The model with another placement, and the moved services that do run on its leader. None if its sites differ.
fn model_with(
    model: &Model,
    placement: &Placement,
    mut moved: SortedSet<String>,
    images: Option<&ImagesFile>,
) -> Option<(Model, SortedSet<String>)> {
    let mut input = model.input.clone();
    input.dump.tasks = placement.tasks(&input.dump.services);
    let other = Model::build(input, images, Some(model)).ok()?;
    let leader = model.leader.as_ref()?;
    moved.retain(|name| other.is_judged(name) && other.services[name].hosts.contains(leader));
    let has_same_sites = other.sites.iter().map(Site::name).eq(model.sites.iter().map(Site::name));
    (has_same_sites && other.leader == model.leader).then_some((other, moved))
}

/// Adds each case on the leader to the row that has the same harm on another node, or to that of the lost quorum.
pub(super) fn add_to_rows(rows: &mut [Row], cases: Vec<Case>) {
    for case in cases {
        let is_alike = |other: &Case| {
            (&other.service, &other.lost_node) == (&case.service, &case.lost_node)
                && other.harm.class() == case.harm.class()
        };
        let fits = |row: &&mut Row| {
            row.family == Family::Node
                && row.cause == case.cause
                && (case.cause == Cause::NoQuorum || row.cases.iter().any(is_alike))
        };
        if let Some(row) = rows.iter_mut().find(fits) {
            let position =
                row.cases.iter().position(|other| other.harm < case.harm).unwrap_or(row.cases.len());
            row.cases.insert(position, case);
        }
    }
}
