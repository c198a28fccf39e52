//! The mistakes in the settings that no request of a year meets, and which may therefore cost more than its figures show.
use sim_core::kernel::SortedSet;

use super::Year;
use crate::findings::Finding;
use crate::findings::kinds::{peer_unreachable, wrong_port};

/// The most sentences about what is not counted.
const UNCOUNTED_MAX: usize = 3;
/// The kinds of warnings about a service that cannot reach another.
const CALL_CODES: [&str; 2] = [peer_unreachable::KIND.code, wrong_port::KIND.code];

/// A mistake that may keep a service from working all year.
struct Mistake<'a> {
    service: Option<&'a String>,
    /// A sentence without its full stop.
    claim: String,
    fix: String,
}

impl Year {
    /// A sentence for each mistake in the settings that may cost more than the figures show.
    #[must_use]
    pub fn uncounted(&self) -> Vec<String> {
        let model = &self.model;
        let mistakes = self.mistakes().into_iter().map(|mistake| mistake.claim);
        let warnings = model.warnings.iter().map(|problem| problem.finding.claim.clone());
        let mut sentences: Vec<String> = mistakes
            .chain(warnings)
            .map(|claim| model.input.unknown.show(&format!("Not counted: {claim}.")))
            .collect();
        if sentences.len() > UNCOUNTED_MAX {
            let more = sentences.split_off(UNCOUNTED_MAX - 1).len();
            sentences.push(format!("Not counted: {more} more findings of `swarm-sim audit`."));
        }
        sentences
    }

    /// The mistakes of the services that sites need, each with a fix. A target says nothing about them.
    pub(super) fn uncounted_in_sites(&self) -> Vec<(String, String)> {
        let (sites, unknown) = (self.sites(), &self.model.input.unknown);
        let needed: SortedSet<&String> = sites.iter().flat_map(|site| site.parts().flatten()).collect();
        let mut gaps = Vec::new();
        for Mistake { service, claim, fix } in self.mistakes() {
            if service.is_some_and(|service| needed.contains(service)) {
                gaps.push((
                    unknown.show(&format!("no request has tested this: {claim}")),
                    unknown.show(&fix),
                ));
            }
        }
        gaps
    }

    fn mistakes(&self) -> Vec<Mistake<'_>> {
        let (model, broken) = (&self.model, self.broken());
        let is_uncounted = |finding: &&Finding| {
            !model.broken_sites.iter().any(|site| site.confirms(finding))
                && !broken.iter().any(|name| finding.service.as_ref() == Some(name))
                && !model.input.accepted.has(finding.service.as_deref(), finding.code)
        };
        let problems = model.unreachable.iter().map(|problem| &problem.finding);
        let warnings = model.suspect_settings.iter().filter(|finding| CALL_CODES.contains(&finding.code));
        let mut mistakes = Vec::new();
        for finding in problems.chain(warnings).filter(is_uncounted) {
            mistakes.push(Mistake {
                service: finding.service.as_ref(),
                claim: finding.claim.clone(),
                fix: format!("`swarm-sim plan` has the fix. If this is intended, accept `{}`.", finding.code),
            });
        }
        for call in &model.site_model.calls_to_stopped {
            let (caller, service) = (model.names().of(&call.caller), model.names().of(&call.service));
            mistakes.push(Mistake {
                service: Some(&call.caller),
                claim: format!("{} of {caller} names {service}, which has 0 replicas", call.variable),
                fix: format!(
                    "Give {service} a replica, or list what {caller} needs under `needs` in `x-swarm-sim`."
                ),
            });
        }
        mistakes
    }
}
