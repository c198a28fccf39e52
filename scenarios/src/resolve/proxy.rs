//! `proxy` of an image, and `host` and `path` of the requests that go through one.
use sim_core::kernel::SimDuration;
use sim_core::model::TransportProtocol;
use sim_core::model::setup::by_image::has_image_key;
use sim_core::model::setup::{FixedRoute, ProxyKind, ProxySetup, RequestUrl};
use sim_core::proxy::{POLL_MIN, RETRIES_MAX};

use super::reader::{HERE, Reader, position};
use super::traffic::{self, TrafficTarget};
use crate::error::{Location, Problem};
use crate::file::{ImageFile, ProxyFile, RouteFile, TextOrTable, YamlText};
use crate::yaml::Spanned;

/// Reads the proxy of an image into the set-up.
pub(super) fn of_image(reader: &mut Reader<'_>, image: &str, file: &ImageFile) {
    let setup = match &file.proxy {
        None => None,
        Some(TextOrTable::Text(text)) => reader.given(text, HERE, kind).map(ProxySetup::new),
        Some(TextOrTable::Table(table)) => with_settings(reader, table),
    };
    reader.setup.proxies.extend(setup.map(|setup| (image.to_owned(), setup)));
}

fn kind(reader: &mut Reader<'_>, text: &str, at: &Location) -> Option<ProxyKind> {
    let kinds: Vec<_> = ProxyKind::ALL.iter().map(|kind| (kind.name(), *kind)).collect();
    reader.word(text, at, "kind of proxy", &kinds)
}

fn with_settings(reader: &mut Reader<'_>, table: &Spanned<ProxyFile>) -> Option<ProxySetup> {
    let file = &table.value;
    let mut setup = ProxySetup::new(reader.given(&file.kind, "kind", kind)?);
    check_keys(reader, file, setup.kind);
    let poll = reader.given(&file.poll, "poll", interval);
    let resolve = reader.given(&file.resolve, "resolve", |reader, text, at| {
        if text == "once" { None } else { interval(reader, text, at) }
    });
    setup.poll = poll.or(resolve);
    setup.poll_at = reader.given(&file.poll_at, "poll_at", Reader::time);
    let timeout = file.connect_timeout.as_ref();
    setup.connect_timeout = reader.given(timeout, "connect_timeout", Reader::positive_duration);
    setup.retries = reader.given(&file.retries, "retries", |reader, text, at| {
        u8::try_from(reader.number(text, at, "number of retries", RETRIES_MAX.into())?).ok()
    });
    for (index, file) in file.routes.iter().enumerate() {
        let route = reader.within(format!("routes/{index}"), |reader| listed_route(reader, &file.value));
        setup.routes.extend(route);
    }
    setup.routes.extend(file.to.as_ref().and_then(|to| route(reader, to)));
    Some(setup)
}

/// Reports the keys that belong to other kinds of proxies.
fn check_keys(reader: &mut Reader<'_>, file: &ProxyFile, kind: ProxyKind) {
    let (reason, keys) = if kind.reads_labels() {
        let routes = file.routes.first().map(|route| route.at);
        let labels = "give the service labels instead";
        let keys = vec![
            ("resolve", position(&file.resolve), "use `poll`"),
            ("to", position(&file.to), labels),
            ("routes", routes, labels),
        ];
        ("this proxy polls the labels of services", keys)
    } else {
        ("this proxy only looks up names", vec![("poll", position(&file.poll), "use `resolve`")])
    };
    for (key, position, help) in keys {
        reader.forbid(key, position, reason, help);
    }
}

fn interval(reader: &mut Reader<'_>, text: &str, at: &Location) -> Option<SimDuration> {
    let interval = reader.duration(text, at)?;
    if interval < POLL_MIN {
        let problem = Problem::Contradiction("the interval is too short");
        return reader.reject(at, problem, format!("write at least `{POLL_MIN}`"));
    }
    Some(interval)
}

/// An entry of `routes`.
fn listed_route(reader: &mut Reader<'_>, file: &RouteFile) -> Option<FixedRoute> {
    let host = reader.given(&file.host, "host", host_name);
    let path = reader.given(&file.path, "path", request_path);
    let mut route = route(reader, &file.to)?;
    route.host = host;
    route.path = path.unwrap_or_default();
    Some(route)
}

/// A route for all requests.
fn route(reader: &mut Reader<'_>, to: &YamlText) -> Option<FixedRoute> {
    let target = traffic::target(reader, to, None)?;
    require_tcp(reader, &target, &target.at);
    let route = FixedRoute { name: target.address, port: target.port, ..FixedRoute::default() };
    Some(route)
}

fn require_tcp(reader: &mut Reader<'_>, target: &TrafficTarget, at: &Location) {
    if target.protocol != TransportProtocol::Tcp {
        reader.fail(at.clone(), Problem::Contradiction("proxies only forward HTTP"), "use `tcp`");
    }
}

fn host_name(reader: &mut Reader<'_>, text: &str, at: &Location) -> Option<String> {
    let is_allowed = |byte: u8| byte.is_ascii_alphanumeric() || matches!(byte, b'-' | b'.' | b'_');
    if text.is_empty() || text.len() > RequestUrl::HOST_MAX || !text.bytes().all(is_allowed) {
        let help = "write only the name, such as `shop.example.com`; the port belongs to `to`, and the path to `path`";
        return reader.invalid(text, at, "host name", help);
    }
    Some(text.to_ascii_lowercase())
}

fn request_path(reader: &mut Reader<'_>, text: &str, at: &Location) -> Option<String> {
    if !text.starts_with('/') || text.contains(['?', '#', ' ']) {
        let help = "begin with a slash and leave out the query, as in `/api/orders`";
        return reader.invalid(text, at, "path", help);
    }
    Some(text.to_owned())
}

/// Reads `host` and `path` of a traffic source or a call into the set-up.
pub(super) fn of_source(
    reader: &mut Reader<'_>,
    name: &str,
    [host, path]: [Option<&YamlText>; 2],
    target: &mut TrafficTarget,
) {
    let Some((text, key)) = host.zip(Some("host")).or(path.zip(Some("path"))) else { return };
    let at = reader.place(text.at, key);
    require_tcp(reader, target, &at);
    target.url_at = Some(at);
    let host = reader.given(host, "host", host_name).unwrap_or_default();
    let path = reader.given(path, "path", request_path);
    reader.setup.urls.insert(name.to_owned(), RequestUrl::new(&host, path.as_deref().unwrap_or("/")));
}

/// Checks that requests with a host name or a path go to a proxy. `image` is that of their service, if it is known.
pub(super) fn check_target(reader: &mut Reader<'_>, target: &TrafficTarget, image: Option<&String>) {
    let Some((at, image)) = target.url_at.as_ref().zip(image) else { return };
    let name = sim_core::model::setup::image_name(image);
    let is_described =
        has_image_key(image, &mut |key| reader.declared.images.iter().any(|entry| entry.key == key));
    let help = match reader.setup.proxy_of(image) {
        None if !is_described && (reader.is_known_proxy)(image) => return,
        Some(proxy) if proxy.forwards() => return,
        Some(_) => format!("give the proxy of the image `{name}` a route, such as `to: \"web:80\"`"),
        None => format!(
            "send them `to` the proxy, or write `proxy: traefik` or another kind for the image `{name}`"
        ),
    };
    let problem = Problem::Contradiction("only a proxy routes requests by host name and path");
    reader.fail(at.clone(), problem, help);
}
