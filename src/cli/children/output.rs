//! Reads what another program prints.
use std::io::{self, Read};
use std::process::{Child, ChildStdout, Output};
use std::sync::mpsc;
use std::time::Duration;

use scenarios::limits::Limit;

use crate::signals::Cleanup;

/// What git sets for a hook. These hold only in the folder where the hook starts.
pub(crate) const HOOK_VARIABLES: [&str; 5] =
    ["GIT_DIR", "GIT_WORK_TREE", "GIT_COMMON_DIR", "GIT_INDEX_FILE", "GIT_PREFIX"];

/// Waits for a program whose outputs are piped, and keeps the first `error_bytes` of its standard error. It is killed if
/// its standard output exceeds the limit.
pub(crate) fn output(child: Child, limit: &'static Limit, error_bytes: u64) -> io::Result<Output> {
    output_within(Duration::MAX, child, limit, error_bytes)
}

/// Like [`output`], but kills the program and fails with `TimedOut` if its standard output is still open after `timeout`.
pub(crate) fn output_within(
    timeout: Duration,
    mut child: Child,
    limit: &'static Limit,
    error_bytes: u64,
) -> io::Result<Output> {
    let end_child = Cleanup::of_child(&child);
    let (stdout, mut stderr) = child.stdout.take().zip(child.stderr.take()).expect("both are piped");
    // The program would block if one pipe filled up while the other one is read.
    let errors = std::thread::Builder::new().spawn(move || {
        let mut bytes = Vec::new();
        let _ = stderr.by_ref().take(error_bytes).read_to_end(&mut bytes);
        let _ = io::copy(&mut stderr, &mut io::sink());
        bytes
    });
    let printed = errors.and_then(|errors| Ok((read_within(timeout, stdout, limit)?, errors)));
    let (stdout, errors) = match printed {
        Ok(printed) => printed,
        Err(error) => {
            // SIGTERM comes first, so that a supervisor can end what the command has started.
            drop(end_child);
            if matches!(child.try_wait(), Ok(None)) {
                let _ = child.kill().and_then(|()| child.wait());
            }
            return Err(error);
        }
    };
    let status = child.wait();
    end_child.cancel();
    let status = status?;
    Ok(Output { status, stdout, stderr: errors.join().unwrap_or_default() })
}

fn read_within(timeout: Duration, stdout: ChildStdout, limit: &'static Limit) -> io::Result<Vec<u8>> {
    let (sender, receiver) = mpsc::channel();
    std::thread::Builder::new().spawn(move || sender.send(limit.read(stdout)))?;
    receiver.recv_timeout(timeout).map_err(|_| io::Error::from(io::ErrorKind::TimedOut))?
}
