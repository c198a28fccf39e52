//! Recognizes the sessions that versions up to 0.6 have saved from the playground, and gives them the settings that they had.
//!
//! Their lines name the hosts on which tasks ran then. The playground has stated its `ties` ever since, so a session without that
//! key is an earlier one.
use sim_core::model::setup::{HostFiles, Ties};

use crate::file::ScenarioFile;
use crate::resolve::settings::ResolvedSettings;

const NAME: &str = "playground";
const ABOUT_BEGINS: &str = "Three hosts with Docker, and no swarm yet.";

/// The settings that apply where a file states none.
pub(super) fn default_settings(file: &ScenarioFile) -> ResolvedSettings {
    let is_playground = file.name.value == NAME
        && file.about.as_ref().is_some_and(|about| about.value.starts_with(ABOUT_BEGINS));
    let states_ties = file.cluster.value.settings.as_ref().is_some_and(|settings| settings.ties.is_some());

    let mut defaults = ResolvedSettings::default();
    if is_playground && !states_ties {
        defaults.settings.ties = Ties::ById;
        defaults.host_files = HostFiles::Shared;
    }
    defaults
}
