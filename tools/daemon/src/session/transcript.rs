//! The latest commands of all clients with their results, for the terminal of the page. They are not part of the run.
use std::collections::VecDeque;
use std::sync::Arc;

use scenarios::cluster::{Cluster, SimTime};
use sim_core::model::CommandId;
use sim_core::model::setup::{Exchange, Printed};

/// The number of commands that are kept. Reads of clients are dropped first.
const COMMANDS_MAX: usize = 300;
/// The number of bytes that are kept of a line, and of its output.
const LINE_MAX: usize = 2_000;
const OUTPUT_MAX: usize = 16_000;

/// A command in the transcript.
#[derive(Clone, Debug)]
pub(crate) struct TranscriptEntry {
    pub(crate) exchange: Exchange,
    /// True if a client has only read.
    pub(crate) is_read: bool,
    /// The command whose answer will end it.
    pub(crate) awaits: Option<CommandId>,
}

/// The place of a command in the transcripts of all branches.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Serial(pub(super) u64);

/// Commands in the order of their arrival.
#[derive(Clone, Debug, Default)]
pub(crate) struct Transcript(VecDeque<(Serial, Arc<TranscriptEntry>)>);

impl Transcript {
    pub(crate) fn exchanges(&self) -> impl Iterator<Item = &Exchange> {
        self.0.iter().map(|(_, noted)| &noted.exchange)
    }

    /// Adds a command, or replaces the one with this serial number.
    pub(super) fn put(&mut self, serial: Serial, mut noted: TranscriptEntry) {
        shorten(&mut noted.exchange);
        if let Some((_, known)) = self.0.iter_mut().rev().find(|(known, _)| *known == serial) {
            noted.exchange.at = known.exchange.at;
            *known = Arc::new(noted);
            return;
        }
        if self.0.len() >= COMMANDS_MAX {
            let oldest_read = self.0.iter().take(COMMANDS_MAX / 2).position(|(_, noted)| noted.is_read);
            self.0.remove(oldest_read.unwrap_or(0));
        }
        self.0.push_back((serial, Arc::new(noted)));
    }

    /// True if the same read had the same exit code since the latest command that was not a read.
    pub(crate) fn repeats(&self, read: &Exchange) -> bool {
        let reads =
            self.0.iter().rev().take_while(|(_, noted)| noted.is_read).map(|(_, noted)| &noted.exchange);
        let mut same = reads.filter(|known| known.host == read.host && known.line == read.line);
        same.next().is_some_and(|known| known.exit == read.exit)
    }

    /// Ends the commands whose answers have come.
    pub(super) fn collect_answers(&mut self, cluster: &Cluster) {
        for (_, noted) in &mut self.0 {
            let Some(id) = noted.awaits else { continue };
            let Some(answer) = cluster.answer_to(id, noted.exchange.ended) else { continue };
            let TranscriptEntry { exchange, awaits, .. } = Arc::make_mut(noted);
            (exchange.ended, exchange.exit, *awaits) = (exchange.ended + answer.took, answer.exit, None);
            exchange.output =
                (answer.exit != 0).then_some(Printed::Error(answer.stderr)).into_iter().collect();
        }
    }

    pub(super) fn forget_after(&mut self, time: SimTime) {
        self.0.retain(|(_, noted)| noted.exchange.at <= time);
        for (_, noted) in self.0.iter_mut().filter(|(_, noted)| noted.exchange.ended > time) {
            Arc::make_mut(noted).exchange.ended = time;
        }
    }
}

fn shorten(exchange: &mut Exchange) {
    let cut = |text: &mut String, most: usize, mark: &str| {
        if text.len() > most {
            text.truncate(text.floor_char_boundary(most));
            text.push_str(mark);
            text.shrink_to_fit();
        }
    };
    cut(&mut exchange.line, LINE_MAX, "…");
    let mut room = OUTPUT_MAX;
    exchange.output.retain_mut(|printed| {
        let mut is_kept = room > 0;
        if let Printed::Out(text) | Printed::Error(text) = printed {
            is_kept &= !text.is_empty();
            cut(text, room, "…\n");
            room = room.saturating_sub(text.len());
        }
        room = room.saturating_sub(1);
        is_kept
    });
}
