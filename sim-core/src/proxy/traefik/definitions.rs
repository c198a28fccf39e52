//! What the services of the swarm define for Traefik at one poll. Equal definitions of a name are merged, and unequal
//! ones are all dropped.
use super::Flaw;
use super::keys::{self, PORT, ROOT, Section, Spelling};
use super::labels::{Fields, HTTP, STREAMS, TraefikLabels, field, port_of};
use super::options::{Options, Provider, TEMPLATE};
use crate::kernel::{SortedMap, Stream};
use crate::model::setup::RequestUrl;
use crate::model::{Labels, ProxyProblem};
use crate::proxy::routing::Routing;
use crate::proxy::rule::{Rule, Verdict};
use crate::proxy::{Address, Destination, ListedService, Owner, Surroundings, Upstream, values};

/// Options of a service that change which task gets a request, and are not simulated.
const IGNORED: [&str; 5] = ["healthcheck", "passivehealthcheck", "sticky", "serverstransport", "strategy"];
/// A small Go map has this many slots, and is read from a random one on.
const MAP_SLOTS: usize = 8;
/// Stands for the lowest port that the image exposes, which the provider for Docker takes if no label names one.
const EXPOSED_PORT: u16 = 0;

/// The definitions of all services.
#[derive(Debug, Default)]
pub(super) struct Definitions {
    merged: SortedMap<(Section, String), Merged>,
    /// The routers that are dropped or not read, each with the reason.
    pub(super) unused_routers: Vec<(Fields, ProxyProblem, Owner)>,
}

/// What is defined under one name.
#[derive(Debug)]
pub(super) struct Merged {
    pub(super) fields: Fields,
    /// The services that define it. Never empty.
    pub(super) owners: Vec<Owner>,
    /// For a service of Traefik: those of all owners.
    pub(super) upstreams: Vec<Upstream>,
    /// The definitions that differ from the first.
    rivals: Vec<(Fields, Owner)>,
}

/// Reads one service.
struct Reader<'a> {
    options: &'a Options,
    surroundings: &'a Surroundings<'a>,
    service: &'a ListedService,
    /// The labels that the provider reads, as they are written.
    written: &'a Labels,
    labels: TraefikLabels<'a>,
}

impl Definitions {
    pub(super) fn collect(
        options: &Options,
        surroundings: &Surroundings<'_>,
        rng: &mut Stream,
        routing: &mut Routing,
    ) -> Self {
        let mut all = Definitions::default();
        for service in surroundings.services {
            let written =
                if options.is_for_containers() { service.container_labels() } else { service.labels() };
            let reader =
                Reader { options, surroundings, service, written, labels: TraefikLabels::of(written) };
            let (owner, misplaced) = (&service.owner, TraefikLabels::of(service.container_labels()));
            if reader.labels.all(Section::Routers).next().is_none() {
                let problem = match options.may_read_containers {
                    true => ProxyProblem::ContainersNotSimulated,
                    false => ProxyProblem::LabelsOnContainers,
                };
                for (_, router) in misplaced.all(Section::Routers) {
                    routing.notice(Some(owner), problem, "");
                    all.unused_routers.push((router.clone(), problem, owner.clone()));
                }
            }
            let Err((problem, name)) = reader.define(&mut all, rng, routing) else { continue };
            let routers = reader.labels.all(Section::Routers);
            all.unused_routers.extend(routers.map(|(_, router)| (router.clone(), problem, owner.clone())));
            // Traefik also logs the missing port of each service that has nothing to do with it.
            let has_misplaced = !misplaced.is_empty() && !options.may_read_containers;
            let is_meant = reader.labels.define(HTTP)
                || problem != ProxyProblem::NotEnabled && (!reader.labels.is_empty() || has_misplaced);
            if is_meant && !matches!(problem, ProxyProblem::NoTask | ProxyProblem::Constrained) {
                routing.notice(Some(owner), problem, &name);
            }
        }
        for ((section, name), merged) in all.merged.iter() {
            let Merged { fields, owners, rivals, .. } = merged;
            if *section == Section::Routers && !rivals.is_empty() {
                let first = owners.iter().map(|owner| (fields.clone(), owner.clone()));
                for (router, owner) in first.chain(rivals.iter().cloned()) {
                    routing.notice(Some(&owner), ProxyProblem::RouterConflict, name);
                    all.unused_routers.push((router, ProxyProblem::RouterConflict, owner));
                }
            } else if *section == Section::Services && rivals.is_empty() && owners.len() > 1 {
                owners
                    .iter()
                    .for_each(|owner| routing.notice(Some(owner), ProxyProblem::SharedService, name));
            }
        }
        all
    }

    fn add(&mut self, key: (Section, &str), fields: Fields, owner: &Owner, upstreams: Vec<Upstream>) {
        let merged = self.merged.entry((key.0, key.1.to_owned())).or_insert_with(|| Merged {
            fields: fields.clone(),
            owners: Vec::new(),
            upstreams: Vec::new(),
            rivals: Vec::new(),
        });
        if merged.fields == fields {
            merged.owners.push(owner.clone());
            merged.upstreams.extend(upstreams);
        } else {
            merged.rivals.push((fields, owner.clone()));
        }
    }

    /// The routers on which all their owners agree.
    pub(super) fn routers(&self) -> impl Iterator<Item = &Merged> {
        let routers = self.merged.iter().filter(|((section, _), _)| *section == Section::Routers);
        routers.map(|(_, merged)| merged).filter(|merged| merged.rivals.is_empty())
    }

    /// The definition that a router refers to.
    pub(super) fn find(&self, section: Section, name: &str) -> Result<&Merged, Flaw> {
        match self.merged.get(&(section, name.to_ascii_lowercase())) {
            Some(merged) if merged.rivals.is_empty() => Ok(merged),
            Some(_) => Err((ProxyProblem::DefinitionConflict, name.to_owned())),
            None => Err((ProxyProblem::MissingReference, name.to_owned())),
        }
    }
}

impl Reader<'_> {
    /// Adds the definitions of the service, or says why Traefik skips it.
    fn define(&self, all: &mut Definitions, rng: &mut Stream, routing: &mut Routing) -> Result<(), Flaw> {
        let Reader { labels, service, .. } = self;
        self.check_selection(routing)?;
        if !labels.define(HTTP)
            && let Some(kind) = STREAMS.into_iter().find(|kind| labels.define(kind))
        {
            return Err((ProxyProblem::NotSimulated, format!("{ROOT}.{kind}")));
        }
        let destinations = self.destinations(rng, routing)?;
        let own_name = normalized(service.name());
        let mut services = Vec::new();
        for (name, fields) in labels.all(Section::Services) {
            services.push((name, self.port(name, fields, routing)?, fields));
        }
        let no_fields = Fields::new();
        if services.is_empty() && self.options.is_for_containers() {
            services.push((&own_name, EXPOSED_PORT, &no_fields));
        }
        if services.is_empty() {
            return Err((ProxyProblem::PortMissing, own_name));
        }
        for (name, port, fields) in &services {
            let owner = || Some(service.owner.clone());
            let upstream =
                |to: &Destination| Upstream { destination: to.clone(), port: *port, owner: owner() };
            let mut shared = (*fields).clone();
            shared.retain(|field, _| !field.starts_with("loadbalancer.server."));
            all.add(
                (Section::Services, name),
                shared,
                &service.owner,
                destinations.iter().map(upstream).collect(),
            );
        }
        for (name, fields) in labels.all(Section::Middlewares) {
            all.add((Section::Middlewares, name), fields.clone(), &service.owner, Vec::new());
        }
        let mut routers: Vec<(&str, Fields)> =
            labels.all(Section::Routers).map(|(name, fields)| (name, fields.clone())).collect();
        if routers.is_empty() && services.len() == 1 {
            routers.push((&own_name, Fields::new()));
        }
        for (name, mut router) in routers {
            if !router.contains_key("rule") {
                let function = if self.options.has_default_rule { TEMPLATE } else { "Host" };
                router.insert("rule".to_owned(), format!("{function}(`{own_name}`)"));
            }
            let only_service = (services.len() == 1).then(|| services[0].0);
            let Some(target) = labels.service_of(HTTP, &router).or(only_service).map(str::to_owned) else {
                routing.notice(Some(&service.owner), ProxyProblem::AmbiguousService, name);
                all.unused_routers.push((router, ProxyProblem::AmbiguousService, service.owner.clone()));
                continue;
            };
            router.insert("service".to_owned(), target);
            all.add((Section::Routers, name), router, &service.owner, Vec::new());
        }
        Ok(())
    }

    /// Checks that Traefik looks at the service at all.
    fn check_selection(&self, routing: &mut Routing) -> Result<(), Flaw> {
        let Reader { labels, options, written, .. } = self;
        let reads_both = options.provider == Provider::Swarm && options.reads_swarm_labels != Some(false);
        if reads_both && labels.has(Spelling::Docker) && labels.has(Spelling::Swarm) {
            return Err((ProxyProblem::BothSpellings, String::new()));
        }
        let is_enabled = labels.enable().map_or(Some(options.exposes_by_default), values::boolean);
        if !is_enabled.ok_or_else(|| (ProxyProblem::InvalidValue, keys::ENABLE.to_owned()))? {
            return Err((ProxyProblem::NotEnabled, String::new()));
        }
        check_constraints(options, written)?;
        match keys::first_unknown(written, reads_both) {
            Some(label) if options.has_known_labels => Err((ProxyProblem::UnknownLabel, label.clone())),
            Some(label) => {
                routing.notice(Some(&self.service.owner), ProxyProblem::Ignored, label);
                Ok(())
            }
            None => Ok(()),
        }
    }

    /// True if some router leads to the tasks of the service. Traefik's own dashboard needs a service that none uses.
    fn gets_requests(&self) -> bool {
        let is_internal = |(_, router): (&str, &Fields)| field(router, "service").ends_with("@internal");
        let mut routers = self.labels.all(Section::Routers).peekable();
        self.labels.define(HTTP) && (routers.peek().is_none() || !routers.all(is_internal))
    }

    fn option(&self, name: &str) -> Option<&str> {
        self.labels.option(name, self.options.reads_swarm_labels).map(|(_, value)| value)
    }

    /// One address of each running task, or one virtual IP with `lbswarm`.
    fn destinations(&self, rng: &mut Stream, routing: &mut Routing) -> Result<Vec<Destination>, Flaw> {
        let Reader { service, surroundings, .. } = self;
        let wanted =
            self.option("network").or(self.options.network.as_deref()).filter(|name| !name.is_empty());
        if self.option("lbswarm").and_then(values::boolean) == Some(true) {
            let address = self.choose(&service.virtual_ips, wanted, rng, routing);
            let (address, choice) =
                address.ok_or_else(|| (ProxyProblem::InvalidValue, "lbswarm".to_owned()))?;
            return Ok(vec![surroundings.destination(address, None).chosen_by(choice)]);
        }
        let mut destinations = Vec::new();
        for task in service.running_tasks() {
            let address = self.choose(&task.addresses, wanted, rng, routing);
            destinations
                .extend(address.map(|(address, choice)| {
                    surroundings.destination(address, Some(task)).chosen_by(choice)
                }));
        }
        match (destinations.is_empty(), service.running_tasks().next()) {
            (false, _) => Ok(destinations),
            (true, Some(_)) => Err((ProxyProblem::OtherNetwork, String::new())),
            (true, None) => Err((ProxyProblem::NoTask, String::new())),
        }
    }

    /// The address on the `wanted` network, or else the first one of a Go map, into which the ingress network was put first.
    /// With it comes the problem to blame if Traefik cannot use it.
    fn choose<'a>(
        &self,
        addresses: &'a [Address],
        wanted: Option<&str>,
        rng: &mut Stream,
        routing: &mut Routing,
    ) -> Option<(&'a Address, ProxyProblem)> {
        let named = addresses.iter().position(|address| Some(address.network.name()) == wanted);
        let mut choices: Vec<&Address> =
            named.map_or(addresses, |place| &addresses[place..=place]).iter().collect();
        choices.sort_by_key(|address| (!address.network.spec.ingress, address.network.name()));
        // A file is taken to name a network that works.
        if wanted.is_none()
            && self.options.may_have_file
            && addresses.iter().any(|address| self.surroundings.can_use(address))
        {
            choices.retain(|address| self.surroundings.can_use(address));
        }
        let first = *choices.first()?;
        let blamed = match (wanted, named) {
            (Some(_), None) => ProxyProblem::UnknownNetwork,
            (None, _) if choices.iter().any(|address| self.surroundings.can_use(address)) => {
                ProxyProblem::RandomNetwork
            }
            (_, _) => ProxyProblem::OtherNetwork,
        };
        if self.gets_requests() {
            let owner = Some(&self.service.owner);
            if let (Some(name), None) = (wanted, named) {
                routing.notice(owner, ProxyProblem::UnknownNetwork, name);
            }
            let unusable: Vec<&Address> =
                choices.iter().copied().filter(|address| !self.surroundings.can_use(address)).collect();
            if let Some(address) = unusable.first() {
                let is_hopeless = unusable.len() == choices.len();
                let problem =
                    if is_hopeless { ProxyProblem::OtherNetwork } else { ProxyProblem::RandomNetwork };
                routing.notice(owner, problem, address.network.name());
            }
        }
        if choices.len() == 1 {
            return Some((first, blamed));
        }
        let drawn = choices.get(rng.below(choices.len().max(MAP_SLOTS) as u64) as usize);
        Some((drawn.copied().unwrap_or(first), blamed))
    }

    /// The port of one of Traefik's services.
    fn port(&self, name: &str, fields: &Fields, routing: &mut Routing) -> Result<u16, Flaw> {
        let label = |field: &str| Section::Services.key(name, field);
        for field in fields.keys() {
            let option = field.strip_prefix("loadbalancer.").filter(|option| *option != "server.url");
            let option = option.ok_or_else(|| (ProxyProblem::NotSimulated, label(field)))?;
            if let Some(kind) = IGNORED.iter().find(|kind| option.starts_with(**kind)) {
                let owner = Some(&self.service.owner);
                routing.notice(owner, ProxyProblem::Ignored, &label(&format!("loadbalancer.{kind}")));
            }
        }
        if self.options.is_for_containers() && field(fields, PORT).is_empty() {
            return Ok(EXPOSED_PORT);
        }
        port_of(fields).ok_or_else(|| match field(fields, PORT) {
            "" => (ProxyProblem::PortMissing, name.to_owned()),
            _ => (ProxyProblem::InvalidValue, label(PORT)),
        })
    }
}

/// Checks that the labels of a service meet the constraints of the provider.
pub(super) fn check_constraints(options: &Options, labels: &Labels) -> Result<(), Flaw> {
    let Some(text) = &options.constraints else { return Ok(()) };
    let function = |name: &str, arguments: &[&str]| match (name, arguments) {
        ("label", [key, value]) => Some(Rule::Always(labels.get(*key).is_some_and(|actual| actual == value))),
        ("labelregex", _) => Some(Rule::Unknown),
        _ => None,
    };
    match Rule::parse(text, &function).map(|rule| rule.judge(&RequestUrl::new("", ""))) {
        Some(Verdict::Yes) => Ok(()),
        Some(Verdict::No) => Err((ProxyProblem::Constrained, text.clone())),
        Some(Verdict::Unknown) => Err((ProxyProblem::NotSimulated, text.clone())),
        None => Err((ProxyProblem::InvalidValue, text.clone())),
    }
}

/// The name that Traefik derives from that of a service: `shop-web` for `shop_web`.
fn normalized(name: &str) -> String {
    let parts = name.split(|letter: char| !letter.is_alphanumeric()).filter(|part| !part.is_empty());
    parts.collect::<Vec<_>>().join("-").to_ascii_lowercase()
}
