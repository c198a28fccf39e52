//! The controllers of a harness that live on hosts, and how they are matched with those that a scenario declares.
use reports::analysis::untested::{Untested, UntestedKind};
use serde_json::{Value, json};
use sim_core::kernel::{SimDuration, SimTime};
use sim_core::model::Setup;

use super::processes::seam::SharedProgram;
use super::{Harness, RunFailure};
use crate::controllers::DeclaredController;
use crate::declared::POLICY_SUBJECT;
use crate::edit::{self, yaml};
use crate::error::Location;
use crate::fault_plan::has_fixed_timeline;

/// A controller that runs as a process on a host, for [`Harness::process`]. `swarm_sim::controller::from_fn` makes one.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Controller {
    name: String,
    program: SharedProgram,
    /// Its host and interval, for scenarios that do not declare it.
    placement: Option<(String, SimDuration)>,
}

impl Controller {
    #[doc(hidden)]
    #[must_use]
    pub fn of_program(name: &str, program: SharedProgram) -> Self {
        Controller { name: name.to_owned(), program, placement: None }
    }

    /// Says on which host and at which interval it runs in scenarios that do not declare it, such as generated cases.
    ///
    /// # Panics
    /// If the interval is zero.
    #[must_use]
    pub fn on(self, host: &str, every: SimDuration) -> Self {
        assert!(!every.is_zero(), "a controller needs an interval");
        Controller { placement: Some((host.to_owned(), every)), ..self }
    }

    /// Its declaration for a set-up that has none.
    fn declaration(&self, setup: &Setup) -> Result<DeclaredController, String> {
        let name = &self.name;
        let Some((host, every)) = &self.placement else {
            return Err(format!(
                "the scenario does not declare the controller {name}: add it under `controllers`, or call `on(host, every)`"
            ));
        };
        let host = setup
            .host(host)
            .ok_or_else(|| format!("the controller {name} is on {host}, which is no host"))?;
        if !has_fixed_timeline(setup) {
            return Err(format!(
                "the controller {name} cannot be combined with a script, `failures`, `leader`, `host_of` or fast-forward"
            ));
        }
        let (every, from, at) = (*every, SimTime::ZERO + *every, Location::default());
        Ok(DeclaredController {
            name: name.clone(),
            host,
            engine: host,
            every,
            from,
            at,
            interrupts: Vec::new(),
        })
    }
}

impl Harness {
    /// Adds a controller that is a process on a host. Unlike one of [`Harness::controller`], it dies with its host, and sees only
    /// what its requests to Docker return. The scenario declares it by its name, or else [`Controller::on`] places it.
    ///
    /// It runs in [`Harness::run`] and in searches, but not in the cluster that they return, nor in a fork.
    #[must_use]
    pub fn process(mut self, controller: Controller) -> Self {
        self.processes.retain(|other| other.name != controller.name);
        self.processes.push(controller);
        self
    }

    /// True if it has a controller that is a process.
    #[doc(hidden)]
    #[must_use]
    pub fn has_processes(&self) -> bool {
        !self.processes.is_empty()
    }

    /// [`Harness::bind`] on the parts of a scenario.
    pub(crate) fn declare_processes(
        &self,
        setup: &Setup,
        declared: &mut Vec<DeclaredController>,
        programs: &mut Vec<(String, SharedProgram)>,
    ) -> Result<(), RunFailure> {
        if let Some(DeclaredController { name, at, .. }) =
            declared.iter().find(|wanted| self.processes.iter().all(|given| given.name != wanted.name))
        {
            return Err(RunFailure::Controller(format!(
                "{}:{}: the scenario needs the controller {name}: give it with `Harness::process`",
                at.file, at.line
            )));
        }
        if self.processes.is_empty() {
            return Ok(());
        }
        for controller in &self.processes {
            if declared.iter().all(|known| known.name != controller.name) {
                declared.push(controller.declaration(setup).map_err(RunFailure::Controller)?);
            }
        }
        *programs = self.processes.iter().map(|given| (given.name.clone(), given.program.clone())).collect();
        Ok(())
    }

    /// The text of a scenario, with the declarations of the controllers that this harness places itself.
    #[doc(hidden)]
    #[must_use]
    pub fn declared_in(&self, text: &str) -> String {
        let file = edit::value(text).unwrap_or_default();
        let mut all = file["controllers"].as_array().cloned().unwrap_or_default();
        let written = all.len();
        for Controller { name, placement, .. } in &self.processes {
            if let Some((host, every)) =
                placement.as_ref().filter(|_| all.iter().all(|entry| entry["name"] != **name))
            {
                all.push(json!({ "name": name, "on": host, "every": every.to_string() }));
            }
        }
        if all.len() == written {
            return text.to_owned();
        }
        edit::with_key(text, "controllers", &yaml::inline(&Value::Array(all)))
    }

    /// True for the entry with which a counterexample asks for a claim or a policy that this harness has.
    pub(crate) fn supplies(&self, entry: &Untested) -> bool {
        if entry.kind == UntestedKind::Expectation {
            return self.has_claim(&entry.subject);
        }
        entry.kind == UntestedKind::Placement && entry.subject == POLICY_SUBJECT && self.has_policy()
    }
}
