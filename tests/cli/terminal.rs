//! What the program only prints on a terminal.
use std::cell::RefCell;
use std::fs::File;
use std::io::{BufRead, BufReader};
use std::process::Stdio;
use std::rc::Rc;

use reports::progress::{Unit, listen};
use scenarios::kubernetes::{self, End};
use scenarios::runner::{self, NoRunObserver, RunOptions};
use scenarios::{Scenario, ScenarioOptions};

use crate::common::{command, folder};

#[test]
fn long_work_shows_progress_and_an_unoptimized_program_says_so() {
    let terminal = nix::pty::openpty(None, None).expect("the system has a pseudoterminal");
    let mut sweep =
        command(&folder("terminal"), &["sweep", "worker-failure", "--seeds", "0..100000", "--jobs", "1"])
            .env("TERM", "xterm")
            .stdout(Stdio::null())
            .stderr(terminal.slave)
            .spawn()
            .expect("the program runs");
    let wanted =
        if env!("OPT_LEVEL") == "0" { "note: this build of swarm-sim is not optimized" } else { "runs" };
    let mut drawn = BufReader::new(File::from(terminal.master)).split(b'\r').map_while(Result::ok);
    let mut shows = |words: &str| drawn.any(|line| String::from_utf8_lossy(&line).contains(words));
    let shown = [shows("of 100000"), shows(wanted)];
    sweep.kill().and_then(|()| sweep.wait()).expect("the program can be stopped");
    assert_eq!(shown, [true, true]);
}

/// The counts and totals that some work reports.
fn reported<R>(unit: Unit, work: impl FnOnce() -> R) -> (Vec<(u64, u64)>, R) {
    let all = Rc::new(RefCell::new(Vec::new()));
    let heard = Rc::clone(&all);
    let result = listen(unit, move |count, total| heard.borrow_mut().push((count, total)), work);
    (all.take(), result)
}

#[test]
fn runs_under_both_systems_report_their_time_and_their_end() {
    let text = "name: s\nuntil: 90s\ncluster: { managers: 1, workers: 2 }\ntimeline:
  - { at: 0s, docker: service create --name web --replicas 2 nginx }
  - { at: 30s, fault: { crash: worker-1 } }\n";
    let scenario = Scenario::parse(text, "s.yaml", &ScenarioOptions::default()).expect("it is valid");
    let run = || {
        runner::run_for_story(
            &scenario,
            RunOptions { keep: sim_core::Keep::Facts, ..RunOptions::default() },
            &mut NoRunObserver,
        )
    };
    let (times, outcome) = reported(Unit::VirtualSeconds, run);
    assert!(times.len() > 10 && times.is_sorted() && times.last() == Some(&(90, 90)), "{times:?}");
    assert_eq!(outcome.simulation.trace_hash(), run().simulation.trace_hash());
    assert_eq!(reported(Unit::Services, run).0, []);

    let compare = || kubernetes::compare_run(&scenario, &outcome.recording, End::AsPlanned);
    let (times, _) = reported(Unit::VirtualSeconds, compare);
    assert!(times.contains(&(30, 90)), "{times:?}");
}

#[test]
fn a_first_deployment_reports_its_services() {
    let path = folder("terminal-services").join("stack.yml");
    std::fs::write(&path, "services: { web: { image: nginx }, cache: { image: redis } }").expect("written");
    let (counts, loaded) = reported(Unit::Services, || swarm_sim::scenario::read(&path));
    assert!(loaded.is_ok() && counts.contains(&(0, 2)) && counts.last() == Some(&(2, 2)), "{counts:?}");
}
