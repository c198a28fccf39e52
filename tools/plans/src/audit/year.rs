//! A year of random host failures, on the cluster and with the users of an audit.
mod fixes;
#[cfg(test)]
mod tests;
mod uncounted;

use dumps::Dump;
use from_stack::error::PlanError;
use from_stack::inputs::shown;
use from_stack::scenario::sites_text;
use from_stack::specs::existing;
use from_stack::words::Names;
use scenarios::edit::yaml;
use scenarios::shell::quote;
use scenarios::sites::{Site, SiteModel};
use serde_json::{Value, json};
use sim_core::kernel::{Ppm, SimDuration, SortedSet};

use super::model::{Model, Site as Requests, is_meant_to_end};
use super::start::{Input, Start};
use super::{AuditOptions, AuditTarget, model_of, scenario, single_node};

/// The seconds that a fix has to take effect before users arrive.
const TIME_FOR_FIX: u64 = 600;
/// The most sites that get requests. The others are measured by time.
const REQUESTED_MAX: usize = 20;

/// How often each host fails and for how long, and what the sites must achieve despite that.
#[derive(Clone, Copy, Debug)]
pub struct FailureRates {
    /// The mean time from a repair to the next failure.
    pub mtbf: SimDuration,
    /// The time to repair.
    pub mttr: SimDuration,
    /// The availability that each site is expected to have.
    pub target: Option<Ppm>,
}

impl FailureRates {
    /// Its values as people write them, each with the name of its option and parameter.
    #[must_use]
    pub fn values(self) -> [(&'static str, String); 2] {
        let written = |span: SimDuration| {
            let mut units = [(86_400, "d"), (3_600, "h"), (60, "m")].into_iter();
            let (seconds, unit) =
                units.find(|(seconds, _)| span.as_secs().is_multiple_of(*seconds)).unwrap_or((1, "s"));
            format!("{}{unit}", span.as_secs() / seconds)
        };
        [("mtbf", written(self.mtbf)), ("mttr", written(self.mttr))]
    }
}

/// The scenario that measures the availability of the sites of a stack or a dump.
pub struct Year {
    model: Model,
    options: AuditOptions,
    rates: FailureRates,
    /// The same year on a single node, if the user has named no cluster and the stack fits there.
    on_single_node: Option<Box<Year>>,
}

impl Year {
    /// Brings the cluster up.
    ///
    /// # Errors
    /// If docker refuses the stack, the cluster cannot be simulated, or there is a target and no site to judge by it.
    pub fn new(
        target: AuditTarget<'_>,
        options: AuditOptions,
        rates: FailureRates,
    ) -> Result<Self, PlanError> {
        let model = model_of(target, &options)?;
        let is_silent = model.is_assumed && model.input.stated.is_silent();
        let single = is_silent.then(|| single_node::model(target, &options, &model)).flatten();
        let on_single_node = single
            .map(|model| Box::new(Year { model, options: options.clone(), rates, on_single_node: None }));
        let year = Year { model, options, rates, on_single_node };
        if rates.target.is_some() && year.sites().is_empty() {
            return Err(PlanError::Refused {
                problem: "--keep judges sites, and no site can be measured".to_owned(),
                help: "a site needs a service that keeps running; `x-swarm-sim: { sites: [web] }` names one that publishes no port".to_owned(),
            });
        }
        Ok(year)
    }

    /// The text of the scenario. It needs no other file, and has no values that may be secret.
    #[must_use]
    pub fn text(&self) -> String {
        self.text_with(&[], &|service| self.model.services[service].hosts.clone())
    }

    /// The scenario in which `commands` are run before users arrive. `hosts_of` gives the hosts of a service at that time.
    fn text_with(&self, commands: &[String], hosts_of: &dyn Fn(&str) -> Vec<String>) -> String {
        let model = &self.model;
        let mut timeline = Vec::new();
        let removals = self.removed().into_iter().map(|name| format!("service rm {}", quote(name)));
        for command in removals.chain(commands.iter().cloned()) {
            timeline.push(
                json!({ "at": format!("{}s", model.settled_at + timeline.len() as u64), "docker": command }),
            );
        }
        let mut sites = self.sites();
        for site in sites.iter_mut().take(REQUESTED_MAX) {
            if let Some(requests) = self.requests_to(site) {
                site.traffic = Some(requests.source.clone());
                timeline.push(self.traffic(requests, &hosts_of(&requests.entry)));
            }
        }
        let [(_, mtbf), (_, mttr)] = self.rates.values();
        let text = format!(
            "# A year of random host failures. The services are copied below, without values that may be secret.\n\
             name: {}\nabout: {}\nparams: {{ mtbf: {mtbf}, mttr: {mttr} }}\nuntil: 365d\n\
             failures:\n  - {{ fault: {{ crash: all }}, between: {{ exponential: \"${{mtbf}}\" }}, repair: \"${{mttr}}\" }}\n{}{}",
            yaml::scalar(model.input.stack.as_deref().unwrap_or("cluster")),
            yaml::scalar(&self.assumptions().join(" ")),
            sites_text(&sites, &model.input.unknown),
            yaml::entry("timeline", &timeline.into()),
        );
        text + &self.expectations(&sites) + &model.start.with_seeded_ties().text(&|_| false)
    }

    /// The key `expect`, with the target for each site. Empty without a target.
    fn expectations(&self, sites: &[Site]) -> String {
        let Some(target) = self.rates.target else { return String::new() };
        let expectation = |site: &Site| json!({ "site": self.model.input.unknown.show(&site.name), "availability": target.to_string() });
        yaml::entry("expect", &sites.iter().map(expectation).collect())
    }

    /// What the target of the year says nothing about, each with a fix. Empty without a target.
    #[must_use]
    pub fn unjudged(&self) -> Vec<(String, String)> {
        if self.rates.target.is_none() {
            return Vec::new();
        }
        let (model, measured, unmeasured) = (&self.model, self.sites(), self.unmeasured());
        let is_entered = |proxy: &String| {
            let has_route =
                |site: &&Site| model.site_model.host_name(site).is_some() && site.entry() == proxy;
            measured.iter().filter(has_route).any(|site| self.requests_to(site).is_some())
        };
        let mut gaps = Vec::new();
        for site in &model.site_model.list.sites {
            let name = model.input.unknown.show(&site.name);
            let missing = site.parts().flatten().find(|service| unmeasured.contains(service));
            let index = measured.iter().position(|other| other.name == site.name);
            let problem = match (missing, index) {
                (Some(service), _) => {
                    format!("the site {name} needs {service}, of which no simulated task keeps running")
                }
                (None, None) => format!("the site {name} was not measured"),
                (None, Some(index)) if self.requests_to(&measured[index]).is_some() => continue,
                // The port of a proxy answers nothing itself, and is measured by the requests for its host names.
                (None, Some(_))
                    if model.site_model.host_name(site).is_none() && is_entered(&site.service) =>
                {
                    continue;
                }
                (None, Some(_)) => format!(
                    "no request reached the site {name}, so only the uptime of its services was measured"
                ),
            };
            gaps.push((
                problem,
                "`swarm-sim plan` and `swarm-sim audit` say what is wrong with it.".to_owned(),
            ));
        }
        gaps.extend(self.uncounted_in_sites());
        gaps
    }

    /// The second in which users arrive.
    fn opening(&self) -> u64 {
        self.model.settled_at + self.model.services.len() as u64 + TIME_FOR_FIX
    }

    /// The services that keep no task running, or are not meant to. Crash loops would prevent fast-forward.
    fn removed(&self) -> SortedSet<&String> {
        let model = &self.model;
        let is_one_time = |name: &&String| model.services.get(*name).is_some_and(is_meant_to_end);
        model
            .site_model
            .list
            .left_out
            .iter()
            .filter(is_one_time)
            .chain(self.broken())
            .chain(self.unmeasured())
            .collect()
    }

    /// The services that are known to keep no task running.
    fn broken(&self) -> SortedSet<&String> {
        let model = &self.model;
        let mut broken = model.input.broken_services();
        broken.retain(|name| {
            model.services.get(*name).is_some_and(|service| service.hosts.is_empty() || service.is_exiting)
        });
        broken.extend(model.dead.keys());
        broken
    }

    /// The services that keep no task running in the simulation, and may well work in reality.
    fn unmeasured(&self) -> SortedSet<&String> {
        self.model.idle.iter().chain(&self.model.repeating).collect()
    }

    /// The sites, without the services that cannot be measured.
    fn sites(&self) -> Vec<Site> {
        let unmeasured = self.unmeasured();
        let is_measured =
            |name: &String| self.model.services.contains_key(name) && !unmeasured.contains(name);
        let mut sites = self.model.site_model.list.sites.clone();
        sites.retain(|site| is_measured(&site.service));
        for site in &mut sites {
            site.proxy.take_if(|proxy| !is_measured(proxy));
            site.needs.retain(|need| need.services.iter().all(is_measured));
            site.data.retain(is_measured);
        }
        sites
    }

    /// The audit's requests to a site. None if it sends none, or if they fail from the start for no known reason.
    fn requests_to(&self, site: &Site) -> Option<&Requests> {
        let model = &self.model;
        let is_explained = |requests: &&Requests| {
            model.unreachable.iter().any(|problem| requests.confirms(&problem.finding))
        };
        let mut all = model.sites.iter().chain(model.broken_sites.iter().filter(is_explained));
        let host_name = model.site_model.host_name(site);
        all.find(|requests| {
            requests.service == site.service && requests.url.as_ref().map(|url| &url.host) == host_name
        })
    }

    fn traffic(&self, requests: &Requests, task_hosts: &[String]) -> Value {
        let sites = &self.model.site_model;
        let hosts = self.model.hosts.iter().map(|host| host.name.clone());
        let through = sites.entry_nodes(requests.mode(), hosts, |host| task_hosts.contains(host));
        let mut entry = scenario::traffic(requests, &through, self.opening(), 0);
        if let Value::Object(keys) = &mut entry["traffic"] {
            keys.retain(|key, _| key != "for");
            if sites.load_balancer != Some(false) && through.len() > 1 {
                keys.insert("check".to_owned(), json!({}));
            }
        }
        entry
    }

    /// What the figures leave out and what they rest on, in sentences.
    #[must_use]
    pub fn assumptions(&self) -> Vec<String> {
        [self.uncounted(), self.basis()].concat()
    }

    /// What the figures rest on, in sentences.
    #[must_use]
    pub fn basis(&self) -> Vec<String> {
        let model = &self.model;
        let unmeasured = self.unmeasured();
        let broken = self.broken();
        let mut sentences = vec![
            "Each host loses power at random. Nothing else fails, and no operator intervenes.".to_owned(),
        ];
        sentences.extend(
            (model.is_assumed && !model.input.has_stated_nodes).then(|| "The nodes are assumed.".to_owned()),
        );
        sentences.extend(
            model
                .input
                .assumptions
                .iter()
                .chain(&model.input.stated.ignored)
                .map(|assumption| assumption.text.clone()),
        );
        sentences.extend(model.site_model.load_balancer_sentence());
        sentences.push("Pull and start times are assumed.".to_owned());
        sentences.extend(
            Names(None)
                .any(broken)
                .map(|names| format!("Broken already, and so down all the time: {names}.")),
        );
        sentences.extend(
            Names(None)
                .any(unmeasured)
                .map(|names| format!("Not measured, because no simulated task keeps running: {names}.")),
        );
        let jobs = model.site_model.list.left_out.iter().filter(|name| !model.services.contains_key(*name));
        sentences.extend(Names(None).any(jobs).map(|names| format!("Jobs are left out: {names}.")));
        sentences.extend(shown::summary(&model.input.unknown, false).map(|unknown| unknown.text));
        sentences.extend(
            model.is_assumed.then(|| "`x-swarm-sim` in the stack file corrects nodes and sites.".to_owned()),
        );
        sentences.iter().map(|sentence| model.input.unknown.show(sentence)).collect()
    }
}

/// The key `sites` for the scenario of a dump.
///
/// # Errors
/// If the cluster cannot be simulated.
pub fn sites_of_dump(dump: &Dump) -> Result<String, PlanError> {
    let mut input = Input { dump: dump.clone(), ..Input::default() };
    let (start, with_values) = Start::of(&mut input, None)?;
    let model = SiteModel::of("", &Vec::from_iter(existing(&with_values)), &start.setup()?, &input.hints);
    Ok(sites_text(&model.list.sites, &input.unknown))
}
