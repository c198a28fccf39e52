//! The model of sites in the output of commands that make many runs.
use reports::analysis::run::is_long_run;
use reports::analysis::sites::SiteList;
use reports::counted;
use reports::locale::Locale;
use reports::wording::sites::SITES_MAX;
use scenarios::Scenario;

/// A sentence for each of the first sites, and one for the services that are left out.
#[must_use]
pub fn site_sentences(list: &SiteList) -> Vec<String> {
    let mut shown = list.clone();
    shown.sites.truncate(SITES_MAX);
    let mut sentences = reports::wording::sites::site_sentences(&shown, "", SITES_MAX, Locale::ENGLISH);
    // These commands have no `--details`, to which the list itself would refer.
    if list.sites.len() > SITES_MAX {
        let others = counted((list.sites.len() - SITES_MAX) as u64, "more site");
        sentences.insert(SITES_MAX, format!("And {others}."));
    }
    sentences
}

/// The sentences about the sites of a long run. Empty for other scenarios, whose sites are not measured.
#[must_use]
pub fn long_run_sites(scenario: &Scenario) -> Vec<String> {
    SiteList::of(&scenario.setup)
        .filter(|_| is_long_run(&scenario.setup))
        .map(site_sentences)
        .unwrap_or_default()
}
