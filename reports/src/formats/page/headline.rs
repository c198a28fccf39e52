//! The one sentence that says how things stand: what is missing, and whether anything is done about it.
use super::swarm::{Members, Swarm};
use super::tasks::{PHASES, Phase};
use crate::say;
use crate::wording::locale::Locale;

/// A service at a moment.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct ServiceNow<'a> {
    pub(super) name: &'a str,
    pub(super) wanted: u64,
    /// Its tasks by phase.
    pub(super) counts: [u64; PHASES],
    /// Tasks that run with an old spec, and that an update is to replace.
    pub(super) outdated: u64,
    /// True if a task is lost and no manager knows it.
    pub(super) is_unnoticed: bool,
    /// True if its update waits for the user.
    pub(super) is_paused: bool,
    pub(super) job: Option<JobProgress>,
}

/// The progress of the current iteration of a job.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(super) struct JobProgress {
    pub(super) completed: u64,
    pub(super) total: u64,
    /// How often it has been run again.
    pub(super) iteration: u64,
}

/// The rest of the cluster at a moment.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct ClusterNow {
    pub(super) swarm: Swarm,
    /// The services that exist, if none of them has or wants a task.
    pub(super) idle: Vec<String>,
    /// The services that commands without an answer are about to create.
    pub(super) asked_for: Vec<String>,
    /// True if there is a swarm, but no leader.
    pub(super) lacks_leader: bool,
    /// True if too few managers run to elect one.
    pub(super) lacks_majority: bool,
    /// True if the managers list a node as Down.
    pub(super) has_noticed_a_loss: bool,
    /// Hosts that do not run.
    pub(super) down: Vec<String>,
    /// The place that has lost the most links, and what it cannot reach unless that is everything else.
    pub(super) cut_off: Option<(String, Option<String>)>,
}

impl ServiceNow<'_> {
    fn count(&self, phase: Phase) -> u64 {
        self.counts[phase as usize]
    }

    fn running(&self) -> u64 {
        self.count(Phase::Runs) + self.count(Phase::Leaves)
    }

    /// The tasks that it lacks because they have failed or are gone with their hosts.
    fn lost(&self) -> u64 {
        let ended = self.count(Phase::Failed) + self.count(Phase::Lost) + self.count(Phase::GivenUp);
        if self.job.is_some() { 0 } else { ended.min(self.wanted.saturating_sub(self.running())) }
    }

    fn is_converged(&self) -> bool {
        if let Some(job) = self.job {
            return job.completed >= job.total && self.running() == 0;
        }
        self.count(Phase::Runs) == self.wanted && self.count(Phase::Leaves) == 0
    }

    /// True if it has or wants tasks that have not finished.
    pub(super) fn is_busy(&self) -> bool {
        if self.job.is_some() { !self.is_converged() } else { self.wanted > 0 || self.running() > 0 }
    }

    /// The share of its tasks that run, per mille.
    fn health(&self) -> u64 {
        (self.running() * 1_000).checked_div(self.wanted).unwrap_or(1_000)
    }
}

/// The headline of `services`, after a sentence about those whose tasks are left out because they repeat a crash loop.
pub(super) fn headline_beside_loops(
    looping: &[&str],
    services: &[ServiceNow<'_>],
    cluster: &ClusterNow,
    locale: Locale,
) -> String {
    if looping.is_empty() {
        return headline(services, cluster, locale);
    }
    let names = locale.enumerate(looping.iter().map(|name| (*name).to_owned()));
    let loops = say!(locale, "headline-loops", names = names.text);
    match services.iter().any(ServiceNow::is_busy) {
        true => say!(locale, "headline-besides", loops, rest = headline(services, cluster, locale)),
        false => loops,
    }
}

/// `5 of 6 tasks of web are running. No manager has noticed yet.`
fn headline(services: &[ServiceNow<'_>], cluster: &ClusterNow, locale: Locale) -> String {
    let about = |key, names: &[String]| {
        let names = (!names.is_empty()).then(|| locale.enumerate(names.iter().cloned()))?;
        Some(say!(locale, key, names = names.text, count = names.distinct))
    };
    let Swarm::Exists(members) = &cluster.swarm else {
        let none = say!(locale, "headline-no-swarm", was = cluster.swarm == Swarm::Left);
        return [none].into_iter().chain(about("headline-down", &cluster.down)).collect::<Vec<_>>().join(" ");
    };
    let busy: Vec<&ServiceNow<'_>> = services.iter().filter(|service| service.is_busy()).collect();
    let unconverged: Vec<&&ServiceNow<'_>> = busy.iter().filter(|service| !service.is_converged()).collect();
    let mut sentences = Vec::new();
    if let Some(worst) = unconverged.iter().min_by_key(|service| service.health()) {
        sentences.push(deviation(worst, cluster, locale));
        let others = unconverged.iter().filter(|service| !std::ptr::eq(**service, *worst));
        sentences.extend(other_services(others.map(|service| service.lost()), locale));
    } else if !busy.is_empty() {
        sentences.push(steady_state(&busy, locale));
    } else if let Some(sentence) = about("headline-asked", &cluster.asked_for)
        .or_else(|| complete_jobs(services, locale))
        .or_else(|| about("headline-idle", &cluster.idle))
    {
        sentences.push(sentence);
    } else {
        let Members { managers, workers, joining, outside } = members;
        sentences.push(match workers {
            0 => say!(locale, "headline-swarm-of-managers", managers),
            _ => say!(locale, "headline-swarm", managers, workers),
        });
        sentences.extend(about("headline-joining", joining));
        sentences.extend(about("headline-outside", outside));
    }
    sentences.extend(cluster.cut_off.as_ref().map(|(place, others)| match others {
        Some(others) => say!(locale, "headline-cut-off-from", place, others),
        None => say!(locale, "headline-cut-off", place),
    }));
    if unconverged.is_empty() {
        sentences.extend(about("headline-down", &cluster.down));
    }
    match (cluster.lacks_majority, cluster.lacks_leader) {
        (true, _) => sentences.push(say!(locale, "headline-no-quorum")),
        (false, true) => sentences.push(say!(locale, "headline-no-leader")),
        (false, false) => {}
    }
    sentences.join(" ")
}

/// Sentences that count the other services which have not converged, given how many tasks each of them has lost.
fn other_services(lost_tasks: impl Iterator<Item = u64>, locale: Locale) -> Vec<String> {
    let (short, changing): (Vec<u64>, Vec<u64>) = lost_tasks.partition(|lost| *lost > 0);
    let mut sentences = Vec::new();
    if !short.is_empty() {
        let tasks: u64 = short.iter().sum();
        sentences.push(say!(locale, "headline-others-lost", count = short.len(), tasks));
    }
    if !changing.is_empty() {
        sentences.push(say!(locale, "headline-others", count = changing.len()));
    }
    sentences
}

/// The sentence about jobs while no service is busy.
fn complete_jobs(services: &[ServiceNow<'_>], locale: Locale) -> Option<String> {
    let mut jobs = services.iter().filter(|service| service.job.is_some_and(|job| job.completed > 0));
    let name = jobs.next()?.name;
    Some(match jobs.next() {
        None => say!(locale, "headline-job-complete", name),
        Some(_) => say!(locale, "headline-jobs-complete"),
    })
}

fn steady_state(busy: &[&ServiceNow<'_>], locale: Locale) -> String {
    let count: u64 = busy.iter().map(|service| service.wanted).sum();
    match busy {
        [service] => say!(locale, "headline-plain", state = all_running(count, service.name, locale)),
        _ if count == 2 => say!(locale, "headline-both-services"),
        _ => say!(locale, "headline-all-services", count),
    }
}

fn all_running(count: u64, name: &str, locale: Locale) -> String {
    match count {
        1 => say!(locale, "headline-one-running", name),
        2 => say!(locale, "headline-both-running", name),
        _ => say!(locale, "headline-all-running", name, count),
    }
}

fn job_progress(name: &str, job: JobProgress, locale: Locale) -> String {
    let JobProgress { completed, total, iteration } = job;
    let state = match completed > total {
        true => say!(locale, "headline-job-more", name, completed, total),
        false => say!(locale, "headline-job", name, completed, total),
    };
    match iteration {
        0 => state,
        1 => say!(locale, "headline-job-second-run", state),
        _ => say!(locale, "headline-job-run", state, run = iteration + 1),
    }
}

/// How a service differs from its desired state, and what happens next.
fn deviation(service: &ServiceNow<'_>, cluster: &ClusterNow, locale: Locale) -> String {
    let ServiceNow { name, wanted, outdated, is_paused: paused, .. } = *service;
    let running = service.running();
    let leaving = service.count(Phase::Leaves);
    let and_first_of =
        |state: String, others: &[(&str, u64)]| match others.iter().find(|(_, count)| *count > 0) {
            Some((key, count)) => say!(locale, key, state, count),
            None => say!(locale, "headline-plain", state),
        };
    let waiting = ("headline-and-waiting", service.count(Phase::Waits));
    let starting = ("headline-and-starting", service.count(Phase::Starts));
    let failed = ("headline-and-failed", service.count(Phase::Failed));
    if let Some(job) = service.job {
        let others = [("headline-and-running", running), waiting, starting, failed];
        return and_first_of(job_progress(name, job, locale), &others);
    }
    let new = service.count(Phase::Runs);
    if outdated > 0 && wanted > 0 && !service.is_unnoticed {
        return match running < wanted {
            true => say!(locale, "headline-update-short", paused, name, running, wanted, new),
            false => say!(locale, "headline-update", paused, name, wanted, new),
        };
    }
    if running > wanted {
        return match wanted {
            0 => say!(locale, "headline-stopping", name, count = running),
            _ => say!(locale, "headline-too-many", name, running, wanted),
        };
    }
    if running == wanted && leaving > 0 {
        return and_first_of(all_running(wanted, name, locale), &[("headline-and-leaving", leaving)]);
    }
    let state = match running {
        0 => say!(locale, "headline-none-running", name),
        _ => say!(locale, "headline-some-running", name, running, wanted),
    };
    if service.is_unnoticed && !cluster.lacks_leader {
        return say!(
            locale,
            if cluster.has_noticed_a_loss { "headline-partly-unnoticed" } else { "headline-unnoticed" },
            state
        );
    }
    and_first_of(state, &[waiting, starting, failed, ("headline-and-finished", service.count(Phase::Done))])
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
        let headline_of =
            |service: ServiceNow<'_>| headline(&[service], &ClusterNow::default(), Locale::ENGLISH);
        assert_eq!(headline_of(service(6, &[(Phase::Runs, 6)])), "All 6 tasks of web are running.");
        assert_eq!(headline_of(service(1, &[(Phase::Runs, 1)])), "The only task of web is running.");
        assert_eq!(
            headline_of(ServiceNow {
                job: Some(JobProgress { completed: 5, total: 5, iteration: 0 }),
                ..service(2, &[(Phase::Done, 5)])
            }),
            "Job web is complete."
        );
        let job = |completed| ServiceNow {
            job: Some(JobProgress { completed, total: 5, iteration: 0 }),
            ..service(1, &[(Phase::Runs, 1)])
        };
        assert_eq!(headline_of(job(2)), "Job web has completed 2 of 5 tasks; one is running.");
        assert_eq!(
            headline_of(job(9)),
            "Job web has completed 9 tasks, more than the 5 requested; one is running."
        );
        let lost = ServiceNow { is_unnoticed: true, ..service(6, &[(Phase::Runs, 5), (Phase::Lost, 1)]) };
        assert_eq!(headline_of(lost), "5 of 6 tasks of web are running. No manager has noticed yet.");
        let starts = service(6, &[(Phase::Runs, 5), (Phase::GivenUp, 1), (Phase::Starts, 1)]);
        assert_eq!(headline_of(starts), "5 of 6 tasks of web are running; one is starting.");
        let waits = service(3, &[(Phase::Waits, 3)]);
        assert_eq!(headline_of(waits), "Service web has no running task; 3 are waiting for a node.");
    }

    #[test]
    fn a_service_that_has_lost_a_task_is_not_merely_changing() {
        let down = ServiceNow { name: "db", ..service(1, &[(Phase::Lost, 1)]) };
        let short = service(2, &[(Phase::Runs, 1), (Phase::Lost, 1)]);
        let growing = service(3, &[(Phase::Runs, 2), (Phase::Starts, 1)]);
        assert_eq!(
            headline(&[short, down, growing], &ClusterNow::default(), Locale::ENGLISH),
            "Service db has no running task. 1 other service has lost a task. 1 other service is changing, too."
        );
    }

    #[test]
    fn an_update_is_not_a_failure() {
        let headline_of =
            |service: ServiceNow<'_>| headline(&[service], &ClusterNow::default(), Locale::ENGLISH);
        let full = ServiceNow { outdated: 4, ..service(6, &[(Phase::Runs, 2), (Phase::Leaves, 4)]) };
        assert_eq!(headline_of(full), "Service web is being updated: 2 of 6 tasks have the new version.");
        let short = ServiceNow {
            outdated: 3,
            ..service(6, &[(Phase::Runs, 2), (Phase::Leaves, 3), (Phase::Starts, 1)])
        };
        assert_eq!(
            headline_of(short),
            "Service web is being updated: 5 of 6 tasks are running, 2 with the new version."
        );
        let paused = ServiceNow { is_paused: true, outdated: 4, ..service(6, &[(Phase::Leaves, 4)]) };
        assert_eq!(
            headline_of(paused),
            "The update of web is paused: 4 of 6 tasks are running, 0 with the new version."
        );
        assert_eq!(
            headline_of(service(2, &[(Phase::Runs, 2), (Phase::Leaves, 1)])),
            "3 tasks of web are running, but only 2 are desired."
        );
        assert_eq!(headline_of(service(0, &[(Phase::Leaves, 2)])), "2 tasks of web are stopping.");
    }

    #[test]
    fn a_cluster_without_a_leader_repairs_nothing() {
        let lost = ServiceNow { is_unnoticed: true, ..service(2, &[(Phase::Runs, 1), (Phase::Lost, 1)]) };
        let cluster = ClusterNow {
            lacks_leader: true,
            cut_off: Some(("az1".to_owned(), None)),
            ..ClusterNow::default()
        };
        assert_eq!(
            headline(&[lost], &cluster, Locale::ENGLISH),
            "1 of 2 tasks of web is running. az1 is cut off. The swarm has no leader, so tasks are not replaced."
        );
        let down = vec!["m2".to_owned(), "m3".to_owned()];
        let cluster = ClusterNow { lacks_majority: true, down, ..ClusterNow::default() };
        assert_eq!(
            headline(&[service(2, &[(Phase::Runs, 2)])], &cluster, Locale::ENGLISH),
            "Both tasks of web are running. m2 and m3 are down. The quorum is lost, so tasks are not replaced."
        );
    }
}
