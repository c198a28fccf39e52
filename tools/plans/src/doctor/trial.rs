//! Tries the candidates of a row on the copy of the cluster.
use std::panic::{AssertUnwindSafe, catch_unwind};

use dumps::history::{Condition, ServiceHistory, TaskRecord};
use dumps::objects::node_names;
use dumps::scenario::with_node_reference;
use from_stack::trial::exits::WAIT_MAX;
use from_stack::trial::{is_healthy, working};
use from_stack::words::{distinct, list, plain, span};
use reports::analysis::data_notes::is_harm;
use reports::plural;
use scenarios::Cluster;
use scenarios::cluster::secs;
use scenarios::shell::quote;
use scenarios::sites::Route;
use sim_core::kernel::{SimDuration, SortedSet};
use sim_core::model::{DataCertainty, Service, ServiceId, Setup, TaskState, UpdateOrder, UpdateState};
use trials::{Action, Goal, STABLE_PERIOD, Trial, through_nodes};

use super::case::Case;
use super::copy::{self, allowed_hosts};
use super::diagnoses::has_way_back;
use super::doubts::{self, may_be_dropped, waits};
use super::draft::{Candidate, Draft};
use super::{Diagnosis, Repair, shell};

/// The most repairs that a row offers.
const REPAIRS_MAX: usize = 2;

/// Over how many polls a route is watched, since a proxy may draw a network at each.
const POLLS: u64 = 6;
/// In how many orders of the replicas a repair must work, where that can matter.
const TIE_SEEDS: u64 = 8;

/// What the user reads after a panic in the simulation.
pub(super) const INTERNAL_ERROR: &str = "The simulation has failed with an internal error, so some repairs were not tried. Please report that with the dump.";

/// Why a candidate is not advised.
enum Rejection {
    Useless,
    /// With the name of the service that comes to harm, and a sentence about its data.
    Unsafe(String, String),
}

/// Turns a draft into its row, with the repairs that have worked on the copy, or else with the general advice.
pub(super) fn finish(case: &Case<'_>, draft: Draft, may_try: bool) -> Diagnosis {
    let Draft { mut row, advice, mut candidates } = draft;
    if !may_try || case.copy.is_none() {
        candidates.clear();
    }
    let has_trials = !candidates.is_empty();
    let services: Vec<String> =
        row.services.iter().filter(|name| !row.callers.contains(name)).cloned().collect();
    let doubts = doubts::of(case, &services, &mut row);
    let mut data_risks = Vec::new();
    let mut has_panicked = false;
    for candidate in candidates {
        if row.repairs.len() == REPAIRS_MAX {
            break;
        }
        // Each trial has its own fork of the copy, so a panic spoils no other trial.
        let trial = || try_candidate(case, &services, candidate, &doubts, &mut data_risks);
        match catch_unwind(AssertUnwindSafe(trial)) {
            Ok(repair) => row.repairs.extend(repair),
            Err(_) => has_panicked = true,
        }
    }
    if has_panicked {
        row.notes.push(INTERNAL_ERROR.to_owned());
    } else if has_trials && row.repairs.is_empty() && data_risks.is_empty() {
        row.notes.push("Nothing that was tried on the copy was enough by itself.".to_owned());
    }
    if row.repairs.is_empty() {
        data_risks.extend(risks_of_general_advice(case, &services));
        row.notes.extend(distinct(data_risks));
        if !advice.is_empty() {
            row.repairs.push(Repair { text: advice, ..Repair::default() });
        }
    }
    remove_control_characters(&mut row);
    row
}

/// Returns the repair for a candidate that works. One that endangers data adds to `data_risks`, and is tried again with a pin.
/// `doubts` become assumptions of the repair.
fn try_candidate(
    case: &Case<'_>,
    services: &[String],
    mut candidate: Candidate,
    doubts: &[String],
    data_risks: &mut Vec<String>,
) -> Option<Repair> {
    let outcome = loop {
        match run_in_all_orders(case, services, &candidate) {
            Ok(outcome) => break outcome,
            Err(Rejection::Useless) => return None,
            Err(Rejection::Unsafe(service, risk)) => {
                data_risks.push(risk);
                if !add_pin(case, &service, &mut candidate) {
                    return None;
                }
            }
        }
    };
    let outcome = replace_dropped(case, services, &mut candidate).unwrap_or(outcome);
    // The doubts are about the present spec.
    let goes_back = candidate.commands.iter().flatten().any(|word| word == "rollback" || word == "--image");
    if !goes_back {
        doubts.iter().for_each(|clause| candidate.also_assume(clause));
    }
    let ends_rollback = |service: &&ServiceHistory<'_>| {
        !candidate.goes_back && candidate.changes_spec(service.name()) && has_way_back(case, service)
    };
    let names: Vec<&str> = case.services.iter().filter(ends_rollback).map(ServiceHistory::name).collect();
    if !names.is_empty() {
        candidate.repair.text +=
            &format!(" A rollback then no longer returns to the earlier spec of {}.", list(&names));
    }
    Some(candidate.into_repair(outcome))
}

/// Says where the data is for each single replica that is down, and that untried advice could start on another node.
fn risks_of_general_advice(case: &Case<'_>, services: &[String]) -> Vec<String> {
    let mut risks = Vec::new();
    for service in case.services.iter().filter(|service| services.iter().any(|name| name == service.name())) {
        let is_down = matches!(&service.replicas[..], [replica] if replica.working().is_none());
        if is_down && (case.missing_pin(service).is_some() || !case.earlier_data_nodes(service).is_empty()) {
            risks.push(where_data_is(case, service));
        }
    }
    risks
}

/// Keeps the names in a dump from sending escape sequences or line breaks to the terminal.
fn remove_control_characters(row: &mut Diagnosis) {
    let mut texts = vec![&mut row.text];
    texts.extend(&mut row.evidence);
    texts.extend(&mut row.notes);
    for cause in &mut row.causes {
        texts.push(&mut cause.text);
        texts.extend(&mut cause.check);
    }
    for repair in &mut row.repairs {
        texts.push(&mut repair.text);
        texts.extend(&mut repair.commands);
        texts.extend(&mut repair.assumption);
        texts.extend(&mut repair.tried);
    }
    for text in texts {
        *text = plain(text);
    }
}

/// Tries a candidate, and returns what it achieves. If the order of an update can matter, it must work with
/// [`TIE_SEEDS`] seeds.
fn run_in_all_orders(
    case: &Case<'_>,
    services: &[String],
    candidate: &Candidate,
) -> Result<String, Rejection> {
    let with_seed = |seed| run(case, services, candidate, seed).unwrap_or(Err(Rejection::Useless));
    let tried = with_seed(0)?;
    if !candidate.commands.is_empty() && depends_on_order(case, services) {
        (1..TIE_SEEDS).try_for_each(|seed| with_seed(seed).map(drop))?;
    }
    Ok(tried)
}

/// Adds an update for each service whose waiting task the scheduler may have dropped. Returns what the candidate then achieves.
fn replace_dropped(case: &Case<'_>, services: &[String], candidate: &mut Candidate) -> Option<String> {
    let is_left = |service: &&ServiceHistory<'_>| {
        services.iter().any(|name| name == service.name())
            && may_be_dropped(case, service)
            && !candidate.updates(service.name())
    };
    let left: Vec<_> = case.services.iter().filter(is_left).collect();
    let (count, names) =
        (candidate.commands.len(), list(&left.iter().map(|service| service.name()).collect::<Vec<_>>()));
    left.first()?;
    candidate.commands.extend(left.iter().map(|service| case.update(service, &["--force"])));
    let tried = run_in_all_orders(case, services, candidate).ok();
    if tried.is_some() {
        candidate.repair.text += &format!(
            " Then update {names}: the scheduler may have dropped a task that has waited since before the last deployment."
        );
    } else {
        candidate.commands.truncate(count);
        candidate.also_assume(&format!(
            "the scheduler has not dropped a task of {names} since the last deployment"
        ));
    }
    tried
}

/// Lets a candidate begin by keeping a waiting service with its data. False if that is not possible, or not new.
fn add_pin(case: &Case<'_>, name: &str, candidate: &mut Candidate) -> bool {
    let service = case.services.iter().find(|service| service.name() == name && waits(service));
    let Some((service, node)) = service.and_then(|service| Some((service, case.missing_pin(service)?)))
    else {
        return false;
    };
    // A pin must not contradict the constraints that it has.
    if case.allows(name, node) != Some(true) || candidate.updates(name) {
        return false;
    }
    candidate.pins.push(case.update(service, &["--detach"]));
    let node = case.hostname(node);
    candidate.repair.text +=
        &format!(" Before that, pin {name} to {node}, or it may start elsewhere without its data.");
    true
}

impl Candidate {
    /// True if a command of the candidate is about this service.
    fn updates(&self, service: &str) -> bool {
        self.pins.iter().chain(&self.commands).any(|words| words.last().is_some_and(|last| last == service))
    }

    /// True if it has a `service update` for this service, which replaces the previous spec.
    pub(super) fn changes_spec(&self, service: &str) -> bool {
        let is_update = |words: &Vec<String>| matches!(&words[..], [object, verb, .., name] if object == "service" && verb == "update" && name == service);
        self.pins.iter().chain(&self.commands).any(is_update)
    }

    /// The repair with its printed commands. `tried` says what the trial has achieved.
    fn into_repair(self, tried: String) -> Repair {
        let shown = |word: &String| {
            let start = self.stand_in.as_ref().and_then(|node| word.strip_suffix(node.as_str()));
            start
                .filter(|start| matches!(*start, "" | "node.hostname==" | "node.id=="))
                .map_or_else(|| word.clone(), |start| format!("{start}NODE"))
        };
        let lines = self
            .pins
            .iter()
            .chain(&self.commands)
            .map(|words| shell::docker(&words.iter().map(shown).collect::<Vec<_>>()));
        let commands = self.repair.commands.iter().cloned().chain(lines).collect();
        Repair { tried: (!self.assumes_success).then_some(tried), commands, ..self.repair }
    }
}

/// True if some tasks of a service wait for room that its others hold. An update that begins with one of them may hang.
fn depends_on_order(case: &Case<'_>, services: &[String]) -> bool {
    case.services.iter().filter(|service| services.iter().any(|name| name == service.name())).any(|service| {
        service.tasks().any(|task| task.runs())
            && service.tasks().any(|task| task.is_live() && task.state == TaskState::Pending)
    })
}

/// Runs the pins of a candidate, switches the `returning` hosts on, runs its commands, and waits until `services` are healthy.
/// Returns the cluster then, and how long that took. None if docker refuses a command, or anything does not recover.
fn repair(
    case: &Case<'_>,
    services: &[String],
    candidate: &Candidate,
    returning: &[String],
    cluster: Cluster,
) -> Option<(Cluster, SimDuration)> {
    let names = node_names(&case.dump.nodes);
    let simulated = |word: &String| {
        names.get(word.as_str()).map_or_else(|| with_node_reference(word, &names), |host| format!("{host}#1"))
    };
    let command = |words: &Vec<String>| {
        let words: Vec<String> = words.iter().map(|word| quote(&simulated(word)).to_string()).collect();
        Action::Command(words.join(" "))
    };
    let mut trial = Trial::new(cluster);
    for pin in &candidate.pins {
        trial.apply(command(pin)).ok()?;
    }
    if !returning.is_empty() {
        trial.bring_back(returning).ok()?;
    }
    for words in &candidate.commands {
        trial.apply(command(words)).ok()?;
    }
    // A repair may create its service anew.
    let stored = services.iter().filter_map(|name| copy::service(trial.cluster(), name));
    let watched: Vec<ServiceId> = stored.map(|service| service.id).collect();
    let mut trial = trial.watching(watched);
    let settled = trial.wait_for(Goal::each_service(has_recovered)).ok()?;
    let took = settled.reached.since(trial.start());
    Some((trial.into_cluster(), took))
}

/// True if a service has all its tasks. The copy has the stranded task of a job as Shutdown, and a new run leaves it so.
fn has_recovered(service: &Service, cluster: &Cluster) -> bool {
    if !service.spec.mode.is_job() {
        return is_healthy(service, cluster);
    }
    let tasks = cluster.store().into_iter().flat_map(|store| store.tasks_of_service(service.id));
    let unfinished = tasks.filter(|task| {
        task.desired_state <= TaskState::Complete
            && !matches!(task.status.state, TaskState::Complete | TaskState::Shutdown)
    });
    working(service, cluster).count() >= unfinished.count().max(1)
}

/// Applies a candidate to a fresh copy and waits until `services` are stable. Returns what it has achieved, as a
/// clause, or the risk for data. None if docker refuses it, the services do not recover, or it evicts tasks of other
/// services.
fn run(
    case: &Case<'_>,
    services: &[String],
    candidate: &Candidate,
    seed: u64,
) -> Option<Result<String, Rejection>> {
    let copy = case.copy.as_ref()?;
    let cluster = match &candidate.change {
        None if seed == 0 => copy.base.fork(),
        change => {
            let mut setup = Setup::clone(&copy.setup);
            change.iter().for_each(|change| change(&mut setup));
            copy::start_with_seed(setup, seed)
        }
    };
    let before = cluster.store()?.clone();
    let names = node_names(&case.dump.nodes);
    let returning: Vec<String> =
        candidate.returning.iter().map(|node| names[node.as_str()].clone()).collect();
    let (cluster, took) = repair(case, services, candidate, &returning, cluster)?;
    let (took, store) = (span(took), cluster.store()?);
    let mut others = before.tasks().filter(|task| {
        task.status.state == TaskState::Running && !services.contains(&task.service_annotations.name)
    });
    if others.any(|task| store.task(task.id).is_some_and(|now| now.status.state == TaskState::Rejected)) {
        return None;
    }
    let is_changed = |name: &str| {
        let mut named = services.iter().chain(candidate.commands.iter().filter_map(|words| words.last()));
        (!candidate.commands.is_empty() || candidate.returning.is_empty()) && named.any(|other| other == name)
    };
    // A node that becomes available also takes the waiting tasks of other services.
    let is_meant = |name: &str| candidate.moves_to_data && services.iter().any(|other| other == name);
    let mut histories = case
        .services
        .iter()
        .filter(|service| (is_changed(service.name()) || waits(service)) && !is_meant(service.name()));
    if let Some((service, why)) = histories.find_map(|service| {
        Some((service, data_risk(case, service, &cluster, candidate.updates(service.name()))?))
    }) {
        return Some(Err(Rejection::Unsafe(service.name().to_owned(), why)));
    }
    if let Some(route) = &candidate.route {
        return check_route(route, &services[0], cluster).map(Ok);
    }
    let stored = services.iter().filter_map(|name| copy::service(&cluster, name));
    let count = stored.map(|service| working(service, &cluster).count() as u64).sum();
    Some(Ok(match (count, returning.len() as u64) {
        (0, 0) => "docker accepts it".to_owned(),
        (0, nodes) => format!("{} {} Ready after {took}", list(&returning), plural(nodes, "is", "are")),
        _ => format!("{count} of {count} {} after {took}", plural(count, "runs", "run")),
    }))
}

/// Sends requests along a route over several polls of its proxy. Returns a clause with their number if all are
/// answered.
fn check_route(route: &Route, service: &str, mut cluster: Cluster) -> Option<String> {
    cluster.run_for(route.poll + STABLE_PERIOD);
    let proxy = working(copy::service(&cluster, &route.proxy)?, &cluster).next()?;
    let host = cluster.simulation().view().host_name(cluster.store()?.node(proxy.node?)?.host).to_owned();
    let source = cluster
        .send(through_nodes(&route.proxy, route.port.published, &[host], service.to_owned())?.every(secs(1)));
    cluster.run_for(route.poll.times(POLLS).clamp(secs(10), WAIT_MAX));
    let total = cluster.requests(source).total();
    (total.answered > 0 && total.answered == total.sent)
        .then(|| format!("{0} of {0} requests to {1} are answered", total.sent, route.url.host))
}

/// A warning if a trial has harmed the data of a service, or could have with another placement or timing. None if it is
/// safe.
fn data_risk<'a>(
    case: &Case<'a>,
    service: &ServiceHistory<'a>,
    cluster: &Cluster,
    is_updated: bool,
) -> Option<String> {
    let (name, copy) = (service.name(), case.copy.as_ref()?);
    let stored = copy::service(cluster, name)?;
    let mut notes = cluster
        .volumes()
        .notes()
        .iter()
        .filter(|note| note.certainty > DataCertainty::Possible && !note.fact.event.ends_the_program());
    let is_harmed =
        notes.any(|note| is_harm(note) && working(stored, cluster).any(|task| task.id == note.fact.task));
    let nodes = case.data_nodes(service);
    let allowed: SortedSet<&str> =
        allowed_hosts(cluster, name).iter().map(|host| &*copy.nodes[host]).collect();
    let has_new_task = working(stored, cluster).any(|task| task.status.timestamp > Some(Default::default()));
    // Whether the two meet depends on the moment in a restart loop at which the command comes.
    let is_rollback =
        stored.update_status.as_ref().is_some_and(|status| status.state == UpdateState::RollbackCompleted);
    let order = if is_rollback { stored.spec.rollback } else { stored.spec.update }.unwrap_or_default().order;
    if (has_new_task || is_updated && !is_rollback)
        && order == UpdateOrder::StartFirst
        && service.replicas.iter().any(|replica| {
            replica.tasks.iter().any(TaskRecord::runs)
                || replica
                    .ends
                    .first()
                    .is_some_and(|end| replica.condition == Condition::Looping && end.may_have_run())
        })
        && case.has_one_writer(service)
    {
        return Some(format!(
            "With start-first, a new task of {name} would open its data beside the old one. Before you remove the cause, update it with `--update-order stop-first`."
        ));
    }
    let may_move = has_new_task
        && (service.replicas.len() == 1 || case.local_mount(service).is_some_and(|mount| mount.read_only))
        && match nodes.is_empty() {
            true => {
                allowed.len() > 1
                    && service
                        .service
                        .previous_spec
                        .as_ref()
                        .is_some_and(|old| !old.task_template.container_spec.mounts.is_empty())
            }
            false => !allowed.is_subset(&nodes),
        };
    match case.local_mount(service).filter(|_| may_move) {
        Some(mount) if nodes.is_empty() => Some(format!("{name} could start without its data, and its history does not show which node has that. Look for {} on each node, and first constrain the service to that one (`node.hostname==NODE`).", mount.source)),
        Some(_) => Some(where_data_is(case, service)),
        None => is_harmed.then(|| format!("A new task of {name} would start without its data, or write to it beside another one. Back it up first.")),
    }
}

/// Sentences that name the nodes with the local data of a service.
fn where_data_is<'a>(case: &Case<'a>, service: &ServiceHistory<'a>) -> String {
    let name =
        |id: &&str| case.node(id).map_or_else(|| format!("the removed node {id}"), |_| case.hostname(id));
    let [nodes, earlier] = [case.data_nodes(service), case.earlier_data_nodes(service)]
        .map(|nodes| nodes.iter().map(name).collect::<Vec<_>>());
    if !earlier.is_empty() {
        let (name, earlier, nodes) = (service.name(), list(&earlier), list(&nodes));
        return format!(
            "{name} has written data on {earlier}, and later on {nodes}. Each node has its own copy: before all else, pin it to the one that you need (`--constraint-add node.hostname==NODE`)."
        );
    }
    format!(
        "The data of {} is on {}. On any other node it would start without it.",
        service.name(),
        list(&nodes)
    )
}

#[cfg(test)]
mod tests {
    use dumps::DumpFile;
    use dumps::read::read_with_engine;

    use super::*;

    #[test]
    fn a_trial_that_panics_leaves_the_diagnosis_untried() {
        let contents = include_bytes!("../../../../examples/pending-tasks.json").to_vec();
        let (dump, engine) = read_with_engine(&[DumpFile { name: String::new(), contents }]).unwrap();
        let case = Case::of_dump(&dump, &engine);
        let mut draft = crate::doctor::diagnoses::all(&case).remove(0);
        draft.candidates = vec![Candidate::new("Fail.", []).changing(|_| panic!("on purpose"))];
        let row = finish(&case, draft, true);
        assert_eq!(row.notes[0], INTERNAL_ERROR);
        assert!(matches!(&row.repairs[..], [Repair { tried: None, .. }]), "{row:?}");
    }
}
