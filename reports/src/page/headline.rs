//! The one sentence that says how things stand: what is missing, and whether anything is done about it.
use super::tasks::{PHASES, Phase};
use crate::plural::{counted, plural};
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
    pub(super) job: Option<JobProgress>,
}

/// The progress of the current iteration of a replicated job.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct JobProgress {
    pub(super) completed: u64,
    pub(super) total: u64,
    /// How often it has been run again.
    pub(super) iteration: u64,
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

    fn is_converged(&self) -> bool {
        if let Some(job) = self.job {
            return job.completed == job.total && self.running() == 0;
        }
        self.count(Phase::Runs) == self.wanted && self.count(Phase::Leaves) == 0
    }

    fn exists(&self) -> bool {
        self.wanted > 0 || self.running() > 0 || self.job.is_some_and(|job| job.completed != job.total)
    }

    /// The share of its tasks that run, per mille.
    fn health(&self) -> u64 {
        (self.running() * 1_000).checked_div(self.wanted).unwrap_or(1_000)
    }
}

/// `5 of 6 tasks of web are running. No manager has noticed yet.`
pub(super) fn headline(services: &[ServiceNow<'_>], cluster: &ClusterNow) -> String {
    let present: Vec<&ServiceNow<'_>> = services.iter().filter(|service| service.exists()).collect();
    let off: Vec<&&ServiceNow<'_>> = present.iter().filter(|service| !service.is_converged()).collect();
    let mut sentences = match off.iter().min_by_key(|service| service.health()) {
        Some(worst) => deviation(worst, cluster),
        None => vec![steady_state(services, &present)],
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

fn steady_state(services: &[ServiceNow<'_>], present: &[&ServiceNow<'_>]) -> String {
    let done: Vec<&ServiceNow<'_>> =
        services.iter().filter(|service| service.count(Phase::Done) > 0 && service.wanted == 0).collect();
    let total: u64 = present.iter().map(|service| service.wanted).sum();
    match (present, &done[..]) {
        ([], []) => "Nothing is deployed.".to_owned(),
        ([], [job]) => format!("Job {} is complete.", job.name),
        ([], _) => "All jobs are complete.".to_owned(),
        ([service], _) => format!("{}.", all_running(total, service.name)),
        _ if total == 2 => "Both tasks are running.".to_owned(),
        _ => format!("All {total} tasks are running."),
    }
}

fn all_running(tasks: u64, service: &str) -> String {
    match tasks {
        1 => format!("The only task of {service} is running"),
        2 => format!("Both tasks of {service} are running"),
        _ => format!("All {tasks} tasks of {service} are running"),
    }
}

/// `one is`, `3 are`
fn so_many(tasks: u64, singular: &str, plural: &str) -> String {
    if tasks == 1 { format!("one {singular}") } else { format!("{tasks} {plural}") }
}

fn job_progress(name: &str, job: JobProgress, running: u64) -> String {
    let JobProgress { completed, total, iteration } = job;
    let count = match completed > total {
        true => format!("{}, more than the {total} requested", counted(completed, "task")),
        false => format!("{completed} of {}", counted(total, "task")),
    };
    let run = match iteration {
        0 => String::new(),
        1 => " in its second run".to_owned(),
        _ => format!(" in run {}", iteration + 1),
    };
    let rest =
        if running > 0 { format!("; {} running", so_many(running, "is", "are")) } else { String::new() };
    format!("Job {name} has completed {count}{run}{rest}.")
}

/// How a service differs from its desired state, and what happens next.
fn deviation(service: &ServiceNow<'_>, cluster: &ClusterNow) -> Vec<String> {
    let ServiceNow { name, wanted, outdated, .. } = *service;
    let (running, leaving) = (service.running(), service.count(Phase::Leaves));
    if let Some(job) = service.job {
        return vec![job_progress(name, job, running)];
    }
    let new = service.count(Phase::Runs);
    if outdated > 0 && wanted > 0 && !service.is_unnoticed {
        let update = match service.is_paused {
            true => format!("The update of {name} is paused"),
            false => format!("Service {name} is being updated"),
        };
        return vec![match running < wanted {
            true => format!("{update}: {running} of {wanted} tasks are running, {new} with the new version."),
            false => format!("{update}: {new} of {wanted} tasks have the new version."),
        }];
    }
    if running > wanted {
        let tasks = counted(running, "task");
        return vec![match wanted {
            0 => format!("{tasks} of {name} {} stopping.", plural(running, "is", "are")),
            _ => format!("{tasks} of {name} are running, but only {} desired.", so_many(wanted, "is", "are")),
        }];
    }
    if running == wanted && leaving > 0 {
        return vec![format!(
            "{}; {} about to stop.",
            all_running(wanted, name),
            so_many(leaving, "is", "are")
        )];
    }
    let state = match running {
        0 => format!("Service {name} has no running task"),
        _ => format!("{running} of {wanted} tasks of {name} {} running", plural(running, "is", "are")),
    };
    if service.is_unnoticed && !cluster.lacks_leader {
        return vec![format!("{state}."), "No manager has noticed yet.".to_owned()];
    }
    let next = match [Phase::Waits, Phase::Starts, Phase::Failed].map(|phase| service.count(phase)) {
        [0, 0, 0] => String::new(),
        [0, 0, failed] => format!("; {} failed", so_many(failed, "has", "have")),
        [0, starting, _] => format!("; {} starting", so_many(starting, "is", "are")),
        [pending, ..] => format!("; {} waiting for a node", so_many(pending, "is", "are")),
    };
    vec![format!("{state}{next}.")]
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
        assert_eq!(said(service(1, &[(Phase::Runs, 1)])), "The only task of web is running.");
        assert_eq!(said(service(0, &[(Phase::Done, 5)])), "Job web is complete.");
        let job = |completed| ServiceNow {
            job: Some(JobProgress { completed, total: 5, iteration: 0 }),
            ..service(1, &[(Phase::Runs, 1)])
        };
        assert_eq!(said(job(2)), "Job web has completed 2 of 5 tasks; one is running.");
        assert_eq!(said(job(9)), "Job web has completed 9 tasks, more than the 5 requested; one is running.");
        let lost = ServiceNow { is_unnoticed: true, ..service(6, &[(Phase::Runs, 5), (Phase::Lost, 1)]) };
        assert_eq!(said(lost), "5 of 6 tasks of web are running. No manager has noticed yet.");
        let starts = service(6, &[(Phase::Runs, 5), (Phase::GivenUp, 1), (Phase::Starts, 1)]);
        assert_eq!(said(starts), "5 of 6 tasks of web are running; one is starting.");
        let waits = service(3, &[(Phase::Waits, 3)]);
        assert_eq!(said(waits), "Service web has no running task; 3 are waiting for a node.");
    }

    #[test]
    fn an_update_is_not_a_failure() {
        let said = |service: ServiceNow<'_>| headline(&[service], &ClusterNow::default());
        let full = ServiceNow { outdated: 4, ..service(6, &[(Phase::Runs, 2), (Phase::Leaves, 4)]) };
        assert_eq!(said(full), "Service web is being updated: 2 of 6 tasks have the new version.");
        let short = ServiceNow {
            outdated: 3,
            ..service(6, &[(Phase::Runs, 2), (Phase::Leaves, 3), (Phase::Starts, 1)])
        };
        assert_eq!(
            said(short),
            "Service web is being updated: 5 of 6 tasks are running, 2 with the new version."
        );
        let paused = ServiceNow { is_paused: true, outdated: 4, ..service(6, &[(Phase::Leaves, 4)]) };
        assert_eq!(
            said(paused),
            "The update of web is paused: 4 of 6 tasks are running, 0 with the new version."
        );
        assert_eq!(
            said(service(2, &[(Phase::Runs, 2), (Phase::Leaves, 1)])),
            "3 tasks of web are running, but only 2 are desired."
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
            "1 of 2 tasks of web is running. az1 is cut off. The swarm has no leader, so tasks are not replaced."
        );
        let down = vec!["m2".to_owned(), "m3".to_owned()];
        let cluster = ClusterNow { lacks_majority: true, down, ..ClusterNow::default() };
        assert_eq!(
            headline(&[service(2, &[(Phase::Runs, 2)])], &cluster),
            "Both tasks of web are running. m2 and m3 are down. The quorum is lost, so tasks are not replaced."
        );
    }
}
