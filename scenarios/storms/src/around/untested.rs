//! What a search around a scenario has not tested: the situations that no case has reached, and the parts of its file.
use reports::analysis::untested::{Untested, UntestedKind};
use sim_core::kernel::SortedSet;

use super::base::{Base, Properties};
use super::exercise::Gap;
use super::kinds::StepKind;
use super::search::Report;
use super::step::exact_seconds;
use super::tally::entry;

/// The list of a search. It qualifies what has held, so it is empty if every property is broken.
#[must_use]
pub fn untested(base: &Base, report: &Report, has_policy: bool) -> Vec<Untested> {
    if let Some(controllers) = &report.controllers {
        return controllers.untested.clone();
    }
    let found = report.found.iter().flat_map(|finding| &finding.broken);
    let broken: SortedSet<usize> = found.chain(&report.broken_anyway).copied().collect();
    if !broken.is_empty() && broken.len() + base.goals().count() == base.property_count() {
        return Vec::new();
    }
    let mut list = report.tally.unreached(&wanted_kinds(base), has_policy);
    if base.properties == Properties::Survival && base.survival.is_empty() {
        let fix =
            "Jobs, programs that end and services without replicas are not checked: add a claim about them.";
        list.push(entry(UntestedKind::Service, "", "no service has to survive", fix));
    }
    let gaps = report.tally.gaps.as_deref().unwrap_or_default();
    // The entries of the scenario's own run have the lines of the user's file, and none is about an added step.
    let inputs = base.untested.iter().filter(|input| input.kind != UntestedKind::Expectation);
    list.extend(inputs.filter(|input| gaps.iter().any(|gap| gap.is_like(input, None))).cloned());
    for index in (0..base.property_count()).filter(|index| !broken.contains(index)) {
        if base.has_to_hold(index) {
            list.extend(too_early(base, report, index).or_else(|| without_evidence(base, gaps, index)));
        } else if !is_reached(base, report, index) {
            let fix = "Allow more runs or more kinds of faults, or let it last longer.";
            let never = entry(UntestedKind::Expectation, "", "this `sometimes` has held in no case", fix);
            list.push(about_property(base, index, never));
        }
    }
    list
}

/// True if a search without a failure has tested nothing, or not the scenario that its file describes. `list` is that of [`untested`].
#[must_use]
pub fn is_vacuous(base: &Base, report: &Report, list: &[Untested]) -> bool {
    let is_of_input = |entry: &Untested| base.has_no_effect(entry);
    let unjudged = list.iter().filter(|entry| entry.kind == UntestedKind::Expectation).count();
    let judges_nothing =
        unjudged > 0 && unjudged >= base.property_count() && base.properties != Properties::OfFileAndHarness;
    let has_nothing_to_survive = base.properties == Properties::Survival && base.survival.is_empty();
    let reaches_nothing = report.controllers.is_none() && report.tally.reaches_nothing(&wanted_kinds(base));
    let misses_goal = base.missed_goals(report) > 0;
    !list.is_empty()
        && (list.iter().any(is_of_input)
            || misses_goal
            || judges_nothing
            || has_nothing_to_survive
            || reaches_nothing)
}

/// True if any case has reached the `sometimes` expectation with this index.
fn is_reached(base: &Base, report: &Report, index: usize) -> bool {
    base.hints
        .iter()
        .position(|hint| hint.index == index)
        .is_some_and(|hint| report.tally.held.contains(&hint))
}

impl Base {
    /// The number of goals that no case has reached.
    #[must_use]
    pub fn missed_goals(&self, report: &Report) -> usize {
        self.goals().filter(|goal| !is_reached(self, report, *goal)).count()
    }

    /// True if an entry is about an input of the scenario itself.
    #[must_use]
    pub fn has_no_effect(&self, entry: &Untested) -> bool {
        entry.kind != UntestedKind::Expectation && self.untested.contains(entry)
    }
}

/// The kinds that the user has named, and those of the defaults for which the scenario has a target.
fn wanted_kinds(base: &Base) -> Vec<StepKind> {
    let bounds = &base.bounds;
    let mut kinds = StepKind::all(&bounds.faults, &bounds.commands);
    kinds.retain(|kind| {
        let is_named = if kind.is_fault() { bounds.names_faults } else { bounds.names_commands };
        is_named || base.targets.has_target(*kind)
    });
    kinds
}

/// The entry of an expectation of the file that is over before any step has taken effect.
fn too_early(base: &Base, report: &Report, index: usize) -> Option<Untested> {
    let expectation = base.scenario.expectations.get(index).filter(|_| base.keeps_expectations())?;
    let first = report.tally.first_effect?;
    expectation.when.last().filter(|last| *last < first)?;
    let problem = format!("this expectation ends before the first faults, at {}", exact_seconds(first));
    let fix = "Let it last longer, or leave it to `swarm-sim test`.";
    Some(about_property(base, index, entry(UntestedKind::Expectation, "", &problem, fix)))
}

/// The entry of a property that has passed without evidence in every case.
fn without_evidence(base: &Base, gaps: &[Gap], index: usize) -> Option<Untested> {
    let gap = gaps.iter().find(|gap| gap.expectation == Some(index))?;
    Some(about_property(base, index, gap.entry.clone()))
}

/// Gives an entry the line of its expectation in the user's file, or else the name of the service that has to survive.
fn about_property(base: &Base, index: usize, mut entry: Untested) -> Untested {
    if let Some(survival) = base.survival.get(index) {
        (entry.file, entry.line) = (String::new(), 0);
        entry.subject.clone_from(&survival.service);
        entry.problem = format!("{}: {}", survival.service, entry.problem);
    } else {
        let place = &base.scenario.expectations[index].at;
        (entry.file, entry.line) = (place.file.clone(), place.line);
    }
    entry
}
