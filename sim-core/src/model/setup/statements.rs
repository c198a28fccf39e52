//! What stack files state about their services. Profiles read it; the engine does not.
use super::Setup;
use crate::kernel::{SimDuration, SortedMap};
use crate::model::ServiceSpec;

/// What a service is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    /// Its tasks are meant to keep running.
    Serves,
    /// A job, or a program that is meant to end and is not restarted.
    RunsOnce,
    /// A program that exits with 0 and has a long restart delay, as a substitute for cron.
    Periodic(Schedule),
}

/// How a service repeats its work.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Schedule {
    /// Its restart delay.
    pub delay: SimDuration,
}

/// What a service writes, the most valuable last.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Data {
    /// Nothing, or only logs.
    None,
    /// It could write to its configuration, and is assumed not to.
    Configuration,
    /// Data that may be lost.
    Cache,
    /// Data that may or may not have to last.
    Unclear,
    /// Data that must not be lost.
    Lasting,
}

impl Data {
    /// True if advice must keep a second task away from it, and must not move its task.
    #[must_use]
    pub fn is_protected(self) -> bool {
        self >= Data::Cache
    }

    /// True if its loss is harm.
    #[must_use]
    pub fn matters(self) -> bool {
        self >= Data::Unclear
    }
}

/// What a stack file says about a service beyond its spec. None leaves a part to the evidence.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Statement {
    /// `role` under `x-swarm-sim`.
    pub role: Option<Role>,
    /// `data`
    pub data: Option<Data>,
    /// `concurrent`
    pub concurrent: Option<bool>,
    /// `migrates`
    pub migrates: Option<bool>,
    /// `image`
    pub local_image: Option<bool>,
    /// `paths`
    pub local_paths: Option<bool>,
    /// True if it has the key `build`.
    pub is_built: bool,
    /// True if it has the key `expose`, or is stated to be a site.
    pub listens: bool,
    /// A service whose `depends_on` or `needs` names it.
    pub dependent: Option<String>,
    /// The source as it is written and the target of each mount of a relative or home path.
    pub client_paths: Vec<(String, String)>,
}

/// The statements of all stack files that a set-up deploys, by the full names of their services.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Statements(pub SortedMap<String, Statement>);

impl Statements {
    /// Adds those of further files, which replace earlier ones about the same service.
    pub fn add(&mut self, further: &Statements) {
        self.0.extend(further.0.clone());
    }
}

impl Statement {
    /// The statement about a service. None if it does not come from a stack file.
    #[must_use]
    pub fn of<'a>(spec: &ServiceSpec, setup: &'a Setup) -> Option<&'a Self> {
        Statement::about(&spec.annotations.name, setup)
    }

    /// Like [`Self::of`], by the full name of the service.
    #[must_use]
    pub fn about<'a>(service: &str, setup: &'a Setup) -> Option<&'a Self> {
        setup.statements.0.get(service)
    }
}
