//! `images`: the behaviour of containers.
//!
//! By default, every host has an image at the start. An image with a pull time, a pull failure or a password would then
//! never be pulled, so for such an image the default is that no host has it. `cached` overrides the default.
use std::collections::BTreeMap;

use sim_core::kernel::SimDuration;
use sim_core::model::HostId;
use sim_core::model::setup::{Exit, HealthBehaviour, ImageLogs, ImageProfile, ImageSetup, Images, OnStop};
use sim_core::model::spec::HealthConfig;

use super::cluster::read_platform;
use super::names::{self, PlaceNames};
use super::reader::{Pointer, Reader, number};
use super::server::{self, Calls};
use super::{memory, needs};
use crate::error::Problem;
use crate::file::{
    ExitFile, HealthFile, ImageFile, ListOrTable, LogsFile, NameList, NamedTable, RepeatedLineFile,
    TextOrList,
};
use crate::yaml::Spanned;

/// The word for no hosts.
const NONE: &str = "none";

pub(super) fn resolve(
    reader: &mut Reader<'_>,
    table: &NamedTable<Spanned<ImageFile>>,
    unlisted: ImageProfile,
    names: &PlaceNames,
    calls: &mut Calls,
) -> Images {
    let mut images = Images { listed: BTreeMap::new(), unlisted };
    for (name, file) in &table.0 {
        let pointer = Pointer::default().key("images").key(&name.value);
        let unlisted = &images.unlisted;
        let image = image(reader, &name.value, &file.value, unlisted, names, calls, &pointer);
        images.listed.insert(name.value.clone(), image);
        let needs = needs::of_image(reader, &file.value, file.at, &pointer);
        reader.extensions.needs.extend((!needs.is_empty()).then(|| (name.value.clone(), needs)));
        let used =
            file.value.memory.as_ref().map(|used| memory::of_image(reader, used, &pointer.key("memory")));
        reader.extensions.memory.extend(used.map(|used| (name.value.clone(), used)));
        let data =
            file.value.data.as_ref().map(|data| super::data::of_image(reader, data, &pointer.key("data")));
        reader.extensions.data.extend(data.map(|data| (name.value.clone(), data)));
    }
    complete(&mut reader.extensions.on_stop, &images);
    complete(&mut reader.extensions.needs, &images);
    complete(&mut reader.extensions.memory, &images);
    complete(&mut reader.extensions.data, &images);
    images
}

/// Keeps the entry of a tag from inheriting a property from the entry of its image, like all other keys.
fn complete<T: Default>(by_image: &mut BTreeMap<String, T>, images: &Images) {
    if !by_image.is_empty() {
        for image in images.listed.keys() {
            by_image.entry(image.clone()).or_default();
        }
    }
}

fn image(
    reader: &mut Reader<'_>,
    name: &str,
    file: &ImageFile,
    unlisted: &ImageProfile,
    names: &PlaceNames,
    calls: &mut Calls,
    pointer: &Pointer,
) -> ImageSetup {
    let mut profile = unlisted.clone();
    change(reader, &mut profile, file, Some(name), calls, pointer);
    super::infrastructure::token_lifetime(reader, name, file, &mut profile, pointer);
    let on_stop = server::on_stop(reader, name, file, &mut profile, pointer);
    super::proxy::of_image(reader, name, file, pointer);
    let mut image = ImageSetup { profile, on: BTreeMap::new() };
    match &file.cached {
        None => {
            image.profile.cached = !has_to_come(file, &image.profile);
        }
        Some(cached) => {
            image.profile.cached = false;
            for host in cached_on(reader, cached, names, &pointer.key("cached")) {
                image.on.insert(host, ImageProfile { cached: true, ..image.profile.clone() });
            }
        }
    }
    for (host, there) in &file.on.0 {
        let pointer = pointer.key("on").key(&host.value);
        let host = reader.given(host, &pointer, names::host(names));
        let ImageFile { cached, on_stop, on, .. } = &there.value;
        for (key, is_given) in [
            ("like", there.value.like.is_some()),
            ("cached", cached.is_some()),
            ("data", there.value.data.is_some()),
            ("on_stop", on_stop.is_some()),
            ("token_lasts", there.value.token_lasts.is_some()),
            ("on", !on.0.is_empty()),
            ("proxy", there.value.proxy.is_some()),
        ] {
            if is_given {
                let reason = "this entry is already for a single host";
                let problem = Problem::KeyNotAllowed { key: key.to_owned(), reason };
                let at = reader.place(there.at, &pointer);
                reader.fail(at, problem, "set it one level up, for all hosts");
            }
        }
        let ImageFile { needs, memory, health, .. } = &there.value;
        let has_needs = !needs.is_empty() || health.as_ref().is_some_and(|health| !health.needs.is_empty());
        for (key, is_given) in [("needs", has_needs), ("memory", memory.is_some())] {
            if is_given {
                let problem =
                    Problem::KeyNotAllowed { key: key.to_owned(), reason: "it is the same on all hosts" };
                reader.fail(reader.place(there.at, &pointer), problem, "set it one level up");
            }
        }
        let usual = image.profile.clone();
        let mut unused = usual.clone();
        // Hosts with an entry by now are those that `cached` lists.
        let is_listed = host.is_some_and(|host| image.on.contains_key(&host));
        let profile = host.map_or(&mut unused, |host| image.on.entry(host).or_insert(usual));
        change(reader, profile, &there.value, None, calls, &pointer);
        profile.cached = is_listed || profile.cached && !has_to_come(&there.value, profile);
    }
    if on_stop == OnStop::Finish {
        image.on.values_mut().chain([&mut image.profile]).for_each(ImageProfile::outlast_requests);
    }
    image
}

/// True if the file describes how the image is pulled, which would never happen if it were there.
fn has_to_come(file: &ImageFile, profile: &ImageProfile) -> bool {
    file.pull.is_some() || profile.missing || profile.private
}

/// The hosts that have the image: a list, `all` or `none`.
fn cached_on(
    reader: &mut Reader<'_>,
    cached: &NameList,
    names: &PlaceNames,
    pointer: &Pointer,
) -> Vec<HostId> {
    match cached {
        TextOrList::Text(text) if text.value == NONE => Vec::new(),
        TextOrList::Text(_) | TextOrList::List(_) => reader.hosts(names, cached, pointer),
    }
}

/// Applies the keys of the file to a profile.
fn change(
    reader: &mut Reader<'_>,
    profile: &mut ImageProfile,
    file: &ImageFile,
    image: Option<&str>,
    calls: &mut Calls,
    pointer: &Pointer,
) {
    let ImageFile {
        like: _,
        cached: _,
        missing,
        private,
        token_lasts: _,
        programs,
        users,
        platforms,
        pull,
        prepare,
        start,
        stop,
        stop_code,
        ignores_stop,
        on_stop: _,
        exit,
        health,
        server,
        needs: _,
        memory: _,
        data: _,
        proxy: _,
        logs,
        on: _,
    } = file;
    let waits_for_port = profile.health.healthy_after == profile.server.listens_after;
    let flags = [
        (missing, "missing", &mut profile.missing),
        (private, "private", &mut profile.private),
        (ignores_stop, "ignores_stop", &mut profile.ignores_stop),
    ];
    for (text, key, target) in flags {
        *target = reader.given(text, &pointer.key(key), Reader::boolean).unwrap_or(*target);
    }
    let durations = [
        (pull, "pull", &mut profile.pull),
        (prepare, "prepare", &mut profile.prepare),
        (start, "start", &mut profile.start),
        (stop, "stop", &mut profile.stop),
    ];
    for (text, key, target) in durations {
        *target = reader.given(text, &pointer.key(key), Reader::duration).unwrap_or(*target);
    }
    for (names, key, target) in
        [(programs, "programs", &mut profile.programs), (users, "users", &mut profile.users)]
    {
        if let Some(names) = names {
            *target = reader.each(names.texts(), &pointer.key(key), Reader::text).into_iter().collect();
        }
    }
    if let Some(platforms) = platforms {
        profile.platforms = reader.each(platforms.texts(), &pointer.key("platforms"), read_platform);
    }
    let code = reader.given(stop_code, &pointer.key("stop_code"), number("exit code", 255));
    profile.stop_code = code.map_or(profile.stop_code, |code| code as u8);
    if let Some(exit) = exit {
        profile.exit = read_exit(reader, exit, &pointer.key("exit"));
    }
    if let Some(health) = health {
        profile.health = read_health(reader, health, &pointer.key("health"));
    }
    if let Some(file) = logs {
        profile.logs = read_logs(reader, file, &pointer.key("logs"));
    }
    if let Some(file) = server {
        server::change(reader, &mut profile.server, file, image, calls, &pointer.key("server"));
    }
    // Most checks ask the port, so they cannot pass before the program listens.
    let after = health.as_ref().map(|health| health.after.is_some());
    if after == Some(false) || after.is_none() && waits_for_port {
        profile.health.healthy_after = profile.server.listens_after;
    }
}

/// The shortest time between two lines. A long run would have too many to print otherwise.
const SHORTEST_INTERVAL: SimDuration = SimDuration::from_secs(1);

/// The lines of a list, or a line that comes again and again.
fn read_logs(reader: &mut Reader<'_>, file: &LogsFile, pointer: &Pointer) -> Option<ImageLogs> {
    match file {
        ListOrTable::List(lines) => {
            let lines = lines.iter().map(|line| reader.given(line, pointer, Reader::text));
            lines.collect::<Option<_>>().map(ImageLogs::AtStart)
        }
        ListOrTable::Table(RepeatedLineFile { every, line }) => {
            let interval = reader.given(every, &pointer.key("every"), |reader, text, at| {
                let interval = reader.duration(text, at)?;
                if interval < SHORTEST_INTERVAL {
                    let problem = Problem::Contradiction("the time between two lines is too short");
                    return reader.reject(at, problem, "write at least `1s`");
                }
                Some(interval)
            });
            let line = reader.given(line, &pointer.key("line"), Reader::text);
            Some(ImageLogs::Every { interval: interval?, line: line? })
        }
    }
}

pub(super) fn read_exit(reader: &mut Reader<'_>, file: &ExitFile, pointer: &Pointer) -> Option<Exit> {
    let code = reader.given(&file.code, &pointer.key("code"), number("exit code", 255));
    let after = reader.given(&file.after, &pointer.key("after"), Reader::duration);
    Some(Exit { code: code? as u8, after: after? })
}

/// An image with the key `health` has a health check, with docker's defaults for what is not given.
fn read_health(reader: &mut Reader<'_>, file: &HealthFile, pointer: &Pointer) -> HealthBehaviour {
    let HealthFile {
        after,
        until,
        hangs,
        interval,
        timeout,
        retries,
        start_period,
        start_interval,
        needs: _,
    } = file;
    let mut duration = |text: &Option<_>, key| reader.given(text, &pointer.key(key), Reader::duration);
    let (healthy_after, unhealthy_after) =
        (duration(after, "after").unwrap_or_default(), duration(until, "until"));
    let check = HealthConfig {
        test: vec!["CMD".to_owned()],
        interval: duration(interval, "interval"),
        timeout: duration(timeout, "timeout"),
        start_period: duration(start_period, "start_period"),
        start_interval: duration(start_interval, "start_interval"),
        retries: 0,
    };
    let retries =
        reader.given(retries, &pointer.key("retries"), number("number of retries", u64::from(u32::MAX)));
    let check = HealthConfig { retries: retries.unwrap_or(0) as u32, ..check };
    let hangs = reader.given(hangs, &pointer.key("hangs"), Reader::boolean).unwrap_or(false);
    HealthBehaviour { healthy_after, unhealthy_after, hangs, check: Some(check) }
}
