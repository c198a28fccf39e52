//! What may help against a cause, as docker commands. Each remedy passes through the judge of advice.
//!
//! The repair of an obstacle comes from [`repair_settings`](super::repair_settings). The other remedies let a service outlast an event whose
//! obstacles no setting removes, or protect its data.
use advice::rules::named::{HEALTH_CHECK, ROLL_BACK_ON_FAILURE, SECOND_REPLICA, START_FIRST};
use advice::{DataRisk, Rule, ServiceOption, SettingValue};
use from_stack::specs::{asks_for_role, has_effective_check};
use from_stack::trial::Cause as RequestCause;
use reports::analysis::profile::Danger;
use scenarios::shell::quote;
use scenarios::sites::has_socket;
use sim_core::model::command::{ClientWait, ServiceCreate};
use sim_core::model::spec::MountKind;
use sim_core::model::{Failure, FailureAction, ServiceMode, UpdateOrder};

use super::events::Event;
use super::harm::{Case, Cause};
use super::model::{Model, Service};
use super::repair_settings::RepairSetting;
use crate::fixes::{Circumstances, Fixer, KnownCheck};

/// The flags that keep an old and a new task from running at once.
const STOP_FIRST: &str = "--update-order stop-first --rollback-order stop-first";
/// The flag that goes with `start-first` for updates, so that a rollback does not stop the only working task either.
const ROLL_BACK_START_FIRST: &str = "--rollback-order start-first";
/// The health check of a trial, unless the image is known. It passes once the program listens.
pub(super) const TRIED_CHECK: &str = "ask-the-program";
/// What printed commands have instead, because only the user knows the real one. No image has that program.
pub(super) const PLACEHOLDER_CHECK: &str = "your-check";

/// An update of a service.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Change {
    pub(super) service: String,
    flags: Vec<String>,
    /// The constraint that keeps it on its node.
    pub(super) pin: Option<String>,
    /// The command of the health check that it adds.
    pub(super) health_command: Option<&'static str>,
    pub(super) sets_start_first: bool,
    /// True if it spreads tasks over further nodes.
    pub(super) places_tasks: bool,
    /// True if it adds or moves tasks that reserve something of their node.
    pub(super) takes_room: bool,
}

impl Change {
    /// The `service update` command for this change. None if it changes nothing.
    pub(super) fn command(&self) -> Option<String> {
        let pin = self.pin.iter().map(|constraint| format!("--constraint-add {}", quote(constraint)));
        let check = self
            .health_command
            .map(|command| format!("{} {}", ServiceOption::HealthTest.flag(), quote(command)));
        let flags: Vec<String> = check.into_iter().chain(self.flags.iter().cloned()).chain(pin).collect();
        (!flags.is_empty())
            .then(|| format!("service update --detach {} {}", flags.join(" "), quote(&self.service)))
    }
}

/// A change that is worth a trial, or why there is none.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Remedy {
    /// A constraint for the node on which it runs.
    Pin,
    /// A pin, and a named volume.
    Volume,
    /// A pin, and a fixed host name.
    Hostname,
    StopFirst,
    SecondReplica,
    /// At least two replicas, without the constraints that tie the service to a node.
    Loosen,
    /// Its tasks on other nodes, or in other zones.
    Spread,
    Promote,
    /// The settings that the table of repairs has against its obstacle.
    Repair,
    Rollback,
    /// A rollback, and `start-first`.
    RollbackStartFirst,
    /// Only `start-first`, where a rollback is not safe.
    StartFirst,
    /// A health check, so that a task counts as running only once it answers.
    HealthCheck,
    /// A health check and `start-first`, so that an old task stays until its successor answers.
    HealthCheckStartFirst,
    /// An update that pauses at its first failed task, where a rollback is not safe.
    Pause,
    Withheld(Reason),
}

/// Why nothing is advised.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Reason {
    HasData,
    /// The old version may damage data that the new one has migrated.
    MayMigrateData,
    /// Each replica has data of its own.
    DataPerReplica,
    /// It may be a scheduler or the like, which must not run twice.
    MayRunOnce,
    /// It looks like a migration, which must not be repeated.
    IsMigration,
    /// It mounts files or devices of its node.
    NeedsItsNode,
    /// Any update may replace its task, and its data would go with that.
    LosesDataOnRestart,
    /// It needs a pin, and another node may have its data.
    UnclearData,
    /// Its users would not find a task on another node.
    FixedUsers,
    /// A pin would take sites down with its node, for data that they do not need.
    PinHarmsSites,
    /// Its data may be lost.
    IsCache,
    NoneKnown,
}

impl Remedy {
    /// The remedy to try against a case. `baseline` has all cases without any remedy. A `repair` comes first.
    pub(super) fn against(model: &Model, baseline: &[Case], case: &Case, repair: &[RepairSetting]) -> Self {
        let Some(name) = &case.service else { return Remedy::Promote };
        let service = &model.services[name];
        let remedy = if repair.is_empty() { Remedy::for_cause(model, service, case) } else { Remedy::Repair };
        if case.is_loss_of_cache(model) {
            Remedy::Withheld(Reason::IsCache)
        } else if matches!(remedy, Remedy::Promote | Remedy::Withheld(_)) {
            remedy
        } else if let Some(reason) = remedy.risks().into_iter().find_map(|risk| service.why_not(risk)) {
            Remedy::Withheld(reason)
        } else if service.has_fixed_users && remedy.places_tasks() {
            Remedy::Withheld(Reason::FixedUsers)
        } else if remedy.pins(service) && service.is_better_unpinned() {
            Remedy::Withheld(Reason::PinHarmsSites)
        } else if remedy.leaves_data_behind() {
            remedy
        } else if !service.is_cache() && super::harm::loses_data_on_restart(baseline, name) {
            Remedy::Withheld(Reason::LosesDataOnRestart)
        } else if remedy.pins(service) && service.unclear_data.is_some() {
            Remedy::Withheld(Reason::UnclearData)
        } else {
            remedy
        }
    }

    /// The usual remedy for the cause of a case, or the next best if the judge of advice withholds that.
    fn for_cause(model: &Model, service: &Service, case: &Case) -> Self {
        let is_single = service.spec.mode == ServiceMode::Replicated { replicas: 1 };
        let if_single_replica =
            |remedy| if is_single { remedy } else { Remedy::Withheld(Reason::DataPerReplica) };
        let if_safe_twice = |remedy| match service.why_not(DataRisk::Concurrency) {
            Some(reason) => Remedy::Withheld(reason),
            None if service.spec.mode == ServiceMode::Global => Remedy::Withheld(Reason::NoneKnown),
            None => remedy,
        };
        let can_start_first = service.why_not(DataRisk::Concurrency).is_none()
            && !service.has_host_port()
            && !service.starts_first();
        let may_overlap = service.why_not(DataRisk::Overlap).is_none();
        let may_migrate_data = service.why_not(DataRisk::Downgrade).is_some();
        let lacks_only_check =
            may_overlap && service.starts_first() && !has_effective_check(&model.setup, &service.spec);
        let gets_requests_too_early =
            case.evidence.requests.contains(&RequestCause::Other(Failure::NotListening))
                && !has_effective_check(&model.setup, &service.spec);
        let can_keep_old_tasks = service.ignores_failure()
            && !service.has_data
            && (service.starts_first() || service.hosts.len() > 1);
        match case.cause {
            Cause::LocalVolume | Cause::HostPath => if_single_replica(Remedy::Pin),
            Cause::InContainer => if_single_replica(Remedy::Volume),
            Cause::FolderPerHostname => if_single_replica(Remedy::Hostname),
            Cause::StartFirst => Remedy::StopFirst,
            Cause::HostPort if is_single => Remedy::Pin,
            Cause::HostPort => Remedy::Withheld(Reason::FixedUsers),
            Cause::NoQuorum => Remedy::Promote,
            Cause::NotRestarted if service.why_not(DataRisk::Repetition).is_some() => {
                Remedy::Withheld(Reason::IsMigration)
            }
            Cause::NotRestarted if service.can_leave_data && !is_single => {
                Remedy::Withheld(Reason::DataPerReplica)
            }
            Cause::Tied if model.hosts.len() == 1 => Remedy::Withheld(Reason::NoneKnown),
            Cause::Tied if !service.has_data && service.reads_its_node() => {
                Remedy::Withheld(Reason::NeedsItsNode)
            }
            Cause::Tied if !service.has_data && service.has_fixed_users => {
                Remedy::Withheld(Reason::FixedUsers)
            }
            Cause::Tied if service.needs_more_managers() => Remedy::Promote,
            Cause::Tied if service.tying_constraints().is_empty() => {
                if_safe_twice(Remedy::Withheld(Reason::NoneKnown))
            }
            Cause::Tied => if_safe_twice(Remedy::Loosen),
            Cause::SingleReplica | Cause::NoImage | Cause::NoRoom if is_single => {
                if_safe_twice(Remedy::SecondReplica)
            }
            Cause::Together => Remedy::Spread,
            Cause::NoRollback | Cause::SlowRollback | Cause::ShortMonitor if can_start_first => {
                match may_migrate_data {
                    true => Remedy::StartFirst,
                    false => Remedy::RollbackStartFirst,
                }
            }
            Cause::NoRollback if may_migrate_data && lacks_only_check => Remedy::HealthCheck,
            Cause::SlowRollback | Cause::ShortMonitor if lacks_only_check => Remedy::HealthCheck,
            Cause::NoRollback if may_migrate_data && can_keep_old_tasks => Remedy::Pause,
            Cause::NoRollback if may_migrate_data => Remedy::Withheld(Reason::MayMigrateData),
            Cause::NoRollback if service.rolls_back() => Remedy::Withheld(Reason::NoneKnown),
            Cause::NoRollback => Remedy::Rollback,
            Cause::SlowRollback | Cause::ShortMonitor => if_safe_twice(Remedy::Withheld(Reason::NoneKnown)),
            Cause::StaleRoute if may_overlap && gets_requests_too_early => Remedy::HealthCheck,
            Cause::SharedByReplicas => Remedy::Withheld(Reason::DataPerReplica),
            Cause::SingleReplica
            | Cause::NoImage
            | Cause::NoRoom
            | Cause::StaleRoute
            | Cause::StaleUpstream
            | Cause::NotRestarted
            | Cause::OtherWriter
            | Cause::Dependency
            | Cause::TasksFail
            | Cause::Other => Remedy::Withheld(Reason::NoneKnown),
        }
    }

    /// True if the data has to be copied by hand when it is applied. Its commands are never shown.
    pub(super) fn leaves_data_behind(self) -> bool {
        matches!(self, Remedy::Volume | Remedy::Hostname)
    }

    pub(super) fn sets_start_first(self) -> bool {
        matches!(self, Remedy::RollbackStartFirst | Remedy::StartFirst | Remedy::HealthCheckStartFirst)
    }

    /// True if it puts tasks on further nodes.
    fn places_tasks(self) -> bool {
        matches!(self, Remedy::SecondReplica | Remedy::Loosen | Remedy::Spread)
    }

    /// The settings that make an update react to its first failed task, if this remedy relies on that and the service lacks them.
    pub(super) fn failure_settings(self, service: &Service) -> Vec<RepairSetting> {
        let pauses = matches!(self, Remedy::Pause | Remedy::StartFirst | Remedy::HealthCheckStartFirst)
            || self == Remedy::HealthCheck && service.starts_first();
        let mut settings = Vec::new();
        if pauses
            && service.ignores_failure()
            && service.spec.update.unwrap_or_default().failure_action != FailureAction::Pause
        {
            settings
                .push(RepairSetting::new(ServiceOption::UpdateFailureAction, FailureAction::Pause.name()));
        }
        if (pauses || matches!(self, Remedy::Rollback | Remedy::RollbackStartFirst))
            && service.tolerates_failure()
        {
            settings.push(RepairSetting::new(ServiceOption::UpdateMaxFailureRatio, "0"));
        }
        settings
    }

    /// True if it ties a service to its node. Any update may replace a task, so one that could leave its data or its users needs that.
    pub(super) fn pins(self, service: &Service) -> bool {
        let is_part = self == Remedy::Pin || self.leaves_data_behind();
        !service.is_pinned()
            && (is_part || (service.can_leave_data || service.can_leave_users()) && service.hosts.len() == 1)
    }

    /// The rules that it consists of. Empty for a remedy that only audits have.
    fn rules(self) -> Vec<&'static Rule> {
        match self {
            Remedy::SecondReplica => vec![&SECOND_REPLICA],
            Remedy::Rollback => vec![&ROLL_BACK_ON_FAILURE],
            Remedy::RollbackStartFirst => vec![&ROLL_BACK_ON_FAILURE, &START_FIRST],
            Remedy::StartFirst => vec![&START_FIRST],
            Remedy::HealthCheck => vec![&HEALTH_CHECK],
            Remedy::HealthCheckStartFirst => vec![&HEALTH_CHECK, &START_FIRST],
            Remedy::Pin
            | Remedy::Volume
            | Remedy::Hostname
            | Remedy::StopFirst
            | Remedy::Loosen
            | Remedy::Spread
            | Remedy::Promote
            | Remedy::Repair
            | Remedy::Pause
            | Remedy::Withheld(_) => Vec::new(),
        }
    }

    /// All that it can do to a service. The settings of a repair have been judged one by one.
    pub(super) fn risks(self) -> Vec<DataRisk> {
        let mut risks: Vec<DataRisk> = self.rules().into_iter().flat_map(Rule::risks).collect();
        risks.extend((self == Remedy::Loosen).then_some(DataRisk::Concurrency));
        risks.extend(matches!(self, Remedy::Loosen | Remedy::Spread).then_some(DataRisk::Relocation));
        risks
    }

    /// The flags of its rules, but for the command of a health check. None if they are not safe for a service.
    fn flags_of_rules(self, fixer: &Fixer<'_>, service: &Service) -> Option<String> {
        let mut rules = self.rules();
        // A service may roll back already, and only lack start-first.
        rules.retain(|rule| **rule != ROLL_BACK_ON_FAILURE || !service.rolls_back());
        let create = service.as_created();
        let mut flags = Vec::new();
        for setting in fixer.apply(&create, &rules, Circumstances::default())?.settings {
            if let SettingValue::Literal(value) = setting.value {
                flags.push(format!("{} {value}", setting.option.flag()));
            }
        }
        flags.extend(self.sets_start_first().then(|| ROLL_BACK_START_FIRST.to_owned()));
        Some(flags.join(" "))
    }

    /// The update that applies it to a service. `repair` has the settings of [`Remedy::Repair`].
    pub(super) fn change(
        self,
        model: &Model,
        fixer: &Fixer<'_>,
        name: &str,
        event: &Event,
        repair: &[RepairSetting],
    ) -> Option<Change> {
        let service = &model.services[name];
        let host = model.hosts.iter().find(|host| service.hosts.first() == Some(&host.name))?;
        let mut flags = match self {
            Remedy::Pause | Remedy::Pin | Remedy::StopFirst => String::new(),
            Remedy::Volume => volume_flags(model, name, service)?,
            Remedy::Hostname => format!("--hostname {}", hostname(name)),
            Remedy::Loosen => loosening_flags(service),
            Remedy::Spread => match &event.zone {
                Some((label, _)) => {
                    format!("--placement-pref-add {} --force", quote(&format!("spread=node.labels.{label}")))
                }
                None => "--force".to_owned(),
            },
            Remedy::Repair => repair.iter().map(RepairSetting::as_flag).collect(),
            Remedy::SecondReplica
            | Remedy::Rollback
            | Remedy::RollbackStartFirst
            | Remedy::StartFirst
            | Remedy::HealthCheck
            | Remedy::HealthCheckStartFirst => self.flags_of_rules(fixer, service)?,
            Remedy::Promote | Remedy::Withheld(_) => return None,
        };
        flags.extend(self.failure_settings(service).iter().map(RepairSetting::as_flag));
        let order = (self == Remedy::StopFirst || self.adds_stop_first(service)).then_some(STOP_FIRST);
        let flags = [flags.trim()].into_iter().filter(|flags| !flags.is_empty()).chain(order);
        let pin = self.pins(service).then(|| host.constraint.clone());
        Some(Change {
            service: name.to_owned(),
            flags: flags.map(str::to_owned).collect(),
            pin,
            health_command: self.rules().contains(&&HEALTH_CHECK).then(|| health_command(service)),
            sets_start_first: self.sets_start_first(),
            places_tasks: self.places_tasks(),
            takes_room: self.places_tasks() && service.reserves(),
        })
    }

    /// True if this remedy also sets `stop-first`, because the old and the new task would otherwise open the same data.
    pub(super) fn adds_stop_first(self, service: &Service) -> bool {
        service.overlaps_on_data()
            && (self.pins(service) || self.leaves_data_behind() || self == Remedy::Repair)
    }
}

/// The command of a health check for a service.
fn health_command(service: &Service) -> &'static str {
    KnownCheck::of(&service.spec).filter(|check| check.is_certain).map_or(TRIED_CHECK, |check| check.command)
}

/// The flags that mount a named volume at each data path of the image that has none. None if the paths are not known.
fn volume_flags(model: &Model, name: &str, service: &Service) -> Option<String> {
    let container = &service.spec.task.container;
    let data = model.setup.data_of(&container.image)?;
    let is_mounted =
        |path: &str| container.mounts.iter().any(|mount| mount.target == path && !mount.source.is_empty());
    let mut flags = String::new();
    for (index, path) in data.paths.iter().filter(|path| !is_mounted(path)).enumerate() {
        let number = if index == 0 { String::new() } else { (index + 1).to_string() };
        flags.push_str(&format!(
            " --mount-add {}",
            quote(&format!("source={name}_data{number},target={path}"))
        ));
    }
    if data.per_hostname {
        flags.push_str(&format!(" --hostname {}", hostname(name)));
    }
    Some(flags)
}

/// The flags that remove the constraints which tie a service to nodes, and add a second replica or place its tasks anew.
fn loosening_flags(service: &Service) -> String {
    let mut flags = String::new();
    for constraint in service.tying_constraints() {
        flags.push_str(&format!("--constraint-rm {} ", quote(constraint)));
    }
    // Only the docker socket of a manager answers questions about the swarm.
    if has_socket(&service.spec) && !service.has_constraint("node.role") {
        flags.push_str("--constraint-add node.role==manager ");
    }
    flags + if service.hosts.len() == 1 { "--replicas 2" } else { "--force" }
}

/// The name of a service as a host name: `shop-db` for `shop_db`.
fn hostname(service: &str) -> String {
    service.replace(|c: char| !c.is_ascii_alphanumeric(), "-")
}

impl Service {
    /// True if sites need it, and work again as soon as it has started on any node, even without its data.
    fn is_better_unpinned(&self) -> bool {
        self.is_noticed && self.can_move() && !self.is_data_needed && !self.has_fixed_users
    }

    /// True if it has data, and an update or a rollback starts a task before the old one stops.
    pub(super) fn overlaps_on_data(&self) -> bool {
        let rollback = self.spec.rollback.unwrap_or_default().order;
        self.has_data && (self.starts_first() || rollback == UpdateOrder::StartFirst)
    }

    /// True if its tasks reserve resources or a port of their node.
    pub(super) fn reserves(&self) -> bool {
        self.has_host_port()
            || self.spec.task.resources.as_ref().is_some_and(|resources| resources.reservations.is_some())
    }

    /// True if a constraint admits only nodes with this role.
    pub(super) fn asks_for_role(&self, role: &str) -> bool {
        self.spec.task.constraints().iter().any(|constraint| asks_for_role(constraint, role))
    }

    /// True if it may move, and only the role of manager ties it. A global service would get further tasks.
    fn needs_more_managers(&self) -> bool {
        self.asks_for_role("manager")
            && self.tying_constraints().is_empty()
            && !self.has_data
            && self.spec.mode != ServiceMode::Global
    }

    /// The service as rules of advice take it.
    pub(super) fn as_created(&self) -> ServiceCreate {
        ServiceCreate {
            spec: (*self.spec).clone(),
            networks: Vec::new(),
            wait: ClientWait::Detach,
            resolve_image: false,
        }
    }

    /// Why the judge of advice withholds a change with this risk.
    fn why_not(&self, risk: DataRisk) -> Option<Reason> {
        Some(match self.withheld(risk)?.danger {
            Danger::Data => Reason::HasData,
            Danger::SecondTask => Reason::MayRunOnce,
            Danger::Downgrade => Reason::MayMigrateData,
            Danger::Repetition => Reason::IsMigration,
        })
    }

    /// True if it mounts something of its node that other nodes may not have.
    fn reads_its_node(&self) -> bool {
        self.spec.task.container.mounts.iter().any(|mount| match mount.kind {
            MountKind::Bind => !sim_core::cannot_hold_data(&mount.source),
            MountKind::Volume | MountKind::Cluster => true,
            MountKind::Tmpfs | MountKind::NamedPipe => false,
        })
    }

    /// Its constraints that name nodes or their labels, rather than a role or a platform.
    fn tying_constraints(&self) -> Vec<&String> {
        let is_general = |text: &&String| {
            ["node.role", "node.platform"]
                .iter()
                .any(|key| text.trim_start().to_ascii_lowercase().starts_with(key))
        };
        self.constraints().iter().filter(|text| !is_general(text)).collect()
    }
}
