//! The inputs that a scenario file declares, with their lines in the [joined text](crate::extends).
//!
//! After a run, `untested` lists those that had no effect.
use std::ops::Range;
use std::sync::Arc;

use reports::analysis::untested::{Untested, UntestedKind};
use reports::locale::Locale;
use sim_core::kernel::{SimDuration, SimTime, SortIndirect, SortedMap, SortedSet};
use sim_core::model::{Fault, HostId};

use crate::bases::{BaseFile, Bases};
use crate::source_file::SourceFile;
use crate::words::Words;
use crate::yaml::YamlPosition;

/// The subject of the entry that says that a counterexample lacks its placement policy.
pub(crate) const POLICY_SUBJECT: &str = "policy";

/// The inputs of one file.
#[derive(Clone, Debug, Default)]
pub struct Declared {
    pub(crate) file: String,
    /// The text of the file. None if it was generated, so that its lines mean nothing to the user.
    pub(crate) source: Option<Arc<SourceFile>>,
    /// The files that each `stack deploy` has read, by the number of the command.
    pub(crate) stack_files: SortedMap<u32, Vec<Arc<SourceFile>>>,
    pub(crate) images: Vec<DeclaredImage>,
    /// In order of time, and then those of scripts.
    pub(crate) faults: Vec<DeclaredFault>,
    /// The docker commands, by their numbers.
    pub(crate) commands: SortedMap<u32, DeclaredCommand>,
    /// The line of each exchange of the shell, by its index.
    pub(crate) script_lines: SortedMap<usize, usize>,
    /// When each traffic source of the timeline is meant to send, in the order of their ids.
    pub(crate) sending: Vec<Range<SimTime>>,
    /// The traffic sources, by their indices.
    pub(crate) traffic: SortedMap<usize, DeclaredTraffic>,
    /// The times of the points of each load curve, by the name of its source.
    pub(crate) curves: SortedMap<String, Vec<SimDuration>>,
    /// The line of each host that is written as a table, by its name.
    pub(crate) hosts: SortedMap<String, usize>,
    /// What cannot have an effect in any run.
    pub(crate) gaps: Vec<Gap>,
}

/// An entry of `images`. The copies that `like` makes for single tags have the position of their original.
#[derive(Clone, Debug)]
pub(crate) struct DeclaredImage {
    pub(crate) key: String,
    pub(crate) position: YamlPosition,
    /// True with `allow_no_effect`.
    pub(crate) is_optional: bool,
    /// The hosts under `on`, each with its line.
    pub(crate) hosts: Vec<(HostId, usize)>,
}

/// One occurrence of an entry with a fault or a repair.
#[derive(Clone, Debug)]
pub(crate) struct DeclaredFault {
    pub(crate) position: YamlPosition,
    pub(crate) time: SimTime,
    pub(crate) faults: Vec<Fault>,
    /// False with `allow_no_effect`, and in a script.
    pub(crate) expects_effect: bool,
}

/// One occurrence of a docker command.
#[derive(Clone, Copy, Debug)]
pub(crate) struct DeclaredCommand {
    pub(crate) line: usize,
    /// False with `allow_no_effect`, and in a script, whose lines are judged as a whole.
    pub(crate) expects_effect: bool,
}

/// A traffic source.
#[derive(Clone, Copy, Debug)]
pub(crate) struct DeclaredTraffic {
    pub(crate) line: usize,
    /// The position of its keys. None in a script.
    pub(crate) table: Option<YamlPosition>,
    /// False with `allow_no_effect`, and in a script.
    pub(crate) expects_effect: bool,
}

/// An entry of the list of what was not tested, before it is put into a language.
#[derive(Clone, Debug)]
pub(crate) struct Gap {
    pub(crate) kind: UntestedKind,
    pub(crate) subject: String,
    pub(crate) line: usize,
    pub(crate) reason: Reason,
}

/// Why something was not tested, and the likely fix.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Reason {
    pub(crate) problem: Words,
    pub(crate) fix: Words,
}

impl Reason {
    pub(crate) fn new(problem: Words, fix: Words) -> Self {
        Reason { problem, fix }
    }

    pub(crate) fn about(self, kind: UntestedKind, subject: &str, line: usize) -> Gap {
        Gap { kind, subject: subject.to_owned(), line, reason: self }
    }
}

impl Declared {
    /// The files that the scenario extends, if it extends any.
    pub(crate) fn bases(&self) -> Option<&Bases> {
        self.source.as_ref()?.bases()
    }

    /// The base that has a line. None for a line of the scenario itself.
    pub(crate) fn base_of(&self, line: usize) -> Option<&BaseFile> {
        self.bases()?.file_of(line)
    }

    /// The gaps in a language and in the order of their lines, each once.
    pub(crate) fn worded(&self, mut gaps: Vec<Gap>, locale: Locale) -> Vec<Untested> {
        gaps.sort_indirect_by_key(|gap| gap.line);
        let mut said = SortedSet::new();
        let mut entries = Vec::new();
        for Gap { kind, subject, line, reason } in gaps {
            let problem = reason.problem.say(locale);
            if said.insert((line, problem.clone())) {
                let mut entry =
                    Untested::new(kind, subject, self.file.clone(), line, problem, reason.fix.say(locale));
                if let Some(base) = self.base_of(line) {
                    (entry.file, entry.line) = (base.name.clone(), line - base.lines_before);
                    entry.is_inherited = true;
                }
                entries.push(entry);
            }
        }
        entries
    }
}

/// The name of the scenario that is generated from a stack file. Its lines are those that `swarm-sim new` prints.
#[must_use]
pub fn generated_label(stack_file: &str) -> String {
    format!("<scenario generated from {stack_file}>")
}
