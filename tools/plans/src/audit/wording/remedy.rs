//! The sentences about the remedy of a row.
use advice::DataRisk;
use from_stack::inputs::data_nodes::CHECK_COPIES;
use from_stack::words::{distinct, list};
use reports::analysis::profile::Withheld;
use reports::counted;
use reports::locale::Locale;
use scenarios::profile::{Clue, Data};
use sim_core::kernel::SortedSet;

use super::Wording;
use crate::audit::fix::Fix;
use crate::audit::harm::{Cause, Harm};
use crate::audit::model::Service;
use crate::audit::remedy::{Reason, Remedy};
use crate::audit::repair_settings::RepairSetting;
use crate::audit::room::Shortage;
use crate::audit::rows::Family;
use crate::fixes::untried_repair;

const NONE_KNOWN: &str = "No safe fix is known.";

impl Wording<'_> {
    /// The services of the row that meet a condition.
    pub(super) fn services_where(&self, meets: impl Fn(&Service) -> bool) -> Vec<&str> {
        let names = self.services.iter().map(|(name, _)| *name);
        names.filter(|name| meets(&self.model.services[*name])).collect()
    }

    /// ` with order: stop-first`, for some services of the row.
    fn with_stop_first(&self, names: &[&str]) -> String {
        match names.len() {
            0 => String::new(),
            count if count == self.services.len() && self.row.remedy != Remedy::Promote => {
                " with order: stop-first".to_owned()
            }
            _ => format!(", with order: stop-first for {}", self.names.list(names)),
        }
    }

    /// The folders in which the image keeps its data, if the row is about one service.
    fn data_paths(&self) -> String {
        let images = self.members().map(|service| &service.spec.task.container.image);
        let data = images.filter_map(|image| self.model.setup.data_of(image));
        let paths: SortedSet<&String> = data.flat_map(|data| &data.paths).collect();
        if paths.is_empty() || self.services.len() > 1 {
            String::new()
        } else {
            format!(" at {}", list(&Vec::from_iter(paths)))
        }
    }

    /// True if the image of one of its services names its data folder after the host name.
    fn has_folder_per_hostname(&self) -> bool {
        let mut images = self.members().map(|service| &service.spec.task.container.image);
        images.any(|image| self.model.setup.data_of(image).is_some_and(|data| data.per_hostname))
    }

    /// The remedy as an instruction, without a full stop.
    pub(in crate::audit) fn remedy(&self, fix: Option<&Fix>) -> String {
        let pronoun = self.inflect("it", "each");
        let remedy = self.row.remedy;
        let pinned = self.services_where(|service| remedy.pins(service));
        let whom =
            if pinned.len() == self.services.len() { pronoun.to_owned() } else { self.names.list(&pinned) };
        let node = match pinned.as_slice() {
            [name] if !self.model.is_assumed => self.model.services[*name].hosts[0].as_str(),
            _ if pinned.iter().any(|name| !self.model.services[*name].can_leave_data)
                || remedy.leaves_data_behind() =>
            {
                "its node"
            }
            _ => "the node that has its data",
        };
        let order = self.with_stop_first(
            &self.services_where(|service| remedy != Remedy::StopFirst && remedy.adds_stop_first(service)),
        );
        let pin = format!("pin {whom} to {node}{order}");
        let and_pin = if pinned.is_empty() { order.clone() } else { format!(", and {pin}") };
        let by_hand = |change: &str| {
            let and_pin = if pinned.is_empty() { order.clone() } else { format!(", {pin}") };
            // Such a program does not take files that it has written under another host name.
            let (save, restore) = match self.has_folder_per_hostname() {
                true => ("export the data with the program's own tools", "import it"),
                false => ("back up the data", "restore the data"),
            };
            format!(
                "{save} first, as the change starts {pronoun} empty. Then {change}{and_pin}, and {restore}"
            )
        };
        let is_certain = |clue: &Clue| matches!(clue, Clue::Proxy | Clue::Stated);
        let migrate_nothing = self.members().all(|service| is_certain(&service.profile.migrates.clue));
        let on_failure = distinct(self.members().flat_map(|service| remedy.failure_settings(service)));
        let on_failure = Vec::from_iter(on_failure.iter().map(RepairSetting::as_key)).join(" and ");
        let main = match remedy {
            Remedy::Pause => return on_failure + &and_pin,
            Remedy::Pin => pin,
            Remedy::Volume => {
                let hostname = if self.has_folder_per_hostname() { ", set a hostname" } else { "" };
                by_hand(&format!("mount a named volume{}{hostname}", self.data_paths()))
            }
            Remedy::Hostname => by_hand("set a hostname"),
            Remedy::StopFirst => format!("order: stop-first{and_pin}"),
            Remedy::SecondReplica => format!("replicas: 2, if {pronoun} can run twice"),
            Remedy::Loosen => {
                let is_single = !self.services_where(|service| service.hosts.len() == 1).is_empty();
                let more = if is_single { " and run at least 2 replicas" } else { "" };
                format!("if nothing needs {pronoun} there, drop that constraint{more}")
            }
            Remedy::Spread => match &self.event().zone {
                Some((label, _)) => {
                    format!("spread {pronoun} over node.labels.{label}, and update with --force")
                }
                None => "spread the replicas with an update with --force".to_owned(),
            },
            Remedy::Promote => self.promotion(fix),
            Remedy::Repair => {
                let settings: Vec<String> = self.row.repair.iter().map(RepairSetting::as_key).collect();
                let remark = if self.row.family == Family::Release {
                    String::new()
                } else {
                    format!(", which restarts {pronoun}")
                };
                format!("{}{remark}{and_pin}", list(&settings))
            }
            Remedy::RollbackStartFirst if self.members().all(Service::rolls_back) => {
                format!("order: start-first, if {pronoun} can run twice")
            }
            Remedy::Rollback if migrate_nothing => "failure_action: rollback".to_owned(),
            Remedy::RollbackStartFirst if migrate_nothing => {
                format!("failure_action: rollback and order: start-first, if {pronoun} can run twice")
            }
            Remedy::Rollback => "failure_action: rollback, unless releases migrate a database".to_owned(),
            Remedy::RollbackStartFirst => {
                format!(
                    "failure_action: rollback and order: start-first, if {pronoun} can run twice and no release migrates a database"
                )
            }
            Remedy::StartFirst => format!("order: start-first, if {pronoun} can run twice"),
            Remedy::HealthCheck => "a health check that succeeds when the program answers".to_owned(),
            Remedy::HealthCheckStartFirst => {
                format!("a health check and order: start-first, if {pronoun} can run twice")
            }
            Remedy::Withheld(_) => String::new(),
        };
        let also = if on_failure.is_empty() { on_failure } else { format!("; also {on_failure}") };
        let lacks_pin = matches!(remedy, Remedy::Rollback | Remedy::HealthCheck);
        main + &also + if lacks_pin { &and_pin } else { "" }
    }

    /// `promote 2 workers`, after the pins that the fix needs first.
    fn promotion(&self, fix: Option<&Fix>) -> String {
        let Some(fix) = fix else { return "promote workers".to_owned() };
        let workers = counted(fix.promoted.len() as u64, "worker");
        let pinned: Vec<&str> = fix.changes.iter().map(|change| change.service.as_str()).collect();
        if pinned.is_empty() {
            return format!("promote {workers}");
        }
        let mut overlapping = pinned.clone();
        overlapping.retain(|name| self.model.services[*name].overlaps_on_data());
        let order = self.with_stop_first(&overlapping);
        format!("pin {}, which could then move{order}, and promote {workers}", self.names.list(&pinned))
    }

    /// What remains with a fix, without a full stop.
    pub(in crate::audit) fn remains(&self, fix: &Fix) -> String {
        let gain = match (self.row.family, self.row.remedy) {
            (_, Remedy::Volume | Remedy::Hostname) => Some("data from after the change is kept"),
            (Family::Data, _) if self.row.harm() == Harm::DataLost => Some("no data lost"),
            (Family::Data, _) => Some("one writer at a time"),
            _ if self.row.harm() == Harm::CrashLoop => Some("no crash loop"),
            (_, Remedy::StopFirst) => Some("the new task gets the data"),
            (_, Remedy::Promote) if self.row.cause == Cause::NoQuorum => Some("the quorum holds"),
            _ => None,
        };
        let time = |length| self.how_long(length, fix.is_assumed_to_last);
        let had_requests = self.services.iter().all(|(name, _)| {
            self.model.sites.iter().any(|site| site.service == *name || site.entry == *name)
        });
        let instead = |verb: &str| match self.row.harm().length() {
            Some(before) => format!(", instead of {verb}{}", self.how_long(before, false)),
            None => String::new(),
        };
        let was_down = matches!(self.row.harm(), Harm::Down(_));
        let rest = match fix.remains {
            Some(Harm::Down(length)) if self.row.cause == Cause::NoQuorum => {
                Some(format!("but a service is down {}", time(length)))
            }
            Some(Harm::Down(length)) => Some(format!("down {}{}", time(length), instead(""))),
            Some(Harm::Errors(length)) => {
                let before = instead(if was_down { "being down " } else { "" });
                Some(format!("some requests fail {}{before}", time(length)))
            }
            Some(Harm::CrashLoop) => Some("tasks are in a crash loop".to_owned()),
            _ if gain.is_some() => None,
            _ if self.services.iter().any(|(_, case)| self.events[case.event].ends_all_tasks()) => {
                let when =
                    if self.row.family == Family::TaskFailures { "each time" } else { "after the restart" };
                Some(format!("{} back {when}", self.inflect("it comes", "they come")))
            }
            _ => Some(
                if had_requests { "no request fails" } else { "a replica serves all the time" }.to_owned(),
            ),
        };
        gain.map(str::to_owned).into_iter().chain(rest).collect::<Vec<_>>().join(", ")
    }

    /// The updates and tasks that lack room, as a clause.
    fn shortage(&self, shortage: &Shortage) -> String {
        let updates = self.names.any(&shortage.updates);
        let updates =
            updates.map(|names| format!("updates of {names} hang, because start-first finds no room"));
        let tasks = self
            .names
            .any(&shortage.tasks)
            .map(|names| format!("tasks of {names} can be left without a node"));
        updates.into_iter().chain(tasks).collect::<Vec<_>>().join(", and ")
    }

    /// What the table of repairs leaves to the operator. None where the obstacle is the event itself: a lost node, registry or
    /// quorum, or a bad release.
    fn manual_repair(&self) -> Option<String> {
        let worst = self.row.worst();
        let is_of_setup = matches!(self.row.cause, Cause::NoRoom | Cause::Dependency | Cause::TasksFail)
            || self.row.cause == Cause::NoImage && !self.event().lacks_registry;
        let has_data = self.members().any(|service| service.has_data);
        let full_name = worst.service.as_deref()?;
        // The repairs of failing tasks have docker commands.
        let name = if self.row.cause == Cause::TasksFail { full_name } else { self.names.of(full_name) };
        untried_repair(worst.evidence.reason().filter(|_| is_of_setup)?, name, has_data)
    }

    /// The choice between the data of a service and the availability of its sites.
    fn why_not_pinned(&self) -> String {
        let pronoun = self.inflect("it", "each");
        let first = if matches!(self.row.cause, Cause::InContainer | Cause::FolderPerHostname) {
            "back it up, keep it in a named volume under a fixed path, and "
        } else {
            ""
        };
        let order = self.with_stop_first(&self.services_where(Service::overlaps_on_data));
        if self.row.family == Family::Release {
            return format!(
                "No fix tried: failure_action: rollback could start {pronoun} on another node without its data, and a pin would take sites down with that node. If the data may be lost, write `x-swarm-sim: {{data: none}}` in the service. If it matters, pin {pronoun} to the node that has it{order}."
            );
        }
        let why_pin = if self.row.family == Family::Data {
            ""
        } else {
            "any update may leave its data behind unless it is pinned. But "
        };
        format!(
            "No fix tried: {why_pin}a pin would take sites down with that node, and none is known to need this data. If the data matters (`x-swarm-sim: {{data: lasting}}`), {first}pin {pronoun} to the node that has its data{order}."
        )
    }

    /// A clue about a service of the row, which is `it` if there is no other.
    fn clause(&self, service: &str, clue: &Clue) -> String {
        let subject = if self.services.len() == 1 { "it" } else { self.names.of(service) };
        clue.clause(subject, self.names.0.unwrap_or_default(), Locale::ENGLISH)
    }

    /// The evidence for which a change with this risk is withheld from the services of the row, and the sentence that says how to
    /// correct it. That begins with a space, or is empty.
    fn evidence(&self, risk: DataRisk) -> (String, String) {
        let all = self
            .services
            .iter()
            .filter_map(|(name, _)| Some((*name, self.model.services[*name].withheld(risk)?)));
        let all: Vec<(&str, Withheld)> = all.collect();
        let Some((name, first)) = all.first() else {
            return ("no trial has shown it to be safe".to_owned(), String::new());
        };
        let others = if all.len() > 1 { " (--details has the others)" } else { "" };
        let correction =
            first.correction(Locale::ENGLISH).filter(|_| self.model.is_assumed).map(|how| format!(" {how}"));
        (self.clause(name, &first.clue) + others, correction.unwrap_or_default())
    }

    /// Why the row has no fix: none is safe, or the one that was tried did not help.
    pub(in crate::audit) fn why_no_fix(&self) -> String {
        let has = self.inflect("it has", "they have");
        let no_rollback = || {
            let (clue, correction) = self.evidence(DataRisk::Downgrade);
            let is_only_possible = |service: &Service| {
                matches!(service.profile.migrates.clue, Clue::NetworkOf(_) | Clue::UnknownValue)
            };
            if self.members().all(is_only_possible) {
                format!(
                    "failure_action: rollback is only safe if no release migrates data, and the settings leave that open: {clue}.{correction}"
                )
            } else {
                format!(
                    "a rollback is not advised, as a release may migrate data: {clue}. Try releases on a copy.{correction}"
                )
            }
        };
        let withholds_rollback = |remedy| {
            matches!(remedy, Remedy::StartFirst | Remedy::HealthCheck | Remedy::HealthCheckStartFirst)
                && self.row.cause == Cause::NoRollback
                && self.members().all(|service| service.withheld(DataRisk::Downgrade).is_some())
        };
        let manual = self.manual_repair().map(|repair| format!(" {repair}")).unwrap_or_default();
        let failure = || match self.row.is_tried {
            true => {
                format!("No fix found. This did not help, or harmed data: {}.", self.remedy(None)) + &manual
            }
            false => NONE_KNOWN.to_owned(),
        };
        if let Some(fix) = &self.row.withdrawn {
            let effect = if self.row.shortage.is_empty() {
                "the harm of a row comes back, or data is harmed".to_owned()
            } else {
                self.shortage(&self.row.shortage)
            };
            return format!(
                "No fix found. This helps alone: {}. But together with the other fixes, {effect}.",
                self.remedy(Some(fix))
            );
        }
        match self.row.remedy {
            remedy if !self.row.shortage.is_empty() => {
                let lacks_rollback = withholds_rollback(remedy);
                let rest = if lacks_rollback { format!(" Also, {}", no_rollback()) } else { manual.clone() };
                format!("No fix found. This was tried: {}. Then {}.{rest}", self.remedy(None), self.shortage(&self.row.shortage))
            }
            Remedy::Withheld(Reason::HasData) if self.members().all(needs_replication) => {
                format!("No fix tried: {has} data, so a second task needs replication in the program itself.{manual}")
            }
            Remedy::Withheld(Reason::HasData | Reason::MayRunOnce) => {
                let (clue, correction) = self.evidence(if self.row.cause == Cause::Together { DataRisk::Relocation } else { DataRisk::Concurrency });
                format!("No fix tried: two replicas may be unsafe, as {clue}.{correction}{manual}")
            }
            Remedy::Withheld(Reason::IsCache) => {
                let clue = self.clause(self.services[0].0, &self.model.services[self.services[0].0].profile.data.clue);
                let correction = if self.model.is_assumed { " If its data matters, write `x-swarm-sim: {data: lasting}` in the service." } else { "" };
                format!("No fix tried: this is taken for a cache, as {clue}.{correction}")
            }
            Remedy::Withheld(Reason::MayMigrateData) => format!("No fix tried: {}", no_rollback()),
            Remedy::Withheld(Reason::IsMigration) => format!("No fix tried: a restart may repeat a migration, as {}.", self.evidence(DataRisk::Repetition).0),
            Remedy::Withheld(Reason::DataPerReplica) if self.row.cause == Cause::NotRestarted => {
                "No fix tried: a restarted replica could start without its data. Pin the data first, and then change restart_policy.".to_owned()
            }
            Remedy::Withheld(Reason::DataPerReplica) if self.row.cause != Cause::SharedByReplicas => {
                "No fix tried: Swarm cannot pin single replicas. If they need the same files, merge these and keep one pinned replica. Otherwise give each a pinned service and a volume of its own.".to_owned()
            }
            Remedy::Withheld(Reason::DataPerReplica) => {
                "No fix tried: Swarm cannot pin single replicas. Give each a pinned service and a volume of its own.".to_owned()
            }
            Remedy::Withheld(Reason::FixedUsers) => {
                "No fix tried: users do not follow a port in host mode to another node. Use the routing mesh, or a load balancer that checks all nodes (`load_balancer: true` under `x-swarm-sim`).".to_owned()
            }
            Remedy::Withheld(Reason::PinHarmsSites) => self.why_not_pinned(),
            Remedy::Withheld(Reason::NeedsItsNode) => format!("No fix tried: {has} mounts that other nodes may lack."),
            Remedy::Withheld(Reason::LosesDataOnRestart) => {
                format!("No fix tried: any update may restart {} empty. Save the data first.", self.inflect("it", "them"))
            }
            Remedy::Withheld(Reason::UnclearData) => {
                let histories: Vec<&str> = self.members().filter_map(|service| service.unclear_data.as_deref()).collect();
                let order = self.with_stop_first(&self.services_where(Service::overlaps_on_data));
                format!("No command, because {}. {CHECK_COPIES}, and pin {} to that node{order}.", list(&histories), self.inflect("it", "each"))
            }
            Remedy::Withheld(Reason::NoneKnown) => self.manual_repair().unwrap_or_else(|| NONE_KNOWN.to_owned()),
            Remedy::Promote if self.row.is_tried && self.row.cause == Cause::Tied => failure(),
            Remedy::Promote if self.row.is_tried => "No fix found. Promoting workers did not keep the quorum, or harmed data.".to_owned(),
            Remedy::Promote => "No fix tried: no workers can be promoted safely so that the quorum holds.".to_owned(),
            Remedy::Volume | Remedy::Hostname => format!("Not confirmed by a trial: {}.", self.remedy(None)),
            remedy if withholds_rollback(remedy) && self.row.is_tried => format!("No fix found: start-first is not enough, and {}", no_rollback()),
            Remedy::Pause | Remedy::Pin | Remedy::StopFirst | Remedy::SecondReplica | Remedy::Loosen | Remedy::Spread | Remedy::Repair | Remedy::Rollback | Remedy::RollbackStartFirst | Remedy::StartFirst | Remedy::HealthCheck | Remedy::HealthCheckStartFirst => failure(),
        }
    }
}

/// True if no second task can use the data of a service. Programs other than stores may well share files that all nodes have.
fn needs_replication(service: &Service) -> bool {
    service.profile.data.value == Data::Lasting
        && (!service.has_shared_data || scenarios::profile::names::is_store(&service.spec))
}
