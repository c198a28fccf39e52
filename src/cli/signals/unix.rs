//! Signals on Unix.
use std::process::{Command, Stdio};
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, LazyLock, OnceLock};
use std::time::{Duration, Instant};
use std::{fs, io, thread};

use nix::sys::wait::{WaitPidFlag, WaitStatus, waitpid};
use nix::unistd::Pid;
use signal_hook::consts::{SIGHUP, SIGINT, SIGQUIT, SIGTERM, SIGXCPU, SIGXFSZ};
use signal_hook::iterator::{Handle, Signals};

pub(super) type Signal = std::ffi::c_int;

pub(super) const CTRL_C: Signal = SIGINT;
/// The signals with which terminals, `kill` and `ulimit` end a process.
const FATAL: [Signal; 6] = [SIGHUP, SIGINT, SIGQUIT, SIGTERM, SIGXCPU, SIGXFSZ];
/// How long a child process gets to end, before SIGTERM and after it.
const CHILD_GRACE_PERIOD: Duration = Duration::from_millis(300);

static LISTENER: OnceLock<Handle> = OnceLock::new();
/// Set in the signal handler itself, before the listening thread wakes up. 0 if there was no signal.
static LAST_SIGNAL: LazyLock<Arc<AtomicUsize>> = LazyLock::new(Arc::default);

/// Starts a thread that calls `handle` for each signal that would have ended the process.
pub(super) fn listen(handle: fn(Signal)) -> io::Result<()> {
    let mut signals = Signals::new(std::iter::empty::<Signal>())?;
    let listener = signals.handle();
    thread::Builder::new().spawn(move || signals.forever().for_each(handle))?;
    let listener = LISTENER.get_or_init(|| listener);
    let ignored = ignored_signals();
    for signal in FATAL.into_iter().filter(|signal| !ignored.contains(signal)) {
        listener.add_signal(signal)?;
        signal_hook::flag::register_usize(signal, Arc::clone(&LAST_SIGNAL), signal as usize)?;
    }
    Ok(())
}

/// Listens to SIGINT even if it is ignored, as it is in a program that a script starts with `&`.
pub(super) fn listen_to_ctrl_c_in_background() {
    if let Some(listener) = LISTENER.get() {
        let _ = listener.add_signal(SIGINT);
    }
}

/// The signals that the parent has set to be ignored, as `nohup` does. Asking `sigaction` would need unsafe code.
fn ignored_signals() -> Vec<Signal> {
    let status = fs::read_to_string("/proc/self/status").unwrap_or_default();
    let mask = status.lines().find_map(|line| line.strip_prefix("SigIgn:"));
    match mask.and_then(|mask| u128::from_str_radix(mask.trim(), 16).ok()) {
        Some(mask) => FATAL.into_iter().filter(|signal| mask & (1 << (signal - 1)) != 0).collect(),
        None => [SIGHUP, SIGINT].into_iter().filter(|signal| child_survives(*signal)).collect(),
    }
}

/// True if a child process survives a signal. It inherits which signals are ignored.
fn child_survives(signal: Signal) -> bool {
    let mut shell = Command::new("/bin/sh");
    shell.arg("-c").arg(format!("kill -{signal} $$")).stdin(Stdio::null()).stderr(Stdio::null());
    shell.status().is_ok_and(|status| status.success())
}

pub(super) fn last_signal() -> Option<Signal> {
    Signal::try_from(LAST_SIGNAL.load(Ordering::SeqCst)).ok().filter(|signal| *signal != 0)
}

/// Lets a signal end the process. A shell leaves its loop only then, and not for the exit code 130.
pub(super) fn exit_by(signal: Signal) -> ! {
    // The first process of a container cannot be ended by its own signal.
    if std::process::id() != 1 {
        let _ = signal_hook::low_level::emulate_default_handler(signal);
    }
    std::process::exit(128 + signal)
}

/// Sends SIGTERM to a child, unless it ends by itself: a signal from the terminal has reached it too.
pub(super) fn end_child(process: u32) {
    let child = Pid::from_raw(process.cast_signed());
    if !wait_briefly_for(child) {
        let _ = nix::sys::signal::kill(child, nix::sys::signal::SIGTERM);
        wait_briefly_for(child);
    }
}

/// True if the child has ended within [`CHILD_GRACE_PERIOD`].
fn wait_briefly_for(child: Pid) -> bool {
    let start = Instant::now();
    while waitpid(child, Some(WaitPidFlag::WNOHANG)) == Ok(WaitStatus::StillAlive) {
        if start.elapsed() > CHILD_GRACE_PERIOD {
            return false;
        }
        thread::sleep(Duration::from_millis(5));
    }
    true
}
