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
use super::reader::{HERE, Reader, number};
use super::server::{self, Calls};
use super::{memory, needs};
use crate::declared::DeclaredImage;
use crate::error::Problem;
use crate::file::{
    ExitFile, HealthFile, ImageFile, ListOrTable, LogsFile, NameList, NamedTable, RepeatedLineFile,
    TextOrList,
};
use crate::yaml::Spanned;

/// The word for no hosts.
const NONE: &str = "none";

pub(crate) fn resolve(
    reader: &mut Reader<'_>,
    table: &NamedTable<Spanned<ImageFile>>,
    unlisted: ImageProfile,
    names: &PlaceNames,
    calls: &mut Calls,
) -> Images {
    let mut images = Images { listed: BTreeMap::new(), unlisted };
    for (Spanned { value: name, at: position }, Spanned { value: file, at }) in &table.0 {
        reader.within(format!("images/{name}"), |reader| {
            let is_optional =
                reader.given(&file.allow_no_effect, "allow_no_effect", Reader::boolean) == Some(true);
            reader.declared.images.push(DeclaredImage {
                key: name.clone(),
                position: *position,
                is_optional,
                hosts: Vec::new(),
            });
            file.like.iter().for_each(|like| reader.note_parameters(&like.value));
            let image = image(reader, name, file, &images.unlisted, names, calls);
            images.listed.insert(name.clone(), image);
            let needs = needs::of_image(reader, file, *at);
            reader.setup.needs.extend((!needs.is_empty()).then(|| (name.clone(), needs)));
            if let Some(used) = &file.memory {
                let used = reader.within("memory", |reader| memory::of_image(reader, used));
                reader.setup.memory.insert(name.clone(), used);
            }
            if let Some(data) = &file.data {
                let data = reader.within("data", |reader| super::data::of_image(reader, data));
                reader.setup.data.insert(name.clone(), data);
            }
        });
    }
    add_default_entries(&mut reader.setup.on_stop, &images);
    add_default_entries(&mut reader.setup.error_rates, &images);
    add_default_entries(&mut reader.setup.needs, &images);
    add_default_entries(&mut reader.setup.memory, &images);
    add_default_entries(&mut reader.setup.data, &images);
    images
}

/// Keeps the entry of a tag from inheriting a property from the entry of its image, like all other keys.
fn add_default_entries<T: Default>(by_image: &mut BTreeMap<String, T>, images: &Images) {
    if !by_image.is_empty() {
        for image in images.listed.keys() {
            by_image.entry(image.clone()).or_default();
        }
    }
}

/// Reads the entry of one image: its profile, which starts as `unlisted`, and the profiles of hosts that differ.
fn image(
    reader: &mut Reader<'_>,
    name: &str,
    file: &ImageFile,
    unlisted: &ImageProfile,
    names: &PlaceNames,
    calls: &mut Calls,
) -> ImageSetup {
    let mut profile = unlisted.clone();
    apply_keys(reader, &mut profile, file, Some(name), calls);
    super::infrastructure::token_lifetime(reader, name, file, &mut profile);
    let on_stop = server::read_on_stop(reader, name, file, &mut profile);
    server::read_error_rate(reader, name, file, None);
    reader.within("proxy", |reader| super::proxy::of_image(reader, name, file));
    let mut image = ImageSetup { profile, on: BTreeMap::new() };
    match &file.cached {
        None => {
            image.profile.cached = !must_be_pulled(file, &image.profile);
        }
        Some(cached) => {
            image.profile.cached = false;
            for host in cached_on(reader, cached, names) {
                image.on.insert(host, ImageProfile { cached: true, ..image.profile.clone() });
            }
        }
    }
    for (host, host_entry) in &file.on.0 {
        reader.within(format!("on/{}", host.value), |reader| {
            let line = host.at.line;
            let host = reader.given(host, HERE, names::host(names));
            if let Some((declared, host)) = reader.declared.images.last_mut().zip(host) {
                declared.hosts.push((host, line));
            }
            check_keys_of_host(reader, host_entry);
            server::read_error_rate(reader, name, &host_entry.value, host);
            let usual = image.profile.clone();
            let mut unused = usual.clone();
            // Hosts with an entry by now are those that `cached` lists.
            let is_listed = host.is_some_and(|host| image.on.contains_key(&host));
            let profile = host.map_or(&mut unused, |host| image.on.entry(host).or_insert(usual));
            apply_keys(reader, profile, &host_entry.value, None, calls);
            profile.cached = is_listed || profile.cached && !must_be_pulled(&host_entry.value, profile);
        });
    }
    if on_stop == OnStop::Finish {
        image.on.values_mut().chain([&mut image.profile]).for_each(ImageProfile::outlast_requests);
    }
    image
}

/// Reports the keys that cannot differ from host to host.
fn check_keys_of_host(reader: &mut Reader<'_>, Spanned { value: file, at }: &Spanned<ImageFile>) {
    let of_image = ("this entry is already for a single host", "set it one level up, for all hosts");
    let of_program = ("it is the same on all hosts", "set it one level up");
    let check_has_needs = file.health.as_ref().is_some_and(|health| !health.needs.is_empty());
    for (key, is_given, (reason, help)) in [
        ("like", file.like.is_some(), of_image),
        ("allow_no_effect", file.allow_no_effect.is_some(), of_image),
        ("cached", file.cached.is_some(), of_image),
        ("data", file.data.is_some(), of_image),
        ("on_stop", file.on_stop.is_some(), of_image),
        ("token_lasts", file.token_lasts.is_some(), of_image),
        ("on", !file.on.0.is_empty(), of_image),
        ("proxy", file.proxy.is_some(), of_image),
        ("needs", !file.needs.is_empty() || check_has_needs, of_program),
        ("memory", file.memory.is_some(), of_program),
    ] {
        if is_given {
            let problem = Problem::KeyNotAllowed { key: key.to_owned(), reason };
            reader.fail(reader.place(*at, HERE), problem, help);
        }
    }
}

/// True if the file describes how the image is pulled, which would never happen if it were there.
fn must_be_pulled(file: &ImageFile, profile: &ImageProfile) -> bool {
    file.pull.is_some() || profile.missing || profile.private
}

/// The hosts that have the image: a list, `all` or `none`.
fn cached_on(reader: &mut Reader<'_>, cached: &NameList, names: &PlaceNames) -> Vec<HostId> {
    match cached {
        TextOrList::Text(text) if text.value == NONE => Vec::new(),
        TextOrList::Text(_) | TextOrList::List(_) => reader.hosts(names, cached, "cached"),
    }
}

/// Applies the keys of the file to a profile. `image` is `None` for the entry of a single host.
fn apply_keys(
    reader: &mut Reader<'_>,
    profile: &mut ImageProfile,
    file: &ImageFile,
    image: Option<&str>,
    calls: &mut Calls,
) {
    let waits_for_port = profile.health.healthy_after == profile.server.listens_after;
    let flags = [
        (&file.missing, "missing", &mut profile.missing),
        (&file.private, "private", &mut profile.private),
        (&file.ignores_stop, "ignores_stop", &mut profile.ignores_stop),
    ];
    for (text, key, target) in flags {
        *target = reader.given(text, key, Reader::boolean).unwrap_or(*target);
    }
    let durations = [
        (&file.pull, "pull", &mut profile.pull),
        (&file.prepare, "prepare", &mut profile.prepare),
        (&file.start, "start", &mut profile.start),
        (&file.stop, "stop", &mut profile.stop),
    ];
    for (text, key, target) in durations {
        *target = reader.given(text, key, Reader::duration).unwrap_or(*target);
    }
    for (names, key, target) in [
        (&file.programs, "programs", &mut profile.programs),
        (&file.lacks, "lacks", &mut profile.lacks),
        (&file.users, "users", &mut profile.users),
    ] {
        if let Some(names) = names {
            *target = reader.each(names.texts(), key, Reader::text).into_iter().collect();
        }
    }
    if let Some(platforms) = &file.platforms {
        profile.platforms = reader.each(platforms.texts(), "platforms", read_platform);
    }
    let code = reader.given(&file.stop_code, "stop_code", number("exit code", 255));
    profile.stop_code = code.map_or(profile.stop_code, |code| code as u8);
    if let Some(exit) = &file.exit {
        profile.exit = read_exit(reader, exit);
    }
    if let Some(health) = &file.health {
        profile.health = reader.within("health", |reader| read_health(reader, health));
    }
    if let Some(file) = &file.logs {
        profile.logs = reader.within("logs", |reader| read_logs(reader, file));
    }
    // The `server` of a known image is that of its usual program.
    profile.serves_with_any_command |= file.server.is_some() && file.like.is_none();
    if let Some(file) = &file.server {
        reader.within("server", |reader| server::change(reader, &mut profile.server, file, image, calls));
    }
    // Most checks ask the port, so they cannot pass before the program listens.
    let after = file.health.as_ref().map(|health| health.after.is_some());
    if after == Some(false) || after.is_none() && waits_for_port {
        profile.health.healthy_after = profile.server.listens_after;
    }
}

/// The shortest time between two lines. A long run would have too many to print otherwise.
const SHORTEST_INTERVAL: SimDuration = SimDuration::from_secs(1);

/// The lines of a list, or a line that comes again and again.
fn read_logs(reader: &mut Reader<'_>, file: &LogsFile) -> Option<ImageLogs> {
    match file {
        ListOrTable::List(lines) => {
            let lines = lines.iter().map(|line| reader.given(line, HERE, Reader::text));
            lines.collect::<Option<_>>().map(ImageLogs::AtStart)
        }
        ListOrTable::Table(RepeatedLineFile { every, line }) => {
            let interval = reader.given(every, "every", |reader, text, at| {
                let interval = reader.duration(text, at)?;
                if interval < SHORTEST_INTERVAL {
                    let problem = Problem::Contradiction("the time between two lines is too short");
                    return reader.reject(at, problem, "write at least `1s`");
                }
                Some(interval)
            });
            let line = reader.given(line, "line", Reader::text);
            Some(ImageLogs::Every { interval: interval?, line: line? })
        }
    }
}

pub(super) fn read_exit(reader: &mut Reader<'_>, file: &ExitFile) -> Option<Exit> {
    let code = reader.given(&file.code, "exit/code", number("exit code", 255));
    let after = reader.given(&file.after, "exit/after", Reader::duration);
    Some(Exit { code: code? as u8, after: after? })
}

/// An image with the key `health` has a health check, with docker's defaults for what is not given.
fn read_health(reader: &mut Reader<'_>, file: &HealthFile) -> HealthBehaviour {
    // As in a Dockerfile, zero stands for the default.
    let mut interval = |text: &Option<_>, key| {
        reader.given(text, key, |reader, text, at| match reader.duration(text, at)? {
            zero if zero.is_zero() => Some(zero),
            _ => reader.check_interval(text, at),
        })
    };
    let (interval, start_interval) =
        (interval(&file.interval, "interval"), interval(&file.start_interval, "start_interval"));
    let mut duration = |text: &Option<_>, key| reader.given(text, key, Reader::duration);
    let healthy_after = duration(&file.after, "after").unwrap_or_default();
    let unhealthy_after = duration(&file.until, "until");
    let check = HealthConfig {
        test: vec!["CMD".to_owned()],
        interval,
        timeout: duration(&file.timeout, "timeout"),
        start_period: duration(&file.start_period, "start_period"),
        start_interval,
        retries: 0,
    };
    let retries = reader.given(&file.retries, "retries", number("number of retries", u64::from(u32::MAX)));
    let check = HealthConfig { retries: retries.unwrap_or(0) as u32, ..check };
    let hangs = reader.given(&file.hangs, "hangs", Reader::boolean).unwrap_or(false);
    HealthBehaviour { healthy_after, unhealthy_after, hangs, check: Some(check) }
}
