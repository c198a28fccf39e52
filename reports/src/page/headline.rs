//! The one sentence that says how things stand: what is missing, and whether anything is done about it.
use super::tasks::{PHASES, Phase};
use crate::plural::counted;
use crate::words::{Enumeration, enumerate};

/// A service at a moment.
#[derive(Clone, Debug)]
pub(super) struct ServiceNow<'a> {
    pub(super) name: &'a str,
    pub(super) wanted: u64,
    /// Its tasks by phase.
    pub(super) counts: [u64; PHASES],
    /// Tasks that run with an old spec.
    pub(super) outdated: u64,
    /// True if a task is lost and no manager knows it.
    pub(super) is_unnoticed: bool,
    /// True if its update waits for the user.
    pub(super) is_paused: bool,
    /// For a job, how many tasks have completed and how many should.
    pub(super) job: Option<(u64, u64)>,
}

/// The rest of the cluster at a moment.
#[derive(Clone, Debug, Default)]
pub(super) struct ClusterNow {
    /// True if there is a swarm, but no leader.
    pub(super) lacks_leader: bool,
    /// True if too few managers run to elect one.
    pub(super) lacks_majority: bool,
    /// Hosts that do not run.
    pub(super) down: Vec<String>,
    /// The place that has lost the most links.
    pub(super) cut_off: Option<String>,
}

impl ServiceNow<'_> {
    fn count(&self, phase: Phase) -> u64 {
        self.counts[phase as usize]
    }

    fn running(&self) -> u64 {
        self.count(Phase::Runs) + self.count(Phase::Leaves)
    }

    fn is_as_wanted(&self) -> bool {
        if let Some((completed, wanted)) = self.job {
            return completed == wanted && self.running() == 0;
        }
        self.count(Phase::Runs) == self.wanted && self.count(Phase::Leaves) == 0
    }

    fn exists(&self) -> bool {
        self.wanted > 0
            || self.running() > 0
            || self.job.is_some_and(|(completed, wanted)| completed != wanted)
    }

    /// The part of its tasks that run, in thousandths.
    fn health(&self) -> u64 {
        (self.running() * 1_000).checked_div(self.wanted).unwrap_or(1_000)
    }
}

/// `5 of 6 tasks of web are running. No manager has noticed yet.`
pub(super) fn headline(services: &[ServiceNow<'_>], cluster: &ClusterNow) -> String {
    let present: Vec<&ServiceNow<'_>> = services.iter().filter(|service| service.exists()).collect();
    let off: Vec<&&ServiceNow<'_>> = present.iter().filter(|service| !service.is_as_wanted()).collect();
    let mut sentences = match off.iter().min_by_key(|service| service.health()) {
        Some(worst) => trouble(worst, cluster),
        None => vec![peace(services, &present)],
    };
    if off.len() > 1 {
        let others = counted(off.len() as u64 - 1, "other service");
        let is = if off.len() == 2 { "is" } else { "are" };
        sentences.push(format!("{others} {is} changing, too."));
    }
    sentences.extend(cluster.cut_off.as_ref().map(|place| format!("{place} is cut off.")));
    if off.is_empty() && !cluster.down.is_empty() {
        let Enumeration { text, distinct, .. } = enumerate(cluster.down.iter().cloned());
        sentences.push(format!("{text} {} down.", if distinct == 1 { "is" } else { "are" }));
    }
    match (cluster.lacks_majority, cluster.lacks_leader) {
        (true, _) => sentences.push("The quorum is lost, so tasks are not replaced.".to_owned()),
        (false, true) => sentences.push("The swarm has no leader, so tasks are not replaced.".to_owned()),
        (false, false) => {}
    }
    sentences.join(" ")
}

fn peace(services: &[ServiceNow<'_>], present: &[&ServiceNow<'_>]) -> String {
    let done: Vec<&ServiceNow<'_>> =
        services.iter().filter(|service| service.count(Phase::Done) > 0 && service.wanted == 0).collect();
    let total: u64 = present.iter().map(|service| service.wanted).sum();
    match (present, &done[..]) {
        ([], []) => "Nothing is deployed.".to_owned(),
        ([], [job]) => format!("{} is complete.", job.name),
        ([], _) => "All jobs are complete.".to_owned(),
        ([one], _) if total == 1 => format!("{} is running.", one.name),
        ([one], _) if total == 2 => format!("Both tasks of {} are running.", one.name),
        ([one], _) => format!("All {total} tasks of {} are running.", one.name),
        _ => format!("All {total} tasks are running."),
    }
}

/// What is not as wanted about a service, and what happens next.
fn trouble(service: &ServiceNow<'_>, cluster: &ClusterNow) -> Vec<String> {
    let ServiceNow { name, wanted, outdated, .. } = *service;
    let (running, leaving) = (service.running(), service.count(Phase::Leaves));
    let are =
        |number: u64, rest: &str| format!("{number} {} {rest}.", if number == 1 { "is" } else { "are" });
    let have =
        |number: u64, rest: &str| format!("{number} {} {rest}.", if number == 1 { "has" } else { "have" });
    if let Some((completed, wanted)) = service.job {
        let rest = if running > 0 { vec![are(running, "running")] } else { Vec::new() };
        let done = match completed > wanted {
            true => format!("{name} has completed {}, but only {wanted} should.", counted(completed, "task")),
            false => format!("{name} has completed {completed} of {}.", counted(wanted, "task")),
        };
        return std::iter::once(done).chain(rest).collect();
    }
    let new = service.count(Phase::Runs);
    if outdated > 0 && wanted > 0 && !service.is_unnoticed {
        let update = match service.is_paused {
            true => format!("The update of {name} is paused"),
            false => format!("{name} is being updated"),
        };
        return vec![match running < wanted {
            true => format!("{update}: {running} of {wanted} tasks are running, {new} with the new version."),
            false => format!("{update}: {new} of {wanted} tasks have the new version."),
        }];
    }
    if running > wanted {
        let tasks = counted(running, "task");
        let is = if running == 1 { "is" } else { "are" };
        let need = if wanted == 1 { "is" } else { "are" };
        return vec![match wanted {
            0 => format!("{tasks} of {name} {is} stopping."),
            _ => format!("{tasks} of {name} are running, but only {wanted} {need} wanted."),
        }];
    }
    if running == wanted && leaving > 0 {
        return vec![format!(
            "All {wanted} tasks of {name} are running, but {}",
            are(leaving, "about to stop")
        )];
    }
    let mut sentences = vec![match wanted {
        1 => format!("{name} is not running."),
        _ => format!("{running} of {wanted} tasks of {name} are running."),
    }];
    if service.is_unnoticed && !cluster.lacks_leader {
        sentences.push("No manager has noticed yet.".to_owned());
        return sentences;
    }
    let (failed, waits, starts) =
        (service.count(Phase::Failed), service.count(Phase::Waits), service.count(Phase::Starts));
    if waits > 0 {
        sentences.push(are(waits, "waiting for a node"));
    } else if starts > 0 {
        sentences.push(are(starts, "starting"));
    } else if failed > 0 {
        sentences.push(have(failed, "failed"));
    }
    sentences
}

#[cfg(test)]
mod tests {
    use super::*;

    fn service(wanted: u64, counts: &[(Phase, u64)]) -> ServiceNow<'static> {
        let mut all = [0; PHASES];
        for (phase, count) in counts {
            all[*phase as usize] = *count;
        }
        ServiceNow {
            name: "web",
            wanted,
            counts: all,
            outdated: 0,
            is_unnoticed: false,
            is_paused: false,
            job: None,
        }
    }

    #[test]
    fn the_sentence_says_what_is_missing_and_who_knows_it() {
        let said = |service: ServiceNow<'_>| headline(&[service], &ClusterNow::default());
        assert_eq!(said(service(0, &[])), "Nothing is deployed.");
        assert_eq!(said(service(6, &[(Phase::Runs, 6)])), "All 6 tasks of web are running.");
        assert_eq!(said(service(1, &[(Phase::Runs, 1)])), "web is running.");
        assert_eq!(said(service(0, &[(Phase::Done, 5)])), "web is complete.");
        let job = |completed| ServiceNow { job: Some((completed, 5)), ..service(1, &[(Phase::Runs, 1)]) };
        assert_eq!(said(job(2)), "web has completed 2 of 5 tasks. 1 is running.");
        assert_eq!(said(job(9)), "web has completed 9 tasks, but only 5 should. 1 is running.");
        let lost = ServiceNow { is_unnoticed: true, ..service(6, &[(Phase::Runs, 5), (Phase::Lost, 1)]) };
        assert_eq!(said(lost), "5 of 6 tasks of web are running. No manager has noticed yet.");
        let starts = service(6, &[(Phase::Runs, 5), (Phase::GivenUp, 1), (Phase::Starts, 1)]);
        assert_eq!(said(starts), "5 of 6 tasks of web are running. 1 is starting.");
        let waits = service(3, &[(Phase::Waits, 3)]);
        assert_eq!(said(waits), "0 of 3 tasks of web are running. 3 are waiting for a node.");
    }

    #[test]
    fn an_update_is_not_a_failure() {
        let said = |service: ServiceNow<'_>| headline(&[service], &ClusterNow::default());
        let full = ServiceNow { outdated: 4, ..service(6, &[(Phase::Runs, 2), (Phase::Leaves, 4)]) };
        assert_eq!(said(full), "web is being updated: 2 of 6 tasks have the new version.");
        let short = ServiceNow {
            outdated: 3,
            ..service(6, &[(Phase::Runs, 2), (Phase::Leaves, 3), (Phase::Starts, 1)])
        };
        assert_eq!(said(short), "web is being updated: 5 of 6 tasks are running, 2 with the new version.");
        let paused = ServiceNow { is_paused: true, outdated: 4, ..service(6, &[(Phase::Leaves, 4)]) };
        assert_eq!(
            said(paused),
            "The update of web is paused: 4 of 6 tasks are running, 0 with the new version."
        );
        assert_eq!(
            said(service(2, &[(Phase::Runs, 2), (Phase::Leaves, 1)])),
            "3 tasks of web are running, but only 2 are wanted."
        );
        assert_eq!(said(service(0, &[(Phase::Leaves, 2)])), "2 tasks of web are stopping.");
    }

    #[test]
    fn a_cluster_without_a_leader_repairs_nothing() {
        let lost = ServiceNow { is_unnoticed: true, ..service(2, &[(Phase::Runs, 1), (Phase::Lost, 1)]) };
        let cluster =
            ClusterNow { lacks_leader: true, cut_off: Some("az1".to_owned()), ..ClusterNow::default() };
        assert_eq!(
            headline(&[lost], &cluster),
            "1 of 2 tasks of web are running. az1 is cut off. The swarm has no leader, so tasks are not replaced."
        );
        let down = vec!["m2".to_owned(), "m3".to_owned()];
        let cluster = ClusterNow { lacks_majority: true, down, ..ClusterNow::default() };
        assert_eq!(
            headline(&[service(2, &[(Phase::Runs, 2)])], &cluster),
            "Both tasks of web are running. m2 and m3 are down. The quorum is lost, so tasks are not replaced."
        );
    }
}
