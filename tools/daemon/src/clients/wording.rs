//! The docker command that a request stands for, in the words that a person would type.
//!
//! A line has names, images, numbers and ports. It never has variables, arguments, tokens or the contents of files.
use docker_api::{NodeSpec, ServiceSpec};
use docker_commands::shell::quote;
use scenarios::Cluster;
use serde_json::{Value, json};
use sim_core::model::command::STACK_LABEL;
use sim_core::model::image::ImageReference;
use sim_core::model::{HostId, NodeRole, ServiceMode};
use sim_core::{EngineView, View};

use crate::filters::Filters;
use crate::http::Request;

/// How well a request tells the command of the `docker` program, which sends several for most commands.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Rank {
    /// About the engine: many commands ask for that.
    Engine,
    Object,
    List,
    /// Only one command sends it.
    Distinct,
    Write,
}

/// What a request says about its command.
#[derive(Clone, Debug)]
pub(super) struct Wording {
    /// The words after `docker`.
    pub(super) words: String,
    pub(super) rank: Rank,
    /// True if the simulated client prints the same for these words as the real one, and nothing secret.
    pub(super) is_table: bool,
    /// The stack whose objects it asks for.
    pub(super) stack: Option<String>,
    /// The words that replace these if the container that it creates is started next.
    pub(super) run: Option<String>,
}

impl Wording {
    fn new(rank: Rank, words: String) -> Self {
        Wording { words, rank, is_table: false, stack: None, run: None }
    }
}

/// Finds the words for requests to the engine of a host.
pub(super) struct Interpreter<'a> {
    view: View<'a>,
    engine: Option<EngineView<'a>>,
    request: &'a Request,
    /// True if the client is the `docker` program.
    is_docker: bool,
}

impl<'a> Interpreter<'a> {
    pub(super) fn new(cluster: &'a Cluster, host: HostId, request: &'a Request, is_docker: bool) -> Self {
        let simulation = cluster.simulation();
        Interpreter { view: simulation.view(), engine: simulation.engine(host).ok(), request, is_docker }
    }

    /// `None` for a request that only prepares or accompanies another one. It must not have been answered yet.
    pub(super) fn wording(&self) -> Option<Wording> {
        let path = self.request.segments();
        match self.request.method.as_str() {
            "GET" | "HEAD" => self.read(&path),
            "DELETE" => Some(Wording::new(Rank::Write, self.removal(&path))),
            "POST" if path == ["containers", "create"] => {
                let body: Value = serde_json::from_str(&self.request.body).unwrap_or_default();
                let rest = flag("name", self.request.parameter("name").unwrap_or_default())
                    + &operand(&body["Image"]);
                let dots = if body["Cmd"][0].is_null() { "" } else { " ..." };
                Some(Wording {
                    run: Some(format!("run{rest}{dots}")),
                    ..Wording::new(Rank::Write, format!("create{rest}{dots}"))
                })
            }
            _ => self.write(&path).map(|words| Wording::new(Rank::Write, words)),
        }
    }

    /// The words for a request that has no [wording](Self::wording).
    pub(super) fn other_words(&self) -> String {
        let filters = Filters::of(self.request).unwrap_or_default();
        match self.request.segments()[..] {
            ["tasks"] if let Some(service) = filters.values("service").next() => {
                format!("(waits for {})", self.name("services", service))
            }
            ["distribution", ref image @ .., "json"] => {
                format!("manifest inspect {}", quote(&image.join("/")))
            }
            ["containers", name, action] => format!("{} {}", quote(action), self.name("containers", name)),
            _ => self.unknown(),
        }
    }

    /// The command with which another client changes a label of the service or node of the request. A job would run again.
    pub(super) fn rival_change(&self) -> Option<String> {
        const LABEL: &str = "--label-add changed-by=another-client";
        match self.request.segments()[..] {
            ["services", reference] | ["services", reference, "update"] => {
                let service =
                    self.engine?.service(reference).ok().filter(|service| !service.spec.mode.is_job())?;
                Some(format!("service update --detach {LABEL} {}", quote(service.name())))
            }
            ["nodes", reference] | ["nodes", reference, "update"] => {
                let node = self.engine?.node(reference).ok()?;
                Some(format!("node update {LABEL} {}", self.name("nodes", &node.id.text(self.view.seed()))))
            }
            _ => None,
        }
    }

    fn read(&self, path: &[&str]) -> Option<Wording> {
        let (rank, words) = match *path {
            ["_ping"] | ["distribution" | "exec", ..] => return None,
            [words @ ("info" | "version")] => (Rank::Engine, words.to_owned()),
            ["events"] => (Rank::Distinct, "events".to_owned()),
            ["system", "df"] => (Rank::Distinct, "system df".to_owned()),
            ["swarm"] => (Rank::List, "swarm join-token".to_owned()),
            ["swarm", "unlockkey"] => (Rank::Distinct, "swarm unlock-key".to_owned()),
            ["containers", "json"] if self.request.is_set("all") => (Rank::List, "ps --all".to_owned()),
            ["containers", "json"] => (Rank::List, "ps".to_owned()),
            ["images", "json"] => (Rank::List, "images".to_owned()),
            ["images", ref name @ .., "json"] => {
                (Rank::Object, format!("image inspect {}", quote(&name.join("/"))))
            }
            ["containers", name, "json"] | ["tasks", name] => {
                (Rank::Object, format!("inspect {}", quote(name)))
            }
            ["containers", name, action] => {
                (Rank::Distinct, format!("{} {}", quote(action), self.name("containers", name)))
            }
            [kind @ ("services" | "tasks"), name, "logs"] => {
                (Rank::Distinct, format!("service logs {}", self.name(kind, name)))
            }
            // `service inspect` asks for the defaults. The other commands begin alike, and end here if the service is missing.
            ["services", name] if self.is_docker && !self.request.is_set("insertDefaults") => {
                (Rank::Object, format!("service scale|update {}", self.name("services", name)))
            }
            [kind, name] if let Some(noun) = noun(kind) => {
                (Rank::Object, format!("{noun} inspect {}", self.name(kind, name)))
            }
            [kind] if kind == "tasks" || noun(kind).is_some() => return self.list(kind),
            _ => (Rank::Object, self.unknown()),
        };
        Some(Wording::new(rank, words))
    }

    fn list(&self, kind: &str) -> Option<Wording> {
        let filters = Filters::of(self.request).unwrap_or_default();
        // The progress display of a command that has been noted.
        if filters.contains("_up-to-date") {
            return None;
        }
        let names = |filter, kind| {
            let names: Vec<String> = filters.values(filter).map(|name| self.name(kind, name)).collect();
            Some(names.join(" ")).filter(|names| !names.is_empty())
        };
        let label = filters.values("label").find_map(|label| label.strip_prefix(STACK_LABEL));
        let stack = label.and_then(|rest| rest.strip_prefix('=')).map(quote);
        let has_status = self.request.is_set("status");
        let (rank, words, used) = match (kind, &stack) {
            ("tasks", Some(stack)) => (Rank::Distinct, format!("stack ps {stack}"), "label"),
            ("services", Some(stack)) if has_status => {
                (Rank::Distinct, format!("stack services {stack}"), "label")
            }
            (_, Some(name)) if self.is_docker && kind != "volumes" => {
                return Some(Wording {
                    stack: stack.clone(),
                    ..Wording::new(Rank::List, format!("stack deploy|rm {name}"))
                });
            }
            ("services", None) if label == Some("") => (Rank::Distinct, "stack ls".to_owned(), "label"),
            ("services", None) if self.is_docker && !has_status && filters.contains("id") => {
                (Rank::List, format!("service ps {}", names("id", "services")?), "id")
            }
            ("tasks", None) => match (names("service", "services"), names("node", "nodes")) {
                (Some(services), _) => (Rank::Distinct, format!("service ps {services}"), "service"),
                (None, Some(nodes)) => (Rank::Distinct, format!("node ps {nodes}"), "node"),
                (None, None) => {
                    return Some(Wording::new(Rank::List, "service ps $(docker service ls -q)".to_owned()));
                }
            },
            _ => (Rank::List, format!("{} ls", noun(kind)?), ""),
        };
        // The value of a label may be secret.
        let others =
            filters.0.iter().filter(|(name, _)| name != used).map(|(name, value)| match name.as_str() {
                "label" => format!(" --filter label={}", quote(value.split('=').next().unwrap_or_default())),
                _ => format!(" --filter {}", quote(&format!("{name}={value}"))),
            });
        let words = words + &others.collect::<String>();
        // The simulated client does not know the local networks of clients.
        let is_table = kind != "networks" && (used == "label" || !filters.contains("label"));
        Some(Wording { is_table, ..Wording::new(rank, words) })
    }

    fn removal(&self, path: &[&str]) -> String {
        let force = if self.request.is_set("force") { " --force" } else { "" };
        match *path {
            ["containers", name] => format!("rm{force} {}", self.name("containers", name)),
            ["images", ref name @ ..] => format!("rmi{force} {}", quote(&name.join("/"))),
            [kind, name] => noun(kind)
                .map_or_else(|| self.unknown(), |noun| format!("{noun} rm{force} {}", self.name(kind, name))),
            _ => self.unknown(),
        }
    }

    fn write(&self, path: &[&str]) -> Option<String> {
        let request = self.request;
        let body: Value = serde_json::from_str(&request.body).unwrap_or_default();
        let flag = |name: &str, value: &Value| flag(name, value.as_str().unwrap_or_default());
        Some(match *path {
            ["exec", ..] | ["containers", _, "attach" | "wait" | "resize"] => return None,
            ["auth"] => "login".to_owned(),
            ["services", "create"] => format!("service create{}", created(&self.service_spec())),
            ["services", name, "update"] => self.service_update(name),
            ["nodes", name, "update"] => self.node_update(name),
            ["swarm", "init"] => {
                let force = if body["ForceNewCluster"] == true { " --force-new-cluster" } else { "" };
                format!("swarm init{force}{}", flag("advertise-addr", &body["AdvertiseAddr"]))
            }
            ["swarm", "join"] => {
                let advertise = flag("advertise-addr", &body["AdvertiseAddr"]);
                format!("swarm join{advertise} --token ...{}", operand(&body["RemoteAddrs"][0]))
            }
            ["swarm", "leave"] if request.is_set("force") => "swarm leave --force".to_owned(),
            ["swarm", "update"] if request.is_set("rotateWorkerToken") => {
                "swarm join-token --rotate worker".to_owned()
            }
            ["swarm", "update"] if request.is_set("rotateManagerToken") => {
                "swarm join-token --rotate manager".to_owned()
            }
            ["swarm", "update"] if request.is_set("rotateManagerUnlockKey") => {
                "swarm unlock-key --rotate".to_owned()
            }
            ["swarm", "update"] => "swarm update ...".to_owned(),
            ["swarm", action @ ("leave" | "unlock")] => format!("swarm {action}"),
            ["networks", "create"] => {
                let attachable = if body["Attachable"] == true { " --attachable" } else { "" };
                format!(
                    "network create{}{attachable}{}",
                    flag("driver", &body["Driver"]),
                    operand(&body["Name"])
                )
            }
            ["networks", name, action] => {
                format!(
                    "network {} {}{}",
                    quote(action),
                    self.name("networks", name),
                    operand(&body["Container"])
                )
            }
            ["containers", name, "exec"] => format!("exec {} ...", self.name("containers", name)),
            ["containers", name, action] => format!("{} {}", quote(action), self.name("containers", name)),
            ["images", "create"] => {
                format!("pull {}", quote(request.parameter("fromImage").unwrap_or_default()))
            }
            ["images", "prune"] => "image prune".to_owned(),
            ["containers", "prune"] => "container prune".to_owned(),
            [kind, "prune"] if noun(kind).is_some() => format!("{} prune", noun(kind)?),
            ["volumes", "create"] => format!("volume create{}", operand(&body["Name"])),
            [kind @ ("secrets" | "configs"), "create"] => {
                format!("{} create{} ...", noun(kind)?, operand(&body["Name"]))
            }
            _ => self.unknown(),
        })
    }

    /// The spec of a request, with the usual spelling of its keys.
    fn service_spec(&self) -> Value {
        json!(self.request.json::<ServiceSpec>().unwrap_or_default())
    }

    fn service_update(&self, reference: &str) -> String {
        let name = self.name("services", reference);
        let wanted = self.service_spec();
        if self.request.parameter("rollback") == Some("previous") {
            return format!("service rollback {name}");
        }
        let Some(service) = self.engine.and_then(|engine| engine.service(reference).ok()) else {
            return format!("service update ... {name}");
        };
        let task = &wanted["TaskTemplate"];
        let known = &service.spec.task;
        let image = Some(image(task)).filter(|image| *image != short_image(&known.container.image));
        let is_forced = task["ForceUpdate"].as_u64().unwrap_or(0) != known.force_update;
        let replicas = wanted["Mode"]["Replicated"]["Replicas"].as_u64();
        let replicas =
            replicas.filter(|replicas| service.spec.mode != ServiceMode::Replicated { replicas: *replicas });
        match (replicas, image, is_forced) {
            (Some(replicas), None, false) => format!("service scale {name}={replicas}"),
            (None, None, false) => format!("service update ... {name}"),
            (replicas, image, _) => {
                let replicas =
                    flag("replicas", &replicas.map_or(String::new(), |replicas| replicas.to_string()));
                let force = if is_forced { " --force" } else { "" };
                format!("service update{force}{}{replicas} {name}", flag("image", &image.unwrap_or_default()))
            }
        }
    }

    fn node_update(&self, reference: &str) -> String {
        let name = self.name("nodes", reference);
        let wanted = json!(self.request.json::<NodeSpec>().unwrap_or_default());
        let Some(node) = self.engine.and_then(|engine| engine.node(reference).ok()) else {
            return format!("node update ... {name}");
        };
        let is_manager = node.spec.desired_role == NodeRole::Manager;
        match wanted["Role"].as_str() {
            Some("manager") if !is_manager => return format!("node promote {name}"),
            Some("worker") if is_manager => return format!("node demote {name}"),
            Some(_) | None => {}
        }
        let availability = wanted["Availability"].as_str().unwrap_or_default();
        let is_same = availability.eq_ignore_ascii_case(node.spec.availability.name());
        let mut flags = flag("availability", if is_same { "" } else { availability });
        let labels = &node.spec.annotations.labels;
        for (key, value) in wanted["Labels"].as_object().into_iter().flatten() {
            let value = value.as_str().unwrap_or_default();
            if labels.get(key).is_none_or(|known| known != value) {
                flags += &flag("label-add", &format!("{key}={value}"));
            }
        }
        flags.extend(
            labels.keys().filter(|key| wanted["Labels"][key].is_null()).map(|key| flag("label-rm", key)),
        );
        format!("node update{flags} {name}")
    }

    /// The name of the object that a client refers to, mostly by its id.
    fn name(&self, kind: &str, reference: &str) -> String {
        // Names need no look-up, which matters for clients that poll.
        let is_id = reference.len() >= 25 && reference.bytes().all(|letter| letter.is_ascii_alphanumeric());
        let found = self.engine.filter(|_| is_id).and_then(|engine| match kind {
            "services" => Some(engine.service(reference).ok()?.name().to_owned()),
            "nodes" => {
                Some(engine.node(reference).ok()?.hostname().to_owned()).filter(|name| !name.is_empty())
            }
            "networks" => Some(engine.network(reference).ok()?.name),
            "containers" => Some(engine.container(reference).ok()?.name),
            "secrets" | "configs" => {
                let mut files = self.view.store()?.files();
                files
                    .find(|file| file.id.text(self.view.seed()) == reference)
                    .map(|file| file.name().to_owned())
            }
            _ => None,
        });
        quote(found.as_deref().unwrap_or(reference))
    }

    /// A request for which docker has no command, or none that is known here.
    fn unknown(&self) -> String {
        format!("api {} {}", quote(&self.request.method), quote(&self.request.path))
    }
}

/// The docker command for the objects under a path.
fn noun(kind: &str) -> Option<&str> {
    let is_known = matches!(kind, "services" | "nodes" | "networks" | "secrets" | "configs" | "volumes");
    kind.strip_suffix('s').filter(|_| is_known)
}

/// A flag after a space, or nothing if it has no value.
fn flag(name: &str, value: &str) -> String {
    if value.is_empty() { String::new() } else { format!(" --{name} {}", quote(value)) }
}

fn operand(value: &Value) -> String {
    value.as_str().filter(|text| !text.is_empty()).map_or(String::new(), |text| format!(" {}", quote(text)))
}

fn image(task: &Value) -> String {
    short_image(task["ContainerSpec"]["Image"].as_str().unwrap_or_default())
}

/// An image without what the client adds to it: the digest and the tag `latest`.
fn short_image(image: &str) -> String {
    let tagged = ImageReference::parse(image).map(|reference| reference.without_digest().to_string());
    let tagged = tagged.as_deref().unwrap_or(image);
    tagged.strip_suffix(":latest").unwrap_or(tagged).to_owned()
}

/// The flags and the image of `service create`. Dots stand for what is left out because it may be secret.
fn created(spec: &Value) -> String {
    let items = |list: &Value| list.as_array().cloned().unwrap_or_default();
    let mut words = flag("name", spec["Name"].as_str().unwrap_or_default());
    for (key, mode) in
        [("Global", "global"), ("ReplicatedJob", "replicated-job"), ("GlobalJob", "global-job")]
    {
        words += &flag("mode", if spec["Mode"][key].is_object() { mode } else { "" });
    }
    words.extend(
        spec["Mode"]["Replicated"]["Replicas"].as_u64().map(|replicas| format!(" --replicas {replicas}")),
    );
    for port in items(&spec["EndpointSpec"]["Ports"]) {
        let published = port["PublishedPort"].as_u64().unwrap_or(0);
        let target = port["TargetPort"].as_u64().unwrap_or(0);
        let protocol = port["Protocol"].as_str().filter(|protocol| !["", "tcp"].contains(protocol));
        let text = if port["PublishMode"] == "host" || published == 0 {
            let mode = if port["PublishMode"] == "host" { "mode=host," } else { "" };
            let published = if published == 0 { String::new() } else { format!("published={published},") };
            format!(
                "{mode}{published}target={target}{}",
                protocol.map_or(String::new(), |name| format!(",protocol={name}"))
            )
        } else {
            format!("{published}:{target}{}", protocol.map_or(String::new(), |name| format!("/{name}")))
        };
        words += &flag("publish", &text);
    }
    let task = &spec["TaskTemplate"];
    for constraint in items(&task["Placement"]["Constraints"]) {
        words += &flag("constraint", constraint.as_str().unwrap_or_default());
    }
    let has = |key: &str| !items(&task["ContainerSpec"][key]).is_empty();
    let env = if has("Env") { " --env ..." } else { "" };
    let arguments = if has("Args") { " ..." } else { "" };
    format!("{words}{env}{}{arguments}", operand(&image(task).into()))
}
