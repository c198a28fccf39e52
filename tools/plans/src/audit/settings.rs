//! Applies the rules about settings that plans have too, and decides where an audit reports each finding.
use sim_core::model::command::ServiceCreate;

use super::model::Model;
use crate::findings::kinds::{
    check_fails, image_of_client, no_route, path_of_client, placeholder_check, proxy_network, proxy_settings,
    separate_stores, variable_missing, volume_suspect,
};
use crate::findings::settings::Settings;
use crate::findings::{Finding, Level};

/// The kinds of problems that can make the tasks of a service fail.
const FATAL_CODES: [&str; 5] = [
    check_fails::KIND.code,
    placeholder_check::KIND.code,
    proxy_settings::KIND.code,
    variable_missing::KIND.code,
    volume_suspect::KIND.code,
];

/// The kinds of warnings that get a row, although no fault shows them.
const ROW_CODES: [&str; 3] =
    [separate_stores::KIND.code, image_of_client::KIND.code, path_of_client::KIND.code];

/// A mistake that the settings show.
pub(super) struct SettingsProblem {
    pub(super) finding: Finding,
    /// The text of the finding with `shop_web` for `web`, as scenarios need it.
    pub(super) text_with_full_names: String,
}

impl SettingsProblem {
    /// True if it can be why the tasks of one of these services fail.
    pub(super) fn explains_failure_of(&self, services: &[String]) -> bool {
        FATAL_CODES.contains(&self.finding.code)
            && self.finding.service.iter().any(|name| services.contains(name))
    }
}

impl Model {
    /// Finds the problems and the warnings in the settings of `services`, which have the values of their variables.
    pub(super) fn check_settings(&mut self, services: &[&ServiceCreate]) {
        let input = &self.input;
        let settings = Settings {
            services,
            setup: &self.setup,
            unknown: &input.unknown,
            known_images: &self.start.known_images,
            sources: &input.sources,
            dump: (!input.is_assumed).then_some(&input.dump),
        };
        // The rules run twice, to word each finding with full and with short names of services.
        let [with_full_names, with_short_names] =
            ["", input.stack.as_deref().unwrap_or_default()].map(|stack| settings.findings(stack));
        for (full, mut finding) in with_full_names.into_iter().zip(with_short_names) {
            finding.service.clone_from(&full.service);
            finding.at = self
                .input
                .sources
                .iter()
                .find_map(|source| source.locate(full.service.as_ref()?, &full.keys));
            if finding.level == Level::Problem || self.confirms_warning(&finding, services) {
                self.unreachable.push(SettingsProblem { finding, text_with_full_names: full.text });
            } else if finding.level == Level::Warning && ROW_CODES.contains(&finding.code) {
                self.warnings.push(SettingsProblem { finding, text_with_full_names: full.text });
            } else if finding.level == Level::Warning
                && !input.accepted.has(finding.service.as_deref(), finding.code)
            {
                self.suspect_settings.push(finding);
            }
        }
    }

    /// True if requests confirm a warning about a route. An undefined middleware needs none if the proxy is known.
    fn confirms_warning(&self, finding: &Finding, services: &[&ServiceCreate]) -> bool {
        let is_proxy_known = self.input.images.is_empty();
        let has_failed = self.broken_sites.iter().any(|site| site.confirms(finding));
        if no_route::is_about_middleware(finding, services) {
            return is_proxy_known || has_failed;
        }
        finding.code == proxy_network::KIND.code
            && finding.level == Level::Warning
            && is_proxy_known
            && has_failed
    }
}
