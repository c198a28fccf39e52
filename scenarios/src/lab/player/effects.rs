//! Whether a script has only looked at the cluster, so that a session would be the same without it.
use std::collections::BTreeMap;

use sim_core::kernel::{SimTime, SortedSet};
use sim_core::model::setup::{Exchange, Stimulus};

use super::Player;
use crate::lab::Shell;

/// What the names of the traffic sources of `curl` begin with.
const OF_CURL: &str = "curl-";

/// What a user would miss of a shell if a line were taken back. Its host and its variables are not part of that.
#[derive(PartialEq)]
pub(super) struct KeptState {
    files: BTreeMap<String, String>,
    folders: SortedSet<String>,
    added_hosts: u64,
    kubernetes: Option<side_by_side::Settings>,
}

/// One script that was played.
pub struct PlayedScript {
    /// Its lines.
    pub exchanges: Vec<Exchange>,
    /// False if it has only looked.
    pub has_acted: bool,
    /// True if no script follows it.
    pub is_last: bool,
}

impl KeptState {
    pub(super) fn of(shell: &Shell) -> Self {
        KeptState {
            files: shell.files.clone(),
            folders: shell.folders.clone(),
            added_hosts: shell.added_hosts,
            kubernetes: shell.kubernetes,
        }
    }
}

impl Player {
    /// True if an entry of the timeline from this one on does more than to read, or to send the request of `curl`.
    pub(super) fn has_changed_cluster(&self, first_entry: usize) -> bool {
        let names = self.cluster().objects().names();
        self.timeline()[first_entry..].iter().any(|entry| {
            if let Stimulus::Commands { commands, .. } = &entry.stimulus {
                !commands.iter().all(|command| reports::only_reads(&command.command))
            } else {
                !matches!(entry.stimulus, Stimulus::Traffic(source) if names.traffic(source).starts_with(OF_CURL))
            }
        })
    }

    /// The last of the scripts that have this time.
    pub(crate) fn script_at(&self, time: SimTime) -> Option<PlayedScript> {
        let index = self.source.scripts.iter().rposition(|(at, ..)| *at == time)?;
        let [first, end] =
            [index, index + 1].map(|bound| self.places.partition_point(|(script, _)| *script < bound));
        let mut exchanges = self.exchanges[first..end].to_vec();
        self.withhold_hints(&mut exchanges);
        Some(PlayedScript {
            exchanges,
            has_acted: self.has_acted[index],
            is_last: index + 1 == self.source.scripts.len(),
        })
    }
}
