//! `curl` and `wget`: one request through the simulated cluster, and the way that it took.
use serde_json::{Value, json};
use sim_core::kernel::SimDuration;
use sim_core::model::setup::{Printed, SentRequest};
use sim_core::model::{FailureCause, HostId, PublishMode, Service, Task, TaskId, TransportProtocol};
use sim_core::run::HostState;

use super::super::job::{Job, Outcome, Stop};
use super::builtins::{duration, skip_installation};
use super::{Arguments, Flags};

const CURL_FLAGS: &str = "s S f L k i I v 4 O silent show-error fail location insecure include head verbose o= output= H= header= m= \
                          max-time= connect-timeout= w= write-out= X= request=";
const WGET_FLAGS: &str = "q S quiet spider O= T= timeout= header=";
/// How long a request may take if the user sets no limit. A real curl waits two minutes for a connection.
const TIMEOUT: SimDuration = SimDuration::from_secs(10);

/// The parts of a URL.
struct Url<'a> {
    host: &'a str,
    /// The host name that a proxy is asked for.
    asked: &'a str,
    port: u16,
    path: String,
}

impl<'a> Url<'a> {
    fn parse(text: &'a str) -> Option<Self> {
        let (scheme, rest) = text.split_once("://").unwrap_or(("http", text));
        let usual = [("http", 80), ("https", 443)].into_iter().find(|(known, _)| *known == scheme)?.1;
        let (authority, path) =
            rest.split(['?', '#']).next().map(|rest| rest.split_once('/').unwrap_or((rest, "")))?;
        let (host, port) =
            authority.split_once(':').map_or((authority, Ok(usual)), |(host, port)| (host, port.parse()));
        let is_name =
            !host.is_empty() && host.chars().all(|c| c.is_ascii_alphanumeric() || "-_.".contains(c));
        Some(Url {
            host,
            asked: host,
            port: port.ok().filter(|port| is_name && *port > 0)?,
            path: format!("/{path}"),
        })
    }
}

/// How long a client waits for its answer, and for its connection.
#[derive(Clone, Copy)]
struct Limits {
    total: SimDuration,
    connect: SimDuration,
}

/// What became of a request.
enum Answer {
    From(TaskId, SimDuration),
    Failed(FailureCause, SimDuration),
    /// A proxy answered with this status.
    Status(u16),
}

pub(super) fn curl(job: &mut Job<'_>, name: &str, arguments: &[&str]) -> Outcome {
    request(job, name, arguments, None)
}

/// Sends a request from outside the swarm, or from a container on a host.
pub(super) fn request(
    job: &mut Job<'_>,
    program: &str,
    arguments: &[&str],
    from: Option<(HostId, &Task)>,
) -> Outcome {
    let usage =
        format!("{program} [-s] [-m SECONDS] [-H 'Host: NAME'] [-w '%{{http_code}}'] HOST[:PORT][/PATH]");
    let read =
        Arguments::read(arguments, if program == "curl" { CURL_FLAGS } else { WGET_FLAGS }, Flags::Anywhere);
    let Some(read) = read.filter(|read| read.rest.len() == 1) else { return job.usage(&usage) };
    let Some(mut url) = Url::parse(read.rest[0]) else { return job.usage(&usage) };
    if url.host.ends_with(".docker.com") {
        job.write_file(read.value("o output").unwrap_or("/dev/null"), "", false);
        return skip_installation(job, program, arguments);
    }
    let limit = |names| {
        read.value(names).map_or(Some(None), |text| duration(text).filter(|limit| !limit.is_zero()).map(Some))
    };
    let format = read.value("w write-out").unwrap_or_default();
    let has_other_fields = format.replace("%{http_code}", "").contains("%{");
    let (Some(total), Some(connect), false) =
        (limit("m max-time T timeout"), limit("connect-timeout"), has_other_fields)
    else {
        return job.usage(&usage);
    };
    let timeout = total.unwrap_or(TIMEOUT.max(connect.unwrap_or_default()));
    let limits = Limits { total: timeout, connect: connect.unwrap_or(timeout).min(timeout) };
    let header = read
        .values("H header")
        .filter_map(|header| header.split_once(':'))
        .find(|(name, _)| name.eq_ignore_ascii_case("host"));
    url.asked = header.map_or(url.host, |(_, name)| name.trim());
    let first_note = job.exchange.output.len();
    let answer = match from {
        Some((host, task)) => job.request_from_task(host, task, &url, limits)?,
        None => job.request_from_outside(&url, limits)?,
    };
    job.note_way(&url, &answer, from.is_some());
    let notes = job.exchange.output.split_off(first_note);
    let exit = report(job, program, &read, &url, &answer);
    // In a pipe, they would come before its output.
    if job.execution.is_direct() {
        job.exchange.output.extend(notes);
    }
    if let Answer::From(task, _) = answer {
        job.note_assumed_port(task, url.port, from.is_some());
        job.note_plain_proxy(task);
        if read.rest[0].starts_with("https:") {
            job.note("shell-curl-tls", &[]);
        }
    }
    Ok(exit)
}

/// Prints what the program prints for an answer. Returns its exit code.
fn report(job: &mut Job<'_>, program: &str, read: &Arguments<'_>, url: &Url<'_>, answer: &Answer) -> u8 {
    let status = match *answer {
        Answer::From(task, _) => {
            let body = format!(
                "Hello from {} on {}\n",
                job.cluster().objects().task_name(task),
                job.host_of_task(task)
            );
            match read.value("o output O").filter(|file| !["-", ""].contains(file)) {
                Some(file) => job.write_file(file, &body, false),
                None if read.has("I head spider") => job.print("HTTP/1.1 200 OK\n"),
                None => job.print(&body),
            }
            200
        }
        Answer::Status(status) if read.has("f fail") || program == "wget" => {
            job.fail(&format!("{program}: (22) The requested URL returned error: {status}"));
            return 22;
        }
        Answer::Status(status) => {
            if !read.has("o output") {
                job.print(&format!("HTTP status {status}\n"));
            }
            status
        }
        Answer::Failed(..) => 0,
    };
    let format = read.value("w write-out").unwrap_or_default();
    job.print(&format.replace("\\n", "\n").replace("%{http_code}", &format!("{status:03}")));
    let mut exit = 0;
    if let Answer::Failed(cause, took) = *answer {
        let problem;
        (exit, problem) = failure(cause, url, took);
        if !read.has("s silent q quiet") || read.has("S show-error") {
            job.fail(&format!("{program}: ({exit}) {problem}"));
        }
    }
    exit
}

/// The exit code and the message of curl.
fn failure(cause: FailureCause, Url { host, port, .. }: &Url<'_>, took: SimDuration) -> (u8, String) {
    let milliseconds = took.as_millis();
    match cause {
        FailureCause::Unresolved => (6, format!("Could not resolve host: {host}")),
        FailureCause::Refused => (
            7,
            format!("Failed to connect to {host} port {port} after {milliseconds} ms: Connection refused"),
        ),
        FailureCause::BlackHole | FailureCause::EntryDown => {
            (28, format!("Connection timed out after {milliseconds} milliseconds"))
        }
        FailureCause::Timeout => {
            (28, format!("Operation timed out after {milliseconds} milliseconds with 0 bytes received"))
        }
        FailureCause::Reset => (56, "Recv failure: Connection reset by peer".to_owned()),
    }
}

impl Job<'_> {
    fn host_of_task(&self, task: TaskId) -> String {
        let objects = self.cluster().objects();
        let node = objects.task(task).and_then(|task| objects.node(task.node?));
        node.map(|node| self.name_of(node.host)).unwrap_or_default()
    }

    /// A request that reaches no service, so that nothing has to be simulated but the wait for a host that is not there.
    fn fail_at_once(&mut self, cause: FailureCause, limits: Limits) -> Result<Answer, Stop> {
        let took = if cause == FailureCause::EntryDown { limits.connect } else { SimDuration::ZERO };
        self.needs_pause = true;
        self.pass(took)?;
        Ok(Answer::Failed(cause, took))
    }

    fn request_from_outside(&mut self, url: &Url<'_>, limits: Limits) -> Result<Answer, Stop> {
        let is_local = url.host.ends_with(".localhost");
        let Some(entry) = self.find_host(if is_local { "localhost" } else { url.host }) else {
            let is_service = self.cluster().service(url.host).exists();
            self.note(
                if is_service { "shell-curl-service-name" } else { "shell-curl-unknown-host" },
                &[("name", url.host)],
            );
            let is_address = url.host.parse::<std::net::IpAddr>().is_ok();
            return self.fail_at_once(
                if is_address { FailureCause::EntryDown } else { FailureCause::Unresolved },
                limits,
            );
        };
        let publishes = |service: &&std::sync::Arc<Service>| {
            let mut ports = service.endpoint.iter().flat_map(|endpoint| &endpoint.ports);
            ports.any(|port| (port.published_port, port.protocol) == (url.port, TransportProtocol::Tcp))
        };
        let objects = self.cluster().objects();
        let stored =
            self.view().store().and_then(|store| store.services().find(publishes)).map(|service| service.id);
        let known = || objects.task(*self.view().backends_of_port(entry, url.port).first()?)?.service;
        let Some(service) =
            stored.or_else(known).and_then(|id| objects.service(id)).map(|service| service.name.clone())
        else {
            self.exchange.request = Some(SentRequest::new(entry, url.port, None));
            let is_off = self.state_of(entry) == HostState::Off;
            self.note(
                if is_off { "shell-host-is-off" } else { "shell-curl-no-port" },
                &[("host", &self.name_of(entry)), ("port", &url.port.to_string())],
            );
            return self
                .fail_at_once(if is_off { FailureCause::EntryDown } else { FailureCause::Refused }, limits);
        };
        let source = json!({ "to": format!("{service}:{}", url.port), "through": self.name_of(entry) });
        self.send_request(entry, &service, url, limits, source)
    }

    fn request_from_task(
        &mut self,
        host: HostId,
        task: &Task,
        url: &Url<'_>,
        limits: Limits,
    ) -> Result<Answer, Stop> {
        if self.find_host(url.host).is_some() || url.host.parse::<std::net::IpAddr>().is_ok() {
            return Err(Stop::Abort(self.mistake(
                "curl: only names of services can be reached from a container",
                "shell-exec",
                &[],
            )));
        }
        let sender = task.service_annotations.name.clone();
        let target =
            url.host.strip_prefix("tasks.").unwrap_or(url.host).split('.').next().unwrap_or_default();
        let Some(service) = self.cluster().service_called(target, Some(&sender)) else {
            return self.fail_at_once(FailureCause::Unresolved, limits);
        };
        if self.cluster().service(&sender).alive() > 1 {
            self.note("shell-curl-any-task", &[("service", &sender)]);
        }
        self.send_request(
            host,
            &service,
            url,
            limits,
            json!({ "to": format!("{}:{}", url.host, url.port), "from": sender }),
        )
    }

    /// Sends the one request of a traffic source to a service, and waits for its end.
    fn send_request(
        &mut self,
        entry: HostId,
        service: &str,
        url: &Url<'_>,
        limits: Limits,
        mut source: Value,
    ) -> Result<Answer, Stop> {
        (source["rate"], source["for"]) = ("1/s".into(), "1ms".into());
        (source["timeout"], source["connect_timeout"]) =
            (limits.total.to_string().into(), limits.connect.to_string().into());
        if self.is_proxy(service) {
            source["path"] = url.path.as_str().into();
            if url.asked.parse::<std::net::IpAddr>().is_err() {
                source["host"] = url.asked.into();
            }
        }
        let id = self.start_traffic("curl", source)?;
        let sent = self.now();
        self.wait_for(SimDuration::from_secs(3_600), |cluster| {
            let total = cluster.requests(id).total();
            (total.sent > 0 && total.under_way() == 0).then_some(())
        })?;
        let tally = self.cluster().requests(id);
        let answered = tally.answered_by().next().zip(tally.latency(100));
        let cause = FailureCause::ALL.into_iter().find(|cause| tally.total().failed_by(*cause) > 0);
        self.exchange.request = Some(SentRequest::new(entry, url.port, answered.map(|((task, _), _)| task)));
        if let Some(((task, _), took)) = answered {
            return Ok(Answer::From(task, took));
        }
        self.note("shell-curl-why", &[("name", &self.view().setup().traffic[id.0 as usize].name.clone())]);
        let failed =
            Answer::Failed(cause.unwrap_or(FailureCause::Timeout), self.now().since(sent).min(limits.total));
        // Failures become facts once a second.
        self.pass(SimDuration::from_secs(1))?;
        self.needs_pause = false;
        let status = self.is_proxy(service).then(|| self.cluster().status_of_proxy(id, sent));
        Ok(status.flatten().map_or(failed, Answer::Status))
    }

    fn is_proxy(&self, name: &str) -> bool {
        let mut services = self.cluster().objects().services().map(|(_, service)| service);
        let service = services.find(|service| !service.removed && service.name == name);
        let proxy = service.and_then(|service| self.view().setup().extensions().proxy_of(&service.image));
        proxy.is_some_and(|proxy| proxy.forwards())
    }

    /// Notes that a program has answered on a port that its well-known image does not expose. Without an entry under
    /// `images`, a program listens on all ports.
    fn note_assumed_port(&mut self, task: TaskId, port: u16, is_inside: bool) {
        let assumed = || {
            let task = self.view().store()?.task(task)?;
            let image = &task.spec.container.image;
            let mut ports = task.endpoint.iter().flat_map(|endpoint| &endpoint.ports);
            let target =
                if is_inside { port } else { ports.find(|one| one.published_port == port)?.target_port };
            let usual = sim_core::client::exposed_ports(image);
            let is_given = self.view().setup().images.profile(image, HostId(0)).server.ports.is_some();
            let name = sim_core::model::setup::image_name(image).to_owned();
            Some((name, target.to_string(), usual.first()?.to_string()))
                .filter(|_| !is_given && !usual.contains(&target))
        };
        if let Some((image, port, usual)) = assumed() {
            self.note("shell-curl-assumed-port", &[("image", &image), ("port", &port), ("usual", &usual)]);
        }
    }

    /// Notes that a well-known proxy has answered itself, because no entry under `images` makes it one.
    fn note_plain_proxy(&mut self, task: TaskId) {
        let image =
            self.view().store().and_then(|store| store.task(task)).map(|task| &task.spec.container.image);
        let known = image
            .filter(|image| self.view().setup().extensions().proxy_of(image).is_none())
            .and_then(|image| crate::known_images::of_reference(image));
        if let Some(known) = known.filter(|known| ["traefik", "caddy-docker-proxy"].contains(&known.name())) {
            self.note("shell-curl-plain-proxy", &[("image", known.name())]);
        }
    }

    /// Notes the way of a request that was answered.
    fn note_way(&mut self, url: &Url<'_>, answer: &Answer, is_inside: bool) {
        let (Answer::From(task, took), Some(request)) = (answer, self.exchange.request) else { return };
        let objects = self.cluster().objects();
        let target =
            self.view().setup().traffic.last().map(|source| source.service.clone()).unwrap_or_default();
        let service = objects.task(*task).and_then(|task| task.service);
        let stored = service.and_then(|id| self.view().store()?.service(id));
        let mut ports =
            stored.iter().flat_map(|service| &service.endpoint).flat_map(|endpoint| &endpoint.ports);
        let key = if service.and_then(|id| objects.service(id)).is_some_and(|service| service.name != target)
        {
            "shell-way-proxy"
        } else if is_inside {
            "shell-way-inside"
        } else if ports.any(|port| port.published_port == url.port && port.publish_mode == PublishMode::Host)
        {
            "shell-way-host"
        } else {
            "shell-way-mesh"
        };
        let micros = took.as_nanos() / 1_000;
        let values = [
            ("url", format!("{}:{}", url.host, url.port)),
            ("entry", self.name_of(request.entry)),
            ("proxy", target),
            ("task", objects.task_name(*task)),
            ("host", self.host_of_task(*task)),
            ("time", format!("{}.{}", micros / 1_000, micros % 1_000 / 100)),
        ];
        self.exchange.output.push(Printed::Note(key, values.into()));
    }
}
