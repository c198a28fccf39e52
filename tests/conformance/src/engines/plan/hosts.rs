//! Hosts that lose power, and engines that are stopped, killed or frozen.
use serde_json::{Value, json};

use super::{ACTION_MS, File, Measure, Plan, number, unknown};
use crate::engines::recording::EngineRecording;

/// An engine that stops sends the stop signal a second time, this much later to tasks with a network, and at once to
/// others.
const SECOND_SIGNAL_MS: u64 = 2_000;

/// How the services of a topic are created.
#[derive(Debug, Default)]
struct Services<'a> {
    /// Flags for all services.
    flags: &'a str,
    /// Whether each service publishes a port of its own.
    published: bool,
    /// Milliseconds between two stop signals.
    second_signal_ms: u64,
}

/// Creates the services that the final tables list: `any-h2` runs on `h2` with restart condition `any`.
fn create(file: &mut File, recording: &EngineRecording, how: &Services<'_>) -> Result<(), String> {
    let conditions = ["any", "on-failure", "none"];
    for (number, (service, rows)) in recording.history.tables.iter().enumerate() {
        let pinned = service.rsplit_once('-').filter(|(condition, _)| conditions.contains(condition));
        let Some((condition, host)) = pinned else {
            let mut slots: Vec<&str> = rows.iter().map(|row| row.slot.as_str()).collect();
            slots.sort_unstable();
            slots.dedup();
            let replicas = slots.len();
            file.docker(
                20_000,
                &format!("service create --detach --name {service} --replicas {replicas} app"),
            );
            continue;
        };
        let program = recording.given.get("programs").and_then(|programs| programs.get(host)?.as_str());
        let image = program.map_or_else(|| "app".to_owned(), |_| format!("app-{host}"));
        if let Some(program) = program {
            match behaviour(program, how.second_signal_ms) {
                Ok(behaviour) => file.image(&image, behaviour),
                Err(reason) => {
                    file.plan.left_out.insert(service.clone(), reason);
                    continue;
                }
            }
        }
        let role = program.map_or_else(|| condition.to_owned(), |program| format!("{condition}, {program}"));
        file.plan.roles.insert(service.clone(), role);
        let port = if how.published { format!("--publish {}:80", 8_000 + number) } else { String::new() };
        let flags = how.flags;
        let line = format!("service create --detach --name {service} --restart-condition {condition}");
        let place = format!("--constraint node.hostname=={host}");
        file.docker(10_000, &format!("{line} {place} {port} {flags} {image}"));
    }
    Ok(())
}

/// How a program takes the stop signal.
fn behaviour(program: &str, second_signal_ms: u64) -> Result<Value, String> {
    if program == "never ends" {
        return Ok(json!({ "ignores_stop": true }));
    }
    if program == "ends at once" {
        return Ok(json!({ "stop": "50ms" }));
    }
    if let Some(seconds) = number(program, "exactly ", " s") {
        return Ok(json!({ "stop": format!("{seconds}s") }));
    }
    // Its time starts anew with the second signal.
    if let Some(seconds) = number(program, "ends after ", " s") {
        return Ok(json!({ "stop": format!("{}ms", seconds * 1_000 + second_signal_ms) }));
    }
    if let Some(code) = number(program, "ends at once with ", "") {
        return Ok(json!({ "stop": "50ms", "stop_code": code }));
    }
    Err(unknown(program))
}

pub(super) fn power_loss(recording: &EngineRecording) -> Result<Plan, String> {
    let pause = number(&recording.variant, "back after ", " s").ok_or_else(|| unknown(&recording.variant))?;
    let mut file = File::new(recording);
    create(&mut file, recording, &Services::default())?;
    let hosts = file.workers.clone();
    file.fault(ACTION_MS, json!({ "crash": hosts }));
    for host in &hosts {
        let back = recording.heard_of(host, pause.cast_signed() * 1_000);
        file.fault(ACTION_MS + back, json!({ "restart": host }));
    }
    Ok(file.finish())
}

pub(super) fn orderly_stop(recording: &EngineRecording) -> Result<Plan, String> {
    let how = match recording.variant.as_str() {
        "no network" => Services { second_signal_ms: 200, ..Services::default() },
        "overlay network" => {
            Services { flags: "--network net", second_signal_ms: SECOND_SIGNAL_MS, ..Services::default() }
        }
        "mesh port" => {
            Services { published: true, second_signal_ms: SECOND_SIGNAL_MS, ..Services::default() }
        }
        other => return Err(unknown(other)),
    };
    let mut file = File::new(recording);
    file.docker(0, "network create --driver overlay net");
    create(&mut file, recording, &how)?;
    let hosts = file.workers.clone();
    file.fault(ACTION_MS, json!({ "stop": hosts }));
    for host in &hosts {
        let started = format!("the engine of {host} is started");
        let at = recording.remarks().find(|(_, remark)| *remark == started).map(|(at, _)| at);
        let at = at.ok_or_else(|| format!("the recording does not say when {started}"))?;
        file.fault(ACTION_MS + recording.heard_of(host, at), json!({ "restart": host }));
    }
    Ok(file.finish())
}

pub(super) fn engine_killed(recording: &EngineRecording) -> Result<Plan, String> {
    let pause = number(&recording.variant, "started again after ", " s");
    let pause = pause.ok_or_else(|| unknown(&recording.variant))?;
    let grace = recording.number("grace_period_s").unwrap_or(10);
    let mut file = File::new(recording);
    let flags = format!("--stop-grace-period {grace}s");
    create(&mut file, recording, &Services { flags: &flags, ..Services::default() })?;
    let hosts = file.workers.clone();
    file.fault(ACTION_MS, json!({ "kill": hosts }));
    file.fault(ACTION_MS + pause.cast_signed() * 1_000, json!({ "restart": hosts }));
    Ok(file.finish())
}

pub(super) fn frozen(recording: &EngineRecording) -> Result<Plan, String> {
    let pause = number(&recording.variant, "all processes of a worker are stopped for ", " s, then go on");
    let pause = pause.ok_or_else(|| unknown(&recording.variant))?;
    let host = recording.given.get("frozen").and_then(Value::as_str);
    let host = host.ok_or("the recording does not say which host was frozen")?;
    let mut file = File::new(recording);
    create(&mut file, recording, &Services::default())?;
    file.fault(ACTION_MS, json!({ "freeze": host }));
    file.fault(ACTION_MS + pause.cast_signed() * 1_000, json!({ "thaw": host }));
    Ok(file.finish())
}

/// Starts a swarm on an engine with `--live-restore`, and on one without.
pub(super) fn live_restore(recording: &EngineRecording) -> Result<Plan, String> {
    let mut file = File { managers: vec!["h1".to_owned()], ..File::default() };
    for (number, (_, remark)) in recording.remarks().enumerate() {
        let (engine, command) = remark.split_once(": ").unwrap_or((remark, ""));
        let restores = match engine {
            "engine with live-restore" => true,
            "engine without live-restore" => false,
            "the same engine started with live-restore" => {
                let reason = "the settings of a simulated engine never change";
                file.plan.left_out.insert("engine".to_owned(), reason.to_owned());
                continue;
            }
            other => return Err(unknown(other)),
        };
        let host = format!("e{number}");
        file.hosts.insert(host.clone(), json!({ "swarm": false, "live_restore": restores }));
        file.workers.push(host.clone());
        file.timeline.push((ACTION_MS, json!({ "on": host, "docker": command })));
    }
    file.plan.measure = Measure::Client;
    Ok(file.finish())
}
