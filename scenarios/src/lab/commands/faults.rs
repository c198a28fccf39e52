//! Faults and traffic, written as in scenario files.
use serde_json::Value;
use shell::MISUSE;
use sim_core::kernel::SortedSet;
use sim_core::model::{Fault, HostId, TrafficId};

use super::super::action::ActionKind;
use super::super::job::{Job, Outcome, Stop};
use crate::edit::{self, yaml};
use crate::units::Quantity;
use crate::{NameKind, Problem, ScenarioErrors, limits, suggest};

/// The defaults of `traffic`: a key, its default value, and another key whose presence also turns the default off.
const TRAFFIC_DEFAULTS: [(&str, &str, &str); 2] = [("rate", "10/s", "users"), ("for", "60s", "for")];

impl Job<'_> {
    /// Reports the errors in something that is written as in scenario files, and marks the exchange as a mistake.
    /// Returns the stop with which the caller ends the statement.
    pub(super) fn reject(&mut self, command: &str, errors: &ScenarioErrors) -> Stop {
        for error in errors.iter() {
            self.refuse(&format!("{command}: {}", error.problem));
            if !error.help.is_empty() {
                let (kind, names) = self.hint_for(&error.problem).unwrap_or((command, String::new()));
                self.note("shell-hint", &[("hint", &error.help), ("kind", kind), ("names", &names)]);
            }
        }
        Stop::Abort(MISUSE)
    }

    /// What translations need to word the hint for a problem: its kind, and the names to offer. With `None`, they list the
    /// keys of the command.
    fn hint_for(&self, problem: &Problem) -> Option<(&'static str, String)> {
        if let Problem::UnknownName { kind: NameKind::Host | NameKind::Place, name } = problem {
            let setup = self.view().setup();
            let known = setup.hosts.values().map(|host| &host.name).chain(setup.zones.values());
            return Some(offered(name, known.map(String::as_str).collect()));
        }
        if let Problem::UnknownName { kind: NameKind::Service, name } = problem {
            let known = self.cluster().objects().services().filter(|(_, service)| !service.removed);
            let known = known.map(|(_, service)| service.name.as_str());
            return Some(offered(name, known.collect())).filter(|(_, names)| !names.is_empty());
        }
        let kind = if let Problem::Refused(_) = problem {
            "less"
        } else if let Problem::MissingKey(key @ ("port" | "by" | "rate" | "think")) = problem {
            key
        } else if let Problem::Unit(error) = problem {
            match error.quantity {
                Quantity::Duration => "duration",
                Quantity::Percentage => "percentage",
                Quantity::Rate => "per-second",
                Quantity::Size | Quantity::Cpus | Quantity::Ratio => return None,
            }
        } else {
            return None;
        };
        Some((kind, String::new()))
    }

    /// Applies a fault, written as between the braces after `fault:`.
    pub(super) fn inject(&mut self, text: String) -> Result<(), Stop> {
        let faults = self.cluster().parse_fault(&text).map_err(|errors| self.reject("fault", &errors))?;
        for fault in &faults {
            let (Fault::KillTask { task } | Fault::ByHand { task, .. }) = fault else { continue };
            if let Err(error) = self.cluster().find_task(task) {
                return Err(Stop::Abort(self.refuse(&format!("fault: {error}"))));
            }
        }
        self.act(ActionKind::Fault(text))?;
        if faults.iter().any(|fault| matches!(fault, Fault::Heal { .. })) {
            self.restore_firewalls()?;
        }
        Ok(())
    }

    /// Starts a traffic source, which gets the first free name with this prefix if it has none.
    pub(super) fn start_traffic(&mut self, prefix: &str, mut source: Value) -> Result<TrafficId, Stop> {
        let known = &self.view().setup().traffic;
        let mut numbers = known.iter().filter(|other| other.name.starts_with(prefix)).count() + 1..;
        let free =
            numbers.find(|number| !known.iter().any(|other| other.name == format!("{prefix}-{number}")));
        self.within(limits::TRAFFIC_SOURCES.check(known.len() as u64 + 1))?;
        if source["name"].is_null() {
            source["name"] = format!("{prefix}-{}", free.unwrap_or_default()).into();
        }
        let table = yaml::inline(&source);
        let text = table.trim_start_matches('{').strip_suffix('}').unwrap_or_default().trim().to_owned();
        self.cluster().read_traffic(&text).map_err(|errors| self.reject(prefix, &errors))?;
        self.act(ActionKind::Traffic(text))?.traffic.ok_or(Stop::Abort(1))
    }
}

/// The variant of the hint for an unknown name, with the closest of the known names, or else all of them.
pub(super) fn offered(wrong: &str, known: Vec<&str>) -> (&'static str, String) {
    match suggest::closest(wrong, &known) {
        Some(name) => ("closest", name.to_owned()),
        None => ("names", suggest::listed(&known)),
    }
}

pub(super) fn fault(job: &mut Job<'_>, _: &str, arguments: &[&str]) -> Outcome {
    if arguments.is_empty() {
        return job
            .usage("fault KIND: TARGET[, KEY: VALUE...], such as `fault block: [worker1, all], port: 4789`");
    }
    job.inject(arguments.join(" ")).map(|()| 0)
}

/// A fault that has a command of its own.
pub(super) fn by_name(job: &mut Job<'_>, name: &str, arguments: &[&str]) -> Outcome {
    if name == "cut" && arguments.first().is_some_and(|first| first.starts_with('-')) {
        return super::filters::cut(job, name, arguments);
    }
    let is_link = matches!(name, "cut" | "heal");
    if arguments.is_empty() || is_link && arguments.len() != 2 {
        return job.usage(&format!("{name} {}", if is_link { "HOST (HOST|all)" } else { "HOST..." }));
    }
    job.inject(format!("{name}: {}", yaml::inline(&arguments.into()))).map(|()| 0)
}

pub(super) fn traffic(job: &mut Job<'_>, _: &str, arguments: &[&str]) -> Outcome {
    let table = edit::value(&format!("{{ {} }}", arguments.join(" ")));
    let Some(mut source) = table.filter(|table| table["to"].is_string()) else {
        return job.usage("traffic to: SERVICE:PORT[, rate: 10/s][, for: 60s][, through: HOST]");
    };
    if source["through"].is_null() && source["from"].is_null() {
        let nodes = job.cluster().objects().nodes().map(|(_, node)| node).filter(|node| !node.removed);
        let hosts: SortedSet<HostId> = nodes.map(|node| node.host).collect();
        source["through"] = hosts.into_iter().map(|host| job.name_of(host)).collect();
    }
    for (key, value, other) in TRAFFIC_DEFAULTS {
        if source[key].is_null() && source[other].is_null() {
            source[key] = value.into();
        }
    }
    let id = job.start_traffic("traffic", source)?;
    let started = &job.view().setup().traffic[id.0 as usize];
    let name = started.name.clone();
    let service = started.service.clone();
    let lasts = started.lasts.to_string();
    job.note("shell-traffic", &[("name", &name), ("time", &lasts)]);
    if !job.may_listen(&service) {
        job.note("shell-traffic-idle", &[("name", &service)]);
    }
    Ok(0)
}
