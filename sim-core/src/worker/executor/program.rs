//! What an engine checks before it creates a container and before it starts the program (spec control-plane 7.7).
use super::ExecutorHost;
use super::error::OperationError;
use crate::model::Task;
use crate::model::spec::Limits;

/// The smallest memory limit that the engine accepts.
const MEMORY_MIN: i64 = 6 << 20;
const NANO_CPUS_PER_CPU: u64 = 1_000_000_000;
/// The engine turns a CPU limit into a CFS quota, in microseconds per period of this length.
const CFS_PERIOD_MICROS: u64 = 100_000;
/// The smallest CFS quota that the kernel accepts, in microseconds.
const CFS_QUOTA_MIN: u64 = 1_000;
/// How the errors of the OCI runtime begin.
const RUNTIME_ERROR: &str = "failed to create task for container: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: error during container init";

fn limits(task: &Task) -> Option<&Limits> {
    task.spec.resources.as_ref()?.limits.as_ref()
}

impl ExecutorHost {
    /// Checks the resource limits of a task before its container is created.
    ///
    /// # Errors
    /// If the memory limit is below the engine's minimum, or the CPU limit above the CPUs of the host.
    pub(super) fn check_limits(&self, task: &Task) -> Result<(), OperationError> {
        let Some(limits) = limits(task) else { return Ok(()) };
        if (1..MEMORY_MIN).contains(&limits.memory_bytes) {
            return Err(OperationError::MemoryLimit);
        }
        let host = &self.setup.hosts[self.host];
        // An engine counts whole CPUs, and has at least one.
        let cpus = host.resources.nano_cpus.unsigned_abs().div_ceil(NANO_CPUS_PER_CPU).max(1);
        if limits.nano_cpus.unsigned_abs().div_ceil(NANO_CPUS_PER_CPU) > cpus {
            return Err(OperationError::CpuLimit(cpus));
        }
        Ok(())
    }

    /// The kernel's error for a CPU limit below 0.01, which the manager and the engine let pass.
    fn quota_error(&self, task: &Task) -> Option<String> {
        let quota = limits(task)?.nano_cpus.unsigned_abs() / (NANO_CPUS_PER_CPU / CFS_PERIOD_MICROS);
        (1..CFS_QUOTA_MIN).contains(&quota).then(|| {
            let id = task.id.container_id(self.seed);
            format!(
                "{RUNTIME_ERROR}: error setting cgroup config for procHooks process: failed to write \"{quota} {CFS_PERIOD_MICROS}\": write /sys/fs/cgroup/system.slice/docker-{id}.scope/cpu.max: invalid argument"
            )
        })
    }

    /// Why the program of a task cannot start: the image lacks it or the user that it runs as, or its CPU limit is too
    /// low. Images that list neither programs nor users have everything.
    pub(super) fn program_error(&self, task: &Task) -> Option<String> {
        let (container, profile) = (&task.spec.container, self.profile(task));
        if let Some(user) = profile.missing_user(container) {
            return Some(format!("unable to find user {user}: no matching entries in passwd file"));
        }
        if let Some(error) = self.quota_error(task) {
            return Some(error);
        }
        let program = profile.missing_program(container)?;
        let reason = match program.contains('/') {
            true => format!("stat {program}: no such file or directory"),
            false => "executable file not found in $PATH".to_owned(),
        };
        Some(format!("{RUNTIME_ERROR}: exec: \"{program}\": {reason}"))
    }
}
