//! `curl` and `wget`: one request through the simulated cluster, and the way that it took.
mod notes;

use std::net::Ipv4Addr;

use serde_json::{Value, json};
use sim_core::cluster::probe::Reach;
use sim_core::kernel::SimDuration;
use sim_core::model::setup::SentRequest;
use sim_core::model::{FailureCause, HostId, Service, TaskId, TransportProtocol};

use super::super::job::{Job, Outcome, Stop};
use super::builtins::{duration, skip_installation};
use super::dns::Resolved;
use super::{Arguments, Flags};

const CURL_FLAGS: &str = "s S f L k i I v 4 O silent show-error fail location insecure include head verbose o= output= H= header= m= \
                          max-time= connect-timeout= w= write-out= X= request= d= data= u= user=";
const WGET_FLAGS: &str = "q S quiet spider O= T= timeout= header=";
/// How long a request may take if the user sets no limit. A real curl waits two minutes for a connection.
const TIMEOUT: SimDuration = SimDuration::from_secs(10);

/// The parts of a URL.
struct Url<'a> {
    host: &'a str,
    /// The host name that a proxy is asked for.
    host_header: &'a str,
    port: u16,
    path: String,
}

impl<'a> Url<'a> {
    /// The repository whose tags it asks a registry for.
    fn repository(&self) -> Option<&str> {
        self.path.strip_prefix("/v2/")?.strip_suffix("/tags/list")
    }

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
            host_header: host,
            port: port.ok().filter(|port| is_name && *port > 0)?,
            path: format!("/{path}"),
        })
    }
}

/// How long a client waits for its answer, and for its connection.
#[derive(Clone, Copy)]
struct Timeouts {
    total: SimDuration,
    connect: SimDuration,
}

/// Where a request goes, once its name is resolved.
struct Destination<'a> {
    name: &'a str,
    address: Ipv4Addr,
    /// The host that has the address, if any does.
    entry: Option<HostId>,
}

/// What became of a request.
enum Answer {
    /// A task has answered simulated traffic, after this time.
    From(TaskId, SimDuration),
    /// A container of this host has answered, without the request being traffic of the simulation.
    Direct(HostId, TaskId),
    Failed(FailureCause, SimDuration),
    /// A proxy or a program answered with this error status.
    Status(u16),
}

/// Sends a request from the shell's host, or from its container.
pub(super) fn curl(job: &mut Job<'_>, program: &str, arguments: &[&str]) -> Outcome {
    let usage =
        format!("{program} [-s] [-m SECONDS] [-H 'Host: NAME'] [-w '%{{http_code}}'] HOST[:PORT][/PATH]");
    let options =
        Arguments::read(arguments, if program == "curl" { CURL_FLAGS } else { WGET_FLAGS }, Flags::Anywhere);
    let Some(options) = options.filter(|options| options.rest.len() == 1) else { return job.usage(&usage) };
    let Some(mut url) = Url::parse(options.rest[0]) else { return job.usage(&usage) };
    if url.host.ends_with(".docker.com") {
        job.write_file(options.value("o output").unwrap_or("/dev/null"), "", false);
        return skip_installation(job, program, arguments);
    }
    let limit = |names| {
        options
            .value(names)
            .map_or(Some(None), |text| duration(text).filter(|limit| !limit.is_zero()).map(Some))
    };
    let format = options.value("w write-out").unwrap_or_default();
    let has_other_fields = format.replace("%{http_code}", "").contains("%{");
    let (Some(total), Some(connect), false) =
        (limit("m max-time T timeout"), limit("connect-timeout"), has_other_fields)
    else {
        return job.usage(&usage);
    };
    let timeout = total.unwrap_or(TIMEOUT.max(connect.unwrap_or_default()));
    let timeouts = Timeouts { total: timeout, connect: connect.unwrap_or(timeout).min(timeout) };
    let header = options
        .values("H header")
        .filter_map(|header| header.split_once(':'))
        .find(|(name, _)| name.eq_ignore_ascii_case("host"));
    url.host_header = header.map_or(url.host, |(_, name)| name.trim());
    let first_note = job.exchange.output.len();
    let is_inside = job.shell.inside.is_some() && !job.is_of_host(url.host);
    let mut answer = job.request(&url, timeouts)?;
    job.note_way(&url, &answer, is_inside);
    let has_failed = matches!(answer, Answer::Failed(..));
    let notes = job.exchange.output.split_off(first_note);
    if job.lacks_repository(&answer, &url) {
        answer = Answer::Status(404);
    }
    let exit = report(job, program, &options, &url, &answer);
    // In a pipe, they would come before its output.
    if job.execution.is_direct() || has_failed {
        job.exchange.output.extend(notes);
    }
    if let Answer::Direct(host, task) = answer {
        job.note_listener(host, task, url.port, job.is_of_host(url.host));
    }
    if let Answer::From(task, _) = answer {
        job.note_assumed_port(task, url.port, is_inside);
        job.note_plain_proxy(task);
    }
    if let Answer::From(task, _) | Answer::Direct(_, task) = answer {
        let host = if let Answer::Direct(host, _) = answer { Some(host) } else { job.host_of_task(task) };
        if let Some(host) = host {
            job.note_protocol(host, task);
        }
        if options.rest[0].starts_with("https:") {
            job.note("shell-curl-tls", &[]);
        }
    }
    Ok(exit)
}

/// Prints what the program prints for an answer. Returns its exit code.
fn report(job: &mut Job<'_>, program: &str, options: &Arguments<'_>, url: &Url<'_>, answer: &Answer) -> u8 {
    let status = match *answer {
        Answer::From(task, _) | Answer::Direct(_, task) => {
            let host =
                if let Answer::Direct(host, _) = *answer { Some(host) } else { job.host_of_task(task) };
            let body = host.map_or(String::new(), |host| job.body(host, task, url));
            if let Err(exit) = print_or_save(job, program, options, url, &body) {
                return exit;
            }
            200
        }
        Answer::Status(status) if options.has("f fail") || program == "wget" => {
            let (exit, prefix) = exit_and_prefix(job, program, 22, 8);
            job.fail(&format!("{prefix}The requested URL returned error: {status}"));
            return exit;
        }
        Answer::Status(status) => {
            if !options.has("o output") {
                job.print(&match url.repository().filter(|_| status == 404) {
                    Some(name) => format!(
                        "{{\"errors\":[{{\"code\":\"NAME_UNKNOWN\",\"message\":\"repository name not known to registry\",\"detail\":{{\"name\":{}}}}}]}}\n",
                        Value::from(name)
                    ),
                    None => format!("HTTP status {status}\n"),
                });
            }
            status
        }
        Answer::Failed(..) => 0,
    };
    let format = options.value("w write-out").unwrap_or_default();
    job.print(&format.replace("\\n", "\n").replace("%{http_code}", &format!("{status:03}")));
    let mut exit = 0;
    if let Answer::Failed(cause, took) = *answer {
        let prefix;
        let (curl_exit, problem) = failure(cause, url, took);
        (exit, prefix) = exit_and_prefix(job, program, curl_exit, 4);
        let is_busybox = program == "wget" && job.shell.inside.is_some();
        if is_busybox || !options.has("s silent q quiet") || options.has("S show-error") {
            job.fail(&format!("{prefix}{problem}"));
        }
    }
    exit
}

/// Prints the body of an answer, or saves it to a file, as the flags ask. The error is the exit code of the program.
fn print_or_save(
    job: &mut Job<'_>,
    program: &str,
    options: &Arguments<'_>,
    url: &Url<'_>,
    body: &str,
) -> Result<(), u8> {
    let remote_name = url.path.rsplit('/').next().filter(|name| !name.is_empty()).unwrap_or("index.html");
    let default_file = (program == "wget" && !options.has("spider")).then_some(remote_name);
    match options.value("o output O").or(default_file).filter(|file| *file != "-") {
        Some(file) => {
            let mut file = if file.is_empty() { remote_name } else { file }.to_owned();
            if default_file.is_some() && !options.has("O") && job.contents(remote_name).is_some() {
                if job.shell.inside.is_some() {
                    return Err(job.fail(&format!("wget: can't open '{remote_name}': File exists")));
                }
                file = (1..)
                    .map(|number| format!("{remote_name}.{number}"))
                    .find(|name| job.contents(name).is_none())
                    .unwrap_or(file);
            }
            if job.write_file(&file, body, false) && default_file.is_some() && !options.has("q quiet") {
                job.print_error(&format!("'{file}' saved\n"));
            }
        }
        None if options.has("I head spider") => job.print("HTTP/1.1 200 OK\n"),
        None if options.has("i include") => job.print(&format!("HTTP/1.1 200 OK\n\n{body}")),
        None => job.print(body),
    }
    Ok(())
}

/// The exit code of a program, and how its message begins. The `wget` of a container is that of BusyBox.
fn exit_and_prefix(job: &Job<'_>, program: &str, curl_exit: u8, wget_exit: u8) -> (u8, String) {
    match program {
        "curl" => (curl_exit, format!("curl: ({curl_exit}) ")),
        _ => (if job.shell.inside.is_some() { 1 } else { wget_exit }, "wget: ".to_owned()),
    }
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
    fn host_of_task(&self, task: TaskId) -> Option<HostId> {
        let objects = self.cluster().objects();
        Some(objects.node(objects.task(task)?.node?)?.host)
    }

    /// True if a registry has been asked for the tags of a repository that it does not have.
    fn lacks_repository(&self, answer: &Answer, url: &Url<'_>) -> bool {
        let (host, task) = match *answer {
            Answer::From(task, _) => (self.host_of_task(task), task),
            Answer::Direct(host, task) => (Some(host), task),
            Answer::Failed(..) | Answer::Status(_) => return false,
        };
        let catalog = host.and_then(|host| self.host_view(host).catalog(task));
        catalog
            .zip(url.repository())
            .is_some_and(|(images, name)| images.iter().all(|(repository, _)| repository != name))
    }

    /// What the program of a container answers: who it is, unless it is a registry.
    fn body(&mut self, host: HostId, task: TaskId, url: &Url<'_>) -> String {
        let view = self.host_view(host);
        let container = view.container(&task.container_id(self.view().seed()));
        let catalog = view.catalog(task);
        let is_registry = catalog.is_some();
        let of_registry =
            catalog.and_then(|mut images| match (url.path.trim_end_matches('/'), url.repository()) {
                ("/v2", _) => Some(json!({})),
                ("/v2/_catalog", _) => {
                    images.dedup_by(|left, right| left.0 == right.0);
                    Some(
                        json!({ "repositories": Value::from_iter(images.into_iter().map(|(name, _)| name)) }),
                    )
                }
                (_, name) => {
                    let tags = images
                        .into_iter()
                        .filter(|(repository, _)| Some(repository.as_str()) == name)
                        .map(|(_, tag)| tag);
                    Some(json!({ "name": name?, "tags": Value::from_iter(tags) }))
                }
            });
        if let Some((container, entry)) =
            container.as_ref().zip(self.exchange.request.map(|request| request.entry))
        {
            self.note_viewer(&container.container.task.spec.container.image, entry, Some(url.port));
        }
        let has_own_files = container.as_ref().is_some_and(|details| self.has_own_files(details));
        if is_registry && of_registry.is_none() {
            self.note("shell-registry-paths", &[]);
        } else if !is_registry
            && (has_own_files
                || url.path != "/" && container.as_ref().is_some_and(|details| details.standalone.is_some()))
        {
            self.note("shell-curl-contents", &[]);
        }
        let version = container
            .as_ref()
            .and_then(|details| notes::with_version(&details.container.task.spec.container.image));
        let version = version.map_or_else(String::new, |image| format!(" ({image})"));
        let name = container
            .and_then(|details| details.standalone)
            .map_or_else(|| self.cluster().objects().task_name(task), |standalone| standalone.name.clone());
        of_registry.map_or_else(
            || format!("Hello from {name} on {}{version}\n", self.name_of(host)),
            |answer| format!("{answer}\n"),
        )
    }

    /// Sends a request. One to a service becomes simulated traffic, unless a standalone container sends it. The answer to
    /// any other is derived from the current state of the cluster.
    fn request(&mut self, url: &Url<'_>, timeouts: Timeouts) -> Result<Answer, Stop> {
        let name = if url.host.ends_with(".localhost") { "localhost" } else { url.host };
        let container = self.container();
        let address = match self.resolve(name) {
            Resolved::Addresses(addresses) => {
                addresses[self.shell.lookups.get(name).unwrap_or(&0) % addresses.len()]
            }
            Resolved::Internet => {
                self.note("shell-curl-unknown-host", &[("name", name)]);
                return self.fail_at_once(FailureCause::Unresolved, timeouts);
            }
            Resolved::Unknown => {
                self.note_unknown_name(name);
                return self.fail_at_once(FailureCause::Unresolved, timeouts);
            }
        };
        let reach = self.probe(address, Some((TransportProtocol::Tcp, url.port)));
        let is_standalone = matches!(reach, Reach::Container { host, task, .. } if self.host_view(host).standalone(task).is_some());
        let entry =
            self.find_host(&address.to_string()).filter(|_| container.is_none() || !address.is_loopback());
        let has_way = container.is_none() || matches!(reach, Reach::Balancer { .. });
        if let Some(entry) = entry.filter(|_| has_way && !is_standalone)
            && let Some(service) = self.publisher(entry, url.port).filter(|name| self.may_listen(name))
        {
            let source = json!({ "to": format!("{service}:{}", url.port), "through": self.name_of(entry) });
            return self.send_request(entry, &service, url, timeouts, source);
        }
        if let Some(sender) = container
            .filter(|details| details.standalone.is_none() && entry.is_none())
            .map(|details| details.container.task.service_annotations.name.clone())
        {
            // A virtual IP leads to the same load balancer as the name of its service.
            let balanced = if let Reach::Balancer { service, .. } = reach { Some(service) } else { None };
            let of_address = balanced
                .filter(|_| name == address.to_string())
                .map(|service| self.cluster().objects().service_name(service));
            let name = of_address.as_deref().unwrap_or(name);
            let target = name.strip_prefix("tasks.").unwrap_or(name);
            // The name of a task has more dots than that of a service on a network.
            let target = target
                .split_once('.')
                .filter(|(_, rest)| !rest.contains('.'))
                .map_or(target, |(service, _)| service);
            if let Some(service) =
                self.cluster().service_called(target, Some(&sender)).filter(|name| self.may_listen(name))
            {
                if self.cluster().service(&sender).alive() > 1 {
                    self.note("shell-curl-any-task", &[("service", &sender)]);
                }
                let source = json!({ "to": format!("{name}:{}", url.port), "from": sender });
                return self.send_request(self.shell.host, &service, url, timeouts, source);
            }
        }
        self.request_without_traffic(url, Destination { name, address, entry }, reach, timeouts)
    }

    /// Answers a request from `reach`, the result of probing its destination, and notes why it fails if it does.
    fn request_without_traffic(
        &mut self,
        url: &Url<'_>,
        Destination { name, address, entry }: Destination<'_>,
        reach: Reach,
        timeouts: Timeouts,
    ) -> Result<Answer, Stop> {
        self.exchange.request = entry.map(|entry| SentRequest::new(entry, url.port, None));
        *self.shell.lookups.entry(name.to_owned()).or_default() += 1;
        let cause = match self.connect(reach) {
            Reach::Container { host, task, round_trip } => {
                self.pass(round_trip.times(2))?;
                return Ok(Answer::Direct(host, task));
            }
            Reach::Host { host, .. } => {
                if self
                    .host_view(host)
                    .sockets()
                    .iter()
                    .any(|socket| socket.port == url.port && socket.program == "docker-proxy")
                {
                    self.note(
                        "shell-curl-not-listening",
                        &[("host", &self.name_of(host)), ("port", &url.port.to_string())],
                    );
                }
                FailureCause::Reset
            }
            Reach::Balancer { .. } => FailureCause::Reset,
            Reach::Refused => {
                if let Some(host) = entry {
                    let mut sockets = self.host_view(host).sockets().into_iter();
                    let key = match sockets
                        .find(|socket| (socket.protocol, socket.port) == (TransportProtocol::Tcp, url.port))
                    {
                        Some(socket) if socket.address.is_loopback() && !address.is_loopback() => {
                            "shell-curl-loopback"
                        }
                        Some(_) => "shell-curl-not-listening",
                        None if self.publisher(host, url.port).is_some() => "shell-curl-not-listening",
                        None => "shell-curl-no-port",
                    };
                    self.note(key, &[("host", &self.name_of(host)), ("port", &url.port.to_string())]);
                }
                FailureCause::Refused
            }
            Reach::Silent(silence) => {
                self.note_silence(silence);
                if self.lacks_route(&Reach::Silent(silence)) {
                    FailureCause::Refused
                } else {
                    FailureCause::EntryDown
                }
            }
            Reach::Outside => {
                self.note("shell-curl-unknown-host", &[("name", name)]);
                FailureCause::EntryDown
            }
        };
        self.fail_at_once(cause, timeouts)
    }

    /// A request that reaches no service, so that nothing has to be simulated but the wait for a host that is not there.
    fn fail_at_once(&mut self, cause: FailureCause, timeouts: Timeouts) -> Result<Answer, Stop> {
        let took = if cause == FailureCause::EntryDown { timeouts.connect } else { SimDuration::ZERO };
        self.needs_pause = true;
        self.pass(took)?;
        Ok(Answer::Failed(cause, took))
    }

    /// False for a service whose program only waits, such as `sleep`.
    pub(super) fn may_listen(&self, name: &str) -> bool {
        let mut services = self.view().store().into_iter().flat_map(|store| store.services());
        !services.any(|service| {
            service.name() == name
                && self.view().setup().only_waits(&service.spec.task.container, self.shell.host)
        })
    }

    /// The service that publishes a TCP port.
    fn publisher(&self, entry: HostId, number: u16) -> Option<String> {
        let publishes = |service: &&std::sync::Arc<Service>| {
            let mut ports = service.endpoint.iter().flat_map(|endpoint| &endpoint.ports);
            ports.any(|port| (port.published_port, port.protocol) == (number, TransportProtocol::Tcp))
        };
        let objects = self.cluster().objects();
        let stored =
            self.view().store().and_then(|store| store.services().find(publishes)).map(|service| service.id);
        let known = || objects.task(*self.view().backends_of_port(entry, number).first()?)?.service;
        Some(objects.service(stored.or_else(known)?)?.name.clone())
    }

    /// Sends the one request of a traffic source to a service, and waits for its end.
    fn send_request(
        &mut self,
        entry: HostId,
        service: &str,
        url: &Url<'_>,
        timeouts: Timeouts,
        mut source: Value,
    ) -> Result<Answer, Stop> {
        source["rate"] = "1/s".into();
        source["for"] = "1ms".into();
        source["timeout"] = timeouts.total.to_string().into();
        source["connect_timeout"] = timeouts.connect.to_string().into();
        if self.is_proxy(service) {
            source["path"] = url.path.as_str().into();
            if url.host_header.parse::<std::net::IpAddr>().is_err() {
                source["host"] = url.host_header.into();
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
        let failed = Answer::Failed(
            cause.unwrap_or(FailureCause::Timeout),
            self.now().since(sent).min(timeouts.total),
        );
        // Failures become facts once a second.
        self.pass(SimDuration::from_secs(1))?;
        self.needs_pause = false;
        let status = self.cluster().error_status(id, sent, self.is_proxy(service));
        Ok(status.map_or(failed, Answer::Status))
    }

    fn is_proxy(&self, name: &str) -> bool {
        let mut services = self.cluster().objects().services().map(|(_, service)| service);
        let service = services.find(|service| !service.removed && service.name == name);
        let proxy = service.and_then(|service| self.view().setup().proxy_of(&service.image));
        proxy.is_some_and(|proxy| proxy.forwards())
    }
}
