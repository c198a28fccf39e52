//! Adds the commands of a repair to the timeline of a draft.

use scenarios::shell::quote;
use sim_core::kernel::{SimDuration, SimTime};
use sim_core::model::CommandId;
use sim_core::model::command::{ClientWait, DockerCommand, ServiceCommand, SpecChange};
use sim_core::model::setup::{ClientCommand, Stimulus, TimelineEntry};

use super::Draft;
use crate::change::Change;

/// The time between a command and the beginning of the obstacle that it prevents or repairs.
pub(crate) const MARGIN: SimDuration = SimDuration::from_secs(10);

/// When an operator runs a command.
#[derive(Clone, Copy)]
pub(crate) enum When {
    /// This long before the obstacle begins.
    Before(SimDuration),
    /// Soon after the obstacle has begun.
    After,
}

impl Draft {
    /// Runs a command, which `words` spell without `docker`. None if the time of the obstacle is unknown.
    pub(crate) fn add_command(
        &mut self,
        when: When,
        words: &[&str],
        command: DockerCommand,
    ) -> Option<Change> {
        let begins = self.evidence.period.as_ref()?.start.since(SimTime::ZERO);
        let since_start = match when {
            When::Before(lead) => begins.saturating_sub(lead),
            When::After => begins + MARGIN,
        };
        let at = Some(SimTime::from_secs(since_start.as_secs())).filter(|at| *at < self.setup.until)?;
        let quoted: Vec<_> = words.iter().map(|word| quote(word)).collect();
        let line = quoted.join(" ");

        let timeline = &mut self.setup.timeline;
        let position = timeline.partition_point(|entry| entry.at <= at);
        let mut next_id = 0;
        for entry in timeline.iter_mut() {
            if let Stimulus::Healing { of, .. } = &mut entry.stimulus {
                *of += usize::from(*of >= position);
            } else if let Stimulus::Commands { commands, .. } = &entry.stimulus {
                next_id = commands.iter().map(|known| known.id.0 + 1).fold(next_id, Ord::max);
            }
        }
        let command = ClientCommand::new(CommandId(next_id), &line, command);
        let stimulus = Stimulus::Commands { host: None, commands: vec![command] };
        timeline.insert(position, TimelineEntry { at, stimulus });
        Some(Change::Command { line, at })
    }

    /// Runs `service update` for the service with one change, which `flags` spell.
    pub(crate) fn add_update(&mut self, when: When, flags: &[&str], change: SpecChange) -> Option<Change> {
        let service = self.service.clone();
        let update = ServiceCommand::Update {
            service: service.clone(),
            changes: vec![change],
            wait: ClientWait::Detach,
            resolve_image: false,
        };
        let words = [&["service", "update"], flags, &[service.as_str()]].concat();
        self.add_command(when, &words, DockerCommand::Service(update))
    }
}
