//! `docker exec`: requests from a container, and which secrets it has.
use sim_core::model::Task;

use super::super::job::{Job, Outcome};
use super::{Arguments, Flags, curl};

/// Where a container finds its secrets.
const SECRETS: &str = "/run/secrets";

pub(super) fn exec(job: &mut Job<'_>, arguments: &[&str]) -> Outcome {
    let read = Arguments::read(arguments, "i t interactive tty", Flags::First).unwrap_or_default();
    let is_about_secrets = read.rest.last().is_some_and(|path| path.starts_with(SECRETS));
    let (name, program, rest) = match &read.rest[..] {
        [name, program @ ("curl" | "wget"), rest @ ..] => (*name, *program, rest),
        [name, program @ ("ls" | "cat"), .., path] if is_about_secrets => {
            (*name, *program, std::slice::from_ref(path))
        }
        _ => return Ok(job.mistake("docker: this use of `docker exec` is not supported", "shell-exec", &[])),
    };
    let Some(host) = job.docker_host() else { return Ok(1) };
    let container = match job.cluster().simulation().engine(host).and_then(|engine| engine.container(name)) {
        Ok(container) if job.view().runs_task(host, container.task.id) => container,
        Ok(container) => {
            return Ok(
                job.fail(&format!("Error response from daemon: container {} is not running", container.id))
            );
        }
        Err(refusal) => return Ok(job.fail(&format!("Error response from daemon: {}", refusal.message))),
    };
    match (program, rest) {
        ("ls" | "cat", [path]) => Ok(secrets(job, &container.task, program, path.trim_end_matches('/'))),
        _ => curl::request(job, program, rest, Some((host, &container.task))),
    }
}

/// `ls` or `cat` of the folder with the secrets, or of a file in it.
fn secrets(job: &mut Job<'_>, task: &Task, program: &str, path: &str) -> u8 {
    let files = task.spec.container.secrets.iter().filter_map(|secret| {
        let target = &secret.target.as_ref()?.name;
        Some((
            if target.starts_with('/') { target.clone() } else { format!("{SECRETS}/{target}") },
            &secret.name,
        ))
    });
    let mut files: Vec<(String, &String)> = files.collect();
    files.sort();
    let inside = files.iter().filter_map(|(file, _)| file.strip_prefix(path)?.strip_prefix('/'));
    let listed: String = inside.map(|name| format!("{name}\n")).collect();
    match (program, files.iter().find(|(file, _)| file == path)) {
        ("ls", Some(_)) => job.print(&format!("{path}\n")),
        (_, Some((_, secret))) => job.note("shell-secret-file", &[("secret", secret)]),
        ("ls", None) if !listed.is_empty() => job.print(&listed),
        (_, None) if !listed.is_empty() => return job.fail(&format!("cat: {path}: Is a directory")),
        (_, None) => return job.fail(&format!("{program}: {path}: No such file or directory")),
    }
    0
}
