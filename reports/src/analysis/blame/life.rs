//! The life of one task: when it was created, served and ended, and what is to blame for each.
use sim_core::kernel::SimTime;
use sim_core::model::setup::ImageProfile;
use sim_core::model::{FactId, HostId, MissingNeed, ServiceId, Setup, TaskSpec};

use super::{Blame, Flaw};

/// How many of the latest tasks of a replica are looked at.
pub(super) const TASKS_MAX: usize = 8;

/// What the facts of a run say about one task.
pub(super) struct TaskLife<'a> {
    pub(super) service: ServiceId,
    pub(super) spec: &'a TaskSpec,
    /// The index of `spec` among the specs that the service has had.
    pub(super) version: usize,
    /// When the task was created, and what made it necessary.
    pub(super) created: (SimTime, Blame),
    pub(super) host: Option<HostId>,
    /// When the task got its host.
    pub(super) assigned: SimTime,
    /// The fault, later than the loss of the replica, that blocked scheduling, and from when nothing else did.
    pub(super) scheduling_blocked_by: Option<(SimTime, Blame)>,
    /// The start of the container.
    pub(super) started: Option<(FactId, SimTime)>,
    /// From when the program listens and is healthy.
    pub(super) serves_from: Option<SimTime>,
    /// When the task ended, or the managers gave it up, and the blame for that.
    pub(super) retired: Option<(SimTime, Blame)>,
    /// True if the task has failed by itself, or its replica was removed.
    pub(super) is_conclusive: bool,
    /// When the container exited or was lost.
    pub(super) ended: Option<SimTime>,
    /// True if the container has got its stop signal.
    pub(super) is_signalled: bool,
    /// The blame for the end of the container, if that came without a stop signal after the task was given up.
    pub(super) late_exit_cause: Option<Blame>,
    /// The service that the program has last missed, unless it has found it since.
    pub(super) need: Option<&'a MissingNeed>,
    /// The blame for an end that an event has announced: a full disk, a lack of memory, or a second writer.
    pub(super) pending_exit_cause: Option<Blame>,
    /// The error with which the tasks of the replica keep being rejected, and the blame for the first rejection.
    pub(super) rejections: Option<(&'a str, Blame)>,
}

impl TaskLife<'_> {
    /// How the image of the task behaves on its host.
    pub(super) fn profile<'s>(&self, setup: &'s Setup) -> &'s ImageProfile {
        setup.images.profile(&self.spec.container.image, self.host.unwrap_or(HostId(0)))
    }

    /// True if `other_spec` equals the spec of this task in everything on which `flaw` depends.
    pub(super) fn shares_flaw(&self, flaw: Flaw, other_spec: &TaskSpec, setup: &Setup) -> bool {
        let container = &self.spec.container;
        let other = &other_spec.container;
        if container.command != other.command || container.args != other.args {
            return false;
        }
        // Another image can have the same flaw.
        let same_image = container.image == other.image;
        let profile = self.profile(setup);
        let other_profile = setup.images.profile(&other.image, self.host.unwrap_or(HostId(0)));
        match flaw {
            Flaw::Exit(_) => same_image || profile.exit.is_some() && profile.exit == other_profile.exit,
            Flaw::Hang(_) => same_image || profile.server.hangs_after == other_profile.server.hangs_after,
            Flaw::Errors(_) => {
                let rate = |image| setup.error_rate_of(image);
                rate(&container.image) == rate(&other.image)
            }
            Flaw::Unhealthy(_) => {
                let fails_alike =
                    profile.health.unhealthy_after.is_some() && profile.health == other_profile.health;
                (same_image || fails_alike) && container.health == other.health
            }
            Flaw::MemoryLimit(..) => {
                let memory = |image| setup.memory_of(image);
                let limits = |spec: &TaskSpec| spec.resources.as_ref().and_then(|resources| resources.limits);
                (same_image || memory(&container.image) == memory(&other.image))
                    && limits(self.spec) == limits(other_spec)
            }
            Flaw::Need(_) => same_image && self.spec.networks == other_spec.networks,
            Flaw::MissingImage(_)
            | Flaw::HostMemory(_)
            | Flaw::Access
            | Flaw::Overload
            | Flaw::Setup
            | Flaw::Unproven => same_image,
        }
    }

    /// When the program will listen, if it runs at `time` and waits for nothing else.
    pub(super) fn listens_at(&self, time: SimTime) -> Option<SimTime> {
        self.serves_from.filter(|start| time < *start && self.runs(time))
    }

    /// From when the health checks of the task fail, if it has any and its image says so.
    pub(super) fn unhealthy_from(&self, setup: &Setup) -> Option<SimTime> {
        let (_, start) = self.started?;
        let healthy_for = self.profile(setup).health.unhealthy_after?;
        has_health_check(self.spec, setup).then(|| start + healthy_for)
    }

    /// The time and the blame of the end of `predecessor`, if a flaw caused it that will end this task too.
    pub(super) fn repeated_failure(
        &self,
        predecessor: &TaskLife<'_>,
        setup: &Setup,
    ) -> Option<(SimTime, Blame)> {
        let [now, then] = [self.spec, predecessor.spec].map(|TaskSpec { container, resources, .. }| {
            (&container.image, &container.command, &container.args, &container.health, resources)
        });
        predecessor.retired.filter(|(_, blame)| {
            now == then
                && match blame.flaw {
                    Some(Flaw::MemoryLimit(service, _)) => service == self.service,
                    Some(Flaw::Exit(service)) => {
                        service == self.service && self.profile(setup).exit.is_some()
                    }
                    Some(Flaw::Unhealthy(service)) => {
                        service == self.service && self.unhealthy_from(setup).is_some()
                    }
                    _ => false,
                }
        })
    }

    /// True if `fact` is the start of the container.
    pub(super) fn is_start(&self, fact: FactId) -> bool {
        self.started.is_some_and(|(start, _)| start == fact)
    }

    /// True if the program listens at `end`, the end of the run, and nothing has begun to stop it.
    pub(super) fn works_at_end(&self, end: SimTime) -> bool {
        self.serves_from.is_some_and(|start| start <= end) && self.ended.is_none() && !self.is_signalled
    }

    /// True if its container runs at a time, and is still wanted.
    pub(super) fn runs(&self, time: SimTime) -> bool {
        self.started.is_some_and(|(_, start)| start <= time) && self.retired.is_none_or(|(end, _)| time < end)
    }
}

/// True if a task has a health check, from its service or from its image.
pub(crate) fn has_health_check(spec: &TaskSpec, setup: &Setup) -> bool {
    let host = setup.hosts.ids().next().unwrap_or(HostId(0));
    let image = setup.images.profile(&spec.container.image, host).health.check.as_ref();
    let test = spec.container.health.as_ref().map(|health| &health.test).filter(|test| !test.is_empty());
    let test = test.or(image.map(|health| &health.test));
    test.and_then(|test| test.first()).is_some_and(|kind| kind != "NONE")
}
