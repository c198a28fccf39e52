//! What the lab shell did while it played the scripts of a scenario. The engine reads none of this: it runs the commands,
//! faults and traffic that the scripts have added to the timeline.
use std::collections::BTreeMap;

use crate::kernel::SimTime;
use crate::model::{HostId, TaskId};

/// The session of the lab shell in a run.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ShellSession {
    /// The lines in order, each with its result.
    pub exchanges: Vec<Exchange>,
    /// The host on which the next line would run.
    pub host: Option<HostId>,
    /// The host name of the container in which it would run.
    pub container: Option<String>,
    /// What it takes to play the scripts with another seed.
    pub source: ScriptSource,
}

/// The scripts of a scenario, all that was read for them, and which parts of the set-up they have added.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ScriptSource {
    /// The seed with which the scripts were played.
    pub seed: u64,
    /// Each script with its time, and with the host that its entry names.
    pub scripts: Vec<(SimTime, Option<HostId>, String)>,
    /// The indices of their entries in the timeline.
    pub entries: Vec<usize>,
    /// The number of hosts before the scripts added any.
    pub first_host: usize,
    /// True if these hosts give way to those of a tutorial.
    pub has_placeholders: bool,
    /// The number of traffic sources before theirs.
    pub first_traffic: usize,
    /// The folder of the docker client.
    pub folder: String,
    /// The environment variables of the docker client.
    pub variables: BTreeMap<String, String>,
    /// The files that were read, by absolute path.
    pub files: BTreeMap<String, Vec<u8>>,
}

/// One line of the shell, or several that belong together, and its result.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Exchange {
    /// When it was entered.
    pub at: SimTime,
    /// When the prompt came back.
    pub ended: SimTime,
    /// The host of its prompt.
    pub host: HostId,
    /// The hostname of the container in which it was typed.
    pub container: Option<String>,
    /// What was typed, without here-documents and with secrets masked.
    pub line: String,
    /// What the terminal showed, in order.
    pub output: Vec<Printed>,
    /// Its exit code.
    pub exit: u8,
    /// True if the shell did not understand it, or could not simulate it.
    pub is_mistake: bool,
    /// The last request that it sent.
    pub request: Option<SentRequest>,
}

/// A piece of a terminal's output.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Printed {
    /// Standard output.
    Out(String),
    /// Standard error.
    Error(String),
    /// A remark of the lab, which no real machine prints: the key of its sentence, and the values in it.
    Note(&'static str, Vec<(&'static str, String)>),
}

/// A request of `curl`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SentRequest {
    /// The host to which it was sent, or from which a container sent it.
    pub entry: HostId,
    /// The port to which it was sent.
    pub port: u16,
    /// The task that answered. `None` if the request failed.
    pub task: Option<TaskId>,
}

/// The prompt on a host, or in a container there.
#[must_use]
pub fn prompt(host: &str, container: Option<&str>) -> String {
    container.map_or_else(|| format!("{host}$ "), |container| format!("{container}@{host}# "))
}

impl Exchange {
    /// A line that has printed nothing so far.
    #[must_use]
    pub fn new(at: SimTime, host: HostId, line: String) -> Self {
        Exchange {
            at,
            ended: at,
            host,
            container: None,
            line,
            output: Vec::new(),
            exit: 0,
            is_mistake: false,
            request: None,
        }
    }
}

impl SentRequest {
    /// A request to a port of a host, and the task that answered it.
    #[must_use]
    pub fn new(entry: HostId, port: u16, task: Option<TaskId>) -> Self {
        SentRequest { entry, port, task }
    }
}
