//! Entries of `images` that no container has used.
use reports::analysis::untested::{Untested, UntestedKind};
use reports::locale::Locale;
use sim_core::kernel::{SortedMap, SortedSet};
use sim_core::model::HostId;
use sim_core::model::setup::by_image::{find_by_image, has_image_key, image_key};
use sim_core::model::setup::image_name;

use super::Finished;
use crate::declared::{Declared, DeclaredImage, Gap, Reason};
use crate::known_images::ImagesFile;
use crate::specs::services_of;
use crate::suggest;
use crate::words::{Words, words};
use crate::yaml::{self, YamlValue};

/// Finding a similar name compares an entry with every image, so only this many entries get one.
const SUGGESTIONS_MAX: usize = 200;

/// The entries of a file, and the references to which they apply.
struct Matches<'a> {
    /// The references of each used entry, by its first byte.
    used: SortedMap<usize, Vec<&'a str>>,
    /// The references without an entry.
    undescribed: Vec<&'a str>,
}

impl<'a> Matches<'a> {
    fn new(declared: &Declared, references: &[&'a str]) -> Self {
        let by_key: SortedMap<&str, usize> =
            declared.images.iter().map(|entry| (entry.key.as_str(), entry.position.bytes.0)).collect();
        let mut matches = Matches { used: SortedMap::new(), undescribed: Vec::new() };
        for reference in references {
            match find_by_image(reference, |key| by_key.get(key).copied()) {
                Some(entry) => matches.used.entry(entry).or_default().push(reference),
                None => matches.undescribed.push(reference),
            }
        }
        matches
    }

    fn of(&self, entry: &DeclaredImage) -> &[&'a str] {
        self.used.get(&entry.position.bytes.0).map_or(&[], Vec::as_slice)
    }
}

/// The entries that must have an effect, without the copies that `like` has made.
fn required(declared: &Declared) -> impl Iterator<Item = &DeclaredImage> {
    let mut seen = SortedSet::new();
    declared.images.iter().filter(move |entry| !entry.is_optional && seen.insert(entry.position.bytes.0))
}

pub(super) fn gaps(run: &Finished<'_>) -> Vec<Gap> {
    let mut references = run.used_images();
    // An entry for a later release is no mistake of the file if the command line ends the run before it.
    let planned = if run.scenario.is_cut_short { services_of(&run.scenario.setup) } else { Vec::new() };
    references.extend(planned.iter().map(|spec| spec.task.container.image.as_str()));
    let references = Vec::from_iter(SortedSet::from_iter(references));
    let matches = Matches::new(run.declared, &references);
    let mut gaps = Vec::new();
    for entry in required(run.declared) {
        if matches.of(entry).is_empty() {
            let candidates = if gaps.len() < SUGGESTIONS_MAX { &references[..] } else { &[] };
            gaps.extend(unused(entry, candidates, &matches, run));
            continue;
        }
        for (host, line) in entry.hosts.iter().filter(|_| !run.scenario.is_cut_short) {
            if !matches.of(entry).iter().any(|reference| has_used(*host, reference, run)) {
                let host = run.objects.names().host(*host);
                let problem = words!("untested-image-on-host", image = &*entry.key, host);
                let reason = Reason::new(problem, words!("untested-image-on-host.fix", host));
                gaps.push(reason.about(UntestedKind::Image, &format!("{} on {host}", entry.key), *line));
            }
        }
    }
    gaps
}

/// The entries that apply to none of the references, but resemble one without an entry.
fn misspelt(declared: &Declared, references: &[&str]) -> Vec<Gap> {
    let matches = Matches::new(declared, references);
    let mut gaps = Vec::new();
    for entry in required(declared).filter(|entry| matches.of(entry).is_empty()) {
        if let Some(similar) = similar(&entry.key, &matches.undescribed) {
            gaps.push(gap(entry, words!("untested-did-you-mean", similar)));
        }
    }
    gaps
}

/// The gap of an entry that is the most specific one for none of the references.
fn unused(
    entry: &DeclaredImage,
    references: &[&str],
    matches: &Matches<'_>,
    run: &Finished<'_>,
) -> Option<Gap> {
    let key = image_key(&entry.key);
    if references.iter().any(|reference| has_image_key(reference, &mut |other| other == key)) {
        // The entry of a tag inherits `proxy`, and nothing else.
        let is_inherited = run.scenario.setup.proxies.contains_key(&entry.key);
        let reason = Reason::new(
            words!("untested-image-shadowed", image = &*entry.key),
            words!("untested-image-shadowed.fix"),
        );
        return (!is_inherited).then(|| reason.about(UntestedKind::Image, &entry.key, entry.position.line));
    }
    if references.is_empty() {
        return Some(gap(entry, words!("untested-image.fix")));
    }
    let is_named = |name: &str| name == key || name.ends_with(&format!("_{key}"));
    let service = run.objects.services().find(|(_, service)| is_named(&service.name));
    let fix = match similar(&key, &matches.undescribed).or(service.map(|(_, service)| service.image.clone()))
    {
        Some(similar) => words!("untested-did-you-mean", similar),
        None => words!("untested-image.others", images = suggest::listed(references)),
    };
    Some(gap(entry, fix))
}

fn gap(entry: &DeclaredImage, fix: Words) -> Gap {
    Reason::new(words!("untested-image", image = &*entry.key), fix).about(
        UntestedKind::Image,
        &entry.key,
        entry.position.line,
    )
}

fn has_used(host: HostId, reference: &str, run: &Finished<'_>) -> bool {
    let records = [&run.simulation.image_usage().images, &run.usage.stored_images];
    records.iter().any(|images| images.get(reference).is_some_and(|hosts| hosts.contains(&host)))
}

/// The reference that a key differs from only by its tag, its registry or a typo. It has a tag only if the key does.
pub(super) fn similar(key: &str, references: &[&str]) -> Option<String> {
    let all: Vec<_> = references.iter().map(|reference| image_key(reference)).collect();
    let (written, version) = key.split_at(image_name(key).len());
    // One with the same tag is more likely to be meant than another release of the same name.
    for ending in [version, ""] {
        let candidates: Vec<&str> = all
            .iter()
            .map(|reference| &**reference)
            .filter(|reference| reference.ends_with(ending))
            .collect();
        let names: Vec<&str> = candidates.iter().map(|reference| image_name(reference)).collect();
        let resembles = |name: &&str| {
            has_prefix(name, written) || has_prefix(written, name) || suggest::is_typo(name, written)
        };
        let found =
            names.iter().rposition(|name| *name == written).or_else(|| names.iter().rposition(resembles));
        if let Some(index) = found {
            return Some(if version.is_empty() { names[index] } else { candidates[index] }.to_owned());
        }
    }
    None
}

/// True for `localhost:5000/shop/api` and `shop/api`.
fn has_prefix(long: &str, short: &str) -> bool {
    long.strip_suffix(short).is_some_and(|prefix| prefix.ends_with('/'))
}

impl ImagesFile {
    /// The entries that apply to none of the `used` references, but resemble one that has no entry. The file may describe the images
    /// of many stacks, so its other unused entries are no mistakes.
    #[must_use]
    pub fn untested(&self, used: &[String]) -> Vec<Untested> {
        let root = yaml::load(&self.text).unwrap_or_default();
        let Some(YamlValue::Table(written)) = root.get("images").map(|images| &images.value) else {
            return Vec::new();
        };
        let mut declared = Declared { file: self.name.clone(), ..Declared::default() };
        for ((key, entry), (written, _)) in self.entries().into_iter().zip(written) {
            let is_optional = entry["allow_no_effect"] == "true";
            declared.images.push(DeclaredImage { key, position: written.at, is_optional, hosts: Vec::new() });
        }
        let used: Vec<&str> = used.iter().map(String::as_str).collect();
        declared.worded(misspelt(&declared, &used), Locale::ENGLISH)
    }
}
