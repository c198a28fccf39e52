//! Groups of faults in words.
mod nouns;

use sim_core::Recording;
use sim_core::kernel::SortedSet;
use sim_core::metrics::Names;
use sim_core::model::{AppliedFault, Fault, Place};

pub use self::nouns::no_effect;
use self::nouns::{Target, noun, packets_name, port_name};
use crate::analysis::fault_groups::{FaultGroup, Healed};
use crate::say;
use crate::wording::locale::Locale;

/// What is said of a group of faults.
pub(crate) struct FaultWords {
    /// Its name: `cut between az1 and [n4 to n7]`.
    pub(crate) noun: String,
    /// What the story says after `fault:` or `repair:`.
    pub(crate) headline: String,
    /// A clause in the past tense: `m1 crashed`.
    pub(crate) past: String,
}

impl FaultGroup {
    /// Its name: `cut between az1 and [n4 to n7]`.
    pub(crate) fn noun(&self, recording: &Recording, locale: Locale) -> String {
        describe(&self.members(recording), None, recording.census.names(), locale).noun
    }

    pub(crate) fn words(&self, recording: &Recording, locale: Locale) -> FaultWords {
        describe(&self.members(recording), self.healed(recording), recording.census.names(), locale)
    }

    /// The end of a sentence that says, after a comma, that something happened during these faults.
    pub(crate) fn during(&self, recording: &Recording, locale: Locale) -> String {
        let fault = self.noun(recording, locale);
        format!(", {}", say!(locale, "story-during-fault", fault, at = locale.time(self.time)))
    }
}

/// Puts a group into words.
fn describe(members: &[&AppliedFault], healed: Option<Healed>, names: &Names, locale: Locale) -> FaultWords {
    let fault = &*members[0].kind;
    let links = Links::of(members.iter().flat_map(|record| record.kind.links()), names, locale);
    let targets = locale.enumerate(members.iter().flat_map(|record| targets(&record.kind, names)));
    let count = targets.distinct as u64;
    let hosts = &targets.text;
    let target = links.as_ref().map_or_else(|| hosts.clone(), Links::words);
    let place = links.as_ref().map_or_else(|| say!(locale, "link-none"), Links::firewall);
    let noun = noun(fault, &Target { words: &target, count, firewall: &place }, names, locale);
    #[expect(clippy::wildcard_enum_match_arm, reason = "other faults are told by their name")]
    let (headline, past) = match fault {
        Fault::Crash { .. } => (None, Some(say!(locale, "fault-crash-past", hosts))),
        Fault::LoseDisk { .. } => (None, Some(say!(locale, "fault-lose-disk-past", hosts, count))),
        Fault::Restart { .. } => (None, Some(say!(locale, "fault-restart-past", hosts))),
        Fault::Kill { .. } => (None, Some(say!(locale, "fault-kill-past", count, hosts))),
        Fault::Shutdown { reboots: true, .. } => {
            (None, Some(say!(locale, "fault-reboot-past", count, hosts)))
        }
        Fault::Shutdown { reboots: false, .. } => {
            (None, Some(say!(locale, "fault-shutdown-past", count, hosts)))
        }
        Fault::Stop { .. } => (None, Some(say!(locale, "fault-stop-past", count, hosts))),
        Fault::Freeze { .. } => (None, Some(say!(locale, "fault-freeze-past", count, hosts))),
        Fault::Thaw { .. } => (None, Some(say!(locale, "fault-thaw-past", count, hosts))),
        Fault::DiskFull { .. } => (
            Some(say!(locale, "fault-disk-full-now", count, hosts)),
            Some(say!(locale, "fault-disk-full-past", count, hosts)),
        ),
        Fault::FreeDisk { .. } => (
            Some(say!(locale, "fault-free-disk-now", count, hosts)),
            Some(say!(locale, "fault-free-disk-past", hosts)),
        ),
        Fault::Block { port, .. } => {
            (Some(say!(locale, "fault-blocked", what = port_name(*port, locale), place)), None)
        }
        Fault::BlockPackets(rule) => {
            let what = packets_name(rule.packets, locale);
            (
                Some(say!(locale, "fault-blocked", what, place)),
                Some(say!(locale, "fault-blocked-past", what, place)),
            )
        }
        Fault::UnblockPackets(rule) => {
            let what = packets_name(rule.packets, locale);
            (
                Some(say!(locale, "fault-open-again", what, place)),
                Some(say!(locale, "fault-unblock-past", what, place)),
            )
        }
        _ => (healed.zip(links).map(|(healed, links)| heal_headline(healed, &links, locale)), None),
    };
    FaultWords {
        headline: headline.unwrap_or_else(|| noun.clone()),
        past: past.unwrap_or_else(|| say!(locale, "fault-took-effect", noun)),
        noun,
    }
}

/// The names of the hosts or of the task that a fault hits.
pub(super) fn targets(fault: &Fault, names: &Names) -> Vec<String> {
    if let Fault::KillTask { task } | Fault::ByHand { task, .. } = fault {
        return vec![task.clone()];
    }
    fault.hosts().iter().map(|host| names.host(*host).to_owned()).collect()
}

/// A sentence for the repair of links, which depends on what it repairs.
fn heal_headline(healed: Healed, links: &Links, locale: Locale) -> String {
    match healed {
        Healed::OneOfSeveral(time) => {
            say!(locale, "fault-one-is-over", links = links.words(), at = locale.time(time))
        }
        Healed::Cut => {
            let [near, far] =
                [&links.near, &links.far].map(|side| locale.enumerate(side.iter().cloned()).text);
            say!(locale, "fault-reaches-again", near, far)
        }
        Healed::Block(port) => {
            say!(locale, "fault-open-again", what = port_name(port, locale), place = links.firewall())
        }
        Healed::Other => say!(locale, "fault-back-to-normal", links = links.words()),
    }
}

/// The links from each place of one side to each place of the other.
pub(crate) struct Links {
    pub(crate) near: Vec<String>,
    pub(super) far: Vec<String>,
    pub(super) one_way: bool,
    /// True if the far side has all other hosts.
    pub(super) isolates: bool,
    locale: Locale,
}

impl Links {
    /// Both sides of some links, each given as `(from, to, one_way)`. None if there are no links.
    pub(crate) fn of(
        links: impl Iterator<Item = (Place, Place, bool)>,
        names: &Names,
        locale: Locale,
    ) -> Option<Self> {
        let mut near = SortedSet::new();
        let mut far = SortedSet::new();
        let mut one_way = None;
        for (from, to, is_one_way) in links {
            near.insert(from);
            far.insert(to);
            one_way = Some(is_one_way);
        }
        // The name of the only zone means nothing to the reader.
        let is_everyone = |place: &Place| matches!(place, Place::Zone(_)) && names.zone_count() == 1;
        let name = |place: &Place| {
            if is_everyone(place) { say!(locale, "link-other-hosts") } else { names.place(*place).to_owned() }
        };
        let is_named = |host| near.contains(&Place::Host(host)) || far.contains(&Place::Host(host));
        let isolates =
            far.iter().any(is_everyone) || far.len() > 1 && names.hosts().all(|(host, _)| is_named(host));
        Some(Links {
            near: near.iter().map(name).collect(),
            far: far.iter().map(name).collect(),
            one_way: one_way?,
            isolates,
            locale,
        })
    }

    /// `between az1 and [az2, az3]`: several places at one end are in brackets, as in a scenario.
    pub(crate) fn words(&self) -> String {
        let [near, far] = [&self.near, &self.far].map(|side| self.locale.bracketed(side.iter().cloned()));
        if self.one_way {
            say!(self.locale, "link-one-way", near, far)
        } else {
            say!(self.locale, "link-both-ways", near, far)
        }
    }

    /// Where a port is blocked: `on worker2` if it is for all other hosts.
    fn firewall(&self) -> String {
        match &self.near[..] {
            [host] if self.isolates && !self.one_way => say!(self.locale, "link-on-host", host),
            _ => self.words(),
        }
    }
}
