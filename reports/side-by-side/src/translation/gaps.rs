//! What gets no figures under Kubernetes, and why.
use std::collections::BTreeSet;

use reports::{on_one_line, phrases};

use super::notes::Notes;

/// The reasons for which figures are withheld. Each service and each source has only its first one.
#[derive(Clone, Debug, Default)]
pub(crate) struct Gaps {
    /// What the model lacks for the whole run.
    all: Notes,
    services: Notes,
    sources: Notes,
    /// The sources from or to a service without figures. They need no sentence.
    dependent: BTreeSet<String>,
}

impl Gaps {
    pub(crate) fn withhold_all(&mut self, lacking: &str) {
        self.all.add(lacking, "");
    }

    pub(crate) fn withhold(&mut self, service: &str, reason: &str) {
        if !self.services.names(service) {
            self.services.add(reason, service);
        }
    }

    pub(crate) fn withhold_dependent(&mut self, source: &str) {
        self.dependent.insert(source.to_owned());
    }

    pub(crate) fn withhold_requests(&mut self, source: &str, reason: &str) {
        if !self.sources.names(source) {
            self.sources.add(reason, source);
        }
    }

    /// True if no service has figures, whatever it does.
    pub(crate) fn is_total(&self) -> bool {
        !self.all.is_empty()
    }

    /// True if all services have figures.
    pub(crate) fn spares_all_services(&self) -> bool {
        self.all.is_empty() && self.services.is_empty()
    }

    /// True if a service has a reason of its own.
    pub(crate) fn names(&self, service: &str) -> bool {
        self.services.names(service)
    }

    pub(crate) fn has_service(&self, name: &str) -> bool {
        self.is_total() || self.services.names(name)
    }

    pub(crate) fn has_source(&self, name: &str) -> bool {
        self.is_total() || self.sources.names(name) || self.dependent.contains(name)
    }

    /// A sentence for each reason, with the services or sources that it is about.
    pub(crate) fn sentences(&self) -> Vec<(String, BTreeSet<String>)> {
        if self.is_total() {
            let lacking = phrases::joined(&self.all.phrases(true), "and");
            return vec![(
                format!("Not comparable: the model of Kubernetes lacks {lacking}."),
                BTreeSet::new(),
            )];
        }
        let services = self.services.iter().map(|note| ("", note));
        let sources = self.sources.iter().filter(|(_, names)| !names.is_subset(&self.dependent));
        let all = services.chain(sources.map(|note| ("traffic ", note)));
        let sentence = |(kind, (reason, names)): (&str, (&str, &BTreeSet<String>))| {
            let list = phrases::list(names.iter().cloned());
            (on_one_line(&format!("No figures for {kind}{list}: {reason}.")), names.clone())
        };
        all.map(sentence).collect()
    }
}
