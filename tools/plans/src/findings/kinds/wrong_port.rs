//! Requests go to a port of a container on which its program does not listen.
use from_stack::specs::{replicas, starts_first};
use from_stack::words::list;
use sim_core::kernel::SortedSet;
use sim_core::model::TransportProtocol;
use sim_core::model::command::ServiceCreate;
use sim_core::proxy::DeclaredPort;

use crate::findings::reach::mentions::{self, Mention};
use crate::findings::reach::{self, LabelPlace, Layout, Routed, full_name, listening};
use crate::findings::{Failing, Finding, Kind, Level, Topic};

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

pub(crate) fn check(after: &Layout<'_>, before: &Layout<'_>) -> Vec<Finding> {
    let enabled = after.routed.iter().filter(|routed| routed.is_enabled());
    let of_route = |routed| {
        let old = before.counterpart(routed);
        of_labels(routed, old, after).or_else(|| during_update(routed, old?, before, after))
    };
    let mut findings: Vec<Finding> = enabled.filter_map(of_route).collect();
    findings.extend(after.services.iter().filter_map(|service| of_ports(service, before, after)));
    let earlier = mentions::of(before);
    let mut checked = SortedSet::new();
    let calls = mentions::of(after);
    let distinct =
        calls.iter().filter(|call| checked.insert((full_name(call.caller), &call.host, call.port)));
    findings.extend(distinct.filter_map(|call| of_call(call, &earlier, before, after)));
    findings
}

/// Evidence that a program does not listen on the port to which requests go.
struct Mismatch {
    level: Level,
    /// A clause that follows "but": `its image listens on 80`.
    reason: String,
    /// The port that is probably right.
    intended: u16,
}

impl Mismatch {
    fn warning(reason: String, intended: u16) -> Self {
        Mismatch { level: Level::Warning, reason, intended }
    }
}

/// Detects a `port` that is only the published port of `service`, or that its image is known not to listen on.
fn not_listening(service: &ServiceCreate, port: u16, layout: &Layout<'_>) -> Option<Mismatch> {
    let mapped_target =
        listening::mapped_target(service, port).filter(|target| !layout.unknown.is_port(*target));
    let image_ports = listening::of_image(service, layout);
    let level = match &image_ports {
        Some(ports) if ports.contains(&port) => return None,
        Some(_) => Level::Problem,
        None => Level::Warning,
    };
    if let Some(target) = mapped_target {
        let reason = format!("that is its published port, and its container has {target}");
        return Some(Mismatch { level, reason, intended: target });
    }
    let image_ports = image_ports?;
    let ports = list(&image_ports.iter().map(u16::to_string).collect::<Vec<_>>());
    Some(Mismatch { level, reason: format!("its image listens on {ports}"), intended: image_ports[0] })
}

/// Detects a `port` that the program leaves with this deployment, as a changed setting or target port shows.
fn moved_away(
    service: &ServiceCreate,
    old: Option<&ServiceCreate>,
    port: u16,
    layout: &Layout<'_>,
) -> Option<Mismatch> {
    let old =
        old.filter(|_| !listening::of_image(service, layout).is_some_and(|ports| ports.contains(&port)))?;
    let of_target = || {
        let old_mapping = listening::published(old)
            .find(|mapping| mapping.target_port == port && mapping.published_port > 0)?;
        let new_mapping = listening::published(service).find(|mapping| {
            (mapping.published_port, mapping.protocol) == (old_mapping.published_port, old_mapping.protocol)
        })?;
        let stays = listening::published(service).any(|mapping| mapping.target_port == port)
            || listening::mentions(service, port)
            || listening::is_same_program(old, service);
        (!stays).then(|| {
            (
                format!("the target of its published port changes to {}", new_mapping.target_port),
                new_mapping.target_port,
            )
        })
    };
    let (reason, intended) = listening::moved(&old.spec, &service.spec, port).or_else(of_target)?;
    (!layout.unknown.is_port(intended) && !layout.unknown.is_port(port))
        .then(|| Mismatch::warning(reason, intended))
}

/// True if something shows that a service listens on a port.
fn is_confirmed(service: &ServiceCreate, port: u16, layout: &Layout<'_>) -> bool {
    listening::of_image(service, layout).is_some_and(|ports| ports.contains(&port))
        || listening::mentions(service, port)
}

/// Reports the first port label of `routed` that seems wrong. `old` has the labels before the change.
fn of_labels(routed: &Routed<'_>, old: Option<&Routed<'_>>, layout: &Layout<'_>) -> Option<Finding> {
    routed.used_ports().find_map(|declared| of_label(declared, routed, old, layout))
}

/// Reports the port label `declared` if the program does not seem to listen there.
fn of_label(
    declared: &DeclaredPort,
    routed: &Routed<'_>,
    old: Option<&Routed<'_>>,
    layout: &Layout<'_>,
) -> Option<Finding> {
    let service = routed.service;
    let name = layout.name(routed.service);
    let port = declared.port.filter(|port| !layout.unknown.is_port(*port))?;
    let evidence = not_listening(service, port, layout)
        .or_else(|| contradicted_by_settings(routed, old, port, layout))
        .or_else(|| moved_away(service, old.map(|old| old.service), port, layout));
    let may_be_repair = evidence.is_none();
    let Mismatch { level, reason, intended } =
        evidence.or_else(|| only_label_changed(routed, old?, declared, layout))?;
    let text = format!("The labels send requests to port {port} of {name}, but {reason}.");
    let requests = routed.requests();
    let label = &declared.label;
    let remedy = match may_be_repair {
        true => format!(
            "{requests} get 502 on one of the two ports. If they fail now, this is the repair. If they work, write {intended} in {label}."
        ),
        false => {
            format!("{requests} get 502 unless it listens on {port}. Otherwise write {intended} in {label}.")
        }
    };
    let keys = routed.place.keys(&declared.label);
    let routes = routed
        .declared
        .routes
        .iter()
        .filter(|route| route.service.as_deref().and_then(reach::in_labels) == Some(&declared.name));
    let finding = layout.finding(&KIND, level, service, &keys, (text, remedy));
    Some(finding.about(&format!("label {port}")).fails(Failing::at_task().on(routes)))
}

/// The numbers of the ports to which the routes of a service lead.
fn routed_ports(routed: &Routed<'_>) -> Vec<u16> {
    routed.used_ports().filter_map(|declared| declared.port).collect()
}

/// Detects settings that give the program another port than any label has. Only `PORT` counts, unless the settings and
/// the labels matched before the change.
fn contradicted_by_settings(
    routed: &Routed<'_>,
    old: Option<&Routed<'_>>,
    port: u16,
    layout: &Layout<'_>,
) -> Option<Mismatch> {
    let settings_match_labels = |routed: &Routed<'_>| {
        let label_ports = routed_ports(routed);
        listening::of_settings(routed.service).iter().any(|(number, _)| label_ports.contains(number))
    };
    if settings_match_labels(routed) || is_confirmed(routed.service, port, layout) {
        return None;
    }
    let matched_before = old.is_some_and(settings_match_labels);
    let (number, setting) =
        listening::of_settings(routed.service).into_iter().find(|(number, setting)| {
            (matched_before || *setting == "PORT") && !layout.unknown.is_port(*number)
        })?;
    Some(Mismatch::warning(format!("{setting} has {number}"), number))
}

/// Detects a port label that changes while the image and the settings of the program stay the same.
fn only_label_changed(
    routed: &Routed<'_>,
    old: &Routed<'_>,
    declared: &DeclaredPort,
    layout: &Layout<'_>,
) -> Option<Mismatch> {
    let port = declared.port?;
    if !listening::is_same_program(old.service, routed.service) {
        return None;
    }
    let port_of_same_label =
        old.used_ports().find(|label| label.name == declared.name).and_then(|label| label.port);
    let dropped_port =
        routed_ports(old).first().copied().filter(|old_port| !routed_ports(routed).contains(old_port));
    let old_port = port_of_same_label.or(dropped_port)?;
    if old_port == port || layout.unknown.is_port(old_port) || is_confirmed(routed.service, port, layout) {
        return None;
    }
    Some(Mismatch::warning(
        format!("it was {old_port}, and neither its image nor its settings change"),
        old_port,
    ))
}

/// The label and the program move to another port together. The proxy sends requests there while old tasks still run.
fn during_update(
    routed: &Routed<'_>,
    old: &Routed<'_>,
    before: &Layout<'_>,
    layout: &Layout<'_>,
) -> Option<Finding> {
    let service = routed.service;
    let name = layout.name(routed.service);
    let overlaps = replicas(&old.service.spec) != Some(1) || starts_first(&service.spec);
    // Runs show it for a program whose ports are known. An old container keeps its old labels.
    if !overlaps
        || routed.place == LabelPlace::Containers
        || listening::is_same_program(old.service, service)
        || listening::of_image(old.service, before).is_some()
    {
        return None;
    }
    let (declared, port, old_port) = routed.used_ports().find_map(|declared| {
        let port = declared.port?;
        let old_port = old.used_ports().find(|label| label.name == declared.name)?.port?;
        let is_unknown = layout.unknown.is_port(port) || layout.unknown.is_port(old_port);
        let switches = port != old_port && !is_unknown && !listening::mentions(old.service, port);
        switches.then_some((declared, port, old_port))
    })?;
    let text = format!(
        "The labels send requests to port {port} of {name} at once, also to the old tasks, which had them on {old_port}."
    );
    let remedy = format!(
        "{} get 502 from those until they are replaced. The runs do not show that. To avoid it, first let {name} listen on both ports.",
        routed.requests()
    );
    let keys = ["deploy", "labels", &declared.label];
    Some(layout.finding(&KIND, Level::Warning, service, &keys, (text, remedy)).about(SWITCH))
}

/// Reports a published port whose two numbers are swapped, whose target changes although the program does not, or
/// whose target the program leaves.
fn of_ports(service: &ServiceCreate, before: &Layout<'_>, layout: &Layout<'_>) -> Option<Finding> {
    let old = before.service(full_name(service)).filter(|old| listening::is_same_program(old, service));
    listening::published(service).filter(|port| port.protocol == TransportProtocol::Tcp).find_map(|port| {
        let published = port.published_port;
        let target = port.target_port;
        let other_ports = listening::of_image(service, layout).filter(|ports| !ports.contains(&target));
        let old_mapping = old.and_then(|old| {
            listening::published(old)
                .find(|mapping| (mapping.published_port, mapping.protocol) == (published, port.protocol))
        });
        let (reason, intended) = match old_mapping
            .map(|mapping| mapping.target_port)
            .filter(|old_port| *old_port != target && published > 0)
        {
            _ if other_ports.as_ref().is_some_and(|ports| *ports == [published]) => {
                (format!("its image listens on {published}"), format!("{target}:{published}"))
            }
            Some(old_port) if !layout.unknown.is_port(old_port) && !listening::mentions(service, target) => (
                format!("it was {old_port}, and neither its image nor its settings change"),
                format!("{published}:{old_port}"),
            ),
            Some(_) | None => {
                let Mismatch { reason, intended, .. } = match other_ports {
                    Some(_) => not_listening(service, target, layout)?,
                    None => moved_away(service, before.service(full_name(service)), target, layout)?,
                };
                (reason, format!("{published}:{intended}"))
            }
        };
        let text =
            format!("Port {published} leads to port {target} of {}, but {reason}.", layout.name(service));
        let remedy = format!(
            "The second number is the port of the container. Unless it listens on {target}, write {intended}."
        );
        let finding =
            layout.finding(&KIND, Level::Warning, service, &["ports", &target.to_string()], (text, remedy));
        (!layout.unknown.is_port(target)).then(|| finding.about(&format!("port {target}")))
    })
}

/// Reports a call to a port on which the callee does not seem to listen. `earlier` has the mentions before the
/// change, sorted by caller.
fn of_call(
    call: &Mention<'_>,
    earlier: &[Mention<'_>],
    before: &Layout<'_>,
    layout: &Layout<'_>,
) -> Option<Finding> {
    let (callee, _) = call.callee.filter(|(_, resolves)| *resolves)?;
    let port = call.port?;
    let of_change = || {
        let first = earlier.partition_point(|old| full_name(old.caller) < full_name(call.caller));
        let of_caller =
            earlier[first..].iter().take_while(|old| full_name(old.caller) == full_name(call.caller));
        let ports: Vec<u16> = of_caller
            .filter(|old| old.setting == call.setting && old.host == call.host)
            .filter_map(|old| old.port)
            .collect();
        let is_same = listening::is_same_program(before.service(full_name(callee))?, callee);
        let old_port = *ports
            .first()
            .filter(|_| is_same && !ports.contains(&port) && !is_confirmed(callee, port, layout))?;
        Some(Mismatch::warning(
            format!("it was {old_port}, and {} does not change", layout.name(callee)),
            old_port,
        ))
    };
    let Mismatch { level, reason, intended } = not_listening(callee, port, layout)
        .or_else(of_change)
        .or_else(|| moved_away(callee, before.service(full_name(callee)), port, layout))?;
    let text = format!("{} names port {port} of {}, but {reason}.", call.place(layout), layout.name(callee));
    let remedy = format!(
        "Services reach each other on the port of the container: write {intended}, unless it listens on {port}."
    );
    let finding =
        call.doubt_if_shared(layout.finding(&KIND, level, call.caller, &call.keys(), (text, remedy)), layout);
    Some(finding.about(&format!("{} {port}", full_name(callee))))
}
