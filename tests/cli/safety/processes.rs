//! The ports that the program opens, and the processes that it starts.
use std::fs;
use std::io::{BufRead, BufReader};
use std::net::TcpStream;
use std::path::Path;
use std::process::{Child, Stdio};
use std::time::{Duration, Instant};

use nix::sys::signal::{Signal, kill};
use nix::unistd::Pid;

use crate::common::{command, exchange, finish, folder};

/// A server that ends with its test.
struct Server(Child);

impl Drop for Server {
    fn drop(&mut self) {
        let _ = kill(Pid::from_raw(self.0.id().cast_signed()), Signal::SIGTERM);
        let _ = self.0.wait();
    }
}

#[test]
fn the_port_of_serve_needs_the_token_of_the_printed_address() {
    let folder = folder("serve-token");
    let mut serve = command(&folder, &["serve", "--speed", "0", "--workers", "0"]);
    let mut server = Server(serve.stdout(Stdio::null()).stderr(Stdio::piped()).spawn().expect("it starts"));
    let mut remarks = BufReader::new(server.0.stderr.take().expect("it is piped")).lines();
    let remark = remarks.next().expect("it says where its page is").expect("that is text");
    let page = remark.split_once("http://").and_then(|(_, page)| page.strip_suffix("/simulator/"));
    let (address, token) = page.and_then(|page| page.split_once('/')).expect("the address has a token");

    let status = |line: &str| {
        let stream = TcpStream::connect(address).expect("it listens");
        exchange(stream, line, &format!("Host: {address}\r\n"), "save").0
    };
    let wrong = "0".repeat(token.len());
    for path in ["/simulator", "/simulator/", "/simulator/run", "/services", "/_ping"] {
        for prefix in [String::new(), format!("/{wrong}"), format!("/{}", &token[1..]), format!("/{token}0")]
        {
            assert_eq!(status(&format!("POST {prefix}{path}")), 403, "{prefix}{path}");
        }
        assert_eq!(status(&format!("GET /{token}{path}")), 200, "{path}");
    }

    // Where there are no sockets, this is the address of the first manager.
    let mut ctl = command(&folder, &["ctl", "status"]);
    ctl.env("DOCKER_HOST", format!("tcp://{address}/{token}"));
    assert_eq!(finish(ctl).code, 0);
}

/// Waits until a condition holds. False if it still does not after a long time.
fn soon(condition: impl Fn() -> bool) -> bool {
    let began = Instant::now();
    while !condition() && began.elapsed() < Duration::from_secs(30) {
        std::thread::sleep(Duration::from_millis(10));
    }
    condition()
}

#[test]
#[cfg(target_os = "linux")]
fn nothing_that_a_command_of_the_user_starts_outlives_the_program() {
    const START: &str = "for how in env setsid; do ($how sleep 300 >/dev/null 2>&1 & echo $! >>started); done; mv started pids";
    let endings = [None, Some(Signal::SIGTERM), Some(Signal::SIGHUP), Some(Signal::SIGKILL)];
    for signal in endings {
        let script = format!("{START}; {}", if signal.is_some() { "sleep 300" } else { "cat stack.yml" });
        for words in
            [["run", "stack.yml", "--render", &script], ["learn", "keep-them-running", "--program", &script]]
        {
            let folder = folder("orphans");
            fs::write(folder.join("stack.yml"), "services: { web: { image: nginx } }").expect("written");
            let mut program = command(&folder, &words)
                .stdout(Stdio::null())
                .stderr(Stdio::null())
                .spawn()
                .expect("it starts");
            assert!(soon(|| folder.join("pids").exists()));
            if let Some(signal) = signal {
                kill(Pid::from_raw(program.id().cast_signed()), signal).expect("it runs");
            }
            program.wait().expect("it ends");

            let pids = fs::read_to_string(folder.join("pids")).expect("read");
            let has_ended = |pid: &str| {
                let status = fs::read_to_string(Path::new("/proc").join(pid).join("stat"));
                status.map_or(true, |status| status.contains(") Z "))
            };
            assert_eq!(pids.lines().count(), 2);
            assert!(soon(|| pids.lines().all(has_ended)), "{} after {signal:?}", words[0]);
        }
    }
}
