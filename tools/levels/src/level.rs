//! The levels, each of which adds one difficulty to those before it, and the files that learners begin with.
use std::collections::BTreeMap;

use serde::Deserialize;

/// The seconds in which a difference has to be repaired, once nothing more goes wrong.
pub(crate) const DEADLINE: u32 = 8;
/// The seconds without a report after which a node may be given up.
pub const SILENCE: u32 = 10;
/// The names of the nodes.
pub(crate) const NODES: [&str; 3] = ["node-1", "node-2", "node-3"];

/// The kinds of faults and changes that levels add.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum FaultKind {
    Kill,
    Scale,
    LoseReports,
    LoseOrders,
    DelayOrders,
    PowerOff,
    Cut,
    Restart,
    Update,
}

/// A level of the course.
#[derive(Debug, PartialEq, Eq)]
pub struct Level {
    /// Its name, which no mission has.
    pub name: &'static str,
    /// Its place in the course, from 1.
    pub number: usize,
    /// A function in JavaScript that passes it, and fails the next level.
    pub solution: &'static str,
    /// The faults that each of its cases has one of.
    pub(crate) faults: &'static [FaultKind],
}

macro_rules! levels {
    ($($number:literal $name:literal: $($fault:ident),*;)*) => {
        [$(Level {
            name: $name,
            number: $number,
            solution: include_str!(concat!("../programs/solutions/", $name, ".js")),
            faults: &[$(FaultKind::$fault),*],
        }),*]
    };
}

/// The course.
pub static LEVELS: [Level; 7] = levels! {
    1 "keep-them-running": Kill, Scale;
    2 "spread-them": Kill, Scale;
    3 "not-visible-yet": Kill, Scale, LoseReports;
    4 "lost-or-late": LoseOrders, DelayOrders;
    5 "a-silent-node": PowerOff, Cut;
    6 "you-forget": Restart;
    7 "a-new-version": Update;
};

/// The function of the simulated Swarm that does what a level teaches.
#[derive(Deserialize)]
pub struct Source {
    /// Its path in the repository.
    pub file: &'static str,
    /// Its name.
    pub function: &'static str,
}

impl Level {
    /// The level of this name.
    #[must_use]
    pub fn find(name: &str) -> Option<&'static Level> {
        LEVELS.iter().find(|level| level.name == name)
    }

    /// The level after it.
    #[must_use]
    pub fn next(&self) -> Option<&'static Level> {
        LEVELS.get(self.number)
    }

    /// Where the simulated Swarm does the same. The page's build reads the same table.
    ///
    /// # Panics
    /// Never: a test reads all entries.
    #[must_use]
    pub fn source(&self) -> Source {
        let all: Result<BTreeMap<&str, Source>, _> = serde_json::from_str(include_str!("../sources.json"));
        all.ok().and_then(|mut all| all.remove(self.name)).expect("each level has an entry")
    }

    /// The faults of this level and of those before it.
    pub(crate) fn all_faults(&self) -> Vec<FaultKind> {
        let mut all = Vec::new();
        for fault in LEVELS[..self.number].iter().flat_map(|level| level.faults) {
            if !all.contains(fault) {
                all.push(*fault);
            }
        }
        all
    }

    pub(crate) fn has(&self, fault: FaultKind) -> bool {
        LEVELS[..self.number].iter().any(|level| level.faults.contains(&fault))
    }

    pub(crate) fn demands_spread(&self) -> bool {
        self.number > 1
    }

    /// The seconds between two reports of a node. The first call comes when each node has reported.
    pub(crate) fn report_period(&self) -> u32 {
        if self.has(FaultKind::LoseReports) { 3 } else { 1 }
    }
}

/// A function in JavaScript that orders nothing.
pub const STARTER: &str = include_str!("../programs/starter.js");

/// The JavaScript function `answerCall`, which turns the line of a call into that of its answer, in Node.js and on the page.
pub const ANSWER_CALL: &str = include_str!("../programs/answer.js");

/// What stands before a function in a program for Node.js.
pub const NODE_HEADER: &str =
    "console.log = console.info = console.debug = console.error; // Standard output is for answers.\n\n";
/// What follows it.
pub const NODE_FOOTER: &str =
    concat!("\n", include_str!("../programs/answer.js"), "\n", include_str!("../programs/node.js"));

/// A language for which there is a starter file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Language {
    /// For Node.js and the page.
    JavaScript,
    /// Python 3.
    Python,
}

impl Language {
    /// A program with a function that orders nothing.
    #[must_use]
    pub fn starter(self) -> String {
        match self {
            Language::JavaScript => Language::node_program(STARTER),
            Language::Python => include_str!("../programs/starter.py").to_owned(),
        }
    }

    /// A function in JavaScript, with what lets Node.js answer calls with it.
    #[must_use]
    pub fn node_program(function: &str) -> String {
        [NODE_HEADER, function, NODE_FOOTER].concat()
    }
}
