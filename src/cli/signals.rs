//! What happens when a signal arrives: Ctrl-C, a closed terminal, `kill`.
//!
//! A signal ends the process without running destructors. So a thread waits for it, saves the user's work, runs each
//! [`Cleanup`], and then lets the signal end the process. That thread starts only when a command first needs it.
//! Two commands react otherwise: see [`catch_ctrl_c`] and [`stop_request`].
#[cfg(unix)]
mod unix;
#[cfg(windows)]
mod windows;

use std::cell::Cell;
use std::collections::BTreeMap;
use std::process::Child;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::{Mutex, MutexGuard, Once, OnceLock, PoisonError, mpsc};
use std::time::Duration;

use tokio::sync::Notify;

#[cfg(unix)]
use self::unix as system;
#[cfg(windows)]
use self::windows as system;

/// How long a signal waits for the save, which may write to a pipe that nobody reads.
const SAVE_TIMEOUT: Duration = Duration::from_secs(10);

type Action = Box<dyn FnOnce() + Send>;

/// The cleanups that have yet to run, in the order of their creation.
static CLEANUPS: Mutex<BTreeMap<u64, Action>> = Mutex::new(BTreeMap::new());
/// Held during [`uninterrupted`] work, and for good once the process is ending.
static CRITICAL_SECTION: Mutex<()> = Mutex::new(());
static SAVE: Mutex<Option<Action>> = Mutex::new(None);
static CATCHES_CTRL_C: AtomicBool = AtomicBool::new(false);
/// Set by Ctrl-C after [`catch_ctrl_c`]. The reader resets it.
pub(crate) static CTRL_C_PRESSED: AtomicBool = AtomicBool::new(false);
static STOP_REQUEST: OnceLock<Notify> = OnceLock::new();

thread_local! {
    static IS_IN_CRITICAL_SECTION: Cell<bool> = const { Cell::new(false) };
}

/// An action that runs once: when this value is dropped, or when a signal ends the process. Later ones run first.
pub(crate) struct Cleanup(u64);

impl Cleanup {
    pub(crate) fn new(action: impl FnOnce() + Send + 'static) -> Self {
        static NEXT_ID: AtomicU64 = AtomicU64::new(0);
        let id = NEXT_ID.fetch_add(1, Ordering::Relaxed);
        uninterrupted(|| lock(&CLEANUPS).insert(id, Box::new(action)));
        Cleanup(id)
    }

    /// Ends a child process, which could otherwise go on writing into a temporary folder. Cancel it once the child has
    /// been waited for.
    pub(crate) fn of_child(child: &Child) -> Self {
        let process = child.id();
        Cleanup::new(move || system::end_child(process))
    }

    /// Drops the action without running it.
    pub(crate) fn cancel(self) {
        lock(&CLEANUPS).remove(&self.0);
    }
}

impl Drop for Cleanup {
    fn drop(&mut self) {
        uninterrupted(|| {
            let action = lock(&CLEANUPS).remove(&self.0);
            if let Some(action) = action {
                action();
            }
        });
    }
}

/// Does short work that no signal may cut in half. The signal takes effect afterwards. Calls can be nested.
pub(crate) fn uninterrupted<R>(work: impl FnOnce() -> R) -> R {
    struct LeaveOnDrop;
    impl Drop for LeaveOnDrop {
        fn drop(&mut self) {
            IS_IN_CRITICAL_SECTION.set(false);
        }
    }

    if IS_IN_CRITICAL_SECTION.replace(true) {
        return work();
    }
    let _leave = LeaveOnDrop;
    listen();
    let _section = lock(&CRITICAL_SECTION);
    work()
}

/// Sets what saves the user's work before a signal ends the process.
pub(crate) fn save_before_exit(save: impl FnOnce() + Send + 'static) {
    *lock(&SAVE) = Some(Box::new(save));
    listen();
}

/// From now on, Ctrl-C only sets [`CTRL_C_PRESSED`].
pub(crate) fn catch_ctrl_c() {
    CATCHES_CTRL_C.store(true, Ordering::SeqCst);
    listen();
    system::listen_to_ctrl_c_in_background();
}

/// Lets Ctrl-C end the process again during long work that does not look at [`CTRL_C_PRESSED`].
pub(crate) fn with_fatal_ctrl_c<R>(work: impl FnOnce() -> R) -> R {
    let was_caught = CATCHES_CTRL_C.swap(false, Ordering::SeqCst);
    let result = work();
    CATCHES_CTRL_C.store(was_caught, Ordering::SeqCst);
    result
}

/// From now on, a signal only completes the returned future. This is for a server, whose normal end is a signal.
pub(crate) fn stop_request() -> impl Future<Output = ()> {
    let request = STOP_REQUEST.get_or_init(Notify::new);
    listen();
    system::listen_to_ctrl_c_in_background();
    request.notified()
}

/// Reacts now to a signal that has just arrived. Ctrl-C also ends child processes, and their failure must not be
/// reported as the result of the command.
pub(crate) fn handle_pending() {
    if let Some(signal) = system::last_signal() {
        handle(signal);
    }
}

/// Runs all cleanups, and exits with a code.
pub(crate) fn exit(code: u8) -> ! {
    clean_up_for_exit();
    std::process::exit(code.into())
}

fn listen() {
    static STARTED: Once = Once::new();
    // If the system has no thread to spare, signals keep their default effect.
    STARTED.call_once(|| drop(system::listen(handle)));
}

fn handle(signal: system::Signal) {
    if let Some(request) = STOP_REQUEST.get() {
        request.notify_one();
    } else if signal == system::CTRL_C && CATCHES_CTRL_C.load(Ordering::SeqCst) {
        CTRL_C_PRESSED.store(true, Ordering::SeqCst);
    } else {
        clean_up_for_exit();
        system::exit_by(signal);
    }
}

fn clean_up_for_exit() {
    // A second caller waits here until the first one has finished.
    static DONE: Once = Once::new();
    DONE.call_once(|| {
        save_with_timeout();
        // Never released, so that the other threads create no further files.
        std::mem::forget(lock(&CRITICAL_SECTION));
        let cleanups = std::mem::take(&mut *lock(&CLEANUPS));
        for action in cleanups.into_values().rev() {
            action();
        }
    });
}

fn save_with_timeout() {
    let Some(save) = lock(&SAVE).take() else { return };
    let (done, wait) = mpsc::channel();
    let _ = std::thread::Builder::new().spawn(move || {
        save();
        done.send(())
    });
    let _ = wait.recv_timeout(SAVE_TIMEOUT);
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}
