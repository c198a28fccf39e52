//! The proxy itself cannot work, or takes away something that the labels of other stacks may need.
mod providers;

use from_stack::specs::asks_for_role;
use from_stack::words::list;
use reports::proxy_sentence;
use scenarios::known_images;
use scenarios::suggest::closest;
use sim_core::model::ProxyProblem;
use sim_core::model::command::ServiceCreate;
use sim_core::model::constraint::Constraint;
use sim_core::model::setup::{ProxyKind, SwarmPart};
use sim_core::proxy::traefik::keys::{ENABLE, Spelling};
use sim_core::proxy::{Notice, ProxySettings};

use crate::findings::reach::{
    self, LabelPlace, Layout, Proxy, full_name, is_private, mentions, networks, variable,
};
use crate::findings::{Finding, Kind, Level, Statement, Topic, claim, commands};

pub(crate) const KIND: Kind = Kind {
    code: "proxy-settings",
    level: Level::Problem,
    topic: Topic::Reachability,
    meaning: &[
        "the proxy has flags of another version, or lacks the socket, the provider for Swarm or a manager; or it loses a \
              network, entry point or middleware that other stacks may use",
        "A warning if Traefik reads the labels of containers that can run on another node",
    ],
    find: |evidence| reach::in_plan(evidence, check),
};

/// The prefixes of the flags of Traefik 2 and 3.
const FLAG_PREFIXES: [&str; 9] = [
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

/// Something that is wrong with a proxy.
struct Flaw {
    level: Level,
    subject: &'static str,
    /// The key below the service that the finding points at.
    key: &'static str,
    text: Statement,
    remedy: String,
}

pub(crate) fn check(after: &Layout<'_>, before: &Layout<'_>) -> Vec<Finding> {
    let check_proxy = |proxy: &Proxy<'_>| {
        let service = proxy.service?;
        let old = before
            .proxies
            .iter()
            .find(|old| old.service.is_some_and(|old| full_name(old) == full_name(service)));
        let check = ProxyCheck { layout: after, before, proxy, old, service, name: after.name(service) };
        // Flags for Docker beside those for Swarm are often left over, and do no harm.
        let for_containers = after.for_containers(proxy).filter(|_| !proxy.reads_its_labels());
        let mut notices = [proxy].into_iter().chain(for_containers).flat_map(|part| &part.notices);
        let Flaw { level, subject, key, text, remedy } = (notices
            .find_map(|notice| check.explain_notice(notice)))
        .or_else(|| check.misspelt_flag())
        .or_else(|| check.without_socket())
        .or_else(|| check.refused_by_socket_proxy())
        .or_else(|| check.on_worker())
        .or_else(|| check.removed_features())
        .or_else(|| check.old_flag_with_latest())
        .or_else(|| check.on_other_nodes())?;
        Some(after.finding(&KIND, level, service, &[key], (text, remedy)).about(subject))
    };
    after.proxies.iter().filter(|proxy| proxy.place == LabelPlace::Service).filter_map(check_proxy).collect()
}

/// The inputs for checking the settings of one proxy.
struct ProxyCheck<'a> {
    layout: &'a Layout<'a>,
    before: &'a Layout<'a>,
    proxy: &'a Proxy<'a>,
    /// The proxy before the change. `None` if it is new.
    old: Option<&'a Proxy<'a>>,
    service: &'a ServiceCreate,
    name: String,
}

impl ProxyCheck<'_> {
    /// Turns what the proxy logs about its own settings into a flaw with a remedy.
    #[expect(clippy::wildcard_enum_match_arm, reason = "the enum is non-exhaustive")]
    fn explain_notice(&self, notice: &Notice) -> Option<Flaw> {
        let ProxyCheck { layout, proxy, name, .. } = self;
        let problem = notice.problem;
        let culprit = notice.name.as_str();
        let sentence = || proxy_sentence(problem, name, None, culprit) + ".";
        let exits = format!("{name} exits at its start");
        let level_if_known = if proxy.is_known { Level::Problem } else { Level::Warning };
        let (level, key, text, remedy) = match problem {
            _ if layout.is_unknown(culprit) => return None,
            ProxyProblem::FlagRemoved | ProxyProblem::FlagTooNew => (
                Level::Problem,
                "command",
                Statement { claim: exits, text: sentence() },
                "Change the flags together with the version of the image.".to_owned(),
            ),
            ProxyProblem::UnknownFlag => (
                Level::Problem,
                "command",
                Statement { claim: exits, text: sentence() },
                self.misspelt_flag().map_or("Correct or remove the flag.".to_owned(), |flaw| flaw.remedy),
            ),
            ProxyProblem::PortTaken => (
                Level::Problem,
                "command",
                Statement { claim: exits, text: sentence() },
                "Give that entry point another port, or add --entrypoints.traefik.address=:8081.".to_owned(),
            ),
            ProxyProblem::NotSimulated if proxy.settings.major > Some(1) => (
                Level::Problem,
                "command",
                claim(exits, &format!(": {culprit} is a flag of Traefik 1.")),
                "Write --providers.swarm, or --providers.docker.swarmMode for Traefik 2.".to_owned(),
            ),
            ProxyProblem::NoSwarmProvider => return self.without_swarm_provider(),
            ProxyProblem::NoSocket if variable(self.service, "DOCKER_HOST").is_none() => (
                level_if_known,
                "volumes",
                format!("{name} has no mount for {culprit} and no other endpoint, so it gets no routes.")
                    .into(),
                format!("Add /var/run/docker.sock:{culprit}:ro to services.{name}.volumes."),
            ),
            ProxyProblem::InvalidValue => {
                (Level::Warning, "command", sentence().into(), "Correct the value.".to_owned())
            }
            _ => return None,
        };
        Some(Flaw { level, subject: problem.name(), key, text, remedy })
    }

    /// Detects `traefik:latest` with the `swarmMode` flag. Runs take it for version 2, which the nodes may still have
    /// under that tag.
    fn old_flag_with_latest(&self) -> Option<Flaw> {
        let image = &self.service.spec.task.container.image;
        let image = image.trim_start_matches("docker.io/").trim_start_matches("library/");
        let is_latest = matches!(image, "traefik" | "traefik:latest");
        let text = format!(
            "{} has the flag swarmMode of Traefik 2, which is assumed. A new pull of traefik:latest gives a later version, which exits with that flag.",
            self.name
        );
        let remedy = "Pin the image to traefik:v2.11, or write --providers.swarm.".to_owned();
        (is_latest && self.proxy.settings.reads_swarm_labels == Some(false)).then(|| Flaw {
            level: Level::Warning,
            subject: "latest",
            key: "image",
            text: text.into(),
            remedy,
        })
    }

    /// Detects a flag of Traefik 2 or 3 whose first part nearly matches a known one.
    fn misspelt_flag(&self) -> Option<Flaw> {
        let is_read = self.proxy.kind == ProxyKind::Traefik && self.proxy.settings.major > Some(1);
        let words = self.service.spec.task.container.args.iter().filter(|_| is_read);
        let mut starts = words.filter_map(|word| word.strip_prefix("--")?.split(['.', '=']).next());
        let (flag, intended) = starts.find_map(|flag| {
            Some((
                flag,
                closest(flag, &FLAG_PREFIXES).filter(|intended| !intended.eq_ignore_ascii_case(flag))?,
            ))
        })?;
        let text = format!(
            "Traefik has no flags that begin with --{flag}, and exits unless a file replaces its flags."
        );
        let level = if self.proxy.is_known { Level::Problem } else { Level::Warning };
        let remedy = format!("Write --{intended}.");
        Some(Flaw { level, subject: "flag", key: "command", text: text.into(), remedy })
    }

    /// True if the proxy asks the engine of its own node for the services, which only a manager can list.
    fn needs_manager(&self) -> bool {
        self.proxy.reviewer.needs_manager() && variable(self.service, "DOCKER_HOST").is_none()
    }

    /// Detects a Caddy that cannot reach any engine.
    fn without_socket(&self) -> Option<Flaw> {
        let mut mounts = self.service.spec.task.container.mounts.iter();
        let has_socket = mounts.any(|mount| mount.target.contains("/run") || mount.target.ends_with(".sock"));
        let text = format!(
            "{} has neither the Docker socket nor DOCKER_HOST, so it gets no routes from labels.",
            self.name
        );
        let remedy =
            format!("Add /var/run/docker.sock:/var/run/docker.sock to services.{}.volumes.", self.name);
        (self.proxy.kind == ProxyKind::Caddy && self.needs_manager() && !has_socket).then_some(Flaw {
            level: Level::Problem,
            subject: "socket",
            key: "volumes",
            text: text.into(),
            remedy,
        })
    }

    /// Detects a docker-socket-proxy that does not allow all requests of a poll.
    fn refused_by_socket_proxy(&self) -> Option<Flaw> {
        let is_socket_proxy = |service: &ServiceCreate| {
            let known = known_images::of_reference(&service.spec.task.container.image);
            known.is_some_and(|known| known.name() == "docker-socket-proxy")
        };
        if !self.layout.services.iter().any(|service| is_socket_proxy(service)) {
            return None;
        }
        let proxy_mentions = mentions::of(self.layout)
            .into_iter()
            .filter(|mention| full_name(mention.caller) == full_name(self.service));
        let (socket_proxy, _) = proxy_mentions
            .filter_map(|mention| mention.callee)
            .find(|(callee, _)| is_socket_proxy(callee))?;
        let is_off = |name: &&str| variable(socket_proxy, name).is_none_or(|value| value == "0");
        let needs: &[&str] =
            if self.proxy.reads_its_labels() { &SOCKET_PROXY_NEEDS } else { &["CONTAINERS"] };
        let missing: Vec<&str> = needs.iter().copied().filter(is_off).collect();
        let socket_proxy_name = self.layout.name(socket_proxy);
        let text = format!(
            "{socket_proxy_name} does not let {} list the {}.",
            self.name,
            list(&missing).to_lowercase()
        );
        let remedy = format!("Set {} to 1 in services.{socket_proxy_name}.environment.", list(&missing));
        // The variables may be in a file that the plan does not have.
        let mut names = commands::variables(&socket_proxy.spec.task.container).map(|(name, _)| name);
        let is_known = !names.any(|name| self.layout.is_unknown(name));
        (!missing.is_empty() && is_known).then_some(Flaw {
            level: Level::Warning,
            subject: "socket-proxy",
            key: "environment",
            text: text.into(),
            remedy,
        })
    }

    /// Detects a proxy that needs a manager, and whose constraints put it on a worker or allow that.
    fn on_worker(&self) -> Option<Flaw> {
        let requires_role = |service: &ServiceCreate, role: &str| {
            let is_for = |constraint: &Constraint| {
                !self.layout.is_unknown(constraint.value()) && asks_for_role(constraint, role)
            };
            service.spec.task.constraints().iter().any(is_for)
        };
        let has_workers = self.layout.setup.hosts.iter().any(|(_, host)| host.part == SwarmPart::Worker);
        let required_manager =
            self.old.and_then(|old| old.service).is_some_and(|old| requires_role(old, "manager"));
        let is_unconstrained = self.service.spec.task.constraints().is_empty();
        if !self.needs_manager() || requires_role(self.service, "manager") {
            return None;
        }
        let (level, verb) = if requires_role(self.service, "worker") {
            (Level::Problem, "runs")
        } else if has_workers && (required_manager || is_unconstrained && self.layout.is_whole_cluster) {
            (Level::Warning, "can run")
        } else {
            return None;
        };
        let text = format!("{} {verb} on a worker, whose engine does not list services", self.name);
        let text = claim(text, ". It has no routes there.");
        let remedy = "Write node.role == manager in deploy.placement.constraints.".to_owned();
        Some(Flaw { level, subject: "worker", key: "deploy", text, remedy })
    }

    /// Detects what the change takes from the proxy, and what services that the plan does not know may rely on.
    fn removed_features(&self) -> Option<Flaw> {
        let ProxyCheck { layout, proxy, service, .. } = self;
        let (old, old_service) = self.old.and_then(|old| Some((old, old.service?)))?;
        let mut lost = self.removed("network", &external_networks(old_service), &external_networks(service));
        if !layout.is_whole_cluster {
            lost.extend(self.removed_middlewares());
            if !old.settings.may_have_file && !proxy.settings.may_have_file {
                // Labels can rely only on the settings of a provider that has read them.
                let for_containers = self.before.for_containers(old).zip(layout.for_containers(proxy));
                let (old, new) = for_containers.filter(|_| !old.reads_its_labels()).unwrap_or((old, proxy));
                lost.extend(self.removed_settings(&old.settings, &new.settings));
            }
            if old.reads_its_labels()
                && old.settings.reads_swarm_labels == Some(true)
                && proxy.settings.reads_swarm_labels == Some(false)
            {
                lost.push(format!("the labels {}", Spelling::Swarm.key("*")));
            }
        }
        let text =
            format!("{} no longer has {}, which services of other stacks may need.", self.name, list(&lost));
        let remedy = if layout.is_whole_cluster {
            "Check those services first."
        } else {
            "A plan with a dump checks their labels."
        };
        (!lost.is_empty()).then(|| Flaw {
            level: Level::Warning,
            subject: "lost",
            key: "command",
            text: text.into(),
            remedy: remedy.to_owned(),
        })
    }

    /// `the NOUN NAME` for each name that is in `old` and not in `new`. Empty if any name is unknown.
    fn removed(&self, noun: &str, old: &[String], new: &[String]) -> Vec<String> {
        if old.iter().chain(new).any(|name| self.layout.is_unknown(name)) {
            return Vec::new();
        }
        old.iter().filter(|name| !new.contains(name)).map(|name| format!("the {noun} {name}")).collect()
    }

    /// Describes the middlewares that the labels of the proxy no longer offer to other stacks.
    fn removed_middlewares(&self) -> Vec<String> {
        let middlewares = |layout: &Layout<'_>| -> Vec<String> {
            let entries =
                layout.routed.iter().filter(|routed| full_name(routed.service) == full_name(self.service));
            entries.flat_map(|routed| &routed.declared.middlewares).map(|(name, _)| name.clone()).collect()
        };
        // A middleware that a known router used is taken to be for that router.
        let routes = self.before.routed.iter().flat_map(|routed| &routed.declared.routes);
        let used: Vec<&str> =
            routes.flat_map(|route| &route.middlewares).filter_map(|name| reach::in_labels(name)).collect();
        let offered: Vec<String> =
            middlewares(self.before).into_iter().filter(|name| !used.contains(&name.as_str())).collect();
        self.removed("middleware", &offered, &middlewares(self.layout))
    }

    /// Describes what the `old` settings of the proxy provided, and the `new` ones do not.
    #[expect(clippy::wildcard_enum_match_arm, reason = "the enum is non-exhaustive")]
    fn removed_settings(&self, old: &ProxySettings, new: &ProxySettings) -> Vec<String> {
        let mut lost = self.removed("entry point", &old.entry_points, &new.entry_points);
        lost.extend(self.removed("certificate resolver", &old.resolvers, &new.resolvers));
        lost.extend(match self.proxy.kind {
            ProxyKind::Traefik => self.removed("default network", &old.networks, &new.networks),
            // Without a list, Caddy uses all its networks.
            _ if new.networks.is_empty() => Vec::new(),
            _ if old.networks.is_empty() => {
                self.removed("ingress network", &external_networks(self.service), &new.networks)
            }
            _ => self.removed("ingress network", &old.networks, &new.networks),
        });
        let is_constrained = new.constraints.is_some() && new.constraints != old.constraints;
        // Without the provider for Swarm, only the tag shows the syntax of rules.
        let has_provider = self.proxy.reads_its_labels() && self.old.is_some_and(Proxy::reads_its_labels);
        let has_old_rules =
            |settings: &ProxySettings| !settings.has_new_rules && (has_provider || settings.major.is_some());
        let changes = [
            (new.needs_enable && !old.needs_enable, &*format!("routes without {ENABLE}")),
            (is_constrained, "routes outside its new constraints"),
            (old.has_file_provider && !new.has_file_provider, "the provider for files"),
            (new.has_new_rules && has_old_rules(old), "rules in the syntax of Traefik 2"),
            (old.has_new_rules && has_old_rules(new), "rules in the syntax of Traefik 3"),
        ];
        lost.extend(changes.iter().filter(|(is_lost, _)| *is_lost).map(|(_, feature)| (*feature).to_owned()));
        lost
    }
}

/// The networks of `service` that do not belong to its stack.
fn external_networks(service: &ServiceCreate) -> Vec<String> {
    networks(service).into_iter().filter(|network| !is_private(service, network)).map(str::to_owned).collect()
}
