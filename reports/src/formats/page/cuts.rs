//! Which places cannot reach each other.

use sim_core::kernel::{SortedMap, SortedSet};
use sim_core::metrics::Names;
use sim_core::model::setup::Setup;
use sim_core::model::{Fault, Place};

use crate::say;
use crate::wording::locale::Locale;

/// The links that are cut at a moment.
#[derive(Debug, Default)]
pub(super) struct Cuts(SortedSet<(Place, Place)>);

impl Cuts {
    /// Applies a fault. Returns true if it changes which links are cut.
    pub(super) fn apply(&mut self, fault: &Fault, setup: &Setup) -> bool {
        if let Fault::Cut { from, to, .. } = *fault {
            return self.0.insert((from, to));
        }
        let Fault::Heal { from, to, .. } = *fault else { return false };
        let before = self.0.len();
        self.0.retain(|(near, far)| {
            let heals = |from, to| lies_in(*near, from, setup) && lies_in(*far, to, setup);
            !heals(from, to) && !heals(to, from)
        });
        self.0.len() != before
    }

    /// The places that have lost more links than the other side, each with what it cannot reach.
    pub(super) fn places(&self) -> SortedMap<Place, Vec<Place>> {
        let mut partners: SortedMap<Place, Vec<Place>> = SortedMap::new();
        for (near, far) in &self.0 {
            partners.entry(*near).or_default().push(*far);
            partners.entry(*far).or_default().push(*near);
        }
        let lost = |place: &Place| partners.get(place).map_or(0, Vec::len);
        let is_smaller_side =
            |(place, others): &(&Place, &Vec<Place>)| others.iter().any(|other| lost(place) >= lost(other));
        partners.iter().filter(is_smaller_side).map(|(place, others)| (*place, others.clone())).collect()
    }

    /// The place that has lost the most links, and what it cannot reach unless that is everything else.
    pub(super) fn worst(
        &self,
        setup: &Setup,
        names: &Names,
        locale: Locale,
    ) -> Option<(String, Option<String>)> {
        let (place, others) = self
            .places()
            .into_iter()
            .max_by_key(|(place, others)| (others.len(), std::cmp::Reverse(*place)))?;
        let is_on_a_side =
            |host| others.iter().chain([&place]).any(|side| lies_in(Place::Host(host), *side, setup));
        let listed = || locale.enumerate(others.iter().map(|other| names.place(*other).to_owned())).text;
        Some((names.place(place).to_owned(), (!setup.hosts.ids().all(is_on_a_side)).then(listed)))
    }
}

/// True if `place` is `whole`, or a host in the zone `whole`.
fn lies_in(place: Place, whole: Place, setup: &Setup) -> bool {
    let zone = if let Place::Host(host) = place { setup.hosts.get(host).map(|host| host.zone) } else { None };
    place == whole || zone.map(Place::Zone) == Some(whole)
}

/// `cut off from az2 and az3`
pub(super) fn cut_off(others: &[Place], names: &Names, locale: Locale) -> String {
    say!(
        locale,
        "host-cut-off",
        others = locale.enumerate(others.iter().map(|place| names.place(*place).to_owned())).text
    )
}
