//! Rounds of maintenance that have not finished.
use reports::analysis::untested::UntestedKind;
use reports::wording::time::time_as_written;
use sim_core::model::setup::maintenance::{MaintenanceStep, Stall};

use super::Finished;
use crate::declared::{Gap, Reason};
use crate::maintenance::rounds;
use crate::words::{Words, words};

pub(super) fn gaps(run: &Finished<'_>) -> Vec<Gap> {
    let view = run.simulation.view();
    let mut gaps = Vec::new();
    for (round, played) in rounds(view.setup()).filter(|(round, _)| round.expects_effect) {
        let Some(Stall { host, step, since, services }) = &played.stall else { continue };
        let key = match step {
            MaintenanceStep::Ready => "maintenance-waits.ready",
            MaintenanceStep::Drained => "maintenance-waits.drained",
            MaintenanceStep::Empty => "maintenance-waits.empty",
            MaintenanceStep::Back => "maintenance-waits.back",
            MaintenanceStep::Active => "maintenance-waits.active",
            MaintenanceStep::Paused if services.is_empty() => "maintenance-waits.paused",
            MaintenanceStep::Paused => "maintenance-waits.healed",
        };
        let waits = words!(key, host = view.host_name(*host), services = services.join(", "));
        let problem = words!(
            "untested-maintenance",
            done = played.reboots.len() as u64,
            hosts = round.hosts.len() as u64,
            since = time_as_written(*since),
            waits
        );
        gaps.push(Reason::new(problem, words!("untested-maintenance.fix")).about(
            UntestedKind::Maintenance,
            "",
            round.line,
        ));
    }
    gaps
}
