//! Faults in a running cluster. Methods that name a host panic if the cluster has none of that name.

use sim_core::kernel::SimDuration;
use sim_core::model::setup::Stimulus;
use sim_core::model::{Fault, LogOnFullDisk, Place};

use super::Cluster;
use crate::ScenarioErrors;
use crate::resolve::{self, ResolvedFaults};

impl Cluster {
    /// The host loses power: it does not answer, and its disk is kept.
    pub fn crash(&mut self, host: &str) {
        let hosts = vec![self.host(host)];
        self.inject(Fault::Crash { hosts });
    }

    /// The engine of the host shuts down gracefully.
    pub fn stop(&mut self, host: &str) {
        let hosts = vec![self.host(host)];
        self.inject(Fault::Stop { hosts });
    }

    /// The engine process of the host dies. The next one stops its containers.
    pub fn kill(&mut self, host: &str) {
        let hosts = vec![self.host(host)];
        self.inject(Fault::Kill { hosts, containers_survive: false });
    }

    /// The engine of the host starts again.
    pub fn restart(&mut self, host: &str) {
        let hosts = vec![self.host(host)];
        self.inject(Fault::Restart { hosts });
    }

    /// The host is paused until [`Cluster::thaw`].
    pub fn freeze(&mut self, host: &str) {
        let hosts = vec![self.host(host)];
        self.inject(Fault::Freeze { hosts });
    }

    /// A frozen host resumes.
    pub fn thaw(&mut self, host: &str) {
        let hosts = vec![self.host(host)];
        self.inject(Fault::Thaw { hosts });
    }

    /// The disk of the host has no space left until [`Cluster::free_disk`].
    pub fn fill_disk(&mut self, host: &str) {
        let hosts = vec![self.host(host)];
        self.inject(Fault::DiskFull { hosts, log: LogOnFullDisk::default() });
    }

    /// The disk of the host has space again.
    pub fn free_disk(&mut self, host: &str) {
        let hosts = vec![self.host(host)];
        self.inject(Fault::FreeDisk { hosts });
    }

    /// Partitions two hosts: no messages pass between them until [`Cluster::heal`]. The second can be `all`, for all others.
    pub fn cut(&mut self, host: &str, other: &str) {
        for (from, to) in self.links(host, other) {
            self.inject(Fault::Cut { from, to, one_way: false });
        }
    }

    /// The link between two hosts works as usual again. The second can be `all`.
    pub fn heal(&mut self, host: &str, other: &str) {
        for (from, to) in self.links(host, other) {
            self.inject(Fault::Heal { from, to, one_way: false });
        }
    }

    /// The links from `host` to `other`, which is the name of a host or `all`.
    fn links(&self, host: &str, other: &str) -> Vec<(Place, Place)> {
        let from = self.host(host);
        let hosts = &self.simulation.view().setup().hosts;
        let others = if other == "all" {
            hosts.ids().filter(|id| *id != from).collect()
        } else {
            vec![self.host(other)]
        };
        others.into_iter().map(|to| (Place::Host(from), Place::Host(to))).collect()
    }

    /// The process of a task's container gets SIGKILL: `web.2`.
    ///
    /// # Panics
    /// If no task has had this name.
    pub fn kill_task(&mut self, task: &str) {
        if let Err(error) = self.find_task(task) {
            panic!("{error}");
        }
        self.inject(Fault::KillTask { task: task.to_owned() });
    }

    /// Any fault or repair, as `fault` in a scenario file has it: `cut: [worker-1, all], for: 30s`.
    ///
    /// # Errors
    /// If the text is wrong. Nothing happens then.
    pub fn fault(&mut self, text: &str) -> Result<(), ScenarioErrors> {
        self.fault_after(SimDuration::ZERO, text)
    }

    /// Reads a text as [`Cluster::fault`] does, and applies nothing. Returns its faults.
    ///
    /// # Errors
    /// If the text is wrong.
    #[doc(hidden)]
    pub fn parse_fault(&self, text: &str) -> Result<Vec<Fault>, ScenarioErrors> {
        Ok(self.read_fault(text)?.faults)
    }

    pub(super) fn read_fault(&self, text: &str) -> Result<ResolvedFaults, ScenarioErrors> {
        resolve::fault(text, &self.simulation)
    }

    /// Like [`Cluster::fault`], after `span` has passed, for example while a command waits for its answer. The target
    /// `leader` is the manager that leads now.
    ///
    /// # Errors
    /// If the text is wrong.
    pub fn fault_after(&mut self, span: SimDuration, text: &str) -> Result<(), ScenarioErrors> {
        let ResolvedFaults { faults, lasts, .. } = self.read_fault(text)?;
        self.schedule_faults(span, faults, lasts);
        Ok(())
    }

    /// Applies faults after `span` has passed, and repairs them after `lasts`.
    pub(crate) fn schedule_faults(
        &mut self,
        span: SimDuration,
        faults: Vec<Fault>,
        lasts: Option<SimDuration>,
    ) {
        for fault in faults {
            let entry_index = self.schedule(span, fault.clone().into());
            if let Some(lasts) = lasts
                && let Some(end) = Stimulus::end_of(entry_index, &fault)
            {
                self.schedule(span + lasts, end);
            }
        }
    }

    /// Any fault or repair by the ids of hosts, now.
    #[doc(hidden)]
    pub fn inject(&mut self, fault: Fault) {
        self.stimulate(fault.into());
    }

    /// Like [`Cluster::inject`], after `span` has passed.
    #[doc(hidden)]
    pub fn inject_after(&mut self, span: SimDuration, fault: Fault) {
        self.schedule(span, fault.into());
    }
}
