//! The settings with which the table of repairs answers the obstacle of a case.
use advice::repairs::repairs_for;
use advice::{ServiceOption, SettingValue};
use scenarios::shell::quote;
use sim_core::metrics::obstacles::UpdateReaction;

use super::harm::{Case, Cause};
use super::model::Model;
use crate::fixes::{Circumstances, Fixer};

/// An option of a service, and the value that repairs an obstacle.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct RepairSetting {
    stack_key: &'static str,
    flag: &'static str,
    value: String,
}

impl RepairSetting {
    pub(super) fn new(option: ServiceOption, value: &str) -> Self {
        RepairSetting { stack_key: option.stack_key(), flag: option.flag(), value: value.to_owned() }
    }

    /// Its flag and its value, after a space.
    pub(super) fn as_flag(&self) -> String {
        format!(" {} {}", self.flag, quote(&self.value))
    }

    /// `update_config.monitor: 30s`
    pub(super) fn as_key(&self) -> String {
        format!("{}: {}", self.stack_key.trim_start_matches("deploy."), self.value)
    }
}

/// The settings from the table of repairs that apply to the obstacle of a case, and are safe for its service.
pub(super) fn repair_settings(model: &Model, fixer: &Fixer<'_>, case: &Case) -> Vec<RepairSetting> {
    let Some(service) = case.service.as_ref().map(|name| &model.services[name]) else { return Vec::new() };
    let mut circumstances = Circumstances {
        has_users: service.has_users,
        may_leave_data: service.may_leave_data(),
        ..Circumstances::default()
    };
    if let Some(UpdateReaction::AfterMonitor { ran_for, .. }) = case.evidence.reaction {
        circumstances.ran_for = Some(ran_for);
    }
    let repairs = match (case.cause, case.evidence.reaction, case.evidence.reason()) {
        (Cause::ShortMonitor | Cause::NoRollback, Some(reaction), _) if service.rolls_back() => {
            repairs_for(reaction)
        }
        (Cause::NotRestarted | Cause::SingleReplica | Cause::TasksFail | Cause::Other, _, Some(obstacle)) => {
            repairs_for(obstacle)
        }
        _ => return Vec::new(),
    };
    let create = service.as_created();
    let mut settings = Vec::new();
    for fixed in repairs.rules.iter().filter_map(|rule| fixer.apply(&create, &[rule], circumstances)) {
        for setting in fixed.settings {
            let SettingValue::Literal(value) = setting.value else { return Vec::new() };
            settings.push(RepairSetting::new(setting.option, &value));
        }
    }
    settings
}
