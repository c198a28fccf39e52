//! A service names another one, and the name does not lead there.
mod in_files;

use from_stack::words::{key, list, plain};
use scenarios::suggest::closest;
use sim_core::kernel::{SortedMap, SortedSet};
use sim_core::model::command::{STACK_LABEL, ServiceCreate};
use sim_core::model::spec::{Mount, MountKind};

use crate::findings::reach::mentions::{self, Mention};
use crate::findings::reach::{
    self, Layout, full_name, is_private, listening, networks, share_network, variable,
};
use crate::findings::{Finding, Kind, Level, Statement, Topic, claim};

pub(crate) const KIND: Kind = Kind {
    code: "peer-unreachable",
    level: Level::Problem,
    topic: Topic::Reachability,
    meaning: &[
        "the environment or command of a service names one with which it shares no network, one that is gone, a name that \
              nearly matches, or `localhost`; or a service leaves a network, or loses an alias, by which others reached it",
        "A warning if the name is in a [configuration file](../reference/plan.md#configuration-files), or in an env file that several services load",
    ],
    find: |evidence| reach::in_plan(evidence, check),
};

/// Why a host in the settings of a service does not lead where it should.
struct Flaw {
    level: Level,
    /// The service that is meant, or else the setting.
    subject: String,
    text: Statement,
    remedy: String,
}

pub(crate) fn check(after: &Layout<'_>, before: &Layout<'_>) -> Vec<Finding> {
    let old = mentions::of(before);
    let mut earlier: SortedMap<(&str, &str), Vec<&Mention<'_>>> = SortedMap::new();
    for mention in &old {
        earlier.entry((full_name(mention.caller), &mention.setting)).or_default().push(mention);
    }
    let mut stacks: SortedMap<&str, Vec<&ServiceCreate>> = SortedMap::new();
    for service in &after.services {
        stacks.entry(stack_of(service)).or_default().push(service);
    }
    let mut findings: Vec<Finding> = Vec::new();
    // The index of the finding for each caller and subject.
    let mut reported: SortedMap<(&str, String), usize> = SortedMap::new();
    let mut explained = SortedSet::new();
    for mention in mentions::of(after).iter().filter(|mention| !after.is_orphan(mention.caller)) {
        let caller = full_name(mention.caller);
        let old_mentions = earlier.get(&(caller, mention.setting.as_str())).map_or(&[][..], Vec::as_slice);
        let check = MentionCheck {
            layout: after,
            before,
            mention,
            old_mentions,
            siblings: &stacks[stack_of(mention.caller)],
        };
        let Some(Flaw { level, subject, text, remedy }) = check.flaw() else { continue };
        explained.extend(
            [Some(caller), mention.callee.map(|(callee, _)| full_name(callee))].into_iter().flatten(),
        );
        let finding = after.finding(&KIND, level, mention.caller, &mention.keys(), (text, remedy));
        let finding = mention.doubt_if_shared(finding.about(&subject), after);
        // Of several settings that name one service, the one with the gravest finding counts.
        match reported.get(&(caller, subject.clone())) {
            Some(&index) if findings[index].level < finding.level => findings[index] = finding,
            Some(_) => {}
            None => {
                reported.insert((caller, subject), findings.len());
                findings.push(finding);
            }
        }
    }
    for ([caller, callee], finding) in in_files::check(after, before) {
        explained.extend([caller, callee]);
        if !reported.contains_key(&(caller, finding.subject.clone())) {
            reported.insert((caller, finding.subject.clone()), findings.len());
            findings.push(finding);
        }
    }
    for service in after.services.iter().filter(|service| !explained.contains(full_name(service))) {
        findings.extend(left_network(service, before, after).or_else(|| missing_socket(service, after)));
        findings.extend(lost_alias(service, before, after));
    }
    findings
}

/// True if two names are at most two edits apart, or one contains the other.
fn is_similar(left: &str, right: &str) -> bool {
    strsim::damerau_levenshtein(left, right) <= 2 || left.contains(right) || right.contains(left)
}

fn stack_of(service: &ServiceCreate) -> &str {
    service.spec.annotations.labels.get(STACK_LABEL).map_or("", String::as_str)
}

/// The name of a service within its stack.
fn name_in_stack(service: &ServiceCreate) -> &str {
    key(stack_of(service), full_name(service))
}

/// The service that a mention names, if the name resolves.
fn resolved_callee<'a>(mention: &Mention<'a>) -> Option<&'a ServiceCreate> {
    let (callee, resolves) = mention.callee?;
    resolves.then_some(callee)
}

/// The inputs for checking one host in the settings of a service. Sentences quote the host only if it is the name of
/// a service, since it may be secret.
struct MentionCheck<'a> {
    layout: &'a Layout<'a>,
    before: &'a Layout<'a>,
    mention: &'a Mention<'a>,
    /// What the same setting named before.
    old_mentions: &'a [&'a Mention<'a>],
    /// The services of the caller's stack.
    siblings: &'a [&'a ServiceCreate],
}

impl MentionCheck<'_> {
    /// What is wrong with the host, if anything.
    fn flaw(&self) -> Option<Flaw> {
        match self.mention.callee {
            Some((callee, resolves)) => self.of_service(callee, resolves),
            None if self.mention.is_local() => self.of_localhost(),
            None if self.mention.is_for_swarm() => self.of_unknown_host(),
            None => None,
        }
    }

    /// The service to which the same host in this setting resolved before the change.
    fn old_callee_of_same_host(&self) -> Option<&ServiceCreate> {
        self.old_mentions
            .iter()
            .filter(|old| old.host == self.mention.host)
            .find_map(|old| resolved_callee(old))
    }

    /// The service to which this setting led before the change, if it did not have this host then.
    fn old_callee_of_other_host(&self) -> Option<&ServiceCreate> {
        self.old_mentions.iter().find_map(|old| resolved_callee(old)).filter(|_| self.is_new_host())
    }

    /// True if the setting did not name this host before the change.
    fn is_new_host(&self) -> bool {
        self.old_mentions.iter().all(|old| old.host != self.mention.host)
    }

    /// The other services of the caller's stack.
    fn other_services(&self) -> impl Iterator<Item = &ServiceCreate> {
        self.siblings.iter().copied().filter(|other| full_name(other) != full_name(self.mention.caller))
    }

    /// A flaw whose remedy is to write the name of the `intended` service.
    fn wrong_name(&self, level: Level, text: impl Into<Statement>, intended: &ServiceCreate) -> Flaw {
        let remedy = format!("Write {} instead.", name_in_stack(intended));
        Flaw { level, subject: self.layout.name(intended), text: text.into(), remedy }
    }

    /// Checks a host that names `callee`: the files may no longer have that service, or the name may not resolve.
    fn of_service(&self, callee: &ServiceCreate, resolves: bool) -> Option<Flaw> {
        let MentionCheck { layout, mention, .. } = self;
        let place = mention.place(layout);
        let caller = layout.name(mention.caller);
        let name = layout.name(callee);
        if resolves {
            let text = format!("{place} names {name}, which the files no longer have");
            let text = claim(text, &format!(". It works until {name} is removed."));
            let remedy = "Name the service that takes its place.".to_owned();
            return layout.is_orphan(callee).then_some(Flaw {
                level: Level::Warning,
                subject: name,
                text,
                remedy,
            });
        }
        let callee_networks = networks(callee);
        if callee_networks
            .iter()
            .chain(&networks(mention.caller))
            .any(|network| layout.is_unknown(network) || *network == "host")
        {
            return None;
        }
        // Services often share variables that only some of them use.
        let level = if self.old_callee_of_same_host().is_some() { Level::Problem } else { Level::Warning };
        if share_network(callee, mention.caller) {
            let text =
                format!("{place} names {name} by an alias that it has on none of the networks of {caller}.");
            let remedy = format!("Write {}.", full_name(callee));
            return Some(Flaw { level, subject: name, text: text.into(), remedy });
        }
        let text = claim(
            format!("{place} names {name}, but the two share no network"),
            ": the name does not resolve.",
        );
        let network_left_by = |service: &ServiceCreate| {
            let old = networks(self.before.service(full_name(service))?);
            let other = if full_name(service) == full_name(callee) { mention.caller } else { callee };
            let network = old.into_iter().find(|network| networks(other).contains(network))?;
            Some((layout.short(network), layout.name(service)))
        };
        let first_of_callee = || Some((layout.short(callee_networks.first()?), caller.clone()));
        let remedy = match network_left_by(mention.caller)
            .or_else(|| network_left_by(callee))
            .or_else(first_of_callee)
        {
            Some((network, service)) => format!("Add {network} to services.{service}.networks."),
            None => "Put both on one network.".to_owned(),
        };
        Some(Flaw { level, subject: name, text, remedy })
    }

    /// Checks whether `localhost` stands for another service: the one that the setting named before, or a database
    /// with that port.
    fn of_localhost(&self) -> Option<Flaw> {
        let MentionCheck { layout, mention, .. } = self;
        let has_port = |service: &ServiceCreate, port| {
            listening::of_image(service, layout).is_some_and(|ports| ports.contains(&port))
                || listening::published(service).any(|mapping| mapping.target_port == port)
        };
        let by_port = || {
            let port = mention.port.filter(|port| listening::internal_program(*port).is_some())?;
            let image = &mention.caller.spec.task.container.image;
            let is_other =
                |other: &&ServiceCreate| other.spec.task.container.image != *image && has_port(other, port);
            self.siblings.iter().copied().find(is_other).filter(|_| !has_port(mention.caller, port))
        };
        let intended = self
            .old_callee_of_other_host()
            .or_else(by_port)
            .filter(|_| !networks(mention.caller).contains(&"host"))?;
        let name = layout.name(intended);
        let mode = match layout.ignored(mention.caller).network_mode.is_empty() {
            true => ".",
            false => ". Swarm ignores network_mode.",
        };
        let text =
            format!("{} names localhost, which is its own container and not {name}", mention.place(layout));
        Some(self.wrong_name(Level::Warning, claim(text, mode), intended))
    }

    /// Checks a host that is not the name of any known service.
    fn of_unknown_host(&self) -> Option<Flaw> {
        let MentionCheck { layout, mention, .. } = self;
        let caller = mention.caller;
        // A container answers to its host name too, which may be a template.
        let is_template = variable(caller, &mention.setting).is_some_and(|value| value.contains("{{"));
        let is_hostname = self.other_services().any(|other| {
            other.spec.task.container.hostname.eq_ignore_ascii_case(&mention.host)
                && share_network(other, caller)
        });
        if is_template || is_hostname {
            return None;
        }
        let knows_all_peers =
            layout.is_whole_cluster || networks(caller).iter().all(|network| is_private(caller, network));
        let level = if knows_all_peers { Level::Problem } else { Level::Warning };
        self.lost_name(level)
            .or_else(|| self.ignored_name(level))
            .or_else(|| self.misspelt_name(knows_all_peers))
            .or_else(|| self.new_unknown_name().filter(|_| knows_all_peers))
    }

    /// Detects a host that resolved before the change, and whose service is removed or has lost that name.
    fn lost_name(&self, level: Level) -> Option<Flaw> {
        let old = self.old_callee_of_same_host()?;
        let place = self.mention.place(self.layout);
        let name = self.layout.name(old);
        if let Some(callee) = self.layout.service(full_name(old)) {
            let text = format!("{place} names {name} by a name that it no longer has there.");
            return Some(self.wrong_name(level, text, callee));
        }
        let text = format!("{place} names {name}, which this deployment removes.");
        let remedy = "Name the service that takes its place.".to_owned();
        Some(Flaw { level, subject: name, text: text.into(), remedy })
    }

    /// Detects a host that is a `container_name` or an alias in `links`, both of which Swarm ignores.
    fn ignored_name(&self, level: Level) -> Option<Flaw> {
        let MentionCheck { layout, mention, .. } = self;
        let place = mention.place(layout);
        let is_host = |name: &str| name.eq_ignore_ascii_case(&mention.host);
        if let Some(other) =
            self.other_services().find(|other| is_host(&layout.ignored(other).container_name))
        {
            let text =
                format!("{place} names the container_name of {}, which Swarm ignores.", layout.name(other));
            return Some(self.wrong_name(level, text, other));
        }
        let links = layout.ignored(mention.caller).links;
        let (linked, _) =
            links.iter().filter_map(|link| link.split_once(':')).find(|(_, alias)| is_host(alias))?;
        let other = self.other_services().find(|other| name_in_stack(other) == linked)?;
        let text =
            format!("{place} names {} by its alias in links, which Swarm ignores.", layout.name(other));
        Some(self.wrong_name(level, text, other))
    }

    /// Suggests the service that the setting named before, or one with a similar name. `knows_all_peers` says that no
    /// unknown service shares a network with the caller.
    fn misspelt_name(&self, knows_all_peers: bool) -> Option<Flaw> {
        let MentionCheck { layout, mention, .. } = self;
        let names: Vec<&str> =
            self.other_services().map(name_in_stack).filter(|name| name.len() > 3).collect();
        let similar = closest(&mention.host, &names)
            .filter(|name| (knows_all_peers || self.is_new_host()) && is_similar(&mention.host, name))
            .and_then(|name| self.other_services().find(|other| name_in_stack(other) == name));
        let other =
            self.old_callee_of_other_host().and_then(|old| layout.service(full_name(old))).or(similar)?;
        let place = mention.place(layout);
        let text = format!("{place} names a host that no service of the stack has as its name");
        let text = claim(text, &format!(". Is {} meant?", layout.name(other)));
        let remedy = format!("If so, write {}.", name_in_stack(other));
        Some(Flaw { level: Level::Warning, subject: layout.name(other), text, remedy })
    }

    /// Detects an unknown host that the change gives to an existing service.
    fn new_unknown_name(&self) -> Option<Flaw> {
        let MentionCheck { layout, mention, siblings, .. } = self;
        let has_changed = self.is_new_host() && self.before.service(full_name(mention.caller)).is_some();
        // A file with one service is often a part of a larger stack.
        let is_whole_stack = layout.is_whole_cluster || siblings.len() > 1;
        if !has_changed || !is_whole_stack {
            return None;
        }
        let place = mention.place(layout);
        let text = format!("{place} names a host that no service on its networks has as its name.");
        let remedy = "Correct the name, or add the network on which that host is.".to_owned();
        Some(Flaw { level: Level::Warning, subject: mention.setting.clone(), text: text.into(), remedy })
    }
}

/// Reports a service that leaves an external network, or the last one that it shared with others. Files that the plan
/// does not read may rely on that network.
fn left_network(service: &ServiceCreate, before: &Layout<'_>, after: &Layout<'_>) -> Option<Finding> {
    let old = before.service(full_name(service))?;
    let new_networks = networks(service);
    let left: Vec<&str> =
        networks(old).into_iter().filter(|network| !new_networks.contains(network)).collect();
    if left.is_empty() || left.iter().chain(&new_networks).any(|network| after.is_unknown(network)) {
        return None;
    }
    let is_same = |other: &ServiceCreate| full_name(other) == full_name(service);
    let is_other = |other: &&ServiceCreate| !is_same(other) && !after.is_orphan(other);
    let others = || after.services.iter().copied().filter(is_other);
    let shared_before = |other: &&ServiceCreate| {
        before.service(full_name(other)).is_some_and(|other| share_network(other, old))
    };
    let old_peers: Vec<String> = others().filter(shared_before).map(|other| after.name(other)).collect();
    let is_alone = !old_peers.is_empty() && !others().any(|other| share_network(other, service));
    // The networks of proxies, and of the services behind them, have findings of their own.
    let has_proxy = before.routed.iter().any(|routed| is_same(routed.service) && routed.is_enabled())
        || before.proxies.iter().any(|proxy| proxy.service.is_some_and(is_same));
    let external = left.iter().find(|network| !is_private(service, network) && !after.is_whole_cluster);
    let name = after.name(service);
    let (network, text) = match external {
        _ if has_proxy => return None,
        Some(network) => (
            network,
            format!(
                "{name} leaves {network}, so it and the services of other stacks there no longer reach each other."
            ),
        ),
        None if is_alone => (
            &left[0],
            format!(
                "{name} no longer shares a network with {}, or with any other service.",
                list(&old_peers)
            ),
        ),
        None => return None,
    };
    let remedy =
        format!("If they connect to each other, keep {} in services.{name}.networks.", after.short(network));
    Some(after.finding(&KIND, Level::Warning, service, &["networks"], (text, remedy)).about(network))
}

/// Reports a service that loses an alias on a network that other stacks may use.
fn lost_alias(service: &ServiceCreate, before: &Layout<'_>, after: &Layout<'_>) -> Option<Finding> {
    let old = before.service(full_name(service)).filter(|_| !after.is_whole_cluster)?;
    let mut shared = old.networks.iter().filter(|old| !is_private(service, &old.network));
    let (network, alias) = shared.find_map(|old| {
        let may_have_alias = |other: &ServiceCreate, alias: &String| {
            let attachments = other.networks.iter().filter(|attachment| attachment.network == old.network);
            attachments
                .flat_map(|attachment| &attachment.aliases)
                .any(|name| name == alias || after.is_unknown(name))
        };
        let is_lost = |alias: &&String| {
            !after.is_unknown(alias) && !after.services.iter().any(|other| may_have_alias(other, alias))
        };
        let alias =
            old.aliases.iter().find(is_lost).filter(|_| networks(service).contains(&old.network.as_str()))?;
        Some((&old.network, plain(alias)))
    })?;
    let text = format!("{} no longer answers to {alias} on {}.", after.name(service), after.short(network));
    let remedy = "Keep the alias if a service of another stack uses it.".to_owned();
    Some(after.finding(&KIND, Level::Warning, service, &["networks"], (text, remedy)).about(&alias))
}

/// Reports a `DOCKER_HOST` that names a socket which no mount provides.
fn missing_socket(service: &ServiceCreate, layout: &Layout<'_>) -> Option<Finding> {
    fn normalized(path: &str) -> &str {
        path.strip_prefix("/var")
            .filter(|rest| rest.starts_with("/run"))
            .unwrap_or(path)
            .trim_end_matches('/')
    }
    let socket = normalized(variable(service, "DOCKER_HOST")?.strip_prefix("unix://")?);
    let container = &service.spec.task.container;
    let provides = |mount: &Mount| {
        let below = socket
            .strip_prefix(normalized(&mount.target))
            .filter(|rest| rest.is_empty() || rest.starts_with('/'));
        // The program that shares a volume puts its socket at the top of it.
        below.is_some_and(|rest| mount.kind == MountKind::Bind || rest.matches('/').count() <= 1)
            || layout.is_unknown(&mount.target)
    };
    if layout.is_unknown(socket) || container.mounts.iter().any(provides) || container.image.contains("dind")
    {
        return None;
    }
    let text = format!(
        "DOCKER_HOST of {} names a socket, and neither that nor its folder is mounted.",
        layout.name(service)
    );
    let remedy = "Give DOCKER_HOST the path at which a mount provides the socket.".to_owned();
    Some(
        layout
            .finding(&KIND, Level::Warning, service, &["environment", "DOCKER_HOST"], (text, remedy))
            .about("socket"),
    )
}
