//! `server` and `on_stop`: how the program of an image handles requests.
use sim_core::model::setup::{ImageProfile, OnStop, ServerBehaviour, SlowStart, Traffic};
use sim_core::model::{HostId, ObjectId, TrafficId, TransportProtocol};

use super::reader::{HERE, Reader, number, positive, unit};
use super::traffic::{self, TrafficTarget};
use crate::error::Problem;
use crate::file::{ImageFile, ServerFile, SlowStartFile, YamlText};
use crate::units;
use crate::yaml::Spanned;

/// Maximum number of parallel or queued requests of a program.
const REQUESTS_MAX: u64 = 1_000_000;
/// Maximum factor of a slow start.
const SLOWER_MAX: u64 = 1_000_000;

/// The calls of the programs of all images, with targets that are checked later.
#[derive(Debug, Default)]
pub(crate) struct Calls {
    pub(crate) traffic: Vec<Traffic>,
    pub(super) targets: Vec<TrafficTarget>,
}

/// Applies the keys of the file to a server. `image` is absent for single hosts, because a program makes the same calls
/// everywhere.
pub(super) fn change(
    reader: &mut Reader<'_>,
    server: &mut ServerBehaviour,
    file: &Spanned<ServerFile>,
    image: Option<&str>,
    calls: &mut Calls,
) {
    let ServerFile {
        ports,
        listens_after,
        takes,
        at_once,
        queue,
        hangs_after,
        slow_start,
        calls: wanted,
        errors: _,
    } = &file.value;
    if let Some(ports) = ports {
        server.ports = Some(read_ports(reader, ports));
    }
    let listens = reader.given(listens_after, "listens_after", Reader::duration);
    server.listens_after = listens.unwrap_or(server.listens_after);
    if let Some(takes) = takes {
        server.takes =
            reader.within("takes", |reader| traffic::spread(reader, takes)).unwrap_or(server.takes);
    }
    let at_once = reader.given(at_once, "at_once", positive("number of requests", REQUESTS_MAX));
    server.at_once = at_once.or(server.at_once);
    let room = reader.given(queue, "queue", number("number of requests", REQUESTS_MAX));
    server.queue = room.map_or(server.queue, |room| room as u32);
    let hangs = reader.given(hangs_after, "hangs_after", Reader::duration);
    server.hangs_after = hangs.or(server.hangs_after);
    if let Some(file) = slow_start {
        server.slow_start = reader.within("slow_start", |reader| read_slow_start(reader, file));
    }
    let Some(image) = image else {
        if !wanted.is_empty() {
            let reason = "a program makes the same calls on all hosts";
            let problem = Problem::KeyNotAllowed { key: "calls".to_owned(), reason };
            reader.fail(reader.place(file.at, HERE), problem, "set it one level up");
        }
        return;
    };
    for (index, call) in wanted.iter().enumerate() {
        let call =
            reader.within(format!("calls/{index}"), |reader| traffic::call(reader, call, image, index + 1));
        if let Some((plan, target)) = call {
            server.calls.push(TrafficId::from_index(calls.traffic.len()));
            calls.traffic.push(plan);
            calls.targets.push(target);
        }
    }
}

/// Reads `server.errors` of an image, or of its entry for one host, into the set-up.
pub(super) fn read_error_rate(reader: &mut Reader<'_>, image: &str, file: &ImageFile, host: Option<HostId>) {
    let text = file.server.as_ref().and_then(|server| server.value.errors.as_ref());
    let Some(share) = reader.given(text, "server/errors", unit(units::percentage)) else { return };
    let rate = reader.setup.error_rates.entry(image.to_owned()).or_default();
    match host {
        Some(host) => _ = rate.on.insert(host, share),
        None => rate.usual = share,
    }
}

/// Reads `on_stop` of an image into its profile and the set-up. `ignore` is another way to write `ignores_stop`.
/// Without the key, returns `KeepServing`.
pub(super) fn read_on_stop(
    reader: &mut Reader<'_>,
    image: &str,
    file: &ImageFile,
    profile: &mut ImageProfile,
) -> OnStop {
    let words = [("die", OnStop::Die), ("finish", OnStop::Finish), ("ignore", OnStop::KeepServing)];
    let on_stop = reader.given(&file.on_stop, "on_stop", |reader, text, at| {
        if file.ignores_stop.is_some() {
            let problem =
                Problem::Contradiction("`on_stop` and `ignores_stop` both say what the stop signal does");
            reader.fail(at.clone(), problem, "remove `ignores_stop`; `on_stop: ignore` means the same");
        }
        reader.word(text, at, "reaction to the stop signal", &words)
    });
    let Some(on_stop) = on_stop else { return OnStop::KeepServing };
    profile.ignores_stop = on_stop == OnStop::KeepServing;
    reader.setup.on_stop.insert(image.to_owned(), on_stop);
    on_stop
}

/// The ports that a program listens on: at least one.
fn read_ports(reader: &mut Reader<'_>, file: &Spanned<Vec<YamlText>>) -> Vec<(TransportProtocol, u16)> {
    if file.value.is_empty() {
        let at = reader.place(file.at, "ports");
        let problem = Problem::Contradiction("the list of ports is empty");
        reader.fail(at, problem, "add ports, such as `[80, 53/udp]`, or leave out `ports` to listen on all");
    }
    let ports = file.value.iter().enumerate();
    let read = |(index, port)| reader.given(port, &format!("ports/{index}"), traffic::listened_port);
    ports.filter_map(read).collect()
}

fn read_slow_start(reader: &mut Reader<'_>, file: &SlowStartFile) -> Option<SlowStart> {
    let times = reader.given(&file.times, "times", positive("factor", SLOWER_MAX));
    let lasts = reader.given(&file.lasts, "for", Reader::positive_duration);
    Some(SlowStart { times: times?, lasts: lasts? })
}
