//! The console events that Windows has in place of signals.
use std::time::Duration;
use std::{io, thread};

use tokio::signal::windows::{ctrl_break, ctrl_c, ctrl_close};

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Signal {
    Interrupt,
    Break,
    ConsoleClosed,
}

pub(super) const CTRL_C: Signal = Signal::Interrupt;

/// Starts a thread that calls `handle` for each event that would have ended the process.
pub(super) fn listen(handle: fn(Signal)) -> io::Result<()> {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
    let (mut interrupts, mut breaks, mut closes) = {
        let _context = runtime.enter();
        (ctrl_c()?, ctrl_break()?, ctrl_close()?)
    };
    thread::Builder::new().spawn(move || {
        loop {
            handle(runtime.block_on(async {
                tokio::select! {
                    _ = interrupts.recv() => Signal::Interrupt,
                    _ = breaks.recv() => Signal::Break,
                    _ = closes.recv() => Signal::ConsoleClosed,
                }
            }));
        }
    })?;
    Ok(())
}

/// Does nothing: [`listen`] leaves out no event.
pub(super) fn listen_to_ctrl_c_in_background() {}

/// Always `None`: only the listening thread learns of an event.
pub(super) fn last_signal() -> Option<Signal> {
    None
}

pub(super) fn exit_by(_signal: Signal) -> ! {
    std::process::exit(130)
}

/// Gives a child time to close its files. Each process of the console gets the event by itself.
pub(super) fn end_child(_process: u32) {
    thread::sleep(Duration::from_millis(300));
}
