//! What is known of the small programs and the images that tutorials run.
use shell::{Call, file_name, is_shell, outline, script_at};

use super::image_defaults::{exposed_ports, full_command};
use crate::model::program::check::CheckVerdict;
use crate::model::program::end::BRIEF;
use crate::model::setup::{ServerBehaviour, image_name};
use crate::model::standalone::StandaloneSpec;
use crate::model::{ContainerSpec, EndSignal, HostId, Setup};

/// Programs that go on without listening on a port, and whether they handle the stop signal.
const IDLE: [(&str, bool); 6] =
    [("cat", false), ("ping", false), ("sleep", false), ("tail", false), ("top", true), ("watch", true)];
const REGISTRY_PORT: u16 = 5_000;

/// The ports on which a program listens.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Listening {
    /// Exactly the listed ports, which may be none.
    On(Vec<u16>),
    /// The usual ports of its image, because nothing has configured others.
    AsUsual,
    Unknown,
}

/// The program of a container and its arguments. The scripts with which well-known images begin execute what they are given.
fn words_of(spec: &ContainerSpec) -> Vec<String> {
    let mut words = full_command(&spec.image, &spec.command, &spec.args);
    let has_program = spec.command.is_empty() && spec.args.first().is_some_and(|word| !word.starts_with('-'));
    if has_program && words[0].ends_with("entrypoint.sh") && words.len() > spec.args.len() {
        words.remove(0);
    }
    words
}

/// A command as the engine lists it: arguments that contain a space are quoted.
#[must_use]
pub fn command_line(words: &[String]) -> String {
    let quoted = |(place, word): (usize, &String)| {
        if place > 0 && word.contains(' ') { format!("'{word}'") } else { word.clone() }
    };
    words.iter().enumerate().map(quoted).collect::<Vec<_>>().join(" ")
}

/// True for `PROGRAM --version` and the like.
pub(crate) fn asks_for_version(spec: &ContainerSpec) -> bool {
    spec.args.len() <= 2
        && spec.args.last().is_some_and(|word| ["--version", "--help"].contains(&word.as_str()))
        || matches!(&words_of(spec)[..], [program, flag] if ["-v", "-V"].contains(&flag.as_str()) && ["httpd", "nginx", "node", "redis-server"].contains(&program.as_str()))
}

fn idle(program: &str) -> Option<bool> {
    IDLE.iter().find(|(name, _)| *name == file_name(program)).map(|(_, handles_stop)| *handles_stop)
}

/// True for a program of which it is known whether it ends.
#[must_use]
pub fn is_known_program(program: &str) -> bool {
    is_shell(program) || idle(program).is_some() || BRIEF.contains(&file_name(program))
}

/// True for `nc -l`.
#[must_use]
pub fn is_listener(words: &[impl AsRef<str>]) -> bool {
    let mut words = words.iter().map(AsRef::as_ref);
    words.next().is_some_and(|program| ["nc", "ncat", "netcat"].contains(&file_name(program)))
        && words.any(|word| {
            word == "--listen" || word.starts_with('-') && !word.starts_with("--") && word.contains('l')
        })
}

/// The TCP ports on which the program of a well-known image listens by default.
#[must_use]
pub fn usual_ports(image: &str) -> &'static [u16] {
    if image_name(image) == "registry" { &[REGISTRY_PORT] } else { exposed_ports(image) }
}

/// True for a script that only calls programs which listen on no port.
fn only_waits(script: &str) -> bool {
    const KEYWORDS: [&str; 11] =
        [":", "do", "done", "else", "exec", "exit", "fi", "if", "then", "until", "while"];
    let is_quiet = |call: &Call| {
        let program = call.words.iter().find(|word| !KEYWORDS.contains(&word.as_str()));
        program.is_none_or(|program| is_known_program(program) && !is_shell(program))
    };
    let calls = outline(script);
    !calls.is_empty() && calls.iter().all(is_quiet)
}

/// True for a program that is known to listen on no port.
#[must_use]
pub fn is_idle(spec: &ContainerSpec) -> bool {
    listening(spec) == Listening::On(Vec::new())
}

pub(crate) fn listening(spec: &ContainerSpec) -> Listening {
    let words = words_of(spec);
    let has_files =
        !spec.configs.is_empty() || spec.mounts.iter().any(|mount| mount.target.starts_with("/etc"));
    match &words[..] {
        [only] if is_shell(only) => Listening::On(Vec::new()),
        [program, ..] if idle(program).is_some() => Listening::On(Vec::new()),
        _ if script_at(&words).is_some_and(|place| only_waits(&words[place])) => Listening::On(Vec::new()),
        _ if is_listener(&words) => {
            Listening::On(words.iter().filter_map(|word| word.parse().ok()).collect())
        }
        [] if image_name(&spec.image) == "registry" && !has_files => {
            let address = spec.env.iter().rev().find_map(|entry| entry.strip_prefix("REGISTRY_HTTP_ADDR="));
            let port =
                address.map_or(Some(REGISTRY_PORT), |address| address.rsplit(':').next()?.parse().ok());
            port.map_or(Listening::Unknown, |port| Listening::On(vec![port]))
        }
        _ if full_command(&spec.image, &spec.command, &spec.args) == full_command(&spec.image, &[], &[])
            && spec.env.is_empty()
            && spec.mounts.is_empty() =>
        {
            Listening::AsUsual
        }
        _ => Listening::Unknown,
    }
}

/// False if the program of a container is known not to listen on a port that its image allows.
pub(crate) fn may_listen_on(
    port: u16,
    spec: &ContainerSpec,
    standalone: Option<&StandaloneSpec>,
    server: &ServerBehaviour,
) -> bool {
    match listening(spec) {
        _ if standalone.is_some_and(|standalone| standalone.is_interpreted) => false,
        Listening::On(ports) => ports.contains(&port) || !ports.is_empty() && server.ports.is_some(),
        Listening::AsUsual if standalone.is_some() && server.ports.is_none() => {
            let usual = exposed_ports(&spec.image);
            usual.is_empty() || usual.contains(&port)
        }
        Listening::AsUsual | Listening::Unknown => true,
    }
}

/// The verdict on the health check that a client has given to a standalone container. None if it has given none.
#[must_use]
pub fn check_verdict(standalone: &StandaloneSpec, host: HostId, setup: &Setup) -> Option<CheckVerdict> {
    let spec = &standalone.task.container;
    // The engine runs no check of a kind that it does not know.
    let kind = spec.health.as_ref()?.test.first();
    if kind.is_some_and(|kind| kind != "CMD" && kind != "CMD-SHELL") {
        return None;
    }
    let server = &setup.images.profile(&spec.image, host).server;
    CheckVerdict::with_closed_ports(spec, host, setup, &|port| {
        !may_listen_on(port, spec, Some(standalone), server)
    })
}

/// True for a program that has no handler for the stop signal, which the first process of a container then never gets.
#[must_use]
pub(crate) fn lacks_stop_handler(spec: &ContainerSpec) -> bool {
    match &words_of(spec)[..] {
        [only] if is_shell(only) => true,
        [shell, _, script] if is_shell(shell) => {
            script.contains("sleep") && !script.contains("trap") && !script.contains("exec")
        }
        words @ [program, ..] => idle(program) == Some(false) || is_listener(words),
        [] => false,
    }
}

/// True if an image names another stop signal than this one. An engine then does not take it for a request to stop.
pub(crate) fn has_other_stop_signal(image: &str, signal: EndSignal) -> bool {
    match image_name(image) {
        "nginx" => signal != EndSignal::Quit,
        "postgres" => signal != EndSignal::Int,
        name => ["haproxy", "httpd", "wordpress"].contains(&name),
    }
}

/// True if a program is bash, and the image is known to have none.
#[must_use]
pub fn lacks_bash(image: &str, program: &str) -> bool {
    file_name(program) == "bash" && ["alpine", "busybox"].contains(&image_name(image))
}

/// The flag that would be executed as a program, because it stands after a well-known image without an entry point.
pub(crate) fn flag_as_program(spec: &ContainerSpec) -> Option<&str> {
    let flag = spec.args.first().filter(|word| word.starts_with('-') && spec.command.is_empty())?;
    let is_known = !full_command(&spec.image, &[], &[]).is_empty();
    (is_known && words_of(spec).first() == Some(flag)).then_some(flag)
}

/// True if the entry point of nginx is given a flag, which it tries to execute.
pub(crate) fn executes_flag(spec: &ContainerSpec) -> bool {
    image_name(&spec.image) == "nginx"
        && spec.command.is_empty()
        && spec.args.first().is_some_and(|word| word.starts_with('-'))
}
