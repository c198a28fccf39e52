//! Missions: a learner predicts, does, sees, and then reaches a goal unaided.
//!
//! A mission is one YAML file, which `docs/reference/missions.md` describes. [`course`] has those that are built in. A solution is a
//! text of lines for the [lab shell](scenarios::lab), and [`Mission::check`] tries it with [`RUNS`] seeds.
//!
//! | file | task |
//! |---|---|
//! | `file`, `read` | turn a file into a [`Mission`] |
//! | `stage` | makes scenarios from the parts of a mission, and reports their errors in its file |
//! | `check` | tries a solution |
//! | `ids` | gives a solution the IDs of another seed |
//! | `services` | compares the services that a solution leaves with those of the mission's own |
//! | `resilience` | compares its nodes, restart policies and swarm settings |
//! | `claims` | reads and tests what must come out under Kubernetes |
//! | `seen` | says what a failed check saw |
//! | `verify` | tests a mission itself |
mod check;
mod claims;
pub mod course;
mod file;
mod health_checks;
mod ids;
mod read;
mod resilience;
mod seen;
mod services;
mod session;
mod stage;
mod ties;
mod verify;

use scenarios::ScenarioErrors;
use scenarios::yaml::{Spanned, YamlNode, YamlPosition};
use sim_core::kernel::{SimDuration, SimTime};

pub use self::check::{CheckResult, Failure, Report};
use self::claims::Claim;
use self::services::Aspect;
pub use self::session::Session;
use self::stage::Stage;
pub use self::verify::Flaw;

/// The number of runs in which a goal must hold.
pub const RUNS: u64 = 20;
/// The views of the page that a step can choose.
const VIEWS: [&str; 5] = ["hosts", "loop", "placement", "network", "raft"];

/// A mission. In its texts, commands and names stand between backticks.
#[derive(Clone, Debug)]
pub struct Mission {
    /// Its name.
    pub name: String,
    /// Its heading.
    pub title: String,
    /// True if what happened before the learner begins is theirs to find out.
    pub hides_past: bool,
    /// The situation, in paragraphs.
    pub intro: Vec<String>,
    /// What the learner predicts.
    pub question: String,
    /// The answers to choose from.
    pub answers: Vec<String>,
    /// The index of the right answer.
    pub right: usize,
    /// What shows the answer.
    pub steps: Vec<Step>,
    /// Why it is so, in paragraphs.
    pub explanation: Vec<String>,
    /// What the learner has to reach.
    pub goal: Goal,
    /// Hints for the goal, from the vaguest to the plainest.
    pub hints: Vec<String>,
    solution: Spanned<String>,
    also_right: Vec<Spanned<String>>,
    wrong: Vec<Spanned<String>>,
    start: Start,
    /// The name and the text of the file, for errors.
    file: (String, String),
}

/// Something to do, and what it shows.
#[derive(Clone, Debug)]
pub struct Step {
    /// What to do.
    pub say: String,
    /// The commands. One can have several lines.
    pub commands: Vec<String>,
    /// The clock stops this long after the step began, or when its commands have ended if that is later.
    pub wait: SimDuration,
    /// True if the page stops its clock where the orchestrator first finds a difference in the selected service.
    pub pauses_at_decision: bool,
    /// The view of the page, such as `loop`.
    pub view: Option<String>,
    /// The name of the host, service or task to select.
    pub select: Option<String>,
    /// What there is to see afterwards.
    pub see: Option<String>,
    output: Output,
    expectations: Vec<YamlNode>,
    claims: Vec<Claim>,
    /// Where its commands are written.
    place: YamlPosition,
}

/// What a learner has to reach.
#[derive(Clone, Debug)]
pub struct Goal {
    /// The goal in words.
    pub say: String,
    /// Its parts.
    pub checks: Vec<Check>,
    /// What the learner reads when it is reached.
    pub done: Option<String>,
    start: Start,
    /// The names that `${name}` can use, each with the values that the runs take in turn.
    any: Vec<(String, Vec<String>)>,
    /// The entries of the timeline that follow the learner's lines.
    test: Vec<YamlNode>,
    /// What may differ from the result of the mission's own solution.
    free: Vec<Aspect>,
}

/// A part of a goal.
#[derive(Clone, Debug)]
pub struct Check {
    /// The part in words.
    pub say: String,
    expectations: Vec<YamlNode>,
    probes: Vec<Probe>,
    claims: Vec<Claim>,
}

/// The scenario in which a learner begins.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Opening {
    /// Its text.
    pub scenario: String,
    /// When the learner begins.
    pub begins: SimTime,
}

/// What a scenario has before the learner begins.
#[derive(Clone, Debug)]
struct Start {
    /// All keys but the name, the timeline and the end.
    keys: Vec<(&'static str, YamlNode)>,
    seed: u64,
    timeline: Vec<YamlNode>,
    begins: SimTime,
}

/// A line of the shell that must succeed.
#[derive(Clone, Debug)]
struct Probe {
    after: SimDuration,
    host: Option<Spanned<String>>,
    line: Spanned<String>,
    output: Output,
}

/// What commands must print, and what not.
#[derive(Clone, Debug)]
struct Output {
    prints: Vec<String>,
    lacks: Vec<String>,
}

impl Output {
    fn matches(&self, printed: &str) -> bool {
        self.prints.iter().all(|part| printed.contains(part))
            && !self.lacks.iter().any(|part| printed.contains(part))
    }
}

impl Mission {
    /// Reads a mission, and the scenarios that are made of it. The file name is only used in errors.
    ///
    /// # Errors
    /// All errors that can be found, or the first one that hides the rest.
    pub fn parse(text: &str, file_name: &str) -> Result<Self, ScenarioErrors> {
        let mission = read::mission(text, file_name)?;
        mission.validate()?;
        Ok(mission)
    }

    /// Lines that reach the goal.
    #[must_use]
    pub fn solution(&self) -> &str {
        &self.solution.value
    }

    /// All its lines that reach the goal: the solution, and then the other right ones.
    pub fn solutions(&self) -> impl Iterator<Item = &str> {
        std::iter::once(&self.solution).chain(&self.also_right).map(|solution| solution.value.as_str())
    }

    /// Lines that look right and do not reach the goal.
    pub fn wrong_solutions(&self) -> impl Iterator<Item = &str> {
        self.wrong.iter().map(|solution| solution.value.as_str())
    }

    /// Where the learner predicts and takes the steps.
    #[must_use]
    pub fn opening(&self) -> Opening {
        Stage::new(self, &self.start).opening()
    }

    /// Where the learner works on the goal. Nothing of the steps is left in it.
    #[must_use]
    pub fn goal_opening(&self) -> Opening {
        Stage::new(self, &self.goal.start).opening()
    }
}

/// True for the text of a mission, as opposed to that of a scenario or a stack.
#[must_use]
pub fn is_mission(bytes: &[u8]) -> bool {
    scenarios::keys(bytes).is_some_and(|keys| {
        ["predict", "goal"].iter().any(|mission_key| keys.iter().any(|key| key == mission_key))
    })
}

/// The letter of an answer.
#[must_use]
pub fn letter(index: usize) -> char {
    ('a'..='z').nth(index).unwrap_or('?')
}
