//! Reads what stack files say about their sites: `depends_on`, configuration files, and the corrections under `x-swarm-sim`.
use docker_commands::unknown::Unknown;
use scenarios::sites::calls::Call;
use scenarios::sites::{SiteHints, SiteModel, Source, Way};
use scenarios::suggest;
use serde_json::Value;
use sim_core::kernel::SortedSet;
use sim_core::model::Setup;
use sim_core::model::command::StackDeploy;
use stacks::Stack;

use super::config_files;
use super::nearby::NearbyFiles;
use super::stated::{KEY, located};
use crate::assumption::Assumption;
use crate::error::PlanError;
use crate::specs::runs_once;
use crate::words::{key, list, plain};

/// Adds the hints of a stack. Fails if a correction has the wrong shape, or names no service of the stack.
pub fn add_hints(
    hints: &mut SiteHints,
    (stack, deploy): (&Stack, &StackDeploy),
    nearby: &NearbyFiles,
    unknown: &Unknown,
) -> Result<(), PlanError> {
    let corrections = Corrections { stack, deploy };
    for create in &deploy.services {
        let name = &create.spec.annotations.name;
        let depends_on = stack.service_words(key(&deploy.stack, name), &["depends_on"]);
        hints
            .depends_on
            .insert(name.clone(), depends_on.iter().map(|other| corrections.full_name(other)).collect());
        let files = config_files::of(create, deploy, nearby, unknown);
        let hosts = files.iter().flat_map(|file| file.hosts()).map(|(host, _)| host.to_owned());
        hints.hosts_in_files.insert(name.clone(), hosts.collect());
    }
    corrections.add_to(hints)
}

/// A call to each service that a site needs, and that none of the `sources` leads to. These calls have no variable and no port.
pub(crate) fn needed_calls(
    sites: &SiteModel,
    deploy: &StackDeploy,
    sources: &[Source],
    setup: &Setup,
) -> Vec<Call> {
    let in_sites: SortedSet<&String> =
        sites.list.sites.iter().flat_map(|site| site.parts().flatten()).collect();
    let requested: SortedSet<&String> = sources.iter().map(|source| &source.service).collect();
    let mut calls = Vec::new();
    for create in &deploy.services {
        let service = &create.spec.annotations.name;
        if !in_sites.contains(service) || requested.contains(service) || runs_once(&create.spec, setup) {
            continue;
        }
        let callers = sites.callers(service).into_iter().filter(|(caller, _)| in_sites.contains(caller));
        let Some((caller, _)) = callers.min_by_key(|(_, is_assumed)| *is_assumed) else { continue };
        calls.push(Call {
            caller,
            variable: String::new(),
            host: service.clone(),
            port: None,
            service: service.clone(),
            resolves: true,
        });
    }
    calls
}

/// The assumption that services call the services which they name or need. None if no service does.
pub(crate) fn calls_assumption(sources: &[Source], stack: &str) -> Option<Assumption> {
    let calls = sources.iter().filter(|source| matches!(&source.way, Way::Call(call) if call.resolves));
    let called: SortedSet<String> = calls.map(|source| plain(key(stack, &source.service))).collect();
    let subjects: Vec<String> = called.into_iter().collect();
    let text = format!("Services are assumed to call those that they name or need: {}.", list(&subjects));
    (!subjects.is_empty()).then_some(Assumption { code: "calls", subjects, text })
}

struct Corrections<'a> {
    stack: &'a Stack,
    deploy: &'a StackDeploy,
}

impl Corrections<'_> {
    fn add_to(&self, hints: &mut SiteHints) -> Result<(), PlanError> {
        let stated = self.stack.extension(KEY);
        for (key, flags) in [("sites", &mut hints.is_site), ("data", &mut hints.has_data)] {
            let Some(value) = stated.get(key) else { continue };
            let named = self.services(key, value)?;
            flags.extend(self.names().map(|name| (name.clone(), named.contains(name))));
        }
        if let Some(value) = stated.get("needs") {
            let invalid = || {
                self.invalid(
                    "needs",
                    "write a list for each service, such as `needs: {web: [db], worker: []}`",
                )
            };
            for (caller, needs) in value.as_object().ok_or_else(invalid)? {
                let needs: Vec<Vec<String>> = items(needs)
                    .iter()
                    .map(|any_of| self.services("needs", any_of))
                    .collect::<Result<_, _>>()?;
                if needs.iter().any(Vec::is_empty) {
                    return Err(invalid());
                }
                hints.needs.insert(self.service("needs", caller)?, needs);
            }
        }
        if let Some(value) = stated.get("load_balancer") {
            let exists = value.as_str().and_then(|word| word.parse().ok());
            let exists = exists.ok_or_else(|| self.invalid("load_balancer", "write `true` or `false`"))?;
            if hints.load_balancer.replace(exists) == Some(!exists) {
                return Err(self.invalid(
                    "load_balancer",
                    "another stack of the cluster says the opposite: state it in one file",
                ));
            }
        }
        Ok(())
    }

    fn names(&self) -> impl Iterator<Item = &String> {
        self.deploy.services.iter().map(|create| &create.spec.annotations.name)
    }

    fn full_name(&self, service: &str) -> String {
        format!("{}_{service}", self.deploy.stack)
    }

    /// The full names for one service, or for a list of services.
    fn services(&self, under: &str, value: &Value) -> Result<Vec<String>, PlanError> {
        let invalid =
            || self.invalid(under, "write a list of services such as `[web, db]`, or `[]` for none");
        items(value).iter().map(|item| self.service(under, item.as_str().ok_or_else(invalid)?)).collect()
    }

    fn service(&self, under: &str, service: &str) -> Result<String, PlanError> {
        let name = self.full_name(service);
        if self.names().any(|known| *known == name) {
            return Ok(name);
        }
        let problem =
            located(self.stack, under, &format!("`{under}` names `{service}`, but there is no such service"));
        Err(PlanError::refused(
            problem,
            suggest::help(service, self.names().map(|name| key(&self.deploy.stack, name)), "services"),
        ))
    }

    fn invalid(&self, key: &str, help: &str) -> PlanError {
        PlanError::refused(located(self.stack, key, &format!("invalid `{key}`")), help)
    }
}

/// The items of a list, or any other value alone.
fn items(value: &Value) -> &[Value] {
    value.as_array().map_or(std::slice::from_ref(value), Vec::as_slice)
}
