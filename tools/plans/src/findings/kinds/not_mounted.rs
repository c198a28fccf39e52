//! A service names a file that it does not get, or loses one that it had.
use from_stack::words::{key, list, plain};
use sim_core::kernel::SortIndirect;
use sim_core::model::spec::MountKind;
use sim_core::model::{ContainerSpec, FileKind};

use crate::findings::commands::{self, file_name};
use crate::findings::configured::ConfiguredService;
use crate::findings::places::contains;
use crate::findings::versions::is_same_repository;
use crate::findings::{Finding, Kind, Level, Topic, settings};

pub(crate) const KIND: Kind = Kind {
    code: "not-mounted",
    level: Level::Warning,
    topic: Topic::Settings,
    meaning: &[
        "a variable or command names a secret, the engine's socket or a formerly mounted path that the service does not get; or the service loses a secret, config or mount, and nothing takes its place",
        "A problem if it still names a secret or config that it loses",
    ],
    find: |evidence| settings::in_plan(evidence, rule),
};

const SECRETS: &str = "/run/secrets";

/// Something that a container gets from outside its image.
struct Provided<'a> {
    /// `secret`, `config` or `mount`.
    kind: &'static str,
    source: &'a str,
    /// Its path, with `/run` for `/var/run`.
    target: String,
    /// Its path as the file has it.
    written: String,
}

impl Provided<'_> {
    fn describe(&self) -> String {
        match self.kind {
            MOUNT => format!("the mount at {}", plain(&self.written)),
            kind => format!("the {kind} {} at {}", plain(self.source), plain(&self.written)),
        }
    }
}

const MOUNT: &str = "mount";

pub(in crate::findings) fn rule(services: &[ConfiguredService<'_>]) -> Vec<Finding> {
    services
        .iter()
        .filter_map(|service| names_missing_path(service).or_else(|| loses_files(service)))
        .collect()
}

/// The mounts, secrets and configs of a container, without tmpfs mounts and anonymous volumes.
fn provided(container: &ContainerSpec) -> Vec<Provided<'_>> {
    let mounts =
        container.mounts.iter().filter(|mount| mount.kind != MountKind::Tmpfs && !mount.source.is_empty());
    let mut files: Vec<Provided<'_>> = mounts
        .map(|mount| Provided {
            kind: MOUNT,
            source: &mount.source,
            target: normalized(&mount.target),
            written: mount.target.clone(),
        })
        .collect();
    for (kind, folder) in [(FileKind::Secret, SECRETS), (FileKind::Config, "")] {
        for file in container.files(kind) {
            let Some(target) = file.target.as_ref().map(|target| &target.name) else { continue };
            let written = if target.starts_with('/') { target.clone() } else { format!("{folder}/{target}") };
            files.push(Provided {
                kind: kind.name(),
                source: &file.name,
                target: normalized(&written),
                written,
            });
        }
    }
    files
}

/// Replaces a leading `/var/run` by `/run`, to which it links in nearly all images.
fn normalized(path: &str) -> String {
    path.strip_prefix("/var").filter(|_| contains("/var/run", path)).unwrap_or(path).to_owned()
}

/// True if `path` is one of `files`, lies inside one, or is a folder above one.
fn provides(files: &[Provided<'_>], path: &str) -> bool {
    files.iter().any(|file| contains(&file.target, path) || contains(path, &file.target))
}

/// A value of a container that may name files.
struct Value<'a> {
    /// Its key below the service, such as `environment`.
    key: &'static str,
    /// The name of its variable. Empty for a word of a command.
    variable: &'a str,
    text: &'a str,
}

/// The variables of a container, and the words of its entry point, command and health check.
fn values(container: &ContainerSpec) -> Vec<Value<'_>> {
    let mut values: Vec<_> = commands::variables(container)
        .map(|(variable, text)| Value { key: "environment", variable, text })
        .collect();
    let check = commands::check(container).map_or(&[][..], |(command, _)| command);
    for (key, words) in
        [("entrypoint", &container.command[..]), ("command", &container.args), ("healthcheck", check)]
    {
        values.extend(words.iter().map(|word| Value { key, variable: "", text: word }));
    }
    values
}

/// The files that the service had and that are not among those it gets `now`. Mounts with data are left out: they are
/// a finding of their own.
fn gone<'a>(service: &ConfiguredService<'a>, now: &[Provided<'_>]) -> Vec<Provided<'a>> {
    let Some(before) = service.before else { return Vec::new() };
    let data: Vec<String> =
        service.data_mounts(before).iter().map(|data_mount| normalized(&data_mount.mount.target)).collect();
    let mut gone = provided(&before.task.container);
    gone.retain(|old| {
        !provides(now, &old.target) && !data.contains(&old.target) && !service.is_unknown(&old.target)
    });
    // Another image may have the files built in.
    if service.images().is_some_and(|(old, new)| !is_same_repository(old, new)) {
        gone.retain(|old| contains(SECRETS, &old.target));
    }
    gone
}

/// True if the files still declare a secret.
fn is_declared(service: &ConfiguredService<'_>, secret: &str) -> bool {
    let Some(source) = service.context.source else { return false };
    let keys = ["secrets", key(&source.deploy.stack, secret)].map(str::to_owned);
    let line = |keys| source.stack.location(keys).map(|at| (at.line, at.mark));
    // The location of a missing key is that of its parent.
    line(&keys[..]) != line(&keys[..1])
}

/// Reports the values that name a path which the container does not get, in one finding.
fn names_missing_path(service: &ConfiguredService<'_>) -> Option<Finding> {
    let name = service.name;
    let now = provided(service.container());
    if now.iter().any(|file| service.is_unknown(&file.target)) {
        return None;
    }
    let gone = gone(service, &now);
    let old_values = service.old_container().map(values).unwrap_or_default();
    let mut findings = Vec::new();
    for value in values(service.container()) {
        let Value { key, variable, text } = value;
        let subject = if variable.is_empty() { format!("The {key}") } else { plain(variable) };
        for path in commands::paths(text)
            .map(normalized)
            .filter(|path| !provides(&now, path) && !service.is_unknown(path))
        {
            let removed = gone.iter().find(|old| contains(&old.target, &path));
            let predicate = if let Some(old) = removed {
                format!("still names {}, which it no longer gets", old.describe())
            } else if contains(SECRETS, &path) && !contains(&path, SECRETS) {
                format!("names a file in {SECRETS} that is not among its secrets")
            } else if file_name(&path) == "docker.sock" && !service.container().image.contains("dind") {
                "names a socket of the engine at a path where nothing is mounted".to_owned()
            } else if let Some(file) = formerly_named(&value, &path, &old_values, &now) {
                format!("no longer names {}, but a path where nothing is mounted", file.describe())
            } else {
                continue;
            };
            let keys: &[&str] = if variable.is_empty() { &[key] } else { &[key, variable] };
            let finding = service.finding(&KIND, format!("{subject} of {name} {predicate}."), &[]);
            let finding = finding.at_keys(keys).about(&subject);
            findings
                .push((removed.is_none(), finding.problem_if(removed.is_some_and(|old| old.kind != MOUNT))));
        }
    }
    // What the change takes away comes first.
    findings.sort_indirect_by_key(|(is_unrelated_to_removal, _)| *is_unrelated_to_removal);
    findings.dedup_by(|left, right| left.1.subject == right.1.subject);
    let subjects: Vec<String> = findings.iter().map(|(_, finding)| finding.subject.clone()).collect();
    let finding = findings.into_iter().next()?.1.about(&subjects.join(" "));
    let others = format!("Other paths of {name} are missing too: {}.", list(&subjects[1..]));
    Some(finding.because((subjects.len() > 1).then_some(others)))
}

/// The one of the provided `files` that the old version of `value` named, and that it no longer names now that it has
/// `path`.
fn formerly_named<'a>(
    value: &Value<'_>,
    path: &str,
    old_values: &[Value<'_>],
    files: &'a [Provided<'a>],
) -> Option<&'a Provided<'a>> {
    let old_paths: Vec<String> = old_values
        .iter()
        .filter(|old| old.key == value.key && old.variable == value.variable)
        .flat_map(|old| commands::paths(old.text))
        .map(normalized)
        // The words of a command have no names, so only the file name links an old path to a new one.
        .filter(|old| !value.variable.is_empty() || file_name(old) == file_name(path))
        .collect();
    files.iter().find(|file| {
        let is_named = commands::paths(value.text).any(|new| contains(&file.target, &normalized(new)));
        !is_named && old_paths.iter().any(|old| contains(&file.target, old))
    })
}

/// Reports files that the service loses although its image, its command and its variables stay.
fn loses_files(service: &ConfiguredService<'_>) -> Option<Finding> {
    let old = service.old_container()?;
    let new = service.container();
    let old_files = provided(old);
    let now = provided(new);
    let mut gone = gone(service, &now);
    // No image has a secret of its own to fall back on, so one that goes with its declaration goes on purpose.
    gone.retain(|old| old.kind != FileKind::Secret.name() || is_declared(service, old.source));
    // The program is told where the engine is now.
    let has_engine = commands::variable(new, "DOCKER_HOST").is_some();
    gone.retain(|old| !(has_engine && file_name(&old.target) == "docker.sock"));
    let first = gone.first()?;
    let keeps_variables = commands::variables(old).all(|(name, _)| commands::variable(new, name).is_some());
    let new_location = |old: &Provided<'_>| {
        now.iter().find(|file| file.source == old.source && !provides(&old_files, &file.target))
    };
    let has_successor = now.iter().any(|file| {
        !provides(&old_files, &file.target) && old_files.iter().all(|old| old.source != file.source)
    });
    if has_successor
        || !keeps_variables
        || commands::words(old) != commands::words(new)
        || service.images().is_some()
        || old.image != new.image && (service.is_unknown(&old.image) || service.is_unknown(&new.image))
    {
        return None;
    }
    let name = service.name;
    let text = match new_location(first) {
        Some(_) if old.env != new.env => return None,
        Some(moved) => {
            format!("{name} no longer gets {}: it is at {} now.", first.describe(), plain(&moved.written))
        }
        None if gone.len() == 1 => format!("{name} no longer gets {}.", first.describe()),
        None => {
            let targets: Vec<String> = gone.iter().map(|old| plain(&old.written)).collect();
            format!("{name} no longer gets {}.", list(&targets))
        }
    };
    let reason =
        format!("The image and the command of {name} stay the same, so its program may still look there.");
    let key = if first.kind == MOUNT { "volumes".to_owned() } else { format!("{}s", first.kind) };
    Some(service.finding(&KIND, text, &[&reason]).at_keys(&[&key]).about("lost"))
}
