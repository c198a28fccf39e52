//! `sites`: checks the services and the traffic sources that they name.
use reports::analysis::sites::{Need, Site, SiteList};
use sim_core::kernel::SortedSet;

use super::reader::Reader;
use super::timeline::{self, ResolvedTimeline};
use crate::error::{NameKind, Problem};
use crate::file::{SiteFile, YamlText};

pub(crate) fn resolve(reader: &mut Reader<'_>, files: &[SiteFile], timeline: &ResolvedTimeline) -> SiteList {
    let mut sites = Vec::new();
    let mut names = SortedSet::new();
    for (index, file) in files.iter().enumerate() {
        reader.within(format!("sites/{index}"), |reader| {
            let site = site(reader, file, timeline);
            if !names.insert(site.name.clone()) {
                let problem = Problem::Contradiction("another site has this name");
                reader.fail(reader.place(file.name.at, "name"), problem, "give each site a name of its own");
            }
            sites.push(site);
        });
    }
    SiteList::new(sites, &timeline.services)
}

fn site(reader: &mut Reader<'_>, file: &SiteFile, timeline: &ResolvedTimeline) -> Site {
    let mut needs = Vec::new();
    for (key, lists, is_assumed) in [("needs", &file.needs, false), ("assumed", &file.assumed, true)] {
        for list in lists {
            if list.texts().is_empty() {
                reader.fail(
                    reader.place(list.at(), key),
                    Problem::Contradiction("the list of services is empty"),
                    "remove it",
                );
            }
            needs.push(Need { services: services(reader, list.texts(), key, timeline), is_assumed });
        }
    }
    let traffic = reader.given(&file.traffic, "traffic", |reader, name, at| {
        let known = || timeline.traffic.iter().map(|source| &source.name);
        known()
            .find(|known| *known == name)
            .cloned()
            .or_else(|| reader.unknown(name, at, NameKind::Traffic, known(), "traffic sources"))
    });
    Site {
        name: reader.given(&file.name, "name", Reader::text).unwrap_or_default(),
        proxy: services(reader, file.proxy.as_slice(), "proxy", timeline).pop(),
        service: services(reader, std::slice::from_ref(&file.service), "service", timeline).concat(),
        needs,
        data: services(reader, &file.data, "data", timeline),
        traffic,
    }
}

fn services(
    reader: &mut Reader<'_>,
    texts: &[YamlText],
    key: &str,
    timeline: &ResolvedTimeline,
) -> Vec<String> {
    let mut names = Vec::new();
    for text in texts {
        names.extend(reader.given(text, key, |reader, name, at| {
            timeline::service(reader, &timeline.services, name, at);
            Some(name.to_owned())
        }));
    }
    names
}
