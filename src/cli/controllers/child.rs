//! The command of one tick, which ends with the tick, and the end of its output.
use std::io::{self, PipeReader, Read};
use std::os::unix::process::ExitStatusExt;
use std::process::{Command, Stdio};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::mpsc::{self, Receiver};
use std::thread::{self, JoinHandle};
use std::time::Duration;

use scenarios::limits;

use crate::children::process_group;
use crate::signals::Cleanup;

/// The bytes that are kept of the end of its output.
const TAIL_MAX: usize = 300;
/// How long the end of its output may take after its exit. A process that has left its group can hold the pipe open.
const OUTPUT_TIMEOUT: Duration = Duration::from_secs(1);

pub(super) enum ChildEvent {
    /// It has ended with this exit code, or with 128 plus the number of a signal.
    Exited(i32),
    /// Its output has exceeded the limit.
    Flooded,
}

pub(super) struct RunningChild {
    kill: Option<Cleanup>,
    waiter: Option<JoinHandle<()>>,
    tail: Receiver<Vec<u8>>,
}

impl RunningChild {
    pub(super) fn spawn(
        mut command: Command,
        report: impl Fn(ChildEvent) + Clone + Send + 'static,
    ) -> io::Result<Self> {
        let (output, writer) = io::pipe()?;
        command.stdin(Stdio::null()).stdout(writer.try_clone()?).stderr(writer);
        let has_exited = Arc::new(AtomicBool::new(false));
        let (mut child, kill) = process_group::spawn(&mut command, Arc::clone(&has_exited))?;
        drop(command);
        let ((sender, tail), flooded) = (mpsc::channel(), report.clone());
        thread::Builder::new().spawn(move || match read_tail(output) {
            Some(tail) => drop(sender.send(tail)),
            None => flooded(ChildEvent::Flooded),
        })?;
        let waiter = thread::Builder::new().spawn(move || {
            let code = child
                .wait()
                .ok()
                .and_then(|status| status.code().or(status.signal().map(|signal| 128 + signal)));
            has_exited.store(true, Ordering::SeqCst);
            report(ChildEvent::Exited(code.unwrap_or(1)));
        })?;
        Ok(RunningChild { kill: Some(kill), waiter: Some(waiter), tail })
    }

    /// Ends what a command that has exited has left behind, and returns the last line of its output.
    pub(super) fn last_line(&mut self) -> String {
        self.kill = None;
        let tail = self.tail.recv_timeout(OUTPUT_TIMEOUT).unwrap_or_default();
        String::from_utf8_lossy(&tail).trim_end().rsplit('\n').next().unwrap_or_default().trim().to_owned()
    }
}

impl Drop for RunningChild {
    fn drop(&mut self) {
        self.kill = None;
        if let Some(waiter) = self.waiter.take() {
            let _ = waiter.join();
        }
    }
}

/// Reads to the end, and returns the last bytes. None if there is too much, and then the pipe stays open, so that the flood is
/// reported before the end of its writer.
fn read_tail(mut output: PipeReader) -> Option<Vec<u8>> {
    let (mut tail, mut buffer, mut total) = (Vec::new(), [0; 8_192], 0);
    while let Ok(count @ 1..) = output.read(&mut buffer) {
        total += count as u64;
        if limits::CONTROLLER_OUTPUT.check(total).is_err() {
            std::mem::forget(output);
            return None;
        }
        tail.extend_from_slice(&buffer[..count]);
        tail.drain(..tail.len().saturating_sub(TAIL_MAX));
    }
    Some(tail)
}
