//! The one value with all that is assumed about a stack, its cluster and its users.
use sim_core::model::{ServiceSpec, Setup};

use super::shared_folders;
use crate::assumption::Assumption;

/// All that is assumed about a stack and its cluster. Plans, audits and the scenarios of first deployments each have one.
#[derive(Clone, Debug, Default)]
pub struct Assumptions(Vec<Assumption>);

impl Assumptions {
    /// Lets the folders of `specs` that look like a network file system be the same on all nodes of `setup`, and notes that.
    pub fn assume_shared_folders(&mut self, setup: &mut Setup, specs: &[ServiceSpec]) {
        self.0.extend(shared_folders::assume(setup, specs));
    }

    /// The assumptions in the order in which they were made.
    pub fn iter(&self) -> impl Iterator<Item = &Assumption> {
        self.0.iter()
    }

    /// The assumption that some folders are shared because of their names, if it was made.
    pub fn shared_folders(&self) -> Option<&Assumption> {
        self.iter().find(|assumption| assumption.code == shared_folders::CODE)
    }
}

impl Extend<Assumption> for Assumptions {
    fn extend<I: IntoIterator<Item = Assumption>>(&mut self, further: I) {
        self.0.extend(further);
    }
}

impl From<Vec<Assumption>> for Assumptions {
    fn from(assumptions: Vec<Assumption>) -> Self {
        Assumptions(assumptions)
    }
}
