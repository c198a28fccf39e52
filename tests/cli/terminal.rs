//! What the program only prints on a terminal.
use std::fs::File;
use std::io::{BufRead, BufReader};
use std::process::Stdio;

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
