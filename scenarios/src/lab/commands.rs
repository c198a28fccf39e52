//! The commands of the lab shell, by name.
mod awk;
mod bind_mounts;
mod builtins;
mod compose;
mod containers;
mod copying;
mod curl;
mod dns;
mod docker;
mod docker_errors;
mod faults;
mod files;
mod filters;
mod health_checks;
mod hosts;
mod images;
mod interfaces;
mod joining;
mod jq;
mod kubernetes;
mod machine;
mod naming;
mod places;
mod power;
mod probes;
mod prune;
mod sed;
mod ufw;
mod vagrant;
mod waiting;

use shell::{BUILTINS, UTILITIES, call};

pub(super) use self::bind_mounts::BindMounts;
pub(super) use self::containers::{INTERPRETED_PROGRAMS, Inside};
pub use self::containers::{Overrides, interprets};
pub use self::joining::adopted_address;
pub(super) use self::kubernetes::WORDS as KUBERNETES_WORDS;
pub(super) use self::ufw::Firewall;
use super::job::{Job, Outcome};

/// A command. It gets the name by which it was called, and its arguments.
type Command = fn(&mut Job<'_>, &str, &[&str]) -> Outcome;

/// The commands that only a host has, each with all its names.
const ON_HOSTS: &[(&[&str], Command)] = &[
    (&["docker"], docker::docker),
    (&["docker-compose"], compose::compose),
    (&["ssh"], hosts::ssh),
    (&["scp"], copying::scp),
    (&["hostnamectl"], naming::hostname),
    (&["ss", "netstat", "lsof"], interfaces::sockets),
    (&["docker-machine"], machine::docker_machine),
    (&["vagrant"], vagrant::vagrant),
    (&["ufw"], ufw::ufw),
    (&["poweroff", "halt", "reboot", "shutdown"], power::power),
    (&["systemctl"], power::systemctl),
    (&["service"], power::service),
];

/// The commands that containers have too, apart from the shell's builtins.
const COMMANDS: &[(&[&str], Command)] = &[
    (&["curl", "wget"], curl::curl),
    (&["nslookup", "dig", "drill", "getent"], dns::look_up),
    (&["ping"], probes::ping),
    (&["nc", "ncat", "netcat"], probes::nc),
    (&["logout"], |job, _, arguments| call(job, &[&["exit"], arguments].concat())),
    (&["hostname"], naming::hostname),
    (&["ip", "ifconfig"], interfaces::ip),
    (&["fault"], faults::fault),
    (&["crash", "restart", "freeze", "thaw", "cut", "heal"], faults::by_name),
    (&["traffic"], faults::traffic),
    (&["why"], builtins::why),
    (&["kubernetes"], kubernetes::kubernetes),
    (&["help"], builtins::help),
    (&["sleep"], builtins::sleep),
    (&["uptime"], builtins::uptime),
    (&["date"], builtins::date),
    (&["sh", "ash", "bash", ".", "source"], builtins::sh),
    (&["sudo", "env"], builtins::prefix),
    (&["printenv"], builtins::printenv),
    (&["read"], builtins::read),
    (&["openssl"], builtins::openssl),
    (&["watch"], builtins::watch),
    (&["xargs"], builtins::xargs),
    (&["clear", "chmod"], |_, _, _| Ok(0)),
    (&["which", "command", "type", "hash"], builtins::which),
    (&["whoami"], builtins::whoami),
    (&["pwd"], |job, _, _| call(job, &["echo", &job.working_directory()])),
    (&["cat", "less", "more"], files::cat),
    (&["nano", "vi", "vim"], files::edit),
    (&["tee"], files::tee),
    (&["mkdir"], places::mkdir),
    (&["touch"], files::touch),
    (&["cp"], copying::cp),
    (&["mv"], copying::mv),
    (&["ls"], files::ls),
    (&["rm"], files::rm),
    (&["grep", "egrep"], filters::grep),
    (&["head", "tail"], filters::head_or_tail),
    (&["wc"], filters::wc),
    (&["sort"], filters::sort),
    (&["uniq"], filters::uniq),
    (&["tr"], filters::tr),
    (&["awk"], awk::awk),
    (&["sed"], sed::sed),
    (&["jq"], jq::jq),
];

/// Well-known programs that are not simulated, each with the key of what to type instead.
const MISSING: &[(&[&str], &str)] = &[
    (&["git"], "shell-instead-git"),
    (&["kubectl", "helm", "minikube", "kubeadm"], "shell-instead-kubectl"),
    (&["iptables", "nft", "tc"], "shell-instead-iptables"),
    (&["brctl", "ipvsadm", "nsenter", "tcpdump", "traceroute", "route", "arp"], "shell-instead-network"),
    (&["telnet", "nmap"], "shell-instead-telnet"),
    (&["host"], "shell-instead-host"),
    (&["ab", "hey", "siege", "wrk"], "shell-instead-load"),
    (&["journalctl", "dmesg"], "shell-instead-journal"),
    (&["ps", "top", "htop", "kill", "pkill", "killall", "free", "df"], "shell-instead-processes"),
    (&["base64", "uuidgen", "htpasswd"], "shell-instead-openssl"),
    (&["tree", "find"], "shell-instead-tree"),
    (
        &["python", "python3", "pip", "node", "npm", "go", "java", "make", "mysql", "psql", "redis-cli"],
        "shell-instead-program",
    ),
];

/// Commands with which tutorials install Docker. It is installed already, so they are skipped.
const INSTALLING: &[&str] = &[
    "add-apt-repository",
    "apk",
    "apt",
    "apt-get",
    "apt-key",
    "chown",
    "dnf",
    "dpkg",
    "gpg",
    "groupadd",
    "install",
    "lsb_release",
    "newgrp",
    "usermod",
    "yum",
    "yum-config-manager",
];

/// Commands that change what is not simulated.
const SKIPPED: &[&str] = &["cd", "firewall-cmd", "modprobe", "set", "setenforce", "sysctl"];

/// The command with this name, on a host or in a container.
pub(super) fn find(name: &str, is_inside: bool) -> Option<Command> {
    let mut all = ON_HOSTS.iter().filter(|_| !is_inside).chain(COMMANDS);
    let known = all.find(|(names, _)| names.contains(&name)).map(|(_, command)| *command);
    let known = known.or_else(|| SKIPPED.contains(&name).then_some(builtins::skip));
    let known = known.or_else(|| INSTALLING.contains(&name).then_some(builtins::skip_installation));
    known.or_else(|| MISSING.iter().any(|(names, _)| names.contains(&name)).then_some(report_missing))
}

/// Refuses a program of [`MISSING`], with a hint at what to type instead.
fn report_missing(job: &mut Job<'_>, name: &str, arguments: &[&str]) -> Outcome {
    let words = owned(&[&[name], arguments].concat());
    let problem = format!("sh: {name}: not simulated");
    if crate::docker::command_words(&words).contains(' ') {
        job.mistake(&problem, "shell-did-you-mean", &[("name", &format!("docker {name}"))]);
    } else if let Some((_, key)) = MISSING.iter().find(|(names, _)| names.contains(&name)) {
        job.mistake(&problem, key, &[]);
    }
    Ok(super::host::NOT_FOUND)
}

/// True for a command that a line of a tutorial can begin with.
pub(super) fn exists(name: &str) -> bool {
    find(name, false).is_some() || BUILTINS.contains(&name) || UTILITIES.contains(&name)
}

/// True for a command that no container has.
pub(super) fn needs_host(name: &str) -> bool {
    ON_HOSTS.iter().any(|(names, _)| names.contains(&name))
}

/// The names of the commands that are simulated.
pub(super) fn names() -> impl Iterator<Item = &'static str> {
    let simulated = ON_HOSTS.iter().chain(COMMANDS).flat_map(|(names, _)| *names).copied();
    simulated.chain(BUILTINS).chain(UTILITIES).filter(|name| name.starts_with(char::is_alphabetic))
}

/// The flags and the other arguments of a command.
#[derive(Debug, Default)]
struct Arguments<'a> {
    /// Each flag without its hyphens, and its value if it takes one.
    flags: Vec<(&'a str, &'a str)>,
    rest: Vec<&'a str>,
}

/// Where the flags of a command can stand.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Flags {
    Anywhere,
    /// Before its first other argument, after which another command follows.
    First,
}

impl<'a> Arguments<'a> {
    /// Reads arguments as `getopt` does. `known` has the names of the flags, separated by spaces; those that take a value
    /// end with `=`. `None` for any other flag, or if a value is missing.
    fn read(arguments: &[&'a str], known: &str, place: Flags) -> Option<Self> {
        let takes_value = |name: &str| {
            known.split(' ').find(|flag| flag.trim_end_matches('=') == name).map(|flag| flag.ends_with('='))
        };
        let mut parsed = Arguments::default();
        let mut words = arguments.iter().copied();
        while let Some(word) = words.next() {
            if word == "--" {
                break;
            } else if let Some(long) = word.strip_prefix("--") {
                let (name, value) =
                    long.split_once('=').map_or((long, None), |(name, value)| (name, Some(value)));
                let value = if takes_value(name)? { value.or_else(|| words.next())? } else { "" };
                parsed.flags.push((name, value));
            } else if let Some(mut letters) = word.strip_prefix('-').filter(|letters| !letters.is_empty()) {
                while let Some((name, rest)) =
                    letters.chars().next().map(|first| letters.split_at(first.len_utf8()))
                {
                    let value = match takes_value(name)? {
                        true if rest.is_empty() => Some(words.next()?),
                        true => Some(rest),
                        false => None,
                    };
                    parsed.flags.push((name, value.unwrap_or_default()));
                    letters = if value.is_some() { "" } else { rest };
                }
            } else {
                parsed.rest.push(word);
                if place == Flags::First {
                    break;
                }
            }
        }
        parsed.rest.extend(words);
        Some(parsed)
    }

    /// The values of a flag. `names` has its names, separated by spaces.
    fn values(&self, names: &str) -> impl Iterator<Item = &'a str> {
        self.flags
            .iter()
            .filter(move |(name, _)| names.split(' ').any(|wanted| wanted == *name))
            .map(|(_, value)| *value)
    }

    /// The last value of a flag.
    fn value(&self, names: &str) -> Option<&'a str> {
        self.values(names).last()
    }

    fn has(&self, names: &str) -> bool {
        self.value(names).is_some()
    }
}

pub(super) fn owned(words: &[&str]) -> Vec<String> {
    words.iter().map(|word| (*word).to_owned()).collect()
}
