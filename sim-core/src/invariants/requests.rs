//! Every request is answered, has failed for one cause, or is in flight; all counts add up; and only
//! listening processes answer.

use super::Invariant;
use crate::cluster::SimulatedCluster;
use crate::kernel::{SimDuration, SimTime, SortedMap, SortedSet};
use crate::model::setup::Origin;
use crate::model::{ContainerEvent, Fact, FactRecord, IdMap, ObjectId, TaskId, TrafficId};
use crate::traffic::{Counts, Tally};

/// The shortest interval at which all seconds of a run are summed. It grows with the run, because the sum costs ever more, and a
/// wrong one stays wrong.
const BETWEEN_SUMS: SimDuration = SimDuration::from_secs(60);

/// Recounts requests, and remembers which processes have ended.
#[derive(Clone, Debug, Default)]
pub(super) struct Requests {
    /// Failed requests that facts have reported.
    reported: SortedMap<TrafficId, u64>,
    ended: SortedMap<TaskId, SimTime>,
    /// The answers to each source at the last check: all, and those of each task.
    answered: IdMap<TrafficId, (u64, IdMap<TaskId, u64>)>,
    /// Tasks whose containers were started again. Their earlier programs may have answered before the new ones listen.
    restarted: SortedSet<TaskId>,
    /// Traffic time at the last check.
    looked: SimTime,
    /// When seconds, tasks and nodes were last summed.
    added_up: SimTime,
    /// When links were last seen to delay or lose messages. They can hold back answers that were given long before.
    hindered: SimTime,
}

impl Invariant for Requests {
    fn after_fact(&mut self, record: &FactRecord) -> Result<(), String> {
        if let Fact::RequestsFailed(failed) = &record.fact {
            *self.reported.entry(failed.traffic).or_default() += failed.count;
        }
        if let Fact::Container { task, event, .. } = &record.fact {
            if matches!(event, ContainerEvent::Exited { .. } | ContainerEvent::Lost) {
                self.ended.insert(*task, record.time);
            } else if *event == ContainerEvent::Started {
                // A task whose node crashed before it ran is started there again.
                if self.ended.remove(task).is_some() {
                    self.restarted.insert(*task);
                }
            }
        }
        Ok(())
    }

    fn sweep(&mut self, cluster: &SimulatedCluster) -> Result<(), String> {
        if !cluster.traffic.is_planned() {
            return Ok(());
        }
        if !cluster.net.are_smooth() {
            self.hindered = cluster.traffic.now();
        }
        let now = cluster.traffic.now();
        let adds_up_now =
            now.since(self.added_up) >= BETWEEN_SUMS.max(SimDuration::from_nanos(now.as_nanos() / 10));
        if adds_up_now {
            self.added_up = now;
        }
        let (under_way, unreported) = (cluster.traffic.under_way(), cluster.traffic.unreported());
        let of = |counts: &SortedMap<TrafficId, u64>, id| counts.get(&id).copied().unwrap_or(0);
        for (id, tally) in cluster.traffic.tallies() {
            let total = tally.total();
            let (sent, ended) = (total.sent, total.answered + total.failed());
            let open = of(&under_way, id);
            if sent != ended + open {
                return Err(format!("{id:?} sent {sent}: {ended} have ended, {open} are in flight"));
            }
            let (reported, unreported) = (of(&self.reported, id), of(&unreported, id));
            if total.failed() != reported + unreported {
                let failed = total.failed();
                return Err(format!(
                    "{failed} of {id:?} failed: facts report {reported}, {unreported} are still to be reported"
                ));
            }
            if adds_up_now {
                adds_up(id, tally)?;
            }
            came_through(id, tally, &cluster.setup.traffic[id.index()].origin)?;
            self.answers(id, tally, cluster)?;
        }
        self.looked = now;
        Ok(())
    }
}

impl Requests {
    /// A task that has answered since the last check must have been listening at some point since then,
    /// unless links may have delayed the answer.
    fn answers(&mut self, id: TrafficId, tally: &Tally, cluster: &SimulatedCluster) -> Result<(), String> {
        let (checked, answered) = self.answered.get_or_insert_with(id, Default::default);
        // The newest tasks give the answers, so the search for them ends early.
        let mut tasks = tally.answered_by().rev();
        while *checked < tally.total().answered
            && let Some((task, count)) = tasks.next()
        {
            let before = answered.insert(task, count).unwrap_or(0);
            if before == count {
                continue;
            }
            *checked += count - before;
            let listened =
                cluster.traffic.listens_from(task).is_some_and(|from| from <= cluster.traffic.now());
            if !listened && !self.restarted.contains(&task) {
                return Err(format!("{task:?} has answered {id:?} but is not listening yet"));
            }
            let timeout = cluster.setup.traffic[id.index()].client.timeout;
            let is_late = |end: &&SimTime| **end < self.looked && self.looked.since(self.hindered) > timeout;
            // An answer can wait at a proxy.
            if let Some(end) = self.ended.get(&task).filter(is_late)
                && cluster.setup.proxies.values().next().is_none()
            {
                return Err(format!(
                    "{task:?} has answered {id:?} since {}, but ended at {end}",
                    self.looked
                ));
            }
        }
        Ok(())
    }
}

/// Clients outside the cluster send only to the nodes given in the set-up.
fn came_through(id: TrafficId, tally: &Tally, origin: &Origin) -> Result<(), String> {
    let Origin::Outside { through, .. } = origin else { return Ok(()) };
    match tally.through().find(|(host, _)| !through.contains(host)) {
        Some((host, _)) => Err(format!("requests of {id:?} are counted for {host:?}, but not sent there")),
        None => Ok(()),
    }
}

/// The counts per second, per task and per node each add up to the total.
fn adds_up(id: TrafficId, tally: &Tally) -> Result<(), String> {
    let total = tally.total();
    let mut seconds = Counts::default();
    tally.seconds().for_each(|(_, counts)| seconds.add(counts));
    if seconds != *total {
        return Err(format!("the seconds of {id:?} make {seconds:?}, not {total:?}"));
    }
    let by_tasks: u64 = tally.answered_by().map(|(_, count)| count).sum();
    let through: u64 = tally.through().map(|(_, counts)| counts.answered).sum();
    if by_tasks != total.answered || through != total.answered {
        let answered = total.answered;
        return Err(format!(
            "{answered} of {id:?} are answered, {by_tasks} by tasks and {through} through nodes"
        ));
    }
    Ok(())
}
