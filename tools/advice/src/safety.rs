//! The one judge of advice. Where no run would show the harm, it goes by the profile of the service, and in doubt withholds.
use reports::analysis::profile::{Answer, Danger, Data, Profile, Withheld};
use sim_core::model::{ServiceMode, ServiceSpec, UpdateOrder};

/// How advice can harm a service with a writable volume or bind mount. A trial only shows the harm if the image
/// describes its data.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DataRisk {
    /// The advice cannot harm data.
    None,
    /// It removes what keeps two tasks off one node. That is a risk if two can run at once.
    Colocation,
    /// More tasks run, or are replaced, at once.
    Concurrency,
    /// The old version runs again, on data that the new one may have migrated.
    Downgrade,
    /// A task takes longer to count as started, or to stop. With `start-first`, two then have the data open for longer.
    Overlap,
    /// Tasks may run on other nodes, away from their data, or wait for a node.
    Relocation,
    /// A task starts that would not have, or not so soon. That is a risk if it can land on a node without its data.
    Rescheduling,
    /// A program is killed sooner, perhaps while it writes.
    Interruption,
    /// A program runs again that would not have. That is a risk for a migration.
    Repetition,
}

/// How a service runs, as far as that decides whether a change is safe.
#[derive(Clone, Copy, Debug, Default)]
pub struct Situation {
    /// True if an update or a rollback starts a task before it stops the old one.
    pub starts_first: bool,
    /// True if two of its replicas can meet on one node.
    pub has_replicas: bool,
    /// True if a further task could land on a node that lacks its data.
    pub may_leave_data: bool,
    /// True if a run or a dump shows that it answers requests.
    pub has_users: bool,
}

impl Situation {
    /// What the versions of a service show.
    pub fn of<'a>(specs: impl IntoIterator<Item = &'a ServiceSpec>) -> Self {
        let mut situation = Situation::default();
        for spec in specs {
            situation.starts_first |= spec
                .update
                .iter()
                .chain(&spec.rollback)
                .any(|config| config.order == UpdateOrder::StartFirst);
            situation.has_replicas |=
                !matches!(spec.mode, ServiceMode::Global | ServiceMode::Replicated { replicas: 0 | 1 });
        }
        situation
    }
}

/// Why a change with this risk is not advised for a service. None if it may be tried.
///
/// Every change that `run`, `plan`, `audit` or `doctor` advises or writes passes through here, and so does [`Rule::apply`](crate::Rule::apply).
#[must_use]
pub fn withheld(risk: DataRisk, profile: &Profile, situation: Situation) -> Option<Withheld> {
    let Profile { data, concurrent, migrates, users, .. } = profile;
    let has_data = data.value.is_protected();
    let for_data = || {
        has_data.then(|| Withheld {
            danger: Danger::Data,
            clue: data.clue.clone(),
            is_unclear: data.value == Data::Unclear,
        })
    };
    let for_second_task = || {
        (concurrent.value != Answer::Yes).then(|| Withheld {
            danger: if has_data { Danger::Data } else { Danger::SecondTask },
            clue: concurrent.clue.clone(),
            is_unclear: concurrent.value == Answer::Unclear,
        })
    };
    let for_migration = |danger| Withheld {
        danger,
        clue: migrates.clue.clone(),
        is_unclear: migrates.value == Answer::Unclear,
    };
    let for_leaving_data = || for_data().filter(|_| situation.may_leave_data);
    match risk {
        DataRisk::None => None,
        DataRisk::Concurrency => for_second_task(),
        // Replicas without data run side by side anyway.
        DataRisk::Overlap => {
            for_second_task().filter(|_| situation.starts_first && (has_data || !situation.has_replicas))
        }
        DataRisk::Colocation => {
            let can_meet = has_data && (situation.starts_first || situation.has_replicas);
            for_second_task().filter(|_| can_meet).or_else(for_leaving_data)
        }
        DataRisk::Downgrade => (migrates.value != Answer::No).then(|| for_migration(Danger::Downgrade)),
        DataRisk::Relocation | DataRisk::Interruption => for_data(),
        DataRisk::Rescheduling => for_leaving_data(),
        DataRisk::Repetition => {
            let is_only_migration = profile.is_migration() && users.is_none() && !situation.has_users;
            is_only_migration.then(|| for_migration(Danger::Repetition))
        }
    }
}
