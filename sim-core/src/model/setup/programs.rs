//! What the program of an image does. An entry for the full reference takes precedence over one for the name.
use super::{DataBehaviour, ErrorRate, OnStop, Setup, by_image};
use crate::model::Platform;

impl Setup {
    /// Where the program of an image keeps its data. `None` if nothing is known about that.
    #[must_use]
    pub fn data_of(&self, reference: &str) -> Option<&DataBehaviour> {
        by_image(&self.data, reference).filter(|data| !data.paths.is_empty() || !data.volumes.is_empty())
    }

    /// The data behaviour of an image, like [`Self::data_of`], but also if only its required variables are known.
    #[must_use]
    pub fn data_or_variables_of(&self, reference: &str) -> Option<&DataBehaviour> {
        self.data_of(reference).or(by_image(&self.data, reference).filter(|data| !data.requires.is_empty()))
    }

    /// How often the program of an image answers with an error.
    #[must_use]
    pub fn error_rate_of(&self, reference: &str) -> ErrorRate {
        by_image(&self.error_rates, reference).cloned().unwrap_or_default()
    }

    /// What the program of an image does after the stop signal.
    #[must_use]
    pub fn on_stop_of(&self, reference: &str) -> OnStop {
        by_image(&self.on_stop, reference).copied().unwrap_or_default()
    }

    /// The platforms for which the registry has an image, as its entry or an existing service says; empty: all.
    pub(crate) fn platforms(&self, image: &str) -> &[Platform] {
        let described = self.images.platforms(image);
        if !described.is_empty() {
            return described;
        }

        for service in &self.initial.existing.services {
            let task = &service.create.spec.task;
            if task.container.image == image
                && let Some(placement) = &task.placement
                && !placement.platforms.is_empty()
            {
                return &placement.platforms;
            }
        }
        &[]
    }
}
