//! A signal loses no work, and leaves no temporary files.
use std::fs::{self, File};
use std::io::{BufRead, BufReader, Read, Write};
use std::os::unix::process::ExitStatusExt;
use std::path::Path;
use std::process::{Child, Command, ExitStatus, Stdio};
use std::sync::{Arc, Mutex};
use std::thread;
use std::time::{Duration, Instant};

use nix::sys::signal::{SIGHUP, SIGINT, SIGKILL, SIGTERM, Signal, kill};
use nix::unistd::Pid;

use super::{read, words};
use crate::common::{command, files, finish, folder, run};

/// Lines after which virtual time passes slowly, because of a crash loop.
const FIRST_LINES: &str = "docker swarm init\ndocker service create -d --name loop --replicas 20 alpine\n";
const LONG_LINE: &str = "docker service create -d --name late nginx; sleep 36000\n";

/// A program that is killed if the test fails.
struct Running(Child);

impl Running {
    fn start(command: &mut Command) -> Self {
        Running(command.stderr(Stdio::null()).spawn().expect("it starts"))
    }

    fn send(&self, signal: Signal) {
        kill(Pid::from_raw(self.0.id().cast_signed()), signal).expect("it runs");
    }

    fn end_with(mut self, signal: Signal) -> ExitStatus {
        self.send(signal);
        wait_until(|| self.0.try_wait().expect("it is a child").is_some());
        self.0.wait().expect("it has ended")
    }
}

impl Drop for Running {
    fn drop(&mut self) {
        let _ = self.0.kill().and_then(|()| self.0.wait());
    }
}

#[track_caller]
fn wait_until(mut holds: impl FnMut() -> bool) {
    let start = Instant::now();
    while !holds() {
        assert!(start.elapsed() < Duration::from_secs(60), "timed out");
        thread::sleep(Duration::from_millis(10));
    }
}

fn has_saved(folder: &Path, text: &str) -> bool {
    fs::read_to_string(folder.join("saved.yaml")).is_ok_and(|saved| saved.contains(text))
}

#[test]
fn serve_quotes_its_address_and_removes_only_its_sockets() {
    // The path of a socket must be short.
    let sockets = std::env::temp_dir().join(format!("swarm-sim test {}", std::process::id()));
    for kept in [&[][..], &["session.yaml"]] {
        let mut serve = command(Path::new("."), &words("serve --speed 0 --sockets"));
        let mut serve = Running::start(serve.arg(&sockets).stdout(Stdio::piped()));
        let mut line = String::new();
        BufReader::new(serve.0.stdout.take().expect("piped")).read_line(&mut line).expect("read");
        assert_eq!(line, format!("export DOCKER_HOST='unix://{}/manager-1.sock'\n", sockets.display()));
        kept.iter().for_each(|name| fs::write(sockets.join(name), "mine").expect("written"));
        assert!(serve.end_with(SIGTERM).success());
        assert_eq!(sockets.exists(), !kept.is_empty());
    }
    assert_eq!(files(&sockets), ["session.yaml"]);
    fs::remove_dir_all(sockets).expect("removed");
}

#[test]
fn an_interrupted_render_leaves_no_copy() {
    let folder = folder("signal-render");
    let mut prepare = Command::new("sh");
    prepare.current_dir(&folder).arg("-ec").arg(
        "git init -q; mkdir tmp; echo 'services: {web: {image: nginx}}' >s.yml; git add s.yml
         git -c user.name=test -c user.email=test@example.invalid commit -qm first",
    );
    assert_eq!(finish(prepare).code, 0);
    let mut plan = command(&folder, &words("plan --was git:HEAD s.yml --render"));
    plan.arg(r#"touch "$TMPDIR/started"; exec sleep 60"#).env("TMPDIR", folder.join("tmp"));
    let plan = Running::start(&mut plan);
    wait_until(|| folder.join("tmp/started").exists());
    assert_eq!(plan.end_with(SIGTERM).signal(), Some(SIGTERM as i32));
    assert_eq!(files(&folder.join("tmp")), ["started"]);
}

#[test]
fn a_run_under_nohup_ignores_a_hangup_and_leaves_no_partial_file() {
    let folder = folder("signal-trace");
    let mut nohup = Command::new("nohup");
    nohup.arg(command(&folder, &[]).get_program()).current_dir(&folder).stdout(Stdio::null());
    let running = Running::start(nohup.args(words("run worker-failure --until 1000h --trace trace")));
    wait_until(|| !files(&folder).is_empty());
    running.send(SIGHUP);
    assert_eq!(running.end_with(SIGTERM).signal(), Some(SIGTERM as i32));
    assert_eq!(files(&folder), [""; 0]);
}

#[test]
fn a_script_is_saved_while_it_runs() {
    let folder = folder("signal-script");
    fs::write(folder.join("lines"), ["\n", FIRST_LINES, LONG_LINE].concat()).expect("written");
    let mut shell = command(&folder, &words("shell --save saved.yaml"));
    let shell = Running::start(shell.stdin(File::open(folder.join("lines")).expect("opened")));
    wait_until(|| has_saved(&folder, "alpine"));
    shell.end_with(SIGKILL);
    assert!(!has_saved(&folder, "late"));
    assert_eq!(run(&folder, &words("run saved.yaml")).code, 0);
}

#[test]
fn a_signal_saves_a_script_that_is_otherwise_saved_at_its_end() {
    let folder = folder("signal-forced-script");
    fs::write(folder.join("saved.yaml"), "old").expect("written");
    fs::write(folder.join("lines"), [FIRST_LINES, "save first.yaml\n", LONG_LINE].concat()).expect("written");
    let mut shell = command(&folder, &words("shell --save saved.yaml --force"));
    shell.stdin(File::open(folder.join("lines")).expect("opened")).stdout(Stdio::null());
    let shell = Running::start(&mut shell);
    wait_until(|| folder.join("first.yaml").exists());
    shell.end_with(SIGTERM);
    assert_eq!(read(&folder.join("saved.yaml")), read(&folder.join("first.yaml")));
}

/// Collects what a terminal shows, and returns a test for whether that has a text.
fn watch(mut terminal: File) -> impl Fn(&str) -> bool {
    let screen = Arc::new(Mutex::new(String::new()));
    let shared = Arc::clone(&screen);
    thread::spawn(move || {
        let mut bytes = [0; 4096];
        while let Ok(count @ 1..) = terminal.read(&mut bytes) {
            shared.lock().expect("locked").push_str(&String::from_utf8_lossy(&bytes[..count]));
        }
    });
    move |text| screen.lock().expect("locked").contains(text)
}

#[test]
fn ctrl_c_undoes_only_the_running_line() {
    let folder = folder("signal-terminal");
    let terminal = nix::pty::openpty(None, None).expect("the system has a pseudoterminal");
    let mut shell = command(&folder, &words("shell --lang en --save saved.yaml"));
    shell.env("TERM", "xterm").stdin(terminal.slave.try_clone().expect("cloned")).stdout(terminal.slave);
    let shell = Running::start(&mut shell);
    let mut keyboard = File::from(terminal.master);
    let shows = watch(keyboard.try_clone().expect("cloned"));
    wait_until(|| shows("manager1$"));
    // A terminal marks what is pasted.
    writeln!(keyboard, "\x1b[200~{FIRST_LINES}{LONG_LINE}\x1b[201~").expect("typed");
    wait_until(|| has_saved(&folder, "alpine"));
    shell.send(SIGINT);
    wait_until(|| shows("Interrupted."));
    writeln!(keyboard, "echo services=$(docker service ls -q | wc -l)").expect("typed");
    wait_until(|| shows("services=1"));
    shell.end_with(SIGKILL);
    assert!(!has_saved(&folder, "late"));
    assert!(run(&folder, &words("run saved.yaml --no-advice --no-tie-check")).stdout.contains("services=1"));
}
