//! What gets no figures under Kubernetes, and why.

use reports::{on_one_line, phrases};
use sim_core::kernel::SortedSet;

use super::notes::Notes;

/// The reasons for which figures are withheld. Each service and each source has only its first one.
#[derive(Clone, Debug, Default)]
pub(crate) struct Gaps {
    /// What the model lacks for the whole run.
    all: Notes,
    services: Notes,
    sources: Notes,
    /// The sources from or to a service without figures. They need no sentence.
    dependent: SortedSet<String>,
}

impl Gaps {
    pub(crate) fn withhold_all(&mut self, lacking: &str) {
        self.all.add(lacking, "");
    }

    pub(crate) fn withhold(&mut self, service: &str, reason: &str) {
        if !self.services.mentions(service) {
            self.services.add(reason, service);
        }
    }

    pub(crate) fn withhold_dependent(&mut self, source: &str) {
        self.dependent.insert(source.to_owned());
    }

    pub(crate) fn withhold_requests(&mut self, source: &str, reason: &str) {
        if !self.sources.mentions(source) {
            self.sources.add(reason, source);
        }
    }

    /// True if no service has figures, whatever it does.
    pub(crate) fn withholds_all(&self) -> bool {
        !self.all.is_empty()
    }

    /// True if all services have figures.
    pub(crate) fn withholds_no_service(&self) -> bool {
        self.all.is_empty() && self.services.is_empty()
    }

    /// True if a service has a reason of its own.
    pub(crate) fn has_reason_for(&self, service: &str) -> bool {
        self.services.mentions(service)
    }

    pub(crate) fn withholds_service(&self, name: &str) -> bool {
        self.withholds_all() || self.services.mentions(name)
    }

    pub(crate) fn withholds_source(&self, name: &str) -> bool {
        self.withholds_all() || self.sources.mentions(name) || self.dependent.contains(name)
    }

    /// A sentence for each reason, with the services or sources that it is about.
    pub(crate) fn sentences(&self) -> Vec<(String, SortedSet<String>)> {
        if self.withholds_all() {
            let lacking = phrases::joined(&self.all.phrases(true), "and");
            return vec![(
                format!("Not comparable: the model of Kubernetes lacks {lacking}."),
                SortedSet::new(),
            )];
        }
        let sentence = |prefix: &str, reason: &str, names: &SortedSet<String>| {
            let list = phrases::list(names.iter().cloned());
            (on_one_line(&format!("No figures for {prefix}{list}: {reason}.")), names.clone())
        };
        let mut sentences = Vec::new();
        for (reason, services) in self.services.iter() {
            sentences.push(sentence("", reason, services));
        }
        for (reason, sources) in self.sources.iter() {
            if !sources.is_subset(&self.dependent) {
                sentences.push(sentence("traffic ", reason, sources));
            }
        }
        sentences
    }
}
