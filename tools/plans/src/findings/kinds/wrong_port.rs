//! Requests go to a port of a container on which its program does not listen.
use std::collections::BTreeSet;

use sim_core::model::TransportProtocol;
use sim_core::model::command::ServiceCreate;

use crate::findings::reach::mentions::{self, Mention};
use crate::findings::reach::{self, Layout, Routed, full_name, listening};
use crate::findings::{Failing, Kind, Level, ReportedFinding, Topic};
use crate::specs::{replicas, starts_first};
use crate::words::list;

pub(crate) const KIND: Kind = Kind {
    code: "wrong-port",
    level: Level::Problem,
    topic: Topic::Reachability,
    meaning: &[
        "a label, a published port or the variable of another service names a port on which the program does not listen, \
              or the port changes on one side only, or while old tasks still get requests",
    ],
    find: |evidence| reach::in_plan(evidence, check),
};

/// The subject of a finding about requests that fail only during an update.
pub(crate) const SWITCH: &str = "switch";

pub(crate) fn check(after: &Layout<'_>, before: &Layout<'_>) -> Vec<ReportedFinding> {
    let meant = after.routed.iter().filter(|routed| routed.is_meant());
    let of_route = |routed| {
        let old = before.counterpart(routed);
        of_labels(routed, old, after).or_else(|| during_update(routed, old?, before, after))
    };
    let mut findings: Vec<ReportedFinding> = meant.filter_map(of_route).collect();
    findings.extend(after.services.iter().filter_map(|service| of_ports(service, before, after)));
    let earlier = mentions::of(before);
    let mut seen = BTreeSet::new();
    let calls = mentions::of(after);
    let distinct = calls.iter().filter(|call| seen.insert((full_name(call.caller), &call.host, call.port)));
    findings.extend(distinct.filter_map(|call| of_call(call, &earlier, before, after)));
    findings
}

/// Why a service does not listen on a port, and the port that is meant.
fn objection(service: &ServiceCreate, port: u16, layout: &Layout<'_>) -> Option<(Level, String, u16)> {
    let behind = listening::behind(service, port).filter(|target| !layout.unknown.is_port(*target));
    let known = listening::of_image(service, layout);
    let level = match &known {
        Some(ports) if ports.contains(&port) => return None,
        Some(_) => Level::Problem,
        None => Level::Warning,
    };
    if let Some(target) = behind {
        return Some((level, format!("that is its published port, and its container has {target}"), target));
    }
    let known = known?;
    let ports = list(&known.iter().map(u16::to_string).collect::<Vec<_>>());
    Some((level, format!("its image listens on {ports}"), known[0]))
}

/// The same for a port that the deployment takes from the program.
fn left(
    service: &ServiceCreate,
    old: Option<&ServiceCreate>,
    port: u16,
    layout: &Layout<'_>,
) -> Option<(Level, String, u16)> {
    let old =
        old.filter(|_| !listening::of_image(service, layout).is_some_and(|ports| ports.contains(&port)))?;
    let of_target = || {
        let was = listening::published(old).find(|own| own.target_port == port && own.published_port > 0)?;
        let now = listening::published(service)
            .find(|own| (own.published_port, own.protocol) == (was.published_port, was.protocol))?;
        let stays = listening::published(service).any(|own| own.target_port == port)
            || listening::mentions(service, port)
            || listening::is_same_program(old, service);
        (!stays).then(|| {
            (format!("the target of its published port changes to {}", now.target_port), now.target_port)
        })
    };
    let (why, meant) = listening::moved(&old.spec, &service.spec, port).or_else(of_target)?;
    (!layout.unknown.is_port(meant) && !layout.unknown.is_port(port)).then_some((Level::Warning, why, meant))
}

/// True if something shows that a service listens on a port.
fn is_confirmed(service: &ServiceCreate, port: u16, layout: &Layout<'_>) -> bool {
    listening::of_image(service, layout).is_some_and(|ports| ports.contains(&port))
        || listening::mentions(service, port)
}

fn of_labels(routed: &Routed<'_>, old: Option<&Routed<'_>>, layout: &Layout<'_>) -> Option<ReportedFinding> {
    let (service, name) = (routed.service, layout.name(routed.service));
    let numbers =
        |routed: &Routed<'_>| -> Vec<u16> { routed.used_ports().filter_map(|port| port.port).collect() };
    let (now, earlier) = (numbers(routed), old.map(numbers).unwrap_or_default());
    let settings = listening::of_settings(service);
    routed.used_ports().find_map(|declared| {
        let port = declared.port.filter(|port| !layout.unknown.is_port(*port))?;
        let of_settings = || {
            let fitted = old.is_some_and(|old| {
                listening::of_settings(old.service).iter().any(|(own, _)| earlier.contains(own))
            });
            let is_other = |(own, setting): &&(u16, &str)| {
                (fitted || *setting == "PORT") && !layout.unknown.is_port(*own)
            };
            let fits =
                settings.iter().any(|(own, _)| now.contains(own)) || is_confirmed(service, port, layout);
            let (own, setting) = settings.iter().find(is_other).filter(|_| !fits)?;
            Some((Level::Warning, format!("{setting} has {own}"), *own))
        };
        let of_change = || {
            let old = old.filter(|old| listening::is_same_program(old.service, service))?;
            let same = old.used_ports().find(|own| own.name == declared.name).and_then(|own| own.port);
            let was = same.or(earlier.first().copied().filter(|was| !now.contains(was)))?;
            let is_doubtful =
                was != port && !layout.unknown.is_port(was) && !is_confirmed(service, port, layout);
            is_doubtful.then(|| {
                (Level::Warning, format!("it was {was}, and neither its image nor its settings change"), was)
            })
        };
        let sure = objection(service, port, layout)
            .or_else(of_settings)
            .or_else(|| left(service, old.map(|old| old.service), port, layout));
        let may_be_repair = sure.is_none();
        let (level, why, meant) = sure.or_else(of_change)?;
        let text = format!("The labels send requests to port {port} of {name}, but {why}.");
        let (requests, label) = (routed.requests(), &declared.label);
        let remedy = match may_be_repair {
            true => format!(
                "{requests} get 502 on one of the two ports. If they fail now, this is the repair. If they work, write {meant} in {label}."
            ),
            false => format!("{requests} get 502 unless it listens on {port}. Otherwise write {meant} in {label}."),
        };
        let keys = ["deploy", "labels", &declared.label];
        let routes = routed.declared.routes.iter().filter(|route| {
            route.service.as_deref().and_then(reach::in_labels) == Some(&declared.name)
        });
        let finding = layout.finding(&KIND, level, service, &keys, (text, remedy));
        Some(finding.about(&format!("label {port}")).fails(Failing::at_task().on(routes)))
    })
}

/// The label and the program move to another port together. The proxy sends requests there while old tasks still run.
fn during_update(
    routed: &Routed<'_>,
    old: &Routed<'_>,
    before: &Layout<'_>,
    layout: &Layout<'_>,
) -> Option<ReportedFinding> {
    let (service, name) = (routed.service, layout.name(routed.service));
    let overlaps = replicas(&old.service.spec) != Some(1) || starts_first(&service.spec);
    // Runs show it for a program whose ports are known.
    if !overlaps
        || listening::is_same_program(old.service, service)
        || listening::of_image(old.service, before).is_some()
    {
        return None;
    }
    routed.used_ports().find_map(|declared| {
        let (port, was) = (declared.port?, old.used_ports().find(|own| own.name == declared.name)?.port?);
        if port == was || [port, was].into_iter().any(|own| layout.unknown.is_port(own)) || listening::mentions(old.service, port) {
            return None;
        }
        let text = format!("The labels send requests to port {port} of {name} at once, also to the old tasks, which had them on {was}.");
        let remedy = format!(
            "{} get 502 from those until they are replaced. The runs do not show that. To avoid it, first let {name} listen on both ports.",
            routed.requests()
        );
        let keys = ["deploy", "labels", &declared.label];
        Some(layout.finding(&KIND, Level::Warning, service, &keys, (text, remedy)).about(SWITCH))
    })
}

/// A published port that leads to another port of the same program, or to one that the program leaves, or whose two numbers are swapped.
fn of_ports(service: &ServiceCreate, before: &Layout<'_>, layout: &Layout<'_>) -> Option<ReportedFinding> {
    let old = before.service(full_name(service)).filter(|old| listening::is_same_program(old, service));
    listening::published(service).filter(|port| port.protocol == TransportProtocol::Tcp).find_map(|port| {
        let (published, target) = (port.published_port, port.target_port);
        let is_swapped = listening::behind(service, published).is_some()
            && listening::of_image(service, layout).is_some_and(|ports| ports == [published, target]);
        let same = old.and_then(|old| {
            listening::published(old)
                .find(|own| (own.published_port, own.protocol) == (published, port.protocol))
        });
        let (why, meant) = match same.map(|own| own.target_port).filter(|was| *was != target && published > 0)
        {
            _ if is_swapped => (format!("its image listens on {published}"), format!("{target}:{published}")),
            Some(was) if !layout.unknown.is_port(was) && !listening::mentions(service, target) => (
                format!("it was {was}, and neither its image nor its settings change"),
                format!("{published}:{was}"),
            ),
            Some(_) | None => {
                let (_, why, meant) = left(service, before.service(full_name(service)), target, layout)?;
                (why, format!("{published}:{meant}"))
            }
        };
        let text = format!("Port {published} leads to port {target} of {}, but {why}.", layout.name(service));
        let remedy = format!(
            "The second number is the port of the container. Unless it listens on {target}, write {meant}."
        );
        let finding =
            layout.finding(&KIND, Level::Warning, service, &["ports", &target.to_string()], (text, remedy));
        (!layout.unknown.is_port(target)).then(|| finding.about(&format!("port {target}")))
    })
}

fn of_call(
    call: &Mention<'_>,
    earlier: &[Mention<'_>],
    before: &Layout<'_>,
    layout: &Layout<'_>,
) -> Option<ReportedFinding> {
    let ((callee, _), port) = (call.callee.filter(|(_, resolves)| *resolves)?, call.port?);
    let of_change = || {
        let first = earlier.partition_point(|old| full_name(old.caller) < full_name(call.caller));
        let own = earlier[first..].iter().take_while(|old| full_name(old.caller) == full_name(call.caller));
        let ports: Vec<u16> = own
            .filter(|old| old.setting == call.setting && old.host == call.host)
            .filter_map(|old| old.port)
            .collect();
        let is_same = listening::is_same_program(before.service(full_name(callee))?, callee);
        let was = *ports
            .first()
            .filter(|_| is_same && !ports.contains(&port) && !is_confirmed(callee, port, layout))?;
        Some((Level::Warning, format!("it was {was}, and {} does not change", layout.name(callee)), was))
    };
    let (level, why, meant) = objection(callee, port, layout)
        .or_else(of_change)
        .or_else(|| left(callee, before.service(full_name(callee)), port, layout))?;
    let text = format!("{} names port {port} of {}, but {why}.", call.place(layout), layout.name(callee));
    let remedy = format!(
        "Services reach each other on the port of the container: write {meant}, unless it listens on {port}."
    );
    let finding = layout.finding(&KIND, level, call.caller, &call.keys(), (text, remedy));
    Some(finding.about(&format!("{} {port}", full_name(callee))))
}
