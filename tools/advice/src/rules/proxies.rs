//! Advice for a service behind a proxy, which sends requests to a task until its next poll.
use sim_core::kernel::SimDuration;
use sim_core::model::command::{SpecChange, UpdateConfigChange};
use sim_core::model::setup::by_image::image_key;
use sim_core::model::setup::{OnStop, ProxyKind, ProxySetup};
use sim_core::model::{EndpointMode, Failure, Labels, TransportProtocol, UpdateOrder};
use sim_core::proxy::traefik::keys::{PORT, Section, Spelling};
use sim_core::proxy::traefik::labels::TraefikLabels;
use sim_core::proxy::traefik::version::Version;
use sim_core::proxy::{Reviewer, poll_interval};

use super::{DataRisk, Rule, Symptom};
use crate::change::{Change, ServiceOption, Setting};
use crate::draft::{Draft, whole_seconds};

/// The failures in which the proxy still listed a task that had ended, or had none.
const OUTDATED: &[Failure] = &[Failure::Gone, Failure::PortClosed, Failure::Unreachable, Failure::NoBackend];
/// The advised time between polls: less than the 3 s from the order to stop a task to its stop signal.
const SHORT_POLL: SimDuration = SimDuration::from_secs(2);
/// What a program adds to the time between two polls, for a poll that is slow.
const MARGIN_SECONDS: u64 = 5;
const CONNECT_TIMEOUT: SimDuration = SimDuration::from_millis(250);
const RETRIES: u8 = 3;

/// The proxy through which the failed requests came.
struct Proxy {
    service: String,
    image: String,
    setup: ProxySetup,
    /// The time between its polls. None if it polls only once.
    interval: Option<SimDuration>,
    /// Whether it is a Traefik that knows the labels `traefik.swarm.*`, if that is known.
    reads_swarm_labels: Option<bool>,
}

impl Proxy {
    fn of(draft: &Draft) -> Option<Self> {
        draft.traffic().filter(|source| source.service != draft.service).find_map(|source| {
            let existing = draft.setup.initial.existing.services.iter().map(|known| &known.create);
            let existing = existing.filter(|create| create.spec.annotations.name == source.service);
            let container =
                &draft.definitions_of(&source.service).chain(existing).next()?.spec.task.container;
            let setup = draft.setup.proxy_of(&container.image)?.clone();
            let interval = poll_interval(&setup, container);
            let reads_swarm_labels = Reviewer::new(&setup, container).settings().reads_swarm_labels;
            let service = source.service.clone();
            let image = container.image.clone();
            Some(Proxy { service, image, setup, interval, reads_swarm_labels })
        })
    }

    /// Puts the edited proxy into a draft, and describes that beside the settings of the service behind it.
    fn edit(self, draft: &mut Draft, settings: Vec<Setting>, what: &str) -> Change {
        draft.setup.proxies.insert(image_key(&self.image).into_owned(), self.setup);
        Change::BehindProxy { settings, what: format!("{what} for {}", self.service) }
    }
}

pub(super) const VIRTUAL_IP: Rule = Rule {
    name: "lbswarm",
    explanation: "Traefik sends to the virtual IP of the service, which drops a task before it stops, instead of to the \
                  tasks of its last poll. Not with sticky sessions or Traefik's own health checks, which need the tasks.",
    options: &[ServiceOption::TraefikSwarmVirtualIp, ServiceOption::TraefikDockerVirtualIp],
    symptom: Some(Symptom::Outage),
    ..Rule::new(DataRisk::None, virtual_ip)
};

fn virtual_ip(draft: &mut Draft) -> Option<Change> {
    let labels = draft.specs().next()?.annotations.labels.clone();
    let labels = TraefikLabels::of(&labels);
    let reads_swarm_labels =
        draft.proxy_image.as_deref().and_then(Version::of).map(|version| version.reads(Spelling::Swarm));
    let mut fields = labels.all(Section::Services).flat_map(|(_, fields)| fields.keys()).peekable();
    let needs_tasks = |field: &String| {
        ["loadbalancer.sticky", "loadbalancer.healthcheck"].iter().any(|part| field.starts_with(part))
    };
    if fields.peek().is_none()
        || fields.any(needs_tasks)
        || labels.option("lbswarm", reads_swarm_labels).is_some()
    {
        return None;
    }
    let spelling = labels.spelling(reads_swarm_labels);
    draft.set_flag(&SpecChange::LabelAdd(Labels::from([(spelling.key("lbswarm"), "true".to_owned())])));
    let option = match spelling {
        Spelling::Swarm => ServiceOption::TraefikSwarmVirtualIp,
        Spelling::Docker => ServiceOption::TraefikDockerVirtualIp,
    };
    Some(Change::Settings(vec![option.set_to("true")]))
}

pub(super) const PROXY_NETWORK: Rule = Rule {
    name: "proxy network",
    explanation: "A label tells Traefik which network of the service to use: one that the two have in common.",
    prevents: OUTDATED,
    ..Rule::new(DataRisk::None, proxy_network)
};

fn proxy_network(draft: &mut Draft) -> Option<Change> {
    let proxy = Proxy::of(draft).filter(|proxy| proxy.setup.kind == ProxyKind::Traefik)?;
    let networks = |service| Some(&draft.definitions_of(service).next()?.networks);
    let of_service = networks(&draft.service).filter(|attached| attached.len() > 1)?;
    let of_proxy = networks(&proxy.service)?;
    let common = of_service
        .iter()
        .find(|candidate| of_proxy.iter().any(|other| other.network == candidate.network))?;
    // Traefik skips a service that mixes the two spellings, so later labels count too.
    let added = draft
        .updates()
        .flatten()
        .filter_map(|flag| if let SpecChange::LabelAdd(labels) = flag { Some(labels) } else { None });

    let has_spelling = |labels: &&Labels| {
        [Spelling::Docker, Spelling::Swarm]
            .into_iter()
            .any(|spelling| TraefikLabels::of(labels).has(spelling))
    };
    let labels = draft.specs().map(|spec| &spec.annotations.labels).chain(added).find(has_spelling);
    let network = common.network.clone();
    let labels = labels.cloned().unwrap_or_default();
    let labels = TraefikLabels::of(&labels);
    let reads_swarm_labels = proxy.reads_swarm_labels;
    let key = labels
        .option("network", reads_swarm_labels)
        .map_or_else(|| labels.spelling(reads_swarm_labels).key("network"), |(key, _)| key.to_owned());
    let what = format!("the label {key}={network} on {}", draft.service);
    let is_new = draft.set_flag(&SpecChange::LabelAdd(Labels::from([(key, network)])));
    is_new.then_some(Change::BehindProxy { settings: Vec::new(), what })
}

pub(super) const PROXY_PORT: Rule = Rule {
    name: "proxy port",
    explanation: "The route or the label of a proxy names the port on which the program listens.",
    prevents: &[Failure::WrongPort],
    ..Rule::new(DataRisk::None, proxy_port)
};

fn proxy_port(draft: &mut Draft) -> Option<Change> {
    let mut proxy = Proxy::of(draft)?;
    let port = super::network::only_port(draft, TransportProtocol::Tcp)?;
    if proxy.setup.kind == ProxyKind::Traefik {
        let is_port = |key: &&String| key.to_ascii_lowercase().ends_with(PORT);
        let keys: Vec<&String> = draft.specs().next()?.annotations.labels.keys().filter(is_port).collect();
        let [key] = keys[..] else { return None };
        let (what, label) =
            (format!("the label {key}={port} on {}", draft.service), (key.clone(), port.to_string()));
        let is_new = draft.set_flag(&SpecChange::LabelAdd(Labels::from([label])));
        return is_new.then_some(Change::BehindProxy { settings: Vec::new(), what });
    }
    let mut changed = None;
    for route in
        proxy.setup.routes.iter_mut().filter(|route| route.port != port && leads_to(draft, &route.name))
    {
        route.port = port;
        changed = Some(format!("a route to {}:{port}", route.name));
    }
    Some(proxy.edit(draft, Vec::new(), &changed?))
}

/// True if a name is that of the service, or one of its aliases.
fn leads_to(draft: &Draft, name: &str) -> bool {
    let name = name.strip_prefix("tasks.").unwrap_or(name);
    let references = draft.definitions_of(&draft.service).flat_map(|create| &create.networks);
    name == draft.service || references.flat_map(|reference| &reference.aliases).any(|alias| alias == name)
}

pub(super) const ENDPOINT_VIP: Rule = Rule {
    name: "virtual IP",
    explanation: "A proxy that looks up a name keeps the address of a task with `dnsrr`. A virtual IP outlives the tasks. \
                  The service has to be created anew, because an update of its endpoint mode can lose its name. \
                  Not for a service with data, whose tasks may have to find each other by that name.",
    prevents: OUTDATED,
    ..Rule::new(DataRisk::None, endpoint_vip)
};

fn endpoint_vip(draft: &mut Draft) -> Option<Change> {
    Proxy::of(draft)
        .filter(|proxy| !proxy.setup.kind.reads_labels() && draft.withheld(DataRisk::Relocation).is_none())?;
    draft
        .specs()
        .next()?
        .endpoint
        .as_ref()
        .filter(|endpoint| endpoint.mode == EndpointMode::DnsRoundRobin)?;
    let is_new = draft.set_flag(&SpecChange::EndpointMode(EndpointMode::default()));
    is_new.then_some(Change::Described("--endpoint-mode vip"))
}

pub(super) const SERVE_ON: Rule = Rule {
    name: "serving on",
    explanation: "Behind a proxy that polls, an update starts each new task first, and the old program serves on after \
                  the stop signal for longer than one poll.",
    options: &[ServiceOption::UpdateOrder, ServiceOption::StopGracePeriod],
    prevents: OUTDATED,
    weight: 2,
    ..Rule::new(DataRisk::Concurrency, serve_on)
};

fn serve_on(draft: &mut Draft) -> Option<Change> {
    let seconds = whole_seconds(Proxy::of(draft)?.interval?) + MARGIN_SECONDS;
    // The rule only applies to a service that the draft defines.
    draft.container()?;
    let mut settings = start_first(draft);
    draft.edit_programs(|program| {
        program.stop = program.stop.max(SimDuration::from_secs(seconds));
        program.ignores_stop = false;
    });
    draft.set_on_stop(OnStop::KeepServing);
    let grace_period = SimDuration::from_secs(seconds + MARGIN_SECONDS);
    if draft.container()?.stop_grace_period.is_none_or(|known| known < grace_period) {
        draft.set_flag(&SpecChange::StopGracePeriod(grace_period));
        settings.push(ServiceOption::StopGracePeriod.set_to(format!("{}s", grace_period.as_secs())));
    }
    let what = format!("a program that serves on for {seconds} s after the stop signal");
    Some(Change::BehindProxy { settings, what })
}

/// Makes the updates of the service start new tasks first. Returns the setting if that is a change.
fn start_first(draft: &mut Draft) -> Vec<Setting> {
    let order = UpdateOrder::StartFirst;
    let is_new = draft.is_updated() && draft.set_flag(&SpecChange::Update(UpdateConfigChange::Order(order)));
    is_new.then(|| ServiceOption::UpdateOrder.set_to(order.name())).into_iter().collect()
}

pub(super) const SHORTER_POLL: Rule = Rule {
    name: "poll",
    explanation: "A proxy that polls every 2 s drops a task before its stop signal, and soon finds the new one.",
    prevents: &[
        Failure::Gone,
        Failure::PortClosed,
        Failure::Unreachable,
        Failure::NoBackend,
        Failure::NoAddress,
    ],
    ..Rule::new(DataRisk::None, |draft| shorter_poll(draft, Vec::new()))
};

pub(super) const SHORTER_POLL_START_FIRST: Rule = Rule {
    name: "poll",
    explanation: "A proxy polls every 2 s, and an update starts each new task first, so that every poll finds a task.",
    options: &[ServiceOption::UpdateOrder],
    prevents: OUTDATED,
    weight: 2,
    ..Rule::new(DataRisk::Concurrency, shorter_poll_start_first)
};

fn shorter_poll_start_first(draft: &mut Draft) -> Option<Change> {
    // A rule that does not apply leaves the draft as it is.
    with_slow_poll(draft)?;
    let settings = Some(start_first(draft)).filter(|settings| !settings.is_empty())?;
    shorter_poll(draft, settings)
}

/// The proxy in front of the service, if it polls less often than advised.
fn with_slow_poll(draft: &Draft) -> Option<Proxy> {
    Proxy::of(draft).filter(|proxy| proxy.interval.is_none_or(|interval| interval > SHORT_POLL))
}

fn shorter_poll(draft: &mut Draft, settings: Vec<Setting>) -> Option<Change> {
    let mut proxy = with_slow_poll(draft)?;
    proxy.setup.poll = Some(SHORT_POLL);
    let what = match proxy.setup.kind {
        ProxyKind::Traefik => "a poll every 2 s (refreshSeconds)",
        ProxyKind::Caddy => "a poll every 2 s (--polling-interval)",
        ProxyKind::Nginx | ProxyKind::HaProxy => "a resolver that looks up the name every 2 s",
    };
    Some(proxy.edit(draft, settings, what))
}

pub(super) const PROXY_RETRIES: Rule = Rule {
    name: "proxy retries",
    explanation: "A proxy that waits only 250 ms for a connection and then tries again reaches the remaining tasks.",
    prevents: OUTDATED,
    ..Rule::new(DataRisk::None, proxy_retries)
};

fn proxy_retries(draft: &mut Draft) -> Option<Change> {
    let mut proxy = Proxy::of(draft)?;
    proxy.setup.retries = Some(RETRIES);
    proxy.setup.connect_timeout = Some(CONNECT_TIMEOUT);
    let what = match proxy.setup.kind {
        ProxyKind::Traefik => "a retry middleware with 4 attempts and a dialTimeout of 250ms",
        ProxyKind::Caddy => "lb_retries 3 and dial_timeout 250ms",
        ProxyKind::Nginx | ProxyKind::HaProxy => "3 retries and 250 ms to connect",
    };
    Some(proxy.edit(draft, Vec::new(), what))
}
