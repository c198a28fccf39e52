//! Sorts the replicas that are in trouble by their root causes.
use std::time::Duration;

use dumps::errors::ErrorClass;
use dumps::history::{Condition, ServiceHistory, TaskRecord, is_away};
use dumps::objects::{availability, is_active};
use from_stack::words::list;
use scenarios::Cluster;
use sim_core::kernel::SortedMap;
use sim_core::model::initial_state::FailureScope;
use sim_core::model::obstacle::{ObstacleKind, PlacementFilter};
use sim_core::model::{Availability, TaskState};

use super::kinds::{add_other_reasons, of_error};
use super::nearest::{self, Nearest};
use super::{
    constraints, exits, filters, hosts, jobs, mounts, ports, pulls, restarts, rollback, ruled_out, starts,
    stuck, subnets, updates,
};
use crate::doctor::case::{Case, DAY, wanted};
use crate::doctor::commands::words;
use crate::doctor::draft::{Draft, Kind};
use crate::doctor::group::{Group, Member, image, registry};
use crate::doctor::{Cause, whole_errors};
use crate::findings::Level;

/// A command that ends with code 0 and comes back less often is taken to do periodic work.
const PERIOD_MIN: Duration = Duration::from_secs(30);

/// The rows, and the services that only wait for a node that is Down.
pub(super) fn find<'c, 'a>(case: &'c Case<'a>) -> (Vec<Draft>, Vec<&'c ServiceHistory<'a>>) {
    let cluster = case.copy.as_ref().map(|copy| copy.base.fork());
    let mut groups = SortedMap::new();
    let mut waiting = Vec::new();
    let mut refusals = None;
    let members = case
        .services
        .iter()
        .flat_map(|service| service.replicas.iter().map(move |replica| (service, replica)));
    for member in members.filter(|member| is_in_trouble(case, *member)) {
        let (service, replica) = member;
        let nearest = cluster.as_ref().filter(|_| is_pending(replica.witness())).and_then(|cluster| {
            nearest::of(case, member, cluster, refusals.get_or_insert_with(|| nearest::refusals(cluster)))
        });
        if nearest.as_ref().is_some_and(|nearest| {
            nearest.filter == Some(PlacementFilter::Ready)
                && case.node(&nearest.node).is_some_and(|node| is_away(node) && is_active(node))
        }) {
            waiting.push(service);
            continue;
        }
        let (kind, root) = root_cause(case, member, nearest.as_ref());
        let (_, _, group) =
            groups.entry((kind.code, root)).or_insert((kind, nearest, Group { case, members: Vec::new() }));
        group.members.push(member);
    }

    let mut drafts: Vec<_> = groups
        .values()
        .map(|(kind, nearest, group)| draft(kind, group, nearest.as_ref(), cluster.as_ref()))
        .collect();

    // A global service that no node is meant for has no replica that could be in trouble.
    for service in case.services.iter().filter(|service| {
        service.is_per_node() && !service.is_job() && !service.tasks().any(TaskRecord::is_live)
    }) {
        drafts
            .extend(cluster.as_ref().and_then(|cluster| without_nodes(case, service, cluster, &mut waiting)));
    }

    // A loop with long periods shows only in the history of a service that looks well now.
    let is_diagnosed =
        |name: &str| drafts.iter().any(|draft| draft.row.services.iter().any(|service| service == name));
    let slow: Vec<_> = case
        .services
        .iter()
        .filter(|service| !is_diagnosed(service.name()))
        .filter_map(|service| exits::slow_loop(case, service))
        .collect();
    drafts.extend(slow);
    waiting.dedup_by_key(|service| service.name());
    (drafts, waiting)
}

fn is_pending(task: &TaskRecord<'_>) -> bool {
    task.state == TaskState::Pending && task.is_live()
}

/// True if a replica needs a diagnosis. Periodic work, finished jobs, reboots and surplus slots do not.
fn is_in_trouble<'a>(case: &Case<'a>, (service, replica): Member<'_, 'a>) -> bool {
    let task = replica.witness();
    let has_completed = task.state == TaskState::Complete;
    match replica.condition {
        Condition::Running => false,
        Condition::Starting => restarts::is_delayed(case, (service, replica)),
        Condition::Unschedulable => !is_on_unmeant_node(service, task),
        Condition::Stuck | Condition::Stranded => true,
        Condition::Looping if replica.may_have_rebooted() => false,
        Condition::Looping => !(has_completed && is_meant_to_repeat(case, service, task)),
        Condition::Ended => {
            is_wanted(case, service, task) && !(has_completed && is_meant_to_end(case, service, task))
        }
    }
}

/// A global service has a pending task on each node that it is not meant for. That is no trouble while it runs elsewhere.
fn is_on_unmeant_node(service: &ServiceHistory<'_>, task: &TaskRecord<'_>) -> bool {
    let is_excluded = matches!(task.class(), Some(ErrorClass::Platform | ErrorClass::Constraints));
    let runs_elsewhere = service.tasks().any(TaskRecord::runs);
    service.is_per_node() && is_excluded && runs_elsewhere && !service.is_updating()
}

/// True if the service still asks for the replica whose last task this is.
fn is_wanted<'a>(case: &Case<'a>, service: &ServiceHistory<'a>, task: &TaskRecord<'a>) -> bool {
    let was_shut_down = task.state == TaskState::Shutdown;
    if service.is_per_node() {
        let node = &task.task.node_id;
        let has_left_node =
            task.is_on_lost_node || was_shut_down || task.class() == Some(ErrorClass::Evicted);
        let is_allowed = || case.allows(service.name(), node) != Some(false);
        return !has_left_node && is_allowed() && case.node(node).is_none_or(is_active);
    }

    // A scale-down leaves slots that have ended. They are surplus if the others make up the number.
    let others = service.replicas.iter().filter(|sibling| sibling.condition != Condition::Ended);
    match wanted(service) {
        Some(count) => count > others.count() as u64,
        None => !was_shut_down,
    }
}

/// True if tasks that exit with code 0 and start again do so on purpose, as a substitute for cron.
fn is_meant_to_repeat<'a>(case: &Case<'a>, service: &ServiceHistory<'a>, task: &TaskRecord<'a>) -> bool {
    // Pasted output shows neither commands nor restart delays, so nothing in it excuses an exit.
    let shows_spec = case.pasted.is_none();
    service.is_job() || shows_spec && !case.is_server(service) && is_periodic(task)
}

/// True if a task that has exited with code 0, and has no successor, has simply done its work.
fn is_meant_to_end<'a>(case: &Case<'a>, service: &ServiceHistory<'a>, task: &TaskRecord<'a>) -> bool {
    if case.is_server(service) {
        return false;
    }

    // What has run for more than a day, or as one of a pool, was a worker that should have gone on.
    let shows_spec = case.pasted.is_none();
    let looks_like_worker = task.took > DAY || is_pool(service);
    service.is_job() || shows_spec && !looks_like_worker
}

/// True for several replicas that are restarted after a failure. A task that is to run once rarely has such siblings.
fn is_pool(service: &ServiceHistory<'_>) -> bool {
    let policy = service.service.spec.task_template.restart_policy.as_ref();
    wanted(service) > Some(1) && policy.is_some_and(|policy| policy.condition == "on-failure")
}

/// True if a completed task looks like periodic work: it has a long restart delay, or a command that takes long.
fn is_periodic(task: &TaskRecord<'_>) -> bool {
    let container = &task.task.spec.container_spec;
    task.restart_delay() >= PERIOD_MIN
        || task.took >= PERIOD_MIN && container.command.len() + container.args.len() > 0
}

/// The kind of trouble of a replica, and what it has in common with those of the same root cause.
fn root_cause<'a>(
    case: &Case<'a>,
    (service, replica): Member<'_, 'a>,
    nearest: Option<&Nearest>,
) -> (&'static Kind, String) {
    let task = replica.witness();
    let service_name = service.name().to_owned();
    if replica.condition == Condition::Stranded {
        return (&jobs::STRANDED, service_name);
    }
    if is_pending(task) && constraints::exclude_all(case, service) {
        return (
            &filters::CONSTRAINTS,
            format!("{:?} {:?}", constraints::written(service), case.data_nodes(service)),
        );
    }
    let class = pulls::class_of(case, task)
        .filter(|class| *class >= ErrorClass::Resources && *class != ErrorClass::ManagerUnreachable);
    if (task.state == TaskState::New || class == Some(ErrorClass::NoAddress))
        && let Some((network, _)) = subnets::full(case, service)
    {
        return (&subnets::KIND, network.id.clone());
    }
    if replica.condition == Condition::Stuck && case.full_disk(&task.task.node_id).is_some() {
        return (&hosts::DISK, task.task.node_id.clone());
    }
    let shows_more = case.pasted.is_some() && class.is_some_and(|class| class != ErrorClass::NoContainer);
    match (replica.condition, nearest, class) {
        (_, Some(Nearest { filter: None, .. }), _) | (Condition::Stuck, None, _) => {
            (stuck::kind(task.state), service_name)
        }
        (_, Some(Nearest { filter: Some(PlacementFilter::Ready), node, .. }), _) => {
            (&filters::UNAVAILABLE, node.clone())
        }
        (_, Some(Nearest { filter: Some(filter), .. }), _) => (filters::kind(*filter), service_name),
        (Condition::Starting, ..) => (&restarts::DELAYED, service_name),
        (Condition::Ended, ..) if !replica.keeps_failing() && !shows_more => (&restarts::KIND, service_name),
        (Condition::Unschedulable, _, None) => (&filters::UNKNOWN, service_name),
        (_, _, None) if task.state == TaskState::Complete => (&exits::COMPLETE, service_name),
        (_, _, None) => {
            (if task.state == TaskState::Rejected { &starts::OTHER } else { &exits::UNKNOWN }, service_name)
        }
        (_, _, Some(class)) => (of_error(class), source_of_error(case, service_name, task, class)),
    }
}

/// What the tasks that fail with an error for the same reason have in common.
fn source_of_error(
    case: &Case<'_>,
    service_name: String,
    task: &TaskRecord<'_>,
    class: ErrorClass,
) -> String {
    let is_of_registry = matches!(
        class,
        ErrorClass::RateLimit
            | ErrorClass::RegistryTls
            | ErrorClass::RegistryUnreachable
            | ErrorClass::Unauthorized
    );
    match class.scope() {
        FailureScope::Image if is_of_registry => registry(task).to_owned(),
        FailureScope::Image => image(task).to_owned(),
        // One row names all nodes with the error.
        FailureScope::Node => String::new(),
        // Pasted output does not show mounts.
        FailureScope::Sources if case.pasted.is_none() => mounts::sources(task).join(" "),
        FailureScope::Mounts
        | FailureScope::Sources
        | FailureScope::User
        | FailureScope::Program
        | FailureScope::Ports
        | FailureScope::Limits
        | FailureScope::Container => service_name,
    }
}

/// The row for a group of replicas. For pending tasks, `nearest` has the node of the copy that comes closest.
fn draft(kind: &Kind, group: &Group<'_, '_>, nearest: Option<&Nearest>, cluster: Option<&Cluster>) -> Draft {
    let mut draft = group.draft(kind);
    draft.row.whole_error = whole_errors::of_task(group.case, group.service(), group.task());
    ruled_out::remove(group.case, group.service(), group.task(), &mut draft);

    // The causes and repairs of its kind. Constraints that no node meets explain more than the nearest node does.
    let is_excluded = is_pending(group.task()) && constraints::exclude_all(group.case, group.service());
    match cluster.filter(|_| is_excluded) {
        Some(cluster) => constraints::explain(group.case, &group.services(), cluster, &mut draft),
        None => explain(kind, group, nearest.zip(cluster), &mut draft),
    }

    // What holds for every kind. Each step sees the repairs of those before it.
    replace_dropped_task(group, &mut draft);
    add_general_repair(group, &mut draft);
    note_possible_scale_down(group, &mut draft);
    offer_last_node(group, &mut draft);
    require_old_image(group, &mut draft);
    note_unfinished_update(group, &mut draft);

    // A rollback is for one service. It brings back no task that was given up, unless an update is paused for that.
    if let [service] = &group.services()[..]
        && (kind.code != restarts::KIND.code || service.is_paused())
    {
        rollback::offer(group.case, service, &mut draft);
        rollback::prefer(group.case, service, &mut draft);
    }
    draft
}

/// Adds the causes and candidates that are specific to a kind of trouble.
fn explain(kind: &Kind, group: &Group<'_, '_>, nearest: Option<(&Nearest, &Cluster)>, draft: &mut Draft) {
    let case = group.case;
    let replica = group.replica();
    let task = group.task();
    match (replica.condition, nearest, pulls::class_of(case, task)) {
        (Condition::Stranded, ..) => jobs::explain(group, draft),
        (Condition::Stuck, ..) if kind.code == hosts::DISK.code => hosts::explain_stuck(group, draft),
        _ if kind.code == subnets::KIND.code => subnets::explain(group, draft),
        _ if kind.code == restarts::KIND.code => restarts::explain(group, draft),
        (_, Some((Nearest { filter: None, node, .. }, _)), _) => stuck::explain(group, Some(node), draft),
        (_, Some((nearest, cluster)), _) => drop(filters::explain(group, nearest, cluster, draft)),
        (Condition::Starting, ..) => restarts::explain_delay(group, draft),
        (Condition::Stuck, ..) => stuck::explain(group, None, draft),
        (Condition::Unschedulable, ..) => {
            add_other_reasons(task.error(), &vec![("service", group.service().name().to_owned())], draft);
            name_unavailable_nodes(group, draft);
        }
        (_, _, Some(class)) if class.scope() == FailureScope::Image => pulls::explain(group, class, draft),
        (_, _, Some(ErrorClass::BindSource)) => mounts::explain(group, draft),
        (_, _, Some(ErrorClass::PortInUse)) => drop(ports::explain(group, draft)),
        (_, _, Some(ErrorClass::Files)) => drop(starts::explain_files(group, draft)),
        _ if task.may_have_run() => {
            exits::explain(group, draft);
            hosts::compare_nodes(group, draft);
        }
        (_, _, Some(ErrorClass::Limit) | None) => starts::explain_limit(group, draft),
        _ => {}
    }
}

/// For a pending task that cannot be tried on a copy: names the nodes that take no tasks, first the one where it has last run.
fn name_unavailable_nodes(group: &Group<'_, '_>, draft: &mut Draft) {
    let case = group.case;
    let is_counted = ErrorClass::all_of(group.task().error()).any(|class| class == ErrorClass::Unavailable);
    let last = group.replica().writers().next().map(|writer| &writer.task.node_id);
    let mut others = Vec::new();
    for node in &case.dump.nodes {
        let state = match availability(node) {
            _ if is_away(node) => "Down",
            Some(Availability::Drain) => "drained",
            Some(Availability::Pause) => "paused",
            Some(Availability::Active) | None => continue,
        };
        if super::nodes::successor(case, node).is_some() {
            continue;
        }
        let name = case.hostname(&node.id);
        if last != Some(&node.id) {
            others.push(format!("{name} ({state})"));
            continue;
        }
        let text = format!("Only {name}, where it has last run, fits it, and that is {state}.");
        draft.row.causes.insert(0, Cause { text, check: None });
        let repair = if is_away(node) {
            format!("Bring {name} back first.")
        } else {
            format!("Set {name} to `--availability active` once its maintenance is over.")
        };
        draft.advice = format!("{repair} On another node, it would lack any local data.");
    }
    if is_counted && !others.is_empty() {
        draft.row.notes.push(format!("Not available for new tasks: {}.", list(&others)));
    }
}

/// A pending task without an error is one that the scheduler has dropped. Adds the update that replaces it.
fn replace_dropped_task(group: &Group<'_, '_>, draft: &mut Draft) {
    if group.replica().condition != Condition::Stuck || !is_pending(group.task()) {
        return;
    }
    for candidate in &mut draft.candidates {
        if candidate.commands.iter().all(|words| words[0] != "service") {
            candidate.commands.extend(group.updates("", &["--force"]).commands);
        }
    }
}

/// For tasks that keep failing: offers the general advice if there is no other candidate, and says why restarts have ended.
fn add_general_repair(group: &Group<'_, '_>, draft: &mut Draft) {
    let case = group.case;
    let replica = group.replica();
    let task = group.task();
    if replica.keeps_failing() {
        let is_upgrade = task.may_have_run() && rollback::unreadable_version(case, group.service()).is_some();
        if draft.candidates.is_empty() && draft.row.repairs.is_empty() && !is_upgrade {
            draft.candidates.push(group.assumed(draft.advice.clone(), "", &[]));
        }
        if task.class().is_some_and(|class| class.scope() == FailureScope::Node) {
            draft.row.nodes = group.nodes();
        }
        draft.row.text.extend(
            restarts::reason(group)
                .filter(|_| replica.condition == Condition::Ended)
                .map(|reason| format!(" {reason}")),
        );
    }
}

/// Lowers a row to a warning if a pasted table may only show the failed tasks that a scale-down has left behind.
fn note_possible_scale_down(group: &Group<'_, '_>, draft: &mut Draft) {
    let first = group.service();
    if group.replica().condition == Condition::Ended
        && group.case.pasted.is_some()
        && wanted(first).is_none()
        && first.tasks().any(TaskRecord::runs)
    {
        draft.row.level = Level::Warning;
        draft.row.notes.push(
            "If the service was scaled down since, that is only history: `docker service ls` shows it."
                .to_owned(),
        );
    }
}

/// For tasks that do not start: offers to bring back the unavailable node on which their spec has last run.
fn offer_last_node(group: &Group<'_, '_>, draft: &mut Draft) {
    let case = group.case;
    let replica = group.replica();
    if replica.keeps_failing()
        && !group.task().may_have_run()
        && let Some(node) = replica
            .writers()
            .next()
            .filter(|writer| writer.is_current)
            .and_then(|writer| case.node(&writer.task.node_id))
        && (is_away(node) || !is_active(node))
    {
        draft
            .row
            .notes
            .push(format!("It has last run on {}, which is not available now.", case.hostname(&node.id)));
        let mut back = filters::activation(case, &node.id);
        back.commands.extend(group.pins());
        let has_data = case.local_mount(group.service()).is_some();
        draft.candidates.insert(if has_data { 0 } else { draft.candidates.len() }, back);
    }
}

/// Ends each candidate with a return to the old image, if the new one has not started yet and would refuse the data.
fn require_old_image(group: &Group<'_, '_>, draft: &mut Draft) {
    let first = group.service();
    let task = group.task();
    if !task.may_have_run()
        && let Some(old) = rollback::unreadable_version(group.case, first)
    {
        draft.row.notes.push(format!(
            "{} would not start on the data of {old} either, so it has to go back to that.",
            image(task)
        ));
        draft.advice = format!("Go back to {old}.");
        draft.candidates.iter_mut().for_each(|candidate| {
            candidate.commands.push(words(&["service", "update", "--image", old, first.name()]))
        });
    }
}

/// Says so if the trouble has paused an update, or holds it up.
fn note_unfinished_update(group: &Group<'_, '_>, draft: &mut Draft) {
    let case = group.case;
    let replica = group.replica();
    let services = group.services();
    if let Some(service) = services
        .iter()
        .find(|service| service.is_paused() || service.is_updating() && !replica.keeps_failing())
    {
        let whose = if services.len() == 1 {
            "Its update".to_owned()
        } else {
            format!("The update of {}", service.name())
        };
        draft.row.text += &format!(" {whose} is {}.", if service.is_paused() { "paused" } else { "stuck" });
        draft.row.evidence.extend(updates::evidence(case, service));
    }
}

/// The row for a global service that has no task because no node is left for it. If its nodes are only Down, it is
/// added to `waiting` instead.
fn without_nodes<'c, 'a>(
    case: &Case<'a>,
    service: &'c ServiceHistory<'a>,
    cluster: &Cluster,
    waiting: &mut Vec<&'c ServiceHistory<'a>>,
) -> Option<Draft> {
    let name = service.name();
    let allowed: Vec<_> = constraints::allowed_nodes(case, service).collect();
    let active = || allowed.iter().filter(|node| is_active(node));
    if active().next().is_some() {
        waiting.extend(active().all(|node| is_away(node)).then_some(service));
        return None;
    }
    let mut draft = if allowed.is_empty() { &filters::CONSTRAINTS } else { &filters::UNAVAILABLE }
        .draft(&vec![("services", name.to_owned()), ("service", name.to_owned())]);
    draft.row.services.push(name.to_owned());
    draft.row.evidence.push(format!("docker service ls: {name} global 0/0"));
    if let Some(node) = allowed.first() {
        draft.set_cause(format!(
            "{} meets its constraints, but has the availability `{}`.",
            case.hostname(&node.id),
            node.spec.availability
        ));
        draft.row.obstacle = Some(ObstacleKind::NodeUnavailable);
        draft.candidates.push(filters::activation(case, &node.id));
    } else {
        constraints::explain(case, &[service], cluster, &mut draft);
    }
    Some(draft)
}
