//! Why hosts take no part in their swarm, in words.
use sim_core::Recording;
use sim_core::kernel::SortedMap;
use sim_core::model::Fact;
use sim_core::node::StartFailure;

use crate::analysis::absences::{AbsenceReason, HostAbsence};
use crate::say;
use crate::wording::locale::Locale;

/// One clause for some absences, in which hosts with the same reason stand together. None if there are none.
pub(crate) fn absence_clause(
    absent: &[HostAbsence],
    recording: &Recording,
    locale: Locale,
) -> Option<String> {
    let mut by_reason = SortedMap::<_, Vec<String>>::new();
    for absence in absent {
        let mut error = None;
        let key = match absence.reason {
            AbsenceReason::Down if absence.is_for_good(recording) => "absent-lost-disk",
            AbsenceReason::Down => "absent-down",
            AbsenceReason::Left => "absent-left",
            AbsenceReason::LostDisk => "absent-lost-disk",
            AbsenceReason::ManagersMoved => "absent-managers-moved",
            AbsenceReason::NewAddress => "absent-new-address",
            AbsenceReason::Failed(Some(StartFailure::Locked)) => "absent-locked",
            AbsenceReason::Failed(Some(StartFailure::ExpiredCertificate)) => "absent-certificate",
            AbsenceReason::Failed(Some(StartFailure::DamagedLog)) => "absent-damaged-log",
            AbsenceReason::Failed(Some(StartFailure::FullDisk)) => "absent-full-disk",
            AbsenceReason::Failed(Some(StartFailure::ListenAddress) | None) => {
                if let Fact::NodeFailed { error: text, .. } = &recording.fact(absence.fact)?.fact {
                    error = Some(text.to_string());
                }
                "absent-error"
            }
        };
        by_reason
            .entry((key, error))
            .or_default()
            .push(recording.census.names().host(absence.host).to_owned());
    }
    let mut clauses = Vec::new();
    for ((key, error), hosts) in by_reason {
        let hosts = locale.enumerate(hosts);
        clauses.push(say!(locale, key, names = hosts.text, count = hosts.distinct, error));
    }
    (!clauses.is_empty()).then(|| clauses.join("; "))
}
