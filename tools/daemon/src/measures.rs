//! The measurements of a session as JSON: metrics, impact, time series, and the recent traffic that an autoscaler reads.
//!
//! Reading them changes nothing, and lets no time pass.
use reports::formats::data_tables::{impact_rows_json, write_tables_json};
use reports::formats::traffic::traffic_json;
use scenarios::cluster::{Cluster, SimDuration};
use scenarios::units;
use serde_json::{Value, json};
use sim_core::kernel::Ratio;
use sim_core::model::{ObjectId, TrafficId};
use sim_core::traffic::RECENT_MAX;

use crate::http::{Request, Response};
use crate::session::SessionState;
use crate::stubs::Stubs;

/// Answers a request whose path is what follows `/simulator/measures`.
pub(crate) fn answer(state: &SessionState<Stubs>, request: &Request) -> Result<Response, Response> {
    let body = match request.path.as_str() {
        "/metrics" => state.read_run(reports::metrics_json),
        "/impact" => state.read_run(|run| impact_rows_json(run.recording)).to_string(),
        "/requests" => {
            let source = source(state.cluster(), request)?;
            state.read_run(traffic_json)[source.index()].to_string()
        }
        "/series" => series(state, request)?,
        "/recent-requests" => recent_requests(state.cluster(), request)?.to_string(),
        "/recent-load" => recent_load(state.cluster(), request)?.to_string(),
        "/tasks-per" => tasks_per(state.cluster(), request)?.to_string(),
        _ => return Err(Response::no_such_route()),
    };
    Ok(Response::json_text(200, body))
}

fn series(state: &SessionState<Stubs>, request: &Request) -> Result<String, Response> {
    let recording = state.recording_with_series(duration(request, "step")?);
    let recording = recording.map_err(|error| Response::error(400, &error.to_string()))?;
    let mut json = Vec::new();
    write_tables_json(&recording, &mut json).expect("writing to memory does not fail");
    Ok(String::from_utf8(json).expect("JSON is text"))
}

fn recent_requests(cluster: &Cluster, request: &Request) -> Result<Value, Response> {
    let stats = cluster.simulation().recent_requests(source(cluster, request)?, span(request)?);
    let stats = stats.expect("a session measures its recent traffic");
    let latency = |percent| stats.latency.percentile(percent).map(SimDuration::as_nanos);
    Ok(json!({
        "answered": stats.latency.count(),
        "late": stats.late,
        "failed": stats.failed,
        "retried": stats.retries,
        "latency_p50_ns": latency(50),
        "latency_p90_ns": latency(90),
        "latency_p95_ns": latency(95),
        "latency_p99_ns": latency(99),
        "latency_max_ns": latency(100),
    }))
}

fn recent_load(cluster: &Cluster, request: &Request) -> Result<Value, Response> {
    let name = request.parameter("name").unwrap_or_default();
    cluster.try_service(name).map_err(|error| Response::error(404, &error.to_string()))?;
    let load = cluster.recent_load(name, span(request)?);
    Ok(
        json!({ "queue_length": load.queue_length.to_f64(), "utilization": load.utilization.map(Ratio::to_f64) }),
    )
}

fn tasks_per(cluster: &Cluster, request: &Request) -> Result<Value, Response> {
    let name = request.parameter("name").unwrap_or_default();
    cluster.try_service(name).map_err(|error| Response::error(404, &error.to_string()))?;
    let groups = cluster.tasks_per(name, request.parameter("per").unwrap_or_default());

    let mut answer = json!({});
    for (group, tasks) in groups.map_err(|error| Response::error(400, &error.to_string()))? {
        answer[group] = json!({ "hosts": tasks.hosts, "running": tasks.running, "alive": tasks.alive });
    }
    Ok(answer)
}

/// The traffic source in the parameter `name`.
fn source(cluster: &Cluster, request: &Request) -> Result<TrafficId, Response> {
    let name = request.parameter("name").unwrap_or_default();
    cluster.traffic_source(name).map_err(|error| Response::error(404, &error.to_string()))
}

/// How far a request looks back.
fn span(request: &Request) -> Result<SimDuration, Response> {
    let allowed = SimDuration::from_secs(1)..=RECENT_MAX;
    let span = duration(request, "span")?.filter(|span| allowed.contains(span));
    span.ok_or_else(|| {
        Response::error(400, &format!("the span must be from 1s to {}s", RECENT_MAX.as_secs()))
    })
}

fn duration(request: &Request, parameter: &str) -> Result<Option<SimDuration>, Response> {
    let parsed = request.parameter(parameter).map(units::duration).transpose();
    parsed.map_err(|error| Response::error(400, &format!("invalid {parameter}: {error}")))
}
