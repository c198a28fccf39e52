//! Single containers: ended by hand, unable to start, or with health checks.
use serde_json::{Value, json};

use super::{ACTION_MS, File, Measure, Plan, number, unknown};
use crate::engines::recording::EngineRecording;

/// What a program that cannot start needs besides the recorded command.
#[derive(Clone, Copy, Debug)]
enum Needed {
    /// Nothing: the command says it all.
    Nothing,
    /// The hosts have another folder.
    NoFolder,
    /// The registry lacks the tag.
    NoTag,
    /// The registry lacks the whole repository.
    NoRepository,
    /// A registry that gives out tokens lacks the whole repository. Scenarios have one of this kind: Docker Hub.
    NoPublicRepository,
    /// The registry wants a password.
    Private,
    /// The host of the registry does not answer. True if the nodes have the image.
    NoRegistry(bool),
    /// It answers, but its port is closed.
    ClosedRegistry,
    /// The image has another program.
    NoProgram,
    /// The image has another user.
    NoUser,
    /// The image exists for another platform only.
    OtherPlatform,
    /// The program ends with this code at once.
    Exit(u8),
}

/// How the variants begin, the more special ones first.
const CANNOT_START: &[(&str, Needed)] = &[
    ("bind mount of a missing directory", Needed::NoFolder),
    ("unknown log driver", Needed::Nothing),
    ("unknown volume driver", Needed::Nothing),
    ("unknown user", Needed::NoUser),
    ("unknown network", Needed::Nothing),
    ("unknown secret", Needed::Nothing),
    ("program not in the image", Needed::NoProgram),
    ("memory limit of ", Needed::Nothing),
    ("working directory that is not in the image", Needed::Nothing),
    ("program that takes more memory than its limit", Needed::Nothing),
    ("registry host does not answer, image on the node", Needed::NoRegistry(true)),
    ("registry host does not answer", Needed::NoRegistry(false)),
    ("registry port closed", Needed::ClosedRegistry),
    ("wrong tag", Needed::NoTag),
    ("unknown repository", Needed::NoRepository),
    ("unknown or private repository, registry with anonymous tokens", Needed::NoPublicRepository),
    ("private image", Needed::Private),
    (
        "image for linux/arm64 with such programs, no index, on an amd64 node, --no-resolve-image",
        Needed::Exit(255),
    ),
    // Its programs are those of the node, so it runs.
    ("image for linux/arm64 on an amd64 node, --no-resolve-image", Needed::Nothing),
    ("image for linux/arm64", Needed::OtherPlatform),
    ("image with an index that has linux/arm64 only", Needed::OtherPlatform),
];

/// The service of a run with one service.
fn service(recording: &EngineRecording) -> &str {
    recording.history.services.keys().next().map_or("web", String::as_str)
}

pub(super) fn by_hand(recording: &EngineRecording) -> Result<Plan, String> {
    let variant = &recording.variant;
    let (command, rest) = variant.split_once(", restart condition ").ok_or_else(|| unknown(variant))?;
    let (condition, state) = rest.split_once(", ").ok_or_else(|| unknown(variant))?;
    let health = match state {
        "running, no health check" => "",
        "never healthy yet" => "--health-cmd check --health-interval 1h",
        other => return Err(unknown(other)),
    };
    let (mut file, service) = (File::new(recording), service(recording));
    let task = format!("{service}.1");
    let fault = match command {
        "docker kill" | "docker rm -f" => json!({ "kill_task": task }),
        "docker kill -s TERM" => json!({ "kill_task": task, "signal": "TERM" }),
        "docker stop" => json!({ "stop_task": task }),
        "docker restart" => json!({ "restart_task": task }),
        other => return Err(unknown(other)),
    };
    let flags = format!("--restart-condition {condition} {health}");
    file.docker(ACTION_MS - 5_000, &format!("service create --detach --name {service} {flags} app"));
    file.fault(ACTION_MS, fault);
    Ok(file.finish())
}

pub(super) fn cannot_start(recording: &EngineRecording) -> Result<Plan, String> {
    let variant = &recording.variant;
    let code =
        variant.strip_prefix("program ends with ").and_then(|rest| rest.split(' ').next()?.parse().ok());
    let known = CANNOT_START.iter().find(|(start, _)| variant.starts_with(start)).map(|(_, needed)| needed);
    let needed = &code.map(Needed::Exit).or(known.copied()).ok_or_else(|| unknown(variant))?;
    let commands =
        recording.remarks().filter_map(|(_, remark)| remark.strip_prefix("docker service create "));
    let command = commands.into_iter().next().ok_or("the recording does not name its command")?;
    // The registry has a port, so its images are the only words with a colon before a slash.
    let is_image = |word: &&str| word.split_once('/').is_some_and(|(host, _)| host.contains(':'));
    let image = command.split(' ').find(is_image).ok_or("the command names no image of a registry")?;
    let mut file =
        File { managers: vec!["h1".to_owned()], workers: vec!["h2".to_owned()], ..File::default() };
    let (registry, path) = image.split_once('/').expect("a registry stands before the path");
    let name = image.rsplit_once(':').map_or(image, |(name, _)| name);
    let mut command = command.to_owned();
    match needed {
        Needed::Nothing => {}
        Needed::NoFolder => {
            let hosts = file.managers.iter().chain(&file.workers).cloned();
            file.hosts = hosts.map(|host| (host, json!({ "folders": ["/srv"] }))).collect();
        }
        Needed::NoTag => file.image(image, json!({ "missing": true })),
        Needed::NoRepository => file.image(name, json!({ "missing": true })),
        Needed::NoPublicRepository => {
            let short = path.split(':').next().unwrap_or(path);
            file.image(short, json!({ "missing": true }));
            file.plan.renamed = Some((short.to_owned(), name.to_owned()));
            command = command.replace(image, path);
        }
        Needed::Private => file.image(image, json!({ "private": true })),
        Needed::NoRegistry(is_here) => {
            file.image(image, json!({ "cached": if *is_here { "all" } else { "none" } }));
            file.fault(0, json!({ "registry": registry, "is": "away" }));
        }
        Needed::ClosedRegistry => {
            file.image(image, json!({ "cached": "none" }));
            file.fault(0, json!({ "registry": registry, "is": "closed" }));
        }
        Needed::NoProgram => file.image(image, json!({ "programs": ["/app"] })),
        Needed::NoUser => file.image(image, json!({ "users": ["app"] })),
        Needed::OtherPlatform => file.image(image, json!({ "platforms": ["linux/arm64"] })),
        Needed::Exit(code) => file.image(image, json!({ "exit": { "code": code, "after": "50ms" } })),
    }
    if let Some(store) = recording.given.get("image_store") {
        file.settings.insert("image_store".to_owned(), store.clone());
    }
    let service = service(recording);
    file.docker(ACTION_MS, &format!("service create --detach --name {service} {command}"));
    file.plan.measure = Measure::TasksAndClient;
    Ok(file.finish())
}

pub(super) fn health(recording: &EngineRecording) -> Result<Plan, String> {
    let (mut health, mut image) = (json!({}), json!({}));
    let (mut interval, mut flags) = (2, String::new());
    let seconds = |part: &str, before: &str| number(part, before, " s");
    for part in recording.variant.split(", ") {
        let duration = |seconds: u64| Value::from(format!("{seconds}s"));
        if let Some(after) = seconds(part, "checks pass after ") {
            health["after"] = duration(after);
        } else if let Some(until) = seconds(part, "unhealthy after ") {
            health["until"] = duration(until);
        } else if let Some(grace) = seconds(part, "grace period ") {
            flags += &format!(" --stop-grace-period {grace}s");
        } else if let Some(period) = seconds(part, "start period ") {
            flags += &format!(" --health-start-period {period}s");
        } else if let Some(every) = seconds(part, "start interval ") {
            flags += &format!(" --health-start-interval {every}s");
        } else if let Some(every) = seconds(part, "interval ") {
            interval = every;
        } else if let Some(condition) = part.strip_prefix("restart ") {
            flags += &format!(" --restart-condition {condition}");
        } else if let Some(code) = number(part, "ends with ", " on SIGTERM") {
            image["stop_code"] = code.into();
        } else {
            match part {
                "checks pass from the start" => {}
                "never healthy" => health["after"] = duration(86_400),
                "ignores SIGTERM" => image["ignores_stop"] = Value::Bool(true),
                other => return Err(unknown(other)),
            }
        }
    }
    image["health"] = health;
    let (mut file, service) = (File::new(recording), service(recording));
    file.image("app", image);
    let checks = format!("--health-cmd check --health-interval {interval}s --health-retries 3{flags}");
    file.docker(ACTION_MS, &format!("service create --detach --name {service} {checks} app"));
    Ok(file.finish())
}
