//! The profile of a service: what kind of program it is, each part with its evidence. `scenarios` derives it.
pub use sim_core::model::setup::statements::{Data, Role, Schedule, Statement, Statements};
use sim_core::model::spec::Mount;

/// What kind of program a service is.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Profile {
    /// Whether it serves, runs once or runs periodically.
    pub role: Trait<Role>,
    /// What it writes.
    pub data: Trait<Data>,
    /// Whether two of its tasks may run at once.
    pub concurrent: Trait<Answer>,
    /// Whether a release can change data, so that the old version misreads it.
    pub migrates: Trait<Answer>,
    /// Whether only the deploying node has its image.
    pub local_image: Trait<Answer>,
    /// Whether only the deploying node has some paths that it mounts.
    pub local_paths: Trait<Answer>,
    /// What shows that it answers requests. None if nothing does.
    pub users: Option<Clue>,
}

/// A part of a profile, with its evidence.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Trait<T> {
    /// The conclusion.
    pub value: T,
    /// What it follows from.
    pub clue: Clue,
}

/// The answer to a question about a service.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Answer {
    /// Nothing suggests it, or something rules it out.
    No,
    /// A name or a setting suggests the unsafe answer, and only the author knows.
    Unclear,
    /// It is stated, or the settings show it.
    Yes,
}

/// The evidence for a part of a profile. Names of services are full names.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Clue {
    /// Nothing speaks against the usual answer.
    Default,
    /// `x-swarm-sim` says so.
    Stated,
    /// Its mode is that of a job.
    Job,
    /// Its restart condition is `none`.
    NeverRestarted,
    /// Its command or its image ends by itself.
    ProgramEnds,
    /// It publishes or exposes a port.
    Port,
    /// Its labels ask a proxy for a route.
    Route,
    /// The scenario sends it requests.
    Requests,
    /// This service names it, or depends on it.
    Caller(String),
    /// Its health check connects to it.
    HealthCheck,
    /// Its image is known to be a server.
    Server,
    /// It is a reverse proxy.
    Proxy,
    /// Nothing shows that it answers requests, and it has one task.
    NoUsers,
    /// It has several tasks, or starts new ones first.
    RunsSeveral,
    /// Its name, image or command has this word.
    Word(String),
    /// This variable or option gives its only replica an identity.
    Identity(String),
    /// It mounts the socket of the engine.
    Socket,
    /// `x-swarm-sim` says that it has data.
    StatedData,
    /// Its image keeps data.
    ImageKeepsData,
    /// It can write to this mount.
    Mount(Box<Mount>),
    /// Its command lets it evict any key.
    EvictsKeys,
    /// It is a key-value store without a volume.
    NoVolume,
    /// A variable, an option or a secret is named after a database.
    NamesDatabase,
    /// It shares a network with this service, which has data.
    NetworkOf(String),
    /// One of its values is unknown or concealed.
    UnknownValue,
    /// It has the key `build`.
    Built,
    /// The name of its image has no registry or owner, and is not that of an official image.
    BareImageName,
    /// It mounts these relative or home paths, as the files write them.
    ClientPaths(Vec<String>),
}

/// Why a change is not advised for a service.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Withheld {
    /// What the change could do.
    pub danger: Danger,
    /// The evidence for that.
    pub clue: Clue,
    /// True if only the author can tell whether the danger is real.
    pub is_unclear: bool,
}

/// What a change could do to a service.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Danger {
    /// Two tasks could write to its data, or one could leave it behind or be killed while it writes.
    Data,
    /// Two tasks could get in each other's way.
    SecondTask,
    /// The old version could misread what the new one has migrated.
    Downgrade,
    /// A migration could run again.
    Repetition,
}

impl<T> Trait<T> {
    /// A conclusion with its evidence.
    pub fn new(value: T, clue: Clue) -> Self {
        Trait { value, clue }
    }
}

impl Trait<Answer> {
    /// The answer that `x-swarm-sim` gives.
    #[must_use]
    pub fn stated(holds: bool) -> Self {
        Trait::new(if holds { Answer::Yes } else { Answer::No }, Clue::Stated)
    }
}

impl Profile {
    /// True if its name, image or command says that it is a migration.
    #[must_use]
    pub fn is_migration(&self) -> bool {
        self.migrates.value == Answer::Yes && self.migrates.clue != Clue::Stated
    }
}
