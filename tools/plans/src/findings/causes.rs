//! The causes of findings, in the terms of the stack file.
use from_stack::inputs::assumed::proxy_name;
use from_stack::specs::{check_always_passes, has_check};
use from_stack::trial::exits::{UnseenKill, profiles, time_to_hang};
use from_stack::trial::{
    Action, Blockage, Cause, ENTRY_CHECK, End, NodeReason, Runs, ServiceOutcome, ServicePlan, WayOutcome,
};
use from_stack::words::{key, list, memory, obstacle_name, plain, span, time_spent, variable_name};
use reports::proxy_sentence;
use scenarios::sites::{Route, Way};
use sim_core::kernel::SimDuration;
use sim_core::model::obstacle::{Obstacle, ObstacleKind};
use sim_core::model::{
    Failure, HostId, OomKill, OomScope, ProxyProblem, PublishMode, ServiceMode, ServiceSpec, UpdateOrder,
    UpdateState,
};

/// Why docker shows no error for tasks that fail their health check.
pub(crate) const UNHEALTHY: &str =
    "Swarm stops an unhealthy task. Its program then exits with code 0, so docker lists it as complete.";

/// Sentences that explain why the users of `service` get no answer in the run with `outcome`.
pub(super) fn of_outage(runs: &Runs<'_>, service: &ServicePlan, outcome: &ServiceOutcome) -> Vec<String> {
    let Some(after) = &outcome.after else { return Vec::new() };
    let mut reasons = Vec::from_iter(of_all_tasks_stopping(service, after));
    reasons.extend(wait_for_check(runs, outcome).map(|wait| {
        format!(
            "A new task counts as running only after its first health check, which comes after {} (healthcheck.interval).",
            span(wait)
        )
    }));
    if outcome.requests.is_none() {
        let idle = || of_idle_program(runs, outcome).filter(|_| outcome.not_listening.is_some());
        reasons.extend(of_transient_exits(outcome).or_else(idle));
    }
    reasons.extend(of_loss(runs, service, outcome));
    reasons.extend(of_downtime(outcome));
    reasons
}

/// A sentence about where the downtime of a deployment that succeeds went, if several obstacles have a share in it.
fn of_downtime(outcome: &ServiceOutcome) -> Option<String> {
    let long_parts = outcome.breakdown.parts.iter().filter(|part| part.time.as_secs() > 0).count();
    (outcome.end == End::Converged && long_parts > 1)
        .then(|| format!("Downtime in the worst run: {}.", time_spent(&outcome.breakdown)))
}

/// A sentence about why all old tasks stop before a new one starts, if the deployment of the spec `after` does that.
fn of_all_tasks_stopping(service: &ServicePlan, after: &ServiceSpec) -> Option<String> {
    let update = after.update.unwrap_or_default();
    let changes = |start: &str| service.fields.iter().any(|field| field.path.starts_with(start));
    let replaces = service.fields.iter().any(|field| field.replaces_tasks);
    let is_moved = !replaces && changes("deploy.placement");
    let old_task_count = service.before();
    let stops_first = (replaces || is_moved) && update.order == UpdateOrder::StopFirst;
    if service.action == Action::Create {
        Some(format!(
            "Docker removes the service that answered before, and only then creates {}.",
            service.name
        ))
    } else if is_moved && after.mode == ServiceMode::Global {
        Some(
            "Its tasks no longer fit their nodes. They stop at once: update_config does not apply."
                .to_owned(),
        )
    } else if stops_first && old_task_count == 1 {
        let why = if is_moved { " no longer fits its node, and" } else { "" };
        Some(format!("Its only task{why} stops before the new one starts."))
    } else if stops_first && (update.parallelism == 0 || update.parallelism >= old_task_count) {
        Some(format!(
            "All its tasks stop before new ones start (update_config.parallelism: {}).",
            update.parallelism
        ))
    } else {
        None
    }
}

/// A sentence about new tasks that have exited for lack of a dependency, in a deployment that succeeds nevertheless.
fn of_transient_exits(outcome: &ServiceOutcome) -> Option<String> {
    let need = outcome
        .missing_need
        .as_ref()
        .filter(|_| outcome.end == End::Converged && outcome.not_serving == 0)?;
    Some(format!(
        "Its program needs {}, so its tasks exit and are restarted until that answers.",
        plain(need)
    ))
}

/// A sentence about why a running task does not serve: its program hangs, waits for a dependency, or starts slowly.
pub(super) fn of_idle_program(runs: &Runs<'_>, outcome: &ServiceOutcome) -> Option<String> {
    let setup = &runs.prepared.setup;
    let image = &outcome.after.as_ref()?.task.container.image;
    let needs: Vec<String> =
        setup.needs_of(image).start.iter().map(|start_need| plain(&start_need.need.to_string())).collect();
    let time = profiles(setup, image).map(|profile| profile.server.listens_after).max()?;
    Some(of_hang(runs, outcome).unwrap_or_else(|| match needs.is_empty() {
        true => format!("Its program listens {} after it starts.", span(time)),
        false => format!("Its program needs {} before it listens.", list(&needs)),
    }))
}

/// A sentence about when and where the program hangs. `None` if none hangs at the end of the run.
fn of_hang(runs: &Runs<'_>, outcome: &ServiceOutcome) -> Option<String> {
    let setup = &runs.prepared.setup;
    let spec = outcome.after.as_ref().filter(|_| outcome.not_serving > 0)?;
    let time = span(time_to_hang(setup, spec)?);
    let hangs =
        |host: HostId| setup.images.profile(&spec.task.container.image, host).server.hangs_after.is_some();
    let nodes: Vec<String> =
        setup.hosts.iter().filter(|(id, _)| hangs(*id)).map(|(_, host)| plain(&host.name)).collect();
    let place =
        if nodes.len() < setup.hosts.ids().count() { format!(" on {}", list(&nodes)) } else { String::new() };
    Some(format!("Its program hangs{place} {time} after it starts, and Swarm does not replace it."))
}

/// The interval of a health check, if waiting for the first one is most of the time without a task.
fn wait_for_check(runs: &Runs<'_>, outcome: &ServiceOutcome) -> Option<SimDuration> {
    const DEFAULT_INTERVAL: SimDuration = SimDuration::from_secs(30);
    let container = &outcome.after.as_ref().filter(|_| outcome.end == End::Converged)?.task.container;
    let image = runs.prepared.setup.images.profile(&container.image, HostId(0));
    let checks = || container.health.iter().chain(&image.health.check);
    // In a start period, checks have another interval.
    let has_start_period = checks().any(|check| check.start_period.is_some_and(|period| !period.is_zero()));
    let interval = checks().find_map(|check| check.interval.filter(|interval| !interval.is_zero()));
    let interval = interval.unwrap_or(DEFAULT_INTERVAL);
    let for_check = outcome.breakdown.time_of(ObstacleKind::HealthCheck);
    let down = outcome.down?.length;
    (!for_check.is_zero() && !has_start_period && interval <= down && down < interval.times(2))
        .then_some(interval)
}

/// What ends an outage, in a few words: `until a new task runs`.
pub(super) fn until(runs: &Runs<'_>, outcome: &ServiceOutcome) -> Option<String> {
    if let Some(wait) = wait_for_check(runs, outcome) {
        return Some(format!("until the first health check, after {}", span(wait)));
    }
    let way = outcome.worst_way();
    let route = way.and_then(|way| way.source.route()).filter(|route| !route.poll.is_zero());
    let is_unasked =
        outcome.after.as_ref().is_some_and(|spec| check_always_passes(&runs.prepared.setup, spec));
    let remark = if is_unasked { ", which its health check does not wait for" } else { "" };
    let until_it_listens = Some(format!("until the new task listens{remark}"));
    match (way.and_then(|way| way.causes.first()), route) {
        (Some(Cause::StillListed | Cause::NotListed), Some(route)) => {
            Some(format!("until {}'s next poll", proxy_name(route.kind)))
        }
        (Some(Cause::Other(Failure::NotListening)), _) => until_it_listens,
        (None, _) if outcome.not_listening.is_some() => until_it_listens,
        _ => outcome.down.map(|_| "until a new task runs".to_owned()),
    }
}

/// Sentences that explain which requests to `service` fail, and why.
pub(super) fn of_loss(runs: &Runs<'_>, service: &ServicePlan, outcome: &ServiceOutcome) -> Vec<String> {
    let Some(way) = outcome.worst_way() else { return Vec::new() };
    let stack = &runs.prepared.deploy.stack;
    let mut reasons = Vec::new();
    let failing = || outcome.ways.iter().filter(|way| way.counts() && way.loss.lost > 0);
    if let Some(routed) = std::iter::once(way).chain(failing()).find(|way| way.source.route().is_some()) {
        reasons.push(format!("Route: {}.", routed.source.path(stack)));
        reasons.extend(
            routed.source.route().map(|route| at_proxy(stack, service, route, routed)).unwrap_or_default(),
        );
    }
    reasons.extend(before_it_listens(runs, outcome, way));
    reasons.extend(of_transient_exits(outcome).filter(|_| outcome.requests.is_some()));
    reasons.extend(of_idle_program(runs, outcome).filter(|_| outcome.not_serving > 0));
    let mut callers: Vec<String> = Vec::new();
    for way in failing() {
        if let Way::Call(call) = &way.source.way {
            let caller = key(stack, &call.caller);
            callers.push(match call.variable.as_str() {
                "" => plain(caller),
                variable => plain(&format!("{caller} ({})", variable_name(variable))),
            });
        }
    }
    if !callers.is_empty() {
        reasons.push(format!("The assumed calls to {} from {} fail.", service.name, list(&callers)));
    }
    let ports = outcome.after.iter().flat_map(|spec| &spec.endpoint).flat_map(|endpoint| &endpoint.ports);
    if matches!(way.source.way, Way::Port(_))
        && ports.into_iter().any(|port| port.publish_mode == PublishMode::Host)
    {
        reasons.push("A port in host mode answers on the nodes of running tasks only.".to_owned());
        if runs.prepared.sites.follows_tasks(PublishMode::Host) {
            let every = span(ENTRY_CHECK.every);
            reasons.push(format!("The load balancer is assumed to check each node every {every}."));
        }
    }
    reasons
}

/// Sentences that explain how the proxy of `route` contributes to the failed requests of `way`.
fn at_proxy(stack: &str, service: &ServicePlan, route: &Route, way: &WayOutcome) -> Vec<String> {
    let proxy = plain(if route.is_assumed { proxy_name(route.kind) } else { key(stack, &route.proxy) });
    let poll = span(route.poll);
    let mut reasons = Vec::new();
    if route.poll.is_zero() {
        reasons.push(format!("{proxy} lists the tasks only once, at its start."));
    } else if way.causes.contains(&Cause::StillListed) {
        reasons
            .push(format!("{proxy} sends requests to a stopped task until its next poll, for up to {poll}."));
    }
    // While no task runs, there is none to find.
    let is_late = way.causes.contains(&Cause::NotListed) && !way.loss.is_lasting;
    if is_late && !route.poll.is_zero() {
        reasons.push(format!(
            "If a poll finds no running task, {proxy} has no route until the next one, {poll} later."
        ));
    }
    for cause in &way.causes {
        if let Cause::Proxy(problem) = *cause
            && problem != ProxyProblem::NoRoute
        {
            let sentence = proxy_sentence(problem, &proxy, Some(&service.name), "");
            reasons.push(format!("Meanwhile, {sentence}{}", if sentence.ends_with('?') { "" } else { "." }));
        }
    }
    reasons
}

/// A sentence about a new task that got requests before its program listened. `None` if none did.
fn before_it_listens(runs: &Runs<'_>, outcome: &ServiceOutcome, way: &WayOutcome) -> Option<String> {
    let spec = outcome.after.as_ref()?;
    let container = &spec.task.container;
    let image = runs.prepared.setup.images.profile(&container.image, HostId(0));
    let cannot_start = outcome.data.iter().any(|(note, _)| note.fact.event.ends_the_program());
    let is_checked = has_check(&runs.prepared.setup, spec);
    let listens_after = image.server.listens_after;
    if !way.causes.contains(&Cause::Other(Failure::NotListening)) || cannot_start || listens_after.is_zero() {
        return None;
    }
    let assumed = if runs.prepared.known_images.contains(&container.image) { " (assumed)" } else { "" };
    let time = format!("{}{assumed}", span(listens_after));
    Some(match (is_checked, way.source.route()) {
        (true, _) if check_always_passes(&runs.prepared.setup, spec) => format!(
            "The health check does not ask the program, so the new task passes it before it listens, which takes {time}."
        ),
        (true, _) => format!("The new task passes its health check before it listens, which takes {time}."),
        (false, Some(_)) => {
            format!("Without a health check the new one gets requests up to {time} before it listens.")
        }
        (false, None) => {
            format!("Without a health check the new one gets requests {time} before it listens.")
        }
    })
}

/// Why a service does not get all its tasks.
pub(super) fn of_blockage(blockage: &Blockage, outcome: &ServiceOutcome) -> String {
    let order = outcome.after.as_ref().map(|spec| spec.update.unwrap_or_default().order);
    let starts_first =
        outcome.update == Some(UpdateState::Updating) && order == Some(UpdateOrder::StartFirst);
    let reserves = outcome
        .before
        .iter()
        .filter_map(|spec| spec.task.resources.as_ref()?.reservations.as_ref())
        .any(|reservations| *reservations != Default::default());
    let is_occupied_by_old_task = |node: &NodeReason| {
        ["host ports", "max replicas"].contains(&node.filter) || node.filter == "resources" && reserves
    };
    if let Some(error) = &blockage.error
        && blockage.obstacle != Some(Obstacle::NoAddress)
    {
        return docker_says(error);
    }
    let reason = match blockage.obstacle {
        _ if starts_first && blockage.nodes.iter().any(is_occupied_by_old_task) => {
            "Each new task starts before an old one stops (start-first), and no node can take one more:"
        }
        _ if !blockage.nodes.is_empty() => "No node can take the next task:",
        _ if blockage.is_dropped() => {
            "A node is free, but the scheduler drops a pending task when its service is updated. `docker service update --force` replaces it."
        }
        Some(Obstacle::NoAddress) => {
            "The next task cannot start: a network has no free address, or a port is taken."
        }
        Some(Obstacle::NodeUnavailable { .. } | Obstacle::StrandedJob { .. }) => {
            "It waits for a task on a node that is down."
        }
        Some(Obstacle::HealthCheck | Obstacle::Unhealthy { .. }) => "Its tasks do not become healthy.",
        Some(obstacle) => return format!("The obstacle at the end of the run: {}.", obstacle_name(obstacle)),
        None => "No task waits for anything at the end of the run.",
    };
    reason.to_owned()
}

/// A sentence that explains an out-of-memory kill (exit code 137). `is_assumed` is true if the size of the nodes is
/// assumed.
pub(crate) fn of_kill(kill: OomKill, is_assumed: bool) -> String {
    let size = memory(i64::try_from(kill.available_bytes).unwrap_or(i64::MAX));
    let assumed = if is_assumed { " (assumed)" } else { "" };
    match kill.scope == OomScope::Host {
        true => format!("The kernel kills a task when its node runs out of its {size} of memory{assumed}."),
        false => format!("The kernel kills a task at its memory limit of {size}."),
    }
}

/// Sentences about an out-of-memory kill in the service `name` that is calculated, and that no run shows.
pub(crate) fn of_unseen_kill(name: &str, kill: UnseenKill) -> String {
    let (victim, rest) =
        if kill.is_child { ("a child process", "; the task stays Running") } else { ("each task", "") };
    let age = span(kill.age);
    let size = memory(kill.bytes);
    let when = match kill.is_at_limit {
        true => format!("at its memory limit of {size}"),
        false => format!("assuming that it has a node of {size} to itself"),
    };
    format!(
        "The kernel kills {victim} of {name} after {age}, {when}{rest}. This is calculated from --images."
    )
}

/// Quotes the error of a task.
pub(super) fn docker_says(error: &str) -> String {
    format!("Docker says: {}.", plain(error.trim_end_matches('.')))
}
