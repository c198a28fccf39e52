//! Runs the function of a controller on a thread of its own. That thread and the run take turns, so only one computes at a time.
use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::mpsc::{self, Receiver, Sender};
use std::thread::JoinHandle;

use daemon::ControllerApi;
use reports::analysis::controllers::ControllerDefect;
use scenarios::cluster::processes::seam::{EngineApi, Process, Program, Resume, Yield};
use scenarios::controllers::DeclaredController;
use sim_core::model::{HostId, Setup};

use super::client::{Disk, lock};
use super::{Docker, Error};
use crate::SimTime;

/// A closure as it is before its first tick.
pub(super) struct Function<F>(pub(super) F);

struct FunctionProcess<F> {
    fresh: F,
    engine: HostId,
    hosts: Arc<BTreeMap<String, HostId>>,
    disk: Disk,
    alive: Option<Thread>,
}

/// The thread that has the memory of a process.
struct Thread {
    resume: Sender<(SimTime, Resume)>,
    yielded: Receiver<Yield>,
    handle: JoinHandle<()>,
}

impl<F: FnMut(&mut Docker) -> Result<(), Error> + Clone + Send + Sync + 'static> Program for Function<F> {
    fn start(
        &self,
        controller: &DeclaredController,
        setup: &Setup,
    ) -> Result<Box<dyn Process>, ControllerDefect> {
        let hosts = Arc::new(setup.hosts.iter().map(|(id, host)| (host.name.clone(), id)).collect());
        let (fresh, engine) = (self.0.clone(), controller.engine);
        Ok(Box::new(FunctionProcess { fresh, engine, hosts, disk: Disk::default(), alive: None }))
    }

    fn engine_api(&self) -> Box<dyn EngineApi> {
        Box::<ControllerApi>::default()
    }
}

impl<F: FnMut(&mut Docker) -> Result<(), Error> + Clone + Send + 'static> FunctionProcess<F> {
    /// Starts the first tick of a fresh clone.
    fn spawn(&self, now: SimTime) -> Thread {
        let ((resume, resumed), (yields, yielded)) = (mpsc::channel(), mpsc::channel());
        let (engine, hosts, disk) = (self.engine, Arc::clone(&self.hosts), Arc::clone(&self.disk));
        let mut docker = Docker { resumed, yielded: yields, now, engine, hosts, disk, is_killed: false };
        let mut tick = self.fresh.clone();
        let handle = std::thread::spawn(move || {
            loop {
                let (code, last_line) =
                    tick(&mut docker).map_or_else(|error| (1, error.to_string()), |()| (0, String::new()));
                if docker.wait(Yield::Done { code, last_line }).is_none() {
                    break;
                }
            }
        });
        Thread { resume, yielded, handle }
    }
}

impl<F: FnMut(&mut Docker) -> Result<(), Error> + Clone + Send + 'static> Process for FunctionProcess<F> {
    fn resume(&mut self, now: SimTime, reason: Resume) -> Result<Yield, ControllerDefect> {
        let thread = match self.alive.take() {
            Some(thread) => {
                let _ = thread.resume.send((now, reason));
                thread
            }
            None => self.spawn(now),
        };
        let Ok(next) = thread.yielded.recv() else {
            std::panic::resume_unwind(thread.handle.join().expect_err("only a panic ends the thread"));
        };
        self.alive = Some(thread);
        Ok(next)
    }

    fn kill(&mut self) {
        end(self.alive.take());
    }

    fn lose_disk(&mut self) {
        lock(&self.disk).clear();
    }
}

impl<F> Drop for FunctionProcess<F> {
    fn drop(&mut self) {
        end(self.alive.take());
    }
}

/// Without its channel, a thread unwinds from the call in which it waits.
fn end(thread: Option<Thread>) {
    if let Some(Thread { resume, handle, .. }) = thread {
        drop(resume);
        let _ = handle.join();
    }
}
