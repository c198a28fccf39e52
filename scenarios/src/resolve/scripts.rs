//! `script` in the timeline, before it is played.
use sim_core::kernel::SimTime;
use sim_core::model::HostId;
use sim_core::model::command::ServiceCreate;

use crate::error::Location;

/// A script with its time, and with the host that its entry names.
pub(crate) type Script = (SimTime, Option<HostId>, String);

/// An entry with a script.
#[derive(Debug)]
pub(crate) struct ScriptEntry {
    pub(crate) script: Script,
    pub(crate) at: Location,
    /// Where its paths begin, as seen from the scenario.
    pub(crate) folder: String,
    pub(crate) is_block: bool,
    pub(crate) allows_mistakes: bool,
    /// True if lines without effect are listed as untested.
    pub(crate) expects_effect: bool,
}

/// What the rest of a file knows of its scripts.
#[derive(Clone, Copy)]
pub(crate) enum Scripts<'a> {
    /// They have not been played: any service may exist, and expectations are not read.
    Unplayed,
    Played {
        services: &'a [ServiceCreate],
        hosts: &'a [(String, HostId)],
        end: SimTime,
    },
}

impl Scripts<'_> {
    pub(crate) const NONE: Self = Scripts::Played { services: &[], hosts: &[], end: SimTime::ZERO };
}
