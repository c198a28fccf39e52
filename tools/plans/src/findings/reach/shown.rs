//! What the runs have shown about routes and calls that fail for good.
use from_stack::trial::{Cause, DeclaredIn, Runs, WayOutcome};
use from_stack::words::{key, plain};
use scenarios::sites::Way;
use sim_core::kernel::SortedMap;

use crate::findings::{Finding, Proof, Witness, how_often};

/// A way whose requests fail for good in the run with `seed`.
#[derive(Clone, Copy)]
struct FailedWay<'a> {
    way: &'a WayOutcome,
    cause: Cause,
    seed: u64,
}

/// A way to a service that the deployment cuts off.
pub(crate) struct CutOff<'a> {
    /// The service whose settings describe the way, by its short name: the caller, or else the one that answers.
    pub(crate) owner: String,
    /// What the first run with that result has shown.
    pub(crate) way: &'a WayOutcome,
    pub(crate) cause: Cause,
    pub(crate) witness: Witness,
    /// The result, in a sentence.
    pub(crate) sentence: String,
}

/// The routes and calls that the deployment cuts off: the first one for each pair of owner and answering service.
pub(crate) fn cut_off<'a>(runs: &'a Runs<'_>) -> Vec<CutOff<'a>> {
    let stack = &runs.prepared.deploy.stack;
    let mut by_pair: SortedMap<(&str, &str), Vec<FailedWay<'_>>> = SortedMap::new();
    let services = runs.outcomes.iter().flat_map(|outcome| outcome.services.values());
    for (way, seed) in services.flat_map(|service| service.ways.iter().map(|way| (way, service.seed))) {
        let Some(cause) = way.cut_off.filter(|_| way.declared_in != DeclaredIn::NewFiles) else { continue };
        let owner = if let Way::Call(call) = &way.source.way { &call.caller } else { &way.source.service };
        let failures = by_pair.entry((owner, &way.source.service)).or_default();
        if failures.first().is_none_or(|first| first.way.source == way.source) {
            failures.push(FailedWay { way, cause, seed });
        }
    }
    let summary = |((owner, _), failures): ((&str, &str), Vec<FailedWay<'a>>)| {
        let FailedWay { way, cause, seed } = failures[0];
        let witness = Witness { seed, proof: Proof::Requests(way.traffic, way.loss.lost) };
        let verb =
            if failures.iter().all(|failure| failure.way.loss.is_lasting) { "keep failing" } else { "fail" };
        let frequency = how_often(failures.len(), runs.outcomes.len());
        let sentence = format!(
            "Simulated: requests over {} {verb} after the deployment{frequency}.",
            way.source.path(stack)
        );
        CutOff { owner: plain(key(stack, owner)), way, cause, witness, sentence }
    };
    by_pair.into_iter().map(summary).collect()
}

impl CutOff<'_> {
    /// True if `finding` is about this way. A finding about a call is recognized by the variable that it points at.
    pub(crate) fn is_subject_of(&self, finding: &Finding) -> bool {
        let is_about_setting =
            finding.keys.get(2).is_some_and(|key| ["environment", "command"].contains(&key.as_str()));
        finding.service.as_ref() == Some(&self.owner)
            && match &self.way.source.way {
                Way::Call(call) => finding.keys.last() == Some(&call.variable),
                Way::Route(route)
                    if self.way.declared_in == DeclaredIn::Both
                        && let Some(failing) = &finding.failing =>
                {
                    failing.includes(&route.url, self.cause)
                }
                Way::Route(_) | Way::Port(_) => !is_about_setting,
            }
    }
}
