//! Responses that depend on no state: there are no plugins, and nothing uses disk space or processor time.
use serde_json::json;
use sim_core::model::version::{API_VERSION, ENGINE_VERSION, GO_VERSION};

use crate::clock::Clock;
use crate::container::Container;
use crate::http::{OLDEST_SERVED_API_VERSION, Response};

const BUILD_TIME: &str = "2026-01-01T00:00:00.000000000+00:00";

/// The response to a read request, if it is a fixed one.
pub(crate) fn read(path: &[&str]) -> Option<Response> {
    Some(match path {
        ["_ping"] => Response::text("OK"),
        ["version"] => version(),
        ["plugins"] => Response::json(200, &json!([])),
        ["plugins", name, "json"] => Response::error(404, &format!("plugin {name:?} not found")),
        _ => return None,
    })
}

/// The response to a `POST` request that always succeeds.
pub(crate) fn post(path: &[&str]) -> Option<Response> {
    let nothing_pruned = |key: &str| Response::json(200, &json!({ key: null, "SpaceReclaimed": 0 }));
    Some(match path {
        ["auth"] => Response::json(200, &json!({ "Status": "Login Succeeded", "IdentityToken": "" })),
        ["exec", _, "resize"] => Response::empty(200),
        ["images", "prune"] => nothing_pruned("ImagesDeleted"),
        ["build", "prune"] => nothing_pruned("CachesDeleted"),
        _ => return None,
    })
}

/// `docker top`: the container's command as its only process.
pub(crate) fn top(container: &Container) -> Response {
    if !container.is_running() {
        return Response::error(409, &format!("container {} is not running", container.id));
    }
    let titles = ["UID", "PID", "PPID", "C", "STIME", "TTY", "TIME", "CMD"];
    let command = container.command.join(" ");
    let process = ["root", "1", "0", "0", "00:00", "?", "00:00:00", &command];
    Response::json(200, &json!({ "Titles": titles, "Processes": [process] }))
}

/// The answer to `docker stats` for one container.
pub(crate) fn stats(container: &Container, clock: Clock) -> Response {
    let now = clock.rfc3339(clock.now);
    let cpu = json!({ "cpu_usage": { "total_usage": 0 }, "system_cpu_usage": 0, "online_cpus": 1 });
    let stats = json!({
        "id": container.id, "name": format!("/{}", container.name), "read": now, "preread": now,
        "cpu_stats": cpu, "precpu_stats": cpu, "memory_stats": { "usage": 0, "limit": 0 },
        "pids_stats": { "current": u8::from(container.is_running()) }, "blkio_stats": {}, "networks": {},
    });
    Response::json(200, &stats)
}

fn version() -> Response {
    let details = json!({
        "ApiVersion": API_VERSION, "MinAPIVersion": OLDEST_SERVED_API_VERSION, "Os": "linux", "Arch": "amd64",
        "GoVersion": GO_VERSION, "GitCommit": "simulated", "BuildTime": BUILD_TIME, "KernelVersion": "",
        "Experimental": "false",
    });
    let version = json!({
        "Platform": { "Name": "swarm-sim" },
        "Components": [{ "Name": "Engine", "Version": ENGINE_VERSION, "Details": details }],
        "Version": ENGINE_VERSION, "ApiVersion": API_VERSION, "MinAPIVersion": OLDEST_SERVED_API_VERSION,
        "GitCommit": "simulated", "GoVersion": GO_VERSION, "Os": "linux", "Arch": "amd64", "KernelVersion": "",
        "BuildTime": BUILD_TIME,
    });
    Response::json(200, &version)
}
