//! Follows the data of each replica from one task to the next, and knows who has a copy open (spec volumes 3, 4).
use std::sync::Arc;

use super::uses::DataUse;
use super::{VolumeSite, Volumes};
use crate::kernel::{SimTime, SortedMap};
use crate::model::setup::{DataBehaviour, DataVersion, Exit, SecondWriter, image_name};
use crate::model::{DataCertainty, DataCopy, DataEvent, DataState, HostId, LeftCopy, Setup, Task, TaskId};

/// One set of data of one replica. It goes by the name of the service, because volumes outlive services.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct ReplicaKey {
    pub(super) service: Arc<str>,
    pub(super) member: Member,
    pub(super) set: DataSet,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Member {
    Slot(u32),
    /// Of a global service.
    Host(HostId),
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum DataSet {
    /// By its position among the paths of the image, which a new version may move.
    OfImage(usize),
    /// By the target of its mount.
    Mount(Arc<str>),
}

/// The history of one set of data.
#[derive(Clone, Debug)]
pub(super) struct Replica {
    certainty: DataCertainty,
    latest: Holding,
    /// The tasks that have it open, oldest first.
    open: Vec<Holding>,
    /// The other copies that it has had, oldest first.
    left: Vec<DataCopy>,
}

/// A task with its copy.
#[derive(Clone, Debug)]
struct Holding {
    task: TaskId,
    copy: DataCopy,
    state: DataState,
}

/// What is known about the files in a copy.
#[derive(Clone, Debug, Default)]
pub(super) struct Content {
    /// The last writer of each service.
    writers: SortedMap<Arc<str>, Writer>,
    /// The programs that have it open and mind a second writer, each with its service and its image.
    holders: SortedMap<TaskId, (Arc<str>, Arc<str>)>,
    /// The image that wrote last, among those that describe their data.
    format: Option<(Arc<str>, Option<DataVersion>)>,
    is_damaged: bool,
}

#[derive(Clone, Debug)]
struct Writer {
    task: TaskId,
    replica: ReplicaKey,
    /// When it started or ended, whichever was last.
    until: SimTime,
    /// True if several replicas of the service have written to the copy.
    has_siblings: bool,
}

/// The start of a program. If it ends before it is ready, it has written nothing that matters.
#[derive(Clone, Debug)]
pub(super) struct Start {
    ready_at: SimTime,
    replaced: Vec<Replaced>,
}

/// What was known about one set of data before a program opened it.
#[derive(Clone, Debug)]
struct Replaced {
    data: DataUse,
    latest: Option<Holding>,
    writer: Option<Writer>,
    format: Option<(Arc<str>, Option<DataVersion>)>,
}

/// One set of data of a replica, as it is now.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct ReplicaData<'a> {
    /// The name of its service.
    pub service: &'a str,
    /// The latest task that has written to it.
    pub task: TaskId,
    /// The copy of the data that `task` has.
    pub copy: &'a DataCopy,
    /// What has become of the data.
    pub state: DataState,
    /// The copies of earlier tasks that still exist, oldest first.
    pub left: Vec<&'a DataCopy>,
    /// How sure it is that the data matters.
    pub certainty: DataCertainty,
}

impl Volumes {
    /// The data of all replicas, by the name of their service.
    pub fn replicas(&self) -> impl Iterator<Item = ReplicaData<'_>> {
        self.replicas.iter().map(|(key, replica)| self.described(key, replica))
    }

    /// The data of the replicas of all services that have had this name.
    pub fn replicas_of<'a>(&'a self, service: &'a str) -> impl Iterator<Item = ReplicaData<'a>> {
        let first = ReplicaKey { service: service.into(), member: Member::Slot(0), set: DataSet::OfImage(0) };
        let of_service = self.replicas.range(first..).take_while(move |(key, _)| *key.service == *service);
        of_service.map(|(key, replica)| self.described(key, replica))
    }

    /// The worst that has become of the data of a service. `None` if no task of it has had data.
    #[must_use]
    pub fn state_of(&self, service: &str) -> Option<DataState> {
        self.replicas_of(service).map(|replica| replica.state).max()
    }

    fn described<'a>(&'a self, key: &'a ReplicaKey, replica: &'a Replica) -> ReplicaData<'a> {
        let Holding { task, copy, state } = &replica.latest;
        let state = match self.contents.get(copy) {
            None => DataState::Destroyed,
            Some(content) if content.is_damaged => DataState::Damaged,
            Some(_) => *state,
        };
        let left =
            replica.left.iter().filter(|left| *left != copy && self.contents.contains_key(*left)).collect();
        ReplicaData { service: &key.service, task: *task, copy, state, left, certainty: replica.certainty }
    }

    /// The process of a container opens its data. Returns how it ends if it cannot. One that was running before the run always can.
    pub(crate) fn open(&mut self, task: &Task, was_running: bool, site: VolumeSite<'_>) -> Option<Exit> {
        let uses = self.containers.get(&task.id)?.uses.clone();
        let behaviour = site.setup.data_or_variables_of(&task.spec.container.image);
        let program = |data: &DataUse| behaviour.filter(|_| data.certainty == Some(DataCertainty::Declared));
        for data in uses.iter().filter(|_| !was_running) {
            if let Some(behaviour) = program(data)
                && let Some(event) = self.obstacle(task, data, behaviour)
            {
                self.note(site.now, DataCertainty::Declared, task.id, &data.copy, event);
                return Some(behaviour.exit);
            }
        }
        if let Some(behaviour) = behaviour.filter(|_| !was_running)
            && let Some(variable) = behaviour.missing_variable(&task.spec.container)
            && !uses.iter().any(|data| {
                (behaviour.paths.is_empty() || program(data).is_some())
                    && self.contents.contains_key(&data.copy)
            })
        {
            let copy =
                uses.first().map_or(self.containers.get(&task.id)?.copy_at("/"), |data| data.copy.clone());
            self.note(
                site.now,
                DataCertainty::Declared,
                task.id,
                &copy,
                DataEvent::VariableMissing { variable: variable.into() },
            );
            return Some(behaviour.exit);
        }
        if !was_running {
            self.remember_start(task, &uses, site);
        }
        for data in &uses {
            if let Some(certainty) = data.certainty {
                if !was_running {
                    self.note_other_writer(task, data, program(data), (certainty, site.now));
                }
                self.follow(task.id, data, certainty, site.now);
            }
            self.write(task, data, program(data), site.now);
        }
        self.containers.get_mut(&task.id)?.is_open = true;
        None
    }

    /// How a program ends that has just opened its data, if its predecessor has that open too.
    pub(crate) fn end_after_overlap(&mut self, task: &Task, site: VolumeSite<'_>) -> Option<Exit> {
        let exit = site.setup.data_or_variables_of(&task.spec.container.image)?.after_overlap?;
        let data = self
            .containers
            .get(&task.id)?
            .uses
            .iter()
            .find(|data| data.certainty == Some(DataCertainty::Declared))?;
        let open = &self.replicas.get(&data.replica)?.open;
        let copy = open.iter().find(|other| other.task != task.id && other.copy == data.copy)?.copy.clone();
        self.note(site.now, DataCertainty::Declared, task.id, &copy, DataEvent::LockFileLost);
        Some(exit)
    }

    /// Opens and fills the copies of a task from before the run, without making them those of its replica.
    pub(crate) fn fill(&mut self, task: &Task, setup: &Setup) {
        let Some(container) = self.containers.get_mut(&task.id) else { return };
        container.is_open = true;
        for data in container.uses.clone() {
            let behaviour = setup.data_or_variables_of(&task.spec.container.image);
            self.write(
                task,
                &data,
                behaviour.filter(|_| data.certainty == Some(DataCertainty::Declared)),
                SimTime::ZERO,
            );
        }
    }

    fn remember_start(&mut self, task: &Task, uses: &[DataUse], site: VolumeSite<'_>) {
        let replaced = |data: &DataUse| {
            let content = self.contents.get(&data.copy);
            Replaced {
                data: data.clone(),
                latest: self.replicas.get(&data.replica).map(|replica| replica.latest.clone()),
                writer: content.and_then(|content| content.writers.get(&data.replica.service)).cloned(),
                format: content.and_then(|content| content.format.clone()),
            }
        };
        let declared = uses.iter().filter(|data| data.certainty == Some(DataCertainty::Declared));
        let replaced: Vec<Replaced> = declared.map(replaced).collect();
        if replaced.is_empty() {
            return;
        }
        let image = &task.spec.container.image;
        let ready_at = match site.setup.needs_of(image).start.is_empty() {
            true => site.now + site.setup.images.profile(image, site.host).server.listens_after,
            false => SimTime::FAR_FUTURE,
        };
        self.starts.insert(task.id, Start { ready_at, replaced });
    }

    /// A program has found the services that it needs, so that the time at which it listens is known.
    pub(crate) fn set_ready_at(&mut self, task: TaskId, time: SimTime) {
        if let Some(start) = self.starts.get_mut(&task) {
            start.ready_at = time;
        }
    }

    /// Takes back the writes of a program that has ended before it was ready. Damage stays.
    fn undo_start(&mut self, task: TaskId, start: Start) {
        for Replaced { data, latest, writer, format } in start.replaced {
            let service = &data.replica.service;
            if let Some(content) = self.contents.get_mut(&data.copy)
                && content.writers.get(service).is_some_and(|last| last.task == task)
            {
                content.format = format;
                content.writers.remove(service);
                if let Some(writer) = writer {
                    content.writers.insert(Arc::clone(service), writer);
                }
                if content.writers.is_empty() && content.holders.is_empty() && !content.is_damaged {
                    self.contents.remove(&data.copy);
                }
            }
            let Some(replica) = self.replicas.get_mut(&data.replica) else { continue };
            match latest {
                _ if replica.latest.task != task => {}
                Some(latest) => replica.latest = latest,
                None => drop(self.replicas.remove(&data.replica)),
            }
        }
    }

    /// Why a program cannot use a copy.
    fn obstacle(&self, task: &Task, data: &DataUse, behaviour: &DataBehaviour) -> Option<DataEvent> {
        let (content, image) = (self.contents.get(&data.copy)?, task.spec.container.image.as_str());
        if behaviour.second_writer == Some(SecondWriter::Fails)
            && let Some(first) = content.rival(task)
        {
            return Some(DataEvent::SecondWriter { first, outcome: behaviour.second_writer });
        }
        // The numbers of different images say nothing about each other.
        let (written_by, written) =
            content.format.as_ref().filter(|(other, _)| image_name(other) == image_name(image))?;
        let is_readable = behaviour.reads.allows(behaviour.version_of(image)?, (*written)?);
        (!is_readable)
            .then(|| DataEvent::Unreadable { image: image.into(), written_by: Arc::clone(written_by) })
    }

    /// Notes a task that has the copy open, unless the two are meant to share it.
    fn note_other_writer(
        &mut self,
        task: &Task,
        data: &DataUse,
        behaviour: Option<&DataBehaviour>,
        (certainty, now): (DataCertainty, SimTime),
    ) {
        let Some(content) = self.contents.get_mut(&data.copy) else { return };
        let outcome = behaviour.and_then(|behaviour| behaviour.second_writer);
        let first = match behaviour {
            Some(_) if outcome == Some(SecondWriter::Shares) => None,
            Some(_) => content.rival(task),
            None if content.writers.get(&data.replica.service).is_some_and(|writer| writer.has_siblings) => {
                None
            }
            None => {
                let mut open = self.replicas.get(&data.replica).into_iter().flat_map(|replica| &replica.open);
                open.find(|holding| holding.copy == data.copy).map(|holding| holding.task)
            }
        };
        let Some(first) = first else { return };
        content.is_damaged |= outcome == Some(SecondWriter::Damages);
        self.note(now, certainty, task.id, &data.copy, DataEvent::SecondWriter { first, outcome });
    }

    /// Compares the copy of a task with that of its predecessor, and makes it the replica's own.
    fn follow(&mut self, task: TaskId, data: &DataUse, certainty: DataCertainty, now: SimTime) {
        let mut holding = Holding { task, copy: data.copy.clone(), state: DataState::Kept };
        let Some(before) = self.replicas.get(&data.replica).map(|replica| replica.latest.clone()) else {
            let replica =
                Replica { certainty, latest: holding.clone(), open: vec![holding], left: Vec::new() };
            self.replicas.insert(data.replica.clone(), replica);
            return;
        };
        let has_moved = before.copy != data.copy;
        let found = has_moved.then(|| self.found(data, &before.copy)).flatten();
        holding.state = found.as_ref().map_or(before.state, |(state, _)| *state);
        let Volumes { replicas, contents, .. } = self;
        let replica = replicas.get_mut(&data.replica).expect("it has a predecessor");
        if has_moved {
            replica.left.retain(|left| *left != before.copy && contents.contains_key(left));
            replica.left.push(before.copy);
        }
        replica.open.push(holding.clone());
        (replica.certainty, replica.latest) = (certainty, holding);
        if let Some((_, event)) = found {
            self.note(now, certainty, task, &data.copy, event);
        }
    }

    /// What a task finds whose predecessor had another copy. `None` if that is not worth a note.
    fn found(&self, data: &DataUse, before: &DataCopy) -> Option<(DataState, DataEvent)> {
        let left = LeftCopy { exists: self.contents.contains_key(before), copy: before.clone() };
        let Some(content) = self.contents.get(&data.copy) else {
            return Some((DataState::Empty, DataEvent::Empty { left }));
        };
        match content.writers.get(&data.replica.service) {
            Some(writer) if writer.replica == data.replica => {
                Some((DataState::Older, DataEvent::Older { written_until: writer.until, left }))
            }
            // As far as is known, the replicas of a service are alike.
            Some(_) if data.certainty != Some(DataCertainty::Declared) => None,
            sibling => {
                let writer = sibling.or(content.writers.values().next())?.task;
                Some((DataState::Foreign, DataEvent::Foreign { writer, left }))
            }
        }
    }

    fn write(&mut self, task: &Task, data: &DataUse, behaviour: Option<&DataBehaviour>, now: SimTime) {
        let (content, service) = (self.contents.entry(data.copy.clone()).or_default(), &data.replica.service);
        let is_sibling =
            |writer: &Writer| writer.has_siblings || writer.replica.member != data.replica.member;
        let has_siblings = content.writers.get(service).is_some_and(is_sibling);
        let writer = Writer { task: task.id, replica: data.replica.clone(), until: now, has_siblings };
        content.writers.insert(Arc::clone(service), writer);
        let Some(behaviour) = behaviour else { return };
        let image: Arc<str> = task.spec.container.image.as_str().into();
        if behaviour.second_writer != Some(SecondWriter::Shares) {
            content.holders.insert(task.id, (Arc::clone(service), Arc::clone(&image)));
        }
        content.format = Some((Arc::clone(&image), behaviour.version_of(&image)));
    }

    /// The process of a container has ended.
    pub(crate) fn close(&mut self, task: TaskId, now: SimTime) {
        let Volumes { containers, contents, replicas, .. } = self;
        let Some(container) = containers.get_mut(&task).filter(|container| container.is_open) else { return };
        container.is_open = false;
        for data in &container.uses {
            if let Some(content) = contents.get_mut(&data.copy) {
                content.holders.remove(&task);
                let writer = content.writers.get_mut(&data.replica.service);
                writer.into_iter().for_each(|writer| writer.until = now);
            }
            let Some(replica) = replicas.get_mut(&data.replica) else { continue };
            replica.open.retain(|holding| holding.task != task);
            // A predecessor that outlives its successor, as after a failed update, still has the replica's data.
            if let Some(survivor) = replica.open.last().filter(|_| replica.latest.task == task) {
                replica.latest = survivor.clone();
            }
        }
        if let Some(start) = self.starts.remove(&task).filter(|start| now < start.ready_at) {
            self.undo_start(task, start);
        }
    }

    /// The copies that tasks have written to in a whole volume or container.
    pub(super) fn copies_in(&self, whole: &DataCopy) -> Vec<DataCopy> {
        let is_inside =
            |copy: &&DataCopy| DataCopy { folder: Arc::clone(&whole.folder), ..(*copy).clone() } == *whole;
        self.contents.range(whole.clone()..).map(|(copy, _)| copy).take_while(is_inside).cloned().collect()
    }

    /// Forgets copies that no longer exist. With an event, each that is a replica's current one gets a note.
    pub(super) fn destroy(&mut self, copies: Vec<DataCopy>, event: Option<(DataEvent, SimTime)>) {
        for copy in copies {
            let (Some(content), Some((event, now))) = (self.contents.remove(&copy), &event) else { continue };
            for writer in content.writers.values() {
                let replica =
                    self.replicas.get(&writer.replica).filter(|replica| replica.latest.copy == copy);
                if let Some(certainty) = replica.map(|replica| replica.certainty) {
                    self.note(*now, certainty, writer.task, &copy, event.clone());
                }
            }
        }
    }
}

impl Content {
    /// Another task of the same service or image that has the copy open. Other programs have files of their own.
    fn rival(&self, task: &Task) -> Option<TaskId> {
        let (own_service, own_image) =
            (&task.service_annotations.name, image_name(&task.spec.container.image));
        let is_rival = |(other, (service, image)): &(&TaskId, &(Arc<str>, Arc<str>))| {
            **other != task.id && (**service == **own_service || image_name(image) == own_image)
        };
        self.holders.iter().find(is_rival).map(|(other, _)| *other)
    }
}
