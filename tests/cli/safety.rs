//! No command shows a secret or harms a file. The command lines of these tests come from the program's own help.
mod command_lines;
mod files;
mod processes;
mod receipts;
mod secrets;

use std::fs;
use std::net::TcpListener;
use std::path::{Path, PathBuf};
use std::process::Stdio;

use serde_json::Value;

use crate::common::{ProgramOutput, finish};
use crate::dump::Stub;
use crate::serve::Served;

/// What all secrets in the inputs begin with.
const MARKER: &str = "MARKER";

/// A folder with the inputs of `tests/testdata/safety`, and with a docker client whose cluster has secrets too.
struct Project {
    stub: Stub,
    /// The cluster of `ctl`.
    served: Option<Served>,
    /// A server that is given this port reads its input, and then exits.
    taken_port: TcpListener,
}

impl Project {
    fn new(name: &str) -> Self {
        let objects: Vec<Value> = serde_json::from_str(&input("inspect.json")).expect("it is JSON");
        let stub = Stub::new(name, &[("node", objects[0].clone()), ("service", objects[1].clone())]);
        for file in crate::common::files(&inputs()) {
            stub.write(&file, &input(&file));
        }
        Project { stub, served: None, taken_port: TcpListener::bind("127.0.0.1:0").expect("a port is free") }
    }

    fn with_cluster(name: &str) -> Self {
        let scenario = inputs().join("scenario.yaml");
        let served = Served::with(
            &format!("{name}-c"),
            &[scenario.to_str().expect("the path is text"), "--speed", "0"],
        );
        assert_eq!(served.ctl("run 60s").code, 0);
        Project { served: Some(served), ..Project::new(name) }
    }

    fn path(&self, name: &str) -> PathBuf {
        self.stub.0.join(name)
    }

    /// Runs a command line. `< FILE` at its end is its standard input.
    fn run(&self, line: &str) -> ProgramOutput {
        let line =
            line.replace("PORT", &self.taken_port.local_addr().expect("it is bound").port().to_string());
        let (words, stdin) =
            line.split_once(" < ").map_or((line.as_str(), None), |(words, file)| (words, Some(file)));
        let mut command = self.stub.command(words);
        command.stdin(
            stdin.map_or_else(Stdio::null, |file| fs::File::open(self.path(file)).expect("it exists").into()),
        );
        if let Some(served) = self.served.as_ref().filter(|_| words.starts_with("ctl ")) {
            command.env("DOCKER_HOST", &served.docker_host);
        }
        finish(command)
    }

    /// The files that commands have written to `out` or `storms`.
    fn outputs(&self) -> Vec<PathBuf> {
        let mut files = Vec::new();
        let mut open = vec![self.path("out"), self.path("storms")];
        while let Some(path) = open.pop() {
            if path.is_dir() {
                open.extend(crate::common::files(&path).iter().map(|name| path.join(name)));
            } else if path.exists() {
                files.push(path);
            }
        }
        files
    }

    fn clear_outputs(&self) {
        for path in [self.path("out"), self.path("storms")] {
            let _ = fs::remove_dir_all(&path).or_else(|_| fs::remove_file(&path));
        }
    }
}

fn inputs() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/testdata/safety")
}

fn input(name: &str) -> String {
    fs::read_to_string(inputs().join(name)).expect("it is an input")
}
