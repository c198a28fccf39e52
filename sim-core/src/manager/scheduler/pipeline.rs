//! Applies the filters to nodes and counts the rejections per filter (spec scheduler 7, 11).
use std::cmp::Reverse;

use super::filters::{FILTERS, Filter, builtin};
use super::needs::Needs;
use super::node_info::NodeInfo;
use crate::kernel::SortIndirect;
use crate::policy::BuiltinFilter;

/// The filters that apply to a task, with their counters.
#[derive(Debug)]
pub(super) struct Pipeline<'a> {
    needs: Needs<'a>,
    enabled: Vec<Counter>,
}

/// A filter by its position in [`FILTERS`], and how many nodes it has rejected since the last node that
/// passed all filters.
#[derive(Clone, Copy, Debug)]
struct Counter {
    filter: usize,
    failures: u32,
}

impl<'a> Pipeline<'a> {
    pub(super) fn new(needs: Needs<'a>) -> Self {
        let applying = FILTERS.iter().enumerate().filter(|(_, filter)| filter.applies(&needs));
        let enabled = applying.map(|(filter, _)| Counter { filter, failures: 0 }).collect();
        Pipeline { needs, enabled }
    }

    /// Switches off the filters that a placement policy replaces.
    pub(super) fn without(mut self, replaced: &[BuiltinFilter]) -> Self {
        for filter in replaced {
            self.enabled.retain(|counter| FILTERS[counter.filter].name() != builtin(*filter).name());
        }
        self
    }

    pub(super) fn needs(&self) -> &Needs<'a> {
        &self.needs
    }

    /// True if the node passes all filters. That resets all counters, so the error of an unplaced task only
    /// covers nodes after the last one that passed.
    pub(super) fn process(&mut self, node: &NodeInfo) -> bool {
        for counter in &mut self.enabled {
            if !FILTERS[counter.filter].fits(&self.needs, node) {
                counter.failures += 1;
                return false;
            }
        }
        for counter in &mut self.enabled {
            counter.failures = 0;
        }
        true
    }

    /// Like [`Pipeline::process`], but without counting.
    pub(super) fn accepts(&self, node: &NodeInfo) -> bool {
        self.enabled.iter().all(|counter| FILTERS[counter.filter].fits(&self.needs, node))
    }

    /// The first filter that rejects the node.
    pub(super) fn rejection(&self, node: &NodeInfo) -> Option<&'static dyn Filter> {
        self.filters().find(|filter| !filter.fits(&self.needs, node))
    }

    /// The rejections per filter, with the most frequent first and ties in the order of the filters. Empty if
    /// there were none.
    pub(super) fn explain(&self) -> String {
        let mut failed: Vec<&Counter> = self.enabled.iter().filter(|counter| counter.failures > 0).collect();
        failed.sort_indirect_by_key(|counter| Reverse(counter.failures));
        let parts = failed.iter().map(|counter| FILTERS[counter.filter].explain(counter.failures));
        parts.collect::<Vec<_>>().join("; ")
    }

    /// The applicable filters in order.
    pub(super) fn filters(&self) -> impl Iterator<Item = &'static dyn Filter> {
        self.enabled.iter().map(|counter| FILTERS[counter.filter])
    }
}
