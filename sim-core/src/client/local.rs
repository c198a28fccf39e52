//! What the client prints of standalone containers and of images.
use std::net::Ipv4Addr;

use super::calendar::{date_and_time, timestamp};
use super::container::whole_seconds;
use super::format::filled;
use super::logs::{ContainerLog, log_text};
use super::service_json::{health_json, labels_json};
use super::table::TextTable;
use super::words::human_duration;
use super::{DisplayContext, TaskContainer, short};
use crate::kernel::SimTime;
use crate::model::Subnet;
use crate::model::command::{InspectFormat, Listing, LogOptions};
use crate::model::details::LogRemark;
use crate::model::json::{Json, Object};
use crate::model::program::image_defaults::arguments_of;
use crate::model::program::usual::usual_ports;
use crate::model::setup::HostImage;
use crate::model::spec::{ContainerOptions, Mount};
use crate::model::standalone::{CheckRun, ContainerRestart, HealthRecord, HostPort, Phase, Standalone};

const IMAGE_COLUMNS: [(&str, &str); 7] = [
    ("ID", "IMAGE ID"),
    ("Repository", "REPOSITORY"),
    ("Tag", "TAG"),
    ("CreatedSince", "CREATED"),
    ("Size", "SIZE"),
    ("CreatedAt", "CREATED AT"),
    ("Digest", "DIGEST"),
];
/// Go's zero time, which stands for "not yet".
const NEVER: &str = "0001-01-01T00:00:00Z";

/// The fields of `docker image ls --format`.
#[must_use]
pub fn image_fields() -> Vec<&'static str> {
    IMAGE_COLUMNS.map(|(field, _)| field).into()
}

/// A container of a task or a standalone one, with its place on its networks.
#[derive(Clone, Debug)]
pub struct ContainerDetails {
    /// What all containers have. A standalone one has a task without a service.
    pub container: TaskContainer,
    /// What only a standalone one has.
    pub standalone: Option<std::sync::Arc<Standalone>>,
    /// Its hostname.
    pub hostname: String,
    /// Its environment variables, as `NAME=value`.
    pub env: Vec<String>,
    /// The id of its image.
    pub image_id: String,
    /// The ports of the host that lead to it.
    pub ports: Vec<HostPort>,
    /// Its networks.
    pub endpoints: Vec<ContainerEndpoint>,
    /// What its health checks have found. It is known only for a standalone one.
    pub checks: Option<HealthRecord>,
}

/// The place of a container on a network.
#[derive(Clone, Debug)]
pub struct ContainerEndpoint {
    /// The name of the network.
    pub network: String,
    /// Its id; empty if the engine does not know the network now.
    pub network_id: String,
    /// The address of the container, its subnet, and the subnet's gateway.
    pub address: Option<(Ipv4Addr, Subnet, Ipv4Addr)>,
    /// Further names of the container.
    pub aliases: Vec<String>,
}

impl ContainerDetails {
    /// True while its process runs.
    #[must_use]
    pub fn runs(&self) -> bool {
        self.container.started_at.is_some() && self.container.exited.is_none()
    }

    /// Docker's name of its state.
    #[must_use]
    pub fn state(&self) -> &'static str {
        match (self.standalone.as_ref().map(|standalone| standalone.phase), self.container.started_at) {
            (Some(Phase::Restarting(_)), _) => "restarting",
            (_, None) => "created",
            _ if self.runs() => "running",
            _ => "exited",
        }
    }

    /// `State.Health`.
    fn health_json(&self, status: &str) -> Object {
        let health = Object::new().set("Status", status);
        let Some(checks) = &self.checks else { return health };
        let entry = |run: &CheckRun| {
            Object::new()
                .set("Start", timestamp(run.start))
                .set("End", timestamp(run.end))
                .set("ExitCode", run.result.exit_code())
                .set("Output", run.result.output())
        };
        health
            .set("FailingStreak", checks.failing_streak)
            .set("Log", checks.log.iter().map(entry).collect::<Json>())
    }

    /// The part of the engine's answer to `inspect` that is simulated.
    pub(crate) fn json(&self) -> Json {
        let (container, standalone) = (&self.container, self.standalone.as_deref());
        let spec = &container.task.spec.container;
        let time = |time: Option<SimTime>| time.map_or(NEVER.to_owned(), timestamp);
        let number = |number: i64| Json::Number(number.to_string());
        let state = Object::new()
            .set("Status", self.state())
            .set("Running", self.runs() || self.state() == "restarting")
            .set("Paused", false)
            .set("Restarting", self.state() == "restarting")
            .set("OOMKilled", container.oom_killed)
            .set("Dead", false)
            .set("ExitCode", number(container.exited.map_or(0, |(_, code)| code.into())))
            .set("StartedAt", time(container.started_at))
            .set(
                "FinishedAt",
                time(
                    standalone.map_or(container.exited, |standalone| standalone.exited).map(|(time, _)| time),
                ),
            )
            .set_some("Health", container.health.map(|status| self.health_json(status)));
        let restart = standalone.map(|standalone| standalone.spec.restart).unwrap_or_default();
        let most = if let ContainerRestart::OnFailure(most) = restart { most } else { 0 };
        let mode = standalone
            .and_then(|standalone| standalone.spec.networks.first())
            .map_or("bridge", |first| &first.network);
        let host_config = Object::new()
            .set("NetworkMode", mode)
            .set(
                "PortBindings",
                bindings(standalone.map_or(&self.ports, |standalone| &standalone.spec.ports), &[], requested),
            )
            .set(
                "RestartPolicy",
                Object::new().set("Name", restart.name()).set("MaximumRetryCount", u64::from(most)),
            )
            .set("AutoRemove", standalone.is_some_and(|standalone| standalone.spec.auto_remove))
            .set("ReadonlyRootfs", ContainerOptions::of(spec).read_only)
            .set_some("Init", ContainerOptions::of(spec).init);
        let texts = |words: &[String]| words.iter().collect::<Json>();
        let config = Object::new()
            .set("Hostname", &self.hostname)
            .set("User", &spec.user)
            .set("Tty", ContainerOptions::of(spec).tty)
            .set("Env", texts(&self.env))
            .set(
                "Cmd",
                Some(arguments_of(spec))
                    .filter(|words| !words.is_empty())
                    .map_or(Json::Null, |words| texts(&words)),
            )
            .set_some("Healthcheck", standalone.and(spec.health.as_ref()).map(health_json))
            .set("Image", &container.image)
            .set("WorkingDir", &spec.directory)
            .set("Labels", labels_json(&container.labels));
        let mount = |mount: &Mount| {
            Object::new()
                .set("Type", mount.kind.name())
                .set("Source", &mount.source)
                .set("Destination", &mount.target)
                .set("RW", !mount.read_only)
        };
        let networks = self
            .endpoints
            .iter()
            .fold(Object::map(), |all, endpoint| all.set(&endpoint.network, endpoint.json()));
        let on_bridge = self
            .endpoints
            .iter()
            .find(|endpoint| endpoint.network == "bridge")
            .and_then(|endpoint| endpoint.address);
        let exposed = if self.runs() { usual_ports(&spec.image) } else { &[] };
        let settings = Object::new()
            .set("Ports", bindings(&self.ports, exposed, bound))
            .alias("IPAddress", on_bridge.map_or(String::new(), |(address, ..)| address.to_string()))
            .set("Networks", networks);
        Object::new()
            .set("Id", &container.id)
            .alias("ID", &container.id)
            .set("Created", time(Some(container.created_at)))
            .set("Path", container.command.first().map_or("", String::as_str))
            .set("Args", texts(container.command.get(1..).unwrap_or_default()))
            .set("State", state)
            .set("Image", format!("sha256:{}", self.image_id))
            .set("Name", format!("/{}", container.name))
            .set("RestartCount", u64::from(standalone.map_or(0, |standalone| standalone.restart_count())))
            .set("HostConfig", host_config)
            .set("Mounts", spec.mounts.iter().map(mount).collect::<Json>())
            .set("Config", config)
            .set("NetworkSettings", settings)
            .into()
    }
}

impl ContainerEndpoint {
    fn json(&self) -> Object {
        let text = |part: fn((Ipv4Addr, Subnet, Ipv4Addr)) -> Ipv4Addr| {
            self.address.map_or(String::new(), |address| part(address).to_string())
        };
        Object::new()
            .set("Aliases", if self.aliases.is_empty() { Json::Null } else { self.aliases.iter().collect() })
            .set("NetworkID", &self.network_id)
            .set("Gateway", text(|(.., gateway)| gateway))
            .set("IPAddress", text(|(address, ..)| address))
            .set("IPPrefixLen", u64::from(self.address.map_or(0, |(_, subnet, _)| subnet.prefix_bits)))
    }
}

/// A port as `HostConfig` has it: what the user has left open is empty.
fn requested(host_port: &HostPort) -> Vec<[String; 2]> {
    let address = Some(host_port.address)
        .filter(|address| !address.is_unspecified())
        .map(|address| address.to_string());
    let port = Some(host_port.port.published_port).filter(|port| *port > 0).map(|port| port.to_string());
    vec![[address, port].map(Option::unwrap_or_default)]
}

/// The addresses at which a port is bound, each with the number of the port.
fn bound(host_port: &HostPort) -> Vec<[String; 2]> {
    let addresses = [host_port.address.to_string()]
        .into_iter()
        .chain(host_port.address.is_unspecified().then(|| "::".to_owned()));
    addresses.map(|address| [address, host_port.port.published_port.to_string()]).collect()
}

/// The ports of the host by the port of the container to which they lead, and the ports that it only exposes.
fn bindings(ports: &[HostPort], exposed: &[u16], ends: fn(&HostPort) -> Vec<[String; 2]>) -> Object {
    let key =
        |host_port: &HostPort| format!("{}/{}", host_port.port.target_port, host_port.port.protocol.name());
    let mut keys: Vec<String> =
        ports.iter().map(key).chain(exposed.iter().map(|port| format!("{port}/tcp"))).collect();
    keys.sort();
    keys.dedup();
    keys.iter().fold(Object::map(), |all, wanted| {
        let binding =
            |[address, port]: [String; 2]| Object::new().set("HostIp", address).set("HostPort", port).into();
        let bound: Vec<Json> =
            ports.iter().filter(|host_port| key(host_port) == *wanted).flat_map(ends).map(binding).collect();
        all.set(wanted, if bound.is_empty() { Json::Null } else { Json::List(bound) })
    })
}

/// The output of `docker inspect` for the objects that were found, or the error of its template.
pub(crate) fn inspected(objects: Vec<Json>, format: &InspectFormat) -> Result<String, String> {
    match format {
        InspectFormat::Template(_) if objects.is_empty() => Ok("\n".to_owned()),
        InspectFormat::Template(template) => {
            objects.iter().map(|object| Ok(filled(template, object)? + "\n")).collect()
        }
        InspectFormat::CompactJson => Ok(Json::List(objects).compact() + "\n"),
        InspectFormat::Json | InspectFormat::Pretty => Ok(format!("{}\n", Json::List(objects))),
    }
}

/// An image with all its names on the host.
pub(crate) fn image_json(image: &HostImage, all: &[HostImage]) -> Json {
    let names = all.iter().filter(|other| other.id == image.id && !other.name.is_empty());
    Object::new()
        .set("Id", format!("sha256:{}", image.id))
        .set("RepoTags", names.map(|other| &other.name).collect::<Json>())
        .set("Created", image.created_at)
        .into()
}

/// `docker image ls`. Images have no size here.
pub(crate) fn image_table(
    images: &[HostImage],
    listing: &Listing,
    view: DisplayContext,
) -> Result<String, String> {
    let id = |image: &HostImage| match listing.no_trunc {
        true => format!("sha256:{}", image.id),
        false => short(&image.id).to_owned(),
    };
    if listing.quiet {
        return Ok(images.iter().map(|image| id(image) + "\n").collect());
    }
    let mut table = TextTable::new(&IMAGE_COLUMNS, 0);
    for image in images {
        let (name, tag) = image.name.rsplit_once(':').unwrap_or(("<none>", "<none>"));
        let created_at = whole_seconds(image.created_at);
        let age = format!("{} ago", human_duration(view.now.since(created_at)));
        table
            .add([&*id(image), name, tag, &age, "N/A", &date_and_time(created_at), "<none>"].map(Json::from));
    }
    let usual = "table {{.Repository}}\t{{.Tag}}\t{{.ID}}\t{{.CreatedSince}}\t{{.Size}}";
    let usual = || crate::model::command::ListFormat::parse(usual).ok().flatten();
    table.print(&Listing { format: listing.format.clone().or_else(usual), ..listing.clone() })
}

/// All that a container has printed so far, and what a reader has to know about that.
pub(crate) fn output_of(log: ContainerLog, now: SimTime) -> (String, Vec<LogRemark>) {
    let text = log_text(&[log], &LogOptions::default(), |_| String::new(), now);
    (text.lines, text.remarks)
}
