//! Settings that the scripts of a scenario have changed.
use sim_core::model::Setup;
use sim_core::model::setup::Annex;

use crate::Settings;

/// The annex of a set-up with such scripts. It keeps the earlier settings, so that the scripts can be played again.
pub(crate) struct Overridden {
    before: Settings,
    pub(crate) now: Settings,
}

impl Settings {
    /// Makes these the settings of a set-up.
    pub fn override_in(self, setup: &mut Setup) {
        let before = Settings::before_overrides(setup);
        setup.extensions_mut().annex = Annex::new(Overridden { before, now: self });
    }

    /// Those that a set-up had before any [`Settings::override_in`].
    #[must_use]
    pub fn before_overrides(setup: &Setup) -> Self {
        setup.extensions().annex.get::<Overridden>().map_or_else(|| Settings::of(setup), |both| both.before)
    }
}
