//! Updates, drains and jobs from their command to their end: first sizes, bounds and durations.
use kubernetes::controllers::deployment::Bounds;
use kubernetes::fact::{Deletion, Progress};
use kubernetes::setup::{Kind, Workload};

use super::Wait;
use crate::kubernetes::history::{Event, History};
use crate::kubernetes::recording::{Do, Image, Recording};

/// A wait that is cut to seconds can end this much earlier.
const TRUNCATION_MS: u64 = 1_000;

/// A step, and the events up to the next one.
struct Course<'a> {
    recording: &'a Recording,
    history: &'a History,
    step: usize,
    began: u64,
    events: &'a [(u64, Event)],
}

/// The time from a command to its end.
struct Duration {
    what: &'static str,
    took: u64,
    /// What the times of the images add up to.
    shortest: u64,
    /// How many of its waits are cut to seconds.
    cuts: u64,
}

fn courses<'a>(recording: &'a Recording, history: &'a History) -> impl Iterator<Item = Course<'a>> {
    recording.steps.iter().enumerate().map(|(step, recorded_step)| {
        let next = recording.steps.get(step + 1).map_or(u64::MAX, |next| next.at.saturating_sub(1));
        Course {
            recording,
            history,
            step,
            began: recorded_step.at,
            events: history.between(recorded_step.at, next),
        }
    })
}

/// A workload with the replicas that it has at a time.
fn scaled(recording: &Recording, id: usize, time: u64) -> Workload {
    let mut workload = recording.workloads[id].clone();
    for step in recording.steps.iter().filter(|step| step.at <= time) {
        if let Do::Scale { name, replicas } = &step.what
            && *name == workload.name
        {
            workload.kind = Kind::Deployment((*replicas).into());
        }
    }
    workload
}

impl Course<'_> {
    /// The workload that it updates, if all pods of that were available, and the image of its first new pod.
    fn update(&self) -> Option<(usize, Workload, Image)> {
        let what = &self.recording.steps[self.step].what;
        let id = self.recording.workloads.iter().position(|workload| what.updates(&workload.name))?;
        let is_complete = self.history.between(0, self.began).iter().rev().find_map(|(_, event)| {
            let Event::Progress(workload, progress) = *event else { return None };
            (workload == id).then_some(progress == Progress::NewReplicaSetAvailable)
        });
        let image = self.recording.images[&self.history.set_of(self.created(id).next()?).image];
        is_complete.unwrap_or(true).then(|| (id, scaled(self.recording, id, self.began), image))
    }

    fn created(&self, id: usize) -> impl Iterator<Item = usize> {
        let pods = self
            .events
            .iter()
            .filter_map(|(_, event)| if let Event::Created(pod) = event { Some(*pod) } else { None });
        pods.filter(move |pod| self.history.set_of(*pod).workload == id)
    }

    fn first(&self, is_it: impl Fn(&Event) -> bool) -> Option<u64> {
        self.events.iter().find(|(_, event)| is_it(event)).map(|(time, _)| time - self.began)
    }

    /// The sizes until the first new pod is available, if that takes seconds, and whether they had time to settle.
    fn first_sizes(&self) -> Option<(Vec<String>, bool)> {
        let (id, workload, image) = self.update()?;
        let wait = u64::from(image.start)
            + u64::from(image.ready_after.unwrap_or(u32::MAX))
            + workload.min_ready.as_millis();
        let new = self.history.pods[self.created(id).next()?].set;
        let next = self.recording.steps.get(self.step + 1).map_or(self.recording.until, |next| next.at);
        let end = self
            .first(|event| matches!(*event, Event::Available(set, 1..) if set == new))
            .map_or(next, |took| self.began + took);
        let (mut sizes, mut last) = (Vec::new(), self.began);
        for (time, event) in self.events.iter().take_while(|(time, _)| *time < end) {
            // A new set without surge is created empty.
            if let Event::Size(set, size) = *event
                && self.history.sets[set].workload == id
                && (set, size) != (new, 0)
            {
                sizes.push(format!("{}={size}", if set == new { "new" } else { "old" }));
                last = *time;
            }
        }
        (wait >= 2 * TRUNCATION_MS).then_some((sizes, last + self.recording.slack() < end))
    }

    fn duration(&self) -> Option<Duration> {
        let what = &self.recording.steps[self.step].what;
        if let Do::Drain { node } = what {
            let node = self.recording.node(node).ok()?;
            let stops = self.events.iter().filter_map(|(_, event)| {
                let Event::Deleting(pod, Deletion::Drain) = *event else { return None };
                Some(u64::from(self.recording.images[&self.history.set_of(pod).image].stop))
            });
            let took = self.first(|event| *event == Event::Drained(node))?;
            return Some(Duration { what: "the drain", took, shortest: stops.min().unwrap_or(0), cuts: 0 });
        }
        let Do::Create(create) = what else { return self.update_duration() };
        let id = self.recording.workload(&create.name).ok()?;
        let (Kind::Job(job), image) =
            (self.recording.workloads[id].kind, self.recording.images[&create.image])
        else {
            return None;
        };
        let (pods, life) =
            (self.created(id).count() as u64, u64::from(image.start) + u64::from(image.exit?.after));
        let is_complete = self.first(|event| *event == Event::JobEnded(id, true)).is_some();
        Some(Duration {
            what: "the job",
            took: self.first(|event| matches!(*event, Event::JobEnded(workload, _) if workload == id))?,
            shortest: pods.div_ceil(job.parallelism.max(1)) * life,
            cuts: if is_complete { pods.saturating_sub(job.completions) } else { pods },
        })
    }

    fn update_duration(&self) -> Option<Duration> {
        let (id, workload, image) = self.update().filter(|(.., image)| image.exit.is_none())?;
        let (pods, min_ready) = (self.created(id).count() as u64, workload.min_ready.as_millis());
        let start = u64::from(image.start) + u64::from(image.ready_after?);
        let (took, waves) = if workload.kind == Kind::DaemonSet {
            let last = self.created(id).last()?;
            let is_done = pods == self.recording.nodes.iter().filter(|node| !node.joins_later).count() as u64;
            (self.first(|event| *event == Event::Ready(last, true)).filter(|_| is_done)?, 1)
        } else {
            let bounds = Bounds::of(&workload);
            let in_flight =
                if workload.recreates { pods } else { bounds.surge.saturating_add(bounds.unavailable) };
            (
                self.first(|event| *event == Event::Progress(id, Progress::NewReplicaSetAvailable))?,
                pods.div_ceil(in_flight.max(1)),
            )
        };
        let wave = start + min_ready.saturating_sub(TRUNCATION_MS);
        let cuts = if min_ready > 0 { pods.min(took / wave.max(1)) } else { 0 };
        Some(Duration { what: "the update", took, shortest: waves * wave, cuts })
    }
}

/// Nothing is faster than its pods.
pub(super) fn waits(recording: &Recording, history: &History) -> Vec<Wait> {
    let wait = |course: Course<'_>| {
        let Duration { what, took, shortest, .. } = course.duration()?;
        Some(Wait { what, ended: course.began + took, took, allowed: shortest..=u64::MAX })
    };
    courses(recording, history).filter_map(wait).collect()
}

/// The model begins each update with the recorded sizes, and is not slower than the recording.
pub(super) fn compare(recording: &Recording, runs: &[&History]) -> Vec<String> {
    let mut differences = Vec::new();
    // Then it is chance which pods are affected, and when that is noticed.
    let has_faults = recording
        .has_step(|what| what.loses().is_some() || matches!(what, Do::KillLeader { .. } | Do::Drain { .. }));
    for recorded in courses(recording, &recording.history) {
        let (at, replayed) =
            (recorded.began, || runs.iter().filter_map(|run| courses(recording, run).nth(recorded.step)));
        let holds = |is_like: &dyn Fn(Course<'_>) -> bool| {
            if has_faults { replayed().any(is_like) } else { replayed().all(is_like) }
        };
        if let Some((sizes, is_settled)) = recorded.first_sizes() {
            let of = |course: Course<'_>| course.first_sizes().unwrap_or_default().0;
            let is_like = |model_sizes: &Vec<String>| {
                model_sizes.starts_with(&sizes) && (!is_settled || *model_sizes == sizes)
            };
            if !has_faults
                && let Some(model_sizes) = replayed().map(of).find(|model_sizes| !is_like(model_sizes))
            {
                let (sizes, model_sizes) = (sizes.join(" "), model_sizes.join(" "));
                differences.push(format!(
                    "at {at} ms, the first sizes of the update: recorded {sizes}; the model gives {model_sizes}"
                ));
            }
        }
        if let Some(Duration { what, took, cuts, .. }) = recorded.duration()
            && !holds(&|course| {
                course.duration().is_some_and(|duration| duration.took <= took + cuts * TRUNCATION_MS)
            })
        {
            let longest =
                replayed().map(|course| course.duration().map_or(u64::MAX, |duration| duration.took)).max();
            let model = longest
                .filter(|took| *took < u64::MAX)
                .map_or("does not end it".to_owned(), |took| format!("takes {took} ms"));
            differences.push(format!("at {at} ms, {what}: recorded {took} ms; the model {model}"));
        }
    }
    differences
}

/// The first size that takes a Deployment beyond `maxSurge`, or an available pod beyond `maxUnavailable`.
pub(super) fn breach(recording: &Recording, history: &History) -> Option<String> {
    let mut counts = vec![(0, 0); history.sets.len()];
    for (time, event) in &history.events {
        if let Event::Available(set, available) = *event {
            counts[set].1 = available;
        }
        let Event::Size(set, size) = *event else { continue };
        let ((before, available), id) = (counts[set], history.sets[set].workload);
        counts[set].0 = size;
        let workload_counts = || {
            counts.iter().zip(&history.sets).filter(|(_, set)| set.workload == id).map(|(counts, _)| *counts)
        };
        let (total, left) = (
            workload_counts().map(|(size, _)| size).sum::<u64>(),
            workload_counts().map(|(size, available)| size.min(available)).sum::<u64>(),
        );
        let (workload, bounds) = (&recording.workloads[id], Bounds::of(&scaled(recording, id, *time)));
        // Scaling shares pods out among the sets, whether they are available or not.
        let is_rolling = !workload.recreates
            && !recording
                .steps
                .iter()
                .rfind(|step| step.at <= *time)
                .is_some_and(|step| matches!(step.what, Do::Scale { .. }));
        if (size > before && total > bounds.most())
            || (is_rolling && size < before.min(available) && left < bounds.fewest())
        {
            return Some(format!(
                "at {time} ms, the model leaves the bounds of {}: {total} pods, {left} available",
                workload.name
            ));
        }
    }
    None
}
