//! The sites of a stack in words.
use crate::analysis::sites::{Need, Site, SiteList, key_in_stack};
use crate::say;
use crate::wording::locale::Locale;
use crate::wording::text::on_one_line;

/// The most sites that a text shows, unless details are asked for.
pub const SITES_MAX: usize = 8;

fn joined<'a>(services: impl IntoIterator<Item = &'a String>, stack: &str, separator: &str) -> String {
    services.into_iter().map(|name| key_in_stack(stack, name)).collect::<Vec<_>>().join(separator)
}

/// `Site blog.example: proxy -> app; needs db; needs the data of db.`
fn site_sentence(site: &Site, stack: &str, locale: Locale) -> String {
    let way = joined(site.proxy.iter().chain([&site.service]), stack, " -> ");
    let mut needs = Vec::new();
    for Need { services, is_assumed } in &site.needs {
        let need = joined(services, stack, &format!(" {} ", say!(locale, "site-or")));
        needs.push(if *is_assumed { say!(locale, "site-assumed", need) } else { need });
    }
    if !site.data.is_empty() {
        let services = joined(&site.data, stack, &format!(" {} ", say!(locale, "site-and")));
        needs.push(say!(locale, "site-data", services));
    }
    match needs.is_empty() {
        true => say!(locale, "site-alone", name = site.name, way),
        false => say!(locale, "site-with-needs", name = site.name, way, needs = needs.join(", ")),
    }
}

/// A sentence for each of the first `limit` sites, and one for the services that are left out. The services of `stack` lose
/// their prefix.
#[must_use]
pub fn site_sentences(list: &SiteList, stack: &str, limit: usize, locale: Locale) -> Vec<String> {
    if list.sites.is_empty() {
        return vec![say!(locale, "site-none")];
    }
    let mut sentences: Vec<String> =
        list.sites.iter().take(limit).map(|site| site_sentence(site, stack, locale)).collect();
    if list.sites.len() > limit {
        sentences.push(say!(locale, "site-more", count = list.sites.len() - limit));
    }
    if !list.left_out.is_empty() {
        sentences.push(say!(locale, "site-left-out", services = joined(&list.left_out, stack, ", ")));
    }
    sentences.iter().map(|sentence| on_one_line(sentence)).collect()
}
