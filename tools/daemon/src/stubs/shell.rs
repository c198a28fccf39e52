//! A toy shell: the few programs that run in simulated containers.
use std::net::Ipv4Addr;

use sim_core::View;
use sim_core::model::{FileKind, HostId};

use super::containers::StandaloneContainers;
use crate::container::Container;

/// The programs that the shell knows.
pub(super) const PROGRAMS: &str = "cat, echo, env, getent, hostname, nslookup, printenv, true and false";
const PATH: &str = "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

/// What a program has printed, and its exit code.
#[derive(Clone, Debug)]
pub(crate) struct Output {
    pub(crate) bytes: Vec<u8>,
    pub(super) exit_code: i32,
}

impl Output {
    pub(super) fn new(bytes: impl Into<Vec<u8>>, exit_code: i32) -> Self {
        Output { bytes: bytes.into(), exit_code }
    }
}

/// A shell in a container.
pub(crate) struct Shell<'a> {
    pub(crate) container: &'a Container,
    pub(crate) host: HostId,
    pub(crate) view: View<'a>,
    pub(crate) standalone: &'a StandaloneContainers,
}

impl Shell<'_> {
    /// Runs a command. `None` for a program that is not simulated.
    pub(crate) fn run(&self, command: &[String]) -> Option<Output> {
        // Some clients send the whole command as one word.
        let words: Vec<&str> = match command {
            [line] => line.split_whitespace().collect(),
            words => words.iter().map(String::as_str).collect(),
        };
        let (program, arguments) = words.split_first()?;
        let hostname = &self.container.hostname;
        Some(match (program.rsplit('/').next()?, arguments) {
            ("true", _) => Output::new("", 0),
            ("false", _) => Output::new("", 1),
            ("echo", words) => Output::new(words.join(" ") + "\n", 0),
            ("hostname", []) => Output::new(format!("{hostname}\n"), 0),
            ("env" | "printenv", []) => {
                let variables: String =
                    self.variables().map(|(name, value)| format!("{name}={value}\n")).collect();
                Output::new(format!("{PATH}\nHOSTNAME={hostname}\n{variables}"), 0)
            }
            ("printenv", [name]) => match self.variables().find(|(known, _)| known == name) {
                Some((_, value)) => Output::new(format!("{value}\n"), 0),
                None => Output::new("", 1),
            },
            ("cat", [_, ..]) => self.cat(arguments),
            ("nslookup", [name]) => self.nslookup(name),
            ("getent", ["hosts" | "ahosts", name]) => {
                let addresses = self.resolve(name);
                let lines: String =
                    addresses.iter().map(|address| format!("{address:<17} {name}\n")).collect();
                Output::new(lines, if addresses.is_empty() { 2 } else { 0 })
            }
            _ => return None,
        })
    }

    fn variables(&self) -> impl Iterator<Item = (&str, &str)> {
        self.container.env.iter().map(|variable| variable.split_once('=').unwrap_or((variable, "")))
    }

    fn cat(&self, paths: &[&str]) -> Output {
        let mut output = Output::new("", 0);
        for path in paths {
            if let Some(content) = self.read(path) {
                output.bytes.extend(content);
            } else {
                output.bytes.extend(format!("cat: can't open '{path}': No such file or directory\n").bytes());
                output.exit_code = 1;
            }
        }
        output
    }

    /// The content of the secret or config that a task has at a path.
    fn read(&self, path: &str) -> Option<&[u8]> {
        let spec = &self.container.task.as_ref()?.spec.container;
        [(FileKind::Secret, "/run/secrets/"), (FileKind::Config, "/")].into_iter().find_map(
            |(kind, folder)| {
                let is_at_path = |target: &str| path == target || path.strip_prefix(folder) == Some(target);
                let mut references = spec.files(kind).iter();
                let reference = references.find(|reference| {
                    reference.target.as_ref().is_some_and(|target| is_at_path(&target.name))
                })?;
                Some(&*self.view.store()?.file_by_name(kind, &reference.name)?.spec.data)
            },
        )
    }

    fn nslookup(&self, name: &str) -> Output {
        let server = "Server:\t\t127.0.0.11\nAddress:\t127.0.0.11:53\n\n";
        let addresses = self.resolve(name);
        if addresses.is_empty() {
            return Output::new(format!("{server}** server can't find {name}: NXDOMAIN\n\n"), 1);
        }
        let answers: String =
            addresses.iter().map(|address| format!("Name:\t{name}\nAddress: {address}\n")).collect();
        Output::new(format!("{server}Non-authoritative answer:\n{answers}\n"), 0)
    }

    /// Resolves a name on the container's networks: first among standalone containers, then in the swarm.
    fn resolve(&self, name: &str) -> Vec<Ipv4Addr> {
        if let Some(address) = self.standalone.resolve(self.host, self.container, name) {
            return vec![address];
        }
        let mut answers = self.container.endpoints.iter().map(|endpoint| {
            let suffix = format!(".{}", endpoint.network_name);
            self.view.resolve(self.host, &format!("{}{suffix}", name.strip_suffix(&suffix).unwrap_or(name)))
        });
        answers.find(|answer| !answer.is_empty()).into_iter().flatten().map(|named| named.address).collect()
    }
}
