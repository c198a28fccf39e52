//! The memory of programs and hosts, and the kernel's OOM killer (spec programs 2).
//!
//! Use is linear between events, so the time at which it crosses a bound is computed, and only that becomes an event.
use super::{Programs, RunningProgram};
use crate::cluster::SimulatedCluster;
use crate::kernel::queue::TimerId;
use crate::kernel::{SimDuration, SimTime, StateDigest};
use crate::model::setup::MemoryUse;
use crate::model::spec::ContainerOptions;
use crate::model::{Fact, FactId, HostId, MemoryShare, OomKill, OomScope, TaskId};
use crate::protocol::{ContainerChange, Effects, Event, ProgramTimer};

/// The time from the start of a process until it has its initial memory.
const ALLOCATION_TIME: SimDuration = SimDuration::from_millis(100);
/// The exit code of a process that got SIGKILL.
const EXIT_OF_KILL: u8 = 137;
/// With this adjustment of its score, the kernel never chooses a process.
const SCORE_ADJ_MIN: i64 = -1000;
/// The parts of a byte in which use is counted: as many as an hour has nanoseconds, so that growth is exact.
const PARTS: u128 = 3_600_000_000_000;

/// An amount of memory that grows evenly.
#[derive(Clone, Copy, Debug, Default, StateDigest)]
#[digest(debug)]
pub(super) struct Usage {
    since: SimTime,
    /// The parts of bytes at that time.
    parts: u128,
    /// Bytes in an hour, which is parts in a nanosecond.
    growth: u128,
}

/// The memory of one host.
#[derive(Clone, Debug)]
pub(super) struct HostMemory {
    bytes: u64,
    /// The sum over its programs.
    usage: Usage,
    /// Expires when that exceeds what the host has.
    timer: Option<TimerId>,
}

/// A program that is taking its initial memory.
#[derive(Clone, Copy, Debug)]
pub(super) struct Newcomer {
    task: TaskId,
    started_by: FactId,
}

impl Usage {
    fn parts_at(self, time: SimTime) -> u128 {
        self.parts.saturating_add(self.growth.saturating_mul(time.since(self.since).as_nanos().into()))
    }

    /// Whole bytes, as far as a trace can count them.
    fn bytes_at(self, time: SimTime) -> u64 {
        i64::try_from(self.parts_at(time) / PARTS).unwrap_or(i64::MAX).unsigned_abs()
    }

    /// The first time from now on at which it is above this many bytes, if a run can get there.
    fn exceeds(self, bytes: u64, now: SimTime) -> Option<SimTime> {
        let Some(room) = (u128::from(bytes) * PARTS).checked_sub(self.parts_at(now)) else {
            return Some(now);
        };
        let nanos = u64::try_from(room.checked_div(self.growth)? + 1).ok()?;
        (nanos < SimTime::FAR_FUTURE.since(now).as_nanos()).then(|| now + SimDuration::from_nanos(nanos))
    }
}

impl RunningProgram {
    fn memory_limit(&self) -> Option<u64> {
        let limits = self.task.spec.resources.as_ref()?.limits.as_ref()?;
        u64::try_from(limits.memory_bytes).ok().filter(|bytes| *bytes > 0)
    }

    /// The kernel's `oom_badness` with `used` bytes, in bytes. `None` if the program cannot be chosen.
    fn badness(&self, used: u64, host_bytes: u64) -> Option<i128> {
        let adjustment = ContainerOptions::of(&self.task.spec.container).oom_score_adj;
        (adjustment > SCORE_ADJ_MIN)
            .then(|| i128::from(used) + i128::from(adjustment) * i128::from(host_bytes / 1000))
    }
}

impl Programs {
    pub(in crate::cluster) fn has_used_memory(&self) -> bool {
        !self.memory.is_empty()
    }

    /// The bytes that the programs of a host use at a time.
    pub(in crate::cluster) fn used_memory(&self, host: HostId, time: SimTime) -> u64 {
        self.memory.get(&host).map_or(0, |memory| memory.usage.bytes_at(time))
    }

    /// Changes the memory of a program from now on.
    pub(super) fn set_usage(&mut self, task: TaskId, usage: Option<Usage>, effects: &mut Effects) {
        let (program, now) = (self.get_mut(task), effects.now());
        let (host, before) = (program.host, std::mem::replace(&mut program.memory, usage));
        let Some(memory) = self.memory.get_mut(&host).filter(|_| before.or(usage).is_some()) else { return };
        let (all, before, after) = (memory.usage, before.unwrap_or_default(), usage.unwrap_or_default());
        memory.usage = Usage {
            since: now,
            parts: all.parts_at(now).saturating_sub(before.parts_at(now)).saturating_add(after.parts_at(now)),
            growth: all.growth - before.growth + after.growth,
        };
        self.watch_host(host, effects);
    }

    /// Sets the timer for the moment at which a host runs out of memory.
    pub(super) fn watch_host(&mut self, host: HostId, effects: &mut Effects) {
        let memory = self.memory.get_mut(&host).expect("a program has used its memory");
        if let Some(timer) = memory.timer.take() {
            effects.cancel_timer(timer);
        }
        let event = Event::Program { host, timer: ProgramTimer::HostMemory };
        memory.timer =
            memory.usage.exceeds(memory.bytes, effects.now()).map(|at| effects.queue.push(at, event));
    }
}

impl SimulatedCluster {
    fn memory_use(&self, task: TaskId) -> MemoryUse {
        self.setup.memory_of(&self.program(task).task.spec.container.image)
    }

    /// Schedules the first allocation of a program that uses memory.
    pub(super) fn begin_memory(&mut self, task: TaskId, effects: &mut Effects) {
        if self.memory_use(task).is_none() {
            return;
        }
        let host = self.program(task).host;
        let bytes = self.setup.hosts[host].resources.memory_bytes;
        let idle = HostMemory { bytes: bytes.unsigned_abs(), usage: Usage::default(), timer: None };
        let programs = self.programs_mut();
        programs.memory.entry(host).or_insert(idle);
        programs.wake(task, ProgramTimer::Memory(task), effects.now() + ALLOCATION_TIME, effects);
    }

    /// A program takes its initial memory, or reaches its ceiling or its limit.
    pub(super) fn use_memory(&mut self, task: TaskId, effects: &mut Effects) {
        let (wanted, program, now) = (self.memory_use(task), self.program(task), effects.now());
        let (host, limit, started_by) = (program.host, program.memory_limit(), program.started_by);
        let is_first = program.memory.is_none();
        let level = |bytes: u64, growth: u64| Usage {
            since: now,
            parts: u128::from(bytes) * PARTS,
            growth: growth.into(),
        };
        let usage = program.memory.unwrap_or(level(wanted.initial, wanted.growth_per_hour));
        let reached = wanted.ceiling.filter(|ceiling| usage.bytes_at(now) >= *ceiling);
        let usage = reached.map_or(usage, |ceiling| level(ceiling, 0));
        self.programs_mut().set_usage(task, Some(usage), effects);
        let host_bytes = self.programs().memory[&host].bytes;
        // A program cannot get to a limit that is above the memory of its host.
        let limit = limit.filter(|limit| *limit <= host_bytes);
        if let Some(limit) = limit.filter(|limit| usage.exceeds(*limit, now) == Some(now)) {
            effects.set_cause(started_by);
            return self.kill_for_memory(task, OomScope::Container, limit, effects);
        }
        let bounds = [limit, wanted.ceiling].into_iter().flatten();
        if let Some(next) = bounds.filter_map(|bytes| usage.exceeds(bytes, now)).min() {
            self.programs_mut().wake(task, ProgramTimer::Memory(task), next, effects);
        }
        if is_first {
            self.relieve_host(host, Some(Newcomer { task, started_by }), effects);
        }
    }

    /// Kills processes until the others fit into the memory of a host.
    pub(super) fn relieve_host(&mut self, host: HostId, newcomer: Option<Newcomer>, effects: &mut Effects) {
        let now = effects.now();
        loop {
            let HostMemory { bytes, usage, .. } = self.programs().memory[&host];
            if usage.exceeds(bytes, now) != Some(now) {
                return;
            }
            let shares = self.shares_of_full_host(host, newcomer, now);
            let rate = |share: &MemoryShare| {
                Some((self.program(share.task).badness(share.used_bytes, bytes)?, share.task))
            };
            let Some((_, victim)) = shares.iter().filter_map(rate).max() else { return };
            let because = newcomer.map_or(self.program(victim).started_by, |newcomer| newcomer.started_by);
            effects.set_cause(because);
            record_spared(shares, victim, effects);
            self.kill_for_memory(victim, OomScope::Host, bytes, effects);
        }
    }

    /// What each program has when its host runs out of memory. A newcomer has got only what was free.
    fn shares_of_full_host(
        &self,
        host: HostId,
        newcomer: Option<Newcomer>,
        now: SimTime,
    ) -> Vec<MemoryShare> {
        let HostMemory { bytes, usage, .. } = self.programs().memory[&host];
        let lacking = usage.bytes_at(now).saturating_sub(bytes);
        let mut shares = Vec::new();
        for task in self.programs().on_host(host) {
            let Some(memory) = self.program(task).memory else { continue };
            let is_newcomer = newcomer.is_some_and(|newcomer| newcomer.task == task);
            let withheld = if is_newcomer { lacking } else { 0 };
            shares.push(MemoryShare { task, used_bytes: memory.bytes_at(now).saturating_sub(withheld) });
        }
        shares
    }

    fn kill_for_memory(
        &mut self,
        task: TaskId,
        scope: OomScope,
        available_bytes: u64,
        effects: &mut Effects,
    ) {
        let (program, is_child) = (self.program(task), self.memory_use(task).in_child);
        let (host, used_bytes) = (program.host, program.memory.unwrap_or_default().bytes_at(effects.now()));
        let kill = OomKill { task, host, scope, available_bytes, used_bytes, is_child };
        effects.fact(Fact::OutOfMemory(kill));
        let (now, agent) = (effects.now(), self.host(host).node.agent.as_ref());
        if let Some(log) = &mut effects.history.events
            && let Some(task) = agent.and_then(|agent| agent.executor.task_of_container(task))
        {
            log.container(now, host, task, ContainerChange::OutOfMemory);
        }
        if !is_child {
            return self.end_program(task, EXIT_OF_KILL, effects);
        }
        let programs = self.programs_mut();
        programs.set_usage(task, None, effects);
        programs.cancel(task, ProgramTimer::Memory(task), effects);
    }
}

/// Records the largest programs of a host besides the victim.
fn record_spared(mut shares: Vec<MemoryShare>, victim: TaskId, effects: &mut Effects) {
    shares.retain(|share| share.task != victim);
    shares.sort_by_key(|share| std::cmp::Reverse(share.used_bytes));
    for share in shares.into_iter().take(MemoryShare::RECORDED_MAX) {
        effects.fact(Fact::MemoryInUse(share));
    }
}
