//! The side of Swarm, from its recording.
mod stopping;

use sim_core::Recording;
use sim_core::kernel::{SimDuration, SimTime, SortedMap, SortedSet};
use sim_core::metrics::{Label, keys};
use sim_core::model::details::ErrorKind;
use sim_core::model::setup::{Start, SwarmPart};
use sim_core::model::spec::DEFAULT_RESTART_DELAY;
use sim_core::model::{
    BackendEvent, CommandId, ContainerEvent, Fact, FactRecord, FailureCause, Fault, HostId, NodeId,
    NodeState, ServiceId, ServiceMode, ServiceSpec, Setup, TaskId, TaskSpec, TaskState, TrafficId,
    UpdateState,
};
use sim_core::record::Existence;

use super::{ServiceRun, Side, SourceRun, Update};
use crate::translation::Translation;
use crate::words::{EXITS, IS, NO_ENTRY, PULLS, STOPS_WITH_HOST, Sentence, Verb, Weight, span};

/// The reason that ends a sentence about lost requests, with its colon.
fn reason_of(cause: FailureCause) -> &'static str {
    match cause {
        // The lines about the node say it.
        FailureCause::BlackHole => "",
        FailureCause::Refused => ": they are refused",
        FailureCause::Reset => ": their task ends before its answer",
        FailureCause::Timeout => ": their task does not answer",
        FailureCause::EntryDown => NO_ENTRY,
        FailureCause::Unresolved => ": the name does not resolve",
    }
}

/// The times from which the swarm has no leader for longer than an election takes.
fn without_leader(setup: &Setup, recording: &Recording) -> Vec<SimTime> {
    const ELECTION_MAX: SimDuration = SimDuration::from_secs(30);
    let first_manager =
        setup.hosts.iter().find(|(_, host)| host.part == SwarmPart::Manager).map(|(id, _)| id);
    let mut leader = first_manager.filter(|_| setup.start == Start::Settled);
    let mut leaderless_since = None;
    let mut times = Vec::new();
    for record in &recording.facts {
        let stops_leader = record.fact.fault().is_some_and(|fault| {
            let stops = matches!(
                fault,
                Fault::Crash { .. }
                    | Fault::LoseDisk { .. }
                    | Fault::Kill { .. }
                    | Fault::Stop { .. }
                    | Fault::Shutdown { .. }
            );
            stops && leader.is_some_and(|host| fault.hosts().contains(&host))
        });
        if let Fact::Leadership { host, active: true } = record.fact {
            leader = Some(host);
            times.extend(leaderless_since.take().filter(|since| record.time.since(*since) > ELECTION_MAX));
        } else if stops_leader || matches!(record.fact, Fact::Leadership { host, .. } if leader == Some(host))
        {
            leader = None;
            leaderless_since = Some(record.time);
        }
    }
    times.extend(leaderless_since.filter(|since| recording.ended.since(*since) > ELECTION_MAX));
    times
}

/// The first time from `start` on at which a service lacks no replica.
fn first_whole_from(run: &ServiceRun, start: SimTime) -> Option<SimTime> {
    // A global service does not wait for the replica of a lost node.
    let is_whole = |time: &SimTime| run.lost.at(*time) == 0 || run.serving.at(*time) >= run.desired.at(*time);
    let changes = [&run.lost, &run.serving, &run.desired].into_iter().flat_map(|series| &series.0);
    let later = changes.map(|(since, _)| *since).filter(|since| *since > start);
    later.chain([start]).filter(is_whole).min()
}

/// Builds a [`Side`] by replaying the facts of a recording in order.
struct Reader<'a> {
    setup: &'a Setup,
    recording: &'a Recording,
    translation: &'a Translation,
    side: Side,
    /// The tasks whose container runs, each with whether it has been signalled.
    running: SortedMap<TaskId, bool>,
    ended: SortedSet<TaskId>,
    /// The tasks whose container was lost with its host, and to which requests may still be sent.
    lost: SortedSet<TaskId>,
    /// The lost tasks of replicated jobs that the managers still count on, by host.
    lost_jobs: SortedMap<HostId, SortedSet<TaskId>>,
    /// When the latest task of each service has become Running and listens.
    last_running: SortedMap<ServiceId, SimTime>,
    /// For the latest update of each service: what its tasks are made from, and the last task before it.
    updates: SortedMap<ServiceId, (&'a TaskSpec, Option<TaskId>)>,
    last_created: Option<TaskId>,
    has_had_leader: bool,
}

impl Side {
    pub(crate) fn of_swarm(setup: &Setup, recording: &Recording, translation: &Translation) -> Self {
        let mut reader = Reader {
            setup,
            recording,
            translation,
            side: Side { ended: recording.ended, ..Side::default() },
            running: SortedMap::new(),
            ended: SortedSet::new(),
            lost: SortedSet::new(),
            lost_jobs: SortedMap::new(),
            last_running: SortedMap::new(),
            updates: SortedMap::new(),
            last_created: None,
            has_had_leader: setup.start != Start::Empty,
        };
        reader.read_series();
        stopping::discount(&mut reader.side, setup, recording);
        reader.count_initial_containers(setup);
        for record in &recording.facts {
            if let Fact::Traffic { traffic } = record.fact {
                reader.read_source(setup, traffic, record.time);
            } else if let Some(sentence) = reader.read(record) {
                reader.side.events.push((record.time, sentence));
            }
        }
        reader.complete_cleared_updates();
        let times = without_leader(setup, recording).into_iter();
        let sentence = Sentence::new("the swarm", super::HAS, " no leader, and nothing is reconciled");
        reader.side.events.extend(times.map(|time| (time, sentence.clone())));
        reader.side.finish(&|host| recording.census.names().host(HostId(host as u32)).to_owned())
    }
}

impl<'a> Reader<'a> {
    /// Sums up the requests of a source that `began` to send.
    fn read_source(&mut self, input: &Setup, id: TrafficId, began: SimTime) {
        let Some(source) = input.traffic.get(id.0 as usize) else { return };
        let Some(tally) = self.recording.tallies.get(id.0 as usize) else { return };
        let first = SimTime::from_secs(self.translation.counted_from.get(&source.name).copied().unwrap_or(0));
        let mut run =
            SourceRun { service: source.service.clone(), ends: began + source.lasts, ..SourceRun::default() };
        for (time, counts) in tally.seconds().filter(|(time, _)| *time >= first) {
            run.sent += counts.sent;
            if counts.failed() > 0 {
                let second = time.since(SimTime::ZERO).as_secs();
                run.lost.insert(second, counts.failed());
                for cause in FailureCause::ALL {
                    run.reasons.insert((second, reason_of(cause)), counts.failed_by(cause));
                }
            }
        }
        self.side.sources.insert(source.name.clone(), run);
    }

    /// Copies the desired, serving and lost replicas of each service from the metrics of the recording.
    fn read_series(&mut self) {
        for measurement in &self.recording.measurements {
            let [Label::Service(id)] = measurement.labels[..] else { continue };
            let Some(service) = self.recording.census.service(id) else { continue };
            let run = self.side.service(&service.name);
            run.is_job = service.mode.is_job() || self.translation.run_once.contains(&service.name);
            let series = match measurement.kind().name {
                keys::TASKS_DESIRED => &mut run.desired,
                keys::REPLICAS_SERVING => &mut run.serving,
                keys::REPLICAS_LOST => &mut run.lost,
                _ => continue,
            };
            // A service that takes the name of a removed one continues its series.
            let began = measurement.history.first().map_or(SimTime::FAR_FUTURE, |(time, _)| *time);
            series.0.retain(|(time, _)| *time < began);
            measurement.history.iter().for_each(|(time, value)| series.set(*time, *value));
        }
    }

    /// Counts the containers that run from the start.
    fn count_initial_containers(&mut self, setup: &Setup) {
        let created = |record: &FactRecord| {
            if let Fact::TaskCreated { task, .. } = record.fact { Some(task) } else { None }
        };
        let first_new = self.recording.facts.iter().find_map(created);
        for service in &setup.initial.existing.services {
            let run = self.side.service(&service.create.spec.annotations.name);
            for task in service.tasks.iter().filter(|task| task.state == TaskState::Running) {
                run.count_container(SimTime::ZERO, task.host.0 as usize, true);
                run.count_existing(SimTime::ZERO, true);
                run.created += 1;
                run.starts += 1;
            }
        }
        let old =
            self.recording.census.tasks().take_while(|(id, _)| first_new.is_none_or(|first| *id < first));
        for (id, task) in old {
            self.last_created = Some(id);
            if task.state.is_terminal() && task.ended.is_none() {
                self.ended.insert(id);
            } else {
                self.running.insert(id, false);
            }
        }
    }

    fn run_of(&mut self, task: TaskId) -> Option<&mut ServiceRun> {
        let census = &self.recording.census;
        Some(self.side.service(&census.service(census.task(task)?.service?)?.name))
    }

    fn spec(&self, service: ServiceId, time: SimTime) -> Option<&'a ServiceSpec> {
        let recording = self.recording;
        let Existence::Present(spec) = recording.specs.at(&recording.census.service(service)?.name, time)
        else {
            return None;
        };
        Some(spec)
    }

    /// Updates the counts with one fact, and returns the sentence to add to the story, if any.
    #[expect(clippy::wildcard_enum_match_arm, reason = "the story leaves most facts out")]
    fn read(&mut self, record: &FactRecord) -> Option<Sentence> {
        let census = &self.recording.census;
        let time = record.time;
        match &record.fact {
            Fact::Container { task, host, event } => self.container(time, *task, *host, *event),
            Fact::TaskCreated { task, service, desired, .. } => {
                self.last_created = Some(*task);
                self.created(record, *task, (*service)?, *desired)
            }
            Fact::TaskState { task, to, err, .. } => self.task_state(time, *task, *to, err),
            _ if census.is_elsewhere(record) => None,
            Fact::TaskRemoved { task } => self.task_state(time, *task, TaskState::Shutdown, ""),
            Fact::ServiceUpdateStatus { service, to, .. } => self.update(time, *service, (*to)?),
            Fact::NodeStatus { node, from, to, .. } => {
                self.report_node_status(record, *node, *from, *to);
                None
            }
            Fact::Leadership { host, active: true }
                if std::mem::replace(&mut self.has_had_leader, true) && time > SimTime::ZERO =>
            {
                let fault = self.recording.fault_behind(record.id).map(|origin| &*origin.kind);
                let is_loss =
                    matches!(fault, Some(Fault::Crash { .. } | Fault::Kill { .. } | Fault::Cut { .. }));
                let rule = if is_loss { ": managers wait 10 to 20 s for a leader" } else { "" };
                Some(
                    Sentence::new(census.names().host(*host), IS, format!(" elected{rule}"))
                        .with_weight(Weight::Helpful),
                )
            }
            Fact::Backends { event: BackendEvent::Removed | BackendEvent::Disabled, tasks, .. } => {
                let task = tasks.iter().find(|task| self.lost.remove(task))?;
                let host = census.node_name(census.task(*task)?.node?);
                Some(Sentence::new(host, IS, " dropped from the mesh by gossip").with_weight(Weight::Helpful))
            }
            Fact::Answer { command, .. } if self.translation.commands.contains(command) => {
                self.command_failure(*command)
            }
            _ => None,
        }
    }

    /// Adds a sentence to the story if a node goes Down or comes back.
    fn report_node_status(&mut self, record: &FactRecord, node: NodeId, from: NodeState, to: NodeState) {
        let recording = self.recording;
        let is_by_command = || {
            let origin = recording.origins.nearest(record.id).and_then(|origin| recording.fact(origin));
            origin.is_some_and(|origin| matches!(origin.fact, Fact::Command { .. }))
        };
        let rest = match (from, to) {
            (_, NodeState::Down) if is_by_command() => " Down",
            (NodeState::Ready, NodeState::Down) => " Down: three heartbeats missed",
            (_, NodeState::Down) => " Down: no session with the leader",
            (NodeState::Down, NodeState::Ready) => " Ready",
            _ => return,
        };
        let weight = if to == NodeState::Ready { Weight::Minor } else { Weight::Main };
        let sentence = Sentence::new(recording.census.node_name(node), IS, rest).with_weight(weight);
        self.side.events.push((record.time, sentence));
        if to == NodeState::Down {
            self.report_waiting_jobs(record.time, node);
        }
    }

    /// A sentence for a command that has changed nothing because the managers could not serve it.
    fn command_failure(&self, command: CommandId) -> Option<Sentence> {
        let details = self.recording.command_details(command);
        let error = details.errors.iter().find(|error| {
            matches!(error.kind, ErrorKind::Unavailable | ErrorKind::TimedOut | ErrorKind::Other)
        })?;
        let reason = error.description.split(". ").next().unwrap_or_default();
        details
            .changes
            .is_empty()
            .then(|| Sentence::new("a command", Verb("fails", "fail"), format!(": {reason}")))
    }

    /// Swarm replaces the task of a job only when that has ended, and on a lost node it cannot end.
    fn report_waiting_jobs(&mut self, time: SimTime, node: NodeId) {
        let census = &self.recording.census;
        let rest = " not replaced: a job waits up to 24 h for a Down node";
        let tasks =
            census.node(node).and_then(|node| self.lost_jobs.remove(&node.host)).into_iter().flatten();
        self.side.events.extend(tasks.map(|task| (time, Sentence::new(census.task_name(task), IS, rest))));
    }

    fn container(
        &mut self,
        time: SimTime,
        task: TaskId,
        host: HostId,
        event: ContainerEvent,
    ) -> Option<Sentence> {
        let census = &self.recording.census;
        let say = |verb, rest: &str| Some(Sentence::new(census.task_name(task), verb, rest));
        let minor = |sentence: Sentence| sentence.with_weight(Weight::Minor);
        match event {
            ContainerEvent::Started => {
                let service = census.task(task)?.service?;
                if let Some(spec) = self.spec(service, time) {
                    let profile = self.setup.images.profile(&spec.task.container.image, host);
                    self.serves_from(service, time + profile.server.listens_after);
                }
                let is_new = self.running.insert(task, false).is_none();
                let run = self.run_of(task).filter(|_| is_new)?;
                run.starts += 1;
                run.count_container(time, host.0 as usize, true);
                None
            }
            ContainerEvent::StopSignal => {
                let was_signalled = std::mem::replace(self.running.get_mut(&task)?, true);
                say(IS, " stopped").filter(|_| !was_signalled).map(minor)
            }
            ContainerEvent::Unhealthy => {
                *self.running.get_mut(&task)? = true;
                say(Verb("fails its health check", "fail their health check"), "")
            }
            ContainerEvent::Exited { code } => {
                let was_signalled = self.running.remove(&task)?;
                let run = self.run_of(task)?;
                run.count_container(time, host.0 as usize, false);
                run.completions += u64::from(code == 0 && !was_signalled);
                say(EXITS, &format!(" with code {code}")).filter(|_| !was_signalled)
            }
            ContainerEvent::Lost => {
                self.running.remove(&task)?;
                self.run_of(task)?.count_container(time, host.0 as usize, false);
                self.lost.insert(task);
                if matches!(
                    census.service(census.task(task)?.service?)?.mode,
                    ServiceMode::ReplicatedJob { .. }
                ) {
                    self.lost_jobs.entry(host).or_default().insert(task);
                }
                say(STOPS_WITH_HOST, "").map(minor)
            }
            ContainerEvent::Pulling => {
                self.run_of(task)?.last_pull = Some(time);
                say(PULLS, "").map(minor)
            }
            ContainerEvent::Pulled
            | ContainerEvent::Created
            | ContainerEvent::Healthy
            | ContainerEvent::Killed
            | ContainerEvent::Unmanaged => None,
        }
    }

    /// Counts a new task. It has a sentence unless it belongs to the first deployment or to an update.
    fn created(
        &mut self,
        record: &FactRecord,
        task: TaskId,
        service: ServiceId,
        desired: TaskState,
    ) -> Option<Sentence> {
        let time = record.time;
        let run = self.run_of(task)?;
        run.created += 1;
        run.count_existing(time, true);
        if run.starts == 0 || run.update_began().is_some() {
            return None;
        }
        let name = self.recording.census.task_name(task);
        if desired != TaskState::Ready {
            return Some(Sentence::new(name, IS, " created").with_weight(Weight::Minor));
        }
        let policy = self.spec(service, time)?.task.restart;
        let delay = policy.and_then(|policy| policy.delay).unwrap_or(DEFAULT_RESTART_DELAY);
        // The tasks of a drained node are replaced without the delay.
        let cause = self.recording.fact(record.cause).map(|cause| &cause.fact);
        let waits = !delay.is_zero() && !matches!(cause, Some(Fact::NodeAvailability { .. }));
        let wait = if waits { format!(": restart delay of {}", span(delay)) } else { String::new() };
        Some(Sentence::new(name, IS, format!(" replaced{wait}")).with_weight(Weight::Helpful))
    }

    /// Counts a change of a task's state. It has a sentence if the task is Pending or rejected with an error.
    fn task_state(&mut self, time: SimTime, task: TaskId, state: TaskState, error: &str) -> Option<Sentence> {
        let census = &self.recording.census;
        if state.is_terminal() && self.ended.insert(task) {
            self.lost_jobs.values_mut().for_each(|tasks| _ = tasks.remove(&task));
            self.run_of(task)?.count_existing(time, false);
        }
        if state == TaskState::Running {
            self.serves_from(census.task(task)?.service?, time);
        }
        let word = if state == TaskState::Pending {
            "Pending"
        } else if state == TaskState::Rejected {
            "rejected"
        } else {
            return None;
        };
        // A successor often waits until its predecessor has made room.
        let is_temporary = state == TaskState::Pending && census.task(task)?.has_run;
        let weight = if is_temporary { Weight::Helpful } else { Weight::Main };
        (!error.is_empty()).then(|| {
            Sentence::new(census.task_name(task), IS, format!(" {word}: {error}")).with_weight(weight)
        })
    }

    /// A change during the last step of an update clears its status. It is complete all the same if no old task is left.
    fn complete_cleared_updates(&mut self) {
        let census = &self.recording.census;
        let mut oldest = SortedMap::new();
        for task in self.running.keys() {
            oldest.entry(census.task(*task).and_then(|entry| entry.service)).or_insert(*task);
        }
        for (service, (_, last_old)) in std::mem::take(&mut self.updates) {
            let is_cleared = census.service(service).is_some_and(|entry| entry.update.is_none());
            if is_cleared && oldest.get(&Some(service)).is_some_and(|task| Some(*task) > last_old) {
                self.update(self.recording.ended, service, UpdateState::Completed);
            }
        }
    }

    /// Notes that a task of `service` does not serve before `time`.
    fn serves_from(&mut self, service: ServiceId, time: SimTime) {
        let latest = self.last_running.entry(service).or_default();
        *latest = time.max(*latest);
    }

    /// Begins or ends the update of a service when its status changes to `state`.
    fn update(&mut self, time: SimTime, service: ServiceId, state: UpdateState) -> Option<Sentence> {
        let spec = self.spec(service, time)?;
        let served = self.last_running.get(&service).copied();
        let name = &spec.annotations.name;
        let update = spec.update.unwrap_or_default();
        let run = self.side.service(name);
        let (verb, rest) = match state {
            UpdateState::Updating => {
                // Any change of a service, such as its scale, makes Swarm begin again. That is still the same update.
                if run.update_began().is_some()
                    && self.updates.get(&service).is_some_and(|(task, _)| **task == *spec.task)
                {
                    return None;
                }
                self.updates.insert(service, (&spec.task, self.last_created));
                run.begin_update(time);
                let at_once =
                    if update.parallelism == 0 { "all".to_owned() } else { update.parallelism.to_string() };
                (IS, format!(" updated: {at_once} at a time, {}", update.order.name()))
            }
            UpdateState::Completed => {
                let began = run.update_began()?;
                // Swarm calls an update complete whether its programs serve or not.
                let listens = served.unwrap_or(began).max(began);
                let served = first_whole_from(run, listens)?;
                if served > self.recording.ended {
                    return None;
                }
                run.end_update(served, Update::Took(served.since(began)));
                self.side.events.push((served, Sentence::new(name, super::HAS, " only new replicas")));
                return None;
            }
            UpdateState::Paused | UpdateState::RollbackPaused => {
                run.end_update(time, Update::Paused);
                (Verb("pauses", "pause"), ": a new task has failed".to_owned())
            }
            UpdateState::RollbackStarted => {
                // The rollback of a scale does not update any task.
                let before = self.recording.specs.until(name, time).rev().find(|earlier| *earlier != spec);
                if before.is_some_and(|earlier| earlier.task == spec.task && earlier.mode != spec.mode) {
                    return None;
                }
                self.updates.remove(&service);
                run.begin_update(time);
                (IS, " rolled back".to_owned())
            }
            UpdateState::RollbackCompleted => {
                run.update_began()?;
                run.end_update(time, Update::RolledBack);
                (super::HAS, " completed the rollback".to_owned())
            }
        };
        let weight = if state == UpdateState::Updating { Weight::Helpful } else { Weight::Main };
        Some(Sentence::new(name, verb, rest).with_weight(weight))
    }
}
