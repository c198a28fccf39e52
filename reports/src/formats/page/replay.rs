//! Replays the facts of a run, and records what the page shows at each moment.
mod output;

use std::ops::Bound;

use sim_core::kernel::{SimTime, SortedMap, SortedSet};
use sim_core::metrics::keys;
use sim_core::model::setup::{Start, SwarmPart};
use sim_core::model::{
    Fact, FactRecord, Fault, HostId, NodeId, ObjectId, Place, ServiceId, ServiceMode, ServiceSpec, Subject,
    TaskId, TaskState, UpdateState, constraint,
};
use sim_core::record::Existence;
use sim_core::{Recording, View};

use super::PageView;
use super::cuts::{Cuts, cut_off};
use super::headline::{ClusterNow, JobProgress, ServiceNow, headline_beside_loops};
use super::hosts::{Engine, HostTrack, Hosts};
use super::omitted::edges_of_loops;
use super::steps::Steps;
use super::swarm::SwarmTrack;
use super::tasks::{PHASES, Phase, TaskTrack};
use crate::Run;
use crate::analysis::changes::{only_placement_differs, version_of};
use crate::analysis::data;
use crate::wording::locale::Locale;
use crate::wording::words::forgotten;

/// Everything that changes over time.
pub(super) struct Replay<'a> {
    run: &'a Run<'a>,
    locale: Locale,
    swarm: SwarmTrack<'a>,
    hosts: Hosts<'a>,
    services: SortedMap<ServiceId, ServiceTrack<'a>>,
    /// The services that each instant looks at, by the time from which it does. The others have and want no task.
    active: SortedSet<(SimTime, ServiceId)>,
    tasks: SortedMap<TaskId, ShownTask>,
    /// Tasks whose health is checked.
    checked: SortedSet<TaskId>,
    /// Tasks whose containers are gone without any manager knowing it.
    lost: SortedSet<TaskId>,
    cuts: Cuts,
    zones: SortedMap<Place, Steps<String>>,
    has_swarm: bool,
    /// Unless a fact changes something that is shown, nothing does before this time.
    unchanged_until: SimTime,
    /// The times at which the headline changes without a fact.
    edges: SortedSet<SimTime>,
    headlines: Steps<String>,
    /// The last headline without what is added to it, and all that it was made from.
    cached_headline: Option<(Situation<'a>, String)>,
    /// A sentence for each service that lacks data at the end, and since when it does.
    data_troubles: Vec<(SimTime, String)>,
}

/// All that a headline is made from.
#[derive(PartialEq)]
struct Situation<'a> {
    /// The names of the services whose tasks are left out because they repeat a crash loop.
    looping: Vec<&'a str>,
    /// The other services.
    services: Vec<ServiceNow<'a>>,
    cluster: ClusterNow,
}

/// A task with what the page shows of it.
struct ShownTask {
    track: TaskTrack,
    service: Option<ServiceId>,
    phase: Phase,
    is_outdated: bool,
    steps: Steps<(Phase, Option<HostId>)>,
}

/// A service while the run is replayed.
#[derive(Default)]
struct ServiceTrack<'a> {
    name: &'a str,
    /// The specs that it has had, without those that change no task.
    versions: Vec<&'a ServiceSpec>,
    version: usize,
    tasks: Vec<TaskId>,
    counts: [u64; PHASES],
    outdated: u64,
    /// How many tasks should run, with the times of the changes that lie ahead.
    wanted: u64,
    changes: &'a [(SimTime, u64)],
    /// For a job, the progress of its current iteration.
    job: Option<JobProgress>,
    is_global_job: bool,
    /// The first task of that iteration, as an index into `tasks`.
    iteration_start: usize,
    /// True if its update waits for the user.
    is_paused: bool,
    /// True from the start of an update or a rollback until one completes. Swarm starts none if all tasks may stay.
    is_updating: bool,
    steps: Steps<[u64; PHASES]>,
}

impl ServiceTrack<'_> {
    /// True if an update is to replace the task. It stays if only the placement has changed, and its node still meets the
    /// constraints. The recording has no history of nodes, so they are read as they are at its end.
    fn replaces(&self, task: &TaskTrack, view: View<'_>) -> bool {
        if task.version == self.version || !(self.is_updating || self.job.is_some()) {
            return false;
        }
        let (old, new) = (self.versions[task.version], self.versions[self.version]);
        let node = || view.store()?.node(view.node_of_host(task.host?)?);
        let may_stay = only_placement_differs(old, new)
            && node()
                .is_some_and(|node| constraint::node_matches(&new.task.constraints(), node, view.seed()));
        !may_stay
    }

    /// The progress of a job. A global one has a task for each node that takes part.
    fn progress(&self) -> Option<JobProgress> {
        let job = self.job?;
        let open = [Phase::Waits, Phase::Starts, Phase::Runs, Phase::Failed, Phase::Lost]
            .map(|phase| self.counts[phase as usize]);
        // A task is done a moment before the managers count it.
        let total = job.completed.max(self.counts[Phase::Done as usize]) + open.iter().sum::<u64>();
        Some(if self.is_global_job { JobProgress { total, ..job } } else { job })
    }
}

/// A sentence for each service that lacks data at the end, and since when it does.
fn data_troubles(recording: &Recording, locale: Locale) -> Vec<(SimTime, String)> {
    let troubles = data::troubles(recording);
    troubles.iter().map(|trouble| (trouble.since(recording), trouble.verdict(true, locale))).collect()
}

/// The task that a fact is about.
fn task_of(fact: &Fact) -> Option<TaskId> {
    if let Subject::Task(task) = fact.subject() { Some(task) } else { None }
}

impl<'a> Replay<'a> {
    pub(super) fn of(run: &'a Run<'a>, view: &PageView, locale: Locale) -> Self {
        let facts = &run.recording.facts;
        let is_check = |record: &&FactRecord| {
            use sim_core::model::ContainerEvent::{Healthy, Unhealthy};
            matches!(record.fact, Fact::Container { event: Healthy | Unhealthy, .. })
        };
        let checked = facts.iter().filter(is_check).filter_map(|record| task_of(&record.fact)).collect();
        let mut replay = Replay {
            run,
            locale,
            swarm: SwarmTrack::new(run.view.setup(), &view.initial_state, &run.recording.census),
            hosts: Hosts::at_start(run, &view.initial_state),
            services: SortedMap::new(),
            active: SortedSet::new(),
            tasks: SortedMap::new(),
            checked,
            lost: SortedSet::new(),
            cuts: Cuts::default(),
            zones: SortedMap::new(),
            has_swarm: false,
            unchanged_until: SimTime::ZERO,
            edges: edges_of_loops(run),
            headlines: Steps::default(),
            cached_headline: None,
            data_troubles: data_troubles(run.recording, locale),
        };
        replay.load_initial_state(view);
        let troubles = replay.data_troubles.iter().map(|(since, _)| *since);
        replay.edges.extend(troubles.chain(run.recording.horizon()));
        let is_elsewhere = run.recording.recorded_after_log_fork();
        let mut now = SimTime::ZERO;
        let edges = edges_of_loops(run);
        // Every node has facts about its load balancer, and they change nothing here. Neither do details.
        for record in facts
            .iter()
            .filter(|record| !matches!(record.fact, Fact::Backends { .. }) && !record.fact.is_detail())
        {
            if record.time > now {
                replay.instant_over(now);
                let between = edges.range((Bound::Excluded(now), Bound::Excluded(record.time)));
                between.for_each(|edge| replay.instant_over(*edge));
                now = record.time;
            }
            if !is_elsewhere(record) {
                replay.swarm.apply(&record.fact);
                replay.hosts.apply(record);
                replay.apply(record);
                // Facts about tasks change it by their phases.
                if task_of(&record.fact).is_none() {
                    replay.unchanged_until = SimTime::ZERO;
                }
            }
        }
        replay.instant_over(now);
        replay
    }

    /// Adds the managers, services and tasks that the cluster has at the start.
    fn load_initial_state(&mut self, view: &PageView) {
        let setup = self.run.view.setup();
        self.has_swarm =
            setup.start != Start::Empty && setup.hosts.values().any(|host| host.part == SwarmPart::Manager);

        for (id, entry) in self.run.recording.census.services() {
            let changes = self.history(keys::TASKS_DESIRED, id);
            self.services.insert(id, ServiceTrack { name: &entry.name, changes, ..ServiceTrack::default() });
            self.apply_spec(id, SimTime::ZERO);
        }
        let host_of = |node: NodeId| {
            view.initial_state.nodes.iter().find(|known| known.id == node).map(|known| known.host)
        };
        for task in &view.initial_state.tasks {
            let track = TaskTrack::existing(task, task.node.and_then(host_of));
            self.add_task(task.id, track, task.service, SimTime::ZERO);
        }
    }

    /// The changes of a sampled metric of a service.
    fn history(&self, metric: &str, service: ServiceId) -> &'a [(SimTime, u64)] {
        self.run.recording.measurement(metric, service).map_or(&[], |series| &series.history)
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "other facts change nothing that is shown")]
    fn apply(&mut self, record: &FactRecord) {
        match &record.fact {
            _ if let Some(fault) = record.fact.fault() => self.apply_fault(record, fault),
            Fact::Leadership { .. } => self.has_swarm = true,
            Fact::ServiceCreated { service } => self.apply_spec(*service, record.time),
            Fact::ServiceUpdated { service } => {
                // Every update runs a job again.
                if let Some(ServiceTrack { job: Some(job), tasks, iteration_start, .. }) =
                    self.services.get_mut(service)
                {
                    job.completed = 0;
                    job.iteration += 1;
                    *iteration_start = tasks.len();
                }
                self.apply_spec(*service, record.time);
            }
            Fact::ServiceUpdateStatus { service, to, .. } => {
                self.apply_update_status(*service, *to, record.time)
            }
            Fact::TaskCreated { task, service, node, desired, .. } => {
                let host = node.and_then(|node| Some(self.run.recording.census.node(node)?.host));
                let version =
                    service.and_then(|service| self.services.get(&service)).map_or(0, |track| track.version);
                self.add_task(*task, TaskTrack::created(host, *desired, version), *service, record.time);
            }
            fact => {
                let Some(task) = task_of(fact) else { return };
                let has_health_check = self.checked.contains(&task);
                let Some(shown) = self.tasks.get_mut(&task) else { return };
                if let Fact::TaskAssigned { node, .. } = fact {
                    shown.track.host = self.run.recording.census.node(*node).map(|node| node.host);
                }
                shown.track.apply(fact, has_health_check);
                if let Fact::TaskState { to: TaskState::Complete, .. } = fact
                    && let Some(service) = shown.service.and_then(|service| self.services.get_mut(&service))
                    && let Some(job) = &mut service.job
                    && service.tasks.get(service.iteration_start).is_some_and(|first| *first <= task)
                {
                    job.completed += 1;
                    self.unchanged_until = SimTime::ZERO;
                }
                self.refresh(task, record.time);
            }
        }
    }

    /// Updates which zones and hosts are cut off, if a fault changes that.
    fn apply_fault(&mut self, record: &FactRecord, fault: &Fault) {
        let setup = self.run.view.setup();
        if !self.cuts.apply(fault, setup) {
            return;
        }
        let cut = self.cuts.places();
        let names = self.run.recording.census.names();
        for zone in setup.zones.ids().map(Place::Zone) {
            let text = cut.get(&zone).map_or_else(String::new, |others| cut_off(others, names, self.locale));
            self.zones.entry(zone).or_default().set(record.time, text);
        }
        for host in setup.hosts.ids() {
            let text = cut.get(&Place::Host(host)).map(|others| cut_off(others, names, self.locale));
            if self.hosts.tracks[&host].cut_off != text {
                self.hosts.touch(host).cut_off = text;
            }
        }
    }

    /// Records the spec that a service has at `now`.
    fn apply_spec(&mut self, id: ServiceId, now: SimTime) {
        let Some(service) = self.services.get_mut(&id) else { return };
        self.active.insert((SimTime::ZERO, id));
        let Existence::Present(spec) = self.run.recording.specs.at(service.name, now) else { return };
        if let ServiceMode::ReplicatedJob { total_completions, .. } = spec.mode {
            service.job.get_or_insert_default().total = total_completions;
        } else if spec.mode == ServiceMode::GlobalJob {
            service.job.get_or_insert_default();
            service.is_global_job = true;
        }
        let version = version_of(spec, &mut service.versions);
        if version != service.version {
            service.version = version;
            for task in service.tasks.clone() {
                self.refresh(task, now);
            }
        }
    }

    /// Records whether a service is being updated. A new spec clears the status for a moment, which ends no update.
    fn apply_update_status(&mut self, id: ServiceId, status: Option<UpdateState>, now: SimTime) {
        let Some(service) = self.services.get_mut(&id) else { return };
        service.is_paused = matches!(status, Some(UpdateState::Paused | UpdateState::RollbackPaused));
        let is_updating = status.map_or(service.is_updating, |status| {
            !matches!(status, UpdateState::Completed | UpdateState::RollbackCompleted)
        });
        if is_updating != service.is_updating {
            service.is_updating = is_updating;
            for task in service.tasks.clone() {
                self.refresh(task, now);
            }
        }
    }

    fn add_task(&mut self, task: TaskId, track: TaskTrack, service: Option<ServiceId>, now: SimTime) {
        let shown =
            ShownTask { track, service, phase: Phase::Gone, is_outdated: false, steps: Steps::default() };
        self.tasks.insert(task, shown);
        if let Some(service) = service.and_then(|service| self.services.get_mut(&service)) {
            service.tasks.push(task);
            service.counts[Phase::Gone as usize] += 1;
        }
        self.refresh(task, now);
    }

    /// Recomputes the phase of a task, and updates its history and the counts of its service.
    fn refresh(&mut self, id: TaskId, now: SimTime) {
        let task = self.tasks.get_mut(&id).expect("only known tasks are refreshed");
        let mut service = task.service.and_then(|service| self.services.get_mut(&service));
        let is_outdated = task.track.is_up()
            && service.as_ref().is_some_and(|service| service.replaces(&task.track, self.run.view));
        let phase = task.track.phase(is_outdated);
        let is_outdated = is_outdated && phase == Phase::Leaves;
        if task.steps.last() == Some(&(phase, task.track.host)) && is_outdated == task.is_outdated {
            return;
        }
        self.unchanged_until = SimTime::ZERO;
        self.active.extend(task.service.filter(|_| service.is_some()).map(|id| (SimTime::ZERO, id)));
        if let Some(service) = &mut service {
            service.counts[task.phase as usize] -= 1;
            service.counts[phase as usize] += 1;
            service.outdated = service.outdated + u64::from(is_outdated) - u64::from(task.is_outdated);
        }
        if phase == Phase::Lost {
            self.lost.insert(id);
        } else {
            self.lost.remove(&id);
        }
        task.phase = phase;
        task.is_outdated = is_outdated;
        task.steps.set(now, (phase, task.track.host));
    }

    /// Records the state of hosts and services, and the headline, after the last fact of an instant.
    fn instant_over(&mut self, now: SimTime) {
        if now < self.unchanged_until {
            return;
        }
        for host in std::mem::take(&mut self.hosts.touched) {
            let host = self.hosts.tracks.get_mut(&host).expect("all hosts are known");
            let line = host.line(self.locale);
            host.lines.set(now, line);
        }
        let active = self.advance_services(now);
        self.unchanged_until = self.next_change(&active, now);
        let situation = self.situation(active, now);
        let headline = self.headline(situation, now);
        self.headlines.set(now, headline);
    }

    /// Records the numbers of the services that are active at `now`, and returns their ids. A service that neither has
    /// nor wants tasks then rests until its wanted number changes.
    fn advance_services(&mut self, now: SimTime) -> SortedSet<ServiceId> {
        let mut active = SortedSet::new();
        while self.active.first().is_some_and(|(since, _)| *since <= now) {
            active.extend(self.active.pop_first().map(|(_, id)| id));
        }
        for id in &active {
            let service = self.services.get_mut(id).expect("only known services are active");
            while let [(since, wanted), ahead @ ..] = service.changes
                && *since <= now
            {
                service.wanted = *wanted;
                service.changes = ahead;
            }
            let mut numbers = [service.wanted; PHASES];
            numbers[1..].copy_from_slice(&service.counts[..PHASES - 1]);
            service.steps.set(now, numbers);
            let has_tasks = service.counts[..Phase::Gone as usize].iter().any(|count| *count > 0);
            let next = match service.wanted > 0 || has_tasks || service.job.is_some() {
                true => Some(SimTime::ZERO),
                false => service.changes.first().map(|(since, _)| *since),
            };
            self.active.extend(next.map(|next| (next, *id)));
        }
        active
    }

    /// The next time at which something that is shown can change without a fact.
    fn next_change(&self, active: &SortedSet<ServiceId>, now: SimTime) -> SimTime {
        let wanted = active.iter().filter_map(|id| Some(self.services[id].changes.first()?.0));
        let wakes = self.active.range((now, ServiceId::from_index(0))..).next().map(|(since, _)| *since);
        let edge = self.edges.range(now..).next().copied();
        wanted.chain(wakes).chain(edge).min().unwrap_or(self.run.recording.ended)
    }

    fn situation(&self, active: SortedSet<ServiceId>, now: SimTime) -> Situation<'a> {
        let unnoticed = self.services_with_unnoticed_loss();
        let mut looping = Vec::new();
        let mut services = Vec::with_capacity(active.len());
        for id in active {
            let service = &self.services[&id];
            if self.run.recording.repetitions().covers(id, now) {
                looping.push(service.name);
                continue;
            }
            services.push(ServiceNow {
                name: service.name,
                wanted: service.wanted,
                counts: service.counts,
                outdated: service.outdated,
                is_unnoticed: unnoticed.contains(&id),
                is_paused: service.is_paused,
                job: service.progress().filter(|_| self.swarm.has_service(id)),
            });
        }
        let cluster = self.cluster(&services);
        Situation { looping, services, cluster }
    }

    /// The services that have lost a task on a host which the managers still list as Ready.
    fn services_with_unnoticed_loss(&self) -> SortedSet<ServiceId> {
        let mut unnoticed = SortedSet::new();
        for task in &self.lost {
            let task = &self.tasks[task];
            let host = task.track.host.and_then(|host| self.hosts.tracks.get(&host));
            if host.is_some_and(HostTrack::is_unnoticed) {
                unnoticed.extend(task.service);
            }
        }
        unnoticed
    }

    /// The headline for a situation, followed by a sentence on lost data. For a time that the recording has forgotten,
    /// it only says so.
    fn headline(&mut self, situation: Situation<'a>, now: SimTime) -> String {
        self.cached_headline.take_if(|(before, _)| *before != situation);
        let (_, text) = self.cached_headline.get_or_insert_with(|| {
            let text = headline_beside_loops(
                &situation.looping,
                &situation.services,
                &situation.cluster,
                self.locale,
            );
            (situation, text)
        });
        let mut text = text.clone();
        if let Some((_, sentence)) = self.data_troubles.iter().find(|(since, _)| *since <= now) {
            text = format!("{text} {sentence}");
        }
        let is_forgotten = self.run.recording.horizon().is_some_and(|horizon| now < horizon);
        if is_forgotten { forgotten(self.run.recording, self.locale).unwrap_or(text) } else { text }
    }

    fn cluster(&self, services: &[ServiceNow<'_>]) -> ClusterNow {
        let names = self.run.recording.census.names();
        let Hosts { tracks, members, .. } = &self.hosts;
        let is_down = |host: &HostId| matches!(tracks[host].engine, Engine::NoPower | Engine::Down);
        let running = members.iter().filter(|host| !is_down(host)).count();
        let down = tracks.keys().filter(|host| is_down(host));
        let is_idle = !services.iter().any(ServiceNow::is_busy);
        ClusterNow {
            swarm: self.swarm.now(),
            idle: if is_idle { self.swarm.services() } else { Vec::new() },
            asked_for: if is_idle { self.swarm.asked_for() } else { Vec::new() },
            lacks_majority: self.has_swarm && running * 2 <= members.len() && !members.is_empty(),
            down: down.map(|host| names.host(*host).to_owned()).collect(),
            lacks_leader: self.has_swarm && tracks.values().all(|host| host.leads_term().is_none()),
            has_noticed_a_loss: tracks
                .values()
                .any(|host| host.status == Some(sim_core::model::NodeState::Down)),
            cut_off: self.cuts.worst(self.run.view.setup(), names, self.locale),
        }
    }
}
