//! A service names another one, and the name does not lead there.
mod in_files;

use std::collections::{BTreeMap, BTreeSet};

use scenarios::suggest::closest;
use sim_core::model::command::{STACK_LABEL, ServiceCreate};
use sim_core::model::spec::{Mount, MountKind};

use crate::findings::reach::mentions::{self, Mention};
use crate::findings::reach::{
    self, Layout, full_name, is_private, listening, networks, share_network, variable,
};
use crate::findings::{Kind, Level, ReportedFinding, Statement, Topic, claim};
use crate::words::{key, list, plain};

pub(crate) const KIND: Kind = Kind {
    code: "peer-unreachable",
    level: Level::Problem,
    topic: Topic::Reachability,
    meaning: &[
        "the environment or command of a service names one with which it shares no network, one that is gone, a name that \
              nearly matches, or `localhost`; or a service leaves a network, or loses an alias, by which others reached it",
        "A warning if the name is in a [configuration file](../internals/plan-inputs.md#configuration-files)",
    ],
    find: |evidence| reach::in_plan(evidence, check),
};

/// The level, the subject, the finding and its remedy.
type Doubt = (Level, String, (Statement, String));

pub(crate) fn check(after: &Layout<'_>, before: &Layout<'_>) -> Vec<ReportedFinding> {
    let old = mentions::of(before);
    let mut earlier: BTreeMap<(&str, &str), Vec<&Mention<'_>>> = BTreeMap::new();
    for mention in &old {
        earlier.entry((full_name(mention.caller), &mention.setting)).or_default().push(mention);
    }
    let mut stacks: BTreeMap<&str, Vec<&ServiceCreate>> = BTreeMap::new();
    for service in &after.services {
        stacks.entry(stack_of(service)).or_default().push(service);
    }
    let (mut findings, mut seen, mut explained) = (Vec::new(), BTreeSet::new(), BTreeSet::new());
    for mention in mentions::of(after).iter().filter(|mention| !after.is_orphan(mention.caller)) {
        let caller = full_name(mention.caller);
        let was = earlier.get(&(caller, mention.setting.as_str())).map_or(&[][..], Vec::as_slice);
        let case = Case { layout: after, before, mention, was, siblings: &stacks[stack_of(mention.caller)] };
        let Some((level, subject, texts)) = case.doubt() else { continue };
        explained.extend(
            [Some(caller), mention.callee.map(|(callee, _)| full_name(callee))].into_iter().flatten(),
        );
        if seen.insert((caller, subject.clone())) {
            findings
                .push(after.finding(&KIND, level, mention.caller, &mention.keys(), texts).about(&subject));
        }
    }
    for ([caller, callee], finding) in in_files::check(after, before) {
        explained.extend([caller, callee]);
        findings.extend(seen.insert((caller, finding.subject.clone())).then_some(finding));
    }
    for service in after.services.iter().filter(|service| !explained.contains(full_name(service))) {
        findings.extend(left_network(service, before, after).or_else(|| missing_socket(service, after)));
        findings.extend(lost_alias(service, before, after));
    }
    findings
}

/// True if two names differ by a slip, or by an ending or a beginning.
fn is_nearly(one: &str, other: &str) -> bool {
    strsim::damerau_levenshtein(one, other) <= 2 || one.contains(other) || other.contains(one)
}

fn stack_of(service: &ServiceCreate) -> &str {
    service.spec.annotations.labels.get(STACK_LABEL).map_or("", String::as_str)
}

/// The name of a service within its stack.
fn own_name(service: &ServiceCreate) -> &str {
    key(stack_of(service), full_name(service))
}

/// One host in the settings of a service. Sentences quote it only if it is the name of a service.
struct Case<'a> {
    layout: &'a Layout<'a>,
    before: &'a Layout<'a>,
    mention: &'a Mention<'a>,
    /// What the same setting named before.
    was: &'a [&'a Mention<'a>],
    /// The services of the caller's stack.
    siblings: &'a [&'a ServiceCreate],
}

impl Case<'_> {
    fn doubt(&self) -> Option<Doubt> {
        match self.mention.callee {
            Some((callee, resolves)) => self.of_service(callee, resolves),
            None if self.mention.is_local() => self.local(),
            None if self.mention.is_for_swarm() => self.nobody(),
            None => None,
        }
    }

    /// The service that the setting led to before, by this name or by another one.
    fn reached(&self, by_same_name: bool) -> Option<&ServiceCreate> {
        let is_new = self.was.iter().all(|old| old.host != self.mention.host);
        let old =
            self.was.iter().filter(|old| if by_same_name { old.host == self.mention.host } else { is_new });
        old.filter_map(|old| old.callee).find(|(_, resolves)| *resolves).map(|(callee, _)| callee)
    }

    fn of_service(&self, callee: &ServiceCreate, resolves: bool) -> Option<Doubt> {
        let Case { layout, mention, .. } = self;
        let (place, caller, name) = (mention.place(layout), layout.name(mention.caller), layout.name(callee));
        if resolves {
            let text = format!("{place} names {name}, which the files no longer have");
            let text = claim(text, &format!(". It works until {name} is removed."));
            let remedy = "Name the service that takes its place.".to_owned();
            return layout.is_orphan(callee).then_some((Level::Warning, name, (text, remedy)));
        }
        let theirs = networks(callee);
        if theirs
            .iter()
            .chain(&networks(mention.caller))
            .any(|network| layout.is_unknown(network) || *network == "host")
        {
            return None;
        }
        // Services often share variables that only some of them use.
        let level = if self.reached(true).is_some() { Level::Problem } else { Level::Warning };
        if share_network(callee, mention.caller) {
            let text =
                format!("{place} names {name} by an alias that it has on none of the networks of {caller}.");
            return Some((level, name, (text.into(), format!("Write {}.", full_name(callee)))));
        }
        let text = claim(
            format!("{place} names {name}, but the two share no network"),
            ": the name does not resolve.",
        );
        let has_left = |service: &ServiceCreate| {
            let old = networks(self.before.service(full_name(service))?);
            let other = if full_name(service) == full_name(callee) { mention.caller } else { callee };
            let network = old.into_iter().find(|network| networks(other).contains(network))?;
            Some((layout.short(network), layout.name(service)))
        };
        let usual = || Some((layout.short(theirs.first()?), caller.clone()));
        let remedy = match has_left(mention.caller).or_else(|| has_left(callee)).or_else(usual) {
            Some((network, service)) => format!("Add {network} to services.{service}.networks."),
            None => "Put both on one network.".to_owned(),
        };
        Some((level, name, (text, remedy)))
    }

    fn local(&self) -> Option<Doubt> {
        let Case { layout, mention, .. } = self;
        let has_port = |service: &ServiceCreate, port| {
            listening::of_image(service, layout).is_some_and(|ports| ports.contains(&port))
                || listening::published(service).any(|own| own.target_port == port)
        };
        let by_port = || {
            let port = mention.port.filter(|port| listening::inner_program(*port).is_some())?;
            let image = &mention.caller.spec.task.container.image;
            let is_other =
                |other: &&ServiceCreate| other.spec.task.container.image != *image && has_port(other, port);
            self.siblings.iter().copied().find(is_other).filter(|_| !has_port(mention.caller, port))
        };
        let meant =
            self.reached(false).or_else(by_port).filter(|_| !networks(mention.caller).contains(&"host"))?;
        let name = layout.name(meant);
        let mode = match layout.ignored(mention.caller).network_mode.is_empty() {
            true => ".",
            false => ". Swarm ignores network_mode.",
        };
        let text =
            format!("{} names localhost, which is its own container and not {name}", mention.place(layout));
        Some((Level::Warning, name, (claim(text, mode), format!("Write {} instead.", own_name(meant)))))
    }

    /// No known service has the name.
    fn nobody(&self) -> Option<Doubt> {
        let Case { layout, mention, siblings, .. } = self;
        let (place, host, caller) = (mention.place(layout), mention.host.as_str(), mention.caller);
        let is_closed = layout.is_whole || networks(caller).iter().all(|network| is_private(caller, network));
        let level = if is_closed { Level::Problem } else { Level::Warning };
        let others = || siblings.iter().copied().filter(|other| full_name(other) != full_name(caller));
        // A container answers to its host name too, which may be a template.
        if variable(caller, &mention.setting).is_some_and(|value| value.contains("{{"))
            || others().any(|other| {
                other.spec.task.container.hostname.eq_ignore_ascii_case(host) && share_network(other, caller)
            })
        {
            return None;
        }
        let doubt = |level, text: String, meant: &ServiceCreate| {
            Some((level, layout.name(meant), (text.into(), format!("Write {} instead.", own_name(meant)))))
        };
        if let Some(old) = self.reached(true) {
            return match layout.service(full_name(old)) {
                Some(same) => doubt(
                    level,
                    format!("{place} names {} by a name that it no longer has there.", layout.name(same)),
                    same,
                ),
                None => {
                    let text = format!("{place} names {}, which this deployment removes.", layout.name(old));
                    Some((
                        level,
                        layout.name(old),
                        (text.into(), "Name the service that takes its place.".to_owned()),
                    ))
                }
            };
        }
        if let Some(other) =
            others().find(|other| layout.ignored(other).container_name.eq_ignore_ascii_case(host))
        {
            return doubt(
                level,
                format!("{place} names the container_name of {}, which Swarm ignores.", layout.name(other)),
                other,
            );
        }
        let links = layout.ignored(caller).links;
        let linked = links
            .iter()
            .filter_map(|link| link.split_once(':'))
            .find(|(_, alias)| alias.eq_ignore_ascii_case(host));
        if let Some(other) = linked.and_then(|(name, _)| others().find(|other| own_name(other) == name)) {
            return doubt(
                level,
                format!("{place} names {} by its alias in links, which Swarm ignores.", layout.name(other)),
                other,
            );
        }
        let names: Vec<&str> = others().map(own_name).filter(|name| name.len() > 3).collect();
        let is_new = self.was.iter().all(|old| old.host != host);
        let similar = closest(host, &names).filter(|name| (is_closed || is_new) && is_nearly(host, name));
        let similar = similar.and_then(|name| others().find(|other| own_name(other) == name));
        if let Some(other) = self.reached(false).and_then(|old| layout.service(full_name(old))).or(similar) {
            let text = format!("{place} names a host that no service of the stack has as its name");
            let text = claim(text, &format!(". Is {} meant?", layout.name(other)));
            return Some((
                Level::Warning,
                layout.name(other),
                (text, format!("If so, write {}.", own_name(other))),
            ));
        }
        let has_changed = is_new && self.before.service(full_name(caller)).is_some();
        let text = format!("{place} names a host that no service on its networks has as its name.");
        let remedy = "Correct the name, or add the network on which that host is.".to_owned();
        // A file with one service is often a part of a larger stack.
        (is_closed && has_changed && (layout.is_whole || siblings.len() > 1))
            .then(|| (Level::Warning, mention.setting.clone(), (text.into(), remedy)))
    }
}

/// A service leaves a network, and files that are not read may name it, or name others for it.
fn left_network(service: &ServiceCreate, before: &Layout<'_>, after: &Layout<'_>) -> Option<ReportedFinding> {
    let (old, own) = (before.service(full_name(service))?, networks(service));
    let left: Vec<&str> = networks(old).into_iter().filter(|network| !own.contains(network)).collect();
    if left.is_empty() || left.iter().chain(&own).any(|network| after.is_unknown(network)) {
        return None;
    }
    let is_same = |other: &ServiceCreate| full_name(other) == full_name(service);
    let is_other = |other: &&ServiceCreate| !is_same(other) && !after.is_orphan(other);
    let others = || after.services.iter().copied().filter(is_other);
    let shared_before = |other: &&ServiceCreate| {
        before.service(full_name(other)).is_some_and(|other| share_network(other, old))
    };
    let lost: Vec<String> = others().filter(shared_before).map(|other| after.name(other)).collect();
    let is_alone = !lost.is_empty() && !others().any(|other| share_network(other, service));
    // The networks of proxies, and of the services behind them, have findings of their own.
    let has_proxy = before.routed.iter().any(|routed| is_same(routed.service) && routed.is_meant())
        || before.proxies.iter().any(|proxy| proxy.service.is_some_and(is_same));
    let external = left.iter().find(|network| !is_private(service, network) && !after.is_whole);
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
            format!("{name} no longer shares a network with {}, or with any other service.", list(&lost)),
        ),
        None => return None,
    };
    let remedy =
        format!("If they connect to each other, keep {} in services.{name}.networks.", after.short(network));
    Some(after.finding(&KIND, Level::Warning, service, &["networks"], (text, remedy)).about(network))
}

/// A service loses a name on a network that other stacks may use.
fn lost_alias(service: &ServiceCreate, before: &Layout<'_>, after: &Layout<'_>) -> Option<ReportedFinding> {
    let old = before.service(full_name(service)).filter(|_| !after.is_whole)?;
    let mut shared = old.networks.iter().filter(|old| !is_private(service, &old.network));
    let (network, alias) = shared.find_map(|old| {
        let has = |other: &ServiceCreate, alias: &String| {
            let mut own =
                other.networks.iter().filter(|own| own.network == old.network).flat_map(|own| &own.aliases);
            own.any(|own| own == alias || after.is_unknown(own))
        };
        let is_lost = |alias: &&String| {
            !after.is_unknown(alias) && !after.services.iter().any(|other| has(other, alias))
        };
        let alias =
            old.aliases.iter().find(is_lost).filter(|_| networks(service).contains(&old.network.as_str()))?;
        Some((&old.network, plain(alias)))
    })?;
    let text = format!("{} no longer answers to {alias} on {}.", after.name(service), after.short(network));
    let remedy = "Keep the alias if a service of another stack uses it.".to_owned();
    Some(after.finding(&KIND, Level::Warning, service, &["networks"], (text, remedy)).about(&alias))
}

/// `DOCKER_HOST` names a socket that no mount provides.
fn missing_socket(service: &ServiceCreate, layout: &Layout<'_>) -> Option<ReportedFinding> {
    fn real(path: &str) -> &str {
        path.strip_prefix("/var")
            .filter(|rest| rest.starts_with("/run"))
            .unwrap_or(path)
            .trim_end_matches('/')
    }
    let socket = real(variable(service, "DOCKER_HOST")?.strip_prefix("unix://")?);
    let container = &service.spec.task.container;
    let provides = |mount: &Mount| {
        let below =
            socket.strip_prefix(real(&mount.target)).filter(|rest| rest.is_empty() || rest.starts_with('/'));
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
