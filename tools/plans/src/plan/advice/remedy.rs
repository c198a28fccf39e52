//! Which rules of [`advice`] can help a service, and the settings that they give it.
use std::sync::Arc;

use advice::repairs::repairs_for;
use advice::rules::named::STOP_FIRST;
use advice::{RULES, Rule, ServiceOption, SettingValue, Symptom};
use from_stack::specs::{existing, replicas, starts_first};
use from_stack::trial::{End, Runs};
use from_stack::words::key;
use scenarios::edit::editor::quoted;
use scenarios::sites::{Route, Source, request_sources};
use sim_core::kernel::SortIndirect;
use sim_core::model::command::{ServiceCreate, StackDeploy};
use sim_core::model::{HostId, ServiceSpec};

use crate::findings::Setting;
use crate::fixes::{Circumstances, Fixed, Fixer, KnownCheck};

/// Rules that are applied to a service together.
#[derive(Clone)]
pub(super) struct Remedy {
    /// The full name of the service.
    pub(super) service: String,
    /// Its name in the files.
    pub(super) name: String,
    pub(super) rules: Vec<&'static Rule>,
    pub(super) steps: Vec<RemedySetting>,
    /// True if requests reach the service through a proxy, so that their fate depends on when that polls.
    pub(super) is_behind_proxy: bool,
    /// The spec of the service with all rules applied.
    spec: ServiceSpec,
}

/// An option with its value.
#[derive(Clone)]
pub(super) struct RemedySetting {
    option: ServiceOption,
    pub(super) setting: Setting,
    /// The shell command of a health check, if it is certain to work.
    pub(super) command: Option<&'static str>,
}

impl Remedy {
    /// False if the user has to supply the command of its health check.
    pub(super) fn is_complete(&self) -> bool {
        self.steps.iter().all(|step| step.option != ServiceOption::HealthTest || step.command.is_some())
    }

    /// True if an update with it never stops the last task before a new one runs.
    pub(super) fn keeps_a_task(&self) -> bool {
        starts_first(&self.spec) || replicas(&self.spec) != Some(1)
    }

    pub(super) fn has_label(&self) -> bool {
        self.rules.iter().any(|rule| sets_label(rule))
    }

    pub(super) fn settings(&self) -> Vec<Setting> {
        self.steps.iter().map(|step| step.setting.clone()).collect()
    }

    /// Copies the settings of the remedy into another spec of its service.
    pub(super) fn apply_to(&self, spec: &mut ServiceSpec) {
        for RemedySetting { setting, .. } in &self.steps {
            let task = Arc::make_mut(&mut spec.task);
            let remedied = &self.spec.task;
            match setting.keys()[..] {
                ["deploy", "labels", label] => {
                    drop(spec.annotations.labels.insert(label.to_owned(), setting.value.clone()))
                }
                ["healthcheck", ..] => task.container.health.clone_from(&remedied.container.health),
                ["deploy", "resources", ..] => task.resources.clone_from(&remedied.resources),
                ["deploy", "replicas"] => spec.mode = self.spec.mode,
                _ => spec.update = self.spec.update,
            }
        }
    }
}

/// A deployment with remedies.
pub(super) fn with_remedies<'a>(
    deploy: &StackDeploy,
    remedies: impl IntoIterator<Item = &'a Remedy>,
) -> StackDeploy {
    let mut deploy = deploy.clone();
    for remedy in remedies {
        let matching =
            deploy.services.iter_mut().filter(|create| create.spec.annotations.name == remedy.service);
        matching.for_each(|create| remedy.apply_to(&mut create.spec));
    }
    deploy
}

/// True if a rule sets an option.
pub(super) fn sets(rule: &Rule, option: ServiceOption) -> bool {
    rule.options.contains(&option)
}

/// True for the rule that takes the polls of a proxy out of an update.
pub(super) fn sets_label(rule: &Rule) -> bool {
    sets(rule, ServiceOption::TraefikSwarmVirtualIp)
}

/// Applies rules to the services of a deployment.
pub(super) struct Drafter<'a> {
    pub(super) runs: &'a Runs<'a>,
    fixer: Fixer<'a>,
    sources: Vec<Source>,
}

impl<'a> Drafter<'a> {
    pub(super) fn new(runs: &'a Runs<'a>) -> Self {
        let deploy = &runs.prepared.deploy;
        let setup = &runs.prepared.setup;
        let sources = request_sources(&deploy.stack, &deploy.services.iter().collect::<Vec<_>>(), setup);
        Drafter { runs, fixer: Fixer::new(setup, &runs.prepared.profiles), sources }
    }

    fn deployed_service(&self, service: &str) -> Option<&'a ServiceCreate> {
        self.runs.prepared.deploy.services.iter().find(|create| create.spec.annotations.name == service)
    }

    /// The rules against a symptom that apply to a service and are safe for it, the preferred ones first.
    pub(super) fn rules(&self, service: &str, symptom: Symptom) -> Vec<&'static Rule> {
        let Some(create) = self.deployed_service(service) else { return Vec::new() };
        let spec = &create.spec;
        let setup = &self.runs.prepared.setup;
        let image = &spec.task.container.image;
        let starts_slowly = !setup.images.profile(image, HostId(0)).server.listens_after.is_zero()
            || !setup.needs_of(image).start.is_empty();
        let can_help = |rule: &&Rule| {
            let is_for_symptom = rule.symptom == Some(symptom)
                || rule.symptom == Some(Symptom::Outage) && symptom == Symptom::BadRelease;
            is_for_symptom
                && match sets(rule, ServiceOption::HealthTest) {
                    // Settings without a test are those of a check in the image.
                    true => {
                        spec.task.container.health.is_none()
                            && (starts_slowly || symptom == Symptom::BadRelease)
                    }
                    false => !sets_label(rule) || self.routes(service).next().is_some(),
                }
        };
        RULES.iter().filter(can_help).filter(|rule| self.remedy(service, &[rule]).is_some()).collect()
    }

    /// The remedy that stops each old task first. None if the service does that already.
    pub(super) fn stop_first(&self, service: &str) -> Option<Remedy> {
        self.remedy(service, &[&STOP_FIRST])
    }

    /// A remedy for each repair of what keeps a service from converging, as far as plans can write it into a stack file.
    pub(super) fn against_blockage(&self, service: &str) -> Vec<Remedy> {
        let stuck = self.runs.of(service).find(|run| matches!(run.end, End::Stuck(_)));
        let Some(obstacle) = stuck.and_then(|run| run.obstacle()) else { return Vec::new() };
        let rules = repairs_for(obstacle).rules.iter().filter(|rule| rule.symptom.is_some());
        rules.filter_map(|rule| self.remedy(service, &[rule])).collect()
    }

    fn routes(&self, service: &str) -> impl Iterator<Item = &Route> {
        self.sources.iter().filter(move |source| source.service == service).filter_map(Source::route)
    }

    /// The image of the proxy in front of a service, unless it is assumed.
    fn proxy_image(&self, service: &str) -> Option<&'a str> {
        let route = self.routes(service).find(|route| !route.is_assumed)?;
        let mut all =
            self.deployed_service(&route.proxy).into_iter().chain(existing(&self.runs.prepared.setup));
        Some(&all.find(|create| create.spec.annotations.name == route.proxy)?.spec.task.container.image)
    }

    /// Applies rules to a service. None if one of the rules does not apply, or is not a setting of a stack file.
    pub(super) fn remedy(&self, service: &str, rules: &[&'static Rule]) -> Option<Remedy> {
        let prepared = self.runs.prepared;
        let create = self.deployed_service(service)?;
        let circumstances = Circumstances {
            free_memory: self.runs.of(service).find_map(|run| run.free_memory),
            old_spec: self.runs.of(service).next().and_then(|run| run.before.as_deref()),
            proxy_image: self.proxy_image(service),
            ..Circumstances::default()
        };
        let Fixed { mut spec, settings } = self.fixer.apply(create, rules, circumstances)?;
        let mut steps = Vec::new();
        for setting in settings {
            let (value, remark) = setting.yaml();
            let [path, value, remark] =
                [setting.option.stack_key(), value, remark.unwrap_or_default()].map(str::to_owned);
            let mut step = RemedySetting {
                option: setting.option,
                setting: Setting { path, value, remark },
                command: None,
            };
            if setting.value == SettingValue::HealthProbe {
                use_known_check(&mut step, &mut spec);
            }
            steps.push(step);
        }
        // Keys with a common parent stay together.
        steps.sort_indirect_by_key(|RemedySetting { option, setting, .. }| {
            (setting.keys()[0] != "healthcheck", setting.is_label(), *option == ServiceOption::Replicas)
        });
        let name = key(&prepared.deploy.stack, service).to_owned();
        let is_behind_proxy = self.routes(service).next().is_some();
        let service = service.to_owned();
        let rules = rules.to_vec();
        Some(Remedy { service, name, rules, steps, is_behind_proxy, spec })
    }
}

/// Replaces the placeholder of a health check by the command for a known image.
fn use_known_check(step: &mut RemedySetting, spec: &mut ServiceSpec) {
    let Some(KnownCheck { command, is_certain }) = KnownCheck::of(spec) else { return };
    step.setting.value = format!("[CMD-SHELL, {}]", quoted(&command.replace('$', "$$")));
    step.command = is_certain.then_some(command);
    step.setting.remark = if step.command.is_some() { "" } else { "for its usual port" }.to_owned();
    if let Some(health) = &mut Arc::make_mut(&mut spec.task).container.health {
        health.test = vec!["CMD-SHELL".to_owned(), command.to_owned()];
    }
}
