//! Entries with `maintain`.
use sim_core::kernel::{SimDuration, SimTime};
use sim_core::model::setup::maintenance::{MaintenanceRound, Pause};

use super::super::faults::REBOOT;
use super::super::reader::{HERE, Reader};
use super::Timeline;
use crate::error::{Location, Problem};
use crate::file::MaintenanceFile;
use crate::units;
use crate::yaml::Spanned;

const HEALED: &str = "healed";
/// Unless the file states its end, the run leaves this time to drain each host and to get it back.
const TIME_TO_DRAIN: SimDuration = SimDuration::from_secs(60);
/// It leaves this time for the services to heal after each host.
const TIME_TO_HEAL: SimDuration = SimDuration::from_secs(120);

impl Timeline<'_> {
    pub(super) fn add_round(
        &mut self,
        reader: &mut Reader<'_>,
        time: SimTime,
        file: &Spanned<MaintenanceFile>,
    ) {
        let at = reader.place(file.at, HERE);
        let MaintenanceFile { hosts: named, down, pause } = &file.value;
        let hosts = reader.hosts(self.names, named, "hosts");
        let down = reader.given(down, "down", Reader::positive_duration).unwrap_or(REBOOT);
        let pause = reader.given(pause, "pause", read_pause).unwrap_or(Pause::UntilHealed);
        if named.texts().is_empty() {
            let problem = Problem::Contradiction("this list is empty");
            reader.fail(
                reader.place(named.at(), "hosts"),
                problem,
                "name hosts or zones, or write `workers` or `all`",
            );
        }

        let after_each = match pause {
            Pause::Fixed(pause) => pause,
            Pause::UntilHealed => TIME_TO_HEAL,
        };
        let longest = (TIME_TO_DRAIN + down + after_each).times(hosts.len() as u64);
        self.resolved.last = self.resolved.last.max(time + longest);

        let (line, expects_effect) = (at.joined_line(), self.expects_effect);
        self.resolved.plan.rounds.push(MaintenanceRound {
            at: time,
            line,
            hosts,
            down,
            pause,
            expects_effect,
        });
        self.resolved.first_round.get_or_insert(at);
    }
}

fn read_pause(reader: &mut Reader<'_>, text: &str, at: &Location) -> Option<Pause> {
    if text.eq_ignore_ascii_case(HEALED) {
        return Some(Pause::UntilHealed);
    }
    match units::duration(text) {
        Ok(_) => reader.duration(text, at).map(Pause::Fixed),
        Err(_) => reader.invalid(text, at, "pause", "write a duration such as `30s`, or `healed`"),
    }
}
