//! The proxy itself cannot work, or takes away something that the labels of other stacks may need.
use reports::proxy_sentence;
use scenarios::known_images;
use scenarios::suggest::closest;
use sim_core::internal::traefik::{ENABLE, Spelling};
use sim_core::model::ProxyProblem;
use sim_core::model::command::ServiceCreate;
use sim_core::model::constraint::Constraint;
use sim_core::model::setup::{ProxyKind, SwarmPart};
use sim_core::proxy::Notice;

use crate::findings::reach::{self, Layout, Proxy, full_name, is_private, mentions, networks, variable};
use crate::findings::{Kind, Level, ReportedFinding, Statement, Topic, claim, commands};
use crate::specs::asks_for_role;
use crate::words::list;

pub(crate) const KIND: Kind = Kind {
    code: "proxy-settings",
    level: Level::Problem,
    topic: Topic::Reachability,
    meaning: &[
        "the proxy has flags of another version, or lacks the socket, the provider for Swarm or a manager; or it loses a \
              network, entry point or middleware that other stacks may use",
    ],
    find: |evidence| reach::in_plan(evidence, check),
};

/// The prefixes of the flags of Traefik 2 and 3.
const FLAGS: [&str; 9] = [
    "accesslog",
    "certificatesresolvers",
    "entrypoints",
    "experimental",
    "metrics",
    "providers",
    "serverstransport",
    "tcpserverstransport",
    "tracing",
];
/// The variables without which docker-socket-proxy refuses what a poll asks for.
const SOCKET_PROXY_NEEDS: [&str; 3] = ["NETWORKS", "SERVICES", "TASKS"];

/// The level, the subject, the key below the service, the finding and its remedy.
type Flaw = (Level, &'static str, &'static str, (Statement, String));

pub(crate) fn check(after: &Layout<'_>, before: &Layout<'_>) -> Vec<ReportedFinding> {
    let judge = |proxy: &Proxy<'_>| {
        let service = proxy.service?;
        let old = before
            .proxies
            .iter()
            .find(|old| old.service.is_some_and(|old| full_name(old) == full_name(service)));
        let case = Case { layout: after, before, proxy, old, service, name: after.name(service) };
        let (level, subject, key, texts) = (proxy.notices.iter().find_map(|notice| case.noticed(notice)))
            .or_else(|| case.misspelt_flag())
            .or_else(|| case.without_socket())
            .or_else(|| case.refused_by_socket_proxy())
            .or_else(|| case.on_worker())
            .or_else(|| case.takes_away())
            .or_else(|| case.old_flag_with_latest())?;
        Some(after.finding(&KIND, level, service, &[key], texts).about(subject))
    };
    after.proxies.iter().filter_map(judge).collect()
}

/// One proxy.
struct Case<'a> {
    layout: &'a Layout<'a>,
    before: &'a Layout<'a>,
    proxy: &'a Proxy<'a>,
    /// The same before the change.
    old: Option<&'a Proxy<'a>>,
    service: &'a ServiceCreate,
    name: String,
}

impl Case<'_> {
    #[expect(clippy::wildcard_enum_match_arm, reason = "the enum is non-exhaustive")]
    fn noticed(&self, notice: &Notice) -> Option<Flaw> {
        let Case { layout, proxy, name, .. } = self;
        let (problem, about) = (notice.problem, notice.name.as_str());
        let sentence = || proxy_sentence(problem, name, None, about) + ".";
        let exits = format!("{name} exits at its start");
        let if_known = if proxy.is_known { Level::Problem } else { Level::Warning };
        let (level, key, text, remedy) = match problem {
            _ if layout.is_unknown(about) => return None,
            ProxyProblem::FlagRemoved | ProxyProblem::FlagTooNew => (
                Level::Problem,
                "command",
                Statement { claim: exits, text: sentence() },
                "Change the flags together with the version of the image.".to_owned(),
            ),
            ProxyProblem::NotSimulated if proxy.settings.major > Some(1) => (
                Level::Problem,
                "command",
                claim(exits, &format!(": {about} is a flag of Traefik 1.")),
                "Write --providers.swarm, or --providers.docker.swarmMode for Traefik 2.".to_owned(),
            ),
            ProxyProblem::NoSwarmProvider => {
                let is_needed = layout
                    .routed
                    .iter()
                    .any(|routed| routed.is_meant() && !routed.declared.routes.is_empty());
                let flag = if proxy.settings.major == Some(2) {
                    "--providers.docker.swarmMode"
                } else {
                    "--providers.swarm"
                };
                let is_alone = layout.proxies.iter().filter(|other| other.kind == proxy.kind).count() == 1;
                (
                    if is_needed && is_alone { if_known } else { Level::Warning },
                    "command",
                    format!(
                        "{name} reads only the labels of containers on its own node, and no deploy.labels."
                    )
                    .into(),
                    format!("Add {flag} to its command."),
                )
            }
            ProxyProblem::NoSocket if variable(self.service, "DOCKER_HOST").is_none() => (
                if_known,
                "volumes",
                format!("{name} has no mount for {about} and no other endpoint, so it gets no routes.")
                    .into(),
                format!("Add /var/run/docker.sock:{about}:ro to services.{name}.volumes."),
            ),
            ProxyProblem::InvalidValue => {
                (Level::Warning, "command", sentence().into(), "Correct the value.".to_owned())
            }
            _ => return None,
        };
        Some((level, problem.name(), key, (text, remedy)))
    }

    /// Runs take such a Traefik for version 2, which the nodes may still have under that tag.
    fn old_flag_with_latest(&self) -> Option<Flaw> {
        let is_latest = matches!(
            self.service
                .spec
                .task
                .container
                .image
                .trim_start_matches("docker.io/")
                .trim_start_matches("library/"),
            "traefik" | "traefik:latest"
        );
        let text = format!(
            "{} has the flag swarmMode of Traefik 2, which is assumed. A new pull of traefik:latest gives a later version, which exits with that flag.",
            self.name
        );
        let remedy = "Pin the image to traefik:v2.11, or write --providers.swarm.".to_owned();
        (is_latest && self.proxy.settings.reads_swarm_labels == Some(false))
            .then(|| (Level::Warning, "latest", "image", (text.into(), remedy)))
    }

    fn misspelt_flag(&self) -> Option<Flaw> {
        let is_read = self.proxy.kind == ProxyKind::Traefik && self.proxy.settings.major > Some(1);
        let words = self.service.spec.task.container.args.iter().filter(|_| is_read);
        let mut starts = words.filter_map(|word| word.strip_prefix("--")?.split(['.', '=']).next());
        let (flag, meant) = starts.find_map(|flag| {
            Some((flag, closest(flag, &FLAGS).filter(|meant| !meant.eq_ignore_ascii_case(flag))?))
        })?;
        let text = format!(
            "Traefik has no flags that begin with --{flag}, and exits unless a file replaces its flags."
        );
        let level = if self.proxy.is_known { Level::Problem } else { Level::Warning };
        Some((level, "flag", "command", (text.into(), format!("Write --{meant}."))))
    }

    /// True if it asks the engine of its own node.
    fn needs_manager(&self) -> bool {
        self.proxy.reviewer.needs_manager() && variable(self.service, "DOCKER_HOST").is_none()
    }

    fn without_socket(&self) -> Option<Flaw> {
        let mut mounts = self.service.spec.task.container.mounts.iter();
        let has_socket = mounts.any(|mount| mount.target.contains("/run") || mount.target.ends_with(".sock"));
        let text = format!(
            "{} has neither the Docker socket nor DOCKER_HOST, so it gets no routes from labels.",
            self.name
        );
        let remedy =
            format!("Add /var/run/docker.sock:/var/run/docker.sock to services.{}.volumes.", self.name);
        (self.proxy.kind == ProxyKind::Caddy && self.needs_manager() && !has_socket).then_some((
            Level::Problem,
            "socket",
            "volumes",
            (text.into(), remedy),
        ))
    }

    fn refused_by_socket_proxy(&self) -> Option<Flaw> {
        let is_socket_proxy = |service: &ServiceCreate| {
            let known = known_images::of_reference(&service.spec.task.container.image);
            known.is_some_and(|known| known.name() == "docker-socket-proxy")
        };
        if !self.layout.services.iter().any(|service| is_socket_proxy(service)) {
            return None;
        }
        let own = mentions::of(self.layout)
            .into_iter()
            .filter(|mention| full_name(mention.caller) == full_name(self.service));
        let (other, _) =
            own.filter_map(|mention| mention.callee).find(|(callee, _)| is_socket_proxy(callee))?;
        let is_off = |name: &&str| variable(other, name).is_none_or(|value| value == "0");
        let missing: Vec<&str> = SOCKET_PROXY_NEEDS.into_iter().filter(is_off).collect();
        let other_name = self.layout.name(other);
        let text =
            format!("{other_name} does not let {} list the {}.", self.name, list(&missing).to_lowercase());
        let remedy = format!("Set {} to 1 in services.{other_name}.environment.", list(&missing));
        // The variables may be in a file that the plan does not have.
        let mut names = commands::variables(&other.spec.task.container).map(|(name, _)| name);
        let is_known = !names.any(|name| self.layout.is_unknown(name));
        (!missing.is_empty() && is_known).then_some((
            Level::Warning,
            "socket-proxy",
            "environment",
            (text.into(), remedy),
        ))
    }

    fn on_worker(&self) -> Option<Flaw> {
        let wants = |service: &ServiceCreate, role: &str| {
            let is_for = |constraint: &Constraint| {
                !self.layout.is_unknown(constraint.value()) && asks_for_role(constraint, role)
            };
            service.spec.task.constraints().iter().any(is_for)
        };
        let has_workers = self.layout.setup.hosts.iter().any(|(_, host)| host.part == SwarmPart::Worker);
        let was_tied = self.old.and_then(|old| old.service).is_some_and(|old| wants(old, "manager"));
        let is_free = self.service.spec.task.constraints().is_empty();
        let (level, place) = match () {
            () if !self.needs_manager() || wants(self.service, "manager") => return None,
            () if wants(self.service, "worker") => (Level::Problem, "runs"),
            () if has_workers && (was_tied || is_free && self.layout.is_whole) => (Level::Warning, "can run"),
            () => return None,
        };
        let text = format!("{} {place} on a worker, whose engine does not list services", self.name);
        let text = claim(text, ". It has no routes there.");
        let remedy = "Write node.role == manager in deploy.placement.constraints.".to_owned();
        Some((level, "worker", "deploy", (text, remedy)))
    }

    /// What the proxy had, and what services that the plan does not know may rely on.
    #[expect(clippy::wildcard_enum_match_arm, reason = "the enum is non-exhaustive")]
    fn takes_away(&self) -> Option<Flaw> {
        let Case { layout, proxy, service, .. } = self;
        let (old, old_service) = self.old.and_then(|old| Some((old, old.service?)))?;
        let (was, now) = (&old.settings, &proxy.settings);
        let mut lost: Vec<String> = Vec::new();
        let mut compare = |noun: &str, was: &[String], now: &[String]| {
            let is_known = !was.iter().chain(now).any(|name| layout.is_unknown(name));
            lost.extend(
                was.iter()
                    .filter(|name| is_known && !now.contains(name))
                    .map(|name| format!("the {noun} {name}")),
            );
        };
        let shared = |service: &ServiceCreate| -> Vec<String> {
            networks(service)
                .into_iter()
                .filter(|network| !is_private(service, network))
                .map(str::to_owned)
                .collect()
        };
        compare("network", &shared(old_service), &shared(service));
        if !layout.is_whole {
            let middlewares = |layout: &Layout<'_>| -> Vec<String> {
                let own =
                    layout.routed.iter().filter(|routed| full_name(routed.service) == full_name(service));
                own.flat_map(|routed| &routed.declared.middlewares).map(|(name, _)| name.clone()).collect()
            };
            // One that its own routers used is taken to be for them.
            let routes = self.before.routed.iter().flat_map(|routed| &routed.declared.routes);
            let used: Vec<&str> = routes
                .flat_map(|route| &route.middlewares)
                .filter_map(|name| reach::in_labels(name))
                .collect();
            let offered: Vec<String> =
                middlewares(self.before).into_iter().filter(|name| !used.contains(&name.as_str())).collect();
            compare("middleware", &offered, &middlewares(layout));
            if !was.may_have_file && !now.may_have_file {
                compare("entry point", &was.entry_points, &now.entry_points);
                compare("certificate resolver", &was.resolvers, &now.resolvers);
                match proxy.kind {
                    ProxyKind::Traefik => compare("default network", &was.networks, &now.networks),
                    _ if now.networks.is_empty() => {}
                    _ if was.networks.is_empty() => {
                        compare("ingress network", &shared(service), &now.networks)
                    }
                    _ => compare("ingress network", &was.networks, &now.networks),
                }
                let is_constrained = now.constraints.is_some() && now.constraints != was.constraints;
                let changes = [
                    (now.needs_enable && !was.needs_enable, &*format!("routes without {ENABLE}")),
                    (is_constrained, "routes outside its new constraints"),
                    (was.has_file_provider && !now.has_file_provider, "the provider for files"),
                    (now.has_new_rules && !was.has_new_rules, "rules in the syntax of Traefik 2"),
                    (was.has_new_rules && !now.has_new_rules, "rules in the syntax of Traefik 3"),
                ];
                lost.extend(
                    changes.iter().filter(|(is_lost, _)| *is_lost).map(|(_, what)| (*what).to_owned()),
                );
            }
            if (was.reads_swarm_labels, now.reads_swarm_labels) == (Some(true), Some(false)) {
                lost.push(format!("the labels {}", Spelling::Swarm.key("*")));
            }
        }
        let text =
            format!("{} no longer has {}, which services of other stacks may need.", self.name, list(&lost));
        let remedy = if layout.is_whole {
            "Check those services first."
        } else {
            "A plan with a dump checks their labels."
        };
        (!lost.is_empty()).then(|| (Level::Warning, "lost", "command", (text.into(), remedy.to_owned())))
    }
}
