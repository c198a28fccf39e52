//! Why no replica of a service serves at some time, or none can be reached from a host.
use sim_core::internal::{Conditions, Event, Events, FaultKind};
use sim_core::kernel::SimTime;
use sim_core::model::{HostId, ServiceId, Slot, SwarmPort, TaskId};

use super::Blame;
use super::tasks::{Life, Tasks};

/// How many replicas of a service are looked at, and how many of the latest tasks of each.
const REPLICAS_MAX: usize = 100;
const TASKS_MAX: usize = 8;
/// Through how many services a need or a call is followed.
pub(super) const DEPTH_MAX: usize = 4;

/// A replica that does not serve: since when, and the blame for that.
type Absence = (SimTime, Blame);

impl<'a> Tasks<'a> {
    /// The blame for an outage of a service as a host sees it. None if a replica serves, or if it has never had any.
    pub(super) fn outage(
        &self,
        service: ServiceId,
        from: Option<HostId>,
        time: SimTime,
        depth: usize,
    ) -> Option<Blame> {
        let replicas = self.replicas_at(service, time).take_while(|_| depth <= DEPTH_MAX);
        let absences: Option<Vec<Absence>> =
            replicas.map(|tasks| self.absence(tasks, from, time, depth)).collect();
        // Without its flaw, a replica would serve whatever has happened to the others. Otherwise the last one to go counts.
        absences?
            .into_iter()
            .max_by_key(|(since, blame)| (blame.flaw.is_some(), *since))
            .map(|(_, blame)| blame)
    }

    /// The replica of a service that was the last to stop serving, if one does not serve.
    pub(super) fn latest_absence(&self, service: ServiceId, time: SimTime) -> Option<Absence> {
        self.replicas_at(service, time).filter_map(|tasks| self.absence(tasks, None, time, 0)).max()
    }

    /// The tasks of a service whose containers run.
    pub(super) fn running(&self, service: ServiceId, time: SimTime) -> impl Iterator<Item = &Life<'a>> {
        let latest = self.replicas_at(service, time).flat_map(|tasks| tasks.iter().rev().take(TASKS_MAX));
        latest.map(|task| &self.lives[task]).filter(move |life| life.runs(time))
    }

    /// The tasks that each replica has had so far.
    fn replicas_at(&self, service: ServiceId, time: SimTime) -> impl Iterator<Item = &[TaskId]> {
        let own =
            self.replicas.range((service, Slot(0), None)..).take_while(move |((of, ..), _)| *of == service);
        let earlier = own.map(move |(_, tasks)| {
            &tasks[..tasks.partition_point(|task| self.lives[task].created.0 <= time)]
        });
        earlier.take(REPLICAS_MAX).filter(|tasks| !tasks.is_empty())
    }

    /// None if one of the tasks of a replica serves. Otherwise the latest one counts that has served, or has failed by
    /// itself: a replacement that is given up before it serves says nothing about the absence.
    fn absence(
        &self,
        tasks: &[TaskId],
        from: Option<HostId>,
        time: SimTime,
        depth: usize,
    ) -> Option<Absence> {
        let (mut absence, mut oldest) = (None, Absence::default());
        for life in tasks.iter().rev().take(TASKS_MAX).map(|task| &self.lives[task]) {
            let retired = life.retired.filter(|(end, _)| *end <= time);
            let has_served =
                life.serves_from.is_some_and(|start| start <= retired.map_or(time, |(end, _)| end));
            let barrier = || self.barrier(from, life.host?, time).filter(|_| has_served);
            let own = match retired {
                Some(retired) => barrier().or(Some(retired).filter(|_| has_served || life.is_conclusive)),
                None if has_served => Some(self.hang(life, time).map(|hang| (time, hang)).or_else(barrier)?),
                None => {
                    let need = life.need.filter(|_| life.runs(time));
                    let of_need = need.map(|need| (time, self.of_need(life, need, time, depth)));
                    of_need.or_else(|| self.delay(life, time))
                }
            };
            (absence, oldest) = (absence.or(own), retired.unwrap_or(life.created));
        }
        absence.or(Some(oldest))
    }

    /// The fault that has struck the host of a task which is yet to serve.
    fn delay(&self, life: &Life<'_>, time: SimTime) -> Option<Absence> {
        let fault = Conditions::at(time, &self.recording.census).latest(Some(life.host?))?;
        (fault.time > life.assigned).then_some((fault.time, Blame::on(fault.id)))
    }

    /// The oldest fault that keeps the requests of one host from the containers of another.
    pub(super) fn barrier(&self, from: Option<HostId>, to: HostId, time: SimTime) -> Option<Absence> {
        let conditions = Conditions::at(time, &self.recording.census);
        let has_own_port = || {
            self.recording.further_events().any(|record| matches!(record.fact, Event::DataPathPort { .. }))
        };
        let closes = |kind: &FaultKind| {
            matches!(kind, FaultKind::Cut { .. })
                || matches!(kind, FaultKind::Block { port: SwarmPort::Data, .. }) && !has_own_port()
        };
        let links = from.map(|from| conditions.between([from, to])).unwrap_or_default();
        let link = links.into_iter().find(|fault| closes(&fault.kind));
        // Containers can outlive their engine.
        let host = conditions.of_host(to).filter(|fault| !matches!(*fault.kind, FaultKind::Kill { .. }));
        link.into_iter()
            .chain(host)
            .min_by_key(|fault| fault.id)
            .map(|fault| (fault.time, Blame::on(fault.id)))
    }
}
