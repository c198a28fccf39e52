//! Tells the commands that a reader has to type from those that a page only mentions.
use super::super::commands::owned;
use super::super::prose::Place;
use super::super::statements::begins_with_command;
use crate::docker;

/// The programs beside docker that change a host, or the host on which the reader types.
const CHANGING: [&str; 8] =
    ["docker-compose", "reboot", "service", "shutdown", "ssh", "systemctl", "ufw", "vagrant"];

/// A command without its prompt.
pub(super) fn typed(text: &str) -> &str {
    docker::split_prompt(text, &begins_with_command).map_or(text, |(_, typed)| typed)
}

/// True for a docker command, and for one that changes a host, sends a request or lets time pass.
pub(super) fn is_step(text: &str) -> bool {
    match typed(text).trim_start_matches("sudo ").split_once(' ') {
        Some(("docker-machine", rest)) => rest.contains(' ') || rest == "ls",
        Some(("echo" | "printf" | "cat" | "openssl" | "watch" | "for" | "while", rest)) => {
            rest.contains("docker ")
        }
        Some(("eval", rest)) => rest.contains("docker-machine "),
        Some(("export" | "unset", rest)) => rest.starts_with("DOCKER_HOST"),
        Some(("sleep", rest)) => rest.starts_with(|c: char| c.is_ascii_digit()),
        Some(("service", rest)) => rest.starts_with("docker "),
        Some((program, _)) => {
            ["docker", "curl", "dig", "nslookup", "ping", "wget"].contains(&program)
                || CHANGING.contains(&program)
        }
        None => false,
    }
}

/// True for a command that has more than its name, unlike `docker service create`.
fn is_whole(text: &str) -> bool {
    let words: Vec<&str> = typed(text).split_whitespace().filter(|word| *word != "sudo").collect();
    let is_name = match words[..] {
        ["docker", "swarm", "init" | "leave" | "unlock" | "unlock-key"] => false,
        ["docker", ref rest @ ..] => docker::command_words(&owned(rest)).split(' ').count() >= rest.len(),
        _ => false,
    };
    !is_name && !text.contains("...")
}

/// True for a whole command, and for one that needs no arguments.
pub(super) fn can_run(text: &str) -> bool {
    is_whole(text)
        || text.ends_with(" prune")
        || [" ls", " list", " ps", " info", " images", " version"].iter().any(|verb| text.ends_with(verb))
            && !text.ends_with("service ps")
            && !text.ends_with("stack ps")
}

/// True for a command that takes its host or its engine down.
pub(super) fn stops_host(text: &str) -> bool {
    matches!(
        text.trim_start_matches("sudo ").split_whitespace().collect::<Vec<_>>()[..],
        ["halt" | "poweroff" | "reboot" | "shutdown", ..]
            | ["systemctl", "kill" | "stop", "docker" | "docker.service", ..]
            | ["service", "docker", "stop"]
    )
}

/// True for a command after which the reader types in a container.
pub(super) fn opens_shell(text: &str) -> bool {
    let words: Vec<&str> = text.split(" #").next().unwrap_or_default().split_whitespace().collect();
    let has = |wanted: &[&str]| words.iter().any(|word| wanted.contains(word));
    let is_shell = |last: &&str| ["ash", "bash", "sh"].contains(&last.trim_start_matches("/bin/"));
    has(&["docker"])
        && has(&["-it", "-ti"])
        && !has(&["-d", "--detach"])
        && words.last().is_some_and(is_shell)
}

/// A line without the mark of an item of a list.
pub(super) fn without_bullet(line: &str) -> &str {
    let number = line.trim_start_matches(|c: char| c.is_ascii_digit());
    let rest = if number.len() < line.len() {
        number.strip_prefix(['.', ')'])
    } else {
        line.strip_prefix(['-', '*', '+'])
    };
    rest.and_then(|rest| rest.strip_prefix(' ')).map_or(line, str::trim_start)
}

/// A line without the `{{execute HOST2}}` of Katacoda at its end, and the host that this names.
pub(super) fn action(text: &str) -> (&str, Option<Place>) {
    let parts = text.trim_end().strip_suffix("}}").and_then(|rest| rest.rsplit_once("`{{"));
    let Some((code, words)) = parts.filter(|(_, words)| words.contains("exec")) else { return (text, None) };
    let number = words.split_once("HOST").and_then(|(_, number)| number.trim().parse::<u8>().ok());
    (&text[..=code.len()], number.map(|number| Place::Host(format!("host{number:02}"))))
}

/// A line without its backticks, if it has nothing but a command between them, and perhaps a bullet or a prompt.
pub(super) fn sole_command(text: &str) -> Option<String> {
    let (prompt, code) = without_bullet(action(text).0.trim()).strip_suffix('`')?.split_once('`')?;
    let code = code.trim_matches(['`', ' ']);
    let line = format!("{prompt}{code}");
    (!code.contains('`') && (prompt.is_empty() || typed(&line) == code) && can_run(code)).then_some(line)
}

/// True for a line with nothing but a command between backticks, which is as good as a fence.
pub(super) fn stands_alone(text: &str) -> bool {
    sole_command(text).is_some()
}
