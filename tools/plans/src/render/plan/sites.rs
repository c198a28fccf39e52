//! The sites of a stack in a few lines.
use from_stack::words::{key, shortened};
use reports::document::Block;
use reports::locale::Locale;
use reports::wording::sites::site_sentences;
use sim_core::kernel::{SortIndirect, SortedSet};

use super::Detail;
use crate::plan::Plan;

/// The most sites without details.
const SITES_MAX: usize = 3;

/// The sites, first those with a service that changes. Without details, the paragraph is left out if nothing changes, or if the
/// model says no more than that each service is a site.
pub(super) fn paragraph(report: &Plan, detail: Detail) -> Option<Block> {
    let mut list = report.sites.clone()?;
    let stack = &report.stack;
    if detail == Detail::Everything {
        return Some(Block::plain(site_sentences(&list, stack, usize::MAX, Locale::ENGLISH).join(" ")));
    }
    let is_obvious = list.left_out.is_empty() && list.sites.iter().all(|site| site.parts().count() == 1);
    if is_obvious || list.sites.is_empty() || !report.changes() || report.is_refused() {
        return None;
    }
    let changed: SortedSet<&str> =
        report.changed_services().iter().map(|service| service.name.as_str()).collect();
    list.sites
        .sort_indirect_by_key(|site| !site.parts().flatten().any(|name| changed.contains(key(stack, name))));
    let sentences = site_sentences(&list, stack, SITES_MAX, Locale::ENGLISH);
    Some(Block::plain(sentences.iter().map(|sentence| shortened(sentence)).collect::<Vec<_>>().join(" ")))
}
